# The configuration of the kept county. The tests replace the ports.
data: data
rules: rules
log: {level: info}
intake:
  router: ["ipc://events.socket"]
  sub:
    - {connect: "ipc://publisher.socket"}
  pub: ["ipc://cases.socket"]
  feeds:
    医保局:
      - {token_sha256: "DIGEST", until: 2030-12-31}
http: {listen: "127.0.0.1:7480"}
pages: {listen: "127.0.0.1:7481", address: "http://127.0.0.1:7481", totp: [export]}
gateways:
  sms:
    profile: kannel
    params: {base: "http://127.0.0.1:13013", our_base: "http://127.0.0.1:7480"}
    secrets: {password_file: secrets/gateway.password}
  team:
    profile: standard-webhooks
    params: {url: "http://127.0.0.1:13013/as/team"}
    secrets: {secret_file: secrets/webhook.secret}
