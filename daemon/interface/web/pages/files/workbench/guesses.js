// guesses.js - suggests the kind of an unknown table, and the meaning of its columns.

/**
 * The titles of the columns that many kinds of table have.
 * @type {Record<string, RegExp>}
 */
const usualTitles = {
  'subject.idno': /身份证|证件号|身份号码/,
  'members.idno': /身份证|证件号|身份号码/,
  'subject.household': /户编号/,
  'subject.area': /村/,
  'place.village': /村(?!.*(时间|日期|组))/,
  'place.township': /乡|镇/,
  'fields.name': /^户主(姓名)?$/,
  'members.name': /^姓名$/,
  'staff.name': /^(帮扶|包户|驻村)?(责任人|干部|人)?(姓名)?$/,
  'staff.phone': /(干部|责任人|帮扶人).*(电话|手机)/,
  'staff.household': /户编号/,
  'staff.head_idno': /户主.*(身份证|证件号)/,
  'staff.from': /开始|起始/,
  'staff.until': /结束|截止/,
  time: /^(?!出生).*(日期|时间)/,
  status: /状态$|^是否(停|在保|享受)/,
  key: /单号|流水号/,
  'fields.dropped_out': /(学籍|在校|就读|就学)(情况|状态)|是否辍学/,
  'fields.monthly_wage': /月工资/,
};

/** @param {string} text */
const withoutNote = text => text.replace(/[(（].*|\s/g, '');

/**
 * Returns the words of two characters in a label, without those that say nothing about a subject.
 * @param {string} label
 */
const wordsOf = label =>
  withoutNote(label)
    .split(/名单|名册|登记|上报|报告|金额|费用|日期|人员|家庭|编号/)
    .flatMap(part => [...part].slice(1).map((_, i) => part.slice(i, i + 2)));

/**
 * Returns "column N" if exactly one title suggests itself for a target, and else an empty text.
 * Only a required value is guessed from a part of its label, since the clerk has to look at it.
 * @param {Schema<'LayoutTarget'>} target
 * @param {string[]} titles
 */
export function guess({ name, label, is_required, kind }, titles) {
  /** @type {((title: string) => boolean)[]} */
  const tests = usualTitles[name]
    ? [title => usualTitles[name].test(title)]
    : [
        title => title === withoutNote(label),
        title => title.endsWith(withoutNote(label)),
        title =>
          is_required &&
          /日期|时间/.test(title) === (kind.name === 'date') &&
          wordsOf(label).some(word => title.includes(word)),
      ];
  for (const fits of tests) {
    const found = titles.filter(title => withoutNote(title) && fits(withoutNote(title)));
    if (found.length === 1) return `column ${titles.indexOf(found[0])}`;
  }
  return '';
}

/**
 * Checks whether a cell plainly reports a kind of trouble, as 辍学 does 疑似辍学.
 * @param {Schema<'TableKind'>} type
 * @param {string} cell
 */
export const reports = (type, cell) =>
  wordsOf(type.label).some(word => cell.includes(word)) && !/[未无非不没已否]/.test(cell);

/**
 * Returns the index of a column that seems to say which rows report the trouble, or -1. Its title
 * is quoted in one of the `doubts`, or asks for yes or no, or only some of its words report it.
 * @param {Schema<'TableKind'>} type
 * @param {Schema<'SheetSample'>} sheet
 * @param {string[]} doubts
 */
export const decidingColumn = (type, { titles, column_words }, doubts) =>
  titles.findIndex((title, i) => {
    const words = column_words[i];
    if (!title || words.length === 0 || title.includes('原因')) return false;
    return (
      doubts.some(line => line.includes(`“${title}”`)) ||
      (title.startsWith('是否') && reports(type, title.slice(2))) ||
      (words.some(word => reports(type, word)) && !words.every(word => reports(type, word)))
    );
  });

/**
 * Returns the few kinds of table that the file's name and the columns' titles suggest, best first.
 * Optional columns are no clue, because nearly every table has some of the register's.
 * @param {Schema<'TableKind'>[]} types
 * @param {string} name
 * @param {string[]} titles
 */
export function likelyKinds(types, name, titles) {
  /** @param {Schema<'TableKind'>} type */
  function scoreOf(type) {
    const words = wordsOf(type.label);
    const required = type.targets.filter(t => t.is_required && t.name !== 'key');
    const found = required.filter(t => guess(t, titles));
    const values = found.filter(t => /^fields|^staff.phone/.test(t.name));
    const others = titles.filter((_, i) => !values.some(t => guess(t, titles) === `column ${i}`));
    const clues =
      words.filter(word => name.includes(word)).length +
      Number(words.some(word => others.join().includes(word))) +
      values.length +
      values.filter(t => titles.join().includes(t.label)).length / 2;
    return clues && 2 * clues + Number(type.is_bad_news) - (required.length - found.length);
  }
  return types
    .filter(t => scoreOf(t) >= 2)
    .sort((a, b) => scoreOf(b) - scoreOf(a))
    .slice(0, 3);
}
