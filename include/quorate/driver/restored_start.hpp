// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_RESTORED_START_HPP
#define QUORATE_DRIVER_RESTORED_START_HPP

#include <cassert>
#include <cstdint>
#include <quorate/codecs/concat.hpp>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/driver/affiliation.hpp>
#include <quorate/driver/waiting_news.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/node/start.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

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
    /// The server asks for at least `patience`. It must have data and an origin.
    [[gnu::cold]] restored_start(offline_data data, std::uint64_t origin,
                                 std::vector<first_member> const& list, node_id self, instant now,
                                 duration patience)
        : data_{data}, origin_{origin}, asks_until_{now + patience}, answer_life_{patience / 2} {
        assert(data != offline_data::none && origin != 0);
        first_member const* own = nullptr;
        for (first_member const& m : list)
            if (m.id == self) own = &m;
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
            if (why.code != errc::node_not_found) s.is_down = false;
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
    void on_down(node_id id) {
        for (server& s : others_)
            if (s.id == id) s.is_down = true;
    }

    /// Why this server must not found a cluster now, and what to do; empty if it may.
    [[gnu::cold]] std::string obstacle(instant now) const {
        // A recovery means that servers are gone, so it cannot wait for their answers.
        bool const needs_all = data_ != offline_data::recovered;
        places_text missing;
        for (server const& s : others_) {
            bool const is_current = now < s.current_until;
            if (!s.obstacle.empty() && (is_current || needs_all)) return s.obstacle;
            if (needs_all && !is_current && (s.goes_first || !s.is_down))
                missing.add(s.id, s.address);
        }
        if (now < caller_.current_until) return caller_.obstacle;
        if (now < asks_until_) return "it first asks the listed servers for their cluster";
        if (data_ == offline_data::discarded)
            return "it had begun to join a cluster that does not answer; start that cluster, or "
                   "restore the backup again";
        if (missing.empty()) return "";
        return codecs::concat(
            {"these servers may have a cluster, and do not answer or refuse this one: ",
             missing.text(),
             "; start them, or if they are gone, start this server once without "
             "the list (--peer in place of --found)"});
    }

private:
    struct server {
        node_id id{};
        std::string address{};
        bool goes_first = false;  ///< it founds the cluster if it has the same backup
        bool is_down = false;     ///< since its last answer
        instant current_until{};  ///< of that answer
        std::string obstacle{};   ///< in that answer
    };

    std::string obstacle_of(server const& s, peer_identity const& peer) const {
        auto const origin = affiliation_of(peer).origin;
        auto const name = codecs::concat({"node ", s.id.value, " at ", s.address});
        if (origin == origin_ && peer.cluster)
            return name +
                   " has a cluster from the same backup, whose autopilot will admit this server; "
                   "if that cluster has lost its quorum, recover it, or empty the directories of "
                   "its servers";
        if (origin == origin_)
            return s.goes_first ? name + " has the same backup, and will found the cluster" : "";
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
    server caller_;
};

}  // namespace quorate::inline v1::driver

#include <quorate/macros/pop.hpp>

#endif
