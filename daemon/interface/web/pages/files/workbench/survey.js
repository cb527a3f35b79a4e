// survey.js - survey rounds: starting one, its progress by village, and its households.
import { html, useState } from './view.js';
import { can, download, me, post, useData } from './data.js';
import {
  Action,
  Card,
  Chips,
  Field,
  Figure,
  Fold,
  Form,
  Pager,
  loaded,
  pageArgs,
  table,
  toHousehold,
} from './components.js';
import { monthDay } from './format.js';

/** @param {FormValues} values */
const start = ({ area, percent, until, once }) =>
  post('survey/start', { area, percent: Number(percent || 100), until, once }).then(
    () => '已开始。请通知干部看手机上的“待办”。'
  );

/** @param {Result<'survey/show'>} survey */
function ending({ area, until, is_partial, is_cancelled }) {
  if (!can('manage') || is_partial || is_cancelled || until < me.today) return '';
  const end = () => post('survey/start', { area: area.code, end: true }).then(() => '今天截止。');
  const cancel = () =>
    post('survey/start', { area: area.code, cancel: true }).then(() => '已取消。');
  return html`
    <details>
      <summary>提前结束或取消</summary>
      <p>
        已记的走访和查到的困难户都保留，同一个地方明天起可以另开一次。取消的，马上从干部的待办里撤下。都不能恢复。
      </p>
      <div class="row">
        ${until > me.today && html`<${Action} label="改为今天截止" run=${end} />`}
        <${Action} label="取消这次排查" run=${cancel} />
      </div>
    </details>
  `;
}

/** @param {{places: Labelled[]}} props */
const Start = ({ places }) => html`
  <div>
    <h3>开始一次排查</h3>
    <p>要排查的户会列在下面和干部手机的“待办”里，不另发短信。</p>
    <${Form} label="开始排查" run=${start}>
      <${Field}
        label="地点"
        name="area"
        any="请选"
        required
        options=${[...me.places.filter(own => !places.some(p => p.name === own.name)), ...places]}
      />
      <${Field}
        label="截止日期"
        name="until"
        type="date"
        min=${me.today}
        hint="不填是30天，最长90天"
      />
      <${Field}
        label="只抽百分之几"
        name="percent"
        type="number"
        min="1"
        max="100"
        hint="不填是逐户排查；抽样时，有预警的户和重点户按三倍抽"
      />
    <//>
  </div>
`;

function Rounds() {
  const [trail, go] = useState('');
  return loaded(
    useData('survey/list', pageArgs(trail)),
    page => html`
      ${table({
        label: '历次排查',
        rows: page.items,
        none: '还没有排查过。',
        columns: {
          '地点': r => html`<a href="#survey/${r.round}">${r.area.full_name}</a>`,
          '开始': 'started_on',
          '截止': r => (r.is_cancelled ? `${r.until} 已取消` : r.until),
          '方式': r => (r.percent === 100 ? '逐户' : `抽样${r.percent}%，有预警的户和重点户加抽`),
        },
      })}
      <${Pager} page=${page} trail=${trail} go=${go} />
    `
  );
}

/** @param {{places: Labelled[]}} props */
export const Surveys = ({ places }) => html`
  <${Fold} title=${can('manage') ? '开始集中排查，看历次排查' : '历次集中排查'}>
    <${Rounds} />
    ${can('manage') && html`<${Start} places=${places} />`}
  <//>
`;

export const RunningSurveys = () =>
  loaded(useData('survey/list', { limit: 1000 }), ({ items }) =>
    items
      .filter(r => !r.is_cancelled && r.until >= me.today)
      .map(
        r => html`
          <p class="i-visit card">
            ${r.area.full_name}正在集中排查，${monthDay(r.until)}截止。
            <a href="#survey/${r.round}">看各村进度</a>
          </p>
        `
      )
  );

/** @param {Result<'survey/show'>} survey */
function missRate({ miss_rates: [all], is_incomplete }) {
  if (all.needy_count === 0) return '未预警比例：还没有查到困难户。';
  const rate =
    all.is_too_few || all.percent === undefined
      ? '户数太少，不能下结论'
      : `约${Math.round(all.percent)}%${is_incomplete ? '，有的户类入户不到八成，可能有偏差' : ''}`;
  return `查到的${all.needy_count}户困难户里，${all.missed_count}户事先没有预警。未预警比例：${rate}。`;
}

/**
 * @param {Result<'survey/show'>} survey
 * @param {string | undefined} chosen the area whose households are listed below
 */
function progress(survey, chosen) {
  const [all, ...places] = survey.survey_progress;
  const hasTownships = places.some(p => p.depth > 1);
  /** @param {Schema<'SurveyProgress'>} row */
  const place = ({ area, depth }) => {
    const link = html`<a
      href="#survey/${survey.round}?area=${area.code}"
      aria-current=${area.code === chosen}
      >${area.name}</a
    >`;
    return depth === 0
      ? html`<b>合计</b>`
      : depth > 1
        ? html`<span class="indented">${link}</span>`
        : hasTownships
          ? html`<b>${link}</b>`
          : link;
  };
  const save = () =>
    download(`排查进度-${survey.round}`, 'survey/show', { round: survey.round }).then(() => '');
  return html`
    ${survey.is_cancelled && html`<p class="bad">这次排查已于${survey.until}取消，下面是取消以前的记录。</p>`}
    <div class="figures">
      <${Figure} n=${all.due_count} label="户应排查" />
      <${Figure} n=${all.seen_count} label="户已入户" />
      <${Figure} n=${all.unreached_count} label="户家里没人" />
      <${Figure} n=${all.needy_count} label="户查到困难" />
    </div>
    <${Card}
      title="各地进度"
      note=${`${survey.area.full_name}${survey.is_partial ? '（只算你负责的地方）' : ''} ${survey.started_on}至${survey.until}`}
      actions=${html`<${Action} label="导出进度" run=${save} />`}
    >
      ${table({
        label: '各地进度',
        rows: [...places, all],
        columns: {
          '地点': place,
          '应排查': 'due_count',
          '已入户': 'seen_count',
          '家里没人': 'unreached_count',
          '还没去': 'untried_count',
          '查到困难户': 'needy_count',
        },
      })}
      <p>${missRate(survey)}</p>
      ${ending(survey)}
    <//>
  `;
}

/** @param {PageProps} props */
export function Survey({ id: round, at, go }) {
  const filter = { round, all: at.all, area: at.area };
  const save = () =>
    download(`排查名单-${round}`, 'survey/sample', {
      ...filter,
      area: at.area || me.places[0].name,
    }).then(() => '导出了，已记下是你导出的。');
  return html`
    ${loaded(useData('survey/show', { round }), survey => progress(survey, at.area))}
    <${Card}
      title="排查名单"
      note=${at.area && html`只看上表选中的地方 <a href="#survey/${round}">看全部</a>`}
      actions=${can('export') && html`<${Action} label="导出名单" run=${save} />`}
    >
      <${Chips}
        labels=${{ '': '还没见到的', true: '全部抽中的' }}
        value=${at.all || ''}
        set=${all => go({ all })}
      />
      ${loaded(
        useData('survey/sample', { ...filter, ...pageArgs(at.trail) }),
        page => html`
          ${table({
            label: '排查名单',
            rows: page.items,
            columns: {
              '农户': toHousehold,
              '地点': d => d.area.full_name,
              '入户': d =>
                d.visited_on
                  ? `${d.visited_on} ${d.is_needy ? '有困难' : '没有困难'}`
                  : d.unreached_on
                    ? `${d.unreached_on} 家里没人`
                    : '还没去',
            },
          })}
          <${Pager} page=${page} trail=${at.trail} go=${trail => go({ trail })} />
        `
      )}
    <//>
  `;
}
