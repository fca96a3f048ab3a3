// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <new>
#include <support/raw_lockstep.hpp>

namespace {
thread_local std::size_t allocation_count = 0;
}  // namespace

// If these were inlined, g++ 12 would warn of a mismatch between new and free.
[[gnu::noinline]] void* operator new(std::size_t size) {
    ++allocation_count;
    if (void* const p = std::malloc(size)) return p;
    throw std::bad_alloc{};
}
// A sanitizer's own version would not call the one above, and so would not match free.
[[gnu::noinline]] void* operator new(std::size_t size, std::nothrow_t const&) noexcept {
    ++allocation_count;
    return std::malloc(size);
}
[[gnu::noinline]] void operator delete(void* p) noexcept { std::free(p); }
[[gnu::noinline]] void operator delete(void* p, std::size_t) noexcept { std::free(p); }

BOOST_AUTO_TEST_SUITE(raw_allocations)

namespace {

/// Each turn starts `width` writes, and as many reads at each node.
std::size_t allocations_of(raw_lockstep::cluster& c, std::uint64_t width, std::uint64_t turns) {
    auto const before = allocation_count;
    for (; turns != 0; --turns) {
        c.propose(width);
        for (auto& s : c.servers)
            for (std::uint64_t i = 0; i < width; ++i) raw_lockstep::require(s.raft.read(0, c.now));
        c.tick(std::chrono::milliseconds{10});
        c.flush();
    }
    return allocation_count - before;
}

void check_steady_state(std::uint64_t width) {
    raw_lockstep::cluster c;
    // Queues grow to their final size. The index of the records does so until a compaction.
    BOOST_TEST(allocations_of(c, width, std::max<std::uint64_t>(80, 6144 / width)) > 0U);
    for (auto& s : c.servers) s.raft.request_snapshot();
    allocations_of(c, width, 3);

    // These turns include a heartbeat and new blocks of entries, and end before the next snapshot.
    BOOST_TEST(allocations_of(c, width, std::max<std::uint64_t>(12, 1024 / width)) == 0U);

    allocations_of(c, 0, 5);
    for (auto const& s : c.servers) {
        BOOST_TEST(s.applied == c.proposed);
        BOOST_TEST(s.completions == (&s == &c.servers.front() ? 2 : 1) * c.proposed);
    }
}

}  // namespace

BOOST_AUTO_TEST_CASE(writes_and_reads_allocate_nothing_with_1_in_flight) { check_steady_state(1); }
BOOST_AUTO_TEST_CASE(writes_and_reads_allocate_nothing_with_64_in_flight) {
    check_steady_state(64);
}
BOOST_AUTO_TEST_CASE(writes_and_reads_allocate_nothing_with_1024_in_flight) {
    check_steady_state(1024);
}

BOOST_AUTO_TEST_SUITE_END()
