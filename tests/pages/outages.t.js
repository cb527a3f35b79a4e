// Fills in forms for a week, some with faults, while the network, the login and the daemon come and go.
// Afterwards each entry is recorded once with its date, or is on the phone with its reason. SEED=n tries another week.
import assert from 'node:assert/strict';
import { browser, complaints, sees, visit } from './browser.js';
import { County, until } from './county.js';
import { done, note, test } from './tap.js';

const DAY = 86400, FAMILIES = ['H1000', 'H1001', 'H1002', 'H1003'];
let dice = Number(process.env.SEED) || 1;
function below(n) { // Park and Miller's generator
  dice = dice * 48271 % 2147483647;
  return dice % n;
}

const county = await new County().open({ households: 20 });
const page = await visit(county, 'cadre');
const context = page.context();
const today = () => new Date((county.now + 8 * 3600) * 1000).toISOString().slice(0, 10);
const stored = () => page.evaluate(() => JSON.parse(localStorage[document.body.dataset.token] || '[]'));
const entered = { visits: [], spent: [], reports: [], lacking: 0, refused: 0 };
await page.clock.install({ time: Date.parse('2015-01-01') });
await page.goto('/households#visit');

// ---- what comes and goes ----

const cookies = await context.cookies();
await page.route(url => ['/households', '/report'].includes(url.pathname), async route => {
  const request = route.request();
  if (isUp.replies || !isUp.network || request.method() !== 'POST') return route.continue();
  await county.ask({ headers: await request.allHeaders() }, new URL(request.url()).pathname, request.postDataJSON()).catch(() => 'the daemon is down');
  return route.abort();
});
const switches = {
  network: is => context.setOffline(!is),
  login: is => is ? context.addCookies(cookies) : context.clearCookies(),
  daemon: is => is ? county.start() : county.stop('SIGKILL'),
  replies: () => {}, // without them, a form arrives but the phone does not learn it
};
const isUp = Object.fromEntries(Object.keys(switches).map(name => [name, true]));
async function turn(name, is) {
  if (isUp[name] !== is) await switches[name](isUp[name] = is);
}
async function pass(seconds) { // a request is never in flight while the two clocks jump
  await page.getByText('正在送出').waitFor({ state: 'detached' });
  county.pass(seconds);
  await page.clock.fastForward(seconds * 1000);
}

// ---- the forms ----

const submit = values => page.evaluate(typed => {
  const form = document.querySelector('form[data-says]');
  for (const name in typed) form.elements[name].value = typed[name];
  form.requestSubmit();
}, values);

async function recordVisit() {
  const household = FAMILIES[below(FAMILIES.length)], fault = below(6);
  const values = { household, needy: 'false', spent: below(2) ? '200' : '' };
  if (fault === 0) { // the page objects, and the cadre corrects it
    await submit({ ...values, phone: '159' });
    await sees(page.locator('#visit .fault'), '11位');
    values.phone = '';
  }
  if (fault === 1) entered.lacking++; // only the server objects
  await submit({ ...values, income: fault === 1 ? '6e4' : '' });
  entered.visits.push(`${household} ${today()}`);
  if (values.spent) entered.spent.push(`${household} ${today()}`);
}

async function reportFamily() {
  const name = `外来户${entered.reports.length + entered.refused}号`, isStray = below(4) === 0;
  // The county does not have this village, so it refuses the whole report.
  await page.evaluate(code => { document.querySelector('[name=village] :checked').value = code; }, isStray ? '610999999999' : '610999900201');
  await submit({ name, text: '没有住处' });
  if (isStray) entered.refused++;
  else entered.reports.push(name);
}

await test('a week of entries and outages', async () => {
  for (let step = 1; step <= 56; step++) {
    const name = Object.keys(switches)[below(4)];
    await turn(name, below(3) > 0);
    if (isUp.network && isUp.login && isUp.daemon && below(2)) {
      await page.goto(page.url().endsWith('/report') ? '/households#visit' : '/report');
    }
    await (page.url().endsWith('/report') ? reportFamily() : recordVisit());
    await pass(step % 8 ? 20 : DAY);
  }
  for (const name in switches) await turn(name, true);
  await page.goto('/my');
  await until('the phone has sent all', async () => (await stored()).every(a => a.held));
  note(`${entered.visits.length} visits, ${entered.lacking} of them with a fault; ${entered.reports.length} reports, and ${entered.refused} refused`);
});

await test('each visit and its spending is recorded once, on its day', async () => {
  const found = { 'visit.done': [], 'spend.record': [] };
  for (const id of FAMILIES) {
    const { other_events: events, forwarded_visits: forwarded } = JSON.parse(await county.tool('household', 'show', id, '--format', 'json'));
    for (const event of events) found[event.event_type.name]?.push(`${id} ${event.day}`);
    assert.deepEqual(forwarded, []);
  }
  assert.deepEqual(found['visit.done'].sort(), entered.visits.sort());
  assert.deepEqual(found['spend.record'].sort(), entered.spent.sort());
});

await test('each report is listed once', async () => {
  const { items } = JSON.parse(await county.tool('review', 'list', '--format', 'json'));
  assert.deepEqual(items.flatMap(item => JSON.stringify(item).match(/外来户\d+号/) ?? []).sort(), entered.reports.sort());
});

await test('the rest is on the phone with its reason', async () => {
  const cards = words => page.locator('#held .card', { hasText: words }).count();
  assert.deepEqual([await cards(/已记下.*的整数/), await cards(/还没记上.*没有住处.*村/), (await stored()).length],
    [entered.lacking, entered.refused, entered.lacking + entered.refused]);
  assert.deepEqual(complaints, []);
});

await browser.close();
await done(county);
