// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_AUTOPILOT_RESTORED_START_HPP
#define QUORATE_DRIVER_DETAIL_AUTOPILOT_RESTORED_START_HPP

#include <cassert>
#include <chrono>
#include <cstdint>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/autopilot/affiliation.hpp>
#include <quorate/driver/detail/start/waiting_news.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/node/start.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// What an offline command has left in a directory that has not served yet.
enum class offline_data : std::uint8_t {
    none,
    restored,
    recovered,  ///< or restored by an earlier release; it has no known origin
    discarded,  ///< restored, and then partly given up to join a cluster
};

/// Decides whether a restored or recovered server may found its cluster
/// (rule: restored-servers-ask-first). Pure.
class restored_start {
public:
    /// How much longer it waits for later servers that are silent. Their hosts may be off, which
    /// looks like a partition.
    static constexpr duration silence_max = std::chrono::minutes{1};

    /// The server asks for at least `patience`. It must have data and an origin.
    [[gnu::cold]] restored_start(offline_data data, std::uint64_t origin,
                                 std::vector<first_member> const& list, node_id self, instant now,
                                 duration patience)
        : data_{data}, origin_{origin}, asks_until_{now + patience}, answer_life_{patience / 2} {
        assert(data != offline_data::none && origin != 0);
        first_member const* own = nullptr;
        for (first_member const& m : list)
            if (m.id == self) own = &m;
        if (!own) unlisted_self_ = self;
        for (first_member const& m : list) {
            bool const is_earlier = !own || (m.spare == own->spare ? m.id < self : own->spare);
            if (m.id != self) others_.push_back({m.id, m.address, is_earlier && !m.witness});
        }
    }

    /// A question to this server has ended.
    [[gnu::cold]] void on_answer(node_id id, peer_identity const& peer, failure const& why,
                                 instant now) {
        for (server& s : others_) {
            if (s.id != id) continue;
            s.current_until = {};
            if (why.code != errc::node_not_found) {
                s.down_until = {};
                s.has_run = true;
            }
            if (why) return;
            s.current_until = now + answer_life_;
            s.obstacle = obstacle_of(s, peer);
        }
    }
    /// A member of a cluster with this server's list has asked who this server is.
    [[gnu::cold]] void on_caller(peer_identity const& peer, instant now) {
        server s{peer.who.id, peer.address, false, false, now + answer_life_};
        s.obstacle = obstacle_of(s, peer);
        if (!s.obstacle.empty()) caller_ = std::move(s);
    }
    /// No process listens at this server's address.
    void on_down(node_id id, instant now) {
        for (server& s : others_)
            if (s.id == id) s.down_until = now + answer_life_;
    }
    bool is_down(node_id id, instant now) const {
        for (server const& s : others_)
            if (s.id == id) return now < s.down_until;
        return false;
    }

    /// Why this server must not found a cluster now, and what to do; empty if it may.
    [[gnu::cold]] std::string obstacle(instant now) const {
        // A recovery means that servers are gone, so it cannot wait for their answers.
        bool const needs_all = data_ != offline_data::recovered;
        places_text missing;
        bool needs_operator = false;
        for (server const& s : others_) {
            bool const is_current = now < s.current_until;
            if (!s.obstacle.empty() && (is_current || needs_all)) return s.obstacle;
            if (!needs_all || is_current || (!s.goes_first && now < s.down_until)) continue;
            missing.add(s.id, s.address);
            needs_operator = needs_operator || s.goes_first || s.has_run;
        }
        if (now < caller_.current_until) return caller_.obstacle;
        if (now < asks_until_) return "it first asks the listed servers for their cluster";
        if (data_ == offline_data::discarded)
            return "it had begun to join a cluster that does not answer; start that cluster, or "
                   "restore the backup again";
        if (missing.empty() || (!needs_operator && asks_until_ + silence_max <= now)) return "";
        return codecs::concat(
            {"these servers may have a cluster, and do not answer or refuse this one: ",
             missing.text(),
             needs_operator
                 ? "; start them, or if they are gone, start this server with --peer in place "
                   "of --found until it leads, and then with its usual command"
                 : "; it founds a cluster without them after a minute, so stop it if they have "
                   "one"});
    }

private:
    struct server {
        node_id id{};
        std::string address{};
        bool goes_first = false;  ///< it founds the cluster if it has the same backup
        bool has_run = false;     ///< a process has accepted a question there
        instant current_until{};  ///< of its last answer
        std::string obstacle{};   ///< in that answer
        instant down_until{};
    };

    std::string obstacle_of(server const& s, peer_identity const& peer) const {
        auto const theirs = affiliation_of(peer);
        auto const origin = theirs.origin;
        auto const name = codecs::concat({"node ", s.id.value, " at ", s.address});
        if (origin == origin_ && peer.cluster)
            return name +
                   " has a cluster from the same backup, whose autopilot will admit this server; "
                   "if that cluster has lost its quorum, recover it, or empty the directories of "
                   "its servers";
        if (origin == origin_)
            return s.goes_first ? name + " has the same backup, and will found the cluster" : "";
        if (origin == 0 && waits_with_data(peer))
            return name +
                   " is restored too, and the transport drops its affiliation; restore only one "
                   "server";
        auto const rival = theirs.unlisted_founder;
        if (!peer.cluster && unlisted_self_ && rival && rival != unlisted_self_)
            return codecs::concat(
                {name, " waits for node ", rival.value,
                 ", which is restored and unlisted too; if this lasts, stop one of the two"});
        // The members that a recovery has left out have no leader.
        if (peer.cluster ? data_ == offline_data::recovered && !peer.announced.leader : origin == 0)
            return "";
        return codecs::concat(
            {name,
             peer.cluster ? " belongs to another cluster, " + to_text(peer.cluster)
                          : " has another backup, another --skip-ahead or recovered data",
             "; choose the data to keep, and restart the servers that have other data with empty "
             "directories"});
    }

    offline_data data_;
    std::uint64_t origin_;
    instant asks_until_;
    duration answer_life_;  ///< too short for that server to be restored and to found a cluster
    std::vector<server> others_;
    node_id unlisted_self_;  ///< none if this server is listed
    server caller_;
};

}  // namespace quorate::inline v1::driver

#endif
