# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Lock servers and clients as processes with wrong wall clocks, and an oracle for their logs."""
import contextlib
import email.utils
import itertools
import os
import random
import re
import struct
import subprocess
import sys
import time
from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from cluster import IDS, PATIENCE, ROOT, Cluster, Load, Process, paused, until
from lock import Service, Value, now

EXAMPLE = ROOT / "example/programs/locks"
KINDS = "C++", "Python", "command"
HOUR = 3600


class Programs(NamedTuple):
    locks: str
    locks_elect: str
    preloaded: str  # test/support/preloaded.cpp, which shifts only CLOCK_REALTIME


class Hold(NamedTuple):
    """From the first to the last moment at which a client counted on a token."""
    start: float
    end: float
    token: int
    client: str


def holds_in(log: str, client: str) -> list[Hold]:
    """A client counts on the time that it has printed, also if it is killed, until it gives up."""
    holds: dict[int, Hold] = {}
    line = r"(?m)^(\S+) (?:holding token (\d+) until (\S+)|releasing|lost the lock)\n"
    for at, token, end in re.findall(line, log):
        if not token:
            holds = {key: old._replace(end=min(old.end, float(at))) for key, old in holds.items()}
        elif float(at) <= float(end):  # or else it was paused before it could print
            start = holds[int(token)].start if int(token) in holds else float(at)
            holds[int(token)] = Hold(start, float(end), int(token), client)
    return list(holds.values())


def violations(holds: Iterable[Hold]) -> Iterator[str]:
    for first, second in itertools.pairwise(sorted(holds)):
        if second.start <= first.end:
            yield f"two holders for {first.end - second.start:.3f} s: {first} and {second}"
        if second.token <= first.token:
            yield f"the token did not rise: {first} and {second}"


class Contender(Process):
    """A process that wants a lock. The name is the value that it publishes."""

    def __init__(self, rig: "Rig", kind: str, lock: str, lease: float, stubborn: bool) -> None:
        self.kind, self.lock, self.name = kind, lock, f"{kind} {len(rig.clients)}"
        super().__init__(rig.folder / f"client{len(rig.clients)}.log",
                         rig.environment(random.choice(IDS)))
        servers = ",".join(random.sample(rig.addresses, len(IDS)))
        election = [servers, lock, self.name, str(int(lease * 1000))]
        command = {
            "C++": [rig.programs.locks_elect, *election],
            "Python": [sys.executable, "-BS", EXAMPLE / "elect.py", *election],
            "command": [sys.executable, "-BS", EXAMPLE / "with_lock.py", f"--lease={lease}",
                        f"--value={self.name}", servers, lock, sys.executable, "-BS",
                        ROOT / "test/servers/locks/worker.py", *["--stubborn"] * stubborn]}[kind]
        self.launch(command)

    def holds(self) -> list[Hold]:
        return holds_in(self.log.read_text(), self.name)

    def await_lock(self) -> Hold:
        return until(f"{self.name} gets the lock", self.holds)[0]

    def await_loss(self) -> float:
        """Returns when the client reported the loss, or when the command's program last ran."""
        if self.kind == "command":
            until(f"{self.name} reports the loss", lambda: "was lost" in self.log.read_text())
            return self.holds()[-1].end
        return float(until(f"{self.name} reports the loss",
                           lambda: re.search(r"(?m)^(\S+) lost the", self.log.read_text()))[1])


class Rig(Cluster):
    """Three servers. Their wall clocks are an hour apart, and each client has one of them."""

    def __init__(self, programs: Programs) -> None:
        super().__init__(programs.locks)
        self.programs = programs
        self.addresses = [server.at for server in self]
        self.service = Service(self.addresses, PATIENCE)
        self.clients: list[Contender] = []
        self.ahead = {i: (i - 2) * HOUR for i in IDS}
        (self.folder / "preloaded.so").symlink_to(programs.preloaded)  # a path without blanks
        for i in IDS:
            (self.folder / f"clock{i}").write_bytes(bytes(8))
            self[i].environment = self.environment(i)
        self.jump()

    def environment(self, clock: int) -> dict[str, str]:
        return os.environ | {"LD_PRELOAD": str(self.folder / "preloaded.so"),
                             "QUORATE_CLOCK_AHEAD": str(self.folder / f"clock{clock}")}

    def jump(self) -> None:
        """Two clocks jump an hour ahead, and the third two hours back."""
        for i in IDS:
            self.ahead[i] = self.ahead[i] + HOUR if self.ahead[i] < HOUR else -HOUR
            with (self.folder / f"clock{i}").open("r+b") as file:  # it is mapped, so not truncated
                file.write(struct.pack("q", self.ahead[i]))

    def check_clocks(self) -> None:
        """The servers' Date headers and a Python process show the wrong times."""
        for i in IDS:
            (link := self[i].send("/ready")).finish()
            date = email.utils.parsedate_to_datetime(link.response.headers["Date"])
            python = subprocess.check_output(
                [sys.executable, "-Sc", "import time; print(time.time())"], env=self.environment(i))
            for shown in date.timestamp(), float(python):
                assert abs(shown - time.time() - self.ahead[i]) < 60, (shown, self.ahead[i])

    def kill_leader(self) -> None:
        leader = self.leader()
        leader.kill()
        leader.start()

    def pause_leader(self, seconds: float) -> None:
        with paused(self.leader()):
            time.sleep(seconds)

    def client(self, kind: str, lock: str, lease: float, stubborn: bool = False) -> Contender:
        self.clients.append(Contender(self, kind, lock, lease, stubborn))
        self.callback(self.clients[-1].kill)
        return self.clients[-1]

    def call(self, route: str, **body: object) -> Value:
        return self.service.call(route, body, now() + PATIENCE)["result"]

    def acquire(self, lock: str, name: str, lease: float) -> int:
        """A claim that nobody renews. Returns its token."""
        return self.call("commands/acquire", lock=lock, id=name, lease_ms=int(lease * 1000),
                         value=name)["token"]

    def claims(self, lock: str) -> int:
        probe = f"probe {random.getrandbits(64)}"
        self.acquire(lock, probe, HOUR)
        ahead = self.call("queries/place", lock=lock, id=probe)
        self.call("commands/release", lock=lock, id=probe)
        return ahead

    def check_logs(self) -> None:
        for lock in {each.lock for each in self.clients}:
            holds = [hold for each in self.clients if each.lock == lock for hold in each.holds()]
            assert not (found := list(violations(holds))), "\n".join(found)
        for each in self.clients:
            assert not re.search("Traceback|locks_elect:", each.log.read_text()), each.name


@contextlib.contextmanager
def rig_of(programs: Programs) -> Iterator[Rig]:
    """At the end, the oracle checks all that the clients have logged."""
    with Rig(programs) as rig, contextlib.closing(rig.service):
        try:
            yield rig.bootstrap()
            rig.check_logs()
        except BaseException:
            for client in rig.clients[-8:]:
                print(f"---- {client.log.name}\n{client.output()[-1500:]}")
            raise


def repeating(step: Callable[[], None], period: float) -> Load:
    """Starts a step in each period, however long the previous step took."""
    due = now()

    def step_on_time() -> None:
        nonlocal due
        due = max(due + period, now() - period / 2)
        time.sleep(max(0, due - now()))
        step()
    return Load([step_on_time], 0)
