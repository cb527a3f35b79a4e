// Tests that a clerk can choose a team's chat group, and sees who has been notified and who will be.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import http from 'node:http';
import { complaints, inspect, sees, tap, visit } from './browser.js';
import { County, top, until } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 100 });
const posted = [];
const group = http.createServer(async (request, answer) => {
  posted.push(String(Buffer.concat(await request.toArray())));
  answer.end();
}).listen(0, '127.0.0.1');
await once(group, 'listening');
await county.stop();
county.edit('shouwang.yaml', /$/, `  q1: {profile: standard-webhooks, params: {url: "http://127.0.0.1:${group.address().port}/"},
    secrets: {secret: whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw}}\n`);
county.setClock('2026-11-18T23:00');
await county.start();
for (const name of ['国家系统', '干部名单']) await county.importConfirmed(`${top}/tests/data/layouts/${name}.csv`);
const json = async (...words) => JSON.parse(await county.tool(...words, '--format', 'json'));
const village = (await json('staff', 'list', '13900000203')).items[0].posts[0].area.code;
const clerk = await visit(county, 'county', '/workbench', { width: 1440 });
const look = name => inspect(clerk, `notified-${name}`, [360, 1440]);
const row = text => clerk.getByRole('row').filter({ hasText: text });

await test('an unused gateway is a warning until a post has it as its group', async () => {
  await tap(clerk, '去选工作群');
  await clerk.goto(`/workbench#staff?area=${village}`);
  await sees(clerk, '郭建军');
  await sees(clerk, '“q1”已经接好，但没有人用');
  await tap(clerk, '调整或轮换');
  await clerk.getByLabel(/^工作群/).first().selectOption('q1');
  await look('posts');
  await tap(clerk, '提交');
  await sees(clerk, '变更已生效');
  await clerk.reload();
  await sees(row('郭建军'), 'q1');
  assert.equal(await clerk.getByText('没有人用').count(), 0);
});

await test('an import at night, the list and the case say who will be notified', async () => {
  county.write('医保.csv', `姓名,证件号码,医疗类别,结算日期,个人负担,结算单号
罗长贵,610999195804120110,普通住院,2026-11-17,15000,A1
唐有福,610999197011080154,普通住院,2026-11-17,5500,A2`);
  await clerk.goto('/workbench#upload');
  await clerk.getByLabel('选择文件').setInputFiles(`${county.work}/医保.csv`);
  await tap(clerk, '确认导入');
  await sees(row('免打扰时段'), '马立新');
  await sees(row('早上统一发'), '谢桂芳');
  await look('import');
  await tap(clerk, '看全县等待发送的');
  await sees(row('罗'), '免打扰时段');
  await clerk.goto(`/workbench#case/${county.caseOf('5700000102')}`);
  await sees(clerk, '还没有通知到任何人');
  await sees(row('谢桂芳'), '预计');
  const next = clerk.getByLabel('接下来').getByRole('listitem');
  await sees(next.filter({ hasText: '短信：询问' }).filter({ hasText: '给谢桂芳' }).first(), '2026-11-19 08:00');
  await look('case');
});

await test('in the morning the cadre sees who was notified, and the informant does not', async () => {
  const path = `/c/${county.caseOf('5700000102')}`;
  county.setClock('2026-11-19T09:30');
  await until('the messages', () => posted.length > 0 && county.texts.some(t => t.to === '13900000204' && t.text.includes('唐有福')));
  const phone = await visit(county, '13900000201', path);
  for (const name of ['这件事的经过', '通知了谁']) await tap(phone, name);
  await phone.getByText('谢桂芳（询问）').scrollIntoViewIfNeeded();
  await inspect(phone, 'notified-phone', [360]);
  const { text } = await county.ask(await county.login('13900000204'), path);
  assert.match(text, /扛得住/);
  assert.doesNotMatch(text, /这件事的经过|马立新/);
  assert.deepEqual(complaints, []);
});

await done(county);
