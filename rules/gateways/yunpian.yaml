# yaml-language-server: $schema=/usr/share/shouwang/schema/gateway.json
# 云片（yunpian.com/official/document/sms）。发整段文字，云片自己去对已报备的签名和模板。
# 对不上模板的发不出去：用 shouwang gateway templates yunpian 打印出来去报备；配置里不用写编号。
# 状态报告和回复由守望去取，不用对外开端口；这两个接口要先在云片后台开启。
profile: yunpian
version: 1
kind: sms
charset: UTF-8
secrets: [apikey]
params: {base: "https://sms.yunpian.com"}
input: {text: required, mobile: required, msg_id: required}

sign:
  - form: {text: "application/x-www-form-urlencoded;charset=utf-8"}

request:
  url: "${base}/v2/sms/single_send.json"
  headers: {Content-Type: "${form}", Accept: application/json}
  body: {form: {apikey: "${apikey}", mobile: "${mobile}", text: "${text}", uid: "${msg_id}"}}

response:
  success: {status: 200, all: [{path: $.code, eq: 0}]}
  code: $.code
  message_id: $.sid
  classes:                                # 照官方 Java SDK 的 Code.java
    recipient_limited: [{code: [8, 9, 17, 22, 33], wait_s: 300}]
    rate_limited: [{code: [-4, -5]}, {status: 429}]
    retry:        [{code: [-50, -51, -53]}, {status: 5xx}, timeout, unreadable]
    disabled:     [{code: [-1, -2, -3, -57, 3, 15, 16]}]
    unfit:        [{code: [1, 2, 4, 5, 7]}]
    permanent:    [{code: 10}]
    default: retry

limits:
  template_var: {spelling: "#NAME#"}

receipts:
  poll:
    every_s: 30
    request:
      url: "${base}/v2/sms/pull_status.json"
      headers: {Content-Type: "${form}", Accept: application/json}
      body: {form: {apikey: "${apikey}", page_size: 100}}
  items: $
  match: {msg_id: $.uid, gateway_id: $.sid}   # uid 要请云片开通才带回来
  state: {from: $.report_status, delivered: SUCCESS, failed: FAIL, else: buffered}
  code: $.error_msg

inbound:
  poll:
    every_s: 10
    request:
      url: "${base}/v2/sms/pull_reply.json"
      headers: {Content-Type: "${form}", Accept: application/json}
      body: {form: {apikey: "${apikey}", page_size: 100}}
  items: $
  from: $.mobile
  text: $.text
  dedup: $.id
