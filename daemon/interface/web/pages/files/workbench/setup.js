// setup.js - the guided go-live: five steps from an empty county to the first alerts. The step is in
// the address, and what is done follows from `setup show`, so the user can leave and come back.
import { html, useState } from './view.js';
import { me, post, useData } from './data.js';
import { Action, Card, Choice, Field, Form, loaded, table } from './components.js';
import { Levels, RateForm } from './queue.js';
import { isLocalAddress, share } from './format.js';
import { outermost, sum } from './map.js';
import { FeedChoice } from './feeds.js';
import { Uploader } from './upload.js';

/** @typedef {Result<'setup/show'>} Checks */
/** @typedef {{s: Checks, step: number, map: PageProps['map']}} StepProps */
/** @typedef {(files: File[]) => void} AddFiles */

/** @param {Checks} s */
const countyOf = s => s.area || { code: '', name: '' };

/** @param {number} step */
const open = step => {
  location.hash = `#setup/${step}`;
};
/** @param {Checks} s */
const isTested = s => s.supervisors.some(p => p.is_tested);

/** @param {{s: Checks, step: number}} props */
function Name({ s, step }) {
  /** @param {FormValues} values */
  const save = async ({ county, signature }) => {
    await post('setting/set', {
      name: 'text.signature',
      value: (signature || `${county.trim()}农业农村局`).replace(/[【】\s]/g, ''),
    });
    open(step + 1);
  };
  return html`
    <h3>县名和短信签名</h3>
    <p>每条短信开头都有签名，干部凭它认出是县里发的。现在的签名是【${s.signature}】。</p>
    <${Form} label="保存，下一步" run=${save}>
      <${Field}
        label="县名"
        name="county"
        required
        maxlength="12"
        initial=${countyOf(s).name}
        hint="如：清岭县"
      />
      <${Field}
        label="短信签名"
        name="signature"
        maxlength="16"
        initial=${s.is_county_named ? s.signature : ''}
        hint="照向短信服务商报备的写，必须是单位的名称；不填就是县名加“农业农村局”"
      />
    <//>
  `;
}

/**
 * A step that begins with files. `loaded` describes what is there. `rest` is the remainder of the
 * step, or false while a file is missing. `more` may draw something below the files, given a
 * function that adds files. `remedy` says how to fix a file that cannot be retracted.
 * @param {{title: string, prompt: string, loaded: Content, remedy?: string, rest: Content,
 *   more?: (add: AddFiles) => Content, children: Content}} props
 */
function Files({ title, prompt, loaded, remedy, rest, more, children }) {
  const [isBusy, setBusy] = useState(false);
  return html`
    <h3>${title}</h3>
    ${children}
    <${Uploader} prompt=${prompt} isMain=${!rest} onBusy=${setBusy}>
      ${(uploads, openUpload, add) => more && more(add)}
    <//>
    <p role="status">
      ${
        loaded &&
        html`
          <b>${loaded}</b>
          ${' '}${remedy || html`传错了可以<a href="#upload">撤回</a>。`}
        `
      }
    </p>
    <div hidden=${isBusy}>${rest}</div>
    ${(isBusy || !rest) && html`<p class="row"><button disabled>下一步</button></p>`}
  `;
}

/**
 * The national export names places but has no codes, so the county gets a provisional one. Weather
 * warnings come by code.
 * @param {Checks} s
 */
const hasProvisionalCode = s => countyOf(s).code.startsWith('99');

/**
 * Asks for the county's real code, and imports it as a table of areas with one row. Every code gets
 * the same early date, so that it corrects one that was mistyped.
 * @param {{s: Checks, add: AddFiles}} props
 */
function CountyCode({ s, add }) {
  /** @param {FormValues} values */
  const save = async ({ code }) =>
    add([
      new File(
        [
          `code,name,replaces,from\n${code}000000,${countyOf(s).name},${countyOf(s).code},2000-01-01\n`,
        ],
        'areas.csv'
      ),
    ]);
  return html`
    <details>
      <summary>
        ${hasProvisionalCode(s) ? '填上本县的区划代码，才收得到气象预警' : `本县的区划代码是${countyOf(s).code.slice(0, 6)}，填错了可以改`}
      </summary>
      <${Form} label="保存代码" run=${save}>
        <${Field}
          label="区划代码"
          name="code"
          required
          inputmode="numeric"
          pattern="[1-8][0-9]{5}"
          hint="6位数字，一般就是本县新办身份证的前6位"
        />
      <//>
    </details>
  `;
}

/** @param {StepProps} props */
const Register = ({ s, step }) => html`
  <${Files}
    title="农户名册"
    prompt="把导出的人员名单拖到这里"
    rest=${s.household_count > 0 && html`<${Name} s=${s} step=${step} />`}
    more=${add => s.area && html`<${CountyCode} s=${s} add=${add} />`}
    loaded=${s.household_count > 0 && `名册里现有${countyOf(s).name}的${s.township_count}个乡镇、${s.village_count}个村、${s.household_count}户。`}
  >
    <p>
      从全国防返贫监测系统导出<span translate="no">“监测对象信息”</span
      >“脱贫人口名单”，一人一行，不用改，原样传上来。有几张就传几张；乡镇和村会照表里的自动建好。
    </p>
    <p>
      <b>还要传全县所有农户的名单，包括一般农户。</b>
      突发困难常出在他们中间，名册里没有的人，花了多少钱也不会预警。可向乡镇或公安要，有乡镇、村、户编号、姓名、身份证号、与户主关系几列就行。
    </p>
  <//>
`;

const example = [
  ['周正', '13800000001', '县专干', '', '', ''],
  ['苏慧', '13800000002', '乡镇专干', '大溪镇', '', ''],
  ['赵明', '13800000003', '驻村第一书记', '大溪镇', '石桥村', ''],
  ['孙磊', '13800000006', '驻村工作队员', '大溪镇', '石桥村', ''],
  ['李芳', '13800000004', '村级信息员', '大溪镇', '石桥村', ''],
  ['王建国', '13800000005', '帮扶责任人', '大溪镇', '石桥村', '张德福、刘桂兰'],
];
/** @type {Columns<string[]>} */
const titles = Object.fromEntries(
  ['姓名', '联系电话', '角色', '乡镇', '村', '结对户主'].map((title, i) => [
    title,
    (/** @type {string[]} */ row) => row[i],
  ])
);

/**
 * Describes the households that the staff list gives to nobody, or returns false if there are none.
 * @param {PageProps['map']} map
 */
function withoutCadre(map) {
  const n = map.data ? sum(outermost(map.data.area_totals), 'ownerless_count') : 0;
  return (
    n > 0 &&
    `${n}户没有帮扶责任人，先由驻村工作队或上级代管。帮扶责任人只写村不算，要在名单里写上“结对户主”或“结对户编号”，再传一次。`
  );
}

/** @param {StepProps} props */
const Staff = ({ s, step, map }) => html`
  <${Files}
    title="干部名单"
    remedy="传错了，请改好再传一次。"
    prompt="把干部名单拖到这里"
    rest=${s.supervisors.length > 0 && html`<${Texts} s=${s} step=${step} />`}
    loaded=${
      s.cadre_count > 0 &&
      html`
        现有${s.cadre_count}名干部，${
          s.supervisors.length > 0
            ? `县专干是${s.supervisors.map(p => p.name).join('、')}。`
            : html`
                还没有县专干，
                <a href="#staff?area=${countyOf(s).code}">添上县专干</a>
                才能往下走。
              `
        }${withoutCadre(map)}
      `
    }
  >
    <p>
      预警发给名单上的人，他们也凭这个手机号登录。
      <b>至少要有一位县专干</b>
      ，最好两位：以后换人、改标准要两个人同意。 人少也可以
      <a href="#staff?area=${countyOf(s).code}">在网页上填</a>
      。
    </p>
    <details>
      <summary>名单的样子</summary>
      ${table({ label: '干部名单的样子', rows: example, columns: titles })}
    </details>
  <//>
`;

/** @param {{s: Checks, step: number}} props */
const Texts = ({ s, step }) => html`
  <h3>测试短信</h3>
  <${Test} key=${s.supervisors.map(p => p.id).join()} s=${s} />
  ${isTested(s) && html`<p class="row"><button class="main" onClick=${() => open(step + 1)}>下一步</button></p>`}
`;

/** @param {{s: Checks}} props */
function Test({ s }) {
  const [{ cadre, isSent }, set] = useState({ cadre: s.supervisors[0].id, isSent: false });
  const tested = s.supervisors.find(p => p.is_tested);
  // The gateway answers after the command has returned.
  const { data = s } = useData(
    isSent && !tested && 'setup/show',
    {},
    { seconds: 1, key: String(isSent) }
  );
  const hasFailed = data.supervisors.some(p => p.id === cadre && p.has_test_failed);
  const send = () => post('setup/test', { cadre }).then(() => set({ cadre, isSent: true }));
  /** @param {FormValues} values */
  const confirm = ({ code }) => post('setup/test', { cadre, code }).then(() => {});
  if (tested) return html`<p>${tested.name}已经收到测试短信，短信是通的。</p>`;
  if (!s.has_gateway)
    return html`
      <p role="alert" class="bad">
        短信通道还没有接上。请管机器的人照手册的“接上短信”接好，再回到这一页。
      </p>
    `;
  return html`
    <p>给一位县专干发一条带验证码的短信。收得到，就说明预警发得出去，启用以后也有人能登录。</p>
    <div class="row">
      <${Choice}
        label="发给"
        value=${cadre}
        set=${other => set({ cadre: other, isSent: false })}
        options=${s.supervisors.map(p => ({ name: p.id, label: `${p.name}（尾号${p.phone.slice(-4)}）` }))}
      />
      <${Action} label=${isSent ? '再发一次' : '发测试短信'} main=${!isSent} run=${send} />
    </div>
    ${hasFailed && html`<p role="alert" class="bad">短信通道没有收下这条短信，没有发出去。先看手机尾号对不对；号码没错，请管机器的人查短信通道。</p>`}
    ${
      isSent &&
      !hasFailed &&
      html`
        <${Form} label="收到了" run=${confirm}>
          <${Field}
            label="短信里的6位验证码"
            name="code"
            inputmode="numeric"
            autocomplete="off"
            required
          />
        <//>
        <p class="dim">
          两分钟还没到：先看手机尾号对不对，不对就改了名单再传一次；号码没错，请管机器的人查短信通道。
        </p>
      `
    }
  `;
}

const ASKED = ['income_line', 'dibao_line', 'bill_line_poor', 'bill_line_other'];

/** @type {(tuning: Result<'tuning/show'>) => Schema<'TunableParameter'>[]} */
const askedOf = tuning =>
  tuning.tunable_parameters
    .filter(p => ASKED.includes(p.name))
    .sort((a, b) => ASKED.indexOf(a.name) - ASKED.indexOf(b.name));

/** @param {Schema<'TunableParameter'>} p */
const isUndecided = p => p.is_example || p.is_line_outdated;

/**
 * Asks for the four standards that a county's documents give. Those entered can be corrected.
 * @param {StepProps} props
 */
const Standards = ({ step }) =>
  loaded(useData('tuning/show'), tuning => {
    const asked = askedOf(tuning);
    /** @param {FormValues} values */
    async function save(values) {
      const params = Object.fromEntries(asked.map(p => [p.name, values[p.name]]));
      if (Object.values(params).some(Boolean))
        await post('tuning/propose', { changes: JSON.stringify({ params }), reason: '本地标准' });
      open(step + 1);
    }
    return html`
      <p>
        <b>收入监测线请填本省${me.today.slice(0, 4)}年的数</b
        >，审批表上要印。它和低保标准都按<b>每人每年</b>填，按月的乘12；不知道的先空着，暂按示例算。
      </p>
      <p>
        两条医疗费线按<b>全家一年</b>填，本县文件没有定就空着，花销大的户照样预警。启用以后改这些数和别的标准，到“预警标准”，要两个人同意。
      </p>
      <${Form} label="保存，下一步" run=${save}>
        ${asked.map(
          p => html`
            <${Field}
              key=${p.name + p.source}
              label=${p.label}
              name=${p.name}
              type="number"
              min=${p.min_value}
              max=${p.max_value}
              step=${p.is_whole ? 1 : 'any'}
              initial=${isUndecided(p) || p.value === 'unset' ? '' : p.value}
              placeholder=${p.is_example ? `示例 ${p.value}` : '未设定'}
              hint=${`单位：${p.unit}。${p.source || ''}`}
            />
          `
        )}
      <//>
    `;
  });

/**
 * Names the standards that the county has not set, or returns false if there are none.
 * @type {(tuning?: Result<'tuning/show'>) => Content}
 */
function undecided(tuning) {
  const labels = (tuning ? askedOf(tuning) : []).filter(isUndecided).map(p => p.label);
  return (
    labels.length > 0 &&
    html`
      ${labels.join('、')}还不是本县今年的数。
      <a href="#setup/3">去设定</a>
    `
  );
}

/**
 * Says what share of the bills has found a family, or returns false if there are no bills.
 * @type {(s: Checks) => Content}
 */
const billsFound = ({
  matched_bill_count: found,
  pending_bill_count: lost,
  is_pending_full: isFull,
}) =>
  found + lost > 0 &&
  html`
    ${found + lost}笔医保结算里，${share(Math.floor((100 * found) / (found + lost)) / 100)}对上了农户。${
      lost > 0 &&
      html`
        还有${lost}笔的人不在名册里，不会预警；
        <a href="#setup/1">补传全部农户的名单</a>
        以后自动对上。
      `
    }${isFull && '对不上的太多，后面的没有收下，实际比例更低；补传名单以后请把结算表再传一次。'}
  `;

/** @param {StepProps} props */
function Lists({ s, step }) {
  const { data } = useData('storm/summary');
  return html`
    <${Files}
      title="近一年的表"
      prompt="把各部门的表拖到这里，可以一次几张"
      rest=${html`
        <h3>数据来源</h3>
        <${FeedChoice} label="保存，下一步" then=${() => open(step + 1)} />
      `}
      more=${() => html`<p class=${s.pending_bill_count > 0 && 'doubts'}>${billsFound(s)}</p>`}
      loaded=${data && `按现有的数据，有${data.held_count}户要核查。`}
    >
      <p>
        把医保结算、低保、特困、残疾人、学籍、就业等近一年的表原样传上来，守望据此算出现在哪些户有风险。这时不给任何人发短信。
        还没要到的表可以先不传，启用以后照样能导入。
      </p>
    <//>
  `;
}

/**
 * Describes the areas that lack somebody, each with a link to its posts.
 * @type {(areas: Schema<'UnstaffedAreas'>, words: string) => Content}
 */
const lacking = ({ count, first_areas: first }, words) =>
  count > 0 &&
  html`
    ${count}${words}${first.map(
      a => html`
        ${' '}
        <a href="#staff?area=${a.code}">${a.full_name}</a>
      `
    )}${count > first.length && ' 等'}
  `;

/**
 * Returns the checks as [title, what is right, what is wrong or false].
 * @type {(s: Checks, map: PageProps['map'], tuning?: Result<'tuning/show'>) => Content[][]}
 */
const checks = (s, map, tuning) => [
  [
    '短信签名',
    `【${s.signature}】`,
    !s.is_county_named &&
      html`
        【${s.signature}】里没有${countyOf(s).name}的名字。
        <a href="#setup/1">去改</a>
      `,
  ],
  [
    '区划代码',
    countyOf(s).code.slice(0, 6),
    hasProvisionalCode(s) &&
      html`
        还没有填，按区划代码发来的气象预警会被拒收。
        <a href="#setup/1">去填</a>
      `,
  ],
  [
    '农户名册',
    billsFound(s),
    s.matched_bill_count + s.pending_bill_count === 0
      ? '还没有传医保结算，看不出名册全不全。'
      : s.pending_bill_count > 0 && billsFound(s),
  ],
  [
    '县专干',
    s.supervisors.map(p => p.name).join('、'),
    s.supervisors.length < 2 &&
      html`
        只有一位。以后换人、改标准要两位同意，请趁现在再添一位，启用以后就只能请管机器的人添了。
        <a href="#staff?area=${countyOf(s).code}">去添</a>
      `,
  ],
  [
    '乡镇专干',
    '每个乡镇都有',
    lacking(s.without_officer, '个乡镇没有，超时的预警会直接报到县里。去添：'),
  ],
  [
    '三级审批',
    '村、乡镇、县各有其人',
    lacking(s.without_approvers, '个村缺人或有人兼任。一个人只能批一步，其余的要由上一级办：'),
  ],
  [
    '帮扶责任人',
    '每户都有',
    withoutCadre(map) &&
      html`
        ${withoutCadre(map)}
        <a href="#setup/2">去传名单</a>
      `,
  ],
  [
    '村级信息员',
    '每个村都有',
    lacking(s.without_informant, '个村没有，入户前只能问工作队和责任人。去添：'),
  ],
  [
    '备用通道',
    '短信断了也有人知道',
    !s.has_second_way &&
      '只有一个短信通道，它断了就没有人知道。请管机器的人再配一个通道，或者一个工作群。',
  ],
  ['本地标准', tuning && '收入监测线、低保标准是本县的数', undecided(tuning)],
  [
    '节假日',
    '已录入',
    s.provisional_year !== undefined &&
      html`
        ${s.provisional_year}年的放假安排还没有录入，时限暂按法定节假日算。
        <a href="#settings?name=holidays.${s.provisional_year}">去录入</a>
      `,
  ],
  [
    '手机页',
    `请把网址 ${s.link} 发到干部的工作群`,
    isLocalAddress(s.link) &&
      '现在的网址只有本机或内网打得开，干部只能回短信。请管机器的人对外开通网页，再把网址发到干部的工作群。',
  ],
];

const finish = () =>
  post('setup/finish', {}).then(() => new Promise(() => location.assign('/setup')));

/** @param {StepProps} props */
const Finish = ({ s, map }) => html`
  <h3>
    启用前的检查${' '}
    <small>没通过的不妨碍启用，但现在补最省事</small>
  </h3>
  <ul class="checks">
    ${checks(s, map, useData('tuning/show').data).map(
      ([title, right, wrong]) => html`
        <li>
          <b class=${wrong && 'bad'}>${wrong ? '▲' : '✓'} ${title}</b>
          ${' '}${wrong || right}
        </li>
      `
    )}
  </ul>
  <p>培训时可以给每人发一张<a href="#cards">干部扫码卡</a>。</p>
  <h3>启用前的预警</h3>
  ${loaded(
    useData('storm/summary'),
    queue => html`
      <p>
        这些户在启用以前就有风险，数目多是正常的。为了不让干部一下子忙不过来，按乡镇的入户名额分批发，急的在前，时限从发出时算起。倒房、失火、转移和以后新出的预警不用等。
      </p>
      <${Levels} queue=${queue} />
      <p>
        <b>点“正式启用”，第一批短信马上发出（夜里就等到早上）。</b>
        安装时给的地址随即作废，以后每个人用自己的手机号登录。
      </p>
      <${RateForm} queue=${queue} label="正式启用" then=${finish} />
    `
  )}
`;

/**
 * Each step has a title, its component, and a test of whether it can be opened.
 * @type {[string, (props: StepProps) => Content, (s: Checks) => boolean][]}
 */
const steps = [
  ['本县', Register, () => true],
  ['干部和短信', Staff, s => s.household_count > 0],
  ['本地标准', Standards, s => s.supervisors.length > 0],
  ['部门数据', Lists, s => s.supervisors.length > 0],
  ['检查和启用', Finish, isTested],
];

/**
 * Returns the step to show: the one asked for if it can be opened, and otherwise the first that is
 * still to do.
 * @param {Checks} s
 * @param {number} asked
 */
function stepOf(s, asked) {
  if (steps[asked - 1] && steps[asked - 1][2](s)) return asked;
  return s.household_count === 0 ? 1 : isTested(s) ? 3 : 2;
}

/** @param {PageProps} props */
export const Setup = ({ id, map }) =>
  loaded(useData('setup/show'), s => {
    if (!s.is_in_setup)
      return html`
        <p class="card">
          本县已经启用。
          <a href="#cases">看启用前的预警</a>
        </p>
      `;
    if (s.area && me.places.length === 0)
      me.places = [{ name: countyOf(s).code, label: countyOf(s).name }];
    const step = stepOf(s, Number(id));
    const [title, Step] = steps[step - 1];
    // Keep the step in the address, so that finishing it does not move the user on before the
    // result has been read.
    if (step !== Number(id)) location.replace(`#setup/${step}`);
    return html`
      <ol class="setup">
        ${steps.map(
          ([label, , canOpen], i) => html`
            <li aria-current=${i + 1 === step ? 'step' : undefined}>
              ${
                canOpen(s)
                  ? html`<a href="#setup/${i + 1}">${i + 1} ${label}</a>`
                  : `${i + 1} ${label}`
              }
            </li>
          `
        )}
      </ol>
      <${Card} title=${`第${step}步　${title}`}>
        <${Step} key=${step} s=${s} step=${step} map=${map} />
      <//>
    `;
  });
