// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_LOCKS_LOCKS_HPP
#define QUORATE_EXAMPLE_LOCKS_LOCKS_HPP

#include <algorithm>
#include <deque>
#include <map>
#include <quorate/deadlines.hpp>
#include <quorate/service/machine/watch_keys.hpp>
#include <quorate/since.hpp>
#include <string>
#include <variant>

// clang-format off
/// Locks and elections (README.md). Each lock has a queue of claims, and the first one holds it.
/// Every claim has a lease. A client makes up a new `id` for each claim.
struct locks {
    struct acquire { std::string lock, id; std::uint32_t lease_ms; std::string value; };
    struct renew { std::string lock, id; };
    struct release { std::string lock, id; };
    using command = std::variant<acquire, renew, release, quorate::with_time, quorate::release<2>>;
    /// `token` is 0 while the claim waits, and higher for each new holder.
    struct claim { std::string id, value; std::uint32_t lease_ms; std::uint64_t token; };
    struct holder { std::string lock; };
    struct deadline { std::string lock, id; };
    struct place { std::string lock, id; };  ///< the number of claims ahead of this one
    /// In a watch, `ahead` is that of the last answer. Then other claims do not wake the watch.
    struct turn { std::string lock, id, ahead; };
    struct standing { std::uint64_t token; std::string ahead; };  ///< `ahead` is a claim's ID
    using query = std::variant<holder, deadline, place, turn>;

    static bool admissible(command const& c) {
        auto const* const a = std::get_if<acquire>(&c);
        return a == nullptr || (a->lease_ms >= 100 && !a->id.empty());
    }
    static bool urgent(renew const&) { return true; }
    static bool urgent(release const&) { return true; }

    /// Repeating it renews the claim, with its first lease and value. Returns nothing if released.
    std::optional<claim> apply(acquire const& a, quorate::context const& at) {
        if (at.release >= 2 && released->find({a.lock, a.id}) > at.now) return std::nullopt;
        auto& queue = queues[a.lock];
        if (!expiry.find({a.lock, a.id}))
            queue.push_back({a.id, a.value, a.lease_ms, queue.empty() ? token_at(at) : 0});
        return extend(a.lock, a.id, at);
    }
    /// Returns nothing if the claim has ended.
    std::optional<claim> apply(renew const& r, quorate::context const& at) {
        return expiry.find({r.lock, r.id}) ? extend(r.lock, r.id, at) : std::nullopt;
    }
    void apply(release const& r, quorate::context const& at) {
        if (expiry.cancel({r.lock, r.id})) remove(r.lock, r.id, at);
        if (at.release < 2) return;
        released->take_due(at.now);  // a delayed `acquire` must not bring the claim back
        if (released->size() == 10'000) released->take_due(*released->earliest(), 1);
        released->set({r.lock, r.id}, at.now + std::chrono::hours{1});
    }
    std::optional<quorate::cluster_time> next_deadline() const { return expiry.earliest(); }
    void on_deadline(quorate::context const& at) {
        for (auto const& [lock, id] : expiry.take_due(at.now)) remove(lock, id, at);
    }

    std::optional<claim> answer(holder const& q) const {
        auto const found = queues.find(q.lock);
        return found == queues.end() ? std::nullopt : std::optional{found->second.front()};
    }
    std::optional<quorate::cluster_time> answer(deadline const& q) const {
        return expiry.find({q.lock, q.id});
    }
    std::optional<std::uint64_t> answer(place const& q) const {
        if (!expiry.find({q.lock, q.id})) return std::nullopt;
        auto const& queue = queues.at(q.lock);
        auto const own = std::ranges::find(queue, q.id, &claim::id);
        return static_cast<std::uint64_t>(own - queue.begin());
    }
    std::optional<standing> answer(turn const& q) const {
        auto const at = answer(place{q.lock, q.id});
        if (!at) return std::nullopt;
        auto const own = queues.at(q.lock).begin() + static_cast<std::ptrdiff_t>(*at);
        return standing{own->token, *at == 0 ? "" : own[-1].id};
    }
    static void query_keys(auto const& q, quorate::watch_keys& keys) { keys.add(q.lock); }
    static void query_keys(turn const& q, quorate::watch_keys& keys) {
        keys.add(q.id);
        keys.add(q.ahead.empty() ? q.lock : q.ahead);
    }
    static void changed_keys(auto const& c, quorate::watch_keys& keys) {
        keys.add(c.lock);
        keys.add(c.id);
    }

    static std::uint64_t token_at(quorate::context const& at) { return at.place.at.index.value; }
    std::optional<claim> extend(std::string const& lock, std::string const& id,
                                quorate::context const& at) {
        auto const& own = *std::ranges::find(queues[lock], id, &claim::id);
        expiry.set({lock, id}, at.now + std::chrono::milliseconds{own.lease_ms});
        return own;
    }
    void remove(std::string const& lock, std::string const& id, quorate::context const& at) {
        auto& queue = queues[lock];
        queue.erase(std::ranges::find(queue, id, &claim::id));
        if (queue.empty()) queues.erase(lock);
        else if (queue.front().token == 0) queue.front().token = token_at(at);
    }

    std::map<std::string, std::deque<claim>> queues;
    quorate::deadlines<std::pair<std::string, std::string>> expiry;  ///< by lock and id
    quorate::since<2, quorate::deadlines<std::pair<std::string, std::string>>> released;
};
// clang-format on

#endif
