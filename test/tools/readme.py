#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Checks the documents against the code.

Every block of C++ or Python follows a line <!-- from PATH --> and is part of that file, which CI
builds: its pieces, divided by lines that hold only `// ...`, are whole lines of it, in this order.
A piece may be indented differently, because a block in a list is. Every link to a file of the
repository leads to one, and to a heading that it has, also in the READMEs below test/. The tables
of doc/README.md have each page for users once, and no other. A page for contributors has a link in
that index or in its folder's README. example/README.md lists each example and its README. Each
other block of the README follows a line <!-- run by PATH --> that names its test. Only the
changelog, the upgrade page and the formats name commits and old versions of quorate."""
import functools
import pathlib
import posixpath
import re
import sys
import textwrap
from collections.abc import Iterator

import reference_page
from repository import REFERENCE, ROOT, blank, files_matching, find, pages, report, unique_anchor

INDEX, EXAMPLES = "doc/README.md", "example/README.md"
FOR_CONTRIBUTORS = ("doc/contributing/", "doc/design.md", "include/", "test/")
LINK = re.compile(r"\]\(([^)#:\s]*)(?:#([^)\s]*))?\)")
PROGRAM = (r"^(?: *<!-- from (?P<source>\S+) -->\n+)?"
           r" *```(?:cpp|python)\n(?P<code>(?:.*\n)*?) *```$")
FENCED = re.compile(r"(?m)(?:<!-- run by (?P<test>\S+) -->\n)?"
                    r"^ *```(?P<language>.*)\n(?P<code>(?:.*\n)*?) *```$")
INDENTED = re.compile(r"(?<=\n\n)(?: {4}.*\n)+")
GAP = re.compile(r"(?m)^ *// \.\.\.\n")
MAY_HAVE_HISTORY = files_matching("doc/changelog.md", "doc/upgrading.md", "doc/**/formats/")
# Twelve digits are left to the versions of Go modules, which the speed page names.
COMMIT = r"(?<![\w./-])(?=\d*[a-f])(?=[a-f]*\d)(?:[0-9a-f]{7,10}|[0-9a-f]{40})\b(?!\.\.\.|-)"
# A number such as 0.2 is a version only after these words, and without a unit.
VERSION = (r"(?i)\b(?:quorate|early|late|since|before|versions?|releases?|"
           r"(?:servers?|nodes?|hosts?|releases?)\s+of)\s+0\.(\d+)\b(?!\s*(?:[mµ]?s\b|%))")
OLD_QUORATE = r"(?i)\b(?:old|older|earlier|previous)\s+(?:(?:release|version)s?\s+of\s+)?quorate\b"


def missing_pieces(shown: str, code: str) -> Iterator[str]:
    """The pieces of a block that the code does not have, or not in this order."""
    at = 0
    for piece in GAP.split(shown):
        first, *others = map(re.escape, textwrap.dedent(piece).strip("\n").split("\n"))
        # All lines are indented by the same number of additional blanks.
        lines = [rf"^( *){first}", *(rf"\1{line}" if line else "" for line in others)]
        if found := re.compile("\n".join(lines) + "$", re.M).search(code, at):
            at = found.end()
        else:
            yield piece


def check_blocks(page: str, text: str) -> Iterator[str]:
    for place, block in find(PROGRAM, page, text):
        if not block["source"]:
            yield (f"{place}: nothing builds this block: show a part of a file that is built, and "
                   "name it in a line <!-- from PATH --> above")
        elif not (ROOT / block["source"]).exists():
            yield f"{place}: there is no {block['source']}"
        else:
            for piece in missing_pieces(block["code"], (ROOT / block["source"]).read_text()):
                yield f"{place}: this is not in {block['source']} (any more):\n{piece}"
    plain = [block["code"] for block in FENCED.finditer(text) if block["language"] in ("", "text")]
    for code in plain + INDENTED.findall(FENCED.sub("", text)):
        if re.search(r"(?m)\S;$", code):
            yield f"{page}: this is C++, and its block does not say so:\n{code}"


@functools.cache
def anchors_of(path: pathlib.Path) -> set[str]:
    """The headings of a document, as they appear in a link."""
    anchors: set[str] = set()
    for heading in re.findall(r"(?m)^#+ (.*)$", FENCED.sub("", path.read_text())):
        unique_anchor(re.sub(r"\[([^\]]*)\]\([^)]*\)", r"\1", heading), anchors)
    return anchors


def check_links(page: str, text: str) -> Iterator[str]:
    for target, anchor in LINK.findall(text):
        to = (ROOT / page).parent / target if target else ROOT / page
        if not to.exists():
            yield f"{page}: leads to {target}, which does not exist"
        elif anchor and to.suffix == ".md" and anchor not in anchors_of(to):
            yield f"{page}: leads to {target}#{anchor}, and no heading is named so"


def is_run_by(test: str | None, commands: str) -> bool:
    if not test or not (ROOT / test).is_file():
        return False
    script = (ROOT / test).read_text()
    if test == ".ci/run":  # it has the commands themselves
        return all(line.partition("#")[0].strip() in script.splitlines()
                   for line in commands.splitlines())
    return "README.md" in script


def targets_of(page: str, text: str) -> list[str]:
    """The files to which the links in a part of a page lead, by their paths from the root."""
    return [posixpath.normpath(posixpath.join(posixpath.dirname(page), target))
            for target, _ in LINK.findall(text) if target]


def check_index(texts: dict[str, str]) -> Iterator[str]:
    in_tables = targets_of(INDEX, "\n".join(re.findall(r"(?m)^\|.*$", texts[INDEX])))
    for page in sorted(texts.keys() - {"README.md", INDEX}):
        if page.startswith(FOR_CONTRIBUTORS):
            parents = [INDEX, f"{posixpath.dirname(page)}/README.md"]
        elif page.startswith("example/") and page != EXAMPLES:
            parents = [EXAMPLES]
        else:
            parents = []
        expected = 0 if parents else 1
        if (count := in_tables.count(page)) != expected:
            yield f"{INDEX}: its tables have {page} {count} times, and not {expected}"
        if parents and not any(page in targets_of(parent, texts.get(parent, ""))
                               for parent in parents):
            yield f"{parents[0]}: has no link to {page}"


def check_readme(text: str) -> Iterator[str]:
    for block in FENCED.finditer(text):
        if not (block["language"] in ("cpp", "python") or is_run_by(block["test"], block["code"])):
            yield f"README.md: no test runs this block:\n{block['code']}"


def check_examples(text: str) -> Iterator[str]:
    sources = files_matching("example/*/*.*", "example/tools/*/*.*", "example/programs/*/*.*")
    for name in sorted({posixpath.dirname(path).removeprefix("example/") for path in sources}):
        if f"]({name})" not in text:
            yield f"example/README.md: does not list example/{name}"


def check_history(page: str, text: str) -> Iterator[str]:
    if page in MAY_HAVE_HISTORY:
        return
    header = (ROOT / "include/quorate/version.hpp").read_text()
    minor = int(re.findall(r"#define QUORATE_VERSION (\d+)", header)[0]) // 100
    # Output may show IDs, and a link may say what the upgrade page is about.
    prose = re.sub(r"\[[^\]]*\]\([./\w]*upgrading\.md", blank, FENCED.sub(blank, text))
    old = [(place, match) for place, match in find(VERSION, page, prose) if int(match[1]) < minor]
    for place, match in [*find(COMMIT, page, prose), *find(OLD_QUORATE, page, prose), *old]:
        yield (f"{place}: '{match[0]}' is history: describe the current version, or move the "
               "remark to doc/changelog.md or doc/upgrading.md")


def main() -> int:
    texts = pages()
    problems = [*check_readme(texts["README.md"]), *check_index(texts),
                *check_examples(texts[EXAMPLES])]
    for page, text in texts.items():
        problems += [*check_blocks(page, text), *check_links(page, text),
                     *check_history(page, text)]
    problems += check_links("doc/reference.md", reference_page.full_page())
    for path in sorted(REFERENCE.glob("*.md")):
        problems += check_links(f"doc/reference/{path.name}", FENCED.sub("", path.read_text()))
    for path in files_matching("test/*/README.md", "test/*/*/README.md"):
        problems += check_links(path, FENCED.sub("", (ROOT / path).read_text()))
    count = sum(len(re.findall(PROGRAM, text, re.M)) for text in texts.values())
    if count == 0:
        problems.append("README.md: shows no program")
    return report("readme", problems, f"{count} blocks of code")


if __name__ == "__main__":
    sys.exit(main())
