// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HOSTS_REPORT_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HOSTS_REPORT_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/service/detail/json/writer.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "../common/ending.hpp"
#include "planning.hpp"
#include "request.hpp"

/// What a change to many groups prints in the end. Pure.
namespace quoratectl {

/// Groups that share a text, such as the reason for their failure.
class groups_by_text {
public:
    /// Precondition: groups are added in ascending order.
    void add(std::string const& text, group_id group) {
        auto const [at, is_new] = index_.emplace(text, all_.size());
        if (is_new) all_.emplace_back(text, group_set{});
        all_[at->second].second.add(group);
    }
    bool empty() const { return all_.empty(); }

    /// One escaped line for each of the first texts, each beginning with a line end.
    std::string lines() const {
        constexpr std::size_t lines_max = 20;
        std::string out;
        std::uint64_t more = 0;
        for (std::size_t i = 0; i < all_.size(); ++i) {
            auto const& [text, groups] = all_[i];
            if (i < lines_max) out += "\n  " + groups.name() + ": " + printable_utf8(text);
            else more += groups.count();
        }
        return more == 0 ? out : out + "\n  and " + count_text(more) + " more; --json lists all";
    }
    void write(service::json_writer& out, char const* key) const {
        out.key(key).begin_array();
        for (auto const& [text, groups] : all_)
            out.begin_object().field("groups", groups.text()).field("text", text).end_object();
        out.end_array();
    }

private:
    std::map<std::string, std::size_t> index_;
    std::vector<std::pair<std::string, group_set>> all_;
};

inline void write_missing(service::json_writer& out, std::vector<missing_host> const& missing) {
    out.key("missing").begin_array();
    for (auto const& m : missing) {
        out.begin_object().key("id");
        if (m.id) out.value(m.id.value);
        else out.value(nullptr);
        out.field("text", m.why).end_object();
    }
    out.end_array();
}

/// One escaped line for each missing host other than `expected`, each beginning with a line end.
inline std::string missing_lines(std::vector<missing_host> const& missing, node_id expected = {}) {
    std::string out;
    for (auto const& m : missing)
        if (!expected || m.id != expected)
            out += "\nwarning: the replicas of a missing host are left out: " +
                   printable_utf8(missing_text(m));
    return out;
}

/// What a step does, in words that all groups with a similar step share.
inline std::string action_text(step const& s) {
    switch (s.kind) {
        case step_kind::create: return "create on " + hosts_name(s.to);
        case step_kind::destroy: return "destroy";
        case step_kind::drop: return "drop from " + hosts_name(s.at);
        case step_kind::add: return "add " + hosts_name(s.to);
        case step_kind::move: return "move from " + host_name(s.from) + " to " + hosts_name(s.to);
        case step_kind::upgrade: return "upgrade";
        case step_kind::address: return "update the address of " + hosts_name(s.to);
        case step_kind::remove: return "remove " + host_name(s.from);
        case step_kind::priority: return "change the priorities";
        case step_kind::transfer: return "transfer the leadership from " + host_name(s.from);
        case step_kind::open: return "open with a majority of " + hosts_name(s.to);
        case step_kind::backup: break;
    }
    return "back up";
}

/// How the rounds of a command have ended.
struct run_result {
    outcome_table groups;
    std::string refusal{};  ///< why there was no further round; usually empty
    std::vector<missing_host> missing{};
    bool may_be_undone = false;  ///< by the autopilot of a catalog

    bool is_complete() const {
        return refusal.empty() &&
               groups.count(outcome_table::stage::done) == groups.entries().size();
    }
};

/// Adds the lines that a host has marked as warnings in its answer to a dry run.
inline void add_warnings(groups_by_text& all, std::string_view text, group_id group) {
    while (!text.empty()) {
        auto const line = text.substr(0, text.find('\n'));
        text.remove_prefix(std::min(line.size() + 1, text.size()));
        if (line.starts_with("WARNING: ")) all.add(std::string{line}, group);
    }
}

/// Follows the number of groups that were left as they were.
inline std::string unchanged_text(host_request const& r) {
    if (r.verb != host_verb::drop) return " needed no change";
    if (r.hosts.empty()) return " had no orphan, outdated, stopped or empty replica";
    if (drops_working_replicas(r)) return " had no replica on " + hosts_name(r.hosts);
    return " had no orphan, outdated, stopped or empty replica on " + hosts_name(r.hosts) +
           "; 'drop ID on HOST force', for a single group, deletes any other replica, and so does "
           "'drop GROUPS on HOST working force'";
}

/// `done` is the number of groups that were changed.
inline std::string summary_text(host_request const& r, run_result const& run, std::uint64_t done) {
    std::string const verb{syntax_of(r.verb).participle};
    auto text = r.plan ? "dry run: " + count_text(done) + " would be " + verb
                       : verb + " " + count_text(done);
    if (auto const same = run.groups.unchanged())
        text += "; " + std::to_string(same) + unchanged_text(r);
    if (r.verb == host_verb::destroy && run.groups.entries().empty() && run.missing.empty())
        return text + "; no host has " + r.groups.name();
    if (r.plan || !run.is_complete()) return text;
    if (r.verb == host_verb::drain)
        return text + "; " + host_name(r.from) +
               " has no replica, and can be stopped; then remove it from --at";
    if (r.verb != host_verb::replace) return text;
    text += "; no group that was seen has " + host_name(r.from) + " as a member";
    if (run.groups.entries().empty())
        text += "\n" + host_name(r.from) +
                " is unknown to all groups on the hosts that answer: check its ID, unless it was "
                "replaced already";
    return text + "\na group that had replicas only on lost hosts must be restored from a backup";
}

inline ending report_of(host_request const& r, run_result const& run) {
    groups_by_text planned;
    groups_by_text warnings;
    groups_by_text failed;
    groups_by_text unknown;
    std::uint64_t done = 0;
    bool has_effect = false;  // a move has one before the old replica is gone
    std::string details;
    for (auto const& [group, e] : run.groups.entries()) {
        if (e.is_unchanged) continue;
        has_effect = has_effect || (e.has_succeeded && !e.last.at.empty());
        if (e.at == outcome_table::stage::done && !e.last.warning.empty())
            warnings.add("WARNING: " + e.last.warning, group);
        if (e.at != outcome_table::stage::done) {
            (e.may_have_run ? unknown : failed).add(e.why, group);
        } else if (!r.plan) {
            ++done;
            if (!e.last.enables.empty()) planned.add("enabled " + e.last.enables, group);
        } else if (!e.last.at.empty()) {
            planned.add(action_text(e.last), group);
            add_warnings(warnings, e.answer, group);
            // The plan of a single group is shown in full.
            details = ++done == 1 && !e.answer.empty()
                          ? "\n" + std::string{service::trimmed(e.answer)}
                          : "";
        }
    }
    ending e;
    if (run.groups.rounds() != 0)
        e.text =
            summary_text(r, run, done) + planned.lines() +
            (details.empty() ? warnings.lines() : details) +
            missing_lines(run.missing, r.verb == host_verb::replace || r.verb == host_verb::remove
                                           ? r.from
                                           : node_id{});
    if (run.may_be_undone && done != 0)
        e.text.append("\nwarning: ").append(service::autopilot_may_undo);
    std::vector<std::string> errors;
    if (!run.refusal.empty()) errors.push_back(printable_utf8(run.refusal));
    else if (r.verb == host_verb::destroy && !run.missing.empty() &&
             run.groups.entries().size() < r.groups.count())
        errors.push_back("a missing host may have " +
                         count_text(r.groups.count() - run.groups.entries().size()) +
                         " that no other host has; start it, and repeat the command");
    if (!failed.empty()) errors.push_back("these groups failed:" + failed.lines());
    if (!failed.empty() && run.refusal.empty() && run.groups.count(outcome_table::stage::open) != 0)
        errors.emplace_back("the time for waiting (--wait) is over; you can repeat the command");
    if (!unknown.empty())
        errors.push_back("the outcome is unknown for these groups; you can repeat the command:" +
                         unknown.lines());
    e.error = joined(errors, "\n");
    e.code = !unknown.empty() ? exit_code::unknown
             : errors.empty() ? exit_code::done
                              : exit_code::refused;
    auto const* const outcome = !unknown.empty() ? "unknown"
                                : errors.empty() ? (r.plan ? "planned" : "applied")
                                : r.plan || (done == 0 && !has_effect) ? "rejected"
                                                                       : "partial";
    e.fields = [=, is_plan = r.plan, same = run.groups.unchanged(),
                missing = run.missing](service::json_writer& out) {
        out.field("outcome", outcome).field("done", done).field("unchanged", same);
        if (is_plan) planned.write(out, "steps");
        if (is_plan || !warnings.empty()) warnings.write(out, "warnings");
        failed.write(out, "failed");
        unknown.write(out, "unknown");
        write_missing(out, missing);
    };
    return e;
}

}  // namespace quoratectl

#endif
