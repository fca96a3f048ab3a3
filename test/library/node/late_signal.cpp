// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Real threads, files and io_uring, and a device that keeps a direct write for as long as the test
// wants. This file replaces `syscall` for its whole program; other tests pass through unchanged.

#ifdef __linux__

#include <dlfcn.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/syscall.h>
#include <unistd.h>
#include <array>
#include <atomic>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdarg>
#include <cstdint>
#include <filesystem>
#include <future>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <support/direct_writes.hpp>
#include <support/uring_tap.hpp>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>
#include "three_nodes.hpp"

BOOST_AUTO_TEST_SUITE(node_late_signal)

using namespace real_nodes;

namespace {

using call_arguments = std::array<long, 6>;

long real_call(long number, call_arguments const& a) {
    // No guarded static: a thread that waits for such a guard calls `syscall`.
    static constinit std::atomic<void*> found{nullptr};
    if (!found.load()) found = ::dlsym(RTLD_NEXT, "syscall");
    auto* const next = reinterpret_cast<long (*)(long, ...)>(found.load());
    return next(number, a[0], a[1], a[2], a[3], a[4], a[5]);
}

/// Keeps one write in its ring: the log believes that it is submitted, and the kernel gets it from
/// `release`. Any thread may call it.
class slow_device {
public:
    static slow_device& instance() {
        static slow_device one;
        return one;
    }

    /// Only rings that are set up in between can be slowed down.
    void attach() {
        std::lock_guard const lock{mutex_};
        is_attached_ = true;
        was_waited_for_ = false;
    }
    void detach() {
        std::lock_guard const lock{mutex_};
        is_attached_ = false;
        directory_.clear();
        signals_.clear();
        pass_on();
    }

    /// Keeps the next direct write to a file in this directory.
    void keep_next(std::string const& directory) {
        std::lock_guard const lock{mutex_};
        directory_ = std::filesystem::canonical(directory);
    }
    bool is_keeping() {
        std::lock_guard const lock{mutex_};
        return kept_ >= 0;
    }
    /// Whether a thread has blocked in the kernel for the write that was kept.
    bool was_waited_for() {
        std::lock_guard const lock{mutex_};
        return was_waited_for_;
    }
    /// The eventfd of the ring whose write is kept.
    int signal() {
        std::lock_guard const lock{mutex_};
        return signals_.at(kept_);
    }
    void release() {
        std::lock_guard const lock{mutex_};
        pass_on();
    }

    long call(long number, call_arguments const& a) {
        if (intercepts(number, a)) return 1;
        long const result = real_call(number, a);
        if (number == SYS_io_uring_setup) {
            std::lock_guard const lock{mutex_};
            if (is_attached_) uring_tap::note_ring(result);
        }
        return result;
    }

private:
    bool intercepts(long number, call_arguments const& a) {
        std::lock_guard const lock{mutex_};
        if (!is_attached_) return false;
        long const ring = a[0];
        if (number == SYS_io_uring_register && a[1] == IORING_REGISTER_EVENTFD)
            signals_[ring] = *reinterpret_cast<int const*>(a[2]);  // NOLINT(*-no-int-to-ptr)
        if (number != SYS_io_uring_enter) return false;
        if (ring == kept_) {  // The test fails then, and must not hang.
            was_waited_for_ = true;
            pass_on();
            return false;
        }
        auto const* const request = uring_tap::request_of(ring);
        if (directory_.empty() || a[1] == 0 || !request || request->len == 0) return false;
        std::error_code unknown;
        auto const file =
            std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(request->fd), unknown);
        if (file.parent_path() != directory_) return false;
        directory_.clear();
        kept_ = ring;
        return true;
    }
    void pass_on() {
        if (kept_ >= 0) real_call(SYS_io_uring_enter, {std::exchange(kept_, -1), 1});
    }

    std::mutex mutex_;
    bool is_attached_ = false;
    bool was_waited_for_ = false;
    std::filesystem::path directory_;  ///< empty if no write shall be kept
    long kept_ = -1;                   ///< the ring
    std::map<long, int> signals_;      ///< by ring
};

/// The error and the value with which an operation completes.
using result = std::pair<error_code, std::int64_t>;

/// Calls `begin(handler)`. The handler may run on any thread.
std::future<result> start(auto begin) {
    std::promise<result> promise;
    auto future = promise.get_future();
    begin([p = std::move(promise)](error_code ec, std::int64_t value = 0) mutable {
        p.set_value({ec, value});
    });
    return future;
}
bool is_ready(std::future<result> const& f, std::chrono::milliseconds limit = 0ms) {
    return f.wait_for(limit) == std::future_status::ready;
}
result finish(std::future<result> f) {
    BOOST_REQUIRE(is_ready(f, 60s));
    return f.get();
}
std::future<result> increment(node_type& node) {
    return start([&](auto done) { node.async_propose(1, std::move(done)); });
}
/// Calls `step()`, which waits for an operation, until `holds()`.
void repeat_until(auto holds, auto step) {
    auto const end = std::chrono::steady_clock::now() + 60s;
    while (!holds()) {
        BOOST_REQUIRE(std::chrono::steady_clock::now() < end);
        step();
    }
}

/// Nodes whose context runs on two threads, with one thread for all their disks.
struct threaded_nodes : three_nodes {
    threaded_nodes() { device.attach(); }
    ~threaded_nodes() {
        device.detach();
        context.stop();
        for (auto& thread : threads) thread.join();
    }
    threaded_nodes(threaded_nodes const&) = delete;
    threaded_nodes& operator=(threaded_nodes const&) = delete;

    void run_on_threads() {
        context.restart();
        for (int i = 0; i < 2; ++i)
            threads.emplace_back(
                [this, work = boost::asio::make_work_guard(context)] { context.run(); });
    }
    /// Returns after the strand of this node has answered a request.
    static void visit(node_type& node) {
        finish(node_late_signal::start([&](auto done) {
            node.async_membership(
                [d = std::move(done)](error_code ec, auto const&) mutable { d(ec); });
        }));
    }
    /// Signals the end of the kept write, which has not ended, and waits until the node has read
    /// the signal. A signal that is sent after that one is read only by the next wait, so the
    /// second round proves that the node has handled the first signal.
    void signal_early(node_type& node) {
        int const signal = device.signal();
        for (int round = 0; round < 2; ++round) {
            BOOST_REQUIRE(::eventfd_write(signal, 1) == 0);
            ::pollfd unread{.fd = signal, .events = POLLIN, .revents = 0};
            repeat_until([&] { return device.was_waited_for() || ::poll(&unread, 1, 0) == 0; },
                         [&] { visit(node); });
        }
        BOOST_REQUIRE(!device.was_waited_for());
    }

    slow_device& device = slow_device::instance();
    std::vector<std::thread> threads;
};

}  // namespace

// (rule: confirmed-or-synced)
BOOST_AUTO_TEST_CASE(a_write_is_acknowledged_when_it_ends_and_not_at_an_early_signal,
                     *boost::unit_test::precondition(wal_test::has_direct_writes)) {
    threaded_nodes t;
    t.make(1);
    t.run_on_threads();
    auto& node = *t.nodes[0];
    auto const started = finish(start([&](auto done) {
        node.async_bootstrap(
            {{{1}, "127.0.0.1:0"}},
            [d = std::move(done)](error_code ec, quorate::start_report const&) mutable { d(ec); });
    }));
    BOOST_REQUIRE(!started.first);
    repeat_until([&] { return !finish(increment(node)).first; }, [&] { t.visit(node); });

    t.device.keep_next(t.directory.path() + "/1");
    std::future<result> write;
    repeat_until([&] { return t.device.is_keeping(); },
                 [&] {
                     if (!write.valid() || is_ready(write)) write = increment(node);
                     t.visit(node);
                 });
    // The kept write may hold only a mark or an earlier entry; this one is durable after it.
    write = increment(node);
    t.signal_early(node);
    BOOST_TEST(!is_ready(write));
    t.device.release();
    auto const written = finish(std::move(write));
    BOOST_TEST(!written.first);
    BOOST_TEST(!t.device.was_waited_for());
}

// (rule: stalled-leader-offers-office)
// (rule: lock-outlasts-writes)
BOOST_AUTO_TEST_CASE(a_leader_whose_signal_is_late_hands_over_and_its_stop_waits_for_the_write,
                     *boost::unit_test::precondition(wal_test::has_direct_writes)) {
    threaded_nodes t;
    t.start();
    auto const id = t.leader()->status().id.value;
    auto& slow = *t.nodes[id - 1];
    auto& other = *t.nodes[id % 3];
    t.run_on_threads();
    std::int64_t acknowledged = 0;
    auto const write = [&] { acknowledged += finish(increment(other)).first ? 0 : 1; };
    auto const write_more = [&] {
        repeat_until([&, goal = acknowledged + 20] { return goal <= acknowledged; }, write);
    };

    t.device.keep_next(t.directory.path() + "/" + std::to_string(id));
    repeat_until([&] { return t.device.is_keeping(); }, write);
    // The other two nodes need the one thread for the disks, and those of the context.
    write_more();
    repeat_until([&] { return !slow.status().is_leader(); }, write);

    auto const address = slow.local_address();
    auto stop = start([&](auto done) { slow.async_stop(std::move(done)); });
    repeat_until([&] { return slow.status().state != quorate::run_state::running; }, write);
    t.signal_early(slow);
    write_more();
    BOOST_TEST(!is_ready(stop));
    t.device.release();
    auto const stopped = finish(std::move(stop));
    BOOST_TEST(!stopped.first);
    BOOST_TEST(!t.device.was_waited_for());

    t.ports.assign(id, address);
    t.make(id);
    auto& again = *t.nodes.back();
    auto const opened = finish(start([&](auto done) {
        again.async_open(
            [d = std::move(done)](error_code ec, quorate::start_report const&) mutable { d(ec); });
    }));
    BOOST_REQUIRE(!opened.first);
    result seen;
    auto const reads = [&] {
        seen = finish(start([&](auto done) {
            again.async_read([](counter const& c) { return c.value; }, std::move(done));
        }));
        return !seen.first;
    };
    auto const before = acknowledged;
    repeat_until(reads, write);
    BOOST_TEST(seen.second >= before);
}

BOOST_AUTO_TEST_SUITE_END()

// The caller may pass fewer than six arguments, so the last one may lie in its stack frame.
// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name)
extern "C" [[gnu::no_sanitize_address]] long syscall(long number, ...) noexcept {
    node_late_signal::call_arguments a{};
    std::va_list given;
    va_start(given, number);
    for (long& each : a) each = va_arg(given, long);
    va_end(given);
    bool const is_uring = number == SYS_io_uring_setup || number == SYS_io_uring_enter ||
                          number == SYS_io_uring_register;
    return is_uring ? node_late_signal::slow_device::instance().call(number, a)
                    : node_late_signal::real_call(number, a);
}

#endif
