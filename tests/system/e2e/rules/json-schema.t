#!/bin/bash
# Checks that the output of `shouwang schema` is valid for other tools: jq, and Python's jsonschema
# if it is installed. tests/unit/schema_files.c and schema_events.c check its meaning.
. "$(dirname "$0")/../lib.sh"

shouwang() { "$build/shouwang" "$@"; }
draft=https://json-schema.org/draft/2020-12/schema

cd "$top"
own="messages calendar cases people schema" # kinds with one file of that name in a rule folder
for kind in local rules $own feed gateway config subscriptions tests events; do
    folder=
    [ $kind = events ] && folder=rules
    shouwang schema $kind $folder >"$work/$kind.json"
    is "$? $(jq -r '."$schema"' "$work/$kind.json")" "0 $draft" "$kind is printed"
    jq -r '.. | objects | ."$ref"? // empty | ltrimstr("#/$defs/")' "$work/$kind.json" |
        sort -u >"$work/referred"
    jq -r '."$defs" | keys[]' "$work/$kind.json" | sort -u >"$work/defined"
    is "$(comm -23 "$work/referred" "$work/defined")" "" "$kind: what is referred to is there"
done
shouwang schema words >/dev/null 2>&1
is $? 2 "a kind that does not exist is wrong usage"
shouwang schema rules extra >/dev/null 2>&1
is $? 2 "so is a folder where none is read"
shouwang schema events "$work" >/dev/null 2>"$work/out"
is $? 1 "a folder without schema.yaml has no events"
like "$(cat "$work/out")" "schema.yaml" "and the missing file is named"
mkdir "$work/bad"
printf 'schema: 1\nevents: {a: {fields: {x: {type: mony}}}}\n' >"$work/bad/schema.yaml"
like "$(shouwang schema events "$work/bad" 2>&1)" "schema.yaml:2:33: error: type: expected one of" \
    "mistakes in schema.yaml are reported with their place"
is "$(grep -rL --include='*.yaml' --exclude='*.vectors.yaml' '^# yaml-language-server: ' rules systemd/shouwang.yaml)" "" \
    "every shipped file names its schema for editors in a comment"

python=
for p in python3 /usr/bin/python3; do
    [ -z "$python" ] && $p -c 'import jsonschema.validators as v, yaml; v.Draft202012Validator' \
        2>/dev/null && python=$p
done
if [ -z "$python" ]; then
    echo "# python3-jsonschema or python3-yaml is not installed: no second opinion"
    done_testing
    exit 0
fi

cat >"$work/validate.py" <<'PYTHON'
# validate.py SCHEMA FILE…: reads YAML by the 1.2 core schema, as editors do, or one JSON value per
# line.
import json, re, sys, jsonschema.validators, yaml

class Reader(yaml.SafeLoader):
    yaml_implicit_resolvers = {}

for tag, pattern in (('bool', 'true|false'), ('null', '~|null|'), ('int', '[-+]?[0-9]+'),
                     ('float', r'[-+]?[0-9]+\.[0-9]*([eE][-+]?[0-9]+)?')):
    Reader.add_implicit_resolver('tag:yaml.org,2002:' + tag, re.compile('^(%s)$' % pattern), None)

schema = json.load(open(sys.argv[1]))
validator = jsonschema.validators.Draft202012Validator
validator.check_schema(schema)
for path in sys.argv[2:]:
    text = open(path, encoding='utf-8').read()
    found = [json.loads(line) for line in text.splitlines()] if path.endswith('.jsonl') \
        else [yaml.load(text, Reader)]
    for n, value in enumerate(found):
        for e in validator(schema).iter_errors(value):
            print('%s:%d: %s: %s' % (path, n + 1, '/'.join(map(str, e.absolute_path)), e.message))
PYTHON
validate() { kind=$1; shift; "$python" "$work/validate.py" "$work/$kind.json" "$@" 2>&1; }

for kind in rules $own feed gateway tests config; do
    is "$(validate $kind $(grep -rlx "# yaml-language-server: .*/$kind.json" rules systemd/shouwang.yaml))" "" \
        "Python: the files that name $kind.json are valid"
done
sed 's/label:/labl:/' rules/levels.yaml >"$work/levels.yaml"
like "$(validate rules "$work/levels.yaml")" "'labl' was unexpected" "Python: a mistyped key is found"

event='{"specversion":"1.0","id":"1","source":"t","type":"medical.bill","subject":"household/H1"'
echo "$event,\"data\":{\"person\":\"P1\",\"kind\":\"inpatient\",\"self_paid\":5}}" >"$work/good.jsonl"
echo "$event,\"data\":{\"person\":\"P1\",\"kind\":\"inpatent\",\"self_paid\":5}}" >"$work/bad.jsonl"
is "$(validate events "$work/good.jsonl")" "" "Python: an event is valid"
like "$(validate events "$work/bad.jsonl")" "data/kind: 'inpatent' is not one of" \
    "Python: a wrong word in an event is found, by its field"
done_testing
