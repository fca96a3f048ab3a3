#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""test/servers/serve/stop.py PROGRAM QUORATECTL: the planned stop of stock, kv or shard_server.

(rule: stop-drains-first) (rule: transfer-drains-writes)"""
import functools
import os
import signal
import sys
from collections.abc import Callable

from cluster import ADD, IDS, LEFT, Client, Cluster, Load, Redis, Stream, paused, until

GROUPS = range(1, 5)
FOREVER = 600_000  # ms
KIND = os.path.basename(sys.argv[1])


def writer(c: Cluster, i: int, group: int = 1) -> Callable[[], str]:
    """Its connection stays open."""
    if KIND == "kv":
        return Redis(c[i].redis_at).write
    put = (f"/v1/groups/{group}/commands/put", {"key": "k", "value": "v"})
    return functools.partial(Client(c[i].at).write, *(ADD if KIND == "stock" else put))


def others(i: int) -> list[int]:
    return [other for other in IDS if other != i]


def restart_under_writes(c: Cluster, i: int) -> None:
    """The other servers forward writes. HTTP clients also connect to the stopping one."""
    steps = [writer(c, other, group) for other in others(i) for group in GROUPS]
    if KIND != "kv":
        steps += [lambda: writer(c, i)()] * 4
    load = Load(steps, 0)
    load.progress("applied", 30)
    c[i].stop()
    load.progress("applied", 30)
    load.end("applied", "rejected")
    c[i].start().await_ready()


def leader_with_a_pending_write(c: Cluster, *flags: object) -> tuple[int, Client | Redis]:
    """Pauses the followers. Returns the leader, and the client of a write that cannot commit."""
    i = c.leader().id
    c[i].restart(*flags)
    c.ctl("transfer", i, at=[i])
    assert writer(c, i)() == "applied"
    for other in others(i):
        c[other].pause()
    client = (Redis(c[i].redis_at).send("INCR n") if KIND == "kv" else
              Client(c[i].at).send(*ADD))
    until("the write is accepted", lambda: c[i].status()["pending_writes"])
    return i, client


def accepted_requests_complete(c: Cluster) -> None:
    i, client = leader_with_a_pending_write(c, "--stop-timeout", FOREVER)
    stream = Stream(c[i].at) if KIND == "stock" else None
    c[i].process.terminate()
    until("requests are rejected", lambda: c[i].ask("/v1/members/add", {})[0] == 503)
    assert writer(c, i)() == "rejected"
    if stream:
        assert b"shutting down" in stream.write() and not stream.is_ready()
    for other in others(i):
        c[other].resume()
    answer = client.receive()
    assert answer[0] in (200, ":"), answer
    c[i].await_exit()
    c[i].start().await_ready()


def the_wait_is_bounded(c: Cluster) -> None:
    i, client = leader_with_a_pending_write(c, "--stop-timeout", "50")
    c[i].process.terminate()
    c[i].await_log("stop timeout of 50 ms")
    for other in others(i):
        c[other].resume()
    client.receive()
    c[i].await_exit()


def the_delay_serves_requests(c: Cluster) -> None:
    c[1].restart("--stop-delay", FOREVER)
    watch = Client(c[1].at)
    if KIND == "stock":
        quiet = {"article": "screw"}
        watch.send(f"{LEFT[0]}?unlike={c[1].ask(LEFT[0], quiet)[1]['tag']}", quiet)
    c[1].process.terminate()
    until("/ready fails", lambda: c[1].ask("/ready")[0] == 503)
    assert "shutting down" in c[1].status()["why_not_ready"]
    assert writer(c, 1)() == "applied"
    if KIND == "shard_server":
        status, answer = c[1].ask("/v1/groups/1/drop", {"plan": True, "force": True})
        assert status == 200, answer
    c[1].process.send_signal(signal.SIGINT)
    c[1].await_exit()
    assert "second signal" in c[1].log.read_text()
    assert KIND != "stock" or watch.receive()[1]["error"] == "not_running"
    c[1].start().await_ready()


def a_ready_host_has_caught_up(c: Cluster) -> None:
    c[3].stop()
    for group in GROUPS:
        for key in "abc":
            put = {"key": key, "value": "x" * 50_000}
            assert c[1].ask(f"/v1/groups/{group}/commands/put", put)[0] == 200
    before = c[1].ask("/v1/groups")[1]["groups"]
    with paused(c[1], c[2]):
        c[3].start()
        until("the host runs", lambda: c[3].status().get("state") == "running")
        assert "catching up" in c[3].ask("/ready")[1]
    c[3].await_ready()
    for old, new in zip(before, c[3].ask("/v1/groups")[1]["groups"], strict=True):
        assert old["commit"] <= new["applied"], (old, new)


def main() -> None:
    with Cluster(sys.argv[1], quoratectl=sys.argv[2]) as c:
        if KIND == "shard_server":
            c.bootstrap()
            c.ctl("create", f"1-{len(GROUPS)}")
            for i in IDS:
                restart_under_writes(c, i)
            the_delay_serves_requests(c)
            a_ready_host_has_caught_up(c)
        else:
            c.add_flags("--election-timeout", "20000", "--heartbeat", "100")
            c.bootstrap()
            for _ in range(3):
                restart_under_writes(c, c.leader().id)
            the_delay_serves_requests(c)
            accepted_requests_complete(c)
            the_wait_is_bounded(c)
    print("stop: ok")


main()
