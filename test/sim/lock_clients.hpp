// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_LOCK_CLIENTS_HPP
#define QUORATE_TEST_SIM_LOCK_CLIENTS_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <programs/locks/lease_timer.hpp>
#include <programs/locks/locks.hpp>
#include <quorate/sim/cluster.hpp>
#include <string>
#include <utility>
#include "locks_subject.hpp"

namespace quorate_test {

struct lock_counts {
    std::uint64_t hand_overs = 0;  ///< from one client to another
    std::uint64_t abandoned = 0;   ///< locks that their holder neither renewed nor released
    std::uint64_t lost = 0;        ///< locks that their holder could not renew in time

    void operator+=(lock_counts const& more) {
        hand_overs += more.hand_overs;
        abandoned += more.abandoned;
        lost += more.lost;
    }
};

/// Clients of example/programs/locks in a simulated cluster, and the oracles for what they believe.
/// Each has a drifting clock, and pauses now and then. Their messages are delayed, lost and
/// duplicated.
class lock_clients {
    using duration = quorate::duration;
    using instant = quorate::instant;
    using ms = std::chrono::milliseconds;

public:
    using cluster = quorate::sim::basic_cluster<locks_subject>;

    /// A mistake that the oracles must notice.
    bool counts_from_the_answer = false;

    /// The clients work until `end`.
    lock_clients(cluster& c, quorate::sim::random dice, instant end)
        : cluster_{c}, world_{c.world()}, dice_{dice}, end_{end} {
        for (std::uint32_t number = 0; number < client_count; ++number) {
            auto& process = world_.spawn(0);
            auto const offset = dice_.between(duration{}, std::chrono::seconds{4});
            auto& who =
                clients_.emplace_back(client{&process, {world_, process, offset, draw_drift()}});
            world_.after(ms{300}, &process, [this, &who] { work(who); });
        }
    }

    lock_counts const& counts() const { return counts_; }
    /// Names a claim that the cluster still has; empty if all have ended.
    std::string remaining_claim() {
        for (auto const& c : claims_)
            if (state().answer(locks::deadline{c.lock, c.id})) return c.name();
        return {};
    }

private:
    static constexpr std::uint32_t client_count = 6;
    static constexpr std::uint64_t lock_count = 4;

    struct claim;
    struct client {
        quorate::sim::process* process;
        quorate::sim::clock clock;
        claim* current = nullptr;
    };
    /// Its instants are those of its owner's clock.
    struct claim {
        client* owner;
        std::string lock;
        std::string id;
        std::uint32_t lease_ms;
        instant began;
        lease_timer timer{};
        instant retry_at = instant::min();
        std::optional<instant> done_at{};  ///< set when the lock is first held
        bool is_queued = false;
        bool is_released = false;
        bool is_watched = false;

        instant now() const { return owner->clock.peek(); }
        /// A client that abandons its claim goes on believing until the lease ends.
        bool is_believed() const { return !is_released && timer.is_held(now()); }
        std::string name() const { return "claim " + id + " on " + lock; }
    };
    struct last_holder {
        claim const* who = nullptr;
        std::uint64_t token = 0;
    };

    /// Half of the clocks are as slow as the tenth of lease_timer allows with the fastest server.
    std::int32_t draw_drift() {
        auto const& o = cluster_.options();
        if (o.clock_step != duration{}) return 0;  // the steps need the tenth
        auto const slowest = (1'000'000 + o.drift_ppm_most) / 10 * 9 + 100 - 1'000'000;
        if (dice_.chance(1, 2)) return slowest;
        return slowest + static_cast<std::int32_t>(dice_.below(100'000));
    }
    locks const& state() { return cluster_.clients().final_machine(); }

    // ---- what a client does

    void work(client& who) {
        if (end_ <= world_.now()) return;
        if (!who.current) who.current = &begin_claim(who);
        if (!pursue(*who.current)) who.current = nullptr;
        if (dice_.chance(1, 1000))
            who.process->paused_until = world_.now() + dice_.between(ms{50}, ms{800});
        world_.after(dice_.between(ms{5}, ms{20}), who.process, [this, &who] { work(who); });
    }
    claim& begin_claim(client& who) {
        auto lock = "door " + std::to_string(dice_.below(lock_count));
        auto const lease_ms = quorate::sim::pick(dice_, 100U, 100U, 100U, 100U, 200U, 200U, 700U);
        return claims_.emplace_back(claim{&who, std::move(lock), std::to_string(claims_.size()),
                                          lease_ms, who.clock.peek()});
    }
    /// Returns false when the client has finished with the claim.
    bool pursue(claim& c) {
        auto const now = c.now();
        if (c.done_at && !c.is_believed()) {
            ++counts_.lost;
            return false;
        }
        if (c.done_at && *c.done_at <= now) {
            if (dice_.chance(1, 12)) ++counts_.abandoned;
            else release(c);
            return false;
        }
        if (now < c.retry_at || (c.done_at && now < c.timer.renew_at())) return true;
        if (!c.done_at && dice_.chance(1, 300)) return false;  // a waiter abandons its claim
        c.retry_at = now + ms{80};
        if (c.is_queued) send(c, locks::renew{c.lock, c.id}, now);
        else send(c, locks::acquire{c.lock, c.id, c.lease_ms, {}}, c.began);
        return true;
    }
    void release(claim& c) {
        expect_holder(c);
        c.is_released = true;
        send(c, locks::release{c.lock, c.id}, c.now());
    }
    void on_answer(claim& c, std::optional<locks::claim> const& answer, instant sent) {
        if (c.owner->current != &c) return;
        if (!answer) {
            expect_holder(c);
            c.owner->current = nullptr;
            return;
        }
        c.is_queued = true;
        c.retry_at = c.now() + std::min<duration>((c.now() - c.began) / 2, ms{30});
        c.timer.on_result(*answer, counts_from_the_answer ? c.now() : sent);
        if (answer->token == 0) ask_for_turn(c, *answer, sent);
        if (!c.is_believed()) return;
        if (!c.done_at)
            c.done_at = c.now() + (dice_.chance(1, 20) ? dice_.between(ms{0}, ms{600}) : ms{0});
        on_belief(c);
    }

    // ---- the network between clients and nodes

    /// Calls `arrive` mostly once and soon, but also late, twice or never.
    template <class Arrive>
    void carry(quorate::sim::process* to, Arrive const& arrive) {
        if (dice_.chance(1, 100)) return;
        world_.after(dice_.between(duration{}, dice_.chance(1, 50) ? ms{300} : ms{1}), to, arrive);
        if (dice_.chance(1, 50)) world_.after(dice_.between(duration{}, ms{300}), to, arrive);
    }
    void send(claim& c, locks::command const& command, instant sent) {
        // Most requests go to the leader, which leaves the least time between sending and stamping.
        auto n = dice_.chance(3, 4) ? cluster_.leader() : 0;
        if (n == 0) n = 1 + dice_.below(cluster_.size());
        auto const reply = [this, &c, sent](quorate::error_code ec, auto result) {
            std::optional<locks::claim> answer;
            if (ec || !quorate::machines::convert_result(result, answer)) return;
            carry(c.owner->process, [this, &c, answer, sent] { on_answer(c, answer, sent); });
        };
        carry(nullptr, [this, n, command, reply] {
            if (world_.now() < end_ && cluster_.alive(n)) cluster_.write_command(n, command, reply);
        });
    }
    /// As a watch does, a query brings the token some time after the result of a command.
    void ask_for_turn(claim& c, locks::claim const& waiting, instant sent) {
        world_.after(dice_.between(ms{0}, ms{60}), nullptr, [this, &c, waiting, sent] {
            auto const standing = state().answer(locks::turn{c.lock, c.id, {}});
            if (!standing || standing->token == 0) return;
            auto first = waiting;
            first.token = standing->token;
            carry(c.owner->process, [this, &c, first, sent] { on_answer(c, first, sent); });
        });
    }

    // ---- the oracles

    /// Only an answer makes a client believe, so no overlap escapes this check.
    void on_belief(claim& c) {
        auto& last = holders_[c.lock];
        auto const token = c.timer.token();
        if (last.who && last.who != &c && last.who->is_believed())
            fail("two holders: " + c.name() + " is held while " + last.who->name() + " is");
        if (token < last.token || (token == last.token && last.who != &c))
            fail("tokens: " + c.name() + " has token " + std::to_string(token) + " after token " +
                 std::to_string(last.token));
        if (last.who && last.who->owner != c.owner) ++counts_.hand_overs;
        last = {&c, token};
        if (!std::exchange(c.is_watched, true)) watch(c);
    }
    /// Looks ever more often as the belief nears its end. This finds a lease that ends early by
    /// less than the next holder needs to hear of it.
    void watch(claim& c) {
        c.is_watched = c.is_believed();
        if (!c.is_watched) return;
        expect_holder(c);
        auto const left = c.timer.held_until() - c.now();
        world_.after(std::max<duration>(left / 10 * 9, std::chrono::microseconds{100}), nullptr,
                     [this, &c] { watch(c); });
    }
    void expect_holder(claim const& c) {
        if (!c.is_believed()) return;
        if (auto const holder = state().answer(locks::holder{c.lock});
            !holder || holder->id != c.id)
            fail("early end: " + c.name() + " has ended, but its client counts on " +
                 std::to_string((c.timer.held_until() - c.now()).count() / 1000) + " us more");
    }
    void fail(std::string text) { cluster_.oracle().fail(std::move(text)); }

    cluster& cluster_;
    quorate::sim::world& world_;
    quorate::sim::random dice_;
    instant end_;
    std::deque<client> clients_;
    std::deque<claim> claims_;
    std::map<std::string, last_holder> holders_;
    lock_counts counts_;
};

}  // namespace quorate_test

#endif
