#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Measures nodes and servers with default options, beside release 0.4 (README.md).

It builds the programs of both versions in build/defaults, and exits with 3 if a figure misses its
goal. Small sizes have no goals. It needs Linux, and a system that runs nothing else; the large
sizes need 10 GB of memory and 5 GB of disk space."""
import argparse
import base64
import contextlib
import json
import math
import os
import pathlib
import random
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterable

sys.path.append(f"{sys.path[0]}/../support")
from cluster import (ROOT, SERVE, Client, Cluster, Server, execute, is_listening, run,
                     temporary_folder, until)
from comparison import post
from defaults_table import BASELINE, EMBEDDED, INTERFACES, SCENARIOS, SIZES, compare
from groups import Parts, take_turns

Values = dict[str, float]
POLL_SECONDS = 0.002


def build(name: str, tree: pathlib.Path, programs: Iterable[str]) -> pathlib.Path:
    folder = ROOT / "build/defaults" / name
    subprocess.run(["cmake", "-S", ROOT / "test/bench/defaults", "-B", folder, "-G", "Ninja",
                    "-DCMAKE_BUILD_TYPE=Release", f"-DQUORATE_TREE={tree}"],
                   check=True, stdout=subprocess.DEVNULL)
    subprocess.run(["cmake", "--build", folder, "--parallel",
                    os.environ.get("QUORATE_JOBS", str(os.cpu_count())), "--target",
                    *(f"bench_defaults_{program}" for program in programs)],
                   check=True, stdout=sys.stderr)
    return folder / "bin"


def build_baseline(programs: Iterable[str]) -> pathlib.Path:
    tree = ROOT / "build/released" / BASELINE
    script = ('set -euo pipefail; . test/released/history.sh; need_history "$1"; '
              'released_tree "$1" "$2"')
    if code := subprocess.call(["bash", "-c", script, sys.argv[0], BASELINE, tree], cwd=ROOT):
        sys.exit(code)
    return build(BASELINE, tree, programs)


def values_of(*command: object) -> Values:
    done = execute(*command)
    assert done.returncode == 0, done
    return {name: float(value) for name, value in map(str.split, done.stdout.splitlines())}


def seconds(work: Callable[[], object]) -> float:
    began = time.monotonic()
    work()
    return time.monotonic() - began


def write_plainly(path: pathlib.Path, size: int) -> None:
    block = random.randbytes(min(size, 2**16)) * 16
    with path.open("wb") as file:
        for at in range(0, size, len(block)):
            file.write(block[:size - at])
        file.flush()
        os.fdatasync(file)


def json_bodies(size: int) -> dict[str, bytes]:
    """By the name of their command. Each has about `size` bytes."""
    draw = random.Random(1)
    data = {"bytes": {"base64": base64.b64encode(draw.randbytes(size * 3 // 4)).decode()},
            "doubles": [draw.uniform(-1, 1) for _ in range(size // 20)],
            "integers": [draw.randrange(10**6) for _ in range(size // 7)]}
    return {name: json.dumps({"data": value}, separators=(",", ":")).encode()
            for name, value in data.items()}


class Service(Cluster):
    """Its scenarios are those of defaults/nodes.cpp, for servers and their clients."""

    def __init__(self, bin: pathlib.Path, folder: pathlib.Path, interface: str) -> None:
        super().__init__(bin / "bench_defaults_server", ids=[], program=SERVE, folder=folder)
        self.client, self.interface = bin / "bench_defaults_client", interface

    def found(self, size: int) -> Server:
        """Returns the leader."""
        for id in range(1, size + 1):
            self.add(id)
        return self[1].start_alone() if size == 1 else self.bootstrap().settle()

    def load(self, scenario: str, server: Server) -> Values:
        return values_of(self.client, scenario, self.interface, 0, server.at)

    @staticmethod
    def fill(leader: Server, keys: int) -> None:
        value_bytes = 100 if keys <= 10_000_000 else 8
        with contextlib.closing(Client(leader.at)) as client:
            for done in range(0, keys, 10_000):
                post(client, "/v1/commands/fill",
                     {"keys": min(10_000, keys - done), "value_bytes": value_bytes})

    def elections(self, keys: int) -> Values:
        self.fill(self.found(3), keys)
        leader = self.settle()
        before = leader.status()["term"]
        leader.result("/v1/backups", {})
        return {"elections": self.settle().status()["term"] - before}

    def snapshot(self, keys: int) -> Values:
        self.fill(self.found(1), keys)
        return self.load("snapshot", self[1])

    def restart(self, size: int) -> Values:
        def stop() -> None:
            for server in *self.others(leader), leader:
                server.send_signal(signal.SIGTERM)
                assert server.process.wait() == 0  # with a timeout, it would poll

        def start() -> None:
            for server in self:
                server.start()
            until("server 1 listens", lambda: is_listening(self[1].at), pause=POLL_SECONDS)
            if self.interface == "http":
                self[1].result("/v1/commands/text", {"data": ""})
            else:
                self.load("write", self[1])

        leader = self.found(size)
        return {"stop": seconds(stop), "restart": seconds(start)}

    def json(self, size: int) -> Values:
        server, count, found = self.found(1), 10 if size > 100_000 else 200, {}
        with contextlib.closing(Client(server.at)) as client:
            for name, body in json_bodies(size).items():
                post(client, f"/v1/commands/{name}", body)  # fresh memory is slower
                before = server.cpu_seconds()
                for _ in range(count):
                    post(client, f"/v1/commands/{name}", body)
                found[name] = (server.cpu_seconds() - before) / count
        return found

    def backup(self, keys: int) -> Values:
        def download() -> None:
            with (contextlib.closing(server.send(taken["path"])) as client,
                  path.open("wb") as file):
                shutil.copyfileobj(client.connection.getresponse(), file, 2**20)
                file.flush()
                os.fdatasync(file)

        server, path = self.found(1), self.folder / "backup"
        self.fill(server, keys)
        began = time.monotonic()
        taken = server.result("/v1/backups", {})
        copy = seconds(download)
        backup = time.monotonic() - began
        assert path.stat().st_size == taken["bytes"]
        restore = seconds(lambda: run(*self.add(2).command("--restore", path)))
        return {"bytes": taken["bytes"], "backup": backup, "copy": copy, "restore": restore}

    def catch_up(self, commands: int) -> Values:
        def add() -> None:
            leader.result("/v1/members/add", {"id": 2, "address": learner.peer, "learner": True})
            until("the learner has caught up", lambda: learner.status()["applied"] >= commit,
                  pause=5 * POLL_SECONDS)

        leader = self.found(1)
        found = values_of(self.client, "fill_log", "client", commands, leader.at)
        learner, commit = self.add(2).start("--join").await_open(), leader.status()["commit"]
        return found | {"catch_up": seconds(add)}

    def writes(self, size: int) -> Values:
        return self.load("writes", self.found(size))

    def admin(self, requests: int) -> Values:
        """Each request has a new connection, whose user the server must look up."""
        server = self.found(1)
        before = server.cpu_seconds()
        for _ in range(requests):
            assert server.post("/v1/leader", {"id": 1})[0] == 200
        return {"request": (server.cpu_seconds() - before) / requests}


def measure(bin: pathlib.Path, scenario: str, interface: str, size: int, parent: str) -> Values:
    folder = temporary_folder(parent)
    program = bin / f"bench_defaults_{SCENARIOS[scenario].program}"
    if scenario == "codec":
        found = values_of(program, size)
    elif interface in EMBEDDED:
        found = values_of(program, scenario, interface, size, folder)
    else:
        with Service(bin, folder, interface) as service:
            found = getattr(service, scenario)(size)
    if any(figure.relative_to == "plain_write" for figure in SCENARIOS[scenario].figures):
        found["plain_write"] = seconds(lambda: write_plainly(folder / "plain", int(found["bytes"])))
    shutil.rmtree(folder)
    return found


class Bench(Parts):
    def __init__(self, given: argparse.Namespace) -> None:
        super().__init__()
        self.given = given
        programs = {SCENARIOS[name].program if interface in EMBEDDED else service
                    for name in given.only for interface in self.interfaces_of(name)
                    for service in ("client", "server")}
        self.bins = {"quorate": given.bin or build("current", ROOT, sorted(programs))}
        if older := sorted(programs - {"rules"}):
            self.bins[BASELINE] = given.baseline or build_baseline(older)

    def interfaces_of(self, name: str) -> list[str]:
        return [each for each in SCENARIOS[name].interfaces if each in self.given.interfaces]

    def run_part(self, part: str) -> None:
        for size_name, size in zip(SIZES, SCENARIOS[part].sizes, strict=True):
            if size and size_name in self.given.sizes:
                for interface in self.interfaces_of(part):
                    self.compare_versions(part, interface, size, size_name)

    def compare_versions(self, name: str, interface: str, size: int, size_name: str) -> None:
        scenario, is_large = SCENARIOS[name], size_name == "large"
        needs_baseline = any(figure.relative_to == BASELINE for figure in scenario.figures)
        is_alone = scenario.program == "rules" or (is_large and not needs_baseline)
        rounds = take_turns(
            ["quorate"] if is_alone else self.bins,
            math.ceil(self.given.rounds / 3) if is_large else self.given.rounds,
            lambda version: measure(self.bins[version], name, interface, size, self.given.dir))
        for figure in scenario.figures:
            if figure.name not in rounds["quorate"][0]:
                continue  # a server has no timer of the program
            text, found = compare(figure, rounds["quorate"], rounds.get(BASELINE, []))
            through = "" if name == "codec" else f"{interface}, "
            line = f"{figure.name}, {through}{size:,} {scenario.size_unit}: {text}"
            if figure.goal and size_name != "small":
                self.report(f"{line}; goal: {figure.goal}", figure.goal.allows(found))
            else:
                self.report(line)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", nargs="+", choices=SCENARIOS, default=list(SCENARIOS))
    parser.add_argument("--interfaces", nargs="+", choices=INTERFACES, default=INTERFACES)
    parser.add_argument("--sizes", nargs="+", choices=SIZES, default=SIZES)
    parser.add_argument("--rounds", type=int, choices=range(1, 1000), default=3, metavar="N",
                        help="the large sizes get a third of them")
    parser.add_argument("--dir", default=tempfile.gettempdir(), help="for the logs")
    parser.add_argument("--bin", type=pathlib.Path, help="uses these programs, and builds none")
    parser.add_argument("--baseline", type=pathlib.Path, metavar="BIN",
                        help=f"the same for the programs of {BASELINE}")
    bench = Bench(parser.parse_args())
    bench.run(bench.given.only)
    sys.exit(3 if bench.shortfalls else 0)


if __name__ == "__main__":
    main()
