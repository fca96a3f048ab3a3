#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Checks the documents against the code.

Every block of C++ or Python stands below a line <!-- from PATH --> and is part of that file, which
CI builds: its pieces, divided by lines that hold only `// ...`, are whole lines of it, in this
order. A piece may be indented otherwise than there, because a block in a list is. Every link to a
file of the repository leads to one, and to a heading that it has. The README's tables have each
page once, and each of its other blocks stands below a line <!-- run by PATH --> that names its
test. doc/examples.md lists each example. With --rewrite, a piece that is a definition is replaced
by that definition as it is now."""
import re
import sys
import textwrap

from repository import ROOT, pages, report

BLOCK = re.compile(r"(?m)^(?P<from>[ ]*<!-- from (?P<source>\S+) -->\n+)?"
                   r"(?P<indent>[ ]*)```(?P<language>cpp|python)\n(?P<code>(?:.*\n)*?)[ ]*```$")
FENCED = re.compile(r"(?m)^ *```(?P<language>\w*)\n(?P<code>(?:.*\n)*?) *```$")
INDENTED = re.compile(r"(?<=\n\n)(?P<code>(?: {4}.*\n)+)")
GAP = re.compile(r"(?m)^[ ]*// \.\.\.\n")


def pieces_of(block):
    return [textwrap.dedent(piece).strip("\n") for piece in GAP.split(block["code"])]


def find(piece, code, at):
    """The lines of the piece in the code, all behind the same number of blanks."""
    first, *others = map(re.escape, piece.split("\n"))
    lines = [rf"^([ ]*){first}", *(rf"\1{line}" if line else "" for line in others)]
    return re.compile("\n".join(lines) + "$", re.M).search(code, at)


def check_blocks(name, text, problems):
    blocks = list(BLOCK.finditer(text))
    for block in blocks:
        line = text.count("\n", 0, block.start("indent")) + 1
        if not block["source"]:
            problems.append(f"{name}:{line}: nothing builds this block: show a part of a file that "
                            "is built, and name it in a line <!-- from PATH --> above")
            continue
        path = ROOT / block["source"]
        if not path.exists():
            problems.append(f"{name}:{line}: there is no {block['source']}")
            continue
        code, at = path.read_text(), 0
        for piece in pieces_of(block):
            found = find(piece, code, at)
            if not found:
                problems.append(f"{name}:{line}: this is not in {block['source']} (any more):\n"
                                f"{piece}")
                break
            at = found.end()
    plain = [block["code"] for block in FENCED.finditer(text) if block["language"] in ("", "text")]
    for code in plain + INDENTED.findall(FENCED.sub("", text)):
        if re.search(r"(?m)\S;$", code):
            problems.append(f"{name}: this is C++, and its block does not say so:\n{code}")
    return len(blocks)


def as_it_is_now(piece, code):
    """The definition that the piece is, or the piece if it is none."""
    if not re.fullmatch(r"\w[^\n;]*\{[^\n]*\n(.*\n)*\};?", piece):
        return piece
    word, name = re.split(r"[ (]", piece)[0], re.search(r"(\w+)\s*[({]", piece).group(1)
    first = re.escape(word) + ".*" + re.escape(name) + r"\b[^;]*?\{"
    found = re.search(rf"(?m)^{first}(.|\n)*?^\}};?$", code)
    return found.group(0) if found else piece


def rewrite(text):
    def current(block):
        if not block["source"]:
            return block.group(0)
        code = (ROOT / block["source"]).read_text()
        lines = "\n// ...\n".join(as_it_is_now(piece, code) for piece in pieces_of(block))
        return block["from"] + textwrap.indent(
            f"```{block['language']}\n{lines}\n```", block["indent"])
    return BLOCK.sub(current, text)


def anchors_of(path):
    """What one may link to in a document: its headings, as they stand in an address."""
    text = re.sub(r"(?m)^ *```(.*\n)*?^ *```$", "", path.read_text())
    plain = (re.sub(r"\[([^\]]*)\]\([^)]*\)", r"\1", head)
             for head in re.findall(r"(?m)^#+ (.*)$", text))
    return {re.sub(r"[^\w\- ]", "", head.lower()).strip().replace(" ", "-") for head in plain}


def check_links(path, text, problems):
    name = path.relative_to(ROOT)
    for target, anchor in re.findall(r"\]\(([^)#:\s]*)(?:#([^)\s]*))?\)", text):
        to = path.parent / target if target else path
        if not to.exists():
            problems.append(f"{name}: leads to {target}, which does not exist")
        elif anchor and to.suffix == ".md" and anchor not in anchors_of(to):
            problems.append(f"{name}: leads to {target}#{anchor}, and no heading is named so")


def check_map(problems):
    tables = "\n".join(re.findall(r"(?m)^\|.*$", (ROOT / "README.md").read_text()))
    listed = re.findall(r"\]\((doc/[^)#]*\.md)\)", tables)
    for page in sorted(p.relative_to(ROOT).as_posix() for p in (ROOT / "doc").rglob("*.md")):
        if listed.count(page) != 1:
            problems.append(f"README.md: its tables have {page} {listed.count(page)} times, "
                            "and not once")


def check_tested(problems: list[str]) -> None:
    text = (ROOT / "README.md").read_text()
    for block in FENCED.finditer(text):
        if block["language"] in ("cpp", "python"):
            continue
        test = re.search(r"<!-- run by (\S+) -->\n\Z", text[:block.start()])
        script = (ROOT / test[1]).read_text() if test and (ROOT / test[1]).is_file() else ""
        if test and test[1] == ".ci/run":  # it has the commands themselves
            is_run = all(line.partition("#")[0].strip() in script.splitlines()
                         for line in block["code"].splitlines())
        else:
            is_run = "README.md" in script
        if not is_run:
            problems.append(f"README.md: no test runs this block:\n{block['code']}")


def check_examples(problems: list[str]) -> None:
    index = (ROOT / "doc" / "examples.md").read_text()
    for name in sorted({path.parent.name for path in ROOT.glob("example/*/*.*")}):
        if f"](../example/{name})" not in index:
            problems.append(f"doc/examples.md: does not list example/{name}")


def main():
    problems, blocks = [], 0
    for path in pages():
        text = path.read_text()
        if "--rewrite" in sys.argv[1:]:
            text = rewrite(text)
            path.write_text(text)
        blocks += check_blocks(path.relative_to(ROOT).as_posix(), text, problems)
        check_links(path, text, problems)
    check_map(problems)
    check_tested(problems)
    check_examples(problems)
    if blocks == 0:
        problems.append("README.md: shows no program")
    return report("readme", problems, f"{blocks} blocks of code")


if __name__ == "__main__":
    sys.exit(main())
