// benefits.js - what households could get and do not have: the county's gaps, one household's
// claims, and the questions that a visit should answer.
import { html, useState } from './view.js';
import { can, download, me, post, useData } from './data.js';
import {
  Action,
  Card,
  Choice,
  Field,
  Figure,
  Fold,
  Pager,
  loaded,
  options,
  pageArgs,
  pageOf,
  table,
  toHousehold,
} from './components.js';
import { placeName } from './format.js';
import { tag } from './profile.js';

const TONES = { gap: 'bad', unknown: 'unknown', receives: 'good' };
const CAVEAT = '以主管部门认定为准';
const STATUSES = options({ gap: '待落实', unknown: '还要问清', receives: '已享受' });
const REFERRALS = options({
  open: '等部门答复',
  overdue: '要催问',
  refusal_reported: '据报未获批准',
  refused: '未获批准',
  confirmed: '已落实',
});

/** @param {Schema<'Missing'>} m */
const missingText = m => (m.member ? `${m.member.name}：${m.label}` : m.label);
/** @param {Schema<'Missing'>} m */
const isForCounty = m => ['list', 'parameter'].includes(m.kind.name);
/** @param {Content} text */
const below = text => text && html`<small class="below">${text}</small>`;

/**
 * Names each missing fact once, also if several members lack it.
 * @param {Schema<'Missing'>[]} missing
 */
export const factNames = (missing, withMembers = true) =>
  [...new Set(missing.map(m => m.label))]
    .map(label => {
      const names = missing.flatMap(m =>
        withMembers && m.label === label && m.member ? [m.member.name] : []
      );
      return `${names[0] || ''}${names.length > 1 ? '等人' : ''}“${label}”`;
    })
    .join('、');

/** @param {{claim: Schema<'Claim'>}} props */
function Referral({ claim: { household, benefit, member, referral, can_refer, can_refuse } }) {
  /** @param {string} refused */
  const run = refused =>
    post('benefit/refer', {
      household: household.id,
      benefit: benefit.name,
      member: member && member.id,
      refused: refused || undefined,
    }).then(({ notes = [] }) => [`${household.name}：记下了。`, ...notes].join(''));
  return html`
    ${referral && html`<div>${referral.state.label}${below(`${referral.referred_on}转介`)}${below(referral.follow_up_on && `${referral.follow_up_on}还没有落实就请催问`)}${below(referral.note)}</div>`}
    ${can_refer && html`<${Action} label="记下已转介" run=${run} />`}
    ${can_refuse && html`<${Action} label="记下未获批准" asks="部门给的原因" run=${run} />`}
  `;
}

/**
 * Draws claims. The lists and standards that they wait for are named once, above the table.
 * @param {{rows: Schema<'Claim'>[], withHouseholds?: boolean}} props
 */
function ClaimRows({ rows, withHouseholds }) {
  const lacking = [...new Set(rows.flatMap(c => c.missing.filter(isForCounty).map(missingText)))];
  if (rows.some(c => c.is_by_example && c.status.name !== 'receives'))
    lacking.push('本县的救助标准（下面写的还有示例数）');
  /** @param {Schema<'Claim'>} c */
  const toAsk = c =>
    factNames(
      c.missing.filter(m => !isForCounty(m)),
      !c.member
    );
  return html`
    ${
      lacking.length > 0 &&
      html`
        <details class="doubts">
          <summary>县里还有${lacking.length}项名单或标准没有备齐</summary>
          县里还没有报全或设定：${lacking.join('、')}。名单在“导入表格”里导入，再点“这几份是全量名单”；标准在“预警标准”里填。
        </details>
      `
    }
    ${table({
      label: '政策和保障',
      id: c => [c.household.id, c.benefit.name, c.member && c.member.id].join(' '),
      rows,
      none: '按现有的记录，没有要提示的。',
      columns: {
        '农户…': withHouseholds && (c => html`${toHousehold(c)}${below(placeName(c))}`),
        '事项…': c =>
          html`<span class="benefit" title=${c.source}>${c.benefit.label}</span
            >${below(c.member && c.member.name)}`,
        '情况…': c => html`
          ${tag(c.text, TONES[c.status.name])}
          ${c.status.name !== 'receives' && below(c.reason)}${below(toAsk(c) && `要问清：${toAsk(c)}`)}
        `,
        '到哪里办…': c =>
          html`${c.office}${c.status.name !== 'receives' && below(c.bring && `带${c.bring}`)}`,
        '转介…': claim => html`<div class="referral"><${Referral} claim=${claim} /></div>`,
      },
    })}
  `;
}

/**
 * Shows a household's claims. The vague ones are folded.
 * @param {{claims: Schema<'Claim'>[]}} props
 */
export function Claims({ claims }) {
  const vague = claims.filter(c => c.is_vague);
  const shown = claims.filter(c => !vague.includes(c));
  return html`
    <${Card} title="政策和保障" note=${CAVEAT}>
      ${shown.length > 0 && html`<${ClaimRows} rows=${shown} />`}
      ${
        vague.length > 0 &&
        html`
          <details class="fold">
            <summary>有${vague.length}项还不能确定</summary>
            <${ClaimRows} rows=${vague} />
          </details>
        `
      }
    <//>
  `;
}

/**
 * Returns the visit form's fields for the facts that are missing.
 * @param {Schema<'Missing'>[]} questions
 */
export const questionFields = questions =>
  questions.map(
    q => html`
      <${Field}
        key=${q.field}
        label=${missingText(q)}
        name="fact.${q.field}"
        any="不改"
        options=${q.choices}
        ...${q.choices ? {} : { type: q.input_kind && q.input_kind.name, step: 'any' }}
      />
    `
  );

/**
 * Joins the answers to questionFields() into the argument `facts`.
 * @param {FormValues} values
 */
export function withFacts(values) {
  const entries = Object.entries(values);
  const answers = entries.filter(([name]) => name.startsWith('fact.'));
  return {
    ...Object.fromEntries(entries.filter(entry => !answers.includes(entry))),
    facts: answers.map(answer => answer.join('=').replace('fact.', '')).join(',') || undefined,
  };
}

/** @type {(t: Schema<'ClaimTotal'>, n: number) => string} */
const counted = (t, n) => `${n}${t.is_per_member ? '人' : '户'}`;
/**
 * Words a count to which the unknown claims may add.
 * @type {(t: Schema<'ClaimTotal'>, n: number) => string}
 */
const atLeast = (t, n) =>
  t.unknown_count === 0 ? counted(t, n) : n === 0 ? '不详' : `至少${counted(t, n)}`;
/** @type {(t: Schema<'ClaimTotal'>) => boolean} */
const isUnknown = t => t.gap_count === 0 && t.unknown_count > 0;
/** @type {(a: Schema<'ClaimTotal'>, b: Schema<'ClaimTotal'>) => number} */
const byGaps = (a, b) => b.gap_count - a.gap_count || b.unknown_count - a.unknown_count;
/** @type {(t: Schema<'ClaimTotal'>, area?: string) => string} */
const linkTo = (t, area = '') =>
  `#benefits?benefit=${t.benefit.name}&area=${t.area ? t.area.code : area}`;

/** @param {{title: string, rows: Schema<'ClaimTotal'>[], area?: string}} props */
function TotalRows({ title, rows, area }) {
  const [trail, go] = useState('');
  const page = pageOf(rows, trail);
  const isPaid = rows.some(t => t.kind.name === 'benefit');
  /** @type {(count: (t: Schema<'ClaimTotal'>) => number) => false | ((t: Schema<'ClaimTotal'>) => string)} */
  const unlessEmpty = count => rows.some(t => count(t) > 0) && (t => counted(t, count(t)));
  return html`
    <h3>${title}</h3>
    ${table({
      label: title,
      rows: page.items,
      columns: {
        '名称…': t =>
          html`<a href=${linkTo(t, area)}>${t.area ? t.area.full_name : t.benefit.label}</a>`,
        [isPaid ? '可能符合，尚未享受' : '未解决']: t => atLeast(t, t.gap_count),
        '还要问清': unlessEmpty(t => t.unknown_count - t.likely_count),
        '其中已转介': unlessEmpty(t => t.referred_count),
        '未获批准': unlessEmpty(t => t.refused_count),
        '已享受': isPaid && (t => atLeast(t, t.receives_count)),
      },
    })}
    <${Pager} page=${page} trail=${trail} go=${go} />
  `;
}

/** @param {{totals: Result<'benefit/list'>, at: PageProps['at']}} props */
function Totals({ totals: { benefits = [], villages = [] }, at }) {
  const chosen = benefits.find(t => t.benefit.name === at.benefit);
  const rows = (
    chosen
      ? villages.filter(t => t.benefit.name === at.benefit)
      : benefits.filter(t => t.kind.name === 'benefit')
  ).sort(byGaps);
  return html`
    <h3>四个清零和后续帮扶${' '}<small>还有几户没有解决</small></h3>
    <div class="figures">
      ${benefits
        .filter(t => t.kind.name === 'standing')
        .sort(byGaps)
        .map(
          t => html`
            <${Figure}
              calls
              n=${isUnknown(t) ? '不详' : t.gap_count || '未发现'}
              label=${html`${t.benefit.label}${below(t.unknown_count > 0 && (isUnknown(t) ? `${counted(t, t.unknown_count)}还没有问清` : `另有${counted(t, t.unknown_count)}不详`))}`}
              href=${linkTo(t, at.area)}
            />
          `
        )}
    </div>
    <${TotalRows}
      key="${at.area} ${at.benefit}"
      title=${chosen ? `各村：${chosen.benefit.label}` : '各项政策'}
      rows=${rows}
      area=${at.area}
    />
  `;
}

/**
 * Names the payers' lists that the county has to ask for, by office.
 * @param {{lists: Schema<'MissingList'>[]}} props
 */
const MissingLists = ({ lists }) =>
  lists.length > 0 &&
  html`
    <details class="doubts">
      <summary>还有${lists.length}份部门名单没有报全：请县里去要，不用挨户问</summary>
      <ul>
        ${[...new Set(lists.map(l => l.feed))].map(
          feed => html`
            <li>
              ${feed}：${lists.flatMap(l => (l.feed === feed ? `${l.label}（缺${l.area_count}个村）` : [])).join('、')}
            </li>
          `
        )}
      </ul>
      要来以后在<a href="#upload">导入表格</a
      >里导入，再点“这几份是全量名单”。本县没有的政策，在“预警标准”里停用。
    </details>
  `;

/** @param {PageProps} props */
export function Benefits({ at, go, map, places }) {
  const { area, benefit, likely, referral } = at;
  // Totals read every household, so the rows do not wait for them, and they are not reloaded.
  const totals = useData(
    'benefit/list',
    { area: at.area, totals: true, limit: 1 },
    { live: false }
  );
  const sums = (totals.data && totals.data.benefits) || [];
  const benefits = sums.map(t => t.benefit);
  // The list begins with the gaps, unless there are none.
  const hasGaps =
    !totals.data || sums.some(t => t.gap_count > 0 && (!benefit || t.benefit.name === benefit));
  const status = at.status || (hasGaps && !referral ? 'gap' : 'open');
  const filter = {
    area,
    benefit,
    status: status === 'open' ? undefined : status,
    likely,
    referral,
  };
  const list = useData('benefit/list', { ...filter, ...pageArgs(at.trail) }, { seconds: 600 });
  /** @type {(label: string, name: keyof filter, all: Labelled[], any?: string) => Content} */
  const choice = (label, name, all, any = '全部') =>
    html`<${Choice}
      label=${label}
      any=${any}
      options=${all}
      value=${filter[name]}
      set=${value => go({ [name]: value })}
    />`;
  const save = () =>
    download(`政策找人-${me.name}-${me.today}`, 'benefit/list', {
      ...filter,
      area: at.area || me.places[0].name,
    }).then(() => '导出了，已记下是你导出的。');
  return html`
    <${MissingLists} lists=${(map.data && map.data.missing_lists) || []} />
    <${Fold} title="合计：四个清零、各项政策和各村">
      ${loaded(totals, data => html`<${Totals} totals=${data} at=${at} />`)}
    <//>
    <${Card}
      title="名单"
      note=${CAVEAT}
      actions=${can('export') && html`<${Action} label="导出名单" run=${save} />`}
    >
      <div class="filters query">
        ${choice('地点', 'area', places)}${choice('事项', 'benefit', benefits)}
        <${Choice}
          label="情况"
          options=${[...STATUSES, { name: 'open', label: referral ? '不限' : '待落实、还要问清' }]}
          value=${status}
          set=${value => go({ status: value })}
        />
        ${choice('转介', 'referral', REFERRALS, '不限')}
        ${choice('范围', 'likely', options({ true: '只看可能符合、未解决的' }))}
      </div>
      ${loaded(
        list,
        page => html`
          <${ClaimRows} rows=${page.items} withHouseholds />
          <${Pager} page=${page} trail=${at.trail} go=${trail => go({ trail })} />
        `
      )}
    <//>
  `;
}
