// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/log_stores/memory.hpp>
#include <quorate/testing/log_store_suite.hpp>
#include <string>
#include <utility>

BOOST_AUTO_TEST_SUITE(testing_log_store_suite)

using namespace quorate;

namespace {

enum class wrong {
    nothing,
    forgets_truncations,
    takes_ballots_along,  // with a truncation
    takes_joined_along,
    keeps_the_first_joined,
    forgets_joined,  // in the next run but one
    always_staged,
    takes_any_node,
    counts_no_starts,
    forgets_configurations,
    gives_too_many,  // entries
    gives_none,      // if the first does not fit
    says_fails,      // behind the end
    loses_released,
    forgets_compactions,
    keeps_what_is_compacted,
    forgets_base_configurations,
    resets_ballots,
};

/// The store in memory, with one thing wrong at a time.
class flawed : public log_stores::memory {
    using base = log_stores::memory;

public:
    explicit flawed(wrong what) : what_{what} {}

    void save_ballot(ballot b) {
        if (what_ != wrong::takes_ballots_along) before_ = b;
        base::save_ballot(b);
    }
    void save_joined(log_index i) {
        if (what_ == wrong::keeps_the_first_joined && joined_) return;
        base::save_joined(joined_ = i);
        lives_with_ = 0;
    }
    void append(entry_run run) {
        last_ = run.last();
        base::append(std::move(run));
    }
    void compact_to(log_base b) {
        if (what_ == wrong::keeps_what_is_compacted) hidden_ = b.at.index;
        if (what_ != wrong::forgets_compactions) base::compact_to(std::move(b));
    }
    void reset_to(log_base b) {
        last_ = b.at.index;
        if (what_ == wrong::resets_ballots) base::save_ballot({b.at.term, {}});
        base::reset_to(std::move(b));
    }
    void truncate_after(log_index i) {
        if (what_ == wrong::forgets_truncations && i == log_index{}) return;
        base::truncate_after(i);
        if (what_ == wrong::takes_ballots_along) base::save_ballot(before_);
        if (what_ == wrong::takes_joined_along) base::save_joined(std::min(joined_, i));
        last_ = std::min(last_, i);
    }
    bool staged() const { return what_ == wrong::always_staged || base::staged(); }
    void release(log_index i) { released_ = i; }
    std::uint32_t load(log_index i, std::uint32_t entries_max, std::uint64_t bytes_max,
                       entry_runs& out) const {
        if (what_ == wrong::loses_released && i <= released_) return 0;
        if (hidden_ && i <= hidden_) {
            out.push_back(testing::make_run(1, i.value, 1, 20));
            return 1;
        }
        if (what_ == wrong::gives_none && bytes_max < 10) return 0;
        return base::load(i, what_ == wrong::gives_too_many ? entries_max + 1 : entries_max,
                          bytes_max, out);
    }
    failure read(log_index i, std::uint32_t entries_max, std::uint64_t bytes_max, entry_runs& out) {
        if (what_ == wrong::says_fails && i > last_) return {errc::store_io, "behind the end"};
        static_cast<void>(load(i, entries_max, bytes_max, out));
        return {};
    }
    std::pair<recovered_log, failure> open(open_request request) {
        if (what_ == wrong::takes_any_node && opened_) request.node = {3};
        auto result = base::open(request);
        opened_ = opened_ || !result.second;
        if (what_ == wrong::forgets_joined && ++lives_with_ > 1) result.first.joined = {};
        if (what_ == wrong::counts_no_starts) result.first.start = start_number{1};
        if (what_ == wrong::forgets_configurations) result.first.configurations.clear();
        if (what_ == wrong::forgets_base_configurations)
            std::erase_if(result.first.configurations,
                          [&](auto const& c) { return c.at.index <= result.first.base.index; });
        released_ = {};
        return result;
    }

private:
    wrong what_;
    ballot before_;
    log_index last_, released_, joined_, hidden_;
    int lives_with_ = 0;  // that may know joined_
    bool opened_ = false;
};

bool finds(wrong what, char const* expected) {
    auto const all = quorate::testing::log_store_suite([what] { return flawed{what}; });
    for (auto const& f : all) BOOST_TEST_MESSAGE(f);
    if (!expected) return all.empty();
    return std::ranges::count(all, std::string{"log store, in the test of "} + expected) != 0;
}

}  // namespace

// (rule: base-keeps-its-configuration)
BOOST_AUTO_TEST_CASE(each_flaw_is_found_and_named) {
    BOOST_TEST(finds(wrong::nothing, nullptr));
    BOOST_TEST(finds(wrong::forgets_truncations,
                     "terms and votes: truncate_after(0) must leave an empty log"));
    BOOST_TEST(finds(wrong::takes_ballots_along,
                     "terms and votes: a truncation must keep the saved term and vote"));
    BOOST_TEST(finds(wrong::takes_joined_along,
                     "save_joined: a truncation must not change the index passed to save_joined, "
                     "which open reports"));
    BOOST_TEST(
        finds(wrong::keeps_the_first_joined,
              "save_joined: open must report in `joined` the index last passed to save_joined"));
    BOOST_TEST(finds(wrong::forgets_joined,
                     "save_joined: the index passed to save_joined must survive every reopening"));
    BOOST_TEST(finds(
        wrong::always_staged,
        "its identity: staged() must report no unsynced changes after everything was synced"));
    BOOST_TEST(finds(wrong::takes_any_node,
                     "its identity: open: must fail with store_foreign on another node's store"));
    BOOST_TEST(finds(
        wrong::counts_no_starts,
        "its identity: each open must report a `start` (the count of opens) that is one higher"));
    BOOST_TEST(finds(wrong::forgets_configurations,
                     "appending and reading: open must report each configuration (membership) "
                     "entry of the log, with its bytes"));
    BOOST_TEST(
        finds(wrong::gives_too_many,
              "appending and reading: load and read must not return more entries than requested"));
    BOOST_TEST(finds(wrong::gives_none,
                     "appending and reading: at least one entry must be returned, even if it "
                     "exceeds the byte limit"));
    BOOST_TEST(finds(wrong::says_fails, "appending and reading: read: must succeed"));
    BOOST_TEST(finds(wrong::loses_released,
                     "appending during a sync: entries must still be readable after release(), "
                     "from memory or disk"));
    BOOST_TEST(finds(wrong::forgets_compactions,
                     "compaction: open must report as `base` the highest entry passed to "
                     "compact_to, and the later entries' terms"));
    BOOST_TEST(finds(wrong::keeps_what_is_compacted,
                     "compaction: load: must return no compacted entries"));
    BOOST_TEST(finds(wrong::forgets_base_configurations,
                     "compaction: open must report all membership configurations that were passed "
                     "to compact_to, followed by those still in the log"));
    BOOST_TEST(finds(wrong::resets_ballots,
                     "reset_to: a reset must keep the saved term and vote, and the index passed to "
                     "save_joined"));
}

BOOST_AUTO_TEST_SUITE_END()
