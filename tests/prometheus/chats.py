# SPDX-License-Identifier: Apache-2.0
"""A mock of Slack, Telegram and Discord. It refuses what they would refuse, and also any markup in a text."""

import collections
import html
import http.server
import json
import re

Message = collections.namedtuple('Message', 'title text link')  # as a person sees it


def plain_message(title, body):
    """The link is the last line, if there is one."""
    return Message(title, *re.fullmatch(r'(?s)(.*?)\n?((?<=\n)http\S*|)', body.strip()).groups())


def _limited(text, limit):
    if len(text) > limit:
        raise ValueError(f'{len(text)} characters, of at most {limit}')
    return text


def _slack(body):
    attachment, = body['attachments']
    for field in ('title', 'text', 'fallback'):
        text = _limited(attachment[field], 4000)
        if re.search('[<>]|&#', text) or field in attachment['mrkdwn_in'] and re.search('[*_~`]', text):
            raise ValueError(f'markup in {text}')
    return Message(attachment['title'], html.unescape(attachment['text']).strip(), attachment.get('title_link', ''))


def _telegram(body):
    if body.get('parse_mode'):
        raise ValueError(f'markup as {body["parse_mode"]}')
    title, *lines, link = _limited(body['text'], 4096).split('\n')
    return Message(title, '\n'.join(lines), link)


def _discord(body):
    embed, = body['embeds']
    text, _, link = _limited(embed['description'], 4096).rpartition('\n')
    escaped = r'\\([^a-zA-Z0-9\s])'
    title = re.sub(r'(?a)(?<!_)_(?=[^\W_])', '', embed['title'])  # in simple-markdown, such a _ closes nothing
    if re.search(r'[*_~`|<\[]|:\w+:', re.sub(escaped, '', title + text)):
        raise ValueError(f'markup in {embed}')
    return Message(_limited(embed['title'], 256), re.sub(escaped, r'\1', text), link)


class Chats(http.server.HTTPServer):
    """`received` has a Message or a ValueError for each request."""

    def __init__(self):
        super().__init__(('127.0.0.1', 0), _Handler)
        self.url, self.received = f'http://127.0.0.1:{self.server_port}', []


class _Handler(http.server.BaseHTTPRequestHandler):
    SERVICES = {'/services/WEBHOOK': _slack, '/botTOKEN/sendMessage': _telegram, '/api/webhooks/WEBHOOK': _discord}

    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers['Content-Length'])))
        try:
            self.server.received.append(self.SERVICES[self.path](body))
        except ValueError as error:
            self.server.received.append(error)
            self.send_error(400)
            return
        self.send_response(200)
        self.send_header('Content-Type', 'application/json')
        self.end_headers()
        self.wfile.write(b'{"ok": true, "result": {"message_id": 1, "chat": {"id": 1}}}')

    def log_message(self, *_):
        pass
