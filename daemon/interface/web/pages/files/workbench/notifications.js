// notifications.js - the people who have been notified and who will be, for a case or an import.
import { html } from './view.js';
import { useData } from './data.js';
import { Card, table } from './components.js';
import { minute } from './format.js';

/** @type {Record<string, string>} */
const TONES = { delivered: 'good', failed: 'bad', no_recipient: 'bad' };

/** @param {Schema<'Notification'> | Schema<'NotificationTotal'>} row */
const stateOf = ({ state }) => html`<span class=${TONES[state.name]}>${state.label}</span>`;

/** @param {Schema<'Notification'>} row */
const timeOf = ({ at, delivered_at, expected_at }) =>
  expected_at ? `预计 ${minute(expected_at)}` : at ? minute(delivered_at || at) : '轮到就发';

/** @param {{c: Result<'case/show'>}} props */
export const CaseNotifications = ({ c }) =>
  (c.level.name !== 'none' || c.notifications.length > 0) &&
  html`
    <${Card} title="通知情况">
      ${!c.has_notified && html`<p class="bad">还没有通知到任何人。</p>`}
      ${
        c.notifications.length > 0 &&
        table({
          label: '通知情况',
          rows: c.notifications,
          columns: {
            '通知谁…': 'name',
            '内容': n => n.kind.label,
            '情况…': stateOf,
            '时间': timeOf,
          },
        })
      }
    <//>
  `;

/** @param {Schema<'NotificationTotal'>} row */
const recipientsOf = ({ recipient_names: names, recipient_count: count }) =>
  names.join('、') + (count > names.length ? `等，人和群共${count}个` : '');

/**
 * Follows the alerts of an imported file while their messages leave.
 * @param {{record: Result<'upload/show'>}} props
 */
export function ImportNotifications({ record }) {
  const { data = record } = useData('upload/show', { upload: record.upload }, { seconds: 10 });
  if (!data.notified) return null;
  const { case_count: count, is_evaluating, notification_totals: rows } = data.notified;
  if (count === 0)
    return html`<p>
      ${is_evaluating ? '正在研判，暂时没有新预警。' : `${record.refused_count > 0 ? '收下的行里' : ''}没有新预警，所以没有通知责任人。`}
    </p>`;
  return html`
    <h4>通知情况</h4>
    <p>
      表里的户和村，导入以来有${count}件新预警${is_evaluating && '，还在研判'}。一件要通知几个人，可能算在几行里。
      <a href="#cases?only=held">看全县等待发送的</a>
    </p>
    ${table({
      label: '通知情况',
      rows,
      columns: {
        '情况…': stateOf,
        '预警': row => `${row.case_count}件`,
        '通知谁…': recipientsOf,
        '预计发送': row => row.expected_at && minute(row.expected_at),
      },
    })}
  `;
}
