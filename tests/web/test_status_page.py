#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The status page in a real browser, with real clusters."""

import datetime
import functools
import html
import json
import pathlib
import re
import subprocess
import sys
import time

sys.path.insert(0, f'{sys.path[0]}/../harness')

import case
import lab
from certificates import bcrypt
from page_case import FOLLOW_SECONDS, HOSTILE, PageCase, main
from waiting import every, wait_until

# The page must send no request for this time.
QUIET_SECONDS = 6
DOCS = pathlib.Path(__file__).resolve().parents[2] / 'docs'


class UnsettledPageTest(PageCase):
    CONF = {'totem': lab.UDPU}

    def test_it_is_not_green_while_corosync_cannot_form_a_ring(self):
        exporter = self.start_connected_exporter(1, '--corosync.poll-interval=1s')
        self.open(exporter)
        self.lab.block(1)
        self.wait_for_page(lambda: self.verdict() == 'QUORUM IN DOUBT', 'is in doubt', case.RETURN_SECONDS)
        self.assertEqual(self.browser.title(), '! Quorum in doubt · node1 · lab · Corosync')
        self.assertEqual(self.browser.count(':is(.verdict, .state) .good'), 0)
        self.shot('in-doubt')
        self.lab.unblock(1)
        self.wait_for_page(lambda: self.verdict() == 'QUORATE', 'is quorate again', case.RETURN_SECONDS)
        self.assert_no_fault()


class StatusPageTest(PageCase):
    LINKS = 2

    def test_it_shows_a_loss_of_quorum_and_its_end(self):
        exporter = self.start_connected_exporter(1)
        self.open(exporter)
        self.assertEqual(self.verdict(), 'QUORATE')
        self.assertEqual(self.browser.title(), '✓ Quorate · node1 · lab · Corosync')
        self.assertIn('3 of 3 votes, 2 needed', self.browser.text('.votes'))
        self.assertEqual(self.browser.count('tbody tr'), 3)
        self.assertEqual(self.browser.count('.link.good'), 4)
        self.shot('quorate')

        self.lab.cut(1)
        self.wait_for_verdict(exporter, 'not_quorate')
        self.assertEqual(self.browser.title(), '✕ Not quorate · node1 · lab · Corosync')
        # The exporter reads the votes after corosync has announced the loss.
        wait_until(lambda: '1 more brings quorum back' in self.browser.text('.votes'), case.NOTICE_SECONDS,
                   'the page shows the votes that are lacking')
        self.assertEqual(self.browser.count('tr.missing'), 2)
        self.assertIn('node2 and node3 are missing', self.browser.text('.verdict'))
        self.assertRegex(self.browser.text('.timeline'), r'Quorum lost.*\n?.*for \d+ s so far')
        self.shot('not-quorate')

        self.lab.heal(1)
        self.wait_for_verdict(exporter, 'quorate')
        told = self.browser.text('.timeline')
        lasted = re.search(r'Quorum lost for ([\d.]+) s', told)
        self.assertTrue(lasted, told)
        self.assertAlmostEqual(float(lasted[1]), exporter.status()['quorum_lost_seconds'],
                               delta=0.01)
        self.assertIn('Quorum regained after', told)
        self.assertIn('links, tokens, pauses and syncs can be one poll late', told)
        begun = self.browser.text('.begun time')
        self.assertIn(f'Quorum losses seen since {begun}\n1\n', self.browser.text('.facts'))
        self.assertIn(f'joins and leaves since {begun}', self.browser.text('.nodes'))
        self.shot('quorate-again')
        self.assert_no_fault()

    def test_it_shows_that_corosync_does_not_answer(self):
        exporter = self.start_connected_exporter(1)
        self.open(exporter, dark=True)
        self.lab.kill(1)
        self.wait_for_verdict(exporter, 'unknown')
        # Just after the connection has ended, the reason is not known yet.
        self.wait_for_page(
            lambda: 'Corosync is not running on this node' in self.browser.text('.verdict'),
            'shows the reason')
        self.assertNotIn('member', self.browser.text('.nodes tbody'))
        self.shot('corosync-killed-dark')
        self.assert_no_fault()

    def test_it_is_not_green_once_it_says_that_corosync_may_hang(self):
        exporter = self.start_connected_exporter(1, '--corosync.stale-after=5m')
        self.open(exporter)
        self.lab.freeze(1, wait=False)
        self.wait_for_page(lambda: 'busy or hangs' in self.browser.text('.nodes'), 'has the doubt',
                           case.READ_SECONDS + FOLLOW_SECONDS)
        self.wait_for_page(lambda: self.browser.title().startswith('? Quorate, unconfirmed'), 'has it in the title')
        self.assertEqual(self.verdict(), 'QUORATE, UNCONFIRMED')
        self.assertIn('Corosync does not answer', self.browser.text('.verdict'))
        self.shot('corosync-frozen')
        self.open(exporter, width=320, height=640)
        self.assertEqual(self.browser.evaluate('''(() => {
            const word = new Range(), text = document.querySelector('h1').firstChild;
            word.setStart(text, text.data.indexOf('unconfirmed'));
            word.setEnd(text, text.length);
            return word.getClientRects().length;
        })()'''), 1, 'the word must stand in one line')
        self.shot('corosync-frozen-phone', whole=False)
        self.lab.thaw(1)
        self.wait_for_page(lambda: self.verdict() == 'QUORATE', 'is green again', case.RETURN_SECONDS)
        self.assert_no_fault()

    def test_it_shows_that_the_exporter_does_not_answer(self):
        exporter = self.start_connected_exporter(1)
        self.open(exporter)
        self.assertFalse(self.browser.evaluate('document.body.classList.contains("old")'))
        exporter.stop()
        self.wait_for_page(lambda: 'No answer from the exporter.' in self.browser.text(),
                           'says that it is out of date', seconds=8)
        self.assertTrue(self.browser.title().startswith('(old) '))
        self.assertRegex(self.browser.text('#old'), r'the state at (\d{4}-\d\d-\d\d )?\d\d:\d\d:\d\d\.\d{3}\.')
        self.assertLess(float(self.browser.evaluate(
            'getComputedStyle(document.querySelector("main")).opacity')), 1)
        self.shot('exporter-stopped')

    def test_selected_text_stays_selected(self):
        exporter = self.start_connected_exporter(1)
        self.open(exporter)
        self.browser.evaluate('''(() => {
            window.marked = document.querySelector('tbody .name');
            window.link = document.querySelector('li.link');
            getSelection().selectAllChildren(window.marked);
        })()''')
        self.lab.cut(2, 0)
        self.wait_for_page(lambda: self.browser.count('.link.good') == 3, 'shows the link as down', case.RETURN_SECONDS)
        self.assertEqual(self.browser.evaluate('getSelection().toString()'), 'node1')
        self.assertTrue(self.browser.evaluate('window.marked.isConnected && window.link.isConnected'))
        self.assert_no_fault()

    def test_a_new_warning_leaves_the_focus_where_it_is(self):
        exporter = self.start_connected_exporter(1)
        self.lab.cut(2, 1)
        self.open(exporter)
        focused = 'document.activeElement.getAttribute("href")'
        wait = functools.partial(self.wait_for_page, seconds=case.NOTICE_SECONDS + FOLLOW_SECONDS)
        # A busy machine can cause other warnings.
        about_the_link = '.warnings a[href*=link]'
        wait(lambda: self.browser.count(about_the_link) > 0, 'warns of the link')
        self.browser.evaluate(f'document.querySelector("{about_the_link}").focus()')
        before = self.browser.evaluate(focused)
        self.assertIn('link', before)
        self.lab.kill(3)
        wait(lambda: 'quorum is lost' in self.browser.text('.warnings'), 'warns of the votes')
        self.assertEqual(self.browser.evaluate(focused), before)
        self.assert_no_fault()

    def asked(self):
        """The number of requests that the script has sent, and of answers with a page."""
        return self.browser.evaluate('''(() => {
            const asked = performance.getEntriesByType("resource");
            return [asked.length, asked.filter(({decodedBodySize}) => decodedBodySize > 0).length];
        })()''')

    def test_it_receives_the_page_only_if_something_has_changed(self):
        exporter = self.start_connected_exporter(
            1, '--no-collector.links', '--no-collector.totem', '--corosync.poll-interval=1s')
        self.open(exporter)
        self.wait_for_page(lambda: self.asked()[1] > 0, 'gets its first tag')

        def disturbances():
            return (self.lab.status(1).ring_sequence,
                    exporter.page().total('corosync_exporter_calls_cancelled_total'))
        # A busy machine can cause a new ring or a cancelled call, and the page shows both.
        for _ in range(5):
            earlier, first = disturbances(), self.asked()[0]
            wait_until(lambda: self.asked()[0] >= first + 2, 15, 'the page has this ring')
            before, generation = self.asked(), exporter.status()['generation']
            wait_until(lambda: self.asked()[0] >= before[0] + 4, 15, 'the page sends more requests')
            after = self.asked()
            if disturbances() == earlier:
                break
        self.assertGreater(exporter.status()['generation'], generation)
        self.assertEqual(after[1], before[1])
        self.lab.kill(3)
        self.wait_for_page(lambda: 'node3 left' in self.browser.text('.timeline'), 'shows the change',
                           case.NOTICE_SECONDS + FOLLOW_SECONDS)
        self.assertGreater(self.asked()[1], after[1])
        self.assert_no_fault()

    def set_hidden(self, hidden):
        """Returns what the page says about its age before any answer can arrive."""
        return self.browser.evaluate(f'''(() => {{
            const value = {json.dumps(hidden)};
            Object.defineProperty(document, "hidden", {{value, configurable: true}});
            document.dispatchEvent(new Event("visibilitychange"));
            return [document.title.startsWith("(old) "), document.getElementById("renewal").textContent];
        }})()''')

    def test_it_sends_no_requests_while_it_is_hidden_and_says_that_it_is_old(self):
        exporter = self.start_connected_exporter(1)
        self.open(exporter)
        self.wait_for_page(lambda: self.asked()[0] > 0, 'sends a request')
        self.assertEqual(self.set_hidden(True), [True, 'Not updated'])
        asked = self.asked()[0]
        self.lab.cut(1)
        wait_until(lambda: exporter.status()['verdict'] == 'not_quorate', case.NOTICE_SECONDS,
                   'the verdict in the JSON is not_quorate')
        for _ in every(0.5, QUIET_SECONDS):
            self.assertEqual(self.verdict(), 'QUORATE')
            self.assertLessEqual(self.asked()[0], asked + 1, 'only one request may have been in progress')
            self.assertTrue(self.browser.title().startswith('(old) '))
        self.assertEqual(self.set_hidden(False), [True, 'Not updated'])
        self.wait_for_page(lambda: self.browser.title().startswith('✕ Not quorate'), 'is updated')
        self.assertEqual((self.verdict(), self.browser.text('#renewal')), ('NOT QUORATE', 'Live'))
        self.assert_no_fault()

    def test_it_reloads_if_it_needs_a_password(self):
        file = self.work / 'web.yml'
        file.write_text('')
        exporter = self.start_exporter(1, f'--web.config.file={file}')
        self.open(exporter)
        file.write_text(f'basic_auth_users:\n  admin: {bcrypt("secret", 4)}\n')
        # Both the request of the script and the reload get status 401. Then nothing asks any more.
        self.wait_for_page(lambda: len(self.browser.faults()) == 2, 'asks for a password')
        for _ in every(0.5, QUIET_SECONDS):
            self.assertEqual(len(self.browser.faults()), 2, self.browser.faults())

    def test_it_can_be_read_without_javascript(self):
        exporter = self.start_connected_exporter(1)
        self.open(exporter, script=False)
        self.assertEqual(self.verdict(), 'QUORATE')
        self.assertIn('UTC', self.browser.text('.timeline'))
        self.assertEqual(self.browser.count('meta[http-equiv=refresh]'), 1)
        self.shot('without-javascript')
        self.assert_no_fault()

    def printed_time(self):
        head = self.browser.text('header')
        found = re.search(r'State at (\d{4}-\d\d-\d\d \d\d:\d\d:\d\d)\S* UTC([+-]\d\d:\d\d)?', head)
        self.assertTrue(found, head)
        return datetime.datetime.fromisoformat(found[1] + (found[2] or '+00:00'))

    def test_a_printout_has_the_date_and_the_time_of_its_state(self):
        exporter = self.start_connected_exporter(1)
        self.open(exporter)
        self.assertNotIn('State at', self.browser.text('header'))
        for script, zone, hours in ((False, 'Asia/Kolkata', 0), (True, 'Pacific/Marquesas', -9.5),
                                    (True, 'Asia/Kolkata', 5.5)):
            before = int(time.time())
            self.open(exporter, media='print', script=script, zone=zone, width=720)
            first = self.printed_time()
            self.assertTrue(before - 1 <= first.timestamp() <= time.time(), first)
            self.assertEqual(first.utcoffset(), datetime.timedelta(hours=hours))
        self.wait_for_page(lambda: self.printed_time() > first, 'has the time of a later answer')
        self.shot('print')
        exporter.stop()
        stopped = time.time()
        self.wait_for_page(lambda: 'No answer from the exporter.' in self.browser.text(), 'is outdated')
        self.assertLessEqual(self.printed_time().timestamp(), stopped)

    def test_the_banner_of_an_outdated_printout_covers_nothing_further_down(self):
        def covers(media):
            exporter = self.start_connected_exporter(1)
            self.open(exporter, media=media, width=720, height=200)
            exporter.stop()
            self.wait_for_page(lambda: 'No answer from the exporter.' in self.browser.text(), 'is outdated')
            return self.browser.evaluate('''scrollTo(0, document.body.scrollHeight),
                document.getElementById("old").getBoundingClientRect().bottom
                    > document.querySelector("main").getBoundingClientRect().top''')
        self.assertEqual([covers('print'), covers('screen')], [False, True])

    def test_it_fits_a_phone(self):
        exporter = self.start_connected_exporter(1)
        for dark in (False, True):
            self.open(exporter, width=390, height=844, dark=dark)
            self.assertLessEqual(
                self.browser.evaluate('document.documentElement.scrollWidth'), 390)
            self.assertTrue(self.browser.evaluate(
                'document.querySelector(".nodes").offsetTop < document.querySelector(".timeline").offsetTop'))
            self.shot('phone-dark' if dark else 'phone')
        self.assert_no_fault()


class RunbookTest(PageCase):
    NODES = 1

    def open_runbook(self, exporter, anchor='', **how):
        self.browser.open(f'http://127.0.0.1:{exporter.port}/runbook{anchor}', **how)

    def top_of(self, anchor):
        return self.browser.evaluate(
            f'document.getElementById({json.dumps(anchor)}).getBoundingClientRect().top')

    def test_warnings_on_the_status_page_link_to_their_section(self):
        exporter = self.start_connected_exporter(1)
        self.lab.kill(1)
        wait_until(lambda: exporter.status()['verdict'] == 'unknown', case.NOTICE_SECONDS,
                   'the verdict in the JSON is unknown')
        self.open(exporter)
        self.browser.follow('.verdict .act')
        self.assertTrue(self.browser.evaluate('location.href').endswith('/runbook#corosyncdown'))
        wait_until(lambda: abs(self.top_of('corosyncdown')) < 60, 5, 'the section is visible')
        self.assert_no_fault()

    def test_steps_show_the_numbers_by_which_the_text_names_them(self):
        self.open_runbook(self.start_exporter(1))
        markers = self.browser.evaluate(
            '[...document.querySelectorAll("ol > li")].map(step => getComputedStyle(step).listStyleType)')
        self.assertEqual(set(markers), {'decimal'})

    def test_a_list_within_a_step_has_its_marks(self):
        self.open_runbook(self.start_exporter(1))
        markers = self.browser.evaluate(
            '[...document.querySelectorAll("li > ul > li")].map(item => getComputedStyle(item).listStyleType)')
        self.assertEqual(set(markers), {'disc'})

    def test_commands_break_only_at_blanks(self):
        exporter = self.start_exporter(1)
        for width, media in ((320, 'screen'), (360, 'screen'), (390, 'screen'), (430, 'screen'),
                             (701, 'screen'), (720, 'print')):
            with self.subTest(width=width, media=media):
                self.open_runbook(exporter, width=width, media=media)
                self.assert_whole_words('code')

    def test_a_copy_of_a_command_is_its_text_in_the_manual(self):
        manual = subprocess.run(['cmark', DOCS / 'runbook.md', DOCS / 'checks.md'],
                                capture_output=True, text=True, check=True).stdout
        commands = {html.unescape(text).strip() for text in re.findall('<code[^>]*>([^<]*)', manual)}
        self.assertIn('corosync-quorumtool -s', commands)
        self.open_runbook(self.start_exporter(1), width=320)
        copies = self.browser.evaluate('''[...document.querySelectorAll("code")].map((command) => {
            getSelection().selectAllChildren(command);
            return getSelection().toString().trim();
        })''')
        self.assertEqual(commands - set(copies), set())

    def test_the_search_of_a_desktop_finds_each_command(self):
        self.open_runbook(self.start_exporter(1))
        self.assertEqual(self.not_found('code:not(pre code)'), [])

    def test_it_fits_screens_and_phones(self):
        exporter = self.start_exporter(1)
        for width, height in ((1280, 900), (360, 780)):
            for dark in (False, True):
                self.open_runbook(exporter, width=width, height=height, dark=dark)
                self.assertLessEqual(
                    self.browser.evaluate('document.documentElement.scrollWidth'), width)
                self.assertEqual(self.browser.evaluate('''[...document.querySelectorAll("pre")]
                    .filter(block => block.scrollWidth > block.clientWidth).map(block => block.textContent)'''), [],
                                 'these blocks are cut off')
                background = self.browser.evaluate('getComputedStyle(document.body).backgroundColor')
                self.assertEqual(background, 'rgb(15, 19, 23)' if dark else 'rgb(243, 245, 247)')
                # A picture of all 18,000 lines of pixels takes seconds.
                self.shot(f'runbook-{width}-{"dark" if dark else "light"}', whole=False)
        self.assert_no_fault()


class HostileNameTest(PageCase):
    NODES = 2
    CONF = {'names': {2: HOSTILE}}

    def test_names_are_shown_as_plain_text(self):
        exporter = self.start_exporter(1)
        wait_until(lambda: any(node['name'] == HOSTILE for node in exporter.status()['nodes']),
                   case.NOTICE_SECONDS, 'the name is known')
        self.open(exporter)
        self.assertIn(HOSTILE, self.browser.text('.nodes'))

        self.lab.kill(2)  # the script then adds the name to the verdict and the timeline
        # Wait for "left", because the link to the node goes down first, and that entry also has the name.
        self.wait_for_page(lambda: f'{HOSTILE} left' in self.browser.text('.timeline'),
                           'says that it left',
                           seconds=case.NOTICE_SECONDS + FOLLOW_SECONDS)
        self.assertIn(HOSTILE, self.browser.text('.verdict'))
        self.assertEqual(self.browser.count('img'), 0)
        self.shot('hostile-name')
        self.assert_no_fault()


if __name__ == '__main__':
    main('iptables')
