// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_START_CONDUCTOR_HPP
#define QUORATE_DRIVER_DETAIL_START_CONDUCTOR_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <memory>
#include <optional>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/announcer.hpp>
#include <quorate/driver/detail/autopilot/pilot_hooks.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/context_link.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/hosted/hosting_traits.hpp>
#include <quorate/driver/detail/machine/machine_lane.hpp>
#include <quorate/driver/detail/members/pending_text.hpp>
#include <quorate/driver/detail/members/program_level.hpp>
#include <quorate/driver/detail/members/rule_keeper.hpp>
#include <quorate/driver/detail/own_store/first_snapshot.hpp>
#include <quorate/driver/detail/peers/driver_messages.hpp>
#include <quorate/driver/detail/peers/network.hpp>
#include <quorate/driver/detail/pump.hpp>
#include <quorate/driver/detail/recovery/index_skip.hpp>
#include <quorate/driver/detail/rules_of.hpp>
#include <quorate/driver/detail/snapshots/durability.hpp>
#include <quorate/driver/detail/snapshots/snapshots.hpp>
#include <quorate/driver/detail/start/bootstrapping.hpp>
#include <quorate/driver/detail/start/command_scan.hpp>
#include <quorate/driver/detail/start/identity.hpp>
#include <quorate/driver/detail/start/initial_state.hpp>
#include <quorate/driver/detail/start/initial_survey.hpp>
#include <quorate/driver/detail/start/lifecycle.hpp>
#include <quorate/driver/detail/start/own_entry.hpp>
#include <quorate/driver/detail/start/stored_rules.hpp>
#include <quorate/driver/detail/start/type_record.hpp>
#include <quorate/driver/detail/start/waiting_news.hpp>
#include <quorate/driver/detail/waiters/admin_calls.hpp>
#include <quorate/driver/detail/waiters/call_waiters.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/driver/detail/waiters/waiters.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/node/detail/program_version.hpp>
#include <quorate/node/options.hpp>
#include <quorate/node/status.hpp>
#include <quorate/observer.hpp>
#include <string>
#include <tuple>
#include <utility>

namespace quorate::inline v1::driver {

template <class Policies>
using network_of = network<typename Policies::transport,
                           typename context_link<typename Policies::executor>::strand_type>;

/// Starts a node, lets it bootstrap or join its cluster, and stops it: it gives each event to the
/// lifecycle's table and carries out the actions that it names. It knows who this node is, and so
/// tells the network whom to dial. Used on the node's strand, but for `check_store`.
template <class Policies>
class conductor {
public:
    using quorum = quorum_of<Policies>;
    using network_type = network_of<Policies>;
    using pump_type = pump<Policies, network_type>;

    /// The parts that it starts and stops.
    struct parts {
        network_type& network;
        store_lane<typename Policies::log_store>& disk;
        announcer<typename Policies::observer>& says;
        machine_lane<Policies>& machine;
        pump_type& pump;
        driver::waiters<Policies, network_type>& waiters;
        admin_calls<Policies, pump_type, network_type>& admin;
        driver::snapshots<Policies, network_type>& snapshots;
    };

    conductor(node_options<Policies>& options, context_link<typename Policies::executor>& link,
              parts all)
        : options_{options},
          link_{link},
          network_{all.network},
          disk_{all.disk},
          says_{all.says},
          machine_{all.machine},
          pump_{all.pump},
          waiters_{all.waiters},
          admin_{all.admin},
          snapshots_{all.snapshots} {
        says_.board().set(&node_status::witness, options.witness);
        if (!options.client_address.empty())
            announce(&announced_addresses::client, options.client_address);
    }

    /// Whether the node was started, and its operations have not ended yet.
    bool is_open() const { return stage::idle < life_.at() && life_.at() < stage::closing; }
    /// Its operations have ended, and its store is still to be closed.
    bool is_closing() const { return life_.at() == stage::closing; }
    /// Nobody can ask this node for anything any more, and it has nothing left to do.
    bool is_over() const { return life_.at() == stage::stopped && calls_.is_abandoned(); }
    bool runs() const { return life_.state() == run_state::running; }
    /// It was restored, and asks the listed servers before its core starts.
    bool is_asking() const { return has_list() && life_.at() == stage::asking; }
    /// Why the node does nothing for a caller. Precondition: the node does not run.
    error_code why_not() const {
        assert(!runs());
        if (pump_.bad()) return not_running(pump_.bad());
        switch (life_.state()) {
            case run_state::idle:
                return as_error_code(errc::not_running,
                                     "the node was not started: call async_start, and wait for it "
                                     "to complete");
            case run_state::starting:
                return as_error_code(errc::not_running,
                                     "the node is starting; try again in a moment");
            case run_state::waiting:
                return as_error_code(errc::not_running,
                                     "the node is not in a cluster yet; use another node");
            default: return make_error_code(errc::not_running);
        }
    }
    /// Shows where this node is now, and the last thing worth telling.
    void tell(std::string text, events::severity level = events::severity::warning) {
        if (!text.empty()) says_.tell(life_.state(), identity_, std::move(text), level);
    }
    /// The same for a normal step of the start.
    void inform(std::string text) { tell(std::move(text), events::severity::info); }

    // ---- what callers ask for

    [[gnu::cold]] void on(requests::start<quorum>& r) {
        if (life_.at() != stage::idle) return refuse_start(r.op);
        calls_.begin_start(std::move(r.op));
        // The options stay what they are, so this node can never run. A plan may be mended.
        if (auto bad = validate(options_)) return advance(event::must_end, std::move(bad));
        if (options_.snapshots_on_demand && !options_.witness && !machine_.hosted().syncs())
            r.refusal = {errc::option_invalid,
                         "snapshots_on_demand: needs a durable state machine with sync_commits"};
        if (!r.refusal) r.refusal = snapshots_.check_durability();
        if (!r.refusal) r.refusal = driver::check_record_directory(options_);
        if (!r.refusal) r.refusal = machine_.hosted().check_initializers();
        // Before the start, only its own options can block an autopilot.
        if (auto const& pilot = says_.board().now().autopilot;
            !r.refusal && r.call == start_call::any && pilot &&
            pilot->state == autopilot_state::blocked)
            r.refusal = {errc::option_invalid, pilot->text};
        if (r.refusal) return advance(event::must_end, std::move(r.refusal));
        bootstrap_plan<quorum> plan{std::move(r.members), std::move(r.quorum)};
        bool const is_any = r.call == start_call::any;
        if (is_any)
            r.call =
                identity_.announced().autopilot ? start_call::automatic : start_call::bootstrap;
        plan.is_automatic = r.call == start_call::automatic;
        plan.waits_for_cluster = is_any;
        plan.importer = options_.import_from;
        plan.if_restored = r.terms.if_restored;
        if (r.terms.follows_rule) plan.rule = options_.rule;
        if (r.call == start_call::bootstrap || plan.is_automatic)
            if (auto bad =
                    plan.template check<typename Policies::terms>(options_.id, options_.witness))
                return calls_.end_start(bad.code, {start_kind::opened, std::move(bad.text)});
        if (auto const* const own = is_any ? plan.find(options_.id) : nullptr) {
            if (auto bad = driver::take_own_zone(*own, identity_.announced().zone))
                return calls_.end_start(bad.code, {start_kind::opened, std::move(bad.text)});
            driver::take_own_address(*own, options_.transport);
        }
        if (is_any && r.call == start_call::bootstrap && !plan.has_vote(options_.id))
            r.call = start_call::join;
        if (plan.is_automatic || r.terms.is_repeated) admin_.keep_list({plan.members});
        else if (!is_hosted<Policies> && options_.nobody_else && plan.members.size() == 1)
            admin_.keep_list({plan.members, true});
        // A witness cannot lead the first term (rule: witness-never-leads).
        if (options_.witness && r.call == start_call::bootstrap) r.call = start_call::join;
        if (plan.importer && plan.importer != options_.id && r.call == start_call::bootstrap)
            r.call = start_call::join;
        if (plan.is_automatic) {
            assert(pilot_);  // its first tick has come before
            pilot_->take_list(*pilot_, plan);
            has_list_ = true;
        }
        identity_.begin(r.call, std::move(plan), program_level<quorum>(machine_.traits()));
        show_program();
        if (!is_hosted<Policies>) says_.board().show_cluster_name(options_.cluster_name);
        advance(event::start);
        says_.tell(life_.state(), identity_, {});
        warn_of_missing_protections();
    }
    /// A leader hands over first: otherwise the others would wait for an election.
    void on(requests::stop& r) {
        if (life_.at() == stage::stopped || !calls_.begin_stop(r.op))
            return complete(r.op, not_running(pump_.bad()));
        bool const leads = runs() && pump_.raft()->current_role() == role::leader;
        advance(leads ? event::must_end_as_leader : event::must_end);
    }
    void on(requests::announce& r) {
        announce(r.which, std::move(r.address));
        publish_announcement();
    }
    void on(requests::tick& r) { r.deliver(this, r); }
    void on(requests::abandon&) {
        calls_.abandon();
        advance(event::must_end);
    }

    // ---- what the transport has said

    /// Whether this node takes part in the sender's cluster, and the message is for it.
    /// The first message for a node that waits to be named makes it join, and is kept.
    bool admits(mail::delivered& d) {
        auto const& m = d.parcel.message;
        if (!d.sender) return false;
        // Only who has named this cluster is heard in it (rule: bound-by-name; Z76).
        bool const takes_part = stage::running <= life_.at() && d.sender == identity_.cluster();
        if (!takes_part && life_.at() != stage::unnamed && !is_asking()) return false;
        // (rule: servers-join-their-own-list)
        if (!takes_part && has_list() && !pilot_->seeks(*pilot_, d.sender)) return false;
        if (m.to != identity_.self()) return tell(identity_.misdirected(m)), false;
        if (takes_part) return !initial_ || accepts(d.parcel);
        if (is_asking()) {
            identity_.join(d.sender);
            advance(event::named);
            return false;
        }
        if (!may_join(d.sender) || !accepts(d.parcel)) return false;
        // Such a message binds a joiner; a handshake alone binds nothing (rule: bound-by-name).
        // It is heard when that is durable. Others are dropped until then, and come again.
        identity_.join(d.sender);
        network_.keep(std::move(d.parcel));
        advance(event::named);
        return false;
    }
    void on(mail::met& m) {
        // Any caller may claim to be any node. So a first member is who answers where the list has
        // it, and a caller without a cluster is not even dialled (rule: strangers-cost-little).
        if (m.only_asked && pilot_) pilot_->on_question(*pilot_, m.peer);
        if (m.only_asked || (m.peer.answered_at.empty() && !m.peer.cluster)) return;
        bool counts = true;
        if (pilot_) counts = pilot_->on_connected(*pilot_, m.peer);
        else on_connected(m.peer);
        if (counts && life_.at() == stage::meeting) meet(&m.peer);
    }
    void on(mail::answered& a) {
        if (pilot_) pilot_->on_answer(*pilot_, a);
        if (life_.at() == stage::meeting && identity_.bootstrapping().end_question(a.id))
            meet(a.why ? nullptr : &a.peer);
    }
    void on(mail::down& d) {
        if (pilot_) pilot_->on_down(*pilot_, d.id);
    }
    void on(mail::lost& l) {
        if (has_list() && l.dialled) pilot_->on_lost(*pilot_, l.id);
        network_.on_lost(l.id, l.dialled);
        if (l.dialled && life_.at() == stage::meeting) identity_.bootstrapping().lose(l.id);
    }
    void on(mail::refused& r) {
        auto news = network_.news_of(r.id, r.why, pump_.now());
        says_.tell(events::peer_refused{r.id, r.why, !news.empty()});
        tell(std::move(news));
    }

    // ---- what the disk has done

    /// Blocks, where the log is about to be opened. A host chooses the stores of its replicas.
    [[gnu::cold]] void prepare(open_request& request) {
        if (auto* const history = snapshots_.history()) history->begin_start(request.fresh);
        if (has_list() && pilot_->close_to_reopen(*pilot_)) return;
        bool const may_create = request.mode != open_mode::must_exist;
        if (!is_hosted<Policies> && (identity_.may_bootstrap() || (may_create && !imports())) &&
            !options_.witness)
            request.fresh =
                tagged_store(request.fresh, machine_.hosted(), imports(), initial_.get_or_make());
    }
    /// Blocks, where the log was opened. Compares the types with their record, loads the newest
    /// snapshot that the log reaches, and checks that this program can decode the log's commands.
    /// If `listen_before_load` then returns true, it must be called once more.
    [[gnu::cold]] void check_store(disk_answer& a, type_record_of<Policies>& types) {
        cluster_id given_up;
        bool const has_listened = std::exchange(awaits_port_, false);
        bool const may_load = has_listened ? !a.unusable : check_log(a, types, given_up);
        // A start that fails for its port or its options must leave the program's store alone.
        awaits_port_ = !is_hosted<Policies> && may_load && !has_port_ && !given_up &&
                       machine_.traits().loads_in_place && a.log.last && a.log.identity.cluster;
        if (awaits_port_) return;
        if (may_load) load_state(a, types, given_up);
        auto* const history = snapshots_.history();
        if (!history || a.bad) return;
        bool const runs = may_load && !a.unusable && !scan_failure_;
        history->end_start(a.log, runs, initial_ && initial_->is_empty);
    }
    /// Follows `check_store` on the strand, where the quorum type may be called. True if
    /// `check_store` has yet to load the machine (rule: listening-precedes-loading).
    [[gnu::cold]] bool listen_before_load(disk_answer& a, type_record_of<Policies>& types) {
        if (!a.bad && !a.unusable)
            a.unusable = check_stored_rules<rules_of<Policies>>(a.log, types);
        if (is_hosted<Policies> || !awaits_port_) return false;
        if (a.unusable) return true;
        a.unusable = is_open() ? identity_.check_configurations(a.log)
                               : failure{errc::cancelled, "the node was stopped"};
        if (a.unusable) return true;
        if (has_list()) pilot_->asks_first(*pilot_, a.log);  // it only reads the origin here
        identity_.read(a.log);
        a.unusable = open_port();
        return true;
    }
    [[gnu::cold]] void on_opened(disk_answer a) {
        if (!is_open()) return advance(a.bad ? event::not_opened : event::opened_in_vain);
        if (a.bad) return advance(event::not_opened, std::move(a.bad));
        if (has_list() && pilot_->asks_first(*pilot_, a.log)) return;
        auto const opened = identity_.read(a.log);
        bool const awaits_skip = is_freshly_recovered(a.log);
        auto from = identity_.restore(a.log, a.unusable);
        from.awaits_skip = awaits_skip;
        if (auto const bad = std::move(scan_failure_); bad && !a.unusable) a.unusable = *bad;
        if (initial_ && !a.unusable) a.unusable = check_initial_state(opened, a.log);
        if (a.unusable) return advance(event::opened_in_vain, std::move(a.unusable));
        std::tie(from.snapshot, from.held) = snapshots_.begin(a.log);
        log_past past{.era = {}, .payload_bytes = snapshots_.payload_bytes()};
        for (auto const& c : from.configurations)
            if (c.at.index <= from.applied()) past.era = c.value.era;
        if (has_list())
            for (auto const& c : from.configurations)
                pilot_->follow(*pilot_, c.value, &from.configurations.front().value, from.self);
        machine_.start_at(from.applied(), past);
        machine_.time().start(options_.core, from.last, pump_.now());
        pump_.start(std::move(from), options_.entropy());
        snapshots_.report_loaded_state();
        snapshots_.resume_installation();
        if (snapshots_.history() && snapshots_.history()->needs_sync()) machine_.sync_next_commit();
        if (!is_hosted<Policies> && snapshots_.has_lost_count())
            warn(
                "this node's state is not compared with the others' after a restart; give the "
                "state machine payload_bytes (doc/existing_programs.md)");
        advance(opened);
    }
    /// The store's binding to its cluster is durable.
    void on_bound() {
        bool const is_importer =
            !is_hosted<Policies> && life_.at() == stage::bootstrapping && imports();
        advance(is_importer ? event::bound_to_import : event::bound);
    }
    /// A job of the lane `save` has ended.
    void on_save_job() {
        if constexpr (!is_hosted<Policies>)
            if (life_.at() == stage::importing && importer().end_job()) advance(event::imported);
    }
    void on_closed() { advance(event::closed); }

    /// True if the disk must run `save_origin`; `end_saving_origin` follows. A restored server that
    /// joins needs its old record until it has the leader's snapshot.
    bool begin_saving_origin() {
        return has_list() && runs() && pump_.works() && pump_.raft()->configuration() &&
               disk_.call() == disk_call::none && pilot_->begin_saving(*pilot_);
    }
    /// Blocks.
    void save_origin(type_record_of<Policies>& types) { pilot_->save(*pilot_, types); }
    void end_saving_origin() { pilot_->end_saving(*pilot_); }

    /// True if the disk must run `record_run`; `end_recording_run` follows.
    bool begin_recording_run() {
        auto* const history = snapshots_.history();
        if (!history || disk_.call() == disk_call::open) return false;
        if (is_closing()) {
            auto const at = machine_.applied();
            auto const term = pump_.raft() && at ? pump_.raft()->term_at(at) : std::nullopt;
            history->on_stop(term && machine_.is_free() ? log_id{*term, at} : log_id{},
                             machine_.past().payload_bytes);
        }
        return history->begin_job();
    }
    /// Blocks.
    void record_run() {
        if (auto* const history = snapshots_.history()) history->run_job(machine_.hosted());
    }
    void end_recording_run() {
        if (auto* const history = snapshots_.history())
            if (auto text = history->end_job(); !text.empty()) says_.warn(std::move(text));
    }

    // ---- in each batch

    /// Before anything is sent by it: a member that has moved must not be asked at its old address.
    void follow_configuration() {
        if (!network_.is_open() || !pump_.raft()) return;
        auto const& raft = *pump_.raft();
        if (network_.addresses().needs_configuration() && raft.configuration())
            network_.addresses().follow(*raft.configuration());
        auto const* c = pump_.take_configuration_changed() ? raft.configuration() : nullptr;
        if (!c) return;
        network_.follow(*c, raft.configuration_id());
        if (has_list()) {
            auto const* const before = raft.state().log.configuration_before();
            pilot_->follow(*pilot_, *c, before ? &before->value : nullptr, raft.self());
        }
        introduce();
        says_.show(*c, raft.configuration_id());
        if (driver::is_pending(c) || says_.board().now().pending) show_pending(*c);
        tell(identity_.misplaced(*c));
    }
    /// Stops a voter whose zone breaks the rule. It judges once, so that an operator can change the
    /// stored zone first. Its log may lack that change, so it stops only if `has_caught_up()`.
    template <class Condition>
    void check_zone(Condition has_caught_up) {
        if (zone_ == zone_verdict::accepted || !runs() || !pump_.works()) return;
        auto const& raft = *pump_.raft();
        auto const& status = says_.board().now();
        if (!status.leader || status.behind || !raft.configuration() ||
            !raft.is_configuration_committed() || raft.configuration()->target)
            return;
        bool const is_final = zone_ == zone_verdict::doubted;
        if (is_final && !has_caught_up()) return;
        auto const& e = raft.configuration()->current;
        failure bad;
        if (e.is_voter(raft.self()))
            bad = driver::check_own_zone(options_.rule, e, options_.id, identity_.announced().zone);
        zone_ = bad ? zone_verdict::doubted : zone_verdict::accepted;
        if (is_final) passes(std::move(bad));
    }
    /// Lets handshakes name the leader, for servers that ask to be admitted.
    void announce_leader() {
        if (pilot_ && network_.is_open()) pilot_->announce_leader(*pilot_);
    }
    /// Stops the node for the failure that the pump keeps.
    void stop_for_failure() {
        // Who waits for the start hears it from there.
        if (!calls_.is_starting()) says_.report_failure("stopped by an error: " + pump_.bad().text);
        advance(event::must_end);
    }
    /// Stops a leader that has handed over. True if it did.
    bool stop_if_handed_over() {
        if (life_.at() != stage::handing_over || awaits_successor() || awaits_final_stamp())
            return false;
        advance(event::handed_over);
        return true;
    }
    /// Notes whether this node waits for others, so that it says so in time.
    void note_waiting() { waiting_.look(waits(), pump_.now()); }
    /// When `on_timer` is due, once the store is open.
    instant deadline() const {
        // A node that can pause has no periodic timer for its notices.
        auto at = can_rest<Policies> ? waiting_.first_deadline() : waiting_.deadline();
        if (pilot_ && pilot_->op) at = std::min(at, pilot_->due);
        if (life_.at() != stage::meeting) return at;
        return std::min(at, identity_.bootstrapping().deadline(pump_.now()));
    }
    void on_timer() {
        if (waiting_.is_due(pump_.now())) tell_waiting();
        if (life_.at() == stage::meeting) meet();
        if (pilot_ && pilot_->op && pilot_->due <= pump_.now()) pilot_->tick(*pilot_);
    }

    void release_memory() {
        if (runs()) identity_.end_start();
        if (pump_.raft()->last_index()) initial_.reset();
    }
    /// The execution context is gone: destroys all handlers uncalled.
    void drop() {
        calls_.drop();
        if (pilot_) pilot_->op = {};
    }

private:
    friend pilot_support<Policies>;

    void end_tick(error_code const& why) {
        if (pilot_ && pilot_->op) complete_with_error(pilot_->op, why);
    }
    void on_connected(peer_identity const& peer) {
        says_.tell(events::peer_met{peer});
        tell(network_.meet(peer));
        pump_.on_met(peer);
        if (pump_.raft()) machine_.time().on_peer();
    }
    [[gnu::cold]] void show_pending(membership::configuration<quorum> const& c) {
        // A newcomer receives configurations from before its admission, which may be long past.
        if (driver::is_pending(&c) && !c.is_member(pump_.raft()->self()))
            return says_.show_pending("this node is catching up with its cluster", false);
        pending_context context{is_hosted<Policies>, has_list(), admin_.list(), options_.id};
        if (options_.rule) context.own_zone = identity_.announced().zone;
        says_.show_pending(
            driver::is_pending(&c) ? driver::pending_text(options_.rule, c, context) : "",
            !context.is_group);
    }
    void show_program() {
        auto const zones = identity_.wants_zones() ? levels::with_zones : 0U;
        says_.board().show_program(identity_.program_version(),
                                   program_level<quorum>(machine_.traits()) | zones);
    }
    void publish_announcement() {
        show_program();
        if (is_open() && network_.is_open()) introduce();
    }

    /// A successor that has hung up is not awaited.
    bool awaits_successor() const {
        auto const& raft = *pump_.raft();
        return raft.is_handing_over() && network_.reaches(raft.state().transfer->target);
    }
    /// Closing the log would drop a stamp that is only staged. A shortage may last, so it ends the
    /// wait.
    bool awaits_final_stamp() const {
        auto const& s = pump_.raft()->state();
        return s.stored.last < machine_.time().final_stamp() && s.disk && !disk_.is_short();
    }
    void refuse_start(start_operation& op) const {
        std::string text = "a node can be started only once; create a new one to restart";
        auto const why = is_open() ? errc::already_running : errc::not_running;
        auto const ec = as_error_code(why, text);
        complete(op, ec, start_report{start_kind::opened, std::move(text)});
    }

    [[gnu::cold]] void warn_of_missing_protections() {
        if (machine_.traits().resumes && !snapshots_.history())
            warn(
                "resumes_after_stop has no effect, because this node has no directory in which to "
                "record a stop; give the options of a store a `directory` and a file policy "
                "`files`");
        if (!is_hosted<Policies> && machine_.traits().should_load_in_place)
            warn(
                "the state machine has no fields, and a restart applies its commands again; if "
                "that is harmless, declare static constexpr bool loads_in_place = false; if they "
                "change data that outlives the process, see doc/existing_programs.md");
    }
    [[gnu::cold]] void warn(char const* text) {
        if (text) says_.tell(events::machine_warning{{text}, options_.id});
    }
    /// Returns false and stops the node if this is a failure.
    bool passes(failure bad) {
        if (!bad) return true;
        pump_.fail(std::move(bad));
        return false;
    }

    bool has_list() const { return !is_hosted<Policies> && has_list_; }
    [[gnu::cold]] void bind_network() {
        network_.bind_cluster(identity_.cluster());
        if (has_list()) pilot_->on_bound(*pilot_);
    }

    // ---- the two halves of `check_store`

    /// False if no state is to be loaded.
    [[gnu::cold]] bool check_log(disk_answer& a, type_record_of<Policies>& types,
                                 cluster_id& given_up) {
        a.unusable = identity_.check_role(a.log.identity, options_.witness);
        if constexpr (needs_record_directory<Policies>)
            if (!a.unusable)
                a.unusable = guarded("the file policy", [&] { return types.make_directory(); });
        if (a.unusable) return false;
        if (has_list() && !pilot_->read_origin(*pilot_, a, types, given_up)) return false;
        a.unusable = guarded("the file policy", [&] {
            auto bad = types.open(a.log.identity.store);
            return bad ? bad : read_rules<rules_of<Policies>>(types, a.log.identity.store);
        });
        return !a.unusable;
    }
    [[gnu::cold]] void load_state(disk_answer& a, type_record_of<Policies>& types,
                                  cluster_id given_up) {
        a.unusable = snapshots_.restore(a.log, given_up);
        if (auto const& base = snapshots_.anew()) disk_.begin_anew(*base);
        if (a.bad || a.unusable) return;
        // A host has tagged the stores of the replicas whose initial states it can compare.
        bool const is_examined =
            !is_hosted<Policies> || machine_.traits().should_load_in_place ||
            state_tag::of_store(a.log.identity.store, machine_.traits().own_version);
        if (is_examined && !snapshots_.restored_index() && !a.log.base.index)
            a.unusable = examine_initial_state(
                machine_.hosted(), a.log,
                {imports(), options_.replace_data || given_up, is_hosted<Policies>},
                initial_.get_or_make());
        else initial_.reset();
        // Commands that need not be applied again are checked only if there is no record.
        auto const applied = std::max(a.log.base.index, snapshots_.restored_index());
        auto bad = guarded("the log store", [&] {
            return scan_commands(disk_.store(), types.has_matched() ? applied : a.log.base.index,
                                 a.log.last, {machine_.traits(), applied}, preview_,
                                 says_.board().opening());
        });
        if (bad) scan_failure_.get_or_make(std::move(bad));
    }

    // ---- data that the machine has before the log (rule: initial-states-agree)

    /// A store that outlives its process needs a snapshot to start from, even if it is empty.
    bool imports() const { return options_.import_from || machine_.traits().loads_in_place; }
    [[gnu::cold]] failure check_initial_state(event opened, recovered_log const& log) {
        bool const founds = opened == event::opened_to_bootstrap;
        machine_.await_state(initial_->has_data || (founds && imports()));
        if (founds) return {};
        if (log.configurations.empty()) return initial_->check_joining(identity_.cluster());
        auto const cluster = origin_in(log.configurations.front().payload.view()).cluster;
        auto bad = initial_->check_restart(cluster, log.identity.store);
        if (!bad) warn(initial_->warning(cluster, false));
        return bad;
    }
    struct log_origin {
        cluster_id cluster;  ///< see `initial_state::tagged_cluster`
        bool is_first_member = false;
    };
    /// The first entry names the founder's cluster, also after a recovery.
    [[gnu::cold]] log_origin origin_in(bytes_view first_entry) const {
        auto const cluster = membership::era_of(first_entry).cluster;
        auto const c = membership::decode_configuration<quorum>(first_entry, Policies::terms::name);
        if (!c) return {cluster, true};  // the node stops at this entry
        return {initial_->tagged_cluster(cluster, c->current.members),
                c->is_member(identity_.self())};
    }
    [[gnu::cold]] bool may_join(cluster_id cluster) {
        if (!initial_) return true;
        if (!passes(initial_->check_joining(cluster))) return false;
        machine_.await_state(initial_->has_data);
        return true;
    }
    /// False if the parcel brings the first entry, and the machine must not get it.
    [[gnu::cold]] bool accepts(parcel const& p) {
        if (pump_.raft()->last_index()) initial_.reset();
        if (initial_ && is_driver_message(p.message, driver_message::snapshot_promise))
            initial_->unanswered_since = instant::max();
        if (!initial_ || p.entries.empty()) return true;
        std::optional<log_origin> origin;
        for_each_entry(p.entries.front(), [&](entry_view const& e) {
            if (e.header.index == log_index{1}) origin = origin_in(e.payload);
        });
        if (!origin) return true;
        if (!passes(initial_->check_replay(origin->cluster))) return false;
        // A node that is not bound yet keeps the parcel, and `take_part` asks again.
        if (life_.at() < stage::running) return true;
        if (asks_for_snapshot(*origin, p.message.from)) return false;
        warn(initial_->warning(origin->cluster, true));
        return true;
    }
    [[gnu::cold]] bool asks_for_snapshot(log_origin const& origin, member_id leader) {
        auto const need = initial_->need_for_snapshot(origin.cluster, origin.is_first_member);
        auto& since = initial_->unanswered_since;
        since = std::min(since, pump_.now());
        bool const is_ignored = options_.core.election_timeout < pump_.now() - since;
        if (need == snapshot_need::none || (need == snapshot_need::wanted && is_ignored))
            return false;
        network_.send(
            driver::driver_parcel(*pump_.raft(), leader, driver_message::snapshot_request));
        if (need == snapshot_need::required &&
            !std::exchange(initial_->has_asked_for_snapshot, true))
            warn(
                "this node's initial state differs from the one with which its cluster began, so "
                "it waits for a snapshot; if this lasts, give all first members the same initial "
                "state, or upgrade the leader");
        return true;
    }
    first_snapshot<Policies, network_type> importer() { return {pump_, machine_, snapshots_}; }
    [[gnu::cold]] void save_import() {
        auto const first = *identity_.first_configuration(pump_.now());
        if (!passes(initial_->check_import(machine_.traits(), first.era.level,
                                           bool{options_.import_from})))
            return;
        inform("saving the state machine's data as the cluster's first snapshot");
        importer().save(first, identity_.cluster());
    }
    [[gnu::cold]] void write_configuration() {
        if (initial_ && !passes(initial_->check_replay(identity_.cluster()))) return;
        if (initial_) warn(initial_->warning(identity_.cluster(), true));
        pump_.step([&](auto& raft, auto& effects) {
            auto const now = pump_.now();
            raft.bootstrap(*identity_.first_configuration(now), now, effects);
        });
        report_bootstrap();
    }
    [[gnu::cold]] void report_bootstrap() {
        inform("bootstrapped cluster " + to_text(identity_.cluster()) + identity_.without_vote());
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
    [[gnu::cold]] void obey(action a) {
        switch (a) {
            case action::nothing: return;
            case action::open_store: return open_store();
            case action::discard_log: return pilot_->discard_log(*pilot_);
            case action::reopen_store: return pilot_->reopen_store(*pilot_);
            case action::resume: introduce(); return inform(identity_.take_report().text);
            case action::bind_store:
                // A host may restart a member as a bootstrapping node during this sync. That node
                // must see that it comes second (rule: one-first-configuration).
                if constexpr (transports::peer_watcher<typename Policies::transport>) introduce();
                return disk_.bind_cluster(identity_.cluster());
            case action::listen: return listen();
            case action::introduce: return introduce();
            case action::write_configuration: return write_configuration();
            case action::save_import:
                if constexpr (!is_hosted<Policies>) save_import();
                return;
            case action::adopt_import:
                if constexpr (!is_hosted<Policies>) importer().adopt();
                return report_bootstrap();
            case action::take_part: return take_part();
            case action::hand_over:
                waiters_.stamp_before_stop(pump_);
                return pump_.step([&](auto& raft, auto& effects) {
                    static_cast<void>(raft.transfer({}, pump_.now(), effects));
                });
            case action::end_operations: return end_operations();
            case action::close_store: return disk_.want_close();
            case action::report_end:
                network_.reset();
                says_.board().end(pump_.bad());
                return calls_.end_all(pump_.bad());
        }
    }

    [[gnu::cold]] void open_store() {
        auto request = identity_.request(options_, says_.board().opening());
        // A durable machine has applied most of the log, so few commands need decoding.
        if (!machine_.traits().is_durable) preview_.attach(request, machine_.traits());
        disk_.want_open(request);
    }
    [[gnu::cold]] failure open_port() {
        has_port_ = true;
        auto bad = network_.listen(link_.strand(), options_.transport, introduction(),
                                   std::move(options_.addresses));
        return bad ? bad : identity_.listens_at(network_.local_address());
    }
    [[gnu::cold]] void listen() {
        if (has_port_) introduce();
        else if (!passes(open_port())) return;
        auto report = identity_.take_report();
        if (life_.at() == stage::unnamed) report.text += "; it listens at " + identity_.address();
        inform(report.text);
        calls_.end_start(errc::ok, std::move(report));
        if (life_.at() == stage::meeting) look_for_members();
    }
    [[gnu::cold]] void take_part() {
        bind_network();
        inform("joined cluster " + to_text(identity_.cluster()));
        // A node without a configuration has no use for a forwarded write or a chunk.
        auto const p = network_.take_kept();
        if (!p.message.is_about_forwarding() && !p.message.is_about_chunk() && accepts(p))
            pump_.on_parcel(p);
    }
    void announce(std::string announced_addresses::*which, std::string text) {
        auto& own = identity_.announced();
        own.*which = std::move(text);
        if (own.version.empty()) own.version = announcements::default_version;
    }
    local_identity introduction() const {
        auto self = identity_.introduce(pump_.raft(), machine_.traits());
        self.cluster_name = options_.cluster_name;
        if (has_list()) self.affiliation = pilot_->affiliation(*pilot_);
        return self;
    }
    void introduce() { network_.introduce(introduction()); }
    /// How long this node listens for an existing cluster before it begins a new one.
    duration patience() const {
        bool const asks = identity_.bootstrapping().plan().is_automatic && pilot_;
        return std::max(3 * redial_pause_max(options_.transport),
                        asks ? pilot_->stable_after : duration{});
    }
    /// While this node bootstraps (rule: one-first-configuration).
    [[gnu::cold]] void look_for_members() {
        auto& attempt = identity_.bootstrapping();
        // An automatic start asks at each tick instead of dialling.
        bool const asks = attempt.plan().is_automatic;
        attempt.listen(pump_.now(), patience(), options_.nobody_else);
        for (auto const& m : attempt.plan().members)
            if (m.id != identity_.self().id && !asks) network_.dial(m.id, m.address);
        meet();
    }
    /// A first member was met, or time has passed.
    void meet(peer_identity const* peer = nullptr) {
        auto [next, why] = identity_.meet(peer, pump_.now());
        if (why) return pump_.fail(std::move(why));
        tell(std::move(why.text));
        if (next == event::gives_way && initial_ && !passes(initial_->check_joining({}))) return;
        if (next) advance(*next);
        else identity_.bootstrapping().ask_again(network_, pump_.now());
    }
    /// Whether this node stands still until other nodes do something.
    bool waits() const {
        if (life_.at() == stage::importing) return false;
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
    [[gnu::cold]] std::string whom_it_waits_for() const {
        if (has_list_ && life_.at() < stage::running) return pilot_->waiting_text(*pilot_);
        if (life_.at() == stage::unnamed) return identity_.admission_text(admin_.list());
        if (pump_.raft() && pump_.raft()->awaits_skip())
            return "was recovered, and must save a snapshot before it leads";
        if (pump_.raft() && pump_.raft()->leader())
            return "is the leader, but cannot commit until the previous leader's lease expires";
        bool const begins = life_.at() != stage::running;
        auto const missing = life_.at() < stage::running
                                 ? identity_.bootstrapping().missing(options_.id)
                                 : network_.silent_members(*pump_.raft());
        if (missing.empty())
            return "is waiting for the other members, which are all reachable; if this lasts, "
                   "check their logs";
        return codecs::concat(
            {begins ? "is bootstrapping" : "has no leader",
             ", and is waiting for these members to answer: ", missing.text(),
             begins ? "; start each of them with async_start or --join"
             : needs_silent_server()
                 ? "; the others are a quorum, but a witness votes only for a server that has all "
                   "entries that it has seen: a silent server may have the only copy of the "
                   "newest writes, so start it again with its data (doc/witnesses.md)"
                 : ""});
    }
    /// Whether the members that answer could elect a leader, but only with a witness. A refused
    /// vote has no reason, so this is all that a node can know (rule: witness-keeps-positions).
    bool needs_silent_server() const {
        auto const& raft = *pump_.raft();
        auto const& voters = raft.state().voters;
        auto const answers = [&](std::size_t at) {
            auto const who = voters.members()[at];
            return who == raft.self() ? !raft.is_repairing() : network_.reaches(who);
        };
        return voters.has_witness() && voters.elects(answers) &&
               !voters.elects([&](auto at) { return answers(at) && !voters.is_witness(at); });
    }
    [[gnu::cold]] void end_operations() {
        says_.leave();
        waiters_.end_all(not_running(pump_.bad()), pump_.raft());
        admin_.end();
        end_tick(not_running(pump_.bad()));
        if constexpr (requires { disk_.store().leave_copies(std::uint64_t{}); })
            disk_.store().leave_copies(snapshots_.temporary_bytes());
        snapshots_.end();
        if (pump_.raft()) machine_.checker().send_newest(*pump_.raft(), network_);
        network_.flush();  // the last answers
        network_.close();
    }

    node_options<Policies>& options_;
    context_link<typename Policies::executor>& link_;
    network_type& network_;
    store_lane<typename Policies::log_store>& disk_;
    announcer<typename Policies::observer>& says_;
    machine_lane<Policies>& machine_;
    pump_type& pump_;
    waiters<Policies, network_type>& waiters_;
    admin_calls<Policies, pump_type, network_type>& admin_;
    snapshots<Policies, network_type>& snapshots_;
    lifecycle life_;
    bool has_list_ = false;  ///< the start is automatic; only then may the disk use `pilot_`
    enum class zone_verdict : std::uint8_t { none, doubted, accepted } zone_ = zone_verdict::none;
    // These two change only while the disk has no job, or in that job.
    bool has_port_ = false;
    bool awaits_port_ = false;
    identity<rules_of<Policies>> identity_;
    call_waiters calls_;
    command_preview preview_;                 ///< belongs to the disk while the store opens
    core::on_demand<failure> scan_failure_;   ///< from `check_store`
    core::on_demand<initial_state> initial_;  ///< from the opening until the log has an entry
    waiting_news waiting_;
    std::unique_ptr<pilot_hooks<Policies>, typename pilot_hooks<Policies>::deleter> pilot_;
};

}  // namespace quorate::inline v1::driver

#endif
