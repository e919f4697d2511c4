#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A reader finds each document from the README, and each one that a message or a comment names."""

import pathlib
import re
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]


def documents():
    found = [*ROOT.glob('*.md'), *ROOT.glob('docs/*.md'), *ROOT.glob('dashboards/*.md'), *ROOT.glob('deploy/**/*.md')]
    return {str(path.relative_to(ROOT)) for path in found}


class DocumentsTest(unittest.TestCase):
    def test_the_table_of_the_readme_has_a_question_for_each_document(self):
        listed = re.findall(r'(?m)^\| \[[^]]+\]\(([^)]+)\) \| .+\? \|$', (ROOT / 'README.md').read_text())
        self.assertCountEqual(listed, documents() - {'README.md'})

    def test_each_document_exists_that_the_program_and_its_scripts_name(self):
        files = [ROOT / 'CMakeLists.txt', ROOT / 'Dockerfile', *ROOT.glob('exporter/**/*'), *ROOT.glob('deploy/**/*')]
        named = {name for file in files if file.is_file()
                 for name in re.findall(r'\bdocs/[\w-]+\.md', file.read_text(errors='replace'))}
        self.assertIn('docs/build.md', named)
        self.assertEqual(named - documents(), set())


if __name__ == '__main__':
    unittest.main()
