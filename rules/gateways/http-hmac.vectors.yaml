# 测试向量：固定的输入，应当得到的请求；文档里的回答和回调，各是什么意思。写法见 tests/unit/delivery_vectors.c。
- name: SHA-256
  params: {url: "https://platform.example/hook"}
  secrets: {secret: 0123456789abcdef}
  message: {id: "7-0", body: '{"a":"雨"}'}
  now: 1700000000
  holds: ["X-Signature: 376e8b32fd55145c67c6b11554fa18f9834b96c328ca697b8a181d2da3cc5eaf"]

- name: SM3
  params: {url: "https://platform.example/hook", alg: sm3}
  holds: ["X-Signature: 94fe6f074acf6dde6e80bc0a0655d8476393bda3bee35e82248501f1f865fdd3"]

- name: texts, and signed calls
  variants: sms
  secrets: {secret: 0123456789abcdef, path_token: t}
  message: {id: "7-0", to: "13800138000", body: 雨}
  holds: ['{"id":"7-0","to":"13800138000","text":"雨"}']
  calls:
    - endpoint: report
      headers: {X-Timestamp: "1700000000", X-Signature: 3cb2dda5bdef43781733a1a88b971fa2b95605dd3c0e61131970f3aa3f700aea}
      body: '[{"id":"7-0","state":"read"}]'
      gives: "200; 7-0 read"
    - endpoint: report
      headers: {X-Timestamp: "1700000000", X-Signature: 3cb2dda5bdef43781733a1a88b971fa2b95605dd3c0e61131970f3aa3f700aea}
      body: '[{"id":"7-0","state":"failed"}]'
      gives: "403"
    - endpoint: report
      headers: {X-Timestamp: "1699990000", X-Signature: 8f8f32f855f1ef8ff3c10610efd64d0b8def4cedc8228bb94f9579e1d4d1e715}
      body: '[{"id":"7-0","state":"read"}]'
      gives: "403"

- name: a provincial gateway
  variants: tif
  params: {url: "https://gateway.example/x", paas_id: p}
  secrets: {secret: paas-token-demo}
  change: {sign: [nonce: {text: 18bcfe56800-3f2a1b}]}
  holds: ["x-tif-signature: 686f21b931c5cbe24f8f6fedc8f850ba9d33483571ccfaad349363980e13f8b8"]

- name: sorted fields of a form, by a published vector of Twilio's
  params: {url: "https://mycompany.com/myapp.php?foo=1&bar=2"}
  secrets: {secret: "12345"}
  change:
    sign:
      - fields: {canon_query: body, plain: true, sep: "", equals: ""}
      - mac: {hmac: sha1, key: "${secret}", data: "${url}${fields}", out: base64}
    request: {body: {json_value: null, form: {To: "+18005551212", From: "+14158675309", Caller: "+14158675309", Digits: "1234", CallSid: CA1234567890ABCDE}}}
  holds: ["X-Signature: RSOYDt4T1cUTdK1PDd93/VVr8B8="]

- name: sorted fields of a form, by a published vector of Twilio's
  params: {url: "https://mycompany.com/myapp.php?foo=1&bar=2"}
  secrets: {secret: "12345"}
  change:
    sign:
      - fields: {canon_query: body, plain: true, sep: "", equals: ""}
      - mac: {hmac: sha1, key: "${secret}", data: "${url}${fields}", out: base64}
    request: {body: {json_value: null, form: {To: "+18005551212", From: "+12349013030", Caller: "+12349013030", Digits: "1234", CallSid: CA1234567890ABCDE}}}
  holds: ["X-Signature: 0/KCTR6DLpKmkAf8muzZqo1nDgQ="]

- name: a call, its result and its key
  variants: voice
  secrets: {secret: 0123456789abcdef, path_token: t}
  message: {id: "7-0", kind: call, to: "13800138000", body: 【守望】请按1}
  holds: ['{"id":"7-0","to":"13800138000","text":"请按1"}', "X-Signature: 5e82b838ec756f37db29ab4687c1e614ef0b5bc6f32f02e65de08b88b3a7c132"]
  calls:
    - endpoint: report
      headers: {X-Timestamp: "1700000000", X-Signature: be621bb48a7eccb734ca1f74fe4a428824c3518c3e276f7af2c27e7a5aad6701}
      body: '[{"id":"7-0","state":"answered","key":"1"},{"id":"8-0","state":"answered"},{"id":"9-0","state":"busy"},{"id":"10-0","key":1}]'
      gives: "200; 7-0 acknowledged; 8-0 delivered; 9-0 busy; 10-0 acknowledged"
    - endpoint: report
      body: '[{"id":"7-0","key":"1"}]'
      gives: "403"
