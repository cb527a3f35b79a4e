// matching.js - lets a clerk say once what the columns of an unknown table mean, and saves that as
// a layout.
import { html, useState } from './view.js';
import { get, post, useData } from './data.js';
import { Action, Card, Choice, Field, Form, loaded, options, table } from './components.js';

const TODAY = 'today'; // the choice for a list without a date
const RECOGNISED_BY = 6; // unmatched columns that a later table must have too, so that no other table is taken for it
const usualTitles = {
  'subject.idno': /身份证|证件号/,
  'members.idno': /身份证|证件号/,
  'subject.household': /户编号/,
  'subject.area': /村/,
  'place.village': /村/,
  'place.township': /乡|镇/,
  'members.name': /^姓名$/,
  time: /日期|时间/,
  key: /单号|流水号/,
};

// A choice is "column N", "value LABEL" for the same value in every row, TODAY, or empty.
const columnOf = choice => (/^column /.test(choice) ? Number(choice.slice(7)) : undefined);

// Returns the choice for a target if exactly one title suggests itself.
function guess(target, titles) {
  const fits = title =>
    usualTitles[target.target]
      ? usualTitles[target.target].test(title)
      : title.replace(/[(（].*/, '') === target.label;
  return titles.filter(fits).length === 1 ? `column ${titles.findIndex(fits)}` : '';
}

// Returns the words in the sample's column that are not among the target's own values.
const strangeWords = (target, sheet, column) =>
  target.type !== 'enum' || column === undefined
    ? []
    : [...new Set(sheet.rows.map(row => row[column]))].filter(
        word => word && !Object.values(target.values).includes(word)
      );

// Returns the argument "matching" of `upload save-layout`. `values` are the form's units and
// meanings of words.
function matchingOf(type, sheet, choices, values) {
  const columns = {};
  for (const target of type.targets.filter(t => choices[t.target])) {
    const name = target.target,
      choice = choices[name],
      column = columnOf(choice),
      header = sheet.titles[column];
    const words = strangeWords(target, sheet, column)
      .map((word, i) => [word, values[`${name} ${i}`]])
      .filter(([, meaning]) => meaning);
    if (choice === TODAY) Object.assign(columns, { time: '统计日期', undated: true });
    else if (column === undefined)
      columns[name] = { value: target.type === 'bool' ? choice === 'value 是' : choice.slice(6) };
    else if (target.type === 'money') columns[name] = { header, unit: values[`${name} unit`] };
    else columns[name] = words.length > 0 ? { header, words: Object.fromEntries(words) } : header;
  }
  const used = Object.values(choices).map(columnOf);
  const needs = sheet.titles.filter(
    (title, i) =>
      !used.includes(i) &&
      /^[^*?]{1,30}$/.test(title) &&
      sheet.titles.filter(t => t === title).length === 1
  );
  if (needs.length > 0) columns.needs = needs.slice(0, RECOGNISED_BY);
  if (values.batch) columns.batch = true;
  return JSON.stringify({ event: type.event, columns });
}

// The questions about one target: its column, and then the column's unit or the meaning of its
// words.
function Target({ target, sheet, isList, choice, choose }) {
  const column = columnOf(choice);
  const constants =
    target.type === 'enum'
      ? Object.values(target.values)
      : target.type === 'bool'
        ? ['是', '否']
        : [];
  return html`
    <label>
      ${target.target !== 'key' ? target.label : isList ? '靠哪一列认出同一个人或户' : '单号'}${target.required || target.is_subject || '（选填）'}
      <select required=${target.required} value=${choice} onChange=${e => choose(e.target.value)}>
        <option value="">${target.required ? '请选一列' : '表里没有'}</option>
        ${sheet.titles.map(
          (title, i) => title && html`<option value="column ${i}">“${title}”列</option>`
        )}
        ${constants.map(
          label => html`<option value="value ${label}">每一行都是“${label}”</option>`
        )}
        ${
          isList &&
          target.target === 'time' &&
          html`<option value=${TODAY}>表里没有，算导入那天</option>`
        }
      </select>
      ${
        column !== undefined &&
        sheet.rows.length > 0 &&
        html`<small>第一行是：${sheet.rows[0][column] || '空的'}</small>`
      }
    </label>
    ${
      target.type === 'money' &&
      column !== undefined &&
      html`
        <${Field}
          label="“${sheet.titles[column]}”的单位"
          name="${target.target} unit"
          required
          options=${options({ 元: '元', 万元: '万元' })}
        />
      `
    }
    ${strangeWords(target, sheet, column).map(
      (word, i) => html`
        <${Field}
          key="${column} ${word}"
          label="表里的“${word}”是指"
          name="${target.target} ${i}"
          any="说不准，先不收"
          options=${options(target.values)}
        />
      `
    )}
  `;
}

function Columns({ type, sheet, name, save }) {
  const [guessed] = useState(() =>
    Object.fromEntries(type.targets.map(t => [t.target, guess(t, sheet.titles)]))
  );
  const [choices, setChoices] = useState(guessed);
  const subjects = type.targets.filter(t => t.is_subject);
  const isList = type.targets.some(t => t.target === 'key' && t.required);
  const isUsual = t => t.required || t.is_subject || t.target === 'key' || guessed[t.target];
  const rare = type.targets.filter(t => !isUsual(t));
  const question = target => html`
    <${Target}
      key=${target.target}
      ...${{ target, sheet, isList }}
      choice=${choices[target.target]}
      choose=${choice => setChoices({ ...choices, [target.target]: choice })}
    />
  `;
  function run(values) {
    if (subjects.filter(t => choices[t.target]).length !== 1)
      throw new Error(`${subjects.map(t => t.label).join('、')}里要选一项，也只能选一项。`);
    return save(values.name, matchingOf(type, sheet, choices, values));
  }
  return html`
    <${Form} label="记住这种表，试读一遍" run=${run}>
      ${type.targets.filter(isUsual).map(question)}
      ${
        rare.length > 0 &&
        html`
          <details class="wide">
            <summary>还可以对应${rare.length}项</summary>
            <div class="fields">${rare.map(question)}</div>
          </details>
        `
      }
      ${
        isList &&
        html`
          <div class="wide">
            <input type="checkbox" name="batch" aria-label="每份都是完整的名单" />
            ${' '}每份都是完整的名单，不在表里的就算退出了
          </div>
        `
      }
      <${Field} label="给这种表起个名字" name="name" required maxlength="30" initial=${name} />
    <//>
  `;
}

// Changes the saved layouts. In a large county the new rules take a while, so this waits until they
// are in force.
async function change(verb, args, isSaved) {
  let isDone = (await post(`upload/${verb}`, args)).is_done;
  for (let tries = 0; !isDone && tries < 60; tries++) {
    await new Promise(go => setTimeout(go, 2000));
    isDone = (await get('upload/targets')).saved.includes(args.name) === isSaved;
  }
}

export const forget = name => change('forget-layout', { name }, false);

// Shows the first rows of the upload `record`, which no layout fits, and asks what they mean. Then
// calls `retry`.
export function Matching({ record, retry }) {
  const [sheetNumber, setSheet] = useState('0');
  const [event, setEvent] = useState('');
  const sample = useData('upload/columns', { upload: record.upload }, { live: false });
  const kinds = useData('upload/targets', {}, { live: false });
  const save = (name, matching) =>
    change('save-layout', { name, matching }, true)
      .then(retry)
      .then(() => '');
  return html`
    <p role="status">
      <b>还不认得这种表，所以没有导入。</b>
      说一次每一列是什么，以后同样的表就自动认得了。
    </p>
    ${loaded(sample, ({ sheets }) =>
      loaded(kinds, ({ types }) => {
        const sheet = sheets[sheetNumber],
          type = types.find(t => t.event === event);
        const preview = sheet.titles
          .map((title, i) => ({
            title,
            cells: sheet.rows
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
                options=${sheets.map((s, i) => ({ name: String(i), label: s.sheet }))}
              />
            `
          }
          <details open=${!type}>
            <summary>表里有${preview.length}列，表头在第${sheet.line}行</summary>
            ${table({ label: '表里的列', rows: preview, columns: { '表头…': 'title', '前几行…': 'cells' } })}
          </details>
          <p>
            <${Choice}
              label="这张表记的是"
              any="请选择"
              value=${event}
              set=${setEvent}
              options=${types.map(t => ({ name: t.event, label: t.feed ? `${t.feed}：${t.label}` : t.label })).sort((a, b) => a.label.localeCompare(b.label, 'zh'))}
            />
          </p>
          ${
            type &&
            html`
              <${Columns}
                key="${event} ${sheetNumber}"
                ...${{ type, sheet, save }}
                name=${record.name.replace(/\.\w+$|\d+[年月日]?|[^\u4e00-\u9fff]/g, '')}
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
    data.saved.length > 0 &&
    html`
      <${Card} title="县里自己对应的表" note="删除以后，再导入这种表要重新对应；已经导入的不受影响">
        ${table({
          label: '县里自己对应的表',
          id: 'name',
          rows: data.saved.map(name => ({ name })),
          columns: {
            '名字…': 'name',
            '办理': ({ name }) =>
              html`<${Action}
                label="删除"
                run=${() => forget(name).then(() => `已删除“${name}”。`)}
              />`,
          },
        })}
      <//>
    `
  );
}
