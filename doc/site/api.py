# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Decides what the reference shows: the names of test/tools/public_names.txt with their
declarations, their members, a summary of each, and the anchors of their headings."""
import dataclasses
import enum
import functools
import pathlib
import re
import sys
from collections.abc import Iterator

import headers
import wording

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "test/tools"))
import supported  # noqa: E402
from names import IGNORED, TEMPLATE_ARGUMENTS, name_of  # noqa: E402
from repository import INCLUDE, code_of, header_texts, unique_anchor  # noqa: E402

LISTED = supported.read()
# The definition of a member class, such as `class steady::timer`. It follows the outer class.
MEMBER_CLASS = re.compile(r"(?m)^(?:class|struct) (\w+::\w+)")
# What only contributors can use: a safety rule, a test case, or an internal header.
INTERNAL = r"(?:\brule:\s+[a-z]+(?:-[a-z]+)+|\bZ\d+[a-z]?(?:-Z\d+)?|[\w/]*\bdetail/[\w/]+\.hpp)"
CITATION = re.compile(rf"\s+\({INTERNAL}(?:[,;]\s+{INTERNAL})*\)"
                      rf"|(?<=\()(?:{INTERNAL}[,;]\s+)+|(?:[,;]\s+{INTERNAL})+(?=\))")
ENGINES = "driver::engine", "hosting::host_engine"  # users instantiate them, and call no member
SPECIAL_TITLES = {"constructor": "Constructors", "destructor": "Destructor"}


class Kind(enum.Enum):
    """The values are the headings of the tables of members, in their order."""
    FIELD = "Field"
    FUNCTION = "Function"
    TYPE = "Type"
    ENUMERATOR = "Value"
    REQUIREMENT = "Member"  # of a type that models a concept


@dataclasses.dataclass
class Entry:
    """A name with all its overloads."""
    name: str
    kind: Kind
    declarations: list[headers.Declaration]
    written: str = ""  # its description in public_names.txt
    members: list["Entry"] = dataclasses.field(default_factory=list)
    anchor: str = ""  # empty if a row of a table says all, so that it has no heading

    @property
    def title(self) -> str:
        return SPECIAL_TITLES.get(self.name, self.name)

    @property
    def comment(self) -> str:
        return self.declarations[0].comment if self.declarations else ""


def first_sentence(comment: str) -> str:
    text = " ".join(comment.split("\n\n")[0].split())
    return re.split(r"(?<=[.?])(?<!\.\.) ", text)[0]


def without_template(code: str) -> str:
    """A declaration without its template parameters and their constraint."""
    while at := headers.behind(r"template\s*(?=<)", code, 0):
        code = code[headers.behind_angles(code, at):].lstrip()
        if at := headers.behind(r"requires\b", code, 0):
            code = code[headers.behind_constraint(code, at):].lstrip()
    return code


def kind_of(declaration: headers.Declaration) -> Kind:
    code = IGNORED.sub("", without_template(declaration.code)).lstrip()
    if re.match(r"(struct|class|union|enum|concept|using)\b", code):
        return Kind.TYPE
    while TEMPLATE_ARGUMENTS.search(code):  # they may contain parentheses
        code = TEMPLATE_ARGUMENTS.sub("", code)
    return Kind.FUNCTION if re.match(r"[^={(]*(\((?!\*)|\boperator\b)", code) else Kind.FIELD


def name(declaration: headers.Declaration) -> str:
    """Empty for a specialization."""
    code = without_template(declaration.code)
    if special := re.match(r"[^(={]*?(?:(\boperator\b(?:\(\)|[^(]+)|~\w+)|\(\*(\w+))", code):
        return special[1] or special[2]
    return name_of(code_of(code) + ";")


def exists_to_fail(declaration: headers.Declaration) -> bool:
    """Whether an overload only turns a mistake into a readable compiler message."""
    return bool(re.search(r"= delete$|::other_(kind|policies)_than<.*> Other\b", declaration.code)
                or re.search(r"not compile, and says? what to do",
                             " ".join(declaration.comment.split())))


def remove_citations(declarations: list[headers.Declaration]) -> None:
    for declaration in declarations:
        declaration.comment = CITATION.sub("", declaration.comment)
        declaration.code = re.sub(rf"(?:\n *//)? \({INTERNAL}\)", "", declaration.code)
        remove_citations(declaration.members)


@functools.cache
def named_declarations(path: str) -> list[tuple[str, headers.Declaration]]:
    """What a header declares, with each name as the list has it. The comment of a namespace has an
    empty name."""
    declarations = headers.read_header(INCLUDE / path)
    wording.reword(path, declarations)
    remove_citations(declarations)
    return [("::".join([*d.space.split("::")[1:], name(d)]) if d.code else "", d)
            for d in declarations if not exists_to_fail(d)]


def introduction_of(path: str) -> list[str]:
    """The comments of a header's supported namespaces, or all comments if it has no names."""
    if not LISTED[path].names:
        comments = re.findall(r"(?m)(?:^///.*\n)+", header_texts()[path])
        return [CITATION.sub("", re.sub(r"(?m)^/// ?", "", text)).strip() for text in comments]
    spaces = {entry.declarations[0].space for entry in entries_of(path)}
    return [d.comment for its_name, d in named_declarations(path)
            if not its_name and any(f"{space}::".startswith(f"{d.space}::") for space in spaces)]


def declarations_of(path: str, listed_name: str) -> list[headers.Declaration]:
    """The overloads of a name, from the header itself or else from the nearest included one."""
    for file in supported.with_includes(path):
        if found := [d for its_name, d in named_declarations(file)
                     if its_name == listed_name and not MEMBER_CLASS.search(d.code)]:
            return found
    sys.exit(f"{supported.LIST.name}: {path} does not provide {listed_name}")


@functools.cache
def headers_by_name() -> dict[str, list[str]]:
    found: dict[str, list[str]] = {}
    for header in LISTED.values():
        for listed_name in header.names:
            found.setdefault(listed_name, []).append(header.path)
    return found


def scopes_of(space: str) -> list[str]:
    """The prefixes with which a name is looked up in a namespace, the innermost first."""
    names = space.split("::")[1:]
    return ["".join(f"{part}::" for part in names[:end]) for end in range(len(names), -1, -1)]


def is_shown_base(base: str, space: str) -> bool:
    """Supported classes and members of template parameters are."""
    access, base_name = re.findall(r"^(?:(public|private|protected) )?([\w:]+)", base)[0]
    return access in ("", "public") and (
        base_name[0].isupper() or any(scope + base_name in headers_by_name()
                                      for scope in scopes_of(space)))


def signature_of(declaration: headers.Declaration) -> str:
    """Without internal base classes, and with the default arguments that fwd.hpp has."""
    code = re.sub(r"\)&&(?=\w)", ") && ", declaration.code)  # clang-format omits these blanks
    if not (record := re.search(r"(?ms)^((?:class|struct) [\w:]+)(?:\s+:\s+(.*))?\Z", code)):
        return code
    bases = re.findall(r"\w[\w: ]*(?:<.*?>(?=,\s+(?:public|private)|$))?", record[2] or "")
    shown = ", ".join(base for base in bases if is_shown_base(base, declaration.space))
    ahead = re.search(rf"(?m)^(template <.*\n){record[1]};", header_texts()["quorate/fwd.hpp"])
    template = ahead[1] if ahead and declaration.space == "quorate" else code[:record.start()]
    return template + record[1] + (shown and f" : {shown}")


def members_of(owner: Entry, lines: dict[str, str]) -> list[Entry]:
    """`lines` has the descriptions of members, by their names."""
    first = owner.declarations[0]
    if re.search(r"(?m)^concept ", first.code):
        return [Entry(member, Kind.REQUIREMENT, [], line) for member, line in lines.items()
                if re.search(rf"\b{member}\b", first.code + first.comment)]
    if owner.name in ENGINES:
        return []
    own_name = owner.name.split("::")[-1]
    special = {own_name: "constructor", f"~{own_name}": "destructor"}
    found: dict[str, Entry] = {}
    for member in first.members:
        if not exists_to_fail(member):
            key = special.get(name(member), name(member)) or member.code
            kind = Kind.ENUMERATOR if first.code.startswith("enum") else kind_of(member)
            found.setdefault(key, Entry(key, kind, [], lines.get(key, "")))
            found[key].declarations.append(member)
    for entry in found.values():
        entry.members = members_of(entry, {})
    return sorted(found.values(), key=lambda entry: list(Kind).index(entry.kind))


def needs_heading(member: Entry) -> bool:
    if member.kind in (Kind.ENUMERATOR, Kind.REQUIREMENT):
        return False
    return (member.kind == Kind.FUNCTION or bool(member.members) or
            bool(member.written and member.comment) or
            first_sentence(member.comment) != " ".join(member.comment.split()))


def with_headings(entries: list[Entry]) -> Iterator[Entry]:
    """These entries, and their members that have a heading, in the order of the page."""
    for entry in entries:
        yield entry
        yield from with_headings(list(filter(needs_heading, entry.members)))


def listed_entry(header: supported.Header, listed_name: str) -> Entry:
    declarations = declarations_of(header.path, listed_name)
    entry = Entry(listed_name, kind_of(declarations[0]), declarations, header.names[listed_name])
    lines = header.members.get(listed_name, {})
    is_class = bool(declarations[0].members)
    entry.members = members_of(entry, (header.common_members if is_class else {}) | lines)
    if unknown := set(lines) - {member.name for member in entry.members}:
        sys.exit(f"{supported.LIST.name}: {listed_name} has no member {min(unknown)}: correct or "
                 "remove its line")
    return entry


@functools.cache
def entries_of(path: str) -> list[Entry]:
    """The names of a header in the order of the list, and then their member classes."""
    header = LISTED[path]
    entries = [listed_entry(header, listed_name) for listed_name in header.names]
    for its_name, declaration in named_declarations(path):
        if its_name in header.names and (inner := MEMBER_CLASS.search(declaration.code)):
            entries.append(Entry(inner[1], Kind.TYPE, [declaration]))
            entries[-1].members = members_of(entries[-1], {})
    anchors: set[str] = set()
    for entry in with_headings(entries):
        entry.anchor = unique_anchor(entry.title, anchors)
    return entries
