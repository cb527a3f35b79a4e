# 测试向量：固定的输入，应当得到的请求；文档里的回答和回调，各是什么意思。写法见 tests/unit/delivery_vectors.c。
- name: a file in UTF-16
  secrets: {path_token: t}
  message: {id: "7-0", to: "13800138000", body: "雨1🌧"}
  holds: [/var/spool/gammu/outbox/OUTC_13800138000_7-0.txt, feff96e80031d83cdf27]
  calls:
    - {endpoint: report, body: "id=7-0&state=sent", gives: "200; 7-0 buffered"}
    - {endpoint: mo, body: "file=IN1.txt&from=%2B8613800138000&text=1", gives: "200; 13800138000 1"}
