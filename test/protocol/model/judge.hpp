// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_MODEL_JUDGE_HPP
#define QUORATE_TEST_MODEL_JUDGE_HPP

#include <algorithm>
#include <boost/container/small_vector.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <protocol/laws/changes.hpp>
#include <protocol/laws/commits.hpp>
#include <protocol/laws/cores.hpp>
#include <protocol/laws/snapshots.hpp>
#include <protocol/laws/witnesses.hpp>
#include <protocol/model/error.hpp>
#include <protocol/model/node.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/testing/detail/laws/configurations.hpp>
#include <quorate/testing/detail/laws/leaders.hpp>
#include <quorate/testing/detail/laws/logs.hpp>
#include <quorate/testing/detail/laws/promises.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

/// Which laws are asked about the nodes of the model, and when: after every input of every core, in
/// every script and in every step of a search. The facts are what the disks hold, never what a core
/// believes. A broken law fails the script with a sentence.
namespace model {

/// Laws that a test leaves out for a while, to see what the others object to by themselves.
struct laws_left_out {
    static inline bool of_each_change = false;  ///< what a change owes as it begins
    static inline bool of_loss = false;         ///< O3, and O4 among leaders
    static inline bool of_one_node = false;     ///< all that `hold` reports
};

/// What a law says of this node, if it says anything.
template <class Terms>
void hold(scripted_node<Terms> const& n, std::string const& why) {
    if (!why.empty() && !laws_left_out::of_one_node) broken(n.name() + " " + why);
}

template <class Terms>
class judge {
public:
    using node = scripted_node<Terms>;
    using nodes = boost::container::small_vector<node const*, 8>;

    /// What no leader of a later term may lack.
    laws::committed_log<model_entry> committed;
    /// No disk lost or forgot what it said to hold, and no message is made by hand: then no node
    /// may stop itself, and a leader can show the votes.
    bool sound = false;

    /// The node has accepted an order to fall back; it has reported the end of that order.
    void on_order(node const& n, any_system const& system) {
        on_order_ended(n);
        orders_.push_back({n.self, n.start, system, {}});
    }
    void on_order_ended(node const& n) {
        std::erase_if(orders_, [&](order const& o) { return o.who == n.self; });
    }

    /// As a message leaves.
    static void check_promise(node const& from, quorate::message const& m) {
        hold(from, laws::promise_is_durable(
                       laws::disk_facts<model_entry>{from.durable.ballot, from.durable.log,
                                                     from.written.log},
                       m));
    }
    /// And what it says to hold is what the leader has there.
    static void check_ack(nodes const& all, node const& from, quorate::message const& m) {
        auto const* r = std::get_if<quorate::messages::append_reply>(&m.body);
        auto const* leader = r && r->accepted ? find(all, m.to.id) : nullptr;
        if (leader && leads(*leader) && leader->core->current_term() == m.term)
            hold(from, laws::copy_is_true(leader->written.log, from.durable.log, r->matched));
    }

    /// After each input of `n`, before its new commit index is noted as reported.
    void check(nodes const& all, node const& n) {
        if (n.core) {
            check_core(n);
            check_history(all, n, n.commit);
        }
        check_logs(all, n);
        check_protection(all);
    }
    /// The same in parts: what is new in office and commit; what `n` alone can show; and what its
    /// log and its disk owe to the others.
    void check_history(nodes const& all, node const& n, quorate::log_index commit_before) {
        check_office(all, n);
        check_commit(all, n, commit_before);
    }
    static void check_core(node const& n) {
        auto const& written = n.written;
        auto const base = written.base.at;
        hold(n, laws::core_knows_its_disk(*n.core, written.ballot, written.log, base));
        hold(n, laws::counts_by_its_configuration(*n.core));
        hold(n, laws::base_is_covered(base.index, n.core->commit(),
                                      n.core->state().snapshot.at.index));
        hold(n, laws::term_before_entries(n.durable.ballot.term, n.durable.last_id().term));
        hold(n, laws::commit_rises(n.commit, n.core->commit(), written.last()));
        auto const newest = laws::newest_configuration(written.log);
        hold(n, laws::newest_decides(n.core->configuration_id(), n.core->configuration(),
                                     written.id_at(newest),
                                     newest ? written.at(newest)->configuration.get() : nullptr));
    }
    void check_logs(nodes const& all, node const& n) const {
        for (auto const* other : all) {
            if (other->self == n.self) continue;
            check_matching(n, *other, n.written.log, other->written.log);
            check_matching(n, *other, n.durable.log, other->durable.log);
            if (sound) check_copies(n, *other), check_copies(*other, n);
        }
    }

    /// Only the newest leader's report counts: an older one cannot know that it is deposed.
    void check_protection(nodes const& all) const {
        auto const* const leader = leaders_.empty() ? nullptr : find(all, newest_leader().id);
        if (!leader || !leads(*leader) || leader->core->exposed_since()) return;
        auto const& c = *leader->core->configuration();
        if (!c.has_witness()) return;
        std::vector<laws::voter_log> voters;
        for (auto const* n : all)
            if (c.is_voter(n->self) && n->durable.joined != quorate::in_repair)
                voters.push_back({n->self, n->durable.is_half_installed() ? quorate::log_id{}
                                                                          : n->durable.last_id()});
        hold(*leader, laws::protection_is_true(voters, rule{c}));
    }

    /// A base has the configuration there, and what a change half done there needs.
    static void check_base(node const& n, quorate::log_base const& base) {
        auto const& log = n.written.log;
        std::vector<quorate::core::logged_configuration<any_system>> wanted;
        for (auto at : laws::kept_configurations(log, base.at.index))
            wanted.push_back({{log[at.value - 1].term, at}, *log[at.value - 1].configuration});
        if (decoded<Terms>(base) != wanted)
            broken(n.name() + " writes a base without the configurations there");
    }
    /// As a write reaches the disk that takes away the beginning of the log.
    static void check_arrival(node const& n, image const& before) {
        hold(n,
             laws::arrival_is_kept(says_arrived(before, n.self), says_arrived(n.durable, n.self)));
    }

    /// Before what stands behind `last` leaves a disk of this term.
    void check_cut(node const& n, image const& disk, quorate::term of_disk,
                   quorate::log_index last) const {
        hold(n, laws::cut_spares_commits(committed, disk.log, of_disk, last));
    }
    /// A core that stops itself says that somebody lost data; in a sound world nobody did.
    [[noreturn]] static void stops(node const& n, quorate::errc why) {
        broken(n.name() + " stops by itself: " + text(why));
    }

    static void check_read(node const& n, std::uint64_t token, quorate::log_index sees,
                           std::size_t committed_when_asked) {
        auto const why = laws::read_is_fresh(sees.value, committed_when_asked);
        if (!why.empty()) broken("read " + text(token) + " on " + n.name() + " " + why);
    }

    /// As a leader writes a configuration, before that is in its log.
    static void check_change(node const& n, configuration const& next) {
        if (laws_left_out::of_each_change) return;
        auto const& log = n.written.log;
        auto const at = laws::newest_configuration(log);
        if (!at) broken(n.name() + " changes a configuration that it does not have");
        auto const& now = *n.written.at(at)->configuration;
        auto const commit = n.core->commit();
        bool const own_term = n.core->term_at(commit) == n.core->current_term();
        auto const say = [&](std::string const& why) {
            if (!why.empty())
                broken(n.name() + " " + why + ": from " + quorate::membership::to_text(now) +
                       " to " + quorate::membership::to_text(next));
        };
        say(laws::change_is_due({own_term, at <= commit, meet(now, next)}));
        say(laws::numbers_are_kept(log, next));
        say(laws::names_differ(next));
    }

    /// What was, and matters to what may still be: `f(term of the leader, entry)` for what is
    /// committed, and `g(term, who, start)` for who led.
    template <class F, class G>
    void for_each_fact(F f, G g) const {
        for (std::size_t i = 0; i < committed.size(); ++i) f(committed.in[i], committed.entries[i]);
        for (auto const& [term, reign] : leaders_) g(term, reign.who, reign.start);
    }

private:
    struct order {
        quorate::member_id who;
        quorate::start_number start;
        any_system system;
        quorate::term won;  ///< the term that the node has won since the order
    };

    std::map<quorate::term, laws::reign> leaders_;
    std::vector<order> orders_;

    quorate::member_id newest_leader() const { return leaders_.rbegin()->second.who; }
    static node const* find(nodes const& all, quorate::node_id id) {
        auto const at = std::ranges::find(all, id, [](node const* n) { return n->self.id; });
        return at == all.end() ? nullptr : *at;
    }
    static bool leads(node const& n) {
        return n.core && n.core->current_role() == quorate::role::leader;
    }

    void check_office(nodes const& all, node const& n) {
        if (!leads(n)) return;
        auto const term = n.core->current_term();
        laws::reign const now{n.self, n.start};
        auto const [known, is_new] = leaders_.try_emplace(term, now);
        if (auto const why = laws::one_leader(term, known->second, now); !why.empty()) broken(why);
        if (!is_new) return;
        for (order& o : orders_)
            if (o.who == n.self && o.start == n.start) o.won = term;
        if (sound) check_elected(all, n);
        if (!laws_left_out::of_loss)
            hold(n, laws::leader_is_complete(committed, term, n.written.log));
        if (std::ranges::count(n.written.log, held_command::removed, &model_entry::command) != 0)
            broken(n.name() + " leads, and has a blank in place of a command");
    }
    /// The disks of an election quorum hold its votes, or have gone on to a later term.
    static void check_elected(nodes const& all, node const& n) {
        auto const t = n.core->current_term();
        auto const* c = n.core->configuration();
        if (!c) broken(n.name() + " leads without a configuration");
        hold(n,
             laws::leader_is_elected(
                 t, [&](auto voted) { return rule{*c}.elects(voted); }, on(all, [&](node const& v) {
                     auto const& b = v.durable.ballot;
                     return b.term > t || b == quorate::ballot{t, n.self};
                 })));
    }

    void check_commit(nodes const& all, node const& n, quorate::log_index before) {
        auto const commit = n.core->commit();
        if (commit == before) return;
        bool const leading = leads(n);
        auto const& log = n.written.log;
        if (leading) check_durable(all, n, commit);
        for (auto i = quorate::next(before); i <= commit; i = quorate::next(i))
            if (log[i.value - 1].configuration) check_changed(all, n, i, leading);
        if (!(leading && laws_left_out::of_loss))
            hold(n, laws::same_commits(committed, log, {1}, commit));
        if (!leading) hold(n, laws::leader_commits_first(committed.size(), commit));
        while (committed.size() < commit.value) {
            if (leading) check_command(all, n, {committed.size() + 1});
            committed.push(log[committed.size()], n.core->current_term());
        }
        if (leading && !laws_left_out::of_loss) check_later_leaders(all, n, commit);
    }
    /// Whether an election quorum may commit this entry (rule: only-an-order-falls-back). The
    /// leader's own entries up to there have no command, and none follows the ordered system.
    bool may_fall_back(node const& n, quorate::log_index at) const {
        auto const o = std::ranges::find(orders_, n.self, &order::who);
        auto const term = n.core->current_term();
        if (!Terms::elections_must_meet || o == orders_.end() || o->won != term) return false;
        for (std::size_t i = 0; i < at.value; ++i) {
            auto const& e = n.written.log[i];
            if (e.term != term) continue;
            auto const* const c = e.configuration.get();
            bool const is_ordered = c && !c->target && c->current.quorum == o->system;
            if (e.command != held_command::none || (is_ordered && i + 1 < at.value)) return false;
        }
        return true;
    }
    /// O5: the disks of a commit quorum of `c` hold this entry of the leader.
    void check_stored(nodes const& all, node const& n, configuration const& c,
                      quorate::log_index at) const {
        auto const decides = [&](auto held) {
            return rule{c}.commits(held) || (may_fall_back(n, at) && rule{c}.elects(held));
        };
        hold(n, laws::commit_is_durable(at, decides, holds(all, *n.written.at(at), at)));
    }
    /// O5, by the last configuration appended.
    void check_durable(nodes const& all, node const& n, quorate::log_index commit) const {
        hold(n, laws::counts_own_term(n.core->current_term(), n.written.id_at(commit)));
        auto const* c = n.core->configuration();
        if (!c) broken(n.name() + " commits without a configuration");
        check_stored(all, n, *c, commit);
    }
    static void check_command(nodes const& all, node const& leader, quorate::log_index at) {
        auto const& entry = *leader.written.at(at);
        auto const& c = *leader.core->configuration();
        if (entry.command == held_command::none || !c.has_witness()) return;
        std::vector<quorate::member_id> holders;
        for (auto const* n : all) {
            auto const* const copy = n->durable.at(at);
            if (c.is_voter(n->self) && copy && *copy == entry &&
                copy->command != held_command::removed)
                holders.push_back(n->self);
        }
        hold(leader, laws::command_is_stored(at, holders));
    }
    /// A change that is committed is the only one of its configuration, and a commit quorum of what
    /// it brings holds it.
    void check_changed(nodes const& all, node const& n, quorate::log_index at, bool leading) const {
        auto const& log = n.written.log;
        hold(n, laws::one_change_of_each(committed, log, at));
        if (!leading || at.value <= committed.size()) return;
        check_stored(all, n, *log[at.value - 1].configuration, at);
    }
    static void check_later_leaders(nodes const& all, node const& n, quorate::log_index commit) {
        for (auto const* other : all)
            if (leads(*other) && n.core->current_term() < other->core->current_term())
                hold(n, laws::later_leader_holds(n.written.log, commit, other->core->current_term(),
                                                 other->self.id, other->written.log));
    }

    /// O8 on the disk: as far as a leader believes that a follower's log is its own, it is, unless
    /// that one has gone on to a later term.
    static void check_copies(node const& leader, node const& follower) {
        if (!leads(leader)) return;
        auto const& theirs = follower.durable;
        if (leader.core->current_term() < theirs.ballot.term) return;
        auto const& s = leader.core->state();
        auto const at = s.voters.position(follower.self);
        if (!at) return;
        auto const match = std::get<quorate::core::leader>(s.office).peers[*at].match;
        hold(follower, laws::copy_is_true(leader.written.log, theirs.log, match));
    }
    using log_type = std::vector<model_entry>;
    static void check_matching(node const& a, node const& b, log_type const& of_a,
                               log_type const& of_b) {
        auto const why = laws::logs_match(of_a, of_b);
        if (!why.empty()) broken("the logs of " + a.name() + " and " + b.name() + ": " + why);
    }

    /// Says which nodes decide by a configuration. It asks the quorum systems one by one and uses
    /// nothing of the core for that: otherwise a mistake of the core would hide itself.
    struct rule {
        configuration const& c;

        template <class Pred>
        bool commits(Pred pred) const {
            return all_decide(pred, [](any_system const& q, quorate::slot_set s) {
                return quorate::commits(q, s);
            });
        }
        template <class Pred>
        bool elects(Pred pred) const {
            return all_decide(pred, [](any_system const& q, quorate::slot_set s) {
                return quorate::elects(q, s);
            });
        }

    private:
        template <class Pred, class Decide>
        bool all_decide(Pred pred, Decide decide) const {
            auto const by = [&](electorate const& e) {
                return decide(e.quorum, quorate::slots_where(e.quorum, [&](quorate::node_id id) {
                                  auto const* m = e.find(id);
                                  return m && pred(m->who);
                              }));
            };
            return by(c.current) && (!c.joint || by(*c.target));
        }
    };

    static bool meet(configuration const& i, configuration const& j) {
        std::vector<quorate::member_id> all;
        for (auto const* c : {&i, &j})
            c->for_each_member([&](auto const& m) {
                bool const votes = c->is_voter(m.who);
                if (votes && std::ranges::find(all, m.who) == all.end()) all.push_back(m.who);
            });
        return laws::quorums_meet(all, rule{i}, rule{j}, Terms::elections_must_meet);
    }

    /// Is this true of the member's node?
    template <class Pred>
    static auto on(nodes const& all, Pred pred) {
        return [&all, pred](quorate::member_id who) {
            auto const* n = find(all, who.id);
            return n && n->self == who && pred(*n);
        };
    }
    /// Has its disk this entry?
    static auto holds(nodes const& all, model_entry const& entry, quorate::log_index at) {
        return on(all, [&entry, at](node const& n) {
            auto const* there = n.durable.at(at);
            return there && *there == entry;
        });
    }
};

}  // namespace model

#endif
