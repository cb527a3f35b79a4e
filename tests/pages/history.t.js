// Tests that pages, the printed file and the monthly report keep a family's troubles apart.
import assert from 'node:assert/strict';
import { browser, complaints, sees, tap, visit } from './browser.js';
import { County, TOWN, until } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 100 });
const show = async number => JSON.parse(await county.tool('case', 'show', number, '--format', 'json'));
const act = (number, ...words) => county.tool('case', 'act', number, ...words, '--by', 'cadre');
const burn = n => county.publish(['accident.fire', `household/H${n}`, {}]);
const report = month => county.tool('report', 'month', month, '--area', TOWN);

await county.publish(...[1020, 1021, 1022, 1023, 1024].map(n => county.bill(n, 26000)),
  ['registry.person', 'person/P2023', { household: 'H1023', name: '黄小满', idno: '610999195804120110' }]);
const [sameDay, earlier, helped, leaving, ignored] = [1020, 1021, 1022, 1023, 1024].map(n => county.caseOf(`H${n}`));

await test('a closed case keeps its cause after a fire, on the same day or later', async () => {
  const causes = async number => show(number).then(c => [c.cause, c.cause_rules]);
  const before = await causes(earlier);
  for (const number of [sameDay, earlier]) await act(number, 'not_true', '--reason', '家里能应付');
  await burn(1020);
  county.pass(86400);
  await burn(1021);
  for (const number of [sameDay, earlier]) assert.deepEqual(await causes(number), before);
  assert.equal((await show(county.caseOf('H1021'))).cause, '住房遭遇火灾');
});

await test('the card of a helped family asks for a visit until its new alert is answered', async () => {
  const session = await county.login('cadre');
  const card = async () => (await county.ask(session, '/my')).text.split('<article').find(text => text.includes(`/c/${helped}"`));
  await act(helped, 'needs_help');
  await act(helped, 'measure', '--measure', '医疗救助');
  await burn(1022);
  assert.match(await card(), /有新预警，待入户/);
  assert.doesNotMatch(await card(), /帮扶中/);
  await act(helped, 'needs_help');
  assert.doesNotMatch(await card(), /待入户/);
});

await test('the report counts a family under the cause that set its level', async () => {
  assert.match(await report('2026-11'), /新增预警5户，其中[^、]*房[^、]*3户、[^、]*2户/);
});

await test('joined reminders have the time of the one whose text they show', async () => {
  const reminders = `from step where number = ${ignored} and kind in ('reminded', 'overdue', 'escalated', 'escalation_held', 'nobody_above')`;
  await act(leaving, 'needs_help');
  for (const day of ['11-23', '11-27', '12-02']) {
    county.setClock(`2026-${day}T10:20`);
    await county.publish(county.bill(1030, 1));
  }
  await until('two reminders', () => county.sql(`select count(distinct at) ${reminders}`) > 1);
  const { timeline } = await show(ignored);
  const last = timeline.findLast(entry => entry.label === '催办督办');
  assert.ok(Math.abs(Date.parse(last.at) - county.sql(`select max(at) ${reminders}`) / 1000) < 1000, last.at);
  assert.deepEqual(timeline.map(entry => entry.at), timeline.map(entry => entry.at).sort());
});

await test('a family no longer waits for help from the month in which it left', async () => {
  const waitingAtEnd = async month => JSON.parse(await county.tool('report', 'month', month, '--area', TOWN, '--format', 'json')).tables.areas.report_rows.at(-1).by_figure.waiting;
  assert.equal(await waitingAtEnd('2026-12'), 1);
  await county.tool('household', 'end', 'H1023', '--to', '白水县', '--by', 'county', '--reason', '投亲');
  for (const who of ['county', 'deputy']) {
    if (county.stateOf(leaving) !== 'closed') await county.tool('case', 'act', leaving, 'not_true', '--by', who, '--reason', '已转告白水县');
  }
  await until('the end', () => county.stateOf(leaving) === 'closed');
  assert.deepEqual([await waitingAtEnd('2026-11'), await waitingAtEnd('2026-12')], [1, 0]);
});

await test('the file still lists the members after the family has left', async () => {
  const page = await visit(county, 'county', `/form/${leaving}/file`, { width: 1440 });
  for (const text of ['610999195804120110', '黄小满', '监测线未设定（预警用的是示例）']) await sees(page, text);
  assert.deepEqual(complaints, []);
});

await browser.close();
await done(county);
