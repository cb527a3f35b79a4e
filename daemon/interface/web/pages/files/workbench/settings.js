// settings.js - the page 设置: the wording of messages, with a preview, the templates of paper forms,
// the holidays of a year, and the deadlines and copies of each level.
import { html, useEffect, useState } from './view.js';
import { get, link, me, post, refresh, useData } from './data.js';
import {
  Action,
  Card,
  Field,
  Form,
  Search,
  loaded,
  matches,
  options,
  table,
} from './components.js';
import { minute, monthDay, weekday } from './format.js';

/** @typedef {Result<'setting/show'>} Setting */

// The texts that a county is likely to change first. The others are folded away.
const FIRST_TEXTS = ['signature', 'introduction', 'visit1', 'question1', 'receipt'];

/** @type {(setting: {name: string}) => string} */
const keyOf = setting => setting.name.split('.')[1];

/** @param {{name: string, title: string}} setting */
const editLink = ({ name, title }) => html`<a href=${link('settings', { name })}>${title}</a>`;

/**
 * Holds the user's changes to a setting whose present value is `saved`. The version is that of the
 * moment when editing began, so the server refuses to overwrite a colleague's change. After such a
 * refusal the page shows that change, the draft stays, and saving again replaces it.
 * @template T
 * @param {Setting} setting
 * @param {T} saved
 */
function useDraft({ name, version }, saved) {
  const [edit, setEdit] = useState(
    /** @type {{value: T, version?: string, isBehind?: boolean} | undefined} */ (undefined)
  );
  /**
   * @param {'setting/set' | 'setting/reset'} path
   * @param {{value?: string}} args
   * @param {string} done
   */
  async function send(path, args, done) {
    const result = await post(path, {
      ...args,
      name,
      version: (edit && edit.version) || version,
    }).catch(error => {
      if (error.status === 409) {
        setEdit(old => old && { value: old.value, isBehind: true });
        refresh();
      }
      throw error;
    });
    setEdit(undefined);
    get('workbench/session').then(
      session => Object.assign(me, session),
      () => {}
    ); // updates the reminder about holidays
    return result.is_done ? done : '还在保存，请过一会儿刷新看看。';
  }
  return {
    value: edit ? edit.value : saved,
    isBehind: edit && edit.isBehind,
    /** @type {(value: string, done: string) => Promise<string>} */
    save: (value, done) => send('setting/set', { value }, done),
    /** @param {string} done */
    reset: done => send('setting/reset', {}, done),
    /** @param {T} value */
    change: value => setEdit(old => ({ version, ...old, value })),
  };
}

/** @type {Record<string, (edit: {at: string, by: string}) => string>} */
const when = {
  '时间': h => minute(h.at) || '最初',
  '修改人': h => h.by,
};

/**
 * Inserts a placeholder at the cursor of the form's text, and returns the new text.
 * @param {{target: {form: {text: HTMLTextAreaElement}}}} event
 * @param {string} label
 */
function insert(event, label) {
  const field = event.target.form.text;
  field.setRangeText(`{{${label}}}`, field.selectionStart, field.selectionEnd, 'end');
  field.focus();
  return field.value;
}

// ---- wording ----

/**
 * Returns `value` once it has stayed the same for a moment.
 * @param {string} value
 */
function useSettled(value) {
  const [settled, set] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => set(value), 400);
    return () => clearTimeout(timer);
  }, [value]);
  return settled;
}

/** @type {(text: string, all: Labelled[], from: keyof Labelled, to: keyof Labelled) => string} */
const rename = (text, placeholders, from, to) =>
  text.replace(
    /\{\{\s*(.*?)\s*\}\}/g,
    (all, word) => `{{${(placeholders.find(p => p[from] === word) || {})[to] || word}}}`
  );
const length = (characters = 0, segments = 0) => `${characters}个字，按${segments}条短信收费`;

/** @param {{shown: Setting, inChinese: (text: string) => string}} props */
const Preview = ({ shown: { sample_sms: sms, draft_problems = [] }, inChinese }) =>
  sms &&
  html`
    <h3>
      手机上的样子${' '}
      <small>人名、地名是举例</small>
    </h3>
    <p class="sms">${sms.text}</p>
    <p class="dim">
      ${length(sms.character_count, sms.segment_count)}。地名、人名很长时${length(sms.longest_character_count, sms.longest_segment_count)}。
    </p>
    ${draft_problems.map(problem => html`<p class="bad">不能保存：${inChinese(problem)}</p>`)}
  `;

/** @param {{shown: Setting}} props */
function Text({ shown: text }) {
  const name = keyOf(text);
  /** @param {string} words */
  const inChinese = words => rename(words, text.placeholders, 'name', 'label');
  const { value, isBehind, change, save } = useDraft(text, inChinese(text.value));
  const draft = rename(value, text.placeholders, 'label', 'name');
  const settled = useSettled(draft);
  const preview = useData('setting/show', { name: text.name, draft: settled }, { live: false });
  const submit = () =>
    save(draft, '已保存，以后的短信按新写法发。').catch(error => {
      throw Object.assign(error, { message: inChinese(error.message) });
    });
  const versions = [...text.edits, { at: '', by: '' }].map(edit => ({
    value: text.default_value,
    ...edit,
  }));
  return html`
    <${Card} title=${text.title}>
      <${Form} label="保存并启用" run=${submit}>
        <${Field}
          label="写法"
          name="text"
          rows=${name === 'signature' ? 1 : 4}
          required
          value=${value}
          onInput=${e => change(e.target.value.replace(/\n/g, ''))}
          hint=${name === 'signature' ? '写单位的名称，如“某某县农业农村局”，要和在短信服务商报备的一样。' : text.placeholders.length > 0 && '双花括号里的由系统填写，不能增减，也不能换先后。误删了，点下面的词插回光标处。'}
        />
        <div class="wide">
          <div class="row">
            ${text.placeholders.map(
              p => html`
                <button type="button" class="chip" onClick=${e => change(insert(e, p.label))}>
                  ${p.label}
                </button>
              `
            )}
          </div>
          ${
            isBehind &&
            html`
              <p>
                别人刚改成：
                <mark>${inChinese(text.value)}</mark>
                ${' '}再保存一次，就换成你写的。
              </p>
            `
          }
          <div aria-live="polite" aria-busy=${draft !== settled}>
            ${loaded(preview, shown => html`<${Preview} ...${{ shown, inChinese }} />`)}
          </div>
        </div>
      <//>
    <//>
    ${
      text.edits.length > 0 &&
      html`
        <${Card} title="修改记录" note="填回上面，保存以后才生效">
          ${table({
            label: '修改记录',
            rows: versions,
            columns: {
              ...when,
              '写法…': v => inChinese(v.value),
              '操作': v =>
                v.value === text.value
                  ? '正在用'
                  : html`<button onClick=${() => change(inChinese(v.value))}>填回这一版</button>`,
            },
          })}
        <//>
      `
    }
  `;
}

/** @param {Item<'setting/list'>} text */
const sampleOf = text =>
  keyOf(text) === 'signature' ? `【${text.value}】` : text.sample_sms ? text.sample_sms.text : '';

/** @type {(label: string, rows: Item<'setting/list'>[]) => Content} */
const textTable = (label, rows) =>
  table({
    label,
    id: 'name',
    rows,
    none: '没有这样的短信。',
    columns: {
      '用途…': editLink,
      '内容…': t => sampleOf(t) || '不发',
      '字数': t => keyOf(t) !== 'signature' && t.sample_sms && t.sample_sms.character_count,
    },
  });

/** @param {{texts: Item<'setting/list'>[]}} props */
function Texts({ texts }) {
  const [word, setWord] = useState('');
  const first = FIRST_TEXTS.flatMap(name => texts.filter(t => keyOf(t) === name));
  const others = texts.filter(t => !first.includes(t));
  const county = me.places[0].label;
  return html`
    ${
      !first[0].value.includes(county.slice(0, 2)) &&
      html`
        <p class="doubts">
          落款里没有“${county}”，收信人可能当成诈骗短信。
          <a href="#settings?name=text.signature">修改落款</a>
        </p>
      `
    }
    ${textTable('常改的短信', first)}
    <details class="fold">
      <summary>其他${others.length}种短信</summary>
      <${Search} label="按短信里的字查找" value=${word} set=${setWord} />
      ${textTable(
        '其他短信',
        others.filter(t => matches(word, t.title, sampleOf(t)))
      )}
    </details>
  `;
}

// ---- paper forms ----

/** @param {{shown: Setting}} props */
function Template({ shown }) {
  const { title, placeholders, edits, is_edited } = shown;
  const { value, isBehind, change, save, reset } = useDraft(shown, shown.value);
  return html`
    <${Card} title=${title} note="保存以后，打开任何一条预警，点“打印表格”看效果">
      <${Form} label="保存并启用" run=${() => save(value, '已保存，以后按新模板打印。')}>
        <${Field}
          label="模板"
          name="text"
          rows="16"
          required
          value=${value}
          onInput=${e => change(e.target.value)}
          hint="一行就是纸上的一行，用 | 分格。行首写 # 是标题，写 + 留出签字的高度，写 > 靠右。双花括号里的由系统填写：点下面的词，插到光标处。"
        />
        <div class="wide">
          <div class="row">
            ${placeholders.map(
              ({ label: word }) => html`
                <button type="button" class="chip" onClick=${e => change(insert(e, word))}>
                  ${word}
                </button>
              `
            )}
          </div>
          ${isBehind && html`<p>别人刚改过这张表。再保存一次，就换成你写的。</p>`}
        </div>
      <//>
    <//>
    ${
      edits.length > 0 &&
      html`
        <${Card} title="修改记录">
          ${table({ label: '修改记录', rows: edits, columns: when })}
          ${
            is_edited &&
            html`
              <div class="row">
                <${Action} label="恢复自带的模板" run=${() => reset('已恢复自带的模板。')} />
              </div>
            `
          }
        <//>
      `
    }
  `;
}

function Term() {
  const other = me.term === '监测对象' ? '防止返贫致贫对象' : '监测对象';
  const run = () =>
    post('setting/set', { name: 'term', value: other }).then(() => location.reload());
  return html`
    <details class="fold">
      <summary>对象称谓</summary>
      <p class="row" translate="no">
        <span>现在叫“${me.term}”。</span>
        <${Action} label="改叫“${other}”" run=${run} />
      </p>
      <p class="dim">页面、表格、月报和短信一起换；国家系统的表头不变。</p>
    </details>
  `;
}

// ---- holidays ----

/**
 * One year, as calendar.yaml has it.
 * @typedef {{name: string, from: string, to?: string}} Holiday
 * @typedef {{notice?: string, holidays: Holiday[], workdays?: string[]}} Calendar
 */

/** @param {Calendar} year */
const summary = ({ holidays, workdays = [] }) =>
  holidays
    .map(h => `${h.name}${monthDay(h.from)}${h.to && h.to !== h.from ? `至${monthDay(h.to)}` : ''}`)
    .join('，') + (workdays.length > 0 ? `；${workdays.map(monthDay).join('、')}上班` : '');

/**
 * Returns a year of the calendar with the members that the file may leave out.
 * @param {Calendar} year
 */
const complete = ({ notice = '', holidays, workdays = [] }) => ({
  notice,
  workdays,
  holidays: holidays.map(h => ({ to: h.from, ...h })),
});

/** @param {{shown: Setting}} props */
function Year({ shown }) {
  const { edits, is_built_in, is_edited } = shown;
  const year = Number(keyOf(shown));
  const calendar = JSON.parse(shown.value);
  const { value, isBehind, change, save, reset } = useDraft(shown, complete(calendar));
  /** @type {(list: 'holidays' | 'workdays', i: number, entry: (Holiday | string)[]) => void} */
  const put = (list, i, entry) =>
    change({
      ...value,
      [list]: [...value[list].slice(0, i), ...entry, ...value[list].slice(i + 1)],
    });
  /** @type {(label: string, date: string, set: (date: string) => void) => Content} */
  const day = (label, date, set) => html`
    <${Field}
      label=${label}
      type="date"
      required
      min="${year - 1}-12-25"
      max="${year}-12-31"
      value=${date}
      hint=${weekday(date, '星期')}
      onInput=${e => set(e.target.value)}
    />
  `;
  const submit = () =>
    save(
      JSON.stringify({ ...value, notice: value.notice || undefined }),
      `${year}年的节假日已保存，在办预警的时限已跟着调整。`
    );
  return html`
    <${Card} title="${year}年放假安排" note=${is_built_in ? '还没有录入' : '已录入'}>
      <p>
        ${is_built_in && '下面是按法定节假日暂定的，没有调休。请照国务院办公厅的放假通知改好再保存。'}按工作日算的办理时限都照这张表数。
      </p>
      ${
        isBehind &&
        html`
          <p>
            别人刚改成：
            <mark>${summary(calendar)}</mark>
            ${' '}再保存一次，就换成你填的。
          </p>
        `
      }
      <${Form} label="保存并启用" run=${submit}>
        <${Field}
          label="通知文号"
          maxlength="30"
          value=${value.notice}
          onInput=${e => change({ ...value, notice: e.target.value })}
        />
        <h3 class="wide">
          放假${' '}
          <small>连着的周末也算在内</small>
        </h3>
        ${value.holidays.map(
          (h, i) => html`
            <div class="wide dates" role="group" aria-label=${h.name || '新加的假期'}>
              <${Field}
                label="节日"
                required
                maxlength="30"
                value=${h.name}
                onInput=${e => put('holidays', i, [{ ...h, name: e.target.value }])}
              />
              ${day('第一天', h.from, from => put('holidays', i, [{ ...h, from }]))}
              ${day('最后一天', h.to, to => put('holidays', i, [{ ...h, to }]))}
              <button
                type="button"
                disabled=${value.holidays.length === 1}
                onClick=${() => put('holidays', i, [])}
              >
                删除
              </button>
            </div>
          `
        )}
        <p class="wide">
          <button
            type="button"
            onClick=${() => put('holidays', Infinity, [{ name: '', from: '', to: '' }])}
          >
            添加假期
          </button>
        </p>
        <h3 class="wide">
          调休上班${' '}
          <small>要上班的星期六、星期日</small>
        </h3>
        ${value.workdays.map(
          (date, i) => html`
            <div class="dates">
              ${day('上班日', date, to => put('workdays', i, [to]))}
              <button type="button" onClick=${() => put('workdays', i, [])}>删除</button>
            </div>
          `
        )}
        <p class="wide">
          <button type="button" onClick=${() => put('workdays', Infinity, [''])}>添加上班日</button>
        </p>
      <//>
    <//>
    ${
      edits.length > 0 &&
      html`
        <${Card} title="修改记录" note="填回上面，保存以后才生效">
          ${table({
            label: '修改记录',
            rows: edits,
            columns: {
              ...when,
              '安排…': h => (h.value ? summary(JSON.parse(h.value)) : '撤回了录入'),
              '操作': h =>
                h.value &&
                html`
                  <button onClick=${() => change(complete(JSON.parse(String(h.value))))}>
                    填回这一版
                  </button>
                `,
            },
          })}
          ${
            is_edited &&
            html`
              <div class="row">
                <${Action}
                  label="撤回录入，恢复最初的安排"
                  run=${() => reset('已恢复最初的安排。')}
                />
              </div>
            `
          }
        <//>
      `
    }
  `;
}

// ---- deadlines and copies by level ----

const UNITS = { days: '个工作日', hours: '小时', work_hours: '个工作小时' };

/** @param {{shown: Setting}} props */
function Deadlines({ shown }) {
  const { value, isBehind, change, save } = useDraft(shown, JSON.parse(shown.value));
  /** @param {Labelled} level */
  function row({ name, label }) {
    const term = { ...value[name] };
    const unit = Object.keys(UNITS).find(key => key in term) || 'days';
    /** @type {(unit: string, count: string) => void} */
    const set = (unit, count) => change({ ...value, [name]: { [unit]: count } });
    return html`
      <div class="wide dates" role="group" aria-label=${label}>
        <${Field}
          label="${label}预警的时限"
          type="number"
          min="1"
          required
          value=${term[unit]}
          onInput=${e => set(unit, e.target.value)}
        />
        <${Field}
          label="单位"
          options=${options(UNITS)}
          required
          value=${unit}
          onInput=${e => set(e.target.value, term[unit] || '')}
        />
      </div>
    `;
  }
  return html`
    <${Card} title=${shown.title} note="从预警到入户">
      ${isBehind && html`<p>别人刚改过时限。再保存一次，就换成你填的。</p>`}
      <${Form} label="保存" run=${() => save(JSON.stringify(value), '时限已保存。')}>
        ${me.levels.map(row)}
      <//>
    <//>
  `;
}

/** @param {{shown: Setting}} props */
function Copies({ shown }) {
  /** @type {Record<string, string[]>} */
  const saved = JSON.parse(shown.value);
  const { value, isBehind, change, save } = useDraft(shown, saved);
  /** @type {(level: string, role: Labelled) => Content} */
  function box(level, { name, label }) {
    const roles = value[level] || [];
    /** @param {boolean} isOn */
    const set = isOn =>
      change({ ...value, [level]: isOn ? [...roles, name] : roles.filter(r => r !== name) });
    return html`
      <label class="row">
        <input
          type="checkbox"
          checked=${roles.includes(name)}
          onChange=${e => set(e.target.checked)}
        />
        ${label}
      </label>
    `;
  }
  return html`
    <${Card} title=${shown.title} note="责任人和工作队照常收到">
      ${isBehind && html`<p>别人刚改过抄送。再保存一次，就换成你选的。</p>`}
      <${Form} label="保存" run=${() => save(JSON.stringify(value), '抄送已保存。')}>
        ${me.levels.map(
          ({ name, label }) => html`
            <div class="wide row" role="group" aria-label=${label}>
              <b>${label}预警抄送</b>
              ${me.roles.map(role => box(name, role))}
            </div>
          `
        )}
      <//>
    <//>
  `;
}

// ---- the page ----

/** @param {{year: number}} props */
const YearLine = ({ year }) =>
  loaded(
    useData('setting/show', { name: `holidays.${year}` }),
    ({ name, is_built_in }) => html`
      <p class="row">
        ${editLink({ name, title: `${year}年放假安排` })}
        <span class="dim">${is_built_in ? '还没有录入，暂按法定节假日算' : '已录入'}</span>
      </p>
    `
  );

function Overview() {
  const year = Number(me.today.slice(0, 4));
  const texts = useData('setting/list', { kind: 'text', limit: 1000 });
  const forms = useData('setting/list', { kind: 'form' }, { live: false });
  return html`
    <${Card} title="短信" note="点用途修改；人名、地名是举例">
      ${loaded(texts, ({ items }) => html`<${Texts} texts=${items} />`)}
    <//>
    <${Card} title="时限、抄送、节假日和表格" note="办理时限按工作日算">
      <p class="row">
        ${editLink({ name: 'deadline', title: '各等级的时限' })}
        ${editLink({ name: 'copy', title: '各等级抄送谁' })}
      </p>
      <${YearLine} year=${year} />
      <${YearLine} year=${year + 1} />
      <details class="fold">
        <summary>表格模板</summary>
        ${loaded(forms, ({ items }) => html`<p class="row">${items.map(editLink)}</p>`)}
      </details>
      <${Term} />
    <//>
  `;
}

/** @type {Record<string, (props: {shown: Setting}) => Content>} */
const EDITORS = { text: Text, form: Template, holidays: Year, deadline: Deadlines, copy: Copies };

/** @param {{name: string}} props */
const Editor = ({ name }) => html`
  <p><a href="#settings">← 全部设置</a></p>
  ${loaded(
    useData('setting/show', { name }),
    shown => html`<${EDITORS[name.split('.')[0]]} shown=${shown} />`
  )}
`;

/** @param {PageProps} props */
export const Settings = ({ at: { name = '' } }) =>
  Object.keys(EDITORS).includes(name.split('.')[0])
    ? html`<${Editor} key=${name} name=${name} />`
    : html`<${Overview} />`;
