// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_MEMBER_HPP
#define QUORATE_CATALOGING_DETAIL_MEMBER_HPP

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <optional>
#include <quorate/cataloging/detail/replica_agent.hpp>
#include <quorate/driver/detail/members/program_level.hpp>
#include <quorate/membership/detail/places.hpp>
#include <quorate/node/detail/announced_address.hpp>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace quorate::inline v1::cataloging {

inline constexpr char const* yielded_text =
    "this host serves nothing, because its new catalog has met an earlier catalog of the same "
    "hosts; keep its directory, and either rejoin those hosts with a new directory, or stop them "
    "and run 'quoratectl catalog rebuild' (see \"Two catalogs\" in doc/groups_operation.md)";

/// A host as the member of a catalog. It stores which catalog the host obeys, and answers polls
/// (rule: hosts-obey-one-catalog). Used on the host's strand. The host's other threads call
/// `has_catalog`, `on_replica` and `refuse`, so what these read changes only during a pause.
template <class Policies>
class member {
    using formats = configurations<quorum_of<Policies>, typename Policies::terms>;

public:
    /// The first two arguments must outlive this object.
    member(host_replicas<Policies> const& replicas, catalog_options const& o, intervals times,
           std::uint64_t session)
        : replicas_{replicas},
          host_{replicas.first().host()},
          options_{o},
          times_{times},
          agent_{replicas, bound_.suspended, times, session} {}

    failure open() {
        auto const paused = replicas_.pause();
        auto const& stored = host_.log->catalog();
        if (stored.group && (!quorate::decode_value(stored.binding.view(), bound_) ||
                             bound_.catalog.group != stored.group))
            return {errc::store_version, host_.options.directory +
                                             ": the record of this host's catalog has an unknown "
                                             "format; run a newer program"};
        if (!options_.hosts.empty()) {
            auto bad = hosting::read_manifest(host_.options.store.files, host_.options.directory,
                                              manifest_);
            if (bad && !stored.group) return bad;
            if (!stored.group) await_catalog();
        }
        is_returning_ = stored.group && !bound_.is_joining;
        show_binding();
        return {};
    }

    binding const& bound() const { return bound_; }
    /// Set if the host's directory began as a share of a backup.
    std::optional<hosting::restore_manifest> const& manifest() const { return manifest_; }
    bool has_catalog() const { return bound_.catalog.uuid || !options_.hosts.empty() || next_; }
    /// The catalog's leader, if it has called lately.
    node_id leader() const { return now() < polled_at_ + times_.silence() ? leader_ : node_id{}; }
    /// See `catalog_hooks`. The wait ends if no leader calls, because reads and writes must not
    /// depend on the catalog (rule: ready-after-the-admission).
    bool may_lack_replicas() const {
        return is_returning_ && now() < std::max(polled_at_, started_at_) + times_.silence();
    }
    /// Where other hosts reach this one.
    std::string address() const {
        auto const& local = host_.over->local_address();
        for (auto const& h : options_.hosts)
            if (h.id == host_.options.id && !membership::is_outdated_address(h.address, local))
                return h.address;
        return local;
    }
    replica_report describe(group_id group) const {
        auto const paused = replicas_.pause();
        return agent_.describe(group);
    }
    void on_replica(group_id group) { agent_.on_replica(group); }
    /// See `catalog_hooks::refuse`.
    failure refuse(group_id group) const {
        if (bound_.has_yielded()) return {errc::no_configuration, yielded_text};
        if (agent_.is_suspended(group) && !bound_.catalog.uuid)
            return {errc::no_configuration,
                    "this restored copy waits for the catalog to adopt it; if this lasts, run "
                    "'quoratectl autopilot'"};
        if (agent_.is_suspended(group))
            return {errc::wrong_cluster,
                    "the catalog knows another group under this number; keep one with 'quoratectl "
                    "catalog choose'"};
        for (auto const& former : (next_ ? *next_ : bound_).catalog.replaces)
            if (former.second == group)
                return {errc::wrong_group, "this is the number of a former catalog"};
        return {};
    }

    /// Begins to obey another catalog. Without a term, this host creates it.
    void switch_to(binding next) {
        auto const paused = replicas_.pause();
        next.is_joining = bound_.is_joining || (!bound_.catalog.uuid && is_empty());
        next.hosts.insert(bound_.hosts.begin(), bound_.hosts.end());
        // The marks end here. The new catalog resumes the replicas that it adopts.
        for (auto const& each : bound_.suspended)
            if (hosting::is_usable(each.first)) next.suspended.insert(each);
        bound_at_ = now();
        next_ = std::move(next);
        leader_ = {};
        last_poll_ = 0;
        agent_.change_leader();
        advance();
    }
    /// Whether this host's replicas show that none of the catalog's groups has had a command.
    /// Reports do not tell that, so it needs a replica of each group that `known` counts.
    bool is_unused(catalog_status const& known) const {
        auto const& n = known.groups;
        if (!known.is_complete || n.destroying + n.destroyed != 0) return false;
        auto const paused = replicas_.pause();
        auto groups = replicas_.groups();
        std::erase(groups, bound_.catalog.group);
        return groups.size() == n.creating + n.live &&
               std::ranges::all_of(groups, [this](group_id g) { return agent_.is_unused(g); });
    }
    bool may_yield() const { return bound_.catalog.uuid && !next_ && !bound_.has_yielded(); }
    /// Suspends all replicas until the next switch, and deletes nothing
    /// (rule: second-catalogs-yield). Precondition: `may_yield()`.
    void yield_to_rival() {
        assert(may_yield());
        auto const paused = replicas_.pause();
        bound_.suspended[binding::yielded_mark] = {};
        bound_.is_joining = true;
        stopping_ = replicas_.groups();
        for (auto const group : stopping_)
            bound_.suspended[group] = replicas_.image_of(group)->store;
        leader_ = {};
        agent_.change_leader();
        save();
        advance();
    }
    /// Continues a switch, a yield, or the creation of the catalog.
    void advance() {
        bool const ends_probation =
            bound_.is_on_probation() && bound_at_ + probation * options_.stable_after <= now();
        bool const has_work = !stopping_.empty() || ends_probation || next_;
        hosting::paused_threads const paused{has_work ? replicas_.team() : nullptr};
        std::erase_if(stopping_, [this](group_id group) {
            return !replicas_.view_of(group) ||
                   replicas_.of(group).interrupt(group, [] { return false; });
        });
        if (is_returning_) advance_return();
        if (ends_probation && bound_.suspended.erase(binding::probation_mark) != 0) save();
        if (next_ && is_free(bound_.catalog) && is_free(next_->catalog)) {
            bound_ = *std::exchange(next_, {});
            save();
        }
        if (!next_ && bound_.catalog.uuid && !bound_.leader_term && !bound_.has_yielded())
            create_catalog();
    }

    /// Whether the poll is the newest one of this host's catalog. If so, it runs its orders.
    bool obey(node_id from, poll const& p) {
        auto const paused = replicas_.pause();
        if (!next_ && must_switch_to(p)) switch_to({p.catalog, p.id.leader_term});
        if (next_ || bound_.has_yielded() || p.id.catalog != bound_.catalog.uuid ||
            std::pair{p.id.leader_term, p.id.number} <= std::pair{bound_.leader_term, last_poll_})
            return false;
        if (p.id.leader_term != bound_.leader_term) agent_.change_leader();
        leader_ = from;
        last_poll_ = p.id.number;
        polled_at_ = now();
        auto const before = std::tuple{bound_.leader_term, bound_.hosts, bound_.is_joining};
        bound_.leader_term = p.id.leader_term;
        bound_.founding = {};  // a leader polls only when these edits are committed
        if (!p.hosts.empty()) bound_.hosts = p.hosts;
        // The leader may have judged the disk that this host had before.
        if (p.has_joined && p.after.session == session_) bound_.is_joining = is_returning_ = false;
        if (before != std::tie(bound_.leader_term, bound_.hosts, bound_.is_joining)) save();
        if (agent_.obey(p.orders)) save();
        return true;
    }
    bool is_foreign(poll const& p) const { return !next_ && p.id.catalog != bound_.catalog.uuid; }
    /// Send it only when the log is durable.
    report answer(poll const& p) {
        auto const paused = replicas_.pause();
        report r{p.id, facts()};
        if (p.id.catalog && is_foreign(p)) return r;
        agent_.fill(p.after, r);
        session_ = r.after.session;
        if (!p.wants_peers) return r;
        r.peers = bound_.hosts;
        for (auto const& each : bound_.hosts) r.named.push_back(each.first);
        for (auto const& set : replicas_.all())
            for (auto const& [id, l] : set->host().over->table().all()) {
                if (l.is_up()) r.named.push_back(id);
                auto const usable = std::ranges::find_if(l.addresses, is_usable_address);
                if (usable != l.addresses.end()) r.peers.emplace(id, *usable);
            }
        return r;
    }

private:
    static constexpr int probation = 360;  ///< times `stable_after`: an hour by default

    duration now() const { return host_.over->table().now(); }

    /// Suspends the restored replicas that have never run: such a replica is its group's only
    /// member, and has not voted for itself (rule: restored-copies-wait).
    void await_catalog() {
        for (auto const group : replicas_.groups()) {
            auto const image = replicas_.image_of(group);
            auto const& stored = image->log.outline().configurations;
            if (stored.empty() || image->log.contents().ballot.voted_for.id ||
                image->log.last() != image->log.base().index)
                continue;
            auto const c = formats::decode(stored.back().payload.view());
            if (c && c->current.members.size() == 1 &&
                c->current.members[0].who.store == image->store)
                bound_.suspended[group] = image->store;
        }
        bound_.is_joining = is_empty() || !bound_.suspended.empty();
    }
    /// A host that is cut off waits again when it reaches the others.
    void advance_return() {
        bool const is_linked = std::ranges::any_of(host_.over->table().all(),
                                                   [](auto const& l) { return l.second.is_up(); });
        if (!std::exchange(is_linked_, is_linked) && is_linked) started_at_ = now();
        if (is_linked && !may_lack_replicas()) is_returning_ = false;
    }
    /// A group's leader may have asked a wiped host for an empty replica before the first poll.
    bool is_empty() const {
        return std::ranges::all_of(replicas_.groups(), [this](group_id group) {
            return !replicas_.image_of(group)->log.last();
        });
    }
    bool must_switch_to(poll const& p) const {
        auto const& c = p.catalog;
        if (c.uuid != p.id.catalog || !p.id.leader_term || !hosting::is_usable(c.group))
            return false;
        if (c.uuid == bound_.catalog.uuid ||
            (bound_.catalog.uuid && !c.replaces.contains(bound_.catalog.uuid)))
            return false;
        auto const held = agent_.describe(c.group).cluster;
        return !held || held == c.uuid || held == bound_.catalog.uuid;
    }
    /// Deletes any replica under the catalog's number. After the switch, it would have the wrong
    /// type of state machine.
    bool is_free(catalog_id const& c) {
        agent_.erase(
            {order_kind::erase, c.group, c.uuid, agent_.describe(c.group).store, end_of_group});
        return !replicas_.view_of(c.group);
    }
    void save() {
        host_.log->save_catalog(
            {bound_.catalog.group, shared_bytes::copy_of(quorate::encode_value(bound_))});
        show_binding();
    }
    void show_binding() {
        host_.board.hide(bound_.catalog.group);
        host_.over->exempt(bound_.catalog.group);
        for (auto const& set : replicas_.all())
            set->host().board.update([&](host_status& s) {
                s.has_catalog = has_catalog();
                s.is_joining = bound_.is_joining;
            });
    }
    /// The catalog begins with this host as its only member. It adds others only after this host
    /// has stored a term, so this cannot happen twice.
    void create_catalog() {
        auto const& c = bound_.catalog;
        auto const self = host_.options.id;
        replicas_.first().on_unknown_group(c.group, true);
        order first{order_kind::seed, c.group, c.uuid, agent_.describe(c.group).store};
        auto const known = bound_.hosts.find(self);
        auto const own =
            known == bound_.hosts.end() || known->second.empty() ? address() : known->second;
        membership::era const era{c.uuid, host_.catalog->maker.traits->commands.level};
        std::vector<membership::member> const members{{{self, first.store}, own}};
        if (first.store && !formats::functions().encode_first(members, {}, era, first.payload))
            static_cast<void>(agent_.seed(first));
    }

    host_facts facts() const {
        auto const& o = host_.options;
        auto const announced = host_.board.announced_by(o.id);
        auto const own = address();
        auto const& space = host_.log->space();
        auto const available = space.status().available_bytes;
        auto const live_bytes = replicas_.first().usage().live_bytes;
        return {
            .store = host_.log->store(),
            .address = own,
            .client_address = announcements::complete(announced.client, own),
            .admin_address = announcements::complete(announced.admin, own),
            .zone = options_.zone,
            .level = driver::program_level<quorum_of<Policies>>(*host_.maker.traits),
            .groups_max = o.groups_max,
            .is_low = space.status().level != disk_level::ample ||
                      o.live_bytes_max - o.live_bytes_max / 4 <= live_bytes,
            .is_full = disk_level::full <= replicas_.first().limits().level(),
            .catalog = (next_ ? *next_ : bound_).catalog,
            .has_leader = static_cast<bool>(leader()),
            .is_extended = true,
            .is_returning = is_returning_ && !bound_.is_joining,
            .disk = disk_facts{space.capacity(), available,
                               available - static_cast<std::uint64_t>(space.headroom()),
                               host_.log->covered_snapshot(), host_.maker.traits->keeps_two_copies},
            .lacks_memory = o.live_bytes_max - o.live_bytes_max / 8 <= live_bytes,
            .missing_links = missing_links()};
    }
    /// Each thread has its own links.
    std::vector<node_id> missing_links() const {
        std::set<node_id> ids;
        for (auto const& set : replicas_.all())
            for (auto const& [id, l] : set->host().over->table().all())
                if (!l.is_up()) ids.insert(id);
        return {ids.begin(), ids.end()};
    }

    host_replicas<Policies> const& replicas_;
    typename hosting::replica_set<Policies>::parts const& host_;
    catalog_options const& options_;
    intervals times_;
    binding bound_;
    replica_agent<Policies> agent_;
    std::optional<binding> next_;  ///< during a switch
    std::optional<hosting::restore_manifest> manifest_;
    std::vector<group_id> stopping_;  ///< replicas that `yield_to_rival` has not interrupted yet
    node_id leader_;
    std::uint64_t last_poll_ = 0;
    std::optional<std::uint64_t> session_;  ///< of its last report
    duration polled_at_{};
    duration bound_at_ = now();  ///< of the last switch, or else of the opening
    bool is_returning_ = false;  ///< see `host_facts`
    bool is_linked_ = false;
    duration started_at_ = now();  ///< or when its first link came up
};

}  // namespace quorate::inline v1::cataloging

#endif
