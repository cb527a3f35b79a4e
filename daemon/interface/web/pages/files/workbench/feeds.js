// feeds.js - the table of departments, and the choice of those whose data the county expects.
import { html, useState } from './view.js';
import { can, me, post, useData } from './data.js';
import { Action, Card, loaded, table } from './components.js';
import { minute } from './format.js';
import { saveRejected } from './refused.js';

/**
 * Stores the feeds that the county does not have.
 * @param {Schema<'Feed'>[]} absent
 */
const saveAbsent = absent =>
  post('setting/set', {
    name: 'absent_feeds',
    value: JSON.stringify(absent.map(f => f.feed + (f.heard_on ? `@${f.heard_on}` : ''))),
  });

/** @type {(text: string, detail: string, style?: string) => Content} */
const connectionLine = (text, detail, style = '') => html`
  <div class=${style}>${text}</div>
  <div class="dim">${detail}</div>
`;

/** @param {Schema<'FeedLink'>} link */
function linkLine({ is_down, state, changed_at, address = '', filtered_count }) {
  if (is_down)
    return connectionLine(
      `没有连上：${state.label}`,
      `${minute(changed_at)}起，${address.replace('tcp://', '').replace(/^ipc:.*/, '本机')}`,
      'bad'
    );
  return connectionLine(
    state.label,
    filtered_count ? `已略过订阅范围以外的${filtered_count}条` : ''
  );
}

/** @param {Schema<'SubscriptionStatus'>} s */
function subscriptionLine(s) {
  if (s.error)
    return html`
      <div class="bad">${s.subscription}：读取失败</div>
      <details class="dim">
        <summary>给系统管理员看的原因</summary>
        ${minute(s.read_at)} ${s.error}
      </details>
    `;
  if (s.is_down)
    return connectionLine(`${s.subscription}：读取停了`, `${minute(s.read_at)}以后没有再读`, 'bad');
  const missing = s.missing_count > 0 ? `，${s.missing_count}行不见了，暂时照算` : '';
  return connectionLine(`${s.subscription}：读取正常`, `上次读到${s.row_count}行${missing}`);
}

/** @param {Schema<'Feed'>} f */
function connections(f) {
  const lines = [...f.links.map(linkLine), ...f.subscriptions.map(subscriptionLine)];
  return lines.length > 0 ? html`<div>${lines}</div>` : '-';
}

/**
 * Returns the later of a connection's last success and the last day with data, as from a file.
 * @param {Schema<'Feed'>} f
 */
const lastSuccess = ({ succeeded_at = '', heard_on = '' }) =>
  (succeeded_at > heard_on ? minute(succeeded_at) : heard_on) || '还没有';

/** @param {Schema<'Feed'>} f */
function usualDelay({ delay_days: days }) {
  if (days === undefined) return '-';
  return days === 0 ? '当天' : days > 90 ? '90天以上' : `${days}天`;
}

/** @param {Schema<'Feed'>} f */
function feedCondition(f) {
  const isDown = [...f.links, ...f.subscriptions].some(l => l.is_down);
  const problems = f.troubles.map(t => t.text);
  if (isDown) problems.unshift('收不到新数据，请找系统管理员');
  if (f.is_stale && problems.length === 0)
    problems.push(
      `过期：${f.heard_on ? '上次以后没有再报' : '还没报过'}，应每${f.period_days}天一次`
    );
  if (problems.length > 0) return html`<span class="bad">${problems.join('；')}</span>`;
  if (f.is_absent) return '本县没有这项数据';
  if (f.refused_count) return '有没收下的，请核对';
  return f.heard_on ? '正常' : '等第一次报送';
}

/** @param {Schema<'Feed'>} f */
const feedDetails = f => html`
  ${f.closed_on && html`<small class="below">最近一批${f.declared_count}条，到了${f.arrived_count}条</small>`}
  ${!!f.held_count && html`<small class="below">${f.held_count}条预警在等它的数据</small>`}
`;

/**
 * Checks whether a user may switch the reminders about a feed. Only the operator can switch off one
 * that has sent data.
 * @param {Schema<'Feed'>} f
 */
const canSwitch = f => f.period_days > 0 && (f.is_absent || !f.heard_on || me.is_in_setup);

/** @type {(f: Schema<'Feed'>, all: Schema<'Feed'>[]) => Content} */
const reminderSwitch = (f, all) =>
  canSwitch(f) &&
  html`
    <${Action}
      label=${f.is_absent ? '恢复催报' : '不再催报'}
      run=${() =>
        saveAbsent(all.filter(g => (g === f ? !g.is_absent : g.is_absent))).then(() =>
          f.is_absent
            ? `已保存。${f.feed}过期没给数据，就提醒县里。`
            : `已保存。要等${f.feed}的数据才能判断的预警不会发；它给了数据照样收，并恢复催报。`
        )}
    />
  `;

/**
 * Lists only the department `feed`, or with `isTroubled` those that the to-do page counts.
 * @param {{feed?: string, isTroubled?: boolean}} props
 */
export const Departments = ({ feed, isTroubled } = {}) => html`
  <${Card}
    title=${isTroubled ? '未报送或数据异常的部门' : '各部门报送情况'}
    icon="i-table"
    note="“通常滞后”从事情发生算到本系统收到。报得越晚，干部知道得越晚。"
    actions=${(feed || isTroubled) && html`<a href="#upload">导入表格，看全部部门</a>`}
  >
    ${loaded(useData('feed/list', { limit: 1000 }), ({ items }) =>
      table({
        label: '各部门报送情况',
        id: 'feed',
        rows: items.filter(f =>
          feed ? f.feed === feed : !isTroubled || f.troubles.length > 0 || f.lost_at
        ),
        columns: {
          '部门': f => f.feed || '没写来源的',
          '情况…': f => [feedCondition(f), feedDetails(f)],
          '自动接收…': items.some(f => f.links.length + f.subscriptions.length > 0) && connections,
          '最近成功接收': lastSuccess,
          '报送周期': f => (f.period_days > 0 ? `${f.period_days}天` : '不定期'),
          '通常滞后': usualDelay,
          '没收下的': f =>
            f.refused_count === 0
              ? '没有'
              : html`
                  <${Action}
                    label=${f.refused_count ? `导出${f.refused_count}条` : '导出'}
                    run=${() => saveRejected({ feed: f.feed, anonymous: !f.feed })}
                  />
                `,
          '办理': can('tune') && items.some(canSwitch) && (f => reminderSwitch(f, items)),
        },
      })
    )}
  <//>
`;

/**
 * The setup guide's question: which departments will send data?
 * @param {{label: string, then: () => string | void}} props
 */
export function FeedChoice({ label, then }) {
  const [ticks, setTicks] = useState(/** @type {Record<string, boolean>} */ ({}));
  /** @param {Schema<'Feed'>} f */
  const has = f => (f.feed in ticks ? ticks[f.feed] : !f.is_absent);
  return loaded(useData('feed/list'), ({ items }) => {
    const feeds = items.filter(f => f.period_days > 0);
    const save = () => saveAbsent(feeds.filter(f => !has(f))).then(then);
    return html`
      <p>
        勾上会定期给数据的部门，过期没给就提醒县里。没勾的不提醒，给了照样收，并从此算作勾上；要等它的数据才能判断的预警不会发。
      </p>
      ${feeds.map(
        f => html`
          <p>
            <label class="row">
              <input
                type="checkbox"
                checked=${has(f)}
                onChange=${e => setTicks({ ...ticks, [f.feed]: e.target.checked })}
              />
              ${f.feed}（每${f.period_days}天）
            </label>
          </p>
        `
      )}
      <div class="row"><${Action} main label=${label} run=${save} /></div>
    `;
  });
}
