// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <array>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/quorums/gate_tree.hpp>
#include <quorate/testing/quorum_suite.hpp>
#include <span>
#include <string>
#include <string_view>
#include <support/kinds.hpp>
#include <vector>
#include "findings.hpp"

BOOST_AUTO_TEST_SUITE(testing_quorum_suite)

using namespace quorate;
using quorate::testing::quorum_suite;

namespace {

// A majority of three, with one thing wrong at a time; 20 members where the kit must search instead
// of ask all.
enum class wrong {
    nothing,
    not_closed,
    moody,
    no_quorum,
    disjoint,
    forgets,
    takes_any_bytes,
    gates
};

template <std::size_t N, bool SaysGates>
struct flawed {
    // If this were a template parameter, the suite would be compiled 16 times.
    static inline wrong what = wrong::nothing;
    static constexpr std::string_view name = "flawed";
    static constexpr int enough = static_cast<int>(N / 2 + 1);
    std::array<node_id, N> ids = [] {
        std::array<node_id, N> all{};
        for (std::size_t i = 0; i < N; ++i) all[i] = node_id{i + 1};
        return all;
    }();

    std::span<node_id const> members() const { return ids; }
    bool is_quorum(slot_set s) const {
        auto const known = (s & slot_set::first(N)).size();
        if (what == wrong::not_closed && known == static_cast<int>(N) - 1) return false;
        if (what == wrong::moody && known == enough) return (asked++ & 1) == 0;
        if (what == wrong::no_quorum) return false;
        if (what == wrong::disjoint) return known >= enough - 1;
        return known >= enough;
    }
    std::optional<gate_tree> gates(question) const
        requires(SaysGates)
    {
        return quorums::counting_gate(
            N, static_cast<std::size_t>(what == wrong::gates ? enough + 1 : enough));
    }
    friend bool operator==(flawed const&, flawed const&) = default;
    void encode(writer& out) const {
        if (what == wrong::forgets) return;
        for (auto id : ids) out.number(id);
    }
    static std::optional<flawed> decode(reader& in) {
        flawed q;
        if (what == wrong::forgets) {
            q.ids[0] = {99};
            return q;
        }
        for (auto& id : q.ids) id = in.number<node_id>();
        if (what != wrong::takes_any_bytes && (!in.ok() || !id_list::make(q.ids)))
            return std::nullopt;
        if (what == wrong::takes_any_bytes) q.ids[0] = {1};
        return q;
    }
    static inline int asked = 0;
};

template <std::size_t N = 3, bool SaysGates = (N > 16)>
std::string found(wrong what) {
    using system = flawed<N, SaysGates>;
    system::what = what;
    system::asked = 0;
    std::string all;
    for (auto const& finding : quorum_suite<sequential_terms>(system{})) all += finding + "\n";
    return all;
}
bool contains(std::string const& text, std::string const& part) {
    return text.find(part) != std::string::npos;
}

}  // namespace

BOOST_AUTO_TEST_CASE(our_own_systems_pass) {
    for (auto const& kind : quorate_test::kinds<sequential_terms>())
        for (auto const& finding : quorum_suite<sequential_terms>(kind.quorum))
            BOOST_ERROR(kind.name << ": " << finding);
    for (auto const& kind : quorate_test::kinds<distinct_terms>())
        for (auto const& finding : quorum_suite<distinct_terms>(kind.quorum))
            BOOST_ERROR(kind.name << ": " << finding);
    BOOST_TEST(found(wrong::nothing) == "");
    BOOST_TEST(found<20>(wrong::nothing) == "");
}

BOOST_AUTO_TEST_CASE(each_flaw_is_found) {
    BOOST_TEST(contains(found<5>(wrong::not_closed), "a superset of a quorum must be a quorum"));
    BOOST_TEST(contains(found<5>(wrong::not_closed), "unsafe quorum system: "));
    BOOST_TEST(contains(found(wrong::moody), "must get the same answer each time"));
    BOOST_TEST(contains(found(wrong::no_quorum), "the set of all members must be a quorum"));
    BOOST_TEST(contains(found(wrong::disjoint), "two leaders could win one term"));
    BOOST_TEST(contains(found(wrong::forgets), "encoding: "));
    BOOST_TEST(contains(found(wrong::takes_any_bytes), "encoding: "));
    BOOST_TEST(
        contains(found<3, true>(wrong::gates),
                 "gates: its threshold rules must accept the same node sets as the system does"));
}

BOOST_AUTO_TEST_CASE(each_flaw_of_a_large_system_is_found) {
    BOOST_TEST(contains(found<20>(wrong::not_closed), "a superset of a quorum must be a quorum"));
    BOOST_TEST(contains(found<20>(wrong::moody), "must get the same answer each time"));
    BOOST_TEST(contains(found<20>(wrong::no_quorum), "the set of all members must be a quorum"));
    BOOST_TEST(
        contains(found<20>(wrong::disjoint),
                 "gates: its threshold rules must accept the same node sets as the system does"));
    BOOST_TEST(
        contains(found<20>(wrong::gates),
                 "gates: its threshold rules must accept the same node sets as the system does"));
}

namespace {

enum class defect : std::uint8_t {
    none,
    claims_symmetry,
    commits_too_much,
    commits_too_little,
    narrows_indexes,
    loses_threshold,
    loses_lease,
    compares_too_little,
    wants_the_end,
    repeats_a_member,
    has_another_kind,
};

/// Has the optional members. Two of three members commit, and `votes` of them elect.
struct two_rules {
    static inline defect what = defect::none;
    static constexpr std::string_view name = "two_rules";
    std::uint8_t votes = 2;
    std::uint8_t lease_ms = 0;

    static std::array<node_id, 3> members() {
        return {{{1}, {2}, {what == defect::repeats_a_member ? 2U : 3U}}};
    }
    static std::string kind() { return what == defect::has_another_kind ? "other" : "two_rules"; }
    static bool commits(slot_set s) { return 2 <= (s & slot_set::first(3)).size(); }
    bool elects(slot_set s) const { return votes <= (s & slot_set::first(3)).size(); }
    bool symmetric() const { return votes == 2 || what == defect::claims_symmetry; }
    duration lease() const { return std::chrono::milliseconds{lease_ms}; }
    template <class Held>
    std::uint64_t commit_index(Held const& held) const {
        std::array<std::uint64_t, 3> all{held(0), held(1), held(2)};
        std::ranges::sort(all);
        if (what == defect::commits_too_much) return all[2];
        if (what == defect::commits_too_little) return all[0];
        return what == defect::narrows_indexes ? all[1] & 0xFFFF'FFFFU : all[1];
    }
    bool operator==(two_rules const& o) const {
        return what == defect::compares_too_little ||
               ((votes == o.votes || what == defect::loses_threshold) &&
                (lease_ms == o.lease_ms || what == defect::loses_lease));
    }
    void encode(writer& out) const {
        if (what != defect::loses_threshold) out.u8(votes);
        if (what != defect::loses_lease) out.u8(lease_ms);
    }
    static std::optional<two_rules> decode(reader& in) {
        two_rules q;
        if (what != defect::loses_threshold) q.votes = in.u8();
        if (what != defect::loses_lease) q.lease_ms = in.u8();
        if (what == defect::wants_the_end && !in.done()) return std::nullopt;
        return q.votes == 2 || q.votes == 3 ? std::optional{q} : std::nullopt;
    }
};

std::vector<std::string> findings_of(defect what) {
    two_rules::what = what;
    return quorum_suite<sequential_terms>(two_rules{3, 100});
}

}  // namespace

BOOST_AUTO_TEST_CASE(defects_of_optional_members_and_encodings_are_found) {
    for (auto const& finding : findings_of(defect::none)) BOOST_ERROR(finding);
    quorate_test::expect_finding(findings_of(defect::claims_symmetry), "symmetric:");
    quorate_test::expect_finding(findings_of(defect::commits_too_much), "commit_index:");
    quorate_test::expect_finding(findings_of(defect::commits_too_little), "commit_index:");
    quorate_test::expect_finding(findings_of(defect::narrows_indexes), "commit_index:");
    quorate_test::expect_finding(findings_of(defect::loses_threshold), "the same quorums");
    quorate_test::expect_finding(findings_of(defect::loses_lease), "the same lease");
    quorate_test::expect_finding(findings_of(defect::compares_too_little), "operator==:");
    quorate_test::expect_finding(findings_of(defect::wants_the_end), "further bytes");
    quorate_test::expect_finding(findings_of(defect::repeats_a_member), "IDs must be unique");
    quorate_test::expect_finding(findings_of(defect::has_another_kind), "kind()");
}

BOOST_AUTO_TEST_SUITE_END()
