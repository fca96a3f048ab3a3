#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Our code may use a name that other libraries define as a macro, or an attribute that Visual C++
does not know, only between includes of quorate/detail/push.hpp and pop.hpp. A public header has
those two if it needs them itself, or for the internal headers that it includes.
test/compile/embedding/foreign_macros.txt lists the macros.

  macros.py        fails if these lines are missing, or a name is missing in push.hpp
  macros.py --fix  adds them, and removes those that are no longer needed"""
import re
import sys

from repository import (INCLUDE, ROOT, code_of, direct_includes, header_texts, is_public, reachable,
                        report)
from structure import Ban, exempt_from

PUSH_HEADER, POP_HEADER = "quorate/detail/push.hpp", "quorate/detail/pop.hpp"
# The comments also keep clang-format from sorting these among the other includes.
PUSH = f"#include <{PUSH_HEADER}>\n// Until pop.hpp, the macros of other libraries are hidden.\n"
POP = f"// Restores the macros of other libraries.\n#include <{POP_HEADER}>\n"
ATTRIBUTE = re.compile(r"\[\[(gnu::|no_unique_address)")
GUARD = re.compile(r"#define QUORATE_\w*HPP\n\n")
END = "#endif\n"


def foreign_macros() -> dict[str, re.Pattern]:
    """{name: the pattern of a use that the macro would replace}"""
    listed = re.sub(r"#.*", "", (ROOT / "test/compile/embedding/foreign_macros.txt").read_text())
    # A pattern that begins with a literal is found much faster than one that begins with \b.
    return {name: re.compile(rf"{name}(?<!\w{name})\b" + (r"\s*\(" if arguments else ""))
            for name, arguments in re.findall(r"(\w+)(\(\))?", listed)}


def with_guard(text: str, is_needed: bool) -> str:
    """The text of a header, with or without both includes."""
    text = text.replace(PUSH + "\n", "").replace(POP + "\n", "")
    if not is_needed:
        return text
    text = GUARD.sub(lambda guard: f"{guard[0]}{PUSH}\n", text, count=1)
    return f"{text.removesuffix(END)}{POP}\n{END}"


def with_names(text: str, names: set[str], lines: str) -> str:
    """push.hpp or pop.hpp, with these lines for each name."""
    listed = "".join(lines.format(name) for name in sorted(names))
    return re.sub(r"(?m)(?:^#(?:pragma p\w+_macro|undef).*\n)+", listed, text, count=1)


def wanted_texts() -> dict[str, str]:
    """{header: the text that it should have}"""
    texts, macros = header_texts(), foreign_macros()
    used: set[str] = set()
    exposed = set()
    for header, text in texts.items():
        code = code_of(text)
        names = {name for name, use in macros.items() if name in code and use.search(code)}
        if header in exempt_from(Ban.WINDOWS):  # these mean the constants of windows.h
            names = {name for name in names if not name.isupper()}
        used |= names
        if names or ATTRIBUTE.search(code):
            exposed.add(header)

    def internal_includes(header: str) -> list[str]:
        return [other for other in direct_includes(header) if not is_public(other)]

    wanted = {header: with_guard(text, is_public(header) and
                                 not exposed.isdisjoint(reachable([header], internal_includes)))
              for header, text in texts.items()}
    for header, lines in ((PUSH_HEADER, '#pragma push_macro("{0}")\n#undef {0}\n'),
                          (POP_HEADER, '#pragma pop_macro("{0}")\n')):
        wanted[header] = with_names(texts[header], used, lines)
    return wanted


def main() -> int:
    if sys.argv[1:] not in ([], ["--fix"]):
        print(__doc__)
        return 0 if sys.argv[1:] == ["--help"] else 2
    stale = {header: text for header, text in wanted_texts().items()
             if text != header_texts()[header]}
    if sys.argv[1:]:
        for header, text in stale.items():
            (INCLUDE / header).write_text(text)
        return 0
    return report("macros", [f"include/{name}: run test/tools/macros.py --fix" for name in stale])


if __name__ == "__main__":
    sys.exit(main())
