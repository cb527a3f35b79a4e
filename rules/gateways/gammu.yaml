# yaml-language-server: $schema=/usr/share/shouwang/schema/gateway.json
# 短信猫（GSM 模块），通过 Debian 软件包 gammu-smsd 的文件目录。一分钟只发得了几条，适合断网时备用。
# 守望把每条短信写成 outbox 里的一个文件；发没发出去、收到的回复，由 gammu-smsd 运行 setup 里的脚本告诉守望。怎么配见手册“接一个网关”。
profile: gammu
version: 1
kind: sms
charset: UTF-8
params:
  outbox: /var/spool/gammu/outbox
  our_base: "http://127.0.0.1:7480"
input: {text: required, mobile: required, msg_id: required}

request:
  file: "${outbox}/OUTC_${mobile}_${msg_id}.txt"
  body: {raw: "${text}", wrap: utf16}     # 这样与 gammu-smsd 的语言设置无关

response:                                 # 文件写好了就当作 200
  parse: none
  success: {status: 200}
  classes: {default: retry}

limits:                                   # 等着的留在守望里，红色的才能排到前面
  rate: [{count: 6, window_s: 60}]
  text: {max_segments: 5}
  concurrency: 1

setup: |
  # 存为 /etc/gammu-shouwang.sh，只许 gammu 读；在 /etc/gammu-smsdrc 的 [smsd] 里写：
  #   RunOnReceive = sh /etc/gammu-shouwang.sh reply
  #   RunOnSent = sh /etc/gammu-shouwang.sh sent
  #   RunOnFailure = sh /etc/gammu-shouwang.sh failed
  post() {
      endpoint=$1; shift
      echo "url = ${our_base}/in/${gateway}/$endpoint/${path_token}" | curl -fsS -K - --retry 18 --retry-delay 5 --retry-connrefused "$@"
  }
  case $1:$2 in
  reply:*) post mo --data-urlencode "file=$2" --data-urlencode "from=$SMS_1_NUMBER" \
               --data-urlencode "text=$${DECODED_1_TEXT:-$${DECODED_0_TEXT:-$SMS_1_TEXT}}" ;;
  *:OUTC_*) id=$${2##*_}; post report -d "id=$${id%.txt}&state=$1" ;;
  esac

receipts:                                 # 只知道交没交给运营商，不知道送没送达
  path: "/in/${gateway}/report"
  parse: form
  match: {msg_id: $.id}
  state: {from: $.state, buffered: sent, failed: failed}

inbound:
  path: "/in/${gateway}/mo"
  parse: form
  from: $.from
  text: $.text
  dedup: [$.file, $.text]
