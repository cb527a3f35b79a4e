# 两个人说扛不住才入户
start: open
states:
  asking: {label: 先问, waits: true, votes: true, deadline: {days: 3}}
  open: {label: 待核实, role: cadre, waits: true, deadline: alert}
  visited: {label: 属实待帮扶, role: cadre, deadline: {days: 10}}
  closed: {label: 已办结, end: true}
outcomes: {needs_help: 需帮扶, named: 已指出户名, not_true: 不属实, copes: 家里扛得住, unanswered: 无人答复, over: 已自行消除}
answers: {0: acknowledged, 1: needs_help, 3: not_true}
reasons: {2: 家里能应付}
moves:
  - {state: asking, event: needs_help, next: open}
  - {state: asking, event: not_true, next: closed, outcome: copes}
  - {state: asking, event: helped, next: closed, outcome: named} # 问一个村的：说出了是哪几户
  - {state: asking, event: due, next: asking, last: closed, outcome: unanswered, action: ask_next}
  - {state: [asking, open], event: over, next: closed, outcome: over}
  - {state: open, event: needs_help, next: visited, outcome: needs_help}
  - {state: [open, visited], event: not_true, next: closed, outcome: not_true, reason: true}
  - {state: any, event: merged, next: closed, outcome: over}
  - {state: any, event: past, next: closed, outcome: over}
