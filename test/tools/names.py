#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Checks public_names.txt, because what a user may name is a decision. Fails on

 - a public header that is not listed, and a listed one below detail/;
 - a listed name that its header does not provide;
 - a name of namespace quorate itself that is not listed under its header;
 - an internal header that the README or a page of doc/ includes."""
import functools
import re
import sys
from collections.abc import Iterator

import supported
from repository import (blocks, code_of, find, header_texts, headers_matching, is_public, pages,
                        report)
from supported import LIST

# Their names are listed where they are defined.
FORWARD_DECLARATIONS = headers_matching("fwd.hpp quorums/detail/is_shipped.hpp")
# A header as a program includes it, also in prose. A path from the root of the repository, such as
# a link to the source, tells nobody to include the file.
INCLUDE_PATH = r"(?<![\w/])quorate/(?!example/)[\w/]+\.hpp"
PUBLIC = re.compile(r"quorate::(\w+)")

# At namespace scope, clang-format starts a statement in the first column and indents the rest. Only
# a template head, and sometimes a return type, are apart from the name; they declare nothing.
STATEMENT = re.compile(r"(?m)^[\w:\[].*(?:\n .*)*")
NO_NAME = re.compile(r"(template|static_assert|extern|using enum|(inline |using )?namespace)\b"
                     r"|\w+:\s|[^({]*\boperator\b")  # also labels, such as public:, and operators
IGNORED = re.compile(r"\[\[(?s:.*?)\]\] ?|\b(alignas|decltype)\(.*?\) ?")
AFTER_KEYWORD = re.compile(r"(?:enum )?(?:class|struct|union|enum|concept|using)\s+(\w+)(<?)")
USING_DECLARATION = re.compile(r"using [^=;]*::(\w+);")
TEMPLATE_ARGUMENTS = re.compile(r"<[^<>]*>")


def name_of(code: str) -> str:
    """The name in a declaration; empty for a specialization, an operator or a member definition."""
    for statement in STATEMENT.findall(IGNORED.sub("", code)):
        if NO_NAME.match(statement):
            continue
        if match := USING_DECLARATION.match(statement):
            return match[1]
        if match := AFTER_KEYWORD.match(statement):
            return "" if match[2] else match[1]
        while TEMPLATE_ARGUMENTS.search(statement):  # they may contain parentheses
            statement = TEMPLATE_ARGUMENTS.sub("@", statement)
        if match := re.search(r"([\w:@]+)\s*[({\[=;]", statement):  # a function or a variable
            return match[1] if match[1].isidentifier() else ""
    return ""


@functools.cache
def declared_in(header: str) -> list[str]:
    """The qualified names that a header declares at namespace scope."""
    code = code_of(header_texts()[header]).replace("::inline v1", "")  # see version.hpp
    namespaces = [block for block in blocks(code) if re.match("(inline )?namespace ", block.head)]
    found = []
    for statement in STATEMENT.finditer(code):
        if name := name_of(statement[0]):
            around = [space.head.split()[-1] for space in namespaces
                      if space.start < statement.start() < space.end]
            found.append("::".join([*around, name]))
    return found


def public_names() -> dict[str, set[str]]:
    """The names of namespace quorate itself, by the headers that declare any."""
    found: dict[str, set[str]] = {}
    for header in header_texts():
        for name in declared_in(header):
            if match := PUBLIC.fullmatch(name):
                found.setdefault(header, set()).add(match[1])
    return found


def check_provided(listed: dict[str, supported.Header]) -> Iterator[str]:
    for path, header in listed.items():
        provided = {name for file in supported.with_includes(path) for name in declared_in(file)}
        for name in header.names:
            if f"quorate::{name}" not in provided:
                yield f"{LIST.name}: {path} does not provide {name}"


def check_public_are_listed(listed: dict[str, supported.Header]) -> Iterator[str]:
    anywhere = {name for header in listed.values() for name in header.names}
    for path, names in public_names().items():
        here = listed[path].names if path in listed else {}
        for name in sorted(names.difference(anywhere if path in FORWARD_DECLARATIONS else here)):
            yield (f"{path}: quorate::{name} is not in {LIST.name}: list it if users need it, "
                   "or else move it to the namespace of its folder")


def check_paths(listed: dict[str, supported.Header]) -> Iterator[str]:
    for header in header_texts():
        if is_public(header) != (header in listed):
            yield f"{header}: {LIST.name} lists exactly the headers outside detail/"


def check_pages(listed: dict[str, supported.Header]) -> Iterator[str]:
    for page, text in pages().items():
        if page == "doc/changelog.md":  # it names the headers that are gone
            continue
        for place, path in find(INCLUDE_PATH, page, text):
            if path[0] not in listed:
                yield f"{place}: {path[0]} is no public header"


def main() -> int:
    listed = supported.read()
    problems = [*check_paths(listed), *check_provided(listed), *check_public_are_listed(listed),
                *check_pages(listed)]
    count = len({name for header in listed.values() for name in header.names})
    return report("names", problems, f"{count} supported ones in {len(listed)} headers")


if __name__ == "__main__":
    sys.exit(main())
