// lists.js - the pages that show the county's lists, each with the commands for its rows.
import { html, useState } from './view.js';
import { act, can, download, get, labelOf, link, me, useData } from './data.js';
import {
  Action,
  Card,
  Choice,
  Pager,
  Phone,
  loaded,
  notify,
  pageArgs,
  table,
} from './components.js';
import { minute } from './format.js';

const toCase = n =>
  n &&
  html`
    <a href="#case/${n}">${n}</a>
    ${' '}
  `;
const level = name => (name === 'none' ? '' : labelOf(me.levels, name));
const withReason = (label, path, args, main) => html`
  <${Action}
    main=${main}
    label=${label}
    asks="原因"
    run=${reason => act(path, { ...args, reason })}
  />
  ${' '}
`;

/**
 * Shows a list operation page by page, as a table or as drawn by `show`.
 * @template {ListOperation} O
 * @param {ListProps<O>} props
 */
const listCard = props => html`<${List} ...${props} />`;

/**
 * @template {ListOperation} O
 * @typedef {object} ListProps
 * @property {O} path
 * @property {Args<O>} [args]
 * @property {string} title
 * @property {string} [note]
 * @property {RowId<Item<O>>} [id]
 * @property {Columns<Item<O>>} [columns]
 * @property {(rows: Item<O>[]) => Content} [show]
 * @property {Content} [children]
 */

/** @param {ListProps<any>} props */
function List({ path, args, title, note, show, children, ...rest }) {
  const [trail, go] = useState('');
  return html`
    <${Card} title=${title} note=${note}>
      ${loaded(
        useData(path, { ...args, ...pageArgs(trail) }),
        ({ total: of, items: rows, next_cursor }) => html`
          ${show ? show(rows) : table({ label: title, rows, ...rest })}
          <${Pager} page=${{ total: of, next_cursor }} trail=${trail} go=${go} />
        `
      )}
      ${children}
    <//>
  `;
}

export const Unowned = () => html`
  ${listCard({
    path: 'household/unowned',
    id: 'household',
    title: '没有责任人的户',
    columns: {
      '地点': 'place',
      '户主': 'name',
      '户尾号': h => h.household.slice(-4),
      '等级': h => level(h.level),
      '预警': h => toCase(h.case),
      '代管人': h => (h.acting_name ? `${h.role} ${h.acting_name}` : '没有人'),
      '办理…':
        can('manage') &&
        (h =>
          h.household &&
          html`
            <${Action}
              main
              label="指定责任人"
              asks="姓名或手机号"
              run=${cadre => act('workbench/assign', { household: h.household, cadre })}
            />
          `),
    },
    children: html`
      ${
        can('resolve') &&
        html`
          <p>
            户数多，就在干部名单里写上“结对户主”或“结对户编号”，
            <a href="#upload">整张导入</a>
            。
          </p>
        `
      }
      <p><a href=${link('cases', { only: 'ownerless' })}>查看无人负责的预警</a></p>
    `,
  })}
  ${listCard({
    path: 'staff/list?unreachable=true',
    title: '手机号失效的人员',
    note: '短信连续送不到，请更正手机号',
    columns: {
      '姓名': 'name',
      '手机号': 'phone',
      '从哪天起': p => p.since.slice(0, 10),
      '失败次数': 'failures',
      '在办的预警…': p => p.cases.map(toCase),
      '办理':
        can('resolve') && (p => html`<a href=${link('staff', { text: p.name })}>更正手机号</a>`),
    },
  })}
`;

// ---- storms and silences ----

// A silence can be added only after its preview. Any change of the form removes the button again.
function NewSilence({ places }) {
  const [form, setForm] = useState({ area: me.places[0].name, until: me.today });
  const [seen, setSeen] = useState({});
  const set = key => value => setForm({ ...form, [key]: value });
  const preview = seen.form === form && seen.preview;
  const add = reason => act('silence/add', { reason, ...form }).finally(() => setSeen({}));
  return html`
    <${Card} title="新增静默" note="预警照常记录，只是先不发短信；${me.levels[0].label}不能静默">
      <div class="row">
        <${Choice} label="地点" options=${places} value=${form.area} set=${set('area')} />
        <${Choice}
          label="原因"
          any="全部"
          options=${me.rules}
          value=${form.rule}
          set=${set('rule')}
        />
        <${Choice}
          label="到哪一级"
          any="各户现在的等级"
          options=${me.levels.slice(1)}
          value=${form.level}
          set=${set('level')}
        />
        <label>
          到哪天${' '}
          <input
            type="date"
            min=${me.today}
            value=${form.until}
            onInput=${e => set('until')(e.target.value)}
          />
        </label>
        <${Action}
          main=${!can('resolve') && !preview}
          label="预览影响范围"
          run=${async () => setSeen({ form, preview: await get('silence/preview', form) })}
        />
      </div>
      ${
        preview &&
        (preview.refused
          ? html`<p role="alert" class="bad">${preview.refused}</p>`
          : html`
              <div class="row">
                涉及${preview.households}户，静默到${level(preview.level)}。
                <${Action} main label="确认静默" asks="原因" run=${add} />
              </div>
              ${table({
                label: '涉及的户',
                rows: preview.list.slice(0, 20),
                columns: {
                  '地点': 'place',
                  '户尾号': h => h.household.slice(-4),
                  '等级': h => level(h.level),
                  '会不会静默': h => (h.silenced ? '会' : '不会，等级更高'),
                },
              })}
            `)
      }
    <//>
  `;
}

const states = {
  held: '暂缓发送',
  released: '已放行',
  discarded: '已作废',
  over: '已过去',
  active: '静默中',
  ended: '已结束',
  expired: '已到期',
};
const endsSoon = s => s.state === 'active' && Date.parse(s.until) - Date.parse(me.today) <= 86400e3;

// Shows what a discard would do before it offers the button.
function DiscardPreview({ storm, close }) {
  const total = key => storm.levels.reduce((n, l) => n + l[key], 0);
  const discards = storm.held - total('stay');
  const discard = reason => act('storm/discard', { storm: storm.storm, reason }).finally(close);
  return html`
    <div role="group" aria-label="作废预览">
      <h3>作废“${storm.label}”会怎样</h3>
      ${table({
        label: '按等级',
        rows: storm.levels,
        none: '暂缓的是任务，不是预警。',
        columns: {
          '等级': l => level(l.level) || '已无等级',
          '暂缓': 'held',
          '作废': 'discard',
          '不作废，继续暂缓': 'stay',
        },
      })}
      ${
        total('stay') > 0 &&
        html`<p>等级高、原因还在的${total('stay')}户不能作废。情况属实，请放行。</p>`
      }
      <p>
        是导错了文件？到
        <a href="#upload">导入表格</a>
        页撤回那份文件，由它引起的预警全部撤销。是写错了数字？改回来就行。
      </p>
      <div class="row">
        <${Action}
          main
          label="作废这${discards}户"
          disabled=${discards === 0}
          asks="原因"
          run=${discard}
        />
        <button onClick=${close}>取消</button>
        <span class="dim">作废以后可以撤回。</span>
      </div>
    </div>
  `;
}

function Storms({ rows }) {
  const [chosen, choose] = useState(0);
  const previewed = rows.find(s => s.storm === chosen && s.state === 'held');
  const highest = me.levels[0];
  return html`
    ${table({
      label: '激增',
      id: 'storm',
      rows,
      columns: {
        '始于': s => minute(s.at),
        '规则…': 'label',
        '状态…': s => `${states[s.state]}${s.discarded > 0 ? `，作废了${s.discarded}户` : ''}`,
        '暂缓': s =>
          s.state === 'held'
            ? html`<a href=${link('cases', { storm: s.storm })}>${s.held}户，看名单</a>`
            : `${s.held}户`,
        [`其中${highest.label}…`]: s =>
          s.state !== 'held' || s.red === 0
            ? `${s.red}户`
            : html`
                <a href=${link('cases', { storm: s.storm, level: highest.name })}>
                  <b class="bad">${s.red}户</b>
                </a>
                ，${minute(s.review).slice(5)}起分批放出
              `,
        '平常一天': s => `${s.usual}户`,
        '办理…': s => html`
          ${s.by} ${s.reason}
          ${
            s.state === 'held' &&
            html`
              ${withReason('放行', 'storm/release', { storm: s.storm }, true)}
              <button onClick=${() => choose(s.storm)}>作废</button>
            `
          }
          ${s.discarded > 0 && withReason('撤回作废', 'storm/undo', { storm: s.storm })}
        `,
      },
    })}
    ${previewed && html`<${DiscardPreview} storm=${previewed} close=${() => choose(0)} />`}
  `;
}

export const Quiet = ({ places }) => html`
  ${
    can('resolve') &&
    listCard({
      path: 'storm/list',
      title: '预警激增',
      note: '数量远超平常的预警暂缓发送，核对属实后放行',
      show: rows => html`<${Storms} rows=${rows} />`,
    })
  }
  ${listCard({
    path: 'silence/list',
    id: 'silence',
    title: '静默',
    columns: {
      '地点': s => s.place || (s.household ? `户尾号${s.household.slice(-4)}` : '全县'),
      '规则': s => labelOf(me.rules, s.rule) || '全部',
      '到哪天': s => html` ${s.until} ${endsSoon(s) && html`<b class="bad">快到期了</b>`} `,
      '静默条数': 'silenced',
      '经办人': 'by',
      '原因…': 'reason',
      '办理…': s =>
        s.state === 'active'
          ? withReason('提前结束', 'silence/expire', { silence: s.silence })
          : states[s.state],
    },
  })}
  <${NewSilence} places=${places} />
`;

// ---- identity mismatches and pending events ----

/**
 * Shows one mismatch at a time. The keys 1, 2 and 3 work while the card has the focus; 1 only if
 * there is a single candidate.
 * @param {{rows: Item<'match/list'>[]}} props
 */
function Mismatch({ rows }) {
  const [turn, setTurn] = useState(0);
  const m = rows[turn % rows.length];
  if (!m) return html`<p class="dim">没有待核对的人员。</p>`;
  const problem = m.kind.name === 'differs' || !m.idno_status ? m.kind : m.idno_status;
  const reported = { name: m.name, birth_year: m.birth_year, last_four: m.last_four };
  /** @type {Partial<Schema<'MatchCandidate'>>[]} */
  const persons = [reported, ...m.candidates];
  /** @type {(value?: string | number, isSame?: boolean) => Content} */
  const marked = (value, isSame) => isSame === false ? html`<b class="bad">${value}（不一样）</b>` : value;
  /** @param {KeyboardEvent & {target: Element, currentTarget: Element}} e */
  const press = e => {
    const buttons =
      /^[123]$/.test(e.key) && e.target.tagName !== 'INPUT'
        ? e.currentTarget.querySelectorAll(`[data-key="${e.key}"] > button`)
        : [];
    if (buttons.length === 1 && buttons[0] instanceof HTMLElement) buttons[0].click();
  };
  return html`
    <div role="group" tabindex="0" aria-label="是不是同一个人" onKeyUp=${press}>
      <div key=${m.id}>
        <p>
          第${(turn % rows.length) + 1}个，共${rows.length}个：
          <b>${problem.label}</b>
          。${m.event_count}条数据已等待${m.waiting_days || 0}天${
            m.serious_count > 0 &&
            html`
              ，
              <b class="bad">其中${m.serious_count}条可能是${me.levels[0].label}</b>
            `
          }。
        </p>
        ${table({
          label: '报来的和登记的',
          rows: persons,
          columns: {
            '来自': p => (p === reported ? '部门报送' : '名册登记'),
            '姓名': p => marked(p.name, p.has_same_name),
            '出生年': p => marked(p.birth_year, p.has_same_birth),
            '地点': p => p === reported ? m.reported_area : marked(p.area && p.area.full_name, p.has_same_area),
            '证件尾号': 'last_four',
            '是他吗': ({ person }) => person &&
              html`
                <span data-key="1">
                  <${Action}
                    main
                    label="就是他"
                    run=${() => act('match/accept', { match: m.id, person })}
                  />
                </span>
              `,
          },
        })}
        <div class="row">
          <div data-key="2">${withReason('都不是', 'match/decline', { match: m.id })}</div>
          <span data-key="3"><button onClick=${() => setTurn(turn + 1)}>过后再看</button></span>
        </div>
      </div>
    </div>
  `;
}

export const Mismatches = () => html`
  ${listCard({ path: 'match/list', title: '身份待核对', note: '点一下表格，就能按键：1 就是他，2 都不是，3 过后再看', show: rows => html`<${Mismatch} rows=${rows} />` })}
  ${listCard({
    path: 'event/pending',
    id: 'id',
    title: '名册里查不到的数据',
    note: '名册补登这户、这个人以后自动入库',
    columns: {
      '事项': p => p.event_type.label,
      '已等待': p => `${p.waiting_days}天`,
      '对象…': p =>
        p.is_doubtful
          ? '身份待核对'
          : (p.waits_for || '')
              .replace('household/', '户编号 ')
              .replace('person/', '人员编号 ')
              .replace(/^person-idno.*~/, '证件尾号 '),
      '情况…': p => p.refusal || (p.is_serious && html`<b class="bad">可能是${me.levels[0].label}</b>`),
      '办理…': p => withReason('不再等', 'event/drop-pending', { ids: [p.id] }),
    },
  })}
`;

// ---- feeds and messages ----

/** @param {string} feed */
const saveRefused = feed => () =>
  download(`${feed}没收下的-${me.today}`, 'event/rejected', { feed }).then(() => '');

export const Feeds = () => html`
  ${listCard({
    path: 'warning/list',
    id: 'warning',
    title: '待核对的预警信号',
    note: '系统认不出灾种，或者找不到它要更新、解除的那条预警，所以没有照它办。请人工核对',
    columns: {
      '时间': w => minute(w.at),
      '发自': 'feed',
      '地点': 'place',
      '内容…': 'text',
      '情况…': w => w.display.why,
      '办理…': w => withReason('核对过了', 'warning/close', { warning: w.warning }, true),
    },
  })}
  ${listCard({
    path: 'feed/list',
    title: '各部门报送情况',
    columns: {
      '部门': 'feed',
      '报送周期（天）': 'period_days',
      '最近报送': f => f.heard_on || '还没有',
      '最近一批条数': f => (f.closed_on ? `${f.arrived_count}/${f.declared_count}` : '-'),
      '等待数据的预警': 'held_count',
      '情况…': f =>
        f.is_stale || f.troubles.length > 0 ? html`<span class="bad">${f.troubles.map(t => t.text).join('；') || '过期'}</span>` : '正常',
      '没收下的和原因': f => html`<${Action} label="导出" run=${saveRefused(f.feed)} />`,
    },
    children: html`
      <div class="row">
        <a class="main" href="#upload">导入部门的表格</a>
        <${Action} label="导出全部没收下的" run=${saveRefused('')} />
      </div>
    `,
  })}
`;

const whys = {
  unclear: '无法识别',
  refused: '未受理',
  other_family: '可能说的是别的户',
  lead: '上报别的户，未确认',
  stranger: '陌生号码',
  help: '求助，请回电话',
};

// The clerk picks from search results, because namesakes are common and nobody knows ids by heart.
function PlaceReply({ reply, close }) {
  const [found, setFound] = useState();
  const search = e => {
    e.preventDefault();
    get('workbench/search', { text: e.target.search.value }).then(setFound, error =>
      notify(error.message, error)
    );
  };
  const place = household => reason =>
    act('reply/assign', { reply: reply.reply, household, reason });
  return html`
    <div role="group" aria-label="记到一户">
      <h3>“${reply.text}”说的是哪一户</h3>
      <form class="row" onSubmit=${search}>
        <label>
          户主全名或户号后四位${' '}
          <input name="search" required maxlength="60" />
        </label>
        <button class="main">查找</button>
        <button type="button" onClick=${close}>取消</button>
      </form>
      ${
        found &&
        table({
          label: '找到的户',
          id: 'household',
          rows: found.rows,
          none: '名册里没有找到。请写户主的全名，或户号的后四位。',
          columns: {
            '地点': 'place',
            '户主': 'name',
            '户尾号': h => h.household.slice(-4),
            '人口': 'persons',
            '责任人': 'owner',
            '预警编号': h => toCase(h.case),
            '办理…': h =>
              html`<${Action} label="就是这户" asks="怎么查明的" run=${place(h.household)} />`,
          },
        })
      }
      ${
        found &&
        found.of > found.rows.length &&
        html`<p>共${found.of}户，只列出前${found.rows.length}户。请写完整的户号。</p>`
      }
      <p class="dim">
        干部反映别的户的，记成干部排查线索；其余记成这户的自主申报。记上以后照规则发出预警，或并入在办的预警。
      </p>
    </div>
  `;
}

function Replies({ rows }) {
  const [chosen, choose] = useState(0);
  const placing = rows.find(r => r.reply === chosen);
  return placing
    ? html`<${PlaceReply} reply=${placing} close=${() => choose(0)} />`
    : table({
        label: '待处理的来信',
        id: 'reply',
        rows,
        columns: {
          '时间': r => minute(r.at),
          '发信人': r => html`
            ${r.name}${' '}
            <${Phone} number=${r.phone} />
          `,
          '类别': r => whys[r.why],
          '内容…': 'text',
          '办理…': r => html`
            <button class="main" onClick=${() => choose(r.reply)}>记到一户</button>
            ${' '}${withReason('办完了', 'reply/close', { reply: r.reply })}
          `,
        },
      });
}

export const Messages = () => html`
  ${listCard({ path: 'reply/list', title: '待处理的来信', note: '说某一户有困难的，点“记到一户”；“办完了”只是移出列表，不会发出预警', show: rows => html`<${Replies} rows=${rows} />` })}
  ${listCard({
    path: 'message/dead',
    id: 'id',
    title: '未送达的短信',
    note: '哪个渠道都试过了；急事请先打电话，完整的号码在“人员”一页',
    columns: {
      '时间': m => minute(m.made),
      '收信人': m => (m.phone ? `${m.name} ${m.phone}` : '工作群'),
      '预警…': m => m.cases.map(toCase),
      '处理人': 'owner_name',
      '办理…': m => [
        withReason('重发', 'message/retry', { message: m.id }),
        withReason('不发了', 'message/drop', { message: m.id }),
      ],
    },
  })}
`;
