// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_SERVED_RULE_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_SERVED_RULE_HPP

#include <algorithm>
#include <atomic>
#include <memory>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/node/detail/rule_maker.hpp>
#include <quorate/observers/detail/exposition.hpp>
#include <quorate/piloting/detail/rule_follower.hpp>
#include <quorate/service/detail/admin/node_handle.hpp>
#include <quorate/service/detail/process/first_quorum.hpp>
#include <quorate/service/detail/process/log_line.hpp>
#include <quorate/service/process/options.hpp>
#include <quorate/service/process/voting_rule.hpp>
#include <string>
#include <utility>
#include <vector>

/// What a server process does with `serve_options::rule`.
namespace quorate::inline v1::service {

/// The rule as a node takes it.
template <class Quorum, class Terms>
[[gnu::cold]] ruling::shared_rule<Quorum> shared_rule_of(voting_rule const& rule) {
    if (!rule) return {};
    return ruling::share_rule<Quorum, Terms>(
        [own = rule](std::vector<first_member> const& voters, bool elections_must_meet) mutable {
            return own.make(voters, elections_must_meet);
        });
}

/// Why the server must not start with the list of `--bootstrap`; empty if it may. Without a value,
/// a cluster is founded pending if zones may still give it one, or if it has one server, which can
/// only grow. So is one of `--found`, whose list must not keep a server with data from starting.
template <class Quorum>
[[gnu::cold]] std::string refuse_first_voters(ruling::shared_rule<Quorum> const& rule,
                                              process_options const& o) {
    auto voters = o.members;
    std::erase_if(voters, [](first_member const& m) { return m.spare; });
    auto const value = rule.value_for(voters);
    bool const may_get_zones = value.uses_zones && !o.zone.empty();
    if (value.system || may_get_zones || o.may_have_data || voters.size() <= 1) return "";
    return "--bootstrap: " + value.why_not +
           (value.uses_zones ? "; give --zone to every server" : "");
}

/// The metrics of a program that names a rule.
inline std::string rule_metrics(bool differs) {
    observers::exposition out;
    out.gauge("quorate_system_differs_from_rule",
              "1 if the cluster decides by another quorum system than the program's rule.",
              differs ? 1 : 0);
    return out.take();
}

/// Logs when the cluster does not decide by the program's rule. At the leader, it replaces a
/// provisional majority of quorate 0.4 once the voters allow the rule. It belongs to the node's
/// thread, and the log must outlive the node.
class rule_watcher : public std::enable_shared_from_this<rule_watcher> {
public:
    /// Keeps `differs` up to date, for `rule_metrics`.
    rule_watcher(node_handle node, server_log& log, std::shared_ptr<std::atomic<bool>> differs)
        : node_{std::move(node)}, log_{log}, differs_{std::move(differs)} {}

    /// Call it periodically.
    void poll() {
        if (!is_asking_) ask({}, &rule_watcher::on_members);
    }

private:
    void ask(cluster_request request, void (rule_watcher::*next)(cluster_answer const&)) {
        is_asking_ = true;
        node_.run(std::move(request), [self = shared_from_this(), next](cluster_answer const& a) {
            self->is_asking_ = false;
            (*self.*next)(a);
        });
    }
    void on_members(cluster_answer const& a) {
        if (!a.view || !a.view->committed || !a.view->change.empty() || a.view->is_pending) return;
        auto const& v = *a.view;
        *differs_ = !v.system_warning.empty();
        if (std::exchange(warning_, v.system_warning) != v.system_warning) {
            if (!warning_.empty()) log_.warn(warning_);
            else if (v.rule == "follows") log_.info("the quorum system follows the program's rule");
        }
        if (v.leads && v.is_rule_due)
            ask({.verb = cluster_verb::rule, .based_on = v.at}, &rule_watcher::on_adopted);
    }
    void on_adopted(cluster_answer const& a) {
        if (a.kind == answer_kind::done) log_.info("adopted the program's rule: " + a.text);
        else if (a.kind == answer_kind::refused && std::exchange(refusal_, a.text) != a.text)
            log_.warn("cannot adopt the program's rule yet: " + a.text);
    }

    node_handle node_;
    server_log& log_;
    std::shared_ptr<std::atomic<bool>> differs_;
    std::string warning_;  ///< the last one
    std::string refusal_;  ///< the last one
    bool is_asking_ = false;
};

}  // namespace quorate::inline v1::service

#endif
