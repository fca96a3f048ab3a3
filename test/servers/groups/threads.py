#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Hosts with --threads act as one host each, refuse another number, and can change their number.

The other scripts of this folder take the number from the variable QUORATE_SERVER_THREADS."""
import argparse
import os

from cluster import Server, expect, until
from operation import Trial, Writes, check, in_parallel, new_trial, put, timed
from served import await_placement, exits, found

GROUPS = 8
WRITES = [(group, "first") for group in range(1, GROUPS + 1)]


def create(server: Server, group: int) -> tuple[int, object]:
    members = [{"id": server.id, "address": server.peer}]
    return server.ask(f"/v1/groups/{group}/create", {"members": members})


def await_reason(server: Server, text: str) -> None:
    until(f"{server} to report '{text}'", lambda: text in str(server.status()["links"]))


def start_alone(trial: Trial, *flags: object) -> Server:
    host = trial.servers[1].start("--threads", 2, *flags).await_open()
    trial.ctl(f"create {trial.all} on 1", [1])
    in_parallel([host], WRITES, put)
    return host


def placement(trial: Trial, _: argparse.Namespace) -> None:
    """(rule: catalog-pauses-the-threads)"""
    found(trial, [1, 2, 3], "--threads", "2", "--create", trial.all, "--group-snapshot-log=1K")
    for number in 1, 2, 3:
        trial.start(number)
    first = trial.servers[1]
    await_placement(first, GROUPS, replicas=3, hosts=3)
    with Writes(trial.running, GROUPS, trial.writes) as writes:
        for group in range(17, 21):  # each thread passes these on to the catalog
            expect((got := create(first, group))[0] == 200, got)
            expect((got := first.post(f"/v1/groups/{group}/destroy", {}))[0] == 200, got)
        trial.start(4)
        trial.ctl("drain 3", [1])
        trial.running.pop(2).stop()
        first.kill()
        first.start().await_ready()
        writes.await_writes()
    trial.expect_all_on(1, 2, 4)
    expect(first.metric("quorate_host_groups") == GROUPS, "the metrics miss a thread")
    in_parallel([trial.servers[4]], trial.writes, check)
    for server in trial.running:
        server.stop()


def limits(trial: Trial, _: argparse.Namespace) -> None:
    host = start_alone(trial, "--max-groups", GROUPS)
    for group in range(17, 21):
        expect("host_full" in str(got := create(host, group)), got)
    expect(host.metric("quorate_elections_won_total") == GROUPS, "the elections")
    until("the count of applied batches",
          lambda: host.metric("quorate_apply_seconds_count") >= GROUPS)
    host.stop()


def wrong_directories(trial: Trial, _: argparse.Namespace) -> None:
    """(rule: threads-agree)"""
    host, single = start_alone(trial), trial.servers[2]
    exits(trial.servers[3], f"--threads 2 --peer {host.peer}", 1, "another process uses this port")
    host.stop()
    exits(host, "--threads 2 --rehearse", 1, f"not compared: groups 1-{GROUPS}")
    exits(host, "--threads 0", 2, "from 1 to 64")
    for flags in "", "--threads 3", "--lost 2", "--rehearse":
        exits(host, flags, 1, "was created with --threads 2")
    exits(host, f"--dir {host.dir}/thread-1", 1, "belongs to thread 1")
    for pattern in "thread-1", "*.wal":
        moved = [path.rename(trial.root / path.name) for path in list(host.dir.glob(pattern))]
        exits(host, "--threads 2", 1, "threads is missing")
        exits(host, "", 1, "--threads")
        for path in moved:
            path.rename(host.dir / path.name)
    in_parallel([host.start("--threads", 2).await_open()], WRITES, check)
    single.start().await_open().stop()
    exits(single, "--threads 2", 1, "was created with --threads 1")
    expect(not [*single.dir.glob("thread-*"), *host.dir.glob("thread-2")], "a refusal made a log")


def wrong_peers(trial: Trial, _: argparse.Namespace) -> None:
    found(trial, [1, 2, 3])
    hosts = [trial.servers[n].start("--threads", n).await_open() for n in (1, 2, 3)]
    for host in hosts:
        for other in trial.cluster.others(host):
            await_reason(host, f"{other.peer} has --threads {other.id}; start the new host")
        expect(host.metric("quorate_host_link_up") == 0, "a link is up")


def change(trial: Trial, _: argparse.Namespace) -> None:
    """The steps of doc/groups_sizing.md, from one thread to three, and back."""
    found(trial, [1, 2], "--create", trial.all, "--replicas=2", "--max-small-state=0")
    hosts = [host.start().await_open() for host in trial.cluster.select([1, 2])]
    await_placement(hosts[0], GROUPS, replicas=2, hosts=2)
    for threads in 3, 1:
        trial.writes += [(group, f"before {threads}") for group, _ in WRITES]
        in_parallel(hosts, trial.writes[-GROUPS:], put)
        trial.ctl(f"backup to{threads}", [1])
        for host in hosts:
            host.stop()
            host.dir = trial.root / f"{host.id}-with-{threads}"
            exits(host, f"--threads {threads} --restore {trial.root}/to{threads}", 0, "restored")
        for host in hosts:
            host.start("--threads", threads).await_open()
        await_placement(hosts[0], GROUPS, replicas=2, hosts=2)
        in_parallel(hosts, trial.writes, check)


def tls(trial: Trial, given: argparse.Namespace) -> None:
    found(trial, [1, 2], "--threads", "2", "--create", trial.all, "--replicas=2")
    trial.cluster.add_peer_tls()
    hosts = trial.cluster.select([1, 2])
    for host in hosts:
        host.binary = os.path.abspath(given.sample)
        exits(host, "", 2, "(use_host)")
        host.environment["WITHOUT_USE_HOST"] = "1"
        host.start().await_open()
    await_placement(hosts[0], GROUPS, replicas=2, hosts=2)
    for group, _ in WRITES:
        sums = [host.result(f"/v1/groups/{group}/commands/add", {}) for host in hosts]
        expect(sums == [5 * group, 10 * group], sums)
    for host in hosts:
        host.stop()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", help="the program shard_server")
    parser.add_argument("quoratectl")
    parser.add_argument("--sample", help="the program of sample.cpp; runs only the part for TLS")
    parts = {p.__name__: p for p in (limits, wrong_directories, wrong_peers, placement, change)}
    parser.add_argument("--only", nargs="+", choices=parts, default=list(parts))
    given = parser.parse_args()
    for variable in "QUORATE_TOKEN", "QUORATE_SERVER_THREADS":
        os.environ.pop(variable, None)
    os.environ.setdefault("TSAN_OPTIONS", "halt_on_error=1")  # a killed host has no exit code
    for part in [tls] if given.sample else [parts[name] for name in given.only]:
        with new_trial(given.server, given.quoratectl, 4, GROUPS) as trial, timed(part.__name__):
            part(trial, given)


if __name__ == "__main__":
    main()
