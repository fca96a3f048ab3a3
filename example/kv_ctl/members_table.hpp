// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CTL_MEMBERS_TABLE_HPP
#define QUORATE_EXAMPLE_KV_CTL_MEMBERS_TABLE_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <kv_client/redis_connection.hpp>
#include <string>
#include <string_view>
#include <vector>

/// The reply to CLUSTER.MEMBERS, for people.
namespace kv_ctl {

/// The value of `name` in "id=1,address=...,lag=0".
inline std::string_view part(std::string_view line, std::string_view name) {
    while (!line.empty()) {
        auto const item = line.substr(0, line.find(','));
        line.remove_prefix(std::min(item.size() + 1, line.size()));
        if (item.starts_with(name) && item.substr(name.size()).starts_with('='))
            return item.substr(name.size() + 1);
    }
    return {};
}

/// Calls `f(line)` with what stands of each member.
template <class F>
void for_each_member(std::string_view text, F f) {
    constexpr std::string_view head = "\r\nmember:";
    for (auto at = text.find(head); at != std::string_view::npos; at = text.find(head, at + 1)) {
        auto const begin = at + head.size();
        f(text.substr(begin, text.find("\r\n", begin) - begin));
    }
}

/// Aligns the cells; `is_number(column)` says which are aligned to the right.
template <std::size_t N, class IsNumber>
std::string aligned(std::vector<std::array<std::string, N>> const& rows, IsNumber is_number) {
    std::array<std::size_t, N> width{};
    for (auto const& row : rows)
        for (std::size_t i = 0; i < N; ++i) width[i] = std::max(width[i], row[i].size());
    std::string out;
    for (auto const& row : rows) {
        for (std::size_t i = 0; i < N; ++i) {
            std::string const blanks(width[i] - row[i].size(), ' ');
            out += (i == 0 ? "" : "  ") +
                   (is_number(i) ? blanks + row[i] : row[i] + (i + 1 == N ? "" : blanks));
        }
        out += "\n";
    }
    return out;
}

inline std::string answer_of(std::string_view member, std::string_view asked) {
    if (part(member, "answers") == "?") return part(member, "id") == asked ? "was asked" : "?";
    if (part(member, "answers") != "yes") return "DOES NOT ANSWER";
    auto const sent = std::string{part(member, "snapshot")};
    return sent == "none"    ? "answers"
           : sent == "waits" ? "answers, waits for a snapshot"
                             : "answers, has " + sent + " % of a snapshot";
}

inline std::string state_of(std::string_view member, bool leads, std::string_view asked) {
    auto const id = std::string{part(member, "id")};
    auto const other_store = part(member, "other_store");
    if (other_store != "none")
        return "ANOTHER STORE " + std::string{other_store.substr(0, 8)} +
               "... answers there: wiped? then: kv_ctl replace " + id + " " +
               std::string{part(member, "address")};
    if (leads) return "leads";
    return answer_of(member, asked) +
           (part(member, "repairs") == "yes" ? ", REPAIRS ITS LOG: no vote until it is whole"
                                             : "") +
           (part(member, "refuses") == "yes" ? ", REFUSES ENTRIES: see doc/repair.md" : "");
}

inline std::string members_table(std::string_view text) {
    auto const field = [&](char const* name) { return kv_client::info_field(text, name); };
    std::vector<std::array<std::string, 6>> rows{
        {"id", "address", "role", "lag", "priority", "state"}};
    for_each_member(text, [&](std::string_view line) {
        auto const id = std::string{part(line, "id")};
        rows.push_back({id, std::string{part(line, "address")},
                        part(line, "votes") == "yes" ? "voter" : "learner",
                        std::string{part(line, "lag")}, std::string{part(line, "priority")},
                        state_of(line, id == field("leader"), field("asked"))});
    });
    std::string out = "decides: " + field("system") + "  (configuration " + field("index") +
                      (field("committed") == "yes" ? "" : ", not committed") + ", commit index " +
                      field("commit") + ")\n";
    if (auto const change = field("change"); change != "none") out += "under way: " + change + "\n";
    return out + aligned(rows, [](std::size_t i) { return i == 0 || i == 3 || i == 4; });
}

}  // namespace kv_ctl

#endif
