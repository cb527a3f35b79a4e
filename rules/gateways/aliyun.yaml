# yaml-language-server: $schema=/usr/share/shouwang/schema/gateway.json
# 阿里云短信 SendSms，V3 签名（ACS3-HMAC-SHA256）；要求国密的选 variants: sm3。
# 只能发审核过的模板：用 shouwang gateway templates aliyun 打印出来去报备，批下来的编号写进配置的 templates。
profile: aliyun
version: 1
kind: sms
charset: UTF-8
secrets: [access_key_secret]
params:
  base: "https://dysmsapi.aliyuncs.com"
  access_key_id: {required: true}
  sign_name: {required: true}             # 已报备的签名，不带【】
  our_base: "http://127.0.0.1:7480"       # 阿里云能访问到的守望地址
input: {template_id: required, template_vars: required, mobiles: required, msg_id: required}
signature: "${sign_name}"

sign:
  - alg:       {text: sha256}
  - scheme:    {text: ACS3-HMAC-SHA256}
  - phones:    {join: mobiles, sep: ","}
  - values:    {json: template_vars}
  - date:      {now: "%Y-%m-%dT%H:%M:%SZ"}
  - nonce:     {random_hex: 16}
  - body_hash: {digest: "${alg}", data: {body: true}, out: hex_lower}
  - names:     {text: "host;x-acs-action;x-acs-content-${alg};x-acs-date;x-acs-signature-nonce;x-acs-version"}
  - headers:   {canon_headers: "${names}"}
  - query:     {canon_query: query}
  - hash:      {digest: "${alg}", data: "POST\n/\n${query}\n${headers}\n${names}\n${body_hash}", out: hex_lower}
  - mac:       {hmac: "${alg}", key: "${access_key_secret}", data: "${scheme}\n${hash}", out: hex_lower}

request:
  url: "${base}/"
  query: {OutId: "${msg_id}", PhoneNumbers: "${phones}", SignName: "${sign_name}", TemplateCode: "${template_id}", TemplateParam: "${values}"}
  headers:
    Accept: application/json
    x-acs-action: SendSms
    x-acs-version: "2017-05-25"
    x-acs-date: "${date}"
    x-acs-signature-nonce: "${nonce}"
    x-acs-content-sha256: "${body_hash}"
    Authorization: "${scheme} Credential=${access_key_id},SignedHeaders=${names},Signature=${mac}"

response:
  success: {status: 200, all: [{path: $.Code, eq: OK}]}
  code: $.Code
  message_id: $.BizId
  classes:
    recipient_limited:
      - {code: isv.BUSINESS_LIMIT_CONTROL, match: 分钟级, wait_s: 60}
      - {code: isv.BUSINESS_LIMIT_CONTROL, wait_s: 3600}   # 天级的按滚动 24 小时算，每小时试一次
    rate_limited: [{code: [Throttling, Throttling.User, Throttling.Api], wait_s: 5}, {status: 429}]
    retry:        [{code: [isp.SYSTEM_ERROR, ServiceUnavailable, InternalError]}, {status: 5xx}, timeout, unreadable]
    clock:        [{code: [InvalidTimeStamp.Expired, IllegalTimestamp]}]
    renonce:      [{code: SignatureNonceUsed}]
    disabled:
      - status: [401, 403, 404]
      - code: [SignatureDoesNotMatch, InvalidAccessKeyId.NotFound, isp.RAM_PERMISSION_DENY, isv.OUT_OF_SERVICE, isv.AMOUNT_NOT_ENOUGH,
               isv.ACCOUNT_ABNORMAL, isv.PRODUCT_UN_SUBSCRIPT, isv.DAY_LIMIT_CONTROL, isv.MONTH_LIMIT_CONTROL, isv.SMS_SIGNATURE_ILLEGAL, isv.SMS_SIGN_ILLEGAL,
               isv.SIGN_STATE_ILLEGAL, isv.SMS_SIGNATURE_SCENE_ILLEGAL, isv.DENY_IP_RANGE, isv.EXTEND_CODE_ERROR]
    permanent:    [{code: [isv.MOBILE_NUMBER_ILLEGAL, isv.MOBILE_COUNT_OVER_LIMIT, isv.BLACK_KEY_CONTROL_LIMIT]}]
    unfit:                                # 一个模板不对，不拦着别的模板
      - code: [isv.SMS_TEMPLATE_ILLEGAL, isv.TEMPLATE_MISSING_PARAMETERS, isv.TEMPLATE_PARAMS_ILLEGAL, isv.SMS_CONTENT_ILLEGAL,
               isv.INVALID_PARAMETERS, isv.INVALID_JSON_PARAM, isv.PARAM_LENGTH_LIMIT, isv.PARAM_NOT_SUPPORT_URL]
    default: retry

# 一个号码一天 50 条是按模板分别算的，回执用不掉预警的条数，所以不写 rate。
# 一次只发一个号码：状态报告带回的 out_id 才认得出是哪一条，请求超时也不会重发已经送到的
limits:
  template_var: {max_chars: 35, spelling: "${NAME}"}

setup: |
  状态报告（HTTP 批量推送）：${our_base}/in/${gateway}/report/${path_token}
  上行消息（HTTP 批量推送）：${our_base}/in/${gateway}/mo/${path_token}

receipts:
  path: "/in/${gateway}/report"
  items: $
  match: {msg_id: $.out_id, gateway_id: $.biz_id, to: $.phone_number}
  state: {from: $.success, delivered: true, failed: false}
  code: $.err_code
  reply: {body: '{"code":0,"msg":"接收成功"}'}

inbound:
  path: "/in/${gateway}/mo"
  items: $
  from: $.phone_number
  text: $.content
  dedup: [$.phone_number, $.sequence_id]
  reply: {body: '{"code":0,"msg":"接收成功"}'}

variants:
  sm3:
    sign:
      - alg:    {text: sm3}
      - scheme: {text: ACS3-HMAC-SM3}
    request:
      headers: {x-acs-content-sha256: null, x-acs-content-sm3: "${body_hash}"}
  v1:                                     # 老的 HMAC-SHA1 签名，给只认它的专有云
    sign:
      - query: {canon_query: query, except: Signature}
      - coded: {url_encode: "${query}"}
      - mac:   {hmac: sha1, key: "${access_key_secret}&", data: "GET&%2F&${coded}", out: base64}
    request:
      method: GET
      headers: null
      query: {AccessKeyId: "${access_key_id}", Action: SendSms, Format: JSON, RegionId: cn-hangzhou, SignatureMethod: HMAC-SHA1,
              SignatureNonce: "${nonce}", SignatureVersion: "1.0", Timestamp: "${date}", Version: "2017-05-25", Signature: "${mac}"}
