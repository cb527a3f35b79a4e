// handover.js - a family that crosses the county line: the export here, and its village there.
import { html } from './view.js';
import { me, post, save, useData } from './data.js';
import { Field, Form, loaded } from './components.js';

/** @param {{h: Result<'household/show'>, close: () => void}} props */
export function HandOver({ h, close }) {
  /** @param {FormValues} values */
  async function run({ to, once }) {
    const { text = '' } = await post('household/hand-over', {
      household: h.household.id,
      to,
      once,
    });
    save(`迁出移交-${h.household.tail}-${me.today}.json`, new Blob([text]));
    return '移交文件已下载，请发给对方县专班。对方导入以后，由另一位专干在“审批和来件”里批准。';
  }
  return html`
    <p class="dim">
      文件里有全家的姓名、身份证号、户类型、花销和帮扶记录，请走内部渠道发送。另一位专干确认对方已导入以前，个案和监测照旧。
    </p>
    <${Form} label="导出移交文件" run=${run} close=${close}>
      <${Field} label="迁往哪个县" name="to" required maxlength="30" />
    <//>
  `;
}

/** @param {{choose: (village: string) => Promise<void>}} props */
export const NewVillage = ({ choose }) =>
  loaded(useData('workbench/map', {}, { live: false }), ({ area_totals: areas }) => {
    const villages = areas.flatMap(a => {
      const township = areas.find(b => b.code === a.parent && b.parent);
      return township ? [{ name: a.code, label: township.name + a.name }] : [];
    });
    return html`
      <p>这是外县移交来的一户。本县已经登记过这户的，会按身份证号认出来，仍留在登记的村。</p>
      <${Form} label="试读" run=${(/** @type {FormValues} */ values) => choose(values.village)}>
        <${Field} label="迁入哪个村" name="village" required any="请选择" options=${villages} />
      <//>
    `;
  });
