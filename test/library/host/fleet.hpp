// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_HOST_FLEET_HPP
#define QUORATE_TEST_HOST_FLEET_HPP

#include <algorithm>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <future>
#include <map>
#include <memory>
#include <optional>
#include <quorate/host.hpp>
#include <set>
#include <stdexcept>
#include <string>
#include <support/temporary_directory.hpp>
#include <thread>
#include <type_traits>
#include <utility>
#include <vector>

namespace host_test {

using namespace quorate;
using namespace std::chrono_literals;

/// A set of numbers, so that a write with an unknown outcome can be repeated.
struct numbers {
    using command = std::uint64_t;
    using result = group_id;

    static constexpr command poison = 0xDEAD'DEAD'DEAD;  ///< stops the replica

    result apply(command n) {
        if (n == poison) throw std::runtime_error{"poisoned"};
        all.insert(n);
        return group;
    }
    static bool frees_space(command n) { return n == 0; }
    void save(writer& out) const { encode(out, all); }
    void load(reader& in) { decode(in, all); }

    group_id group;  ///< a setting, which no snapshot has
    std::set<std::uint64_t> all{};
};

inline constexpr auto patience = 120s;

/// Waits until `holds()`.
template <class Condition>
bool eventually(Condition&& holds) {
    auto const end = std::chrono::steady_clock::now() + patience;
    for (; !holds(); std::this_thread::sleep_for(5ms))
        if (end < std::chrono::steady_clock::now()) return false;
    return true;
}

/// Calls `begin(handler)`, and returns the future of the handler's error code.
template <class Begin>
std::future<error_code> started(Begin begin) {
    std::promise<error_code> end;
    auto result = end.get_future();
    begin([end = std::move(end)](error_code ec, auto const&...) mutable { end.set_value(ec); });
    return result;
}
inline error_code result_of(std::future<error_code>& result) {
    BOOST_REQUIRE(result.wait_for(patience) == std::future_status::ready);
    return result.get();
}
template <class Begin>
error_code completed(Begin begin) {
    auto result = started(std::move(begin));
    return result_of(result);
}

/// Hosts with real sockets and directories, on a context with two threads. The test's own thread
/// calls them.
template <class Policies = default_policies, class Machine = numbers>
struct fleet {
    using host_type = host<Machine, Policies>;

    fleet() {
        for (auto& t : threads) t = std::thread{[this] { context.run(); }};
    }
    fleet(fleet const&) = delete;
    fleet& operator=(fleet const&) = delete;
    ~fleet() {
        context.stop();
        for (auto& t : threads) t.join();
        disk.join();
    }

    std::string directory_of(std::uint64_t id) const {
        return directory.path() + "/" + std::to_string(id);
    }
    /// Replaces host `id` by an idle one. It gets a new port, and knows where the others are.
    host_type& make(std::uint64_t id) {
        host_options<Policies> o{
            .id = {id},
            .name = "tests",
            .directory = directory_of(id),
            .disk = disk.get_executor(),
            .node = {.core = {.election_timeout = 500ms, .heartbeat_interval = 50ms}}};
        hosts.erase(id);
        for (auto const& [other, h] : hosts)
            if (h.status().state == run_state::running) o.addresses[{other}] = h.local_address();
        configure(o);
        auto const machine = [id, declines = declines, first = first_state(id),
                              own = machine_of](replica_info const& r) -> std::optional<Machine> {
            auto const group = r.group;
            if (declines(id, group)) return std::nullopt;
            if (own) return own(id, group);
            if constexpr (std::is_same_v<Machine, numbers>) return numbers{group, first};
            else if constexpr (durable_machine<Machine>) return Machine{id, r.directory};
            else return Machine{};
        };
        return hosts.try_emplace(id, context.get_executor(), std::move(o), machine).first->second;
    }
    error_code open(std::uint64_t id) {
        return completed([&](auto h) { make(id).async_open(std::move(h)); });
    }
    void open_all(std::uint64_t count) {
        for (std::uint64_t id = 1; id <= count; ++id) BOOST_REQUIRE(!open(id));
    }
    error_code stop(std::uint64_t id) {
        return completed([&](auto h) { at(id).async_stop(std::move(h)); });
    }
    host_type& at(std::uint64_t id) { return hosts.at(id); }

    std::vector<first_member> members(std::vector<std::uint64_t> const& ids = {1, 2, 3}) {
        std::vector<first_member> all;
        all.reserve(ids.size());
        for (auto const id : ids)
            all.push_back({{id}, at(id).local_address(), 0, at(id).status().witness});
        return all;
    }
    error_code create(std::uint64_t id, group_id group, std::vector<first_member> list) {
        return completed([&](auto h) { at(id).async_create(group, list, std::move(h)); });
    }

    /// Repeats `call(node, handler)` at the group's replica on host `id` until it succeeds.
    template <class Call>
    bool until_done(std::uint64_t id, group_id group, Call call) {
        return eventually([&] {
            auto const node = at(id).find(group);
            return node && !completed([&](auto h) { call(*node, std::move(h)); });
        });
    }
    bool write(std::uint64_t id, group_id group, std::uint64_t number) {
        return until_done(id, group,
                          [=](auto& n, auto h) { n.async_propose(number, std::move(h)); });
    }
    numbers read(std::uint64_t id, group_id group) {
        numbers seen;
        auto const copy = [&](numbers const& m) { seen = m; };
        BOOST_REQUIRE(
            until_done(id, group, [&](auto& n, auto h) { n.async_read(copy, std::move(h)); }));
        return seen;
    }
    /// The host whose replica leads; 0 if there is none.
    std::uint64_t leader(group_id group) {
        for (auto const& [id, h] : hosts)
            if (auto const node = h.find(group); node && node->status().is_leader()) return id;
        return 0;
    }
    /// Repeats `call(host, handler)` at the host that leads the group, until it succeeds.
    template <class Call>
    bool at_leader(group_id group, Call call) {
        return eventually([&] {
            auto const id = leader(group);
            return id != 0 && !completed([&](auto h) { call(at(id), std::move(h)); });
        });
    }
    /// Makes these hosts the voters of the group.
    bool change(group_id group, std::vector<std::uint64_t> const& ids) {
        wanted_membership<majority> wanted;
        for (auto const& m : members(ids))
            wanted.members.push_back({.id = m.id, .address = m.address, .witness = m.witness});
        wanted.quorum = majority::of(wanted.members);
        return at_leader(group, [&](auto& host, auto h) {
            auto const node = host.find(group);
            if (node) node->async_change_membership(wanted, std::move(h));
            else h(make_error_code(errc::not_running));
        });
    }
    bool all_rest() {
        return std::ranges::all_of(hosts, [](auto const& each) {
            auto const s = each.second.status();
            return s.state != run_state::running || s.resting == s.groups;
        });
    }

    std::function<void(host_options<Policies>&)> configure = [](auto&) {};
    std::function<bool(std::uint64_t, group_id)> declines = [](auto, auto) { return false; };
    /// The numbers with which the machines of a host begin.
    std::function<std::set<std::uint64_t>(std::uint64_t)> first_state = [](auto) {
        return std::set<std::uint64_t>{};
    };
    /// If it is set, it makes the machines of the hosts that are made from now on.
    std::function<Machine(std::uint64_t, group_id)> machine_of;
    wal_test::temporary_directory directory;
    std::map<std::uint64_t, host_type> hosts;  // they outlive the context
    boost::asio::io_context context;
    boost::asio::thread_pool disk{2};
    boost::asio::executor_work_guard<boost::asio::io_context::executor_type> work{
        context.get_executor()};
    std::thread threads[2];
};

}  // namespace host_test

#endif
