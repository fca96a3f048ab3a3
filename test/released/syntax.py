#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Checks with clang++-16 -fsyntax-only that the examples of a release compile with today's headers.

Each source gets the flags of the release's own build files. A source is skipped if it and the
example headers that it includes are the same today, because today's build compiles it. The exit
code is 77 if the clone lacks the history."""
import argparse
import json
import pathlib
import re
import resource
import shlex
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
COMPILER = "clang++-16"


def files_of(source: pathlib.Path, examples: pathlib.Path) -> set[pathlib.Path]:
    """The source, and each example header that it may include under any condition."""
    found, pending = set(), [source]
    while pending:
        if (file := pending.pop()) not in found and file.is_file():
            found.add(file)
            for name in re.findall(r'(?m)^\s*#\s*include\s*["<](.*?)[">]', file.read_text()):
                pending += [(folder / name).resolve() for folder in (file.parent, examples)]
    return found


def is_same_today(file: pathlib.Path, tree: pathlib.Path) -> bool:
    today = ROOT / file.relative_to(tree)
    return today.is_file() and today.read_bytes() == file.read_bytes()


def compile_commands(tree: pathlib.Path) -> list[dict[str, str]]:
    subprocess.run(["cmake", "-S", tree, "-B", tree / "build", "-G", "Ninja",
                    f"-DCMAKE_CXX_COMPILER={COMPILER}", "-DCMAKE_BUILD_TYPE=Debug",
                    "-DCMAKE_EXPORT_COMPILE_COMMANDS=ON", "-DQUORATE_BUILD_TESTS=OFF"],
                   stdout=subprocess.DEVNULL, check=True)
    return json.loads((tree / "build/compile_commands.json").read_text())


def check(tree: pathlib.Path, sources: list[pathlib.Path]) -> bool:
    commands = compile_commands(tree) if sources else []
    passed = True
    for source in sources:
        # kv/main.cpp has two commands if RocksDB is installed; sqlite has none without its library.
        own = [each for each in commands if pathlib.Path(each["file"]) == source]
        print(source.relative_to(tree), *([] if own else ["is not built on this machine"]),
              flush=True)
        for each in own:
            command = [*shlex.split(each["command"]), "-fsyntax-only", "-w"]
            passed &= subprocess.call(command, cwd=each["directory"]) == 0
    return passed


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("release")
    parser.add_argument("examples", nargs="*", metavar="FOLDER",
                        help="checks these folders of example/ even if they are unchanged")
    given = parser.parse_args()
    with tempfile.TemporaryDirectory() as directory:
        tree = pathlib.Path(directory, "tree").resolve()
        extract = ('. test/released/history.sh && need_history "$1" && released_tree "$1" "$2" && '
                   'use_headers_of_today "$2"')
        if status := subprocess.call(["bash", "-ec", extract, "syntax", given.release, tree],
                                     cwd=ROOT):
            return status
        examples = tree / "example"
        if unknown := [name for name in given.examples if not (examples / name).is_dir()]:
            parser.error(f"{given.release} has no example {unknown[0]}")
        every = sorted(examples.rglob("*.cpp"))
        sources = [source for source in every
                   if any(source.is_relative_to(examples / name) for name in given.examples) or
                   not all(is_same_today(file, tree) for file in files_of(source, examples))]
        passed = check(tree, sources)
    seconds = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    print(f"syntax: {'ok' if passed else 'FAILED'}: checked {len(sources)} of the {len(every)} "
          f"example sources of {given.release} in {seconds:.0f} CPU seconds")
    return 0 if passed else 1


if __name__ == "__main__":
    sys.exit(main())
