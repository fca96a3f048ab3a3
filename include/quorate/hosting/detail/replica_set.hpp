// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_REPLICA_SET_HPP
#define QUORATE_HOSTING_DETAIL_REPLICA_SET_HPP

#include <algorithm>
#include <boost/asio/bind_executor.hpp>
#include <boost/core/no_exceptions_support.hpp>
#include <cassert>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <quorate/driver/detail/calls/initiations.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/machine/machine_state.hpp>
#include <quorate/driver/detail/peers/network.hpp>
#include <quorate/driver/detail/start/bootstrapping.hpp>
#include <quorate/driver/detail/start/initial_survey.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/hosting/detail/catalog_hooks.hpp>
#include <quorate/hosting/detail/check_options.hpp>
#include <quorate/hosting/detail/creation_claims.hpp>
#include <quorate/hosting/detail/group_destruction.hpp>
#include <quorate/hosting/detail/host_board.hpp>
#include <quorate/hosting/detail/hosted_policies.hpp>
#include <quorate/hosting/detail/hosted_replica.hpp>
#include <quorate/hosting/detail/pending_change.hpp>
#include <quorate/hosting/detail/replica_fate.hpp>
#include <quorate/hosting/detail/replica_node.hpp>
#include <quorate/hosting/detail/shared_log.hpp>
#include <quorate/hosting/links.hpp>
#include <quorate/hosting/preferred_leader.hpp>
#include <quorate/transports/detail/address.hpp>
#include <string>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::hosting {

/// The replicas of an open host. It starts their nodes, restarts, stops and drops them, and
/// completes the calls that create, destroy and drop groups. Used on the host's strand.
template <class Policies>
class replica_set : public std::enable_shared_from_this<replica_set<Policies>>,
                    public creation_claims<Policies>,
                    public group_destruction<Policies> {
public:
    using node_type = replica_node<Policies>;
    using quorum = quorum_of<Policies>;
    using operation = driver::plain_operation;

    /// The host's parts. The host calls `end` before it destroys them.
    struct parts {
        host_options<Policies>& options;
        typename Policies::executor executor;
        typename links<Policies>::pointer over;
        boost::intrusive_ptr<shared_log<Policies>> log;
        host_board<node_type>& board;
        replica_maker<Policies> const& maker;
        /// Called when a node has started or stopped, or will not start.
        std::function<void()> on_progress;
        catalog_hooks<Policies> const* catalog = nullptr;
    };

    explicit replica_set(parts all) : host_{std::move(all)} {}

    /// Replicas that the log had at the opening, and that have not started yet.
    std::size_t opening() const { return opening_; }
    /// Nodes that have not stopped yet.
    std::size_t nodes() const { return nodes_; }
    /// Leaders that `hand_over` has not stopped yet.
    std::size_t handing_over() const { return handing_over_; }

    /// Of all threads. The others learn this thread's part from each call.
    host_usage usage() const {
        host_usage const own{replicas_.size() - replicas_.count(host_.log->catalog().group),
                             host_.log->figures().live_bytes};
        auto const& thread = host_.options.thread;
        return thread.team ? thread.team->combine(thread.index, own) : own;
    }
    reached_limits limits() const {
        auto const disk = host_.log->space().status().level;
        auto const used = usage();
        return {host_.options.live_bytes_max <= used.live_bytes,
                host_.options.groups_max <= used.groups, disk_level::full <= disk,
                disk == disk_level::exhausted};
    }

    /// Starts the replicas that the log has, a catalog's first.
    void open() {
        auto groups = host_.log->groups();
        if (auto const at = std::ranges::find(groups, host_.log->catalog().group);
            at != groups.end())
            std::swap(groups.front(), *at);
        for (group_id const group : groups) {
            replicas_[group].is_opening = true;
            ++opening_;
            start(group);
        }
    }

    // ---- what callers ask for

    void create(group_id group, std::vector<first_member> members, quorum q, std::uint64_t id,
                operation op) {
        auto plan = std::make_unique<plan_type>(std::move(members), std::move(q));
        if (auto bad = refuse_creation(group, *plan)) return end_call(op, bad);
        if (std::ranges::all_of(plan->members, [](auto const& m) { return m.priority == 0; }))
            spread_leader(group, plan->members, plan->quorum);
        if (obeys_catalog())
            return host_.catalog->create(group, std::move(plan->members), plan->quorum, id,
                                         std::move(op));
        auto& r = replicas_[group];
        if (!host_.options.witness) r.plan = std::move(plan);
        r.creators.emplace_back(id, std::move(op));
        if (r.at == stage::stopped) start(group);
        else if (r.at == stage::running) follow_plan(group, r);
        else if (r.at == stage::stopping) r.intent.must_restart = true;
    }
    /// Completes with the error that `create` would give at once, and creates nothing.
    void check_creation(group_id group, std::vector<first_member> members, quorum q, operation op) {
        end_call(op, refuse_creation(group, plan_type{std::move(members), std::move(q)}));
    }
    void cancel_creation(group_id group, std::uint64_t id) {
        if (host_.catalog) host_.catalog->cancel(id);
        auto* const r = find(group);
        if (!r) return;
        auto const at = std::ranges::find(r->creators, id, &creator::first);
        if (at == r->creators.end()) return;
        end_call(at->second, {errc::cancelled, {}});
        r->creators.erase(at);
    }

    void drop(group_id group, operation op) {
        auto* const r = find(group);
        if (!r || is_catalog(group)) return end_call(op, missing());
        if (op) r->droppers.push_back(std::move(op));
        r->intent.must_drop = true;
        if (r->at == stage::stopped) drop_now(group, *r);
        else stop(group, *r);
    }

    // ---- for a catalog

    struct replica_view {
        std::shared_ptr<node_type> running;  ///< null while it starts or stops
        bool has_stopped = false;            ///< and does not restart by itself
        bool is_invited = false;             ///< (rule: invited-replicas-stay)
        bool has_refused = false;  ///< it has stopped, because its data does not fit the program
    };

    parts const& host() const { return host_; }
    std::optional<replica_view> view_of(group_id group) {
        auto const* const r = find(group);
        if (!r) return std::nullopt;
        bool const has_stopped = r->at == stage::stopped;
        return replica_view{
            r->at == stage::running ? r->node : nullptr, has_stopped, r->invitation != nullptr,
            has_stopped && r->node && r->node->status().failure.code == errc::store_foreign};
    }
    /// Stops the replica's node, and then calls `must_drop`, which may edit the group's log. The
    /// replica restarts unless that returns true. Returns false, and does nothing, if the replica
    /// is missing, starting or stopping.
    bool interrupt(group_id group, std::function<bool()> must_drop) {
        auto* const r = find(group);
        if (!r || is_closing_) return false;
        if (r->at == stage::running) {
            interruptions_[group] = std::move(must_drop);
            stop_to_restart(group, *r);
            return true;
        }
        if (r->at != stage::stopped) return false;
        if (must_drop()) drop_now(group, *r);
        else start(group);
        return true;
    }

    // ---- what the links report

    /// See link_listener.
    bool on_unknown_group(group_id group, bool is_invitation) {
        if (is_closing_) return false;
        if (auto const* r = find(group))
            return !r->intent.must_drop && (r->at < stage::running || r->intent.must_restart);
        if (!is_invitation || (!limits().takes_replicas() && !is_catalog(group))) return false;
        start(group);
        return true;
    }
    void on_presence(group_id group, node_id at, bool is_present) {
        host_.board.note_presence(group, at, is_present);
        auto* const r = find(group);
        if (!r) return;
        if (!is_present && !r->creators.empty() && r->node && !r->node->status().cluster)
            if (auto bad = refuse_replica(at, host_.over->table().limits_of(at)))
                end_creations(*r, bad);
        if (r->destruction) this->finish_if_alone(group, *r);
    }
    screening screen(group_id group, node_id from, introduction const& i,
                     local_identity const& own) {
        auto* const r = find(group);
        if (!r || !r->node) return {};
        auto const* const hello = std::get_if<transports::hello>(&i.what);
        if (hello && is_from_admitter(*hello)) note_invitation(group, *r, *hello);
        if (own.cluster) return {};
        r->intent.is_creator = is_creator(own);
        if (hello && !hello->only_asks) return this->screen_hello(group, *r, hello->sender);
        if (auto const* const reply = std::get_if<transports::hello_reply>(&i.what))
            this->on_reply_to_creator(group, *r, *reply);
        // `absent` ends no claim: a creator also says it when its node stops.
        if (auto const* const a = std::get_if<introduction::answer>(&i.what)) {
            if (!a->reply.refusal) this->on_claimant(group, *r, from, a->reply.identity.sender);
            else if (a->reply.refusal.code == errc::wrong_group)
                this->on_claimant(group, *r, from, {});
        }
        return {};
    }
    bool lacks(group_id group) const { return !is_closing_ && !replicas_.contains(group); }

    // ---- the end of the host

    /// Stops the leaders at the pace of the sweep, so that each hands over first.
    void hand_over() {
        is_closing_ = true;
        for (auto& [group, r] : replicas_) {
            if (r.at != stage::running || !r.node->status().is_leader()) continue;
            r.hands_over = true;
            ++handing_over_;
            host_.over->pace([self = this->shared_from_this(), g = group] {
                if (auto* const leader = self->find(g)) self->stop(g, *leader);
            });
        }
    }
    void stop_all() {
        is_closing_ = true;
        for (auto& [group, r] : replicas_) stop(group, r);
    }
    /// Ends all calls with `why`, or destroys them uncalled if the execution context is gone.
    /// Afterwards no handler touches the host.
    void end(std::optional<failure> const& why) {
        is_closing_ = true;
        interruptions_.clear();
        for (auto& each : std::exchange(replicas_, {})) {
            auto& r = each.second;
            if (!why) continue;
            end_creations(r, *why);
            for (auto& op : r.droppers) end_call(op, *why);
            this->end_destruction(r, *why);
        }
    }

private:
    friend creation_claims<Policies>;
    friend group_destruction<Policies>;

    using engine_type = typename node_type::engine_type;
    using replica = hosted_replica<Policies>;
    using stage = replica_stage;
    using plan_type = typename replica::plan_type;
    using creator = typename replica::creator;
    using timer_type = typename replica::timer_type;
    using strand_type = typename links<Policies>::strand_type;
    using network_type =
        driver::network<typename hosted_policies<Policies>::transport, strand_type>;
    static_assert(decltype(std::declval<network_type&>().host())::is_complete);

    struct without_status {
        static constexpr bool is_request = true;
        auto operator()(std::tuple<error_code&&, node_status&&> in) const {
            return std::tuple{std::get<0>(in)};
        }
    };

    replica* find(group_id group) {
        auto const at = replicas_.find(group);
        return at == replicas_.end() ? nullptr : &at->second;
    }
    bool is_catalog(group_id group) const { return group == host_.log->catalog().group; }
    bool obeys_catalog() const { return host_.catalog && host_.catalog->is_in_charge(); }
    replica_maker<Policies> const& maker_of(group_id group) const {
        return is_catalog(group) ? host_.catalog->maker : host_.maker;
    }
    void tell_catalog(group_id group) {
        if (host_.options.thread.team) usage();  // the number of groups may have changed
        if (host_.catalog) host_.catalog->on_replica(group);
    }
    static failure missing() {
        return {errc::wrong_group, "this host has no replica of the group; check its number"};
    }
    static failure not_running() {
        return {errc::not_running,
                "the group's replica on this host is not running; the host's status shows why"};
    }
    static void end_creations(replica& r, failure const& why) {
        for (auto& c : std::exchange(r.creators, {})) end_call(c.second, why);
    }

    /// A handler for an operation of the group's current node. It calls `step` on the strand,
    /// unless the replica has another node by then.
    template <class Part, class... Results>
    auto on_node(group_id group,
                 void (Part::*step)(group_id, replica&, error_code, Results const&...)) {
        return boost::asio::bind_executor(
            host_.over->strand(), [self = this->shared_from_this(), group, run = find(group)->run,
                                   step](error_code ec, Results const&... results) {
                auto* const r = self->find(group);
                if (r && r->run == run) ((*self).*step)(group, *r, ec, results...);
            });
    }

    /// Starts the operation of the replica's node that `Request` describes.
    template <class Request, class Map = driver::pass_through, class Handler, class... Arguments>
    static void ask(replica& r, Handler handler, Arguments... all) {
        driver::initiate_request<engine_type, Request, Map>{{r.node->engine()}}(std::move(handler),
                                                                                std::move(all)...);
    }
    /// Like `node::async_wait`, whose operation would keep room for a status while it waits.
    void wait(group_id group, replica& r, condition until,
              void (replica_set::*step)(group_id, replica&, error_code)) {
        ask<driver::requests::wait, without_status>(r, on_node(group, step), until);
    }
    /// Calls `step` after `delay`. `timer` is a member of the group's replica, so the wait ends
    /// with that replica.
    void after(std::unique_ptr<timer_type>& timer, duration delay, group_id group,
               void (replica_set::*step)(group_id, replica&)) {
        auto& clock = host_.options.clock;
        timer = std::make_unique<timer_type>(clock, host_.over->strand());
        timer->async_wait(clock.now() + clocks::capped(delay),
                          [self = this->shared_from_this(), group, step] {
                              ((*self).*step)(group, *self->find(group));
                          });
    }

    failure refuse_creation(group_id group, plan_type const& plan) {
        if (!is_usable(group) || is_catalog(group))
            return {errc::option_invalid, "this group number is reserved; choose another one"};
        auto const& o = host_.options;
        if (o.witness && !find(group))  // (rule: witness-never-leads)
            return {errc::configuration_invalid,
                    "this host is a witness, which cannot create a group; create it on one of its "
                    "servers"};
        if (auto bad = plan.template check<typename Policies::terms>(o.id, o.witness)) return bad;
        if constexpr (requires { host_.options.transport.advertise; })  // the transport is over TCP
            for (auto const& m : plan.members)
                if (m.id != host_.options.id && transports::parse_places(m.address).empty())
                    return {
                        errc::address_invalid,
                        codecs::concat({"the address of host ", m.id.value, ", '",
                                        transports::printable(m.address), "', is not host:port"})};
        auto const* const r = find(group);
        if (r && (r->intent.must_drop || r->destruction))
            return {errc::change_in_progress,
                    "the group is being dropped from this host; retry later"};
        if (r) return {};
        auto const& table = host_.over->table();
        for (auto const& m : plan.members) {
            if (auto bad = refuse_replica(m.id, m.id == o.id ? limits() : table.limits_of(m.id)))
                return bad;
            // The node would find a wrong role too, but only after the hosts have made replicas.
            if (auto const* const l = table.find(m.id); l && l->is_up())
                if (auto bad = plan.check_role(m.id, is_witness(l->who.store))) return bad;
        }
        return {};
    }

    // ---- starting

    void start(group_id group) {
        auto& r = replicas_[group];
        enqueue(group, r);
        pace(group, r);
    }
    void enqueue(group_id group, replica& r) {
        r.at = stage::queued;
        r.run = ++runs_;
        r.node.reset();
        r.intent = {};
        host_.board.put(group);
        tell_catalog(group);
    }
    void pace(group_id group, replica& r) {
        r.grace.reset();
        host_.over->pace([self = this->shared_from_this(), group] { self->prepare(group); });
    }

    /// A node may build promises only on what is durable, and its predecessor may have left records
    /// that are only staged (rule: restart-waits-for-the-log). A new replica draws a store UUID,
    /// because one that was dropped has forgotten its votes (rule: new-replica-is-a-new-store).
    void prepare(group_id group) {
        auto* const r = find(group);
        if (!r || is_closing_) return;
        if (r->intent.must_drop) return drop_now(group, *r);
        prepared_machine machine;
        auto const image = host_.log->image_of(group);
        auto const store = image ? image->store : hosting::draw_store(host_.options);
        if (auto bad = make_machine(group, store, machine)) {
            if (!image && host_.maker.is_durable) host_.log->remove_directories(group, store);
            return decline(group, *r, bad);
        }
        if (!image && is_tagged(group)) return tag_store(group, store, machine);
        if (!image) host_.log->create(group, store);
        launch_when_durable(group, machine);
    }
    /// Whether the UUID of a new store describes the initial state (rule: initial-states-agree). A
    /// database's directory is named after the UUID, and so has no state before that is chosen.
    bool is_tagged(group_id group) const {
        return host_.maker.traits->has_summary && !host_.maker.is_durable &&
               !host_.options.witness && !is_catalog(group);
    }
    void tag_store(group_id group, incarnation random, prepared_machine const& machine) {
        auto const tagged = std::make_shared<incarnation>();
        host_.log->run_blocking(
            [=] {
                driver::initial_state unused;
                *tagged = driver::tagged_store(random, *machine, false, unused);
            },
            [self = this->shared_from_this(), group, tagged, machine] {
                if (self->is_closing_) return;
                self->host_.log->create(group, *tagged);
                self->launch_when_durable(group, machine);
            });
    }
    void launch_when_durable(group_id group, prepared_machine const& machine) {
        host_.log->when_durable(
            [self = this->shared_from_this(), group, machine](failure const& bad) {
                if (!bad) self->launch(group, machine);
            });
    }
    /// Calls `f`, which runs code of the program. An exception fails only this replica.
    template <class F>
    static failure call_program(F f) {
        BOOST_TRY { f(); }
        BOOST_CATCH(...) {
            return {errc::machine_failed,
                    codecs::concat({"could not create the replica: ", driver::what_was_thrown()})};
        }
        BOOST_CATCH_END
        return {};
    }
    failure make_machine(group_id group, incarnation store, prepared_machine& machine) const {
        if (auto bad = host_.catalog ? host_.catalog->refuse(group) : failure{}) return bad;
        replica_info info{group};
        if (maker_of(group).is_durable)
            info.directory = host_.log->directories().machine_of(group, store);
        auto bad = call_program([&] { machine = maker_of(group).prepare(info); });
        if (bad || machine) return bad;
        return {errc::wrong_group,
                "the program on this host declined to run the group; check its number"};
    }
    /// A node reports only the failures that follow its start.
    void report_failed_start(group_id group, failure const& why) {
        auto const text =
            codecs::concat({"group ", group.value, ": the replica cannot start: ", why.text});
        events::notify(host_.options.observer, events::failed{host_.options.id, text});
    }
    void decline(group_id group, replica& r, failure const& why) {
        r.at = stage::stopped;
        end_creations(r, why);
        tell_catalog(group);
        note_started(r);
        if (host_.log->has(group)) {
            host_.board.put(group, {}, why.text);
            if (why.code != errc::no_configuration) report_failed_start(group, why);
        } else {
            erase(group);
        }
        host_.over->forget(group);
        host_.on_progress();
    }

    void launch(group_id group, prepared_machine const& machine) {
        auto* const r = find(group);
        if (!r || is_closing_) return;
        if (r->intent.must_drop) return drop_now(group, *r);
        auto const make_node = [&] {
            bool const is_durable = maker_of(group).is_durable && !host_.options.witness;
            auto options =
                options_of_group(host_.options, group, host_.log->store_options(group),
                                 host_.log->snapshot_options(group, is_durable), host_.over);
            if (is_catalog(group)) use_default_limits(options);
            r->node = maker_of(group).adopt(
                engine_type::make(host_.executor, std::move(options), std::move(*machine)));
        };
        if (auto bad = call_program(make_node)) return decline(group, *r, bad);
        r->at = stage::starting;
        r->has_started = false;
        ++nodes_;
        using request = driver::requests::start<quorum>;
        auto started = on_node(group, &replica_set::on_started);
        r->intent.is_creator = r->plan && !this->claim_for_plan(group, *r);
        if (auto const plan = r->intent.is_creator ? std::exchange(r->plan, {}) : nullptr)
            ask<request>(*r, std::move(started), driver::start_call::bootstrap, plan->members,
                         plan->quorum);
        else
            ask<request>(*r, std::move(started), driver::start_call::join,
                         std::vector<first_member>{}, quorum{});
        wait(group, *r, has_left_its_group, &replica_set::on_removed);
    }
    void on_started(group_id group, replica& r, error_code ec, start_report const& report) {
        r.has_started = !ec;
        if (ec || r.at != stage::starting) return;  // `on_stopped` follows
        r.at = stage::running;
        tell_catalog(group);
        r.intent.bootstraps = report.kind == start_kind::bootstrapped;
        bool const is_doomed = host_.log->pending(group).what == pending_change::kind::destruction;
        // Once the other members are removed, the node runs only to tell them so. Nobody finds it.
        if (!is_doomed || !is_only_member(r.node->status())) host_.board.put(group, r.node);
        note_started(r);
        if (r.intent.must_drop || is_closing_) stop(group, r);
        else follow_plan(group, r);
        if (is_doomed) this->resume_destruction(group, r);
        host_.on_progress();
    }
    void note_started(replica& r) {
        if (std::exchange(r.is_opening, false)) --opening_;
    }

    /// A node is started only once. One that still waits for a cluster is therefore replaced by
    /// one that bootstraps: its creator may have crashed, or may be this host before a restart. A
    /// creator that lives gets an election timeout to finish first.
    void follow_plan(group_id group, replica& r) {
        if (r.plan && r.node->status().state == run_state::waiting && !r.grace)
            await_creator(group, r);
        if (!r.grace) r.plan.reset();
        if (!r.creators.empty()) wait(group, r, is_created, &replica_set::on_created);
    }
    void await_creator(group_id group, replica& r) {
        after(r.grace, host_.options.node.core.election_timeout, group,
              &replica_set::replace_joiner);
    }
    void on_created(group_id, replica& r, error_code ec) {
        if (!ec) end_creations(r, {});
    }
    void replace_joiner(group_id group, replica& r) {
        r.grace.reset();
        if (r.at != stage::running) return;
        if (r.node->status().state != run_state::waiting) return r.plan.reset();
        if (auto const bad = this->claim_for_plan(group, r)) {
            if (bad.code != errc::wrong_cluster) return await_creator(group, r);
            r.plan.reset();
            return end_creations(r, {errc::change_in_progress, bad.text});
        }
        stop_to_restart(group, r);
    }

    // ---- stopping and dropping

    void stop(group_id group, replica& r) {
        if (r.at != stage::running && (r.at != stage::starting || !is_closing_)) return;
        r.at = stage::stopping;
        if (!is_closing_) {  // the replica is dropped or restarted, which needs no operator
            host_.board.set_ending(group, true);
            after(r.grace, 10 * clocks::capped(host_.options.node.core.election_timeout), group,
                  &replica_set::report_slow_stop);
        }
        ask<driver::requests::stop>(r, [](error_code) {});
    }
    /// A node cannot stop while its state machine is stuck.
    void report_slow_stop(group_id group, replica&) { host_.board.set_ending(group, false); }
    void stop_to_restart(group_id group, replica& r) {
        r.intent.must_restart = true;
        stop(group, r);
    }
    /// The wait for the removal also ends, with an error, when the node has stopped. The node
    /// restarts unless it is still removed then.
    void on_removed(group_id group, replica& r, error_code ec) {
        if (!ec && r.at == stage::running && is_invited(r, r.node->status()))
            return wait(group, r, is_in_its_group, &replica_set::on_admitted_again);
        if (!ec && r.at == stage::running) stop_to_restart(group, r);
        on_stopped(group, r, {});
    }
    void on_admitted_again(group_id group, replica& r, error_code ec) {
        if (ec) on_stopped(group, r, {});
        else wait(group, r, has_left_its_group, &replica_set::on_removed);
    }

    /// A leader names the store that has answered its question, up to `forward_timeout` later. A
    /// removed replica stays until then (rule: invited-replicas-stay).
    void note_invitation(group_id group, replica& r, transports::hello const& question) {
        auto const& o = host_.options.node;
        r.invited_at = question.sender.configuration.index;
        after(r.invitation,
              clocks::capped(o.forward_timeout) + clocks::capped(o.core.election_timeout), group,
              &replica_set::end_invitation);
    }
    static bool is_invited(replica const& r, node_status const& s) {
        return r.invitation && s.configured_at <= r.invited_at;
    }
    void end_invitation(group_id group, replica& r) {
        r.invitation.reset();
        if (r.at != stage::running || !has_left_its_group.holds(r.node->status(), 0)) return;
        stop_to_restart(group, r);
    }

    /// Waits if the node is still stopping.
    void on_stopped(group_id group, replica& r, error_code) {
        auto const last = r.node->status();
        if (last.state != run_state::stopped)
            return wait(group, r, until::stopped, &replica_set::on_stopped);
        r.at = stage::stopped;
        if (last.failure && !r.has_started) report_failed_start(group, last.failure);
        r.grace.reset();
        --nodes_;
        if (std::exchange(r.hands_over, false)) --handing_over_;
        note_started(r);
        r.intent.is_invited = is_invited(r, last);
        if (auto const asked = interruptions_.extract(group); asked && asked.mapped()())
            r.intent.must_drop = true;
        tell_catalog(group);
        auto const fate = fate_of(last, r.intent);
        if (fate != replica_fate::drop) host_.log->forget_copies(group);
        auto const why =
            last.failure ? last.failure : failure{errc::not_running, "the node was stopped"};
        this->end_destruction(
            r, {errc::outcome_unknown,
                "the replica stopped while its group was being destroyed; repeat the "
                "request if the group still exists"});
        if (fate == replica_fate::restart && !is_closing_) {
            restart(group, r, last);
        } else {
            end_creations(r, why);
            // A replica that is being dropped keeps its mark on the board.
            if (fate != replica_fate::drop) host_.board.put(group, r.node);
            host_.over->forget(group);
            if (fate == replica_fate::drop) drop_now(group, r);
        }
        host_.on_progress();
    }

    /// Starts the next node of a replica. Before it bootstraps, any other creator must have heard
    /// that the last one has stopped, or have lost its link. Otherwise each could count on the
    /// other as a joiner, and both would write a first configuration
    /// (rule: one-first-configuration).
    void restart(group_id group, replica& r, node_status const& last) {
        if (came_second(last, r.intent))
            after(r.admission, host_.options.node.forward_timeout, group,
                  &replica_set::refuse_if_unnamed);
        if (!r.plan) return start(group);
        enqueue(group, r);
        after(r.grace, host_.options.node.core.election_timeout, group, &replica_set::pace);
    }

    void refuse_if_unnamed(group_id, replica& r) {
        if (r.node && r.node->status().cluster) return;
        end_creations(r, {errc::wrong_cluster,
                          "the group exists on other hosts without this replica; choose another "
                          "number, or change its membership at its leader"});
    }

    /// Precondition: the replica has no node that runs.
    void drop_now(group_id group, replica& r) {
        assert(r.at != stage::starting && r.at != stage::running);
        r.at = stage::dropping;
        r.intent.must_drop = true;
        end_creations(r, {errc::not_running,
                          "the group was dropped from this host before its creation finished"});
        note_started(r);
        if (host_.log->has(group)) host_.log->drop(group);
        host_.over->forget(group);
        host_.log->when_durable([self = this->shared_from_this(), group](failure const& bad) {
            auto* const dropped = self->find(group);
            if (!dropped) return;
            auto droppers = std::move(dropped->droppers);
            self->erase(group);
            for (auto& op : droppers) end_call(op, bad);
            self->host_.on_progress();
        });
    }
    void erase(group_id group) {
        host_.board.erase(group);
        replicas_.erase(group);
        tell_catalog(group);
    }

    parts host_;
    std::map<group_id, replica> replicas_;
    std::map<group_id, std::function<bool()>> interruptions_;  ///< their nodes are stopping
    std::uint64_t runs_ = 0;
    std::size_t opening_ = 0;
    std::size_t nodes_ = 0;
    std::size_t handing_over_ = 0;
    bool is_closing_ = false;
};

}  // namespace quorate::inline v1::hosting

#endif
