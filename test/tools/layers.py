#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Fails if a header includes what structure.py or parts.py does not allow, if no program includes a
header, or if two classes of driver/ refer to each other.

It reads the #include lines of include/quorate, and then asks g++ which files the headers in
UNREACHABLE include indirectly."""
import functools
import graphlib
import posixpath
import re
import subprocess
import sys
from collections.abc import Iterable, Iterator

import parts
from repository import (INCLUDE, ROOT, blocks, code_of, files_matching, find, header_texts,
                        headers_matching, reachable, report, source_files)
from structure import TABLE, Ban, exempt_from, layer_of

HOST_ENGINE = ("/host_engine.hpp", "hosting/links.hpp", "hosting/detail/journal.hpp",
               "quorate/core/", "log_stores/wal.hpp", "transports/tcp.hpp")
HOST_ROUTES = ("service/detail/groups/", "observers/host_metrics.hpp")
NOT_FOR_CLIENTS = ("quorate/node.hpp", "/engine.hpp", "core/detail/raft.hpp", "quorate/log_stores/",
                   "service/detail/http/", "boost/beast", "boost/json", "openssl/")
# What headers must not include, not even indirectly. Each rule has: the headers or their folders,
# the QUORATE_SEPARATE_ macros that are defined, parts of the forbidden paths, and why. A line
# break matches the end of a path.
UNREACHABLE = [
    ("core/ analysis/", (), ("boost/asio", "boost/system/error_code.hpp"),
     "this layer knows no I/O and no Boost.System"),
    ("raw_node.hpp", (),
     ("boost/asio", "boost/system/error_code.hpp", "thread\n", "mutex\n", "future\n",
      "condition_variable\n"), "a raw node needs no Asio, threads or error_code"),
    ("quorums/", (), ("boost/",), "quorum systems need only the standard library"),
    ("quorate.hpp", ("COMPILATION",),
     ("quorate/core/", "quorate/driver/engine.hpp", "log_stores/wal.hpp", "boost/container/"),
     "the engine is compiled elsewhere"),
    ("quorate.hpp autopilot.hpp parse_members.hpp threaded_node.hpp while_leading.hpp "
     "backups/take.hpp backups/restore.hpp", (),
     ("quorate/hosting/", "quorate/cataloging/", "quorate/service/", "quorate/testing/",
      "quorate/sim/", "boost/beast", "boost/json"), "a node builds without these"),
    ("host.hpp hosting/lost_groups.hpp backups/restore_host.hpp backups/salvage_group.hpp",
     ("COMPILATION", "HOST"), HOST_ENGINE, "the host is compiled elsewhere"),
    ("serve_groups.hpp", ("COMPILATION", "HOST", "CATALOG", "SERVICE", "SERVE_GROUPS"),
     HOST_ENGINE, "the host is compiled elsewhere"),
    ("host_src.hpp", ("COMPILATION", "HOST"), ("boost/beast", "boost/json", "openssl/"),
     "a compiled host needs no other library"),
    ("server.hpp", ("COMPILATION", "HOST", "HOST_SERVER", "SERVICE"),
     ("admin/cluster_", "admin/make_", "quorate/analysis/"),
     "operators' requests are compiled elsewhere"),
    ("serve.hpp", (), HOST_ROUTES, "a plain service has no routes of hosts"),
    ("service/serve_src.hpp service/node_ports_src.hpp", ("COMPILATION", "SERVICE", "SERVE"),
     HOST_ROUTES, "a plain service has no routes of hosts"),
    ("json.hpp", ("SERVICE",), ("boost/asio", "boost/beast", "boost/json"),
     "the parser is compiled elsewhere"),
    ("client.hpp", (), NOT_FOR_CLIENTS, "a client needs no node, server or OpenSSL"),
    ("client_src.hpp", ("CLIENT",), NOT_FOR_CLIENTS,
     "a client needs no node, server or OpenSSL"),
    ("client.hpp", ("CLIENT",),
     ("client/protocol.hpp", "stream/messages.hpp", "asio/ip/tcp.hpp"),
     "the client is compiled elsewhere"),
]
# The start of an included path -> its ban. sys/auxv.h does no I/O: it only describes the CPU.
BANNED = {r"sys/(?!auxv)|netinet/|arpa/|linux/|unistd\.h|fcntl\.h|netdb\.h|poll\.h": Ban.SYSTEM,
          "rocksdb/": Ban.ROCKSDB, "openssl/": Ban.OPENSSL}
# It generates a source for each compiled library.
COMPILED_LIBRARIES = "packaging/cmake/quorate-compiled.cmake"
INCLUDE_LINE = r'^[ \t]*#\s*include\s*([<"][^>"]+[>"])'
# Flags of g++. Skipping the headers of other libraries makes it ten times faster.
ALL_FILES = "-E", "-fdirectives-only"
OUR_FILES = "-M", "-MG", "-nostdinc", "-DBOOST_VERSION=999999"
INCLUDED_FILE = re.compile(r"(?m)^\.+ .*\n")  # as g++ -H prints it, with a dot for each level


@functools.cache
def includes() -> list[tuple[str, str, str]]:
    """The place, the header and the target of each #include. A target in quotes keeps them."""
    return [(place, header, line[1].strip("<>")) for header, text in header_texts().items()
            for place, line in find(INCLUDE_LINE, f"include/{header}", text)]


def problem_of_include(header: str, target: str) -> str:
    """Why this header may not include the target; empty if it may."""
    if target.startswith('"'):
        return f"write {target} in angle brackets, with its whole path"
    if target == "quorate.hpp":
        return "the umbrella header is for users only"
    if target == "boost/asio.hpp":
        return "include the parts of Asio that are used (the whole costs 5 s)"
    if target.startswith("quorate/"):
        if target not in header_texts():
            return f"there is no {target}"
        if layer_of(target) > layer_of(header):
            return f"this header may not include {target}, which comes later in {TABLE}"
    elif ban := next((ban for start, ban in BANNED.items() if re.match(start, target)), None):
        if header not in exempt_from(ban):
            return f"this header may not use {ban.value} (<{target}>); see {TABLE}"
    elif "/" in target and not target.startswith(("boost/", "sys/")):
        return f"<{target}> is neither Boost nor the standard library"
    return ""


def check_cycles(edges: Iterable[tuple[str, str]]) -> Iterator[str]:
    graph: graphlib.TopologicalSorter[str] = graphlib.TopologicalSorter()
    for source, target in edges:
        graph.add(target, source)
    try:
        graph.prepare()
    except graphlib.CycleError as error:
        yield "cycle: " + " -> ".join(error.args[1])


def check_includes() -> Iterator[str]:
    if cycles := list(check_cycles((header, target) for _, header, target in includes())):
        sys.exit(cycles[0])  # the layers of root headers are undefined then
    for place, header, target in includes():
        if problem := problem_of_include(header, target):
            yield f"{place}: {problem}"


def check_parts() -> Iterator[str]:
    """Each header is in a part, and the copy of a part has nothing of one that it does not need."""
    for header in sorted(header_texts().keys() - parts.headers_of(set(parts.PARTS))):
        yield f"include/{header}: no public header includes it: move it to its program"
    for name in parts.PARTS:
        needed = parts.with_needs([name])
        others = {header for other in parts.PARTS.keys() - needed if parts.PARTS[other].macro
                  for header in parts.own_headers(other)}
        others |= {header for header, other in parts.entry_headers().items() if other not in needed}
        for header in sorted(parts.headers_of({name}) & others):
            yield f"include/{header}: the part {name} may not include it; see test/tools/parts.py"


def included_files(name: str) -> Iterator[str]:
    """The files of the repository that a file includes, under any condition."""
    for target in re.findall(r'\n#\s*include\s*[<"]([^>"]+)', "\n" + (ROOT / name).read_text()):
        nearby = posixpath.normpath(f"{name}/../{target}")
        paths = nearby, f"include/{target}", f"test/{target}", f"example/{target}"
        yield from [path for path in paths if path in source_files()][:1]


def check_compiled() -> Iterator[str]:
    """A test, an example or a compiled library must include each header, at least indirectly."""
    sources = (files_matching("test/**/*.cpp", "example/**/*.cpp")
               - files_matching("test/compile/must_not_compile/"))
    libraries = re.findall(r"(?<!\S)quorate/\S+\.hpp", (ROOT / COMPILED_LIBRARIES).read_text())
    sources |= files_matching(*(f"include/{header}" for header in libraries))
    compiled = set(reachable(sources, included_files))
    for header in header_texts():
        if f"include/{header}" not in compiled:
            yield f"include/{header}: no program includes it: use it in a test, or delete it"


def check_port() -> Iterator[str]:
    """vcpkg installs only the Boost libraries that the port names."""
    port = "packaging/vcpkg/quorate/vcpkg.json"
    text = (ROOT / port).read_text()
    used = {target.split("/")[1].removesuffix(".hpp").replace("_", "-")
            for *_, target in includes() if target.startswith("boost/")}
    for library in sorted(used - {"version"}):  # that header is part of Boost.Config
        if f'"boost-{library}"' not in text:
            yield f"{port}: add boost-{library}, which the headers include"


def classes(code: str) -> dict[str, str]:
    """The body of each class, with the classes in it, but without the bodies of functions."""
    for block in blocks(code):
        if not re.search(r"\b(class|struct|namespace)\b[^()=]*$", block.head):
            code = code[:block.start + 1] + " " * len(block.body) + code[block.end:]
    bodies = {block.start: block.body for block in blocks(code)}
    return {head[1]: bodies[head.end()]
            for head in re.finditer(r"(?m)^(?:class|struct) (\w+)[^;{]*(?={)", code)}


# The type of a data member. A pointer to a function has the types of its signature.
MEMBER = re.compile(r"\s*(?!using|friend|static|enum)"
                    r"([\w:]+[^=(]*)\s[&*]?\w+\s*(=.*)?$|(.*\(\*\w+\)\(.*\))\s*$", re.S)


def driver_references() -> Iterator[tuple[str, str]]:
    """Which class of driver/ reaches which other one by its data. `x<y> z_` reaches x, and lets x
    reach y. Classes in a cycle could not be read, tested or compiled without each other."""
    bodies: dict[str, str] = {}
    for header in headers_matching("driver/"):
        bodies |= classes(code_of(header_texts()[header]))
    for name, body in bodies.items():
        aliases = dict(re.findall(r"using (\w+)\s*=([^;]*)", body))
        for member in filter(None, map(MEMBER.match, re.split("[;{}]|public:|private:", body))):
            kind = member[1] or member[3]
            for _ in aliases:  # an alias may use another
                kind = re.sub(r"\w+", lambda word: aliases.get(word[0], word[0]), kind)
            reached = [word for word in re.findall(r"\w+", kind) if word in bodies]
            yield from ((name, other) for other in reached if other != name)
            yield from ((reached[0], other) for other in reached if other != reached[0])


@functools.cache
def preprocess(paths: str, *flags: str) -> subprocess.CompletedProcess[str]:
    source = "".join(f"#include <{header}>\n" for header in headers_matching(paths))
    command = ["g++", "-std=c++20", *flags, "-I", INCLUDE, "-H", "-x", "c++", "-"]
    return subprocess.run(command, input=source, text=True, stdout=subprocess.DEVNULL,
                          stderr=subprocess.PIPE)


def check_unreachable() -> Iterator[str]:
    """Preprocesses the headers of each rule together; the first to include a file is named."""
    targets = "".join({f"{target}\n" for *_, target in includes()})
    ours = "\n".join(header_texts())
    for paths, separate, forbidden, why in UNREACHABLE:
        yield from (f"no #include matches {word}: correct UNREACHABLE in test/tools/layers.py"
                    for word in forbidden if word not in targets)
        macros = [f"-DQUORATE_SEPARATE_{name}" for name in separate]
        only_ours = all(word in ours for word in forbidden)
        run = preprocess(paths, *macros, *(OUR_FILES if only_ours else ALL_FILES))
        if run.returncode != 0:
            yield f"{' '.join([paths, *macros])}: {INCLUDED_FILE.sub('', run.stderr).strip()}"
        tree = "".join(INCLUDED_FILE.findall(run.stderr)).replace(f"{ROOT}/", "")
        for branch in re.split(r"(?m)^\. ", tree)[1:]:
            where = " ".join([branch.splitlines()[0], *macros])
            yield from (f"{where}: includes {word.strip()}, perhaps through another header: {why}"
                        for word in forbidden if word in branch)


def main() -> int:
    return report("layers", [*check_includes(), *check_parts(), *check_port(), *check_compiled(),
                             *check_cycles(driver_references()), *check_unreachable()])


if __name__ == "__main__":
    sys.exit(main())
