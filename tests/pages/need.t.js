// Tests that need reaches a case: from a doubtful name, and from the list of work without a network.
import assert from 'node:assert/strict';
import { browser, complaints, inspect, sees, slowDown, tap, visit } from './browser.js';
import { County, VILLAGE, until } from './county.js';
import { done, note, test } from './tap.js';

const county = await new County().open({ households: 50 });
const page = await visit(county, 'cadre');

await test('a doubtful name is offered as a choice, and the case shows the report', async () => {
  const team = await visit(county, 'team', '/report');
  await team.getByLabel('户主姓名').fill('李 桂兰');
  await team.getByLabel('他家的电话').fill('15900004321');
  await team.getByLabel('有什么困难').fill('房子昨晚塌了');
  await tap(team, '报给县里');
  await sees(team, '拿不准是哪一户');
  await inspect(team, 'report-choices', [360]);
  await team.getByRole('button', { name: /李桂兰.*1043/ }).click();
  await sees(team, /已记入编号\d+/);
  await team.context().close();
  await page.goto(`/c/${county.caseOf('H1043')}`);
  await sees(page, '房子昨晚塌了，电话15900004321');
  await sees(page, /打给.* 138/);
  await inspect(page, 'case-reports', [360]);
  const office = await visit(county, 'town', `/workbench#case/${county.caseOf('H1043')}`, { width: 1440 });
  await sees(office.getByLabel('反映的情况'), '房子昨晚塌了');
  await office.context().close();
});

await test('去过了 works offline, and answers the alert', async () => {
  await page.goto('/my');
  await page.context().setOffline(true);
  await tap(page, '去过了');
  await tap(page, '有困难');
  assert.equal(await page.getByLabel('哪一户').inputValue(), 'H1043');
  await inspect(page, 'offline-sheet', [360]);
  await tap(page, '记下这次走访');
  await sees(page, '已记在手机里');
  await page.context().setOffline(false);
  await until('the answer', () => county.stateOf(county.caseOf('H1043')) === 'visited', 40);
});

await test('the sheet has a whole village within 20 kB', async () => {
  const name = i => [...'张李刘陈杨黄赵周吴徐孙'][i % 11] + [...'德桂有秀长玉永国春明建文志'][i % 13] + [...'福兰才英贵梅生华军平珍'][(i / 7 | 0) % 11];
  await county.publish(...[...Array(340).keys()].map(i =>
    ['registry.household', `household/${6109990000 + i * 7919}`, { area: VILLAGE, name: name(i), group: `${'一二三四五六'[i % 6]}组` }]));
  const team = await visit(county, 'team');
  const traffic = await slowDown(team, 5000, 0);
  for (const url of ['/households', '/my']) {
    const before = traffic();
    await team.goto(url);
    await until('the page', () => traffic().requests > before.requests);
    note(`${url}: ${traffic().bytes - before.bytes} bytes`);
    assert.equal(await team.locator('[name=household] option').count(), 401);
    assert.ok(traffic().bytes - before.bytes <= 20000, url);
  }
  assert.deepEqual(complaints, []);
});

await browser.close();
await done(county);
