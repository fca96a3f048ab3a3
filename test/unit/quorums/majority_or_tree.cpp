// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/quorums/detail/from_tree.hpp>
#include <quorate/quorums/detail/majority_or_tree.hpp>

BOOST_AUTO_TEST_SUITE(quorums_majority_or_tree)

using namespace quorate;
using compact = quorums::majority_or_tree;

static_assert(check_quorum_system<compact>());
static_assert(sizeof(compact) <= sizeof(majority) + sizeof(void*));

template <class Held>
void check_same_as(Held const& held) {
    compact const q{held};
    writer own;
    writer plain;
    quorums::encode_quorum(own, q);
    quorums::encode_quorum(plain, held);
    BOOST_TEST(std::ranges::equal(own.view(), plain.view()));
    reader in{plain.view()};
    BOOST_TEST((quorums::decode_quorum<compact>(in) == q));
    BOOST_TEST(kind_of(q) == kind_of(held));
    for (std::uint64_t bits = 0; bits < 16; ++bits)
        for (auto const which : {question::commits, question::elects})
            BOOST_TEST(quorums::decides(q, which, slot_set{bits}) ==
                       quorums::decides(held, which, slot_set{bits}));
    renaming const moved[] = {{{1}, {9}}};
    BOOST_TEST((renamed(q, moved) == compact{renamed(held, moved).value()}));
    BOOST_TEST((quorums::from_tree(threshold_tree::from(q).value(), compact{}) == q));
}

BOOST_AUTO_TEST_CASE(it_behaves_like_the_system_that_it_holds) {
    check_same_as(majority::of(1, 2, 3, 4));
    check_same_as(threshold_tree::of("commit 2 of (a,b,c,d) elect 3 of (a,b,c,d)"));
}

BOOST_AUTO_TEST_SUITE_END()
