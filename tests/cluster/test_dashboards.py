#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Runs the queries of the dashboards on a Prometheus that scrapes a real cluster with faults."""

import dataclasses
import json
import pathlib
import re
import sys
import time

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lab
import qdevice
import resets
import tiles
from prometheus import Prometheus
from waiting import wait_until

DASHBOARDS = pathlib.Path(__file__).resolve().parents[2] / 'dashboards'

# The same nodes twice: the second job has a label for the cluster, and no port in `instance`. And another program,
# which is down.
CONF = '''
global:
  scrape_interval: 1s
scrape_configs:
  - job_name: corosync
    static_configs:
      - targets: [{targets}]
        labels: {{{labels} cluster: '{cluster}'}}
  - job_name: labelled
    static_configs:
      - targets: [{targets}]
        labels: {{{labels} cluster: site-a}}
    relabel_configs:
      - {{source_labels: [__address__], regex: '(.*):.*', target_label: instance}}
  - job_name: other
    static_configs:
      - targets: ['127.0.0.1:1']
        labels: {{cluster: site-a}}
'''
NO_EXPORTER = '''
global:
  scrape_interval: 1s
scrape_configs:
  - job_name: prometheus
    static_configs:
      - targets: ['127.0.0.1:9090', '127.0.0.1:1']
'''
PORT = case.FIRST_PORT + 10
BESIDE_A_SILENT_ONE = f'''
global:
  scrape_interval: 1s
scrape_configs:
  - job_name: corosync
    static_configs:
      - {{targets: ['10.77.0.1:{PORT}'], labels: {{cluster: well}}}}
      - {{targets: ['127.0.0.1:1'], labels: {{cluster: silent}}}}
'''
CLUSTERS = {('corosync', 'lab'), ('labelled', 'site-a')}

# The queries that have no result in this test, and the reason.
UNANSWERED = {
    ('Corosync / Cluster', 'Links to each node', 'B'): 'UnsettledTest has udpu',
    ('Corosync / Cluster', 'Options of votequorum', 'B'): 'UnsettledTest has no options',
    ('Corosync / Cluster', 'Versions and settings', 'I'): 'corosync has not reloaded its configuration',
    ('Corosync / Cluster', 'Is the cluster quorate?', 'A1'): 'SplitTest has the split',
    ('Corosync / All clusters', 'Clusters, worst first', 'A1'): 'SplitTest has the split',
    ('Corosync / All clusters', 'Clusters, worst first', 'B1'): 'SplitTest has the split',
    ('Corosync / All clusters', 'Clusters, worst first', 'A4'): 'UnsettledTest has the doubt',
    ('Corosync / All clusters', 'Clusters, worst first', 'A8'): 'RestartsTest has a node that flaps',
}

# Labels that may be missing, because Prometheus may not know them.
SOMETIMES = {
    ('Corosync / All clusters', 'Silent nodes', 'A'): {'cluster'},
}

SCRAPED_SECONDS = 5  # until Prometheus has scraped and stored a change
SPLIT_SECONDS = 15  # a split is shown after this time; see split() in promql.ts
UNSETTLED_SECONDS = 30  # the same for a quorum in doubt


@dataclasses.dataclass(frozen=True)
class Question:
    dashboard: str
    panel: str
    ref: str
    expression: str
    shown: frozenset  # the labels that the panel shows for each series
    drawn: bool = False  # the panel draws a graph, with a name from these labels for each series
    part_of: str = ''  # the value that the panel shows is the highest of all queries with this letter

    def asked(self, range_seconds, **variables):
        """The expression as Grafana sends it, with values for the variables."""
        values = variables | {'__rate_interval': '5s', '__range': f'{range_seconds:.0f}s'}
        return re.sub(r'\$([a-z_]+)', lambda match: values[match[1]], self.expression)


def dashboards():
    return [json.loads(path.read_text()) for path in sorted(DASHBOARDS.glob('corosync-*.json'))]


def questions():
    """All queries of the dashboards: of panels, annotations and variables."""
    for dashboard in dashboards():
        title = dashboard['title']
        for panel in dashboard['panels']:
            for number, target in enumerate(panel.get('targets', [])):
                yield Question(title, panel['title'], target['refId'], target['expr'],
                               _shown(panel, target, number), target.get('format') != 'table',
                               _part_of(panel, target['refId']))
        for mark in dashboard['annotations']['list']:
            yield Question(title, 'mark', mark['name'], mark['expr'], _named_in(mark['textFormat']))
        for variable in dashboard['templating']['list']:
            if match := re.fullmatch(r'query_result\((.*)\)', variable['query']):
                yield Question(title, 'variable', variable['name'], match[1],
                               frozenset({variable['name']}))


def _part_of(panel, ref):
    """The letter of the value into which a transformation of the panel takes the result of this query."""
    for step in panel.get('transformations', []):
        options = step['options']
        if step['id'] == 'calculateField' and options['reduce']['reducer'] == 'max':
            if 'include' not in options['reduce']:
                return 'A'
            if f'Value #{ref}' in options['reduce']['include']:
                return options['alias'].removeprefix('Value #')
    return ref


def _shown(panel, target, number):
    if target.get('format') != 'table':
        return _named_in(target['legendFormat'])
    # Each column of a table is the value of a query, or a label that at least one query groups by.
    columns = {override['matcher']['options'] for override in panel['fieldConfig']['overrides']}
    labels = {column for column in columns if not column.startswith('Value')}
    groups = [labels & set(re.findall(r'\w+', each['expr'])) for each in panel['targets']]
    missing = labels - frozenset().union(*groups)
    return frozenset(groups[number] | missing)


def _named_in(text):
    return frozenset(re.findall(r'{{(\w+)}}', text))


class DashboardsCase(case.ClusterCase):
    def setUp(self):
        super().setUp()
        self.questions = {(question.dashboard, question.panel, question.ref): question
                          for question in questions()}
        self.start = time.time()

    def _start_exporter(self, node, *flags):
        return self.start_exporter(node, f'--web.listen-address={_address(node)}:{PORT}', *flags)

    def _start(self, *flags_of_3):
        self.exporters = {node: self._start_exporter(node, *(flags_of_3 if node == 3 else ()))
                          for node in self.lab.nodes}
        self._start_prometheus()

    def _start_prometheus(self, labels='', cluster=''):
        """`labels` are for all exporters, `cluster` for those of the first job."""
        targets = ', '.join(f'"{_address(node)}:{PORT}"' for node in self.lab.nodes)
        self.clusters = {('corosync', cluster or 'lab'), ('labelled', 'site-a')}
        self._watch(CONF.format(targets=targets, labels=labels, cluster=cluster))

    def _watch(self, conf):
        self.prometheus = Prometheus.inside(self.lab, 1, self.home, conf)
        self.addCleanup(self.prometheus.stop)

    def _variables(self, cluster):
        """With all jobs and instances selected. Grafana then lists the values that their queries find."""
        variables = {'cluster': cluster}
        for name in ('job', 'instance'):
            found = self._ask(self.questions['Corosync / Cluster', 'variable', name], variables)
            variables[name] = '|'.join(labels[name] for labels, _ in found)
        return variables

    def _ask(self, question, variables):
        return self.prometheus.now(question.asked(time.time() - self.start + 1, **variables)) or []

    def _now(self, panel, ref, dashboard='Corosync / Cluster', cluster='.*'):
        parts = [question for question in self.questions.values()
                 if (question.dashboard, question.panel, question.part_of) == (dashboard, panel, ref)]
        self.assertTrue(parts, f'{panel} has no query {ref}')
        variables = self._variables(cluster)
        results = sorted((value, sorted(labels.items())) for part in parts for labels, value in self._ask(part, variables))
        highest = {tuple(labels): value for value, labels in results}
        return [(dict(labels), value) for labels, value in highest.items()]

    def _tiles(self, cluster):
        """What each tile of both dashboards shows for its highest value: {title: {(text, colour)}}."""
        variables, found = self._variables(cluster), {}
        for dashboard in dashboards():
            for panel in (panel for panel in dashboard['panels'] if panel['type'] == 'stat'):
                values = [value for target in panel['targets'] for _, value in self._ask(
                    Question('', '', '', target['expr'], frozenset()), variables)]
                found[panel['title']] = {tiles.shown(panel, max(values, default=None))}
        return found

    def _expect_texts(self, texts):
        def says():
            found = self._tiles('lab')
            self.assertEqual({title: {text for text, _ in found[title]} for title in texts}, texts)
            return found
        return wait_until(says, case.READ_SECONDS + SCRAPED_SECONDS, f'the tiles show {texts}', pause=0.5)

    def _assert_nothing_looks_good(self, cluster, known=()):
        """Each tile says Unknown, except for these."""
        found = self._tiles(cluster)
        self.assertEqual(len(found), 18)
        for title, looks in found.items():
            for text, colour in looks:
                with self.subTest(title):
                    self.assertNotEqual(colour, tiles.GOOD)
                    if title not in known:
                        self.assertEqual((text.partition(':')[0], colour), ('Unknown', tiles.UNKNOWN))

    def _says_none(self):
        """The panels about the configuration that say that there is no device, ring, finding or warning."""
        panels = {'Quorum device on each node': 'A', 'Votes of the quorum device': 'A', 'Findings': 'B',
                  'Redundant rings (corosync 2.4)': 'A'}
        return {title for title, ref in panels.items() if any(value < 0 for _, value in self._now(title, ref, cluster='lab'))
                } | {'Config warnings' for value in self._fleet('I').values() if value == 0}

    def _count(self, tile):
        return sum(value for _, value in self._now(tile, 'A', 'Corosync / All clusters'))

    def _expect_node_states(self, states, cluster='lab'):
        wait_until(lambda: {_node(labels): value for labels, value
                            in self._now('State of each node', 'A', cluster=cluster)} == states,
                   SCRAPED_SECONDS, f'the nodes have the states {states}', pause=0.5)

    def _fleet(self, ref):
        """A column of the table of clusters: {(job, cluster): value}."""
        return {(labels['job'], labels['cluster']): value
                for labels, value in self._now('Clusters, worst first', ref, 'Corosync / All clusters')}

    def _timeline(self, cluster='.*'):
        """The present values of the lines in the timeline of the clusters."""
        return [value for ref in 'ABC' for _, value in
                self._now('Clusters with nodes that are not quorate', ref, 'Corosync / All clusters', cluster)]

    def _silent_nodes(self):
        """The silent nodes of each cluster, if only that one is selected."""
        nodes = []
        for job, cluster in self.clusters:
            silent = [labels for labels, _ in
                      self._now('Silent nodes', 'A', 'Corosync / All clusters', cluster)]
            self.assertLessEqual({labels['job'] for labels in silent}, {job}, 'of another cluster')
            nodes.append({_node(labels) for labels in silent})
        self.assertEqual(nodes[0], nodes[1], 'the result must not depend on the label')
        return nodes[0]

    def _expect_may_stop(self, answers):
        wait_until(lambda: {labels['node']: value for labels, value
                            in self._now('Nodes that may stop', 'A', cluster='lab')} == answers,
                   case.READ_SECONDS + SCRAPED_SECONDS, f'the panel shows {answers}', pause=0.5)

    def _expect(self, missing, verdict, spare, state, seconds=0):
        """Waits until the first panels show these values, for both clusters and for each of them.
        None stands for unknown."""
        words = {'Split brain': 5, 'No quorum': 4, 'Unknown': 3, 'At risk': 2, 'Check': 1, 'Fine': 0}

        def says():
            for job, cluster in self.clusters:
                def values(panel, ref='A'):
                    return {(labels['cluster'], labels.get('node')): value
                            for labels, value in self._now(panel, ref, cluster=cluster)}
                self.assertEqual(values('Is the cluster quorate?'), {(cluster, None): verdict})
                self.assertEqual(values('Votes to spare'),
                                 {} if spare is None else {(cluster, None): spare})
                self.assertEqual(values('Missing nodes') | values('Missing nodes', 'B'),
                                 {(cluster, None): -1} if missing is None else
                                 {(cluster, node): 0 for node in missing})
            # A node that leaves four times means "Check", too. A machine that stalls can cause more of that
            # than the test does.
            is_shaken = self._count('Flapping') > 0
            for ref, value in (('A', max(words[state], int(is_shaken))), ('B', verdict), ('C', spare),
                               ('D', None if missing is None else len(missing))):
                self.assertEqual(self._fleet(ref), {} if value is None else
                                 {cluster: value for cluster in self.clusters}, ref)
            self.assertEqual(self._count('Clusters'), 2)
            self.assertEqual(self._timeline(), [1] if verdict in (1, 3) else [verdict] * 2)
            self.assertEqual(self._count('Without quorum'), 2 if missing is None or verdict == 0 else 0)
            return True

        wait_until(says, seconds + 2 * case.NOTICE_SECONDS + SCRAPED_SECONDS, f'the dashboards show: {state}',
                   pause=0.5)


class DashboardsTest(DashboardsCase):
    LINKS = 2
    CONF = {'quorum': {'wait_for_all': 1}, 'totem': {'config_version': 7}}

    def test_every_query_has_a_result_and_the_first_panels_are_correct(self):
        machine = resets.Machine(self.lab, 3)
        self.addCleanup(machine.close)
        self._start(machine.flag)
        wait_until(lambda: self._silent_nodes() == set(), 15, 'Prometheus scrapes all nodes')
        self._expect(missing=set(), verdict=1, spare=1, state='Fine')
        self._expect_may_stop({'node1': 1, 'node2': 1, 'node3': 1})
        self._expect_texts({'Options of votequorum': {'On'}, 'Findings': {'None'}})
        self.assertEqual(len(self._says_none()), 5)

        self.lab.cut(3, 1)
        self._expect(missing=set(), verdict=1, spare=1, state='Check')
        self.lab.heal(3, 1)
        self._expect(missing=set(), verdict=1, spare=1, state='Fine')

        self.lab.kill(3)
        self._expect(missing={'node3'}, verdict=1, spare=0, state='At risk')
        wait_until(lambda: self._silent_nodes() == {3}, case.NOTICE_SECONDS, 'node 3 is silent')
        self._expect_may_stop({'node1': 0, 'node2': 0})
        self._expect_texts({'Missing nodes': {'MISSING'}, 'Without quorum': {'0'}, 'At risk': {'1'},
                            'Missing members': {'1'}, 'Silent nodes': {'1'}})

        self.lab.kill(2)
        self._expect(missing={'node2', 'node3'}, verdict=0, spare=-1, state='No quorum')

        self.lab.start(2)
        self.lab.start(3)
        self._expect(missing=set(), verdict=1, spare=1, state='Fine')

        # Corosync stays frozen until the others lose it. Afterwards, it notices that it was not scheduled.
        self.lab.freeze(2)
        self._expect(missing={'node2'}, verdict=1, spare=0, state='At risk')
        # The exporter cancels a call that gets no answer. It makes the next call only at a poll.
        wait_until(lambda: self._now('Connections and errors', 'C'),
                   case.POLL_SECONDS + case.NOTICE_SECONDS, 'the panel shows a cancelled call')
        self.lab.thaw(2)
        wait_until(lambda: self._now('Scheduling pauses', 'A'), case.READ_SECONDS,
                   'the panel shows the pause')

        self.assertEqual(self._fleet('H'), {}, 'no machine was reset')
        self.assertEqual(self._fleet('I'), dict.fromkeys(CLUSTERS, 0), 'no check of the configuration warns')
        machine.reset(self.exporters[3])
        reset = time.time()
        self.lab.start(3)
        self.exporters[3] = self._start_exporter(3, machine.flag, '--fencing.watchdog-timeout=1s')
        wait_until(lambda: self._fleet('H').keys() == CLUSTERS, case.NOTICE_SECONDS + SCRAPED_SECONDS,
                   'the table shows the reset')
        for milliseconds in self._fleet('H').values():
            self.assertTrue(self.start < milliseconds / 1000 < reset)
        self._expect(missing=set(), verdict=1, spare=1, state='Check', seconds=lab.SETTLE_SECONDS)
        # The token timeout is too long for that watchdog.
        wait_until(lambda: self._fleet('I') == dict.fromkeys(CLUSTERS, 1), case.READ_SECONDS + SCRAPED_SECONDS,
                   'the table counts the warning')
        self.assertEqual(self._now('Findings', 'A', cluster='lab'),
                         [({'cluster': 'lab', 'check': 'slower_than_watchdog'}, 1)])
        self._expect_texts({'Findings': {'WARNING'}})

        # Without its exporter, a node is silent, but still a member.
        self.exporters[3].stop()
        wait_until(lambda: self._silent_nodes() == {3}, case.NOTICE_SECONDS, 'node 3 is silent')
        self._expect(missing=set(), verdict=1, spare=1, state='Check')

        for node in (1, 2):
            self.exporters[node].stop()
        self._expect(missing=None, verdict=-1, spare=None, state='Unknown')
        self._assert_nothing_looks_good('lab', known={'Clusters', 'Without quorum', 'Silent nodes', 'State of each node'})

        self._assert_every_question_was_answered()

    def _assert_every_question_was_answered(self):
        end = time.time() + 1  # so that the last step has the present state
        unanswered = set()
        for key, question in self.questions.items():
            # The selection of a typical user: one cluster on its dashboard, all on the other one.
            chosen = 'lab' if question.dashboard == 'Corosync / Cluster' else '.*'
            answer = self.prometheus.over(question.asked(end - self.start, **self._variables(chosen)),
                                          self.start, end)
            if not answer:
                unanswered.add(key)
            names = []
            for labels, _ in answer:
                self.assertLessEqual(question.shown - SOMETIMES.get(key, set()), labels.keys(), key)
                names.append([labels.get(label) for label in question.shown])
            if question.drawn:
                for name in names:
                    self.assertEqual(names.count(name), 1, f'{key}: several series have the name {name}')
        self.assertEqual(unanswered, set(UNANSWERED))


class SplitTest(DashboardsCase):
    NODES = 2
    CONF = {'quorum': {'two_node': 1}}

    def test_a_split_brain_is_shown(self):
        self._start()
        self._expect(missing=set(), verdict=1, spare=1, state='Fine')
        # Prometheus still reaches both nodes.
        rule = 'INPUT', '-p', 'udp', '-j', 'DROP'
        self.addCleanup(self.lab.run, 1, 'iptables', '-D', *rule)
        self.assertIsNotNone(self.lab.run(1, 'iptables', '-A', *rule))
        self._expect(missing={'node1', 'node2'}, verdict=3, spare=0, state='Split brain', seconds=SPLIT_SECONDS)


class UnsettledTest(DashboardsCase):
    """With udpu, a node behind a firewall does not even hear itself. It forms no ring, and stays quorate."""

    CONF = {'totem': lab.UDPU} if lab.HAS_UDPU else {}

    def test_a_prometheus_without_exporters_shows_nothing_as_good(self):
        self._watch(NO_EXPORTER)
        wait_until(lambda: sorted(value for _, value in self.prometheus.now('up') or []) == [0, 1], 30,
                   'Prometheus has scraped both targets')
        # A variable without values is empty, and "All" clusters are .*
        for cluster in ('', '.*'):
            self._assert_nothing_looks_good(cluster)
            variables = self._variables(cluster)
            self.assertEqual([key for key, question in self.questions.items() if self._ask(question, variables)], [])
        for panel in (panel for dashboard in dashboards() for panel in dashboard['panels'] if 'fieldConfig' in panel):
            self.assertNotRegex(panel['fieldConfig']['defaults'].get('noValue', ''), r'^No(ne)?\b', panel['title'])

    def test_a_silent_cluster_beside_a_healthy_one_is_not_among_the_quorate(self):
        self._start_exporter(1)
        self._watch(BESIDE_A_SILENT_ONE)
        wait_until(lambda: (self._timeline(), self._timeline('well')) == ([-1], [1]), 30,
                   'only the healthy cluster has the good line')

    def test_a_quorum_that_is_out_of_date_is_not_green(self):
        lab.skip_unless_built_for(self.lab.conf(totem=lab.UDPU))
        self._start()
        self._expect(missing=set(), verdict=1, spare=1, state='Fine')
        zeros = dict.fromkeys(('Without quorum', 'At risk', 'Flapping', 'Missing members', 'Silent nodes'), {'0'})
        found = self._expect_texts(zeros | {
            'Missing nodes': {'None'}, 'Options of votequorum': {'None'}, 'Last change': {'None seen'},
            'Votes of the quorum device': {'No device'}})
        self.assertEqual({colour for title in (*zeros, 'Missing nodes') for _, colour in found[title]}, {tiles.GOOD})
        links, = (panel for panel in dashboards()[0]['panels'] if panel['title'] == 'Links to each node')
        (_, value), = self._now(links['title'], 'A', cluster='lab') + self._now(links['title'], 'B', cluster='lab')
        self.assertRegex(links['fieldConfig']['defaults']['mappings'][0]['options'][f'{value:g}']['text'], 'No links.*udpu')
        for cluster, port in (('lab', PORT), ('site-a', 10056)):
            self.assertEqual({labels['address'] for labels, _ in self._now('State of each node', 'A', cluster=cluster)},
                             {f'{_address(node)}:{port}' for node in self.lab.nodes})
        self.lab.block(3)
        self._expect(missing={'node3'}, verdict=2, spare=0, state='Unknown', seconds=UNSETTLED_SECONDS)
        self._expect_node_states({1: 1, 2: 1, 3: 6})
        self.assertEqual({value for _, value in self.prometheus.now('corosync_quorate')}, {1})

        for node in (1, 2):
            self.exporters[node].stop()
        self._expect(missing=None, verdict=2, spare=None, state='Unknown')
        self._expect_may_stop({})


class HungDeviceTest(DashboardsCase):
    NODES = 2
    CONF = {'device': qdevice.CONF | {'timeout': 60_000, 'sync_timeout': 600_000}}

    def test_no_panel_says_none_while_a_sync_hides_the_configuration(self):
        device = qdevice.Qdevice(self.lab, self.work)
        self.addCleanup(device.stop)
        device.start_arbiter()
        device.start_voting()
        self._start_exporter(1, '--no-collector.totem')
        self._start_prometheus()
        wait_until(lambda: 'Redundant rings (corosync 2.4)' in self._says_none(), 30, 'it is known without totem', pause=0.5)
        self.assertNotIn('Quorum device on each node', self._says_none())

        device.freeze(1)
        self.lab.kill(2, wait=False)
        wait_until(lambda: self.prometheus.now('corosync_votequorum_expected_votes unless on () corosync_qdevice_info'),
                   60, 'only the votes are known', pause=0.5)
        self.assertEqual(self._says_none(), set())
        self._expect_texts({'Findings': {'Unknown'}, 'Votes of the quorum device': {'1'}})


class RestartsTest(DashboardsCase):
    def test_planned_restarts_are_fine_but_a_node_that_leaves_again_and_again_is_not(self):
        self._start()
        self._expect(missing=set(), verdict=1, spare=1, state='Fine')
        for node in self.lab.nodes:
            self._restart(node)
        self.assertGreaterEqual(min(self._fleet('F').values()), 5, 'changes of the membership')
        self.assertEqual(self._count('Flapping'), 0)
        for _ in range(3):
            self._restart(3)
        self.assertEqual(self._count('Flapping'), 2)
        self.assertEqual(self._fleet('A'), dict.fromkeys(CLUSTERS, 1))

    def _restart(self, node):
        self.lab.stop(node)
        self._expect(missing={f'node{node}'}, verdict=1, spare=0, state='At risk')
        self.lab.start(node)
        self._expect(missing=set(), verdict=1, spare=1, state='Fine')

    def test_the_old_series_do_not_count_after_a_restart_of_prometheus(self):
        self._start()
        self._expect(missing=set(), verdict=1, spare=1, state='Fine')
        wait_until(lambda: len(self.prometheus.now('corosync_quorate == 1')) == 6, SCRAPED_SECONDS, 'all targets are scraped')

        self.prometheus.stop()
        self.lab.kill(2)
        self.lab.kill(3)
        self._start_prometheus(labels='rack: r1,')
        self._expect(missing={'node2', 'node3'}, verdict=0, spare=-1, state='No quorum')
        self._expect_node_states({1: 0, 2: 2, 3: 2})
        self.assertEqual(len(self.prometheus.now('corosync_quorate{rack=""} == 1')), 6, 'the old series remain')
        self._ask_everything()

        self.prometheus.stop()
        self.lab.start(2)
        self._start_prometheus(labels='rack: r1,', cluster='site-b')
        self._expect(missing={'node3'}, verdict=1, spare=0, state='At risk')
        wait_until(lambda: self._silent_nodes() == {3}, case.NOTICE_SECONDS, 'node 3 is silent')
        self._ask_everything()

        self.prometheus.stop()
        for exporter in self.exporters.values():
            exporter.stop()
        self._start_prometheus(labels='rack: r2,', cluster='site-b')
        self._expect(missing=None, verdict=-1, spare=None, state='Unknown')
        self._expect_node_states({1: 3, 2: 3, 3: 3}, 'site-b')

    def _ask_everything(self):
        """Fails if Prometheus refuses a query, as it does a join with two series of a target."""
        variables = self._variables('.*')
        for question in self.questions.values():
            self._ask(question, variables)


def _node(labels):
    return int(re.match(r'10\.77\.0\.(\d+)', labels['instance'])[1])


def _address(node):
    return f'10.77.0.{node}'


if __name__ == '__main__':
    case.main('prometheus', 'iptables', *qdevice.TOOLS, *resets.TOOLS)
