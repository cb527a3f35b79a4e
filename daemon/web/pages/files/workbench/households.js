// households.js - the roll with its search, and one household.
import { html, useState } from './view.js';
import { can, download, me, post, useData, useSearchText } from './data.js';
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
  caseLevel,
  loaded,
  options,
  pageArgs,
  table,
  toHousehold,
} from './components.js';
import { IncomeCourse } from './exit.js';
import { Claims, questionFields, withFacts } from './benefits.js';
import { amount, factValue, ownerName, placeName } from './format.js';
import { Plan } from './plan.js';
import { AddHousehold, EditHousehold } from './register.js';

/** @param {number} [n] */
const toCase = n => n && html`<a href="#case/${n}">${n}</a>`;
/** @param {{level?: Schema<'Level'>}} h */
const level = h => h.level && html`<${Level} level=${h.level} />`;
/** @param {string} phone */
const tel = phone => phone && html`<a href="tel:${phone}">${phone}</a>`;
/** @param {Labelled} [value] */
const labelIn = value => value && value.label;

/**
 * Returns "家庭人口：4改为3".
 * @param {{fact_changes: Schema<'FactChange'>[]}} row
 */
const changesText = row =>
  row.fact_changes
    .map(c => `${c.label}：${factValue(c.formerly) || '不详'}改为${factValue(c.stated)}`)
    .join('；');

/**
 * Returns "自付费用9000元". A person or a choice needs no label.
 * @param {Schema<'Fact'>} fact
 */
function factText({ label, stated = {} }) {
  if (stated.choice || stated.person_name) return factValue(stated);
  return `${label}${'amount' in stated ? '' : '：'}${factValue(stated)}`;
}

/** @param {Schema<'HouseholdEvent'>} event */
const eventText = event => event.reported_facts.map(factText).join('，') || changesText(event);

/** @param {{text: string}} props */
const Found = ({ text }) =>
  loaded(
    useData('household/list', { search: text, ...pageArgs() }, { live: false }),
    ({ items: rows, total: of }) => html`
      <p class="dim">
        ${of > rows.length ? `找到的户很多，只列出前${rows.length}户，请写得再具体些` : `找到${of}户`}
      </p>
      ${table({
        label: '找到的户',
        id: h => h.household.id,
        rows,
        none: '你负责的地方没有这样的户。',
        columns: {
          '户主': toHousehold,
          '地点…': placeName,
          '户尾号': h => h.household.tail,
          '找到的人': 'person_name',
          '责任人': ownerName,
          '情况': h => labelIn(h.end_reason || h.level),
          '预警编号': h => toCase(h.case),
        },
      })}
    `
  );

/** @param {{filter: Args<'household/list'>, trail: string, go: PageProps['go']}} props */
const Roll = ({ filter, trail, go }) =>
  loaded(
    useData('household/list', { ...filter, sort: 'level', ...pageArgs(trail) }),
    ({ total, items, next_cursor }) => html`
      <p class="dim">共${total}户，等级高的在前</p>
      ${table({
        label: '名册',
        id: h => h.household.id,
        rows: items,
        columns: {
          '户主': toHousehold,
          '地点…': placeName,
          '户尾号': h => h.household.tail,
          '户类型': h => labelIn(h.kind),
          '人口': 'member_count',
          '责任人': ownerName,
          '等级': level,
          '预警编号': h => toCase(h.case),
        },
      })}
      <${Pager} page=${{ total, next_cursor }} trail=${trail} go=${trail => go({ trail })} />
    `
  );

/** @param {PageProps} props */
export function Households({ at, go, places }) {
  const [text, setText] = useSearchText();
  const [isAdding, setAdding] = useState(false);
  const filter = { area: at.area, monitored: at.monitored };
  const save = () =>
    download(`名册-${me.name}-${me.today}`, 'household/export', {
      ...filter,
      area: at.area || me.places[0].name,
    }).then(() => '导出了，已记下是你导出的。');
  /** @param {string} id */
  const show = async id => {
    location.hash = `#household/${encodeURIComponent(id)}`;
    return '';
  };
  if (isAdding) {
    return html`<${Card} title="新增一户" note="请先查一查，名册里确实没有"
      ><${AddHousehold} initial=${{ area: at.area }} added=${show} close=${() => setAdding(false)}
    /><//>`;
  }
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
        ${can('manage') && html`<button type="button" onClick=${() => setAdding(true)}>新增一户</button>`}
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

/** @param {{rows: Schema<'FactCorrection'>[]}} props */
const CorrectionRows = ({ rows }) =>
  table({
    label: '待复核的更正',
    id: 'review',
    rows,
    columns: {
      '更正内容…': changesText,
      '填报人': c => c.cadre.name,
      '办理': c => html`<a href="#review/${c.review}">查看</a>`,
    },
  });

const NEED_CHOICES = [
  { name: 'true', label: '有困难，需要帮扶' },
  { name: 'false', label: '没有困难' },
];

/** @param {{h: Result<'household/show'>}} props */
function Visit({ h }) {
  // The form remembers the revision at which it was opened, because `h` is reloaded meanwhile.
  const [opened, open] = useState(/** @type {{revision: number} | null} */ (null));
  /** @param {FormValues} values */
  const run = values =>
    post('household/visit', { household: h.household.id, ...opened, ...withFacts(values) }).then(
      ({ notes = [] }) => ['记下了。', ...notes].join('')
    );
  return !opened
    ? html`
        <p class="row">
          <button class="main" onClick=${() => open({ revision: h.revision })}>记一次走访</button>
        </p>
      `
    : html`
        ${h.purpose_text && html`<p>这次去看：${h.purpose_text}</p>`}
        <p class="dim">只写变了的。会让橙色、红色降级的更正，要另一个人复核。</p>
        <${Form} label="记下这次走访" run=${run} close=${() => open(null)}>
          <${Field}
            label="这户眼下有没有困难"
            name="needy"
            required=${h.is_survey_due}
            any="请选"
            options=${NEED_CHOICES}
          />
          <${Field} label="全家近12个月收入，元" name="income" type="number" min="0" />
          <${Field} label="其中低保金、养老金、补贴，元" name="fact.transfers_12m" type="number" />
          <${Field}
            label="新增的刚性支出，元"
            name="spent"
            type="number"
            min="0"
            hint="算进收入排队，不改等级"
          />
          <${Field} label="家庭人口" name="members" type="number" min="1" />
          <${Field} label="积蓄和能借到的" name="savings" any="不改" options=${h.savings_choices} />
          ${questionFields(h.questions)}
          <${Field} label="备注" name="note" maxlength="100" />
        <//>
      `;
}

/** @param {{title: string, rows: Schema<'HouseholdEvent'>[], older: number, none?: string}} props */
const Events = ({ title, rows, older, none = '没有记录。' }) => html`
  <${Card} title=${title} note=${older > 0 && `更早的还有${older}条`}>
    ${table({ label: title, rows, none, columns: { '日期': 'day', '事项': e => e.event_type.label, '内容…': eventText, '填报人': 'by' } })}
  <//>
`;

/** @param {{h: Result<'household/show'>}} props */
function CurrentFacts({ h }) {
  /** @type {(label: string, ofMembers: boolean) => ReturnType<typeof table>} */
  const list = (label, ofMembers) =>
    table({
      label,
      rows: h.current_facts.filter(f => (f.person_name !== undefined) === ofMembers),
      none: '没有登记。',
      columns: {
        '项目…': f => [f.person_name, f.label].filter(Boolean).join('：'),
        '内容…': f => (f.name === 'cushion' ? labelIn(h.means.savings) : factValue(f.stated)),
        '日期': 'day',
        '来源…': f => f.fact_source.label,
        '填报人': 'by',
      },
    });
  return html`
    <${Card} title="现在的情况" note="每一项以最新的为准">
      ${list('现在的情况', false)}
      <details>
        <summary>各成员的情况</summary>
        ${list('各成员的情况', true)}
      </details>
    <//>
  `;
}

/** @param {PageProps} props */
export const Household = ({ id }) =>
  loaded(
    useData('household/show', { household: id }),
    h => html`
      <${Card}
        title=${html`${level(h)} ${placeName(h)} ${h.household.name}`}
        note="户尾号${h.household.tail}"
      >
        ${h.has_ended && html`<p class="doubts">这户已不在名册里，下面是留存的记录。</p>`}
        <p>
          ${[labelIn(h.kind), h.is_monitored && '监测对象', `责任人：${ownerName(h) || '没有'}`, factValue(h.facts.address)].filter(Boolean).join(' · ')}
        </p>
        ${h.means.assistance.map(a => html`<p>${a.assistance_category.label}（${a.since_on && `${a.since_on}认定，`}${a.listed_on}在册）</p>`)}
        <p>户编号：${h.national_id || '还没有。以后导入国家系统的名册时，按身份证号自动对上'}</p>
        <p>联系电话：${tel(factValue(h.facts.phone)) || '名册里没有'}</p>
        <${Income} income=${h.means.income} />
        ${!h.has_ended && html`<${Visit} h=${h} />`}
      <//>
      <div class="figures">
        ${Object.entries({
          '家庭人口': h.member_count,
          '年收入': amount(h.means.yearly_income),
          '人均收入': amount(h.means.income_per_head),
          '一年花销、损失': amount(h.means.yearly_costs),
          '有记录的刚性支出': amount(h.means.yearly_rigid_costs),
          '积蓄': labelIn(h.means.savings),
        }).map(([label, n]) => html`<${Figure} label=${label} n=${n || '不详'} />`)}
      </div>
      ${
        h.fact_corrections.length > 0 &&
        html`<${Card} title="待复核的更正"><${CorrectionRows} rows=${h.fact_corrections} /><//>`
      }
      ${(can('manage') || can('export')) && html`<${Card} title="修改名册"><${EditHousehold} h=${h} /><//>`}
      ${!h.has_ended && html`<${Claims} claims=${h.claims} />`}
      <div class="beside">
        <div>
          <${Card} title="待办">
            ${table({ label: '待办', rows: h.open_tasks, columns: { '开始日期': 'since', '事项…': 'text' } })}
          <//>
          <${Plan} plan=${h.plan} />
          <${Card} title="预警">
            ${table({
              label: '预警',
              rows: h.recent_cases,
              columns: {
                '编号': c => toCase(c.case),
                '等级': caseLevel,
                '原因…': c => c.cause || '原因已消除',
                '状态': c => labelIn(c.closed_on ? c.outcome : c.state),
              },
            })}
          <//>
          <${Events}
            title="得到的帮扶"
            none="没有发放、报销的记录。"
            rows=${h.help_events}
            older=${h.older_help_count}
          />
          <${IncomeCourse} rows=${h.income_course} />
        </div>
        <div>
          <${Card} title="家庭成员">
            ${table({
              label: '家庭成员',
              rows: h.means.family_members,
              none: '名册里没有登记。',
              columns: {
                '姓名': 'name',
                '与户主关系': p => factValue(p.facts.relation),
                '性别': p => factValue(p.facts.sex),
                '年龄': p => p.age_years !== undefined && `${p.age_years}岁`,
                '情况…': p =>
                  [p.facts.health, p.facts.student, p.facts.job]
                    .map(factValue)
                    .filter(Boolean)
                    .join('，'),
                '电话': p => tel(factValue(p.facts.phone)),
              },
            })}
          <//>
          <${Events} title="发生过的事" rows=${h.other_events} older=${h.older_event_count} />
          <${CurrentFacts} h=${h} />
        </div>
      </div>
    `
  );
