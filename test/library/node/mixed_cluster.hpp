// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_NODE_MIXED_CLUSTER_HPP
#define QUORATE_TEST_NODE_MIXED_CLUSTER_HPP

#include <array>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <functional>
#include <map>
#include <quorate/node.hpp>
#include <utility>
#include "node_cluster.hpp"

namespace quorate_test {

inline constexpr std::array<std::uint64_t, 3> all_ids{1, 2, 3};

/// Three nodes that start with the `Old` machine. Those with the `New` one have a disk executor.
template <class Old, class New>
class mixed_cluster : public basic_cluster<test_policies, Old> {
public:
    using new_node = quorate::node<New, test_policies>;

    mixed_cluster() { BOOST_REQUIRE(this->start()); }
    mixed_cluster(mixed_cluster const&) = delete;
    mixed_cluster& operator=(mixed_cluster const&) = delete;
    ~mixed_cluster() {
        updated_.clear();
        settle();
    }

    /// The node with the new program; `operator[]` gives that with the old one.
    new_node& at(std::uint64_t id) { return updated_.at(id); }
    quorate::node_status status(std::uint64_t id) {
        return this->has(id) ? (*this)[id].status() : at(id).status();
    }
    /// Precondition: node 1 knows the leader.
    std::uint64_t leader() { return status(1).leader.value; }
    std::uint64_t follower() { return leader() % 3 + 1; }
    bool is_on_disk_executor() { return disk_jobs_.get_executor().running_in_this_thread(); }

    /// Like those of the base class, but they also run the disk executor. A job there may call
    /// them, and then blocks while everything else continues, as it would in a thread pool.
    void settle() {
        for (int round = 0; round != 1000; ++round) {
            this->context.restart();
            if (this->context.poll() + disk_jobs_.poll() == 0) return;
        }
        BOOST_ERROR("a node is busy without end");
    }
    void pass(quorate::duration d) {
        for (; d > 0ms; d -= 10ms) {
            this->clock.advance(10ms);
            settle();
        }
    }
    void await(std::function<bool()> const& holds) {
        settle();
        for (int i = 0; i < 6000 && !holds(); ++i) pass(10ms);
        BOOST_REQUIRE(holds());
    }
    template <class T>
    outcome_of_call<T> await(outcome_of_call<T> const& call) {
        await([&] { return call.calls != 0; });
        return call;
    }
    /// Waits until all nodes have one leader, and have applied its whole log.
    void catch_up() {
        await([this] {
            if (leader() == 0) return false;
            auto const ahead = status(leader());
            for (auto const id : all_ids)
                if (auto const s = status(id);
                    s.leader != ahead.id || s.applied != ahead.last_index)
                    return false;
            return ahead.is_leader();
        });
    }

    void stop(std::uint64_t id) {
        this->destroy(id);
        updated_.erase(id);
        settle();
    }
    /// Restarts a node with the new program.
    void update(std::uint64_t id, New&& machine = {}) {
        stop(id);
        auto o = this->options(id, *this);
        o.disk = disk_jobs_.get_executor();
        updated_.try_emplace(id, this->context.get_executor(), std::move(o), std::move(machine));
        open(at(id));
    }
    void roll_back(std::uint64_t id) {
        stop(id);
        this->make(id);
        open((*this)[id]);
    }

    /// Asks this leader to raise the level, also if some node is not connected.
    void request_upgrade(std::uint64_t id, std::uint32_t level) {
        outcome_of_call<quorate::membership_report<quorate::majority>> report;
        at(id).async_membership(report.handler());
        auto wanted = await(report).value.wanted();
        wanted.level = level;
        wanted.force = true;
        at(id).async_change_membership(wanted, [](error_code, quorate::change_report const&) {});
    }
    /// Returns when the leader has appended the upgrade's entry.
    void begin_upgrade(std::uint64_t id, std::uint32_t level) {
        request_upgrade(id, level);
        await([&] { return quorate::levels::for_machine(status(id).level, 0) == level; });
    }
    void upgrade(std::uint32_t level) {
        begin_upgrade(leader(), level);
        catch_up();
    }

    template <class Node, class Command>
    auto propose(Node& node, Command c) {
        outcome_of_call<quorate::proposal_result<typename Node::machine_type, Command>> done;
        node.async_propose(std::move(c), done.handler());
        return await(done);
    }
    /// Proposes a command that must succeed, and returns its result.
    template <class Node, class Command>
    auto write(Node& node, Command c) {
        auto done = propose(node, std::move(c));
        BOOST_REQUIRE_MESSAGE(!done.ec, done.ec.message());
        return std::move(done.value);
    }
    template <class Node>
    void take_snapshot(Node& node) {
        outcome_of_call<quorate::snapshot_report> taken;
        node.async_take_snapshot(taken.handler());
        BOOST_TEST(!await(taken).ec);
    }

private:
    template <class Node>
    void open(Node& node) {
        outcome_of_call<quorate::start_report> opened;
        node.async_open(opened.handler());
        await(opened);
        BOOST_REQUIRE_MESSAGE(!opened.ec, opened.value.text);
        catch_up();
    }

    using disk_executor = boost::asio::io_context::executor_type;
    boost::asio::io_context disk_jobs_;
    boost::asio::executor_work_guard<disk_executor> never_stops_{disk_jobs_.get_executor()};
    std::map<std::uint64_t, new_node> updated_;
};

}  // namespace quorate_test

#endif
