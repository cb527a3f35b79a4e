// retraction.js - taking back an imported file: its preview, and the cases that it leaves.
import { html, useState } from './view.js';
import { post, useData } from './data.js';
import { Action, Pager, loaded, pageArgs, pageOf, table } from './components.js';
import { familyTable } from './consequences.js';
import { minute } from './format.js';

/** @typedef {Item<'upload/list'>} Upload */
/** @typedef {Schema<'RetractionPreview'>} Preview */

const ROWS = 10;
const NAMES = 20;

/** @param {HTMLElement | null} heading */
const reveal = heading => void (heading && heading.scrollIntoView({ block: 'center' }));

/** @param {string[]} names */
const some = names => names.slice(0, NAMES).join('、') + (names.length > NAMES ? '等' : '');

/**
 * The button in a file's row, which rehearses the retraction and passes its result to `show`.
 * @param {{imported: Schema<'Import'>, show: (preview: Preview) => void}} props
 */
export function Retraction({ imported: f, show }) {
  const rehearse = async () => {
    const args = { import: f.import, reason: '先看一看', dry_run: true };
    const { retraction_preview: preview } = await post('event/retract', args);
    if (preview) show(preview);
  };
  return f.retracted_at
    ? `${minute(f.retracted_at)} 已撤回：${f.by} ${f.reason}`
    : f.has_changed_staff
      ? '干部名单不能在这里撤回，请导入改好的名单'
      : html`<${Action} label="撤回这份文件" run=${rehearse} />`;
}

/** @param {{rows: Item<'upload/preview'>[]}} props */
function Families({ rows }) {
  const [trail, go] = useState('');
  const page = pageOf(rows, trail, ROWS);
  if (rows.length === 0) return html`<p class="dim">各户的等级、成员和记录都不变。</p>`;
  return html`
    ${familyTable(page.items)}
    <${Pager} page=${page} trail=${trail} size=${ROWS} go=${go} />
  `;
}

/**
 * Shows what a retraction will do, and carries it out. `nameOf` returns the title of an import.
 * @param {{id: string, preview: Preview, nameOf: (id: string) => string, close: () => void}} props
 */
export function RetractionPreview({ id, preview: p, nameOf, close }) {
  /** @param {string} reason */
  const run = async reason => {
    await post('event/retract', { import: id, reason });
    close();
    return '已撤回。橙色、红色的个案留着，见“要核对的个案”，在那里可以成批撤销。';
  };
  return html`
    <section aria-label="撤回以前先看">
      <h3 ref=${reveal}>撤回“${nameOf(id)}”会怎样</h3>
      <p>
        去掉${p.removed_count}条记录，${p.falling_count}户等级降低${p.rising_count > 0 && `，${p.rising_count}户等级升高`}。现在还没有撤回。
      </p>
      ${p.holders.map(
        h => html`
          <p>
            ${h.record_count}条记录“${nameOf(h.import)}”里也有，留下${h.households && h.households.length > 0 && `：${some(h.households.map(f => f.name || f.id))}`}。
          </p>
        `
      )}
      ${p.removed_places.length > 0 && html`<p>这些地名没有别处用到，一并去掉：${some(p.removed_places)}。</p>`}
      ${p.removed_codes.length > 0 && html`<p>去掉区划代码${some(p.removed_codes)}。</p>`}
      ${p.permanent_count > 0 && html`<p>有${p.permanent_count}行并了户或改了乡村的代码，撤不回来。</p>`}
      ${p.families && html`<${Families} rows=${p.families} />`}
      <div class="row">
        <${Action} main label="确认撤回" asks="原因" run=${run} />
        <button onClick=${close}>不撤了</button>
      </div>
    </section>
  `;
}

/** @param {{upload: Upload, title: string}} props */
export function CasesToCheck({ upload, title }) {
  const [trail, go] = useState('');
  const args = { retracted: upload.import, ...pageArgs(trail) };
  return html`
    <h3 ref=${reveal}>撤回“${title}”后要核对的个案</h3>
    <p>
      预警的原因已经不在的橙色、红色个案，可以
      <a href="#cases?withdrawable=90&retracted=${upload.import}">成批撤销</a>。
    </p>
    ${loaded(
      useData('case/list', args, { seconds: 5 }),
      page => html`
        ${table({
          label: '要核对的个案',
          rows: page.items,
          none: '这份文件涉及的户没有未办结的个案。',
          columns: {
            '编号': c => html`<a href="#case/${c.case}">${c.case}</a>`,
            '农户': c => `${c.area ? c.area.name : ''} ${c.household ? c.household.name : ''}`,
            '现在': c => `${c.level.label} ${c.state.label}`,
          },
        })}
        <${Pager} page=${page} trail=${trail} go=${go} />
      `
    )}
  `;
}
