// Tests a survey round: the county starts it, a cadre records a visit, and the result shows it.
import assert from 'node:assert/strict';
import { browser, inspect, sees, tap, visit } from './browser.js';
import { County } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 100 });
const desk = await visit(county, 'county', '/workbench#surveys', { width: 1440 });

await test('county: start a round', async () => {
  await sees(desk, '还没有排查过');
  await desk.getByLabel('地点').selectOption({ index: 1 });
  await tap(desk, '开始排查');
  await desk.locator('a[href^="#survey/"]').waitFor();
  await inspect(desk, 'surveys', [1440]);
});

await test('cadre: record a visit from the list of work', async () => {
  const phone = await visit(county, 'cadre', '/my');
  await sees(phone, '集中排查，还没去的');
  await inspect(phone, 'survey-sample', [360]);
  await phone.getByRole('link', { name: /请入户看看有没有困难/ }).first().click();
  await tap(phone, '去过了');
  await tap(phone, '有困难');
  await tap(phone, '记下这次走访');
  await sees(phone, '县里已收到');
});

await test('county: the result has the visit, and draws no conclusion from it', async () => {
  await desk.locator('a[href^="#survey/"]').click();
  await sees(desk, '入户不到八成');
  await sees(desk, '户数太少，不能下结论');
  await inspect(desk, 'survey', [360, 1440]);
  await desk.getByRole('row', { name: /^全部 .*结论 1 1 / }).waitFor();
  const [all] = await Promise.all([desk.waitForResponse(/survey\/sample.*all=true/), tap(desk, '全部抽中的')]);
  assert.equal(`${(await all.json()).total}`, await desk.locator('.figure b').nth(1).innerText());
});

await browser.close();
await done(county);
