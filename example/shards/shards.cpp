// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A store of named tables, each hashed over several Raft groups (doc/groups.md). One host is
// killed, one is added, one is drained, a backup is restored, and no row is lost. In production,
// each host is a process of its own.
#include <algorithm>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_future.hpp>
#include <boost/system/system_error.hpp>
#include <chrono>
#include <cstdint>
#include <exception>
#include <filesystem>
#include <future>
#include <iostream>
#include <map>
#include <memory>
#include <quorate/backups/restore_host.hpp>
#include <quorate/backups/take_all.hpp>
#include <quorate/host.hpp>
#include <quorate/node/retry.hpp>
#include <random>
#include <stdexcept>
#include <string>
#include <thread>
#include <vector>
#include "shard.hpp"

namespace {

namespace asio = boost::asio;
using namespace std::chrono_literals;
using quorate::group_id;
using quorate::node_id;

using shard_host = quorate::host<shard>;

/// A host, and the threads that run it.
struct server {
    server(node_id id, std::filesystem::path const& data, std::string const& listen)
        : host{context.get_executor(),
               {.id = id,
                .name = "shards",
                .directory = (data / std::to_string(id.value)).string(),
                .transport = {.listen = listen},
                .disk = disk.get_executor()}} {}
    /// Unless the host was stopped before, this is like `kill -9`.
    ~server() {
        context.stop();
        thread.join();
    }

    asio::io_context context{1};
    asio::thread_pool disk{4};
    asio::executor_work_guard<asio::io_context::executor_type> work{context.get_executor()};
    shard_host host;
    std::thread thread{[this] { context.run(); }};
};
using cluster = std::map<node_id, server>;

/// Returns `call().get()`, and retries temporary errors. Each call must be safe to repeat.
template <class Call>
auto retry(Call const& call) {
    for (unsigned attempt = 0;; ++attempt) {
        try {
            return call().get();
        } catch (boost::system::system_error const& e) {
            using quorate::errc;
            auto pause =
                quorate::pause_before_retry(e.code(), quorate::repeatable::counts_once, attempt);
            // While replicas move, `call` may have used an outdated leader or membership.
            if (e.code() == errc::not_running || e.code() == errc::membership_changed) pause = 1s;
            if (!pause || 60 < attempt) throw std::runtime_error{quorate::message_of(e.code())};
            std::this_thread::sleep_for(*pause);
        }
    }
}

/// The same with `call(group)` for each group, 16 at a time.
template <class Call>
void for_each_group(std::vector<group_id> const& groups, Call const& call) {
    asio::thread_pool callers{16};
    std::vector<std::future<void>> results;
    for (group_id const group : groups) {
        auto const task = [&call, group] { retry([&] { return call(group); }); };
        results.push_back(asio::post(callers, asio::use_future(task)));
    }
    for (auto& result : results) result.get();
}

/// Across processes, ask any replica for `status().leader` and send your request to that host.
std::shared_ptr<shard_host::node_type> leader_of(cluster& servers, group_id group) {
    for (auto& [id, s] : servers)
        if (auto node = s.host.find(group); node && node->status().is_leader()) return node;
    throw boost::system::system_error{quorate::errc::no_leader};
}

/// Maps tables to groups. A real store keeps this catalog in a group too.
class store {
public:
    void create_table(shard_host& host, std::string const& name, unsigned shards,
                      std::vector<quorate::first_member> const& members) {
        auto& groups = tables_[name];
        while (groups.size() < shards) groups.push_back({++last_group_});  // never reuse a number
        for_each_group(groups, [&](group_id group) {
            return host.async_create(group, members, asio::use_future);
        });
    }

    void drop_table(cluster& servers, std::string const& name) {
        for_each_group(tables_.at(name), [&](group_id group) {
            node_id const leader = leader_of(servers, group)->status().id;
            return servers.at(leader).host.async_destroy(group, asio::use_future);
        });
        tables_.erase(name);
    }

    /// Any replica accepts writes and linearizable reads.
    void put(shard_host& host, std::string const& table, shard::put const& row) const {
        auto const node = replica(host, table, row.key);
        retry([&] { return node->async_propose(row, asio::use_future); });
    }
    std::string get(shard_host& host, std::string const& table, std::string const& key) const {
        auto const node = replica(host, table, key);
        auto const query = [&](shard const& s) { return s.answer(shard::get{key}).value_or(""); };
        return retry([&] { return node->async_read(query, asio::use_future); });
    }

private:
    std::shared_ptr<shard_host::node_type> replica(shard_host& host, std::string const& table,
                                                   std::string const& key) const {
        std::uint64_t hash = 0;  // std::hash may differ between programs
        for (char const c : key) hash = 31 * hash + static_cast<unsigned char>(c);
        auto const& groups = tables_.at(table);
        auto node = host.find(groups[hash % groups.size()]);
        if (!node) throw std::runtime_error{"this host has no replica for the key " + key};
        return node;
    }

    std::map<std::string, std::vector<group_id>> tables_;
    std::uint64_t last_group_ = 0;
};

/// Moves all replicas of one host to another one.
void drain(cluster& servers, node_id from, node_id to) {
    for_each_group(servers.at(from).host.groups(), [&](group_id group) {
        auto const leader = leader_of(servers, group);
        auto wanted = leader->async_membership(asio::use_future).get().wanted();
        std::erase_if(wanted.members, [&](auto const& m) { return m.id == from || m.id == to; });
        wanted.members.push_back({to, servers.at(to).host.local_address()});
        wanted.quorum = quorate::majority::of(wanted.members);
        quorate::spread_leader(group, wanted.members, wanted.quorum);
        return leader->async_change_membership(wanted, asio::use_future);
    });
}

/// Leaders move to their preferred hosts by themselves. This waits for it, only to show the result.
void await_preferred_leaders(shard_host& host) {
    quorate::condition const is_preferred{[](quorate::node_status const& s, std::uint64_t) {
        return std::ranges::any_of(
            s.members, [&](auto const& m) { return m.who.id == s.leader && m.priority != 0; });
    }};
    auto const deadline = std::chrono::steady_clock::now() + 5s;
    for (group_id const group : host.groups())
        host.find(group)->async_wait(is_preferred, asio::use_future).wait_until(deadline);
}

/// Makes the directory of a host that is the only member of each group of the backup. The quorum
/// system orders the groups to serve from this one disk; without it they await their replicas.
void restore(std::string const& backup, node_id id, std::filesystem::path const& data,
             std::string const& address) {
    shard_host::options const options{
        .id = id, .name = "shards", .directory = (data / std::to_string(id.value)).string()};
    quorate::work_progress progress;
    auto const [groups, bad] = quorate::backups::restore_host<shard>(
        backup, options, quorate::majority::of(id.value), address, progress);
    if (bad) throw std::runtime_error{bad.text};
}

void show(cluster const& servers, std::string const& step) {
    std::cout << step << '\n';
    for (auto const& [id, s] : servers) {
        quorate::host_status const now = s.host.status();
        std::cout << "  host " << id.value << ": " << now.leading << " leaders, " << now.groups
                  << " replicas" << std::endl;
    }
}

void run(std::filesystem::path const& data) {
    cluster servers;
    auto const start = [&](node_id id, std::string const& listen) {
        auto& host = servers.try_emplace(id, id, data, listen).first->second.host;
        host.async_open(asio::use_future).get();
        return host.local_address();
    };
    std::vector<quorate::first_member> members;
    for (node_id const id : {node_id{1}, node_id{2}, node_id{3}})
        members.push_back({id, start(id, "127.0.0.1:0")});  // port 0: any free one

    store tables;
    tables.create_table(servers.at({1}).host, "users", 12, members);
    await_preferred_leaders(servers.at({1}).host);
    show(servers, "created the table");

    // After each step: writes more rows through one host, and reads all of them through another.
    std::vector<shard::put> rows;
    auto const check = [&](std::string const& step, node_id writer, node_id reader) {
        for (int i = 0; i < 25; ++i) {
            rows.push_back({"user " + std::to_string(rows.size()), step});
            tables.put(servers.at(writer).host, "users", rows.back());
        }
        for (auto const& row : rows)
            if (tables.get(servers.at(reader).host, "users", row.key) != row.value)
                throw std::runtime_error{"lost the row of " + row.key};
        show(servers, step + "; all " + std::to_string(rows.size()) + " rows are there");
    };
    check("wrote to the table", {1}, {2});

    servers.erase({2});
    check("killed host 2", {1}, {3});
    start({2}, members[1].address);
    await_preferred_leaders(servers.at({2}).host);
    check("restarted host 2", {3}, {2});

    start({4}, "127.0.0.1:0");
    show(servers, "added host 4");
    drain(servers, {1}, {4});
    servers.at({1}).host.async_stop(asio::use_future).get();
    servers.erase({1});
    await_preferred_leaders(servers.at({4}).host);
    check("drained and stopped host 1", {2}, {4});

    auto const backup = (data / "backup").string();
    quorate::backups::async_take_all(servers.at({4}).host, backup, asio::use_future).get();
    store const catalog = tables;

    tables.drop_table(servers, "users");
    for (auto& [id, s] : servers) s.host.async_stop(asio::use_future).get();
    show(servers, "dropped the table");

    servers.clear();
    restore(backup, {5}, data, "127.0.0.1:7000");  // where hosts that join would dial it
    start({5}, "127.0.0.1:0");
    tables = catalog;
    check("restored the backup", {5}, {5});
    servers.at({5}).host.async_stop(asio::use_future).get();
}

}  // namespace

int main() try {
    auto const data = std::filesystem::temp_directory_path() /
                      ("quorate-shards-" + std::to_string(std::random_device{}()));
    run(data);
    std::filesystem::remove_all(data);
} catch (std::exception const& e) {
    std::cerr << e.what() << std::endl;
    return 1;
}
