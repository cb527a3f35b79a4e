// tasks.js - one list of the visits to make and the other work that raises no alert.
import { html } from './view.js';
import { act, useData } from './data.js';
import {
  Action,
  Card,
  Chips,
  Choice,
  Pager,
  loaded,
  pageArgs,
  table,
  toHousehold,
} from './components.js';
import { ownerName, placeName } from './format.js';

/** @param {{task: Item<'task/list'>}} props */
function Finish({ task: { household, rule, can_close, case: number } }) {
  if (can_close)
    return html`
      <${Action}
        main
        label="办结"
        asks="办理情况"
        run=${reason => act('task/close', { household: household.id, rule: rule.name, reason })}
      />
    `;
  if (number) return html`<a href="#case/${number}">到预警里办理</a>`;
  return html`<a href="#household/${encodeURIComponent(household.id)}">去记走访</a>`;
}

/** @param {PageProps} props */
export function Tasks({ at, go, places }) {
  const tasks = useData(
    'task/list',
    { visits: true, area: at.area, rule: at.rule, ...pageArgs(at.trail) },
    { seconds: 300 }
  );
  const kinds = (tasks.data ? tasks.data.task_totals : []).map(t => [
    t.rule.name,
    `${t.rule.label} ${t.count}`,
  ]);
  return html`
    <${Card}>
      <div class="row filters">
        <${Choice}
          label="地点"
          any="全部"
          options=${places}
          value=${at.area}
          set=${area => go({ area })}
        />
      </div>
      <${Chips}
        labels=${{ '': '全部', ...Object.fromEntries(kinds) }}
        value=${at.rule || ''}
        set=${rule => go({ rule })}
      />
      ${loaded(
        tasks,
        ({ total, items, next_cursor }) => html`
          <p class="dim">
            共${total}项，本周该去的和等得久的在前。记了走访、部门报来新数据的，任务自动办结；手工办结以后情况没有变的，过些天会再列出来。
          </p>
          ${table({
            label: '任务',
            id: t => `${t.household.id} ${t.rule.name}`,
            rows: items,
            none: '没有待办的任务。',
            columns: {
              '农户…': t => html`
                ${toHousehold(t)}
                <small class="below">${placeName(t)}</small>
              `,
              '为什么去…': t => html`
                ${t.rule.label}
                <small class="below">${t.text}</small>
              `,
              '责任人': ownerName,
              '从哪天起': 'since',
              '办理…': task => html`<${Finish} task=${task} />`,
            },
          })}
          <${Pager} page=${{ total, next_cursor }} trail=${at.trail} go=${trail => go({ trail })} />
        `
      )}
    <//>
  `;
}
