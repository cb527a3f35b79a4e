# 测试向量：固定的输入，应当得到的请求；文档里的回答和回调，各是什么意思。写法见 tests/unit/delivery_vectors.c。
- name: a text for a user, and signed replies
  variants: replies
  params: {app_key: k, agent_id: "123456789", our_base: "https://sw.example"}
  secrets: {app_secret: this is secret, path_token: t}
  message: {id: "7-0", to: "13800138000", body: "红色预警"}
  now: 1577262236
  holds: ['{"agent_id":123456789,"userid_list":"zhangsan","msg":{"msgtype":"text","text":{"content":"红色预警\n(消息7-0)"}}}']
  answers:
    - [retry, 200, '{"errcode":77001}']
    - [retry, 200, '{"errcode":88,"sub_code":"77001"}']
    - [accepted, 200, '{"errcode":0,"task_id":256271667526,"request_id":"r"}']
    - [stale_token, 200, '{"errcode":88,"sub_code":"40014","sub_msg":"不合法的access_token"}']
    - [disabled, 200, '{"errcode":88,"sub_code":"60011"}']
  calls:
    - endpoint: mo
      headers: {timestamp: "1577262236757", sign: "hmPWwU+7lVdm3ZZz0r9tSfx0L4Q26jWOZr9+Gs6EZQM="}
      body: '{"msgtype":"text","text":{"content":"1"},"senderStaffId":"zhangsan","msgId":"m"}'
      gives: "200; 13800138000 1"
    - endpoint: mo
      headers: {timestamp: "1577262236758", sign: "hmPWwU+7lVdm3ZZz0r9tSfx0L4Q26jWOZr9+Gs6EZQM="}
      body: '{"msgtype":"text","text":{"content":"1"},"senderStaffId":"zhangsan","msgId":"m"}'
      gives: "403"
    - endpoint: mo
      headers: {}
      body: '{"msgtype":"text","text":{"content":"1"},"senderStaffId":"zhangsan","msgId":"m"}'
      gives: "403"
    - endpoint: mo
      headers: {timestamp: "1577262236757", sign: "hmPWwU+7lVdm3ZZz0r9tSfx0L4Q26jWOZr9+Gs6EZQM="}
      body: '{"msgtype":"text","text":{"content":"1"},"senderStaffId":"13800138000","msgId":"m"}'
      gives: "200; unread"
