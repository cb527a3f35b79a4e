// Tests the curve of a parameter, and the missed families on the screens for proposing and approving a change.
import assert from 'node:assert/strict';
import { browser, complaints, inspect, sees, tap, visit } from './browser.js';
import { County } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 100 });
const page = await visit(county, 'county', '/workbench#tune', { width: 1440 });
const plot = label => tap(page.locator('.param', { has: page.getByLabel(label) }), '看曲线');

// Each household has means of 34 000 yuan, so the bills are 14, 16, 18 … % of them, and all below orange_line.
const numbers = [...Array(24).keys()].map(i => 1000 + i);
// With two members, each stays above the income line, and so is yellow.
await county.publish(...numbers.map(n => ['registry.household', `household/H${n}`, { members_n: 2 }]));
await county.publish(...numbers.map((n, i) => county.bill(n, 340 * Math.min(14 + 2 * i, 58) + 10)));

await test('parameters are grouped and searchable, and edits survive a search', async () => {
  await page.getByLabel('黄色预警线').fill('15');
  assert.equal(await page.getByLabel('丧事').isVisible(), false);
  await page.getByText(/^花销估算/).click();
  await page.getByLabel('丧事').fill('7000');
  await page.getByLabel('查找').fill('水利局 抢修');
  assert.deepEqual(await page.locator('.param b').allInnerTexts(), ['断水多少天就问村里']);
  await page.getByLabel('查找').fill('没有这种');
  await sees(page, '没有找到这样的标准');
  await page.getByLabel('查找').fill('');
  assert.equal(await page.getByLabel('黄色预警线').inputValue(), '15');
  await sees(page, '改了2项');
});

await test('a request that lasts shows its time, and no invented percentage', async () => {
  await page.route('**/rules/preview*', () => {}, { times: 1 });
  await tap(page, '测算：影响哪些户');
  await sees(page.locator('.stays'), /已用\d+秒/);
  assert.equal(await page.locator('.stays progress:indeterminate').count(), 1);
  await page.reload();
});

await test('without outcomes, the page says that it cannot be known who would be missed', async () => {
  await plot('黄色预警线');
  await sees(page, '查实的户太少');
  await page.getByText(/^走访和任务（/).click();
  await plot('独居老人的年龄');
  await sees(page, '这个数不管取多少');
});

await test("the curve is drawn, with today's value marked", async () => {
  county.pass(3600);
  for (const n of numbers) await county.tool('case', 'act', county.caseOf(`H${n}`), n % 2 ? 'not_true' : 'needs_help', '--by', 'town', '--reason', '看过');
  await plot('黄色预警线');
  await sees(page, '查实的困难户12户');
  await sees(page, '现在 12分');
  assert.equal(await page.getByText('查实的户太少').count(), 0);
  await inspect(page, 'curve', [360, 1440]);
  const { data, pointRadius } = await page.evaluate(() => Chart.getChart(document.querySelector('canvas')).data.datasets[0]);
  assert.deepEqual([data[pointRadius.indexOf(8)], data.at(-1)], [{ x: 24, y: 12 }, { x: 0, y: 0 }]);
});

await test('proposer and approver see the missed families beside the fall in alerts', async () => {
  await tap(page, '改为19分');
  await tap(page, '测算：影响哪些户');
  await sees(page, '漏掉：不会预警');
  await tap(page, '提交审批');
  await page.locator('[name=word]').fill('问得太多');
  await page.locator('[name=word]').press('Enter');
  await sees(page, '撤销申请');
  const deputy = await visit(county, 'deputy', '/workbench#tune', { width: 1440 });
  await sees(deputy, '少3户');
  assert.deepEqual(await deputy.getByLabel('会漏掉或晚发现的困难户').getByRole('link').allInnerTexts(), ['大溪镇石桥村 张德福', '大溪镇石桥村 刘有才']);
  await inspect(deputy, 'missed', [360, 1440]);
  assert.deepEqual(complaints, []);
});

await browser.close();
await done(county);
