// case.js - one case: its stage, what to do next and its timeline.
import { html, useState } from './view.js';
import { ManageButtons, actOn } from './cases.js';
import { act, can, me, useData } from './data.js';
import { Action, Card, Field, Form, Income, Level, Phone, loaded, table } from './components.js';

const Stages = ({ stages }) => html`
  <ol class="stages" aria-label="办理阶段">
    ${stages.map(
      s => html`
        <li class=${s.day && 'reached'} aria-current=${s.is_current ? 'step' : undefined}>
          ${s.label}
          <small>${s.day}</small>
        </li>
      `
    )}
  </ol>
`;

const Timeline = ({ steps }) => html`
  <ol class="timeline" aria-label="办理经过">
    ${steps.map(
      s => html`
        <li class=${s.who && 'by-person'}>
          <time>${s.at}</time>
          <p>
            <b>${s.what}</b>
            ${s.times && `（${s.times}次）`} ${s.who && html`<span class="who">${s.who}</span>`}
            ${s.text}
          </p>
        </li>
      `
    )}
  </ol>
`;

// A cause's first sentence says what happened, and the others how that was calculated.
function Cause({ cause }) {
  const [what, ...how] = (cause.text || cause.label).split('。');
  return html`
    <li>${what}${how.length > 0 && html`<small class="below">${how.join('。')}</small>`}</li>
  `;
}

const Head = ({ c }) => html`
  <${Card}
    title=${html`
      <${Level} level=${c.level} />
      ${' '}${c.place} ${c.head || c.name}
    `}
    actions=${html`
      ${c.household && html`<a href="#household/${encodeURIComponent(c.household)}">农户档案</a>`}
      <a href="/form/${c.number}/file">打印表格</a>
    `}
  >
    <dl class="facts">
      ${Object.entries({
        '预警编号': c.number,
        '户尾号': c.tail,
        '责任人': c.owner || '没有',
        '办理状态': `${c.state_label}${c.outcome ? `：${c.outcome}` : ''}`,
        '办理时限':
          c.due &&
          html`
            ${c.due} 周${c.weekday}
            <span class=${c.late && 'bad'}>（${c.left}）</span>
            ${c.provisional && '暂定'}
          `,
        '纳入总时限':
          c.entry_due &&
          html` ${c.entry_due}${c.is_entry_late && html`<span class="bad">（已超期）</span>`} `,
      }).map(
        ([label, value]) =>
          value &&
          html`
            <div>
              <dt>${label}</dt>
              <dd>${value}</dd>
            </div>
          `
      )}
    </dl>
    <${Stages} stages=${c.stages} />
  <//>
`;

// Who proposes what and why, what others have decided since, and how the family lives.
const Proposal = ({ c, means }) => html`
  <${Card} title="审批事项">
    ${c.proposal.map(
      s => html`
        <p>
          ${s.who}${' '}
          <b>${s.what}</b>
          ${' '}${s.text}${' '}
          <small class="dim">${s.at}</small>
        </p>
      `
    )}
    <dl class="facts">
      ${[
        ['户类型', means.kind],
        ['家庭人口', means.size],
        ['人均收入', means.income_per_head],
        ['人均花销、损失', means.costs_per_head],
        ...means.assets.map(a => [a.label, a.text]),
      ].map(
        ([label, value]) => html`
          <div>
            <dt>${label}</dt>
            <dd>${value || '不详'}</dd>
          </div>
        `
      )}
    </dl>
    ${table({
      label: '家庭成员',
      rows: means.members,
      columns: {
        '姓名': m => html`<span class="wraps">${m.name}</span>`,
        '关系': 'relation',
        '年龄': 'age',
        '健康状况': 'health',
      },
      none: '名册里没有登记成员。',
    })}
  <//>
`;

const MeasureFields = ({ measures }) => html`
  <${Field}
    label="帮扶措施"
    name="measure"
    required
    any="请选择"
    options=${measures.map(m => ({ name: m.label, label: m.label + (m.needs_reason ? '（和原因不对应，要写理由）' : '') }))}
  />
  <${Field} label="金额" name="amount" type="number" min="0" max="5000000" step="0.01" hint="元" />
  <${Field} label="提供单位" name="provider" maxlength="30" hint="不填就是主管部门" />
  <${Field} label="到户日期" name="delivered" type="date" initial=${me.today} max=${me.today} />
  <${Field} label="理由或说明" name="reason" maxlength="60" />
`;

const CategoryFields = ({ categories }) => html`
  <${Field}
    label="监测对象类别"
    name="category"
    required
    any="请选择"
    options=${categories.map(name => ({ name, label: name }))}
  />
  <${Field} label="意见" name="reason" maxlength="60" />
`;

// The primary action is the approval if there is one. Else it is the reminder for a supervisor, and
// the first answer for others.
function Next({ c }) {
  const acts = c.acts || [],
    last = c.steps.filter(s => s.who).pop();
  const supervises = can('manage') && c.owner !== me.name && !c.is_approval;
  const primary = !supervises && (acts.find(a => a.act === 'agreed') || acts[0]);
  const [opened, open] = useState(''),
    form = acts.find(a => a.field === opened);
  const button = a =>
    a.measures || a.categories
      ? html`
          <button key=${a.field} class=${a === primary && 'main'} onClick=${() => open(a.field)}>
            ${a.label}
          </button>
        `
      : html`
          <${Action}
            key=${a.act}
            main=${a === primary}
            label=${a.label}
            choices=${a.choices}
            asks=${a.field && (a.field === 'measure' ? '其他措施' : '原因')}
            run=${word => actOn([c], { act: a.act, [a.field]: word })}
          />
        `;
  const manage =
    !c.outcome &&
    can('manage') &&
    html`<div class="row"><${ManageButtons} main=${supervises} cases=${[c]} /></div>`;
  return html`
    <${Card} title="下一步">
      <p><b>${supervises && !c.outcome && c.owner && `等${c.owner}办理：`}${c.asks}</b></p>
      ${
        c.is_held &&
        html`
          <p class="bad">
            这条预警暂缓发送，责任人还没有收到短信。${c.rank && `排队等入户名额，本乡镇排第${c.rank}，${c.waited}。`}
          </p>
        `
      }
      ${last && html`<p class="dim">最新进展：${last.who} ${last.what} ${last.text}</p>`}
      ${supervises && manage}
      ${(c.conditions || []).map(
        x => html`<p class="dim">${x.is_met ? '已满足' : '未满足'}：${x.text}</p>`
      )}
      ${
        form
          ? html`
              <${Form}
                label=${form.measures ? '记下这项帮扶' : '纳入监测'}
                close=${() => open('')}
                run=${values => actOn([c], { act: form.act, ...values })}
              >
                <${form.measures ? MeasureFields : CategoryFields} ...${form} />
              <//>
            `
          : html`
              <div class="row">
                ${
                  c.ticks && html`<a class="main" href="/c/${c.number}">去勾选农户</a>`
                }${acts.map(button)}
              </div>
            `
      }
      ${!supervises && manage}
      ${(c.contacts || []).map(
        p => html`
          <p class="dim">
            ${p.role} ${p.name}${' '}
            <a href="tel:${p.phone}">${p.phone}</a>
          </p>
        `
      )}
    <//>
  `;
}

function Application({ a }) {
  const button = (label, owner) =>
    a.phone_owner !== owner &&
    html`
      <${Action}
        label=${label}
        run=${() => act('application/confirm', { application: a.application, owner })}
      />
    `;
  return html`
    <${Card} title="${a.application}号申报" note="${a.day}${a.proxy ? '，别人代报' : ''}">
      <p>${a.kind} ${a.text}</p>
      ${
        a.phone
          ? html`
              <p>
                <${Phone} number=${a.phone} />
                ${' '}${a.phone_note || '入户时请问清是不是这户的手机。是的话，结果和填写的原因会发给它。'}
              </p>
              <div class="row">${button('是他家的', 'family')}${button('是别人的', 'other')}</div>
            `
          : html`<p class="dim">没有留手机，结果请当面告知。</p>`
      }
    <//>
  `;
}

// Shows the printable text of a query unchanged.
const Printout = ({ path, args }) =>
  loaded(
    useData(path, { ...args, format: 'table' }, { live: false }),
    text => html`<pre>${text}</pre>`
  );

function Annexes({ number, at, go }) {
  const tick = (key, label) => html`
    <label>
      <input
        type="checkbox"
        checked=${!!at[key]}
        onChange=${e => go({ [key]: e.target.checked })}
      />
      ${' '}${label}
    </label>
  `;
  return html`
    <div class=${!at.why && !at.proof && 'unprinted'}>
      <${Card} title="附件" note="供审计和复核；勾选的才显示和打印">
        <div class="row">
          ${tick('why', '研判依据')}${tick('proof', '完整台账和存证')}${
            (at.why || at.proof) && html`<button onClick=${() => print()}>打印附件</button>`
          }
        </div>
        ${
          at.why &&
          html`
            <label class="row">
              按哪一天看${' '}
              <input
                type="date"
                value=${at.day || me.today}
                onChange=${e => go({ day: e.target.value })}
              />
            </label>
            <${Printout} path="explain" args=${{ case: number, date: at.day }} />
          `
        }
        ${at.proof && html`<${Printout} path="case/proof" args=${{ case: number }} />`}
      <//>
    </div>
  `;
}

export const Case = ({ id, at, go }) =>
  loaded(
    useData('workbench/timeline', { case: Number(id) }),
    c => html`
      <${Head} c=${c} />
      <div class="beside unprinted">
        <div>
          <${Next} c=${c} />
          <${Card} title="风险原因">
            ${
              c.why
                ? html`
                    <ul class="causes">
                      ${[c.why, ...c.others].map(cause => html`<${Cause} cause=${cause} />`)}
                    </ul>
                  `
                : html`<p class="dim">原因已经消除。</p>`
            }
            <${Income} ...${c} />
          <//>
          ${c.applications.map(a => html`<${Application} a=${a} />`)}
          <details class="card">
            <summary>查阅记录</summary>
            ${table({ label: '查阅记录', rows: c.looks, columns: { '时间': 'at', '查阅人': 'who' }, none: '还没有别人查阅过。' })}
          </details>
        </div>
        <div>
          ${c.means && html`<${Proposal} c=${c} means=${c.means} />`}
          <${Card} title="办理经过"><${Timeline} steps=${c.steps} /><//>
        </div>
      </div>
      <${Annexes} number=${c.number} ...${{ at, go }} />
    `
  );
