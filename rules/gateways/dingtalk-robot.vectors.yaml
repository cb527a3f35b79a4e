# 测试向量：固定的输入，应当得到的请求；文档里的回答和回调，各是什么意思。写法见 tests/unit/delivery_vectors.c。
- name: the secret of the vendor's sample
  secrets: {access_token: t, secret: this is secret}
  message: {id: "7-0", case: 100, body: '{"type":"case.alert","data":{"case":100,"level":"red","text":"红色预警"}}'}
  now: 1577262236.757
  holds:
    - "/robot/send?access_token=t&timestamp=1577262236757&sign=hmPWwU%2B7lVdm3ZZz0r9tSfx0L4Q26jWOZr9%2BGs6EZQM%3D\n"
    - '"msgUuid":"7-0"'
  answers:
    - [retry, 200, '{"errcode":77001}']
    - [accepted, 200, '{"errcode":0,"errmsg":"ok"}']
    - [accepted, 200, '{"errcode":"0","errmsg":"ok"}']
    - [rate_limited 600s, 200, '{"errcode":130101,"errmsg":"send too fast, exceed 20 times per minute"}']
    - [rate_limited 600s, 200, '{"status":1111,"wait":5,"source":"x5","punish":"deny"}']
    - [clock, 200, '{"errcode":310000,"errmsg":"invalid timestamp"}']
    - [disabled, 200, '{"errcode":310000,"errmsg":"sign not match"}']
    - [disabled, 200, '{"errcode":300005,"errmsg":"token is not exist"}']
    - [permanent, 200, '{"errcode":430101}']

- name: another
  secrets: {access_token: t, secret: SECabcdef0123456789}
  now: 1700000000
  holds: ["sign=dV0RXHUD72d0VKcnHrBhJ9jhSbDS3HUiduucxO%2Bizso%3D"]

- name: the whole address, and no signature
  secrets: {access_token: "https://oapi.dingtalk.com/robot/send?access_token=9f3e"}
  holds: ["https://oapi.dingtalk.com/robot/send?access_token=9f3e\n"]

- name: the owners are mentioned
  message: {id: "7-0", body: '{"data":{"text":"红色预警"}}', form: [team, mention=13800138000, mention=已删除, mention=13900139009]}
  holds: ['{"content":"红色预警\n@13800138000 @13900139009"},"at":{"atMobiles":["13800138000","13900139009"]}']
