# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Draws the figures of bench_open_loop for report.py: one panel per percentile."""
import math
from typing import Any, NamedTuple

Points = dict[int, dict[str, Any]]  # by offered rate

PERCENTILES = {"p50_us": "p50 (median)", "p99_us": "p99", "p999_us": "p99.9"}
LEFT, WIDTH, GAP, INSET = 84, 220, 16, 12
TOP, BOTTOM = 108, 330
OVERLOADED = TOP - 22  # the row of rates that were not sustained


class Style(NamedTuple):
    """The two styles differ in dashes and markers too, so they do not depend on color vision."""
    name: str
    color: str
    dashes: str
    marker: str  # a path, relative to its center
    shift: int  # keeps two markers in the overloaded row apart


QUORATE = Style("quorate", "#0072b2", "none", "m-4 0a4 4 0 0 0 8 0a4 4 0 0 0 -8 0", -5)
COWSQL = Style("cowsql/raft", "#d55e00", "5 3", "m-3.5 -3.5h7v7h-7z", 5)


def text(x: float, y: float, anchor: str, words: str) -> str:
    return f'<text x="{x:.1f}" y="{y:.1f}" text-anchor="{anchor}">{words}</text>'


def marker(style: Style, x: float, y: float, fill: str) -> str:
    return (f'<path d="M{x:.1f} {y:.1f}{style.marker}" fill="{fill}" stroke="{style.color}" '
            'stroke-width="1.5"/>')


def line(style: Style, through: list[tuple[float, float]]) -> str:
    way = "L".join(f"{x:.1f} {y:.1f}" for x, y in through)
    return (f'<path d="M{way}" fill="none" stroke="{style.color}" stroke-width="2" '
            f'stroke-dasharray="{style.dashes}"/>')


def is_sustained(point: dict[str, Any]) -> bool:
    return not point["overloaded"] and all(point[key] is not None for key in PERCENTILES)


class Axes(NamedTuple):
    """Both are logarithmic. `low` and `high` are powers of ten of microseconds."""
    left: float
    rates: list[int]
    low: int
    high: int

    def x(self, rate: float) -> float:
        span = math.log(self.rates[-1] / self.rates[0]) or 1
        return self.left + INSET + (WIDTH - 2 * INSET) * math.log(rate / self.rates[0]) / span

    def y(self, us: float) -> float:
        return BOTTOM - (BOTTOM - TOP) * (math.log10(us) - self.low) / (self.high - self.low)


def grid(axes: Axes, title: str) -> list[str]:
    out = [text(axes.left + WIDTH / 2, OVERLOADED - 20, "middle", title),
           f'<rect x="{axes.left}" y="{OVERLOADED - 12}" width="{WIDTH}" height="24" '
           'fill="#eeeeee"/>']
    out += [f'<path d="M{axes.left} {axes.y(10 ** power):.1f}h{WIDTH}" stroke="#dddddd"/>'
            for power in range(axes.low, axes.high + 1)]
    taken = -math.inf
    for rate in axes.rates:
        x = axes.x(rate)
        out.append(f'<path d="M{x:.1f} {TOP}V{BOTTOM}" stroke="#dddddd"/>')
        label = f"{rate / 1000:g}"
        half = 3.5 * len(label)
        fits = taken + 2 <= x - half  # otherwise it goes on a second line
        out.append(f'<text x="{x:.1f}" y="{BOTTOM + (16 if fits else 29)}" text-anchor="middle" '
                   f'font-size="11">{label}</text>')
        if fits:
            taken = x + half
    return out


def series(axes: Axes, style: Style, points: Points, key: str) -> list[str]:
    through = [(axes.x(rate), axes.y(p[key])) for rate, p in sorted(points.items())
               if is_sustained(p)]
    out = [line(style, through)] if through else []
    out += [marker(style, x, y, style.color) for x, y in through]
    return out + [marker(style, axes.x(rate), OVERLOADED + style.shift, "white")
                  for rate, p in points.items() if not is_sustained(p)]


def draw(quorate: Points, cowsql: Points) -> str:
    both = (QUORATE, quorate), (COWSQL, cowsql)
    times = [p[key] for _, points in both for p in points.values() if is_sustained(p)
             for key in PERCENTILES] or [1000]
    low, high = math.floor(math.log10(min(times))), math.floor(math.log10(max(times))) + 1
    panels = [Axes(LEFT + i * (WIDTH + GAP), sorted({*quorate, *cowsql}), low, high)
              for i in range(len(PERCENTILES))]
    out = ['<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 790 392" '
           'font-family="sans-serif" font-size="13">',
           '<rect width="790" height="392" fill="white"/>',
           text(LEFT, 26, "start", "Latency of durable writes, with snapshots"),
           text(LEFT - 6, OVERLOADED + 4, "end", "overloaded"),
           text(panels[1].left + WIDTH / 2, BOTTOM + 50, "middle",
                "offered rate, in thousands of writes per second")]
    out += [text(LEFT - 6, panels[0].y(10 ** power) + 4, "end", f"{10 ** (power - 3):,g} ms")
            for power in range(low, high + 1)]
    for x, (style, _) in zip((540, 655), both, strict=True):
        out += [line(style, [(x, 22), (x + 36, 22)]), marker(style, x + 18, 22, style.color),
                text(x + 42, 26, "start", style.name)]
    for axes, (key, title) in zip(panels, PERCENTILES.items(), strict=True):
        out += grid(axes, title)
        for style, points in both:
            out += series(axes, style, points, key)
    return "\n".join([*out, "</svg>", ""])
