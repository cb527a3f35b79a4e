// charts.js - the charts that the first page, the monthly report and the wall screen share. They are
// plain elements and not a canvas, so they print sharply, grow with the wall, and can be read aloud.
// `figures` is the daemon's table of definitions.
import { html } from './view.js';

export const FUNNEL = ['found', 'asked', 'visited', 'confirmed', 'with_measure', 'resolved'];
export const DAYS = ['up_to_7_days', 'up_to_15_days', 'up_to_30_days', 'over_30_days'];
export const TRENDS = ['alerts', 'helped', 'monitored'];

/** @type {(figure: Schema<'Figure'>, n?: number) => string | number} */
export const format = (figure, n) => (n === undefined ? '—' : figure.quotient ? n.toFixed(1) : n);
/** @type {(n: number, all: (number | undefined)[]) => string} */
const shareOf = (n, all) => `${(100 * n) / Math.max(1, ...all.map(each => each || 0))}%`;

/** @param {{figure: Schema<'Figure'>, n?: number, when: string, calls?: boolean}} props */
export const Headline = ({ figure, n, when, calls }) => html`
  <div class="figure ${calls && n ? 'calls' : ''}" title=${figure.definition}>
    <b>
      ${format(figure, n)}
      <small>${n !== undefined && figure.unit}</small>
    </b>
    ${when}${figure.title}
  </div>
`;

/**
 * Draws a bar for each of `rows`, which are [label, households, definition].
 * @param {{rows: [string, number?, string?][]}} props
 */
export const Bars = ({ rows }) =>
  rows.length === 0
    ? html`<p class="dim">没有。</p>`
    : html`
        <ul class="bars">
          ${rows.map(
            ([label, n, definition]) => html`
              <li title=${definition}>
                <span>${label}</span>
                <div>
                  <i
                    style=${{
                      width: shareOf(
                        n || 0,
                        rows.map(row => row[1] || 0)
                      ),
                    }}
                  ></i>
                </div>
                <b>${n === undefined ? '—' : n}</b>
              </li>
            `
          )}
        </ul>
      `;

/**
 * @param {{figures: Record<string, Schema<'Figure'>>, keys: string[], valueOf: (key: string) =>
 *   number | undefined}} props
 */
export const FigureBars = ({ figures, keys, valueOf }) =>
  html`<${Bars}
    rows=${keys.map(key => [figures[key].title, valueOf(key), figures[key].definition])}
  />`;

/**
 * Draws a column for each count, and a gap where it is unknown. With `links`, a known one is a link.
 * @param {{labels: string[], counts: (number | undefined)[],
 *   links?: {href: string, title: string}[]}} props
 */
export const Columns = ({ labels, counts, links }) => html`
  <ol class="trend ${counts.some((n = 0) => n > 9999) ? 'dense' : ''}">
    ${counts.map((n, i) => {
      const column = html`
        <div>
          <i style=${{ height: shareOf(n || 0, counts) }}><b>${n === undefined ? '—' : n}</b></i>
        </div>
        ${labels[i]}
      `;
      return html`<li>
        ${links && n !== undefined ? html`<a ...${links[i]}>${column}</a>` : column}
      </li>`;
    })}
  </ol>
`;

/**
 * Draws a column for each month, such as "2026-11".
 * @param {{months: string[], counts: (number | undefined)[]}} props
 */
export const Trend = ({ months, counts }) =>
  html`<${Columns}
    labels=${months.map(month => `${Number(month.slice(5))}月`)}
    counts=${counts}
  />`;

/**
 * Lists the definitions when the user asks for them.
 * @param {{rows: {name: string, text?: string}[]}} props
 */
export const Definitions = ({ rows }) => html`
  <details class="definitions">
    <summary>统计口径</summary>
    <dl>
      ${rows.map(
        row => html`
          <div>
            <dt>${row.name}</dt>
            <dd>${row.text}</dd>
          </div>
        `
      )}
    </dl>
  </details>
`;
