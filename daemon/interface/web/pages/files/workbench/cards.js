// cards.js - the printed card with a QR code, by which cadres find the phone pages.
import { html } from './view.js';
import { useData } from './data.js';
import { loaded } from './components.js';
import { isLocalAddress } from './format.js';

const CARDS_PER_SHEET = 8;

/** @param {{link?: string}} props */
export const LocalWarning = ({ link }) =>
  isLocalAddress(link) &&
  html`<p class="doubts unprinted">
    这是本机或内网的网址，用手机流量打不开。请管机器的人对外开通网页。
  </p>`;

/** @param {Result<'setup/show'>} props */
const ScanCard = ({ area, link, svg = '' }) => html`
  <article>
    <b>${area && area.name}防返贫监测 · 干部入口</b>
    <img alt="手机页的二维码" src="data:image/svg+xml,${encodeURIComponent(svg)}" />
    <ol>
      <li>用微信扫一扫</li>
      <li>填手机号和验证码</li>
      <li>看本周要去的户</li>
    </ol>
    <small>${link}</small>
  </article>
`;

export const Cards = () =>
  loaded(
    useData('setup/show', {}, { live: false }),
    s => html`
      <div class="row">
        <button class="main" onClick=${() => print()}>打印</button>
        <span class="dim">一张A4纸八张，人人通用。发下去以前，请用手机流量扫一次试试。</span>
      </div>
      <${LocalWarning} link=${s.link} />
      <div class="scan-cards">
        ${Array.from({ length: CARDS_PER_SHEET }, () => html`<${ScanCard} ...${s} />`)}
      </div>
    `
  );
