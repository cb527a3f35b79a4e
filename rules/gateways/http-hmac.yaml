# yaml-language-server: $schema=/usr/share/shouwang/schema/gateway.json
# 通用 HTTP 加 HMAC：把事件（JSON）推给县里自己的系统。对方这样验：
#   X-Signature = 十六进制的 HMAC(secret, X-Message-Id + "." + X-Timestamp + "." + 正文)，重复的 X-Message-Id 只算一次。
# variants：sms 改为发短信，给自建的短信平台；voice 改为打电话，给自建的呼叫平台；
#   tif 改用省政务网关（里约网关）的签名头。
profile: http-hmac
version: 1
kind: webhook
charset: UTF-8
secrets: [secret]
params:
  url: {required: true}
  alg: sha256                             # 国密写 sm3
  pinned_key: {optional: true}            # 对方是自签证书时（手册“接一个网关”）
input: {event: required, msg_id: required}

sign:
  - ts:  {now: unix_s}
  - mac: {hmac: "${alg}", key: "${secret}", key_bytes: 16, data: {concat: ["${msg_id}.${ts}.", {body: true}]}, out: hex_lower}

request:
  url: "${url}"
  pinned_key: "${pinned_key}"
  headers: {Content-Type: application/json, X-Message-Id: "${msg_id}", X-Timestamp: "${ts}", X-Signature: "${mac}"}
  body: {json_value: event}

response:
  parse: none
  success: {status: 2xx}
  classes:
    rate_limited: [{status: 429}]
    disabled:     [{status: [3xx, 401, 403, 404, 410]}]
    unfit:        [{status: 413}]         # 400 不算：前面的代理出了毛病也这样答，过一会儿再发
    permanent:    [{status: 422}]
    default: retry

receipts: none
inbound: none

variants:
  sms:                                    # 对方回调也这样签，只是没有编号：HMAC(secret, X-Timestamp + "." + 正文)
    kind: sms
    params: {our_base: "http://127.0.0.1:7480"}
    input: {event: null, text: required, mobile: required}
    sign:
      - their_ts:  {header: X-Timestamp}
      - their_mac: {header: X-Signature}
      - right_mac: {hmac: "${alg}", key: "${secret}", data: {concat: ["${their_ts}.", {body: true}]}, out: hex_lower}
    request:
      body: {json_value: null, json: {id: "${msg_id}", to: "${mobile}", text: "${text}"}}
    setup: |
      状态报告 [{"id", "state": delivered|read|failed, "code"}]：${our_base}/in/${gateway}/report/${path_token}
      回复 [{"id", "from", "text"}]：${our_base}/in/${gateway}/mo/${path_token}
    receipts:
      path: "/in/${gateway}/report"
      verify: {given: "${their_mac}", expected: "${right_mac}", at: "${their_ts}"}
      items: $
      match: {msg_id: $.id}
      state: {from: $.state, delivered: delivered, read: read, failed: failed}
      code: $.code
    inbound:
      path: "/in/${gateway}/mo"
      verify: {given: "${their_mac}", expected: "${right_mac}", at: "${their_ts}"}
      items: $
      from: $.from
      text: $.text
      dedup: [$.from, $.id]
  voice:                                  # 回调的签名同 sms
    kind: voice
    params: {our_base: "http://127.0.0.1:7480"}
    input: {event: null, text: required, mobile: required}
    sign:
      - their_ts:  {header: X-Timestamp}
      - their_mac: {header: X-Signature}
      - right_mac: {hmac: "${alg}", key: "${secret}", data: {concat: ["${their_ts}.", {body: true}]}, out: hex_lower}
    request:
      body: {json_value: null, json: {id: "${msg_id}", to: "${mobile}", text: "${text}"}}
    setup: |
      通话结果和按键 [{"id", "state": answered|busy|unanswered|failed, "key", "code"}]：${our_base}/in/${gateway}/report/${path_token}
    receipts:
      path: "/in/${gateway}/report"
      verify: {given: "${their_mac}", expected: "${right_mac}", at: "${their_ts}"}
      items: $
      match: {msg_id: $.id}
      state: {from: $.state, delivered: [answered, delivered], busy: busy, unanswered: unanswered, failed: failed}
      key: $.key
      code: $.code
  tif:                                    # secret 写 PaaSToken
    params: {paas_id: {required: true}}
    sign:
      - nonce: {random_hex: 16}
      - mac:   {digest: "${alg}", data: "${ts}${secret}${nonce}${ts}", out: hex_lower}
    request:
      headers: {X-Timestamp: null, X-Signature: null,
                x-tif-paasid: "${paas_id}", x-tif-timestamp: "${ts}", x-tif-nonce: "${nonce}", x-tif-signature: "${mac}"}
