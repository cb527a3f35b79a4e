// tune.js - changes parameters: preview the effect, propose, have a second person approve,
// or revert.
import { html, useEffect, useState } from './view.js';
import { can, get, post, useData } from './data.js';
import { changesText, date, minute } from './format.js';
import { Curve, Missed, placeAndName } from './backtest.js';
import { useKept } from './check.js';
import { MoreResults, Results } from './reports.js';
import { ProposedRules, RULE_VIEWS, RuleFold, Views, withUnit } from './rules.js';
import {
  Action,
  Bar,
  Card,
  Figure,
  Level,
  Pager,
  Search,
  loaded,
  matches,
  pageOf,
  table,
} from './components.js';

/**
 * @typedef {Result<'tuning/show'>} Tunable
 * @typedef {Result<'rules/preview'>} Effect
 * @typedef {Schema<'ReviewItem'> & Schema<'TuningProposal'>} Proposed
 * @typedef {{changes: string, preview: Effect, effect: Effect, proposal?: Proposed}} Tried
 * @typedef {{params: {[name: string]: Scalar}, rules: {[name: string]: Scalar}}} Changes
 */

const HOUSEHOLDS_LISTED = 200;
const FIRST_LINE = 'income_line'; // the number that every county has to set
const OPTIONAL_LINES = '部门筛查标准'; // the group of the lines that apply only once they are set
const OPEN_GROUPS = ['常用', OPTIONAL_LINES];
/** @param {Args<'rules/preview'>} args */
const preview = args => get('rules/preview', { ...args, limit: HOUSEHOLDS_LISTED });

/**
 * Gives the changed parameters a start date, which the API reads from keys of the form NAME@DATE.
 * @type {(changes: Changes, since: string) => string}
 */
function withStart(changes, since) {
  /** @param {string} key */
  const dated = key => (since && !key.includes('@') ? `${key}@${since}` : key);
  const params = Object.entries(changes.params).map(([key, value]) => [dated(key), value]);
  return JSON.stringify({ ...changes, params: Object.fromEntries(params) });
}

/** @param {string} changes */
const asOfToday = changes => changes.replace(/@\d{4}-\d\d-\d\d":/g, '":');

/**
 * Previews changes. A value that begins later has no effect today, so its effect is shown as if it
 * began today. That second preview fails if the change only cancels such a value.
 * @type {(changes: string) => Promise<Tried>}
 */
async function tryOut(changes) {
  const tried = { changes, preview: await preview({ changes }) };
  if (asOfToday(changes) === changes) return { ...tried, effect: tried.preview };
  const effect = await preview({ changes: asOfToday(changes) }).catch(() => tried.preview);
  return { ...tried, effect };
}

/** @type {(value?: string) => Scalar} */
const shown = value => (value === 'unset' ? '未设定' : value);

/** @type {(changes: string, all: Tunable) => string[]} */
function listChanges(changes, all) {
  const [params, rules] = ['params', 'rules'].map(key => ({ ...JSON.parse(changes)[key] })); // spreading tolerates any JSON value
  return [
    ...all.tunable_parameters.flatMap(p =>
      Object.keys(params)
        .map(key => [...key.split('@'), ''].slice(0, 2).concat(params[key]))
        .filter(([name]) => name === p.name)
        .map(
          ([, since, value]) =>
            `${p.label}：${shown(p.value)} → ${withUnit(p, value)}${since && `，${since}起`}`
        )
    ),
    ...all.tunable_rules
      .filter(r => r.name in rules)
      .map(r => `${rules[r.name] === false ? '停用' : '恢复'}“${r.label}”`),
    ...({ ...JSON.parse(changes) }.local ? ['修改本县规则'] : []),
  ];
}

/** @type {(changes: string, all: Tunable) => string} */
const describe = (changes, all) => listChanges(changes, all).join('；');

/**
 * Warns of the effects of a change that the preview does not count.
 * @param {{changes: string}} props
 */
function Uncounted({ changes }) {
  const params = Object.keys({ ...JSON.parse(asOfToday(changes)).params });
  return html`
    ${
      params.some(name => name.startsWith('income_')) &&
      html`<p class="dim">测算只算预警，没有算收入排队的变化；生效以后请看“走访和任务”。</p>`
    }
  `;
}

// ---- the preview ----

/** @param {{preview: Effect}} props */
const Totals = ({
  preview: { case_effect: cases, household_effect: households, message_effect: messages },
}) => html`
  <div class="figures">
    <${Figure} n="${cases.opened_count}件" label="新立个案" />
    <${Figure} n="${cases.closed_count}件" label="办结个案" />
    <${Figure} n="${households.new_count + households.up_count}户" label="等级升高" />
    <${Figure} n="${households.down_count + households.out_count}户" label="等级降低" />
  </div>
  ${cases.withdrawable_count > 0 && html`<p><b>另有${cases.withdrawable_count}件橙色、红色个案没有了原因，一并提请撤销。</b></p>`}
  <p>
    ${messages.more_count > 0 && `马上多发${messages.more_count}条消息，${messages.recipient_count}人收。`}${messages.question_count > 0 && `早上另外要问人${messages.question_count}次。`}
  </p>
`;

/** @param {{effects: Effect['claim_effects']}} props */
const ClaimEffects = ({ effects }) =>
  effects.length > 0 &&
  html`
    <h3>政策找人和保障排查</h3>
    ${table({
      label: '政策找人和保障排查',
      rows: effects,
      columns: {
        '事项': e => e.rule.label,
        '待落实': e => `${e.gap_before_count} → ${e.gap_after_count}`,
        '还要问清': e => `${e.unknown_before_count} → ${e.unknown_after_count}`,
      },
    })}
    ${effects
      .filter(e => e.dropped_referral_count)
      .map(
        e => html`
          <p class="bad">
            “${e.rule.label}”有${e.dropped_referral_count}个转介没办完，将不再列出。
          </p>
        `
      )}
  `;

/** @type {(what: {changes?: string, rollback?: number, reason: string}, shown: Effect) => Promise<string>} */
async function propose(what, { seal = '', household_effect }) {
  await post('tuning/propose', {
    ...what,
    seal,
    concerned: household_effect.changed_count,
  });
  return '已提交。请另一位有权限的人打开“预警标准”，同意后生效。';
}

/** @param {{preview: Effect, voided: Effect['voided_proposals']}} props */
function Preview({ preview, voided }) {
  const [trail, go] = useState('');
  const levels = preview.household_effect.level_effects.slice(0, -1);
  const most = Math.max(...levels.flatMap(l => [l.before_count, l.after_count]));
  return html`
    <${Totals} preview=${preview} />
    ${preview.new_storms.map(
      s => html`
        <p class="bad">
          “${s.label}”今天会超过一天${s.bound_count}户的上限，有${s.held_count}户要先排队：等县里放行，或者每天早上发一批。
        </p>
      `
    )}
    ${voided.map(p => html`<p class="bad">生效以后，等审批的${p.review}号会作废：${p.summary}。</p>`)}
    <h3>
      哪些户${' '}
      <small
        >个案、等级或原因有变的共${preview.household_effect.changed_count}户，列出${preview.affected.length}个；办结、新立的在前</small
      >
    </h3>
    <p class="dim">
      ${preview.township_effects.map(t => `${t.area.name} 升${t.up_count}降${t.down_count}`).join(' · ')}
    </p>
    ${table({
      label: '哪些户',
      rows: pageOf(preview.affected, trail).items,
      none: '今天没有哪一户的预警因此变化。',
      columns: {
        '地点、户主': placeAndName,
        '个案': h => h.case_change && html`<b>${h.case_change.label}</b>`,
        '等级': h =>
          h.level.name === h.level_before.name
            ? `仍是${h.level.label}`
            : `${h.level_before.label} → ${h.level.label}`,
        '原因…': h =>
          [
            ...h.begun_rules.map(r => `＋${r.label}`),
            ...h.ended_rules.map(r => `－${r.label}`),
          ].join(' '),
      },
    })}
    <${Pager} page=${pageOf(preview.affected, trail)} trail=${trail} go=${go} />
    ${preview.undecided_rules.map(
      u =>
        html`<p class="doubts">
          “${u.rule.label}”有${u.household_count}户缺数据，判断不了，按不符合算。
        </p>`
    )}
    <h3>各等级户数</h3>
    ${table({
      label: '各等级户数',
      rows: levels,
      columns: {
        '等级': l => html`<${Level} level=${l.level} />`,
        '现在': l => html`<${Bar} n=${l.before_count} of=${most} />`,
        '改了以后': l => html`<${Bar} n=${l.after_count} of=${most} />`,
      },
    })}
    <${ClaimEffects} effects=${preview.claim_effects} />
  `;
}

// ---- the form ----

/** @param {Schema<'TunableParameter'>} p */
const groupOf = p => p.group || '其他';
/** @param {Schema<'TunableParameter'>} p */
const canBeUnset = p => (p.default_value || p.value) === 'unset';
/** @type {(a: Schema<'TunableParameter'>, b: Schema<'TunableParameter'>) => number} */
const byImportance = (a, b) =>
  Number(b.name === FIRST_LINE) - Number(a.name === FIRST_LINE) ||
  Number(b.unit === '元') - Number(a.unit === '元');

/** @param {Schema<'TunableParameter'>} p */
const remarksOn = p =>
  [
    `可填${p.min_value}～${p.max_value}`,
    p.source,
    p.since && `${p.since}起`,
    p.default_value && `规则文件里是${shown(p.default_value)}`,
  ]
    .filter(Boolean)
    .join('。');

/**
 * Lists the values that begin later. Cancelling one continues the value before it.
 * @param {{p: Schema<'TunableParameter'>, schedule: (since: string, value: string) => void}} props
 */
const LaterValues = ({ p, schedule }) =>
  p.later_values.map((v, i) => {
    const before = i > 0 ? p.later_values[i - 1].value : p.value;
    return (
      v.value !== before &&
      html`
        <div class="row">
          <mark>${v.since}起是${withUnit(p, v.value)}</mark>
          <button onClick=${() => schedule(v.since, before)}>取消这次调整</button>
        </div>
      `
    );
  });

/**
 * @param {{p: Schema<'TunableParameter'>, value: string, set: (value: string) => void, plot: ()
 *   => void, children: Content}} props
 */
const Param = ({ p, value, set, plot, children }) => html`
  <div class="param">
    <label class="row">
      <b>${p.label}</b>
      ${p.is_example && html`<mark>示例</mark>`}
      <input
        type="number"
        min=${p.min_value}
        max=${p.max_value}
        step=${p.is_whole ? 1 : 'any'}
        value=${value === 'unset' ? '' : value}
        placeholder=${value === 'unset' ? '未设定' : ''}
        onInput=${e => set(e.target.value || (canBeUnset(p) ? 'unset' : ''))}
      />
      ${p.unit} ${value !== p.value && html`<mark>原来 ${shown(p.value)}</mark>`}
    </label>
    ${p.text && html`<p>${p.text}</p>`}
    <p class="dim">${remarksOn(p)}</p>
    ${p.value !== 'unset' && html`<button title=${p.label} onClick=${plot}>看曲线</button>`}
    ${(p.is_example || p.is_line_outdated) && value === p.value && html`<button onClick=${() => set(value)}>本县就是这个数</button>`}
    ${children}
  </div>
`;

/**
 * @param {{all: Tunable, rule?: Schema<'TunableRule'>, changes: Changes, setChanges: (changes:
 *   Changes) => void, plot: (name: string) => void, children: Content}} props
 */
function Form({ all, rule, changes, setChanges, plot, children }) {
  const [word, setWord] = useState('');
  const used = all.tunable_parameters.filter(p => p.is_used).sort(byImportance);
  const folded = [...new Set(used.map(groupOf))].filter(name => !OPEN_GROUPS.includes(name));
  /** @type {(key: keyof Changes, name: string, value: Scalar, was: Scalar) => void} */
  const change = (key, name, value, was) =>
    setChanges({
      ...changes,
      [key]: { ...changes[key], [name]: value === was ? undefined : value },
    });
  /** @type {(key: keyof Changes, name: string, was: Scalar) => Scalar} */
  const valueOf = (key, name, was) => (changes[key][name] === undefined ? was : changes[key][name]);
  /** @param {Schema<'TunableParameter'>} p */
  const field = p => html`
    <${Param}
      key=${p.name}
      p=${p}
      value=${String(valueOf('params', p.name, p.value))}
      plot=${() => plot(p.name)}
      set=${value => change('params', p.name, value, !p.is_example && !p.is_line_outdated && p.value)}
    >
      <${LaterValues}
        p=${p}
        schedule=${(since, value) => change('params', `${p.name}@${since}`, value, '')}
      />
    <//>
  `;
  /** @param {string} name */
  const members = name => used.filter(p => groupOf(p) === name);
  const found = rule
    ? all.tunable_parameters.filter(p => rule.parameter_names.includes(p.name))
    : word && used.filter(p => matches(word, p.label, p.text, p.source));
  return html`
    <${Card}
      title=${rule ? rule.label : '全部标准'}
      note=${rule && html`<a href="#tune">看全部标准</a>`}
    >
      ${
        rule
          ? html`
              <${RuleFold} key=${rule.name} name=${rule.name}>规则说明<//>
              <label class="row">
                <input
                  type="checkbox"
                  disabled=${!rule.can_switch}
                  checked=${valueOf('rules', rule.name, rule.is_enabled)}
                  onChange=${e => change('rules', rule.name, e.target.checked, rule.is_enabled)}
                />
                使用这条规则
              </label>
            `
          : html`<${Search} label="查找" value=${word} set=${setWord} />`
      }
      ${
        found
          ? found.map(field)
          : html`
              ${OPEN_GROUPS.filter(name => members(name).length > 0).map(
                name => html`
                  <h3>
                    ${name}
                    ${name === OPTIONAL_LINES && html`<small>填了才用，空着不用；过线的户是黄色，不看家底</small>`}
                  </h3>
                  ${members(name).map(field)}
                `
              )}
              ${folded.map(
                name => html`
                  <details key=${name}>
                    <summary>${name}（${members(name).length}项）</summary>
                    ${members(name).map(field)}
                  </details>
                `
              )}
            `
      }
      ${found && found.length === 0 && html`<p class="dim">${rule ? '没有可调的数字。' : '没有找到这样的标准，请换个词。'}</p>`}
      <div class="row stays">${children}</div>
    <//>
  `;
}

// ---- proposals and past changes ----

/**
 * In a large county the daemon may still be trying the change when the request ends.
 * @type {(done: string) => (result: {is_done: boolean}) => string}
 */
const confirmation = done => result => (result.is_done ? done : '还在核算，请过一会儿刷新看看。');
/** @param {Proposed} p */
const agree = ({ review = 0 }) =>
  post('review/approve', { review }).then(confirmation('已经生效。'));

/** @param {Proposed} p */
const isDated = p => !!p.draft && asOfToday(p.draft) !== p.draft;
/** @type {(p: Proposed) => Promise<Tried>} */
async function tryProposal(p) {
  if (p.draft) return { ...(await tryOut(p.draft)), proposal: p };
  const found = await preview({ rules: p.rollback_activation });
  return { proposal: p, changes: '{}', preview: found, effect: found };
}

/** @param {{activation: number}} props */
function TakeBack({ activation }) {
  /** @param {string} reason */
  const begin = async reason =>
    propose({ rollback: activation, reason }, await preview({ rules: activation }));
  return html`<div class="row"><${Action} label="撤回最近这一次" asks="原因" run=${begin} /></div>`;
}

/**
 * Names the orange and red cases that the approval of a rollback withdraws too.
 * @param {{activation: number}} props
 */
const LeftCases = ({ activation }) =>
  loaded(
    useData('rules/preview', { rules: activation, limit: HOUSEHOLDS_LISTED }, { live: false }),
    ({ case_effect: { withdrawable_count: count }, affected }) => {
      const listed = affected.filter(h => h.case_change && h.case_change.name === 'withdrawable');
      return (
        count > 0 &&
        html`
          <p>
            <b>同意以后，这次调整引起的${count}件橙色、红色个案一并撤销。</b
            >它们没有别的原因，也没有人入户；收到过预警的人会收到“不必入户”。
          </p>
          <p class="dim">${listed.map(placeAndName).join('、')}${listed.length < count && '等'}</p>
        `
      );
    }
  );

/** @param {{p: Proposed, all: Tunable, setTried: (tried: Tried) => void}} props */
const Proposal = ({ p, all, setTried }) => html`
  <${Card} title="待审批的调整" note="${p.by} ${minute(p.at)} 提出，${date(p.expires_on)}以后作废">
    <p><b>${p.draft ? describe(p.draft, all) : '撤回最近这一次调整'}</b></p>
    ${(!p.draft || 'local' in { ...JSON.parse(p.draft) }) && html`<p>${changesText(p)}</p>`}
    <p>
      因为：${p.text}。${isDated(p) ? '到那天影响哪些户，请点下面的按钮看。' : `提出时${p.household_count}户的预警有变化。`}
    </p>
    ${p.rollback_activation && html`<${LeftCases} activation=${p.rollback_activation} />`}
    ${p.draft && html`<${ProposedRules} changes=${p.draft} /><${Uncounted} changes=${p.draft} /><${Missed} changes=${asOfToday(p.draft)} />`}
    <div class="row">
      <${Action} label="看影响哪些户" run=${() => tryProposal(p).then(setTried)} />
      ${
        p.can_decide &&
        html`<${Action}
          main
          label=${isDated(p) ? '同意，按所写日期生效' : '同意，马上生效'}
          run=${() => agree(p)}
        />`
      }
      <${Action}
        label=${p.can_decide ? '不同意' : '撤销申请'}
        asks="原因"
        run=${reason => post('review/decline', { review: Number(p.review), reason }).then(() => '这个提议作罢了。')}
      />
    </div>
  <//>
`;

/** @type {{[name: string]: string}} */
const ORIGINS = { pages: '工作台', rollback: '撤回' };

/** @param {{all: Tunable}} props */
const Past = ({ all }) => html`
  <${Card} title="调整记录">
    ${table({
      label: '调整记录',
      rows: all.activations,
      columns: {
        '时间': a => minute(a.at),
        '方式': a => (a.origin && ORIGINS[a.origin.name]) || '规则文件',
        '经办人…': a => `${a.by || ''}${a.remark ? `（${a.remark}）` : ''}`,
        '改动…': changesText,
        '原因…': 'reason',
      },
    })}
    ${all.rollback_activation && html`<${TakeBack} activation=${all.rollback_activation} />`}
  <//>
`;

/** @param {{all: Tunable, name?: string, view?: string, results: Content}} props */
function Tuning({ all, name, view = '', results }) {
  const nothing = { params: {}, rules: {} };
  /** @param {{activation: number, changes: Changes, since: string}} draft */
  const isSpent = draft => draft.activation !== all.activation;
  const [kept, keep] = useKept('numbers', isSpent);
  const [changes, setChanges] = useState(kept ? kept.changes : nothing);
  const [tried, setTried] = useState(/** @type {Tried | undefined} */ (undefined));
  const [plotted, plot] = useState('');
  const curve = all.tunable_parameters.find(p => p.name === plotted);
  /** @param {string} value */
  const choose = value =>
    setChanges({ ...changes, params: { ...changes.params, [plotted]: value } });
  const rule = all.tunable_rules.find(r => r.name === name);
  const [since, setSince] = useState(kept ? kept.since : '');
  const text = withStart(changes, since);
  const edits = listChanges(text, all);
  useEffect(() => {
    const { params, rules } = changes; // the form and the editor keep their own drafts
    keep({ activation: all.activation, changes: { params, rules }, since });
  }, [text, since]);
  function discard() {
    setChanges(nothing);
    setSince('');
  }
  /** @type {(reason: string, effect: Effect) => Promise<string>} */
  async function proposeChanges(reason, effect) {
    const outcome = await propose({ changes: text, reason }, effect);
    discard();
    return outcome;
  }
  const { items: waiting = [] } = useData('review/list', { kind: 'tuning' }).data || {};
  return html`
    ${waiting.map(p => p.tuning && html`<${Proposal} key=${p.review} p=${{ ...p, ...p.tuning }} ...${{ all, setTried }} />`)}
    <${Views} view=${view} />
    <div class=${!view && 'beside'}>
      <${RULE_VIEWS[view] || Form} ...${{ all, rule, changes, setChanges, plot }}>
        ${
          Object.values(changes.params).some(value => value !== undefined) &&
          html`
            <label class="row">
              从哪天起
              <input type="date" value=${since} onInput=${e => setSince(e.target.value)} />
              <span class="dim">不填就是马上</span>
            </label>
          `
        }
        <${Action}
          main
          label="测算：影响哪些户"
          disabled=${edits.length === 0}
          run=${() => tryOut(text).then(setTried)}
        />
        ${edits.length > 0 && html`<b>改了${edits.length}项</b>`}
        ${edits.length > 0 && !view && html`<button onClick=${discard}>放弃草稿</button>`}
        <span class="dim"
          >${edits.join('；') || `先改${view ? '规则' : '一个数字'}；测算不会改动任何东西`}</span
        >
      <//>
      <div>
        ${
          curve &&
          html`
            <div key=${plotted} ref=${reveal}>
              <${Curve} param=${curve} choose=${choose} close=${() => plot('')} />
            </div>
          `
        }
        ${
          tried &&
          (tried.changes === text || tried.proposal) &&
          html`
            <div key=${tried.preview.seal} ref=${reveal}>
              <${Card} title="如果现在生效" note=${describe(tried.changes, all)}>
                ${tried.effect !== tried.preview && html`<p class="dim">新的数到所写的日期才用。下面按各户今天的情况算，到那天会有出入。</p>`}
                <${Preview} preview=${tried.effect} voided=${tried.preview.voided_proposals} />
                <${Uncounted} changes=${tried.changes} />
                ${!tried.proposal && html`<${Missed} changes=${asOfToday(tried.changes)} />`}
                ${
                  !tried.proposal &&
                  html`
                    <div class="row">
                      <${Action}
                        main
                        label="提交审批"
                        asks="调整原因"
                        run=${reason => proposeChanges(reason, tried.preview)}
                      />
                      <span class="dim">另一位有权限的人同意后生效</span>
                    </div>
                  `
                }
              <//>
            </div>
          `
        }
        ${all.activations.length > 1 && html`<${Past} all=${all} />`} ${!view && results}
      </div>
    </div>
  `;
}

/** @param {HTMLElement | null} card */
function reveal(card) {
  if (card)
    requestAnimationFrame(() =>
      card.getElementsByTagName('h2')[0].scrollIntoView({ block: 'center' })
    );
}

/** @param {{at: PageProps['at'], results: Content}} props */
function Standards({ at, results }) {
  return loaded(
    useData('tuning/show'),
    all =>
      html`<${Tuning}
        key=${all.activation}
        name=${at.rule}
        view=${at.view}
        ...${{ all, results }}
      />`
  );
}

/**
 * A user who may not change the standards sees only how well they did.
 * @param {PageProps} props
 */
export function Tune(props) {
  const { at } = props;
  const results =
    can('workbench') && html`<${Results} ...${props} /><${MoreResults} area=${at.area} />`;
  return can('tune') ? html`<${Standards} at=${at} results=${results} />` : results;
}
