// cases.js - the page 预警列表: the search, the filters, and commands for all ticked cases.
import { html, useState } from './view.js';
import { can, download, me, query, submit, useData, useSearchText } from './data.js';
import {
  Action,
  Card,
  Chips,
  Choice,
  Pager,
  caseLevel,
  loaded,
  options,
  pageArgs,
  table,
} from './components.js';
import { Distribution } from './distribution.js';
import { WEEK_FIGURES, monthDay } from './format.js';
import {
  actOn,
  assign,
  canRemind,
  deadlineOf,
  handlerOf,
  printPath,
  progressOf,
  subjectOf,
} from './handling.js';
import { HeldStorms, SendingLimits, WITHDRAWAL_DAYS } from './storms.js';

/** @typedef {Schema<'ListedCase'>} ListedCase */

/** @param {{cases: ListedCase[]}} props */
const ManageButtons = ({ cases }) =>
  can('manage') &&
  html`
    <${Action}
      main=${cases.length > 0}
      label="催办"
      disabled=${!cases.some(canRemind)}
      run=${() => actOn(cases, { act: 'remind' })}
    />
    <${Action}
      label="转交"
      disabled=${cases.length === 0}
      asks="新责任人的姓名或手机号"
      run=${cadre => assign(cases, cadre)}
    />
  `;

/**
 * Picks the API's filters from the page's parameters.
 * @param {PageProps['at']} at
 */
const filtersOf = ({
  search,
  area,
  level,
  stage,
  rule,
  role,
  only,
  storm,
  withdrawable,
  retracted,
  week,
  figure,
  sort,
}) => ({
  search,
  area,
  level,
  stage,
  cause: rule,
  role,
  only,
  withdrawable,
  retracted,
  storm,
  week,
  figure,
  sort: sort || (only === 'held' || storm ? 'rank' : undefined),
});

/** @param {{filter: PageProps['at'], go: PageProps['go']}} props */
function CaseRows({ filter, go }) {
  const [ticked, setTicked] = useState(/** @type {Record<number, boolean>} */ ({}));
  const canTick = !filter.withdrawable; // a withdrawal takes the whole list
  /** @type {(cases: ListedCase[], is: boolean) => void} */
  const tick = (cases, is) =>
    setTicked({ ...ticked, ...Object.fromEntries(cases.map(c => [c.case, is])) });
  /** @param {ListedCase} c */
  const box = c => html`
    <label class="tick">
      <input
        type="checkbox"
        aria-label="选${c.case}"
        checked=${!!ticked[c.case]}
        onChange=${e => tick([c], e.target.checked)}
      />
    </label>
  `;
  return loaded(
    useData('case/list', { ...filtersOf(filter), ...pageArgs(filter.trail) }),
    ({ total: of, items: cases, next_cursor }) => {
      const chosen = cases.filter(c => canTick && ticked[c.case]);
      const fresh = chosen.filter(c => c.is_new); // as the answer to a question, "acknowledged" would mean "cannot say"
      return html`
        <div class="row">
          <span class="dim">共${of}条${chosen.length > 0 && `，已选${chosen.length}条`}</span>
          ${
            of > 0 &&
            canTick &&
            html`
              <label>
                <input
                  type="checkbox"
                  checked=${chosen.length === cases.length}
                  onChange=${e => tick(cases, e.target.checked)}
                />
                ${' '}全选本页
              </label>
              <${ManageButtons} cases=${chosen} />
              <${Action}
                main=${fresh.length > 0 && !can('manage')}
                label="签收"
                disabled=${fresh.length === 0}
                run=${() => actOn(fresh, { act: 'acknowledged' })}
              />
              <a class="i-print button" href=${printPath('all', chosen.length > 0 ? chosen : cases)}
                >${chosen.length > 0 ? '打印所选' : '打印所列'}</a
              >
            `
          }
          <a class="button last" href="/forms?${query({ forms: 'all', area: filter.area })}"
            >抽查打印</a
          >
          ${can('export') && html`<${Action} label="导出" run=${() => save(filter)} />`}
        </div>
        ${table({
          label: '预警',
          id: 'case',
          rows: cases,
          none: '没有符合条件的预警。',
          columns: {
            '选': canTick && box,
            '编号': c => html`<a href="#case/${c.case}">${c.case}</a>`,
            '等级': caseLevel,
            '农户…': subjectOf,
            '风险原因…': c => c.cause || '原因已消除',
            '承办人': c => handlerOf(c) || html`<b class="bad">没有</b>`,
            '状态': c => [
              progressOf(c),
              c.delay && html`<small class="below">${c.delay.label}</small>`,
            ],
            '时限': deadlineOf,
          },
        })}
        <${Pager}
          page=${{ total: of, next_cursor }}
          trail=${filter.trail}
          go=${trail => go({ trail })}
        />
      `;
    }
  );
}

/** @param {PageProps['at']} filter */
async function save(filter) {
  await download(`预警-${me.name}-${me.today}`, 'case/list', filtersOf(filter));
  return '已导出，并记入审计记录。';
}

/**
 * Counts the cases that a wrong file or rule has left. Above their list, it offers to withdraw them,
 * or only those of the families in the import `retracted`, or those that the rule `cause` raised.
 * @param {{days?: string, retracted?: string, cause?: string, go: PageProps['go']}} props
 */
function Withdrawal({ days, retracted, cause, go }) {
  const { data } = useData('case/list', {
    withdrawable: days || WITHDRAWAL_DAYS,
    retracted,
    cause,
    limit: 1,
  });
  const count = data ? data.total : 0;
  if (!days)
    return (
      count > 0 &&
      html`
        <${Card}>
          <p>
            有${count}件个案，预警的原因已经不在，也还没有人核实。${' '}
            <a href="#cases?withdrawable=${WITHDRAWAL_DAYS}">导错了表或改错了规则，可以成批撤销</a>
          </p>
        <//>
      `
    );
  return html`
    <${Card} title="成批撤销个案" note="另一位县专干批准以后才撤销">
      <${Chips}
        labels=${{ 1: '昨天以来', 7: '近7天', 30: '近30天', 90: '近90天' }}
        value=${days}
        set=${withdrawable => go({ withdrawable })}
      />
      <p>下面的个案，预警的原因已经不在，也还没有人核实。有不该撤的，先答复那一件。</p>
      <p class="dim">
        ${retracted ? '只列撤回的那份文件涉及的户。' : html`只撤一份文件的，到<a href="#upload">导入表格</a>点它的“要核对的个案”。`}
      </p>
      <div class="row">
        <${Action}
          main
          label="提请撤销${retracted ? '这份文件的' : cause ? '这个原因的' : '全县这'}${count}件"
          disabled=${count === 0}
          asks="原因"
          run=${reason => submit('case/withdraw', { days: Number(days), retracted, cause, reason })}
        />
        <a href="#cases">看全部</a>
      </div>
    <//>
  `;
}

/** @param {PageProps} props */
export function Cases({ at, go, map }) {
  const [search, setSearch] = useSearchText();
  const filter = { ...at, search };
  /** @type {[key: string, label: string, any: string, options: Labelled[]][]} */
  const filters = [
    ['level', '等级', '全部', me.levels],
    ['rule', '原因', '全部', me.rules],
    ['role', '承办人', '全部', me.roles],
    [
      'only',
      '范围',
      '不限',
      options({
        approval: '待我审批',
        mine: '我负责的',
        unverified: '未核查',
        unacknowledged: '红色尚未确认',
        waiting: '红色待核实、困难户待帮扶',
        late: '已逾期',
        ownerless: '无人负责',
        held: '等待发送',
      }),
    ],
    ['sort', '顺序', '新的在前', options({ urgent: '最急的在前' })],
  ];
  const [isFolded, setFolded] = useState(true); // only narrow screens fold the filters
  const chosenCount = filters.filter(([key]) => at[key]).length;
  /** @type {PageProps['go']} */
  const change = changes => {
    go(changes);
    setSearch(search); // each entry of the browser's history has its own search text
  };
  /** @param {string} text */
  const find = text => {
    go({});
    setSearch(text);
  };
  const stages = Object.fromEntries(me.stages.map(s => [s.name, s.label]));
  return html`
    ${can('resolve') && html`<${HeldStorms} />`}
    ${can('resolve') && html`<${Withdrawal} days=${at.withdrawable} retracted=${at.retracted} cause=${at.rule} go=${change} />`}
    ${loaded(map, ({ area_totals }) => html`<${Distribution} areas=${area_totals} at=${at} go=${change} />`)}
    <${Card}>
      <form
        class="row"
        role="search"
        onSubmit=${e => {
          e.preventDefault();
          find(e.target.wanted.value.trim());
        }}
      >
        <label>
          姓名、电话或编号${' '}
          <input
            key=${search}
            name="wanted"
            type="search"
            maxlength="60"
            autocomplete="off"
            defaultValue=${search}
          />
        </label>
        <button>查找</button>
        ${search && html`<button type="button" onClick=${() => find('')}>看全部</button>`}
      </form>
      <${Chips}
        labels=${{ '': search || at.week ? '各阶段' : '在办', ...stages }}
        value=${at.stage || ''}
        set=${stage => change({ stage })}
      />
      ${at.storm && html`<p>只列出这次激增中等待发送的。<a href="#cases">看全部</a></p>`}
      ${
        at.week &&
        html`<p>
          只列出${monthDay(at.week)}起的一周里${WEEK_FIGURES[at.figure || 'alerts']}的。<a
            href="#cases"
            >看全部</a
          >
        </p>`
      }
      <div class="filters query unprinted">
        <button
          class="i-search"
          aria-expanded=${isFolded ? 'false' : 'true'}
          onClick=${() => setFolded(!isFolded)}
        >
          ${isFolded ? '展开' : '收起'}筛选${chosenCount > 0 && `（${chosenCount}项）`}
        </button>
        ${filters.map(
          ([key, label, any, options]) => html`
            <${Choice}
              ...${{ label, any, options }}
              value=${at[key]}
              set=${value => change({ [key]: value })}
            />
          `
        )}
      </div>
      <${CaseRows} filter=${filter} go=${change} />
    <//>
    ${can('resolve') && html`<${SendingLimits} />`}
  `;
}
