// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Clusters without an autopilot, in which every start is `async_start` with the same list.

#include <algorithm>
#include <array>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/sim/cluster.hpp>
#include <string>
#include <support/seeds.hpp>
#include <vector>
#include "drawn_kinds.hpp"

BOOST_AUTO_TEST_SUITE(sim_starts)

namespace {

namespace sim = quorate::sim;
using quorate::duration;
using quorate::error_code;
using quorate::codecs::concat;
using std::chrono::milliseconds;
using std::chrono::seconds;
using subject = quorate_test::any_subject<quorate::sequential_terms>;
using tally = std::map<std::string, std::uint64_t>;

constexpr std::size_t founder = 1;

/// The voters come first, then a spare if there is one, then two unlisted nodes.
struct layout {
    std::size_t listed;
    std::size_t voters;
    std::size_t nodes = listed + 2;
    std::size_t witness;  ///< 0 if there is none

    explicit layout(sim::random& dice)
        : listed{1 + dice.below(5)},
          voters{1 < listed && dice.chance(1, 5) ? listed - 1 : listed},
          witness{3 <= voters && dice.chance(1, 5) ? voters : 0} {}

    sim::cluster_options options() const {
        sim::cluster_options o{.nodes = nodes, .members = voters};
        o.core.election_timeout = milliseconds{150};
        o.core.heartbeat_interval = milliseconds{50};
        if (witness != 0) o.witnesses.insert(witness - 1);
        return o;
    }
    std::vector<quorate::first_member> list() const {
        std::vector<quorate::first_member> all;
        all.reserve(listed);
        for (std::size_t n = 1; n <= listed; ++n)
            all.push_back({{n}, sim::network::address_of(n), 0, n == witness, voters < n});
        return all;
    }
};

/// Checks O48 to O50, by the nodes' statuses and the results of calls. The oracles of logs know
/// only one cluster, so they do not see these nodes.
class start_run {
public:
    /// Returns the story of a failure, or an empty string.
    static std::string run(std::uint64_t seed, tally& sum) {
        start_run r{seed, sum};
        r.first_start();
        for (auto events = r.dice_.below(7); events != 0 && !r.c_.failed(); --events) {
            auto const event =
                sim::pick(r.dice_, &start_run::crash_some, &start_run::wipe_one,
                          &start_run::wipe_one, &start_run::partition, &start_run::grow,
                          &start_run::wipe_in_turn, &start_run::wipe_listed);
            (r.*event)();
        }
        r.settle();
        return r.c_.failed() ? r.story_ + r.c_.oracle().violation() : "";
    }

private:
    enum class vote : std::uint8_t { no, maybe, yes };
    struct node_record {
        std::size_t cluster = 0;    ///< of its store, from 1 in the order of founding
        bool runs = false;          ///< this process was seen in that cluster
        std::uint64_t disk = 0;     ///< the time of its last wipe, in `wipes_`
        bool is_lost = false;       ///< the newest cluster may count on a former disk
        bool may_be_first = false;  ///< wiped during the founding, so it may be a first member
        bool was_called_for = false;
        vote votes = vote::no;  ///< in the newest cluster
    };
    struct cluster_record {
        quorate::cluster_id id;
        std::map<std::uint64_t, sim::place> acknowledged{};  ///< by count

        std::uint64_t count() const {
            return acknowledged.empty() ? 0 : acknowledged.rbegin()->first;
        }
    };

    start_run(std::uint64_t seed, tally& sum)
        : dice_{seed},
          l_{dice_},
          c_{seed, l_.options(), subject::quorum{quorate::majority{sim::first_ids(l_.voters)}}},
          sum_{sum} {
        for (std::size_t n = 1; n <= l_.nodes; ++n) c_.wipe_for_other_cluster(n);
        note(concat({l_.listed, " listed, ", l_.voters, " voters, witness ", l_.witness}));
    }

    void note(std::string const& line) {
        story_ +=
            concat({c_.world().now().time_since_epoch() / milliseconds{1}, " ms: ", line, "\n"});
    }
    void tell(std::string const& what) {
        note(what);
        ++sum_[what];
    }
    void fail(std::string const& what) {
        for (std::size_t n = 1; n <= l_.nodes && !c_.failed(); ++n)
            note(concat({"node ", n, " of cluster ", nodes_[n].cluster, ": ",
                         sim::describe(c_.status(n)), "; ", c_.status(n).configuration}));
        c_.oracle().fail(what);
    }
    std::size_t any_node() { return 1 + dice_.below(l_.nodes); }
    sim::crash any_crash() { return sim::pick(dice_, sim::crash::process, sim::crash::power); }

    // ---- the laws

    template <class Predicate>
    bool any_listed(Predicate holds) const {
        for (std::size_t n = 1; n <= l_.listed; ++n)
            if (holds(nodes_[n])) return true;
        return false;
    }
    bool is_list_empty() const {
        return !any_listed([](node_record const& r) { return r.cluster != 0; });
    }
    /// Call it after each step of the world.
    void look() {
        for (std::size_t n = 1; n <= l_.nodes; ++n) {
            if (nodes_[n].runs || !c_.alive(n) || !c_.started(n)) continue;
            auto const s = c_.status(n);
            // A founder that died before it had a log is empty again.
            if (s.state == quorate::run_state::waiting) nodes_[n].cluster = 0;
            if (s.state == quorate::run_state::running) on_running(n, s.cluster);
        }
        list_was_empty_ = list_was_empty_ || is_list_empty();
        for (auto const& r : nodes_) cluster_was_there_ = cluster_was_there_ || r.cluster != 0;
    }
    void on_running(std::size_t n, quorate::cluster_id id) {
        auto const known = std::ranges::find(clusters_, id, &cluster_record::id);
        auto const number = static_cast<std::size_t>(known - clusters_.begin()) + 1;
        if (known == clusters_.end()) on_founded(n, id);
        auto& r = nodes_[n];
        if (r.cluster != number) note(concat({"node ", n, " is in cluster ", number}));
        r.cluster = number;
        r.runs = true;
        if (number != clusters_.size()) r.is_lost = true;
        else if (!r.was_called_for) r.is_lost = false;
    }
    void on_founded(std::size_t n, quorate::cluster_id id) {
        if (!list_was_empty_ || (n != founder && !is_list_empty()))
            fail(concat({"O48: node ", n, " founds a cluster beside a listed store of another"}));
        if (!clusters_.empty()) tell("clusters founded after all listed disks were lost");
        clusters_.push_back({id});
        list_was_empty_ = false;
        for (std::size_t each = 1; each <= l_.nodes; ++each) {
            auto& r = nodes_[each];
            r.is_lost = r.may_be_first = each <= l_.listed && wipes_before_founder_ < r.disk;
            r.was_called_for = false;
            r.votes = each <= l_.voters ? vote::yes : vote::no;
        }
    }
    void write(std::size_t n) {
        if (!c_.alive(n) || !nodes_[n].runs) return;
        auto const cluster = nodes_[n].cluster;
        auto const number = ++writes_;
        auto const floor = clusters_[cluster - 1].count();
        bool const is_outdated = cluster < newest_serving_;
        c_.node(n).async_propose({number, {}}, [=, this](error_code ec, auto const& result) {
            if (ec) return;
            if (is_outdated) fail("O48: two clusters serve");
            auto& all = clusters_[cluster - 1].acknowledged;
            auto const before = all.find(result.at.count - 1);
            if (result.at.count <= floor || all.contains(result.at.count) ||
                (before != all.end() && before->second.after(number) != result.at))
                fail("O49: an acknowledged write is lost");
            all[result.at.count] = result.at;
            newest_serving_ = std::max(newest_serving_, cluster);
            newest_acknowledged_ = std::max(newest_acknowledged_, number);
            ++sum_["acknowledgements"];
        });
    }
    /// Whether a running server has an entry of the newest cluster.
    bool has_log() const {
        for (std::size_t n = 1; n <= l_.nodes; ++n)
            if (n != l_.witness && nodes_[n].cluster == clusters_.size() && c_.status(n).last_index)
                return true;
        return false;
    }
    /// Whether the disks that are left are a majority of the newest cluster, however its open
    /// changes end. A witness cannot stand in for a server's only copy.
    bool has_quorum() const {
        std::size_t kept = 0;
        std::size_t lost = 0;
        for (std::size_t n = 1; n <= l_.nodes; ++n) {
            auto const& r = nodes_[n];
            if (r.votes == vote::yes && !r.is_lost) ++kept;
            if (r.votes == vote::no || !r.is_lost) continue;
            if (l_.witness != 0 && n != l_.witness) return false;
            ++lost;
        }
        return lost < kept;
    }

    // ---- time, faults and the operator

    template <class Done>
    bool run_until(duration limit, Done done) {
        auto const end = c_.world().now() + limit;
        if (c_.run_while(limit, [&] {
                look();
                return done();
            }))
            return true;
        c_.run_until(end);
        return false;
    }
    void run_for(duration d) {
        run_until(d, [] { return false; });
    }
    /// Clients write, and the operator tries to readmit lost nodes.
    template <class Done>
    bool work_until(duration limit, Done done) {
        for (auto const end = c_.world().now() + limit; c_.world().now() < end && !c_.failed();) {
            if (done()) return true;
            write(any_node());
            if (auto const n = any_node(); nodes_[n].is_lost && n != left_out_) admit(n, false);
            run_for(dice_.between(milliseconds{1}, milliseconds{60}));
        }
        return false;
    }
    void work() {
        work_until(dice_.between(duration{}, seconds{1}), [] { return false; });
    }
    void start(std::size_t n) {
        if (c_.alive(n)) return;
        note(concat({"start ", n}));
        c_.end_process(n);
        nodes_[n].runs = false;
        if (n == founder) {
            list_was_empty_ = cluster_was_there_ = false;
            wipes_before_founder_ = wipes_;
        }
        c_.start_with(n, [&](auto& node, auto const& done) { node.async_start(l_.list(), done); });
    }
    void start_all() {
        for (std::size_t n = 1; n <= l_.nodes; ++n) start(n);
    }
    void crash(std::size_t n) {
        note(concat({"crash ", n}));
        c_.crash_now(n, any_crash());
    }
    void wipe(std::size_t n) {
        note(concat({"wipe ", n}));
        c_.crash_now(n, any_crash());
        c_.wipe(n);
        auto const votes = nodes_[n].votes;
        nodes_[n] = {.disk = ++wipes_, .is_lost = n <= l_.listed || votes != vote::no};
        nodes_[n].votes = votes;
    }
    void set_cut(std::size_t a, std::size_t b, bool is_cut) {
        auto const set = is_cut ? &sim::network::cut : &sim::network::heal;
        (c_.net().*set)(a, b);
        (c_.net().*set)(b, a);
    }
    /// Whether this refusal says that the present store of node n needs no replacement.
    bool names_as_member(std::string const& refusal, std::size_t n) const {
        return refusal.starts_with(concat({"node ", n, " is a member already, with store ",
                                           quorate::to_text(c_.status(n).store)}));
    }
    /// Calls `async_add` or `async_replace` for node n, at the leader of the newest cluster.
    void admit(std::size_t n, bool is_new) {
        auto const leader = c_.leader();
        if (leader == 0 || nodes_[leader].cluster != clusters_.size()) return;
        auto& r = nodes_[n];
        if (r.cluster == 0) r.was_called_for = true;
        if (is_new && r.votes == vote::no) r.votes = vote::maybe;
        auto const done = [this, &r, n, is_new, disk = r.disk, cluster = clusters_.size()](
                              error_code ec, quorate::change_report const& report) {
            if (r.disk != disk || r.cluster != cluster || cluster != clusters_.size()) return;
            if (ec && r.may_be_first && names_as_member(report.text, n)) r.is_lost = false;
            if (ec) return;
            if (is_new && r.votes != vote::yes) tell("nodes added");
            if (!is_new && r.is_lost) tell("nodes replaced");
            if (is_new) r.votes = vote::yes;
            else r.is_lost = false;
        };
        if (is_new) c_.node(leader).async_add({{n}, sim::network::address_of(n)}, done);
        else c_.node(leader).async_replace({n}, done);
    }

    // ---- events

    /// Starts the nodes in any order. Most founders then die, and half of those lose their disks.
    void first_start() {
        for (std::size_t tries = 0; tries < l_.nodes; ++tries) {
            if (auto const n = any_node(); n != l_.listed) start(n);
            run_for(dice_.between(duration{}, milliseconds{50}));
        }
        start_all();
        if (dice_.chance(1, 6)) return work();
        auto const step = run_to_founding_step();
        bool const wipes = dice_.chance(1, 2);
        tell(concat({wipes ? "founders wiped " : "founders killed ", step}));
        if (wipes) wipe(founder);
        else crash(founder);
        if (dice_.chance(1, 4)) crash(any_node());
        run_for(dice_.between(duration{}, sim::pick(dice_, milliseconds{1}, milliseconds{500})));
        start_all();
        work();
    }
    char const* run_to_founding_step() {
        auto const joined = [&] {
            return static_cast<std::size_t>(std::ranges::count_if(nodes_, &node_record::runs));
        };
        run_until(seconds{1}, [&] { return c_.started(founder); });
        if (joined() == 0 && dice_.chance(1, 3)) {
            c_.crash_in_disk_job(founder, 1 + dice_.below(8), any_crash());
            bool const died = run_until(seconds{1}, [&] { return !c_.alive(founder); });
            c_.calm();
            if (died) return "in a file operation";
        }
        auto const awaited = std::min<std::size_t>(dice_.below(4), l_.listed);
        run_until(seconds{1}, [&] { return awaited <= joined(); });
        run_for(dice_.between(duration{}, milliseconds{4}));
        if (joined() == 0) return "before the founding";
        if (joined() == l_.listed) return "after all have joined";
        return joined() == 1 ? "before another has joined" : "after some have joined";
    }
    void crash_some() {
        for (auto count = 1 + dice_.below(l_.nodes); count != 0; --count) crash(any_node());
        work();
        start_all();
        work();
    }
    void wipe_one() {
        auto const n = any_node();
        if (n == founder && nodes_[n].cluster != 0) tell("founders wiped as members");
        wipe(n);
        if (dice_.chance(1, 2)) work();
        start(n);
        work();
    }
    void partition() {
        tell("partitions");
        for (std::size_t a = 1; a <= l_.nodes; ++a)
            for (std::size_t b = 1; b < a; ++b)
                if (dice_.chance(1, 2)) set_cut(a, b, true);
        (this->*sim::pick(dice_, &start_run::crash_some, &start_run::wipe_one, &start_run::grow,
                          &start_run::wipe_listed))();
        c_.calm();
    }
    void grow() {
        for (auto n = l_.listed + 1; n <= l_.nodes; ++n) {
            if (nodes_[n].cluster == 0) admit(n, true);
            work_until(milliseconds{500}, [&] { return nodes_[n].votes == vote::yes; });
        }
    }
    /// The wiped founder meets each listed node only while that is wiped, too. The cluster readmits
    /// one before the next is wiped, so it exists all along.
    void wipe_in_turn() {
        if (l_.listed < 3) return;
        if (l_.listed < 5) grow();
        left_out_ = founder;
        for (std::size_t n = 2; n <= l_.nodes; ++n) set_cut(founder, n, true);
        wipe(founder);
        start(founder);
        bool const stays_connected = dice_.chance(1, 4);
        auto n = founder + 1;
        for (; n <= l_.listed; ++n) {
            wipe(n);
            set_cut(founder, n, false);
            start(n);
            run_for(milliseconds{100});
            if (!stays_connected) set_cut(founder, n, true);
            if (!work_until(seconds{2}, [&] { return !nodes_[n].is_lost; })) break;
        }
        if (l_.listed < n) tell("lists wiped and readmitted in turn");
        left_out_ = 0;
        c_.calm();
    }
    void wipe_listed() {
        if (dice_.chance(1, 2)) return;
        auto const first = dice_.below(l_.listed);
        for (std::size_t i = 0; i < l_.listed; ++i) {
            auto const n = 1 + (first + i) % l_.listed;
            wipe(n);
            start(n);
            run_for(dice_.between(duration{}, milliseconds{30}));
        }
        work();
    }

    void start_over(char const* why) {
        tell(why);
        for (std::size_t n = 1; n <= l_.nodes; ++n)
            if (nodes_[n].cluster != 0) wipe(n);
        crash(founder);
        start_all();
    }
    void settle() {
        note("the faults end");
        c_.calm();
        start_all();
        auto const is_whole = [&, before = writes_] {
            return before < newest_acknowledged_ && !any_listed([&](node_record const& r) {
                       return r.cluster == 0 || (r.is_lost && r.cluster == clusters_.size());
                   });
        };
        bool serves = work_until(seconds{3}, is_whole);
        if (!serves && !is_list_empty() && !has_quorum()) return tell("quorums destroyed");
        if (!serves && is_list_empty() && cluster_was_there_)
            start_over("founders restarted after their cluster was lost");
        else if (!serves && !is_list_empty() && !has_log() && clusters_.back().count() == 0)
            start_over("clusters whose only log was lost");
        serves = serves || work_until(seconds{20}, is_whole);
        if (!serves) return fail("O50: no cluster of all listed nodes serves");
        tell(concat({"lists of ", l_.listed, " that serve"}));
        if (l_.witness != 0) tell("lists with a witness that serve");
        if (l_.voters < l_.listed) tell("lists with a spare that serve");
    }

    sim::random dice_;
    layout l_;
    sim::basic_cluster<subject> c_;
    tally& sum_;
    std::string story_;
    std::array<node_record, sim::nodes_max + 1> nodes_{};
    std::vector<cluster_record> clusters_;
    std::size_t newest_serving_ = 0;
    std::size_t left_out_ = 0;  ///< the operator does not readmit this node
    std::uint64_t writes_ = 0;
    std::uint64_t newest_acknowledged_ = 0;
    std::uint64_t wipes_ = 0;
    // These three refer to the founder's last start.
    std::uint64_t wipes_before_founder_ = 0;
    bool list_was_empty_ = false;     ///< at one moment since then, no listed store had a cluster
    bool cluster_was_there_ = false;  ///< at one moment since then, some store had a cluster
};

}  // namespace

// (rule: one-first-configuration)
// (rule: one-command-one-cluster)
// (rule: voters-stay-in-the-list)
BOOST_AUTO_TEST_CASE(the_same_start_at_every_node_never_founds_two_clusters) {
    auto const only = test::from_environment("QUORATE_SEED", 0);
    auto const first = only != 0 ? only : test::from_environment("QUORATE_FIRST_SEED", 1);
    auto const runs =
        only != 0 ? 1 : test::from_environment("QUORATE_SEEDS", test::seeds_by_default);
    tally sum;
    for (auto seed = first; seed < first + runs; ++seed) {
        auto const failure = start_run::run(seed, sum);
        BOOST_TEST(failure.empty(), "\n" << failure << "\nreplay with: QUORATE_SEED=" << seed
                                         << " simulation --run_test=sim_starts");
    }
    for (auto const& [what, count] : sum) BOOST_TEST_MESSAGE(what << ": " << count);
    if (runs < 300) return;
    // A run that did nothing proves nothing. Each of these is required once in so many runs.
    tally runs_per_case{{"acknowledgements", 1},
                        {"nodes added", 10},
                        {"nodes replaced", 10},
                        {"partitions", 10},
                        {"founders wiped as members", 25},
                        {"lists wiped and readmitted in turn", 50},
                        {"clusters founded after all listed disks were lost", 25},
                        {"founders restarted after their cluster was lost", 100},
                        {"lists with a witness that serve", 50},
                        {"lists with a spare that serve", 50}};
    for (std::size_t listed = 1; listed <= 5; ++listed)
        runs_per_case[concat({"lists of ", listed, " that serve"})] = 25;
    for (char const* const step :
         {"before the founding", "in a file operation", "before another has joined",
          "after some have joined", "after all have joined"})
        for (char const* const fate : {"founders killed ", "founders wiped "})
            runs_per_case[concat({fate, step})] = 100;
    for (auto const& [what, share] : runs_per_case)
        BOOST_TEST(runs / share <= sum[what], what << ": only " << sum[what]);
}

BOOST_AUTO_TEST_SUITE_END()
