// Runs the operations on a large county with a year of events (`make bench-loop`). For each it prints the duration, the
// slowest answer of /-/healthy, the longest wait of an event and the peak memory. It fails if a limit is exceeded, or if an
// operation is neither run nor excused (bench-operations.js). See ../measure/bench/README.md.
import { execFileSync } from 'node:child_process';
import { createHash, randomUUID } from 'node:crypto';
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker, isMainThread, workerData } from 'node:worker_threads';
import { commandLines, excused, listOperations } from './bench-operations.js';
import { County, build } from './county.js';

const HOUSEHOLDS = Number(process.env.HOUSEHOLDS) || 200000, { SAVED, ONLY = '', OUTPATIENT = 2 } = process.env;
const HEALTHY_MS = 200, EVENT_MS = 1000, MEMORY_MB = 400, REPORT_SECONDS = 2, PAGE_SECONDS = 1;

// Threads of their own send the probes, so that the work of the fake gateway does not count as a delay. A heartbeat waits
// for whatever a collapsed house would wait for, and leaves no case behind.
const SLOWEST = 0, ANSWERS = 1, TOKEN = 'bench';
const requests = {
  healthy: url => fetch(`${url}/-/healthy`),
  event: url => fetch(`${url}/events`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', authorization: `Bearer ${TOKEN}` },
    body: JSON.stringify({ specversion: '1.0', id: randomUUID(), source: 'yingji', type: 'feed.heartbeat', subject: 'feed/应急局' }),
  }),
};
while (!isMainThread) {
  const { kind, url, probe } = workerData, start = performance.now();
  const isGood = await requests[kind](url).then(async answer => await answer.text() && answer.ok, () => false);
  probe[SLOWEST] = Math.max(probe[SLOWEST], isGood ? performance.now() - start : 999999);
  probe[ANSWERS]++;
  await sleep(20);
}

const called = new Set(); // the first word, and the first two, of every command line
class RecordingCounty extends County {
  tool(...words) {
    called.add(words[0]).add(`${words[0]} ${words[1]}`);
    return super.tool(...words);
  }
}

const county = new RecordingCounty(), misses = [], probes = [];
const proc = (file, pid = county.daemon.pid) => { try { return fs.readFileSync(`/proc/${pid}/${file}`, 'utf8'); } catch { return ''; } };
const megabytes = (text, name) => (text.match(`${name}: *\\s(\\s*\\d+)`)?.[1] ?? 0) * 1024 / 1e6;
const children = () => proc(`task/${county.daemon.pid}/children`).split(' ').filter(Boolean);
const status = async () => (await fetch(`${county.monitoring}/api/v1/status`)).json();
const snapshotTime = () => fs.statSync(`${county.work}/data/shouwang.snapshot`, { throwIfNoEntry: false })?.mtimeMs;
const copy = (from, to) => execFileSync('cp', ['-aT', from, to]);
const sendBill = () => county.publish(county.bill(1000, 1)); // it is stored only when no tick is due

async function until(condition) {
  while (!await condition()) {
    if (county.daemon.exitCode !== null || county.daemon.signalCode !== null) throw new Error(county.read('log'));
    await sleep(100);
  }
}

function takeSlowest() {
  return Promise.all(probes.map(async probe => {
    const answers = probe[ANSWERS];
    await until(() => probe[ANSWERS] > answers + 1);
    return Atomics.exchange(probe, SLOWEST, 0);
  }));
}

async function startProbe(kind) {
  const probe = new Int32Array(new SharedArrayBuffer(8));
  probes.push(probe);
  new Worker(new URL(import.meta.url), { workerData: { kind, url: county.monitoring, probe } });
  await takeSlowest();
}

// Runs `work` and prints its row. The duration is that of `work`; the other columns include the work that it leaves behind.
async function measure(name, work, limit = Infinity) {
  if (!name.match(ONLY) && !name.match(/the register|backfill/)) return;
  let total = 0;
  const sampler = setInterval(() => {
    if (children().length > 0) total = Math.max(total, [county.daemon.pid, ...children()].reduce((sum, pid) => sum + megabytes(proc('smaps_rollup', pid), 'Pss'), 0));
  }, 500);
  fs.writeFileSync(`/proc/${county.daemon.pid}/clear_refs`, '5'); // resets VmHWM
  fs.writeFileSync(county.env.TURNS, '');
  const start = performance.now();
  await work();
  const seconds = (performance.now() - start) / 1000;
  if (!(await status()).county.is_in_backfill) await sendBill();
  await until(() => children().length === 0);
  clearInterval(sampler);
  const [slowest, wait = 0] = await takeSlowest(), [peak, after] = ['VmHWM', 'VmRSS'].map(field => megabytes(proc('status'), field));
  const turn = fs.readFileSync(county.env.TURNS, 'utf8').split('\n').reduce((most, line) => Math.max(most, line.split(' ')[1] ?? 0), 0);
  console.log(seconds.toFixed(1).padStart(8), ...[slowest, wait, turn, peak, after, Math.max(total, peak)].map(n => n.toFixed(0).padStart(8)), '', name);
  if (slowest > HEALTHY_MS || wait > EVENT_MS || peak > MEMORY_MB || seconds > limit) misses.push(name);
}

async function get(who, path) {
  const answer = await county.ask(who, `/api/v1/${path}`);
  if (answer.status !== 200) throw new Error(`${path}: ${answer.text}`);
}

async function activate(...words) { // on a slow machine the command returns before the preview has ended
  const activations = () => county.read('log').split('msg="active"').length, before = activations();
  await county.tool('rules', ...words, '--release', '--by', '周正', '--reason', '测试');
  await until(() => activations() > before);
}

async function goTo(time) {
  county.setClock(time);
  await county.tool('clock', 'confirm', '--yes');
  await sendBill();
}

async function restartAround(work) {
  await county.stop();
  work();
  await county.start(1200); // another version of the program reads the whole log
  await takeSlowest();
}

county.env.LD_PRELOAD += ` ${build}/tests/measure/bench/turns.so`;
// The loop itself appends to this file, so it is in memory. A disk that is busy with a backup could block that write.
county.env.TURNS = `/dev/shm/shouwang-turns-${process.pid}`;
process.on('exit', () => fs.rmSync(county.env.TURNS, { force: true }));
county.today = '2026-09-28'; // a Monday, three days before a purge
await county.open({ households: 0 });
const credential = `{token_sha256: "${createHash('sha256').update(TOKEN).digest('hex')}", until: 2099-12-31}`;
await restartAround(() => county.edit('shouwang.yaml', 'intake: {', `$&feeds: {应急局: [${credential}]}, `));
await startProbe('healthy');
const operations = await listOperations(county);
console.log(`${HOUSEHOLDS} households, ${OUTPATIENT} outpatient bills per person\n seconds  healthy    event CPU turn     peak    after children\n               ms       ms       ms       MB       MB       MB`);

if (SAVED && fs.existsSync(SAVED)) {
  await restartAround(() => copy(SAVED, `${county.work}/data`));
} else {
  county.generate(HOUSEHOLDS, 365, '--outpatient', OUTPATIENT);
  await measure('import of the register', () => county.backfillRegister());
  await measure('backfill of a year', () => county.backfillEvents());
  if (SAVED) await restartAround(() => copy(`${county.work}/data`, SAVED));
}
await measure('end of the backfill', () => county.tool('event', 'end-backfill', '--yes'));
await startProbe('event');
await measure('midnight', () => goTo('2026-09-29T00:01'));
await measure('morning', () => goTo('2026-09-29T10:00'));
await measure('a day of downtime, and a snapshot', async () => {
  const before = snapshotTime();
  await goTo('2026-09-30T10:30');
  await until(async () => await sendBill() !== null && snapshotTime() !== before);
});
const chief = await county.login('county');
await measure('monthly report, CLI', () => county.tool('report', 'month', '2026-08'), REPORT_SECONDS);
await measure('first page', () => Promise.all(['workbench/session', 'report/overview', 'review/list'].map(path => get(chief, path))), PAGE_SECONDS);
await measure('monthly report, workbench', () => get(chief, 'report/month?month=2026-08'), REPORT_SECONDS);
await measure('benefit list, first page', () => get(chief, 'benefit/list'), PAGE_SECONDS);
await measure('benefit list, overdue referrals', () => get(chief, 'benefit/list?referral=overdue'), PAGE_SECONDS);
// No list of 特困 is loaded, so nothing matches, and the rule is evaluated for every household.
await measure('benefit list, a rare filter', () => get(chief, 'benefit/list?benefit=tekun&status=receives'), PAGE_SECONDS);
await measure('upcoming, a month', () => get(chief, 'upcoming?days=31'));
await measure('benefit list, totals', () => get(chief, 'benefit/list?totals=true'));
await measure('export of the open cases', () => get(chief, 'case/list?format=xlsx'));
await measure('export of the roll', () => get(chief, 'household/export?format=csv'));
const lines = commandLines(county.work, await county.collapse('H1001')), isListed = name => lines.some(words => words.join(' ').startsWith(name));
for (const name of operations.plainQueries.filter(name => !isListed(name) && !excused.includes(name))) {
  await measure(name, () => county.tool(...name.split(' ')).catch(error => { if (name !== 'status') throw error; })); // it fails to report a fault
}
for (const words of lines) await measure(words.slice(0, 2).join(' '), () => county.tool(...words));
county.edit('rules/levels.yaml', /(?<=^ +yellow_line:.*value: )12/m, '11'); // a higher line would withdraw cases, which needs a confirmation
county.edit('rules/system/cases.yaml', 'retention: 10y', 'retention: 1y'); // gives the purge something to delete
await measure('preview', () => county.tool('rules', 'preview'));
await measure('reload', () => activate('reload'));
county.edit('rules/levels.yaml', /(?<=^ +yellow_line:.*value: )11/m, '10');
await measure('second reload', () => activate('reload'));
await measure('rules rollback', () => activate('rollback', '--force'));
await measure('verify', () => county.tool('db', 'verify'));
await measure('backup', () => county.tool('db', 'backup', `${county.work}/backup.db`));
await measure('erasure of a household', () => county.tool('household', 'erase', '--yes', 'H1004', '--by', '周正', '--reason', '本人申请'));
await measure('erasure of a member', () => county.tool('household', 'erase-member', '--yes', 'P1003', '--by', '周正', '--reason', '本人申请'));
await measure('midnight with a retention purge', async () => {
  await goTo('2026-10-01T00:01');
  await until(() => county.read('log').includes('expired data was purged'));
});
console.log(`${(await status()).county.open_case_count} open cases, ${(fs.statSync(`${county.work}/data/shouwang.db`).size / 1e6).toFixed(0)} MB of database`);
console.log(`/-/healthy within ${HEALTHY_MS} ms, an event within ${EVENT_MS} ms, at most ${MEMORY_MB} MB, the report within ${REPORT_SECONDS} s, the first page and a page of benefits within ${PAGE_SECONDS} s:`, misses.length > 0 ? `NO (${misses.join('; ')})` : 'yes');
// With a saved county, the backfill has been left out.
const isCovered = name => called.has(name) || excused.includes(name) || (SAVED && name === 'event import');
const gaps = ONLY ? [] : [...operations.all.filter(name => !isCovered(name)), ...excused.filter(name => called.has(name) || !operations.all.includes(name))];
if (!ONLY) console.log('each operation is either run or excused:', gaps.length > 0 ? `NO (${gaps.join('; ')})` : 'yes');
process.exit(await county.stop() || Number(gaps.length > 0 || (misses.length > 0 && !process.env.BENCH_SMOKE)));
