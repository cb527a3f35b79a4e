// geojson.js - reduces a county's GeoJSON file (RFC 7946) to the outlines of the setting `map`.
// This happens in the browser, because a survey's file has many megabytes.
import { PER_DEGREE } from './outlines.js';

/**
 * @typedef {import('./outlines.js').Ring} Ring
 * @typedef {{properties?: object, geometry?: {type: string, coordinates: any[]}}} Feature
 */

const BYTES = 60000; // a setting may have 64 KiB

/**
 * Returns the smallest area whose code or name is among a feature's properties, whatever those are
 * called. Among namesakes it takes the one whose code or parent is given too. Returns nothing if
 * that leaves a doubt.
 * @param {Feature} feature
 * @param {MapArea[]} areas
 */
function areaOf(feature, areas) {
  const words = Object.values(feature.properties || {}).map(value => String(value).trim());
  const codes = words
    .filter(word => /^\d{6,}$/.test(word))
    .map(code => code.padEnd(12, '0').slice(0, 12));
  const named = areas.filter(a => codes.includes(a.code) || words.includes(a.name));
  /** @type {(area?: MapArea) => number} */
  const depth = area => (area ? 1 + depth(areas.find(a => a.code === area.parent)) : 0);
  /** @param {MapArea} a */
  const weight = a =>
    4 * depth(a) +
    2 * Number(codes.includes(a.code)) +
    Number(named.some(b => b.code === a.parent));
  const [best, next] = named.sort((a, b) => weight(b) - weight(a));
  return next && weight(next) === weight(best) ? undefined : best;
}

/** @type {(feature: Feature) => Ring[]} */
function ringsOf({ geometry }) {
  const { type, coordinates = [] } = geometry || {};
  return type === 'Polygon' ? coordinates : type === 'MultiPolygon' ? coordinates.flat() : [];
}

/** @param {number[]} point */
function toGrid([x, y]) {
  if (!(Math.abs(x) <= 180 && Math.abs(y) <= 90))
    throw new Error(`坐标 ${x}, ${y} 不是经纬度。请让提供单位按经纬度重新导出，经度在前。`);
  return [Math.round(x * PER_DEGREE), Math.round(y * PER_DEGREE)];
}

/**
 * Drops the points that lie within `tolerance` of the remaining line (Douglas and Peucker), and the
 * last one.
 * @param {Ring} points
 * @param {number} tolerance
 * @returns {Ring}
 */
function simplify(points, tolerance, first = 0, last = points.length - 1) {
  const [x, y] = points[first];
  const dx = points[last][0] - x;
  const dy = points[last][1] - y;
  const length = Math.hypot(dx, dy);
  let farthest = 0;
  let most = tolerance;
  for (let i = first + 1; i < last; i++) {
    const u = points[i][0] - x;
    const v = points[i][1] - y;
    const distance = length > 0 ? Math.abs(u * dy - v * dx) / length : Math.hypot(u, v);
    if (distance > most) [farthest, most] = [i, distance];
  }
  return farthest === 0
    ? [points[first]]
    : [
        ...simplify(points, tolerance, first, farthest),
        ...simplify(points, tolerance, farthest, last),
      ];
}

/** @type {(code: string, points: Ring) => string} */
const encode = (code, points) =>
  [
    code,
    points.map(([x, y], i) => (i === 0 ? [x, y] : [x - points[i - 1][0], y - points[i - 1][1]])),
  ].join();

/** @param {string} text */
function featuresOf(text) {
  try {
    const file = JSON.parse(text);
    /** @type {Feature[]} */
    const features = file.features || [file];
    return features.filter(
      feature =>
        ringsOf(feature)
          .flat()
          .filter(([x]) => x !== undefined).length > 0
    );
  } catch (e) {
    return [];
  }
}

/**
 * Returns the `outlines` of the file's features, and the names of those that are `unmatched` among
 * `areas`. Throws an Error whose message is meant for the user.
 * @param {string} text
 * @param {MapArea[]} areas
 */
export function readGeoJson(text, areas) {
  const features = featuresOf(text);
  /** @type {string[]} */
  const unmatched = [];
  /** @type {{code: string, ring: Ring}[]} */
  const rings = [];
  if (features.length === 0)
    throw new Error('这个文件里没有面状的边界。请让提供单位导出成 .geojson 文件。');
  features.forEach((feature, i) => {
    const area = areaOf(feature, areas);
    if (area)
      rings.push(
        ...ringsOf(feature)
          .filter(ring => ring.length > 3)
          .map(ring => ({ code: area.code, ring: ring.map(toGrid) }))
      );
    else
      unmatched.push(
        Object.values(feature.properties || {}).find(value => /[一-龥]/.test(value)) ||
          `第${i + 1}块`
      );
  });
  if (rings.length === 0)
    throw new Error(
      `没有一块边界和名册对得上。每块的属性里要有区划代码或名称，比如 ${areas[0].code} 或“${areas[0].name}”。`
    );
  for (let tolerance = 2; ; tolerance *= 1.5) {
    const outlines = rings
      .map(({ code, ring }) => ({ code, ring: simplify(ring, tolerance) }))
      .filter(({ ring }) => ring.length >= 3)
      .map(({ code, ring }) => encode(code, ring));
    if (JSON.stringify(outlines).length <= BYTES) return { outlines, unmatched };
  }
}
