// screen.js - the wall screen: progress and backlog for each tier of areas, without any person. The
// pass follows the # of its URL.
import { html, render, setTerm, useState } from './view.js';
import { refresh, useData } from './data.js';
import { groupsOf, inside, outermost, shortName, sum } from './map.js';
import { Schematic } from './schematic.js';
import {
  Bars,
  DAYS,
  Definitions,
  FUNNEL,
  FigureBars,
  Headline,
  TRENDS,
  Trend,
  format,
} from './charts.js';
import { Card, Chips, table } from './components.js';
import { minute } from './format.js';

/**
 * @typedef {ReturnType<typeof areasOf>[number]} Area
 * @typedef {Record<string, Schema<'Figure'>>} Figures
 */

const RELOAD_AFTER = 6 * 3600e3; // in ms; only while the daemon responds, or the browser's error page would stay on the wall
const ROWS = 13; // the number of places that fit into the table
const FEW_GROUPS = 5; // with no more townships than this, the table lists their villages

/**
 * Today's backlog, as the workbench counts it. All other figures are those of the monthly report.
 * @type {(highest: string) => Figures}
 */
const backlog = highest => ({
  open: {
    title: '在办预警',
    unit: '件',
    definition: '现在还没有办结的预警，含帮扶中、回头看的和针对整村的。',
  },
  highest: { title: `在办${highest}`, unit: '件', definition: `在办预警中等级为${highest}的。` },
  late: { title: '逾期', unit: '件', definition: '在办预警中当前环节超过时限的。' },
  ownerless: { title: '无责任人', unit: '户', definition: '应当有责任人而现在没有的户。' },
});

/**
 * Joins each area's backlog and figures.
 * @param {Schema<'AreaTotals'>[]} totals
 * @param {Schema<'AreaProgress'>[]} progress
 */
function areasOf(totals, progress) {
  const byCode = new Map(progress.map(p => [p.code, p]));
  return totals.map(area => {
    const { by_figure, trends = {}, by_category = {} } = byCode.get(area.code) || {};
    /** @type {Record<string, number>} */
    const counts = {
      households: area.household_count,
      monitored: area.monitored_count,
      open: area.open_count,
      highest: area.highest_count,
      late: area.late_count,
      ownerless: area.ownerless_count,
      ...by_figure,
    };
    return { ...area, counts, trends, by_category, hasFigures: byCode.has(area.code) };
  });
}

/**
 * Parses the summary of another county, which may be malformed, of an older version, or from an
 * earlier month.
 * @param {Schema<'OtherCounty'>} other
 * @param {string[]} months
 */
function read({ text, is_silent }, months) {
  try {
    /** @type {Result<'screen/show'>} */
    const county = JSON.parse(text);
    const { name } = outermost(county.area_totals)[0];
    const isCurrent = String(county.months) === String(months);
    return {
      areas: areasOf(county.area_totals, isCurrent ? county.area_progress : []),
      troubles: [
        is_silent && `${name}连不上，数字停在 ${minute(county.at)}`,
        !isCurrent && `进展和走势不含${name}`,
      ],
    };
  } catch (e) {
    return { areas: [], troubles: ['有一个县的数字还没有取到'] };
  }
}

/**
 * Returns a figure over some areas. A quotient is computed from their summed counts, and rounded as
 * the daemon does.
 * @param {Area[]} areas
 * @param {Figures} figures
 * @param {string} key
 */
function valueIn(areas, figures, key) {
  const { quotient } = figures[key];
  const counts = areas.map(a => a.counts);
  if (!areas.some(a => a.hasFigures || a.counts[key] !== undefined)) return undefined;
  if (!quotient) return sum(counts, key);
  const denominator = sum(counts, quotient.denominator);
  if (denominator === 0) return undefined;
  return Math.round((10 * quotient.scale * sum(counts, quotient.numerator)) / denominator) / 10;
}

/** @type {(areas: Area[]) => [string, number][]} */
function categoriesIn(areas) {
  const each = areas.map(a => a.by_category);
  return [...new Set(each.flatMap(Object.keys))]
    .sort((a, b) => sum(each, b) - sum(each, a))
    .map(label => [label, sum(each, label)]);
}

/** @param {{areas: Area[], within: Area[], figures: Figures, choose: (code: string) => void}} props */
function Distribution({ areas, within, figures, choose }) {
  const [key, setKey] = useState('monitored');
  const keys = ['monitored', 'with_measure', 'open', 'late'];
  const labels = Object.fromEntries(keys.map(key => [key, figures[key].title]));
  /** @param {Area} area */
  const measure = area => area.counts[key] || 0;
  /** @param {Area} area */
  const detailsOf = area =>
    [key, ...keys.filter(other => other !== key)].map(each => ({
      label: labels[each],
      value: format(figures[each], valueIn([area], figures, each)),
    }));
  return html`
    <${Card}
      title="各地分布"
      note=${figures[key].unit}
      actions=${html`<${Chips} labels=${labels} value=${key} set=${setKey} />`}
    >
      <div class="map">
        <${Schematic} groups=${groupsOf(areas, within)} ...${{ measure, detailsOf, choose }} />
      </div>
    <//>
  `;
}

/**
 * Lists places in the register's order. If they do not fit, those with most overdue cases stay.
 * @param {{groups: {area: Area, places: Area[]}[], figures: Figures}} props
 */
function Places({ groups, figures }) {
  const places = groups.flatMap(group => (groups.length > FEW_GROUPS ? group.area : group.places));
  const omitted = [...places]
    .sort((a, b) => b.late_count - a.late_count || b.open_count - a.open_count)
    .slice(ROWS);
  /** @param {Area} place */
  const nameOf = place => {
    const group = groups.length > 1 && groups.find(({ area }) => area.code === place.parent);
    return html`${shortName(place)}${' '}<small>${group && shortName(group.area)}</small>`;
  };
  /** @type {[string, (area: Area) => Content][]} */
  const counts = ['monitored', 'with_measure', 'waiting', 'mean_days', 'late'].map(key => [
    figures[key].title,
    a => format(figures[key], valueIn([a], figures, key)),
  ]);
  const late = sum(omitted, 'late_count');
  return html`
    <${Card} title="各地进展" note="帮扶为近12个月，用时为天">
      ${table({
        label: '各地进展',
        rows: places.filter(place => !omitted.includes(place)),
        columns: { '地区': nameOf, ...Object.fromEntries(counts) },
      })}
      ${
        omitted.length > 0 &&
        html`<p class="dim">
          ${late > 0 ? `只列逾期最多的。另有${omitted.length}个，共逾期${late}件` : `另有${omitted.length}个，都没有逾期`}
        </p>`
      }
    <//>
  `;
}

function Wall() {
  const { data, error } = useData(
    'screen/show',
    {},
    {
      headers: { Authorization: `Bearer ${location.hash.slice(1)}` },
      seconds: 60,
    }
  );
  const [code, setCode] = useState('');
  if (error && (error.status === 401 || error.status === 403))
    return html`<main>
      <h1>这块屏的通行证不对，或者已经收回。请在工作台的“月报”里点“放到大屏”，再发一张。</h1>
    </main>`;
  if (!data)
    return html`<main aria-busy=${!error}><h1>${error ? error.message : '正在加载……'}</h1></main>`;
  if (!error && performance.now() > RELOAD_AFTER) location.reload();
  setTerm(data.term);
  const counties = (data.counties || []).map(county => read(county, data.months));
  const areas = [
    ...areasOf(data.area_totals, data.area_progress),
    ...counties.flatMap(c => c.areas),
  ];
  const figures = { ...data.figures, ...backlog(data.highest_level.label) };
  const chosen = areas.find(a => a.code === code);
  const within = chosen ? [chosen] : outermost(areas);
  /** @param {string} code */
  const choose = code =>
    setCode(
      inside(areas, { code }).length > 0
        ? code
        : (areas.find(a => a.code === code) || {}).parent || ''
    );
  /** @param {string} key */
  const valueOf = key => valueIn(within, figures, key);
  /** @param {string} key */
  const trendOf = key =>
    data.months.map((month, i) => {
      // A county's list begins with its go-live, and a sum is known only if all its parts are.
      const lists = within.map(a => a.trends[key]).filter(Boolean);
      const counts = lists.map(list => list[list.length - data.months.length + i]);
      return counts.some(n => n === undefined) ? undefined : counts.reduce((a, b) => a + b, 0);
    });
  const headlines = {
    monitored: '',
    alerts: '本月',
    helped: '本月',
    measure_rate: '',
    mean_days: '帮扶',
    open: '',
    highest: '',
    late: '',
    ownerless: '',
  };
  return html`
    <header>
      <h1>${within.length === 1 ? within[0].name : '全市'}防止返贫监测帮扶</h1>
      ${chosen && html`<button onClick=${() => setCode('')}>看全部</button>`}
      <span class="bad">
        ${[...new Set(counties.flatMap(c => c.troubles))].filter(Boolean).join('；')}
      </span>
      ${
        error
          ? html`<b role="alert" class="bad">连不上，画面停在 ${minute(data.at)}</b>`
          : html`<span>数据截至 ${minute(data.at)}</span>`
      }
      <${Definitions}
        rows=${Object.values(figures).map(figure => ({ name: figure.title, text: figure.definition }))}
      />
    </header>
    <main>
      <div class="figures">
        ${Object.entries(headlines).map(
          ([key, when]) => html`
            <${Headline}
              figure=${figures[key]}
              n=${valueOf(key)}
              when=${when}
              calls=${['late', 'ownerless'].includes(key)}
            />
          `
        )}
      </div>
      <div class="progress">
        <${Card} title="从发现到消除" note="近12个月，户">
          <${FigureBars} ...${{ figures, valueOf }} keys=${FUNNEL} />
        <//>
        <${Card} title="帮扶用时" note="近12个月，户">
          <${FigureBars} ...${{ figures, valueOf }} keys=${DAYS} />
        <//>
        <${Card} title="监测对象分类" note="户"><${Bars} rows=${categoriesIn(within)} /><//>
      </div>
      <${Distribution} ...${{ areas, within, choose, figures }} />
      <${Places} groups=${groupsOf(areas, within)} figures=${figures} />
      <div class="trends">
        ${TRENDS.map(
          key => html`
            <${Card} title=${figures[key].title} note="逐月，户；本月算到今天">
              <${Trend} months=${data.months} counts=${trendOf(key)} />
            <//>
          `
        )}
      </div>
    </main>
  `;
}

addEventListener('hashchange', () => location.reload());
addEventListener('online', refresh);
setTimeout(refresh, 3000); // by then the daemon has the other counties' summaries
render(html`<${Wall} />`, document.body);
