#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Writes the library, or some of its parts, as one header, for projects that copy one file.

The following features are included only if their macro is defined, because they are slow to compile
or need another library:
  QUORATE_WITH_TESTING  the simulator and the conformance kits
  QUORATE_WITH_HOST     hosts of many groups
  QUORATE_WITH_RAW_NODE raw_node, which needs no macro in a header without the part node
  QUORATE_WITH_ROCKSDB  the log store over RocksDB
  QUORATE_WITH_TLS      the transport over OpenSSL
  QUORATE_WITH_SERVICE  server, admin_server, client and the JSON mapping; they need Boost.JSON
  QUORATE_WITH_SERVE    those and serve, and with QUORATE_WITH_HOST also serve_groups; this compiles
                        Boost.JSON, so only the file with main may define it

If QUORATE_SEPARATE_COMPILATION is defined, the header only declares the engine. The one file that
compiles the engine must also define QUORATE_WITH_ENGINE, or QUORATE_WITH_RULES_ENGINE for
rule_policies (doc/vendoring.md). Likewise, QUORATE_SEPARATE_HOST goes with
QUORATE_WITH_HOST_ENGINE (the part hosted), and QUORATE_SEPARATE_CLIENT with
QUORATE_WITH_CLIENT_ENGINE."""
import argparse
import pathlib
import re
import sys

import parts
from macros import POP_HEADER, PUSH_HEADER, with_guard
from parts import PARTS
from repository import header_texts, headers_matching, reachable

UMBRELLA = "quorate.hpp"
# With one header, each file compiles the service layer.
LEFT_OUT = set(headers_matching("service/*src.hpp service/groups/src.hpp "
                                "service/groups/tls_src.hpp"))
# The text of these two surrounds each section, instead of each header.
MACRO_GUARD = {header: re.sub(r"(?m)^(//.*)?\n", "", header_texts()[header])
               for header in (PUSH_HEADER, POP_HEADER)}

# The macros that enable headers. A header also needs the macros of everything that it includes.
OPTIONAL = {
    "QUORATE_WITH_SERVE": set(headers_matching("serve.hpp service/detail/process/serve_main.hpp")),
    "QUORATE_WITH_RAW_NODE": parts.own_headers("raw_kit"),
    "QUORATE_WITH_CLIENT_ENGINE": set(headers_matching("client_src.hpp")),
    "QUORATE_WITH_RULES_ENGINE": set(headers_matching("rules_src.hpp")),
}
for part_name, part in PARTS.items():
    if part.macro:
        OPTIONAL.setdefault(part.macro, set()).update(parts.own_headers(part_name))
# Each macro on the left is defined if one on the right is.
IMPLIED = {
    "QUORATE_WITH_HOST": ["QUORATE_WITH_HOST_ENGINE"],
    "QUORATE_WITH_SERVICE": ["QUORATE_WITH_SERVE", "QUORATE_WITH_HOST_ENGINE",
                             "QUORATE_WITH_CLIENT_ENGINE"],
    "QUORATE_WITH_HOST_VALUES": ["QUORATE_WITH_HOST", "QUORATE_WITH_SERVICE"],
}
PREFIXES = {
    "QUORATE_WITH_ROCKSDB": ("rocksdb/",),
    "QUORATE_WITH_TLS": ("openssl/", "boost/asio/ssl"),
}
MACROS = sorted(OPTIONAL | PREFIXES)
# A header for some systems only. All that it includes stays in it.
SYSTEMS = {"#ifdef _WIN32": headers_matching("log_stores/**/windows_*"),
           "#ifndef _WIN32": headers_matching("log_stores/**/posix_*")}
HEAD = re.compile(r"((?://.*\n)+)#ifndef (\w+)\n#define \2\n")
BRANCH = re.compile(r"^#if.*\n(?s:.*?)^#endif\n", re.M)
LINE = re.compile(r"^#include <([^>]+)>(?: +//.*)?\n", re.M)
ELSEWHERE = re.compile(r"^#ifndef QUORATE_SEPARATE_COMPILATION\n(?s:.*?)^#endif\n", re.M)
ENGINE = "quorate/src.hpp"
# Keeps other files from compiling what client_src.hpp and host_src.hpp compile, although the single
# header has its definitions. The text of the header takes the place of the braces.
WRAPPERS = {
    headers_matching("service/detail/client/runner.hpp")[0]:
        "#if !defined(QUORATE_SEPARATE_CLIENT) || defined(QUORATE_WITH_CLIENT_ENGINE)\n{}#endif\n",
    headers_matching("host.hpp")[0]:
        "{}#ifdef QUORATE_SEPARATE_HOST\nextern template class quorate::driver::engine<\n"
        "    quorate::hosting::hosted_policies<quorate::default_policies>>;\n#endif\n",
}
WRAPPERS |= dict.fromkeys(headers_matching("threaded_node.hpp node/detail/context_thread.hpp"),
                          "#ifndef BOOST_ASIO_DISABLE_THREADS\n{}#endif\n")
# Users name these; they need no engine.
NAMED = set(headers_matching("quorums/ analysis/ observers/ rule_policies.hpp"))
EMPTY = re.compile(r"^#if.*\n(#else\n)?#endif\n", re.M)


class Header:
    """A header in pieces: its licence, what it includes, and the remaining text. Includes of other
    libraries stay in the text if they depend on a condition."""

    def __init__(self, name: str) -> None:
        text = header_texts()[name]
        head = HEAD.match(text)
        if not head or not text.endswith("\n#endif\n"):
            sys.exit(f"amalgamate: {name} does not begin with a licence and a guard")
        self.license = head[1]
        text = with_guard(text, False)[head.end():-len("#endif\n")]
        self.calls = LINE.findall(ELSEWHERE.sub("", text))  # what it needs to declare nodes
        system = next((line for line, names in SYSTEMS.items() if name in names), None)
        branches = [range(*branch.span()) for branch in BRANCH.finditer(text)]

        def stays(line: re.Match[str]) -> bool:
            if line[1].startswith("quorate/"):
                return False
            # The first header looks at the version of Boost before anything else is read.
            return bool(name == UMBRELLA or system or any(line.start() in b for b in branches))

        self.includes = [line[1] for line in LINE.finditer(text) if not stays(line)]
        text = LINE.sub(lambda line: line[0] if stays(line) else "", text)
        text = EMPTY.sub("", text).strip("\n") + "\n"
        if system:
            text = f"{system}\n{text}#endif\n"
        self.text = WRAPPERS.get(name, "{}").format(text)


def in_order(headers: dict[str, Header]) -> list[str]:
    """Each header after those that it includes."""
    order = []

    def visit(name: str) -> None:
        if name in headers and name not in order:
            for other in headers[name].includes:
                visit(other)
            order.append(name)

    for name in [UMBRELLA, *sorted(headers)]:
        visit(name)
    return order


def own_macros(name: str) -> set[str]:
    """The macros that a header needs, apart from those of the headers that it includes."""
    return ({macro for macro, names in OPTIONAL.items() if name in names} |
            {macro for macro, prefixes in PREFIXES.items() if name.startswith(prefixes)})


def group_by_macros(headers: dict[str, Header], absent: set[str]) -> dict[str, list[str]]:
    """The headers in order, by the macros that they need, which are separated by blanks."""
    needed: dict[str, set[str]] = {}
    groups: dict[str, list[str]] = {}
    for name in in_order(headers):
        inherited = (needed.get(other) or own_macros(other) for other in headers[name].includes)
        needed[name] = own_macros(name).union(*inherited) - absent
        groups.setdefault(" ".join(sorted(needed[name])), []).append(name)
    return groups


def section(names: list[str], headers: dict[str, Header], known: set[str]) -> str:
    """The text of these headers, after all that they include of other libraries."""
    outside = {other for name in names for other in headers[name].includes} - set(headers) - known
    known |= outside
    lines = "".join(f"#include <{other}>\n" for other in sorted(outside))
    code = "".join(f"\n// --- {name}\n\n{headers[name].text}" for name in names if name != UMBRELLA)
    return f"{lines}{MACRO_GUARD[PUSH_HEADER]}{code}{MACRO_GUARD[POP_HEADER]}"


def any_defined(macros: list[str]) -> str:
    return " || ".join(f"defined({macro})" for macro in macros)


def node_sections(names: list[str], headers: dict[str, Header], known: set[str]) -> str:
    """Like `section`, but a file whose engine is compiled elsewhere skips most of the text."""
    # The headers that a file needs if it only uses nodes.
    calls = reachable([UMBRELLA, *NAMED.intersection(names)],
                      lambda name: headers[name].calls if name in headers else [])
    rest = [name for name in names if name not in calls and name != ENGINE]
    wanted = any_defined(["QUORATE_WITH_ENGINE", *MACROS])
    return (f"{section([name for name in names if name in calls], headers, known)}"
            f"\n#if !defined(QUORATE_SEPARATE_COMPILATION) || {wanted}\n"
            f"{section(rest, headers, set(known))}\n#endif\n"
            f"\n#ifdef QUORATE_WITH_ENGINE\n{headers[ENGINE].text}#endif\n")


def amalgamate(chosen: set[str]) -> str:
    headers = {name: Header(name)
               for name in parts.headers_of(chosen) - LEFT_OUT - MACRO_GUARD.keys()}
    absent = {macro for macro, names in OPTIONAL.items() if headers.keys().isdisjoint(names)}
    refusals = "".join(
        f'#ifdef {macro}\n#error "{macro} needs a part that amalgamate.py --only left out; '
        f'this header has: {", ".join(sorted(chosen))}"\n#endif\n' for macro in sorted(absent))
    has_node = "node" in chosen
    groups = group_by_macros(headers, absent if has_node else absent | {PARTS["raw_node"].macro})
    always: set[str] = set()
    body = (node_sections if has_node else section)(groups.pop(""), headers, always)
    implied = "".join(f"#if {any_defined(others)}\n#undef {macro}\n#define {macro}\n#endif\n"
                      for macro, others in IMPLIED.items())
    umbrella = Header(UMBRELLA)  # checks the versions of C++ and Boost
    out = (f"{umbrella.license}#ifndef QUORATE_HPP\n#define QUORATE_HPP\n\n"
           "// Written by test/tools/amalgamate.py. To get a part that few programs need, define\n"
           f"// its macro before this is included:\n// {', '.join(MACROS)}.\n\n"
           f"{refusals}{implied}\n{umbrella.text}\n{body}")
    for macros in sorted(groups, key=lambda macros: (len(macros.split()), macros)):
        condition = " && ".join(f"defined({macro})" for macro in macros.split())
        text = section(groups[macros], headers, set(always))
        out += f"\n#if {condition}\n{text}\n#endif  // {macros}\n"
    return out + "\n#endif\n"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", type=parts.parse_names, action="extend", metavar="PART,...",
                        help=f"only these parts and the parts they need: {', '.join(PARTS)}")
    parser.add_argument("file", type=pathlib.Path, help="the header to write")
    options = parser.parse_args()
    try:
        options.file.write_text(amalgamate(parts.with_needs(options.only or list(PARTS))))
    except OSError as error:
        parser.error(str(error))
    return 0


if __name__ == "__main__":
    sys.exit(main())
