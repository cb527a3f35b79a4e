# yaml-language-server: $schema=/usr/share/shouwang/schema/gateway.json
# 钉钉自定义机器人。把整个 webhook 地址写作 access_token。安全设置选了“加签”的，再写 secret，它以 SEC 开头。
# 消息按手机号@责任人；不在群里的，钉钉只显示打了码的号码。
profile: dingtalk-robot
version: 1
kind: webhook
charset: UTF-8
secrets: {access_token: required, secret: optional}
params: {base: "https://oapi.dingtalk.com"}
input: {text: required, link: optional, msg_id: required, mentions: optional}

sign:
  - at:      {join: mentions, prefix: "@", sep: " "}
  - content: {join: ["${text}", "${link}", "${at}"], sep: "\n"}
  - ts:      {now: unix_ms, when: secret}
  - mac:     {hmac: sha256, key: "${secret}", data: "${ts}\n${secret}", out: base64}

request:
  url: "${base}/robot/send"
  query: {access_token: "${access_token}", timestamp: "${ts}", sign: "${mac}"}
  headers: {Content-Type: "application/json; charset=utf-8"}
  body:
    json: {msgtype: text, text: {content: "${content}"}, at: {atMobiles: {list: mentions}}, msgUuid: "${msg_id}"}   # 重发时编号不变，群里只出现一次

response:
  success: {status: 200, all: [{path: $.errcode, in: [0, "0"]}]}
  code: $.errcode
  classes:                                # 限流的回答有一种根本没有 errcode
    rate_limited: [{code: [130101, 410100, 660026]}, {path: $.status, eq: 1111}, {status: 429}]
    retry:        [{code: -1}, {status: 5xx}, timeout, unreadable]
    clock:        [{code: 310000, match: timestamp}]
    disabled:     [{code: [310000, 300001, 300005, 400013, 400101, 400102, 400106]}]
    permanent:    [{code: [43002, 43004, 400105, 430101, 430102, 430103, 430104]}]
    default: retry

limits:
  rate: [{count: 18, window_s: 60, cooldown_s: 600}]   # 过了 20 条罚停十分钟，所以留一点余地
  body: {max_bytes: 20000}
  concurrency: 1

receipts: none
inbound: none
