#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""tests/summary reads the reports of a real ctest."""

import pathlib
import subprocess
import sys
import tempfile
import unittest

SUMMARY = pathlib.Path(__file__).resolve().parents[1] / 'summary'

UNITTEST = '''
import unittest
class Test(unittest.TestCase):
    %s
    def test_other(self): pass
unittest.main(verbosity=%d)
'''

# {a test that ctest does not count as failed: the reason of its skip}
SKIPS = {
    'print("skipped: no node"); exit(77)': 'no node',
    'exit(77)': 'no reason is given',
    'print("not checked: the RPM")': 'the RPM',
    r'print("a_test.cpp:12: Skipped\nno vqsim")': 'no vqsim',
    'print("  YOU HAVE 1 DISABLED TEST")': '1 DISABLED TEST',
    UNITTEST % ('def test(self): self.skipTest("no wget")', 2): 'no wget',
    UNITTEST % ('def test(self): print("text", flush=True); self.skipTest("it\'s old")', 2): "it's old",
    UNITTEST % ('def test(self):\n        with self.subTest(): self.skipTest("no curl")', 2): 'no curl',
    UNITTEST % ('@classmethod\n    def setUpClass(cls): raise unittest.SkipTest("no udpu")', 2): 'no udpu',
    UNITTEST % ('def test(self): self.skipTest("no wget")', 1): 'no reason is given',
}


def summaries(program, name='some_test'):
    """Runs one test in ctest. Returns the results of tests/summary without and with --strict."""
    with tempfile.TemporaryDirectory() as directory:
        work = pathlib.Path(directory)
        (work / 'test.py').write_text(program)
        (work / 'CTestTestfile.cmake').write_text(
            f'add_test({name} {sys.executable} test.py)\nset_tests_properties({name} PROPERTIES SKIP_RETURN_CODE 77)\n')
        subprocess.run(['ctest', '--output-junit', work / 'report.xml'], cwd=work, capture_output=True)
        return [subprocess.run([SUMMARY, *options, work / 'report.xml'], capture_output=True, text=True)
                for options in ([], ['--strict'])]


class SummaryTest(unittest.TestCase):
    def test_each_kind_of_skip_is_named_and_fails_in_ci(self):
        for program, reason in SKIPS.items():
            with self.subTest(program):
                lenient, strict = summaries(program)
                self.assertEqual((lenient.returncode, strict.returncode), (0, 1))
                self.assertIn(f'some_test: skipped: {reason}\n', lenient.stdout)
                self.assertIn(f'does not allow: {reason}\n', strict.stdout)

    def test_a_skip_is_allowed_only_with_its_test_and_its_reason(self):
        for name, reason, status in (('web_tests', 'this system has no ::1', 0), ('web_tests', 'another', 1),
                                     ('other_tests', 'this system has no ::1', 1)):
            with self.subTest(name=name, reason=reason):
                self.assertEqual(summaries(rf'print("a.cpp:1: Skipped\n{reason}")', name)[1].returncode, status)

    def test_a_skipped_test_does_not_count_as_passed(self):
        self.assertIn('\n0 passed, 0 failed, 1 skipped\n', summaries('exit(77)')[0].stdout)

    def test_a_failure_fails(self):
        lenient, _ = summaries('exit(1)')
        self.assertEqual(lenient.returncode, 1)
        self.assertIn('some_test: FAILED\n0 passed, 1 failed', lenient.stdout)

    def test_the_note_of_a_test_that_passes_is_printed(self):
        _, strict = summaries(r'print("\0\x1b\nnote: test_x is repeated")')
        self.assertEqual(strict.returncode, 0)
        self.assertIn('some_test: test_x is repeated\n1 passed, 0 failed', strict.stdout)


if __name__ == '__main__':
    unittest.main()
