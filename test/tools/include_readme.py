# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""The README of include/quorate/, made from structure.py and public_names.txt.
`reference_page.py --write` saves it."""
import posixpath
import sys
import textwrap

import supported
from parts import rounded
from repository import INCLUDE, header_texts
from structure import FOLDERS, PARTS, TABLE
from tidy import LINE_COLUMNS_MAX

PAGE = INCLUDE / "quorate/README.md"
TEXT = """\
# Headers

<!-- Written by `test/tools/reference_page.py --write` from test/tools/structure.py. -->

Most programs include only `<quorate.hpp>`. [The reference](../../doc/reference.md) lists the
supported headers; all others are internal. [Design](../../doc/design.md) explains the layers.

| Part | Entry header (lines included) |
|---|---|
{entries}

| Folder | Job | Folder | Job |
|---|---|---|---|
{folders}

{internal}
"""


def entry_of(path: str) -> str:
    reached = supported.with_includes(f"quorate/{path}")
    lines = sum(header_texts()[header].count("\n") for header in reached)
    return f"[{path}]({path}) ({rounded(lines)})"


def folders_of(headers: list[str]) -> set[str]:
    """The folders below quorate/ that have these headers at any depth."""
    paths = [header.split("/")[1:-1] for header in headers]
    return {"/".join(path[:end + 1]) for path in paths for end in range(len(path))}


def text() -> str:
    folders = folders_of(list(header_texts()))
    if different := {folder for folder in folders if "/" not in folder} ^ set(FOLDERS):
        sys.exit(f"{TABLE}: FOLDERS must list exactly the folders of include/quorate/: add or "
                 f"remove {', '.join(sorted(different))}")
    internal = folders - folders_of(list(supported.read()))
    outermost = sorted(folder for folder in internal if posixpath.dirname(folder) not in internal)
    cells = [f"`{folder}/` | {job}" for folder, job in FOLDERS.items()]
    cells += ["|"] * (len(cells) % 2)
    half = len(cells) // 2
    return TEXT.format(
        entries="\n".join(f"| {part.summary} | {', '.join(map(entry_of, part.supported.split()))} |"
                          for part in PARTS.values()),
        folders="\n".join(f"| {left} | {right} |"
                          for left, right in zip(cells[:half], cells[half:], strict=True)),
        internal=textwrap.fill("These folders are wholly internal: " +
                               ", ".join(f"`{folder}/`" for folder in outermost) + ".",
                               LINE_COLUMNS_MAX))
