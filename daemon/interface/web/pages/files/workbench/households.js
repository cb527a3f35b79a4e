// households.js - the roll with its search.
import { html, useState } from './view.js';
import { can, download, me, useData, useSearchText } from './data.js';
import {
  Action,
  Card,
  Choice,
  Pager,
  householdLevel,
  loaded,
  options,
  pageArgs,
  table,
  toHousehold,
} from './components.js';
import { ownerName, placeName } from './format.js';
import { AddHousehold } from './register.js';

/** @param {number} [n] */
const toCase = n => n && html`<a href="#case/${n}">${n}</a>`;
/** @param {Labelled} [value] */
const labelIn = value => value && value.label;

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
          '户主…': toHousehold,
          '地点…': placeName,
          '户尾号': h => h.household.tail,
          '找到的人': 'person_name',
          '责任人': ownerName,
          '情况': h => labelIn(h.end_reason) || householdLevel(h),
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
          '户主…': toHousehold,
          '地点…': placeName,
          '户尾号': h => h.household.tail,
          '户类型': h => labelIn(h.kind),
          '人口': 'member_count',
          '责任人': ownerName,
          '等级': householdLevel,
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
