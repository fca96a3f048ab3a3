#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Copies some parts of the library (doc/vendoring.md).

Without options, it checks that the table in doc/vendoring.md and the picture in doc/design.md show
what structure.py defines."""
import argparse
import math
import pathlib
import re
import shutil
import sys
from collections.abc import Iterable

from parts_picture import picture
from repository import INCLUDE, ROOT, header_texts, reachable, report
from structure import BUNDLES, LAYERS, header_layers, needs_between

PICTURE = ROOT / "doc/pictures/parts.svg"
PAGE = ROOT / "doc/vendoring.md"
TABLE = re.compile(r"(?m)^\| Part \|.*\n(?:\|.*\n)+")
SIZE = re.compile(r"(?<=\| )[\d,]+(?= \|)|(?<=\()[\d,]+(?=\))")  # in a cell or in parentheses
TOLERANCE = 0.2  # so that an ordinary commit need not update the sizes


def with_needs(names: Iterable[str]) -> set[str]:
    needs = needs_between({name: layer.bundle for name, layer in LAYERS.items()})
    return set(reachable(names, lambda name: [*needs[name], *BUNDLES[name].also.split()]))


def headers_of(names: set[str]) -> list[str]:
    return [header for header, layer in header_layers().items() if LAYERS[layer].bundle in names]


def parse_names(text: str) -> list[str]:
    """Reads an argument such as `node,backups`."""
    names = text.split(",")
    for name in names:
        if name not in BUNDLES:
            raise argparse.ArgumentTypeError(
                f"there is no part '{name}'; choose from {', '.join(BUNDLES)}, and separate "
                "several parts by commas")
    return names


def copy(names: list[str], directory: pathlib.Path) -> None:
    """Copies these parts, the parts that they need, and the license."""
    for header in headers_of(with_needs(names)):
        (directory / header).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(INCLUDE / header, directory / header)
    shutil.copy(ROOT / "LICENSE", directory)


def rounded(size: float) -> str:
    """To two significant digits."""
    return f"{int(float(f'{size:.2g}')):,}"


def sizes(names: set[str]) -> list[str]:
    """Lines and kilobytes."""
    text = "".join(header_texts()[header] for header in headers_of(names)).encode()
    return [rounded(text.count(b"\n")), rounded(len(text) / 1000)]


def paths_of(bundle: str) -> list[str]:
    """Its paths, without those that another path implies."""
    paths = [path for layer in LAYERS.values() if layer.bundle == bundle
             for path in layer.paths.split()]
    if bundle == "node":
        paths = [*sorted(path for path in paths if "/" in path), "*.hpp"]
    if bundle == "protocol":  # its single files are too many to list
        paths = [path for path in paths if path.endswith("/")]
    folders = {path for path in paths if path.endswith("/")}
    return [path for path in paths if not path.startswith(tuple(folders - {path}))]


def nearest_needs(bundle: str) -> list[str]:
    needs = with_needs([bundle]) - {bundle}
    return sorted(name for name in needs if name not in with_needs(needs - {name}))


def table() -> str:
    rows = ["Part | Contents | Folders and files | Needs | Lines | Lines of a copy | kB of a copy"]
    for name, (contents, *_) in BUNDLES.items():
        paths = " ".join(f"`{path}`" for path in paths_of(name))
        rows.append(" | ".join([f"`{name}`", contents, paths, ", ".join(nearest_needs(name)),
                                sizes({name})[0], *sizes(with_needs([name]))]))
    head, *body = (f"| {row} |\n" for row in rows)
    return "".join([head, "|---|---|---|---|--:|--:|--:|\n", *body])


def is_current(shown: str, actual: str) -> bool:
    return SIZE.sub("", shown) == SIZE.sub("", actual) and all(
        math.isclose(*(int(size.replace(",", "")) for size in pair), rel_tol=TOLERANCE)
        for pair in zip(SIZE.findall(shown), SIZE.findall(actual), strict=True))


def check() -> int:
    problems = []
    if not PICTURE.exists() or PICTURE.read_text() != picture():
        problems.append("doc/pictures/parts.svg is outdated; run test/tools/parts.py --write")
    if not is_current("".join(TABLE.findall(PAGE.read_text())), table()):
        problems.append("doc/vendoring.md: the table is outdated; run test/tools/parts.py --write")
    return report("parts", problems)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    action = parser.add_mutually_exclusive_group()
    action.add_argument("--write", action="store_true", help="update the table and the picture")
    action.add_argument("--copy", nargs=2, metavar=("PART,...", "DIRECTORY"),
                        help="copy these parts and the parts they need into a new directory: "
                        + ", ".join(BUNDLES))
    options = parser.parse_args()
    if not options.copy:
        if options.write:
            PAGE.write_text(TABLE.sub(table(), PAGE.read_text()))
            PICTURE.write_text(picture())
        return check()
    try:
        names, directory = parse_names(options.copy[0]), pathlib.Path(options.copy[1])
        if any(directory.glob("*")):
            parser.error(f"{directory} is not empty; remove it, so that no old header remains")
        copy(names, directory)
    except (argparse.ArgumentTypeError, OSError) as error:
        parser.error(str(error))
    return 0


if __name__ == "__main__":
    sys.exit(main())
