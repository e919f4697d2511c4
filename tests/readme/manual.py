# SPDX-License-Identifier: Apache-2.0
"""Takes steps and commands from the text of the manual."""

import re
import textwrap


def steps(text):
    """The numbered steps before the next heading."""
    return re.split(r'(?m)^\d\. ', text.partition('\n## ')[0])[1:]


def block(text, language):
    found, = re.findall(rf'(?ms)^ *```{language}\n(.*?)^ *```$', text)
    return textwrap.dedent(found)


def inline(text, start):
    return re.findall(rf'`({start}[^`]*)`', text)
