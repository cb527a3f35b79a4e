// storms.js - what holds alerts back. A storm is a banner above the case list while it lasts. Past
// storms and the visit budget are folded away below the list.
import { html, useState } from './view.js';
import { act, link, useData } from './data.js';
import { Action, Fold, Pager, loaded, pageArgs, table } from './components.js';
import { minute } from './format.js';
import { Queue } from './queue.js';

/** How many days back the page looks for cases to withdraw, until the officer chooses. */
export const WITHDRAWAL_DAYS = '30';

/** @param {{storm: Schema<'Storm'>}} props */
function HeldStorm({ storm: s }) {
  const facts = [
    `始于${minute(s.at).slice(5)}`,
    s.threshold_count > 0 && `平常一天${s.usual_count}户`,
    s.review_at && `不放行就按入户名额分批发，下一批${minute(s.review_at).slice(5)}`,
  ];
  return html`
    <section
      class="card storm"
      aria-label=${s.is_go_live ? s.label : `${s.storm}号激增：${s.label}`}
    >
      <div class="heading">
        <h2 class=${!s.is_go_live && 'i-warning'}>
          ${s.is_go_live ? s.label : `预警激增：${s.label}`}
        </h2>
        <div class="row">
          <a href=${link('cases', { storm: s.storm })}>${s.held_count}户等待发送，看名单</a>
          <${Action}
            main
            label="放行"
            asks="原因"
            run=${reason => act('storm/release', { storm: s.storm, reason }).then(() => '已放行。')}
          />
        </div>
      </div>
      <p class="dim">${facts.filter(Boolean).join('；')}</p>
      ${
        !s.is_go_live &&
        html`<p>
          是导错了文件？先到
          <a href="#upload">导入表格</a>
          页撤回那份文件；是写错了数字，就改回来。黄色的个案随即了结，橙色、红色的还要
          <a href="#cases?withdrawable=${WITHDRAWAL_DAYS}">撤销个案</a>
          ，由另一位县专干确认。
        </p>`
      }
    </section>
  `;
}

export const HeldStorms = () =>
  loaded(useData('storm/list', { limit: 1000 }), ({ items }) =>
    items
      .filter(s => s.state.name === 'held')
      .map(s => html`<${HeldStorm} key=${s.storm} storm=${s} />`)
  );

function Storms() {
  const [trail, go] = useState('');
  return loaded(
    useData('storm/list', pageArgs(trail)),
    page => html`
      <h3>历次激增</h3>
      ${table({
        label: '历次激增',
        id: 'storm',
        rows: page.items,
        columns: {
          '始于': s => minute(s.at),
          '规则…': 'label',
          '状态…': s => s.state.label,
          '排队待发': s => `${s.held_count}户`,
          '办理…': s => html`${s.by} ${s.reason}`,
        },
      })}
      <${Pager} page=${page} trail=${trail} go=${go} />
    `
  );
}

export const SendingLimits = () => html`
  <${Fold} title="入户名额和历次激增"><${Queue} /><${Storms} /><//>
`;
