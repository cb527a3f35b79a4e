"""manual.py CHECK TOP BUILD - prints the faults that one check of manual.t finds."""
import re
import subprocess
import sys
from pathlib import Path
from urllib.parse import unquote

top, build = (Path(path).resolve() for path in sys.argv[2:])
site, manual = (build / "manual").resolve(), top / "daemon/doc/manual"
pages = {path: path.read_text("utf-8") for path in site.rglob("*.html")}
sources = {path: path.read_text("utf-8") for path in manual.rglob("*.md")}
assert pages and sources, "run make manual first"


def links():
    for path, text in pages.items():
        for tag, url in re.findall(r'<(\w+)[^>]* (?:href|src|action)="([^"]*)"', text):
            if url.startswith("data:") or (tag == "a" and url.startswith("https://")):
                continue
            name, _, anchor = unquote(url).partition("#")
            target = (path.parent / name).resolve() if name else path
            if site not in target.parents or not target.is_file():
                yield f"{path}: no file {url}"
            elif anchor and f'id="{anchor}"' not in pages[target]:
                yield f"{path}: no anchor {url}"
    yield from (path for path in site.rglob("*.css") if re.search(rb"url\(|@import", path.read_bytes()))


def contents():
    config = (top / "daemon/doc/manual/mkdocs/mkdocs.yml").read_text("utf-8")
    shell = (top / "daemon/interface/web/pages/files/workbench/shell.js").read_text("utf-8")
    yield from (path for path in sources if f"- {path.relative_to(manual)}\n" not in config)
    yield from set(re.findall(r"(?m)^  (\w+): \[", shell)) ^ {path.stem for path in site.glob("help/*")}


def markup():
    for path, text in pages.items():
        if site / "attached" not in path.parents:
            prose = re.sub(r"(?s)<code.*?</code>", "", text)
            for found in re.findall(r"(?m)(?:\|---|`|\*\*|(?:^|[。：]) *(?:-|\d\.) |^\.[A-Z]).{0,20}", prose):
                yield f"{path}: {found}"


def commands():
    roff = subprocess.check_output([build / "shouwang", "help", "--man", "--all"], encoding="utf-8")
    common, *sections = roff.replace("\\-", "-").split("\n.SS ")
    known = {
        section.split("\n")[0]: {"--help", *re.findall(r"(?m)^\.B (?:-\w, )?(--[\w-]+)", common + section)}
        for section in sections
    }
    yield from (name for name in known if f">{name}</h3>" not in pages[site / "reference/commands.html"])
    known |= {"version": set(), "help": {"--all"}}
    del sources[manual / "NEWS.md"]  # It also names commands that have been removed.
    for path, text in sources.items():
        for line in re.findall(r"(?m)(?:^ *|[`(]|[$|] )(?:sudo -u shouwang )?shouwang ([a-z][^`|#)\n]*)", text):
            name = max((name for name in known if f"{line} ".startswith(f"{name} ")), key=len, default=None)
            if name is None or not known[name].issuperset(re.findall(r" (--[a-z-]+)", line)):
                yield f"{path}: shouwang {line}"


def documents():
    for pattern in ("*.md", ".github/*.md", "daemon/**/*.md", "rules/*.md", "systemd/*.md", "tests/*.md", "tests/*/*.md"):
        for path in top.glob(pattern):
            for name in re.findall(r"\]\((?!\w+:)([^)#\s]+)", path.read_text("utf-8")):
                if not (path.parent / name).exists():
                    yield f"{path}: no file {name}"


for fault in globals()[sys.argv[1]]():
    print(fault)
