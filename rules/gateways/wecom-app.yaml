# yaml-language-server: $schema=/usr/share/shouwang/schema/gateway.json
# 企业微信应用消息：发给个人，文字与短信相同，不花短信费。配置里要有 users_file（手机号,账号）；
# 守望的出口 IP 要加进应用的“企业可信IP”。要收回复，选 variants: replies。
profile: wecom-app
version: 1
kind: sms
charset: UTF-8
secrets: [corp_secret]
params:
  base: "https://qyapi.weixin.qq.com"
  corp_id: {required: true}
  agent_id: {required: true}
input: {text: required, user: required, link: optional}

sign:
  - content: {join: ["${text}", "${link}"], sep: "\n"}

token:
  request: {method: GET, url: "${base}/cgi-bin/gettoken", query: {corpid: "${corp_id}", corpsecret: "${corp_secret}"}, timeout_s: 10}
  value: $.access_token
  ttl: $.expires_in

request:
  url: "${base}/cgi-bin/message/send"
  query: {access_token: "${token}"}
  headers: {Content-Type: "application/json; charset=utf-8"}
  body:
    json:
      touser: "${user}"
      msgtype: text
      agentid: {integer: "${agent_id}"}
      text: {content: "${content}"}
      enable_duplicate_check: 1           # 没等到回答而重发的，只显示一次
      duplicate_check_interval: 300

response:
  success:                                # 人不对时 errcode 也可能是 0
    status: 200
    all: [{path: $.errcode, eq: 0}]
    none: [{match: '"(invaliduser|unlicenseduser)" *: *"[^"]'}]
  code: $.errcode
  classes:
    stale_token:  [{code: [40014, 42001]}]
    rate_limited: [{code: [45009, 45033]}, {status: 429}]
    retry:        [{code: -1}, {status: 5xx}, timeout, unreadable]
    disabled:     [{code: [40001, 40013, 60011, 60020]}]
    unfit:                                # 账号不对不等于手机号不对
      - code: [40003, 40008, 40058, 44004, 45002, 81013]
      - match: '"(invaliduser|unlicenseduser)" *: *"[^"]'
    default: retry

limits:                                   # 发给一个人的超了会被悄悄丢掉，所以自己先限住
  rate: [{scope: recipient, count: 16, window_s: 60}, {scope: account, count: 150, window_s: 1}]
  account: "${corp_id}"
  text: {max_bytes: 1900}

receipts: none
inbound: none

variants:
  replies:                                # 应用的“接收消息”：Token 和 EncodingAESKey
    secrets: [corp_secret, callback_token, callback_key]
    params: {our_base: {required: true}}
    setup: "接收消息 URL：${our_base}/in/${gateway}/mo/${path_token}"
    inbound:
      path: "/in/${gateway}/mo"
      envelope: {token: "${callback_token}", key: "${callback_key}", receiver: "${corp_id}"}
      only: [{path: $.MsgType, eq: text}]
      from: $.FromUserName
      text: $.Content
      dedup: [$.FromUserName, $.MsgId]
