// Tests editing the county's rule file in the browser, and that edits there and on disk never overwrite each other.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { browser, complaints, inspect, sees, tap, visit } from './browser.js';
import { County, phoneOf, until } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 100 });
const logIn = async () => [await county.login('county'), await county.login('deputy')];
let [first, second] = await logIn();
const api = (who, path, args) => county.ask(who, `/api/v1/${path}`, args);
const all = async () => (await api(first, 'tuning/show')).json;
const inForce = async () => (await all()).local_file.text;
const newest = async () => (await api(first, 'review/list?kind=tuning&all=true&sort=new')).json.items[0];
const edit = async text => JSON.stringify({ local: { text, version: (await all()).local_file.version } });
const ruleFile = (name, when = 'edu.dropout.within(days(30)).count() >= 3', more = '') =>
  `rules:\n  - {rule: ${name}, label: 自定${name.length}, category: school, sms: 辍学, when: '${when}', level: yellow, message: 辍学${more}}\n`;
const reload = () => county.tool('rules', 'reload');

async function propose(changes) {
  const { seal, household_effect, detail } = (await api(first, 'rules/preview', { changes })).json;
  assert.ok(seal, detail);
  assert.equal((await api(first, 'tuning/propose', { changes, seal, concerned: household_effect.changed_count, reason: '试' })).status, 200);
  return { review: (await newest()).review };
}
const agree = async (proposal, who = second) => (await api(who, 'review/approve', proposal)).status;
const publish = async changes => assert.equal(await agree(await propose(changes)), 200);

async function say(page, button, words) {
  await tap(page, button);
  await page.locator('[name=word]').fill(words);
  await page.locator('[name=word]').press('Enter');
}

// Selects the last `old` in the editor, and types over it.
async function retype(page, old, text) {
  await page.locator('.CodeMirror').evaluate(({ CodeMirror: editor }, old) => {
    const at = editor.getValue().lastIndexOf(old);
    editor.focus();
    editor.setSelection(editor.posFromIndex(at), editor.posFromIndex(at + old.length));
  }, old);
  await page.keyboard.insertText(text);
}

const page = await visit(county, 'county', '/workbench#tune', { width: 1440 });
const deputy = await visit(county, 'deputy', null, { width: 1440 });
const shipped = await inForce();
const textsToCadre = () => county.texts.filter(t => t.to.includes(phoneOf('cadre')) && t.text.includes('张德福'));

await test('a supervisor types a rule, corrects it, and previews it', async () => {
  for (const [n, yuan] of [[1000, 4000], [1001, 3999]]) await county.publish(['registry.household', `household/H${n}`, { income_12m: 200000 }], county.bill(n, yuan));
  await tap(page, '编辑原文');
  await retype(page, '', `rules:
  - rule: local_bills
    label: 看病花钱多
    sms: 看病花钱多
    let: {paid: medical.bill.this_year().sum(self_paid)}
    when: hh.kind == "out" && piad >= 4000
    level: orange
    tests:
      - name: 差一元不报
        household: {kind: out}
        events: [{on: 2024-03-01, medical.bill: {person: 张三, self_paid: 4999}}]
        expect: {2024-03-01: off}
`);
  const wrong = page.locator('.CodeMirror-code > div', { hasText: 'piad >= 4000' });
  await sees(wrong.locator('.diagnostic'), /错误：.*piad.*是不是.*paid/);
  await sees(page, '处错误');
  await inspect(page, 'editor-error', [360, 1440]);
  await retype(page, 'piad', 'paid');
  await sees(page.locator('.CodeMirror-code > div', { hasText: 'name: 差一元不报' }), '测试未通过');
  await tap(page, '测算：影响哪些户');
  await sees(page.getByRole('status'), '测试未通过');
  await retype(page, '4999', '3999');
  await sees(page.locator('.readback'), /不低于橙色[^]*已脱贫户.*4000/);
  await page.reload();
  await sees(page, '检查通过');
  await tap(page, '测算：影响哪些户');
  await sees(page.getByLabel('哪些户'), /张德福/);
  assert.equal(await page.getByLabel('哪些户').getByText('李桂兰').count(), 0);
  await sees(page, '查实的困难户');
  await inspect(page, 'editor', [1440]);
});

await test('it alerts the cadre once a second person has approved it', async () => {
  await say(page, '提交审批', '县里的文件');
  await sees(page, '撤销申请');
  assert.deepEqual([await agree({ review: (await newest()).review }, first), await inForce(), textsToCadre()], [409, shipped, []]);
  await deputy.goto('/workbench#tune?view=rules');
  await sees(deputy.locator('.readback'), /不低于橙色[^]*已脱贫户.*4000/);
  await tap(deputy, '同意，马上生效');
  await sees(deputy, /规则“.*已脱贫户.*4000/);
  county.pass(600);
  [first, second] = await logIn(); // an approval needs a recent login
  await until('the text', () => textsToCadre().some(t => /橙色/.test(t.text) && /看病花钱多/.test(t.text)));
  await deputy.reload();
  await sees(deputy.locator('.rule').first(), '预警1次，入户0次，需帮扶0次');
});

await test('two people roll it back, and its case loses its level', async () => {
  const number = county.caseOf('H1000');
  await say(deputy, '撤回最近这一次', '文件作废了');
  await sees(deputy, '撤销申请');
  await page.reload();
  await tap(page, '看影响哪些户');
  await tap(page, '同意，马上生效');
  await until('it has no level', () => county.sql(`select level from cases where number = ${number}`) === 'none');
  assert.equal(await inForce(), shipped);
});

await test('a rule is switched off in the list, and on again', async () => {
  const isOn = async () => (await all()).tunable_rules.find(r => r.name === 'house_fire').is_enabled;
  for (const wanted of [false, true]) {
    await deputy.reload();
    await deputy.getByLabel('使用住房大火').setChecked(wanted);
    await tap(deputy, '测算：影响哪些户');
    await say(deputy, '提交审批', '试');
    await sees(deputy, '撤销申请');
    assert.deepEqual([await isOn(), await agree({ review: (await newest()).review }, first), await isOn()], [!wanted, 200, wanted]);
  }
});

await test('without CodeMirror there is a text area; a long draft is posted', async () => {
  await deputy.route('**/codemirror*', route => route.fulfill({ status: 404 }));
  await deputy.reload();
  await tap(deputy, '编辑原文');
  const area = deputy.locator('textarea.source');
  await area.fill(`# ${'说明'.repeat(1000)}\n${ruleFile('one', 'nothing')}`);
  await sees(deputy, /第3行 错误/);
  await area.fill(`# ${'说明'.repeat(1000)}\n${ruleFile('one')}`);
  await sees(deputy, '检查通过');
  await tap(deputy, '测算：影响哪些户');
  await sees(deputy, '查实的困难户');
});

await test("another supervisor's change is shown before a draft can replace it", async () => {
  const outdated = await edit(ruleFile('late'));
  await publish(await edit(ruleFile('other')));
  assert.match((await api(first, 'rules/preview', { changes: outdated })).json.detail, /别人/);
  await deputy.reload();
  await sees(deputy.locator('pre.source'), 'rule: other');
  assert.ok(await deputy.getByText('测算：影响哪些户').isDisabled());
  await tap(deputy, '对照过了，用我的草稿');
  await sees(deputy.locator('.readback'), /取消.*自定5/);
  assert.deepEqual(complaints, []);
  await browser.close();
});

await test('the text outlasts a reload and a crash; an edit on disk must have seen it', async () => {
  await reload();
  county.write('rules/local.yaml', ruleFile('on_disk'));
  await assert.rejects(reload(), /rules pull/);
  await county.stop('SIGKILL');
  await county.start();
  assert.equal(await inForce(), ruleFile('other'));
  const merged = () => `${county.exportedRules().trimEnd()}\n${ruleFile('on_disk').replace('rules:\n', '')}`;
  county.write('rules/local.yaml', merged());
  await publish(await edit(ruleFile('newer')));
  await assert.rejects(reload(), /rules pull/);
  county.write('rules/local.yaml', merged());
  await reload();
  assert.match(await inForce(), /rule: newer[^]*rule: on_disk/);
  assert.equal((await all()).local_file.is_edited, false);
});

await test('a proposal ends when the file changes while it waits', async () => {
  const proposal = await propose(await edit(ruleFile('waits')));
  county.write('rules/local.yaml', ruleFile('on_disk'));
  await reload();
  assert.deepEqual([await agree(proposal), (await newest()).state.name, await inForce()], [409, 'obsolete', ruleFile('on_disk')]);
});

await test('a folder needs no such file; a rule that is off can be deleted; the tool rolls back', async () => {
  fs.rmSync(`${county.work}/rules/local.yaml`);
  await reload();
  await publish(await edit(ruleFile('gone')));
  const { activation } = await all();
  await publish(JSON.stringify({ rules: { gone: false } }));
  await publish(await edit(ruleFile('stays')));
  assert.equal((await newest()).state.name, 'approved');
  await reload();
  await county.tool('rules', 'rollback', String(activation), '--by', '管理员', '--reason', '试');
  assert.equal(await inForce(), ruleFile('gone'));
});

await test('a hostile or huge rule is refused with a reason, and does not hold the loop', async () => {
  const loop = () => fs.readFileSync(`/proc/${county.daemon.pid}/schedstat`, 'utf8').split(' ')[0] / 1e6;
  const longTest = '{name: 长, events: [{on: 2020-01-01, edu.dropout: {person: 甲}}], expect: {2024-01-01: on}}';
  const nested = [...Array(12).keys()].reduce((inner, i) => `[1,2,3,4,5,6,7,8].all(x${i}, ${inner})`, 'edu.dropout.count() >= 0');
  const start = loop();
  await reload();
  const reloading = loop() - start;
  for (const [text, reason] of [
    [`# ${'x'.repeat(200000)}`, /最多/],
    [`rules: ${'['.repeat(15000)}`, /嵌套|太深/],
    ['a: &a [1, 1]\nb: [*a, *a]', /锚点/],
    [ruleFile('deep', `${'('.repeat(5000)}true${')'.repeat(5000)}`), /表达式超过/],
    [ruleFile('nested', nested), /最多嵌套/],
    [ruleFile('slow', undefined, `, tests: [${Array(300).fill(longTest)}]`), /算得太久/],
    [`# 说明\u2028${ruleFile('hidden').replace('\n ', '\u2028 ')}`, /U\+2028/],
    ['# 有事打13800138000', /手机号/],
    [ruleFile('house_fire', 'true', ', __proto__: 1'), /__proto__/],
  ]) {
    const changes = await edit(text), before = loop();
    const { status, json } = await api(first, 'rules/preview', { changes });
    const checked = (await api(first, 'tuning/check', { changes })).json;
    if (process.env.V) console.log('#', status, json.detail?.slice(0, 200), loop() - before, reloading);
    assert.equal(status, 422, text.slice(0, 40));
    assert.match(json.detail, reason);
    assert.ok(checked.diagnostics.some(d => d.is_error && reason.test(d.text)));
    assert.ok(loop() - before < reloading, 'the loop works less than for compiling the shipped rules');
    assert.equal((await api(first, 'tuning/propose', { changes, seal: 'x', reason: '试' })).status, 409);
  }
  assert.equal(await inForce(), ruleFile('gone'));
});

await done(county, /.*refused, the old ones stay.*都改过.*/g);
