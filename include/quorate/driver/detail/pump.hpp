// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_PUMP_HPP
#define QUORATE_DRIVER_DETAIL_PUMP_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/core/detail/contradiction_text.hpp>
#include <quorate/core/detail/effects.hpp>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/core/detail/full_disks.hpp>
#include <quorate/core/detail/raft.hpp>
#include <quorate/core/detail/rule_guard.hpp>
#include <quorate/core/detail/term_history.hpp>
#include <quorate/detail/match.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/hosted/hosting_traits.hpp>
#include <quorate/driver/detail/machine/apply_lag.hpp>
#include <quorate/driver/detail/rules_of.hpp>
#include <quorate/driver/detail/waiters/waiters.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/machines/detail/time/functions.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/message.hpp>
#include <quorate/node/options.hpp>
#include <quorate/node/quorum_of.hpp>
#include <quorate/quorums/detail/is_shipped.hpp>
#include <quorate/space.hpp>
#include <quorate/time.hpp>
#include <quorate/transport.hpp>
#include <span>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::driver {

/// Feeds inputs to the core, and carries out its effects on log and network in the order that
/// core/detail/effects.hpp states. Used on the node's strand. Each input is fed as it comes. The
/// pump only stages writes and queues messages: the sync and the flush follow once, at the end of
/// the batch.
///
/// A failure of store, data or machine stops the node and never the process: the pump keeps the
/// failure in `bad()` and carries out no further effect.
template <class Policies, class Network>
class pump {
public:
    using quorum = quorum_of<Policies>;
    static constexpr bool rests = can_rest<Policies>;
    using raft_type = core::raft<quorum, typename Policies::terms, rests>;
    using store_type = typename Policies::log_store;

    pump(Network& network, store_lane<store_type>& disk, waiters<Policies, Network>& callers,
         node_options<Policies>& options)
        : network_{network},
          options_{options},
          disk_{disk},
          waiters_{callers},
          lag_{core::stall_timeouts * options.core.election_timeout} {}

    void start(core::start_state<quorum> from, std::uint64_t seed) {
        raft_.emplace(options_.core, std::move(from), seed, now());
        add_news().configuration_changed = true;
    }

    /// If a commit index waited at the end of the last batch, a scheduled one sends it.
    void begin_batch(instant now, bool is_scheduled) {
        batch_ = {now, is_scheduled && batch_.commit_waits, false};
    }
    instant now() const { return batch_.now; }

    raft_type const* raft() const { return raft_ ? &*raft_ : nullptr; }
    /// Whether the core takes inputs: it was started, and the node has not failed.
    bool works() const { return raft_ && !failure_; }
    failure const& bad() const { return failure_; }
    /// Has a command of the then-current term been appended since the start? Its leader's command
    /// types agree with this program's, which is not certain for commands of earlier terms.
    bool has_new_command() const { return has_new_command_; }
    /// See node_status::behind. Called at the end of each batch.
    bool measure_lag(log_index applied) {
        if (auto const began = raft_->office_began(); began && began <= raft_->commit())
            lag_.on_leader_commit(raft_->commit());
        return lag_.update(applied, raft_->commit(), now());
    }
    /// While a job uses the disk, no call of the store can begin, and its timer would spin.
    instant deadline(bool is_disk_busy) const {
        auto const at =
            std::min(raft_->deadline(), is_disk_busy ? instant::max() : disk_.deadline());
        // At rest no heartbeat starts the batch in which a stuck machine would be noticed.
        if constexpr (rests) return std::min(at, lag_.deadline());
        else return at;
    }

    /// Precondition: `works()`.
    timing::replica_view view() {
        assert(works());
        auto const& r = *raft_;
        return {.now = now(),
                .term = r.current_term(),
                .self = r.self().id,
                .leader = r.leader().id,
                .commit = r.commit(),
                .last = r.last_index(),
                .rests = r.is_resting(),
                .members = r.state().voters.members(),
                .context = this,
                .commits =
                    [](void* self, duration const* values, duration least) {
                        return static_cast<pump*>(self)->raft_->state().voters.commits(
                            [&](std::size_t at) { return least <= values[at]; });
                    },
                .pulses =
                    [](void* self, node_id id) {
                        auto& p = *static_cast<pump*>(self);
                        return p.network_.host().pulses_of(id, p.now());
                    }};
    }

    // What has happened in the core since the last such call.
    bool take_configuration_changed() { return take(&news::configuration_changed); }
    std::optional<errc> take_transfer_ended() { return take(&news::transfer_ended); }
    std::optional<core::change_end> take_change_ended() { return take(&news::change_ended); }
    std::optional<core::fetch_request> take_fetch() { return take(&news::fetch); }
    std::optional<failure> take_fallback_result() {
        return raft_ ? raft_->take_fallback_result() : std::nullopt;
    }
    /// See raft::withdraw_fallback().
    bool withdraw_fallback() { return raft_->withdraw_fallback(); }
    /// Whether the core has asked for more than appends and messages, or the node has failed.
    bool has_upkeep() const { return has_upkeep_; }
    void begin_upkeep() { has_upkeep_ = false; }
    /// What other members' machines have saved, if this node leads.
    std::vector<core::saved_by> take_saved() { return take(&news::saved); }
    void add_saved(core::saved_by const& state) { add_news().saved.push_back(state); }

    /// This node cannot go on. The first failure is the one that is kept.
    void fail(failure f) {
        has_upkeep_ = true;
        if (!failure_) failure_ = std::move(f);
    }

    // ---- inputs

    /// Appends commands to the leader's log, or says why the core refuses them. `placed(index)`
    /// gets the index of the first one, before anything is staged or sent.
    template <class F>
    errc append(std::span<bytes_view const> commands, F placed) {
        auto&& effects = no_effects();
        auto const [first, why] =
            raft_->propose(static_cast<std::uint32_t>(commands.size()), now(), effects);
        if (why != errc::ok) return why;
        entry_runs proposed;
        proposed.push_back(seal_run({raft_->current_term(), first}, entry_kind::command, commands));
        placed(first);
        obey(effects, proposed);
        return errc::ok;
    }
    /// Asks for a read index. The waiters get the answer with this token.
    void ask_index(std::uint64_t token) {
        step([&](auto& raft, auto& effects) { raft.read(token, now(), effects); });
    }

    /// A message of the protocol: neither a forwarded write nor a chunk of a snapshot.
    void on_parcel(parcel const& p) {
        if (!works()) return;
        core::received_entries<quorum> none;
        auto& received = p.entries.empty() ? none : received_.get_or_make();
        if (auto const* a = std::get_if<messages::append>(&p.message.body)) {
            failure fatal;
            if (!describe_entries<rules_of<Policies>>(*a, p.message.term, p.entries, received,
                                                      fatal))
                return;
            if (options_.witness && !fatal) fatal = check_no_commands(p.entries, p.message.from.id);
            if (fatal) return fail(std::move(fatal));
        } else if (auto const* offer = std::get_if<messages::snapshot_offer>(&p.message.body)) {
            received.terms = core::decode_history(p.body.view(), offer->snapshot.at);
        }
        auto&& effects = no_effects();
        raft_->receive(p.message, received, now(), effects);
        obey(effects, p.entries);
        note_leader_commit(p.message);
        if (auto const& m = p.message; waiters_.time() && m.term == raft_->current_term())
            waiters_.time().on_message(m.from.id, m.term, m.from == raft_->leader());
    }

    void on_lost(node_id id, bool dialled) {
        if constexpr (rests) raft_->session_ended(id, now());
        if (!dialled) raft_->peer_hung_up(id);
        step([&](auto& raft, auto& effects) { raft.unreachable(id, effects); });
    }
    void on_down(node_id id) {
        if (works()) step([&](auto& raft, auto& effects) { raft.peer_down(id, now(), effects); });
    }
    /// Only a dialled peer proves a restart, because a caller may claim any identity.
    void on_met(peer_identity const& peer) {
        if constexpr (rests)
            if (works())
                step([&](auto& raft, auto& out) { raft.session_began(peer.who.id, now(), out); });
        if (!works() || peer.answered_at.empty()) return;
        step([&](auto& raft, auto& effects) {
            raft.peer_answered(peer.who, peer.start, now(), effects);
        });
    }

    /// This node has become unfit to lead, as with an expired certificate, or fit again (Z111).
    void decline_office(bool does, bool serves_nobody) {
        if constexpr (rests)
            if (works() && does != raft_->state().declines) wake();
        raft_->decline_office(does, serves_nobody);
    }
    void wake()
        requires rests
    {
        step([&](auto& raft, auto& effects) { raft.wake(now(), effects); });
    }
    /// See raft::want_commits().
    void want_commits([[maybe_unused]] int timeouts) {
        if constexpr (rests)
            if (works())
                step([&](auto& raft, auto& out) { raft.want_commits(timeouts, now(), out); });
    }

    void defer_preference(member_id who, instant until) { raft_->defer_preference(who, until); }
    bool is_full(node_id id) { return disk_level::full <= waiters_.disk_level_of(id); }
    bool is_damaged(node_id id) const {
        return id == options_.id ? network_.is_damaged() : waiters_.full().is_damaged(id);
    }

    /// See raft::note_disk_levels(). A full member that gets a smaller snapshot counts as having
    /// room, but only while no quorum needs a full member.
    disk_level note_disk_levels() {
        auto const needed =
            raft_->note_disk_levels([this](node_id id) { return waiters_.disk_level_of(id); });
        if (needed != disk_level::low || waiters_.full().empty()) return needed;
        return raft_->note_disk_levels([this](node_id id) {
            auto const level = waiters_.disk_level_of(id);
            return level == disk_level::full &&
                           outlook_of(id) == core::full_member_outlook::gets_snapshot
                       ? disk_level::low
                       : level;
        });
    }
    /// Whether a full member asks for a snapshot, but is stranded; see core::full_member_outlook.
    bool has_stranded_member() const {
        return !waiters_.full().empty() &&
               std::ranges::any_of(raft_->state().voters.members(), [&](member_id m) {
                   return outlook_of(m.id) == core::full_member_outlook::stranded;
               });
    }
    /// See raft::note_queued_snapshots().
    template <class F>
    void note_queued_snapshots(F is_queued)
        requires rests
    {
        raft_->note_queued_snapshots(is_queued, now());
    }

    /// `for_watcher`: a watcher has asked the leader in this batch.
    void on_timer(bool for_watcher) {
        // A read for a follower that waits for its time does not mean that the node is idle. Nor
        // does a watcher's timer, which may fire between any two writes.
        if constexpr (store_type::blocking) {
            bool const is_quiet = options_.core.heartbeat_interval <= now() - disk_.synced_at();
            if (now() < disk_.deadline() && (!for_watcher || is_quiet)) disk_.want_mark();
        }
        if (now() < raft_->deadline()) return;
        step([&](auto& raft, auto& effects) { raft.tick(now(), effects, timer_hints()); });
    }

    /// The core's writes up to this one are durable.
    void on_durable(core::sequence upto) {
        if (failure_) return;
        step([&](auto& raft, auto& effects) { raft.durable(upto, now(), effects); });
    }
    /// Sends the entries that were loaded for a follower.
    void on_loaded(core::load_request const& l, entry_runs runs) {
        if (is_witness(l.to.store) && !runs.empty()) runs = {without_commands(runs)};
        auto const bytes = count_bytes(runs);
        auto m = raft_->loaded(l, count_entries(runs), bytes);
        if (!m || would_bind_spare(*m)) return;
        if (!network_.send(parcel{std::move(*m), std::move(runs), {}})) return;
        if constexpr (budgets_links) network_.host().on_entries_sent(l.to.id, bytes);
    }
    /// The state machine has applied the log up to here.
    void on_applied(log_index upto) { raft_->applied(upto); }
    /// A deadline has fired, and is due at lazy followers too (rule: readers-get-commits-at-once).
    void flush_commit() {
        if constexpr (rests)
            if (works()) step([](auto& raft, auto& effects) { raft.flush_commit(effects); });
    }

    /// Any other input: calls `f(core, effects)`, obeys the effects, and gives what `f` gave.
    template <class F>
    auto step(F f) {
        auto&& effects = no_effects();
        if constexpr (std::is_void_v<std::invoke_result_t<F, raft_type&, core::effects&>>) {
            f(*raft_, effects);
            obey(effects);
        } else {
            auto given = f(*raft_, effects);
            obey(effects);
            return given;
        }
    }

    // ---- the end of a batch

    /// Asks the core for what the followers lack, and sends it. A commit index waits for the next
    /// batch: the caller who hears of it often has another write, which takes it along.
    void replicate() {
        if (!works()) return;
        note_disk_levels();
        if constexpr (rests)
            raft_->note_slow_disks([this](node_id id) { return network_.host().has_slow_disk(id); },
                                   now());
        settle_entries();
        batch_.commit_waits = false;
        for (bool has_more = raft_->current_role() == role::leader; has_more && !failure_;) {
            auto&& effects = no_effects();
            raft_->replicate(effects, !batch_.is_last_call);
            batch_.commit_waits = effects.commit_waits;
            obey(effects);
            has_more = !effects.loads.empty();
        }
    }
    /// Only a batch that is not routine can end the leadership, or drop a peer after `replicate`.
    void end_batch(bool is_routine) {
        if (!is_routine) settle_entries();
        if constexpr (budgets_links) network_.host().pass_turn();
    }
    /// Whether another batch should follow, to send a commit index that waits.
    bool commit_waits() const { return batch_.commit_waits; }
    void release_memory()
        requires rests
    {
        raft_->release_memory();
        received_.reset();
        if (news_ && news_->empty()) news_.reset();
    }

private:
    /// (rule: links-budget-their-bytes) A node with a log of its own is left out, because a hung
    /// disk of its follower would use up the budget of all groups.
    static constexpr bool budgets_links =
        rests && shares_log<Policies> && decltype(std::declval<Network&>().host())::budgets_links;

    core::timer_hints timer_hints() {
        core::timer_hints hints;
        if constexpr (rests) {
            hints.may_linger = network_.host().may_linger();
            for (member_id const m : raft_->state().voters.members())
                hints.round_trip = std::max(hints.round_trip, network_.host().distance_to(m.id));
        }
        return hints;
    }
    /// Null unless this node leads that member.
    core::peer const* peer_of(node_id id) const {
        auto const* const l = works() ? std::get_if<core::leader>(&raft_->state().office) : nullptr;
        for (std::size_t at = 0; l && at < l->peers.size(); ++at)
            if (raft_->state().voters.members()[at].id == id) return &l->peers[at];
        return nullptr;
    }
    void settle_entries() {
        if constexpr (budgets_links)
            network_.host().settle_entries([this](node_id id) {
                auto const* const p = peer_of(id);
                // A spared member may have dropped entries, and is not asked about them.
                bool const is_fed = p && p->mode == core::peer_mode::replicate && !p->is_spared;
                return is_fed ? std::optional{p->inflight.bytes()} : std::nullopt;
            });
    }
    /// How many bytes of that load the link has room for.
    std::uint64_t take_room(core::load_request const& l) {
        if constexpr (budgets_links) {
            // A group may begin to rest while it waits for the link to a slow disk. Entries would
            // then wake only the follower, which would miss its heartbeats.
            if (raft_->state().rest.phase != core::rest_phase::awake)
                if (auto const* const p = peer_of(l.to.id); p && p->has_slow_disk) return 0;
            return std::min(l.bytes_max, network_.host().take_room(l.to.id));
        } else {
            return l.bytes_max;
        }
    }

    /// Whether a leader's message would bind a spare to the cluster before its admission is
    /// committed (rule: spares-join-after-the-commit). A follower's messages must leave, because
    /// the follower may lag, and the spare may be its leader by now. The kind of message decides,
    /// since this node may have stepped down in the step that made the message.
    bool would_bind_spare(message const& m) const {
        if (raft_->is_configuration_committed()) return false;
        bool const is_from_leader = std::holds_alternative<messages::append>(m.body) ||
                                    std::holds_alternative<messages::heartbeat>(m.body) ||
                                    std::holds_alternative<messages::snapshot_offer>(m.body);
        auto const* const before = raft_->state().log.configuration_before();
        if (!is_from_leader || !before || before->value.is_member(m.to)) return false;
        auto const& c = *raft_->configuration();
        return c.is_member(m.to) && (c.target ? *c.target : c.current).placement_of(m.to.id).spare;
    }
    core::full_member_outlook outlook_of(node_id id) const {
        auto const& s = raft_->state();
        return waiters_.full().accepts_snapshot(id, s.snapshot.digest.bytes)
                   ? core::outlook_of(s, id)
                   : core::full_member_outlook::waits;
    }
    /// Heartbeats do not count: they name no more than this node has acknowledged.
    void note_leader_commit(message const& m) {
        if (m.term != raft_->current_term()) return;
        if (auto const* a = std::get_if<messages::append>(&m.body))
            lag_.on_leader_commit(a->commit);
        else if (auto const* offer = std::get_if<messages::snapshot_offer>(&m.body))
            lag_.on_leader_commit(offer->commit);
    }

    // ---- effects, in their order

    /// Room for the effects of one input. A single node reuses its own, so that even a large
    /// cluster allocates nothing. The many nodes of a host use the stack.
    core::effects& no_effects()
        requires(!rests)
    {
        effects_.clear();
        return effects_;
    }
    static core::effects no_effects()
        requires rests
    {
        core::effects none;  // with braces, g++ would first clear the unused room of its vectors
        return none;
    }
    /// `entries` are those that the core has just received, or that were just proposed.
    void obey(core::effects& effects, entry_runs const& entries = {}) {
        if (effects.fatal != errc::ok)
            return fail({effects.fatal,
                         to_text(effects.shown, raft_->current_term(), raft_->last_index())});
        if constexpr (!quorums::is_shipped<quorum>)
            if (auto bad = check_rules_after<typename Policies::terms>(effects, *raft_))
                return fail(std::move(bad));
        for (auto const& w : effects.writes) {
            if (!std::holds_alternative<core::writes::append_entries>(w.what)) has_upkeep_ = true;
            disk_.begin_write(w.number);
            codecs::match(w.what, [&](auto const& what) { stage(what, entries); });
        }
        for (auto& m : effects.messages)
            if (!waiters_.holds_back(m, *raft_) && !would_bind_spare(m))
                network_.send(parcel{m, {}, core::attachment_of(raft_->state(), m)});
        // What stays here was sent in part: the rest may go at once (replicate).
        auto& loads = effects.loads;
        loads.erase(std::remove_if(loads.begin(), loads.end(), [&](auto& l) { return load(l); }),
                    loads.end());
        waiters_.fail_if_removed(*raft_);
        waiters_.fail_if_disk_is_full(*raft_);
        for (auto const& r : effects.reads) waiters_.released(r, raft_->last_index());
        if (effects.fetch) add_news().fetch = effects.fetch;
        has_upkeep_ = has_upkeep_ || effects.office_changed || effects.fallback_ended;
        if (effects.office_changed) waiters_.on_office_changed(*raft_);
        if (effects.configuration_changed) add_news().configuration_changed = true;
        if (effects.transfer_ended) add_news().transfer_ended = effects.transfer_ended;
        if (effects.change_ended) add_news().change_ended = effects.change_ended;
        if (effects.saved) add_saved(*effects.saved);
    }

    void stage(core::writes::save_ballot const& w, entry_runs const&) {
        disk_.save_ballot(w.ballot);
    }
    void stage(core::writes::truncate_after const& w, entry_runs const&) {
        waiters_.time().on_cut(w.last, false);
        disk_.store().truncate_after(w.last);
    }
    void stage(core::writes::save_joined const& w, entry_runs const&) {
        disk_.store().save_joined(w.at);
    }
    void stage(core::writes::append_entries const& w, entry_runs const& entries) {
        for_last_entries(entries, w.count, [&](entry_run r) {
            if (!has_new_command_) look_for_new_command(r);
            waiters_.time().on_append(r);
            disk_.append(std::move(r));
        });
    }
    void look_for_new_command(entry_run const& run) {
        for_each_entry(run, [&](entry_view const& e) {
            if (e.header.kind == entry_kind::command && e.header.term == raft_->current_term())
                has_new_command_ = true;
        });
    }
    void stage(core::writes::append_blank const& w, entry_runs const&) {
        // Nobody proposed it, so it does not count against the bound of what waits for the disk.
        // Otherwise a new leader with a bound of one write would reject the first one.
        bytes_view const nothing[1] = {};
        disk_.store().append(seal_run(w.id, entry_kind::blank, nothing));
    }
    void stage(core::writes::append_configuration const& w, entry_runs const&) {
        bytes_view const one[] = {w.payload.view()};
        disk_.append(seal_run(w.id, entry_kind::configuration, one));
    }

    void stage(core::writes::compact_to const& w, entry_runs const&) {
        disk_.store().compact_to(w.base);
    }
    void stage(core::writes::reset_to const& w, entry_runs const&) {
        waiters_.time().on_cut(w.base.at.index, true);
        disk_.store().reset_to(w.base);
    }

    /// False if the log has more to send behind what was sent.
    bool load(core::load_request const& l) {
        auto const room = take_room(l);
        if (room == 0) {
            on_loaded(l, {});  // the core asks again in the next batch
            return true;
        }
        entry_runs runs;
        auto const count = disk_.load(l.first, l.entries_max, room, runs);
        if (count == 0) return disk_.want({l, l.first, l.entries_max, l.bytes_max}), true;
        on_loaded(l, std::move(runs));
        return raft_->last_index() < l.first + count;
    }

    /// What has happened in the core since the `take_` functions above were asked.
    struct news {
        bool configuration_changed = false;
        std::optional<errc> transfer_ended;
        std::optional<core::change_end> change_ended;
        std::optional<core::fetch_request> fetch;
        std::vector<core::saved_by> saved;

        bool empty() const {
            return !configuration_changed && !transfer_ended && !change_ended && !fetch &&
                   saved.empty();
        }
    };

    news& add_news() {
        has_upkeep_ = true;
        return news_.get_or_make();
    }
    template <class T>
    T take(T news::*what) {
        return news_ ? std::exchange((*news_).*what, {}) : T{};
    }
    struct batch {
        instant now;
        bool is_last_call = false;
        bool commit_waits = false;
    };

    Network& network_;
    node_options<Policies>& options_;
    store_lane<store_type>& disk_;
    waiters<Policies, Network>& waiters_;
    apply_lag lag_;
    std::optional<raft_type> raft_;
    // Scratch for the last input.
    [[no_unique_address]] std::conditional_t<rests, std::monostate, core::effects> effects_;
    core::on_demand<core::received_entries<quorum>> received_;
    failure failure_;
    core::on_demand<news> news_;
    [[no_unique_address]] batch batch_;  ///< the flags after it fill its padding
    bool has_new_command_ = false;
    bool has_upkeep_ = true;
};

}  // namespace quorate::inline v1::driver

#endif
