// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <optional>
#include <quorate/driver/detail/peers/network.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/one_of.hpp>
#include <quorate/quorums/weighted.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_network)

// That what dial_list decides is done, at once; what it decides is in dial_list.cpp.

using namespace quorate;

namespace {

/// Writes down what an endpoint is told.
struct noting {
    struct options {
        std::string* calls = nullptr;
    };
    template <class Strand, class Receiver>
    struct endpoint {
        endpoint(Strand const&, options const& o, Receiver&) : calls{*o.calls} {}
        failure listen(local_identity const& who) {
            note("listen " + std::to_string(who.self.id.value));
            return {};
        }
        void bind_cluster(cluster_id) { note("bind"); }
        void introduce(local_identity const& who) { note("introduce " + who.first_members); }
        void ask(node_id id, std::string const& address) {
            note(std::to_string(id.value) + "?" + address);
        }
        void connect(node_id id, std::string const& address) {
            note(std::to_string(id.value) + "@" + address);
        }
        void disconnect(node_id id) { note("-" + std::to_string(id.value)); }
        bool send(parcel&&) { return true; }
        void flush() { note("flush"); }
        void close() { note("close"); }
        std::string local_address() const { return "here"; }
        void note(std::string const& call) { calls += call + "\n"; }
        std::string& calls;
    };
};

struct strand {};

using quorum = one_of<majority, weighted>;

membership::configuration<quorum> alone_with(std::uint64_t other) {
    membership::electorate<quorum> e{majority::of(1, other), {}};
    e.members = {{{{1}, {1, 1}}, "a", {1}}, {{{other}, {other, 1}}, "b", {2}}};
    return {std::move(e), std::nullopt, {3}};
}

struct bench {
    std::string calls;
    driver::mail mail{[](void*) {}, nullptr};
    driver::network<noting, strand> net{mail};

    bench() {
        BOOST_TEST(!net.is_open());
        BOOST_TEST(!net.send({}));
        net.flush();
        BOOST_TEST(net.local_address() == "");
        local_identity self;
        self.self = {{1}, {1, 1}};
        BOOST_TEST(!net.listen({}, {&calls}, self, {}));
        BOOST_TEST(said() == "listen 1\n");
    }
    std::string said() { return std::exchange(calls, {}); }
    void meet(std::uint64_t id, std::string answered_at = {}, cluster_id cluster = {}) {
        net.meet({{{id}, {id, 1}}, {1}, cluster, "there", {}, std::move(answered_at)});
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(the_kinds_of_a_configuration_are_those_of_both_halves) {
    auto c = alone_with(2);
    BOOST_TEST((driver::quorum_kinds(c) == std::vector<std::string>{"majority"}));
    auto const alone = *weighted::make(std::vector<quorums::weight_of>{{{1}, 1}});
    c.target = membership::electorate<quorum>{alone, {c.current.members[0]}};
    BOOST_TEST((driver::quorum_kinds(c) == std::vector<std::string>{"majority", "weighted"}));
}

BOOST_AUTO_TEST_CASE(each_event_is_obeyed_at_once) {
    bench b;
    b.net.dial({3}, "c");
    BOOST_TEST(b.said() == "3@c\n");
    b.net.follow(alone_with(2), {{3}, {7}});
    BOOST_TEST(b.said() == "-3\n2@b\n");
    b.meet(2, "b");
    BOOST_TEST((b.net.store_of({2}) == incarnation{2, 1}));
    b.net.ask({4}, "d");
    BOOST_TEST(b.said() == "4?d\n");
    local_identity self;
    self.first_members = "1=a";
    b.net.introduce(self);
    BOOST_TEST(b.said() == "introduce 1=a\n");
    b.meet(5);
    BOOST_TEST(b.said() == "5@there\n");
    b.net.on_lost({5}, true);
    BOOST_TEST(b.said() == "-5\n");
    b.meet(6, {}, {0xD, 0});
    b.said();
    b.net.bind_cluster({0xC, 0});
    BOOST_TEST(b.said() == "bind\n-6\n");
    b.net.close();
    BOOST_TEST(b.said() == "close\n");
}

// A joiner that still dials the asker may lose the answer to the first question for votes.
BOOST_AUTO_TEST_CASE(the_message_that_names_the_cluster_comes_again_when_its_sender_is_reached) {
    for (bool const reached_before : {false, true}) {
        bench b;
        parcel first;
        first.message.from = {{2}, {2, 1}};
        b.meet(2, {}, {0xC, 0});
        if (reached_before) b.meet(2, "there", {0xC, 0});
        b.net.keep(std::move(first));
        b.net.bind_cluster({0xC, 0});
        BOOST_TEST((b.net.take_kept().message.from.id == node_id{2}));
        BOOST_TEST(b.mail.take().empty());
        b.meet(2, "there", {0xC, 0});
        auto const& letters = b.mail.take();
        BOOST_REQUIRE(letters.size() == (reached_before ? 0U : 1U));
        if (reached_before) continue;
        auto const& d = std::get<driver::mail::delivered>(letters[0]);
        BOOST_TEST((d.parcel.message.from.id == node_id{2} && d.sender == cluster_id{0xC, 0}));
        b.meet(2, "there", {0xC, 0});
        BOOST_TEST(b.mail.take().empty());  // once
    }
}

BOOST_AUTO_TEST_SUITE_END()
