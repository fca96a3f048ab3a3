// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_SERVER_CLOCK_HPP
#define QUORATE_EXAMPLE_KV_SERVER_CLOCK_HPP

#include <time.h>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/types.hpp>
#include <random>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "../host_facts.hpp"
#include "../service_layer.hpp"
#include "key_clock.hpp"
#include "operations.hpp"

namespace kv {

inline std::int64_t read_clock(::clockid_t which) {
    ::timespec t{};
    ::clock_gettime(which, &t);
    return std::int64_t{t.tv_sec} * 1000 + t.tv_nsec / 1'000'000;
}
/// Goes on while the machine is suspended, where there is such a clock.
inline std::int64_t steady_milliseconds() {
#ifdef CLOCK_BOOTTIME
    return read_clock(CLOCK_BOOTTIME);
#else
    return read_clock(CLOCK_MONOTONIC);
#endif
}
inline clock_reading read_clocks() { return {steady_milliseconds(), read_clock(CLOCK_REALTIME)}; }

/// A statement stands in the log as a command of a transaction that looks at something. To a server
/// that does not know this name it is a wrong command there, which changes nothing.
inline constexpr std::string_view clock_word = "CLUSTER.CLOCK";

inline log_command to_command(clock_statement const& s) {
    look words{{std::string{clock_word}}};
    for (auto const number :
         {static_cast<std::int64_t>(s.node), static_cast<std::int64_t>(s.run),
          static_cast<std::int64_t>(s.boot), s.read.steady, s.read.wall, s.keys, s.shift})
        words.words.push_back(std::to_string(number));
    return transaction{s.keys, 2, {}, {std::move(words)}};
}
/// False if these are other words.
inline bool read_statement(std::vector<std::string> const& words, clock_statement& s) {
    if (words.size() != 8 || words[0] != clock_word) return false;
    std::int64_t numbers[7];
    for (std::size_t i = 0; i < 7; ++i) {
        auto const number = parse_integer(words[i + 1]);
        if (!number) return false;
        numbers[i] = *number;
    }
    auto const id = [&](std::size_t i) { return static_cast<std::uint64_t>(numbers[i]); };
    s = {id(0), id(1), id(2), {numbers[3], numbers[4]}, numbers[5], numbers[6]};
    return true;
}

/// Whether it is a statement that says the time of the keys, and no question.
inline bool tells_time(std::vector<std::string> const& words) {
    clock_statement s;
    return read_statement(words, s) && s.keys != 0;
}

/// The key_clock of this server. The store tells it what it applies.
class server_clock {
public:
    explicit server_clock(quorate::node_id self)
        : estimate{self.value, std::random_device{}() + 1ULL, read_boot()} {}

    void note(std::int64_t keys) {
        has_news_ = true;
        estimate.note(keys, steady_milliseconds());
    }
    /// The state is frozen, to be saved. A statement behind that is an entry of the log, too, and
    /// may be the reason for the next save. So there is none if nothing else was applied since.
    void note_save() {
        if (has_news_) is_saved = true;
    }
    /// Gives what to reply to a statement, for `learn`. Empty if the time is not known, or if these
    /// are other words.
    std::string hear(std::vector<std::string> const& words) {
        clock_statement s;
        if (!read_statement(words, s)) return "";
        has_news_ = false;
        auto const here = read_clocks();
        estimate.hear(s, here);
        if (heard) heard();
        if (!estimate.is_known()) return "";
        return std::to_string(estimate.now(here.steady)) + "," + std::to_string(estimate.shift());
    }
    /// A statement of before a restart, its words as a list.
    void recall(std::string_view told) {
        auto const parts = split_list(told);
        hear(std::vector<std::string>{parts.begin(), parts.end()});
    }
    /// `reply`: that of the leader to the transaction with this server's statement.
    void learn(std::string_view reply) {
        if (!reply.starts_with(reply_begin) || !reply.ends_with("\r\n")) return;
        reply.remove_prefix(reply_begin.size());
        reply.remove_suffix(2);
        auto const parts = split_list(reply);
        auto const keys = parse_integer(parts[0]);
        auto const shift = parse_integer(parts.back());
        if (parts.size() == 2 && keys && shift) estimate.learn(*keys, *shift, read_clocks());
    }

    key_clock estimate;
    /// The time should be said again, behind a save. Any thread may ask.
    std::atomic<bool> is_saved{false};
    std::function<void()> heard{};  ///< is called while a command is applied, so it must not wait

private:
    static constexpr std::string_view reply_begin = "*1\r\n+";

    bool has_news_ = false;  // something else than a statement was applied since the last one
};

}  // namespace kv

#endif
