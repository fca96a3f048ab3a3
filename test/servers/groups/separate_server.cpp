// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// quorate::hosted has all the code that this macro leaves out (doc/vendoring.md).
#define QUORATE_SEPARATE_HOST_SERVER

#include <boost/asio/io_context.hpp>
#include <quorate/host.hpp>
#include <quorate/server.hpp>
#include "../../../example/shards/shard.hpp"

int main() try {
    boost::asio::io_context context;
    quorate::host<shard> host{context.get_executor(),
                              {.id = {1}, .name = "idle", .directory = "never opened"}};
    quorate::server const server{host, {.listen = "127.0.0.1:0"}};
    return server.local_address().empty() ? 1 : 0;
} catch (...) {
    return 1;
}
