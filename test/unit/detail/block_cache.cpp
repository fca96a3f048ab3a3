// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <new>
#include <quorate/detail/block_cache.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(codecs_block_cache)

struct cache_fixture {
    static constexpr std::size_t mib = 1U << 20U;

    ~cache_fixture() { take_all(); }
    void give(std::size_t size) {
        cache.give({static_cast<std::byte*>(::operator new(size)), size});
    }
    std::size_t take(std::size_t size, std::size_t slack) {
        auto const block = cache.take(size, slack);
        ::operator delete(block.data);
        return block.size;
    }
    std::vector<std::size_t> take_all() {
        std::vector<std::size_t> sizes;
        while (auto const size = take(0, SIZE_MAX)) sizes.push_back(size);
        return sizes;
    }

    quorate::codecs::block_cache cache;
};

BOOST_FIXTURE_TEST_CASE(a_block_is_reused_once_and_only_if_it_fits, cache_fixture) {
    give(mib);
    BOOST_TEST(take(mib + 1, mib) == 0U);
    BOOST_TEST(take(mib - 10, 9) == 0U);
    BOOST_TEST(take(mib - 10, 10) == mib);
    BOOST_TEST(take_all().empty());
}

BOOST_FIXTURE_TEST_CASE(it_keeps_the_newest_16_mib, cache_fixture) {
    for (std::size_t size = 1; size <= 9; ++size) give(size * mib);
    give(mib / 4 - 1);
    BOOST_TEST((take_all() == std::vector{8 * mib, 7 * mib}));
    for (int i = 0; i < 100; ++i) give(mib / 4);
    BOOST_TEST(take_all().size() == 64U);
}

BOOST_AUTO_TEST_SUITE_END()
