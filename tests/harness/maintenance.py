# SPDX-License-Identifier: Apache-2.0
"""A cluster with an exporter on each node as the package sets it up, for questions before a stop."""

import html
import json
import os
import pathlib
import re
import subprocess

import case
from exporter import program
from prophecy import ANSWERS
from waiting import run, wait_until

SCRIPT = pathlib.Path(__file__).resolve().parents[2] / 'deploy' / 'may-stop'

PORT = case.FIRST_PORT

# A sync waits for a quorum device, and a ring that cannot be formed takes several tries.
DECIDE_SECONDS = 40

# Reasons of the script that end by themselves.
PASSING = 'is busy|been read yet|is forming|no recent proof'


def address_of(node):
    return f'10.77.0.{node}'


def url_of(node):
    return f'http://{address_of(node)}:{PORT}'


class MaintenanceCase(case.ClusterCase):
    HOSTS = ''  # more lines for /etc/hosts

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        hosts = cls.work / 'hosts'
        hosts.write_text('127.0.0.1 localhost\n' + ''.join(f'{address_of(n)} node{n}\n' for n in cls.lab.nodes)
                         + cls.HOSTS)
        for node in cls.lab.nodes:
            subprocess.run(cls.lab.command(node, 'mount', '--bind', hosts, '/etc/hosts'), check=True)

    def start_exporters(self, *flags, ready=True, **how):
        """Each node's exporter listens on the default port, on its link and on localhost."""
        self.exporters = {}
        for node in self.lab.nodes:
            hosts = [address_of(node)] + (['127.0.0.1'] if self.exporters else [])  # the first one has it already
            self.exporters[node] = self.start_exporter(
                node, '--corosync.poll-interval=1s', *flags,
                *(f'--web.listen-address={host}:{PORT}' for host in hosts), **how)
        for node in filter(self.lab.runs, self.lab.nodes) if ready else ():
            self.exporters[node].wait_until_ready()

    def wait_for_answer(self, asked, about, may_stop, cause):
        """Waits until the exporter of node `asked` gives this answer, and returns it."""
        def answer():
            said = self.exporters[asked].get(f'/api/v1/may-stop?node={about}')
            document = json.loads(said.body)
            self.assertEqual((document.get('may_stop'), document.get('cause')), (may_stop, cause), document)
            self.assertIs(ANSWERS[said.status], may_stop)
            return document
        return wait_until(answer, DECIDE_SECONDS, f'node {asked} answers about node {about}')

    def wait_for_the_same_notes(self, asked, about, *codes):
        """Until the API has these notes, and the status page and its JSON show the API's answer."""
        def agree():
            answer = json.loads(self.exporters[asked].get(f'/api/v1/may-stop?node={about}').body)
            self.assertEqual(answer.get('note_codes', []), list(codes))
            stop, = [node.get('stop') for node in self.exporters[asked].status()['nodes'] if node['id'] == about]
            self.assertEqual(stop, {key: answer[key] for key in answer if re.match('may|cause|reason|votes|note', key)})
            row = re.search(rf"'more'>id {about}\b.*?</tr>", self.exporters[asked].get('/').body)[0]
            self.assertEqual([html.unescape(re.sub('<.*?>', '', text))
                              for text in re.findall(r"'more(?: note)?'>((?:may stop|note): .*?)</span>(?! ago)", row)],
                             [answer['reason'], *(f'note: {note}' for note in answer.get('notes', ()))])
            return True
        wait_until(agree, DECIDE_SECONDS, f'node {asked} has the notes {codes} about node {about}')

    def wait_for_metric(self, asked, about, value):
        self.exporters[asked].wait_for('corosync_quorate_without_node', value, node_id=str(about))

    def warnings(self, node):
        return {warning['kind'] for warning in self.exporters[node].status()['warnings']}

    def with_the_program(self):
        """A prefix with which the script finds the program."""
        (self.home / 'corosync-exporter').symlink_to(program().resolve())
        return ('env', f'PATH={self.home}:{os.environ["PATH"]}')

    def run_script(self, node, arguments, prefix=()):
        return run(self.lab.command(node, *prefix, SCRIPT, *arguments))

    def wait_for_script(self, node, arguments, status, prefix=()):
        """Runs deploy/may-stop on the node until it exits with this status, and returns its output."""
        def output():
            done = self.run_script(node, arguments, prefix)
            self.assertEqual(done.returncode, status, done.stdout + done.stderr)
            self.assertNotRegex(done.stdout, PASSING)
            return done.stdout + done.stderr
        return wait_until(output, DECIDE_SECONDS, f'may-stop {arguments} exits with {status}')

    def assert_quorate(self, nodes, quorate):
        """Waits until corosync-quorumtool reports only these nodes as members, and this verdict."""
        def is_reported(node):
            # The tool asks for the verdict before the members, so it must not begin before the sync has ended.
            status = self.lab.logged_members(node) == set(nodes) and self.lab.status(node)
            return status and {member for member, _ in status.votes} == set(nodes) and status.quorate == quorate
        for node in nodes:
            wait_until(lambda: is_reported(node), DECIDE_SECONDS, f'node {node} in {nodes}: quorate is {quorate}')
