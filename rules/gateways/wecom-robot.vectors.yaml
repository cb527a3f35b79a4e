# 测试向量：固定的输入，应当得到的请求；文档里的回答和回调，各是什么意思。写法见 tests/unit/delivery_vectors.c。
- name: the text and its link, in UTF-8, and nothing else of the event
  secrets: {key: k-1}
  message: {id: "7-0", case: 100, body: '{"type":"case.alert","data":{"case":100,"level":"red","text":"红色预警"}}'}
  holds:
    - "POST https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=k-1\n"
    - '{"msgtype":"text","text":{"content":"红色预警\nhttps://sw.example/c/100"}}'
  answers:
    - [retry, 200, '{"errcode":77001}']
    - [accepted, 200, '{"errcode":0,"errmsg":"ok"}']
    - [rate_limited 60s, 200, '{"errcode":45009,"errmsg":"api freq out of limit"}']
    - [retry, 200, '{"errcode":-1}']
    - [disabled, 200, '{"errcode":93000,"errmsg":"invalid webhook url"}']
    - [permanent, 200, '{"errcode":40058}']

- name: the whole address
  secrets: {key: "https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=693a-91f6"}
  holds: ["https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=693a-91f6\n"]

- name: the owners are mentioned
  message: {id: "7-0", body: '{"data":{"text":"红色预警"}}', form: [team, mention=13800138000, mention=已删除, mention=13900139009]}
  holds: ['{"content":"红色预警","mentioned_mobile_list":["13800138000","13900139009"]}']
