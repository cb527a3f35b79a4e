// browser.js - starts Chromium and provides the checks that every page must pass.
import assert from 'node:assert/strict';
import { execSync } from 'node:child_process';
import fs from 'node:fs';
import { chromium } from 'playwright-core';
import { build } from './county.js';

const axeSource = fs.readFileSync(new URL('node_modules/axe-core/axe.min.js', import.meta.url), 'utf8');
// The headless shell is Chromium's engine without its user interface, and takes less than half the time.
export const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM || String(execSync('command -v chromium-headless-shell || command -v chromium')).trim(),
  args: ['--disable-gpu', '--ignore-certificate-errors'],
});
const heights = { 360: 740, 768: 1024, 1440: 900, 1920: 1080 };
export const complaints = []; // console errors, except refusals that tests provoke

// Opens a page in a separate browser context, in a time zone whose date differs from the county's.
export async function visit(county, who, url, { width = 360, ...options } = {}) {
  const context = await browser.newContext({
    baseURL: county.address, viewport: { width, height: heights[width] }, locale: 'zh-CN', timezoneId: 'America/Los_Angeles', ...options,
  });
  context.setDefaultTimeout(Number(process.env.PAGE_TIMEOUT_MS) || 120000);
  const page = await context.newPage();
  page.on('console', m => /Failed to load resource|Clear-Site-Data/.test(m.text()) || complaints.push(m.text()));
  page.on('pageerror', e => complaints.push(e.stack));
  page.on('dialog', d => complaints.push(`dialog: ${d.message()}`) && d.dismiss());
  if (who) {
    const [, name, value] = (await county.login(who)).headers.cookie.match(/(.*?)=(.*)/);
    await context.addCookies([{ name, value, url: county.address, secure: true }]);
  }
  if (url) await page.goto(url);
  return page;
}

export const tap = (within, name) => within.getByText(name, { exact: true }).filter({ visible: true }).first().click();
export const sees = (within, text) => within.getByText(text).filter({ visible: true }).first().waitFor();
// Polls by a timer, because the default of every animation frame makes the browser draw all the time.
export const settled = page => page.waitForFunction(() => document.querySelector('main') && !document.querySelector('[aria-busy=true]'), null, { polling: 40 });

// At each width, checks for overflow and, unless SCREENSHOTS is 0, takes a screenshot. Also checks
// that axe reports nothing, that no word is English, and that no value is missing or unformatted.
export async function inspect(page, name, widths = Object.keys(heights).map(Number)) {
  const own = page.viewportSize();
  await settled(page);
  for (const width of widths) {
    await page.setViewportSize({ width, height: heights[width] });
    if (process.env.SCREENSHOTS !== '0') await page.screenshot({ path: `${build}/pages/${name}-${width}.png`, caret: 'initial' });
    assert.ok(await page.evaluate(() => [...document.querySelectorAll('html, .scrolls')].every(e => e.scrollWidth <= e.clientWidth)), `${name} is cut at ${width}`);
  }
  await page.setViewportSize(own);
  if (await page.evaluate(() => !window.axe)) await page.evaluate(axeSource);
  const found = await page.evaluate(() => axe.run({ preload: false, resultTypes: ['violations'], rules: { 'target-size': { enabled: true } } })
    .then(({ violations }) => violations.map(v => `${v.id}: ${v.nodes[0].html}`)));
  assert.deepEqual(found, [], `${name}: ${found}`);
  assert.deepEqual((await page.innerText('body')).replace(/本机账号 [^\t\n]*|Excel|[\w-]*\.(xlsx?|csv|geojson)/g, '').match(/.*([a-z]{3}|NaN|\dT\d\d:|没有取到数据).*/g), null);
  // The markup also has links, labels and folded sections.
  const markup = (await page.innerHTML('body')).replace(/<script.*?<\/script>/gs, '');
  assert.deepEqual(markup.match(/.{0,60}(\bundefined\b|\bNaN\b|\[object )/g), null);
}

// Throttles the network, and returns a function that counts the traffic since. For the timings that
// tests print, SLOW_CPU=6 also imitates an old phone, which Chromium does by keeping a core busy.
export async function slowDown(page, kbits, latency) {
  const session = await page.context().newCDPSession(page);
  const seen = { requests: 0, bytes: 0 };
  await session.send('Network.enable');
  await session.send('Network.emulateNetworkConditions', { offline: false, latency, downloadThroughput: kbits * 125, uploadThroughput: kbits * 125 });
  await session.send('Emulation.setCPUThrottlingRate', { rate: Number(process.env.SLOW_CPU) || 1 });
  session.on('Network.loadingFinished', e => { seen.requests += e.encodedDataLength > 0; seen.bytes += e.encodedDataLength; });
  return () => ({ ...seen });
}
