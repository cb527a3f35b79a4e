// components.js - the components that all workbench pages share.
import { html, useState } from './view.js';
import { refresh } from './data.js';

// `actions` are links or buttons beside the title. A card that fills its page needs no title.
export const Card = ({ title, note, actions, children }) => html`
  <section class="card">
    ${
      title &&
      html`
        <div class="heading">
          <h2>${title} ${note && html`<small>${note}</small>`}</h2>
          ${actions && html`<div class="row">${actions}</div>`}
        </div>
      `
    }
    ${children}
  </section>
`;

export const Level = ({ level, tone }) =>
  html`<b class="level t${tone}">${'■▲'[tone] || '●'} ${level}</b>`;

// What is left of a household's income per head today, beside the income line.
export const Income = ({ income }) =>
  income && html`<p class=${income.below && 'bad'}>现在${income.text}</p>`;

export const Phone = ({ number }) =>
  /^\d+$/.test(number) ? html`<a href="tel:${number}">${number}</a>` : number;

export const Bar = ({ n, of }) => html`
  <span class="bar">
    <span style=${{ width: `${of && (6 * n) / of}rem` }}></span>
    ${n}
  </span>
`;

export function Figure({ n, label, href, calls }) {
  return html`
    <${href ? 'a' : 'div'} class="figure ${calls && n > 0 ? 'calls' : ''}" href=${href}>
      <b>${n}</b>
      ${label}
    <//>
  `;
}

export const LogIn = ({ error }) => html`
  <a href="/${error.needs || 'login'}?to=${encodeURIComponent(`/workbench${location.hash}`)}">
    去验证
  </a>
`;

// Shows the state `from` of useData(): a progress note, an error, or the data as drawn by `show`.
export const Loaded = ({ from: { data, error, reload, isLoading }, show }) => html`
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
    ${data === undefined ? !error && html`<p class="loading">正在加载……</p>` : show(data)}
  </div>
`;

// `columns` maps each title to a key of the row or to a function of the row. A column whose title
// ends in … may wrap.
export function Table({ label, columns, rows, id, none = '没有。' }) {
  const all = Object.entries(columns).filter(([, cell]) => cell);
  return rows.length === 0
    ? html`<p class="dim">${none}</p>`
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
                  <tr key=${row[id]}>
                    ${all.map(
                      ([title, cell]) => html`
                        <td
                          data-title=${title.replace('…', '')}
                          class=${title.endsWith('…') ? 'words' : ''}
                        >
                          ${cell.call ? cell(row) : row[cell]}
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

export const ROWS = 50;
export const Pager = ({ of, skip, go }) =>
  (of > ROWS || skip > 0) &&
  html`
    <p class="row">
      ${skip > 0 && html`<button onClick=${() => go(Math.max(0, skip - ROWS))}>上一页</button>`}
      ${
        of > skip + ROWS &&
        html`<button onClick=${() => go(skip + ROWS)}>下一页（还有${of - skip - ROWS}条）</button>`
      }
    </p>
  `;

// A drop-down list of `options`, each {name, label}. `any` is the label of the empty choice, if
// there is one.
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

export const options = labels => Object.entries(labels).map(([name, label]) => ({ name, label }));

export const Chips = ({ labels, value, set }) => html`
  <p class="row">
    ${options(labels).map(
      o => html`
        <button class="chip" aria-pressed=${o.name === value} onClick=${() => set(o.name)}>
          ${o.label}
        </button>
      `
    )}
  </p>
`;

// Shows a message at the foot of the page, because the row that it concerns may have disappeared.
export const notify = (words, error) =>
  dispatchEvent(new CustomEvent('notice', { detail: { words, error } }));

// A button that runs a command. If `asks` is set, it first opens a text field with that label.
// `run` receives the text, and returns the message to show or throws an error.
export function Action({ label, asks, choices = [], run, main, disabled }) {
  const [state, set] = useState('');
  async function go(word) {
    set('busy');
    notify('');
    await run(word).then(notify, error => notify(error.message, error));
    set('');
    refresh();
  }
  if (state !== 'open') {
    return html`
      <button
        class=${main && 'main'}
        disabled=${disabled || state === 'busy'}
        aria-busy=${state === 'busy'}
        onClick=${() => (asks ? set('open') : go())}
      >
        ${label}${state === 'busy' && '……'}
      </button>
    `;
  }
  return html`
    <form
      class="row action"
      onSubmit=${e => {
        e.preventDefault();
        go(e.target.word.value);
      }}
    >
      ${choices.map(c => html`<button type="button" onClick=${() => go(c)}>${c}</button>`)}
      <label>
        ${asks}${' '}
        <input name="word" required maxlength="60" ref=${focus} />
      </label>
      <button class="main">${label}</button>
      <button type="button" onClick=${() => set('')}>取消</button>
    </form>
  `;
}

function focus(input) {
  if (input) requestAnimationFrame(() => input.focus());
}

// A labelled field of a Form. With `options`, each {name, label}, it is a drop-down list, and with
// `rows` a text area. The other properties go to the input element.
export const Field = ({ label, hint, options, any, initial, ...input }) => html`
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
    ${hint && html`<small>${hint}</small>`}
  </label>
`;

const newKey = () => crypto.getRandomValues(new Uint32Array(3)).join('-');

// A form with one primary button. `run` receives the values of the fields that are not empty, and
// `once`, which makes a double click or a repeat after a lost response count as one request. It
// returns the message to show. If it throws, the error is shown in the form and the user's input
// stays.
export function Form({ label, run, close, children }) {
  const [{ once, isBusy, error }, set] = useState(() => ({ once: newKey() }));
  async function submit(event) {
    const form = event.target;
    event.preventDefault();
    if (isBusy) return;
    set({ once, isBusy: true });
    try {
      notify(
        await run({
          ...Object.fromEntries([...new FormData(form)].filter(([, value]) => value !== '')),
          once,
        })
      );
    } catch (error) {
      set({ once, error });
      return;
    }
    set({ once: newKey() });
    form.reset();
    refresh();
    if (close) close();
  }
  return html`
    <form onSubmit=${submit} aria-busy=${!!isBusy}>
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
      </div>
    </form>
  `;
}
