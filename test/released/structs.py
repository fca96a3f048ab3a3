#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Tests the services of registry.cpp, which keep structs of the library, against earlier releases
(rule: library-fields-have-no-release).

  structs.py open REGISTRY QUORATECTL          opens what the releases stored
  structs.py roll REGISTRY QUORATECTL OLD      upgrades servers of OLD one by one, and rolls back
  structs.py record OLD QUORATECTL FIRST FILE  lets OLD write an archive; FIRST is d70280c1

Each program is a path, or is built first: the name of a release stands for its headers, and
"today-as-0.3" for today's headers with QUORATE_ENCODINGS_OF_0_3."""
import itertools
import json
import os
import pathlib
import sys

sys.dont_write_bytecode = True
from cluster import (  # noqa: E402
    ROOT, Cluster, Json, Server, expect, released_tree, run, temporary_folder, until)
from upgrade_services import Upgrade  # noqa: E402

# The folders of an archive, and their state machines. "level_1" has a marker that is not enabled.
MACHINES = {"unmarked": "unmarked", "level_1": "marked", "marked": "marked",
            "with_since": "with_since", "by_hand": "by_hand"}
REMEDY = "QUORATE_ENCODINGS_OF_0_3"


def new_cluster(program: str | pathlib.Path, machine: str, quoratectl: str, size: int) -> Cluster:
    cluster = Cluster(program, "--disk-reserve", 0, ids=range(1, size + 1), quoratectl=quoratectl)
    for server in cluster:
        server.environment["REGISTRY"] = machine
    return cluster


def built(name: str) -> str:
    if os.path.isfile(name):
        return os.path.abspath(name)
    flags = ([f"-I{ROOT}/include", f"-D{REMEDY}"] if name == "today-as-0.3" else
             [f"-I{released_tree(name, 'include')}/include"])
    program = temporary_folder() / "registry"
    run(os.environ.get("CXX", "g++"), "-std=c++20", *flags, ROOT / "test/released/registry.cpp",
        "-pthread", "-o", program, seconds=1800)
    return str(program)


def encodes_as_0_3(program: str) -> bool:
    """Such a program cannot have the machine without markers, and prints its sample instead."""
    return run("env", "REGISTRY=unmarked", program, "--help").startswith("{")


def put(server: Server, name: str, sample: str, **fields: object) -> Json:
    machine = server.environment["REGISTRY"]
    body = {"name": name, "value": sample if machine == "by_hand" else json.loads(sample)}
    if machine == "with_since":
        body["priority"] = 1
    return server.result("/v1/commands/put", body, **fields)


def get(server: Server, name: str) -> Json:
    return server.result("/v1/queries/get", {"name": name})


def check_values(server: Server, values: dict[str, Json]) -> None:
    for name, value in values.items():
        found = get(server, name)
        expect(found == value, f"{name} at {server} is {found}, not {value}")


def compact(server: Server, sample: str) -> None:
    """Afterwards, only snapshots have the earlier writes. A node that cannot load them would
    otherwise replay its log."""
    applied = server.status()["applied"]

    def is_compacted() -> bool:
        put(server, "filler", sample)
        server.result("/v1/snapshots")
        return bool(server.status()["base"] >= applied)
    until("the log is compacted", is_compacted)


def record(old: str, quoratectl: str, first: str, file: str) -> None:
    folder = temporary_folder()
    for name, machine in MACHINES.items():
        if name == "unmarked" and encodes_as_0_3(old):
            continue
        sample = run(first if name == "level_1" else old)
        with new_cluster(old, machine, quoratectl, 1) as cluster:
            server = cluster[1]
            server.dir = folder / name / "directory"
            server.dir.parent.mkdir()
            if name == "level_1":
                server.binary, server.environment["REGISTRY"] = first, "unmarked"
                server.start_alone().stop()
                server.binary, server.environment["REGISTRY"] = old, machine
                server.start().await_ready()
            else:
                server.start_alone()
            session = server.result("/v1/sessions")["session"]
            values = {"in_snapshot": put(server, "in_snapshot", sample, Session=session, Number=1)}
            compact(server, sample)
            cluster.ctl("backup", folder / name / "backup")
            values["in_log"] = put(server, "in_log", sample)
            check_values(server, values)
            server.kill()
            (folder / name / "expected.json").write_text(json.dumps(values))
    run("tar", "-cJf", pathlib.Path(file).absolute(), "--owner=0", "--group=0", "-C", folder, ".")


def check_opens(server: Server, values: dict[str, Json]) -> None:
    """The values also survive a snapshot of today's program."""
    server.start().await_ready()
    check_values(server, values)
    stored = values["in_snapshot"]
    sample = stored if isinstance(stored, str) else json.dumps(stored)
    values = values | {"new": put(server, "new", sample)}
    compact(server, sample)
    server.kill()
    server.start().await_ready()
    check_values(server, values)
    server.stop()


def check_refusal(server: Server, *flags: object) -> None:
    done = server.run(*flags)
    expect(done.returncode != 0 and REMEDY in done.stderr, done)


def open_stored(program: str, quoratectl: str) -> None:
    as_0_3 = encodes_as_0_3(program)
    releases = "14542443" if as_0_3 else "*"
    archives = sorted(ROOT.glob(f"test/data/released/{releases}/structs.tar.xz"))
    assert archives, "no release has an archive"
    for archive in archives:
        folder = temporary_folder()
        run("tar", "-xf", archive, "--no-same-owner", "-C", folder)
        for stored in sorted(folder.iterdir()):
            print(f"{archive.parent.name}: {stored.name}", flush=True)
            values = json.loads((stored / "expected.json").read_text())
            with new_cluster(program, MACHINES[stored.name], quoratectl, 1) as cluster:
                server = cluster[1]
                restored, server.dir = server.dir, stored / "directory"
                # Nothing in such a snapshot says which release has written it.
                if (archive.parent.name, stored.name) == ("14542443", "by_hand") and not as_0_3:
                    snapshots = {file: file.read_bytes() for file in server.dir.rglob("*.snp")}
                    check_refusal(server)
                    expect(snapshots and snapshots.items() <= server.files().items(),
                           "the refused start has changed a snapshot")
                    server.dir = restored
                    check_refusal(server, "--restore", stored / "backup")
                    continue
                check_opens(server, values)
                server.dir = restored
                done = server.run("--restore", stored / "backup")
                expect(done.returncode == 0, done)
                check_opens(server, {"in_snapshot": values["in_snapshot"]})


def roll(program: str, quoratectl: str, old_program: str) -> None:
    old, new = temporary_folder(), temporary_folder()
    for folder, registry in (old, old_program), (new, program):
        (folder / "registry").symlink_to(registry)
        (folder / "quoratectl").symlink_to(pathlib.Path(quoratectl).absolute())
    sample = run(old_program)
    differ = encodes_as_0_3(old_program) != encodes_as_0_3(program)
    machines = ["marked"] if differ else ["marked", "with_since", "by_hand"]
    for machine in machines if encodes_as_0_3(old_program) else ["unmarked", *machines]:
        print(machine, flush=True)
        with new_cluster(old / "registry", machine, quoratectl, 3) as cluster:
            roll_cluster(cluster.bootstrap(), old, new, sample)
    if differ:
        print("with_since: the servers refuse each other, and the old program returns", flush=True)
        with new_cluster(old / "registry", "with_since", quoratectl, 3) as cluster:
            values = {"first": put(cluster.bootstrap()[1], "first", sample)}
            server = cluster[3]
            server.stop()
            server.binary = str(new / "registry")
            server.start().await_log(REMEDY)
            server.stop()
            server.binary = str(old / "registry")
            check_values(server.start().await_ready(), values)


def roll_cluster(cluster: Cluster, old: pathlib.Path, new: pathlib.Path, sample: str) -> None:
    values: dict[str, Json] = {}
    names = map(str, itertools.count())

    def write_and_compare() -> None:
        for server in cluster.running():
            name = next(names)
            put(server, name, sample)
            values[name] = get(server, name)  # only 0.3 passes the added fields on
            expect("77" in str(values[name]), values[name])
        for server in cluster.running():
            check_values(server, values)
    Upgrade(cluster, old, new, [None], write_and_compare).run()


def main() -> None:
    match sys.argv[1:]:
        case ["open", program, quoratectl]:
            open_stored(built(program), quoratectl)
        case ["roll", program, quoratectl, old]:
            roll(built(program), quoratectl, built(old))
        case ["record", old, quoratectl, first, file]:
            record(built(old), quoratectl, built(first), file)
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    main()
