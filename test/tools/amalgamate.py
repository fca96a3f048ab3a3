#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Writes the whole library as one header, for projects that copy one file.

  amalgamate.py FILE

The following parts are included only if their macro is defined, because they are slow to compile or
need another library:
  QUORATE_WITH_TESTING  the simulator and the conformance kits
  QUORATE_WITH_HOST     hosts of many groups
  QUORATE_WITH_ROCKSDB  the log store over RocksDB
  QUORATE_WITH_TLS      the transport over OpenSSL
  QUORATE_WITH_SERVICE  server, admin_server, client and the JSON mapping; they need Boost.JSON
  QUORATE_WITH_SERVE    those and serve; this compiles Boost.JSON, so only one file may define it

If QUORATE_SEPARATE_COMPILATION is defined, the header only declares the engine. The one file that
compiles the engine must also define QUORATE_WITH_ENGINE (doc/compile_time.md)."""
import pathlib
import re
import sys

from layers import FORMER

INCLUDE = pathlib.Path(__file__).resolve().parents[2] / "include"
UMBRELLA = "quorate.hpp"
# Headers at former paths: whoever has one header includes none by a path.
LEFT_OUT = {f"quorate/{name}.hpp" for name in FORMER - {"former_names"}}
# With one header, each file compiles the service layer.
LEFT_OUT |= {f"quorate/service/{name}.hpp" for name in ("src", "serve_src", "serve_tls_src")}
# Likewise the engine of hosts, which a program can also instantiate itself.
LEFT_OUT |= {"quorate/host_src.hpp"}
# These two work where they are included, each time, so their text takes the place of that line.
IN_PLACE = {"quorate/macros/push.hpp", "quorate/macros/pop.hpp"}

# The plain values of hosts, which the service layer names too.
HOST_VALUES = r"(status|log_figures|preferred_leader)\.hpp"
# A header belongs to a part if it matches, or includes one that does.
PARTS = {
    "QUORATE_WITH_TESTING": re.compile(r"quorate/(sim|testing)/"),
    "QUORATE_WITH_HOST": re.compile(
        rf"quorate/(hosting/(?!{HOST_VALUES})|\w+/shared\.hpp|\w+/lazy_files\.hpp)"),
    "QUORATE_WITH_HOST_VALUES": re.compile(rf"quorate/hosting/{HOST_VALUES}"),
    "QUORATE_WITH_ROCKSDB": re.compile(r"rocksdb/"),
    "QUORATE_WITH_TLS": re.compile(r"openssl/|boost/asio/ssl"),
    "QUORATE_WITH_SERVICE": re.compile(r"quorate/service/"),
    "QUORATE_WITH_SERVE": re.compile(r"quorate/(serve|service/process/serve_main)\.hpp"),
}
# A header for some systems only. All that it includes stays in it.
SYSTEMS = {
    "#ifdef _WIN32": re.compile(r"quorate/log_stores/windows_"),
    "#ifndef _WIN32": re.compile(r"quorate/log_stores/posix_"),
}
HEAD = re.compile(r"((?://.*\n)+)#ifndef (\w+)\n#define \2\n")
BRANCH = re.compile(r"^#if.*\n(?s:.*?)^#endif\n", re.M)
LINE = re.compile(r"^#include <([^>]+)>(?: +//.*)?\n", re.M)
ELSEWHERE = re.compile(r"^#ifndef QUORATE_SEPARATE_COMPILATION\n(?s:.*?)^#endif\n", re.M)
ENGINE = "quorate/src.hpp"
# Users name these; they need no engine.
NAMED = re.compile(r"quorate/(quorums|analysis|observers)/")
EMPTY = re.compile(r"^#if.*\n(#else\n)?#endif\n", re.M)


class Header:
    """A header in pieces: its licence, what it includes, and the text behind that. What it includes
    of others only under a condition stays in the text."""

    def __init__(self, name):
        text = (INCLUDE / name).read_text()
        head = HEAD.match(text)
        if not head or not text.endswith("\n#endif\n"):
            sys.exit(f"amalgamate: {name} does not begin with a licence and a guard")
        self.license = head[1]
        text = text[head.end():-len("#endif\n")]
        self.calls = LINE.findall(ELSEWHERE.sub("", text))  # what it needs to declare nodes
        self.system = next((line for line, of in SYSTEMS.items() if of.match(name)), None)
        kept = [branch.span() for branch in BRANCH.finditer(text)]
        self.includes, body, end = [], "", 0
        for line in LINE.finditer(text):
            if line[1] in IN_PLACE:
                continue
            # The first header looks at the version of Boost before anything else is read.
            stays = (name == UMBRELLA or self.system or
                     any(first <= line.start() < last for first, last in kept))
            if line[1].startswith("quorate/") or not stays:
                self.includes.append(line[1])
                body += text[end:line.start()]
                end = line.end()
        self.text = EMPTY.sub("", body + text[end:]).strip("\n") + "\n"
        for other in IN_PLACE:
            directives = re.sub(r"(?m)^(//.*)?\n", "", (INCLUDE / other).read_text())
            self.text = self.text.replace(f"#include <{other}>\n", directives)
        if self.system:
            self.text = f"{self.system}\n{self.text}#endif\n"


def in_order(headers):
    """Each behind those that it includes."""
    order = {}

    def visit(name):
        if name in headers and name not in order:
            for other in headers[name].includes:
                visit(other)
            order[name] = None

    for name in [UMBRELLA, *sorted(headers)]:
        visit(name)
    return list(order)


def part_of(name, headers, parts):
    """The macros that a header needs, separated by blanks. `parts` has the known ones."""
    includes = headers[name].includes if name in headers else []
    found = {macro for other in includes
             for macro in (parts.get(other) or part_of(other, {}, {})).split()}
    found |= {macro for macro, pattern in PARTS.items() if pattern.match(name)}
    return " ".join(sorted(found))


def without_engine(names, headers):
    """The headers that a file needs which only uses nodes."""
    found, left = set(), [UMBRELLA, *filter(NAMED.match, names)]
    while left:
        name = left.pop()
        if name in headers and name not in found:
            found.add(name)
            left += headers[name].calls
    return found


def section(names, headers, known):
    """The text of these headers, behind all that they include of other libraries."""
    outside = {other for name in names for other in headers[name].includes} - set(headers) - known
    known |= outside
    lines = "".join(f"#include <{other}>\n" for other in sorted(outside))
    return lines + "".join(
        f"\n// --- {name}\n\n{headers[name].text}" for name in names if name != UMBRELLA)


def amalgamate():
    names = {path.relative_to(INCLUDE).as_posix() for path in INCLUDE.rglob("*.hpp")}
    headers = {name: Header(name) for name in names - LEFT_OUT - IN_PLACE}
    part = {}
    for name in in_order(headers):
        part[name] = part_of(name, headers, part)
    parts = {macro: [name for name in part if part[name] == macro] for macro in part.values()}
    always = set()
    names = parts.pop("")
    calls = without_engine(names, headers)
    behind = [name for name in names if name not in calls and name != ENGINE]
    wanted = " || ".join(f"defined({macro})" for macro in ["QUORATE_WITH_ENGINE", *sorted(PARTS)])
    umbrella = headers[UMBRELLA]
    out = (f"{umbrella.license}#ifndef QUORATE_HPP\n#define QUORATE_HPP\n\n"
           "// Written by test/tools/amalgamate.py. To get a part that few programs need, define\n"
           f"// its macro before this is included:\n// {', '.join(sorted(PARTS))}.\n\n"
           "#if defined(QUORATE_WITH_SERVE) && !defined(QUORATE_WITH_SERVICE)\n"
           "#define QUORATE_WITH_SERVICE\n#endif\n"
           "#if defined(QUORATE_WITH_HOST) || defined(QUORATE_WITH_SERVICE)\n"
           "#undef QUORATE_WITH_HOST_VALUES\n#define QUORATE_WITH_HOST_VALUES\n#endif\n\n"
           f"{umbrella.text}\n{section([name for name in names if name in calls], headers, always)}"
           f"\n#if !defined(QUORATE_SEPARATE_COMPILATION) || {wanted}\n"
           f"{section(behind, headers, set(always))}\n#endif\n"
           f"\n#ifdef QUORATE_WITH_ENGINE\n{headers[ENGINE].text}#endif\n")
    for macros in sorted(parts, key=lambda macros: (len(macros.split()), macros)):
        condition = " && ".join(f"defined({macro})" for macro in macros.split())
        text = section(parts[macros], headers, set(always))
        out += f"\n#if {condition}\n{text}\n#endif  // {macros}\n"
    return out + "\n#endif\n"


def main():
    if len(sys.argv) != 2 or sys.argv[1].startswith("-"):
        print(__doc__)
        return 0 if sys.argv[1:] == ["--help"] else 2
    pathlib.Path(sys.argv[1]).write_text(amalgamate())
    return 0


if __name__ == "__main__":
    sys.exit(main())
