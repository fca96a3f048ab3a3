// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_LIVENESS_HPP
#define QUORATE_SIM_DETAIL_LIVENESS_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <quorate/cluster_time.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/sim/detail/decision_rule.hpp>
#include <quorate/sim/detail/history.hpp>
#include <quorate/sim/detail/host.hpp>
#include <quorate/sim/detail/shadow.hpp>
#include <quorate/sim/detail/time_law.hpp>
#include <quorate/sim/random.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::sim {

/// O11: what must happen once faults stand still. A core of nodes that commit and elect reach each
/// other both ways; the other nodes may be down or half cut off. Then there is soon one leader, and
/// writes are acknowledged. All nodes that the leader reaches both ways become equal, and after
/// that the term does not rise.
template <class Cluster>
class liveness {
public:
    explicit liveness(Cluster& c) : c_{c}, timeout_{c.options().core.election_timeout} {}

    /// All faults are mended, and all nodes are up.
    void in_peace(duration limit) {
        c_.calm();
        start_damaged();
        core_ = judged_ = those([this](std::size_t n) { return !c_.lost(n); });
        for (std::size_t n = 1; n <= c_.size(); ++n)
            if (core_.contains(n - 1)) bring_up(n);
        converge(limit);
        if (c_.has_witnesses()) await_protection(limit);
        if constexpr (is_timed) await_deadline(limit);
        retire();
        hand_over();
        // Operations that waited for the last of these entries are told now. A log that has begun a
        // segment for the new leader gives back the files before it.
        c_.run_for(10 * timeout_);
    }

    /// Draws a core: links within it are mended, and all of it is up. Each other link may be cut in
    /// either direction, and each other node may be down. In every other run the loss and the
    /// slowness of those links go on. A server stays outside only if the other servers decide
    /// alone, because it could otherwise leave a witness ahead of them.
    void with_core(random dice, duration limit) {
        core_ = those([this](std::size_t n) { return !c_.rotten(n); });
        // Before the first entry is committed, perhaps only the bootstrapping node knows that there
        // is a cluster.
        if (c_.oracle().committed().value != 0)
            for (auto round = c_.size(); round != 0; --round) {
                slot_set one;
                one.insert(dice.below(c_.size()));
                auto const servers = c_.membership().servers();
                auto const rest = core_ - one;
                if (c_.membership().can_do_with((one & servers).empty() ? rest : rest & servers))
                    core_ = rest;
            }
        // With one entry in each message, and a part of the messages lost, a log would take minutes
        // to travel.
        bool const goes_on = dice.chance(1, 2) && c_.options().core.message_entries_max >= 64;
        judged_ = goes_on ? core_ : slot_set::first(c_.size());
        if (!goes_on) c_.calm();
        c_.calm(core_);
        for (std::size_t a = 1; a <= c_.size(); ++a) {
            bool const inside = core_.contains(a - 1);
            bool const up = dice.chance(2, 3);
            if (inside || (up && !c_.lost(a))) bring_up(a);
            for (std::size_t b = 1; b <= c_.size(); ++b) {
                bool const cut = dice.chance(1, 2);
                if (a != b && cut && !(inside && core_.contains(b - 1))) c_.net().cut(a, b);
            }
        }
        converge(limit);
    }

    /// Returns each nonempty set of nodes (slot n - 1) that the cluster can now do without.
    std::vector<slot_set> tolerated_sets() const {
        std::vector<slot_set> found;
        // Until an entry is committed, perhaps only the bootstrapping node knows of the cluster.
        if (c_.oracle().committed().value == 0) return found;
        auto const all = slot_set::first(c_.size());
        for (std::uint64_t bits = 1; bits < all.bits(); ++bits)
            if (c_.membership().can_do_with(all - slot_set{bits})) found.emplace_back(bits);
        return found;
    }

    /// All faults end, but these nodes crash and stay down. The others must make progress.
    /// If they need a witness, the fault comes under load, once the cluster is protected. It may
    /// then also be a one-way fault.
    /// Precondition: `down` is one of `tolerated_sets()`.
    void without(slot_set down, duration limit) {
        c_.calm();
        auto const rest = slot_set::first(c_.size()) - down;
        if (!c_.membership().can_do_with(rest & c_.membership().servers())) {
            if (!protect(limit) || !c_.membership().can_do_with(rest)) return;
            ++c_.oracle().witness_members.outages;
            if (c_.world().dice().chance(1, 2)) cut_one_way(down, rest);
        }
        core_ = judged_ = those([this](std::size_t n) { return !c_.rotten(n); }) - down;
        for (std::size_t n = 1; n <= c_.size(); ++n) {
            if (down.contains(n - 1))
                c_.crash_now(n, c_.world().dice().chance(1, 2) ? crash::power : crash::process);
            else if (!c_.lost(n)) bring_up(n);
        }
        converge(limit);
    }

private:
    static constexpr bool is_timed = Cluster::history_type::is_timed;

    template <class Pred>
    slot_set those(Pred pred) const {
        slot_set all;
        for (std::size_t n = 1; n <= c_.size(); ++n)
            if (pred(n)) all.insert(n - 1);
        return all;
    }
    /// A node may run on a disk with a damage that it has not read yet. Its next start shows
    /// whether the others can give back what is lost.
    void start_damaged() {
        auto const damaged = those([this](std::size_t n) { return c_.rotten(n) && !c_.lost(n); });
        auto const is_open = [&](std::size_t n) { return c_.started(n) || c_.lost(n); };
        for (std::size_t n = 1; n <= c_.size(); ++n)
            if (damaged.contains(n - 1)) c_.restart(n);
        c_.run_while(std::chrono::seconds{60}, [&] { return (damaged - those(is_open)).empty(); });
    }
    void bring_up(std::size_t n) {
        if (!c_.alive(n) || c_.gave_up(n)) c_.restart(n);
    }
    /// Restarts nodes of the core that stopped: an earlier fault may have its effect only now.
    void mend() {
        for (std::size_t n = 1; n <= c_.size(); ++n)
            if (c_.gave_up(n) && core_.contains(n - 1)) c_.restart(n);
    }
    /// The nodes that node n reaches both ways, itself included.
    slot_set reach(std::size_t n) const {
        return those([&](std::size_t to) {
            bool const there = to == n || (!c_.net().is_cut(n, to) && !c_.net().is_cut(to, n));
            return there && c_.alive(to) && c_.stopped(to).empty();
        });
    }
    bool over(instant end) const { return c_.failed() || end <= c_.world().now(); }
    void missed(std::string const& what) {
        std::string who;
        for (std::size_t n = 1; n <= c_.size(); ++n)
            if (core_.contains(n - 1)) who += (who.empty() ? "" : ",") + std::to_string(n);
        std::string cut;
        for (std::size_t a = 1; a <= c_.size(); ++a)
            for (std::size_t b = 1; b <= c_.size(); ++b)
                if (c_.net().is_cut(a, b)) cut += " " + std::to_string(a) + ">" + std::to_string(b);
        auto text = "O11: " + what + " although nodes " + who + " reach each other" +
                    (cut.empty() ? "" : "; broken links (from>to):" + cut);
        for (std::size_t n = 1; n <= c_.size(); ++n)
            if (c_.alive(n))
                text += "\n  node " + std::to_string(n) + ": " + describe(c_.status(n));
        c_.oracle().fail(std::move(text));
    }

    /// Lets time pass, and restarts nodes that stopped. In half of the runs a client reads all the
    /// time, and all else must go on nevertheless.
    void pass(bool reads) {
        for (int i = 0; i < 10; ++i) {
            auto const leader = c_.leader();
            if (reads && leader != 0)
                c_.node(leader).async_read([](auto const&) {}, [](error_code) {});
            c_.run_for(timeout_ / 30);
        }
        mend();
    }

    void converge(duration limit) {
        bool const reads = c_.world().dice().chance(1, 2);
        c_.run_until(c_.paused_until());  // a node that stood still may act on old knowledge
        auto const soon = [&] { return c_.world().now() + limit + lacks() * timeout_; };
        auto end = soon();
        while (!over(end) && !acknowledged()) pass(reads);
        if (c_.failed()) return;
        if (end <= c_.world().now()) return missed("no write succeeds");
        // By then a write that waits for an answer ends as unknown.
        c_.run_for(std::chrono::seconds{2});
        end = soon();
        while (!over(end) && !equal()) pass(reads);
        if (c_.failed()) return;
        if (end <= c_.world().now()) return missed(unequal_);
        check_stable();
    }

    /// Starts all nodes, and then writes. Returns whether the leader reports protection at a
    /// random moment of these writes.
    bool protect(duration limit) {
        core_ = judged_ = those([this](std::size_t n) { return !c_.rotten(n); });
        for (std::size_t n = 1; n <= c_.size(); ++n)
            if (!c_.lost(n)) bring_up(n);
        converge(limit);
        await_protection(limit);
        if (!is_protected()) return false;
        for (int i = 0; i < 3 && c_.leader() != 0; ++i) {
            c_.write(c_.leader());
            c_.run_for(c_.world().dice().between(duration{0}, c_.options().disk.most));
        }
        return is_protected();
    }
    /// The nodes of `down` hear nothing from the others, or the reverse, while the leader gets more
    /// writes than it may send to a follower without an answer.
    void cut_one_way(slot_set down, slot_set rest) {
        auto const leader = c_.leader();
        bool const is_deaf = c_.world().dice().chance(3, 4);
        for (std::size_t a = 1; a <= c_.size(); ++a)
            for (std::size_t b = 1; b <= c_.size(); ++b)
                if (down.contains(a - 1) && rest.contains(b - 1))
                    c_.net().cut(is_deaf ? b : a, is_deaf ? a : b);
        for (int i = 0; i < 30 && c_.alive(leader); ++i) {
            c_.write(leader);
            c_.run_for(timeout_ / 10);
        }
    }
    bool is_protected() const {
        return !c_.failed() && c_.leader() != 0 && !c_.status(c_.leader()).exposed;
    }
    /// The cluster becomes protected, unless too many of its servers are lost.
    void await_protection(duration limit) {
        auto const lacks_servers = [this] {
            auto const leader = c_.leader();
            return leader != 0 &&
                   !rule(leader).commits(in(reach(leader) & c_.membership().servers()));
        };
        for (auto const end = c_.world().now() + limit; !is_protected() && !lacks_servers();) {
            if (over(end)) return missed("the cluster stays exposed");
            pass(false);
        }
    }

    /// O27: the earliest deadline fires without a write, unless it is more than `limit` away.
    void await_deadline(duration limit) {
        auto const time = c_.clients().final_time();
        if (c_.failed() || time.now + limit < time.deadline) return;
        auto const has_moved = [&] { return c_.clients().final_time().deadline != time.deadline; };
        if (c_.run_while(2 * limit, has_moved)) return;
        c_.oracle().fail(c_.clients().final_time().now < time.deadline
                             ? "O27: the leader writes no time stamp for a deadline"
                             : "O27: next_deadline() stays due, although on_deadline is called");
    }

    /// The certificate of the leader expires. Another voter that can lead must take over (Z111).
    void retire() {
        auto const old = c_.leader();
        if (c_.failed() || old == 0) return;
        auto const others = members(old) & reach(old) & c_.membership().servers();
        auto const can_lead = [&](member_id m) { return m.id.value != old && in(others)(m); };
        if (std::ranges::none_of(rule(old).voters, can_lead)) return;
        auto const end = c_.world().now() + 200 * timeout_;
        c_.net().expire(old, end);
        while (!over(end) && (c_.leader() == old || c_.leader() == 0)) c_.run_for(timeout_);
        if (c_.failed()) return;
        if (end <= c_.world().now())
            return missed("node " + std::to_string(old) +
                          " keeps leading with an expired certificate");
        c_.net().expire(old, c_.world().now());
    }

    /// Waits until the leader prefers no other voter. A leader may have backed off from a voter
    /// that did not take over while faults struck; it tries that voter again.
    void hand_over() {
        for (auto const end = c_.world().now() + 200 * timeout_;
             !over(end) && prefers_another(c_.leader()); mend())
            c_.run_for(timeout_);
        if (c_.failed() || !prefers_another(c_.leader())) return;
        missed(c_.leader() == 0
                   ? "there is no leader"
                   : "a voter with a higher priority than the leader does not take over");
    }

    /// One try: whether a write succeeds at a node that the leader reaches.
    bool acknowledged() {
        auto const leader = c_.leader();
        if (leader == 0) return false;
        auto const there = reach(leader) & members(leader);
        if (!rule(leader).commits(in(there))) return false;
        auto n = 1 + c_.world().dice().below(c_.size());
        while (!there.contains(n - 1) || c_.oracle().is_witness_node(n)) n = n % c_.size() + 1;
        return c_.outcome(c_.write(n), std::chrono::seconds{2}) == ending::applied && !c_.failed();
    }

    /// How many entries the node lacks that lacks most. Each may take an election timeout: the
    /// network may be slow, entries large, and one under way at a time. If the leader is outside of
    /// the core, messages may be lost, too, and each of these costs three timeouts.
    std::uint64_t lacks() const {
        log_index first{std::numeric_limits<std::uint64_t>::max()};
        log_index last;
        for (std::size_t n = 1; n <= c_.size(); ++n) {
            if (!c_.alive(n)) continue;
            first = std::min(first, c_.status(n).commit);
            last = std::max(last, c_.status(n).last_index);
        }
        return first < last ? last - first : 0;
    }

    /// Whether the logs on the disks are equal, and the machines save what the machine of the
    /// oracles saves.
    bool equal() {
        auto const leader = c_.leader();
        if (leader == 0) return false;
        auto const there = reach(leader) & judged_ & members(leader);
        if (core_.contains(leader - 1) && !((core_ & members(leader)) - there).empty())
            return false;
        unequal_ = "a membership change never completes";
        if (c_.oracle().configuration_at(leader)->goal || !members(leader).contains(leader - 1))
            return false;
        auto const goal = c_.clients().final_state();
        auto const& log = c_.oracle().at(leader).durable().log;
        bool same = true;
        for (std::size_t n = 1; n <= c_.size() && same; ++n) {
            if (!there.contains(n - 1)) continue;
            auto const& disk = c_.oracle().at(n).durable();
            bool const has_log = differ_in_time_stamps_at_most(disk.log, log);
            // A witness has no state, but it must count the entries as applied to compact its log.
            same = has_log && !disk.repairs() &&
                   (c_.oracle().is_witness_node(n) ? c_.status(n).applied == disk.last().index
                                                   : saves(n, goal));
            auto const who = "node " + std::to_string(n);
            unequal_ =
                who + (!has_log ? " does not get the leader's log"
                       : disk.repairs()
                           ? " has the leader's log, but does not finish its repair"
                           : " has the leader's log, but its state differs from the expected one");
        }
        return same;
    }
    /// A leader may write time stamps faster than they reach all disks.
    static bool differ_in_time_stamps_at_most(std::vector<stamp> const& a,
                                              std::vector<stamp> const& b) {
        auto const [rest_a, rest_b] = std::mismatch(a.begin(), a.end(), b.begin(), b.end());
        auto const has_time = [](stamp const& e) { return time_in(e.command).has_value(); };
        return (rest_a == a.end() && std::all_of(rest_b, b.end(), has_time)) ||
               (rest_b == b.end() && std::all_of(rest_a, a.end(), has_time));
    }
    /// Whether a read at node n sees this state, or the right one after further time stamps.
    bool saves(std::size_t n, shared_bytes const& goal) {
        bool waiting = true;
        bool same = false;
        c_.save_state(n, [&](error_code const& ec, shared_bytes const& told) {
            waiting = false;
            same = !ec && std::ranges::equal(told.view(), goal.view());
            if constexpr (is_timed)
                same = same || (!ec && c_.clients().is_committed_state(told.view()));
        });
        if (c_.run_while(std::chrono::seconds{20}, [&] { return !waiting; })) return same;
        missed("a read at a healthy node never completes");
        c_.end_process(n);  // the handler refers to this frame
        return false;
    }

    void check_stable() {
        c_.run_while(30 * timeout_, [this] { return !prefers_another(c_.leader()); });
        // A campaign that began before may still be under way.
        c_.run_for(4 * timeout_);
        auto const leader = c_.leader();
        // A leader outside of what is judged may lose its office by lost messages, and one with a
        // damaged disk may stop. And if a leader reaches a preferred node that not all others
        // reach, it tries to hand over for ever. Of these no more is asked.
        if (leader == 0 || !judged_.contains(leader - 1) || c_.rotten(leader) ||
            prefers_another(leader))
            return;
        auto const before = highest_term();
        c_.run_for(10 * timeout_);
        mend();
        if (c_.failed()) return;
        if (c_.leader() != leader) return missed("the leader changes");
        if (auto const now = highest_term(); now != before)
            return missed("the term rises from " + std::to_string(before.value) + " to " +
                          std::to_string(now.value));
    }
    /// Whether this leader reaches a node to which it would hand over by itself.
    bool prefers_another(std::size_t leader) const {
        if (leader == 0) return true;
        int own = 0;
        int most = 0;
        for (auto const& m : c_.status(leader).members) {
            bool const votes =
                std::ranges::find(rule(leader).voters, m.who) != rule(leader).voters.end();
            if (m.who.id == node_id{leader}) own = m.priority;
            else if (votes && in(reach(leader))(m.who)) most = std::max<int>(most, m.priority);
        }
        return own < most;
    }
    /// Of the nodes that are judged. A node that does not hear the leader may be behind. It learns
    /// the term when it campaigns, and after a disk that hung that takes a while.
    term highest_term() const {
        term highest;
        for (std::size_t n = 1; n <= c_.size(); ++n)
            if ((judged_ & members(c_.leader())).contains(n - 1) && !c_.rotten(n))
                highest = std::max(highest, c_.oracle().at(n).staged().ballot.term);
        return highest;
    }
    /// The rule by which this leader decides. A node that is no member of it may be anywhere.
    decision_rule const& rule(std::size_t leader) const {
        return c_.oracle().configuration_at(leader)->now;
    }
    auto in(slot_set nodes) const {
        return [this, nodes](member_id m) {
            return nodes.contains(m.id.value - 1) && c_.oracle().identity(m.id.value) == m;
        };
    }
    slot_set members(std::size_t leader) const {
        slot_set all;
        if (leader == 0) return all;
        for (member_id m : rule(leader).members)
            if (c_.oracle().identity(m.id.value) == m) all.insert(m.id.value - 1);
        return all;
    }

    Cluster& c_;
    duration timeout_;
    slot_set core_;
    std::string unequal_ = "the replicas do not converge";
    slot_set judged_;  ///< all is asked of these; the others may still meet faults
};

}  // namespace quorate::inline v1::sim

#endif
