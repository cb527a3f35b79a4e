// differences.js - the page 名单比对: one list of all the departments' data that needs a person.
import { html, useState } from './view.js';
import { act, can, download, link, me, useData } from './data.js';
import { Action, Card, Chips, Choice, Pager, loaded, pageArgs, toHousehold } from './components.js';
import { amount, isSamePlace, placeName } from './format.js';
import { NEEDS_DETAILS, problemTable, saveRejected, useRefused } from './refused.js';
import { AddHousehold } from './register.js';

/**
 * @typedef {import('./refused.js').Problem} Problem
 * @typedef {import('./refused.js').Problems} Problems
 * @typedef {{name?: string, idno?: string, reported_area?: string, is_doubtful?: boolean,
 *   is_large?: boolean}} Payer
 */

const ROWS_OF_EACH_KIND = 10; // while no kind is chosen

/**
 * Each kind has a label and a hint, the most urgent first. A kind that the to-do page counts has the
 * name of its review item.
 * @type {Record<string, [string, string]>}
 */
const KINDS = {
  large_bill: ['大额费用查无此人', '补登以后，费用自动记到他家。点“不再等”，会通报另一位专干。'],
  match: ['身份待核对', '同名同村的人很多，请核实以后再认定。认定以后，等着的数据马上生效。'],
  pending: ['名册里查不到', '自付多的在前。补登以后，这些数据自动记到他家。'],
  similar: ['名册里有相像的', '号码没有登记而姓名对得上，或者几个人登记了同一个号码。'],
  refused_row: [
    '没收下的行',
    '可以在这里改，也可以导出来改好再导入。一次导出一种表，就是排在最前面的那种。',
  ],
  rejected_event: ['没收下的部门数据', '这些是部门的系统发来的。请导出原因，退回部门重报。'],
  difference: [
    '同名册不一致',
    '哪一边改对了，这一行自己消失；名册上不详的不算。新名单上少了的人，要在“导入表格”里点过“这几份是全量名单”，才算不在名单上。',
  ],
};

/** @type {(text: Content, detail: Content) => Content} */
const above = (text, detail) => html`${text}<small class="below">${detail}</small>`;
const waited = (days = 0) => (days > 0 ? `已等待${days}天` : '刚收到');
/** @type {(label: string, run: (reason: string) => Promise<string>) => Content} */
const withReason = (label, run) => html`<${Action} label=${label} asks="原因" run=${run} />`;
/** @param {string} id */
const stopWaiting = id =>
  withReason('不再等', reason => act('event/drop-pending', { ids: [id], reason }));

// ---- the kinds of row ----

/** @type {(value: Content, isSame?: boolean) => Content} */
const marked = (value, isSame) =>
  value && [isSame === false ? html`<b class="bad">${value}（不一样）</b>` : value, ' '];

/** @type {(m: Item<'match/list'>, c: Schema<'MatchCandidate'>) => Content} */
const candidate = (m, c) => html`
  <div class="row">
    <span>
      名册里有：${marked(c.name, c.has_same_name)}
      ${marked(c.birth_year && `${c.birth_year}年生`, c.has_same_birth)}
      ${marked(placeName(c), c.has_same_area)}${c.last_four && `证件尾号${c.last_four}`}
    </span>
    <${Action}
      main
      label="就是他"
      run=${() => act('match/accept', { match: m.id, person: c.person })}
    />
  </div>
`;

/** @param {Item<'match/list'>} m */
const doubtOf = m => (m.kind.name === 'differs' || !m.idno_status ? m.kind : m.idno_status).label;

/**
 * Without `add`, the person has no events, or has a row among those that the register lacks.
 * @type {(m: Item<'match/list'>, add?: (payer: Payer) => void) => Problem}
 */
const mismatch = (m, add) => ({
  id: `match ${m.id}`,
  who: above(
    m.name || '不详',
    [
      m.birth_year && `${m.birth_year}年生`,
      m.reported_area,
      m.last_four && `证件尾号${m.last_four}`,
    ]
      .filter(Boolean)
      .join(' ')
  ),
  what: html`
    <div>
      ${doubtOf(m) + (m.event_count > 0 ? `，${m.event_count}条数据${waited(m.waiting_days)}` : '')}
      ${m.serious_count > 0 && html`<b class="bad">其中${m.serious_count}条可能是${me.levels[0].label}</b>`}
    </div>
    ${m.candidates.map(c => candidate(m, c))}
  `,
  actions: [
    withReason('都不是', reason => act('match/decline', { match: m.id, reason })),
    add && [
      html`<button onClick=${() => add({ ...m, is_doubtful: true })}>补登</button>`,
      stopWaiting(m.id),
    ],
  ],
});

/** @param {Item<'event/pending'>} p */
const numberOf = p =>
  p.idno
    ? `证件尾号${p.idno.slice(-4)}`
    : (p.waits_for || '')
        .replace('household/', '户编号 ')
        .replace('person/', '人员编号 ')
        .replace('area/', '区划代码 ')
        .replace(/^person-.*/, '');

/** @type {(p: Item<'event/pending'>, add: (payer: Payer) => void) => Problem} */
const stranger = (p, add) => ({
  id: `pending ${p.id}`,
  who: above(p.name || '不详', `${p.reported_area || ''} ${numberOf(p)}`),
  what: above(
    `${p.event_type.label}${p.event_count > 1 ? `等${p.event_count}条` : ''}${p.amount ? `，自付合计${amount(p.amount)}` : ''}，${waited(p.waiting_days)}`,
    p.refusal ||
      (p.is_large && html`<b class="bad">大额，必须核实</b>`) ||
      (p.is_serious && !p.amount && html`<b class="bad">可能是${me.levels[0].label}</b>`)
  ),
  actions: [
    p.subject.startsWith('person-') &&
      html`<button class="main" onClick=${() => add(p)}>补登</button>`,
    stopWaiting(p.id),
    p.is_doubtful &&
      p.state.name !== 'declined' &&
      html`<a href="#differences?kind=match">去认定</a>`,
  ],
});

/** @type {(d: Item<'feed/compare'>) => Problem} */
const difference = d => ({
  id: `difference ${d.id}`,
  who: above(
    html`${toHousehold(d)}${d.name && d.name !== d.household.name && `家的${d.name}`}`,
    placeName(d)
  ),
  what: html`
    <div>
      ${d.feed}：${d.label}，${d.listed_value || d.kind.label}${' '}<small>${d.listed_on}</small>
    </div>
    <div>名册上：${d.registered_value}${' '}<small>${d.registered_on}</small></div>
    ${d.fact_name === 'dibao' && html`<small class="below">低保不在“修改名册”里改，请向${d.feed}核实：名单有错，请他们重报；名册有错，在国家系统里改了再导入。</small>`}
  `,
  actions: withReason('核实过，不用改', reason =>
    act('feed/resolve', { feed: d.feed, ids: [d.id], household: d.household.id, reason }).then(
      () => '已记下，不再列出。'
    )
  ),
});

// ---- adding a person to the register ----

/**
 * Returns the code of the only area that a reported place names, with or without its township.
 * @param {MapArea[]} areas
 */
function codeOf(areas, place = '') {
  const names = new Map(areas.map(a => [a.code, a.name]));
  const found = areas.filter(
    ({ code, name, parent = '' }) =>
      place === code || isSamePlace(place, name) || isSamePlace(place, names.get(parent) + name)
  );
  return found.length === 1 ? found[0].code : undefined;
}

/**
 * Says what remains to be done after a person has been added.
 * @param {Payer} p
 */
function addedNotice(p) {
  if (p.is_doubtful) return '已补登。请再在“身份待核对”里点“就是他”。';
  return '已补登，这个身份证号下的数据都记到他家。';
}

/** @param {{p: Payer, map: PageProps['map'], close: () => void}} props */
const AddPayer = ({ p, map, close }) => html`
  <${Card} title=${`补登${p.name || ''}`} note=${p.reported_area}>
    <p class="dim">请先在“农户名册”里按姓名查一下。已经有他、只是号码不一样的，不要再建一户。</p>
    ${loaded(
      map,
      ({ area_totals: areas }) =>
        html` <${AddHousehold}
          initial=${{ name: p.name, idno: p.idno, area: codeOf(areas, p.reported_area) }}
          added=${async () => addedNotice(p)}
          close=${close}
        />`
    )}
  <//>
`;

// ---- the page ----

/**
 * @template Row
 * @param {Loading<{items: Row[], total: number, next_cursor?: string}>} list
 * @param {(row: Row) => Problem} describe
 * @returns {Loading<Problems>}
 */
const described = (list, describe) => ({
  ...list,
  data: list.data && { ...list.data, items: list.data.items.map(describe) },
});

/**
 * Shows the first rows of every kind, and links to the kinds that have more.
 * @param {[string, Loading<Problems>][]} lists
 */
function allKinds(lists) {
  const pages = lists.map(([name, { data = { items: [], total: 0 } }]) => ({ name, ...data }));
  const rows = pages.flatMap(({ name, items }) =>
    items.slice(0, ROWS_OF_EACH_KIND).map(row => ({ ...row, kind: KINDS[name][0] }))
  );
  const isKnown = lists.every(([, list]) => list.data);
  return html`
    ${lists.map(([, list]) => loaded(list, () => null))}
    ${(isKnown || rows.length > 0) && problemTable(rows, '没有要核对的。还没有导入的名单不在比对之内。')}
    <p class="row">
      ${pages
        .filter(page => page.total > ROWS_OF_EACH_KIND)
        .map(
          ({ name, total }) =>
            html`<a href=${link('differences', { kind: name })}
              >${KINDS[name][0]}：看全部${total}条</a
            >`
        )}
    </p>
  `;
}

/** @param {PageProps} props */
export function Differences({ at, go, map, places }) {
  const [payer, add] = useState(/** @type {Payer | undefined} */ (undefined));
  const kind = Object.keys(KINDS).includes(at.kind) ? at.kind : '';
  /** @type {Record<string, number>} */
  const counts = Object.fromEntries(
    (map.data ? map.data.review_totals : []).map(t => [t.kind.name, t.count])
  );
  /** @param {string} name */
  const page = name => pageArgs(kind === name ? at.trail : '');
  // Reading rejected inputs needs a fresh login and is audited, so it is not done in vain.
  /** @param {string} name */
  const isShown = name => (kind ? kind === name : counts[name] > 0);
  const isLarge = kind === 'large_bill';
  const area = kind === 'difference' && at.area;
  const pending = described(
    useData('event/pending', {
      people: true,
      sort: 'amount',
      large: isLarge,
      unknown: !isLarge,
      ...page(isLarge ? kind : 'pending'),
    }),
    p => stranger(p, add)
  );
  const rows = useRefused(
    isShown('refused_row') && can('details') && { rows: true, ...page('refused_row') }
  );
  const events = useRefused(
    isShown('rejected_event') && { events: true, ...page('rejected_event') }
  );
  /** @type {Record<string, Loading<Problems>>} */
  const lists = {
    large_bill: pending,
    match: described(useData('match/list', { doubtful: true, ...page('match') }), m =>
      mismatch(m, add)
    ),
    pending,
    similar: described(useData('match/list', { others: true, ...page('similar') }), m =>
      mismatch(m)
    ),
    refused_row: rows,
    rejected_event: events,
    difference: described(
      useData('feed/compare', { area, ...page('difference') }, { seconds: 600 }),
      difference
    ),
  };
  for (const name of ['similar', 'difference'])
    counts[name] = (lists[name].data || { total: 0 }).total;
  if (payer) return html`<${AddPayer} p=${payer} map=${map} close=${() => add(undefined)} />`;

  const isHidden = isShown('refused_row') && !can('details');
  /** @type {Record<string, boolean>} */
  const isListed = {
    large_bill: false, // each of them is also a row of `match` or `pending`
    refused_row: isShown('refused_row') && !isHidden,
    rejected_event: isShown('rejected_event'),
  };
  const chips = Object.keys(KINDS)
    .filter(name => name === kind || counts[name] > 0)
    .map(name => [name, `${KINDS[name][0]} ${counts[name] || 0}`]);
  const saveDifferences = () =>
    download(`名单比对-${me.name}-${me.today}`, 'feed/compare', { area }).then(
      () => '导出了，已记下是你导出的。'
    );
  /** @type {Record<string, Content>} */
  const tools = {
    refused_row: !isHidden && html`<${Action} label="导出没收下的行" run=${rows.saveRows} />`,
    rejected_event: html`
      <${Action} label="导出全部没收下的" run=${() => saveRejected({ events: true })} />
      ${events.data && events.data.items.length > 1 && withReason('这一页都不要了', events.dropAll)}
    `,
    difference: html`
      <${Choice}
        label="地点"
        any="全部"
        options=${places}
        value=${at.area}
        set=${area => go({ area })}
      />
      ${can('export') && html`<${Action} label="导出不一致的" run=${saveDifferences} />`}
    `,
  };
  return html`
    <${Card}>
      <${Chips}
        labels=${{ '': '全部', ...Object.fromEntries(chips) }}
        value=${kind}
        set=${kind => go({ kind, area: '' })}
      />
      ${kind && html`<div class="row">${tools[kind]}<span class="dim">${KINDS[kind][1]}</span></div>`}
      ${isHidden && html`<p>${NEEDS_DETAILS}</p>`}
      ${
        !kind
          ? allKinds(Object.entries(lists).filter(([name]) => isListed[name] !== false))
          : !isHidden &&
            loaded(
              lists[kind],
              found => html`
                ${problemTable(found.items, found.total > 0 ? '这一页办完了。' : '没有要核对的。')}
                <${Pager} page=${found} trail=${at.trail} go=${trail => go({ trail })} />
              `
            )
      }
    <//>
  `;
}
