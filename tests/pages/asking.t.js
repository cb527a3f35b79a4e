// Tests what informant, cadre and team find on their phones while a village is being asked.
import assert from 'node:assert/strict';
import { browser, complaints, inspect, sees, tap, visit } from './browser.js';
import { County, VILLAGE, until } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 30 });
const cadre = await visit(county, 'cadre');
const leader = await visit(county, 'team');
const informant = await visit(county, 'neighbour');
const look = (page, name) => inspect(page, `asking-${name}`, [360]);
const wordsOf = page => page.locator('main').innerText();
async function stagesOf(number) {
  const { milestones } = JSON.parse(await county.tool('case', 'show', number, '--format', 'json'));
  return milestones.filter(m => m.completed_at).map(m => m.stage.name);
}
async function cardOf(page, number) {
  await page.goto('/my');
  return page.locator('article').filter({ has: page.locator(`a[href="/c/${number}"]`) });
}
async function name(page, ...tails) {
  await tap(page, '有，我来打勾');
  for (const tail of tails) await page.getByLabel(tail).check();
  await tap(page, '就是打勾的这几户');
  await sees(page, '县里已收到');
  await until('a case each', () => tails.every(tail => county.caseOf(`H${tail}`)));
}

await test('a visit stands above a question that is due on the same day, and only open cases have colours', async () => {
  county.edit('rules/system/messages.yaml', 'orange: {days: 5}', 'orange: {days: 3}');
  await county.tool('rules', 'reload');
  await county.publish(...county.yellowBill(1003, 5500), ...county.yellowBill(1004, 5500));
  await county.publish(...county.yellowBill(1005, 30000));
  await cadre.goto('/my');
  assert.match(await wordsOf(cadre), /橙色[^]*黄色[^]*黄色/);
  await look(cadre, 'my');
  for (const who of ['neighbour', 'team']) await county.reply(who, `${county.caseOf('H1003')} 3`);
  await cadre.goto('/households');
  assert.deepEqual(await cadre.locator('.level').allInnerTexts(), ['橙色', '黄色']);
  await cadre.goto('/h/H1003');
  await sees(cadre, '结论：家里扛得住');
  assert.equal(await cadre.locator('.level').count(), 0);
});

await test('of those who are asked about a yellow family, the leader sees the cause and the informant does not', async () => {
  await county.publish(...county.yellowBill(1010, 5500));
  const number = county.caseOf('H1010');
  assert.equal(county.stateOf(number), 'asking');
  for (const page of [leader, informant]) {
    const card = await cardOf(page, number);
    assert.equal(/病/.test(await card.innerText()), page === leader);
    await tap(card, '去答复');
    await sees(page, '这家扛得住吗？');
    assert.equal(/病/.test(await wordsOf(page)), page === leader);
  }
  await tap(informant, '扛得住');
  await sees(informant, '县里已收到');
  assert.equal(await (await cardOf(informant, number)).count(), 0);
});

await test('the visit of a cadre who was asked is a finding, and not a vote', async () => {
  const number = county.caseOf('H1010');
  await tap(await cardOf(cadre, number), '去答复');
  await sees(cadre, '这家扛得住吗？');
  await look(cadre, 'asked-case');
  for (const label of ['去过了', '需帮扶', '记下这次走访']) await tap(cadre, label);
  await until('the finding', () => county.stateOf(number) === 'visited');
  assert.deepEqual(await stagesOf(number), ['alert', 'visit'], 'help is due, but has no date');
  await county.reply('cadre', `${number} 5 临时救助`);
  assert.deepEqual(await stagesOf(number), ['alert', 'visit', 'help']);
});

await test('the stage of the visit is completed by an early visit that finds no risk, but not by votes', async () => {
  await county.publish(...county.yellowBill(1013, 5500), ...county.yellowBill(1014, 5500));
  const [visited, asked] = ['H1013', 'H1014'].map(id => county.caseOf(id));
  await cadre.goto(`/c/${visited}`);
  for (const label of ['去过了', '无风险', '记下这次走访']) await tap(cadre, label);
  for (const who of ['neighbour', 'team']) await county.reply(who, `${asked} 3`);
  await until('both to be closed', () => [visited, asked].every(number => county.stateOf(number) === 'closed'));
  assert.deepEqual([await stagesOf(visited), await stagesOf(asked)], [['alert', 'visit', 'closed'], ['alert', 'closed']]);
});

await test('a cadre who is not asked finds the family, need not go, and can report a visit', async () => {
  county.edit('rules/system/people.yaml', 'ask: [village, team, cadre]', 'ask: [team, village]');
  await county.tool('rules', 'reload');
  await county.publish(...county.yellowBill(1012, 5500));
  const number = county.caseOf('H1012');
  const card = await cardOf(cadre, number);
  assert.match(await card.innerText(), /病.*先不用去/s);
  await look(cadre, 'advised-my');
  await cadre.goto(`/c/${number}`);
  assert.match(await wordsOf(cadre), /先不用去.*5500/s);
  assert.doesNotMatch(await wordsOf(cadre), /最晚/);
  await look(cadre, 'advised-case');
  await tap(await cardOf(cadre, number), '去过了');
  for (const label of ['需帮扶', '记下这次走访']) await tap(cadre, label);
  await until('the finding', () => county.stateOf(number) === 'visited');
});

await test('a monitored family whose regular visit is due is not one to stay away from', async () => {
  await county.publish(['registry.household', 'household/H1011', { monitored: true }], ['aid.stopped', 'household/H1011', { kind: 'dibao' }]);
  const number = county.sql("select number from cases where household = 'H1011' and state = 'asking'");
  assert.match(await (await cardOf(cadre, number)).innerText(), /定期走访到期了/);
  await cadre.goto(`/c/${number}`);
  await sees(cadre, '该去了');
  assert.doesNotMatch(await wordsOf(cadre), /先不用去/);
  county.edit('rules/system/people.yaml', 'ask: [team, village]', 'ask: [village, team, cadre]');
});

for (const [who, ask, event, tails] of [
  ['who is asked too', '[village, team, cadre]', ['disaster.hail', `area/${VILLAGE}`, { severity: 4 }], ['1020', '1021', '1022']],
  ['who is not asked', '[village]', ['water.outage', `area/${VILLAGE}`, {}, { time: '2026-11-10T09:00:00+08:00' }], ['1023', '1024', '1025']],
]) {
  await test(`an orange village: the informant names households, and the names of a leader ${who} end the case`, async () => {
    county.edit('rules/system/people.yaml', 'ask: [village, team, cadre]', `ask: ${ask}`);
    await county.tool('rules', 'reload');
    await county.publish(event);
    const number = await until('the alert', () => county.sql("select number from cases where household = '' and state = 'open'"));
    const card = await cardOf(informant, number);
    await tap(card, '去答复');
    await sees(informant, /^哪些户/);
    await look(informant, 'area-informant');
    await name(informant, tails[0]);
    assert.equal(county.stateOf(number), 'open');
    assert.equal(await (await cardOf(informant, number)).count(), 0);

    await tap(await cardOf(leader, number), '去答复');
    await sees(leader, '请去核实：哪些户');
    await look(leader, 'area-leader');
    await name(leader, ...tails.slice(1));
    assert.equal(county.sql(`select state || ' ' || outcome from cases where number = ${number}`), 'closed named');
  });
}

await test('no page has complained', async () => assert.deepEqual(complaints, []));
await browser.close();
await done(county);
