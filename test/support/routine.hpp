// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_ROUTINE_HPP
#define QUORATE_TEST_SUPPORT_ROUTINE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/errc.hpp>
#include <quorate/sim/random.hpp>
#include <quorate/time.hpp>
#include <set>
#include <stdexcept>
#include <string_view>
#include "routine_laws.hpp"

namespace quorate_test {

enum class fetch_fault : std::uint8_t {
    none,
    fails_at_once,  ///< always
    fails_later,    ///< always, after a few bytes
    slow,           ///< it takes longer than a change may stand still
    slow_twice,     ///< the same, and where a fetch can break off, the first one does so late
};

/// An operator's random work on a running cluster of raw nodes, nodes or hosts. The network is
/// sound, but machines are slow after a start, and new members fetch slowly or in vain. Throws
/// `std::runtime_error` if `routine_laws` object.
///
/// `Cluster` runs the nodes 1 to `size()`. Its `run_for(time, look)` calls `look` after each event.
template <class Cluster>
class routine {
public:
    routine(Cluster& c, quorate::sim::random& dice, std::set<std::string_view>& reached)
        : c_{c}, dice_{dice}, reached_{reached}, laws_{timeout, c.now()} {}

    void run() {
        look();
        for (int step = 0; step < 5; ++step) {
            laws_.on_operation();
            auto const what = dice_.below(9);
            if (what < 1)
                for (std::size_t n = 1; n <= c_.size(); ++n) restart(n);
            else if (what < 3) restart(any());
            else if (what < 4) restart(leader());
            else if (what < 5) stop_gracefully(leader());
            else if (what < 6) c_.transfer(leader(), dice_.chance(1, 3) ? any() : 0);
            else change(c_.draw_members());
            pass(dice_.between({}, 5 * timeout));
        }
        for (auto const since = c_.now(); laws_.served() <= since;) pass(timeout);
    }

private:
    static constexpr quorate::duration timeout = Cluster::timeout;

    static void require(bool is_true, char const* otherwise) {
        if (!is_true) throw std::runtime_error{otherwise};
    }
    std::size_t any() { return 1 + dice_.below(c_.size()); }
    std::size_t leader() {
        while (laws_.leader() == 0) pass(timeout / 2);
        return laws_.leader();
    }

    void look() {
        auto const nodes = c_.nodes();
        auto const problem = laws_.check(nodes, c_.now());
        require(problem.empty(), problem.c_str());
        for (std::size_t n = 1; n <= c_.size(); ++n) {
            auto const& node = nodes[n - 1];
            if (node.says_removed) reached_.insert("removed node");
            if (node.leads_in != 0 && node.replays) reached_.insert("replaying leader");
            is_hindered_ = is_hindered_ || node.drops_slow_receiver;
            // A voter that cannot fetch could stop the cluster.
            if (laws_.is_voter(n)) c_.set_fetch_fault(n, fetch_fault::none);
        }
    }
    void run_for(quorate::duration time) {
        c_.run_for(time, [this] { look(); });
        look();
    }
    void pass(quorate::duration time) {
        for (auto const end = c_.now() + time; c_.now() < end; run_for(timeout / 2))
            if (laws_.leader() != 0) c_.write(laws_.leader());
    }

    void start(std::size_t n) {
        auto const replay = timeout * static_cast<int>(dice_.below(routine_laws::replay_max));
        c_.start(n, [replay](std::uint64_t entries) {
            return std::min(replay / static_cast<int>(entries + 1), timeout);
        });
        look();
    }
    void crash(std::size_t n) {
        c_.crash(n);
        look();
    }
    void restart(std::size_t n) {
        crash(n);
        start(n);
    }
    void stop_gracefully(std::size_t n) {
        c_.stop(n);
        run_for(2 * timeout);
        restart(n);
    }

    /// Repeats a change that fails. The last attempt meets no fault.
    void change(auto const& members) {
        for (int left = 2; 0 <= left; --left) {
            std::size_t victim = 0;
            is_hindered_ = false;
            for (std::size_t n = 1; n <= c_.size(); ++n) {
                auto const what = left == 0 || laws_.is_voter(n) ? 0 : dice_.below(6);
                auto const fault = what < 5 ? static_cast<fetch_fault>(what) : fetch_fault::none;
                c_.set_fetch_fault(n, fault);
                if (what == 5) victim = n;
                is_hindered_ = is_hindered_ || what == 5 || fault == fetch_fault::fails_at_once ||
                               fault == fetch_fault::fails_later;
            }
            auto const error = attempt(members, victim);
            bool const is_given_up = error == quorate::errc::catch_up_failed;
            require(!is_given_up || is_hindered_, "O44: a change that makes progress is given up");
            if (error == quorate::errc::ok || error == quorate::errc::configuration_invalid) break;
            if (is_given_up) reached_.insert("repeated change");
            pass(dice_.between({}, 5 * timeout));
        }
    }
    /// The victim is down for a while.
    quorate::errc attempt(auto const& members, std::size_t victim) {
        auto const n = leader();
        auto const end = c_.now() + routine_laws::change_max * timeout;
        laws_.on_operation();
        c_.change(n, members);
        if (victim != 0 && victim != n) {
            run_for(dice_.between({}, timeout / 4));
            crash(victim);
            pass(12 * timeout);
            laws_.on_operation();
            start(victim);
        }
        for (; !c_.change_result(); pass(timeout))
            require(c_.now() < end, "O44: a membership change does not end");
        return *c_.change_result();
    }

    Cluster& c_;
    quorate::sim::random& dice_;
    std::set<std::string_view>& reached_;
    routine_laws laws_;
    bool is_hindered_ = false;  // the change has a reason to fail
};

}  // namespace quorate_test

#endif
