// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_SHELF_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_SHELF_HPP

#include <algorithm>
#include <concepts>
#include <mutex>
#include <optional>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/core/detail/log_view.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/hosted/hosting_traits.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/driver/detail/own_store/store_history.hpp>
#include <quorate/driver/detail/snapshots/saved_state.hpp>
#include <quorate/driver/detail/snapshots/state_digest.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// A new snapshot cannot replace a damaged one that shares files with the state machine.
[[gnu::cold]] inline failure shared_damage(std::string const& what) {
    return {errc::store_corrupt,
            what +
                "; the state machine shares files with this snapshot, and may be damaged too; "
                "replace this node, or verify its store and then delete the snapshot"};
}

/// The two that a node needs: the newest one that its log reaches, and the one before it. Either is
/// none if there is none.
struct kept_snapshots {
    snapshot_id newest;
    snapshot_id older;
    friend bool operator==(kept_snapshots const&, kept_snapshots const&) = default;
};

/// The snapshot store, for several jobs at once: a state is saved while another one is sent. Every
/// call may block.
template <class Policies>
class snapshot_shelf {
public:
    using store_type = typename Policies::snapshot_store;
    using draft = typename store_type::draft;

    explicit snapshot_shelf(typename store_type::options const& o) : store_{o} {}
    explicit snapshot_shelf(typename store_type::options&& o) : store_{std::move(o)} {}

    /// Starts and loads consult this history from now on. It must outlive those calls.
    void attach(store_history& history) { history_ = &history; }

    /// Calls f(store). Its calls come one at a time, as the contract wants it.
    template <class F>
    auto use(F f) {
        std::lock_guard const lock{guard_};
        return f(store_);
    }

    /// Loads the machine from the newest snapshot that the log reaches. One beyond the log is never
    /// loaded: the log may still get other entries there (rule: snapshot-within-the-log; Z91). If
    /// the newest cannot be used, the one before does it, with more of the log to apply. If the log
    /// begins behind a snapshot that is missing, this is a failure. What an operator should know
    /// goes to the log's note.
    ///
    /// If the log has lost entries, a snapshot beyond its end is worth more than what is left of
    /// it. Then, or if there is no snapshot that it needs, `anew` says how it can go on.
    [[gnu::cold]] failure restore(recovered_log& log, hosted_machine& machine,
                                  work_progress& progress, bool replace_data = false) {
        start_.get_or_make();
        enable_linking(machine.traits());
        auto [found, bad] = store_.open();
        if (bad) return std::move(bad);
        parts_ = std::move(found.parts);
        remove_parts([&](snapshot_id const& id) { return id.at.index <= log.base.index; });
        start_->has_found_damage = found.is_damaged;
        auto& out = start_->restored;
        if (!found.note.empty()) add_note(log, found.note);
        core::term_view const held{log.base, log.last, log.terms};
        auto usable = std::move(found.whole);
        auto unreadable = std::move(*found.unreadable);
        std::erase_if(unreadable, [&](auto const& id) { return id.at.index < log.base.index; });
        auto const is_beyond = [&](snapshot_id const& id) { return !held.holds(id.at); };
        if (log.joined != in_repair) std::erase_if(usable, is_beyond);
        else std::erase_if(usable, [&](auto const& id) { return id.at.index < log.base.index; });
        if (auto f = machine.open(log.identity.store)) return f;
        found_state state{machine.position(), machine.payload_bytes()};
        auto& own = state.position;
        if (replace_data && own.store != log.identity.store) own = {};
        bool const has_position{own.at.index};
        if (history())
            if (auto f = history_->review(machine, log, usable, replace_data, state)) return f;
        bool has_lost = false;
        if (own.at.index) {
            if (own.store != log.identity.store) return foreign(own, log);
            if (held.holds(own.at)) {
                if (found.is_damaged && machine.traits().linking) return shared_damage(found.note);
                std::erase_if(usable, is_beyond);
                if (auto f = verify_next_base(usable, machine, progress, log)) return f;
                return go_on(own.at.index, state.payload_bytes, usable, machine);
            }
            auto const all = store_.list();
            auto const received = std::ranges::find(all, own.at, &snapshot_id::at);
            bool const is_ahead = log.joined != in_repair && log.base.index < own.at.index;
            if (is_ahead && std::ranges::count(unreadable, own.at, &snapshot_id::at) != 0)
                return cannot_read(log);
            if (machine.syncs() && is_ahead && received != all.end() && usable.empty() &&
                log.base.index)
                return resume(*received, log, machine);
            add_note(log,
                     codecs::concat({"the state machine is at entry ", own.at.index.value,
                                     ", which the log does not have, so its state is rebuilt"}));
            // It gets only what the log holds durably, and whole snapshots. So if it is ahead
            // without such a one, the log has lost entries, though it looks whole.
            has_lost = is_ahead && received == all.end();
        }
        trouble seen{.damaged = found.is_damaged};
        if (auto f = load_newest(usable, machine, progress, log, seen)) return f;
        start_->has_found_damage = seen.damaged;
        // A state that the log does not reach must not get the log from its beginning.
        bool const is_useless = has_position && !out.newest.at.index;
        if (is_useless) machine.renew();
        if (out.newest.at.index || is_useless) machine.replace();
        machine.discard();
        if (out.newest.at.index && (has_lost || is_beyond(out.newest))) {
            start_->anew = std::move(start_->loaded);
            return {};
        }
        std::erase_if(usable, is_beyond);
        if (!usable.empty()) out.older = usable.back();
        remove_before(out);  // a power loss may have brought old ones back
        if (has_lost && !log.base.index) start_->anew = log_base{};
        if (out.newest.at.index || !log.base.index) return {};
        if (!unreadable.empty() && !seen.misread) return cannot_read(log);
        return without_snapshot(log, machine, own, seen, has_lost);
    }

    /// What the machine was loaded from, and the next older one that would have done. If it keeps
    /// its state itself, these are the two newest.
    kept_snapshots const& restored() const { return start_->restored; }
    /// Was a damaged snapshot found at the start? Another one must take its place.
    bool has_found_damage() const { return start_->has_found_damage; }
    /// What other members compare of the newest snapshot, if there is one.
    messages::state_report loaded_report() const {
        return restored().newest.at.index ? start_->loaded_report : messages::state_report{};
    }
    /// The log can go on if it begins anew behind this, and the node gets the rest from the others
    /// (rule: lost-log-has-no-vote). Nothing if it goes on as it is, or cannot.
    std::optional<log_base> const& anew() const { return start_->anew; }
    /// How far the machine has come by itself; none if it was loaded.
    log_index held() const { return start_->held; }
    /// The last entry that the machine's state includes, whether it was loaded or not.
    log_index restored_index() const { return held() ? held() : restored().newest.at.index; }
    /// Reads the newest snapshot, if there is one, for a machine that shares files with it.
    [[gnu::cold]] failure verify_shared_files(work_progress& progress) {
        if (!restored().newest.at.index) return {};
        auto bad = verify(restored().newest, progress, true);
        if (bad.code == errc::store_corrupt) return shared_damage(bad.text);
        return bad;
    }
    /// snapshot_head::payload_bytes of the state with which the node begins.
    std::uint64_t payload_bytes() const {
        if (start_->held) return start_->held_payload_bytes;
        return start_->restored.newest.at.index ? start_->loaded_payload_bytes : 0;
    }

    /// The received snapshot that the machine has committed, if it must still replace the log
    /// (rule: installation-is-resumed); otherwise none.
    snapshot_id const& interrupted() const { return start_->interrupted; }
    /// Of that snapshot.
    snapshot_head const& interrupted_head() const { return start_->interrupted_head; }

    /// Frees what the functions above report. They must not be called afterwards.
    void end_start() { start_.reset(); }

    /// Loads a fresh machine, beside the one at work. `log`: the one that is opened with it.
    failure load(snapshot_id const& id, hosted_machine& machine, work_progress& progress,
                 recovered_log const* log = nullptr) {
        typename store_type::source from;
        if (auto f = use([&](store_type& s) { return s.pin(id, from); })) return f;
        if (log && is_foreign(from.head(), *log))
            return {
                errc::wrong_cluster,
                codecs::concat({"the snapshot of entry ", id.at.index.value, " belongs to cluster ",
                                to_text(from.head().cluster), ", but this node belongs to cluster ",
                                to_text(log->identity.cluster)})};
        if (log) {
            start_->loaded = from.head().base;
            start_->loaded_payload_bytes = from.head().payload_bytes;
            keep_report(from, machine.traits());
        }
        return driver::load(machine, from, progress);
    }
    /// The same, and then compares the digest (rule: loads-match-the-digest). If that differs, it
    /// sets `difference`, and fails.
    failure load_and_compare(snapshot_id const& id, hosted_machine& machine,
                             work_progress& progress, std::string& difference,
                             recovered_log const* log = nullptr) {
        bool const is_recorded = history() && machine.traits().loads_in_place;
        if (is_recorded) history_->before_load();
        if (auto f = load(id, machine, progress, log)) return f;
        if (machine.traits().has_digest) {
            typename store_type::source from;
            if (auto f = use([&](store_type& s) { return s.pin(id, from); })) return f;
            difference = digest_difference(machine, from.head());
        }
        if (!difference.empty()) {
            bool const is_own = log && !(is_recorded && history_->is_unchecked(id.at.index));
            return {errc::machine_failed,
                    difference +
                        (is_own ? refused_start_advice(machine.traits()) : refused_state_advice)};
        }
        if (is_recorded) history_->after_load(id.at.index);
        return {};
    }
    /// A received snapshot is whole, and may replace the log before it is loaded in place.
    failure note_received(snapshot_head const& head, machine_traits const& machine) {
        if (!history() || !expected_digest(machine, head)) return {};
        return history_->on_received(head.base.at.index);
    }
    /// Another node has loaded a snapshot of this one, and found a different digest.
    void note_rejected(machine_traits const& machine) {
        if (history() && machine.loads_in_place) history_->on_refuted();
    }
    /// Reads the whole snapshot, and fails if it is damaged, or if `progress` must end.
    failure verify(snapshot_id const& id, work_progress& progress, bool counts_bytes) {
        return verify(id, progress, counts_bytes, [](std::uint32_t) { return false; });
    }
    /// The same without the chunks for whose numbers `skips` returns true.
    template <class Predicate>
    failure verify(snapshot_id const& id, work_progress& progress, bool counts_bytes,
                   Predicate skips) {
        typename store_type::source from;
        auto bad = use([&](store_type& s) { return s.pin(id, from); });
        for (std::uint32_t n = 0; !bad && n < id.digest.chunks; ++n) {
            if (skips(n)) continue;
            snapshot_chunk c;
            bad = from.read(n, c);
            if (!bad) bad = progress.pass(counts_bytes ? c.bytes.size() : 0);
        }
        return bad;
    }
    /// Removes the snapshot of an import that a crash has interrupted. Another one may have the
    /// same entry and other contents (rule: imports-precede-the-log).
    [[gnu::cold]] failure remove_imports() {
        for (auto const& id : store_.list())
            if (id.at.index == log_index{1})
                if (auto f = store_.remove(id)) return f;
        return {};
    }

    /// Removes the snapshots of a restored cluster that this node has given up. The leader's
    /// snapshot may have the same ID, but another configuration (rule: restored-servers-ask-first).
    [[gnu::cold]] failure remove_restored(cluster_id given_up) {
        auto const is_kept = [&](snapshot_id const& id) {
            typename store_type::source from;
            return !store_.pin(id, from) && from.head().cluster != given_up;
        };
        for (auto const& id : store_.list())
            if (!is_kept(id))
                if (auto f = store_.remove(id)) return f;
        return {};
    }

    /// Begins to receive a snapshot, or goes on with it. What was received of others goes: perhaps
    /// nobody will ever ask for it again, and so it would fill the disk.
    failure receive(snapshot_head const& head, snapshot_id const& id, draft& out) {
        std::lock_guard const lock{guard_};
        remove_parts([&](snapshot_id const& part) { return part != id; });
        if (std::ranges::find(parts_, id) == parts_.end()) parts_.push_back(id);
        return store_.receive(head, id.digest, out);
    }
    /// Removes what was received of snapshots that are not whole.
    void remove_parts() {
        std::lock_guard const lock{guard_};
        remove_parts([](snapshot_id const&) { return true; });
    }
    /// Removes the whole snapshots of later entries.
    void remove_after(log_index last) {
        std::lock_guard const lock{guard_};
        for (auto const& id : store_.list())
            if (last < id.at.index) static_cast<void>(store_.remove(id));
    }
    /// Removes the snapshots up to the newest of these two, but for the two, and parts that the
    /// newest makes useless. So a damaged snapshot goes when another one has taken its place
    /// (rule: damaged-snapshot-is-replaced). One that is being sent stays until the next call. One
    /// that cannot be removed does no harm but for its space. False if one stays.
    bool remove_before(kept_snapshots const& kept) {
        std::lock_guard const lock{guard_};
        remove_parts([&](snapshot_id const& part) { return part.at <= kept.newest.at; });
        auto const is_old = [&](snapshot_id const& id) {
            return id.at <= kept.newest.at && id != kept.newest && id != kept.older;
        };
        for (auto const& id : store_.list())
            if (is_old(id)) static_cast<void>(store_.remove(id));
        for (auto const& id : store_.list())
            if (is_old(id)) return false;
        return true;
    }
    /// The size of all whole snapshots but these two.
    std::uint64_t bytes_besides(kept_snapshots const& kept) {
        std::lock_guard const lock{guard_};
        std::uint64_t sum = 0;
        for (auto const& id : store_.list())
            if (id != kept.newest && id != kept.older) sum += id.digest.bytes;
        return sum;
    }

private:
    /// What `restore` has found.
    struct restoration {
        kept_snapshots restored;
        log_base loaded;                         ///< of the snapshot that was loaded last
        std::uint64_t loaded_payload_bytes = 0;  ///< of that, too
        std::optional<log_base> anew;
        log_index held;
        std::uint64_t held_payload_bytes = 0;
        bool has_found_damage = false;
        messages::state_report loaded_report;
        snapshot_id interrupted;
        snapshot_head interrupted_head;
    };
    /// Why snapshots cannot be used.
    struct trouble {
        bool damaged = false;
        bool misread = false;  ///< by the machine of this program
        bool other = false;    ///< such as that it is of another cluster
    };

    void enable_linking([[maybe_unused]] machine_traits const& machine) {
        if constexpr (requires {
                          requires std::same_as<typename store_type::linker, store_type>;
                          store_.link_ranges_with(machine.linking);
                      })
            store_.link_ranges_with(machine.linking);
    }
    /// An operator may have put back the snapshots of another cluster. But after the loss of a
    /// quorum a cluster goes on under another UUID, with the snapshots that it has. Their
    /// configuration stands in its log, and names stores, so no other cluster has the same one.
    static bool is_foreign(snapshot_head const& head, recovered_log const& log) {
        auto const& own = log.identity.cluster;
        auto const& there = head.base.configurations.back();
        return own && head.cluster && own != head.cluster &&
               std::ranges::none_of(log.configurations, [&](stored_configuration const& c) {
                   return c.at == there.at &&
                          std::ranges::equal(c.payload.view(), there.payload.view());
               });
    }
    /// Loads the newest one that can be used. Fails if that may succeed later, or if this program
    /// has other types: an older snapshot may lack their record, and be misread.
    [[gnu::cold]] failure load_newest(std::vector<snapshot_id>& usable, hosted_machine& machine,
                                      work_progress& progress, recovered_log& log, trouble& seen) {
        while (!usable.empty() && !start_->restored.newest.at.index) {
            auto const id = usable.back();
            usable.pop_back();
            progress.of += id.digest.bytes;
            // A store is overwritten only by an intact snapshot, and then completely.
            bool const is_in_place = machine.traits().loads_in_place;
            work_progress unstoppable;
            if (is_in_place && history())
                if (auto f = history_->check_loadable(id.at.index)) return f;
            auto why = is_in_place ? verify(id, progress, true) : failure{};
            std::string difference;
            if (!why)
                why = load_and_compare(id, machine, is_in_place ? unstoppable : progress,
                                       difference, &log);
            if (!difference.empty()) return why;
            if (is_in_place && why.code == errc::machine_failed && usable.empty()) return why;
            if (why.code == errc::wrong_policies) return why;
            if (why && (why.code == errc::store_shortage || progress.must_end)) return why;
            bool const misread =
                why.code == errc::store_version || why.code == errc::machine_failed;
            auto& kind = misread                           ? seen.misread
                         : why.code == errc::store_corrupt ? seen.damaged
                                                           : seen.other;
            kind = kind || why;
            if (why) add_note(log, why.text);
            else start_->restored.newest = id;
        }
        return {};
    }
    /// The failure of a start whose log needs a snapshot that it lacks. It may set `anew`.
    failure without_snapshot(recovered_log const& log, hosted_machine const& machine,
                             machine_position const& own, trouble const& seen, bool has_lost) {
        // What is whole, or was never there, an operator can set right: the program, the directory.
        // To give the log up for that would do harm. One that has lost entries is lost anyway.
        bool const is_lost = seen.damaged || has_lost || log.joined == in_repair;
        if (is_lost && !seen.misread && !seen.other) start_->anew = log_base{};
        if (machine.syncs() && !seen.damaged && !seen.misread && !seen.other)
            return lost_database(own, log);
        return none_usable(log, seen);
    }
    /// Whoever changed what the machine saves must not be told to wipe the disks of a cluster.
    static failure none_usable(recovered_log const& log, trouble const& seen) {
        auto const start =
            codecs::concat({"the log is compacted up to entry ", log.base.index.value});
        if (seen.misread && !seen.damaged && !seen.other)
            return {
                errc::store_version,
                codecs::concat(
                    {start,
                     ", and this program's state machine cannot load the snapshot of that entry: ",
                     log.note,
                     "; nothing is damaged: start the program that wrote it, or make the state "
                     "machine's load(reader&, version) read both versions"})};
        return {
            errc::store_corrupt,
            codecs::concat({start, ", and there is no usable snapshot of that entry or a later one",
                            log.note.empty() ? "" : ": " + log.note,
                            "; put the snapshots back, or start this node in join mode with an "
                            "empty directory and replace the member"})};
    }
    static failure cannot_read(recovered_log const& log) {
        return {errc::store_io, "this node needs a snapshot that it cannot read: " + log.note +
                                    "; the log is kept: correct the cause and start again, or "
                                    "replace the member"};
    }
    static failure lost_database(machine_position const& own, recovered_log const& log) {
        return {
            errc::store_corrupt,
            codecs::concat(
                {"the state machine's database is at entry ", own.at.index.value,
                 ", which the log does not continue: it begins after entry ", log.base.index.value,
                 queues_snapshot_jobs<Policies>
                     ? "; put the database back, or drop this replica and add it again. "
                     : "; put the database or the snapshots back, or replace the member. ",
                 "After a power failure, check that sync_commits syncs"})};
    }
    /// The machine has committed this snapshot, and has no older state to return to.
    failure resume(snapshot_id const& id, recovered_log const& log, hosted_machine& machine) {
        typename store_type::source from;
        if (auto f = store_.pin(id, from)) return f;
        // A recovery has given the log another cluster, which the snapshot would take away again.
        if (from.head().cluster && from.head().cluster != log.identity.cluster)
            return {errc::wrong_cluster,
                    "the group was recovered while this replica was installing a snapshot, so its "
                    "log does not continue its database; recover another replica, or restore a "
                    "backup"};
        if (auto const text = digest_difference(machine, from.head(), false); !text.empty())
            return {errc::machine_failed, text + refused_state_advice};
        start_->interrupted = id;
        start_->interrupted_head = from.head();
        return {};
    }
    /// The log will be compacted up to the second newest snapshot, and a crash may have interrupted
    /// its check. Leaves out each one that is damaged (rule: damaged-snapshot-is-replaced).
    [[gnu::cold]] failure verify_next_base(std::vector<snapshot_id>& usable,
                                           hosted_machine const& machine, work_progress& progress,
                                           recovered_log& log) {
        while (1 < usable.size() && log.base.index < usable.end()[-2].at.index) {
            auto const next = usable.end() - 2;
            progress.of += next->digest.bytes;
            auto bad = verify(*next, progress, true);
            if (!bad || bad.code == errc::store_shortage || progress.must_end) return bad;
            if (bad.code == errc::store_corrupt && machine.traits().linking)
                return shared_damage(bad.text);
            add_note(log, bad.text);
            start_->has_found_damage = true;
            usable.erase(next);
        }
        return {};
    }
    /// The machine has its state already.
    failure go_on(log_index at, std::uint64_t bytes, std::vector<snapshot_id> const& usable,
                  hosted_machine const& machine) {
        if (!usable.empty() && !machine.syncs()) recall_report(usable.back(), machine);
        start_->held = at;
        start_->held_payload_bytes = bytes;
        if (!usable.empty()) start_->restored.newest = usable.back();
        if (1 < usable.size()) start_->restored.older = usable[usable.size() - 2];
        remove_before(start_->restored);
        return {};
    }
    /// For a machine that is not loaded. A snapshot that cannot be read is not compared.
    [[gnu::cold]] void recall_report(snapshot_id const& id, hosted_machine const& machine) {
        typename store_type::source from;
        if (machine.traits().is_comparable() && !store_.pin(id, from))
            keep_report(from, machine.traits());
    }
    void keep_report(typename store_type::source const& of, machine_traits const& machine) {
        start_->loaded_report =
            report_of(machine, of.head(), of.id(), expected_digest(machine, of.head()));
    }
    /// What an old store acknowledged is not known here, so its state is not used
    /// (rule: node-is-its-store).
    static failure foreign(machine_position const& own, recovered_log const& log) {
        return {
            errc::store_foreign,
            codecs::concat({"the state machine's data belongs to store ", to_text(own.store),
                            ", but this node's log belongs to store ", to_text(log.identity.store),
                            "; if the log was lost or deleted, delete the state machine's data too",
                            queues_snapshot_jobs<Policies>
                                ? ""
                                : ", or set replace_data (--replace-data), which also lets "
                                  "import_from start a new cluster with that data"})};
    }
    /// Removes the parts of which this holds. One that cannot be removed now is tried again.
    template <class Condition>
    void remove_parts(Condition goes) {
        auto const whole = store_.list();
        std::erase_if(parts_, [&](snapshot_id const& id) {
            // `remove` would take the whole snapshot, too. It takes the part when that one goes.
            bool const is_whole = std::ranges::find(whole, id) != whole.end();
            return is_whole || (goes(id) && !store_.remove(id));
        });
    }
    /// Always null on a host, whose engine then has no code for it.
    store_history* history() const { return queues_snapshot_jobs<Policies> ? nullptr : history_; }

    std::mutex guard_;  ///< protects store_ and parts_
    store_type store_;
    std::vector<snapshot_id> parts_;  ///< which the store may hold
    store_history* history_ = nullptr;
    core::on_demand<restoration> start_;  ///< from `restore` until `end_start`
};

}  // namespace quorate::inline v1::driver

#endif
