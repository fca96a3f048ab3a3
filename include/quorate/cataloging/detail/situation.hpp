// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_SITUATION_HPP
#define QUORATE_CATALOGING_DETAIL_SITUATION_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/cataloging/detail/messages.hpp>
#include <quorate/cataloging/detail/seat_rule.hpp>
#include <quorate/cataloging/detail/survey.hpp>
#include <quorate/hosting/detail/placement.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The input and the result of the decisions about a group.
namespace quorate::inline v1::cataloging {

/// What placement depends on, of one host, besides its load.
struct host_condition {
    host_record record{};
    host_health health = host_health::silent;
    std::uint32_t groups_max = 0;
    bool is_admitted = false;  ///< the catalog has a record of it
    bool is_low = false;
    bool is_full = false;
    bool is_long_full = false;  ///< for `dead_after`
    bool is_unstable = false;   ///< it has kept failing for `dead_after`, even if it responds now
    bool lacks_memory = false;  ///< see `host_facts`
    bool is_long_low = false;   ///< its disk has been below its `low_mark` for `stable_after`
    friend bool operator==(host_condition const&, host_condition const&) = default;

    bool responds() const { return health <= host_health::starting; }
    bool witness() const { return is_witness(record.store); }
    bool is_active() const { return is_admitted && record.state == host_state::active; }
    std::string_view zone() const { return record.zone; }
    std::string_view machine() const { return hosting::machine_of(record.address); }
    bool is_lost() const {
        return health == host_health::dead || is_unstable ||
               (!responds() && record.state == host_state::gone);
    }
};

struct host_view : host_condition {
    // These three count the changes in flight as done.
    std::uint64_t replicas = 0;
    std::uint64_t preferred = 0;  ///< groups whose leadership returns to it
    std::uint64_t catalogs = 0;   ///< 1 for a member of the catalog
    duration failed_for{};        ///< see `piloting::failure_timer`
    disk_facts disk{};
    // The bytes of the moves that `disk` may not show yet.
    std::uint64_t incoming = 0;  ///< see `disk_facts::cost_of`
    std::uint64_t outgoing = 0;
    std::vector<node_id> missing_links{};  ///< to hosts that respond

    /// Whether it is a witness on which a group or the catalog relies already.
    bool is_used_witness() const { return !is_lost() && witness() && replicas + catalogs != 0; }
    /// Whether it takes no replica, for another reason than a known lack of disk space.
    bool refuses_any_size() const {
        return (disk.is_known() ? lacks_memory : is_low) || (is_full && disk.missing() == 0);
    }
    /// Whether it is low on disk space, and giving replicas away would help.
    bool may_shed() const { return is_active() && responds() && !witness() && disk.missing() != 0; }
    /// (rule: low-hosts-shed-what-they-lack)
    std::uint64_t bytes_to_shed() const {
        if (!may_shed() || !(is_long_low || is_long_full)) return 0;
        return disk.missing() - std::min(disk.missing(), outgoing);
    }
    /// What balancing leaves free, so that a little growth does not send the replica back.
    std::uint64_t spare_bytes() const { return witness() ? 0 : disk.capacity / 10; }
    hosting::candidate as_candidate(node_id id) const {
        return {id, replicas, zone(), witness(), machine()};
    }
};

/// What the decisions about all groups share.
struct situation {
    catalog_options options{};
    quorum_functions quorums{};
    catalog_id catalog{};
    records known{};
    std::map<node_id, host_view> hosts{};
    bool is_halted = false;  ///< (rule: silence-halts-placement)
    bool is_calm = false;    ///< every host is working or lost

    host_view const& host(node_id id) const {
        static host_view const unknown;
        auto const at = hosts.find(id);
        return at == hosts.end() ? unknown : at->second;
    }
};

enum class seat_health : std::uint8_t {
    working,
    lagging,  ///< or starting, damaged, or without a leader
    silent,   ///< or stopped, and it may still return
    missing,  ///< its host lacks this store
    failed,
};

/// One number, as the records and the reports show it. Refers to both.
struct group_view {
    group_view(situation const& s, group_id g, std::span<seen_replica const> reported)
        : all{s}, group{g}, replicas{reported} {
        if (is_catalog())
            record = {group_state::live, group_record::base_of(g, s.catalog.uuid),
                      s.options.catalog_replicas, true};
        else if (auto const* const r = s.known.groups.find(g)) record = *r;
        if (!is(group_state::live)) return;
        uuid = record->uuid_of(g);
        for (auto const& r : replicas) {
            if (r.cluster != uuid) continue;
            bytes = std::max(bytes, r.bytes);
            if (!r.seats.empty() && (!guide || guide->configured < r.configured)) guide = &r;
            if (r.leads && responds(r) && (!leader || leader->leads < r.leads)) leader = &r;
        }
        if (leader && (leader->seats.empty() || leader->horizon() < guide->configured))
            leader = nullptr;
        if (!leader) return;
        guide = leader;
        bytes = leader->bytes;
    }

    bool is(group_state state) const { return record && record->state == state; }
    bool is_catalog() const { return group == all.catalog.group; }
    bool responds(seen_replica const& r) const { return all.host(r.host).responds(); }
    /// Whether it belongs to a group of this number that the catalog does not know.
    bool is_unknown(seen_replica const& r) const {
        return r.cluster && r.cluster != uuid && !all.known.has_ended(group, r.cluster);
    }
    /// Precondition: it has a record.
    std::size_t wanted_voters() const {
        assert(record);
        return record->replicas != 0 ? record->replicas : all.options.replicas;
    }
    seen_replica const* on(node_id id) const {
        auto const at = std::ranges::find(replicas, id, &seen_replica::host);
        return at == replicas.end() ? nullptr : &*at;
    }
    /// That host's replica, if it is empty and can be made a member.
    seen_replica const* empty_on(node_id id) const {
        auto const* const r = on(id);
        return r && !r->cluster && r->state == replica_state::running && responds(*r) ? r : nullptr;
    }
    /// Whether that host would make an empty replica, or has one.
    bool has_slot(node_id id) const {
        auto const& h = all.host(id);
        return is_catalog() || on(id) ||
               ((!h.is_full || ignores_disks) && h.replicas < h.groups_max);
    }
    /// What a replica on that host stores (rule: catalog-passes-limits).
    std::uint64_t bytes_on(node_id id) const {
        return is_catalog() || all.host(id).witness() ? 0 : bytes;
    }
    /// What that host's disk lacks for a new replica and `extra` bytes, by its last report.
    std::uint64_t missing_on(node_id id, std::uint64_t extra = 0) const {
        auto const& disk = all.host(id).disk;
        return is_catalog() ? 0 : disk.missing(disk.cost_of(bytes_on(id)) + extra);
    }
    /// Whether a new replica may fit, once the moves to that host have freed their snapshots.
    /// `room_ledger` delays the step until that is certain. Choosing among the hosts that have room
    /// at this moment would send replicas to worse zones.
    bool has_room(node_id id, std::uint64_t extra = 0) const {
        auto const& h = all.host(id);
        if (is_catalog()) return true;
        return !h.refuses_any_size() &&
               (ignores_disks || (!h.is_full && missing_on(id, extra) <= h.incoming));
    }
    /// Whether this seat of a planned configuration gets a copy of the state.
    bool is_newcomer(seat const& s) const {
        return guide && (!s.who.store || std::ranges::count(guide->seats, s.who, &seat::who) == 0);
    }

    /// Whether the last report of its host lacks this member's store.
    bool lacks(seat const& s) const {
        auto const* const r = on(s.who.id);
        return !r || r->store != s.who.store;
    }
    /// Whether this member's node runs now, even if it is to be replaced.
    bool runs(seat const& s) const {
        return all.host(s.who.id).responds() && !lacks(s) &&
               on(s.who.id)->state < replica_state::stopped;
    }
    bool is_damaged(seat const& s) const { return runs(s) && *on(s.who.id)->is_damaged; }
    /// Whether this member's store exists, or may return with its host.
    bool may_have_store(seat const& s) const {
        return all.host(s.who.id).responds() ? !lacks(s) : !all.known.is_gone(s.who.id);
    }
    seat_health health_of(seat const& s) const {
        auto const& h = all.host(s.who.id);
        auto const* const r = on(s.who.id);
        if (!h.responds() || h.is_unstable)
            return h.is_lost() ? seat_health::failed : seat_health::silent;
        if (lacks(s)) return seat_health::missing;
        if (replica_state::stopped <= r->state)
            return is_long_stopped ? seat_health::failed : seat_health::silent;
        if (h.is_full && !is_catalog())
            return h.is_long_full ? seat_health::failed : seat_health::lagging;
        if (r->is_damaged) return seat_health::lagging;
        return r->state == replica_state::current ? seat_health::working : seat_health::lagging;
    }
    /// Whether the members for which `is_up(seat const&)` holds are a quorum.
    template <class Predicate>
    bool decides(std::vector<seat> const& seats, byte_string const& quorum, Predicate is_up) const {
        seat_rule const rule{all.quorums, seats, quorum};
        auto const up = seat_rule::select(seats, is_up);
        return rule.commits(up) && rule.elects(up);
    }
    static std::size_t voters_in(std::vector<seat> const& seats) {
        return static_cast<std::size_t>(std::ranges::count_if(seats, &seat::votes));
    }

    situation const& all;
    group_id group;
    std::span<seen_replica const> replicas;
    std::optional<group_record> record;
    cluster_id uuid;                       ///< none unless it is live
    seen_replica const* leader = nullptr;  ///< null unless its report may be up to date
    seen_replica const* guide = nullptr;   ///< the leader, or else the newest configuration
    std::uint64_t bytes = 0;               ///< roughly what a move copies
    bool ignores_disks = false;            ///< to find the step that larger disks would allow

    std::span<node_id const> avoided;  ///< attempts with these hosts have failed, the latest first
    bool is_quiet = true;              ///< its configuration has not changed for `stable_after`
    bool is_long_stopped = false;      ///< a replica has been stopped for `dead_after`
    bool is_long_refused = false;      ///< its steps have failed for `dead_after`
    /// It has only just seemed beyond repair. Reports of different ages can give that picture.
    bool may_be_misjudged = false;
};

/// Steps of one kind wait in one queue, and share a limit.
enum class step_kind : std::uint8_t {
    record,       ///< the catalog commits `edits`
    local,        ///< hosts act on their own replicas
    repair,       ///< a membership change that a group needs
    improvement,  ///< one that only spreads the load
    none,
    obstacle,  ///< something should be done, and cannot
};

/// What to do next about one group.
struct step {
    step_kind kind = step_kind::none;
    /// If there is a `subject`, the reason is a sentence that begins with that host's name.
    node_id subject{};
    char const* reason = "";
    errc code = errc::ok;  ///< of an obstacle that ends the wait of a creation

    std::vector<node_id> hosts{};  ///< that get the order
    order what{};
    std::vector<edit> edits{};
    std::vector<seat> planned{};      ///< the members afterwards; empty if they stay
    std::uint64_t bytes = 0;          ///< that it copies
    std::uint64_t spare_bytes = 0;    ///< further room that its new member must have
    std::uint64_t missing_bytes = 0;  ///< of an obstacle: the disk space that `subject` lacks

    explicit operator bool() const { return kind != step_kind::none; }
    bool is_possible() const { return kind < step_kind::none; }
    std::string why() const {
        if (missing_bytes != 0)
            return codecs::concat(
                {"host ", subject.value, " ", missing_text(missing_bytes), reason});
        return subject ? codecs::concat({"host ", subject.value, " ", reason}) : reason;
    }
    static step local(std::vector<node_id> at, order o) {
        return {.kind = step_kind::local, .hosts = std::move(at), .what = std::move(o)};
    }
    static step record(std::vector<edit> all) {
        return {.kind = step_kind::record, .edits = std::move(all)};
    }
};

}  // namespace quorate::inline v1::cataloging

#endif
