# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""The pages of the book to which doc/reference.md leads: one for each header that has names in
test/tools/public_names.txt, made of the declarations and comments of these names."""
import dataclasses
import functools
import itertools
import pathlib
import re
import sys
import textwrap

import headers

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "test/tools"))
import supported  # noqa: E402
from names import name_of  # noqa: E402
from repository import INCLUDE, code_of  # noqa: E402

# Keeps a page out of the navigation, which Sphinx renders anew for every page of the book.
ORPHAN = "---\norphan: true\n---\n"
# The definition of a member class, such as `class steady::timer`. It is shown with the outer class.
MEMBER_CLASS = re.compile(r"(?m)^(class|struct) \w+::")


def headers_with_pages() -> list[supported.Header]:
    return [header for header in supported.read().values() if header.names]


def page_of(path: str) -> str:
    name = path.removeprefix("quorate/").removesuffix(".hpp")
    return f"reference/{name.replace('/', '_')}.md"


def prose(comment):
    """A comment as Markdown. The rules and the documents that it names become links."""
    def plain(text):
        text = re.sub(r"<|\*(?![\w ]+\*)(?<!\w\*)", r"\\\g<0>", text)
        text = re.sub(r"rule: ([a-z-]+)", r"rule: [\1](../contributing/rules.md#\1)", text)
        return re.sub(r"doc/([\w/]+\.md)", r"[\1](../\1)", text)

    parts = re.split(r"(`[^`]*`|(?m:^ {4}.*$))", comment)
    parts[::2] = map(plain, parts[::2])
    return "".join(parts)


def name(declaration: headers.Declaration) -> str:
    """Empty for a specialization."""
    known = name_of(code_of(declaration.code) + ";")
    operator = re.search(r"operator[^\w(]+", declaration.code)
    return known or (operator[0] if operator else "")


def members_of(declaration, level):
    """Those without a comment together, the others as a list, and long ones with a heading."""
    for is_bare, members in itertools.groupby(declaration.members, lambda m: not m.comment):
        members = list(members)
        if is_bare and (len(members) == 1 or declaration.code.startswith("enum")):
            yield ", ".join(f"`{m.code}`" for m in members) + "\n"
        elif is_bare:
            yield "```cpp\n" + "".join(f"{m.code};\n" for m in members) + "```\n"
        for member in () if is_bare else members:
            term = re.sub(r"\s+", " ", member.code)
            if len(member.comment) > 300:
                yield entry(member, level + 1)
            else:
                meaning = textwrap.indent(prose(member.comment), "  ").lstrip()
                yield f"`{term}`\n: {meaning}\n"


def entry(declaration, level):
    """A declaration with a heading, and all that is in it."""
    text = [f"{'#' * level} {name(declaration)}", ""]
    is_record = re.search(r"(?m)^(struct|class|enum)", declaration.code)
    if not re.fullmatch(r"(struct|class|enum class) \w+( : [\w:]+)?", declaration.code):
        text += ["```cpp", declaration.code + ("" if is_record else ";"), "```", ""]
    return "\n".join([*text, prose(declaration.comment), "", *members_of(declaration, level)])


@functools.cache
def named_declarations(path: str) -> list[tuple[str, headers.Declaration]]:
    """What a header declares, with each name as the list has it. The comment of a namespace has an
    empty name."""
    return [("::".join([*d.space.split("::")[1:], name(d)]) if d.code else "", d)
            for d in headers.read_header(INCLUDE / path)]


def declarations_of(path: str, listed_name: str) -> list[headers.Declaration]:
    """The overloads of a name, from the header itself or else from the nearest included one."""
    for file in supported.with_includes(path):
        if found := [d for its_name, d in named_declarations(file)
                     if its_name == listed_name and not MEMBER_CLASS.search(d.code)]:
            return found
    sys.exit(f"{supported.LIST.name}: {path} does not provide {listed_name}")


def shown_declarations(header: supported.Header) -> list[headers.Declaration]:
    """The listed ones in the order of the file, then those from included files, and then the
    definitions of their member classes."""
    own = [d for its_name, d in named_declarations(header.path)
           if not d.code or its_name in header.names]
    included = [d for listed_name in header.names
                for d in declarations_of(header.path, listed_name) if d not in own]
    return sorted(own + included, key=lambda d: bool(MEMBER_CLASS.search(d.code)))


def page(header: supported.Header) -> str:
    text = [f"# {header.path.removeprefix('quorate/')}", "", f"`#include <{header.path}>`", ""]
    space = "quorate"
    for declaration in shown_declarations(header):
        if not declaration.code:
            text += ["", prose(declaration.comment), ""]
            continue
        if declaration.space != space:
            space = declaration.space
            text += ["", f'<p class="space">namespace {space}</p>', ""]
        if space == "quorate::driver":  # users instantiate the engine, and call none of its members
            declaration = dataclasses.replace(declaration, members=[])
        text.append(entry(declaration, 2))
    return "\n".join(text)


def pages() -> dict[str, str]:
    """The text of each page, by its place in the book."""
    return {page_of(header.path): ORPHAN + page(header) for header in headers_with_pages()}
