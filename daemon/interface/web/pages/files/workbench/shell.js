// shell.js - the workbench's frame: its pages, the permission that each needs, and the navigation.
import { html, render, setTerm, useEffect, useState } from './view.js';
import { can, followLogin, link, me, refresh, useData } from './data.js';
import { LogIn, VERIFIED, loaded, notify } from './components.js';
import { minute } from './format.js';

/**
 * Each page has a title, the permissions of which it needs one, and its component as FILE.EXPORT.
 * @type {Record<string, string[]>}
 */
const pages = {
  todo: ['我的待办', 'workbench', 'todo.Todo'],
  review: ['核对', 'workbench', 'reviews.Review'],
  assign: ['记到一户', 'manage', 'assign.AssignReply'],
  applications: ['农户申报', 'workbench', 'applications.Applications'],
  posters: ['申报海报', 'workbench', 'applications.Posters'],

  cases: ['预警列表', 'workbench', 'cases.Cases'],
  case: ['办理详情', 'workbench', 'case.Case'],

  households: ['农户名册', 'workbench', 'households.Households'],
  household: ['农户详情', 'workbench', 'household.Household'],
  tasks: ['走访和任务', 'workbench', 'tasks.Tasks'],
  incomes: ['各户收入', 'workbench', 'income.Incomes'],
  benefits: ['政策找人', 'workbench', 'benefits.Benefits'],

  upload: ['导入表格', 'resolve', 'upload.Import'],
  differences: ['名单比对', 'resolve', 'differences.Differences'],
  national: ['待录国家系统', 'export', 'books.ToEnter'],

  report: ['月报', 'workbench manage', 'monthly.Report'],
  passes: ['大屏', 'manage', 'passes.Passes'],

  tune: ['预警标准', 'workbench tune', 'tune.Tune'],
  settings: ['设置', 'tune', 'settings.Settings'],
  staff: ['人员', 'resolve', 'staff.Staff'],
  cards: ['干部扫码卡', 'resolve', 'cards.Cards'],
  audit: ['审计记录', 'audit', 'audit.Audit'],

  setup: ['启用守望', 'resolve', 'setup.Setup'],
};

// Each line is one item of the menu, which opens the first of its pages that the user may see. The
// others are tabs beside that page's title.
const MENU = [
  ['todo', 'applications'],
  ['cases'],
  ['households', 'tasks', 'incomes'],
  ['benefits'],
  ['upload', 'differences'],
  ['national'],
  ['report'],
  ['tune', 'settings'],
  ['staff', 'audit'],
];

// The page that quotes the names and columns of imported files, which must not be reworded.
const QUOTING = 'upload';

/**
 * The page to which the breadcrumb leads, on a page that is reached only by links.
 * @type {Record<string, string>}
 */
const parents = {
  case: 'cases',
  household: 'households',
  review: 'todo',
  assign: 'todo',
  posters: 'applications',
  passes: 'report',
  cards: 'staff',
};

/** @param {string} name */
const mayOpen = name => pages[name][1].split(' ').some(can);
// Until go-live is finished, the menu of those who set the county up has only the guide.
const isSettingUp = () => me.is_in_setup && can('resolve');
const menuItems = () =>
  (isSettingUp() ? [['setup']] : MENU)
    .map(tabs => tabs.filter(mayOpen))
    .filter(tabs => tabs.length > 0);

/**
 * Draws a page's component. Its file is fetched on first use, so that the first screen stays small.
 * @param {PageProps & {component: string}} props
 */
function Page({ component, ...props }) {
  const [file, name] = component.split('.');
  const [module, set] = useState(/** @type {Loading<Record<string, Function>>} */ ({}));
  useEffect(() => {
    import(`./${file}.js`).then(
      data => set({ data }),
      () => set({ error: new Error('连不上'), reload: () => location.reload() })
    );
  }, []);
  return module.data
    ? html`<${module.data[name]} ...${props} />`
    : loaded({ ...module, isLoading: !module.error }, () => null);
}

/** @param {{name: string}} props */
const Breadcrumb = ({ name }) => html`
  <nav class="breadcrumb" aria-label="当前位置">
    <a href="#${parents[name]}">${pages[parents[name]][0]}</a>
    <span aria-hidden="true">/</span>
    ${pages[name][0]}
  </nav>
`;

/**
 * Draws a page's title, among links to the other pages of its menu item.
 * @param {{name: string}} props
 */
function Title({ name }) {
  const title = html`<h1>${pages[name][0]}</h1>`;
  const tabs = menuItems().find(item => item.includes(name)) || [];
  /** @param {string} page */
  const tab = page => (page === name ? title : html`<a href="#${page}">${pages[page][0]}</a>`);
  return tabs.length > 1
    ? html`<nav class="tabs" aria-label="相关页面">${tabs.map(tab)}</nav>`
    : title;
}

// Lets the keyboard continue in the page, and not in the rest of the menu.
const focusPage = () => /** @type {HTMLElement} */ (document.querySelector('main')).focus();

/**
 * Draws the items of the menu that the user may open. A narrow screen folds it behind a button.
 * @param {{current: string, help: Content}} props
 */
function SideMenu({ current, help }) {
  const [isOpen, setOpen] = useState(false);
  function choose() {
    setOpen(false);
    focusPage();
    scrollTo(0, 0);
  }
  /** @param {KeyboardEvent & {currentTarget: {querySelector: (s: string) => HTMLElement}}} event */
  function closeOnEscape(event) {
    if (event.key !== 'Escape' || !isOpen) return;
    event.currentTarget.querySelector('[aria-expanded]').focus();
    setOpen(false);
  }
  /** @param {string[]} tabs */
  const item = tabs => html`
    <li>
      <a
        href="#${tabs[0]}"
        aria-current=${tabs.includes(current) ? 'page' : undefined}
        onClick=${choose}
      >
        ${pages[tabs[0]][0]}
      </a>
    </li>
  `;
  return html`
    <header class="side" onKeyDown=${closeOnEscape}>
      <button class="skip" onClick=${focusPage}>跳到正文</button>
      <div class="brand">
        <i aria-hidden="true">守</i>
        <b>
          ${me.places.length > 0 && me.places[0].label}${me.places.length > 1 && '等'}
          <small>防止返贫监测帮扶</small>
        </b>
      </div>
      <button aria-expanded=${isOpen} onClick=${() => setOpen(!isOpen)}>菜单</button>
      <nav aria-label="菜单">
        <ul>
          ${menuItems().map(item)}
        </ul>
        <p><span>${me.title} ${me.name}</span>${help}</p>
      </nav>
    </header>
  `;
}

function Shell() {
  const [hash, setHash] = useState(location.hash);
  const [notice, setNotice] = useState(/** @type {{words?: string, error?: Failure}} */ ({}));
  // The map counts the waiting work, which must be as new as the lists of the page beside it.
  const map = useData(can('workbench') && 'workbench/map', {}, { key: hash.split(/[/?]/)[0] });
  useEffect(() => {
    addEventListener('hashchange', () => {
      setHash(location.hash);
      setNotice({});
    });
    addEventListener('notice', e => setNotice(/** @type {CustomEvent} */ (e).detail));
    setHash(location.hash);
  }, []);
  const [path, search] = hash.slice(1).split('?');
  const [first, id] = path.split('/');
  const name = Object.keys(pages).includes(first)
    ? first
    : isSettingUp()
      ? 'setup'
      : can('workbench')
        ? 'todo'
        : 'audit';
  const [title, , component] = pages[name];
  const at = Object.fromEntries(new URLSearchParams(search));
  /** @type {PageProps['go']} */
  const go = changes => {
    location.hash = link(path || name, { ...at, trail: '', ...changes });
  };
  const areas = map.data ? map.data.area_totals : [];
  const places = areas.map(a => {
    const around = areas.find(b => b.code === a.parent && b.parent);
    return { name: a.code, label: (around ? around.name : '') + a.name };
  });
  const help = html`<a href="/manual/help/${name}.html" target="_blank">帮助</a>`;
  document.title = `守望 · ${title}`;
  return html`
    <${SideMenu} current=${parents[name] || name} help=${help} />
    <main data-page=${name} tabindex="-1" translate=${name === QUOTING && 'no'}>
      ${parents[name] && html`<${Breadcrumb} name=${name} />`}
      <${Title} name=${name} />
      ${isSettingUp() && name !== 'setup' && html`<p><a href="#setup">← 办完了，接着启用</a></p>`}
      ${
        mayOpen(name)
          ? html`<${Page} key=${path} ...${{ component, id, at, go, map, places }} />`
          : html`<p class="card">您没有查看这一页的权限。</p>`
      }
      <div class="notice" role="status">
        ${
          notice.words &&
          html`
            <p class=${notice.error && 'failed'}>
              ${notice.words}
              ${
                notice.error && notice.error.needsLogin && html`<${LogIn} error=${notice.error} />`
              }${' '}
              <button onClick=${() => setNotice({})}>知道了</button>
            </p>
          `
        }
      </div>
    </main>
    <footer class="row">
      <span>${map.data && `数据截至 ${minute(map.data.at)} · `}${me.name} 查看 · 请勿外传</span>
      ${
        !isSettingUp() &&
        html`
          <a href="/my">手机版</a>
          <a href="/totp">动态口令</a>
        `
      }
      ${help}
      <form method="post" action="/logout">
        <button name="token" value=${me.csrf_token}>
          退出${isSettingUp() && !me.title && '（再进来要新的地址）'}
        </button>
      </form>
    </footer>
    <div class="watermark" style=${{ backgroundImage: watermark() }}></div>
  `;
}

// Returns a background image with the user's name, so that a photograph of the screen can be
// traced.
function watermark() {
  const words = `${me.name} ${me.today}`.replace(/[<&]/g, '');
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="420" height="260"><text y="180" opacity=".05" transform="rotate(-15)">${words}</text></svg>`;
  return `url("data:image/svg+xml,${encodeURIComponent(svg)}")`;
}

const Start = () =>
  loaded(useData('workbench/session', {}, { live: false }), data => {
    setTerm(Object.assign(me, data).term);
    return html`<${Shell} />`;
  });

addEventListener('login', async () => {
  await followLogin();
  refresh();
  notify('验证好了，填的内容都还在，请再提交一次。');
});

if (opener && location.hash === VERIFIED) {
  opener.dispatchEvent(new Event('login'));
  close();
}
render(html`<${Start} />`, document.body);
