// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <deque>
#include <quorate/driver/detail/snapshots/chunk_window.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_snapshots_chunk_window)

using quorate::driver::chunk_window;
using namespace std::chrono_literals;

namespace {

std::vector<std::uint32_t> all_next(chunk_window& w) {
    std::vector<std::uint32_t> asked;
    while (auto const n = w.next()) asked.push_back(*n);
    return asked;
}
using numbers = std::vector<std::uint32_t>;

/// Transfers that share one connection with a fixed rate.
struct shared_path {
    quorate::duration round_trip = 100ms;
    std::uint32_t bytes_per_second = 40'000'000;
    std::uint32_t chunk_bytes = 256U << 10U;
    std::uint32_t transfers = 1;
};
struct path_use {
    double share = 0;  ///< of the connection's rate, from the first request on
    std::uint64_t peak_bytes = 0;
};
path_use transfer_over(shared_path const& path) {
    struct reply {
        quorate::instant at;
        chunk_window* to;
        std::uint32_t number;
    };
    auto const count = (256U << 20U) / path.chunk_bytes;
    auto const each = quorate::duration{1s} * path.chunk_bytes / path.bytes_per_second;
    std::vector windows(path.transfers, chunk_window{0, count, 4, path.chunk_bytes});
    std::deque<reply> wire;
    quorate::instant now{};
    quorate::instant last{};
    path_use use;
    for (;; wire.pop_front()) {
        for (auto& w : windows)
            while (auto const n = w.next(now)) {
                last = std::max(last, now + path.round_trip) + each;
                wire.push_back({last, &w, *n});
            }
        if (wire.empty()) break;
        use.peak_bytes = std::max<std::uint64_t>(use.peak_bytes, wire.size() * path.chunk_bytes);
        auto const& r = wire.front();
        now = r.at;
        BOOST_REQUIRE(r.to->take(r.number, now, 500ms));
        r.to->written(r.number + 1);
    }
    BOOST_TEST(std::ranges::all_of(windows, &chunk_window::is_whole));
    use.share = 1.0 * each * count * path.transfers / now.time_since_epoch();
    return use;
}

/// Answers all requests after 100 ms, ten times. Returns the next requests.
numbers after_growing(chunk_window& w) {
    for (int round = 0; round < 10; ++round)
        for (auto const n : all_next(w)) {
            w.take(n, quorate::instant{100ms}, 500ms);
            w.written(n + 1);
        }
    return all_next(w);
}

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

// (rule: snapshot-window-follows-the-link)
BOOST_AUTO_TEST_CASE(a_long_link_is_filled_with_chunks_of_any_size) {
    for (std::uint32_t const kib : {64U, 256U, 1024U}) {
        BOOST_TEST(transfer_over({.chunk_bytes = kib << 10U}).share > 0.9);
        auto const wide = transfer_over({.bytes_per_second = 1U << 30U, .chunk_bytes = kib << 10U});
        BOOST_TEST(wide.peak_bytes == 8U << 20U);
    }
}

BOOST_AUTO_TEST_CASE(the_window_stays_small_where_chunks_would_only_queue) {
    for (auto const& path :
         {shared_path{.round_trip = 1ms}, shared_path{.bytes_per_second = 1'000'000},
          shared_path{.bytes_per_second = 100'000, .transfers = 8}}) {
        auto const use = transfer_over(path);
        BOOST_TEST(use.share > 0.99);
        BOOST_TEST(use.peak_bytes <= path.transfers * 6 * path.chunk_bytes);
    }
}

BOOST_AUTO_TEST_CASE(eight_transfers_queue_for_less_than_a_second) {
    auto const use = transfer_over({.transfers = 8});
    BOOST_TEST(use.share > 0.99);
    BOOST_TEST(use.peak_bytes < shared_path{}.bytes_per_second);
}

BOOST_AUTO_TEST_CASE(each_stall_halves_the_largest_window) {
    chunk_window w{0, 10'000, 4, 256U << 10U};
    w.again();  // it has only waited for its turn
    for (std::size_t const size : {32U, 16U, 8U, 4U, 4U}) {
        BOOST_TEST(after_growing(w).size() == size);
        w.again();
    }
}

BOOST_AUTO_TEST_CASE(a_large_window_is_written_in_small_jobs) {
    chunk_window w{0, 10'000, 4, 256U << 10U};
    auto const asked = after_growing(w);
    for (auto const n : asked) w.take(n, quorate::instant{100ms}, 500ms);
    BOOST_TEST(std::ranges::count_if(asked, [&](auto n) { return w.is_ready(n); }) == 4);
    BOOST_TEST(!w.next());
}

BOOST_AUTO_TEST_CASE(only_the_lost_chunk_of_a_large_window_is_repeated) {
    chunk_window w{0, 10'000, 4, 256U << 10U};
    auto const asked = after_growing(w);
    for (auto const n : asked)
        if (n != asked.front()) w.take(n);
    w.again();
    BOOST_TEST(all_next(w) == numbers{asked.front()});
    w.take(asked.front());
    w.written(asked.back() + 1);
    BOOST_TEST((w.next() == asked.back() + 1));
}

BOOST_AUTO_TEST_SUITE_END()
