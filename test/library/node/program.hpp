// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_NODE_PROGRAM_HPP
#define QUORATE_TEST_NODE_PROGRAM_HPP

#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/node.hpp>
#include <string>
#include <utility>
#include "node_cluster.hpp"
#include "three_nodes.hpp"

namespace quorate_test {

/// One run of a program on a real directory, as the only member. It ends without `async_stop`.
template <class Machine>
class program {
public:
    explicit program(std::string const& directory) {
        quorate::node_options o;
        o.id = {1};
        o.store.directory = directory;
        o.nobody_else = true;
        node_.emplace(context_.get_executor(), o);
        auto const [ec, report] = call<quorate::start_report>([&](auto done) {
            node_->async_bootstrap({{{1}, "127.0.0.1:0"}}, done);
        });
        error = ec;
        text = report.text;
        if (!ec)
            call<quorate::node_status>(
                [&](auto done) { node_->async_wait(quorate::until::leader_known, done); });
    }

    typename Machine::result write(typename Machine::command command = {}) {
        BOOST_REQUIRE_MESSAGE(!error, text);
        auto const [ec, result] =
            call<typename Machine::result>([&](auto done) { node_->async_propose(command, done); });
        BOOST_REQUIRE_MESSAGE(!ec, ec.message());
        return result;
    }
    std::string read(auto query) {
        auto const [ec, answer] =
            call<std::string>([&](auto done) { node_->async_read(query, done); });
        return ec ? ec.message() : answer;
    }
    /// Returns the index of the snapshot.
    std::uint64_t snapshot() {
        BOOST_REQUIRE_MESSAGE(!error, text);
        call<quorate::office>([&](auto done) { node_->async_lead(done); });
        auto const taken =
            call<quorate::snapshot_report>([&](auto done) { node_->async_take_snapshot(done); });
        BOOST_REQUIRE(!taken.first);
        return taken.second.at.index.value;
    }
    void await_compaction(std::uint64_t index) {
        run_until([&] { return index <= node_->status().base.value; });
        outcome_of_call<void> stopped;
        node_->async_stop(stopped.handler());
        run_until([&] { return stopped.calls != 0; });
    }
    void raise_level() {
        call<quorate::office>([&](auto done) { node_->async_lead(done); });
        auto const now = call<quorate::membership_report<quorate::majority>>([&](auto done) {
                             node_->async_membership(done);
                         }).second;
        auto wanted = now.wanted();
        wanted.level = now.level_known;
        BOOST_REQUIRE(!call<quorate::change_report>([&](auto done) {
                           node_->async_change_membership(wanted, done);
                       }).first);
    }
    bool reports(std::string const& part) const { return text.find(part) != std::string::npos; }

    error_code error;
    std::string text;

    void run_until(auto holds) {
        auto const end = std::chrono::steady_clock::now() + 60s;
        while (!holds() && std::chrono::steady_clock::now() < end) context_.run_one_for(100ms);
        BOOST_REQUIRE(holds());
    }

private:
    template <class T>
    std::pair<error_code, T> call(auto begin) {
        outcome_of_call<T> done;
        begin(done.handler());
        run_until([&] { return done.calls != 0; });
        return {done.ec, done.value};
    }

    boost::asio::io_context context_;
    std::optional<quorate::node<Machine>> node_;
};

}  // namespace quorate_test

#endif
