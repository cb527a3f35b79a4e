// screen.js - the wall screen: the same totals for each tier of areas, without any names. The pass follows the # of its URL.
import { html, render, useEffect, useState } from './view.js';
import { refresh, useData } from './data.js';
import { Tiles, inside, outermost, sum } from './map.js';
import { Figure, Table } from './components.js';

const RELOAD_AFTER = 6 * 3600e3; // in ms; only while the daemon responds, or the browser's error page would stay on the wall
const PLACES = 13; // the number of rows that fit on a screen

// Parses the summary of another county, which may be malformed.
function read({ summary, is_silent }) {
  try {
    const { areas, at } = JSON.parse(summary);
    return { areas, trouble: (areas[0].name && is_silent) && `${outermost(areas)[0].name}连不上，数字停在 ${at}` };
  } catch (e) {
    return { areas: [], trouble: '有一个县的数字还没有取到' };
  }
}

function Wall() {
  const { data, error } = useData('summary', { headers: { Authorization: `Bearer ${location.hash.slice(1)}` } });
  const [code, choose] = useState();
  const [tooLarge, setTooLarge] = useState(null); // the area whose two tiers do not fit, since a wall screen cannot scroll
  useEffect(() => {
    if (innerWidth > innerHeight && document.documentElement.scrollHeight > innerHeight) setTooLarge(code);
  });
  if (!data || (error && error.status === 403)) return html`<main aria-busy=${!error}><h1>${error ? error.message : '正在加载……'}</h1></main>`;
  if (!error && performance.now() > RELOAD_AFTER) location.reload();
  const counties = (data.counties || []).map(read);
  const areas = [data, ...counties].flatMap(c => c.areas);
  const chosen = areas.find(a => a.code === code);
  const within = chosen ? [chosen] : outermost(areas);
  const below = within.length === 1 ? inside(areas, within[0]) : within;
  const keys = { '监测对象': 'monitored', '在办预警': 'open', '帮扶中': 'helped', [data.highest]: 'highest', '逾期': 'late', '无责任人': 'ownerless' };
  return html`
    <header>
      <h1>${within.length === 1 ? within[0].name : '各县'}防止返贫监测帮扶</h1>
      ${chosen && html`<button onClick=${() => choose()}>看全部</button>`}
      <span class="bad">${counties.map(c => c.trouble).filter(Boolean).join('；')}</span>
      ${error ? html`<b role="alert" class="bad">连不上，画面停在 ${data.at}</b>` : html`<span>数据截至 ${data.at}</span>`}
    </header>
    <main class="beside">
      <div><h2>各地在办预警 <small>颜色越亮，数量越多</small></h2><${Tiles} ...${{ areas, within, choose }} measure=${a => a.open} isFlat=${tooLarge === code} /></div>
      <div>
        <div class="figures">${Object.entries(keys).map(([label, key]) => html`
          <${Figure} calls=${['highest', 'late', 'ownerless'].includes(key)} n=${sum(within, key)} label=${label} />`)}</div>
        <${Table} label="逾期多的在前" none="" columns=${{ '地点': 'name', ...keys }}
          rows=${[...below].sort((a, b) => b.late - a.late || b.highest - a.highest).slice(0, PLACES)} />
        ${below.length > PLACES && html`<p>还有${below.length - PLACES}处，逾期不比这些多。</p>`}
      </div>
    </main>`;
}

addEventListener('hashchange', () => location.reload());
addEventListener('online', refresh);
setTimeout(refresh, 3000); // by then the daemon has the other counties' summaries
render(html`<${Wall} />`, document.body);
