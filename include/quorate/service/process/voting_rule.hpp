// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_VOTING_RULE_HPP
#define QUORATE_SERVICE_PROCESS_VOTING_RULE_HPP

#include <concepts>
#include <cstddef>
#include <functional>
#include <quorate/quorums/rule_of.hpp>
#include <span>
#include <string>
#include <utility>

namespace quorate::inline v1 {

/// A quorum rule that a service applies to its voters and their zones, whichever they are
/// (doc/serve_options.md). It is empty by default.
///
///     {.rule = [](quorate::votes v) { return v.count() * 2 > v.total() && v.zones() >= 2; }}
///     {.rule = {commits, elects}}
///
/// The functions are those of `rule_of`, and are copied. They are called at any time until `serve`
/// returns, on the thread that has called it, and must depend only on their argument. If one
/// throws, the rule has no value for those voters, and the server continues.
class voting_rule {
public:
    voting_rule() = default;
    template <class Commits, class Elects = std::nullptr_t>
        requires(!std::same_as<Commits, voting_rule>)
    voting_rule(Commits commits, Elects elects = nullptr)
        : make_{[commits = std::move(commits), elects = std::move(elects)](
                    std::span<voter const> voters, bool elections_must_meet, threshold_tree& out) {
              return quorums::make_rule(voters, commits, elects, elections_must_meet, out).text();
          }} {}

    /// Whether there is a rule.
    explicit operator bool() const { return static_cast<bool>(make_); }
    /// Sets `out` to the rule's value, or returns why there is none. Exceptions of the functions
    /// pass through. Precondition: there is a rule.
    std::string make(std::span<voter const> voters, bool elections_must_meet,
                     threshold_tree& out) const {
        return make_(voters, elections_must_meet, out);
    }

private:
    std::function<std::string(std::span<voter const>, bool, threshold_tree&)> make_;
};

}  // namespace quorate::inline v1

#endif
