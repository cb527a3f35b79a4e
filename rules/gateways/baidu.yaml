# yaml-language-server: $schema=/usr/share/shouwang/schema/gateway.json
# 百度智能云短信（cloud.baidu.com/doc/SMS：短信下发、状态回调），bce-auth-v1 签名。
# 只能发审核过的模板：用 shouwang gateway templates baidu 打印出来去报备，批下来的编号写进配置的 templates。
# 没有写上行回调：干部的短信回复进不来，只能在页面上答复。
profile: baidu
version: 1
kind: sms
charset: UTF-8
secrets: [secret_key, callback_token]     # callback_token 在控制台的“开发配置”里
params:
  scheme: https
  host: smsv3.bj.baidubce.com
  access_key_id: {required: true}
  signature_id: {required: true}          # sms-sign-…
  sign_name: {required: true}             # 这个签名的文字，不带【】
  our_base: "http://127.0.0.1:7480"
input: {template_id: required, template_vars: required, mobile: required, msg_id: required}
signature: "${sign_name}"

sign:
  - date:       {now: "%Y-%m-%dT%H:%M:%SZ"}
  - coded_date: {url_encode: "${date}"}
  - coded_host: {url_encode: "${host}"}
  - query:      {canon_query: query}
  - prefix:     {text: "bce-auth-v1/${access_key_id}/${date}/1800"}
  - key:        {hmac: sha256, key: "${secret_key}", data: "${prefix}", out: hex_lower}
  - mac:        {hmac: sha256, key: "${key}", data: "POST\n/api/v3/sendSms\n${query}\nhost:${coded_host}\nx-bce-date:${coded_date}", out: hex_lower}
  - their_ts:   {header: timestamp}
  - their_mac:  {header: signature}
  - right_mac:  {digest: md5, data: {concat: ["${callback_token}${their_ts}", {body: true}]}, out: hex_lower}

request:
  url: "${scheme}://${host}/api/v3/sendSms"
  query: {clientToken: "${msg_id}"}       # 重发时不变，只发一次
  headers: {Content-Type: "application/json; charset=utf-8", x-bce-date: "${date}", Authorization: "${prefix}/host;x-bce-date/${mac}"}
  body:
    json: {mobile: "${mobile}", template: "${template_id}", signatureId: "${signature_id}", contentVar: {value: template_vars}, custom: "${msg_id}"}

response:
  success: {status: 200, all: [{path: $.code, eq: "1000"}]}
  code: $.code
  classes:                                # 4621、4503 出自第三方的库，没有与百度的错误码表核对过
    recipient_limited: [{code: "4621", wait_s: 300}]
    rate_limited: [{status: 429}]
    retry:        [{status: 5xx}, timeout, unreadable]
    disabled:     [{status: [401, 403, 404]}]
    permanent:    [{code: "4503"}]
    default: retry

setup: "状态回调地址：${our_base}/in/${gateway}/report/${path_token}"

limits:
  rate:
    - {scope: recipient, count: 3, window_s: 60}
    - {scope: recipient, count: 10, window_s: 3600}
    - {scope: recipient, count: 50, window_s: 86400}
  template_var: {spelling: "${NAME}"}

receipts:
  path: "/in/${gateway}/report"
  verify: {given: "${their_mac}", expected: "${right_mac}"}
  match: {msg_id: $.custom}
  state: {from: $.code, delivered: "0", failed: "2"}
  code: $.carrierCode
inbound: none
