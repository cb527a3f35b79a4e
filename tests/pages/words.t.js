// Errors reach a page in the office's words, and the watcher of all page tests notices any that do not.
import assert from 'node:assert/strict';
import { browser, sees, tap, visit } from './browser.js';
import { County, VILLAGE, until } from './county.js';
import { done, test } from './tap.js';
import { codeWords } from './words.js';

const county = await new County().open({ households: 50 });
const page = await visit(county, 'county', '/workbench#todo', { width: 1440 });
const N = await county.collapse('H1001');
const as = { county: await county.login('county'), stranger: await county.login('stranger') };
const errorOf = async (who, path, args, language = 'zh-CN') => (await county.ask(as[who], `/api/v1/${path}`, args, { 'accept-language': language })).json.detail;

await test('the watcher notices each kind of code word, even if it is gone at once', async () => {
  const samples = ['yellow_line：太大', 'until：不对', '缺少 amount', 'case/7 不存在', '{{place}}的', '可能是 abcdefghijkl'];
  await sees(page, '您好');
  for (const text of samples) {
    await page.evaluate(async words => {
      const notice = document.querySelector('.notice').appendChild(new Text(words));
      await Promise.resolve();
      notice.remove();
    }, text);
  }
  await until('the reports', () => codeWords.size === samples.length, 20);
  codeWords.clear();
});

await test('arguments, parameters, subjects and namesakes are worded for a person', async () => {
  await county.publish(...['13900139051', '13900139052'].map((phone, i) => ['registry.cadre', `cadre/twin${i}`, { name: '马双', phone }]));
  const errors = [
    await errorOf('county', 'household/restore', { household: 'H1001' }),
    await errorOf('county', 'case/withdraw', { days: 'x', reason: '导错了' }),
    await errorOf('county', 'case/act', { case: N, act: 'pause', until: '2030-01-01', reason: '住院' }),
    await errorOf('county', 'rules/preview', { changes: JSON.stringify({ params: { income_line: '-5' } }) }),
    await errorOf('county', 'household/assign', { household: 'H1001', cadre: '马双' }),
    await errorOf('stranger', `case/show?case=${N}`),
    await errorOf('stranger', `case/list?area=${VILLAGE}`),
  ];
  assert.deepEqual(errors.filter(text => !text || /[a-z]{3}/.test(text)), []);
  assert.match(errors.join(), RegExp(`原因.*监测线.*有2位干部都叫马双.*手机号.*编号${N}`, 's'));
  assert.match(await errorOf('county', 'household/restore', { household: 'H1001' }, 'en'), /^reason/);
});

await test("a wording that is refused quotes its placeholders as the page shows them", async () => {
  await page.goto('/workbench#settings?name=text.visit1');
  await page.getByLabel('写法').fill('请入户');
  await tap(page, '保存并启用');
  await sees(page.getByRole('alert'), '{{');
});

await test('a rule needs a name of its own', async () => {
  const { rules: [{ label }] } = (await county.ask(as.county, '/api/v1/workbench/session')).json;
  const { form_choices: choices } = (await county.ask(as.county, '/api/v1/tuning/choices')).json;
  const record = choices.find(c => c.form_field === 'record' && c.is_truth).name;
  const errorsOf = async name => JSON.stringify((await county.ask(as.county, '/api/v1/tuning/check', { form: JSON.stringify({ label: name, record, level: 'yellow' }) })).json.diagnostics.filter(d => d.is_error));
  assert.match(await errorsOf(`${label} `), RegExp(label));
  assert.notEqual(await errorsOf('　 '), '[]');
  assert.equal(await errorsOf('本县的新规则'), '[]');
});

await browser.close();
await done(county);
