# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# The image of the example service `stock` with TLS, and quoratectl (doc/deployment.md). In the root
# of the repository:
#
#   docker build --tag stock:1 --file packaging/docker/Dockerfile .

FROM debian:12-slim AS build
RUN apt-get update && \
    apt-get install --yes --no-install-recommends g++ cmake ninja-build libboost1.81-dev libssl-dev
WORKDIR /src
COPY CMakeLists.txt LICENSE ./
COPY include include
COPY example example
COPY packaging/cmake packaging/cmake
COPY test test
RUN cmake -S . -B build -G Ninja -DCMAKE_BUILD_TYPE=Release -DQUORATE_BUILD_TESTS=OFF \
    -DQUORATE_INSTALL=OFF
# Each job needs up to 2.6 GB of memory.
RUN cmake --build build --parallel 2 --target stock_tls quoratectl

FROM debian:12-slim
# Compose needs curl for its health check, and openssl and `certificates` for its setup. A new
# Docker volume gets the owner of the directory where it is mounted.
RUN apt-get update && \
    apt-get install --yes --no-install-recommends curl libssl3 openssl && \
    rm -r /var/lib/apt/lists/* && \
    install -d -o 10001 -g 10001 /data /secrets
COPY --from=build /src/build/bin/stock_tls /usr/local/bin/stock
COPY --from=build /src/build/bin/quoratectl /src/example/certificates /usr/local/bin/
ENV QUORATE_AT=127.0.0.1:7379
USER 10001:10001
ENTRYPOINT ["stock"]
