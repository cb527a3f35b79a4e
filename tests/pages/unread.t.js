// Tests that a table which is not read heads the preview, and that the clerk can match it there.
import assert from 'node:assert/strict';
import { browser, inspect, sees, tap, visit } from './browser.js';
import { County } from './county.js';
import { done, test } from './tap.js';

const IDNO = '610999195804120110';
const county = await new County().open({ households: 20 });
await county.publish(['registry.person', 'person/P1000', { household: 'H1000', idno: IDNO }]);
const page = await visit(county, 'county', '/workbench#upload', { width: 1440 });

await test('a second table that fits no layout comes first, and is matched', async () => {
  county.write('两张表.csv', [
    '证件号码,医疗类别,结算日期,个人负担,结算单号', `${IDNO},门诊,2026-09-01,40,U1`,
    '镇卫生院', '患者姓名,证件号,就诊日期,自己掏的', `罗长贵,${IDNO},2026-09-02,26000`,
  ].join('\n'));
  await page.getByLabel('选择文件').setInputFiles(`${county.work}/两张表.csv`);
  const it = page.getByRole('group', { name: '两张表.csv', exact: true }).first();
  const figures = async () => (await it.locator('.figure b').allInnerTexts()).slice(0, 3).join(' ');
  await sees(it, '还没有存入');
  assert.match(await it.locator('fieldset').first().innerText(), /^这份表里有没读进来的内容[^]*从第3行起的那张表没有读/);
  assert.equal(await figures(), '1 0 1');
  await tap(it, '对应表头，把它读进来');
  await it.getByLabel('这张表记的是').selectOption('医疗费结算');
  await it.getByLabel(/^自付费用/).selectOption('“自己掏的”列');
  await it.getByLabel('起个名字').fill('卫生院');
  await inspect(page, 'upload-unread', [1440]);
  await tap(it, '记住这种表，预览一下');
  await sees(it, '共2行');
  assert.equal(await figures(), '2 0 0');
});

await test('a roll that is matched as a trouble counts only the rows that report it', async () => {
  county.write('摸排.csv', [
    '证件号,到校否', `${IDNO},辍学在家`, '610999196107300225,天天来', '610999197011080154,',
  ].join('\n'));
  await page.getByLabel('选择文件').setInputFiles(`${county.work}/摸排.csv`);
  const it = page.getByRole('group', { name: '摸排.csv', exact: true }).first();
  await it.getByLabel('这张表记的是').selectOption('疑似辍学');
  await it.getByLabel(/^发生日期/).selectOption('表里没有，算导入那天');
  assert.equal(await it.getByLabel('写着“辍学在家”的').inputValue(), 'yes');
  assert.equal(await it.getByLabel('写着“天天来”的').inputValue(), '');
  await it.getByLabel('写着“天天来”的').selectOption('不算');
  await tap(it, '记住这种表，预览一下');
  await sees(it, '共1行');
  await sees(it, '只新增记录');
});

await browser.close();
await done(county);
