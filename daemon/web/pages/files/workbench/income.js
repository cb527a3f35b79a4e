// income.js - each village's households, ranked by their income per head minus rigid costs.
import { html } from './view.js';
import { can, download, me, useData } from './data.js';
import { Action, Card, Choice, Pager, loaded, options, pageArgs, table } from './components.js';

const yuan = n => (n === undefined ? '不详' : `${n}元`);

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
    download(`收入排队-${me.name}-${me.today}`, 'income/export', {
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
            id: 'household',
            rows: items,
            none: '没有这样的户。',
            columns: {
              '村里排第': h => `${h.rank}/${h.of}`,
              '农户…': h => html`
                <a href="#household/${encodeURIComponent(h.household)}">
                  ${h.family || '户主不详'}
                </a>
                <small class="below">
                  ${[h.place, h.heads && `${h.heads}口人`, h.monitored ? '监测对象' : h.group === 'supported' && '已有帮扶'].filter(Boolean).join(' · ')}
                </small>
              `,
              '人均收入': h => yuan(h.per_head),
              '减刚性支出后': h =>
                h.below ? html`<b class="bad">${yuan(h.left)}，低于线</b>` : yuan(h.left),
              '再减转移性收入…': h => html`
                ${yuan(h.left_own)}${h.remark && html`<small class="below">${h.remark}</small>`}
              `,
              '监测线': h => yuan(h.line),
              '最近走访': 'visited',
              '安排': h =>
                h.case
                  ? html`<a href="#case/${h.case}">预警${h.case}</a>`
                  : h.due
                    ? '本周走访'
                    : h.group === 'wanted' && '要问清收入',
            },
          })}
          <${Pager} page=${{ total, next_cursor }} trail=${at.trail} go=${trail => go({ trail })} />
        `
      )}
    <//>
  `;
}
