# 短信的文字都用默认的，和 rules/messages.yaml 一样。不同的是：不先发自我介绍。
signature: 平川县农业农村局
deadline:
  yellow: {days: 10, text: 10个工作日内}
  orange: {days: 5, text: 5个工作日内}
  red: {hours: 24, text: 24小时内}
clocks:
  all:
    - {at: 50, do: remind}
    - {at: 100, do: remind}
    - {at: 100, do: escalate}
    - {at: 150, do: remind}
    - {at: 150, do: escalate}
    - {at: 200, do: escalate, every: 100}

# ---- 少打扰 ----
quiet: {from: "21:00", until: "07:00"}
budget: {day: 5, digest: "08:00"}
group: {minutes: 30, first: now, reminder_hours: 0}
storm: {factor: 10, least: 30, days: 28, local: 0.8}
silence: {share: 0.1, longest: 90d}
activation: {households: 300, cases: 300, tasks: 1000}
visit_budget: {per_township: 10, period: day}
