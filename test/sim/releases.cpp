// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Nodes with two releases of a state machine are mixed, rolled back and upgraded under faults. No
// replica may be found to differ (rule: odd-replicas-serve-nothing). Each run ends with one real
// difference, whose quarantine shows that the replicas were being compared.
//
// The commands of a `sim::ledger` have no releases, so these nodes run without the oracles.
// QUORATE_FIRST_SEED and QUORATE_SEEDS select the seeds, of which a hundredth runs.

#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <quorate/sim/cluster.hpp>
#include <string>
#include <support/seeds.hpp>
#include <utility>
#include <variant>
#include <vector>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(sim_releases)

using namespace quorate;
using std::chrono::milliseconds;
using std::chrono::seconds;

namespace {

enum class flaw : std::uint8_t { in_state, in_result };

/// Goes wrong at one of the replicas that apply it.
struct slip {
    flaw where = flaw::in_state;

    std::uint64_t apply_to(std::uint64_t& total) const {
        if (--replicas_left != 0) return 0;
        if (where == flaw::in_result) return 1;
        ++total;
        return 0;
    }
    static inline std::int64_t replicas_left = 0;
};

struct first_release {
    struct add {
        std::uint32_t key = 0;
    };
    struct item {
        std::uint64_t count = 0;
    };
    using command = std::variant<add, slip>;

    item apply(add const& a) {
        total += a.key;
        return {++items[a.key].count};
    }
    std::uint64_t apply(slip const& s) { return s.apply_to(total); }

    std::map<std::uint32_t, item> items;
    std::uint64_t total = 0;
};

/// It sets its new fields whatever the cluster's release is, so they depend on when a node got it.
struct second_release {
    struct add {
        std::uint32_t key = 0;
        since<2, std::uint32_t> weight{};
    };
    struct item {
        std::uint64_t count = 0;
        since<2, std::uint64_t> weight{};
    };
    using command = std::variant<add, slip, release<2>>;

    item apply(add const& a) {
        total += a.key;
        ++*adds;
        auto& i = items[a.key];
        ++i.count;
        *i.weight += 1 + a.weight;
        return i;
    }
    std::uint64_t apply(slip const& s) { return s.apply_to(total); }

    std::map<std::uint32_t, item> items;
    std::uint64_t total = 0;
    since<2, std::uint64_t> adds{};
};

/// Its results and its digests are compared.
struct first_store : first_release {
    static constexpr bool loads_in_place = true;
    void save(writer& out) const { out(items, total); }
    void load(reader& in) { in(items, total); }
    std::uint64_t state_digest() const { return total; }
};
struct second_store : second_release {
    static constexpr bool loads_in_place = true;
    void save(writer& out) const { out(items, total, adds); }
    void load(reader& in) { in(items, total, adds); }
    std::uint64_t state_digest() const { return total + (*adds << 32U); }
};

template <class Old, class New>
class rolling_cluster {
public:
    explicit rolling_cluster(std::uint64_t seed)
        : options_{quorate_test::options(seed % 4 == 0 ? 5 : 3)},
          world_{seed},
          oracle_{options_.nodes, true},
          network_{world_, oracle_},
          servers_(options_.nodes + 1) {
        options_.snapshot_log_bytes = 256;
        for (std::size_t n = 1; n <= size(); ++n) start(n);
        BOOST_REQUIRE(run_until([&] { return is_settled(); }));
    }
    rolling_cluster(rolling_cluster const&) = delete;
    rolling_cluster& operator=(rolling_cluster const&) = delete;
    ~rolling_cluster() {
        for (std::size_t n = 1; n <= size(); ++n) kill(n);
    }

    std::size_t size() const { return options_.nodes; }
    sim::random& dice() { return world_.dice(); }
    std::size_t any_node() { return 1 + dice().below(size()); }
    std::string const& difference() const { return oracle_.snapshots.difference; }

    void restart(std::size_t n, bool is_new) {
        kill(n);
        if (dice().chance(1, 2)) servers_[n].disk.lose_power(dice());
        servers_[n].is_new = is_new;
        start(n);
    }
    void work_under_faults() {
        for (auto left = 1 + dice().below(3); left != 0; --left) {
            auto const n = any_node();
            auto const fault = dice().below(3);
            if (fault == 0) restart(n, servers_[n].is_new);
            for (std::size_t other = 1; fault == 1 && other <= size(); ++other)
                if (other != n) network_.cut(other, n);
            if (auto const from = leader(); fault == 2 && from != 0)
                at(from, [&](auto& node) { node.async_transfer_leadership({n}, ignore); });
            for (auto writes = dice().below(120); writes != 0; --writes) write();
            network_.calm();
        }
    }
    void upgrade() {
        constexpr std::uint32_t level = std::variant_size_v<typename New::command>;
        auto const has_upgraded = [&](std::size_t n) {
            return levels::for_machine(status(n).level, 0) == level;
        };
        for (int tries = 0; tries != 20 && !has_upgraded(1); ++tries) {
            BOOST_REQUIRE(run_until([&] { return is_settled(); }));
            auto& node = std::get<new_node>(*servers_[leader()].node);
            node.async_membership([&node](error_code ec, auto const& report) {
                if (ec) return;
                auto wanted = report.wanted();
                wanted.level = node.status().level_known;
                node.async_change_membership(wanted, ignore);
            });
            for (int i = 0; i != 30; ++i) write();
        }
        BOOST_REQUIRE(has_upgraded(1));
    }
    /// Lets all comparisons end.
    void settle() {
        BOOST_REQUIRE(run_until([&] { return is_settled(); }));
        run_for(seconds{3});
    }
    /// Whether a command that goes wrong at one replica puts just one into quarantine.
    bool finds(flaw where) {
        slip::replicas_left = static_cast<std::int64_t>(any_node());
        at(leader(), [&](auto& node) { node.async_propose(slip{where}, ignore); });
        for (int i = 0; i != 2000 && quarantined() == 0; ++i) write();
        return quarantined() == 1;
    }
    std::size_t quarantined() {
        std::size_t count = 0;
        for (std::size_t n = 1; n <= size(); ++n) count += status(n).quarantined ? 1U : 0U;
        return count;
    }

private:
    using policies = sim::policies<sim::default_subject>;
    using old_node = node<Old, policies>;
    using new_node = node<New, policies>;
    using either_node = std::variant<old_node, new_node>;
    struct server : sim::host<either_node> {
        bool is_new = false;
    };
    static constexpr auto ignore = [](auto const&... /*results*/) {};

    template <class F>
    auto at(std::size_t n, F f) {
        return std::visit(f, *servers_[n].node);
    }
    node_status status(std::size_t n) {
        return at(n, [](auto& node) { return node.status(); });
    }
    std::size_t leader() {
        for (std::size_t n = 1; n <= size(); ++n)
            if (status(n).is_leader()) return n;
        return 0;
    }
    bool is_settled() {
        auto const first = leader();
        for (std::size_t n = 1; n <= size(); ++n) {
            auto const s = status(n);
            BOOST_REQUIRE_MESSAGE(!s.failure, s.failure.text);
            if (first == 0 || s.leader.value != first || s.applied != status(first).last_index)
                return false;
        }
        return true;
    }
    void run_for(duration d) {
        auto const end = world_.now() + d;
        while (world_.next() <= end) world_.step();
        world_.skip_to(end);
    }
    template <class Condition>
    bool run_until(Condition holds) {
        for (int i = 0; i != 600 && !holds(); ++i) run_for(milliseconds{100});
        return holds();
    }
    void write() {
        auto const n = any_node();
        auto const key = static_cast<std::uint32_t>(dice().below(8));
        if (auto* const old = std::get_if<old_node>(servers_[n].node.get()))
            old->async_propose(typename Old::add{key}, ignore);
        else  // a weight is refused until the upgrade
            std::get<new_node>(*servers_[n].node)
                .async_propose(typename New::add{key, key % 4 == 0 ? key : 0U}, ignore);
        run_for(milliseconds{10});
    }
    void start(std::size_t n) {
        auto& s = servers_[n];
        s.process = &world_.spawn(static_cast<std::uint32_t>(n));
        s.process->is_foreign = true;
        s.disk_latency = options_.disk;
        sim::executor const cpu{world_, *s.process, sim::executor::kind::cpu, s.cpu_latency};
        auto o = sim::assembly<sim::default_subject>{options_, world_, network_, oracle_}.node_of(
            node_id{n}, s);
        s.node = s.is_new ? std::make_unique<either_node>(new_node{cpu, std::move(o)})
                          : std::make_unique<either_node>(old_node{cpu, std::move(o)});
        std::vector<first_member> members;
        members.reserve(size());
        for (auto const id : sim::first_ids(size()))
            members.push_back({id, sim::network::address_of(id.value)});
        at(n, [&](auto& node) {
            if (n == 1) node.async_bootstrap(members, ignore);
            else node.async_join(ignore);
        });
    }
    void kill(std::size_t n) {
        auto& s = servers_[n];
        network_.process_ended(n);
        world_.kill(*s.process);
        s.node.reset();
        s.forget_process();
    }

    sim::cluster_options options_;
    sim::world world_;
    sim::witness oracle_;
    sim::network network_;
    std::deque<server> servers_;  ///< by node; 0 is no node
};

/// Unless `upgrades`, the run ends while some nodes have the old release.
template <class Old, class New>
void run(std::uint64_t seed, bool upgrades, flaw where) {
    rolling_cluster<Old, New> c{seed};
    auto const updated = upgrades ? c.size() : 1 + c.dice().below(c.size() - 1);
    auto const first = c.any_node();
    for (std::size_t i = 0; i != updated; ++i) {
        auto const n = 1 + (first + i) % c.size();
        c.work_under_faults();
        if (c.dice().chance(1, 3))
            for (bool const is_new : {true, false}) {
                c.restart(n, is_new);
                c.work_under_faults();
            }
        c.restart(n, true);
    }
    c.work_under_faults();
    if (upgrades) {
        c.upgrade();
        c.work_under_faults();
    }
    c.settle();
    BOOST_REQUIRE(c.quarantined() == 0U);
    BOOST_REQUIRE_MESSAGE(c.difference().empty(), c.difference());
    BOOST_REQUIRE(c.finds(where));
}

template <class Old, class New>
void run_seeds(flaw while_mixed, flaw after_upgrade) {
    auto const first = test::from_environment("QUORATE_FIRST_SEED", 1);
    auto const seeds = test::from_environment("QUORATE_SEEDS", test::seeds_by_default);
    for (auto seed = first; seed <= first + seeds / 100; ++seed)
        for (bool const upgrades : {false, true})
            BOOST_TEST_CONTEXT("QUORATE_FIRST_SEED=" << seed
                                                     << (upgrades ? ", upgraded" : ", mixed")) {
                run<Old, New>(seed, upgrades, upgrades ? after_upgrade : while_mixed);
            }
}

}  // namespace

BOOST_AUTO_TEST_CASE(saved_states_agree) {
    run_seeds<first_release, second_release>(flaw::in_state, flaw::in_state);
}

// A program compares no digests until the cluster has its release.
BOOST_AUTO_TEST_CASE(results_and_digests_agree) {
    run_seeds<first_store, second_store>(flaw::in_result, flaw::in_state);
}

BOOST_AUTO_TEST_SUITE_END()
