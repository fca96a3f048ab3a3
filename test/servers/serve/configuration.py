#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""test/servers/serve/configuration.py SAMPLE QUORATECTL STOCK SHARD_SERVER: settings of servers.

Follows the example in the --help of SAMPLE, which has TLS, on loopback."""
import contextlib
import os
import pathlib
import re
import shutil
import ssl
import sys

from cluster import ROOT, Program, Server, execute, run, temporary_folder, until

SAMPLE, CTL, STOCK, HOST = map(os.path.abspath, sys.argv[1:])


def prepare_example(servers: list[Server]) -> None:
    """Makes the file and the credentials. Each server's working directory is its `dir`."""
    text = run(SAMPLE, "--help")
    for s in servers:
        text = text.replace(f"10.0.0.{s.id}:7479", s.peer)
    text = text.replace("10.0.0.1", "127.0.0.1").replace("quoratectl", CTL)

    def block(after: str) -> str:
        return str(re.findall(after + r"\n((?:    .*\n)+)", text)[0])
    pathlib.Path("cluster.conf").write_text(block("cluster.conf,"))
    run("sh", "-ec", block("Once:"))
    for s in servers:
        run("sh", "-ec", block("with its ID and address:").replace("any/1", f"any/{s.id}"))
        s.dir.mkdir()
        for name in "ca.crt", "node.crt", "node.key", "access.txt":
            shutil.copy(name, s.dir)
        s.launcher = ["env", "-C", s.dir]
        s.tls = ssl.create_default_context(cafile="ca.crt")
        s.tls.verify_flags &= ~ssl.VERIFY_X509_STRICT
        s.token = pathlib.Path("access.txt").read_text().split()[-1]
        s.environment = {"QUORATE_SERVER_STABLE_AFTER": "1.1s", "QUORATE_SERVER_DEAD_AFTER": "2s"}


def checks_without_starting(s: Server) -> None:
    done = s.run("--check-config")
    assert done.returncode == 0 and s.token not in done.stdout and not done.stderr, done
    assert re.search(r"dir = /.*/1/data +# ../cluster.conf, line 1\n", done.stdout), done
    assert re.search(r"dead-after = 2s +# QUORATE_SERVER_DEAD_AFTER\n", done.stdout), done
    assert re.search(rf"peer = {s.peer} +# default\n", done.stdout), done
    for flag in "--access=missing", "--peer-tls=node.crt,missing,ca.crt":
        done = s.run("--check-config", flag)
        assert done.returncode == 2 and "missing" in done.stderr, done
    run(ROOT / "example/certificates", s.dir, "old", "URI:quorate://any/1", -1)
    for flag in "--peer-tls", "--client-tls":
        done = s.run("--check-config", flag, "old.crt,old.key,authority.crt")
        assert done.returncode == 0 and re.search(f"{flag}: .* has expired", done.stderr), done
    assert not (s.dir / "data").exists()
    assert "--trust-network" in run(STOCK, "--id=1", "--dir=d", "--client=0.0.0.0:1",
                                    "--check-config", code=2)
    assert re.fullmatch(r"stock .*\(quorate [\d.]+\)\n", run(STOCK, "--version"))


def the_example_of_the_help() -> None:
    program = Program("--config ../cluster.conf --id {id} --client {at}")
    with contextlib.ExitStack() as stack:
        servers = [stack.enter_context(Server(SAMPLE, i, folder=pathlib.Path.cwd(),
                                              program=program)) for i in (1, 2, 3, 4)]
        prepare_example(servers)
        first, second, third, new = servers
        checks_without_starting(first)
        for s in first, second, third:
            s.start()
        for s in first, second, third:
            s.await_ready()
        third.kill()
        new.start("--peer", new.peer)
        ctl = [CTL, "--cacert", "ca.crt", "--at", first.at]
        variables = os.environ | {"QUORATE_TOKEN": first.token}
        until("server 3 is a spare", lambda: re.search(
            r"(?m)^ *3 .*spare", execute(*ctl, "members", env=variables).stdout))
        until("it is removed", lambda: execute(*ctl, "remove", 3, env=variables).returncode == 0)
        assert new.result("/v1/commands/sell", {"count": 1}) is True


def large_commands() -> None:
    with Server(STOCK, 1, "--max-command=17M") as s:
        s.start_alone().result("/v1/commands/add", {"article": "x" * (16 << 20), "count": 1})
    with Server(HOST, 1, "--max-command=2M", "--create=1") as s:
        s.start("--found", s.member()).await_ready()
        put = "/v1/groups/1/commands/put"
        until("the group exists", lambda: s.ask(put, {"key": "a", "value": ""})[0] == 200)
        s.result(put, {"key": "a", "value": "x" * (1 << 20)})


os.chdir(temporary_folder())
the_example_of_the_help()
large_commands()
print("configuration: ok")
