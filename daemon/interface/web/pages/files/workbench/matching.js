// matching.js - lets a clerk say once what the columns of an unknown table mean, and saves that as
// a layout.
import { html, useState } from './view.js';
import { get, post, useData } from './data.js';
import {
  Action,
  Card,
  Choice,
  Field,
  Form,
  Search,
  loaded,
  matches,
  options,
  table,
} from './components.js';
import { decidingColumn, guess, likelyKinds, reports } from './guesses.js';

const TODAY = 'today'; // the choice for a table without a date
const BLANK = '(空白)'; // a layout's word for an empty cell

/** @param {{targets: Schema<'LayoutTarget'>[]}} type */
const isListType = type => type.targets.some(t => t.name === 'key' && t.is_required);

/**
 * Checks whether a table may do without a date. Amounts need one, or they would count again with
 * each import.
 * @param {Schema<'TableKind'>} type
 */
const mayBeUndated = type =>
  isListType(type) || (type.is_bad_news && !type.targets.some(t => t.kind.name === 'money'));

/**
 * Checks whether a person's row is itself the report, so that no cell has to say what is wrong.
 * @param {Schema<'TableKind'>} type
 */
const isReportedByRow = type =>
  type.is_bad_news && !type.targets.some(t => t.is_required && t.name.startsWith('fields.'));

/**
 * A choice is "column N", "value LABEL" for the same value in every row, TODAY, or empty.
 * @param {string} choice
 */
const columnOf = choice => (/^column /.test(choice) ? Number(choice.slice(7)) : undefined);

/**
 * Returns the values that a target can have, with their labels. There are none unless it is a choice.
 * @param {Schema<'LayoutTarget'>} target
 * @returns {Record<string, string>}
 */
const valuesOf = target =>
  target.kind.name === 'bool' ? { true: '是', false: '否' } : target.value_labels;

/**
 * Returns the words in a whole column that the daemon would not understand: those that are no
 * label, nor the beginning of the only label that contains them.
 * @param {Schema<'LayoutTarget'>} target
 * @param {Schema<'SheetSample'>} sheet
 * @param {number | undefined} column
 */
function strangeWords(target, sheet, column) {
  const labels = Object.values(valuesOf(target));
  if (labels.length === 0 || column === undefined) return [];
  const words = [...sheet.first_rows.map(row => row[column]), ...sheet.column_words[column]];
  return [...new Set(words)].filter(word => {
    const holders = labels.filter(label => label.includes(word));
    return word && !labels.includes(word) && !(holders.length === 1 && holders[0].startsWith(word));
  });
}

/**
 * Returns the keys of a layout that skip the rows which the clerk has said not to count. A word that
 * only a later table has counts, with a warning.
 * @param {Schema<'SheetSample'>} sheet
 * @param {number} column
 * @param {FormValues} values
 */
function selectionOf(sheet, column, values) {
  const header = sheet.titles[column];
  const words = [...sheet.column_words[column], BLANK];
  const is = words.filter((_, i) => values[`rows ${i}`] === 'no');
  const others = words.filter(word => !is.includes(word));
  if (others.length === 0) throw new Error(`“${header}”列里至少要有一种说法算。`);
  return is.length === 0 ? {} : { needs: [header], skip: [{ header, is, others }] };
}

/**
 * Returns the argument "matching" of `upload save-layout`. `values` are the form's units and
 * meanings of words.
 * @param {Schema<'TableKind'>} type
 * @param {Schema<'SheetSample'>} sheet
 * @param {Record<string, string>} choices
 * @param {FormValues} values
 */
function matchingOf(type, sheet, choices, values) {
  /** @type {Record<string, unknown>} */
  const columns = {};
  for (const target of type.targets.filter(t => choices[t.name])) {
    const name = target.name;
    const choice = choices[name];
    const column = columnOf(choice);
    const header = column === undefined ? '' : sheet.titles[column];
    const words = strangeWords(target, sheet, column)
      .map((word, i) => [word, values[`${name} ${i}`]])
      .filter(([, meaning]) => meaning);
    if (choice === TODAY) Object.assign(columns, { time: '统计日期', undated: true });
    else if (column === undefined)
      columns[name] = {
        value: target.kind.name === 'bool' ? choice === 'value 是' : choice.slice(6),
      };
    else if (target.kind.name === 'money') columns[name] = { header, unit: values[`${name} unit`] };
    else columns[name] = words.length > 0 ? { header, words: Object.fromEntries(words) } : header;
  }
  if (isListType(type)) columns.batch = true;
  const deciding = columnOf(choices.rows);
  if (deciding !== undefined) Object.assign(columns, selectionOf(sheet, deciding, values));
  return JSON.stringify({ event: type.name, columns });
}

/**
 * The questions about one target: its column, and then the column's unit or the meaning of its
 * words.
 * @param {{target: Schema<'LayoutTarget'>, sheet: Schema<'SheetSample'>, type: Schema<'TableKind'>,
 *   choice: string, choose: (choice: string) => void}} props
 */
function Target({ target, sheet, type, choice, choose }) {
  const isList = isListType(type);
  const column = columnOf(choice);
  const constants = target.name === 'status' ? [] : Object.values(valuesOf(target));
  return html`
    <label>
      ${target.name !== 'key' ? target.label : isList ? '靠哪一列认出同一个人或户' : '单号'}${target.is_required || target.is_subject || '（选填）'}
      <select
        required=${target.is_required}
        value=${choice}
        onChange=${e => choose(e.target.value)}
      >
        <option value="">${target.is_required ? '请选一列' : '表里没有'}</option>
        ${sheet.titles.map(
          (title, i) => title && html`<option value="column ${i}">“${title}”列</option>`
        )}
        ${constants.map(
          label => html`<option value="value ${label}">每一行都是“${label}”</option>`
        )}
        ${
          mayBeUndated(type) &&
          target.name === 'time' &&
          html`<option value=${TODAY}>表里没有，算导入那天</option>`
        }
      </select>
      ${
        column !== undefined &&
        sheet.first_rows.length > 0 &&
        html`<small>第一行是：${sheet.first_rows[0][column] || '空的'}</small>`
      }
    </label>
    ${
      target.kind.name === 'money' &&
      column !== undefined &&
      html`
        <${Field}
          label="“${sheet.titles[column]}”的单位"
          name="${target.name} unit"
          key=${column}
          required
          initial=${sheet.titles[column].includes('万元') ? '万元' : '元'}
          options=${options({ 元: '元', 万元: '万元' })}
        />
      `
    }
    ${strangeWords(target, sheet, column).map(
      (word, i) => html`
        <${Field}
          key="${column} ${word}"
          label="表里的“${word}”是指"
          name="${target.name} ${i}"
          any=${target.is_required ? '说不准，先不收' : '说不准'}
          options=${options(valuesOf(target))}
        />
      `
    )}
  `;
}

/**
 * Asks which rows count: all, or those with certain words in one column.
 * @param {{type: Schema<'TableKind'>, sheet: Schema<'SheetSample'>, choice: string, choose: (choice:
 *   string) => void}} props
 */
function Rows({ type, sheet, choice, choose }) {
  const column = columnOf(choice);
  const words = column === undefined ? [] : [...sheet.column_words[column], BLANK];
  return html`
    <label>
      哪些行算${type.label}
      <select value=${choice} onChange=${e => choose(e.target.value)}>
        <option value="">每一行都算</option>
        ${sheet.titles.map(
          (title, i) =>
            title &&
            sheet.column_words[i].length > 0 &&
            html`<option value="column ${i}">看“${title}”列</option>`
        )}
      </select>
    </label>
    ${words.map(
      (word, i) => html`
        <${Field}
          key="${column} ${word}"
          label=${word === BLANK ? '空着的' : `写着“${word}”的`}
          name="rows ${i}"
          required
          any="请选"
          initial=${word === BLANK ? 'no' : reports(type, word) ? 'yes' : ''}
          options=${options({ yes: '算', no: '不算' })}
        />
      `
    )}
  `;
}

/**
 * @param {{type: Schema<'TableKind'>, sheet: Schema<'SheetSample'>, name: string, doubts: string[],
 *   save: (name: string, matching: string, shared: boolean) => Promise<string>}} props
 */
function Columns({ type, sheet, name, doubts, save }) {
  const [guessed] = useState(() => {
    const deciding = isReportedByRow(type) ? decidingColumn(type, sheet, doubts) : -1;
    return Object.fromEntries([
      ...type.targets.map(t => [t.name, guess(t, sheet.titles)]),
      ['rows', deciding < 0 ? '' : `column ${deciding}`],
    ]);
  });
  const [choices, setChoices] = useState(guessed);
  const subjects = type.targets.filter(t => t.is_subject);
  /** @param {Schema<'LayoutTarget'>} t */
  const isUsual = t =>
    t.is_required ||
    t.is_subject ||
    /^(key$|status$|staff|fields.kind$)/.test(t.name) ||
    guessed[t.name];
  const rare = type.targets.filter(t => !isUsual(t));
  /** @param {Schema<'LayoutTarget'>} target */
  const question = target => html`
    <${Target}
      key=${target.name}
      ...${{ target, sheet, type }}
      choice=${choices[target.name]}
      choose=${choice => setChoices({ ...choices, [target.name]: choice })}
    />
  `;
  /** @param {FormValues} values */
  function run(values) {
    if (subjects.length > 0 && subjects.filter(t => choices[t.name]).length !== 1)
      throw new Error(`${subjects.map(t => t.label).join('、')}里要选一项，也只能选一项。`);
    return save(values.name, matchingOf(type, sheet, choices, values), values.readers === 'all');
  }
  return html`
    <${Form} label="记住这种表，预览一下" run=${run}>
      ${type.targets.filter(isUsual).map(question)}
      ${
        isReportedByRow(type) &&
        html`<${Rows}
          ...${{ type, sheet }}
          choice=${choices.rows}
          choose=${rows => setChoices({ ...choices, rows })}
        />`
      }
      ${
        rare.length > 0 &&
        html`
          <details class="wide">
            <summary>还可以对应${rare.length}项</summary>
            <div class="fields">${rare.map(question)}</div>
          </details>
        `
      }
      <${Field} label="给这种表起个名字" name="name" required maxlength="30" initial=${name} />
      ${type.is_bad_news && html`<${Field} label="以后自动认" name="readers" required options=${options({ own: '我上传的表', all: '所有人和部门的表' })} />`}
    <//>
  `;
}

/**
 * Offers the kinds of table by department, after the `likely` ones.
 * @param {{types: Schema<'TableKind'>[], likely: Schema<'TableKind'>[], value: string, set: (name:
 *   string) => void}} props
 */
function KindChoice({ types, likely, value, set }) {
  const [word, setWord] = useState('');
  /** @param {Schema<'TableKind'>} type */
  const groupOf = type => (likely.includes(type) ? '看着像' : type.feed || '名册和干部');
  const ordered = [
    ...new Set([
      ...likely,
      ...types.filter(t => t.is_bad_news),
      ...types.filter(t => t.feed),
      ...types,
    ]),
  ];
  const found = ordered.filter(t => matches(word, t.label, t.feed));
  const offered = ordered.filter(t => found.includes(t) || t.name === value);
  return html`
    <div class="row">
      <${Search} label="按部门或内容查找" value=${word} set=${setWord} />
      <label>
        这张表记的是${' '}
        <select onChange=${e => set(e.target.value)}>
          <option value="">请选择（${found.length}种）</option>
          ${[...new Set(offered.map(groupOf))].map(
            group => html`
              <optgroup key=${group} label=${group}>
                ${offered
                  .filter(t => groupOf(t) === group)
                  .map(
                    t =>
                      html`<option key=${t.name} value=${t.name} selected=${t.name === value}>
                        ${t.label}
                      </option>`
                  )}
              </optgroup>
            `
          )}
        </select>
      </label>
      ${found.length === 0 && html`<span class="dim">没有找到这样的表，请换个词。</span>`}
    </div>
  `;
}

/**
 * Changes the saved layouts. In a large county the new rules take a while, so this waits until they
 * are in force.
 * @param {'save-layout' | 'forget-layout'} verb
 * @param {{name: string, matching?: string, shared?: boolean}} args
 * @param {boolean} isSaved
 */
async function change(verb, args, isSaved) {
  const result = await post(`upload/${verb}`, args);
  let isDone = result.is_done;
  for (let tries = 0; !isDone && tries < 60; tries++) {
    await new Promise(go => setTimeout(go, 2000));
    isDone = (await get('upload/targets')).saved_layouts.includes(args.name) === isSaved;
  }
  return '';
}

/** @param {string} name */
export const forget = name => change('forget-layout', { name }, false);

/**
 * Offers the nearest layouts. One that lacks a column is only named, with that column.
 * @param {{layouts: Schema<'OfferedLayout'>[], choose: (layout: string) => Promise<void>}} props
 */
const NearestLayouts = ({ layouts, choose }) =>
  layouts.map(({ name, unit, missing_titles: missing }) =>
    missing
      ? html`<p>像“${name}”的表，但是没有“${missing}”列。只是叫法不同的，改一下表头再传。</p>`
      : html`<p class="row">
          <button onClick=${() => choose(name)}>${unit ? `金额是${unit}` : name}</button>
          <span>${unit ? `1就是1${unit}。` : '是这种表就点一下，不用对应表头。'}</span>
        </p>`
  );

/**
 * Suggests a name for a layout: the file's or, if that is taken, one with the sheet's or a number.
 * @param {string} file
 * @param {string} sheet
 * @param {string[]} taken
 */
function freeName(file, sheet, taken) {
  /** @param {string} text */
  const stemOf = text => text.replace(/\.\w+$|\d+[年月日]?|[^\u4e00-\u9fff]/g, '');
  if (!taken.includes(stemOf(file))) return stemOf(file);
  const stem = (stemOf(file) + stemOf(sheet)).slice(0, 28);
  let name = stem;
  for (let n = 2; taken.includes(name); n++) name = stem + n;
  return name;
}

/**
 * Shows the first rows of the upload `record`, which no layout fits, and asks what they mean. Then
 * calls `retry` with the layout that the clerk has chosen or saved. With `isPart`, the rest of the
 * file is read, and with `isImported` it is stored already.
 * @param {{record: Result<'upload/show'>, retry: (layout: string) => Promise<void>,
 *   isPart?: boolean, isImported?: boolean}} props
 */
export function Matching({ record, retry, isPart, isImported }) {
  const [sheetNumber, setSheet] = useState('0');
  const [event, setEvent] = useState('');
  const sample = useData('upload/columns', { upload: record.upload }, { live: false });
  const kinds = useData('upload/targets', {}, { live: false });
  const lacksUnit =
    sample.data && sample.data.sheets.some(s => s.nearest_layouts.some(l => l.unit));
  /** @type {(name: string, matching: string, shared: boolean) => Promise<string>} */
  async function save(name, matching, shared) {
    await change('save-layout', { name, matching, shared }, true);
    await retry(name);
    return '';
  }
  return html`
    <p role="status">
      ${!isPart && html`<b>${lacksUnit ? '表里没写金额的单位' : '还不认得这种表'}，所以没有导入。</b>`}
      ${lacksUnit ? '请看前几行，在下面选是元还是万元。' : '说一次每一列是什么，以后同样的表就自动认得了。'}
      ${!isPart && html`<${Action} label="再读一次" run=${() => retry('').then(() => '')} />`}
    </p>
    ${loaded(sample, ({ sheets }) =>
      loaded(kinds, ({ table_kinds: types, saved_layouts: saved }) => {
        const sheet = sheets[Number(sheetNumber)];
        const type = types.find(t => t.name === event);
        const preview = sheet.titles
          .map((title, i) => ({
            title,
            cells: sheet.first_rows
              .slice(0, 3)
              .map(row => row[i] || '（空）')
              .join('、'),
          }))
          .filter(c => c.title);
        return html`
          ${
            sheets.length > 1 &&
            html`
              <${Choice}
                label="哪张工作表"
                value=${sheetNumber}
                set=${setSheet}
                options=${sheets.map((s, i) => ({ name: String(i), label: isPart ? `${s.sheet} 第${s.line}行起` : s.sheet }))}
              />
            `
          }
          <details open=${!type}>
            <summary>表里有${preview.length}列，表头在第${sheet.line}行</summary>
            ${table({ label: '表里的列', rows: preview, columns: { '表头…': 'title', '前几行…': 'cells' } })}
          </details>
          ${!type && !isImported && html`<${NearestLayouts} layouts=${sheet.nearest_layouts} choose=${retry} />`}
          <${KindChoice}
            types=${types}
            likely=${likelyKinds(types, record.name, sheet.titles)}
            value=${event}
            set=${setEvent}
          />
          ${
            type &&
            html`
              <${Columns}
                key="${event} ${sheetNumber}"
                ...${{ type, sheet, save }}
                name=${freeName(record.name, sheet.sheet, saved)}
                doubts=${record.doubts || []}
              />
            `
          }
        `;
      })
    )}
  `;
}

export function SavedLayouts() {
  const { data } = useData('upload/targets');
  return (
    data &&
    data.saved_layouts.length > 0 &&
    html`
      <${Card} title="县里自己对应的表" note="删除以后，再导入这种表要重新对应；已经导入的不受影响">
        ${table({
          label: '县里自己对应的表',
          id: 'name',
          rows: data.saved_layouts.map(name => ({ name })),
          columns: {
            '名字…': 'name',
            '办理': ({ name }) =>
              html`<${Action}
                label="删除"
                run=${() => forget(name).then(waits => waits || `已删除“${name}”。`)}
              />`,
          },
        })}
      <//>
    `
  );
}
