// map.js - a schematic map with a block for each area and a tile for each sub-area. It draws no
// borders, so it needs no map approval number (审图号).
import { html } from './view.js';

/** @type {<A extends MapArea>(areas: A[], area: {code: string}) => A[]} */
export const inside = (areas, area) => areas.filter(a => a.parent === area.code);
/** @type {<A extends MapArea>(areas: A[]) => A[]} */
export const outermost = areas => areas.filter(a => !areas.some(b => b.code === a.parent));
/** @type {<K extends PropertyKey>(rows: {[P in NoInfer<K>]: number}[], key: K) => number} */
export const sum = (rows, key) => rows.reduce((n, a) => n + (a[key] || 0), 0);

/**
 * Returns a function that gives a number's shade: 0 for zero, and otherwise its quintile among the
 * non-zero `numbers`.
 * @param {number[]} numbers
 * @returns {(n: number) => number}
 */
export function shadesOf(numbers) {
  const sorted = numbers.filter(n => n > 0).sort((a, b) => a - b);
  return n => (n > 0 ? 1 + Math.floor((5 * sorted.indexOf(n)) / sorted.length) : 0);
}

/**
 * Shades each tile by its `measure`. With `isFlat`, only one tier of areas is shown.
 * @template {MapArea} A
 * @param {{areas: A[], within: A[], measure: (area: A) => number, chosen?: string, choose: (code:
 *   string) => void, isFlat?: boolean}} props
 */
export function Tiles({ areas, within, measure, chosen, choose, isFlat }) {
  const below = within.length === 1 ? inside(areas, within[0]) : [];
  /** @type {[A, A[]][]} */
  const blocks = (!isFlat && below.some(a => inside(areas, a).length > 0) ? below : within).map(
    a => [a, inside(areas, a).length > 0 ? inside(areas, a) : [a]]
  );
  const shade = shadesOf(blocks.flatMap(([, tiles]) => tiles.map(measure)));
  return html`
    <div class="blocks">
      ${blocks.map(
        ([block, tiles]) => html`
          <div>
            <button
              class="block"
              aria-pressed=${block.code === chosen}
              onClick=${() => choose(block.code)}
            >
              ${block.name}${' '}
              <span>${measure(block)}</span>
            </button>
            <div class="tiles">
              ${tiles.map(
                a => html`
                  <button
                    class="s${shade(measure(a))}"
                    aria-pressed=${a.code === chosen}
                    onClick=${() => choose(a.code)}
                  >
                    <b>${measure(a)}</b>
                    ${a.name.replace(/(..)村$/, '$1')}
                  </button>
                `
              )}
            </div>
          </div>
        `
      )}
    </div>
  `;
}
