// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_MODEL_WORLD_HPP
#define QUORATE_TEST_MODEL_WORLD_HPP

#include <algorithm>
#include <map>
#include <memory>
#include <protocol/model/driver.hpp>
#include <set>
#include <string>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

namespace model {

/// What a node's clock shows. It runs with the world, or this much faster or slower.
struct node_clock {
    quorate::instant since{};  ///< in the world, when it was set
    quorate::instant showed{};
    std::int64_t per_mille = 1000;

    quorate::instant at(quorate::instant now) const {
        return showed + (now - since) * per_mille / 1000;
    }
    /// When it shows that; never, if it stands still.
    quorate::instant when(quorate::instant shown) const {
        if (shown <= showed) return since;
        if (per_mille == 0) return quorate::instant::max();
        if (per_mille == 1000) return since + (shown - showed);
        return since + ((shown - showed) * 1000 + quorate::duration{per_mille - 1}) / per_mille;
    }
};

/// Some cores, the messages between them, their disks, and a clock that stands still unless a
/// script moves it. Nothing happens by itself: a message stays on its link until it is delivered, a
/// write stays staged until it is synced. The world reports what happens as lines and checks the
/// laws after every input.
template <class Terms>
class core_world {
public:
    using node = scripted_node<Terms>;
    using link_type = std::pair<quorate::node_id, quorate::node_id>;

    struct asked_read {
        std::size_t committed = 0;  // in the whole world, when it was asked
        std::optional<quorate::core::read_released> answer;
    };

    quorate::core_options options;
    quorate::instant now{};
    std::map<quorate::node_id, node_clock> clocks;  // of those that have one of their own
    std::map<quorate::node_id, node> nodes;
    std::vector<packet> transit;        // in the order of sending
    std::set<link_type> held;           // delivered only when named
    std::set<link_type> cut;            // whatever is sent there is lost
    std::set<quorate::node_id> frozen;  // their disks sync only when named
    std::map<std::pair<quorate::node_id, std::uint64_t>, asked_read> reads;
    /// Until when, by its own clock, each node has said that no other one leads.
    std::map<quorate::node_id, std::pair<quorate::term, quorate::instant>> told_alone;
    std::vector<std::string> lines;  // the trace of the current block
    bool print_sends = true;
    bool silent = false;          // no trace
    bool payload_by_run = false;  // number entries as a search does
    // Of a search: what it may ask a leader to change to; and is each write on the disk at once?
    std::vector<model::electorate> targets;
    bool disks_at_once = false;
    judge<Terms> law;

    /// `witnesses`: the ids of the nodes that are witnesses, spare ones included.
    explicit core_world(quorate::core_options o, any_system q, std::uint64_t count,
                        std::vector<std::uint64_t> witnesses = {})
        : options{o}, witnesses_{std::move(witnesses)} {
        for (std::uint64_t id = 1; id <= count; ++id) nodes[{id}].self = first_store({id});
        quorum_ = std::move(q);
        refresh_members();
    }

    node& at(quorate::node_id id) {
        auto const found = nodes.find(id);
        if (found == nodes.end()) throw error{"there is no node " + text(id)};
        return found->second;
    }
    node& running(quorate::node_id id) {
        if (!at(id).core) throw error{"node " + text(id) + " is down"};
        return at(id);
    }

    typename judge<Terms>::nodes all() const {
        typename judge<Terms>::nodes out;
        for (auto const& [id, n] : nodes) out.push_back(&n);
        return out;
    }

    node_clock clock_of(node const& n) const {
        auto const own = clocks.find(n.self.id);
        return own == clocks.end() ? node_clock{} : own->second;
    }
    /// By the clock of this node.
    quorate::instant time_of(node const& n) const { return clock_of(n).at(now); }
    /// When a core's deadline is due, in the world.
    quorate::instant due(node const& n) const { return clock_of(n).when(n.core->deadline()); }
    /// From now on its clock runs this fast, and first goes forward by so much.
    void set_clock(node const& n, std::int64_t per_mille, quorate::duration leap = {}) {
        clocks[n.self.id] = {now, time_of(n) + leap, per_mille};
    }

    /// The configuration of entry 1 of every log that a script sets up.
    shared_configuration const& configuration() const { return configuration_; }

    /// The same start for all: entry 1 is the configuration, of term 1, durable everywhere and
    /// committed.
    void bootstrapped_before() {
        law.committed = laws::committed_before<model_entry>({{{1}, 0, configuration_}});
        for (auto& [id, n] : nodes) n.durable = {{{1}, {}}, law.committed.entries};
        for (auto& [id, n] : nodes) start(n);
    }
    /// The first node bootstraps the cluster; the others know nothing yet.
    void bootstrap_by_first() {
        payload_by_run = true;
        for (auto& [id, n] : nodes) start(n);
        bootstrap(nodes.begin()->second);
    }
    /// Nodes that no configuration names yet, behind the last one.
    void add_spares(std::uint64_t count) {
        for (; count > 0; --count) {
            quorate::node_id const id{nodes.rbegin()->first.value + 1};
            nodes[id].self = first_store(id);
            start(nodes[id]);
        }
    }
    void start(node& n) { act(n).start(options, time_of(n)); }
    /// The first `keep` staged writes reach the disk, the others are lost with the process.
    void crash(node& n, std::size_t keep) {
        if (n.staged.size() < keep)
            throw error{"only " + text(n.staged.size()) + " writes are staged"};
        act(n).crash(keep);
    }
    void restart(node& n) {
        if (n.core) throw error{"node " + n.name() + " is up"};
        act(n).restart(options, time_of(n));
    }
    /// Another store under the same id: a stranger to the cluster until a configuration entry names
    /// it (Z39).
    void wipe(node& n) { wipe(n, quorate::is_witness(n.self.store)); }
    void wipe(node& n, bool as_witness) {
        auto const self = n.self;
        n = node{};
        n.self = {self.id,
                  {as_witness ? quorate::witness_mark : self.id.value, self.store.low + 1}};
        start(n);
    }

    // Inputs. Each runs the laws and ends its own batch.
    void bootstrap(node& n) {
        refresh_members();
        act(n).input(
            {}, [&](auto& core, auto& out) { core.bootstrap(*configuration_, time_of(n), out); });
    }
    void tick(node& n) { act(n).tick(time_of(n)); }
    quorate::errc propose(node& n, std::uint32_t count) {
        return act(n).propose(count, time_of(n));
    }
    void read(node& n, std::uint64_t token) {
        reads[{n.self.id, token}] = {law.committed.size(), std::nullopt};
        act(n).read(token, time_of(n));
    }
    quorate::failure change(node& n, model::electorate const& next) {
        return act(n).change(next, time_of(n));
    }
    quorate::failure fall_back(node& n, any_system const& system) {
        quorate::failure bad;
        act(n).input({}, [&](auto& core, auto& out) {
            bad = core.fall_back(system, time_of(n), out);
            if (!bad) law.on_order(n, system);
        });
        return bad;
    }
    /// A quorum system, with the stores that the nodes of that name are now, and with learners.
    model::electorate electorate(any_system const& q,
                                 std::multiset<quorate::node_id> learners = {}) {
        model::electorate e{q, {}};
        for (quorate::node_id id : q.members()) learners.insert(id);
        for (quorate::node_id id : learners)
            e.members.push_back({at(id).self, "node-" + text(id) + ":1", {}});
        return e;
    }
    /// Asks a leader until when no other node leads; nothing if it cannot say.
    std::optional<quorate::instant> ask_alone(node& n) {
        std::optional<quorate::instant> until;
        act(n).input({}, [&](auto& core, auto& out) {
            until = core.lead_alone_until(core.lease() / 2, time_of(n), out);
        });
        if (until) told_alone[n.self.id] = {n.core->current_term(), *until};
        return until;
    }
    quorate::errc transfer(node& n, quorate::node_id to) { return act(n).transfer(to, time_of(n)); }
    void compact(node& n, std::optional<quorate::log_index> upto = {}) {
        act(n).compact(upto, time_of(n));
    }
    /// Does this node fetch a snapshot, and does nothing stand in the way?
    bool is_coming(node& n) {
        if (!n.core || !n.wanted) return false;
        auto const from = n.wanted->asked.from;
        std::pair const link{from.id, n.self.id};
        bool const up = at(from.id).core && at(from.id).self == from;
        return up && !held.contains(link) && !cut.contains(link);
    }
    /// What the core of this node wants has come.
    void install(node& n) {
        if (!n.core || !n.wanted) throw error{"node " + n.name() + " fetches no snapshot"};
        act(n).install(time_of(n));
    }
    void sent(node& n, quorate::member_id to, quorate::log_id at) {
        act(n).input({}, [&](auto& core, auto&) { core.snapshot_sent(to, at); });
    }
    void unreachable(node& n, quorate::node_id other) {
        act(n).input({}, [&](auto& core, auto& out) { core.unreachable(other, out); });
    }
    void peer_hung_up(node& n, quorate::node_id other) {
        act(n).input({}, [&](auto& core, auto&) { core.peer_hung_up(other); });
    }
    void peer_down(node& n, quorate::node_id other) {
        act(n).input({}, [&](auto& core, auto& out) { core.peer_down(other, time_of(n), out); });
    }
    void peer_answered(node& n, node const& other) {
        act(n).input({}, [&](auto& core, auto& out) {
            core.peer_answered(other.self, other.start, time_of(n), out);
        });
    }
    /// Both connections of `n` with its leader fail, whether or not that leader is dead.
    void suspect(node& n) {
        auto const leader = n.core->leader().id;
        peer_hung_up(n, leader);
        peer_down(n, leader);
    }
    /// Tells a leader that the disks of these members are full, and that all others have room.
    void note_full_disks(node& n, std::vector<std::uint64_t> const& full) {
        act(n).input({}, [&](auto& core, auto&) {
            core.note_disk_levels([&](quorate::node_id id) {
                bool const is_full = std::ranges::count(full, id.value) != 0;
                return is_full ? quorate::disk_level::full : quorate::disk_level::ample;
            });
        });
    }
    /// Staged writes up to `limit` (all, if none) reach the disk in one sync.
    void sync(node& n, std::optional<quorate::core::sequence> limit = {}) {
        quorate::core::sequence done;
        while (!n.staged.empty() && (!limit || n.staged.front().asked.number <= *limit))
            done = act(n).make_durable();
        if (!done) throw error{"node " + n.name() + " has nothing to sync"};
        report([&] { return n.name() + " durable w" + text(done); });
        act(n).tell_durable(done, time_of(n));
    }
    /// Takes a message to its receiver, if that is up and the link is whole.
    void deliver(packet const& p) {
        auto const link = std::pair{p.message.from.id, p.message.to.id};
        auto& to = at(link.second);
        bool const lost = !to.core || cut.contains(link);
        report([&] { return (lost ? "lost " : "> ") + text(p.message); });
        if (!lost) act(to).receive(p, time_of(to));
    }
    void post(quorate::message m, std::vector<model_entry> entries) {
        auto const link = std::pair{m.from.id, m.to.id};
        bool const lost = cut.contains(link);
        if (print_sends || lost) report([&] { return (lost ? "  lost " : "  ") + text(m); });
        if (!lost) transit.push_back({++serial_, std::move(m), std::move(entries)});
    }
    void report(std::string line) {
        if (!silent) lines.push_back(std::move(line));
    }

    // What `acting` asks of its host.
    template <class F>
        requires std::is_invocable_v<F&>
    void report(F f) {
        if (!silent) lines.push_back(f());
    }
    std::uint64_t payload(node const& n) { return payload_by_run ? payload_of_run(n) : ++serial_; }
    auto shared(model::configuration const& c) const {
        return std::make_shared<model::configuration const>(c);
    }
    void check(node const& n) {
        law.check(all(), n);
        check_alone(n);
    }
    void post(node const& from, quorate::message m, std::vector<model_entry> entries) {
        judge<Terms>::check_ack(all(), from, m);
        post(std::move(m), std::move(entries));
    }
    void cuts(node const& n, quorate::log_index last) const {
        if (law.sound) law.check_cut(n, n.durable, n.durable.ballot.term, last);
    }
    void stopped(node const& n, quorate::errc why) const {
        if (law.sound) law.stops(n, why);
    }

    void answer(node& n, quorate::core::read_released const& r) {
        auto const at = reads.find({n.self.id, r.token});
        bool const asked = at != reads.end();
        hold(n, laws::read_is_answered_once(r.token, asked, asked && at->second.answer));
        at->second.answer = r;
        bool const ok = r.error == quorate::errc::ok;
        report([&] {
            return "  " + n.name() + " read " + text(r.token) +
                   (ok ? " at " + text(r.index) : " fails: " + text(r.error));
        });
        if (ok) judge<Terms>::check_read(n, r.token, r.index, at->second.committed);
    }

    void changed(node& n) {
        auto const& c = *n.core;
        if (std::tuple{c.current_role(), c.current_term(), c.leader()} !=
            std::tuple{n.role, n.term, n.leader}) {
            n.role = c.current_role(), n.term = c.current_term(), n.leader = c.leader();
            bool const says_leader = n.role == quorate::role::follower && n.leader;
            report([&] {
                return "  " + n.name() + " is " + std::string{text(n.role)} + " t" + text(n.term) +
                       (says_leader ? " of " + text(n.leader) : "");
            });
        }
        bool const was_exposed = std::exchange(n.is_exposed, c.exposed_since().has_value());
        if (was_exposed != n.is_exposed && n.role == quorate::role::leader)
            report(
                [&] { return "  " + n.name() + (was_exposed ? " is protected" : " is exposed"); });
        if (auto const result = n.core->take_fallback_result()) {
            law.on_order_ended(n);
            report([&] { return "  " + n.name() + " fallback ends: " + text(result->code); });
        }
        if (n.commit == c.commit()) return;
        n.commit = c.commit();
        report([&] { return "  " + n.name() + " commit " + text(n.commit); });
    }

private:
    /// A node is in office once its own first entry is committed.
    void check_alone(node const& n) const {
        if (!n.core || !n.core->office_began() || n.core->commit() < n.core->office_began()) return;
        for (auto const& [id, told] : told_alone)
            if (id != n.self.id && told.first < n.core->current_term() &&
                time_of(nodes.at(id)) < told.second)
                broken(n.name() + " is in office while " + text(id) +
                       " has told that no other node is");
    }

    std::vector<std::uint64_t> witnesses_;
    any_system quorum_;
    shared_configuration configuration_;
    std::uint64_t serial_ = 0;  // of packets and payloads

    acting<Terms, core_world> act(node& n) { return {*this, n}; }

    quorate::member_id first_store(quorate::node_id id) const {
        bool const is_witness = std::ranges::count(witnesses_, id.value) != 0;
        return {id, {.high = is_witness ? quorate::witness_mark : id.value, .low = 1}};
    }
    void refresh_members() {
        auto c = std::make_shared<model::configuration>();
        c->current = electorate(quorum_);
        quorate::membership::number_members(*c);
        configuration_ = std::move(c);
    }
};

}  // namespace model

#endif
