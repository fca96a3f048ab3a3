#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Draws the pictures of a benchmark, and rewrites the tables of throughput that the pages have.

    test/bench/run && python3 test/bench/report.py build/bench/run.txt

The run needs any of the parts throughput, open_loop and long_links. The tables of README.md and
doc/speed.md also need the part stock, with Aeron; those of test/bench/README.md do not.
"""
import json
import math
import pathlib
import re
import sys

sys.dont_write_bytecode = True
import latency_picture  # noqa: E402
import regions_picture  # noqa: E402

ROOT = pathlib.Path(__file__).resolve().parents[2]
PICTURE = "doc/pictures/speed.svg"
LATENCY_PICTURE = "doc/pictures/latency.svg"
REGIONS_PICTURE = "doc/pictures/regions.svg"
DURABLE = "3 nodes, WAL"
MEMORY = "3 nodes, memory store"
PEER = "cowsql/raft, on disk"
CLIENTS = {  # in doc/speed.md: quorate's subject, and the peers with their names there
    "In the leader": (DURABLE, {PEER: "cowsql/raft"}),
    "Remote": ("stream", {"aeron": "Aeron Cluster", "etcd-grpc": "etcd"}),
}
TABLES = (  # in test/bench/README.md: the subjects of each table, with their headings
    {DURABLE: "Writes/s on disk", PEER: "cowsql/raft writes/s on disk"},
    {MEMORY: "Writes/s in memory", "reads at the leader": "Reads/s at the leader"},
)
LINES = {  # in the picture: name there, colour, dashes
    "reads at the leader": ("reads", "#2ca02c", ""),
    MEMORY: ("writes, in memory", "#ff7f0e", ""),
    DURABLE: ("writes, on disk", "#1f77b4", ""),
    PEER: ("cowsql/raft, on disk", "#7f7f7f", ""),
    "skeleton without a disk": ("memory, no Raft", "#ff7f0e", "4 4"),
    "skeleton with fdatasync": ("disk, no Raft", "#1f77b4", "4 4"),
}


def read(text: str, key: str) -> dict[str, dict[int, dict]]:
    """The points that have this key, such as "in_flight", by subject and by its value."""
    points: dict[str, dict[int, dict]] = {}
    for start in re.finditer(r"(?m)^\[$", text):
        for p in json.JSONDecoder().raw_decode(text, start.start())[0]:
            if key in p:
                points.setdefault(p["what"], {})[p[key]] = p
    return points


def rounded(x):
    """With two significant digits, as a reader would say it."""
    if x <= 0:
        return "0"
    digits = 1 - math.floor(math.log10(x))
    return f"{round(x, digits):,.{max(0, digits)}f}"


def cells(points, what, width):
    p = points[what][width]
    times = " / ".join(rounded(p[name] / 1000) for name in ("p50_us", "p99_us"))
    return f"{rounded(p['per_second'])} | {times} ms"


def short_table(points, widths):
    """Each row has the fastest peer that was measured with that load."""
    rows = ["| Client | In flight | Writes/s | Latency p50 / p99 | Best peer | Its writes/s | "
            "Ratio |", "|---|--:|--:|--:|---|--:|--:|"]
    for client, (ours, peers) in CLIENTS.items():
        for width in widths:
            theirs, best = max((points[what][width]["per_second"], name)
                               for what, name in peers.items() if width in points.get(what, {}))
            ratio = rounded(points[ours][width]["per_second"] / theirs)
            rows.append(f"| {client} | {width} | {cells(points, ours, width)} | {best} | "
                        f"{rounded(theirs)} | {ratio} |")
    return "\n".join(rows)


def table(points: dict[str, dict[int, dict]], headings: dict[str, str]) -> str:
    """Two columns for each subject in `headings`: its rate, and its latency."""
    rows = ["| In flight |" + "".join(f" {name} | p50 / p99 |" for name in headings.values()),
            "|--:|" + "--:|--:|" * len(headings)]
    for width in sorted(points[DURABLE]):
        rows.append(f"| {width} | " + " | ".join(
            cells(points, what, width) for what in headings) + " |")
    return "\n".join(rows)


def picture(points):
    left, right, top, bottom = 70, 560, 40, 340
    widths = sorted(points[DURABLE])
    rates = [p["per_second"] for name in LINES for p in points[name].values()]
    low, high = math.floor(math.log10(min(rates))), math.ceil(math.log10(max(rates)))

    def x(width):
        return left + (right - left) * math.log(width) / math.log(widths[-1])

    def y(rate):
        return bottom - (bottom - top) * (math.log10(rate) - low) / (high - low)

    def text(at_x, at_y, anchor, words, colour="black"):
        return (f'<text x="{at_x:.1f}" y="{at_y:.1f}" text-anchor="{anchor}" fill="{colour}">'
                f'{words}</text>')

    out = ['<svg xmlns="http://www.w3.org/2000/svg" viewBox="-20 0 740 390" '
           'font-family="sans-serif" font-size="13">',
           '<rect x="-20" width="740" height="390" fill="white"/>',
           text(left, 22, "start", "Operations per second of three nodes on one host")]
    for width in widths:
        out += [f'<path d="M{x(width):.1f} {top}V{bottom}" stroke="#dddddd"/>',
                text(x(width), bottom + 18, "middle", width)]
    for power in range(low, high + 1):
        out += [f'<path d="M{left} {y(10 ** power):.1f}H{right}" stroke="#dddddd"/>',
                text(left - 8, y(10 ** power) + 4, "end", f"{10 ** power:,}")]
    out.append(text((left + right) / 2, bottom + 38, "middle", "operations in flight"))
    ends = []
    for name, (words, colour, dashes) in LINES.items():
        way = "L".join(f"{x(w):.1f} {y(p['per_second']):.1f}"
                       for w, p in sorted(points[name].items()))
        out.append(f'<path fill="none" stroke="{colour}" stroke-width="2" '
                   f'stroke-dasharray="{dashes}" d="M{way}"/>')
        ends.append((y(points[name][widths[-1]]["per_second"]) + 4, words, colour))
    below = 0
    for at, words, colour in sorted(ends):  # names that would lie on each other move down
        below = max(at, below + 16)
        out.append(text(right + 8, below, "start", words, colour))
    return "\n".join([*out, "</svg>", ""])


def write_throughput(points: dict[str, dict[int, dict]]) -> None:
    (ROOT / PICTURE).write_text(picture(points))
    tables = {"test/bench/README.md": "\n\n".join(table(points, headings) for headings in TABLES)}
    if "aeron" in points:
        tables["README.md"] = short_table(points, (1, 64))
        tables["doc/speed.md"] = short_table(points, (1, 64, 1024))
    for name, rows in tables.items():
        page = ROOT / name
        fresh, count = re.subn(r"(?s)(<!-- figures -->\n).*?(\n<!-- /figures -->)",
                               lambda m, rows=rows: m[1] + rows + m[2], page.read_text())
        if count != 1:
            sys.exit(f"{name}: has no place for the table: <!-- figures --> ... <!-- /figures -->")
        page.write_text(fresh)


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    try:
        text = pathlib.Path(sys.argv[1]).read_text()
        closed, offered, distant = (read(text, key) for key in ("in_flight", "offered", "request"))
    except (OSError, ValueError) as error:
        sys.exit(f"{sys.argv[1]}: {error}; give the output of test/bench/run")
    if closed.keys().isdisjoint(LINES):  # only the part stock
        closed = {}
    if not closed and not offered and not distant:
        sys.exit(f"{sys.argv[1]}: has no figures; run the part throughput, open_loop or long_links")
    for points, needed in (closed, list(LINES)), (offered, [DURABLE, PEER]):
        missing = [name for name in needed if name not in points]
        if points and missing:
            sys.exit(f"{sys.argv[1]}: lacks \"{missing[0]}\"; use test/bench/run, with the "
                     "packages that it installs")
    if closed:
        write_throughput(closed)
    if offered:
        (ROOT / LATENCY_PICTURE).write_text(latency_picture.draw(offered[DURABLE], offered[PEER]))
    if distant:
        (ROOT / REGIONS_PICTURE).write_text(regions_picture.draw(distant))


if __name__ == "__main__":
    main()
