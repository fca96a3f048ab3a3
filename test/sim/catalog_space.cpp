// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Fleets whose disks and groups differ a hundredfold in size. Clients add no data after the start,
// so only the autopilot and backups can fill a disk.

#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <quorate/sim/random.hpp>
#include <string>
#include <support/seeds.hpp>
#include <utility>
#include "sized_fleet.hpp"

BOOST_AUTO_TEST_SUITE(sim_catalog_space)

namespace {

using namespace quorate_test::sized;
namespace laws = quorate_test::cataloged;

constexpr std::size_t later_hosts = 2;  ///< that a run may add

/// From `least` to 128 times that. Each doubling is equally likely.
std::uint64_t draw_bytes(sim::random& dice, std::uint64_t least) {
    auto const from = least << dice.below(7);
    return from + dice.below(from);
}

sized_layout draw_layout(std::uint64_t seed) {
    sim::random dice{seed ^ 0xD15C5U};
    sized_layout l;
    l.hosts = sim::pick(dice, 3U, 4U, 4U, 4U, 5U, 5U) + later_hosts;
    if (dice.chance(1, 4))
        while (l.zones.size() < l.hosts) l.zones += static_cast<char>('a' + l.zones.size() % 3);
    if (dice.chance(1, 4)) l.witnesses.insert(2);
    // A host treats the states from 1 MiB on differently.
    l.group_bytes = {mib + dice.below(mib)};
    for (auto left = 3 + dice.below(7); left != 0; --left)
        l.group_bytes.push_back(draw_bytes(dice, 16 * kib));
    std::swap(l.group_bytes.front(), l.group_bytes[dice.below(l.group_bytes.size())]);
    l.reserve_bytes = sim::pick(dice, mib, 2 * mib);
    l.moves_max = sim::pick(dice, 2U, 32U, 32U);
    l.copies_max = sim::pick(dice, 1U, 8U);
    return l;
}

/// One run from a seed. It also judges what the autopilot achieves with the room that it has (O43).
template <class Machine>
class space_run {
public:
    explicit space_run(std::uint64_t seed)
        : f_{seed, draw_layout(seed)}, dice_{f_.hosts.world().dice().split()} {}

    /// Returns the failure, if any, and adds what the run has reached to `sum`.
    std::string run(std::map<std::string, std::uint64_t>& sum) {
        begin();
        for (auto left = 4 + dice_.below(5); left != 0 && !f_.hosts.failed(); --left) {
            cause_event();
            f_.run_for(dice_.between({}, seconds{sim::pick(dice_, 1, 4)}));
            if (dice_.chance(1, 4)) settle();
        }
        test_forecast(any_host());
        if (!f_.hosts.failed()) end();
        for (auto const& [what, times] : f_.reached) sum[what] += times;
        return f_.failure();
    }

private:
    using group_type = typename sized_fleet<Machine>::group_type;
    using handler = std::function<void(error_code)>;

    auto& groups() { return f_.hosts.groups(); }
    std::size_t any_host() {
        auto const all = f_.serving();
        auto const leader = f_.status().leader;
        return leader && dice_.chance(1, 3) ? leader.value : all[dice_.below(all.size())];
    }
    /// Repeats a call until it has succeeded.
    void repeat(std::string const& otherwise, std::function<void(handler const&)> const& call) {
        auto const outcome = std::make_shared<std::optional<bool>>(false);
        f_.await(otherwise, [&] {
            if (*outcome != false) return outcome->has_value();
            outcome->reset();
            call([outcome](error_code ec) { *outcome = !ec; });
            return false;
        });
    }
    void write(group_type& g, std::uint64_t growth) {
        repeat(concat({"group ", g.id().value, " takes no write"}), [&](handler const& done) {
            if (auto const n = f_.hosts.refresh(g).leader()) g.write(n, growth, done);
            else done(errc::not_leader);
        });
    }
    void set_host(std::size_t n, host_state state) {
        f_.note(concat({"host ", n, " is ", to_string(state)}));
        repeat("the catalog takes no request", [&](handler const& done) {
            f_.catalog(any_host()).async_set_host({n}, state, done);
        });
    }

    void begin() {
        f_.note(concat({"reserve ", f_.plan.reserve_bytes / kib, " KiB, zones '", f_.plan.zones,
                        "', witness bits ", f_.plan.witnesses.bits()}));
        while (started_ < founders) f_.start(++started_);
        settle();  // new groups use a witness only while there are too few servers
        while (started_ + later_hosts < f_.plan.hosts) f_.start(++started_);
        if (!settle()) return;
        for (auto& g : groups()) fill(g);
        f_.run_for(seconds{1});
        // Some hosts begin with low space, but no host is full.
        auto const least = sim::pick(dice_, 16 * kib, 128 * kib, mib);
        for (auto const n : f_.serving()) {
            auto const margin = f_.plan.reserve_bytes / sim::pick(dice_, 1U, 1U, 1U, 2U);
            f_.resize(n, f_.used(n) + f_.needed(n) + margin + draw_bytes(dice_, least));
        }
        f_.run_for(seconds{2});  // until the hosts have measured their disks
        f_.has_clients = true;
    }
    /// The command must leave all logs. Otherwise a new member would get the state without a copy.
    void fill(group_type& g) {
        f_.note(concat({"group ", g.id().value, " has ", f_.bytes_of(g.id()) / kib, " KiB"}));
        write(g, f_.bytes_of(g.id()));
        if (f_.hosts.failed()) return;
        auto const leader = g.leader();
        f_.await("a log is not compacted", [&, grown_at = g.status(leader).commit] {
            bool is_compacted = true;
            for (auto const n : g.replicas()) {
                if (grown_at <= g.status(n).base) continue;
                is_compacted = false;
                if (!syncing_machine<Machine>) g.node(n).async_take_snapshot([](auto&&...) {});
            }
            for (int i = 0; i < 8; ++i) g.write(leader, 0, [](error_code) {});
            return is_compacted;
        });
    }
    /// With large disks, all that has waited for room must happen.
    void end() {
        f_.has_clients = false;
        for (auto const n : f_.serving()) f_.resize(n, 1024 * mib);
        if (!settle()) return;
        for (auto& g : groups()) {
            g.clients().check_end([](std::size_t) { return false; });
            g.clients().judge();
        }
    }

    // ---- events

    void cause_event() {
        auto const n = any_host();
        switch (dice_.below(7)) {
            case 0:
                // Beside a witness, a server that has just restarted may need the other server.
                if ((f_.plan.witnesses.empty() || settle()) && can_lose(n)) kill(n);
                return;
            case 1: return test_forecast(n);
            case 2: return drain(n);
            case 3: return add_host();
            case 4: return restart(n);
            case 5:
                for (auto const each : f_.serving()) f_.take_backups(each);
                return;
            default:
                // The moves of a drain meet backups, or a new leader of the catalog.
                drain(n);
                f_.run_for(dice_.between({}, seconds{1}));
                if (dice_.chance(1, 2)) return f_.take_backups(any_host());
                if (auto const leader = f_.status().leader) restart(leader.value);
        }
    }
    void restart(std::size_t n) {
        if (auto const s = f_.status(); s.leader.value == n && s.groups.moving != 0)
            ++f_.reached["catalog leaders lost during moves"];
        f_.crash(n);
        f_.run_for(dice_.between({}, 2 * dead_after));
        f_.start(n);
    }
    void add_host() {
        if (started_ == f_.plan.hosts) return;
        ++f_.reached["hosts added"];
        f_.resize(++started_, draw_bytes(dice_, 2 * mib));
        f_.start(started_);
        f_.await("a new host does not join", [this] {
            return std::ranges::count(f_.status().hosts, node_id{started_}, &catalog_host::id) != 0;
        });
    }
    void drain(std::size_t n) {
        ++f_.reached["drains"];
        if (f_.drained != 0) set_host(f_.drained, host_state::active);
        set_host(f_.drained = n, host_state::draining);
    }
    /// Whether the catalog and all groups keep their quorums without this host.
    bool can_lose(std::size_t n) {
        bool can = true;
        auto const ask = [&](sim::witness const& of) {
            auto all = f_.truth(of);
            all[n].store = {};
            of.for_each_effective_rule([&](sim::decision_rule const& rule) {
                can = can && laws::failures_to_stop(rule, all) != 0;
            });
        };
        ask(f_.catalog_oracle);
        for (auto& g : groups()) ask(g.oracle());
        return can;
    }
    void kill(std::size_t n) {
        ++f_.reached["deaths"];
        if (f_.drained == n) f_.drained = 0;
        f_.crash(n);
        // Several silent hosts would look like a partition.
        if (auto const earlier = std::exchange(last_killed_, n))
            set_host(earlier, host_state::gone);
    }
    /// Enlarges the other disks in small steps until the status says that they could take this
    /// host's data, and then kills the host.
    void test_forecast(std::size_t n) {
        for (int step = 0; step < 8 && settle() && can_lose(n); ++step) {
            catalog_space space;
            for (auto const& h : f_.status().hosts)
                if (h.id.value == n) space = h.space;
            if (!space.has_forecast || space.stranded != 0) return;
            if (space.missing_bytes == 0) return kill_and_await_repair(n);
            for (auto const other : f_.serving())
                if (other != n)
                    f_.resize(other, f_.capacity(other) + 256 * kib + space.missing_bytes / 3);
        }
    }
    void kill_and_await_repair(std::size_t n) {
        ++f_.reached["forecasts tested"];
        f_.note(concat({"the others could take the data of host ", n}));
        kill(n);
        // No forecast includes the growth of the logs.
        for (auto const other : f_.serving()) f_.resize(other, f_.capacity(other) + 192 * kib);
        f_.await("a repair does not fit, although the status has said so", [&] {
            return std::ranges::none_of(groups(), [n](group_type& g) {
                auto const* const c = g.oracle().committed_configuration();
                return c->goal || laws::has_host(c->now, n);
            });
        });
    }

    // ---- the end of the autopilot's work

    /// Runs until no work is left and nothing has changed for a while. Then writes to each group.
    bool settle() {
        f_.release_backups();
        std::string why;
        auto& world = f_.hosts.world();
        f_.await(why, [&, changed_at = world.now(), seen = activity()]() mutable {
            auto work = remaining_work();
            if (auto const now = activity(); std::exchange(seen, now) != now)
                work = "placement does not settle";
            if (work.empty()) return changed_at + 2 * dead_after < world.now();
            why = std::move(work);
            changed_at = world.now();
            return false;
        });
        for (auto& g : groups()) write(g, 0);
        if (f_.status().groups.without_room != 0U) ++f_.reached["waits for room"];
        return !f_.hosts.failed();
    }
    /// Grows with each attempt to move a replica.
    std::uint64_t activity() {
        std::uint64_t sum = 0;
        for (auto& g : groups())
            sum += static_cast<std::uint64_t>(std::ranges::distance(g.oracle().configurations()));
        return sum;
    }
    std::string remaining_work() {
        for (auto& g : groups())
            if (auto const why = remaining_work(g); !why.empty())
                return concat({"group ", g.id().value, ": ", why});
        auto const s = f_.status();
        return s.phase < catalog_phase::waiting ? "the catalog reports: " + s.text : "";
    }
    std::string remaining_work(group_type& g) {
        auto const* const c = g.oracle().committed_configuration();
        if (!c || c->goal || c->now.voters.size() < 3) return "has an unfinished change";
        auto const all = f_.truth(g.oracle());
        for (auto const m : c->now.voters) {
            if (all[m.id.value].runs && !is_current(g, m.id.value) && !lacks_room(g, m.id.value))
                return concat({"member ", m.id.value, " lags"});
            if (all[m.id.value].is_active) continue;
            for (auto const to : f_.serving())
                if (std::string const why = laws::reason_to_move(c->now, all, m, to);
                    !why.empty() && has_plenty_of_room(to, f_.bytes_of(g.id())))
                    return concat(
                        {"member ", m.id.value, " ", why, ", and host ", to, " has room"});
        }
        return {};
    }
    /// A few writes may be in flight.
    bool is_current(group_type& g, std::size_t n) {
        return f_.hosts.refresh(g).started(n) &&
               g.oracle().committed().value <= g.status(n).applied.value + 3;
    }
    /// Whether the member reports that it has no room for a snapshot, and that is true. A database
    /// needs room for the snapshot, its loaded copy, and a part of the reserve.
    bool lacks_room(group_type& g, std::size_t n) {
        auto const wanted = 2 * f_.bytes_of(g.id()) + f_.plan.reserve_bytes / 2;
        return syncing_machine<Machine> && g.started(n) &&
               g.status(n).snapshots.failure.code == errc::store_full &&
               f_.capacity(n) < f_.used(n) + wanted;
    }
    /// Whether the host would be far from low on space, even with five copies of the state.
    bool has_plenty_of_room(std::size_t n, std::uint64_t bytes) {
        return f_.used(n) + f_.needed(n) + 2 * f_.plan.reserve_bytes + 5 * bytes <= f_.capacity(n);
    }

    sized_fleet<Machine> f_;
    sim::random dice_;
    std::size_t started_ = 0;
    std::size_t last_killed_ = 0;
};

}  // namespace

// One run for each 250 seeds of the other simulations. Odd seeds have databases.
BOOST_AUTO_TEST_CASE(no_move_or_backup_fills_a_disk_and_placement_settles) {
    auto const only = test::from_environment("QUORATE_SEED", 0);
    auto const first = only != 0 ? only : test::from_environment("QUORATE_FIRST_SEED", 1);
    auto const seeds = test::from_environment("QUORATE_SEEDS", test::seeds_by_default);
    auto const count = only != 0 ? 1 : (seeds + 249) / 250;
    std::map<std::string, std::uint64_t> sum;
    for (auto seed = first; seed < first + count; ++seed) {
        BOOST_TEST_CHECKPOINT("seed " << seed);
        auto const failure = seed % 2 == 1 ? space_run<database_state>{seed}.run(sum)
                                           : space_run<memory_state>{seed}.run(sum);
        BOOST_TEST(failure.empty(), "\n" << failure << "\nreplay with: QUORATE_SEED=" << seed
                                         << " simulation --run_test='sim_catalog_space/no*'");
    }
    for (auto const& [what, times] : sum) BOOST_TEST_MESSAGE(what << ": " << times);
    // A run that did nothing proves nothing.
    for (auto const* const what :
         {"backups refused", "backups taken", "catalog leaders lost during moves", "deaths",
          "drains", "forecasts tested", "hosts added", "waits for room"})
        BOOST_TEST(count / 40 <= sum[what],
                   what << ": " << sum[what] << " in " << count << " runs");
}

BOOST_AUTO_TEST_CASE(a_move_beside_a_held_backup_makes_no_host_full) {
    std::map<std::string, std::uint64_t> ignored;
    BOOST_TEST(space_run<database_state>{11}.run(ignored) == "");
}

BOOST_AUTO_TEST_CASE(a_backup_just_after_a_move_makes_no_host_full) {
    std::map<std::string, std::uint64_t> ignored;
    BOOST_TEST(space_run<memory_state>{20034}.run(ignored) == "");
}

BOOST_AUTO_TEST_CASE(copies_count_while_their_replica_is_deleted_or_they_are_sent) {
    std::map<std::string, std::uint64_t> ignored;
    BOOST_TEST(space_run<database_state>{177}.run(ignored) == "");
    BOOST_TEST(space_run<memory_state>{290}.run(ignored) == "");
}

BOOST_AUTO_TEST_SUITE_END()
