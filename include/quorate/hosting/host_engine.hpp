// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_HOST_ENGINE_HPP
#define QUORATE_HOSTING_HOST_ENGINE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate/driver/detail/context_link.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/hosting/detail/catalog_hooks.hpp>
#include <quorate/hosting/detail/catch_up.hpp>
#include <quorate/hosting/detail/check_options.hpp>
#include <quorate/hosting/detail/compaction_planner.hpp>
#include <quorate/hosting/detail/diagnosis.hpp>
#include <quorate/hosting/detail/exposure_watch.hpp>
#include <quorate/hosting/detail/host_board.hpp>
#include <quorate/hosting/detail/host_calls.hpp>
#include <quorate/hosting/detail/replica_node.hpp>
#include <quorate/hosting/detail/replica_set.hpp>
#include <quorate/hosting/detail/shared_log.hpp>
#include <quorate/hosting/links.hpp>
#include <quorate/hosting/options.hpp>
#include <quorate/node/detail/announced_address.hpp>
#include <quorate/node/detail/default_parts.hpp>
#include <quorate/node/detail/program_version.hpp>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace quorate::inline v1::hosting {

/// Implements `host_engine`. It opens the log, the links and the replicas, in that order, and
/// closes them again. Used on the host's strand, except where noted.
template <class Policies>
class running_host : public host_engine<Policies>,
                     public std::enable_shared_from_this<running_host<Policies>> {
public:
    using executor_type = typename Policies::executor;
    using replicas_type = replica_set<Policies>;
    using board_type = typename host_engine<Policies>::board_type;
    using operation = driver::plain_operation;
    using pointer = std::shared_ptr<running_host>;

    // ---- from any thread

    /// Use `host_engine::make`.
    running_host(executor_type const& executor, host_options<Policies> o,
                 replica_maker<Policies> maker)
        : options_{std::move(o)},
          maker_{std::move(maker)},
          home_{executor},
          board_{options_.id},
          links_{links<Policies>::make(executor, home_.strand(), link_settings())} {
        board_.update([&](host_status& s) { s.witness = options_.witness; });
        observers::attach_to_host(options_.observer);
    }

    host_status summary() const {
        auto all = board_.summary();
        std::lock_guard const lock{log_guard_};
        if (log_) all.log = log_->figures();
        return all;
    }
    /// Calls `request` with this host and the arguments on the strand, unless the execution context
    /// is gone. A host that has stopped and was destroyed has no strand, so `request` is then
    /// called in place. At a stopped host, it must therefore change nothing, and only complete its
    /// operation.
    template <class Request, class... Arguments>
    void post(Request request, Arguments... arguments) {
        auto call = [self = this->shared_from_this(), request = std::move(request),
                     ... all = std::move(arguments)]() mutable {
            std::invoke(request, *self, std::move(all)...);
        };
        if (!home_.try_post(call) && home_.has_context()) call();
    }
    /// The same for a function of `replica_set`, which takes `op` last. Unless the host runs, `op`
    /// completes with not_running instead.
    template <class Request, class... Arguments>
    void post_to_replicas(Request request, operation op, Arguments... arguments) {
        auto const if_running = [request](running_host& host, operation own, Arguments... all) {
            if (host.state_ != run_state::running) return end_call(own, host.why_not());
            std::invoke(request, *host.replicas_, std::move(all)..., std::move(own));
        };
        post(if_running, std::move(op), std::move(arguments)...);
    }

    // ---- what callers ask for

    void attach(std::shared_ptr<catalog_hooks<Policies> const> hooks) {
        if (state_ == run_state::idle && !catalog_) catalog_ = std::move(hooks);
        else
            hooks->close(failure{errc::already_running,
                                 "construct one catalog for a host, before its async_open"});
    }
    void open(operation op) {
        if (state_ != run_state::idle)
            return end_call(
                op, {state_ < run_state::stopping ? errc::already_running : errc::not_running,
                     "a host can be opened only once; create a new host object to restart it"});
        opener_ = std::move(op);
        enter(run_state::starting);
        if (auto bad = check_options(options_)) return fail(std::move(bad));
        auto store = options_.store;
        store.directory = options_.directory;
        auto log = shared_log<Policies>::make(
            home_.executor(), home_.strand(),
            {std::move(store), options_.disk, options_.clock, options_.observer,
             options_.log_slack_bytes, options_.group_log_bytes_max, options_.small_state_bytes_max,
             options_.snapshot_jobs_max, options_.node.core.election_timeout,
             options_.disk_reserve_bytes, options_.thread});
        {
            std::lock_guard const lock{log_guard_};
            log_ = std::move(log);
        }
        auto const self = this->shared_from_this();
        log_->async_open(
            options_.id, hosting::draw_store(options_), this->cluster(),
            [self](failure bad) { self->on_log_open(std::move(bad)); },
            [weak = this->weak_from_this()](failure bad) {
                if (auto const host = weak.lock()) host->fail(std::move(bad));
            });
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
    void wait_stopped(operation op, std::uint64_t id) {
        if (state_ == run_state::stopped) end_call(op, failure_);
        else waiters_.emplace(id, std::move(op));
    }
    void cancel_wait(std::uint64_t id) {
        if (auto found = waiters_.extract(id)) end_call(found.mapped(), {errc::cancelled, {}});
    }
    /// Other hosts learn the address in the next handshake, and not once for each group.
    void announce(std::string announced_addresses::*which, std::string address) {
        if (is_abandoned_) return;
        announced_.*which = std::move(address);
        if (announced_.version.empty()) announced_.version = announcements::default_version;
        board_.announce(for_clients(announced_));
        if (replicas_) links_->introduce(identity());
    }
    void abandon() {
        is_abandoned_ = true;
        if (state_ == run_state::stopped) release();
        else if (state_ != run_state::stopping) close();
    }

private:
    friend driver::context_watch<pointer>;
    friend host_engine<Policies>;

    typename links<Policies>::settings link_settings() const {
        auto const& core = options_.node.core;
        return {options_.transport,
                options_.clock,
                std::min(core.heartbeat_interval, clocks::timeout_max / 3),
                clocks::capped(core.election_timeout),
                options_.wakes_per_second,
                options_.awake_groups_max,
                options_.snapshot_transfers_max,
                options_.pending_writes_max,
                core.inflight_bytes_max,
                options_.thread};
    }
    local_identity identity() const {
        return {.self = {options_.id, log_->store()},
                .start = log_->start(),
                .cluster = this->cluster(),
                .terms = handshake_text(options_.thread),
                .announced = announced_,
                // Only for the text of a refusal: `cluster` covers the whole name.
                .cluster_name = options_.name.substr(0, transports::cluster_name_size_max)};
    }
    /// As for a node, clients are sent to the admin address if there is no other.
    static announced_addresses for_clients(announced_addresses a) {
        if (a.client.empty()) a.client = a.admin;
        return a;
    }
    failure why_not() const {
        if (failure_) return {errc::not_running, "the host has stopped: " + failure_.text};
        return {errc::not_running, state_ < run_state::running
                                       ? "the host is not open yet; try again after it has started"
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
        if (bad.code == errc::store_not_found && !options_.thread.is_first())
            bad = missing_thread_log(options_.directory);
        if (!bad) bad = hosting::check_role(options_, log_->store());
        if (!bad && !options_.witness) bad = log_->check_types(*maker_.traits);
        if (bad) return fail(std::move(bad));
        if constexpr (allows_threads<Policies>)
            if (options_.thread.team) return await_other_threads();
        if (open_links()) start_replicas();
    }
    /// The catalog needs the logs of all threads before any replica starts.
    void await_other_threads() {
        options_.thread.team->post(0, [this] {
            options_.thread.team->on_log_open(
                options_.thread.index,
                {[this] { return state_ == run_state::starting && open_links(); },
                 [this] { return start_replicas(); }, [this] { close(); }});
        });
    }
    bool open_links() {
        if (auto bad = links_->open(identity(), listener())) {
            fail(std::move(bad));
            return false;
        }
        notice(log_->note());
        board_.update([&](host_status& s) { s.address = links_->local_address(); });
        replicas_ = std::make_shared<replicas_type>(
            typename replicas_type::parts{options_, home_.executor(), links_, log_, board_, maker_,
                                          [this] { on_progress(); }, catalog_.get()});
        return true;
    }
    bool start_replicas() {
        if (auto refused = open_catalog()) {
            fail(std::move(refused));
            return false;
        }
        replicas_->open();
        on_progress();
        return true;
    }
    /// (rule: hosts-obey-one-catalog)
    failure open_catalog() {
        if (catalog_) return catalog_->open(replicas_);
        if (!log_->catalog().group) return {};
        return {errc::option_invalid,
                options_.directory +
                    ": this host belongs to a catalog; construct a quorate::catalog for it before "
                    "async_open"};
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
                .limits = [this] { return check_limits(); },
                .disk = [this] { return check_disk(); },
                .screen =
                    [this](group_id group, node_id from, introduction const& i,
                           local_identity const& own) {
                        return replicas_->screen(group, from, i, own);
                    },
                .lacks = [this](group_id group) { return replicas_->lacks(group); },
                .on_host_message = catalog_ ? catalog_->on_message : nullptr,
                .on_tick = catalog_ ? catalog_->on_tick : nullptr,
                .on_duplicate = [this](peer_identity const& second,
                                       link const& l) { report_duplicate(second, l); }};
    }
    disk_health check_disk() {
        log_->check_snapshot_jobs(options_.clock.now());
        auto health = log_->check_disk();
        auto const& thread = options_.thread;
        if (thread.team) health = thread.team->combine(thread.index, health);
        bool const is_hung = health == disk_health::hung;
        if (std::exchange(is_disk_hung_, is_hung) == is_hung) return health;
        board_.update([&](host_status& s) { s.is_disk_hung = is_hung; });
        if (!thread.is_first()) return health;
        notice(is_hung ? codecs::concat(
                             {"the log in ", options_.directory,
                              " cannot be synced, so this host stays disconnected from the other "
                              "hosts until it can; check the disk, or replace the host"})
                       : "the log is synced again, and this host rejoins its groups");
        return health;
    }
    reached_limits check_limits() {
        auto const now = options_.clock.now();
        log_->check_space(now);
        compact_early(now);
        check_catch_up();
        check_exposure(now);
        auto const reached = replicas_->limits();
        board_.update([&](host_status& s) {
            s.is_full = reached.live_bytes || reached.disk;
            s.disk = log_->space().status();
        });
        if (std::exchange(is_at_live_limit_, reached.live_bytes) != reached.live_bytes)
            notice(reached.live_bytes ? refuse_replica(options_.id, {.live_bytes = true}).text +
                                            "; until then it stores no new writes"
                                      : "this host is below its data limit (live_bytes_max) again");
        return reached;
    }
    void check_catch_up() {
        if (state_ != run_state::running) return;
        catch_up_.step([this](auto... range) { return board_.replicas(range...); },
                       options_.clock.now());
        board_.update([&](host_status& s) {
            s.is_catching_up = !catch_up_.is_complete() || may_lack_replicas();
        });
    }
    bool may_lack_replicas() const { return catalog_ && catalog_->may_lack_replicas(); }
    void check_exposure(instant now) {
        auto exposed = links_->exposed_groups();
        auto const& thread = options_.thread;
        if (thread.team) exposed = thread.team->combine_exposed(thread.index, exposed);
        if (!thread.is_first()) return;
        auto const news = exposure_.step(exposed, now);
        board_.update([&](host_status& s) { s.exposed_time = exposure_.total(); });
        if (!news) return;
        events::notify(options_.observer, events::exposure_changed{exposure_.is_reported()});
        if (exposure_.is_reported())  // the default observer hears no notices
            events::notify(options_.observer, events::waiting{options_.id, news->text});
        events::notify(options_.observer, *news);
    }
    void compact_early(instant now) {
        auto const& disk = log_->space();
        auto const live = replicas_->usage().live_bytes;
        auto const need =
            std::max(disk.need(live), need_of_live_bytes({live, options_.live_bytes_max}));
        if (!planner_.is_due(need, now)) return;
        for (auto const& request : planner_.plan(log_->replica_sizes(), need, disk.room(), now))
            if (auto const node = board_.find(request.first))
                node->engine()->ask(driver::requests::snapshot{.need = request.second});
    }
    void show_links() {
        std::vector<link_status> all;
        for (auto const& [id, l] : links_->table().all()) {
            // Tools would wait for that host.
            if (!l.is_up() && links_->catalog().is_retired(id)) continue;
            // Clients and tools would find other groups under the same numbers there.
            auto const a =
                links_->catalog().is_foreign(id) ? announced_addresses{} : for_clients(l.announced);
            all.push_back({id, l.dialled_at, l.is_up(), l.why,
                           announcements::complete(a.client, l.dialled_at),
                           announcements::complete(a.admin, l.dialled_at), a.version,
                           is_witness(l.who.store)});
        }
        catch_up_.on_links(all, options_.clock.now());
        board_.update([&](host_status& s) { s.links.swap(all); });
    }
    void report_down(node_id id, link const& l) {
        if (links_->catalog().is_retired(id)) return;
        auto const text =
            codecs::concat({"waiting for a connection to host ", id.value, " at ", l.dialled_at,
                            l.why ? ": " : "; check that it is running", l.why.text});
        events::notify(options_.observer, events::waiting{options_.id, text});
        notice(text);
    }
    void report_duplicate(peer_identity const& second, link const& running) {
        notice(codecs::concat({"ignoring a second host ", second.who.id.value, " at ",
                               transports::printable(second.address),
                               ", because the first still runs at ",
                               transports::printable(running.own_address),
                               "; stop the second, and give it another ID and a new directory"}));
    }

    /// Goes on with the opening or the stop, if the replicas have come far enough.
    void on_progress() {
        if (state_ == run_state::starting && replicas_->opening() == 0) {
            catch_up_.restart(options_.clock.now());
            board_.update([&](host_status& s) {
                s.is_catching_up = replicas_->nodes() != 0 || may_lack_replicas();
            });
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
        auto const text = "this host was stopped by an error: " + failure_.text;
        if (state_ == run_state::starting) notice(text);  // the caller of async_open gets the error
        else events::notify(options_.observer, events::failed{options_.id, text});
        close();
    }
    /// The links close first. Otherwise each node would wake its group by saying that it stops.
    void close() {
        if (std::exchange(is_closing_, true)) return;
        hand_over_timer_.reset();
        if (state_ != run_state::stopping) enter(run_state::stopping);
        if (catalog_) catalog_->close(why_not());
        links_->close();
        if (exposure_.is_reported())
            events::notify(options_.observer, events::exposure_changed{false});
        if (replicas_) replicas_->stop_all();
        if (log_) log_->stop_retrying();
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
        home_.finish();
    }
    void on_context_gone() {
        if (home_.is_finished()) return;  // nothing is left, and any thread may read this object
        home_.cut();
        home_.release();
        hand_over_timer_.reset();
        if (catalog_) catalog_->close(std::nullopt);
        if (replicas_) std::exchange(replicas_, {})->end(std::nullopt);
        // Moved out first: the destruction of a handler may run code that comes back here.
        auto const dropped =
            std::tuple{std::move(opener_), std::move(stoppers_), std::move(waiters_)};
    }

    host_options<Policies> options_;
    replica_maker<Policies> maker_;
    std::shared_ptr<catalog_hooks<Policies> const> catalog_;  ///< null without a catalog
    driver::context_link<executor_type> home_;
    board_type board_;
    typename links<Policies>::pointer links_;
    mutable std::mutex log_guard_;  ///< protects the pointer `log_` from `status`
    boost::intrusive_ptr<shared_log<Policies>> log_;
    std::shared_ptr<replicas_type> replicas_;  ///< while the log is open
    std::optional<typename Policies::clock::template timer<typename links<Policies>::strand_type>>
        hand_over_timer_;

    operation opener_;
    std::vector<operation> stoppers_;
    std::map<std::uint64_t, operation> waiters_;
    announced_addresses announced_;
    run_state state_ = run_state::idle;
    failure failure_;
    compaction_planner planner_;
    catch_up catch_up_{options_.node.core.election_timeout};
    exposure_watch exposure_{options_.node.core.election_timeout};
    bool is_at_live_limit_ = false;  ///< as the operator was told
    bool is_disk_hung_ = false;
    bool is_closing_ = false;
    bool is_log_closing_ = false;
    bool is_abandoned_ = false;
};

// ---- the functions of host_calls.hpp

// Clang needs the tag at the definitions, too.
#define QUORATE_OF_ENGINE [[gnu::abi_tag("if_undefined_link_quorate_hosted_or_add_engine")]]

template <class Policies>
running_host<Policies>& running_host_of(host_engine<Policies>& e) {
    return static_cast<running_host<Policies>&>(e);
}
template <class Policies>
running_host<Policies> const& running_host_of(host_engine<Policies> const& e) {
    return static_cast<running_host<Policies> const&>(e);
}

template <class Policies>
QUORATE_OF_ENGINE auto host_engine<Policies>::make(executor_type const& executor,
                                                   host_options<Policies> options,
                                                   replica_maker<Policies> maker) -> pointer {
    auto made =
        std::make_shared<running_host<Policies>>(executor, std::move(options), std::move(maker));
    made->home_.park(driver::context_watch<decltype(made)>{made});
    return made;
}
template <class Policies>
QUORATE_OF_ENGINE auto host_engine<Policies>::executor() const -> executor_type const& {
    return running_host_of(*this).home_.executor();
}
template <class Policies>
QUORATE_OF_ENGINE host_options<Policies> const& host_engine<Policies>::options() const {
    return running_host_of(*this).options_;
}
template <class Policies>
QUORATE_OF_ENGINE cluster_id host_engine<Policies>::cluster() const {
    return cluster_of_name(options().name);
}
template <class Policies>
QUORATE_OF_ENGINE auto host_engine<Policies>::board() const -> board_type const& {
    return running_host_of(*this).board_;
}
template <class Policies>
QUORATE_OF_ENGINE boost::intrusive_ptr<links<Policies>> const& host_engine<Policies>::over() const {
    return running_host_of(*this).links_;
}
template <class Policies>
QUORATE_OF_ENGINE host_status host_engine<Policies>::status() const {
    auto all = summary();
    hosting::count_replicas(all, board());
    return all;
}
template <class Policies>
QUORATE_OF_ENGINE host_status host_engine<Policies>::summary() const {
    return running_host_of(*this).summary();
}
template <class Policies>
QUORATE_OF_ENGINE void host_engine<Policies>::attach(
    std::shared_ptr<catalog_hooks<Policies> const> hooks) {
    running_host_of(*this).post(&running_host<Policies>::attach, std::move(hooks));
}
template <class Policies>
QUORATE_OF_ENGINE void host_engine<Policies>::open(operation op) {
    running_host_of(*this).post(&running_host<Policies>::open, std::move(op));
}
template <class Policies>
QUORATE_OF_ENGINE void host_engine<Policies>::create(group_id group,
                                                     std::vector<first_member> members, quorum q,
                                                     std::uint64_t id, operation op) {
    running_host_of(*this).post_to_replicas(&replica_set<Policies>::create, std::move(op), group,
                                            std::move(members), std::move(q), id);
}
template <class Policies>
QUORATE_OF_ENGINE void host_engine<Policies>::check_creation(group_id group,
                                                             std::vector<first_member> members,
                                                             quorum q, operation op) {
    running_host_of(*this).post_to_replicas(&replica_set<Policies>::check_creation, std::move(op),
                                            group, std::move(members), std::move(q));
}
template <class Policies>
QUORATE_OF_ENGINE void host_engine<Policies>::cancel_creation(group_id group, std::uint64_t id) {
    running_host_of(*this).post(&running_host<Policies>::cancel_creation, group, id);
}
template <class Policies>
QUORATE_OF_ENGINE void host_engine<Policies>::destroy(group_id group, quorum alone, operation op) {
    running_host_of(*this).post_to_replicas(&replica_set<Policies>::destroy, std::move(op), group,
                                            std::move(alone), next_id());
}
template <class Policies>
QUORATE_OF_ENGINE void host_engine<Policies>::drop(group_id group, operation op) {
    running_host_of(*this).post_to_replicas(&replica_set<Policies>::drop, std::move(op), group);
}
template <class Policies>
QUORATE_OF_ENGINE void host_engine<Policies>::stop(operation op) {
    running_host_of(*this).post(&running_host<Policies>::stop, std::move(op));
}
template <class Policies>
QUORATE_OF_ENGINE void host_engine<Policies>::wait_stopped(std::uint64_t id, operation op) {
    running_host_of(*this).post(&running_host<Policies>::wait_stopped, std::move(op), id);
}
template <class Policies>
QUORATE_OF_ENGINE void host_engine<Policies>::cancel_wait(std::uint64_t id) {
    running_host_of(*this).post(&running_host<Policies>::cancel_wait, id);
}
template <class Policies>
QUORATE_OF_ENGINE void host_engine<Policies>::announce(std::string announced_addresses::*which,
                                                       std::string address) {
    running_host_of(*this).post(&running_host<Policies>::announce, which, std::move(address));
}
template <class Policies>
QUORATE_OF_ENGINE void host_engine<Policies>::complete_on_strand(error_code result, operation op) {
    running_host_of(*this).post([result](auto&, operation own) { driver::complete(own, result); },
                                std::move(op));
}
template <class Policies>
QUORATE_OF_ENGINE void host_engine<Policies>::abandon() {
    running_host_of(*this).post(&running_host<Policies>::abandon);
}

#undef QUORATE_OF_ENGINE

#ifdef QUORATE_SEPARATE_HOST  // host_src.hpp compiles it
extern template class host_engine<default_policies>;
#endif

}  // namespace quorate::inline v1::hosting

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
