// browser.js - starts Chromium and provides the checks that every page must pass.
import assert from 'node:assert/strict';
import { execSync } from 'node:child_process';
import { X509Certificate, createHash } from 'node:crypto';
import fs from 'node:fs';
import { chromium } from 'playwright-core';
import { PATIENCE, build } from './county.js';
import { watchWords } from './words.js';

const axeSource = fs.readFileSync(new URL('node_modules/axe-core/axe.min.js', import.meta.url), 'utf8');
// The headless shell is Chromium's engine without its user interface, and takes less than half the time.
const launch = flag => chromium.launch({
  executablePath: process.env.CHROMIUM || String(execSync('command -v chromium-headless-shell || command -v chromium')).trim(),
  args: ['--disable-gpu', flag],
});
export const browser = await launch('--ignore-certificate-errors');
// Starts a browser that trusts the county's certificate. Chromium caches no page that has a certificate error.
export function cachingBrowser(county) {
  const key = new X509Certificate(county.read('certificate.pem')).publicKey.export({ type: 'spki', format: 'der' });
  return launch(`--ignore-certificate-errors-spki-list=${createHash('sha256').update(key).digest('base64')}`);
}
const heights = { 360: 740, 768: 1024, 1366: 768, 1440: 900, 1920: 1080 };
export const complaints = []; // console errors, except refusals that tests provoke

// Opens a page in a separate browser context, in a time zone whose date differs from the county's.
export async function visit(county, who, url, { width = 360, browser: own = browser, ...options } = {}) {
  const context = await own.newContext({
    baseURL: county.address, viewport: { width, height: heights[width] }, locale: 'zh-CN', timezoneId: 'America/Los_Angeles', ...options,
  });
  context.setDefaultTimeout(Number(process.env.PAGE_TIMEOUT_MS) || 1000 * PATIENCE);
  await watchWords(context);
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
export const unfold = page => page.evaluate(() => document.querySelectorAll('details').forEach(fold => { fold.open = true; }));
// Polls by a timer, because the default of every animation frame makes the browser draw all the time.
export const settled = page => page.waitForFunction(() => document.querySelector('main') && !document.querySelector('[aria-busy=true]'), null, { polling: 40 });

export const resize = (page, width) => page.setViewportSize({ width, height: heights[width] });

// Runs in the page. Returns what is cut off at the present width. Nobody can scroll a wall screen.
function overflows() {
  const find = (selector, isCut) => [...document.querySelectorAll(selector)].filter(isCut).map(e => e.className || e.localName);
  const onWall = innerWidth < 1100 ? [] : find('.wall, .wall :is(.progress, .card, .map, .scrolls, .schematic, .schematic button)', e => e.scrollHeight > e.clientHeight + 1);
  return [
    ...find('html, .scrolls, .schematic', e => e.scrollWidth > e.clientWidth).map(name => `too wide: ${name}`),
    ...new Set(onWall.map(name => `too high: ${name}`)),
  ];
}

// Waits until nothing overflows, but for at most 30 frames. The wall learns its new size only when the
// browser next draws it.
async function refitted(page) {
  for (let frame = 0; frame < 30 && (await page.evaluate(overflows)).length > 0; frame++) {
    await page.evaluate(() => new Promise(requestAnimationFrame));
  }
}

// Runs in the page. Returns the targets that are too small for a finger, one of each kind. A control
// may be tapped by its label, and a link within a sentence is exempt, as in WCAG 2.5.5.
function smallTargets() {
  const isLarge = e => Math.round(Math.min(e.getBoundingClientRect().width, e.getBoundingClientRect().height)) >= 44;
  const isInSentence = e => e.matches('a') && getComputedStyle(e).display.startsWith('inline')
    && [...e.parentNode.childNodes].some(node => node.nodeType === Node.TEXT_NODE && /\p{L}/u.test(node.data));
  const nameOf = e => [e.localName, ...e.classList].join('.');
  const small = [...document.querySelectorAll('a[href], button, input, select, textarea, summary')]
    .filter(e => e.checkVisibility() && e.getBoundingClientRect().right > 0 && !isInSentence(e) && ![e, ...e.labels ?? []].some(isLarge));
  return [...new Map(small.map(e => [`${nameOf(e.parentNode)} > ${nameOf(e)}`, e]))]
    .map(([kind, e]) => `small target: ${kind} "${e.innerText.slice(0, 12) || e.name}", ${e.offsetWidth}×${e.offsetHeight}`);
}

// Runs in the page. Returns English words, missing or unformatted values, and levels without a word.
// The name EVIL, as the daemon stores it, and the pages' own address are no faults. Nor is a name that
// the file in the editor defines with `let`, which the read-back repeats.
function wrongWords() {
  const code = [...document.querySelectorAll('div.source')].map(e => e.innerText); // a rule file in its editor
  const names = code.flatMap(file => file.match(/(?<=let: \{)\w+/g) ?? []);
  const text = [...code, ...names].reduce((rest, part) => rest.replaceAll(part.trim(), ''), document.body.innerText).replace(/本机账号 [^\t\n]*|＜\/?script＞(alert)?|https:\/\/127\S+|Excel|[\w-]*\.(xlsx?|csv)/g, '');
  const markup = document.body.innerHTML.replace(/<script.*?<\/script>/gs, ''); // it also has links, labels and folded sections
  return [
    ...text.match(/.*([a-z]{3}|NaN|\dT\d\d:|没有取到数据).*/g) ?? [],
    ...markup.match(/.{0,60}(\bundefined\b|\bNaN\b|\[object )/g) ?? [],
    ...[...document.querySelectorAll('.level')].filter(e => !/\p{L}/u.test(e.textContent)).map(e => e.outerHTML),
  ].map(words => `wrong words: ${words}`);
}

async function axeViolations(page) {
  if (await page.evaluate(() => !window.axe)) await page.evaluate(axeSource);
  return page.evaluate(() => axe.run({ preload: false, resultTypes: ['violations'], rules: { 'target-size': { enabled: true } } })
    .then(({ violations }) => violations.map(v => `${v.id}: ${v.nodes[0].html}`)));
}

// Returns the faults of a page. At each width it checks the layout and, unless SCREENSHOTS is 0,
// takes a screenshot. At the page's own width it checks the words and runs axe.
export async function faultsOf(page, name, widths, { withAxe = true, withTargets = false, fullPage = false } = {}) {
  const own = page.viewportSize(), faults = [];
  await settled(page);
  for (const width of widths) {
    await resize(page, width);
    if (page.url().includes('/screen')) await refitted(page);
    if (process.env.SCREENSHOTS !== '0') await page.screenshot({ path: `${build}/pages/${name}-${width}.png`, caret: 'initial', fullPage });
    for (const check of withTargets && width <= 768 ? [overflows, smallTargets] : [overflows]) {
      faults.push(...(await page.evaluate(check)).map(fault => `at ${width}, ${fault}`));
    }
  }
  await page.setViewportSize(own);
  return [...faults, ...await page.evaluate(wrongWords), ...withAxe ? await axeViolations(page) : []];
}

export async function inspect(page, name, widths = [360, 768, 1440, 1920]) {
  const faults = await faultsOf(page, name, widths);
  assert.deepEqual(faults, [], `${name}: ${faults.join('\n')}`);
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
