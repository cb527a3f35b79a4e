# 测试向量：固定的输入，应当得到的请求；文档里的回答和回调，各是什么意思。写法见 tests/unit/delivery_vectors.c。
- name: the string is the key
  secrets: {hook: h-1, secret: demo}
  message: {id: "7-0", case: 100, body: '{"type":"case.alert","data":{"case":100,"level":"red","text":"红色预警"}}'}
  now: 1599360473
  holds: ["/open-apis/bot/v2/hook/h-1\n", '{"timestamp":"1599360473","sign":"l1N0gAcBjdwBvGm1xMjOF0XSyaLRpR7tuO5dHfhAYc8=","msg_type":"text"']
  answers:
    - [rate_limited 60s, 200, '{"code":9499,"msg":"Too Many Requests"}']
    - [rate_limited 60s, 400, '{"code":9499,"msg":"too many request","data":{}}']
    - [retry, 400, '{"code":77001}']
    - [accepted, 200, '{"code":0,"msg":"success","data":{}}']
    - [accepted, 200, '{"StatusCode":0,"StatusMessage":"success"}']
    - [rate_limited 60s, 200, '{"code":11232}']
    - [rate_limited 60s, 400, '{"code":99991400}']
    - [disabled, 200, '{"code":19021,"msg":"sign match fail or timestamp is not within one hour from current time"}']
    - [permanent, 200, '{"code":9499,"msg":"Bad Request"}']

- name: another
  secrets: {hook: h-1, secret: feishu-secret-01}
  now: 1700000000
  holds: ["qQJDh0DjcKtraQn8sDRgB4PJYlekJFFEe2kwFVFk3C8="]

- name: the whole address, on another host, and no signature
  secrets: {hook: "https://open.larksuite.com/open-apis/bot/v2/hook/7c1d-44"}
  holds: ["https://open.larksuite.com/open-apis/bot/v2/hook/7c1d-44\n", '{"msg_type":"text"']

- name: the owners are mentioned, if users_file has them
  message: {id: "7-0", body: '{"data":{"text":"红色预警"}}', form: [team, mention=13800138000, mention=已删除, mention=13900139009]}
  holds: ['{"text":"红色预警\n<at user_id=\"zhangsan\"></at>"}']
