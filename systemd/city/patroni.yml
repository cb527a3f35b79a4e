# /etc/patroni/config.yml：三台数据库机器（10.0.0.21 至 23）各一份，只有 name 和本机地址不同。
# 里面有口令，只许 postgres 账号读。
scope: shouwang
name: db1

etcd3:
  hosts: [10.0.0.21:2379, 10.0.0.22:2379, 10.0.0.23:2379]

restapi:
  listen: 10.0.0.21:8008
  connect_address: 10.0.0.21:8008
  authentication: {username: patroni, password: CHANGE-ME-1}

bootstrap:
  initdb: [{encoding: UTF8}, {locale: C}, data-checksums]
  dcs:
    ttl: 20
    loop_wait: 5
    retry_timeout: 5
    # 这两行不能省：否则落后的从库也可能升为主库，已答复的事件会丢，个案编号会重用。
    synchronous_mode: true
    synchronous_mode_strict: true
    postgresql:
      use_pg_rewind: true
      parameters:
        max_connections: 100 # 每个县8个，另加20
        synchronous_commit: "on"
        wal_compression: "on"
        tcp_user_timeout: 10000
        tcp_keepalives_idle: 5
        tcp_keepalives_interval: 2
        tcp_keepalives_count: 3

postgresql:
  listen: 10.0.0.21:5432
  connect_address: 10.0.0.21:5432
  bin_dir: /usr/lib/postgresql/15/bin
  data_dir: /var/lib/postgresql/shouwang
  pgpass: /var/lib/postgresql/patroni.pgpass
  use_unix_socket: true
  authentication:
    superuser: {username: postgres, password: CHANGE-ME-2}
    replication: {username: replicator, password: CHANGE-ME-3}
  parameters:
    unix_socket_directories: /var/run/postgresql
    password_encryption: scram-sha-256
    ssl: "on"
    ssl_cert_file: /etc/patroni/server.crt
    ssl_key_file: /etc/patroni/server.key
  pg_hba:
    - local all postgres peer
    - hostssl replication replicator 10.0.0.0/24 scram-sha-256
    - hostssl all all 10.0.0.0/24 scram-sha-256
