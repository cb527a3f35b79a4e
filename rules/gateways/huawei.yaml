# yaml-language-server: $schema=/usr/share/shouwang/schema/gateway.json
# 华为云消息&短信 batchSendSms，X-WSSE 认证；用 AK/SK 认证的选 variants: aksk。
# 只能发审核过的模板：用 shouwang gateway templates huawei 打印出来去报备，批下来的编号写进配置的 templates。
# 华为云从 2025 年起不再接新客户，这个文件是给已经在用的县的。
profile: huawei
version: 1
kind: sms
charset: UTF-8
secrets: [app_secret]
params:
  base: "https://smsapi.cn-north-4.myhuaweicloud.com"
  app_key: {required: true}
  channel: {required: true}               # 签名的通道号
  sign_name: {required: true}             # 签名的文字，不带【】
  our_base: {required: true}              # 华为云能访问到的守望地址
input: {template_id: required, template_params: required, mobiles: required, msg_id: required}
signature: "${sign_name}"

sign:
  - phones: {join: mobiles, sep: ",", prefix: "+86"}
  - values: {json: template_params}
  - date:   {now: "%Y-%m-%dT%H:%M:%SZ"}
  - nonce:  {random_hex: 16, out: hex_upper}
  - hash:   {digest: sha256, data: "${nonce}${date}${app_secret}", out: hex_lower}
  - mac:    {base64: {ref: hash}}         # 十六进制文字的 base64，照官方示例

request:
  url: "${base}/sms/batchSendSms/v1"
  headers:
    Content-Type: application/x-www-form-urlencoded
    Authorization: 'WSSE realm="SDP",profile="UsernameToken",type="Appkey"'
    X-WSSE: 'UsernameToken Username="${app_key}",PasswordDigest="${mac}",Nonce="${nonce}",Created="${date}"'
  body:
    form:
      from: "${channel}"
      to: "${phones}"
      templateId: "${template_id}"
      templateParas: "${values}"
      signature: "${sign_name}"
      extend: "${msg_id}"
      statusCallback: "${our_base}/in/${gateway}/report/${path_token}"

response:
  success: {status: 200, all: [{path: $.code, eq: "000000"}]}
  code: $.code
  per_recipient: {items: $.result, to: $.originTo, gateway_id: $.smsMsgId, code: $.status, ok: "000000"}
  classes:
    rate_limited: [{status: 429, wait_s: 30}]
    retry:        [{code: E000000}, {status: 5xx}, timeout, unreadable]
    clock:        [{code: E000104}]
    disabled:     [{status: [401, 403]}, {match: '"E0000(0[1-8]|2[0-3])"'}, {code: [E000111, E000112, E000620, E000623]}]
    unfit:        [{code: [E000503, E000510, E200028, E200029, E200030, E200031, E200033, E200041]}]
    default: retry

# 一次只发一个号码：状态报告带回的 extend 才认得出是哪一条，请求超时也不会重发已经送到的
limits:
  rate: [{scope: recipient, count: 15, window_s: 60}, {scope: recipient, count: 50, window_s: 86400}]
  template_var: {max_chars: 20, spelling: "${NUMBER}"}

setup: "上行短信接收地址：${our_base}/in/${gateway}/mo/${path_token}"

receipts:                                 # 长短信每一条各来一次
  path: "/in/${gateway}/report"
  parse: form
  match: {msg_id: $.extend, gateway_id: $.smsMsgId, part: $.sequence, parts: $.total}
  state: {from: $.status, delivered: DELIVRD, buffered: [ACCEPTD, UNKNOWN], limited: [MILIMIT, LIMIT, BEYONDN], else: failed}
  code: $.status

inbound:
  path: "/in/${gateway}/mo"
  parse: form
  from: $.from
  text: $.body
  dedup: [$.from, $.smsMsgId]

variants:
  raw_digest:                             # 照文档的文字而不是示例
    sign:
      - hash: {digest: sha256, data: "${nonce}${date}${app_secret}", out: raw}
  aksk:
    sign:
      - date:      {now: "%Y%m%dT%H%M%SZ"}
      - names:     {text: "content-type;host;x-sdk-content-sha256;x-sdk-date"}
      - headers:   {canon_headers: "${names}"}
      - body_hash: {digest: sha256, data: {body: true}, out: hex_lower}
      - hash:      {digest: sha256, data: "POST\n/sms/batchSendSms/v1/\n\n${headers}\n${names}\n${body_hash}", out: hex_lower}
      - mac:       {hmac: sha256, key: "${app_secret}", data: "SDK-HMAC-SHA256\n${date}\n${hash}", out: hex_lower}
    request:
      headers:
        X-WSSE: null
        X-Sdk-Date: "${date}"
        X-Sdk-Content-Sha256: "${body_hash}"
        Authorization: "SDK-HMAC-SHA256 Access=${app_key}, SignedHeaders=${names}, Signature=${mac}"
