// Tests permissions, sessions and attacks on the pages' server. It uses no browser, as an attacker
// would not. Every role is tried against every operation by a test that is generated from the table.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { COUNTY, County, OTHER_TOWN, TOWN, VILLAGE, phoneOf, top, until } from './county.js';
import { done, note, test } from './tap.js';

const county = await new County().open();
const status = async (...request) => (await county.ask(...request)).status;
const N = await county.collapse('H1000');
const application = { village: VILLAGE, name: '张德福', kind: 'ill', phone: '13900139001' };
const receipt = (await county.ask({}, '/apply', application)).headers.location;
await county.tool('application', 'accept', '1', '--household', 'H1000', '--by', '测试');
const as = { nobody: {} };
for (const who of ['cadre', 'colleague', 'neighbour', 'team', 'town', 'stranger', 'county', 'auditor']) as[who] = await county.login(who);
const pass = (await county.ask(as.town, '/api/v1/token/create', { allow: 'screen show', area: TOWN })).json.link.split('#')[1];
as.screen = { headers: { authorization: `Bearer ${pass}` } };

const PEOPLE = 'cadre colleague neighbour team town stranger county auditor', ALL = `${PEOPLE} nobody screen`;
const WORKBENCH = 'team town stranger county', HERE = 'team town county', MANAGE = 'town county', OFFICE = `${WORKBENCH} auditor`;
const api = path => encodeURI(`/api/v1/${path}`);
const command = (who, path, args) => [who, api(path), args];
const isRefusal = status => [401, 403, 404].includes(status);
// The pages, and the operations that the workbench uses with an object of one area.
const table = [
  ...['/login', '/setup', '/screen', '/manual/', '/workbench/shell.js', '/workbench/chart.js', '/workbench/codemirror.css'].map(url => [ALL, url]),
  [ALL, '/login', { phone: '13900000000' }],
  [ALL, '/apply'], [ALL, '/apply', application], [ALL, receipt], [ALL, receipt, { code: '1' }], ['', '/apply/1'],
  [`cadre ${HERE}`, '/applicant', { application: 1, owner: 'family' }],
  ['', '/setup', { key: 'guess' }],
  [`${WORKBENCH} screen`, '/api/v1/screen/show'],
  ...['/', '/my', '/me', '/households', '/savings', '/report'].map(url => [PEOPLE, url]),
  [PEOPLE, '/logout', {}],
  [`cadre ${HERE}`, `/c/${N}`], [`cadre ${HERE}`, `/story/${N}`], [`cadre ${HERE}`, `/form/${N}/check`],
  [`cadre ${HERE}`, `/c/${N}`, { act: 'acknowledged' }],
  [MANAGE, `/c/${N}`, { act: 'remind' }],
  [`cadre ${HERE}`, '/h/H1040'], [`cadre ${HERE}`, '/events/H1040'], [`cadre ${HERE}`, '/h/H1040', { savings: 1 }],
  [`cadre ${HERE}`, '/benefits/H1040', { benefit: 'dibao' }],
  [`cadre ${HERE}`, '/households', { household: 'H1040' }], [`cadre neighbour ${HERE}`, '/savings', { household: 'H1040', savings: 2 }],
  [`cadre colleague neighbour ${HERE}`, '/report', { village: VILLAGE, name: '田老四', text: '试' }],
  command(HERE, 'household/visit', { household: 'H1040', note: '去过了' }),
  [WORKBENCH, '/forms'], [OFFICE, '/workbench'], [OFFICE, '/totp'], [OFFICE, '/totp', { code: '1' }],
  ...Object.entries({
    [OFFICE]: ['workbench/session'],
    auditor: ['audit/list?kind=viewed', 'audit/list?from=2026-01-01&format=csv'],
    [WORKBENCH]: ['household/list', 'income/list', 'benefit/list', 'upcoming', 'review/list', 'workbench/map', 'task/list', 'case/list', 'household/list?search=张德福', 'household/list?unowned=true', 'staff/list?unreachable=true'],
    [HERE]: ['household/show?household=H1040', `household/list?area=${VILLAGE}`, `income/list?area=${VILLAGE}`, `benefit/list?area=${VILLAGE}`, `upcoming?area=${VILLAGE}`, `upcoming?case=${N}`, `case/show?case=${N}`, `task/list?area=${VILLAGE}`, `case/list?area=${VILLAGE}`, `explain?case=${N}`, `why?case=${N}`, `form/fill?case=${N}&name=check`, `form/print?forms=all&cases=${N}`, `report/month?month=2026-11&area=${VILLAGE}`],
    [MANAGE]: [`report/visits?area=${TOWN}`, `report/stats?group_by=rule&from=2026-01&area=${TOWN}`],
    'town stranger county': ['token/list'],
    county: ['storm/list', 'upload/list', 'event/rejected?rows=true', 'match/list', 'event/pending', 'feed/list', 'feed/compare', 'household/to-enter?area=610999000000', 'message/dead',
      'staff/list', `staff/posts?area=${VILLAGE}`,
      'setting/list', 'setting/show?name=text.visit1', 'tuning/show', 'tuning/choices', 'tuning/check', 'rules/preview', 'case/list?format=csv', 'event/rejected', 'report/month?month=2026-11', 'report/stats?from=2026-01&area=6109'],
    '': ['feed/gaps', 'nothing', 'case/show?case=99999'],
  }).flatMap(([who, paths]) => paths.map(path => [who, api(path)])),
  ['county', api('setup/show')], ['county', api('storm/summary')], command('county', 'setup/finish', {}), command('', 'setup/link', {}),
  command(HERE, 'case/act', { case: N, act: 'acknowledged' }),
  command(HERE, 'task/close', { household: 'H1000', rule: 'loan', reason: '试' }),
  command(MANAGE, 'case/act', { case: N, act: 'remind' }),
  command(MANAGE, 'household/assign', { household: 'H1059', cadre: '程敬堂' }),
  command('county', 'upload/send', { key: 'k', name: '表.csv', size: 9 }), command('county', 'upload/cancel', { upload: 1 }),
  command('', 'household/erase', { household: 'H1000', reason: '试' }),
  command(MANAGE, 'reply/record', { household: 'H1058', kind: 'ill' }),
  ...['staff/set', 'staff/set-posts', 'staff/leave', 'staff/hand-over', 'staff/remove', 'duty/set'].map(path => command('county', path, {})),
  ...[{}, { allow: 'screen *' }, { allow: ['screen show', 'case list'] }, { allow: 'screen show', token: 'mine' }]
    .map(wider => command('', 'token/create', { area: VILLAGE, days: 1, ...wider })),
  command(MANAGE, 'token/create', { allow: 'screen show', area: VILLAGE }), command('county', 'token/create', { allow: 'screen show', area: COUNTY }),
  command('county', 'setting/set', { name: 'text.visit1' }), command('county', 'setting/reset', {}),
  command('county', 'tuning/propose', {}),
  ['', '/metrics'], ['', '/-/login?cadre=county', {}], ['', '/-/reload', {}], ['', '/workbench/%2e%2e/phone/case.html'],
];

await test('each role by each path: what is not allowed is refused, and reveals nothing', async () => {
  const wrong = [];
  for (const [allowed, url, form] of table) {
    for (const who of ALL.split(' ')) {
      const { status, text } = await county.ask(url === '/logout' && as[who].token ? await county.login(who) : as[who], url, form);
      const isRefused = isRefusal(status);
      if (status >= 500 || isRefused === allowed.split(' ').includes(who) || (isRefused && /石桥|张[*德]/.test(text))) wrong.push(`${who} ${url}: ${status}`);
    }
  }
  note(`${table.length * ALL.split(' ').length} cells`);
  assert.equal(wrong.join('\n'), '');
});

await test('nobody may ask why about a whole household', async () => {
  for (const who of ALL.split(' ')) {
    const { status } = await county.ask(as[who], api('why?id=H1000'));
    assert.ok(who === 'county' ? status === 400 : isRefusal(status), `${who}: ${status}`);
  }
});

await test('a pass shows one place and no person, until somebody of that place ends it', async () => {
  const summary = (await county.ask(as.screen, '/api/v1/screen/show')).json;
  assert.deepEqual([Object.keys(summary), summary.area_totals.map(a => a.code)], [['at', 'highest_level', 'area_totals', 'term', 'figures', 'months', 'area_progress'], [TOWN, VILLAGE]]);
  assert.equal(await status({}, '/api/v1/screen/show', null, { authorization: `Bearer ${pass.slice(0, -1)}z` }), 401);
  table.push(['', '/api/v1/token/revoke', { token: pass.split('_')[1] }]);
  for (const who of ALL.split(' ').filter(who => !MANAGE.includes(who))) assert.ok(isRefusal(await status(as[who], ...table.at(-1).slice(1))));
  assert.equal(await status(as.town, ...table.at(-1).slice(1)), 200);
  assert.equal(await status(as.screen, '/api/v1/screen/show'), 401);
});

await test('no path of routes.c is missing above', async () => {
  const routes = [...fs.readFileSync(`${top}/daemon/interface/web/pages/routes.c`, 'utf8').matchAll(/\{"(GET|POST)", "(.*?)"/g)];
  assert.ok(routes.length > 15);
  for (const [, method, path] of routes) {
    assert.ok(table.some(([, url, form]) => !form === (method === 'GET') && RegExp(`^${path.replace('*', '.*')}($|\\?)`).test(url)), `${method} ${path}`);
  }
});

await test("lists and figures have nothing of another's town", async () => {
  await county.publish(['registry.household', 'household/H2000', { area: VILLAGE, name: '孙新来', kind: 'out' }]);
  for (const path of ['workbench/map', 'case/list', 'household/list', 'income/list', 'benefit/list?totals=true', 'household/list?unowned=true', 'token/list',
    'report/stats?group_by=village&from=2026-01&area=OWN', 'report/month?month=2026-11&area=OWN']) {
    assert.match((await county.ask(as.town, `/api/v1/${path.replace('OWN', TOWN)}`)).text, /大溪|石桥|610999900/, path);
    assert.doesNotMatch((await county.ask(as.stranger, `/api/v1/${path.replace('OWN', OTHER_TOWN)}`)).text, /大溪|石桥|610999900/, path);
  }
  assert.equal((await county.ask(as.colleague, `/c/${N}`)).text, (await county.ask(as.colleague, '/c/99999')).text);
});

await test('each look is kept, once an hour, and shown to the cadre', async () => {
  assert.equal(county.sql(`select group_concat(person) from audit_record where kind = 'viewed' and subject = 'case/${N}'`), 'cadre,team,town,county');
  assert.match((await county.ask(as.cadre, `/story/${N}`)).text, /谁看过[^]*苏慧梦/);
});

await test('another host, origin, token, cookie or author', async () => {
  const number = await county.collapse('H1001'), answer = [`/c/${number}`, { act: 'helped' }];
  const own = as.cadre.headers.cookie;
  assert.equal(await status(as.cadre, ...answer, { host: 'evil.example' }), 421);
  for (const origin of ['https://evil.example', 'null', `${county.address}0`]) assert.equal(await status(as.cadre, ...answer, { origin }), 403);
  for (const token of ['', as.team.token]) assert.equal(await status({ ...as.cadre, token }, ...answer), 403);
  for (const cookie of [own.slice(0, -1), `${own}0`, `__Host-sw=${'0'.repeat(32)}`, own.replace('__Host-', ''), own.replace('sw=', 'sw-browser='),
    '__Host-sw=', ';;=']) assert.equal(await status({}, '/my', null, { cookie }), 403, cookie);
  const viaApi = [api('case/act'), { case: number, act: 'helped' }];
  assert.equal(await status(as.team, ...viaApi, { origin: 'https://evil.example' }), 403);
  for (const token of ['', as.cadre.token]) assert.equal(await status({ ...as.team, token }, ...viaApi), 403);
  assert.equal(await status(as.team, api(`case/act?case=${number}&act=helped`)), 405);
  await county.ask(as.cadre, `/c/${number}?act=helped&token=${as.cadre.token}`);
  assert.equal(county.stateOf(number), 'open');
  await county.ask(...command(as.team, 'case/act', { case: number, act: 'helped', by: 'county' }));
  assert.equal(county.stepsOf(number, 'team'), 'needs_help');
});

await test('an answer that is sent again gets its first outcome, not that of a later one', async () => {
  const url = `/c/${await county.collapse('H1002')}`, got = [];
  for (const act of ['agreed', 'acknowledged', 'agreed', 'papers', 'acknowledged']) got.push(await status(as.cadre, url, { act, seen: 3 }));
  assert.deepEqual(got, [409, 200, 409, 409, 200]);
  assert.equal(await status(as.cadre, url, { household: 'H1030' }), 409, 'nobody asked them for names');
});

await test('a case gets one reminder a day', async () => {
  const remind = command(as.town, 'case/act', { case: await county.collapse('H1006'), act: 'remind' });
  assert.equal(await status(...remind), 200);
  county.pass(61);
  assert.equal(await status(...remind), 409);
});

await test('a word for the household is heard though it comes late', async () => {
  const [doubted, asked] = [await county.collapse('H1003'), await county.publish(...county.yellowBill(1004, 7000)).then(() => county.caseOf('H1004'))];
  for (const who of [as.cadre, as.team]) await county.ask(who, `/c/${doubted}`, { act: 'not_true', reason: '重复' });
  assert.equal(await status(as.cadre, `/c/${doubted}`, { act: 'needs_help', if_state: 'open' }), 200);
  assert.equal(county.stateOf(doubted), 'disputed');
  for (const who of [as.team, as.neighbour]) await county.ask(who, `/c/${asked}`, { act: 'not_true' });
  assert.equal(county.stateOf(asked), 'closed');
  assert.equal(await status(as.neighbour, `/c/${asked}`, { act: 'needs_help', if_state: 'asking' }), 200);
  assert.notEqual(county.stateOf(asked), 'closed');
});

await test('an informant only votes, and nobody is offered what would be refused', async () => {
  await county.publish(...county.yellowBill(1030, 9000));
  const voted = county.caseOf('H1030'), red = await county.collapse('H1031');
  const offered = async (who, number) => [...(await county.ask(who, `/c/${number}`)).text.matchAll(/name="(?:act|verdict)" value="(\w+)"/g)].map(m => m[1]);
  await county.ask(as.neighbour, `/c/${voted}`, { act: 'not_true' });
  await county.ask(as.team, `/c/${voted}`, { act: 'needs_help' });
  assert.deepEqual([county.stateOf(voted), await offered(as.neighbour, voted)], ['open', []]);
  await county.ask(as.neighbour, `/c/${voted}`, { act: 'not_true', reason: '家里能应付' });
  assert.equal(county.stateOf(voted), 'open');

  await county.ask(as.cadre, `/c/${red}`, { act: 'not_true', reason: '重复' });
  assert.ok(!(await offered(as.cadre, red)).includes('not_true') && (await offered(as.team, red)).includes('not_true'));
  for (const act of ['helped', 'proposed']) await county.ask(as.cadre, `/c/${red}`, { act, reason: '好了', ...act === 'helped' && { measure: '临时救助' } });
  assert.ok(!(await offered(as.team, red)).includes('agreed') && (await offered(as.town, red)).includes('agreed'));
  assert.equal(await status(as.team, `/c/${red}`, { act: 'agreed' }), 409);
});

await test('who has handed over a household, or a duty phone, has it no more', async () => {
  const number = await county.collapse('H1005'), before = await county.login('stranger');
  await county.ask(...command(as.town, 'household/assign', { case: number, cadre: '程敬堂' }));
  assert.deepEqual([await status(as.cadre, `/story/${number}`), await status(as.colleague, `/story/${number}`)], [403, 200]);
  await county.publish(['registry.cadre', 'cadre/next', { name: '新来的', phone: phoneOf('stranger') }], ['registry.team', 'team/T-stranger', { name: '组', leader: 'next' }]);
  assert.deepEqual([await status(before, '/my'), (await county.ask(await county.login('stranger'), api('workbench/session'))).json.name], [403, '新来的']);
});

await test('garbage in any field of any path harms nothing', async () => {
  const fields = 'skip cursor case act household phone code to text number seen name income members savings note once revision village'.split(' ');
  const operations = [['case/list', 'area level state outcome cause role owner name month only storm sort cursor'], ['case/show', 'case'], ['household/list', 'search sort cursor'],
    ['audit/list?kind=viewed', 'subject cursor limit'], ['rules/preview', 'changes rules'], ['tuning/check', 'changes form'], ['setting/show?name=holidays.2027', 'draft'],
    ['case/act', 'case act measure if_state until', { case: N, act: 'papers' }], ['household/assign', 'case cadre', { case: N, cadre: '没有此人' }],
    ['token/create', 'area', { allow: 'screen show' }], ['token/revoke', 'token', {}], ['review/approve', 'review', {}],
    ['tuning/propose', 'changes seal concerned', { changes: '{}', seal: 'x', reason: '试' }]];
  for (const value of ['', '\0', '--help', '-1', '4294967296', '[{},1,{"subject":"case"}]', '{"params":{"yellow_line":[]},"rules":1}', '户'.repeat(60)]) {
    const all = Object.fromEntries(fields.map(name => [name, value]));
    const requests = [
      ...table.filter(([, url]) => !url.startsWith('/api/')).map(([, url, form]) => [`${url.split('?')[0]}?${new URLSearchParams(all)}&rule=%ff%`, form && { ...form, ...all }]),
      ...operations.flatMap(([path, names, args]) => names.split(' ').map(name => args ? [api(path), { ...args, [name]: value }]
        : [`${api(path)}${path.includes('?') ? '&' : '?'}${new URLSearchParams({ [name]: value })}`])),
    ];
    for (const request of requests) assert.ok(await status(request[0].startsWith('/logout') ? await county.login('county') : request[0].includes('audit/') ? as.auditor : as.county, ...request) < 500, JSON.stringify(request));
  }
});

await test('what takes long is asked for again, and only by who asked first', async () => {
  const file = county.env.SHOUWANG_CONFIG, url = api(`why?case=${N}`);
  fs.renameSync(file, `${file}.real`);
  execFileSync('mkfifo', [file]); // the worker waits for its configuration
  const first = await county.askOnce(as.town, url), pipe = await fs.promises.open(file, 'w');
  fs.renameSync(`${file}.real`, file);
  assert.deepEqual([first.status, await status(as.county, url)], [202, 200]);
  await pipe.writeFile('spoilt: true');
  await pipe.close();
  assert.deepEqual([await status(as.town, url), await status(as.town, url)], [500, 200]);
});

await test('a code: once, despite wrong guesses, ten minutes, three an hour; strangers read the same', async () => {
  const phone = phoneOf('deputy'), attempt = (code, to = '') => county.ask({}, '/login', { phone, code, to });
  let code = await county.codeFor('deputy');
  const { headers } = await attempt(code, '//evil.example');
  assert.equal(headers.location, '/');
  assert.match(headers['set-cookie'].join('\n'), /^__Host-sw=.*HttpOnly; SameSite=Lax; Secure$/m);
  assert.equal((await attempt(code)).status, 403);
  code = await county.codeFor('deputy');
  for (let i = 0; i < 5; i++) await attempt('1');
  assert.equal((await attempt(code)).status, 303);
  code = await county.codeFor('deputy');
  county.pass(601);
  assert.equal((await attempt(code)).status, 403);
  const codes = who => county.texts.filter(t => t.to.endsWith(phoneOf(who)) && t.text.includes('验证码')).length;
  const words = async phone => (await county.ask({}, '/login', { phone })).text.replaceAll(phone, '');
  await until('three codes', async () => await attempt('') && codes('deputy') >= 3);
  for (const other of ['13900000000', phoneOf('idle'), phoneOf('team')]) assert.equal(await words(other), await words(phone));
  await until('the last code', () => codes('team'));
  assert.deepEqual([codes('deputy'), codes('idle')], [3, 0]);
});

await test('people.yaml gives and takes rights', async () => {
  county.edit('rules/system/people.yaml', 'of: township}', 'of: township, permissions: [tune]}');
  await assert.rejects(county.tool('rules', 'check'));
  county.edit('rules/system/people.yaml', 'permissions: [tune]', 'permissions: [export]');
  await county.tool('rules', 'reload');
  assert.equal(await status(as.town, api('token/list')), 401, 'a lost permission ends the login');
  as.town = await county.login('town');
  assert.equal(await status(as.town, api('token/list')), 403);
  assert.deepEqual([(await county.ask(await county.login('town'), api('case/list?format=csv'))).text.includes('石桥'),
    (await county.ask(await county.login('stranger'), api('case/list?format=csv'))).text.includes('石桥')], [true, false]);
});

await test('a lost phone and a new number end sessions; a restart from the log does not', async () => {
  await county.tool('staff', 'logout', 'team');
  await county.publish(['registry.cadre', 'cadre/neighbour', { name: '李会计', phone: '13700137000' }]);
  await county.stop();
  fs.rmSync(`${county.work}/data/shouwang.snapshot`);
  await county.start();
  assert.deepEqual([await status(as.team, '/my'), await status(as.neighbour, '/my'), await status(as.cadre, '/my')], [403, 403, 200]);
  assert.equal(await status(await county.login('team'), '/my'), 200);
  await county.tool('db', 'verify');
});

await test('a household is erased, and the service stopped, while pages are asked for', async () => {
  const number = await county.collapse('H1020');
  let asks = true, n = 0;
  await county.ask(...command(as.county, 'household/assign', { case: number, cadre: '程敬堂' }));
  for (const who of [as.town, as.county]) await county.ask(who, `/c/${number}`, { act: 'not_true', reason: '重复' });
  const askers = [...Array(16).keys()].map(async i => {
    const request = () => i > 2 ? [`/c/${N}`, { act: 'papers', seen: ++n }] : [i ? api('workbench/map') : `/c/${number}`];
    while (asks) await county.ask(as.county, ...request()).catch(() => 'it is down');
  });
  await county.tool('household', 'erase', '--yes', 'H1020', '--by', '管理员', '--reason', '本人要求');
  const story = await county.ask(as.county, `/story/${number}`), exit = await county.stop();
  asks = false;
  await Promise.all(askers);
  await county.start();
  assert.deepEqual([story.status, exit], [200, 0]);
  assert.doesNotMatch(story.text, /刘|1020/);
  assert.ok(!county.read('data/shouwang.db').includes('H1020'));
});

await test('people rotate at midnight, and so do their pages; logins grow old', async () => {
  await county.publish(['registry.assignment', 'assignment/A-1000', { household: 'H1000', cadre: 'cadre', from: '2025-01-01', until: '2026-11-18' }],
    ['registry.assignment', 'assignment/new', { household: 'H1000', cadre: 'colleague', from: '2026-11-19' }],
    ['registry.assignment', 'assignment/A-town', { area: TOWN, team: 'T-town', from: '2025-01-01', until: '2026-11-18' }]);
  county.pass(600);
  assert.deepEqual([await status(as.colleague, `/c/${N}`), await status(as.county, '/workbench'), await status(as.county, api('case/list?format=csv'))], [404, 200, 401]);
  assert.equal(await status(...command(as.county, 'event/retract', {})), 401);
  county.setClock('2026-11-19T00:01');
  await until('midnight', async () => await status(as.colleague, `/c/${N}`) === 200);
  assert.match((await county.ask(as.cadre, `/c/${N}`)).text, /<h1>这件事已由程敬堂负责。/);
  assert.deepEqual([await status(as.town, '/my'), await status(as.county, '/workbench'), await status(as.county, '/my')], [403, 403, 200]);
  county.pass(30 * 86400);
  await county.tool('clock', 'confirm', '--yes');
  assert.equal(await status(as.county, '/my'), 403);
});

await done(county, /.*the clock is more than a week ahead.*/);
