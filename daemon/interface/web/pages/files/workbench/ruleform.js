// ruleform.js - the form for a common rule. The daemon supplies the choices and writes the rule.
import { html, useEffect, useState } from './view.js';
import { useData } from './data.js';
import { Card, Field, loaded } from './components.js';
import { Checked, useCheck } from './check.js';

/**
 * @typedef {Record<string, string>} Filled the fields of office/view/rule_form.h
 * @typedef {import('./rules.js').ViewProps} ViewProps
 */

/** @type {Filled} */
const BLANK = { period: 'year', comparison: 'at_least', level: 'yellow' };

/** @param {{choices: Schema<'RuleFormChoice'>[], form: Filled, set: (form: Filled) => void}} props */
function Fields({ choices, form, set }) {
  /** @param {string} field */
  const offered = (field, record = form.record) =>
    choices.filter(c => c.form_field === field && [undefined, record].includes(c.record_name));
  const { unit } =
    offered('measure').find(c => c.name === form.measure) ||
    offered('record').find(c => c.name === form.record) ||
    {};
  /** @param {string} name */
  const bound = name => ({
    name,
    value: form[name] || '',
    /** @param {{target: HTMLInputElement}} event */
    onInput: ({ target: { value } }) =>
      set({ ...form, [name]: value, ...(name === 'record' && { kind: '', measure: '' }) }),
  });
  /** @type {(label: string, name: string, more?: object) => Content} */
  const choice = (label, name, more) =>
    offered(name).length > 0 &&
    html`<${Field}
      key=${name}
      label=${label}
      options=${offered(name)}
      ...${bound(name)}
      ...${more}
    />`;
  return html`
    <div class="fields">
      <${Field} label="规则名称" required maxlength="30" ...${bound('label')} />
      ${choice('哪些户', 'who', { any: '全部农户' })} ${choice('哪里', 'place', { any: '全县' })}
      ${choice('看什么', 'record', { any: '请选择', required: true })}
      ${choice('其中哪一种', 'kind', { any: '都算' })}
      ${offered('measure').length > 0 && choice('哪段时间', 'period', { required: true })}
      ${choice('怎么算', 'measure', { any: '请选择', required: true })}
      ${choice('怎么比', 'comparison', { required: true })}
      <${Field}
        label="多少${unit ? `（${unit}）` : ''}"
        type="number"
        min="0"
        step="any"
        required
        ...${bound('line')}
      />
      ${choice('预警等级', 'level', { required: true })}
      <${Field}
        label="几个工作日内入户"
        type="number"
        min="1"
        placeholder="比等级的时限短才起作用"
        ...${bound('days')}
      />
      ${choice('原因类别', 'category', { any: '不分类' })}
      <${Field}
        label="短信里说的原因"
        maxlength="10"
        placeholder="不写金额和病名"
        ...${bound('sms')}
      />
    </div>
  `;
}

/** @param {ViewProps & {saved?: Filled}} props */
function Editing({ all, saved, setChanges, children }) {
  const [edited, setForm] = useState(/** @type {Filled | undefined} */ (undefined));
  const form = edited || saved || BLANK;
  const isDeleting = !('level' in form);
  const hasMeasures = all.form_choices.some(c => form.record && c.record_name === form.record);
  const isComplete = form.label && form.record && form.line && (form.measure || !hasMeasures);
  const entered = Object.fromEntries(Object.entries(form).filter(([, value]) => value));
  const wanted = edited && (isComplete || isDeleting) ? entered : undefined;
  const check = useCheck('form', wanted);
  const { draft = '{}', diagnostics = [] } = (!check.isBusy && check.result) || {};
  useEffect(() => {
    setChanges(old => ({ ...old, local: JSON.parse(draft).local }));
    return () => setChanges(old => ({ ...old, local: undefined }));
  }, [draft]);
  return html`
    <${Card}
      title=${saved ? `${isDeleting ? '删除' : '修改'}“${saved.label}”` : '写本县规则'}
      actions=${html`<a href="/manual/rules/browser.html" target="_blank">怎么填</a>`}
    >
      ${!isDeleting && html`<${Fields} choices=${all.form_choices} form=${form} set=${setForm} />`}
      ${diagnostics.filter(d => d.is_error).map(d => html`<p class="bad">${d.text}</p>`)}
      ${wanted && html`<${Checked} check=${check} />`}
      <div class="row">
        ${saved && html`<button onClick=${() => setForm(isDeleting ? undefined : { rule: saved.rule })}>${isDeleting ? '不删了' : '删除这条规则'}</button>`}
        ${children}
      </div>
    <//>
  `;
}

/** @param {ViewProps} props */
export function RuleForm(props) {
  const name = props.rule ? props.rule.name : '';
  const shown = useData(name ? 'tuning/show' : null, { rule: name }, { live: false });
  if (!name) return html`<${Editing} ...${props} />`;
  return html`<div>
    ${loaded(shown, ({ tunable_rules }) => {
      const { filled_form } = tunable_rules.find(r => r.name === name) || {};
      return filled_form
        ? html`<${Editing}
            key=${name}
            ...${props}
            saved=${{ ...JSON.parse(filled_form), rule: name }}
          />`
        : html`<p>这条规则不是照表单写的，请到“编辑原文”里改。</p>`;
    })}
  </div>`;
}
