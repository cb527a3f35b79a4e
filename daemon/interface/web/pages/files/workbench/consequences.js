// consequences.js - what an upload will do to each family, the worst first.
import { html, useState } from './view.js';
import { useData } from './data.js';
import { Chips, Level, Pager, loaded, pageArgs, table } from './components.js';

const ROWS = 10;

/** @param {{sheet?: string, line?: number, reason?: string}[]} rows */
export const refusalTable = rows =>
  table({
    label: '有问题的行',
    rows,
    columns: {
      '位置': r => `${r.sheet || ''}第${r.line}行`,
      '问题…': r => r.reason || '你没有查看的权限',
    },
  });

/** @param {Labelled} [level] */
const levelOf = level =>
  level && (level.name === 'none' ? level.label : html`<${Level} level=${level} />`);

/** @param {Item<'upload/preview'>[]} rows */
export const familyTable = rows =>
  table({
    label: '有变化的户',
    rows,
    columns: {
      '户主': ({ household }) => household && (household.name || household.id),
      '地点': ({ area }) => area && area.full_name,
      '变化': ({ consequences = [] }) => consequences.map(c => c.label).join('、'),
      '等级': ({ level_before: before, level }) =>
        before && level && before.name !== level.name
          ? html`${levelOf(before)} → ${levelOf(level)}`
          : levelOf(level),
      '详情…': 'detail',
    },
  });

/**
 * Pages through the families of one kind, all families, or the refused rows.
 * @param {{upload: number, kind: string}} props
 */
export function PreviewList({ upload, kind }) {
  const [trail, go] = useState('');
  const args = /** @type {Args<'upload/preview'>} */ ({ upload, kind, ...pageArgs(trail, ROWS) });
  return loaded(
    useData('upload/preview', args, { live: false }),
    page => html`
      ${(kind === 'refused' ? refusalTable : familyTable)(page.items)}
      <${Pager} page=${page} trail=${trail} size=${ROWS} go=${go} />
    `
  );
}

/** @param {Schema<'RegisterExample'>[]} rows */
const sideEffectTable = rows =>
  table({
    label: '要核对的行',
    rows,
    columns: {
      '位置': r => r.line && `第${r.line}行`,
      '是谁': 'name',
      '变化': r => r.kind.label,
      '详情…': 'detail',
    },
  });

/**
 * Names what an upload will do beside adding and updating its own rows.
 * @param {{record: Result<'upload/show'>}} props
 */
export function SideEffects({ record: { upload, preview, register_diff: diff } }) {
  const doubts = diff ? diff.doubts : [];
  // The doubts name the places themselves.
  const rows = ((diff && diff.example_rows) || []).filter(
    r => r.is_side_effect && r.entity.name !== 'area'
  );
  const removed = ((preview && preview.consequence_counts) || []).find(
    c => c.kind.name === 'removed'
  );
  if (doubts.length === 0 && !removed) return null;
  return html`
    <div role="alert" class="doubts">
      <b>请先核对：</b>
      ${doubts.map(line => html`<p>${line}</p>`)} ${rows.length > 0 && sideEffectTable(rows)}
      ${
        removed &&
        html`
          <p>有${removed.count}户以前的记录要撤销</p>
          <${PreviewList} upload=${upload} kind="removed" />
        `
      }
    </div>
  `;
}

/** @param {{upload: number, preview?: Schema<'UploadPreview'>}} props */
export function Consequences({ upload, preview }) {
  const [kind, set] = useState('');
  if (!preview) return html`<p class="doubts">没能算出导入后各户的变化。仍然可以导入。</p>`;
  const { consequence_counts: all, pending_count } = preview;
  const chips = (all || [])
    .filter(c => c.kind.name !== 'refused')
    .map(c => [c.kind.name, `${c.kind.label} ${c.count}户`]);
  return html`
    ${pending_count > 0 && html`<p>有${pending_count}行对不上名册，会先存着。</p>`}
    <h4>导入后各户的变化</h4>
    ${
      chips.length === 0
        ? html`<p class="dim">
            ${all ? '各户的等级、成员、家庭资料和部门名单都不变。' : '你没有查看的权限。'}
          </p>`
        : html`
            <${Chips}
              labels=${{ '': '全部', ...Object.fromEntries(chips) }}
              value=${kind}
              set=${set}
            />
            <${PreviewList} key=${kind} upload=${upload} kind=${kind} />
          `
    }
  `;
}
