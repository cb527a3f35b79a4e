// backtest.js - shows what other values would have meant in the past year: the visits, and the
// families found or missed.
import { html, useEffect, useState } from './view.js';
import { get, query } from './data.js';
import { Card, Figure, Pager, loaded, pageOf, table } from './components.js';

const BLUE = '#1456a8',
  PALE = '#a9c3e6',
  RED = '#b8231a';
const withRange = e =>
  e.low === e.high ? String(e.expected) : `${e.expected}（${e.low}～${e.high}）`;
const difference = (n, unit) => (n === 0 ? '不变' : `${n > 0 ? '多' : '少'}${Math.abs(n)}${unit}`);

// Runs a backtest with a progress bar, and draws its result with `show`. Leaving the page gives it
// up.
function Backtest({ args, show }) {
  const [state, set] = useState({}),
    [attempt, setAttempt] = useState(0);
  const path = `tuning/backtest?${query(args)}`;
  useEffect(() => {
    let isWanted = true;
    const update = next => {
      if (isWanted) set(next);
      return isWanted;
    };
    update({});
    get('tuning/backtest', args, { onProgress: percent => update({ percent }) }).then(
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
          <progress aria-label="回测进度" max="100" value=${state.percent || 0}></progress>
          正在用过去一年的记录回测会漏掉谁，户数多的县要几分钟……
        </p>
      `;
}

const Basis = ({ result: r }) => html`
  <p class="dim">
    ${r.from}至${r.until}，查实的困难户${r.confirmed}户（入户属实或新纳入监测）。${r.live_from && `先问和入户从${r.live_from}启用时算起。`}${r.is_in_backfill && '还没有启用，没有先问和入户可算。'}${r.has_later_dates && '以后才生效的标准没有算在内。'}${r.left_out > 0 && `另有${r.left_out}户因并户或删除个人信息无法回测。`}${r.may_lack_events && '部分记录可能已过保存期限被清理，预警会少算。'}${r.unreadable > 0 && `有${r.unreadable}条旧数据不符合现在的格式，没有算在内。`}
  </p>
  ${
    !r.has_enough_confirmed &&
    html`<p class="bad">查实的户太少，还不能判断会漏掉多少；这里没有漏，不等于以后不漏。</p>`
  }
  ${
    !r.has_enough_votes &&
    html`<p class="bad">信息员的答复太少（${r.votes}条），新预警要入户几次还估不准。</p>`
  }
`;

// ---- one change ----

const isMissed = f => f.finding === 'no_alert' || f.finding === 'no_visit';

function findingText(f) {
  const days = f.days_early;
  const when =
    days === 0 ? '查实当天预警' : days > 0 ? `查实前${days}天预警` : `比查实晚${-days}天才预警`;
  return (
    ({ no_alert: '漏掉：不会预警', no_visit: '漏掉：有预警，不入户' }[f.finding] || when) +
    (f.is_estimated ? '（估计）' : '')
  );
}

function Comparison({
  result: {
    totals: [active, tested],
    families,
  },
}) {
  const [trail, go] = useState('');
  const worse = families.filter(f => f.is_worse),
    lost = worse.filter(f => isMissed(f.tested)).length;
  const gained = families.filter(f => isMissed(f.active) && !isMissed(f.tested)).length;
  return html`
    <div class="figures">
      <${Figure}
        n=${difference(tested.visits.expected - active.visits.expected, '次')}
        label="入户"
      />
      <${Figure}
        n=${difference(tested.questions.expected - active.questions.expected, '人次')}
        label="先问"
      />
      <${Figure} calls n=${lost} label="多漏掉的困难户" />
      <${Figure} calls n=${worse.length - lost} label="晚发现的困难户" />
    </div>
    <p>
      入户从${withRange(active.visits)}次变为${withRange(tested.visits)}次。${gained > 0 && `多找到${gained}户。`}${tested.missed > lost && `另有${tested.missed - lost}户，改不改都找不到。`}${tested.unknown > 0 && `有${tested.unknown}个新预警当时没人问过、看过，不知道是不是困难户。`}
    </p>
    ${
      worse.length > 0 &&
      html`
        ${table({
          label: '会漏掉或晚发现的困难户',
          rows: pageOf(worse, trail).items,
          id: 'household',
          columns: {
            '地点、户主…': f =>
              html`<a href="#household/${encodeURIComponent(f.household)}"
                >${f.place} ${f.name}</a
              >`,
            '查实日期': 'confirmed',
            '现行标准…': f => findingText(f.active),
            '改了以后…': f =>
              html`<b class=${isMissed(f.tested) && 'bad'}>${findingText(f.tested)}</b>`,
          },
        })}
        <${Pager} page=${pageOf(worse, trail)} trail=${trail} go=${go} />
      `
    }
  `;
}

// Shows the work that a change would have saved, beside the confirmed families that it would have
// missed.
export const Missed = ({ changes }) => html`
  <h3>回测：如果当初就这样定</h3>
  <${Backtest} args=${{ changes }} show=${result => html`<${Comparison} result=${result} />`} />
`;

// ---- the curve of one parameter ----

let library;
const loadChartJs = () =>
  (library =
    library ||
    new Promise((onload, onerror) =>
      document.head.append(
        Object.assign(document.createElement('script'), {
          src: '/workbench/chart.js',
          onload,
          onerror,
        })
      )
    ));

// A Chart.js plugin that writes each point's value above it, starting with today's and skipping
// those that would overlap.
const pointLabels = points => ({
  id: 'pointLabels',
  afterDatasetsDraw(chart) {
    const { ctx } = chart,
      taken = [];
    const places = chart.getDatasetMeta(0).data.map(({ x, y }, i) => ({ x, y, point: points[i] }));
    ctx.save();
    Object.assign(ctx, { font: '14px sans-serif', textAlign: 'center' });
    for (const { x, y, point } of places.sort(
      (a, b) => !a.point.is_current - !b.point.is_current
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

function chartSettings(points) {
  const axis = text => ({
    title: { display: true, text, font: { size: 14 } },
    ticks: { precision: 0 },
  });
  const at = (p, end) => ({ x: p.visits[end], y: p.found.expected });
  const ranges = points.map(p => ({
    data: [at(p, 'low'), at(p, 'high')],
    borderColor: PALE,
    borderWidth: 1,
    pointRadius: 0,
    pointHitRadius: 0,
  }));
  return {
    type: 'scatter',
    data: {
      datasets: [
        {
          data: points.map(p => at(p, 'expected')),
          borderColor: BLUE,
          borderWidth: 2,
          pointBorderWidth: 0,
          pointRadius: points.map(p => (p.is_current ? 8 : 4)),
          pointBackgroundColor: points.map(p => (p.is_current ? RED : BLUE)),
        },
        ...ranges,
      ].map(set => ({ ...set, showLine: true })),
    },
    options: {
      animation: false,
      maintainAspectRatio: false,
      layout: { padding: { top: 24, right: 12 } },
      scales: { x: axis('入户次数'), y: { ...axis('找到的困难户'), min: 0, grace: '10%' } },
      plugins: {
        legend: { display: false },
        tooltip: {
          filter: item => item.datasetIndex === 0,
          callbacks: {
            label: ({ dataIndex: i }) =>
              `${points[i].label}：入户${withRange(points[i].visits)}次，找到${points[i].found.expected}户`,
          },
        },
      },
    },
    plugins: [pointLabels(points)],
  };
}

function Plot({ points }) {
  const [canvas, setCanvas] = useState(),
    [state, set] = useState('loading');
  useEffect(() => {
    loadChartJs().then(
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
            aria-label="入户次数和找到的困难户，数字见下表"
          ></canvas>
        </div>
        <p class="dim">
          一个点是一个取值，红点是现在的；越靠左上越好。${points.some(p => p.visits.low < p.visits.high) && '浅色横线是入户次数可能的范围。'}没人去看过的户不知道难不难，所以多预警能多找到几户，图上看不全。
        </p>
      `;
}

function Points({ points, choose }) {
  const outcome = p =>
    [p.alerts, p.questions.expected, p.visits.expected, p.found.expected, p.late].join();
  if (points.every(p => outcome(p) === outcome(points[0]))) {
    return html`<p>
      这个数不管取多少，过去一年的预警、先问和入户都一样。回测不算工作清单和收入排队。
    </p>`;
  }
  return html`
    <${Plot} points=${points} />
    ${table({
      label: '各个取值的回测',
      rows: points,
      id: 'value',
      columns: {
        '取值': p =>
          p.is_current
            ? html`<mark>${p.label}</mark>`
            : html`<button onClick=${() => choose(p.value)}>改为${p.label}</button>`,
        '先问人次': p => p.questions.expected,
        '入户次数': p => withRange(p.visits),
        '找到': p => withRange(p.found),
        '其中晚了': 'late',
        '漏掉': 'missed',
        '结果未知的预警…': 'unknown',
      },
    })}
  `;
}

// Plots visits against confirmed families found, over the parameter's allowed range. `shown`
// formats a value, and `choose` puts one into the form.
export function Curve({ param, shown, choose, close }) {
  const labelled = p => ({
    ...p,
    label: `${p.is_current ? '现在 ' : ''}${shown(param, p.value)}${param.unit}`,
  });
  return html`
    <${Card}
      title="${param.label}：跑多少，找到多少"
      actions=${html`<button onClick=${close}>收起</button>`}
    >
      <${Backtest}
        args=${{ curve: param.name }}
        show=${result => html`<${Points} points=${result.totals.map(labelled)} choose=${choose} />`}
      />
    <//>
  `;
}
