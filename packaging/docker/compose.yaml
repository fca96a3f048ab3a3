# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Three voters and a spare of the example service `stock`, on one host (doc/deployment.md).
# The Dockerfile in this directory builds the image.
name: stock

x-container: &container
  image: stock:1
  pull_policy: never
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-server: &server
  <<: *container
  depends_on:
    setup: {condition: service_completed_successfully}
  # Each flag of the server has such a variable (doc/configuration.md).
  environment: &settings
    QUORATE_SERVER_ID: hostname  # stock-0 is node 1
    QUORATE_SERVER_DIR: /data/stock
    QUORATE_SERVER_NAME: stock  # give each cluster on a network its own name
    QUORATE_SERVER_AUTOPILOT: "true"
    QUORATE_SERVER_FOUND: 1=stock-0:7479,2=stock-1:7479,3=stock-2:7479,4=stock-3:7479/spare
    QUORATE_SERVER_PEER: 0.0.0.0:7479
    QUORATE_SERVER_CLIENT: 0.0.0.0:7379
    QUORATE_SERVER_PEER_TLS: /secrets/server.crt,/secrets/server.key,/secrets/authority.crt
    QUORATE_SERVER_CLIENT_TLS: /secrets/server.crt,/secrets/server.key
    QUORATE_SERVER_ACCESS: /secrets/access
    QUORATE_CACERT: /secrets/authority.crt  # for quoratectl
  healthcheck:
    test: [CMD, curl, --silent, --fail-with-body, --noproxy, "*", --cacert, /secrets/authority.crt,
           "https://127.0.0.1:7379/ready"]
    interval: 2s
    timeout: 2s
    retries: 3
    start_period: 10m  # an empty server is not ready until it is admitted and has caught up
  restart: unless-stopped
  stop_grace_period: 15s  # --stop-timeout, and five seconds more

services:
  # Creates the certificate and the tokens at the first start.
  setup:
    <<: *container
    network_mode: none
    volumes: ["secrets:/secrets"]
    environment: {TMPDIR: /secrets}
    entrypoint: [sh, -ec]
    command:
      - |
        cd /secrets
        if [ -e access ]; then exit 0; fi
        umask 077
        hosts=DNS:localhost,IP:127.0.0.1,$$(seq -s, -f DNS:stock-%g 0 8)
        certificates . server "$$hosts,$$(seq -s, -f URI:quorate://any/%g 9)" 3650
        quoratectl token operator admin >operator.token
        quoratectl token app write >app.token
        cat operator.token app.token >access.new
        mv access.new access
  stock-0:
    <<: *server
    hostname: stock-0
    volumes: ["stock-0:/data", "secrets:/secrets:ro"]
    ports: ["127.0.0.1:7379:7379"]
  stock-1:
    <<: *server
    hostname: stock-1
    volumes: ["stock-1:/data", "secrets:/secrets:ro"]
    ports: ["127.0.0.1:7380:7379"]
  stock-2:
    <<: *server
    hostname: stock-2
    volumes: ["stock-2:/data", "secrets:/secrets:ro"]
    ports: ["127.0.0.1:7381:7379"]
  stock-3:
    <<: *server
    hostname: stock-3
    volumes: ["stock-3:/data", "secrets:/secrets:ro"]
    ports: ["127.0.0.1:7382:7379"]
  # A further spare, which starts only on request. It is not listed, so it advertises its name.
  stock-4:
    <<: *server
    profiles: [more]
    hostname: stock-4
    environment:
      <<: *settings
      QUORATE_SERVER_ADVERTISE: stock-4:7479
    volumes: ["stock-4:/data", "secrets:/secrets:ro"]
    ports: ["127.0.0.1:7383:7379"]

volumes:
  secrets:
  stock-0:
  stock-1:
  stock-2:
  stock-3:
  stock-4:
