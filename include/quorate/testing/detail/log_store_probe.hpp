// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_DETAIL_LOG_STORE_PROBE_HPP
#define QUORATE_TESTING_DETAIL_LOG_STORE_PROBE_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/log_store.hpp>
#include <quorate/testing/detail/finding_list.hpp>
#include <quorate/testing/detail/log_facts.hpp>
#include <quorate/testing/detail/scenario.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::testing {

/// Drives one fresh store as a node does, and notes what it does wrong.
template <log_store Store>
class log_store_probe {
public:
    using store_type = Store;

    log_store_probe(Store& store, std::string name, finding_list& findings)
        : store_{store}, name_{std::move(name)}, findings_{findings} {}

    void expect(bool good, std::string const& what) {
        if (!good) findings_.expect(false, "log store, in the test of " + name_ + ": " + what);
    }
    /// Like `expect`, for what the rest of the scenario depends on.
    void require(bool good, std::string const& what) {
        expect(good, what);
        if (!good) end_scenario();
    }
    recovered_log open(open_request const& request) {
        auto [r, f] = store_.open(request);
        require(!f, "open: must succeed, but failed: " + f.text);
        return std::move(r);
    }
    recovered_log open(open_mode mode = open_mode::create_if_missing) {
        return open({mode, {3}, {7, 8}});
    }
    recovered_log reopen() {
        store_.close();
        return open(open_mode::must_exist);
    }
    static entry_run run(term t, log_index first, std::uint32_t count, std::size_t payload,
                         entry_kind kind = entry_kind::command) {
        return make_run(t.value, first.value, count, payload, kind);
    }
    void append(term t, log_index first, std::uint32_t count, std::size_t payload = 20) {
        entry_runs runs;  // a store that has this entry already might end the process
        require(store_.load(first, 1, 1000, runs) == 0,
                "load: must return no entry that truncate_after or reset_to removed");
        store_.append(run(t, first, count, payload));
    }
    void sync() {
        store_.begin_sync();
        finish_sync();
    }
    void finish_sync() {
        auto const f = store_.sync();
        require(!f, "sync: must succeed, but failed: " + f.text);
        store_.end_sync();
        if constexpr (log_stores::log_maintainer<Store>) {
            for (int i = 0; i < 100'000 && store_.is_maintenance_due(); ++i)
                expect(!store_.maintain(), "maintain: must succeed");
            expect(!store_.is_maintenance_due(), "maintain: must come to an end");
        }
    }
    /// A node syncs a change only if the store reports it.
    void sync_after(std::string const& call) {
        expect(store_.staged(), "staged() must report unsynced changes after " + call);
        sync();
    }
    /// The entries from memory, or else from the disk; they are checked.
    std::vector<log_id> fetch(log_index first, log_index last, std::uint32_t entries_max,
                              std::uint64_t bytes_max) {
        std::vector<log_id> found;
        for (auto i = first; i <= last;) {
            entry_runs runs;
            auto const loaded = store_.load(i, entries_max, bytes_max, runs);
            if (loaded == 0) {
                expect(runs.empty(), "load: must add no entries when it returns 0");
                expect(!store_.read(i, entries_max, bytes_max, runs), "read: must succeed");
            }
            auto const got = take(i, runs, entries_max, found);
            expect(loaded == 0 || loaded == got,
                   "load: must return the number of entries it added");
            std::uint64_t bytes = 0;
            for (auto const& r : runs) bytes += r.bytes.size();
            expect(got <= 1 || bytes <= bytes_max,
                   "load and read must not exceed bytes_max, except with a single entry");
            if (got == 0) return found;
            i = i + got;
        }
        return found;
    }
    /// The entries from the disk alone.
    std::vector<log_id> read(log_index first, std::uint32_t entries_max, std::uint64_t bytes_max) {
        entry_runs runs;
        std::vector<log_id> found;
        expect(!store_.read(first, entries_max, bytes_max, runs), "read: must succeed");
        static_cast<void>(take(first, runs, entries_max, found));
        return found;
    }
    Store& store() { return store_; }

private:
    std::uint64_t take(log_index first, entry_runs const& runs, std::uint32_t entries_max,
                       std::vector<log_id>& out) {
        std::uint64_t count = 0;
        for (auto const& r : runs) {
            auto const whole = check_run(first + count, r.count, r.bytes);
            expect(
                whole.has_value() && r.first == first + count,
                "the entries that load and read return must be consecutive, complete and intact");
            if (!whole) return count;
            for_each_entry(r, [&](entry_view const& e) { out.push_back(e.header.id()); });
            count += r.count;
        }
        expect(count <= entries_max, "load and read must not return more entries than requested");
        return count;
    }

    Store& store_;
    std::string name_;
    finding_list& findings_;
};

}  // namespace quorate::inline v1::testing

#endif
