// cases.js - the filtered case list, with commands for all ticked cases.
import { html, useState } from './view.js';
import { act, can, download, me, query, useData } from './data.js';
import { Card, Choice, Action, Level, Loaded, Pager, ROWS, Table, options } from './components.js';

export const actOn = (cases, values) =>
  act('case/act', ...cases.map(c => ({ case: c.number, once: `seen ${c.seen}`, if_state: c.state, ...values })));

export const ManageButtons = ({ cases }) => can('steer') && html`
  <${Action} label="催办" disabled=${cases.length === 0} run=${() => actOn(cases, { act: 'remind' })} />
  <${Action} label="转交" disabled=${cases.length === 0} asks="这些户今后由谁负责（姓名或手机号）"
    run=${cadre => act('workbench/assign', ...cases.map(c => ({ case: c.number, cadre })))} />`;

// Picks the API's filters from the page's parameters.
const filtersOf = ({ area, level, state, rule, role, only, storm, sort }) => ({ area, level, state, rule, role, only, storm, sort });

export function CaseRows({ filter, go, ticks }) {
  const [ticked, setTicked] = useState({});
  const tick = (cases, is) => setTicked({ ...ticked, ...Object.fromEntries(cases.map(c => [c.number, is])) });
  const columns = {
    '选': ticks && (c => html`<input type="checkbox" aria-label="选${c.number}" checked=${!!ticked[c.number]}
      onChange=${e => tick([c], e.target.checked)} />`),
    '编号': c => html`<a href="#case/${c.number}">${c.number}</a>`,
    '等级': c => html`<${Level} ...${c} />`,
    '地点、户主…': c => `${c.place || ''} ${c.name || ''}`,
    '为什么…': 'cause',
    '责任人': c => c.owner || html`<b class="bad">没有</b>`,
    '状态': c => c.is_held ? html`<b class=${c.tone === 0 && 'bad'}>激增扣住</b>` : c.outcome || c.state_label,
    '最晚': c => c.late ? html`<b class="bad">${c.left}</b>` : c.provisional ? `${c.due}（暂定）` : c.due,
  };
  return html`<${Loaded} from=${useData(`workbench/cases?${query({ ...filtersOf(filter), limit: ROWS, cursor: filter.skip })}`)} show=${({ total: of, items: cases }) => {
    const chosen = cases.filter(c => ticked[c.number]);
    const fresh = chosen.filter(c => c.is_new); // as the answer to a question, "acknowledged" would mean "cannot say"
    return html`
      <div class="row"><span class="dim">共${of}个${chosen.length > 0 && `，选了${chosen.length}个`}</span>
        ${ticks && of > 0 && html`
          <label><input type="checkbox" checked=${chosen.length === cases.length}
            onChange=${e => tick(cases, e.target.checked)} /> 这一页全选</label>
          <${ManageButtons} cases=${chosen} />
          <${Action} label="收到" disabled=${fresh.length === 0} run=${() => actOn(fresh, { act: 'acknowledged' })} />`}
      </div>
      <${Table} label="个案" id="number" columns=${columns} rows=${cases} none="没有这样的个案。" />
      <${Pager} of=${of} skip=${Number(filter.skip) || 0} go=${skip => go({ skip })} />`;
  }} />`;
}

async function save(filter) {
  await download(`个案-${me.name}-${me.today}`, 'workbench/export', filtersOf(filter));
  return '导出了，已记下是你导出的。';
}

export function Cases({ at, go, places }) {
  const filters = [
    ['area', '地点', '全部', places],
    ['level', '等级', '全部', me.levels],
    ['state', '状态', '未结', me.states],
    ['rule', '原因', '全部', me.rules],
    ['role', '归谁', '全部', me.roles],
    ['only', '只看', '不限', options({ late: '已逾期', ownerless: '没人管', held: '激增扣住', silenced: '静默中' })],
    ['sort', '顺序', '新的在前', options({ due: '最急的在前' })],
  ];
  return html`<${Card} title="个案" note=${at.storm && html`只看这次激增扣住的 <a href="#cases">看全部</a>`}>
    <div class="row">
      ${filters.map(([key, label, any, options]) => html`
        <${Choice} ...${{ label, any, options }} value=${at[key]} set=${value => go({ [key]: value })} />`)}
      <form onSubmit=${e => { e.preventDefault(); location.hash = `case/${e.target.number.value}`; }}>
        <label>编号 <input name="number" type="number" required /></label> <button>打开</button></form>
      ${can('export') && html`<${Action} label="导出" run=${() => save(at)} />`}
    </div>
    <${CaseRows} ticks filter=${at} go=${go} />
  <//>`;
}
