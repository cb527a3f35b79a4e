// register.js - the forms that add and edit a household and its members.
import { html, useState } from './view.js';
import { can, me, post, useData } from './data.js';
import { Action, Chips, Field, Form, loaded, options } from './components.js';
import { factValue } from './format.js';
import { FindHousehold } from './staff.js';

/**
 * @typedef {{name?: string, idno?: string, area?: string, phone?: string}} Known
 * @typedef {{h: Result<'household/show'>, close: () => void}} EditProps
 */

/** @param {string} words */
const choices = words => words.split(' ').map(name => ({ name, label: name }));
const relations = choices('户主 配偶 之子 之女 之儿媳 之女婿 之孙子 之孙女 之父 之母 其他');
const departures = options({
  died: '死亡',
  married: '婚嫁迁出',
  moved: '户口迁出',
  jailed: '服刑',
  enlisted: '参军',
  other: '其他',
});

/**
 * Returns the function that words the receipt for a change to a household.
 * @type {(household: {name?: string}) => (result: {notes?: string[], review?: number}) => string}
 */
const saved =
  ({ name = '这一户' }) =>
  ({ notes = [], review }) =>
    `${name}：${review ? '' : '记下了。'}${notes.join('')}`;

// A user who may not read details gets masks, which must not be saved as values.
const unmasked = (text = '') => (text.includes('*') ? '' : text);

/** @param {{initial?: string}} props */
const Village = ({ initial } = {}) =>
  loaded(useData('workbench/map', {}, { live: false }), ({ area_totals: areas }) => {
    const names = new Map(areas.map(a => [a.code, a.name]));
    const parents = new Set(areas.map(a => a.parent));
    const villages = areas
      .filter(a => !parents.has(a.code))
      .map(({ code, name, parent = '' }) => ({
        name: code,
        label: (names.get(parent) || '') + name,
      }));
    return html`<${Field}
      label="所在村"
      name="area"
      required
      any="请选择"
      options=${villages}
      initial=${initial}
    />`;
  });

/** @param {{required?: boolean}} props */
const IncomeParts = ({ required } = {}) =>
  [
    ['wages', '工资性', '全家一年的，没有写0'],
    ['business', '生产经营性', '扣除成本，亏损写负数'],
    ['property', '财产性', '租金、分红、土地流转'],
    ['transfers', '转移性', '低保金、养老金、补贴'],
  ].map(
    ([name, label, hint]) =>
      html`<${Field}
        label="${label}收入，元"
        type="number"
        step="0.01"
        ...${{ name, hint, required }}
      />`
  );

/** @param {{initial?: number, hint?: string}} props */
const Size = (props = {}) =>
  html`<${Field} label="家庭人口" name="members" type="number" min="1" max="40" ...${props} />`;

/** @param {{label: string, known?: Known, required?: boolean}} props */
const Identity = ({ label, known = {}, required }) => html`
  <${Field}
    label=${label}
    name="name"
    maxlength="20"
    autocomplete="off"
    required=${required}
    initial=${unmasked(known.name)}
  />
  <${Field}
    label="身份证号"
    name="idno"
    autocomplete="off"
    initial=${unmasked(known.idno)}
    hint="靠它对上部门数据和国家系统"
  />
  <${Field}
    label="手机号"
    name="phone"
    type="tel"
    autocomplete="off"
    initial=${unmasked(known.phone)}
  />
`;

/** @param {{any: string, setRelation: (relation: string) => void}} props */
const Details = ({ any, setRelation }) => html`
  <${Field}
    label="与户主关系"
    name="relation"
    any=${any}
    options=${relations}
    onChange=${event => setRelation(event.target.value)}
  />
  <${Field} label="性别" name="sex" any=${any} options=${choices('男 女')} />
  <${Field} label="出生日期" name="birth" type="date" max=${me.today} hint="写了身份证号就不用填" />
`;

/** @typedef {Schema<'FamilyMember'>} Person */

/** @param {Person} person */
const isHead = person => factValue(person.facts.relation) === '户主';

/**
 * Asks how each of these members is related to a new head. With `needsHead`, one of them is to be it.
 * @param {{members: Person[], needsHead?: boolean}} props
 */
const Relations = ({ members, needsHead }) =>
  members.map(
    p =>
      html`<${Field}
        key=${p.id}
        label="${p.name}是新户主的"
        name="relation.${p.id}"
        required
        any="请选择"
        options=${[...(needsHead ? [{ name: '户主', label: '本人（新户主）' }] : []), ...relations.slice(1)]}
      />`
  );

/**
 * Sends a form about a member, with the fields of Relations joined into one argument.
 * @type {(household: string, values: FormValues) => Promise<Result<'household/set-member'>>}
 */
function setMember(household, values) {
  const all = Object.entries(values);
  const stated = all.filter(([name]) => name.startsWith('relation.'));
  return post('household/set-member', {
    household,
    ...Object.fromEntries(all.filter(entry => !stated.includes(entry))),
    relations: stated.map(([name, value]) => `${name.replace('relation.', '')}=${value}`).join(),
  });
}

/**
 * @param {{h: {household: {id: string, name?: string}, member_count?: number,
 *   means?: {family_members: Person[]}}, known?: Known, close: () => void,
 *   added?: (household: string) => Promise<string>}} props
 */
function AddMember({ h: { household, member_count, means }, known, added, close }) {
  const [relation, setRelation] = useState('');
  /** @param {FormValues} values */
  async function run(values) {
    const result = await setMember(household.id, values);
    return added && !result.review ? added(household.id) : saved(household)(result);
  }
  return html`
    <${Form} label="添加成员" run=${run} close=${close}>
      <${Identity} label="姓名" required known=${known} />
      <${Details} any="不详" setRelation=${setRelation} />
      ${relation === '户主' && means && html`<${Relations} members=${means.family_members} />`}
      <${Size}
        initial=${member_count === undefined ? undefined : member_count + 1}
        hint="添加以后的。原来${member_count === undefined ? '不详' : `是${member_count}人`}"
      />
    <//>
  `;
}

/**
 * Registers a person as the head of a new household, or as a member of a registered one. `added`
 * gets the household's id, and returns the message to show.
 * @param {{initial?: Known, label?: string, added: (household: string) => Promise<string>,
 *   close: () => void}} props
 */
export function AddHousehold({ initial = {}, label = '加入名册', added, close }) {
  const [way, setWay] = useState('new');
  const [family, choose] = useState(/** @type {Item<'household/list'> | undefined} */ (undefined));
  /** @param {FormValues} values */
  const run = values => post('household/set', values).then(({ id = '' }) => added(id));
  return html`
    <${Chips}
      labels=${{ new: '新的一户', member: '是名册里某户的人' }}
      value=${way}
      set=${to => {
        choose(undefined);
        setWay(to);
      }}
    />
    ${
      way === 'new' &&
      html` <${Form} label=${label} run=${run} close=${close}>
        <${Village} initial=${initial.area} />
        <${Identity} label="户主姓名" required known=${initial} />
        <${Field} label="村民小组" name="group" maxlength="20" />
        <${Size} />
        <details class="wide">
          <summary>年收入（可以入户以后再填）</summary>
          <div class="fields"><${IncomeParts} /></div>
        </details>
      <//>`
    }
    ${way === 'member' && !family && html`<${FindHousehold} action=${h => html`<button onClick=${() => choose(h)}>加到这户</button>`} />`}
    ${
      family &&
      html`<p>加到${family.household.name}家</p>
        <${AddMember} h=${family} known=${initial} added=${added} close=${close} />`
    }
  `;
}

/** @param {EditProps & {children?: Content}} props */
const Facts = ({ h, close, children }) => html`
  <${Form}
    label="保存"
    close=${close}
    run=${values => post('household/set', { household: h.household.id, ...values }).then(saved(h.household))}
    >${children}<//
  >
`;

/** @param {EditProps & {choose?: (member?: Person) => void, children?: Content}} props */
const Member = ({ h, close, choose = () => {}, children }) => html`
  <${Form}
    label="保存"
    close=${close}
    run=${values => setMember(h.household.id, values).then(saved(h.household))}
  >
    <${Field}
      label="哪位成员"
      name="member"
      required
      any="请选择"
      options=${h.means.family_members.map(p => ({ name: p.id, label: `${p.name} ${factValue(p.facts.relation)}`.trim() }))}
      onChange=${event => choose(h.means.family_members.find(p => p.id === event.target.value))}
    />
    ${children}
  <//>
`;

/** @type {(h: EditProps['h'], member: Person) => Person[]} */
const othersThan = (h, member) => h.means.family_members.filter(p => p.id !== member.id);

/** @param {EditProps} props */
function Departure(props) {
  const [member, choose] = useState(/** @type {Person | undefined} */ (undefined));
  return html`
    <${Member} ...${props} choose=${choose}>
      <${Field}
        label="原因"
        name="left"
        required
        any="请选择"
        options=${departures}
        hint="记错了，在“出生、迁入”里加回来"
      />
      ${member && isHead(member) && html`<${Relations} members=${othersThan(props.h, member)} needsHead />`}
    <//>
  `;
}

/** @param {EditProps} props */
function EditMember(props) {
  const [member, choose] = useState(/** @type {Person | undefined} */ (undefined));
  const [relation, setRelation] = useState('');
  return html`
    <p class="dim">只写要改的。</p>
    <${Member} ...${props} choose=${choose}>
      <${Identity} label="姓名" />
      <${Details} any="不改" setRelation=${setRelation} />
      ${member && relation === '户主' && !isHead(member) && html`<${Relations} members=${othersThan(props.h, member)} />`}
    <//>
  `;
}

/**
 * Lets the user find another household, and then draws `form` for it.
 * @param {{h: EditProps['h'], initial?: string, form: (other: Schema<'HouseholdReference'>) => Content}} props
 */
function WithOther({ h, initial, form }) {
  const [other, choose] = useState(
    /** @type {Schema<'HouseholdReference'> | undefined} */ (undefined)
  );
  return other
    ? form(other)
    : html`<${FindHousehold}
        initial=${initial}
        action=${({ household }) => (household.id === h.household.id ? '本户' : html`<button onClick=${() => choose(household)}>就是这户</button>`)}
      />`;
}

/**
 * Offers the file of the family's newest case, or this page if it has never had one.
 * @param {EditProps['h']} h
 * @returns {import('./profile.js').Offer}
 */
export function printOffer({ recent_cases: cases }) {
  const label = '打印档案';
  async function run() {
    print();
    return '';
  }
  return cases.length > 0
    ? { label, icon: 'i-print', href: `/form/${cases[0].case}/file` }
    : { label, run };
}

/** @param {EditProps} props */
function MoveAway({ h, close }) {
  /** @param {FormValues} values */
  const run = ({ to, reason = '整户迁出本县' }) =>
    post('household/end', { household: h.household.id, to, reason }).then(
      () => '已销户。请打印档案，交给对方县。'
    );
  return html`
    <p class="dim">
      请告知对方县专班，并把档案交给他们。销户会通报另一位专干；橙色、红色的个案留着，由人办结。
    </p>
    <${Form} label="登记迁出" run=${run} close=${close}>
      <${Field} label="迁往哪个县" name="to" required maxlength="30" />
      <${Field} label="原因" name="reason" maxlength="100" />
    <//>
  `;
}

/** @param {EditProps} props */
function Restore({ h, close }) {
  /** @param {FormValues} values */
  const run = ({ reason }) =>
    post('household/restore', { household: h.household.id, reason }).then(() => '已恢复在册。');
  return html`
    <${Form} label="恢复在册" run=${run} close=${close}>
      <${Field} label="原因" name="reason" required maxlength="100" />
    <//>
  `;
}

const ADD_MEMBER = '出生、迁入';
const MOVE_AWAY = '整户迁出本县';
const RESTORE = '迁回本县';
const MERGE = '并入已有的户';

/** @type {Record<string, (props: EditProps) => Content>} */
const forms = {
  '电话、人口': props => html`
    <${Facts} ...${props}>
      <${Field} label="新的手机号" name="phone" type="tel" autocomplete="off" />
      <${Size} />
    <//>
  `,
  '年收入': props => html`
    <${Facts} ...${props}>
      <${IncomeParts} required />
    <//>
  `,
  [ADD_MEMBER]: AddMember,
  '死亡、迁出': Departure,
  '成员信息、换户主': EditMember,
  '成员转到别户': props =>
    html`<${WithOther}
      h=${props.h}
      form=${to => html`
        <${Member} ...${props}>
          <input type="hidden" name="to" value=${to.id} />
          <${Field}
            label="与新户主${to.name}的关系"
            name="relation"
            any="不详"
            options=${relations.slice(1)}
          />
        <//>
      `}
    />`,
  '县内搬迁': props => html`
    <${Facts} ...${props}>
      <${Village} />
      <${Field} label="村民小组" name="group" maxlength="20" />
    <//>
  `,
  [MOVE_AWAY]: MoveAway,
  [RESTORE]: Restore,
  [MERGE]: ({ h, close }) =>
    html`<${WithOther}
      h=${h}
      initial=${h.means.family_members.map(p => p.name)[0]}
      form=${into =>
        html` <p>
            并入${into.name}家（户尾号${into.tail}）。记录和在办的预警随着过去，同名的成员算一个人，收入、人口以那一户为准。并了不能撤销。
          </p>
          <${Action}
            main
            label="是同一户，合并"
            run=${() => post('household/set', { household: h.household.id, into: into.id }).then(saved(h.household)).finally(close)}
          />`}
    />`,
};

/**
 * Checks whether a form suits the household's standing. One that has ended can only come back.
 * @type {(h: EditProps['h'], label: string) => boolean}
 */
function fits({ end_reason, destination }, label) {
  if (!end_reason) return label !== RESTORE;
  return destination ? label === RESTORE : end_reason.name === 'empty' && label === ADD_MEMBER;
}

/**
 * Returns the changes to the register that the user may make.
 * @type {(h: EditProps['h']) => import('./profile.js').Offer[]}
 */
export const editOffers = h =>
  Object.keys(forms)
    .filter(label => can(label === MOVE_AWAY || label === RESTORE ? 'resolve' : 'manage'))
    .filter(label => fits(h, label))
    .filter(label => label !== MERGE || !h.national_id)
    .map(label => ({ label, form: close => html`<${forms[label]} h=${h} close=${close} />` }));
