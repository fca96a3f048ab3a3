// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_AUTOPILOT_ADMISSIONS_HPP
#define QUORATE_DRIVER_DETAIL_AUTOPILOT_ADMISSIONS_HPP

#include <algorithm>
#include <cstddef>
#include <map>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/autopilot/affiliation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/start/waiting_news.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/placement.hpp>
#include <quorate/node/start.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// How servers with an autopilot find a cluster and ask to be admitted. A server without a leader
/// asks each listed server who it is. The answers name the leader, and a question to the leader is
/// the request. No connection stays open (rule: strangers-cost-little).
class admissions {
public:
    // ---- the server that asks

    void list(std::vector<first_member> members) { listed_ = std::move(members); }
    std::vector<first_member> const& listed() const { return listed_; }

    /// Asks all listed servers, and the leader that a server named last.
    template <class Network>
    void ask(Network& network, node_id self) {
        auto const leader = std::exchange(leader_, {});
        for (first_member const& m : listed_)
            if (m.id != self && m.id != leader.id) network.ask(m.id, m.address);
        if (leader.id && leader.id != self) network.ask(leader.id, leader.address);
    }
    /// A leader asks the listed servers that are no members. Otherwise they would not find a
    /// cluster of unlisted servers, as after a restore (rule: one-command-one-cluster).
    template <class Network>
    void ask_outsiders(Network& network, std::vector<membership::member> const& members) const {
        auto const id_of = [](membership::member const& m) { return m.who.id; };
        for (first_member const& m : listed_)
            if (std::ranges::find(members, m.id, id_of) == members.end())
                network.ask(m.id, m.address);
    }
    /// Returns a refusal that was not reported before, or an empty string.
    [[gnu::cold]] std::string on_answer(node_id id, peer_identity const& peer, failure const& why) {
        if (!why) note_leader(peer.announced);
        if (std::ranges::find(listed_, id, &first_member::id) == listed_.end()) return "";
        bool const is_refused = why && why.code != errc::node_not_found;
        auto const before =
            std::exchange(answers_[id], {why.code, !why && peer.cluster, waits_with_data(peer)});
        return is_refused && before.error != why.code ? why.text : "";
    }
    /// What an empty server waits for, to follow "is empty, and". `has_yielded`: it is the server
    /// that bootstraps, but it has met a cluster.
    [[gnu::cold]] std::string waiting_text(node_id self, bool has_yielded,
                                           bool imports = false) const {
        places_text missing;
        for (first_member const& m : listed_) {
            auto const a = answers_.find(m.id);
            if (a != answers_.end() && a->second.has_cluster)
                return "waits for the leader's autopilot to admit it; if this lasts, run "
                       "`quoratectl autopilot` at a member, or recover a lost quorum "
                       "(doc/backup_howto.md)";
            if (a != answers_.end() && a->second.is_restored)
                return codecs::concat({"waits for node ", m.id.value,
                                       ", which has restored data; if this lasts, see its log"});
            if (m.id != self && (a == answers_.end() || a->second.error != errc::ok))
                missing.add(m.id, m.address);
        }
        if (missing.empty() && has_yielded)
            return "so are all listed servers, but it has met a cluster since it started; restore "
                   "a backup, or restart this server to create an empty cluster";
        if (missing.empty())
            return codecs::concat({"so are all listed servers; the ",
                                   imports ? "importer" : "first voter",
                                   " will bootstrap, or log why not"});
        return codecs::concat(
            {"has found no cluster; a new one needs all listed servers, but "
             "these do not answer: ",
             missing.text()});
    }

    // ---- the server that is asked

    [[gnu::cold]] void on_question(peer_identity const& peer, instant now) {
        note_leader(peer.announced);
        if (peer.address.empty() || !membership::is_valid_zone(peer.announced.zone)) return;
        auto at = std::ranges::find(applicants_, peer.who, &applicant::who);
        if (at == applicants_.end()) {
            if (applicants_.size() == membership::members_max) return;
            at = applicants_.insert(at, applicant{peer.who, {}, {}, false, now, now});
        }
        *at = {peer.who,        peer.address, peer.announced.zone, peer.configuration == log_id{},
               at->first_asked, now};
    }
    /// Forgets the servers that have not asked since then, and returns the others.
    std::vector<applicant> const& applicants_since(instant then) {
        std::erase_if(applicants_, [&](applicant const& a) { return a.last_asked < then; });
        return applicants_;
    }

private:
    struct answer {
        errc error = errc::ok;
        bool has_cluster = false;
        bool is_restored = false;
    };

    void note_leader(announced_addresses const& a) {
        if (a.leader && !a.leader_address.empty()) leader_ = {a.leader, a.leader_address};
    }

    std::vector<first_member> listed_;
    std::map<node_id, answer> answers_;  ///< the last one of each listed server
    first_member leader_;
    std::vector<applicant> applicants_;
};

}  // namespace quorate::inline v1::driver

#endif
