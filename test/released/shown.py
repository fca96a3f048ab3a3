#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""What the released manual shows. As a script, it fails if a header, name or script is gone that
the manual or its programs name, unless a step says so.

Without the history of the repository, the exit code is 77."""
import os
import pathlib
import re
import sys
from collections.abc import Iterable

sys.dont_write_bytecode = True
sys.path.append(f"{sys.path[0]}/../support")
from cluster import ROOT  # noqa: E402
from steps import RELEASE, all_steps, upgraded_tree  # noqa: E402
from surface.list_types import supported_names  # noqa: E402

# The reference does not promise that the sources of these programs compile.
LARGE = {"check_history", "inspect", "kv", "kv_client", "kv_ctl", "quoratectl", "quorum_lab",
         "simulate", "witness"}
# These describe the implementation, or earlier releases.
NOT_FOR_USERS = ("doc/contributing/", "doc/formats/", "doc/design.md",
                 "doc/upgrading_old_releases.md")
NAMES = "test/tools/public_names.txt"
STRING = r'"(?:\\.|[^"\\\n])*"'


def pages(tree: pathlib.Path) -> dict[str, str]:
    """The text of each page for users."""
    files = [tree / "README.md", *tree.glob("doc/**/*.md"), *tree.glob("example/**/*.md")]
    return {name: file.read_text() for file in sorted(files)
            if not (name := str(file.relative_to(tree))).startswith(NOT_FOR_USERS)}


def file_of_today(name: str) -> pathlib.Path:
    """Today's form of a released file. Some examples have moved to a subfolder."""
    places = (ROOT / re.sub("^example/", f"example/{folder}", name)
              for folder in ("", "programs/", "tools/"))
    return next((file for file in places if file.is_file()), ROOT / name)


def with_includes(tree: pathlib.Path, source: str) -> list[str]:
    """The source, and the headers of its own that it includes."""
    found = [source]
    for name in found:  # the list grows
        for header in re.findall(r'(?m)^#include "(.*?)"', (tree / name).read_text()):
            paths = (os.path.normpath(f"{folder}/{header}")
                     for folder in (os.path.dirname(name), "example", "test"))
            found += [path for path in paths if (tree / path).is_file() and path not in found]
    return found


def sources(tree: pathlib.Path) -> list[str]:
    """Those of the examples, and the whole programs in test/ from which the manual quotes."""
    examples = [str(file.relative_to(tree)) for file in tree.glob("example/*/*.cpp")
                if file.parent.name not in LARGE]
    quoted = set(re.findall(r"<!-- from (test/\S+\.cpp)", "".join(pages(tree).values())))
    return sorted(examples + [
        name for name in quoted if "\nint main(" in (tree / name).read_text() and
        all(header.startswith("example/") for header in with_includes(tree, name)[1:])])


def code_of(files: Iterable[pathlib.Path]) -> str:
    """Without comments. A missing file is empty."""
    text = "".join(file.read_text() for file in files if file.is_file())
    return re.sub(rf"({STRING})|//.*", lambda found: found[1] or "", text)


def words_of(code: str) -> set[str]:
    return set(re.findall(r"\w+", re.sub(STRING, "", code)))


def gone_since(tree: pathlib.Path) -> set[str]:
    """A header of the reference must stay there with all its names. Any other name is only looked
    for as a word, because a member's class is unknown without a compiler."""
    today = supported_names(ROOT)
    gone = set()
    for header, names in supported_names(tree).items():
        gone |= set(names) - set(today[header]) if header in today else {header}

    manual = re.sub(r"<!--.*?-->|\]\(.*?\)", "", "".join(pages(tree).values()))
    manual += (tree / NAMES).read_text()
    files = sorted({name for source in sources(tree) for name in with_includes(tree, source)})
    shown = "\n".join([
        code_of(tree / name for name in files),
        *re.findall(r"(?s)```(?:cpp|diff)\n(.*?)```", manual),
        *re.findall(r"`([^`\n]+)`", manual), *re.findall(r"(?m)^ {4}\.(\w+)", manual)])
    gone |= {header for header in re.findall(r"[\w/]+\.hpp", shown)
             for path in (header, f"quorate/{header}")
             if (tree / "include" / path).is_file() and not (ROOT / "include" / path).is_file()}
    without_flags_and_folders = re.sub(r"--\w+-[\w-]+|\b\w+/", "", shown)
    # A word that today's examples still have is one of their own.
    gone |= ((words_of(without_flags_and_folders) &
              words_of(code_of(tree.glob("include/**/*.hpp")))) -
             words_of(code_of([*ROOT.glob("include/**/*.hpp"), *map(file_of_today, files)])))

    paths = re.findall(r"(?:test|doc|example|packaging|\.ci)/[\w./-]*\w", manual)
    scripts = {path for path in paths
               if (tree / path).is_file() and os.access(tree / path, os.X_OK)}
    assert scripts, "the manual names no script"
    return gone | {path for path in scripts if not os.access(ROOT / path, os.X_OK)}


def main() -> int | str:
    gone = gone_since(upgraded_tree())
    accepted = {name: step.name for step in all_steps() for name in step.gone}
    problems = [f"{name} is gone, but the manual or a program of {RELEASE} has it"
                for name in sorted(gone - accepted.keys())]
    problems += [f"{step}: {name} is not gone, or {RELEASE} does not show it"
                 for name, step in accepted.items() if name not in gone]
    if problems:
        return "\n".join([*problems, "FAILED: see test/released/README.md"])
    print(f"the names, headers and scripts of {RELEASE} exist, except {len(gone)} that have a step")
    return 0


if __name__ == "__main__":
    sys.exit(main())
