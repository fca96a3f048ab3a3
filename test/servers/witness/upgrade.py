#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Upgrades two servers of a release without witnesses under load, and then adds a witness."""
import argparse
import os
import sys

sys.dont_write_bytecode = True
from trio import SERVERS, WITNESS, Trio, trio_of  # noqa: E402
from cluster import ADD, IDS, PATIENCE, ask, until  # noqa: E402

given = argparse.Namespace()


def add_witness(trio: Trio) -> tuple[int, str]:
    return trio.ctl(given.quoratectl, "add", str(WITNESS), f"127.0.0.1:{trio.peers[WITNESS]}",
                    "witness")


def upgrade(trio: Trio, i: int) -> None:
    trio.commands[i] = [given.new]
    trio.restart(i)
    trio.await_protection()


def lead(trio: Trio, i: int) -> None:
    def leads() -> bool:
        if trio.leader() != i:
            trio.ctl(given.quoratectl, "transfer", str(i))
        return trio.leader() == i
    until(f"server {i} leads", leads)


def old_servers_refuse(trio: Trio) -> None:
    """Server 1 has the new program, and server 2 the old one. Each of them leads once."""
    trio.start(WITNESS, "--join")
    trio.await_line(WITNESS, "to be added")
    for leader in 2, 1:
        lead(trio, leader)
        code, text = add_witness(trio)
        assert code != 0 and "too old for witnesses" in text, text
        assert [trio.metric(i, "quorate_members") for i in SERVERS] == [2, 2]
    trio.stop(WITNESS)


def old_program_refuses_the_directory(trio: Trio) -> None:
    """Every start rewrites the newest segment, so this compares what the log holds. The servers are
    down meanwhile, so that they cannot repair it. (rule: role-is-for-life)"""
    def held() -> list[object]:
        trio.start(WITNESS)
        until("the witness runs", lambda: trio.status(WITNESS).get("state") == "running")
        status = trio.status(WITNESS)
        trio.stop(WITNESS)
        return [[status[key] for key in ("store", "cluster", "term", "base", "last_index")],
                {file: data for file, data in trio.files(WITNESS).items() if file.suffix == ".snp"}]

    for i in IDS:
        trio.kill(i)
    before, witness = held(), trio.commands[WITNESS]
    trio.commands[WITNESS] = [given.old]
    trio.start(WITNESS)
    assert trio.processes[WITNESS].wait(PATIENCE) == 1
    assert "cannot decode" in trio.log(WITNESS).read_text().splitlines()[-1]
    trio.commands[WITNESS] = witness
    assert held() == before, "the old program has changed the witness's log"
    for i in IDS:
        trio.start(i)
    trio.await_protection()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for program in "old", "new", "stock_client", "quoratectl":
        parser.add_argument(program, type=os.path.abspath)
    parser.parse_args(namespace=given)
    with trio_of(given.old, given.new, "--witness") as trio:
        trio.flags = ["--election-timeout", "3000"]
        trio.start(2, "--join")
        trio.start(1, "--bootstrap", trio.members(SERVERS))
        trio.await_protection()
        upgrade(trio, 1)
        old_servers_refuse(trio)
        with trio.load(given.stock_client, 2, *SERVERS):
            upgrade(trio, 2)
            trio.start(WITNESS, "--join")
            trio.await_line(WITNESS, "to be added")
            code, text = add_witness(trio)
            assert code == 0, text
            trio.await_protection()
        old_program_refuses_the_directory(trio)
        assert ask(trio.ports[WITNESS], "/v1/snapshots", {})[0] == 200
        old_program_refuses_the_directory(trio)
        trio.kill(trio.await_protection())
        until("a write", lambda: ask(trio.ports[trio.leader()], *ADD)[0] == 200)
    print("  a witness joins after the upgrade, and the old program refuses its directory")


if __name__ == "__main__":
    main()
