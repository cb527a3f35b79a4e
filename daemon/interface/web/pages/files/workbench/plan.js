// plan.js - the plan of a monitored household, on its own page and on those of its cases.
import { html } from './view.js';
import { Card, table } from './components.js';
import { Requirements, metCount } from './exit.js';
import { amount } from './format.js';
import { Descriptions, UNKNOWN, tag } from './profile.js';

/** @param {{rows: Schema<'DeliveredMeasure'>[]}} props */
export const Measures = ({ rows }) =>
  table({
    label: '已落实的措施',
    rows,
    none: '还没有记录措施。',
    columns: {
      '日期': 'day',
      '措施…': m => `${m.kind ? m.kind.label : '其他'}${m.ended_on ? '（已停）' : ''}`,
      '金额': m => amount(m.amount),
    },
  });

/**
 * `shown` is the number of the case whose page this is, if any. That page lists its own conditions.
 * @param {{plan?: Schema<'Plan'>, shown?: number}} props
 */
export const Plan = ({ plan, shown }) =>
  plan &&
  html`
    <${Card} title="一户一策" actions=${!shown && html`<a href="#case/${plan.case}">去办理</a>`}>
      <${Descriptions}
        values=${{
          '风险': plan.risk || UNKNOWN,
          '纳入日期': plan.monitored_on || UNKNOWN,
          '最近走访': plan.visited_on || '没有记录',
          '下次走访': plan.is_visit_due ? tag('该去了', 'bad') : plan.next_visit_on,
        }}
      />
      <${Measures} rows=${plan.measures} />
      ${
        !shown &&
        html`
          <details class="fold">
            <summary>消除风险的条件${' '}<small>${metCount(plan.requirements)}</small></summary>
            <${Requirements} rows=${plan.requirements} />
          </details>
        `
      }
    <//>
  `;
