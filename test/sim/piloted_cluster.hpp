// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_PILOTED_CLUSTER_HPP
#define QUORATE_TEST_SIM_PILOTED_CLUSTER_HPP

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <quorate/autopilot.hpp>
#include <quorate/codecs/concat.hpp>
#include <quorate/membership/configuration_text.hpp>
#include <quorate/service/admin/readiness.hpp>
#include <quorate/sim/cluster.hpp>
#include <set>
#include <string>
#include <utility>
#include <vector>
#include "autopilot_laws.hpp"
#include "drawn_kinds.hpp"

namespace quorate_test::piloted {

using quorate::duration;
using quorate::instant;
using quorate::codecs::concat;
using std::chrono::milliseconds;
using std::chrono::seconds;

inline constexpr milliseconds election_timeout{150};
inline constexpr milliseconds stable_after{500};
inline constexpr milliseconds dead_after{1500};
/// A leader knows the state of a server that has not changed for so long.
inline constexpr milliseconds detection = stable_after + 2 * election_timeout;

/// The servers of a run. The voters come first, then the other listed servers, then the unlisted.
struct layout {
    quorum system;
    std::size_t listed = 0;
    std::size_t nodes = 0;
    slot_set witnesses{};  ///< node n has slot n - 1
    slot_set learners{};   ///< listed servers that neither vote nor are spares
    std::array<std::string, sim::nodes_max + 1> zones{};  ///< by node
    duration remove_after{};
    std::uint64_t snapshot_log_bytes = 64U << 20U;
};

/// How often each kind of thing has happened.
using tally = std::map<std::string, std::uint64_t>;

/// A simulated cluster in which every server has an autopilot and the same list. It checks O32,
/// O34 and O35 as it runs, and O33 in `settle`.
class piloted_cluster {
public:
    using cluster = sim::basic_cluster<any_subject<quorate::sequential_terms>>;

    layout servers;
    cluster c;
    slot_set gone;  ///< these never start again; node n has slot n - 1
    tally counts;

    piloted_cluster(std::uint64_t seed, layout const& l)
        : servers{l}, c{seed, options_of(l), l.system} {
        c.oracle().listen(
            [](void* self, sim::witness::event const& e) {
                static_cast<piloted_cluster*>(self)->on_event(e);
            },
            this);
    }
    ~piloted_cluster() { c.oracle().listen(nullptr, nullptr); }
    piloted_cluster(piloted_cluster const&) = delete;
    piloted_cluster& operator=(piloted_cluster const&) = delete;

    instant now() { return c.world().now(); }
    /// Adds a line to the story of the run.
    void note(std::string const& line) {
        story_ += concat({now().time_since_epoch() / milliseconds{1}, " ms: ", line, "\n"});
    }
    /// The story and the violation; empty if there is no violation.
    std::string failure() { return c.failed() ? story_ + c.oracle().violation() : ""; }

    /// Does nothing if the node runs, or is gone.
    void start(std::size_t n) {
        if (c.alive(n) || gone.contains(n - 1)) return;
        note(concat({"start ", n}));
        std::vector<quorate::first_member> list;
        for (std::size_t i = 1; i <= servers.listed; ++i)
            list.push_back({node_id{i}, sim::network::address_of(i), 0,
                            servers.witnesses.contains(i - 1),
                            c.options().members < i && !servers.learners.contains(i - 1)});
        c.start_with(n, [&](cluster::node_type& node, auto const& on_start) {
            auto pilot = std::make_unique<quorate::autopilot<cluster::node_type>>(
                node, quorate::autopilot_options{.stable_after = stable_after,
                                                 .dead_after = dead_after,
                                                 .remove_after = servers.remove_after,
                                                 .zone = servers.zones[n]});
            pilot->async_start(std::move(list), servers.system, on_start);
            return pilot;
        });
    }
    void start_all() {
        for (std::size_t n = 1; n <= c.size(); ++n) start(n);
    }
    void stall_disk(std::size_t n, duration d) {
        auto slow = c.options().disk;
        slow.hangs_until = stalled_until_[n] = std::max(stalled_until_[n], now() + d);
        c.set_disk_latency(n, slow);
    }
    void cut(std::size_t a, std::size_t b) {
        c.net().cut(a, b);
        c.net().cut(b, a);
    }
    void heal(std::size_t a, std::size_t b) {
        c.net().heal(a, b);
        c.net().heal(b, a);
    }
    /// Holds back what `a` sends to `b`.
    void stall_link(std::size_t a, std::size_t b, duration d) {
        c.net().stall(a, b, now() + d);
        views_[a][b].stalled_until = views_[b][a].stalled_until =
            std::max(views_[a][b].stalled_until, now() + d);
    }

    /// Runs under a light load until `done()`, which is asked after each event.
    template <class Done>
    bool run_until(duration limit, Done done) {
        for (auto const end = now() + limit; !c.failed() && now() < end;) {
            observe();
            auto const next = std::min(end, now() + milliseconds{20});
            if (c.run_while(next - now(), done)) return true;
            c.run_until(next);
        }
        return false;
    }
    void run_for(duration d) {
        run_until(d, [] { return false; });
    }

    bool has_cluster() { return quorate::log_index{2} <= c.oracle().committed(); }
    bool is_ready(std::size_t n) { return quorate::service::why_not_ready(c.status(n)).empty(); }
    /// How many configuration entries leaders have appended.
    std::size_t entries() const { return entries_.size(); }
    /// The newest configuration in the log of node n, which must have one.
    configuration const& configuration_at(std::size_t n) { return entries_.at(newest(n)).value; }
    /// Whether a committed configuration has had the present store of node n as a member.
    bool was_admitted(std::size_t n) { return admitted_.contains(c.oracle().identity(n)); }

    /// Whether the cluster can go on if node n loses its disk for good.
    bool can_lose(std::size_t n) {
        if (!has_cluster() || is_operator_busy()) return false;
        auto const stays = [&](member_id m) { return m.id.value != n && is_intact(m); };
        bool can = true;
        c.oracle().for_each_effective_rule([&](sim::decision_rule const& rule) {
            // A witness votes only for a server that has all that the witness has, or will get.
            auto const data = sim::newest_data(c.oracle(), rule, stays);
            auto const last = [&](std::size_t i) { return c.oracle().at(i).staged().last(); };
            can = can && sim::decides(rule, [&](member_id m) {
                      return stays(m) &&
                             (sim::is_server(m) || std::max(last(m.id.value), last(n)) <= data);
                  });
        });
        return can;
    }
    /// Whether this store is on the disk of a server that is not gone.
    bool is_intact(member_id m) {
        return !gone.contains(m.id.value - 1) && c.oracle().identity(m.id.value) == m;
    }

    /// An operator asks the leader for the membership that `edit(electorate&)` makes of the present
    /// one, unless that returns false. Spares that get a vote need not be unmarked.
    template <class Edit>
    void operate(Edit edit) {
        auto const leader = c.leader();
        if (leader == 0 || is_operator_busy() || configuration_at(leader).target) return;
        auto e = configuration_at(leader).current;
        if (!edit(e)) return;
        quorate::wanted_membership<quorum> w{{}, e.quorum, newest(leader)};
        w.autopilot_paused = e.autopilot_paused;
        for (auto const& m : e.members)
            w.members.push_back({m.who.id, m.address, m.who.store, 0, !sim::is_server(m.who),
                                 std::nullopt, is_spare(e, m.who)});
        requests_.emplace(newest(leader), std::move(e));
        operator_at_ = &c.run_of(leader);
        c.node(leader).async_change_membership(
            std::move(w),
            [this](quorate::error_code, quorate::change_report const&) { operator_at_ = nullptr; });
    }
    void set_paused(bool is_paused) {
        operate([&](electorate& e) {
            return std::exchange(e.autopilot_paused, is_paused) != is_paused;
        });
    }

    /// Ends all faults, and starts the servers that are not gone. The cluster must reach its best
    /// state and keep it (O33). Afterwards no node is alive.
    void settle() {
        note("the faults end");
        c.calm();
        start_all();
        auto const paused_for = c.paused_until() - now();
        run_for(std::max<duration>(paused_for, seconds{3}) + detection);
        for (auto const end = now() + seconds{30}; !c.failed();) {
            auto const missing = shortcoming();
            if (missing.empty()) break;
            if (end < now()) return fail_at_rest(missing);
            set_paused(false);
            run_for(milliseconds{200});
        }
        auto const before = entries();
        run_for(2 * dead_after);
        is_loaded_ = false;
        run_for(dead_after);
        if (c.failed()) return;
        if (entries() != before) return fail_at_rest("the membership changes in the best state");
        if (auto const wrong = shortcoming() + wrong_status(); !wrong.empty())
            return fail_at_rest(wrong);
        if (c.outcome(c.write(c.leader()), seconds{2}) != sim::ending::applied)
            return fail_at_rest("a write fails");
        c.run_for(10 * election_timeout);
        counts["writes"] += c.oracle().committed_commands().size();
        c.check_end();
    }

private:
    /// A configuration entry, and the change that it belongs to.
    struct entry {
        configuration value;
        electorate before;  ///< the change
        health at_start{};  ///< of the change
        bool is_automatic = false;
        bool is_committed = false;
    };
    /// How one server looks from another.
    struct view {
        member_id store{};
        bool works = false;
        instant since{};
        instant stalled_until{};
    };

    static sim::cluster_options options_of(layout const& l) {
        sim::cluster_options o{.nodes = l.nodes, .members = l.system.members().size()};
        o.core.election_timeout = election_timeout;
        o.core.heartbeat_interval = election_timeout / 3;
        o.snapshot_log_bytes = l.snapshot_log_bytes;
        o.witnesses = l.witnesses;
        return o;
    }
    static bool is_spare(electorate const& e, member_id m) {
        return e.placement_of(m.id).spare && !e.is_voter(m);
    }
    static std::string text_of(electorate const& e) {
        auto text = quorate::membership::rule_text(e.quorum) + " of";
        for (auto const& m : e.members)
            text += concat({" ", m.who.id.value, e.placement_of(m.who.id).zone, "#", m.number.value,
                            sim::is_server(m.who) ? "" : "/witness",
                            is_spare(e, m.who) ? "/spare" : ""});
        return text + (e.autopilot_paused ? ", paused" : "");
    }
    bool is_operator_busy() const { return operator_at_ && !operator_at_->dead; }
    /// The place of the newest configuration in a node's log, or of one before it.
    quorate::log_id newest(std::size_t n, std::size_t skipped = 0) {
        auto const& s = c.oracle().at(n).staged();
        auto const index = s.configurations.at(s.configurations.size() - 1 - skipped);
        return {s.log[index - 1].term, {index}};
    }

    /// Records the true state of the servers.
    void update_views() {
        for (std::size_t n = 1; n <= c.size(); ++n) {
            auto const store = c.oracle().identity(n);
            bool const runs = c.alive(n) && c.started(n) && c.run_of(n).paused_until <= now() &&
                              stalled_until_[n] <= now();
            for (std::size_t from = 1; from <= c.size(); ++from) {
                auto& v = views_[from][n];
                bool const works = runs && !c.net().is_cut(from, n) && !c.net().is_cut(n, from) &&
                                   v.stalled_until <= now();
                if (v.works != works || v.store != store)
                    v = {store, works, now(), v.stalled_until};
            }
        }
    }
    /// Checks O35 and that no node stops by itself, and writes now and then.
    void observe() {
        update_views();
        for (std::size_t n = 1; n <= c.size(); ++n)
            if (c.alive(n) && !c.gave_up(n) && !was_admitted(n) && is_ready(n))
                c.oracle().fail_at(n,
                                   "O35: is ready, but no committed configuration has its store");
        if (!is_loaded_ || now() < next_write_) return;
        next_write_ = now() + milliseconds{100};
        if (auto const leader = c.leader(); leader != 0) c.write(leader, 100);
    }
    health health_at(std::size_t leader, electorate const& before, electorate const& after) {
        update_views();
        std::set<member_id> voters;
        for (auto const* e : {&before, &after})
            for (auto const& m : e->members)
                if (e->is_voter(m.who)) voters.insert(m.who);
        health h;
        for (member_id const m : voters) {
            auto const& v = views_[leader][m.id.value];
            bool const works = v.works && v.store == m;
            // A readmitted store is like a server that returns. In an exposed cluster it may get
            // the only copy of a write, which is no reason to keep it out.
            bool const returns = before.find(m.id) && !before.find(m);
            if (works) h.present.push_back(m);
            if (returns || now() < v.since + detection) h.changed.push_back(m);
            else if (works) h.working.push_back(m);
        }
        return h;
    }

    void on_event(sim::witness::event const& e) {
        using kind = sim::witness::event::kind;
        if (c.failed() || (e.what != kind::staged && e.what != kind::committed)) return;
        auto const& s = c.oracle().at(e.node).staged();
        if (founded_ && s.cluster && s.cluster != founded_)
            return c.oracle().fail_at(e.node, "O34: makes a second cluster");
        if (s.configurations.empty()) return forget_lost_bootstrap();
        founded_ = s.cluster;
        if (e.what == kind::committed) return on_commit(e.node, e.upto);
        if (!entries_.contains(newest(e.node))) on_new_entry(e.node);
    }
    void forget_lost_bootstrap() {
        for (std::size_t n = 1; n <= c.size(); ++n)
            if (!c.oracle().at(n).staged().configurations.empty()) return;
        if (!c.oracle().committed()) entries_.clear();
    }
    void on_commit(std::size_t n, quorate::log_index upto) {
        auto const count = c.oracle().at(n).staged().configurations.size();
        for (std::size_t skipped = 0; skipped < count; ++skipped) {
            auto const at = newest(n, skipped);
            if (upto < at.index) continue;
            auto& e = entries_.at(at);
            if (std::exchange(e.is_committed, true)) return;
            admit(e.value.current);
        }
    }
    void admit(electorate const& e) {
        for (auto const& m : e.members) admitted_.insert(m.who);
    }
    void on_new_entry(std::size_t leader) {
        auto const value = *quorate::membership::decode_configuration<quorum>(
            c.oracle().configurations().last_payload(), quorate::sequential_terms::name);
        auto const& after = value.target ? *value.target : value.current;
        entry e{value, after};
        if (c.oracle().at(leader).staged().configurations.size() == 1) {
            admit(after);  // The oracles learn of a commit later than the leader does.
        } else if (auto const& last = entries_.at(newest(leader, 1)); last.value.target) {
            e = {value, last.before, last.at_start, last.is_automatic};
            if (e.is_automatic && after != *last.value.target) ++counts["changes given up"];
            if (e.is_automatic && newest(leader, 1).term != newest(leader).term)
                ++counts["changes finished by the next leader"];
        } else {
            auto const& before = last.value.current;
            e = {value, before, health_at(leader, before, after),
                 !is_requested(newest(leader, 1), after)};
            if (e.is_automatic && e.at_start.changed.empty())
                ++counts["changes judged without a changed server"];
            if (e.is_automatic) count_change(before, after, e.at_start);
            else ++counts[after.autopilot_paused ? "pauses" : "changes by the operator"];
        }
        note(concat({"node ", leader, " appends ", newest(leader).index.value, " in term ",
                     newest(leader).term.value, e.is_automatic ? " for the autopilot: " : ": ",
                     value.joint    ? "jointly "
                     : value.target ? "preparing "
                                    : "",
                     text_of(after)}));
        if (e.is_automatic) {
            auto wrong = broken_rule(e.before, after, servers.listed);
            if (wrong.empty() && !is_no_worse(e.before, value, e.at_start))
                wrong = "lowers the failures that the cluster survives";
            if (!wrong.empty()) c.oracle().fail_at(leader, "O32: its autopilot " + wrong);
        }
        entries_.emplace(newest(leader), std::move(e));
    }
    bool is_requested(quorate::log_id based_on, electorate const& after) const {
        auto const [first, end] = requests_.equal_range(based_on);
        return std::any_of(first, end, [&](auto const& request) {
            return text_of(request.second) == text_of(after);
        });
    }
    void count_change(electorate const& before, electorate const& after, health const& h) {
        auto const out = voters_only_in(before, after);
        if (1 < out.size()) ++counts["several seats moved at once"];
        for (auto const& m : before.members) {
            auto const* const kept = after.find(m.who.id);
            if (!kept) ++counts["spares removed"];
            else if (kept->who != m.who)
                ++counts[!sim::is_server(m.who)   ? "witnesses readmitted"
                         : before.is_voter(m.who) ? "voters readmitted"
                                                  : "others readmitted"];
            else if (contains(out, m.who.id))
                ++counts[contains(h.working, m.who) ? "working voters moved" : "voters replaced"];
            else if (before.placement_of(m.who.id).zone != after.placement_of(m.who.id).zone)
                ++counts["zones stored"];
            if (kept && kept->who != m.who && admitted_.contains(kept->who))
                ++counts["former stores readmitted"];
        }
        if (before.members.size() < after.members.size()) ++counts["spares admitted"];
    }

    stores running() {
        stores all;
        for (std::size_t n = 1; n <= c.size(); ++n)
            if (c.alive(n)) all.push_back(c.oracle().identity(n));
        return all;
    }
    /// What separates a cluster without faults from its best state; empty if nothing does.
    std::string shortcoming() {
        auto const leader = c.leader();
        if (leader == 0) return "there is no leader";
        auto const& last = entries_.at(newest(leader));
        auto const& e = last.value.current;
        if (last.value.target || !last.is_committed) return "a change never ends";
        if (e.autopilot_paused) return "the operator cannot resume the autopilot";
        auto const working = running();
        for (member_id const m : working) {
            auto const n = m.id.value;
            // (rule: removed-servers-stay-out)
            bool const was_removed =
                !e.find(m.id) && was_admitted(n) && c.oracle().configuration_at(n);
            if (was_removed) continue;
            if (!e.find(m)) return concat({"node ", n, " is not admitted"});
            if (!is_ready(n)) return concat({"node ", n, " is not ready"});
            if (!servers.zones[n].empty() && e.placement_of(m.id).zone != servers.zones[n])
                return concat({"the zone of node ", n, " is not stored"});
        }
        for (auto const& m : e.members)
            if (servers.remove_after != duration{} && is_spare(e, m.who) && !is_intact(m.who))
                return concat({"the silent spare ", m.who.id.value, " is not removed"});
        auto const better = better_seating{e, working, servers.listed}.find();
        return better.empty() ? "" : "better seats would be:" + better;
    }
    /// Compares what the leader's autopilot reports with the truth.
    std::string wrong_status() {
        if (c.leader() == 0) return "";
        auto const status = *c.status(c.leader()).autopilot;
        auto const& e = configuration_at(c.leader()).current;
        auto const rule = rule_of(e);
        bool const has_dead_voter =
            !std::ranges::all_of(rule.voters, [this](member_id m) { return is_intact(m); });
        if (has_dead_voter) ++counts["runs that end with a dead voter"];
        if (status.needs_operator != has_dead_voter) return "needs_operator is wrong";
        if (status.next) return "the autopilot still plans a change";
        auto const failures = survival_of(rule, running(), e).failures;
        return std::cmp_equal(status.failures_survived, failures) ? ""
                                                                  : "failures_survived is wrong";
    }
    void fail_at_rest(std::string const& what) {
        for (std::size_t n = 1; n <= c.size(); ++n) {
            auto const s = c.status(n);
            if (!c.alive(n) || !s.autopilot) continue;
            note(concat({"node ", n, ": ", sim::describe(s), "; ", s.autopilot->text}));
            for (auto const& each : s.autopilot->servers)
                note(concat({"  sees ", each.id.value, ": ", to_string(each.role), ", ",
                             to_string(each.health), " ", each.note}));
        }
        c.oracle().fail("O33: " + what);
    }

    std::map<quorate::log_id, entry> entries_;
    std::multimap<quorate::log_id, electorate> requests_;  ///< of the operator, by their base
    sim::process const* operator_at_ = nullptr;            ///< where its request is open
    std::set<member_id> admitted_;
    quorate::cluster_id founded_;  ///< the first cluster that has written a configuration
    std::array<std::array<view, sim::nodes_max + 1>, sim::nodes_max + 1> views_{};
    std::array<instant, sim::nodes_max + 1> stalled_until_{};  ///< of each disk
    bool is_loaded_ = true;
    instant next_write_{};
    std::string story_;
};

}  // namespace quorate_test::piloted

#endif
