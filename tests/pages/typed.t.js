// Tests that what a cadre types is checked, kept and counted once, with and without JavaScript.
import assert from 'node:assert/strict';
import { browser, cachingBrowser, complaints, inspect, sees, tap, visit } from './browser.js';
import { County, VILLAGE, build, phoneOf, until } from './county.js';
import { done, test } from './tap.js';

const DAY = 86400;
const county = await new County().open({ households: 20 });
const show = async id => JSON.parse(await county.tool('household', 'show', id, '--format', 'json'));
const visits = async id => (await show(id)).other_events.filter(e => e.event_type.name === 'visit.done');
const page = await visit(county, 'cadre');
const plain = await visit(county, 'cadre', null, { javaScriptEnabled: false, browser: await cachingBrowser(county) });
const stored = () => page.evaluate(() => JSON.parse(localStorage[document.body.dataset.token] || '[]'));
const field = (on, name) => on.locator(`:target [name="${name}"]`);

async function goOffline(url) {
  await page.context().setOffline(false);
  await page.goto('about:blank');
  await page.goto(url);
  await page.context().setOffline(true);
}
async function goOnline() {
  await page.context().setOffline(false);
  await until('the phone has sent all', async () => (await stored()).every(a => a.held));
}
const press = name => page.getByText(name).dispatchEvent('click');

await test('a fault opens its fold and stands beside its field, also offline', async () => {
  await county.collapse('H1000');
  await goOffline('/h/H1000#visit');
  const reasoned = await page.locator('[data-asks=note]').first().getAttribute('value');
  for (const [values, at, words] of [
    [{}, 'verdict', '还什么都没填'],
    [{ income: '9000.5' }, 'income', '整数'],
    [{ phone: '1590000123' }, 'phone', '11位'],
    [{ amount: '300' }, 'amount', '措施'],
    [{ measure: reasoned }, 'note', '要写理由'],
    [{ income: '7000', 'fact.transfers_12m': '7001' }, 'fact.transfers_12m', '不能比全家收入多'],
    [{ verdict: 'unreached', income: '99000' }, 'income', '没见到人']]) {
    await page.evaluate(typed => {
      const form = document.getElementById('visit');
      form.reset();
      for (const name in typed) form.elements[name].value = typed[name];
      form.querySelectorAll('details').forEach(fold => { fold.open = false; });
    }, values);
    await press('记下这次走访');
    await sees(page.locator(':is(label, fieldset)', { has: page.locator(`[name="${at}"]`) }), words);
  }
  await inspect(page, 'visit-fault', [360]);
  assert.deepEqual(await stored(), []);
});

await test('a second family is reported offline, and the notice names both', async () => {
  await goOffline('/report');
  for (const name of ['田老四', '向幺妹']) {
    await page.getByLabel('户主姓名').fill(name);
    await page.getByLabel('有什么困难').fill('房子裂了');
    await press('报给县里');
  }
  await sees(page, /已记在手机里2条.*田老四.*向幺妹/);
  await page.evaluate(() => scrollTo(0, 1e4));
  const [last, bar] = await Promise.all(['main > :last-of-type.caption', '#bar'].map(e => page.locator(e).boundingBox()));
  assert.ok(last.y + last.height <= bar.y, 'the notice covers nothing at the end of the page');
  await page.screenshot({ path: `${build}/pages/report-waiting-360.png` });
  await goOnline();
  assert.match(await county.tool('review', 'list'), /田老四[^]*向幺妹|向幺妹[^]*田老四/);
});

await test('offline, a family opens the sheet; the receipt lists each once, above a fresh list', async () => {
  const number = await county.collapse('H1010');
  await goOffline('/my');
  await page.locator(`a[href="/c/${number}"]`).first().click();
  await sees(page, '看不了这户的情况');
  assert.equal(await field(page, 'household').inputValue(), 'H1010');
  for (const values of [{ needy: 'unreached' }, { household: 'H1011', 'fact.transfers_12m': '50000' }, { household: 'H1010', needy: 'true' }]) {
    await page.evaluate(typed => {
      for (const name in typed) document.getElementById('visit').elements[name].value = typed[name];
    }, values);
    await press('记下这次走访');
  }
  await press('取消');
  await goOnline();
  await sees(page, '县里已收到3条。还有1条要你处理');
  await sees(page.locator('article', { hasText: `编号${number}` }), '属实待帮扶');
  const rows = await page.locator('#delivered div').allInnerTexts();
  assert.equal(rows.length, 2);
  assert.match(rows[0], /^[^\s：]+\s+走访，家里没人\s+走访，有困难\s+编号\d+现在是“属实待帮扶”/);
  assert.doesNotMatch(rows[1], /个月收入”没有记上/);
  await page.locator('#delivered').evaluate(e => e.scrollIntoView());
  await page.screenshot({ path: `${build}/pages/delivered-list-360.png` });
  await inspect(page, 'delivered', [360]);
});

await test('subsidies above the income on record are mended by giving the income', async () => {
  await page.locator('#held').getByLabel('个月收入').fill('62000');
  await tap(page, '改好了，送出');
  await until('the income', async () => (await show('H1011')).means.yearly_income === 62000);
  await until('nothing is kept', async () => !(await stored()).length);
  assert.equal((await visits('H1011')).length, 1);
});

await test('nobody is offered a call to themselves', async () => {
  await county.ask(await county.login('cadre'), '/h/H1012', { needy: 'true', note: '牛病死了' });
  await page.goto(`/c/${await until('the case', () => county.caseOf('H1012'))}`);
  await sees(page.locator('.card', { hasText: '反映的情况' }), '王建国');
  assert.doesNotMatch(await page.textContent('main'), /打给王建国/);
});

await test('a form that follows its own text message is not called a failure', async () => {
  for (const [id, seconds] of [['H1001', 5], ['H1002', 3600]]) {
    const number = await county.collapse(id);
    await goOffline(`/c/${number}#visit`);
    for (const name of ['需帮扶', '记下这次走访']) await tap(page, name);
    const text = decodeURI(await page.getByText('改发短信').getAttribute('href')).split('body=')[1];
    await county.reply('cadre', text);
    county.pass(seconds);
    await goOnline();
    await sees(page, '只算一次');
    assert.doesNotMatch(await page.innerText('main'), /没有记|没能/);
    assert.equal(county.stepsOf(number, 'cadre'), 'heard,needs_help');
  }
});

await test('a refused answer stays on the phone with its reason, until it is deleted', async () => {
  const number = await county.collapse('H1003');
  await goOffline(`/c/${number}`);
  for (const name of ['还没去，或办不了', '收到，我会去看']) await tap(page, name);
  await county.tool('case', 'act', number, 'needs_help', '--by', 'team');
  await goOnline();
  await page.goto('/my');
  await sees(page.locator('#held'), `还没记上：编号${number}`);
  await inspect(page, 'held-answer', [360]);
  await tap(page, '删掉这一条');
  assert.deepEqual(await stored(), []);
});

await test('the forms that a 4.0 page has stored are delivered, also two alike', async () => {
  await page.evaluate(([today, day]) => {
    const { token } = document.body.dataset;
    const body = `opened=${today}&household=H1004&needy=false&income=&note=&token=${token}&once=0123456789abcdef`;
    localStorage[token] = JSON.stringify([day, 0].map(age => (
      { at: Date.now() - 1000 * age, family: '杨长贵', stays: true, page: '/households', to: '/households', body, sms: null, says: '走访，没有困难' })));
  }, [county.today, DAY]);
  county.pass(2 * DAY);
  await page.reload();
  await goOnline();
  assert.equal((await visits('H1004')).length, 2);
});

await test('without JavaScript, back and submit counts once, and a new page twice', async () => {
  const number = await county.collapse('H1006');
  for (const [id, url] of [['H1005', '/h/H1005#visit'], ['H1006', `/c/${number}#visit`]]) {
    for (const count of [1, 2]) {
      await plain.goto('/me');
      await plain.goto(url);
      await tap(plain, '写几句备注');
      await field(plain, 'note').fill('一切照旧');
      await tap(plain, '记下这次走访');
      await sees(plain, '县里已收到');
      await plain.goBack();
      await tap(plain, '记下这次走访');
      await sees(plain, '县里已收到');
      assert.equal((await visits(id)).length, count, url);
    }
  }
});

await test('without JavaScript, what was typed survives a refusal and a new login', async () => {
  await plain.goto('/h/H1007#visit');
  for (const name of ['有困难', '收入、人口变了', '写几句备注']) await tap(plain, name);
  await field(plain, 'income').fill('8000.5');
  await field(plain, 'note').fill('屋顶"漏"雨');
  for (const name of ['收入、人口变了', '记下这次走访']) await tap(plain, name);
  await sees(plain.locator('label:has([name=income])'), '整数');
  await plain.screenshot({ path: `${build}/pages/unsent-360.png` });
  await plain.getByLabel('个月收入').fill('8000');
  await plain.context().clearCookies();
  await tap(plain, '再送一次');
  await plain.getByLabel('手机号').fill(phoneOf('cadre'));
  await tap(plain, '给我发验证码');
  await plain.getByLabel('验证码').fill(await county.codeFor('cadre'));
  await plain.keyboard.press('Enter');
  assert.equal(await plain.getByLabel('备注').inputValue(), '屋顶"漏"雨');
  await tap(plain, '再送一次');
  await sees(plain, '县里已收到');
  assert.deepEqual([(await show('H1007')).means.yearly_income, (await visits('H1007')).length], [8000, 1]);
});

await test('back and submit makes no second application', async () => {
  for (const [name, javaScriptEnabled] of [['覃有福', true], ['覃有禄', false]]) {
    const family = await visit(county, null, `/apply?village=${VILLAGE}`, { javaScriptEnabled });
    await family.getByLabel('户主姓名').fill(name);
    await family.getByLabel('哪方面的困难').selectOption({ index: 1 });
    await tap(family, '提交申报');
    await sees(family, '申报号');
    await sees(family, `户主：覃*${name[2]}`);
    assert.ok(!(await family.content()).includes(name));
    if (javaScriptEnabled) await inspect(family, 'application-receipt', [360]);
    const receipt = family.url();
    await family.goBack();
    await tap(family, '提交申报');
    await sees(family, '申报号');
    assert.equal(family.url(), receipt);
    await family.context().close();
  }
  assert.deepEqual(complaints, []);
});

await plain.context().browser().close();
await browser.close();
await done(county);
