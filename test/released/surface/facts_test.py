#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""The comparison objects to each kind of break, and accepts additions and new wording."""
import json
import sys
import unittest
from collections.abc import Callable, Iterable

sys.dont_write_bytecode = True
sys.path.append(f"{sys.path[0]}/../../support")
sys.path.append(f"{sys.path[0]}/..")
import facts  # noqa: E402
from cluster import ROOT  # noqa: E402
from steps import RECORD  # noqa: E402

HELP = """Usage: tool COMMAND

  add ID [spare]  adds a member
  remove ID,ID... removes members
  --wait SECONDS  waits this long;
                  default 60
  --format NAME   text, which is the default, or json
"""
METRICS = '# HELP role The role.\n# TYPE role gauge\nrole{is="leader",id="7"} 1\n'
OPENAPI = """{"paths": {"/add": {"post": {"summary": "Adds.",
  "parameters": [{"in": "query", "name": "within", "schema": {"type": "integer"}}],
  "requestBody": {"content": {"application/json": {"schema": {"$ref": "#/components/schemas/a"}}}},
  "responses": {"200": {"content": {"application/json": {"schema": {
    "required": ["outcome"], "properties": {"outcome": {"enum": ["applied"]}}}}}}}}}},
  "components": {"schemas": {"a": {"required": ["id"], "properties": {
    "id": {"minimum": 1}, "description": {"type": "string"}}}}}}"""
Edits = list[tuple[str, str]]


class Comparison(unittest.TestCase):
    def compare(self, read: Callable[[str], Iterable[facts.Fact]], text: str, breaking: Edits,
                harmless: Edits) -> None:
        record = facts.to_text(read(text))
        for edit in breaking + harmless:
            with self.subTest(edit):
                self.assertIn(edit[0], text)
                found = facts.breaks(facts.from_text(record), read(text.replace(*edit)))
                self.assertEqual(bool(found), edit in breaking, found)

    def test_flags(self) -> None:
        self.compare(lambda text: facts.of_help("tool", text), HELP,
                     [("--wait", "--time"), (" SECONDS", ""), ("60", "61"), ("text,", "xml,"),
                      ("add ID", "put ID"), (" [spare]", ""), ("60", "60m")],
                     [("default 60", "(default: 60)"), ("SECONDS", "N"), ("removes", "drops"),
                      ("[spare]", "[spare] [witness]"), ("json\n", "json\n  --new  is new\n")])

    def test_metrics(self) -> None:
        self.compare(facts.of_metrics, METRICS,
                     [("role", "part"), ("gauge", "counter"), ("id=", "node="), ("leader", "head")],
                     [("The role", "Its role"), ("7", "8"), ("1\n", "1\n# TYPE new gauge\n")])

    def test_routes(self) -> None:
        def with_required_field(first: str) -> tuple[str, str]:
            return f'"{first}"], "properties": {{', f'"{first}", "x"], "properties": {{"x": {{}},'
        self.compare(lambda text: facts.of_openapi(json.loads(text)), OPENAPI,
                     [("/add", "/put"), ("200", "201"), ("within", "age"), ("applied", "done"),
                      ('"string"', '["string", "null"]'), ('"minimum"', '"maximum": 9, "minimum"'),
                      ('"in"', '"required": true, "in"'), ('["outcome"]', "[]"),
                      with_required_field("id")],
                     [("Adds", "Puts"), ('"applied"', '"applied", "planned"'),
                      ('"id": {', '"new": {"type": "string"}, "id": {'),
                      with_required_field("outcome")])

    def test_encodings_and_answers(self) -> None:
        self.compare(facts.from_text, "[a]\nbytes: 01\n[b]\nbytes: 02\n",
                     [("01", "02"), ("01", "01 00"), ("[b]", "[c]")], [("[b]", "[c]\nnew\n[b]")])

    def test_every_recorded_program_is_checked(self) -> None:
        checks = (ROOT / "test/released/tests.cmake").read_text().split("surface/check.py")[1:]
        records = list(ROOT.glob(f"{RECORD}/*/flags.txt"))
        self.assertTrue(records)
        for record in records:
            target = record.parent.name.replace("quorate_inspect", "inspect")
            self.assertTrue(any(f"<{target}>" in check.split(")")[0] for check in checks), target)


if __name__ == "__main__":
    unittest.main()
