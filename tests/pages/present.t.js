// Receipts say what came of a form, and pages show how things stand today.
import assert from 'node:assert/strict';
import { browser, complaints, inspect, sees, tap, visit } from './browser.js';
import { County, VILLAGE } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 50 });
const N = await county.collapse('H1007');
const phone = await visit(county, 'cadre', `/c/${N}`);
const cadre = await county.login('cadre');
const notesOf = async (url, form, who = cadre) => (await county.ask(who, url, form, { accept: 'application/json' })).json.notes?.join('');

await test('the receipt of a visit names the family, the case and the next step', async () => {
  await tap(phone, '去过了');
  await tap(phone, '需帮扶');
  await tap(phone, '记下这次走访');
  await sees(phone, '县里已收到');
  assert.match(await phone.innerText('main'), RegExp(`李德福.*：编号${N}现在是“属实待帮扶”。下一步：请落实帮扶（由你办，最晚11月20日）`));
  await inspect(phone, 'receipt-visit', [360]);
  assert.match(await notesOf('/h/H1008', { needy: 'false' }), /刘桂兰.*：没有在办的预警/);
});

await test('a likely benefit is in view, and its referral has a day for asking again', async () => {
  await county.publish(['registry.household', 'household/H1007', { income_12m: 8000 }]);
  const { claims } = (await county.ask(cadre, '/h/H1007', null, { accept: 'application/json' })).json;
  const { benefit } = claims.find(c => c.is_likely && c.can_refer && c.status.name === 'unknown' && !c.member);
  for (const url of ['/h/H1007', `/c/${N}`]) {
    await phone.goto(url);
    await sees(phone, benefit.label);
  }
  assert.match(await notesOf('/benefits/H1007', { benefit: benefit.name }), /已转介，1月17日还没有落实就请催问.*下一步：已转介，等部门答复/);
  assert.match(await notesOf('/benefits/H1007', { benefit: benefit.name }), /先前已经转介，没有重复记/);
  await phone.reload();
  await sees(phone, '11月18日转介，等部门答复，1月17日还没有落实就请催问');
});

await test('a case shows its help, also if that arrived before it, and no longer asks for it', async () => {
  const desk = await visit(county, 'team', `/workbench#case/${N}`, { width: 1440 });
  await tap(desk, '落实了一项帮扶');
  await desk.getByLabel('帮扶措施').selectOption('临时救助');
  await desk.getByLabel('金额').fill('2600');
  await tap(desk, '记下这项帮扶');
  await sees(desk, RegExp(`编号${N}现在是“帮扶中”。下一步：已经帮上.*由王建国办`));
  await county.tool('case', 'act', N, 'measure', '--by', 'cadre', '--measure', '住房改造', '--delivered', '2026-11-17');
  await phone.reload();
  await desk.reload();
  for (const page of [phone, desk]) {
    for (const text of ['已落实的帮扶', '2600元', '2026-11-17', '还没有落实就请催问']) await sees(page, text);
    assert.doesNotMatch(await page.innerText('main'), /请落实帮扶/);
  }
  await inspect(phone, 'case-helped-phone', [360]);
  await inspect(desk, 'case-helped', [1440]);
});

await test('a case that was helped first asks for its papers', async () => {
  const number = await county.collapse('H1009');
  await county.tool('case', 'act', number, 'green', '--by', 'cadre');
  assert.match(await notesOf(`/c/${number}`, { act: 'measure', measure: '临时救助' }), /下一步：已经帮上，请补办手续/);
});

await test("an applicant's receipt follows the application, and keeps its result private", async () => {
  const { headers: { location } } = await county.ask({}, '/apply', { village: VILLAGE, name: '杨秀英', kind: 'ill', text: '老伴住院' });
  const page = await visit(county, null, location);
  await sees(page, '申报已收到');
  const [number] = (await page.getByText(/申报号/).first().innerText()).match(/\d+/);
  await county.tool('application', 'accept', number, '--household', 'H1010', '--by', 'town');
  await page.reload();
  await sees(page, '申报已受理');
  await county.tool('case', 'act', county.caseOf('H1010'), 'not_true', '--by', 'cadre', '--reason', '儿子有工作');
  await page.reload();
  await sees(page, '申报已办理');
  assert.doesNotMatch(await page.innerText('main'), /杨秀英|住院|儿子|无风险|王建国/);
  await inspect(page, 'receipt-dealt-with', [360]);
});

await test('the next page of savings has the families that are left, although the order has changed', async () => {
  const page = await visit(county, 'neighbour', '/savings');
  const next = await page.getByText('再看后面的').getAttribute('href');
  for (const choice of await page.locator('select').all()) await choice.selectOption('2');
  await tap(page, '送出估好的');
  await sees(page, '县里已收到');
  await page.goto(next);
  assert.deepEqual([await page.locator('select').count(), await page.getByText('今年估过了').count()], [30, 0]);
});

await test('the author of a declined proposal finds it on the to-do page, with the reason', async () => {
  const author = await county.login('county');
  const changes = JSON.stringify({ params: { yellow_line: '19' } });
  const { seal } = (await county.ask(author, '/api/v1/rules/preview', { changes })).json;
  const { review } = (await county.ask(author, '/api/v1/tuning/propose', { changes, seal, reason: '试一试' })).json;
  await county.tool('review', 'decline', review, '--by', 'deputy', '--reason', '先开会再定');
  const page = await visit(county, 'county', '/workbench#todo', { width: 1440 });
  await sees(page.locator('tr', { hasText: '提交的没有生效' }), '先开会再定');
  assert.equal((await county.ask(await county.login('deputy'), '/api/v1/review/list?returned=true')).json.total, 0);
});

await test('a lost phone takes a second tap, and the login page says that no code will come', async () => {
  const page = await visit(county, 'colleague', '/me');
  await tap(page, '退出');
  await tap(page, '手机丢了');
  await tap(page, '确实丢了，停用这个号码');
  await sees(page, '不再给你的号码发验证码');
  assert.deepEqual(complaints, []);
});

await browser.close();
await done(county);
