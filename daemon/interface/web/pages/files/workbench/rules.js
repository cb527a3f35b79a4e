// rules.js - the list of all rules and the editor of the county's own file, on the page of tune.js.
// Like the form of ruleform.js, they only add to that page's `changes`.
import { html, useEffect, useState } from './view.js';
import { link, useData } from './data.js';
import { Checked, useCheck, useKept } from './check.js';
import { Card, Chips, Level, Search, loaded, matches } from './components.js';
import { suffix } from './format.js';
import { useFigures } from './reports.js';
import { RuleForm } from './ruleform.js';
import { Source } from './source.js';

/**
 * @typedef {{text: string, version: string}} Draft a text, and the version that it is based on
 * @typedef {import('./tune.js').Changes & {local?: Draft}} Changes
 * @typedef {{all: Result<'tuning/show'>, rule?: Schema<'TunableRule'>, changes: Changes,
 *   setChanges: (next: Changes | ((old: Changes) => Changes)) => void, children: Content}} ViewProps
 */

/** @param {{view?: string}} props */
export const Views = ({ view = '' }) => html`
  <${Chips}
    labels=${{ '': '数字', 'rules': '全部规则', 'form': '写本县规则', 'local': '编辑原文' }}
    value=${view}
    set=${name => (location.hash = link('tune', { view: name }))}
  />
`;

/** @type {(p: Schema<'TunableParameter'>, value: string) => string} */
export const withUnit = (p, value) => (value === 'unset' ? '未设定' : `${value}${suffix(p)}`);

// ---- the list ----

/**
 * Loads and shows a rule by one sentence and its numbers. The generated prose and the source are
 * folded away, unless the county wrote or changed the rule.
 * @param {{name: string}} props
 */
const RuleText = ({ name }) =>
  loaded(useData('tuning/show', { rule: name }, { live: false }), all =>
    all.tunable_rules
      .filter(r => r.name === name)
      .map(
        r => html`
          ${r.summary && html`<p>${r.summary}</p>`}
          <p class="dim">
            ${all.tunable_parameters
              .filter(p => r.parameter_names.includes(p.name))
              .map(p => `${p.label}：${withUnit(p, p.value)}`)
              .join('；')}
          </p>
          <p class="row">
            ${r.parameter_names.length > 0 && html`<a href=${link('tune', { rule: name })}>改它的数字</a>`}
            ${r.filled_form && html`<a href=${link('tune', { view: 'form', rule: name })}>${r.is_shipped ? '加条件或改等级' : '修改或删除'}</a>`}
          </p>
          <details open=${r.is_local}>
            <summary>算法和原文</summary>
            <div class="beside">
              <pre class="readback">${r.text}</pre>
              <div class="source"><pre translate="no">${r.source_text}</pre></div>
            </div>
          </details>
        `
      )
  );

/**
 * A line that opens to a rule's text.
 * @param {{name: string, children: Content}} props
 */
export function RuleFold({ name, children }) {
  const [isOpen, setOpen] = useState(false);
  return html`
    <details onToggle=${e => setOpen(e.currentTarget.open)}>
      <summary>${children}</summary>
      ${isOpen && html`<${RuleText} name=${name} />`}
    </details>
  `;
}

/** @param {ViewProps} props */
function RuleList({ all, changes, setChanges, children }) {
  const byRule = useFigures('rule', 11);
  const [word, setWord] = useState('');
  /** @param {Schema<'TunableRule'>} r */
  const figuresOf = r => (byRule.data || []).find(row => row.key === r.name);
  /** @param {Schema<'TunableRule'>} r */
  const alerts = r => (figuresOf(r) || { alert_count: 0 }).alert_count;
  // The county's own rules come first, then those that alert most, then the others with a level.
  const rules = all.tunable_rules
    .filter(r => matches(word, r.label, r.level && r.level.label))
    .sort(
      (a, b) =>
        Number(b.is_local) - Number(a.is_local) ||
        alerts(b) - alerts(a) ||
        Number(!a.level) - Number(!b.level)
    );
  const alerting = rules.filter(r => r.is_alert);
  const others = rules.filter(r => !r.is_alert);
  /** @type {(r: Schema<'TunableRule'>, isOn: boolean) => void} */
  const turn = (r, isOn) =>
    setChanges({
      ...changes,
      rules: { ...changes.rules, [r.name]: isOn === r.is_enabled ? undefined : isOn },
    });
  /** @param {Schema<'TunableRule'>} r */
  function counts(r) {
    const f = figuresOf(r);
    return f && `预警${f.alert_count}次，入户${f.visit_count}次，需帮扶${f.true_count}次`;
  }
  /** @param {Schema<'TunableRule'>} r */
  const line = r => html`
    <div class="rule" key=${r.name}>
      <${RuleFold} name=${r.name}>
        <b>${r.label}</b>
        <${Level} level=${r.level} />
        ${r.is_local && html`<span class="tag">${r.is_shipped ? '本县改过' : '本县'}</span>`}
        ${!r.can_switch && html`<span class="tag unknown">在规则文件里停用了</span>`}
        <span class="dim">${counts(r)}</span>
      <//>
      <label class="row">
        <input
          type="checkbox"
          aria-label="使用${r.label}"
          disabled=${!r.can_switch}
          checked=${r.is_enabled === (changes.rules[r.name] === undefined)}
          onChange=${e => turn(r, e.target.checked)}
        />
        使用
      </label>
    </div>
  `;
  return html`
    <${Card} title="全部规则" note="点开看说明；次数是近12个月的">
      <${Search} label="查找" value=${word} set=${setWord} />
      ${loaded(byRule, () => null)}
      ${
        alerting.length > 0 &&
        html`<h3>会预警的规则（${alerting.length}条）</h3>
          ${alerting.map(line)}`
      }
      ${
        others.length > 0 &&
        html`<details open=${word !== '' || others.some(r => r.is_local)}>
          <summary>不发预警的：政策找人、保障排查和工作任务（${others.length}条）</summary>
          ${others.map(line)}
        </details>`
      }
      ${rules.length === 0 && html`<p class="dim">没有找到这样的规则，请换个词。</p>`}
      <div class="row stays">${children}</div>
    <//>
  `;
}

// ---- the editor ----

/**
 * Holds the text that is being written. It outlasts a new login, other people's changes and a
 * declined proposal, and is forgotten when it is in force or the browser's tab is closed.
 * @param {Draft} active
 * @returns {[Draft, (draft: Draft) => void]}
 */
function useDraft(active) {
  /** @param {Draft} draft */
  const isActive = draft => draft.text === active.text;
  const [kept, set] = useKept('rules', isActive);
  return [kept || active, draft => set(isActive(draft) ? undefined : draft)];
}

/** @param {{active: Draft, draft: Draft, setDraft: (draft: Draft) => void}} props */
const Conflict = ({ active, draft, setDraft }) => html`
  <p role="alert" class="bad">
    你写的时候，本县规则被别人改过了。请把下面现行内容里要留的抄进你的草稿，免得盖掉别人的。
  </p>
  <pre class="source" translate="no">${active.text}</pre>
  <p class="row">
    <button onClick=${() => setDraft({ ...draft, version: active.version })}>
      对照过了，用我的草稿
    </button>
  </p>
`;

/** @type {Schema<'RuleDiagnostic'>[]} */
const NONE = [];

/** @param {ViewProps} props */
function Editor({ all, changes, setChanges, children }) {
  const active = {
    text: all.local_file.text.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n'),
    version: all.local_file.version,
  };
  const [draft, setDraft] = useDraft(active);
  const isChanged = draft.text !== active.text;
  const isOutdated = isChanged && draft.version !== active.version;
  const local = isChanged && !isOutdated ? draft : undefined;
  const check = useCheck('changes', local && { local });
  /** @param {string} text */
  const write = text => setDraft({ text, version: isChanged ? draft.version : active.version });
  useEffect(() => setChanges({ ...changes, local }), [local]);
  return html`
    <${Card}
      title="本县规则的原文"
      note="表单写不了的在这里写；另一位有权限的人同意后才生效"
      actions=${html`<a href="/manual/rules/browser.html" target="_blank">怎么写</a>`}
    >
      ${isOutdated && html`<${Conflict} ...${{ active, draft, setDraft }} />`}
      <${Source}
        text=${draft.text}
        set=${write}
        diagnostics=${check.result ? check.result.diagnostics : NONE}
      />
      ${isChanged && html`<${Checked} check=${check}><button onClick=${() => setDraft(active)}>放弃草稿</button><//>`}
      <div class="row">${children}</div>
    <//>
  `;
}

/** @type {Record<string, (props: ViewProps) => Content>} */
export const RULE_VIEWS = { rules: RuleList, form: RuleForm, local: Editor };

// ---- a proposal ----

/**
 * Shows the approver what a proposed text of the county's file changes, and the text itself.
 * @param {{changes: string}} props
 */
export function ProposedRules({ changes }) {
  const { local } = { ...JSON.parse(changes) };
  const check = useData(local ? 'tuning/check' : null, { changes }, { live: false });
  return (
    local &&
    html`
      ${loaded(check, ({ text }) => html`<pre class="readback">${text || '只改了注释、测试或排版。'}</pre>`)}
      <details>
        <summary>看提交的原文</summary>
        <pre class="source" translate="no">${local.text}</pre>
      </details>
    `
  );
}
