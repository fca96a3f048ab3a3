# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Asks the compiler which supported names of a release are types that the codec accepts."""
import pathlib
import re
import subprocess

COMPILER = ["clang++-16", "-std=c++20"]
# Boost.PFR needs gigabytes to count the fields of a very large struct, so no command has one.
PROBE = """
template <class T>
concept accepted = std::default_initializable<T> && !std::is_empty_v<T> &&
                   (sizeof(T) <= 1024 || quorate::codecs::hooked<T>) && quorate::codable<T>;
#line 1 "names"
"""
HEAD = """\
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Written by record.py: the supported types that the codec accepts, other than templates.
#ifndef QUORATE_TEST_RELEASED_SURFACE_TYPES_HPP
#define QUORATE_TEST_RELEASED_SURFACE_TYPES_HPP

"""


def supported_names(tree: pathlib.Path) -> dict[str, list[str]]:
    """The names of each supported header."""
    text = (tree / "test/tools/public_names.txt").read_text()
    return {header: re.findall(r"(?m)^ {4}(\w+(?:::\w+)*)", names)
            for header, names in re.findall(r"(?m)^([\w/]+\.hpp).*\n((?: .*\n)*)", text)}


def includes(headers: dict[str, str]) -> str:
    return "".join(f"#include <{header}>\n" for header in sorted(set(headers.values())))


def may_be_value(name: str, header: pathlib.Path) -> bool:
    """Spares the compiler templates, functions, policies, and classes without an encoding."""
    if name.startswith(("sim::", "testing::")) or name.endswith("_policies"):
        return False
    code, name = re.sub(r"//.*", "", header.read_text()), name.split("::")[-1]
    if found := re.search(rf"(?m)^(.*)\n(struct|class|enum class|using) {name}\b", code):
        return (not re.match(r"template| +requires", found[1]) and
                (found[2] != "class" or "void encode(" in code))
    # Any other name may be a type of an included header.
    return not re.search(rf"(concept|constexpr \S+) {name}\b|\b{name}[(<]", code)


def codable_types(tree: pathlib.Path) -> dict[str, str]:
    """The header of each type. Every name gets a line, and the lines without an error remain."""
    headers = {name: header for header, names in supported_names(tree).items() for name in names
               if may_be_value(name, tree / "include" / header)}
    source = includes(headers) + PROBE + "".join(
        f"static_assert(accepted<quorate::{name}>);\n" for name in headers)
    done = subprocess.run(
        [*COMPILER, f"-I{tree}/include", "-fsyntax-only", "-w", "-ferror-limit=0", "-xc++", "-"],
        input=source, capture_output=True, text=True, check=False, timeout=600)
    errors = done.stderr
    assert done.returncode == 1 and "fatal error" not in errors, errors[-2000:]
    refused = set(map(int, re.findall(r"(?m)^names:(\d+):", errors)))
    return {name: headers[name] for line, name in enumerate(headers, 1) if line not in refused}


def enumerators(name: str, header: pathlib.Path) -> list[str]:
    code = re.sub(r"//.*", "", header.read_text())
    found = re.search(rf"enum class {name.split('::')[-1]}\b[^;{{]*{{([^}}]*)}}", code)
    return re.findall(r"(?:^|,)\s*(\w+)", found[1]) if found else []


def types_header(tree: pathlib.Path) -> str:
    headers = codable_types(tree)
    body = ""
    for name, header in headers.items():
        body += f"    PRINT_TYPE({name});\n"
        for value in enumerators(name, tree / "include" / header):
            body += f"    PRINT_VALUE({name}::{value});\n"
    return (f'{HEAD}{includes(headers)}#include "print_encoding.hpp"\n\n'
            f"inline void print_listed_types() {{\n{body}}}\n\n#endif\n")
