# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Reads public_names.txt, the list of supported names. Its head describes its form."""
import dataclasses
import re
import sys

from repository import ROOT, direct_includes, find, header_texts, reachable

LIST = ROOT / "test/tools/public_names.txt"

# An entry with the lines that continue it, or any other line that is no comment.
ENTRY = r"^(?!#).*\S.*(?:\n {5,}\S.*)*"
TOPIC = re.compile(r"\[(.+)\]")
HEADER = re.compile(r"([\w/]+\.hpp)(?:: (.+))?")
NAME = re.compile(r" {4}(\w+(?:::\w+)*)(?:: (.+))?")
MEMBER = re.compile(r" {4}\.([^:]+): (.+)")


@dataclasses.dataclass
class Header:
    path: str  # as in an #include
    topic: str
    description: str
    # name without `quorate::` -> description; empty if the comment of the name is to be used
    names: dict[str, str] = dataclasses.field(default_factory=dict)
    # name -> member -> description
    members: dict[str, dict[str, str]] = dataclasses.field(default_factory=dict)
    # member -> description, for all classes of the topic
    common_members: dict[str, str] = dataclasses.field(default_factory=dict)


def read() -> dict[str, Header]:
    """The headers by their paths, in the order of the list. Exits if the list is malformed."""
    headers: dict[str, Header] = {}
    topic, header = "", None
    common: dict[str, str] = {}
    members: dict[str, str] | None = None  # of the last name or topic
    for place, entry in find(ENTRY, LIST.name, LIST.read_text()):
        line = re.sub(r"\s*\n\s*", " ", entry[0]).rstrip()
        if match := TOPIC.fullmatch(line):
            topic, header = match[1], None
            members = common = {}
        elif topic and (match := HEADER.fullmatch(line)):
            if match[1] in headers:
                sys.exit(f"{place}: {match[1]} is listed twice")
            if match[1] not in header_texts():
                sys.exit(f"{place}: there is no header {match[1]}")
            header = headers[match[1]] = Header(match[1], topic, match[2] or "")
            header.common_members, members = common, None
        elif header and (match := NAME.fullmatch(line)):
            if match[1] in header.names:
                sys.exit(f"{place}: {match[1]} is listed twice under {header.path}")
            header.names[match[1]] = match[2] or ""
            members = header.members[match[1]] = {}
        elif members is not None and (match := MEMBER.fullmatch(line)):
            if match[1] in members:
                sys.exit(f"{place}: .{match[1]} is listed twice")
            members[match[1]] = match[2]
        else:
            sys.exit(f"{place}: expected a [heading], a header below a heading, or a name below a "
                     "header or a `.member: description` below a name, indented by four spaces")
    return headers


def with_includes(path: str) -> list[str]:
    """A header and all headers of the library that it includes, the nearest first."""
    return reachable([path], direct_includes)
