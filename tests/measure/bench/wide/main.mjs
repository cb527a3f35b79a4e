// main.mjs - `make bench-wide`: times each feature through each interface in a small and a large
// county, and prints the worst ratios first. ../README.md has the method and the variables.
import path from 'node:path';
import { LivedCounty, timed } from './county.mjs';
import { JOBS, REFERENCES, writeBills } from './jobs.mjs';
import { requestsOf } from './requests.mjs';

const { SEED: seed = 7, DAYS = 1095, HOUSEHOLDS = 100000, SMALL = 2000, BASE, SAVED, ONLY = '' } = process.env;
const ROUNDS = 3, GROWTH = 2, QUICK_SECONDS = 0.1;
const base = BASE && path.resolve(BASE);

const isChosen = name => new RegExp(ONLY).test(name);
const cell = (n, digits) => (Number.isFinite(n) ? n.toFixed(digits) : '-').padStart(10);

/** Reports a feature that has failed. Its row has no figures, and the run fails unless it is the base's. */
const failureIn = county => error => {
  console.error(String(error.message).trim().slice(0, 400));
  if (!county.shipped.programs.startsWith(`${base}/`)) process.exitCode = 1;
  return {};
};

async function open(households, checkout) {
  const saved = SAVED && `${SAVED}/${checkout ? 'base' : 'ours'}-${households}`;
  const county = await new LivedCounty(checkout).live({ households, days: DAYS, seed, saved });
  console.log(`${checkout ? 'base' : 'this checkout'}, ${households} households, ${DAYS} days, seed ${seed}: ${county.describe()}`);
  return county;
}

/** Times a request after a new input each time, as in a live county, and returns the median round. */
async function timeRequest(county, request) {
  const rounds = [];
  while (request && rounds.length < ROUNDS) {
    await county.publish(county.bill(1001, 1));
    rounds.push(await timed(request, county).catch(failureIn(county)));
    await county.settle();
  }
  return rounds.sort((a, b) => a.seconds - b.seconds)[ROUNDS >> 1];
}

async function timeJob(county, work) {
  return county && timed(() => work(county).then(() => county.settle()), county).catch(failureIn(county));
}

/** Prints rows of {name, ratio, other, ours, base}, the worst first. */
function print(title, otherTitle, rows) {
  const titles = ['ratio', otherTitle, 'seconds', 'processor', ...base ? ['÷ base', 'its proc.'] : []];
  console.log(`\n${title}\n${titles.map(text => text.padStart(10)).join('')}`);
  for (const { name, ratio, other, ours, theirs } of rows.sort((a, b) => (b.ratio || 0) - (a.ratio || 0))) {
    const beside = base ? cell(ours.seconds / theirs?.seconds, 2) + cell(ours.processor / theirs?.processor, 2) : '';
    console.log(`${cell(ratio, 2)}${cell(other.seconds, 4)}${cell(ours.seconds, 4)}${cell(ours.processor, 2)}${beside}  ${name}`);
  }
}

async function compareRequests(counties) {
  const requests = await Promise.all(counties.map(county => county && requestsOf(county))), rows = [];
  await Promise.all(counties.map(county => county?.rest()));
  for (const name of [...requests[0].keys()].filter(isChosen)) {
    const times = [];
    for (const [i, county] of counties.entries()) times.push(await timeRequest(county, requests[i]?.get(name)));
    const [other, ours, theirs] = times;
    rows.push({ name, other, ours, theirs, ratio: ours.seconds / Math.max(GROWTH * other.seconds, QUICK_SECONDS) });
  }
  print(`Requests. The ratio is to the limit: ${GROWTH} times the small county's seconds, or else ${QUICK_SECONDS} s.`, 'small', rows);
}

async function compareJobs([small, large, earlier]) {
  const jobs = JOBS.filter(([name]) => isChosen(name));
  for (const [size, county, beside] of jobs.length > 0 ? [[SMALL, small], [HOUSEHOLDS, large, earlier]] : []) {
    const references = {}, rows = [];
    for (const each of [county, beside].filter(Boolean)) writeBills(each);
    for (const [name, work] of Object.entries(REFERENCES)) references[name] = await timed(() => work(county));
    for (const [name, reference, work] of jobs) {
      const ours = await timeJob(county, work), other = references[reference];
      rows.push({ name: `${name} (${reference})`, other, ours, theirs: await timeJob(beside, work), ratio: ours.seconds / other.seconds });
    }
    print(`Jobs at ${size} households. The ratio is to the reference in brackets, which sqlite3 runs.`, 'sqlite3', rows);
  }
}

const counties = [await open(SMALL), await open(HOUSEHOLDS), base && await open(HOUSEHOLDS, base)];
await compareRequests(counties);
await compareJobs(counties);
process.exit();
