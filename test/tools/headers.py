#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Checks that headers compile alone: each must include what it uses and have an include guard. By
default it checks the headers that declare a name directly in namespace quorate. --all adds the
others, such as the simulator and the conformance kits, which are slow to compile.

To save time, headers share a translation unit where an earlier one cannot hide a missing include.
That is so if the later header includes the earlier one, or includes everything that the earlier one
includes and uses none of its names. Each header is included twice."""
import argparse
import concurrent.futures
import os
import re
import subprocess
import sys
import typing

import names
from macros import POP_HEADER, PUSH_HEADER
from repository import INCLUDE, code_of, header_texts, reachable, report
from structure import Ban, exempt_from

FLAGS = ["-std=c++20", "-fsyntax-only",
         "-Wall", "-Wextra", "-Wpedantic", "-Wconversion", "-Wshadow", "-Werror"]
# A header that needs a library or a system which may be missing, and the file to ask for.
OPTIONAL = (dict.fromkeys(exempt_from(Ban.ROCKSDB), "rocksdb/db.h")
            | dict.fromkeys(exempt_from(Ban.WINDOWS), "windows.h"))
BRANCH = re.compile(r"^#(?:if|el).*\n(?s:.*?)^#endif", re.M)


class Header(typing.NamedTuple):
    includes: set  # all that it includes whatever is defined, ours also by others
    names: set  # all words in it
    declares: set


def read_headers() -> dict[str, Header]:
    direct, headers = {}, {}
    texts = {name: text for name, text in header_texts().items()
             if name not in (PUSH_HEADER, POP_HEADER)}  # these two work only as a pair
    for name, text in texts.items():
        always = BRANCH.sub("", text[text.index("#define QUORATE_"):text.rindex("#endif")])
        direct[name] = re.findall(r"^#include <([^>]+)>", always, re.M)
    for name, text in texts.items():
        includes = reachable(direct[name], lambda other: direct.get(other, []))
        headers[name] = Header(set(includes), set(re.findall(r"\w+", code_of(text))),
                               {full.split("::")[-1] for full in names.declared_in(name)})
    return headers


def chains(headers: dict[str, Header]) -> list[list[str]]:
    """Lists that hold each header once, in which none can help a later one. Those that include the
    most are the slowest to compile, so each header joins the longest way that it can."""
    found = []
    for name in sorted(headers, key=lambda name: len(headers[name].includes)):
        header = headers[name]

        def can_help(other):
            before = headers[other]
            return other not in header.includes and (
                not before.includes <= header.includes or before.declares & header.names)

        open_to = [chain for chain in found if not any(map(can_help, chain))]
        if open_to:
            max(open_to, key=lambda chain: len(headers[chain[-1]].includes)).append(name)
        else:
            found.append([name])
    return found


def check_chain(compiler: str, chain: list[str]) -> str:
    """The problem with these headers; empty if they compile."""
    source = "".join(f"#if __has_include(<{OPTIONAL.get(name, name)}>)\n" +
                     f"#include <{name}>\n" * 2 + "#endif\n" for name in chain) + "int main() {}\n"
    command = [compiler, *FLAGS, "-I", str(INCLUDE), "-x", "c++", "-"]
    run = subprocess.run(command, input=source, capture_output=True, text=True)
    head = f"one of these does not compile alone: {', '.join(chain)}"
    return "\n".join([head, *run.stderr.splitlines()[:12]]) if run.returncode != 0 else ""


def main() -> int:
    arguments = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    arguments.add_argument("--compiler", default="g++")
    arguments.add_argument("--jobs", type=int, default=os.cpu_count())
    arguments.add_argument("--all", action="store_true")
    options = arguments.parse_args()
    headers = read_headers()
    if not options.all:
        headers = {name: headers[name] for name in names.public_names()}
    work = chains(headers)[::-1]  # the slowest first
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        results = pool.map(lambda chain: check_chain(options.compiler, chain), work)
    problems = list(filter(None, results)) if work else ["found no header"]
    return report("headers", problems, f"{len(headers)} headers in {len(work)} chains",
                  options.compiler)


if __name__ == "__main__":
    sys.exit(main())
