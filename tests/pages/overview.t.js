// Tests the overview on the first page: its look, its links, and how it renews itself.
import assert from 'node:assert/strict';
import { browser, complaints, inspect, sees, settled, visit } from './browser.js';
import { COUNTY, County, phoneOf, until } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 300 });
const red = await county.collapse('H1000');
await county.collapse('H1001');
await county.reply('cadre', `${red} 1`);
await county.publish(...county.yellowBill(1002, 6000));
const page = await visit(county, 'county', null, { width: 1366 });
const overview = page.getByRole('region', { name: '总览' });
await page.clock.install();

await test('a leader reads on one screen which township needs a call, and whom to call', async () => {
  await page.goto('/workbench');
  await sees(overview, '先问');
  assert.match(await overview.locator('.advice').innerText(), new RegExp(`1件红色尚未确认。\\s*找苏慧梦 ${phoneOf('town')}`));
  await settled(page);
  const { y } = await page.getByRole('group', { name: '待办类别' }).boundingBox();
  assert.ok(y < 768 - 40, `the officer's own work begins at ${y}`);
  await inspect(page, 'first-page', [360, 768, 1366, 1920]);
});

await test('each figure opens a list of as many cases', async () => {
  const figures = await overview.locator('a[href^="#cases"]').evaluateAll(links =>
    links.map(a => [a.getAttribute('href'), a.textContent.match(/\d+/)[0]]));
  const some = figures.filter(([, n], i) => n > 0 || i < 8);
  assert.ok(some.some(([href]) => href.includes('figure=true')) && some.some(([href]) => href.includes('area=')));
  for (const [href, n] of some) {
    await page.evaluate(hash => { location.hash = hash; }, href);
    await sees(page, `共${n}条`);
    await page.goBack();
    await overview.waitFor();
  }
});

await test('the figures renew themselves in the background, and say when they cannot', async () => {
  const figure = overview.getByRole('link', { name: '红色尚未确认' });
  await settled(page);
  await figure.focus();
  await county.collapse('H1003');
  const renewal = page.waitForRequest('**/report/overview');
  await page.clock.runFor(30000);
  assert.equal((await renewal).headers()['x-background'], '1', 'which does not count as use of the login');
  await sees(figure, '2');
  assert.ok(await figure.evaluate(link => link === document.activeElement));
  await page.route('**/report/overview', route => route.abort());
  await page.clock.runFor(30000);
  await sees(overview, /没能更新，下面是 2026-11-18 \d\d:\d\d 的数字/);
  await page.unrouteAll();
  await page.clock.runFor(30000);
  await overview.getByText('没能更新').waitFor({ state: 'detached' });
});

await test('a township sees its villages', async () => {
  const town = await visit(county, 'town', '/workbench', { width: 1366 });
  await sees(town.locator('.advice'), '找赵明远');
  await inspect(town, 'first-page-town', [1366]);
  assert.deepEqual(complaints, []);
});

await test('the weeks may come later than the other figures', async () => {
  const { json } = await county.ask(await county.login('county'), '/api/v1/report/overview');
  await page.route('**/report/overview', route => route.fulfill({ json: { ...json, weeks: undefined } }));
  await page.reload();
  await sees(overview, '正在统计');
  await sees(overview, '先问大溪镇');
  await page.unrouteAll();
});

await test('the township with most reds that wait comes first, and all reasons are given', async () => {
  county.setClock('2026-11-23T10:30');
  await county.tool('clock', 'confirm', '--yes');
  const later = await visit(county, 'county', '/workbench', { width: 1366 });
  await sees(later.locator('.advice'), /先问大溪镇：2件红色尚未确认，\d件红色逾期，共逾期\d件/);
  await sees(later.locator('.departments'), '5天前');
});

await test('the list behind the red figure begins with what nobody has acknowledged', async () => {
  const later = await visit(county, 'county', '/workbench', { width: 1366 });
  const newest = await county.collapse('H1004');
  await county.reply('cadre', '收到');
  const unheard = await county.collapse('H1005');
  await county.reply('cadre', `${await county.collapse('H1006')} 1`);
  await later.locator('.levels p a').first().click();
  await sees(later, newest);
  assert.equal(await later.locator('tbody a[href^="#case/"]').first().innerText(), String(unheard));
  await later.context().close();
});

await test('the messages are not called fine while one has not arrived', async () => {
  const later = await visit(county, 'county', '/workbench', { width: 1366 });
  await sees(later.locator('.sending'), '消息通道正常');
  county.refused = phoneOf('colleague');
  await county.collapse('H1058');
  await until('a dead letter', async () => (await county.tool('message', 'dead')).includes('程敬堂'));
  county.refused = 'nobody';
  await later.reload();
  await sees(later.locator('.sending.calls'), '有短信没送到');
  await later.context().close();
});

await test('an overdue department opens with its reason', async () => {
  county.setClock('2027-01-04T10:30');
  await county.tool('clock', 'confirm', '--yes');
  const later = await visit(county, 'county', '/workbench', { width: 1366 });
  await later.locator('.departments .overdue').filter({ hasText: '还没报过，过期' }).first().getByRole('link').click();
  await sees(later.locator('tbody .bad'), /应每\d+天一次/);
  assert.equal(await later.locator('tbody tr').count(), 1);
  await inspect(later, 'department', [360, 1366]);
  await later.context().close();
});

await test('a county without households does not pass for one without need', async () => {
  const empty = await new County().open({ households: 0 });
  await empty.publish(['registry.area', `area/${COUNTY}`, { name: '清岭县' }],
    ['registry.cadre', 'cadre/county', { name: '周正', phone: phoneOf('county') }],
    ['registry.team', 'team/T', { name: '县专班', leader: 'county' }],
    ['registry.assignment', 'assignment/A', { area: COUNTY, team: 'T', from: '2026-01-01' }]);
  const first = await visit(empty, 'county', '/workbench', { width: 1366 });
  await sees(first, '名册里还没有农户');
  await inspect(first, 'first-page-empty', [1366]);
  assert.equal(await page.getByText('名册里还没有农户').count(), 0);
  await empty.stop();
});

await browser.close();
await done(county);
