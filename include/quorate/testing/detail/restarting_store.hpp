// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_DETAIL_RESTARTING_STORE_HPP
#define QUORATE_TESTING_DETAIL_RESTARTING_STORE_HPP

#include <cstdint>
#include <memory>
#include <quorate/log_store.hpp>
#include <utility>

namespace quorate::inline v1::testing {

/// The stores of a `World` of `log_store_restart_suite`, as one log store. Its `close` is a crash,
/// and each `open` makes a new store, so the scenarios see only what was really stored.
template <class World>
class restarting_store {
public:
    static constexpr bool blocking = true;

    explicit restarting_store(World& world) : world_{world} {}

    std::pair<recovered_log, failure> open(open_request const& request) {
        run_.reset();
        run_ = std::make_unique<run>(world_);
        return store().open(request);
    }
    void close() {
        run_.reset();
        world_.crash();
    }

    void save_ballot(ballot b) { store().save_ballot(b); }
    void save_joined(log_index i) { store().save_joined(i); }
    void append(entry_run entries) { store().append(std::move(entries)); }
    void truncate_after(log_index i) { store().truncate_after(i); }
    void compact_to(log_base base) { store().compact_to(std::move(base)); }
    void reset_to(log_base base) { store().reset_to(std::move(base)); }
    void bind_cluster(cluster_id c) { store().bind_cluster(c); }
    bool staged() { return store().staged(); }
    void begin_sync() { store().begin_sync(); }
    failure sync() { return store().sync(); }
    void end_sync() { store().end_sync(); }
    std::uint32_t load(log_index i, std::uint32_t count, std::uint64_t bytes, entry_runs& out) {
        return store().load(i, count, bytes, out);
    }
    failure read(log_index i, std::uint32_t count, std::uint64_t bytes, entry_runs& out) {
        return store().read(i, count, bytes, out);
    }
    void release(log_index i) { store().release(i); }

private:
    /// Holds a store that cannot be moved, or a reference.
    struct run {
        explicit run(World& world) : store(world.store()) {}
        decltype(std::declval<World&>().store()) store;
    };
    auto& store() { return run_->store; }

    World& world_;
    std::unique_ptr<run> run_;
};

}  // namespace quorate::inline v1::testing

#endif
