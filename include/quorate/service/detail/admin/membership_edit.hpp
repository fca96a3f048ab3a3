// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_MEMBERSHIP_EDIT_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_MEMBERSHIP_EDIT_HPP

#include <algorithm>
#include <functional>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/members/member_edit.hpp>
#include <quorate/driver/detail/members/rule_keeper.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/preferred_leader.hpp>
#include <quorate/known_types.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/node/start.hpp>
#include <quorate/piloting/detail/rule_follower.hpp>
#include <quorate/service/detail/admin/cluster_words.hpp>
#include <quorate/service/detail/admin/hints.hpp>
#include <quorate/service/detail/admin/make_view.hpp>
#include <quorate/service/detail/admin/program_versions.hpp>
#include <quorate/service/detail/admin/system_text.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// How a program chooses the quorum system for some voters. Either function may be empty, and
/// neither throws.
template <class Quorum>
struct program_rule {
    ruling::shared_rule<Quorum> rule{};  ///< the node's; `make_handle` sets it
    /// For the command `rule` of a program without a rule; see `serve_options::first_quorum`.
    std::function<piloting::rule_value<Quorum>(std::vector<first_member> const&)> first_quorum{};
};

/// `driver::member_edit` with the further commands of an operator.
template <class Quorum>
class membership_edit : public driver::member_edit<Quorum> {
    using base = driver::member_edit<Quorum>;
    using base::add_note, base::check_new_system, base::done, base::find,
        base::follow_rule_if_moved, base::follower_, base::has_no_priority, base::is_adjustable_,
        base::is_done_, base::is_spare, base::name, base::needs_system, base::newcomer_,
        base::note_, base::now_, base::reported, base::set_role, base::sole_voter,
        base::system_commands, base::taken, base::unknown, base::votes, base::wanted_,
        base::with_voter, base::without_voter;

public:
    /// `now` must outlive this object.
    explicit membership_edit(membership_report<Quorum> const& now, admin_hints hints = {},
                             program_rule<Quorum> program = {})
        : base{now, program.rule}, hints_{std::move(hints)}, program_{std::move(program)} {}

    /// After success, `wanted()` is the membership to ask for. Errors: change_in_progress,
    /// unknown_node, configuration_invalid.
    failure apply(cluster_request const& r) {
        auto const with_id = hints_.program + " --id " + std::to_string(r.id.value) + " ";
        this->tool_ = {(hints_.program.empty() ? "" : with_id) + hints_.join, hints_.status,
                       bool{program_.first_quorum}};
        return this->run([&] {
            auto bad = edit(r);
            if (bad.empty() && sole_voter() &&
                (r.verb == cluster_verb::system || r.verb == cluster_verb::rule))
                note_way_back();
            return bad.empty() ? stray(r.zones) : bad;
        });
    }

private:
    static driver::member_request request_of(driver::member_verb verb, cluster_request const& r) {
        driver::member_request shared{
            .verb = verb,
            .id = r.id,
            .address = r.address,
            .store = verb == driver::member_verb::add ? incarnation{} : r.store,
            .priority = r.priority,
            .witness = r.witness,
            .spare = r.spare,
            .learner = r.learner,
            .plan = r.plan,
            .force = r.force,
            .announced_zone = r.announced_zone};
        for (auto const& z : r.zones)
            if (std::ranges::count(z.nodes, r.id) != 0) shared.zone = z.name;
        return shared;
    }
    [[gnu::cold]] std::string edit(cluster_request const& r) {
        using driver::member_verb;
        switch (r.verb) {
            case cluster_verb::add: return this->add(request_of(member_verb::add, r));
            case cluster_verb::remove: return this->remove(request_of(member_verb::remove, r));
            case cluster_verb::replace: return this->replace(request_of(member_verb::replace, r));
            case cluster_verb::promote: return promote(r);
            case cluster_verb::demote: return demote(r);
            case cluster_verb::system: return change_system(r);
            case cluster_verb::rule: return adopt_rule(r);
            case cluster_verb::address: return change_address(r);
            case cluster_verb::move: return move(r);
            case cluster_verb::priority: return rank(r);
            case cluster_verb::upgrade: return upgrade(r);
            case cluster_verb::zone: return set_zone(r);
            case cluster_verb::spare: return make_spare(r);
            case cluster_verb::pause:
            case cluster_verb::resume: return pause(r);
            case cluster_verb::fall_back:  // see `decide_fallback`
            case cluster_verb::autopilot:
            case cluster_verb::members:
            case cluster_verb::transfer: break;
        }
        return "this command does not change the membership";
    }
    std::string promote(cluster_request const& r) {
        if (!find(r.id)) return unknown(r.id);
        if (votes(r.id)) return done(name(r.id) + " is a voter already");
        return is_adjustable_ ? with_voter(r.id) : needs_system(r.id);
    }
    std::string demote(cluster_request const& r) {
        if (!find(r.id)) return unknown(r.id);
        if (votes(r.id)) return is_adjustable_ ? without_voter(r.id) : needs_system(r.id);
        if (!is_spare(r.id)) return done(name(r.id) + " is a learner already");
        find(r.id)->spare = false;
        return "";
    }
    std::string make_spare(cluster_request const& r) {
        auto* m = find(r.id);
        if (!m) return unknown(r.id);
        if (votes(r.id))
            return name(r.id) + " is a voter: first make it a learner, with " +
                   (is_adjustable_ ? "the command 'demote'" : system_commands());
        m->spare = true;
        return "";
    }
    std::string set_zone(cluster_request const& r) {
        auto* m = find(r.id);
        if (!m) return unknown(r.id);
        m->zone = r.zone;
        note_ = name(r.id) + (r.plan ? " would be in " : " is now in ") +
                (r.zone.empty() ? "no zone" : "zone " + r.zone);
        if (auto const& own = reported(r.id)->announced_zone; !own.empty() && own != r.zone)
            note_ +=
                "; but it announces zone " + own +
                (driver::depends_on_zone(program_.rule, now_.configuration.current, r.id, r.zone)
                     ? ": change its --zone before it starts again"
                     : ", which a running autopilot stores again: also change its --zone");
        if (!follower_.applies() || !votes(r.id)) return "";
        auto const bad = follow_rule_if_moved(r.id);
        if (!bad.empty()) wanted_.source = system_source::given;
        return bad.empty() || r.force ? "" : bad + "; 'force' stores the zone and keeps the system";
    }
    std::string pause(cluster_request const& r) {
        bool const pauses = r.verb == cluster_verb::pause;
        wanted_.autopilot_paused = pauses;
        note_ = std::string{r.plan ? "the autopilot would be " : "the autopilot is "} +
                (pauses ? "paused until it is resumed, even after a restart" : "no longer paused");
        return "";
    }
    [[gnu::cold]] std::string change_system(cluster_request const& r) {
        if (auto bad = read_system(r.system, wanted_.quorum, hints_); !bad.empty()) return bad;
        return check_new_system();
    }
    [[gnu::cold]] std::string adopt_rule(cluster_request const& r) {
        if (!program_.rule && !program_.first_quorum)
            return "this program names no quorum rule: set a system with the command 'system'";
        return this->adopt(r.voters, [&](auto const& all) {
            return program_.rule ? follower_.value_for(all) : program_.first_quorum(all);
        });
    }
    /// An order ends the return of the voters that a pending cluster awaits.
    [[gnu::cold]] void note_way_back() {
        auto const& awaited = now_.configuration.current.quorum;
        auto const& ids = awaited.members();
        if (!id_list::make(ids) || awaited == wanted_.quorum) return;
        cluster_request back{.verb = cluster_verb::rule};
        back.voters.assign(ids.begin(), ids.end());
        if (program_.rule && std::ranges::is_permutation(ids, wanted_.quorum.members()) &&
            program_.rule.value_for(follower_.voters(back.voters, true)).system)
            return;
        bool const uses_text = !program_.rule && gates_of_system(awaited);
        add_note(
            "the awaited system no longer comes by itself; once its voters are members, set "
            "it with: quoratectl " +
            (uses_text ? "system '" + system_text(awaited) + "'" : to_text(back)));
    }
    /// An interrupted move is stored in the log, so the next leader completes or undoes it. It
    /// never leaves both nodes as members.
    [[gnu::cold]] std::string move(cluster_request const& r) {
        bool const has_from = find(r.id) || votes(r.id);
        if (r.id == r.to)
            return name(r.id) + " cannot take its own place: name another node to move to";
        if (!has_from && !find(r.to)) return unknown(r.id);
        if (!has_from) return done(name(r.to) + " is a member, and " + name(r.id) + " is not");
        if (find(r.to) || votes(r.to))
            return "cannot move from " + name(r.id) + " to " + name(r.to) +
                   ", which is a member already; choose another target, or just remove " +
                   name(r.id);
        bool const is_spread = r.hosted_group && has_spread_priorities(r.hosted_group);
        if (votes(r.id)) {
            auto moved = sole_voter() ? std::nullopt : with_seat_moved(wanted_.quorum, r.id, r.to);
            if (!moved) return needs_system(r.id);
            wanted_.quorum = std::move(*moved);
            wanted_.source = system_source::derived;
        }
        auto* m = find(r.id);
        if (!m) m = &wanted_.members.emplace_back();
        *m = {r.to, r.address, {}, m->priority, m->witness};
        if (is_spare(r.id)) m->spare = true;
        set_role(*m, r.witness.value_or(m->witness));
        if (is_spread) spread_leader(r.hosted_group, wanted_.members, wanted_.quorum);
        newcomer_ = name(r.to);
        return taken(r.to, r.address);
    }
    bool has_spread_priorities(group_id group) const {
        auto spread = wanted_.members;
        spread_leader(group, spread, wanted_.quorum);
        return std::ranges::equal(spread, wanted_.members, {}, &wanted_member::priority,
                                  &wanted_member::priority);
    }
    std::string change_address(cluster_request const& r) {
        auto* m = find(r.id);
        if (!m) return unknown(r.id);
        m->address = r.address;
        note_ = name(r.id) + " is at " + r.address + " now";
        wanted_.force = r.force;
        return taken(r.id, r.address);
    }
    std::string rank(cluster_request const& r) {
        auto* m = find(r.id);
        if (!m) return unknown(r.id);
        m->priority = r.priority.value_or(0);
        if (m->witness && m->priority != 0) return has_no_priority(r.id);
        note_ = name(r.id) + (r.plan ? " would have" : " now has") + " priority " +
                std::to_string(m->priority);
        return "";
    }

    [[gnu::cold]] std::string upgrade(cluster_request const& r) {
        std::vector<member_view> members;
        members.reserve(now_.members.size());
        for (auto const& m : now_.members) members.push_back(service::view_of(m, false, {}, {}));
        if (auto bad = why_not_upgradable(members); !bad.empty() && !r.force) return bad;
        // If a member is not connected, the leader refuses and names it.
        wanted_.level = now_.level_known;
        is_done_ = levels::covers(now_.level, wanted_.level);
        std::string_view version;  // unless forced, all servers have the same
        for (auto const& m : members)
            if (!m.witness && m.level_known == now_.level_known) version = m.program_version;
        if (is_done_)
            note_ = "nothing to enable: the cluster already uses all features of " +
                    release_name(version, "this release");
        else
            note_ = codecs::concat({r.plan ? "would enable " : "enabled ",
                                    enabled_text(now_.level, wanted_.level, version),
                                    "; this cannot be undone"});
        return "";
    }

    /// A zone must name members. Otherwise a plan would say that the cluster survives its loss.
    std::string stray(std::vector<named_zone> const& zones) {
        for (auto const& z : zones)
            for (auto id : z.nodes)
                if (!find(id) && !reported(id) && !votes(id))
                    return "zone " + in_quotes(z.name) + ": " + name(id) +
                           " is not a member, before or after the change";
        return "";
    }

    admin_hints hints_;
    program_rule<Quorum> program_;
};

}  // namespace quorate::inline v1::service

#endif
