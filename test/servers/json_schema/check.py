# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Compares the generated schemas with the mapping, by an independent validator.

Each seeded value must match the schemas of output and input. Each is then changed in one place,
many times: the input schema must accept the result exactly if from_json does."""
import argparse
import collections
import copy
import json
import random
import subprocess
import sys
from collections.abc import Iterator
from typing import Any

from jsonschema import Draft202012Validator  # type: ignore[import-untyped]

CHANGES_PER_VALUE = 30
# The refusals that JSON Schema cannot express (doc/commands.md).
NOT_EXPRESSED = ("the bytes are not a valid percent", "the key is given twice",
                 "equals an earlier element of the set")
EDGES = [sign * 2**bits + step for bits in (0, 7, 8, 15, 16, 31, 32, 63, 64) for sign in (1, -1)
         for step in (-1, 0, 1)]
OTHERS: list[Any] = [
    None, True, 2.0, 1.5, -0.0, 3.4028235e38, 3.4028236e38, 1e300, 10**309, "", "01", "-0", "+1",
    "1.0", "NaN", "nan", "-Infinity", "left", "retired", "small", "aB" * 16, "ag" * 16, "a" * 33,
    "AA==", "AB==", "AAA=", "AAB=", "AAAA", "AA", "AAAAAA==", "AAAAAAA=", "-_-_", [], [None], [1],
    [1, 1], [1, "1"], [[]], [[1, []]], [["a", []]], [["a", []], ["a", [1]]], {}, {"a": []},
    {"base64": "AA=="}, {"base64": 1}, {"clear-all": {}}, {"optional_of_side": None}]


def places(value: object) -> Iterator[tuple[Any, Any]]:
    """(container, key or index) of everything inside the value."""
    if isinstance(value, (dict, list)):
        for key in list(value) if isinstance(value, dict) else range(len(value)):
            yield value, key
            yield from places(value[key])


def changed(value: object, chance: random.Random) -> object:
    value = copy.deepcopy(value)
    container, key = chance.choice(list(places(value)))
    old, how = container[key], chance.randrange(6)
    if how == 0:
        del container[key]
    elif how == 1 and isinstance(container, dict):
        container[chance.choice(["extra", "base64", "size"])] = old
    elif how == 1:
        container.append(old)
    elif how == 2:
        container[key] = chance.choice([int, str])(chance.choice(EDGES))
    elif how == 3 and isinstance(old, int):  # one digit differs, which tries the patterns
        container[key] = str(old + chance.choice([1, -1]) * 10 ** chance.randrange(len(str(old))))
    else:
        container[key] = chance.choice(OTHERS)
    return value


def lines_of(command: list[str], text: str = "") -> list[str]:
    output = subprocess.run(command, input=text.encode(), stdout=subprocess.PIPE, check=True,
                            timeout=600).stdout
    return output.decode().split("\n")[:-1]


def main() -> int:
    arguments = argparse.ArgumentParser(description=__doc__)
    arguments.add_argument("program")
    arguments.add_argument("count", nargs="?", type=int, default=1000)
    given = arguments.parse_args()
    written = [json.loads(line) for line in lines_of([given.program, "write", str(given.count)])]
    for schema in written[:3]:
        Draft202012Validator.check_schema(schema)
    reads, *writes = (Draft202012Validator(schema) for schema in written[:3])
    values = written[3:]

    problems = []
    for i, value in enumerate(values):
        if not (reads.is_valid(value) and writes[i % 2].is_valid(value)):
            problems.append(f"a schema refuses what was written: {json.dumps(value)}")
        if writes[1 - i % 2].is_valid(value):
            problems.append(f"a schema allows the other form of integers: {json.dumps(value)}")

    chance = random.Random(1)
    texts = [json.dumps(changed(value, chance))
             for value in values for _ in range(CHANGES_PER_VALUE // 2)]
    seen: collections.Counter[str] = collections.Counter()
    for text, verdict in zip(texts, lines_of([given.program, "judge"], "\n".join(texts)),
                             strict=True):
        is_valid = reads.is_valid(json.loads(text))
        if is_valid == (verdict == "ok"):
            seen["accepted by both" if is_valid else "refused by both"] += 1
        elif verdict.endswith(NOT_EXPRESSED):
            seen["refused for what no schema expresses"] += 1
        else:
            problems.append(f"the schema disagrees with '{verdict}': {text}")

    for problem in problems[:10]:
        print(problem)
    print(f"json_schema: {len(values)} written texts; changed ones: {dict(seen)}; "
          f"{len(problems)} problems")
    return 1 if problems or not seen["accepted by both"] or not seen["refused by both"] else 0


if __name__ == "__main__":
    sys.exit(main())
