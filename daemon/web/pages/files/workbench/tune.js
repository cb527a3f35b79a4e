// tune.js - changes parameters: preview the effect and cost, propose, have a second person approve,
// or revert.
import { html, useState } from './view.js';
import { get, labelOf, me, post, useData } from './data.js';
import { Curve, Missed } from './backtest.js';
import { noisierFirst, useFigures, visitsPerTrue } from './reports.js';
import { Action, Bar, Card, Figure, Level, Pager, loaded, pageOf, table } from './components.js';

const VISITS_A_DAY = 4; // that one person can make in hill country
const signed = n => (n > 0 ? `+${n}` : String(n));
const moreOrFewer = n => (n === 0 ? '不变' : `${n > 0 ? '多' : '少'}${Math.abs(n)}户`);
const preview = args => get('tuning/preview', args);
const tryOut = async changes => ({ changes, ...(await preview({ changes })) });

const shown = (p, value) => (p.choices ? p.choices[value - 1] : value);

function describe(changes, all) {
  const [params, rules] = ['params', 'rules'].map(key => ({ ...JSON.parse(changes)[key] })); // spreading tolerates any JSON value
  return [
    ...all.params
      .filter(p => p.name in params)
      .map(p => `${p.label}：${shown(p, p.value)} → ${shown(p, params[p.name])}${p.unit}`),
    ...all.rules
      .filter(r => r.name in rules)
      .map(r => `${rules[r.name] === false ? '停用' : '恢复'}“${r.label}”`),
  ].join('；');
}

// Warns of the effects of a change that the preview does not count.
function Uncounted({ changes }) {
  const params = Object.keys({ ...JSON.parse(changes).params });
  return html`
    ${
      params.includes('voting') &&
      html`
        <p class="bad">
          换表决办法不改各户的等级，改的是以后问谁、去不去，试算里的人次不准，请以回测为准。
          模拟中，“多数说了算”入户少一半，但人看不准时多漏一成半困难户。请先看“核查成效”。
        </p>
      `
    }
    ${
      params.some(name => name.startsWith('income_')) &&
      html`<p class="dim">试算只算预警，没有算收入排队的变化；生效以后请看“收入排队”。</p>`
    }
  `;
}

// ---- the preview ----

// Estimates the extra visits. Households about which informants are asked first are assumed to be
// visited at the rate of recently decided cases. With fewer than 30 of those, the estimate is a
// range from none of them to all.
function Cost({ preview: { ways_now: now, ways_then: then, households, messages }, record }) {
  const [go, one, more] = ['go', 'one', 'more'].map(way => then[way] - now[way]);
  const asked = one + more,
    isKnown = record && record.verified_count >= 30;
  const visits = !isKnown
    ? [...new Set([go, go + asked])].sort((a, b) => a - b)
    : [
        Math.round(
          record.visit_count *
            (go / record.verified_count + asked / (record.opened_count - record.open_count + record.true_count))
        ),
      ];
  const days = Math.ceil(Math.max(...visits.map(Math.abs)) / VISITS_A_DAY);
  return html`
    <div class="figures">
      <${Figure} n="${households.new}户" label="新进入预警" />
      <${Figure} n="${households.out + households.falls}户" label="不再预警或将降级" />
      <${Figure} n="${signed(one + 2 * more)}人次" label="先行了解" />
      <${Figure} n="${visits.map(signed).join('～')}次" label="入户（估计）" />
    </div>
    <p>
      直接入户的${moreOrFewer(go)}，先问的${moreOrFewer(asked)}。${messages.more > 0 && `马上多发${messages.more}条消息，${messages.receivers}人收。`}
    </p>
    <p class="dim">
      ${isKnown ? '入户按近三个月的比例估，约' : '入户记录还少，说不准问过以后要去几户；最多'}${visits.some(n => n > 0) ? '增加' : '省下'}${days}个工作日（一天${VISITS_A_DAY}户）。
    </p>
  `;
}

// Lists all orange and red cases that a change closes, above the button that approves the change.
const Ending = ({ ending }) =>
  ending.n > 0 &&
  html`
    <p class="bad">这${ending.n}个橙色、红色预警会被撤销，不再有人入户。请逐户看过：</p>
    ${table({
      label: '会被撤销的预警',
      rows: ending.list,
      id: 'case',
      columns: {
        '编号': 'case',
        '等级': 'level',
        '地点、户主…': c => `${c.place} ${c.name} ${c.household}`,
        '原因…': 'cause',
      },
    })}
  `;
const seenIn = ({ seen, preview }) => ({ seen, ending: preview.ending.code });

function Preview({ preview, record }) {
  const [trail, go] = useState('');
  const levels = preview.households.levels.slice(0, -1);
  const most = Math.max(...levels.flatMap(l => [l.before, l.after]));
  const level = name => (name === 'none' ? '无' : labelOf(me.levels, name));
  return html`
    <${Cost} preview=${preview} record=${record} />
    ${preview.storms.map(
      s => html`
        <p class="bad">
          “${s.label}”一次要发${s.held}户，平常一天${s.usual}户：会暂缓发送，等县里放行。
        </p>
      `
    )}
    ${table({
      label: '各等级户数',
      rows: levels,
      columns: {
        '等级': l => html`<${Level} level=${me.levels[levels.indexOf(l)]} />`,
        '现在': l => html`<${Bar} n=${l.before} of=${most} />`,
        '改了以后': l => html`<${Bar} n=${l.after} of=${most} />`,
      },
    })}
    <h3>
      哪些户${' '}
      <small>等级或原因有变的共${preview.households.changed}户，列出${preview.list.length}个</small>
    </h3>
    <p class="dim">${preview.towns.map(t => `${t.place} 升${t.up}降${t.down}`).join(' · ')}</p>
    ${table({
      label: '哪些户',
      rows: pageOf(preview.list, trail).items,
      none: '今天没有哪一户因此变化。',
      columns: {
        '地点、户主': h => `${h.place} ${h.name}`,
        '等级': h => `${level(h.before)} → ${level(h.after)}`,
        '原因…': h =>
          [...h.begins.map(r => `＋${r.label}`), ...h.ends.map(r => `－${r.label}`)].join(' '),
      },
    })}
    <${Pager} page=${pageOf(preview.list, trail)} trail=${trail} go=${go} />
  `;
}

// ---- the form ----

const Param = ({ p, value, set, plot }) => html`
  <div class="param">
    <label class="row">
      <b>${p.label}</b>
      ${
        p.choices
          ? html`
              <select onChange=${e => set(e.target.value)}>
                ${p.choices.map(
                  (label, i) =>
                    html`<option value=${i + 1} selected=${i + 1 === Number(value)}>
                      ${label}
                    </option>`
                )}
              </select>
            `
          : html`
              <input
                type="number"
                min=${p.min}
                max=${p.max}
                step=${p.is_whole ? 1 : 'any'}
                value=${value}
                onInput=${e => set(e.target.value)}
              />
            `
      }
      ${p.unit} ${value !== p.value && html`<mark>原来 ${shown(p, p.value)}</mark>`}
    </label>
    <p class="dim">
      ${[!p.choices && `可填${p.min}～${p.max}`, p.source, p.filed && `规则文件里是${shown(p, p.filed)}`, ...p.notes].filter(Boolean).join('。')}
    </p>
    <p><button title=${p.label} onClick=${plot}>看曲线</button></p>
  </div>
`;

function Form({ all, rule, changes, setChanges, plot, children }) {
  const [word, setWord] = useState('');
  const change = (key, name, value, was) =>
    setChanges({
      ...changes,
      [key]: { ...changes[key], [name]: value === was ? undefined : value },
    });
  const valueOf = (key, name, was) => (changes[key][name] === undefined ? was : changes[key][name]);
  const params = all.params.filter(p =>
    rule ? rule.params.includes(p.name) : p.label.includes(word)
  );
  return html`
    <${Card}
      title=${rule ? rule.label : '全部标准'}
      note=${rule && html`<a href="#tune">看全部标准</a>`}
    >
      ${
        rule
          ? html`
              <details>
                <summary>规则说明</summary>
                <pre>${rule.words}</pre>
              </details>
              <label class="row">
                <input
                  type="checkbox"
                  checked=${valueOf('rules', rule.name, !!rule.is_on)}
                  onChange=${e => change('rules', rule.name, e.target.checked, !!rule.is_on)}
                />
                使用这条规则
              </label>
            `
          : html`
              <label class="row">
                查找${' '}
                <input type="search" value=${word} onInput=${e => setWord(e.target.value)} />
              </label>
            `
      }
      ${params.map(
        p => html`
          <${Param}
            key=${p.name}
            p=${p}
            value=${valueOf('params', p.name, p.value)}
            plot=${() => plot(p.name)}
            set=${value => change('params', p.name, value, p.value)}
          />
        `
      )}
      ${params.length === 0 && html`<p class="dim">没有可调的数字。</p>`}
      <div class="row stays">${children}</div>
    <//>
  `;
}

// ---- the rules' results, proposals and past changes ----

function Record({ all, figures, chosen }) {
  const of = (rows, r) => ({
    opened_count: 0, visit_count: 0, true_count: 0,
    ...rows.find(f => f.key === r.name),
    ...r,
  });
  return html`
    <${Card}
      title=${chosen ? '这条规则的核查结果' : '各条规则的核查结果'}
      note="近12个月；入户落空多的在前"
    >
      ${loaded(figures, rows =>
        table({
          label: '规则的核查结果',
          rows: (chosen ? [chosen] : all.rules).map(r => of(rows, r)).sort(noisierFirst),
          columns: {
            '规则…': r => html`
              <a href="#tune?rule=${r.name}">${r.label}</a>
              ${!r.is_on && '（已停用）'}
            `,
            '预警数': 'opened_count',
            '入户': 'visit_count',
            '属实': 'true_count',
            '每查实一户入户': visitsPerTrue,
          },
        })
      )}
    <//>
  `;
}

// In a large county the daemon may still be trying the change when the request ends.
const confirmation = done => result => (result.is_done ? done : '还在核算，请过一会儿刷新看看。');
const agree = (p, seen = '') =>
  post('tuning/approve', { proposal: p.seq, seen }).then(confirmation('已经生效。'));

function AgreeToEnding({
  tried: {
    proposal: p,
    seen,
    preview: { ending },
  },
}) {
  if (ending.n > 0 && ending.code !== p.data.ending)
    return html`<p class="bad">名单和提出时不一样了，请重新提。</p>`;
  return (
    !p.is_own &&
    p.data.ending &&
    html`
      <div class="row">
        <${Action} main label="名单看过了，同意生效" run=${() => agree(p, seen)} />
      </div>
    `
  );
}

function TakeBack({ active }) {
  const [tried, setTried] = useState();
  const takeBack = (reason, shown) =>
    post('tuning/revert', { reason, active, ...seenIn(shown) }).then(
      confirmation('已经撤回，因它而起的预警也一并撤销。')
    );
  async function begin(reason) {
    const found = await preview({ revert: active });
    if (found.preview.ending.n === 0) return takeBack(reason, found);
    setTried({ ...found, reason });
    return '还没有撤回：请先看名单。';
  }
  return tried
    ? html`
        <${Ending} ending=${tried.preview.ending} />
        <div class="row">
          <${Action}
            main
            label="名单看过了，撤回"
            run=${() => takeBack(tried.reason, tried).finally(() => setTried())}
          />
          <button onClick=${() => setTried()}>取消</button>
        </div>
      `
    : html`<div class="row"><${Action} label="撤回最近这一次" asks="原因" run=${begin} /></div>`;
}

const Proposal = ({ p, all, setTried }) => html`
  <${Card} title="待审批的调整" note="${p.who} ${p.at} 提出，7天内有效">
    <p><b>${describe(p.data.changes, all)}</b></p>
    <p>因为：${p.data.reason}。提出时影响${p.data.concerned}户。</p>
    <${Uncounted} changes=${p.data.changes} />
    <${Missed} changes=${p.data.changes} />
    ${p.data.ending && html`<p class="bad">会撤销橙色、红色预警，看过名单才能同意。</p>`}
    <div class="row">
      <${Action}
        label="看影响哪些户"
        run=${() => tryOut(p.data.changes).then(tried => setTried({ ...tried, proposal: p }))}
      />
      ${
        !p.is_own &&
        !p.data.ending &&
        html`<${Action} main label="同意，马上生效" run=${() => agree(p)} />`
      }
      <${Action}
        label=${p.is_own ? '撤销申请' : '不同意'}
        run=${() => post('tuning/decline', { proposal: p.seq }).then(() => '这个提议作罢了。')}
      />
    </div>
  <//>
`;

const Past = ({ all }) => html`
  <${Card} title="调整记录">
    ${table({
      label: '调整记录',
      rows: all.past,
      columns: {
        '时间': 'at',
        '方式': a => ({ pages: '工作台', rollback: '撤回' })[a.origin] || '规则文件',
        '经办人…': 'by',
        '原因…': 'reason',
      },
    })}
    ${all.can_revert && html`<${TakeBack} active=${all.active} />`}
  <//>
`;

function Tuning({ all, name, byRule, record }) {
  const nothing = { params: {}, rules: {} };
  const [changes, setChanges] = useState(nothing);
  const [tried, setTried] = useState({});
  const [plotted, plot] = useState();
  const choose = value =>
    setChanges({ ...changes, params: { ...changes.params, [plotted]: value } });
  const rule = all.rules.find(r => r.name === name),
    text = JSON.stringify(changes);
  async function propose(reason) {
    await post('tuning/propose', {
      changes: text,
      reason,
      seal: tried.seal,
      ...seenIn(tried),
      concerned: tried.preview.households.changed,
    });
    setChanges(nothing);
    return '已提交。请另一位有权限的人打开“预警标准”，同意后生效。';
  }
  return html`
    ${all.proposals.map(p => html`<${Proposal} key=${p.seq} ...${{ p, all, setTried }} />`)}
    <div class="beside">
      <${Form} ...${{ all, rule, changes, setChanges, plot }}>
        <${Action}
          main
          label="试算：影响哪些户"
          disabled=${!describe(text, all)}
          run=${() => tryOut(text).then(setTried)}
        />
        <span class="dim">${describe(text, all) || '先改一个数字；试算不会改动任何东西'}</span>
      <//>
      <div>
        ${
          plotted &&
          html`
            <div key=${plotted} ref=${reveal}>
              <${Curve}
                param=${all.params.find(p => p.name === plotted)}
                shown=${shown}
                choose=${choose}
                close=${() => plot()}
              />
            </div>
          `
        }
        ${
          (tried.changes === text || tried.proposal) &&
          html`
            <div key=${tried.seal} ref=${reveal}>
              <${Card} title="如果现在生效" note=${describe(tried.changes, all)}>
                <${Ending} ending=${tried.preview.ending} />
                <${Uncounted} changes=${tried.changes} />
                ${!tried.proposal && html`<${Missed} changes=${tried.changes} />`}
                ${
                  tried.proposal
                    ? html`<${AgreeToEnding} tried=${tried} />`
                    : html`
                        <div class="row">
                          <${Action} main label="提交审批" asks="调整原因" run=${propose} />
                          <span class="dim">另一位有权限的人同意后生效</span>
                        </div>
                      `
                }
                <${Preview} preview=${tried.preview} record=${record} />
              <//>
            </div>
          `
        }
        ${all.past.length > 1 && html`<${Past} all=${all} />`}
        <${Record} all=${all} figures=${byRule} chosen=${rule} />
      </div>
    </div>
  `;
}

function reveal(card) {
  if (card)
    requestAnimationFrame(() => card.querySelector('h2').scrollIntoView({ block: 'center' }));
}

export function Tune({ at }) {
  const byRule = useFigures('rule', 11),
    [record] = useFigures('all', 3).data || [];
  return loaded(
    useData('tuning/show'),
    all => html`<${Tuning} key=${all.active} name=${at.rule} ...${{ all, byRule, record }} />`
  );
}
