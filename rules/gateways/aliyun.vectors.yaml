# 测试向量：固定的输入，应当得到的请求；文档里的回答和回调，各是什么意思。写法见 tests/unit/delivery_vectors.c。
- name: SendSms to two
  params: {access_key_id: testId, sign_name: 青山县应急}
  secrets: {access_key_secret: testSecret, path_token: t}
  templates: {t: SMS_71390007}
  message: {id: m-1, to: ["13800138000", "13800138001"], body: 【守望】青山县发布红色预警, form: [t, county=青山县, level=红色]}
  now: 1795254000 # 2026-11-21T09:40:00Z
  random: 3156853299f313e23d1673dc12e1703d
  holds:
    - "?OutId=m-1&PhoneNumbers=13800138000%2C13800138001&SignName=%E9%9D%92%E5%B1%B1%E5%8E%BF%E5%BA%94%E6%80%A5&TemplateCode=SMS_71390007&TemplateParam=%7B%22county%22%3A%22%E9%9D%92%E5%B1%B1%E5%8E%BF%22%2C%22level%22%3A%22%E7%BA%A2%E8%89%B2%22%7D\n"
    - Signature=14e6b291cce9c99bd967d445a83a1805f4a078550e4388f17f413fede3ab696a
  answers:
    - [accepted accepted, 200, '{"Message":"OK","Code":"OK","BizId":"900619746936498440^0"}']
    - [batch batch, 200, '{"Code":"isv.BUSINESS_LIMIT_CONTROL"}']
  calls:
    - endpoint: report
      body: '[{"phone_number":"13800138001","success":true,"err_code":"DELIVERED","biz_id":"900619746936498440^0","out_id":"m-1"},
              {"phone_number":"13800138000","success":false,"biz_id":"900619746936498440^0"}]'
      gives: '200 {"code":0,"msg":"接收成功"}; m-1 delivered; 13800138000 failed'
    - endpoint: mo
      body: '[{"phone_number":"13800138000","content":"1","sequence_id":1234567890}]'
      gives: '200 {"code":0,"msg":"接收成功"}; 13800138000 1'

- name: to one
  message: {id: m-1, to: "13800138000", body: 青山县发布红色预警, form: [t, county=青山县, level=红色]}
  answers:
    - [recipient_limited 60s, 200, '{"Code":"isv.BUSINESS_LIMIT_CONTROL","Message":"触发分钟级流控Permits:1"}']
    - [recipient_limited 3600s, 200, '{"Code":"isv.BUSINESS_LIMIT_CONTROL","Message":"触发小时级流控Permits:5"}']
    - [disabled, 200, '{"Code":"isv.DAY_LIMIT_CONTROL"}']
    - [rate_limited 5s, 400, '{"Code":"Throttling.User"}']
    - [renonce, 400, '{"Code":"SignatureNonceUsed"}']
    - [clock, 400, '{"Code":"InvalidTimeStamp.Expired"}']
    - [disabled, 200, '{"Code":"isv.AMOUNT_NOT_ENOUGH"}']
    - [retry, 200, '{"Code":"isv.NEVER_SEEN"}']
    - [unfit, 200, '{"Code":"isv.SMS_TEMPLATE_ILLEGAL"}']
    - [permanent, 200, '{"Code":"isv.MOBILE_NUMBER_ILLEGAL"}']

- name: SM3
  variants: sm3
  holds: [ACS3-HMAC-SM3 Credential=testId, Signature=1a1badd13db12a72f186ce2f6b7269825b4dc445e90fd708302a4253e013b1fd]

- name: the usual port is not in the Host header
  params: {base: "https://dysmsapi.aliyuncs.com:443", access_key_id: testId, sign_name: 青山县应急}
  holds: [Signature=14e6b291cce9c99bd967d445a83a1805f4a078550e4388f17f413fede3ab696a]

- name: as captured from the vendor's SDK, with a port and one more header
  params: {base: "http://127.0.0.1:18090", access_key_id: testId, sign_name: 青山县应急}
  change:
    sign:
      - nonce: {text: 2380143398e47cda67f6e8d958b13a08baa1c45ccc0690b4f211b4965c2a143f}
      - names: {text: "host;x-acs-action;x-acs-content-sha256;x-acs-credentials-provider;x-acs-date;x-acs-signature-nonce;x-acs-version"}
    request: {headers: {x-acs-credentials-provider: static_ak}}
  now: 1795283317 # 2026-11-21T17:48:37Z
  holds: [Signature=5dc12971f9b054fdd2b9629bb1fe4589cfa55db30d7f3b4cfddfb968bee1134c]

- name: the published vector, of another action
  params: {base: "https://ecs.cn-shanghai.aliyuncs.com", access_key_id: YourAccessKeyId, sign_name: x}
  secrets: {access_key_secret: YourAccessKeySecret}
  change:
    request:
      headers: {x-acs-action: RunInstances, x-acs-version: "2014-05-26"}
      query: {OutId: null, PhoneNumbers: null, SignName: null, TemplateCode: null, TemplateParam: null,
              RegionId: cn-shanghai, ImageId: win2019_1809_x64_dtc_zh-cn_40G_alibase_20230811.vhd}
  now: 1698315752 # 2023-10-26T10:22:32Z
  holds: [Signature=06563a9e1b43f5dfe96b81484da74bceab24a1d853912eee15083a6f0f3283c0]

- name: the same with SM3
  variants: sm3
  params: {base: "https://ecs.cn-shanghai.aliyuncs.com", access_key_id: YourAccessKeyId, sign_name: x}
  secrets: {access_key_secret: YourAccessKeySecret}
  change:
    request:
      headers: {x-acs-action: RunInstances, x-acs-version: "2014-05-26"}
      query: {OutId: null, PhoneNumbers: null, SignName: null, TemplateCode: null, TemplateParam: null,
              RegionId: cn-shanghai, ImageId: win2019_1809_x64_dtc_zh-cn_40G_alibase_20230811.vhd}
  now: 1698315752 # 2023-10-26T10:22:32Z
  holds: [Signature=8aeb57d483a13c9dddaf33673a6866a7a9b598c9fca15cda5eac848c023cd2db]

- name: V1, published
  variants: v1
  params: {access_key_id: testId, sign_name: 阿里云短信测试专用}
  message: {id: "123", to: "15300000001", body: 你好test, form: [t, customer=test]}
  now: 1499827339 # 2017-07-12T02:42:19Z
  change: {request: {query: {Format: XML, SignatureNonce: 45e25e9b-0a6f-4070-8c85-2956eda1b466}}}
  holds: [Signature=zJDF%2BLrzhj%2FThnlvIToysFRq6t4%3D]

- name: the same by POST
  variants: v1
  params: {access_key_id: testId, sign_name: 阿里云短信测试专用}
  message: {id: "123", to: "15300000001", body: 你好test, form: [t, customer=test]}
  now: 1499827339 # 2017-07-12T02:42:19Z
  change:
    sign: [mac: {hmac: sha1, key: "${access_key_secret}&", data: "POST&%2F&${coded}", out: base64}]
    request: {method: POST, query: {Format: XML, SignatureNonce: 45e25e9b-0a6f-4070-8c85-2956eda1b466}}
  holds: [Signature=Xvhv7fPXrPkLVSnlt0jIr08o8NQ%3D]

- name: V1, published, of another action
  variants: v1
  params: {access_key_id: testid, sign_name: x}
  secrets: {access_key_secret: testsecret}
  change:
    request:
      query: {OutId: null, PhoneNumbers: null, SignName: null, TemplateCode: null, TemplateParam: null, RegionId: null,
              Action: DescribeRegions, Version: "2014-05-26", Format: XML, SignatureNonce: 3ee8c1b8-83d3-44af-a94f-4e0ad82fd6cf}
  now: 1456231584 # 2016-02-23T12:46:24Z
  holds: [Signature=OLeaidS1JvxuMvnyHOwuJ%2BuX5qY%3D]
