# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Reads what a header declares, with the `///` comments: the reference of the book is made of it.

It knows the C++ of this library, formatted by clang-format, and no other."""
import dataclasses
import re
import textwrap

CLOSING = {"(": ")", "[": "]", "{": "}"}
OTHER = re.compile(r'//[^\n]*|/\*(?:.|\n)*?\*/|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])+\'')
SCOPE = re.compile(r"(?:inline )?namespace\b([\w: ]*)\{")
RECORD = re.compile(r"\b(?:struct|class|union|enum)\b[^;={]*$")
DECLARED_BEFORE = (r"^static_assert|^extern|^template\s*<>"
                   r"|^(?!std::function<)[^(=]*\w(<.*>)?::[~\w]+\(")
USUAL_MEMBER = r"= (default|delete)$|\boperator(=|==|<=>)\(|^~"


@dataclasses.dataclass
class Declaration:
    space: str           # the namespace
    comment: str
    code: str = ""       # as it is formatted, without a body; none: the comment is of all behind it
    members: list = dataclasses.field(default_factory=list)  # of a class, or an enumeration


def skip(text, at):
    """The position behind what begins at `at`: a comment, a literal, a bracket with all in it, or
    one character."""
    if other := OTHER.match(text, at):
        return other.end()
    if text[at] not in CLOSING:
        return at + 1
    closing, at = CLOSING[text[at]], at + 1
    while text[at] != closing:
        at = skip(text, at)
    return at + 1


def behind(pattern, text, at):
    """The position behind the pattern, or none if it does not match there."""
    match = re.compile(pattern).match(text, at)
    return match and match.end()


def behind_angles(text, at):
    """The position behind the `<` at `at` and all that it opens."""
    at, depth = at + 1, 1
    while depth:
        depth += {"<": 1, ">": -1}.get(text[at], 0)
        at = skip(text, at)
    return at


def behind_constraint(text, at):
    """The position behind what stands behind a `requires`."""
    while at:
        at = behind(r"[\s!]*", text, at)
        if inner := behind(r"requires\s*", text, at):
            at = behind(r"\s*", text, skip(text, inner)) if text[inner] == "(" else inner
            at = skip(text, at)
        elif text[at] == "(":
            at = skip(text, at)
        else:
            at = behind(r"[\w:]+", text, at)
            at = behind_angles(text, at) if text[at] == "<" else at
        end, at = at, behind(r"\s*(&&|\|\|)", text, at)
    return end


def behind_body(text, at):
    """The position behind the body of a function, and the initializers before that."""
    while text[at] != "{":
        at = behind(r"\s*,?", text, skip(text, re.compile(r"[({]").search(text, at).start()))
        at = behind(r"\s*(?=\{)", text, at) or at
    return skip(text, at)


def read_declaration(text, begin):
    """(the end of the code without a body, where the body of a record begins, the end of all)."""
    at, has_parameters, has_value = begin, False, False
    while text[at] != ";":
        if angles := behind(r"template\s*(?=<)", text, at):
            at = behind_angles(text, angles)
        elif constraint := not has_value and behind(r"\brequires\b", text, at):
            at = behind_constraint(text, constraint)
        elif text[at] == "{" and RECORD.search(text, begin, at) and not has_parameters:
            return at, at + 1, text.index(";", skip(text, at)) + 1
        elif has_parameters and not has_value and behind(r"\{(?!\};)|:(?!:)", text, at):
            return at, None, behind_body(text, at)
        else:
            has_parameters |= text[at] == "("
            has_value |= text[at] == "="
            at = behind(r"operator(\(\)|[^(\w]+)|::|\w+", text, at) or skip(text, at)
    return at, None, at + 1


def is_worth_it(code, comment):
    """Neither what was declared before, nor what each type has and nothing is said of."""
    return not re.search(DECLARED_BEFORE, code) and (comment or not re.search(USUAL_MEMBER, code))


def read_enumerators(text, space):
    found, above = [], []
    for line in text.splitlines():
        if match := re.match(r"\s*/// ?(?!<)(.*)", line):
            above.append(match[1])
            continue
        code, _, beside = line.partition("//")
        if beside.startswith("/<") and not code.strip():
            found[-1].comment += beside[2:]
        for name in re.findall(r"\b([a-z]\w*)(?:\s*=[^,]+)?\s*(?:,|$)", code.strip()):
            found.append(Declaration(space, "\n".join(above) or beside.strip("/< "), name))
            above = []
    return found


def read_scope(text, at, space="", is_hidden=False):
    """What is declared from `at` to the end of its scope, and the position there."""
    found, comment = [], []
    while at < len(text) and text[at] != "}":
        if match := re.compile(r"///< ?([^\n]*)").match(text, at):
            if found and not is_hidden:
                found[-1].comment = "\n".join(filter(None, [found[-1].comment, match[1]]))
        elif match := re.compile(r"/// ?([^\n]*)").match(text, at):
            comment.append(match[1])
        elif match := re.compile(r"\n[ \t]*(?=\n)").match(text, at):
            comment = []
        elif match := re.compile(r"#(?:[^\n]*\\\n)*[^\n]*|//[^\n]*|\s").match(text, at):
            pass
        elif match := re.compile(r"(public|private|protected):").match(text, at):
            is_hidden = match[1] != "public"
        if match:
            at = match.end()
            continue
        if scope := SCOPE.match(text, at):
            names = re.findall(r"\w+", scope[1].replace("inline v1", ""))
            inner = "::".join(filter(None, [space, *names]))
            found += [Declaration(inner, "\n".join(comment))] if comment else []
            more, at = read_scope(text, scope.end(), inner)
            found, comment = found + more, []
            continue
        end, body, next_at = read_declaration(text, at)
        first = text.rfind("\n", 0, at) + 1
        code = textwrap.dedent(text[first:end]).strip()
        code = re.sub(r"\b(inline|friend) (?=\S)", "", code)
        if not re.search(r"(?m)^concept ", code):  # a concept's comments are part of its contract
            code = re.sub(r"(?m)^\s*//.*\n", "", code)
        is_ahead = not body and RECORD.match(code)  # of its definition
        if not (is_hidden or is_ahead) and is_worth_it(code, "\n".join(comment)):
            found.append(Declaration(space, "\n".join(comment), code))
            if body and re.match("enum", code):
                found[-1].members = read_enumerators(text[body:next_at - 2], space)
            elif body:
                is_class = re.search(r"(?m)^class ", code)
                found[-1].members, _ = read_scope(text, body, space, bool(is_class))
        comment, at = [], next_at
    return found, at + 1


def read_header(path):
    text = path.read_text()
    return read_scope(text, max(text.find("#define"), 0))[0]
