// requests.mjs - the pages and everyday commands. Each should cost what it shows, in any county.
import { VILLAGE } from '../../../pages/county.js';

/** @typedef {Record<'household' | 'number' | 'month' | 'phone' | 'setting', string>} Samples */
/** @typedef {{name: string, required?: boolean}[]} Parameters */

const PAGE = 50;

// Queries that are not timed here: long jobs, streams, and those that need something the county lacks.
const OTHERS = /^(rules\/(backtest|preview)|watch|upload\/(show|preview|columns|layout)|gateway\/heard|event\/(show|refused-rows)|review\/show|tuning\/check)$/;

// Arguments with which a query does other work than without them.
/** @type {(samples: Samples) => string[]} */
const VARIANTS = ({ household, number, month, phone }) => [
  `explain?household=${household}`, `explain?case=${number}`, `why?id=${household}`, `why?case=${number}`,
  `report/month?month=${month}`, `report/month?year=${month.slice(0, 4)}`, 'report/stats?group_by=rule',
  `income/list?area=${VILLAGE}`, 'income/list?due=true', 'benefit/list?totals=true', 'benefit/list?referral=overdue',
  `case/list?month=${month}`, 'case/list?sort=due', 'case/list?sort=rank', 'case/list?search=张德福', 'case/list?stage=closed',
  'household/list?search=张德福', 'task/list?visits=true', `message/list?case=${number}`, `message/list?to=${phone}`,
  'message/list?to=王建国', `upcoming?case=${number}&nearby=true&days=14`,
  `audit/list?subject=${household}`, 'staff/list?text=王建国',
];

/** @type {(samples: Samples) => string[]} */
const PHONE_PAGES = ({ household, number }) => [
  '/my', '/me', '/households', '/report', `/h/${household}`, `/events/${household}`, `/c/${number}`, `/story/${number}`,
];

/**
 * Returns the query with its required arguments, or throws if one has no sample yet.
 * @param {string} path @param {Parameters} parameters @param {Samples} samples
 */
function withSamples(path, parameters, { household, number, setting }) {
  /** @type {Record<string, string>} */
  const samples = { case: number, household, area: VILLAGE, code: VILLAGE, forms: 'check', cases: number, name: '石桥村' };
  if (path.startsWith('form/')) samples.name = 'check';
  if (path.startsWith('setting/')) samples.name = setting;
  const names = parameters.filter(p => p.required || (p.name === 'cases' && path === 'form/print')).map(p => p.name);
  const missing = names.find(name => !(name in samples));
  if (missing) throw new Error(`${path}: there is no sample for ${missing}`);
  return `${path}?${new URLSearchParams(names.map(name => [name, samples[name]]))}`;
}

/**
 * Returns the command line of a query. A required argument has no option of its own.
 * @param {string} query @param {Parameters} parameters
 */
function commandOf(query, parameters) {
  const [path, search] = query.split('?');
  const isBare = (/** @type {string} */ name) => ['id', 'month', 'text'].includes(name) && !path.startsWith('case/') || (path === 'explain' && name === 'household') ||
    parameters.some(p => p.name === name && p.required);
  return [...path.split('/'), ...[...new URLSearchParams(search)].flatMap(([name, value]) =>
    isBare(name) ? [value] : [`--${name.replaceAll('_', '-')}`, ...value === 'true' ? [] : [value]])];
}

/**
 * Returns a function for each request, by its name. They come from the county's own OpenAPI document.
 * @param {import('./county.mjs').LivedCounty} county
 */
export async function requestsOf(county) {
  const { paths } = JSON.parse(await county.tool('schema', 'openapi'));
  const [{ name: setting }] = await county.items('setting', 'list');
  const samples = { household: 'H1000', number: await county.collapse('H1000'), month: county.daysAgo(30).slice(0, 7), phone: '13800138001', setting };
  const [officer, cadre, leader] = [await county.login('county'), await county.login('cadre'), await county.login('team')];
  /** @type {(query: string) => Parameters} */
  const parametersOf = query => paths[`/api/v1/${query.split('?')[0]}`].get.parameters ?? [];
  const variants = VARIANTS(samples);
  const queries = Object.keys(paths).filter(path => paths[path].get && path.startsWith('/api/v1/'))
    .map(path => path.slice('/api/v1/'.length))
    .filter(path => !OTHERS.test(path) && !['explain', 'why', 'schema/openapi'].includes(path))
    .map(path => withSamples(path, parametersOf(path), samples));
  /** @type {Map<string, () => Promise<unknown>>} */
  const requests = new Map();
  /** @type {(who: object, url: string, form?: object) => Promise<void>} */
  const ask = async (who, url, form) => {
    const answer = await county.ask(who, url, form);
    if (answer.status >= 400) throw new Error(`${url}: ${answer.status} ${answer.text.slice(0, 200)}`);
  };
  const isAllowed = async (/** @type {string} */ query) => (await county.ask(officer, `/api/v1/${query}`)).status !== 403;
  const nameOf = (/** @type {string} */ text) => text.replace(/\?$/, '').replace(new RegExp(`\\b${samples.number}\\b`), 'N');

  for (const query of [...queries, ...variants]) {
    const parameters = parametersOf(query);
    const paged = parameters.some(p => p.name === 'cursor') ? `${query}&limit=${PAGE}` : query;
    // The exit status 1 reports a finding, such as a feed that is silent.
    requests.set(nameOf(`CLI   ${commandOf(query, parameters).join(' ')}`),
      () => county.tool(...commandOf(paged, parameters)).catch(error => { if (!error.out) throw error; }));
    if (!/^(explain\?household|why\?id)/.test(query) && await isAllowed(paged)) requests.set(nameOf(`HTTP  ${query}`), () => ask(officer, `/api/v1/${paged}`));
  }
  for (const page of PHONE_PAGES(samples)) requests.set(nameOf(`phone ${page}`), () => ask(cadre, page));
  let income = 40000;
  return requests
    .set('phone /my of a team leader', () => ask(leader, '/my'))
    .set('phone /my of an officer', () => ask(officer, '/my'))
    .set('HTTP  /metrics', async () => (await fetch(`${county.monitoring}/metrics`)).text())
    .set('CLI   event publish, one bill', () => county.publish(county.bill(1002, 1)))
    .set('CLI   case act', () => county.tool('case', 'act', samples.number, 'acknowledged', '--by', 'cadre').catch(() => 'a repeat'))
    .set('CLI   household set', () => county.tool('household', 'set', 'H1003', '--wages', ++income, '--business=0', '--property=0', '--transfers=0'))
    .set('HTTP  household/set', () => ask(officer, '/api/v1/household/set', { household: 'H1003', wages: String(++income), business: '0', property: '0', transfers: '0' }))
    .set('SMS   a reply', () => county.reply('cadre', `${samples.number} 收到`));
}
