// What is entered in the workbench counts once, is checked in the office's words, and is never lost.
import assert from 'node:assert/strict';
import { browser, complaints, inspect, sees, tap, unfold, visit } from './browser.js';
import { County } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 50 });
const page = await visit(county, 'county', null, { width: 1440, ignoreHTTPSErrors: true });
const open = hash => page.goto(`/workbench#${hash}`);
const field = label => page.locator('label', { hasText: label });
const count = (number, kind) => county.stepsOf(number, 'county').split(',').filter(step => step === kind).length;
// Lets the next request reach the daemon, and drops its response.
const loseResponse = operation => page.route(`**/api/v1/${operation}`, route => route.fetch().then(() => route.abort()), { times: 1 });

async function beginMeasure(household, amount) {
  const number = county.caseOf(household) || await county.collapse(household);
  await county.tool('case', 'act', number, 'needs_help', '--by', 'cadre');
  await open(`case/${number}`);
  await sees(page, `编号${number}`);
  if (!await page.getByText('落实了一项帮扶', { exact: true }).first().isVisible()) await tap(page, '更多');
  await tap(page, '落实了一项帮扶');
  await page.getByLabel('帮扶措施').selectOption('临时救助');
  await page.getByLabel('金额').fill(amount);
  return number;
}

await test('a form that is sent again after a lost response counts once, and an equal new one counts too', async () => {
  const number = await beginMeasure('H1001', '700');
  await loseResponse('case/act');
  await tap(page, '记下这项帮扶');
  await sees(page, '连不上');
  await tap(page, '记下这项帮扶');
  await sees(page, '办好了1件');
  assert.equal(count(number, 'measure'), 1);
  await beginMeasure('H1001', '700');
  await tap(page, '记下这项帮扶');
  await page.getByLabel('金额').waitFor({ state: 'detached' });
  assert.equal(count(number, 'measure'), 2);
});

await test('a form that was changed after a lost response says that the first has arrived', async () => {
  const number = await beginMeasure('H1002', '700');
  await loseResponse('case/act');
  await tap(page, '记下这项帮扶');
  await sees(page, '连不上');
  await page.getByLabel('金额').fill('900');
  await tap(page, '记下这项帮扶');
  await sees(page, '上一次提交其实已经送到');
  assert.equal(count(number, 'measure'), 1);
});

await test('a fault opens its fold and stands beside its field, whether the page or the server finds it', async () => {
  await open('household/H1003');
  await tap(page, '记一次走访');
  await page.getByLabel('备注').fill('老人摔了一跤');
  for (const [fold, label, wrong, words] of [['收入、人口变了', '全家近12个月收入', '12000.5', '请写整数'], ['他家的手机', '当面问到的手机号', '1390013900', /11位/]]) {
    await unfold(page);
    await page.getByLabel(label).fill(wrong);
    await tap(page, fold);
    await tap(page, '记下这次走访');
    await sees(field(label), words);
    await inspect(page, 'entry-fault', [1440]);
    await page.getByLabel(label).fill('');
  }
  await tap(page, '记下这次走访');
  await sees(page, /记下了.*陈秀英/);
  assert.match(await county.tool('household', 'show', 'H1003'), /老人摔了一跤/);
});

await test('a typed reason outlasts a failure', async () => {
  await county.reply('13900139001', '请问补贴什么时候发');
  await open('todo?kind=unread');
  await tap(page, '办结');
  await page.getByLabel('怎么办的').fill('已回电话说明');
  await page.route('**/api/v1/review/close', route => route.abort(), { times: 1 });
  await page.keyboard.press('Enter');
  await sees(page, '连不上');
  assert.equal(await page.getByLabel('怎么办的').inputValue(), '已回电话说明');
  await page.getByLabel('怎么办的').press('Enter');
  await sees(page, '办好了1件');
});

await test("a form outlasts a colleague's step that ends its offer", async () => {
  const number = await beginMeasure('H1005', '450');
  await county.tool('case', 'act', number, 'passed_up', '--by', 'cadre');
  await page.evaluate(() => dispatchEvent(new Event('changed')));
  await sees(page, '已上交');
  assert.equal(await page.getByLabel('金额').inputValue(), '450');
});

await test('a household that has left offers only its return', async () => {
  await county.tool('household', 'end', 'H1006', '--to', '青山县', '--by', 'county', '--reason', '随子女迁居');
  await open('household/H1006');
  await sees(page, '这户已不在名册里');
  assert.deepEqual(await page.locator('.profile .menu div button').allTextContents(), ['迁回本县']);
});

await test('a form outlasts a new login', async () => {
  const number = await beginMeasure('H1004', '1300');
  await page.context().clearCookies();
  await tap(page, '记下这项帮扶');
  const [login] = await Promise.all([page.waitForEvent('popup'), tap(page, '去验证')]);
  await login.getByLabel('手机号').fill('13800138008');
  await tap(login, '给我发验证码');
  await login.getByLabel('验证码').fill(await county.codeFor('county'));
  await Promise.all([login.waitForEvent('close'), login.getByText('登录', { exact: true }).last().click({ noWaitAfter: true })]);
  await sees(page, '填的内容都还在');
  await tap(page, '记下这项帮扶');
  await sees(page, '1300元');
  assert.deepEqual([count(number, 'measure'), complaints], [1, []]);
});

await browser.close();
await done(county);
