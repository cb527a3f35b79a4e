# yaml-language-server: $schema=/usr/share/shouwang/schema/gateway.json
# Prometheus Alertmanager（API v2）：每条消息成为一条告警，由它按标签 type、level、place 再往下分发。
# 告警表示“说了这件事”，一小时后自己结束；个案办到哪一步以守望为准，所以接收方请设 send_resolved: false。
profile: alertmanager
version: 1
kind: webhook
charset: UTF-8
secrets: {bearer: optional}               # 前面的代理要令牌时才写
params: {base: "http://127.0.0.1:9093"}
input: {text: required, link: optional, msg_id: required}

sign:
  - type:     {field: $.type}
  - case:     {field: $.data.case}
  - level:    {field: $.data.level}
  - place:    {field: $.data.place}
  - severity: {map: "${level}", values: {red: critical, orange: warning}, else: info}
  - start:    {now: "%Y-%m-%dT%H:%M:%SZ"}
  - end:      {now: "%Y-%m-%dT%H:%M:%SZ", plus_s: 3600}

request:
  url: "${base}/api/v2/alerts"
  headers: {Content-Type: application/json, Authorization: "Bearer ${bearer}"}
  body:
    json:                                 # 重发时标签不变，只算一条
      - labels: {alertname: Shouwang, message: "${msg_id}", type: "${type}", case: "${case}", level: "${level}", severity: "${severity}", place: "${place}"}
        annotations: {summary: "${text}"}
        startsAt: "${start}"
        endsAt: "${end}"
        generatorURL: "${link}"

response:
  parse: none
  success: {status: 200}
  classes:
    rate_limited: [{status: 429}]
    disabled:     [{status: [3xx, 401, 403, 404]}]
    permanent:    [{status: [400, 413, 422]}]
    default: retry

receipts: none
inbound: none
