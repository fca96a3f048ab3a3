// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <atomic>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <future>
#include <new>
#include <vector>
#include "tools.hpp"

// The limits are those of libstdc++ and glibc on 64 bits.
#if defined(__GLIBC__) && defined(__GLIBCXX__) && defined(__LP64__) && !defined(_GLIBCXX_DEBUG)
#include <malloc.h>

namespace host_test {

/// What this program has allocated with operator new, and not freed.
inline std::atomic<std::int64_t> heap_bytes{0};

/// A large block is a buffer of a whole host, whose size depends on timing, so it does not count.
inline std::int64_t counted_size(void* block) {
    auto const bytes = ::malloc_usable_size(block) + sizeof(std::size_t);
    return block && bytes < (32U << 10U) ? static_cast<std::int64_t>(bytes) : 0;
}

}  // namespace host_test

[[gnu::noinline]] void* operator new(std::size_t size) {
    void* const block = std::malloc(size);
    if (!block) throw std::bad_alloc{};
    host_test::heap_bytes += host_test::counted_size(block);
    return block;
}
[[gnu::noinline]] void operator delete(void* block) noexcept {
    host_test::heap_bytes -= host_test::counted_size(block);
    std::free(block);
}
void operator delete(void* block, std::size_t) noexcept { operator delete(block); }

BOOST_AUTO_TEST_SUITE(host_memory)

using namespace host_test;

struct measured_fleet : fleet<> {
    static constexpr std::uint64_t groups = 100;

    /// Host 1 leads all groups. There are no further elections, which would add entries.
    measured_fleet() {
        configure = [](auto& o) {
            o.node.core.election_timeout = 2 * patience;
            o.node.forward_timeout = patience;
            o.addresses.clear();
        };
        open_all(3);
        first = members();
        first.front().priority = 1;
        BOOST_REQUIRE(!create(1, {groups + 1}, first));  // the hosts connect
        BOOST_REQUIRE(eventually([&] { return all_rest(); }));
        empty = heap_bytes;
    }
    /// Whether a replica comes to take at most this much once all groups rest.
    bool shrinks_to(std::int64_t bytes_max) {
        auto const bytes = [&] { return (heap_bytes - empty) / std::int64_t{3 * groups}; };
        bool const does = eventually([&] { return all_rest() && bytes() <= bytes_max; });
        BOOST_TEST_MESSAGE("a replica takes " << bytes() << " bytes");
        return does;
    }
    /// Each replica writes, reads, and takes a snapshot. The order keeps the logs repeatable.
    void use(group_id group) {
        for (auto& each : hosts)
            BOOST_REQUIRE(!completed(
                [&](auto h) { each.second.find(group)->async_propose(1, std::move(h)); }));
        for (auto& each : hosts) {
            auto const node = each.second.find(group);
            std::vector<std::future<error_code>> reads(10);
            for (auto& read : reads)
                read =
                    started([&](auto h) { node->async_read([](numbers const&) {}, std::move(h)); });
            for (auto& read : reads) BOOST_REQUIRE(!result_of(read));
            BOOST_REQUIRE(!completed([&](auto h) { node->async_take_snapshot(std::move(h)); }));
        }
    }

    std::vector<first_member> first;
    std::int64_t empty = 0;
};

BOOST_FIXTURE_TEST_CASE(a_resting_replica_is_small_even_if_it_was_busy, measured_fleet) {
    for (std::uint64_t g = 1; g <= groups; ++g) BOOST_REQUIRE(!create(1, {g}, first));
    BOOST_REQUIRE(eventually([&] {
        return at(2).status().resting == groups + 1 && at(3).status().resting == groups + 1;
    }));
    BOOST_REQUIRE(shrinks_to(11'770));

    // The log and the snapshots grow. The second round also fails if a replica has forgotten, at
    // rest, how many writes it has forwarded.
    for (std::int64_t const bytes_max : {13'100, 13'900}) {
        for (std::uint64_t g = 1; g <= groups; ++g) use({g});
        BOOST_REQUIRE(shrinks_to(bytes_max));
    }
}

BOOST_AUTO_TEST_SUITE_END()

#endif
