// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CLOCK_WATCH_HPP
#define QUORATE_EXAMPLE_KV_CLOCK_WATCH_HPP

#include <cstdint>
#include <cstdlib>
#include <string>

namespace kv {

/// Sees that this machine's clock is wrong. Keys end on time all the same
/// (example/programs/kv/README.md#expiration), but certificates, logs and other programs go by that
/// clock.
class clock_watch {
public:
    /// What to tell the operator; mostly nothing. Both times are in milliseconds of Unix time;
    /// `agreed` is that on which the servers agree.
    std::string look(std::int64_t here, std::int64_t agreed) {
        auto const ahead = here - agreed;
        // Told once, until the clock is right again or wrong by another number.
        if (std::abs(ahead - told_) < differs_max) return "";
        told_ = std::abs(ahead) < differs_max ? 0 : ahead;
        if (told_ == 0) return "this host's clock agrees with the cluster's time again";
        return "this host's clock is " + std::to_string(std::abs(ahead) / 1000) + " s " +
               (ahead < 0 ? "behind" : "ahead of") +
               " the cluster's time. Keys still expire on time, but synchronize the clock, for "
               "example with NTP";
    }

private:
    static constexpr std::int64_t differs_max = 3'000;
    std::int64_t told_ = 0;
};

}  // namespace kv

#endif
