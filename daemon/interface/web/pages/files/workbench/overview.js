// overview.js - the top of the first page: how the user's area is doing now. Each figure is a link
// to the list of what it counts.
import { html, useState } from './view.js';
import { can, link, me } from './data.js';
import { Card, Figure, Level, Phone, loaded, table } from './components.js';
import { Columns } from './charts.js';
import { WEEK_FIGURES, minute, monthDay } from './format.js';
import { shortName } from './map.js';

/**
 * @typedef {Result<'report/overview'>} State
 * @typedef {Schema<'PlaceOverview'>} Place
 */

const PLACES_SHOWN = 7; // so many fit beside the chart and the departments
const FEW_PLACES = 3; // so few leave room for the departments below them
const DAY_MS = 86400000;

/**
 * Returns the counts that call for action, the gravest first, each with the filters of its list.
 * @returns {{key: 'unacknowledged_count' | 'late_highest_count' | 'late_count', label: string,
 *   filter: Record<string, string>}[]}
 */
function concerns() {
  const { name: level, label: red } = me.levels[0];
  return [
    { key: 'unacknowledged_count', label: `${red}尚未确认`, filter: { only: 'unacknowledged' } },
    { key: 'late_highest_count', label: `${red}逾期`, filter: { only: 'late', level } },
    { key: 'late_count', label: '逾期合计', filter: { only: 'late' } },
  ];
}

/** @param {State} state */
const OpenCases = ({ open_count, open_by_level }) => html`
  <div class="figure levels">
    <a href="#cases"><b>${open_count}</b>在办预警</a>
    <div>
      <p>
        ${open_by_level.map(
          ({ level, count }) =>
            html`<a href=${link('cases', { level: level.name, sort: 'urgent' })}
              ><${Level} level=${level} />${count}</a
            >`
        )}
      </p>
      <div class="shares" aria-hidden="true">
        ${open_by_level.map(
          ({ count }, i) => count > 0 && html`<i class="t${i}" style=${{ flexGrow: count }}></i>`
        )}
      </div>
    </div>
  </div>
`;

/** @param {State} state */
function Sending({ sending, held_count, dead_letter_count }) {
  const isUp = sending && sending.name === 'works';
  const works = isUp && !dead_letter_count;
  const label = isUp && !works ? '有短信没送到' : sending ? sending.label : '不详';
  return html`
    <div class="figure sending ${works ? '' : 'calls'}">
      <b class=${works ? 'i-done' : 'i-warning'}>${label}</b>
      <p>
        <a href="#cases?only=held">等待发送 ${held_count}</a>
        ${
          dead_letter_count !== undefined &&
          html`<a href="#todo?kind=dead_letter" class=${dead_letter_count > 0 && 'bad'}
            >未送达 ${dead_letter_count}</a
          >`
        }
      </p>
    </div>
  `;
}

/**
 * Compares the alerts of the last four whole weeks with those of the four before. The week of
 * go-live may not be whole either, so the one before those eight must be known too.
 * @param {Schema<'WeekOverview'>[]} weeks
 */
function trendOf(weeks) {
  if (weeks[weeks.length - 10].alert_count === undefined) return '';
  /** @param {number} from */
  const fourFrom = from =>
    weeks.slice(from, from + 4).reduce((n, w) => n + (w.alert_count || 0), 0);
  const last = fourFrom(-5);
  const more = last - fourFrom(-9);
  const change =
    more === 0 ? '与之前4周一样多' : `比之前4周${more > 0 ? '多' : '少'}${Math.abs(more)}件`;
  return `最近4个整周新增${last}件，${change}`;
}

/** @param {State} state */
function Weeks({ weeks }) {
  if (!weeks) return html`<${Card} title="近12周"><p class="dim">正在统计，稍后自动显示。</p><//>`;
  /** @type {[figure: string, key: 'alert_count' | 'true_count' | 'denied_count'][]} */
  const rows = [
    ['alerts', 'alert_count'],
    ['true', 'true_count'],
    ['denied', 'denied_count'],
  ];
  const labels = weeks.map(({ since }, i) =>
    i === weeks.length - 1 ? '本周' : monthDay(since).replace('月', '/').replace('日', '')
  );
  const isPartial = weeks.some(week => week.alert_count === undefined);
  return html`
    <${Card}
      title="近12周"
      note=${trendOf(weeks) || `件，每周从周一算起${isPartial ? '；“—”是启用以前' : ''}`}
    >
      <div class="twelve">
        ${rows.map(
          ([figure, key], row) => html`
            <div class="weeks ${figure}">
              <span>${WEEK_FIGURES[figure]}</span>
              <${Columns}
                labels=${row === rows.length - 1 ? labels : []}
                counts=${weeks.map(week => week[key])}
                links=${weeks.map(week => ({
                  href: link('cases', { week: week.since, figure }),
                  title: `${monthDay(week.since)}起的一周，${WEEK_FIGURES[figure]}${week[key]}件`,
                }))}
              />
            </div>
          `
        )}
      </div>
    <//>
  `;
}

/** @param {string} date */
function daysAgo(date) {
  const days = Math.round((Date.parse(me.today) - Date.parse(date)) / DAY_MS);
  return days > 1 ? `${days}天前` : days === 1 ? '昨天' : '今天';
}

/** @param {State} state */
function Departments({ feed_summaries: feeds }) {
  /** @param {Schema<'FeedSummary'>} f */
  const summary = ({ feed, heard_on, state }) => html`
    <span>${feed}</span>
    <small title=${heard_on}>
      ${[heard_on ? daysAgo(heard_on) : state.name === 'overdue' && '还没报过', state.name !== 'reports' && state.label].filter(Boolean).join('，')}
    </small>
  `;
  return html`
    <${Card} title="各部门最近报送">
      ${feeds.length === 0 && html`<p class="dim">还没有约定报送的部门。</p>`}
      <ul class="departments">
        ${feeds.map(
          f => html`
            <li class=${f.state.name}>
              <${can('resolve') ? 'a' : 'div'}
                href=${can('resolve') && link('upload', { feed: f.feed })}
                >${summary(f)}<//
              >
            </li>
          `
        )}
      </ul>
    <//>
  `;
}

/** @param {Place} place */
const contactOf = ({ cadre, phone }) =>
  cadre && html`${cadre.name}${' '}<${Phone} number=${phone} />`;

/**
 * Says in one sentence where to call first. The daemon lists that place first.
 * @param {{place: Place}} props
 */
function Advice({ place }) {
  const reasons = concerns()
    .filter(({ key }) => place[key] > 0)
    .map(({ key, label }) =>
      key === 'late_count' ? `共逾期${place[key]}件` : `${place[key]}件${label}`
    );
  if (reasons.length === 0)
    return html`<p class="i-done advice">各地都没有逾期或尚未确认的预警。</p>`;
  return html`
    <p class="i-call advice urgent">
      <b>先问${shortName(place)}</b>：${reasons.join('，')}。
      <span>${place.cadre ? ['找', contactOf(place)] : '那里眼下没有登记在岗的联系人。'}</span>
    </p>
  `;
}

/** @param {State} state */
function Places({ place_overviews: places }) {
  const [isWhole, setWhole] = useState(false);
  const { name: level, label: red } = me.levels[0];
  const most = Math.max(...places.map(place => place.open_count));
  /** @type {(place: Place, n: number, filter: Record<string, string>, style?: string) => Content} */
  const count = (place, n, filter, style = '') =>
    html`<a
      class=${n > 0 ? style : 'dim'}
      href=${link('cases', { area: place.code, ...filter, sort: 'urgent' })}
      >${n}</a
    >`;
  /** @type {[string, (place: Place) => Content][]} */
  const urgent = concerns().map(({ key, label, filter }) => [
    label.replace('尚', ''),
    place => count(place, place[key], filter, key === 'late_count' ? 'late' : 'grave'),
  ]);
  const rest = places.slice(PLACES_SHOWN);
  const late = rest.reduce((n, place) => n + place.late_count, 0);
  return html`
    <${Card} title="各地情况" note="件，最该过问的在前">
      <${Advice} place=${places[0]} />
      ${table({
        label: '各地情况',
        id: 'code',
        rows: isWhole ? places : places.slice(0, PLACES_SHOWN),
        columns: {
          '地区…': shortName,
          ...Object.fromEntries(urgent),
          [red]: place => count(place, place.highest_count, { level }),
          '在办': place => [
            count(place, place.open_count, {}),
            html`<i style=${{ width: `${most && (2.5 * place.open_count) / most}rem` }}></i>`,
          ],
          '联系人': place => contactOf(place) || html`<span class="dim">没有在岗的</span>`,
        },
      })}
      ${
        rest.length > 0 &&
        html`
          <button aria-expanded=${String(isWhole)} onClick=${() => setWhole(!isWhole)}>
            ${isWhole ? '收起' : `看其余${rest.length}个${late > 0 ? `，共逾期${late}件` : ''}`}
          </button>
        `
      }
    <//>
  `;
}

/** @param {State} state */
function Panels(state) {
  const { length } = state.place_overviews;
  const departments = html`<${Departments} ...${state} />`;
  return html`
    <div class="panels">
      <div>
        ${length > 0 && html`<${Places} ...${state} />`}${length <= FEW_PLACES && departments}
      </div>
      <div><${Weeks} ...${state} />${length > FEW_PLACES && departments}</div>
    </div>
  `;
}

/** Says why an empty county has only zeros, which would otherwise read as good news. */
const NoRegister = () => html`
  <p class="doubts">
    名册里还没有农户，所以下面的0不表示没有困难户。${can('resolve') && html`<a href="#upload">去导入名册</a>`}
  </p>
`;

/** @param {{source: Loading<State>, areas?: Schema<'AreaTotals'>[]}} props */
export const Overview = ({ source, areas }) => html`
  <section class="overview" aria-label="总览">
    ${areas && areas.every(a => a.household_count + a.open_count === 0) && html`<${NoRegister} />`}
    ${
      source.error &&
      source.data &&
      html`<p class="bad"><b>没能更新，下面是 ${minute(source.data.at)} 的数字。</b></p>`
    }
    ${loaded(
      source,
      state => html`
        <div class="figures">
          <${OpenCases} ...${state} />
          ${concerns().map(
            ({ key, label, filter }) => html`
              <${Figure}
                calls
                n=${state[key]}
                label=${label}
                href=${link('cases', { ...filter, sort: 'urgent' })}
              />
            `
          )}
          <${Sending} ...${state} />
        </div>
        <${Panels} ...${state} />
      `
    )}
  </section>
`;
