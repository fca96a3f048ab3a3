# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Draws the table of structure.py for doc/design.md. `parts.py --write` saves the picture."""
import html
import textwrap
from collections.abc import Iterator

from structure import PART_OF, PARTS, Part, needs_between

TOP, ROW, CELL = 96, 40, 17
FOLDERS_X, HEADERS_X, NEEDS_X = 200, 422, 608
WIDTH = NEEDS_X + CELL * len(PARTS)
STYLE = """<style>
text { font: 12px system-ui, sans-serif; fill: #24292f }
.name { font-size: 14px; font-weight: 600 }
.band { fill: #8c959f; opacity: .13 }
.needed { fill: #218bff }
.unneeded { fill: #8c959f }
.own { fill: none; stroke: #8c959f }
</style>"""


def label(x: int, y: int, text: str, attributes: str = "") -> str:
    return f'<text x="{x}" y="{y}"{attributes}>{html.escape(text)}</text>'


def cell(x: int, middle: int, lines: list[str]) -> Iterator[str]:
    for number, line in enumerate(lines):
        yield label(x, middle + 12 - 8 * len(lines) + 16 * number, line)


def folders_of(part: Part) -> list[str]:
    paths = [path for layer in part.layers.values() for path in layer.paths.split()]
    folders = [path for path in paths if path.endswith("/")]
    return [path for path in folders if not path.startswith(tuple(set(folders) - {path}))]


def row(number: int, name: str, needs: set[str]) -> Iterator[str]:
    part, top = PARTS[name], TOP + number * ROW
    middle = top + ROW // 2
    if number % 2 == 0:
        yield f'<rect class="band" y="{top}" width="{WIDTH}" height="{ROW}"/>'
    yield label(8, middle - 3, name, ' class="name"')
    yield label(8, middle + 13, part.summary)
    yield from cell(FOLDERS_X, middle, textwrap.wrap(" ".join(folders_of(part)), 34))
    yield from cell(HEADERS_X, middle, part.supported.split())
    for column, other in enumerate(list(PARTS)[:number + 1]):
        kind = "own" if other == name else "needed" if other in needs else "unneeded"
        yield (f'<circle class="{kind}" cx="{NEEDS_X + column * CELL}" cy="{middle}" '
               f'r="{1 if kind == "unneeded" else 5}"/>')


def picture() -> str:
    height, needs = TOP + ROW * len(PARTS), needs_between(PART_OF)
    lines = [f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {height}" role="img">',
             "<!-- Written by test/tools/parts.py. -->",
             "<title>The parts of quorate, and which parts each may include</title>", STYLE,
             '<rect width="100%" height="100%" fill="#fff"/>',
             label(NEEDS_X - 6, 16, "May include", ' class="name"')]
    for x, heading in (8, "Part"), (FOLDERS_X, "Folders"), (HEADERS_X, "Main headers"):
        lines.append(label(x, TOP - 8, heading, ' class="name"'))
    for number, name in enumerate(PARTS):
        x, y = NEEDS_X + number * CELL + 4, TOP - 6
        lines += [label(x, y, name, f' transform="rotate(-90 {x} {y})"'),
                  *row(number, name, needs[name])]
    return "\n".join([*lines, "</svg>\n"])
