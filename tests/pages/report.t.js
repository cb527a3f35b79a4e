// Tests that the monthly report, its workbook, the CLI and the wall screen agree with each other, and with a recount of
// one township from the log. Also tests printing, and a city's screen.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import http from 'node:http';
import { browser, complaints, inspect, sees, settled, tap, visit } from './browser.js';
import { COUNTY, County, TOWN, VILLAGE, build, until } from './county.js';
import { showPlaces } from './places.js';
import { done, note, test } from './tap.js';

const county = new County(), MONTH = '2027-11', DAY = 86400e3;
county.today = '2026-11-02';
await county.open();

// ---- thirteen months of work ----

// What happens after a house collapses: pairs of the days since then and an action.
const SATISFACTION = { satisfied: 1, mostly: 1, dissatisfied: 0 };
const WRONG_RECORDS = ['H1011', 'H1031']; // two of the families whose alert is found untrue
const stories = [
  [],
  [[7, 'not_true'], [7, 'confirm']], // a second person must confirm that a red alert is untrue
  [[7, 'needs_help']],
  [[0, 'needs_help'], [7, 'measure'], [7, 'mostly'], [14, 'dissatisfied'], [42, 'measure'], [49, 'satisfied'], [84, 'satisfied']],
  [[7, 'helped'], [14, 'monitor']],
  [[7, 'needs_help'], [14, 'measure'], [56, 'proposed'], ...[63, 105, 168, 259].map(days => [days, 'agreed'])],
  [[0, 'needs_help'], [21, 'measure'], [28, 'proposed'], [35, 'agreed'], [42, 'needs_help']],
  [[14, 'needs_help'], [14, 'applied'], [14, 'team'], [14, 'town'], [14, 'team'], [21, 'town'], [21, 'admit'], [49, 'measure'], [91, 'release']],
  [[7, 'retract']],
  [[7, 'needs_help'], [14, 'not_true'], [14, 'confirm']],
];

function eventOf(action, household) {
  const subject = `household/${household}`;
  if (action === 'collapse') return ['house.lost', subject, { cause: 'flood', damage: 'collapsed' }, { id: household }];
  if (action === 'retract') return ['house.lost', subject, undefined, { reverses: household }];
  if (action === 'monitor') return ['registry.household', subject, { monitored: true, kind: household < 'H1030' ? 'sudden' : 'unstable' }];
  if (action === 'release') return ['registry.household', subject, { monitored: false }];
  if (action in SATISFACTION) return ['registry.household', subject, { satisfaction: action }];
  const special = {
    measure: { measure: household < 'H1030' ? '临时救助' : '住房改造', ...household.endsWith('3') && { amount: 1200.5 } }, confirm: { act: 'not_true', by: 'deputy' }, agreed: { by: 'deputy' },
    team: { act: 'agreed', by: 'team' }, town: { act: 'agreed', by: 'town' }, admit: { act: 'agreed', by: 'deputy', category: 'sudden' },
  };
  const reason = WRONG_RECORDS.includes(household) ? '信息有误' : '入户看过';
  return ['case.act', `case/${county.caseOf(household)}`, { act: action, by: 'county', reason, ...special[action] }];
}

// Lets two officers withdraw the red cases that a retraction has left without a level.
async function withdrawCases() {
  await county.tool('case', 'withdraw', '--days', '14', '--by', 'county', '--reason', '报错了');
  await county.tool('review', 'approve', county.sql("select max(number) from review_item where kind = 'withdrawal'"), '--by', 'deputy');
}

const elsewhere = county.read('county/households.csv').split('\n').slice(1, 400).map(line => line.split(',')[0]);
const plan = [...Array(56).keys()].flatMap(week => [[`H${1000 + week}`, week % 10], [elsewhere[7 * week], week % 5]].flatMap(([household, story]) =>
  [[0, 'collapse'], ...stories[story]].map(([days, action]) => ({ week: week + days / 7, action, household }))));
for (let week = 0; week < 56; week++) {
  county.setClock(`${new Date(Date.parse(county.today) + 7 * week * DAY).toISOString().slice(0, 10)}T11:00`);
  await county.tool('clock', 'confirm', '--yes').catch(() => 'the clock has not jumped yet');
  for (const isFirst of [true, false]) {
    const due = plan.filter(step => step.week === week && (step.action === 'collapse') === isFirst);
    if (due.length > 0) await county.publish(...due.map(step => eventOf(step.action, step.household)));
  }
  if (plan.some(step => step.week === week && step.action === 'retract')) await withdrawCases();
}

// ---- the recount ----

// Returns what the log says about each household of the township. Of the daemon's decisions it uses only the case numbers.
function readLog() {
  const rows = sql => county.sql(sql).split('\n').map(row => JSON.parse(row));
  const households = new Map(), cases = new Map(rows("select json_array('case/' || number, 'household/' || household) from cases"));
  for (const [now, body] of rows('select json_array(now, body) from event where kind = 1 order by seq')) {
    const { type, subject, reverses, data = {} } = JSON.parse(body), day = new Date(now / 1000 + DAY / 3).toISOString().slice(0, 10);
    if (type === 'registry.household' && data.area === VILLAGE) households.set(subject, []);
    const events = households.get(cases.get(subject) ?? subject) ?? [];
    const add = what => events.push({ day, month: day.slice(0, 7), what, kind: data.kind ?? data.category, data });
    if (type === 'house.lost') add(reverses ? 'retract' : 'collapse');
    else if (data.satisfaction) add('rated');
    else if ('monitored' in data || data.category) add(`monitored ${data.monitored ?? true}`);
    else if (type === 'case.act') add(events.at(-1)?.what === 'proposed' && data.act === 'agreed' ? 'cleared' : data.act);
  }
  return [...households.values()];
}

const log = readLog();
const monthsUntil = month => [...Array(12).keys()].map(i => new Date(Date.UTC(month.slice(0, 4), month.slice(5) - 12 + i)).toISOString().slice(0, 7));

function recount(month) {
  const all = log.map(events => events.filter(e => e.month <= month));
  const first = (h, ...words) => h.find(e => words.includes(e.what)), last = (h, ...words) => h.findLast(e => words.includes(e.what));
  const untrue = isWrongRecord => h => (first(h, 'not_true')?.data.reason === '信息有误') === isWrongRecord && first(h, 'not_true');
  const finding = h => last(h, 'needs_help', 'helped', 'not_true'), relapse = h => finding(h)?.day > first(h, 'cleared')?.day ? finding(h) : null;
  const thisMonth = event => all.filter(h => event(h)?.month === month).length;
  const found = all.filter(h => first(h, 'collapse')?.month >= monthsUntil(month)[0] && !first(h, 'retract'));
  const visited = found.filter(finding), confirmed = visited.filter(h => finding(h).what !== 'not_true');
  const cleared = confirmed.filter(h => first(h, 'cleared'));
  const days = confirmed.map(h => (Date.parse(first(h, 'measure')?.day) - Date.parse(first(h, 'collapse').day)) / DAY).filter(n => n >= 0);
  const between = (low, high) => days.filter(n => n >= low && n <= high).length, rounded = n => Math.round(10 * n) / 10;
  const monitored = all.filter(h => last(h, 'monitored true', 'monitored false')?.what === 'monitored true');
  const measures = all.flat().filter(e => e.what === 'measure' && e.month === month).map(e => e.data), rated = all.map(h => last(h, 'rated')).filter(e => e?.month === month);
  return {
    measures: measures.length, projects: measures.filter(m => m.measure === '住房改造').length, unpriced: measures.filter(m => !m.amount).length,
    amount: measures.reduce((sum, m) => sum + (m.amount ?? 0), 0) || (measures.length ? null : 0), owned: monitored.length,
    supported: monitored.filter(h => last(h, 'measure')?.month >= monthsUntil(month)[0]).length,
    rated: rated.length, satisfied: rated.filter(e => SATISFACTION[e.data.satisfaction]).length,
    satisfaction: rated.length ? rounded(100 * rated.filter(e => SATISFACTION[e.data.satisfaction]).length / rated.length) : null,
    households: all.length, monitored: monitored.length, sudden: monitored.filter(h => h.findLast(e => e.kind).kind === 'sudden').length,
    alerts: thisMonth(h => !first(h, 'retract') && first(h, 'collapse')), helped: thisMonth(h => last(h, 'measure')),
    true: thisMonth(h => finding(h)?.what !== 'not_true' && finding(h)), not_true: thisMonth(untrue(false)), wrong_record: thisMonth(untrue(true)),
    entered: thisMonth(h => first(h, 'monitored true')), relapsed: thisMonth(relapse),
    cleared: thisMonth(h => first(h, 'monitored true') && first(h, 'cleared')),
    missed: thisMonth(h => !first(h, 'collapse') && first(h, 'monitored true')),
    found: found.length, asked: 0, visited: visited.length, confirmed: confirmed.length, with_measure: days.length, waiting: confirmed.length - days.length,
    resolved: confirmed.filter(h => first(h, 'cleared') && !relapse(h)).length,
    up_to_7_days: between(0, 7), up_to_15_days: between(8, 15), up_to_30_days: between(16, 30), over_30_days: between(31, 999),
    mean_days: rounded(days.reduce((a, b) => a + b, 0) / days.length),
    confirmed_rate: rounded(100 * confirmed.length / visited.length), incidence: rounded(100 * confirmed.length / all.length),
    no_relapse_rate: rounded(100 * cleared.filter(h => !relapse(h)).length / cleared.length),
    visit_rate: rounded(100 * visited.length / found.length), measure_rate: rounded(100 * days.length / confirmed.length),
    ...month < '2026-11' && { alerts: null, true: null, not_true: null, wrong_record: null, helped: null, relapsed: null, missed: null }, // before go-live
  };
}

// ---- the four views ----

const cli = (month, area, format) => county.tool('report', 'month', ...month.includes('-') ? [month] : ['--year', month], '--area', area, '--format', format);
// Returns the report's tables, with each row as one object that has a value under every heading.
async function tablesOf(month, area) {
  const { tables } = JSON.parse(await cli(month, area, 'json'));
  const rowsOf = table => table.report_rows.map(row => Object.fromEntries(Object.keys(table.headings).map(key => [key, row[key] ?? row.by_figure[key] ?? null])));
  return Object.fromEntries(Object.entries(tables).map(([key, table]) => [key, { rows: rowsOf(table) }]));
}
const numbers = async (page, selector) => (await page.locator(selector).allInnerTexts()).map(text => parseFloat(text));
const expected = recount(MONTH), pick = keys => keys.split(' ').map(key => expected[key]);
const page = await visit(county, 'county', `/workbench#report?month=${MONTH}&area=${TOWN}`, { width: 1440 });
const chief = await county.login('deputy'), link = (await county.ask(chief, '/api/v1/token/create', { allow: 'screen show', area: COUNTY })).json.link;
const wall = await visit(county, null, null, { width: 1920 }), hosts = new Set();
wall.on('request', request => hosts.add(new URL(request.url()).origin));

async function assertCharts(on) {
  const under = title => numbers(on, `section:not(:has(section)):has(:is(h2, h3):has-text("${title}")) li b`);
  assert.deepEqual((await numbers(on, '.figure b')).slice(0, 5), pick('monitored alerts helped measure_rate mean_days'));
  assert.deepEqual(await under('从发现到消除'), pick('found asked visited confirmed with_measure resolved'));
  assert.deepEqual(await under('帮扶用时'), pick('up_to_7_days up_to_15_days up_to_30_days over_30_days'));
  assert.deepEqual(await numbers(on, 'li:has-text("突发严重困难户") b'), pick('sudden'));
  assert.deepEqual(await numbers(on, '.trend b'), ['alerts', 'helped', 'monitored'].flatMap(key => monthsUntil(MONTH).map(month => recount(month)[key])));
}

const inspectWall = name => inspect(wall, name, [1366, 1920]);

await test("the CLI's figures for a township are those of the log, also for a past month and in the county's report", async () => {
  note(JSON.stringify(expected));
  const assertRow = ({ name, ...row }, counts) => assert.deepEqual(row, Object.fromEntries(Object.keys(row).map(key => [key, counts[key]])));
  for (const month of ['2027-03', MONTH]) {
    const { funnel, days, areas, months, checks, satisfaction } = await tablesOf(month, TOWN), towns = (await tablesOf(month, COUNTY)).areas.rows;
    for (const row of [...funnel.rows, ...days.rows, ...areas.rows, ...checks.rows, ...satisfaction?.rows ?? [], towns.find(row => row.name === '大溪镇')]) assertRow(row, recount(month));
    monthsUntil(month).forEach((each, i) => assertRow(months.rows[i], recount(each)));
    assert.ok(towns.at(-1).with_measure > recount(month).with_measure);
  }
  assert.ok(pick('resolved waiting sudden up_to_7_days up_to_15_days up_to_30_days over_30_days').every(n => n > 0));
  assert.equal(monthsUntil(MONTH).reduce((sum, month) => sum + recount(month).wrong_record, 0), WRONG_RECORDS.length);
});

await test("a year's figures are the sums of its months' reports, in every row", async () => {
  const year = await tablesOf('2027', COUNTY), months = [];
  for (const month of monthsUntil(MONTH).slice(1)) months.push(await tablesOf(month, COUNTY));
  const states = ['monitored', 'owned', 'supported'];
  for (const table of ['month_by_area', 'causes', 'kinds', 'checks', 'village_checks', 'satisfaction']) {
    for (const { name, satisfaction, ...row } of year[table].rows) {
      const sum = key => (states.includes(key) ? months.slice(-1) : months).reduce((n, month) => n + (month[table]?.rows.find(r => r.name === name)?.[key] ?? 0), 0);
      if (row.amount === null) row.amount = 0; // none of its measures has one
      assert.deepEqual(row, Object.fromEntries(Object.keys(row).map(key => [key, sum(key)])), `${table} ${name}`);
    }
  }
  assert.deepEqual({ ...year.periods.rows[0], name: '今年以来' }, months.at(-1).periods.rows.at(-1));
  const village = { ...year.village_checks.rows.find(row => row.name === '大溪镇石桥村'), ...year.satisfaction.rows.at(-1), name: 1 };
  assert.ok(Object.values(village).every(n => n > 0) && village.satisfaction < 100, JSON.stringify(village));
  assert.match(year.summary.rows[0].text, RegExp(`比上年末净增${year.checks.rows.at(-1).monitored - (await tablesOf('2026', COUNTY)).checks.rows.at(-1).monitored}户`));
  await assert.rejects(cli('2028', COUNTY, 'json'), /2000.*2027/);
});

await test('the page shows the same figures, and their definitions on request', async () => {
  await sees(page, `发现风险${expected.found}户，只问了知情人0户，已入户核实${expected.visited}户，确有困难${expected.confirmed}户，其中${expected.with_measure}户已登记措施`);
  await assertCharts(page);
  assert.deepEqual(await numbers(page, '[aria-label=各地对比] tr:has-text("合计") td + td'), pick('households monitored found visit_rate confirmed with_measure waiting measure_rate mean_days resolved'));
  await tap(page, '统计口径');
  await sees(page, '已登记措施÷确有困难');
  await tap(page, '统计口径');
});

await test('the first page compares the last weeks', async () => {
  const first = await visit(county, 'county', '/workbench', { width: 1440 });
  const { weeks } = JSON.parse(await county.tool('report', 'overview', '--format', 'json'));
  await sees(first, `最近4个整周新增${weeks.slice(7, 11).reduce((n, week) => n + week.alert_count, 0)}件`);
  await inspect(first, 'first-page-year', [1440]);
  await first.context().close();
});

await test('the workbook and the text have every row of the JSON', async () => {
  const rows = Object.values(await tablesOf(MONTH, TOWN)).flatMap(table => table.rows).map(row => Object.values(row).map(value => value ?? '—').join());
  const [download] = await Promise.all([page.waitForEvent('download'), tap(page, '导出表格')]);
  const text = (await cli(MONTH, TOWN, 'table')).replace(/\.0(?= |$)/gm, '').replace(/ +/g, ',');
  for (const lines of [county.workbook(await download.path()), text]) assert.deepEqual(lines.split('\n').filter(line => rows.includes(line)), rows);
});

await test("the county's report prints on three A4 pages, and 43 further waiting families on two more", async () => {
  await page.getByLabel('地点').selectOption(COUNTY);
  await sees(page, /县防止返贫监测帮扶月报/);
  await sees(page, '其余43户见末尾的续表');
  await inspect(page, 'report');
  assert.equal(String(await page.pdf({ format: 'A4', path: `${build}/pages/report.pdf` })).match(/\/Type \/Page\b/g).length, 5);
});

await test('the page offers the year, with its workbook and its villages', async () => {
  await page.getByLabel('月份或年度').selectOption('2027年全年');
  await sees(page, '2027年1至11月');
  const [download] = await Promise.all([page.waitForEvent('download'), tap(page, '导出表格')]);
  const village = (await tablesOf('2027', COUNTY)).village_checks.rows.find(row => row.name === '大溪镇石桥村');
  assert.ok(county.workbook(await download.path()).includes(Object.values(village).join()));
  await page.getByText('各村明细').click();
  assert.deepEqual(await numbers(page, '[aria-label=各村四查] tr:has-text("大溪镇石桥村") td + td'), Object.values(village).slice(1));
  await inspect(page, 'report-year', [1440]);
  await page.pdf({ format: 'A4', path: `${build}/pages/report-year.pdf` });
});

await test('the wall shows the same figures', async () => {
  await wall.goto(link);
  await inspectWall('screen-tiles');
  assert.deepEqual((await numbers(wall, 'tr:has-text("大溪镇") td + td')).slice(0, 4), pick('monitored with_measure waiting mean_days'));
  await wall.getByRole('button', { name: '大溪镇' }).click();
  await sees(wall, '大溪镇防止返贫监测');
  await assertCharts(wall);
  await tap(wall, '统计口径');
  await sees(wall, '已登记措施÷确有困难');
});

await test('the wall has cards for 3 places, tiles for 12 and blocks for 300, and its table keeps the most overdue', async () => {
  const counts = () => Promise.all(['.place', '.tiles button', '.township', '.squares i', 'tbody tr'].map(selector => wall.locator(selector).count()));
  await showPlaces(wall, [2, 1]);
  assert.deepEqual(await counts(), [3, 0, 0, 0, 3]);
  await showPlaces(wall, [5, 4, 3]);
  assert.deepEqual(await counts(), [0, 12, 0, 0, 12]);
  const shown = await numbers(wall, '.tiles b'), legend = (await wall.innerText('.legend')).match(/\d+/g).map(Number);
  assert.deepEqual([legend[0], legend.at(-1)], [Math.min(...shown), Math.max(...shown)]);
  const late = (await showPlaces(wall, Array(15).fill(20))).map(town => town.late_count).sort((a, b) => a - b);
  assert.deepEqual(await counts(), [0, 0, 15, 300, 13]);
  assert.deepEqual((await numbers(wall, 'td:last-child')).sort((a, b) => a - b), late.slice(2));
  await sees(wall, `另有2个，共逾期${late[0] + late[1]}件`);
  await wall.locator('.township').first().click();
  assert.deepEqual(await counts(), [0, 20, 0, 0, 13]);
  await wall.unrouteAll();
});

// ---- passes and the city ----

const summary = async (pass = link) => county.ask({ headers: { authorization: `Bearer ${pass.split('#')[1]}` } }, '/api/v1/screen/show');

await test("a township's pass gets nothing of other places or of persons", async () => {
  const { text } = await summary((await county.ask(chief, '/api/v1/token/create', { allow: 'screen show', area: TOWN })).json.link);
  assert.deepEqual([...new Set(text.match(/610999\d{6}/g))].sort(), [COUNTY, TOWN, VILLAGE]);
  assert.doesNotMatch(text, /王建国|周正|张德福|H10\d\d|cadre/);
});

await test("a city's screen adds up its counties, and names a county that sends no progress", async () => {
  const { text, json: { area_progress, area_totals: areas, at } } = await summary();
  const others = { // a copy of this county, and one with an older version of the program
    east: text.replaceAll('610999', '610998').replace(areas[0].name, '东川县'),
    old: JSON.stringify({ at, area_totals: [{ code: '610997000000', name: '南山县', monitored_count: 5, helped_count: 9 }] }),
  };
  const server = http.createServer((request, response) => response.end(others[request.headers.authorization.slice(7)])).listen(0, '127.0.0.1');
  await once(server, 'listening');
  for (const name in others) county.write(name, `http://127.0.0.1:${server.address().port}/screen#${name}\n`);
  county.edit('shouwang.yaml', 'reply_to', 'county_files: [east, old], reply_to');
  await county.stop();
  await county.start();
  await until('the other counties', async () => (await summary()).json.counties.every(c => c.text));
  await wall.reload();
  await inspectWall('screen-city');
  const own = area_progress.find(a => a.code === COUNTY).by_figure, { measure_rate, mean_days } = (await tablesOf(MONTH, COUNTY)).areas.rows.at(-1);
  assert.deepEqual((await numbers(wall, '.figure b')).slice(0, 5), [2 * own.monitored + 5, 2 * own.alerts, 2 * own.helped, measure_rate, mean_days]);
  await sees(wall, '进展和走势不含南山县');
  for (const name of ['清岭县', '东川县', '南山县']) await sees(wall.locator('.schematic'), name);
});

await test('nothing was loaded from another host', async () => {
  assert.deepEqual([[...hosts], complaints], [[county.address], []]);
});

await test('a family that informants say can cope counts as asked, but not as visited', async () => {
  await county.publish(...[1056, 1057, 1058].flatMap(n => county.yellowBill(n, 9000)));
  const cases = ['H1056', 'H1057', 'H1058'].map(household => county.caseOf(household));
  for (const by of ['neighbour', 'team', 'cadre', 'colleague']) {
    for (const number of cases.filter(number => county.stateOf(number) === 'asking')) {
      await county.tool('case', 'act', number, 'not_true', '--by', by).catch(() => 'this person was not asked');
    }
  }
  const coping = cases.filter(number => county.stateOf(number) === 'closed').length; // the others get a spot check
  const [{ found, asked, visited, confirmed }] = (await tablesOf(MONTH, TOWN)).funnel.rows;
  assert.ok(coping > 0);
  assert.deepEqual([found, asked, visited, confirmed], [expected.found + 3, coping, expected.visited, expected.confirmed]);
});

await test('the charts begin with go-live', async () => {
  await page.goto(`/workbench#report?month=2026-12&area=${TOWN}`);
  await sees(page, '自11月启用起');
  assert.deepEqual(await numbers(page, '.trend b'), ['alerts', 'helped', 'monitored'].flatMap(key => ['2026-11', '2026-12'].map(month => recount(month)[key])));
});

await test("an erasure leaves the county's funnel as it was", async () => {
  const before = await tablesOf(MONTH, COUNTY);
  await county.tool('household', 'erase', '--yes', 'H1015', '--by', '周正', '--reason', '本人申请');
  const after = await tablesOf(MONTH, COUNTY);
  assert.deepEqual([after.funnel, after.days], [before.funnel, before.days]);
  const resolved = tables => tables.areas.rows.map(row => [row.name, row.resolved]);
  assert.deepEqual(resolved(after), resolved(before), 'and the case in its township');
});

await browser.close();
await done(county, /.*more than a week ahead.*/g);
