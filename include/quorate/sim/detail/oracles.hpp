// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_ORACLES_HPP
#define QUORATE_SIM_DETAIL_ORACLES_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/log_store.hpp>
#include <quorate/message.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/sim/detail/decision_rule.hpp>
#include <quorate/sim/detail/fallback_law.hpp>
#include <quorate/sim/detail/shadow.hpp>
#include <quorate/sim/detail/time_law.hpp>
#include <quorate/sim/detail/violation.hpp>
#include <quorate/sim/detail/world.hpp>
#include <quorate/testing/detail/laws/commits.hpp>
#include <quorate/testing/detail/laws/configurations.hpp>
#include <quorate/testing/detail/laws/leaders.hpp>
#include <quorate/testing/detail/laws/logs.hpp>
#include <quorate/testing/detail/laws/promises.hpp>
#include <quorate/types.hpp>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::sim {

namespace laws = testing::laws;

/// The configurations that the logs of a run held, each under a number. The number 0 means none.
class known_configurations {
public:
    known_configuration const& operator[](std::size_t number) const { return all_[number - 1]; }
    auto begin() const { return all_.begin(); }
    auto end() const { return all_.end(); }

    /// Equal configurations share a number.
    std::size_t number_of(known_configuration c) {
        auto const at = std::ranges::find(all_, c) - all_.begin();
        if (static_cast<std::size_t>(at) == all_.size()) all_.push_back(std::move(c));
        return static_cast<std::size_t>(at) + 1;
    }
    /// The same for an encoded one; 0 if `read(payload)`, an optional, is empty. It is read once,
    /// since each inspection of a disk asks again, and to try all sets of members takes long.
    template <class Read>
    std::size_t number_of(bytes_view payload, Read read) {
        for (last_ = 0; last_ < numbers_.size(); ++last_)
            if (std::ranges::equal(numbers_[last_].first, payload)) return numbers_[last_].second;
        auto c = read(payload);
        if (!c) return 0;
        numbers_.emplace_back(std::vector(payload.begin(), payload.end()),
                              number_of(std::move(*c)));
        return numbers_.back().second;
    }
    /// The payload of the last such call. Equal rules may differ in zones and spares.
    bytes_view last_payload() const { return numbers_.at(last_).first; }

private:
    std::vector<known_configuration> all_;
    std::vector<std::pair<std::vector<std::byte>, std::size_t>> numbers_;  ///< by their bytes
    std::size_t last_ = 0;                                                 ///< in `numbers_`
};

/// O5 on all disks: nodes that lack a committed entry must not elect one of them by what their
/// disks hold, or it could overwrite that entry. The newest committed entry is enough: a log that
/// holds it holds all before it. A node that repairs its log has no vote. Gives a line if this does
/// not hold.
///
/// `shadows`: by node. `newest`: the number of the newest committed configuration; 0: there is
/// none.
inline std::string judge_disks(std::vector<shadow> const& shadows,
                               known_configurations const& known,
                               std::vector<stamp> const& committed, std::size_t newest) {
    if (committed.empty()) return {};
    auto const lacks = [&](member_id m) {
        auto const& s = shadows[m.id.value];
        auto const& log = s.durable().log;
        bool const has_it =
            committed.size() <= log.size() && log[committed.size() - 1] == committed.back();
        return s.store() == m.store && !s.durable().repairs() && !has_it;
    };
    auto const line = "O5: entry " + std::to_string(committed.size()) +
                      " is committed, but nodes without it on their disks can elect ";
    for (std::size_t n = 1; n < shadows.size(); ++n) {
        auto const& mine = shadows[n].durable();
        member_id const self{node_id{n}, shadows[n].store()};
        if (!self.store || mine.configurations.empty() || !lacks(self)) continue;
        // A candidate counts by the configuration in its own log, however old that is. A node may
        // vote for it if its own log is no newer.
        auto const votes = [&](member_id m) {
            auto const& s = shadows[m.id.value];
            return s.store() == m.store && !s.durable().repairs() &&
                   s.durable().last() <= mine.last();
        };
        if (known[mine.log[mine.configurations.back() - 1].configuration].now.elects(votes))
            return "node " + std::to_string(n) + ": " + line + "this node";
    }
    // By the newest configuration they must not, whatever their logs say.
    return newest != 0 && known[newest].now.elects(lacks) ? line + "a leader" : "";
}

/// Logs that lost entries, and got them back from the others.
struct repair_counts {
    std::uint64_t begun = 0;
    std::uint64_t ended = 0;
    std::uint64_t refused = 0;  ///< the damage hit what only that disk knew
};

/// What the members that are witnesses have gone through.
struct witness_counts {
    std::uint64_t blanks = 0;     ///< stored in place of commands
    std::uint64_t leaned_on = 0;  ///< of these, before the command was committed
    std::uint64_t heads = 0;      ///< snapshots that replaced a witness's log
    std::uint64_t repairs = 0;    ///< of a witness's log, ended
    std::uint64_t changes = 0;    ///< committed configurations with other witnesses than before
    std::uint64_t outages = 0;    ///< sets of nodes that were taken from a protected cluster

    using counter = std::pair<std::string_view, std::uint64_t witness_counts::*>;
    static constexpr std::array<counter, 6> counters() {
        return {{{"blanks stored", &witness_counts::blanks},
                 {"blanks stored before their commit", &witness_counts::leaned_on},
                 {"snapshot heads received", &witness_counts::heads},
                 {"logs repaired", &witness_counts::repairs},
                 {"changes of the set of witnesses", &witness_counts::changes},
                 {"outages of protected clusters", &witness_counts::outages}}};
    }
};

/// What disks have lost since they were wiped or damaged. A leader may still count what their nodes
/// had acknowledged.
class lost_logs {
public:
    /// A bit of the node's disk has flipped: its next starts may find less than it was promised.
    void damage(std::size_t node) { damaged_.insert(node); }
    /// The node has started on what was left.
    void start(std::size_t node) { damaged_.erase(node); }
    bool is_damaged(std::size_t node) const { return damaged_.contains(node); }

    void keep(member_id owner, std::vector<stamp> log) { logs_.push_back({owner, std::move(log)}); }
    /// Did this member's disk hold such an entry there?
    bool held(member_id owner, std::size_t index, stamp const& entry) const {
        return std::ranges::any_of(logs_, [&](auto const& l) {
            return l.first == owner && index <= l.second.size() && l.second[index - 1] == entry;
        });
    }

private:
    std::vector<std::pair<member_id, std::vector<stamp>>> logs_;
    std::set<std::size_t> damaged_;
};

/// Judges the nodes of a simulation by the laws of testing/detail/laws; O1, O2, ... are the
/// oracles of doc/contributing/simulation.md. This class says when each law is asked, and with
/// which facts. The witness is told what a node stages, what its store has made durable, what it
/// sends and what its machine applies. The first contradiction is kept, since later ones may only
/// follow from it.
///
/// Despite its name, this class is unrelated to the members that are witnesses (doc/witnesses.md).
class witness {
public:
    /// `elections_must_meet`: as the term policy says.
    explicit witness(std::size_t nodes, bool elections_must_meet = true)
        : elections_must_meet_{elections_must_meet},
          shadows_(nodes + 1),
          reconfigured_(nodes + 1) {}

    std::string const& violation() const { return violation_; }
    void fail(std::string text) {
        if (fleet_) fleet_->fail("group " + std::to_string(group_.value) + ": " + text);
        if (violation_.empty()) violation_ = explained(std::move(text));
    }
    /// It judges one group of a fleet, whose witness gets its violations too.
    void report_to(witness& fleet, group_id group) {
        fleet_ = &fleet;
        group_ = group;
    }
    /// Something that a node has done. Its shadow already shows it.
    struct event {
        enum class kind { staged, staged_snapshot, synced, opened, damaged, sent, committed };
        kind what = kind::staged;
        std::size_t node = 0;
        message const* sent = nullptr;  ///< valid during the call
        log_index upto{};               ///< what the node says is committed
    };
    /// For tests that trace a run: calls `listener(context, e)` for each later event.
    void listen(void (*listener)(void*, event const&), void* context) {
        listener_ = listener;
        listener_context_ = context;
    }
    /// It judges time stamps by the time of this world, which must outlive it (O26).
    void measure_time(world const& w, clock_errors errors) {
        world_ = &w;
        time_ = time_law{errors};
    }
    void fail_at(std::size_t node, std::string const& text) {
        fail("node " + std::to_string(node) + ": " + text);
    }
    shadow const& at(std::size_t node) const { return shadows_[node]; }
    /// Every command that was ever committed, in the order of the log. Time stamps are among them.
    std::vector<std::uint64_t> const& committed_commands() const { return commands_.in_order; }
    /// Where the command stands that has this position among them.
    entry_place place_of(std::size_t command) const { return {cluster_, commands_.at[command]}; }
    /// Whether the last committed command is a time stamp that was appended after that instant.
    bool has_time_stamp_after(instant when) const {
        return !commands_.at.empty() && time_in(commands_.in_order.back()) &&
               when < appended(commands_.at.back());
    }
    log_index committed() const { return {committed_.size()}; }
    /// The entries up to i, for a log that is reset: a snapshot holds committed ones only.
    std::vector<stamp> committed_up_to(log_index i) {
        if (imported_ && i == log_index{1}) return {*imported_};
        if (committed() < i)
            fail("O4: a snapshot replaces a log up to entry " + laws::text(i) + ", but only " +
                 laws::text(committed()) + " entries are committed");
        auto const& all = committed_.entries;
        return {all.begin(), all.begin() + std::ptrdiff_t(std::min(i, committed()).value)};
    }
    /// In how many terms a node was elected, by the durable votes. Messages do not tell: a leader
    /// without other members sends none.
    std::uint64_t elections() const {
        return static_cast<std::uint64_t>(std::ranges::count_if(votes_, [&](auto const& in) {
            return std::ranges::any_of(in.second, [&](cast_vote const& v) {
                return std::ranges::any_of(known_, [&](auto const& k) {
                    return k.now.elects(voted_for(in.second, v.to));
                });
            });
        }));
    }
    /// A node, and the store on its disk; no store if the node has not opened one yet.
    member_id identity(std::size_t node) const { return {node_id{node}, shadows_[node].store()}; }
    /// Whether the store of this node is that of a witness.
    bool is_witness_node(std::size_t node) const { return is_witness(shadows_[node].store()); }
    /// What the oracles keep of the entry at `index` in a node's store. For a witness's blank they
    /// keep the command that it replaces, so the laws of logs judge both roles alike.
    stamp kept_of(std::size_t node, log_index index, stamp const& stored) {
        if (!is_witness_node(node)) return stored;
        if (stored.command != 0)
            fail_at(node,
                    "O30: is a witness, but stores the command at index " + laws::text(index));
        auto const known = entries_.find({index.value - 1, stored.term});
        bool const replaces = stored.bytes == entry_header_size && known != entries_.end() &&
                              known->second.entry.command != 0;
        return replaces ? known->second.entry : stored;
    }
    /// The newest configuration in a node's log, committed or not; null if there is none.
    known_configuration const* configuration_at(std::size_t node) const {
        auto const& s = shadows_[node].staged();
        return s.configurations.empty() ? nullptr
                                        : &known_[s.log[s.configurations.back() - 1].configuration];
    }
    /// The newest configuration that a node has called committed; null if there is none.
    known_configuration const* committed_configuration() const {
        auto const number = committed_configuration_.second;
        return number == 0 ? nullptr : &known_[number];
    }
    /// How often the newest configuration in a node's log may have changed.
    std::uint64_t reconfigured(std::size_t node) const { return reconfigured_[node]; }
    /// Calls `f(decision_rule const&)` for each rule that decides now or may decide later: of the
    /// newest committed configuration, of later ones in any log, and of their targets.
    template <class F>
    void for_each_effective_rule(F f) const {
        auto const both = [&](known_configuration const& k) {
            f(k.now);
            if (k.goal) f(*k.goal);
        };
        if (committed_configuration_.second != 0) both(known_[committed_configuration_.second]);
        for (auto const& s : shadows_)
            for (auto const* state : {&s.staged(), &s.durable()})
                for (std::size_t at : state->configurations)
                    if (committed_configuration_.first < at)
                        both(known_[state->log[at - 1].configuration]);
    }

    /// The node's disk was replaced by an empty one.
    void on_wipe(std::size_t node) { on_other_disk(node, {}); }
    /// The node's disk was replaced by one that holds this.
    void on_other_disk(std::size_t node, shadow other) {
        auto const who = identity(node);
        if (who.store) lost.keep(who, shadows_[node].durable().log);
        shadows_[node] = std::move(other);
    }
    /// A recovery on a copy of the node's disk found this. Gives the state that a crash may leave
    /// now and that matches; if there is none, that is a violation.
    std::optional<shadow_state> on_inspect(std::size_t node, recovered_log const& found) {
        auto state = shadows_[node].explain(found);
        if (!state) fail_at(node, "recovery: " + shadows_[node].unexplained(found));
        return state;
    }
    /// The node's store is opened, and says that it has lost entries. This log is left.
    void on_loss(std::size_t node, recovered_log const& found, std::vector<stamp> log) {
        auto& s = shadows_[node];
        if (s.explain(found)) return;
        // While it repairs its log it may also begin anew behind a snapshot that the log lacks.
        bool const has_better = s.durable().repairs() && !s.durable().has(found.base);
        if (!lost.is_damaged(node) && !has_better)
            return fail_at(node, "recovery: lost entries although its disk is intact: " +
                                     s.unexplained(found));
        if (!s.durable().repairs()) ++repairs.begun;
        lost.keep(identity(node), s.durable().log);
        judge(node, "O6", s.lose(found, std::move(log)));
        notify({event::kind::damaged, node});
    }
    /// O5 on all disks, see judge_disks().
    void check_durable() {
        auto const why =
            judge_disks(shadows_, known_, committed_.entries, committed_configuration_.second);
        if (!why.empty()) fail(why);
    }

    /// The configurations in the logs: stamps name them by their numbers.
    known_configurations& configurations() { return known_; }

    /// A client proposes the command with this number.
    void on_propose(std::uint64_t command) { proposed_[command] = now(); }

    // A node's store is opened, is asked to write, and has written.
    void on_open(std::size_t node, recovered_log const& found) {
        judge(node, "recovery", shadows_[node].reopen(found));
        note_vote(node);  // a crash may have left a vote that no sync reported
        notify({event::kind::opened, node});
    }
    /// The node's log is about to begin after this entry 1. Only a founder, which has voted for
    /// itself without a log, may do that before a commit (rule: imports-precede-the-log).
    void on_first_snapshot(std::size_t node, stamp const& first) {
        auto const& s = shadows_[node].staged();
        if (!committed() && s.log.empty() && s.ballot == ballot{first.term, identity(node)})
            imported_ = first;
    }
    void on_stage(std::size_t node, shadow::operation op) {
        auto& s = shadows_[node];
        if (op.what == shadow::operation::kind::bind) on_bind(op.cluster);
        if (op.what == shadow::operation::kind::append && imported_ && s.staged().log.empty())
            fail_at(node, "O4: stores entry 1, and so would lack the imported data");
        if (op.what == shadow::operation::kind::truncate)
            judge(node, "O4",
                  laws::cut_spares_commits(committed_, s.staged().log, s.staged().ballot.term,
                                           op.at));
        if (auto const what = s.stage(op); !what.empty()) fail_at(node, what);
        for (std::size_t i = s.staged().log.size() - op.entries.size(); i < s.staged().log.size();
             ++i) {
            check_matching(node, s.staged().log, i);
            if (s.staged().log[i].configuration != 0) check_change(node, i);
        }
        bool const configures =
            std::ranges::any_of(op.entries, [](stamp const& e) { return e.configuration != 0; });
        if (configures || op.what == shadow::operation::kind::truncate) ++reconfigured_[node];
        if (is_witness_node(node)) count_for_witness(op, s.staged().log.size());
        bool const is_snapshot = op.what == shadow::operation::kind::reset;
        notify({is_snapshot ? event::kind::staged_snapshot : event::kind::staged, node});
        s.push(std::move(op));
    }
    void on_begin_sync(std::size_t node) { shadows_[node].begin_sync(); }
    void on_submit_next_sync(std::size_t node) { shadows_[node].submit_next_sync(); }
    void on_synced(std::size_t node) {
        auto const& disk = shadows_[node].durable();
        auto const before = disk.ballot;
        bool const repaired = disk.repairs();
        shadows_[node].synced();
        notify({event::kind::synced, node});
        if (disk.ballot != before) note_vote(node);
        if (!repaired || disk.repairs()) return;
        ++repairs.ended;
        if (is_witness_node(node)) ++witness_members.repairs;
    }

    /// A message leaves the node; the network has done nothing to it yet.
    void on_send(std::size_t node, message const& m) {
        auto const& s = shadows_[node];
        judge(node, "O7",
              laws::promise_is_durable(
                  laws::disk_facts<stamp>{s.durable().ballot, s.durable().log, s.staged().log}, m));
        std::visit([&](auto const& body) { on(node, m, body); }, m.body);
        notify({event::kind::sent, node, &m});
    }

    /// The node's machine was given its next command. The `count`-th command of this run must be
    /// the `count`-th of the node's log, and the same as on every other node (O4).
    void on_apply(std::size_t node, std::uint64_t count, std::uint64_t command) {
        if (is_witness_node(node))
            return fail_at(node, "O31: is a witness, but calls its state machine");
        auto& s = shadows_[node];
        auto const index = s.apply(count);
        if (!index)
            return fail_at(node,
                           "O4: applied " + laws::text(count) + " commands, more than its log has");
        auto const& entry = s.staged().log[index.value - 1];
        if (entry.command != command || s.applied_commands() != count)
            return fail_at(node, "O4: applied command #" + laws::text(command) + " after " +
                                     laws::text(count - 1) + " others, but its log has command #" +
                                     laws::text(entry.command) + " at index " + laws::text(index));
        commit(node, index, s.staged().ballot.term);
    }

    /// O9: a node decides by the newest configuration in its log, and by nothing else (Z36, Z40).
    /// `asked`: what reconfigured() was when the node was asked. If that has changed since, the
    /// answer is about an earlier log, and is not judged.
    void check_configuration(std::size_t node, std::uint64_t asked, log_index at,
                             std::optional<known_configuration> const& deciding) {
        if (asked != reconfigured_[node]) return;
        auto const& in_log = shadows_[node].staged().configurations;
        auto const newest = in_log.empty() ? std::size_t{0} : in_log.back();
        judge(node, "O9",
              laws::newest_decides(at, deciding ? &*deciding : nullptr, log_index{newest},
                                   configuration_at(node)));
    }

    /// O9: a node says that a change is done. Then the entry at `at` must be a configuration that
    /// decides as was asked, and that is no step on the way to another one.
    void check_changed(std::size_t node, log_index at, decision_rule const& asked) {
        auto const& s = shadows_[node].staged();
        auto const is_it =
            at && at.value <= s.log.size() && s.log[at.value - 1].configuration != 0 &&
            known_[s.log[at.value - 1].configuration] == known_configuration{asked, std::nullopt};
        if (!is_it)
            fail_at(node, "O9: reports a membership change as complete at index " + laws::text(at) +
                              ", but that entry is not the requested configuration");
    }

    /// O10: no command is committed of which a client was told that it is rejected.
    template <class Rejected>
    void check_commands(Rejected&& is_rejected) {
        for (auto c : commands_.in_order)
            if (is_rejected(c))
                fail("O10: command " + std::to_string(c) + " was rejected, but is committed");
    }

    snapshot_counts snapshots;  ///< which the nodes have told of
    repair_counts repairs;
    lost_logs lost;
    witness_counts witness_members;
    fallback_law fallbacks;
    std::uint64_t fallback_commits = 0;  ///< commits that only an election quorum had stored
    /// False if the nodes run another machine than a `ledger`, so their commands have no numbers.
    bool has_ledger = true;

private:
    void notify(event const& e) const {
        if (listener_) listener_(listener_context_, e);
    }
    instant now() const { return world_ ? world_->now() : instant{}; }
    instant appended(log_id at) const {
        return entries_.at({at.index.value - 1, at.term}).appended;
    }
    void judge(std::size_t node, char const* oracle, std::string const& why) {
        if (!why.empty()) fail_at(node, oracle + (": " + why));
    }
    /// A question to a member: does its disk hold what this log holds at `index`, or did it before
    /// it was replaced or damaged?
    auto holds(std::vector<stamp> const& log, std::size_t index) const {
        return [this, &log, index](member_id m) {
            auto const& s = shadows_[m.id.value];
            auto const& disk = s.durable().log;
            bool const has = s.store() == m.store && index <= disk.size();
            return (has && disk[index - 1] == log[index - 1]) ||
                   lost.held(m, index, log[index - 1]);
        };
    }

    /// Whether a fallback lets an election quorum of `rule` commit this entry, and one stores it.
    bool is_stored_for_fallback(decision_rule const& rule, std::vector<stamp> const& log,
                                std::size_t index) const {
        auto const is_stored = [&](std::size_t i) { return rule.elects(holds(log, i)); };
        return elections_must_meet_ && fallbacks.allows(log, index, is_stored);
    }

    /// `last`: where the log of the witness ends after this operation.
    void count_for_witness(shadow::operation const& op, std::size_t last) {
        if (op.what == shadow::operation::kind::reset) ++witness_members.heads;
        if (op.what != shadow::operation::kind::append) return;
        auto index = last - op.entries.size();
        for (stamp const& e : op.entries) {
            ++index;
            if (e.command == 0) continue;
            ++witness_members.blanks;
            if (committed_.size() < index) ++witness_members.leaned_on;
        }
    }
    void commit_configuration(std::size_t index, std::size_t number) {
        auto const witnesses_of = [this](std::size_t n) {
            auto all = known_[n].now.members;
            std::erase_if(all, is_server);
            return all;
        };
        auto const before = committed_configuration_.second;
        if (before != 0 && witnesses_of(before) != witnesses_of(number)) ++witness_members.changes;
        committed_configuration_ = {index, number};
    }

    /// If a crash took the first configuration before any other node had it, the next attempt may
    /// write a different one. Only in a fleet can that attempt be for another cluster.
    void on_bind(cluster_id cluster) {
        auto const is_empty = [](shadow const& s) { return s.staged().log.empty(); };
        if ((fleet_ || cluster == cluster_) && !committed() &&
            std::ranges::all_of(shadows_, is_empty))
            entries_.clear();
        cluster_ = cluster;
    }
    void check_matching(std::size_t node, std::vector<stamp> const& log, std::size_t i) {
        log_index const at{i + 1};
        auto const now = laws::placed(log, at);
        auto const [known, fresh] =
            entries_.emplace(std::pair{i, log[i].term}, known_entry{now.entry, now.before});
        if (fresh) known->second.appended = this->now();
        if (fresh && now.before != log[i].term) fallbacks.on_elected(node, {log[i].term, at});
        if (fresh && log[i].configuration != 0 && fallbacks.has_order(node))
            fallbacks.on_configuration(node, at, known_.last_payload());
        auto const& first = known->second;
        if (!fresh) judge(node, "O2", laws::one_entry(at, {first.entry, first.before}, now));
    }

    /// O1 at each message of a leader; at the first one of a term, its election (O9) and O3, too.
    void leads(std::size_t node, message const& m) {
        laws::reign const now{m.from, shadows_[node].start()};
        auto const [known, fresh] = leaders_.emplace(m.term, now);
        if (!fresh) return judge(node, "O1", laws::one_leader(m.term, known->second, now));
        check_election(node, m);
        judge(node, "O3",
              laws::leader_is_complete(committed_, m.term, shadows_[node].staged().log));
    }

    void note_vote(std::size_t node) {
        auto const& b = shadows_[node].durable().ballot;
        if (is_witness(b.voted_for.store))
            fail_at(b.voted_for.id.value, "O31: is a witness, but campaigns");
        if (b.voted_for) votes_[b.term].push_back({identity(node), b.voted_for});
    }
    /// O9: a leader was elected by an election quorum of the newest configuration in its log, and
    /// the votes of that quorum are durable.
    void check_election(std::size_t node, message const& m) {
        auto const* newest = configuration_at(node);
        if (!newest) return fail_at(node, "O9: leads without a configuration");
        judge(node, "O9",
              laws::leader_is_elected(
                  m.term, [&](auto voted) { return newest->now.elects(voted); },
                  voted_for(votes_[m.term], m.from)));
    }
    /// O9: a leader appends a configuration only when the one before it, and an entry of its own
    /// term, are on the disks of commit quorums, and when the quorums of both meet.
    void check_change(std::size_t node, std::size_t at) {
        auto const& s = shadows_[node].staged();
        auto const known = leaders_.find(s.ballot.term);  // none yet if it has no peers
        bool const leads = s.ballot == ballot{s.log[at].term, identity(node)} &&
                           (known == leaders_.end() || known->second.who == identity(node));
        auto const next = std::ranges::lower_bound(s.configurations, at + 1);
        if (!leads || next == s.configurations.begin()) return;
        auto const before = *std::prev(next);
        auto const& last = known_[s.log[before - 1].configuration].now;
        auto const is_committed = [&](std::size_t i) {
            return last.commits(holds(s.log, i)) || is_stored_for_fallback(last, s.log, i);
        };
        auto const own = static_cast<std::size_t>(
            std::ranges::find(s.log, s.ballot.term, &stamp::term) - s.log.begin() + 1);
        judge(node, "O9",
              laws::change_is_due(
                  {own <= at && is_committed(own), is_committed(before),
                   meet(last, known_[s.log[at].configuration].now, elections_must_meet_)}));
    }
    /// A node says in term `in` that all entries up to `upto` are committed: O4, and O5 if no node
    /// has said so before.
    void commit(std::size_t node, log_index upto, term in) {
        notify({event::kind::committed, node, nullptr, upto});
        // An import needs only one disk. The laws of commits cover it from entry 2 on.
        if (imported_ && upto == log_index{1} && !shadows_[node].durable().log.empty()) return;
        auto const& log = shadows_[node].staged().log;
        // The comparison begins at the newest entry that both know: by O2 those before it agree.
        if (auto const why = laws::same_commits(
                committed_, log, std::max(log_index{1}, std::min(upto, committed())), upto);
            !why.empty())
            return judge(node, "O4", why);
        // The node that says so in the lowest term may be heard last, since another one may apply
        // the entry in a later term. The lowest term counts: O3 asks the leaders of all later ones.
        for (auto i = std::min<std::size_t>(upto.value, committed_.size());
             i != 0 && in < committed_.in[i - 1]; --i)
            committed_.in[i - 1] = in;
        if (upto.value <= committed_.size()) return;
        for (auto i = committed_.size(); i < upto.value; ++i) {
            committed_.push(log[i], in);
            if (log[i].configuration != 0) commit_configuration(i + 1, log[i].configuration);
            if (log[i].command == 0) continue;
            commit_command(node, {log[i].term, {i + 1}}, log[i].command);
        }
        check_commit_quorum(node, upto);
    }
    void commit_command(std::size_t node, log_id at, std::uint64_t command) {
        commands_.in_order.push_back(command);
        commands_.at.push_back(at);
        if (auto const time = time_in(command)) {
            if (auto why = time_.on_stamp(at, *time, appended(at)); !why.empty())
                fail(std::move(why));
            return;
        }
        if (!commands_.known.insert(command).second)
            fail_at(node, "O10: command " + std::to_string(command) + " is committed twice");
        time_.on_command(at.index, proposed_[command]);
    }
    /// O5: the newest committed entry is on the disks of a commit quorum; by O2 so are all before
    /// it. The quorum is one of the newest configuration in the log, or of one before it, which
    /// decided until the next one was appended. O28: a data voter of that quorum has the entry.
    void check_commit_quorum(std::size_t node, log_index i) {
        auto const& s = shadows_[node].staged();
        if (s.configurations.empty()) return fail_at(node, "O9: commits without a configuration");
        std::string why;
        for (auto at = s.configurations.rbegin(); at != s.configurations.rend(); ++at) {
            auto const& rule = known_[s.log[*at - 1].configuration].now;
            auto const has_it = holds(committed_.entries, i.value);
            why = laws::commit_is_durable(
                i, [&](auto held) { return rule.commits(held); }, has_it);
            bool const falls_back = !why.empty() && is_stored_for_fallback(rule, s.log, i.value);
            if (falls_back) ++fallback_commits;
            if (why.empty() || falls_back) {
                if (std::ranges::none_of(rule.voters,
                                         [&](member_id m) { return is_server(m) && has_it(m); }))
                    fail_at(node, "O28: commits entry " + laws::text(i) +
                                      ", which is on no data voter's disk");
                return;
            }
            if (*at <= i.value) break;  // an earlier one does not decide about it
        }
        judge(node, "O5", why);
    }
    /// O8. A leader still holds what it asked about, unless it was restarted or deposed since.
    void on(std::size_t node, message const& m, messages::append_reply const& r) {
        auto const& leader = shadows_[m.to.id.value];
        bool const comparable = leader.start() == m.start && leader.staged().ballot.term == m.term;
        if (r.accepted && comparable)
            judge(node, "O8",
                  laws::copy_is_true(leader.staged().log, shadows_[node].durable().log, r.matched));
    }
    template <class Leads>
        requires requires(Leads const& of_leader) { of_leader.commit; }
    void on(std::size_t node, message const& m, Leads const& of_leader) {
        leads(node, m);
        commit(node, of_leader.commit, m.term);
    }
    void on(std::size_t node, message const&, messages::chunk_reply const& r) {
        shadows_[node].note_sent(r.snapshot);
    }
    template <class Other>
    void on(std::size_t, message const&, Other const&) {}

    struct known_entry {
        stamp entry;
        term before;
        instant appended{};  ///< by its leader
    };

    bool elections_must_meet_;
    std::vector<shadow> shadows_;              ///< by node; 0 is no node
    std::vector<std::uint64_t> reconfigured_;  ///< by node, too
    known_configurations known_;
    std::map<std::pair<std::size_t, term>, known_entry> entries_;  ///< by index - 1 and term
    std::map<term, laws::reign> leaders_;           ///< the first one seen in each term
    std::map<term, std::vector<cast_vote>> votes_;  ///< the durable ones
    /// Each entry with the lowest term in which a node said so; these terms do not fall.
    laws::committed_log<stamp> committed_;
    /// The index and the number of the newest committed configuration; 0: there is none.
    std::pair<std::size_t, std::size_t> committed_configuration_;
    struct {
        std::vector<std::uint64_t> in_order;
        std::vector<log_id> at;
        std::set<std::uint64_t> known;           ///< the same commands, without time stamps
    } commands_;                                 ///< the committed ones
    std::map<std::uint64_t, instant> proposed_;  ///< by the number of the command
    world const* world_ = nullptr;
    time_law time_;
    cluster_id cluster_;
    std::optional<stamp> imported_;  ///< entry 1, if only a snapshot has it
    std::string violation_;
    witness* fleet_ = nullptr;
    group_id group_;
    void (*listener_)(void*, event const&) = nullptr;
    void* listener_context_ = nullptr;
};

}  // namespace quorate::inline v1::sim

#endif
