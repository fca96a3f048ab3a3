#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Checks public_names.txt, the list of supported headers and names: what a user may name is a
decision. Fails on

 - a listed header that does not exist, and a listed name that its header does not provide;
 - a name of namespace quorate itself that is not listed under its header;
 - any other name outside the namespace of its folder, or the one that FAMILIES gives its header;
 - a header that the README or a page of doc/ includes, and that is not listed."""
import functools
import re
import sys
from collections.abc import Iterator

import supported
from layers import FORMER
from repository import DIRECTIVE, ROOT, header_texts, pages, report, without_comments
from supported import LIST

FORWARD_DECLARATIONS = "quorate/fwd.hpp"  # its names are listed where they are defined
DECLARES_HOSTS = "quorate/service/admin/make_host_handle.hpp"
# A header as a program includes it, also in prose. A path from the root of the repository, such as
# a link to the source, tells nobody to include the file.
INCLUDE_PATH = re.compile(r"(?<![\w/])quorate/[\w/]+\.hpp")
ABI = "v1"  # the inline namespace of version.hpp
# A header of the root has its namespace in the plural: for the alternatives of a variant, and for
# what a contract needs to be stated and its models share.
FAMILIES = {"quorate/message.hpp": "messages", "quorate/codec.hpp": "codecs",
            "quorate/entry.hpp": "codecs",
            "quorate/entry_run.hpp": "codecs", "quorate/time.hpp": "clocks",
            "quorate/log_store.hpp": "log_stores", "quorate/transport.hpp": "transports",
            "quorate/snapshot_store.hpp": "snapshot_stores",
            "quorate/quorum_kind.hpp": "quorums", "quorate/quorum_system.hpp": "quorums",
            "quorate/node/until.hpp": "until", "quorate/node/office.hpp": "until",
            "quorate/node/retry.hpp": "retries", "quorate/node/session.hpp": "retries",
            "quorate/node/rehearsal.hpp": "rehearsals",
            "quorate/node/announced_address.hpp": "announcements",
            "quorate/node/options.hpp": "option_checks",
            "quorate/known_types.hpp": "levels",
            "quorate/state_machine.hpp": "machines", "quorate/observer.hpp": "events"}

TOKEN = re.compile(r"[A-Za-z_]\w*|\d[\w'.]*|::|&&|\|\||<=>|<<|->|[^\s\w]")
CLOSING = {"(": ")", "[": "]", "{": "}"}


def tokens_of(text: str) -> list[str]:
    return TOKEN.findall(DIRECTIVE.sub("", without_comments(text)))


def behind(tokens: list[str], at: int) -> int:
    """The position behind the bracket that opens at `at`."""
    closing, depth = CLOSING[tokens[at]], 0
    for i in range(at, len(tokens)):
        depth += (tokens[i] == tokens[at]) - (tokens[i] == closing)
        if depth == 0:
            return i + 1
    raise ValueError(f"no {closing}")


def behind_angle(tokens: list[str], at: int) -> int:
    """The position behind the `<` at `at` and what it opens."""
    depth = 0
    while at < len(tokens):
        if tokens[at] in CLOSING:
            at = behind(tokens, at)
            continue
        depth += {"<": 1, ">": -1}.get(tokens[at], 0)
        at += 1
        if depth == 0:
            return at
    raise ValueError("no >")


def behind_constraint(tokens: list[str], at: int) -> int:
    """The position behind a requires clause; `at` is behind the word."""
    while True:
        if tokens[at] == "requires":
            at += 1
            if tokens[at] == "(":
                at = behind(tokens, at)
            at = behind(tokens, at)
        elif tokens[at] == "(":
            at = behind(tokens, at)
        else:
            while re.match(r"[A-Za-z_]|::|!", tokens[at]):
                at += 1
                if tokens[at] == "<":
                    at = behind_angle(tokens, at)
                if tokens[at] == "(":
                    at = behind(tokens, at)
                if tokens[at] != "::" and tokens[at - 1] != "::":
                    break
        if tokens[at] not in ("&&", "||"):
            return at
        at += 1


def head_of(tokens: list[str], at: int) -> tuple[list[str], int]:
    """The words of the declaration that begins at `at`, without what brackets hold, and the
    position behind it."""
    head = []
    while tokens[at] != ";":
        if tokens[at] == "template":
            at = behind_angle(tokens, at + 1)
        elif tokens[at] == "requires":
            at = behind_constraint(tokens, at + 1)
        elif (tokens[at] == "<" and head and re.match(r"[A-Za-z_]", head[-1])
              and head[-1] != "operator"):
            at = behind_angle(tokens, at)
            head.append("<>")
        elif tokens[at] in CLOSING:
            head.append(tokens[at])
            is_body = tokens[at] == "{" and "=" not in head
            at = behind(tokens, at)
            if is_body and tokens[at] != ";":
                return head, at
        else:
            head.append(tokens[at])
            at += 1
    return head, at + 1


def name_of(head: list[str]) -> str | None:
    """What a declaration declares; nothing for a specialization, an operator, a static_assert, and
    the definition of a member."""
    if not head or "operator" in head or head[0] in ("static_assert", "extern"):
        return None
    if "concept" in head:
        return head[head.index("concept") + 1]
    if head[0] == "using":
        return head[1] if "=" in head else head[-1] if "::" in head else None
    if head[0] in ("class", "struct", "union", "enum"):
        at = 2 if head[1] in ("class", "struct") else 1
        return None if at + 1 < len(head) and head[at + 1] == "<>" else head[at]
    for at, word in enumerate(head[1:], 1):
        if word in ("(", "{", "=") and re.match(r"(?!decltype$)[A-Za-z_]", head[at - 1]):
            return None if at > 1 and head[at - 2] == "::" else head[at - 1]
    return head[-1] if re.match(r"[A-Za-z_]", head[-1]) else None


def declared(tokens: list[str], at: int = 0,
             space: tuple[str, ...] = ()) -> Iterator[tuple[tuple[str, ...], str]]:
    """(namespace, name) of each declaration at namespace scope."""
    while at < len(tokens) and tokens[at] != "}":
        if tokens[at] == "namespace" and tokens[at + 2] == "=":
            at = tokens.index(";", at) + 1  # another name of a namespace
        elif tokens[at] == "namespace" or tokens[at:at + 2] == ["inline", "namespace"]:
            opening = tokens.index("{", at)
            names = [t for t in tokens[at:opening] if t not in ("namespace", "inline", "::", ABI)]
            yield from declared(tokens, opening + 1, (*space, *names))
            at = behind(tokens, opening)
        else:
            head, at = head_of(tokens, at)
            if name := name_of(head):
                yield space, name


@functools.cache
def declared_in(header: str) -> list[tuple[tuple[str, ...], str]]:
    return list(declared(tokens_of(header_texts()[header])))


def read_headers() -> tuple[dict[str, list[str]], list[str]]:
    """({header: its names in namespace quorate itself}, the names in a wrong namespace)."""
    found, misplaced = {}, []
    for header in header_texts():
        folder = FAMILIES.get(header) or (header.split("/")[1] if header.count("/") > 1 else None)
        if header.removeprefix("quorate/").removesuffix(".hpp") in FORMER:
            continue  # names that nobody should write any more
        for space, name in declared_in(header):
            if space == ("quorate",):
                found.setdefault(header, set()).add(name)
            elif space[:2] != ("quorate", folder) and header != DECLARES_HOSTS:
                misplaced.append(f"{header}: {'::'.join((*space, name))} is in the namespace of "
                                 "another folder")
    return {header: sorted(names) for header, names in found.items()}, misplaced


def check_listed_exist(listed: dict[str, supported.Header]) -> Iterator[str]:
    for path, header in listed.items():
        if path not in header_texts():
            yield f"{LIST.name}: there is no header {path}"
            continue
        provided = {"::".join((*space[1:], name))
                    for file in supported.with_includes(path) for space, name in declared_in(file)}
        for name in header.names:
            if name not in provided:
                yield f"{LIST.name}: {path} does not provide {name}"


def check_public_are_listed(listed: dict[str, supported.Header],
                            public: dict[str, list[str]]) -> Iterator[str]:
    anywhere = {name for header in listed.values() for name in header.names}
    for path, names in public.items():
        here = listed[path].names if path in listed else {}
        for name in names:
            if name not in (anywhere if path == FORWARD_DECLARATIONS else here):
                yield (f"{path}: quorate::{name} is not in {LIST.name}: list it if users need it, "
                       "or else move it to the namespace of its folder")


def check_pages(listed: dict[str, supported.Header]) -> Iterator[str]:
    for page in pages():
        for number, line in enumerate(page.read_text().splitlines(), 1):
            for path in INCLUDE_PATH.findall(line):
                if path not in listed:
                    yield (f"{page.relative_to(ROOT)}:{number}: {path} is not in {LIST.name}: show "
                           "a supported header, or list this one")


def main() -> int:
    listed = supported.read()
    public, misplaced = read_headers()
    problems = [*check_listed_exist(listed), *check_public_are_listed(listed, public), *misplaced,
                *check_pages(listed)]
    count = len({name for header in listed.values() for name in header.names})
    return report("names", problems, f"{count} supported ones in {len(listed)} headers")


if __name__ == "__main__":
    sys.exit(main())
