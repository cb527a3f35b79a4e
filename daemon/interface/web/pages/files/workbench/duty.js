// duty.js - the duty rosters of the townships and the county, on the staff page.
import { html, useState } from './view.js';
import { me, submit, useData } from './data.js';
import { Action, Card, Field, Form, Pager, loaded, notify, pageArgs, table } from './components.js';
import { minute, monthDay, weekday } from './format.js';

/** @typedef {Item<'duty/list'>} Turn */

const PERSON = { required: true, hint: '姓名或手机号；新来的人请先新增' };
const KINDS = [
  { name: 'cadre', label: '值班人员' },
  { name: 'leader', label: '带班领导' },
];

/** @param {string} at */
const instant = at => `${monthDay(at)}（${weekday(at)}）${at.slice(11, 16)}`;

/** @param {{from: string, until?: string}} props */
const Period = ({ from, until }) => html`
  <${Field} label="从何时" name="from" type="datetime-local" required initial=${from} />
  <${Field} label="到何时" name="until" type="datetime-local" required initial=${until} />
`;

/** @param {{places: Labelled[], area?: string, close: () => void}} props */
function Addition({ places, area, close }) {
  /** @param {FormValues} values */
  const run = ({ kind, ...values }) =>
    submit('duty/set', { ...values, add: true, leader: kind === 'leader' });
  return html`
    <${Form} label="提交" run=${run} close=${close}>
      <${Field} label="哪里值班" name="area" required options=${places} initial=${area} />
      <${Field} label="谁值班" name="cadre" ...${PERSON} />
      <${Field} label="担任" name="kind" required options=${KINDS} />
      <${Period} from="${me.today}T18:00" />
    <//>
  `;
}

/** @param {{turn: Turn, close: () => void}} props */
function Swap({ turn: { area, cadre, begins_at, ends_at }, close }) {
  /** @param {FormValues} values */
  const run = values => submit('duty/set', { ...values, area: area.code, replaces: cadre.id });
  return html`
    <${Form} label="提交" run=${run} close=${close}>
      <${Field} label="谁替${cadre.name}" name="cadre" ...${PERSON} />
      <${Period} from=${begins_at.slice(0, 16)} until=${ends_at.slice(0, 16)} />
    <//>
  `;
}

/** @param {Turn} turn */
const remove = ({ area, cadre, begins_at, ends_at }) =>
  submit('duty/remove', {
    area: area.code,
    cadre: cadre.id,
    from: minute(begins_at),
    until: minute(ends_at),
  });

/** @param {Turn} turn */
const personOf = ({ cadre, is_leader, is_on_leave, stand_in }) =>
  cadre.name +
  (is_leader ? '（带班）' : '') +
  (is_on_leave ? `，请假，${stand_in ? `${stand_in.name}代班` : '没有人代班'}` : '');

/**
 * Lists the whole roster of an area or, without one, the present and next shift of each.
 * @param {{area?: string, swap: (turn: Turn) => void}} props
 */
function Turns({ area, swap }) {
  const [trail, go] = useState('');
  return loaded(
    useData('duty/list', { ...(area ? { area } : { next: true }), ...pageArgs(trail) }),
    page => html`
      ${table({
        label: '值班',
        rows: page.items,
        none: '还没有排班。红色预警没有人确认时，依次找乡镇和县的专干。',
        columns: {
          '地点': t => t.area.name,
          '时间…': t => html`
            ${t.is_now && html`<span class="tag">正在值班</span>${' '}`}
            ${instant(t.begins_at)}至${instant(t.ends_at)}
          `,
          '值班的人…': personOf,
          '手机号': 'phone',
          '办理…': t => html`
            <button onClick=${() => swap(t)}>换班</button>
            ${' '}
            <${Action} label="去掉" run=${() => remove(t)} />
          `,
        },
      })}
      <${Pager} page=${page} trail=${trail} go=${go} />
    `
  );
}

/**
 * Shows the roster of the area with this code, or of all areas. A village has none.
 * @param {Pick<PageProps, 'map'> & {area?: string}} props
 */
export function Duty({ area, map }) {
  const [opened, setOpened] = useState(/** @type {{turn?: Turn} | undefined} */ (undefined));
  const areas = map.data ? map.data.area_totals : [];
  const places = areas
    .filter(a => !areas.some(above => above.code === a.parent && above.parent))
    .map(a => ({ name: a.code, label: a.name }));
  const close = () => setOpened(undefined);
  /** @param {Turn} [turn] */
  const open = turn => {
    notify('');
    setOpened({ turn });
  };
  if (area && !places.some(place => place.name === area)) return null;
  return html`
    <${Card}
      title=${area ? '值班表' : '值班表：现在和下一班'}
      note="红色预警没有人确认，先找值班的人。整张表可以直接导入；选了乡镇或县，列出它的全部班次"
      actions=${!opened && html`<button onClick=${() => open()}>安排值班</button>`}
    >
      ${
        !opened
          ? html`<${Turns} area=${area} swap=${open} />`
          : opened.turn
            ? html`<${Swap} turn=${opened.turn} close=${close} />`
            : html`<${Addition} places=${places} area=${area} close=${close} />`
      }
    <//>
  `;
}
