# yaml-language-server: $schema=/usr/share/shouwang/schema/gateway.json
# 企业微信群机器人。在群里添加机器人，把整个 webhook 地址写作 key。机器人收不到回复，干部点链接答复。
# 消息按手机号@责任人。
profile: wecom-robot
version: 1
kind: webhook
charset: UTF-8
secrets: [key]
params: {base: "https://qyapi.weixin.qq.com"}
input: {text: required, link: optional, mentions: optional}

sign:
  - content: {join: ["${text}", "${link}"], sep: "\n"}

request:
  url: "${base}/cgi-bin/webhook/send"
  query: {key: "${key}"}
  headers: {Content-Type: "application/json; charset=utf-8"}
  body:
    json: {msgtype: text, text: {content: "${content}", mentioned_mobile_list: {list: mentions}}}   # 不用 markdown：微信里看不到

response:                                 # 失败也答 200：errcode 必须有，并且是 0
  success: {status: 200, all: [{path: $.errcode, eq: 0}]}
  code: $.errcode
  classes:
    rate_limited: [{code: [45009, 45033]}, {status: 429}]
    retry:        [{code: [-1, 6000]}, {status: 5xx}, timeout, unreadable]
    disabled:     [{code: [93000, 93004, 93008]}]   # 机器人被删、停用、不在群里
    permanent:    [{code: [40008, 40033, 40035, 40058, 44004, 45002]}]
    default: retry

limits:
  rate: [{count: 20, window_s: 60, cooldown_s: 60}]
  text: {max_bytes: 1900}                 # 上限 2048，留出链接
  concurrency: 1                          # 群里的先后不乱

receipts: none
inbound: none
