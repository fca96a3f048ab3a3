// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <functional>
#include <new>
#include <quorate/client.hpp>
#include <quorate/codec.hpp>
#include <quorate/detail/block_cache.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/server.hpp>
#include <quorate/turn_done.hpp>
#include <span>
#include <string>
#include <support/lone_host.hpp>
#include <support/lone_node.hpp>
#include <utility>
#include "embedded_cluster.hpp"
#include "three_nodes.hpp"

namespace {
std::atomic<std::size_t> allocated{0};
std::atomic<std::size_t> allocated_bytes{0};
std::atomic<std::size_t> freed{0};
std::atomic<std::size_t> by_asio{0};
}  // namespace

// Of the whole program; only this file looks at the count.
void* operator new(std::size_t size) {
    ++allocated;
    allocated_bytes += size;
    if (void* const p = std::malloc(size)) return p;
    throw std::bad_alloc{};
}
#ifdef __GLIBC__
// Asio takes its memory here, when it has none to use again.
extern "C" void* aligned_alloc(std::size_t alignment, std::size_t size) noexcept {
    ++by_asio;
    void* p = nullptr;
    return ::posix_memalign(&p, std::max(alignment, sizeof p), size) == 0 ? p : nullptr;
}
#endif
void operator delete(void* p) noexcept {
    if (p) ++freed;
    std::free(p);
}
void operator delete(void* p, std::size_t) noexcept { operator delete(p); }

BOOST_AUTO_TEST_SUITE(node_allocations)

using namespace real_nodes;

namespace {

/// So many writes are under way at any time. Each completion starts the next one.
struct writer_of {
    node_type& leader;
    int left = 0;
    int running = 0;

    void write() {
        --left;
        ++running;
        leader.async_propose(1, [this](error_code ec, std::int64_t) {
            --running;
            if (!ec && left > 0) write();
        });
    }
};

/// What one write allocates, on all nodes together.
double allocations_of_one(three_nodes& t, int width, int count) {
    writer_of w{*t.leader()};
    auto const run = [&](int writes) {
        w.left = writes;
        for (int i = 0; i < width; ++i) w.write();
        BOOST_REQUIRE(t.run_until([&] { return w.running == 0; }));
        BOOST_REQUIRE(w.left <= 0);
    };
    run(count);  // queues and buffers get the size that they need
    auto const before = allocated.load();
    run(count);
    return static_cast<double>(allocated - before) / count;
}

struct summing {
    using command = std::int64_t;
    using result = std::int64_t;
    result apply(command by) { return sum += by; }
    void save(quorate::writer& out) const { out(sum); }
    void load(quorate::reader& in) { in(sum); }
    std::int64_t sum = 0;
};

/// It keeps each completion until the next batch has begun.
struct deferring {
    using command = std::int64_t;
    using result = std::int64_t;
    void apply(std::span<command> commands, std::span<result> results, quorate::turn_done done) {
        for (std::size_t i = 0; i != commands.size(); ++i) results[i] += sum += commands[i];
        last = std::move(done);
    }
    static inline quorate::turn_done last;
    std::int64_t sum = 0;
};

}  // namespace

// The machine allocates nothing. The memory of an operation serves the next one, so there is on
// each node one buffer for a batch of entries.
BOOST_AUTO_TEST_CASE(an_entry_in_steady_state_allocates_nothing) {
    three_nodes t;
    t.start();
    auto const before = by_asio.load();
    BOOST_TEST(allocations_of_one(t, 256, 20000) < 0.1);
    BOOST_TEST(by_asio - before < 20000U);  // of twice as many writes; handlers are posted together
}

// Of two nodes, each write waits for both. Of three, one may fall behind, and its queues then grow
// as often as the delays of its disk reach a new maximum.
BOOST_AUTO_TEST_CASE(a_single_write_allocates_one_buffer_on_each_node) {
    three_nodes t;
    t.start(2);
    BOOST_TEST(allocations_of_one(t, 1, 300) < 2.1);
}

struct hashing {
    using command = std::string;
    using result = std::uint64_t;
    static result apply(command const& c) { return std::hash<std::string>{}(c); }
    std::uint8_t unused = 0;
};

// The server decodes a command to check it, and the node to apply it. All other buffers are reused.
BOOST_AUTO_TEST_CASE(a_large_command_allocates_only_its_two_decodings) {
    wal_test::temporary_directory const directory;
    boost::asio::thread_pool disk{1};
    boost::asio::io_context context;
    quorate::node<quorate::sessions<hashing>> node{
        context.get_executor(), quorate_test::lone_node_options(directory.path(), disk)};
    quorate::server_options options;
    options.listen = "0";
    options.log = [](auto) {};
    quorate::server const server{node, options};
    node.async_bootstrap({{{1}, "127.0.0.1:0"}}, [](error_code, quorate::start_report const&) {});
    quorate::client<hashing> client{
        context.get_executor(),
        {.servers = {server.local_address()}, .timeout = std::chrono::minutes{2}}};
    std::string command;
    while (command.size() < (1U << 20U)) command += std::to_string(command.size());
    auto least = SIZE_MAX;  // the first writes fill the cache, and some begin a new segment
    for (int round = 0; round < 5; ++round) {
        auto const before = allocated_bytes.load();
        for (int i = 0; i < 4; ++i) {
            ++command.back();
            bool is_done = false;
            client.async_propose(command, [&](error_code ec, std::uint64_t hash) {
                BOOST_TEST((!ec && hash == hashing::apply(command)));
                is_done = true;
            });
            while (!is_done) context.run_one();
        }
        least = std::min(least, (allocated_bytes - before) / 4);
    }
    BOOST_TEST_MESSAGE("a command allocates " << least << " bytes");
    if (quorate::codecs::caches_blocks) BOOST_TEST(least < command.size() * 5 / 2);
}

BOOST_AUTO_TEST_CASE(a_write_in_a_window_allocates_nothing) {
    quorate::sessions<summing> machine;
    quorate::entry_place const at{{1, 1}, {{1}, {1}}};
    auto const session = machine.apply(quorate::open_session{1}, at).session;
    quorate::writer out;
    std::size_t before = 0;
    for (std::uint64_t number = 1; number <= 5000; ++number) {
        if (number == 2000) before = allocated;
        auto const lowest = number - (number - 1) % 1024;  // bursts that fill the window
        decltype(machine)::command c =
            quorate::once_in_window<std::int64_t>{session, number, lowest, 1, {7}, 1};
        out.clear();
        quorate::encode_value(out, c);
        if (quorate::decode_value(out.view(), c)) machine.apply(std::move(c), at);
    }
    auto const after = allocated.load();
    BOOST_TEST(after == before);
    BOOST_TEST(machine.machine().sum == 5000);
}

// With sessions, each of these committed writes is a batch.
BOOST_AUTO_TEST_CASE(a_deferred_batch_allocates_nothing) {
    using machine = quorate::sessions<deferring>;
    quorate_test::embedded_cluster<machine> c{[](std::uint64_t) { return machine{}; }, 1};
    c.launch_all();
    BOOST_REQUIRE(c.has_caught_up(1));
    quorate_test::outcome_of_call<quorate::proposal_result<machine>> written;
    std::size_t count = 0;
    for (int round = 1; round <= 2; ++round) {  // the first one makes the buffers
        for (int i = 0; i != 50; ++i) c[1].async_propose(machine::command{1}, written.handler());
        c.settle();
        auto const before = allocated + by_asio;
        for (int i = 0; i != 50; ++i) {
            count = allocated + by_asio - before;  // without the end of the turn
            deferring::last();
            c.settle();
        }
        BOOST_TEST(written.value.what == 50 * round);
    }
    BOOST_TEST(count == 0U);
}

BOOST_AUTO_TEST_CASE(the_links_of_a_host_allocate_nothing_for_a_message) {
    using namespace hosting_test;
    lone_host host;
    lone_replica replica{host, 7};
    replica.meet(2);
    auto const in = message_of(2, 7, messages::heartbeat{});
    auto out = in;
    std::swap(out.message.from, out.message.to);
    auto const exchange = [&] {
        for (int i = 0; i < 1000; ++i) {
            host.receive(in);
            host.pulse_from(2);
            replica.end.send(parcel{out});
            replica.end.flush();
            if (i % 10 == 0) host.run();
        }
        host.run();
        return std::exchange(replica.parcels, 0) + host.wire.flushed.size();
    };
    exchange();
    host.wire.flushed.clear();
    auto const before = allocated.load();
    auto const carried = exchange();
    auto const count = allocated.load() - before;
    BOOST_TEST(carried == 2000U);
    BOOST_TEST(count < 10U);
}

BOOST_AUTO_TEST_CASE(introductions_of_another_host_leave_no_memory_behind) {
    using namespace hosting_test;
    hosting::link_listener listener;
    listener.on_unknown_group = [](group_id group, bool) { return group.value == 8; };
    lone_host host{{}, listener};
    lone_replica replica{host, 7};
    replica.meet(2);
    auto refused = replica_identity(2);
    refused.fingerprint = 1;
    auto const flood = [&] {
        for (std::uint64_t i = 0; i < 1000; ++i) {
            host.receive(2, {{7}, hosting::introduction::ended{}});
            for (auto const group : {std::uint64_t{7}, std::uint64_t{8}, 9 + i})
                host.receive(2, hello_of(refused, group));
            host.run();
            host.said();
            replica.heard();
        }
        return allocated.load() - freed.load();
    };
    auto const before = flood();
    auto const after = flood();
    BOOST_TEST(after < before + 10);
}

BOOST_AUTO_TEST_SUITE_END()
