// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SPEC_TRACE_HPP
#define QUORATE_TEST_SPEC_TRACE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iostream>
#include <map>
#include <quorate/message.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

/// Writes what a run does, for check_trace.py. Nodes are numbered from 1, and entries from 0, in
/// the order of their first mention. A LOG is the number of its last entry.
///
///     run SEED SEQUENTIAL SEES_COMMITS
///     node NODE IS_WITNESS
///     entry PARENT TERM             for a configuration, the next three lines follow
///     numbers NODE NUMBER ...       its member numbers
///     commit_quorums SET...         its minimal quorums; node n is bit n of a SET
///     election_quorums SET...
///     disk NODE TERM VOTE LOG IS_DAMAGED IS_SNAPSHOT    one write has become durable
///     loss NODE LOG                 the node has found its log damaged
///     report NODE TERM              it tells the leader of that term so
///     win NODE TERM LOG             it has become the leader, and has appended nothing yet
///     append TERM LOG               the leader's log in memory has grown
///     commit TERM LOG               the leader has committed; only if SEES_COMMITS
///     apply LOG                     some node's commit index has risen
///     order NODE                    the node has accepted an order to fall back
///     order_ended NODE              it has reported the result, or has crashed
///     read READ TERM                a client asks a node that is in this term
///     request READ NODE             that node asks its leader for the read index
///     arrive READ                   the read or its request reaches the leader
///     confirm NODE TERM             the node answers a heartbeat as a follower of that term
///     answer READ INDEX
///     end [FAILURE]
namespace spec {

/// What tells an entry from the others that follow the same log.
struct entry_facts {
    quorate::term term;
    std::uint64_t content = 0;
    bool is_configuration = false;
};

class trace {
public:
    trace(std::uint64_t seed, bool sequential, bool sees_commits) {
        line("run", {seed, sequential, sees_commits});
    }

    void line(char const* kind, std::vector<std::uint64_t> const& words) {
        text_ += kind;
        for (auto const word : words) text_.append(" ").append(std::to_string(word));
        text_ += '\n';
    }
    /// Prints the whole run. Returns false if the output is closed.
    bool end(std::string failure) {
        std::ranges::replace(failure, '\n', ' ');
        return (std::cout << text_ << "end " << failure << '\n' << std::flush).good();
    }

    /// The number of a node; 0 for no node.
    std::uint64_t node(quorate::member_id who) {
        if (!who) return 0;
        auto const [at, is_new] = nodes_.try_emplace(who, nodes_.size() + 1);
        if (is_new) line("node", {at->second, quorate::is_witness(who.store)});
        return at->second;
    }
    std::size_t entries() const { return entries_.size(); }

    /// The number of the log that consists of the first `size` entries of `log`. Calls
    /// `describe(entry)` for each new configuration, which must call `configuration`.
    ///
    /// A witness's blank is the entry of that term and position. In any other log, an entry with
    /// other content is another entry, so a blank there does not match the leader's command.
    template <class Entry, class Facts, class Describe>
    std::uint64_t log(quorate::member_id owner, std::vector<Entry> const& log, std::size_t size,
                      Facts facts_of, Describe describe) {
        bool const is_witness = quorate::is_witness(owner.store);
        std::uint64_t at = 0;
        for (std::size_t i = entries_.empty() ? 0 : 1; i < std::min(size, log.size()); ++i) {
            entry_facts const facts = facts_of(log[i]);
            auto const parent = at;
            at = i == 0 ? 0 : find(parent, facts, is_witness && !facts.is_configuration);
            if (at != 0) continue;
            at = entries_.size();
            if (i != 0) entries_[parent].next.push_back(at);
            entries_.push_back({facts, {}});
            line("entry", {parent, facts.term.value});
            if (facts.is_configuration) describe(log[i]);
        }
        return at;
    }

    /// `commits(has)` and `elects(has)` tell whether the members of which `has(member_id)` is true
    /// are a quorum.
    template <class Commits, class Elects>
    void configuration(std::map<quorate::member_id, quorate::member_number> const& members,
                       Commits commits, Elects elects) {
        std::vector<std::uint64_t> numbers;
        std::uint64_t all = 0;
        for (auto const& [who, number] : members) {
            all |= std::uint64_t{1} << node(who);
            numbers.insert(numbers.end(), {node(who), number.value});
        }
        line("numbers", numbers);
        line("commit_quorums", minimal_sets(all, commits));
        line("election_quorums", minimal_sets(all, elects));
    }

    /// Asks the quorum systems themselves, so that a mistake in the core's counting cannot hide.
    template <class Configuration>
    void configuration(Configuration const& c) {
        std::map<quorate::member_id, quorate::member_number> members;
        c.for_each_member([&](auto const& m) { members[m.who] = m.number; });
        auto const by = [&c](bool is_election) {
            return [&c, is_election](auto has) {
                auto const decides = [&](auto const& e) {
                    auto const slots = quorate::slots_where(e.quorum, [&](quorate::node_id id) {
                        auto const* const m = e.find(id);
                        return m && has(m->who);
                    });
                    return is_election ? e.quorum.elects(slots) : e.quorum.commits(slots);
                };
                return decides(c.current) && (!c.joint || decides(*c.target));
            };
        };
        configuration(members, by(false), by(true));
    }

    /// Call for each message that leaves a node.
    void sent(quorate::message const& m) {
        auto const* const append = std::get_if<quorate::messages::append_reply>(&m.body);
        auto const* const beat = std::get_if<quorate::messages::heartbeat_reply>(&m.body);
        if ((append && append->repairs) || (beat && beat->repairs))
            line("report", {node(m.from), m.term.value});
    }

private:
    struct entry {
        entry_facts facts;
        std::vector<std::uint64_t> next;
    };

    /// Returns 0 if no such entry follows `parent`.
    std::uint64_t find(std::uint64_t parent, entry_facts const& facts, bool is_blank) const {
        for (auto const at : entries_[parent].next) {
            auto const& known = entries_[at].facts;
            if (known.term == facts.term && known.is_configuration == facts.is_configuration &&
                (is_blank || known.content == facts.content))
                return at;
        }
        return 0;
    }

    /// Tries the subsets of `all` in ascending order, so that a set follows its own subsets.
    template <class Decides>
    std::vector<std::uint64_t> minimal_sets(std::uint64_t all, Decides decides) const {
        std::vector<std::uint64_t> found;
        std::uint64_t set = 0;
        do {
            auto const is_within = [&](std::uint64_t smaller) { return (smaller & ~set) == 0; };
            auto const has = [&](quorate::member_id m) { return (set >> nodes_.at(m) & 1U) != 0; };
            if (std::ranges::none_of(found, is_within) && decides(has)) found.push_back(set);
            set = (set - all) & all;
        } while (set != 0);
        return found;
    }

    std::string text_;
    std::map<quorate::member_id, std::uint64_t> nodes_;
    std::vector<entry> entries_;
};

/// The body of `main`. `print_run(seed)` returns false if the output is closed.
template <class PrintRun>
int for_each_seed(std::vector<std::string> const& arguments, PrintRun print_run) {
    auto const is_number = [](std::string const& word) {
        return !word.empty() && word.size() < 19 &&
               word.find_first_not_of("0123456789") == std::string::npos;
    };
    if (arguments.size() != 2 || !std::ranges::all_of(arguments, is_number)) {
        std::cerr << "give two numbers: the first seed, and how many seeds to run\n";
        return 2;
    }
    std::uint64_t const first = std::stoull(arguments[0]);
    for (auto seed = first; seed < first + std::stoull(arguments[1]); ++seed)
        if (!print_run(seed)) return 1;
    return 0;
}

}  // namespace spec

#endif
