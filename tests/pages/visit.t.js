// Tests the way from the link in a text to a recorded visit with a measure.
import assert from 'node:assert/strict';
import { browser, complaints, inspect, sees, tap, visit } from './browser.js';
import { County, until } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 100 });
county.write('rules/messages.yaml', `${county.read('rules/messages.yaml')}\nlink: ${county.address}/my\n`);
await county.stop();
await county.start();

for (const [household, javaScriptEnabled] of [['H1000', true], ['H1001', false]]) {
  await test(`the link and four more taps record a visit with a measure, ${javaScriptEnabled ? 'with' : 'without'} script`, async () => {
    const number = await county.collapse(household);
    const { text } = await until('the alert', () => county.texts.find(t => t.text.split('https')[0].includes(number)));
    const page = await visit(county, 'cadre', text.match(/https:\S+/)[0], { javaScriptEnabled });
    for (const name of ['去过了', '需帮扶', '住房改造', '记下这次走访']) await tap(page, name);
    await sees(page, '帮扶措施已记下');
    assert.equal(county.stateOf(number), 'helping');
    assert.equal(county.stepsOf(number, 'cadre'), 'needs_help,measure');
    await page.context().close();
  });
}

await test('"no risk" offers to say that the record is wrong', async () => {
  const number = await county.collapse('H1002');
  const page = await visit(county, 'cadre', `/c/${number}#visit`);
  for (const name of ['无风险', '信息有误']) await tap(page, name);
  await inspect(page, 'visit-denial', [360]);
  await tap(page, '记下这次走访');
  await sees(page, '要等另一个人复核');
  assert.deepEqual(complaints, []);
});

await browser.close();
await done(county);
