// staff.js - the forms for staff and posts.
import { html, useState } from './view.js';
import { link, me, submit, useData, useSearchText } from './data.js';
import {
  Action,
  Card,
  Choice,
  Field,
  Form,
  Pager,
  loaded,
  notify,
  pageArgs,
  table,
} from './components.js';
import { Duty } from './duty.js';
import { ownerName, placeName } from './format.js';
import { UnusedGateways } from './todo.js';

/**
 * @param {{label: string, text?: string, go: (to: {text: string}) => void, main?: boolean,
 *   children?: Content}} props
 */
const Search = ({ label, text, go, main, children }) => html`
  <form
    class="row"
    role="search"
    onSubmit=${e => {
      e.preventDefault();
      go({ text: e.target.text.value.trim() });
    }}
  >
    <label>
      ${label}${' '}
      <input name="text" type="search" maxlength="60" defaultValue=${text} />
    </label>
    <button class=${main && 'main'}>查找</button>
    ${children}
  </form>
`;

// ---- people ----

/** @typedef {Schema<'StaffMember'>} Person */
/** @typedef {{form: string, person?: Person}} OpenedForm */

const PHONE = { type: 'tel', maxlength: 20, autocomplete: 'off' };
const VACANCIES_NAMED = 10;
const IS_REPORTED = '马上生效，并通报另一位县专干。';

/** @param {{person?: Partial<Person>}} props */
const Contact = ({ person = {} }) => html`
  <${Field} label="姓名" name="name" required maxlength="20" initial=${person.name} />
  <${Field} label="手机号" name="phone" required ...${PHONE} initial=${person.phone} />
`;

const Leave = () => html`
  <${Field} label="从哪天" name="from" type="date" required initial=${me.today} />
  <${Field} label="到哪天" name="until" type="date" required min=${me.today} />
  <${Field} label="代办人" name="stand_in" hint="姓名或手机号；不填就由上一级代管" />
`;

const Successor = () =>
  html`<${Field} label="交给谁" name="to" required hint="姓名或手机号；新来的人请先新增" />`;

/** @param {{person?: Partial<Person>}} props */
const Heir = ({ person = {} }) => !!person.household_count && html`<${Successor} />`;

/**
 * Each form has a title, its operation, its fields and a note.
 * @type {Record<string, [string, `staff/${'set' | 'leave' | 'hand-over' | 'remove'}`, Function, string]>}
 */
const forms = {
  add: ['新增人员', 'staff/set', Contact, '新增以后，再给他安排岗位或转交帮扶户。'],
  edit: ['修改', 'staff/set', Contact, `${IS_REPORTED}换手机号会发短信告知旧号码。`],
  leave: ['请假', 'staff/leave', Leave, `代办人接手他的预警和权限。${IS_REPORTED}`],
  handOver: [
    '转交帮扶户',
    'staff/hand-over',
    Successor,
    `他的全部帮扶户和在办的预警都交给这个人。${IS_REPORTED}`,
  ],
  remove: [
    '删除',
    'staff/remove',
    Heir,
    `他不再收到短信，也不能登录。帮扶户交给接手的人；岗位空缺，在办的预警由同岗位的人或上一级接手。${IS_REPORTED}`,
  ],
};

/**
 * `person` is the row as it was when the form was opened, so that the server notices an edit by
 * somebody else.
 * @param {OpenedForm & {close: () => void}} props
 */
function PersonForm({ form, person, close }) {
  const [title, path, Fields, note] = forms[form];
  /** @param {FormValues} values */
  const run = values =>
    submit(path, { ...values, ...(person && { cadre: person.id, version: person.version }) });
  return html`
    <${Card} title=${person ? `${title}：${person.name}` : title}>
      <p class="dim">${note}</p>
      <${Form} label="提交" run=${run} close=${close}><${Fields} person=${person} /><//>
    <//>
  `;
}

/** @param {{since: string, until?: string}} period */
const term = ({ since, until }) => `${since}${until ? `至${until}` : '起'}`;

/** @type {(area: string, label: string) => Content} */
const toPosts = (area, label) => html`<a href=${link('staff', { area })}>${label}</a>${' '}`;

/**
 * Links each post to those of its area. A post of the county has no area.
 * @param {Person} person
 */
const postsOf = ({ posts = [], household_count }) => [
  posts.map(({ area, title }) =>
    area ? toPosts(area.code, area.name + title) : toPosts(me.places[0].name, title)
  ),
  household_count ? '帮扶责任人' : posts.length === 0 && '没有岗位，也没有帮扶户',
];

/** @type {(title: string, areas: Schema<'UnstaffedAreas'>, unit: string) => Content} */
const vacancy = (title, { count, first_areas: first }, unit) =>
  count > 0 &&
  html`
    <p class="doubts">
      ${count}个${unit}的${title}空缺：
      ${first.slice(0, VACANCIES_NAMED).map(area => toPosts(area.code, area.name))}
      ${count > VACANCIES_NAMED && '等'}
    </p>
  `;

function Vacancies() {
  const { data } = useData('setup/show');
  return (
    data && [
      vacancy('专干', data.without_officer, '乡镇'),
      vacancy('信息员', data.without_informant, '村'),
    ]
  );
}

/** @param {Person} person */
const leaveOf = ({ absences = [] }) =>
  absences.map(a => term(a) + (a.stand_in ? `，${a.stand_in.name}代办` : '')).join('；');

/** @param {Pick<PageProps, 'at' | 'go'> & {open: (form: OpenedForm) => void}} props */
function People({ at: { text, trail }, go, open }) {
  /** @type {(form: string, person: Person) => Content} */
  const button = (form, person) => html`
    <button onClick=${() => open({ form, person })}>${forms[form][0]}</button>
    ${' '}
  `;
  return loaded(
    useData('staff/list', { text, ...pageArgs(trail) }),
    page => html`
      ${table({
        label: '人员',
        id: 'id',
        rows: page.items,
        none: '没有找到。',
        columns: {
          '姓名': 'name',
          '手机号': 'phone',
          '岗位…': postsOf,
          '帮扶户': p => (p.household_count ? `${p.household_count}户` : ''),
          '请假…': leaveOf,
          '办理…': p => html`
            ${button('edit', p)}${button('leave', p)}${!!p.household_count && button('handOver', p)}
            ${
              leaveOf(p) &&
              html`
                <${Action}
                  label="销假"
                  run=${() => submit('staff/end-leave', { cadre: p.id, version: p.version })}
                />
              `
            }
            ${button('remove', p)}
          `,
        },
      })}
      <${Pager} page=${page} trail=${trail} go=${to => go({ trail: to })} />
    `
  );
}

// ---- posts ----

/** @type {(posts: Result<'staff/posts'>, name: string) => string} */
const groupLabel = (posts, name) =>
  posts.chat_groups.includes(name) ? name : `${name}（没有接通）`;

/**
 * Edits all posts of an area. `shown` is the result of `staff posts` from when the form was opened.
 * @param {{area: string, shown: Result<'staff/posts'>, close: () => void}} props
 */
function PostsEditor({ area, shown, close }) {
  /** @type {{key: number, role?: string, name?: string, phone?: string, gateway?: string}[]} */
  const held = shown.items.map((p, key) => ({
    key,
    role: p.title,
    name: p.cadre && p.cadre.name,
    phone: p.phone,
    gateway: p.gateway,
  }));
  const [rows, setRows] = useState(held.length > 0 ? held : [{ key: 0 }]);
  const roles = [...new Set([...shown.titles, ...shown.items.map(p => p.title)])].map(name => ({
    name,
    label: name,
  }));
  const groups = [...new Set([...shown.chat_groups, ...held.map(p => p.gateway || '')])]
    .filter(Boolean)
    .map(name => ({ name, label: groupLabel(shown, name) }));
  /** @param {FormValues} values */
  const run = values =>
    submit('staff/set-posts', {
      area,
      version: shown.version,
      posts: rows.map(({ key }) =>
        ['role', 'name', 'phone', 'gateway']
          .map(field => (values[field + key] || '').replace(/,/g, ' '))
          .join()
      ),
    });
  return html`
    <p class="dim">
      换人就改那一行的姓名和手机号，新来的人会自动登记；只改手机号，算本人换号。在办的预警跟着岗位走。${me.title && IS_REPORTED}
    </p>
    <${Form} label="提交" run=${run} close=${close}>
      ${rows.map(
        (p, i) => html`
          <div class="fields wide post" role="group" aria-label="第${i + 1}个岗位" key=${p.key}>
            <${Field}
              label="岗位"
              name="role${p.key}"
              required
              options=${roles}
              initial=${p.role}
            />
            <${Field}
              label="姓名"
              name="name${p.key}"
              required=${!p.role || !!p.name}
              maxlength="20"
              initial=${p.name}
            />
            <${Field}
              label="手机号"
              name="phone${p.key}"
              required=${!p.role || !!p.name}
              ...${PHONE}
              initial=${p.phone}
            />
            ${
              groups.length > 0 &&
              html`
                <${Field}
                  label="工作群"
                  name="gateway${p.key}"
                  any="不发到群里"
                  options=${groups}
                  initial=${p.gateway}
                />
              `
            }
            <button type="button" onClick=${() => setRows(rows.filter(row => row !== p))}>
              撤销这个岗位
            </button>
          </div>
        `
      )}
      <p class="wide">
        <button
          type="button"
          onClick=${() => setRows([...rows, { key: Math.max(-1, ...rows.map(p => p.key)) + 1 }])}
        >
          再加一人
        </button>
      </p>
    <//>
  `;
}

/**
 * Shows every post of the area with this code, held or empty, with a button to change them.
 * @param {{area: string}} props
 */
function Posts({ area }) {
  const [shown, edit] = useState(/** @type {Result<'staff/posts'> | undefined} */ (undefined));
  const posts = useData('staff/posts', { area });
  if (shown)
    return html`<${PostsEditor} area=${area} shown=${shown} close=${() => edit(undefined)} />`;
  return loaded(posts, data => {
    const empty = data.titles.filter(title => !data.items.some(p => p.title === title));
    /** @type {Partial<Item<'staff/posts'>>[]} */
    const rows = [...data.items, ...empty.map(title => ({ title }))];
    return html`
      ${table({
        label: '岗位',
        rows,
        columns: {
          '岗位': 'title',
          '姓名': p =>
            p.cadre
              ? html`<a href=${link('staff', { text: p.cadre.name })}>${p.cadre.name}</a>`
              : html`<span class="tag unknown">空缺</span>`,
          '手机号': 'phone',
          '工作群…': p => p.since && (p.gateway ? groupLabel(data, p.gateway) : '没有'),
          '设岗时间': p => p.since && term({ since: p.since, until: p.until }),
        },
      })}
      <p>
        <button class="main" onClick=${() => edit(data)}>
          ${data.items.length > 0 ? '调整或轮换' : '添人'}
        </button>
      </p>
    `;
  });
}

// ---- the page ----

/**
 * Lists everybody with their posts or, if an area is chosen, its posts with their holders.
 * @param {PageProps} props
 */
export function Staff({ at, go, map, places }) {
  const [opened, setOpened] = useState(/** @type {OpenedForm | undefined} */ (undefined));
  // The outcome of the last form must not be read as that of the next.
  /** @param {OpenedForm} form */
  const open = form => {
    notify('');
    setOpened(form);
  };
  if (opened) return html`<${PersonForm} ...${opened} close=${() => setOpened(undefined)} />`;
  return html`
    <${Card}
      title="干部、信息员和他们的岗位"
      note="整张名单可以直接导入；换人、选工作群，请点岗位或选地点"
      actions=${html`
        <a href="#cards">干部扫码卡</a>
        <button class=${!at.area && 'main'} onClick=${() => open({ form: 'add' })}>新增人员</button>
      `}
    >
      <${Search}
        key=${at.text}
        label="姓名、手机号或村名"
        text=${at.text}
        go=${to => go({ ...to, area: '' })}
      >
        <${Choice}
          label="地点"
          any="全部人员"
          options=${places}
          value=${at.area}
          set=${area => go({ area, text: '' })}
        />
      <//>
      <${UnusedGateways} />
      ${
        at.area
          ? html`<${Posts} key=${at.area} area=${at.area} />`
          : html`${!at.text && html`<${Vacancies} />`}<${People} ...${{ at, go, open }} />`
      }
    <//>
    ${!at.text && html`<${Duty} key=${at.area} area=${at.area} map=${map} />`}
  `;
}

// ---- finding a household ----

// Searches the register. `action` draws the button beside each household that is found.
/** @param {{initial?: string, action: (h: Item<'household/list'>) => Content}} props */
export function FindHousehold({ initial, action }) {
  const [text, setText] = useSearchText(initial);
  const found = useData(text && 'household/list', { search: text, ...pageArgs() });
  return html`
    <${Search} main label="姓名、电话或身份证号" text=${text} go=${to => setText(to.text)} />
    ${
      text &&
      loaded(
        found,
        ({ items: rows, total: of }) => html`
          ${table({
            label: '找到的户',
            id: h => h.household.id,
            rows,
            none: '名册里没有找到。请换一位家庭成员的姓名，或者在“农户名册”里新增一户。',
            columns: {
              '地点…': placeName,
              '户主': h => h.household.name,
              '户尾号': h => h.household.tail,
              '人口': 'member_count',
              '责任人': ownerName,
              '预警编号': h => h.case && html`<a href=${link(`case/${h.case}`)}>${h.case}</a>`,
              '办理': action,
            },
          })}
          ${of > rows.length && html`<p>共${of}户，只列出前${rows.length}户。请写全名或电话。</p>`}
        `
      )
    }
  `;
}
