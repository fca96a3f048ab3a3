// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
//
// A program that uses every option of serve_groups, for served.py and threads.py.
#include <cstdint>
#include <cstdlib>
#include <iostream>
#include <optional>
#include <quorate/serve_groups_tls.hpp>
#include <variant>

struct tally {
    struct add {};
    using command = std::variant<add>;

    std::uint64_t apply(add /*command*/) { return sum += step; }
    void save(quorate::writer& out) const { out.u64(sum); }
    void load(quorate::reader& in) { sum = in.u64(); }

    std::uint64_t step;
    std::uint64_t sum = 0;
};

int main(int argc, char** argv) {
    std::uint32_t step = 1;
    auto const make = [&](quorate::replica_info const& replica) -> std::optional<tally> {
        if (replica.group.value == 13) return std::nullopt;
        return tally{step * replica.group.value};
    };
    quorate::serve_groups_options<tally, quorate::with_tls> options{
        .name = "tally",
        .summary = "counts",
        .flags = {{"--step", "N", "what a command adds", quorate::service::number_into(step)}},
        .defaults = {"--step=5"},
        .configure = [](auto&, quorate::catalog_options& catalog, auto&) { catalog.zone = "here"; },
        .use_host = [](auto& host,
                       auto&) { std::cout << "got host " << host.status().id.value << std::endl; },
        .version = "1.4.2"};
    if (std::getenv("WITHOUT_USE_HOST")) options.use_host = nullptr;
    return quorate::serve_groups<tally, quorate::with_tls>(argc, argv, options, make);
}
