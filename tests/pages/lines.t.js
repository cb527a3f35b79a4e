// Tests the numbers on the page 预警标准: what is shown, and a line in yuan that begins on a date.
import assert from 'node:assert/strict';
import { browser, complaints, inspect, sees, tap, visit } from './browser.js';
import { County, until } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open();
const page = await visit(county, 'county', '/workbench#tune', { width: 1440 });
const inDays = n => new Date((county.now + (8 + 24 * n) * 3600) * 1000).toISOString().slice(0, 10);
const line = () => page.locator('.param', { hasText: '脱贫户自付医疗费线' });

async function approve(button) {
  await tap(page, '提交审批');
  await page.locator('[name=word]').fill('县里的文件');
  await page.locator('[name=word]').press('Enter');
  await sees(page, '撤销申请');
  const deputy = await visit(county, 'deputy', '/workbench#tune', { width: 1440 });
  await tap(deputy, button);
  await sees(deputy, '已经生效');
  await page.reload();
}

// Both are too well off for a bill of 5 200 yuan to reach the yellow line.
const family = (n, kind) => [['registry.household', `household/H${n}`, { kind, income_12m: 120000, cushion: 4 }], county.bill(n, 5200)];
await county.publish(...family(1000, 'out'), ...family(1001, 'none'));

await test('a dozen numbers are shown, the income line first, and none that no rule reads', async () => {
  await sees(page, '每占家底（年收入的四分之一加积蓄）的1%是1分');
  const labels = await page.locator('.param b').filter({ visible: true }).allInnerTexts();
  assert.ok(labels.length >= 10 && labels.length <= 14, String(labels));
  assert.ok(labels.includes('脱贫户自付医疗费线'), String(labels));
  assert.deepEqual(labels.slice(0, 2), ['收入监测线', '低保标准']);
  assert.deepEqual(labels.filter(label => label.endsWith('色预警线')), ['黄色预警线', '橙色预警线', '红色预警线']);
  assert.equal(await page.getByText('脱贫户年自付医疗费监测线').count(), 0);
  await inspect(page, 'tune-lines', [360, 1440]);
});

await test('a typed number outlasts another page, until it is discarded', async () => {
  const [field, day] = [line().getByRole('spinbutton'), page.getByLabel('从哪天起')];
  async function leave() {
    await page.goto('/workbench#report');
    await field.waitFor({ state: 'detached' });
    await page.goBack();
  }
  await field.fill('4000');
  await day.fill(inDays(3));
  await until('the draft', () => page.evaluate(since => Object.values(sessionStorage).join().includes(since), inDays(3)));
  await leave();
  assert.deepEqual([await field.inputValue(), await day.inputValue()], ['4000', inDays(3)]);
  await tap(page, '放弃草稿');
  await sees(page, '先改一个数字');
  await leave();
  assert.equal(await field.inputValue(), '');
});

await test('a line names its families in the preview, and alerts from its start date', async () => {
  await line().getByRole('spinbutton').fill('3000');
  await page.getByLabel('从哪天起').fill(inDays(2));
  await tap(page, '测算：影响哪些户');
  await sees(page, `未设定 → 3000元，${inDays(2)}起`);
  await sees(page.getByLabel('哪些户').getByRole('row').filter({ hasText: '张德福' }), '年自付医疗费过监测线');
  await inspect(page, 'tune-start-date', [1440]);
  await approve('同意，按所写日期生效');
  await sees(line(), `${inDays(2)}起是3000元`);
  assert.equal(county.caseOf('H1000'), '');
  await county.stop();
  county.pass(2 * 86400);
  await county.start();
  await county.tool('clock', 'confirm', '--yes');
  await county.publish(county.bill(1002, 1));
  await until('the family has a case', () => county.caseOf('H1000'));
  assert.match(await county.tool('why', county.caseOf('H1000')), /今年看病自付5200元，过了监测线/);
  assert.equal(county.caseOf('H1001'), '');
});

await test("the county's stricter rule loads beside it", async () => {
  county.write('rules/local.yaml', `params: {income_line: {value: 9200}}
rules:
  - {rule: local_bills, label: 脱贫户自付5000元, category: health, level: orange, message: 过了本县的线,
     when: 'hh.kind == "out" && medical.bill.this_year().sum(self_paid) >= 5000'}
`);
  await county.tool('rules', 'reload');
  assert.match(await county.tool('explain', 'H1000'), /橙色|level orange/);
  assert.deepEqual(complaints, []);
});

await browser.close();
await done(county);
