// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_MODEL_NODE_HPP
#define QUORATE_TEST_MODEL_NODE_HPP

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <protocol/model/disk.hpp>
#include <protocol/model/printing.hpp>
#include <quorate/core/detail/raft.hpp>
#include <support/any_system.hpp>
#include <utility>
#include <vector>

/// What a scripted node is made of: a core, a disk with writes that are not yet durable, and a
/// model of its log.
namespace model {

using quorate_test::any_system;

template <class Terms>
using scripted_core = quorate::core::raft<any_system, Terms>;

using electorate = quorate::membership::electorate<any_system>;
using configuration = quorate::membership::configuration<any_system>;
/// Logs are copied often.
using shared_configuration = std::shared_ptr<configuration const>;

inline constexpr std::uint64_t nodes_most = 64;  // in one world

/// What a copy of an entry holds of a user's command.
enum class held_command : std::uint8_t {
    none,     ///< the entry is a leader's blank or a configuration, or a script has set it up
    present,  ///< the whole command
    removed,  ///< a witness has got a blank in its place
};

/// An entry of the model. The payload number is unique per proposal, so that "the same term and
/// index" can be checked to mean "the same entry" (log matching) instead of being taken for it.
struct model_entry {
    quorate::term term;
    std::uint64_t payload = 0;
    shared_configuration configuration;
    held_command command = held_command::none;  ///< not compared: a witness holds the same entry
    friend bool operator==(model_entry const& a, model_entry const& b) {
        bool const same =
            a.configuration == b.configuration ||
            (a.configuration && b.configuration && *a.configuration == *b.configuration);
        return a.term == b.term && a.payload == b.payload && same;
    }
};

using image = image_of<model_entry>;

/// A snapshot that a core wants, and the entries that it stands for.
struct wanted_snapshot {
    quorate::core::fetch_request asked;
    std::vector<model_entry> entries;
};

/// A disk, and a core that runs from it.
template <class Terms>
struct scripted_node : disk_of<model_entry> {
    quorate::member_id self;
    std::vector<quorate::snapshot_id> snapshots;  ///< files beside the log, durable at once
    std::optional<wanted_snapshot> wanted;        ///< none, or it is on its way to this node
    quorate::start_number start{1};
    std::optional<scripted_core<Terms>> core;  // none while it is down
    bool machine_hangs = false;  // it applies nothing more; else all that is committed, at once
    // Of the last change asked for here; none: it goes on.
    std::optional<quorate::errc> change_result;

    // What was last reported, so that a trace names changes only.
    quorate::role role = quorate::role::follower;
    quorate::term term;
    quorate::member_id leader;
    quorate::log_index commit;
    bool is_exposed = false;

    std::string name() const { return text(self); }
};

/// The run of a node that makes an entry, as a number. With term and index it names the proposal:
/// in one run a node leads a term at most once, and then it writes each index once.
template <class Terms>
std::uint64_t payload_of_run(scripted_node<Terms> const& n) {
    return n.start.value * nodes_most + n.self.id.value;
}

/// A message on its way, with the entries beside it.
struct packet {
    std::uint64_t id = 0;
    quorate::message message;
    std::vector<model_entry> entries;
};

/// The entries as the core wants to see them.
inline quorate::core::received_entries<any_system> seen_by_core(
    std::vector<model_entry> const& entries, quorate::log_index first) {
    quorate::core::received_entries<any_system> out;
    for (auto const& e : entries) {
        if (out.terms.empty() || out.terms.back().term != e.term)
            out.terms.push_back({e.term, first});
        if (e.configuration) out.configurations.push_back({{e.term, first}, *e.configuration});
        first = quorate::next(first);
    }
    return out;
}

/// Does this disk say that its node has arrived?
inline bool says_arrived(image const& disk, quorate::member_id who) {
    if (disk.joined) return disk.joined != quorate::in_repair;
    auto const* first = disk.base.at.index ? nullptr : disk.at({1});
    return first && first->configuration && first->configuration->is_member(who);
}

/// The newest snapshot from which a machine may be loaded that goes on with this log; none if there
/// is none. One beyond the log, or beside it, is no such snapshot.
template <class Terms>
quorate::snapshot_id usable_snapshot(scripted_node<Terms> const& n) {
    quorate::snapshot_id best;
    for (auto const& s : n.snapshots)
        if (n.durable.base.at.index <= s.at.index && n.durable.id_at(s.at.index) == s.at)
            best = std::max(best, s);
    return best;
}

/// The configurations of a base, as a driver decodes them.
template <class Terms>
auto decoded(quorate::log_base const& base) {
    std::vector<quorate::core::logged_configuration<any_system>> out;
    for (auto const& c : base.configurations)
        out.push_back({c.at, *quorate::membership::decode_configuration<any_system>(
                                 c.payload.view(), Terms::name)});
    return out;
}

template <class Terms>
quorate::core::start_state<any_system> start_from(scripted_node<Terms> const& n) {
    auto const& base = n.durable.base;
    auto const behind = n.durable.log.begin() + static_cast<std::ptrdiff_t>(base.at.index.value);
    auto seen = seen_by_core({behind, n.durable.log.end()}, quorate::next(base.at.index));
    auto configurations = decoded<Terms>(base);
    for (auto& c : seen.configurations) configurations.push_back(std::move(c));
    return {.self = n.self,
            .start = n.start,
            .ballot = n.durable.ballot,
            .base = base.at,
            .last = n.durable.last(),
            .terms = std::move(seen.terms),
            .configurations = std::move(configurations),
            .joined = n.durable.joined,
            .snapshot = usable_snapshot(n)};
}

/// "1,1,2*3": the terms of a log.
inline std::string terms_of(image const& log) {
    std::string out;
    for (std::size_t i = 0; i < log.log.size();) {
        std::size_t same = 0;
        while (i + same < log.log.size() && log.log[i + same].term == log.log[i].term) ++same;
        auto const t = text(log.log[i].term);
        if (same < 4)
            for (std::size_t k = 0; k < same; ++k) out += t + ",";
        else out += t + "*" + text(same) + ",";
        i += same;
    }
    if (out.empty()) return "-";
    out.pop_back();
    return out;
}

}  // namespace model

#endif
