  # A further gateway for shouwang.yaml, which `restart with calls` appends.
  voice:
    profile: http-hmac
    variants: [voice]
    params: {url: "http://127.0.0.1:$gateway_port/voice", our_base: "http://127.0.0.1:$http_port"}
    secrets: {secret_file: secret, path_token_file: secret}
