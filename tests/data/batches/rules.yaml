categories: {work: {label: 务工}, health: {label: 因病}}
levels: {yellow: {label: 黄色}}
rules:
  - rule: jobless
    label: 失业未就业
    category: work
    score: 10
    level: yellow
    message: 失业满20天
    when: work.lost.unless(work.hired).older_than(days(20)).count() >= 1
  - {rule: bills, label: 大额医疗费, category: health, score: 10, level: yellow, message: 自付较多, when: medical.bill.sum(self_paid) >= 100000}
