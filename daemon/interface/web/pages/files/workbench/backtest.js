// backtest.js - shows what other values would have meant in the past year: the families on each
// level, and those in need that are found or missed.
import { html, useEffect, useState } from './view.js';
import { get, loadLibrary, query } from './data.js';
import { suffix } from './format.js';
import { Card, Figure, Level, Pager, Progress, loaded, pageOf, table } from './components.js';

/**
 * @typedef {Result<'rules/backtest'>} Report
 * @typedef {Loading<Report> & {percent?: number}} Run
 * @typedef {Schema<'BacktestTrial'> & {label: string}} Point
 */

const BLUE = '#1456a8';
const RED = '#b8231a';
/** @param {number} n */
const difference = n => (n === 0 ? '不变' : `${n > 0 ? '多' : '少'}${Math.abs(n)}户`);

/** @param {{area?: Schema<'AreaReference'>, household?: Schema<'HouseholdReference'>}} row */
export const placeAndName = ({ area, household }) =>
  [area && area.full_name, household && household.name].join(' ');

/**
 * Runs a backtest with a progress bar, and draws its result with `show`. Leaving the page gives it
 * up.
 * @param {{args: Args<'rules/backtest'>, show: (result: Report) => Content}} props
 */
function Backtest({ args, show }) {
  const [state, set] = useState(/** @type {Run} */ ({}));
  const [attempt, setAttempt] = useState(0);
  const path = `rules/backtest?${query(args)}`;
  useEffect(() => {
    let isWanted = true;
    /** @param {Run} next */
    const update = next => {
      if (isWanted) set(next);
      return isWanted;
    };
    update({});
    get('rules/backtest', args, { onProgress: percent => update({ percent }) }).then(
      data => update({ data }),
      error => update({ error, reload: () => setAttempt(attempt + 1) })
    );
    return () => {
      isWanted = false;
    };
  }, [path, attempt]);
  return state.data || state.error
    ? loaded(
        state,
        result => html`
          <${Basis} result=${result} />
          ${show(result)}
        `
      )
    : html`
        <p class="row" aria-busy="true">
          <${Progress}
            label="正在用过去一年的记录回测会漏掉谁，户数多的县要几分钟"
            done=${state.percent}
            total=${state.percent && 100}
          />
        </p>
      `;
}

/** @param {{result: Report}} props */
const Basis = ({ result: r }) => html`
  <p class="dim">
    ${r.since}至${r.until}，查实的困难户${r.confirmed_count}户（入户核实需帮扶或新纳入监测）。困难期间有预警等级，就算找到。${r.has_later_dates && '以后才生效的标准没有算在内。'}${r.left_out_count > 0 && `另有${r.left_out_count}户因并户或删除个人信息无法回测。`}${r.can_lack_events && '部分记录可能已过保存期限被清理，预警会少算。'}${r.unreadable_count > 0 && `有${r.unreadable_count}条旧数据不符合现在的格式，没有算在内。`}
  </p>
  ${
    !r.has_enough_confirmed &&
    html`<p class="bad">查实的户太少，还不能判断会漏掉多少；这里没有漏，不等于以后不漏。</p>`
  }
`;

/** @type {(trial: Schema<'BacktestTrial'>, level: {name: string}) => number} */
function reached(trial, level) {
  const row = trial.levels_reached.find(l => l.level.name === level.name);
  return row ? row.count : 0;
}

// ---- one change ----

/** @param {Schema<'Detection'>} f */
const isMissed = f => f.kind.name === 'missed';

/** @param {Schema<'Detection'>} f */
function findingText(f) {
  const days = f.lead_days || 0;
  const sameDay = f.kind.name === 'late' ? '查实当天，入户以后才预警' : '查实当天预警';
  const when = days === 0 ? sameDay : days > 0 ? `查实前${days}天预警` : `比查实晚${-days}天才预警`;
  return isMissed(f) ? f.kind.label : when;
}

/** @param {{result: Report}} props */
function Comparison({
  result: {
    trials: [active, tested],
    confirmed_families = [],
    has_enough_confirmed,
  },
}) {
  const families = confirmed_families.map(f => ({ with_tested: f.with_active, ...f }));
  const [trail, go] = useState('');
  const worse = families.filter(f => f.is_worse);
  const lost = worse.filter(f => isMissed(f.with_tested)).length;
  const gained = families.filter(f => isMissed(f.with_active) && !isMissed(f.with_tested)).length;
  return html`
    <div class="figures">
      <${Figure}
        n=${difference(tested.alerted_count - active.alerted_count)}
        label="有过预警的户"
      />
      ${
        (has_enough_confirmed || worse.length > 0) &&
        html`
          <${Figure} calls n=${lost} label="多漏掉的困难户" />
          <${Figure} calls n=${worse.length - lost} label="晚发现的困难户" />
        `
      }
    </div>
    <p>
      ${gained > 0 && `多找到${gained}户困难户。`}${tested.missed_count > lost && `另有${tested.missed_count - lost}户困难户，改不改都找不到。`}
    </p>
    ${table({
      label: '这一年各等级户数',
      rows: tested.levels_reached,
      columns: {
        '最高到过': l => html`<${Level} level=${l.level} />`,
        '现行标准': l => reached(active, l.level),
        '改了以后': 'count',
      },
    })}
    ${
      worse.length > 0 &&
      html`
        <h3>会漏掉或晚发现的困难户</h3>
        ${table({
          label: '会漏掉或晚发现的困难户',
          rows: pageOf(worse, trail).items,
          id: f => f.household.id,
          columns: {
            '地点、户主…': f =>
              html`<a href="#household/${encodeURIComponent(f.household.id)}"
                >${placeAndName(f)}</a
              >`,
            '查实日期': 'confirmed_on',
            '现行标准…': f => findingText(f.with_active),
            '改了以后…': f =>
              html`<b class=${isMissed(f.with_tested) && 'bad'}>${findingText(f.with_tested)}</b>`,
          },
        })}
        <${Pager} page=${pageOf(worse, trail)} trail=${trail} go=${go} />
      `
    }
  `;
}

/**
 * Shows the levels that a change would have given, and the confirmed families that it would have
 * missed.
 * @param {{changes: string}} props
 */
export const Missed = ({ changes }) => html`
  <h3>回测：如果当初就这样定</h3>
  <${Backtest} args=${{ changes }} show=${result => html`<${Comparison} result=${result} />`} />
`;

// ---- the curve of one parameter ----

/**
 * A Chart.js plugin that writes each point's value above it, starting with today's and skipping
 * those that would overlap.
 * @param {Point[]} points
 */
const pointLabels = points => ({
  id: 'pointLabels',
  /**
   * @param {{ctx: CanvasRenderingContext2D, width: number,
   *   getDatasetMeta: (i: number) => {data: {x: number, y: number}[]}}} chart
   */
  afterDatasetsDraw(chart) {
    const { ctx } = chart;
    /** @type {{x: number, y: number, half: number}[]} */
    const taken = [];
    const places = chart.getDatasetMeta(0).data.map(({ x, y }, i) => ({ x, y, point: points[i] }));
    ctx.save();
    Object.assign(ctx, { font: '14px sans-serif', textAlign: 'center' });
    for (const { x, y, point } of places.sort(
      (a, b) => Number(b.point.is_current) - Number(a.point.is_current)
    )) {
      const half = ctx.measureText(point.label).width / 2 + 3;
      if (taken.some(t => Math.abs(t.x - x) < t.half + half && Math.abs(t.y - y) < 16)) continue;
      taken.push({ x, y, half });
      ctx.fillStyle = point.is_current ? RED : BLUE;
      ctx.fillText(point.label, Math.min(x, chart.width - half), y - 13);
    }
    ctx.restore();
  },
});

/** @param {Point[]} points */
function chartSettings(points) {
  /** @param {string} text */
  const axis = text => ({
    title: { display: true, text, font: { size: 14 } },
    ticks: { precision: 0 },
  });
  return {
    type: 'scatter',
    data: {
      datasets: [
        {
          data: points.map(p => ({ x: p.alerted_count, y: p.found_count })),
          showLine: true,
          borderColor: BLUE,
          borderWidth: 2,
          pointBorderWidth: 0,
          pointRadius: points.map(p => (p.is_current ? 8 : 4)),
          pointBackgroundColor: points.map(p => (p.is_current ? RED : BLUE)),
        },
      ],
    },
    options: {
      animation: false,
      maintainAspectRatio: false,
      layout: { padding: { top: 24, right: 12 } },
      scales: { x: axis('有过预警的户'), y: { ...axis('找到的困难户'), min: 0, grace: '10%' } },
      plugins: {
        legend: { display: false },
        tooltip: {
          callbacks: {
            /** @param {{dataIndex: number}} item */
            label: ({ dataIndex: i }) =>
              `${points[i].label}：预警${points[i].alerted_count}户，找到${points[i].found_count}户`,
          },
        },
      },
    },
    plugins: [pointLabels(points)],
  };
}

/** @param {{points: Point[]}} props */
function Plot({ points }) {
  const [canvas, setCanvas] = useState(/** @type {HTMLCanvasElement | undefined} */ (undefined));
  const [state, set] = useState('loading');
  useEffect(() => {
    loadLibrary('chart.js').then(
      () => set('ready'),
      () => set('missing')
    );
  }, []);
  useEffect(() => {
    const chart = canvas && state === 'ready' && new window.Chart(canvas, chartSettings(points));
    return () => chart && chart.destroy();
  }, [canvas, state]);
  return state === 'missing'
    ? html`<p class="dim">服务器上没有装图表库（libjs-chart.js），请看下表。</p>`
    : html`
        <div class="chart" aria-busy=${state === 'loading'}>
          <canvas
            ref=${setCanvas}
            role="img"
            aria-label="有过预警的户和找到的困难户，数字见下表"
          ></canvas>
        </div>
        <p class="dim">
          一个点是一个取值，红点是现在的；越靠左上越好。没人去看过的户不知道难不难，所以多预警能多找到几户，图上看不全。
        </p>
      `;
}

/** @param {{points: Point[], choose: (value: string) => void}} props */
function Points({ points, choose }) {
  /** @param {Point} p */
  const outcome = p => JSON.stringify([p.levels_reached, p.found_count, p.late_count]);
  if (points.every(p => outcome(p) === outcome(points[0]))) {
    return html`<p>
      这个数不管取多少，过去一年各等级的户数都一样。回测只算等级，不算再次预警、入户、工作清单和收入排队。
    </p>`;
  }
  // A line between two levels only moves families between them, which the chart cannot show.
  const isOneSpot = points.every(
    p => p.alerted_count === points[0].alerted_count && p.found_count === points[0].found_count
  );
  return html`
    ${!isOneSpot && html`<${Plot} points=${points} />`}
    ${table({
      label: '各个取值的回测',
      rows: points,
      id: 'value',
      columns: {
        '取值': p =>
          p.is_current
            ? html`<mark>${p.label}</mark>`
            : html`<button onClick=${() => choose(p.value || '')}>改为${p.label}</button>`,
        ...Object.fromEntries(
          points[0].levels_reached.map(({ level }) => [
            `${level.label}户数`,
            (/** @type {Point} */ p) => reached(p, level),
          ])
        ),
        '找到': 'found_count',
        '其中晚了': 'late_count',
        '漏掉': 'missed_count',
      },
    })}
  `;
}

/**
 * Plots the families with a level against those in need that are found, over the parameter's range.
 * @param {{param: Schema<'TunableParameter'>, choose: (value: string) => void, close: () => void}}
 *   props
 */
export function Curve({ param, choose, close }) {
  /** @param {Schema<'BacktestTrial'>} p */
  const labelled = p => ({
    ...p,
    label: `${p.is_current ? '现在 ' : ''}${p.value}${suffix(param)}`,
  });
  return html`
    <${Card}
      title="${param.label}：预警多少，找到多少"
      actions=${html`<button onClick=${close}>收起</button>`}
    >
      <${Backtest}
        args=${{ curve: param.name }}
        show=${result => html`<${Points} points=${result.trials.map(labelled)} choose=${choose} />`}
      />
    <//>
  `;
}
