# yaml-language-server: $schema=/usr/share/shouwang/schema/gateway.json
# Standard Webhooks 1.0.0：把事件（JSON）推给自己的系统。写了 secret 就按这个公开标准签名，不写就不签。
# 标准原文在 standardwebhooks.com；对方用现成的库就能验签。
profile: standard-webhooks
version: 1
kind: webhook
charset: UTF-8

# secret 形如 whsec_ 加一串 base64（至少 24 字节，`openssl rand -base64 32` 就能生成）。换密钥时把旧的写进 old_secret：两个签名一起发，
# 等对方全部换成新密钥后再删掉 old_secret。
secrets: {secret: optional, old_secret: optional}

params:
  url: {required: true}               # 对方的接收地址，建议 https://

input: {event: required, msg_id: required}

# 签名步骤。签的内容是“编号.时间.正文”，正文就是发出去的那些字节。
# 每次重发时间是新的，编号不变：对方用编号去重。
sign:
  - ts:       {now: unix_s}
  - key:      {base64_decode: {strip_prefix: "whsec_", value: "${secret}"}, out: raw}
  - mac:      {hmac: sha256, key: {ref: key}, key_bytes: 24, data: {concat: ["${msg_id}.${ts}.", {body: true}]}, out: base64}
  - old_key:  {base64_decode: {strip_prefix: "whsec_", value: "${old_secret}"}, out: raw, when: old_secret}
  - old_mac:  {hmac: sha256, key: {ref: old_key}, key_bytes: 24, data: {concat: ["${msg_id}.${ts}.", {body: true}]}, out: base64, when: old_secret}
  - all_macs: {join: ["v1,${mac}", "v1,${old_mac}"], sep: " "}   # 没有旧密钥时只有第一个
  - spec:     {field: $.specversion}                              # 发给工作群的不是 CloudEvent
  - media:    {map: "${spec}", values: {"1.0": application/cloudevents+json}, else: application/json}

request:
  method: POST
  url: "${url}"
  headers:
    Content-Type: "${media}"
    webhook-id: "${msg_id}"
    webhook-timestamp: "${ts}"
    webhook-signature: "${all_macs}"
  body: {json_value: event}           # 事件原样作为正文
  timeout_s: 20

response:
  parse: none                         # 标准规定只看状态码
  success: {status: 2xx}
  classes:
    rate_limited: [{status: [429], wait_s: 60}]   # 对方给了 Retry-After 就按它的
    disabled:     [{status: [410]}]               # 410：对方不再接收，停用并告警
    default: retry

limits:
  body: {max_bytes: 20480}            # 标准建议正文小于 20 kB
  concurrency: 16

# 标准建议的重发时间表（秒），再加两成随机，免得大家同时重发。
retry: {delays_s: [0, 5, 300, 1800, 7200, 18000, 36000, 50400, 72000, 86400], jitter: 0.2}

receipts: none
inbound: none
