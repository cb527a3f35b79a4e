// Tests the first screen of each role, the tasks, and a case on screen and on paper.
import assert from 'node:assert/strict';
import { browser, complaints, inspect, sees, settled, tap, visit } from './browser.js';
import { County, TOWN, VILLAGE, phoneOf, until } from './county.js';
import { done, note, test } from './tap.js';

const county = await new County().open({ households: 200 });
const sessions = {};
const ask = async (who, path, args) => county.ask(sessions[who] ||= await county.login(who), `/api/v1/${path}`, args);
const listed = async (who, only) => (await ask(who, `case/list?only=${only}`)).json.items.map(c => String(c.case));
const act = (number, word, who, ...more) => county.tool('case', 'act', number, word, '--by', who, ...more);
const chip = (page, n, label) => page.getByRole('button', { name: `${label} ${n}`, exact: true });
const waitsFor = async number => { // returns the people whose approval the case waits for
  const all = ['team', 'town', 'stranger', 'county', 'deputy'], lists = await Promise.all(all.map(who => listed(who, 'approval')));
  return all.filter((_, i) => lists[i].includes(number)).join(' ');
};

const applied = await county.collapse('H1000'), ignored = await county.collapse('H1001');
for (let i = 0; i < 30; i++) await county.publish(county.bill(1000, 3000 + i));
await county.reply('cadre', `${applied} 1`);
await act(applied, 'applied', 'cadre', '--reason', '房子塌了');
await act(applied, 'agreed', 'cadre');
await act(applied, 'agreed', 'town');
const reviewers = await waitsFor(applied);
await act(applied, 'agreed', 'team');
await act(applied, 'measure', 'team', '--measure', 'housing');
await county.publish(...[1010, 1011].map(n => ['loan.overdue', `household/H${n}`, { amount: 30000 }]));
for (const day of [19, 20, 23, 24, 25]) {
  county.setClock(`2026-11-${day}T15:00`);
  await county.publish(county.bill(1001, 500 + day));
}
await until('the red case to be late', () => county.sql(`select 1 from step where number = ${ignored} and kind = 'overdue'`));
for (const who in sessions) delete sessions[who]; // they have expired
const page = await visit(county, 'town', null, { width: 1440 });

await test('an approval waits for one level at a time, and never for the person who proposed it', async () => {
  assert.equal(reviewers, 'team');
  assert.equal(await waitsFor(applied), 'town');
  const doubted = await county.collapse('H1002');
  await act(doubted, 'not_true', 'team', '--reason', '重复');
  assert.doesNotMatch(await waitsFor(doubted), /team|stranger/);
  await act(doubted, 'not_true', 'town', '--reason', '重复');
  assert.equal(await waitsFor(doubted), '');
});

await test('township, 评议 审核 审定: from the first screen to the approval', async () => {
  await page.goto('/');
  for (const label of ['待我审批、核对', '红色预警待核查', '逾期未办']) await chip(page, 1, label).waitFor();
  assert.equal(await page.getByRole('row', { name: `编号${ignored} ` }).count(), 1, 'a case that is both red and late has one row');
  assert.doesNotMatch(await page.innerText('main'), /待看的短信/);
  await inspect(page, 'todo-town', [360, 1440]);
  await tap(page.getByRole('row', { name: '待我审批' }), '去办理');
  await sees(page.locator('[aria-current=step]'), '评议审批');
  await sees(page, /王建国 申请纳入监测 房子塌了/);
  assert.deepEqual(await page.locator('.main').allInnerTexts(), ['同意']);
  await inspect(page, 'approval', [360, 1440]);
  await tap(page, '同意');
  await sees(page, '乡镇审核：同意');
  assert.equal(await waitsFor(applied), 'county deputy');
});

await test('a timeline has what people did, joins reminders, and has no codes', async () => {
  const lines = async number => (await ask('town', `case/show?case=${number}`)).json.timeline.map(s => `${s.label}|${s.by || ''}|${s.text}|${s.reminder_count || ''}`);
  const [first, second] = [await lines(applied), await lines(ignored)];
  assert.ok(Number(county.sql(`select count(*) from step where number = ${applied}`)) > 35 && first.length <= 26, first.join('\n'));
  assert.ok(first.includes('经核查需帮扶|王建国||'), first.join('\n'));
  assert.equal(second.filter(line => /^催办督办.*\|\d+$/.test(line)).length, 1, second.join('\n'));
  assert.doesNotMatch([...first, ...second].join('\n'), /[A-Za-z]|依据|先问|\d分|回1/);
});

await test('clerk, print a case: the full record only on request', async () => {
  assert.doesNotMatch(await page.innerText('main'), /个案台账/);
  await page.getByLabel('完整台账').check();
  await page.emulateMedia({ media: 'print' });
  await sees(page.locator('pre'), '个案台账');
  await page.emulateMedia({ media: null });
});

await test('work lists: tasks are listed as stored, and of two who finish one, the second is notified', async () => {
  const stored = () => Number(county.sql('select count(*) from task where closed is null and not unseen'));
  const before = stored();
  assert.equal((await ask('county', 'task/list')).json.total, before);
  assert.equal((await ask('stranger', 'task/list?rule=loan')).json.total, 0);
  await page.goto('/workbench');
  await tap(page.getByRole('row', { name: '小额信贷快到期或已逾期：2户' }), '去办理');
  await sees(page, '共2项');
  await sees(page, '请提醒还款或办理展期');
  await inspect(page, 'tasks', [360, 1440]);
  assert.equal((await ask('team', 'task/close', { household: 'H1010', rule: 'loan', reason: '已展期' })).status, 200);
  for (const outcome of ['别人已经办结了', '办好了1件']) {
    await tap(page, '办结');
    await page.getByLabel('办理情况').fill('已上门提醒');
    await page.keyboard.press('Enter');
    await sees(page, outcome);
    await sees(page, outcome === '办好了1件' ? '没有待办的任务' : '共1项');
  }
  assert.equal(stored(), before - 2);
});

await test("the county also sees unhandled replies and imports; another township sees none of this one's work", async () => {
  await county.reply('colleague', '路断了车进不去咋个整');
  county.write('医保局.csv', '结算单号,身份证号,结算日期,医疗类别,个人负担\nJS1,11010519491231002X,2026-10-20,普通住院,12x\nJS2,11010519491231002X,2026-10-20,普通住院,12\n');
  for (const option of [[], ['--dry-run']]) await county.tool('event', 'import', ...option, `${county.work}/医保局.csv`).catch(() => 'one row is refused');
  const office = await visit(county, 'county', '/workbench', { width: 1440 });
  for (const label of ['表格没有导入', '待我审批、核对', '待看的短信', '没收下的行']) await chip(office, 1, label).waitFor();
  await settled(office);
  assert.doesNotMatch(await office.innerText('main'), /走访和任务|没有报全/);
  assert.equal(await office.getByRole('row', { name: '农户没有责任人' }).count(), 1);
  assert.match(await office.locator('tbody tr:not(.overview *)').first().innerText(), /^红色预警待核查/);
  for (const only of ['approval', 'mine', 'unverified', 'late']) assert.deepEqual(await listed('stranger', only), []);
  assert.equal((await ask('stranger', `task/list?area=${TOWN}`)).status, 404);
  const idle = await visit(county, 'stranger', '/workbench', { width: 1440 });
  await settled(idle);
  assert.doesNotMatch(await idle.innerText('main'), /待核查|待我审批|逾期未办/, 'an empty queue is not shown');
  await office.route('**/case/list*', route => route.abort());
  await office.reload();
  await sees(office, '没有取到数据');
  await settled(office);
  assert.doesNotMatch(await office.innerText('main'), /没有等您/, 'a failure does not read as an empty list');
  assert.deepEqual(complaints, []);
});

await test('cases are filtered by stage, and found by a name only where the user may read it', async () => {
  const found = async (who, filter) => (await ask(who, encodeURI(`case/list?${filter}`))).json.items.map(c => String(c.case)).sort();
  const closed = county.caseOf('H1002');
  await county.publish(['registry.person', 'person/P1001-1', { household: 'H1001', name: '欧阳春晓', relation: '配偶' }]);
  for (const [stage, cases] of Object.entries({ visit: [ignored], review: [applied], closed: [closed], help: [], clearance: [] })) {
    assert.deepEqual(await found('town', `stage=${stage}`), cases, stage);
  }
  for (const [filter, cases] of Object.entries({ 春晓: [ignored], 刘有才: [closed], '刘有才&stage=visit': [], [applied]: [applied], 没有此人: [] })) {
    assert.deepEqual(await found('town', `search=${filter}`), cases, filter);
  }
  assert.deepEqual(await found('stranger', 'search=欧阳春晓'), []);
  assert.match(await county.tool('case', 'list', '--search', '欧阳春晓', '--stage', '入户核查'), /H1001/);
  assert.doesNotMatch(county.sql('select subject, data from audit_record'), /春晓/);
  await page.goto('/workbench#cases');
  await page.getByLabel('姓名、电话或编号').fill('刘有才');
  await page.keyboard.press('Enter');
  await sees(page, '无风险');
  await tap(page, '办结');
  await page.waitForURL(/stage=closed/);
  assert.doesNotMatch(decodeURI(page.url()), /刘有才/);
  await tap(page, closed);
  await sees(page, '办理详情');
  await page.goBack();
  assert.equal(await page.getByLabel('姓名、电话或编号').inputValue(), '刘有才');
});

await test('a deadline that is counted in hours shows them', async () => {
  const number = await county.collapse('H1003');
  await page.goto('/workbench#todo?kind=red');
  await sees(page.getByRole('row', { name: `编号${number} ` }), /还剩2\d小时/);
});

// Counts the rows of the list on the screen, through all of its pages.
async function lengthOfList(on) {
  const next = on.getByRole('button', { name: '下一页' });
  await settled(on);
  const rows = await on.locator('main tbody tr:not(.overview *), main .upload').count();
  if (await next.count() === 0) return rows;
  await after(on, () => next.click());
  return rows + await lengthOfList(on);
}

// Takes a step that changes the address, and waits until the page has reacted.
async function after(on, step) {
  await on.evaluate(() => {
    window.hasMoved = false;
    addEventListener('hashchange', () => { window.hasMoved = true; }, { once: true });
  });
  await step();
  await on.waitForFunction(() => window.hasMoved, null, { polling: 40 });
}

// Loads the first screen afresh, and returns its counts as "label number".
async function countsOn(on) {
  const chips = on.getByLabel('待办类别').getByRole('button', { name: /\d$/ });
  await on.reload();
  await chips.first().waitFor();
  await settled(on);
  return chips.allInnerTexts();
}

// Opens each count, and returns it with the length of its list instead of its number.
async function follow(on, counts) {
  const lengths = [];
  for (const label of counts.map(count => count.replace(/ \d+$/, ''))) {
    const chip = on.getByRole('button', { name: RegExp(`^${label} \\d+$`) });
    await settled(on);
    if (await chip.count() === 0) continue;
    await after(on, () => chip.click());
    lengths.push(`${label} ${await lengthOfList(on)}`);
    await after(on, () => on.evaluate(() => { location.hash = 'todo'; }));
  }
  return lengths;
}

await test('every count on the first screen is the length of the list that it opens', async () => {
  const stranger = (idno, self_paid, personname) => ['medical.bill', `person-idno/${idno}`, { kind: 'inpatient', self_paid }, { personname, personarea: VILLAGE }];
  county.refused = phoneOf('colleague');
  for (const n of [1020, 1021, 1022, 1023, 1024, 1025, 1058]) await county.collapse(`H${n}`);
  await county.publish(['registry.person', 'person/P1030', { household: 'H1030', name: '张三丰', idno: '11010519491231002X' }],
    ...[1, 2].flatMap(n => [stranger('11010519491231002X', n, '章三丰'), stranger('610999195001010014', n, '欧阳小'), stranger('610999194803120026', 30000 + n, '欧阳大')]),
    ['registry.household', 'household/H1031', { income_12m: 12000 }], ['loan.overdue', 'household/H1012', { amount: 30000 }]);
  for (const self_paid of ['很多', '不详']) await county.publish(['medical.bill', 'household/H1032', { kind: 'inpatient', self_paid }]).catch(() => 'refused');
  for (const name of ['张长贵', '乱填', '也是乱填']) await county.ask({}, '/apply', { village: VILLAGE, name, kind: 'other' });
  for (let n = 0; n < 6; n++) await county.reply(`1390013901${n}`, '你们是哪个单位');
  await county.ask(await county.login('deputy'), '/api/v1/setting/set', { name: 'term', value: '监测对象' }); // the other officer has to check it
  await until('a dead letter', async () => (await county.tool('message', 'dead')).includes('程敬堂'));
  const common = ['红色预警待核查', '农户没有责任人'];
  const expected = {
    county: [...common, '待我审批、核对', '短信未送达', '未验证手机的申报', '表格没有导入', '没收下的行', '没收下的部门数据', '人员身份待核对', '部门数据查无此户', '大额费用查无此人'],
    town: [...common, '走访和任务', '未验证手机的申报', '逾期未办'],
    team: [...common, '走访和任务'],
  };
  for (const [who, labels] of Object.entries(expected)) {
    const desk = await visit(county, who, '/workbench#todo', { width: 1440 });
    let counts = await countsOn(desk), lengths = await follow(desk, counts);
    // Messages leave meanwhile. If that has changed a count, the lists are compared again.
    for (let fresh; `${lengths}` !== `${counts}` && `${fresh = await countsOn(desk)}` !== `${counts}`;) {
      [counts, lengths] = [fresh, await follow(desk, fresh)];
    }
    note(`${who}: ${counts.join('，')}`);
    assert.deepEqual(lengths, counts, who);
    assert.deepEqual(labels.filter(label => !counts.some(count => count.startsWith(`${label} `))), [], who);
    await desk.context().close();
  }
  assert.deepEqual(complaints, []);
});

await test('a page that is left open stops asking once its login has expired', async () => {
  const desk = await visit(county, 'county', null, { width: 1440 });
  await desk.clock.install();
  await desk.goto('/workbench#households');
  await settled(desk);
  county.pass(13 * 3600);
  await until('the request to log in', async () => {
    await desk.clock.fastForward(600000);
    return await desk.getByText('去验证').count() > 0;
  });
  await desk.evaluate(() => {
    window.asked = [];
    window.fetch = url => new Promise(() => window.asked.push(url));
  });
  await desk.clock.fastForward(600000);
  assert.deepEqual((await desk.evaluate(() => window.asked)).filter(url => url.includes('household/list')), []);
});

await browser.close();
await done(county);
