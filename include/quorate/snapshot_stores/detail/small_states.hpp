// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SNAPSHOT_STORES_DETAIL_SMALL_STATES_HPP
#define QUORATE_SNAPSHOT_STORES_DETAIL_SMALL_STATES_HPP

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <mutex>
#include <optional>
#include <quorate/snapshot_stores/memory.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1::snapshot_stores {

/// A snapshot in memory. It is immutable, and copies share its bytes.
using small_state = memory::source;

/// The snapshots that one node of a host has in memory. Its snapshot store adds and removes them,
/// and its log store picks the one for each cut. Any thread may call it, and no call does I/O.
class small_states : public boost::intrusive_ref_counter<small_states> {
public:
    using pointer = boost::intrusive_ptr<small_states>;

    /// Calls `f(memory&)` under the lock.
    template <class F>
    auto use(F f) {
        std::lock_guard const lock{guard_};
        return f(store_);
    }
    /// The oldest one for which `fits(log_id)` is true.
    template <class Condition>
    std::optional<small_state> oldest(Condition fits) {
        std::lock_guard const lock{guard_};
        small_state found;
        for (auto const& id : store_.list())
            if (fits(id.at) && !store_.pin(id, found)) return found;
        return std::nullopt;
    }

private:
    std::mutex guard_;
    memory store_;
};

}  // namespace quorate::inline v1::snapshot_stores

#endif
