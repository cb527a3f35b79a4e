// places.js - shows a wall screen with any number of invented places, by rewriting the daemon's response.
import { settled } from './browser.js';

const nameOf = n => '石柳杨松梅竹桃青白金龙双高长新东南'[n % 17] + ['桥', '家湾', '坪', '树沟', '河', '岭', '泉'][n % 7];

// Returns a copy of `value` in which every number is multiplied.
const scaled = (value, factor) => JSON.parse(JSON.stringify(value), (_, v) => typeof v === 'number' ? Math.round(v * factor) : v);

// Reloads the wall with a township for each of `counts`, which has that many villages. Returns the
// townships' totals. All figures are multiplied by `factor`.
export async function showPlaces(wall, counts, factor = 1) {
  await wall.unrouteAll();
  const summary = await wall.evaluate(() =>
    fetch('/api/v1/screen/show', { headers: { authorization: `Bearer ${location.hash.slice(1)}` } }).then(answer => answer.json()));
  const county = summary.area_totals.find(area => !area.parent), progress = summary.area_progress.find(area => area.code === county.code);
  const json = { ...summary, area_totals: [], area_progress: [] };
  const add = (names, weight) => {
    json.area_totals.push({ ...scaled(county, weight * factor), ...names });
    json.area_progress.push({ ...scaled(progress, weight * factor), code: names.code });
    return weight;
  };
  let n = 0, total = 0;
  counts.forEach((count, i) => {
    let weight = 0;
    for (const end = n + count; n < end; n++) {
      weight += add({ code: `V${n}`, parent: `T${i}`, name: `${n === 1 ? '尤喀克托格拉克艾日克' : nameOf(n)}村委会` }, (7 * n + 5) % 13 / 4);
    }
    total += add({ code: `T${i}`, parent: county.code, name: i === 2 ? '友谊达斡尔族满族柯尔克孜族乡' : `${nameOf(3 * i + 4)}镇` }, weight);
  });
  add({ code: county.code }, total);
  await wall.route('**/screen/show', route => route.fulfill({ json }));
  await wall.reload();
  await settled(wall);
  return json.area_totals.filter(area => area.parent === county.code);
}
