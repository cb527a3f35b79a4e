// reviews.js - review items: their rows on the to-do page, and the page of one proposal or report.
import { html } from './view.js';
import { act, submit, useData } from './data.js';
import { Action, Card, Pager, Phone, loaded, pageArgs, table, toHousehold } from './components.js';
import { changesText, date, minute, monthDay, placeName } from './format.js';

/** @typedef {Schema<'ReviewItem'>} ReviewItem */

/**
 * The page on which a kind is dealt with, if it has one of its own.
 * @type {Record<string, string>}
 */
export const workPages = {
  no_approver: '#staff',
  tuning: '#tune',
  storm: '#cases',
  application: '#applications',
  unconfirmed_application: '#applications?state=unconfirmed',
  unowned_case: '#todo?kind=unowned_case',
  unowned_household: '#todo?kind=unowned_household',
  bad_phone: '#todo?kind=bad_phone',
  dead_letter: '#todo?kind=dead_letter',
  upload: '#upload?kind=upload',
  feed: '#upload?kind=feed',
  large_bill: '#differences?kind=large_bill',
  match: '#differences?kind=match',
  pending: '#differences?kind=pending',
  refused_row: '#differences?kind=refused_row',
  rejected_event: '#differences?kind=rejected_event',
};

/** @param {ReviewItem} item */
const assign = item => html`<a class="main" href="#assign/${item.review}">记到一户</a>`;

/**
 * What a kind offers besides being closed.
 * @type {Record<string, (item: ReviewItem) => Content>}
 */
const moreActions = {
  help: assign,
  objection: assign,
  report: assign,
  unread: assign,
};

/** @param {{household?: Schema<'HouseholdReference'>}} row */
const familyOf = ({ household }) => household && toHousehold({ household });

/** @param {ReviewItem} item */
function stateOf({ state, decided_by, approved_by, reason, lacking_count, expires_on }) {
  const parts = expires_on
    ? [
        approved_by && `${approved_by}已同意`,
        `还要${lacking_count}人批准`,
        `${date(expires_on)}以后作废`,
      ]
    : [state.label, decided_by, reason];
  return parts.filter(Boolean).join('，');
}

/**
 * The answers to the program's questions about records, by kind. The first approves.
 * @type {Record<string, [string, string] | undefined>}
 */
const ANSWERS = {
  same_record: ['是同一笔，去掉前一笔', '是两笔，都算'],
  changed_back: ['不是重发，按这次报的算', '是重发的，这次不算'],
  refund_included: ['已经扣过了', '还没有扣，要扣'],
  wrong_record: ['记录没有错，恢复算数', '确实有误，已告知部门'],
};

/** @param {{item: ReviewItem, answers: [string, string]}} props */
const Question = ({ item: { review = 0, revision }, answers: [yes, no] }) => html`
  <${Action} main label=${yes} run=${() => act('review/approve', { review, revision })} />${' '}
  <${Action} label=${no} run=${() => act('review/decline', { review, reason: no })} />
`;

/** @param {ReviewItem} item */
function actionsOf(item) {
  const { review, kind, is_proposal, can_decide } = item;
  const more = moreActions[kind.name];
  const answers = ANSWERS[kind.name];
  if (can_decide && workPages[kind.name]) return html`<a href=${workPages[kind.name]}>去办理</a>`;
  if (answers && can_decide) return html`<${Question} item=${item} answers=${answers} />`;
  if (item.can_move) return html`<a href="#assign/${review}">记错了，换一户</a>`;
  if (is_proposal) return html`<a href="#review/${review}">${can_decide ? '去审批' : '查看'}</a>`;
  if (kind.name === 'change')
    return html`<a href="#review/${review}">${can_decide ? '去核对' : '查看'}</a>`;
  return (
    can_decide &&
    review &&
    html`
      ${more && more(item)}${' '}
      <${Action}
        label="办结"
        asks=${kind.name === 'objection' ? '核实的结果（可能印上审批表，不要写反映人）' : '怎么办的'}
        run=${reason => act('review/close', { review, reason })}
      />
    `
  );
}

/**
 * @param {ReviewItem} item
 * @param {boolean} [showsState]
 * @returns {import('./todo.js').Row}
 */
export const reviewRow = (item, showsState) => ({
  key: `review ${item.review || [item.kind.name, placeName(item), item.summary]}`,
  place: item.household
    ? html`${familyOf(item)}<small class="below">${placeName(item)}</small>`
    : placeName(item),
  what: html`
    ${item.summary}${item.text && html`<p>“${item.text}”</p>`}
    ${(item.by || item.phone) && html`<small class="below">提出人 ${item.by}${' '}<${Phone} number=${item.phone} /></small>`}
    ${showsState && html`<small class="below">${stateOf(item)}</small>`}
  `,
  when: `${monthDay(item.at)} ${minute(item.at).slice(11)}`,
  action: actionsOf(item),
});

/**
 * Goes back to the list, and only then returns the message, because a change of page clears it.
 * @param {string} message
 * @returns {Promise<string>}
 */
export function backToList(message) {
  location.hash = 'todo';
  return new Promise(resolve =>
    addEventListener('hashchange', () => resolve(message), { once: true })
  );
}

/** @param {{item: ReviewItem}} props */
const Decision = ({ item: { review = 0, revision, count, can_decide, expires_on } }) => html`
  <div class="row stays">
    ${
      expires_on &&
      can_decide &&
      html`<${Action}
        main
        label=${count > 1 ? `批准全部${count}项` : '批准'}
        run=${() => submit('review/approve', { review, revision }).then(backToList)}
      />`
    }
    ${
      expires_on &&
      html`<${Action}
        label=${can_decide ? '退回' : '取消申请'}
        asks="原因"
        run=${reason => act('review/decline', { review, reason }).then(backToList)}
      />`
    }
    ${
      !expires_on &&
      can_decide &&
      html`<${Action}
        main
        label="核对过了"
        asks="核对的结果"
        run=${reason => act('review/close', { review, reason }).then(backToList)}
      />`
    }
    <a href="#todo">返回列表</a>
  </div>
`;

/**
 * Shows one item. It is not reloaded, so that the approval covers exactly what was read.
 * @param {PageProps} props
 */
export const Review = ({ id, at: { trail }, go }) =>
  loaded(
    useData('review/show', { review: Number(id), ...pageArgs(trail) }, { live: false }),
    ({ review_item: item, ...page }) => html`
      <${Card} title="${item.review}号 ${item.kind.label}" note="${item.by} ${minute(item.at)}">
        <p>${placeName(item)}${' '}${familyOf(item)}${' '}${item.summary}</p>
        ${item.text && html`<p>提出人写的原因：${item.text}</p>`}
        <p><b>${stateOf(item)}</b></p>
        ${item.kind.name === 'change' && html`<p>改动已经生效，不用批准。改错了的，请改回来。</p>`}
        ${
          page.items.length > 0 &&
          table({
            label: item.is_proposal ? '批准以后的变动' : '已经生效的改动',
            rows: page.items,
            columns: {
              '地点': page.items.some(row => row.area) && placeName,
              '户主': page.items.some(row => row.household) && familyOf,
              '内容…': 'text',
              '改动…': page.items.some(row => row.fact_changes.length > 0) && changesText,
            },
          })
        }
        <${Pager} page=${page} trail=${trail} go=${trail => go({ trail })} />
        ${item.can_decide && html`<p class="dim">${item.is_proposal ? '批准' : '核对'}会记在您的名下。拿不准的，请先打电话向本人或村里核实。</p>`}
        <${Decision} item=${item} />
      <//>
    `
  );
