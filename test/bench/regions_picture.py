# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Draws the latencies of long_links.py for report.py: one panel per request."""
from typing import Any

from latency_picture import text

Points = dict[str, dict[Any, dict[str, Any]]]  # by quorum system and request

LEFT, WIDTH, GAP, TOP, ROW = 212, 180, 14, 74, 32
LABEL = 54  # the room for a figure after the longest bar
COLORS = {"quorate": "#0072b2", "etcd": "#d55e00"}


def limit_mark(x: float, y: float) -> str:
    return f'<path d="M{x:.1f} {y - 13}v26" stroke="black" stroke-width="2"/>'


def draw(points: Points) -> str:
    rows = [(subject, system, requests) for subject in COLORS for system, requests in points.items()
            if all(subject in p for p in requests.values())]
    scale = (WIDTH - LABEL) / max(p[subject] for subject, _, requests in rows
                                  for p in requests.values())
    height = TOP + ROW * len(rows) + 12
    out = [f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 790 {height}" '
           'font-family="sans-serif" font-size="13">',
           f'<rect width="790" height="{height}" fill="white"/>',
           text(12, 26, "start", "Five nodes in three regions: the leader in Europe, the follower "
                "in the US"),
           limit_mark(680, 22), text(688, 26, "start", "physical limit")]
    for column, request in enumerate(rows[0][2]):
        left = LEFT + column * (WIDTH + GAP)
        out += [text(left, TOP - 10, "start", request),
                f'<rect x="{left}" y="{TOP}" width="{WIDTH}" height="{ROW * len(rows)}" '
                'fill="#f3f3f3"/>']
        for row, (subject, system, requests) in enumerate(rows):
            y, time = TOP + ROW * (row + 0.5), requests[request][subject]
            if column == 0:
                out.append(text(left - 8, y + 4, "end", f"{subject}: {system.lower()}"))
            out += [f'<rect x="{left}" y="{y - 9}" width="{scale * time:.1f}" height="18" '
                    f'fill="{COLORS[subject]}"/>',
                    limit_mark(left + scale * requests[request]["limit"], y),
                    text(left + scale * time + 5, y + 4, "start", f"{time:.{int(time < 10)}f} ms")]
    return "\n".join([*out, "</svg>", ""])
