// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_ANNOUNCER_HPP
#define QUORATE_DRIVER_DETAIL_ANNOUNCER_HPP

#include <cassert>
#include <chrono>
#include <mutex>
#include <optional>
#include <quorate/certificate_status.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/failure.hpp>
#include <quorate/known_types.hpp>
#include <quorate/log_store.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/node/status.hpp>
#include <quorate/observer.hpp>
#include <quorate/term_policy.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// What the status says at the end of a batch, beside the state of the core.
struct batch_figures {
    log_index applied;
    std::uint32_t pending_writes = 0;
    std::uint64_t pending_write_bytes = 0;
    std::uint64_t pending_reads = 0;
    bool behind = false;
    std::optional<std::string> leader_client_address{};  ///< only if it may have changed
    bool resting = false;
    bool is_routine = false;  ///< the node is a member, as it was in the last batch
};

/// The status as other threads see it. The numbers are written once per batch; the texts only when
/// they change.
class status_board {
public:
    explicit status_board(node_id id) { status_.id = id; }

    // ---- from any thread

    node_status copy() const {
        std::lock_guard const lock{guard_};
        auto now = status_;
        count(now);
        return now;
    }

    cluster_id cluster() const {
        std::lock_guard const lock{guard_};
        return status_.cluster;
    }
    std::uint32_t level() const {
        std::lock_guard const lock{guard_};
        return status_.level;
    }
    /// How far the store is opened, and the machine loaded.
    work_progress& opening() { return opening_; }

    // ---- on the strand

    /// Where the node is now, who it is, and the last thing worth telling.
    template <class Identity>
    void tell(run_state state, Identity const& who, std::string text) {
        std::lock_guard const lock{guard_};
        status_.state = state;
        status_.store = who.self().store;
        status_.cluster = who.cluster();
        status_.address = who.address();
        count(status_);
        status_.text = std::move(text);
    }
    template <class Raft>
    void show(Raft const& raft, batch_figures const& figures) {
        std::lock_guard const lock{guard_};
        status_.role = raft.current_role();
        status_.term = raft.current_term();
        status_.leader = raft.leader().id;
        if (figures.leader_client_address)
            status_.leader_client_address = *figures.leader_client_address;
        status_.commit = raft.commit();
        status_.applied = figures.applied;
        status_.last_index = raft.last_index();
        status_.base = raft.base().index;
        status_.pending_writes = figures.pending_writes;
        status_.pending_write_bytes = figures.pending_write_bytes;
        status_.pending_reads = figures.pending_reads;
        status_.repairs = raft.is_repairing();
        if (figures.is_routine) {
            assert(!raft.is_removed() && status_.joining != is_admitted(raft));
        } else {
            status_.removed = raft.is_removed();
            status_.joining = status_.cluster && !is_admitted(raft);
        }
        status_.behind = figures.behind;
        status_.resting = figures.resting;
        status_.exposed = raft.exposed_since().has_value();
        auto const began = raft.office_began();
        status_.office_began = began <= figures.applied ? began : log_index{};
    }
    template <class Field>
    void set(Field node_status::*field, Field value) {
        std::lock_guard const lock{guard_};
        status_.*field = std::move(value);
    }
    template <class Quorum>
    void show(membership::configuration<Quorum> const& c, log_index at) {
        auto text = membership::to_text(c);
        std::vector<membership::member> members;
        members.reserve(c.current.members.size());
        c.for_each_member([&](membership::member const& m) { members.push_back(m); });
        std::lock_guard const lock{guard_};
        status_.configured_at = at;
        status_.level = c.era.level;
        status_.level_known |= c.era.level & levels::of_library;
        status_.configuration = std::move(text);
        status_.members = std::move(members);
    }
    void show_cluster_name(std::string const& name) {
        std::lock_guard const lock{guard_};
        if (!name.empty()) status_.cluster_name.get_or_make(name);
    }
    void show_program(std::string const& version, std::uint32_t level_known) {
        std::lock_guard const lock{guard_};
        status_.program_version = version;
        status_.level_known = level_known | (status_.level & levels::of_library);
    }
    void leave() {
        std::lock_guard const lock{guard_};
        status_.state = run_state::stopping;
        status_.role = role::follower;
        status_.leader = {};
        status_.leader_client_address.clear();
        status_.office_began = {};
        status_.resting = false;
        status_.exposed = false;
    }
    /// `why` is a failure if the node was not told to stop.
    void end(failure const& why) {
        std::lock_guard const lock{guard_};
        status_.state = run_state::stopped;
        status_.failure = why;
    }
    /// What the board says now. Nobody else writes on it, so this needs no lock.
    node_status const& now() const { return status_; }

private:
    /// The configuration before the newest one is always committed
    /// (rule: ready-after-the-admission).
    template <class Raft>
    static bool is_admitted(Raft const& raft) {
        auto const* const c = raft.configuration();
        if (c && raft.is_configuration_committed()) return c->current.find(raft.self()) != nullptr;
        auto const* const before = raft.state().log.configuration_before();
        return before && before->value.current.find(raft.self());
    }
    void count(node_status& s) const {
        s.opened_bytes = opening_.bytes;
        s.opening_bytes = opening_.of;
    }

    mutable std::mutex guard_;  ///< protects status_
    node_status status_;
    work_progress opening_;
};

/// What the node says of itself: to its observer, event by event, and on its status board. Used on
/// the node's strand, but for the board's `copy`.
template <class Observer>
class announcer {
public:
    announcer(Observer& observer, node_id id) : observer_{observer}, board_{id} {}

    status_board& board() { return board_; }
    status_board const& board() const { return board_; }
    /// As the last `events::exposure_changed` said.
    bool is_exposed() const { return told_exposed_; }

    template <class Event>
    void tell(Event const& e) {
        events::notify(observer_, e);
    }
    /// Where this node is now, who it is, and the last thing worth telling.
    template <class Identity>
    void tell(run_state state, Identity const& who, std::string text,
              events::severity level = events::severity::warning) {
        if (!text.empty()) tell(events::notice{text, level});
        board_.tell(state, who, std::move(text));
    }

    /// The node stops.
    void leave() {
        if (told_exposed_) tell_exposure(false, false);
        board_.leave();
    }
    void report_failure(std::string text) {
        tell(events::failed{board_.now().id, text});
        board_.set(&node_status::text, std::move(text));
    }
    void notice(std::string text) {
        tell(events::notice{text});
        board_.set(&node_status::text, std::move(text));
    }
    void notice_if_any(std::string text) {
        if (!text.empty()) notice(std::move(text));
    }
    /// A notice that the default observer prints.
    void warn(std::string text) {
        tell(events::needs_attention{board_.now().id, text});
        board_.set(&node_status::text, std::move(text));
    }

    /// When to tell of a start that takes long. Without an observer that hears it no timer is set.
    static instant opening_due(instant now) {
        bool const is_heard = events::heard_by<Observer, events::opening>;
        return is_heard ? now + std::chrono::seconds{5} : instant::max();
    }
    void tell_opening() {
        auto const& p = board_.opening();
        tell(events::opening{p.bytes, p.of});
    }

    void show_certificate(certificate_status const& own) {
        bool const is_news = own.warning != board_.now().certificate.warning;
        board_.set(&node_status::certificate, own);
        if (is_news) notice(own.warning.empty() ? "this node has a new certificate" : own.warning);
    }
    /// Why the cluster serves no clients; empty once it does. A host has too many groups to log.
    [[gnu::cold]] void show_pending(std::string text, bool is_logged) {
        if (auto const& before = board_.now().pending; before && *before == text) return;
        if (is_logged && !text.empty()) warn(text);
        else if (is_logged) {
            tell(events::notice{"the cluster now serves clients", events::severity::info});
            board_.set(&node_status::text, std::string{});
        }
        core::on_demand<std::string> shown;
        if (!text.empty()) shown.get_or_make(std::move(text));
        board_.set(&node_status::pending, std::move(shown));
    }
    bool is_damaged() const { return board_.now().damage.has_value(); }
    /// The state machine has begun to report this damage, or has stopped if `text` is empty.
    [[gnu::cold]] void show_damage(std::string text) {
        notice(text.empty() ? "the state machine reports no damage any more"
                            : "the state machine's storage is damaged: " + text +
                                  "; check the disk, and see doc/repair.md");
        core::on_demand<std::string> shown;
        if (!text.empty()) shown.get_or_make(std::move(text));
        board_.set(&node_status::damage, std::move(shown));
    }
    /// Reports how the store's last sync was written, unless it used the page cache.
    void report_direct_write([[maybe_unused]] auto const& store) {
        if constexpr (events::heard_by<Observer, events::direct_write_ended> &&
                      requires { store.last_sync_path(); })
            if (auto const path = store.last_sync_path(); path != log_stores::sync_path::cache)
                tell(events::direct_write_ended{path == log_stores::sync_path::refused});
    }
    template <class Quorum>
    void show(membership::configuration<Quorum> const& c, log_id id) {
        board_.show(c, id.index);
        if constexpr (events::heard_by<Observer, events::configuration_changed>)
            tell(events::configuration_changed{id, membership::to_text(c)});
    }
    /// The numbers of a batch, and the office if it is another one than before.
    template <class Raft>
    void show(Raft const& raft, batch_figures const& figures) {
        if constexpr (events::heard_by<Observer, events::office_changed>) {
            events::office_changed now{raft.current_role(), raft.current_term(), raft.leader().id};
            auto const& was = board_.now();
            now.lost = loss(was, now, raft.is_retired());
            now.is_transfer =
                now.lost == events::leader_loss::newer_term
                    ? raft.is_handing_over()
                    : now.lost == events::leader_loss::silent && raft.is_taking_over();
            if (now.role != was.role || now.term != was.term || now.leader != was.leader) tell(now);
        }
        if (auto const stalled = raft.stalled(); stalled != board_.now().stalled) tell(stalled);
        if (auto const t = raft.current_term(); board_.now().term <= half && half < t)
            notice(codecs::concat({"term ", t.value,
                                   " is more than half of the largest possible term, which "
                                   "elections never reach; look for a faulty node that sent it"}));
        if (bool const removed = !figures.is_routine && raft.is_removed();
            removed != board_.now().removed)
            if constexpr (!requires { Observer::host_drops_removed; })
                notice(
                    !removed ? "this node is a member again"
                    : board_.now().autopilot
                        ? "this node was removed from its cluster: stop it, or restart it with an "
                          "empty data directory to join as a spare; if its ID is still a member's, "
                          "the autopilot readmits it"
                        : "this node was removed from its cluster: stop it, or add it to the "
                          "cluster again");
        if (bool const repairs = raft.is_repairing(); repairs != board_.now().repairs)
            notice(repairs ? "the disk has lost entries of the log, so this node cannot vote until "
                             "it has fetched them from the leader; check the disk"
                           : "this node has recovered the log entries that its disk had lost, and "
                             "can vote again");
        if (bool const exposed = raft.exposed_since() && raft.has_leaned();
            exposed != told_exposed_)
            tell_exposure(exposed, raft.current_role() == role::leader);
        board_.show(raft, figures);
    }

private:
    /// No cluster comes so far by its elections. A bound on leaps would let two honest nodes refuse
    /// each other for ever, so there is none, but somebody should look (Z77).
    static constexpr term half{term_max.value / 2};

    static events::leader_loss loss(node_status const& was, events::office_changed const& now,
                                    bool retired) {
        using enum events::leader_loss;
        if (!was.leader || now.leader) return none;
        if (was.term < now.term && now.role == role::follower) return newer_term;
        if (was.role != role::leader) return silent;
        return retired ? removed : no_quorum;
    }
    void tell(stalled_work now) {
        auto const* const text =
            now.disk      ? "the disk has not responded for three election timeouts; check the disk"
            : now.machine ? "the state machine has applied nothing for three election timeouts; "
                            "look for a slow or blocked command or query"
                          : "the disk and the state machine are making progress again";
        tell(events::work_stalled{now});
        board_.set(&node_status::stalled, now);
        warn(text);
    }

    void tell_exposure(bool exposed, bool leads) {
        told_exposed_ = exposed;
        tell(events::exposure_changed{exposed});
        if (!leads || requires { Observer::host_logs_exposure; }) return;
        std::string text = exposed ? "the cluster is exposed: it needs a witness to commit, so new "
                                     "writes are on fewer disks; bring the other servers back, and "
                                     "do not restart the running ones"
                                   : "the cluster is protected again: the servers hold all writes "
                                     "without a witness";
        tell(events::notice{text, exposed ? events::severity::warning : events::severity::info});
        board_.set(&node_status::text, std::move(text));
    }

    Observer& observer_;
    status_board board_;
    bool told_exposed_ = false;
};

}  // namespace quorate::inline v1::driver

#endif
