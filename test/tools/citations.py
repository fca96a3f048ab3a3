#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Every citation leads somewhere.

A comment cites a rule by its name, `(rule: own-term-commits)`, and a case by its number, Z35; what
else belongs there follows the name, `(rule: outsiders-campaign; Z60)`. This fails on

 - a rule without an entry in doc/contributing/rules/, and an entry that no header or no test
   cites: a search for `rule: its-name` leads from the page to both;
 - a citation in another form, which a search would miss;
 - a case without a line in test/mutants/cases.txt;
 - a file, or a name in a file, that a rule or a case names in backticks and that is not there;
 - a path in test/ that a page, a comment or a script names, and that is not there;
 - a page that the code names, and that is not there;
 - a message that names a page, unless test/tools/message_topics.txt has its topic, and that is
   still a heading of the page;
 - DESIGN, a paper that no reader of the code has."""
import functools
import re
import sys
from collections.abc import Iterator

from readme import anchors_of
from repository import (COMMENT_OR_LITERAL, ROOT, files_matching, find, report, source_files,
                        without_comments)

RULES, CASES = "doc/contributing/rules/", "test/mutants/cases.txt"
TOPICS = "test/tools/message_topics.txt"
# The first two are no text, and the last explains what it looks for.
NOT_READ = files_matching("doc/pictures/*.png", "test/fuzz/corpus/", "test/tools/citations.py")
# These name paths of other commits.
HISTORICAL = files_matching("test/released/", "test/data/")
BEFORE_PATHS = ("", "include/quorate/", "test/")              # what a path on the pages leaves out

PATH = r"`((?:[\w.]+/)*\w+\.(?:hpp|cpp|txt|py|md))`"
NAME = r"`([A-Za-z_]\w*)`"
# A path from the root. One that continues with a variable or a wildcard counts up to its folder.
TEST_PATH = r"(test/(?<![\w/.:-]test/)(?:[\w.-]+/)*(?:[\w.-]*\w(?![\w.-]*[\w*{$<%]))?)"
PAGE = r"(?<![\w/])(doc/[\w/]+\.md(?:#[\w-]+)?)"

Files = dict[str, str]  # texts by their paths from the root


def find_all(pattern: str, files: Files) -> list[tuple[str, str]]:
    """The place and the first group of each match."""
    return [(place, match[1]) for name, text in files.items()
            for place, match in find(pattern, name, text)]


def check_entries(page: str, known: list[str], cited: list[tuple[str, str]]) -> Iterator[str]:
    """The page has each entry once, and each one that is cited."""
    yield from (f"{page}: {name} is there twice" for at, name in enumerate(known)
                if name in known[:at])
    yield from (f"{place}: {page} has no {name}" for place, name in cited if name not in known)


def rule_pages(files: Files) -> list[str]:
    return [name for name in files if name.startswith(RULES)]


def defined_rules(files: Files) -> list[str]:
    return [rule for page in rule_pages(files)
            for rule in re.findall(r"(?m)^### ([\w-]+)$", files[page])]


def check_rules(rules: list[str], files: Files) -> Iterator[str]:
    for place, citation in find_all(r"(\((?i:rules?):.?[\w-]*)", files):
        if not re.fullmatch(r"\(rule: [\w-]+", citation):
            yield f"{place}: write (rule: its-name), one rule, on one line"
    cited = find_all(r"\(rule: ([\w-]+)", files)
    yield from check_entries(RULES, rules, cited)
    for folders in (("include/", "example/"), ("test/",)):
        here = {name for place, name in cited if place.startswith(folders)}
        yield from (f"{RULES}: nothing in {folders[0]} cites {name}" for name in rules
                    if name not in here)
    for place, _ in find_all(r"\b(DESIGN)\b", files):
        yield f"{place}: cite a rule of {RULES}, not DESIGN"


def check_names(files: Files) -> Iterator[str]:
    """A name in parentheses after a file is in that file, and any other name is somewhere outside
    doc/. Comments in C++ do not count."""
    @functools.cache
    def words(name: str) -> set[str]:
        text = without_comments(files[name]) if name.endswith((".hpp", ".cpp")) else files[name]
        return set(re.findall(r"\w+", text))

    # CASES does not count, or else it would vouch for its own names.
    code = [name for name in files if not name.startswith("doc/") and name != CASES]
    found: set[str] = set()
    for page in (*rule_pages(files), CASES):
        for place, match in find(rf"{PATH}(?:\s+\(((?:{NAME}(?:,\s+)?)+)\))?", page, files[page]):
            paths = [start + match[1] for start in BEFORE_PATHS if start + match[1] in files]
            if not paths:
                yield f"{place}: there is no {match[1]}"
                continue
            for name in re.findall(NAME, match[2] or ""):
                found.add(name)
                if name not in words(paths[0]):
                    yield f"{place}: {match[1]} has no {name} (any more)"
        for place, match in find(NAME, page, files[page]):
            word = match[1]
            if word not in found and not any(word in files[n] and word in words(n) for n in code):
                yield f"{place}: nothing has the name {word} (any more)"


def check_paths(files: Files) -> Iterator[str]:
    current = {name: text for name, text in files.items() if name not in HISTORICAL}
    for place, path in find_all(TEST_PATH, current):
        is_example = any(word.isupper() for word in path.split("/"))  # such as NAME
        if not is_example and not (ROOT / path).exists():
            yield f"{place}: there is no {path}"


def is_in_manual(link: str) -> bool:
    page, _, anchor = link.partition("#")
    return (ROOT / page).is_file() and (not anchor or anchor in anchors_of(ROOT / page))


def check_pages(files: Files, table: str) -> Iterator[str]:
    """Each line of the table has a heading, and the files whose messages send readers there."""
    code = {name: text for name, text in files.items()
            if name.startswith(("include/", "example/")) and ".md" in text}
    rows = [line.split() for line in table.splitlines() if line.startswith("doc/")]
    for place, link in [*find_all(PAGE, code), *((TOPICS, row[0]) for row in rows)]:
        if not is_in_manual(link):
            yield f"{place}: there is no {link}; name the page that has this topic now"
    listed = {(name, link.partition("#")[0]) for link, *names in rows for name in names}
    named = {(name.removeprefix("include/quorate/"), link)
             for name, text in code.items() if name.endswith((".hpp", ".cpp"))
             for part in COMMENT_OR_LITERAL.finditer(text) if not part[0].startswith("/")
             for link in re.findall(PAGE, part[0]) if "#" not in link}
    for name, page in sorted(named - listed):
        yield f"{name}: a message names {page}; add the heading of its topic to {TOPICS}"
    for name, page in sorted(listed - named):
        yield f"{TOPICS}: no message of {name} names {page}"


def main() -> int:
    files = {name: "" if name in NOT_READ else path.read_text(errors="replace")
             for name, path in source_files().items()}
    rules = defined_rules(files)
    cases = re.findall(r"(?m)^(Z\d+[a-z]?) ", files[CASES])
    problems = [*check_rules(rules, files),
                *check_entries(CASES, cases, find_all(r"\b(Z\d{2,}[a-z]?)\b", files)),
                *check_names(files), *check_paths(files), *check_pages(files, files[TOPICS])]
    return report("citations", problems, f"{len(rules)} rules", f"{len(cases)} cases")


if __name__ == "__main__":
    sys.exit(main())
