# yaml-language-server: $schema=/usr/share/shouwang/schema/gateway.json
# 钉钉工作通知：发给个人，文字与短信相同。配置里要有 users_file（手机号,账号）。
# 超过限额时钉钉照样答“成功”却不发，所以守望逐条去查送达和已读。要收回复，选 variants: replies。
profile: dingtalk-notice
version: 1
kind: sms
charset: UTF-8
secrets: [app_secret]
params:
  base: "https://oapi.dingtalk.com"
  app_key: {required: true}
  agent_id: {required: true}
input: {text: required, user: required, link: optional, msg_id: required}

sign:                                     # 同样的内容一天只发一次，所以带上消息编号
  - content: {join: ["${text}", "${link}", "(消息${msg_id})"], sep: "\n"}

token:
  request: {method: GET, url: "${base}/gettoken", query: {appkey: "${app_key}", appsecret: "${app_secret}"}, timeout_s: 10}
  value: $.access_token
  ttl: $.expires_in

request:
  url: "${base}/topapi/message/corpconversation/asyncsend_v2"
  query: {access_token: "${token}"}
  headers: {Content-Type: "application/json; charset=utf-8"}
  body:
    json: {agent_id: {integer: "${agent_id}"}, userid_list: "${user}", msg: {msgtype: text, text: {content: "${content}"}}}

response:
  success: {status: 200, all: [{path: $.errcode, eq: 0}, {path: $.task_id, exists: true}]}
  code: [$.sub_code, $.errcode]           # errcode 是 88 时，真正的原因在 sub_code
  message_id: $.task_id
  classes:
    stale_token:  [{code: [40014, 42001]}]
    rate_limited: [{code: [90002, 90018, 143103, 143104]}, {path: $.status, eq: 1111}, {status: 429}]
    retry:        [{code: -1}, {status: 5xx}, timeout, unreadable]
    disabled:     [{code: [40001, 40089, 60011, 60020]}]
    unfit:        [{code: [33012, 40035]}]
    default: retry

limits:
  rate: [{scope: recipient, count: 500, window_s: 86400}, {scope: account, count: 15, window_s: 1}]
  account: "${app_key}"
  text: {max_bytes: 1800}

receipts:
  poll:
    after_s: [20, 300, 1200, 7200]        # 每查一次都算进每月的调用量
    request:
      url: "${base}/topapi/message/corpconversation/getsendresult"
      query: {access_token: "${token}"}
      headers: {Content-Type: "application/json; charset=utf-8"}
      body:
        json: {agent_id: {integer: "${agent_id}"}, task_id: {integer: "${gateway_id}"}}
  items: $.send_result
  lists:
    failed: [$.failed_user_id_list, $.invalid_user_id_list, $.forbidden_user_id_list]
    delivered: $.unread_user_id_list
    read: $.read_user_id_list
inbound: none

variants:
  replies:                                # 同一个应用的机器人，消息接收模式选 HTTP
    params: {our_base: {required: true}}
    setup: "消息接收地址：${our_base}/in/${gateway}/mo/${path_token}"
    sign:
      - their_ts:  {header: timestamp}
      - their_mac: {header: sign}
      - mac:       {hmac: sha256, key: "${app_secret}", data: "${their_ts}\n${app_secret}", out: base64}
    inbound:
      path: "/in/${gateway}/mo"
      verify: {given: "${their_mac}", expected: "${mac}", at: "${their_ts}"}
      only: [{path: $.msgtype, eq: text}]
      from: $.senderStaffId
      text: $.text.content
      dedup: [$.senderStaffId, $.msgId]
