// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_NODE_EMBEDDED_CLUSTER_HPP
#define QUORATE_TEST_NODE_EMBEDDED_CLUSTER_HPP

#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <functional>
#include <quorate/node.hpp>
#include <string>
#include <utility>
#include <vector>
#include "node_cluster.hpp"

namespace quorate_test {

struct told_lines {
    std::vector<std::string> lines;
};

/// Nodes whose machines and options come from the test at every start.
template <class Machine>
struct embedded_cluster : told_lines, basic_cluster<test_policies, Machine> {
    using base = basic_cluster<test_policies, Machine>;
    using options_type = quorate::node_options<test_policies>;

    explicit embedded_cluster(std::function<Machine(std::uint64_t)> make_machine,
                              std::uint64_t nodes = 3)
        : base{nodes}, machine_of{std::move(make_machine)} {}

    /// Node 1 bootstraps, unless the options say otherwise.
    void launch(std::uint64_t id) {
        this->destroy(id);
        this->settle();
        auto o = base::options(id, *this);
        o.observer.lines = &lines;
        if (configure) configure(o);
        bool const has_list = id == 1 || o.import_from;
        this->make(id, std::move(o), machine_of(id));
        auto const started = [](error_code, quorate::start_report const&) {};
        if (has_list) (*this)[id].async_bootstrap(this->list(), this->everyone(), started);
        else (*this)[id].async_join(started);
    }
    void launch_all() {
        for (std::uint64_t id = 1; id <= this->size(); ++id) launch(id);
    }
    void halt(std::uint64_t id) {
        this->destroy(id);
        this->settle();
    }

    template <class Command>
    auto write(Command command) {
        BOOST_REQUIRE(this->until([&] { return this->leader() != 0; }));
        outcome_of_call<quorate::proposal_result<Machine>> written;
        (*this)[this->leader()].async_propose(typename Machine::command{std::move(command)},
                                              written.handler());
        BOOST_REQUIRE(this->until([&] { return written.calls != 0; }));
        BOOST_REQUIRE_MESSAGE(!written.ec, quorate::message_of(written.ec));
        return written.value;
    }
    template <class Query>
    std::int64_t read(std::uint64_t id, Query query) {
        BOOST_REQUIRE(has_caught_up(id));
        outcome_of_call<std::int64_t> answer;
        (*this)[id].async_read(query, answer.handler());
        BOOST_REQUIRE(this->until([&] { return answer.calls != 0; }));
        BOOST_REQUIRE(!answer.ec);
        return answer.value;
    }
    bool has_caught_up(std::uint64_t id) {
        return this->until([&] {
            auto const own = (*this)[id].status();
            return own.leader && own.leader.value == this->leader() &&
                   own.applied == (*this)[own.leader.value].status().last_index;
        });
    }
    /// At all nodes that exist.
    void take_snapshots() {
        for (std::uint64_t id = 1; id <= this->size(); ++id) {
            if (!this->has(id)) continue;
            BOOST_REQUIRE(has_caught_up(id));
            outcome_of_call<quorate::snapshot_report> taken;
            (*this)[id].async_take_snapshot(taken.handler());
            BOOST_REQUIRE(this->until([&] { return taken.calls != 0; }));
            BOOST_REQUIRE(!taken.ec);
        }
    }
    /// Stops a node, and writes `filler` twice, so that the node will need a snapshot.
    template <class Command>
    void leave_out(std::uint64_t id, Command const& filler) {
        halt(id);
        this->pass(20s);  // nobody keeps entries for its last transfer
        for (int i = 0; i != 2; ++i) {
            write(filler);
            take_snapshots();
        }
    }

    /// Whether the node stops with a failure that has these words.
    boost::test_tools::predicate_result stops_with(std::uint64_t id, std::string const& words) {
        this->until([&] { return (*this)[id].status().state == quorate::run_state::stopped; });
        std::string const text = (*this)[id].status().failure.text;
        boost::test_tools::predicate_result found{text.find(words) != std::string::npos};
        found.message() << "the failure is: " << text;
        return found;
    }
    bool was_told(std::string const& words) const {
        return std::ranges::any_of(lines, [&](auto const& l) { return l.find(words) != l.npos; });
    }

    std::function<Machine(std::uint64_t)> machine_of;
    std::function<void(options_type&)> configure;
};

}  // namespace quorate_test

#endif
