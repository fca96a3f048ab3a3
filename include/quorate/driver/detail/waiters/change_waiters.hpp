// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_WAITERS_CHANGE_WAITERS_HPP
#define QUORATE_DRIVER_DETAIL_WAITERS_CHANGE_WAITERS_HPP

#include <algorithm>
#include <cassert>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/core/detail/effects.hpp>
#include <quorate/core/detail/log_view.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/driver/detail/members/founding_list.hpp>
#include <quorate/driver/detail/members/program_level.hpp>
#include <quorate/driver/detail/members/rule_keeper.hpp>
#include <quorate/driver/detail/waiters/open_questions.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/error_category.hpp>
#include <quorate/failure.hpp>
#include <quorate/known_types.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/membership/detail/rule_check.hpp>
#include <quorate/membership/wanted.hpp>
#include <quorate/node/status.hpp>
#include <quorate/time.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::driver {

/// What a program of the level `known` lacks for `wanted`. Scripts read the text of a level, so
/// that does not name `with_state_types`.
[[gnu::cold]] inline std::string level_shortfall(std::uint32_t known, std::uint32_t wanted) {
    if (levels::covers(known | levels::with_state_types, wanted))
        return "does not record the types of its state";
    return codecs::concat(
        {"runs an older release, which lacks ", levels::missing_text(known, wanted)});
}

/// The membership change that a caller at this node waits for, one at a time. Before it asks the
/// core for the change, this node asks who answers at addresses that are new. Used on the node's
/// strand.
template <class Pump, class Network>
class change_waiters {
public:
    using quorum = typename Pump::quorum;

    change_waiters(Pump& pump, Network& network, machine_traits const& machine,
                   ruling::shared_rule<quorum> const& rule)
        : pump_{pump}, network_{network}, machine_{machine}, rule_{rule} {}

    void keep_list(founding_list list) { list_.get_or_make() = std::move(list); }
    std::span<first_member const> list() const {
        return list_ ? std::span<first_member const>{list_->members}
                     : std::span<first_member const>{};
    }
    /// Lets a leader end the pending state once the rule allows that. Precondition: the node runs,
    /// and has a rule.
    void open_if_due() {
        assert(pump_.raft() && rule_);
        auto const& raft = *pump_.raft();
        if (!op_ && raft.leader() == raft.self() && driver::is_pending(raft.configuration()))
            open();
    }

    /// Takes the request's contents. It asks, and repeats a `member_call`, until `give_up`.
    /// Precondition: the node runs.
    void change(requests::change<quorum>& r, instant now, instant give_up) {
        assert(pump_.raft());
        if (!accept(r.op, r.id)) return;
        is_repair_ = r.is_repair;
        give_up_ = give_up;
        if (!r.call) return begin(std::move(r.wanted), r.zone_of, now);
        edit_.get_or_make().call = std::move(*r.call);
        decide(now);
    }

    /// Gives the core a fallback order. Call it only while the node runs.
    [[gnu::cold]] void fall_back(quorum const& system, change_operation op, std::uint64_t id) {
        if (!accept(op, id)) return;
        falls_back_ = true;
        auto bad = pump_.step([&](auto& core, auto& effects) {
            return core.fall_back(system, pump_.now(), effects);
        });
        if (bad) end(bad.code, std::move(bad.text));
    }
    [[gnu::cold]] void on_fallback_ended(failure result) {
        if (!falls_back_) return;  // its caller has stopped waiting
        if (result) return end(result.code, std::move(result.text));
        end(errc::ok, members_text(), pump_.raft()->configured_at());
    }

    void on_answer(node_id id, peer_identity const& peer, failure const& why, instant now) {
        if (!asks_ || awaits_retry()) return;
        questions_.take(id, peer, why);
        go_on(now);
    }
    instant deadline() const {
        if (awaits_retry()) return *edit_->retry_at;
        return asks_ ? std::min(give_up_, questions_.next()) : instant::max();
    }
    void expire(instant now) {
        if (!asks_ || now < deadline()) return;
        if (awaits_retry()) decide(now);
        else go_on(now);
    }

    /// The core has ended a change. If no call here waits for the core, this was an earlier change
    /// whose caller has cancelled, and there is nobody to tell. This must come before the next
    /// change is asked for, which otherwise would end with the earlier one.
    void on_ended(core::change_end const& e) {
        if (!is_under_way() || falls_back_) return;
        auto text = members_text();
        if (e.why == errc::outcome_unknown)
            text = "this node is no longer the leader; the next leader may finish the change";
        if (e.why == errc::catch_up_failed)
            text = codecs::concat({"node ", e.who.id.value, " did not catch up in time; ", text});
        if (e.why == errc::ok && edit_ && !edit_->note.empty()) text += "; " + edit_->note;
        end(e.why, std::move(text), pump_.raft()->configured_at());
    }
    /// Completes the call that waits, if there is one.
    void end(errc why, std::string text, log_index at = {}, errc refusal = errc::ok) {
        asks_ = falls_back_ = false;
        wanted_.reset();
        edit_.reset();
        if (!op_) return;
        auto const ec = as_error_code(why, text);
        complete(op_, ec, change_report{std::move(text), at, refusal});
    }
    /// Whether a call waits and the core was asked for its change. Before that nothing was
    /// appended.
    bool is_under_way() const { return op_ && !asks_; }
    void cancel(cancellation c) {
        if (!op_ || id_ != c.id) return;
        if (asks_ || (falls_back_ && pump_.withdraw_fallback()))
            return end(errc::cancelled, "the change was cancelled before it started");
        if (c.total) return;
        end(errc::outcome_unknown, "the caller stopped waiting, but the change continues",
            pump_.raft()->configured_at());
    }
    /// The execution context is gone: destroys the handler uncalled.
    void drop() { auto const dropped = std::exchange(op_, {}); }

    /// What this node knows of the membership. Precondition: it knows a configuration.
    [[gnu::cold]] membership_report<quorum> report() const {
        assert(pump_.raft() && pump_.raft()->configuration());
        auto const& raft = *pump_.raft();
        auto const own = network_.addresses().of(raft.self());
        auto const shared = (own.autopilot || !own.zone.empty() ? levels::with_zones : 0U) |
                            (raft.configuration()->era.level & levels::of_library);
        membership_report<quorum> r{.configuration = *raft.configuration(),
                                    .at = raft.configuration_id(),
                                    .committed = raft.is_configuration_committed(),
                                    .leads = raft.leader() == raft.self(),
                                    .commit = raft.commit(),
                                    .last_index = raft.last_index(),
                                    .members = {},
                                    .level = raft.configuration()->era.level,
                                    .level_possible = own_level() | shared,
                                    .level_known = own_level() | shared};
        r.last_term = raft.state().log.last_id().term;
        add_history(raft.state().log, r);
        if (auto const since = raft.exposed_since()) r.exposed_for = pump_.now() - *since;
        if (is_witness(raft.self().store)) r.level_possible = r.level;
        r.configuration.for_each_member([&](membership::member const& m) {
            auto const seen = raft.progress_of(m.who);
            auto const met = m.who == raft.self() ? std::nullopt : network_.store_of(m.who.id);
            auto const other = met == m.who.store ? std::nullopt : met;
            auto const reachable = seen ? seen->reachable : reachability{};
            bool const repairs = seen ? seen->repairs : m.who == raft.self() && raft.is_repairing();
            auto announced = network_.addresses().of(m.who);
            auto const level = level_of(m.who, shared);
            auto const& c = r.configuration;
            bool const is_new = c.target && !c.current.find(m.who);
            auto place = (is_new ? *c.target : c.current).placement_of(m.who.id);
            r.members.push_back({m,
                                 r.configuration.is_voter(m.who),
                                 reachable,
                                 seen ? seen->match : log_index{},
                                 other,
                                 repairs,
                                 reachable,
                                 other,
                                 network_.round_trip(m.who),
                                 seen && seen->refuses,
                                 std::move(announced.client),
                                 std::move(announced.admin),
                                 std::move(announced.version),
                                 level,
                                 is_witness(m.who.store),
                                 std::move(place.zone),
                                 place.spare && !c.is_voter(m.who),
                                 std::move(announced.zone),
                                 level && !announced.autopilot,
                                 pump_.is_full(m.who.id),
                                 seen && seen->lags,
                                 (seen || m.who == raft.self()) && pump_.is_damaged(m.who.id)});
            if constexpr (!Pump::rests) {
                auto& missing = *r.members.back().missing_links;
                if (m.who == raft.self()) missing = network_.missing_links(raft);
                else if (r.leads)
                    missing = network_.reported_links().missing_at(m.who, pump_.now());
            }
            if (is_witness(m.who.store) || is_witness(raft.self().store)) return;
            r.level_possible = levels::common(r.level_possible, level.value_or(r.level));
        });
        return r;
    }

    static void refuse(change_operation& op, errc why, std::string text) {
        auto const ec = as_error_code(why, text);
        complete(op, ec, change_report{std::move(text), {}});
    }

private:
    struct pending_edit {
        member_call<quorum> call;
        std::optional<instant> retry_at;  ///< nothing is asked until it is decided again
        std::string note;
    };
    static constexpr duration retry_pause = std::chrono::milliseconds{20};

    /// Makes this the call that waits. Refuses it, and returns false, if another call waits.
    bool accept(change_operation& op, std::uint64_t id) {
        if (op_) {
            refuse(op, errc::change_in_progress,
                   "another membership change is in progress; wait for it to finish");
            return false;
        }
        op_ = std::move(op);
        id_ = id;
        return true;
    }
    [[gnu::cold]] std::string members_text() const {
        auto const& newest = *pump_.raft()->configuration();
        return codecs::concat({"the members are ", membership::to_text(newest)});
    }
    /// See `requests::change` for `zone_of`.
    void begin(wanted_membership<quorum> w, node_id zone_of, instant now) {
        wanted_.get_or_make() = std::move(w);
        auto const& raft = *pump_.raft();
        if (auto bad = check(raft)) return end(bad.code, std::move(bad.text));
        // Any other node asks the core at once, which refuses and says why.
        bool const leads = raft.leader() == raft.self();
        zone_of_ = zone_of;
        questions_ =
            leads && !wanted_->force ? questions_about(*raft.configuration()) : open_questions{};
        asks_ = true;
        go_on(now);
    }
    /// Turns the `member_call` into a change of the present membership.
    [[gnu::cold]] void decide(instant now) {
        edit_->retry_at.reset();
        auto const& raft = *pump_.raft();
        if (!raft.leader() || !raft.configuration())
            return retry({errc::no_leader, "no leader is known; try again after an election"}, now);
        if (raft.leader() != raft.self()) return end(errc::not_leader, way_to_leader());
        auto d = edit_->call.decide(edit_->call.request, report(), rule_);
        if (d.may_pass) return retry(std::move(d.result), now);
        if (!d.wanted)
            return end(d.result.code, std::move(d.result.text),
                       d.result ? log_index{} : raft.configured_at());
        edit_->note = std::move(d.result.text);
        begin(std::move(*d.wanted), d.zone_of, now);
    }
    /// Ends the call, unless it is a `member_call` that has time left.
    [[gnu::cold]] void retry(failure why, instant now) {
        if (!edit_ || give_up_ <= now) return end(why.code, std::move(why.text));
        asks_ = true;
        edit_->retry_at = now + retry_pause;
    }
    bool awaits_retry() const { return edit_ && edit_->retry_at; }
    [[gnu::cold]] std::string way_to_leader() const {
        auto const& raft = *pump_.raft();
        auto const* const m = raft.configuration()->find(raft.leader());
        return codecs::concat({"node ", raft.leader().id.value, m ? " at " + m->address : "",
                               " is the leader: make this call there"});
    }

    static std::string text(log_id at) {
        return codecs::concat({at.index.value, " of term ", at.term.value});
    }

    [[gnu::cold]] static void add_history(core::log_view<quorum> const& log,
                                          membership_report<quorum>& r) {
        auto& former = *r.former_members;
        auto const& newest = *log.configuration();
        for (auto at = newest.at.index; at;) {
            auto const earlier = log.configurations_at(at - 1);
            if (earlier.empty()) break;
            auto const& e = earlier.back().value.current;
            for (auto const& m : e.members)
                if (!newest.value.is_member(m.who) &&
                    std::ranges::find(former, m.who) == former.end())
                    former.push_back(m.who);
            if (!*r.former_voters && !(e.quorum == newest.value.current.quorum))
                r.former_voters->emplace(e);
            at = earlier.back().at.index;
        }
    }

    [[gnu::cold]] void open() {
        auto const wanted = driver::opening_change(report());
        if (!wanted) return;
        auto const& now = *pump_.raft()->configuration();
        auto next = membership::name_stores(*wanted, now,
                                            [](node_id) { return std::optional<incarnation>{}; });
        if (driver::keep_rule(rule_, now.current, next, system_source::automatic) ||
            *next.sole_voter)
            return;
        // If the core is not ready for it, a later batch asks again.
        static_cast<void>(ask_core(next, 0));
    }
    /// If the core refuses, nothing was appended. Otherwise `take_change_ended` tells the end.
    failure ask_core(membership::electorate<quorum> const& next, std::uint32_t level) {
        return pump_.step([&](auto& core, auto& effects) {
            return core.change(next, pump_.now(), effects, {network_.cluster(), level});
        });
    }
    /// The zone that a change may store for this node. A restore or a recovery has kept none.
    [[gnu::cold]] std::string announced_zone(node_id id,
                                             membership::electorate<quorum> const& now) const {
        auto zone = questions_.zone_of(id);
        auto const* const known = now.find(id);
        if (zone.empty() && known && *now.sole_voter && now.placement_of(id).zone.empty())
            zone = network_.addresses().of(known->who).zone;
        return membership::is_valid_zone(zone) ? zone : "";
    }

    [[gnu::cold]] membership::electorate<quorum> wanted_electorate() const {
        return membership::name_stores(*wanted_, *pump_.raft()->configuration(),
                                       [&](node_id id) { return questions_.store_of(id); });
    }
    /// Whether the call would change nothing, as when it is repeated.
    [[gnu::cold]] bool is_in_effect(membership::configuration<quorum> const& now) const {
        if (now.target) return false;
        auto const decided = membership::make_plan<typename Pump::raft_type::rules_type::terms>(
            now, wanted_electorate(), {network_.cluster(), wanted_->level});
        auto const* const plan = std::get_if<0>(&decided);
        return plan && plan->steps.empty();
    }

    template <class Raft>
    failure check(Raft const& raft) const {
        if (!raft.configuration())
            return {errc::no_leader, "this node does not know the members yet; try again soon"};
        if (wanted_->based_on != log_id{} && wanted_->based_on != raft.configuration_id() &&
            !is_in_effect(*raft.configuration()))
            return {errc::membership_changed,
                    codecs::concat(
                        {"the membership has changed; retry: the request is based on log index ",
                         text(wanted_->based_on), ", but the newest configuration is at ",
                         text(raft.configuration_id())})};
        auto const self = raft.self();
        for (wanted_member const& m : wanted_->members)
            if (m.id == self.id && m.store && m.store != self.store)
                return {errc::configuration_invalid,
                        codecs::concat({"membership change: node ", m.id.value,
                                        " is the leader and cannot replace itself; transfer the "
                                        "leadership first"})};
        return {};
    }
    std::uint32_t own_level() const { return program_level<quorum>(machine_); }
    /// Whether this witness can read a configuration with the digest of its rule.
    bool reads_rule_digests(member_id witness) const {
        auto const level = questions_.level_of(witness.id);
        return (level.value_or(network_.level_of(witness).value_or(0)) &
                levels::with_rule_digests) != 0;
    }
    /// The highest level that this member knows; nothing if it has not said so. `shared` has the
    /// bits that a member supports without announcing them.
    std::optional<std::uint32_t> level_of(member_id who, std::uint32_t shared) const {
        if (is_witness(who.store)) return std::nullopt;
        if (who == pump_.raft()->self()) return own_level() | shared;
        auto level = questions_.level_of(who.id);
        if (!level) level = network_.level_of(who);
        if (level) *level |= shared;
        if (level) *level = levels::supported_by(*level, machine_.commands.level);
        return level;
    }
    /// Says which member does not know the level that is wanted. A quorum that knows it is not
    /// enough: the others would stop at the first command that they do not know
    /// (rule: all-know-the-level).
    [[gnu::cold]] failure check_level(membership::configuration<quorum> const& now,
                                      membership::electorate<quorum> const& next) const {
        failure bad;
        auto const own = machine_.commands.level;
        if (!levels::supports(own, wanted_->level))
            return {errc::configuration_invalid,
                    codecs::concat({"cannot raise the level: the leader's program supports level ",
                                    levels::text(own), " at most, not level ",
                                    levels::text(wanted_->level), "; upgrade the program first"})};
        // All of these may be in the log.
        auto const least = machine_.level_at_first;
        if (now.era.level == 0 && wanted_->level != 0 && !levels::covers(wanted_->level, least))
            return {errc::configuration_invalid,
                    codecs::concat({"cannot set the level: the first level must cover the command "
                                    "types used so far, so it must be at least ",
                                    levels::text(least)})};
        if (wanted_->force || levels::covers(now.era.level, wanted_->level)) return {};
        bool const adds_digests =
            (wanted_->level & ~now.era.level & membership::rule_level<quorum>) != 0;
        auto const check = [&](membership::member const& m) {
            auto const known = level_of(m.who, (wanted_->level & levels::with_zones) |
                                                   (now.era.level & levels::of_library));
            if (!bad && is_witness(m.who.store) && adds_digests && !reads_rule_digests(m.who))
                bad = {errc::configuration_invalid,
                       codecs::concat({"membership change: witness ", m.who.id.value,
                                       " is not connected, or runs an older release; start it "
                                       "with this release first"})};
            if (bad || is_witness(m.who.store) || (known && levels::covers(*known, wanted_->level)))
                return;
            auto const name = codecs::concat({"membership change: node ", m.who.id.value});
            bad = {errc::configuration_invalid,
                   known ? codecs::concat({name, " ", level_shortfall(*known, wanted_->level),
                                           "; upgrade the program on that node first"})
                         : name + " is not connected, so its release is unknown; start it"};
        };
        now.for_each_member(check);
        std::ranges::for_each(next.members, check);
        return bad;
    }
    /// Who must answer before the change is asked for (rule: asked-before-admitted).
    [[gnu::cold]] open_questions questions_about(
        membership::configuration<quorum> const& now) const {
        open_questions all;
        for (wanted_member const& m : wanted_->members) {
            auto const* known = now.current.find(m.id);
            bool const is_there = known && (!m.store || m.store == known->who.store) &&
                                  (m.address.empty() || m.address == known->address);
            // Any store may answer for a member, so that a wiped one is reported at once.
            if (is_there && m.id == zone_of_ && known->who != pump_.raft()->self())
                all.add(m.id, known->address, {});
            if (is_there) continue;
            auto const& address = m.address.empty() && known ? known->address : m.address;
            all.add(m.id, address, m.store ? m.store : known ? known->who.store : incarnation{});
        }
        return all;
    }
    [[gnu::cold]] void end_with_zone(instant now) {
        if (pump_.raft()->leader() != pump_.raft()->self())
            return edit_ ? decide(now) : end(errc::not_leader, "");
        auto const answer = questions_.store_of(zone_of_);
        for (wanted_member const& m : wanted_->members)
            if (m.id == zone_of_ && m.store && answer && *answer != m.store)
                return retry({errc::leader_not_ready,
                              codecs::concat({"membership change: node ", m.id.value,
                                              " answers with another store, which the leader has "
                                              "not connected to yet; try again"})},
                             now);
        if (!edit_) return end(errc::ok, questions_.zone_of(zone_of_));
        edit_->call.request.announced_zone = questions_.zone_of(zone_of_);
        decide(now);
    }
    /// Asks who has not answered, or asks the core for the change.
    [[gnu::cold]] void go_on(instant now) {
        if (auto text = questions_.missing(); !text.empty()) {
            if (questions_.refusal() == errc::host_full)
                return end(errc::host_full, std::move(text), {}, errc::host_full);
            if (give_up_ <= now)
                return end(errc::node_not_found, std::move(text), {}, questions_.refusal());
            return questions_.ask(network_, now);
        }
        auto const& raft = *pump_.raft();
        // The configuration may have changed while this node asked.
        if (auto bad = check(raft)) return end(bad.code, std::move(bad.text));
        if (zone_of_) return end_with_zone(now);
        auto const& current = raft.configuration()->current;
        if (((raft.configuration()->era.level | wanted_->level) & levels::with_zones) != 0)
            for (wanted_member& m : wanted_->members)
                if (auto bad =
                        membership::take_announced_zone(m, announced_zone(m.id, current), current))
                    return end(bad.code, std::move(bad.text));
        auto next = wanted_electorate();
        auto bad = membership::check_roles(*wanted_, next);
        if (!bad && raft.leader() == raft.self()) {
            bad = driver::keep_rule(rule_, current, next, *wanted_->source);
            if (!bad && list_ && !is_repair_) bad = list_->check(raft.state().log, next);
        }
        // A witness knows no level, and the core refers the caller to the leader.
        if (!bad && !is_witness(raft.self().store)) bad = check_level(*raft.configuration(), next);
        if (bad) return end(bad.code, std::move(bad.text));
        asks_ = false;
        questions_ = {};  // what was answered then may not be true tomorrow
        bad = ask_core(next, wanted_->level);
        if (bad.code == errc::leader_not_ready || bad.code == errc::transfer_in_progress ||
            bad.code == errc::not_leader || bad.code == errc::no_leader)
            retry(std::move(bad), now);
        else if (bad) end(bad.code, std::move(bad.text));
    }

    Pump& pump_;
    Network& network_;
    machine_traits const& machine_;
    ruling::shared_rule<quorum> const& rule_;
    core::on_demand<founding_list> list_;
    change_operation op_;
    std::uint64_t id_ = 0;
    core::on_demand<wanted_membership<quorum>> wanted_;  ///< while a call waits
    core::on_demand<pending_edit> edit_;                 ///< while a `member_call` waits
    bool asks_ = false;        ///< the core was not asked for the change yet
    bool falls_back_ = false;  ///< the call waits for a fallback order
    bool is_repair_ = false;   ///< see `requests::change`
    open_questions questions_;
    instant give_up_{};
    node_id zone_of_;
};

}  // namespace quorate::inline v1::driver

#endif
