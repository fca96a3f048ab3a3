// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_WRITE_BACKLOG_HPP
#define QUORATE_HOSTING_WRITE_BACKLOG_HPP

#include <cstdint>

namespace quorate::inline v1::hosting {

/// Bounds the pending writes of all groups of a host together (rule: host-bounds-pending-writes).
/// Without it, callers of groups that are awake could fill the links faster than they are read.
class write_backlog {
public:
    /// A group counts with at most this many writes. More of them share batches and cost little,
    /// and a few hot groups must not use up the bound.
    static constexpr std::uint32_t counted_max = 64;

    explicit write_backlog(std::uint32_t pending_max) : pending_max_{pending_max} {}

    /// A group's number of pending writes has changed.
    void on_change(std::uint32_t before, std::uint32_t now) {
        total_ = total_ - counted(before) + counted(now);
    }
    bool is_full() const { return pending_max_ <= total_; }
    /// Whether a group with so many pending writes may take more. One without any always may.
    bool admits(std::uint32_t pending) const { return pending == 0 || !is_full(); }

private:
    static std::uint32_t counted(std::uint32_t n) { return n < counted_max ? n : counted_max; }

    std::uint32_t pending_max_;
    std::uint64_t total_ = 0;
};

}  // namespace quorate::inline v1::hosting

#endif
