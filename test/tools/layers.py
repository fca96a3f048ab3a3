#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Fails if a header includes a layer that it must not depend on (see doc/design.md), or if two
classes of driver/ refer to each other.

It reads the #include lines of include/quorate, and then asks the compiler which files core/ and
quorums/ include indirectly."""
import argparse
import pathlib
import re
import subprocess
import sys

from repository import INCLUDE, ROOT, header_texts, report

CONTRACTS = {"log_store", "snapshot_store", "transport", "clock", "state_machine", "codec",
             "entropy", "observer", "log_stores/files"}
# The contracts about who decides: the only ones that the protocol knows.
DECISIONS = {"quorum_system", "quorum_kind", "term_policy"}

# What a user of a node names and its driver uses: values. node.hpp itself is above the driver.
NODE_VALUES = {"node/announced_address",
               "node/blocking_executor", "node/check_contracts", "node/check_policies",
               "node/changes", "node/default_parts", "node/lost_quorum_report", "node/office",
               "node/options",
               "node/policies", "node/position",
               "node/quorum_of", "node/start", "node/until"}
NODE = {"node", "src"}
# What a user names of service/. No other layer includes it, and quorate.hpp does not.
SERVICE = {"admin_server", "client", "client_src", "client_tls", "json", "right", "serve",
           "serve_tls", "server", "threaded_node", "with_tls"}

# Many groups in one process. quorate.hpp includes none of it.
HOSTING = {"host"}

# What a file compiles that only uses nodes: it does not know the engine (doc/compile_time.md).
CALLS = ("driver/calls/", "driver/machine/")

# Tools for bits, which include nothing of ours: every layer may use them.
BITS = {"codecs/crc32c", "codecs/little_endian", "codecs/splitmix64", "core/ring", "macros/push",
        "macros/pop"}

# Where released programs find what has another name or place now. They lead there, wherever it is.
FORMER = {"crc32c", "effects", "former_names", "node/node", "splitmix64", "uuid_text"}
# The same for analysis/, which a node must not reach through them.
TO_ANALYSIS = {"quorums/analysis", "quorums/availability", "quorums/load",
               "quorums/minimal_quorums", "quorums/search", "quorums/strategy"}
FORMER |= TO_ANALYSIS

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

# The protocol and the quorum systems know no I/O and no Boost.System.
# Quorum systems can be used on their own, with the standard library alone.
FORBIDDEN_IN_PURE = {"core": ("boost/asio", "boost/system/error_code.hpp"), "quorums": ("boost/",),
                     "analysis": ("boost/asio", "boost/system/error_code.hpp")}
# Libraries that are neither, and how the names of the headers begin that are there for their users.
OTHERS = {"log_stores/rocksdb": "rocksdb/", "transports/tls": "openssl/"}
# System headers that do I/O, and the layers that may use them. sys/auxv.h only tells what the
# processor has.
SYSTEM = re.compile(r"^(sys/(?!auxv)|netinet/|arpa/|linux/|unistd\.h|fcntl\.h|netdb\.h|poll\.h)")
SYSTEM_LAYERS = {"log_stores", "transports", "service"}
# The one header of another layer that may: it waits for a store on the node's executor.
SYSTEM_HEADER = "driver/sync_signal.hpp"


def layer_of(name):
    """name: a path below include/quorate."""
    parts = pathlib.PurePath(name).parts
    if name in ("node/status.hpp", "hosting/status.hpp", "hosting/log_figures.hpp",
                "hosting/preferred_leader.hpp"):
        return "status"
    if name.removesuffix(".hpp") in NODE_VALUES:
        return "node values"
    if name.removesuffix(".hpp") in NODE:
        return "node"
    if name.removesuffix(".hpp") in SERVICE:
        return "service"
    if name == "host_src.hpp":
        return "compiled host"
    if name.removesuffix(".hpp") in HOSTING:
        return "hosting"
    if name.startswith(CALLS):
        return "calls"
    if name.removesuffix(".hpp") in BITS:
        return "bits"
    if name.removesuffix(".hpp") in TO_ANALYSIS | {"membership/survival"}:
        return "analysis"
    if name.removesuffix(".hpp") in FORMER:
        return "former"
    if len(parts) > 1 and name.removesuffix(".hpp") not in CONTRACTS:
        return parts[0]
    if name.removesuffix(".hpp") in DECISIONS:
        return "decisions"
    return "contracts" if name.removesuffix(".hpp") in CONTRACTS else "vocabulary"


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


def check_purity(compiler, problems):
    for folder, forbidden in FORBIDDEN_IN_PURE.items():
        for header in sorted((INCLUDE / "quorate" / folder).rglob("*.hpp")):
            command = [compiler, "-std=c++20", "-I", str(INCLUDE), "-M", "-x", "c++", str(header)]
            run = subprocess.run(command, capture_output=True, text=True)
            name = header.relative_to(ROOT).as_posix()
            if run.returncode != 0:
                problems.append(f"{name}: {run.stderr.strip().splitlines()[0]}")
            for word in forbidden:
                if word in run.stdout:
                    problems.append(f"{name}: includes {word}, perhaps through another header")


def check_calls(compiler, problems):
    """Who compiles the engine elsewhere must not read it in each file."""
    command = [compiler, "-std=c++20", "-DQUORATE_SEPARATE_COMPILATION", "-I", str(INCLUDE), "-M",
               "-x", "c++", str(INCLUDE / "quorate.hpp")]
    run = subprocess.run(command, capture_output=True, text=True, check=True)
    for word in ("quorate/core/", "quorate/driver/engine.hpp", "log_stores/wal.hpp",
                 "boost/container/"):
        if word in run.stdout:
            problems.append(f"quorate.hpp: includes {word}, though the engine is elsewhere")
    for word in ("quorate/service/", "boost/beast", "boost/json"):
        if word in run.stdout:
            problems.append(f"quorate.hpp: includes {word}, which only the service layer may")


def check_host(compiler: str, problems: list[str]) -> None:
    """A file that uses a compiled host does not read it, and the host needs no other library."""
    engine = ("/host_engine.hpp", "hosting/links.hpp", "hosting/journal.hpp", "quorate/core/",
              "log_stores/wal.hpp", "transports/tcp.hpp")
    forbidden = {"host.hpp": engine, "hosting/lost_groups.hpp": engine,
                 "backups/restore_host.hpp": engine,
                 "host_src.hpp": ("boost/beast", "boost/json", "openssl/")}
    for name, words in forbidden.items():
        command = [compiler, "-std=c++20", "-DQUORATE_SEPARATE_COMPILATION",
                   "-DQUORATE_SEPARATE_HOST", "-I", str(INCLUDE), "-M", "-x", "c++",
                   str(INCLUDE / "quorate" / name)]
        run = subprocess.run(command, capture_output=True, text=True, check=True)
        problems += [f"quorate/{name}: includes {word} with QUORATE_SEPARATE_HOST"
                     for word in words if word in run.stdout]


def check_json(compiler, problems):
    """A file that maps its types does not read the parser, if that is compiled elsewhere."""
    command = [compiler, "-std=c++20", "-DQUORATE_SEPARATE_SERVICE", "-I", str(INCLUDE), "-M",
               "-x", "c++", str(INCLUDE / "quorate/json.hpp")]
    run = subprocess.run(command, capture_output=True, text=True, check=True)
    for word in ("boost/asio", "boost/beast", "boost/json"):
        if word in run.stdout:
            problems.append(f"quorate/json.hpp: includes {word}, though the parser is elsewhere")


def check_client(compiler: str, problems: list[str]) -> None:
    """A client reads nothing of a node, a server or OpenSSL. If it is compiled elsewhere, a file
    that uses it reads neither its protocol nor its sockets."""
    never = ("quorate/node.hpp", "/engine.hpp", "core/raft.hpp", "quorate/log_stores/",
             "quorate/service/http/", "boost/beast", "boost/json", "openssl/")
    elsewhere = ("client/protocol.hpp", "stream/messages.hpp", "asio/ip/tcp.hpp")
    separate = ["-DQUORATE_SEPARATE_CLIENT"]
    for header, macros, words in (("client", [], never), ("client_src", separate, never),
                                  ("client", separate, elsewhere)):
        name = f"quorate/{header}.hpp"
        command = [compiler, "-std=c++20", *macros, "-I", str(INCLUDE), "-M", "-x", "c++",
                   str(INCLUDE / name)]
        run = subprocess.run(command, capture_output=True, text=True, check=True)
        problems.extend(f"{' '.join([name, *macros])}: includes {word}, which it does not need"
                        for word in words if word in run.stdout)


def main():
    arguments = argparse.ArgumentParser(description=__doc__)
    arguments.add_argument("--compiler", default="g++")
    problems = []
    check_edges(problems)
    check_port(problems)
    check_reach(problems)
    compiler = arguments.parse_args().compiler
    check_purity(compiler, problems)
    check_calls(compiler, problems)
    check_host(compiler, problems)
    check_json(compiler, problems)
    check_client(compiler, problems)
    return report("layers", problems)


if __name__ == "__main__":
    sys.exit(main())
