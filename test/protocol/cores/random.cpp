// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <cstdlib>
#include <protocol/model/outage.hpp>
#include <protocol/model/world.hpp>
#include <protocol/scripts/expectations.hpp>
#include <quorate/core/detail/raft.hpp>
#include <quorate/quorums/flexible.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/term_policy.hpp>
#include <set>
#include <string>
#include <support/any_system.hpp>
#include <support/lawful_rules.hpp>
#include <support/seeds.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(cores_random)

// Three or five bare cores under random delivery, loss, duplication, reordering, partial syncs,
// crashes, restarts, reads and transfers, and in some runs snapshots and changes of the membership:
// the laws (test/protocol/model/judge.hpp) are checked after every input of every core. Then faults
// stop, and one leader must appear, commit, and stay. A copy of the cluster must also recover
// without a set of nodes that its configuration tolerates; QUORATE_LONG=1 tries every such set.
// Replay one seed with QUORATE_SEED=n; try more of them with QUORATE_CORE_SEEDS=n.
//
// With witnesses, the cluster must also become protected, and then survive the death of a member
// while writes are in flight.

using namespace quorate;

namespace {

/// What happens beside the faults.
enum class history : std::uint8_t {
    plain,
    with_leases,  ///< and clocks that run up to a tenth too fast or too slow
    with_snapshots,
    with_snapshots_and_changes,
    with_witnesses,  ///< and snapshots, changes, any quorum system, and sometimes leases
};

template <class Terms>
class random_cluster {
public:
    random_cluster(std::uint64_t seed, history what)
        : random_{seed * 2654435761U + 1},
          world_{small_windows(), first_quorum(what), size_, witnesses(what)},
          what_{what} {
        world_.print_sends = false;
        world_.law.sound = world_.silent = has_witnesses();
        if (what == history::with_leases)
            for (auto& [id, n] : world_.nodes)
                world_.set_clock(n, 900 + static_cast<std::int64_t>(below(201)));
        for (auto& [id, n] : world_.nodes) world_.start(n);
        world_.bootstrap(world_.at({1}));
        world_.sync(world_.at({1}));
    }

    void disturb(int steps) {
        for (; steps != 0; --steps) {
            step();
            world_.lines.clear();
            for (auto const& [id, n] : world_.nodes)
                has_leaned = has_leaned || (n.core && n.core->has_leaned());
        }
    }

    /// Faults stop: everybody runs, everything is delivered and synced, time goes from deadline to
    /// deadline.
    void settle() {
        for (auto& [id, n] : world_.nodes)
            if (!n.core) world_.restart(n);
        for (int round = 0; round < 40; ++round) pass_time();
        // A node whose sync took long waits twice as long before it campaigns again, and it may be
        // the only one that can win. Meanwhile the others ask for votes at each heartbeat interval.
        for (int round = 0; round < 4000 && !leader_state().first; ++round) pass_time();
        if (has_witnesses()) await_protection();
        auto const before = leader_state();
        BOOST_REQUIRE_MESSAGE(before.first, "no leader after 4040 deadlines without faults");
        world_.propose(world_.at(before.first), 2);
        for (int round = 0; round < 30; ++round) pass_time();
        BOOST_TEST((leader_state() == before));
        auto const& leader = world_.at(before.first);
        for (auto& [id, n] : world_.nodes) {
            if (!leader.core->configuration()->is_member(n.self)) continue;
            BOOST_TEST((n.written.log == leader.written.log));
            BOOST_TEST(n.core->commit().value == leader.written.log.size());
        }
    }

    /// Faults stop in copies of this cluster, but some nodes stay down. Returns the number of
    /// copies.
    std::size_t settle_without_some(std::uint64_t seed) const {
        std::vector<model::outage> outages;
        for (bool const cuts_power : {false, true})
            for (auto const down : model::proper_subsets(size_))
                if (model::is_tolerated({cuts_power, down}, world_.law, world_.all()))
                    outages.push_back({cuts_power, down});
        if (!outages.empty() && test::from_environment("QUORATE_LONG", 0) == 0)
            outages = {outages[codecs::splitmix64(seed) % outages.size()]};
        for (auto const& o : outages) random_cluster{*this}.settle_after(o);
        return outages.size();
    }

    /// Begins some writes, and then kills each member in a copy of this cluster, if the others form
    /// a quorum. The witnesses get no excuse for an outage. Returns the number of copies. Call it
    /// after `settle`.
    std::size_t kill_each_member() {
        auto& leader = world_.at(leader_state().first);
        for (auto steps = 5 + below(30); steps != 0; --steps) {
            auto const what = below(10);
            if (what < 2) world_.propose(leader, 1);
            else if (what < 5) sync_some(any());
            else deliver_one();
        }
        BOOST_REQUIRE(!leader.core->exposed_since());
        std::size_t kills = 0;
        for (std::size_t slot = 0; slot < size_; ++slot) {
            model::outage const o{false, slot_set{std::uint64_t{1} << slot}};
            auto const is_up = [&](member_id who) { return !o.is_down(who.id); };
            auto const& c = *leader.core->configuration();
            if (!c.has_witness() || !model::can_go_on(c, false, is_up)) continue;
            random_cluster{*this}.settle_after(o);
            ++kills;
        }
        return kills;
    }

    std::size_t committed() const { return world_.law.committed.size(); }
    std::uint64_t crashes = 0;
    std::uint64_t elections = 0;
    std::uint64_t compactions = 0;
    std::uint64_t installs = 0;
    std::uint64_t changes = 0;
    bool has_leaned = false;
    /// Reads that were asked for and got an index.
    std::uint64_t reads() const {
        auto const found = [](auto const& r) {
            return r.second.answer && r.second.answer->error == errc::ok;
        };
        return static_cast<std::uint64_t>(std::ranges::count_if(world_.reads, found));
    }

private:
    using world = model::core_world<Terms>;

    bool has_witnesses() const { return what_ == history::with_witnesses; }

    void await_protection() {
        for (int round = 0; round < 4000; ++round) {
            bool const is_settled = script::unsettled(world_).empty();
            if (is_settled && !world_.at(leader_state().first).core->exposed_since()) return;
            pass_time();
        }
        BOOST_FAIL("not protected after 4000 deadlines without faults; "
                   << script::unsettled(world_));
    }

    void settle_after(model::outage const& o) {
        std::vector<std::string> commands;
        model::suffer(world_, o, commands);
        world_.silent = true;
        auto const before = committed();
        for (int round = 0; round < 4040; ++round) {
            if (script::unsettled(world_).empty()) {
                if (before < committed()) return;
                world_.propose(world_.at(leader_state().first), 1);
            }
            pass_time();
        }
        std::string story = "no progress in 4040 deadlines after";
        for (auto const& command : commands) story += " " + command + ";";
        BOOST_FAIL(story << " " << script::unsettled(world_));
    }

    static core_options small_windows() {
        core_options o;
        o.inflight_entries_max = 5;
        o.inflight_messages_max = 3;
        o.message_entries_max = 2;
        o.inflight_bytes_max = 400;
        return o;
    }

    // Three or five nodes by majority, or four of which three commit and two elect, with distinct
    // terms.
    quorate_test::any_system quorum() {
        if constexpr (Terms::elections_must_meet) {
            size_ = below(3) == 0 ? 5 : 3;
            std::vector<node_id> all;
            for (std::uint64_t id = 1; id <= size_; ++id) all.push_back({id});
            return majority{all};
        } else {
            size_ = 4;
            return flexible::of({.commit = 3, .elect = 2}, 1, 2, 3, 4);
        }
    }

    quorate_test::any_system first_quorum(history what) {
        if (what == history::with_leases) return leased(quorum());
        auto q = quorum();
        if (what != history::with_witnesses) return q;
        if (below(3) == 0) {
            size_ = 4;
            q = rule_with_witness();
        }
        return below(5) == 0 ? leased(q) : q;
    }
    /// Any system of four nodes that may have node 4 as a witness, and commits with its help.
    quorate_test::any_rule rule_with_witness() {
        static auto const rules = [] {
            auto all = quorate_test::lawful_rules<Terms>(4);
            std::erase_if(all, [](quorate_test::any_rule const& q) {
                auto const servers = slot_set::first(3);
                return !q.commits(servers) || !q.elects(servers) ||
                       !quorate_test::matters(q.commit, 4, 0b1000);
            });
            return all;
        }();
        return rules[below(rules.size())];
    }
    std::vector<std::uint64_t> witnesses(history what) {
        if (what != history::with_witnesses) return {};
        if (size_ == 4) return {4};
        if (size_ == 5 && below(2) == 0) return {2, 5};
        return {2 + below(size_ - 1)};
    }

    /// Of 1.5 or 3 election timeouts.
    quorate_test::any_system leased(quorate_test::any_system const& q) {
        auto const timeout = core_options{}.election_timeout;
        return q.with_lease(below(2) == 0 ? 3 * timeout / 2 : 3 * timeout);
    }

    std::uint64_t below(std::uint64_t bound) {
        random_ ^= random_ << 13U;
        random_ ^= random_ >> 7U;
        random_ ^= random_ << 17U;
        return (random_ >> 11U) % bound;
    }

    typename world::node& any() { return world_.at({1 + below(size_)}); }

    void step() {
        auto& n = any();
        bool const leads = n.core && n.core->current_role() == role::leader;
        if (what_ == history::with_leases && leads && below(8) == 0) {
            world_.ask_alone(n);
            return world_.read(n, ++token_);
        }
        if (history::with_snapshots <= what_ && below(8) == 0) return step_of_snapshots(n);
        auto const what = below(100);
        if (what < 56) deliver_one();
        else if (what < 74) sync_some(n);
        else if (what < 74 + haste_ && n.core) advance(n);
        else if (what < 90 && n.core) world_.propose(n, 1 + static_cast<std::uint32_t>(below(3)));
        else if (what < 94 && n.core) world_.read(n, ++token_);
        else if (what < 95 && n.core) world_.transfer(n, {1 + below(size_)});
        else if (what < 96 && n.core) break_link(n, any());
        else if (what < 98 && n.core && below(frailty_) == 0) crash(n);
        else if (!n.core) world_.restart(n);
    }

    /// With witnesses, a crash also takes the messages that still wait for the slower links.
    /// Otherwise the servers would always get whatever a witness has got.
    void crash(typename world::node& n) {
        ++crashes;
        world_.crash(n, below(n.staged.size() + 1));
        if (!has_witnesses()) return;
        std::erase_if(world_.transit, [&](model::packet const& p) {
            return p.message.from == n.self && !is_witness(p.message.to.store);
        });
    }

    /// Whatever the transport reports, true or not.
    void break_link(typename world::node& n, typename world::node const& other) {
        world_.unreachable(n, other.self.id);
        auto const what = below(4);
        if (what == 0) world_.suspect(n);
        else if (what == 1) world_.peer_hung_up(n, other.self.id);
        else if (what == 2) world_.peer_down(n, other.self.id);
        else world_.peer_answered(n, other);
    }

    void step_of_snapshots(typename world::node& n) {
        auto const what = below(10);
        if (!n.core) return;
        if (what < 3) compact(n);
        else if (what < 7 && n.wanted) install(n);
        else if (what < 8 && n.wanted) n.core->fetched(below(900), 900, world_.time_of(n));
        else if (what < 9 && world_.law.committed.size() != 0) tell_sent(n);
        else if (history::with_snapshots_and_changes <= what_) change(n);
    }
    void compact(typename world::node& n) {
        auto const before = n.written.base.at;
        auto const upto = n.core->stable_index();
        if (below(2) == 0) world_.compact(n);
        else world_.compact(n, log_index{below(upto.value + 1)});
        compactions += n.written.base.at != before;
    }
    void install(typename world::node& n) {
        auto const before = n.written.base.at;
        world_.install(n);
        installs += n.core && n.written.base.at != before;
    }
    /// Perhaps it is not so, or of another time: the leader must not believe much of it.
    void tell_sent(typename world::node& n) {
        auto const at = 1 + below(n.written.log.size() + 1);
        world_.sent(n, any().self, n.written.id_at({at}));
    }
    void change(typename world::node& n) {
        std::vector<node_id> voters;
        for (std::uint64_t id = 1; id <= size_; ++id)
            if (below(3) != 0) voters.push_back({id});
        if (voters.empty()) return;
        quorate_test::any_system q{majority{voters}};
        std::multiset<node_id> learners;
        if (has_witnesses()) {
            if (size_ == 4 && below(2) == 0) q = rule_with_witness();
            for (auto const& [id, other] : world_.nodes)
                if (std::ranges::count(q.members(), id) == 0 && below(2) == 0) learners.insert(id);
        }
        if (!world_.change(n, world_.electorate(q, learners))) ++changes;
    }

    /// The position of the packet that arrives next. The witnesses have the fastest links.
    std::ptrdiff_t next_packet() {
        auto const& all = world_.transit;
        auto const fast = std::ranges::find_if(all, [](model::packet const& p) {
            return is_witness(p.message.from.store) || is_witness(p.message.to.store);
        });
        if (fast != all.end() && below(2) == 0) return fast - all.begin();
        return static_cast<std::ptrdiff_t>(below(3) == 0 ? below(all.size()) : 0);
    }

    void deliver_one() {
        if (world_.transit.empty()) return;
        auto const at = next_packet();
        auto const p = world_.transit[static_cast<std::size_t>(at)];
        auto const fate = below(20);
        // Else it will come again.
        if (fate != 0) world_.transit.erase(world_.transit.begin() + at);
        if (fate != 1) world_.deliver(p);  // else it is lost
    }
    void sync_some(typename world::node& n) {
        if (n.staged.empty()) return;
        auto const first = n.staged.front().asked.number;
        world_.sync(n, core::sequence{first.value + below(n.staged.size())});
    }
    void advance(typename world::node& n) {
        world_.now = std::max(world_.now, world_.due(n));
        auto const before = n.core->current_role();
        world_.tick(n);
        elections += before != role::pre_candidate && n.core->current_role() == role::pre_candidate;
    }

    void pass_time() {
        for (bool busy = true; busy;) {
            busy = !world_.transit.empty();
            auto const batch = std::exchange(world_.transit, {});
            for (auto const& p : batch) world_.deliver(p);
            for (auto& [id, n] : world_.nodes)
                if (!n.staged.empty()) world_.sync(n), busy = true;
            for (auto& [id, n] : world_.nodes)
                if (world_.is_coming(n)) install(n), busy = true;
            world_.lines.clear();
        }
        typename world::node* next = nullptr;
        for (auto& [id, n] : world_.nodes)
            if (n.core && (!next || world_.due(n) < world_.due(*next))) next = &n;
        if (!next) throw model::error{"all nodes have stopped"};
        advance(*next);
    }

    std::pair<node_id, term> leader_state() {
        std::pair<node_id, term> found;
        for (auto& [id, n] : world_.nodes)
            if (n.core && n.core->current_role() == role::leader &&
                found.second < n.core->current_term())
                found = {id, n.core->current_term()};
        return found;
    }

    std::uint64_t random_;
    std::uint64_t size_ = 3;
    std::uint64_t haste_ = 2 + below(7);    // how often time passes, by seed
    std::uint64_t frailty_ = 3 + below(4);  // one crash in so many chances, by seed
    std::uint64_t token_ = 0;
    world world_;
    history what_;
};

}  // namespace

namespace {

template <class Terms>
void run_seeds(history what = history::plain) {
    auto const* only = std::getenv("QUORATE_SEED");
    std::uint64_t const first = only ? std::strtoull(only, nullptr, 10) : 1;
    auto const* count = std::getenv("QUORATE_CORE_SEEDS");
    auto const by_default = test::seeds_by_default / (what == history::with_witnesses ? 5 : 2);
    std::uint64_t const last = only    ? first
                               : count ? std::strtoull(count, nullptr, 10)
                                       : by_default;
    std::uint64_t crashes = 0;
    std::uint64_t elections = 0;
    std::uint64_t committed = 0;
    std::uint64_t reads = 0;
    std::uint64_t compactions = 0;
    std::uint64_t installs = 0;
    std::uint64_t changes = 0;
    std::uint64_t outages = 0;
    std::uint64_t leaned = 0;
    std::uint64_t kills = 0;
    for (auto seed = first; seed <= last; ++seed) {
        BOOST_TEST_CONTEXT("replay with QUORATE_SEED=" << seed) {
            try {
                random_cluster<Terms> cluster{seed, what};
                cluster.disturb(1500);
                outages += cluster.settle_without_some(seed);
                cluster.settle();
                if (what == history::with_witnesses) kills += cluster.kill_each_member();
                leaned += cluster.has_leaned;
                crashes += cluster.crashes;
                elections += cluster.elections;
                committed += cluster.committed();
                reads += cluster.reads();
                compactions += cluster.compactions;
                installs += cluster.installs;
                changes += cluster.changes;
            } catch (model::error const& e) {
                BOOST_FAIL("seed " << seed << ": " << e.what());
            }
        }
    }
    BOOST_TEST_MESSAGE(last - first + 1
                       << " seeds: " << elections << " campaigns, " << crashes << " crashes, "
                       << committed << " entries committed, " << reads << " reads, " << compactions
                       << " compactions, " << installs << " installs, " << changes << " changes, "
                       << outages << " outages, " << leaned << " runs that leaned, " << kills
                       << " final kills");
    if (only) return;
    BOOST_TEST(crashes > 4 * last);
    BOOST_TEST(elections > 10 * last);
    BOOST_TEST(committed > 20 * last);
    BOOST_TEST(reads > 4 * last);
    BOOST_TEST(2 * outages > last);
    if (history::with_snapshots <= what) BOOST_TEST(compactions > 10 * last);
    if (history::with_snapshots <= what) BOOST_TEST(installs > last);
    if (what == history::with_witnesses) BOOST_TEST(2 * leaned > last);
    if (what == history::with_witnesses) BOOST_TEST(kills > last);
}

}  // namespace

BOOST_AUTO_TEST_CASE(no_law_breaks_under_random_faults_and_one_leader_stays_after_them) {
    run_seeds<sequential_terms>();
}

BOOST_AUTO_TEST_CASE(nor_does_one_where_disjoint_sets_elect_in_distinct_terms) {
    run_seeds<distinct_terms>();
}

// (rule: next-leader-waits)
BOOST_AUTO_TEST_CASE(nor_where_leaders_read_alone_and_clocks_differ) {
    run_seeds<sequential_terms>(history::with_leases);
    run_seeds<distinct_terms>(history::with_leases);
}

BOOST_AUTO_TEST_CASE(nor_where_logs_are_cut_and_snapshots_installed) {
    run_seeds<sequential_terms>(history::with_snapshots);
    run_seeds<distinct_terms>(history::with_snapshots);
}

BOOST_AUTO_TEST_CASE(nor_where_the_membership_changes_meanwhile) {
    run_seeds<sequential_terms>(history::with_snapshots_and_changes);
}

// (rule: witness-trails)
// (rule: protected-is-proven)
BOOST_AUTO_TEST_CASE(a_cluster_with_witnesses_becomes_protected_and_then_survives_a_failure) {
    run_seeds<sequential_terms>(history::with_witnesses);
    run_seeds<distinct_terms>(history::with_witnesses);
}

BOOST_AUTO_TEST_SUITE_END()
