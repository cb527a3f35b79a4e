// Tests that the report names the families that still wait, and who gets those names by which route.
import assert from 'node:assert/strict';
import { browser, complaints, inspect, sees, tap, visit } from './browser.js';
import { COUNTY, County, OTHER_TOWN, TOWN, VILLAGE, build, until } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 300 }), MONTH = '2026-11';
const act = (household, action, ...more) => county.tool('case', 'act', county.caseOf(household), action, '--by', 'cadre', ...more);
const report = async (...more) => JSON.parse(await county.tool('report', 'month', MONTH, '--format', 'json', ...more));
const named = async (...more) => (await report(...more)).waiting_families.map(f => `${f.household.id} ${f.awaited.name}`);
const ask = (who, query) => county.ask(who, `/api/v1/report/month?month=${MONTH}&${query}`);
const token = async (name, ...allow) => ({
  headers: { authorization: `Bearer ${(await county.tool('token', 'create', name, '--area', COUNTY, '--days', '9', ...allow)).match(/\bsw\w*_\S+/)[0]}` },
});
const pagesOf = async (page, name) => String(await page.pdf({ format: 'A4', path: `${build}/pages/${name}.pdf` })).match(/\/Type \/Page\b/g).length;
const NAMES = /德福|桂兰|有才|秀英|[张李刘陈]\*|H10\d\d|王建国/;
const FAR = county.read('county/households.csv').split('\n').find(line => line.includes(`,${OTHER_TOWN.slice(0, 9)}`)).split(',')[0];

// In November, seven houses collapse and three families get an orange bill.
for (const household of ['H1000', 'H1001', 'H1002', 'H1003', 'H1004', 'H1005', FAR]) await county.collapse(household);
await county.publish(...[1010, 1011, 1012].map(n => county.bill(n, 18000)));
for (const household of ['H1001', 'H1002', 'H1005', 'H1010', 'H1011']) await act(household, 'needs_help');
await act('H1002', 'measure', '--measure', '住房改造');
await act('H1003', 'not_true', '--reason', '入户看过');
await act('H1004', 'green');
await act('H1011', 'applied', '--reason', '收入低');
for (const day of ['11-24', '11-30', '12-06']) {
  county.setClock(`2026-${day}T10:00`);
  await county.publish(county.bill(1030, 1));
}
await act('H1005', 'measure', '--measure', '住房改造');
await county.collapse('H1006');

await test("a past month's report names who waits today, red first, and says which day that is", async () => {
  const { tables, waiting_families: families } = await report('--area', TOWN), all = await named('--area', TOWN);
  assert.deepEqual(all.slice(0, 5).sort(), ['H1000 finding', 'H1001 help', 'H1003 finding', 'H1004 help', 'H1006 finding']);
  assert.deepEqual(all.slice(5).sort(), ['H1010 help', 'H1011 help']);
  assert.deepEqual([families[0].household.name, families[0].cadre.name, families[0].is_late], ['张德福(户号1000)', '王建国', true]);
  assert.equal(tables.summary.report_rows.at(-1).text, '到2026年12月6日制表时，红色预警待核实3户，困难户待帮扶4户。所有在办的户中，逾期未办6户，其中红色3户。');
  assert.equal(tables.areas.report_rows.at(-1).by_figure.waiting, 5, 'the tables keep to the end of the month');
  assert.deepEqual((await named()).filter(row => !all.includes(row)), [`${FAR} finding`]);
  assert.match(await county.tool('report', 'month', MONTH), /【制表时还在等的户】\n.*责任人.*\n[^【]*张德福.*待核实 +王建国/);
});

await test('a family that was helped is named again for a new red alert', async () => {
  await county.publish(county.bill(1002, 90000));
  assert.ok((await named()).includes('H1002 finding'));
});

await test('officers get the names of their own area, and each read is audited', async () => {
  const reads = () => county.tool('audit', 'list', 'viewed', '--format', 'json').then(text => JSON.parse(text).items.filter(r => JSON.stringify(r).includes('list/report month')).length);
  const town = await county.login('town'), stranger = await county.login('stranger'), before = await reads();
  assert.match((await ask(town, `area=${TOWN}`)).text, /张德福/);
  assert.equal(await reads(), before + 1);
  assert.deepEqual((await ask(stranger, `area=${OTHER_TOWN}`)).json.waiting_families.map(f => f.household.id), [FAR]);
  for (const query of [`area=${TOWN}`, `area=${COUNTY}`, '']) assert.doesNotMatch((await ask(stranger, query)).text, NAMES);
});

await test('tokens, wall screens and spreadsheets get the counts at most, and no family', async () => {
  const chief = await county.login('county');
  const { link } = (await county.ask(chief, '/api/v1/token/create', { allow: 'screen show', area: COUNTY })).json;
  const wall = { headers: { authorization: `Bearer ${link.split('#')[1]}` } };
  const texts = [await county.tool('report', 'month', MONTH, '--format', 'csv'), (await ask(chief, 'format=csv')).text];
  for (const holder of [await token('any'), await token('named', '--allow', 'report month')]) {
    for (const format of ['json', 'csv']) texts.push((await ask(holder, `format=${format}`)).text);
  }
  for (const text of texts) assert.match(text, /困难户待帮扶4户/);
  assert.equal((await ask(wall, '')).status, 403);
  for (const text of [...texts, (await county.ask(wall, '/api/v1/screen/show')).text]) assert.doesNotMatch(text, NAMES);
});

const page = await visit(county, 'county', '/workbench#report', { width: 1440 });
const rows = label => page.locator(`[aria-label="${label}"] tbody tr`);

await test('the page has the list, no empty table, and an export of the same families', async () => {
  await sees(rows('制表时还在等的户').filter({ hasText: '张德福' }), '王建国');
  assert.doesNotMatch(await page.innerText('.monthly'), /群众满意度|收入跟踪|续表/);
  await sees(page, /入户需帮率 [\d.]+%，消除后未再预警的比例 —，风险发生率 [\d.]+%/);
  assert.equal(await page.locator('[aria-label^=四查] tr:has-text("大溪镇") [data-title^=到户资金]').innerText(), '—', 'its measure has no amount');
  await inspect(page, 'report-waiting', [360, 1440]);
  assert.equal(await pagesOf(page, 'report-waiting'), 2);
  const saved = async label => county.workbook(await (await Promise.all([page.waitForEvent('download'), tap(page, label)]))[0].path());
  assert.doesNotMatch(await saved('导出表格'), NAMES);
  const list = (await saved('导出名单')).split('\n').slice(1);
  assert.deepEqual(list.map(line => Number(line.split(',')[0])).sort(), (await report()).waiting_families.map(f => f.case).sort());
});

await test('a family that waited at the end of the month is not named after its erasure', async () => {
  assert.match(JSON.stringify(await report()), /杨秀英/);
  await act('H1010', 'not_true', '--reason', '入户看过');
  await county.tool('household', 'erase', '--yes', 'H1010', '--by', '周正', '--reason', '本人申请');
  const after = await report();
  assert.doesNotMatch(JSON.stringify(after), /杨秀英|H1010/);
  assert.match(after.tables.summary.report_rows.at(-1).text, /困难户待帮扶3户/);
  assert.equal(after.waiting_families.filter(f => f.awaited.name === 'help').length, 3);
});

await test('a long list continues at the end of the paper, and the first page says so', async () => {
  await county.publish(...[...Array(20).keys()].map(i => ['house.lost', `household/H${1035 + i}`, { cause: 'flood', damage: 'collapsed' }]));
  const all = (await named()).length;
  await page.reload();
  await sees(page, `共${all}户，最急的在前；其余${all - 15}户见末尾的续表`);
  assert.deepEqual([await rows('制表时还在等的户').count(), await rows('制表时还在等的户（续表）').count()], [15, all - 15]);
  assert.equal(await pagesOf(page, 'report-waiting-long'), 3);
});

await test('an officer without the permission `details` gets no family, not even masked', async () => {
  county.edit('rules/system/people.yaml', 'of: village}\n', 'of: village, permissions: [workbench]}\n');
  await county.tool('rules', 'reload', '--by', '周正', '--reason', '收回权限');
  const team = await county.login('team');
  await until('the new rules', async () => !(await ask(team, `area=${VILLAGE}`)).json.waiting_families);
  const { text } = await ask(team, `area=${VILLAGE}`);
  assert.match(text, /困难户待帮扶3户/);
  assert.doesNotMatch(text, NAMES);
});

await test('the browser reported no error', async () => assert.deepEqual(complaints, []));

await browser.close();
await done(county);
