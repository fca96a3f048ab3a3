// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The scenarios of defaults.py for calls that release 0.4 lacks, at nodes with a quorum rule.
#include <cstdint>
#include <filesystem>
#include <future>
#include <quorate.hpp>
#include <quorate/rule_policies.hpp>
#include <vector>
#include "cluster.hpp"

namespace quorate_bench::defaults::ruled {

using nodes = cluster<quorate::rule_policies>;
using node = nodes::node;

bool elects(quorate::votes v) { return 2 * v.count() > v.total(); }
bool commits(quorate::votes v) { return elects(v) && v.among(1, 2) > 0; }

void found(nodes& c, std::uint32_t size) {
    c.start(size, [&](node& n, std::uint64_t) { return n.async_start(c.list(size), use_future); });
    nodes::write(c[1]);
}

void founding(nodes& c, std::uint32_t size) {
    c.common.rule = {commits, elects};
    print("bootstrap", seconds([&] { c.bootstrap(size); }));
    c.stop_all();
    std::filesystem::remove_all(c.directory());
    print("start", seconds([&] { found(c, size); }));
}

void members(nodes& c, std::uint32_t size) {
    c.common.rule = {commits, elects};
    auto& leader = c.bootstrap(size);
    print("write", seconds([&] {
                       for (int i = 0; i < 20; ++i) nodes::write(leader);
                   }) / 20);

    quorate::node_id const added{size + 1};
    auto const address = c.options_of(added.value).transport.listen;
    c[added.value].async_join(use_future).get();
    print("add", seconds([&] { leader.async_add({added, address}, use_future).get(); }));

    c.stop(added.value);
    std::filesystem::remove_all(c.options_of(added.value).store.directory);
    c[added.value].async_join(use_future).get();
    print("replace", seconds([&] { leader.async_replace(added, use_future).get(); }));

    print("remove", seconds([&] { leader.async_remove(added, use_future).get(); }));

    std::vector<quorate::node_id> voters;
    for (std::uint64_t id = 1; id < size; ++id) voters.push_back({id});
    print("adopt_rule", seconds([&] { leader.async_adopt_rule(voters, use_future).get(); }));
}

/// Restarts all nodes. Returns the time from when node 1 knows a leader until its write completes.
double write_after_election(nodes& c, std::uint32_t size, bool program_waits) {
    c.stop_all();
    c.open(size);
    auto known = c[1].async_wait(quorate::until::leader_known,
                                 use_future([](auto const&...) { return steady::now(); }));
    if (program_waits) known.wait();
    nodes::write(c[1]);
    return microseconds(steady::now() - known.get()) / 1e6;
}

void leader_wait(nodes& c, std::uint32_t size) {
    c.common.rule = {commits, elects};
    c.bootstrap(size);
    print("waiting_program", write_after_election(c, size, true));
    print("waiting_write", write_after_election(c, size, false));
}

}  // namespace quorate_bench::defaults::ruled

int main(int argc, char** argv) {
    using namespace quorate_bench::defaults::ruled;
    quorate_bench::defaults::run_scenario<quorate::rule_policies>(
        argc, argv, {{"founding", founding}, {"members", members}, {"leader_wait", leader_wait}});
}
