#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""test/servers/serve/stop.py PROGRAM QUORATECTL: the planned stop of stock, kv or shard_server.

(rule: stop-drains-first) (rule: transfer-drains-writes)"""
import contextlib
import functools
import pathlib
import signal
import socket
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator

sys.dont_write_bytecode = True
from cluster import (  # noqa: E402
    ADD, IDS, LEFT, PATIENCE, Client, Cluster, Load, Stream, ask, cluster_of, until)

GROUPS = range(1, 5)
FOREVER = str(10_000 * PATIENCE)


class Redis:
    def __init__(self, port: int) -> None:
        with socket.create_connection(("127.0.0.1", port), PATIENCE) as connection:
            self.file = connection.makefile("rwb")

    def send(self, line: str) -> "Redis":
        self.file.write(line.encode() + b"\r\n")
        self.file.flush()
        return self

    def receive(self) -> str:
        return self.file.readline().decode()

    def write(self) -> str:
        reply = self.send("INCR n").receive()
        return "applied" if reply[:1] == ":" else "rejected" if "TRYAGAIN" in reply else reply


def writer(c: Cluster, i: int, group: int = 1) -> Callable[[], str]:
    """Its connection stays open."""
    if c.kind == "kv":
        return Redis(c.redis_ports[i]).write
    put = (f"/v1/groups/{group}/commands/put", {"key": "k", "value": "v"})
    return functools.partial(Client(c.ports[i]).write, *(ADD if c.kind == "stock" else put))


@contextlib.contextmanager
def paused(c: Cluster, ids: list[int]) -> Iterator[None]:
    for i in ids:
        c.processes[i].send_signal(signal.SIGSTOP)
    yield
    for i in ids:
        c.processes[i].send_signal(signal.SIGCONT)


def others(i: int) -> list[int]:
    return [other for other in IDS if other != i]


def leader_of(c: Cluster) -> int:
    return int(until("a leader", lambda: c.status(1).get("leader")))


def restart_under_writes(c: Cluster, i: int) -> None:
    """The other servers forward writes. HTTP clients also connect to the stopping one."""
    steps = [writer(c, other, group) for other in others(i) for group in GROUPS]
    if c.kind != "kv":
        steps += [lambda: writer(c, i)()] * 4
    load = Load(steps, 0)
    load.progress("applied", 30)
    c.processes[i].terminate()
    c.await_exit(i)
    load.progress("applied", 30)
    load.end("applied", "rejected")
    c.start(i)
    c.await_ready(i)


def leader_with_a_pending_write(c: Cluster, *flags: str) -> tuple[int, Client | Redis]:
    """Pauses the followers. Returns the leader, and the client of a write that cannot commit."""
    i = leader_of(c)
    c.restart(i, *flags)
    subprocess.run([sys.argv[2], "--at", f"127.0.0.1:{c.ports[i]}", "transfer", str(i)], check=True,
                   stdout=subprocess.DEVNULL, timeout=PATIENCE)
    assert writer(c, i)() == "applied"
    for other in others(i):
        c.processes[other].send_signal(signal.SIGSTOP)
    client = (Redis(c.redis_ports[i]).send("INCR n") if c.kind == "kv" else
              Client(c.ports[i]).send(*ADD))
    until("the write is accepted", lambda: c.status(i)["pending_writes"])
    return i, client


def accepted_requests_complete(c: Cluster) -> None:
    i, client = leader_with_a_pending_write(c, "--stop-timeout", FOREVER)
    stream = Stream(c.ports[i]) if c.kind == "stock" else None
    c.processes[i].terminate()
    until("requests are rejected", lambda: ask(c.ports[i], "/v1/members/add", {})[0] == 503)
    assert writer(c, i)() == "rejected"
    if stream:
        assert b"shutting down" in stream.write() and not stream.is_ready()
    for other in others(i):
        c.processes[other].send_signal(signal.SIGCONT)
    answer = client.receive()
    assert answer[0] in (200, ":"), answer
    c.await_exit(i)
    c.start(i)
    c.await_ready(i)


def the_wait_is_bounded(c: Cluster) -> None:
    i, client = leader_with_a_pending_write(c, "--stop-timeout", "50")
    c.processes[i].terminate()
    until("the timeout is logged", lambda: "stop timeout of 50 ms" in c.log(i).read_text())
    for other in others(i):
        c.processes[other].send_signal(signal.SIGCONT)
    client.receive()
    c.await_exit(i)


def the_delay_serves_requests(c: Cluster) -> None:
    c.restart(1, "--stop-delay", FOREVER)
    watch = Client(c.ports[1])
    if c.kind == "stock":
        quiet = {"article": "screw"}
        watch.send(f"{LEFT[0]}?unlike={ask(c.ports[1], LEFT[0], quiet)[1]['tag']}", quiet)
    c.processes[1].terminate()
    until("/ready fails", lambda: ask(c.ports[1], "/ready")[0] == 503)
    assert "shutting down" in c.status(1)["why_not_ready"]
    assert writer(c, 1)() == "applied"
    if c.kind == "shard_server":
        status, answer = ask(c.ports[1], "/v1/groups/1/drop", {"plan": True, "force": True})
        assert status == 200, answer
    c.processes[1].send_signal(signal.SIGINT)
    c.await_exit(1)
    assert "second signal" in c.log(1).read_text()
    assert c.kind != "stock" or watch.receive()[1]["error"] == "not_running"
    c.start(1)
    c.await_ready(1)


def a_ready_host_has_caught_up(c: Cluster) -> None:
    c.processes[3].terminate()
    c.await_exit(3)
    for group in GROUPS:
        for key in "abc":
            put = {"key": key, "value": "x" * 50_000}
            assert ask(c.ports[1], f"/v1/groups/{group}/commands/put", put)[0] == 200
    before = ask(c.ports[1], "/v1/groups")[1]["groups"]
    with paused(c, others(3)):
        c.start(3)
        until("the host runs", lambda: c.status(3).get("state") == "running")
        assert "catching up" in ask(c.ports[3], "/ready")[1]
    c.await_ready(3)
    for old, new in zip(before, ask(c.ports[3], "/v1/groups")[1]["groups"], strict=True):
        assert old["commit"] <= new["applied"], (old, new)


def main() -> None:
    with (tempfile.TemporaryDirectory() as folder,
          cluster_of(sys.argv[1], pathlib.Path(folder, "servers")) as c):
        if c.kind == "shard_server":
            c.bootstrap()
            at = ",".join(f"127.0.0.1:{port}" for port in c.ports.values())
            subprocess.run([sys.argv[2], "--at", at, "create", f"1-{len(GROUPS)}"], check=True,
                           timeout=PATIENCE)
            for i in IDS:
                restart_under_writes(c, i)
            the_delay_serves_requests(c)
            a_ready_host_has_caught_up(c)
        else:
            c.bootstrap("--election-timeout", "20000", "--heartbeat", "100")
            for _ in range(3):
                restart_under_writes(c, leader_of(c))
            the_delay_serves_requests(c)
            accepted_requests_complete(c)
            the_wait_is_bounded(c)
    print("stop: ok")


main()
