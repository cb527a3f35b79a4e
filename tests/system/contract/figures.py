#!/usr/bin/python3 -B
"""Lists families' costs and levels and the numbers of monthly reports, and finds those that change.

    figures.py list <RESULTS               prints one line NAME = VALUE for each figure
    figures.py compare FIGURES <RESULTS    prints each change, as cures.py reads it

Each line of RESULTS is {QUERY: RESULT}, of `report month` or of `explain` for the rule
hospital_bills. Results may gain figures. In FIGURES, a comment may follow a value.
"""
import json
import re
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import parse_qsl

PERIOD = re.compile(r'\d{4}年\d+月(\d+日)?|近\d+个月')
NUMBER_IN_SENTENCE = re.compile(r'([^\d，。、]*)(\d+(?:\.\d+)?)')


class Figure(NamedTuple):
    name: str
    value: str | float
    comment: str = ''


def figures_of_family(family: str, explanation: dict[str, Any]) -> Iterator[Figure]:
    rule, = explanation['explained_rules']
    yield Figure(f'{family} cost', rule['terms'][0]['left_side']['quantity'])
    yield Figure(f'{family} level', explanation['level']['name'])


def figures_of_row(name: str, row: dict[str, Any]) -> Iterator[Figure]:
    """Names the numbers of a sentence by their position, so that it may be reworded."""
    for column, value in row['by_figure'].items():
        yield Figure(f'{name} {column}', value)
    sentence = PERIOD.sub('', row.get('text', ''))
    for position, (words, number) in enumerate(NUMBER_IN_SENTENCE.findall(sentence), 1):
        yield Figure(f'{name} {position}', number, words)


def figures_of_report(month: str, area: str, report: dict[str, Any]) -> Iterator[Figure]:
    for table, contents in report['tables'].items():
        if table != 'definitions':
            for row in contents['report_rows']:
                title = row['name'].partition('（')[0]
                yield from figures_of_row(f'{month} {area} {table} {title}', row)
    for family in report['waiting_families']:
        yield Figure(f'{month} {area} waiting {family["household"]["id"]} level',
                     family['level']['name'])


def figures_of(lines: Iterable[str]) -> Iterator[Figure]:
    for line in lines:
        (query, result), = json.loads(line).items()
        arguments = dict(parse_qsl(query.partition('?')[2]))
        if 'status' in result:
            sys.exit(f'{query}: {result["detail"]}')
        if 'household' in arguments:
            yield from figures_of_family(arguments['household'], result)
        else:
            yield from figures_of_report(arguments['month'], arguments['area'], result)


def text_of(value: str | float) -> str:
    """Writes 100.0 as 100, since JSON does not distinguish them."""
    return str(value).removesuffix('.0')


def main(verb: str, file: str = '') -> None:
    shown: dict[str, Figure] = {}
    for figure in figures_of(sys.stdin):
        if shown.setdefault(figure.name, figure) is not figure:
            sys.exit(f'two figures are named {figure.name}')
    if verb == 'list':
        for name, value, comment in shown.values():
            print(f'{name} = {text_of(value)}' + (f'  # {comment}' if comment else ''))
        return
    for line in Path(file).read_text('utf-8').splitlines():
        name, recorded = line.partition('  #')[0].split(' = ')
        value = text_of(shown[name].value) if name in shown else 'gone'
        if value != recorded:
            print(name, recorded, value, sep='\t')


main(*sys.argv[1:])
