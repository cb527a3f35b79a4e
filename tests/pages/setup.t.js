// Tests the guided go-live: from an empty database with only the gateway configured to the first alert on a phone, with
// the sample tables and no shell. The installer's `setup link` is the only command that changes anything.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { complaints, inspect, sees, settled, tap, visit } from './browser.js';
import { County, top, until } from './county.js';
import { done, note, test } from './tap.js';

const county = await new County().open({ households: 0, lacksNextYear: true });
const [link] = (await county.tool('setup', 'link')).match(/https\S+/);
const page = await visit(county, null, link, { width: 1440 });
const SUPERVISOR = '13900000206';
const newest = to => county.texts.findLast(t => t.to.endsWith(to));
const isLineOutdated = async () => JSON.parse(await county.tool('status', '--format', 'json')).is_line_outdated;
let screens = 0;

async function screen(name, text) {
  await sees(page, text);
  await inspect(page, `setup-${++screens}-${name}`, [360, 1440]);
  assert.ok(await page.locator('.main:visible').count() <= 1, `${name} has several primary buttons`);
}

async function confirm(name) {
  const file = page.getByRole('group', { name: `${name}.csv` });
  await tap(file, '确认导入');
  await sees(file, '已导入');
  await settled(page);
}

// Returns a sample table. The lost wage is left out: it would make its family red, and go-live holds no red alert.
function sample(name) {
  const bytes = fs.readFileSync(`${top}/tests/data/layouts/${name}.csv`);
  const buffer = name === '人社局-失业' ? Buffer.from(bytes.toString().replace(',3600', ',')) : bytes;
  return { name: `${name}.csv`, mimeType: 'text/csv', buffer };
}

async function upload(...names) {
  await page.getByLabel('选择文件').setInputFiles(names.map(sample));
  for (const name of names) await confirm(name);
}

await test('clerk: name the county, and load the national export and the cadre list as they are', async () => {
  await screen('link', '启用守望');
  await tap(page, '开始');
  await screen('empty', '第1步');
  assert.ok(await page.getByRole('button', { name: '下一步' }).isDisabled());
  await upload('国家系统');
  await screen('register', '清岭县的2个乡镇、2个村、3户');
  await page.getByText('填上本县的区划代码').click();
  await page.getByLabel(/^区划代码/).fill('610990');
  await tap(page, '保存代码');
  await confirm('areas');
  await sees(page, '区划代码是610990');
  await page.reload();
  await page.getByText('填错了可以改').click();
  await page.getByLabel(/^区划代码/).fill('610999');
  await tap(page, '保存代码');
  await confirm('areas');
  assert.equal(await page.getByLabel(/^县名/).inputValue(), '清岭县');
  await tap(page, '保存，下一步');
  await sees(page, '第2步');
  await upload('干部名单');
  await screen('staff', '县专干是曹文静');
  assert.equal(await page.getByRole('link', { name: '撤回' }).count(), 0, 'a list of staff cannot be retracted');
});

await test('clerk: a first register that names no county asks for its name, and goes on', async () => {
  const empty = await new County().open({ households: 0 });
  const other = await visit(empty, null, (await empty.tool('setup', 'link')).match(/https\S+/)[0], { width: 1440 });
  const rows = ['乡镇,村,户编号,姓名,身份证号,与户主关系', '大溪镇,石桥村,5001,张德福,11010519491231002X,户主', '大溪镇,石桥村,5002,刘桂兰,61099919660412002,户主'];
  await tap(other, '开始');
  await other.getByLabel('选择文件').setInputFiles({ name: '名册.csv', mimeType: 'text/csv', buffer: Buffer.from(rows.join('\n')) });
  await other.getByLabel(/^本县的名称/).fill('清岭县');
  await inspect(other, 'setup-no-county', [360, 1440]);
  await tap(other, '保存，再读一次');
  await sees(other, '只有17位的，可能丢了末尾的X');
  await tap(other, '确认导入');
  await sees(other, '清岭县的1个乡镇、1个村、1户');
  await other.getByText('填上本县的区划代码').click();
  await other.getByLabel(/^区划代码/).fill('610999');
  await tap(other, '保存代码');
  await tap(other.getByRole('group', { name: 'areas.csv' }), '确认导入');
  await sees(other, '区划代码是610999');
  await other.close();
  assert.equal(await empty.stop(), 0);
});

await test('clerk: the last step stays shut until a test message has arrived', async () => {
  await page.goto('/workbench#setup/5');
  await page.waitForURL(/#setup\/2$/);
  county.refused = SUPERVISOR;
  await tap(page, '发测试短信');
  await page.getByText('短信通道没有收下这条短信').waitFor();
  assert.equal(await page.getByLabel('短信里的6位验证码').count(), 0);
  county.refused = 'nobody';
  await tap(page, '再发一次');
  await screen('test', '短信里的6位验证码');
  const { text } = await until('the test message', () => newest(SUPERVISOR));
  assert.match(text, /^【清岭县农业农村局】/);
  await page.getByLabel('短信里的6位验证码').fill(text.match(/\d{6}/)[0]);
  await tap(page, '收到了');
  await screen('tested', '短信是通的');
  await tap(page, '下一步');
});

await test("clerk: enter the county's standards, and the others stay examples", async () => {
  const standards = async () => JSON.parse(await county.tool('tuning', 'show', '--format', 'json')).tunable_parameters
    .filter(p => /^(dibao_line|margin_ratio|bill_line_.*)$/.test(p.name)).map(p => p.value + (p.is_example ? '?' : '')).sort().join(' ');
  await screen('standards', '示例：');
  assert.equal(await standards(), '1.5? 7128? unset unset');
  assert.deepEqual(await page.locator('form input').evaluateAll(all => all.map(e => e.name)), ['income_line', 'dibao_line', 'bill_line_poor', 'bill_line_other']);
  assert.ok(await isLineOutdated());
  await page.getByLabel(/^收入监测线/).fill('8500');
  await page.getByLabel(/^低保标准/).fill('6600');
  await page.getByLabel(/^一般农户自付医疗费线/).fill('150000');
  await tap(page, '保存，下一步');
  await sees(page, '第4步');
  assert.equal(await standards(), '1.5? 150000 6600 unset');
  assert.equal(await isLineOutdated(), false);
});

await test("clerk: load last year's lists, untick a department, read the checks and go live", async () => {
  await page.getByLabel('银行（每35天）').uncheck();
  await upload('医保局', '医保局-国家平台', '人社局-失业', '农业农村局');
  await screen('lists', '有2户要核查');
  await tap(page, '保存，下一步');
  await screen('finish', '正式启用');
  for (const check of ['✓ 短信签名', '✓ 区划代码 610999', '%对上了农户', '▲ 县专干', '✓ 本地标准', '✓ 乡镇专干', '✓ 帮扶责任人', '手机页', '1个村没有', '高坪乡柳湾村', '2027年的放假安排']) await sees(page, check);
  assert.equal(county.texts.length, 1);
  await tap(page, '去添');
  await page.locator('[data-page=staff]').waitFor();
  await inspect(page, 'setup-posts', [1440]);
  await tap(page, '← 办完了，接着启用');
  await tap(page, '5 检查和启用');
  await page.getByLabel('每个乡镇入户几户').fill('1');
  await page.getByLabel('多久算一期').selectOption('week');
  await tap(page, '正式启用');
  await screen('live', '本县已经启用');
  // The sample families are not red, so their neighbours are asked first. Each says that the family needs help.
  const answered = new Set();
  const alert = await until('the first alert', async () => {
    for (const question of county.texts.filter(t => /扛得住/.test(t.text) && !/预警[：，]/.test(t.text) && !answered.has(t))) {
      answered.add(question);
      await county.reply(question.to, `${question.text.match(/\b1\d\d\b/)[0]} 1`);
    }
    return county.texts.find(t => /色预警[：，]/.test(t.text));
  });
  note(`${screens} screens, then to ${alert.to}: ${alert.text}`);
  assert.match(alert.text, /^【清岭县农业农村局】/);
  assert.doesNotMatch(alert.text, /http/);
  assert.ok(screens <= 12);
});

await test('supervisor: log in by phone, and release the cases of go-live', async () => {
  await tap(page, '县专干登录，看发送进度');
  const before = county.texts.length;
  await page.getByLabel('收预警短信的手机号').fill(SUPERVISOR);
  await tap(page, '给我发验证码');
  const { text } = await until('the code', () => county.texts.slice(before).find(t => /验证码/.test(t.text)));
  await page.getByLabel('短信里的或管理员给的验证码').fill(text.match(/\d{6}/)[0]);
  await page.getByRole('button', { name: '登录' }).click();
  await screen('queue', '启用前的预警');
  await tap(page, '放行');
  await page.getByRole('textbox', { name: '原因' }).fill('户数不多');
  await page.keyboard.press('Enter');
  await sees(page, '已放行');
});

await test('clerk: export the roll of a county whose places were created by name', async () => {
  await tap(page, '农户名册');
  const [file] = await Promise.all([page.waitForEvent('download'), tap(page, '导出名册')]);
  assert.match(county.workbook(await file.path()), /罗长贵.*610999195804120110.*男.*1958-04-12/);
  assert.deepEqual(complaints, []);
});

const department = name => page.getByRole('group', { name: '各部门报送情况' }).getByRole('row', { name });

await test('supervisor: on the first day no department is late, and the report is about this month', async () => {
  await page.goto('/workbench#upload');
  assert.match(await department('民政局').innerText(), /等第一次报送/);
  await page.goto('/workbench#report');
  assert.equal(await page.getByLabel('月份').inputValue(), county.today.slice(0, 7));
});

await test('supervisor: the list of work has what arrived while another page was open', async () => {
  const other = await visit(county, SUPERVISOR, null, { width: 1440 });
  await other.addInitScript(() => { window.setInterval = () => 0; }); // no periodic reload may help
  await other.goto('/workbench#posters');
  const [, village] = (await other.getByText(/village=/).first().innerText()).match(/village=(\d+)/);
  await settled(other);
  await county.ask({}, '/apply', { village, name: '罗长贵', kind: 'other' });
  await tap(other, '我的待办');
  await sees(other, '未验证手机的申报');
  await other.close();
});

await test('supervisor: only a department that has sent nothing can be switched off', async () => {
  await page.goto('/workbench#upload');
  await sees(department('教育局'), '不再催报');
  assert.equal(await department('医保局').getByText('不再催报').count(), 0);
  const refusal = await county.ask(await county.login(SUPERVISOR), '/api/v1/setting/set', { name: 'absent_feeds', value: '[医保局]' });
  assert.match(refusal.text, /医保局报送过数据|has sent data before/);
  await tap(department('教育局'), '不再催报');
  await sees(department('教育局'), '本县没有这项数据');
  await sees(page, '已保存');
  for (const wrong of ['银行', '[邮局]', '[[银行]]']) await assert.rejects(county.tool('setting', 'set', 'absent_feeds', wrong));
});

await test('supervisor: in the next year the income line is asked for again', async () => {
  county.setClock('2027-01-14T10:00');
  await county.tool('clock', 'confirm', '--yes').catch(() => 'the clock has not jumped yet');
  await until('the warning', isLineOutdated);
});

await test('only the ticked departments are reported as silent', async () => {
  const alarms = async name => JSON.parse(await county.tool('feed', 'list', '--format', 'json')).items
    .filter(f => f.feed === name).flatMap(f => [f.is_stale, f.troubles.length]);
  await until('the alarm', async () => (await alarms('民政局'))[1] > 0);
  assert.deepEqual(await Promise.all(['民政局', '银行', '教育局'].map(alarms)), [[true, 1], [false, 0], [false, 0]]);
});

await done(county, /.*more than a week ahead.*/g);
