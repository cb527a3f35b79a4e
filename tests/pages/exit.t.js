// A family without labour, water or a safe house cannot leave monitoring, whatever its income. The
// pages say why, and the visit form takes what has changed.
import assert from 'node:assert/strict';
import { complaints, inspect, sees, tap, unfold, visit } from './browser.js';
import { County } from './county.js';
import { done, test } from './tap.js';

const PROPOSE = '困难过去了，提出解除';
const county = await new County().open({ households: 100 });
await county.publish(
  ['house.inspect', 'household/H1006', { grade: 'D' }],
  ['registry.household', 'household/H1006', {
    kind: 'unstable', monitored: true, monitored_since: '2025-01-10',
    members_n: 2, income_12m: 18000, transfers_12m: 17000, labor_n: 0, safe_water: false }],
  ['registry.person', 'person/P1006', { household: 'H1006', insured: 'unpaid', other_insurance: false }]);
const N = county.caseOf('H1006');
const act = (word, ...more) => county.tool('case', 'act', N, word, '--by', 'cadre', ...more);
await act('needs_help');
await act('measure', '--measure', 'relief', '--amount', '500');
const phone = await visit(county, 'cadre', `/c/${N}`, { width: 360 });

await test('the cadre and the township see each condition, and exit cannot be proposed', async () => {
  const desk = await visit(county, 'town', `/workbench#case/${N}`, { width: 1440 });
  await tap(phone, '消除风险的条件');
  for (const page of [phone, desk]) {
    for (const text of ['已满足：收入不低于监测线', '未满足：整户没有劳动力', '未满足：住房安全', '未满足：饮水安全',
      '未满足：这户还是橙色', '不详：收入稳定。要问清“收入已稳定半年以上”', '收入变化']) await sees(page, RegExp(text.replace('：', '：?')));
    assert.equal(await page.getByText(PROPOSE).count(), 0);
  }
  await inspect(phone, 'exit-refused', [360]);
  await inspect(desk, 'exit-conditions', [1440]);
  await assert.rejects(act('proposed', '--reason', '好了'), /整户没有劳动力/);
});

await test('a visit corrects the unmet and unknown facts, but cannot declare the house safe alone', async () => {
  const record = async fill => {
    await phone.goto(`${county.address}/h/H1006`);
    await tap(phone, '去过了');
    await unfold(phone);
    await fill();
    await tap(phone, '记下这次走访');
    await sees(phone, '县里已收到');
  };
  await record(async () => {
    await phone.getByLabel('劳动力人数').fill('1');
    await phone.getByLabel('其中低保金').fill('6000');
    await phone.getByLabel('医保参保状态').selectOption('paid');
    for (const label of ['已解决安全饮用水', '收入已稳定半年以上']) await phone.getByLabel(label).selectOption('true');
    await phone.getByLabel('有失学辍学的').selectOption('false');
  });
  await record(() => phone.getByLabel('有没参加医保的').selectOption('false'));
  await assert.rejects(act('proposed', '--reason', '好了'), /住房安全还没有解决/);
  await record(() => phone.getByLabel('住房鉴定等级').selectOption('A'));
  await assert.rejects(act('proposed', '--reason', '好了'), /住房安全还没有解决|还是橙色/);
});

await test('once the house is rebuilt, exit can be proposed', async () => {
  await county.publish(['house.repaired', 'household/H1006', {}], ['house.inspect', 'household/H1006', { grade: 'A' }]);
  await phone.goto(`${county.address}/c/${N}`);
  await tap(phone, '更多');
  await sees(phone, PROPOSE);
});

await test('the browser reported no error', async () => assert.deepEqual(complaints, []));
await done(county);
