// income.js - each village's households, ranked by their income per head minus rigid costs.
import { html } from './view.js';
import { can, download, me, useData } from './data.js';
import {
  Action,
  Card,
  Choice,
  Pager,
  loaded,
  options,
  pageArgs,
  table,
  toHousehold,
} from './components.js';
import { amount } from './format.js';

/** @param {number} [n] */
const yuan = n => amount(n) || '不详';

/** @param {PageProps} props */
export function Incomes({ at, go, places }) {
  const filter = { area: at.area, below: at.below };
  const list = useData(
    'income/list',
    { ...filter, ...pageArgs(at.trail) },
    {
      live: false,
    }
  );
  const save = () =>
    download(`收入排队-${me.name}-${me.today}`, 'income/list', {
      ...filter,
      area: at.area || me.places[0].name,
    }).then(() => '导出了，已记下是你导出的。');
  return html`
    <${Card}>
      <div class="row filters">
        <${Choice}
          label="地点"
          any="全部"
          options=${places}
          value=${at.area}
          set=${area => go({ area })}
        />
        <${Choice}
          label="范围"
          any="全部农户"
          options=${options({ true: '低于监测线的' })}
          value=${at.below}
          set=${below => go({ below })}
        />
        ${can('export') && html`<${Action} label="导出排队表" run=${save} />`}
      </div>
      ${loaded(
        list,
        ({ total, items, next_cursor }) => html`
          <p class="dim">
            共${total}户。各村先排没有帮扶的，再排监测户、低保户，都是剩得少的在前；收入不详的在最后。金额是每人每年的。
          </p>
          ${table({
            label: '收入排队',
            id: h => h.household.id,
            rows: items,
            none: '没有这样的户。',
            columns: {
              '村里排第': h => `${h.rank}/${h.household_count}`,
              '农户…': h => html`
                ${toHousehold(h)}
                <small class="below">
                  ${[h.area.full_name, h.member_count && `${h.member_count}口人`, h.is_monitored ? '监测对象' : h.income_group.name === 'supported' && '已有帮扶'].filter(Boolean).join(' · ')}
                </small>
              `,
              '人均收入': h => yuan(h.income_per_head),
              '减刚性支出后': h =>
                h.is_below_line
                  ? html`<b class="bad">${yuan(h.net_income)}，低于线</b>`
                  : yuan(h.net_income),
              '再减转移性收入…': h => html`
                ${yuan(h.net_own_income)}${h.remark && html`<small class="below">${h.remark}</small>`}
              `,
              '监测线': h => yuan(h.income_line),
              '最近走访': 'visited_on',
              '安排': h =>
                h.case
                  ? html`<a href="#case/${h.case}">预警${h.case}</a>`
                  : h.is_visit_due
                    ? '本周走访'
                    : h.income_group.name === 'wanted' && '要问清收入',
            },
          })}
          <${Pager} page=${{ total, next_cursor }} trail=${at.trail} go=${trail => go({ trail })} />
        `
      )}
    <//>
  `;
}
