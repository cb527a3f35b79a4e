// monthly.js - lays out the monthly report. All its numbers and sentences come from `report month`.
import { html } from './view.js';
import { download, me, useData } from './data.js';
import { Action, Card, Choice, loaded, table } from './components.js';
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
import { monthsAgo } from './reports.js';

const CAUSES = 5; // the number of causes in the chart

const Section = ({ title, note, children }) => html`
  <section>
    <h3>
      ${title}${' '}
      <small>${note}</small>
    </h3>
    ${children}
  </section>
`;

// Shows a table of the report without its columns of persons, which are in the workbook.
function Counts({ table: { title, columns, rows }, figures, note }) {
  const cell = key => row =>
    `${format(figures[key], row[key])}${figures[key].scale && row[key] !== null ? figures[key].unit : ''}`;
  const counts = Object.keys(columns)
    .filter(key => figures[key])
    .map(key => [figures[key].title, cell(key)]);
  return html`
    <${Section} title=${title} note=${note}>
      ${table({ label: title, rows, columns: { [`${columns.name}…`]: 'name', ...Object.fromEntries(counts) } })}
    <//>
  `;
}

function Paper({ title, period, figures, tables }) {
  const months = tables.months.rows;
  const total = {
    ...tables.funnel.rows[0],
    ...tables.days.rows[0],
    ...tables.areas.rows.slice(-1)[0],
    ...tables.periods.rows[0],
  };
  const groups = (table, key) =>
    table.rows
      .slice(0, -1)
      .filter(row => row[key] > 0)
      .map(row => [row.name, row[key]]);
  const bars = keys => html`<${FigureBars} ...${{ figures, keys }} valueOf=${key => total[key]} />`;
  return html`
    <article class="monthly">
      <h2>${title}</h2>
      <p class="period">${period}</p>
      ${tables.summary.rows.map(
        row => html`
          <p>
            <b>${row.name}：</b>
            ${row.text}
          </p>
        `
      )}
      <div class="figures">
        ${Object.entries({
          monitored: '',
          alerts: '本月',
          helped: '本月',
          help_rate: '',
          mean_days: '帮扶',
        }).map(
          ([key, when]) => html`<${Headline} figure=${figures[key]} n=${total[key]} when=${when} />`
        )}
      </div>
      <div class="pairs">
        <${Section} title=${tables.funnel.title} note="近12个月，户">${bars(FUNNEL)}<//>
        <${Section} title="本月预警的主要原因" note="户">
          <${Bars} rows=${groups(tables.causes, 'alerts').slice(0, CAUSES)} />
        <//>
        <${Section} title=${tables.days.title} note="近12个月，户">${bars(DAYS)}<//>
        <${Section} title=${tables.categories.title} note="户">
          <${Bars} rows=${groups(tables.categories, 'monitored')} />
        <//>
      </div>
      ${TRENDS.map(
        key => html`
          <div class="strip">
            <${Section} title=${figures[key].title} note="逐月，户">
              <${Trend}
                months=${months.map(row => row.name)}
                counts=${months.map(row => row[key])}
              />
            <//>
          </div>
        `
      )}
      <div class="annex">
        <${Counts} table=${tables.areas} figures=${figures} note="户；从“发现风险”起为近12个月" />
        <${Counts} table=${tables.periods} figures=${figures} note="户" />
        <${Counts} table=${tables.indicators} figures=${figures} />
      </div>
      <${Definitions} rows=${tables.definitions.rows} />
    </article>
  `;
}

export function Report({ at, go, places }) {
  const month = at.month || monthsAgo(1),
    area = at.area || me.places[0].name;
  const months = [...Array(24).keys()]
    .map(monthsAgo)
    .map(name => ({ name, label: `${name.replace('-', '年')}月` }));
  const report = useData('report/month', { month, area }, { live: false });
  return html`
    <${Card}>
      <div class="row filters">
        <${Choice} label="月份" options=${months} value=${month} set=${month => go({ month })} />
        <${Choice} label="地点" options=${places} value=${area} set=${area => go({ area })} />
        <button class="main" onClick=${() => print()}>打印</button>
        <${Action}
          label="导出表格"
          disabled=${!report.data || report.isLoading}
          run=${() => download(`${report.data.title} ${month}`, 'report/month', { month, area }).then(() => '')}
        />
      </div>
      ${loaded(report, Paper)}
    <//>
  `;
}
