// A villager's objection appears on the case, and the township deals with it there.
import assert from 'node:assert/strict';
import { browser, complaints, inspect, sees, tap, visit } from './browser.js';
import { County, VILLAGE, until } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 200 });
await county.publish(
  ['registry.household', 'household/H2000', { area: VILLAGE, name: '周伟', kind: 'out' }],
  ['registry.assignment', 'assignment/A-2000', { household: 'H2000', cadre: 'cadre' }]);
const N = await county.collapse('H2000');
for (const [word, who] of [['needs_help', 'cadre'], ['applied', 'cadre'], ['agreed', 'cadre'], ['agreed', 'county'], ['agreed', 'team']])
  await county.tool('case', 'act', N, word, '--by', who, '--reason', '房子塌了');
await county.reply('13900139001', '异议 周伟家儿子在西安有房有车，不该纳入');
await until('the objection', () => county.stepsOf(N, 'engine').includes('objection'));

await test('the cadre sees that there is an objection, but not its words', async () => {
  const page = await visit(county, 'cadre', `/c/${N}`);
  await sees(page, '办结以后才能审批');
  assert.doesNotMatch(await page.content(), /西安|13900139001/);
});

await test('the township reads it, and closes it on the page of the case', async () => {
  const page = await visit(county, 'town', `/c/${N}`);
  await sees(page, '在西安有房有车');
  await inspect(page, 'objection-phone', [360]);
  await page.goto(`/workbench#case/${N}`);
  await sees(page, '在西安有房有车');
  await inspect(page, 'objection', [1440]);
  await tap(page, '办结异议');
  await page.getByLabel('核实的结果').fill('房子是租的');
  await page.keyboard.press('Enter');
  await sees(page.getByLabel('办理经过').last(), /异议已处理.*房子是租的/s);
  assert.deepEqual(complaints, []);
});

await test('whoever records an objection is warned not to name the objector', async () => {
  const page = await visit(county, 'team', `/c/${N}#act-disagreed`);
  await sees(page, '不要写反映人');
  await page.goto(`/workbench#case/${N}`);
  await tap(page, '有人提出异议');
  await sees(page, '不要写反映人');
});

await browser.close();
await done(county);
