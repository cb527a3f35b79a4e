// shell.js - the workbench's frame: its pages, the permission that each needs, and the navigation.
import { html, render, useEffect, useState } from './view.js';
import { Case } from './case.js';
import { Cases } from './cases.js';
import { can, link, me, useData } from './data.js';
import { Figures, Report } from './reports.js';
import { Feeds, Messages, Mismatches, Unowned, Quiet, Audit } from './lists.js';
import { Overview } from './overview.js';
import { Loaded, LogIn } from './components.js';
import { Passes } from './passes.js';
import { Tune } from './tune.js';

const pages = {
  overview: ['总览', 'desk', Overview],
  cases: ['个案', 'desk', Cases],
  nobodys: ['没人管', 'desk', Unowned],
  tune: ['调数字', 'tune', Tune],
  quiet: ['安静与激增', 'steer', Quiet],
  mismatches: ['对不上的人', 'settle', Mismatches],
  feeds: ['部门', 'settle', Feeds],
  letters: ['短信', 'settle', Messages],
  figures: ['数字', 'desk', Figures],
  report: ['月报', 'desk', Report],
  passes: ['大屏', 'steer', Passes],
  traces: ['谁看过', 'audit', Audit],
  case: ['一个个案', 'desk', Case],
};

function Shell() {
  const [hash, setHash] = useState(location.hash);
  const [notice, setNotice] = useState({});
  const map = useData('workbench/map');
  useEffect(() => {
    addEventListener('hashchange', () => { setHash(location.hash); setNotice({}); });
    addEventListener('notice', e => setNotice(e.detail));
    setHash(location.hash);
  }, []);
  const [path, search] = hash.slice(1).split('?');
  const [first, id] = path.split('/');
  const name = Object.keys(pages).includes(first) ? first : 'overview';
  const [title, right, Page] = pages[name];
  const at = Object.fromEntries(new URLSearchParams(search));
  const go = changes => { location.hash = link(path || name, { ...at, skip: 0, ...changes }); };
  const areas = map.data ? map.data.areas : [];
  const places = areas.map(a => {
    const around = areas.find(b => b.code === a.parent && b.parent);
    return { name: a.code, label: (around ? around.name : '') + a.name };
  });
  document.title = `守望 · ${title}`;
  return html`
    <header>
      <b>守望 · ${me.places[0].label}${me.places.length > 1 && '等'}</b>
      <nav>${Object.entries(pages).map(([page, [label, needs]]) => page !== 'case' && can(needs) && html`
        <a href="#${page}" aria-current=${page === name ? 'page' : undefined}>${label}</a>`)}</nav>
      <span>${me.role} ${me.name}</span>
    </header>
    <main data-page=${name}>
      <h1 class="unseen">${title}</h1>
      ${can(right) ? html`<${Page} key=${path} ...${{ id, at, go, map, places }} />` : html`<p class="card">这一页归县专班看。</p>`}
      <div class="notice" role="status">${notice.words && html`<p class=${notice.error && 'failed'}>${notice.words}${' '}
        ${notice.error && notice.error.needsLogin && html`<${LogIn} />`} <button onClick=${() => setNotice({})}>知道了</button></p>`}</div>
    </main>
    <footer class="row">
      <span>${map.data && `数据截至 ${map.data.at} · `}${me.name} 查看 · 请勿外传</span>
      <a href="/my">我的事</a><a href="/opinion">提意见</a>
      <form method="post" action="/logout"><button name="token" value=${me.token}>退出</button></form>
    </footer>
    <div class="watermark" style=${{ backgroundImage: watermark() }}></div>`;
}

// Returns a background image with the user's name, so that a photograph of the screen can be traced.
function watermark() {
  const words = `${me.name} ${me.today}`.replace(/[<&]/g, '');
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="420" height="260"><text y="180" opacity=".05" transform="rotate(-15)">${words}</text></svg>`;
  return `url("data:image/svg+xml,${encodeURIComponent(svg)}")`;
}

const Start = () => html`
  <${Loaded} from=${useData('workbench/session', { live: false })} show=${data => Object.assign(me, data) && html`<${Shell} />`} />`;

render(html`<${Start} />`, document.body);
