// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Three nodes take orders, and whoever leads prints the bills. In the middle the program kills its
// leader. Then it proves that no order was taken twice, no bill printed twice, and none is missing.
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/use_future.hpp>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <iostream>
#include <map>
#include <mutex>
#include <optional>
#include <quorate.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/node/retry.hpp>
#include <quorate/node/session.hpp>
#include <string>
#include <thread>
#include <variant>
#include <vector>

namespace asio = boost::asio;
using namespace std::chrono_literals;

struct order {
    std::string what;
};
struct billed {
    std::uint64_t number = 0;
    quorate::term term;  ///< of the office in which the bill was printed
};

struct shop {
    using command = std::variant<order, billed>;

    /// Returns the number of the order.
    std::uint64_t apply(order o) {
        orders.push_back(std::move(o.what));
        return orders.size();
    }
    void apply(billed const& b, quorate::context const& at) {
        if (b.term != at.place.at.term) return;  // an earlier leader sent it
        if (b.number == bills + 1) ++bills;
    }
    /// The number of the next order without a bill, and what it is.
    std::optional<std::pair<std::uint64_t, std::string>> next() const {
        if (bills == orders.size()) return std::nullopt;
        return std::pair{bills + 1, orders[bills]};
    }

    std::vector<std::string> orders;
    std::uint64_t bills = 0;
};
using shop_node = asio::use_awaitable_t<>::as_default_on_t<quorate::node<quorate::sessions<shop>>>;

/// It stands elsewhere, and many may have its address.
class printer {
public:
    /// False: another leader has begun since. A repeat is true: only its answer was lost.
    bool print(std::uint64_t number, std::string const& what, quorate::log_position const& fence) {
        std::lock_guard const lock{guard_};
        auto& seen = seen_[fence.cluster];  // a restored cluster counts anew
        if (fence.at < seen.fence) return false;
        seen.fence = fence.at;
        if (number <= seen.printed) return true;
        seen.printed = number;
        paper_.push_back(what);
        return true;
    }
    std::vector<std::string> paper() const {
        std::lock_guard const lock{guard_};
        return paper_;
    }

private:
    struct memory {
        quorate::log_index fence;
        std::uint64_t printed = 0;
    };
    mutable std::mutex guard_;  // the servers have a thread each
    std::map<quorate::cluster_id, memory> seen_;
    std::vector<std::string> paper_;
};

/// Prints the next bill, or waits for an order.
asio::awaitable<void> send_bill(shop_node& n, printer& p, quorate::office const& o) {
    auto const applied = n.status().applied;
    auto const next = co_await n.async_read([](auto const& s) { return s.machine().next(); });
    if (!next) {
        co_await n.async_wait(quorate::until::applied(quorate::next(applied)));
    } else if (p.print(next->first, next->second, o.fence)) {
        billed const done{next->first, o.term};
        co_await n.async_propose(done);
    } else {
        co_await n.async_wait(quorate::until::over(o));
    }
}

asio::awaitable<void> send_bills(shop_node& n, printer& p) {
    asio::steady_timer pause{co_await asio::this_coro::executor};
    for (;;) {
        quorate::office const o = co_await n.async_lead();  // throws once the node has stopped
        for (unsigned failed = 0; n.holds(o); ++failed) {
            boost::system::error_code why;
            try {
                co_await send_bill(n, p, o);
                failed = 0;
            } catch (boost::system::system_error const& e) {
                why = e.code();
            }
            if (why == quorate::errc::not_running) co_return;
            // What was printed and not noted is tried again, here or by the next leader.
            auto const wait =
                quorate::pause_before_retry(why, quorate::repeatable::counts_once, failed);
            if (why)
                pause.expires_after(wait.value_or(1s)),
                    co_await pause.async_wait(asio::use_awaitable);
        }
    }
}

/// To be called once all nodes have a program with more commands than before.
asio::awaitable<void> use_all_commands(shop_node& leader) {
    auto const now = co_await leader.async_membership();
    auto wanted = now.wanted();
    wanted.level = now.level_known;  // fails if a member is unreachable or runs the old program
    co_await leader.async_change_membership(wanted);
}

/// Keeps a copy of the shop, as a search index would: a machine of its own gets the same commands.
asio::awaitable<void> follow(shop_node& n, quorate::sessions<shop>& copy) {
    quorate::log_position at;  // saved with the copy, it outlives a restart
    for (;;) {
        auto [ec, got] = co_await n.async_changes(at, asio::as_tuple(asio::use_awaitable));
        if (ec == quorate::errc::log_cut) {  // away for too long: it begins with the state
            auto const look = [&](auto const& s, quorate::log_position const& p) {
                copy = s, at = p;
            };
            co_await n.async_read(look);
        } else if (ec) co_return;
        for (auto& c : got.commands) quorate::machines::apply(copy, std::move(c.what), c.at);
        if (!ec) at = got.upto;
    }
}

struct server {
    server(std::uint64_t id, std::filesystem::path const& data, printer& p)
        : node{context.get_executor(), options(id, data)} {
        asio::co_spawn(context, send_bills(node, p), asio::detached);
        thread = std::thread{[this] { context.run(); }};
    }
    /// As if its process were killed: it hands over to nobody, and nothing of it runs any more.
    ~server() {
        context.stop();
        thread.join();
    }
    static shop_node::options options(std::uint64_t id, std::filesystem::path const& data) {
        shop_node::options o;
        o.id = {id};
        o.store.directory = (data / std::to_string(id)).string();
        o.transport.listen = "127.0.0.1:0";
        return o;
    }

    asio::io_context context{1};
    shop_node node;
    std::thread thread;
};

std::string order_of(int customer) { return "a chair for customer " + std::to_string(customer); }

int main() try {
    auto const data = std::filesystem::temp_directory_path() / "quorate-billing";
    std::filesystem::remove_all(data);  // each run begins a new cluster
    printer p;
    quorate::sessions<shop> copy;
    std::map<std::uint64_t, server> servers;
    for (std::uint64_t const id : {1U, 2U, 3U}) servers.try_emplace(id, id, data, p);
    std::vector<quorate::first_member> members{{{1}, "127.0.0.1:0"}};
    for (std::uint64_t const id : {2U, 3U}) {
        servers.at(id).node.async_join(asio::use_future).get();
        members.push_back({{id}, servers.at(id).node.local_address()});
    }
    servers.at(1).node.async_bootstrap(members, asio::use_future).get();
    // The customers of server 3 stay there. So it must not lead, or it would be killed.
    auto& front = servers.at(3).node;
    auto const find_leader = [&] {
        return front.async_wait(quorate::until::leader_known, asio::use_future).get().leader.value;
    };
    if (find_leader() == 3) front.async_transfer_leadership({1}, asio::use_future).get();
    auto const leader = find_leader();
    auto& first = servers.at(leader);
    first.node.async_lead(asio::use_future).get();  // a new leader changes nothing yet
    asio::co_spawn(first.context, use_all_commands(first.node), asio::use_future).get();

    auto& place = servers.at(3).context;
    asio::co_spawn(place, follow(front, copy), asio::detached);

    std::vector<std::string> wanted;
    quorate::session customers{front};
    for (int i = 1; i <= 200; ++i) {
        wanted.push_back(order_of(i));
        auto taken = customers.async_propose(order{wanted.back()}, 30s, asio::use_future);
        if (i == 100) servers.erase(leader);  // while an order is under way
        taken.get();
    }
    // What they have seen at server 3, the other one shows, too.
    auto& other = servers.begin()->second.node;
    auto const cookie = to_text(front.seen());
    auto const seen = quorate::parse_position(cookie).value_or(quorate::log_position{});
    auto const orders = [](auto const& s) { return s.machine().orders; };
    auto const taken = other.async_read(orders, quorate::at_least{seen}, asio::use_future).get();
    auto const bills = [](auto const& s) { return s.machine().bills; };
    while (other.async_read(bills, quorate::within{10ms}, asio::use_future).get() < taken.size())
        std::this_thread::sleep_for(1ms);
    auto const copied = [&] {
        auto const look = [&] { return copy.machine().orders; };
        return asio::post(place, asio::use_future(look)).get();
    };
    while (copied().size() < taken.size()) std::this_thread::sleep_for(1ms);

    bool const is_right = taken == wanted && p.paper() == wanted && copied() == wanted;
    std::cout << "killed server " << leader << ", the leader" << std::endl;
    std::cout << taken.size() << " orders and " << p.paper().size() << " bills, "
              << (is_right ? "no duplicates" : "WRONG: some are missing or duplicated")
              << std::endl;
    return is_right ? 0 : 1;
} catch (std::exception const& e) {
    std::cerr << e.what() << std::endl;
    return 1;
}
