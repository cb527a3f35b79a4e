# 测试向量:输入固定,请求必须逐字节相同。由 tests/unit/delivery_vectors.c 运行。
- name: the vector published with the standard's libraries
  params: {url: "https://example.com/hook"}
  secrets: {secret: "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"}
  message: {id: "msg_p5jXN8AQM9LWM0D4loKWxJek", body: '{"test": 2432232314}'}
  now: 1614265330
  request:
    method: POST
    url: "https://example.com/hook"
    headers:
      Content-Type: "application/json"
      webhook-id: "msg_p5jXN8AQM9LWM0D4loKWxJek"
      webhook-timestamp: "1614265330"
      webhook-signature: "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE="
    body: '{"test": 2432232314}'

- name: Chinese text in the event
  params: {url: "https://example.com/hook?tenant=1"}
  secrets: {secret: "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"}
  message: {id: "msg_A-1", body: '{"type":"alert.raised","data":{"id":"A-1","title":"暴雨红色预警"}}'}
  now: 1700000000
  request:
    method: POST
    url: "https://example.com/hook?tenant=1"
    headers:
      Content-Type: "application/json"
      webhook-id: "msg_A-1"
      webhook-timestamp: "1700000000"
      webhook-signature: "v1,dtx/bp+/z6iUTFgmXiCa81VPQcG6iKYwvV2+uBRaX2Q="
    body: '{"type":"alert.raised","data":{"id":"A-1","title":"暴雨红色预警"}}'

- name: rotation sends both signatures, new key first; padding and prefix may be missing
  params: {url: "https://example.com/hook"}
  secrets: {secret: "c2VjcmV0LW9mLXR3ZW50eS1mb3VyLWJ5dGVzISE", old_secret: "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"}
  message: {id: "msg_p5jXN8AQM9LWM0D4loKWxJek", body: '{"test": 2432232314}'}
  now: 1614265330
  request:
    method: POST
    url: "https://example.com/hook"
    headers:
      Content-Type: "application/json"
      webhook-id: "msg_p5jXN8AQM9LWM0D4loKWxJek"
      webhook-timestamp: "1614265330"
      webhook-signature: "v1,XyCKKWtsmhJnjCLDvyKftD/dBpAQRb8+6b2bNt2jRas= v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE="
    body: '{"test": 2432232314}'

- name: a CloudEvent has its own media type, and without a secret there is no signature
  params: {url: "https://example.com/hook"}
  secrets: {}
  message: {id: "7-0", body: '{"specversion":"1.0"}'}
  now: 1700000000
  request:
    method: POST
    url: "https://example.com/hook"
    headers:
      Content-Type: "application/cloudevents+json"
      webhook-id: "7-0"
      webhook-timestamp: "1700000000"
    body: '{"specversion":"1.0"}'
