// openapi.mjs URL TOKEN DATE - compiles the generated client.ts in the current folder, calls the
// daemon with it, and prints each answer.
import { readFileSync, writeFileSync } from 'node:fs';
import ts from 'typescript';

const [url, token, until] = process.argv.slice(2);
const options = { module: 'esnext', target: 'es2022' };
writeFileSync('client.mjs', ts.transpile(readFileSync('client.ts', 'utf8'), options));
const api = await import(`${process.cwd()}/client.mjs`);
api.defaults.baseUrl = url;
api.defaults.headers = { Authorization: `Bearer ${token}` };

let cases;
do cases = await api.caseList({ level: 'red', limit: 10 });
while (cases.status === 202);
const [first] = cases.data.items;
console.log(cases.status, first.case, first.household);

const added = await api.silenceAdd({
  idempotencyKey: 'one',
  body: { household: first.household, until, reason: '已走访' },
});
console.log(added.status, added.data.outcome);

const refused = await api.stormList({});
console.log(refused.status, refused.data.title);
