// storms.js - what holds alerts back. A storm is a banner above the case list while it lasts. Past
// storms and the visit budget are folded away below the list.
import { html, useState } from './view.js';
import { act, link, useData } from './data.js';
import { Action, Fold, Pager, loaded, pageArgs, table } from './components.js';
import { minute } from './format.js';
import { Queue } from './queue.js';

/**
 * Shows what a discard would do before it offers the button.
 * @param {{storm: Schema<'Storm'>, close: () => void}} props
 */
function DiscardPreview({ storm, close }) {
  const spared = storm.spared_count;
  const discards = storm.held_count - spared;
  /** @param {string} reason */
  const discard = reason => act('storm/discard', { storm: storm.storm, reason }).finally(close);
  return html`
    <div role="group" aria-label="作废预览">
      <h3>作废“${storm.label}”会怎样</h3>
      ${table({
        label: '按等级',
        rows: storm.held_levels,
        none: '排队的是任务，不是预警。',
        columns: {
          '等级': l => (l.level.name === 'none' ? '已无等级' : l.level.label),
          '排队待发': 'held_count',
          '作废': 'discardable_count',
          '不作废，继续排队': 'spared_count',
        },
      })}
      ${spared > 0 && html`<p>等级高、原因还在的${spared}户不能作废。情况属实，请放行。</p>`}
      <p>
        是导错了文件？到
        <a href="#upload">导入表格</a>
        页撤回那份文件，由它引起的预警全部撤销（橙色、红色的要另一个人批准）。是写错了数字？改回来就行。
      </p>
      <div class="row">
        <${Action}
          main
          label="作废这${discards}户"
          disabled=${discards === 0}
          asks="原因"
          run=${discard}
        />
        <button onClick=${close}>取消</button>
        <span class="dim">作废以后可以撤回。</span>
      </div>
    </div>
  `;
}

/** @param {Schema<'Storm'>} s */
const undo = ({ storm, discarded_count }) =>
  discarded_count > 0 &&
  html`<${Action}
    label="撤回作废"
    asks="原因"
    run=${reason => act('storm/undo', { storm, reason })}
  />`;

/** @param {{storm: Schema<'Storm'>}} props */
function HeldStorm({ storm: s }) {
  const [isDiscarding, setDiscarding] = useState(false);
  const facts = [
    `始于${minute(s.at).slice(5)}`,
    s.threshold_count > 0 && `平常一天${s.usual_count}户`,
    s.review_at && `不放行就按入户名额分批发，下一批${minute(s.review_at).slice(5)}`,
    s.discarded_count > 0 && `作废了${s.discarded_count}户`,
    s.by && `${s.by} ${s.reason || ''}`,
  ];
  return html`
    <section class="card storm" aria-label="${s.storm}号激增：${s.label}">
      <div class="heading">
        <h2 class="i-warning">预警激增：${s.label}</h2>
        <div class="row">
          <a href=${link('cases', { storm: s.storm })}>${s.held_count}户等待发送，看名单</a>
          <${Action}
            main
            label="放行"
            asks="原因"
            run=${reason => act('storm/release', { storm: s.storm, reason }).then(() => '已放行。')}
          />
          <button onClick=${() => setDiscarding(true)}>作废</button>
          ${undo(s)}
        </div>
      </div>
      <p class="dim">${facts.filter(Boolean).join('；')}</p>
      ${isDiscarding && html`<${DiscardPreview} storm=${s} close=${() => setDiscarding(false)} />`}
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
          '状态…': s =>
            `${s.state.label}${s.discarded_count > 0 ? `，作废了${s.discarded_count}户` : ''}`,
          '排队待发': s => `${s.held_count}户`,
          '办理…': s => html`${s.by} ${s.reason} ${s.state.name !== 'held' && undo(s)}`,
        },
      })}
      <${Pager} page=${page} trail=${trail} go=${go} />
    `
  );
}

export const SendingLimits = () => html`
  <${Fold} title="入户名额和历次激增"><${Queue} /><${Storms} /><//>
`;
