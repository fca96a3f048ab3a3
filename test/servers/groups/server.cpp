// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// One host and its callers, for hosts.py:
//
//     group_server ID DIRECTORY ADDRESS,ADDRESS,... [OPTION=NUMBER...] [outcomes=FILE]
//
// It prints a line when it is open. Then it reads one command per line and answers each with one
// line of JSON; `server::run` has the commands. It exits at the end of its input. The groups are
// numbered from 1, and each has a replica on every host.
//
// With `outcomes`, each write has an id, and the state of a group is the list of its ids. FILE gets
// a line "GROUP ID POSITION" for each acknowledged write, and "GROUP ID 0" for each rejected one.
#include <algorithm>
#include <atomic>
#include <bit>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>
#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <future>
#include <iostream>
#include <map>
#include <memory>
#include <quorate/host.hpp>
#include <random>
#include <sstream>
#include <string>
#include <thread>
#include <utility>
#include <vector>

namespace group_server {

namespace asio = boost::asio;
using namespace std::chrono_literals;
using quorate::error_code;
using steady = std::chrono::steady_clock;
using numbers = std::vector<std::uint64_t>;

/// A command begins with its id. The result is its position among all commands, from 1.
struct ledger {
    using command = std::string;
    using result = std::uint64_t;

    result apply(command const& c) {
        std::uint64_t id = 0;
        std::memcpy(&id, c.data(), sizeof(id));
        if (id != 0) ids.push_back(id);
        return ++count;
    }
    void save(quorate::writer& out) const {
        out.u64(count);
        out.u64(ids.size());
        for (auto const id : ids) out.u64(id);
    }
    void load(quorate::reader& in) {
        count = in.u64();
        ids.resize(in.u64());
        for (auto& id : ids) id = in.u64();
    }

    std::uint64_t count = 0;
    numbers ids;
};
using host = quorate::host<ledger>;

[[noreturn]] void fail(std::string const& text) {
    std::cerr << "group_server: " << text << std::endl;
    std::_Exit(1);
}

std::string json(numbers const& all) {
    std::string text;
    for (auto const n : all) text += (text.empty() ? "" : ",") + std::to_string(n);
    return "[" + text + "]";
}
std::string json(std::map<std::string, std::uint64_t> const& all) {
    std::string text;
    for (auto const& [name, n] : all)
        text += (text.empty() ? "\"" : ",\"") + name + "\":" + std::to_string(n);
    return "{" + text + "}";
}

/// Calls `start(handler)` and blocks until the handler is called. Stores its result, if any.
template <class Start, class... Result>
error_code wait_for(Start start, Result&... result) {
    auto const done = std::make_shared<std::promise<error_code>>();
    start([done, &result...](error_code ec, Result... got) {
        ((result = std::move(got)), ...);
        done->set_value(ec);
    });
    return done->get_future().get();
}

struct arguments {
    explicit arguments(std::vector<std::string> const& words) {
        if (words.size() < 3) fail("give an id, a directory and the addresses of all hosts");
        std::istringstream addresses{words[2]};
        for (std::string one; std::getline(addresses, one, ',');)
            members.push_back({{members.size() + 1}, one});
        options.id = {std::stoull(words[0])};
        options.name = "groups";
        options.directory = words[1];
        options.transport.listen = members.at(options.id.value - 1).address;
        for (std::size_t i = 3; i < words.size(); ++i) {
            auto const at = words[i].find('=');
            set(words[i].substr(0, at), words[i].substr(at + 1));
        }
    }
    void set(std::string const& name, std::string const& value) {
        if (name == "outcomes") outcomes = value;
        else if (name == "log_slack_bytes") options.log_slack_bytes = std::stoull(value);
        else if (name == "segment_bytes") options.store.segment_bytes = std::stoull(value);
        else if (name == "snapshot_log_bytes") options.node.snapshot_log_bytes = std::stoull(value);
        else if (name == "small_state_bytes_max")
            options.small_state_bytes_max = std::stoull(value);
        else if (name == "awake_groups_max") options.awake_groups_max = narrow(value);
        else if (name == "wakes_per_second") options.wakes_per_second = narrow(value);
        else if (name == "pending_writes_max") options.pending_writes_max = narrow(value);
        else fail("there is no option " + name);
    }
    static std::uint32_t narrow(std::string const& value) {
        return static_cast<std::uint32_t>(std::stoul(value));
    }

    host::options options;
    std::vector<quorate::first_member> members;
    std::string outcomes;
};

/// Commands run on the main thread, and the handlers of writes on the host's.
class server {
public:
    explicit server(arguments given)
        : members_{std::move(given.members)}, host_{context_.get_executor(), with_disk(given)} {
        if (!given.outcomes.empty()) outcomes_.open(given.outcomes, std::ios::app);
        std::thread{[this] {
            auto const work = asio::make_work_guard(context_);
            context_.run();
        }}.detach();
        host_.async_wait_stopped([](error_code ec) {
            if (ec) fail(quorate::message_of(ec));
        });
        require(wait_for([&](auto done) { host_.async_open(done); }));
    }

    std::string run(std::string const& name, std::uint64_t first, std::uint64_t second) {
        if (name == "status") return status();
        if (name == "terms") return terms();
        if (name == "compacted") return compacted();
        if (name == "led") return json(led());
        if (name == "ids") return ids({first});
        if (name == "finish") return finish();
        if (name == "latencies") return latencies();
        if (name == "create") create(first);
        else if (name == "write") write_until_acknowledged({first});
        else if (name == "write_all") write_all(first);
        else if (name == "burst") burst(first);
        else if (name == "offer") offer(first, std::chrono::seconds{second});
        else if (name == "load_all") load(all(), first);
        else if (name == "load_led") load(led(), first);
        else if (name == "stop") require(wait_for([&](auto done) { host_.async_stop(done); }));
        else fail("there is no command " + name);
        return "null";
    }

private:
    static constexpr std::size_t command_bytes = 256;
    static constexpr std::uint64_t creations_max = 500;
    static constexpr auto pause = 10ms;

    host::options with_disk(arguments& given) {
        given.options.disk = disk_.get_executor();
        return std::move(given.options);
    }
    static void require(error_code ec) {
        if (ec) fail(quorate::message_of(ec));
    }

    // ---- looking

    numbers all() const {
        numbers found;
        for (auto const group : host_.groups()) found.push_back(group.value);
        return found;
    }
    numbers led() const {
        auto found = all();
        std::erase_if(found, [this](std::uint64_t group) {
            auto const node = host_.find({group});
            return !node || !node->status().is_leader();
        });
        return found;
    }
    std::string status() const {
        auto const s = host_.status();
        if (s.stopped != 0) std::cerr << s.troubles.front().text << std::endl;
        return json({{"groups", s.groups},
                     {"leading", s.leading},
                     {"resting", s.resting},
                     {"stopped", s.stopped},
                     {"leaderless", s.leaderless + s.orphans},
                     {"log_bytes", s.log.bytes},
                     {"moved_bytes", s.log.moved_bytes},
                     {"in_flight", in_flight_},
                     {"syncs", s.log.syncs},
                     {"acknowledged", acknowledged_}});
    }
    /// The sum of the terms of all groups.
    std::string terms() const {
        std::uint64_t sum = 0;
        for (auto const group : host_.groups())
            if (auto const node = host_.find(group)) sum += node->status().term.value;
        return std::to_string(sum);
    }
    /// The number of replicas that have cut their log after a snapshot.
    std::string compacted() const {
        return std::to_string(std::ranges::count_if(host_.groups(), [this](auto group) {
            auto const node = host_.find(group);
            return node && node->status().base;
        }));
    }
    /// The state of this host's replica, by a linearizable read.
    std::string ids(quorate::group_id group) {
        numbers found;
        auto const query = [](ledger const& l) { return l.ids; };
        until_success(group, [&](host::node_type& node) {
            return wait_for([&](auto done) { node.async_read(query, done); }, found);
        });
        return json(found);
    }
    template <class Call>
    void until_success(quorate::group_id group, Call call) {
        for (;; std::this_thread::sleep_for(pause))
            if (auto const node = host_.find(group); node && !call(*node)) return;
    }

    // ---- writing

    void wait_until_in_flight_below(std::uint64_t limit) const {
        while (limit <= in_flight_) std::this_thread::sleep_for(1ms);
    }
    void create(std::uint64_t groups) {
        for (std::uint64_t group = 1; group <= groups; ++group) {
            // Calls that only wait for their turn would count as memory of the replicas.
            wait_until_in_flight_below(creations_max);
            ++in_flight_;
            host_.async_create({group}, members_, [this](error_code ec) {
                require(ec);
                --in_flight_;
            });
        }
        finish();
    }
    void write_until_acknowledged(quorate::group_id group) {
        until_success(group, [&](host::node_type&) {
            return wait_for([&](auto const& done) { write(group.value, done); });
        });
    }
    /// Returns when each group has acknowledged a write. A `width` other than 0 limits the writes
    /// in flight. Rejected writes are retried on the host's thread, so thousands would starve it.
    void write_all(std::uint64_t width) {
        for (auto const group : all()) {
            if (width != 0) wait_until_in_flight_below(width);
            ++in_flight_;
            write_and_retry(group);
        }
        finish();
    }
    void write_and_retry(std::uint64_t group) {
        write(group, [this, group](error_code ec) {
            if (ec) after_pause([this, group] { write_and_retry(group); });
            else --in_flight_;
        });
    }
    /// Writes once to each of so many groups, without waiting.
    void burst(std::uint64_t groups) {
        for (std::uint64_t group = 1; group <= groups; ++group) write(group, [](error_code) {});
    }
    /// An open loop: writes to random groups at this rate, whatever becomes of the writes.
    void offer(std::uint64_t per_second, std::chrono::seconds time) {
        auto const groups = all();
        auto const began = steady::now();
        std::uint64_t sent = 0;
        for (auto now = began; now < began + time; now = steady::now()) {
            auto const due = per_second * static_cast<std::uint64_t>((now - began) / 1ms) / 1000;
            for (; sent < due; ++sent) write(any_of(groups), [](error_code) {});
            std::this_thread::sleep_for(1ms);
        }
    }
    /// A closed loop: keeps `width` writes to random ones of these groups in flight until `finish`.
    void load(numbers groups, std::uint64_t width) {
        loaded_ = std::move(groups);
        is_loading_ = !loaded_.empty();
        in_flight_ += width;
        for (std::uint64_t i = 0; i < width; ++i) asio::post(context_, [this] { write_again(); });
    }
    void write_again() {
        if (!is_loading_) {
            --in_flight_;
            return;
        }
        write(any_of(loaded_), [this, began = steady::now()](error_code ec) {
            if (ec) return after_pause([this] { write_again(); });
            ++latencies_[rounded(static_cast<std::uint64_t>((steady::now() - began) / 1us))];
            write_again();
        });
    }
    template <class Action>
    void after_pause(Action action) {
        auto const timer = std::make_shared<asio::steady_timer>(context_, pause);
        timer->async_wait([action, timer](error_code) { action(); });
    }
    /// Ends the load and waits for all writes. Returns their number by outcome since the last call.
    std::string finish() {
        is_loading_ = false;
        while (in_flight_ != 0) std::this_thread::sleep_for(pause);
        auto counts = std::exchange(failed_, {});
        counts["acknowledged"] = acknowledged_.exchange(0);
        return json(counts);
    }

    /// After `finish`: the closed loop's acknowledged writes by microseconds, since the last call.
    std::string latencies() {
        std::map<std::string, std::uint64_t> counts;
        for (auto const& [time, n] : std::exchange(latencies_, {}))
            counts[std::to_string(time)] = n;
        return json(counts);
    }
    /// Keeps the six highest bits.
    static std::uint64_t rounded(std::uint64_t n) {
        auto const dropped = std::bit_width(n >> 6U);
        return n >> dropped << dropped;
    }

    static std::uint64_t random() {
        thread_local std::mt19937_64 source{(std::uint64_t{std::random_device{}()} << 32U) ^
                                            std::random_device{}()};
        return source();
    }
    static std::uint64_t any_of(numbers const& groups) { return groups[random() % groups.size()]; }

    template <class Handler>
    void write(std::uint64_t group, Handler const& then) {
        auto const node = host_.find({group});
        if (!node) fail("this host has no node of group " + std::to_string(group));
        std::uint64_t const id = outcomes_.is_open() ? random() | 1U : 0;
        std::string command(command_bytes, 'x');
        std::memcpy(command.data(), &id, sizeof(id));
        ++in_flight_;
        node->async_propose(command, [this, group, id, then](error_code ec, std::uint64_t at) {
            if (ec) ++failed_[name_of(ec)];
            else ++acknowledged_;
            if (id != 0 && quorate::outcome_of(ec) != quorate::outcome::unknown)
                outcomes_ << group << ' ' << id << ' ' << (ec ? 0 : at) << std::endl;
            then(ec);
            --in_flight_;
        });
    }
    static std::string name_of(error_code ec) {
        return ec == quorate::errc::queue_full ? "queue_full" : "(" + ec.message() + ")";
    }

    asio::io_context context_{1};
    asio::thread_pool disk_{4};
    std::vector<quorate::first_member> members_;
    host host_;
    std::ofstream outcomes_;
    numbers loaded_;
    std::map<std::string, std::uint64_t> failed_;
    std::map<std::uint64_t, std::uint64_t> latencies_;
    std::atomic<std::uint64_t> acknowledged_{0};
    std::atomic<std::uint64_t> in_flight_{0};  ///< calls, and the callers of a closed loop
    std::atomic<bool> is_loading_{false};
};

}  // namespace group_server

int main(int argc, char** argv) try {
    group_server::server server{group_server::arguments{{argv + 1, argv + argc}}};
    std::cout << "null" << std::endl;
    for (std::string line; std::getline(std::cin, line);) {
        std::istringstream words{line};
        std::string name;
        std::uint64_t first = 0;
        std::uint64_t second = 0;
        words >> name >> first >> second;
        std::cout << server.run(name, first, second) << std::endl;
    }
    std::_Exit(0);
} catch (std::exception const& e) {
    group_server::fail(e.what());
}
