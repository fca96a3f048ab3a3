#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Every citation leads somewhere.

A comment cites a rule by its name, `(rule: own-term-commits)`, and a case by its number, Z35; what
else belongs there stands behind the name, `(rule: outsiders-campaign; Z60)`. This fails on

 - a rule without an entry in doc/contributing/rules.md, and an entry that no header or no test
   cites: a search for `rule: its-name` leads from the page to both;
 - a citation in another form, which a search would miss;
 - a case without a line in test/mutants/cases.txt;
 - a file, or a name in a file, that either names in backticks and that is not there;
 - DESIGN, a paper that no reader of the code has."""
import re
import sys

from repository import report, source_files, without_comments

RULES, CASES = "doc/contributing/rules.md", "test/mutants/cases.txt"
NOT_READ = ("test/fuzz/corpus/", "test/tools/citations.py")   # no text; explains what it looks for
BEFORE_PATHS = ("", "include/quorate/", "test/")              # what a path on the pages leaves out

PATH = r"`((?:[\w.]+/)*\w+\.(?:hpp|cpp|txt|py|md))`"
NAME = r"`([A-Za-z_]\w*)`"


def read_all():
    """name -> text of every file that people read."""
    return {name: "" if name.startswith(NOT_READ) else p.read_text(errors="replace")
            for name, p in source_files().items()}


def matches(pattern, files):
    """(match, "file:line") of each place where the pattern occurs."""
    for name, text in files.items():
        for match in re.finditer(pattern, text):
            yield match, f"{name}:{text.count(chr(10), 0, match.start()) + 1}"


def check_once(page, names, problems):
    for name in sorted({n for n in names if names.count(n) > 1}):
        problems.append(f"{page}: {name} is there twice")


def check_rules(files, problems):
    known = re.findall(r"(?m)^### ([\w-]+)$", files[RULES])
    check_once(RULES, known, problems)
    for match, place in matches(r"(?i)\(rules?:.?[\w-]*", files):
        if not re.match(r"\(rule: [\w-]+$", match.group(0)):
            problems.append(f"{place}: write (rule: its-name), one rule, on one line")
    cited = [(match.group(1), place) for match, place in matches(r"\(rule: ([\w-]+)", files)]
    linked = [(match.group(1), place) for match, place in matches(r"rules\.md#([\w-]+)", files)]
    for name, place in cited + linked:
        if name not in known:
            problems.append(f"{place}: {RULES} has no rule {name}")
    for name in known:
        for kind in ("include/", "test/"):
            if not any(n == name and place.startswith(kind) for n, place in cited):
                problems.append(f"{RULES}: nothing in {kind} cites {name}")
    return len(known)


def check_cases(files, problems):
    known = re.findall(r"(?m)^(Z\d+[a-z]?) ", files[CASES])
    check_once(CASES, known, problems)
    for match, place in matches(r"\bZ\d{2,}[a-z]?\b", files):
        if match.group(0) not in known:
            problems.append(f"{place}: {CASES} has no {match.group(0)}")
    return len(known)


def check_no_design(files, problems):
    for _, place in matches(r"\bDESIGN\b", files):
        problems.append(f"{place}: cite a rule of {RULES}, not DESIGN")


def text_of(path, files):
    return next((files[start + path] for start in BEFORE_PATHS if start + path in files), None)


def stands_in(name, path, text):
    """In C++ a comment does not count, and in a test the name is that of a case or a helper."""
    if path.endswith((".hpp", ".cpp")):
        text = without_comments(text)
    return re.search(rf"\b{name}\b", text)


def check_places(page, files, problems):
    """The names in parentheses behind a file stand in that file; other names stand somewhere."""
    pages = {page: files[page]}
    for match, place in matches(rf"{PATH}(?:\s+\(((?:{NAME}(?:,\s+)?)+)\))?", pages):
        there = text_of(match.group(1), files)
        if there is None:
            problems.append(f"{place}: there is no {match.group(1)}")
            continue
        for name in re.findall(NAME, match.group(2) or ""):
            if not stands_in(name, match.group(1), there):
                problems.append(f"{place}: {match.group(1)} has no {name} (any more)")
    others = "\n".join(without_comments(text) if name.endswith((".hpp", ".cpp")) else text
                       for name, text in files.items() if not name.startswith("doc/"))
    words = set(re.findall(r"\w+", others))
    for match, place in matches(NAME, pages):
        if match.group(1) not in words:
            problems.append(f"{place}: nothing has the name {match.group(1)} (any more)")


def main():
    files, problems = read_all(), []
    rules = check_rules(files, problems)
    cases = check_cases(files, problems)
    check_no_design(files, problems)
    for page in (RULES, CASES):
        check_places(page, files, problems)
    return report("citations", problems, f"{rules} rules", f"{cases} cases")


if __name__ == "__main__":
    sys.exit(main())
