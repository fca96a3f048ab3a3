// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Writes of a session are executed once, whichever node leads; and a cluster gets sessions while it
// runs.
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/known_types.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/node.hpp>
#include <quorate/node/session.hpp>
#include <string>
#include <utility>
#include <variant>
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_sessions)

using namespace quorate_test;
using quorate::levels::with_session_window;
using quorate::levels::with_sessions;

namespace {

struct put {
    std::int64_t count = 0;
};
struct clear {};
struct shop {
    using command = std::variant<put, clear>;
    using result = std::int64_t;
    result apply(command const& c) {
        if (auto const* const p = std::get_if<put>(&c)) count += p->count;
        else count = 0;
        return count;
    }
    void save(quorate::writer& out) const { out(count); }
    void load(quorate::reader& in) { in(count); }
    std::int64_t count = 0;
};
using machine = quorate::sessions<shop>;
using node_type = quorate::node<machine, test_policies>;
using write = quorate::once<shop::command>;

template <class Machine>
class shops : public basic_cluster<test_policies, Machine> {
    using base = basic_cluster<test_policies, Machine>;

public:
    /// Its server is stopped, and one of this type starts on its disk.
    template <class Node>
    void replace(std::uint64_t id, std::optional<Node>& by) {
        this->destroy(id);
        this->settle();
        by.emplace(this->context.get_executor(), base::options(id, *this));
        by->async_open([this](error_code ec, quorate::start_report const& r) {
            refused = ec ? r.text : std::string{};
        });
        this->pass(2000ms);
    }
    template <class Node>
    std::pair<error_code, typename Node::result> write(Node& at, typename Node::command const& c) {
        for (int attempt = 0; attempt < 30; ++attempt) {
            outcome_of_call<typename Node::result> done;
            at.async_propose(c, done.handler());
            this->until([&] { return done.calls != 0; });
            if (!done.ec || done.ec == errc::level_too_low) return {done.ec, done.value};
            this->pass(200ms);
        }
        return {errc::no_leader, {}};
    }
    template <class Node>
    auto look(Node& at) {
        outcome_of_call<quorate::membership_report<quorate::majority>> r;
        at.async_membership(r.handler());
        this->until([&] { return r.calls != 0; });
        return r.value;
    }
    std::string refused;
};

}  // namespace

// (rule: a-number-counts-once) (rule: sessions-are-state)
BOOST_AUTO_TEST_CASE(a_write_that_is_sent_again_elsewhere_runs_once) {
    shops<machine> c;
    BOOST_REQUIRE(c.start());
    BOOST_TEST(c.look(c[1]).level == (with_sessions | with_session_window | 2U));
    auto const s = c.write(c[1], quorate::open_session{}).second.session;
    BOOST_TEST((s.cluster == c[1].status().cluster));
    write const one{s, 1, put{5}};
    BOOST_TEST(c.write(c[1], one).second.what == 5);
    auto const leader = c[1].status().leader.value;
    c.destroy(leader);
    auto const other = leader % 3 + 1;
    BOOST_TEST(c.write(c[other], one).second.what == 5);
    BOOST_TEST(c.write(c[other], put{1}).second.what == 6);
    BOOST_TEST(c.write(c[leader == 1 ? 3 : other == 1 ? 1 : other], one).second.what == 5);
}

BOOST_AUTO_TEST_CASE(a_write_completes_after_its_session_and_its_node_are_destroyed) {
    shops<machine> c;
    BOOST_REQUIRE(c.start());
    auto const leader = c.leader();
    auto session = std::make_unique<quorate::session<node_type>>(c[leader]);
    outcome_of_call<std::int64_t> first;
    session->async_propose(put{1}, 1h, first.handler());
    BOOST_REQUIRE(c.until([&] { return first.calls != 0; }));
    c.isolate(leader);
    outcome_of_call<std::int64_t> second;
    session->async_propose(put{2}, 1h, second.handler());
    c.settle();
    session.reset();
    c.destroy(leader);
    c.context.restart();  // the pause before the next try takes real time
    while (second.calls == 0 && c.context.run_one_for(30s) != 0) {
    }
    BOOST_TEST((second.calls == 1 && second.ec == errc::outcome_unknown));
}

// (rule: wrapper-keeps-numbers) (rule: all-know-the-level)
BOOST_AUTO_TEST_CASE(a_running_cluster_gets_sessions_node_by_node) {
    shops<shop> c;
    BOOST_REQUIRE(c.start());
    BOOST_TEST(c.write(c[2], put{1}).second == 1);
    std::optional<node_type> fresh[3];
    for (std::uint64_t id = 1; id <= 3; ++id) {
        auto& node = fresh[id - 1];
        c.replace(id, node);
        BOOST_TEST(c.refused == "");
        BOOST_TEST(!c.write(*node, put{1}).first);
        if (id < 3) BOOST_TEST(!c.write(c[id + 1], put{1}).first);
        BOOST_TEST((c.write(*node, quorate::open_session{}).first == errc::level_too_low));
        // A snapshot of it is one of the old program.
        BOOST_TEST(c.look(*node).level_possible ==
                   (id < 3 ? 2U : with_sessions | with_session_window | 2U));
    }
    auto& leader = *fresh[fresh[0]->status().leader.value - 1];
    auto const raise = [&](std::uint32_t level) {
        auto wanted = c.look(leader).wanted();
        wanted.level = level;
        outcome_of_call<quorate::change_report> raised;
        leader.async_change_membership(wanted, raised.handler());
        BOOST_REQUIRE(c.until([&] { return raised.calls != 0; }));
        BOOST_TEST(!raised.ec, raised.value.text);
    };
    raise(with_sessions | 2U);
    auto const s = c.write(*fresh[1], quorate::open_session{}).second.session;
    for (auto& node : fresh) BOOST_TEST(c.write(*node, write{s, 1, put{1}}).second.what == 7);

    // The window has a level of its own.
    quorate::once_in_window<shop::command> const second{s, 2, 1, put{1}};
    for (auto& node : fresh) {
        BOOST_TEST((c.write(*node, second).first == errc::level_too_low));
        BOOST_TEST((c.write(*node, quorate::close_session{s}).first == errc::level_too_low));
    }
    raise(c.look(leader).level_known);
    for (auto& node : fresh) BOOST_TEST(c.write(*node, second).second.what == 8);
    BOOST_TEST(c.write(leader, write{s, 1, put{1}}).second.what == 7);

    fresh[2].reset();
    std::optional<shops<shop>::node_type> old;
    c.replace(3, old);
    BOOST_TEST(c.refused.find("lacks the client sessions of the release") != std::string::npos,
               c.refused);
}

namespace {
struct silent_shop {
    using command = std::variant<put, clear>;
    using result = void;
    void apply(command const& c) { count += c.index() == 0 ? 1 : 0; }
    void save(quorate::writer& out) const { out(count); }
    void load(quorate::reader& in) { in(count); }
    static std::uint32_t snapshot_version_at(std::uint32_t level) { return level < 3 ? 1 : 2; }
    static constexpr std::uint32_t snapshot_version = 2;
    void load(quorate::reader& in, std::uint32_t) { in(count); }
    std::int64_t count = 0;
};
}  // namespace

BOOST_AUTO_TEST_CASE(an_old_leader_without_results_answers_new_followers) {
    shops<silent_shop> c;
    BOOST_REQUIRE(c.start());
    outcome_of_call<void> first;
    c[1].async_propose(put{1}, first.handler());
    BOOST_REQUIRE(c.until([&] { return first.calls != 0; }));
    auto const follower = c[1].status().leader.value % 3 + 1;
    std::optional<quorate::node<quorate::sessions<silent_shop>, test_policies>> fresh;
    c.replace(follower, fresh);
    BOOST_TEST(c.refused == "");
    BOOST_TEST(fresh->status().leader.value != follower);
    outcome_of_call<quorate::sessions<silent_shop>::result> done;
    fresh->async_propose(put{1}, done.handler());
    BOOST_REQUIRE(c.until([&] { return done.calls != 0; }));
    BOOST_TEST(!done.ec);
}

BOOST_AUTO_TEST_CASE(the_machine_in_it_is_asked_for_its_own_level) {
    using wrapped = quorate::sessions<silent_shop>;
    auto const version = quorate::driver::snapshot_version_at<wrapped>;
    BOOST_TEST(version(2) == 1U);
    BOOST_TEST(version(with_sessions | 2U) == (wrapped::version_bit | 1U));
    BOOST_TEST(version(with_sessions | 3U) == (wrapped::version_bit | 2U));
    BOOST_TEST(version(with_session_window | 2U) == 1U);
    BOOST_TEST(version(with_sessions | with_session_window | 2U) == 0xC000'0001U);
    BOOST_TEST(version(with_sessions | with_session_window | 3U) == wrapped::snapshot_version);
}

BOOST_AUTO_TEST_SUITE_END()
