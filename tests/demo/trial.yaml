# The configuration of your trial. `make run` writes this file once and then keeps your changes.
# The installed service reads the same format from /etc/shouwang/shouwang.yaml, and
# daemon/doc/guide/configuration.md explains the keys (中文说明见 systemd/shouwang.yaml).
#
# Paths are relative to this file. After a change of `gateways` or `feeds`, run `shouwang rules
# reload`. After any other change, stop the trial and start it again.

data: data # the database and its key
rules: rules # your copy of the rule folder
control: control.socket # the command `shouwang` reaches the daemon here

intake:
  # These three sockets ask for no key. They are files in this private folder, so no other account,
  # machine or web page can reach them.
  router: ["ipc://events.socket"] # `shouwang event publish` and `event import` send here
  sub:
    - connect: "ipc://publisher.socket" # bind your own ZeroMQ PUB socket here
  pub: ["ipc://cases.socket"] # the daemon publishes each change of a case here

  # The senders that may post to /events. rules/system/schema.yaml says which events each feed may send.
  feeds:
    trial:
      - {token_sha256: "$token_sha256", until: $token_until}

http: # events, the gateways' reports and replies, health and metrics
  listen: "$listen:$http_port"

pages: # the workbench and the phone pages
  listen: "$listen:$pages_port"
  address: "http://127.0.0.1:$pages_port"

# Messages leave through these gateways. `make run` stands in for the first three, and prints what
# they receive. Add your own at the end.
gateways:
  sms: # text messages go to the gateway of this name
    profile: http-hmac
    variants: [sms]
    params: {url: "http://127.0.0.1:$gateway_port/sms", our_base: "http://127.0.0.1:$http_port"}
    secrets: {secret_file: gateway.secret, path_token_file: gateway.secret}
  voice: # calls about red alerts that nobody has acknowledged; without it they are texts
    profile: http-hmac
    variants: [voice]
    params: {url: "http://127.0.0.1:$gateway_port/voice", our_base: "http://127.0.0.1:$http_port"}
    secrets: {secret_file: gateway.secret, path_token_file: gateway.secret}
  group: # the group chat of the village work teams
    profile: http-hmac
    params: {url: "http://127.0.0.1:$gateway_port/group"}
    secrets: {secret_file: gateway.secret}
