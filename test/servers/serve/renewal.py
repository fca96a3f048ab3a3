#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""renewal.py PROGRAM...: servers with TLS load changed certificates and access files by themselves.

All servers read one folder, which has the links of a Secret in Kubernetes."""
import contextlib
import os
import pathlib
import shutil
import ssl
import sys

from cluster import ROOT, SERVE, Server, endpoint, run, temporary_folder, until

WARNING = "; nothing new is in use"
ADA, BOB = "a" * 64, "b" * 64


def make_secret(name: str, token: str, node: int = 1) -> None:
    run(ROOT / "example/certificates", "all", "tls",
        f"DNS:all.example,IP:127.0.0.{node},URI:quorate://any/{node}")
    shutil.copytree("all", name)
    pathlib.Path(name, "access").write_text(f"user admin token {token}\n")


def start(program: str) -> Server:
    s = Server(program)
    s.flags = ["--client-tls" if s.kind() is SERVE else "--admin-tls", "tls.crt,tls.key",
               "--peer-tls", "tls.crt,tls.key,authority.crt", "--access", "access"]
    s.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    s.tls.load_verify_locations("authority.crt")
    return s.start("--join")


def shows(s: Server, secret: str) -> bool:
    return ssl.get_server_certificate(endpoint(s.at)) in pathlib.Path(secret, "tls.crt").read_text()


def accepts(s: Server, token: str) -> bool:
    return s.ask("/v1/status", token=token)[0] == 200


def reload_error(s: Server, token: str) -> str:
    return str(s.ask("/v1/status", token=token)[1].get("reload_error") or "")


def is_failing(s: Server, token: str) -> bool:
    return "\nquorate_reload_failing 1\n" in s.ask("/metrics", token=token)[1]


def mount(secret: str) -> None:
    os.symlink(secret, "..next")
    os.rename("..next", "..data")


def links_are_switched(servers: list[Server]) -> None:
    shutil.copytree("second", "mounted")
    mount("mounted")
    for s in servers:
        until("the second secret", lambda s=s: shows(s, "second") and accepts(s, BOB))
        s.await_log("--peer-tls: the new contents are in use")
        assert not accepts(s, ADA)
        assert WARNING not in s.output()
        assert not reload_error(s, BOB) and not is_failing(s, BOB)


def half_written_files_are_not_used(servers: list[Server]) -> None:
    shutil.copy("first/tls.key", "tls.key")
    pathlib.Path("access").write_text(f"user admin token {ADA[:40]}")
    for s in servers:
        until("a warning for each flag", lambda s=s: s.output().count(WARNING) >= 2)
        s.await_log("--access: a changed file has no final line end")
        assert shows(s, "second") and accepts(s, BOB) and not accepts(s, ADA[:40])


def a_wrong_access_file_does_not_hold_up_the_certificate(servers: list[Server]) -> None:
    pathlib.Path("access").write_text(f"user admni token {BOB}\n")
    shutil.copy("first/tls.crt", "tls.crt")
    for s in servers:
        until("the certificate that fits the key", lambda s=s: shows(s, "first"))
        s.await_log("must be a right")
        until("only that error", lambda s=s: "-tls" not in reload_error(s, BOB))
        assert reload_error(s, BOB).startswith("--access: ") and is_failing(s, BOB)


def a_corrected_file_ends_the_error(servers: list[Server]) -> None:
    shutil.copy("first/access", "access")
    for s in servers:
        until("the token", lambda s=s: accepts(s, ADA) and not is_failing(s, ADA))
        assert not reload_error(s, ADA)


def no_port_takes_the_certificate_of_another_node(servers: list[Server]) -> None:
    make_secret("other", ADA, node=2)
    mount("other")
    for s in servers:
        s.await_log("does not name this node")
        s.await_log("does not name 127.0.0.1")
        assert shows(s, "first")
        s.stop()
        assert s.output().count(WARNING) == 5


def main() -> None:
    programs = [os.path.abspath(program) for program in sys.argv[1:]]
    os.chdir(temporary_folder())
    os.umask(0o077)
    make_secret("first", ADA)
    make_secret("second", BOB)
    os.symlink("first", "..data")
    for name in "tls.crt", "tls.key", "authority.crt", "access":
        os.symlink(f"..data/{name}", name)
    with contextlib.ExitStack() as stack:
        servers = [stack.enter_context(start(program)) for program in programs]
        for s in servers:
            s.await_log("peers at")
            assert shows(s, "first") and accepts(s, ADA)
        links_are_switched(servers)
        half_written_files_are_not_used(servers)
        a_wrong_access_file_does_not_hold_up_the_certificate(servers)
        a_corrected_file_ends_the_error(servers)
        no_port_takes_the_certificate_of_another_node(servers)
    print("renewal: ok")


main()
