# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Makes the pages that Sphinx reads: the documents, with links that lead to pages of the book, and
the reference."""
import os
import pathlib
import re

import links
import reference
import reference_page
import repository

ROOT = repository.ROOT
# Keeps a page out of the navigation, which Sphinx renders anew for every page of the book.
ORPHAN = "---\norphan: true\n---\n"
# Not text, but code: fenced, or indented behind an empty line.
CODE = re.compile(r"(?m)(^ *```(?:.*\n)*?^ *```$|(?<=\n\n)(?: {4}.*\n)+)")
LINK = re.compile(r"(?P<text>!?\[(?:[^\[\]]|\[[^\]]*\])*\])"
                  r"\((?P<target>[^)#:\s]+)(?P<anchor>#[^)\s]+)?\)")
FILE_NAME = re.compile(r"\[[\w./]+\.md(#[\w-]+)?\]")
FROM = re.compile(r"(?m)^(?P<indent> *)<!-- from (?P<source>\S+) -->\n+"
                  r"(?P<code> *```(?:.*\n)*?^ *```)$")
# An entry of the glossary. In the book each word is a heading, so a search finds it first.
WORD = re.compile(r"(?m)^- \*\*(?P<word>.+)\*\*: ")
# How a picture darkens itself. In the book the style does that, also for who chose dark by hand.
DARK = re.compile(rb"(?ms)^@media \(prefers-color-scheme: dark\) \{\n.*?^\}\n")


class Book:
    """The pages below `to`, and the files of the repository that they lead to."""

    def __init__(self, to):
        self.to, self.sources = to, set()
        self.places = {ROOT / "README.md": "index.md"}
        for path in (ROOT / "doc").rglob("*"):
            if path.suffix in (".md", ".svg", ".png"):
                self.places.setdefault(path, path.relative_to(ROOT / "doc").as_posix())
        for name in repository.pages():
            self.places.setdefault(ROOT / name, name)
        self.generated = {reference_page.PAGE: reference_page.full_page()}
        for name, text in reference.pages().items():
            path = repository.REFERENCE / name
            self.places[path] = f"reference/{name}"
            self.generated[path] = text
        for header in reference.paths_with_pages():
            self.places[repository.INCLUDE / header] = f"reference/{links.page_of(header)}"

    def lead(self, text, path, page, anchor=""):
        """A link to where a file of the repository stands in the book. A header stands for
        its page of the reference, except on that page."""
        if path in self.places and (anchor or self.places[path] != page):
            to = os.path.relpath(self.places[path], pathlib.PurePath(page).parent)
            return f"{text}({to}{anchor})"
        return self.lead_to_source(text[1:-1], path, page)

    def lead_to_source(self, text, path, page):
        """A link to the text of a file. Sphinx does not know such pages, so it is HTML."""
        self.sources |= {path, *(path.iterdir() if path.is_dir() else ())}
        place = f"source/{path.relative_to(ROOT).as_posix()}.html"
        return f'<a href="{os.path.relpath(place, pathlib.PurePath(page).parent)}">{text}</a>'

    def turn(self, origin):
        """The text of a document, with its links turned."""
        page = self.places[origin]

        def name_source(block):
            link = self.lead_to_source(block["source"], ROOT / block["source"], page)
            return f"{block['code']}\n\n{block['indent']}<p class=\"from\">{link}</p>\n"

        def turn_link(link):
            path = pathlib.Path(os.path.normpath(origin.parent / link["target"]))
            text = link["text"]
            if FILE_NAME.fullmatch(text) and path.suffix == ".md":  # pages have titles here
                text = f"[{path.read_text().splitlines()[0].lstrip('# ')}]"
            return self.lead(text, path, page, link["anchor"] or "")

        parts = CODE.split(self.generated.get(origin) or origin.read_text())
        parts[::2] = (LINK.sub(turn_link, part) for part in parts[::2])
        text = "".join(parts)
        if page == "concepts.md":
            text = WORD.sub(r"\n### \g<word>\n\n", text)
        return FROM.sub(name_source, text)


def navigation():
    """The manual's index and the rows of its tables, as Sphinx wants them."""
    yield "\n```{toctree}\n:hidden:\n\nReading paths <README>\n```\n"
    text = (ROOT / "doc/README.md").read_text()
    for caption, row in re.findall(r"(?m)^\| ([^|]+) \| (\[.*) \|$", text):
        pages = re.findall(r"\[([^\]]*)\]\(([^)\s]*)\.md\)", row)
        lines = (f"{title} <{place.removeprefix('../')}>" for title, place in pages)
        yield f"\n```{{toctree}}\n:hidden:\n:caption: {caption}\n\n" + "\n".join(lines) + "\n```\n"


def make(to):
    """Writes all pages, and gives the files that they lead to."""
    book = Book(to)
    made, toctrees = {}, "".join(navigation())
    for path, page in book.places.items():
        if path.suffix in (".svg", ".png"):
            made[page] = DARK.sub(b"", path.read_bytes())
        elif path.suffix == ".md":
            is_listed = page == "index.md" or f"<{page.removesuffix('.md')}>" in toctrees
            made[page] = (("" if is_listed else ORPHAN) + book.turn(path)).encode()
    made["index.md"] += toctrees.encode()
    for page, content in made.items():
        path = to / page
        path.parent.mkdir(parents=True, exist_ok=True)
        if not path.exists() or path.read_bytes() != content:  # Sphinx reads again what is new
            path.write_bytes(content)
    for path in to.rglob("*.*"):
        if path.relative_to(to).as_posix() not in made:
            path.unlink()
    return sorted(book.sources)
