# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Three voters and a spare of the example service `stock`, on one host (doc/kubernetes.md).
# The Dockerfile in this directory builds the image.
name: stock

x-server: &server
  image: stock:1
  pull_policy: never
  # Each flag of the server has such a variable (doc/configuration.md).
  environment: &settings
    QUORATE_SERVER_ID: hostname  # stock-0 is node 1
    QUORATE_SERVER_DIR: /data/stock
    QUORATE_SERVER_NAME: stock  # give each cluster on a network its own name
    QUORATE_SERVER_AUTOPILOT: "true"
    QUORATE_SERVER_FOUND: 1=stock-0:7479,2=stock-1:7479,3=stock-2:7479,4=stock-3:7479/spare
    QUORATE_SERVER_PEER: 0.0.0.0:7479
    QUORATE_SERVER_CLIENT: 0.0.0.0:7379
    # No TLS and no tokens: this host and the containers on this network have every right.
    QUORATE_SERVER_TRUST_NETWORK: "true"
  healthcheck:
    test: [CMD, curl, --silent, --fail-with-body, --noproxy, "*", "http://127.0.0.1:7379/ready"]
    interval: 2s
    timeout: 2s
    retries: 3
    start_period: 10m  # an empty server is not ready until it is admitted and has caught up
  restart: unless-stopped
  stop_grace_period: 15s  # --stop-timeout, and five seconds more
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

services:
  stock-0:
    <<: *server
    hostname: stock-0
    volumes: ["stock-0:/data"]
    ports: ["127.0.0.1:7379:7379"]
  stock-1:
    <<: *server
    hostname: stock-1
    volumes: ["stock-1:/data"]
    ports: ["127.0.0.1:7380:7379"]
  stock-2:
    <<: *server
    hostname: stock-2
    volumes: ["stock-2:/data"]
    ports: ["127.0.0.1:7381:7379"]
  stock-3:
    <<: *server
    hostname: stock-3
    volumes: ["stock-3:/data"]
    ports: ["127.0.0.1:7382:7379"]
  # A further spare, which starts only on request. It is not listed, so it advertises its name.
  stock-4:
    <<: *server
    profiles: [more]
    hostname: stock-4
    environment:
      <<: *settings
      QUORATE_SERVER_ADVERTISE: stock-4:7479
    volumes: ["stock-4:/data"]
    ports: ["127.0.0.1:7383:7379"]

volumes:
  stock-0:
  stock-1:
  stock-2:
  stock-3:
  stock-4:
