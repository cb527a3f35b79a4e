# 分发器的配置：/etc/shouwang-route/route.yaml。相对路径从这个文件所在的目录算起。
listen: 127.0.0.1:7490 # 部门经 HAProxy 向这里的 /events 报送
rules: /usr/share/shouwang/rules # 只用其中的 schema.yaml 和 feeds/（表格格式）
refresh_seconds: 600 # 各县名册的摘要用多久再重取；每个令牌每小时最多取60次
queue: /var/lib/shouwang-route/queue # 连不上的县的事件在这里排队
queue_megabytes: 4096 # 各县合计；满了部门就得到 503
key_file: /var/lib/shouwang-route/queue.key # 加密队列的密钥，第一次启动时生成
# ca_file: city-ca.pem # 各县的网址用本地证书时

# 凭什么认出各部门，写法同县里的 intake: feeds:，但只认令牌。改完重启 shouwang-route。
# feeds:
#   医保局:
#     - {token_sha256: "令牌的摘要", until: 2027-12-31}

# tokens 目录里放这个县给的令牌：一个叫 lookup，其余每个部门一个，以部门为名。换令牌不必重启。
counties:
  "610901": {url: "https://sw.example.gov.cn:8443/610901", tokens: tokens/610901}
