#!/usr/bin/python3 -B
"""Accepts the changes to a release's results that are listed as cured, and prints every other.

    cures.py RELEASE DATABASE CURED NEWS <CHANGES

facts.py and figures.py print CHANGES, as lines of a name, its recorded value and its present one,
with tabs between them. Any other line is an error of theirs, and is printed as it is.

In CURED, a line `NEWS: WORDS` is followed by a line `NAME = VALUE` for each result that this cure
changes. The release notes NEWS must have the words, above the heading of RELEASE. A line that
begins with `sqlite: ` or `postgres: ` holds only for that database.
"""
import re
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path


def read_cures(text: str, database: str) -> dict[str, str]:
    """Returns each line NAME = VALUE with the words above it, which are empty if there are none."""
    cures, words = {}, ''
    for line in text.splitlines():
        line = line.partition('  #')[0].strip().removeprefix(f'{database}: ')
        if line.startswith('NEWS:'):
            words = line.removeprefix('NEWS:').strip()
        elif line and not line.startswith(('#', 'sqlite: ', 'postgres: ')):
            cures[line] = words
    return cures


def notes_since(release: str, news: str) -> str:
    return re.split(rf'^## {re.escape(release)}\b', news, flags=re.MULTILINE)[0]


def faults(changes: Iterable[str], cures: dict[str, str], notes: str) -> Iterator[str]:
    changed = {}
    for line in changes:
        match line.split('\t'):
            case [name, recorded, present]:
                changed[f'{name} = {present}'] = recorded
            case _:
                yield line
    for change, recorded in changed.items():
        if change not in cures:
            yield f'{change}  # was {recorded}, and is not listed as cured'
    for cure, words in cures.items():
        if cure not in changed:
            yield f'{cure}  # is listed as cured, but has not changed to this value'
        if not words or words not in notes:
            yield f'{cure}  # the newer release notes lack its words "{words}"'


def main(release: str, database: str, cured: str, news: str) -> None:
    cures = read_cures(Path(cured).read_text('utf-8'), database)
    notes = notes_since(release, Path(news).read_text('utf-8'))
    for fault in faults(sys.stdin.read().splitlines(), cures, notes):
        print(fault)


main(*sys.argv[1:])
