#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""GitHub runs .ci/run, and publishes nothing before that has passed. actionlint checks the rest of the workflows."""

import pathlib
import sys
import unittest

try:
    import yaml
except ImportError:
    print('skipped: python3-yaml is not installed')
    sys.exit(77)

ROOT = pathlib.Path(__file__).resolve().parents[2]
TEST = './.github/workflows/test.yml'


def jobs_of(workflow):
    return yaml.safe_load((ROOT / workflow).read_text())['jobs']


def waits_for_the_tests(jobs, name):
    job = jobs[name]
    if '()' in job.get('if', ''):  # always(), failure() and cancelled() start a job after a failure
        return False
    needs = job.get('needs', [])
    return job.get('uses') == TEST or any(
        waits_for_the_tests(jobs, other) for other in ([needs] if isinstance(needs, str) else needs))


class WorkflowsTest(unittest.TestCase):
    def test_the_result_of_the_tests_is_that_of_ci_run(self):
        job, = jobs_of(TEST).values()
        self.assertIn({'run': '.ci/run'}, job['steps'])
        self.assertFalse({'if', 'continue-on-error'} & set(job))

    def test_the_container_gets_its_loop_devices_before_the_tests(self):
        job, = jobs_of(TEST).values()
        before = job['steps'][:job['steps'].index({'run': '.ci/run'})]
        self.assertIn('mknod "/dev/loop', ''.join(step.get('run', '') for step in before))

    def test_each_action_and_micromamba_are_pinned(self):
        steps = [step for workflow in ROOT.glob('.github/workflows/*.yml') for job in jobs_of(workflow).values()
                 for step in job.get('steps', []) if 'uses' in step]
        for step in steps:
            self.assertRegex(step['uses'], '@[0-9a-f]{40}$')
        version, = {step['with'].get('micromamba-version', 'latest') for step in steps if 'micromamba' in step['uses']}
        self.assertRegex(version, r'^\d+\.\d+\.\d+-\d+$')

    def test_each_job_that_may_publish_waits_for_the_tests(self):
        jobs = jobs_of('.github/workflows/release.yml')
        self.assertEqual({name: waits_for_the_tests(jobs, name) for name, job in jobs.items()
                          if 'write' in job['permissions'].values()},
                         {'files': True, 'image': True, 'pages': True})


if __name__ == '__main__':
    unittest.main()
