// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_SNAPSHOTS_LOG_RETENTION_HPP
#define QUORATE_DRIVER_SNAPSHOTS_LOG_RETENTION_HPP

#include <quorate/log_store.hpp>
#include <utility>

namespace quorate::inline v1::driver {

template <class Store>
bool is_volatile([[maybe_unused]] Store const& snapshots) {
    if constexpr (requires { bool{snapshots.is_volatile()}; }) return snapshots.is_volatile();
    else return requires { requires Store::is_volatile; };
}

/// What a node may do with a durable log whose snapshots a restart would lose
/// (rule: durable-logs-need-durable-snapshots). Pure.
class log_retention {
public:
    static constexpr char const* warning =
        "snapshots are kept in memory, where a restart would lose them, so this node compacts no "
        "log, and cannot import data or catch up from a snapshot; set "
        "node_options::snapshots.directory, or declare static constexpr bool is_volatile = true in "
        "a log store that does not outlive its node";

    log_retention() = default;
    template <class Log, class Snapshots>
    static log_retention of(Snapshots const& snapshots, bool has_database) {
        log_retention r;
        r.keeps_log_ = !log_stores::volatile_log<Log> && driver::is_volatile(snapshots);
        r.has_database_ = has_database;
        return r;
    }

    bool keeps_log() const { return keeps_log_; }
    /// Whether a received or imported snapshot may become the log's beginning. A database stores
    /// that state itself.
    bool may_replace_log() const { return !keeps_log_ || has_database_; }
    /// Call it when the log would be compacted or replaced. True once if it is kept instead.
    bool take_warning() { return keeps_log_ && !std::exchange(has_warned_, true); }

private:
    bool keeps_log_ = false;
    bool has_database_ = false;
    bool has_warned_ = false;
};

}  // namespace quorate::inline v1::driver

#endif
