// data.js - the client of the daemon's API, and links to the workbench's own pages.
import { useEffect, useState } from './view.js';

export const me = {}; // the result of `workbench session`, loaded before any page is drawn
export const can = permission => me.permissions.includes(permission);
export const labelOf = (list, name) => (list.find(e => e.name === name) || { label: name }).label;

export const query = values =>
  String(new URLSearchParams(Object.entries(values).filter(([, v]) => v)));
export const link = (page, values = {}) => `#${page}?${query(values)}`.replace(/\?$/, '');

// Sends a request and returns the response as JSON, text or a Blob. Throws an Error whose message
// is meant for the user.
export async function request(path, options = {}) {
  const timeout = new AbortController();
  let response, body;
  setTimeout(() => timeout.abort(), 40000); // the daemon always responds within 30 s
  try {
    response = await fetch(`/api/v1/${path}`, {
      ...options,
      headers: { 'Accept-Language': 'zh-CN', ...options.headers },
      signal: timeout.signal,
    });
    const type = response.headers.get('Content-Type');
    body = await (/json$/.test(type)
      ? response.json()
      : /sheet$/.test(type)
        ? response.blob()
        : response.text());
  } catch (e) {
    throw new Error('连不上');
  }
  // A slow query is still running. `onProgress` receives its percentage, and may return false to
  // give it up.
  if (response.status === 202)
    return options.onProgress && options.onProgress(body.percent) === false
      ? undefined
      : request(path, options);
  if (response.ok) return body;
  throw Object.assign(new Error(body.detail || '系统没有答复，请刷新看看办成了没有'), {
    needsLogin: response.status === 401,
    needs: body.needs,
    status: response.status,
  });
}

// Runs a command. Two requests with the same arguments and `once` count as one.
export const post = (path, { once, ...args }) =>
  request(path, {
    method: 'POST',
    body: JSON.stringify(args),
    headers: {
      'Content-Type': 'application/json',
      'X-CSRF-Token': me.token,
      ...(once && { 'Idempotency-Key': once }),
    },
  });

export const refresh = () => dispatchEvent(new Event('changed'));

// Runs a command once for each set of arguments and returns a confirmation. Throws if any was
// refused.
export async function act(path, ...calls) {
  const results = await Promise.all(
    calls.map(args => post(path, args).catch(error => Object.assign(error, { args })))
  );
  const errors = results.filter(r => r instanceof Error),
    waiting = results.filter(r => r.proposal && r.state === 'waiting').length;
  if (errors.length === 0)
    return waiting > 0
      ? `已提交，${waiting}件要等县专干在“人员审批”里批准才生效。`
      : `办好了${calls.length}件。`;
  const reasons = errors
    .slice(0, 5)
    .map(e => `${e.args.case ? `编号${e.args.case}：` : ''}${e.message}`);
  throw (
    errors.find(e => e.needsLogin) ||
    new Error(
      `办好了${calls.length - errors.length}件，没办成${errors.length}件。${reasons.join('；')}`
    )
  );
}

// Loads a query. A `live` one is reloaded after every command, and at intervals of `seconds` while
// the tab is visible. After an error, the previous data stays available. Without a path, nothing is
// loaded.
export function useData(path, { live = true, headers, seconds = 30 } = {}) {
  const [state, set] = useState({});
  useEffect(() => {
    if (!path) return;
    let newest = 0,
      answered = 0;
    const load = more => {
      const turn = ++newest;
      request(path, { headers: { ...headers, ...more } })
        .finally(() => answered++)
        .then(
          data => turn === newest && set({ path, data, from: path }),
          error =>
            turn === newest && set(old => ({ ...(old.from === path && old), path, error, reload }))
        );
    };
    const reload = () => load();
    // X-Background keeps an unattended page from counting as use of the login.
    const timer = setInterval(
      () => live && answered === newest && !document.hidden && load({ 'X-Background': '1' }),
      1000 * seconds
    );
    if (live) addEventListener('changed', reload);
    reload();
    return () => {
      newest++;
      clearInterval(timer);
      removeEventListener('changed', reload);
    };
  }, [path]);
  return { ...state, isLoading: state.path !== path };
}

const searches = new Map();

// Holds a search text that returns with the browser's Back button. The history gets only a key,
// because the text may be a name or an identity number.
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

// Saves a query's result as a workbook.
export async function download(name, path, args) {
  const href = URL.createObjectURL(await request(`${path}?${query({ ...args, format: 'xlsx' })}`));
  Object.assign(document.createElement('a'), { href, download: `${name}.xlsx` }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60000);
}
