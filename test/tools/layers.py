#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Fails if a header includes a layer that it must not depend on (see doc/design.md), or if two
classes of driver/ refer to each other.

It reads the #include lines of include/quorate, and then asks g++ which files the headers in
UNREACHABLE include indirectly."""
import re
import subprocess
import sys

from repository import INCLUDE, ROOT, header_texts, report

# Where released programs find what has another name or place now. They lead there, wherever it is.
FORMER = {"crc32c", "effects", "former_names", "node/node", "splitmix64", "uuid_text"}
# The same for analysis/, which a node must not reach through them.
TO_ANALYSIS = {"quorums/analysis", "quorums/availability", "quorums/load",
               "quorums/minimal_quorums", "quorums/search", "quorums/strategy"}
FORMER |= TO_ANALYSIS

# layer -> its headers. Any other header belongs to the layer that is named like its folder, or to
# the vocabulary if it is in no folder.
MEMBERS = {
    # Tools for bits, which include nothing of ours: every layer may use them.
    "bits": {"codecs/crc32c", "codecs/little_endian", "codecs/splitmix64", "core/ring",
             "macros/push", "macros/pop"},
    "contracts": {"log_store", "snapshot_store", "transport", "clock", "state_machine", "codec",
                  "entropy", "observer", "log_stores/files"},
    # The contracts about who decides: the only ones that the protocol knows.
    "decisions": {"quorum_system", "quorum_kind", "term_policy"},
    "analysis": TO_ANALYSIS | {"membership/survival"},
    "status": {"node/status", "hosting/status", "hosting/log_figures", "hosting/preferred_leader"},
    # What a user of a node names and its driver uses: values. node.hpp itself is above the driver.
    "node values": {"node/announced_address", "node/blocking_executor", "node/check_contracts",
                    "node/check_policies", "node/changes", "node/default_parts",
                    "node/lost_quorum_report", "node/office", "node/options", "node/policies",
                    "node/position", "node/quorum_of", "node/start", "node/until"},
    "node": {"node", "src"},
    "former": FORMER - TO_ANALYSIS,
    # Many groups in one process. quorate.hpp includes none of it.
    "hosting": {"host"},
    "compiled host": {"host_src"},
    # What a user names of service/. No other layer includes it, and quorate.hpp does not.
    "service": {"admin_server", "client", "client_src", "client_tls", "json", "right", "serve",
                "serve_tls", "server", "threaded_node", "with_tls"},
}
# What a file compiles that only uses nodes: it does not know the engine (doc/compile_time.md).
CALLS = ("driver/calls/", "driver/machine/")

# layer -> the layers it may include
WORDS = {"bits", "vocabulary", "codecs"}
BASE = WORDS | {"decisions", "contracts"}
PROTOCOL = BASE | {"quorums", "membership", "core"}
ALLOWED = {
    "bits": {"bits", "vocabulary"},
    "vocabulary": {"bits", "vocabulary"},
    "codecs": BASE,
    "contracts": BASE,
    "decisions": WORDS | {"decisions"},
    "quorums": WORDS | {"decisions", "quorums"},
    "membership": WORDS | {"decisions", "quorums", "membership"},
    # What people compute about a cluster. No other layer includes it.
    "analysis": WORDS | {"decisions", "quorums", "membership", "analysis"},
    "core": WORDS | {"decisions", "quorums", "membership", "core"},
    "log_stores": BASE | {"log_stores"},
    "snapshot_stores": BASE | {"log_stores", "snapshot_stores"},
    "transports": BASE | {"transports"},
    "clocks": BASE | {"clocks"},
    "machines": BASE | {"machines"},
    # What a node says of itself: observers pass it on.
    "status": WORDS | {"membership", "status"},
    "observers": BASE | {"status", "observers"},
    "testing": BASE | {"quorums", "status", "testing"},
    "node values": PROTOCOL | {"log_stores", "snapshot_stores", "transports", "clocks",
                               "status", "observers", "node values"},
    "calls": BASE | {"quorums", "membership", "status", "node values", "calls"},
    "driver": PROTOCOL | {"status", "node values", "calls", "driver"},
    "node": BASE | {"membership", "core", "quorums", "status", "calls", "driver", "node values",
                    "node", "former", "clocks", "machines"},
    "former": BASE | {"core", "status", "node values", "node", "log_stores", "observers",
                      "snapshot_stores"},
    "backups": PROTOCOL | {"log_stores", "snapshot_stores", "status", "calls", "driver",
                           "node values", "node", "hosting", "backups"},
    "hosting": PROTOCOL | {"log_stores", "snapshot_stores", "transports", "clocks", "observers",
                           "status", "calls", "driver", "node values", "node", "hosting"},
    # It instantiates what each of these layers has for hosts.
    "compiled host": {"driver", "node values", "hosting", "backups", "service"},
    "sim": PROTOCOL | {"log_stores", "snapshot_stores", "transports", "clocks", "observers",
                       "testing", "status", "calls", "driver", "node values", "node", "machines",
                       "hosting", "sim"},
    "service": BASE | {"quorums", "membership", "analysis", "log_stores", "snapshot_stores",
                       "transports", "observers", "status", "calls", "node values", "node",
                       "driver", "backups", "machines", "clocks", "service"},
}

HOST_ENGINE = ("/host_engine.hpp", "hosting/links.hpp", "hosting/journal.hpp", "quorate/core/",
               "log_stores/wal.hpp", "transports/tcp.hpp")
NOT_FOR_CLIENTS = ("quorate/node.hpp", "/engine.hpp", "core/raft.hpp", "quorate/log_stores/",
                   "quorate/service/http/", "boost/beast", "boost/json", "openssl/")
# What headers must not include, not even indirectly. Each rule has: the headers or their folders,
# the QUORATE_SEPARATE_ macros that are defined, parts of the forbidden paths, and why.
UNREACHABLE = [
    ("quorate/core/ quorate/analysis/", (), ("boost/asio", "boost/system/error_code.hpp"),
     "this layer knows no I/O and no Boost.System"),
    ("quorate/quorums/", (), ("boost/",), "quorum systems need only the standard library"),
    ("quorate.hpp", ("COMPILATION",),
     ("quorate/core/", "quorate/driver/engine.hpp", "log_stores/wal.hpp", "boost/container/"),
     "the engine is compiled elsewhere"),
    ("quorate.hpp", ("COMPILATION",), ("quorate/service/", "boost/beast", "boost/json"),
     "only the service layer may"),
    ("quorate/host.hpp quorate/hosting/lost_groups.hpp quorate/backups/restore_host.hpp",
     ("COMPILATION", "HOST"), HOST_ENGINE, "the host is compiled elsewhere"),
    ("quorate/host_src.hpp", ("COMPILATION", "HOST"), ("boost/beast", "boost/json", "openssl/"),
     "a compiled host needs no other library"),
    ("quorate/json.hpp", ("SERVICE",), ("boost/asio", "boost/beast", "boost/json"),
     "the parser is compiled elsewhere"),
    ("quorate/client.hpp", (), NOT_FOR_CLIENTS, "a client needs no node, server or OpenSSL"),
    ("quorate/client_src.hpp", ("CLIENT",), NOT_FOR_CLIENTS,
     "a client needs no node, server or OpenSSL"),
    ("quorate/client.hpp", ("CLIENT",),
     ("client/protocol.hpp", "stream/messages.hpp", "asio/ip/tcp.hpp"),
     "the client is compiled elsewhere"),
]
# The start of a header's path -> the library, other than Boost, that the header may include.
OTHERS = {"log_stores/rocksdb": "rocksdb/", "transports/tls": "openssl/"}
# System headers that do I/O, and the layers that may use them. sys/auxv.h only tells what the
# processor has.
SYSTEM = re.compile(r"^(sys/(?!auxv)|netinet/|arpa/|linux/|unistd\.h|fcntl\.h|netdb\.h|poll\.h)")
SYSTEM_LAYERS = {"log_stores", "transports", "service"}
# The one header of another layer that may: it waits for a store on the node's executor.
SYSTEM_HEADER = "driver/sync_signal.hpp"


def layer_of(name):
    """name: a path below include/quorate."""
    for layer, members in MEMBERS.items():
        if name.removesuffix(".hpp") in members:
            return layer
    if name.startswith(CALLS):
        return "calls"
    return name.split("/")[0] if "/" in name else "vocabulary"


def others_of(name):
    return [library for start, library in OTHERS.items() if name.startswith(start)]


def edges():
    for header, text in header_texts().items():
        for number, line in enumerate(text.splitlines(), 1):
            match = re.match(r'\s*#\s*include\s*([<"])([^>"]+)[>"]', line)
            if match and header != "quorate.hpp":
                yield header.removeprefix("quorate/"), number, match.group(1), match.group(2)


def check_edges(problems):
    graph = {}
    for name, number, bracket, target in edges():
        where = f"include/quorate/{name}:{number}"
        layer = layer_of(name)
        if layer not in ALLOWED:
            problems.append(f"{where}: the folder {layer}/ is not on the map "
                            "(test/tools/layers.py)")
            continue
        if bracket == '"':
            problems.append(f"{where}: write <{target}>, with its whole path")
        elif target == "quorate.hpp":
            problems.append(f"{where}: the umbrella header is for users only")
        elif target == "boost/asio.hpp":
            problems.append(f"{where}: include the parts of Asio that are used (the whole costs "
                            "5 s)")
        elif target.startswith("quorate/"):
            target = target.removeprefix("quorate/")
            graph.setdefault(name, []).append(target)
            if not (INCLUDE / "quorate" / target).exists():
                problems.append(f"{where}: there is no {target}")
            elif layer_of(target) not in ALLOWED[layer]:
                problems.append(f"{where}: {layer} may not include {layer_of(target)} ({target})")
        elif SYSTEM.match(target):
            if layer not in SYSTEM_LAYERS and name != SYSTEM_HEADER:
                problems.append(f"{where}: {layer} may not include <{target}>")
        elif "/" in target and not target.startswith(("boost/", "sys/", *others_of(name))):
            problems.append(f"{where}: <{target}> is neither Boost nor the standard library")
    check_cycles(graph, problems)


def check_port(problems: list[str]) -> None:
    """vcpkg installs only the Boost libraries that the port names."""
    port = "packaging/vcpkg/quorate/vcpkg.json"
    text = (ROOT / port).read_text()
    used = {target.split("/")[1].removesuffix(".hpp").replace("_", "-")
            for *_, target in edges() if target.startswith("boost/")}
    for library in sorted(used - {"version"}):  # that header is part of Boost.Config
        if f'"boost-{library}"' not in text:
            problems.append(f"{port}: add boost-{library}, which the headers include")


def check_cycles(graph, problems):
    done, path = set(), []

    def visit(name):
        if name in path:
            problems.append("cycle: " + " -> ".join(path[path.index(name):] + [name]))
        elif name not in done:
            path.append(name)
            for target in graph.get(name, []):
                visit(target)
            path.pop()
            done.add(name)

    for name in sorted(graph):
        visit(name)


def classes(text):
    """{class: its statements and those of the classes in it, without the bodies of functions};
    `text` has no comments."""
    found = {}
    for head in re.finditer(r"^(?:class|struct) (\w+)[^;{]*{", text, re.M):
        inside, body = [True], ""  # which of the open braces are of a class
        for c in text[head.end():]:
            if c == "{":
                inner = re.search(r"\b(class|struct)\b[^;()=]*$", body)
                inside.append(bool(inner) and all(inside))
            elif c == "}":
                inside.pop()
                if not inside:
                    break
            if all(inside):
                body += ";" if c in "{}" else c
        found[head.group(1)] = body
    return found


# One datum of a class: its type. A pointer to a function has the types of its signature.
DATUM = re.compile(r"\s*(?!using|friend|static|enum)"
                   r"([\w:]+[^=(]*)\s[&*]?\w+\s*(=.*)?$|(.*\(\*\w+\)\(.*\))\s*$", re.S)


def check_reach(problems):
    """No class of driver/ may reach, by its data, one that reaches it: otherwise neither could be
    read, tested or compiled without the other. `x<y> z_` reaches x, and lets x reach y."""
    bodies = {}
    for header in sorted((INCLUDE / "quorate/driver").rglob("*.hpp")):
        bodies.update(classes(re.sub(r"//.*", "", header.read_text())))
    graph = {}
    for name, body in bodies.items():
        aliases = dict(re.findall(r"using (\w+)\s*=([^;]*)", body))
        for statement in re.sub(r"(public|private):", "", body).split(";"):
            datum = DATUM.match(statement)
            kind = (datum.group(1) or datum.group(3)) if datum else ""
            for _ in aliases:
                kind = re.sub(r"\w+", lambda m: aliases.get(m.group(), m.group()), kind)
            reached = [word for word in re.findall(r"\w+", kind) if word in bodies]
            graph.setdefault(name, []).extend(r for r in reached if r != name)
            for inner in (r for r in reached[1:] if r != reached[0]):
                graph.setdefault(reached[0], []).append(inner)
    check_cycles(graph, problems)


def check_unreachable(problems: list[str]) -> None:
    for paths, separate, forbidden, why in UNREACHABLE:
        macros = [f"-DQUORATE_SEPARATE_{name}" for name in separate]
        for path in (INCLUDE / name for name in paths.split()):
            for header in sorted(path.rglob("*.hpp")) if path.is_dir() else [path]:
                command = ["g++", "-std=c++20", *macros, "-I", INCLUDE, "-M", "-x", "c++", header]
                run = subprocess.run(command, capture_output=True, text=True)
                where = " ".join([header.relative_to(ROOT).as_posix(), *macros])
                if run.returncode != 0:
                    problems.append(f"{where}: {run.stderr.strip().splitlines()[0]}")
                problems += [f"{where}: includes {word}, perhaps through another header: {why}"
                             for word in forbidden if word in run.stdout]


def main():
    problems = []
    check_edges(problems)
    check_port(problems)
    check_reach(problems)
    check_unreachable(problems)
    return report("layers", problems)


if __name__ == "__main__":
    sys.exit(main())
