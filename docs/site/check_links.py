"""check_links.py DIRECTORY: fails if a page refers to a missing file or anchor, or loads something from another host.

Links to other hosts are not followed.
"""

import sys
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import unquote, urlsplit


class Page(HTMLParser):
    def __init__(self, file: Path) -> None:
        super().__init__()
        self.anchors = {""}
        self.links = set()
        self.feed(file.read_text("utf-8"))

    def handle_starttag(self, tag, attrs) -> None:
        for name, value in attrs:
            if name == "id":
                self.anchors.add(value)
            elif name in ("href", "src") and value:
                self.links.add((tag, value))


def main(site: Path) -> None:
    pages = {file: Page(file) for file in site.rglob("*.html")}
    errors = []
    for file, page in pages.items():
        for tag, link in page.links:
            url = urlsplit(link)
            if url.scheme or url.netloc:
                if tag != "a":
                    errors.append(f"{file.relative_to(site)}: loads {link} from another host")
                continue
            if file.name == "constant-values.html" and not url.path:
                continue  # javadoc 17 omits the anchors for the table of contents of this page
            start = site if url.path.startswith("/") else file.parent
            target = (start / unquote(url.path).lstrip("/")).resolve() if url.path else file
            if not target.exists() or (target in pages and unquote(url.fragment) not in pages[target].anchors):
                errors.append(f"{file.relative_to(site)}: broken link to {link}")
    if errors or not pages:
        sys.exit("\n".join(sorted(errors)) or f"{site} has no pages")
    print(f"The links of {len(pages)} pages work.")


main(Path(sys.argv[1]).resolve())
