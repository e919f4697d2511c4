# SPDX-License-Identifier: Apache-2.0
"""The model of a cluster, with the faults of links, configuration and readings whose alerts can be inhibited."""

from cluster import Cluster

READINGS_RESUME_SECONDS = 75  # the longest pause between two attempts, and a poll


class Troubled(Cluster):
    """All these faults last from the step `begin` to the step `end`."""

    began = ended = stuck = frozen = None

    def begin(self, _):
        self.began = self.now

    def end(self, _):
        self.ended = self.now

    def stick(self, _):
        """The sync does not end."""
        self.stuck = True

    def freeze(self, id):
        self.frozen = id
        self.kill(id)

    def _age(self, longer=0):
        is_over = self.began is None or (self.ended is not None and self.now >= self.ended + longer)
        return 0 if is_over else self.now - self.began

    def page(self, id):
        page, ring, age = super().page(id), self.nodes[id].ring, self._age()
        if not ring:
            if id == self.frozen:
                page['corosync_exporter_silence_seconds'] = page.pop('corosync_down_seconds')
            return page
        for other in ring - {id} if age else ():
            page[f'corosync_member_last_link{{node_id="{other}",node="node{other}",link="0"}}'] = 1
            page[f'corosync_member_link_down{{node_id="{other}",node="node{other}",link="1"}}'] = 1
        # The repair changes the configuration of each node, and they are scraped at different times.
        differing = ('config_version', 'config_checksum', 'votequorum_expected_votes')
        return page | {f'corosync_{name}': id if age else 9 for name in differing} | {
            'corosync_config_last_reload_successful': int(id != 1 or not age),
            'corosync_membership_unsettled_seconds': age if self.stuck else 0,
            'corosync_exporter_source_age_seconds{source="cmap"}': self._age(READINGS_RESUME_SECONDS)}
