// passes.js - issues, lists and revokes the passes of wall screens.
import { html, useState } from './view.js';
import { me, post, useData } from './data.js';
import { Action, Card, Choice, loaded, table } from './components.js';
import { minute } from './format.js';

/** @param {PageProps} props */
export function Passes({ places }) {
  const [area, setArea] = useState(me.places[0].name);
  const [given, setGiven] = useState(/** @type {{link?: string}} */ ({}));
  return html`
    <${Card} title="大屏通行证" note="只能看一个地方的汇总数，看不到任何人；收回以前一直有效">
      <div class="row">
        <${Choice} label="地点" options=${places} value=${area} set=${setArea} />
        <${Action}
          main
          label="发一张"
          asks="屏放在哪里"
          run=${label => post('token/create', { allow: 'screen show', area, label }).then(setGiven)}
        />
      </div>
      ${
        given.link &&
        html`
          <div class="row">
            <label>
              在那块屏上打开这个链接（只显示这一次）${' '}
              <input readonly size="70" value=${given.link} onFocus=${e => e.target.select()} />
            </label>
            <a href=${given.link}>在这里打开</a>
          </div>
        `
      }
      ${loaded(useData('token/list', { limit: 1000 }), ({ items }) =>
        table({
          label: '通行证',
          id: 'name',
          rows: items,
          none: '现在没有有效的通行证。',
          columns: {
            '编号': 'name',
            '安放位置': 'label',
            '地点': p => p.area && p.area.name,
            '发放人': 'by',
            '时间': p => minute(p.at),
            '办理': p => html`
              <${Action}
                label="收回"
                run=${() => post('token/revoke', { token: p.name }).then(() => '已经收回。')}
              />
            `,
          },
        })
      )}
    <//>
  `;
}
