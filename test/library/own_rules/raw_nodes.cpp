// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Raw nodes whose quorum type is the program's own (rule: rules-keep-their-answers).
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <fstream>
#include <iterator>
#include <library/raw/rig.hpp>
#include <map>
#include <quorate/codec.hpp>
#include <quorate/raw_node.hpp>
#include <string>
#include <support/three_seats.hpp>
#include <utility>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(own_rules_raw_nodes)

using namespace quorate_test;
using quorate::errc;
using raw_rig::text;
using raw_rig::view;

namespace {

using earlier = quorate::majority;
using original = three_seats<build::original>;
using edited = three_seats<build::edited>;

/// Three nodes, of which any can be restarted as another build.
class cluster {
public:
    template <class Q>
    quorate::raw_node<Q>& start(std::uint64_t id) {
        quorate::raw_recovery found;
        for (auto const& [key, record] : disks[id]) found.add(key, view(record));
        states[id].clear();
        nodes_.erase(id);
        nodes_.try_emplace(id, std::in_place_type<quorate::raw_node<Q>>,
                           quorate::raw_options{.id = {id}, .cluster = "test"}, std::move(found),
                           id, now);
        return at<Q>(id);
    }
    template <class Q>
    quorate::raw_node<Q>& at(std::uint64_t id) {
        return std::get<quorate::raw_node<Q>>(nodes_.at(id));
    }
    template <class Q>
    void bootstrap() {
        for (std::uint64_t const id : {1U, 2U, 3U}) start<Q>(id);
        BOOST_REQUIRE(!at<Q>(1).bootstrap({Q::of(1, 2, 3)}, 0, now));
        write("a");
    }
    /// Ten seconds pass.
    void run() {
        for (int step = 0; step < 1000; ++step) {
            now += std::chrono::milliseconds{10};
            for (auto const& m : std::exchange(wire_, {}))
                std::visit([&](auto& n) { n.receive(view(m.bytes), now); }, nodes_.at(m.to));
            for (auto& [id, node] : nodes_)
                std::visit([&, self = id](auto& n) { turn(self, n); }, node);
        }
    }
    std::uint64_t leader() {
        run();
        for (auto& [id, node] : nodes_)
            if (std::visit([](auto& n) { return n.leader(); }, node).value == id) return id;
        return 0;
    }
    void write(std::string const& command) {
        std::visit([&](auto& n) { BOOST_REQUIRE(!n.propose(view(command), 1, now)); },
                   nodes_.at(leader()));
        run();
    }

    quorate::instant now;
    std::map<std::uint64_t, std::map<std::uint64_t, std::string>> disks;
    std::map<std::uint64_t, std::string> states;

private:
    template <class Node>
    struct io {
        void send(quorate::node_id to, quorate::bytes_view m) {
            c.wire_.push_back({id, to.value, text(m)});
        }
        void store(std::uint64_t key, quorate::bytes_view record) {
            c.disks[id][key] = text(record);
            node.durable(key, c.now);
        }
        void load(std::uint64_t first, std::uint64_t last) {
            for (auto key = first; key <= last; ++key) node.loaded(key, view(c.disks[id][key]));
        }
        void apply(quorate::log_index, quorate::bytes_view command) {
            c.states[id] += text(command);
        }
        static void completed(std::uint64_t, quorate::failure const&) {}

        cluster& c;
        std::uint64_t id;
        Node& node;
    };
    template <class Node>
    void turn(std::uint64_t id, Node& node) {
        io<Node> calls{*this, id, node};
        node.tick(now);
        static_cast<void>(node.flush(calls));
    }

    std::vector<raw_rig::letter> wire_;
    std::map<std::uint64_t, std::variant<quorate::raw_node<earlier>, quorate::raw_node<original>,
                                         quorate::raw_node<edited>>>
        nodes_;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(an_edited_node_stores_nothing_more, cluster) {
    bootstrap<original>();
    auto const before = disks[2];
    BOOST_TEST((start<edited>(2).error().code == errc::wrong_quorum));
    write("b");
    BOOST_TEST((disks[2] == before));
    start<original>(2);
    run();
    BOOST_TEST(states[2] == "ab");
}

BOOST_FIXTURE_TEST_CASE(an_edited_node_with_an_empty_disk_never_becomes_a_member, cluster) {
    bootstrap<original>();
    auto const first = leader();
    auto const other = first % 3 + 1;
    disks[other].clear();
    auto& node = start<edited>(other);
    BOOST_REQUIRE(!at<original>(first).replace_member({other}, 2, now));
    run();
    BOOST_TEST((node.error().code == errc::wrong_quorum));
    write("b");
    BOOST_TEST(states[first] == "ab");
    BOOST_TEST(states[other] != "ab");
}

// The file is `encode_value(disks)` from that release, after `bootstrap<original>()` and a "b".
BOOST_FIXTURE_TEST_CASE(the_records_of_fb26f50a_open_and_still_refuse_an_edit, cluster) {
    std::ifstream file{QUORATE_TEST_DIR "/data/released/fb26f50a/raw_own_type", std::ios::binary};
    std::string const bytes{std::istreambuf_iterator<char>{file}, {}};
    disks = quorate::decode_value<decltype(disks)>(view(bytes)).value_or(disks);
    BOOST_TEST((start<edited>(2).error().code == errc::wrong_quorum));
    for (std::uint64_t const id : {1U, 2U, 3U}) BOOST_REQUIRE(!start<original>(id).error());
    write("c");
    for (std::uint64_t const id : {1U, 2U, 3U}) BOOST_TEST(states[id] == "abc");
}

BOOST_FIXTURE_TEST_CASE(old_data_gains_a_record_that_an_earlier_release_reads, cluster) {
    bootstrap<earlier>();
    for (std::uint64_t const id : {1U, 2U, 3U}) BOOST_TEST(!start<original>(id).error());
    write("b");
    auto const last = at<original>(1).status().last_index;
    run();
    BOOST_TEST((at<original>(1).status().last_index == last));  // it is recorded once
    for (std::uint64_t const id : {1U, 2U, 3U})
        BOOST_TEST((start<edited>(id).error().code == errc::wrong_quorum));
    for (std::uint64_t const id : {1U, 2U, 3U}) BOOST_TEST(!start<earlier>(id).error());
    write("c");
    BOOST_TEST(states[3] == "abc");
}

BOOST_AUTO_TEST_SUITE_END()
