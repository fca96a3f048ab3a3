// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_DETAIL_RULE_CONVERTER_HPP
#define QUORATE_NODE_DETAIL_RULE_CONVERTER_HPP

#include <cstddef>
#include <map>
#include <quorate/driver/detail/calls/without_exception.hpp>
#include <quorate/node/detail/rule.hpp>
#include <quorate/node/start.hpp>
#include <quorate/quorums/rule_of.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::ruling {

/// Converts a rule's functions to trees. It remembers the results, because each needs up to 2^16
/// calls, and the autopilot asks at every tick. Not thread-safe.
template <class Commits, class Elects>
class rule_converter {
public:
    rule_converter(Commits commits, Elects elects)
        : commits_{std::move(commits)}, elects_{std::move(elects)} {}

    /// The rule's value for these voters, or why there is none. It does not throw.
    rule_value<threshold_tree> operator()(std::vector<first_member> const& members,
                                          bool elections_must_meet) {
        std::vector<rule_voter> voters;
        std::string key = elections_must_meet ? "meet:" : "";
        for (first_member const& m : members) {
            voters.emplace_back(m.id, m.zone);
            key.append(std::to_string(m.id.value)).append("=").append(m.zone).append(",");
        }
        if (known_.size() == known_max) known_.clear();
        auto const [at, is_new] = known_.try_emplace(std::move(key));
        auto& value = at->second;
        if (is_new)
            value.why_not = driver::without_exception("it", [&] {
                threshold_tree tree;
                auto const error =
                    quorums::make_rule(voters, commits_, elects_, elections_must_meet, tree);
                value.uses_zones = error.uses_zones;
                if (!error) value.system = tree;
                return error.text();
            });
        return value;
    }

private:
    static constexpr std::size_t known_max = 128;

    Commits commits_;
    Elects elects_;
    std::map<std::string, rule_value<threshold_tree>> known_;
};

}  // namespace quorate::inline v1::ruling

#endif
