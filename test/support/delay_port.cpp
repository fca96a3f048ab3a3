// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The distance between the sites of example/demo: passes what arrives at one port of 127.0.0.1 to
// another after a delay. `kv_client delay` does the same, but takes much longer to build.
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <exception>
#include <programs/kv_client/delaying_relay.hpp>
#include <stdexcept>
#include <string>
#include <system_error>

int main(int argc, char** argv) try {
    if (argc != 4) throw std::invalid_argument{"expected PORT TARGET_PORT MILLISECONDS"};
    kv_client::delaying_relay const relay{
        .port = static_cast<std::uint16_t>(std::stoi(argv[1])),
        .target_port = static_cast<std::uint16_t>(std::stoi(argv[2])),
        .delay = std::chrono::milliseconds{std::stoi(argv[3])}};
    throw std::system_error{relay.run()};
} catch (std::exception const& e) {
    std::fprintf(stderr, "delay_port: %s\n", e.what());
    return 1;
}
