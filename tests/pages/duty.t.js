// Tests the duty roster on the staff page, and what a person on duty may do.
import assert from 'node:assert/strict';
import { complaints, inspect, sees, tap, visit } from './browser.js';
import { County, TOWN, phoneOf, until } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 100 });
const clerk = await visit(county, 'county', '/workbench#staff', { width: 1440 });
const first = await county.login('county'), second = await county.login('deputy');
const call = (who, path, args) => county.ask(who, encodeURI(`/api/v1/${path}`), args);
const onDuty = async () => (await call(first, 'duty/list')).json.items.map(turn => turn.cadre.name).join();
const day = offset => new Date(Date.parse(today) + offset * 864e5).toISOString().slice(0, 10);
const today = await clerk.evaluate(async () => (await import('/workbench/data.js')).me.today);

await test('add, swap and remove, and another officer is told', async () => {
  await tap(clerk, '安排值班');
  await clerk.getByLabel('哪里值班').selectOption(TOWN);
  await clerk.getByLabel('谁值班').fill('程敬堂');
  await clerk.getByLabel('从何时').fill(`${day(-1)}T18:00`);
  await clerk.getByLabel('到何时').fill(`${day(2)}T08:00`);
  await tap(clerk, '提交');
  await sees(clerk, '正在值班');
  await inspect(clerk, 'duty', [360, 1440]);
  await tap(clerk, '换班');
  await clerk.getByLabel('谁替程敬堂').fill('钱多闲');
  await tap(clerk, '提交');
  await until('the swap', async () => await onDuty() === '钱多闲');
  const { review } = (await call(second, 'review/list?kind=change&sort=new')).json.items[0];
  assert.match((await call(second, `review/show?review=${review}`)).json.items[0].text, /大溪镇.*08:00由钱多闲.*值班/);
  await tap(clerk, '去掉');
  await sees(clerk, '还没有排班');
});

await test('duty lets a person log in, but shows no case and changes no roster', async () => {
  await call(first, 'duty/set', { cadre: 'idle', area: TOWN, until: day(2) });
  const idle = await county.login('idle'), swap = { cadre: 'town', area: TOWN, until: day(2) };
  assert.equal((await county.ask(idle, '/my')).status, 200);
  for (const path of ['case/list', 'duty/list']) assert.equal((await call(idle, path)).status, 403);
  for (const who of [idle, await county.login('town')]) assert.equal((await call(who, 'duty/set', swap)).status, 403);
});

await test('a clerk imports a roster and retracts it', async () => {
  const file = Buffer.from(`乡镇,日期,值班人员,电话\n大溪镇,${day(5)},孙晓梅,13900139021\n大溪镇,${day(6)},苏慧梦,${phoneOf('town')}\n`);
  const { upload } = (await call(first, 'upload/send', { key: 'k', name: '表.csv', size: file.length, data: file.toString('base64'), confirm: true })).json;
  const record = await until('the upload', () => call(first, `upload/show?upload=${upload}&wait=1`).then(({ json }) => /done|failed/.test(json.state.name) && json), 15);
  assert.equal(await onDuty(), '钱多闲,孙晓梅,苏慧梦', JSON.stringify(record));
  const { imported } = (await call(first, 'upload/list')).json.items.find(item => item.upload === upload);
  assert.equal((await call(first, 'event/retract', { import: imported.import, reason: '传错了' })).status, 200);
  assert.equal(await onDuty(), '钱多闲');
});

await test('the browser has no complaint', async () => assert.deepEqual(complaints, []));
await done(county);
