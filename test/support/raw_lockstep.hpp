// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_RAW_LOCKSTEP_HPP
#define QUORATE_TEST_SUPPORT_RAW_LOCKSTEP_HPP

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <quorate/raw_node.hpp>
#include <stdexcept>
#include <string>
#include <vector>

/// Three raw nodes whose network and storage never wait, fail or allocate.
namespace raw_lockstep {

using namespace quorate;

inline constexpr std::uint64_t compaction_entries = 16384;

inline void require(failure const& error) {
    if (error) throw std::runtime_error{error.text};
}

/// Keeps each record until it is discarded, in a circular buffer.
class record_ring {
public:
    void append(std::uint64_t key, bytes_view record) {
        if (auto const room = bytes_max - end_ % bytes_max; room < record.size()) end_ += room;
        places_[key % keys_max] = {end_, record.size()};
        std::memcpy(&bytes_[end_ % bytes_max], record.data(), record.size());
        end_ += record.size();
        if (keys_max <= key - first_ || bytes_max < end_ - places_[first_ % keys_max].offset)
            throw std::length_error{"the log was not compacted"};
    }
    bytes_view at(std::uint64_t key) const {
        auto const [offset, size] = places_[key % keys_max];
        return {&bytes_[offset % bytes_max], size};
    }
    void discard_before(std::uint64_t key) { first_ = key; }

private:
    struct place {
        std::size_t offset = 0;
        std::size_t size = 0;
    };
    static constexpr std::size_t bytes_max = 8U << 20U;
    static constexpr std::size_t keys_max = 2 * compaction_entries;

    std::vector<std::byte> bytes_ = std::vector<std::byte>(bytes_max);
    std::vector<place> places_ = std::vector<place>(keys_max);
    std::size_t end_ = 0;
    std::uint64_t first_ = 1;
};

struct server {
    std::vector<server>* all = nullptr;
    instant const* now = nullptr;
    raw_node<> raft;
    record_ring records{};
    std::uint64_t applied = 0;
    std::uint64_t sum = 0;  ///< of each command's first and last word, times its position
    std::uint64_t completions = 0;

    void send(node_id to, bytes_view message) const {
        require((*all)[to.value - 1].raft.receive(message, *now));
    }
    void store(std::uint64_t key, bytes_view record) {
        records.append(key, record);
        raft.durable(key, *now);
    }
    void load(std::uint64_t first, std::uint64_t last) {
        for (; first <= last; ++first) raft.loaded(first, records.at(first));
    }
    void apply(log_index, bytes_view command) {
        sum += ++applied * (codecs::load_little<std::uint64_t>(command.data()) +
                            codecs::load_little<std::uint64_t>(command.last(8).data()));
        if (applied % compaction_entries == 0) raft.request_snapshot();
    }
    void completed(std::uint64_t, failure const& error) {
        require(error);
        ++completions;
    }
    // No node lags or restarts, so snapshots only serve to compact the log.
    void save_snapshot(log_index, bytes_view header) { require(raft.snapshot_saved(header, *now)); }
    void fetch_snapshot(node_id) { raft.stop(); }
    static std::string restore_snapshot(log_index) { return {}; }
    void discard_before(std::uint64_t key) { records.discard_before(key); }
};

/// The first server leads. Any error throws.
struct cluster {
    instant now;
    std::vector<server> servers;
    std::uint64_t proposed = 0;

    cluster() {
        for (std::uint64_t id = 1; id <= 3; ++id)
            servers.push_back({&servers, &now, {{.id = {id}, .cluster = "lockstep"}, {}, 0, now}});
        require(servers[0].raft.bootstrap({majority::of(1, 2, 3)}, 0, now));
        for (int turn = 0; turn < 30; ++turn) {
            tick(std::chrono::milliseconds{100});
            flush();
        }
        servers[0].completions = 0;
    }
    cluster(cluster const&) = delete;
    cluster& operator=(cluster const&) = delete;

    /// Each command begins and ends with its number.
    void propose(std::uint64_t count) {
        std::array<std::byte, 256> command{};
        for (; count != 0; --count) {
            codecs::store_little(command.data(), ++proposed);
            codecs::store_little(&command[command.size() - 8], proposed);
            require(servers[0].raft.propose(command, proposed, now));
        }
    }
    void tick(std::chrono::milliseconds elapsed) {
        now += elapsed;
        for (auto& s : servers) s.raft.tick(now);
    }
    /// One round trip, which commits all proposals. The next one applies them.
    void flush() {
        for (auto& s : servers) require(s.raft.flush(s));
    }
};

}  // namespace raw_lockstep

#endif
