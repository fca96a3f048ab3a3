// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <new>
#include <string>
#include <support/raw_lockstep.hpp>
#include "rig.hpp"

namespace {
thread_local std::size_t allocation_count = 0;
thread_local std::size_t heap_bytes = 0;

/// Each block begins with its size.
constexpr std::size_t prefix = alignof(std::max_align_t);

void* allocate(std::size_t size) {
    ++allocation_count;
    auto* const block = static_cast<char*>(std::malloc(prefix + size));
    if (!block) return nullptr;
    std::memcpy(block, &size, sizeof size);
    heap_bytes += size;
    return block + prefix;
}
void deallocate(void* p) {
    if (!p) return;
    auto* const block = static_cast<char*>(p) - prefix;
    std::size_t size = 0;
    std::memcpy(&size, block, sizeof size);
    heap_bytes -= size;
    std::free(block);
}
}  // namespace

// If these were inlined, g++ 12 would warn of a mismatch between new and free.
[[gnu::noinline]] void* operator new(std::size_t size) {
    if (void* const p = allocate(size)) return p;
    throw std::bad_alloc{};
}
// A sanitizer's own version would not call the one above, and so would not match free.
[[gnu::noinline]] void* operator new(std::size_t size, std::nothrow_t const&) noexcept {
    return allocate(size);
}
[[gnu::noinline]] void operator delete(void* p) noexcept { deallocate(p); }
[[gnu::noinline]] void operator delete(void* p, std::size_t) noexcept { deallocate(p); }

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

/// What is freed when the node is destroyed, which ends it.
std::size_t heap_of(raw_rig::test_node& s) {
    auto const used = [] {
        auto& cache = quorate::codecs::process_block_cache;
        while (auto* const block = cache.take(0, ~std::size_t{0}).data) ::operator delete(block);
        return heap_bytes;
    };
    auto const before = used();
    s.raft.reset();
    return before - used();
}

}  // namespace

// (rule: what-waits-is-bounded)
BOOST_AUTO_TEST_CASE(an_idle_node_frees_the_memory_of_a_burst_and_of_a_catch_up) {
    raw_rig::cluster c{{.cache_bytes_max = 1U << 16U}};
    c.bootstrap();
    c[3].is_cut_off = true;
    for (int i = 0; i < 5000; ++i) c[1].propose("small", ++c.last_tag);
    for (int i = 0; i < 3; ++i) c[1].propose(std::string(1U << 19U, 'x'), ++c.last_tag);
    c.run();
    c[3].is_cut_off = false;
    c.run(2500);
    BOOST_REQUIRE(c[1].has_ended(c.last_tag) && c[3].state == c[1].state);
    for (std::uint64_t const id : {1U, 2U, 3U}) BOOST_TEST(heap_of(c[id]) < 50'000U);
}

BOOST_AUTO_TEST_CASE(writes_and_reads_allocate_nothing_with_1_in_flight) { check_steady_state(1); }
BOOST_AUTO_TEST_CASE(writes_and_reads_allocate_nothing_with_64_in_flight) {
    check_steady_state(64);
}
BOOST_AUTO_TEST_CASE(writes_and_reads_allocate_nothing_with_1024_in_flight) {
    check_steady_state(1024);
}

BOOST_AUTO_TEST_SUITE_END()
