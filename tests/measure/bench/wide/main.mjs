// main.mjs - `make bench-wide`: times each feature through each interface in a small and a large
// county, and prints the worst ratios first. ../README.md has the method and the variables.
import path from 'node:path';
import { LivedCounty, timed } from './county.mjs';
import { JOBS, REFERENCES, writeBills } from './jobs.mjs';
import { requestsOf } from './requests.mjs';

/** @typedef {import('./county.mjs').Time} Time */
/** @typedef {{name: string, ratio: number, other: Time, ours: Time, theirs: Time}} Row */

const { SEED = 7, DAYS = 1095, HOUSEHOLDS = 100000, SMALL = 2000, BASE, SAVED, ONLY = '' } = process.env;
const ROUNDS = 3, GROWTH = 2, QUICK_SECONDS = 0.1;
const UNTIMED = { seconds: NaN, processor: NaN };
const base = BASE && path.resolve(BASE);

const isChosen = (/** @type {string} */ name) => new RegExp(ONLY).test(name);
/** @type {(n: number, digits: number) => string} */
const cell = (n, digits) => (Number.isFinite(n) ? n.toFixed(digits) : '-').padStart(10);

/** @param {number} households @param {string} [checkout] */
async function open(households, checkout) {
  const saved = SAVED && `${SAVED}/${checkout ? 'base' : 'ours'}-${households}`;
  const county = await new LivedCounty(checkout).live({ households, days: Number(DAYS), seed: Number(SEED), saved });
  console.log(`${checkout ? 'base' : 'this checkout'}, ${households} households, ${DAYS} days, seed ${SEED}: ${county.describe()}`);
  return county;
}

const small = await open(Number(SMALL)), large = await open(Number(HOUSEHOLDS));
const earlier = base ? await open(Number(HOUSEHOLDS), base) : undefined;

/**
 * Times a feature. One that fails gets no figures, and fails the run unless it is the base's.
 * @param {LivedCounty} county @param {() => Promise<unknown>} work
 */
function timeOrReport(county, work) {
  return timed(work, county).catch(error => {
    console.error(String(error.message).trim().slice(0, 400));
    if (county !== earlier) process.exitCode = 1;
    return UNTIMED;
  });
}

/**
 * Times a request after a new input each time, as in a live county, and returns the median round.
 * @param {LivedCounty} [county] @param {() => Promise<unknown>} [request]
 */
async function timeRequest(county, request) {
  const rounds = [];
  while (county && request && rounds.length < ROUNDS) {
    await county.publish(county.bill(1001, 1));
    rounds.push(await timeOrReport(county, request));
    await county.settle();
  }
  return rounds.sort((a, b) => a.seconds - b.seconds)[ROUNDS >> 1] ?? UNTIMED;
}

/** @param {import('./jobs.mjs').Work} work @param {LivedCounty} [county] */
function timeJob(work, county) {
  return county ? timeOrReport(county, () => work(county).then(() => county.settle())) : UNTIMED;
}

/**
 * Prints the rows, the worst first.
 * @param {string} title @param {string} otherTitle @param {Row[]} rows
 */
function print(title, otherTitle, rows) {
  const titles = ['ratio', otherTitle, 'seconds', 'processor', ...base ? ['÷ base', 'its proc.'] : []];
  console.log(`\n${title}\n${titles.map(text => text.padStart(10)).join('')}`);
  for (const { name, ratio, other, ours, theirs } of rows.sort((a, b) => (b.ratio || 0) - (a.ratio || 0))) {
    const beside = base ? cell(ours.seconds / theirs.seconds, 2) + cell(ours.processor / theirs.processor, 2) : '';
    console.log(`${cell(ratio, 2)}${cell(other.seconds, 4)}${cell(ours.seconds, 4)}${cell(ours.processor, 2)}${beside}  ${name}`);
  }
}

async function compareRequests() {
  const [ofSmall, ofLarge, ofEarlier] = await Promise.all([requestsOf(small), requestsOf(large), earlier && requestsOf(earlier)]);
  const rows = [];
  await Promise.all([small.rest(), large.rest(), earlier?.rest()]);
  for (const name of [...ofSmall.keys()].filter(isChosen)) {
    const other = await timeRequest(small, ofSmall.get(name)), ours = await timeRequest(large, ofLarge.get(name));
    const theirs = await timeRequest(earlier, ofEarlier?.get(name));
    rows.push({ name, other, ours, theirs, ratio: ours.seconds / Math.max(GROWTH * other.seconds, QUICK_SECONDS) });
  }
  print(`Requests. The ratio is to the limit: ${GROWTH} times the small county's seconds, or else ${QUICK_SECONDS} s.`, 'small', rows);
}

/** @param {string} size @param {LivedCounty} county @param {LivedCounty} [beside] */
async function compareJobs(size, county, beside) {
  const jobs = JOBS.filter(([name]) => isChosen(name)), references = new Map(), rows = [];
  if (jobs.length === 0) return;
  writeBills(county);
  if (beside) writeBills(beside);
  for (const [name, work] of Object.entries(REFERENCES)) references.set(name, await timed(() => work(county)));
  for (const [name, reference, work] of jobs) {
    const ours = await timeJob(work, county), other = references.get(reference);
    rows.push({ name: `${name} (${reference})`, other, ours, theirs: await timeJob(work, beside), ratio: ours.seconds / other.seconds });
  }
  print(`Jobs at ${size} households. The ratio is to the reference in brackets, which sqlite3 runs.`, 'sqlite3', rows);
}

await compareRequests();
await compareJobs(String(SMALL), small);
await compareJobs(String(HOUSEHOLDS), large, earlier);
process.exit();
