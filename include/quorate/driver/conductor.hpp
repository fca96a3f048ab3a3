// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_CONDUCTOR_HPP
#define QUORATE_DRIVER_CONDUCTOR_HPP

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <quorate/codecs/concat.hpp>
#include <quorate/codecs/match.hpp>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/driver/announcer.hpp>
#include <quorate/driver/blocking_job.hpp>
#include <quorate/driver/bootstrapping.hpp>
#include <quorate/driver/calls/operation.hpp>
#include <quorate/driver/calls/requests.hpp>
#include <quorate/driver/command_scan.hpp>
#include <quorate/driver/context_link.hpp>
#include <quorate/driver/identity.hpp>
#include <quorate/driver/inbox.hpp>
#include <quorate/driver/lifecycle.hpp>
#include <quorate/driver/machine/machine.hpp>
#include <quorate/driver/machine_lane.hpp>
#include <quorate/driver/network.hpp>
#include <quorate/driver/pump.hpp>
#include <quorate/driver/rules_of.hpp>
#include <quorate/driver/snapshots/snapshots.hpp>
#include <quorate/driver/store_lane.hpp>
#include <quorate/driver/type_record.hpp>
#include <quorate/driver/waiters/admin_calls.hpp>
#include <quorate/driver/waiters/call_waiters.hpp>
#include <quorate/driver/waiters/status_waiters.hpp>
#include <quorate/driver/waiters/told_error.hpp>
#include <quorate/driver/waiting_news.hpp>
#include <quorate/node/options.hpp>
#include <quorate/node/status.hpp>
#include <quorate/observer.hpp>
#include <quorate/quorums/lease.hpp>
#include <string>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::driver {

template <class Quorum, class... More>
using usual_request =
    std::variant<requests::start<Quorum>, requests::transfer, requests::change<Quorum>,
                 requests::report<Quorum>, requests::snapshot, requests::lend, requests::changes,
                 requests::stop, requests::wait, requests::cancel, requests::abandon, More...>;
/// What callers ask of a node as a whole, in the order in which they ask.
template <class Quorum>
using any_request =
    std::conditional_t<quorums::lease_holder<Quorum>, usual_request<Quorum, requests::sole_office>,
                       usual_request<Quorum>>;

/// What a node does with whatever comes: it asks the lifecycle and obeys, and feeds the pump. It
/// has no thread or timer of its own: the engine runs the calls of the disk and wakes it at
/// `deadline()`. Used on the node's strand, except what says otherwise.
template <class Policies>
class conductor {
public:
    using quorum = quorum_of<Policies>;
    using observer_type = typename Policies::observer;
    using link_type = context_link<typename Policies::executor>;
    using network_type = network<typename Policies::transport, typename link_type::strand_type>;
    using pump_type = pump<Policies, network_type>;
    using snapshots_type =
        driver::snapshots<Policies, pump_type, network_type, announcer<observer_type>>;

    conductor(node_options<Policies>& options, link_type& link, mail& mail, hosted_machine machine)
        : options_{options},
          link_{link},
          network_{mail},
          disk_{options.store},
          machine_{std::move(machine), disk_, options},
          waiters_{network_, disk_, machine_, options},
          pump_{network_, disk_, waiters_, options_},
          admin_{pump_, network_, machine_.traits(), options_},
          says_{options_.observer, options_.id},
          snapshots_{pump_, network_, says_, options_, machine_},
          types_{make_type_record<Policies>(options_, machine_.traits())} {}

    // ---- from any thread

    status_board const& board() const { return says_.board(); }
    log_position seen() const { return {board().cluster(), machine_.seen().get()}; }
    write_budget& budget() { return waiters_.writes.budget(); }

    // ---- what the engine asks

    void begin_batch(instant now, bool is_scheduled) {
        pump_.begin_batch(now, is_scheduled);
        waiters_.begin_batch(now);
    }
    /// Must another batch follow soon?
    bool has_more_to_say() const { return is_open() && pump_.commit_waits(); }

    /// Whether the node was started, and its operations have not ended yet.
    bool is_open() const { return stage::idle < life_.at() && life_.at() < stage::closing; }
    /// Nobody can ask this node for anything any more, and it has nothing left to do.
    bool is_over() const { return life_.at() == stage::stopped && calls_.is_abandoned(); }
    /// When `on_timer` is due; instant::max() if never.
    instant deadline() const {
        if (!is_open()) return instant::max();
        if (!pump_.raft()) return says_.opening_due(pump_.now());
        auto const first = std::min({pump_.deadline(), waiters_.deadline(), admin_.deadline(),
                                     snapshots_.deadline(), waiting_.deadline()});
        if (life_.at() != stage::meeting) return first;
        return std::min(first, identity_.bootstrapping().deadline(pump_.now()));
    }

    // ---- what the engine brings: of callers, of the transport, and of the timer

    void on(any_request<quorum>& r) {
        codecs::match(r, [this](auto& request) {
            if constexpr (requires { admin_.on(request, error_code{}); })
                admin_.on(request, runs() ? error_code{} : why_not());
            else if constexpr (requires { snapshots_.on(request, true); })
                snapshots_.on(request, runs());
            else this->on(request);
        });
    }
    void on(gathered& writes_and_reads) {
        if (is_open() && pump_.raft()) waiters_.on_requests(writes_and_reads, pump_);
        else if (!writes_and_reads.empty()) waiters_.refuse(writes_and_reads, why_not());
    }
    void on(std::vector<mail::letter>& letters) {
        for (auto& letter : letters)
            if (is_open()) codecs::match(letter, [this](auto& l) { this->on(l); });
    }
    void on_timer() {
        if (!is_open()) return;
        if (!pump_.raft()) return says_.tell_opening();
        if (pump_.works()) pump_.on_timer(waiters_.on_timer(pump_));
        admin_.expire();
        if (waiting_.is_due(pump_.now())) tell_waiting();
        if (life_.at() == stage::meeting) meet();
    }

    // ---- what blocks (lane_owner): the disk, the machine, and snapshots

    bool begin(lane which) {
        if (which == lane::machine) return begin_turn();
        if (which != lane::disk) return snapshots_.begin(which);
        // The log is closed last: its lock guards all that a node uses, also the snapshots.
        if (life_.at() == stage::closing && (machine_.is_busy() || snapshots_.is_busy()))
            return false;
        if (disk_use_ != disk_use::none) return false;
        if (must_record_types()) disk_use_ = disk_use::types;
        else if (disk().begin(static_cast<bool>(pump_.bad()), pump_.now()))
            disk_use_ = disk_use::log;
        return disk_use_ != disk_use::none;
    }
    void run(lane which) {
        if (which == lane::disk) return run_disk();
        if (which != lane::machine) return snapshots_.run(which);
        machine_.run();
    }
    void end(lane which) {
        if (which == lane::disk) return end_disk();
        if (which != lane::machine) return snapshots_.end(which);
        end_turn();
    }
    /// For a sync that is submitted in place of `run`.
    store_lane<typename Policies::log_store>& disk() { return disk_; }
    /// Behind a turn of the machine: could the next one follow at once?
    bool has_more_to_apply() const { return !pump_.bad() && machine_.has_more(*pump_.raft()); }

    // ---- the end of a batch: first `replicate`, then the disk's work, the machine's, `finish`

    void replicate() {
        if (!is_open()) return;
        pump_.replicate();
        follow_configuration();
        // The network is flushed first, so that messages travel while the disk works.
        if constexpr (Policies::log_store::blocking) network_.flush();
    }
    /// Behind the disk's work: what a store in memory has made ready need not wait for the machine.
    void flush() {
        if (Policies::log_store::blocking || !is_open()) return;
        follow_configuration();
        network_.flush();
    }
    void finish() {
        if (!is_open()) return;
        follow_configuration();
        network_.flush();
        if (auto const& bad = pump_.bad()) {
            // Who waits for the start hears it from there.
            if (!calls_.is_starting()) says_.notice("this node stops by itself: " + bad.text);
            return advance(event::must_end);
        }
        admin_.settle();
        if (life_.at() == stage::handing_over && !pump_.raft()->is_handing_over())
            return advance(event::handed_over);
        if (!pump_.raft()) return;
        auto const& budget = waiters_.writes.budget();
        says_.show(*pump_.raft(), {machine_.applied(), budget.count(), budget.bytes(),
                                   waiters_.reads.size(), pump_.measure_lag(machine_.applied())});
        waiting_.look(waits(), pump_.now());
    }
    void settle_snapshots() {
        if (snapshots_.settle()) waiters_.tell_watchers(*pump_.raft());
    }
    /// Tells those who wait for what the status says now.
    void tell_waiters() { status_waiters_.look(board().now()); }

    /// The execution context is gone: destroys all handlers uncalled.
    void drop() {
        network_.reset();
        waiters_.drop();
        machine_.drop();
        calls_.drop();
        admin_.drop();
        snapshots_.drop();
        status_waiters_.drop();
    }

private:
    using record_type = decltype(make_type_record<Policies>(std::declval<node_options<Policies>&>(),
                                                            std::declval<machine_traits const&>()));
    /// What the job of the disk lane is doing.
    enum class disk_use : std::uint8_t { none, log, types };

    bool begin_turn() {
        return is_open() && pump_.works() &&
               machine_.begin(*pump_.raft(), waiters_.reads, waiters_.writes.has_proposals(),
                              network_.cluster(), pump_.now());
    }
    void end_turn() {
        auto const before = machine_.applied();
        waiters_.writes.applied(machine_.results(), pump_.raft()->self(), network_);
        if (auto bad = machine_.end(waiters_.reads)) pump_.fail(std::move(bad));
        pump_.on_applied(machine_.applied());
        waiters_.tell_watchers(*pump_.raft());
        if constexpr (events::heard_by<observer_type, events::applied>)
            if (before != machine_.applied())
                says_.tell(
                    events::applied{machine_.applied(), options_.clock.now() - machine_.began()});
        if (!is_open()) waiters_.reads.fail_all(not_running(pump_.bad()));
    }

    /// The record goes to the disk before the first command does (rule: types-checked-at-open).
    bool must_record_types() {
        if (!pump_.has_new_command() || !is_open() || pump_.bad()) return false;
        if (types_pause_.until != instant::max() && !types_pause_.has_passed(pump_.now()))
            return false;
        auto const* const c = pump_.raft()->configuration();
        return c && types_.extend_to(machine_.traits().usable(c->era.level));
    }
    /// Blocks. An open log is followed by the newest snapshot that it reaches.
    void run_disk() {
        if (disk_use_ == disk_use::types) {
            types_failure_ = guarded("the file policy", [&] { return types_.write(); });
            return;
        }
        disk().run();
        auto* const a = disk().opened();
        if (!a) return;
        a->unusable =
            guarded("the file policy", [&] { return types_.open(a->log.identity.store); });
        if (a->unusable) return;
        a->unusable = snapshots_.restore(a->log);
        if (auto const& base = snapshots_.anew()) disk().begin_anew(*base);
        if (!a->bad && !a->unusable)
            types_failure_ = guarded("the log store", [&] { return scan_log(a->log); });
    }
    /// Blocks. Commands that need not be applied again are read only if there is no record.
    failure scan_log(recovered_log const& log) {
        auto const applied = std::max(log.base.index, snapshots_.restored_index());
        return scan_commands(disk().store(), types_.has_matched() ? applied : log.base.index,
                             log.last, {machine_.traits(), applied}, says_.board().opening());
    }
    void end_disk() {
        if (std::exchange(disk_use_, disk_use::none) == disk_use::types) {
            // The log does not depend on the record. If the disk has failed, its next sync says so.
            if (types_failure_ && types_pause_.length == duration{})
                says_.notice("the command types are not recorded yet: " + types_failure_.text);
            if (types_failure_) types_pause_.begin(pump_.now());
            else types_pause_ = {};
            return;
        }
        bool const was_short = disk().is_short();
        if (disk().put_off(pump_.now())) {
            if (!was_short) tell(disk().shortage() + "; it is tried again until it succeeds");
            return;
        }
        auto a = disk().end(pump_.now());
        if (was_short && !a.bad) tell("the shortage has passed, and the log goes on");
        if constexpr (events::heard_by<observer_type, events::disk_used>)
            says_.tell(events::disk_used{to_string(a.what), options_.clock.now() - a.since});
        if (a.what == disk_call::sync && !a.bad) report_direct_write(disk().store());
        if (a.bound) advance(event::bound);
        switch (a.what) {
            case disk_call::open: return on_opened(std::move(a));
            case disk_call::maintain:
            case disk_call::sync: return on_synced(std::move(a));
            case disk_call::read: return on_read(std::move(a));
            case disk_call::close: return advance(event::closed);
            case disk_call::none: return;
        }
    }
    /// A sync that failed ends the store: what it covered may be lost (rule: failed-sync-is-final).
    void on_synced(disk_answer a) {
        if (a.bad) return pump_.fail(std::move(a.bad));
        if (a.upto) pump_.on_durable(a.upto);
        else if (a.what == disk_call::sync) machine_.count_mark();
    }
    /// Entries that could not be read are not sent with a guessed term before them
    /// (rule: unknown-is-not-term-zero).
    void on_read(disk_answer a) {
        if (pump_.bad()) return;
        if (a.bad) return pump_.fail(std::move(a.bad));
        if (a.read.load) return pump_.on_loaded(*a.read.load, std::move(a.runs));
        if (a.read.watcher != 0)
            return waiters_.on_read(a.read.watcher, std::move(a.runs), *pump_.raft());
        if (auto bad = machine_.on_read(a.read.first, std::move(a.runs)))
            pump_.fail(std::move(bad));
    }
    void report_direct_write(auto const& store) {
        if constexpr (events::heard_by<observer_type, events::direct_write_ended> &&
                      requires { store.last_sync_path(); })
            if (auto const path = store.last_sync_path(); path != log_stores::sync_path::cache)
                says_.tell(events::direct_write_ended{path == log_stores::sync_path::refused});
    }

    bool runs() const { return life_.state() == run_state::running; }
    /// Why the node does nothing for a caller. Precondition: the node does not run.
    error_code why_not() const {
        assert(!runs());
        if (pump_.bad()) return not_running(pump_.bad());
        switch (life_.state()) {
            case run_state::idle:
                return as_error_code(errc::not_running,
                                     "the node was not started: call async_bootstrap, async_join "
                                     "or async_open, and wait for its end");
            case run_state::starting:
                return as_error_code(errc::not_running,
                                     "the node is starting: wait for the end of that call");
            case run_state::waiting:
                return as_error_code(errc::not_running,
                                     "the node is not running: it waits until it is in a cluster");
            default: return make_error_code(errc::not_running);
        }
    }
    /// Shows where this node is now, and the last thing worth telling.
    void tell(std::string text) {
        if (!text.empty()) says_.tell(life_.state(), identity_, std::move(text));
    }

    // ---- what callers ask for

    void on(requests::start<quorum>& r) {
        if (life_.at() != stage::idle) return refuse_start(r.op);
        calls_.begin_start(std::move(r.op));
        // The options stay what they are, so this node can never run. A plan may be mended.
        if (auto bad = validate(options_)) return advance(event::must_end, std::move(bad));
        bootstrap_plan<quorum> plan{std::move(r.members), std::move(r.quorum)};
        if (r.call == start_call::bootstrap)
            if (auto bad = plan.template check<typename Policies::terms>(options_.id))
                return calls_.end_start(bad.code, {start_kind::opened, std::move(bad.text)});
        identity_.begin(r.call, std::move(plan), machine_.traits().commands.level);
        advance(event::start);
        says_.tell(life_.state(), identity_, {});
        if (machine_.hosted().loses_settings())
            says_.tell(events::machine_warning{
                {"the state machine that was passed to this node has no fresh(), so a snapshot is "
                 "loaded into a default-constructed one, and its settings are lost; give it M "
                 "fresh() const, or give the node a factory"},
                options_.id});
    }
    void refuse_start(start_operation& op) const {
        std::string text = "a node is started once, and not after it has stopped";
        auto const why = is_open() ? errc::already_running : errc::not_running;
        auto const ec = as_error_code(why, text);
        complete(op, ec, start_report{start_kind::opened, std::move(text)});
    }
    /// A leader hands over first: otherwise the others would wait for an election.
    void on(requests::stop& r) {
        if (life_.at() == stage::stopped || !calls_.begin_stop(r.op))
            return complete(r.op, not_running(pump_.bad()));
        bool const leads = runs() && pump_.raft()->current_role() == role::leader;
        advance(leads ? event::must_end_as_leader : event::must_end);
    }
    void on(requests::changes& r) {
        if (!runs()) return complete(r.op, why_not(), applied_entries{});
        waiters_.watch(std::move(r), *pump_.raft());
    }
    void on(requests::wait& r) { status_waiters_.add(std::move(r)); }
    void on(requests::cancel& r) {
        admin_.cancel(r.what);
        snapshots_.cancel(r.what.id);
        status_waiters_.cancel(r.what.id);
        waiters_.watchers.cancel(r.what.id);
    }
    void on(requests::abandon&) {
        calls_.abandon();
        advance(event::must_end);
    }

    // ---- what the transport has said

    void on(mail::delivered& d) {
        auto const& m = d.parcel.message;
        if (!d.sender) return;
        // Only who has named this cluster is heard in it (rule: bound-by-name; Z76).
        bool const takes_part = stage::running <= life_.at() && d.sender == identity_.cluster();
        if (!takes_part && life_.at() != stage::unnamed) return;
        if (m.to != identity_.self()) {
            tell(identity_.misdirected(m));
        } else if (takes_part) {
            route(std::move(d.parcel));
        } else {
            // Such a message binds a joiner; a handshake alone binds nothing (rule: bound-by-name).
            // It is heard when that is durable. Others are dropped until then, and come again.
            identity_.join(d.sender);
            network_.keep(std::move(d.parcel));
            advance(event::named);
        }
    }
    void route(parcel&& p) {
        if (!pump_.works()) return;
        if (p.message.is_about_forwarding()) waiters_.on_parcel(std::move(p), *pump_.raft());
        else if (p.message.is_about_chunk()) snapshots_.on_parcel(std::move(p));
        else pump_.on_parcel(p);
    }
    void on(mail::met& m) {
        // Any caller may claim to be any node. So a first member is who answers where the list has
        // it, and a caller without a cluster is not even dialled (rule: strangers-cost-little).
        if (m.peer.answered_at.empty() && !m.peer.cluster) return;
        says_.tell(events::peer_met{m.peer});
        tell(network_.meet(m.peer));
        if (life_.at() == stage::meeting) meet(&m.peer);
    }
    void on(mail::lost& l) {
        says_.tell(events::peer_lost{l.id});
        if (pump_.works()) {
            if (pump_.raft()->leader().id == l.id) waiters_.writes.lose_leader();
            pump_.on_lost(l.id);
        }
        network_.on_lost(l.id, l.dialled);
        if (l.dialled && life_.at() == stage::meeting) identity_.bootstrapping().lose(l.id);
    }
    void on(mail::refused& r) {
        says_.tell(events::peer_refused{r.id, r.why});
        tell(network_.news_of(r.id, r.why, pump_.now()));
    }
    void on(mail::answered& a) { admin_.on_answer(a.id, a.peer, a.why); }
    void on(mail::aged& a) {
        says_.show_certificate(a.certificate);
        if (!pump_.raft()) return;
        pump_.step([&](auto& raft, auto&) {
            raft.decline_office(a.certificate.is_expired);  // (Z111)
        });
    }

    // ---- the lifecycle, and what it says must be done

    void advance(event e, failure bad = {}) {
        if (bad) pump_.fail(std::move(bad));
        auto const before = life_.state();
        auto const actions = life_.on(e);
        if (life_.state() != before)
            says_.tell(events::state_changed{life_.state(), pump_.bad(), options_.id});
        for (action const a : actions) obey(a);
    }
    void obey(action a) {
        switch (a) {
            case action::nothing: return;
            case action::open_store:
                return disk().want_open(identity_.request(options_, says_.board().opening()));
            case action::bind_store: return disk().bind_cluster(identity_.cluster());
            case action::listen: return listen();
            case action::introduce: return introduce();
            case action::write_configuration:
                pump_.step([&](auto& raft, auto& effects) {
                    auto const now = pump_.now();
                    raft.bootstrap(*identity_.first_configuration(now), now, effects);
                });
                return tell("bootstrapped cluster " + to_text(identity_.cluster()) +
                            identity_.without_vote());
            case action::take_part:
                network_.bind_cluster(identity_.cluster());
                tell("bound to cluster " + to_text(identity_.cluster()));
                return route(network_.take_kept());
            case action::hand_over:
                return pump_.step([&](auto& raft, auto& effects) {
                    static_cast<void>(raft.transfer({}, pump_.now(), effects));
                });
            case action::end_operations: return end_operations();
            case action::close_store: return disk().want_close();
            case action::report_end:
                network_.reset();
                says_.board().end(pump_.bad());
                return calls_.end_all(pump_.bad());
        }
    }

    void on_opened(disk_answer a) {
        if (!is_open()) return advance(a.bad ? event::not_opened : event::opened_in_vain);
        if (a.bad) return advance(event::not_opened, std::move(a.bad));
        auto const opened = identity_.read(a.log);
        auto from = identity_.restore(a.log, a.unusable);
        if (!a.unusable) a.unusable = std::exchange(types_failure_, {});
        if (a.unusable) return advance(event::opened_in_vain, std::move(a.unusable));
        std::tie(from.snapshot, from.held) = snapshots_.begin(a.log);
        log_past past{.era = {}, .payload_bytes = snapshots_.payload_bytes()};
        for (auto const& c : from.configurations)
            if (c.at.index <= from.applied()) past.era = c.value.era;
        machine_.start_at(from.applied(), past);
        pump_.start(std::move(from), options_.entropy());
        advance(opened);
    }
    void listen() {
        auto const& raft = *pump_.raft();
        auto bad =
            network_.listen(link_.strand(), options_.transport,
                            identity_.introduce(raft, machine_.traits()), options_.addresses);
        if (!bad) bad = identity_.listens_at(network_.local_address());
        if (bad) return pump_.fail(std::move(bad));
        auto report = identity_.take_report();
        if (life_.at() == stage::unnamed) report.text += "; it listens at " + identity_.address();
        tell(report.text);
        calls_.end_start(errc::ok, std::move(report));
        if (life_.at() == stage::meeting) look_for_members();
    }
    void introduce() { network_.introduce(identity_.introduce(*pump_.raft(), machine_.traits())); }
    /// Before anything is sent by it: a member that has moved must not be asked at its old address.
    void follow_configuration() {
        if (!network_.is_open() || !pump_.raft() || !pump_.take_configuration_changed()) return;
        auto const& raft = *pump_.raft();
        auto const* c = raft.configuration();
        if (!c) return;
        network_.follow(*c, raft.configuration_id());
        introduce();
        says_.show(*c, raft.configuration_id());
        tell(identity_.misplaced(*c));
    }
    /// While this node bootstraps (rule: one-first-configuration).
    void look_for_members() {
        auto& attempt = identity_.bootstrapping();
        attempt.listen(pump_.now(), 3 * redial_pause_max(options_.transport), options_.nobody_else);
        for (auto const& m : attempt.plan().members)
            if (m.id != identity_.self().id) network_.dial(m.id, m.address);
        meet();
    }
    /// A first member was met, or time has passed.
    void meet(peer_identity const* peer = nullptr) {
        auto [next, why] = identity_.meet(peer, pump_.now());
        if (why) return pump_.fail(std::move(why));
        tell(std::move(why.text));
        if (next) advance(*next);
    }
    /// Whether this node stands still until other nodes do something.
    bool waits() const {
        if (life_.at() != stage::running) return life_.state() == run_state::waiting;
        auto const& raft = *pump_.raft();
        return raft.leader() ? raft.waits_for_lease() : !raft.is_removed();
    }
    void tell_waiting() {
        auto text = waiting_.take(whom_it_waits_for(), pump_.now());
        if (text.empty()) return;
        says_.tell(events::waiting{options_.id, text});
        says_.notice(std::move(text));
    }
    std::string whom_it_waits_for() const {
        if (life_.at() == stage::unnamed)
            return codecs::concat({"waits at ", identity_.address(),
                                   " until a cluster names it: let one node bootstrap with this "
                                   "address in its list, or a leader make this node a member"});
        if (pump_.raft() && pump_.raft()->leader())
            return "leads, and commits nothing yet: the leader before it may still read by its "
                   "lease";
        bool const begins = life_.at() != stage::running;
        auto missing = identity_.bootstrapping().missing(options_.id);
        if (!begins) missing = network_.silent_members(*pump_.raft());
        if (missing.empty()) return "waits for the other members, which all answer";
        return codecs::concat({begins ? "begins its cluster" : "knows no leader, and goes on",
                               " when others answer: ", missing.text(),
                               begins ? "; start each of them with async_join" : ""});
    }
    void end_operations() {
        says_.board().leave();
        waiters_.end_all(not_running(pump_.bad()), pump_.raft());
        admin_.end();
        snapshots_.end();
        network_.flush();  // the last answers
        network_.close();
    }

    node_options<Policies>& options_;
    link_type& link_;
    network_type network_;
    store_lane<typename Policies::log_store> disk_;
    machine_lane<Policies> machine_;
    waiters<Policies, network_type> waiters_;
    pump_type pump_;
    lifecycle life_;
    identity<rules_of<Policies>> identity_;
    admin_calls<Policies, pump_type, network_type> admin_;
    call_waiters calls_;
    announcer<observer_type> says_;
    snapshots_type snapshots_;
    record_type types_;
    failure types_failure_;  ///< from the disk's job: of the scan at the start, or of the record
    shortage_pause types_pause_;  ///< before the record is written again after a failure
    disk_use disk_use_ = disk_use::none;
    status_waiters status_waiters_;
    waiting_news waiting_;
};

}  // namespace quorate::inline v1::driver

#include <quorate/macros/pop.hpp>

#endif
