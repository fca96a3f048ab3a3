# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""How Sphinx makes the book; doc/build starts it."""
import pathlib
import re
import sys

HERE = pathlib.Path(__file__).parent
sys.path.insert(0, str(HERE))
import pages  # noqa: E402

project = "quorate"
copyright = "2026, the quorate authors"
extensions = ["myst_parser"]
myst_enable_extensions = ["deflist"]
myst_heading_anchors = 6

html_theme = "furo"
html_title = "quorate"
html_static_path = [str(HERE / "static")]
html_css_files = ["book.css"]
html_copy_source = False
html_use_index = False
html_show_sphinx = False
html_search_scorer = str(HERE / "scorer.js")
highlight_language = "text"  # what programs say, mostly
pygments_style = "friendly"
pygments_dark_style = "nord"


def source_pages(app, sources):
    """The files that pages lead to, so that the book is whole without a network."""
    for path in sources:
        name = path.relative_to(pages.ROOT).as_posix()
        if path.is_dir():
            links = [f'<li><a href="{path.name}/{f.name}.html">{f.name}</a></li>'
                     for f in sorted(path.iterdir()) if f in sources]
            body = f"<ul>{''.join(links)}</ul>"
        else:
            language = {".hpp": "cpp", ".cpp": "cpp", ".py": "python"}.get(path.suffix, "text")
            body = app.builder.highlighter.highlight_block(path.read_text(), language, force=True)
        yield f"source/{name}", {"title": name, "body": f"<h1>{name}</h1>{body}"}, "page.html"


def complete_theme(app, error):
    """Debian's Furo leads to files that a book without Debian's web server does not have. Browsers
    refuse its script, too, which is made of two modules and called as if it were none. So what it
    leads to is put into its own files."""
    if error:
        return
    static = pathlib.Path(app.outdir) / "_static"
    for name, leads, folder in (
            ("scripts/furo.js", r'import \w+ from "\./(.*)";', static / "scripts"),
            ("styles/furo.css", r"@import url\(/(javascript/.*?)\);", pathlib.Path("/usr/share"))):
        file = static / name
        file.write_text(re.sub(leads, lambda to: (folder / to[1]).read_text(), file.read_text()))


def link_signatures(app, page, template, context, tree):
    """Moves the links that follow a block of code in the reference into that block."""
    def move(block):
        code = block["code"]
        for target, name in re.findall(r'href="([^"]+)".*?(\w+)</span></code>', block["links"]):
            code = re.sub(rf'<span class="\w+">{name}</span>', rf'<a href="{target}">{name}</a>',
                          code)
        return code

    if page.startswith("reference/"):
        context["body"] = re.sub(r"(?s)(?P<code><pre>(?:(?!</pre>).)*</pre></div>\s*</div>)\s*"
                                 r"<p>Uses: (?P<links>.*?)</p>", move, context["body"])


def setup(app):
    sources = pages.make(pathlib.Path(app.srcdir))
    app.connect("html-collect-pages", lambda app: source_pages(app, sources))
    app.connect("html-page-context", link_signatures)
    app.connect("build-finished", complete_theme)
