# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""What the checks in this folder share: they read the repository, and report problems."""
import functools
import os
import pathlib
import re
import sys
from collections.abc import Callable, Collection, Iterable, Iterator
from typing import NamedTuple

ROOT = pathlib.Path(__file__).resolve().parents[2]
INCLUDE = ROOT / "include"
REFERENCE = ROOT / "doc/reference"
# The pages of that folder that reference_page.py does not write. Their lists are generated.
LIST_PAGES = {REFERENCE / f"{name}.md" for name in (
    "admin_http", "errors", "flags", "metrics", "quoratectl_commands", "routes")}
DIRECTIVE = re.compile(r"\n[ \t]*#(?:.*\\\n)*.*")
# Each alternative begins with a literal character, which lets the search skip all others quickly.
COMMENT_OR_LITERAL = re.compile(r'R"(\w*)\((?s:.*?)\)\1"|"[^"\\\n]*(?:\\.[^"\\\n]*)*"'
                                r"|'(?<![0-9a-fA-F]')(?:\\.|[^'\\\n])+'|//.*|/\*(?s:.*?)\*/")


@functools.cache
def header_texts() -> dict[str, str]:
    """The text of each header of the library, by its path in an #include."""
    return {path.relative_to(INCLUDE).as_posix(): path.read_text()
            for path in sorted(INCLUDE.rglob("*.hpp"))}


def is_public(header: str) -> bool:
    return "detail/" not in header


def direct_includes(header: str) -> list[str]:
    """The headers of the library that one of them includes, under any condition."""
    return includes_in(header_texts()[header])


@functools.cache
def includes_in(text: str) -> list[str]:
    return re.findall(r"\n#include <(quorate/[^>]+)>", text)


def pages() -> dict[str, str]:
    """The text of each page of the manual, by path from the root. Of doc/reference/, only
    LIST_PAGES are among them."""
    paths = [*(ROOT / top / "README.md" for top in ("", "example", "include/quorate", "test")),
             *sorted(path for path in (ROOT / "doc").rglob("*.md")
                     if path.parent != REFERENCE or path in LIST_PAGES),
             *sorted(ROOT.glob("example/*/**/README.md"))]
    return {path.relative_to(ROOT).as_posix(): path.read_text() for path in paths}


@functools.cache
def source_files() -> dict[str, pathlib.Path]:
    """The files of the root and of the source folders, by their paths from the root."""
    names = [path.name for path in ROOT.iterdir() if path.is_file()]
    for top in "include", "test", "example", "doc", ".ci":
        if not (ROOT / top).is_dir():
            sys.exit(f"there is no folder {top}: correct {__file__}")
        for folder, _, files in os.walk(ROOT / top):
            if not folder.endswith("__pycache__"):
                start = pathlib.Path(folder).relative_to(ROOT).as_posix()
                names += [f"{start}/{file}" for file in files]
    return {name: ROOT / name for name in sorted(names)}


def matching(paths: Iterable[str], names: Collection[str], what: str, start: str = "") -> list[str]:
    """The names that these files, folders (with a final /) or patterns match. `*` matches within a
    folder, and `**/` any folders. The paths may omit `start`. Exits if a path matches nothing,
    because a check would otherwise lose a rule silently when a file moves."""
    found, lines = [], "".join(f"\n{name}" for name in names)
    for path in paths:
        pattern = re.escape(path).replace(r"\*\*/", "(?:.+/)?").replace(r"\*", r"[^/\n]*")
        rest = ".+" if path.endswith("/") else ""
        if not (matches := re.findall(rf"(?m)\n((?:{start})?{pattern}{rest})$", lines)):
            sys.exit(f"no {what} matches {path}: correct or remove that path in test/tools")
        found += matches
    return found


def files_matching(*paths: str) -> set[str]:
    return set(matching(paths, source_files(), "file"))


def headers_matching(paths: str) -> list[str]:
    """The paths are below include/quorate/, and separated by blanks."""
    return matching(paths.split(), header_texts(), "header", "quorate/")


def interpreter_of(name: str) -> str:
    """What runs a script, by its ending or first line: bash, python3, ...; empty: it is none."""
    path = ROOT / name
    if path.suffix:
        return {".sh": "bash", ".py": "python3"}.get(path.suffix, "")
    with path.open("rb") as file:
        first = file.readline(200).decode(errors="replace")
    return first.split("/")[-1].split()[-1] if first.startswith("#!") else ""


def find(pattern: str, name: str, text: str) -> Iterator[tuple[str, re.Match[str]]]:
    """Each match in the text of a file, with its place as "name:line". ^ and $ match at lines."""
    # Most files have no match, and a search is several times faster without a leading \b.
    if pattern.startswith(r"\b") and not re.search(pattern[2:], text, re.M):
        return
    for match in re.finditer(pattern, text, re.M):
        line = text.count("\n", 0, match.start()) + 1
        yield f"{name}:{line}", match


def unique_anchor(heading: str, taken: set[str]) -> str:
    """The anchor that GitHub and the site give to a page's next heading. Adds it to `taken`."""
    anchor = plain = re.sub(r"[^\w\- ]", "", heading.lower()).strip().replace(" ", "-")
    count = 0
    while anchor in taken:
        count += 1
        anchor = f"{plain}-{count}"
    taken.add(anchor)
    return anchor


def blank(match: re.Match[str]) -> str:
    """Keeps the lines and the columns of what it removes."""
    if "\n" not in (text := match[0]):
        return " " * len(text)
    return "\n".join([" " * len(line) for line in text.split("\n")])


@functools.lru_cache(maxsize=1)
def without_comments(text: str) -> str:
    """The text with comments and the insides of string literals blanked."""
    return COMMENT_OR_LITERAL.sub(blank, text)


@functools.lru_cache(maxsize=1)
def code_of(text: str) -> str:
    """The text with comments, string literals and preprocessor directives blanked."""
    return DIRECTIVE.sub(blank, "\n" + without_comments(text))[1:]


class Block(NamedTuple):
    """A pair of braces in C++ code."""
    start: int  # the positions of the two braces
    end: int
    head: str  # the text before the block, back to the previous brace or semicolon
    body: str


def blocks(code: str, min_lines: int = 0) -> list[Block]:
    """The blocks of code without comments and literals, in the order in which they open. Those
    that have fewer than `min_lines` with their head are left out."""
    found, opened, previous = [], [], 0
    for mark in re.finditer("[{}]", code):
        at = mark.start()
        if code[at] == "{":
            opened.append((code.rfind(";", previous, at) + 1 or previous, at))
        elif opened:
            head, start = opened.pop()
            if code.count("\n", head, at) + 1 >= min_lines:
                found.append(Block(start, at, code[head:start].lstrip(), code[start + 1:at]))
        previous = at + 1
    return sorted(found)


def reachable(starts: Iterable[str], successors: Callable[[str], Iterable[str]]) -> list[str]:
    """These nodes of a graph and all nodes that they lead to, the nearest first."""
    found = list(starts)
    seen = set(found)
    for node in found:  # grows while it is read
        for other in successors(node):
            if other not in seen:
                seen.add(other)
                found.append(other)
    return found


def report(check: str, problems: list[str], *counts: str) -> int:
    """Prints the problems and a summary, and returns the exit code."""
    summary = ", ".join([*counts, f"{len(problems)} problems"])
    print(*problems, f"{check}: {summary}", sep="\n")
    return 1 if problems else 0
