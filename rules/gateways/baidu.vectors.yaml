# 测试向量：固定的输入，应当得到的请求；文档里的回答和回调，各是什么意思。写法见 tests/unit/delivery_vectors.c。
- name: signed as by the vendor's SDK (@baiducloud/sdk 1.0.7)
  params: {access_key_id: ak, signature_id: sms-sign-1, sign_name: 青山县}
  secrets: {secret_key: sk, callback_token: tok, path_token: t}
  templates: {t: sms-tmpl-1}
  message: {id: "7-0", to: "13800138000", body: 【守望】红色预警, form: [t, level=红色]}
  now: 1700000000
  holds:
    - "bce-auth-v1/ak/2023-11-14T22:13:20Z/1800/host;x-bce-date/9de1a98bc97586b786d709cb9654456415caad0521ae9ce282ea0312afd34965"
    - '"contentVar":{"level":"红色"},"custom":"7-0"}'
  answers: [[accepted, 200, '{"requestId":"r","code":"1000"}'], [retry, 200, '{"code":"77001"}'],
            [recipient_limited 300s, 200, '{"code":"4621"}'], [permanent, 200, '{"code":"4503"}']]
  calls:
    - endpoint: report
      headers: {timestamp: "1700000000000", signature: 79bf981968c352592be05a642e0bdafd}
      body: '{"code":"0","mobile":"13800138000","carrierCode":"DELIVRD","custom":"7-0"}'
      gives: "200; 7-0 delivered"
    - endpoint: report
      headers: {timestamp: "1700000000000", signature: 79bf981968c352592be05a642e0bdafd}
      body: '{"code":"2","custom":"7-0"}'
      gives: "403"
