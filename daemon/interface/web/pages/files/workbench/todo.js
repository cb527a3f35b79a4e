// todo.js - the first page: the overview, and below it one list of everything that waits for this
// user, most urgent first.
//
// The list joins several queues. A queue's count is the total of the query that lists its rows, so
// the two cannot differ.
import { html, useEffect } from './view.js';
import { act, can, link, me, useData } from './data.js';
import {
  Action,
  Card,
  Chips,
  Choice,
  Pager,
  Phone,
  caseLevel,
  loaded,
  options,
  pageArgs,
  table,
  toHousehold,
} from './components.js';
import { minute, monthDay, placeName, weekday } from './format.js';
import {
  actOn,
  assign,
  canRemind,
  deadlineOf,
  handlerOf,
  progressOf,
  subjectOf,
} from './handling.js';
import { outermost, sum } from './map.js';
import { Overview } from './overview.js';
import { reviewRow, workPages } from './reviews.js';

/**
 * @typedef {object} Row
 * @property {string} key
 * @property {string} [label] the name of its kind, by default that of its queue
 * @property {Content} [place]
 * @property {Content} what
 * @property {Content} [when]
 * @property {Content} [action]
 */

/**
 * @typedef {object} Queue
 * @property {string} name
 * @property {string} label
 * @property {number} count
 * @property {Row[]} rows
 * @property {boolean} [isSummary] its rows are not the things that it counts, but stand for them
 * @property {string} [href] the page that lists it, if this page does not
 * @property {Loading<{total?: number, next_cursor?: string}>} [source]
 * @property {Loading<unknown>[]} [otherSources]
 * @property {Content} [hint] is shown while the queue is chosen
 */

// The rows that the joined list has of each queue.
const ROWS_SHOWN = 5;

// The kinds of review item that stand for a list on another page.
const SUMMARISED = [
  'application',
  'unconfirmed_application',
  'upload',
  'refused_row',
  'rejected_event',
  'match',
  'pending',
];

// The kinds of review item that share a queue with the approvals of cases.
const SECOND_PERSON = ['withdrawal', 'tuning', 'change'];

// ---- rows ----

/** @param {number[]} numbers */
const toCases = (numbers = []) => numbers.map(n => html`${' '}<a href="#case/${n}">预警${n}</a>`);

/** @param {(cadre: string) => Promise<string>} run */
const assignButton = run =>
  can('manage') && html`<${Action} label="指定责任人" asks="姓名或手机号" run=${run} />`;

/** @type {(c: Item<'case/list'>) => Row} */
const caseRow = c => ({
  key: `case ${c.case}`,
  place: subjectOf(c),
  what: html`
    ${caseLevel(c)} ${c.cause || '原因已消除'}
    <small class="below">编号${c.case} · ${handlerOf(c) || '无人负责'} · ${progressOf(c)}</small>
  `,
  when: deadlineOf(c),
  action: html`
    <a class="main" href="#case/${c.case}">去办理</a>
    ${!c.owner && assignButton(cadre => assign([c], cadre))}
    ${c.owner && c.is_late && can('manage') && canRemind(c) && html`<${Action} label="催办" run=${() => actOn([c], { act: 'remind' })} />`}
  `,
});

/** @type {(h: Item<'household/list'>) => Row} */
const unownedRow = h => ({
  key: `household ${h.household.id}`,
  place: html`${toHousehold(h)}<small class="below">${placeName(h)}</small>`,
  what: html`
    户尾号${h.household.tail}，${h.acting && h.role ? `暂由${h.role.label}${h.acting.name}管` : '眼下没有人管'}
    ${h.level && caseLevel({ level: h.level })}${toCases(h.case ? [h.case] : [])}
  `,
  action: assignButton(cadre => act('household/assign', { household: h.household.id, cadre })),
});

/** @type {(p: Item<'staff/list'>) => Row} */
const unreachableRow = p => ({
  key: `staff ${p.id}`,
  what: html`${p.name} ${p.phone}：短信连续${p.failure_count}次送不到${toCases(p.case_numbers)}`,
  when: p.unreachable_at && `${monthDay(p.unreachable_at)}起`,
  action:
    can('resolve') && html`<a class="main" href=${link('staff', { text: p.name })}>更正手机号</a>`,
});

/** @type {(m: Item<'message/dead'>) => Row} */
const deadLetterRow = m => ({
  key: `message ${m.id}`,
  what: html`
    发给${m.phone ? html`${m.cadre && m.cadre.name} <${Phone} number=${m.phone} />` : '工作群'}${toCases(m.case_numbers)}
    <small class="below"
      >哪个渠道都试过了，急事请先打电话${m.owner && `。处理人${m.owner.name}`}</small
    >
  `,
  when: `${monthDay(m.at)} ${minute(m.at).slice(11)}`,
  action: html`
    <${Action}
      main
      label="重发"
      asks="原因"
      run=${reason => act('message/retry', { message: m.id, reason })}
    />
    <${Action}
      label="不发了"
      asks="原因"
      run=${reason => act('message/drop', { message: m.id, reason })}
    />
  `,
});

/** @type {(what: string, href: string) => Row} */
const summaryRow = (what, href) => ({
  key: href + what,
  what,
  action: html`<a class="main" href=${href}>去办理</a>`,
});

// ---- queues ----

/**
 * Loads the first rows of a queue, or a whole page of the chosen one.
 * @template {ListOperation} O
 * @param {PageProps['at']} at
 * @param {{name: string, label: string, operation: O | false, args?: Args<O>,
 *   row: (item: Item<O>) => Row, hint?: Content}} queue
 * @returns {Queue}
 */
function useQueue(at, { operation, args, row, ...queue }) {
  const paging = at.kind === queue.name ? pageArgs(at.trail) : { limit: ROWS_SHOWN };
  const source = /** @type {Loading<{items: Item<O>[], total: number}>} */ (
    useData(operation, { ...args, ...paging })
  );
  if (!operation) return { ...queue, count: 0, rows: [] };
  const { items = [], total = 0 } = source.data || {};
  return { ...queue, count: total, rows: items.map(row), source };
}

/** @type {(at: PageProps['at'], name: string, label: string, filter: {only: string, level?: string}) => Queue} */
const useCases = (at, name, label, filter) =>
  useQueue(at, {
    name,
    label,
    operation: 'case/list',
    args: { ...filter, sort: 'urgent' },
    row: caseRow,
    hint: html`<a href=${link('cases', { ...filter, sort: 'urgent' })}
      >到预警列表里成批办理、打印</a
    >`,
  });

/**
 * Loads the one queue of all that this user has to approve or check as the second person. Its
 * pages are those of the cases, and the first has all review items too.
 * @param {PageProps['at']} at
 * @param {Schema<'ReviewTotal'>[]} totals
 * @returns {Queue}
 */
function useApprovals(at, totals) {
  const cases = useCases(at, 'approval', '待我审批', { only: 'approval' });
  const isChosen = at.kind === cases.name;
  const lists = SECOND_PERSON.map(kind => {
    const isWanted = totals.some(t => t.kind.name === kind);
    const limit = isChosen ? 1000 : ROWS_SHOWN;
    const source = useData(isWanted && 'review/list', { mine: true, kind, limit });
    return isWanted ? [source] : [];
  }).flat();
  const pages = lists.flatMap(list => list.data || []);
  const items = isChosen && at.trail ? [] : pages.flatMap(page => page.items);
  /** @param {boolean} isProposal */
  const rowsOf = isProposal =>
    items
      .filter(item => item.is_proposal === isProposal)
      .map(item => ({ ...reviewRow(item), label: item.kind.label }));
  return {
    ...cases,
    label: '待我审批、核对',
    count: pages.reduce((count, page) => count + page.total, cases.count),
    rows: [
      ...rowsOf(true),
      ...cases.rows.map(row => ({ ...row, label: cases.label })),
      ...rowsOf(false),
    ],
    hint: cases.count > 0 && cases.hint,
    otherSources: lists,
  };
}

/**
 * Counts the households without a cadre. Listing them is slow, so that waits until they are chosen.
 * @param {PageProps['at']} at
 * @param {number} count
 * @returns {Queue}
 */
function useUnowned(at, count) {
  const name = 'unowned_household';
  const queue = useQueue(at, {
    name,
    label: '农户没有责任人',
    operation: at.kind === name && 'household/list',
    args: { unowned: true },
    row: unownedRow,
    hint:
      can('resolve') &&
      html`户数多，就在干部名单里写上“结对户主”或“结对户编号”，<a href="#upload">整张导入</a>。`,
  });
  return at.kind === name
    ? queue
    : {
        ...queue,
        count,
        rows: [summaryRow(`${count}户要指定帮扶责任人`, hrefOf(queue))],
        isSummary: true,
      };
}

/**
 * Returns a queue for each kind of review item that waits. The server leaves out those that are not
 * for this user.
 * @param {PageProps['at']} at
 * @param {Schema<'ReviewTotal'>[]} totals
 * @param {Loading<Result<'review/list'>>} source has only the chosen kind, if there is one
 * @returns {(Queue & {isPressing: boolean})[]}
 */
const reviewQueues = (at, totals, source) =>
  totals.map(({ kind: { name, label }, count, entry_count, is_urgent, is_proposal }) => {
    const { items = [], total = 0 } = source.data || {};
    const own = items.filter(item => item.kind.name === name);
    const queue = { name, label, isPressing: is_urgent || is_proposal, source };
    if (SUMMARISED.includes(name)) {
      const what = entry_count === 1 && own.length === 1 ? own[0].summary : `共${count}件`;
      const href = workPages[name];
      return { ...queue, count, href, rows: [summaryRow(what, href)], isSummary: true };
    }
    const isListed = at.kind === name && !source.isLoading;
    return {
      ...queue,
      count: isListed ? total : entry_count,
      rows: own.map(item => reviewRow(item)),
    };
  });

/**
 * Loads all queues, the most urgent first.
 * @param {PageProps['at']} at
 * @param {Partial<Result<'workbench/map'>>} totals
 * @returns {Queue[]}
 */
function useQueues(at, { review_totals = [], area_totals = [] }) {
  const { name: level, label: red } = me.levels[0];
  const first = [
    useCases(at, 'red', `${red}预警待核查`, { only: 'unverified', level }),
    useCases(at, 'late', '逾期未办', { only: 'late' }),
    useApprovals(at, review_totals),
  ];
  const second = [
    useCases(at, 'unowned_case', '预警无人负责', { only: 'ownerless' }),
    useCases(at, 'mine', '我负责的预警', { only: 'mine' }),
    useQueue(at, {
      name: 'dead_letter',
      label: '短信未送达',
      operation: can('resolve') && 'message/dead',
      row: deadLetterRow,
    }),
    useQueue(at, {
      name: 'bad_phone',
      label: '号码失效',
      operation: 'staff/list',
      args: { unreachable: true },
      row: unreachableRow,
    }),
    useQueue(at, {
      name: 'returned',
      label: '提交的没有生效',
      operation: 'review/list',
      args: { returned: true },
      row: item => reviewRow(item, true),
      hint: '仍需办理的，请重新提交。一周以后不再列出。',
    }),
    useUnowned(at, sum(outermost(area_totals), 'ownerless_count')),
  ];
  // Some kinds of review item are in one of those queues, or only remind people of it.
  const covered = [...SECOND_PERSON, ...second.map(queue => queue.name)];
  const others = review_totals.filter(t => !covered.includes(t.kind.name));
  const kind = others.some(t => t.kind.name === at.kind) && at.kind;
  const list = useData('review/list', { mine: true, kind, ...pageArgs(kind ? at.trail : '') });
  const reviews = reviewQueues(at, others, list);
  return [
    ...reviews.filter(queue => queue.name === 'emergency'),
    ...first,
    ...reviews.filter(queue => queue.isPressing && queue.name !== 'emergency'),
    ...second,
    ...reviews.filter(queue => !queue.isPressing),
  ];
}

/** @type {(tasks?: Result<'task/list'>) => Queue} */
const taskQueue = tasks => ({
  name: 'tasks',
  label: '走访和任务',
  count: tasks ? tasks.total : 0,
  href: '#tasks',
  isSummary: true,
  rows: (tasks ? tasks.task_totals : []).map(t =>
    summaryRow(`${t.rule.label}：${t.count}户`, link('tasks', { rule: t.rule.name }))
  ),
});

/** @param {Queue} queue */
const hrefOf = queue => queue.href || link('todo', { kind: queue.name });

/**
 * Joins the first rows of all queues. A case that is in several appears only in the most urgent.
 * @param {Queue[]} queues
 */
function joined(queues) {
  const rows = queues.flatMap(queue => {
    const { name, label, count, isSummary } = queue;
    const shown = isSummary ? queue.rows : queue.rows.slice(0, ROWS_SHOWN);
    const rest = { key: name, what: html`<a href=${hrefOf(queue)}>看全部${count}件</a>` };
    return [...shown, ...(!isSummary && count > shown.length ? [rest] : [])].map(row => ({
      label,
      ...row,
    }));
  });
  return rows.filter((row, i) => rows.findIndex(other => other.key === row.key) === i);
}

// ---- the page ----

/** @type {(rows: Row[], none: string) => Content} */
const rowTable = (rows, none) =>
  table({
    label: '待办事项',
    id: 'key',
    rows,
    none,
    columns: {
      '事项': rows.some(row => row.label) && (row => html`<b>${row.label}</b>`),
      '农户或地点…': rows.some(row => row.place) && (row => row.place),
      '内容…': row => row.what,
      '时间': row => row.when,
      '办理…': row => row.action,
    },
  });

/** @param {Pick<PageProps, 'at' | 'go' | 'map'>} props */
function Waiting({ at, go, map }) {
  const queues = useQueues(at, map.data || {});
  // The visits take longest to plan, so the list does not wait for them. They are the work of
  // villages and townships, so the county's officers do not get them.
  const hasTasks = !can('resolve');
  const tasks = useData(hasTasks && 'task/list', { visits: true, limit: 1 }, { seconds: 300 });
  /** @type {Loading<unknown>[]} */
  const sources = [map, ...queues.flatMap(q => [q.source || [], q.otherSources || []].flat())];
  const waiting = [...queues, taskQueue(tasks.data)].filter(queue => queue.count > 0);
  const chosen = queues.find(queue => queue.name === at.kind);
  const labels = Object.fromEntries(waiting.map(q => [q.name, `${q.label} ${q.count}`]));
  /** @param {string} name */
  const choose = name => {
    location.hash = waiting.filter(queue => queue.name === name).map(hrefOf)[0] || 'todo';
  };
  return loaded(
    {
      ...[...sources, tasks].find(source => source.error),
      // A number that has not arrived must not read as "nothing waits".
      data:
        (sources.every(source => source.data) && (waiting.length > 0 || !hasTasks || tasks.data)) ||
        undefined,
      isLoading: sources.some(source => source.isLoading) || (hasTasks && tasks.isLoading),
    },
    () => html`
      <div role="group" aria-label="待办类别">
        ${waiting.length > 0 && html`<${Chips} labels=${{ '': '全部', ...labels }} value=${at.kind || ''} set=${choose} />`}
      </div>
      ${chosen && chosen.count > 0 && html`<p class="dim">共${chosen.count}件。${chosen.hint}</p>`}
      ${at.kind ? rowTable(chosen ? chosen.rows : [], '这一类没有等着办的事。') : rowTable(joined(waiting), '今天没有等您办理的事。')}
      ${
        chosen &&
        chosen.source &&
        chosen.source.data &&
        html`<${Pager} page=${chosen.source.data} trail=${at.trail} go=${trail => go({ trail })} />`
      }
    `
  );
}

/**
 * Lists the review items that anybody has to decide, and with the scope "all" also the ended ones.
 * @param {Pick<PageProps, 'at' | 'go'>} props
 */
function Reviews({ at: { kind, scope, trail }, go }) {
  const all = scope === 'all';
  return loaded(
    useData('review/list', { kind, all, sort: all ? 'new' : 'kind', ...pageArgs(trail) }),
    page => html`
      <p class="dim">
        共${page.total}件。${kind && html`<a href=${link('todo', { scope })}>看各类</a>`}
      </p>
      ${rowTable(
        page.items.map(item => ({ ...reviewRow(item, true), label: item.kind.label })),
        '没有这样的事。'
      )}
      <${Pager} page=${page} trail=${trail} go=${trail => go({ trail })} />
    `
  );
}

/**
 * Warns of the gateways that get no messages.
 * @param {{children?: Content}} props
 */
export function UnusedGateways({ children } = {}) {
  const { data = me } = useData('workbench/session');
  const names = data.unused_gateways || [];
  return (
    names.length > 0 &&
    html`
      <p class="doubts">
        “${names.join('”“')}”已经接好，但没有人用，收不到任何预警。是工作群的，请在岗位的“调整或轮换”里选上；是短信通道或别的系统的，请找管机器的人。${children}
      </p>
    `
  );
}

/** Asks for this year's income line, unless it has been entered since the user logged in. */
function OutdatedLine() {
  const { data = me } = useData('workbench/session', {}, { live: false });
  return (
    data.is_line_outdated &&
    html`
      <p class="card dim">
        收入监测线还是示例或往年的数。
        <a href="#tune">填今年的</a>
      </p>
    `
  );
}

/** Brings the list below the overview into view, if it begins in the lower half of the screen. */
function showWork() {
  const work = document.querySelector('.overview ~ .card');
  if (work && work.getBoundingClientRect().top > innerHeight / 2) work.scrollIntoView();
}

/** @param {PageProps} props */
export function Todo({ at, go, map }) {
  const overview = useData('report/overview');
  useEffect(() => {
    if (at.kind || at.scope) showWork();
  }, [at.kind, at.scope, overview.isLoading]);
  const scope = html`
    <${Choice}
      label="范围"
      any="等我办的，急的在前"
      options=${options({ waiting: '所有没办的申请和来信', all: '连同近一个月办过的' })}
      value=${at.scope}
      set=${scope => go({ scope, kind: '' })}
    />
  `;
  return html`
    <div class="start">
      <p>
        <b>${me.name}，您好</b>
        ${' '}${monthDay(me.today)} ${weekday(me.today, '星期')}
      </p>
      ${overview.data && !overview.error && html`<small>${minute(overview.data.at).slice(11)} 的数字，自动更新</small>`}
    </div>
    ${(me.unused_gateways || []).length > 0 && html`<${UnusedGateways}><a href="#staff">去选工作群</a><//>`}
    <${Overview} source=${overview} areas=${map.data && map.data.area_totals} />
    <${Card} title="要办的事" actions=${scope}>
      ${at.scope ? html`<${Reviews} ...${{ at, go }} />` : html`<${Waiting} ...${{ at, go, map }} />`}
    <//>
    ${me.is_line_outdated && can('tune') && html`<${OutdatedLine} />`}
    ${
      me.provisional_year &&
      html`
        <p class="card dim">
          ${me.provisional_year}年的放假安排还没有录入，办理时限暂按法定节假日计算。
          ${can('tune') && html`<a href="#settings?name=holidays.${me.provisional_year}">去录入</a>`}
        </p>
      `
    }
  `;
}
