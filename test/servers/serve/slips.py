#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""test/servers/serve/slips.py STOCK QUORATECTL SHARD_SERVER WITNESS: an operator's slips.

Makes each slip that could create an empty or a second cluster, follows the advice in the error, and
expects one cluster that has its data (rule: slips-found-no-cluster)."""
import os
import pathlib
import shutil
import signal
import subprocess
import sys

from cluster import Cluster, Server, execute, spawn, temporary_folder, until

STOCK, CTL, HOST, WITNESS = map(os.path.abspath, sys.argv[1:])
FAST = ("--election-timeout", "500ms", "--stable-after", "600ms")
NAME = "lager-zürich"


def refusal(server: Server, *flags: object, code: int = 1) -> str:
    done = server.run(*flags)
    assert done.returncode == code, done
    return done.stderr.splitlines()[-1]


def start_all(cluster: Cluster) -> Cluster:
    for server in cluster:
        server.start()
    return cluster.await_ready()


def wipe_all(cluster: Cluster) -> None:
    for server in cluster:
        server.wipe()


def expect_nails(cluster: Cluster) -> None:
    for server in cluster.running():
        until(f"{server} is ready", server.is_ready)
        assert server.result("/v1/queries/left", {"article": "nail"}) == 42
    assert len({server.status()["cluster"] for server in cluster.running()}) == 1


def restore(server: Server, backup: pathlib.Path) -> None:
    done = server.run("--restore", backup)
    assert done.returncode == 0, done


def interrupt_restore(server: Server, backup: pathlib.Path) -> pathlib.Path:
    """Kills a restore that waits for the end of its backup. Returns the folder that it leaves."""
    folder = pathlib.Path(f"{server.dir}.restoring")
    with spawn(*server.command("--restore", "-"), stdin=subprocess.PIPE) as child:
        assert child.stdin
        child.stdin.write(backup.read_bytes()[:-1000])
        child.stdin.flush()
        until("the restore has begun", folder.exists)
        child.kill()
    return folder


def mistyped_directories() -> None:
    for binary in STOCK, HOST, WITNESS:
        for value, advice in ('"/data"', "remove them"), ("~/data", "write the path out"):
            done = execute(binary, "--id=1", "--check-config",
                           env=os.environ | {"QUORATE_SERVER_DIR": value})
            assert done.returncode == 2 and advice in done.stderr, done


def quoted_directory(cluster: Cluster) -> None:
    server = cluster[1]
    server.stop()
    assert "remove them" in refusal(server, "--dir", f'"{server.dir}"', code=2)
    assert not os.listdir()
    server.start()
    expect_nails(cluster)


def names(cluster: Cluster) -> None:
    assert NAME in cluster.ctl("status", at=[1]) and NAME in cluster[1].get("/")
    with Server(STOCK, 4, *cluster.flags, "--name", "other") as stranger:
        stranger.start().await_log(f'"{NAME}"')


def interrupted_restore(cluster: Cluster, backup: pathlib.Path) -> None:
    """Server 1 would create the empty cluster, so the others must not count as empty."""
    wipe_all(cluster)
    folders = {id: interrupt_restore(cluster[id], backup) for id in (2, 3)}
    cluster[3].dir.mkdir()
    folders[3] = folders[3].rename(cluster[3].dir / "restoring")  # as in a mount point
    cluster[1].start()
    for id, folder in folders.items():
        error = refusal(cluster[id])
        assert "repeat the restore" in error and error.endswith(f"remove {folder.resolve()}"), error
    assert "has not finished" in cluster[2].run("--check-config").stderr
    restore(cluster[2], backup)
    shutil.rmtree(folders[3])
    cluster[2].start()
    cluster[3].start()
    expect_nails(cluster)


def files_of_a_custom_store() -> None:
    with Server(STOCK, 1) as server:
        server.dir.mkdir()
        (server.dir / "log.db").touch()
        pathlib.Path(f"{server.dir}.restoring").mkdir()
        done = server.run("--check-config")
        assert done.returncode == 0 and "has not finished" not in done.stderr, done
        (server.dir / "restoring").mkdir()
        error = server.run("--check-config").stderr.strip()
        assert "to a safe place" in error and error.endswith("/restoring"), error


def unfinished_edit() -> None:
    access, token = pathlib.Path("access"), "a" * 32
    access.touch(0o600)
    access.write_text(f"ada admin token {token}\n")
    with Server(STOCK, 1, "--access", str(access.resolve()), "--trust-network") as server:
        server.token = token
        server.start_alone()

        def verdict() -> str:
            return str(execute(CTL, "--at", server.at, "--wait", 1, "safe-to-stop", 1,
                               env=os.environ | {"QUORATE_TOKEN": token}).stderr)
        access.write_text(f"ada admin token {token}\nno line end")
        until("the pending change", lambda: "send it SIGHUP" in verdict())
        server.process.send_signal(signal.SIGHUP)
        until("the failed reload", lambda: "could not start again" in verdict())
    access.unlink()


def bootstrap_during_restore(cluster: Cluster, backup: pathlib.Path) -> None:
    wipe_all(cluster)
    restore(cluster[1], backup)
    restore(cluster[2], backup)
    for id in 2, 3:
        cluster[id].flags = []
    assert "--autopilot --found" in refusal(cluster[2], "--bootstrap", cluster.members())
    cluster[2].flags = list(cluster.flags)
    cluster[2].start().await_log("does not serve its restored data")
    assert "bootstrap" not in cluster.try_ctl("members", "--wait", "0").stderr
    error = refusal(cluster[3], "--bootstrap", cluster.members())
    assert "start this one like it, with --autopilot --found" in error, error
    cluster[3].flags = list(cluster.flags)
    cluster[1].start()
    cluster[3].start()
    expect_nails(cluster)


def bootstrap_without_autopilot(backup: pathlib.Path) -> None:
    with Cluster(STOCK, ids=(1, 2), quoratectl=CTL) as cluster:
        first, second = cluster
        assert "correct --dir" in refusal(first)
        restore(first, backup)
        assert "start only this node" in refusal(first, "--bootstrap", cluster.members())
        first.start().serve_alone()
        second.start("--join").await_open()
        cluster.ctl("add", 2, second.peer, at=[1])
        expect_nails(cluster)


def nodes() -> None:
    with Cluster(STOCK, *FAST, "--autopilot", "--name", NAME, quoratectl=CTL) as cluster:
        cluster.add_flags("--found", cluster.members())
        start_all(cluster)
        cluster[1].result("/v1/commands/add", {"article": "x" * 200_000, "count": 1})
        cluster[1].result("/v1/commands/add", {"article": "nail", "count": 42})
        backup = cluster.folder / "backup"
        cluster.ctl("backup", backup)
        names(cluster)
        quoted_directory(cluster)
        interrupted_restore(cluster, backup)
        bootstrap_during_restore(cluster, backup)
        bootstrap_without_autopilot(backup)


def hosts() -> None:
    with Cluster(HOST, *FAST, "--create", 1, "--name", NAME, ids=[1], quoratectl=CTL) as cluster:
        cluster.add_flags("--found", cluster.members())
        host = start_all(cluster)[1]
        pair = {"key": "a", "value": "b"}
        until("the group exists", lambda: host.ask("/v1/groups/1/commands/put", pair)[0] == 200)
        cluster.ctl("backup", "backup")
        with Server(HOST, 2, *cluster.flags, "--name", "other") as stranger:
            stranger.start().await_log(f'"other" and "{NAME}"')
        host.stop()
        for flags in (), ("--lost", 2):
            error = refusal(host, "--name", "other", *flags)
            assert "'other'" in error and f"'{NAME}'" in error, error
        host.wipe()
        pathlib.Path(f"{host.dir}.restoring").mkdir()
        assert "repeat the restore" in refusal(host)
        restore(host, cluster.folder / "backup")
        host.start().await_ready()
        until("the group leads", lambda: host.status()["leading"] >= 1)
        cluster.ctl("open")
        until("the group has its data", lambda: host.ask(
            "/v1/groups/1/queries/get", {"key": "a"})[1].get("result") == "b")


def silent_wipes() -> None:
    """A member whose connections stay open counts as reachable for a while, although an empty
    server has taken its address (rule: asked-before-admitted)."""
    with Cluster(STOCK, "--election-timeout", "1s", quoratectl=CTL) as cluster:
        relays = cluster.add_relays()
        leader = cluster.bootstrap().settle()
        id = cluster.others(leader)[0].id
        address = relays[id].at
        for first in "add", "replace":
            old, new = cluster[id], cluster.add(id)
            new.dir, new.advertised = cluster.folder / first, address
            until("the empty server runs", new.start("--join").status)
            relays[id].target = new.peer
            old.pause()
            done = cluster.try_ctl(first, id, address, "--wait", 1, at=[leader.id])
            assert done.returncode != 0, done
            old.kill()
            assert "nothing was done" not in cluster.ctl("replace", id, address, at=[leader.id])
            leader = cluster.settle()
        for verb, server in ("replace", new), ("add", new), ("add", leader):
            assert "nothing was done" in cluster.ctl(verb, server.id, server.advertised)


os.chdir(temporary_folder())
mistyped_directories()
files_of_a_custom_store()
unfinished_edit()
nodes()
hosts()
silent_wipes()
print("slips: ok")
