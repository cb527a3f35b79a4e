// Follows one family from the QR code on its village's poster to the outcome message, through help, to
// the exit from monitoring and the follow-up checks. Everybody uses the pages, on the shipped rules.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { complaints, inspect, sees, tap, unfold, visit } from './browser.js';
import { County, VILLAGE, build, phoneOf, until } from './county.js';
import { done, test } from './tap.js';

const FAMILY = '13900139001', NEPHEW = '13900139002', CALLER = '13900139003', HEAD = '张永生', HOUSEHOLD = 'H1006';
const county = await new County().open({ households: 100 });
const textsTo = phone => county.texts.filter(t => t.to.endsWith(phone)).map(t => t.text);
const gets = (phone, pattern) => until(`${pattern} to ${phone}`, () => textsTo(phone).map(text => text.match(pattern)).find(Boolean));
let link, receipt, N;

// Opens a page for one step, because logins do not last as long as a case.
async function as(who, url, step) {
  const page = await visit(county, who, url, { width: url.startsWith('/workbench') ? 1440 : 360 });
  await step(page).finally(() => page.context().close());
}

const reaches = state => until(state, () => county.stateOf(N) === state);

async function passDays(days) {
  county.pass(days * 86400);
  await county.tool('clock', 'confirm', '--yes').catch(() => 'only a long jump needs it');
  await county.publish(county.bill(1001, 10)); // acknowledged once the daemon has caught up
}

// Taps a button on the case's phone page, fills in the form behind it, and waits for the next state.
const answer = (who, button, state, fields) => as(who, `/c/${N}`, async page => {
  await unfold(page);
  await tap(page.locator('#acts'), button);
  const form = page.locator(':target form, form:target').last();
  for (const [name, value] of Object.entries(fields || {})) {
    const field = form.locator(`[name="${name}"]`).first();
    const type = await field.evaluate(e => e.type);
    await (type === 'radio' ? tap(form, value) : type === 'select-one' ? field.selectOption(value) : field.fill(value));
  }
  if (fields) await form.locator('button.primary').click();
  await sees(page, '县里已收到');
  assert.equal(county.stateOf(N), state);
});

async function fillIn(page, phone) {
  await page.getByLabel('户主姓名').fill(HEAD);
  await page.getByLabel('哪方面的困难').selectOption({ label: '因病' });
  await page.getByLabel('什么情况').fill('三组的，老伴住院花了五万');
  await page.getByLabel('手机号').fill(phone);
  await tap(page, '提交申报');
}

await test('each village has a poster on one A4 page, whose QR code a scanner reads', () => as('county', '/workbench#posters', async page => {
  await sees(page, '扫码就能报');
  await sees(page, '这是本机或内网的网址');
  await page.locator('.poster > p').first().evaluate(place => { place.textContent = '科克亚尔柯尔克孜族乡库木艾日克村'; });
  const pdf = await page.pdf({ path: `${build}/pages/posters.pdf`, format: 'A4', margin: { top: '1cm', bottom: '1cm', left: '1cm', right: '1cm' } });
  assert.equal(String(pdf).match(/\/Type \/Page\b/g).length, await page.locator('.poster').count());
  await page.locator('.poster', { hasText: '大溪镇石桥村' }).screenshot({ path: `${build}/pages/poster.png` });
  link = String(execFileSync('zbarimg', ['--quiet', '--raw', '--nodbus', `${build}/pages/poster.png`])).trim();
  assert.equal(link, `${county.address}/apply?village=${VILLAGE}`);
}));

await test('the family applies in six fields, corrects a slip, enters the code and gets a receipt', () => as(null, link, async page => {
  assert.equal(await page.locator('input:visible, select, textarea').count(), 6);
  await inspect(page, 'apply', [360]);
  await fillIn(page, FAMILY.slice(1));
  await sees(page, '手机号是11位数字');
  await page.getByLabel('手机号').fill(FAMILY);
  await tap(page, '提交申报');
  await page.getByLabel('验证码').fill((await gets(FAMILY, /验证码(\d{6})/))[1]);
  await inspect(page, 'apply-code', [360]);
  await tap(page, '确认手机号');
  await sees(page, '手机号已确认');
  receipt = new URL(page.url()).pathname;
  await inspect(page, 'apply-receipt', [360]);
  await gets(FAMILY, /1号申报，已收到/);
}));

await test('a nephew applies for it too, without JavaScript and without the code', async () => {
  const page = await visit(county, null, link, { javaScriptEnabled: false });
  await page.getByLabel('替别人').check();
  await fillIn(page, NEPHEW);
  await sees(page, '申报号 2');
  await page.context().close();
  assert.equal(county.caseOf(HOUSEHOLD), '');
});

await test('the township picks the family from its namesakes, accepts both, and the cadre is sent', () => as('town', '/workbench', async page => {
  const accept = async number => {
    await tap(page, '查找是哪户');
    await tap(page.locator('tr', { hasText: HOUSEHOLD.slice(-4) }), '就是这户，受理');
    await sees(page, `${number}号申报已受理`);
  };
  await tap(page, '农户申报 1');
  await sees(page, '老伴住院');
  await inspect(page, 'applications', [360, 1440]);
  const news = () => county.sql(`select count(*) from message where number = ${N} and kind = 'cause'`);
  await accept(1);
  N = county.caseOf(HOUSEHOLD);
  await gets(phoneOf('cadre'), new RegExp(`自己申报困难.*回“${N}`));
  assert.equal(news(), '0');
  await tap(page, '未验证手机（1）');
  await sees(page, NEPHEW);
  await accept(2);
  assert.deepEqual([county.caseOf(HOUSEHOLD), news()], [N, '2'], 'the second one is news for the cadre and the team');
  assert.match(await county.tool('form', 'fill', N, 'application'), /申请理由.*老伴住院/);
}));

await test('the visit finds out which phone is the family\'s', () => as('cadre', `/c/${N}`, async page => {
  await inspect(page, 'applicant', [360]);
  await tap(page.locator('section', { hasText: FAMILY }), '是他家的');
  assert.ok(await page.locator('#acts').isVisible(), 'the case can still be answered, even offline');
  await tap(page, '看最新情况');
  await sees(page, '是这户的手机');
}));

await test('the family enters monitoring by every step, and only its own phone gets the outcome', async () => {
  await answer('cadre', '去过了', 'visited', { verdict: '需帮扶' });
  await answer('cadre', '申请纳入监测', 'consent', { reason: '看病花光了积蓄' });
  await as('cadre', `/form/${N}/application`, page => sees(page, '老伴住院花了五万'));
  await answer('cadre', '户主已签字授权', 'checking');
  await answer('town', '比对过了，符合条件', 'review', { 'fact.car': '无' });
  assert.match(await county.tool('form', 'fill', N, 'check'), /有小汽车：不详.*小汽车无，城镇住房未查/s, 'the register before the check, and the results');
  assert.match(await county.tool('household', 'show', HOUSEHOLD), /有小汽车\W*否/);
  await answer('team', '评议通过，今天公示', 'notice');
  for (const form of ['application', 'check', 'approval']) {
    assert.match(await county.tool('form', 'fill', N, form), new RegExp(`联系电话.*${FAMILY}[^]*困难类型.*病`));
  }
  assert.doesNotMatch(await county.tool('form', 'fill', N, 'notice'), /1\d{10}|病|住院/);
  await passDays(6);
  await answer('town', '同意', 'decision');
  assert.equal(textsTo(FAMILY).length, 2, 'only the code and the receipt so far');
  await answer('county', '同意', 'admitted', { category: '突发严重困难户' });
  await passDays(1);
  await gets(FAMILY, /1号申报已纳入防止返贫致贫对象，原因：.+有异议/);
  await gets(NEPHEW, /2号申报，已办理/);
  assert.doesNotMatch((await county.ask({}, receipt)).text, /纳入|张永生|没有这一页/);
});

await test('it is helped, and leaves monitoring after half a year and the whole chain', async () => {
  await answer('cadre', '落实了一项帮扶', 'monitoring', { measure: '医疗救助', amount: '12000' });
  await assert.rejects(county.tool('case', 'act', N, 'proposed', '--by', 'cadre', '--reason', '好了'), /监测期未满/);
  await county.publish(['registry.household', `household/${HOUSEHOLD}`, { labor_n: 1, unsafe_house: false, safe_water: true, income_stable: true, others_dropout: false, others_uninsured: false }],
    ['registry.person', 'person/P1006', { household: HOUSEHOLD, insured: 'paid' }]);
  await passDays(183);
  await answer('cadre', '困难过去了，提出解除', 'exit_review', { reason: '已康复，收入稳定' });
  await answer('team', '评议通过，今天公示', 'exit_notice');
  await passDays(6);
  await answer('town', '同意', 'exit_decision');
  await answer('county', '同意', 'cleared');
  await passDays(1);
  await gets(FAMILY, /已认定风险消除.+有异议/);
});

await test('three follow-up checks close the case', async () => {
  for (const [days, state] of [[30, 'cleared'], [60, 'cleared'], [90, 'closed']]) {
    await passDays(days);
    await reaches('recheck');
    await answer('cadre', '看过了：稳定', state, { 'fact.satisfaction': '基本满意' });
  }
  await passDays(1);
  assert.deepEqual([textsTo(FAMILY).length, textsTo(NEPHEW).length], [4, 2]);
  await as(null, receipt, async page => {
    await sees(page, '已办理');
    assert.doesNotMatch(await page.content(), /纳入|消除|张永生/);
  });
  await as('town', `/workbench#case/${N}`, async page => {
    await sees(page, '受理1号申报');
    const dateOf = async step => (await page.getByLabel('办理经过').locator('li', { hasText: step }).last().innerText()).match(/\d{4}-\d\d-\d\d/)[0];
    const steps = ['产生预警', '经核查需帮扶', '县级审定：同意', '落实措施', '消除审定：同意', '回头看：'];
    assert.deepEqual(await page.locator('.stages .completed small').allInnerTexts(), await Promise.all(steps.map(dateOf)), 'each stage has the date of its step');
    await inspect(page, 'family', [1440]);
  });
});

await test('a call for help by SMS is answered, and the clerk can call back', async () => {
  await county.reply(CALLER, '我是白坝村三组的黄大山，老伴住院花了五万，想申请救助');
  await gets(CALLER, /会给这个号码回电话/);
  await as('county', '/workbench#todo', async page => assert.equal(await page.getByRole('link', { name: CALLER }).getAttribute('href'), `tel:${CALLER}`));
});

await test('the township sets nonsense aside, and accepts a family without a phone in one click', async () => {
  for (const name of ['乱填一', '张长贵', HEAD, '乱填二']) await county.ask({}, '/apply', { village: VILLAGE, name, kind: 'other' });
  await as('town', '/workbench#applications?state=unconfirmed', async page => {
    await tap(page, '有人大量乱填？');
    await inspect(page, 'unconfirmed', [768, 1440]);
    await tap(page, '搁置对不上名册的');
    await page.getByLabel('原因').fill('乱填');
    await tap(page, '搁置对不上名册的');
    await sees(page, '未验证手机（2）'); // a name that two households share is not nonsense
    await tap(page, '受理');
    await sees(page, '号申报已受理');
    await tap(page, '已受理');
    await sees(page, FAMILY);
    await inspect(page, 'accepted', [1440]);
    await page.getByLabel('申报号').fill('3');
    await tap(page, '查找');
    await sees(page.locator('tr', { hasText: '乱填一' }), '已搁置');
  });
});

await test('the county erases an applicant who is in no household', () => as('county', '/workbench#applications?state=dismissed', async page => {
  const row = page.locator('tr', { hasText: '乱填一' });
  await tap(row, '删除个人信息');
  await row.getByLabel('理由').fill('本人要求');
  await inspect(page, 'erase', [1440]);
  await tap(row, '删除个人信息');
  await sees(page, '3号申报已删除');
  await row.waitFor({ state: 'detached' });
  await sees(page, '乱填二');
}));

await test('the browser reported no error', async () => assert.deepEqual(complaints, []));
await done(county, /.*the clock is more than a week ahead.*/g);
