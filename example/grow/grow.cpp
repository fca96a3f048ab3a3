// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A cluster of one node grows to three while it counts: the membership calls in a program.
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <cstdint>
#include <filesystem>
#include <iostream>
#include <list>
#include <quorate.hpp>
#include <quorate/membership/survival.hpp>
#include <quorate/membership/wanted.hpp>
#include <stdexcept>
#include <string>
#include <variant>
#include <vector>

using namespace quorate;

struct counter {
    using command = std::int64_t;
    std::int64_t apply(command delta) { return value += delta; }
    std::int64_t value = 0;
};

namespace asio = boost::asio;
// A node whose calls are awaited and give their error as a value, unless a call says otherwise.
using counter_node = asio::as_tuple_t<asio::use_awaitable_t<>>::as_default_on_t<node<counter>>;

asio::awaitable<void> add(counter_node& n, std::int64_t delta) {
    co_await n.async_wait(until::leader_known);
    auto const [ec, now] = co_await n.async_propose(delta);
    std::cout << "added " << delta << ": " << quorate::message_of(ec) << ", now " << now << '\n';
}

asio::awaitable<void> grow(counter_node& leader, std::vector<wanted_member> const& newcomers) {
    auto const now = co_await leader.async_membership(asio::use_awaitable);
    // Everything as it is, to be changed here. If another change is faster, this one is refused.
    auto wanted = now.wanted();
    for (wanted_member const& m : newcomers) wanted.members.push_back(m);
    wanted.quorum = majority::of(wanted.members);  // members left out are learners
    auto const steps = membership::make_plan<default_policies::terms>(now, wanted);
    if (auto const* refused = std::get_if<failure>(&steps)) throw std::runtime_error(refused->text);
    std::cout << membership::describe(std::get<0>(steps), now.configuration);  // what is to come
    auto const [bad, report] = co_await leader.async_change_membership(wanted);
    if (bad) throw std::runtime_error(report.text);  // why; the code says how it ended
    std::cout << report.text << '\n';
    auto const after = co_await leader.async_membership(asio::use_awaitable);
    for (member_report const& m : after.members)
        std::cout << "node " << m.what.who.id.value << (m.votes ? " is a voter" : " is a learner")
                  << (m.reachable == reachability::no ? ", does not answer" : "") << ", lags by "
                  << after.last_index - m.match << '\n';
}

asio::awaitable<void> run(std::list<counter_node>& nodes) {
    auto& first = nodes.front();
    std::vector<first_member> const alone{{{1}, "127.0.0.1:0"}};
    auto const [ec, report] = co_await first.async_bootstrap(alone);
    if (ec) throw std::runtime_error(report.text);
    co_await add(first, 5);
    std::vector<wanted_member> newcomers;  // without a store: the one that answers there
    for (auto n = ++nodes.begin(); n != nodes.end(); ++n) {
        co_await n->async_join();
        newcomers.push_back({n->status().id, n->local_address()});
    }
    co_await grow(first, newcomers);
    // At a new node: it goes to the leader, and counts once two of three have it.
    co_await add(nodes.back(), 7);
    for (auto& n : nodes) co_await n.async_stop();
}

int main() try {
    auto const data = std::filesystem::temp_directory_path() / "quorate-grow";
    std::filesystem::remove_all(data);  // each run begins a new cluster
    asio::io_context context{1};
    asio::thread_pool disk{1};
    std::list<counter_node> nodes;
    for (node_id id : {node_id{1}, node_id{2}, node_id{3}}) {
        counter_node::options options;
        options.id = id;
        options.store.directory = (data / std::to_string(id.value)).string();
        options.disk = disk.get_executor();
        nodes.emplace_back(context.get_executor(), options);
    }
    asio::co_spawn(context, run(nodes), [](std::exception_ptr e) {
        if (e) std::rethrow_exception(e);
    });
    context.run();
} catch (std::exception const& e) {
    std::cerr << e.what() << std::endl;
    return 1;
}
