// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/log_stores/memory.hpp>
#include <quorate/testing/log_store_suite.hpp>
#include <string>
#include <utility>
#include <vector>
#include "findings.hpp"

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

namespace {

enum class defect : std::uint8_t {
    none,
    hides_staged_ballot,
    hides_staged_joined,
    hides_staged_truncation,
    hides_staged_reset,
    one_ballot_per_term,
    keeps_old_vote,
    drops_ballot_during_sync,
    end_sync_restores_tail,
    narrows_terms,
    limits_entry_size,
    miscounts_load,
    load_ignores_bytes,
    releases_unsynced,
    reuses_read_buffer,
    garbles_configuration,
    keeps_truncated_configuration,
    reset_keeps_tail,
    reset_loses_cluster,
    commit_is_staged,
    invents_commit,
    hides_repair,
    repair_loses_vote,
    maintains_for_ever,
    quota_never_falls,
    loses_overlapped_write,
};

/// Has the optional members, and defects that show only in some orders of calls.
class refined : public log_stores::memory {
public:
    using submitter = refined;
    using overlapper = refined;

    explicit refined(defect what) : what_{what} {}

    void save_ballot(ballot b) {
        is_staged_ |= !is(defect::hides_staged_ballot);
        if (is(defect::one_ballot_per_term) && b.term == contents().ballot.term) return;
        if (is(defect::drops_ballot_during_sync) && is_syncing_) return;
        if (is(defect::keeps_old_vote) && !b.voted_for.id)
            b.voted_for = contents().ballot.voted_for;
        if (is(defect::narrows_terms)) b.term.value &= 0xFFFF'FFFFU;
        memory::save_ballot(b);
    }
    void save_joined(log_index i) {
        is_staged_ |= !is(defect::hides_staged_joined);
        memory::save_joined(i);
    }
    void append(entry_run run) {
        is_staged_ = true;
        appended_bytes_ += run.bytes.size();
        memory::append(std::move(run));
    }
    void truncate_after(log_index i) {
        is_staged_ |= !is(defect::hides_staged_truncation);
        for (auto const& c : outline().configurations)
            if (i < c.at.index) truncated_ = c;
        memory::truncate_after(i);
    }
    void compact_to(log_base b) {
        is_staged_ = true;
        memory::compact_to(std::move(b));
    }
    void reset_to(log_base b) {
        is_staged_ |= !is(defect::hides_staged_reset);
        if (is(defect::reset_loses_cluster)) memory::bind_cluster({});
        bool const is_inside = base().index < b.at.index && b.at.index < last();
        if (is(defect::reset_keeps_tail) && is_inside) memory::compact_to(std::move(b));
        else memory::reset_to(std::move(b));
    }
    void bind_cluster(cluster_id c) {
        is_staged_ = true;
        memory::bind_cluster(c);
    }
    void save_commit(log_index i) {
        is_staged_ |= is(defect::commit_is_staged);
        memory::save_commit(is(defect::invents_commit) ? last() : i);
    }

    bool staged() const { return is_staged_; }
    void begin_sync() {
        is_staged_ = false;
        is_syncing_ = true;
        taken_ = last();
    }
    void end_sync() {
        is_syncing_ = false;
        if (is(defect::end_sync_restores_tail) && last() < taken_)
            memory::append(testing::make_run(2, last().value + 1, 1, 20));
    }
    static bool submits() { return true; }
    static bool submit_sync(int) { return true; }
    bool submit_next_sync(int) { return has_overlapped_ = true; }
    static bool has_sync_ended() { return true; }
    static bool confirm_sync() { return true; }
    bool is_maintenance_due() const {
        return is(defect::maintains_for_ever) && last().value == 212;
    }
    static failure maintain() { return {}; }
    log_quota quota() const {
        return {is(defect::quota_never_falls) ? appended_bytes_ : bytes(), 1U << 20U};
    }

    void release(log_index i) { released_ = i; }
    std::uint32_t load(log_index i, std::uint32_t count, std::uint64_t size,
                       entry_runs& out) const {
        if (is_missing(i)) return 0;
        count = memory::load(i, count, is(defect::load_ignores_bytes) ? ~0U : size, out);
        return is(defect::miscounts_load) ? static_cast<std::uint32_t>(out.size()) : count;
    }
    failure read(log_index i, std::uint32_t count, std::uint64_t size, entry_runs& out) {
        if (is_missing(i) || memory::load(i, count, size, out) == 0) return {};
        if (is(defect::reuses_read_buffer) && out[0].bytes.size() == buffer_.size()) {
            std::ranges::copy(out[0].bytes.view(), buffer_data_);
            out[0].bytes = buffer_;
        }
        return {};
    }
    std::pair<recovered_log, failure> open(open_request const& request) {
        if (request.anew) {
            memory::reset_to(*request.anew);
            if (!is(defect::hides_repair)) memory::save_joined(in_repair);
            if (is(defect::repair_loses_vote)) memory::save_ballot({});
        }
        if (is(defect::loses_overlapped_write) && has_overlapped_)
            memory::truncate_after(last() - 1);
        auto result = memory::open(request);
        auto& found = result.first.configurations;
        if (is(defect::keeps_truncated_configuration) && truncated_) found.push_back(*truncated_);
        for (auto& c : found)
            if (is(defect::garbles_configuration) && base().index < c.at.index)
                c.payload = shared_bytes::copy_of(std::vector<std::byte>(c.payload.size()));
        return result;
    }

private:
    bool is(defect what) const { return what_ == what; }
    bool is_missing(log_index i) const {
        if (is(defect::limits_entry_size)) return (last() - base().index) << 16U < bytes();
        return is(defect::releases_unsynced) && taken_ < i && i <= released_;
    }

    defect what_;
    bool is_staged_ = false;
    bool is_syncing_ = false;
    bool has_overlapped_ = false;
    log_index taken_;
    log_index released_;
    std::uint64_t appended_bytes_ = 0;
    std::optional<stored_configuration> truncated_;
    shared_bytes buffer_ = shared_bytes::allocate(entry_header_size + 20);
    std::byte* buffer_data_ = buffer_.mutable_data();
};

std::vector<std::string> findings_of(defect what) {
    return testing::log_store_suite([what] { return refined{what}; });
}

}  // namespace

BOOST_AUTO_TEST_CASE(defects_of_optional_members_and_rare_orders_are_found) {
    for (auto const& finding : findings_of(defect::none)) BOOST_ERROR(finding);
    quorate_test::expect_finding(findings_of(defect::hides_staged_ballot), "after save_ballot");
    quorate_test::expect_finding(findings_of(defect::hides_staged_joined), "after save_joined");
    quorate_test::expect_finding(findings_of(defect::hides_staged_truncation),
                                 "after truncate_after");
    quorate_test::expect_finding(findings_of(defect::hides_staged_reset), "after reset_to");
    quorate_test::expect_finding(findings_of(defect::one_ballot_per_term),
                                 "a later vote in that term");
    quorate_test::expect_finding(findings_of(defect::keeps_old_vote), "a term without a vote");
    quorate_test::expect_finding(findings_of(defect::drops_ballot_during_sync),
                                 "must also work during a sync");
    quorate_test::expect_finding(findings_of(defect::end_sync_restores_tail),
                                 "must not undo a truncation");
    quorate_test::expect_finding(findings_of(defect::narrows_terms), "with 64 bits");
    quorate_test::expect_finding(findings_of(defect::limits_entry_size), "more than 64 KiB");
    quorate_test::expect_finding(findings_of(defect::miscounts_load), "the number of entries");
    quorate_test::expect_finding(findings_of(defect::load_ignores_bytes),
                                 "must not exceed bytes_max");
    quorate_test::expect_finding(findings_of(defect::releases_unsynced), "release: must keep");
    quorate_test::expect_finding(findings_of(defect::reuses_read_buffer),
                                 "must not change the bytes");
    quorate_test::expect_finding(findings_of(defect::garbles_configuration), "with its bytes");
    quorate_test::expect_finding(findings_of(defect::keeps_truncated_configuration),
                                 "a truncated configuration");
    quorate_test::expect_finding(findings_of(defect::reset_keeps_tail), "entries after its base");
    quorate_test::expect_finding(findings_of(defect::reset_loses_cluster),
                                 "must keep the cluster ID");
    quorate_test::expect_finding(findings_of(defect::commit_is_staged), "save_commit: must not");
    quorate_test::expect_finding(findings_of(defect::invents_commit), "`commit` must not exceed");
    quorate_test::expect_finding(findings_of(defect::hides_repair), "in_repair");
    quorate_test::expect_finding(findings_of(defect::repair_loses_vote), "`anew` must keep");
    quorate_test::expect_finding(findings_of(defect::maintains_for_ever), "must come to an end");
    quorate_test::expect_finding(findings_of(defect::quota_never_falls), "quota:");
    quorate_test::expect_finding(findings_of(defect::loses_overlapped_write), "submit_next_sync:");
}

BOOST_AUTO_TEST_SUITE_END()
