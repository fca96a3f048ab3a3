// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/driver/snapshots/chunk_window.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_snapshots_chunk_window)

using quorate::driver::chunk_window;

namespace {

std::vector<std::uint32_t> all_next(chunk_window& w) {
    std::vector<std::uint32_t> asked;
    while (auto const n = w.next()) asked.push_back(*n);
    return asked;
}
using numbers = std::vector<std::uint32_t>;

}  // namespace

BOOST_AUTO_TEST_CASE(a_few_are_asked_for_ahead_of_what_is_written) {
    chunk_window w{0, 6};
    BOOST_TEST(all_next(w) == (numbers{0, 1, 2, 3}));
    BOOST_TEST(w.take(0));
    BOOST_TEST(w.take(1));
    BOOST_TEST(all_next(w) == numbers{});  // nothing is written yet
    w.written(2);
    BOOST_TEST(all_next(w) == (numbers{4, 5}));
    for (std::uint32_t n = 2; n < 6; ++n) BOOST_TEST(w.take(n));
    BOOST_TEST(!w.is_whole());
    w.written(6);
    BOOST_TEST(w.is_whole());
    BOOST_TEST(all_next(w) == numbers{});
}

BOOST_AUTO_TEST_CASE(it_goes_on_behind_what_is_there) {
    chunk_window w{5, 6};
    BOOST_TEST(all_next(w) == numbers{5});
    chunk_window const nothing{0, 0};
    BOOST_TEST(nothing.is_whole());
}

BOOST_AUTO_TEST_CASE(a_chunk_is_taken_once_and_only_if_it_was_asked_for) {
    chunk_window w{0, 3};
    BOOST_TEST(!w.take(0));
    BOOST_TEST(all_next(w).size() == 3U);
    BOOST_TEST(w.take(0));
    BOOST_TEST(!w.take(0));
}

BOOST_AUTO_TEST_CASE(answers_that_overtake_others_wait_for_them) {
    chunk_window w{0, 6};
    all_next(w);
    BOOST_TEST(w.take(2));
    BOOST_TEST(w.take(1));
    BOOST_TEST(!w.take(2));
    BOOST_TEST(!w.has_ready());
    w.again();
    BOOST_TEST(all_next(w) == (numbers{0, 3}));
    BOOST_TEST(w.take(0));
    BOOST_TEST(w.is_ready(2));
    BOOST_TEST(!w.is_ready(3));
    w.written(3);
    BOOST_TEST(!w.has_ready());
    BOOST_TEST(all_next(w) == (numbers{4, 5}));
    for (std::uint32_t n : {5U, 4U, 3U}) BOOST_TEST(w.take(n));
    BOOST_TEST(w.is_ready(5));
}

BOOST_AUTO_TEST_CASE(what_was_lost_or_damaged_is_asked_for_again) {
    chunk_window w{0, 6};
    all_next(w);
    w.take(0);
    w.again();
    BOOST_TEST(all_next(w) == (numbers{1, 2, 3}));
    w.take(1);
    w.take(2);
    w.refuse(1);
    BOOST_TEST(all_next(w) == (numbers{1, 2, 3, 4}));
}

BOOST_AUTO_TEST_CASE(a_larger_buffer_puts_no_more_chunks_on_the_network) {
    quorate::driver::chunk_window w{0, 100, 10};
    std::uint32_t requested = 0;
    for (std::uint32_t arrived = 0; arrived != 10; ++arrived) {
        while (w.next()) ++requested;
        BOOST_TEST(requested == (arrived < 6 ? arrived + 4 : 10U));
        BOOST_TEST(w.take(arrived));
    }
    w.written(1);
    BOOST_TEST((w.next() == 10U));
    BOOST_TEST(!w.next());
}

BOOST_AUTO_TEST_SUITE_END()
