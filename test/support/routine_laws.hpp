// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_ROUTINE_LAWS_HPP
#define QUORATE_TEST_SUPPORT_ROUTINE_LAWS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/quorum_system.hpp>
#include <quorate/time.hpp>
#include <string>
#include <vector>

namespace quorate_test {

/// O44: what an operator may expect of a cluster whose network and disks are sound. It sees only
/// what the nodes report. All limits are in election timeouts.
class routine_laws {
public:
    static constexpr int replay_max = 60;   ///< what a slow machine may take after a start
    static constexpr int pause_max = 20;    ///< between two writes, while a voter is ready
    static constexpr int unaware_max = 15;  ///< until a removed node knows it
    static constexpr int change_max = 200;

    /// Node n has slot n - 1.
    struct node {
        bool runs = false;
        std::uint64_t leads_in = 0;  ///< the term
        bool says_removed = false;
        bool replays = false;
        bool drops_slow_receiver = false;  ///< because its log has reached a limit
        quorate::instant last_write{};     ///< when the last one began that has succeeded here
        quorate::slot_set members{};       ///< by its newest configuration
        quorate::slot_set voters{};
    };

    routine_laws(quorate::duration timeout, quorate::instant now)
        : timeout_{timeout}, served_{now} {}

    /// The operator has done something that may cost the leader its term.
    void on_operation() { leaders_ = 0; }
    std::size_t leader() const { return leader_; }       ///< 0 if there is none
    quorate::instant served() const { return served_; }  ///< when the last successful write began
    bool is_voter(std::size_t n) const { return voters_.contains(n - 1); }

    /// Call whenever a node may have changed. Returns what is wrong, or an empty text.
    std::string check(std::vector<node> const& nodes, quorate::instant now) {
        if (seen_.empty())
            for (auto const& n : nodes) seen_.push_back({n.says_removed, false, now, now, now});
        auto const& newest = *std::ranges::max_element(nodes, {}, &node::leads_in);
        if (term_ < newest.leads_in) ++leaders_;
        leader_ = 0;
        if (newest.leads_in != 0 && term_ <= newest.leads_in) {
            leader_ = 1 + static_cast<std::size_t>(&newest - nodes.data());
            term_ = newest.leads_in;
            members_ = newest.members;
            voters_ = newest.voters;
        }
        // An election, and one transfer each for a replay, a removal and a priority.
        if (4 < leaders_) return "O44: the nodes pass the leadership around";
        for (std::size_t at = 0; at < nodes.size(); ++at)
            if (char const* const problem = check_node(nodes, at, now))
                return "O44: node " + std::to_string(at + 1) + " " + problem;
        return {};
    }

private:
    struct history {
        bool said_removed = false;
        bool knew_itself = false;  ///< as a member
        quorate::instant outside;  ///< when it was last no member
        quorate::instant excused;  ///< when it last had a reason not to know that it was removed
        quorate::instant unready;  ///< when it was last no voter that could serve
    };

    char const* check_node(std::vector<node> const& nodes, std::size_t at, quorate::instant now) {
        auto const& n = nodes[at];
        auto& h = seen_[at];
        bool const is_member = members_.contains(at);
        bool const is_news = n.says_removed && !h.said_removed;
        h.said_removed = n.says_removed;
        h.knew_itself = h.knew_itself || n.members.contains(at);
        if (!is_member) h.outside = now;
        // An answer may have been under way.
        if (is_news && h.outside + timeout_ / 4 < now) return "is a member, but says it is removed";

        bool const are_all_up = std::ranges::all_of(nodes, &node::runs);
        // A member that is being added again may have only an old configuration.
        bool const can_ask = are_all_up && h.knew_itself && !(n.voters & voters_).empty();
        if (is_member || n.says_removed || !can_ask) h.excused = now;
        if (h.excused + unaware_max * timeout_ < now) return "does not learn that it is removed";

        served_ = std::max(served_, n.last_write);
        if (!are_all_up || n.replays || !voters_.contains(at)) h.unready = now;
        if (std::max(served_, h.unready) + pause_max * timeout_ < now)
            return "could serve, but no write succeeds";
        return nullptr;
    }

    quorate::duration timeout_;
    quorate::instant served_;
    std::vector<history> seen_;
    std::uint64_t term_ = 0;
    std::size_t leader_ = 0;
    quorate::slot_set members_;  // by the newest leader
    quorate::slot_set voters_;
    int leaders_ = 0;
};

}  // namespace quorate_test

#endif
