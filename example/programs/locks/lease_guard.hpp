// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_LOCKS_LEASE_GUARD_HPP
#define QUORATE_EXAMPLE_LOCKS_LEASE_GUARD_HPP

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/deferred.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/experimental/parallel_group.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <chrono>
#include <cstdint>
#include <exception>
#include <memory>
#include <optional>
#include <quorate/client.hpp>
#include <quorate/clocks/boottime.hpp>
#include <random>
#include <string>
#include <utility>
#include "lease_timer.hpp"
#include "locks.hpp"

namespace locks_client {

namespace asio = boost::asio;
using namespace std::chrono_literals;

/// The clock of leases. Unlike Asio's timers, it goes on while the computer is suspended.
inline quorate::instant now() { return quorate::clocks::boottime{}.now(); }

inline asio::awaitable<void> sleep_for(quorate::duration time) {
    asio::steady_timer timer{co_await asio::this_coro::executor, time};
    co_await timer.async_wait(asio::use_awaitable);
}

/// Waits for a lock, and renews its lease in the background (README.md).
///
/// Use a guard on one thread or strand, with one `acquire` or `release` at a time. The client must
/// outlive the guard, and the guard its coroutines. All of them can be canceled, and then throw.
class lease_guard {
public:
    using milliseconds = std::chrono::duration<std::uint32_t, std::milli>;

    /// `lease` is at least 100 ms. The query `holder` shows `value` while this guard has the lock.
    lease_guard(quorate::client<locks>& client, std::string lock, milliseconds lease,
                std::string value = {})
        : client_{client}, request_{std::move(lock), {}, lease.count(), std::move(value)} {}
    lease_guard(lease_guard const&) = delete;
    lease_guard& operator=(lease_guard const&) = delete;
    /// Starts to release the lock. If the client is closed first, the lease runs out instead.
    ~lease_guard() {
        if (auto const command = give_up()) client_.async_propose(*command, asio::detached);
    }

    /// Waits in the queue, also through outages, and returns the fencing token. After a loss, it
    /// resumes the claim if that still exists: the same token shows that nobody else had the lock.
    /// Throws boost::system::system_error if retrying cannot help, as with command_refused.
    asio::awaitable<std::uint64_t> acquire() {
        stop_renewing();
        for (;;) {
            auto const sent = now();
            auto claim = co_await join_or_renew();
            if (!claim) continue;
            lease_timer lease;
            lease.on_result(*claim, sent);
            if (claim->token == 0) {
                claim->token = co_await wait_for_turn(lease.renew_at());
                lease.on_result(*claim, sent);
            }
            // A late answer leaves too little of the lease.
            if (claim->token != 0 && now() < lease.renew_at()) {
                auto const executor = co_await asio::this_coro::executor;
                hold_ = std::make_shared<hold>(hold{lease, asio::steady_timer{executor}});
                asio::co_spawn(executor, keep(client_, {request_.lock, request_.id}, hold_),
                               asio::detached);
                co_return claim->token;
            }
        }
    }

    /// Once it is false, it stays false until the next `acquire`.
    bool is_held() const { return now() < held_until(); }
    /// Nobody else gets the lock before this time of `now()`, unless it is released.
    quorate::instant held_until() const {
        return hold_ ? hold_->lease.held_until() : quorate::instant::min();
    }

    /// Completes when the lock is no longer held, whether or not a server answers.
    asio::awaitable<void> lost() const {
        // Short waits notice a suspension of the computer, and a renewal that was refused.
        for (auto at = now(); at < held_until(); at = now())
            co_await sleep_for(std::min<quorate::duration>(held_until() - at, 100ms));
    }
    /// Runs `work`, and passes on its exception. If the lock is lost first, it cancels the work,
    /// waits for its end, and returns false.
    asio::awaitable<bool> while_held(asio::awaitable<void> work) const {
        if (!is_held()) co_return false;
        auto const executor = co_await asio::this_coro::executor;
        auto both = asio::experimental::make_parallel_group(
            asio::co_spawn(executor, std::move(work), asio::deferred),
            asio::co_spawn(executor, lost(), asio::deferred));
        auto const [order, of_work, of_loss] = co_await std::move(both).async_wait(
            asio::experimental::wait_for_one(), asio::use_awaitable);
        if (auto const& error = order[0] == 0 ? of_work : of_loss) std::rethrow_exception(error);
        co_return is_held();
    }

    /// Gives up the lock, or the place in the queue. If no server answers within five seconds, it
    /// returns anyway, and the lease runs out.
    asio::awaitable<void> release() {
        quorate::error_code ignored;
        if (auto const command = give_up())
            co_await client_.async_propose(*command, 5s, into(ignored));
    }

private:
    /// Shared with `keep`, which may end after the guard.
    struct hold {
        lease_timer lease;
        asio::steady_timer timer;
    };
    static constexpr auto retry_pause = 50ms;

    static asio::redirect_error_t<asio::use_awaitable_t<>> into(quorate::error_code& ec) {
        return asio::redirect_error(asio::use_awaitable_t<>{}, ec);
    }
    static std::string random_id() {
        thread_local std::random_device random;
        std::string id = std::to_string(random());
        for (int i = 0; i < 3; ++i) id.append("-").append(std::to_string(random()));
        return id;
    }
    static asio::awaitable<void> pause_or_throw(quorate::error_code ec) {
        using quorate::errc;
        if (ec == errc::timed_out) co_return;
        if (ec != errc::outcome_unknown && ec != errc::queue_full && ec != errc::host_full &&
            ec != errc::store_full)
            throw boost::system::system_error{ec};
        co_await sleep_for(retry_pause);
    }

    /// Returns nothing if it must be called again. A claim that has ended gets a successor.
    asio::awaitable<std::optional<locks::claim>> join_or_renew() {
        if (request_.id.empty()) {
            request_.id = random_id();
            has_joined_ = false;
        }
        locks::renew const renew{request_.lock, request_.id};
        quorate::error_code ec;
        std::optional<locks::claim> claim;
        if (has_joined_) claim = co_await client_.async_propose(renew, into(ec));
        else claim = co_await client_.async_propose(request_, into(ec));
        if (ec) co_await pause_or_throw(ec);
        else if (claim) has_joined_ = true;
        else request_.id.clear();
        co_return claim;
    }

    /// Returns the token, or 0 if a renewal must find out more, as at `until`.
    asio::awaitable<std::uint64_t> wait_for_turn(quorate::instant until) {
        locks::turn query{request_.lock, request_.id, {}};
        quorate::at_least const joined{client_.seen()};
        quorate::error_code ec;
        auto last = co_await client_.async_read(query, joined, until - now(), into(ec));
        while (!ec && last && last->token == 0) {
            query.ahead = last->ahead;
            last = co_await client_.async_watch(query, last, until - now(), into(ec));
        }
        if (!ec) co_return last ? last->token : 0;
        // A restored cluster lacks the position.
        if (ec == quorate::errc::wrong_cluster) co_await wait_for_first_place(until);
        else co_await pause_or_throw(ec);
        co_return 0;
    }
    /// Returns when the claim is first or has ended, and at `until` at the latest.
    asio::awaitable<void> wait_for_first_place(quorate::instant until) {
        locks::place const query{request_.lock, request_.id};
        quorate::error_code ec;
        auto place = co_await client_.async_read(query, until - now(), into(ec));
        while (!ec && place.value_or(0) != 0)
            place = co_await client_.async_watch(query, place, until - now(), into(ec));
        if (ec) co_await pause_or_throw(ec);
    }

    /// Renews until the lock is not held. From then on it must not use the client.
    static asio::awaitable<void> keep(quorate::client<locks>& client, locks::renew renew,
                                      std::shared_ptr<hold> held) {
        auto& [lease, timer] = *held;
        for (quorate::error_code ec; lease.is_held(now());) {
            timer.expires_after(ec ? quorate::duration{retry_pause} : lease.renew_at() - now());
            co_await timer.async_wait(into(ec));
            auto const sent = now();  // the client may make several attempts
            if (!lease.is_held(sent)) break;
            auto const claim =
                co_await client.async_propose(renew, lease.held_until() - sent, into(ec));
            if (ec || !lease.is_held(now())) continue;
            if (claim && claim->token == lease.token()) lease.on_result(*claim, sent);
            else lease = {};
        }
    }
    void stop_renewing() {
        if (!hold_) return;
        hold_->lease = {};
        hold_->timer.cancel();
        hold_.reset();
    }
    /// Returns the command that ends the claim, if there is one.
    std::optional<locks::release> give_up() {
        stop_renewing();
        if (request_.id.empty()) return std::nullopt;
        return locks::release{request_.lock, std::exchange(request_.id, {})};
    }

    quorate::client<locks>& client_;
    locks::acquire request_;   ///< its ID is empty while there is no claim
    bool has_joined_ = false;  ///< a server has confirmed the claim
    std::shared_ptr<hold> hold_;
};

}  // namespace locks_client

#endif
