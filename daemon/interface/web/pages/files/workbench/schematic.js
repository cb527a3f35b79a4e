// schematic.js - the wall's grid of places: cards, tiles or blocks, by their number.
// It draws no borders, so it needs no map approval number (审图号).
import { html } from './view.js';
import { Legend, Tile, shadesOf, shortName, useFrame } from './map.js';

/**
 * @typedef {{width: number, height: number}} Size in pixels
 * @typedef {Size & {columns: number, gap: number}} Grid the size is that of one cell
 */

/**
 * @template A
 * @typedef {object} Places
 * @property {{area: A, places: A[]}[]} groups
 * @property {(area: A) => number} measure
 * @property {(area: A) => {label: string, value: Scalar}[]} detailsOf the measure comes first
 * @property {(code: string) => void} choose
 */

/** @typedef {<A extends MapArea>(map: Places<A>, frame: Size, shade: (n: number) => number) => Content} Layout */

const MOST_CARDS = 6;
const MOST_TILES = 60;
const MOST_ROWS = 10;

/**
 * Chooses the layout for groups with these numbers of places. A single group never becomes a block,
 * because its places would then be named nowhere.
 * @param {number[]} counts
 */
export function layoutOf(counts) {
  const total = counts.reduce((a, b) => a + b, 0);
  if (total <= MOST_CARDS) return 'cards';
  return counts.length === 1 || (total <= MOST_TILES && counts.length <= MOST_ROWS)
    ? 'tiles'
    : 'blocks';
}

/**
 * Returns a grid of large cells in few rows that fits into `frame`. Each of `counts` begins a row.
 * A cell is from one to `widest` times as wide as it is high.
 * @param {number[]} counts
 * @param {Size} frame
 * @param {number} gap
 * @returns {Grid}
 */
export function fitGrid(counts, frame, gap, widest = 2) {
  /** @type {(length: number, parts: number) => number} */
  const share = (length, parts) => Math.max(0, Math.floor((length + gap) / parts - gap));
  let best = { columns: 1, width: 0, height: 0, gap };
  let bestScore = 0;
  for (let columns = 1; columns <= Math.max(...counts); columns++) {
    const rows = counts.reduce((n, count) => n + Math.ceil(count / columns), 0);
    const height = Math.min(share(frame.height, rows), share(frame.width, columns));
    const width = Math.min(share(frame.width, columns), widest * height);
    const score = (width * height) / rows;
    if (score > bestScore) [best, bestScore] = [{ columns, width, height, gap }, score];
  }
  return best;
}

/** @type {(grid: Grid, size: number) => object} */
const styleOf = ({ columns, width, height, gap }, size) => ({
  fontSize: `${size}px`,
  gridTemplateColumns: `repeat(${columns}, ${width}px)`,
  gridAutoRows: `${height}px`,
  gap: `${gap}px`,
});

/**
 * Returns the type size at which a cell holds so many characters across and down.
 * @type {(cell: Size, across: number, down: number) => number}
 */
const typeSize = (cell, across, down) => Math.min(cell.width / across, cell.height / down);

/** @type {Layout} */
function cards({ groups, detailsOf, choose }, frame) {
  const all = groups.flatMap(({ area, places }) => places.map(place => ({ area, place })));
  const grid = fitGrid([all.length], frame, 10);
  return html`
    <div class="cells" style=${styleOf(grid, typeSize(grid, 15, 13))}>
      ${all.map(({ area, place }) => {
        const [main, ...others] = detailsOf(place);
        return html`
          <button class="place" onClick=${() => choose(place.code)}>
            <span
              >${shortName(place)}${' '}<small>${area !== place && shortName(area)}</small></span
            >
            <b>${main.value}</b>
            <small>${main.label}</small>
            <span
              >${others.map(({ label, value }) => html`<span><b>${value}</b><small>${label}</small></span>`)}</span
            >
          </button>
        `;
      })}
    </div>
  `;
}

/** @type {Layout} */
function tiles({ groups, measure, choose }, frame, shade) {
  const gap = 4;
  const heading = groups.length > 1 ? Math.floor(frame.width / 7) : 0;
  const counts = groups.map(group => group.places.length);
  const grid = fitGrid(counts, { ...frame, width: frame.width - heading - gap }, gap);
  const size = Math.min(typeSize(grid, 4.6, 3.4), frame.width / 34);
  return html`
    <div
      class="cells"
      style=${{ gridTemplateColumns: heading ? `${heading}px auto` : 'auto', gap: `${gap}px`, fontSize: `${size}px` }}
    >
      ${groups.map(
        ({ area, places }) => html`
          ${
            heading > 0 &&
            html`<button class="total" onClick=${() => choose(area.code)}>
              <b>${measure(area)}</b><span>${shortName(area)}</span>
            </button>`
          }
          <div class="tiles" style=${styleOf(grid, size)}>
            ${places.map(place => html`<${Tile} area=${place} n=${measure(place)} shade=${shade(measure(place))} choose=${choose} />`)}
          </div>
        `
      )}
    </div>
  `;
}

/** @type {Layout} */
function blocks({ groups, measure, choose }, frame, shade) {
  const grid = fitGrid([groups.length], frame, 8);
  const size = Math.min(typeSize(grid, 8.5, 5), frame.width / 42);
  const belowName = { width: grid.width - size, height: grid.height - 2.5 * size };
  const squares = fitGrid([Math.max(...groups.map(group => group.places.length))], belowName, 2, 1);
  return html`
    <div class="cells" style=${styleOf(grid, size)}>
      ${groups.map(
        ({ area, places }) => html`
          <button class="township" onClick=${() => choose(area.code)}>
            <span><span>${shortName(area)}</span><b>${measure(area)}</b></span>
            <span class="squares" style=${styleOf(squares, size)} aria-hidden="true">
              ${places.map(place => html`<i class="s${shade(measure(place))}" title="${shortName(place)} ${measure(place)}"></i>`)}
            </span>
          </button>
        `
      )}
    </div>
  `;
}

/**
 * @template {MapArea} A
 * @param {Places<A>} map
 */
export function Schematic(map) {
  const [frame, setFrame] = useFrame();
  const layout = layoutOf(map.groups.map(group => group.places.length));
  const numbers = map.groups.flatMap(group => group.places.map(map.measure));
  const size = frame && { width: frame.clientWidth, height: frame.clientHeight };
  return html`
    <div class="schematic" ref=${setFrame}>
      <div key=${layout}>
        ${size && { cards, tiles, blocks }[layout](map, size, shadesOf(numbers))}
      </div>
    </div>
    ${layout !== 'cards' && html`<${Legend} numbers=${numbers} />`}
  `;
}
