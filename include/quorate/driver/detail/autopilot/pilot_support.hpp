// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_AUTOPILOT_PILOT_SUPPORT_HPP
#define QUORATE_DRIVER_DETAIL_AUTOPILOT_PILOT_SUPPORT_HPP

#include <algorithm>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/autopilot/admissions.hpp>
#include <quorate/driver/detail/autopilot/affiliation.hpp>
#include <quorate/driver/detail/autopilot/cluster_choice.hpp>
#include <quorate/driver/detail/autopilot/cluster_search.hpp>
#include <quorate/driver/detail/autopilot/pilot_hooks.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/hosted/hosting_traits.hpp>
#include <quorate/driver/detail/start/conductor.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// The part of a conductor that serves an autopilot: it completes the ticks, looks for the cluster
/// of the list, and lets a restored server ask before it serves. The first tick creates it. It
/// outlives the autopilot, because the next one needs the list.
template <class Policies>
class pilot_support : public pilot_hooks<Policies> {
public:
    /// See `requests::tick::deliver`.
    static void deliver(void* to, requests::tick& r) {
        auto& node = *static_cast<conductor<Policies>*>(to);
        if (stage::closing <= node.life_.at()) {
            if (r.op) complete_with_error(r.op, node.why_not());
            return;
        }
        node.end_tick(as_error_code(errc::cancelled));
        bool const has_autopilot = static_cast<bool>(r.status);
        node.says_.board().set(&node_status::autopilot, std::move(r.status));
        if (std::exchange(node.identity_.announced().autopilot, has_autopilot) != has_autopilot)
            node.publish_announcement();
        if (!has_autopilot) return;
        if (!node.pilot_) node.pilot_.reset(new pilot_support{node});
        self(*node.pilot_).await_tick(r);
    }

private:
    using hooks = pilot_hooks<Policies>;
    using quorum = quorum_of<Policies>;
    using configuration = typename hooks::configuration;

    static pilot_support& self(hooks& h) { return static_cast<pilot_support&>(h); }
    template <auto Function, class Result, class... Args>
    [[gnu::cold]] static Result call(hooks& h, Args... args) {
        return (self(h).*Function)(args...);
    }

    explicit pilot_support(conductor<Policies>& node) : node_{node} {
        this->destroy = [](hooks& h) { delete &self(h); };
        this->tick = &call<&pilot_support::complete_tick>;
        this->announce_leader = &call<&pilot_support::name_leader>;
        this->take_list = &call<&pilot_support::keep_list>;
        this->on_question = &call<&pilot_support::take_question>;
        this->on_answer = &call<&pilot_support::take_answer>;
        this->on_connected = &call<&pilot_support::take_connection>;
        this->on_down = &call<&pilot_support::note_down>;
        this->waiting_text = &call<&pilot_support::why_waiting>;
        if constexpr (!is_hosted<Policies>) add_hooks_for_lists();
    }
    void add_hooks_for_lists() {
        this->affiliation = [](hooks& h) { return encoded(self(h).search_.choice.own()); };
        this->seeks = [](hooks& h, cluster_id c) {
            return c == self(h).search_.choice.own().sought;
        };
        this->on_lost = [](hooks& h, node_id id) { self(h).search_.on_lost(id); };
        this->follow = [](hooks& h, configuration const& c, configuration const* before,
                          member_id who) { self(h).search_.follow(c, before, who); };
        this->begin_saving = [](hooks& h) { return self(h).search_.begin_saving(); };
        this->end_saving = [](hooks& h) { self(h).search_.end_saving(); };
        this->on_bound = &call<&pilot_support::connect_deferred>;
        this->close_to_reopen = &call<&pilot_support::close_log>;
        this->read_origin = &call<&pilot_support::read_record>;
        this->save = &call<&pilot_support::write_record>;
        this->asks_first = &call<&pilot_support::take_log>;
        this->discard_log = &call<&pilot_support::join_without_log>;
        this->reopen_store = &call<&pilot_support::open_again>;
    }

    // ---- ticks

    void await_tick(requests::tick& r) {
        this->op = std::move(r.op);
        this->due = node_.pump_.now() + r.pause;
        this->stable_after = r.stable_after;
        // Followers do this too, because they may lead before the next tick
        // (rule: half-dead-is-dead).
        if (!node_.runs()) return;
        for (auto const& m : node_.says_.board().now().members)
            if (m.priority != 0 && m.who.id != node_.options_.id &&
                std::ranges::find(r.steady, m.who.id) == r.steady.end())
                node_.pump_.defer_preference(m.who, this->due + r.pause);
    }
    void complete_tick() {
        if (looks_for_cluster()) admissions_.ask(node_.network_, node_.options_.id);
        else if (node_.says_.board().now().is_leader())
            admissions_.ask_outsiders(node_.network_, node_.says_.board().now().members);
        auto const now = node_.pump_.now();
        autopilot_tick t{now};
        for (first_member const& m : admissions_.listed()) t.listed.push_back(m.id);
        t.applicants = admissions_.applicants_since(now - this->stable_after);
        if (node_.runs() && next_redial_ <= now) redial_stale_connections(t.applicants);
        t.declining = declining_.all();
        t.down.swap(down_);
        for (auto const& m : node_.says_.board().now().members)
            if (std::ranges::find(t.down, m.who.id) != t.down.end())
                (node_.network_.store_of(m.who.id) ? t.restarted : down_).push_back(m.who.id);
        if (node_.has_list() && !search_.former_configuration().empty()) {
            t.former_configuration = search_.former_configuration();
            t.listed_system = search_.listed_system;
        }
        complete(this->op, error_code{}, std::move(t));
        if (node_.has_list()) search_.next_round();
        if (node_.is_asking()) found_or_wait();
    }
    /// A hung process keeps its connections, even when its name has moved to a new server.
    void redial_stale_connections(std::vector<applicant> const& applicants) {
        auto const& raft = *node_.pump_.raft();
        for (auto const& m : node_.says_.board().now().members) {
            auto const reached = node_.network_.store_of(m.who.id);
            if (!reached || m.who.id == raft.leader().id) continue;
            auto const keeps_asking = [&](applicant const& a) {
                return a.who.id == m.who.id &&
                       a.first_asked + this->stable_after / 2 <= a.last_asked;
            };
            // A follower learns of the new server when that becomes the member.
            auto const seen = raft.progress_of(m.who);
            bool const is_stale = *reached != m.who.store
                                      ? !seen
                                      : seen && seen->reachable == reachability::no &&
                                            std::ranges::any_of(applicants, keeps_asking);
            if (is_stale) node_.network_.redial(m.who.id);
        }
        next_redial_ = node_.pump_.now() + this->stable_after;
    }
    void note_down(node_id id) {
        if (node_.is_asking()) search_.restored->on_down(id, node_.pump_.now());
        if (std::ranges::find(down_, id) == down_.end()) down_.push_back(id);
    }

    // ---- the search for the cluster

    void keep_list(bootstrap_plan<quorum> const& plan) {
        admissions_.list(plan.members);
        if (is_hosted<Policies>) return;
        search_.choice.begin(plan.members, node_.options_.id);
        search_.job.may_ask = 1 < plan.members.size() || !plan.find(node_.options_.id);
        writer system;
        quorums::encode_quorum(system, plan.quorum);
        search_.listed_system = string_of(system.view());
    }
    void name_leader() {
        auto const* const c = node_.pump_.raft()->configuration();
        auto const* const leader = c ? c->find(node_.pump_.raft()->leader()) : nullptr;
        auto& own = node_.identity_.announced();
        if (leader ? own.leader == leader->who.id && own.leader_address == leader->address
                   : !own.leader)
            return;
        own.leader = leader ? leader->who.id : node_id{};
        own.leader_address = leader ? leader->address : "";
        node_.introduce();
    }
    bool looks_for_cluster() const {
        if (!node_.is_open() || !node_.network_.is_open()) return false;
        if (!node_.pump_.raft()) return node_.is_asking();
        auto const& raft = *node_.pump_.raft();
        return !raft.leader() || !raft.configuration() || raft.is_removed();
    }
    /// Whether this node would bootstrap in an automatic start, but has met a cluster.
    bool has_yielded() const {
        return node_.life_.at() == stage::unnamed &&
               node_.identity_.bootstrapping().plan().founder() == node_.options_.id;
    }
    void take_question(peer_identity& peer) {
        if (!screen(peer, true)) return;
        admissions_.on_question(peer, node_.pump_.now());
        if (node_.is_asking() && peer.cluster) search_.restored->on_caller(peer, node_.pump_.now());
        if (node_.life_.at() == stage::meeting && (peer.cluster || waits_with_data(peer)))
            node_.meet(&peer);
    }
    void take_answer(mail::answered& a) {
        if (!looks_for_cluster()) return;
        if (!a.why) screen(a.peer);
        if (node_.is_asking()) search_.restored->on_answer(a.id, a.peer, a.why, node_.pump_.now());
        node_.tell(admissions_.on_answer(a.id, a.peer, a.why));
        if (node_.life_.at() != stage::meeting) return;
        if (a.why) node_.identity_.bootstrapping().lose(a.id);
        else node_.meet(&a.peer);
    }
    bool take_connection(peer_identity& peer) {
        bool const counts = screen(peer);
        // Until its store is bound, the transport also keeps connections with other clusters.
        if (node_.has_list() && peer.cluster && !node_.network_.cluster()) search_.defer(peer);
        else node_.on_connected(peer);
        return counts;
    }
    /// Learns from a handshake, and removes a leader from it that this node must not ask. False if
    /// the peer and this node are not meant for one cluster (rule: servers-join-their-own-list).
    bool screen(peer_identity& peer, bool only_asked = false) {
        if (is_hosted<Policies>) return true;
        auto const cluster = node_.identity_.cluster();
        if (!node_.has_list()) return !cluster || !declining_.note(peer, cluster, {});
        auto& choice = search_.choice;
        auto const before = encoded(choice.own());
        bool counts = true;
        if (cluster) {
            if (peer.cluster == cluster) search_.learn_origin(cluster, affiliation_of(peer).origin);
            counts = !declining_.note(peer, cluster, choice.own());
        } else {
            auto const found = choice.meet(peer, only_asked);
            if (found != kinship::own) node_.tell(choice.take_warning(peer));
            if (peer.cluster != choice.own().sought) peer.announced.leader_address.clear();
            counts = found != kinship::foreign;
        }
        if (encoded(choice.own()) != before) node_.introduce();
        return counts;
    }
    void connect_deferred() {
        auto const cluster = node_.identity_.cluster();
        if (cluster == search_.choice.own().sought)
            search_.learn_origin(cluster, search_.choice.sought_origin());
        for (auto const& peer : search_.take_deferred())
            if (peer.cluster == cluster) node_.on_connected(peer);
    }
    std::string why_waiting() const {
        bool const imports{node_.options_.import_from};
        return codecs::concat(
            {imports ? "is new, and " : "is empty, and ",
             admissions_.waiting_text(node_.options_.id, has_yielded(), imports)});
    }

    // ---- a restored server (rule: restored-servers-ask-first)

    bool close_log() {
        if (!search_.job.reopens) return false;
        // If this fails, so does the opening.
        static_cast<void>(guarded("the log store", [this] {
            node_.disk_.store().close();
            return failure{};
        }));
        return true;
    }
    bool read_record(disk_answer& a, [[maybe_unused]] type_record_of<Policies>& types,
                     cluster_id& given_up) {
        auto& job = search_.job;
        job.found = offline_data::none;
        if constexpr (requires { types.restore_file(); })
            if (!job.reopens)
                a.unusable = guarded("the file policy", [&] {
                    return job.record.read(types.restore_file(), a.log.identity.store);
                });
        if (a.unusable) return false;
        bool const is_lone = !job.reopens && is_unstarted<quorum>(a.log, Policies::terms::name);
        if (job.may_ask && !job.reopens) job.found = offline_data_of(a.log, job.record, is_lone);
        // Once the node has led, its log no longer shows the recovery.
        if (is_lone && record_recovery(a.log, job.record)) write_record(types);
        if (job.record.is_discarded(a.log)) given_up = job.record.cluster;
        return job.found == offline_data::none;
    }
    void write_record([[maybe_unused]] type_record_of<Policies>& types) {
        if constexpr (requires { types.restore_file(); }) {
            auto& job = search_.job;
            job.has_failed = static_cast<bool>(
                guarded("the file policy", [&] { return job.record.write(types.restore_file()); }));
        }
    }
    bool take_log(recovered_log const& log) {
        search_.on_opened(log.identity);
        if (search_.job.found == offline_data::none) return false;
        begin_asking(log);
        return true;
    }
    void begin_asking(recovered_log const& log) {
        auto const& listed = admissions_.listed();
        node_.identity_.read_restored(log);
        search_.restored_cluster = log.identity.cluster;
        search_.restored.get_or_make(search_.job.found, search_.choice.own().origin, listed,
                                     node_.options_.id, node_.pump_.now(), node_.patience());
        node_.advance(event::opened_to_ask);
        // Only a connection, and no question, shows that a server is down.
        for (first_member const& m : listed)
            if (m.id != node_.options_.id && !node_.pump_.bad())
                node_.network_.dial(m.id, m.address);
    }
    void found_or_wait() {
        auto const obstacle = search_.restored->obstacle(node_.pump_.now());
        if (obstacle.empty()) {
            node_.identity_.join(search_.restored_cluster);
            return node_.advance(event::may_found);
        }
        // Not every transport dials again by itself.
        for (first_member const& m : admissions_.listed())
            if (search_.restored->is_down(m.id, node_.pump_.now())) node_.network_.redial(m.id);
        auto text = "this server does not serve its restored data, because " + obstacle;
        if (search_.is_news(text)) node_.tell(std::move(text));
        else node_.says_.board().set(&node_status::text, std::move(text));
    }
    /// The binding comes last, so the restored configuration never counts in the other cluster.
    void join_without_log() {
        node_.inform("joining a cluster that was restored from the same backup");
        node_.disk_.store().reset_to(log_base{});
        node_.disk_.store().save_joined(log_index{});
        node_.disk_.bind_cluster(node_.identity_.cluster());
    }
    void open_again() {
        search_.restored.reset();
        search_.job.reopens = true;
        node_.bind_network();
        node_.open_store();
    }

    conductor<Policies>& node_;
    admissions admissions_;
    cluster_search search_;
    declining_stores declining_;
    std::vector<node_id> down_;  ///< for the next tick
    instant next_redial_{};
};

}  // namespace quorate::inline v1::driver

#endif
