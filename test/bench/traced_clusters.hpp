// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_BENCH_TRACED_CLUSTERS_HPP
#define QUORATE_TEST_BENCH_TRACED_CLUSTERS_HPP

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <quorate/client.hpp>
#include <quorate/host.hpp>
#include <quorate/serve.hpp>
#include <random>
#include <string>
#include <utility>
#include <vector>
#include "costs.hpp"
#include "measure.hpp"
#include "nodes.hpp"
#include "skeleton.hpp"
#include "trace.hpp"

/// The load of nodes.hpp for two more kinds of cluster: servers with a remote client, and hosts.
/// Each function measures one width.
namespace quorate_bench {

/// For a child: writes through `target`, and reports the result.
template <class Target>
void run_load(child_processes& children, boost::asio::io_context& context, Target& target,
              settings const& how) {
    auto const load = children.make_load(target, context.get_executor(), operation::write, how);
    load->begin();
    context.run();
}
inline point next_write_report(child_processes& children, settings const& how) {
    auto const p = children.next_report(how);
    check(p.failed == 0, "writes have failed");
    return p;
}

/// Three servers, and a `quorate::client` that writes in a session from a fourth process.
inline point remote_writes(settings const& how) {
    run_directory const directory{how.directory};
    auto const addresses = free_addresses(6);  // for peers, then for clients
    child_processes children{4};
    for (std::size_t i = 0; i < 3; ++i)
        children.start([&] {
            auto const id = std::to_string(i + 1);
            std::vector<std::string> words{
                "bench",
                "--id=" + id,
                "--dir=" + directory.path() + "/" + id,
                "--peer=" + addresses[i],
                "--client=" + addresses[3 + i],
                "--snapshot-log=" + std::to_string(skeleton::snapshot_bytes >> 20U),
                i != 0 ? "--join"
                       : "--bootstrap=1=" + addresses[0] + ",2=" + addresses[1] +
                             ",3=" + addresses[2]};
            std::vector<char*> argv;
            argv.reserve(words.size());
            for (auto& word : words) argv.push_back(word.data());
            check(std::freopen("/dev/null", "w", stdout) && std::freopen("/dev/null", "w", stderr),
                  "cannot discard the log of a server");
            quorate::serve<sink>(static_cast<int>(argv.size()), argv.data());
        });
    children.start([&] {
        boost::asio::io_context context{1};
        auto const work = boost::asio::make_work_guard(context);
        quorate::client<sink> client{context.get_executor(), {.servers = {addresses[3]}}};
        run_load(children, context, client, how);
    });
    return next_write_report(children, how);
}

/// Proposes each command to a random one of the groups that a host leads.
class led_groups {
public:
    led_groups(quorate::host<sink>& host, std::uint64_t seed) : host_{host}, random_{seed} {
        for (auto const group : host.groups())
            if (host.find(group)->status().is_leader()) groups_.push_back(group);
        check(!groups_.empty(), "a host leads no group; use more groups");
    }
    template <class Handler>
    void async_propose(std::string const& command, Handler&& handler) {
        host_.find(groups_[random_() % groups_.size()])
            ->async_propose(command, std::forward<Handler>(handler));
    }

private:
    quorate::host<sink>& host_;
    std::vector<quorate::group_id> groups_;
    std::mt19937_64 random_;
};

/// Three hosts with a replica of each group. Each has a third of the writes in flight, rounded up.
/// The rate and the costs are those of all hosts, and the latencies those of one.
inline point group_writes(settings how, std::uint32_t groups) {
    run_directory const directory{how.directory};
    std::vector<quorate::first_member> members;
    for (auto const& address : free_addresses(3))
        members.push_back({{members.size() + 1}, address});
    how.widths = {(how.widths.front() + 2) / 3};
    auto const require = [](error_code ec) { check(!ec, quorate::message_of(ec)); };
    child_processes children{members.size()};
    for (auto const& self : members)
        children.start([&] {
            boost::asio::io_context context{1};
            auto const work = boost::asio::make_work_guard(context);
            boost::asio::thread_pool disk{4};
            quorate::host<sink>::options o;
            o.id = self.id;
            o.name = "bench";
            o.directory = directory.path() + "/" + std::to_string(self.id.value);
            o.transport.listen = self.address;
            o.disk = disk.get_executor();
            quorate::host<sink> host{context.get_executor(), o};
            host.async_open([&](error_code ec) {
                require(ec);
                for (std::uint64_t group = 1; group <= groups && self.id.value == 1; ++group)
                    host.async_create({group}, members, require);
            });
            while (host.status().resting != groups) context.run_for(std::chrono::milliseconds{20});
            context.run_for(std::chrono::milliseconds{200});  // the others look before any wakes
            led_groups target{host, self.id.value};
            run_load(children, context, target, how);
        });
    auto all = next_write_report(children, how);
    auto const own_rate = all.per_second;
    for (std::size_t i = 1; i < members.size(); ++i)
        all.per_second += next_write_report(children, how).per_second;
    all.each = costs::of_one({}, all.each, all.per_second / own_rate);
    return all;
}

}  // namespace quorate_bench

#endif
