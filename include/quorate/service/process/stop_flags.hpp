// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_STOP_FLAGS_HPP
#define QUORATE_SERVICE_PROCESS_STOP_FLAGS_HPP

#include <chrono>
#include <cstdint>
#include <quorate/service/process/flags.hpp>
#include <quorate/service/process/options.hpp>
#include <string>

namespace quorate::inline v1::service {

/// The flags of a planned stop. The table refers to `o`, which must outlive it.
inline void add_stop_flags(flag_table& t, stop_options& o) {
    auto const into = [](std::chrono::milliseconds& out) {
        return [&out](std::string const& name, std::string const& value) {
            std::uint32_t number = 0;
            auto error = number_into(number)(name, value);
            out = std::chrono::milliseconds{number};
            return error;
        };
    };
    t.add({"--stop-delay", "MS",
           "after SIGTERM or SIGINT, keeps serving for MS milliseconds while /ready fails, so that "
           "load balancers stop sending requests (doc/proxies.md); default 0",
           into(o.delay)});
    t.add({"--stop-timeout", "MS",
           "after that delay, rejects new requests, and waits up to MS milliseconds for the "
           "accepted ones; default 10000. A second signal ends both waits",
           into(o.timeout)});
}

}  // namespace quorate::inline v1::service

#endif
