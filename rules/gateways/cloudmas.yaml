# yaml-language-server: $schema=/usr/share/shouwang/schema/gateway.json
# 中国移动云MAS，普通短信（文字不用事先审核）。接口账号是 HTTPS 的选 variants: https，只许发模板的选 template，
# 再用 shouwang gateway templates cloudmas 打印模板去报备，批下来的编号写进配置的 templates。
# 各省的地址、频率不同，以客户经理给的接口文档为准。
profile: cloudmas
version: 1
kind: sms
charset: UTF-8
secrets: [secret_key]                     # 接口账号的密码
params:
  base: {required: true}                  # 控制台上的接口地址，到端口为止
  ec_name: {required: true}               # 集团客户名称
  ap_id: {required: true}                 # 接口账号
  sign_code: {required: true}             # “签名下载”里的签名编码
  sign_name: {required: true}             # 这个签名的文字，不带【】；用来算条数
  add_serial: ""                          # 扩展码，精确匹配的留空
  our_base: "http://127.0.0.1:7480"       # 云MAS 能访问到的守望地址
input: {text: required, mobiles: required}
signature: "${sign_name}"

sign:
  - phones: {join: mobiles, sep: ","}
  - mac:    {digest: md5, data: "${ec_name}${ap_id}${secret_key}${phones}${text}${sign_code}${add_serial}", out: hex_lower}

request:
  url: "${base}/sms/norsubmit"
  headers: {Content-Type: "text/plain; charset=utf-8"}
  body:
    wrap: base64
    json: {ecName: "${ec_name}", apId: "${ap_id}", mobiles: "${phones}", content: "${text}", sign: "${sign_code}", addSerial: "${add_serial}", mac: "${mac}"}

response:
  success: {status: 200, all: [{path: $.success, eq: true}, {path: $.rspcod, eq: success}]}
  code: $.rspcod
  message_id: [$.msgGroup, $.mgsGroup]    # 文档里是后一种拼法
  classes:
    rate_limited: [{code: [RequestTooOften, FlowOverLimit, QueueOverLimit], wait_s: 30}, {status: 429}]
    disabled:     [{code: [InvalidUsrOrPwd, IllegalMac, IllegalIpAddress, NoSignId, IllegalSignId, NotLoadedSign, IllegalUseTemplate, IllegalState, IllegalProtocol,
                           OverDailyMax]}]
    unfit:        [{code: [InvalidMessage, IllegalMsgfmt]}]
    permanent:    [{code: [InvalidMobile, TooManyMobiles]}]
    default: retry

limits:
  batch: 5000
  rate: [{scope: account, count: 20, window_s: 1}]
  account: "${ec_name} ${ap_id}"
  template_var: {spelling: "{[不定长字符]}"}

setup: |
  状态报告地址：${our_base}/in/${gateway}/report/${path_token}
  上行短信地址：${our_base}/in/${gateway}/mo/${path_token}

receipts:
  path: "/in/${gateway}/report"
  items: $
  match: {gateway_id: $.msgGroup, to: $.mobile}   # msgGroup 是整批的编号
  state: {from: $.reportStatus, delivered: ["CM:0000", DELIVRD], else: failed}
  code: $.errorCode

inbound:
  path: "/in/${gateway}/mo"
  items: $
  from: $.mobile
  text: $.smsContent
  dedup: [$.mobile, $.sendTime, $.smsContent]

variants:
  https:                                  # 移动不提供可验证的证书：认它的公钥（手册“接一个网关”），不关掉验证
    params: {pinned_key: {required: true}}
    request: {url: "${base}/sms/submit", pinned_key: "${pinned_key}"}
  template:                               # 与 https 同用时写在它后面
    input: {template_id: required, template_params: required}
    sign:
      - values: {json: template_params}
      - mac:    {digest: md5, data: "${ec_name}${ap_id}${secret_key}${template_id}${phones}${values}${sign_code}${add_serial}", out: hex_lower}
    request:
      url: "${base}/sms/tmpsubmit"
      body: {json: {content: null, templateId: "${template_id}", params: "${values}"}}
