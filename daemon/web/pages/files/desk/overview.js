// overview.js - the start page: decisions that are waiting, a map of the cases, and the cases of the chosen area.
import { html } from './view.js';
import { CaseRows } from './cases.js';
import { labelOf, link, me } from './data.js';
import { Tiles, outermost, sum } from './map.js';
import { Card, Chips, Figure, Loaded } from './components.js';

function Waiting({ data }) {
  const own = outermost(data.areas);
  const figures = [
    [sum(own, 'late'), '逾期没人答复', link('cases', { only: 'late', sort: 'due' })],
    [sum(own, 'ownerless'), '没有责任人的户', '#nobodys'],
    [sum(own, 'highest_held') || undefined, `${me.levels[0].label}被扣住，还没发`, link('cases', { only: 'held', level: me.levels[0].name })],
    [data.storms, '激增扣住，等放行', '#quiet'],
    [data.proposals || undefined, '改数字等你同意', '#tune'],
    [data.mismatches, '对不上是谁', '#mismatches'],
    [data.warnings || undefined, '预警信号待核对', '#feeds'],
    [data.feeds, '部门没报或报错', '#feeds'],
    [data.pending, '等登记的事件', '#mismatches'],
    [data.dead, '消息没送到', '#letters'],
    [data.replies, '短信等人看', '#letters'],
  ].filter(([n]) => n !== undefined);
  return html`
    <div class="figures">${figures.map(([n, label, href]) => html`<${Figure} calls ...${{ n, label, href }} />`)}</div>
    ${figures.every(([n]) => n === 0) && html`<p class="card">今天没有要你拿主意的事。</p>`}`;
}

export function Overview({ at, go, map, places }) {
  const by = at.by || 'open';
  const measure = a => by === 'share' ? Math.round(100 * a.open / (a.households || 1)) : a[by];
  const filter = { area: at.area, level: by === 'highest' && me.levels[0].name, only: by === 'late' && by, skip: at.skip };
  return html`
    <${Loaded} from=${map} show=${data => html`<${Waiting} data=${data} />`} />
    ${me.provisional_year > 0 && html`<p class="card">${me.provisional_year}年的放假安排还没有录入，时限暂定按法定节假日算。国务院的通知出来以后，请技术员加上。</p>`}
    <div class="beside">
      <${Card} title="哪里多" note="点一下只看那里">
        <${Chips} labels=${{ open: '未结', highest: me.levels[0].label, late: '逾期', share: '每百户未结' }}
          value=${by} set=${by => go({ by })} />
        ${map.data && html`<${Tiles} areas=${map.data.areas} within=${outermost(map.data.areas)} measure=${measure}
          chosen=${at.area} choose=${area => go({ area: area !== at.area && area })} />`}
      <//>
      <${Card} title="个案" note=${html`${labelOf(places, at.area)} <a href=${link('cases', filter)}>筛选、催办</a>`}>
        <${CaseRows} filter=${filter} go=${go} />
      <//>
    </div>`;
}
