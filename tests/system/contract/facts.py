#!/usr/bin/python3 -B
"""Lists the stored facts in the results of queries, and finds those that are no longer shown.

    facts.py list HISTORY <RESULTS     prints the facts, one line for each row of a list
    facts.py compare FACTS <RESULTS    prints each change, as cures.py reads it

Each line of RESULTS and FACTS is {QUERY: RESULT}. A result may gain members and rows, and its rows
may change their order. Sentences may be reworded: of a sentence, only the Chinese phrases that
people wrote in the script HISTORY are facts, and they are listed as {"~": [PHRASE…]}.
"""
import json
import re
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

# The program or a rule file words these.
SENTENCES = re.compile(r'(\w+_)?(text|label)|cause|detail|error|guarantee|instruction|message|notes'
                       r'|reason|risk|summary|title|what')
# These are not stored. They are advice, estimates, repetitions or counts of the present moment.
COMPUTED = re.compile(r'(\w+_)?(questions|choices|requirements)|can_\w+|under_\w+|acts|claims'
                      r'|guarantees|income|is_new|later_count|means|messages|newest_application'
                      r'|recent_cases|sample_sms|step_count|suggested_measures|time_left|timeline'
                      r'|version|views|visit_form|waiting_count')
# What has a later time was caused by the queries themselves.
OPENED_AT = '2026-12-15T10:00'
# The first of these members that a row has stands for the row in the name of a fact.
ROW_NAMES = ('case', 'review', 'upload', 'household', 'rule', 'stage', 'name', 'kind', 'cadre',
             'id')

# The name of a fact, its recorded value, and its present one, which is None if it is gone.
Change = tuple[str, Any, Any]


def is_sentence(key: str, owner: dict[str, Any]) -> bool:
    if key == 'text' and ('gateway' in owner or len(owner) == 1 and '\n' not in owner[key]):
        return False  # a stored message, or the value of a fact
    return bool(SENTENCES.fullmatch(key)) or str(owner[key]).startswith('local account ')


def member(key: str, owner: dict[str, Any]) -> Any:
    value = owner.get(key)
    return json.loads(value) if key == 'evidence' and value else value


def facts_of(value: Any, phrases: list[str]) -> Any:
    if isinstance(value, list):
        return [facts_of(row, phrases) for row in value
                if not (isinstance(row, dict) and row.get('at', '') >= OPENED_AT)]
    if not isinstance(value, dict):
        return value
    facts = {}
    for key in value:
        if is_sentence(key, value):
            if written := [phrase for phrase in phrases if phrase in str(value[key])]:
                facts[key] = {'~': written}
        elif not COMPUTED.fullmatch(key) and value[key] != []:
            facts[key] = facts_of(member(key, value), phrases)
    return facts


def lines_of(facts: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """Gives each row of a list a line of its own, so that it can be read and deleted alone."""
    lists = [key for key, rows in facts.items() if isinstance(rows, list)
             and all(isinstance(row, dict) for row in rows)]
    if rest := {key: value for key, value in facts.items() if key not in lists}:
        yield rest
    yield from ({key: [row]} for key in lists for row in facts[key])


def to_json(value: Any) -> str:
    return json.dumps(value, ensure_ascii=False, separators=(',', ':'))


def name_of(row: Any) -> str:
    if not isinstance(row, dict):
        return str(row)
    value = next((row[key] for key in ROW_NAMES if key in row), '')
    return str(value.get('id', value.get('name', '')) if isinstance(value, dict) else value)


def missing_rows(path: str, rows: list[Any], shown: list[Any]) -> Iterator[Change]:
    """Matches each row with another of those shown. A row without a match is compared with the
    closest of those that are left and have its name."""
    unused = list(shown)
    unmatched = []
    for row in sorted(rows, key=lambda row: -len(to_json(row))):
        match = next((i for i, it in enumerate(unused) if not any(missing(path, row, it))), None)
        if match is not None:
            del unused[match]
        else:
            unmatched.append(row)
    for row in unmatched:
        name = f'{path}[{name_of(row)}]'
        changes = {i: list(missing(name, row, it)) for i, it in enumerate(unused)
                   if name_of(it) == name_of(row)}
        if changes:
            closest = min(changes, key=lambda i: len(changes[i]))
            del unused[closest]
            yield from changes[closest]
        else:
            yield name, row, None


def missing(path: str, fact: Any, shown: Any) -> Iterator[Change]:
    if isinstance(fact, dict) and '~' in fact:
        yield from ((f'{path} {phrase}', phrase, None) for phrase in fact['~']
                    if phrase not in str(shown))
    elif isinstance(fact, dict) and isinstance(shown, dict):
        for key in fact:
            yield from missing(f'{path}.{key}', fact[key], member(key, shown))
    elif isinstance(fact, list) and isinstance(shown, list):
        yield from missing_rows(path, fact, shown)
    elif fact != shown:
        yield path, fact, shown


def read_results(lines: Iterable[str]) -> dict[str, dict[str, Any]]:
    """Joins the lines of each query."""
    results: dict[str, dict[str, Any]] = {}
    for line in lines:
        (query, part), = json.loads(line).items()
        result = results.setdefault(query, {})
        for key, value in part.items():
            result[key] = result[key] + value if key in result else value
    return results


def main(verb: str, file: str) -> None:
    text = Path(file).read_text('utf-8')
    results = read_results(sys.stdin)
    if verb == 'list':
        phrases = sorted(set(re.findall(r'[\u4e00-\u9fff]{4,}', text)))
        for query, result in results.items():
            if 'status' in result:
                sys.exit(f'{query}: {result["detail"]}')
            for line in lines_of(facts_of(result, phrases)):
                print(to_json({query: line}))
    else:
        for query, facts in read_results(text.splitlines()).items():
            for name, fact, shown in missing(f'{query} ', facts, results[query]):
                print(name, to_json(fact)[:100], 'gone' if shown is None else to_json(shown),
                      sep='\t')


main(*sys.argv[1:])
