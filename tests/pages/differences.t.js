// Tests that each count of departments' data opens a list of that length, and that its rows can be
// dealt with in place.
import assert from 'node:assert/strict';
import { browser, complaints, inspect, sees, settled, tap, visit } from './browser.js';
import { County, VILLAGE, until } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 30 });
const bill = (idno, self_paid, personname) => ['medical.bill', `person-idno/${idno}`, { kind: 'inpatient', self_paid }, { personname, personarea: VILLAGE }];
const KNOWN = '11010519491231002X', LARGE = '610999194803120026';
await county.publish(['registry.person', 'person/P1030', { household: 'H1030', name: '张三丰', idno: KNOWN }],
  bill(KNOWN, 300, '章三丰'), bill(KNOWN, 400, '章三丰'),
  bill(LARGE, 30000, '欧阳大'), bill(LARGE, 58, '欧阳大'), bill('610999195001010014', 800, '欧阳小'));
await county.publish(bill(KNOWN, -20, '张三丰')).catch(() => 'it is rejected');
county.write('医保局.csv', `结算单号,身份证号,结算日期,医疗类别,个人负担\nJS1,${KNOWN},2026-10-20,普通住院,很多\n`);
county.write('不认得.csv', '甲,乙\n1,2\n');
for (const file of ['医保局.csv', '不认得.csv']) await county.tool('event', 'import', `${county.work}/${file}`).catch(() => 'it is refused');

const clerk = await county.login('county');
const countOf = async kind => (await county.ask(clerk, '/api/v1/workbench/map')).json.review_totals.find(t => t.kind.name === kind)?.count;
const page = await visit(county, 'county', null, { width: 1440 });
const row = text => page.getByRole('row').filter({ hasText: text });
async function open(hash) {
  await page.goto('about:blank');
  await page.goto(`/workbench#${hash}`);
  await page.locator('tbody tr').first().waitFor();
  await settled(page);
}

for (const [name, kind, text] of [
  ['differences', 'match', '章三丰'], ['differences', 'pending', '欧阳小'], ['differences', 'large_bill', '欧阳大'],
  ['differences', 'refused_row', '很多'], ['differences', 'rejected_event', '填写有误'], ['upload', 'upload', '不认得'],
]) {
  await test(`the count of ${kind} is the length of its list`, async () => {
    await open(`${name}?kind=${kind}`);
    await row(text).waitFor();
    assert.equal(await page.locator('tbody tr').count(), await countOf(kind));
  });
}

await test('one list has every kind, and each person once', async () => {
  await open('differences');
  for (const text of ['章三丰', '欧阳大', '欧阳小', '很多', '填写有误']) assert.equal(await row(text).count(), 1, text);
  assert.doesNotMatch(await row('章三丰').innerText(), RegExp(VILLAGE), 'a village is named, and not given by its code');
  await inspect(page, 'differences-all', [360, 1440]);
});

await test('an export of rejected inputs has only the rows that its button stands for', async () => {
  const saved = async button => {
    const [file] = await Promise.all([page.waitForEvent('download'), button.click()]);
    return county.workbook(await file.path()).split('\n').slice(1);
  };
  await county.publish(['no.such.type', 'household/H1030', {}]).catch(() => 'it is rejected, and belongs to no feed');
  await open('upload');
  const button = row('没写来源的').getByRole('button', { name: /^导出\d+条$/ }), count = Number((await button.innerText()).match(/\d+/));
  const anonymous = await saved(button);
  assert.equal(anonymous.length, count);
  assert.doesNotMatch(anonymous.join(), /医保局/);
  await open('differences?kind=rejected_event');
  assert.equal((await saved(page.getByText('导出全部没收下的'))).length, await countOf('rejected_event'));
});

await test('a rejected event is dropped in its row', async () => {
  const before = await countOf('rejected_event'), event = row('填写有误');
  await tap(event, '不要这一条');
  await event.getByLabel('原因').fill('已退回医保局');
  await event.getByLabel('原因').press('Enter');
  await sees(page, '不再导入');
  await until('the count', async () => (await countOf('rejected_event') ?? 0) === before - 1);
});

await test('a page of rejected events is dropped at once, and the refused rows stay', async () => {
  await county.publish(...[1, 2, 3].map(yuan => bill(KNOWN, -yuan, '张三丰'))).catch(() => 'they are rejected');
  await open('differences?kind=rejected_event');
  await tap(page, '这一页都不要了');
  await page.getByLabel('原因').fill('已退回医保局');
  await page.getByLabel('原因').press('Enter');
  await sees(page, '没有要核对的');
  await until('the count', async () => !await countOf('rejected_event'));
  assert.equal(await countOf('refused_row'), 1);
  assert.deepEqual(complaints, []);
});

await test('a person on a list who matches nobody has the name and place that the file gives', async () => {
  county.write('低保人员查询.csv', '乡镇,村,户主姓名,姓名,身份证号,低保证号\n大溪镇,石桥村,司马春,司马秋,610999196604120022,D1\n');
  county.write('低保家庭查询.csv', '户主姓名,身份证号,低保证号\n上官冬,610999195807070059,D2\n');
  county.write('低保名单.csv', '姓名,户主姓名,户主身份证号,低保证号\n诸葛小,诸葛夏,610999197011080154,D3\n');
  for (const file of ['低保人员查询', '低保家庭查询', '低保名单']) await county.tool('event', 'import', `${county.work}/${file}.csv`);
  await open('differences?kind=pending');
  assert.match(await row('尾号0022').innerText(), /司马秋\s*大溪镇石桥村/);
  assert.match(await row('尾号0059').innerText(), /上官冬/);
  assert.match(await row('尾号0154').innerText(), /诸葛夏/);
});

await test('a difference in 低保 says whom to ask', async () => {
  await county.publish(['registry.household', 'household/H1030', { dibao: false }]);
  county.write('低保名单-补报.csv', `姓名,身份证号,低保证号\n章三丰,${KNOWN},D4\n`);
  await county.tool('event', 'import', `${county.work}/低保名单-补报.csv`);
  await open('differences?kind=difference');
  await sees(row('享受低保'), '请向民政局核实');
  await inspect(page, 'differences-dibao', [360, 1440]);
});

await test('more than a hundred persons with large bills are all counted', async () => {
  await county.publish(...Array.from({ length: 101 }, (_, n) => ['medical.bill', `person/Q${n}`, { kind: 'inpatient', self_paid: 20000 }]));
  assert.equal(await countOf('large_bill'), 102);
});

await browser.close();
await done(county);
