// Tests the way from a claim to help with the shipped rules: on the phone, and in the county's list.
import assert from 'node:assert/strict';
import { browser, complaints, inspect, sees, settled, tap, unfold, visit } from './browser.js';
import { County, VILLAGE } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 100 });
const as = {};
for (const who of ['town', 'county', 'stranger']) as[who] = await county.login(who);
const ask = (query, who = 'town') => county.ask(as[who], encodeURI(`/api/v1/benefit/list?${query}`));
const list = async (query, who) => (await ask(query, who)).json;
const households = async query => (await list(query)).items.map(c => c.household.id).join();
const questionsOf = async id => (await county.ask(as.town, `/api/v1/household/show?household=${id}`)).json.questions;
const WIDTHS = [360, 1440], IDNO = '610999195001010014';
await county.publish(
  ['registry.household', 'household/H1000', { income_12m: 8000, car: true }],
  ['registry.person', 'person/P1000', { household: 'H1000', idno: IDNO }],
  ['registry.household', 'household/H1001', { income_12m: 8000, unsafe_house: true }],
  ['registry.person', 'person/P1001', { household: 'H1001', disabled: 1 }],
  ['registry.household', 'household/H1002', { monitored: true, income_stable: false }]);
const phone = await visit(county, 'cadre');
const desk = await visit(county, 'town', null, { width: 1440 });
const card = name => phone.locator('.claim').filter({ has: phone.getByText(name, { exact: true }) });
const row = name => desk.getByRole('row').filter({ has: desk.getByText(name, { exact: true }) });
const show = household => phone.goto(`/h/${household}`).then(() => unfold(phone));
const sent = () => sees(phone, '县里已收到');
async function confirmAssets(household) {
  await desk.goto(`/workbench#household/${household}`);
  for (const name of ['记一次走访', '政策找人用的情况']) await tap(desk, name);
  await desk.getByLabel('家庭财产符合救助规定').selectOption('是');
  await tap(desk, '记下这次走访');
  await sees(desk, '记下了');
}

await test('cadre: see what to ask, and answer it in the visit form', async () => {
  await show('H1000');
  await sees(card('低保'), '要问清“家庭财产符合救助规定”');
  await sees(card('低保'), '等县里补：低保名单');
  await sees(card('基本医保'), '要问清张德福“医保参保状态”');
  await tap(phone, '去过了');
  await sees(phone.locator('#visit .title'), '家庭财产符合救助规定'); // the phone asks it only as the visit's purpose
  await phone.getByLabel('家庭财产符合救助规定').selectOption('是');
  await phone.getByLabel('张德福：参加职工医保').selectOption('是');
  await inspect(phone, 'benefits-questions', [360]);
  await tap(phone, '记下这次走访');
  await sent();
  await tap(phone, '看最新情况');
  await phone.getByText('其他政策和保障').waitFor();
  assert.ok(await card('低保').isVisible(), 'a likely claim is in view, although its receipt is unknown');
  await tap(card('低保'), '可能符合');
  await sees(card('低保'), '（标准是示例）');
  await sees(card('低保'), '可能符合，是否已享受不详');
  assert.deepEqual((await questionsOf('H1000')).filter(q => /assets_ok|other_insurance/.test(q.name)), []);
});

await test('cadre: refer a family for 低保; the next list of 民政 confirms it', async () => {
  await county.publish(['list.whole', `area/${VILLAGE}`, { list: 'dibao.listed' }]);
  await show('H1000');
  for (const text of ['可能符合，尚未享受', '低保标准', '找乡镇民政办，带户口本']) await sees(card('低保'), text);
  await card('低保').scrollIntoViewIfNeeded();
  await inspect(phone, 'benefits-phone', [360]);
  await tap(card('低保'), '记下已转介');
  await sent();
  await show('H1000');
  await sees(card('低保'), '11月18日转介，等部门答复');
  assert.equal(await households('referral=open'), 'H1000');
  county.write('低保.csv', `户主身份证号,低保证号\n${IDNO},1\n`);
  await county.tool('event', 'import', `${county.work}/低保.csv`);
  await show('H1000');
  assert.match(await card('低保').innerText(), /已享受\s+11月18日转介，已落实$/);
  assert.equal(await households('benefit=dibao&household=H1000'), '');
  for (const query of ['referral=confirmed', 'benefit=低保&status=receives']) assert.equal(await households(query), 'H1000');
  await phone.goto('/events/H1000');
  await sees(phone, '低保 已享受');
});

await test('clerk: go from the totals to a village and a family; a refusal needs two people', async () => {
  await desk.goto('/workbench#benefits');
  await settled(desk);
  const first = await desk.getByRole('row').filter({ has: desk.locator('[href^="#household/"]') }).first().boundingBox();
  assert.ok(first.y + first.height <= 650, 'the first screen of a small laptop has a family');
  await tap(desk, /^合计/);
  await sees(desk.locator('.figure').filter({ hasText: '住房安全' }), /另有[1-9]\d*户不详/);
  assert.match(await desk.locator('.figure').first().innerText(), /^1\s+住房安全|^住房安全[^]*\s1$/, 'gaps come first');
  await sees(desk.locator('.figure').filter({ hasText: '饮水安全' }), /^不详$/);
  assert.equal(await row('重度残疾人护理补贴').locator('[data-title="可能符合，尚未享受"]').innerText(), '不详', 'its list is missing');
  assert.doesNotMatch(await desk.innerText('main'), /是否已享受不详|暂按示例/);
  await inspect(desk, 'benefits', WIDTHS);
  assert.equal(await desk.getByLabel('情况').inputValue(), 'gap');
  await desk.getByRole('link', { name: '重度残疾人护理补贴' }).click();
  await desk.getByRole('link', { name: '石桥村' }).click();
  await desk.waitForURL(RegExp(`area=${VILLAGE}`));
  await settled(desk);
  await tap(desk, /项名单或标准没有备齐/);
  await sees(desk, '县里还没有报全或设定：重度残疾人护理补贴名单');
  assert.equal(await households('benefit=nursing_subsidy&likely=true'), 'H1001');
  await tap(row('李桂兰'), '记下已转介');
  await tap(row('李桂兰'), '记下未获批准');
  await desk.getByLabel('部门给的原因').fill('不需要长期照护');
  await tap(row('李桂兰'), '记下未获批准');
  await sees(row('李桂兰'), '等另一个人核实');
  await inspect(desk, 'benefits-village', WIDTHS);
  await show('H1001');
  await phone.getByLabel('部门没有批准').fill('问过民政办');
  await tap(phone, '记下未获批准');
  await sent();
  const { items, benefits: [total] } = await list('benefit=nursing_subsidy&household=H1001&totals=true');
  assert.deepEqual([items, total.unknown_count, total.referred_count, total.refused_count], [[], 0, 0, 1]);
});

await test('county: the missing lists are named with whom to ask', async () => {
  const page = await visit(county, 'county', '/workbench#benefits', { width: 1440 });
  await page.getByText(/份部门名单没有报全/).click();
  await sees(page, /人社局：.*养老金领取名单（缺\d+个村）/);
  await page.context().close();
});

await test('clerk: answer what the exit of a monitored family waits for; each fact is asked once', async () => {
  const fields = (await questionsOf('H1002')).map(q => q.field);
  assert.deepEqual(fields, [...new Set(fields)]);
  assert.ok((await questionsOf('H1001')).some(q => q.field === 'unsafe_house'), 'a failed test asks again');
  await desk.goto('/workbench#household/H1002');
  await tap(desk, '记一次走访');
  await tap(desk, '还要问清的');
  await desk.getByLabel('收入已稳定半年以上').selectOption('是');
  await inspect(desk, 'benefits-household', WIDTHS);
  await tap(desk, '记下这次走访');
  await sees(desk, '记下了');
  const left = fields.filter(f => f !== 'income_stable');
  assert.deepEqual((await questionsOf('H1002')).map(q => q.field), ['risk_ended', ...left], 'only a stable income raises the question whether the risk ended by itself');
});

await test('cadre: correct the answers that keep a test failing or hide a benefit', async () => {
  const child = name => ['registry.person', `person/${name}`, { household: 'H1003', name, birth: '2015-01-01', student: 'none' }];
  await county.publish(child('小明'), child('小红'), ['registry.household', 'household/H1003', { income_12m: 8000, car: true, assets_ok: false, others_dropout: false }]);
  const listed = () => Promise.all(['standing_school', 'dibao'].map(name => households(`benefit=${name}&household=H1003`)));
  assert.deepEqual(await listed(), ['H1003', '']);
  assert.deepEqual((await questionsOf('H1003')).filter(q => q.name === 'student').map(q => q.member.name).sort(), ['小明', '小红']);
  await show('H1003');
  await tap(phone, '去过了');
  for (const name of ['小明', '小红']) await phone.getByLabel(`${name}：在学阶段`).selectOption('primary');
  await tap(phone, '记下这次走访');
  await sent();
  await confirmAssets('H1003');
  assert.deepEqual(await listed(), ['', 'H1003']);
  await phone.goto('/events/H1003');
  await sees(phone, '家庭财产符合救助规定：否改为是');
});

await test('a family without work is asked again about every worker', async () => {
  await county.publish(['registry.household', 'household/H1004', { labor_n: 2 }]);
  await county.publish(...['P1004', 'P2004'].map(id => ['registry.person', `person/${id}`, { household: 'H1004', name: id, birth: '1980-01-01', labor: true, job: 'none' }]));
  assert.equal((await questionsOf('H1004')).filter(q => q.name === 'job').length, 2);
});

await test('pages, totals and villages agree, and show nothing of another town', async () => {
  const whole = await list('limit=1000&totals=true', 'county'), paged = [];
  for (let cursor = ''; cursor !== undefined;) {
    const page = await list(`limit=23&cursor=${cursor}`, 'county');
    paged.push(...page.items);
    cursor = page.next_cursor;
  }
  assert.ok(paged.length > 50);
  assert.deepEqual(paged, whole.items);
  const firstPage = await list('limit=1&totals=true', 'county');
  for (const totals of [firstPage.benefits, firstPage.villages]) assert.equal(totals.reduce((n, t) => n + t.gap_count + t.unknown_count, 0), paged.length);
  assert.equal((await list('cursor=k99999.0.41')).code, 'cursor_expired');
  assert.equal((await list('household=H1001', 'stranger')).detail, (await list('household=H0', 'stranger')).detail);
  assert.match((await ask('format=csv&kind=standing', 'county')).text, /李桂兰.*住房安全,未解决/);
  assert.match(await county.tool('benefit', 'list', '--household', 'H1001', '--totals'), /未解决[^]*合计[^]*各村/);
});

await test('the browser reported no error', async () => assert.deepEqual(complaints, []));

await test('a benefit without a list is asked about until it is received', async () => {
  county.write('rules/local.yaml', `rules:
  - {rule: old_age, kind: benefit, label: 高龄津贴, source: 本县, each: member, when: known(member.birth), receives: member.pension, message: 可以申请}`);
  await county.tool('rules', 'reload', '--by', '周正', '--reason', '新政策');
  for (const pension of [false, true]) {
    await county.publish(['registry.person', 'person/P1005', { household: 'H1005', pension }]);
    assert.equal((await questionsOf('H1005')).some(q => q.name === 'pension'), !pension);
  }
});

await browser.close();
await done(county);
