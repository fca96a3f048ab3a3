# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Writes the pages of doc/reference/: one for each header that has names in
test/tools/public_names.txt, and an index. The site has all, and the repository those that the
guides use."""
import itertools
import re
from collections.abc import Iterable, Iterator

import api
from api import Entry, Kind
from headers import Declaration
from links import Scope, is_committed, page_of, target_of

INDEX = "README.md"
NOTE = ("<!-- Written by `test/tools/reference_page.py --write` from the headers and "
        "test/tools/public_names.txt. -->")
# The words with which a function's comment begins the parts of its contract.
LABEL = r"Signature|Errors|Further\s+errors|Rejections|Cancellation|Precondition|Throws"
SAME_CONTRACT = re.compile(r"(?i)((?:signature, )?errors and cancellation) as `(\w+)`")
UNITS = {r"(\d+)U?": r"\1", r"(?:std::size_t\{)?(\d+)[U}] << 20U": r"\1 MiB",
         r"(?:std::size_t\{)?(\d+)[U}] << 10U": r"\1 KiB",
         r"std::chrono::seconds\{(\d+)\}": r"\1 s", r"std::chrono::milliseconds\{(\d+)\}": r"\1 ms"}


def paths_with_pages() -> list[str]:
    return [header.path for header in api.LISTED.values()
            if header.names or is_committed(header.path)]


def row(*cells: str) -> str:
    return "| " + " | ".join(" ".join(cell.split()).replace("|", r"\|") for cell in cells) + " |"


def table(head: list[str], rows: Iterable[list[str]]) -> str:
    return "\n".join([row(*head), "|---" * len(head) + "|", *(row(*cells) for cells in rows)])


def written_of(entry: Entry, scope: Scope) -> str:
    """An entry's line in public_names.txt, whose own links are relative to doc/."""
    return re.sub(r"(\[[^\]]*\]\()(?!\w+:)|`[^`]*`",
                  lambda part: f"{part[1]}../" if part[1] else scope.prose(part[0]), entry.written)


def summary_of(entry: Entry, outer: Scope) -> str:
    scope = outer.inside(entry)
    comment = api.first_sentence(entry.comment) if entry.anchor else entry.comment
    return written_of(entry, scope) or scope.prose(comment)


def split_initializer(code: str) -> tuple[str, str]:
    """A field's declaration and its initial value, as in `int a = 1` and `options b{.c = 1}`."""
    if designated := re.fullmatch(r"(?s)([^=]*\w)(\{\..*)", code):
        return designated[1], designated[2]
    declaration, _, value = code.partition("=")
    return declaration, value


def default_of(code: str) -> str:
    """The initial value of an option, in the units of the manual."""
    if re.fullmatch(r"(duration|std::u?int\d+_t) \w+\{\}", code):
        return "0"
    value = " ".join(split_initializer(code)[1].split())
    for pattern, text in UNITS.items():
        if found := re.fullmatch(pattern, value):
            return found.expand(text)
    return value and f"`{value}`"


def member_table(kind: Kind, members: list[Entry], scope: Scope) -> str:
    """A member without a heading shows its declaration, as does one without a summary."""
    has_defaults = kind == Kind.FIELD and scope.entries[-1].name.endswith("options")
    rows = []
    for member in members:
        code = member.declarations[0].code if member.declarations else member.name
        summary = summary_of(member, scope)
        if member.anchor:
            title = member.title if member.name in api.SPECIAL_TITLES else f"`{member.name}`"
            cells = [f"[{title}](#{member.anchor})",
                     summary or scope.code(api.without_template(code))]
        elif kind in (Kind.ENUMERATOR, Kind.REQUIREMENT):
            cells = [f"`{code}`", summary]
        else:
            cells = [scope.code(split_initializer(code)[0] if has_defaults else code), summary]
        rows.append([cells[0], *[default_of(code)] * has_defaults, cells[1]])
    head = [kind.value, *["Default"] * has_defaults, "Description"]
    if not any(cells[-1] for cells in rows):
        return table(head[:-1], (cells[:-1] for cells in rows))
    return table(head, rows)


def paragraphs_of(comment: str) -> list[str]:
    return re.split(rf"\n\n|(?<=\.)\s+(?=(?:{LABEL})\b)", comment)


def labeled(paragraphs: list[str], scope: Scope) -> str:
    text = scope.prose("\n\n".join(paragraphs))
    text = re.sub(rf"(?:^|(?<=\n\n))({LABEL})\b(?!,\s+errors|\s+and\b)", r"**\1**", text)
    return re.sub(r"\*\*(Errors|Further\s+errors)\*\*", r"[\g<0>](errors.md)", text)


def contract(comment: str, scope: Scope) -> Iterator[str]:
    """A function's comment, with a paragraph for each part of its contract. Parts that it shares
    with another function are quoted."""
    yield labeled(paragraphs_of(comment), scope)
    same = SAME_CONTRACT.search(" ".join(comment.split()))
    if same and (other := scope.lookup(same[2])):
        parts = ("further", *re.findall(r"\w{4,}", same[1].lower()))
        shared = [text for text in paragraphs_of(other[1].comment)
                  if text.lower().startswith(parts)]
        yield "\n".join(f"> {line}".rstrip() for line in labeled(shared, scope).splitlines())


def signatures(declarations: list[Declaration], scope: Scope) -> Iterator[str]:
    """A block of code cannot have links, so they follow it. The site moves them into the block."""
    codes = [api.signature_of(declaration) + ";" for declaration in declarations]
    yield "\n".join(["```cpp", *codes, "```"])
    if types := {name[0]: target for code in codes for name, target in scope.types_in(code)}:
        yield "Uses: " + ", ".join(f"[`{name}`]({target})" for name, target in types.items())


def section(entry: Entry, outer: Scope) -> Iterator[str]:
    """The blocks of an entry, and then those of its members."""
    scope = outer.inside(entry)
    yield f"{'#' * (len(scope.entries) + 1)} {entry.title}"
    if not " ".join(entry.comment.split()).startswith(entry.written):
        yield written_of(entry, scope)
    groups: list[list[Declaration]] = []  # an overload without a comment shares the previous one
    for declaration in entry.declarations:
        if declaration.comment or not groups:
            groups.append([])
        groups[-1].append(declaration)
    for group in groups:
        yield from signatures(group, scope)
        if group is groups[0]:
            for kind, members in itertools.groupby(entry.members, lambda member: member.kind):
                yield member_table(kind, list(members), scope)
        if entry.kind == Kind.FUNCTION:
            yield from contract(group[0].comment, scope)
        else:
            yield scope.prose(group[0].comment)
    for member in entry.members:
        if member.anchor:
            yield from section(member, scope)


def page(path: str) -> str:
    scope, entries = Scope(path), api.entries_of(path)
    blocks = [f"# {path.removeprefix('quorate/')}", NOTE,
              f"`#include <{path}>` · [Source](../../include/{path}) · "
              f"[Reference](../reference.md) · [Index]({INDEX})",
              *map(scope.prose, api.introduction_of(path))]
    if len(entries) > 2:
        blocks.append(table(["Name", "Description"], (
            [f"[`{entry.name}`](#{entry.anchor})", summary_of(entry, scope)] for entry in entries)))
    blocks += [block for entry in entries for block in section(entry, scope)]
    return "\n\n".join(filter(None, blocks)) + "\n"


def index(paths: list[str]) -> str:
    """All supported names, and the members that have a heading on the pages of these headers."""
    places: dict[str, list[str]] = {}
    for path in paths_with_pages():
        for entry in api.entries_of(path):
            text = f"`{entry.name}`" if "::" in entry.name else path.removeprefix("quorate/")
            link = f"[{text}]({target_of(path, entry.anchor)})"
            places.setdefault(entry.name.split("::")[-1], []).append(link)
            for member in entry.members if path in paths else ():
                if member.anchor and member.name.isidentifier() and member.title == member.name:
                    link = f"[`{entry.name}`]({target_of(path, member.anchor)})"
                    places.setdefault(member.name, []).append(link)
    letters = {letter: list(names) for letter, names in itertools.groupby(
        sorted(places, key=str.lower), lambda name: name[0].upper())}
    blocks = ["# Index", NOTE,
              "The names of [the reference](../reference.md), each with its header, namespace or "
              "class.",
              " ".join(f"[{letter}](#{letter.lower()})" for letter in letters)]
    for letter, names in letters.items():
        blocks += [f"## {letter}",
                   "\n".join(f"- `{name}`: {', '.join(places[name])}" for name in names)]
    return "\n\n".join(blocks) + "\n"


def pages(only_committed: bool = False) -> dict[str, str]:
    """The text of each page, by its file name."""
    paths = [path for path in paths_with_pages() if is_committed(path) or not only_committed]
    return {INDEX: index(paths)} | {page_of(path): page(path) for path in paths}
