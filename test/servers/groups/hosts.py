# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Starts and drives three processes of server.cpp, for the tests and benchmarks of groups."""
import contextlib
import json
import os
import pathlib
import random
import select
import socket
import subprocess
import time
from collections.abc import Callable, Iterator, Sequence
from typing import Any

PATIENCE = 300  # seconds, for any answer or condition


class Failure(Exception):
    pass


def wait_until(condition: Callable[[], bool], what: str, patience: float = PATIENCE,
               pause: float = 0.2) -> None:
    end = time.monotonic() + patience
    while not condition():
        if time.monotonic() > end:
            raise Failure(f"waited {patience} s for {what}")
        time.sleep(pause)


class Host:
    """One server. Its output and its outcomes go to files next to its `disk` directory."""

    def __init__(self, program: str, number: int, root: pathlib.Path, addresses: str) -> None:
        self.number = number
        self.disk = root / f"disk{number}"
        self.output = root / f"output{number}"
        self.outcomes = root / f"outcomes{number}"
        self.command = [program, str(number), str(self.disk / "data"), addresses]
        self.disk.mkdir()

    def start(self) -> None:
        """The server answers when it is open."""
        with self.output.open("a") as output:
            self.process = subprocess.Popen(self.command, stdin=subprocess.PIPE,
                                            stdout=subprocess.PIPE, stderr=output, text=True)

    def kill(self) -> None:
        self.process.kill()
        with contextlib.suppress(BrokenPipeError), self.process:
            pass
        # SIGKILL can end a write at a page boundary. The next process must begin a new line.
        if self.outcomes.exists():
            os.truncate(self.outcomes, self.outcomes.read_bytes().rfind(b"\n") + 1)

    def send(self, *words: object) -> None:
        with contextlib.suppress(BrokenPipeError):  # `answer` reports it
            print(*words, file=self.process.stdin, flush=True)

    def answer(self) -> Any:  # noqa: ANN401
        assert self.process.stdout
        if not select.select([self.process.stdout], [], [], PATIENCE)[0]:
            raise Failure(f"host {self.number} has not answered for {PATIENCE} s")
        line = self.process.stdout.readline()
        if not line:
            raise Failure(f"host {self.number} has exited with {self.process.wait()}")
        return json.loads(line)

    def ask(self, *words: object) -> Any:  # noqa: ANN401
        self.send(*words)
        return self.answer()

    # ---- what Linux reports about the process

    def proc(self, name: str) -> pathlib.Path:
        return pathlib.Path(f"/proc/{self.process.pid}/{name}")

    def cpu_seconds(self) -> float:
        threads = self.proc("task").glob("*/schedstat")
        return sum(int(thread.read_text().split()[0]) for thread in threads) / 1e9

    def resident_bytes(self) -> int:
        return int(self.proc("statm").read_text().split()[1]) * os.sysconf("SC_PAGESIZE")

    def descriptors(self) -> list[str]:
        found = []
        for link in self.proc("fd").iterdir():
            with contextlib.suppress(FileNotFoundError):
                found.append(os.readlink(link))
        return found


def ask_all(hosts: Sequence[Host], *words: object) -> list[Any]:
    for host in hosts:
        host.send(*words)
    return [host.answer() for host in hosts]


def each(hosts: Sequence[Host], field: str) -> list[int]:
    """A field of each host's status. No replica may have stopped."""
    statuses = ask_all(hosts, "status")
    if any(status["stopped"] for status in statuses):
        raise Failure(f"replicas have stopped: {statuses}")
    return [status[field] for status in statuses]


def total(hosts: Sequence[Host], field: str) -> int:
    return sum(each(hosts, field))


def start_all(hosts: Sequence[Host]) -> None:
    for host in hosts:
        host.start()
    for host in hosts:
        host.answer()


def wait_for_rest(hosts: Sequence[Host], groups: int, patience: float = PATIENCE) -> None:
    wait_until(lambda: total(hosts, "resting") == len(hosts) * groups, "all groups to rest",
               patience)


def check_writes(hosts: Sequence[Host], groups: int) -> None:
    """Compares all replicas with the outcomes that the hosts have recorded."""
    positions = {}
    for group in range(1, groups + 1):
        ids, *others = ask_all(hosts, "ids", group)
        if any(other != ids for other in others):
            raise Failure(f"the replicas of group {group} differ")
        if len(set(ids)) != len(ids):
            raise Failure(f"group {group} has a write twice")
        positions[group] = {write: at for at, write in enumerate(ids, 1)}
    outcomes = [tuple(map(int, line.split())) for host in hosts
                for line in host.outcomes.read_text().split("\n")[:-1]]
    wrong = [(group, write, at) for group, write, at in outcomes
             if positions[group].get(write, 0) != at]
    lost = sum(at != 0 for _, _, at in wrong)
    if wrong:
        raise Failure(f"{lost} acknowledged writes are lost or moved, and {len(wrong) - lost} "
                      f"rejected ones were applied; first (group, id, position): {wrong[0]}")
    acknowledged = sum(at != 0 for _, _, at in outcomes)
    print(f"{acknowledged} acknowledged writes are in all replicas of {groups} groups, "
          f"and none of {len(outcomes) - acknowledged} rejected ones")


@contextlib.contextmanager
def reserved_address() -> Iterator[str]:
    """A port that stays reserved while its server is down, as in kv_client/free_ports.hpp."""
    with socket.socket() as holder:
        for port in random.sample(range(20000, 32000), 1000):
            with contextlib.suppress(OSError):
                holder.bind(("127.0.0.1", port))
                holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
                break
        else:
            raise Failure("there is no free port")
        yield f"127.0.0.1:{port}"


@contextlib.contextmanager
def three_hosts(program: str, root: pathlib.Path, **options: int) -> Iterator[list[Host]]:
    """They are not started yet. After a failure, prints the end of their output."""
    with contextlib.ExitStack() as stack:
        addresses = ",".join(stack.enter_context(reserved_address()) for _ in range(3))
        hosts = [Host(program, number, root, addresses) for number in (1, 2, 3)]
        for host in hosts:
            host.command += [f"{name}={value}" for name, value in options.items()]
        try:
            yield hosts
        except Failure:
            for host in hosts:
                if host.output.exists():
                    print(f"host {host.number}:\n{host.output.read_text()[-2000:]}")
            raise
        finally:
            for host in hosts:
                if hasattr(host, "process"):
                    host.kill()
