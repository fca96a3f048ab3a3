// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Three raw nodes with a custom quorum system, and no I/O: the network is a queue, the disk is a
// map, and the time is a variable. See doc/raw_node.md.
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <quorate/raw_node.hpp>
#include <span>
#include <string>
#include <utility>
#include <vector>
#include "../own_quorum/primary_plus_one.hpp"  // a quorum is node 1 and any other node

using quorate::bytes_view, quorate::failure, quorate::instant, quorate::log_index, quorate::node_id;
using quorate::raw_node, quorate::raw_options, quorate::raw_recovery;
using blob = std::vector<std::byte>;
using network = std::vector<std::pair<node_id, blob>>;

void check(failure const& error) {
    if (!error) return;
    std::printf("error: %s\n", error.text.c_str());
    std::exit(1);
}

struct server {
    raw_node<primary_plus_one> raft;
    network* wire;
    instant const* now;
    std::map<std::uint64_t, blob> disk{};
    std::string text{};  // the replicated state

    // `raft.flush(*this)` calls these five functions.
    void send(node_id to, bytes_view message) const {
        wire->emplace_back(to, blob{message.begin(), message.end()});
    }
    void store(std::uint64_t key, bytes_view record) {
        disk[key].assign(record.begin(), record.end());
        raft.durable(key, *now);  // with a real disk, only after the sync
    }
    void load(std::uint64_t first, std::uint64_t last) {
        for (auto key = first; key <= last; ++key) raft.loaded(key, disk[key]);
    }
    void apply(log_index, bytes_view command) {
        for (std::byte const b : command) text += static_cast<char>(b);
    }
    void completed(std::uint64_t tag, failure const& error) const {
        check(error);
        std::printf("request %d is done; the state is \"%s\"\n", static_cast<int>(tag),
                    text.c_str());
    }
};

int main() {
    constexpr primary_plus_one quorum{{{{1}, {2}, {3}}}};
    instant now;
    network wire;
    std::vector<server> servers;
    for (node_id const id : quorum.members()) {
        raw_options const options{.id = id, .cluster = "example"};
        servers.push_back({{options, raw_recovery{}, /*seed=*/1, now}, &wire, &now});
    }

    node_id cut_off;
    auto const run_for_two_seconds = [&] {  // the event loop
        for (int step = 0; step < 2000; ++step) {
            now += std::chrono::milliseconds{1};
            for (auto const& [to, message] : std::exchange(wire, {}))
                if (to != cut_off) servers[to.value - 1].raft.receive(message, now);
            for (server& s : servers) {
                s.raft.tick(now);
                check(s.raft.flush(s));
            }
        }
    };

    check(servers[0].raft.bootstrap({quorum}, /*tag=*/1, now));
    run_for_two_seconds();

    cut_off = {3};  // nodes 1 and 2 are a quorum
    std::string const command = "hello";
    auto& leader = servers[servers[0].raft.leader().value - 1];
    check(leader.raft.propose(std::as_bytes(std::span{command}), 2, now));
    run_for_two_seconds();

    cut_off = {};  // node 3 catches up, and serves a linearizable read
    run_for_two_seconds();
    check(servers[2].raft.read(3, now));
    run_for_two_seconds();
    return servers[2].text == command ? 0 : 1;
}
