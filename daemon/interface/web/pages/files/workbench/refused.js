// refused.js - the refused rows of tables and the rejected events of feeds, which a clerk corrects in
// place, drops or exports.
import { html, useState } from './view.js';
import { can, download, get, me, post, useData } from './data.js';
import { Action, Form, Pager, loaded, pageArgs, table } from './components.js';
import { minute } from './format.js';
import { persist } from './sending.js';

/**
 * One row of a department's data that needs a person, whatever is wrong with it.
 * @typedef {{id: string, kind?: string, who: Content, what: Content, actions: Content}} Problem
 * @typedef {{items: Problem[], total: number, next_cursor?: string}} Problems
 */

export const NEEDS_DETAILS =
  '没收下的行里有住址、病情等个人信息，你没有查看的权限。请交给有权限的同事。';

/** @type {(rows: Problem[], none: string) => Content} */
export const problemTable = (rows, none) =>
  table({
    label: '要核对的数据',
    id: 'id',
    rows,
    none,
    columns: {
      '类别': rows.some(row => row.kind) && 'kind',
      '哪一条…': row => row.who,
      '哪里不对…': row => row.what,
      '办理…': row => html`<div class="row">${row.actions}</div>`,
    },
  });

/** @typedef {Item<'event/rejected'>} Row */

/** @param {Row} row */
const fileOf = row => row.event_id.replace(/:\d+$/, '');

/**
 * Checks whether another row of the same file is refused for the same content of this column.
 * @type {(other: Row, row: Row, cell: Schema<'RefusedCell'>) => boolean}
 */
const sharesFault = (other, row, { title, value }) =>
  other.number !== row.number &&
  fileOf(other) === fileOf(row) &&
  (other.detail || '').includes(title) &&
  (other.cells || []).some(c => c.title === title && c.value === value);

/**
 * Gives `value` to all rows that share a row's faulty cell, on whichever page they are listed.
 * Returns those that are imported, and how many have further faults.
 * @param {Row} row
 * @param {Schema<'RefusedCell'>} cell
 * @param {string} value
 */
async function correctOthers(row, cell, value) {
  const others = [];
  const imported = [];
  let cursor;
  do {
    /** @type {Result<'event/rejected'>} */
    const page = await get('event/rejected', { rows: true, feed: row.feed, limit: 500, cursor });
    others.push(...page.items.filter(other => sharesFault(other, row, cell)));
    cursor = page.next_cursor;
  } while (cursor);
  for (const { number } of others) {
    const correct = () => post('event/correct', { number, cells: [`${cell.title}=${value}`] });
    try {
      await persist(correct, () => {});
      imported.push(number);
    } catch (error) {
      if (![400, 404, 409, 422].includes(/** @type {Failure} */ (error).status || 0)) throw error;
    }
  }
  return { imported, left: others.length - imported.length };
}

/**
 * Shows the cells that the reason names, and folds the others away. `listed` are the rows on the
 * page, and `hasMore` says that there are other pages.
 * @param {{row: Row, listed: Row[], hasMore: boolean, close: () => void,
 *   remove: (numbers: number[]) => void}} props
 */
function Correction({ row, listed, hasMore, close, remove }) {
  const cells = (row.cells || []).map((cell, i) => ({ ...cell, name: `cell${i}` }));
  const detail = row.detail || '';
  const named = cells.filter(
    c => c.title && (detail.includes(c.title) || (c.value.length > 3 && detail.includes(c.value)))
  );
  const others = cells.filter(c => c.title && !named.includes(c));
  const shared = named.find(
    c => c.value && (hasMore || listed.some(other => sharesFault(other, row, c)))
  );
  /** @param {(typeof cells)[number]} c */
  const field = c => html`
    <label>
      ${c.title}
      <input name=${c.name} defaultValue=${c.value} autocomplete="off" />
    </label>
  `;
  /** @param {FormValues} values */
  async function run(values) {
    const changes = cells
      .filter(c => c.title && (values[c.name] || '') !== c.value)
      .map(c => `${c.title}=${values[c.name] || ''}`);
    await post('event/correct', { number: row.number, cells: changes }).catch(error => {
      throw [404, 409].includes(error.status)
        ? new Error('这一行刚刚已经有人处理了，你填的没有再存一遍。')
        : error;
    });
    if (!shared || !values.all) {
      remove([row.number]);
      return '这一行已经导入。';
    }
    const { imported, left } = await correctOthers(row, shared, values[shared.name] || '');
    remove([row.number, ...imported]);
    return `已经导入${1 + imported.length}行。${left > 0 ? `另有${left}行还有别的问题，没有改。` : ''}`;
  }
  return html`
    <${Form} label="改好了，导入这一行" run=${run} close=${close}>
      ${(named.length > 0 ? named : others).map(field)}
      ${
        shared &&
        html`
          <div class="wide">
            <input type="checkbox" name="all" aria-label="都这样改" />
            ${` 这份表里“${shared.title}”写着“${shared.value}”的行，都这样改`}
          </div>
        `
      }
      ${
        named.length > 0 &&
        others.length > 0 &&
        html`
          <details class="wide">
            <summary>这一行的其他${others.length}格</summary>
            <div class="fields">${others.map(field)}</div>
          </details>
        `
      }
    <//>
  `;
}

/**
 * Loads the open rejected inputs that `args` select, or none without `args`. Each loading counts as
 * an export in the audit trail, so the list is not reloaded after every correction.
 * @param {Args<'event/rejected'> | Nothing} args
 * @returns {Loading<Problems> & {saveRows: () => Promise<string>,
 *   dropAll: (reason: string) => Promise<string>}}
 */
export function useRefused(args) {
  const { data, ...state } = useData(args && 'event/rejected', args || {}, { live: false });
  const [done, setDone] = useState(/** @type {number[]} */ ([]));
  const [opened, open] = useState(0);
  const { items = [], row_count = 0, next_cursor } = data || {};
  const rows = items.filter(row => !done.includes(row.number)).reverse();
  /** @type {(some: Item<'event/rejected'>[], reason: string) => Promise<string>} */
  async function dropRows(some, reason) {
    const numbers = some.map(row => row.number);
    const { done_count } = await post('event/drop', { numbers, reason });
    setDone(old => [...old, ...numbers.slice(0, done_count)]);
    return done_count < some.length ? '系统正忙，剩下的请再点一次。' : '已记下，不再导入。';
  }
  /** @type {(row: Item<'event/rejected'>) => Problem} */
  function problemOf(row) {
    /** @param {number[]} numbers */
    const remove = numbers => setDone(old => [...old, ...numbers]);
    /** @type {(label: string) => Content} */
    const drop = label =>
      html`<${Action} label=${label} asks="原因" run=${reason => dropRows([row], reason)} />`;
    const id = `refused ${row.number}`;
    const [, file, line] = row.event_id.match(/(.*):(\d+)$/) || [];
    if (!row.cells && row.endpoint === 'upload' && row.detail && file)
      return {
        id,
        who: html`第${line}行<small class="below" translate="no">${file}</small>`,
        what: html`
          <span class="bad" translate="no">${row.detail}</span>
          <small class="below">
            没有读的表，请到<a href="#upload">上传</a
            >页查看这份文件，对应表头；已经存入的行要改，请撤回这份文件，改好再传。
          </small>
        `,
        actions: drop('不用再管'),
      };
    if (!row.cells)
      return {
        id,
        who: html`${row.feed}<small class="below">${minute(row.at)}</small>`,
        what: html`
          <span class="bad">${row.kind.label}</span>
          <details class="dim" translate="no">
            <summary>给部门看的原因</summary>
            ${row.event_id} ${row.detail}
          </details>
        `,
        actions: drop('不要这一条'),
      };
    const person = row.cells.find(c => /姓名|申请人/.test(c.title));
    const isOpen = opened === row.number;
    return {
      id,
      who: html`第${line}行${person && ` ${person.value}`}<small class="below" translate="no"
          >${file}</small
        >`,
      what: html`
        <div translate="no">
          <span class="bad">${row.detail}</span>
          ${isOpen && html`<${Correction} row=${row} listed=${rows} hasMore=${row_count > items.length} remove=${remove} close=${() => open(0)} />`}
        </div>
      `,
      actions: !isOpen && [
        html`<button onClick=${() => open(row.number)}>改这一行</button>`,
        drop('不要这一行'),
      ],
    };
  }
  const total = row_count - (items.length - rows.length);
  return {
    ...state,
    data: data && { items: rows.map(problemOf), total, next_cursor },
    dropAll: reason => dropRows(rows, reason),
    saveRows: () =>
      download(`没收下的行-${me.today}`, 'event/refused-rows', {
        number: rows.length > 0 && rows[0].number,
      }).then(() => ''),
  };
}

/**
 * Exports rejected inputs for a department to read.
 * @param {Args<'event/rejected'>} filter
 */
export const saveRejected = filter =>
  download(`${filter.feed || ''}没收下的-${me.today}`, 'event/rejected', filter).then(() => '');

/**
 * Lists the open refused rows of one import.
 * @param {{of?: string}} props
 */
export function RefusedRows({ of }) {
  const [trail, go] = useState('');
  const list = useRefused(can('details') && { rows: true, import: of, ...pageArgs(trail) });
  if (!can('details')) return html`<p>${NEEDS_DETAILS}</p>`;
  return loaded(
    list,
    page => html`
      ${
        page.total > 0 &&
        html`
          <div class="row">
            <span>还有${page.total}行要核对。可以在这里改，也可以导出来改好再导入。</span>
            <${Action} label="导出没收下的行" run=${list.saveRows} />
          </div>
        `
      }
      ${problemTable(page.items, page.total > 0 ? '这一页办完了。' : '没有等着处理的行了。')}
      <${Pager} page=${page} trail=${trail} go=${go} />
    `
  );
}
