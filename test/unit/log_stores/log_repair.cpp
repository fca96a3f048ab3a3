// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/log_stores/detail/log_repair.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <string>
#include <support/log_facts.hpp>
#include <utility>
#include <vector>

// What an opening makes of a log that was damaged, if the node may get back from the others what is
// lost.
BOOST_AUTO_TEST_SUITE(log_stores_log_repair)

using namespace quorate;
using namespace quorate::testing;

namespace {

using store = log_stores::wal<crash_files>;

failure allow(std::vector<stored_configuration> const&, store_identity const&) { return {}; }
failure forbid(std::vector<stored_configuration> const& left, store_identity const& whose) {
    BOOST_TEST(left.size() == 1U);
    BOOST_TEST((whose.node == node_id{1}));
    return {errc::configuration_invalid, "nobody else has it"};
}
constexpr open_request start_it{
    .mode = open_mode::create_if_missing, .node = {1}, .fresh = {3, 4}, .refuse_repair = allow};

store log_on(crash_disk& disk, std::uint64_t segment_bytes = 16384) {
    return store{{.directory = "d",
                  .segment_bytes = segment_bytes,
                  .memory_bytes_max = 0,
                  .files = crash_files{disk}}};
}

/// It stands before the fifth segment, which is damaged.
constexpr log_index kept{7};

/// Many small segments. The newest facts of the node stand in the last ones.
struct long_log {
    crash_disk disk;
    log_facts facts;

    explicit long_log(std::uint64_t base = 0, std::uint64_t segment_bytes = 16384,
                      std::uint64_t entries = 30, std::uint64_t configured_at = 1) {
        auto s = log_on(disk, segment_bytes);
        BOOST_REQUIRE(!s.open(start_it).second);
        auto const sync = [&] {
            s.begin_sync();
            BOOST_REQUIRE(!s.sync());
            s.end_sync();
        };
        s.bind_cluster(facts.cluster = {5, 6});
        s.save_joined(facts.joined = {1});
        for (std::uint64_t i = 1; i <= entries; ++i) {
            s.save_ballot(facts.ballot = {{i}, {{2}, {7, 7}}});
            bool const configures = i == 1 || i == configured_at;
            auto const run = make_run(i, i, 1, 5000,
                                      configures ? entry_kind::configuration : entry_kind::command);
            s.append(run);
            facts.append(run);
            sync();
            if (i != 20 || base == 0) continue;
            auto const to = make_base(facts.id_at({base}));
            s.compact_to(to);
            facts.compact_to(to);
        }
        sync();
        disk.kill();
    }
    std::vector<std::string> files(std::string const& suffix) const {
        auto all = disk.paths();
        std::erase_if(all, [&](auto const& path) { return !path.ends_with(suffix); });
        return all;
    }
    void damage(std::size_t segment, std::size_t offset = 6000) const {
        disk.find(files(".wal")[segment])->damage(offset);
    }
    /// It is in repair, and has nothing that it had not before.
    void check(recovered_log const& r, store& s) const {
        auto const entries = r.last - r.base.index;
        failure error;
        auto const found = facts_of(s, r, error);
        BOOST_TEST(error.text == "");
        BOOST_TEST((r.joined == in_repair));
        BOOST_TEST((found.ballot == facts.ballot));
        BOOST_TEST((found.cluster == facts.cluster));
        BOOST_TEST((found.base == (entries == 0 ? log_id{} : facts.base)));
        BOOST_REQUIRE(found.entries.size() == entries);
        BOOST_TEST(std::equal(found.entries.begin(), found.entries.end(), facts.entries.begin()));
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_log_in_repair_ends_before_the_damage_and_keeps_what_the_node_has_promised) {
    long_log log;
    log.damage(4);
    auto const damaged = log.files(".wal")[4];
    {
        auto s = log_on(log.disk);
        auto const [r, f] = s.open(start_it);
        BOOST_REQUIRE_MESSAGE(!f, f.text);
        log.check(r, s);
        BOOST_TEST(r.last.value == kept.value);
        BOOST_TEST((r.start == start_number{2}));
        BOOST_TEST(r.note.starts_with(damaged + ": offset "), r.note);
    }
    // A start goes on with it, and nothing is lost that was set aside.
    auto const aside = log.files(".damaged");
    BOOST_TEST(aside.size() > 5U);
    log.disk.kill();
    auto s = log_on(log.disk);
    auto const [r, f] = s.open(start_it);
    BOOST_REQUIRE_MESSAGE(!f, f.text);
    log.check(r, s);
    BOOST_TEST((r.last == kept && r.start == start_number{3}));
    BOOST_TEST(r.note == "");
    BOOST_TEST(log.files(".damaged") == aside);
    // The repair ends.
    s.append(make_run(30, next(kept).value, 1, 100));
    s.save_joined(next(kept));
    BOOST_TEST(log.files(".damaged") == aside);
    s.begin_sync();
    BOOST_REQUIRE(!s.sync());
    s.end_sync();
    BOOST_TEST(log.files(".damaged") == aside);
    // No idle moment is needed: steady writes leave none (rule: disk-is-shared).
    while (s.is_maintenance_due()) BOOST_REQUIRE(!s.maintain());
    BOOST_TEST(log.files(".damaged").empty());
    s.close();
    auto const [later, bad] = s.open(start_it);
    BOOST_REQUIRE_MESSAGE(!bad, bad.text);
    BOOST_TEST((later.joined == next(kept) && later.last == next(kept)));
}

BOOST_AUTO_TEST_CASE(damage_is_refused_where_the_newest_promise_may_have_stood) {
    long_log log;
    log.damage(log.files(".wal").size() - 1, 4096 + 60);
    auto s = log_on(log.disk);
    auto const before = log.disk.paths();
    auto const f = s.open(start_it).second;
    BOOST_TEST((f.code == errc::store_corrupt), f.text);
    BOOST_TEST(log.disk.paths() == before);
}

BOOST_AUTO_TEST_CASE(a_node_on_which_alone_the_log_rests_is_refused_and_keeps_its_files) {
    long_log log;
    log.damage(4);
    auto const before = log.disk.paths();
    auto request = start_it;
    for (auto* refuse : {+forbid, decltype(+forbid){}}) {
        request.refuse_repair = refuse;
        auto s = log_on(log.disk);
        auto const f = s.open(request).second;
        BOOST_TEST((f.code == errc::store_corrupt), f.text);
        BOOST_TEST(f.text.ends_with("; nobody else has it") == (refuse != nullptr), f.text);
        BOOST_TEST(log.disk.paths() == before);
    }
}

// Segments behind the damage repeat the configuration of the base. Members that were added or
// removed since decide who can repair the log.
BOOST_AUTO_TEST_CASE(the_newest_configuration_says_who_may_repair_wherever_it_stands) {
    static std::vector<std::uint64_t> newest;
    newest.clear();
    auto request = start_it;
    request.refuse_repair = [](std::vector<stored_configuration> const& left,
                               store_identity const&) {
        newest.push_back(left.back().at.index.value);
        return failure{errc::store_corrupt, "seen"};
    };
    long_log const log{5, 16384, 30, 12};
    auto const segments = log.files(".wal").size();
    for (std::size_t k = 0; k + 1 < segments; ++k) {
        auto one = log;
        one.disk = log.disk.clone();
        one.damage(k);
        auto s = log_on(one.disk);
        BOOST_TEST((s.open(request).second.code == errc::store_corrupt));
    }
    // Only the damage of its own batch takes it.
    BOOST_TEST(newest.size() == segments - 1);
    BOOST_TEST(std::ranges::count(newest, 12U) + 1 >= std::ptrdiff_t(newest.size()));
}

// The log begins behind entry 15, and a record in a later segment says so. What stands before that
// record says nothing of the configuration there.
BOOST_AUTO_TEST_CASE(a_log_whose_beginning_cannot_be_read_begins_with_nothing) {
    long_log const log{15};
    auto const segments = log.files(".wal").size();
    BOOST_REQUIRE(segments > 5U);
    std::size_t repaired = 0;
    for (std::size_t k = 0; k + 1 < segments; ++k) {
        for (bool const is_lost : {false, true}) {
            auto one = log;
            one.disk = log.disk.clone();
            auto const path = one.files(".wal")[k];
            if (is_lost) BOOST_REQUIRE(!crash_files{one.disk}.remove(path));
            else one.damage(k, 100);  // its header
            auto s = log_on(one.disk);
            auto const [r, f] = s.open(start_it);
            BOOST_REQUIRE_MESSAGE(!f, f.text);
            // Nobody misses a segment of which all is compacted.
            if (is_lost && r.joined != in_repair) {
                BOOST_TEST((r.base == log.facts.base && r.last == log.facts.last()));
                continue;
            }
            one.check(r, s);
            BOOST_TEST((r.last == r.base.index) == (r.base == log_id{}));
            ++repaired;
            // And so does the next start.
            one.disk.kill();
            auto again = log_on(one.disk);
            auto const [same, bad] = again.open(start_it);
            BOOST_REQUIRE_MESSAGE(!bad, bad.text);
            one.check(same, again);
        }
    }
    BOOST_TEST(repaired >= segments);
}

BOOST_AUTO_TEST_CASE(a_log_that_has_lost_its_snapshot_begins_anew_and_sets_all_aside) {
    long_log const log{15};
    auto const other = make_base({{30}, {50}});
    for (auto const& base : {log_base{}, other}) {
        auto disk = log.disk.clone();
        auto s = log_on(disk);
        auto request = start_it;
        request.anew = &base;
        auto [r, f] = s.open(request);
        BOOST_REQUIRE_MESSAGE(!f, f.text);
        for (int starts = 2; starts != 0; --starts) {
            BOOST_TEST((r.joined == in_repair && r.ballot == log.facts.ballot));
            BOOST_TEST((r.base == base.at && r.last == base.at.index));
            BOOST_TEST(r.configurations.size() == base.configurations.size());
            s.close();
            std::tie(r, f) = s.open(start_it);
            BOOST_REQUIRE_MESSAGE(!f, f.text);
        }
    }
}

// The damaged file must not become a spare: it has newer batches than the log behind the cut.
BOOST_AUTO_TEST_CASE(what_stood_behind_the_damage_never_counts_again) {
    constexpr std::uint64_t segment_bytes = 1U << 20U;
    long_log log{0, segment_bytes, 300};
    log.damage(0, 600'000);  // far behind what an opening merges
    log_index last;
    for (int start = 0; start < 6; ++start) {
        auto s = log_on(log.disk, segment_bytes);
        auto const [r, f] = s.open(start_it);
        BOOST_REQUIRE_MESSAGE(!f, "start " << start << ": " << f.text);
        BOOST_TEST((start == 0 || r.last == last));
        last = next(r.last);
        s.append(make_run(400, last.value, 1, 100));
        if (start == 1) s.compact_to(make_base({{400}, last}));
        for (std::uint64_t i = 0; i < 4; ++i) {  // every other one leaves a mark
            if (i % 2 == 0) s.save_ballot({{1000 + last.value * 10 + i}, {}});
            s.begin_sync();
            BOOST_REQUIRE(!s.sync());
            s.end_sync();
        }
        while (s.is_maintenance_due()) BOOST_REQUIRE(!s.maintain());
        log.disk.kill();
    }
}

// Who is told to wipe a node, or to restore a backup, must not lose a cluster by that.
BOOST_AUTO_TEST_CASE(a_record_that_contradicts_the_log_is_no_damage) {
    long_log log;
    auto const segments = log.files(".wal");
    // The third segment under the name of the second: it begins where the log has other entries.
    auto const path = segments[1];
    auto const bytes = log.disk.bytes(segments[2]);
    auto const before = log.disk.paths();
    BOOST_REQUIRE(!crash_files{log.disk}.remove(path));
    log.disk.open_or_create(path)->write(0, bytes);
    auto s = log_on(log.disk);
    auto const [r, f] = s.open(start_it);
    if (!f) log.check(r, s);
    else BOOST_TEST(log.disk.paths() == before);
}

// A shorter log that may vote would lose what was acknowledged.
// (rule: lost-log-has-no-vote)
BOOST_AUTO_TEST_CASE(a_crash_leaves_the_damaged_log_or_one_in_repair) {
    long_log log;
    log.damage(4);
    int repaired = 0;
    for (std::uint64_t step = 0;; ++step) {
        bool ended = false;
        for (int what = 0; what < 3; ++what) {
            auto disk = log.disk.clone();
            disk.crash_at = disk.changes + step;
            {
                auto s = log_on(disk);
                ended = !s.open(start_it).second;
            }
            std::size_t i = step;
            disk.lose_power([&](std::size_t) { return what == 0 || (what == 1 && ++i % 2 == 0); });
            auto s = log_on(disk);
            auto request = start_it;
            request.refuse_repair = nullptr;
            auto const [r, f] = s.open(request);
            if (!f) log.check(r, s);
            else BOOST_TEST((f.code == errc::store_corrupt), f.text);
            repaired += !f;
        }
        if (ended) break;
    }
    BOOST_TEST(repaired > 35);
}

BOOST_AUTO_TEST_SUITE_END()
