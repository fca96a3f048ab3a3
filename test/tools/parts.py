#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Defines the parts of the library, and copies some of them (doc/vendoring.md).

Without options, it checks that each header includes only its own part and the parts that this
needs, and that the table in doc/vendoring.md is current."""
import argparse
import functools
import math
import pathlib
import re
import shutil
import sys
from typing import NamedTuple

from layers import TO_ANALYSIS, includes
from repository import INCLUDE, ROOT, report


class Part(NamedTuple):
    contents: str
    paths: str  # below include/quorate; a file takes precedence over its folder
    needs: str = ""


# The node also gets every header that no other part lists.
PARTS = {
    "node": Part("`node`, `threaded_node`, quorum systems, stores, transports, TLS, observers, "
                 "sessions", "service/process/context_thread.hpp"),
    "analysis": Part("availability and load of quorum systems",
                     "analysis/ membership/survival.hpp", "node"),
    "backups": Part("taking and restoring backups", "backups/", "node"),
    "host_status": Part("status and metrics of hosts, which services also report",
                        "hosting/status.hpp hosting/log_figures.hpp hosting/preferred_leader.hpp "
                        "hosting/group_set.hpp hosting/placement.hpp observers/host_metrics.hpp",
                        "node"),
    "host": Part("`host`: many groups in one process",
                 "host.hpp hosting/ */shared.hpp snapshot_stores/lazy_files.hpp backups/*host*.hpp "
                 "backups/take_all.hpp backups/take_all_steps.hpp backups/*group*.hpp",
                 "backups host_status"),
    "client": Part("`client`",
                   "client*.hpp service/client/ service/text/ service/machine/interface.hpp "
                   "service/port/any_tls.hpp service/port/client_stream.hpp "
                   "service/port/tls_functions.hpp service/stream/frames.hpp "
                   "service/stream/messages.hpp service/stream/read_mode.hpp", "host_status"),
    "service": Part("`serve`, `server`, `admin_server`, JSON",
                    "service/ serve*.hpp admin_server.hpp json.hpp right.hpp with_tls.hpp "
                    "while_leading.hpp",
                    "analysis backups client host_status"),
    "hosted": Part("the compiled form of `host`", "host_src.hpp", "host service"),
    "catalog": Part("`catalog`: the directory and the autopilot of hosts",
                    "catalog.hpp catalog_src.hpp cataloging/ observers/catalog_metrics.hpp",
                    "host"),
    "serve_groups": Part("`serve_groups`, the catalog's routes, and the tool's planner",
                         "serve_groups*.hpp service/groups/ catalog_routes.hpp service/catalog/ "
                         "service/planning/",
                         "catalog service"),
    "kits": Part("conformance kits for policies and state machines", "testing/", "node"),
    "simulator": Part("simulated clusters", "sim/", "kits"),
    "fleet": Part("simulated clusters of hosts", "sim/fleet*.hpp", "host simulator"),
}
PAGE = ROOT / "doc/vendoring.md"
TABLE = re.compile(r"(?m)^\| Part \|.*\n(?:\|.*\n)+")
SIZE = re.compile(r"(?<=\| )[\d,]+(?= \|)")
TOLERANCE = 0.2  # so that an ordinary commit need not update the sizes


@functools.cache
def owners() -> dict[str, str]:
    """The part of each header, by the header's path in an #include."""
    library = INCLUDE / "quorate"
    owner = dict.fromkeys(sorted(INCLUDE.rglob("*.hpp")), "node")
    claims = [(path, name) for name, part in PARTS.items() for path in part.paths.split()]
    claims += [(f"{former}.hpp", "analysis") for former in TO_ANALYSIS]
    for path, name in sorted(claims, key=lambda claim: (not claim[0].endswith("/"), claim[0])):
        files = list(library.glob(f"{path}**/*.hpp" if path.endswith("/") else path))
        if not files:
            sys.exit(f"parts: no header matches {path}; correct the part {name} in {__file__}")
        owner.update(dict.fromkeys(files, name))
    return {file.relative_to(INCLUDE).as_posix(): name for file, name in owner.items()}


def with_needs(names: list[str]) -> set[str]:
    return set(names).union(*(with_needs(PARTS[name].needs.split()) for name in names))


def headers_of(names: set[str]) -> list[str]:
    return [header for header, name in owners().items() if name in names]


def parse_names(text: str) -> list[str]:
    """Reads an argument such as `node,backups`."""
    names = text.split(",")
    for name in names:
        if name not in PARTS:
            raise argparse.ArgumentTypeError(
                f"there is no part '{name}'; choose from {', '.join(PARTS)}, and separate "
                "several parts by commas")
    return names


def copy(names: list[str], directory: pathlib.Path) -> None:
    """Copies these parts, the parts that they need, and the license."""
    for header in headers_of(with_needs(names)):
        (directory / header).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(INCLUDE / header, directory / header)
    shutil.copy(ROOT / "LICENSE", directory)


def sizes(names: set[str]) -> list[str]:
    """Lines and kilobytes, rounded to two significant digits."""
    text = b"".join((INCLUDE / header).read_bytes() for header in headers_of(names))
    return [f"{int(float(f'{size:.2g}')):,}" for size in (text.count(b"\n"), len(text) / 1000)]


def table() -> str:
    claimed = {path for part in PARTS.values() for path in part.paths.split()}
    folders = {f"{path.name}/" for path in (INCLUDE / "quorate").iterdir() if path.is_dir()}
    rows = ["Part | Contents | Folders and files | Needs | Lines | Lines of a copy | kB of a copy"]
    for name, part in PARTS.items():
        rest = [*sorted(folders - claimed), "*.hpp"] if name == "node" else []
        paths = " ".join(f"`{path}`" for path in rest + part.paths.split())
        rows.append(" | ".join([f"`{name}`", part.contents, paths, ", ".join(part.needs.split()),
                                sizes({name})[0], *sizes(with_needs([name]))]))
    head, *body = (f"| {row} |\n" for row in rows)
    return "".join([head, "|---|---|---|---|--:|--:|--:|\n", *body])


def is_current(shown: str, actual: str) -> bool:
    return SIZE.sub("", shown) == SIZE.sub("", actual) and all(
        math.isclose(*(int(size.replace(",", "")) for size in pair), rel_tol=TOLERANCE)
        for pair in zip(SIZE.findall(shown), SIZE.findall(actual), strict=True))


def check() -> int:
    problems = []
    for place, header, target in includes():
        user, used = owners()[header], owners().get(target.strip('"'))
        if used and used not in with_needs([user]):
            problems.append(f"{place}: a copy of the part {user} lacks {target}, which is in "
                            f"{used}; see PARTS in test/tools/parts.py")
    if not is_current("".join(TABLE.findall(PAGE.read_text())), table()):
        problems.append("doc/vendoring.md: the table is outdated; run test/tools/parts.py --write")
    return report("parts", problems)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    action = parser.add_mutually_exclusive_group()
    action.add_argument("--write", action="store_true", help="update the table")
    action.add_argument("--copy", nargs=2, metavar=("PART,...", "DIRECTORY"),
                        help="copy these parts and the parts they need into a new directory: "
                        + ", ".join(PARTS))
    options = parser.parse_args()
    if not options.copy:
        if options.write:
            PAGE.write_text(TABLE.sub(table(), PAGE.read_text()))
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
