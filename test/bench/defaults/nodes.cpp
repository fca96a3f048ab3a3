// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The scenarios of defaults.py for embedded nodes. This file also compiles with release 0.4.
#include <algorithm>
#include <atomic>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <future>
#include <quorate.hpp>
#include <quorate/backups/file.hpp>
#include <quorate/backups/restore.hpp>
#include <quorate/backups/take.hpp>
#include <utility>
#include "cluster.hpp"

namespace quorate_bench::defaults::embedded {

using nodes = cluster<quorate::default_policies>;
using node = nodes::node;

/// The longest delay of a timer of 1 ms on the node's executor, while `work` runs.
double timer_delay_during(node& n, std::function<void()> const& work) {
    asio::steady_timer timer{n.get_executor()};
    std::atomic<bool> is_done = false;
    std::promise<double> result;
    auto delay = result.get_future();
    std::function<void(double)> const wait = [&](double longest) {
        timer.expires_after(std::chrono::milliseconds{1});
        timer.async_wait([&, longest](auto const&) {
            auto const now = std::max(longest, microseconds(steady::now() - timer.expiry()) / 1e6);
            if (is_done) std::promise{std::move(result)}.set_value(now);
            else wait(now);
        });
    };
    asio::post(n.get_executor(), [&] { wait(0); });
    work();
    is_done = true;
    return delay.get();
}

void fill(node& leader, std::uint32_t keys, std::uint32_t value_bytes) {
    constexpr std::uint32_t step = 10'000;
    for (std::uint32_t done = 0; done < keys; done += step)
        leader.async_propose(store::fill{std::min(step, keys - done), value_bytes}, use_future)
            .get();
}

void elections(nodes& c, std::uint32_t keys) {
    auto& leader = c.bootstrap(3);
    fill(leader, keys, keys <= 10'000'000 ? 100 : 8);
    for (std::uint64_t id = 1; id <= 3; ++id) nodes::await_commit(c[id], leader);
    auto const before = leader.status().term.value;
    quorate::backups::async_take(leader, use_future).get();
    print("elections", static_cast<double>(c.write_and_find_leader().status().term.value - before));
}

void snapshot(nodes& c, std::uint32_t keys) {
    auto& n = c.bootstrap(1);
    fill(n, keys, 100);
    auto const take = [&] { n.async_take_snapshot(use_future).get(); };
    print("timer",
          timer_delay_during(n, [&] { print_longest_writes([&] { nodes::write(n); }, take); }));
}

void backup(nodes& c, std::uint32_t keys) {
    auto& n = c.bootstrap(1);
    fill(n, keys, 100);
    auto const path = c.directory() + "/backup";
    quorate::work_progress progress;
    node::backup taken;
    auto const taking = seconds([&] { taken = quorate::backups::async_take(n, use_future).get(); });
    auto const copying = seconds([&] {
        auto const bad = quorate::backups::write(taken, path, progress);
        check(!bad, bad.text);
    });
    print("bytes", static_cast<double>(taken.id().digest.bytes));
    print("backup", taking + copying);
    print("copy", copying);
    auto const options = c.options_of(2);
    print("restore", seconds([&] {
              auto const bad =
                  quorate::backups::restore<store>(path, options, quorate::majority::of(2),
                                                   options.transport.listen, progress)
                      .second;
              check(!bad, bad.text);
          }));
}

void restart(nodes& c, std::uint32_t size) {
    auto& leader = c.bootstrap(size);
    for (std::uint64_t id = 1; id <= size; ++id) nodes::await_commit(c[id], leader);
    print("stop", seconds([&] { c.stop_all(); }));
    print("restart", seconds([&] {
              c.open(size);
              c.write_and_find_leader();
          }));
}

void catch_up(nodes& c, std::uint32_t commands) {
    auto& leader = c.bootstrap(1);
    fill_log(leader, commands);
    auto& learner = c[2];
    learner.async_join(use_future).get();
    auto wanted = leader.async_membership(use_future).get().wanted();
    wanted.members.push_back({{2}, learner.local_address()});
    print("catch_up", seconds([&] {
              leader.async_change_membership(wanted, use_future).get();
              nodes::await_commit(learner, leader);
          }));
}

void writes(nodes& c, std::uint32_t size) { print_write_rates(c.bootstrap(size)); }

}  // namespace quorate_bench::defaults::embedded

int main(int argc, char** argv) {
    using namespace quorate_bench::defaults::embedded;
    quorate_bench::defaults::run_scenario<quorate::default_policies>(argc, argv,
                                                                     {{"elections", elections},
                                                                      {"snapshot", snapshot},
                                                                      {"backup", backup},
                                                                      {"restart", restart},
                                                                      {"catch_up", catch_up},
                                                                      {"writes", writes}});
}
