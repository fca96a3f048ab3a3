#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""proxies.py STOCK [ROUNDS]: the configurations of doc/deployment.md, on free ports.

Three servers are restarted in turn behind nginx and HAProxy, under writes without sessions and with
watches. No write may end as unknown. Then the leader is killed behind the proxy of its peer port.
Exits with 77 if a proxy is missing; proxies_unpack of test/tools/packages.sh gets them."""
import contextlib
import functools
import os
import pathlib
import re
import shutil
import sys
import time
from collections.abc import Callable, Iterator

sys.path.append(f"{sys.path[0]}/../../support")
from cluster import (ADD, IDS, LEFT, ROOT, Client, Cluster, Load, Process, Stream, ask, blocks_of,
                     is_listening, reserve_address, skip_all, until)

UNPACKED = ROOT / "build" / "proxies"
HOST = "stock.example.com"
HEADERS = {"Host": HOST}
FLAGS, NGINX, HAPROXY, PEER = blocks_of("doc/deployment.md", "test/servers/serve/proxies.py")


def find(name: str) -> str:
    found = shutil.which(name, path=f"{UNPACKED}/usr/sbin:{os.environ['PATH']}:/usr/sbin")
    return found or skip_all(f"{name} is missing")


@contextlib.contextmanager
def proxy(log: pathlib.Path, at: str, *command: str | pathlib.Path) -> Iterator[None]:
    libraries = ":".join(map(str, [UNPACKED / "usr/lib", *UNPACKED.glob("usr/lib/*-linux-*")]))
    with Process(log, {"LD_LIBRARY_PATH": libraries}).launch(command) as process:
        until("the proxy listens", lambda: not process.is_running() or is_listening(at))
        process.check_running()
        yield


def localized(text: str, cluster: Cluster, at: str) -> str:
    text = re.sub(r"10\.0\.0\.(\d):7379", lambda m: cluster[int(m[1])].at, text)
    return re.sub(r":?8080;?$", lambda m: f"{at}{';' * m[0].count(';')}", text,
                  flags=re.MULTILINE)


def nginx(cluster: Cluster, at: str) -> contextlib.AbstractContextManager[None]:
    folder = cluster.folder
    paths = "".join(f"{kind}_temp_path {folder}/{kind};"
                    for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    (folder / "nginx.conf").write_text(
        f"daemon off; master_process off; pid {folder}/nginx.pid; error_log stderr; events {{}}\n"
        f"http {{ access_log off; {paths}\n{localized(NGINX, cluster, at)}}}\n")
    return proxy(folder / "nginx.log", at, find("nginx"), "-e", "stderr", "-c",
                 folder / "nginx.conf")


def haproxy(cluster: Cluster, at: str) -> contextlib.AbstractContextManager[None]:
    text = "global\n    maxconn 200\n" + localized(HAPROXY, cluster, at)
    text += "defaults\n    retries 30\n"  # see fail_over
    for i in IDS:
        cluster[i].advertised = reserve_address()
        text += (PEER.replace("peer1", f"peer{i}")
                 .replace(":8479", cluster[i].advertised)
                 .replace("10.0.0.1:7479", cluster[i].peer))
    path = cluster.folder / "haproxy.cfg"
    path.write_text(text)
    return proxy(cluster.folder / "haproxy.log", at, find("haproxy"), "-db", "-f", path)


def watcher(at: str, article: str) -> Callable[[], str]:
    client = Client(at, HEADERS)
    query = ""

    def watch() -> str:
        nonlocal query
        status, answer = client.send(LEFT[0] + query, {"article": article}).receive()
        if status == 200:
            query = "?unlike=" + answer["tag"]
        return "watched" if status == 200 or status == 503 and "outcome" in answer else str(answer)
    return watch


def restart_in_turn(cluster: Cluster, fronts: list[str], rounds: int) -> None:
    writes = Load([functools.partial(Client(at, HEADERS).write, *ADD) for at in fronts * 3], 0.02)
    # The watches of "screw" wait until their server stops.
    watches = Load([watcher(at, article) for at in fronts
                    for article in ("nail", "screw", "screw")], 0.05)
    for i in IDS * rounds:
        writes.progress("applied", 30)
        cluster[i].restart()
    watches.progress("watched", 4)
    writes.end("applied", "rejected")
    watches.ended.set()
    for article in ("nail", "screw"):
        assert cluster[1].ask(ADD[0], {"article": article, "count": 1})[0] == 200
    watches.end("watched")
    assert cluster[1].ask(*LEFT)[1]["result"] == writes.counts["applied"] + 1
    print(dict(writes.counts))


def fail_over(cluster: Cluster) -> None:
    """Without `retries 0`, the followers would wait for the election timeout of 10 s."""
    leader = cluster[1].status()["leader"]
    began = time.monotonic()
    cluster[leader].kill()
    until("another leader",
          lambda: cluster[leader % 3 + 1].status()["leader"] not in (leader, None))
    assert time.monotonic() - began < 9


def main() -> None:
    find("nginx")
    find("haproxy")
    fronts = [reserve_address(), reserve_address()]
    with Cluster(sys.argv[1]) as cluster, nginx(cluster, fronts[0]), haproxy(cluster, fronts[1]):
        cluster.add_flags(*FLAGS.split(), "--election-timeout", "10000", "--heartbeat", "100")
        cluster.bootstrap()
        for at in fronts:
            until("the proxy has a server", lambda at=at: ask(at, *LEFT)[0] == 200)
            assert Stream(at, HOST).write()[0] == 0
        restart_in_turn(cluster, fronts, int(sys.argv[2]) if len(sys.argv) > 2 else 1)
        fail_over(cluster)
    print("proxies: ok")


main()
