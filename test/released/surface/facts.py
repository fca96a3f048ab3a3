# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Turns what programs print into facts: short lines without descriptions, in named sections.

A compatible change only adds facts. So whatever must not grow, such as the required fields of a
request, is one fact, and whatever may grow is one fact for each element."""
import json
import re
import statistics
from collections.abc import Iterable, Iterator

from cluster import Json

Fact = tuple[str, str]  # the section and the line
PROSE = {"description", "summary", "title", "example", "examples"}
FLAG = r"--[a-z][\w-]*"
LITERAL = rf"{FLAG}|\$\w+|\b\d(?:[\w.:]*\w)?|\b(?:twice|half|tenth|two|three|four)\b"


def to_text(facts: Iterable[Fact]) -> str:
    sections: dict[str, str] = {}
    for section, line in dict.fromkeys(facts):
        sections[section] = sections.get(section, f"[{section}]\n") + line + "\n"
    return "\n".join(sections.values())


def from_text(text: str) -> Iterator[Fact]:
    section = ""
    for line in text.splitlines():
        if line.startswith("["):
            section = line[1:-1]
        elif line:
            yield section, line


def breaks(released: Iterable[Fact], today: Iterable[Fact]) -> list[str]:
    """The released facts that no longer hold, each with today's fact about the same thing."""
    kept = set(today)
    now = {(section, line.split(": ")[0]): line for section, line in kept}
    return [f"[{section}] {line}\n    now: {now.get((section, line.split(': ')[0]), 'missing')}"
            for section, line in released if (section, line) not in kept]


def default_in(description: str) -> str:
    """Of a default that takes several words, only the numbers and names count."""
    if found := re.search(r"(\w+)(, which is the default| \((the )?default\))", description):
        return found[1]
    if found := re.search(r"\b[Dd]efault(?:s to| is|:)? (.*?)(?:[;)]|\. |\.?$)", description):
        return " ".join(re.findall(LITERAL, found[1])) if " " in found[1] else found[1]
    return ""


def of_help(program: str, text: str) -> Iterator[Fact]:
    """An entry is indented by two spaces, and two more spaces precede its description. One is
    enough if the description begins in the same column as the others."""
    usage = "".join(re.findall(r"(?s)Usage:.*?\n\n", text))
    heads = [usage]
    yield from (("commands", name) for name in re.findall(rf"{program} ([a-z]+)\b", usage))
    text = re.sub(r"(?m)^Examples?:\n(.+\n)*", "", text)
    column = statistics.mode(map(len, re.findall(r"(?m)^ {8,}", text) or [""]))
    for head, description in re.findall(r"(?m)^  (\S+(?: \S+)*)(.*(?:\n {3,}.*)*)", text):
        if not description and column and re.match(r" [a-z]", head[column - 3:]):
            head, description = head[:column - 3], head[column - 3:]
        name = head.split()[0]
        heads.append(head)
        if name.startswith("--"):
            if default := default_in(" ".join(description.split())):
                yield "defaults", f"{name}: {default}"
        elif name[0].isalpha() and name != program and " of (" not in head:  # a sample system
            # Keywords have the case of the command, and placeholders have the other case.
            keyword = r"\b[A-Z][A-Z-]+\b" if name.isupper() else r"(?<![-.])\b[a-z][a-z-]+\b"
            for form in head.split(", "):
                words = re.findall(keyword, form)
                yield from (("commands", " ".join(dict.fromkeys([words[0], word])))
                            for word in words)
    for flag, value in re.findall(rf"({FLAG})( \[?\w)?", "\n".join(heads)):
        yield "flags", flag + " VALUE" * bool(value)


def of_metrics(text: str) -> Iterator[Fact]:
    for name, kind in re.findall(r"(?m)^# TYPE (\S+) (\S+)", text):
        yield "types", f"{name}: {kind}"
    for name, labels in re.findall(r"(?m)^(\w+)\{(.*)\} ", text):
        for label, value in re.findall(r'(\w+)="((?:\\.|[^"])*)"', labels):
            # Queries select by words such as role="leader". Other values differ between runs.
            is_word = re.fullmatch(r"[a-z_]+", value) and not name.endswith("_info")
            yield "labels", f"{name} {label}" + f"={value}" * bool(is_word)


def of_schema(path: str, schema: Json) -> Iterator[str]:
    """The constraints on a value are one fact, because a further one rejects more values."""
    if not isinstance(schema, dict):
        yield f"{path}: {json.dumps(schema)}"
        return
    constraints = []
    for key, value in sorted(schema.items()):
        if key == "properties":
            for name, field in value.items():
                mark = "" if name in schema.get("required", []) else "?"
                yield from of_schema(f"{path}.{name}{mark}", field)
        elif key == "enum":
            yield from (f"{path} may be {json.dumps(each)}" for each in value)
        elif key in ("oneOf", "anyOf", "allOf", "prefixItems"):
            for number, part in enumerate(value):
                yield from of_schema(f"{path}/{key}{number}", part)
        elif key == "$ref":
            constraints.append(f"see {value.removeprefix('#/components/')}")
        elif key in PROSE or key == "required":
            continue
        elif isinstance(value, dict):
            inner = f"{path}/{key}".removesuffix("/content/application/json/schema")
            yield from of_schema(inner, value)
        else:
            constraints.append(f"{key}={json.dumps(value)}".replace('"', ""))
    if constraints:
        yield f"{path}: {' '.join(constraints)}"


def of_openapi(document: Json) -> Iterator[Fact]:
    def resolved(part: Json) -> Json:
        if "$ref" not in part:
            return part
        kind, name = part["$ref"].split("/")[-2:]
        return document["components"][kind][name]

    def required_in(part: Json) -> list[str]:
        """A new optional field may have required fields of its own."""
        part = resolved(part)
        names = required_in(part["items"]) if isinstance(part.get("items"), dict) else []
        for name in part.get("required", []):
            names += [name, *(f"{name}.{each}" for each in required_in(part["properties"][name]))]
        return names

    for path, methods in document["paths"].items():
        for method, route in methods.items():
            if method == "parameters":
                continue
            lines, required = [f"operation: {route.get('operationId')}"], []
            for each in map(resolved, methods.get("parameters", []) + route.get("parameters", [])):
                lines += of_schema(f"{each['in']} {each['name']}", each["schema"])
                required += [each["name"]] * each.get("required", False)
            body = resolved(route.get("requestBody", {}))
            lines += of_schema("request", body)
            for content in body.get("content", {}).values():
                required += ["(body)"] * body.get("required", False)
                required += required_in(content["schema"])
            lines.append(f"requires: {' '.join(sorted(required)) or 'nothing'}")
            for status, response in route["responses"].items():
                lines += list(of_schema(status, response)) or [status]
            yield from ((f"{method.upper()} {path}", line) for line in lines)
    for kind, parts in document.get("components", {}).items():
        for name, part in parts.items():
            yield from ((f"{kind}/{name}", line) for line in of_schema("$", part))
