categories: {health: {label: 因病, cap: 100}}
levels: {yellow: {label: 黄色}, orange: {label: 橙色}, red: {label: 红色}}
rules:
  - {rule: bills, label: 看病花销大, category: health, score: 20, level: yellow, ask: 2, message: 自付较多, when: medical.bill.within(days(365)).sum(self_paid) >= 10000}
  - {rule: large_bills, label: 看病花销很大, category: health, score: 60, level: yellow, ask: 1, message: 自付很多, when: medical.bill.within(days(365)).sum(self_paid) >= 50000}
  - {rule: water, subject: village, label: 停水多日, category: health, score: 20, level: yellow, ask: 1, sms: 停水已多日, question: "哪些户自己挑不了水?", message: 停水, when: water.outage.within(days(30)).exists()}
  - {rule: helpless, label: 停水时自己挑不了水, category: health, score: 20, level: yellow, sms: 自己挑不了水, message: 村里人指出, when: family.named.within(days(30)).exists()}
