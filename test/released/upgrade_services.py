#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Upgrades three nodes of stock, and then three hosts of shard_server, one by one under load.

Each version leads the other, receives its snapshots and opens its directory. The clients and the
quoratectl of both versions work throughout, and no acknowledged write is lost. The upgraded hosts
then adopt a catalog."""
import argparse
import contextlib
import pathlib
import re
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator

sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "servers/groups"))
from hosts import PATIENCE, Failure, wait_until  # noqa: E402
from operation import (  # noqa: E402
    Client, Load, Server, StockServer, Trial, check, expect, in_parallel, new_trial)
from stored import post  # noqa: E402

ALL = (1, 2, 3)
GROUPS = 10
LARGE_VALUE = "x" * 100_000  # more than small_state_bytes_max, so that the snapshots are files


class Upgrade:
    """The steps for nodes and hosts alike. `watched` has the groups whose leaders and snapshots
    are controlled; for a node it has only None."""

    def __init__(self, trial: Trial, old: pathlib.Path, new: pathlib.Path,
                 watched: list[int | None], await_writes: Callable[[], None]) -> None:
        self.trial, self.old, self.new = trial, old, new
        self.watched = watched
        self.await_writes = await_writes

    def status(self, number: int, group: int | None) -> dict:
        path = f"/v1/groups/{group}/status" if group else "/v1/status"
        return self.trial.servers[number].status(path)

    def highest(self, field: str, group: int | None) -> int:
        return max(self.status(server.number, group)[field] or 0 for server in self.trial.running)

    def ctl(self, version: pathlib.Path, line: str, group: int | None = None) -> None:
        """Tries a few times, because a change of the leader may interrupt the command."""
        self.trial.tool = str(version / "quoratectl")
        command = self.trial.command(f"--group {group} {line}" if group else line, ALL)
        for _ in range(5):
            done = subprocess.run(command, capture_output=True, text=True, check=False,
                                  timeout=3 * PATIENCE)
            if done.returncode == 0 or "already" in done.stderr:
                return
            self.await_writes()
        raise Failure(str(done))

    def stop(self, number: int) -> None:
        server = self.trial.servers[number]
        self.trial.running.remove(server)
        expect(server.end(signal.SIGTERM) == 0, f"server {number} did not stop cleanly")

    def start(self, number: int, version: pathlib.Path) -> None:
        command = self.trial.servers[number].command
        command[0] = str(version / pathlib.Path(command[0]).name)
        goals = {group: self.highest("commit", group) for group in self.watched}
        self.trial.start(number)
        wait_until(lambda: all((self.status(number, group)["applied"] or 0) >= goal
                               for group, goal in goals.items()), f"server {number} to catch up")
        self.await_writes()
        for tool in self.old, self.new:
            for group in self.watched:
                self.ctl(tool, "members", group)

    def replace(self, number: int, version: pathlib.Path) -> None:
        self.stop(number)
        self.start(number, version)

    def replace_with_snapshot(self, number: int, version: pathlib.Path) -> None:
        """The others compact their logs meanwhile, so that only a snapshot can bring it back."""
        self.stop(number)
        self.await_writes()
        for group in self.watched:
            self.compact(group, self.highest("last_index", group) + 1)
        self.start(number, version)

    def compact(self, group: int | None, index: int) -> None:
        def is_compacted() -> bool:
            self.await_writes()
            for server in self.trial.running:
                post(server, f"groups/{group}/snapshots" if group else "snapshots", {})
            return all(self.status(server.number, group)["base"] >= index
                       for server in self.trial.running)
        wait_until(is_compacted, f"the logs to be compacted up to index {index}")

    def lead(self, number: int, tool: pathlib.Path) -> None:
        """By priority, because a host's groups return to their preferred leaders."""
        for group in self.watched:
            for each in ALL:
                self.ctl(tool, f"priority {each} {int(each == number)}", group)
        wait_until(lambda: all(self.status(number, group)["role"] == "leader"
                               for group in self.watched), f"server {number} to lead")
        self.await_writes()

    def run(self) -> None:
        old, new = self.old, self.new
        self.await_writes()
        self.replace_with_snapshot(1, new)
        print("  a new server continues from a snapshot of the old ones", flush=True)
        self.lead(1, old)
        self.replace_with_snapshot(3, old)
        print("  it leads two old servers, and one continues from a snapshot", flush=True)
        self.replace(1, old)
        print("  it returns to the old program", flush=True)
        self.lead(3, new)
        for number in ALL:
            self.replace(number, new)
        print("  all are upgraded, the leader last", flush=True)
        self.replace_with_snapshot(2, old)
        self.replace(2, new)
        print("  an old server continues from a snapshot of the new ones", flush=True)
        self.ctl(new, "upgrade")
        self.await_writes()


@contextlib.contextmanager
def stock_load(trial: Trial, version: pathlib.Path) -> Iterator[Callable[[], None]]:
    """Runs stock_client, which fails if one of its writes was rejected, lost or applied twice.
    Yields a function that waits for more of its writes."""
    output = trial.root / f"load-{len(list(trial.root.glob('load-*')))}"
    addresses = ",".join(server.at for server in trial.running)
    with output.open("w") as file:
        client = subprocess.Popen([version / "stock_client", addresses, "load", "0", "2"],
                                  stdout=file, stderr=file)

    def article() -> str:
        expect(client.poll() is None, f"{client.args} has ended: {output.read_text()}")
        return "".join(re.findall(r"writing to (\S+)\n", output.read_text()))

    def count(server: Server) -> int:
        return post(server, "queries/left", {"article": article()})

    def await_writes() -> None:
        goal = count(trial.running[0]) + 20
        wait_until(lambda: all(count(server) >= goal for server in trial.running),
                   f"writes of {client.args}")
    try:
        wait_until(lambda: bool(article()), "the first write")
        yield await_writes
        written = article()
        client.terminate()
        expect(client.wait(PATIENCE) == 0, f"{client.args} has failed: {output.read_text()}")
    finally:
        client.kill()
        client.wait()
    result = output.read_text().splitlines()[-1]
    for server in trial.running:
        left = post(server, "queries/left", {"article": written})
        expect(left >= int(result.split()[1]), f"node {server.number} counts {left}: {result}")
    print(f"  {client.args[0]}: {result}", flush=True)


def upgrade_nodes(old: pathlib.Path, new: pathlib.Path) -> None:
    with new_trial(str(old / "stock"), str(old / "quoratectl"), len(ALL), 0, StockServer) as trial:
        members = ",".join(f"{n}={server.peer}" for n, server in trial.servers.items())
        for number, server in trial.servers.items():
            server.start(*(["--bootstrap", members] if number == 1 else ["--join"]))
            trial.running.append(server)
        wait_until(lambda: all(server.status()["ready"] for server in trial.running), "a leader")
        with stock_load(trial, old) as await_old, stock_load(trial, new) as await_new:
            def await_writes() -> None:
                await_old()
                await_new()
            Upgrade(trial, old, new, [None], await_writes).run()


def adopt_catalog(upgrade: Upgrade) -> None:
    trial, old, new = upgrade.trial, upgrade.old, upgrade.new
    upgrade.replace(3, old)
    trial.tool = str(new / "quoratectl")
    trial.ctl("catalog adopt", [3], 1, "upgrade all hosts first")
    trial.ctl("catalog adopt", [1], 1, "host 3")
    upgrade.replace(3, new)
    trial.ctl("catalog adopt", [1], 0, f"with {GROUPS} groups")
    trial.ctl("autopilot wait", [2])
    print("  they adopt a catalog, but only when all are upgraded", flush=True)
    trial.tool = str(old / "quoratectl")
    trial.ctl("create 99", [1], 0, "created 1 group")
    trial.ctl("destroy 99", [1], 0, "destroyed 1 group")
    trial.ctl("create 99", [1], 1, "cannot be used again")
    print("  the old quoratectl creates and destroys through it", flush=True)
    upgrade.stop(3)
    trial.servers[3].command[0] = str(old / "shard_server")
    expect(trial.servers[3].run("").returncode == 1, "the old program has opened the directory")
    upgrade.start(3, new)


def upgrade_hosts(old: pathlib.Path, new: pathlib.Path) -> None:
    with new_trial(str(old / "shard_server"), str(old / "quoratectl"), len(ALL), GROUPS) as trial:
        trial.create()
        with Client(trial.running) as client:
            client.post(1, "commands/put", key="large", value=LARGE_VALUE)
        with Load(trial.running, GROUPS, trial.writes) as load:
            upgrade = Upgrade(trial, old, new, [1, 2], load.await_writes)
            upgrade.run()
            adopt_catalog(upgrade)
        trial.expect_all_on(*ALL)
        for server in trial.running:  # each host answers from its own replicas
            in_parallel([server], trial.writes, check)
            value = post(server, "groups/1/queries/get", {"key": "large"})
            expect(value == LARGE_VALUE, f"host {server.number} has lost the large value")
        print(f"  every host has all {len(trial.writes)} acknowledged writes")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for version in ("new", "old"):
        parser.add_argument(version, type=lambda path: pathlib.Path(path).resolve(),
                            help="a folder with stock, stock_client, shard_server and quoratectl")
    given = parser.parse_args()
    print(f"three nodes of {given.old}/stock", flush=True)
    upgrade_nodes(given.old, given.new)
    print(f"three hosts of {given.old}/shard_server", flush=True)
    upgrade_hosts(given.old, given.new)


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"FAILED: {failure}")
