# 测试向量：固定的输入，应当得到的请求；文档里的回答和回调，各是什么意思。写法见 tests/unit/delivery_vectors.c。
- name: free text to two; our signature is left out
  params: {base: "http://mas.example:1992", ec_name: 青山县应急管理局, ap_id: qsyj01, sign_code: AbCdEfGhI, sign_name: 青山县}
  secrets: {secret_key: Test@2026, path_token: t}
  message: {id: m-1, to: ["13800138000", "13800138001"], body: "【守望】【青山县】暴雨红色预警，请立即组织转移，回复1确认。"}
  holds:
    - "/sms/norsubmit\n"
    - '"mac":"7e8341b986daf5e01d62bbb21cb58077"'
    - eyJlY05hbWUiOiLpnZLlsbHljr/lupTmgKXnrqHnkIblsYAiLCJhcElkIjoicXN5ajAxIiwibW9iaWxlcyI6IjEzODAwMTM4MDAwLDEzODAwMTM4MDAxIiwiY29udGVudCI6IuOAkOmdkuWxseWOv+OAkeaatOmbqOe6ouiJsumihOitpu+8jOivt+eri+WNs+e7hOe7h+i9rOenu++8jOWbnuWkjTHnoa7orqTjgIIiLCJzaWduIjoiQWJDZEVmR2hJIiwiYWRkU2VyaWFsIjoiIiwibWFjIjoiN2U4MzQxYjk4NmRhZjVlMDFkNjJiYmIyMWNiNTgwNzcifQ==
  answers:
    - [accepted accepted, 200, '{"mgsGroup":"0927152506001000833076","rspcod":"success","success":true}']
    - [disabled disabled, 200, '{"msgGroup":"","rspcod":"InvalidUsrOrPwd","success":false}']
    - [batch batch, 200, '{"msgGroup":"","rspcod":"InvalidMobile","success":false}']
    - [rate_limited 30s rate_limited 30s, 200, '{"rspcod":"RequestTooOften","success":false}']
  calls:
    - endpoint: report
      body: '{"errorCode":"DELIVRD","mobile":"8613800138001","msgGroup":"0927152506001000833076","reportStatus":"CM:0000"}'
      gives: "200; 13800138001 delivered"
    - endpoint: report
      body: '[{"mobile":"13800138000","msgGroup":"0927152506001000833076","reportStatus":"CM:2007"}, 7,
              {"mobile":"13800138002","msgGroup":"0927152506001000833076","reportStatus":"CM:0000"}]'
      gives: "200; 13800138000 failed; unread; nobody's delivered"
    - {endpoint: report, body: "[]", gives: "200"}
    - {endpoint: report, body: '{"msgGroup":"0927152506001000833076","reportStatus":"CM:0000"}', gives: "200; unread"}
    - {endpoint: mo, body: '{"mobile":"13800138000","smsContent":"1 已转移","sendTime":"2026-11-21 09:40:00"}', gives: "200; 13800138000 1 已转移"}

- name: a template
  variants: template
  templates: {t: 9ec4b9678108449896a5250d53b59325}
  message: {id: m-1, to: ["13800138000", "13800138001"], body: 青山县发布暴雨红色预警, form: [t, county=青山县, level=暴雨红色]}
  holds: ["/sms/tmpsubmit\n", '"mac":"bf72095d0c48b7b0f4a819063be3c43a"', '"params":"[\"青山县\",\"暴雨红色\"]"']

- name: over HTTPS
  variants: https
  params: {base: "https://mas.example", ec_name: e, ap_id: a, sign_code: s, sign_name: 青山县, pinned_key: "sha256//AAAA"}
  holds: ["POST https://mas.example/sms/submit\n"]
