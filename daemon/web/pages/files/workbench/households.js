// households.js - the roll with its search, one household, and the corrections that wait for
// approval.
import { html, useState } from './view.js';
import { act, can, download, me, post, useData, useSearchText } from './data.js';
import {
  Action,
  Card,
  Choice,
  Field,
  Figure,
  Form,
  Income,
  Level,
  Pager,
  loaded,
  options,
  pageArgs,
  table,
} from './components.js';

const toHousehold = h =>
  html`<a href="#household/${encodeURIComponent(h.household)}">${h.family}</a>`;
const toCase = n => n && html`<a href="#case/${n}">${n}</a>`;
const level = h => h.level && html`<${Level} level=${h.level} />`;
const tel = phone => phone && html`<a href="tel:${phone}">${phone}</a>`;

const Found = ({ text }) =>
  loaded(
    useData('workbench/search', { text }, { live: false }),
    ({ rows, of }) => html`
      <p class="dim">
        ${of > rows.length ? `找到的户很多，只列出前${rows.length}户，请写得再具体些` : `找到${of}户`}
      </p>
      ${table({
        label: '找到的户',
        id: 'household',
        rows,
        none: '你负责的地方没有这样的户。',
        columns: {
          '户主': toHousehold,
          '地点…': 'place',
          '户尾号': h => h.household.slice(-4),
          '找到的人': 'member',
          '责任人': 'owner',
          '情况': h => h.ended || h.level,
          '预警编号': h => toCase(h.case),
        },
      })}
    `
  );

const Roll = ({ filter, trail, go }) =>
  loaded(
    useData('household/roll', { ...filter, ...pageArgs(trail) }),
    ({ total, items, next_cursor }) => html`
      <p class="dim">共${total}户，等级高的在前</p>
      ${table({
        label: '名册',
        id: 'household',
        rows: items,
        columns: {
          '户主': toHousehold,
          '地点…': 'place',
          '户尾号': 'tail',
          '户类型': 'kind',
          '人口': 'size',
          '责任人': 'owner',
          '等级': level,
          '预警编号': h => toCase(h.case),
        },
      })}
      <${Pager} page=${{ total, next_cursor }} trail=${trail} go=${trail => go({ trail })} />
    `
  );

export function Households({ at, go, places }) {
  const [text, setText] = useSearchText();
  const filter = { area: at.area, monitored: at.monitored };
  const save = () =>
    download(`名册-${me.name}-${me.today}`, 'household/export', {
      ...filter,
      area: at.area || me.places[0].name,
    }).then(() => '导出了，已记下是你导出的。');
  return html`
    <${Card}>
      <form
        class="row"
        onSubmit=${e => {
          e.preventDefault();
          setText(e.target.wanted.value.trim());
        }}
      >
        <label>
          姓名、电话、身份证号或户编号${' '}
          <input
            name="wanted"
            type="search"
            maxlength="60"
            autocomplete="off"
            defaultValue=${text}
          />
        </label>
        <button class="main">查找</button>
        ${
          text &&
          html`
            <button
              type="button"
              onClick=${e => {
                e.target.form.wanted.value = '';
                setText('');
              }}
            >
              看全部
            </button>
          `
        }
      </form>
      ${
        text
          ? html`<${Found} text=${text} />`
          : html`
              <div class="row filters">
                <${Choice}
                  label="地点"
                  any="全部"
                  options=${places}
                  value=${at.area}
                  set=${area => go({ area })}
                />
                <${Choice}
                  label="范围"
                  any="全部农户"
                  options=${options({ true: '监测对象' })}
                  value=${at.monitored}
                  set=${monitored => go({ monitored })}
                />
                ${can('export') && html`<${Action} label="导出名册" run=${save} />`}
              </div>
              <${Roll} filter=${filter} trail=${at.trail} go=${go} />
            `
      }
    <//>
  `;
}

const CorrectionRows = ({ rows }) =>
  table({
    label: '待复核的更正',
    id: 'correction',
    rows,
    none: '没有等复核的更正。',
    columns: {
      '户主': toHousehold,
      '地点…': 'place',
      '现在的等级': level,
      '更正内容…': 'text',
      '填报人': 'by',
      '日期': 'day',
      '办理…': c => html`
        ${
          c.is_own
            ? '要另一个人复核'
            : html`
                <${Action}
                  main
                  label="属实，同意"
                  run=${() => act('household/approve', { correction: c.correction })}
                />
              `
        }
        ${' '}
        <${Action}
          label="不采用"
          asks="原因"
          run=${reason => act('household/decline', { correction: c.correction, reason })}
        />
      `,
    },
  });

export const Corrections = () => html`
  <${Card}>
    <p class="dim">这些更正是走访时填的，会让橙色、红色的户降级，另一个人同意才生效。</p>
    ${loaded(useData('household/corrections'), ({ rows }) => html`<${CorrectionRows} rows=${rows} />`)}
  <//>
`;

function Visit({ h }) {
  // The form remembers the revision at which it was opened, because `h` is reloaded meanwhile.
  const [opened, open] = useState();
  const run = values =>
    post('household/visit', { household: h.household, ...opened, ...values }).then(
      ({ notes = [] }) => ['记下了。', ...notes].join('')
    );
  return !opened
    ? html`
        <p class="row">
          <button class="main" onClick=${() => open({ revision: h.revision })}>记一次走访</button>
        </p>
      `
    : html`
        <p class="dim">只写变了的。会让橙色、红色降级的更正，要另一个人复核。</p>
        <${Form} label="记下这次走访" run=${run} close=${() => open(null)}>
          <${Field} label="全家近12个月收入，元" name="income" type="number" min="0" />
          <${Field}
            label="新增的刚性支出，元"
            name="spent"
            type="number"
            min="0"
            hint="算进收入排队，不改等级"
          />
          <${Field} label="家庭人口" name="members" type="number" min="1" />
          <${Field} label="积蓄和能借到的" name="savings" any="不改" options=${h.savings} />
          <${Field} label="备注" name="note" maxlength="100" />
        <//>
      `;
}

const Events = ({ title, rows, older }) => html`
  <${Card} title=${title} note=${older > 0 && `更早的还有${older}条`}>
    ${table({ label: title, rows, none: '没有记录。', columns: { '日期': 'day', '事项': 'label', '内容…': 'text' } })}
  <//>
`;

export const Household = ({ id }) =>
  loaded(
    useData('household/show', { household: id }),
    h => html`
      <${Card}
        title=${html`${level(h)} ${h.place} ${h.family}`}
        note="户尾号${h.tail}${h.has_ended ? ' · 已不在名册里' : ''}"
      >
        <p>
          ${[h.kind, h.monitored && '监测对象', `责任人：${h.owner || '没有'}`, h.address].filter(Boolean).join(' · ')}
        </p>
        <p>联系电话：${tel(h.phone) || '名册里没有'}</p>
        <${Income} ...${h} />
        ${!h.has_ended && html`<${Visit} h=${h} />`}
      <//>
      <div class="figures">
        ${Object.entries({
          '家庭人口': h.size,
          '年收入': h.income_12m,
          '人均收入': h.income_per_head,
          '一年花销、损失': h.costs,
          '人均花销': h.costs_per_head,
          '积蓄': h.cushion,
        }).map(([label, n]) => html`<${Figure} label=${label} n=${n || '不详'} />`)}
      </div>
      ${
        h.corrections.length > 0 &&
        html`<${Card} title="待复核的更正"><${CorrectionRows} rows=${h.corrections} /><//>`
      }
      <div class="beside">
        <div>
          <${Card} title="待办">
            ${table({ label: '待办', rows: h.tasks, columns: { '开始日期': 'day', '事项…': 'text' } })}
          <//>
          <${Card} title="预警">
            ${table({
              label: '预警',
              rows: h.cases,
              columns: {
                '编号': c => toCase(c.number),
                '等级': level,
                '原因…': 'cause',
                '状态': c => c.outcome || c.state_label,
              },
            })}
          <//>
          <${Events} title="得到的帮扶" rows=${h.help} older=${h.older_help} />
        </div>
        <div>
          <${Card} title="家庭成员">
            ${table({
              label: '家庭成员',
              rows: h.members,
              none: '名册里没有登记。',
              columns: {
                '姓名': 'name',
                '与户主关系': 'relation',
                '性别': 'sex',
                '年龄': 'age',
                '情况…': p => [p.health, p.student, p.job].filter(Boolean).join('，'),
                '电话': p => tel(p.phone),
              },
            })}
          <//>
          <${Events} title="发生过的事" rows=${h.events} older=${h.older_events} />
        </div>
      </div>
    `
  );
