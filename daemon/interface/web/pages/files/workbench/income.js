// income.js - each village's households, ranked by their income per head.
import { html } from './view.js';
import { can, download, me, submit, useData } from './data.js';
import {
  Action,
  Card,
  Chips,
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

/** @typedef {Item<'income/list'>} Row */

/** @type {Record<string, (h: Row) => Content>} */
const NET_COLUMNS = {
  '减刚性支出后': h =>
    h.is_below_line ? html`<b class="bad">${yuan(h.net_income)}，低于线</b>` : yuan(h.net_income),
  '再减转移性收入…': h => html`
    ${yuan(h.net_own_income)}${h.remark && html`<small class="below">${h.remark}</small>`}
  `,
  '监测线': h => html`${yuan(h.income_line)}${h.is_line_example && '（示例）'}`,
  '最近走访': h => h.visited_on,
  '安排…': h =>
    h.case
      ? html`<a href="#case/${h.case}">预警${h.case}</a>`
      : h.is_visit_due
        ? html`本周走访<small class="below">${h.purpose_text}</small>`
        : h.income_group.name === 'wanted' && '要问清收入',
};

/** @type {(h: Row, continues: boolean) => Promise<string>} */
const decide = (h, continues) =>
  submit('household/visit', { household: h.household.id, facts: `continued_help=${continues}` });

/** @type {Record<string, (h: Row) => Content>} */
const FORMER_COLUMNS = {
  '不含转移性收入…': h =>
    html`${yuan(h.per_head_without_transfers)}${h.remark && html`<small class="below">${h.remark}</small>`}`,
  '监测线': h => html`${yuan(h.income_line)}${h.is_line_example && '（示例）'}`,
  '分类': ({ help_need: need, is_help_decided }) =>
    !need || need.name === 'unknown'
      ? '要问清收入构成'
      : `${is_help_decided ? '已定' : '建议'}：${need.label}`,
  '入户后定为': h => html`
    <div class="row">
      <${Action} label="继续帮扶" run=${() => decide(h, true)} />
      <${Action} label="不再继续" run=${() => decide(h, false)} />
    </div>
  `,
};

const NET_NOTE =
  '各村先排没有帮扶的，再排监测对象、低保户，都是人均收入低的在前，花销、损失大的适当提前；收入不详的在最后。刚性支出只算有记录的。';
const FORMER_NOTE =
  '不含转移性收入就低于监测线的，建议继续帮扶。入户以后再定，同时记一次走访；不再继续帮扶的照样预警。';

/** @param {PageProps} props */
export function Incomes({ at, go, places }) {
  const filter = { area: at.area, below: at.below, former: at.former };
  const list = useData(
    'income/list',
    { ...filter, ...pageArgs(at.trail) },
    {
      live: Boolean(at.former),
      seconds: 600,
    }
  );
  const save = () =>
    download(`各户收入-${me.name}-${me.today}`, 'income/list', {
      ...filter,
      area: at.area || me.places[0].name,
    }).then(() => '导出了，已记下是你导出的。');
  return html`
    ${(at.former || (list.data && list.data.has_transfers)) && html`<${Chips} labels=${{ '': '按收入', true: '脱贫户分类' }} value=${at.former || ''} set=${former => go({ former })} />`}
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
          options=${options({ true: '减刚性支出后低于监测线的' })}
          value=${at.below}
          set=${below => go({ below })}
        />
        ${can('export') && html`<${Action} label="导出收入表" run=${save} />`}
      </div>
      ${loaded(
        list,
        ({ total, items, next_cursor }) => html`
          <p class="dim">共${total}户。${at.former ? FORMER_NOTE : NET_NOTE}金额是每人每年的。</p>
          ${table({
            label: '各户收入',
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
              ...(at.former ? FORMER_COLUMNS : NET_COLUMNS),
            },
          })}
          <${Pager} page=${{ total, next_cursor }} trail=${at.trail} go=${trail => go({ trail })} />
        `
      )}
    <//>
  `;
}
