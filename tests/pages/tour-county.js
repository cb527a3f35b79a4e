// tour-county.js - prepares the county of the tour: a month after go-live, with cases of each level
// and stage, and with names that strain a layout.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { COUNTY, County, EVIL, VILLAGE } from './county.js';

const LONG_NAME = '阿卜杜热合曼·买买提艾力·吐尔逊托合提江';

// Maps what a family shows to the number in its household's id. They all belong to `cadre`.
const families = {
  red: 1000, orange: 1001, yellow: 1002, late: 1003, visited: 1004, helping: 1005, monitored: 1006, approval: 1007,
  closed: 1008, doubted: 1009, indebted: 1010, long: 1011, evil: 1012, poor: 1013, corrected: 1014, sparse: 2000,
};
const idOf = family => `H${families[family]}`;
const event = (type, family, data) => [type, `household/${idOf(family)}`, data];
const household = (family, data) => event('registry.household', family, data);
const member = (family, n, data) => ['registry.person', `person/P${families[family]}-${n}`, { household: idOf(family), ...data }];
const collapse = family => event('house.lost', family, { cause: 'flood', damage: 'collapsed' });
const income = (family, wages) =>
  household(family, { income_12m: wages + 14300, wages_12m: wages, business_12m: 6200, property_12m: 900, transfers_12m: 7200 });

const register = [
  ...['red', 'orange', 'late', 'helping', 'monitored', 'poor'].flatMap((family, i) => [
    household(family, { group: `${'一二三四五六'[i]}组`, address: `河坝头${12 + i}号`, phone: `1590000123${i}`, safe_water: true }),
    income(family, 25851),
    member(family, 1, { name: '周春梅', relation: '配偶', birth: '1950-07-12', health: 'chronic' }),
    member(family, 2, { name: '周小军', relation: '之子', birth: '1988-01-20' }),
    member(family, 3, { name: '周思琪', relation: '之孙女', birth: '2016-05-09' }),
  ]),
  household('long', { name: LONG_NAME, group: '第十二村民小组', members_n: 15, income_12m: 150000, phone: '15900001239' }),
  ...[...Array(14).keys()].map(n => member('long', n, { name: LONG_NAME, relation: '之兄弟姐妹', birth: `${1960 + 3 * n}-03-04` })),
  household('evil', { name: EVIL }),
  household('sparse', { area: VILLAGE, name: '孙来福', kind: 'out', members_n: 1 }),
  ['registry.assignment', 'assignment/A-sparse', { household: idOf('sparse'), cadre: 'cadre' }],
];

async function liveMonth(county) {
  const act = (family, word, by, ...more) => county.tool('case', 'act', county.caseOf(idOf(family)), word, '--by', by, '--reason', '入户看过', ...more);
  const on = async (day, ...events) => {
    county.setClock(`2026-${day}T10:30`);
    await county.publish(...events);
  };
  await county.publish(...register, ...['helping', 'monitored', 'closed'].map(collapse), county.bill(families.monitored, 23456.78));
  for (const family of ['helping', 'monitored']) await act(family, 'needs_help', 'cadre');
  for (const by of ['cadre', 'town']) await act('closed', 'not_true', by);
  await act('monitored', 'applied', 'cadre');
  for (const by of ['cadre', 'town', 'team']) await act('monitored', 'agreed', by);
  await on('11-24', county.bill(families.helping, 12800));
  await act('helping', 'measure', 'cadre', '--measure', 'housing', '--amount', '21000');
  await on('11-30', income('monitored', 21000));
  await act('monitored', 'agreed', 'town');
  await act('monitored', 'agreed', 'deputy', '--category', 'sudden');
  await act('monitored', 'measure', 'cadre', '--measure', 'housing', '--amount', '18000');
  await on('12-04', event('aid.paid', 'monitored', { amount: 600 }), income('poor', 19000));
  await on('12-10', collapse('late'), collapse('approval'), income('monitored', 18500));
  for (const word of ['needs_help', 'applied']) await act('approval', word, 'cadre');
  for (const by of ['cadre', 'town', 'team']) await act('approval', 'agreed', by);
  await on('12-16', ...['red', 'visited', 'doubted', 'long', 'evil'].map(collapse),
    county.bill(families.red, 43721.56), county.bill(families.orange, 30000), ...county.yellowBill(families.yellow, 8765), county.bill(families.corrected, 90000),
    event('loan.overdue', 'indebted', { amount: 30000 }));
  await act('visited', 'needs_help', 'cadre');
  await act('doubted', 'not_true', 'cadre');
}

// Fills the queues of the workbench, and returns the ids that the tour's addresses need.
async function fillQueues(county) {
  const [cadre, chief] = [await county.login('cadre'), await county.login('county')];
  const ask = async (...request) => {
    const answer = await county.ask(...request);
    assert.ok(answer.status < 400, `${request[1]}: ${answer.text}`);
    return answer;
  };
  const api = async (path, args) => (await ask(chief, `/api/v1/${path}`, args)).json;
  await ask(cadre, `/h/${idOf('corrected')}`, { income: 900000, note: '儿子寄了钱回来' });
  await ask(await county.login('colleague'), '/h/H1058', { note: '一切正常' }); // this leaves one cadre without work
  await ask(cadre, '/report', { village: VILLAGE, name: '田老四', text: '摔伤了腿，干不了活' });
  await county.reply('13900139002', '我家屋顶漏了，请来看看');
  const application = await ask({}, '/apply', { village: VILLAGE, kind: 'ill', name: '张永生', text: '三组的，老伴住院花了五万', phone: '13900139001' });
  return {
    ...Object.fromEntries(Object.keys(families).flatMap(family => [[family, idOf(family)], [`${family}.case`, county.caseOf(idOf(family))]])),
    receipt: application.headers.location.replace('/apply/', ''),
    change: (await api('review/list?kind=change')).items[0].review,
    reply: (await api('review/list?kind=unread')).items[0].review,
    pass: (await api('token/create', { allow: 'screen show', area: COUNTY })).link.split('#')[1],
  };
}

// Returns the running county and its ids. With a `folder`, the county is prepared only once and kept there.
export async function openTourCounty(folder) {
  const file = `${folder}/ids.json`;
  if (folder && fs.existsSync(file)) return { county: await new County().open({ saved: folder }), ids: JSON.parse(fs.readFileSync(file)) };
  const county = await new County().open({ households: 300, days: 120 });
  await liveMonth(county);
  const ids = await fillQueues(county);
  if (folder) {
    await county.save(folder);
    fs.writeFileSync(file, JSON.stringify(ids, null, 2));
  }
  return { county, ids };
}
