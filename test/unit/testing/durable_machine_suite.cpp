// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/testing/durable_machine_suite.hpp>
#include <span>
#include <string>
#include <vector>
#include "findings.hpp"

// The defects of machines with time are in time_stamps.cpp.
BOOST_AUTO_TEST_SUITE(testing_durable_machine_suite)

using namespace quorate;

namespace {

enum class defect : std::uint8_t {
    none,
    skips_empty_turns,
    narrows_index,
    keeps_first_term,
    forgets_payload,
    apply_commits,
    batch_commits,
    destructor_commits,
    open_forgets_cache,
    open_resets_sequence,
    highest_index_counts,
    newest_database_counts,
    fresh_has_position,
    fresh_lacks_initial_rows,
    fresh_has_records,
    load_overwrites_live,
    load_skips_rows,
    crashed_load_remains,
    freeze_sees_commits,
    record_commits,
    record_is_not_replaced,
    sync_keeps_loaded,
    does_not_sync,
};

using rows = std::vector<std::uint32_t>;
struct database {
    std::uint64_t sequence = 0;  ///< the database with the highest one counts
    machine_position at;
    std::uint64_t payload_bytes = 0;
    rows values{7};
    std::vector<std::byte> record;
};
struct folder {
    std::map<int, database> databases;
    std::map<int, database> synced;
    rows staged;  ///< by a load
    int last_name = 0;
    std::uint64_t last_sequence = 0;
};

/// Appends each command to a table, and returns the number of rows.
class table {
public:
    using command = std::uint32_t;
    using result = std::uint64_t;

    table(defect what, folder& disk) : what_{what}, disk_{&disk} {
        for (auto const& [name, found] : disk.databases)
            if (rank(name_, state_) <= rank(name, found)) {
                name_ = name;
                state_ = found;
            }
        if (!is(defect::open_forgets_cache)) count_ = state_.values.size();
        if (is(defect::open_resets_sequence)) disk.last_sequence = 0;
        if (is(defect::crashed_load_remains)) leftover_ = disk.staged;
    }
    table(table&&) = default;
    table& operator=(table&&) = default;
    ~table() {
        if (is(defect::destructor_commits) && !state_.values.empty() && state_.at.at.index)
            store_rows();
    }
    table fresh() const {
        table m{*this};
        m.name_ = ++disk_->last_name;
        m.state_ = {};
        m.count_ = 1;
        if (is(defect::fresh_has_position)) m.state_.at = state_.at;
        if (is(defect::fresh_lacks_initial_rows)) m.state_.values.clear();
        if (is(defect::fresh_has_records)) m.state_.record = state_.record;
        return m;
    }

    result apply(command c) {
        state_.values.push_back(c);
        if (is(defect::apply_commits)) store_rows();
        return ++count_;
    }
    void apply(std::span<command> commands, std::span<result> results) {
        for (std::size_t i = 0; i < commands.size(); ++i) results[i] = apply(commands[i]);
        if (is(defect::batch_commits)) store_rows();
    }
    void put_session_record(std::uint32_t, bytes_view value) {
        if (is(defect::record_is_not_replaced) && !state_.record.empty()) return;
        state_.record.assign(value.begin(), value.end());
        if (is(defect::record_commits)) stored().record = state_.record;
    }
    std::vector<std::byte> session_record(std::uint32_t) const { return state_.record; }

    void commit(machine_position to, std::uint64_t payload_bytes = 0) {
        if (is(defect::skips_empty_turns) && stored().values == state_.values) return;
        if (is(defect::narrows_index)) to.at.index.value &= 0xFFFF'FFFFU;
        if (is(defect::keeps_first_term) && state_.at.at.index) to.at.term = state_.at.at.term;
        if (!is(defect::forgets_payload)) state_.payload_bytes = payload_bytes;
        state_.at = to;
        state_.sequence = ++disk_->last_sequence;
        stored() = state_;
        disk_->staged.clear();
    }
    machine_position position() const { return state_.at; }
    std::uint64_t payload_bytes() const { return state_.payload_bytes; }
    std::uint64_t sync_commits() const {
        if (!is(defect::sync_keeps_loaded)) stored().sequence = ++disk_->last_sequence;
        if (!is(defect::does_not_sync)) disk_->synced = disk_->databases;
        return 0;
    }

    struct frozen {
        rows values;
        rows const* live;
        void save(writer& out) const { out(live ? *live : values); }
    };
    frozen freeze() const {
        return {state_.values, is(defect::freeze_sees_commits) ? &stored().values : nullptr};
    }
    void save(writer& out) const { out(state_.values); }
    void load(reader& in) {
        in(state_.values);
        state_.values.insert(state_.values.end(), leftover_.begin(), leftover_.end());
        if (is(defect::load_skips_rows)) state_.values.resize(1);
        if (is(defect::load_overwrites_live))
            for (auto& other : disk_->databases) other.second.values = state_.values;
        disk_->staged = state_.values;
        count_ = state_.values.size();
    }

private:
    table(table const&) = default;

    bool is(defect what) const { return what_ == what; }
    database& stored() const { return disk_->databases[name_]; }
    void store_rows() const { stored().values = state_.values; }
    std::uint64_t rank(int name, database const& found) const {
        if (is(defect::newest_database_counts)) return static_cast<std::uint64_t>(name);
        return is(defect::highest_index_counts) ? found.at.at.index.value : found.sequence;
    }

    defect what_;
    folder* disk_;
    int name_ = 0;
    database state_;
    rows leftover_;
    std::uint64_t count_ = 1;
};

struct place {
    defect what;
    folder disk{};
    folder copy{};

    table open() { return {what, disk}; }
    table image() { return {what, copy = disk}; }
    table synced_image() {
        copy.databases = disk.synced;
        return {what, copy};
    }
};

std::vector<std::string> findings_of(defect what) {
    return testing::durable_machine_suite(place{what}, rows{1, 2, 3, 4});
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_correct_machine_passes) {
    for (auto const& finding : findings_of(defect::none)) BOOST_ERROR(finding);
}

BOOST_AUTO_TEST_CASE(each_defect_is_found_and_named) {
    using quorate_test::expect_finding;
    expect_finding(findings_of(defect::skips_empty_turns), "even if no command");
    expect_finding(findings_of(defect::narrows_index), "even if no command");
    expect_finding(findings_of(defect::keeps_first_term), "its log position must survive");
    expect_finding(findings_of(defect::forgets_payload), "payload_bytes:");
    expect_finding(findings_of(defect::apply_commits), "apply: a crash before commit");
    expect_finding(findings_of(defect::batch_commits), "apply: a crash before commit");
    expect_finding(findings_of(defect::destructor_commits), "drop later commands");
    expect_finding(findings_of(defect::open_forgets_cache), "a reopened machine");
    expect_finding(findings_of(defect::open_resets_sequence), "after a restart");
    expect_finding(findings_of(defect::highest_index_counts), "even at a lower index");
    expect_finding(findings_of(defect::newest_database_counts), "committed in between");
    expect_finding(findings_of(defect::fresh_has_position), "fresh: position()");
    expect_finding(findings_of(defect::fresh_lacks_initial_rows), "before the first command");
    expect_finding(findings_of(defect::fresh_has_records), "no session records");
    expect_finding(findings_of(defect::load_overwrites_live), "load: a crash before commit");
    expect_finding(findings_of(defect::load_skips_rows), "load: must restore");
    expect_finding(findings_of(defect::crashed_load_remains), "never committed");
    expect_finding(findings_of(defect::freeze_sees_commits), "freeze:");
    expect_finding(findings_of(defect::record_commits), "session_record:");
    expect_finding(findings_of(defect::record_is_not_replaced), "session_record:");
    expect_finding(findings_of(defect::sync_keeps_loaded), "sync_commits: this machine's");
    expect_finding(findings_of(defect::does_not_sync), "power failure");
}

BOOST_AUTO_TEST_SUITE_END()
