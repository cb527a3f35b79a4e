// Tests the clerk's jobs with staff, and their reports to another officer.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { complaints, inspect, sees, tap, visit } from './browser.js';
import { COUNTY, County, VILLAGE, build, phoneOf, until } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 100 });
const clerk = await visit(county, 'county', '/workbench#staff?text=王建国', { width: 1440 });
const deputy = await visit(county, 'deputy', null, { width: 1440 });
const first = await county.login('county'), second = await county.login('deputy');
const get = async (path, who = first) => (await county.ask(who, encodeURI(`/api/v1/${path}`))).json;
const post = (who, path, args, more) => county.ask(who, `/api/v1/${path}`, args, more);
const person = async text => (await get(`staff/list?text=${text}`)).items[0];
const holders = async area => (await get(`staff/posts?area=${area}`)).items.map(p => `${p.title}${p.cadre.name}`).sort().join();
const look = (page, name) => inspect(page, `staff-${name}`, [360, 1440]);
const fill = async (within, values) => {
  for (const [label, value] of Object.entries(values)) await within.getByLabel(RegExp(`^${label}`)).fill(value);
};
const newest = async () => (await get('review/list?kind=change&sort=new')).items[0];

await test('change a cadre\'s phone: another officer checks it, and the old phone is notified', async () => {
  await tap(clerk, '修改');
  await fill(clerk, { 手机号: '139 0013 9001' });
  await clerk.getByRole('button', { name: '提交' }).dblclick();
  await sees(clerk, '变更已生效');
  await look(clerk, 'list');
  assert.equal((await person('王建国')).phone, '13900139001');
  assert.equal((await post(first, 'review/close', { review: (await newest()).review, reason: '没问题' })).status, 409);
  assert.deepEqual([(await newest()).can_decide, (await get('workbench/map', second)).review_totals.find(t => t.kind.name === 'change').count], [false, 1]);
  await deputy.goto('/workbench#todo');
  await sees(deputy, '改为“13900139001”');
  await look(deputy, 'reports');
  await tap(deputy, '去核对');
  await tap(deputy, '核对过了');
  await deputy.getByLabel('核对的结果').fill('问过本人');
  await deputy.keyboard.press('Enter');
  await until('the report is closed', async () => !(await newest()));
  await until('the notice', () => county.texts.some(t => t.to === phoneOf('cadre') && /修改了您在防返贫系统的登记：手机号已改为尾号9001/.test(t.text)));
});

await test('two clerks edit one person: the later one gets a clear message and keeps the input', async () => {
  await clerk.goto('/workbench#staff?text=钱多闲');
  await sees(clerk, phoneOf('idle'));
  await tap(clerk, '修改');
  assert.equal((await post(second, 'staff/set', { cadre: 'idle', name: '钱多贤' })).json.notes.join(), '变更已生效。');
  await fill(clerk, { 手机号: '13900139002' });
  await tap(clerk, '提交');
  await sees(clerk, '别人已经改过');
  assert.equal(await clerk.getByLabel(/^手机号/).inputValue(), '13900139002');
  await tap(clerk, '取消');
  const change = (phone, key) => post(first, 'staff/set', { cadre: 'idle', phone }, { 'idempotency-key': key });
  const reports = async () => (await get('review/list?kind=change')).total;
  assert.deepEqual([(await change('13900139002', 'a')).status, (await change('13900139002', 'a')).status, await reports()], [200, 200, 2]);
  assert.equal((await change(phoneOf('team'), 'c')).status, 409, 'the number is somebody else\'s');
});

await test('rotate a village\'s team, with its informants', async () => {
  const number = await county.collapse('H1059'); // it has no cadre, so the team is responsible
  await clerk.goto(`/workbench#staff?area=${VILLAGE}`);
  await sees(clerk.getByRole('row', { name: '管护员' }), '空缺');
  await tap(clerk, '调整或轮换');
  const row = n => clerk.getByRole('group', { name: `第${n}个岗位` });
  await fill(row(1), { 姓名: '孙晓梅', 手机号: '13900139004' });
  await tap(row(2), '撤销这个岗位');
  await tap(clerk, '再加一人');
  await row(2).getByRole('combobox').selectOption('管护员');
  await fill(row(2), { 姓名: '冯长河', 手机号: '13900139005' });
  await look(clerk, 'posts');
  await tap(clerk, '提交');
  await sees(clerk, '变更已生效');
  const { review, count } = await newest();
  assert.equal(count, 6, 'the whole form is one report');
  await deputy.goto(`/workbench#review/${review}`);
  await sees(deputy, '石桥村的驻村工作队由孙晓梅（13900139004）担任，原来是赵明远');
  await look(deputy, 'report-rows');
  assert.equal(await holders(VILLAGE), '管护员冯长河,驻村工作队孙晓梅');
  await post(first, 'staff/set-posts', { area: VILLAGE, posts: ['管护员,冯长河,13900139005', '驻村工作队,孙晓梅,13900139004'] });
  assert.equal((await newest()).review, review, 'the same people again are no change');
  assert.match((await get(`case/list?area=${VILLAGE}`)).items.find(c => c.case === Number(number)).owner.name, /孙晓梅/);
});

await test('enter leave, end it, and hand all households over', async () => {
  await clerk.goto('/workbench#staff?text=程敬堂');
  await sees(clerk, phoneOf('colleague'));
  await clerk.getByRole('button', { name: '请假' }).click();
  await fill(clerk, { 到哪天: '2026-11-30', 代办人: '王建国' });
  await look(clerk, 'leave');
  await tap(clerk, '提交');
  await sees(clerk, '变更已生效');
  await clerk.reload();
  await sees(clerk, '2026-11-18至2026-11-30，王建国代办');
  await tap(clerk, '销假');
  await sees(clerk, '变更已生效');
  await post(first, 'staff/hand-over', { cadre: '王建国', to: '程敬堂' });
  const { absences, household_count } = await person('程敬堂');
  assert.deepEqual([absences, household_count], [[], 59]);
});

await test('enter a telephoned self-report', async () => {
  await clerk.goto('/workbench#applications');
  await tap(clerk, '登记电话申报');
  await clerk.getByLabel('姓名、电话或身份证号').fill('H1001');
  await clerk.keyboard.press('Enter');
  await sees(clerk, '就是这户');
  await look(clerk, 'report');
  await tap(clerk, '就是这户');
  await clerk.getByLabel('困难类型').selectOption('因病');
  await tap(clerk, '登记申报');
  await sees(clerk, '申报已登记');
  await clerk.getByRole('link', { name: county.caseOf('H1001'), exact: true }).waitFor();
});

await test('an imported member of a work team logs in, and works in that village only', async () => {
  const phone = '13900139006';
  county.write('队员.csv', `姓名,手机号,角色,乡镇,村\n孙磊,${phone},驻村工作队队员,大溪镇,石桥村\n`);
  await county.tool('event', 'import', `${county.work}/队员.csv`);
  const member = await county.login(phone);
  const elsewhere = (await get('household/list?limit=200')).items.find(h => h.area.code !== VILLAGE).household.id;
  assert.deepEqual([...new Set((await get('household/list?limit=200', member)).items.map(h => h.area.code))], [VILLAGE]);
  assert.equal((await county.ask(member, `/h/${elsewhere}`)).status, 404);
  for (const url of ['/households', '/h/H1059']) assert.ok((await county.ask(member, url)).text.includes('黄秀英'), url);
  assert.deepEqual((await county.ask(member, '/report')).text.match(/(?<=<option value=")\d{12}/g), [VILLAGE]);
  assert.equal((await post(member, 'household/visit', { household: 'H1059', case: Number(county.caseOf('H1059')), verdict: 'needs_help' })).status, 200);
  assert.equal(county.stateOf(county.caseOf('H1059')), 'visited');
});

await test('eight cards fit one A4 page, and a scanner reads the address of the phone pages', async () => {
  await clerk.goto('/workbench#staff');
  await tap(clerk, '干部扫码卡');
  await sees(clerk, '用微信扫一扫');
  await look(clerk, 'cards');
  const cards = clerk.getByRole('article');
  const pdf = await clerk.pdf({ path: `${build}/pages/cards.pdf`, format: 'A4' });
  assert.deepEqual([await cards.count(), String(pdf).match(/\/Type \/Page\b/g).length], [8, 1]);
  await cards.first().screenshot({ path: `${build}/pages/card.png` });
  assert.equal(String(execFileSync('zbarimg', ['--quiet', '--raw', '--nodbus', `${build}/pages/card.png`])).trim(), `${county.address}/my`);
});

await test('an uploaded list of 300 staff counts at once, and its one report survives a crash', async () => {
  const rows = [...Array(300).keys()].map(i => `干部${i},${13500135000 + i},${i === 0 ? '县专干' : '信息员'},大溪镇,石桥村\n`);
  const file = Buffer.from(`姓名,手机号,角色,乡镇,村\n${rows.join('')}`);
  const { upload } = (await post(first, 'upload/send', { key: 'k', name: '名单.csv', size: file.length, data: file.toString('base64'), confirm: true })).json;
  const record = await until('the upload', () => get(`upload/show?upload=${upload}&wait=1`).then(r => /done|failed/.test(r.state.name) && r));
  assert.deepEqual([record.stored_count, await holders(COUNTY)], [300, '县专干吴晓岚,县专干周正,县专干干部0,审计员郑审计']);
  await county.stop('SIGKILL');
  await county.start();
  assert.match((await get(`review/show?review=${(await newest()).review}`)).items.map(row => row.text).join(), /新增干部0（13500135000）/);
  assert.deepEqual([(await newest()).count, (await get('staff/list?text=石桥村村级信息员')).total], [900, 299]);
});

await test('the browser has no complaint', async () => assert.deepEqual(complaints, []));
await done(county);
