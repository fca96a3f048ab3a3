// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_RAW_DETAIL_DISCOVERY_HPP
#define QUORATE_RAW_DETAIL_DISCOVERY_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/entropy.hpp>
#include <quorate/membership/detail/laws.hpp>
#include <quorate/membership/detail/rule_check.hpp>
#include <quorate/quorums/detail/is_shipped.hpp>
#include <quorate/raw/detail/import.hpp>
#include <quorate/raw/detail/packet.hpp>
#include <quorate/raw/detail/protocol.hpp>
#include <quorate/raw/options.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::raw {

/// Finds the stores of the nodes that a bootstrap or a membership change names, and then gives the
/// request to the core (rule: asked-before-admitted).
///
/// Before a bootstrap, a node listens for an election timeout whether an older cluster calls it.
/// Then each other member must answer twice that it has no cluster and does not bootstrap. The
/// second round begins after the first has ended, so all were empty at one moment. A node yields to
/// a rival with a lower ID by answering like that, and forgetting its own answers. So of two nodes
/// that list each other, only one can finish (rule: one-first-configuration). An importer
/// never counts as empty, and all others yield to it (rule: initial-states-agree).
template <class Rules>
class discovery {
public:
    using quorum = typename Rules::quorum;

    instant deadline() const { return ask_at_; }

    [[gnu::cold]] failure bootstrap(protocol<Rules>& p, raw_membership<quorum> const& wanted,
                                    std::uint64_t tag) {
        if (auto bad = prepare(p, "bootstrap", wanted)) return bad;
        auto const self = p.raft().self();
        bool const is_new = !p.envelope().cluster;
        if (is_new && !next_.is_voter(self))
            return {errc::configuration_invalid,
                    "bootstrap: this node is not a voter; call it only at the voters"};
        if (is_new && next_.members.size() == 1 && !p.options().nobody_else)
            return {errc::option_invalid,
                    "bootstrap: a single member cannot ask whether its cluster exists; set "
                    "nobody_else for the first start only"};
        writer list;
        quorums::encode_quorum(list, wanted.quorum);
        for (auto const& m : next_.members) list.number(m.who.id);
        plan_ = codecs::crc32c(0, list.view()) | 1U;
        p.requests().survey = tag;
        listen_until_ = after(p, next_.members.size() == 1 ? 0 : 1);
        give_up_at_ = instant::max();
        restart(p);
        return {};
    }

    /// `replaced` is a member whose store is asked for again; or none.
    [[gnu::cold]] failure change(protocol<Rules>& p, raw_membership<quorum> const& wanted,
                                 node_id replaced, std::uint64_t tag) {
        if (auto bad = core::check_change(p.raft().state())) return bad;
        if (auto bad = prepare(p, "membership change", wanted)) return bad;
        if (replaced && !next_.find(replaced))
            return {errc::unknown_node,
                    codecs::concat({"node ", replaced.value, " is not a member; add it instead"})};
        if (replaced == p.raft().self().id) replaced = {};  // this store is the member already
        previous_ = next_.members;
        for (auto& m : previous_)
            if (auto const* known = p.raft().configuration()->current.find(m.who.id))
                if (m.who.id != replaced) m.who = known->who;
        p.requests().survey = tag;
        term_ = p.raft().current_term();
        listen_until_ = p.now();
        give_up_at_ = after(p, change_timeouts);
        next_round(p);
        return {};
    }

    [[gnu::cold]] void on_probe(protocol<Rules>& p, probe const& m, cluster_id cluster) {
        if (!m.to.store) return answer(p, m);
        auto const& raft = p.raft();
        // (rule: answer-names-its-request)
        bool const is_current = m.to == raft.self() && m.start == raft.start() && m.round == round_;
        if (!is_current || !is_asking(p)) return;
        bool const has_data = is_importer(m.from.store) && !cluster;
        if (has_data && (plan_ == 0 || m.plan == 0 || p.is_importing()))
            return end(p, errc::configuration_invalid, m.from.id,
                       "has existing data; bootstrap there with all other nodes empty, or empty "
                       "its state and storage");
        if (plan_ != 0 && m.excludes && !has_data) return on_other_store(p, m.from.id);
        if (plan_ != 0 && m.plan != 0 && m.plan != plan_)
            return end(p, errc::configuration_invalid, m.from.id,
                       "bootstraps with other members; give all nodes the same list");
        if (plan_ != 0 && cluster) return wait_for_call(p, m.from.id);
        if (plan_ != 0 && m.plan != 0) return;
        for (std::size_t i = 0; i < next_.members.size(); ++i) {
            auto& who = next_.members[i].who;
            if (who != member_id{m.from.id, {}}) continue;
            // A member that stays must answer with its own store.
            if (plan_ == 0 && previous_[i].who.store && previous_[i].who != m.from) return;
            if (cluster && cluster != p.envelope().cluster)
                return end(p, errc::wrong_cluster, m.from.id,
                           "belongs to another cluster; start it with empty storage");
            who = m.from;
        }
    }

    /// Node `from` has a cluster, of which this store is not a member.
    [[gnu::cold]] void on_other_store(protocol<Rules>& p, node_id from) {
        if (plan_ != 0 && is_asking(p))
            end(p, errc::wrong_cluster, from,
                p.is_importing()
                    ? "has a cluster already, so nothing was imported; stop or empty all other "
                      "nodes, and bootstrap again"
                    : "has a cluster already, so none was created; keep this node running, and "
                      "call replace_member or change_membership at the leader");
    }

    /// Called in each flush.
    void run(protocol<Rules>& p) {
        if (p.requests().survey) continue_request(p);
        else if constexpr (!quorums::is_shipped<quorum>) record_old_rule(p);
    }

private:
    static constexpr int change_timeouts = 3;
    static constexpr int call_timeouts = 10;

    static instant after(protocol<Rules>& p, int timeouts) {
        return p.now() + timeouts * p.options().core.election_timeout;
    }

    bool is_bootstrapping(protocol<Rules>& p) const { return plan_ != 0 && !p.envelope().cluster; }
    bool is_asking(protocol<Rules>& p) const {
        if (plan_ == 0) return p.requests().survey.has_value();
        return is_bootstrapping(p) && p.first_snapshot().configuration.empty();
    }
    /// An import counts as committed at once, so only a later entry shows that a quorum has it.
    static bool has_committed(protocol<Rules>& p) {
        auto const& s = p.raft().state();
        auto const imported = is_importer(s.self.store) ? s.joined : log_index{};
        return !p.is_importing() && imported < s.known_commit();
    }

    /// Sets `next_`, in which only this node has a store.
    [[gnu::cold]] failure prepare(protocol<Rules>& p, char const* call,
                                  raw_membership<quorum> const& wanted) {
        if (p.requests().survey || p.requests().change)
            return {errc::change_in_progress,
                    "a bootstrap or membership change is unfinished; wait for its completion"};
        next_ = {wanted.quorum, {}};
        auto& members = next_.members;
        auto const self = p.raft().self();
        auto const add = [&](node_id id) {
            if (membership::members_max < members.size()) return;  // refused below
            // A configuration needs an address, which only the caller knows.
            members.push_back(
                {id == self.id ? self : member_id{id, {}}, std::string{membership::no_address}});
            for (auto i = members.size() - 1; i != 0 && id < members[i - 1].who.id; --i)
                std::swap(members[i], members[i - 1]);
        };
        for (node_id const id : wanted.quorum.members()) add(id);
        for (node_id const id : wanted.learners) add(id);
        auto bad = membership::check_electorate<typename Rules::terms>(call, next_);
        if (!bad) membership::record_rule<typename Rules::terms>(next_);
        return bad;
    }

    /// A configuration of an earlier release lacks the digest of its rule. The leader adds it, by a
    /// change that keeps all members (rule: rules-keep-their-answers).
    void record_old_rule(protocol<Rules>& p) {
        if (!p.leads() || p.raft().configuration()->current.rule_digest != 0) return;
        if (p.now() < record_at_ || core::check_change(p.raft().state())) return;
        record_at_ = after(p, 1);  // the core refuses it until a quorum has answered
        auto same = p.raft().configuration()->current;
        membership::record_rule<typename Rules::terms>(same);
        p.step([&](auto& raft, auto& out) { static_cast<void>(raft.change(same, p.now(), out)); });
    }

    [[gnu::cold]] void answer(protocol<Rules>& p, probe const& question) {
        auto const self = p.raft().self();
        auto plan = is_bootstrapping(p) ? plan_ : 0;
        bool const yields = is_importer(question.from.store) || question.from.id < self.id;
        if (plan != 0 && plan == question.plan && yields && !p.is_importing()) {
            plan = 0;
            restart(p);
        }
        auto const* const c = p.raft().configuration();
        // An importer must not be taken for an empty node.
        p.send({self, question.from, question.start, question.round, plan,
                p.is_importing() || (c && !c->is_member(question.from))});
    }

    void restart(protocol<Rules>& p) {
        previous_.clear();
        next_round(p);
    }
    void next_round(protocol<Rules>& p) {
        for (auto& m : next_.members)
            if (m.who != p.raft().self()) m.who.store = {};
        ++round_;
        ask_at_ = std::max(p.now(), listen_until_);
        p.wake();
    }

    [[gnu::cold]] void continue_request(protocol<Rules>& p) {
        auto const& raft = p.raft();
        if (!is_asking(p)) {
            ask_at_ = instant::max();
            if (has_committed(p)) end(p, check_list(raft.configuration()));
            return;
        }
        if (plan_ == 0 && (!p.leads() || term_ != raft.current_term()))
            return end(p, request_error(errc::leadership_lost));
        if (ask_at_ <= p.now()) {
            ask_at_ = p.now() + p.options().core.heartbeat_interval;
            for (auto const& m : next_.members)
                if (!m.who.store) p.send({raft.self(), m.who, raft.start(), round_, plan_});
        }
        auto const missing = awaited();
        if (!missing) return plan_ != 0 ? found_cluster(p) : begin_change(p);
        if (plan_ == 0 && give_up_at_ <= p.now())
            end(p, errc::node_not_found, missing,
                "does not answer as expected; start it with this cluster's name and policies (a "
                "member that has lost its storage counts only in replace_member)");
    }

    /// A node whose answer is still needed; or none. A change needs the new members, and a quorum
    /// of its voters. Otherwise it could leave a cluster that never has a leader again.
    node_id awaited() const {
        auto const has_answered = [&](node_id id) { return bool{next_.find(id)->who.store}; };
        auto const answers = slots_where(next_.quorum, has_answered);
        bool const decide = commits(next_.quorum, answers) && elects(next_.quorum, answers);
        for (std::size_t i = 0; i < next_.members.size(); ++i) {
            auto const who = next_.members[i].who;
            bool const is_new = plan_ != 0 || !previous_[i].who.store;
            if (!who.store && (is_new || (!decide && next_.is_voter(who)))) return who.id;
        }
        return {};
    }

    /// Node `from` has a cluster that may list this store, and would then call it.
    void wait_for_call(protocol<Rules>& p, node_id from) {
        give_up_at_ = std::min(give_up_at_, after(p, call_timeouts));
        if (give_up_at_ <= p.now())
            end(p, errc::wrong_cluster, from,
                "has a cluster that does not call this node; if that cluster has never had a "
                "leader, empty all nodes and bootstrap again");
    }

    /// If unlisted voters decide alone, the listed nodes could all be empty while the cluster runs
    /// (rule: one-command-one-cluster).
    failure check_list(membership::configuration<quorum> const* c) const {
        if (!c) return {};
        auto const& q = c->current.quorum;
        auto const unlisted = slots_where(q, [&](node_id id) { return !next_.find(id); });
        if (!commits(q, unlisted) && !elects(q, unlisted)) return {};
        return {errc::membership_changed,
                "bootstrap: the list is outdated, and could create a second cluster after the loss "
                "of a disk; list the current voters, or remove the call"};
    }

    /// The cluster's UUID and its first entry are in one record, so a crash leaves both or neither.
    [[gnu::cold]] void found_cluster(protocol<Rules>& p) {
        if (std::exchange(previous_, next_.members) != next_.members) return next_round(p);
        membership::configuration<quorum> first{next_, std::nullopt};
        membership::number_members(first);
        if (p.is_importing()) {
            p.first_snapshot() = {{p.raft().first_entry(first).term, {}},
                                  core::payload_of<Rules>(first)};
            return p.wake();
        }
        system_entropy const random;
        p.log().bind({random(), random()});
        p.step([&](auto& raft, auto& out) { raft.bootstrap(std::move(first), p.now(), out); });
    }

    [[gnu::cold]] void begin_change(protocol<Rules>& p) {
        for (std::size_t i = 0; i < previous_.size(); ++i)
            if (previous_[i].who.store) next_.members[i] = previous_[i];
        failure bad;
        p.step([&](auto& raft, auto& out) { bad = raft.change(next_, p.now(), out); });
        if (!bad) std::swap(p.requests().change, p.requests().survey);
        end(p, std::move(bad));
    }

    void end(protocol<Rules>& p, errc code, node_id id, char const* problem) {
        end(p, {code, codecs::concat({"node ", id.value, " ", problem})});
    }
    void end(protocol<Rules>& p, failure error) {
        p.requests().end(p.requests().survey, std::move(error));
        plan_ = 0;
        ask_at_ = instant::max();
    }

    membership::electorate<quorum> next_;       // a member has no store until it has answered
    std::vector<membership::member> previous_;  // the stores of the last round, or before a change
    std::uint32_t plan_ = 0;                    // see probe; not 0 until a bootstrap completes
    std::uint64_t round_ = 0;
    instant ask_at_ = instant::max();
    instant listen_until_;
    term term_;  // of a change
    instant give_up_at_;
    instant record_at_ = instant::min();
};

}  // namespace quorate::inline v1::raw

#endif
