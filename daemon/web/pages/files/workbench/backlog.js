// backlog.js - the cases that wait for their township's visit budget, and the form that sets the
// budget.
import { html, useState } from './view.js';
import { can, post, useData } from './data.js';
import { Action, Card, Empty, Field, Figure, Form, loaded, options, table } from './components.js';
import { minute } from './format.js';

const WORKDAYS = 5;

/** @param {{backlog: Result<'backlog/show'>}} props */
export const Levels = ({ backlog }) => html`
  <div class="figures">
    <${Figure} n=${backlog.held_count} label="户排队待发" />
    ${backlog.waiting_levels.map(
      ({ level, held_count }, i) =>
        html`<${Figure} n=${held_count} label=${level.label} calls=${i === 0} />`
    )}
  </div>
`;

/**
 * Says how long the fullest township needs at `visits` a week, for all its cases and for the red
 * ones.
 * @param {Result<'backlog/show'>} backlog
 * @param {number} visits
 */
function forecast({ waiting_townships: townships, waiting_levels: levels }, visits) {
  if (townships.length === 0 || !(visits > 0)) return '以后随时可以改。';
  /** @param {number} n */
  const weeks = n => (n <= visits ? '一周内' : `约${Math.ceil(n / visits)}周`);
  const red = Math.max(...townships.map(t => t.red_count));
  return `最多的${townships[0].area.name}有${townships[0].held_count}户，${weeks(townships[0].held_count)}发完${red > 0 ? `；各乡镇的${levels[0].level.label}${weeks(red)}发完` : ''}。`;
}

/** @param {FormValues} values */
const setBudget = ({ visits, period, scope, once }) =>
  post('setting/set', {
    name: 'visit_budget',
    value: JSON.stringify({ per_township: visits, period, scope }),
    once,
  });

/**
 * A form that sets the visit budget, and then runs `then`, which returns the message to show.
 * @param {{backlog: Result<'backlog/show'>, label: string, then: () => string | Promise<string>}} props
 */
export function RateForm({ backlog, label, then }) {
  const [visits, setVisits] = useState(backlog.per_township);
  const [period, setPeriod] = useState(backlog.budget_period.name);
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
        initial=${backlog.per_township}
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
      <${Field}
        label="名额管哪些"
        name="scope"
        required
        initial=${backlog.budget_scope.name}
        options=${options({ all: '所有的入户', held: '只管存量和扣住的' })}
      />
      <p class="wide" role="status">
        ${forecast(backlog, visits * (period === 'week' ? 1 : WORKDAYS))}
      </p>
    <//>
  `;
}

/** @param {string} reason */
const release = reason => post('backlog/release', { reason }).then(() => '正在全部发出。');

export const Backlog = () =>
  loaded(
    useData('backlog/show'),
    backlog => html`
      ${backlog.held_count > 0 && html`<${Levels} backlog=${backlog} />`}
      <${Card}
        title="入户名额"
        note=${backlog.release_at && `下一批 ${minute(backlog.release_at)}`}
      >
        <p>
          有名额就马上发。名额不够的，和启用以前就有的存量预警，在这里排队：每个工作日早上发一批，急的在前，时限从发出时算起。倒房、失火、转移不用等。
        </p>
        ${
          can('tune') &&
          html`
            <${RateForm}
              backlog=${backlog}
              label="保存名额"
              then=${() => '已保存，下一批起按新名额发。'}
            />
          `
        }
      <//>
      ${backlog.held_count === 0 && html`<${Card}><${Empty} text="没有排队等入户名额的预警。" /><//>`}
      ${
        backlog.held_count > 0 &&
        html`
          <${Card} title="各乡镇">
            ${table({
              label: '各乡镇排队的预警',
              rows: backlog.waiting_townships,
              columns: {
                '乡镇': t => t.area.name,
                '排队待发': 'held_count',
                [`其中${backlog.waiting_levels[0].level.label}`]: 'red_count',
                '最久等了（工作日）': 'waited_days',
              },
            })}
            <div class="row">
              <a href="#cases?only=waiting">看是哪些户，各排第几</a>
              ${
                backlog.release_at &&
                html`
                  <${Action}
                    label="不再排队，全部发出"
                    asks=${`${backlog.held_count}户的时限会同时开始，不能撤回。原因`}
                    run=${release}
                  />
                `
              }
            </div>
          <//>
        `
      }
    `
  );
