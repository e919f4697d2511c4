#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""After a stall of the machine, a cluster test is repeated only if it has missed time limits and nothing else."""

import contextlib
import io
import pathlib
import sys
import types
import unittest
from unittest import mock

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'harness'))

import case
from waiting import TimeLimitMissed, wait_until


def outcome(body, stall=1, failing_runs=1):
    """Runs a test that calls `body` in its first runs. Returns its runs, whether it passed, and its notes."""
    runs = []

    class WithoutCluster(case.ClusterCase):
        lab = types.SimpleNamespace(last_words=dict)

        @classmethod
        def setUpClass(cls):
            pass

        def setUp(self):
            pass

        def runTest(self):
            runs.append(self)
            if len(runs) <= failing_runs:
                body(self)

    with contextlib.redirect_stderr(io.StringIO()) as output, mock.patch('case.Stalls', lambda: [(0, stall)]):
        result = unittest.TextTestRunner(resultclass=case.Result).run(WithoutCluster())
    notes = [line for line in output.getvalue().splitlines() if line.startswith('note: ')]
    return len(runs), result.wasSuccessful(), notes


def waits_in_vain(_):
    wait_until(lambda: False, 0, 'it happens')


def is_slow(_):
    raise TimeLimitMissed('a scrape')


def is_slow_in_a_subtest(test):
    with test.subTest():
        is_slow(test)


def is_wrong(test):
    test.assertEqual(2, 3)


def stays_wrong(test):
    wait_until(lambda: is_wrong(test), 0, 'it agrees')


def is_slow_and_wrong(test):
    is_slow_in_a_subtest(test)
    is_wrong(test)


def is_slow_and_a_sanitizer_complains(test):
    test.addCleanup(test.fail, 'a sanitizer complains')
    is_slow(test)


def is_slow_and_crashes(test):
    is_slow_in_a_subtest(test)
    raise RuntimeError('the exporter ended')


class RepetitionTest(unittest.TestCase):
    def test_a_missed_time_limit_is_repeated_and_named(self):
        for body, missed in ((waits_in_vain, 'it happens'), (is_slow, 'a scrape'), (is_slow_in_a_subtest, 'a scrape')):
            with self.subTest(body.__name__):
                runs, passed, notes = outcome(body)
                self.assertEqual((runs, passed, len(notes)), (2, True, 1))
                self.assertRegex(notes[0], f'runTest is repeated.*1.0 s.*{missed}')

    def test_it_is_repeated_only_once(self):
        self.assertEqual(outcome(is_slow, failing_runs=2)[:2], (2, False))

    def test_it_is_not_repeated_without_a_stall(self):
        self.assertEqual(outcome(is_slow, stall=0.1), (1, False, []))

    def test_no_other_failure_is_repeated(self):
        for body in (is_wrong, stays_wrong, is_slow_and_wrong, is_slow_and_a_sanitizer_complains, is_slow_and_crashes):
            with self.subTest(body.__name__):
                self.assertEqual(outcome(body), (1, False, []))


if __name__ == '__main__':
    unittest.main()
