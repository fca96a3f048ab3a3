// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_LAWS_WITNESSES_HPP
#define QUORATE_TEST_LAWS_WITNESSES_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/testing/detail/laws/text.hpp>
#include <quorate/types.hpp>
#include <string>
#include <vector>

/// The laws of a cluster with witnesses. A data voter is a voter that is not a witness.
namespace laws {

using namespace quorate::testing::laws;

/// A committed command is on the disk of a data voter (rule: data-decides-alone). Facts: the index
/// of the command, and the voters whose disks hold that entry.
inline std::string command_is_stored(quorate::log_index at,
                                     std::vector<quorate::member_id> const& holders) {
    for (auto const& who : holders)
        if (!quorate::is_witness(who.store)) return {};
    return "commits the command at " + text(at) + ", which is on no data voter's disk";
}

/// A voter, and the last entry on its disk.
struct voter_log {
    quorate::member_id who;
    quorate::log_id last;
};

/// While a leader reports protection, every set of voters that commits and elects can elect a data
/// voter (rule: protected-is-proven; rule: witness-trails). Facts: the voters that are able to
/// vote, and the leader's configuration as a rule with `commits(pred)` and `elects(pred)`.
template <class Rule>
std::string protection_is_true(std::vector<voter_log> const& voters, Rule const& rule) {
    for (std::uint64_t set = 1; set < std::uint64_t{1} << voters.size(); ++set) {
        std::vector<voter_log> up;
        for (std::size_t i = 0; i < voters.size(); ++i)
            if ((set >> i & 1U) != 0) up.push_back(voters[i]);
        auto const is_up = [&](quorate::member_id who) {
            return std::ranges::find(up, who, &voter_log::who) != up.end();
        };
        auto const can_win = [&](voter_log const& candidate) {
            auto const grants = [&](quorate::member_id who) {
                auto const voter = std::ranges::find(up, who, &voter_log::who);
                return voter != up.end() && voter->last <= candidate.last;
            };
            return !quorate::is_witness(candidate.who.store) && rule.elects(grants);
        };
        if (!rule.elects(is_up) || std::ranges::any_of(up, can_win) || !rule.commits(is_up))
            continue;
        std::string names;
        for (auto const& v : up) names += (names.empty() ? "" : ", ") + text(v.who.id);
        return "reports protection, but {" + names + "} can elect no data voter";
    }
    return {};
}

}  // namespace laws

#endif
