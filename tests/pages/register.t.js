// A family that no register has applies, and is added, visited and helped in the pages alone. The clerk
// then keeps its entry current, until the national system's export brings its number.
import assert from 'node:assert/strict';
import { complaints, inspect, sees, tap, visit } from './browser.js';
import { County, OTHER_TOWN, VILLAGE, phoneOf, until } from './county.js';
import { done, test } from './tap.js';

const HEAD = '罗有田', IDNO = '610999196401030019', WIFE = '610999196604120022', BABY = '610999202603010030', OTHER = '610999195807070059';
const LONER = '61099919700202007X';
const county = await new County().open({ households: 20 });
const clerk = await visit(county, 'town', null, { width: 1440 });
const town = await county.login('town');
const call = (verb, args, headers) => county.ask(town, `/api/v1/household/${verb}`, args, headers);
const show = async household => (await call(`show?household=${household}`)).json;
const names = h => h.means.family_members.map(p => p.name).sort().join();
let id, number;

async function submit(page, fields, button) {
  for (const [name, value] of Object.entries(fields)) {
    const field = page.locator(`[name=${name}]:visible`);
    await (value.label ? field.selectOption(value) : field.fill(value));
  }
  await tap(page, button);
}

async function edit(form, fields, button = '保存') {
  await tap(clerk, '修改名册');
  await tap(clerk, form);
  await submit(clerk, fields, button);
  await clerk.getByRole('button', { name: button, exact: true }).waitFor({ state: 'detached' });
  return show(id);
}

function importRows(rows) {
  county.write('脱贫人口名单.csv', `乡(镇),行政村,户编号,姓名,证件号码,与户主关系\n${rows.map(row => `大溪镇,石桥村,${row}\n`).join('')}`);
  return county.importConfirmed(`${county.work}/脱贫人口名单.csv`);
}

await test('an unregistered family applies, and is added, visited and helped', async () => {
  const family = await visit(county, null, `/apply?village=${VILLAGE}`);
  await submit(family, { name: HEAD, kind: { label: '因病' } }, '提交申报');
  await sees(family, '申报号 1');

  await clerk.goto('/workbench#applications?state=unconfirmed');
  await tap(clerk, '补登');
  await clerk.getByLabel('所在村').waitFor();
  await submit(clerk, { idno: IDNO.replace('1964', '1946'), members: '2' }, '补登并受理');
  await clerk.getByRole('alert').waitFor();
  await inspect(clerk, 'add-household', [360, 1440]);
  await submit(clerk, { idno: IDNO }, '补登并受理');
  await sees(clerk, '1号申报已受理');
  id = county.sql('select household from application');
  number = county.caseOf(id);
  await until('the alert', () => county.texts.some(t => t.to.endsWith(phoneOf('team')) && t.text.includes(HEAD)));

  const team = await visit(county, 'team', `/c/${number}`);
  for (const button of ['去过了', '需帮扶', '临时救助', '记下这次走访']) await tap(team, button);
  await sees(team, '县里已收到');
  assert.equal(county.sql('select result from application'), 'helped');
});

await test('the clerk enters a phone, the income, a wife who was counted already, and a birth', async () => {
  await clerk.goto(`/workbench#household/${id}`);
  await edit('电话、人口', { phone: '139 0013 9007' });
  await sees(clerk, '13900139007');
  assert.equal((await edit('年收入', { wages: '30000', business: '-2000', property: '0', transfers: '4000' })).means.yearly_income, 32000);
  await edit('出生、迁入', { name: '何秀莲', idno: WIFE, relation: { label: '配偶' }, members: '2' }, '添加成员');
  await sees(clerk, '何秀莲');
  assert.equal((await edit('出生、迁入', { name: '罗小满' }, '添加成员')).member_count, 3);
});

await test('a death lowers the size, and adding the member again takes it back', async () => {
  assert.equal((await edit('死亡、迁出', { member: { label: '何秀莲 配偶' }, left: { label: '死亡' } })).member_count, 2);
  const h = await edit('出生、迁入', { name: '何秀莲', members: '3' }, '添加成员');
  assert.deepEqual([names(h), h.member_count], ['何秀莲,罗小满,罗有田', 3]);
  assert.doesNotMatch(JSON.stringify(h.other_events), /死亡/);
  await tap(clerk, '修改名册');
  await tap(clerk, '成员信息、换户主');
  await inspect(clerk, 'edit-household', [360, 1440]);
});

await test('a report from the village becomes a household too', async () => {
  await county.ask(await county.login('team'), '/report', { village: VILLAGE, name: '谭守义', text: '摔伤了腿' });
  const officer = await visit(county, 'county', '/workbench#todo?scope=waiting', { width: 1440 });
  await tap(officer, '记到一户');
  await tap(officer, '名册里没有，补登');
  await officer.getByLabel('所在村').waitFor();
  await tap(officer, '补登并记到这户');
  await sees(officer, '办好了');
  assert.ok((await call(`list?search=${encodeURI('谭守义')}`)).json.items[0].case);
});

await test('an import joins the family with an identity number, and the clerk the one without', async () => {
  const [{ household: local, case: open }] = (await call(`list?search=${encodeURI('谭守义')}`)).json.items;
  const rows = [`5001,何秀莲,${WIFE},配偶`, `5001,${HEAD},${IDNO},户主`, `5001,罗小满,${BABY},之孙子`, `5002,谭守义,${OTHER},户主`];
  await importRows(rows);
  const h = await show('5001');
  assert.deepEqual([h.household.id, h.national_id, names(h), h.recent_cases[0].case], [id, '5001', '何秀莲,罗小满,罗有田', Number(number)]);
  assert.match(await county.tool('household', 'export', '--format', 'csv'), /5001.*罗有田/);

  await clerk.goto(`/workbench#household/${local.id}`);
  await sees(clerk, '谭守义');
  for (const button of ['修改名册', '并入已有的户', '就是这户', '是同一户，合并']) await tap(clerk, button);
  await until('the merge', async () => (await show(local.id)).national_id);
  const merged = await show('5002');
  assert.deepEqual([names(merged), merged.member_count, merged.case], ['谭守义', 1, open]);
});

await test('the head changes, a member moves, and so does a household', async () => {
  const [head, wife] = (await show(id)).means.family_members;
  await clerk.goto(`/workbench#household/${id}`);
  await sees(clerk, '罗小满');
  for (const button of ['修改名册', '成员信息、换户主']) await tap(clerk, button);
  await submit(clerk, { member: { label: '何秀莲 配偶' }, relation: { label: '户主' } }, '保存');
  await clerk.getByLabel('罗有田是新户主的').selectOption('配偶');
  await clerk.getByLabel('罗小满是新户主的').selectOption('之孙女');
  await inspect(clerk, 'new-head', [1440]);
  await tap(clerk, '保存');
  await until('the new head', async () => (await show(id)).household.name === '何秀莲');
  assert.deepEqual((await show(id)).means.family_members.map(p => p.facts.relation.text).sort(), ['之孙女', '户主', '配偶']);
  await call('set-member', { household: id, member: head.id, to: '5002' });
  const [from, to] = [await show(id), await show('5002')];
  assert.deepEqual([from.household.name, from.member_count, names(to), to.member_count], ['何秀莲', 2, '罗有田,谭守义', 2]);
  await county.publish(['registry.area', 'area/610999900202', { name: '新村' }]);
  await call('set', { household: 'H1003', area: '610999900202' });
  assert.equal((await show('H1003')).area.name, '新村');
});

await test('a repeated form counts once, and a bad one changes nothing', async () => {
  const family = { area: VILLAGE, name: '覃二娃' };
  for (const [bad, status] of [[{ idno: WIFE }, 409], [{ area: OTHER_TOWN }, 404], [{ wages: 1 }, 422], [{ phone: '139' }, 422], [{ members: 0 }, 422]])
    assert.equal((await call('set', { ...family, ...bad })).status, status);
  for (let i = 0; i < 2; i++) assert.equal((await call('set', { ...family, idno: LONER }, { 'idempotency-key': 'once' })).status, 200);
  assert.equal((await call(`list?search=${encodeURI(family.name)}`)).json.total, 1);
});

await test('an erasure by the national number reaches what the forms wrote', async () => {
  await importRows([`5003,覃二娃,${LONER},户主`]);
  await county.tool('household', 'erase', '--yes', '5003', '--by', '周正', '--reason', '本人申请');
  assert.doesNotMatch(county.sql('select value from identity'), new RegExp(`覃二娃|${LONER}`));
  await county.tool('db', 'verify');
});

await test('the browser reported no error', async () => assert.deepEqual(complaints, []));
await done(county);
