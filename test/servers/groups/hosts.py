# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Starts and drives three processes of server.cpp, for the tests and benchmarks of groups."""
import contextlib
import json
import os
import pathlib
import select
import subprocess
from collections.abc import Iterator, Sequence
from typing import Self

from cluster import IDS, Cluster, Json, Network, Program, Server, until

PATIENCE = 300  # seconds, because there may be thousands of groups


class Host(Server):
    """It takes commands on its standard input, and answers each with a line of JSON."""

    @property
    def outcomes(self) -> pathlib.Path:
        return self.log.with_suffix(".outcomes")

    def start(self, *flags: object) -> Self:
        """The server answers when it is open."""
        return self.launch(self.command(*flags), stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                           text=True)

    def kill(self) -> None:
        super().kill()
        if hasattr(self, "process"):
            with contextlib.suppress(BrokenPipeError), self.process:  # closes the pipes
                pass
        # SIGKILL can end a write at a page boundary. The next process must begin a new line.
        if self.outcomes.exists():
            os.truncate(self.outcomes, self.outcomes.read_bytes().rfind(b"\n") + 1)

    def tell(self, *words: object) -> None:
        with contextlib.suppress(BrokenPipeError):  # `answer` reports it
            print(*words, file=self.process.stdin, flush=True)

    def answer(self, patience: float = PATIENCE) -> Json:
        assert self.process.stdout
        if not select.select([self.process.stdout], [], [], patience)[0]:
            raise AssertionError(f"host {self.id} has not answered for {patience} s")
        line = self.process.stdout.readline()
        if not line:
            raise AssertionError(f"host {self.id} has exited with {self.process.wait()}")
        return json.loads(line)

    def call(self, *words: object) -> Json:
        self.tell(*words)
        return self.answer()


def ask_all(hosts: Sequence[Host], *words: object) -> list[Json]:
    for host in hosts:
        host.tell(*words)
    return [host.answer() for host in hosts]


def each(hosts: Sequence[Host], field: str) -> list[int]:
    """A field of each host's status. No replica may have stopped."""
    statuses = ask_all(hosts, "status")
    if any(status["stopped"] for status in statuses):
        raise AssertionError(f"replicas have stopped: {statuses}")
    return [status[field] for status in statuses]


def total(hosts: Sequence[Host], field: str) -> int:
    return sum(each(hosts, field))


def start_all(hosts: Sequence[Host]) -> None:
    for host in hosts:
        host.start()
    for host in hosts:
        host.answer()


def wait_for_rest(hosts: Sequence[Host], groups: int, patience: float = PATIENCE) -> None:
    until("all groups to rest", lambda: total(hosts, "resting") == len(hosts) * groups,
          patience, pause=0.2)


def check_writes(hosts: Sequence[Host], groups: int) -> None:
    """Compares all replicas with the outcomes that the hosts have recorded."""
    positions = {}
    for group in range(1, groups + 1):
        ids, *others = ask_all(hosts, "ids", group)
        if any(other != ids for other in others):
            raise AssertionError(f"the replicas of group {group} differ")
        if len(set(ids)) != len(ids):
            raise AssertionError(f"group {group} has a write twice")
        positions[group] = {write: at for at, write in enumerate(ids, 1)}
    outcomes = [tuple(map(int, line.split())) for host in hosts
                for line in host.outcomes.read_text().split("\n")[:-1]]
    wrong = [(group, write, at) for group, write, at in outcomes
             if positions[group].get(write, 0) != at]
    lost = sum(at != 0 for _, _, at in wrong)
    assert not wrong, (f"{lost} acknowledged writes are lost or moved, and {len(wrong) - lost} "
                       f"rejected ones were applied; first (group, id, position): {wrong[0]}")
    acknowledged = sum(at != 0 for _, _, at in outcomes)
    print(f"{acknowledged} acknowledged writes are in all replicas of {groups} groups, "
          f"and none of {len(outcomes) - acknowledged} rejected ones")


@contextlib.contextmanager
def three_hosts(program: str, parent: str | None = None, network: Network | None = None, /,
                **options: int) -> Iterator[list[Host]]:
    """They are not started yet. `parent` is where their temporary folder is made."""
    with Cluster(program, ids=(), program=Program("{id} {dir}"), patience=PATIENCE,
                 parent=parent) as c:
        c.server_type = Host
        hosts = [c.add(number) for number in IDS]
        if network:
            network.place(hosts)
        c.add_flags(",".join(host.peer for host in hosts),
                    *(f"{name}={value}" for name, value in options.items()))
        yield hosts
