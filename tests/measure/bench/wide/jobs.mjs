// jobs.mjs - the long jobs, each beside a reference that the program sqlite3 runs on the same files.
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import { promisify } from 'node:util';

/** @typedef {import('./county.mjs').LivedCounty} County */
/** @typedef {(county: County) => Promise<unknown>} Work */

const BILLS = 20000;
const CHANGES = JSON.stringify({ params: { yellow_line: '15' } });

/** @type {(county: County, ...script: string[]) => Promise<unknown>} */
const sqlite3 = (county, ...script) => promisify(execFile)('sqlite3', ['reference.db', ...script], { cwd: county.work });
/** @type {typeof sqlite3} */
const afresh = (county, ...script) => {
  fs.rmSync(`${county.work}/reference.db`, { force: true });
  return sqlite3(county, ...script);
};
const importRegister = ['households', 'persons', 'assignments'].flatMap(table =>
  [`.import --csv county/${table}.csv ${table}`, `create unique index ${table}_id on ${table} (id)`]);

/** @type {Record<string, Work>} */
export const REFERENCES = {
  // Imports the events as text, and sums them by subject.
  history: county => afresh(county, 'create table event (body)', '.mode ascii', '.separator \x1f \\n',
    '.import county/history.jsonl event', '.output /dev/null',
    "select body ->> 'subject', sum(body ->> '$.data.self_paid') from event where json_valid(body) group by 1"),
  register: county => afresh(county, ...importRegister),
  // Runs after `register`, and joins the tables that it has left.
  export: county => sqlite3(county, '.mode csv', '.output export.csv', 'select * from persons join households h on h.id = household order by h.id'),
  bills: county => afresh(county, '.import --csv bills.csv bills', 'create unique index number on bills (结算单号)'),
  copy: county => afresh(county, "attach 'file:data/shouwang.db?mode=ro' as county", '.backup county copy.db'),
};

/**
 * Writes a table of bills for persons from all over the county, and the same number as events.
 * @param {County} county
 */
export function writeBills(county) {
  const persons = String(county.read('county/persons.csv')).trim().split('\n').slice(1).map(line => line.split(',')[0]);
  const personOf = (/** @type {number} */ n) => persons[n * 7919 % persons.length], all = [...Array(BILLS).keys()];
  const table = (/** @type {string[]} */ rows) => ['证件号码,医疗类别,结算日期,个人负担,结算单号', ...rows].join('\n');
  county.write('bills.csv', table(all.map(n => `${personOf(n)},普通门诊,${county.daysAgo(1 + n % 9)},${10 + n % 90},J${n}`)));
  county.write('keyless.csv', ['身份证号,出院日期,住院总费用,报销金额,大病保险报销金额',
    ...all.map(n => `${persons[0]},${county.daysAgo(1)},${(1 + n) / 100},0,0`)].join('\n'));
  county.write('bills.jsonl', all.map(n =>
    county.event('medical.bill', `person-idno/${personOf(n)}`, { kind: 'outpatient', self_paid: 10 + n % 90 })).join('\n'));
}

/** @type {(...words: string[]) => Work} */
const tool = (...words) => county => county.tool(...words.map(word => word.replace(/^\.\//, `${county.work}/`)));
/** @type {(query: string) => Work} */
const download = query => async county => {
  const answer = await county.ask(await county.login('county'), `/api/v1/${query}`);
  if (answer.status !== 200) throw new Error(`${query}: ${answer.text}`);
};

/**
 * They run once, in this order.
 * @type {[name: string, reference: string, work: Work][]}
 */
export const JOBS = [
  ['CLI   rules backtest', 'history', tool('rules', 'backtest')],
  ['CLI   rules backtest --changes', 'history', tool('rules', 'backtest', '--changes', CHANGES)],
  ['CLI   rules preview --changes', 'history', tool('rules', 'preview', '--changes', CHANGES)],
  ['CLI   db verify', 'history', tool('db', 'verify')],
  ['CLI   db backup', 'copy', tool('db', 'backup', './backup.db')],
  ['CLI   household export, CSV', 'export', tool('household', 'export', '--format', 'csv')],
  ['HTTP  household/export, XLSX', 'export', download('household/export?format=xlsx')],
  ['HTTP  household/list, XLSX', 'export', download('household/list?format=xlsx')],
  ['HTTP  case/list, XLSX', 'export', download('case/list?format=xlsx')],
  ['CLI   income list, all', 'export', tool('income', 'list')],
  ['CLI   event import, the register again', 'register', tool('event', 'import', './county/households.csv', './county/persons.csv', './county/assignments.csv')],
  ['CLI   event import, 20 000 bills', 'bills', tool('event', 'import', './bills.csv')],
  ['CLI   event import, the same bills again', 'bills', tool('event', 'import', './bills.csv')],
  ['CLI   event import, 20 000 rows of one person without a key', 'bills', tool('event', 'import', './keyless.csv')],
  ['ZMQ   event publish, 20 000 bills', 'bills', tool('event', 'publish', '--quiet', './bills.jsonl')],
  ['CLI   household erase', 'history', tool('household', 'erase', '--yes', 'H1020', '--by', 'county', '--reason', '本人申请')],
];
