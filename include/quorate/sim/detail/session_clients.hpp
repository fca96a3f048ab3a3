// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_SESSION_CLIENTS_HPP
#define QUORATE_SIM_DETAIL_SESSION_CLIENTS_HPP

#include <chrono>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/node/session.hpp>
#include <quorate/sim/detail/world.hpp>
#include <quorate/sim/random.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/time.hpp>
#include <string>
#include <utility>
#include <variant>

namespace quorate::inline v1::sim {

inline constexpr std::uint64_t session_clients_max = 8;

/// A workload for a machine `sessions<M>`: `once(id)` gives a command of M with this id, and
/// `times(m, id)` says how often M has executed it. The ids of a client rise, and are equal modulo
/// session_clients_max.
template <class W, class Machine>
concept counted_workload =
    wrapping_machine<Machine> &&
    requires(machines::declared_machine<typename Machine::wrapped> const& m, std::uint64_t id) {
        { W::once(id) } -> std::same_as<typename Machine::wrapped::command>;
        { W::times(m, id) } -> std::same_as<std::uint64_t>;
    };

struct session_totals {
    std::uint64_t writes = 0;
    std::uint64_t tries = 0;
};

/// Clients whose writes are executed once. They send them again, to any node, as quorate::session
/// does (O16). There may be fewer sessions than clients.
template <class Cluster, class Workload>
class session_clients {
public:
    session_clients(Cluster& of, random dice) : cluster_{of}, dice_{dice} {}

    /// To be called now and then.
    void look() {
        if (clients_.empty()) {
            clients_.resize(1 + dice_.below(session_clients_max));
            for (std::size_t i = 0; i != clients_.size(); ++i) clients_[i].id = i;
            most_ = 1 + static_cast<std::uint32_t>(dice_.below(6));
        }
        // The first ones that are open do not end by this.
        if (dice_.chance(1, 50)) propose(limit_sessions{most_}, [](error_code, auto const&) {});
        for (auto& c : clients_) {
            if (c.where && c.where->dead) take(c, errc::outcome_unknown, {});
            else if (!c.steps && dice_.chance(1, 4)) begin(c);
        }
    }
    /// Behind the end of the run: each write was executed as often as its client was told.
    void check_end() {
        auto const& m = cluster_.clients().final_machine().machine();
        for (auto const& [id, told] : told_) {
            auto const times = Workload::times(m, id);
            bool const is_right = told == outcome::unknown
                                      ? times <= 1
                                      : times == (told == outcome::applied ? 1U : 0U);
            if (!is_right)
                cluster_.oracle().fail("O16: write " + std::to_string(id) + " was executed " +
                                       std::to_string(times) + " times, but was reported as " +
                                       (told == outcome::applied   ? "applied"
                                        : told == outcome::unknown ? "unknown"
                                                                   : "rejected"));
        }
    }
    session_totals const& counts() const { return totals_; }

private:
    using machine = typename Cluster::machine;
    using result = typename machine::result;
    struct client {
        retries::session_place place;
        std::optional<retries::session_steps<machine>> steps;  ///< of the write under way
        std::uint64_t id = 0;
        instant give_up;
        process const* where = nullptr;  ///< its node got the last try, and has not answered
    };

    void begin(client& c) {
        c.id += session_clients_max;
        told_[c.id] = outcome::unknown;
        c.steps.emplace(c.place, Workload::once(c.id));
        c.steps->begin();
        c.give_up = cluster_.world().now() + dice_.between(duration{}, std::chrono::seconds{2});
        send(c);
    }
    void send(client& c) {
        auto command = c.steps->next();
        auto const time = this->time();
        if (auto* const o = std::get_if<open_session>(&command.what)) o->time = time;
        else if (auto* const w = std::get_if<1>(&command.what)) w->time = time;
        ++totals_.tries;
        c.where = propose(std::move(command),
                          [this, &c](error_code ec, result const& r) { take(c, ec, r); });
        if (!c.where) pause(c, std::chrono::milliseconds{100});
    }
    void take(client& c, error_code ec, result const& r) {
        c.where = nullptr;
        auto const most = c.steps->take(ec, r);
        if (most && (*most == duration{} || cluster_.world().now() + *most < c.give_up))
            return pause(c, *most);
        if (most) c.steps->give_up(ec);
        c.steps.reset();
        told_[c.id] = outcome_of(ec);
        if (!ec) ++totals_.writes;
    }
    void pause(client& c, duration d) {
        cluster_.world().after(d, nullptr, [this, &c] { send(c); });
    }
    /// At any node that lives. Gives its run; null if there is none.
    template <class Told>
    process const* propose(typename machine::command command, Told told) {
        auto const n = 1 + dice_.below(cluster_.size());
        if (!cluster_.alive(n)) return nullptr;
        cluster_.write_command(n, std::move(command), std::move(told));
        return &cluster_.run_of(n);
    }
    /// A tenth of a second is a minute to them, so that sessions end within a run.
    std::int64_t time() const {
        using std::chrono::milliseconds;
        return 600 * (cluster_.world().now().time_since_epoch() / milliseconds{1}) + 1;
    }

    Cluster& cluster_;
    random dice_;
    std::deque<client> clients_;
    std::uint32_t most_ = 1;
    std::map<std::uint64_t, outcome> told_;  ///< of each write, by its id
    session_totals totals_;
};

/// Other workloads have no such clients.
template <class Cluster, class Workload>
    requires(!counted_workload<Workload, typename Cluster::machine>)
class session_clients<Cluster, Workload> {
public:
    session_clients(Cluster&, random) {}
    void look() {}
    void check_end() {}
    session_totals counts() const { return {}; }
};

}  // namespace quorate::inline v1::sim

#endif
