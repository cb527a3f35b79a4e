// Tests the way from the address on the printed card to a recorded visit with a measure.
import assert from 'node:assert/strict';
import { browser, complaints, inspect, sees, tap, visit } from './browser.js';
import { County, until } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 100 });

for (const [household, javaScriptEnabled] of [['H1000', true], ['H1001', false]]) {
  await test(`the card and four more taps record a visit with a measure, ${javaScriptEnabled ? 'with' : 'without'} script`, async () => {
    const number = await county.collapse(household);
    await until('the alert', () => county.texts.some(t => t.text.includes(`回“${number} 1”`)));
    const page = await visit(county, 'cadre', '/my', { javaScriptEnabled });
    for (const name of ['去过了', '需帮扶', '住房改造', '记下这次走访']) await tap(page, name);
    await sees(page, '帮扶措施已记下');
    assert.equal(county.stateOf(number), 'helping');
    assert.equal(county.stepsOf(number, 'cadre'), 'heard,needs_help,measure');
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
