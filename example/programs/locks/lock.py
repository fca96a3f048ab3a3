# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""A client of the lock service, with the standard library only (README.md).

Commands need no session, because repeating them does no harm. If the servers need an access token,
put it into QUORATE_TOKEN."""
import contextlib
import http.client
import json
import logging
import math
import os
import re
import secrets
import socket
import sys
import threading
import time
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

Value = Any  # as the module json reads it
Json = dict[str, Value]
WATCH_SECONDS = 3  # a live server answers a watch after this time, or a second later
WARN_SECONDS = 3  # a request that has failed for this long logs a warning, once


def now() -> float:
    """The clock of leases, in seconds. It goes on while the computer is suspended."""
    if sys.platform == "linux":
        return time.clock_gettime(time.CLOCK_BOOTTIME)
    elif sys.platform == "darwin":
        return time.clock_gettime(time.CLOCK_MONOTONIC)
    else:
        return time.monotonic()


def access_token() -> str:
    """The token in QUORATE_TOKEN, or an empty string. Raises ValueError, which never shows it."""
    words = os.environ.get("QUORATE_TOKEN", "").removeprefix("\ufeff").split()
    if len(words) == 4 and words[2] == "token":  # a line of the access file
        words = words[3:]
    token = " ".join(words).strip("\"'")
    if not re.fullmatch("[!-~]*", token):
        raise ValueError("QUORATE_TOKEN must have one token, as `quoratectl token` prints it")
    return token


def connection_to(address: str) -> http.client.HTTPConnection:
    """It is not opened yet. Raises ValueError for an address that no server can have."""
    with contextlib.suppress(http.client.InvalidURL):
        server = http.client.HTTPConnection(address.strip())
        if server.host and "/" not in server.host and 0 < server.port < 65536:
            return server
    raise ValueError(f"'{address}' is not an address: give HOST:PORT, without http://")


class Rejected(Exception):
    """A server has refused the request, and retrying cannot help."""


class LockLost(Exception):
    """The lock was lost before the end of the `with` block."""


class Service:
    """For one thread. It uses one server until that fails or is silent for `timeout` seconds."""

    def __init__(self, servers: Sequence[str], timeout: float = 2) -> None:
        if isinstance(servers, str) or not servers:
            raise ValueError("servers: give a list of one or more addresses, as HOST:PORT")
        self._servers = [connection_to(address) for address in servers]
        self._timeout = timeout
        self._headers = {"Content-Type": "application/json", "Prefer": f"wait={WATCH_SECONDS}"}
        if token := access_token():
            self._headers["Authorization"] = f"Bearer {token}"

    def call(self, route: str, body: Mapping[str, object], until: float = math.inf) -> Json:
        """Returns the response. Raises Rejected, or TimeoutError when `now()` reaches `until`."""
        timeout = self._timeout + (WATCH_SECONDS + 1 if "?unlike=" in route else 0)
        problem = "no server has answered in time"
        warn_at = now() + WARN_SECONDS
        while (left := until - now()) > 0:
            server = self._servers[0]
            server.timeout = min(timeout, left)
            try:
                if server.sock:
                    server.sock.settimeout(server.timeout)
                server.request("POST", f"/v1/{route}", json.dumps(body).encode(), self._headers)
                response = server.getresponse()
                answer: Json = dict(json.load(response))
                if response.status == 200 and "result" in answer:
                    return answer
                problem = answer.get("text", f"HTTP status {response.status}")
                if response.status < 500 and answer.get("outcome") == "rejected":
                    raise Rejected(f"{server.host}:{server.port}: {problem}")
            except (OSError, http.client.HTTPException, TypeError, ValueError) as error:
                problem = str(error)
            problem = f"{server.host}:{server.port}: {problem}"
            server.close()
            if (left := until - now()) > 0:
                if now() >= warn_at:
                    logging.getLogger(__name__).warning("still trying to reach a server: %s",
                                                        problem)
                    warn_at = math.inf
                self._servers.append(self._servers.pop(0))
                time.sleep(min(0.05, left))
        raise TimeoutError(problem)

    def holders(self, lock: str) -> Iterator[Json | None]:
        """Yields the holder's claim or None, now and after each change. It may skip some."""
        answer = self.call("queries/holder", {"lock": lock})
        while True:
            yield answer["result"]
            tag = answer["tag"]
            while answer["tag"] == tag:
                answer = self.call(f"queries/holder?unlike={tag}", {"lock": lock})

    def copy(self) -> "Service":
        """For another thread. It begins with the server that this one uses."""
        return Service([f"[{each.host}]:{each.port}" for each in self._servers], self._timeout)

    def close(self) -> None:
        for server in self._servers:
            server.close()


class Condition:
    """Like threading.Condition, whose timeouts follow the wall clock in some builds of Python, such
    as conda's. If that clock were set back, a holder would miss its renewal and its loss."""

    def __init__(self) -> None:
        self._lock = threading.RLock()
        self._waiters: list[socket.socket] = []

    def __enter__(self) -> None:
        self._lock.acquire()

    def __exit__(self, *_: object) -> None:
        self._lock.release()

    def wait(self, seconds: float) -> None:
        """The caller must have entered exactly once."""
        receiver, sender = socket.socketpair()
        with receiver, sender:
            receiver.settimeout(seconds)
            self._waiters.append(sender)
            self._lock.release()
            try:
                with contextlib.suppress(TimeoutError):
                    receiver.recv(1)
            finally:
                self._lock.acquire()
                if sender in self._waiters:
                    self._waiters.remove(sender)

    def notify_all(self) -> None:
        while self._waiters:
            self._waiters.pop().send(b"!")


class Lock:
    """Waits for a lock, and renews its lease of `lease` seconds on a thread.

    The query `holder` shows `value` while this object has the lock. Any thread may ask whether the
    lock is held, but only one at a time may acquire or release it."""

    def __init__(self, servers: Sequence[str], name: str, lease: float = 10,
                 value: str = "") -> None:
        if not 0.1 <= lease <= 4e6:
            raise ValueError(f"the lease is {lease} s, but must be from 0.1 to 4,000,000 s")
        self.token = 0  # the fencing token of the last `acquire`
        self._name, self._value, self._lease_ms = name, value, int(lease * 1000)
        self._lease = self._lease_ms / 1000
        # A silent server must leave time to renew at another one.
        self._service = Service(servers, timeout=min(max(self._lease / 6, 0.25), 5))
        self._claim: dict[str, str] = {}  # its lock and ID; empty if there is none
        self._position = ""  # in the log, once a server has confirmed the claim
        self._held_until = -math.inf
        self._changed = Condition()
        self._renewer: threading.Thread | None = None

    def __enter__(self) -> "Lock":
        try:
            self.acquire()
        except BaseException:
            self.release()
            raise
        return self

    def __exit__(self, exception_type: object, *_: object) -> None:
        was_held = self.is_held()
        self.release()
        if not was_held and exception_type is None:
            raise LockLost(f"the lock '{self._name}' was lost, and another client may have had it")

    def acquire(self, timeout: float = math.inf) -> int:
        """Waits in the queue, also through outages, and returns the fencing token.

        After a loss, it resumes the claim if that still exists: the same token shows that nobody
        else had the lock. Raises Rejected or TimeoutError; call `release` then."""
        self._stop_renewing()
        until = now() + timeout
        while True:
            sent = now()  # the call may make several attempts
            if (token := self._join_or_renew(until)) is None:
                continue
            renew_at = sent + self._lease / 3
            self._start_renewer(renew_at)  # after the wait, it would delay each hand-over
            if token == 0:
                with contextlib.suppress(TimeoutError):
                    token = self._wait_for_turn(min(renew_at, until))
                if token == 0 and now() >= until:
                    raise TimeoutError("another client has the lock")
            with self._changed:
                if token != 0 and now() < renew_at:  # a late answer leaves too little of the lease
                    self.token, self._held_until = token, self._end_of_lease(sent)
                    return token

    def is_held(self) -> bool:
        """Once it is false, it stays false until the next `acquire`."""
        with self._changed:
            return now() < self._held_until

    def held_until(self) -> float:
        """Nobody else gets the lock before this time of `now()`, unless it is released."""
        return self._held_until

    def wait_lost(self, timeout: float = math.inf) -> bool:
        """Returns True as soon as the lock is not held, whether or not a server answers."""
        until = now() + timeout
        with self._changed:
            while (left := min(self._held_until, until) - now()) > 0:
                self._changed.wait(min(left, 0.1))  # short waits notice a suspension
            return not self.is_held()

    def release(self) -> None:
        """Gives up the lock, or the place in the queue.

        If no server answers within five seconds, it returns anyway, and the lease runs out."""
        self._stop_renewing()
        claim, self._claim = self._claim, {}
        if claim:
            with contextlib.suppress(Rejected, TimeoutError):
                self._service.call("commands/release", claim, now() + 5)
        self._service.close()

    def _end_of_lease(self, sent: float) -> float:
        return sent + 0.9 * self._lease  # a tenth is for drift

    def _join_or_renew(self, until: float) -> int | None:
        """Returns the token, 0 while the claim waits, or None if it has ended."""
        if not self._claim:
            self._claim = {"lock": self._name, "id": secrets.token_hex(16)}
            self._position = ""
        if self._position:
            answer = self._service.call("commands/renew", self._claim, until)
        else:
            request = {**self._claim, "lease_ms": self._lease_ms, "value": self._value}
            answer = self._service.call("commands/acquire", request, until)
        result, self._position = answer["result"], answer["position"]
        if result is None:
            self._claim = {}
            return None
        return int(result["token"])

    def _wait_for_turn(self, until: float) -> int:
        """Returns the token, or 0 if a renewal must find out more."""
        condition, ahead = f"at_least={self._position}", ""
        # A restored cluster lacks the position.
        with contextlib.suppress(Rejected):
            while True:
                answer = self._service.call(f"queries/turn?{condition}",
                                            {**self._claim, "ahead": ahead}, until)
                if not (standing := answer["result"]):
                    return 0
                if standing["token"]:
                    return int(standing["token"])
                condition, ahead = f"unlike={answer['tag']}", standing["ahead"]
        answer = self._service.call("queries/place", self._claim, until)
        while answer["result"]:
            answer = self._service.call(f"queries/place?unlike={answer['tag']}", self._claim, until)
        return 0

    def _start_renewer(self, renew_at: float) -> None:
        renewer = threading.Thread(target=self._keep, args=(self._claim, renew_at), daemon=True)
        with self._changed:
            self._renewer = renewer
            self._changed.notify_all()
        renewer.start()

    def _keep(self, claim: Mapping[str, str], renew_at: float) -> None:
        """Renews from `renew_at` on, until the lock is not held."""
        def is_replaced() -> bool:
            return self._renewer is not threading.current_thread()

        def is_over() -> bool:
            return is_replaced() or not self.is_held()

        with self._changed:
            while not is_replaced() and (left := renew_at - now()) > 0:
                self._changed.wait(left)
            if is_over():
                return
            service = self._service.copy()
        with contextlib.closing(service), contextlib.suppress(Rejected, TimeoutError):
            while True:
                sent = now()
                result = service.call("commands/renew", claim, self._held_until)["result"]
                with self._changed:
                    if is_over():
                        return
                    is_ours = result and result["token"] == self.token
                    self._held_until = self._end_of_lease(sent) if is_ours else -math.inf
                    self._changed.notify_all()
                    while not is_over() and (left := sent + self._lease / 3 - now()) > 0:
                        self._changed.wait(left)
                    if is_over():
                        return

    def _stop_renewing(self) -> None:
        with self._changed:
            self._renewer, self._held_until = None, -math.inf
            self._changed.notify_all()
