// Tests the first screen of each role, the tasks, and a case on screen and on paper.
import assert from 'node:assert/strict';
import { browser, complaints, inspect, sees, settled, tap, visit } from './browser.js';
import { County, TOWN, until } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 200 });
const sessions = {};
const ask = async (who, path, args) => county.ask(sessions[who] ||= await county.login(who), `/api/v1/${path}`, args);
const listed = async (who, only) => (await ask(who, `case/list?only=${only}`)).json.items.map(c => String(c.case));
const act = (number, word, who, ...more) => county.tool('case', 'act', number, word, '--by', who, ...more);
const tile = (page, n, label) => page.getByRole('link', { name: RegExp(`^${n} ?${label}`) });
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
  for (const label of ['待我审批', '红色预警待核查', '逾期未办']) await tile(page, 1, label).waitFor();
  assert.doesNotMatch(await page.innerText('main'), /无法识别的短信/);
  await inspect(page, 'todo-town', [360, 1440]);
  await tap(page.getByLabel('待我审批'), applied);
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
  assert.ok(first.includes('核查属实，需要帮扶|王建国||'), first.join('\n'));
  assert.equal(second.filter(line => /^催办督办.*\|\d+$/.test(line)).length, 1, second.join('\n'));
  assert.doesNotMatch([...first, ...second].join('\n'), /[A-Za-z]|依据|先问|\d分|回1/);
});

await test('clerk, print a case: the proof only on request', async () => {
  assert.doesNotMatch(await page.innerText('main'), /指纹/);
  await page.getByLabel('完整台账和存证').check();
  await page.emulateMedia({ media: 'print' });
  await sees(page.locator('pre'), '指纹');
  await page.emulateMedia({ media: null });
});

await test('work lists: tasks are listed as stored, and of two who finish one, the second is notified', async () => {
  const stored = () => Number(county.sql('select count(*) from task where closed is null and not unseen'));
  const before = stored();
  assert.equal((await ask('county', 'task/list')).json.total, before);
  assert.equal((await ask('stranger', 'task/list?rule=loan')).json.total, 0);
  await page.goto('/workbench');
  await tap(page, '小额信贷快到期或已逾期');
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
  await tile(office, 1, '表格没有导入').waitFor();
  await tile(office, 1, '待我审批').waitFor();
  for (const label of ['无法识别的短信', '没收下的行']) await office.getByRole('link', { name: RegExp(`^${label} ?1$`) }).waitFor();
  await tap(office, '先办最急的：红色预警待核查');
  await sees(office, '共1条');
  for (const only of ['approval', 'mine', 'unverified', 'late']) assert.deepEqual(await listed('stranger', only), []);
  assert.equal((await ask('stranger', `task/list?area=${TOWN}`)).status, 404);
  const idle = await visit(county, 'stranger', '/workbench', { width: 1440 });
  await sees(idle, '现在没有：红色预警待核查、待我审批、逾期未办');
  assert.doesNotMatch((await idle.locator('h2, .figure').allInnerTexts()).join(), /待核查|审批|逾期/, 'an empty queue has no card');
  await office.route('**/case/list*', route => route.abort());
  await office.goto('/workbench#todo');
  await sees(office, '没有取到数据');
  await settled(office);
  assert.doesNotMatch(await office.innerText('main'), /没有等您|现在没有/, 'a failure does not read as an empty list');
  assert.deepEqual(complaints, []);
});

await browser.close();
await done(county);
