# yaml-language-server: $schema=/usr/share/shouwang/schema/gateway.json
# Kannel 短信网关（Debian 软件包 kannel）。它再去连运营商的 SMPP、CMPP 桥或短信猫。
# 守望向 smsbox 的 sendsms 发短信，Kannel 把状态报告和群众、干部的回复用 HTTP 交回来。
# Kannel 一侧怎么配，见手册“接上短信”和 systemd/kannel.conf (in English: daemon/doc/guide/kannel.md)。
profile: kannel
version: 1
kind: sms
charset: UTF-8

# 密码只写在守望的配置里（password 或 password_file），不写在这里；日志和报错中不会出现。
secrets: [password]

params:
  base: "http://127.0.0.1:13013"      # smsbox 的 sendsms-port
  username: alert                     # Kannel 配置里 sendsms-user 的 username
  sender: "10690000"                  # 显示给手机的号码（运营商给的接入号）
  our_base: "http://127.0.0.1:7480"   # 守望自己的地址，Kannel 要能访问到
  smsc: {optional: true}              # 指定走哪条线路（smsc-id）；不写由 Kannel 自己选

# 守望必须提供的内容，缺一样就不发。
input: {text: required, mobile: required, msg_id: required}

request:
  method: GET
  url: "${base}/cgi-bin/sendsms"
  query:                              # 中文和符号由程序编码，这里写原文
    username: "${username}"
    password: "${password}"
    from: "${sender}"
    to: "${mobile}"
    smsc: "${smsc}"                   # 没有配置 smsc 时，这一项整个不发
    coding: "2"                       # 2 = UCS-2，中文短信
    charset: "UTF-8"
    text: "${text}"
    dlr-mask: "31"                    # 各种状态报告都要
    dlr-url: "${our_base}/in/${gateway}/dlr/${path_token}?id=${msg_id}&type=%d&ans=%A"
  timeout_s: 15

response:
  parse: text
  # 成功：状态 202，并且正文以"0:"（已接受）或"3:"（线路断开，已排队）开头。
  # 空的回答、看不懂的回答一律不算成功。
  success: {status: 202, any: [{match: "^0: "}, {match: "^3: "}]}
  code: {regex: "^([0-9]+):"}
  classes:
    retry:     [{status: [5xx, 408]}, timeout, refused, empty_body]  # 过一会儿再发
    rate_limited: [{status: [429], wait_s: 60}]  # 前面的代理嫌太快
    # 密码或地址错（答话的不是 Kannel）：停用这个网关并告警，修好后自动恢复
    disabled:  [{status: [3xx, 401, 403, 404, 405, 407, 410, 421]}]
    # Kannel 说这一条短信或这个号码有问题：不再发。代理答的 400 照样重发
    permanent: [{status: [400], match: ", rejected"}, {status: [400], match: "been denied by"}]
    default: retry                      # 不认识的回答：过一会儿再发

limits:
  text: {max_segments: 5}             # 一条消息最多拆成 5 条短信（单条 70 字，拆开后每条 67 字）
  concurrency: 4                      # 同时进行的请求数

retry: {delays_s: [0, 5, 15, 45, 120, 300, 600, 900], jitter: 0.2}

# 写进 Kannel 自己的配置（group = sms-service）；运行 shouwang gateway setup 会打印出填好的这一行。
setup: 'get-url = "${our_base}/in/${gateway}/mo/${path_token}?from=%p&to=%P&text=%a&id=%I&coding=%c"'

# 下面两个地址的最后一段都是口令（path_token），守望自动生成，不知道它的人冒充不了手机和网关。
# 状态报告：可能重复，也可能先到“送达”后到“已接受”，由守望自己理顺。
receipts:
  path: "/in/${gateway}/dlr"          # ${gateway} 是守望配置里这个网关的名字
  parse: query
  match: {msg_id: "$.id"}
  state: {from: "$.type", delivered: ["1"], failed: ["2", "16"], buffered: ["4"], accepted: ["8"]}
  code: "$.ans"
  reply: {status: 200, body: ""}

# 手机上的回复。
inbound:
  path: "/in/${gateway}/mo"
  parse: query
  from: "$.from"
  text: "$.text"
  # 普通短信由 Kannel 转成 UTF-8（mo-recode）。CMPP 桥的 GBK 短信算“二进制”（coding=1），Kannel 原样转来。
  charset: {from: "$.coding", GB18030: ["1"]}
  dedup: ["$.id"]                     # Kannel 给每条回复的编号，同一编号只算一次
  reply: {status: 200, body: ""}
