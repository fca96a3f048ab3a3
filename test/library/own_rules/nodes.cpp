// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Nodes on real disks and sockets, whose quorum type is the program's own.
#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <quorate.hpp>
#include <quorate/backups/file.hpp>
#include <quorate/backups/restore.hpp>
#include <quorate/backups/take.hpp>
#include <quorate/driver/engine.hpp>
#include <quorate/node/lost_quorum.hpp>
#include <quorate/node/rehearsal.hpp>
#include <string>
#include <support/reserved_address.hpp>
#include <support/temporary_directory.hpp>
#include <support/three_seats.hpp>
#include <utility>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(own_rules_nodes)

using namespace quorate_test;
using namespace std::chrono_literals;
using quorate::errc;
using quorate::error_code;

namespace {

struct counter {
    using command = int;
    int apply(int by) { return value += by; }
    int value = 0;
};

template <build Build>
struct built : quorate::default_policies {
    using quorum = three_seats<Build>;
};
using earlier = quorate::default_policies;
using original = built<build::original>;
using edited = built<build::edited>;

struct outcome {
    error_code ec;
    std::string text;
};
bool is_edit(outcome const& o) {
    return o.ec == errc::wrong_quorum && o.text.find("has been edited") != std::string::npos;
}

/// Any node can be restarted as another build.
class cluster {
public:
    cluster() = default;
    cluster(cluster const&) = delete;
    cluster& operator=(cluster const&) = delete;
    ~cluster() {
        nodes_.clear();
        context_.restart();
        context_.run_for(10s);  // it ends once the nodes have closed their files
    }

    std::string path(std::uint64_t id) const { return root_.path() + "/" + std::to_string(id); }
    template <class P>
    quorate::node_options<P> options(std::uint64_t id) {
        quorate::node_options<P> o;
        o.id = {id};
        o.store.directory = path(id);
        o.core.heartbeat_interval = 20ms;
        o.core.election_timeout = 300ms;
        o.core.message_entries_max = 1;  // so each configuration is a new member's newest once
        o.transport.listen = address(id);
        return o;
    }
    std::string address(std::uint64_t id) {
        if (!addresses_.contains(id)) addresses_[id] = reserved_address();
        return addresses_[id];
    }
    template <class P>
    quorate::node<counter, P>& at(std::uint64_t id) {
        return std::get<quorate::node<counter, P>>(nodes_.at(id));
    }
    quorate::node_status status(std::uint64_t id) {
        return std::visit([](auto& n) { return n.status(); }, nodes_.at(id));
    }

    template <class Condition>
    void until(Condition holds) {
        auto const end = std::chrono::steady_clock::now() + 60s;
        while (!holds() && std::chrono::steady_clock::now() < end) {
            context_.restart();
            context_.run_one_for(10ms);
        }
        BOOST_REQUIRE(holds());
    }
    /// Calls `begin(handler)`, and waits for that handler.
    template <class T, class Begin>
    std::pair<error_code, T> await(Begin begin) {
        std::optional<std::pair<error_code, T>> done;
        begin([&done](error_code ec, T value) { done.emplace(ec, std::move(value)); });
        until([&] { return done.has_value(); });
        return std::move(done).value_or(std::pair<error_code, T>{});
    }

    void stop(std::uint64_t id) {
        if (!nodes_.contains(id)) return;
        bool is_stopped = false;
        std::visit([&](auto& n) { n.async_stop([&](error_code) { is_stopped = true; }); },
                   nodes_.at(id));
        until([&] { return is_stopped; });
        nodes_.erase(id);
    }
    void wipe(std::uint64_t id) {
        stop(id);
        std::filesystem::remove_all(path(id));
    }
    /// Opens the node's directory, or waits to be added if it has none.
    template <class P>
    outcome start(std::uint64_t id) {
        return start<P>(id, [](auto& node, auto handler) { node.async_join(handler); });
    }
    template <class P>
    void bootstrap() {
        for (std::uint64_t const id : {2U, 3U}) BOOST_REQUIRE(!start<P>(id).ec);
        std::vector<quorate::first_member> const list{
            {{1}, address(1)}, {{2}, address(2)}, {{3}, address(3)}};
        auto const began = start<P>(1, [&](auto& node, auto handler) {
            node.async_bootstrap(list, P::quorum::of(1, 2, 3), handler);
        });
        BOOST_REQUIRE_MESSAGE(!began.ec, began.text);
    }
    std::uint64_t leader() {
        std::uint64_t found = 0;
        until([&] {
            for (auto const& entry : nodes_)
                if (auto const s = status(entry.first); s.is_leader() && s.commit == s.last_index)
                    found = entry.first;
            return found != 0;
        });
        return found;
    }
    /// Adds 0 until a write succeeds, so that a repeated one changes nothing.
    int value() { return add(0); }
    int add(int by) {
        for (;;) {
            auto const [ec, sum] = await<int>([&](auto handler) {
                std::visit([&](auto& n) { n.async_propose(by, handler); }, nodes_.at(leader()));
            });
            if (!ec) return sum;
            BOOST_REQUIRE_MESSAGE(by == 0, ec.message());
        }
    }
    bool is_pending() {
        auto const [ec, sum] = await<int>([&](auto handler) {
            std::visit([&](auto& n) { n.async_propose(1, handler); }, nodes_.at(leader()));
        });
        return ec == errc::voters_pending && status(leader()).pending;
    }
    void catch_up() {
        if (!status(leader()).pending) value();
        auto const last = status(leader()).commit;
        for (auto const& entry : nodes_) until([&] { return last <= status(entry.first).applied; });
    }

    template <class P>
    auto report() {
        using type = quorate::membership_report<typename P::quorum>;
        return await<type>([&](auto h) { at<P>(leader()).async_membership(h); }).second;
    }
    /// Asks for the membership that `edit(wanted, report)` makes of the present one.
    template <class P, class Edit>
    outcome change(Edit edit) {
        auto const now = report<P>();
        auto wanted = now.wanted();
        edit(wanted, now);
        auto const [ec, result] = await<quorate::change_report>(
            [&](auto handler) { at<P>(leader()).async_change_membership(wanted, handler); });
        return {ec, result.text};
    }
    template <class P>
    outcome add_member(std::uint64_t id) {
        BOOST_REQUIRE(!start<P>(id).ec);
        return change<P>([&](auto& w, auto const&) { w.members.push_back({{id}, address(id)}); });
    }
    outcome set_voters(std::uint64_t a, std::uint64_t b, std::uint64_t c) {
        return change<original>(
            [=](auto& w, auto const&) { w.quorum = original::quorum::of(a, b, c); });
    }
    template <class P>
    void recover(std::uint64_t id) {
        auto const bad = quorate::recover_from_lost_quorum<P>(options<P>(id).store, {id},
                                                              typename P::quorum{}, {7, 7})
                             .second;
        BOOST_REQUIRE_MESSAGE(!bad, bad.text);
    }

private:
    template <class P, class Call>
    outcome start(std::uint64_t id, Call call) {
        stop(id);
        nodes_.try_emplace(id, std::in_place_type<quorate::node<counter, P>>,
                           context_.get_executor(), options<P>(id));
        auto const [ec, report] =
            await<quorate::start_report>([&](auto handler) { call(at<P>(id), handler); });
        if (ec) stop(id);
        return {ec, report.text};
    }

    wal_test::temporary_directory root_;
    boost::asio::io_context context_{1};
    std::map<std::uint64_t, std::string> addresses_;
    std::map<std::uint64_t,
             std::variant<quorate::node<counter, earlier>, quorate::node<counter, original>,
                          quorate::node<counter, edited>>>
        nodes_;
};

/// A cluster from an earlier release, which now runs the original build.
struct old_cluster : cluster {
    old_cluster() {
        bootstrap<earlier>();
        add(5);
        catch_up();
        for (std::uint64_t const id : {1U, 2U, 3U}) BOOST_REQUIRE(!start<original>(id).ec);
        catch_up();
    }
};

struct new_cluster : cluster {
    new_cluster() {
        bootstrap<original>();
        add(5);
        catch_up();
    }
};

void check_edit_is_refused(cluster& c) {
    for (std::uint64_t const id : {1U, 2U, 3U}) c.stop(id);
    BOOST_TEST(!quorate::rehearse<counter>(c.options<original>(2)).second);
    BOOST_TEST(
        (quorate::rehearse<counter>(c.options<edited>(2)).second.code == errc::wrong_quorum));
    for (std::uint64_t const id : {1U, 2U, 3U}) {
        auto const refused = c.start<edited>(id);
        BOOST_TEST(is_edit(refused), refused.text);
        BOOST_TEST(refused.text.find("one_of<Old, New>") != std::string::npos);
    }
    for (std::uint64_t const id : {1U, 2U, 3U}) BOOST_REQUIRE(!c.start<original>(id).ec);
    BOOST_TEST(c.value() == 5);

    BOOST_REQUIRE(!c.start<edited>(4).ec);
    auto const added = c.change<original>([&](auto& wanted, auto const&) {
        wanted.members.push_back({{4}, c.address(4)});
    });
    BOOST_TEST(added.text.find("has been edited") != std::string::npos, added.text);
    BOOST_TEST(c.status(4).last_index.value == 0U);
}

}  // namespace

// (rule: rules-keep-their-answers)
BOOST_FIXTURE_TEST_CASE(an_edit_is_refused_on_old_disks_and_on_empty_ones, new_cluster) {
    BOOST_TEST(*report<original>().configuration.current.rule_digest != 0U);
    BOOST_TEST(!std::filesystem::exists(path(1) + "/quorum_rule"));
    check_edit_is_refused(*this);
}

BOOST_FIXTURE_TEST_CASE(old_data_gains_a_record_that_an_earlier_release_ignores, old_cluster) {
    check_edit_is_refused(*this);
    stop(4);
    BOOST_TEST(*report<original>().configuration.current.rule_digest == 0U);
    BOOST_REQUIRE(!start<earlier>(3).ec);
    catch_up();
}

BOOST_FIXTURE_TEST_CASE(an_upgrade_moves_the_record_into_the_log, old_cluster) {
    auto const upgrade = [](auto& wanted, auto const& now) { wanted.level = now.level_known; };
    stop(3);
    value();  // another node leads
    BOOST_REQUIRE(!start<earlier>(3).ec);
    catch_up();
    auto const early = change<original>(upgrade);
    BOOST_TEST(early.text.find("the record of the quorum rule") != std::string::npos, early.text);

    BOOST_REQUIRE(!start<original>(3).ec);
    catch_up();
    until([&] {
        auto const now = report<original>();
        return now.level_possible == now.level_known;
    });
    auto const done = change<original>(upgrade);
    BOOST_REQUIRE_MESSAGE(!done.ec, done.text);
    catch_up();
    stop(2);
    std::filesystem::remove(path(2) + "/quorum_rule");
    BOOST_TEST(is_edit(start<edited>(2)));
}

// No handshake follows a change, so only the log can tell.
BOOST_FIXTURE_TEST_CASE(an_edit_passes_until_a_change_makes_it_matter, new_cluster) {
    BOOST_REQUIRE(!add_member<original>(4).ec);
    catch_up();
    BOOST_REQUIRE(!set_voters(1, 2, 4).ec);
    catch_up();
    stop(2);
    value();  // another node leads
    BOOST_REQUIRE(!start<edited>(2).ec);
    catch_up();
    auto const before = status(2).commit;
    BOOST_TEST(!set_voters(1, 2, 3).ec);
    until([&] { return status(2).failure.code == errc::wrong_quorum; });
    stop(2);
    // It has not stored the change, or it could not start.
    BOOST_TEST(!quorate::rehearse<counter>(options<edited>(2)).second);
    BOOST_TEST((before < status(leader()).commit));
}

// (rule: any-type-can-start-again)
BOOST_FIXTURE_TEST_CASE(a_recovered_node_is_pending_until_its_voters_are_back, new_cluster) {
    wipe(1);
    wipe(3);
    stop(2);
    recover<original>(2);
    BOOST_REQUIRE(!start<original>(2).ec);
    BOOST_TEST(is_pending());

    auto const second = add_member<original>(1);
    BOOST_TEST(second.text ==
               "the members are majority of (2), pending majority of (1,2,3), learners {1}");
    auto const without =
        change<original>([](auto& wanted, auto const&) { wanted.members.pop_back(); });
    BOOST_TEST(without.text.find("node 2 is the only voter") != std::string::npos, without.text);
    stop(1);
    BOOST_REQUIRE(!start<original>(2).ec);
    BOOST_TEST(is_pending());

    BOOST_REQUIRE(!start<original>(1).ec);
    catch_up();
    BOOST_TEST(add_member<original>(3).text == "the members are majority of (1,2,3)");
    catch_up();
    BOOST_TEST(is_edit(start<edited>(2)));
    BOOST_TEST(value() == 5);
}

// The survivor's log has the old answers, and each new member receives them.
BOOST_FIXTURE_TEST_CASE(a_replaced_system_blocks_neither_a_recovery_nor_new_members, new_cluster) {
    wipe(2);
    wipe(3);
    stop(1);
    recover<edited>(1);
    BOOST_REQUIRE(!start<edited>(1).ec);
    for (std::uint64_t const id : {2U, 3U}) {
        BOOST_TEST(!add_member<edited>(id).ec);
        catch_up();
    }
    BOOST_REQUIRE(!start<edited>(2).ec);
    BOOST_TEST(value() == 5);
    BOOST_TEST(is_edit(start<original>(3)));
}

BOOST_FIXTURE_TEST_CASE(a_restored_cluster_returns_to_its_rule_with_other_ids, new_cluster) {
    auto const file = path(0);
    quorate::work_progress progress;
    {
        auto [ec, backup] = await<quorate::node<counter, original>::backup>(
            [&](auto handler) { quorate::backups::async_take(at<original>(leader()), handler); });
        BOOST_REQUIRE(!ec);
        BOOST_REQUIRE(!quorate::backups::write(backup, file, progress));
    }
    for (std::uint64_t const id : {1U, 2U, 3U}) wipe(id);
    auto const bad = quorate::backups::restore<counter>(file, options<original>(1),
                                                        original::quorum{}, address(1), progress)
                         .second;
    BOOST_REQUIRE_MESSAGE(!bad, bad.text);
    BOOST_REQUIRE(!start<original>(1).ec);
    BOOST_TEST(is_pending());

    for (std::uint64_t const id : {4U, 5U}) BOOST_TEST(!add_member<original>(id).ec);
    catch_up();
    BOOST_TEST(set_voters(1, 4, 6).text.find("voter 6 is not in the list") != std::string::npos);
    BOOST_TEST(set_voters(1, 4, 5).text == "the members are majority of (1,4,5)");
    stop(1);
    BOOST_TEST(value() == 5);
}

BOOST_AUTO_TEST_SUITE_END()
