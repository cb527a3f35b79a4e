# yaml-language-server: $schema=/usr/share/shouwang/schema/gateway.json
# 腾讯云短信 SendSms（2021-01-11），TC3-HMAC-SHA256。
# 只能发审核过的模板：用 shouwang gateway templates tencent 打印出来去报备，批下来的编号写进配置的 templates。
# 腾讯云访问不到守望时选 variants: pull，由守望去取状态报告和回复（要先请腾讯云开通拉取接口）。
profile: tencent
version: 1
kind: sms
charset: UTF-8
secrets: [secret_key]
params:
  base: "https://sms.tencentcloudapi.com"
  region: ap-guangzhou
  secret_id: {required: true}
  sdk_app_id: {required: true}
  sign_name: {required: true}             # 已报备的签名，不带【】
  our_base: "http://127.0.0.1:7480"       # 腾讯云能访问到的守望地址
input: {template_id: required, template_params: required, mobiles: required, msg_id: required}
signature: "${sign_name}"

sign:
  - service:   {text: sms}
  - ts:        {now: unix_s}
  - date:      {now: "%Y-%m-%d"}
  - scope:     {text: "${date}/${service}/tc3_request"}
  - body_hash: {digest: sha256, data: {body: true}, out: hex_lower}
  - names:     {text: "content-type;host"}   # 与官方 SDK 签的一样
  - headers:   {canon_headers: "${names}", lower: true}
  - hash:      {digest: sha256, data: "POST\n/\n\n${headers}\n${names}\n${body_hash}", out: hex_lower}
  - k1:        {hmac: sha256, key: "TC3${secret_key}", data: "${date}", out: raw}
  - k2:        {hmac: sha256, key: {ref: k1}, data: "${service}", out: raw}
  - k3:        {hmac: sha256, key: {ref: k2}, data: tc3_request, out: raw}
  - mac:       {hmac: sha256, key: {ref: k3}, data: "TC3-HMAC-SHA256\n${ts}\n${scope}\n${hash}", out: hex_lower}
  - auth:      {text: "TC3-HMAC-SHA256 Credential=${secret_id}/${scope}, SignedHeaders=${names}, Signature=${mac}"}

request:
  url: "${base}/"
  headers: {X-TC-Action: SendSms, Content-Type: application/json, X-TC-Version: "2021-01-11",
            X-TC-Region: "${region}", X-TC-Timestamp: "${ts}", Authorization: "${auth}"}
  body:
    json:
      PhoneNumberSet: {list: mobiles, prefix: "+86"}
      SmsSdkAppId: "${sdk_app_id}"
      TemplateId: "${template_id}"
      SignName: "${sign_name}"
      TemplateParamSet: {list: template_params}
      SessionContext: "${msg_id}"

response:
  success: {status: 200, all: [{path: $.Response.SendStatusSet, exists: true}]}
  code: $.Response.Error.Code
  per_recipient: {items: $.Response.SendStatusSet, to: $.PhoneNumber, gateway_id: $.SerialNo, code: $.Code, ok: Ok}
  classes:                                # 整个请求的代码和每个号码的代码都查这里
    recipient_limited:
      - {code: [LimitExceeded.PhoneNumberThirtySecondLimit, LimitExceeded.DeliveryFrequencyLimit], wait_s: 30}
      - {code: [LimitExceeded.PhoneNumberOneHourLimit, LimitExceeded.PhoneNumberDailyLimit,
                LimitExceeded.PhoneNumberSameContentDailyLimit], wait_s: 3600}
    rate_limited:
      - {match: '"RequestLimitExceeded', wait_s: 5}
      - {status: 429}
    retry: [{code: [InternalError, InternalError.Timeout, InternalError.OtherError, InternalError.SendAndRecvFail]}, {status: 5xx}, timeout, unreadable]
    clock: [{code: [AuthFailure.SignatureExpire, InternalError.RequestTimeException]}]
    disabled:
      - match: '"(AuthFailure|UnauthorizedOperation)'
      - code: [FailedOperation.InsufficientBalanceInSmsPackage, FailedOperation.SignatureIncorrectOrUnapproved, InvalidParameterValue.SdkAppIdNotExist]
      - code: [LimitExceeded.AppDailyLimit, LimitExceeded.AppMainlandChinaDailyLimit, LimitExceeded.DailyLimit]
    permanent: [{code: [InvalidParameterValue.IncorrectPhoneNumber, FailedOperation.PhoneNumberInBlacklist, LimitExceeded.PhoneNumberCountLimit]}]
    unfit:
      - code: [FailedOperation.TemplateIncorrectOrUnapproved, FailedOperation.TemplateParamSetNotMatchApprovedTemplate, FailedOperation.ContainSensitiveWord,
               FailedOperation.TemplateUnapprovedOrNotExist, InvalidParameterValue.ContentLengthLimit, InvalidParameterValue.TemplateParameterLengthLimit,
               InvalidParameterValue.TemplateParameterFormatError, InvalidParameterValue.ProhibitedUseUrlInTemplateParameter]
    default: retry

limits:
  batch: 200
  # 腾讯云默认一个号码一天只发 2 条，上线前要在控制台调高；运营商一天放行 10 条
  rate: [{scope: account, count: 3000, window_s: 1}, {scope: recipient, count: 10, window_s: 86400}]
  account: "${secret_id}"
  template_var: {max_chars: 20, spelling: "{NUMBER}"}   # 新开的账号默认只有 6 个字，要请腾讯云调高；gateway test 会试

setup: |
  短信状态回调：${our_base}/in/${gateway}/report/${path_token}
  短信回复回调：${our_base}/in/${gateway}/mo/${path_token}

receipts:
  path: "/in/${gateway}/report"
  items: $
  match: {gateway_id: $.sid, to: $.mobile}
  state: {from: $.report_status, delivered: SUCCESS, else: failed}
  code: $.errmsg
  reply: {body: '{"result":0,"errmsg":"OK"}'}

inbound:
  path: "/in/${gateway}/mo"
  items: $
  from: $.mobile
  text: $.text
  dedup: [$.mobile, $.time, $.text]
  reply: {body: '{"result":0,"errmsg":"OK"}'}

variants:
  pull:
    setup: null
    receipts:
      path: null
      poll:
        every_s: 30
        request:
          url: "${base}/"
          headers: {X-TC-Action: PullSmsSendStatus, Content-Type: application/json, X-TC-Version: "2021-01-11",
                    X-TC-Region: "${region}", X-TC-Timestamp: "${ts}", Authorization: "${auth}"}
          body: {json: {Limit: 100, SmsSdkAppId: "${sdk_app_id}"}}
      items: $.Response.PullSmsSendStatusSet
      match: {gateway_id: $.SerialNo, to: $.PhoneNumber}
      state: {from: $.ReportStatus}
      code: $.Description
    inbound:
      path: null
      poll:
        every_s: 10
        request:
          url: "${base}/"
          headers: {X-TC-Action: PullSmsReplyStatus, Content-Type: application/json, X-TC-Version: "2021-01-11",
                    X-TC-Region: "${region}", X-TC-Timestamp: "${ts}", Authorization: "${auth}"}
          body: {json: {Limit: 100, SmsSdkAppId: "${sdk_app_id}"}}
      items: $.Response.PullSmsReplyStatusSet
      from: $.PhoneNumber
      text: $.ReplyContent
      dedup: [$.SubscriberNumber, $.ReplyTime, $.ReplyContent]
