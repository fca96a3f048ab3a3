// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_VOTING_RULE_HPP
#define QUORATE_SERVICE_PROCESS_VOTING_RULE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <concepts>
#include <cstddef>
#include <functional>
#include <quorate/node/detail/rule_converter.hpp>
#include <quorate/node/start.hpp>
#include <quorate/quorums/rule_of.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1 {

/// A quorum rule that a service applies to its voters and their zones, whichever they are
/// (doc/serve.md). It is empty by default.
///
///     {.rule = [](quorate::votes v) { return v.count() * 2 > v.total() && v.zones() >= 2; }}
///     {.rule = {commits, elects}}
///
/// The functions are those of `rule_of`, and are copied. They are called at any time until `serve`
/// returns, on the thread that has called it, and must depend only on their argument. If one
/// throws, the rule has no value for those voters, and the server continues.
///
/// The stored system is provisional if the cluster was upgraded while it used a majority in place
/// of the rule. The cluster then gets the rule as soon as its voters allow that, and each server
/// logs a warning until then. If your own quorum type has only one form of a majority, that counts
/// as provisional while the rule has no value for the voters.
///
/// If the rule has no value for a `--bootstrap` list of several voters, the server refuses to
/// start, unless its `--zone` could help. A rule about zones has no value for two zones that differ
/// only in case.
///
/// A program with a rule still links `quorate::serve`. An embedded node takes the same rule, which
/// its `server` or `admin_server` applies too.
class voting_rule {
public:
    voting_rule() = default;
    template <class Commits, class Elects = std::nullptr_t>
        requires(!std::same_as<Commits, voting_rule>)
    voting_rule(Commits commits, Elects elects = nullptr)
        : make_{ruling::rule_converter<Commits, Elects>{std::move(commits), std::move(elects)}} {}

    /// Whether there is a rule.
    explicit operator bool() const { return static_cast<bool>(make_); }
    /// The rule's value for these voters, or why there is none. Not thread-safe.
    /// Precondition: there is a rule.
    ruling::rule_value<threshold_tree> make(std::vector<first_member> const& voters,
                                            bool elections_must_meet) {
        return make_(voters, elections_must_meet);
    }

private:
    std::function<ruling::rule_value<threshold_tree>(std::vector<first_member> const&, bool)> make_;
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
