// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The second release of a program has one more command. Its servers replace the old ones one by
// one, and nobody stops.
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <optional>
#include <quorate/backups/restore.hpp>
#include <quorate/node.hpp>
#include <quorate/node/lost_quorum.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_levels)

using namespace quorate_test;
using quorate::bytes_view;

namespace {

struct put {
    std::int64_t count = 0;
};
struct take {
    std::int64_t count = 0;
};
struct clear {};

/// Counts what is in a shop, and notes where each command stood.
template <class Command>
struct basic_shop {
    using command = Command;
    using result = std::int64_t;

    result apply(command c, quorate::entry_place const& at) {
        places.push_back(at);
        std::visit([this](auto const& one) { this->obey(one); }, c);
        return count;
    }
    void obey(put const& p) { count += p.count; }
    void obey(take const& t) { count -= t.count; }
    void obey(clear const&) { count = 0; }
    void use_level(std::uint32_t to) { level = to; }
    void save(quorate::writer& out) const { out(count); }
    void load(quorate::reader& in) { in(count); }

    std::int64_t count = 0;
    std::uint32_t level = 0;
    std::vector<quorate::entry_place> places;
};
using old_shop = basic_shop<std::variant<put, take>>;
using new_shop = basic_shop<std::variant<put, take, clear>>;
using new_node = quorate::node<new_shop, test_policies>;
using report = quorate::membership_report<quorate::majority>;

class upgrade : public basic_cluster<test_policies, old_shop> {
public:
    /// Its server is stopped, and one of this type starts on its disk.
    template <class Node>
    void replace(std::uint64_t id, std::optional<Node>& by) {
        destroy(id);
        settle();
        by.emplace(context.get_executor(), options(id, *this));
        by->async_open([this](error_code ec, quorate::start_report const& r) {
            refused = ec ? r.text : std::string{};
        });
        pass(2000ms);
    }
    template <class Node, class Command>
    error_code write(Node& at, Command c) {
        for (int attempt = 0; attempt < 30; ++attempt) {
            outcome_of_call<std::int64_t> done;
            at.async_propose(c, done.handler());
            until([&] { return done.calls != 0; });
            if (!done.ec || done.ec == errc::level_too_low) return last = done.value, done.ec;
            pass(200ms);
        }
        return errc::no_leader;
    }
    template <class Node>
    report look(Node& at) {
        outcome_of_call<report> r;
        at.async_membership(r.handler());
        until([&] { return r.calls != 0; });
        return r.value;
    }
    template <class Node>
    quorate::change_report raise(Node& at, std::uint32_t level) {
        auto wanted = look(at).wanted();
        wanted.level = level;
        outcome_of_call<quorate::change_report> done;
        at.async_change_membership(wanted, done.handler());
        until([&] { return done.calls != 0; });
        BOOST_TEST(bool{done.ec} == !done.value.index);
        return done.value;
    }
    std::string refused;
    std::int64_t last = 0;
};

/// The log of this disk as protocol version 2 would have begun it.
quorate::log_stores::memory without_level(quorate::node_id id, test_disk& disk) {
    auto const [log, bad] = disk.kept.open({quorate::open_mode::must_exist, id, {}});
    BOOST_REQUIRE(!bad);
    auto const& first = log.configurations.front();
    auto c = quorate::membership::decode_configuration<quorate::majority>(
        first.payload.view(), quorate::sequential_terms::name);
    c->era = {};
    quorate::writer payload;
    quorate::membership::encode(payload, *c, quorate::sequential_terms::name);
    bytes_view const one[] = {payload.view()};
    quorate::log_stores::memory fresh{{}};
    static_cast<void>(
        fresh.open({quorate::open_mode::create_if_missing, log.identity.node, log.identity.store}));
    fresh.bind_cluster(log.identity.cluster);
    fresh.save_ballot(log.ballot);
    fresh.append(quorate::driver::seal_run(first.at, quorate::entry_kind::configuration, one));
    fresh.begin_sync();
    BOOST_REQUIRE(!fresh.sync());
    fresh.end_sync();
    return fresh;
}

}  // namespace

// (rule: all-know-the-level) (rule: levels-never-fall) (rule: types-agree)
BOOST_AUTO_TEST_CASE(a_second_release_takes_over_node_by_node) {
    upgrade c;
    BOOST_REQUIRE(c.start());
    BOOST_TEST(c.look(c[1]).level == 2U);
    std::optional<new_node> fresh[3];
    for (std::uint64_t id = 1; id <= 3; ++id) {
        auto& node = fresh[id - 1];
        c.replace(id, node);
        BOOST_TEST(c.refused == "");
        BOOST_TEST(!c.write(*node, put{5}));
        if (id < 3) BOOST_TEST(!c.write(c[id + 1], put{5}));
        // An old server would stop at it, and two of three would end the cluster.
        BOOST_TEST(c.write(*node, clear{}) == errc::level_too_low);
        BOOST_TEST(c.look(*node).level == 2U);
        BOOST_TEST(c.look(*node).level_possible == (id < 3 ? 2U : 3U));
    }
    BOOST_TEST(c.last == 0);
    BOOST_TEST(!c.write(*fresh[0], put{1}));
    BOOST_TEST(c.last == 26);

    BOOST_REQUIRE(c.until([&] {
        for (auto& node : fresh)
            if (node->status().is_leader()) return true;
        return false;
    }));
    auto& leader = fresh[0]->status().is_leader()   ? *fresh[0]
                   : fresh[1]->status().is_leader() ? *fresh[1]
                                                    : *fresh[2];
    BOOST_TEST(c.write(leader, clear{}) == errc::level_too_low);
    BOOST_TEST(c.raise(leader, 4).text.find("supports level 3 at most") != std::string::npos);
    BOOST_TEST(c.raise(leader, 3).index.value != 0U);
    BOOST_TEST(c.look(leader).level == 3U);
    for (auto& node : fresh) BOOST_TEST(!c.write(*node, clear{}));
    BOOST_TEST(c.raise(leader, 2).text.find("cannot lower the level") != std::string::npos);

    // An old program comes back, and is told at once what it lacks.
    fresh[2].reset();
    std::optional<basic_cluster<test_policies, old_shop>::node_type> old;
    c.replace(3, old);
    BOOST_TEST(c.refused.find("lacks the new commands or fields") != std::string::npos, c.refused);
    BOOST_TEST(!c.write(leader, put{1}));
}

// (rule: all-know-the-level)
BOOST_AUTO_TEST_CASE(a_level_that_a_node_may_not_know_is_refused) {
    upgrade c;
    BOOST_REQUIRE(c.start());
    std::optional<new_node> fresh[3];
    for (std::uint64_t id = 1; id <= 3; ++id) c.replace(id, fresh[id - 1]);
    BOOST_REQUIRE(!c.write(*fresh[0], put{1}));
    auto const at = fresh[0]->status().leader.value;
    auto const away = at % 3 + 1;
    c.isolate(away);
    c.pass(100ms);
    auto const no = c.raise(*fresh[at - 1], 3);
    BOOST_TEST(
        no.text.find("node " + std::to_string(away) + " is not connected") != std::string::npos,
        no.text);
    BOOST_TEST(c.look(*fresh[at - 1]).level_possible == 2U);
}

// (rule: all-know-the-level)
BOOST_AUTO_TEST_CASE(the_level_rises_only_when_the_last_learner_knows_it) {
    upgrade c;
    BOOST_REQUIRE(c.start());
    std::optional<new_node> fresh[3];
    for (std::uint64_t id = 1; id <= 2; ++id) c.replace(id, fresh[id - 1]);
    auto wanted = c.look(c[3]).wanted();
    wanted.quorum = quorate::majority::of(1, 2);
    auto const leader = [&]() -> new_node& {
        return *fresh[fresh[0]->status().is_leader() ? 0 : 1];
    };
    if (c[3].status().is_leader()) c[3].async_transfer_leadership({1}, [](error_code) {});
    BOOST_REQUIRE(c.until([&] { return leader().status().is_leader(); }));
    BOOST_REQUIRE(!c.write(leader(), put{1}));
    outcome_of_call<quorate::change_report> demoted;
    leader().async_change_membership(wanted, demoted.handler());
    BOOST_REQUIRE(c.until([&] { return demoted.calls != 0; }));
    BOOST_REQUIRE_MESSAGE(!demoted.ec, demoted.value.text);

    auto const refusal = c.raise(leader(), 3).text;
    BOOST_TEST(refusal.find("node 3 runs an older release") != std::string::npos, refusal);
    c.replace(3, fresh[2]);
    BOOST_TEST(c.raise(leader(), 3).index.value != 0U);
    outcome_of_call<std::uint32_t> told;
    fresh[2]->async_read([](new_shop const& s) { return s.level; }, told.handler());
    BOOST_REQUIRE(c.until([&] { return told.calls != 0; }));
    BOOST_TEST(told.value == 3U);
}

// Protocol version 2 has begun this cluster, and each of its nodes has been started again since.
BOOST_AUTO_TEST_CASE(a_cluster_without_a_level_gets_one_after_a_restart) {
    upgrade c;
    BOOST_REQUIRE(c.start());
    for (std::uint64_t id = 1; id <= 3; ++id) c.destroy(id);
    c.settle();
    for (std::uint64_t id = 1; id <= 3; ++id) c.disk(id).kept = without_level({id}, c.disk(id));
    std::optional<upgrade::node_type> again[3];
    for (std::uint64_t id = 1; id <= 3; ++id) c.replace(id, again[id - 1]);
    BOOST_REQUIRE(!c.write(*again[0], put{1}));
    auto& leader = *again[again[0]->status().leader.value - 1];
    BOOST_TEST(c.look(leader).level == 0U);
    BOOST_TEST(c.raise(leader, 1).text.find("the first level must cover") != std::string::npos);
    BOOST_TEST(c.raise(leader, 2).index.value != 0U);
    BOOST_TEST(c.look(leader).level == 2U);
    outcome_of_call<std::int64_t> read;
    leader.async_read([](old_shop const& s) { return s.count; }, quorate::at_least{leader.seen()},
                      read.handler());
    c.settle();
    BOOST_TEST(!read.ec);
    BOOST_TEST(read.value == 1);
    for (auto& node : again) node.reset();
    c.settle();
    std::optional<upgrade::node_type> last[3];
    for (std::uint64_t id = 1; id <= 3; ++id) {
        c.replace(id, last[id - 1]);
        BOOST_TEST(c.refused == "");
    }
    BOOST_TEST(!c.write(*last[0], put{1}));
}

// (rule: entries-keep-their-cluster)
BOOST_AUTO_TEST_CASE(each_machine_is_told_the_same_places) {
    upgrade c;
    BOOST_REQUIRE(c.start());
    for (std::uint64_t id = 1; id <= 3; ++id) BOOST_REQUIRE(!c.write(c[id], put{1}));
    std::vector<quorate::entry_place> seen[3];
    for (std::uint64_t id = 1; id <= 3; ++id) {
        outcome_of_call<std::uint64_t> read;
        c[id].async_read(
            [&](old_shop const& s, quorate::log_index at) {
                seen[id - 1] = s.places;
                BOOST_TEST(s.level == 2U);
                return at.value;
            },
            read.handler());
        BOOST_REQUIRE(c.until([&] { return read.calls != 0; }));
        BOOST_TEST(!read.ec);
        BOOST_TEST(read.value == seen[id - 1].back().at.index.value);
    }
    BOOST_TEST(seen[0].size() == 3U);
    BOOST_TEST((seen[0] == seen[1] && seen[1] == seen[2]));
    BOOST_TEST((seen[0].front().cluster == c[1].status().cluster));
    BOOST_TEST((seen[0].front().at < seen[0].back().at));
}

// (rule: entries-keep-their-cluster) (rule: levels-never-fall)
BOOST_AUTO_TEST_CASE(a_survivor_keeps_the_level_and_the_cluster_of_old_entries) {
    upgrade c;
    BOOST_REQUIRE(c.start());
    auto const id = c.leader();
    BOOST_REQUIRE(!c.write(c[id], put{1}));
    auto const lost = c[id].status().cluster;
    for (std::uint64_t each = 1; each <= 3; ++each) c.destroy(each);
    c.settle();
    quorate::cluster_id const fresh{7, 7};
    auto const [unused, bad] = quorate::recover_from_lost_quorum<test_policies>(
        upgrade::options(id, c).store, {id}, quorate::majority::of(id), fresh);
    BOOST_REQUIRE_MESSAGE(!bad, bad.text);
    std::optional<upgrade::node_type> survivor;
    c.replace(id, survivor);
    BOOST_REQUIRE(!c.write(*survivor, put{1}));
    BOOST_TEST(c.look(*survivor).level == 2U);
    outcome_of_call<std::vector<quorate::entry_place>> places;
    survivor->async_read([](old_shop const& s) { return s.places; }, places.handler());
    BOOST_REQUIRE(c.until([&] { return places.calls != 0; }));
    BOOST_REQUIRE(places.value.size() == 2U);
    BOOST_TEST((places.value[0].cluster == lost));
    BOOST_TEST((places.value[1].cluster == fresh));
}

// (rule: levels-never-fall)
BOOST_AUTO_TEST_CASE(a_restored_cluster_has_the_level_of_its_backup) {
    upgrade c;
    BOOST_REQUIRE(c.start());
    c.destroy(1);
    c.settle();
    auto const log = c.disk(1).kept.open({quorate::open_mode::must_exist, {1}, {}}).first;
    quorate::snapshot_head backup;
    backup.base = {log.configurations.at(0).at, log.configurations};
    quorate::cluster_id const fresh{7, 7};
    auto const [restored, bad] =
        quorate::backups::plan<quorate::sequential_terms, quorate::majority>(
            backup, {{9}, {9, 9}}, fresh, quorate::majority::of(9), "node-9");
    BOOST_REQUIRE_MESSAGE(!bad, bad.text);
    auto const first = restored.head.base.configurations.at(0).payload.view();
    BOOST_TEST((quorate::membership::era_of(first) == quorate::membership::era{fresh, 2}));
}

BOOST_AUTO_TEST_SUITE_END()
