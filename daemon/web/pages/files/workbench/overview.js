// overview.js - a map of the cases, and the cases of the chosen area.
import { html } from './view.js';
import { CaseRows } from './cases.js';
import { labelOf, link, me } from './data.js';
import { Tiles, outermost } from './map.js';
import { Card, Chips, loaded } from './components.js';

/** @param {PageProps} props */
export function Overview({ at, go, map, places }) {
  const by = at.by || 'open';
  /** @param {Schema<'AreaTotals'>} a */
  const measure = a =>
    ({
      open: a.open_count,
      highest: a.highest_count,
      late: a.late_count,
      share: Math.round((100 * a.open_count) / (a.household_count || 1)),
      monitored: a.monitored_count,
    })[by] || 0;
  const filter = {
    area: at.area,
    level: by === 'highest' ? me.levels[0].name : '',
    only: by === 'late' ? by : '',
    trail: at.trail,
  };
  const labels = {
    open: '在办预警',
    highest: me.levels[0].label,
    late: '逾期',
    share: '每百户预警',
    monitored: '监测对象',
  };
  return html`
    <div class="beside">
      <${Card} title="各村分布" note="颜色越深，数量越多；点击只看那里">
        <${Chips} labels=${labels} value=${by} set=${by => go({ by })} />
        ${loaded(
          map,
          ({ area_totals: areas }) => html`
            <${Tiles}
              areas=${areas}
              within=${outermost(areas)}
              measure=${measure}
              chosen=${at.area}
              choose=${area => go({ area: area !== at.area && area })}
            />
          `
        )}
      <//>
      <${Card}
        title="在办预警"
        note=${labelOf(places, at.area)}
        actions=${html`<a class="main" href=${link('cases', filter)}>去筛选、催办</a>`}
      >
        <${CaseRows} filter=${filter} go=${go} />
      <//>
    </div>
  `;
}
