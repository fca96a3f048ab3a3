# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""The reference of the book: one page for each header of which a user names something, made of its
declarations and comments."""
import itertools
import pathlib
import re
import sys
import textwrap

import headers

ROOT = pathlib.Path(__file__).resolve().parents[2]
INCLUDE = ROOT / "include/quorate"
sys.path.insert(0, str(ROOT / "test/tools"))
from names import head_of, name_of, tokens_of  # noqa: E402

# Which headers hold names of namespace quorate stands in public_names.txt. In these a user names
# something of the namespace of a folder: a model of a contract, or a tool.
MODELS = re.compile(r"(backups|clocks)/\w+|observers/(both|metrics|none|trace)"
                    r"|log_stores/(memory|wal|rocksdb)|snapshot_stores/(memory|files)"
                    r"|transports/((in_process|tcp|tls)(_options)?|in_process_hub)"
                    r"|analysis/(advice|deployment|judge|leaders|search|strategy\w*)"
                    r"|membership/(plan|survival)|sim/(campaign|cluster|subject)|testing/\w+_suite")
# Of these namespaces users need only so much.
NEEDED = {"quorate::testing": r"\w+_suite\(|struct crash_(counts|scope)",
          "quorate::analysis": r"struct (?!score)|enum |using result| (place|tolerance_of|pick"
                               r"|(best|make|uniform)_strategy|figures_of|leaders_of|raft_capacity"
                               r"|best_system|advise|steps_between)\(",
          "quorate::codecs": r"concept ", "quorate::quorums": r"concept "}


def public_headers():
    """Their names below include/quorate, without the ending."""
    listed = (ROOT / "test/tools/public_names.txt").read_text()
    names = set(re.findall(r"(?m)^quorate/(\S+)\.hpp", listed)) - {"fwd"}
    names |= {name for path in INCLUDE.rglob("*.hpp")
              if MODELS.fullmatch(name := path.relative_to(INCLUDE).with_suffix("").as_posix())}
    return sorted(names)


def page_of(header):
    return f"reference/{header.replace('/', '_')}.md"


def prose(comment):
    """A comment as Markdown. The rules and the documents that it names become links."""
    def plain(text):
        text = re.sub(r"<|\*(?![\w ]+\*)(?<!\w\*)", r"\\\g<0>", text)
        text = re.sub(r"rule: ([a-z-]+)", r"rule: [\1](../rules.md#\1)", text)
        return re.sub(r"doc/([\w/]+\.md)", r"[\1](../\1)", text)

    parts = re.split(r"(`[^`]*`|(?m:^ {4}.*$))", comment)
    parts[::2] = map(plain, parts[::2])
    return "".join(parts)


def name(declaration):
    known = name_of(head_of(tokens_of(declaration.code + ";"), 0)[0])
    return known or re.search(r"operator[^\w(]+", declaration.code)[0]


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


def is_needed(declaration):
    pattern = NEEDED.get(declaration.space)
    if pattern and declaration.code:
        return re.search(pattern, declaration.code)
    return declaration.comment or declaration.space == "quorate" or "concept " in declaration.code


def page(header):
    """The text of the page, and the names on it."""
    text = [f"# {header}.hpp", "", f"`#include <quorate/{header}.hpp>`", ""]
    names, space = [], "quorate"
    for declaration in filter(is_needed, headers.read_header(INCLUDE / f"{header}.hpp")):
        if not declaration.code:
            text += ["", prose(declaration.comment), ""]
            continue
        if declaration.space != space:
            space = declaration.space
            text += ["", f'<p class="space">namespace {space}</p>', ""]
        names.append(name(declaration))
        text.append(entry(declaration, 2))
    return "\n".join(text), dict.fromkeys(names)


def pages():
    """{where it stands: its text} of all pages."""
    made, folders = {}, {}
    for header in public_headers():
        made[page_of(header)], names = page(header)
        folder, _, file = header.rpartition("/")
        link = f"[{file}.hpp]({pathlib.PurePath(page_of(header)).name})"
        row = f"| {link} | {', '.join(f'`{n}`' for n in names)} |"
        folders.setdefault(folder or "quorate", []).append(row)
    index = ["# Headers", "", "What the headers say of themselves. `#include <quorate.hpp>` is all "
             "that most programs need; tests and optional parts have headers of their own.", ""]
    for folder in sorted(folders, key=lambda f: (f != "quorate", f != "node", f)):
        index += [f"## {folder}", "", "| Header | Names |", "|---|---|", *folders[folder], ""]
    inner = [pathlib.PurePath(place).name for place in made]
    index += ["```{toctree}", ":hidden:", "", *inner, "```"]
    return {**made, "reference/index.md": "\n".join(index)}
