#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""test/servers/serve/outbox.py OUTBOX: the leader of example/outbox calls a warehouse after each commit.

The test is the warehouse, and changes the leader between a call and its confirmation."""
import contextlib
import http.client
import pathlib
import socket
import sys
import tempfile

from cluster import IDS, Cluster, ask, cluster_of
from servers import PATIENCE, until

RESTART = "will be restarted: "


class Call:
    """A request that the warehouse has received and not answered."""

    def __init__(self, warehouse: socket.socket) -> None:
        self.connection = warehouse.accept()[0]
        self.connection.settimeout(PATIENCE)
        with self.connection.makefile("rb") as request:
            assert request.readline().startswith(b"POST /orders ")
            fields = http.client.parse_headers(request)
            self.key = fields["Idempotency-Key"]
            self.text = request.read(int(fields["Content-Length"])).decode()

    def answer(self, status: str = "200 OK") -> None:
        with contextlib.closing(self.connection):
            self.connection.sendall(f"HTTP/1.0 {status}\r\n\r\n".encode())

    def await_cancellation(self) -> None:
        with contextlib.closing(self.connection):
            assert self.connection.recv(1) == b""


def running(c: Cluster) -> list[int]:
    return [i for i in IDS if c.processes[i].poll() is None]


def leader_of(c: Cluster) -> int:
    return until("a leader",
                 lambda: next((i for i in running(c) if c.status(i).get("leader") == i), None))


def order(c: Cluster, article: str) -> None:
    status, answer = ask(c.ports[leader_of(c)], "/v1/commands/order", {"article": article})
    assert status == 200, answer


def await_empty_outbox(c: Cluster) -> None:
    until("the outbox is empty",
          lambda: ask(c.ports[leader_of(c)], "/v1/queries/unsent", {})[1].get("result") == 0)


def confirm_repetition(c: Cluster, warehouse: socket.socket, first: Call) -> None:
    again = Call(warehouse)
    assert (again.key, again.text) == (first.key, first.text)
    again.answer()
    await_empty_outbox(c)


def equal_orders_have_different_keys(c: Cluster, warehouse: socket.socket) -> None:
    order(c, "nail")
    order(c, "nail")
    first = Call(warehouse)
    assert ask(c.ports[1], "/v1/commands/sent", {"key": first.key})[0] == 403
    first.answer()
    second = Call(warehouse)
    second.answer()
    assert first.text == second.text == "nail" and first.key != second.key
    await_empty_outbox(c)


def a_failed_call_is_logged_and_repeated(c: Cluster, warehouse: socket.socket) -> None:
    order(c, "screw")
    failed = Call(warehouse)
    failed.answer("500 Broken")
    confirm_repetition(c, warehouse, failed)
    until("the log has the exception", lambda: RESTART + "the warehouse answered HTTP/1.0 500"
          in c.log(leader_of(c)).read_text())


def the_next_leader_repeats_a_call(c: Cluster, warehouse: socket.socket, how: str) -> None:
    order(c, how)
    unanswered = Call(warehouse)
    assert unanswered.text == how
    old = leader_of(c)
    if how == "transfer":
        assert ask(c.ports[old], "/v1/leader", {})[0] == 200
    elif how == "stop":
        c.processes[old].terminate()
        c.await_exit(old)
    else:
        c.processes[old].kill()
        c.processes[old].wait()
    unanswered.await_cancellation()
    confirm_repetition(c, warehouse, unanswered)
    assert leader_of(c) != old
    if how != "transfer":
        c.start(old)
        c.await_ready(old)


def main() -> None:
    with (tempfile.TemporaryDirectory() as folder,
          socket.create_server(("127.0.0.1", 0)) as warehouse,
          cluster_of(sys.argv[1], pathlib.Path(folder, "servers")) as c):
        warehouse.settimeout(PATIENCE)
        c.kind = "stock"  # it has the same flags
        # Only the test changes the leader.
        c.bootstrap("--warehouse", str(warehouse.getsockname()[1]),
                    "--election-timeout", "5000", "--heartbeat", "100")
        equal_orders_have_different_keys(c, warehouse)
        a_failed_call_is_logged_and_repeated(c, warehouse)
        for how in "transfer", "stop", "kill":
            the_next_leader_repeats_a_call(c, warehouse, how)
        # The exception of a canceled run is not reported.
        assert sum(c.log(i).read_text().count(RESTART) for i in IDS) == 1
    print("outbox: ok")


main()
