// Does the clerk's jobs "edit a text" and "add 2027's holidays" in a browser.
import assert from 'node:assert/strict';
import { browser, complaints, inspect, sees, tap, visit } from './browser.js';
import { County, until } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 30, lacksNextYear: true });
const page = await visit(county, 'county', '/workbench#settings', { width: 1440 });
const deputy = await county.login('deputy');
const WIDTHS = [360, 1440];
const reports = async () => (await county.ask(deputy, '/api/v1/review/list?kind=change')).json.total;
async function save(click = () => tap(page, '保存并启用')) {
  const before = await reports();
  await click();
  await until('the report', async () => (await reports()) > before);
}

await test('edit a text: the signature, then an alert with a preview, and the phone gets both', async () => {
  const wording = page.getByLabel('写法');
  await sees(page, '【清岭县农业农村局】');
  assert.equal(await page.locator('tbody tr:visible').count(), 5);
  await inspect(page, 'settings', WIDTHS);
  await page.locator('a[href$="text.signature"]').click();
  await wording.fill('清岭县防返贫');
  await sees(page, /^【清岭县防返贫】.*石桥村/);
  await save(() => page.getByRole('button', { name: '保存并启用' }).dblclick());
  await page.reload();

  await tap(page, '← 全部设置');
  await tap(page, '请人入户：一户');
  await sees(page, '手机上的样子');
  const before = await wording.inputValue();
  const [head, tail] = before.split('{{编号}}');
  await wording.fill(head);
  await sees(page, /不能保存.*户主.*编号/);
  await tap(page, '编号');
  await wording.fill(`${await wording.inputValue()}${tail}，有劳`);
  await sees(page, /回“100.*有劳$/);
  await sees(page, /\d+个字，按\d条短信收费/);
  await save();
  await page.reload();
  await sees(page, '修改记录');
  await inspect(page, 'wording-edit', WIDTHS);
  await county.collapse('H1000');
  await until('the alert', () => county.texts.some(({ text }) => /^【清岭县防返贫】.*预警.*有劳$/.test(text)));
});

await test('two clerks edit the same text: the second is stopped and keeps the draft; an earlier version comes back', async () => {
  const wording = page.getByLabel('写法'), show = async () => (await county.ask(deputy, '/api/v1/setting/show?name=text.visit1')).json;
  const { default_value: filed } = await show(), draft = `${await wording.inputValue()}了`;
  await wording.fill(draft);
  await county.ask(deputy, '/api/v1/setting/set', { name: 'text.visit1', value: `${filed},谢谢` });
  await tap(page, '保存并启用');
  await sees(page, /别人刚改成.*谢谢/);
  assert.deepEqual([await wording.inputValue(), (await show()).value], [draft, `${filed},谢谢`]);
  await page.getByRole('row', { name: /最初/ }).getByRole('button').click();
  await save();
  await until('the first version', async () => (await show()).value === filed);
});

await test('the other texts have a title and a likely sample, and can be edited', async () => {
  for (const [title, sample] of [
    ['不用回复的通知：一户', /更正：.*张大山（看病花销大）.*编号100/],
    ['请人入户：两户', /橙色预警：.*有2户.*100 三组张大山/],
    ['问全村哪些户受了影响', /石桥村近来遭了灾.*哪些户收成没了/],
    ['提醒专干：工作台有事要办', /有2件事等您办理.*农户申报/],
  ]) {
    await tap(page, '← 全部设置');
    await tap(page, /^其他\d+种短信$/);
    await page.getByRole('link', { name: title }).click();
    await sees(page, '手机上的样子');
    await sees(page, sample);
    const wording = page.getByLabel('写法'), before = await wording.inputValue();
    assert.doesNotMatch(before, /[a-z]/);
    await wording.fill(`${before}谢谢`);
    await save();
  }
});

await test("add 2027's holidays, starting from the provisional ones", async () => {
  const spring = page.getByRole('group', { name: '春节' });
  await page.goto('/workbench#todo');
  await tap(page, '去录入');
  await sees(page, '2027年放假安排');
  assert.equal(await spring.getByLabel('第一天').inputValue(), '2027-02-05');
  await page.getByLabel('通知文号').fill('国办发明电〔2026〕7号');
  await spring.getByLabel('最后一天').fill('2027-02-12');
  await tap(page, '添加上班日');
  await page.getByLabel('上班日').fill('2027-02-15');
  await tap(page, '保存并启用');
  await sees(page, /2027-02-15 不是周六/);
  await page.getByLabel('上班日').fill('2027-02-14');
  await save();
  await until('the holidays', async () => !(await county.tool('status')).includes('暂定'));
  await page.reload();
  await sees(page, /春节2月5日至2月12日.*2月14日上班/);
  await inspect(page, 'holidays', WIDTHS);
  assert.deepEqual(complaints, []);
});

await browser.close();
await done(county);
