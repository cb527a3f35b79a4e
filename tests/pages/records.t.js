// Tests the questions that a department's rows raise, as a clerk answers them in the browser.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { browser, inspect, sees, tap, visit } from './browser.js';
import { County, top } from './county.js';
import { done, test } from './tap.js';

const TITLES = '姓名,证件号码,医疗类别,结算日期,医疗总费用,个人负担,结算单号';
const LUO = '610999195804120110'; // 罗长贵, in the sample of the national export
const county = await new County().open({ households: 20 });
county.setClock('2026-12-03T10:30');
await county.tool('clock', 'confirm', '--yes');
const page = await visit(county, 'county', '/workbench#upload', { width: 1440 });

async function upload(name, text) {
  fs.writeFileSync(`${county.work}/${name}`, text);
  await page.goto('/workbench#upload');
  await page.getByLabel('选择文件').setInputFiles(`${county.work}/${name}`);
  const section = page.getByRole('group', { name, exact: true }).first();
  await tap(section, '确认导入');
  await sees(section, '已导入');
  return section;
}

await upload('监测对象信息.csv', fs.readFileSync(`${top}/tests/data/layouts/国家系统.csv`, 'utf8'));

await test("clerk: a name with another person's number comes first in the result", async () => {
  const result = await upload('甲院.csv', `${TITLES}\n唐有福,${LUO},住院,2026-11-02,50000,26000,X1`);
  assert.match(await result.innerText(), /有1行的姓名和身份证号不是一个人[^]*已导入/);
  await result.getByRole('link', { name: '去认定' }).click();
  await sees(page, '唐有福');
});

await test('clerk: say that two tables have one stay', async () => {
  await upload('乙院.csv', `${TITLES}\n罗长贵,${LUO},住院,2026-11-20,18000,4300,X2`);
  await upload('救助.csv', `${TITLES}\n罗长贵,${LUO},住院,2026-11-18,18000,4300,Y2`);
  await page.goto('/workbench#todo?kind=same_record');
  const row = page.getByRole('row').filter({ hasText: '罗长贵在2026-11-18的医疗费结算4300元' });
  await tap(row, '是同一笔，去掉前一笔');
  await row.waitFor({ state: 'detached' });
  assert.match(await county.tool('explain', '5700000101', '--rule', 'hospital_bills'), /\b4300\b/);
});

await test('clerk: say that a bill has changed back, which another officer checks if it lowers a level', async () => {
  county.write('rules/feeds/医院.yaml', 'feed: 县医院\nevent: medical.bill\nmessages: {}\nsubject: {idno: who}\ntime: day\nkey: [no]\nfields: {self_paid: {header: paid}}\n');
  await county.tool('rules', 'reload');
  county.write('bills.jsonl', [61, 61234, 61].map(paid => JSON.stringify({ no: 'S1', who: LUO, day: '2026-10-10', paid })).join('\n'));
  await county.tool('event', 'publish', '--feed', '县医院', `${county.work}/bills.jsonl`);
  await page.goto('/workbench#todo?kind=changed_back');
  const row = page.getByRole('row').filter({ hasText: '罗长贵在2026-10-10的医疗费结算61元' });
  await sees(row, '61234元');
  await inspect(page, 'changed-back', [360, 1440]);
  await tap(row, '不是重发，按这次报的算');
  await row.waitFor({ state: 'detached' });
  assert.match(await county.tool('explain', '5700000101', '--rule', 'hospital_bills'), /\b4361\b/);
  assert.match(county.sql('select group_concat(what) from reported_change'), /降级/);
});

await browser.close();
await done(county, /.*the clock is more than a week ahead.*/);
