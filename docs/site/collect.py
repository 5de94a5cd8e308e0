"""collect.py DIRECTORY: copies the pages of docs/, and all files that they lead to, into one directory for MkDocs."""

import os
import re
import shutil
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"
CODE_OR_LINK = re.compile(r"^```.*?^```|`[^`\n]*`|\]\(([^)\s:#]+)(#[^)\s]*)?\)", re.M | re.S)


def place_of(source: Path) -> Path:
    if source.is_relative_to(DOCS):
        return source.relative_to(DOCS)
    place = "project" / source.relative_to(ROOT)
    if source.is_dir():
        return place / "files.md"
    # A browser shows source files instead of saving them if they are named like text.
    return place if source.suffix == ".md" else place.with_name(place.name + ".txt")


def listing(directory: Path) -> str:
    names = sorted(file.name for file in directory.iterdir() if not file.name.startswith((".", "_", "target")))
    return f"# {directory.relative_to(ROOT)}\n\n" + "".join(f"- [{name}]({directory.name}/{name})\n" for name in names)


def collect(source: Path, site: Path) -> None:
    copy = site / place_of(source)
    if copy.exists():
        return
    copy.parent.mkdir(parents=True, exist_ok=True)
    if copy.suffix != ".md":
        shutil.copyfile(source, copy)
        return
    copy.touch()  # pages link to each other

    def follow(match: re.Match) -> str:
        if not match[1]:
            return match[0]
        target = (source.parent / match[1]).resolve()
        if not target.exists():
            sys.exit(f"{source.relative_to(ROOT)}: broken link to {match[1]}")
        collect(target, site)
        return f"]({os.path.relpath(site / place_of(target), copy.parent)}{match[2] or ''})"

    text = listing(source) if source.is_dir() else source.read_text("utf-8")
    copy.write_text(CODE_OR_LINK.sub(follow, text), "utf-8")


def main(site: Path) -> None:
    navigation = (ROOT / "docs/site/mkdocs.yml").read_text("utf-8")
    index = (DOCS / "index.md").read_text("utf-8")
    for page in sorted(DOCS.glob("*.md")):
        if page.name != "index.md" and not (f" {page.name}\n" in navigation and f"({page.name})" in index):
            sys.exit(f"add {page.name} to both docs/site/mkdocs.yml and docs/index.md")
        collect(page, site)
    shutil.copy(ROOT / "docs/site/manual.css", site)


main(Path(sys.argv[1]))
