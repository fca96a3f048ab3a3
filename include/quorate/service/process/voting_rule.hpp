// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_VOTING_RULE_HPP
#define QUORATE_SERVICE_PROCESS_VOTING_RULE_HPP

#include <concepts>
#include <cstddef>
#include <functional>
#include <map>
#include <quorate/node/start.hpp>
#include <quorate/quorums/rule_of.hpp>
#include <quorate/service/process/without_exception.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// What a rule gives for some voters.
struct converted_rule {
    threshold_tree tree{};
    std::string why_not{};   ///< empty if `tree` is set
    bool uses_zones = true;  ///< false if no zones could change this result
};

/// Converts a rule's functions to trees. It remembers the results, because each needs up to 2^16
/// calls, and the autopilot asks at every tick. Only a program that names a rule compiles this.
template <class Commits, class Elects>
class rule_converter {
public:
    rule_converter(Commits commits, Elects elects)
        : commits_{std::move(commits)}, elects_{std::move(elects)} {}

    /// See `voting_rule::make`.
    converted_rule operator()(std::vector<first_member> const& members, bool elections_must_meet) {
        std::vector<rule_voter> voters;
        std::string key = elections_must_meet ? "meet:" : "";
        for (first_member const& m : members) {
            voters.emplace_back(m.id, m.zone);
            key.append(std::to_string(m.id.value)).append("=").append(m.zone).append(",");
        }
        if (known_.size() == known_max) known_.clear();
        auto const [at, is_new] = known_.try_emplace(std::move(key));
        converted_rule& r = at->second;
        if (is_new)
            r.why_not = without_exception("it", [&] {
                auto const error =
                    quorums::make_rule(voters, commits_, elects_, elections_must_meet, r.tree);
                r.uses_zones = error.uses_zones;
                return error.text();
            });
        return r;
    }

private:
    static constexpr std::size_t known_max = 128;

    Commits commits_;
    Elects elects_;
    std::map<std::string, converted_rule> known_;
};

}  // namespace quorate::inline v1::service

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
        : make_{service::rule_converter<Commits, Elects>{std::move(commits), std::move(elects)}} {}

    /// Whether there is a rule.
    explicit operator bool() const { return static_cast<bool>(make_); }
    /// The rule's value for these voters, or why there is none. Not thread-safe.
    /// Precondition: there is a rule.
    service::converted_rule make(std::vector<first_member> const& voters,
                                 bool elections_must_meet) {
        return make_(voters, elections_must_meet);
    }

private:
    std::function<service::converted_rule(std::vector<first_member> const&, bool)> make_;
};

}  // namespace quorate::inline v1

#endif
