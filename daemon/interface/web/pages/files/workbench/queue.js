// queue.js - the cases that storms hold, and the form that sets how fast they leave.
import { html, useState } from './view.js';
import { can, post, useData } from './data.js';
import { Field, Figure, Form, loaded, options, table } from './components.js';

const WORKDAYS = 5;

/** @param {{queue: Result<'storm/summary'>}} props */
export const Levels = ({ queue }) => html`
  <div class="figures">
    <${Figure} n=${queue.held_count} label="户排队待发" />
    ${queue.waiting_levels.map(
      ({ level, held_count }, i) =>
        html`<${Figure} n=${held_count} label=${level.label} calls=${i === 0} />`
    )}
  </div>
`;

/**
 * Says how long the fullest township needs at `visits` a day.
 * @param {Result<'storm/summary'>} queue
 * @param {number} visits
 */
function forecast({ waiting_townships: townships }, visits) {
  if (townships.length === 0 || !(visits > 0)) return '以后随时可以改。';
  /** @param {number} n */
  const days = n => `${Math.ceil(n / visits)}天`;
  return `最多的${townships[0].area.name}有${townships[0].held_count}户，${days(townships[0].held_count)}发完。`;
}

/** @param {FormValues} values */
const setBudget = ({ visits, period }) =>
  post('setting/set', {
    name: 'visit_budget',
    value: JSON.stringify({ per_township: visits, period }),
  });

/**
 * A form that sets the visit budget, and then runs `then`, which returns the message to show.
 * @param {{queue: Result<'storm/summary'>, label: string, then: () => string | Promise<string>}} props
 */
export function RateForm({ queue, label, then }) {
  const [visits, setVisits] = useState(queue.per_township);
  const [period, setPeriod] = useState(queue.budget_period.name);
  return html`
    <${Form}
      label=${label}
      run=${values => setBudget(values).then(saved => (saved.review ? '调低名额要另一位县专干同意，已经提交。' : then()))}
    >
      <${Field}
        label="每个乡镇入户几户"
        name="visits"
        type="number"
        min="1"
        max="10000"
        required
        initial=${queue.per_township}
        onInput=${e => setVisits(Number(e.target.value))}
      />
      <${Field}
        label="多久算一期"
        name="period"
        required
        initial=${period}
        options=${options({ day: '每天', week: '每周' })}
        onChange=${e => setPeriod(e.target.value === 'week' ? 'week' : 'day')}
      />
      <p class="wide" role="status">
        ${forecast(queue, period === 'week' ? Math.ceil(visits / WORKDAYS) : visits)}
      </p>
    <//>
  `;
}

export const Queue = () =>
  loaded(
    useData('storm/summary'),
    queue => html`
      <div>
        <h3>入户名额</h3>
        <p>
          没有放行的激增和启用前的预警，每天早上按名额发一批，节假日照发，急的在前，时限从发出时算起。平常的预警和倒房、失火、转移不用等。
        </p>
        ${
          queue.held_count > 0 &&
          html`
            ${table({
              label: '各乡镇排队的预警',
              rows: queue.waiting_townships,
              columns: {
                '乡镇': t => t.area.name,
                '排队待发': 'held_count',
                '最久等了（工作日）': 'waited_days',
              },
            })}
            <p><a href="#cases?only=held">看是哪些户，各排第几</a></p>
          `
        }
        ${
          can('tune') &&
          html`
            <details>
              <summary>每个乡镇${queue.budget_period.label}${queue.per_township}户，修改</summary>
              <${RateForm}
                queue=${queue}
                label="保存名额"
                then=${() => '已保存，下一批起按新名额发。'}
              />
            </details>
          `
        }
      </div>
    `
  );
