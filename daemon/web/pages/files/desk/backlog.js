// backlog.js - the cases that were open when the county went live, and the rate at which they are sent.
import { html, useState } from './view.js';
import { can, post, useData } from './data.js';
import { Action, Card, Field, Figure, Form, Loaded, Table } from './components.js';

const WORKDAYS = 5;

export const Levels = ({ backlog }) => html`<div class="figures">
  <${Figure} n=${backlog.held} label="户排队待发" />
  ${backlog.levels.map((level, i) => html`<${Figure} n=${level.held} label=${level.label} calls=${i === 0} />`)}</div>`;

// Says how long the fullest township needs at `visits` a week, for all its cases and for the red ones.
function forecast({ townships, levels }, visits) {
  if (townships.length === 0 || !(visits > 0)) return '以后随时可以改。';
  const weeks = n => n <= visits ? '一周内' : `约${Math.ceil(n / visits)}周`;
  const red = Math.max(...townships.map(t => t.red));
  return `最多的${townships[0].name}有${townships[0].held}户，${weeks(townships[0].held)}发完${red > 0 ? `；各乡镇的${levels[0].label}${weeks(red)}发完` : ''}。`;
}

// A form that sets the visits per township and week, and then runs `then`, which returns the message to show.
export function RateForm({ backlog, label, then }) {
  const initial = backlog.per_township * (backlog.period === 'week' ? 1 : WORKDAYS);
  const [visits, setVisits] = useState(initial);
  return html`<${Form} label=${label} run=${values => post('backlog/rate', values).then(then)}>
    <${Field} label="每个乡镇每周入户几户" name="visits" type="number" min="1" max="10000" required initial=${initial}
      onInput=${e => setVisits(Number(e.target.value))} />
    <p class="wide" role="status">${forecast(backlog, visits)}</p>
  <//>`;
}

const release = reason => post('backlog/release', { reason }).then(() => '正在全部发出。');

export const Backlog = () => html`<${Loaded} from=${useData('backlog/show')} show=${backlog => backlog.held === 0
  ? html`<p class="card">没有等着发的存量预警。</p>`
  : html`<${Levels} backlog=${backlog} />
    <${Card} title="分批发送" note=${backlog.next && `已发出或了结${backlog.total - backlog.held}户，下一批 ${backlog.next}`}>
      <p>这些是启用以前就有的预警，不是出了错。每个工作日早上发一批，急的在前，时限从发出时算起。排队的户又出了新情况，不用等，马上就发。</p>
      ${can('tune') && html`<${RateForm} backlog=${backlog} label="保存名额" then=${() => '已保存，下一批起按新名额发。'} />`}
    <//>
    <${Card} title="各乡镇">
      <${Table} label="各乡镇的存量预警" id="name" rows=${backlog.townships} columns=${{ '乡镇': 'name', '排队待发': 'held', [`其中${backlog.levels[0].label}`]: 'red' }} />
      <div class="row"><a href="#cases?only=held">看是哪些户</a>
        ${backlog.next && html`<${Action} label="不再排队，全部发出" asks=${`${backlog.held}户的时限会同时开始，不能撤回。原因`} run=${release} />`}</div>
    <//>`} />`;
