// Tests that one page shows each feed's connection, last success, refusals and usual delay.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import fs from 'node:fs';
import { complaints, inspect, sees, tap, visit } from './browser.js';
import { County, build, phoneOf, top, until } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 100 });
const [live, dead] = String(execFileSync(`${top}/tests/system/e2e/free-ports`, ['2'])).split('\n').map(port => `tcp://127.0.0.1:${port}`);
await county.stop();
county.edit('shouwang.yaml', 'intake: {', `intake: {allow_plain: true,
  sub: [{connect: "${live}", feed: 医保局, topics: [medical.]}, {connect: "${dead}", feed: 应急局}], `);
await county.start();

function publish(address, lines) {
  const publisher = spawn(`${build}/tests/system/e2e/rogue`, ['say', address]);
  process.on('exit', () => publisher.kill());
  publisher.stdin.end(lines.join('\n'));
}
const bill = (id, day, self_paid = 20) => JSON.stringify({
  specversion: '1.0', id, source: 'yibao', type: 'medical.bill', subject: 'person/P1001', time: `${day}T09:00:00+08:00`, data: { kind: 'outpatient', self_paid } });
const feed = async name => JSON.parse(await county.tool('feed', 'list', '--format', 'json')).items.find(f => f.feed === name);
const clerk = await visit(county, 'county', '/workbench#upload', { width: 1440 });
const row = name => clerk.getByRole('group', { name: '各部门报送情况' }).getByRole('row', { name });
const status = () => county.tool('status', '--format', 'json').catch(error => error.out); // it exits with 1 while a feed is down
const isReported = async name => JSON.parse(await status()).faults.some(f => f.text.includes(name));
// The daemon must see a fault before time passes, so time passes in steps.
const untilReported = name => until('the report', async () => await isReported(name) || void county.pass(60));

await test('a feed that is connected, with its delay and refusals', async () => {
  publish(live, ['weather\t{}', bill('a', '2026-11-17'), bill('b', '2026-11-12'), bill('c', '2026-08-01'), bill('d', '2026-11-17', '二十')]);
  await until('the refusal', async () => (await feed('医保局')).refused_count === 1);
  await clerk.reload();
  assert.match(await row('医保局').innerText(), /已连接\s+已略过订阅范围以外的1条.*2026-11-18 10:\d\d\s+35天\s+6天/s);
  const [file] = await Promise.all([clerk.waitForEvent('download'), tap(row('医保局'), '导出1条')]);
  assert.match(county.workbook(await file.path()), /二十/);
});

await test('a feed that is not connected says so at once, and the county gets a text if that lasts', async () => {
  assert.match(await row('应急局').innerText(), new RegExp(`请找系统管理员.*没有连上：对方没有应答.*${new URL(dead).host}\\s+还没有`, 's'));
  await inspect(clerk, 'feeds', [360, 1440]);
  await untilReported('应急局');
  await assert.rejects(county.tool('status'), { code: 1 });
  county.pass(1800);
  await until('the text', () => county.texts.some(t => t.to === phoneOf('county') && t.text.includes('应急局数据')));
});

await test('the to-do page lists the fault', async () => {
  const desk = await visit(county, 'deputy', '/workbench#todo', { width: 1440 });
  await tap(desk, '系统异常 1');
  await sees(desk, '应急局数据：连接中断');
  await desk.context().close();
});

await test('the warning ends by itself', async () => {
  publish(dead, []);
  await until('the recovery', async () => !await isReported('应急局'));
  await clerk.reload();
  await sees(row('应急局'), '已连接');
  await sees(row('应急局'), '等第一次报送');
  assert.deepEqual(complaints, []);
});

function read(key, args) { // does what the reader of tables does
  const body = JSON.stringify({ subscription: '医保结算', feed: '医保局-国家平台', key, name: '结算.csv', confirm: true, size: 0, next_within: 1200, ...args });
  execFileSync('curl', ['-fsS', '--unix-socket', `${county.work}/data/control`,
    '-H', 'Content-Type: application/json', '-d', body, 'http://localhost/api/v1/upload/send']);
}
const table = fs.readFileSync(`${top}/tests/data/layouts/医保局-国家平台.csv`);
const readTable = key => read(key, { size: table.length, offset: 0, data: table.toString('base64') });

await test('a table that can no longer be read', async () => {
  readTable('first-read');
  await until('the read', async () => (await feed('医保局')).succeeded_at > '2026-11-18T11');
  await clerk.reload();
  await sees(row('医保局'), '医保结算：读取正常');
  read('second-read', { error: 'Access denied for user reader' });
  await until('the failure', async () => !(await feed('医保局')).is_connected);
  await clerk.reload();
  assert.match(await row('医保局').innerText(), /请找系统管理员.*医保结算：读取失败.*2026-11-18 11:/s);
  await inspect(clerk, 'feeds-table', [360, 1440]);
  await tap(clerk, '给系统管理员看的原因');
  await sees(clerk, 'Access denied');
  assert.doesNotMatch(await (await fetch(`${county.monitoring}/api/v1/status`)).text(), /Access denied/);
  assert.equal(await isReported('医保局'), false);
  await untilReported('医保局');
});

await test("a subscription's dry run waits for nobody", async () => {
  const uploads = async () => JSON.parse(await county.tool('upload', 'list', '--format', 'json')).items.map(u => u.upload);
  const before = await uploads();
  read('trial', { confirm: false, size: table.length, offset: 0, data: table.toString('base64') });
  assert.deepEqual((await uploads()).filter(upload => !before.includes(upload)), []);
});

await test('a reader that has stopped', async () => {
  readTable('third-read');
  await until('the recovery', async () => !await isReported('医保局'));
  await untilReported('医保局');
  await sees(await visit(county, 'deputy', '/workbench#upload'), '医保结算：读取停了');
});

await done(county);
