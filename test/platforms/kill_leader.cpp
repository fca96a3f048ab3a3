// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Three processes are a cluster, each with its log on the disk. The leader is killed again and
// again while it writes, by TerminateProcess on Windows and by SIGKILL elsewhere, and comes back.
// At the end all three are killed at once. The cluster must have each write that it acknowledged.
//
//     kill_leader [times [emulator...]]
//
// An emulator of another processor cannot start programs for it, so here are the words that do.
// For one system that its tests run on; test/servers/kv does more, with servers that need POSIX.
#include <algorithm>
#include <array>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/process/args.hpp>
#include <boost/process/child.hpp>
#include <boost/process/io.hpp>
#include <boost/process/pipe.hpp>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <mutex>
#include <quorate.hpp>
#include <set>
#include <stdexcept>
#include <string>
#include <support/reserved_address.hpp>
#include <support/temporary_directory.hpp>
#include <thread>
#include <vector>

namespace {

namespace asio = boost::asio;
namespace process = boost::process;
using namespace std::chrono_literals;

/// All numbers that were written.
struct numbers {
    using command = std::uint64_t;
    using result = std::uint64_t;
    result apply(command number) {
        all.push_back(number);
        return all.size();
    }
    void save(quorate::writer& out) const { quorate::encode(out, all); }
    void load(quorate::reader& in) { quorate::decode(in, all); }
    std::vector<std::uint64_t> all;
};
using node_type = asio::use_awaitable_t<>::as_default_on_t<quorate::node<numbers>>;

/// What a process of the cluster is told by the one that started it.
struct place {
    std::string directory;
    std::array<std::string, 3> addresses;
    std::uint64_t id;
    std::uint64_t start;  ///< the first numbers of no two starts are the same
};

asio::awaitable<void> pause(std::chrono::milliseconds time) {
    asio::steady_timer timer{co_await asio::this_coro::executor, time};
    co_await timer.async_wait(asio::use_awaitable);
}

/// Writes as long as this node leads, and says which numbers were acknowledged.
asio::awaitable<void> write(node_type& node, std::uint64_t& next) {
    for (;;) {
        if (!node.status().is_leader()) {
            co_await pause(10ms);
            continue;
        }
        auto const number = next++;
        try {
            co_await node.async_propose(number);
            std::cout << "has " + std::to_string(number) + "\n" << std::flush;
        } catch (boost::system::system_error const&) {
            // Nobody was told that it is there.
        }
    }
}

asio::awaitable<void> start(node_type& node, place const& at) {
    std::vector<quorate::first_member> members;
    for (auto const& address : at.addresses) members.push_back({{members.size() + 1}, address});
    if (at.start >= 3) co_await node.async_open();
    else if (at.id == 1) co_await node.async_bootstrap(members);
    else co_await node.async_join();
}

asio::awaitable<void> tell_all(node_type& node) {
    for (;; co_await pause(10ms)) try {
            auto const all = co_await node.async_read([](numbers const& n) { return n.all; });
            std::string text;
            for (auto const number : all) text += "holds " + std::to_string(number) + "\n";
            std::cout << text + "end\n" << std::flush;
            co_return;
        } catch (boost::system::system_error const&) {
            // There is no leader yet.
        }
}

int run_node(place const& at) {
    asio::io_context context{1};
    asio::thread_pool disk{2};
    node_type::options options;
    options.id = {at.id};
    options.store.directory = at.directory + "/" + std::to_string(at.id);
    options.store.segment_bytes = 64U << 10U;  // so that files come and go
    options.snapshot_log_bytes = 128U << 10U;
    options.transport.listen = at.addresses[at.id - 1];
    options.core.election_timeout = 500ms;
    options.disk = disk.get_executor();
    node_type node{context.get_executor(), options};
    auto next = at.start << 32U;
    auto const fail = [](std::exception_ptr e) {
        if (e) std::rethrow_exception(e);
    };
    asio::co_spawn(context, start(node, at), fail);
    for (int i = 0; i < 8; ++i) asio::co_spawn(context, write(node, next), fail);
    std::thread{[&] {
        for (std::string line; std::getline(std::cin, line);)
            asio::post(context, [&] { asio::co_spawn(context, tell_all(node), fail); });
        std::_Exit(0);  // who started it is gone
    }}.detach();
    context.run();
    return 1;
}

/// The processes, and what they have said.
class cluster {
public:
    /// The words that start this program.
    explicit cluster(std::vector<std::string> program) : program_{std::move(program)} {
        for (auto& address : addresses_) address = quorate_test::reserved_address();
    }
    cluster(cluster const&) = delete;
    cluster& operator=(cluster const&) = delete;
    ~cluster() {
        for (auto& m : members_) kill(m);
    }

    void start() {
        for (std::size_t i = 0; i < members_.size(); ++i) start(i);
    }
    /// Waits until so many more writes were acknowledged, and gives the member that told the last.
    std::size_t wait_for_writes(std::size_t more) {
        std::unique_lock lock{guard_};
        auto const enough = acknowledged_.size() + more;
        if (!changed_.wait_for(lock, 60s, [&] { return acknowledged_.size() >= enough; }))
            throw std::runtime_error{"no leader writes"};
        return leader_;
    }
    void kill_and_restart(std::size_t i) {
        kill(members_[i]);
        wait_for_writes(100);  // by the two others
        start(i);
    }
    /// Then only the disks have what was written.
    void kill_and_restart_all() {
        for (auto& m : members_) kill(m);
        start();
    }
    std::size_t acknowledged() {
        std::lock_guard const lock{guard_};
        return acknowledged_.size();
    }
    /// How many acknowledged writes the cluster does not have.
    std::size_t lost() {
        std::unique_lock lock{guard_};
        auto const promised = acknowledged_;
        members_[0].in << "tell" << std::endl;
        if (!changed_.wait_for(lock, 60s, [&] { return has_told_; }))
            throw std::runtime_error{"nobody says what the cluster holds"};
        std::size_t missing = 0;
        for (auto const number : promised) missing += held_.contains(number) ? 0 : 1;
        return missing;
    }

private:
    struct member {
        process::child child;
        process::opstream in;
        process::ipstream out;
        std::thread listener;
    };

    void start(std::size_t i) {
        auto& m = members_[i];
        m.in = process::opstream{};
        m.out = process::ipstream{};
        std::vector<std::string> words{program_.begin() + 1, program_.end()};
        for (auto const& word :
             {std::string{"node"}, directory_.path(), addresses_[0], addresses_[1], addresses_[2],
              std::to_string(i + 1), std::to_string(starts_++)})
            words.push_back(word);
        m.child = process::child{program_[0], process::args = words,
                                 process::std_in<m.in, process::std_out> m.out};
        m.listener = std::thread{[this, i] { listen(i); }};
    }
    static void kill(member& m) {
        if (!m.listener.joinable()) return;
        m.child.terminate();
        m.child.wait();
        m.listener.join();
    }
    void listen(std::size_t i) {
        std::string word;
        for (std::uint64_t number = 0; members_[i].out >> word;) {
            if (word != "end" && !(members_[i].out >> number)) return;
            std::lock_guard const lock{guard_};
            if (word == "end") has_told_ = true;
            else if (word == "holds") held_.insert(number);
            else acknowledged_.insert(number), leader_ = i;
            changed_.notify_all();
        }
    }

    std::vector<std::string> program_;
    wal_test::temporary_directory directory_;
    std::array<std::string, 3> addresses_;
    std::array<member, 3> members_;
    std::size_t starts_ = 0;
    std::mutex guard_;
    std::condition_variable changed_;
    std::set<std::uint64_t> acknowledged_;
    std::set<std::uint64_t> held_;
    std::size_t leader_ = 0;
    bool has_told_ = false;
};

}  // namespace

int main(int count, char** words) try {
    std::vector<std::string> const args{words, words + count};
    if (args.size() == 8 && args[1] == "node")
        return run_node(
            {args[2], {args[3], args[4], args[5]}, std::stoull(args[6]), std::stoull(args[7])});
    int const times = args.size() > 1 ? std::stoi(args[1]) : 5;
    std::vector<std::string> program{args.begin() + std::min(2, count), args.end()};
    program.push_back(std::filesystem::absolute(args[0]).string());
    cluster c{program};
    c.start();
    for (int i = 0; i < times; ++i) {
        auto const leader = c.wait_for_writes(1000);
        c.kill_and_restart(leader);
        std::cout << "killed the leader, node " << leader + 1 << ": " << c.acknowledged()
                  << " writes so far" << std::endl;
    }
    c.kill_and_restart_all();
    auto const lost = c.lost();
    std::cout << "acknowledged " << c.acknowledged() << ", lost " << lost << std::endl;
    return lost == 0 ? 0 : 1;
} catch (std::exception const& e) {
    std::cerr << "kill_leader: " << e.what() << std::endl;
    return 1;
}
