// Tests how parameters tuned on the pages interact with other rule changes, and with other
// counties.
import assert from 'node:assert/strict';
import { browser, inspect, sees, tap, visit } from './browser.js';
import { COUNTY, County, until } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open();
const first = await county.login('county'), second = await county.login('deputy');
const post = (who, word, form) => county.ask(who, `/api/v1/${word === 'propose' ? 'tuning' : 'review'}/${word}`, form);
const previewed = async (who, args) => (await county.ask(who, `/api/v1/rules/preview?${new URLSearchParams(args)}`)).json;
const all = async () => (await county.ask(first, '/api/v1/tuning/show')).json;
const items = async () => (await county.ask(first, '/api/v1/review/list?kind=tuning&all=true&sort=new')).json.items;
const states = async n => (await items()).slice(0, n).map(item => item.state.name);
const valueOf = async name => (await all()).tunable_parameters.find(p => p.name === name).value;
const inFolder = (name, value) => county.edit(`rules/${name === 'water_days' ? 'housing' : 'levels'}.yaml`, RegExp(`^( +${name}:.*value: )\\d+`, 'm'), `$1${value}`);
const filed = await valueOf('yellow_line'), water = await valueOf('water_days');

async function propose(what, instead = what) {
  const { seal, household_effect, detail } = await previewed(first, { changes: JSON.stringify(what) });
  assert.ok(seal, detail);
  const { status } = await post(first, 'propose', { changes: JSON.stringify(instead), seal, concerned: household_effect.changed_count, reason: '试' });
  return status === 200 ? { review: (await items())[0].review } : status;
}
const agree = async (proposal, who = second) => (await post(who, 'approve', proposal)).status;
const line = value => ({ params: { yellow_line: value } });

await test('only what was tried is proposed, only another agrees, and to nothing that was declined', async () => {
  assert.equal(await propose(line('20'), line('5')), 409);
  const proposal = await propose(line('20'));
  assert.equal(await agree(proposal, first), 409);
  await assert.rejects(county.tool('review', 'approve', String(proposal.review), '--by', 'deputy'));
  await post(second, 'decline', { ...proposal, reason: '不妥' });
  assert.deepEqual([await agree(proposal), await valueOf('yellow_line')], [409, filed]);
});

await test('not when it has come to concern others', async () => {
  const proposal = await propose(line('45'));
  await county.publish(...[1000, 1001, 1002].flatMap(n => county.yellowBill(n, 7000)));
  assert.match((await post(second, 'approve', proposal)).text, /影响0户，现在影响3户/);
  assert.deepEqual(await states(2), ['waiting', 'declined']);
  assert.equal(await valueOf('yellow_line'), filed);
});

await test('of two at once one holds; what lies unread in the folder does not come with it', async () => {
  const what = { ...line('20'), rules: { absence: false } };
  const proposals = [await propose(what), await propose({ rules: what.rules, params: { yellow_line: '20', again_line: '9' } })];
  inFolder('water_days', 9);
  assert.equal((await Promise.all(proposals.map(p => agree(p)))).filter(status => status === 200).length, 1);
  assert.deepEqual([await valueOf('yellow_line'), await valueOf('water_days')], ['20', water]);
  assert.deepEqual((await states(3)).sort(), ['approved', 'obsolete', 'obsolete']);
});

await test('it holds after a reload and a crash, and the tool knows of it', async () => {
  await county.tool('rules', 'reload');
  await county.stop('SIGKILL');
  await county.start();
  assert.deepEqual([await valueOf('yellow_line'), await valueOf('water_days')], ['20', '9']);
  assert.equal((await all()).tunable_rules.find(r => r.name === 'absence').is_enabled, false);
  assert.match(await county.tool('rules', 'export', 'params'), /yellow_line:.*value: 20/);
  assert.match(await county.tool('rules', 'history'), /吴晓岚.* +工作台.*周正提出/);
  assert.equal((await previewed(first, { rules: (await all()).activation - 1 })).status, 409, 'the newest change is not of the pages');
});

await test('when the folder says another number, it wins, says so, and for good', async () => {
  inFolder('yellow_line', 33);
  assert.match(await county.tool('rules', 'reload'), /yellow_line 在这里改过了/);
  assert.equal(await valueOf('yellow_line'), '33');
  inFolder('yellow_line', filed);
  county.edit('rules/school.yaml', 'rule: absence', 'rule: absent');
  assert.match(await county.tool('rules', 'preview'), /没有 absence 了/);
  county.edit('rules/school.yaml', 'rule: absent', 'rule: absence');
  await county.tool('rules', 'reload');
  assert.equal(await valueOf('yellow_line'), filed);
});

await test("the tool's rollback brings back what was tuned then, and what was not", async () => {
  for (const [number, value] of [['2', '20'], ['1', filed]]) {
    await county.tool('rules', 'rollback', number, '--by', '管理员', '--reason', '试');
    assert.equal(await valueOf('yellow_line'), value);
    assert.equal(county.sql('select digest from activation order by number desc limit 1'), county.sql(`select digest from activation where number = ${number}`));
  }
});

await test('a change closes no red case, and is taken back by two people', async () => {
  await county.publish(['accident.fire', 'household/H1011', {}]);
  const number = county.caseOf('H1011');
  const level = () => county.sql(`select level from cases where number = ${number}`);
  assert.equal(await agree(await propose({ rules: { house_fire: false } })), 200);
  await until('it has no level', () => level() === 'none');
  assert.equal(county.stateOf(number), 'open');
  const page = await visit(county, 'county', '/workbench#tune', { width: 1440 });
  await tap(page, '撤回最近这一次');
  await page.locator('[name=word]').fill('改错了');
  await page.locator('[name=word]').press('Enter');
  await sees(page, '撤销申请');
  assert.deepEqual([await agree({ review: (await items())[0].review }, first), level()], [409, 'none']);
  const deputy = await visit(county, 'deputy', '/workbench#tune', { width: 1440 });
  await tap(deputy, '同意，马上生效');
  await sees(deputy, '周正提出：改错了');
  await until('it is red again', () => level() === 'red');
  await Promise.all([page.close(), deputy.close()]); // or they would preview later proposals as these take effect
});

await test('two officers withdraw the case that a rule has left without a level', async () => {
  const number = county.caseOf('H1011');
  assert.equal(await agree(await propose({ rules: { house_fire: false } })), 200);
  await until('it has no level', () => county.sql(`select level from cases where number = ${number}`) === 'none');
  const last = county.sql('select max(number) from review_item');
  const page = await visit(county, 'county', '/workbench#cases', { width: 1440 });
  await page.getByRole('link', { name: '可以成批撤销' }).click();
  await sees(page, '共1条');
  await tap(page, '提请撤销全县这1件');
  await page.locator('[name=word]').fill('规则停用了');
  await page.locator('[name=word]').press('Enter');
  // The change has made a proposal of its own, which this one follows.
  const proposal = () => county.sql(`select number from review_item where kind = 'withdrawal' and number > ${last}`);
  await until('it is proposed', proposal);
  assert.deepEqual([await agree({ review: proposal() }, first), county.stateOf(number)], [409, 'open']);
  const deputy = await visit(county, 'deputy', `/workbench#review/${proposal()}`, { width: 1440 });
  await sees(deputy, `个案${number}（原为红色）：撤销`);
  await tap(deputy, '批准');
  await until('it is closed', () => county.stateOf(number) === 'closed');
});

await test('one approval takes back a rule and withdraws its cases', async () => {
  await county.publish(['registry.household', 'household/H1012', { members_n: 13 }]);
  const text = 'rules:\n  - {rule: thirteen, label: 十三口之家, when: hh.members_n == 13, level: orange}\n';
  assert.equal(await agree(await propose({ local: { text, version: (await all()).local_file.version } })), 200);
  await until('it has a case', () => county.caseOf('H1012'));
  const number = county.caseOf('H1012');
  const page = await visit(county, 'county', '/workbench#tune', { width: 1440 });
  await tap(page, '撤回最近这一次');
  await page.locator('[name=word]').fill('写错了');
  await page.locator('[name=word]').press('Enter');
  await sees(page, '撤销申请');
  const deputy = await visit(county, 'deputy', '/workbench#tune', { width: 1440 });
  await sees(deputy, /十三口之家[^]*1件橙色、红色个案一并撤销/);
  await tap(deputy, '看影响哪些户');
  await sees(deputy, '提请撤销');
  await inspect(deputy, 'tune-rollback', [1440]);
  await tap(deputy, '同意，马上生效');
  await until('it is closed', () => county.stateOf(number) === 'closed');
  await Promise.all([page.close(), deputy.close()]);
});

await test('a change voids only the proposals about the same number, and their author is told', async () => {
  const [other, same, chosen] = [await propose({ params: { fault_days: '9' } }), await propose(line('14')), await propose(line('13'))];
  const { voided_proposals } = await previewed(second, { changes: JSON.stringify(line('13')) });
  assert.deepEqual(voided_proposals.map(p => p.review), [same.review]);
  assert.equal(await agree(chosen), 200);
  assert.deepEqual(await states(3), ['approved', 'obsolete', 'waiting']);
  const returned = (await county.ask(first, '/api/v1/review/list?returned=true')).json.items;
  assert.ok(returned.some(item => item.review === same.review));
  inFolder('water_days', 8);
  const overtaken = await propose({ params: { water_days: '6' } });
  assert.match(await county.tool('rules', 'preview'), /因此作废的提议[^]*断水/);
  assert.match(await county.tool('rules', 'reload'), RegExp(`${overtaken.review} 号.*作废`));
  assert.equal(await agree(other), 200);
  assert.deepEqual([await valueOf('fault_days'), await valueOf('yellow_line'), await valueOf('water_days')], ['9', '13', '8']);
});

await test('lines in the wrong order are named, also if two proposals cross them', async () => {
  for (const params of [{ yellow_line: '70' }, { 'orange_line@2099-01-01': '11' }])
    assert.match((await previewed(first, { changes: JSON.stringify({ params }) })).detail, /橙色预警线.*黄色预警线.*填反了/);
  const [poor, others] = [await propose({ params: { loss_line_poor: '9000' } }), await propose({ params: { loss_line_other: '8000' } })];
  assert.equal(await agree(poor), 200);
  assert.match((await post(second, 'approve', others)).text, /填反了/);
});

await test("a standard is an example or unset until two people make it the county's own", async () => {
  await county.publish(county.bill(1020, 7000));
  const reason = rule => county.tool('explain', 'H1020', '--rule', rule);
  assert.match(await reason('dibao_margin'), /暂按示例，不是本县的数：低保标准、低保边缘的倍数、低保核算收入时扣减多少医疗费）/);
  assert.match(await reason('medical_aid'), /起付线还没有设定/);
  const page = await visit(county, 'county', '/workbench#tune?rule=medical_aid', { width: 1440 });
  await tap(page.locator('.param', { hasText: '低保边缘的倍数' }), '本县就是这个数');
  await page.getByLabel('医疗救助起付线').fill('3000');
  await sees(page, '低保边缘的倍数：1.5 → 1.5倍；医疗救助起付线：未设定 → 3000元');
  await inspect(page, 'tune-examples', [1440]);
  await browser.close();
  const proposal = await propose({ params: { margin_ratio: '1.5', medical_aid_line: '3000' } });
  assert.equal(await valueOf('medical_aid_line'), 'unset');
  assert.equal(await agree(proposal), 200);
  await county.stop();
  await county.start();
  assert.match(await reason('dibao_margin'), /不是本县的数：低保标准、低保核算收入时扣减多少医疗费）/);
  assert.match(await reason('medical_aid'), /起付线3000元/);
});

await test("a municipality's screen has another county's numbers, and keeps them when that is gone", async () => {
  const passOf = async c => (await c.ask(await c.login('county'), '/api/v1/token/create', { allow: 'screen show', area: COUNTY })).json.link.split('#')[1];
  const other = await new County().open();
  await other.collapse('H1000');
  county.write('other', `http://127.0.0.1:${other.port}/screen#${await passOf(other)}\n`);
  county.edit('shouwang.yaml', 'reply_to', 'county_files: [other], reply_to');
  await county.stop();
  await county.start();
  const screen = { headers: { authorization: `Bearer ${await passOf(county)}` } };
  const theirs = async () => (await county.ask(screen, '/api/v1/screen/show')).json.counties[0];
  await until('its numbers', async () => (await theirs()).text);
  await other.stop();
  await until('its silence', async () => (await theirs()).is_silent);
  assert.equal(JSON.parse((await theirs()).text).area_totals[0].highest_count, 1);
});

await test('the history writes a ratio as a bare number', async () => {
  assert.equal(await agree(await propose({ params: { product_share: '0.6' } })), 200);
  assert.match((await county.ask(first, '/api/v1/tuning/show')).text, /靠它吃饭","formerly":\{"text":"[\d.]+"\},"stated":\{"text":"0\.6"/);
});

await test('a proposal holds for a week', async () => {
  const proposal = await propose({ params: { water_days: '5' } });
  for (const days of [4, 4]) {
    county.pass(days * 86400);
    await county.tool('clock', 'confirm', '--yes');
  }
  assert.equal(await agree(proposal, await county.login('deputy')), 409);
});

await done(county);
