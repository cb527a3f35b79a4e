# 测试向量：固定的输入，应当得到的请求；文档里的回答和回调，各是什么意思。写法见 tests/unit/delivery_vectors.c。
- name: labels from the event; those it lacks are left out
  message: {id: "7-0", case: 100, body: '{"type":"case.alert","data":{"case":100,"level":"red","text":"红色预警"}}'}
  now: 1700000000
  holds:
    - '[{"labels":{"alertname":"Shouwang","message":"7-0","type":"case.alert","case":"100","level":"red","severity":"critical"},'
    - '{"summary":"红色预警"},"startsAt":"2023-11-14T22:13:20Z","endsAt":"2023-11-14T23:13:20Z","generatorURL":"https://sw.example/c/100"}]'
  answers: [[accepted, 200, ""], [permanent, 400, '"at least one label pair required"']]
