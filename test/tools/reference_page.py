#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Makes doc/reference.md from public_names.txt. The site's form of that page also describes each
name, from that list or its header. Fails if the page is outdated, or a description is missing."""
import argparse
import itertools
import re
import sys
import textwrap
from collections.abc import Callable

import supported
from repository import ROOT
from tidy import LINE_COLUMNS_MAX

sys.path.insert(0, str(ROOT / "doc/site"))
import reference  # noqa: E402

PAGE = ROOT / "doc/reference.md"
INTRODUCTION = """\
<!-- Written by `test/tools/reference_page.py --write` from test/tools/public_names.txt. -->

These are the supported headers and names. Most programs need only `#include <quorate.hpp>`. All
names are in namespace `quorate`, and a supported class includes its public members. Each header
links to its declarations and their full comments. On the site that `doc/build` makes, this page
also has [a description of each name](../test/tools/public_names.txt), which may limit the support.

**Everything else may change** in any release: other headers, and other names in the headers below.
If a public member has a type that is not listed here, do not rely on the name of that type.

**Structs may gain fields at the end.** This applies to options, statuses, reports and events. Read
their fields by name, because a structured binding stops compiling when a field is added.

**Released examples keep compiling.** Code from the examples and documents of a release
compiles with every later release, even if it uses a name that is not listed here. A name that was
replaced may cause a deprecation warning. If an example uses an internal header, that does not make
the rest of the header supported.

**The suites may gain checks.** A later release may find a fault in a policy that has passed.

**The large programs keep their flags, exit codes and JSON output.** These programs are `kv`,
`kv_rocksdb`, `kv_ctl`, `kv_client`, `quoratectl`, `quorate_inspect`, `quorate_witness`,
`quorum_lab`, `simulate` and `check_history`. A later release may add commands, flags and JSON
fields. Their sources use internal headers, so if you copy one of these programs, expect to adapt
your copy when you upgrade quorate.
"""
# Citations of safety rules and test cases mean nothing to a user.
CITATION = re.compile(r" \((?:rule:|Z\d)[^)]*\)")


def first_sentence(comment: str) -> str:
    text = CITATION.sub("", " ".join(comment.split("\n\n")[0].split()))
    parts = re.split(r"(`[^`]*`)", re.split(r"(?<=[.?]) ", text)[0])
    parts[::2] = (part.replace("<", r"\<") for part in parts[::2])  # or Markdown sees HTML
    return "".join(parts)


def description_of(header: supported.Header, name: str) -> str:
    declarations = reference.declarations_of(header.path, name)
    description = header.names[name] or first_sentence(declarations[0].comment)
    if not description:
        sys.exit(f"{header.path}: {name} has no description: give it a /// comment, or write one "
                 f"line in {supported.LIST.name}")
    return description


def row(*cells: str) -> str:
    return "| " + " | ".join(cell.replace("|", r"\|") for cell in cells) + " |"


def block_of(header: supported.Header) -> str:
    """A table of the names of a header, or a paragraph if it has none."""
    link = f"[{header.path}](../include/{header.path})"
    if header.names:
        rows = (row(f"`{name}`", description_of(header, name)) for name in header.names)
        return "\n".join([row(link, header.description), "|---|---|", *rows])
    if not header.description:
        sys.exit(f"{supported.LIST.name}: {header.path} needs names or a description")
    return textwrap.fill(f"{link}: {header.description}", LINE_COLUMNS_MAX,
                         break_long_words=False, break_on_hyphens=False)


def item_of(header: supported.Header) -> str:
    names = ", ".join(f"`{name}`" for name in header.names)
    return textwrap.fill(f"- [{header.path}](../include/{header.path}): "
                         f"{names or header.description}", LINE_COLUMNS_MAX,
                         subsequent_indent="  ", break_long_words=False, break_on_hyphens=False)


def page(show: Callable[[supported.Header], str] = item_of, separator: str = "\n") -> str:
    blocks = ["# Reference", INTRODUCTION.rstrip()]
    for topic, headers in itertools.groupby(supported.read().values(), lambda h: h.topic):
        blocks += [f"## {topic}", separator.join(map(show, headers))]
    return "\n\n".join(blocks) + "\n"


def full_page() -> str:
    return page(block_of, "\n\n")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--write", action="store_true", help="write the page")
    full_page()  # exits if a description is missing
    if parser.parse_args().write:
        PAGE.write_text(page())
    elif not PAGE.exists() or PAGE.read_text() != page():
        sys.exit("doc/reference.md is out of date: run test/tools/reference_page.py --write")
    print("reference: doc/reference.md is current")
    return 0


if __name__ == "__main__":
    sys.exit(main())
