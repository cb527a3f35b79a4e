// search.js - lists the sections that contain every word of the query, matching titles first.
const query = (new URLSearchParams(location.search).get('q') || '').trim();
const words = query.toLowerCase().split(/\s+/);
const matches = text => words.every(word => text.toLowerCase().includes(word));
const add = (parent, tag, properties) =>
  parent.appendChild(Object.assign(document.createElement(tag), properties));
const found = sections
  .filter(section => matches(section.title + section.text))
  .sort((a, b) => matches(b.title) - matches(a.title));
const list = document.querySelector('dl');

document.querySelector('input').value = query;
document.querySelector('h1').textContent = found.length
  ? `找到${found.length}节`
  : '没有找到，请换一个短些的词';
for (const { url, title, text } of found) {
  const start = Math.max(0, text.toLowerCase().indexOf(words[0]) - 30);
  add(add(list, 'dt'), 'a', { href: url, textContent: title });
  add(list, 'dd', { textContent: text && `…${text.slice(start, start + 100)}…` });
}
