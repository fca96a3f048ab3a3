// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_HOST_ENGINE_HPP
#define QUORATE_HOSTING_HOST_ENGINE_HPP

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate/codecs/splitmix64.hpp>
#include <quorate/driver/context_link.hpp>
#include <quorate/driver/waiters/told_error.hpp>
#include <quorate/hosting/host_board.hpp>
#include <quorate/hosting/options.hpp>
#include <quorate/hosting/replica_set.hpp>
#include <quorate/node/announced_address.hpp>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::hosting {

/// The cluster UUID that hosts of this name show in their handshakes and keep in their logs.
inline cluster_id cluster_of_name(std::string_view name) {
    std::uint64_t state = name.size();
    for (char const c : name) state = codecs::splitmix64(state) ^ static_cast<unsigned char>(c);
    return {codecs::splitmix64(state), codecs::splitmix64(state) | 1U};
}

/// Names the option that is out of its bounds, or succeeds.
template <class Policies>
failure check_options(host_options<Policies> const& o) {
    auto const bad = [](char const* text) { return failure{errc::option_invalid, text}; };
    if (o.name.empty()) return bad("name: must not be empty; give all hosts the same one");
    if (o.directory.empty()) return bad("directory: must name where the host keeps its log");
    if (o.groups_max == 0) return bad("groups_max: must be positive");
    if (o.live_bytes_max == 0) return bad("live_bytes_max: must be positive");
    if (o.awake_groups_max == 0) return bad("awake_groups_max: must be positive");
    if (o.pending_writes_max == 0) return bad("pending_writes_max: must be positive");
    if (o.wakes_per_second < 100) return bad("wakes_per_second: must be at least 100");
    if (o.snapshot_transfers_max == 0) return bad("snapshot_transfers_max: must be positive");
    if (shared_log<Policies>::command_bytes_max < o.node.entry_bytes_max)
        return bad("entry_bytes_max: must not exceed 63 MiB on a host");
    if (o.group_log_bytes_max < o.node.entry_bytes_max)
        return bad("group_log_bytes_max: must be at least node.entry_bytes_max");
    if ((1U << 20U) < o.small_state_bytes_max)
        return bad("small_state_bytes_max: must not exceed 1 MiB");
    return option_checks::validate_limits(o.id, o.node);
}

/// What a `host` is a handle to. It opens the log, the links and the replicas, in that order, and
/// closes them again. Used on the host's strand, except where noted.
template <class Machine, class Policies>
class host_engine : public std::enable_shared_from_this<host_engine<Machine, Policies>> {
public:
    using executor_type = typename Policies::executor;
    using replicas_type = replica_set<Machine, Policies>;
    using node_type = typename replicas_type::node_type;
    using operation = driver::plain_operation;
    using pointer = std::shared_ptr<host_engine>;

    // ---- from any thread

    /// Use `make`.
    host_engine(executor_type const& executor, host_options<Policies> o,
                machine_maker<Machine> make_machine)
        : options_{std::move(o)},
          make_machine_{std::make_shared<machine_maker<Machine>>(std::move(make_machine))},
          home_{executor},
          board_{options_.id},
          links_{links<Policies>::make(executor, home_.strand(), link_settings())} {}
    static pointer make(executor_type const& executor, host_options<Policies> o,
                        machine_maker<Machine> make_machine) {
        auto made = std::make_shared<host_engine>(executor, std::move(o), std::move(make_machine));
        made->home_.park(driver::context_watch<pointer>{made});
        return made;
    }

    executor_type const& executor() const { return home_.executor(); }
    node_id id() const { return options_.id; }
    auto const& disk() const { return options_.disk; }
    auto const& clock() const { return options_.clock; }
    host_board<node_type> const& board() const { return board_; }
    typename links<Policies>::pointer const& over() const { return links_; }
    std::uint64_t next_id() { return ++last_id_; }
    host_options<Policies> const& options() const { return options_; }
    cluster_id cluster() const { return cluster_of_name(options_.name); }
    host_status status() const {
        auto all = summary();
        board_.count(all);
        return all;
    }
    /// The status without what is counted of groups.
    host_status summary() const {
        auto all = board_.summary();
        std::lock_guard const lock{log_guard_};
        if (log_) all.log = log_->figures();
        return all;
    }
    /// Calls `f(host_engine&)` on the strand, unless the execution context is gone.
    template <class F>
    void post(F f) {
        home_.post([self = this->shared_from_this(), f = std::move(f)]() mutable { f(*self); });
    }

    // ---- what callers ask for

    void open(operation op) {
        if (state_ != run_state::idle)
            return end_call(
                op, {state_ < run_state::stopping ? errc::already_running : errc::not_running,
                     "a host is opened once, and not after it has stopped"});
        opener_ = std::move(op);
        enter(run_state::starting);
        if (auto bad = check_options(options_)) return fail(std::move(bad));
        auto store = options_.store;
        store.directory = options_.directory;
        auto log = shared_log<Policies>::make(
            executor(), home_.strand(),
            {std::move(store), options_.disk, options_.clock, options_.observer,
             options_.log_slack_bytes, options_.group_log_bytes_max,
             options_.small_state_bytes_max});
        {
            std::lock_guard const lock{log_guard_};
            log_ = std::move(log);
        }
        auto const self = this->shared_from_this();
        log_->async_open(
            options_.id, {options_.entropy(), options_.entropy() | 1U}, cluster(),
            [self](failure bad) { self->on_log_open(std::move(bad)); },
            [weak = this->weak_from_this()](failure bad) {
                if (auto const host = weak.lock()) host->fail(std::move(bad));
            });
    }

    /// Calls `f(replica_set&)` if the host runs. Otherwise completes `op` with not_running.
    template <class F>
    void with_replicas(operation& op, F f) {
        if (state_ == run_state::running) f(*replicas_);
        else end_call(op, why_not());
    }
    void cancel_creation(group_id group, std::uint64_t id) {
        if (replicas_) replicas_->cancel_creation(group, id);
    }

    /// Leaders hand over while the links are still up, for `forward_timeout` at most.
    void stop(operation op) {
        if (state_ == run_state::stopped) return end_call(op, why_not());
        stoppers_.push_back(std::move(op));
        if (state_ == run_state::stopping) return;
        auto const is_up = [](auto const& each) { return each.second.is_up(); };
        if (!replicas_ || std::ranges::none_of(links_->table().all(), is_up)) return close();
        enter(run_state::stopping);
        hand_over_timer_.emplace(options_.clock, home_.strand())
            .async_wait(options_.clock.now() + clocks::capped(options_.node.forward_timeout),
                        [self = this->shared_from_this()] { self->close(); });
        replicas_->hand_over();
        on_progress();
    }
    /// `id` is from `next_id`.
    void wait_stopped(operation op, std::uint64_t id) {
        if (state_ == run_state::stopped) end_call(op, failure_);
        else waiters_.emplace(id, std::move(op));
    }
    void cancel_wait(std::uint64_t id) {
        if (auto found = waiters_.extract(id)) end_call(found.mapped(), {errc::cancelled, {}});
    }
    /// Other hosts learn the address in the next handshake, and not once for each group.
    void announce(std::string announced_addresses::*which, std::string address) {
        announced_.*which = std::move(address);
        board_.announce(for_clients(announced_));
        if (replicas_) links_->introduce(identity());
    }
    /// The handle is gone.
    void abandon() {
        is_abandoned_ = true;
        if (state_ == run_state::stopped) release();
        else if (state_ != run_state::stopping) close();
    }

private:
    friend driver::context_watch<pointer>;

    typename links<Policies>::settings link_settings() const {
        auto const& core = options_.node.core;
        return {options_.transport,
                options_.clock,
                std::min(core.heartbeat_interval, clocks::timeout_max / 3),
                clocks::capped(core.election_timeout),
                options_.wakes_per_second,
                options_.awake_groups_max,
                options_.snapshot_transfers_max,
                options_.pending_writes_max};
    }
    local_identity identity() const {
        return {.self = {options_.id, log_->store()},
                .start = log_->start(),
                .cluster = cluster(),
                .announced = announced_};
    }
    /// As for a node, clients are sent to the admin address if there is no other.
    static announced_addresses for_clients(announced_addresses a) {
        if (a.client.empty()) a.client = a.admin;
        return a;
    }
    failure why_not() const {
        if (failure_) return {errc::not_running, "the host has stopped: " + failure_.text};
        return {errc::not_running, state_ < run_state::running
                                       ? "the host is not open: call async_open, and wait for it"
                                       : "the host was stopped"};
    }
    void enter(run_state state) {
        state_ = state;
        board_.update([&](host_status& s) {
            s.state = state;
            s.failure = failure_;
        });
        events::notify(options_.observer, events::state_changed{state, failure_, options_.id});
    }
    void notice(std::string const& text) {
        if (!text.empty()) events::notify(options_.observer, events::notice{text});
    }

    // ---- opening

    void on_log_open(failure bad) {
        if (state_ != run_state::starting) return;
        if (!bad) bad = links_->open(identity(), listener());
        if (bad) return fail(std::move(bad));
        notice(log_->note());
        board_.update([&](host_status& s) { s.address = links_->local_address(); });
        replicas_ = std::make_shared<replicas_type>(typename replicas_type::parts{
            options_, executor(), links_, log_, board_, make_machine_, [this] { on_progress(); }});
        replicas_->open();
        on_progress();
    }
    /// The links call it only while they are open, and this object closes them.
    link_listener listener() {
        return {.on_unknown_group =
                    [this](group_id group, bool is_invitation) {
                        return replicas_->on_unknown_group(group, is_invitation);
                    },
                .on_presence =
                    [this](group_id group, node_id at, bool is_present) {
                        replicas_->on_presence(group, at, is_present);
                    },
                .on_change = [this] { show_links(); },
                .on_long_down = [this](node_id id, link const& l) { report_down(id, l); },
                .on_certificate =
                    [this](certificate_status const& own) {
                        board_.update([&](host_status& s) { s.certificate = own; });
                        notice(own.warning);
                    },
                .limits = [this] { return check_limits(); }};
    }
    reached_limits check_limits() {
        auto const reached = replicas_->limits();
        if (is_full_ != reached.live_bytes) {
            is_full_ = reached.live_bytes;
            board_.update([&](host_status& s) { s.is_full = is_full_; });
            notice(is_full_ ? refuse_replica(options_.id, reached).text +
                                  "; until then its groups reject writes"
                            : "this host is below live_bytes_max again");
        }
        return reached;
    }
    void show_links() {
        std::vector<link_status> all;
        for (auto const& [id, l] : links_->table().all()) {
            auto const a = for_clients(l.announced);
            all.push_back({id, l.dialled_at, l.is_up(), l.why,
                           announcements::complete(a.client, l.dialled_at),
                           announcements::complete(a.admin, l.dialled_at)});
        }
        board_.update([&](host_status& s) { s.links.swap(all); });
    }
    void report_down(node_id id, link const& l) {
        auto const text = codecs::concat(
            {"waits for host ", id.value, " at ", l.dialled_at, l.why ? ": " : "", l.why.text});
        events::notify(options_.observer, events::waiting{options_.id, text});
        notice(text);
    }

    /// Goes on with the opening or the stop, if the replicas have come far enough.
    void on_progress() {
        if (state_ == run_state::starting && replicas_->opening() == 0) {
            enter(run_state::running);
            end_call(opener_, {});
        } else if (hand_over_timer_ && replicas_->handing_over() == 0) {
            close();
        } else if (is_closing_ && (!replicas_ || replicas_->nodes() == 0)) {
            close_log();
        }
    }

    // ---- closing

    void fail(failure why) {
        if (state_ == run_state::stopped || failure_) return;
        failure_ = std::move(why);
        notice("this host stops by itself: " + failure_.text);
        close();
    }
    /// The links close first. Otherwise each node would wake its group by saying that it stops.
    void close() {
        if (std::exchange(is_closing_, true)) return;
        hand_over_timer_.reset();
        if (state_ != run_state::stopping) enter(run_state::stopping);
        links_->close();
        if (replicas_) replicas_->stop_all();
        on_progress();
    }
    void close_log() {
        if (std::exchange(is_log_closing_, true)) return;
        if (!log_) return finish();
        log_->async_close([self = this->shared_from_this()] { self->finish(); });
    }
    void finish() {
        board_.update([](host_status& s) { s.links.clear(); });
        enter(run_state::stopped);
        if (replicas_) std::exchange(replicas_, {})->end(why_not());
        if (opener_) end_call(opener_, failure_ ? failure_ : why_not());
        for (auto& op : std::exchange(stoppers_, {})) end_call(op, failure_);
        for (auto& each : std::exchange(waiters_, {})) end_call(each.second, failure_);
        if (is_abandoned_) release();
    }
    void release() {
        links_->release();
        home_.cut();
        home_.release();
    }
    void on_context_gone() {
        home_.cut();
        home_.release();
        hand_over_timer_.reset();
        if (replicas_) std::exchange(replicas_, {})->end(std::nullopt);
        // Moved out first: the destruction of a handler may run code that comes back here.
        auto const dropped =
            std::tuple{std::move(opener_), std::move(stoppers_), std::move(waiters_)};
    }

    host_options<Policies> options_;
    std::shared_ptr<machine_maker<Machine> const> make_machine_;
    driver::context_link<executor_type> home_;
    host_board<node_type> board_;
    typename links<Policies>::pointer links_;
    mutable std::mutex log_guard_;  ///< protects the pointer `log_` from `status`
    boost::intrusive_ptr<shared_log<Policies>> log_;
    std::shared_ptr<replicas_type> replicas_;  ///< while the log is open
    std::optional<typename Policies::clock::template timer<typename links<Policies>::strand_type>>
        hand_over_timer_;
    std::atomic<std::uint64_t> last_id_{0};

    operation opener_;
    std::vector<operation> stoppers_;
    std::map<std::uint64_t, operation> waiters_;
    announced_addresses announced_;
    run_state state_ = run_state::idle;
    failure failure_;
    bool is_full_ = false;  ///< as the status shows
    bool is_closing_ = false;
    bool is_log_closing_ = false;
    bool is_abandoned_ = false;
};

}  // namespace quorate::inline v1::hosting

#include <quorate/macros/pop.hpp>

#endif
