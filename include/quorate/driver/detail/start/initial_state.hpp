// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_START_INITIAL_STATE_HPP
#define QUORATE_DRIVER_DETAIL_START_INITIAL_STATE_HPP

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/driver/detail/machine/state_summary.hpp>
#include <quorate/driver/detail/start/bootstrapping.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/known_types.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>

/// Decides what may become of the data that a machine has before its first command
/// (rule: initial-states-agree). Pure.
namespace quorate::inline v1::driver {

/// A `state_summary` in 20 bits. Each node keeps it in its store's UUID. The cluster's UUID follows
/// from the founder's. So every later member learns it, and no format or message changes.
struct state_tag {
    std::uint32_t width = 0;  ///< of the number of bytes, in bits
    std::uint32_t sum = 0;

    static state_tag of(state_summary const& s) {
        return {static_cast<std::uint32_t>(std::bit_width(s.bytes)), s.sum % (1U << sum_bits)};
    }
    /// No member of an imported cluster should have data of its own.
    static state_tag imported() { return {0, 1}; }
    /// The first 8 and the last 64 bits of `random` stay.
    incarnation in_store(incarnation random, std::uint32_t version) const {
        auto const tag = (width << sum_bits) | sum;
        return {(random.high & ~used) | ((pad(random, version) ^ tag) & used), random.low};
    }
    /// Nothing if the founder has left none, or had another `snapshot_version`.
    static std::optional<state_tag> in_cluster(cluster_id cluster, std::uint32_t version) {
        auto const founder = cluster_of({cluster.high, cluster.low});  // it is its own inverse
        return of_store({founder.high, founder.low}, version);
    }
    /// The inverse of `in_store`, likewise.
    static std::optional<state_tag> of_store(incarnation store, std::uint32_t version) {
        auto const tag = (store.high ^ pad(store, version)) & used;
        if ((tag >> (sum_bits + 6)) != 0) return std::nullopt;
        return state_tag{static_cast<std::uint32_t>(tag >> sum_bits),
                         static_cast<std::uint32_t>(tag % (1U << sum_bits))};
    }
    /// At least 64 bytes, and more than twice as many: settings of a node do not explain that.
    bool far_exceeds(state_tag other) const { return std::max(other.width, 5U) + 2 <= width; }
    friend bool operator==(state_tag, state_tag) = default;

private:
    static constexpr unsigned sum_bits = 14;
    static constexpr std::uint64_t used = ~std::uint64_t{0} >> 8U;

    static std::uint64_t pad(incarnation store, std::uint32_t version) {
        auto seed = store.low + version;
        return codecs::splitmix64(seed);
    }
};

/// Whether a new member takes a snapshot in place of the log's first entry.
enum class snapshot_need : std::uint8_t {
    none,
    wanted,    ///< its state may differ; it takes the entry if the leader promises no snapshot
    required,  ///< its state differs
};

/// A machine to which neither an entry nor a snapshot has been applied.
struct initial_state {
    /// It certainly has data, to which no log may be applied.
    bool has_data = false;
    bool is_empty = false;  ///< whatever it saves is no data
    bool may_be_replaced = false;
    bool awaits_import = false;  ///< by its own options
    /// The program may give all nodes the same state. Nothing if that cannot be checked.
    std::optional<state_summary> summary{};
    /// The version of a state that was not examined, because the program may be using its store.
    std::optional<std::uint32_t> unexamined{};
    bool is_saved_by_fields = false;  ///< so none of it is a setting of one node
    bool is_canonical = false;        ///< equal states are saved as equal bytes
    bool is_hosted = false;           ///< so a snapshot may always replace it
    bool has_asked_for_snapshot = false;
    instant unanswered_since = instant::max();  ///< of the requests for a snapshot

    /// The UUID that has the tag of the state with which the log began. A catalog draws its groups'
    /// UUIDs itself, so the most common tag among the stores of the first members counts there.
    template <class Members>
    cluster_id tagged_cluster(cluster_id cluster, Members const& first_members) const {
        if (!is_hosted || founders(cluster)) return cluster;
        auto const tag_of = [&](auto const& m) { return founders(cluster_of(m.who.store)); };
        std::ptrdiff_t most = 0;
        for (auto const& m : first_members) {
            auto const count = tag_of(m) ? std::ranges::count(first_members, tag_of(m), tag_of) : 0;
            if (most < count) cluster = cluster_of(m.who.store);
            most = std::max(most, count);
        }
        return cluster;
    }

    /// Whether the node may join this cluster, which is none if it is not known yet.
    [[gnu::cold]] failure check_joining(cluster_id cluster) const {
        if (is_hosted) return {};
        if (unexamined && cluster && !may_be_replaced &&
            state_tag::in_cluster(cluster, *unexamined) == state_tag::imported())
            return {errc::store_foreign,
                    "this cluster began with imported data, which could erase this node's; give "
                    "this node the same import_from (--import-from) as the others"};
        auto const first = founders(cluster);
        // Only without an import can a state be that of all members, or a node's own settings.
        bool const may_lose_data = awaits_import || first == state_tag::imported()
                                       ? !is_empty && own().width != 0
                                       : first && has_more_than(*first);
        if (may_be_replaced || !(has_data || may_lose_data)) return {};
        return {errc::store_foreign,
                "this node's state machine is not empty, and joining a cluster would erase its "
                "data; to keep it, start a new cluster with import_from (--import-from) set to "
                "this node; to give it up, set replace_data (--replace-data); if it has only "
                "defaults, let its bool has_data() const say so"};
    }
    /// Whether this cluster's log may be applied from its first entry.
    [[gnu::cold]] failure check_replay(cluster_id cluster) const {
        if (has_data)
            return {errc::store_foreign,
                    "this node's state machine is not empty, and its cluster has no snapshot to "
                    "replace that data; if the log may lack any of it, take a snapshot with the "
                    "program that wrote it; otherwise move it to a safe place, and start this node "
                    "with an empty state machine, whose has_data is false"};
        if (is_hosted || !has_other_size(cluster)) return {};
        return {errc::store_foreign,
                "this node's initial state differs from the one with which its cluster began; "
                "give it that state, or restore a backup of the cluster; if nothing was written "
                "yet, start again in empty directories, with import_from (--import-from) set to "
                "the node that has the data"};
    }
    /// Whether this state is certainly not the one that the cluster's log was written for.
    bool differs_from_founders(cluster_id cluster) const {
        auto const first = founders(cluster);
        return has_other_size(cluster) ||
               (is_saved_by_fields && first && first != state_tag::imported() && first != own());
    }
    /// A first member cannot wait on a mere doubt: the leader may need it to commit the entry.
    snapshot_need need_for_snapshot(cluster_id cluster, bool is_first_member) const {
        if (differs_from_founders(cluster)) return snapshot_need::required;
        bool const may_differ = founders(cluster).value_or(state_tag{}) != own();
        return may_differ && !is_first_member ? snapshot_need::wanted : snapshot_need::none;
    }
    /// Whether the log of this store may be applied again from its first entry.
    [[gnu::cold]] failure check_restart(cluster_id cluster, incarnation store) const {
        if (auto bad = check_replay(cluster)) return bad;
        auto const before = summary ? state_tag::of_store(store, summary->version) : std::nullopt;
        // A node that has been given the founder's state since then is right.
        bool const has_changed = is_canonical && before && before != state_tag::imported() &&
                                 before != own() && founders(cluster) != own();
        if (!has_changed && !differs_from_founders(cluster)) return {};
        if (is_hosted)
            return {errc::store_foreign,
                    "the state machine's initial state has changed, so the log would give other "
                    "results than were acknowledged; start the earlier program, take a snapshot of "
                    "this group on this host (quoratectl --group ID snapshot, or "
                    "async_take_snapshot), and then start this one; if the machine's save writes "
                    "equal states differently, declare compares_states = false"};
        return {errc::store_foreign,
                "the state machine's initial state has changed, so the log would give other "
                "results than were acknowledged; start the earlier program, take a snapshot "
                "(quoratectl snapshot, or async_take_snapshot), and then start this one; if the "
                "machine's data outlives the process, declare loads_in_place = true, or if its "
                "save writes equal states differently, compares_states = false"};
    }
    /// Whether a cluster of this level may begin with this state. `is_named`: by `import_from`.
    [[gnu::cold]] failure check_import(machine_traits const& machine, std::uint32_t level,
                                       bool is_named) const {
        if (!has_data && is_named)
            return {errc::option_invalid,
                    "import_from: this node has no data, and could erase that of the others; name "
                    "the node that has the data, or start an empty cluster without import_from and "
                    "replace_data; if it does have data, let its bool has_data() const say so"};
        if (!has_data && may_be_replaced)
            return {errc::option_invalid,
                    "replace_data: this node would begin the cluster without data, and could erase "
                    "that of the others; bootstrap the node that has the data, or start an empty "
                    "cluster without replace_data"};
        if (!machine.has_markers || levels::covers(level, machine.commands.level)) return {};
        return {errc::wrong_policies,
                "bootstrap: a first member runs an older program, which would drop fields of "
                "the data; run the same program on all of them"};
    }
    /// What is probably wrong, or null. `is_new`: the node is only now joining or founding it.
    char const* warning(cluster_id cluster, bool is_new) const {
        auto const first = founders(cluster);
        if (has_data || first == state_tag::imported()) return nullptr;  // it will be replaced
        if (first ? *first == own() : !is_new || !has_more_than({})) return nullptr;
        return "this node's initial state may differ from that of the other members, and is not "
               "replicated; give all members the same one, or see import_from in "
               "doc/existing_programs.md";
    }

private:
    state_tag own() const { return state_tag::of(summary.value_or(state_summary{})); }
    bool has_more_than(state_tag other) const { return !is_empty && own().far_exceeds(other); }
    bool has_other_size(cluster_id cluster) const {
        auto const first = founders(cluster);
        return first && (first->far_exceeds(own()) || has_more_than(*first));
    }
    std::optional<state_tag> founders(cluster_id cluster) const {
        return summary && cluster ? state_tag::in_cluster(cluster, summary->version) : std::nullopt;
    }
};

}  // namespace quorate::inline v1::driver

#endif
