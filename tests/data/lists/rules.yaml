categories: {health: {label: 因病, cap: 60}, aid: {label: 待遇, cap: 60}}
levels: {yellow: {label: 黄色, enter: 10, leave: 5}, orange: {label: 橙色, enter: 30, leave: 20}}
rules:
  - rule: year_bills
    label: 今年自付较多
    category: health
    score: medical.year.this_year().sum(self_paid) / 1000
    message: '"今年自付" + string(medical.year.this_year().sum(self_paid)) + "元"'
    when: medical.year.this_year().sum(self_paid) >= 18000
  - {rule: cared, label: 家有享护理补贴的人, category: aid, score: 12, message: 有人享护理补贴, when: aid.list.where(kind == "care").count() >= 1}
