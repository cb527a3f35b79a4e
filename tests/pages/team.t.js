// Tests that a work team shares its village's cases, and that overdue ones come first.
import assert from 'node:assert/strict';
import { complaints, inspect, sees, tap, visit } from './browser.js';
import { County, TOWN, VILLAGE, until } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 100 });
const MEMBER = '13900139006', OUTSIDER = '13900139007', FAMILY = '15900000001';
await county.publish(['registry.area', 'area/610999900202', { name: '柳湾村', parent: TOWN }], ['registry.household', 'household/H1000', { phone: FAMILY }]);
county.write('队员.csv', `姓名,手机号,角色,乡镇,村\n孙磊,${MEMBER},队员,大溪镇,石桥村\n马青,${OUTSIDER},队员,大溪镇,柳湾村\n`);
await county.tool('event', 'import', `${county.work}/队员.csv`);
await county.publish(...[1000, 1001, 1002].map(n => county.bill(n, 18000)));
const number = county.caseOf('H1000');

await test("a member of another village's team neither sees nor answers the case", async () => {
  const page = await visit(county, OUTSIDER, '/my');
  assert.doesNotMatch(await page.innerText('main'), /张德福/);
  assert.equal((await page.goto(`/c/${number}`)).status(), 404);
  assert.equal((await county.ask(await county.login(OUTSIDER), `/c/${number}`, { act: 'not_true' })).status, 404);
});

await test('a member opens the pages that the group links to, can call, and records "no risk"', async () => {
  const page = await visit(county, MEMBER);
  for (const [name, url] of [['list', '/my'], ['case', `/c/${number}`]]) {
    await page.goto(url);
    await sees(page, '张德福');
    assert.ok(await page.locator(`a[href="tel:${FAMILY}"]:visible`).count() > 0, url);
    await inspect(page, `team-${name}`, [360]);
  }
  await page.locator('a[href="#visit"]:visible').first().click();
  for (const name of ['无风险', '记下这次走访']) await tap(page, name);
  await until('the end of the case', () => county.stateOf(number) === 'closed');
});

await test('a family that a colleague has answered for moves to those being followed up', async () => {
  await county.ask(await county.login('cadre'), `/c/${county.caseOf('H1001')}`, { act: 'needs_help' });
  assert.match((await county.ask(await county.login(MEMBER), '/my')).text, /刘有才.*正在跟进.*李桂兰/s);
});

await test("overdue families lead the to-do page and the report's concerns", async () => {
  for (const day of [23, 28]) { // the daemon distrusts a leap of more than a week
    county.setClock(`2026-11-${day}T10:30`);
    await county.publish(county.bill(1010, 10));
  }
  await county.reply('colleague', '路断了车进不去咋个整');
  await until('the report', async () => /需要关注.*逾期未办[1-9]户/.test(await county.tool('report', 'month', '2026-11', '--area', VILLAGE)));
  const page = await visit(county, 'county', '/workbench', { width: 1440 });
  assert.match(await page.locator('tbody tr:not(.overview *)').first().innerText(), /^逾期未办/);
  assert.deepEqual(complaints, []);
});

await done(county);
