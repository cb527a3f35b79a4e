// tour.js - opens every page of one prepared county. tour.t.js runs it as a test. As a program it
// takes pictures of the pages whose names match PATTERN, and prints their faults:
//
//     [COUNTY=FOLDER] [AXE=1] [FULL=1] node tests/pages/tour.js [PATTERN [WIDTH,…]]
//
// The pictures and their contact sheets go to build/pages/tour/. COUNTY keeps the county for the next
// run, AXE adds axe-core, and FULL shows whole pages instead of their first screens.
import fs from 'node:fs';
import { fileURLToPath } from 'node:url';
import { browser, complaints, faultsOf, resize, sees, settled, tap, unfold, visit } from './browser.js';
import { VILLAGE, build } from './county.js';
import { showPlaces } from './places.js';
import { openTourCounty } from './tour-county.js';

const large = page => tap(page, '大字');

async function failRequest(page) {
  await page.route('**/case/list*', route => route.abort());
  await page.reload();
  await sees(page, '没有取到数据');
}

// Shows the steps of the setup, although the county has gone live.
async function reopenSetup(page) {
  const json = await page.evaluate(async () => (await fetch('/api/v1/setup/show')).json());
  json.is_in_setup = json.supervisors[0].is_tested = true;
  await page.route('**/setup/show*', route => route.fulfill({ json }));
  await page.reload();
  await sees(page, /下一步$|正式启用/);
}

// Each stop is [name, who, url, prepare?, expected?]. {braces} in the url name an id of tour-county.js.
// `prepare` acts on the loaded page. `expected` matches a fault that the stop must show.
export const stops = [
  ['login', null, '/login'],
  ['setup-link', null, '/setup'],
  ['apply', null, `/apply?village=${VILLAGE}`],
  ['receipt', null, '/apply/{receipt}'],

  ['my', 'cadre', '/my'],
  ['my-large', 'cadre', '/my', large],
  ['my-empty', 'colleague', '/'],
  ['my-team', 'team', '/my'],
  ['me', 'team', '/me'],

  ['phone-case', 'cadre', '/c/{orange.case}'],
  ['phone-case-unfolded', 'cadre', '/c/{red.case}', unfold],
  ['phone-case-long', 'cadre', '/c/{long.case}', large],
  ['phone-case-monitored', 'cadre', '/c/{monitored.case}'],
  ['phone-case-measure', 'cadre', '/c/{monitored.case}#act-measure'],
  ['phone-case-closed', 'cadre', '/c/{closed.case}'],
  ['phone-case-vote', 'neighbour', '/c/{yellow.case}'],
  ['phone-case-approval', 'town', '/c/{approval.case}'],
  ['story', 'cadre', '/story/{monitored.case}'],

  ['visit', 'cadre', '/c/{orange.case}#visit'],
  ['visit-large', 'cadre', '/c/{long.case}#visit', large],
  ['visit-unfolded', 'cadre', '/h/{poor}#visit', unfold],

  ['phone-households', 'cadre', '/households'],
  ['phone-households-empty', 'auditor', '/households'],
  ['phone-household', 'cadre', '/h/{monitored}'],
  ['phone-household-long', 'cadre', '/h/{long}', unfold],
  ['phone-household-sparse', 'cadre', '/h/{sparse}'],
  ['events', 'cadre', '/events/{monitored}'],
  ['savings', 'neighbour', '/savings'],
  ['report-family', 'cadre', '/report'],
  ['not-found', 'cadre', '/nowhere', null, /status 404/],
  ['totp', 'county', '/totp'],

  ['paper', 'county', '/form/{monitored.case}/approval'],
  ['paper-batch', 'county', '/forms?forms=notice&cases={monitored.case},{approval.case}'],

  ...[
    'todo', 'review/{change}', 'assign/{reply}', 'applications', 'tasks',
    'cases', 'case/{red.case}', 'posters',
    'households', 'household/{monitored}', 'incomes', 'benefits', 'national',
    'upload', 'differences',
    'report', 'passes',
    'tune', 'settings', 'staff', 'cards', 'setup',
  ].map(path => [path.split('/')[0], 'county', `/workbench#${path}`]),
  ...[1, 2, 3, 4, 5].map(step => [`setup-${step}`, 'county', `/workbench#setup/${step}`, reopenSetup]),
  ['benefits-totals', 'county', '/workbench#benefits', page => tap(page, /^合计/).then(() => sees(page, '还有几户没有解决'))],
  ['differences-kind', 'county', '/workbench#differences?kind=difference'],
  ['staff-posts', 'county', `/workbench#staff?area=${VILLAGE}`],
  ['settings-unfolded', 'county', '/workbench#settings', unfold],
  ['tune-rules', 'county', '/workbench#tune?view=rules'],
  ['tune-town', 'town', '/workbench#tune', page => unfold(page).then(() => sees(page, '走访来由'))],
  ['case-monitored', 'county', '/workbench#case/{monitored.case}'],
  ['case-menu', 'county', '/workbench#case/{long.case}', page => tap(page, '更多')],
  ['case-visit', 'county', '/workbench#case/{orange.case}', page => tap(page, '去过了').then(() => unfold(page))],
  ['household-long', 'county', '/workbench#household/{long}'],
  ['household-sparse', 'county', '/workbench#household/{sparse}'],
  ['cases-filters', 'county', '/workbench#cases', page => page.locator('.query > button').dispatchEvent('click')],
  ['cases-empty', 'county', `/workbench#cases?area=${VILLAGE}&only=held`],
  ['cases-failed', 'county', '/workbench#cases', failRequest, /没有取到数据/],
  ['cases-unfolded', 'county', `/workbench#cases?area=${VILLAGE}`, page => unfold(page).then(() => sees(page, '每天早上按名额'))],
  ['tasks-of-rule', 'county', '/workbench#tasks?rule=loan'],
  ['applications-phone', 'county', '/workbench#applications', page => tap(page, '登记电话申报')],
  ['todo-history', 'county', '/workbench#todo?scope=all'],
  ['todo-approvals', 'county', '/workbench#todo?kind=approval'],
  ['todo-town', 'town', '/workbench#todo'],
  ['case-approval', 'town', '/workbench#case/{approval.case}'],
  ['audit', 'auditor', '/workbench#audit'],

  ['screen', null, '/screen#{pass}'],
  ['screen-3', null, '/screen#{pass}', page => showPlaces(page, [2, 1])],
  ['screen-6', null, '/screen#{pass}', page => showPlaces(page, [3, 2, 1])],
  ['screen-12', null, '/screen#{pass}', page => showPlaces(page, [5, 4, 3])],
  ['screen-60', null, '/screen#{pass}', page => showPlaces(page, [9, 6, 12, 7, 5, 8, 7, 6])],
  ['screen-300', null, '/screen#{pass}', page => showPlaces(page, [20, 14, 26, 18, 22, 30, 10, 20, 17, 23, 19, 21, 25, 15, 20])],
  ['screen-zeros', null, '/screen#{pass}', page => showPlaces(page, [12], 0)],
  ['screen-refused', null, '/screen?#revoked'],
];

// Returns the width for which a page is designed.
const widthOf = url => url.startsWith('/screen') ? 1920 : /^\/(workbench|form)/.test(url) ? 1440 : 360;

export class Tour {
  #pages = new Map(); // one for each person

  async open() { return Object.assign(this, await openTourCounty(process.env.COUNTY)); }

  #idOf(key) {
    if (!this.ids[key]) throw new Error(`the county has no ${key}`);
    return this.ids[key];
  }

  // Opens a stop and returns its faults. The options are those of faultsOf().
  async faultsAt([name, who, url, prepare, expected], widths, options) {
    if (!this.#pages.has(who)) this.#pages.set(who, await visit(this.county, who));
    const page = this.#pages.get(who), faults = [];
    try {
      await resize(page, widthOf(url));
      const response = await page.goto(url.replace(/{(.*?)}/g, (_, key) => this.#idOf(key)));
      if (response?.status() >= 400) faults.push(`status ${response.status()}`);
      if (url.startsWith('/workbench#')) await page.locator(`[data-page=${url.match(/#(\w+)/)[1]}]`).waitFor();
      await settled(page);
      await prepare?.(page);
      faults.push(...await faultsOf(page, `tour/${name}`, widths, { withTargets: true, ...options }));
      if (prepare) await page.evaluate(() => localStorage.clear());
    } catch (error) {
      faults.push(error.message);
    }
    if (prepare) await page.unrouteAll().then(() => page.goto('about:blank'));
    const unexpected = faults.filter(fault => !expected?.test(fault));
    if (expected && unexpected.length === faults.length) unexpected.push(`does not show ${expected}`);
    return [...unexpected, ...complaints.splice(0)];
  }
}

// Puts the pictures of one width on sheets of two rows, and prints the sheets' paths.
async function writeSheets(folder, names, width) {
  const columns = width <= 768 ? 4 : 2, shown = Math.min(width, 1920 / columns);
  const page = await browser.newPage({ viewport: { width: Math.min(columns, names.length) * (shown + 8), height: 100 } });
  const figures = names.map(name => `<div style="float: left; margin: 4px">${name}<div style="max-height: 1800px; overflow: hidden">
    <img width="${shown}" src="data:image/png;base64,${fs.readFileSync(`${folder}/${name}-${width}.png`, 'base64')}"></div></div>`);
  const row = () => `<div style="display: flow-root">${figures.splice(0, columns).join('')}</div>`;
  for (let n = 1; figures.length > 0; n++) {
    const path = `${folder}/sheet-${width}-${n}.png`;
    await page.setContent(`<body style="margin: 0; background: silver">${row()}${row()}`);
    await page.screenshot({ path, fullPage: true });
    console.log(path);
  }
}

async function main(pattern = '', widthList) {
  const chosen = stops.filter(([name]) => name.match(pattern)), folder = `${build}/pages/tour`;
  if (chosen.length === 0) throw new Error(`no stop matches; there are: ${stops.map(([name]) => name).join(' ')}`);
  const widthsOf = ([, , url]) => widthList?.split(',').map(Number) ?? [widthOf(url)];
  process.env.PAGE_TIMEOUT_MS ??= 20000;
  fs.rmSync(folder, { recursive: true, force: true });
  const tour = await new Tour().open();
  for (const stop of chosen) {
    for (const fault of await tour.faultsAt(stop, widthsOf(stop), { withAxe: process.env.AXE === '1', fullPage: process.env.FULL === '1' })) {
      console.log(`${stop[0]}: ${fault}`);
      process.exitCode = 1;
    }
  }
  for (const width of new Set(chosen.flatMap(widthsOf))) {
    await writeSheets(folder, chosen.map(([name]) => name).filter(name => fs.existsSync(`${folder}/${name}-${width}.png`)), width);
  }
  await browser.close();
  process.exit();
}

if (process.argv[1] === fileURLToPath(import.meta.url)) await main(...process.argv.slice(2));
