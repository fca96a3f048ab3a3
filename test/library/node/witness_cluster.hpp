// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_NODE_WITNESS_CLUSTER_HPP
#define QUORATE_TEST_NODE_WITNESS_CLUSTER_HPP

#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <quorate/node.hpp>
#include <set>
#include <string>
#include <utility>
#include <vector>
#include "node_cluster.hpp"

namespace quorate_test {

/// A base class, so that the lines outlive the nodes.
struct lines_by_node {
    std::map<std::uint64_t, std::vector<std::string>> lines;
};

/// By default the servers 1 and 2, and the witness 3. Node 1 leads first.
template <class Policies, class Machine = counter>
class basic_witness_cluster : public lines_by_node, public basic_cluster<Policies, Machine> {
    using base = basic_cluster<Policies, Machine>;

public:
    using options_type = quorate::node_options<Policies>;
    using report_type = quorate::membership_report<typename base::quorum>;
    using start_outcome = outcome_of_call<quorate::start_report>;
    using base::base;

    options_type options_of(std::uint64_t id) {
        auto o = this->options(id, *this);
        o.witness = witnesses.contains(id);
        o.observer.lines = &lines[id];
        if (setup) setup(o);
        return o;
    }
    std::vector<quorate::first_member> first_members(std::uint64_t count = 3) const {
        auto all = this->list();
        all.resize(count);
        for (auto& m : all) m.witness = witnesses.contains(m.id.value);
        return all;
    }

    void stop(std::uint64_t id) {
        this->destroy(id);
        this->settle();
    }
    void construct(std::uint64_t id) {
        stop(id);
        this->make(id, options_of(id));
    }
    start_outcome try_open(std::uint64_t id) {
        construct(id);
        start_outcome opened;
        (*this)[id].async_open(opened.handler());
        return await(opened);
    }
    void open(std::uint64_t id) {
        auto const opened = try_open(id);
        BOOST_REQUIRE_MESSAGE(!opened.ec, opened.value.text);
    }
    /// Starts the node with an empty disk.
    void join(std::uint64_t id) {
        stop(id);
        this->wipe(id);
        construct(id);
        start_outcome joined;
        (*this)[id].async_join(joined.handler());
        BOOST_REQUIRE(!await(joined).ec);
    }
    start_outcome try_bootstrap(std::uint64_t id,
                                std::vector<quorate::first_member> const& members) {
        construct(id);
        start_outcome started;
        if (members.size() == this->size())
            (*this)[id].async_bootstrap(members, this->everyone(), started.handler());
        else (*this)[id].async_bootstrap(members, started.handler());
        return await(started);
    }
    /// Bootstraps the first `count` nodes.
    void start(std::uint64_t count = 3) {
        for (std::uint64_t id = 2; id <= count; ++id) join(id);
        BOOST_REQUIRE(!try_bootstrap(1, first_members(count)).ec);
        await_protection();
        BOOST_REQUIRE(this->leader() == 1U);
        for (auto& of_node : lines) of_node.second.clear();
    }

    void await(std::function<bool()> const& holds) { BOOST_REQUIRE(this->until(holds)); }
    template <class T>
    outcome_of_call<T> await(outcome_of_call<T> const& call) {
        await([&] { return call.calls != 0; });
        return call;
    }
    /// Waits until the cluster is protected, and every running node has applied the whole log.
    void await_protection() {
        await([this] {
            if (this->leader() == 0) return false;
            auto const ahead = (*this)[this->leader()].status();
            for (std::uint64_t id = 1; id <= this->size(); ++id)
                if (this->has(id) && (*this)[id].status().applied != ahead.last_index) return false;
            return !ahead.exposed;
        });
    }

    template <class Command>
    auto try_write(std::uint64_t at, Command command) {
        outcome_of_call<quorate::proposal_result<Machine, Command>> done;
        (*this)[at].async_propose(std::move(command), done.handler());
        return await(done);
    }
    /// Writes at the leader, once there is one.
    auto write(typename Machine::command command) {
        await([this] { return this->leader() != 0; });
        auto done = try_write(this->leader(), std::move(command));
        BOOST_REQUIRE_MESSAGE(!done.ec, quorate::message_of(done.ec));
        return done.value;
    }
    std::int64_t read(std::uint64_t at) {
        outcome_of_call<std::int64_t> done;
        (*this)[at].async_read([](Machine const& m) { return m.value; }, done.handler());
        BOOST_REQUIRE(!await(done).ec);
        return done.value;
    }
    void take_snapshot(std::uint64_t at) {
        outcome_of_call<quorate::snapshot_report> taken;
        (*this)[at].async_take_snapshot(taken.handler());
        BOOST_REQUIRE(!await(taken).ec);
    }

    report_type look(std::uint64_t at) {
        outcome_of_call<report_type> report;
        (*this)[at].async_membership(report.handler());
        BOOST_REQUIRE(!await(report).ec);
        return report.value;
    }
    outcome_of_call<quorate::change_report> try_change(
        std::uint64_t at, quorate::wanted_membership<typename base::quorum> wanted) {
        outcome_of_call<quorate::change_report> done;
        (*this)[at].async_change_membership(std::move(wanted), done.handler());
        return await(done);
    }

    /// How many lines of this node's observer contain the text.
    std::ptrdiff_t count_lines(std::uint64_t id, char const* text) {
        return std::ranges::count_if(lines[id], [&](std::string const& line) {
            return line.find(text) != std::string::npos;
        });
    }

    std::set<std::uint64_t> witnesses{3};      ///< the nodes that start in that role
    std::function<void(options_type&)> setup;  ///< changes the options of each start
};
using witness_cluster = basic_witness_cluster<test_policies>;

/// For BOOST_TEST, which then prints the text.
inline boost::test_tools::predicate_result mentions(std::string const& text, char const* part) {
    boost::test_tools::predicate_result result{text.find(part) != std::string::npos};
    result.message() << text;
    return result;
}

}  // namespace quorate_test

#endif
