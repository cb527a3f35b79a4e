// Tests the clerk's work with tables in the browser, through the shipped nginx configuration.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { browser, complaints, inspect, sees, settled, tap, visit } from './browser.js';
import { County, EVIL, top, until } from './county.js';
import { done, test } from './tap.js';

const WIDTHS = [360, 1440], TITLES = '姓名,证件号码,医疗类别,结算日期,个人负担,结算单号,备注';
const LUO = '罗长贵,610999195804120110'; // in the sample of the national export
const county = await new County().open({ households: 200 });
county.setClock('2026-12-03T10:30'); // after the dates in the samples
await county.tool('clock', 'confirm', '--yes');
const page = await visit(county, 'county', '/workbench#upload', { width: 1440 });
const other = await visit(county, 'deputy', '/workbench#upload', { width: 1440 });

const sample = name => `${top}/tests/data/layouts/${name}.csv`;
const file = (name, ...lines) => county.write(name, lines.join('\n')) || `${county.work}/${name}`;
const section = (path, on = page) => on.getByRole('group', { name: path.split('/').pop(), exact: true }).first();
const choose = (path, on = page) => on.getByLabel('选择文件').setInputFiles(path).then(() => section(path, on));
const stored = text => Number(county.sql(`select count(*) from event where body like '%${text}%'`));
const figures = async within => (await within.locator('.figure b').allInnerTexts()).join(' ');
const reload = on => on.reload().then(() => settled(on));
async function confirm(within) { // returns the numbers of stored, repeated and refused rows
  await tap(within, '确认导入');
  await sees(within, '已导入');
  return figures(within);
}

await test('clerk: load the national export as it is', async () => {
  const dropped = await page.evaluateHandle(text => {
    const data = new DataTransfer();
    data.items.add(new File([text], '监测对象信息.csv'));
    return data;
  }, fs.readFileSync(sample('国家系统'), 'utf8'));
  await page.locator('.drop').dispatchEvent('drop', { dataTransfer: dropped });
  const it = section('监测对象信息.csv');
  await sees(it, '还没有存入');
  assert.match(await it.innerText(), /认出是国家系统[^]*新增 ?3/);
  await tap(it, '新增 3户');
  await sees(it.getByRole('row').filter({ hasText: '罗长贵' }), '新增');
  assert.equal(stored('5700000101'), 0);
  await inspect(page, 'upload-dry-run', WIDTHS);
  assert.equal(await confirm(it), '5 0 0');
  assert.match(await county.tool('household', 'list'), /5700000101/);
});

await test('clerk: see what to type into the national system, and where a list disagrees', async () => {
  await county.tool('event', 'import', file('残联.csv', '身份证号,残疾等级', '610999195804120110,三级', '610999197011080154,四级'));
  await other.goto('/workbench#differences');
  const row = other.getByRole('row').filter({ hasText: '唐有福' });
  await sees(row, '健康状况：健康');
  assert.equal(await other.getByRole('row').filter({ hasText: '罗长贵' }).count(), 0);
  await inspect(other, 'differences', [1440]);
  await tap(row, '核实过，不用改');
  await row.getByLabel('原因').fill('正在换证');
  await row.getByLabel('原因').press('Enter');
  await row.waitFor({ state: 'detached' });
  await county.tool('event', 'import', file('events.csv', 'type,subject,phone', 'registry.household,household/5700000102,13900000777'));
  await other.goto('/workbench#national?kind=corrected');
  await sees(row, '13900000777');
  await inspect(other, 'to-enter', [1440]);
  await Promise.all([other.waitForEvent('download'), tap(other, '导出待录清单')]);
  await other.goto('/workbench#upload');
});

await test('clerk: load the cadre list as it is', async () => {
  const it = await choose(sample('干部名单'));
  const isListed = async () => /马立新/.test(await county.tool('staff', 'list'));
  await sees(it, '认出是干部名单');
  assert.equal(await confirm(it), '6 0 0');
  await until('the new cadre', isListed);
});

await test("clerk: load 医保局's workbook, with a double click", async () => {
  await county.publish(['registry.person', 'person/P1000', { household: 'H1000', idno: '610999195001010014' }]);
  const it = await choose(`${top}/tests/data/workbooks/last-cell-empty.xlsx`);
  await it.getByText('确认导入').dblclick();
  await sees(it, '已导入');
  assert.equal(await figures(it), '2 0 0');
  await sees(it, '表里有1行的人或户在名册里没有对上');
  assert.equal(stored('"self_paid":20000'), 1);
  await reload(page);
});

await test("clerk: load 民政's and 残联's, both at once", async () => {
  const paths = [sample('民政局-临时救助'), sample('残联')];
  await page.getByLabel('选择文件').setInputFiles(paths);
  assert.equal(await confirm(section(paths[0])), '1 0 0');
  assert.equal(await confirm(section(paths[1])), '2 0 0', 'a cancelled certificate is stored too, because it ends an earlier entry');
  await reload(page);
});

await test('clerk: say which list a file is', async () => {
  const it = await choose(file('刚性支出导出.csv', '户主身份证号,保障人口', '610999195804120110,2'));
  await tap(it, '民政局-刚性支出');
  await sees(it, '认出是民政局-刚性支出');
  assert.equal(await confirm(it), '1 0 0');
  await reload(page);
});

await test('clerk: say that a bill with a new number is the same one', async () => {
  const bill = number => file(`单号${number}.csv`, TITLES, `${LUO},普通住院,2026-10-17,63,${number},`);
  await county.tool('event', 'import', bill('Y1'));
  const it = await choose(bill('Z1'));
  await sees(it, '只是单号不同');
  await inspect(page, 'upload-same-bill', [1440]);
  await tap(it, '是同一笔，按这张表算');
  await sees(it, '只按这张表的金额算');
  await tap(it, '不是同一笔，都要算');
  await tap(it, '两笔都算，确认导入');
  await sees(it, '已导入');
  assert.equal(await figures(it), '1 0 0');
  await reload(page);
});

const faulty = file('十一月.csv', TITLES, `${LUO},普通住院,2026-11-01,101,A1,`, `${LUO},普通住院,2026-11-02,很多,A2,`,
  `${LUO},普通住院,2026-11-03,不详,A3,"${EVIL.replace('"', '""')}"`, `${LUO},普通住院,十一月,104,A4,`, `${LUO},普通住院,2026-11-05,不详,A5,`);
const entry = (line, on = page) => on.getByRole('row').filter({ hasText: `第${line}行 罗长贵` });

await test('clerk: see refused rows', async () => {
  const it = await choose(faulty);
  await sees(it.getByRole('row').filter({ hasText: '第3行' }), '很多');
  assert.equal(await confirm(it), '1 0 4');
  await sees(entry(4), '个人负担');
  await other.goto('/workbench#differences?kind=refused_row');
  await sees(entry(3, other), '十一月.csv');
});

await test('clerk: fix and resend them, beside a second clerk', async () => {
  for (const on of [page, other]) await tap(entry(3, on), '改这一行');
  await entry(3).getByLabel('个人负担').fill('还是很多');
  await tap(entry(3), '改好了，导入这一行');
  await sees(entry(3).getByRole('alert'), '还是很多');
  await inspect(page, 'upload-refused', WIDTHS);
  await entry(3).getByLabel('个人负担').fill('102');
  await entry(3).getByText('改好了，导入这一行').dblclick();
  await sees(page, '还有3行要核对');
  await entry(3, other).getByLabel('个人负担').fill('999');
  await tap(entry(3, other), '改好了，导入这一行');
  await sees(other, '已经有人处理了');
  assert.deepEqual([stored('"self_paid":102'), stored('"self_paid":999')], [1, 0]);

  await tap(entry(6), '不要这一行');
  await entry(6).getByLabel('原因').fill('退回医保局');
  await entry(6).getByLabel('原因').press('Enter');
  await sees(page, '还有2行要核对');
  const [saved] = await Promise.all([page.waitForEvent('download'), tap(page, '导出没收下的行')]);
  const table = county.workbook(await saved.path()).split('\n');
  assert.equal(table.length, 3);
  const fixed = table.map(row => row.replace(',不详,', ',103,').replace(',十一月,', ',2026-11-04,').split(',')).map(cells => [...cells.slice(0, 6), cells.at(-1)].join());
  assert.equal(await confirm(await choose(file('改好的.csv', ...fixed))), '2 0 0');
  await reload(other);
  await sees(other, '没有要核对的');
});

await test('an unknown table is matched once, and is recognised from then on', async () => {
  const titles = '患者姓名,证件号,就诊日期,类别,自己掏的,票号';
  const it = await choose(file('卫生院11月医疗费结算.csv', titles, `${LUO},2026-11-12,留观,0.03,W1`, `${LUO},2026-11-13,住院,不清楚,W2`));
  async function match(unit) {
    await it.getByLabel('这张表记的是').selectOption('医疗费结算');
    await it.getByLabel(/^单号/).selectOption('“票号”列');
    await it.getByLabel(/^种类/).selectOption('“类别”列');
    await it.getByLabel('表里的“留观”是指').selectOption('门诊');
    await it.getByLabel(/^自付费用/).selectOption('“自己掏的”列');
    await it.getByLabel('的单位').selectOption(unit);
  }
  const groups = () => it.locator('optgroup').evaluateAll(all => all.map(group => group.label));
  await it.getByLabel('查找').fill('没有这种');
  await sees(it, '没有找到这样的表');
  await it.getByLabel('查找').fill('医保局');
  assert.deepEqual(await groups(), ['看着像', '医保局']);
  await match('元');
  await it.getByLabel('起个名字').fill('医保局');
  await tap(it, '记住这种表，预览一下');
  await sees(it, '请换一个名字');
  await inspect(page, 'upload-matching', WIDTHS);
  await it.getByLabel('起个名字').fill('卫生院');
  await it.getByText('记住这种表，预览一下').dblclick();
  await tap(it, '对应错了，重新对应');
  await match('万元');
  await it.getByLabel('以后自动认').selectOption('all');
  await tap(it, '记住这种表，预览一下');
  assert.equal(await confirm(it), '1 0 1');
  assert.equal(stored('"kind":"outpatient","self_paid":300'), 1);
  await tap(entry(3), '改这一行');
  await entry(3).getByLabel('自己掏的').fill('0.04');
  await tap(entry(3), '改好了，导入这一行');
  await sees(it, '没有等着处理的行了');

  await other.goto('/workbench#todo?kind=approval');
  await sees(other, '保存表格格式');

  await county.stop();
  await county.start();
  await county.tool('rules', 'reload');
  const next = await choose(file('随便叫什么.csv', titles.replace('患者姓名', '病人'), `${LUO},2026-12-01,留观,0.05,W3`));
  await sees(next, '认出是卫生院');
  assert.equal(await confirm(next), '1 0 0');
});

await test('the form asks about words far down a column, and one correction serves all their rows', async () => {
  const grades = [...Array(40).fill('B级'), 'C级', '整栋危险', '局部危险', '局部危险', '局部危险'];
  const rows = grades.map((grade, i) => `${LUO},2026-${String(1 + (i % 9)).padStart(2, '0')}-${10 + Math.floor(i / 9)},${grade}`);
  const it = await choose(file('农房排查.csv', '姓名,证件号,排查日期,安全等级', ...rows));
  await it.getByLabel('这张表记的是').selectOption('房屋鉴定');
  await it.getByLabel('表里的“整栋危险”是指').selectOption('D级危房');
  assert.equal(await it.getByLabel(/^表里的“/).count(), 2, 'C级 needs no question');
  await inspect(page, 'upload-words', [1440]);
  await tap(it, '记住这种表，预览一下');
  await sees(it, '有3行报的困难收不下');
  assert.equal(await confirm(it), '42 0 3');
  assert.match(await it.locator('fieldset').innerText(), /^有3行报的困难没有收下/);
  await tap(entry(45), '改这一行');
  await entry(45).getByLabel('安全等级').fill('C级');
  await entry(45).getByLabel('都这样改').check();
  await inspect(page, 'upload-one-word', WIDTHS);
  await tap(entry(45), '改好了，导入这一行');
  await sees(it, '没有等着处理的行了');
  assert.deepEqual([stored('"grade":"C"'), stored('"grade":"D"')], [4, 1]);
  await reload(page);
});

await test('bad news without a date counts from the day of the import, unless it has amounts', async () => {
  const it = await choose(file('没来上学.csv', '姓名,本人证件号,班主任', `${LUO},高老师`));
  await it.getByLabel('这张表记的是').selectOption('灾损上报');
  await sees(it, '损失金额');
  assert.doesNotMatch(await it.getByLabel(/^发生日期/).textContent(), /导入那天/);
  await it.getByLabel('这张表记的是').selectOption('疑似辍学');
  await it.getByLabel(/^发生日期/).selectOption('表里没有，算导入那天');
  await tap(it, '记住这种表，预览一下');
  assert.equal(await confirm(it), '1 0 0');
  await reload(page);
});

await test('the form suggests the kind of a table, and its columns', async () => {
  for (const [name, kind, titles, label, column] of [
    ['住院', '医疗费结算', '出院日期,患者自付费用(元)', /^自付费用/, '患者自付费用'],
    ['冻灾损失', '灾损上报', '受冻日期,直接损失(万元)', '的单位', '万元'],
    ['返乡', '失业登记', '返乡时间,失业的原因', /^(失业)?原因/, '失业的原因'],
    ['排查', '房屋鉴定', '鉴定时间,安全等级', /^鉴定等级/, '安全等级'],
  ]) {
    const it = await choose(file(`${name}.csv`, `乡镇,村,姓名,性别,联系电话,本人证件号,${titles}`));
    assert.equal((await it.locator('optgroup option').first().textContent()).trim(), kind);
    await it.getByLabel('这张表记的是').selectOption(kind);
    assert.match(await it.getByLabel(label).locator('option:checked').textContent(), new RegExp(column));
  }
});

await test('a staff list with its own titles is matched', async () => {
  const it = await choose(file('包村.csv', '谁,号码,担任,哪个镇,所包的村', '田秀英,13900000231,网格员,白水镇,柳湾村'));
  await it.getByLabel('这张表记的是').selectOption('干部名单');
  for (const [label, title] of [[/^干部姓名/, '谁'], [/^干部手机号/, '号码'], [/^角色/, '担任']])
    await it.getByLabel(label).selectOption(`“${title}”列`);
  await tap(it, '记住这种表，预览一下');
  assert.equal(await confirm(it), '1 0 0');
});

await test('a bad upload says what to do, and stores nothing', async () => {
  await reload(page);
  await sees(await choose(`${top}/tests/data/workbooks/password.xlsx`), '文件设了打开密码');
  await sees(await choose(file('扫描件.xlsx', '%PDF-1.4', '\0')), '请向部门要');
  await sees(await choose(file('空的.csv')), '这个文件是空的');
});

await test('a large upload survives a lost connection, a closed page and a restart', async () => {
  const large = file('很大.csv', TITLES, ...[...Array(40).keys()].map(n => `${LUO},门诊,2026-11-10,7,L${n},${'长'.repeat(7000)}`));
  const offsets = [];
  let cutFrom = 360000;
  await page.route('**/upload/send', route => {
    const { offset } = route.request().postDataJSON();
    if (offset >= cutFrom) return route.abort();
    if (offset !== undefined) offsets.push(offset);
    return route.continue();
  });
  await sees(await choose(large), '正在自动重试');
  await reload(page);
  await sees(page.getByRole('row').filter({ hasText: '很大.csv' }), '没传完');
  cutFrom = 540000;
  const it = await choose(large);
  await sees(it, '正在自动重试');
  assert.deepEqual(offsets, [0, 180000, 360000], 'it continues where it was');
  await county.stop();
  await county.start();
  cutFrom = Infinity;
  assert.equal(await confirm(it), '40 0 0');
  await page.unroute('**/upload/send');
});

await test('two clerks at one file: the second sees what the first did', async () => {
  const path = file('十二月.csv', TITLES, `${LUO},门诊,2026-12-01,55,D1,`);
  await sees(await choose(path), '还没有存入');
  await other.goto('/workbench#upload');
  await tap(other.getByRole('row').filter({ hasText: '十二月.csv' }), '接着办');
  await tap(section(path, other), '不导入了');
  await sees(section(path, other), '已取消');
  await tap(section(path), '确认导入');
  await sees(section(path), '已经被别人取消了');
  assert.equal(stored('"self_paid":55'), 0);
  assert.equal(await confirm(await choose(path)), '1 0 0');
});

await test('an import is retracted, and its file can be imported again', async () => {
  await reload(page);
  const rows = page.getByRole('row').filter({ hasText: '十二月.csv' });
  await tap(rows, '撤回这份文件');
  const preview = page.getByLabel('撤回以前先看');
  await sees(preview, '去掉1条记录');
  await tap(preview, '确认撤回');
  await preview.getByLabel('原因').fill('月份不对');
  await preview.getByLabel('原因').press('Enter');
  await sees(page, '已撤回');
  await reload(page);
  await sees(rows, '已撤回：周正 月份不对');
  assert.equal(await confirm(await choose(`${county.work}/十二月.csv`)), '1 0 0');
  await sees(rows.first(), '撤回这份文件');
  assert.equal(await rows.filter({ hasText: '已撤回' }).count(), 1);
});

await test('clerk: files end nobody until they are said to be the whole list', async () => {
  const part = (name, ...ids) => file(name, '乡,村,户编号,人编号,姓名,与户主关系,户类型', ...ids.map(n => `南坪乡,柳树村,88${n},99${n},何${n},户主,脱贫户`));
  for (const path of [part('去年.csv', 1, 2, 3), part('上册.csv', 1), part('下册.csv', 2)]) await confirm(await choose(path));
  await reload(page);
  await tap(page, '这几份是全量名单');
  for (const name of ['上册.csv', '下册.csv']) await page.getByRole('checkbox', { name }).check();
  await inspect(page, 'upload-whole', WIDTHS);
  await tap(page, '看看要撤下谁');
  const it = section('全量名单：下册.csv 等2份');
  await sees(it, '将有 1 户销户');
  await inspect(page, 'upload-whole-dry-run', WIDTHS);
  await tap(it, '确认撤下');
  await sees(it, '已按全量名单');
  assert.deepEqual((await county.tool('household', 'list', '--ended')).match(/\b88\d\b/g), ['883']);
});

await test('no page complained', async () => assert.deepEqual(complaints, []));
await test('clerk: end a family that leaves the county, and print its file', async () => {
  await county.publish(['registry.household', 'household/H1040', { kind: 'edge', monitored: true }]);
  await page.goto('/workbench#household/H1040');
  await tap(page, '修改名册');
  await tap(page, '整户迁出本县');
  await page.getByLabel('迁往哪个县').fill('青山县');
  await inspect(page, 'move-away', [1440]);
  await tap(page, '登记迁出');
  await sees(page, '已销户');
  await other.goto('/workbench#todo?kind=approval');
  await sees(other, '销户');
  await until('the end', async () => /H1040.*青山县/.test(await county.tool('household', 'list', '--ended')));
  await reload(page);
  await sees(page, '青山县');
  await inspect(page, 'moved-away', [1440]);
  await tap(page, '打印档案');
  await sees(page, '整户已迁往青山县');

  await page.goto('/workbench#household/H1040');
  await tap(page, '修改名册');
  await tap(page, '迁回本县');
  await page.getByLabel('原因').fill('记错了');
  await tap(page, '恢复在册');
  await sees(page, '已恢复在册');
});

await browser.close();
await done(county, /.*the clock is more than a week ahead.*/);
