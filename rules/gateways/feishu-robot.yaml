# yaml-language-server: $schema=/usr/share/shouwang/schema/gateway.json
# 飞书自定义机器人。把整个 webhook 地址写作 hook。安全设置选了“签名校验”的，再写 secret。
# 飞书不认手机号：要@责任人，在配置里写 users_file，每行“手机号,open_id”。
profile: feishu-robot
version: 1
kind: webhook
charset: UTF-8
secrets: {hook: required, secret: optional}
params: {base: "https://open.feishu.cn"}
input: {text: required, link: optional, mentioned_users: optional}

sign:
  - ids:     {join: mentioned_users, sep: '"></at><at user_id="'}
  - at:      {text: '<at user_id="${ids}"></at>', when: ids}
  - content: {join: ["${text}", "${link}", "${at}"], sep: "\n"}
  - ts:      {now: unix_s, when: secret}
  - mac:     {hmac: sha256, key: "${ts}\n${secret}", data: "", out: base64}   # 与钉钉相反：这一串是密钥，内容为空

request:
  url: "${base}/open-apis/bot/v2/hook/${hook}"
  headers: {Content-Type: "application/json; charset=utf-8"}
  body:
    json: {timestamp: "${ts}", sign: "${mac}", msg_type: text, content: {text: "${content}"}}

response:
  success: {status: 200, any: [{path: $.code, eq: 0}, {path: $.StatusCode, eq: 0}]}
  code: $.code
  classes:
    rate_limited: [{code: [11232, 99991400]}, {code: 9499, match: "[Tt]oo [Mm]any"}, {status: 429}]   # 整点、半点常见
    retry:        [{status: 5xx}, timeout, unreadable]
    disabled:     [{code: [19001, 19021, 19022, 19024]}]       # 19021：密钥不对，或时间差一小时以上
    permanent:    [{code: [19002, 19036]}, {code: 9499, match: "Bad Request"}]
    default: retry

limits:
  rate: [{count: 100, window_s: 60, cooldown_s: 60}, {count: 5, window_s: 1}]
  body: {max_bytes: 20480}
  concurrency: 1

receipts: none
inbound: none
