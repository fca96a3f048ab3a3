// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_RAW_SERVER_REPLICA_HPP
#define QUORATE_EXAMPLE_RAW_SERVER_REPLICA_HPP

#include <charconv>
#include <map>
#include <quorate/quorums/flexible.hpp>
#include "storage.hpp"

namespace raw_server {

using quorate::node_id;

// These bound the state, so that a snapshot fits into memory.
inline constexpr std::size_t line_max = 1024;
inline constexpr std::size_t keys_max = 100'000;  // writes in flight may exceed it
inline constexpr std::size_t snapshot_max = 128U << 20U;

inline std::string_view take_word(std::string_view& text) {
    auto const word = text.substr(0, text.find(' '));
    text.remove_prefix(std::min(word.size() + 1, text.size()));
    return word;
}
/// 0 if the word is no number.
inline std::uint32_t number_of(std::string_view word) {
    std::uint32_t number = 0;
    auto const* const end = word.data() + word.size();
    return std::from_chars(word.data(), end, number).ptr == end ? number : 0;
}

/// A node, its files and its keys. `Network` has `now()`, `send(to, message)`, `fetch(from)` and
/// `reply(client, text)`.
template <class Network>
class replica {
public:
    storage files;
    quorate::raw_node<quorate::flexible> raft;
    std::map<std::string, std::string> values;

    replica(quorate::raw_options const& options, std::string const& directory, Network& network)
        : raft{options, files.recover(directory), /*seed=*/0, network.now()}, network_{network} {}

    /// Each request gets one reply. A client must not have two requests at once.
    void on_request(std::uint64_t client, std::string_view line) {
        auto const now = network_.now();
        auto const verb = take_word(line);
        quorate::failure error;
        if (verb == "set" && !line.empty()) {
            auto value = line;
            if (values.size() >= keys_max && !values.contains(std::string{take_word(value)}))
                return network_.reply(client, "error there are too many keys; delete some");
            error = raft.propose(bytes_of(line), client, now);
        } else if (verb == "get" && !line.empty()) {
            reads_[client] = line;
            error = raft.read(client, now);
        } else if (verb == "bootstrap" || verb == "members") {
            quorate::thresholds const sizes{number_of(take_word(line)), number_of(take_word(line))};
            std::vector<node_id> ids;
            while (!line.empty()) ids.push_back({number_of(take_word(line))});
            auto const quorum = quorate::flexible::make(ids, sizes);
            if (!quorum)
                return network_.reply(client,
                                      "error give COMMIT ELECT ID..., where COMMIT + ELECT exceeds "
                                      "the number of IDs");
            error = verb == "members" ? raft.change_membership({*quorum}, client, now)
                                      : raft.bootstrap({*quorum}, client, now);
        } else if (verb == "replace") {
            error = raft.replace_member({number_of(line)}, client, now);
        } else if (verb == "snapshot") {
            raft.request_snapshot();
            network_.reply(client, "ok");
        } else {
            network_.reply(client, "error use set, get, bootstrap, members, replace or snapshot");
        }
        if (error) completed(client, error);
    }

    /// Takes a saved or fetched snapshot. There is only one file, so an older one must be dropped.
    void on_snapshot(bytes_view sealed) {
        auto const header = bytes_of(quorate::reader{sealed}.text());
        if (!is_sealed(sealed) || !raft.wants_snapshot(header)) return;
        files.replace_snapshot(text_of(sealed));
        if (auto const error = raft.snapshot_saved(header, network_.now())) die(error.text);
    }

    /// Each turn of the loop ends with these two. All its writes share one sync.
    void flush() {
        raft.tick(network_.now());
        if (auto const& error = raft.flush(*this)) die(error.text);
    }
    void sync() {
        if (unsynced_key_ == 0) return;
        files.sync();
        raft.durable(std::exchange(unsynced_key_, 0), network_.now());
    }

    // ---- what `raft.flush` calls

    void send(node_id to, bytes_view message) { network_.send(to, message); }
    void store(std::uint64_t key, bytes_view record) {
        files.append(record);
        unsynced_key_ = key;
    }
    void load(std::uint64_t first, std::uint64_t last) {
        for (auto key = first; key <= last; ++key) raft.loaded(key, bytes_of(files.load(key)));
    }
    void apply(quorate::log_index, bytes_view command) {
        auto value = text_of(command);
        std::string const key{take_word(value)};
        if (value.empty()) values.erase(key);
        else values[key] = value;
    }
    void completed(std::uint64_t client, quorate::failure const& error) {
        std::string text = "ok";
        auto const read = reads_.extract(client);
        if (error.code == quorate::errc::not_leader)
            text = "leader " + std::to_string(raft.leader().value);
        else if (error.code == quorate::errc::outcome_unknown) text = "unknown " + error.text;
        else if (error) text = "error " + error.text;
        else if (read && values.contains(read.mapped())) text += " " + values[read.mapped()];
        network_.reply(client, text);
    }
    void save_snapshot(quorate::log_index, bytes_view header) {
        quorate::writer out;
        out.text(text_of(header));
        out.u64(values.size());
        for (auto const& [key, value] : values) {
            out.text(key);
            out.text(value);
        }
        on_snapshot(bytes_of(seal(out)));
    }
    void fetch_snapshot(node_id from) { network_.fetch(from); }
    std::string restore_snapshot(quorate::log_index) {
        auto const bytes = files.snapshot();
        quorate::reader in{bytes_of(bytes)};
        std::string const header{in.text()};
        values.clear();
        for (auto count = in.u64(); count != 0 && in.ok(); --count) {
            std::string const key{in.text()};
            values[key] = in.text();
        }
        return in.ok() ? header : "";
    }
    void discard_before(std::uint64_t key) { files.discard_before(key); }

private:
    Network& network_;
    std::map<std::uint64_t, std::string> reads_;  // the key that each reading client wants
    std::uint64_t unsynced_key_ = 0;
};

}  // namespace raw_server

#endif
