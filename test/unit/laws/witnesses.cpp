// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <array>
#include <boost/test/unit_test.hpp>
#include <protocol/laws/witnesses.hpp>
#include <quorate/types.hpp>

BOOST_AUTO_TEST_SUITE(laws_witnesses)

namespace {

constexpr quorate::member_id first{{1}, {1, 1}};
constexpr quorate::member_id second{{2}, {2, 1}};
constexpr quorate::member_id third{{3}, {quorate::witness_mark, 1}};

/// Two of the three members elect, and `needed` commit.
struct two_elect {
    int needed = 2;

    template <class Pred>
    bool commits(Pred pred) const {
        return needed <= std::ranges::count_if(std::array{first, second, third}, pred);
    }
    template <class Pred>
    bool elects(Pred pred) const {
        return two_elect{}.commits(pred);
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_committed_command_is_on_the_disk_of_a_data_voter) {
    BOOST_TEST(::laws::command_is_stored({5}, {third, second}) == "");
    BOOST_TEST(::laws::command_is_stored({5}, {third}) ==
               "commits the command at 5, which is on no data voter's disk");
}

BOOST_AUTO_TEST_CASE(while_protected_every_quorum_can_elect_a_data_voter) {
    constexpr quorate::log_id stale{{2}, {7}};
    constexpr quorate::log_id fresh{{3}, {5}};
    auto const judge = [&](quorate::log_id of_witness, two_elect rule) {
        return ::laws::protection_is_true({{first, fresh}, {second, stale}, {third, of_witness}},
                                          rule);
    };
    BOOST_TEST(judge(stale, {}) == "");
    BOOST_TEST(judge(fresh, {}) == "reports protection, but {2, 3} can elect no data voter");
    BOOST_TEST(judge(fresh, {3}) == "");  // {2, 3} could not commit anyway
}

BOOST_AUTO_TEST_SUITE_END()
