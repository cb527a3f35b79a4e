// upload.js - importing tables: the drop area, each file's dry run and outcome, the list of
// earlier files, and the table of departments.
import { html, useEffect, useState } from './view.js';
import { get, me, post, refresh, useData } from './data.js';
import {
  Action,
  Card,
  Field,
  Figure,
  Form,
  LogIn,
  Pager,
  Progress,
  loaded,
  pageOf,
  table,
} from './components.js';
import { Consequences, PreviewList, SideEffects, refusalTable } from './consequences.js';
import { Departments } from './feeds.js';
import { minute } from './format.js';
import { Matching, SavedLayouts, forget } from './matching.js';
import { ImportNotifications } from './notifications.js';
import { RefusedRows } from './refused.js';
import { CasesToCheck, Retraction, RetractionPreview } from './retraction.js';
import { awaitsConfirmation, follow, isFinal, send } from './sending.js';
import { Unread } from './unread.js';
import { WholeList } from './whole.js';

/** @typedef {(verb: 'confirm' | 'retry' | 'cancel', more?: {version?: number, feed?: string, corrects?: boolean}) => Promise<void>} Command */
/** @typedef {{key: number, name: string, file?: File, date?: string, upload?: number, record?: Result<'upload/show'>}} Section */
/** @typedef {{record?: Result<'upload/show'>, delay?: Error, error?: Failure, note?: string, isBusy?: boolean}} Status */
/** @typedef {ReturnType<typeof useData<'upload/list'>>} Uploads */
/** @typedef {(upload: Item<'upload/list'>) => void} Open */

const REFUSALS_SHOWN = 10;
const HISTORY_ROWS = 10;
/** @param {Item<'upload/list'>} record */
const stateOf = record =>
  awaitsConfirmation(record)
    ? '等确认'
    : {
        receiving: '没传完',
        queued: '排队中',
        reading: '读取中',
        ready: '导入中',
        applying: '导入中',
        done: '已导入',
        failed: '没有导入',
        cancelled: '已取消',
      }[record.state.name];

// The setup guide sends the county's code as a table, which is recognised by its English name. An
// erasure replaces a name by the upload's number.
const titleOf = ({ name = '' }) =>
  name === 'areas.csv' ? '行政区划表' : name.replace(/^#(\d+)$/, '$1号表格（文件名已删除）');

// ---- one file ----

/**
 * Checks whether an upload only declares earlier ones to be a whole list.
 * @param {Result<'upload/show'>} record
 */
const hasNoFile = record => record.size_bytes === 0;

/** @param {{record: Result<'upload/show'>}} props */
function Working({ record }) {
  const counted = record.stored_count + record.repeated_count + record.refused_count;
  const [label, done, total] =
    record.state.name === 'receiving'
      ? [
          `正在上传，已传${Math.floor((100 * record.received_bytes) / record.size_bytes)}%。请不要关掉这一页`,
          record.received_bytes,
          record.size_bytes,
        ]
      : record.state.name === 'applying'
        ? [
            `正在导入，${record.row_count}行里已办${counted}行。关掉这一页也会办完`,
            counted,
            record.row_count,
          ]
        : record.state.name === 'reading'
          ? [`正在读取，已读${record.row_count}行`]
          : [record.waits_for || '正在排队，前面还有别的文件'];
  return html`<${Progress} ...${{ label, done, total }} />`;
}

/**
 * Asks whether the rows that resemble stored ones are the same bills, or shows the answer.
 * @param {{record: Result<'upload/show'>, command: Command}} props
 */
function SameBills({ record: { similar_count, is_correction }, command }) {
  if (!similar_count && !is_correction) return null;
  const [text, answer] = is_correction
    ? ['同一人同一天的当作同一笔，只按这张表的金额算。', '不是同一笔，都要算']
    : [
        `有${similar_count}行，同一人同一天已经有一笔。是同一笔吗？下面的预览是两笔都算的结果。`,
        '是同一笔，按这张表算',
      ];
  return html`
    <div role="alert" class="doubts">
      <p>${text}</p>
      <button onClick=${() => command('retry', { corrects: !is_correction })}>${answer}</button>
    </div>
  `;
}

/** @param {{record: Result<'upload/show'>}} props */
const Misnamed = ({ record: { misnamed_count } }) =>
  misnamed_count &&
  html`<p class="doubts">
    <b>有${misnamed_count}行的姓名和身份证号不是一个人。</b>
    认定是谁以前，这些行不会引出预警：<a href="#differences?kind=match">去认定</a>
  </p>`;

/**
 * Warns that reports of trouble are refused, since no cadre hears of them.
 * @param {{record: Result<'upload/show'>}} props
 */
const LostNews = ({ record: { is_bad_news, refused_count, state } }) =>
  is_bad_news &&
  refused_count > 0 &&
  html`<p class="doubts">
    <b>有${refused_count}行报的困难${state.name === 'done' ? '没有收下' : '收不下'}。</b>
    改好以前，这些行不会引出预警。
  </p>`;

/**
 * Asks for the name of a county that has no places yet, registers it under a provisional code, and
 * has the file read again.
 * @param {{command: Command}} props
 */
function CountyName({ command }) {
  const { data: setup } = useData('setup/show', {});
  /** @param {FormValues} values */
  const save = async ({ county = '' }) => {
    const name = county.replace(/[\s,"/]/g, '');
    if (!name) throw new Error('请填上县名');
    const file = new File([`code,name\n990000000001,${name}\n`], 'areas.csv');
    const sent = await follow(await send(file, { confirm: true }, () => {}), () => {});
    if (sent.stored_count + sent.repeated_count === 0)
      throw new Error(sent.error || '县名没有存上，请再试一次');
    await command('retry');
  };
  if (!setup || setup.area) return null;
  return html`
    <p role="alert" class="doubts">
      名册里还没有县名。表里没有“县”这一列的，在这里填上就能导入，表不用改。
    </p>
    <${Form} label="保存，再读一次" run=${save}>
      <${Field} label="本县的名称" name="county" required maxlength="12" hint="如：清岭县" />
    <//>
  `;
}

/** @param {{record: Result<'upload/show'>, command: Command}} props */
function DryRun({ record, command }) {
  const doubts = record.register_diff ? record.register_diff.doubts : [];
  const { upload, preview } = record;
  const isListed = !!preview && !!preview.consequence_counts;
  const examples = record.example_lines || [];
  const isRefused = record.refused_count > 0 && record.refused_count === record.row_count;
  return html`
    ${isRefused && record.is_register && html`<${CountyName} command=${command} />`}
    <${Unread} record=${record} retry=${(feed = '') => command('retry', { feed })} />
    <${LostNews} record=${record} />
    <${SideEffects} record=${record} />
    ${
      hasNoFile(record)
        ? html`<p>下面是同这份全量名单核对的结果，<b>还没有撤下</b>。</p>`
        : html`
            <p>
              认出是
              <b>${record.layout || '名册'}</b>
              的表，共${record.row_count}行。下面是预览的结果，
              <b>还没有存入</b>
              。
            </p>
            <div class="figures">
              ${preview && html`<${Figure} n=${preview.stored_count} label="将存入" /><${Figure} n=${preview.repeated_count} label="已经有" />`}
              <${Figure}
                n=${record.refused_count + (record.doubt_count || 0)}
                label="有问题"
                calls
              />
            </div>
          `
    }
    ${
      record.refused_count + record.refusals.length > 0 &&
      html`
        <h4>有问题的行</h4>
        ${isListed ? html`<${PreviewList} upload=${upload} kind="refused" />` : refusalTable(record.refusals.slice(0, REFUSALS_SHOWN))}
        <p class="dim">
          ${!isListed && record.refused_count > REFUSALS_SHOWN && `只列出前${REFUSALS_SHOWN}行。`}有问题的行不耽误别的行，导入以后可以当场改。
        </p>
      `
    }
    <${SameBills} ...${{ record, command }} />
    <${Consequences} upload=${upload} preview=${preview} />
    <ul>
      ${record.outdated_count && html`<li>有${record.outdated_count}行比已经存着的旧，不采用。这张表确实更新的，请填上导出日期重新上传。</li>`}
      ${record.remarks.filter(line => !doubts.includes(line)).map(line => html`<li>${line}</li>`)}
    </ul>
    ${
      examples.length > 0 &&
      html`
        <details open=${hasNoFile(record)}>
          <summary>按行看一些例子</summary>
          <ul>
            ${examples.map(line => html`<li>${line}</li>`)}
          </ul>
        </details>
      `
    }
    <div class="row">
      <button
        class=${isRefused ? '' : 'main'}
        onClick=${() => command('confirm', { version: record.register_version })}
      >
        ${hasNoFile(record) ? '确认撤下' : record.similar_count ? '两笔都算，确认导入' : '确认导入'}
      </button>
      ${
        record.has_saved_layout &&
        html`
          <${Action}
            label="对应错了，重新对应"
            run=${() =>
              get('upload/targets')
                .then(({ saved_layouts: saved }) =>
                  saved.includes(record.layout || '') ? forget(record.layout || '') : ''
                )
                .then(() => command('retry'))
                .then(() => '')}
          />
        `
      }
      ${
        record.layout &&
        !record.has_saved_layout &&
        !record.is_register &&
        !hasNoFile(record) &&
        html`<button onClick=${() => command('retry', { feed: '?' })}>不是这种表</button>`
      }
      <button onClick=${() => command('cancel')}>
        ${hasNoFile(record) ? '不撤了' : '不导入了'}
      </button>
    </div>
  `;
}

/** @param {{record: Result<'upload/show'>}} props */
const Outcome = ({ record }) => html`
  <${Misnamed} record=${record} />
  <${Unread} record=${record} />
  <${LostNews} record=${record} />
  ${record.refusals.length > 0 && html`<${RefusedRows} of=${record.import} />`}
  ${
    record.pending_count > 0 &&
    html`
      <p>
        表里有${record.pending_count}行的人或户在名册里没有对上，先存着，对上以后自动记账：
        <a href="#differences">去核对</a>
      </p>
    `
  }
  <p role="status">
    <b class="good">已导入</b>
    ，共${record.row_count}行。${record.row_count > 0 && record.repeated_count === record.row_count && '这些行以前都导入过，没有重复计算。'}
  </p>
  <div class="figures">
    <${Figure} n=${record.stored_count} label="新存入" />
    <${Figure} n=${record.repeated_count} label="已经有" />
    <${Figure} n=${record.refused_count} label="没收下" calls />
    ${record.doubt_count && html`<${Figure} n=${record.doubt_count} label="没读全" calls />`}
  </div>
  ${record.notified && !me.is_in_setup && html`<${ImportNotifications} record=${record} />`}
`;

/** @param {{record: Result<'upload/show'>, command: Command}} props */
const Failed = ({ record, command }) => html`
  <p role="alert" class="bad">没有导入：${record.error}</p>
  <div class="row">
    <button onClick=${() => command('retry')}>再读一次</button>
    <button onClick=${() => command('cancel')}>不导入了</button>
  </div>
`;

/** @param {{record: Result<'upload/show'>, command: Command, isSending?: boolean}} props */
function Stage({ record, command, isSending }) {
  if (awaitsConfirmation(record))
    return html`<${DryRun}
      key="${record.register_version} ${record.layout} ${record.row_count} ${record.is_correction}"
      ...${{ record, command }}
    />`;
  if (record.state.name === 'done' && hasNoFile(record))
    return html`<p role="status">已按全量名单办完。销户的会通报另一位专干。</p>
      ${record.refusals.length > 0 && refusalTable(record.refusals)}`;
  if (record.state.name === 'done') return html`<${Outcome} record=${record} />`;
  if (record.is_unknown_table)
    return html`
      <${Matching} record=${record} retry=${(feed = '') => command('retry', { feed })} />
      <div class="row"><button onClick=${() => command('cancel')}>不导入了</button></div>
    `;
  if (record.state.name === 'failed') return html`<${Failed} ...${{ record, command }} />`;
  if (record.state.name === 'cancelled')
    return html`<p role="status">已取消，这份文件的内容没有存入。</p>`;
  if (record.state.name !== 'receiving' || isSending) return html`<${Working} record=${record} />`;
  return html`
    <p>
      这份文件只传了${Math.floor((100 * record.received_bytes) / record.size_bytes)}%，什么都没有存入。上传的人再选一次同一个文件，就会接着传。
    </p>
    <div class="row"><button onClick=${() => command('cancel')}>不导入了</button></div>
  `;
}

/**
 * Explains why a command had no effect, given the record that the upload has now.
 * @param {Result<'upload/show'>} record
 */
const overtaken = record =>
  record.state.name === 'cancelled'
    ? '这份文件刚刚已经被别人取消了。'
    : awaitsConfirmation(record)
      ? '名册或各户的情况刚刚变过，所以重新读了一遍。请看过新的结果再确认。'
      : '这份文件刚刚已经有人办了，下面是现在的情况。';

/**
 * Takes one file from its first byte to its outcome. It is given the `file` to send, or the number
 * of an `upload`.
 * @param {Section & {args: Partial<Args<'upload/send'>>, report: (record?: Result<'upload/show'>) =>
 *   void, close: () => void, isRetracted: boolean}} props
 */
function Upload({ name, file, upload = 0, args, report, close, isRetracted }) {
  const [{ record, delay, error, note, isBusy }, set] = useState(
    /** @type {Status} */ ({ isBusy: true })
  );
  /** @param {Status} news */
  const show = news => set(old => ({ ...old, delay: undefined, ...news }));
  /** @param {number} number */
  const load = number => get('upload/show', { upload: number });
  /** @param {() => Promise<Result<'upload/show'>>} start */
  async function run(start) {
    show({ isBusy: true, error: undefined, note: undefined });
    try {
      const first = await start();
      const last = await follow(first, show);
      if (first.is_confirmed && awaitsConfirmation(last) && record) show({ note: overtaken(last) });
    } catch (error) {
      show({ error: /** @type {Failure} */ (error) });
    }
    show({ isBusy: false });
    refresh();
  }
  const begin = () =>
    run(() =>
      record && (record.state.name !== 'receiving' || !file)
        ? load(record.upload)
        : file
          ? send(file, args, show)
          : load(upload)
    );
  /** @type {Command} */
  const command = async (verb, more) =>
    isBusy || !record
      ? undefined
      : run(() =>
          post(`upload/${verb}`, { upload: record.upload, ...more }).then(
            now => {
              if (verb === 'confirm' && awaitsConfirmation(now)) show({ note: overtaken(now) });
              if (verb === 'retry' && now.is_unknown_table && record.is_unknown_table)
                show({
                  note: '这份文件还是对不上。请看表头是不是只有一行、有没有重名的列。',
                });
              return now;
            },
            async error => {
              if (error.status !== 409) throw error;
              const now = await load(record.upload);
              show({
                note:
                  now.state.name === 'failed' && verb === 'retry'
                    ? '文件已经不在服务器上了，请重新选择。'
                    : overtaken(now),
              });
              return now;
            }
          )
        );
  useEffect(() => {
    begin();
  }, []);
  useEffect(() => {
    report(record);
  }, [record && record.upload, record && record.state.name]);
  return html`
    <section translate="no" class="upload" role="group" aria-label=${name} aria-busy=${isBusy}>
      <div class="row">
        <h3>${titleOf({ name })}</h3>
        ${!isBusy && html`<button onClick=${close}>收起</button>`}
      </div>
      ${note && html`<p role="alert" class="doubts">${note}</p>`}
      ${
        delay &&
        html`
          <p role="alert" class="bad">
            暂时没有成功（${delay.message}），正在自动重试。已经传上去的不会丢。
          </p>
        `
      }
      ${
        error &&
        html`
          <p role="alert" class="bad">
            没有办完：${error.message}
            ${
              error.needsLogin
                ? html`<${LogIn} error=${error} />`
                : html`<button onClick=${begin}>再试</button>`
            }
          </p>
        `
      }
      <fieldset disabled=${isBusy && !!record && (awaitsConfirmation(record) || isFinal(record))}>
        ${
          isRetracted
            ? html`<p role="status"><b>已撤回</b></p>`
            : record
              ? html`<${Stage} ...${{ record, command }} isSending=${isBusy && !!file} />`
              : isBusy && html`<${Progress} label="正在准备" />`
        }
      </fieldset>
    </section>
  `;
}

// ---- the drop area ----

/**
 * Takes files that are dropped anywhere on the page, because the browser would otherwise leave the
 * page to open them.
 * @param {{prompt: string, isMain: boolean, add: (files: File[]) => void}} props
 */
function DropArea({ prompt, isMain, add }) {
  const [isOver, setOver] = useState(false);
  useEffect(() => {
    /** @param {DragEvent} e */
    const onDrag = e => {
      e.preventDefault();
      setOver(e.type === 'dragover');
      if (e.type === 'drop' && e.dataTransfer) add([...e.dataTransfer.files]);
    };
    const types = /** @type {const} */ (['dragover', 'dragleave', 'drop']);
    types.forEach(type => addEventListener(type, onDrag));
    return () => types.forEach(type => removeEventListener(type, onDrag));
  }, [add]);
  /** @param {{target: HTMLInputElement & {files: FileList}}} e */
  const choose = e => {
    add([...e.target.files]);
    e.target.value = '';
  };
  return html`
    <div class="drop ${isOver ? 'over' : ''}">
      <p>${prompt}</p>
      <label class=${isMain ? 'main' : ''}>
        选择文件
        <input class="unseen" type="file" multiple onChange=${choose} />
      </label>
      <p class="dim">原样上传就行，不用改文件名和表头。先看预览，你确认以后才存入。</p>
    </div>
  `;
}

let lastKey = 0;

/**
 * The drop area with one section for each file, and the uploads that anybody has left unfinished.
 * `args` are further arguments of `upload send`. `onDone` receives the record of each imported
 * file, and `onBusy` whether a file is still on its way. `children` may be a function that draws
 * more, given the list of uploads, a function that opens an upload's record, and one that adds
 * files. `isMain` is false if the page has another primary button. With `isWaitingOnly`, only the
 * uploads that the to-do page counts are listed.
 * @param {{prompt?: string, isMain?: boolean, isWaitingOnly?: boolean,
 *   args?: Partial<Args<'upload/send'>>, onDone?: (record:
 *   Result<'upload/show'>) => void, onBusy?: (isBusy: boolean) => void, children?: ((uploads:
 *   Uploads, open: Open, add: (files: File[]) => void) => Content)[]}} props
 */
export function Uploader({
  prompt = '把表格拖到这里，可以一次拖几份',
  isMain = true,
  isWaitingOnly,
  args = {},
  onDone,
  onBusy,
  children,
}) {
  const [files, setFiles] = useState(/** @type {Section[]} */ ([])); // the newest first
  const [date, setDate] = useState('');
  const uploads = useData('upload/list', { limit: 400 });
  /** @param {File[]} chosen */
  const add = chosen => {
    setFiles(old => [
      ...chosen.map(file => ({ key: ++lastKey, name: file.name, file, date })),
      ...old,
    ]);
    setDate(''); // a date that was left there would misdate the next file
  };
  /** @type {Open} */
  const open = ({ upload, name }) => {
    setFiles(old => [
      { key: ++lastKey, name, upload },
      ...old.filter(f => !f.record || f.record.upload !== upload),
    ]);
    scrollTo(0, 0);
  };
  /** @type {(f: Section) => (record?: Result<'upload/show'>) => void} */
  const report = f => record => {
    if (!record) return;
    // A file that is chosen again continues its upload, and replaces the section that showed it.
    setFiles(old =>
      old
        .filter(g => g.key >= f.key || !g.record || g.record.upload !== record.upload)
        .map(g => (g.key === f.key ? { ...g, record } : g))
    );
    if (record.state.name === 'done' && onDone) onDone(record);
  };
  /** @param {Section} f */
  const isRetracted = ({ record }) =>
    (uploads.data ? uploads.data.items : []).some(
      u => record && u.upload === record.upload && u.imported && u.imported.retracted_at
    );
  const isBusy = files.some(f => f.record && !isFinal(f.record));
  const left = (uploads.data ? uploads.data.items : []).filter(
    u =>
      (u.is_waiting || (!isWaitingOnly && !isFinal(u))) &&
      !files.some(f => f.record && f.record.upload === u.upload)
  );
  useEffect(() => {
    if (onBusy) onBusy(isBusy);
  }, [isBusy]);
  return html`
    <p class="row">
      <label>
        表的导出日期（选填，选文件以前填）
        <input
          type="date"
          value=${date}
          onInput=${(/** @type {{currentTarget: HTMLInputElement}} */ e) => setDate(e.currentTarget.value)}
        />
      </label>
      <span class="dim"
        >文件名或表头上方有日期的不用填。没有日期的名册，不改动一年内走访、核定过的内容。</span
      >
    </p>
    <${DropArea} prompt=${prompt} isMain=${isMain && files.length === 0} add=${add} />
    ${files.map(
      f => html`
        <${Upload}
          ...${f}
          args=${f.date ? { ...args, as_of: f.date } : args}
          isRetracted=${isRetracted(f)}
          report=${report(f)}
          close=${() => setFiles(old => old.filter(g => g.key !== f.key))}
        />
      `
    )}
    ${isWaitingOnly && loaded(uploads, () => null)}
    ${
      left.length > 0 &&
      html`
        <h3>还没办完的文件</h3>
        ${table({
          label: '还没办完的文件',
          id: 'upload',
          rows: left,
          columns: {
            '编号': 'upload',
            '时间': u => minute(u.at),
            '文件…': titleOf,
            '内容…': 'layout',
            '谁传的': 'by',
            '情况': stateOf,
            '办理': u => html`<button onClick=${() => open(u)}>接着办</button>`,
          },
        })}
      `
    }
    ${children && children[0](uploads, open, add)}
  `;
}

// ---- the page ----

/** @param {Schema<'Import'>} imported */
const contentOf = ({ event_type, entities }) =>
  entities.length > 0 ? `名册：${entities.map(e => e.label).join('、')}` : event_type.label;

/**
 * Checks whether an upload has added to an earlier import of its file, perhaps with another layout.
 * @param {Item<'upload/list'>} upload
 */
const isReadAgain = ({ at, layout, imported }) =>
  !!layout && !!imported && Date.parse(imported.at) < Date.parse(at);

/** @param {{uploads: Uploads, open: Open}} props */
function History({ uploads, open }) {
  const [retracted, show] = useState(/** @type {Item<'upload/list'> | undefined} */ (undefined));
  const [trail, go] = useState('');
  const [rehearsed, rehearse] = useState(
    /** @type {{id: string, preview: Schema<'RetractionPreview'>} | undefined} */ (undefined)
  );
  /** @param {string | undefined} id */
  const nameOf = id => {
    const u = uploads.data && uploads.data.items.find(other => other.import === id);
    return u ? titleOf(u) || minute(u.at) : '另一份文件';
  };
  return html`
    ${rehearsed && html`<${RetractionPreview} key=${rehearsed.id} ...${rehearsed} nameOf=${nameOf} close=${() => rehearse(undefined)} />`}
    ${retracted && html`<${CasesToCheck} key=${retracted.import} upload=${retracted} title=${nameOf(retracted.import)} />`}
    <h3>
      导入过的文件${' '}
      <small>导错了就撤回，90天内都可以</small>
    </h3>
    ${loaded(uploads, ({ items }) => {
      const rows = items.filter(u => isFinal(u) && !u.is_waiting);
      const page = pageOf(rows, trail, HISTORY_ROWS);
      return html`
        ${table({
          label: '导入过的文件',
          rows: page.items,
          none: '还没有导入过。',
          columns: {
            '时间': u => minute(u.at),
            '文件…': u => titleOf(u) || '（没有上传记录）',
            '内容…': u => (u.imported && !isReadAgain(u) ? contentOf(u.imported) : u.layout),
            '谁传的': 'by',
            '结果…': u =>
              u.state.name !== 'done' || u.row_count === 0
                ? stateOf(u)
                : `存入${u.stored_count}行${u.repeated_count > 0 ? `，已经有${u.repeated_count}行` : ''}${u.refused_count > 0 ? `，没收下${u.refused_count}行` : ''}`,
            '办理…': u => html`
              ${
                u.upload &&
                (u.state.name === 'failed' || u.refused_count > 0 || u.stored_count > 0) &&
                html`<button onClick=${() => open(u)}>查看</button>`
              }
              ${
                u.imported &&
                html`<${Retraction}
                  key=${u.imported.import}
                  imported=${u.imported}
                  show=${preview => rehearse({ id: u.import || '', preview })}
                />`
              }
              ${
                u.imported &&
                u.imported.retracted_at &&
                html`${' '}<button onClick=${() => show(u)}>要核对的个案</button>`
              }
            `,
          },
        })}
        <${Pager} page=${page} size=${HISTORY_ROWS} trail=${trail} go=${go} />
      `;
    })}
  `;
}

/** @param {PageProps} props */
export function Import({ at, places }) {
  if (at.feed) return html`<${Departments} feed=${at.feed} />`;
  if (at.kind === 'feed') return html`<${Departments} isTroubled />`;
  const isWaitingOnly = at.kind === 'upload';
  return html`
    <${Card}
      title="上传"
      icon="i-upload"
      note="国家系统导出的名册、干部名单，医保、民政、残联、教育、人社等部门的表"
      actions=${isWaitingOnly && html`<a href="#upload">看导入过的文件和各部门</a>`}
    >
      <${Uploader} isWaitingOnly=${isWaitingOnly}>
        ${(uploads, open) =>
          !isWaitingOnly &&
          html`
            <${WholeList}
              uploads=${uploads.data ? uploads.data.items : []}
              ...${{ places, open }}
            />
            <${History} uploads=${uploads} open=${open} />
          `}
      <//>
    <//>
    ${!isWaitingOnly && html`<${Departments} /><${SavedLayouts} />`}
  `;
}
