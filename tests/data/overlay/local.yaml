# A county's own rule, under which a moderate bill opens an orange case whatever the family's means.
params:
  bill_line: {label: 年自付医疗费线, unit: 元, value: 5000, min: 1000, max: 100000, source: 测试用}
test_params: {bill_line: 5000}
rules:
  - rule: year_of_bills
    label: 近12个月自付医疗费过高
    category: health
    sms: 医疗支出超线
    let: {paid: medical.bill.within(days(365)).sum(self_paid) - medical.refund.within(days(365)).sum(amount)}
    when: paid >= p.bill_line
    level: orange
    message: 近12个月自付医疗费{{paid}}元
    tests:
      - name: 到线才算
        events:
          - {on: 2024-03-01, medical.bill: {person: 张三, self_paid: 4999}}
          - {on: 2024-03-02, medical.bill: {person: 张三, self_paid: 1}}
        expect: {2024-03-01: off, 2024-03-02: {level: orange}}
