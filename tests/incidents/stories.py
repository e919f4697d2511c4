# SPDX-License-Identifier: Apache-2.0
"""What happens to a cluster. A story yields steps (method of Cluster, node id), or seconds to wait.

Each story begins and ends with a whole cluster.
"""

from cluster import JOIN_SECONDS

WATCHDOG_SECONDS = 60
PAUSE = (125, 160)  # between two nodes of planned work: a scrape and an evaluation show that all is well


def _each(action, ids):
    return [(action, id) for id in ids]


def _a_while(dice):
    return dice.randint(*dice.choice([(3, 30), (30, 100), (30, 100), (100, 300), (300, 1100)]))


def _boot(dice, ids, pause=20):
    for id in dice.sample(ids, len(ids)):
        yield from [('start_exporter', id), dice.randint(1, 8), ('start', id), dice.randint(0, pause)]


def _majority(dice, ids):
    return dice.sample(ids, dice.randint(len(ids) // 2 + 1, len(ids)))


def one_is_cut_off(dice, ids):
    id = dice.choice(ids)
    yield from [('cut', id), _a_while(dice), ('heal', id)]


def one_is_cut_off_and_fenced(dice, ids):
    id = dice.choice(ids)
    yield from [('cut', id), dice.choice([12, WATCHDOG_SECONDS + 7]), ('reset', id), 40 + _a_while(dice) // 2]
    yield from [*_boot(dice, [id]), _a_while(dice) // 2, ('heal', id)]


def all_are_cut_off(dice, ids):
    yield from [*_each('cut', ids), _a_while(dice), *_each('heal', ids)]


def one_is_cut_off_then_all(dice, ids):
    yield from [('cut', ids[-1]), dice.randint(10, 200), *_each('cut', ids), _a_while(dice), *_each('heal', ids)]


def one_is_cut_off_then_the_others_lose_power(dice, ids):
    yield from [('cut', ids[-1]), dice.randint(10, 200), *_each('reset', ids[:-1]), 40 + _a_while(dice)]
    yield from [('heal', ids[-1]), *_boot(dice, ids[:-1])]


def _no_vote_to_spare(dice, ids):
    """The nodes that may be away, and another one."""
    *away, other = dice.sample(ids, len(ids) // 2 + 1)
    return away, other


def some_are_away_and_another_is_briefly(dice, ids):
    away, other = _no_vote_to_spare(dice, ids)
    is_off = dice.random() < 0.6
    yield from [*_each('reset' if is_off else 'stop', away), dice.randint(300, 500)]
    yield from [('stop', other), dice.randint(10, 40), ('start', other), dice.randint(200, 400)]
    yield from _boot(dice, away) if is_off else _each('start', away)


def a_shaky_start_between_two_losses(dice, ids):
    away, other = _no_vote_to_spare(dice, ids)
    yield from [*_each('stop', [*away, other]), dice.randint(60, 240), ('start', other), JOIN_SECONDS + 15]
    yield from [('stop', other), dice.randint(200, 300), *_each('start', [*away, other])]


def all_are_fenced_and_one_boots_alone(dice, ids):
    yield from [*_each('cut', ids), WATCHDOG_SECONDS + 7, *_each('reset', ids), dice.randint(60, 1000)]
    yield from [*_each('heal', ids), *_boot(dice, ids[:1]), dice.randint(0, 200), *_boot(dice, ids[1:])]


def most_lose_power(dice, ids):
    lost = _majority(dice, ids)
    yield from [*_each('reset', lost), 40 + _a_while(dice), *_boot(dice, lost, dice.choice([5, 120]))]


def corosync_dies_on_most(dice, ids):
    lost = _majority(dice, ids)
    yield from [*_each('kill', lost), _a_while(dice), *_each('start', lost)]


def two_are_reset_in_turn_then_all(dice, ids):
    for reset in ([ids[1]], [ids[0]], ids):
        yield from [*_each('reset', reset), dice.randint(40, 180), *_boot(dice, reset, 5), dice.randint(20, 300)]


def most_are_reset_twice(dice, ids):
    for reset in (_majority(dice, ids), dice.choice([ids, ids[:1], ids[-1:]])):
        yield from [*_each('reset', reset), dice.randint(40, 180), *_boot(dice, reset, 5), dice.randint(150, 400)]


def prometheus_loses_the_cluster(dice, ids):
    yield from [*_each('stop_exporter', ids), _a_while(dice), *_each('start_exporter', ids)]


def planned_reboots(dice, ids):
    for id in ids:
        yield from [('stop', id), 1, ('stop_exporter', id), dice.randint(20, 50), *_boot(dice, [id], 0)]
        yield dice.randint(*PAUSE)


def planned_restarts_of_corosync(dice, ids):
    for id in ids:
        yield from [('stop', id), dice.randint(1, 25), ('start', id), dice.randint(*PAUSE)]


def hasty_restarts_of_corosync(dice, ids):
    for id in ids:
        yield from [('stop', id), dice.randint(15, 45), ('start', id), dice.randint(5, 20)]


def planned_restarts_of_the_exporters(dice, ids):
    yield from [*_each('stop_exporter', ids), dice.randint(1, 10), *_each('start_exporter', ids)]


def split_for_two_minutes(dice, ids):
    yield from [('cut', ids[0]), 120 + 5, ('heal', ids[0])]  # the failure is noticed 5 s later than the repair


def nothing(dice, ids):
    yield 0


PLANNED = [planned_reboots, planned_restarts_of_corosync, planned_restarts_of_the_exporters, nothing]
FAULTS = [one_is_cut_off, one_is_cut_off, one_is_cut_off_and_fenced, all_are_cut_off, one_is_cut_off_then_all,
          one_is_cut_off_then_the_others_lose_power, all_are_fenced_and_one_boots_alone, most_lose_power,
          corosync_dies_on_most, two_are_reset_in_turn_then_all, most_are_reset_twice, prometheus_loses_the_cluster,
          hasty_restarts_of_corosync]
SPLITS = [one_is_cut_off, split_for_two_minutes, one_is_cut_off_and_fenced]
SINGLE = [one_is_cut_off, all_are_cut_off, most_lose_power, prometheus_loses_the_cluster, split_for_two_minutes]
RISKS = [some_are_away_and_another_is_briefly, a_shaky_start_between_two_losses]
ALL = PLANNED + FAULTS + SPLITS + RISKS
