#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Fails if a header includes a layer that it must not depend on (see doc/design.md), or if two
classes of driver/ refer to each other.

It reads the #include lines of include/quorate, and then asks g++ which files the headers in
UNREACHABLE include indirectly."""
import graphlib
import re
import subprocess
import sys
from collections.abc import Iterable, Iterator

from repository import INCLUDE, ROOT, blocks, code_of, find, header_texts, report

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
             "core/on_demand", "macros/push", "macros/pop"},
    "contracts": {"log_store", "snapshot_store", "transport", "clock", "state_machine", "codec",
                  "entropy", "observer", "log_stores/files", "command_guards", "machines/adapted",
                  "machines/check_types", "machines/markers", "machines/result_types",
                  "machines/signatures", "machines/tagged_result", "machines/user_fields",
                  "deadlines", "with_time", "timing/functions", "timing/machine_clock",
                  "timing/stamp_schedule", "timing/time_estimate", "timing/timed_access",
                  "timing/timekeeper", "timing/access", "timing/contact_clock"},
    # The contracts about who decides: the only ones that the protocol knows.
    "decisions": {"quorum_system", "quorum_kind", "term_policy"},
    "analysis": TO_ANALYSIS | {"membership/survival"},
    "status": {"node/status", "node/autopilot_status", "node/program_version",
               "hosting/status", "hosting/log_figures", "cataloging/status",
               "hosting/group_set", "hosting/placement", "hosting/preferred_leader"},
    # What a user of a node names and its driver uses: values. node.hpp itself is above the driver.
    "node values": {"node/announced_address", "node/blocking_executor", "node/check_contracts",
                    "node/check_policies", "node/changes", "node/default_parts",
                    "node/lost_quorum_report", "node/office", "node/options", "node/policies",
                    "node/position", "node/quorum_of", "node/start", "node/until"},
    "node": {"node", "src"},
    # The autopilot. quorate.hpp includes none of it.
    "piloting": {"autopilot"},
    "former": FORMER - TO_ANALYSIS,
    # Many groups in one process. quorate.hpp includes none of it.
    "hosting": {"host"},
    "compiled host": {"host_src"},
    "cataloging": {"catalog", "catalog_src"},
    # What a user names of service/. No other layer includes it, and quorate.hpp does not.
    "service": {"admin_server", "client", "client_src", "client_tls", "json", "right", "serve",
                "serve_tls", "server", "threaded_node", "while_leading", "with_tls",
                "catalog_routes"},
    # With service/groups/: the only part of the service layer that includes a host.
    "served host": {"serve_groups", "serve_groups_tls"},
}
# What a file compiles that only uses nodes: it does not know the engine (doc/compile_time.md).
CALLS = ("driver/calls/", "driver/machine/")

# layer -> the layers it may include
WORDS = {"bits", "vocabulary", "codecs"}
BASE = WORDS | {"decisions", "contracts"}
PROTOCOL = BASE | {"quorums", "membership", "core"}
DRIVER = PROTOCOL | {"status", "node values", "calls", "driver"}
POLICIES = {"log_stores", "snapshot_stores", "transports", "clocks", "observers"}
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
    "node values": PROTOCOL | POLICIES | {"status", "node values"},
    "calls": BASE | {"quorums", "membership", "status", "node values", "calls"},
    "driver": DRIVER,
    "node": DRIVER | {"node", "former", "clocks", "machines"},
    "former": BASE | {"core", "status", "node values", "node", "log_stores", "observers",
                      "snapshot_stores"},
    "backups": DRIVER | {"log_stores", "snapshot_stores", "node", "machines", "hosting",
                         "backups"},
    "piloting": BASE | {"quorums", "membership", "status", "node values", "calls", "node",
                        "piloting"},
    "hosting": DRIVER | POLICIES | {"node", "hosting"},
    "cataloging": DRIVER | POLICIES | {"node", "hosting", "piloting", "cataloging"},
    # It instantiates what each of these layers has for hosts.
    "compiled host": {"driver", "node values", "hosting", "backups", "service"},
    "sim": DRIVER | POLICIES | {"testing", "node", "machines", "hosting", "piloting", "sim"},
    "service": (DRIVER - {"core"}) | POLICIES | {"analysis", "node", "backups", "machines",
                                                 "piloting", "cataloging", "service"},
}
ALLOWED["served host"] = ALLOWED["service"] | {"hosting", "served host"}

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
    ("quorate/host.hpp quorate/hosting/lost_groups.hpp quorate/backups/restore_host.hpp "
     "quorate/backups/salvage_group.hpp",
     ("COMPILATION", "HOST"), HOST_ENGINE, "the host is compiled elsewhere"),
    ("quorate/serve_groups.hpp", ("COMPILATION", "HOST", "CATALOG", "SERVICE", "SERVE_GROUPS"),
     HOST_ENGINE, "the host is compiled elsewhere"),
    ("quorate/host_src.hpp", ("COMPILATION", "HOST"), ("boost/beast", "boost/json", "openssl/"),
     "a compiled host needs no other library"),
    ("quorate/server.hpp", ("COMPILATION", "HOST", "HOST_SERVER", "SERVICE"),
     ("admin/cluster_", "admin/make_", "quorate/analysis/"),
     "operators' requests are compiled elsewhere"),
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
SYSTEM_HEADER = "quorate/driver/sync_signal.hpp"
INCLUDE_LINE = r'^[ \t]*#\s*include\s*([<"][^>"]+[>"])'
INCLUDED_FILE = re.compile(r"(?m)^\.+ .*\n")  # as g++ -H prints it, with a dot for each level


def layer_of(header: str) -> str:
    name = header.removeprefix("quorate/")
    for layer, members in MEMBERS.items():
        if name.removesuffix(".hpp") in members:
            return layer
    if name.startswith(CALLS):
        return "calls"
    if name.startswith("service/groups/"):
        return "served host"
    return name.split("/")[0] if "/" in name else "vocabulary"


def includes() -> Iterator[tuple[str, str, str]]:
    """The place, the header and the target of each #include. A target in quotes keeps them."""
    for header, text in header_texts().items():
        if header != "quorate.hpp":
            for place, line in find(INCLUDE_LINE, f"include/{header}", text):
                yield place, header, line[1].strip("<>")


def problem_of_include(header: str, target: str) -> str:
    """Why this header may not include the target; empty if it may."""
    layer = layer_of(header)
    others = [library for start, library in OTHERS.items() if header.startswith(f"quorate/{start}")]
    if layer not in ALLOWED:
        return f"the folder {layer}/ is not on the map (test/tools/layers.py)"
    if target.startswith('"'):
        return f"write {target} in angle brackets, with its whole path"
    if target == "quorate.hpp":
        return "the umbrella header is for users only"
    if target == "boost/asio.hpp":
        return "include the parts of Asio that are used (the whole costs 5 s)"
    if target.startswith("quorate/"):
        if target not in header_texts():
            return f"there is no {target}"
        if layer_of(target) not in ALLOWED[layer]:
            return f"{layer} may not include {layer_of(target)} ({target})"
    elif SYSTEM.match(target):
        if layer not in SYSTEM_LAYERS and header != SYSTEM_HEADER:
            return f"{layer} may not include <{target}>"
    elif "/" in target and not target.startswith(("boost/", "sys/", *others)):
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
    for place, header, target in includes():
        if problem := problem_of_include(header, target):
            yield f"{place}: {problem}"
    yield from check_cycles((header, target) for _, header, target in includes())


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
    for header in sorted((INCLUDE / "quorate/driver").rglob("*.hpp")):
        bodies |= classes(code_of(header.read_text()))
    for name, body in bodies.items():
        aliases = dict(re.findall(r"using (\w+)\s*=([^;]*)", body))
        for member in filter(None, map(MEMBER.match, re.split("[;{}]|public:|private:", body))):
            kind = member[1] or member[3]
            for _ in aliases:  # an alias may use another
                kind = re.sub(r"\w+", lambda word: aliases.get(word[0], word[0]), kind)
            reached = [word for word in re.findall(r"\w+", kind) if word in bodies]
            yield from ((name, other) for other in reached if other != name)
            yield from ((reached[0], other) for other in reached if other != reached[0])


def check_unreachable() -> Iterator[str]:
    """Preprocesses the headers of each rule together; the first to include a file is named."""
    for paths, separate, forbidden, why in UNREACHABLE:
        macros = [f"-DQUORATE_SEPARATE_{name}" for name in separate]
        source = "".join(f"#include <{header}>\n" for path in paths.split()
                         for header in sorted((INCLUDE / path).rglob("*.hpp")) or [path])
        command = ["g++", "-std=c++20", *macros, "-I", INCLUDE, "-M", "-H", "-x", "c++", "-"]
        run = subprocess.run(command, input=source, capture_output=True, text=True)
        if run.returncode != 0:
            yield f"{' '.join([paths, *macros])}: {INCLUDED_FILE.sub('', run.stderr).strip()}"
        tree = "".join(INCLUDED_FILE.findall(run.stderr)).replace(f"{ROOT}/", "")
        for bit in MEMBERS["bits"]:  # they belong to no layer, whatever their folder
            tree = tree.replace(f"quorate/{bit}.hpp", bit)
        for branch in re.split(r"(?m)^\. ", tree)[1:]:
            where = " ".join([branch.splitlines()[0], *macros])
            yield from (f"{where}: includes {word}, perhaps through another header: {why}"
                        for word in forbidden if word in branch)


def main() -> int:
    return report("layers", [*check_includes(), *check_port(), *check_cycles(driver_references()),
                             *check_unreachable()])


if __name__ == "__main__":
    sys.exit(main())
