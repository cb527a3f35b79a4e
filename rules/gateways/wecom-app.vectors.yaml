# 测试向量：固定的输入，应当得到的请求；文档里的回答和回调，各是什么意思。写法见 tests/unit/delivery_vectors.c。
- name: a text for a user; the vendor's published call, and calls sealed by openssl
  variants: replies
  params: {corp_id: wx5823bf96d3bd56c7, agent_id: "1000002", our_base: "https://sw.example"}
  secrets: {corp_secret: s, callback_token: QDG6eK, callback_key: jWmYm7qr5nMoAUwZRjGtBxmz3KA1tkAj3ykkR6q2B2C, path_token: t}
  message: {id: "7-0", to: "13800138000", body: "【守望】红色预警"}
  now: 1409659589
  holds: ["/cgi-bin/message/send?access_token=TOKEN\n", '{"touser":"zhangsan","msgtype":"text","agentid":1000002,"text":{"content":"【守望】红色预警"}']
  answers:
    - [retry, 200, '{"errcode":77001}']
    - [accepted, 200, '{"errcode":0,"errmsg":"ok","invaliduser":"","msgid":"m"}']
    - [unfit, 200, '{"errcode":0,"errmsg":"ok","invaliduser":"zhangsan"}']
    - [unfit, 200, '{"errcode":0,"errmsg":"ok","invaliduser":"","unlicenseduser" : "zhangsan"}']
    - [unfit, 200, '{"errcode":81013}']
    - [stale_token, 200, '{"errcode":42001}']
    - [disabled, 200, '{"errcode":60020}']
  calls:
    - endpoint: mo
      query: "msg_signature=5c45ff5e21c57e6ad56bac8758b79b1d9ac89fd3&timestamp=1409659589&nonce=263014780&echostr=P9nAzCzyDtyTWESHep1vC5X9xho%2FqYX3Zpb4yKa9SKld1DsH3Iyt3tP3zNdtp%2B4RPcs8TgAE7OaBO%2BFZXvnaqQ%3D%3D"
      gives: "200 1616140317555161061"
    - endpoint: mo
      query: "msg_signature=5c45ff5e21c57e6ad56bac8758b79b1d9ac89fd4&timestamp=1409659589&nonce=263014780&echostr=P9nAzCzyDtyTWESHep1vC5X9xho%2FqYX3Zpb4yKa9SKld1DsH3Iyt3tP3zNdtp%2B4RPcs8TgAE7OaBO%2BFZXvnaqQ%3D%3D"
      gives: "403"
    - endpoint: mo
      query: "timestamp=1409659589&nonce=1&msg_signature=c39e9aa701d416a46f30eef3cdf6769d77000de9"
      body: "<xml><Encrypt><![CDATA[sKqRbbiSUnDhFHOvPjtUMXqCX/u6vqoLP0caA0K6x9gv9GP+i96AzEEln70DFVeTUJ8t/lz+WiA3uXwO1E5SHOvI0I4pORiIRekVYzwIOgHbSTJzgMAh5xgLTsndYkF6zSgAuyt6kht5xpwCJ9mcPZG6YnEwTYO6nqnjZ7nCTvPqKqOFLEucNiuK1IyId3Q/B6cfA7QQOeZUJBvqJK8JxWyzEKEfIc+jLtQLRg2Ef1xkk/ugiWFbL7soRi87jMEYggfp8+lZA8bQ7DYs5IShnIMf1maZC2vWy3DALbWWbYc=]]></Encrypt></xml>"
      gives: "200; 13800138000 1 <FromUserName>lisi<"
    - endpoint: mo
      query: "timestamp=1409659589&nonce=1&msg_signature=928f255e73c21b1a14bf455f093da9f0fe1ae5db"
      body: "<xml><Encrypt><![CDATA[sKqRbbiSUnDhFHOvPjtUMcd0IK3TEq5resdaNRQie5MsgRnEK6DP50Enf3u5GvGmaRsdHV9TW7oYIVHyjygpBVKsQ2UphbqBVFBdajUeJNnhkqCm1O/tSHmmJOObpg8Q]]></Encrypt></xml>"
      gives: "200" # 不是文字消息
    - endpoint: mo
      query: "timestamp=1409659589&nonce=1&msg_signature=18fdf2044d914a63f442be80897196b9fcc48276"
      body: "<xml><Encrypt><![CDATA[sKqRbbiSUnDhFHOvPjtUMQ9oy4Sus25/S/pMcMSnWs2+2hJUVgn7eeLJsgGXjAxfLEeKkMFbcS2GCwtgpNraKCSgBKvA4W9ZYVjuPfPKw5WryTCidkxgii7AjmCfiGtOY8nBMYgs1kRMjED7shBac7cJ9WcP4CoFIjS3pE+W5vE/KNiovyg/P0w4UvpV02qydSCOBjC3qQkB9F9jNOBmXxUeOZ+G6bN1WMXbswghnoVAKQ03Gz7NcizwAjV5JDp9]]></Encrypt></xml>"
      gives: "200; 13800138000 1 <好>" # 不在 CDATA 里的文字
    - endpoint: mo
      query: "timestamp=1409659589&nonce=1&msg_signature=63781c2c1db6eb34e48452b45120cae295069c38"
      body: "<xml><Encrypt><![CDATA[sKqRbbiSUnDhFHOvPjtUMUx1WY/GhhRc8Pv92BQizNYscz7Nb66R7B7SYw4q7Psyjb+KuAkqioloW5mMpw5CDa2OLp1Tn6HwJJeOX862VBJVNBHOptb95Z3IPisPZgEoshZRfS7O+0tejMptHm5hDNHmb273a1B5vHQHufSP/MkI7YN8xWLfGIXWsPLx+Tz+b9wb2oklJLMcYg+oC/XRrQ==]]></Encrypt></xml>"
      gives: "200; unread" # 不是完整的 XML，留给人看
    - endpoint: mo
      query: "timestamp=1409659589&nonce=1&msg_signature=12ea5a6ecb31c2543b505efd44f723215ea0eafa"
      body: "<xml><Encrypt><![CDATA[sKqRbbiSUnDhFHOvPjtUMZXAF56yu3DRAQ3V8lfLgMy5KhLqOXbFZ2NseI6T/g5lQBX/Qj3gZijbTIAhTtfd8w==]]></Encrypt></xml>"
      gives: "403" # 里面写的长度不对

- name: for another company
  params: {corp_id: wx5823bf96d3bd56c8, agent_id: "1", our_base: "https://sw.example"}
  calls:
    - endpoint: mo
      query: "msg_signature=5c45ff5e21c57e6ad56bac8758b79b1d9ac89fd3&timestamp=1409659589&nonce=263014780&echostr=P9nAzCzyDtyTWESHep1vC5X9xho%2FqYX3Zpb4yKa9SKld1DsH3Iyt3tP3zNdtp%2B4RPcs8TgAE7OaBO%2BFZXvnaqQ%3D%3D"
      gives: "403"

- name: played again two hours later
  now: 1409666789
  calls:
    - endpoint: mo
      query: "msg_signature=5c45ff5e21c57e6ad56bac8758b79b1d9ac89fd3&timestamp=1409659589&nonce=263014780&echostr=P9nAzCzyDtyTWESHep1vC5X9xho%2FqYX3Zpb4yKa9SKld1DsH3Iyt3tP3zNdtp%2B4RPcs8TgAE7OaBO%2BFZXvnaqQ%3D%3D"
      gives: "403"
