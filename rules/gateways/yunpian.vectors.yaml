# 测试向量：固定的输入，应当得到的请求；文档里的回答和回调，各是什么意思。写法见 tests/unit/delivery_vectors.c。
- name: the whole text, with its signature
  secrets: {apikey: k}
  message: {id: "7-0", to: "13800138000", body: 【a】b}
  holds: ["POST https://sms.yunpian.com/v2/sms/single_send.json", "apikey=k&mobile=13800138000&text=%E3%80%90a%E3%80%91b&uid=7-0"]
  answers: [[accepted, 200, '{"code":0,"sid":3310228982}'], [disabled, 400, '{"code":-1}'], [unfit, 400, '{"code":5}'], [retry, 400, '{"code":77001}'],
            [permanent, 400, '{"code":10}'], [disabled, 400, '{"code":15}'], [disabled, 400, '{"code":-57}']]
