// Tests the terms of 2026: recorded rigid costs, the categories of assistance, the sorting of
// formerly registered households, and the county's name for monitored households.
import assert from 'node:assert/strict';
import { browser, complaints, inspect, sees, settled, tap, visit } from './browser.js';
import { COUNTY, County, VILLAGE } from './county.js';
import { done, test } from './tap.js';

const OLD = /.{0,20}监测(对象|户).{0,20}/, NEW = '防止返贫致贫对象';
const county = await new County().open({ households: 200 });
const facts = (n, data) => ['registry.household', `household/H${n}`, data];
const json = async (...command) => JSON.parse(await county.tool(...command, '--format', 'json'));
await county.publish(facts(1000, { monitored: true, kind: 'unstable', income_12m: 40000 }), county.bill(1000, 9000),
  ['medical.refund', 'household/H1000', { person: 'P1000', payer: 'relief', amount: 2000 }],
  ['spend.record', 'household/H1000', { kind: 'rigid', amount: 1000 }],
  ['spend.record', 'household/H1000', { kind: 'food', amount: 500 }],
  ['work.lost', 'household/H1000', { person: 'P1000', reason: 'cut' }],
  ['dibao.listed', 'household/H1000', {}], ['expense.listed', 'household/H1000', { person: 'P1000', since: '2026-03-01' }]);
const N = await county.collapse('H1000');
const page = await visit(county, 'county', '/workbench#household/H1000', { width: 1440 });

await test('forms have recorded costs without estimates, and assistance with its dates', async () => {
  const form = await county.tool('form', 'fill', N, 'check');
  assert.match(form, /人均刚性支出\W+2000元.*刚性支出8000元，监测线未设定/s);
  assert.match(form, /低保对象（2026年11月18日在册）；刚性支出困难家庭（2026年3月1日认定）/);
  assert.equal((await json('household', 'show', 'H1000')).means.income.net_income, 8000);
  await sees(page, '刚性支出困难家庭2026-03-01认定');
  await page.goto('/h/H1000');
  await tap(page, '全家的收支和积蓄');
  await sees(page, '有记录的刚性支出8000元');
  await sees(page, '低保对象2026-11-18在册');
  await inspect(page, 'assistance', [360]);
});

await test('former households are ranked by income without transfers, and a visitor decides', async () => {
  const family = (n, data) => facts(n, { area: VILLAGE, name: `王${n}`, kind: 'out', members_n: 2, income_12m: 30000, ...data });
  await county.publish(family(3001, { transfers_12m: 12600 }), family(3002, { transfers_12m: 12602 }),
    family(3003, {}), ['aid.paid', 'household/H3003', { amount: 2000 }], family(3004, { income_12m: 17000 }),
    family(3005, { kind: 'none', transfers_12m: 30000 }), family(3006, { kind: 'unstable', lifted: true, transfers_12m: 30000 }));
  const { items } = await json('income', 'list', '--former', '--area', VILLAGE, '--limit', '100');
  assert.deepEqual(items.filter(h => h.household.id > 'H3').map(h => [h.household.id, h.per_head_without_transfers, h.help_need.name]),
    [['H3006', 0, 'continues'], ['H3002', 8699, 'continues'], ['H3001', 8700, 'ends'], ['H3003', 14000, 'unknown'], ['H3004', undefined, 'continues']]);
  const unowned = () => county.tool('household', 'list', '--unowned', '--limit', '1000');
  assert.match(await unowned(), /H3002/);
  await page.goto('/workbench#incomes');
  await tap(page, '脱贫户分类');
  const row = page.getByRole('row').filter({ hasText: '王3002' });
  await sees(row, '建议：继续帮扶');
  await inspect(page, 'former', [360, 1440]);
  await tap(row, '不再继续');
  await sees(row, '已定：不再继续帮扶');
  assert.doesNotMatch(await unowned(), /H3002/);
  assert.match(await unowned(), /H3001/, 'a suggestion decides nothing');
});

await test('after a change of the term, no page has the old one', async () => {
  await assert.rejects(county.tool('setting', 'set', 'term', '贫困户'), RegExp(NEW));
  const reopen = term => page.getByText(`现在叫“${term}”`).waitFor({ state: 'attached' }).then(() => tap(page, '对象称谓')); // the page reloads
  await page.goto('/workbench#settings');
  await tap(page, '对象称谓');
  await tap(page, '改叫“监测对象”');
  await reopen('监测对象');
  await tap(page, `改叫“${NEW}”`);
  await reopen(NEW);
  await inspect(page, 'term', [360, 1440]);
  await page.goto('/workbench#settings?name=form.application');
  assert.match(await page.getByRole('textbox', { name: /^模板/ }).inputValue(), OLD, 'a template keeps its source');
  const seen = new Set(['#household/H1000', `#case/${N}`]);
  for (const hash of seen) {
    await page.goto(`/workbench${hash}`);
    await settled(page);
    const kept = { '#national': '监测对象类别：' }[hash] || '';
    assert.doesNotMatch((await page.innerText('body')).replaceAll(kept, ''), OLD, hash);
    for (const href of await page.$$eval('nav a[href^="#"]', all => all.map(a => a.hash))) seen.add(href);
  }
  assert.ok(seen.has('#report') && seen.has('#tune'));
  const { link } = (await county.ask(await county.login('county'), '/api/v1/token/create', { allow: 'screen show', area: COUNTY })).json;
  await page.goto(`/screen#${link.split('#')[1]}`);
  await sees(page, `${NEW}分类`);
  assert.doesNotMatch(await page.innerText('body'), OLD);
});

await test('nor have phone pages, forms and reports, also after a restart', async () => {
  await county.stop();
  await county.start();
  const cadre = await county.login('cadre');
  await county.ask(cadre, '/h/H1050', { note: '想当监测对象' });
  assert.match((await county.ask(cadre, '/events/H1050')).text, RegExp(NEW));
  for (const path of ['/my', '/households', '/h/H1000', `/c/${N}`, ...['application', 'review', 'approval', 'file'].map(f => `/form/${N}/${f}`)])
    assert.doesNotMatch((await county.ask(cadre, path)).text, OLD, path);
  assert.match(await county.tool('form', 'fill', N, 'application'), RegExp(`^\\s*${NEW}申请表`));
  for (const format of ['table', 'csv']) {
    const report = await county.tool('report', 'month', '--format', format);
    assert.ok(report.includes(NEW));
    assert.doesNotMatch(report, OLD);
  }
  assert.match(await county.tool('household', 'export', '--format', 'csv'), /监测对象类别/);
  assert.deepEqual(complaints, []);
});

await browser.close();
await done(county);
