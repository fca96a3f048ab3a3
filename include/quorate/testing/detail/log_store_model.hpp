// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_DETAIL_LOG_STORE_MODEL_HPP
#define QUORATE_TESTING_DETAIL_LOG_STORE_MODEL_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/log_store.hpp>
#include <quorate/testing/detail/log_facts.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::testing {

/// The scenario that mixes all calls, in an order that is arbitrary but the same in each run. After
/// each call it compares the store with a `log_facts`. `Probe` is a `log_store_probe`.
template <class Probe>
class log_store_model {
public:
    explicit log_store_model(Probe& probe) : probe_{probe} {}

    void run() {
        static_cast<void>(probe_.open());
        for (int step = 1; step <= 600; ++step) {
            make_call();
            check_entries();
            if (step % 60 == 0) reopen();
        }
        for (auto const& run : returned_)
            require(check_run(run.first, run.count, run.bytes).has_value(),
                    "load and read: later calls must not change the bytes that they returned");
    }

private:
    std::uint64_t draw(std::uint64_t below) { return codecs::splitmix64(seed_) % below; }
    log_index draw(log_index first, log_index last) { return first + draw(last - first + 1); }
    auto& store() { return probe_.store(); }

    void make_call() {
        switch (draw(12)) {
            case 0: return truncate();
            case 1: return compact();
            case 2: return draw(3) == 0 ? reset() : save_facts();
            case 3: return release();
            case 4:
            case 5:
            case 6:
            case 7: return is_syncing_ ? end_sync() : begin_sync();
            default: return log_.entries.size() < 12 ? append() : compact();
        }
    }
    void append() {
        std::vector<entry_run> entries;
        auto const first = next(log_.last());
        for (auto left = 1 + draw(3); left != 0; --left) {
            if (draw(4) == 0) ++term_;
            auto const kind = draw(6) == 0 ? entry_kind::configuration : entry_kind::command;
            entries.push_back(make_run(term_, (first + entries.size()).value, 1,
                                       static_cast<std::size_t>(1 + draw(40)), kind));
        }
        auto const run = join_runs(entries);
        note(codecs::concat({"append(", first.value, " to ", run.last().value, ")"}));
        log_.append(run);
        store().append(run);
    }
    /// Applied entries are committed, so they stay.
    void truncate() {
        auto const kept = std::max(log_.base.index, applied_);
        if (kept == log_.last()) return;
        auto const at = draw(kept, log_.last() - 1);
        note(codecs::concat({"truncate_after(", at.value, ")"}));
        ++term_;
        durable_ = std::min(durable_, at);
        taken_ = std::min(taken_, at);
        log_.truncate_after(at);
        store().truncate_after(at);
    }
    void compact() {
        auto const first = std::max(next(log_.base.index), log_index{2});
        if (durable_ < first) return;
        auto const base = make_base(log_.id_at(draw(first, durable_)));
        note(codecs::concat({"compact_to(", base.at.index.value, ")"}));
        log_.compact_to(base);
        store().compact_to(base);
    }
    /// A snapshot of another term may replace entries before the end of the log, too.
    void reset() {
        auto const first = std::max(log_.base.index, applied_) + 2;
        auto const base = make_base({{++term_}, draw(first, log_.last() + 5)});
        note(codecs::concat({"reset_to(", base.at.index.value, ")"}));
        durable_ = taken_ = {};
        log_.reset_to(base);
        store().reset_to(base);
    }
    void save_facts() {
        auto const which = draw(3);
        note(which == 0 ? "save_ballot" : which == 1 ? "save_joined" : "bind_cluster");
        if (which == 0) store().save_ballot(log_.ballot = {{++term_}, {{2}, {2, 1 + draw(9)}}});
        else if (which == 1) store().save_joined(log_.joined = log_.last());
        else store().bind_cluster(log_.cluster = {5, 1 + draw(9)});
    }
    void release() {
        applied_ = draw(std::max(log_.base.index, applied_), log_.last());
        note(codecs::concat({"release(", applied_.value, ")"}));
        store().release(applied_);
    }
    void begin_sync() {
        note("begin_sync");
        is_syncing_ = true;
        taken_ = log_.last();
        store().begin_sync();
    }
    void end_sync() {
        note("sync, end_sync");
        is_syncing_ = false;
        durable_ = taken_;
        probe_.finish_sync();
    }
    void reopen() {
        if (is_syncing_) end_sync();
        begin_sync();
        end_sync();
        note("close, open");
        auto const opened = probe_.reopen();
        failure error;
        auto const found = testing::facts_of(store(), opened, error);
        require(!error, "open: " + error.text);
        require(found == log_,
                codecs::concat({"open must report all that was synced, but differs in ",
                                first_difference(found, log_)}));
    }

    /// A read never runs beside a sync, and may go on into entries that are being replaced.
    void check_entries() {
        for (auto i = next(log_.base.index); i <= log_.last(); i = next(i)) {
            entry_runs runs;
            if (store().load(i, 3, 1000, runs) != 0)
                require(matches(runs, i, {~std::uint64_t{0}}),
                        "load: must return the entries that were appended last, and none that "
                        "truncate_after or reset_to removed");
            else require(i <= durable_, "load: must return every entry that is not durable yet");
            if (is_syncing_ || durable_ < i) continue;
            runs.clear();
            require(!store().read(i, 3, 1000, runs) && matches(runs, i, durable_),
                    "read: must return every durable entry; sync must carry out the calls that "
                    "begin_sync took, each once and in their order, and no others");
        }
        entry_runs runs;
        require(store().load(next(log_.last()), 3, 1000, runs) == 0,
                "load: must return nothing after the last entry");
    }
    /// Whether the runs begin at `first`, and equal the log as far as they lie within `checked`.
    bool matches(entry_runs const& runs, log_index first, log_index checked) {
        auto at = first;
        bool is_equal = true;
        for (auto const& run : runs) {
            if (run.first != at || !check_run(at, run.count, run.bytes)) return false;
            for_each_entry(run, [&](entry_view const& e) {
                std::pair const entry{e.header.term.value, e.header.crc};
                if (at <= checked)
                    is_equal = is_equal && at <= log_.last() &&
                               log_.entries[at - log_.base.index - 1] == entry;
                at = next(at);
            });
            if (first == log_.last()) returned_.push_back(run);
        }
        return is_equal && at != first;
    }

    void note(std::string call) { calls_.push_back(std::move(call)); }
    void require(bool good, std::string what) {
        if (good) return;
        what += "; the last calls were";
        auto const shown = std::min<std::size_t>(calls_.size(), 10);
        for (auto i = calls_.size() - shown; i != calls_.size(); ++i)
            what += (i + shown == calls_.size() ? " " : ", ") + calls_[i];
        probe_.require(false, what);
    }

    Probe& probe_;
    std::uint64_t seed_ = 1;
    std::uint64_t term_ = 1;
    log_facts log_;      ///< with all that is staged
    log_index durable_;  ///< the entries up to here are synced, and have not been replaced
    log_index taken_;    ///< likewise once the sync in flight has ended
    log_index applied_;
    bool is_syncing_ = false;
    std::vector<std::string> calls_;
    std::vector<entry_run> returned_;
};

}  // namespace quorate::inline v1::testing

#endif
