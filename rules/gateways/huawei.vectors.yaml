# 测试向量：固定的输入，应当得到的请求；文档里的回答和回调，各是什么意思。写法见 tests/unit/delivery_vectors.c。
- name: X-WSSE as the vendor's samples make it
  params: {app_key: k, channel: "1069", sign_name: 青山县, our_base: "https://sw.example"}
  secrets: {app_secret: appsecret, path_token: t}
  templates: {t: tpl}
  message: {id: m-1, to: ["13800138000", "13800138001"], body: 验证码369751, form: [t, code=369751]}
  now: 1518449420 # 2018-02-12T15:30:20Z
  random: 66c92b11ff8a425fb8d4ccfe0ed9ed1f
  holds:
    - PasswordDigest="NTBjOTczMTdhMjBlNjhlODQwNDcyMDMzZmNmODdjOTI4M2QzYWU2NDI1YzcyYTFkYmUzMWJlOTI2ZDM5OWZkYg=="
    - from=1069&to=%2B8613800138000%2C%2B8613800138001&templateId=tpl&templateParas=%5B%22369751%22%5D
  answers:
    - - accepted unfit
      - 200
      - '{"code":"E000510","result":[{"smsMsgId":"a_1","originTo":"+8613800138000","status":"000000"},
          {"smsMsgId":"a_2","originTo":"+8613800138001","status":"E200028"}]}'
    - [retry retry, 400, '{"code":"E077001"}']
    - [clock clock, 401, '{"code":"E000104"}']
    - [disabled disabled, 400, '{"code":"E000021"}']
  calls:
    - {endpoint: report, body: "sequence=2&total=2&source=2&smsMsgId=a_1&status=DELIVRD", gives: "200; 13800138000 delivered 2/2"}
    - {endpoint: report, body: "sequence=1&total=1&smsMsgId=a_1&status=EXPIRED", gives: "200; 13800138000 failed"}
    - {endpoint: report, body: "sequence=1&total=1&smsMsgId=a_1&status=MILIMIT", gives: "200; 13800138000 limited"}
    - {endpoint: report, body: "sequence=1&total=1&smsMsgId=lost&extend=m-1&status=DELIVRD", gives: "200; m-1 delivered"}
    - {endpoint: report, body: "sequence=3&total=2&smsMsgId=a_1&status=DELIVRD", gives: "200; unread"}
    - {endpoint: mo, body: "from=%2B8613800138000&to=1069&body=1&smsMsgId=u1", gives: "200; 13800138000 1"}

- name: as its prose says
  variants: raw_digest
  holds: [PasswordDigest="UMlzF6IOaOhARyAz/Ph8koPTrmQlxyodvjG+km05n9s="]

- name: AK/SK; tests/system/peers has the vendor's SDK check the signature
  variants: aksk
  holds: ["X-Sdk-Date: 20180212T153020Z", "Authorization: SDK-HMAC-SHA256 Access=k, SignedHeaders="]

- name: a variable has no full stop
  message: {id: m-1, to: "13800138000", body: a。b。, form: [t, next=a。b。]}
  holds: [templateParas=%5B%22a%EF%BC%9Bb%22%5D]
  answers: [[disabled, 403, '{"code":"E000623"}']]
