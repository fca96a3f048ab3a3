// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_MACHINE_WATCH_KEYS_HPP
#define QUORATE_SERVICE_MACHINE_WATCH_KEYS_HPP

#include <concepts>
#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

namespace quorate::inline v1 {

/// Collects the keys that a query reads or a command may change, so that a server evaluates only
/// the watches that a write can affect (doc/state_machines.md). A state machine may declare both of
/// these, as templates, for the whole variant or for some of its alternatives:
///
///     static void query_keys(Query const&, quorate::watch_keys&);
///     static void changed_keys(Command const&, quorate::watch_keys&);
///
/// An alternative without an overload has all keys, and so has one whose function throws. A watch
/// misses a change unless the command and the query share a key. The functions run on the port's
/// strand, also for commands that had no effect, and must not keep the reference. They never get a
/// quorate::with_time; a call of `on_deadline` counts as a change of all keys. So do an election,
/// a membership change, a loaded snapshot, and writes that arrive faster than they are examined.
///
/// A query that adds no key, or more than 16, depends on all keys. A command that adds none wakes
/// only such queries. Keys are not stored or sent, so a release can add or change them freely.
///
/// The queries of watches get about a tenth of the state machine's time. Beyond about 2,000 rounds
/// or 30,000 queries a second, counted over all groups of a host, the server pauses for up to 50 ms
/// between rounds. A query that keeps taking over 5 ms mostly delays its own watch.
class watch_keys {
public:
    watch_keys() = default;
    /// A function that took a copy would add its keys in vain.
    watch_keys(watch_keys const&) = delete;
    watch_keys& operator=(watch_keys const&) = delete;

    /// Adds a key. Only a hash is kept. A text and a number are different keys; integer types are
    /// not.
    void add(std::string_view key) { hashes_.push_back(std::hash<std::string_view>{}(key)); }
    template <std::integral Integer>
    void add(Integer key) {
        hashes_.push_back(static_cast<std::uint64_t>(key));
    }
    /// Adds all keys. Use it if the keys are unknown without the state.
    void add_all() { has_all_ = true; }

    bool has_all() const { return has_all_; }
    /// Returns the hashes of the keys. Equal keys have equal hashes within one process.
    std::vector<std::uint64_t> const& hashes() const { return hashes_; }

private:
    std::vector<std::uint64_t> hashes_;
    bool has_all_ = false;
};

}  // namespace quorate::inline v1

#endif
