# Tests of the rules in income.yaml.
# yaml-language-server: $schema=/usr/share/shouwang/schema/tests.json
# 下面的数字只为测试，县里改参数不影响测试。收入40000元、积蓄一万的人家，家底是两万元。
test_params: {worker_income: 18000, elder_income: 3000, savings_unit: 10000, means_floor: 4000,
  benefit_year: 3600, income_line: 8300, price_drop: 30, recent_days: 90}

tests:
  - rule: benefit_loss
    name: 停发、没发到、分红停了，都按一年少拿多少算
    household: {kind: none, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-03-01, aid.stopped: {kind: dibao}}
      - {on: 2024-04-01, aid.unpaid: {kind: care, amount: 100}}
      - {on: 2024-05-01, asset.stopped: {amount: 1000, kind: solar}}
    expect: {2024-02-29: off, 2024-03-01: 18, 2024-04-01: 24, 2024-05-01: 29, 2025-05-01: off}

  - rule: benefit_stopped
    name: 停发当天黄色，重新批准就过去；没有重批的满90天移出
    household: {kind: out, members_n: 3, income_12m: 400000}
    events:
      - {on: 2024-03-01, aid.stopped: {kind: dibao}}
      - {on: 2024-04-01, aid.granted: {kind: dibao}}
      - {on: 2024-06-01, aid.stopped: {kind: dibao}}
    expect:
      {2024-02-29: off, 2024-03-01: {truth: true, level: yellow}, 2024-04-01: off, 2024-08-29: on, 2024-08-30: off}
  - rule: benefit_stopped
    name: 停发以后本人又上了这一项的名单就过去，别人上了不算
    household: {kind: out, members_n: 3, income_12m: 400000}
    events:
      - {on: 2024-03-01, aid.stopped: {kind: dibao, person: 张三}}
      - {on: 2024-03-10, dibao.listed: {person: 张三, covered: 1}}
      - {on: 2024-04-01, aid.stopped: {kind: living, person: 张三}}
      - {on: 2024-04-05, living.listed: {person: 李四}}
      - {on: 2024-04-10, living.listed: {person: 张三}}
    expect: {2024-03-09: on, 2024-03-10: off, 2024-04-09: on, 2024-04-10: off}
  - rule: benefit_stopped
    name: 低保转成特困供养，名单到了就过去
    household: {kind: out, members_n: 1, income_12m: 400000}
    events: [{on: 2024-03-01, aid.stopped: {kind: dibao}}, {on: 2024-03-10, tekun.listed: {person: 张三}}]
    expect: {2024-03-09: on, 2024-03-10: off}
  - rule: benefit_stopped
    name: 别人的特困供养、别人新批的补贴不顶用；本人去世就不再问
    household: {kind: out, members_n: 3, income_12m: 400000}
    members: {张三: {labor: true}, 李四: {labor: false}, 老张: {birth: 1945-01-01}}
    events:
      - {on: 2024-03-01, aid.stopped: {kind: dibao, person: 李四}}
      - {on: 2024-03-02, tekun.listed: {person: 老张}}
      - {on: 2024-03-03, aid.granted: {kind: dibao, person: 张三}}
      - {on: 2024-03-04, person.death: {person: 李四}}
    expect: {2024-03-03: on, 2024-03-04: off}

  - rule: below_income_line
    name: 正好到线不算，再少就是黄色；批了低保就过去
    household: {kind: out, members_n: 3, income_12m: 24900}
    events: [{on: 2024-04-01, household: {income_12m: 24897}}, {on: 2024-06-01, aid.granted: {kind: dibao}}]
    expect: {2024-03-31: off, 2024-04-01: {truth: true, level: yellow, alert: yellow}, 2024-06-01: off}
  - rule: below_income_line
    name: 脱贫不稳定户在监测中不算，消除风险以后算
    household: {kind: unstable, members_n: 2, income_12m: 15000}
    events: [{on: 2024-04-01, household: {monitored: true}}, {on: 2024-06-01, household: {monitored: false}}]
    expect: {2024-03-31: off, 2024-04-01: off, 2024-06-01: on}
  - rule: below_income_line
    name: 收入不详的不算；一般农户不算
    household: {kind: out, members_n: 2}
    events: [{on: 2024-04-01, household: {kind: none, income_12m: 5000}}]
    expect: {2024-03-31: off, 2024-04-01: off}

  - rule: price_fall
    name: 乡镇的价格跌三成就问各村，差一点不问；满90天过去
    household: {kind: none, township: 大溪镇, village: 石桥村}
    events:
      - {on: 2024-08-01, area: 大溪镇, market.price: {product: fruit, change: -29.9}}
      - {on: 2024-09-01, area: 大溪镇, market.price: {product: fruit, change: -30}}
    expect: {2024-08-01: off, 2024-09-01: on, 2024-11-29: on, 2024-11-30: off}
  - rule: price_fall
    name: 滞销当天问，卖掉就过去
    household: {kind: none, village: 石桥村}
    events: [{on: 2024-05-01, area: 石桥村, market.unsold: {product: tea}},
             {on: 2024-05-09, area: 石桥村, market.sold: {product: tea}}]
    expect: {2024-05-01: on, 2024-05-09: off}
