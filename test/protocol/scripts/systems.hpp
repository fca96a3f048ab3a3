// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SCRIPTS_SYSTEMS_HPP
#define QUORATE_TEST_SCRIPTS_SYSTEMS_HPP

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <protocol/model/node.hpp>
#include <protocol/scripts/script.hpp>
#include <quorate/quorums/flexible.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/sets.hpp>
#include <quorate/term_policy.hpp>
#include <string>
#include <string_view>
#include <support/any_system.hpp>
#include <support/own_quorums.hpp>
#include <type_traits>
#include <vector>

/// Quorum systems as a script writes them.
namespace script {

/// "1,2|1,3"
inline std::vector<std::vector<std::uint64_t>> read_lists(std::string const& word) {
    std::vector<std::vector<std::uint64_t>> lists;
    for (std::size_t at = 0; at <= word.size();) {
        auto const end = std::min(word.find('|', at), word.size());
        lists.push_back(number_list(std::string_view{word}.substr(at, end - at)));
        at = end + 1;
    }
    return lists;
}

inline std::vector<quorate::node_id> read_ids(std::string const& word) {
    std::vector<quorate::node_id> ids;
    for (auto id : number_list(word)) ids.push_back({id});
    return ids;
}

/// "commit 1|2,3 elect 1,2" or "commit exactly 1 elect exactly 1", for these members: a bit for
/// each id.
inline quorate_test::any_rule read_rule(words& w, std::uint32_t who) {
    using quorate_test::any_rule;
    auto const table = [&](char const* what) {
        if (!w.accept(what)) throw error{"commit SETS elect SETS"};
        return w.accept("exactly") ? any_rule::exactly(w.number())
                                   : any_rule::listed(read_lists(w.next()));
    };
    auto const commit = table("commit");
    return any_rule::on(who, commit, table("elect"));
}

/// "250ms", "2s", or in election timeouts "1T", "3T".
inline quorate::duration to_duration(std::string_view word, quorate::core_options const& o) {
    if (word.ends_with("ms"))
        return std::chrono::milliseconds{words::to_number(word.substr(0, word.size() - 2))};
    auto const count = words::to_number(word.substr(0, word.empty() ? 0 : word.size() - 1));
    if (word.ends_with("s")) return std::chrono::seconds{count};
    if (word.ends_with("T")) return static_cast<std::int64_t>(count) * o.election_timeout;
    throw error{"not a duration (10ms, 2s, 1T): '" + std::string{word} + "'"};
}

/// "lease 750ms" behind a system, or nothing.
inline std::optional<any_system> read_lease(words& w, std::optional<any_system> q,
                                            quorate::core_options const& o) {
    if (q && w.accept("lease")) q = q->with_lease(to_duration(w.next(), o));
    return q;
}

/// A system of the kind that `like` has, as a change to it says it. Of majorities: 2,3,4. Of sets:
/// 1,2|1,3. Of thresholds: 3 2 1,2,3,4, three commit and two elect. Of any rule:
/// 2,3,4 commit 2,3|2,4 elect 2|3,4.
inline std::optional<any_system> read_system(words& w, any_system const& like) {
    if (like.is<quorate::majority>()) return quorate::majority::make(read_ids(w.next()));
    if (like.is<quorate::sets>()) return quorate::sets::make(read_lists(w.next()));
    if (like.is<quorate::flexible>()) {
        auto const commit = static_cast<std::uint32_t>(w.number());
        auto const elect = static_cast<std::uint32_t>(w.number());
        return quorate::flexible::make(read_ids(w.next()), {commit, elect});
    }
    std::uint32_t who = 0;
    for (auto id : number_list(w.next())) {
        if (id == 0 || id > quorate_test::four_ids.size()) throw error{"ids 1 to 4"};
        who |= 1U << (id - 1);
    }
    return read_rule(w, who);
}

// ---- and the other way, as a search tells what it found

/// "1,3" for 0b101
inline std::string words_of_ids(std::uint64_t who) {
    std::string out;
    for (std::uint64_t id = 1; who != 0; ++id, who >>= 1U)
        if ((who & 1U) != 0) out += (out.empty() ? "" : ",") + std::to_string(id);
    return out;
}

/// A bit for each id.
inline std::uint64_t ids_of(any_system const& q) {
    std::uint64_t who = 0;
    for (quorate::node_id id : q.members()) who |= std::uint64_t{1} << (id.value - 1);
    return who;
}
inline quorate::slot_set slots_of(any_system const& q, std::uint64_t who) {
    return quorate::slots_where(
        q, [&](quorate::node_id id) { return ((who >> (id.value - 1)) & 1U) != 0; });
}

/// The least sets that `decides(who)`: "1,2|1,3".
template <class F>
std::string words_of_sets(std::uint64_t all, F decides) {
    std::string out;
    for (std::uint64_t who = 1; who <= all; ++who) {
        bool least = (who & ~all) == 0 && decides(who);
        for (std::uint64_t one = 1; least && one <= who; one <<= 1U)
            least = (who & one) == 0 || !decides(who & ~one);
        if (least) out += (out.empty() ? "" : "|") + words_of_ids(who);
    }
    return out;
}

/// What read_lease reads.
inline std::string words_of_lease(any_system const& q) {
    auto const ms = q.lease() / std::chrono::milliseconds{1};
    return ms == 0 ? "" : " lease " + std::to_string(ms) + "ms";
}

/// What read_system reads.
inline std::string words_of(any_system const& q) {
    auto const all = ids_of(q);
    auto const commits = [&](std::uint64_t who) { return q.commits(slots_of(q, who)); };
    auto const elects = [&](std::uint64_t who) { return q.elects(slots_of(q, who)); };
    if (q.is<quorate::majority>()) return words_of_ids(all);
    if (q.is<quorate::sets>()) return words_of_sets(all, commits);
    if (auto const* counts = q.get_if<quorate::flexible>()) {
        auto const [commit, elect] = counts->needed();
        return std::to_string(commit) + " " + std::to_string(elect) + " " + words_of_ids(all);
    }
    return words_of_ids(all) + " commit " + words_of_sets(all, commits) + " elect " +
           words_of_sets(all, elects);
}

/// As `change` takes it, learners included.
inline std::string words_of(electorate const& e) {
    std::uint64_t learners = 0;
    for (auto const& m : e.members)
        if (!e.is_voter(m.who)) learners |= std::uint64_t{1} << (m.who.id.value - 1);
    return words_of(e.quorum) + words_of_lease(e.quorum) +
           (learners != 0 ? " learners " + words_of_ids(learners) : "");
}

/// What begins a script with the nodes 1, 2, ... of this system, and so many others.
template <class Terms>
std::string words_of_cluster(any_system const& q, std::size_t spares) {
    std::string out = "cluster ";
    if constexpr (std::is_same_v<Terms, quorate::distinct_terms>) out += "distinct ";
    auto const words = words_of(q);
    auto const count = std::to_string(std::popcount(ids_of(q)));
    if (q.is<quorate::majority>()) out += count;
    else if (q.is<quorate::sets>()) out += "sets " + words;
    else if (q.is<quorate::flexible>()) out += words.substr(0, words.rfind(' ') + 1) + count;
    else out += "rule " + count + words.substr(words.find(' '));
    out += words_of_lease(q);
    if (spares != 0) out += " spare " + std::to_string(spares);
    return out;
}

}  // namespace script

#endif
