// data.js - the client of the daemon's API, and links to the workbench's own pages.
import { useEffect, useState } from './view.js';

const URL_MAX = 7000;
const REFUSALS = [400, 404, 409, 422]; // the statuses that refuse a command's content
// The notes of these commands are receipts. Those of most others are meant for the command line.
const WITH_RECEIPTS = ['case/act', 'household/assign', 'household/visit'];
const ARRIVED =
  '上一次提交其实已经送到，这次改的还没有记。请先看看最新情况；还要另记一次的，再提交一遍。';

/** The user and the county's vocabulary. They are loaded before any page is drawn. */
export const me = /** @type {Result<'workbench/session'>} */ ({});

/** @param {string} permission */
export const can = permission => me.permissions.includes(permission);

/** @type {(list: Labelled[], name: string) => string} */
export const labelOf = (list, name) => (list.find(e => e.name === name) || { label: name }).label;

/**
 * Writes a query string. Empty values are left out, and a list repeats its key.
 * @param {object} values
 */
export function query(values) {
  const pairs = Object.entries(values).flatMap(([key, value]) => [value].flat().map(v => [key, v]));
  return String(new URLSearchParams(pairs.filter(([, value]) => value)));
}

/** @type {(page: string, values?: Record<string, Scalar>) => string} */
export const link = (page, values = {}) => `#${page}?${query(values)}`.replace(/\?$/, '');

/**
 * @typedef {object} RequestOptions
 * @property {string} [method]
 * @property {string} [body]
 * @property {Record<string, string>} [headers]
 * @property {(percent: number) => unknown} [onProgress] follows a slow query; false gives it up
 */

/** @type {Map<RequestOptions, number>} the slow requests that have told how far they are */
const percents = new Map();

/** Returns the percentage of the slowest such request, or 0 if there is none. */
export const slowestPercent = () => (percents.size > 0 ? Math.min(...percents.values()) : 0);

/**
 * Sends a request and returns the response as JSON, text or a Blob. Throws a Failure.
 * @param {string} path
 * @param {RequestOptions} options
 * @returns {Promise<any>}
 */
async function request(path, options = {}) {
  const timeout = new AbortController();
  let response, body;
  setTimeout(() => timeout.abort(), 40000); // the daemon always responds within 30 s
  try {
    response = await fetch(`/api/v1/${path}`, {
      ...options,
      headers: { 'Accept-Language': 'zh-CN', Prefer: 'wait=2', ...options.headers },
      signal: timeout.signal,
    });
    const type = response.headers.get('Content-Type') || '';
    if (type.endsWith('json')) body = await response.json();
    else body = await (type.endsWith('sheet') ? response.blob() : response.text());
  } catch {
    throw new Error('连不上');
  }
  if (response.status === 202) {
    const isGivenUp = options.onProgress && options.onProgress(body.percent) === false;
    if (isGivenUp) return undefined;
    if (body.percent > 0) percents.set(options, body.percent);
    return request(path, options).finally(() => percents.delete(options));
  }
  if (response.ok) return body;
  throw Object.assign(new Error(body.detail || '系统没有答复，请刷新看看办成了没有'), {
    needsLogin: response.status === 401,
    code: body.code,
    status: response.status,
    faults: body.faults,
  });
}

/**
 * Runs a query. Arguments that are too long for a proxy, such as a rule file, are posted.
 * @template {Query} O
 * @param {O} operation
 * @param {Args<O>} [args]
 * @param {RequestOptions} [options]
 * @returns {Promise<Result<O>>}
 */
export function get(operation, args, options = {}) {
  const path = `${operation}?${query(args || {})}`.replace(/\?$/, '');
  const headers = { 'Content-Type': 'application/json', ...options.headers };
  return path.length < URL_MAX
    ? request(path, options)
    : request(operation, { ...options, method: 'POST', body: JSON.stringify(args), headers });
}

/** @type {Record<string, Promise<unknown>>} */
const libraries = {};

/**
 * Loads a script or style sheet of a Debian package once. Fails if the server lacks the package.
 * @param {string} name
 */
export const loadLibrary = name =>
  (libraries[name] =
    libraries[name] ||
    new Promise((onload, onerror) => {
      const [url, isStyle] = [`/workbench/${name}`, name.endsWith('.css')];
      const element = document.createElement(isStyle ? 'link' : 'script');
      const source = isStyle ? { rel: 'stylesheet', href: url } : { src: url };
      document.head.append(Object.assign(element, source, { onload, onerror }));
    }));

/**
 * One thing that the user enters, however often it has to be sent. `refusals` counts how often each
 * of its commands was refused.
 * @typedef {{id: string, refusals: Record<string, number>}} Submission
 */

/** @returns {Submission} */
export const newSubmission = () => ({
  id: crypto.getRandomValues(new Uint32Array(3)).join('-'),
  refusals: {},
});

/** @type {(Submission & {sent: string[]}) | undefined} */
let running;

/**
 * Calls `run` as one attempt at a submission. A command that an earlier attempt has carried out,
 * perhaps without a response, is not carried out again.
 * @template T
 * @param {Submission} submission
 * @param {() => Promise<T>} run
 */
export async function attempt(submission, run) {
  const own = (running = { ...submission, sent: [] });
  try {
    return await run();
  } finally {
    if (running === own) running = undefined;
  }
}

/** Returns the id of the submission that is being sent. */
export const submissionId = () => (running || newSubmission()).id;

/** Adopts the user's newest login, made in any window. Returns whether there was one. */
export async function followLogin() {
  const { name, csrf_token } = await get('workbench/session').catch(() => me);
  const isNew = name === me.name && csrf_token !== me.csrf_token;
  if (isNew) me.csrf_token = csrf_token;
  return isNew;
}

/**
 * Runs a command. Within attempt(), its idempotency key follows from the submission and from its
 * place in it. Only a refusal frees that place for a corrected command.
 * @template {Command} O
 * @param {O} operation
 * @param {Args<O>} args
 * @returns {Promise<Result<O>>}
 */
export async function post(operation, args) {
  const { id, refusals, sent } = running || { ...newSubmission(), sent: [] };
  const place = `${operation} ${sent.filter(other => other === operation).length}`;
  const key = `${id} ${place} ${refusals[place] || 0}`;
  const send = () =>
    request(operation, {
      method: 'POST',
      body: JSON.stringify(args),
      headers: {
        'Content-Type': 'application/json',
        'X-CSRF-Token': me.csrf_token,
        'Idempotency-Key': key,
      },
    });
  sent.push(operation);
  return send()
    .catch(async error => {
      if (error.code === 'forbidden' && (await followLogin())) return send();
      throw error;
    })
    .catch(error => {
      if (REFUSALS.includes(error.status)) refusals[place] = (refusals[place] || 0) + 1;
      if (error.code === 'key_reused') error.message = ARRIVED;
      throw error;
    });
}

/** Reloads all live data on the page. */
export const refresh = () => dispatchEvent(new Event('changed'));

/**
 * Runs a command and returns the server's words about its outcome.
 * @type {<O extends Command>(path: O, args: Args<O>) => Promise<string>}
 */
export async function submit(path, args) {
  const { notes = [] } = /** @type {{notes?: string[]}} */ (await post(path, args));
  return notes.join(' ') || '办好了1件。';
}

/**
 * Runs a command once for each set of arguments and returns a confirmation. Throws if any was
 * refused.
 * @template {Command} O
 * @param {O} operation
 * @param {Args<O>[]} calls
 */
export async function act(operation, ...calls) {
  /** @type {any[]} */
  const results = await Promise.all(
    calls.map(args => post(operation, args).catch(error => Object.assign(error, { args })))
  );
  /** @type {(Failure & {args?: {case?: number}})[]} */
  const errors = results.filter(r => r instanceof Error);
  const waiting = results.filter(r => r.review).length;
  if (results.length > 0 && results.every(r => r.is_unchanged)) return results[0].notes.join('');
  if (errors.length === 0)
    return waiting > 0
      ? `已提交，${waiting}件要等另一位专干在“我的待办”里批准才生效。`
      : [
          `办好了${calls.length}件。`,
          ...((calls.length === 1 && WITH_RECEIPTS.includes(operation) && results[0].notes) || []),
        ].join('');
  const reasons = errors
    .slice(0, 5)
    .map(({ args = {}, message }) => (args.case ? `编号${args.case}：${message}` : message));
  throw (
    errors.find(e => e.needsLogin || calls.length === 1) ||
    new Error(
      `办好了${calls.length - errors.length}件，没办成${errors.length}件。${reasons.join('；')}`
    )
  );
}

/**
 * Loads a query. A `live` one is reloaded after every command, and at intervals of `seconds` while
 * the tab is visible. After an error, the previous data stays available. Any query is also reloaded
 * when `key` changes.
 * @template {Query} O
 * @param {O | Nothing} operation without one, nothing is loaded
 * @param {Args<O>} [args]
 * @param {{live?: boolean, headers?: Record<string, string>, seconds?: number,
 *   key?: string}} [options]
 * @returns {Loading<Result<O>>}
 */
export function useData(operation, args, { live = true, headers, seconds = 30, key } = {}) {
  const path = `${operation}?${query(args || {})}`;
  const [state, set] = useState(/** @type {Loading<Result<O>> & {path?: string}} */ ({}));
  useEffect(() => {
    if (!operation) return;
    let newest = 0;
    let answered = 0;
    let needsLogin = false;
    const load = (more = {}) => {
      const turn = ++newest;
      needsLogin = false;
      get(operation, args, { headers: { ...headers, ...more } })
        .finally(() => answered++)
        .then(
          data => turn === newest && set({ path, data }),
          error => {
            if (turn !== newest) return;
            needsLogin = error.needsLogin;
            set(old => ({ ...(old.path === path && old), path, error, reload }));
          }
        );
    };
    const reload = () => load();
    // X-Background keeps an unattended page from counting as use of the login. Once the login has
    // expired, each request would be audited as a refusal of this user.
    const timer = setInterval(() => {
      if (live && answered === newest && !needsLogin && !document.hidden)
        load({ 'X-Background': '1' });
    }, 1000 * seconds);
    if (live) addEventListener('changed', reload);
    reload();
    return () => {
      newest++;
      clearInterval(timer);
      removeEventListener('changed', reload);
    };
  }, [path, key]);
  return { ...state, isLoading: state.path !== path };
}

/** @type {Map<number, string>} */
const searches = new Map();

/**
 * Holds a search text that returns with the browser's Back button. The history gets only a key,
 * because the text may be a name or an identity number.
 * @returns {[string, (text: string) => void]}
 */
export function useSearchText(initial = '') {
  const [text, set] = useState(searches.get(history.state) || initial);
  return [
    text,
    wanted => {
      history.replaceState(Math.random(), '');
      searches.set(history.state, wanted);
      set(wanted);
    },
  ];
}

/**
 * Saves a query's result as a workbook.
 * @template {Query} O
 * @param {string} name
 * @param {O} operation
 * @param {Args<O>} args
 */
export async function download(name, operation, args) {
  const workbook = await request(`${operation}?${query({ ...args, format: 'xlsx' })}`);
  const href = URL.createObjectURL(workbook);
  Object.assign(document.createElement('a'), { href, download: `${name}.xlsx` }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60000);
}
