// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/core/detail/term_history.hpp>
#include <quorate/types.hpp>

BOOST_AUTO_TEST_SUITE(core_term_history)

using namespace quorate;
using core::term_history;

BOOST_AUTO_TEST_CASE(an_entry_contradicts_a_history_that_cannot_have_its_term) {
    term_history const history{{{2}, {3}}, {{4}, {5}}};
    std::uint64_t const term_at[] = {0, 0, 0, 2, 2, 4, 4};  // 0 is unknown
    for (std::uint64_t i = 0; i != 7; ++i)
        for (std::uint64_t t = 1; t != 6; ++t)
            BOOST_TEST(core::contradicts(history, {{t}, {i}}) ==
                       (term_at[i] == 0 ? 2 < t : term_at[i] != t));
}

BOOST_AUTO_TEST_CASE(a_history_keeps_the_first_index_of_its_newest_terms) {
    term_history history;
    for (std::uint64_t i = 2; i != 202; ++i) core::extend(history, {{i / 2}, {i}});
    BOOST_TEST(history.size() == 64U);
    BOOST_CHECK((history.front() == term_run{{37}, {74}}));
    BOOST_CHECK((history.back() == term_run{{100}, {200}}));
}

BOOST_AUTO_TEST_CASE(only_a_history_that_leads_to_its_snapshot_decodes) {
    log_id const last{{4}, {9}};
    term_history const valid{{{2}, {3}}, {{4}, {9}}};
    auto const bytes = core::encode_history(valid);
    BOOST_CHECK(core::decode_history(bytes.view(), last) == valid);
    for (std::size_t size = 0; size != bytes.size(); ++size)
        BOOST_TEST(core::decode_history(bytes.view().first(size), last).empty());
    term_history const invalid[] = {{{{2}, {3}}, {{4}, {10}}},
                                    {{{2}, {3}}, {{4}, {3}}},
                                    {{{5}, {3}}, {{4}, {9}}},
                                    {{{2}, {0}}, {{4}, {9}}}};
    for (auto const& history : invalid)
        BOOST_TEST(core::decode_history(core::encode_history(history).view(), last).empty());
}

BOOST_AUTO_TEST_SUITE_END()
