// Takes a large family with very long names through entry and exit, trying every wrong role on the way,
// and prints its forms to build/pages/form-*.pdf.
import assert from 'node:assert/strict';
import { browser, complaints, inspect, sees, tap, visit } from './browser.js';
import { COUNTY, County, TOWN, VILLAGE, build, until } from './county.js';
import { done, test } from './tap.js';

const HEAD = '阿卜杜热合曼·阿卜杜克热木·买买提吐尔逊', PHONE = '13912345678';
const WHY = '户主患尿毒症每周透析三次，房屋又被洪水冲塌，家里还有两位老人和四个上学的孩子，借的钱已经花完，靠自己实在没有办法渡过难关';
const idOf = n => {
  const digits = `610999196203041${10 + n}`;
  return digits + '10X98765432'[[...digits].reduce((sum, d, i) => sum + d * (2 ** (17 - i) % 11), 0) % 11];
};
const county = await new County().open({ households: 200 });
const household = data => ['registry.household', 'household/H2000', { area: VILLAGE, ...data }];
await county.publish(
  ['registry.area', `area/${COUNTY}`, { name: '双江拉祜族佤族布朗族傣族自治县' }],
  ['registry.area', `area/${TOWN}`, { name: '友谊达斡尔族满族柯尔克孜族乡', parent: COUNTY }],
  ['registry.area', `area/${VILLAGE}`, { name: '尤喀克托格拉克艾日克博依村', parent: TOWN }],
  household({ name: HEAD, kind: 'out', members_n: 15, income_12m: 90000, phone: PHONE, group: '第十二村民小组', address: '幸福路东三巷128号', car: false }),
  ['registry.assignment', 'assignment/A-2000', { household: 'H2000', cadre: 'cadre' }],
  ...[...Array(15).keys()].map(n => ['registry.person', `person/P${2000 + n}`,
    { household: 'H2000', name: HEAD, idno: idOf(n), birth: '1962-03-04', relation: n ? '之兄弟姐妹' : '户主', health: 'severe' }]));
const N = await county.collapse('H2000');
await county.publish(county.bill(2000, 54000));

let sessions = {};
const ask = async (who, ...request) => county.ask(sessions[who] ||= await county.login(who), ...request);
const act = (word, who, ...more) => county.tool('case', 'act', N, word, '--by', who, '--reason', WHY, ...more);

async function moveTo(day, state) {
  county.setClock(`${day}T10:00`);
  sessions = {};
  await county.tool('clock', 'confirm', '--yes').catch(() => 'only a long jump needs it');
  await county.publish(county.bill(1001, 10));
  await until(state, () => county.stateOf(N) === state);
}

// Lets everybody but `allowed` agree through the phone page, the API, the CLI, SMS and an event.
async function refusesAllBut(allowed, state) {
  const answer = { act: 'agreed', reason: state, category: 'sudden' };
  for (const who of ['cadre', 'neighbour', 'team', 'town', 'stranger', 'county', 'auditor'].filter(id => !allowed.includes(id))) {
    await ask(who, `/c/${N}`, answer);
    await ask(who, '/api/v1/case/act', { case: N, by: 'county', ...answer });
    await assert.rejects(act('agreed', who, '--category', 'sudden'));
    await county.reply(who, `${N} 7 突发严重困难户`);
    await county.publish(['case.act', `case/${N}`, { by: who, ...answer }]).catch(() => 'somebody without a role is rejected');
    assert.equal(county.stateOf(N), state, who);
  }
}

async function agree(allowed, state) {
  await refusesAllBut(allowed, state);
  await act('agreed', allowed[0]);
}

async function print(page, name, pages = 1) { // returns the form's text
  await page.goto(`/form/${N}/${name}`);
  await page.getByRole('button', { name: '打印' }).waitFor();
  const pdf = await page.pdf({ preferCSSPageSize: true, path: `${build}/pages/form-${name}.pdf` }), text = await page.innerText('main');
  assert.equal(String(pdf).match(/\/Type \/Page\b/g).length, pages, name);
  assert.ok(text.includes(HEAD), text);
  assert.doesNotMatch(text.replace(/本机账号 \S+/g, ''), /[a-z{~]/); // the author of a command is a Unix account
  return text;
}

await test('entry: no endpoint lets a wrong role take a step, and the county chooses the category', async () => {
  await act('needs_help', 'cadre');
  await act('applied', 'cadre');
  await agree(['cadre', 'team'], 'consent');
  await refusesAllBut(['town', 'county'], 'checking');
  const desk = await visit(county, 'town', `/workbench#case/${N}`);
  await tap(desk, '比对过了，符合条件');
  await desk.getByLabel('城镇住房').selectOption('无');
  await inspect(desk, 'assets', [1440]);
  await tap(desk, '比对过了，符合条件');
  await sees(desk, '小汽车未查，城镇住房无');
  await desk.close();
  assert.equal((await ask('team', `/form/${N}/notice`)).status, 409);
  await agree(['team'], 'review');
  await refusesAllBut([], 'notice');
  await act('disagreed', 'team');
  await agree(['town'], 'objection');
  await moveTo('2026-11-24', 'audit');
  await agree(['town'], 'audit');
  await refusesAllBut(['county'], 'decision');
  const page = await visit(county, 'county', `/c/${N}`);
  await sees(page, `${HEAD} 户主 64岁`);
  await sees(page, /15口人，人均收入6000元/);
  await tap(page.locator('#acts'), '同意');
  assert.deepEqual(await page.locator('[name=category] option').allTextContents(), ['请选', '脱贫不稳定户', '突发严重困难户']);
  await inspect(page, 'decision-phone', [360]);
  await page.goto(`/workbench#case/${N}`);
  await tap(page, '同意');
  await page.getByLabel('防止返贫致贫对象类别').selectOption('突发严重困难户');
  await inspect(page, 'decision', [360, 1440]);
  await tap(page, '纳入监测');
  await sees(page, '登记为防止返贫致贫对象：突发严重困难户');
  await tap(page, '落实了一项帮扶');
  await page.getByLabel('帮扶措施').selectOption('教育资助');
  await page.getByLabel('金额').fill('3000');
  await tap(page, '记下这项帮扶');
  await sees(page.getByRole('alert'), '和预警的原因不对应');
  await page.getByLabel('理由或说明').fill('四个孩子上学');
  await tap(page, '记下这项帮扶');
  await sees(page, '教育资助3000元，教育部门提供，2026-11-24到户');
  await sees(page, '未满足：监测期未满');
  await page.close();
});

await test('each form of the entry fills one page, and the notice has no private details', async () => {
  const page = await visit(county, 'team', null, { width: 1440 });
  assert.match(await print(page, 'application'), RegExp(`${PHONE}.*${idOf(14)}`, 's'));
  assert.match(await print(page, 'check'), /有小汽车：否；在城镇有住房：不详.*经核查需帮扶.*符合条件.*城镇住房无/s);
  assert.match(await print(page, 'review'), /评议通过.*赵明远，2026年11月18日/s);
  assert.match(await print(page, 'approval'), /异议不成立.*苏慧梦.*周正.*突发严重困难户/s);
  await inspect(page, 'form', [1440]);
  const notice = await print(page, 'notice');
  assert.match(notice, /2026年11月18日至2026年11月23日/);
  assert.doesNotMatch(notice, /\d{6}|病|症|元/);
  const own = await visit(county, 'cadre', `/form/${N}/application`);
  await sees(own, '身份证号没有显示全');
  assert.ok((await own.content()).includes(HEAD) && !(await own.content()).includes(idOf(0)));
});

await test("the family's card names its cadre, measures and likely claims, and nothing private", async () => {
  await county.publish(household({ dibao: false, income_12m: 60000, town_house: false, business: false, public_salary: false }));
  const page = await visit(county, 'cadre', null, { width: 1440 }), card = await print(page, 'card');
  assert.match(card, /王建国.*1\d{10}.*教育资助\s+2026年11月24日\s+3000元.*低保.*乡镇民政办\s+户口本/s);
  assert.match((await ask('town', `/form/${N}/card`)).text, /13800138001/);
  assert.doesNotMatch(card, /尿毒症|透析|60000|\d{17}/);
  await inspect(page, 'card', [1440]);
  await page.goto('/h/H2000');
  for (const button of ['去过了', '他家的手机']) await tap(page, button);
  await page.getByLabel('当面问到的手机号').fill('139 1234 5678');
  await inspect(page, 'family-phone', [360]);
  await tap(page, '记下这次走访');
  await sees(page, '县里已收到');
  assert.equal(county.sql("select state || phone_owner from application"), 'contactfamily');
  assert.equal(JSON.parse(await county.tool('application', 'list', '--number', '1', '--format', 'json')).items.length, 0);
  await page.close();
});

await test('a form names the committee once, however the register spells the place', async () => {
  for (const [name, committee] of [['石桥村委会', '石桥村民委员会'], ['石桥社区', '石桥社区居民委员会'], ['石桥嘎查委员会', '石桥嘎查委员会'], ['石桥村', '石桥村村民委员会']]) {
    await county.publish(['registry.area', `area/${VILLAGE}`, { name }]);
    assert.match(await county.tool('form', 'fill', N, '明白卡'), new RegExp(`或${committee}，`));
  }
});

await test('the county edits a template, but cannot put private details or markup on a notice', async () => {
  const page = await visit(county, 'county', '/workbench#settings?name=form.notice', { width: 1440 });
  await inspect(page, 'templates', [360, 1440]);
  for (const [text, answer] of [['# 公示\n{{联系电话}}', '第2行：这张表不能写'], ['{{户主', '少了'], [`# <b>告示\n{{户主}}\n${WHY.repeat(20)}`, '已保存']]) {
    await page.getByRole('textbox', { name: /^模板/ }).fill(text);
    await tap(page, '保存并启用');
    await sees(page, answer);
  }
  await county.stop();
  await county.start();
  assert.match((await ask('team', `/form/${N}/notice`)).text, /&#60;b&#62;告示/);
  await county.tool('setting', 'reset', 'form.notice');
  assert.match(await county.tool('form', 'fill', N, '公示'), /现予公示/);
  await page.close();
});

await test('exit takes the same chain, and the file of a long case has two pages', async () => {
  await county.publish(household({ income_12m: 300000, labor_n: 1, unsafe_house: false, safe_water: true, income_stable: true, others_dropout: false, others_uninsured: false }),
    ['house.repaired', household({})[1], {}],
    ...[...Array(15).keys()].map(n => ['registry.person', `person/P${2000 + n}`, { household: 'H2000', labor: true, insured: 'paid' }]),
    ...Array(70).fill(['case.act', `case/${N}`, { act: 'measure', by: 'cadre', measure: 'medical', amount: 1200, reason: WHY }]));
  await moveTo('2027-05-26', 'monitoring');
  await act('proposed', 'cadre');
  await agree(['team'], 'exit_review');
  // A new alert reaches the cadre's own list, and the finding ends this first attempt at exit.
  await county.publish(['accident.fire', household({})[1], {}]);
  const phone = await visit(county, 'cadre', '/my');
  await phone.locator(`a[href$="/${N}"]`).click();
  await sees(phone.locator('h1'), HEAD);
  for (const button of ['去过了', '需帮扶', '临时救助', '记下这次走访']) await tap(phone, button);
  await moveTo('2027-05-26', 'monitoring');
  await assert.rejects(county.tool('form', 'fill', N, 'exit_notice'));
  await county.publish(['house.repaired', household({})[1], {}]);
  await act('proposed', 'cadre');
  await agree(['team'], 'exit_review');
  await moveTo('2027-06-01', 'exit_audit');
  await agree(['town'], 'exit_audit');
  await agree(['county'], 'exit_decision');
  const page = await visit(county, 'town', null, { width: 1440 });
  assert.match(await print(page, 'exit_review'), /共72项/);
  assert.doesNotMatch(await print(page, 'exit_notice'), /\d{6}|病|症|元/);
  assert.match(await print(page, 'exit_approval'), /纳入时间.*2026-11.*系统里没有异议的记录.*不再是防止返贫致贫对象/s);
  assert.match(await print(page, 'file', 2), /产生预警.*条从略.*不再是防止返贫致贫对象/s);
  assert.doesNotMatch(await county.tool('form', 'fill', N, 'approval'), /2027年/, 'the form of the entry keeps its own decisions');
  await tap(page, '附件：完整台账');
  await sees(page.locator('pre'), '个案台账');
  assert.deepEqual(complaints, []);
});

await test('a list, a sample and a joint notice each print as one job', async () => {
  const numbers = [];
  for (let n = 3000; n < 3011; n++) {
    await county.publish(['registry.household', `household/H${n}`, { area: VILLAGE, name: '田有福', kind: 'out', members_n: 3, income_12m: 30000 }],
      ['registry.assignment', `assignment/A-${n}`, { household: `H${n}`, cadre: 'cadre' }]);
    numbers.push(await county.collapse(`H${n}`));
  }
  const steps = [['needs_help', 'cadre'], ['applied', 'cadre'], ['agreed', 'cadre'], ['agreed', 'town'], ['agreed', 'team']];
  await county.publish(...numbers.flatMap(n => steps.map(([act, by]) => ['case.act', `case/${n}`, { act, by, reason: '房屋倒塌' }])));
  const page = await visit(county, 'town', `/workbench#case/${numbers[0]}`, { width: 1440 });
  await tap(page, '同村一起公示');
  await sees(page, '共2份');
  assert.equal((await page.innerText('main')).match(/田有福/g).length, 11);
  await inspect(page, 'joint-notice', [1440]);
  await page.goto('/workbench#cases?stage=review');
  await tap(page, '打印所列');
  await sees(page, '共68份');
  await page.goto(`/forms?forms=approval,notice&cases=${numbers}`);
  await sees(page, '共13份');
  assert.equal(String(await page.pdf({ preferCSSPageSize: true, path: `${build}/pages/form-job.pdf` })).match(/\/Type \/Page\b/g).length, 13);
  await page.goto('/workbench#cases');
  await tap(page, '抽查打印');
  await sees(page, '抽签号');
  assert.deepEqual(complaints, []);
});

await browser.close();
await done(county, /.*the clock is more than a week ahead.*/g);
