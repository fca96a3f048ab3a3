// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A C++17 server with libuv, protobuf and RocksDB, before it is replicated.
#include <iostream>
#include <mutex>
#include <stdexcept>
#include "server.hpp"
#include "store.hpp"

int main(int argc, char** argv) try {
    if (argc != 3) throw std::runtime_error{"usage: notes_before DIRECTORY PORT"};
    notes::store store{argv[1]};
    std::mutex mutex;
    notes::serve(argv[2], [&](notes::Request const& request) {
        std::lock_guard const lock{mutex};
        auto reply = store.execute(request);
        if (request.has_append()) store.commit();
        return reply;
    });
} catch (std::exception const& e) {
    std::cerr << e.what() << '\n';
    return 1;
}
