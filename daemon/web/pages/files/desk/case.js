// case.js - one case: its state, answers, timeline, rule explanation and printable record.
import { html } from './view.js';
import { ManageButtons, actOn } from './cases.js';
import { me, query, useData } from './data.js';
import { Bar, Card, Chips, Action, Level, Loaded, Table } from './components.js';

// Shows the printable text of a query unchanged.
const Printout = ({ path, args }) => html`<${Loaded} from=${useData(`${path}?${query({ ...args, format: 'table' })}`, { live: false })} show=${text => html`<pre>${text}</pre>`} />`;

function Story({ c }) {
  const points = s => Math.round(s.score);
  const most = Math.max(...c.steps.map(points));
  return html`<${Table} label="经过" rows=${c.steps} columns=${{
    '时间': 'at', '什么事': 'what', '谁': 'who', '说明…': 'text',
    '分数': most > 0 && (s => s.score && html`<${Bar} n=${points(s)} of=${most} />`),
  }} />`;
}

const Head = ({ c }) => html`
  <${Card} title=${html`<${Level} ...${c} /> ${c.place} ${c.head || c.name}`}
    note="编号${c.number}${c.tail ? ` · 户尾号${c.tail}` : ''}">
    <p><b>${c.state_label}${c.outcome && `：${c.outcome}`}</b> · 责任人：${c.owner || '没有'}${c.is_held && ' · 激增，消息扣着没有发'}</p>
    <p>${c.asks}${c.due && html` · 最晚${c.due} 周${c.weekday}<b class=${c.late && 'bad'}>（${c.left}）</b>${c.provisional && '暂定，放假安排还没定'}`}</p>
    <${Table} label="原因" rows=${c.why ? [c.why, ...c.others] : []} none="现在没有原因了。"
      columns=${{ '为什么…': w => w.text || w.label, '分数': w => Math.round(w.points) }} />
    <div class="row">
      ${c.ticks && html`<a href="/c/${c.number}">去勾选农户</a>`}
      ${(c.acts || []).map(a => html`<${Action} key=${a.act} label=${a.label} asks=${a.field && '自己写几个字'} choices=${a.choices}
        run=${word => actOn([c], { act: a.act, [a.field]: word })} />`)}
    </div>
    ${!c.outcome && html`<div class="row"><${ManageButtons} cases=${[c]} /></div>`}
    ${(c.contacts || []).map(p => html`<p>${p.role} ${p.name} <a href="tel:${p.phone}">${p.phone}</a></p>`)}
  <//>`;

export function Case({ id, at, go }) {
  const number = Number(id), show = at.show || 'story';
  return html`<${Loaded} from=${useData(`workbench/timeline?case=${number}`)} show=${c => html`<div class="beside">
    <div class="unprinted">
      <${Head} c=${c} />
      <${Card} title="谁看过">
        <${Table} label="谁看过" rows=${c.looks} columns=${{ '时间': 'at', '谁': 'who' }} none="你是第一个。" />
      <//>
    </div>
    <${Card} title="来龙去脉">
      <${Chips} labels=${{ story: '经过', why: '逐条规则看', proof: '台账' }} value=${show} set=${show => go({ show })} />
      ${show === 'story' && html`<${Story} c=${c} />`}
      ${show === 'why' && html`
        <label class="row">按哪一天看 <input type="date" value=${at.day || me.today} onChange=${e => go({ day: e.target.value })} /></label>
        <${Printout} path="explain" args=${{ case: number, date: at.day }} />`}
      ${show === 'proof' && html`<p class="row"><button onClick=${() => print()}>打印台账</button></p><${Printout} path="case/proof" args=${{ case: number }} />`}
    <//>
  </div>`} />`;
}
