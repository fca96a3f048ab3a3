#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""The rules of style that a machine can check: a rule without a check is a wish.

Headers have no limit on their length: code is split where it has two jobs, not to meet a number."""
import pathlib
import re
import sys
from collections.abc import Iterator

from repository import (LIST_PAGES, ROOT, blocks, code_of, files_matching, find, interpreter_of,
                        report, source_files, without_comments)
from structure import Ban, asserting_headers, exempt_from

LICENSE = ("// Copyright (c) 2026 the quorate authors.\n"
           "// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)\n")
LINE_COLUMNS_MAX = 100
SOURCE_LINES_MAX = 700  # tests and examples
FUNCTION_LINES_MAX = 70
TABLE_ROW = r"\s*case [\w:]+: return\s*;"  # maps a value to a text; it adds nothing to follow
# Besides C++ files and scripts, these have their columns checked.
TRACES = files_matching("test/protocol/scripts/*.txt")
OTHER_FILES = TRACES | files_matching("**/*.md", "**/*.cmake", "**/CMakeLists.txt", "**/Jamfile")
NOT_READ = (files_matching("test/fuzz/corpus/", "doc/reference/",
                           "test/released/surface/types.hpp")  # generated
            - {path.relative_to(ROOT).as_posix() for path in LIST_PAGES})
WITHOUT_LICENSE = files_matching("test/compile/must_not_compile/")
WITHOUT_GUARD = files_matching("include/quorate/detail/push.hpp", "include/quorate/detail/pop.hpp")
[TEST_MAIN] = files_matching("test/main.cpp")
# What a page cannot wrap: a fenced block, a row of a table, a link on a line of its own.
UNWRAPPABLE = re.compile(r"(?m)^ *(```(.*\n)+? *```.*|\|.*|([-*] )?!?\[[^\]\n]*\]\(\S*\)[.,:]?)$")
# What precedes braces that are not the body of a function, although it may have parentheses.
OTHER_HEAD = re.compile(r"^(else|if|for|while|switch|do|try|catch|namespace|enum|extern)\b"
                        r"|(^|>\s*)(class|struct|union)\s+[\w:]+(\s*<.*>)?(\s+final)?"
                        r"\s*(:[^:].*)?$", re.S)

# The following tables map a pattern to the reason why it is banned. This one is for all C++ files,
# including their comments.
BANNED_TEXT = {
    r"\t": "a tab",
    r"\n(?<=[^\S\n]\n)": "a blank at the end of the line",
    r"\b(TODO|FIXME|XXX|HACK)\b": "unfinished work does not land",
}
# For the code of the library.
BANNED = {
    r"\b(std::any|any_completion_handler|typeid|dynamic_cast)\b":
        "parts are composed at compile time",
    r"\b(stable_sort|stable_partition|inplace_merge)\b":
        "clang 19 warns of a function that libstdc++ 12 calls for it",
    r"\bnamespace\s*\{": "an unnamed namespace in a header breaks the one-definition rule",
    r"^static\b": "a static function in a header breaks the one-definition rule",
    r"^(const|constexpr) [^()\n]*[={][^()\n]*;":
        "a constant at namespace scope is inline constexpr",
    r"^using namespace\b": "not in a header",
    r"^namespace quorate(?!::inline v1\b)": "it is namespace quorate::inline v1 (version.hpp)",
    r"#\s*pragma\s+once": "guards come from the path",
    r"\b__COUNTER__\b": "differs between translation units",
    r"\bstd::((uniform|normal|bernoulli|exponential|geometric|poisson)_\w*distribution|shuffle)\b":
        "differs between standard libraries, so a seed would not replay",
}
# For the code of the library, except where structure.py allows it.
BANNED_BY_DEFAULT = {
    Ban.VIRTUAL: {r"\bvirtual\b": "parts are composed at compile time"},
    Ban.TYPE_ERASURE: {
        r"\bstd::(move_only_)?function\b": "parts are composed at compile time",
        r"\bany_io_executor\b": "the executor is a policy",
        r"\bshared_ptr\b": "its control block is a vtable: move, or count intrusively"},
    # Time, threads and chance come from policies. The following would escape the simulator.
    Ban.TIMERS: {r"\bsteady_timer\b": "timers come from the clock policy"},
    Ban.THREADS: {r"\b(thread_pool\b(?!::executor_type|.hpp|`)|system_executor\b"
                  r"|std::j?thread\b(?!::))": "the library owns no thread"},
    Ban.SLEEP: {r"\bsleep_(for|until)\b": "nothing sleeps"},
    Ban.REAL_TIME: {r"_clock::now\s*\(": "time comes from the clock policy"},
    Ban.ENTROPY: {r"\brandom_device\b": "chance comes from the entropy policy"},
    Ban.UNORDERED: {r"\bstd::unordered_\w+": "its order differs between standard libraries"},
}


def check_banned(name: str, text: str, banned: dict[str, str]) -> Iterator[str]:
    for pattern, why in banned.items():
        for place, match in find(pattern, name, text):
            yield f"{place}: {match[0]!r}: {why}"


def check_columns(name: str, text: str) -> Iterator[str]:
    for number, line in enumerate(text.split("\n"), start=1):
        if len(line) > LINE_COLUMNS_MAX:
            yield f"{name}:{number}: {len(line)} columns, at most {LINE_COLUMNS_MAX}"


def check_functions(name: str, code: str) -> Iterator[str]:
    # A suite is a namespace, and not the head of what follows.
    code = re.sub(r"\nBOOST_AUTO_TEST_SUITE.*", "\n", code)
    for block in blocks(code, FUNCTION_LINES_MAX):
        lines = (block.head + block.body).split("\n")
        if len(lines) <= FUNCTION_LINES_MAX or "(" not in block.head:
            continue
        rows = sum(bool(re.fullmatch(TABLE_ROW, line)) for line in lines)
        if len(lines) - rows > FUNCTION_LINES_MAX and not OTHER_HEAD.search(block.head):
            first = code.count("\n", 0, block.start - len(block.head)) + 1
            yield f"{name}:{first}: a function of {len(lines)} lines, at most {FUNCTION_LINES_MAX}"


def first_body(code: str) -> str:
    """The body of the first declaration of the code; empty if that has none."""
    for block in blocks(code):
        before = code[:block.start]
        if before.count("(") == before.count(")"):  # or else it is a default argument
            return "" if ";" in before else block.body
    return ""


def check_preconditions(name: str, text: str) -> Iterator[str]:
    """The function that follows a comment with a precondition must have an assertion."""
    for place, comment in find(r"(?i)//.*\bprecondition.*", name, text):
        if not re.search(r"\bassert\(", first_body(code_of(text)[comment.end():])):
            yield f"{place}: a precondition without an assertion in its function"


def check_directives(name: str, text: str) -> Iterator[str]:
    guard = re.sub(r"[^A-Z0-9]", "_", name.removeprefix("include/").upper())
    lines = text.splitlines()
    if name in WITHOUT_GUARD:
        return
    if lines[2:4] != [f"#ifndef {guard}", f"#define {guard}"] or lines[-1] != "#endif":
        yield f"{name}:3: the guard is {guard}, follows the license, and ends with a bare #endif"
    defined = set(re.findall(r"\n *#\s*define\s+(\w+)", text)) - {guard}
    removed = set(re.findall(r"\n *#\s*undef\s+(\w+)", text))
    if name.removeprefix("include/") not in exempt_from(Ban.MACROS):
        for macro in sorted(defined - removed):
            yield f"{name}: leaves the macro {macro} defined"


def check_header(name: str, text: str) -> Iterator[str]:
    yield from check_directives(name, text)
    yield from check_banned(name, text, {"(?i)mutant": "known bugs are in test/mutants/table.txt"})
    code, header = without_comments(text), name.removeprefix("include/")
    if header in asserting_headers():
        yield from check_preconditions(name, text)
    yield from check_banned(name, code, BANNED)
    for ban, patterns in BANNED_BY_DEFAULT.items():
        if header not in exempt_from(ban):
            yield from check_banned(name, code, patterns)


def check_cpp(name: str, text: str) -> Iterator[str]:
    if not text.startswith(LICENSE) and name not in WITHOUT_LICENSE:
        yield f"{name}:1: the first two lines are the license, as in the other files"
    yield from check_columns(name, text)
    yield from check_banned(name, text + "\n", BANNED_TEXT)
    yield from check_functions(name, code_of(text))
    if name.startswith("include/"):
        yield from check_header(name, text)
        return
    if (count := len(text.splitlines())) > SOURCE_LINES_MAX:
        yield f"{name}: {count} lines, at most {SOURCE_LINES_MAX}"
    if name != TEST_MAIN and re.search(r"#\s*include\s*<boost/test/included/", text):
        yield f"{name}: only {TEST_MAIN} includes the included Boost.Test (it takes 10 s)"


def check_other(name: str, path: pathlib.Path) -> Iterator[str]:
    """The columns of pages, scripts and build files; nothing wraps these for us."""
    text = path.read_text()
    if path.suffix == ".md":
        text = UNWRAPPABLE.sub(lambda match: "\n" * match[0].count("\n"), text)
    elif name in TRACES:
        text = re.sub(r"(?m)^(?!#).*", "", text)  # only comments count: a trace is as it is
    return check_columns(name, text)


def main() -> int:
    problems, count = [], 0
    for name, path in source_files().items():
        if name in NOT_READ:
            continue
        if path.suffix in (".hpp", ".cpp"):
            problems += check_cpp(name, path.read_text())
        elif name in OTHER_FILES or interpreter_of(name):
            problems += check_other(name, path)
        else:
            continue
        count += 1
    return report("tidy", problems, f"{count} files")


if __name__ == "__main__":
    sys.exit(main())
