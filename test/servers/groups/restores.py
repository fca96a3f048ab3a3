#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Hosts that were restored or wiped serve no second copy of a group, and miss no group."""
import argparse
import os
import time

from cluster import Server, expect, until
from operation import Trial, check, in_parallel, new_trial, put, timed
from served import await_placement, exits

GROUPS = 8
ALL = range(1, GROUPS + 1)
SHARES = {1: "1-5", 2: "8", 3: "6-7"}  # see restoring_host


def write(trial: Trial, key: str, *hosts: int) -> None:
    writes = [(group, key) for group in ALL]
    in_parallel(trial.cluster.select(hosts), writes, put)
    trial.writes += writes


def prepare(trial: Trial, *listed: int) -> None:
    """Takes the backups `older` and `backup` on host 4, and gives the hosts their list."""
    trial.cluster.add_flags("--election-timeout", 500, "--stable-after", 600)
    trial.servers[4].start().await_open()
    trial.ctl(f"create {trial.all} on 4", [4])
    trial.ctl("backup older", [4])
    write(trial, "saved", 4)
    trial.ctl("backup backup", [4])
    trial.servers[4].wipe()
    trial.cluster.add_flags("--found", trial.cluster.members(*listed), "--create", trial.all)


def restore(trial: Trial, number: int, backup: str = "backup") -> Server:
    server = trial.servers[number]
    if server.dir.exists():
        server.wipe()
    exits(server, f"--restore {trial.root / backup}", 0, "groups restored")
    return server


def start(trial: Trial, *hosts: int) -> None:
    for server in trial.cluster.select(hosts):
        server.start().await_open()


def kill(trial: Trial, *hosts: int) -> None:
    for server in trial.cluster.select(hosts):
        server.kill()


def await_text(server: Server, text: str) -> None:
    until(f"{server} to report '{text}'", lambda: text in str(server.get("/v1/catalog")))


def await_foreign(server: Server, *hosts: int) -> None:
    until(f"{server} to hear the foreign hosts {hosts}",
          lambda: server.get("/v1/catalog")["foreign_hosts"] == list(hosts))


def serves(server: Server) -> bool:
    return server.ask("/ready")[0] == 200 or any(
        server.ask(f"/v1/groups/{group}/queries/get", {"key": "saved"})[0] == 200 for group in ALL)


def expect_whole(trial: Trial) -> None:
    hosts = trial.cluster.select([1, 2, 3])
    until("all replicas", lambda: all(
        s.ask("/ready")[0] == 200 and s.status()["groups"] == GROUPS for s in hosts))
    await_placement(hosts[0], GROUPS, replicas=3, hosts=3)
    in_parallel(hosts, trial.writes, check)


def missing_share(trial: Trial) -> None:
    """The founder itself has no share (rule: shares-make-a-whole)."""
    prepare(trial, 1, 2, 3)
    restore(trial, 2)
    restore(trial, 3)
    start(trial, 1, 2, 3)
    await_text(trial.servers[1], "no host has reported a replica")
    trial.ctl(f"create {trial.all}", [1], 0, "created 0 groups")
    trial.ctl("backup next --wait 3", [1], 1)
    expect(trial.servers[1].get("/v1/catalog")["groups"]["lost"] == 5, "the lost groups")
    exits(trial.servers[4], f"--restore {trial.root}/backup --groups {SHARES[1]}", 0, "5 groups")
    start(trial, 4)
    await_text(trial.servers[1], "catalog choose")
    trial.ctl("drop 1", [4], 1, "all copies")
    trial.ctl(f"catalog choose {SHARES[1]} on 4", [1])
    in_parallel(trial.cluster.select([4]), trial.writes[:1], check)
    trial.ctl("drain 4", [1])
    expect_whole(trial)


def start_mix(trial: Trial) -> None:
    prepare(trial, 1, 2, 3)
    for number, backup in (1, "backup"), (2, "backup"), (3, "older"):
        restore(trial, number, backup).start().await_open()
    await_text(trial.servers[1], "hosts 1 and 3 were restored from different backups")
    expect(not any(map(serves, trial.cluster.running())), "a host serves its share")


def accepted_mix(trial: Trial) -> None:
    start_mix(trial)
    trial.ctl("catalog rebuild", [2])
    trial.writes = [w for w in trial.writes if w[0] not in (6, 7)]
    expect_whole(trial)


def second_restores(trial: Trial) -> None:
    """Each host starts alone, and then meets the others (rule: restored-copies-wait)."""
    start_mix(trial)
    manifest = restore(trial, 3).dir / "manifest"
    manifest.write_bytes(manifest.read_bytes()[:-1])
    exits(trial.servers[3], "", 1, "manifest: the file is damaged")
    restore(trial, 3).start().await_open()
    expect_whole(trial)
    for number, share in SHARES.items():
        others = [n for n in SHARES if n != number]
        write(trial, f"before {number}", *others)
        kill(trial, *others)
        server = restore(trial, number).start().await_open()
        expect(not serves(server), f"{server} serves old data")
        start(trial, *others)
        await_text(server, "catalog choose")
        trial.ctl(f"catalog choose {share} on {number}", others, 1, "would be deleted")
        trial.ctl(f"catalog choose {share} on {others[0]}", others)
        expect_whole(trial)


def meet_second_catalog(trial: Trial) -> None:
    """Host 1 founds a catalog alone, and then meets the others (rule: second-catalogs-yield)."""
    first = trial.servers[1].start().await_open()
    until("the second catalog", lambda: first.ask("/ready")[0] == 200)
    start(trial, 2, 3)
    await_text(first, "this host serves nothing")
    until("its replicas to stop", lambda: not serves(first))
    until("the others to hide it from clients", lambda: not any(
        link["client_address"] for n in (2, 3) for link in trial.servers[n].status()["links"]
        if link["id"] == 1))
    in_parallel(trial.cluster.select([2, 3]), trial.writes, check)


def second_catalog(trial: Trial) -> None:
    prepare(trial, 1)
    first = restore(trial, 1)
    start(trial, 1, 2, 3)
    expect_whole(trial)
    first.await_log("list at least [23] hosts in --found")
    write(trial, "later", 1)
    kill(trial, 1, 2, 3)
    first.wipe()
    meet_second_catalog(trial)
    kill(trial, 1, 2, 3)
    start(trial, 1)
    expect(not serves(first) and first.status()["groups"] == GROUPS, "it has forgotten to yield")
    trial.ctl("catalog rebuild gone 2,3", [1])
    until("the operator's choice to serve", lambda: serves(first))
    restore(trial, 1)
    meet_second_catalog(trial)
    first.wipe()
    start(trial, 1)
    expect_whole(trial)


def wiped_list(trial: Trial) -> None:
    """The earlier catalog has no leader, and the other listed hosts follow the founder."""
    prepare(trial, 1, 2, 3)
    listed = trial.cluster.select([1, 2, 3])
    start(trial, 1, 2, 3, 4)
    await_placement(trial.servers[4], GROUPS, replicas=3, hosts=4)
    kill(trial, 4)
    for server in listed:
        server.wipe()
    start(trial, 1, 2, 3)
    await_placement(listed[0], GROUPS, replicas=3, hosts=3)
    start(trial, 4)
    for server in listed:
        await_text(server, "this host serves nothing")


def expect_both_sides(old: Server, new: Server, *foreign: int) -> None:
    """Watches `new` for six election timeouts after `old` has a leader. To yield takes two."""
    await_foreign(new, *foreign)
    until("the old catalog's leader", lambda: old.get("/v1/catalog")["leader"])
    until(f"{new} to serve", lambda: serves(new))
    end = time.monotonic() + 3
    while time.monotonic() < end:
        expect("serves nothing" not in new.get("/v1/catalog")["text"], "the new service stops")
        time.sleep(0.1)
    expect(f"\nquorate_catalog_foreign_hosts {len(foreign)}\n" in new.get("/metrics"), "no alert")


def new_list(trial: Trial) -> None:
    """Hosts 1 to 3 get the list of host 4, which has founded a catalog with it meanwhile."""
    trial.cluster.add_flags("--election-timeout", 500, "--stable-after", 600, "--create", trial.all)
    old, new = trial.cluster.select([1, 2, 3]), trial.servers[4]
    for server in old:
        server.start("--found", trial.cluster.members(1, 2, 3)).await_open()
    await_placement(old[0], GROUPS, replicas=3, hosts=3)
    write(trial, "saved", 1, 2, 3)
    kill(trial, 1, 2, 3)
    trial.cluster.add_flags("--found", new.member())
    new.start().await_ready()

    start(trial, 1)  # alone, it is like a retired host
    await_foreign(new, 1)
    await_foreign(old[0], 4)
    await_text(new, "host 1 obeys another catalog")

    # One write makes it a real service, also after a restart.
    in_parallel([new], [(GROUPS, "new")], put)
    start(trial, 2, 3)
    expect_both_sides(old[0], new, 1, 2, 3)
    new.restart()
    expect_both_sides(old[0], new, 1, 2, 3)
    in_parallel([new], [(GROUPS, "new")], check)

    kill(trial, 1, 2, 3)
    new.wipe()
    new.start().await_ready()
    until("its empty groups", lambda: new.status()["groups"] == GROUPS and serves(new))
    start(trial, 1, 2, 3)
    await_text(new, "this host serves nothing")
    until("its replicas to stop", lambda: not serves(new))
    expect(new.status()["groups"] == GROUPS, "it has deleted replicas")
    in_parallel(old, trial.writes, check)
    new.wipe()
    start(trial, 4)
    await_placement(new, GROUPS, replicas=3, hosts=4)
    for server in trial.cluster:
        await_foreign(server)


def write_without_the_founder(trial: Trial) -> None:
    """Host 1 returns with the list of hosts 2 to 4, whose only write their founder has not seen."""
    trial.cluster.add_flags("--election-timeout", 500, "--stable-after", 600, "--create", trial.all)
    old, founder, new = trial.servers[1], trial.servers[2], trial.cluster.select([2, 3, 4])
    old.start("--found", old.member()).await_ready()
    old.kill()
    trial.cluster.add_flags("--found", trial.cluster.members(2, 3, 4))
    start(trial, 2, 3, 4)
    await_placement(founder, GROUPS, replicas=3, hosts=3)
    founder.kill()
    in_parallel(new[1:], [(GROUPS, "new")], put)
    start(trial, 1, 2)
    expect_both_sides(old, founder, 1)
    in_parallel(new, [(GROUPS, "new")], check)


def main() -> None:
    parts = {p.__name__: p for p in (missing_share, accepted_mix, second_restores, second_catalog,
                                     wiped_list, new_list, write_without_the_founder)}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", help="the program shard_server")
    parser.add_argument("quoratectl")
    parser.add_argument("--only", choices=parts)
    given = parser.parse_args()
    os.environ.pop("QUORATE_TOKEN", None)
    for name in [given.only] if given.only else parts:
        with new_trial(given.server, given.quoratectl, 4, GROUPS) as trial, timed(name):
            parts[name](trial)


if __name__ == "__main__":
    main()
