// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_OBSERVED_STORE_HPP
#define QUORATE_SIM_DETAIL_OBSERVED_STORE_HPP

#include <cstdint>
#include <optional>
#include <quorate/log_store.hpp>
#include <quorate/sim/detail/disk.hpp>
#include <quorate/sim/detail/oracles.hpp>
#include <quorate/sim/detail/world.hpp>
#include <quorate/space.hpp>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace quorate::inline v1::sim {

/// A log store under observation: the production store, and oracles that are told what the store
/// is asked for and what it has made durable. `Entries` reads payloads: `number_of(bytes_view)`
/// names a command, `rule_of(bytes_view)` gives the rule of a configuration.
template <class Store, class Entries>
class observed_store {
public:
    struct options {
        typename Store::options inner;
        witness* oracle = nullptr;
        process* owner = nullptr;
        bool submits = false;     ///< syncs may be submitted, if `Store` is a log_submitter
        std::string directory{};  ///< for the node's records of types and restores; empty: none
    };
    /// Whether it is the store of a host's replica. The host's log then does the writing.
    static constexpr bool is_shared = log_stores::log_sharer<Store>;
    using submitter = std::conditional_t<is_shared, void, observed_store>;
    using overlapper = std::conditional_t<log_stores::log_overlapper<Store>, observed_store, void>;
    using sharer = std::conditional_t<is_shared, observed_store, void>;
    static constexpr bool blocking = Store::blocking;

    explicit observed_store(options const& o)
        : inner_{o.inner}, oracle_{o.oracle}, owner_{o.owner}, submits_{o.submits} {}

    std::pair<recovered_log, failure> open(open_request const& request) {
        auto result = inner_.open(request);
        // What a dead process reads is seen by nobody.
        if (!result.second && owner_->is_observed()) {
            auto const& found = result.first;
            if (found.joined == in_repair) oracle_->on_loss(owner_->node, found, read_log(found));
            oracle_->on_open(owner_->node, result.first);
            compare_entries(result.first, oracle_->at(owner_->node).durable().log);
        }
        return result;
    }
    /// Opens the store only to see whether it gives back what it should; no node goes on with it.
    /// Gives what it found if that is so.
    std::optional<recovered_log> inspect(open_request const& request) {
        auto [found, bad] = inner_.open(request);
        if (bad) {
            fail("recovery: its log store would not open after a power loss: " + bad.text);
            return std::nullopt;
        }
        auto const state = oracle_->on_inspect(owner_->node, found);
        if (!state) return std::nullopt;
        compare_entries(found, state->log);
        return std::move(found);
    }
    void close() { inner_.close(); }

    void save_ballot(ballot b) {
        stage({.what = shadow::operation::kind::ballot, .ballot = b});
        inner_.save_ballot(b);
    }
    void save_joined(log_index i) {
        stage({.what = shadow::operation::kind::joined, .at = i});
        inner_.save_joined(i);
    }
    void append(entry_run run) {
        if (owner_->is_foreign) return inner_.append(std::move(run));
        shadow::operation op{.what = shadow::operation::kind::append};
        op.entries.reserve(run.count);
        for_each_entry(run, [&](entry_view const& e) { op.entries.push_back(stamp_of(e)); });
        stage(std::move(op));
        inner_.append(std::move(run));
    }
    void truncate_after(log_index last) {
        stage({.what = shadow::operation::kind::truncate, .at = last});
        inner_.truncate_after(last);
    }
    void compact_to(log_base base) {
        stage({.what = shadow::operation::kind::compact, .at = base.at.index});
        inner_.compact_to(std::move(base));
    }
    void reset_to(log_base base) {
        if (owner_->is_foreign) return inner_.reset_to(std::move(base));
        if (base.at.index == log_index{1} && owner_->is_observed())
            oracle_->on_first_snapshot(
                owner_->node,
                {.term = base.at.term,
                 .configuration = configuration_number(base.configurations.back().payload.view())});
        stage({.what = shadow::operation::kind::reset,
               .at = base.at.index,
               .entries = oracle_->committed_up_to(base.at.index)});
        inner_.reset_to(std::move(base));
    }
    void bind_cluster(cluster_id c) {
        stage({.what = shadow::operation::kind::bind, .cluster = c});
        inner_.bind_cluster(c);
    }
    void save_commit([[maybe_unused]] log_index i) {
        if constexpr (log_stores::commit_keeper<Store>) inner_.save_commit(i);
    }

    bool staged() { return inner_.staged(); }
    void begin_sync() {
        if (owner_->is_observed()) oracle_->on_begin_sync(owner_->node);
        is_early_ = std::exchange(has_next_, false);
        inner_.begin_sync();
    }
    failure sync() {
        auto result = inner_.sync();
        if (!result) note_synced();
        return result;
    }
    template <class Handler>
        requires is_shared
    bool when_durable(Handler handler) {
        return inner_.when_durable(std::move(handler));
    }
    bool submits() {
        if constexpr (log_stores::log_submitter<Store>) return submits_ && inner_.submits();
        else return false;
    }
    bool submit_sync([[maybe_unused]] int signal) {
        if constexpr (log_stores::log_submitter<Store>) {
            auto const before = owner_->writes_submitted;
            if (!submits() || !inner_.submit_sync(signal)) return false;
            // A store that does not use files::direct_writer cannot reach the simulated signal.
            if (owner_->writes_submitted == before && !is_early_) owner_->signal.raise(signal);
            return true;
        } else {
            return false;
        }
    }
    bool submit_next_sync(int signal)
        requires log_stores::log_overlapper<Store>
    {
        auto const before = owner_->writes_submitted;
        if (!inner_.submit_next_sync(signal)) return false;
        if (owner_->writes_submitted == before) owner_->signal.raise(signal);
        if (owner_->is_observed()) oracle_->on_submit_next_sync(owner_->node);
        ++owner_->syncs_overlapped;
        return has_next_ = true;
    }
    bool has_sync_ended() const {
        if constexpr (requires { inner_.has_sync_ended(); }) return inner_.has_sync_ended();
        else return owner_->writes_in_flight == 0;
    }
    bool confirm_sync() {
        if (is_writing())
            fail("O21: calls confirm_sync, which would block, while its direct write is in flight");
        if constexpr (log_stores::log_submitter<Store>)
            if (inner_.confirm_sync()) {
                note_synced();
                return true;
            }
        return false;
    }
    void end_sync() { inner_.end_sync(); }
    bool is_maintenance_due()
        requires log_stores::log_maintainer<Store>
    {
        return inner_.is_maintenance_due();
    }
    failure maintain()
        requires log_stores::log_maintainer<Store>
    {
        return inner_.maintain();
    }
    std::optional<disk_space> free_space()
        requires(!is_shared)
    {
        return owner_->disk ? owner_->disk->space() : std::nullopt;
    }

    std::uint32_t load(log_index i, std::uint32_t entries_max, std::uint64_t bytes_max,
                       entry_runs& out) {
        return inner_.load(i, entries_max, bytes_max, out);
    }
    failure read(log_index i, std::uint32_t entries_max, std::uint64_t bytes_max, entry_runs& out) {
        return inner_.read(i, entries_max, bytes_max, out);
    }
    void release(log_index i) { inner_.release(i); }
    log_quota quota() const
        requires is_shared
    {
        return inner_.quota();
    }
    void expect_snapshot(std::uint64_t bytes)
        requires is_shared
    {
        inner_.expect_snapshot(bytes);
    }
    void leave_copies(std::uint64_t bytes)
        requires is_shared
    {
        inner_.leave_copies(bytes);
    }
    auto& shared_space()
        requires is_shared
    {
        return inner_.shared_space();
    }

private:
    /// Whether the write of the current sync is in flight. That of the next one may be.
    bool is_writing() const {
        return !is_shared && owner_->is_observed() &&
               (has_next_ ? 1U : 0U) < owner_->writes_in_flight;
    }
    void fail(std::string const& what) { oracle_->fail_at(owner_->node, what); }
    void fail_entry(log_index i, char const* what) {
        fail("recovery: after a restart, entry " + std::to_string(i.value) + " of its log " + what);
    }
    void note_synced() {
        if (is_writing()) fail("O21: a sync has succeeded while its direct write is in flight");
        if (owner_->is_observed()) oracle_->on_synced(owner_->node);
    }
    stamp stamp_of(entry_view const& e) {
        stamp s{e.header.term, e.header.crc, 0, 0, e.header.encoded_size()};
        if (e.header.kind == entry_kind::command)
            s.command = oracle_->has_ledger ? Entries::number_of(e.payload) : e.header.index.value;
        if (e.header.kind != entry_kind::configuration)
            return oracle_->kept_of(owner_->node, e.header.index, s);
        s.configuration = configuration_number(e.payload);
        return s;
    }
    std::size_t configuration_number(bytes_view payload) {
        auto const number =
            oracle_->configurations().number_of(payload, &Entries::configuration_of);
        if (number == 0) fail("codec: the configuration in its log cannot be decoded");
        return number;
    }
    void stage(shadow::operation op) {
        if (owner_->is_observed()) oracle_->on_stage(owner_->node, std::move(op));
    }
    /// Those before the base were committed.
    std::vector<stamp> read_log(recovered_log const& found) {
        auto log = oracle_->committed_up_to(found.base.index);
        entry_runs runs;
        while (log.size() < found.last.value) {
            runs.clear();
            if (inner_.read({log.size() + 1}, 1024, 1U << 20U, runs) || runs.empty()) break;
            for (auto const& run : runs)
                for_each_entry(run, [&](entry_view const& e) { log.push_back(stamp_of(e)); });
        }
        return log;
    }
    /// Compares the bytes of the entries, after terms and bounds were found to agree.
    void compare_entries(recovered_log const& found, std::vector<stamp> const& log) {
        entry_runs runs;
        for (auto i = next(found.base.index); i <= found.last && i.value <= log.size();) {
            runs.clear();
            if (inner_.read(i, 1024, 1U << 20U, runs) || runs.empty()) {
                if (owner_->is_observed()) fail_entry(i, "cannot be read");
                return;
            }
            for (auto const& run : runs) {
                if (!check_run(i, run.count, run.bytes)) return fail_entry(i, "is damaged");
                for_each_entry(run, [&](entry_view const& e) {
                    if (!(stamp_of(e) == log[e.header.index.value - 1]))
                        fail_entry(i, "differs from what was written");
                    i = next(e.header.index);
                });
            }
        }
    }

    Store inner_;
    witness* oracle_;
    process* owner_;
    bool submits_;
    bool has_next_ = false;  ///< the next sync was submitted early
    bool is_early_ = false;  ///< the current one was
};

}  // namespace quorate::inline v1::sim

#endif
