// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_SERVICES_HPP
#define QUORATE_SIM_DETAIL_SERVICES_HPP

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/node/office.hpp>
#include <quorate/node/position.hpp>
#include <quorate/node/status.hpp>
#include <quorate/node/until.hpp>
#include <quorate/sim/detail/clock.hpp>
#include <quorate/sim/detail/world.hpp>
#include <quorate/sim/random.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <ranges>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::sim {

/// How many reads by age were begun.
struct aged_read_counts {
    std::uint64_t all = 0;
    std::uint64_t unchecked = 0;  ///< nothing was acknowledged that long ago, so any state passes
};

/// What the programs around the nodes do besides writing and reading, and what must hold of it.
/// Clients go from node to node with what they have seen, and read by its age. Each node works when
/// it is in office (O15), and asks until when no other one is (O19). A watcher follows the changes,
/// now here and now there (O18).
template <class Cluster>
class services {
public:
    services(Cluster& of, random dice) : cluster_{of}, dice_{dice}, served_(of.size() + 1) {}

    /// To be called now and then.
    void look() {
        for (std::size_t n = 1; n <= cluster_.size(); ++n) {
            if (!cluster_.started(n)) continue;
            if (std::exchange(served_[n], &cluster_.run_of(n)) != &cluster_.run_of(n)) serve(n);
        }
        if constexpr (requires { cluster_.node(1).async_office_until(office{}, none); })
            for (auto const& [held, at] : offices_ | std::views::reverse | std::views::take(2))
                if (cluster_.started(at.first) && dice_.chance(1, 20))
                    ask_alone(at.first, {held, at.second});
        watch();
        auto const from = 1 + dice_.below(cluster_.size());
        auto const to = 1 + dice_.below(cluster_.size());
        if (!cluster_.started(from) || !cluster_.started(to)) return;
        if (dice_.chance(1, 2)) travel(from, to);
        else read_by_age(to);
    }
    aged_read_counts const& aged_reads() const { return aged_reads_; }

private:
    void travel(std::size_t from, std::size_t to) {
        auto const seen = cluster_.node(from).seen();
        auto const floor = cluster_.clients().told_at(cluster_.run_of(from));
        cluster_.read(to, at_least{seen}, seen.cluster ? floor : 0);
    }
    /// The node measures the age by its own clock, which may be slow and move in steps.
    void read_by_age(std::size_t n) {
        using std::chrono::milliseconds;
        auto const age = dice_.between(milliseconds{1}, milliseconds{400});
        auto const& o = cluster_.options();
        auto const longest = (age + o.clock_step) * 1'000'000 / (1'000'000 - o.drift_ppm_most) +
                             std::chrono::microseconds{1};  // for rounding
        auto const floor = cluster_.known_at(cluster_.world().now() - longest);
        ++aged_reads_.all;
        if (floor == 0) ++aged_reads_.unchecked;
        cluster_.read(n, within{age}, floor);
    }

    /// Asks some node for the next changes, unless another one has been asked and lives.
    void watch() {
        if (watched_ && !watched_->dead) return;
        auto const n = 1 + dice_.below(cluster_.size());
        if (!cluster_.started(n)) return;
        watched_ = &cluster_.run_of(n);
        cluster_.node(n).async_changes(cursor_, [this, n](error_code ec, auto const& got) {
            watched_ = nullptr;
            if (ec == errc::log_cut) return begin_watch(n);
            if (ec) return;
            if (cluster_.oracle().is_witness_node(n))
                cluster_.oracle().fail_at(n, "O31: is a witness, but answers a watcher");
            cursor_ = got.upto;
            for (auto const& c : got.commands) take(c.what.number);
        });
    }
    /// The watcher was away for too long, and begins with the state.
    void begin_watch(std::size_t n) {
        watched_ = &cluster_.run_of(n);
        auto const look = [](auto const& state, log_position const& at) {
            return std::pair{state.at().count, at};
        };
        cluster_.node(n).async_read(look, [this](error_code ec, auto const& seen) {
            watched_ = nullptr;
            if (ec) return;
            seen_ = seen.first;
            cursor_ = seen.second;
        });
    }
    void take(std::uint64_t command) {
        auto const& all = cluster_.oracle().committed_commands();
        if (seen_ < all.size() && all[seen_] == command) return void(++seen_);
        cluster_.oracle().fail("O18: a watcher received command #" + std::to_string(command) +
                               " after " + std::to_string(seen_) +
                               " others, but it is not the next committed one");
    }

    /// Waits for an office of this node, and for the end of that, again and again.
    void serve(std::size_t n) {
        cluster_.node(n).async_lead([this, n](error_code ec, office const& o) {
            if (ec) return;  // it has stopped
            begin_office(n, o);
            auto const over = [this, n, o](error_code why, node_status const&) {
                if (why) return;
                if (cluster_.node(n).holds(o))
                    fail(n, o, "has ended according to async_wait, but holds() is still true");
                serve(n);
            };
            cluster_.node(n).async_wait(until::over(o), over);
        });
    }
    /// Now and then, until when no later office begins (O19).
    void ask_alone(std::size_t n, office const& o) {
        cluster_.node(n).async_office_until(o, [this, n, o](error_code ec, instant until) {
            // The process may have stood still before it heard the answer.
            if (ec || until <= cluster_.clock_of(n).peek()) return;
            if (o.term < offices_.rbegin()->first)
                fail(n, o,
                     "was reported as exclusive, although term " +
                         std::to_string(offices_.rbegin()->first.value) + " has a leader",
                     "O19: ");
            alone_.push_back({n, o.term, until, cluster_.clock_of(n)});
        });
    }
    void check_alone(std::size_t n, office const& o) {
        std::erase_if(alone_, [](promised const& p) { return p.until <= p.clock.peek(); });
        for (promised const& p : alone_)
            if (p.node != n && p.office < o.term)
                fail(n, o,
                     "began before the time that node " + std::to_string(p.node) + " had promised",
                     "O19: ");
    }
    void begin_office(std::size_t n, office const& o) {
        check_alone(n, o);
        if (cluster_.status(n).applied < o.fence.at)
            fail(n, o, "began before all earlier commits were applied");
        auto const [at, is_new] = offices_.try_emplace(o.term, std::pair{n, o.fence});
        if (!is_new && at->second != std::pair{n, o.fence}) fail(n, o, "is held by two nodes");
        auto const next = std::next(at);
        bool const rises =
            (at == offices_.begin() || std::prev(at)->second.second.at < o.fence.at) &&
            (next == offices_.end() || o.fence.at < next->second.second.at);
        if (!rises)
            fail(n, o,
                 "has a fencing token (log index " + std::to_string(o.fence.at.value) +
                     ") that does not lie between those of earlier and later terms");
    }
    void fail(std::size_t n, office const& o, std::string const& what, char const* law = "O15: ") {
        cluster_.oracle().fail_at(
            n, law + ("the leadership of term " + std::to_string(o.term.value)) + " " + what);
    }

    /// Until when a node has told that it alone is in office, by its own clock.
    struct promised {
        std::size_t node;
        term office;
        instant until;
        sim::clock clock;
    };
    static constexpr auto none = [](error_code, instant) {};

    Cluster& cluster_;
    random dice_;
    std::vector<promised> alone_;
    std::vector<process const*> served_;  ///< by node: the run of which the offices are watched
    aged_read_counts aged_reads_;
    std::map<term, std::pair<std::size_t, log_position>> offices_;
    process const* watched_ = nullptr;  ///< whose node the watcher has asked
    log_position cursor_;
    std::uint64_t seen_ = 0;  ///< so many commands, from the first one on
};

}  // namespace quorate::inline v1::sim

#endif
