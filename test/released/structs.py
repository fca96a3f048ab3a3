#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Tests the services of registry.cpp, which keep structs of the library, against earlier releases
(rule: library-fields-have-no-release).

  structs.py open REGISTRY QUORATECTL      opens what each release stored
  structs.py roll REGISTRY QUORATECTL OLD  upgrades servers of OLD one by one, and rolls back
  structs.py record OLD QUORATECTL FOLDER  lets OLD write its archive

Each program is a path, or is built first: "today" and "fb26f50a" stand for those headers, and the
suffix "-as-0.3" adds QUORATE_ENCODINGS_OF_0_3. In a roll, both programs have that macro or none."""
import itertools
import json
import os
import pathlib
import sys

sys.dont_write_bytecode = True
sys.path.append(f"{sys.path[0]}/../support")
sys.path.append(f"{sys.path[0]}/../servers/groups")
from cluster import (  # noqa: E402
    ROOT, Cluster, Json, Server, expect, released_tree, run, temporary_folder, until)
from stored import DATA, pack  # noqa: E402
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
    release = name.removesuffix("-as-0.3")
    tree = ROOT if release == "today" else released_tree(release, "include")
    flags = [f"-I{tree}/include", *([] if release == name else [f"-D{REMEDY}"])]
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


def record(old: str, quoratectl: str, target: str) -> None:
    folder, sample, as_0_3 = temporary_folder(), run(old), encodes_as_0_3(old)
    for name, machine in MACHINES.items():
        if name in ("unmarked", "level_1") and as_0_3:
            continue
        with new_cluster(old, machine, quoratectl, 1) as cluster:
            server = cluster[1]
            server.dir = folder / name / "directory"
            server.dir.parent.mkdir()
            if name == "level_1":
                server.environment["REGISTRY"] = "unmarked"
                server.start_alone().stop()
                server.environment["REGISTRY"] = machine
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
    pack(folder, pathlib.Path(target, "structs_as_0_3.tar.xz" if as_0_3 else "structs.tar.xz"))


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
    archives = ([DATA / "14542443/structs.tar.xz", *sorted(DATA.glob("*/structs_as_0_3.tar.xz"))]
                if as_0_3 else sorted(DATA.glob("*/structs.tar.xz")))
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
    as_0_3 = encodes_as_0_3(old_program)
    expect(as_0_3 == encodes_as_0_3(program), f"only one of the programs has {REMEDY}")
    for machine in [*([] if as_0_3 else ["unmarked"]), "marked", "with_since", "by_hand"]:
        print(machine, flush=True)
        with new_cluster(old / "registry", machine, quoratectl, 3) as cluster:
            roll_cluster(cluster.bootstrap(), old, new, sample)


def roll_cluster(cluster: Cluster, old: pathlib.Path, new: pathlib.Path, sample: str) -> None:
    values: dict[str, Json] = {}
    names = map(str, itertools.count())

    def write_and_compare() -> None:
        for server in cluster.running():
            name = next(names)
            put(server, name, sample)
            values[name] = get(server, name)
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
        case ["record", old, quoratectl, folder]:
            record(built(old), quoratectl, folder)
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    main()
