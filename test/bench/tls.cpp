// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What TLS between nodes costs: three nodes with a memory store, so that no disk hides it. Plain
// connections and TLS are measured in turn, several times over. The table has the medians, and the
// ratio of TLS to plain.
#include <cstdio>
#include <cstdlib>
#include <map>
#include <quorate/transports/tls.hpp>
#include <string>
#include <string_view>
#include <support/authority.hpp>
#include <vector>
#include "nodes.hpp"

namespace {

using namespace quorate_bench;

quorate::transports::tls_credentials credentials;

struct with_tls : in_memory {
    struct transport : quorate::transports::tls {
        struct options : quorate::transports::tls_options {
            options() { this->credentials = ::credentials; }
        };
    };
};

}  // namespace

int main(int argc, char** argv) {
    settings how{.widths = {1, 16, 256, 1024}};
    how.payload_bytes = argc < 2 ? 256 : std::strtoul(argv[1], nullptr, 10);
    int const rounds = argc < 3 ? 5 : std::atoi(argv[2]);
    tls_test::authority const authority;
    credentials = quorate::transports::tls_credentials{
        authority.make("all", "URI:quorate://any/1,URI:quorate://any/2,URI:quorate://any/3")};
    std::map<std::uint32_t, std::vector<point>> plain;
    std::map<std::uint32_t, std::vector<point>> tls;
    for (int i = 0; i < rounds; ++i) {
        for (auto const& p : processes<in_memory>(how)) plain[p.width].push_back(p);
        for (auto const& p : processes<with_tls>(how)) tls[p.width].push_back(p);
    }
    std::printf("%5s %11s %11s %6s %8s %8s %6s %8s %8s %6s\n", "W", "plain/s", "TLS/s", "ratio",
                "p50 us", "p50 us", "ratio", "CPU us", "CPU us", "ratio");
    for (auto const& [width, all] : plain) {
        auto const a = median(all);
        auto const b = median(tls[width]);
        std::printf("%5u %11.0f %11.0f %6.2f %8.1f %8.1f %6.2f %8.2f %8.2f %6.2f\n", width,
                    a.per_second, b.per_second, b.per_second / a.per_second, a.p50, b.p50,
                    b.p50 / a.p50, a.each.cpu, b.each.cpu, b.each.cpu / a.each.cpu);
    }
}
