// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_NODE_TIMED_CLUSTER_HPP
#define QUORATE_TEST_NODE_TIMED_CLUSTER_HPP

#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <quorate/node.hpp>
#include <quorate/with_time.hpp>
#include <string>
#include <support/lease_table.hpp>
#include <utility>
#include <vector>
#include "node_cluster.hpp"

namespace quorate_test {

using test_options = quorate::node_options<test_policies>;

/// A base class, so that the lines outlive the nodes.
struct observed_lines {
    std::vector<std::string> lines;
};

/// A running cluster of a machine with quorate::with_time.
template <class Machine>
class basic_timed_cluster : observed_lines, public basic_cluster<test_policies, Machine> {
public:
    /// Each start of a node calls `setup`, which may change the options and the initial machine.
    explicit basic_timed_cluster(std::uint64_t count = 3,
                                 std::function<void(test_options&, Machine&)> setup = {})
        : basic_cluster<test_policies, Machine>{count}, setup_{std::move(setup)} {
        for (std::uint64_t id = 1; id <= count; ++id) construct(id);
        BOOST_REQUIRE(this->bootstrap());
    }

    void restart(std::uint64_t id) {
        this->destroy(id);
        this->settle();
        construct(id);
        (*this)[id].async_open([](error_code, quorate::start_report const&) {});
    }
    void await_leader() {
        BOOST_REQUIRE(this->until([this] { return this->all_know_leader(); }));
    }
    void make_leader(std::uint64_t id) {
        (*this)[this->leader()].async_transfer_leadership({id}, [](error_code) {});
        BOOST_REQUIRE(this->until([&] { return this->leader() == id && this->all_know_leader(); }));
    }
    /// Like `pass`, but each timer fires at its exact time.
    void run_for(quorate::duration time) {
        auto const end = this->clock.now() + time;
        for (this->settle(); this->clock.now() < end; this->settle())
            this->clock.advance_to(std::min(end, this->clock.next_deadline()));
    }

    template <class Command>
    auto try_propose(std::uint64_t id, Command command) {
        outcome_of_call<quorate::proposal_result<Machine, Command>> call;
        (*this)[id].async_propose(std::move(command), call.handler());
        await(call.calls);
        return call;
    }
    template <class Command>
    auto propose(std::uint64_t id, Command command) {
        auto call = try_propose(id, std::move(command));
        BOOST_REQUIRE_MESSAGE(!call.ec, call.ec.message());
        return std::move(call.value);
    }
    template <class Command>
    auto propose(Command command) {
        return propose(this->leader(), std::move(command));
    }
    /// The time that a new command sees.
    quorate::cluster_time time() { return propose(typename Machine::read_time{}); }
    /// By default, that of the leader.
    Machine state(std::uint64_t id = 0) {
        outcome_of_call<Machine> call;
        (*this)[id != 0 ? id : this->leader()].async_read([](Machine const& m) { return m; },
                                                          call.handler());
        await(call.calls);
        BOOST_REQUIRE_MESSAGE(!call.ec, call.ec.message());
        return std::move(call.value);
    }
    void take_snapshot(std::uint64_t id) {
        outcome_of_call<quorate::snapshot_report> call;
        (*this)[id].async_take_snapshot(call.handler());
        await(call.calls);
        BOOST_REQUIRE_MESSAGE(!call.ec, call.ec.message());
    }

    /// Of the leader's log.
    std::uint64_t last_index() { return (*this)[this->leader()].status().last_index.value; }
    /// How many lines of all observers contain the text.
    std::ptrdiff_t count_lines(char const* text) const {
        return std::ranges::count_if(
            lines, [&](std::string const& line) { return line.find(text) != std::string::npos; });
    }

private:
    void construct(std::uint64_t id) {
        auto o = this->options(id, *this);
        o.observer.lines = &lines;
        Machine initial;
        if (setup_) setup_(o, initial);
        this->make(id, std::move(o), std::move(initial));
    }
    void await(int const& calls) {
        BOOST_REQUIRE(this->until([&] { return calls != 0; }));
    }

    std::function<void(test_options&, Machine&)> setup_;
};
using timed_cluster = basic_timed_cluster<lease_table>;

}  // namespace quorate_test

#endif
