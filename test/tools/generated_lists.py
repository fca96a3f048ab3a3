#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Makes the manual's lists of errors, admin fields and alerts from the comments in their sources.
Fails if a list is out of date, or if an error or an alert has no explanation.

Unit tests make the lists that need a compiler: see test/support/generated_page.hpp."""
import argparse
import re
import sys
import textwrap
from collections.abc import Iterator

from repository import INCLUDE, ROOT, report
from tidy import LINE_COLUMNS_MAX

Item = tuple[list[str], str]  # names, and the text that explains them
ALERTS = "doc/monitoring/alerts.yml"
RESPONSES = ("status", "member_list", "member", "autopilot", "autopilot_server", "backup_result",
             "host_status", "catalog_overview", "listed_host", "host_space")


def declarations(body: str) -> Iterator[Item]:
    """The names in each line of a struct or an enum, with the comment above that line. Links
    are relative to doc/reference/."""
    for comment, code in re.findall(r"(?m)((?:^ +///.*\n)*)^ +(\w.*)", body):
        names = re.findall(r"(?:^| )(\w+)(?:\{\}| = \w+)?[,;]", code.partition("//")[0])
        text = " ".join(comment.replace("///", "").split())
        yield names, re.sub(r"doc/([\w/]+\.md(?:#[\w-]+)?)", r"[\1](../\1)", text)


def types_of(header: str) -> dict[str, list[Item]]:
    text = (INCLUDE / "quorate" / header).read_text()
    found = re.findall(r"(?m)^(?:struct|enum class) (\w+) .*\n((?s:.*?))^\};", text)
    return {name: list(declarations(body)) for name, body in found}


def errors() -> list[Item]:
    items = sorted(item for item in types_of("errc.hpp")["errc"] if item[0] != ["ok"])
    if missing := [names[0] for names, text in items if not text]:
        sys.exit(f"errc.hpp: write a comment above {', '.join(missing)}")
    return items


def payloads() -> dict[str, list[Item]]:
    """The fields of each response. Those without a comment come first, as one item."""
    structs = (types_of("service/detail/admin/payloads.hpp")
               | types_of("service/detail/groups/catalog/payloads.hpp"))
    lists = {}
    for struct in RESPONSES:
        items = structs[struct]
        plain = [name for names, text in items if not text for name in names]
        explained = [(names, text) for names, text in items if text]
        lists[struct] = [(plain, ""), *explained] if plain else explained
    return lists


def alerts(only_hosts: bool) -> list[Item]:
    """Alerts that have the same remedy share an item."""
    by_remedy: dict[str, list[str]] = {}
    rule = r"(?m)((?:^ +#.*\n)*)^ +- alert: (\w+)((?s:.*?))labels:"
    for comment, name, condition in re.findall(rule, (ROOT / ALERTS).read_text()):
        remedy = " ".join(re.sub(r"(?m)^ +#", "", comment).partition("Remedy:")[2].split())
        if not remedy:
            sys.exit(f"{ALERTS}: write a comment 'Remedy: ...' above {name}")
        if only_hosts == (re.search(r"quorate_(?!host_|catalog_)", condition) is None):
            by_remedy.setdefault(remedy, []).append(name)
    return [(names, remedy) for remedy, names in by_remedy.items()]


def markdown(item: Item) -> str:
    names, text = item
    line = ", ".join(f"`{name}`" for name in names) + (f": {text}" if text else "")
    return textwrap.fill(line, LINE_COLUMNS_MAX, initial_indent="- ", subsequent_indent="  ",
                         break_long_words=False, break_on_hyphens=False)


def updated(page: str, text: str, lists: dict[str, list[Item]]) -> str:
    for name, items in lists.items():
        before, first, rest = text.partition(f"<!-- generated: {name} -->")
        _, last, after = rest.partition("<!-- end generated -->")
        if not last:
            sys.exit(f"{page} lacks the marks of {name}")
        text = "\n".join([before + first, "", *map(markdown, items), "", last + after])
    return text


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--write", action="store_true", help="write the pages")
    writes = parser.parse_args().write
    pages = {"doc/reference/errors.md": {"errors": errors()},
             "doc/reference/admin_http.md": payloads(),
             "doc/monitoring.md": {"alerts": alerts(only_hosts=False)},
             "doc/groups_operation.md": {"alerts of hosts": alerts(only_hosts=True)}}
    problems = []
    for page, lists in pages.items():
        old = (ROOT / page).read_text()
        new = updated(page, old, lists)
        if writes:
            (ROOT / page).write_text(new)
        elif new != old:
            problems.append(f"{page} is out of date: run test/tools/generated_lists.py --write")
    return report("generated lists", problems)


if __name__ == "__main__":
    sys.exit(main())
