// Tests the manual as a clerk uses it: from the workbench, on a phone, and from a copy on disk.
import assert from 'node:assert/strict';
import { browser, complaints, resize, sees, tap, visit } from './browser.js';
import { County, build } from './county.js';
import { done, test } from './tap.js';

const county = await new County().open({ households: 200 });
const workbench = await visit(county, 'county', '/workbench#report', { width: 1440 });

await test('a page of the workbench opens its section, with styles and pictures', async () => {
  const [page] = await Promise.all([workbench.context().waitForEvent('page'), tap(workbench, '帮助')]);
  await page.waitForURL(/daily\/reports/);
  assert.equal(await page.innerText(':target'), '月报');
  assert.ok(await page.getByAltText('月报').evaluate(picture => picture.naturalWidth > 0));
  await resize(page, 360);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= 360));
});

for (const [where, url] of [['the daemon', '/manual/'], ['disk', `file://${build}/manual/index.html`]]) {
  await test(`Chinese words are found in the manual from ${where}`, async () => {
    const page = await visit(county, null, url);
    await page.getByLabel('要查的词').fill('口令 抄在纸上');
    await tap(page, '查找');
    await page.locator('dt a').first().click();
    await page.waitForURL(/operation\/backup/);
    await sees(page, '只有这个口令打得开备份');
    assert.deepEqual(complaints, []);
  });
}

await browser.close();
await done(county);
