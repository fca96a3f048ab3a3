#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""outbox.py OUTBOX: the leader of example/outbox calls a warehouse after each commit.

The test is the warehouse, and changes the leader between a call and its confirmation."""
import contextlib
import http.client
import socket
import sys

from cluster import IDS, PATIENCE, Cluster, until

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


def order(c: Cluster, article: str) -> None:
    status, answer = c.leader().ask("/v1/commands/order", {"article": article})
    assert status == 200, answer


def await_empty_outbox(c: Cluster) -> None:
    until("the outbox is empty",
          lambda: c.leader().ask("/v1/queries/unsent", {})[1].get("result") == 0)


def confirm_repetition(c: Cluster, warehouse: socket.socket, first: Call) -> None:
    again = Call(warehouse)
    assert (again.key, again.text) == (first.key, first.text)
    again.answer()
    await_empty_outbox(c)


def equal_orders_have_different_keys(c: Cluster, warehouse: socket.socket) -> None:
    order(c, "nail")
    order(c, "nail")
    first = Call(warehouse)
    assert c[1].ask("/v1/commands/sent", {"key": first.key})[0] == 403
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
          in c.leader().log.read_text())


def the_next_leader_repeats_a_call(c: Cluster, warehouse: socket.socket, how: str) -> None:
    order(c, how)
    unanswered = Call(warehouse)
    assert unanswered.text == how
    old = c.leader()
    if how == "transfer":
        assert old.ask("/v1/leader", {})[0] == 200
    elif how == "stop":
        old.stop()
    else:
        old.kill()
    unanswered.await_cancellation()
    confirm_repetition(c, warehouse, unanswered)
    assert c.leader() != old
    if how != "transfer":
        old.start().await_ready()


def main() -> None:
    with socket.create_server(("127.0.0.1", 0)) as warehouse, Cluster(sys.argv[1]) as c:
        warehouse.settimeout(PATIENCE)
        # Only the test changes the leader.
        c.add_flags("--warehouse", str(warehouse.getsockname()[1]),
                    "--election-timeout", "5000", "--heartbeat", "100")
        c.bootstrap()
        equal_orders_have_different_keys(c, warehouse)
        a_failed_call_is_logged_and_repeated(c, warehouse)
        for how in "transfer", "stop", "kill":
            the_next_leader_repeats_a_call(c, warehouse, how)
        # The exception of a canceled run is not reported.
        assert sum(c[i].log.read_text().count(RESTART) for i in IDS) == 1
    print("outbox: ok")


main()
