# 托管的一个县：/etc/shouwang-610901/shouwang.yaml，两台机器上一样。每个键的说明见 shouwang.yaml。
data: /var/lib/shouwang-610901 # 快照和上传的文件；密钥在 /var/lib/shouwang-610901-key
rules: rules
control: /run/shouwang-610901/control
database:
  url: "postgresql://c610901@db1,db2,db3/shouwang?sslmode=verify-full&sslrootcert=/etc/ssl/city-ca.pem"
  password_file: secrets/db.password
intake:
  router: ["ipc:///run/shouwang-610901/events"]
  # 部门给这个县单开的发布端
  # sub:
  #   - {connect: "tcp://10.0.0.8:6001", feed: 医保局, key: "它的公钥", key_file: secrets/endpoint.key}
http:
  listen: 0.0.0.0:8001 # 不加密：用防火墙只许 HAProxy 和监控的机器连接，pages 的端口也一样
pages:
  listen: 0.0.0.0:9001
  address: https://610901.sw.example.gov.cn
  trusted_proxies: [10.0.0.11, 10.0.0.12]
