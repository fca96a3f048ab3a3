// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_START_IDENTITY_HPP
#define QUORATE_DRIVER_DETAIL_START_IDENTITY_HPP

#include <algorithm>
#include <cstdint>
#include <optional>
#include <quorate/codecs/detail/type_names.hpp>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/core/detail/raft.hpp>
#include <quorate/core/detail/rule_guard.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/driver/detail/members/program_level.hpp>
#include <quorate/driver/detail/peers/network.hpp>
#include <quorate/driver/detail/recovery/lone_survivor.hpp>
#include <quorate/driver/detail/start/bootstrapping.hpp>
#include <quorate/driver/detail/start/lifecycle.hpp>
#include <quorate/driver/detail/start/restore_record.hpp>
#include <quorate/known_types.hpp>
#include <quorate/log_store.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/places.hpp>
#include <quorate/membership/detail/rule_check.hpp>
#include <quorate/message.hpp>
#include <quorate/quorums/detail/is_shipped.hpp>
#include <quorate/transport.hpp>
#include <quorate/work_progress.hpp>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// Who this node is: its id and its store, its cluster, its address, and how far it is with
/// bootstrapping a cluster, if it was told to.
template <class Rules>
class identity {
public:
    using quorum = typename Rules::quorum;

    member_id self() const { return self_; }
    cluster_id cluster() const { return cluster_; }
    std::string const& address() const { return address_; }
    bool may_bootstrap() const {
        return call_ == start_call::bootstrap || call_ == start_call::automatic;
    }
    /// It exists from `begin` until `end_start`.
    bootstrap_attempt<quorum>& bootstrapping() { return *bootstrapping_; }
    bootstrap_attempt<quorum> const& bootstrapping() const { return *bootstrapping_; }
    /// What the call that started the node is told; it can be taken once.
    start_report take_report() {
        auto const report = std::move(report_);
        return report ? std::move(*report) : start_report{};
    }

    /// `level_most`: the highest level that this program knows.
    void begin(start_call call, bootstrap_plan<quorum> plan, std::uint32_t level_most) {
        call_ = call;
        level_most_ = level_most;
        bootstrapping_.get_or_make();
        if (may_bootstrap()) bootstrapping_->begin(std::move(plan), level_most);
    }
    /// The node runs in its cluster. Of an attempt to bootstrap, only handshakes need something.
    void end_start() {
        if (bootstrapping_) first_members_ = bootstrapping_->text();
        bootstrapping_.reset();
    }
    /// To follow what is told of the bootstrap: who of the first members only learns.
    std::string without_vote() const {
        auto const text = bootstrapping_->plan().without_vote();
        return text.empty() ? "" : "; " + text;
    }
    /// What the store is asked for when it is opened.
    template <class Options>
    open_request request(Options& options, work_progress& progress) const {
        open_request request{.node = options.id, .fresh = {}, .progress = &progress};
        request.mode =
            call_ == start_call::open ? open_mode::must_exist : open_mode::create_if_missing;
        request.fresh.high = options.entropy();
        request.fresh.low = options.entropy();
        if (options.witness) request.fresh.high = witness_mark;
        request.refuse_repair = refuse_lone_repair<Rules>;
        return request;
    }

    /// Fails if the store was created in the other role (rule: role-is-for-life).
    static failure check_role(store_identity const& found, bool wants_witness) {
        if (is_witness(found.store) == wants_witness) return {};
        return {
            errc::store_foreign,
            codecs::concat({"the data of node ", found.node.value,
                            wants_witness ? " belongs to a server, not a witness; start it without"
                                          : " belongs to a witness; start it with",
                            " --witness (node_options::witness), or change its role with an "
                            "empty directory and `quoratectl replace`"})};
    }
    /// Learns from the log who this node is, and decides how it goes on.
    event read(recovered_log const& log) {
        auto decision =
            decide_start(call_, log, bootstrapping_->plan().founder() == log.identity.node);
        auto& report = report_.get_or_make() = std::move(decision.report);
        if (!log.note.empty()) report.text += "; " + log.note;
        if (auto const text = without_vote(); decision.on == event::opened_to_bootstrap)
            report.text += text;
        self_ = {log.identity.node, log.identity.store};
        start_ = log.start;
        if (decision.on == event::opened_as_member) cluster_ = log.identity.cluster;
        // The list says where others find a node that bootstraps. Any other node says where it
        // listens, and not what the configuration says of it: that may be the address that it has
        // left.
        if (decision.on == event::opened_to_bootstrap) {
            auto const& listed = bootstrapping_->plan().find(self_.id)->address;
            if (!listed.ends_with(":0")) address_ = listed;
        } else if (call_ != start_call::automatic || cluster_ || is_witness(self_.store)) {
            // An empty server of an automatic start still shows its list to the founder. A witness
            // does not, because its program may not know the first quorum system.
            bootstrapping_->end();
        }
        return decision.on;
    }

    /// In place of `read`, for a restored node that has yet to find its cluster.
    void read_restored(recovered_log const& log) {
        report_.get_or_make().text = "opened: this store was restored or recovered";
        self_ = {log.identity.node, log.identity.store};
        start_ = log.start;
        bootstrapping_->mark_restored();
    }

    /// What the core begins with. `bad` says which configuration in the log does not decode, or
    /// that this program is too old for the log (rule: types-agree).
    core::start_state<quorum> restore(recovered_log& log, failure& bad) {
        core::start_state<quorum> from{
            .self = self_,
            .start = log.start,
            .ballot = log.ballot,
            .base = log.base,
            .last = log.last,
            .terms = std::move(log.terms),
            .configurations = decode_configurations<Rules>(log.configurations, bad),
            .joined = log.joined,
            .commit = log.commit};
        if (!bad && !is_witness(self_.store)) bad = check_level(from.configurations);
        if (call_ != start_call::bootstrap || from.configurations.empty()) return from;
        if (auto const* const text = bootstrapping_->plan().if_restored;
            text && !bad && is_unstarted<quorum>(log, Rules::terms::name))
            bad = {errc::option_invalid, text};
        auto const differs = differences(bootstrapping_->plan(), from.configurations.back().value);
        if (!differs.empty()) report_->text += "; the bootstrap list differs: " + differs;
        return from;
    }

    /// What `restore` would say of a server's log.
    [[gnu::cold]] failure check_configurations(recovered_log const& log) const {
        failure bad;
        auto const all = decode_configurations<Rules>(log.configurations, bad);
        return bad ? bad : check_level(all);
    }

    /// The addresses for clients and tools that it announces in handshakes.
    announced_addresses& announced() { return announced_.get_or_make(); }
    std::string program_version() const { return announced_ ? announced_->version : ""; }
    bool wants_zones() const {
        return announced_ && (announced_->autopilot || !announced_->zone.empty());
    }

    /// What it says in handshakes. `raft` is null until the core has started.
    template <class Raft>
    local_identity introduce(Raft const* raft, machine_traits const& machine) const {
        auto const* c = raft ? raft->configuration() : nullptr;
        auto commands = machine.commands;
        commands.level = program_level<quorum>(machine);
        // A witness reads configurations, but its own quorum type may be any.
        if (is_witness(self_.store)) commands.level |= levels::with_rule_digests;
        auto const* const names = machine.outlines ? &codecs::names_of(*machine.outlines) : nullptr;
        local_identity self{
            .self = self_,
            .start = start_,
            .cluster = cluster_,
            .fingerprint = machine.fingerprint,
            .terms = std::string{Rules::terms::name},
            .quorum = std::string{quorum::name},
            .quorum_kinds = c ? quorum_kinds(*c) : std::vector<std::string>{},
            .configuration = raft ? raft->configuration_id() : log_id{},
            .address = address_,
            .first_members = bootstrapping_ ? bootstrapping_->text() : first_members_,
            .level = c ? c->era.level : 0,
            .commands = commands,
            .results = machine.results,
            .announced = announced_ ? *announced_ : announced_addresses{},
            .names = names ? names->encoded() : std::string{},
            .own_names = names ? &names->all() : nullptr};
        if constexpr (!quorums::is_shipped<quorum>) add_rule(self, c);
        return self;
    }
    /// It listens here, as others see it. That is its address, unless the list of first members has
    /// another one. A port that differs from that list is an error: nobody would reach this node,
    /// and each would wait for the others.
    failure listens_at(std::string const& address) {
        if (address_.empty()) address_ = address;
        if (membership::port_of(address_) == membership::port_of(address)) return {};
        return {errc::option_invalid,
                codecs::concat({"bootstrap: the list says that node ", self_.id.value, " is at ",
                                address_, ", but it listens at ", address,
                                "; listen there, or advertise that address if the other nodes use "
                                "it to reach this node"})};
    }

    void join(cluster_id c) { cluster_ = c; }

    /// While this node bootstraps: a handshake with this peer succeeded, or time has passed. Gives
    /// how the node goes on, if it does, and what is worth telling, or why it must end.
    std::pair<std::optional<event>, failure> meet(peer_identity const* peer, instant now) {
        if (peer) {
            auto [what, why] = bootstrapping_->meet(self_.store, *peer, now);
            if (what == encounter::must_end) return {std::nullopt, std::move(why)};
            if (what != encounter::goes_on) {
                bootstrapping_->end();
                return {event::gives_way, std::move(why)};
            }
        }
        if (auto bad = bootstrapping_->quarrel(now)) return {std::nullopt, std::move(bad)};
        if (!first_configuration(now)) return {};
        cluster_ = cluster_of(self_.store);  // a cluster of its own
        return {event::met_all, {}};
    }
    /// Nothing as long as this node must not write it.
    std::optional<membership::configuration<quorum>> first_configuration(instant now) const {
        auto c = bootstrapping_->first_configuration(
            self_, address_, now, announced_ ? *announced_ : announced_addresses{});
        if (c) membership::record_rule<typename Rules::terms>(*c);
        return c;
    }
    /// Says that the others look for this node elsewhere, or that they do not any more. Empty if
    /// neither is new.
    std::string misplaced(membership::configuration<quorum> const& c) {
        if (address_.empty()) return "";  // it does not listen yet
        auto const* const m = c.find(self_);
        bool const alone = c.current.members.size() == 1 && !c.target;
        bool const is_sought_elsewhere =
            m && !alone && membership::are_different_places(m->address, address_);
        if (std::exchange(sought_elsewhere_, is_sought_elsewhere) == is_sought_elsewhere) return "";
        if (!is_sought_elsewhere)
            return codecs::concat({"the other members now look for this node at ", address_});
        return codecs::concat(
            {"the configuration says that this node is at ", m->address, ", but it is at ",
             address_,
             ": listen there, advertise that address, or change the member's address; if all "
             "members have moved, give each of them the new addresses of the others"});
    }

    /// How a node without a cluster becomes a member. `list` is that of its start, if it has one.
    [[gnu::cold]] std::string admission_text(std::span<first_member const> list) const {
        auto const words = codecs::concat(
            {self_.id.value, " ", address_, is_witness(self_.store) ? " witness`" : "`"});
        if (told_misdirected_)
            return codecs::concat(
                {"has lost its data, and is waiting to be replaced: call "
                 "async_replace({",
                 self_.id.value, "}) at the leader, or run `quoratectl replace ", words,
                 "; if the others are no quorum without it, fall back first (doc/site_loss.md); if "
                 "its directory is only mistyped, correct that"});
        bool const is_listed = std::ranges::count(list, self_.id, &first_member::id) != 0;
        return codecs::concat(
            {list.empty() || is_listed ? ""
                                       : "is not in its list of members; if its ID is right, it ",
             "is waiting at ", address_,
             " for a new cluster to begin, once all first members run, or to be added to a "
             "cluster: call async_add at the leader, or run `quoratectl add ",
             words});
    }
    /// Says, once, that a message was for another store of this id; otherwise empty.
    std::string misdirected(message const& m) {
        if (m.to.id != self_.id || std::exchange(told_misdirected_, true)) return {};
        return codecs::concat({"node ", m.from.id.value, " expects different data for node ",
                               self_.id.value, ": store UUID ", to_text(m.to.store),
                               ", but this node has ", to_text(self_.store),
                               "; this node's data directory was emptied or is new, so ",
                               announced_ && announced_->autopilot
                                   ? "the autopilot readmits it if the other voters are a quorum"
                                   : "replace the member (async_replace or quoratectl replace)"});
    }

private:
    static void add_rule(local_identity& own, membership::configuration<quorum> const* c) {
        using terms = typename Rules::terms;
        if (!is_witness(own.self.store))
            own.check_rule = &membership::check_announced_rule<terms, quorum>;
        if (!c || !may_decide_by(*c, own.self)) return;
        if (auto const& e = c->target ? *c->target : c->current; !*e.sole_voter)
            own.rule = membership::announce_rule<terms>(e.quorum);
    }
    failure check_level(auto const& configurations) const {
        auto const level = configurations.empty() ? 0 : configurations.back().value.era.level;
        if (!levels::supports(level_most_, level))
            return {errc::wrong_policies, levels::too_old_text("this program", level_most_, level)};
        return {};
    }

    core::on_demand<bootstrap_attempt<quorum>> bootstrapping_;
    std::string first_members_;             ///< its text, after `end_start`
    core::on_demand<start_report> report_;  ///< from `read` until `take_report`
    member_id self_;
    start_number start_;
    cluster_id cluster_;
    std::string address_;
    core::on_demand<announced_addresses> announced_;  ///< none in the replicas of a host
    std::uint32_t level_most_ = 0;
    start_call call_ = start_call::open;
    bool told_misdirected_ = false;
    bool sought_elsewhere_ = false;
};

}  // namespace quorate::inline v1::driver

#endif
