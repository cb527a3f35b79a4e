// borders.js - invents a GeoJSON file of village borders, as detailed as a survey's.

// Lays the townships of `areas` (rows of `workbench map`) out on a grid, cuts each into villages, and bends all lines.
export function bordersOf(areas, west = 109) {
  const inside = area => areas.filter(a => a.parent === area.code);
  const bend = (x, y) => [.4, 1.1, 3, 8].reduce(([u, v], f) => [u + .09 / f * Math.sin(5 * f * v + f), v + .07 / f * Math.sin(4 * f * u + 2 * f)], [x, y]);
  const edge = ([x, y], [u, v]) => [...Array(200).keys()].map(i => bend(x + (u - x) * i / 200, y + (v - y) * i / 200));
  const towns = inside(areas.find(a => !a.parent)), across = Math.ceil(Math.sqrt(towns.length));
  const features = towns.flatMap((town, t) => inside(town).map((village, i, { length }) => {
    const rows = Math.ceil(length / 2), x = t % across + i % 2 / 2, y = Math.floor(t / across) + Math.floor(i / 2) / rows;
    const right = i === length - 1 ? t % across + 1 : x + .5, corners = [[x, y], [right, y], [right, y + 1 / rows], [x, y + 1 / rows]];
    const ring = corners.flatMap((corner, k) => edge(corner, corners[(k + 1) % 4])).map(([u, v]) => [west + u / 7, 33 - v / 9]);
    const properties = i % 2 ? { XZQDM: `${village.code}0000000` } : { 乡镇: town.name, 村: village.name };
    return { type: 'Feature', properties, geometry: { type: 'Polygon', coordinates: [[...ring, ring[0]]] } };
  }));
  return { type: 'FeatureCollection', features };
}
