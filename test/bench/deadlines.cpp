// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// One node or host with its callers, for deadlines.py:
//
//     bench_deadlines ID DIRECTORY ADDRESS,ADDRESS,... timed|untimed|host
//
// Like test/servers/groups/server.cpp, it prints a line when it is open, and then answers each line
// of its input with a line of JSON. `server::run` has the commands. Instants are nanoseconds of the
// steady clock, which all processes share.
#include <algorithm>
#include <array>
#include <atomic>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>
#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <deque>
#include <iostream>
#include <map>
#include <memory>
#include <mutex>
#include <numeric>
#include <optional>
#include <quorate/deadlines.hpp>
#include <quorate/host.hpp>
#include <quorate/node.hpp>
#include <sstream>
#include <string>
#include <thread>
#include <utility>
#include <variant>
#include <vector>
#include "measure.hpp"

namespace bench_deadlines {

namespace asio = boost::asio;
using namespace std::chrono_literals;
using quorate::cluster_time;
using quorate::error_code;
using quorate_bench::microseconds;
using quorate_bench::steady;
using figures = std::vector<std::pair<char const*, double>>;

/// Exits without destructors, because other threads still run.
[[noreturn]] void fail(std::string const& text) {
    std::cerr << "bench_deadlines: " << text << std::endl;
    std::_Exit(1);
}
void require(error_code ec) {
    if (ec) fail(quorate::message_of(ec));
}
void wait_until(auto condition) {
    while (!condition()) std::this_thread::sleep_for(1ms);
}

figures percentiles(std::vector<double> times) {
    auto const p = quorate_bench::summary(1, times, 1);
    return {{"count", times.size()},
            {"min_ms", times.empty() ? 0 : times.front() / 1000},
            {"p50_ms", p.p50 / 1000},
            {"p99_ms", p.p99 / 1000},
            {"max_ms", p.most / 1000}};
}

/// Visits each key below `count` once, in a scattered order. The factor is a prime.
std::uint64_t scattered(std::uint64_t i, std::uint64_t count) { return i * 2654435761U % count; }

/// Notes when the machines of this process handle their deadlines. Any thread may call it.
class firing_log {
public:
    void expect(std::uint64_t key, steady::time_point due) {
        std::lock_guard const lock{mutex_};
        expected_[key] = due;
    }
    void on_fired(std::vector<std::uint64_t> const& keys) {
        auto const now = steady::now();
        std::lock_guard const lock{mutex_};
        count_ += keys.size();
        for (auto const key : keys)
            if (auto const entry = expected_.extract(key))
                delays_.push_back(microseconds(now - entry.mapped()));
    }
    std::uint64_t count() const { return count_; }
    /// Of the expected deadlines that have fired since the last call, in microseconds.
    std::vector<double> take_delays() {
        std::lock_guard const lock{mutex_};
        return std::exchange(delays_, {});
    }

private:
    std::mutex mutex_;
    std::map<std::uint64_t, steady::time_point> expected_;
    std::vector<double> delays_;
    std::atomic<std::uint64_t> count_{0};
};
firing_log firings;

// ---- the machines

struct put {
    std::string value;
};
struct set_after {
    std::uint64_t key = 0;
    quorate::duration length{};
};
struct set_at {
    std::uint64_t key = 0;
    cluster_time at{};
};
/// Makes the machine treat the present as this later time.
struct skip_to {
    cluster_time time{};
};

struct untimed {
    using command = std::variant<put>;

    void apply(put const& p) { bytes += p.value.size(); }

    std::uint64_t bytes = 0;
};

struct timed {
    using command = std::variant<put, set_after, set_at, skip_to, quorate::with_time>;

    void apply(put const& p) { bytes += p.value.size(); }
    void apply(set_after const& s, quorate::context const& at) {
        pending.set(s.key, at.now + skipped + s.length);
    }
    void apply(set_at const& s) { pending.set(s.key, s.at); }
    void apply(skip_to const& s, quorate::context const& at) { skipped = s.time - at.now; }

    std::optional<cluster_time> next_deadline() const {
        auto const earliest = pending.earliest();
        return earliest ? std::optional{*earliest - skipped} : std::nullopt;
    }
    void on_deadline(quorate::context const& at) {
        firings.on_fired(pending.take_due(at.now + skipped));
    }

    std::uint64_t bytes = 0;
    quorate::duration skipped{};
    quorate::deadlines<std::uint64_t> pending;
};

/// Nanoseconds for each operation of a container with `count` deadlines, outside any node.
figures time_operations(std::uint64_t count) {
    std::uint64_t const repeats = std::max<std::uint64_t>(1, 200'000 / count);
    std::array<double, 4> seconds{};
    quorate::deadlines<std::uint64_t> all;
    cluster_time next{};
    auto const set_each = [&] {
        for (std::uint64_t i = 0; i < count; ++i) all.set(scattered(i, count), next += 1ms);
    };
    auto const renew_each = [&] {  // in another order, so that the earliest is not always moved
        for (std::uint64_t i = 0; i < count; ++i)
            all.set(scattered(scattered(i, count), count), next += 1ms);
    };
    for (std::uint64_t round = 0; round < repeats; ++round) {
        seconds[0] += quorate_bench::seconds(set_each);
        seconds[1] += quorate_bench::seconds(renew_each);
        seconds[2] += quorate_bench::seconds([&] {
            for (std::uint64_t i = 0; i < count; i += 2) all.cancel(scattered(i, count));
        });
        seconds[3] += quorate_bench::seconds([&] {
            while (!all.empty()) all.take_due(next);
        });
    }
    double const scale = 1e9 / static_cast<double>(repeats * count);
    return {{"set", seconds[0] * scale},
            {"move", seconds[1] * scale},
            {"cancel", seconds[2] * scale * 2},
            {"take_due", seconds[3] * scale * 2}};
}

// ---- the replicas of a process

struct environment {
    quorate::node_id id;
    std::string directory;
    std::vector<quorate::first_member> members;
    asio::io_context context{1};
    asio::thread_pool disk{4};

    std::string const& address() const { return members.at(id.value - 1).address; }
};

/// Node 1 bootstraps the cluster.
template <class Machine>
class single_node {
public:
    using machine = Machine;
    using node_type = quorate::node<Machine>;

    explicit single_node(environment& e) {
        quorate::node_options<quorate::default_policies> o;
        o.id = e.id;
        o.store.directory = e.directory;
        o.transport.listen = e.address();
        o.disk = e.disk.get_executor();
        o.snapshot_log_bytes = 8U << 20U;  // as in nodes.hpp
        node_ = std::make_shared<node_type>(e.context.get_executor(), o);
        auto const started = [](error_code ec, quorate::start_report const&) { require(ec); };
        if (e.id.value == 1) node_->async_bootstrap(e.members, started);
        else node_->async_join(started);
    }
    std::vector<std::shared_ptr<node_type>> all() const { return {node_}; }
    static void create(std::uint64_t) { fail("only a host creates groups"); }

private:
    std::shared_ptr<node_type> node_;
};

class many_groups {
public:
    using machine = timed;
    using node_type = quorate::host<timed>::node_type;

    explicit many_groups(environment& e)
        : members_{e.members},
          host_{e.context.get_executor(),
                {.id = e.id,
                 .name = "deadlines",
                 .directory = e.directory,
                 .transport = {.listen = e.address()},
                 .disk = e.disk.get_executor()}} {
        host_.async_open(begin_call());
        wait_until([this] { return calls_ == 0; });
    }
    std::vector<std::shared_ptr<node_type>> all() const {
        std::vector<std::shared_ptr<node_type>> nodes;
        for (auto const group : host_.groups())
            if (auto node = host_.find(group)) nodes.push_back(std::move(node));
        return nodes;
    }
    void create(std::uint64_t count) {
        for (std::uint64_t group = 1; group <= count; ++group) {
            wait_until([this] { return calls_ < 500; });
            host_.async_create({group}, members_, begin_call());
        }
        wait_until([this] { return calls_ == 0; });
    }

private:
    struct end_call {
        std::atomic<std::uint32_t>* calls;
        void operator()(error_code ec) const {
            require(ec);
            --*calls;
        }
    };
    end_call begin_call() {
        ++calls_;
        return {&calls_};
    }

    std::vector<quorate::first_member> members_;
    quorate::host<timed> host_;
    std::atomic<std::uint32_t> calls_{0};  ///< in flight
};

// ---- the callers

/// Commands run on the main thread, and the handlers of writes on the context's.
template <class Replicas>
class server {
public:
    using arguments = std::array<std::uint64_t, 4>;

    explicit server(environment& e) : environment_{e}, replicas_{e}, next_key_{e.id.value << 32U} {}

    figures run(std::string const& name, arguments const& n) {
        if (name == "status") return status();
        if (name == "fired") return {{"count", firings.count()}};
        if (name == "delays") return percentiles(firings.take_delays());
        if (name == "operations") return time_operations(n[0]);
        if (name == "finish") return finish();
        if (name == "create") replicas_.create(n[0]);
        else if (name == "load")
            start_load(n[0], UINT64_MAX,
                       [c = command{put{std::string(256, 'x')}}](std::uint64_t) -> command const& {
                           return c;
                       });
        else return run_timed(name, n);
        return {};
    }

private:
    using node_type = typename Replicas::node_type;
    using command = typename Replicas::machine::command;

    figures run_timed(std::string const& name, [[maybe_unused]] arguments const& n) {
        if constexpr (std::is_same_v<typename Replicas::machine, timed>) {
            static constexpr cluster_time far{1h};
            auto const time = [](std::uint64_t count) {
                return std::chrono::nanoseconds{static_cast<std::int64_t>(count)};
            };
            if (name == "arm")
                return arm(n[0], time(n[1]), steady::time_point{time(n[2])}, time(n[3]));
            if (name == "fill")  // so many writes give so many keys the same deadline
                return write(n[0], [keys = n[1]](std::uint64_t i) {
                    return command{set_at{scattered(i, keys), far}};
                });
            if (name == "skip")  // that deadline is due in a moment
                return write(1, [](std::uint64_t) { return command{skip_to{far - 10ms}}; });
        }
        fail("there is no command " + name);
    }

    figures status() const {
        std::uint64_t leading = 0, resting = 0, stopped = 0, terms = 0, entries = 0;
        for (auto const& node : replicas_.all()) {
            auto const s = node->status();
            leading += s.is_leader() && s.office_began ? 1U : 0U;
            resting += s.resting ? 1U : 0U;
            stopped += s.state == quorate::run_state::stopped ? 1U : 0U;
            terms += s.term.value;
            entries += s.last_index.value;
        }
        return {{"leading", leading},
                {"resting", resting},
                {"stopped", stopped},
                {"terms", terms},
                {"entries", entries}};
    }
    std::vector<std::shared_ptr<node_type>> leaders() const {
        auto nodes = replicas_.all();
        std::erase_if(nodes, [](auto const& node) { return !node->status().is_leader(); });
        if (nodes.empty()) fail("this process has no leader");
        return nodes;
    }

    /// Sets `count` deadlines at this process's leaders in turn, with a `pause` after each. They
    /// are due from `first` on, `step` apart. Returns the latencies of these writes.
    ///
    /// A length counts from before its write is sent, so a measured delay is never too short.
    figures arm(std::uint64_t count, steady::duration pause, steady::time_point first,
                steady::duration step) {
        auto const nodes = leaders();
        auto const first_key = std::exchange(next_key_, next_key_ + count);
        std::mutex mutex;  // for the next two
        std::vector<double> latencies;
        std::deque<std::uint64_t> unsent(count);
        std::iota(unsent.begin(), unsent.end(), 0);
        for (std::unique_lock lock{mutex}; latencies.size() < count; lock.lock()) {
            bool const must_wait = unsent.empty() || 64 <= count - unsent.size() - latencies.size();
            if (!must_wait) {
                auto const i = unsent.front();
                unsent.pop_front();
                auto const due = first + step * static_cast<std::int64_t>(i);
                firings.expect(first_key + i, due);
                auto const sent = steady::now();
                if (due < sent) fail("a deadline was due before it was set; the system is busy");
                nodes[i % nodes.size()]->async_propose(
                    command{set_after{first_key + i, due - sent}},
                    [&, i, sent](error_code ec, auto&&...) {
                        auto const took = steady::now() - sent;
                        std::lock_guard const held{mutex};
                        if (ec == quorate::errc::queue_full) return unsent.push_back(i);
                        require(ec);
                        latencies.push_back(microseconds(took));
                    });
            }
            lock.unlock();
            std::this_thread::sleep_for(must_wait ? 1ms : pause);
        }
        return percentiles(std::move(latencies));
    }

    /// A closed loop at the first leader. It keeps `width` writes of `make(i)` in flight, until it
    /// has sent `count` or `finish` is called.
    template <class Make>
    void start_load(std::uint64_t width, std::uint64_t count, Make const& make) {
        loaded_ = leaders().front();
        sent_ = 0;
        limit_ = count;
        callers_ = width;
        asio::post(environment_.context, [this, width, shared = std::make_shared<Make>(make)] {
            maker_ = shared;
            began_ = steady::now();
            for (std::uint64_t i = 0; i < width; ++i) write_next(*shared);
        });
    }
    template <class Make>
    void write_next(Make const& make) {
        if (limit_ <= sent_) {
            ended_ = steady::now();
            --callers_;
            return;
        }
        loaded_->async_propose(make(sent_++), [this, &make](error_code ec, auto&&...) {
            require(ec);
            write_next(make);
        });
    }
    figures finish() {
        limit_ = 0;
        return load_result();
    }
    figures write(std::uint64_t count, auto make) {
        start_load(256, count, make);
        return load_result();
    }
    figures load_result() const {
        wait_until([this] { return callers_ == 0; });
        return {{"writes", sent_}, {"seconds", microseconds(ended_ - began_) / 1e6}};
    }

    environment& environment_;
    Replicas replicas_;
    std::uint64_t next_key_;
    // The closed loop. The main thread uses the plain members only while there is no caller.
    std::atomic<std::uint64_t> callers_{0};
    std::atomic<std::uint64_t> limit_{0};
    std::shared_ptr<node_type> loaded_;
    std::shared_ptr<void> maker_;
    std::uint64_t sent_ = 0;
    steady::time_point began_;
    steady::time_point ended_;
};

template <class Replicas>
[[noreturn]] void serve(environment& e) {
    server<Replicas> s{e};
    std::cout.precision(15);
    std::cout << "null" << std::endl;
    for (std::string line; std::getline(std::cin, line);) {
        std::istringstream words{line};
        std::string name;
        typename server<Replicas>::arguments numbers{};
        words >> name;
        for (auto& number : numbers) words >> number;
        auto const answer = s.run(name, numbers);
        char const* separator = "";
        std::cout << '{';
        for (auto const& [key, value] : answer)
            std::cout << std::exchange(separator, ",") << '"' << key << "\":" << value;
        std::cout << '}' << std::endl;
    }
    std::_Exit(0);
}

}  // namespace bench_deadlines

int main(int argc, char** argv) {
    using namespace bench_deadlines;
    environment e;
    try {
        if (argc != 5) fail("give an ID, a directory, all addresses, and timed, untimed or host");
        e.id = {quorate_bench::parse_counts("ID", argv[1]).front()};
        e.directory = argv[2];
        for (auto const address : quorate_bench::split(argv[3]))
            e.members.push_back({{e.members.size() + 1}, std::string{address}});
        std::thread{[&e] {
            auto const work = asio::make_work_guard(e.context);
            e.context.run();
        }}.detach();
        std::string const kind = argv[4];
        if (kind == "timed") serve<single_node<timed>>(e);
        if (kind == "untimed") serve<single_node<untimed>>(e);
        if (kind == "host") serve<many_groups>(e);
        fail(kind + " is not one of timed, untimed and host");
    } catch (std::exception const& error) {
        fail(error.what());
    }
}
