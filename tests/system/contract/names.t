#!/usr/bin/python3 -B
"""Checks the results in the OpenAPI document against the rules in daemon/core/result/README.md."""
import collections
import json
import sys

from document import document_text, parse_strictly, result_schemas

# The format of OpenAPI is not ours.
FIXED_FORMATS = {'schema openapi'}


class Survey:
    """The fields of all results."""

    def __init__(self, results, named):
        self.named = named
        self.visited = set()
        self.uses = collections.defaultdict(dict)  # key -> type -> a place that has it
        self.free_form = []
        for name in sorted(results):
            self.visit(results[name], name, is_envelope=True)

    def resolve(self, schema):
        name = schema.get('$ref', '').rpartition('/')[2]
        return name, self.named[name] if name else schema

    def type_of(self, reference):
        name, schema = self.resolve(reference)
        fields = schema.get('properties')
        if list(fields or []) == ['name', 'label']:
            return 'enumeration'
        if name:
            return name
        if fields is not None:
            return '{' + ', '.join(fields) + '}'
        element = schema.get('items') or schema.get('additionalProperties')
        return f'{schema["type"]} of {self.type_of(element)}' if element else schema['type']

    def visit(self, reference, place, is_envelope=False):
        name, schema = self.resolve(reference)
        if name and name in self.visited:
            return
        self.visited.add(name)
        place = name or place
        element = schema.get('items') or schema.get('additionalProperties')
        if element:
            self.visit(element, place)
        elif schema['type'] == 'object' and (element is None or not schema['properties']):
            self.free_form.append(place)
        for key, field in schema.get('properties', {}).items():
            if not (is_envelope and key == 'items'):
                self.uses[key].setdefault(self.type_of(field), place)
            self.visit(field, f'{place}.{key}')

    def clashes(self):
        return [f'{key}: ' + '; '.join(f'{kind} in {place}' for kind, place in types.items())
                for key, types in sorted(self.uses.items()) if len(types) > 1]


def arguments_of(operation):
    body = operation.get('requestBody', {}).get('content', {}).get('application/json', {})
    query = {p['name']: p['schema'] for p in operation.get('parameters', []) if 'name' in p}
    return query | body.get('schema', {}).get('properties', {})


def numbers_taken_as_text(document, survey):
    """Finds the ids that a client would have to convert before it can send them back."""
    return [f'{name} in {path}'
            for path, methods in document['paths'].items() for operation in methods.values()
            for name, schema in arguments_of(operation).items()
            if 'integer' in survey.uses.get(schema.get('x-kind'), {}) and schema['type'] == 'string']


def repeated_keys(text):
    try:
        parse_strictly(text)
    except ValueError as error:
        return [str(error)]
    return []


def missed_faults():
    survey = Survey({kind: {'type': 'object', 'properties': {'case': {'type': kind}}}
                     for kind in ('string', 'integer')}, {})
    found = {'two types': survey.clashes(), 'a free-form object': survey.free_form,
             'a repeated name': repeated_keys('{"Case": 1, "Case": 2}')}
    return [fault for fault in found if not found[fault]]


def main():
    text = document_text()
    document = json.loads(text)

    def survey_without(names):
        results = {k: v for k, v in result_schemas(document).items() if k not in names}
        return Survey(results, document['components']['schemas'])

    checks = {
        'each key has one type': survey_without(FIXED_FORMATS).clashes(),
        'an id that is a number in results is one in arguments':
            numbers_taken_as_text(document, survey_without(FIXED_FORMATS)),
        'no two types have the same name': repeated_keys(text),
        'no result has a free-form object': survey_without({'schema openapi'}).free_form,
        'these checks notice planted faults': missed_faults(),
    }
    for number, (name, faults) in enumerate(checks.items(), 1):
        print('not ok' if faults else 'ok', number, '-', name)
        for fault in faults:
            print('#', fault)
    print(f'1..{len(checks)}')
    return any(checks.values())


sys.exit(main())
