// assign.js - the page that records which household an unhandled reply is about.
import { html, useState } from './view.js';
import { act, get, useData } from './data.js';
import { Action, Card, loaded, notify, pageArgs, table } from './components.js';
import { ownerName, placeName } from './format.js';
import { AddHousehold } from './register.js';
import { backToList } from './reviews.js';

/**
 * The clerk picks from search results, because namesakes are common and nobody knows ids by heart.
 * @param {{reply: Schema<'ReviewItem'>}} props
 */
function PlaceReply({ reply: { review = 0, kind, text, area, household } }) {
  const [isAdding, setAdding] = useState(false);
  const [found, setFound] = useState(
    /** @type {Result<'household/list'> | undefined} */ (undefined)
  );
  /** @param {Event & {target: HTMLFormElement}} e */
  const search = e => {
    e.preventDefault();
    get('household/list', { ...pageArgs(), search: e.target.search.value }).then(setFound, error =>
      notify(error.message, error)
    );
  };
  /** @type {(household: string) => (reason: string) => Promise<string>} */
  const place = id => reason =>
    act('reply/assign', { review, household: id, reason }).then(backToList);
  if (isAdding) {
    // A report from a cadre's page begins with the village and the head's name.
    const [, name] = (area && (text || '').replace(area.full_name, '\n').match(/^\n(.+?)：/)) || [];
    return html`
      <h2>补登“${text}”说的户</h2>
      <${AddHousehold}
        label="补登并记到这户"
        initial=${{ name, area: area && area.code }}
        added=${id => place(id)('补登')}
        close=${() => setAdding(false)}
      />
    `;
  }
  return html`
    <div role="group" aria-label="记到一户">
      <h2>“${text}”说的是哪一户</h2>
      ${household && html`<p>现在记在${household.name}名下，选了别的户就改记过去。</p>`}
      ${kind.name === 'objection' && html`<p>对公示的异议，记到被公示的那一户，不算申报。核实以后，还要回列表点“办结”。</p>`}
      <form class="row" onSubmit=${search}>
        <label>
          户主全名或户号后四位${' '}
          <input name="search" required maxlength="60" />
        </label>
        <button class="main">查找</button>
        <button type="button" onClick=${() => setAdding(true)}>名册里没有，补登</button>
        <a href="#todo">返回列表</a>
      </form>
      ${
        found &&
        table({
          label: '找到的户',
          id: h => h.household.id,
          rows: found.items,
          none: '名册里没有找到。请写户主的全名，或户号的后四位。',
          columns: {
            '地点': placeName,
            '户主': h => h.household.name,
            '户尾号': h => h.household.tail,
            '人口': 'member_count',
            '责任人': ownerName,
            '预警编号': h => h.case && html`<a href="#case/${h.case}">${h.case}</a>`,
            '办理…': h =>
              html`<${Action} label="就是这户" asks="怎么查明的" run=${place(h.household.id)} />`,
          },
        })
      }
      ${
        found &&
        found.total > found.items.length &&
        html`<p>共${found.total}户，只列出前${found.items.length}户。请写完整的户号。</p>`
      }
      <p class="dim">
        干部反映别的户的，记成干部排查线索；其余记成这户的自主申报。记上以后照规则发出预警，或并入在办的预警。
      </p>
    </div>
  `;
}

/** @param {PageProps} props */
export const AssignReply = ({ id }) =>
  loaded(
    useData('review/show', { review: Number(id) }, { live: false }),
    ({ review_item }) => html`<${Card}><${PlaceReply} reply=${review_item} /><//>`
  );
