// examples.js - rules to start from in the editor. tests/pages/editor.t.js checks each of them.

/** @type {Record<string, string>} */
export const EXAMPLES = {
  '看病花钱过线': `
- rule: local_bills # 英文名，不能和别的规则一样
  label: 脱贫户看病花钱多
  source: 请写依据，如县里哪份文件
  category: health # 因病
  sms: 看病花钱多 # 短信里说的原因，不要写金额和病名
  let: {paid: medical.bill.this_year().sum(self_paid)} # 今年自付合计
  when: hh.kind == "out" && paid >= 5000 # 已脱贫户，并且满5000元
  level: yellow # yellow 黄色，orange 橙色，red 红色
  unknown: "false" # 情况不详的不预警
  message: "今年看病自付{{paid}}元"
  tests: # 改了上面的数，下面的也要跟着改
    - name: 差一元不报，到线就报
      household: {kind: out}
      events:
        - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 4999}}
        - {on: 2024-03-02, medical.bill: {person: 张三, kind: inpatient, self_paid: 1}}
      expect: {2024-03-01: off, 2024-03-02: on}`,

  '半年住院几次': `
- rule: local_stays
  label: 半年内多次住院
  source: 请写依据，如县里哪份文件
  category: health
  sms: 多次住院
  let:
    stays: medical.bill.within(days(180)).where(kind == "inpatient").count()
  when: stays >= 2
  level: yellow
  unknown: "false"
  message: "近180天住院{{stays}}次"
  tests:
    - name: 第二次住院才报，半年后过去
      household: {kind: none}
      events:
        - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 300}}
        - {on: 2024-04-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 300}}
      expect: {2024-03-01: off, 2024-04-01: on, 2024-10-01: off}`,

  '有老人的户受灾': `
- rule: local_elder_loss
  label: 有老人的户受灾
  source: 请写依据，如县里哪份文件
  category: disaster # 因灾
  sms: 家有老人又受了灾
  let: {lost: disaster.loss.within(days(90)).sum(loss)} # 近90天损失合计
  when: lost >= 3000 && members.exists(m, years_since(m.birth) >= 70)
  level: yellow
  unknown: "false"
  message: "家有70岁以上老人，近90天因灾损失{{lost}}元"
  tests:
    - name: 损失到线才报
      household: {kind: none}
      members: {张三: {birth: 1950-01-01}}
      events:
        - {on: 2024-06-01, disaster.loss: {loss: 2999}}
        - {on: 2024-06-02, disaster.loss: {loss: 1}}
      expect: {2024-06-01: off, 2024-06-02: on}`,
};

/**
 * Returns a rule file with `example` as its first rule, under a name that the file does not have.
 * @param {string} file
 * @param {string} example
 */
export function withExample(file, example) {
  const heading = /^rules:[ \t]*(?:\[ *\])?(.*)$/m;
  const text = heading.test(file) ? file : `${file}${file && '\n'}rules:\n`;
  const [, indent = '  '] = text.match(/^rules:.*\n(?:\s*#.*\n|\s*\n)*( *)- /m) || [];
  const rule = example.replace(/rule: (\w+)/, (_, name) => {
    let n = 1;
    while (text.includes(`rule: ${name}${n}`)) n++;
    return `rule: ${name}${n}`;
  });
  return text.replace(heading, (_, rest) => `rules:${rest}${rule.replace(/\n/g, `\n${indent}`)}\n`);
}
