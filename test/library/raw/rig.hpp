// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_LIBRARY_RAW_RIG_HPP
#define QUORATE_TEST_LIBRARY_RAW_RIG_HPP

#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <quorate/raw_node.hpp>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Raw nodes whose disks and network a test moves by hand.
namespace raw_rig {

using namespace quorate;

inline bytes_view view(std::string_view s) { return std::as_bytes(std::span{s}); }
inline std::string text(bytes_view b) {
    return {reinterpret_cast<char const*>(b.data()), b.size()};
}

/// Not a check of Boost.Test, because the fuzzer uses this file too.
inline void expect(bool holds, char const* what) {
    if (!holds) throw std::logic_error{what};
}

struct letter {
    std::uint64_t from = 0;
    std::uint64_t to = 0;
    std::string bytes;
};

struct saved {
    std::string header;
    std::string state;
};

template <class Quorum>
struct basic_node {
    raw_options options;
    std::vector<letter>* wire = nullptr;
    instant const* now = nullptr;
    std::optional<raw_node<Quorum>> raft{};

    std::map<std::uint64_t, std::string> disk{};
    std::uint64_t synced = 0;
    saved snapshot{};
    bool syncs = true;
    bool answers_loads = true;
    bool is_cut_off = false;
    std::function<void()> on_apply{};
    std::string data{};  ///< if not empty, each start imports it
    cluster_id lost{};   ///< if set, each start recovers from it
    bool saves = true;   ///< otherwise a save only sets `unreported`
    saved unreported{};

    std::string state{};
    std::map<std::uint64_t, errc> ended{};
    std::vector<std::pair<std::uint64_t, std::uint64_t>> loads{};
    std::uint64_t obsolete_before = 0;
    node_id fetch_from{};

    /// After a power failure, if it has run before.
    void start(log_index applied = {}) {
        disk.erase(disk.upper_bound(synced), disk.end());
        raw_recovery recovered;
        for (auto const& [key, record] : disk) recovered.add(key, view(record));
        if (!snapshot.header.empty()) recovered.add_snapshot(view(snapshot.header));
        recovered.set_applied(applied);
        if (!data.empty()) recovered.import_state();
        if (lost) recovered.recover_from_lost_quorum(lost);
        if (!applied) state = data;
        ended.clear();
        obsolete_before = 0;
        raft.emplace(options, std::move(recovered), options.id.value, *now);
    }
    void wipe() {
        synced = 0;
        snapshot = {};
        start();
    }
    void sync() { raft->durable(synced = disk.rbegin()->first, *now); }
    errc flush() { return raft->flush(*this).code; }
    errc propose(std::string_view command, std::uint64_t tag) {
        return raft->propose(view(command), tag, *now).code;
    }
    errc keep(saved const& s) {
        snapshot = s;
        return raft->snapshot_saved(view(s.header), *now).code;
    }
    bool has_ended(std::uint64_t tag, errc code = errc::ok) const {
        return ended.contains(tag) && ended.at(tag) == code;
    }

    void send(node_id to, bytes_view message) const {
        if (!is_cut_off && 1 <= to.value && to.value <= 4)
            wire->push_back({options.id.value, to.value, text(message)});
    }
    void store(std::uint64_t key, bytes_view record) {
        expect(disk.emplace(key, text(record)).second, "a key is stored once");
        if (syncs) sync();
    }
    void load(std::uint64_t first, std::uint64_t last) {
        loads.emplace_back(first, last);
        expect(obsolete_before <= first && last <= synced, "only stored records are loaded");
        for (auto key = last; answers_loads && first <= key; --key)
            raft->loaded(key, view(disk.at(key)));
    }
    void apply(log_index, bytes_view command) {
        state += text(command);
        if (on_apply) on_apply();
    }
    void completed(std::uint64_t tag, failure const& error) {
        expect(ended.emplace(tag, error.code).second, "a request completes once");
    }
    void save_snapshot(log_index, bytes_view header) {
        if (saves) keep({text(header), state});
        else unreported = {text(header), state};
    }
    void fetch_snapshot(node_id from) { fetch_from = from; }
    std::string const& restore_snapshot(log_index) {
        state = snapshot.state;
        return snapshot.header;
    }
    void discard_before(std::uint64_t key) { obsolete_before = key; }
};
using test_node = basic_node<majority>;

inline raw_membership<majority> const three{majority::of(1, 2, 3)};

template <class Quorum>
struct basic_cluster {
    instant now;
    std::vector<letter> wire;
    std::deque<basic_node<Quorum>> servers;
    std::uint64_t last_tag = 1000;

    /// Four nodes with empty storage.
    explicit basic_cluster(raw_options options = {}) {
        if (options.cluster.empty()) options.cluster = "test";
        options.retained_entries = 0;
        for (options.id = {1}; options.id.value <= 4; ++options.id.value) {
            servers.push_back({options, &wire, &now});
            servers.back().start();
        }
    }

    basic_node<Quorum>& operator[](std::uint64_t id) { return servers.at(id - 1); }

    /// Each step delivers the messages, and takes 10 ms.
    void run(int steps = 30) {
        for (; steps != 0; --steps) {
            now += std::chrono::milliseconds{10};
            for (auto const& m : std::exchange(wire, {}))
                if (auto& to = (*this)[m.to]; !to.is_cut_off) to.raft->receive(view(m.bytes), now);
            for (auto& s : servers) {
                s.raft->tick(now);
                s.flush();
            }
        }
    }

    /// Like `run`, and also copies the snapshots that the nodes ask for.
    void run_and_fetch(int steps) {
        for (; steps != 0; --steps) {
            run(1);
            for (auto& s : servers)
                if (auto const from = std::exchange(s.fetch_from, {}))
                    s.keep((*this)[from.value].snapshot);
        }
    }

    /// Restarts all nodes with the default of `retained_entries`.
    void retain_entries() {
        for (auto& s : servers) {
            s.options.retained_entries = raw_options{}.retained_entries;
            s.start();
        }
    }

    /// Skips the time for which that node listens first. The request has the tag `last_tag`.
    void begin_bootstrap(std::uint64_t id, raw_membership<Quorum> const& members = three) {
        expect(!(*this)[id].raft->bootstrap(members, last_tag, now), "the bootstrap begins");
        now += (*this)[id].options.core.election_timeout;
    }

    /// Node 1 then leads nodes 1 to 3.
    void bootstrap() {
        begin_bootstrap(1);
        run();
        expect(servers[0].has_ended(last_tag), "the bootstrap succeeds");
    }

    /// One record for each character.
    void write(std::string_view commands, std::uint64_t at = 1) {
        for (char const& c : commands) {
            expect((*this)[at].propose({&c, 1}, ++last_tag) == errc::ok, "the write is accepted");
            run(1);
        }
        run(5);
        expect((*this)[at].has_ended(last_tag), "the write succeeds");
    }

    void compact(std::uint64_t id) {
        (*this)[id].raft->request_snapshot();
        run(2);
    }
};
using cluster = basic_cluster<majority>;

}  // namespace raw_rig

#endif
