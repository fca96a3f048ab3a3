#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""test/servers/serve/proxies.py STOCK [ROUNDS]: the configurations of doc/proxies.md, on free ports.

Three servers are restarted in turn behind nginx and HAProxy, under writes without sessions and with
watches. No write may end as unknown. Then the leader is killed behind the proxy of its peer port.
Exits with 77 if a proxy is missing; proxies_unpack of test/tools/packages.sh gets them."""
import contextlib
import functools
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator

sys.dont_write_bytecode = True
from cluster import (  # noqa: E402
    ADD, IDS, LEFT, Client, Cluster, Load, Stream, ask, cluster_of, free_port, is_listening, until)

ROOT = pathlib.Path(__file__).resolve().parents[3]
UNPACKED = ROOT / "build" / "proxies"
HOST = "stock.example.com"
FLAGS, NGINX, HAPROXY, PEER = re.findall(
    r"<!-- run by test/servers/serve/proxies.py -->\n```\w+\n(.*?)```",
    (ROOT / "doc" / "proxies.md").read_text(), re.DOTALL)


def find(name: str) -> str:
    found = shutil.which(name, path=f"{UNPACKED}/usr/sbin:{os.environ['PATH']}:/usr/sbin")
    if not found:
        print(f"skipped: {name} is missing")
        sys.exit(77)
    return found


@contextlib.contextmanager
def proxy(log: pathlib.Path, port: int, *command: str | pathlib.Path) -> Iterator[None]:
    libraries = ":".join(map(str, [UNPACKED / "usr/lib", *UNPACKED.glob("usr/lib/*-linux-*")]))
    with log.open("ab") as out:
        process = subprocess.Popen(command, stdout=out, stderr=out,
                                   env=os.environ | {"LD_LIBRARY_PATH": libraries})
    try:
        until("the proxy listens", lambda: process.poll() is not None or is_listening(port))
        assert process.poll() is None
        yield
    finally:
        process.kill()
        process.wait()


def localized(text: str, cluster: Cluster, port: int) -> str:
    text = re.sub(r"10\.0\.0\.(\d):7379", lambda m: f"127.0.0.1:{cluster.ports[int(m[1])]}", text)
    return re.sub(r":?8080;?$", lambda m: f"127.0.0.1:{port}{';' * m[0].count(';')}", text,
                  flags=re.MULTILINE)


def nginx(cluster: Cluster, port: int) -> contextlib.AbstractContextManager[None]:
    folder = cluster.folder
    paths = "".join(f"{kind}_temp_path {folder}/{kind};"
                    for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    (folder / "nginx.conf").write_text(
        f"daemon off; master_process off; pid {folder}/nginx.pid; error_log stderr; events {{}}\n"
        f"http {{ access_log off; {paths}\n{localized(NGINX, cluster, port)}}}\n")
    return proxy(folder / "nginx.log", port, find("nginx"), "-e", "stderr", "-c",
                 folder / "nginx.conf")


def haproxy(cluster: Cluster, port: int) -> contextlib.AbstractContextManager[None]:
    text = "global\n    maxconn 200\n" + localized(HAPROXY, cluster, port)
    text += "defaults\n    retries 30\n"  # see fail_over
    for i in IDS:
        cluster.advertised[i] = free_port()
        text += (PEER.replace("peer1", f"peer{i}")
                 .replace(":8479", f"127.0.0.1:{cluster.advertised[i]}")
                 .replace("10.0.0.1:7479", f"127.0.0.1:{cluster.peers[i]}"))
    path = cluster.folder / "haproxy.cfg"
    path.write_text(text)
    return proxy(cluster.folder / "haproxy.log", port, find("haproxy"), "-db", "-f", path)


def watcher(port: int, article: str) -> Callable[[], str]:
    client = Client(port, HOST)
    query = ""

    def watch() -> str:
        nonlocal query
        status, answer = client.send(LEFT[0] + query, {"article": article}).receive()
        if status == 200:
            query = "?unlike=" + answer["tag"]
        return "watched" if status == 200 or status == 503 and "outcome" in answer else str(answer)
    return watch


def restart_in_turn(cluster: Cluster, fronts: list[int], rounds: int) -> None:
    writes = Load([functools.partial(Client(port, HOST).write, *ADD) for port in fronts * 3], 0.02)
    # The watches of "screw" wait until their server stops.
    watches = Load([watcher(port, article) for port in fronts
                    for article in ("nail", "screw", "screw")], 0.05)
    for i in IDS * rounds:
        writes.progress("applied", 30)
        cluster.restart(i)
    watches.progress("watched", 4)
    writes.end("applied", "rejected")
    watches.ended.set()
    for article in ("nail", "screw"):
        assert ask(cluster.ports[1], ADD[0], {"article": article, "count": 1})[0] == 200
    watches.end("watched")
    assert ask(cluster.ports[1], *LEFT)[1]["result"] == writes.counts["applied"] + 1
    print(dict(writes.counts))


def fail_over(cluster: Cluster) -> None:
    """Without `retries 0`, the followers would wait for the election timeout of 10 s."""
    leader = cluster.status(1)["leader"]
    began = time.monotonic()
    cluster.processes[leader].kill()
    until("another leader", lambda: cluster.status(leader % 3 + 1)["leader"] not in (leader, None))
    assert time.monotonic() - began < 9


def main() -> None:
    find("nginx")
    find("haproxy")
    fronts = [free_port(), free_port()]
    with (tempfile.TemporaryDirectory() as folder,
          cluster_of(sys.argv[1], pathlib.Path(folder, "stock")) as cluster,
          nginx(cluster, fronts[0]), haproxy(cluster, fronts[1])):
        cluster.bootstrap(*FLAGS.split(), "--election-timeout", "10000", "--heartbeat", "100")
        for port in fronts:
            until("the proxy has a server", lambda port=port: ask(port, *LEFT)[0] == 200)
            assert Stream(port, HOST).write()[0] == 0
        restart_in_turn(cluster, fronts, int(sys.argv[2]) if len(sys.argv) > 2 else 1)
        fail_over(cluster)
    print("proxies: ok")


main()
