#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""A header that uses a name which other libraries define as a macro hides that macro: its code is
between includes of quorate/detail/push.hpp and pop.hpp. So is the code of a header with an
attribute that Visual C++ does not know. test/compile/embedding/foreign_macros.txt lists the macros.

  macros.py                  fails if these lines are missing, or a name is missing in push.hpp
  macros.py --fix [FILE...]  adds them, to all headers or to these"""
import pathlib
import re
import sys

from repository import INCLUDE, ROOT, code_of, header_texts, headers_matching
from structure import Ban, exempt_from

PUSH = "// Hides macros of other libraries from this header.\n#include <quorate/detail/push.hpp>\n"
POP = "#include <quorate/detail/pop.hpp>\n"
ATTRIBUTE = re.compile(r"\[\[(gnu::|no_unique_address)")
FIRST = re.compile(r"(?m)^(?://.*\n)*namespace .*\{\n")
LAST = re.compile(r"(?m)^\}  // namespace.*\n")


def foreign_macros() -> dict[str, re.Pattern]:
    """{name: the pattern of a use that the macro would replace}"""
    listed = re.sub(r"#.*", "", (ROOT / "test/compile/embedding/foreign_macros.txt").read_text())
    # A pattern that begins with a literal is found much faster than one that begins with \b.
    return {name: re.compile(rf"{name}(?<!\w{name})\b" + (r"\s*\(" if arguments else ""))
            for name, arguments in re.findall(r"(\w+)(\(\))?", listed)}


def guarded(path: pathlib.Path, text: str) -> str:
    """The text with both includes, around all its namespaces."""
    text = text.replace(PUSH + "\n", "").replace("\n" + POP, "")
    begin = FIRST.search(text).start()
    end = list(LAST.finditer(text))[-1].end()
    code = text[begin:end]
    # Another header would restore the macros too early, or lose those that it defines.
    if "#include" in code or code.count("\n#if") != code.count("\n#endif"):
        sys.exit(f"{path}: move the includes before the first namespace, and each #if with its "
                 "#endif inside or outside of all namespaces")
    return f"{text[:begin]}{PUSH}\n{code}\n{POP}{text[end:]}"


def with_names(text: str, names: set[str], lines: str) -> str:
    """push.hpp or pop.hpp, with these lines for each name."""
    listed = "".join(lines.format(name) for name in sorted(names))
    return re.sub(r'(?m)(?:^#pragma p\w+_macro.*\n(?:#undef (?!QUORATE).*\n)?)+', listed, text)


def wanted_texts() -> dict[pathlib.Path, str]:
    """{path: the text that it should have}"""
    macros, used, wanted = foreign_macros(), set(), {}
    for header in sorted(header_texts().keys() - headers_matching("macros/ quorate.hpp")):
        path, text = INCLUDE / header, header_texts()[header]
        code = code_of(text)
        names = {name for name, use in macros.items() if name in code and use.search(code)}
        if header in exempt_from(Ban.WINDOWS):  # these mean the constants of windows.h
            names = {name for name in names if not name.isupper()}
        used |= names
        if names or ATTRIBUTE.search(code) or POP in text:
            wanted[path] = guarded(path, text)
    for name, lines in (("push", '#pragma push_macro("{0}")\n#undef {0}\n'),
                        ("pop", '#pragma pop_macro("{0}")\n')):
        path = INCLUDE / "quorate/macros" / f"{name}.hpp"
        wanted[path] = with_names(path.read_text(), used, lines)
    return wanted


def main() -> int:
    fixes = sys.argv[1:2] == ["--fix"]
    if len(sys.argv) > 1 and not fixes:
        print(__doc__)
        return 0 if sys.argv[1:] == ["--help"] else 2
    chosen = {pathlib.Path(name).resolve() for name in sys.argv[2:]}
    stale = {path: text for path, text in wanted_texts().items()
             if text != path.read_text() and (not chosen or path in chosen)}
    for path, text in stale.items():
        if fixes:
            path.write_text(text)
        else:
            print(f"{path.relative_to(ROOT)}: run test/tools/macros.py --fix")
    print(f"macros: {len(stale)} {'headers changed' if fixes else 'problems'}")
    return 1 if stale and not fixes else 0


if __name__ == "__main__":
    sys.exit(main())
