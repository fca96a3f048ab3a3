#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Follows the recovery of doc/groups_operation.md: hosts 3 and 4 are lost, and 1 and 2 survive.

Groups 1 and 2 are on all four hosts, and each survivor recovers one. Group 3 keeps its quorum.

Then two servers and a witness lose a server while their groups are exposed."""
import argparse
import re

from cluster import Server, expect, until
from operation import Trial, Write, check, in_parallel, new_trial, put

LOST = "--lost 3 --lost 4"
SURVIVORS = (1, 2)


def lose_two_hosts(trial: Trial) -> list[Write]:
    """Returns the acknowledged writes. Host 1 has missed the last one, which is of group 2."""
    for number in trial.servers:
        trial.start(number)
    trial.ctl("create 1-2 on 1,2,3,4", [1, 2, 3, 4])
    trial.ctl("create 3 on 1,2,3", [1])
    writes = [(group, "first") for group in (1, 2, 3)]
    in_parallel(trial.running, writes, put)
    for number in SURVIVORS:  # a linearizable read waits until the replica has the write
        in_parallel([trial.servers[number]], writes, check)
    trial.running.pop(0).stop()
    in_parallel(trial.running, [(2, "late")], put)
    while trial.running:
        trial.running.pop().kill()
    return [*writes, (2, "late")]


def log_ends(server: Server) -> dict[int, tuple[int, int]]:
    """The term and index for each group that has no quorum."""
    found = re.findall(r"group (\d+): the log ends at index (\d+) of term (\d+)",
                       server.run(*LOST.split()).stdout)
    return {int(group): (int(term), int(index)) for group, index, term in found}


def run(trial: Trial) -> None:
    writes = lose_two_hosts(trial)
    first, second = (log_ends(trial.servers[number]) for number in SURVIVORS)
    expect(set(first) == set(second) == {1, 2} and first[2] < second[2], (first, second))
    for number, other in (SURVIVORS, SURVIVORS[::-1]):
        done = trial.servers[number].run(*f"{LOST} --except {other} --recover".split())
        expect(done.stdout.endswith("\n1 groups recovered\n"), done)
        trial.start(number)

    advice = "host 1 (members 1) and host 2 (members 1,2,3,4) have different groups"
    until("the old replica", lambda: advice in trial.ctl("groups trouble", SURVIVORS))
    trial.ctl("--group 1 members", SURVIVORS, 1, "'groups trouble' without --group")
    trial.ctl("drop 1 on 1", SURVIVORS, 1, "use 'drop ID on HOST force'")
    trial.ctl("drop 1-2 on 1 force", SURVIVORS, 0, "for a single group, deletes any other replica")
    trial.ctl("drop 1 on 2 force", SURVIVORS, 0, "dropped 1 group")
    trial.ctl("drop 1 on 2 force", SURVIVORS, 0, "1 had no replica on host 2")
    trial.ctl("drop 2 on 1 force", SURVIVORS, 0, "dropped 1 group")
    trial.ctl("add 1-2 1,2", SURVIVORS)
    trial.ctl("groups trouble", SURVIVORS, 0, "serves no clients")
    trial.ctl("open", SURVIVORS, 0, "opened 2 groups")
    expect(trial.layout(SURVIVORS)[:2] == [(g, [1, 2], [1, 2]) for g in (1, 2)], "the members")
    for server in trial.running:
        in_parallel([server], writes, check)


def run_with_witness(trial: Trial) -> None:
    """Host 3 is the witness. Nobody tells quoratectl so."""
    first, second, witness, _ = trial.servers.values()
    witness.flags.append("--witness")
    for number in (1, 2, 3):
        trial.start(number)
    trial.ctl("create 1-2", [1, 2, 3], 0, "created 2 groups")
    trial.ctl("create 3 on 1", [1])
    trial.ctl("add 3 3,2", [1])
    trial.ctl("hosts", [1], 0, "running, witness")
    expect([g["witnesses"] for g in trial.json("groups", [3])["groups"]] == [[3]] * 3, "the roles")
    writes = [(group, "first") for group in (1, 2, 3)]
    in_parallel(trial.running, writes, put)
    in_parallel([second], writes, check)
    trial.ctl("backup today", [3], 0, "3 groups")

    second.kill()
    in_parallel([first, witness], [(group, "late") for group, _ in writes], put)
    trial.ctl("groups trouble", [1], 0, "exposed: host 2 is missing")
    expect(first.status()["exposed"] == 3, first.status())
    first.kill()
    second.start().await_open()
    until("host 2 to say why it has no leader",
          lambda: "waits for the server with its newest writes" in str(second.status()))

    second.kill()
    witness.kill()
    refused = witness.run(*"--lost 1 --lost 2 --recover".split())
    expect("is a witness" in refused.stderr and refused.stdout.count("ends at") == 3, refused)
    done = second.run(*"--lost 1 --lost 3 --recover".split())
    expect(done.stdout.endswith("\n3 groups recovered\n"), done)
    for number in (2, 3, 4):
        trial.start(number)
    for group, _ in writes:
        trial.ctl(f"drop {group} on 3 force", [2, 3])
    trial.ctl("open", [2, 3, 4])
    trial.ctl("add 1-3 3,4", [2, 3, 4])
    trial.expect_all_on(2, 3, 4)
    in_parallel([trial.servers[4]], writes, check)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", help="the program shard_server")
    parser.add_argument("quoratectl")
    given = parser.parse_args()
    for scenario in (run, run_with_witness):
        with new_trial(given.server, given.quoratectl, hosts=4, groups=3) as trial:
            scenario(trial)


if __name__ == "__main__":
    main()
