// components.js - the components that all workbench pages share.
import { html, provide, useContext, useEffect, useState } from './view.js';
import { attempt, me, newSubmission, refresh, slowestPercent } from './data.js';
import { amount } from './format.js';

/**
 * `actions` are links or buttons beside the title. A card that fills its page needs no title.
 * @param {{title?: Content, icon?: string, note?: Content, actions?: Content, children?: Content}} props
 */
export const Card = ({ title, icon, note, actions, children }) => html`
  <section class="card">
    ${
      title &&
      html`
        <div class="heading">
          <h2 class=${icon}>${title} ${note && html`<small>${note}</small>`}</h2>
          ${actions && html`<div class="row">${actions}</div>`}
        </div>
      `
    }
    ${children}
  </section>
`;

/**
 * A card for what is seldom needed. Its content is drawn, and so loaded, only while it is open.
 * @param {{title: string, children?: Content}} props
 */
export function Fold({ title, children }) {
  const [isOpen, setOpen] = useState(false);
  return html`
    <details class="card fold unprinted" onToggle=${() => setOpen(!isOpen)}>
      <summary><h2>${title}</h2></summary>
      ${isOpen && children}
    </details>
  `;
}

/**
 * Returns a level's place counted from the top, which decides its colour.
 * @param {Labelled} level
 */
export const toneOf = level => me.levels.findIndex(l => l.name === level.name);

/** @param {{level?: Labelled}} props */
export const Level = ({ level }) =>
  level && html`<b class="level t${toneOf(level)}">${level.label}</b>`;

/**
 * Shows a household's level and, if its alert has been settled, the finding.
 * @param {{level?: Labelled, finding?: Labelled, resolved_on?: string}} h
 */
export const householdLevel = ({ level, finding, resolved_on }) =>
  level && [
    html`<${Level} level=${level} />`,
    finding && html`${' '}<span class="tag" title=${resolved_on}>结论：${finding.label}</span>`,
  ];

/**
 * Shows a case's level. Only the case of a monitored household without an alert has none.
 * @param {{level: Labelled}} c
 */
export const caseLevel = ({ level }) =>
  level.name === 'none' ? html`<b class="level">一户一策</b>` : html`<${Level} level=${level} />`;

/**
 * Shows a household's net income per head today, beside the income line.
 * @param {{income?: Schema<'Income'>}} props
 */
export function Income({ income }) {
  if (!income) return null;
  const net = amount(income.net_income);
  const own = amount(income.net_own_income);
  const line = amount(income.income_line);
  const isOverspent = (income.net_income || 0) < 0; // then the transfers make no difference
  const text = [
    net ? amount(income.income_per_head) : '不详',
    net && income.net_income !== income.income_per_head && `，减刚性支出后${net}`,
    line &&
      `，${income.is_below_line ? '低于' : ''}监测线${line}${income.is_line_example ? '（示例）' : ''}`,
    !isOverspent && (own ? `；不算转移性收入：${own}` : net && '；转移性收入不详'),
    !isOverspent && income.remark && `（${income.remark}）`,
  ]
    .filter(Boolean)
    .join('');
  return html`<p class=${income.is_below_line && 'bad'}>现在人均收入${text}</p>`;
}

/** @param {{household: Schema<'HouseholdReference'>}} row */
export const toHousehold = ({ household: { id, name } }) =>
  html`<a href="#household/${encodeURIComponent(id)}">${name || '户主不详'}</a>`;

/** @param {{number?: string}} props */
export const Phone = ({ number = '' }) =>
  /^\d+$/.test(number) ? html`<a href="tel:${number}">${number}</a>` : number;

/** @param {{n: number, of: number}} props */
export const Bar = ({ n, of }) => html`
  <span class="bar">
    <span style=${{ width: `${of && (6 * n) / of}rem` }}></span>
    ${n}
  </span>
`;

/**
 * @param {{n?: number | string, label: Content, href?: string | Nothing, calls?: boolean}} props
 */
export function Figure({ n, label, href, calls }) {
  return html`
    <${href ? 'a' : 'div'} class="figure ${calls && Number(n) > 0 ? 'calls' : ''}" href=${href}>
      <b>${n}</b>
      ${label}
    <//>
  `;
}

/** The address at which a window that was opened for a login closes itself. */
export const VERIFIED = '#verified';

/**
 * A link to the login. While a form is open it uses another window, so that nothing typed is lost.
 * @param {{error: Failure}} props
 */
export function LogIn({ error }) {
  /** @param {string} hash */
  const path = hash =>
    `/${error.code === 'totp_required' ? 'totp' : 'login'}?to=${encodeURIComponent(`/workbench${hash}`)}`;
  /** @param {Event} event */
  function keepForm(event) {
    if (
      document.querySelector('form[novalidate]') &&
      open(path(VERIFIED), 'login', 'width=420,height=640')
    )
      event.preventDefault();
  }
  return html`<a href=${path(location.hash)} onClick=${keepForm}>去验证</a>`;
}

/**
 * Shows that a job is running, and for how long. Without `total`, the bar follows the requests that
 * report their progress, if any do.
 * `isDelayed` hides it for the first second, in which most requests end.
 * @param {{label: string, done?: number, total?: number, isDelayed?: boolean}} props
 */
export function Progress({ label, done = 0, total, isDelayed }) {
  const [seconds, set] = useState(0);
  useEffect(() => {
    const start = performance.now();
    const timer = setInterval(() => set(Math.round((performance.now() - start) / 1000)), 1000);
    return () => clearInterval(timer);
  }, []);
  if (isDelayed && seconds === 0) return null;
  const minutes = Math.floor(seconds / 60);
  if (!total && slowestPercent() > 0) [done, total] = [slowestPercent(), 100];
  return html`
    <span class="running">
      <progress
        key=${total}
        aria-label="进度"
        ...${total && { max: total, value: done }}
      ></progress>
      <span role=${!isDelayed && 'status'}>${label}……</span>
      ${seconds > 0 && html`<small role="timer">已用${minutes > 0 && `${minutes}分`}${seconds % 60}秒</small>`}
    </span>
  `;
}

/**
 * Shows the state of useData(): a progress note, an error, or the data as drawn by `show`.
 * @template T
 * @param {Loading<T>} state
 * @param {(data: T) => Content} show
 */
export const loaded = ({ data, error, reload, isLoading }, show) => html`
  ${
    error &&
    html`
      <p role="alert" class="bad">
        没有取到数据（${error.message}）
        ${
          error.needsLogin
            ? html`<${LogIn} error=${error} />`
            : html`<button onClick=${reload}>重试</button>`
        }
      </p>
    `
  }
  <div class=${error && 'stale'} aria-busy=${isLoading}>
    ${!error && (isLoading || data === undefined) && html`<${Progress} label="正在加载" isDelayed />`}
    ${data !== undefined && show(data)}
  </div>
`;

/** @param {{text: string}} props */
export const Empty = ({ text }) => html`<p class="i-empty empty dim">${text}</p>`;

/**
 * Draws a table. Give an `id` if the rows hold state, such as an open Action.
 * @template Row
 * @param {{label: string, rows: Row[], columns: Columns<NoInfer<Row>>, id?: RowId<NoInfer<Row>>,
 *   none?: string}} props
 */
export function table({ label, columns, rows, id, none = '暂时没有。' }) {
  const all = Object.entries(columns).filter(([, cell]) => cell);
  /** @type {(row: Row, cell: Columns<Row>[string]) => Content} */
  const read = (row, cell) =>
    typeof cell === 'function' ? cell(row) : cell && /** @type {Scalar} */ (row[cell]);
  return rows.length === 0
    ? html`<${Empty} text=${none} />`
    : html`
        <div class="scrolls" role="group" tabindex="0" aria-label=${label}>
          <table>
            <thead>
              <tr>
                ${all.map(([title]) => html`<th>${title.replace('…', '')}</th>`)}
              </tr>
            </thead>
            <tbody>
              ${rows.map(
                row => html`
                  <tr key=${read(row, id)}>
                    ${all.map(
                      ([title, cell]) => html`
                        <td
                          data-title=${title.replace('…', '')}
                          class=${title.endsWith('…') ? 'words' : ''}
                        >
                          ${read(row, cell)}
                        </td>
                      `
                    )}
                  </tr>
                `
              )}
            </tbody>
          </table>
        </div>
      `;
}

const ROWS = 50;

// A cursor only leads forward. A "trail" therefore holds the cursors of all pages up to the present
// one, as a string that fits into a link. It is empty on the first page.
const cursorsOf = (trail = '') => trail.split(' ').filter(Boolean);

/** Returns the arguments that ask a list operation for the page at the end of the trail. */
export const pageArgs = (trail = '', limit = ROWS) => ({ limit, cursor: cursorsOf(trail).pop() });

/**
 * Returns one page of rows that are already loaded, as a list operation would.
 * @template Row
 * @param {Row[]} rows
 * @param {string} trail
 */
export function pageOf(rows, trail, size = ROWS) {
  const end = (cursorsOf(trail).length + 1) * size;
  return {
    items: rows.slice(end - size, end),
    total: rows.length,
    next_cursor: end < rows.length ? String(end) : undefined,
  };
}

/**
 * @param {{page: {total?: number, next_cursor?: string}, trail?: string, size?: number,
 *   go: (trail: string) => void}} props
 */
export function Pager({ page: { total = 0, next_cursor }, trail, size = ROWS, go }) {
  const cursors = cursorsOf(trail);
  const left = total - (cursors.length + 1) * size;
  const back = () => go(cursors.slice(0, -1).join(' '));
  // Until the next page arrives, a second click offers the same cursor again.
  const forward = () => go([...new Set([...cursors, next_cursor])].join(' '));
  return (
    (trail || next_cursor) &&
    html`
      <p class="row">
        ${trail && html`<button onClick=${back}>上一页</button>`}
        ${next_cursor && html`<button onClick=${forward}>下一页${left > 0 && `（还有${left}条）`}</button>`}
      </p>
    `
  );
}

/**
 * A drop-down list of `options`, each {name, label}. `any` is the label of the empty choice, if
 * there is one.
 * @param {{label: string, name?: string, options: Labelled[], any?: string | Nothing, value?:
 *   string, set?: (name: string) => void}} props
 */
export const Choice = ({ label, name, options, any, value, set }) => html`
  <label>
    ${label}${' '}
    <select
      name=${name}
      value=${set ? value || '' : undefined}
      onChange=${e => set && set(e.target.value)}
    >
      ${any && html`<option value="">${any}</option>`}
      ${options.map(o => html`<option value=${o.name}>${o.label}</option>`)}
    </select>
  </label>
`;

/**
 * A field that filters a list as the user types.
 * @param {{label: string, value: string, set: (text: string) => void}} props
 */
export const Search = ({ label, value, set }) => html`
  <label class="i-search search">
    ${label}
    <input type="search" value=${value} onInput=${e => set(e.target.value)} />
  </label>
`;

/**
 * Checks whether each word of a search occurs in one of the texts.
 * @type {(search: string, ...texts: (string | undefined)[]) => boolean}
 */
export const matches = (search, ...texts) =>
  search.split(/\s+/).every(word => texts.join(' ').includes(word));

/** @param {Record<string, string>} labels */
export const options = labels => Object.entries(labels).map(([name, label]) => ({ name, label }));

/** @param {{labels: Record<string, string>, value: string, set: (name: string) => void}} props */
export const Chips = ({ labels, value, set }) => html`
  <p class="row chips">
    ${options(labels).map(
      o => html`
        <button class="chip" aria-pressed=${o.name === value} onClick=${() => set(o.name)}>
          ${o.label}
        </button>
      `
    )}
  </p>
`;

/**
 * Shows a message at the foot of the page, because the row that it concerns may have disappeared.
 * @param {string | void} words
 * @param {Failure} [error]
 */
export const notify = (words, error) =>
  dispatchEvent(new CustomEvent('notice', { detail: { words, error } }));

/** @typedef {HTMLInputElement & {labels: HTMLLabelElement[]}} Control */

/**
 * Says which of its own attributes a field's value breaks, if any.
 * @param {Control} field
 */
function faultOf({ validity, required, value, type, min, max, step }) {
  if (validity.badInput) return type === 'number' ? '请只写数字' : '没有写完整';
  if (validity.valueMissing || (required && value.trim() === '')) return '这一项要填';
  if (validity.rangeUnderflow) return `不能${type === 'number' ? '小' : '早'}于${min}`;
  if (validity.rangeOverflow) return `不能${type === 'number' ? '大' : '晚'}于${max}`;
  if (validity.stepMismatch) return Number(step || 1) === 1 ? '请写整数' : `要是${step}的整倍数`;
  return validity.valid ? '' : '写得不对';
}

/**
 * Returns a field's label without its remarks.
 * @param {Control} field
 */
function labelOf({ labels: [label] }) {
  const words = label && label.firstChild && label.firstChild.textContent;
  return (words || '').trim();
}

/**
 * Throws an error that names the fields of a form that break their attributes, if any do.
 * @param {HTMLFormElement} form
 */
function check(form) {
  const faults = /** @type {Control[]} */ ([...form.elements])
    .filter(field => field.willValidate && faultOf(field))
    .map(field => ({ field: field.name, detail: faultOf(field) }));
  if (faults.length > 0) throw Object.assign(new Error(faults[0].detail), { faults });
}

/**
 * Opens the folds around the fields that an error concerns, and focuses the first. Words the error
 * by their labels, because only the page knows what it has called them.
 * @param {HTMLFormElement} form
 * @param {Failure} error
 */
function pointOut(form, error) {
  const controls = /** @type {Control[]} */ ([...form.elements]);
  const found = (error.faults || []).flatMap(({ field, detail }) =>
    controls
      .filter(control => control.name === field && control.labels && labelOf(control))
      .map(control => ({ control, words: `${labelOf(control)}：${detail}` }))
  );
  for (const fold of form.querySelectorAll('details'))
    if (found.some(({ control }) => fold.contains(control))) fold.open = true;
  if (found.length === 0) return;
  found[0].control.focus();
  error.message = found.map(({ words }) => words).join('；');
}

/**
 * Holds the state of what a Form or an Action submits. `send` runs a command as one submission,
 * after checking the `form`, if any. It shows the command's message and returns nothing, or returns
 * the error; sending again then counts as the same submission. A command that has only partly
 * succeeded returns its message as an Error.
 */
function useSubmission() {
  const fresh = () =>
    /** @type {{submission: import('./data.js').Submission, isBusy?: boolean, error?: Failure}} */ ({
      submission: newSubmission(),
    });
  const [{ submission, isBusy, error }, set] = useState(fresh);
  /** @type {(run: () => Promise<string | Error | void>, form?: HTMLFormElement) => Promise<Failure | undefined>} */
  async function send(run, form) {
    set({ submission, isBusy: true });
    notify('');
    try {
      if (form) check(form);
      const said = await attempt(submission, run);
      if (said instanceof Error) notify(said.message, said);
      else notify(said);
    } catch (thrown) {
      const error = /** @type {Failure} */ (thrown);
      if (form) pointOut(form, error);
      set({ submission, error });
      return error;
    }
    set(fresh());
  }
  return { send, isBusy, error };
}

/**
 * A button that runs a command. If `asks` is set, it first opens a text field with that label,
 * which stays open until the command has succeeded. `run` receives the text, and returns the
 * message to show or throws an error.
 * @param {{label: string, asks?: string | Nothing, choices?: string[], main?: boolean, disabled?:
 *   boolean, run: (text: string) => Promise<string | void>}} props
 */
export function Action({ label, asks, choices = [], run, main, disabled }) {
  const [isOpen, setOpen] = useState(false);
  const { send, isBusy } = useSubmission();
  /** @type {(word: string, form?: HTMLFormElement) => Promise<void>} */
  async function go(word, form) {
    if (isBusy) return;
    const error = await send(() => run(word), form);
    if (error) notify(error.message, error);
    else setOpen(false);
    refresh();
  }
  const progress = isBusy && html`<${Progress} label="正在办理" isDelayed />`;
  if (!isOpen) {
    return html`
      <button
        class=${main && 'main'}
        disabled=${disabled || isBusy}
        aria-busy=${!!isBusy}
        onClick=${() => (asks ? setOpen(true) : go(''))}
      >
        ${label}${isBusy && '……'}
      </button>
      ${progress}
    `;
  }
  return html`
    <form
      class="row action"
      novalidate
      aria-busy=${!!isBusy}
      onSubmit=${e => {
        e.preventDefault();
        go(e.target.word.value, e.target);
      }}
    >
      ${choices.map(c => html`<button type="button" onClick=${() => go(c)}>${c}</button>`)}
      <label>
        ${asks}${' '}
        <input name="word" required maxlength="60" ref=${focus} />
      </label>
      <button class="main" disabled=${isBusy}>${label}</button>
      <button type="button" onClick=${() => setOpen(false)}>取消</button>
      ${progress}
    </form>
  `;
}

/** @param {HTMLElement} input */
function focus(input) {
  if (input) requestAnimationFrame(() => input.focus());
}

/**
 * A labelled field of a Form. With `options`, each {name, label}, it is a drop-down list, and with
 * `rows` a text area. The other properties go to the input element.
 * @param {{label: string, hint?: Content, options?: Labelled[] | Nothing, any?: string | Nothing,
 *   initial?: Scalar, required?: boolean, rows?: number | string,
 *   [handler: `on${string}`]: (event: {target: HTMLInputElement}) => void,
 *   [attribute: string]: unknown}} props
 */
export function Field({ label, hint, options, any, initial, ...input }) {
  /** @type {Fault[]} */
  const faults = useContext().faults || [];
  const fault = faults.find(({ field }) => field === input.name);
  if (fault) input['aria-invalid'] = true;
  return html`
    <label class=${input.rows && 'wide'}>
      ${label}${input.required || '（选填）'}
      ${
        options
          ? html`
              <select ...${input}>
                ${any && html`<option value="">${any}</option>`}
                ${options.map(
                  o =>
                    html`<option value=${o.name} selected=${o.name === initial}>${o.label}</option>`
                )}
              </select>
            `
          : html`<${input.rows ? 'textarea' : 'input'} defaultValue=${initial} ...${input} />`
      }
      ${fault && html`<small class="bad">${fault.detail}</small>`}
      ${hint && html`<small>${hint}</small>`}
    </label>
  `;
}

/**
 * A form with one primary button. `run` receives the values of the fields that are not empty, and
 * returns the message to show. If a field breaks its attributes or `run` throws, the error is shown
 * in the form and beside the fields that it names, and the user's input stays.
 * @param {{label: string, run: (values: FormValues) => Promise<string | Error | void>, close?:
 *   () => void, children?: Content}} props
 */
export function Form({ label, run, close, children }) {
  const { send, isBusy, error } = useSubmission();
  /** @param {Event & {target: HTMLFormElement}} event */
  async function submit(event) {
    const form = event.target;
    const filled = [...new FormData(form)].filter(([, value]) => value !== '');
    const values = /** @type {FormValues} */ (Object.fromEntries(filled));
    event.preventDefault();
    if (isBusy || (await send(() => run(values), form))) return;
    form.reset();
    refresh();
    if (close) close();
  }
  provide({ faults: error && error.faults });
  return html`
    <form novalidate onSubmit=${submit} aria-busy=${!!isBusy}>
      <div class="fields">${children}</div>
      ${
        error &&
        html`
          <p role="alert" class="bad">
            ${error.message} ${error.needsLogin && html`<${LogIn} error=${error} />`}
          </p>
        `
      }
      <div class="row">
        <button class="main" disabled=${isBusy}>${label}</button>
        ${close && html`<button type="button" onClick=${close}>取消</button>`}
        ${isBusy && html`<${Progress} label="正在办理" isDelayed />`}
      </div>
    </form>
  `;
}
