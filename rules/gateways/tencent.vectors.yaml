# 测试向量：固定的输入，应当得到的请求；文档里的回答和回调，各是什么意思。写法见 tests/unit/delivery_vectors.c。
- name: SendSms, as the vendor's SDK signs it
  params: {secret_id: AKID, sdk_app_id: "1400006666", sign_name: 青山县应急}
  secrets: {secret_key: SKTEST, path_token: t}
  templates: {t: "1110"}
  message: {id: m-1, to: "13800138000", body: 【守望】青山县发布红色预警, form: [t, county=青山县, level=红色]}
  now: 1795283319
  holds: ["AKID/2026-11-21/sms/tc3_request, SignedHeaders=content-type;host, Signature=c8f74eaf3e801b50fbf95ffc35ebe4f2bbc9472e18864fa32995dc32e53a0f18"]
  answers:
    - [retry, 200, '{"Response":{"Error":{"Code":"NeverSeen"}}}']
    - [unfit, 200, '{"Response":{"Error":{"Code":"FailedOperation.TemplateIncorrectOrUnapproved"}}}']
    - [disabled, 200, '{"Response":{"Error":{"Code":"AuthFailure.SignatureFailure"}}}']
    - [clock, 200, '{"Response":{"Error":{"Code":"AuthFailure.SignatureExpire"}}}']
    - [disabled, 200, '{"Response":{"Error":{"Code":"LimitExceeded.AppDailyLimit"}}}']
    - [unfit, 200, '{"Response":{"Error":{"Code":"FailedOperation.TemplateUnapprovedOrNotExist"}}}']
    - [clock, 200, '{"Response":{"Error":{"Code":"InternalError.RequestTimeException"}}}']
    - [recipient_limited 3600s, 200, '{"Response":{"Error":{"Code":"LimitExceeded.PhoneNumberSameContentDailyLimit"}}}']
    - [rate_limited 5s, 200, '{"Response":{"Error":{"Code":"RequestLimitExceeded.UinLimitExceeded"}}}']

- name: each number has its own result, and one has none
  message: {id: m-1, to: ["13800138000", "13800138001", "13800138002", "13800138003"], body: 青山县发布红色预警, form: [t, county=青山县, level=红色]}
  answers:
    - - permanent accepted recipient_limited 30s retry
      - 200
      - '{"Response":{"SendStatusSet":[{"SerialNo":"5000:1","PhoneNumber":"+8613800138001","Code":"Ok"},
          {"PhoneNumber":"+8613800138000","Code":"FailedOperation.PhoneNumberInBlacklist"},
          {"PhoneNumber":"+8613800138002","Code":"LimitExceeded.PhoneNumberThirtySecondLimit"}]}}'
  calls:
    - endpoint: report
      body: '[{"nationcode":"86","mobile":"13800138001","report_status":"SUCCESS","errmsg":"DELIVRD","sid":"5000:1"}]'
      gives: '200 {"result":0,"errmsg":"OK"}; 13800138001 delivered'
    - endpoint: mo
      body: '{"extend":"","mobile":"13800138001","nationcode":"86","text":"1","time":1457336869}'
      gives: '200 {"result":0,"errmsg":"OK"}; 13800138001 1'

- name: with three signed headers
  variants: pull
  secrets: {secret_key: SKTEST}
  change:
    sign: [names: {text: "content-type;host;x-tc-action"}]
    request: {headers: {Content-Type: "application/json; charset=utf-8"}}
  holds: [Signature=f844b3736efab84db344a29f1e4e5f5f20e627d377fcb2b4e2ae1df7b10af35a]

- name: published, of another service (current)
  params: {base: "https://cvm.tencentcloudapi.com", secret_id: x, sdk_app_id: x, sign_name: x}
  secrets: {secret_key: "********************************"}
  change:
    sign: [service: {text: cvm}, names: {text: "content-type;host;x-tc-action"}]
    request:
      headers: {X-TC-Action: DescribeInstances, Content-Type: "application/json; charset=utf-8"}
      body: {json: null, raw: '{"Limit": 1, "Filters": [{"Values": ["\u672a\u547d\u540d"], "Name": "instance-name"}]}'}
  now: 1551113065
  holds: [Signature=10b1a37a7301a02ca19a647ad722d5e43b4b3cff309d421d85b46093f6ab6c4f]

- name: published, of another service (older)
  params: {base: "https://cvm.tencentcloudapi.com", secret_id: x, sdk_app_id: x, sign_name: x}
  secrets: {secret_key: "Gu5t9xGARNpq86cd98joQYCN3EXAMPLE"}
  change:
    sign: [service: {text: cvm}]
    request:
      headers: {X-TC-Action: DescribeInstances, Content-Type: "application/json; charset=utf-8"}
      body: {json: null, raw: '{"Limit": 1, "Filters": [{"Values": ["\u672a\u547d\u540d"], "Name": "instance-name"}]}'}
  now: 1551113065
  holds: [Signature=72e494ea809ad7a8c8f7a4507b9bddcbaa8e581f516e8da2f66e2c5a96525168]
