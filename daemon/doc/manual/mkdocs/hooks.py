"""MkDocs hooks: the generated reference, attached files, the search index and the workbench's links.

$SHOUWANG_BUILD is the folder of the program that describes its commands, settings and events.
"""
import html
import json
import os
import re
import shutil
import subprocess
from pathlib import Path

from mkdocs.structure.files import File

TOP = Path(__file__).resolve().parents[4]
LINK = re.compile(r"\[([^\]]*)\]\((?!\w+:)([^)#]+)(#[^)]*)?\)")
SECTION = re.compile(r'<h\d id="(.*?)">(.*?)</h\d>(.*?)(?=<h\d|\Z)', re.S)
TYPES = {"string": "文字", "number": "数", "integer": "整数", "boolean": "是否", "array": "列表"}
search_index = []


# ---- the reference -------------------------------------------------------------------------------


def shouwang(*args):
    return subprocess.check_output(
        [Path(os.environ["SHOUWANG_BUILD"], "shouwang"), *args],
        env={**os.environ, "LANGUAGE": "zh_CN", "LC_ALL": "C.UTF-8"},
        encoding="utf-8",
    )


def escape(text):
    """Escapes what Markdown would interpret, except in code spans."""
    return re.sub(r"(`[^`]*`)|[|*<\[]", lambda m: m[1] or f"&#{ord(m[0])};", text)


def commands():
    """Converts the manual page, and groups its commands by noun."""
    roff = shouwang("help", "--man", "--all").replace("\\-", "-").replace("\\&", "").replace("\\\\", "\\")
    nouns = dict(re.findall(r"^\.TP 14\n\.B (.*)\n(.*)", roff, re.M))

    def heading(match):
        noun = match[2]
        return (f"\n## {noun}：{nouns.pop(noun)}\n" if noun in nouns else "") + f"\n### {match[1]}\n"

    def options(match):
        rows = re.findall(r"\.B (.*)\n(.*)", match[0])
        return "\n| 写法 | 说明 |\n|---|---|\n" + "".join(f"| `{a}` | {escape(b)} |\n" for a, b in rows)

    text = roff[roff.index(".SH 简介") : roff.index(".SH 参见")]
    for pattern, replacement in [
        (r"^\.TP 14\n.*\n.*\n|^\.SH (名词|命令)\n", ""),
        (r"(^\.TP\n.*\n.*\n)+", options),
        (r"^\.SH (.*)", r"\n## \1\n"),
        (r"^\.SS ((\S+).*)", heading),
        (r"^\.I (.*)", r"    \1"),
        (r"^\.PP\n示例： (.*)", r"\n示例：`\1`"),
        (r"^\.PP\n(.*)", lambda m: "\n" + escape(m[1])),
    ]:
        text = re.sub(pattern, replacement, text, flags=re.M)
    return text


def values_of(node):
    if "enum" in node:
        return "、".join(f"`{value}`" for value in node["enum"] if value is not None)
    if "minimum" in node and "maximum" in node:
        return f"{node['minimum']} 到 {node['maximum']}"
    kind = node.get("type")
    return TYPES.get(kind[0] if isinstance(kind, list) else kind, "")


def key_rows(node, definitions, path=""):
    """Yields a table row for each key below a node of a JSON Schema."""
    if not isinstance(node, dict):
        return
    if "$ref" in node:
        node = definitions[node["$ref"].split("/")[-1]]
    for key, child in node.get("properties", {}).items():
        name = f"{path}.{key}".lstrip(".")
        words = "。".join(child[part] for part in ("title", "description") if part in child)
        required = "是" if key in node.get("required", []) else ""
        yield f"| `{name}` | {values_of(child)} | {required} | {escape(words)} |\n"
        yield from key_rows(child, definitions, name)
    yield from key_rows(node.get("items"), definitions, path + "[]")
    for child in [node.get("additionalProperties"), *node.get("patternProperties", {}).values()]:
        yield from key_rows(child, definitions, path + ".*")


def key_table(node, definitions):
    rows = "".join(key_rows(node, definitions))
    return rows and "\n| 键 | 取值 | 必写 | 说明 |\n|---|---|---|---|\n" + rows


def settings():
    text = ""
    for kind in ("config", "subscriptions", "messages", "people", "cases", "calendar"):
        schema = json.loads(shouwang("schema", kind))
        text += f"\n## {schema['title'].replace('守望：', '')}\n" + key_table(schema, schema["$defs"])
    return text


def events():
    schema = json.loads(shouwang("schema", "events", TOP / "rules"))
    text = "\n## 每条事件都有的\n\n以下各节是 `type` 的取值，表里是 `data` 的字段。\n" + key_table(schema, {})
    for name, event in schema["$defs"].items():
        text += f"\n## {event.get('title', '')} {name}\n\n{escape(event.get('description', ''))}\n"
        text += key_table(event["properties"].get("data"), schema["$defs"])
    return text


GENERATED = {f"reference/{write.__name__}.md": write for write in (commands, settings, events)}


# ---- hooks ---------------------------------------------------------------------------------------


def target_of(link, file):
    return (Path(file.abs_src_path).parent / link[2]).resolve()


def on_files(files, config):
    """Attaches each file that the manual links to elsewhere in the source tree, as a page."""
    for file in [file for file in files if file.src_uri.startswith("mkdocs/")]:
        files.remove(file)  # This folder builds the manual, and is no part of it.
    targets = {
        target_of(link, file)
        for file in files.documentation_pages()
        for link in LINK.finditer(Path(file.abs_src_path).read_text("utf-8"))
    }
    for target in sorted(targets):
        if Path(config.docs_dir).resolve() not in target.parents and target.is_file():
            name = "attached" / target.relative_to(TOP).with_suffix(".md")
            file = File(str(name), config.docs_dir, config.site_dir, False)
            file.abs_src_path = str(target)
            files.append(file)
    config.extra["version"] = shouwang("version").strip()


def on_page_markdown(markdown, page, files, **_):
    """Appends the reference, and points links at the attached files."""
    source, name = Path(page.file.abs_src_path), page.file.src_uri
    names = {Path(file.abs_src_path).resolve(): file.src_uri for file in files}

    def relink(link):
        target = names.get(target_of(link, page.file))
        if target is None:  # An attached file may refer to sources. Otherwise, MkDocs reports it.
            return link[1] if name.startswith("attached/") else link[0]
        return f"[{link[1]}]({os.path.relpath(target, Path(name).parent)}{link[3] or ''})"

    if source.suffix != ".md":
        page.title = source.name
        return (
            f"# {source.name}\n\n装好以后在 `/usr/share/doc/shouwang/{source.relative_to(TOP)}`。\n\n"
            f"```\n{source.read_text('utf-8')}\n```"
        )
    return LINK.sub(relink, markdown) + (GENERATED[name]() if name in GENERATED else "")


def plain(content):
    return " ".join(html.unescape(re.sub(r"<[^>]*>", "", content)).split())


def on_page_content(content, page, **_):
    """Joins Chinese lines, which a browser would separate by a space, and indexes the sections."""
    content = re.sub(r"(?s)(<pre.*?</pre>)|(?<=[\u3000-\uffef])\n *", lambda m: m[1] or "", content)
    if not page.file.src_uri.startswith(("attached/", "NEWS.md")):
        for anchor, title, text in SECTION.findall(content):
            title = " › ".join(dict.fromkeys([page.title, plain(title)]))
            search_index.append({"url": f"{page.url}#{anchor}", "title": title, "text": plain(text)})
    return content


def on_post_build(config):
    site = Path(config.site_dir)
    shutil.copy(TOP / "daemon/interface/web/pages/files/tokens.css", site)
    # The index is a script, because a page that is opened from disk may not fetch JSON.
    index = json.dumps(search_index, ensure_ascii=False)
    (site / "sections.js").write_text(f"const sections = {index};", "utf-8")
    (site / "help").mkdir()
    for page, url in config.extra["help"].items():
        (site / "help" / f"{page}.html").write_text(
            f'<!doctype html><meta charset="utf-8"><meta http-equiv="refresh" content="0; url=../{url}">'
            f'<a href="../{url}">{config.site_name}</a>\n',
            "utf-8",
        )
    for sitemap in site.glob("sitemap.*"):  # useless offline, and it holds the time of the build
        sitemap.unlink()
