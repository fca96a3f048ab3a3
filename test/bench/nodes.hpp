// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_BENCH_NODES_HPP
#define QUORATE_TEST_BENCH_NODES_HPP

#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>
#include <array>
#include <atomic>
#include <boost/asio/bind_executor.hpp>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <deque>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate.hpp>
#include <quorate/log_stores/memory.hpp>
#include <quorate/quorums/detail/lease.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/snapshot_stores/memory.hpp>
#include <quorate/threaded_node.hpp>
#include <quorate/transports/in_process.hpp>
#include <span>
#include <string>
#include <support/reserved_address.hpp>
#include <thread>
#include <type_traits>
#include <utility>
#include <vector>
#include "costs.hpp"
#include "distance.hpp"
#include "measure.hpp"
#include "skeleton.hpp"
#include "trace.hpp"

/// Three nodes, whose leader has a number of proposals under way at any time.
namespace quorate_bench {

using quorate::error_code;

/// Keeps nothing: what is measured is the log.
struct sink {
    using command = std::string;
    using result = std::uint64_t;
    result apply(command const& c) { return bytes += c.size(); }
    void save(quorate::writer& out) const { out.u64(bytes); }
    void load(quorate::reader& in) { bytes = in.u64(); }
    std::uint64_t bytes = 0;
};

struct in_memory : quorate::default_policies {
    using log_store = quorate::log_stores::memory;
    using snapshot_store = quorate::snapshot_stores::memory;
};
struct in_one_thread : in_memory {
    using transport = quorate::transports::in_process;
};

struct settings {
    std::vector<std::uint32_t> widths{1, 16, 64, 256, 1024};
    std::size_t payload_bytes = 256;
    std::chrono::milliseconds per_point{500};
    std::string directory = std::filesystem::temp_directory_path().string();
    std::size_t members = 3;
    bool direct_writes = true;
    bool inline_writes = false;
    int threads = 1;                         ///< of each node's context
    bool has_disk_pool = true;               ///< else these threads write the log, too
    std::chrono::milliseconds round_trip{};  ///< between two nodes, beyond what it takes anyway
    std::vector<std::string> doors{};        ///< where nodes that are far apart reach each other
    bool has_own_thread = false;  ///< a threaded_node; `threads` above 1 run the load's handlers
};

enum class operation : std::uint8_t { write, read };

/// Runs all widths one after the other, behind two seconds with 256 that do not count: fresh memory
/// and fresh files are slower. Each completion starts the next operation. Of many one in sixteen is
/// timed: to look at the clock for each would take a tenth of the time of a small one. The
/// other fifteen write nothing that threads share, so that handlers can run in parallel.
template <class Node>
class closed_loop {
public:
    using report = std::function<void(point const&)>;
    using executor = boost::asio::io_context::executor_type;
    closed_loop(Node& n, executor handlers, operation what, settings const& how,
                std::span<tally const> nodes, report r)
        : node_{n},
          handlers_{std::move(handlers)},
          what_{what},
          how_{how},
          nodes_{nodes},
          report_{std::move(r)},
          payload_(how.payload_bytes, 'x') {}

    /// Begins when this holds of the node.
    void begin(quorate::condition const& when) {
        node_.async_wait(when, [this](error_code ec, auto const&) {
            // A read ends when a quorum has answered the new leader.
            if (!ec)
                node_.async_read(
                    [](sink const&) {},
                    boost::asio::bind_executor(handlers_, [this](error_code) { begin(); }));
        });
    }
    /// Begins now. For writes, `Node` needs only `async_propose`.
    void begin() {
        auto const lock = lock_if_shared();
        next();
    }

private:
    /// A sequence of operations, each started by the completion of the previous one.
    struct client {
        steady::time_point sent;  ///< the epoch if this client is not timed
        std::uint64_t done;
    };

    /// Of large commands the node takes fewer than 256 at a time.
    std::uint32_t warm_width() const { return how_.payload_bytes <= (64U << 10U) ? 256 : 16; }
    void next() {
        if (at_ == how_.widths.size()) return;
        width_ = has_warmed_up_ ? how_.widths[at_] : warm_width();
        lasts_ = has_warmed_up_ ? how_.per_point : std::chrono::milliseconds{2000};
        latencies_.clear();
        failed_ = 0;
        done_ = 0;
        taken_ = sum_of(nodes_);
        begin_ = steady::now();
        warm_ = begin_ + lasts_ / 10;
        is_over_ = false;
        running_ = width_;
        for (std::uint32_t i = 0; i < width_; ++i)
            start({width_ <= 64 || i % 16 == 0 ? begin_ : steady::time_point{}, 0});
    }
    void start(client c) {
        if (trace::shared != nullptr && try_start_traced(c)) return;
        auto handler = boost::asio::bind_executor(
            handlers_, [this, c](error_code ec, auto...) { end(ec, c); });
        if constexpr (requires { typename Node::quorum; })  // a client cannot send a function
            if (what_ == operation::read)
                return node_.async_read([](sink const&) {}, std::move(handler));
        node_.async_propose(payload_, std::move(handler));
    }
    /// Considers every 61st write, so that writes at all places of a batch are traced.
    bool try_start_traced(client c) {
        if (!has_warmed_up_ || (++starts_ % 61 != 0 && width_ != 1)) return false;
        auto tagged = payload_;
        if (!sampler_.try_begin(tagged.data(), steady::now())) return false;
        node_.async_propose(tagged, [this, c](error_code ec, auto) {
            trace::pass(trace::completed);
            end(ec, c);
        });
        return true;
    }
    void end(error_code ec, client c) {
        ++c.done;
        if (c.sent != steady::time_point{}) {
            auto const now = steady::now();
            if (ec || lasts_ <= now - begin_) is_over_ = true;
            auto const lock = lock_if_shared();
            if (!ec && warm_ <= c.sent) latencies_.push_back(microseconds(now - c.sent));
            c.sent = now;
        }
        if (!ec && !is_over_) return start(c);
        auto const lock = lock_if_shared();
        done_ += c.done;
        if (ec) ++failed_;
        if (--running_ == 0) finish(steady::now());
    }
    std::unique_lock<std::mutex> lock_if_shared() {
        return 1 < how_.threads ? std::unique_lock{guard_} : std::unique_lock<std::mutex>{};
    }
    void finish(steady::time_point now) {
        if (!std::exchange(has_warmed_up_, true)) return next();
        auto p = summary(width_, latencies_, 1);
        ++at_;
        p.per_second = static_cast<double>(done_) / (microseconds(now - begin_) / 1e6);
        p.failed = failed_;
        p.each = costs::of_one(taken_, sum_of(nodes_), static_cast<double>(done_));
        sampler_.finish();
        report_(p);
        next();
    }

    std::mutex guard_;  ///< a context with several threads runs several handlers at once
    Node& node_;
    executor handlers_;
    operation what_;
    settings const& how_;
    std::span<tally const> nodes_;
    report report_;
    std::string payload_;
    std::size_t at_ = 0;
    bool has_warmed_up_ = false;
    std::uint32_t width_ = 0;  ///< now, as is the next one
    std::chrono::milliseconds lasts_{};
    steady::time_point begin_;
    steady::time_point warm_;
    std::uint32_t running_ = 0;
    std::uint32_t failed_ = 0;
    std::atomic<bool> is_over_{false};
    std::uint64_t done_ = 0;
    costs taken_;  ///< by all nodes, before this width
    std::vector<double> latencies_;
    trace::sampler sampler_;
    std::uint64_t starts_ = 0;
};

inline std::vector<std::string> free_addresses(int count) {
    std::vector<std::string> addresses(static_cast<std::size_t>(count));
    for (auto& address : addresses) address = quorate_test::reserved_address();
    return addresses;
}

template <class Quorum>
Quorum majority_of(std::vector<quorate::first_member> const& members) {
    auto all = quorate::driver::majority_of<quorate::majority>(members);
    if constexpr (quorate::quorums::lease_holder<Quorum>)
        return {std::move(all), std::chrono::milliseconds{750}};
    else return all;
}

/// Node 1 bootstraps, the others join.
template <class Node>
void start(Node& node, std::uint64_t id, std::vector<std::string> const& addresses) {
    auto const started = [id](error_code ec, quorate::start_report const& report) {
        check(!ec, "node " + std::to_string(id) + ": " + report.text);
    };
    if (id != 1) return node.async_join(started);
    std::vector<quorate::first_member> members;
    for (std::size_t i = 0; i < addresses.size(); ++i) members.push_back({{i + 1}, addresses[i]});
    node.async_bootstrap(members, quorate_bench::majority_of<typename Node::quorum>(members),
                         started);
}

/// Calls `work` in a new process, which runs until it is killed.
template <class Work>
::pid_t start_process(Work work) {
    auto const child = ::fork();
    check(child >= 0, "no process");
    if (child != 0) return child;
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);  // no child outlives a benchmark that ends early
    work();
    std::abort();
}

/// Child processes that count their costs, and report points to their parent.
class child_processes {
public:
    explicit child_processes(std::size_t count) : tallies_{shared_tallies(count)} {
        check(::pipe(pipe_.data()) == 0, "no pipe");
    }
    child_processes(child_processes const&) = delete;
    child_processes& operator=(child_processes const&) = delete;
    ~child_processes() {
        for (auto const child : children_) ::kill(child, SIGKILL);
        for (auto const child : children_) ::waitpid(child, nullptr, 0);
        for (int const end : pipe_) ::close(end);
        ::munmap(tallies_.data(), tallies_.size_bytes());
    }

    /// Calls `work` in the next process, which runs until it is killed.
    template <class Work>
    void start(Work work) {
        adopt(start_process([&] {
            trace::process_node = started_;
            counted = &tallies_[started_];
            counted->process = ::getpid();
            work();
        }));
        ++started_;
    }
    /// Also ends this process, whose costs do not count.
    void adopt(::pid_t child) { children_.push_back(child); }
    /// For a child: a load that reports its points.
    template <class Target, class Executor>
    auto make_load(Target& target, Executor const& handlers, operation what, settings const& how) {
        return std::make_unique<closed_loop<Target>>(
            target, handlers, what, how, tallies_, [this](point const& p) {
                check(::write(pipe_[1], &p, sizeof p) == sizeof p, "no answer");
            });
    }
    /// For the parent: waits for the next report.
    point next_report(settings const& how) {
        ::alarm(60 + static_cast<unsigned>(how.per_point / std::chrono::seconds{1}));
        point p;
        check(::read(pipe_[0], &p, sizeof p) == sizeof p, "the cluster did not answer in time");
        ::alarm(0);
        return p;
    }

private:
    std::span<tally> tallies_;
    std::array<int, 2> pipe_{};
    std::vector<::pid_t> children_;
    std::size_t started_ = 0;
};

/// Runs one node until the process is killed. `change` is given its options, and
/// `work` the node and, if it takes one, the application's executor. Its result is kept alive.
template <class Policies, class Change, class Work>
void run_node_forever(std::uint64_t id, std::vector<std::string> const& addresses,
                      settings const& how, Change change, Work work) {
    boost::asio::io_context network{how.threads};
    boost::asio::thread_pool disk{2};
    quorate::node_options<Policies> o;
    o.id = {id};
    o.transport.listen = addresses[id - 1];
    if constexpr (requires { o.transport.advertise; })
        if (!how.doors.empty()) o.transport.advertise = how.doors[id - 1];
    if (how.has_disk_pool) o.disk = disk.get_executor();
    if constexpr (requires { o.store.directory; })
        o.store.directory = how.directory + "/" + std::to_string(id);
    if constexpr (requires { o.store.direct_writes; }) o.store.direct_writes = how.direct_writes;
    if constexpr (requires { o.store.inline_writes; }) o.store.inline_writes = how.inline_writes;
    // Soon the log is cut, and its files are used again.
    o.snapshot_log_bytes = skeleton::snapshot_bytes;
    change(o);
    std::optional<quorate::node<sink, Policies>> on_context;
    std::optional<quorate::threaded_node<sink, Policies>> on_own_thread;
    auto& node = how.has_own_thread ? on_own_thread.emplace(o)
                                    : on_context.emplace(network.get_executor(), o);
    start(node, id, how.doors.empty() ? addresses : how.doors);
    auto const at_work = [&] {
        bool const is_on_node = how.has_own_thread && how.threads == 1;
        if constexpr (std::is_invocable_v<Work&, decltype(node)>) return work(node);
        else return work(node, is_on_node ? node.get_executor() : network.get_executor());
    }();
    auto const keep_running = boost::asio::make_work_guard(network);
    std::vector<std::thread> others;
    for (int i = 1; i < how.threads; ++i) others.emplace_back([&] { network.run(); });
    network.run();
    std::abort();  // the context never runs out of work
}
/// The same in a new process.
template <class Policies, class Change, class Work>
::pid_t node_process(std::uint64_t id, std::vector<std::string> const& addresses,
                     settings const& how, Change change, Work work) {
    return start_process([&] { run_node_forever<Policies>(id, addresses, how, change, work); });
}

/// A directory of its own for one run, gone with this object.
class run_directory {
public:
    explicit run_directory(std::string const& in) : path_{in + "/quorate-bench.XXXXXX"} {
        check(::mkdtemp(path_.data()) != nullptr, path_ + ": cannot be made");
    }
    run_directory(run_directory const&) = delete;
    run_directory& operator=(run_directory const&) = delete;
    ~run_directory() { std::filesystem::remove_all(path_); }
    std::string const& path() const { return path_; }

private:
    std::string path_;
};

/// A process for each member, over TCP. Node `At` does `What`. Gives a point for each width.
template <class Policies, operation What = operation::write, std::uint64_t At = 1>
std::vector<point> processes(settings how) {
    run_directory const directory{how.directory};
    how.directory = directory.path();
    auto const addresses = free_addresses(static_cast<int>(how.members));
    child_processes children{how.members};
    if (how.round_trip != std::chrono::milliseconds{}) {
        how.doors = free_addresses(static_cast<int>(how.members));
        children.adopt(keep_apart(how.doors, addresses, how.round_trip));
    }
    for (std::uint64_t id = 1; id <= how.members; ++id) {
        auto const work = [&](auto& node, auto const& handlers) {
            auto load = children.make_load(node, handlers, What, how);
            if (id == At)
                load->begin(At == 1 ? quorate::until::leading : quorate::until::leader_known);
            return load;
        };
        children.start([&] {
            run_node_forever<Policies>(
                id, addresses, how, [](auto&) {}, work);
        });
    }
    std::vector<point> points(how.widths.size());
    for (point& p : points) p = children.next_report(how);
    return points;
}

/// Three nodes in one thread, without a socket. A template, so that only its users compile it.
template <class Policies = in_one_thread>
std::vector<point> one_thread(settings const& how) {
    quorate::transports::in_process_hub hub;  // outlives what the context holds of the nodes
    boost::asio::io_context context{1};
    std::deque<quorate::node<sink, Policies>> nodes;
    std::vector<std::string> const addresses{"a", "b", "c"};
    for (std::uint64_t id = 1; id <= 3; ++id) {
        quorate::node_options<Policies> o;
        o.id = {id};
        o.transport.hub = &hub;
        o.transport.listen = addresses[id - 1];
        start(nodes.emplace_back(context.get_executor(), o), id, addresses);
    }
    own_tally.process = ::getpid();
    std::vector<point> points;
    closed_loop load{nodes.front(),    context.get_executor(),
                     operation::write, how,
                     {&own_tally, 1},  [&](point const& p) {
                         points.push_back(p); }};
    load.begin(quorate::until::leading);
    while (points.size() < how.widths.size()) context.run_one();
    return points;
}

}  // namespace quorate_bench

#endif
