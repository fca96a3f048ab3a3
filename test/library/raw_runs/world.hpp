// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_LIBRARY_RAW_RUNS_WORLD_HPP
#define QUORATE_TEST_LIBRARY_RAW_RUNS_WORLD_HPP

#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <quorate/sim/detail/registers.hpp>
#include <quorate/sim/random.hpp>
#include <quorate/testing/detail/linearizability.hpp>
#include <set>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "cluster_log.hpp"

namespace raw_runs {

using namespace std::chrono_literals;

inline constexpr auto election_timeout = 200ms;

inline void require(bool is_true, char const* otherwise) {
    if (!is_true) throw std::runtime_error{otherwise};
}

enum class call : std::uint8_t { write, read, bootstrap, change, replace, transfer };

struct request {
    call what = call::write;
    cluster_log* cluster = nullptr;
    sim::registers::command command{};  ///< a read uses only the key
    instant began{};
    testing::moment called = 0;
    testing::moment succeeded = testing::never;
    bool is_rejected = false;
    log_index applied_at{};
    std::uint64_t result = 0;
    std::optional<errc> outcome{};
};

/// What all hosts of a run share: chance, time, and the history of requests.
struct world {
    std::uint64_t seed = 0;
    sim::random dice{seed};
    instant now{};
    bool has_faults = true;
    std::multimap<instant, std::function<void()>> events{};
    std::deque<std::pair<cluster_id, cluster_log>> clusters{};
    std::deque<request> requests{};  ///< by tag
    testing::moment moment = 0;
    std::set<std::string_view> reached{};
    std::uint64_t digest = 0;  ///< of all that has happened

    bool one_in(std::uint32_t n) { return dice.chance(1, n); }
    bool fault(std::uint32_t n) { return has_faults && one_in(n); }
    duration delay() { return dice.between(0ms, fault(25) ? 500ms : 8ms); }
    void after(duration wait, std::function<void()> f) { events.emplace(now + wait, std::move(f)); }
    void reach(std::string_view situation, bool is_so = true) {
        if (is_so) reached.insert(situation);
    }
    void mix(std::uint64_t value) { digest = digest * 1000003 + value; }

    void run_for(duration time, std::function<void()> const& after_event = {}) {
        auto const end = now + time;
        for (int count = 0; !events.empty() && events.begin()->first <= end; ++count) {
            require(count < 1'000'000, "the nodes flood each other");
            auto const event = events.extract(events.begin());
            now = event.key();
            event.mapped()();
            if (after_event) after_event();
        }
        now = end;
    }

    cluster_log& cluster(cluster_id id, bool is_sequential) {
        for (auto& [known, log] : clusters)
            if (known == id) return log;
        return clusters.emplace_back(id, cluster_log{seed, is_sequential}).second;
    }

    void check_history(cluster_log const& log) const {
        using workload = sim::registers_workload;
        std::vector<testing::timed<workload::model::operation>> history;
        for (auto const& r : requests) {
            require(!(r.is_rejected && r.applied_at), "a rejected write was applied");
            if (r.cluster != &log) continue;
            if (r.applied_at)
                history.push_back({workload::written(r.command, r.result), r.called, r.succeeded});
            else if (r.what == call::read && r.succeeded != testing::never)
                history.push_back({workload::seen(r.command.key, r.result), r.called, r.succeeded});
        }
        auto const found = testing::check_linearizable<workload::model>(history);
        require(found.is == testing::verdict::linearizable, "the history is not linearizable");
    }
};

}  // namespace raw_runs

#endif
