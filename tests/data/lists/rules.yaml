categories: {health: {label: 因病}, aid: {label: 待遇}}
levels: {yellow: {label: 黄色}, orange: {label: 橙色}}
rules:
  - rule: year_bills
    label: 今年自付较多
    category: health
    level: yellow
    score: medical.year.this_year().sum(self_paid) / 1000
    message: '"今年自付" + string(medical.year.this_year().sum(self_paid)) + "元"'
    when: medical.year.this_year().sum(self_paid) >= 18000
  - {rule: cared, label: 家有享护理补贴的人, category: aid, score: 12, level: yellow, message: 有人享护理补贴, when: aid.list.where(kind == "care").count() >= 1}
  - {rule: heavy, label: 分数较高, category: health, level: orange, when: score() >= 30, clear: score() < 20}
