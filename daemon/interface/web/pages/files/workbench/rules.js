// rules.js - the list of all rules and the editor of the county's own file, on the page of tune.js.
// Both only add to that page's `changes`, which it previews and proposes.
import { html, useEffect, useState } from './view.js';
import { get, link, me, useData } from './data.js';
import { Card, Chips, Search, loaded, matches } from './components.js';
import { EXAMPLES, withExample } from './examples.js';
import { useFigures } from './reports.js';
import { Source } from './source.js';

/**
 * @typedef {{text: string, version: string}} Draft a text, and the version that it is based on
 * @typedef {import('./tune.js').Changes & {local?: Draft}} Changes
 * @typedef {{all: Result<'tuning/show'>, changes: Changes, setChanges: (changes: Changes) => void,
 *   children: Content}} ViewProps
 */

const CHECK_DELAY = 600; // in milliseconds after the last keystroke

/** @param {{view?: string}} props */
export const Views = ({ view = '' }) => html`
  <${Chips}
    labels=${{ '': '数字', 'rules': '全部规则', 'local': '写本县规则' }}
    value=${view}
    set=${name => (location.hash = link('tune', { view: name }))}
  />
`;

// ---- the list ----

/** @param {ViewProps} props */
function RuleList({ all, changes, setChanges, children }) {
  const byRule = useFigures('rule', 11);
  const [word, setWord] = useState('');
  /** @param {Schema<'TunableRule'>} r */
  const figuresOf = r => (byRule.data || []).find(row => row.key === r.name);
  /** @param {Schema<'TunableRule'>} r */
  const alerts = r => (figuresOf(r) || { opened_count: 0 }).opened_count;
  // The county's own rules come first, then those that alert most, then the simplest.
  const rules = all.tunable_rules
    .filter(r => matches(word, r.text))
    .sort(
      (a, b) =>
        Number(b.is_local) - Number(a.is_local) ||
        alerts(b) - alerts(a) ||
        a.text.length - b.text.length
    );
  /** @type {(r: Schema<'TunableRule'>, isOn: boolean) => void} */
  const turn = (r, isOn) =>
    setChanges({
      ...changes,
      rules: { ...changes.rules, [r.name]: isOn === r.is_enabled ? undefined : isOn },
    });
  /** @param {Schema<'TunableRule'>} r */
  function counts(r) {
    const f = figuresOf(r);
    return f
      ? `预警${f.opened_count}次，入户${f.visit_count}次，需帮扶${f.true_count}次`
      : byRule.data && '没有因它发出预警';
  }
  return html`
    <${Card} title="全部规则" note="共${all.tunable_rules.length}条；次数是近12个月的">
      <${Search} label="查找" value=${word} set=${setWord} />
      ${loaded(byRule, () => null)}
      ${rules.map(
        r => html`
          <div class="param rule" key=${r.name}>
            <div class="row">
              <b>${r.label} ${r.is_local && html`<span class="tag">本县</span>`}</b>
              ${
                r.can_switch
                  ? html`
                      <label class="row">
                        <input
                          type="checkbox"
                          aria-label="使用${r.label}"
                          checked=${r.is_enabled === (changes.rules[r.name] === undefined)}
                          onChange=${e => turn(r, e.target.checked)}
                        />
                        使用
                      </label>
                    `
                  : html`<span class="tag unknown">在规则文件里停用了</span>`
              }
            </div>
            <span>${counts(r)}</span>
            <pre class="dim">${r.text.replace(/^【.*?】/, '').replace(/^ {2}/gm, '')}</pre>
            ${r.parameter_names.length > 0 && html`<a href=${link('tune', { rule: r.name })}>改它的数字</a>`}
          </div>
        `
      )}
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
  const key = `rules ${me.name}`;
  const [draft, set] = useState(() => {
    /** @type {Draft} */
    const kept = JSON.parse(sessionStorage.getItem(key) || 'null') || active;
    return kept.text === active.text ? active : kept;
  });
  useEffect(() => {
    if (draft.text === active.text) sessionStorage.removeItem(key);
    else sessionStorage.setItem(key, JSON.stringify(draft));
  }, [draft]);
  return [draft, set];
}

/**
 * Has the daemon check a draft whenever the typing pauses. The previous result stays meanwhile.
 * @param {Draft | undefined} local
 */
function useCheck(local) {
  const [state, set] = useState(
    /** @type {{local?: Draft, result?: Result<'tuning/check'>, error?: Failure}} */ ({})
  );
  useEffect(() => {
    let isWanted = true;
    const check = () =>
      get('tuning/check', { changes: JSON.stringify({ local }) }).then(
        result => isWanted && set({ local, result }),
        error => isWanted && set({ local, error })
      );
    const timer = setTimeout(() => local && check(), CHECK_DELAY);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [local]);
  return { ...(local && state), isBusy: state.local !== local };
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
  const { result, error, isBusy } = useCheck(local);
  const errors = result ? result.diagnostics.filter(d => d.is_error) : [];
  const lines = [...new Set(errors.map(d => d.line).filter(Boolean))];
  /** @param {string} text */
  const write = text => setDraft({ text, version: isChanged ? draft.version : active.version });
  useEffect(() => setChanges({ ...changes, local }), [local]);
  return html`
    <${Card}
      title="写本县规则"
      note="升级不会动它；另一位有权限的人同意后才生效"
      actions=${html`<a href="/manual/rules/browser.html" target="_blank">怎么写</a>`}
    >
      ${isOutdated && html`<${Conflict} ...${{ active, draft, setDraft }} />`}
      <p class="row">
        照例子加一条：
        ${Object.entries(EXAMPLES).map(
          ([name, rule]) =>
            html`<button onClick=${() => write(withExample(draft.text, rule))}>${name}</button>`
        )}
      </p>
      <${Source}
        text=${draft.text}
        set=${write}
        diagnostics=${result ? result.diagnostics : NONE}
      />
      ${
        isChanged &&
        html`
          <p class="row" aria-live="polite" aria-busy=${!!isBusy}>
            ${isBusy && '正在检查……'}
            ${!isBusy && error && html`<b class="bad">没有检查成：${error.message}</b>`}
            ${
              !isBusy &&
              result &&
              (errors.length > 0
                ? html`<b class="bad"
                    >有${errors.length}处错误${lines.length > 0 && `，在第${lines.join('、')}行`}。</b
                  >`
                : html`<b>检查通过。请核对下面的中文，再测算。</b>`)
            }
            <button onClick=${() => setDraft(active)}>放弃草稿</button>
          </p>
        `
      }
      ${result && result.text && html`<pre class="readback">${result.text}</pre>`}
      <div class="row stays">${children}</div>
    <//>
  `;
}

/** @type {Record<string, (props: ViewProps) => Content>} */
export const RULE_VIEWS = { rules: RuleList, local: Editor };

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
