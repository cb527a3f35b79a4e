// upcoming.js - what will happen to a case if nobody acts on it.
import { html } from './view.js';
import { useData } from './data.js';
import { Card, loaded } from './components.js';
import { minute, weekday } from './format.js';
import { Moment } from './profile.js';

const DAYS = 14;
const SHOWN = 8;

/** @param {Item<'upcoming'>} u */
function titleOf({ kind, message_kind, old_level, level }) {
  if (old_level && level) return `${kind.label}：${old_level.label} → ${level.label}`;
  if (!message_kind || kind.name === 'call') return kind.label;
  return `${kind.label}：${message_kind.label}`;
}

/** @param {Item<'upcoming'>} u */
const entry = u => html`
  <${Moment}
    when="${minute(u.at)} ${weekday(u.at)}${u.count ? `起，当天${u.count}次` : ''}"
    title=${titleOf(u)}
    by=${u.message_kind && u.cadre && `给${u.cadre.name}`}
    tone=${!u.message_kind && 'marked'}
    >${u.text}<//
  >
`;

/**
 * Each answer costs the server a run of the case's village, so it is renewed only with the case.
 * @param {{c: Result<'case/show'>}} props
 */
export function Upcoming({ c }) {
  const key = JSON.stringify([c.state.name, c.due, c.timeline.slice(-1), c.timeline.length]);
  const outlook = useData(
    'upcoming',
    { case: c.case, nearby: true, days: DAYS, limit: SHOWN },
    { live: false, key, headers: { 'X-Background': '1' } }
  );
  return html`
    <${Card} title="接下来" note="如果一直没有人答复">
      ${loaded(outlook, ({ items, total = 0 }) =>
        items.length === 0
          ? html`<p class="dim">${DAYS}天之内不会催办或上报。</p>`
          : html`
              <ol class="timeline" aria-label="接下来">
                ${items.map(entry)}
              </ol>
              ${total > SHOWN && html`<p class="dim">${DAYS}天之内还有${total - SHOWN}项。</p>`}
            `
      )}
    <//>
  `;
}
