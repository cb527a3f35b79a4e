// audit.js - the auditor's list and export of the audit records.
import { html, useState } from './view.js';
import { download, me, useData } from './data.js';
import { Card, Field, Form, loaded, pageArgs, table } from './components.js';
import { changesText, minute } from './format.js';

const kinds = {
  viewed: '查看、导出',
  printed: '打印表格',
  listed: '在名单里查看、导出',
  command: '操作',
  changed: '改动',
  refused: '被拒绝',
  login: '登录',
  login_failed: '登录失败',
  login_limit: '登录受限',
  device: '新设备',
  phone_tested: '收到测试短信',
  session_ended: '登录结束',
  code: '管理员代取验证码',
  logout: '挂失手机',
  totp: '绑定动态口令',
  totp_used: '输入动态口令',
  totp_failed: '动态口令不对',
  totp_reset: '解除动态口令',
  rules: '启用标准',
  setting: '修改设置',
  token: '发令牌、大屏通行证',
  token_revoked: '收回令牌、通行证',
  lookup: '按身份证号查询',
};

/** @type {(label: string, identifier: string) => Content} */
const folded = (label, identifier) =>
  html`<details>
    <summary>${label}</summary>
    ${identifier}
  </details>`;

/** @type {Columns<Schema<'AuditRecord'>>} */
const columns = {
  '时间': r => minute(r.at),
  '人员': r => `${r.name || r.by}${r.remark ? `（${r.remark}）` : ''}`,
  '类别': r => r.kind.label,
  '户': r => r.household && `${r.household.name} ${r.household.id}`,
  '对象…': 'object_text',
  '做了什么…': r => html`${r.action_text}${r.local_command && folded('本机命令', r.local_command)}`,
  '改动…': changesText,
  '来源地址': 'address',
};

/** @param {{filter: Args<'audit/list'>, children?: Content}} props */
function Records({ filter, children }) {
  const [cursor, setCursor] = useState('');
  return html`
    <${Card} title="审计记录" note="用来保护农户，不用来考核">
      ${children}
      ${loaded(
        useData('audit/list', { ...filter, ...pageArgs(cursor) }),
        ({ items, next_cursor }) => html`
          ${table({ label: '审计记录', rows: items, columns })}
          <p class="row">
            ${cursor && html`<button onClick=${() => setCursor('')}>最新的</button>`}
            ${next_cursor && html`<button onClick=${() => setCursor(next_cursor)}>更早的</button>`}
          </p>
        `
      )}
    <//>
  `;
}

/** @type {(filter: Args<'audit/list'>, period: FormValues) => Promise<string>} */
const save = (filter, { from, to }) =>
  download(`审计记录-${me.today}`, 'audit/list', { ...filter, from, to }).then(() => '已经导出。');

/** @type {(at: PageProps['at']) => Args<'audit/list'>} */
const filterOf = at => ({
  kind: at.kind,
  subject: at.household ? `household/${at.household}` : at.case && `case/${at.case}`,
});

/** @param {PageProps} props */
export const Audit = ({ at, go }) => html`
  <${Records} key=${`${at.kind} ${at.case} ${at.household}`} filter=${filterOf(at)}>
    <div class="row">
      <label>
        类别${' '}
        <select onChange=${e => go({ kind: e.target.value })}>
          <option value="">全部</option>
          ${Object.entries(kinds).map(
            ([name, label]) =>
              html`<option value=${name} selected=${name === at.kind}>${label}</option>`
          )}
        </select>
      </label>
      <label>
        只看一个编号${' '}
        <input
          type="number"
          defaultValue=${at.case}
          onChange=${e => go({ case: e.target.value, household: '' })}
        />
      </label>
      <label>
        只看一户${' '}
        <input
          placeholder="户编号"
          defaultValue=${at.household}
          onChange=${e => go({ household: e.target.value.trim(), case: '' })}
        />
      </label>
    </div>
  <//>
  <${Card} title="导出审计记录" note="按上面选的类别、编号或户">
    <${Form} label="导出" run=${period => save(filterOf(at), period)}>
      <${Field}
        label="从哪天"
        name="from"
        type="date"
        required
        initial=${`${me.today.slice(0, 8)}01`}
      />
      <${Field} label="到哪天" name="to" type="date" />
    <//>
  <//>
`;
