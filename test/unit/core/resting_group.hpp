// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_UNIT_CORE_RESTING_GROUP_HPP
#define QUORATE_TEST_UNIT_CORE_RESTING_GROUP_HPP

#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <quorate/core/detail/raft.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/quorums/flexible.hpp>
#include <quorate/quorums/leased.hpp>
#include <set>
#include <utility>
#include <vector>

namespace test {

/// One group of cores that rest, in virtual time. Nodes have the ids 1, 2, and so on. Disks and
/// machines take no time, and a message takes `latency`. Both ends of a link are told at once
/// when it breaks or returns. Every input checks election safety and the committed log.
class resting_group {
public:
    using quorum = quorate::leased<quorate::flexible>;
    using core_type = quorate::core::raft<quorum, quorate::sequential_terms, true>;
    using effects = quorate::core::effects;
    using duration = quorate::duration;
    using instant = quorate::instant;
    using id = std::uint64_t;

    struct shape {
        std::uint32_t voters = 3;
        std::uint32_t learners = 0;
        std::uint32_t commit = 0;  ///< how many voters commit; 0: a majority
        id preferred = 0;
        duration lease{};
        std::uint64_t seed = 1;
        id witness = 0;
        bool stores_descend = false;  ///< a higher id has a lower store UUID
    };
    struct node {
        std::optional<core_type> core;
        bool is_down = false;
        bool hangs = false;  ///< takes no input, while its links stay up
        bool applies = true;
        bool syncs = true;
        quorate::core::sequence written;
        std::vector<quorate::core::saved_by> digests;
        std::map<std::uint64_t, std::size_t> reads;  ///< token -> what was committed when asked
    };

    static constexpr duration timeout = std::chrono::seconds{1};
    static constexpr duration beat = std::chrono::milliseconds{100};

    instant now{};
    std::size_t sent = 0;
    std::size_t timers = 0;
    std::size_t pre_votes = 0;  ///< requests sent
    std::size_t reads_answered = 0;
    bool has_stalled = false;
    bool is_lossy = false;  ///< some messages are lost or late
    std::function<bool(quorate::message const&)> drops;
    duration latency = std::chrono::milliseconds{1};
    quorate::core::timer_hints hints;

    explicit resting_group(shape const& s) : shape_{s}, nodes_(s.voters + s.learners) {
        quorate::membership::configuration<quorum> first;
        std::vector<id> voters;
        for (id n = 1; n <= s.voters; ++n) voters.push_back(n);
        first.current = electorate(voters, s.commit);
        for (id n = s.voters + 1; n <= size(); ++n) first.current.members.push_back({who(n), "a"});
        quorate::membership::number_members(first);
        for (id n = 1; n <= size(); ++n)
            make(n, {who(n), {1}, {{1}, {}}, {}, {1}, {{{1}, {1}}}, {{{{1}, {1}}, first}}});
        for (id a = 1; a <= size(); ++a)
            for (id b = a + 1; b <= size(); ++b) tell_link(a, b, true);
    }

    quorate::member_id who(id n) const {
        auto const store = shape_.stores_descend ? 1000 - n : n;
        return {{n}, {n == shape_.witness ? quorate::witness_mark : store, 1}};
    }
    id size() const { return nodes_.size(); }
    node& at(id n) { return nodes_[n - 1]; }
    core_type& operator[](id n) { return *at(n).core; }
    std::uint64_t below(std::uint64_t n) { return quorate::codecs::splitmix64(shape_.seed) % n; }
    std::size_t committed() const { return committed_.size(); }

    quorate::membership::electorate<quorum> electorate(std::vector<id> const& voters,
                                                       std::uint32_t commit = 0) const {
        quorate::membership::electorate<quorum> e;
        std::vector<quorate::node_id> ids;
        for (id const n : voters) {
            ids.push_back({n});
            e.members.push_back({who(n), "a"});
            e.members.back().priority = n == shape_.preferred ? 1 : 0;
        }
        auto const total = static_cast<std::uint32_t>(ids.size());
        auto const sizes = commit == 0 ? quorate::thresholds::majority_of(total)
                                       : quorate::thresholds{commit, total / 2 + 1};
        e.quorum = {*quorate::flexible::make(ids, sizes), shape_.lease};
        return e;
    }
    /// The working leader of the highest term; 0 if there is none.
    id leader() {
        id best = 0;
        for (id n = 1; n <= size(); ++n)
            if (works(n) && (*this)[n].current_role() == quorate::role::leader &&
                (best == 0 || (*this)[best].current_term() < (*this)[n].current_term()))
                best = n;
        return best;
    }
    bool works(id n) { return !at(n).is_down && !at(n).hangs; }
    bool rests() {
        for (id n = 1; n <= size(); ++n)
            if (works(n) && !(*this)[n].is_resting()) return false;
        return true;
    }

    // ---- inputs

    void feed(id n, std::function<void(core_type&, effects&)> const& input) {
        if (!works(n)) return;
        auto& core = (*this)[n];
        effects out;
        input(core, out);
        for (bool is_first = true; is_first || !out.writes.empty() || !out.loads.empty();) {
            is_first = false;
            obey(n, std::exchange(out, {}));
            if (at(n).syncs && core.state().disk) core.durable(at(n).written, now, out);
            if (at(n).applies) core.applied(core.commit());
            core.replicate(out);
        }
        obey(n, out);
        check(n);
    }
    void poke(id n) {
        feed(n, [](core_type&, effects&) {});
    }
    void wake(id n) {
        feed(n, [this](core_type& c, effects& out) { c.wake(now, out); });
    }
    void want_commits(id n) {
        feed(n, [this](core_type& c, effects& out) { c.want_commits(10, now, out); });
    }
    void propose(id n) {
        feed(n, [this](core_type& c, effects& out) { c.propose(1, now, out); });
    }
    void read(id n) {
        at(n).reads[++token_] = committed();
        feed(n, [this](core_type& c, effects& out) { c.read(token_, now, out); });
    }
    /// A caller waits at this node, and retries. True if a write commits in time.
    bool writes_within(id n, duration most) {
        std::optional<std::pair<id, quorate::log_index>> placed;
        return until(most, [&] {
            wake(n);
            auto const to = (*this)[n].leader().id.value;
            if (to == 0 || !works(to) || (to != n && !is_linked(n, to))) return false;
            if (placed && placed->first == to) return placed->second <= (*this)[to].commit();
            feed(to, [&](core_type& c, effects& out) {
                auto const [index, why] = c.propose(1, now, out);
                if (why == quorate::errc::ok) placed = {to, index};
            });
            return false;
        });
    }

    // ---- faults

    void set_link(id a, id b, bool is_up) {
        bool const was_linked = is_linked(a, b);
        if (is_up) cut_.erase(std::minmax(a, b));
        else cut_.insert(std::minmax(a, b));
        if (was_linked != is_linked(a, b)) tell_link(a, b, is_up);
    }
    void kill(id n) {
        auto const peers = linked_to(n);
        at(n).is_down = true;
        for (id const other : peers) tell_link(n, other, false);
    }
    void restart(id n, bool repairs = false) {
        auto const& s = (*this)[n].state();
        quorate::core::start_state<quorum> from{
            s.self, {s.start.value + 1}, s.ballot, {}, s.log.last_index(), {}, {}, s.joined};
        if (repairs) from.joined = quorate::in_repair;
        auto log = entries(n, {1}, s.log.last_index().value);
        from.terms = std::move(log.terms);
        from.configurations = std::move(log.configurations);
        make(n, std::move(from));
        for (id const other : linked_to(n)) tell_link(n, other, true);
    }

    // ---- time

    void run(duration span) {
        for (auto const end = now + span; step(end);) {
        }
    }
    /// Runs until the condition holds. False if that takes longer than `most`.
    bool until(duration most, std::function<bool()> const& holds) {
        for (auto const end = now + most; !holds(); run(std::chrono::milliseconds{20}))
            if (end <= now) return false;
        return true;
    }

private:
    struct letter {
        quorate::message message;
        quorate::core::received_entries<quorum> entries;
    };

    void make(id n, quorate::core::start_state<quorum> from) {
        quorate::core_options options;
        options.election_timeout = timeout;
        options.heartbeat_interval = beat;
        at(n) = {};
        at(n).core.emplace(options, std::move(from), below(~std::uint64_t{0}), now);
    }
    bool is_linked(id a, id b) {
        return a != b && !at(a).is_down && !at(b).is_down && !cut_.contains(std::minmax(a, b));
    }
    std::vector<id> linked_to(id n) {
        std::vector<id> peers;
        for (id other = 1; other <= size(); ++other)
            if (is_linked(n, other)) peers.push_back(other);
        return peers;
    }
    /// The inputs that driver::pump gives.
    void tell_link(id a, id b, bool is_up) {
        for (auto const& ends : {std::pair{a, b}, std::pair{b, a}})
            feed(ends.first, [&](core_type& c, effects& out) {
                quorate::node_id const peer{ends.second};
                if (is_up) {
                    c.session_began(peer, now, out);
                    return c.peer_answered(who(peer.value), (*this)[peer.value].start(), now, out);
                }
                c.session_ended(peer, now);
                c.peer_hung_up(peer);
                c.unreachable(peer, out);
            });
    }
    quorate::core::received_entries<quorum> entries(id n, quorate::log_index first,
                                                    std::uint64_t count) {
        quorate::core::received_entries<quorum> e;
        auto const& log = (*this)[n].state().log;
        for (auto i = first; i < first + count; i = next(i)) {
            if (e.terms.empty() || e.terms.back().term != log.term_at(i))
                e.terms.push_back({*log.term_at(i), i});
            if (auto const& c = log.configurations_at(i).back(); c.at.index == i)
                e.configurations.push_back(c);
        }
        return e;
    }
    void send(letter l) {
        auto const& m = l.message;
        ++sent;
        if (std::holds_alternative<quorate::messages::pre_vote>(m.body)) ++pre_votes;
        if ((drops && drops(m)) || !is_linked(m.from.id.value, m.to.id.value)) return;
        if (is_lossy && below(20) == 0) return;
        auto const delay = is_lossy && below(10) == 0 ? below(300) : 0;
        mail_.emplace(now + latency + std::chrono::milliseconds{delay}, std::move(l));
    }
    void obey(id n, effects const& out) {
        require(out.fatal == quorate::errc::ok, "a core has found a contradiction");
        if (!out.writes.empty()) at(n).written = out.writes.back().number;
        for (auto const& m : out.messages) send({m, {}});
        for (auto const& l : out.loads)
            if (auto m = (*this)[n].loaded(l, l.entries_max, 1))
                send({*m, entries(n, l.first, l.entries_max)});
        for (auto const& r : out.reads) {
            if (r.error != quorate::errc::ok) continue;
            ++reads_answered;
            require(at(n).reads.at(r.token) <= r.index.value, "a read is stale");
        }
        if (out.saved) at(n).digests.push_back(*out.saved);
    }
    void check(id n) {
        auto const& core = (*this)[n];
        has_stalled = has_stalled || core.stalled().machine;
        if (core.current_role() == quorate::role::leader)
            require(leaders_.try_emplace(core.current_term(), n).first->second == n,
                    "a term has two leaders");
        while (committed() < core.commit().value)
            committed_.push_back(*core.term_at({committed() + 1}));
        require(
            !core.commit() || committed_[core.commit().value - 1] == core.term_at(core.commit()),
            "committed entries differ");
    }
    static void require(bool holds, char const* otherwise) {
        if (!holds) BOOST_FAIL(otherwise);
    }
    /// Handles the next message or timer. False if there is none up to `end`.
    bool step(instant end) {
        auto first = mail_.empty() ? instant::max() : mail_.begin()->first;
        id due = 0;
        for (id n = 1; n <= size(); ++n)
            if (works(n) && (*this)[n].deadline() < first) {
                first = (*this)[n].deadline();
                due = n;
            }
        now = std::clamp(first, now, end);
        if (end < first) return false;
        if (due != 0) {
            require(++timers < 1'000'000, "a timer fires without end");
            feed(due, [this](core_type& c, effects& out) { c.tick(now, out, hints); });
            return true;
        }
        auto const l = std::move(mail_.extract(mail_.begin()).mapped());
        if (is_linked(l.message.from.id.value, l.message.to.id.value))
            feed(l.message.to.id.value,
                 [&](core_type& c, effects& out) { c.receive(l.message, l.entries, now, out); });
        return true;
    }

    shape shape_;
    std::vector<node> nodes_;
    std::set<std::pair<id, id>> cut_;
    std::multimap<instant, letter> mail_;
    std::map<quorate::term, id> leaders_;
    std::vector<quorate::term> committed_;
    std::uint64_t token_ = 0;
};

/// A group that has rested for a while. `first` and `second` follow `head`.
struct idle_group : resting_group {
    id head = 0;
    id first = 0;
    id second = 0;

    explicit idle_group(shape const& s = {}) : resting_group{s} {
        run(20 * timeout);
        BOOST_REQUIRE(rests());
        head = leader();
        first = head % s.voters + 1;
        second = first % s.voters + 1;
        sent = timers = pre_votes = 0;
    }
    bool comes_to_rest(duration most = 2 * beat) {
        return until(most, [this] { return rests(); });
    }
    bool has_leader_within(duration most) {
        return until(most, [this] { return leader() != 0; });
    }
    /// Tells the leader that only this member has a slow disk.
    void mark_slow(id slow) {
        feed(head, [&](core_type& c, effects&) {
            c.note_slow_disks([slow](quorate::node_id n) { return n.value == slow; }, now);
        });
    }
    void remove(id gone) {
        std::vector<id> voters;
        for (id n = 1; n <= size(); ++n)
            if (n != gone) voters.push_back(n);
        feed(head, [&](core_type& c, effects& out) {
            BOOST_REQUIRE(!c.change(electorate(voters), now, out));
        });
    }
};

}  // namespace test

#endif
