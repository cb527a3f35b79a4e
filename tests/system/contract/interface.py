#!/usr/bin/python3 -B
"""Lists what users' programs and files can rely on, and finds what a release had and today lacks.

    interface.py list BUILD BACKUP_SCRIPT METRICS_FILE   prints one line for each thing
    interface.py compare RELEASED_LIST <LIST             prints the released lines that are broken

A line is broken if today's list lacks it. The exception is a line that says what an input
"requires": it is broken only if today's line names something more.
"""
import json
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

Schema = dict[str, Any]
REQUIRES = ' requires:'
TOKEN_ACCESS = {'named': ['by token'], 'wildcard': ['by token', 'by token pattern']}


def output_of(*command: str) -> str:
    return subprocess.run(command, env={'LC_ALL': 'C.UTF-8'}, encoding='utf-8', check=False,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT).stdout


def choices_in(text: str) -> list[str]:
    """Returns the values of a help text that ends in "(a|b|c)"."""
    choices = re.search(r'\(([\w-]+(?:\|\s*[\w-]+)+)\)$', text.strip())
    return re.split(r'\|\s*', choices[1]) if choices else []


def arguments_of(program: str, command: str) -> dict[str, list[str]]:
    """Maps each option, and the position of each argument, to its possible values."""
    usage = output_of(program, *command.split(), '--help')
    table = usage.partition('ptions:\n')[2].partition('\n\n')[0]
    arguments: dict[str, list[str]] = {}
    position = 0
    rows = re.findall(r'^  (?:(-\w), )?(\S+)( \S+)?(.*(?:\n   .*)*)', table, re.M)
    for letter, name, value, text in rows:
        if letter:
            arguments[letter] = []
        if name.startswith('-'):
            name += ' VALUE' if value else ''
        else:
            position += 1
            name = f'argument {position}'
        arguments[name] = choices_in(text)
    return arguments


def commands(program: str) -> Iterator[str]:
    overview = output_of(program, 'help', '--all')
    for command in re.findall(r'^  ([a-z-]+(?: [a-z-]+)?)(?:  |$)', overview, re.M):
        yield f'command shouwang {command}'
        for name, values in arguments_of(program, command).items():
            yield f'command shouwang {command} {name}'
            yield from (f'command shouwang {command} {name} = {value}' for value in values)


def usage_words(program: str) -> Iterator[str]:
    """Lists the verbs and options of a program that has only a usage text."""
    name = Path(program).name
    for word in re.findall(rf'(?<={name} )[a-z]+|--[a-z-]+', output_of(program, '--help')):
        yield f'command {name} {word}'


def metrics(page: str) -> Iterator[str]:
    for name, kind in re.findall(r'^# TYPE (\S+) (\S+)', page, re.M):
        yield f'metric {name}: {kind}'
    for name, labels in re.findall(r'^(\w+){(.*)}', page, re.M):
        yield from (f'metric {name}{{{label}}}' for label in re.findall(r'(\w+)="[^"]*"', labels))


def children(schema: Schema) -> Iterator[tuple[str, Schema]]:
    """Yields each part of a JSON Schema with the text that it adds to the path."""
    parts = [(f'.{key}', part) for key, part in schema.get('properties', {}).items()]
    parts += [('[]', schema.get('items')), ('.*', schema.get('additionalProperties'))]
    parts += [('', part) for key in ('allOf', 'anyOf', 'oneOf') for part in schema.get(key, [])]
    parts += [('', schema.get('then')), ('', schema.get('else'))]
    return ((step, part) for step, part in parts if isinstance(part, dict))


def values(path: str, schema: Schema) -> Iterator[str]:
    return (f'{path} = {value}' for value in schema.get('enum', []) if value is not None)


def requirement(path: str, names: list[str]) -> str:
    return ' '.join([path + REQUIRES, *sorted(names)])


def file_keys(path: str, schema: Schema, named: Schema, seen: frozenset[str]) -> Iterator[str]:
    """Lists the keys of a kind of file. The names in `$defs` are private, so they are resolved."""
    name = schema.get('$ref', '').rpartition('/')[2]
    if name and name not in seen:
        yield from file_keys(path, named[name], named, seen | {name})
    yield from values(path, schema)
    if schema.get('properties'):
        yield requirement(path, schema.get('required', []))
    for step, part in children(schema):
        if step not in ('', '[]', '.*'):
            yield path + step
        yield from file_keys(path + step, part, named, seen)


def files(program: str) -> Iterator[str]:
    for kind in arguments_of(program, 'schema')['argument 1']:
        if kind != 'events':  # which the county's own rule folder defines
            schema = json.loads(output_of(program, 'schema', kind))
            yield from file_keys(f'key {kind}', schema, schema['$defs'], frozenset())


def fields(path: str, schema: Schema, is_input: bool) -> Iterator[str]:
    """Lists the fields of an API type. A named type has its own lines, as it has in a client."""
    kind = schema.get('$ref', '').rpartition('/')[2] or schema.get('type')
    yield f'{path}: {kind}' + (f' ({schema["format"]})' if 'format' in schema else '')
    yield from values(path, schema)
    if is_input and 'properties' in schema:
        yield requirement(path, schema.get('required', []))
    for step, part in children(schema):
        yield from fields(path + step, part, is_input)


def operations(document: Schema) -> Iterator[str]:
    def resolved(node: Schema) -> Schema:
        if '$ref' not in node:
            return node
        kind, name = node['$ref'].split('/')[-2:]
        target: Schema = document['components'][kind][name]
        return target

    def bodies(path: str, node: Schema, is_input: bool) -> Iterator[str]:
        for media_type, body in resolved(node).get('content', {}).items():
            suffix = '' if media_type == 'application/json' else f'<{media_type}>'
            yield from fields(path + suffix, body['schema'], is_input)

    for url, methods in document['paths'].items():
        for method, operation in methods.items():
            path = f'api {url} {method.upper()}'
            parameters = [resolved(parameter) for parameter in operation.get('parameters', [])]
            yield f'{path}: {operation["operationId"]}'
            for access in TOKEN_ACCESS.get(operation.get('x-token'), []):
                yield f'{path} {access}'
            yield requirement(path, [p['name'] for p in parameters if p.get('required')])
            for p in parameters:
                yield from fields(f'{path} {p["in"]}.{p["name"]}', p['schema'], True)
            yield from bodies(f'{path} request', operation.get('requestBody', {}), True)
            for status, response in operation['responses'].items():
                yield from bodies(f'{path} {status}', response, False)
    for name, schema in document['components']['schemas'].items():
        yield from fields(f'api type {name}', schema, name == 'CloudEvent')


def offered(build: str, backup_script: str, metrics_file: str) -> set[str]:
    program = f'{build}/shouwang'
    return {*commands(program), *usage_words(f'{build}/shouwangd'), *usage_words(backup_script),
            *metrics(Path(metrics_file).read_text('utf-8')), *files(program),
            *operations(json.loads(output_of(program, 'schema', 'openapi')))}


def broken(released: list[str], today: set[str]) -> Iterator[str]:
    required = [line.partition(REQUIRES) for line in today if REQUIRES in line]
    for line in released:
        path, requires, names = line.partition(REQUIRES)
        if line not in today and not (requires and any(
                path == other and {*more.split()} <= {*names.split()}
                for other, _, more in required)):
            yield line


def main(verb: str, *arguments: str) -> None:
    if verb == 'list':
        lines = sorted(offered(*arguments))
    else:
        released = Path(arguments[0]).read_text('utf-8').splitlines()
        lines = list(broken(released, set(sys.stdin.read().splitlines())))
    sys.stdout.writelines(f'{line}\n' for line in lines)


main(*sys.argv[1:])
