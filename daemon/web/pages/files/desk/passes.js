// passes.js - issues, lists and revokes the passes of wall screens.
import { html, useState } from './view.js';
import { labelOf, me, post, useData } from './data.js';
import { Card, Choice, Action, Loaded, Table } from './components.js';

export function Passes({ places }) {
  const [area, setArea] = useState(me.places[0].name);
  const [given, setGiven] = useState({});
  return html`<${Card} title="大屏通行证" note="只能看一个地方的汇总数，看不到任何人；收回以前一直有效">
    <div class="row"><${Choice} label="地点" options=${places} value=${area} set=${setArea} />
      <${Action} main label="发一张" asks="屏放在哪里" run=${label => post('screen/add', { area, label }).then(setGiven)} /></div>
    ${given.link && html`<div class="row"><label>在那块屏上打开这个链接（只显示这一次）${' '}
      <input readonly size="70" value=${given.link} onFocus=${e => e.target.select()} /></label><a href=${given.link}>在这里打开</a></div>`}
    <${Loaded} from=${useData('screen/list?limit=1000')} show=${({ items }) => html`
      <${Table} label="通行证" id="seq" rows=${items} none="现在没有有效的通行证。" columns=${{
        '安放位置': p => p.data.label, '地点': p => labelOf(places, p.data.area), '发放人': 'who', '时间': 'at',
        '办理': p => html`<${Action} label="收回" run=${() => post('screen/revoke', { pass: p.subject }).then(() => '已经收回。')} />`,
      }} />`} />
  <//>`;
}
