// backlog.js - the cases that wait for their township's visit budget, and the form that sets the
// budget.
import { html, useState } from './view.js';
import { can, post, useData } from './data.js';
import { Action, Card, Field, Figure, Form, loaded, options, table } from './components.js';

const WORKDAYS = 5;

export const Levels = ({ backlog }) => html`
  <div class="figures">
    <${Figure} n=${backlog.held} label="户排队待发" />
    ${backlog.levels.map(
      (level, i) => html`<${Figure} n=${level.held} label=${level.label} calls=${i === 0} />`
    )}
  </div>
`;

// Says how long the fullest township needs at `visits` a week, for all its cases and for the red
// ones.
function forecast({ townships, levels }, visits) {
  if (townships.length === 0 || !(visits > 0)) return '以后随时可以改。';
  const weeks = n => (n <= visits ? '一周内' : `约${Math.ceil(n / visits)}周`);
  const red = Math.max(...townships.map(t => t.red));
  return `最多的${townships[0].name}有${townships[0].held}户，${weeks(townships[0].held)}发完${red > 0 ? `；各乡镇的${levels[0].label}${weeks(red)}发完` : ''}。`;
}

// A form that sets the visit budget, and then runs `then`, which returns the message to show.
export function RateForm({ backlog, label, then }) {
  const [visits, setVisits] = useState(backlog.per_township);
  const [period, setPeriod] = useState(backlog.period);
  return html`
    <${Form} label=${label} run=${values => post('backlog/rate', values).then(then)}>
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
        onChange=${e => setPeriod(e.target.value)}
      />
      <${Field}
        label="名额管哪些"
        name="scope"
        required
        initial=${backlog.scope}
        options=${options({ all: '所有的入户', held: '只管存量和扣住的' })}
      />
      <p class="wide" role="status">
        ${forecast(backlog, visits * (period === 'week' ? 1 : WORKDAYS))}
      </p>
    <//>
  `;
}

const release = reason => post('backlog/release', { reason }).then(() => '正在全部发出。');

export const Backlog = () =>
  loaded(
    useData('backlog/show'),
    backlog => html`
      ${
        backlog.held === 0
          ? html`<p class="card">没有排队等入户名额的预警。</p>`
          : html`<${Levels} backlog=${backlog} />`
      }
      <${Card} title="入户名额" note=${backlog.next && `下一批 ${backlog.next}`}>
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
      ${
        backlog.held > 0 &&
        html`
          <${Card} title="各乡镇">
            ${table({ label: '各乡镇排队的预警', id: 'name', rows: backlog.townships, columns: { '乡镇': 'name', '排队待发': 'held', [`其中${backlog.levels[0].label}`]: 'red', '最久等了（工作日）': 'longest' } })}
            <div class="row">
              <a href="#cases?only=waiting">看是哪些户，各排第几</a>
              ${
                backlog.next &&
                html`
                  <${Action}
                    label="不再排队，全部发出"
                    asks=${`${backlog.held}户的时限会同时开始，不能撤回。原因`}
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
