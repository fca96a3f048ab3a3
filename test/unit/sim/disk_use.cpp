// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/log_stores/detail/record_format.hpp>
#include <quorate/log_stores/detail/segment.hpp>
#include <quorate/sim/detail/disk_use.hpp>
#include <quorate/snapshot_stores/detail/file_format.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(sim_disk_use)

using namespace quorate;
using sim::shadow;

namespace {

/// A node whose log has the entries 1 to 100, of ten bytes each. Snapshots are due after 300.
struct node {
    node() {
        recovered_log found;
        found.identity.store = {5, 5};
        found.start = {1};
        s.reopen(found);
        shadow::operation op;
        op.what = shadow::operation::kind::append;
        op.entries.assign(100, {{1}, 0, 0, 0, 10});
        s.stage(op);
        now.applied = {100};
        options.snapshot_log_bytes = 300;
    }
    void cut(std::uint64_t to) {
        shadow::operation op;
        op.what = shadow::operation::kind::compact;
        op.at = {to};
        s.stage(op);
    }
    static snapshot_id id(std::uint64_t at) { return {{{1}, {at}}, {}}; }
    void keep(std::uint64_t at, std::string const& suffix = {}) {
        d.open_or_create("data/snapshots/" + snapshot_stores::to_file_name(id(at)) + suffix);
    }
    /// A segment of the log before which the entries up to `last` stand.
    void begin_segment(std::uint64_t sequence, std::uint64_t last) {
        log_stores::segment_header h;
        h.sequence = sequence;
        h.begin.at = {100 * sequence};
        h.begin.state.last = {{1}, {last}};
        auto const name = log_stores::to_file_name({sequence, h.begin.at});
        d.open_or_create("data/" + name)->write(0, log_stores::encode_segment(h));
    }
    std::string excess() const { return sim::disk_use{d, spoilt, s}.excess(); }
    std::string at_rest() const { return sim::disk_use{d, spoilt, s}.excess_at_rest(now, options); }

    sim::disk d;
    sim::spoilt_snapshots spoilt;
    shadow s;
    node_status now;
    sim::cluster_options options;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(three_more_snapshots_may_be_there, node) {
    for (std::uint64_t const at : {10U, 15U, 20U, 30U}) keep(at);
    keep(40, std::string{snapshot_stores::part_suffix});
    BOOST_TEST(excess() == "");
    keep(5);
    BOOST_TEST(excess() == "5 snapshots, and 1 incomplete ones");
    s.note_sent(id(5));
    BOOST_TEST(excess() == "");
    d.open_or_create("data/snapshots/1" + std::string{snapshot_stores::unfinished_suffix});
    BOOST_TEST(excess() == "5 snapshots, and 2 incomplete ones");
}

BOOST_FIXTURE_TEST_CASE(the_log_begins_where_a_snapshot_is, node) {
    now.snapshots.newest = {90};
    keep(90);
    BOOST_TEST(at_rest() == "");  // there is no other one yet
    keep(80);
    BOOST_TEST(at_rest() ==
               "log entries after 0, although its oldest snapshot covers those up to 80");
    now.snapshots.newest = {80};  // the other one came in vain
    BOOST_TEST(at_rest() == "");
    now.snapshots.newest = {90};
    cut(80);
    BOOST_TEST(at_rest() == "");
}

BOOST_FIXTURE_TEST_CASE(a_snapshot_is_due_when_the_log_has_grown, node) {
    now.snapshots.newest = {33};  // five quarters more than an interval
    BOOST_TEST(at_rest() == "");
    now.snapshots.newest = {32};
    BOOST_TEST(at_rest() == "680 bytes of the log after its newest snapshot");
    now.snapshots.failure = {errc::store_full, "no snapshot was made"};
    BOOST_TEST(at_rest() == "");  // the next try comes after a pause
    now.snapshots.failure = {};
    now.snapshots.bytes = 310;  // it costs more than to keep the log
    BOOST_TEST(at_rest() == "");
}

BOOST_FIXTURE_TEST_CASE(segments_before_the_log_go_but_for_two, node) {
    now.snapshots.newest = {90};
    begin_segment(1, 0);
    begin_segment(2, 50);
    begin_segment(3, 60);
    begin_segment(4, 70);
    begin_segment(5, 81);
    cut(69);
    BOOST_TEST(at_rest() == "");
    cut(80);
    BOOST_TEST(at_rest() == "3 segments of the log before entry 80");
}

BOOST_AUTO_TEST_SUITE_END()
