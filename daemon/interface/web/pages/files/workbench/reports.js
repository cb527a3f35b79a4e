// reports.js - statistics on the outcomes of alerts, for the page 预警标准. They are never broken
// down by person.
import { html, useState } from './view.js';
import { can, labelOf, link, me, useData } from './data.js';
import { Card, Chips, Choice, loaded, table } from './components.js';

/** @typedef {Pick<Schema<'Statistics'>, 'alert_count' | 'visit_count' | 'true_count'>} Yield */

/** @param {number} n */
export function monthsAgo(n) {
  const [year, month] = me.today.split('-').map(Number);
  return new Date(Date.UTC(year, month - 1 - n)).toISOString().slice(0, 7);
}

/**
 * @param {string} by
 * @param {number} months
 * @param {string} [area]
 */
export function useFigures(by, months, area) {
  const state = useData(
    'report/stats',
    { group_by: by, from: monthsAgo(months), area, limit: 1000 },
    { live: false }
  );
  return { ...state, data: state.data && state.data.items };
}

/**
 * Returns the visits needed to find one household in need.
 * @param {Yield} counts
 */
function visitsPerTrue({ visit_count: n, true_count: found }) {
  if (!n || !found) return n ? `入户${n}次，还没有查实的` : '还没有入户';
  return `${Math.max(1, n / found).toFixed(1)}次${n < 30 ? '（样本少）' : ''}`;
}

/**
 * Sorts rules by their fruitless visits, and then by their alerts.
 * @type {(a: Yield, b: Yield) => number}
 */
const noisierFirst = (a, b) =>
  b.visit_count - b.true_count - (a.visit_count - a.true_count) || b.alert_count - a.alert_count;

/**
 * Says what the monthly sample has found in the families that were said to cope.
 * @param {{area: string}} props
 */
function Sample({ area }) {
  const state = useData(
    'report/stats',
    { group_by: 'all', worth: true, from: monthsAgo(11), area },
    { live: false }
  );
  return html`
    <section>
      <h3>信息员看得准不准${' '}<small>近12个月；不按人统计</small></h3>
      ${loaded(
        { ...state, data: state.data && state.data.findings },
        ({ sampled_count: sampled, overlooked_count: overlooked }) => html`
          <p>都说扛得住、后来抽查入户的${sampled}户，其中真困难的${overlooked}户。</p>
        `
      )}
    </section>
  `;
}

/** @param {{area: string}} props */
function Routes({ area }) {
  const state = useData('report/visits', { from: `${monthsAgo(11)}-01`, area }, { live: false });
  return html`
    <section>
      <h3>
        各种走访找到多少困难户${' '}<small
          >近12个月；一户一天算一次；已是监测对象的不算找到；没记有无困难的，不算进“几次找到一户”</small
        >
      </h3>
      ${loaded(state, ({ items }) =>
        table({
          label: '各种走访',
          rows: items,
          columns: {
            '走访来由…': r => r.route.label,
            '走访户次': 'visit_count',
            '找到困难户': 'found_count',
            '没记有无困难': 'unrated_count',
            '几次找到一户': r => (r.visits_per_find ? r.visits_per_find.toFixed(1) : '—'),
          },
        })
      )}
    </section>
  `;
}

/**
 * Shows what came of the alerts, by rule unless the user chooses otherwise. `at.rule` selects one.
 * @param {PageProps} props
 */
export function Results({ at, go, places }) {
  const by = at.by || 'rule';
  const area = at.area || me.places[0].name;
  /** @type {Record<string, string>} */
  const labels = { rule: '按规则', month: '按月', town: '按乡镇', village: '按村' };
  /** @param {Schema<'Statistics'>} f */
  const place = f => f.key.padEnd(12, '0');
  /** @param {Schema<'Statistics'>} f */
  const title = f => (by === 'town' ? labelOf(places, place(f)) : f.label || f.key || '其他');
  /** @param {Schema<'Statistics'>} f */
  const cases = f => link('cases', by === 'rule' ? { rule: f.key, area } : { area: place(f) });
  return html`
    <${Card}
      title="核查成效"
      note="近12个月；预警和核查结果同月报，一户每月算一次；入户落空多的规则在前；不按人统计"
      actions=${html`<button onClick=${() => print()}>打印</button>`}
    >
      <div class="row">
        <${Chips} labels=${labels} value=${by} set=${by => go({ by })} />
        <${Choice} label="地点" options=${places} value=${area} set=${area => go({ area })} />
      </div>
      ${loaded(useFigures(by, 11, area), rows =>
        table({
          label: '核查成效',
          rows:
            by === 'rule'
              ? rows.filter(f => !at.rule || f.key === at.rule).sort(noisierFirst)
              : rows,
          none: '还没有预警。',
          columns: {
            [`${labels[by]}…`]: f =>
              by === 'rule' && can('tune')
                ? html`<a href=${link('tune', { rule: f.key })}>${title(f)}</a>`
                : title(f),
            '新增预警': 'alert_count',
            '在办': f =>
              by === 'month' ? f.open_count : html`<a href=${cases(f)}>${f.listed_count}</a>`,
            '按时答复': f => `${f.in_time_count}/${f.timed_count}`,
            '先行了解': 'question_count',
            '入户': 'visit_count',
            '需帮扶': 'true_count',
            '无风险': 'not_true_count',
            '信息有误': 'wrong_record_count',
            '纳入前没有预警…': by !== 'rule' && 'missed_count',
            '每查实一户入户…': visitsPerTrue,
          },
        })
      )}
    <//>
  `;
}

/**
 * Folds away the other statistics, which are loaded only when they are wanted.
 * @param {{area?: string}} props
 */
export function MoreResults({ area = me.places[0].name }) {
  const [isOpen, setOpen] = useState(false);
  return html`
    <details class="card fold ${isOpen ? '' : 'unprinted'}" onToggle=${e => setOpen(e.target.open)}>
      <summary>各种走访的成效，信息员看得准不准</summary>
      ${isOpen && html`<${Routes} area=${area} /><${Sample} area=${area} />`}
    </details>
  `;
}
