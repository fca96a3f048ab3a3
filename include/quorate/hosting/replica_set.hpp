// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_REPLICA_SET_HPP
#define QUORATE_HOSTING_REPLICA_SET_HPP

#include <algorithm>
#include <boost/asio/bind_executor.hpp>
#include <boost/core/no_exceptions_support.hpp>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <quorate/driver/bootstrapping.hpp>
#include <quorate/driver/calls/initiations.hpp>
#include <quorate/driver/calls/requests.hpp>
#include <quorate/driver/waiters/told_error.hpp>
#include <quorate/hosting/host_board.hpp>
#include <quorate/hosting/hosted_policies.hpp>
#include <quorate/hosting/links.hpp>
#include <quorate/hosting/preferred_leader.hpp>
#include <quorate/hosting/replica_fate.hpp>
#include <quorate/hosting/replica_node.hpp>
#include <quorate/hosting/shared_log.hpp>
#include <quorate/transports/address.hpp>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace quorate::inline v1::hosting {

/// Completes a call to a host. `message_of` its error is the failure's text.
inline void end_call(driver::plain_operation& op, failure const& why) {
    driver::complete(op, driver::as_error_code(why.code, why.text));
}

/// The replicas of an open host. It starts their nodes, restarts, stops and drops them, and
/// completes the calls that create, destroy and drop groups. Used on the host's strand.
template <class Policies>
class replica_set : public std::enable_shared_from_this<replica_set<Policies>> {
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
    };

    explicit replica_set(parts all) : host_{std::move(all)} {}

    /// Replicas that the log had at the opening, and that have not started yet.
    std::size_t opening() const { return opening_; }
    /// Nodes that have not stopped yet.
    std::size_t nodes() const { return nodes_; }
    /// Leaders that `hand_over` has not stopped yet.
    std::size_t handing_over() const { return handing_over_; }

    reached_limits limits() const {
        auto const disk = host_.log->space().status().level;
        return {host_.options.live_bytes_max <= host_.log->figures().live_bytes,
                host_.options.groups_max <= replicas_.size(), disk_level::full <= disk,
                disk == disk_level::exhausted};
    }

    /// Starts the replicas that the log has.
    void open() {
        for (group_id const group : host_.log->groups()) {
            replicas_[group].is_opening = true;
            ++opening_;
            start(group);
        }
    }

    // ---- what callers ask for

    void create(group_id group, std::vector<first_member> members, quorum q, operation op,
                std::uint64_t id) {
        auto plan = std::make_unique<plan_type>(std::move(members), std::move(q));
        if (auto bad = check_creation(group, *plan)) return end_call(op, bad);
        if (std::ranges::all_of(plan->members, [](auto const& m) { return m.priority == 0; }))
            spread_leader(group, plan->members, plan->quorum);
        auto& r = replicas_[group];
        r.plan = std::move(plan);
        r.creators.emplace_back(id, std::move(op));
        if (r.at == stage::stopped) start(group);
        else if (r.at == stage::running) follow_plan(group, r);
        else if (r.at == stage::stopping) r.intent.must_restart = true;
    }
    /// Completes with the error that `create` would give at once, and creates nothing.
    void check_creation(group_id group, std::vector<first_member> members, quorum q, operation op) {
        end_call(op, check_creation(group, plan_type{std::move(members), std::move(q)}));
    }
    void cancel_creation(group_id group, std::uint64_t id) {
        auto* const r = find(group);
        if (!r) return;
        auto const at = std::ranges::find(r->creators, id, &creator::first);
        if (at == r->creators.end()) return;
        end_call(at->second, {errc::cancelled, {}});
        r->creators.erase(at);
    }

    /// Removes all other members, waits until they have dropped their replicas, and drops this one.
    /// They learn of their removal only from this replica.
    void destroy(group_id group, quorum alone, operation op) {
        auto* const r = find(group);
        if (!r) return end_call(op, missing());
        if (r->at != stage::running)
            return end_call(op, {errc::not_running, "the group's node does not run on this host"});
        if (r->destruction)
            return end_call(op, {errc::change_in_progress, "the group is being destroyed already"});
        r->destruction = std::make_unique<destruction>(std::move(op));
        for (auto const& m : r->node->status().members)
            if (m.who.id != host_.options.id &&
                std::ranges::count(r->removed_members, m.who.id) == 0)
                r->removed_members.push_back(m.who.id);
        ask<driver::requests::change<quorum>>(
            *r, on_node(group, &replica_set::on_alone),
            wanted_membership<quorum>{.members = {{host_.options.id, {}}},
                                      .quorum = std::move(alone)});
    }

    void drop(group_id group, operation op) {
        auto* const r = find(group);
        if (!r) return end_call(op, missing());
        r->droppers.push_back(std::move(op));
        r->intent.must_drop = true;
        if (r->at == stage::stopped) drop_now(group, *r);
        else stop(*r);
    }

    // ---- what the links report

    /// See link_listener.
    bool on_unknown_group(group_id group, bool is_invitation) {
        if (is_closing_) return false;
        if (auto const* r = find(group))
            return !r->intent.must_drop && (r->at < stage::running || r->intent.must_restart);
        if (!is_invitation || !limits().takes_replicas()) return false;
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
        if (r->destruction) finish_if_alone(group, *r);
    }

    // ---- the end of the host

    /// Stops the leaders at the pace of the sweep, so that each hands over first.
    void hand_over() {
        is_closing_ = true;
        for (auto& [group, r] : replicas_) {
            if (r.at != stage::running || !r.node->status().is_leader()) continue;
            r.hands_over = true;
            ++handing_over_;
            host_.over->pace([self = this->shared_from_this(), g = group] {
                if (auto* const leader = self->find(g)) self->stop(*leader);
            });
        }
    }
    void stop_all() {
        is_closing_ = true;
        for (auto& each : replicas_) stop(each.second);
    }
    /// Ends all calls with `why`, or destroys them uncalled if the execution context is gone.
    /// Afterwards no handler touches the host.
    void end(std::optional<failure> const& why) {
        is_closing_ = true;
        for (auto& each : std::exchange(replicas_, {})) {
            auto& r = each.second;
            if (!why) continue;
            end_creations(r, *why);
            for (auto& op : r.droppers) end_call(op, *why);
            if (r.destruction) end_call(r.destruction->op, *why);
        }
    }

private:
    using engine_type = typename node_type::engine_type;
    using plan_type = driver::bootstrap_plan<quorum>;
    using creator = std::pair<std::uint64_t, operation>;
    using strand_type = typename links<Policies>::strand_type;
    using timer_type = typename Policies::clock::template timer<strand_type>;

    enum class stage : std::uint8_t {
        queued,    ///< waits in the sweep, and then for the log
        starting,  ///< its node opens its store
        running,
        stopping,
        stopped,  ///< also: declined by the program
        dropping,
    };
    struct destruction {
        explicit destruction(operation o) : op{std::move(o)} {}

        operation op;
        /// Runs from the moment when this replica is the only member.
        std::unique_ptr<timer_type> timer;
    };
    struct replica {
        std::shared_ptr<node_type> node;
        std::uint64_t run = 0;            ///< numbers the nodes of this host
        std::unique_ptr<plan_type> plan;  ///< of a creation that no node has been given yet
        std::vector<creator> creators;    ///< they wait for a leader
        std::vector<operation> droppers;
        std::unique_ptr<replica_set::destruction> destruction;
        /// By all attempts to destroy the group: one that failed may have removed them already.
        std::vector<node_id> removed_members;
        std::unique_ptr<timer_type> grace;  ///< delays the replacement of a joiner
        /// After `came_second`, the creators wait this long for the group to name the replica.
        std::unique_ptr<timer_type> admission;
        stage at = stage::stopped;
        replica_intent intent;
        bool is_opening = false;
        bool hands_over = false;
    };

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
    static failure missing() {
        return {errc::wrong_group, "this host has no replica of the group"};
    }
    static void end_creations(replica& r, failure const& why) {
        for (auto& c : std::exchange(r.creators, {})) end_call(c.second, why);
    }

    /// A handler for an operation of the group's current node. It calls `step` on the strand,
    /// unless the replica has another node by then.
    template <class... Results>
    auto on_node(group_id group,
                 void (replica_set::*step)(group_id, replica&, error_code, Results const&...)) {
        return boost::asio::bind_executor(
            host_.over->strand(), [self = this->shared_from_this(), group, run = find(group)->run,
                                   step](error_code ec, Results const&... results) {
                auto* const r = self->find(group);
                if (r && r->run == run) ((*self).*step)(group, *r, ec, results...);
            });
    }

    /// Starts the operation of the replica's node that `Request` describes.
    template <class Request, class Handler, class... Arguments>
    static void ask(replica& r, Handler handler, Arguments... all) {
        driver::initiate_request<engine_type, Request>{{r.node->engine()}}(std::move(handler),
                                                                           std::move(all)...);
    }
    /// Like `node::async_wait`, whose operation would keep room for a status while it waits.
    void wait(group_id group, replica& r, condition until,
              void (replica_set::*step)(group_id, replica&, error_code)) {
        auto handler = on_node(group, step);
        using type = driver::handler_operation<decltype(handler), typename Policies::executor,
                                               without_status, error_code, node_status>;
        r.node->engine()->ask(
            driver::requests::wait{until, type::make(std::move(handler), host_.executor, {})});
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

    failure check_creation(group_id group, plan_type const& plan) {
        if (!is_usable(group))
            return {errc::option_invalid, "this group number is reserved; choose another one"};
        if (auto bad = plan.template check<typename Policies::terms>(host_.options.id)) return bad;
        if constexpr (requires { host_.options.transport.advertise; })  // the transport is over TCP
            for (auto const& m : plan.members)
                if (m.id != host_.options.id && transports::parse_places(m.address).empty())
                    return {
                        errc::address_invalid,
                        codecs::concat({"the address of host ", m.id.value, ", '",
                                        transports::printable(m.address), "', is not host:port"})};
        auto const* const r = find(group);
        if (r && (r->intent.must_drop || r->destruction))
            return {errc::change_in_progress, "the group is being dropped from this host"};
        if (r) return {};
        for (auto const& m : plan.members)
            if (auto bad = refuse_replica(m.id, m.id == host_.options.id
                                                    ? limits()
                                                    : host_.over->table().limits_of(m.id)))
                return bad;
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
        if (auto bad = make_machine(group, machine)) return decline(group, *r, bad);
        auto& entropy = host_.options.entropy;
        if (!host_.log->has(group)) host_.log->create(group, {entropy(), entropy() | 1U});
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
                    codecs::concat({"the replica was not made: ", driver::what_was_thrown()})};
        }
        BOOST_CATCH_END
        return {};
    }
    failure make_machine(group_id group, prepared_machine& machine) const {
        auto bad = call_program([&] { machine = host_.maker.prepare(group); });
        if (bad || machine) return bad;
        return {errc::wrong_group, "the program on this host has declined the group"};
    }
    void decline(group_id group, replica& r, failure const& why) {
        r.at = stage::stopped;
        end_creations(r, why);
        note_started(r);
        if (host_.log->has(group)) host_.board.put(group, {}, why.text);
        else erase(group);
        host_.over->forget(group);
        host_.on_progress();
    }

    void launch(group_id group, prepared_machine const& machine) {
        auto* const r = find(group);
        if (!r || is_closing_) return;
        if (r->intent.must_drop) return drop_now(group, *r);
        auto const make_node = [&] {
            auto options = options_of_group(
                host_.options, group, host_.log->store_options(group),
                host_.log->snapshot_options(group, host_.maker.is_durable), host_.over);
            r->node =
                host_.maker.adopt(engine_type::make(host_.executor, std::move(options), machine()));
        };
        if (auto bad = call_program(make_node)) return decline(group, *r, bad);
        r->at = stage::starting;
        ++nodes_;
        using request = driver::requests::start<quorum>;
        auto started = on_node(group, &replica_set::on_started);
        if (auto const plan = std::exchange(r->plan, {}))
            ask<request>(*r, std::move(started), driver::start_call::bootstrap, plan->members,
                         plan->quorum);
        else
            ask<request>(*r, std::move(started), driver::start_call::join,
                         std::vector<first_member>{}, quorum{});
        wait(group, *r, has_left_its_group, &replica_set::on_removed);
    }
    void on_started(group_id group, replica& r, error_code ec, start_report const& report) {
        if (ec || r.at != stage::starting) return;  // `on_stopped` follows
        r.at = stage::running;
        r.intent.bootstraps = report.kind == start_kind::bootstrapped;
        host_.board.put(group, r.node);
        note_started(r);
        if (r.intent.must_drop || is_closing_) stop(r);
        else follow_plan(group, r);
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
            after(r.grace, host_.options.node.core.election_timeout, group,
                  &replica_set::replace_joiner);
        if (!r.grace) r.plan.reset();
        if (!r.creators.empty()) wait(group, r, until::leader_known, &replica_set::on_leader);
    }
    void on_leader(group_id, replica& r, error_code ec) {
        if (!ec) end_creations(r, {});
    }
    void replace_joiner(group_id, replica& r) {
        r.grace.reset();
        if (r.at != stage::running) return;
        if (r.node->status().state != run_state::waiting) return r.plan.reset();
        r.intent.must_restart = true;
        stop(r);
    }

    // ---- stopping and dropping

    void stop(replica& r) {
        if (r.at != stage::running && (r.at != stage::starting || !is_closing_)) return;
        r.at = stage::stopping;
        ask<driver::requests::stop>(r, [](error_code) {});
    }
    /// The wait for the removal also ends, with an error, when the node has stopped. The node
    /// restarts unless it is still removed then.
    void on_removed(group_id group, replica& r, error_code ec) {
        if (!ec && r.at == stage::running) {
            r.intent.must_restart = true;
            stop(r);
        }
        on_stopped(group, r, {});
    }
    /// Waits if the node is still stopping.
    void on_stopped(group_id group, replica& r, error_code) {
        auto const last = r.node->status();
        if (last.state != run_state::stopped)
            return wait(group, r, until::stopped, &replica_set::on_stopped);
        r.at = stage::stopped;
        r.grace.reset();
        --nodes_;
        if (std::exchange(r.hands_over, false)) --handing_over_;
        note_started(r);
        auto const fate = fate_of(last, r.intent);
        auto const why =
            last.failure ? last.failure : failure{errc::not_running, "the node was stopped"};
        if (r.destruction)
            end_call(
                std::exchange(r.destruction, {})->op,
                {errc::outcome_unknown, "the node stopped while its group was being destroyed"});
        if (fate == replica_fate::restart && !is_closing_) {
            restart(group, r, last);
        } else {
            end_creations(r, why);
            host_.board.put(group, r.node);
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

    void on_alone(group_id group, replica& r, error_code ec, change_report const& report) {
        if (!r.destruction) return;
        if (ec)
            return end_call(std::exchange(r.destruction, {})->op,
                            {static_cast<errc>(ec.value()), report.text});
        after(r.destruction->timer, host_.options.node.forward_timeout, group,
              &replica_set::finish_destruction);
        finish_if_alone(group, r);
    }
    void finish_if_alone(group_id group, replica& r) {
        auto const has_left = [&](node_id id) { return host_.board.is_absent(group, id); };
        if (r.destruction->timer && std::ranges::all_of(r.removed_members, has_left))
            finish_destruction(group, r);
    }
    void finish_destruction(group_id group, replica& r) {
        drop(group, std::move(std::exchange(r.destruction, {})->op));
    }

    /// Precondition: the replica has no node that runs.
    void drop_now(group_id group, replica& r) {
        r.at = stage::dropping;
        r.intent.must_drop = true;
        end_creations(r, {errc::not_running, "the group was dropped from this host"});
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
    }

    parts host_;
    std::map<group_id, replica> replicas_;
    std::uint64_t runs_ = 0;
    std::size_t opening_ = 0;
    std::size_t nodes_ = 0;
    std::size_t handing_over_ = 0;
    bool is_closing_ = false;
};

}  // namespace quorate::inline v1::hosting

#endif
