"""Adapts the manual, which is written for GitHub's Markdown, to MkDocs."""

import logging
import os
import re
import sys
from pathlib import Path

from mkdocs.structure.files import File
from mkdocs.utils import get_relative_url

REPOSITORY = Path(__file__).resolve().parents[2]
DOCS = REPOSITORY / "docs"
CHANGELOG = REPOSITORY / "CHANGELOG.md"
MERMAID = Path(sys.prefix) / "node_modules/@mermaid-js/tiny"

log = logging.getLogger("mkdocs.hooks")


def on_config(config):
    """Builds the navigation from the index: a tab for its introduction and each heading, and a section for each list item."""
    tab = ["README.md"]
    config.nav = [{"Home": tab}]
    for line in (DOCS / "README.md").read_text().splitlines():
        if line.startswith("## "):
            tab = []
            config.nav.append({line.removeprefix("## "): tab})
            continue
        pages = [{title: path.removeprefix("../")} for title, path in re.findall(r"\[(.+?)]\((.+?)\)", line)]
        section = re.match(r"\* \*\*(.+?):\*\*", line)
        tab.extend([{section[1]: pages}] if section else pages)


def on_files(files, config):
    for uri, source in {
        CHANGELOG.name: CHANGELOG,
        "assets/manual.css": REPOSITORY / "hack/site/manual.css",
        "assets/mermaid.js": MERMAID / "dist/mermaid.tiny.js",
        "assets/mermaid.LICENSE.txt": MERMAID / "LICENSE",
    }.items():
        files.append(File.generated(config, uri, abs_src_path=str(source)))


def on_page_markdown(markdown, page, config, files):
    if title := re.search(r"(?m)^# (.+)", markdown):
        # Search results need the whole title, because many pages are "Overview" in the navigation.
        page.meta["title"] = title[1].replace("`", "")
    if page.file.src_uri.startswith("reference/") or page.file.src_uri == CHANGELOG.name:
        page.meta["search"] = {"boost": 0.3}
    linked = re.sub(r"(?<=]\()[^)#: ]+(?=[)#])", lambda link: resolve_link(link[0], page, config), markdown)
    return "\n".join(indent_lists(linked.splitlines()))


def on_page_content(html, page, config, files):
    # GitHub removes the backslash of an escaped pipe in a table's code, and Python-Markdown doesn't.
    html = re.sub(r"<td>.*?</td>", lambda cell: cell[0].replace("\\|", "|"), html)
    if 'class="mermaid"' in html:
        # The theme would otherwise load Mermaid from the internet, which not every reader can reach.
        html += f'<script src="{get_relative_url("assets/mermaid.js", page.url)}"></script>'
    return html


def resolve_link(link, page, config):
    """Returns a link within the site, which MkDocs checks, or one to a file of the repository."""
    target = (Path(page.file.abs_src_path).parent / link).resolve()
    if target == CHANGELOG:
        target = DOCS / CHANGELOG.name
    if target.is_relative_to(DOCS):
        return os.path.relpath(target, (DOCS / page.file.src_uri).parent)
    if not target.exists():
        log.warning("%s links to %s, which doesn't exist.", page.file.src_uri, link)
    if not config.repo_url:
        return target.as_uri()
    return f"{config.repo_url}/blob/{os.environ.get('GITHUB_SHA', 'main')}/{target.relative_to(REPOSITORY)}"


def indent_lists(lines):
    """Python-Markdown needs four spaces before an item's content, and a blank line after an item with several blocks."""
    width, has_blocks, in_fence = 0, False, False
    for line in lines:
        if line.startswith("```"):
            in_fence = not in_fence
        if not in_fence and (marker := re.match(r"(\*|\d+\.) ", line)):
            if width and has_blocks:
                yield ""
            width, has_blocks = marker.end(), False
        elif not line:
            has_blocks = True
        elif width and line.startswith(" " * width):
            line = "    " + line[width:]
        else:
            width = 0
        yield line
