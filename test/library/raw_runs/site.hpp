// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_LIBRARY_RAW_RUNS_SITE_HPP
#define QUORATE_TEST_LIBRARY_RAW_RUNS_SITE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <support/drawn_systems.hpp>
#include "host.hpp"

namespace raw_runs {

inline constexpr std::string_view lost_quorum = "waiver: wipes have destroyed a quorum";
inline constexpr std::string_view lost_founder =
    "waiver: the founder was wiped before it sent entry 1";
inline constexpr std::string_view joined_namesake = "waiver: a node has joined a namesake";

/// The hosts that are meant to form one cluster, with their network, clients, operator and faults.
template <class Terms>
class site {
public:
    using host = random_host<Terms>;

    site(world& w, std::string const& name, std::size_t size) : w_{w} {
        for (std::uint64_t id = 1; id <= size; ++id) {
            auto& h = hosts_.emplace_back(w, draw_options({id}, name));
            h.route = [this, id](node_id to, bytes_view message) { route({id}, to, message); };
            h.storage_of = [this](node_id from) -> storage const& {
                return (w_.fault(8) ? neighbor->any() : at(from)).disk;
            };
        }
        do first_ = draw_members();
        while (raw_node<any_quorum, Terms>{at(first_.quorum.members()[0]).options, {}, 0, {}}
                   .bootstrap(first_, 0, {}));
        for (auto& h : hosts_) start(h);
    }

    site* neighbor = this;  ///< gets the misdelivered messages; it has as many hosts
    /// If the names are equal, an empty node can join the wrong cluster.
    bool may_mix = false;
    bool is_waived = false;  ///< the faults have left a state from which no cluster can recover

    /// Call every few milliseconds while there are faults.
    void disturb() {
        auto& h = any();
        auto* const leader = find_leader();
        if (!h.node && w_.one_in(8)) start(h);
        if (h.node) h.any_input();
        while (leader && w_.one_in(4)) leader->write();
        if (leader && w_.one_in(25)) operate(*leader);
        if (h.node && w_.one_in(100)) operate(h);
        if (w_.one_in(50)) partition_ = 0;
        if (w_.one_in(trouble_)) strike(leader && w_.one_in(3) ? *leader : h);
        check_cluster();
    }

    /// Call repeatedly after the faults. True once the cluster writes, and all members read.
    bool recover(instant since) {
        partition_ = 0;
        check_cluster();
        for (auto& h : hosts_) {
            if (!h.node) start(h);
            if (!h.cluster) bootstrap(h);
        }
        if (auto const why = waiver(); !why.empty()) {
            w_.reach(why);
            return is_waived = true;
        }
        auto* const leader = find_leader();
        if (!leader) return false;
        if (leader->last_write < since) leader->write();
        replace_wiped(*leader);
        bool is_done = since <= leader->last_write && !leader->node->status().is_changing;
        for (auto const& m : leader->protocol().raft().configuration()->current.members) {
            auto& h = at(m.who.id);
            if (h.self == m.who && leader->last_write < h.last_read) continue;
            is_done = false;
            h.read();
        }
        is_done = is_done && !has_open([](call c) { return c != call::bootstrap; });
        w_.reach("recovery", is_done);
        return is_done;
    }

    void stop() {
        for (auto& h : hosts_)
            if (h.node) h.stop();
    }

    std::string describe() const {
        std::string text;
        for (auto const& h : hosts_) {
            if (!h.node) continue;
            auto const s = h.node->status();
            text += codecs::concat(
                {"\n  node ", s.self.id.value, ": term ", testing::laws::text(s.term), ", leader ",
                 s.leader.value, ", last ", s.last_index.value, ", commit ", s.commit.value,
                 ", applied ", s.applied.value, ", snapshot ", s.snapshot.value, ", requests ",
                 h.open.size(), s.is_changing ? ", changing" : "", ", members"});
            if (auto const* const c = h.protocol().raft().configuration())
                c->for_each_member([&](auto const& m) {
                    text += codecs::concat({" ", m.who.id.value, exists(m.who) ? "" : " (wiped)"});
                });
        }
        return text;
    }

    std::deque<host>& hosts() { return hosts_; }
    bool exists(member_id who) const { return hosts_[who.id.value - 1].self == who; }
    raw_membership<any_quorum> draw_members() {
        auto const system = quorate_test::draw_system<Terms>(w_.dice, hosts_.size());
        raw_membership<any_quorum> members{system ? system->rule()
                                                  : any_quorum{majority::of(1, 2, 3)}};
        for (auto const& h : hosts_)
            if (std::ranges::count(members.quorum.members(), h.options.id) == 0 && w_.one_in(3))
                members.learners.push_back(h.options.id);
        return members;
    }

private:
    host& at(node_id id) { return hosts_.at(id.value - 1); }
    host& any() { return hosts_[w_.dice.below(hosts_.size())]; }
    /// It may be a deposed one.
    host* find_leader() {
        host* found = nullptr;
        for (auto& h : hosts_)
            if (h.node && h.protocol().leads() && (!found || w_.one_in(2))) found = &h;
        return found;
    }
    bool has_open(bool (*matters)(call)) const {
        for (auto const& h : hosts_)
            for (auto const tag : h.open)
                if (matters(w_.requests[tag].what)) return true;
        return false;
    }

    raw_options draw_options(node_id id, std::string const& name) {
        raw_options o{.id = id, .cluster = name};
        auto const pick = [&](auto... choices) { return sim::pick(w_.dice, choices...); };
        o.core.election_timeout = election_timeout;
        o.core.heartbeat_interval = 50ms;
        o.core.message_entries_max = pick(1U, 4U, 8192U);
        o.core.message_bytes_max = pick(100U, 100000U);
        o.core.inflight_entries_max = pick(3U, 65536U);
        o.core.inflight_messages_max = pick(1U, 4U, 256U);
        o.core.pending_reads_max = pick(1U, 1024U);
        o.command_bytes_max = 800;
        o.requests_max = pick(4U, 65536U, 65536U);
        o.pending_bytes_max = pick(1U, 500U, 100000U, 100000U);
        o.cache_bytes_max = pick(0U, 300U, 100000U);
        o.snapshot_bytes = pick(0U, 100U, 2000U);
        o.retained_entries = pick(0U, 0U, 5U, 4096U);
        o.held_bytes_max = pick(100U, 100000U);
        return o;
    }

    void route(node_id from, node_id to, bytes_view message) {
        if ((partition_ >> from.value & 1U) != (partition_ >> to.value & 1U)) return;
        if (w_.fault(loss_)) return;
        do {
            auto* const where = w_.fault(loss_) ? neighbor : this;
            auto* const h = w_.fault(100) ? &where->any() : &where->at(to);
            bool const could_mix = where != this && h->options.cluster == at(from).options.cluster;
            w_.after(w_.delay(), [this, h, could_mix, bytes = shared_bytes::copy_of(message)] {
                if (could_mix && !may_mix && !h->disk.has_cluster) return;
                w_.reach("message from a namesake", could_mix);
                h->deliver(bytes);
            });
        } while (w_.fault(loss_));
    }

    void start(host& h) {
        h.start();
        bootstrap(h);
    }
    /// Some rivals have other quorums of the same nodes.
    void bootstrap(host& h) {
        auto members = first_;
        if (w_.fault(10)) members.quorum = *majority::make(first_.quorum.members());
        bool const has_rival = !cluster_ && has_open([](call c) { return c == call::bootstrap; });
        h.ask(call::bootstrap, [&](auto tag) { return h.node->bootstrap(members, tag, w_.now); });
        w_.reach("rival bootstraps", has_rival && !h.open.empty());
    }

    void operate(host& h) {
        replace_wiped(h);
        if (!h.cluster) return bootstrap(h);
        if (w_.one_in(4))
            return h.ask(call::transfer, [&](auto tag) {
                return h.node->transfer_leadership({w_.dice.below(hosts_.size() + 1)}, tag, w_.now);
            });
        h.ask(call::change,
              [&](auto tag) { return h.node->change_membership(draw_members(), tag, w_.now); });
    }
    void replace_wiped(host& h) {
        auto const* const c = h.protocol().raft().configuration();
        if (!c) return;
        w_.reach("joint configuration", c->joint);
        w_.reach("learner", !h.node->membership().learners.empty());
        for (auto const& m : c->current.members)
            if (!exists(m.who) && w_.one_in(2))
                return h.ask(call::replace, [&](auto tag) {
                    return h.node->replace_member(m.who.id, tag, w_.now);
                });
    }

    void strike(host& h) {
        auto const what = w_.dice.below(16);
        if (what < 2) partition_ = w_.dice();
        else if (what < 6) partition_ = std::uint64_t{1} << h.options.id.value;
        else if (what < 10) h.crash();
        else if (what < 11 && h.node) h.stop();
        else if (what < 15) wipe(h);
        else std::ranges::for_each(hosts_, &host::crash);
    }

    /// One listed node must remember the cluster, or else the list could rightly start another.
    void wipe(host& h) {
        auto const remembers = [&](node_id id) { return &at(id) != &h && at(id).disk.has_cluster; };
        if (!w_.clusters.empty() && std::ranges::none_of(first_.quorum.members(), remembers))
            return;
        if (!tolerates_loss(h.self) && !w_.one_in(40)) return;
        w_.reach("wiped disk", h.disk.has_cluster);
        h.crash();
        h.disk = {};
        h.self = {};
    }
    bool tolerates_loss(member_id lost) const {
        if (!cluster_ || has_open([](call c) { return c == call::change || c == call::replace; }))
            return false;
        return std::ranges::all_of(cluster_->configurations, [&](auto const& logged) {
            auto const& [id, c] = logged;
            return id < cluster_->settled ||
                   (decides(c.current, lost) && (!c.target || decides(*c.target, lost)));
        });
    }
    bool decides(membership::electorate<any_quorum> const& e, member_id without = {}) const {
        auto const left = slots_where(e.quorum, [&](node_id id) {
            auto const* const m = e.find(id);
            return m && m->who != without && exists(m->who);
        });
        return e.quorum.commits(left) && e.quorum.elects(left);
    }

    /// Why the cluster need not recover; empty if it must. Precondition: all hosts run.
    std::string_view waiver() const {
        auto const is_lost = [&](any_configuration const& c) {
            return !decides(c.current) || (c.joint && !decides(*c.target));
        };
        for (auto const& h : hosts_) {
            if (!h.cluster) continue;
            auto const shares = [&](host const& other) { return other.cluster == h.cluster; };
            if (may_mix && std::ranges::any_of(neighbor->hosts_, shares)) return joined_namesake;
            auto const committed = h.cluster->committed;
            if (committed.index && is_lost(h.cluster->configurations.at(committed)))
                return lost_quorum;
            // A newer configuration may be elected too.
            auto const& raft = h.protocol().raft();
            if (committed < raft.configuration_id() && is_lost(*raft.configuration()))
                return lost_quorum;
            auto const has_log = [&](host const& other) {
                return shares(other) && other.protocol().raft().configuration();
            };
            if (!committed.index && std::ranges::none_of(hosts_, has_log)) return lost_founder;
        }
        return {};
    }

    void check_cluster() {
        for (auto const& h : hosts_) {
            if (may_mix || !h.cluster || !h.cluster->laws.commit()) continue;
            if (!cluster_) cluster_ = h.cluster;
            require(cluster_ == h.cluster, "one list has started two clusters");
            require(neighbor == this || neighbor->cluster_ != cluster_, "two clusters have merged");
        }
    }

    world& w_;
    std::uint32_t trouble_ = sim::pick(w_.dice, 25U, 50U, 100U);  // one of so many steps
    std::uint32_t loss_ = sim::pick(w_.dice, 12U, 40U, 200U);     // one of so many messages
    std::deque<host> hosts_;
    raw_membership<any_quorum> first_;
    cluster_log* cluster_ = nullptr;  // once it has committed
    std::uint64_t partition_ = 0;     // bit n is the side of node n
};

}  // namespace raw_runs

#endif
