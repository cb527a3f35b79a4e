// Tests every page at the widths of a phone, a tablet and a desk, and that tour.js leaves no page out.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { browser } from './browser.js';
import { top } from './county.js';
import { done, test } from './tap.js';
import { Tour, stops } from './tour.js';

const find = (file, pattern) => [...fs.readFileSync(`${top}/daemon/interface/web/pages/${file}`, 'utf8').matchAll(pattern)].map(match => match[1]);
const tour = await new Tour().open();

await test('every page of routes.c and shell.js has a stop', async () => {
  const paths = find('routes.c', /{"GET", "(.*?)"/g).filter(path => !/^\/(workbench|manual)\//.test(path)); // static files; see manual.t.js
  const pages = find('files/workbench/shell.js', /^ {2}(\w+): \[\s*'/gm).map(name => `/workbench#${name}`);
  const isVisited = path => stops.some(([, , url]) => url.match(`^${path.replace('*', '.+')}($|[?#${path.includes('#') ? '/' : ''}])`));
  assert.ok(paths.includes('/my') && pages.includes('/workbench#todo'));
  assert.deepEqual([...paths, ...pages].filter(path => !isVisited(path)), []);
});

function widthsOf(url) {
  if (url.startsWith('/screen')) return [360, 768, 1366, 1920];
  return url.startsWith('/form') ? [768, 1440] : [360, 768, 1440]; // a phone zooms out to show an A4 form
}

for (const stop of stops) {
  const [name, , url] = stop;
  await test(name, async () => {
    const faults = await tour.faultsAt(stop, widthsOf(url));
    assert.ok(faults.length === 0, faults.join('\n'));
  });
}

await browser.close();
await done(tour.county);
