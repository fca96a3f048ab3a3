// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_KEY_VIEW_HPP
#define QUORATE_EXAMPLE_KV_KEY_VIEW_HPP

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "keyspace.hpp"

namespace kv {

/// The keys that a client watches for its next transaction. WATCH adds them when it runs. If the
/// client has said UNWATCH by then, nobody needs the list any more.
using watch_list = std::shared_ptr<std::vector<watched_key>>;

/// The keys as one reader sees them, by whose server it is `now`.
///
/// The state has the time of the last command, so a key may have ended by the one and not by the
/// other. Then the reader came too early for an answer: first, a command has to bring its time to
/// the state. If it went by its own time, another reader could see the key again.
class key_view {
public:
    /// `shift`: by how much the time of the keys is ahead of the wall-clock time (key_clock.hpp).
    key_view(keyspace const& keys, std::int64_t now, std::int64_t shift = 0)
        : keys_{keys}, now_{std::max(now, keys.now().time)}, shift_{shift} {}

    std::int64_t now() const { return now_; }
    /// When a key with this deadline ends, in Unix time.
    std::int64_t wall_time(std::int64_t deadline) const { return deadline - shift_; }
    /// Its value is null if there is no such key.
    record find(std::string_view key) {
        auto r = keys_.find(key);
        notice(r);
        return r;
    }
    std::size_t size() const { return keys_.size(); }
    /// As keyspace::visit_from, with visit(key, is_there): millions may end at once, and to pass
    /// them takes time, too.
    template <class Visit>
    void visit_from(std::uint32_t hash, Visit visit) {
        keys_.visit_from(hash, [&](std::string_view key, record const& r) {
            bool const is_there = !keys_.has_ended(r);
            if (is_there) notice(r);
            steps_left -= 16;
            take_bytes(key.size());
            return visit(key, is_there);
        });
    }
    /// What a reader copies takes time.
    void take_bytes(std::size_t bytes) { steps_left -= static_cast<std::int64_t>(bytes / 64); }
    bool came_too_early() const { return too_early_; }

    void watch(std::string_view key) {
        watched.push_back({std::string{key}, bool{find(key).value}, keys_.now().revision});
    }
    std::vector<watched_key> watched;

    /// How much a read may still look at: all others wait for it. That is about 20 ms.
    static constexpr std::int64_t steps_max = 2'000'000;
    std::int64_t steps_left = steps_max;

private:
    void notice(record const& r) {
        too_early_ = too_early_ || (r.deadline != 0 && r.deadline <= now_);
    }

    keyspace const& keys_;
    std::int64_t now_;
    std::int64_t shift_;
    bool too_early_ = false;
};

}  // namespace kv

#endif
