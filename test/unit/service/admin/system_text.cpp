// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <array>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/quorums/joint.hpp>
#include <quorate/quorums/tie_break.hpp>
#include <quorate/service/detail/admin/cluster_request.hpp>
#include <quorate/service/detail/admin/system_text.hpp>
#include <string>
#include <string_view>

BOOST_AUTO_TEST_SUITE(service_admin_system_text)

using namespace quorate::service;
using namespace std::chrono_literals;
using quorate::leased;
using quorate::majority;
using quorate::threshold_tree;

namespace {

/// The system after an operator has given this text, or the error.
template <class Quorum>
std::string after(char const* text, Quorum q = {}) {
    auto const error = read_system(text, q);
    auto const lease = quorate::quorums::lease_of(q) == 750ms ? " leased" : "";
    return error.empty() ? system_text(q) + lease : "refused";
}

/// One voter, which decides alone. The type has no gates.
struct dictator {
    static constexpr std::string_view name = "dictator";
    static std::optional<dictator> from_tree(threshold_tree const& tree) {
        return tree.members().size() == 1 ? std::optional{dictator{{tree.members()[0]}}}
                                          : std::nullopt;
    }
    auto const& members() const { return voter; }
    bool is_quorum(quorate::slot_set s) const { return s.contains(0); }
    void encode(quorate::writer&) const {}
    static std::optional<dictator> decode(quorate::reader&) { return std::nullopt; }
    friend bool operator==(dictator const&, dictator const&) = default;
    std::array<quorate::node_id, 1> voter{};
};

}  // namespace

BOOST_AUTO_TEST_CASE(each_type_takes_the_texts_that_it_can_hold) {
    auto const* const plain = "majority of (1,2,3)";
    auto const* const uneven = "commit 2 of (1, 2, 3, 4) elect 3 of (1, 2, 3, 4)";
    auto const* const heavy = "3 of (1:2, 2, 3, 4)";
    auto const* const nested = "2 of (2 of (1, 2, 3), 2 of (4, 5, 6), 7)";
    auto const as_tree = [](char const* text) { return after<threshold_tree>(text); };
    BOOST_TEST(after<majority>("2 of (3, 2, 1)") == plain);
    for (auto const* text : {uneven, heavy, nested})
        BOOST_TEST(as_tree(text) == threshold_tree::of(text).text());
    BOOST_TEST(after<majority>(uneven) == "refused");
    BOOST_TEST(after<quorate::flexible>(plain) == plain);
    BOOST_TEST(after<quorate::flexible>(uneven) == as_tree(uneven));
    BOOST_TEST(after<quorate::flexible>(heavy) == "refused");
    BOOST_TEST(after<quorate::weighted>(heavy) == as_tree(heavy));
    BOOST_TEST(after<quorate::weighted>(uneven) == as_tree(uneven));
    BOOST_TEST(after<quorate::weighted>(nested) == "refused");
    BOOST_TEST(after<quorate::sets>(uneven) == "refused");
    BOOST_TEST(after<dictator>("1 of (4)") == "dictator of (4)");
    BOOST_TEST(after<dictator>(plain) == "refused");
    BOOST_TEST(as_tree("1 of (1, 2)") == "refused");  // its quorums do not intersect

    quorate::sets listed;
    BOOST_TEST(read_system(plain, listed) == "");
    BOOST_TEST((listed == quorate::sets::of({{1, 2}, {1, 3}, {2, 3}})));
}

BOOST_AUTO_TEST_CASE(a_majority_is_held_as_one_where_the_type_can) {
    quorate::one_of<threshold_tree, majority> q;
    BOOST_TEST(read_system("2 of (1, 2, 3)", q) == "");
    BOOST_TEST(q.get_if<majority>());
    BOOST_TEST(read_system("3 of (1:2, 2, 3, 4)", q) == "");
    BOOST_TEST(q.get_if<threshold_tree>());
}

BOOST_AUTO_TEST_CASE(no_change_ends_a_lease_unnoticed) {
    leased<majority> const now{majority::of(1), 750ms};
    BOOST_TEST(after("2 of (1, 2, 3)", now) == "majority of (1,2,3) leased");
    BOOST_TEST((majority_of({{1}, {2}}, now) == leased<majority>{majority::of(1, 2), 750ms}));
    quorate::one_of<majority, threshold_tree, leased<majority>> const held{now};
    BOOST_TEST(after("2 of (1, 2, 3)", held) == "majority of (1,2,3) leased");
    BOOST_TEST(after("3 of (1:2, 2, 3, 4)", held) == "refused");
}

BOOST_AUTO_TEST_CASE(logs_and_the_tool_print_one_text_that_reads_back) {
    using namespace quorate;
    auto const check = [](auto const& q) {
        auto const logged = membership::rule_text(q);
        BOOST_TEST(membership::without_lease(logged) == system_text(q));
        BOOST_TEST(refuse_system_syntax(logged) == "", logged);
        auto const tree = threshold_tree::of(system_text(q));
        BOOST_TEST(system_text(tree) == system_text(q));
        BOOST_REQUIRE(std::ranges::equal(tree.members(), q.members()));
        for (std::uint64_t bits = 0; bits >> tree.members().size() == 0; ++bits)
            for (auto const which : {question::commits, question::elects})
                BOOST_TEST(quorums::decides(tree, which, slot_set{bits}) ==
                           quorums::decides(q, which, slot_set{bits}));
    };
    auto const three = majority::of(1, 2, 3);
    auto const other = majority::of(4, 5, 6);
    check(three);
    check(majority::of(1, std::uint64_t{1} << 40U, UINT64_MAX));
    check(flexible::of({.commit = 2, .elect = 3}, 1, 2, 3, 4));
    check(weighted::of({{1, 3}, {2, 1}, {3, 1}}));
    check(sets::of({{1, 2}, {2, 3}, {1, 3}}));
    check(tie_break::of(1, 2, 3, 4));
    check(joint{three, other});
    check(threshold_tree::of("2 of (1, 2, 3)"));
    check(one_of<majority, threshold_tree>{threshold_tree::of("2 of (1, 1 of (2, 3))")});
    check(leased{three, 750ms});
}

BOOST_AUTO_TEST_CASE(a_text_may_name_the_present_lease_or_have_the_former_braces) {
    leased const now{majority::of(1), 750ms};
    BOOST_TEST(after("majority of (1,2) with a lease of 750 ms\r\n", now) ==
               "majority of (1,2) leased");
    BOOST_TEST(after("majority of (1,2) with a lease of 75 ms", now) == "refused");
    BOOST_TEST(after<majority>("majority of (1,2) with a lease of 750 ms") == "refused");
    BOOST_TEST(after<majority>("majority of {1, 2, 3}") == "majority of (1,2,3)");
    BOOST_TEST(after<majority>("majority of {1, 2, 3)") == "refused");
}

BOOST_AUTO_TEST_SUITE_END()
