// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SEARCH_DIGEST_HPP
#define QUORATE_TEST_SEARCH_DIGEST_HPP

#include <algorithm>
#include <boost/pfr/core.hpp>
#include <boost/unordered/unordered_flat_map.hpp>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <protocol/model/judge.hpp>
#include <protocol/search/digest_set.hpp>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

/// The parts of a world as 128 bits each, equal for parts that cannot be told apart by what may
/// still happen. Two that differ share a digest with a probability below n^2 / 2^129 among n of
/// them.
///
/// What does not matter and is left out: the clock beyond "is this deadline over", random numbers,
/// and the numbers of writes and packets. Left out, too, are deadlines that are over for every step
/// that looks at them: a campaign takes longer than an election timer and than a read of a follower
/// may wait, and a leader has neither. checks.hpp tests that nothing else is left out. A renaming
/// of the nodes may be applied on the way, for systems that it maps to themselves.
namespace search {

using namespace model;

/// What no step of a scope will ask for.
struct ignored {
    bool beats = false;      ///< no leader's timer fires
    bool transfers = false;  ///< no leadership is handed over
    bool snapshots = false;  ///< no log is cut at its front
    /// The longest lease of all systems; what is older than the wait for it does not matter.
    quorate::duration lease{};
    bool removals = false;  ///< no node is removed
};

/// Of new voters that learn: is their round short enough, and do they stand still?
template <class State>
std::pair<bool, bool> times_of(State const& s, quorate::core::catch_up const& k,
                               quorate::instant now) {
    auto const standstill_max = quorate::core::catch_up_standstill_max * s.options.election_timeout;
    return {now < k.began + s.options.election_timeout, k.moved + standstill_max <= now};
}

/// A campaign takes longer than all that the nodes wait for, but for an election timer that runs on
/// after a slow sync.
template <class Core>
quorate::instant time_to_campaign(Core const& core, quorate::instant now) {
    return std::max(now + 10 * core.state().options.election_timeout, core.state().election_at);
}

/// `now` may be later than the node's last input.
template <class State>
bool fails_over(State const& s, quorate::instant now) {
    return quorate::core::is_failing_over(s) && now < s.failover->until;
}

/// What node i is called: names[i]; 0 stays 0.
using renaming = std::vector<std::uint64_t>;

/// The digests of configurations under one renaming, each found once.
using known_configurations =
    boost::unordered_flat_map<configuration const*, std::pair<shared_configuration, digest>>;

template <class Terms>
class digester {
public:
    digester(renaming const& names, known_configurations& known, ignored without = {})
        : names_{names}, known_{known}, without_{without} {}

    digest of_node(scripted_node<Terms> const& n, quorate::instant now) {
        begin(1);
        now_ = now;
        add_node(n);
        return sum_.finished();
    }
    /// Only what the laws look at.
    digest of_facts(scripted_node<Terms> const& n) {
        begin(4);
        add(n.self);
        add(n.start);
        add_image(n.durable);
        add_image(n.written);
        add(n.core.has_value());
        if (!n.core) return sum_.finished();
        add(static_cast<std::uint64_t>(n.core->current_role()));
        add(n.core->current_term());
        add(n.core->commit());
        return sum_.finished();
    }
    digest of_disk(scripted_node<Terms> const& n) {
        begin(5);
        add(n.self);
        add_image(n.durable);
        add_files(n);
        return sum_.finished();
    }
    digest of_packet(packet const& p) {
        begin(2);
        add_message(p.message);
        for (auto const& e : p.entries) add_entry(e);
        return sum_.finished();
    }
    /// What was committed and who led, and the reads: `f(add)` calls add(node, token, committed,
    /// answered) for each.
    template <class Reads>
    digest of_history(judge<Terms> const& law, Reads const& reads) {
        begin(3);
        // How many there are of each comes before all of them, or two may read the same.
        add(law.committed.size());
        add(reads.size());
        law.for_each_fact(
            [&](quorate::term t, model_entry const& e) {
                add(t);
                add_entry(e);
            },
            [&](quorate::term t, quorate::member_id who, quorate::start_number start) {
                add(t);
                add(who);
                add(start);
            });
        for (auto const& r : reads) {
            add(quorate::node_id{r.node});
            add(std::uint64_t{r.token});
            add(std::uint64_t{r.committed});
            add(r.answered);
        }
        return sum_.finished();
    }

private:
    void begin(std::uint64_t kind) {
        sum_ = {};
        sum_.add(kind);
    }
    void add(std::uint64_t v) { sum_.add(v); }
    void add(bool v) { sum_.add(v ? 1 : 0); }
    template <class Tag>
    void add(quorate::strong_number<Tag> n) {
        sum_.add(n.value);
    }
    void add(quorate::node_id id) {
        sum_.add(id.value < names_.size() ? names_[id.value] : id.value);
    }
    void add(quorate::member_id who) {
        add(who.id);
        add(who.store.low);
    }
    void add(quorate::log_id id) {
        add(id.term);
        add(id.index);
    }
    /// In this model a snapshot of an entry has always the same bytes.
    void add(quorate::snapshot_id const& s) { add(s.at); }
    /// With distinct terms a term names a member, which should be renamed along: no system with
    /// them is renamed.
    void add(quorate::ballot const& b) {
        add(b.term);
        add(b.voted_for);
    }
    void add_entry(model_entry const& e) {
        add(e.term);
        add(e.payload / nodes_most);  // payload_of_run
        add(quorate::node_id{e.payload % nodes_most});
        add(e.configuration != nullptr);
        if (!e.configuration) return;
        auto const [at, is_new] = known_.try_emplace(e.configuration.get());
        if (is_new) {
            auto const before = std::exchange(sum_, {});
            add_configuration(*e.configuration);
            at->second = {e.configuration, sum_.finished()};
            sum_ = before;
        }
        sum_.add(at->second.second.a);
        sum_.add(at->second.second.b);
    }
    void add_configuration(configuration const& c) {
        add(c.target.has_value());
        add(c.joint);
        add(c.next_number);
        add_electorate(c.current);
        if (c.target) add_electorate(*c.target);
    }
    void add_electorate(electorate const& e) {
        auto members = e.members;
        std::ranges::sort(members, {}, [&](auto const& m) { return names_[m.who.id.value]; });
        add(static_cast<std::uint64_t>(e.quorum.lease().count()));
        add(members.size());
        for (auto const& m : members) {
            add(m.who);
            add(std::uint64_t{m.priority});
            add_number(m.number);
        }
        add_decisions([&](auto has) {
            auto const held =
                quorate::slots_where(e.quorum, [&](quorate::node_id id) { return has(id); });
            return std::pair{quorate::commits(e.quorum, held), quorate::elects(e.quorum, held)};
        });
    }
    /// `f(has)`: do the nodes with `has(id)` commit, and do they elect?
    template <class F>
    void add_decisions(F f) {
        std::uint64_t decided = 0;
        for (std::uint64_t who = 0; who < std::uint64_t{1} << (names_.size() - 1); ++who) {
            auto const [commits, elects] =
                f([&](quorate::node_id id) { return ((who >> (names_[id.value] - 1)) & 1U) != 0; });
            decided = decided << 2U | (commits ? 2U : 0U) | (elects ? 1U : 0U);
        }
        add(decided);
    }
    void add(quorate::messages::repair_goal const& g) {
        add(g.of);
        add(g.upto);
    }
    /// A bootstrapping node's is its id. Where terms have numbers in them nobody is renamed.
    void add_number(quorate::member_number n) {
        add(n.value < names_.size() ? names_[n.value] : n.value);
    }
    void add_image(image const& i) {
        add(i.ballot);
        add(static_cast<bool>(i.joined));
        add(i.log.size());
        for (auto const& e : i.log) add_entry(e);
        add(i.base.at.index);
    }

    void add_files(scripted_node<Terms> const& n) {
        add(n.snapshots.size());
        for (auto const& s : n.snapshots) add(s);
    }
    void add_node(scripted_node<Terms> const& n) {
        add(n.self);
        add(n.start);
        add_image(n.durable);
        add(n.staged.size());
        for (auto const& w : n.staged) add_write(w);
        add_files(n);
        add(n.wanted.has_value());
        if (n.wanted) {
            add(n.wanted->asked.from);
            add(n.wanted->asked.what);
            for (auto const& e : n.wanted->entries) add_entry(e);
        }
        add(n.core.has_value());
        if (n.core) add_core(n.core->state());
    }
    void add_write(staged_write_of<model_entry> const& w) {
        add(w.asked.what.index());
        if (auto const* b = std::get_if<quorate::core::writes::save_ballot>(&w.asked.what))
            add(b->ballot);
        if (auto const* t = std::get_if<quorate::core::writes::truncate_after>(&w.asked.what))
            add(t->last);
        if (auto const* c = std::get_if<quorate::core::writes::compact_to>(&w.asked.what))
            add(c->base.at);
        add(w.entries.size());
        for (auto const& e : w.entries) add_entry(e);
    }

    template <class State>
    void add_core(State const& s) {
        add(s.ballot);
        add(s.log.last_id());
        add(s.log.base());
        for (auto i = s.log.base().index; i <= s.log.last_index(); i = quorate::next(i))
            add(s.log.term_at(i).value_or(quorate::term{}));
        add(s.commit);
        add(static_cast<bool>(s.joined));
        add_snapshots(s);
        add_failover(s);
        add_voters(s);
        if (!without_.removals) {
            add(s.is_removed());
            add(std::max(s.commit, s.leaders_commit));
        }
        add(s.campaigns);
        add(s.transfer.has_value());
        if (s.transfer) {
            add(s.transfer->target);
            add(s.transfer->deadline <= now_);
            add(s.transfer->ask_first);
        }
        add(s.disk.has_value());
        add(has_backoff(s, s.self));
        add_promises(s);
        add(s.asked_reads.size());
        for (std::size_t i = 0; i < s.asked_reads.size(); ++i) add(s.asked_reads[i].token);
        add_leases(s);
        add(s.office.index());
        std::visit([&](auto const& office) { add_office(s, office); }, s.office);
    }
    template <class State>
    void add_leases(State const& s) {
        if (without_.lease == quorate::duration{}) return;
        auto const& l = s.leases;
        add_age(l.received.value_or(quorate::instant::min()));
        add(l.given_up);
        if (!std::holds_alternative<quorate::core::leader>(s.office)) return;
        for (auto due : {l.commits_from, l.blank_from})
            add(static_cast<std::uint64_t>(due <= now_ ? 0 : (due - now_).count()));
        add(l.handed_over);
        add(l.newest.last);
        add_age(l.newest.at);
        add(l.made.size());
        for (std::size_t i = 0; i < l.made.size(); ++i) {
            add(l.made[i].last);
            add_age(l.made[i].at);
        }
    }
    void add_age(quorate::instant t) {
        auto const most = without_.lease + quorate::core::lease_margin(without_.lease);
        add(static_cast<std::uint64_t>((t < now_ - most ? most : now_ - t).count()));
    }
    template <class State>
    void add_failover(State const& s) {
        auto const add_time = [&](quorate::instant t) {
            add(static_cast<std::uint64_t>((std::max(t, now_) - now_).count()));
        };
        for (auto const& old : s.suspicions) {
            auto const ends =
                old.at + quorate::core::suspicion_timeouts * s.options.election_timeout;
            if (ends <= now_) continue;
            add(old.leader);
            add(old.start == s.leader_link.start);
        }
        if (quorate::core::is_suspicion_harmless(s)) add(s.failover->leader);
        if (!fails_over(s, now_)) return;
        add(s.failover->leader);
        add(s.failover->supports);
        add(s.failover->supported_last);
        add_time(s.failover->until);
        add_time(s.failover->supports_until);
        if (auto const* c = std::get_if<quorate::core::candidate>(&s.office)) add_time(c->ask_at);
    }
    template <class State>
    void add_snapshots(State const& s) {
        if (without_.snapshots) return;
        add(std::min(s.stored.last, s.log.last_index()));
        add(s.ledger.last_issued().value - s.stored.next.after.value);
        add(s.stored.next.last);
        add(s.snapshot);
        add(static_cast<bool>(s.incoming));
        if (!s.incoming) return;
        add(s.incoming->what);
        add(s.incoming->done);
        add(now_ < s.incoming->moved + quorate::core::stall_timeouts * s.options.election_timeout);
        add_message(s.incoming->offer);
    }
    /// All this follows from the log, unless the core has it wrong.
    template <class State>
    void add_voters(State const& s) {
        add(s.voters_from);
        add_number(s.number);
        add(s.configuration_id());
        add(s.voters.members().size());
        add_by_member(s, [&](std::size_t at) { add(s.voters.members()[at]); });
        add_decisions([&](auto has) {
            auto const counts = [&](std::size_t at) { return has(s.voters.members()[at].id); };
            return std::pair{s.voters.commits(counts), s.voters.elects(counts)};
        });
    }
    /// Numbers of writes count from the newest one, as a restart would make no other difference.
    template <class State>
    void add_promises(State const& s) {
        auto const newest = s.ledger.last_issued().value;
        auto const held = held_promises(s);
        add(held.size());
        add(s.unsynced.size());
        for (auto const& [after, m] : held) {
            add(newest - after.value);
            add_message(*m);
        }
        add(s.ledger.all_durable());
        for (std::size_t i = 0; i < s.unsynced.size(); ++i) {
            add(newest - s.unsynced[i].after.value);
            add(s.unsynced[i].last);
        }
    }
    /// Requests for votes, which leave at once and on a link each, in the order of the new names.
    template <class State>
    auto held_promises(State const& s) const {
        std::vector<std::pair<quorate::core::sequence, quorate::message const*>> held;
        s.ledger.for_each_held([&](quorate::core::sequence after, quorate::message const& m) {
            held.emplace_back(after, &m);
        });
        auto const asks = [](auto const& h) {
            return std::holds_alternative<quorate::messages::vote>(h.second->body);
        };
        auto const new_name = [this](auto const& h) { return names_[h.second->to.id.value]; };
        for (auto at = std::ranges::find_if(held, asks); at != held.end();) {
            auto const end = std::find_if_not(at, held.end(), asks);
            std::ranges::sort(at, end, {}, new_name);
            at = std::find_if(end, held.end(), asks);
        }
        return held;
    }
    template <class State>
    void add_office(State const& s, quorate::core::follower const& f) {
        add(f.leader);
        add(f.heard && now_ < *f.heard + s.options.election_timeout);
    }
    template <class State>
    void add_office(State const& s, quorate::core::candidate const& c) {
        add(c.pre);
        add(c.wanted);
        add(c.follows.has_value());
        if (c.follows) add_office(s, *c.follows);
        add(c.stored);
        add_by_member(s, [&](std::size_t at) { add(static_cast<std::uint64_t>(c.answers[at])); });
    }
    template <class State>
    void add_office(State const& s, quorate::core::leader const& l) {
        add(l.blank);
        add(l.round);
        add(l.round_wanted);
        // Which of its timers the next beat finds over. (Nobody has a priority here, so nobody is
        // left alone.)
        auto beat_at = std::min(l.heartbeat_at, l.check_at);
        if (s.transfer) beat_at = std::min(beat_at, s.transfer->deadline);
        beat_at = std::max(beat_at, now_);
        add(!without_.beats && l.heartbeat_at <= beat_at);
        add(!without_.beats && l.check_at <= beat_at);
        add(!without_.beats && l.prefer_from <= beat_at);
        auto const hangs = quorate::core::stall_timeouts * s.options.election_timeout;
        bool const stalls = !without_.beats && s.disk && s.disk->since + hangs <= beat_at;
        add(stalls);
        if (stalls) add(s.disk->last);
        if (l.leaning) add_leaning(s, l, beat_at);
        if (!without_.transfers) add_replays(s, l);
        add(l.change_asked);
        add(static_cast<std::uint64_t>(l.change_result.why));
        add(l.catching_up.has_value());
        if (l.catching_up) {
            add(std::uint64_t{l.catching_up->round});
            add(l.catching_up->goal);
            add(l.catching_up->held);
            auto const [is_short, stands_still] = times_of(s, *l.catching_up, now_);
            add(is_short);
            add(stands_still);
        }
        add(l.reads.size());
        for (std::size_t i = 0; i < l.reads.size(); ++i) {
            add(l.reads[i].token);
            add(l.reads[i].round);
            add(l.reads[i].index);
            add(l.reads[i].origin);
            add(l.reads[i].origin_start);
        }
        add_by_member(s, [&](std::size_t at) {
            add_peer(l.peers[at]);
            add(is_receiving(s, l.peers[at]));
        });
    }
    /// These choose the target of a transfer.
    template <class State>
    void add_replays(State const& s, quorate::core::leader const& l) {
        auto deadline = l.apply_deadline;
        add(deadline.due());
        deadline.on_quorum_check({});
        add(without_.beats ? quorate::log_index{} : deadline.due());
        add(l.commit_before);
        add_by_member(s, [&](std::size_t at) {
            auto const& p = l.peers[at];
            add(p.replay.is_ready() ? quorate::log_index{} : p.applied);
            for (bool flag :
                 {p.replay.is_ready(), p.replay.is_lagging(), p.replay.is_catching_up()})
                add(flag);
        });
    }
    template <class State>
    void add_leaning(State const& s, quorate::core::leader const& l, quorate::instant beat_at) {
        auto const& k = *l.leaning;
        add(k.is_on);
        add(k.sent);
        add(k.asked);
        add(k.exposed_since.has_value());
        add(l.commit_before);
        add_by_member(s, [&](std::size_t at) { add(l.peers[at].is_down); });
        if (without_.beats) return;
        add(k.goal);
        auto const took = std::min(beat_at - k.began, s.options.election_timeout);
        add(static_cast<std::uint64_t>(took.count()));
    }
    /// In the order of the new names.
    template <class State, class F>
    void add_by_member(State const& s, F f) {
        auto const& members = s.voters.members();
        std::vector<std::size_t> order(members.size());
        for (std::size_t at = 0; at < members.size(); ++at) order[at] = at;
        std::ranges::sort(order, {}, [&](std::size_t at) { return names_[members[at].id.value]; });
        for (auto at : order) f(at);
    }
    void add_peer(quorate::core::peer const& p) {
        add(p.session);
        add(static_cast<std::uint64_t>(p.mode));
        add(p.match);
        add(p.next);
        for (bool flag : {p.paused, p.loading, p.arrived, p.heard}) add(flag);
        // Only the timer looks at these.
        for (bool flag : {p.answered, p.active, p.was_active, p.declines})
            add(flag && !without_.beats);
        for (auto n : {p.number, p.probe_from, p.round, p.reads.highest}) add(n);
        add(p.told_commit);
        add(std::uint64_t{p.refusals});
        if (p.mode == quorate::core::peer_mode::snapshot) {
            add(p.receives.at);
            add(p.receives.done);
        }
        add(p.reads.start);
        add(p.inflight.bytes());  // says how many there are
        p.inflight.for_each([&](quorate::log_index last, std::uint64_t bytes) {
            add(last);
            add(bytes);
        });
    }

    void add_message(quorate::message const& m) {
        add(m.from);
        add(m.to);
        add(m.term);
        add(m.start);
        add(m.body.index());
        std::visit([&](auto const& body) { add_body(body); }, m.body);
    }
    void add(quorate::messages::state_report const& r) {
        add(r.at);
        sum_.add(r.version);
        sum_.add(r.digest);
    }
    template <class Body>
    void add_body(Body const& body) {
        boost::pfr::for_each_field(body, [&](auto const& field) {
            using type = std::remove_cvref_t<decltype(field)>;
            if constexpr (std::is_enum_v<type> || std::is_integral_v<type>)
                sum_.add(static_cast<std::uint64_t>(field));
            else add(field);
        });
    }
    renaming const& names_;
    known_configurations& known_;
    ignored without_;
    digest sum_;
    quorate::instant now_;
};

}  // namespace search

#endif
