// Measures each request with 100 000 households and 10 000 open cases (`make bench-pages`). "loop"
// is the CPU time of the daemon's event loop, which does not depend on the machine's load. For a
// request answered by a child process, that is only the fork, and "child" is the child's CPU time
// (in steps of 10 ms). "in all" is wall-clock time.
import fs from 'node:fs';
import { County, OTHER_TOWN, until } from './county.js';

const county = await new County().open({ households: Number(process.env.HOUSEHOLDS) || 100000 });
const homes = county.read('county/households.csv').split('\n').slice(1, -61).filter((_, i) => i % 10 === 0);
const number = await county.collapse('H1000');
await county.publish(...homes.map(h => ['house.lost', `household/${h.split(',')[0]}`, { cause: 'wind', damage: 'severe' }]));
await county.publish(county.bill(1001, 90000),
  ['registry.person', 'person/P1000', { household: 'H1000', idno: '610999195001010014', phone: '15900001234' }]);
await until('quiet', async () => !JSON.parse(await county.tool('status', '--format=json')).county.is_evaluating);
const chief = await county.login('county'), cadre = await county.login('cadre');
const loop = () => fs.readFileSync(`/proc/${county.daemon.pid}/schedstat`, 'utf8').split(' ')[0] / 1e6;
const children = () => fs.readFileSync(`/proc/${county.daemon.pid}/stat`, 'utf8').split(' ').slice(15, 17).reduce((ms, n) => ms + 10 * n, 0);
const { total, items } = (await county.ask(chief, '/api/v1/case/list')).json;
let deep = ''; // the cursor of the page that follows 9 000 cases, or of the last thousand
for (let page = 0; page < 9; page++) {
  const { next_cursor: cursor } = (await county.ask(chief, `/api/v1/case/list?sort=due&limit=1000${deep}`)).json;
  if (cursor) deep = `&cursor=${cursor}`;
}

// The exit status is 1 if one of these takes longer in all. The target holds for HOUSEHOLDS=200000.
const WITHIN_100_MS = ['household/show?household=H1000', ...['张德福', '张', '张王', '没有此人', '15900001234', '610999195001010014', 'H1000', '0001']
  .map(text => `household/list?limit=50&search=${text}`)].map(path => encodeURI(`/api/v1/${path}`));
let hasMissed = false;
await until('the search index', async () => { // until then, a search runs in a child process
  const faults = () => fs.readFileSync(`/proc/${county.daemon.pid}/stat`, 'utf8').split(' ')[10], before = faults();
  await county.ask(chief, WITHIN_100_MS[1]);
  return faults() === before;
});

console.log(`${total} open cases; the middle of five, in ms\n   loop  in all   child`);
for (const [who, url, form] of [
  [cadre, `/c/${number}`], [cadre, `/story/${number}`], [cadre, '/my'],
  [cadre, '/h/H1000'], [cadre, '/households'], [cadre, '/me'], [cadre, '/report'], [cadre, '/h/H1002', { income: 30000 }],
  [cadre, '/h/H1001', { income: 900000 }], // would lower a red level
  [chief, '/api/v1/household/list?sort=level&limit=50'], ...WITHIN_100_MS.map(url => [chief, url]),
  ...['', `&sort=due${deep}`, `&area=${OTHER_TOWN}&level=orange`, '&cause=house_broken&only=held'].map(filter => [chief, `/api/v1/case/list?limit=50${filter}`]),
  ...['tuning/show', 'workbench/map', 'task/list', 'household/list?unowned=true', 'match/list', 'feed/list', 'case/list?format=csv', 'report/stats?group_by=rule&from=2026-01',
    'report/month?month=2026-11', 'rules/preview?limit=200&changes={"params":{"ask_line":"9"}}'].map(path => [chief, encodeURI(`/api/v1/${path}`)]),
  [chief, '/api/v1/case/act', { case: items[0].case, act: 'acknowledged' }],
]) {
  const times = [[], [], []];
  let status;
  for (let i = 0; i < 5 && !(times[1][0] > 2000); i++) {
    const before = [loop(), performance.now(), children()];
    ({ status } = await county.ask(who, url, form));
    times[1].push(performance.now() - before[1]);
    await new Promise(go => setTimeout(go, 30)); // CPU time is updated when the loop sleeps
    times[0].push(loop() - before[0]);
    times[2].push(children() - before[2]);
  }
  console.log(...times.map(t => t.sort((a, b) => a - b)[t.length >> 1].toFixed(1).padStart(7)), status, decodeURI(url));
  hasMissed ||= WITHIN_100_MS.includes(url) && (status !== 200 || times[1][times[1].length >> 1] > 100);
}
console.log(`search and the household page within 100 ms: ${hasMissed ? 'NO' : 'yes'}`);
process.exit(await county.stop() || Number(hasMissed));
