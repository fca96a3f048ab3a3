#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""client.py [HOST:PORT]...   uses the service `stock` with the standard library (doc/http.md)

The class works for any service. If the servers need a token, put it into QUORATE_TOKEN."""
import contextlib
import http.client
import json
import os
import sys
import time
import urllib.parse
from collections.abc import Iterator, Sequence
from typing import Any

Value = Any  # as the module json reads and writes it
Json = dict[str, Value]


class Rejected(Exception):
    """The request was not executed, and never will be."""

    keeps_session = True  # False if the session is unusable, for example after a restore


class Unknown(Exception):
    """The write may have been applied, or may be applied later."""


class Client:
    """For one thread. A call tries the servers in turn, for about `patience` seconds."""

    def __init__(self, addresses: Sequence[str], token: str = "", patience: float = 30) -> None:
        self.addresses = list(addresses)
        self.headers = {"Content-Type": "application/json"}
        if token := token.strip():
            self.headers["Authorization"] = f"Bearer {token}"
        self.patience = patience
        self.session = ""
        self.number = 1

    def write(self, command: str, /, **fields: Value) -> Value:
        """Applies a command exactly once and returns its result, or raises Rejected or Unknown."""
        if not self.session:
            self.session, self.number = self._call("sessions", {})["result"]["session"], 1
        # Unless the outcome is known, this write may still take its number: forget the session.
        session, self.session = self.session, ""
        once = {"Quorate-Session": session, "Quorate-Number": str(self.number)}
        try:
            answer = self._call(f"commands/{command}", fields, once)
        except Rejected as rejected:
            if rejected.keeps_session:
                self.session = session  # a rejected write does not use up its number
            raise
        self.session, self.number = session, self.number + 1
        return answer["result"]

    def read(self, query: str, /, **fields: Value) -> Value:
        """Returns an answer that reflects every completed write, or raises Rejected."""
        return self._call(f"queries/{query}", fields)["result"]

    def watch(self, query: str, /, **fields: Value) -> Iterator[Value]:
        """Yields the present answer, and then each new one. It may skip short-lived ones."""
        answer = self._call(f"queries/{query}", fields)
        while True:
            yield answer["result"]
            tag = answer["tag"]
            while answer["tag"] == tag:  # the time limit of the watch has passed
                answer = self._call(f"queries/{query}?unlike={tag}", fields, is_watch=True)

    def close(self) -> None:
        """Frees the session. Otherwise the cluster ends it when it needs the room."""
        session, self.session = self.session, ""
        if session:
            with contextlib.suppress(Rejected, Unknown):
                self._call("sessions/close", {}, {"Quorate-Session": session})

    def _call(self, route: str, body: Json, once: dict[str, str] | None = None,
              is_watch: bool = False) -> Json:
        """Repeats a request until it is answered. `once` makes that safe for a write."""
        give_up_at = time.monotonic() + self.patience
        may_have_run = False
        # A watch answers before the timeout of _post.
        headers = {"Prefer": "wait=3"} if is_watch else once or {}
        while True:
            status, answer = self._post(route, body, headers)
            if status == 200 and "result" in answer:
                return answer
            # Only "rejected" proves that a try has failed: a proxy makes its own 503.
            is_rejected = answer.get("outcome") == "rejected"
            may_have_run = may_have_run or (bool(once) and not is_rejected)
            if is_watch and answer.get("is_silent"):
                give_up_at = time.monotonic() + self.patience
            is_final = status != 503 and (is_rejected or "session" in answer)
            if is_final or time.monotonic() > give_up_at:
                why = f"{self.addresses[0]}: " + answer.get("text", f"HTTP status {status}")
                if may_have_run:
                    raise Unknown(why)
                rejected = Rejected(why)
                rejected.keeps_session = answer.get("session", "busy") == "busy"
                raise rejected
            self.addresses.append(self.addresses.pop(0))
            time.sleep(0.1)

    def _post(self, route: str, body: Json, headers: dict[str, str]) -> tuple[int, Json]:
        """One try. If no answer came, the status is 0, or 503 if nothing was sent."""
        path = urllib.parse.quote(f"/v1/{route}", safe="/?=")  # a name need not be ASCII
        data = json.dumps(body).encode()
        server = http.client.HTTPConnection(self.addresses[0], timeout=5)
        with contextlib.closing(server):
            try:
                server.connect()
            except OSError as error:
                return 503, {"outcome": "rejected", "text": str(error)}
            try:
                server.request("POST", path, data, self.headers | headers)
                response = server.getresponse()
                answer = json.load(response)
            except (OSError, http.client.HTTPException, ValueError) as error:
                return 0, {"text": f"no answer: {error}", "is_silent": type(error) is TimeoutError}
            return response.status, answer if isinstance(answer, dict) else {}


def main() -> None:
    client = Client(sys.argv[1:] or ["127.0.0.1:7379"], os.environ.get("QUORATE_TOKEN", ""))
    with contextlib.closing(client) as shop:
        screws = shop.watch("left", article="screw")
        print("screws at first:", next(screws))
        shop.write("add", article="screw", count=5)
        print("screws have changed to:", next(screws))
        print("took 2:", shop.write("take", article="screw", count=2))
        print("took a million:", shop.write("take", article="screw", count=1_000_000))
        print("screws left:", shop.read("left", article="screw"))


if __name__ == "__main__":
    try:
        main()
    except (Rejected, Unknown) as failure:
        sys.exit(f"{type(failure).__name__.lower()}: {failure}")
