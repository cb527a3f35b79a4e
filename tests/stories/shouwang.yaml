# The daemon's configuration in every story. `play` fills in the ports and stands in for both gateways.
data: data
rules: rules
intake:
  router: ["ipc://events.socket"]
  feeds:
    气象局: [{token_sha256: "$token_sha256", until: 2099-12-31}]
http: {listen: "127.0.0.1:$http_port"}
gateways:
  sms:
    profile: http-hmac
    variants: [sms]
    params: {url: "http://127.0.0.1:$gateway_port/sms", our_base: "http://127.0.0.1:$http_port"}
    secrets: {secret_file: secret, path_token_file: secret}
  group:
    profile: http-hmac
    params: {url: "http://127.0.0.1:$gateway_port/group"}
    secrets: {secret_file: secret}
