// audit.js - the auditor's list and export of the audit records.
import { html, useState } from './view.js';
import { download, me, useData } from './data.js';
import { Card, Field, Form, loaded, pageArgs, table } from './components.js';
import { minute } from './format.js';

const kinds = {
  viewed: '查看、导出',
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
  setting: '修改设置',
  token: '发令牌、大屏通行证',
  token_revoked: '收回令牌、通行证',
  lookup: '按身份证号查询',
};

/** @type {Record<string, string>} */
const lists = {
  tasks: '任务',
  cases: '预警',
  owners: '没有责任人的户',
  storms: '激增',
  mismatches: '人员核对',
  pending: '等登记的事件',
  feeds: '部门',
  imports: '导入的文件',
  reviews: '待办事项',
  households: '农户',
  dead: '没送到的消息',
  preview: '测算',
  backtest: '回测',
  rejected: '没收下的数据',
  audit: '审计记录',
  page: '手机页',
  staff: '人员和岗位',
  roll: '名册',
  benefits: '政策找人',
  incomes: '各户收入',
  applications: '农户申报',
  'to-enter': '待录国家系统的事项',
  differences: '与名册不一致的数据',
  changes: '同步给其他系统的变更',
};

/** @type {Record<string, string>} */
const objects = {
  case: '预警',
  application: '申报',
  area: '区划',
  cadre: '干部',
  import: '导入',
  upload: '上传',
  layout: '表格',
  event: '没收下的数据',
  pending: '等登记的事件',
  match: '人员核对',
  message: '消息',
  review: '待办',
  rules: '标准',
  storm: '激增',
};

/** @type {(label: string, identifier: string) => Content} */
const folded = (label, identifier) =>
  html`<details>
    <summary>${label}</summary>
    ${identifier}
  </details>`;

/** @param {Schema<'AuditRecord'>} record */
function objectOf({ subject, cadre_name, operation_text, attributes: data }) {
  const [kind, id] = subject.split('/');
  if (kind === 'setting') return data.what;
  if (kind === 'household-hash') return '一户的档案';
  // Rejected inputs are shown as they were sent, so the daemon records a look as an export.
  if (subject === 'export/rejected') return `查看或导出：${lists.rejected}`;
  if (kind === 'export' || kind === 'list') {
    const label = kind === 'export' ? '导出' : '名单';
    const name = lists[id] || operation_text;
    return name ? `${label}：${name}` : folded(`其他${label}`, id);
  }
  if (kind === 'token') return folded('令牌', id);
  if (kind in objects) return `${objects[kind]} ${id}`;
  return cadre_name;
}

/** @param {Schema<'AuditRecord'>} record */
const actionOf = ({ kind, operation_text, attributes: data }) =>
  [
    kind.name === 'changed' ? data.what : kind.name !== 'viewed' && operation_text,
    data.case && `预警 ${data.case}`,
    kind.name === 'changed' && data.review && `通报 ${data.review}`,
    data.import && `导入 ${data.import}`,
    kind.name === 'command' && data.status && '没有办成',
  ]
    .filter(Boolean)
    .join('，');

/** @type {Columns<Schema<'AuditRecord'>>} */
const columns = {
  '时间': r => minute(r.at),
  '人员': r => r.name || r.by,
  '类别': r => r.kind.label,
  '对象…': objectOf,
  // The daemon has no words for the commands that the tool runs by itself.
  '做了什么…': r =>
    html`${actionOf(r)}${r.attributes.operation && !r.operation_text && folded('本机命令', r.attributes.operation)}`,
  '来源地址': r => r.attributes.address,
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

/** @param {FormValues} period */
const save = ({ from, to }) =>
  download(`审计记录-${me.today}`, 'audit/list', { from, to }).then(() => '已经导出。');

/** @param {PageProps} props */
export const Audit = ({ at, go }) => html`
  <${Records}
    key=${`${at.kind} ${at.case} ${at.household}`}
    filter=${{ kind: at.kind, subject: at.household ? `household/${at.household}` : at.case && `case/${at.case}` }}
  >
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
  <${Card} title="导出审计记录">
    <${Form} label="导出" run=${save}>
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
