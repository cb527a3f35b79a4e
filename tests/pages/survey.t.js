// Tests a survey round: the county starts it, a cadre records a visit, and the result shows it.
import assert from 'node:assert/strict';
import { browser, inspect, sees, tap, visit } from './browser.js';
import { County } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 100 });
const desk = await visit(county, 'county', '/workbench#tasks', { width: 1440 });

await test('county: start a round', async () => {
  await tap(desk, '开始集中排查，看历次排查');
  await sees(desk, '还没有排查过');
  await desk.locator('[name=area]').selectOption({ index: 1 });
  await tap(desk, '开始排查');
  await sees(desk, '清岭县正在集中排查');
  await sees(desk, /^集中排查 \d+$/);
  await inspect(desk, 'surveys', [1440]);
});

await test('county: a second round is refused, and no department is blamed for that', async () => {
  await desk.reload();
  await sees(desk, '下一页');
  assert.ok((await desk.getByText('开始集中排查，看历次排查').boundingBox()).y < 600, 'a full page of tasks does not hide the surveys');
  await tap(desk, '开始集中排查，看历次排查');
  await desk.locator('[name=area]').selectOption({ label: '大溪镇' });
  await tap(desk, '开始排查');
  await sees(desk, /清岭县的排查到.*才结束/);
  assert.equal(county.sql("select count(*) from rejected where feed <> ''"), '0');
});

await test('cadre: record a visit from the list of work', async () => {
  const phone = await visit(county, 'cadre', '/my');
  await sees(phone, '集中排查，还没去的');
  await inspect(phone, 'survey-sample', [360]);
  await phone.getByRole('link', { name: /请入户看看有没有困难/ }).first().click();
  await tap(phone, '去过了');
  await inspect(phone, 'survey-visit', [360]);
  await tap(phone, '家里没人');
  await tap(phone, '记下这次走访');
  await sees(phone, '县里已收到');
  await phone.goto('/my');
  await phone.getByRole('link', { name: /请入户看看有没有困难/ }).nth(1).click();
  await tap(phone, '去过了');
  await tap(phone, '有困难');
  await tap(phone, '记下这次走访');
  await sees(phone, '县里已收到');
});

await test('cadre: one tap leads past the cases to the sample, and a denied case is no longer urgent', async () => {
  const denied = await county.collapse('H1057');
  for (const household of ['H1021', 'H1022', 'H1023', 'H1024']) await county.collapse(household);
  await county.tool('case', 'act', denied, 'not_true', '--by', 'cadre', '--reason', '房子没有塌');
  const phone = await visit(county, 'cadre', '/my');
  assert.match(await phone.locator(`details a[href="/c/${denied}"]`).first().textContent(), /无风险待复核/);
  await inspect(phone, 'survey-below-cases', [360]);
  await tap(phone, '集中排查');
  await phone.waitForFunction(() => document.querySelector('#survey').getBoundingClientRect().top < 200);
});

await test('county: the progress has both calls by township and village, and no conclusion is drawn', async () => {
  const waiting = Number((await county.tool('survey', 'sample', '--format', 'json', (await desk.getByText('看各村进度').getAttribute('href')).slice(8))).match(/"total": ?(\d+)/)[1]);
  await desk.reload();
  await sees(desk, RegExp(`^集中排查 ${waiting}$`));
  await tap(desk, '看各村进度');
  await sees(desk, '1户事先没有预警。未预警比例：户数太少，不能下结论');
  await inspect(desk, 'survey', [360, 1440]);
  for (const place of ['大溪镇', '石桥村', '合计']) await desk.getByRole('row', { name: RegExp(`^${place} \\d+ 1 1 \\d+ 1$`) }).waitFor();
  const [all] = await Promise.all([desk.waitForResponse(/survey\/sample.*all=true/), tap(desk, '全部抽中的')]);
  assert.equal(`${(await all.json()).total}`, await desk.locator('.figure b').first().innerText());
  await desk.getByRole('link', { name: '石桥村', exact: true }).click();
  await sees(desk, /\d 家里没人/);
});

await test('county: end the round early, and then cancel it', async () => {
  await desk.getByText('提前结束').click();
  await tap(desk, '改为今天截止');
  await sees(desk, /(\d{4}-\d\d-\d\d)至\1/);
  await tap(desk, '取消这次排查');
  await sees(desk, '下面是取消以前的记录');
  assert.doesNotMatch(await (await visit(county, 'cadre', '/my')).innerText('main'), /集中排查/);
});

await browser.close();
await done(county);
