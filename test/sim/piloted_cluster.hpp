// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_PILOTED_CLUSTER_HPP
#define QUORATE_TEST_SIM_PILOTED_CLUSTER_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <quorate/membership/detail/configuration_text.hpp>
#include <set>
#include <string>
#include <utility>
#include "autopilot_laws.hpp"
#include "piloted_servers.hpp"

namespace quorate_test::piloted {

/// A simulated cluster in which every server has an autopilot and the same list. It checks O32,
/// O34 and O35 as it runs, and O33 in `recover` and `settle`.
class piloted_cluster : public piloted_servers {
public:
    /// Is called between two events: before each write, and right after each acknowledgement.
    std::function<void()> on_moment = [] {};

    piloted_cluster(std::uint64_t seed, layout const& l) : piloted_servers{seed, l} {
        c.oracle().listen(
            [](void* self, sim::witness::event const& e) {
                static_cast<piloted_cluster*>(self)->on_event(e);
            },
            this);
    }
    ~piloted_cluster() { c.oracle().listen(nullptr, nullptr); }
    piloted_cluster(piloted_cluster const&) = delete;
    piloted_cluster& operator=(piloted_cluster const&) = delete;

    /// Runs under a light load until `done()`, which is asked after each event.
    template <class Done>
    bool run_until(duration limit, Done done) {
        for (auto const end = now() + limit; !c.failed() && now() < end;) {
            observe();
            auto const next = std::min(end, now() + milliseconds{20});
            auto const is_done = [&, most = c.world().events() + 50'000] {
                if (c.world().events() == most) fail("O12: a node is in a busy loop");
                if (acknowledged_ != c.clients().known()) on_acknowledgement();
                return done();
            };
            if (c.run_while(next - now(), is_done)) return true;
            c.run_until(next);
        }
        return false;
    }
    void run_for(duration d) {
        run_until(d, [] { return false; });
    }

    bool has_cluster() { return quorate::log_index{2} <= c.oracle().committed(); }
    /// How many configuration entries leaders have appended.
    std::size_t entries() const { return entries_.size(); }
    /// The newest configuration in the log of node n, which must have one.
    configuration const& configuration_at(std::size_t n) { return entries_.at(newest(n)).value; }
    /// Whether a committed configuration has had the present store of node n as a member.
    bool was_admitted(std::size_t n) { return admitted_.contains(c.oracle().identity(n)); }

    /// When a leader last appended a configuration.
    instant reconfigured_at() const { return reconfigured_at_; }
    /// The data servers, gone or not, whose disks have every acknowledged write.
    slot_set holders() {
        slot_set found;
        for (auto const n : nodes_in(own() - servers.witnesses))
            if (c.oracle().at(n).durable().has(last_acknowledged())) found.insert(n - 1);
        return found;
    }
    stores running() {
        stores all;
        for (auto const n : nodes_in(own()))
            if (c.alive(n)) all.push_back(c.oracle().identity(n));
        return all;
    }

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
        auto const leader = this->leader();
        if (leader == 0 || is_operator_busy() || configuration_at(leader).target) return;
        auto e = configuration_at(leader).current;
        if (!edit(e)) return;
        quorate::wanted_membership<quorum> w{{}, e.quorum, newest(leader)};
        w.autopilot_paused = e.autopilot_paused;
        for (auto const& m : e.members)
            w.members.push_back({m.who.id, m.address, m.who.store, m.priority,
                                 !sim::is_server(m.who), std::nullopt, is_spare(e, m.who)});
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
    /// state (O33).
    void recover() {
        note("the faults end");
        for (auto const n : nodes_in(own())) free_disk(n);
        calm();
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
    }
    /// The cluster must recover, and then keep its state. Afterwards no node is alive.
    void settle() {
        recover();
        if (c.failed()) return;
        auto before = entries();
        auto const recovered = configuration_at(leader()).current;
        run_for(2 * dead_after);
        // A lent vote also returns if that gains nothing, as after a server has changed its zone.
        // Another seat may move with it, to keep the zones as they are.
        if (!c.failed() && leader() != 0 &&
            returned_votes(recovered, configuration_at(leader()).current) != 0)
            before = entries();
        is_loaded_ = false;
        run_for(dead_after);
        if (c.failed()) return;
        if (entries() != before) return fail_at_rest("the membership changes in the best state");
        if (auto const wrong = shortcoming() + wrong_status(); !wrong.empty())
            return fail_at_rest(wrong);
        if (c.outcome(c.write(leader()), seconds{2}) != sim::ending::applied)
            return fail_at_rest("a write fails");
        c.run_for(10 * election_timeout);
        counts["writes"] += c.oracle().committed_commands().size();
        if (!weakening_.empty()) return c.oracle().fail(weakening_);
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
        electorate chosen = before;  ///< the last membership or zones that the operator chose
        zone_spread promised{};      ///< what no automatic change may have given up
        id_range stand_ins{};        ///< the servers that may have the seat of a witness
    };

    static bool is_spare(electorate const& e, member_id m) {
        return e.placement_of(m.id).spare && !e.is_voter(m);
    }
    static std::string text_of(electorate const& e) {
        auto text = quorate::membership::rule_text(e.quorum) + " of";
        for (auto const& m : e.members)
            text += concat({" ", m.who.id.value, e.placement_of(m.who.id).zone, "#", m.number.value,
                            sim::is_server(m.who) ? "" : "/witness",
                            is_spare(e, m.who) ? "/spare" : "", std::string(m.priority, '+')});
        return text + (e.autopilot_paused ? ", paused" : "");
    }
    bool is_operator_busy() const { return operator_at_ && !operator_at_->dead; }
    /// The place of the newest configuration in a node's log, or of one before it.
    quorate::log_id newest(std::size_t n, std::size_t skipped = 0) {
        auto const& s = c.oracle().at(n).staged();
        auto const index = s.configurations.at(s.configurations.size() - 1 - skipped);
        return {s.log[index - 1].term, {index}};
    }

    /// Checks O34, O35 and that no node stops by itself, and writes now and then.
    void observe() {
        update_views();
        for (auto const n : nodes_in(neighbors))
            if (c.alive(n) && !c.gave_up(n) && c.status(n).cluster == founded_)
                c.oracle().fail_at(n, "O34: joins the cluster of another list");
        for (auto const n : nodes_in(own()))
            if (c.alive(n) && !c.gave_up(n) && !c.is_foreign(n) && !was_admitted(n) && is_ready(n))
                c.oracle().fail_at(n,
                                   "O35: is ready, but no committed configuration has its store");
        if (now() < next_write_) return;
        next_write_ = now() + milliseconds{100};
        on_moment();
        if (auto const n = leader(); n != 0 && is_loaded_) c.write(n, 100);
    }
    quorate::log_id last_acknowledged() {
        auto const count = c.clients().known();
        return count == 0 ? quorate::log_id{} : c.oracle().place_of(count - 1).at;
    }
    void on_acknowledgement() {
        acknowledged_ = c.clients().known();
        update_views();
        if (auto const n = leader(); n != 0) check_copies(n, last_acknowledged());
        on_moment();
    }
    /// Looks at the disks of all members. One that was lost a moment ago still counts.
    void check_copies(std::size_t leader, quorate::log_id write) {
        auto const& e = entries_.at(newest(leader));
        auto const& log = c.oracle().at(leader).staged();
        if (e.value.target || write.index < newest(leader).index || !log.has(write)) return;
        std::set<std::string> zones;
        bool is_promised = 1 < e.promised.without_witnesses;
        for (auto const& m : e.value.current.members) {
            if (!c.oracle().at(m.who.id.value).durable().has(write) &&
                !c.oracle().lost.held(m.who, write.index.value, log.log[write.index.value - 1]))
                continue;
            if (sim::is_server(m.who)) zones.insert(site_of(e.value.current, m.who));
            else is_promised = 1 < e.promised.with_witnesses;
        }
        if (!is_promised) return;
        ++counts["writes that must be in two zones"];
        if (zones.size() == 1)
            fail(concat({"O32: after an automatic change, the acknowledged entry ",
                         write.index.value, " is only in zone ", *zones.begin()}));
    }
    /// Sets what the entry `e`, which follows `last`, still owes to the operator.
    void inherit(entry& e, entry const& last) {
        if (e.value.target) {
            e.chosen = last.chosen;
            e.promised = last.promised;
            e.stand_ins = last.stand_ins;
            return;
        }
        auto const& next = e.value.current;
        auto const& old = e.before;
        auto const out = voters_only_in(old, next);
        bool const moves_witness_seat = std::ranges::any_of(out, [&](node_id id) {
            return servers.witnesses.contains(id.value - 1) || contains(last.stand_ins, id);
        });
        if (e.is_automatic && moves_witness_seat) e.stand_ins = voters_only_in(next, old);
        for (node_id const id : last.stand_ins)
            if (!contains(out, id)) e.stand_ins.push_back(id);
        bool const keeps_zones = std::ranges::all_of(next.members, [&](auto const& m) {
            return !old.find(m.who.id) || site_of(old, m.who) == site_of(next, m.who);
        });
        bool const is_pause = old.autopilot_paused != next.autopilot_paused;
        if (!keeps_zones || !(e.is_automatic || is_pause)) return;
        e.chosen = last.chosen;
        auto owed = last.promised;
        // What a server added in the seat of a witness was never chosen.
        if (!last.stand_ins.empty()) owed.with_witnesses = 1;
        if (e.promised.covers(owed)) return;
        auto const has_failed = [&](node_id id) {
            return !contains(e.at_start.working, old.find(id)->who);
        };
        if (is_majority(rule_of(old)) && std::ranges::any_of(out, has_failed)) {
            ++counts["dead voters replaced within one zone"];
            return;
        }
        e.promised = owed;
        // The run goes on, so that the disks may show the harm.
        if (weakening_.empty()) weakening_ = "O32: one zone can commit in " + text_of(next);
    }
    health health_at(std::size_t leader, electorate const& before, electorate const& after) {
        update_views();
        std::set<member_id> voters;
        for (auto const* e : {&before, &after})
            for (auto const& m : e->members)
                if (e->is_voter(m.who)) voters.insert(m.who);
        health h;
        for (member_id const m : voters) {
            auto const& v = seen_from(leader, m.id.value);
            bool const works = v.works && v.store == m;
            // A readmitted store is like a server that returns. In an exposed cluster it may get
            // the only copy of a write, which is no reason to keep it out.
            bool const returns = before.find(m.id) && !before.find(m);
            if (works && !may_seem_full(m.id.value)) h.present.push_back(m);
            if (returns || has_just_changed(leader, m.id.value)) h.changed.push_back(m);
            else if (works) h.working.push_back(m);
        }
        return h;
    }

    void on_event(sim::witness::event const& e) {
        using kind = sim::witness::event::kind;
        if (c.failed() || (e.what != kind::staged && e.what != kind::committed)) return;
        auto const& s = c.oracle().at(e.node).staged();
        if (founded_ && s.cluster && s.cluster != founded_)
            return c.oracle().fail_at(e.node, "O34: makes or joins a second cluster");
        if (s.configurations.empty()) return forget_lost_bootstrap();
        founded_ = s.cluster;
        if (e.what == kind::committed) return on_commit(e.node, e.upto);
        if (!entries_.contains(newest(e.node))) on_new_entry(e.node);
    }
    void forget_lost_bootstrap() {
        for (std::size_t n = 1; n <= servers.nodes; ++n)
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
            auto wrong = broken_rule(e.before, after, servers.listed,
                                     entries_.at(newest(leader, 1)).stand_ins);
            if (wrong.empty() &&
                !is_no_worse(e.before, value, e.at_start, returns_votes(e.before, after)))
                wrong = "lowers the failures that the cluster survives";
            if (!wrong.empty()) c.oracle().fail_at(leader, "O32: its autopilot " + wrong);
        }
        e.chosen = value.current;
        e.promised = spread_of(rule_of(value.current), value.current);
        if (1 < c.oracle().at(leader).staged().configurations.size())
            inherit(e, entries_.at(newest(leader, 1)));
        reconfigured_at_ = now();
        entries_.emplace(newest(leader), std::move(e));
    }
    /// How many new voters are of zones in which a failed voter was replaced.
    std::ptrdiff_t returned_votes(electorate const& before, electorate const& after) const {
        return std::ranges::count_if(voters_only_in(after, before), [&](node_id id) {
            return lenders_.contains(after.placement_of(id).zone);
        });
    }
    /// Whether all of them are.
    bool returns_votes(electorate const& before, electorate const& after) const {
        auto const in = voters_only_in(after, before);
        return !in.empty() && returned_votes(before, after) == std::ssize(in);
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
            if (contains(out, m.who.id) && !contains(h.working, m.who))
                lenders_.insert(before.placement_of(m.who.id).zone);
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

    /// What separates a cluster without faults from its best state; empty if nothing does.
    std::string shortcoming() {
        auto const leader = this->leader();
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
        auto const is_in_lost_site = [&](node_id id) {
            for (auto const& other : e.members)
                if (!e.is_voter(other.who) && !is_spare(e, other.who) && !is_intact(other.who) &&
                    e.placement_of(other.who.id).zone == e.placement_of(id).zone)
                    return true;
            return false;
        };
        for (auto const& m : e.members)
            if (servers.remove_after != duration{} && is_spare(e, m.who) && !is_intact(m.who) &&
                !is_in_lost_site(m.who.id))
                return concat({"the silent spare ", m.who.id.value, " is not removed"});
        for (auto const n : nodes_in(neighbors))
            if (!is_ready(n) && !is_removed_neighbor(n))
                return concat({"node ", n, " of the second cluster is not ready"});
        if (!is_as_strong(e, last.chosen, working))
            return "the cluster survives less than " + text_of(last.chosen);
        auto const better = better_seating{e, working, servers.listed}.find();
        return better.empty() ? "" : "better seats would be:" + better;
    }
    /// Compares what the leader's autopilot reports with the truth.
    std::string wrong_status() {
        if (leader() == 0) return "";
        auto const status = *c.status(leader()).autopilot;
        auto const& e = configuration_at(leader()).current;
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
    void fail_at_rest(std::string const& what) { fail("O33: " + what); }

    std::map<quorate::log_id, entry> entries_;
    std::multimap<quorate::log_id, electorate> requests_;  ///< of the operator, by their base
    sim::process const* operator_at_ = nullptr;            ///< where its request is open
    std::set<member_id> admitted_;
    std::set<std::string> lenders_;  ///< see `returns_votes`
    quorate::cluster_id founded_;    ///< the first cluster that has written a configuration
    std::uint64_t acknowledged_ = 0;
    std::string weakening_;  ///< an automatic change that lets one zone commit
    bool is_loaded_ = true;
    instant next_write_{};
    instant reconfigured_at_{};
};

}  // namespace quorate_test::piloted

#endif
