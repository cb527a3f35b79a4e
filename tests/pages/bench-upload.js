// Measures the longest turn of the daemon's event loop while large tables are uploaded as the page does it, imported
// and retracted (`make bench-loop`). It fails if a turn takes more than 50 ms. "clock" includes waiting for the disk
// and for a processor, so the machine should be idle; "CPU" does not depend on the load.
import { County, build, until } from './county.js';

const HOUSEHOLDS = Number(process.env.HOUSEHOLDS) || 200000, ROWS = Number(process.env.ROWS) || 100000;
const LIMIT = 50, PIECE = 180000;

const county = new County();
county.env.LD_PRELOAD += ` ${build}/tests/measure/bench/turns.so`;
county.env.TURNS = `${county.work}/turns`;
await county.open({ households: HOUSEHOLDS });
const clerk = await county.login('county');
const isQuiet = async () => !JSON.parse(await county.tool('status', '--format=json')).county.is_evaluating;
let longest = 0, busiest = 0;

async function call(path, args, who = clerk) {
  const answer = await county.ask(who, `/api/v1/${path}`, args);
  if (answer.status !== 200) throw new Error(`${path}: ${answer.text}`);
  return answer.json;
}

async function measure(name, work) {
  const before = county.read('turns').length, start = performance.now(), result = await work();
  const turns = county.read('turns').slice(before).split('\n').slice(0, -1).map(line => line.split(' ').map(Number));
  const [clock, processor] = [0, 1].map(i => turns.reduce((most, turn) => Math.max(most, turn[i]), 0));
  longest = Math.max(longest, clock);
  busiest = Math.max(busiest, processor);
  console.log(...[clock, processor, (performance.now() - start) / 1000].map(n => n.toFixed(1).padStart(7)),
    String(turns.filter(turn => turn[0] > LIMIT).length).padStart(6), name);
  return result;
}

async function follow(record) {
  while (!['done', 'failed'].includes(record.state.name) && (record.state.name !== 'ready' || record.is_confirmed)) record = await call(`upload/show?upload=${record.upload}&wait=1`);
  if (record.state.name === 'failed') throw new Error(record.error);
  return record;
}

async function importAndRetract(name, lines) {
  const bytes = Buffer.from(lines.join('\n'));
  const { upload } = await measure(`${name}: sending ${lines.length - 1} rows, the dry run and the preview`, async () => {
    let record = { state: { name: 'receiving' }, received_bytes: 0 };
    while (record.state.name === 'receiving') {
      const data = bytes.subarray(record.received_bytes, record.received_bytes + PIECE).toString('base64');
      record = await call('upload/send', { key: name, name, size: bytes.length, offset: record.received_bytes, data });
    }
    return follow(record);
  });
  await measure(`${name}: listing the preview`, async () => {
    if ((await call(`upload/preview?upload=${upload}`)).total === 0) throw new Error('the preview lists no family');
  });
  const record = await measure(`${name}: importing`, async () => follow(await call('upload/confirm', { upload })));
  console.log(`${''.padStart(31)}${record.stored_count} stored, ${record.repeated_count} repeated, ${record.refused_count} refused`);
  if (record.stored_count < 0.98 * (lines.length - 1)) throw new Error(JSON.stringify(record.refusals[0]));
  await until('quiet', isQuiet);
  await retract(name, record.import);
}

// The retraction is over when a later command has been taken, and the households have been evaluated.
async function retract(name, id) {
  const fresh = await county.login('county'), deputy = await county.login('deputy');
  await measure(`${name}: retracting`, async () => {
    const { review } = await call('event/retract', { import: id, reason: '测试' }, fresh);
    if (review) await call('review/approve', { review }, deputy);
    await county.publish(['feed.heartbeat', 'feed/医保局', {}]);
    await until('quiet', isQuiet);
  });
}

function idno(n) {
  const digits = `610999${1940 + n % 60}0${1 + Math.floor(n / 60) % 9}${10 + Math.floor(n / 540) % 18}${String(1 + Math.floor(n / 9720)).padStart(3, '0')}`;
  return digits + '10X98765432'[[...digits].reduce((sum, digit, i) => sum + digit * 2 ** (17 - i), 0) % 11];
}

await until('quiet', isQuiet);
const persons = county.read('county/persons.csv').trim().split('\n').slice(1).map(line => line.split(','));
const personsImport = (await call('upload/list')).items.find(u => u.name === 'persons.csv').import;
const rows = [...Array(ROWS).keys()];
county.write('persons.csv', ['id,household,idno', ...rows.slice(0, persons.length).map(n => `${persons[n][0]},${persons[n][1]},${idno(n)}`)].join('\n'));
await county.tool('event', 'import', `${county.work}/persons.csv`);
const numbersImport = (await call('upload/list')).items[0].import;

console.log(`${HOUSEHOLDS} households; the longest turn of the loop in ms\n  clock     CPU seconds  >${LIMIT} ms`);
await importAndRetract('医保结算.csv', ['证件号码,医疗类别,结算日期,个人负担,结算单号', // one row in a hundred is refused
  ...rows.map(n => `${idno(n % persons.length)},普通住院,2026-11-0${1 + n % 9},${n % 100 === 0 ? '不详' : n % 997 === 0 ? 60000 : 100 + n % 900},J${n}`)]);
await importAndRetract('国家系统.csv', ['县(市、区、旗),乡(镇),行政村,自然村,户编号,人编号,姓名,证件号码,与户主关系,人均纯收入,户类型',
  ...rows.map(n => `清岭县,新建镇,新${Math.floor(n / 900)}村,一组,57${1e7 + Math.floor(n / 3)},58${1e7 + n},王新${n},${idno(ROWS + n)},${n % 3 ? '之子' : '户主'},12000,脱贫户`)]);
await retract('the identity numbers', numbersImport);
await retract(`all ${persons.length} persons`, personsImport);
console.log(`${longest <= LIMIT ? 'holds' : 'FAILS'}: the longest turn took ${longest} ms, and the busiest ${busiest} ms of processor time`);
process.exit(await county.stop() || Number(longest > LIMIT && !process.env.BENCH_SMOKE));
