// tap.js - runs tests in sequence and prints TAP.
import { spawnSync } from 'node:child_process';
import { copyFileSync } from 'node:fs';
import { top } from './county.js';
import { codeWords } from './words.js';

let count = 0, failed = false;

export const note = text => console.log(String(text).replace(/^/gm, '# '));

export async function test(name, run) {
  const error = await run().then(() => null, e => e);
  console.log(`${error ? 'not ok' : 'ok'} ${++count} - ${name}`);
  if (error) note(error.stack);
  failed ||= error !== null;
}

// Stops the daemon, checks its log and prints the plan. `expected` matches an error that the test
// caused on purpose.
export async function done(county, expected = '') {
  await test('the daemon stops in good order, and has logged no error', async () => {
    if (await county.stop() !== 0 || /level=error|Sanitizer|runtime error/.test(county.read('log').replace(expected, ''))) throw new Error(county.read('log').slice(-4000));
  });
  await test('no page has shown a code name, a pseudonym or a placeholder', async () => {
    if (codeWords.size > 0) throw new Error([...codeWords].join('\n'));
  });
  if (process.env.LEAVE_RESPONSES_AT) copyFileSync(`${county.work}/responses`, process.env.LEAVE_RESPONSES_AT); // see tests/tap
  else await test('every response matches the OpenAPI document', async () => {
    const check = spawnSync(`${top}/tests/system/contract/responses`, [`${county.work}/responses`, process.argv[1]]);
    if (check.status !== 0) throw new Error(`${check.stdout}${check.stderr}`);
  });
  console.log(`1..${count}`);
  process.exit(Number(failed));
}

for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
