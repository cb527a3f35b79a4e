// county.mjs - a generated county that has lived through its history, and the clocks that time it.
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { County, until } from '../../../pages/county.js';

const DAY = 86400000;
const STEP_DAYS = 28; // the clock moves in steps of this length
const HELPED_EVERY = 20; // cadres find need in one case of this many

/** @typedef {{seconds: number, processor: number}} Time */

const dayOf = (/** @type {number} */ time) => new Date(time).toISOString().slice(0, 10);

/**
 * Returns the processor seconds of a process, its threads and its finished children.
 * @param {number | 'self'} pid
 */
function processorSeconds(pid) {
  const fields = fs.readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ');
  const [own, ofChildren] = [11, 13].map(at => (Number(fields[at]) + Number(fields[at + 1])) / 100);
  return pid === 'self' ? ofChildren : own + ofChildren;
}

/**
 * Returns the elapsed seconds of `work`, and the processor seconds of the daemon and of all tools.
 * @param {() => Promise<unknown>} work
 * @param {LivedCounty} [county]
 * @returns {Promise<Time>}
 */
export async function timed(work, county) {
  const used = () => processorSeconds('self') + (county ? processorSeconds(county.pid) : 0);
  const before = used(), start = performance.now();
  await work();
  return { seconds: (performance.now() - start) / 1000, processor: used() - before };
}

export class LivedCounty extends County {
  #serial = 0;

  get pid() { return Number(this.daemon?.pid); }

  /**
   * Opens the county, from the folder `saved` if that exists. Otherwise it lives, and is saved there.
   * @param {{households: number, days: number, seed: number, saved?: string}} plan
   */
  async live({ households, days, seed, saved }) {
    const start = Date.parse(this.today), end = start + days * DAY, isSaved = saved !== undefined && fs.existsSync(saved);
    this.today = dayOf(end);
    this.generate(households, days, '--seed', seed, '--outpatient', 2);
    this.#addIdentityNumbers();
    this.today = dayOf(start);
    await this.open({ households: 0, saved: isSaved ? saved : '' });
    this.edit('shouwang.yaml', 'profile: kannel,', '$& change: {limits: {concurrency: 64}},');
    await this.tool('rules', 'reload');
    if (!isSaved) await this.#liveThrough(start, end);
    this.today = dayOf(end);
    if (saved && !isSaved) await this.save(saved);
    await this.settle();
    return this;
  }

  #addIdentityNumbers() {
    const [heading, ...rows] = this.read('county/persons.csv').trim().split('\n'), born = new Map();
    const numbered = rows.map(row => {
      const [sex, birth] = row.split(',').slice(3), serial = (born.get(sex + birth) ?? 0) + 2;
      const digits = `610999${birth.replaceAll('-', '')}${String(serial + Number(sex === '男')).padStart(3, '0')}`;
      born.set(sex + birth, serial);
      return `${digits}${'10X98765432'[[...digits].reduce((sum, digit) => (sum + Number(digit)) * 2 % 11, 0)]},${row}`;
    });
    this.write('county/persons.csv', [`idno,${heading}`, ...numbered].join('\n'));
  }

  daysAgo(/** @type {number} */ n) { return dayOf(Date.parse(this.today) - n * DAY); }

  start() { return super.start(3600); } // a start without a snapshot reads the whole log

  /** @param {number} start @param {number} end */
  async #liveThrough(start, end) {
    const history = fs.openSync(`${this.work}/county/history.jsonl`, 'r');
    let rest = '';
    await this.tool('event', 'import', `${this.work}/county`);
    for (let time = start; time < end;) {
      time = Math.min(time + STEP_DAYS * DAY, end);
      this.setClock(`${dayOf(time)}T10:30`);
      await this.tool('clock', 'confirm', '--yes');
      rest = this.#cutHistory(history, rest, dayOf(time));
      await this.publishFile('step.jsonl');
      await this.#answerCases();
      this.texts.length = 0;
    }
    fs.closeSync(history);
  }

  /**
   * Writes the events that were recorded before `day` to step.jsonl, and returns the text read beyond them.
   * @param {number} history @param {string} rest @param {string} day
   */
  #cutHistory(history, rest, day) {
    const chunk = Buffer.alloc(1 << 20), lines = [];
    for (let text = rest, n; ; text += chunk.toString('latin1', 0, n)) {
      const whole = text.split('\n');
      text = whole.pop() ?? '';
      const later = whole.findIndex(line => (line.match(/"recordedtime":"([\d-]{10})/)?.[1] ?? '') >= day);
      lines.push(...later < 0 ? whole : whole.slice(0, later));
      if (later >= 0 || (n = fs.readSync(history, chunk)) === 0) {
        this.write('step.jsonl', Buffer.from(lines.join('\n'), 'latin1'));
        return [...later < 0 ? [] : whole.slice(later), text].join('\n');
      }
    }
  }

  async #answerCases() {
    for (const storm of await this.items('storm', 'list')) {
      if (storm.state.name === 'held') await this.tool('storm', 'release', storm.storm, '--by', 'county', '--reason', '属实');
    }
    await this.settle();
    await this.#answerAs(row => row.owner?.id ?? 'deputy');
    await this.#answerAs(() => 'county'); // for the cases that take a second person
  }

  /** @param {(row: any) => string} personFor */
  async #answerAs(personFor) {
    const rows = [...await this.items('case', 'list', '--state', 'open'), ...await this.items('case', 'list', '--state', 'asking')];
    const answerTo = (/** @type {any} */ row) => row.household && row.case % HELPED_EVERY === 0 ? { act: 'helped', measure: '临时救助', reason: '家里急用' } : { act: 'not_true' };
    this.write('step.jsonl', rows.map(row => this.event('case.act', `case/${row.case}`, { by: personFor(row), ...answerTo(row) })).join('\n'));
    await this.publishFile('step.jsonl');
  }

  /**
   * Returns a CloudEvent with a new id.
   * @param {string} type @param {string} subject @param {object} data
   */
  event(type, subject, data) {
    return JSON.stringify({ specversion: '1.0', id: `${process.pid}-${++this.#serial}`, source: '测试', type, subject, data });
  }

  /** @param {string} name */
  async publishFile(name) {
    // The exit status 1 is for the lines that are bad on purpose.
    await this.tool('event', 'publish', '--quiet', `${this.work}/${name}`).catch(error => { if (error.code !== 1) throw error; });
    await this.settle();
  }

  /** @param {string[]} words @returns {Promise<any[]>} */
  async items(...words) {
    const printed = await this.tool(...words, '--format', 'json');
    return JSON.parse(printed.slice(0, printed.lastIndexOf('}') + 1)).items;
  }

  /** Waits until the daemon has evaluated every household, and has no child and no message on its way. */
  async settle() {
    const { pid } = this;
    await until('a quiet daemon', async () => {
      // A jump of the clock would close an idle connection, so none is kept.
      const status = await (await fetch(`${this.monitoring}/api/v1/status`, { headers: { connection: 'close' } })).json();
      return !status.county.is_evaluating && status.gateways.every((/** @type {any} */ gateway) => gateway.waiting_count === 0) &&
        fs.readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8') === '';
    }, 3600);
  }

  /** Waits until the daemon has also filled its caches, which it does in quiet moments. */
  async rest() {
    for (let before = -1, now; (now = processorSeconds(this.pid)) > before + 0.05; before = now) await sleep(4000);
    await this.settle();
  }

  /** Returns the numbers of inputs, cases and messages, in words. */
  describe() {
    const [inputs, cases, messages] = ['event', 'cases', 'message'].map(table => this.sql(`select count(*) from ${table}`));
    return `${inputs} inputs, ${cases} cases, ${messages} messages`;
  }
}
