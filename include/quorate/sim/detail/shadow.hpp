// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_SHADOW_HPP
#define QUORATE_SIM_DETAIL_SHADOW_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <quorate/entry_run.hpp>
#include <quorate/log_store.hpp>
#include <quorate/testing/detail/laws/logs.hpp>
#include <quorate/testing/detail/laws/promises.hpp>
#include <quorate/types.hpp>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::sim {

/// What the oracles keep of an entry.
struct stamp {
    quorate::term term;
    std::uint32_t crc = 0;
    std::uint64_t command = 0;      ///< its number; 0: no command
    std::size_t configuration = 0;  ///< its number (known_configurations); 0: none
    std::uint64_t bytes = 0;        ///< in the log
    friend bool operator==(stamp const&, stamp const&) = default;
};

/// What a store holds, with a stamp for each entry. Those that were compacted stay here, since
/// later entries are judged by them.
struct shadow_state {
    quorate::ballot ballot;
    log_index joined;
    cluster_id cluster;
    std::size_t base = 0;                     ///< the entries up to here were compacted
    std::vector<stamp> log;                   ///< entry i at i - 1
    std::vector<std::size_t> configurations;  ///< the indices of those in the log, ascending

    bool has(log_id at) const {
        return at.index.value <= log.size() &&
               (!at.index || log[at.index.value - 1].term == at.term);
    }
    log_id last() const { return {log.empty() ? term{} : log.back().term, {log.size()}}; }
    /// Has the disk lost entries, which the node has not got back?
    bool repairs() const { return joined == in_repair; }

    /// Of the entries after `from`, up to `to`. `has_blanks`: the log is that of a witness.
    std::uint64_t bytes_between(log_index from, log_index to, bool has_blanks = false) const {
        std::uint64_t sum = 0;
        for (auto i = from.value; i < std::min<std::uint64_t>(to.value, log.size()); ++i)
            sum += has_blanks && log[i].command != 0 ? entry_header_size : log[i].bytes;
        return sum;
    }
};

/// How many snapshots nodes have made of their own state, and have received and gone on with.
struct snapshot_counts {
    std::uint64_t made = 0;
    std::uint64_t installed = 0;
    std::string difference;  ///< between the states of members, as a leader told it
};

/// The model of one store: what was staged, what of that is durable, and so what a recovery may
/// find. A store must give back everything that a `sync` covered. Of what was staged later it may
/// give back a part: the operations up to any one of them, in the order of staging.
class shadow {
public:
    struct operation {
        enum class kind : std::uint8_t { ballot, joined, bind, truncate, append, compact, reset };
        kind what = kind::ballot;
        quorate::ballot ballot{};
        cluster_id cluster{};
        log_index at{};                ///< truncate: keep up to here; joined: where; the new base
        std::vector<stamp> entries{};  ///< append; of a reset, all up to the new base
    };

    shadow_state const& staged() const { return staged_; }
    shadow_state const& durable() const { return durable_; }
    start_number start() const { return start_; }
    incarnation store() const { return store_; }
    std::uint64_t applied_commands() const { return applied_commands_; }
    /// Has the node sent a part of this snapshot?
    bool has_sent(snapshot_id const& id) const { return sent_.contains(id); }
    void note_sent(snapshot_id const& id) { sent_.insert(id); }

    /// The node stages an operation. Returns a line if that breaks O2, O4 or O6, else nothing.
    std::string stage(operation const& op) {
        std::string wrong;
        auto const say = [&wrong](char const* oracle, std::string const& why) {
            if (!why.empty()) wrong = oracle + (": " + why);
        };
        if (op.what == operation::kind::ballot)
            say("O6", testing::laws::one_vote_per_term(staged_.ballot, op.ballot));
        if (op.what == operation::kind::append && !op.entries.empty())
            say("O2",
                testing::laws::term_before_entries(staged_.ballot.term, op.entries.back().term));
        if (op.what == operation::kind::truncate && op.at.value < applied_index_)
            wrong = "O4: entry " + std::to_string(applied_index_) +
                    " was truncated after it was applied";
        apply(staged_, op);
        return wrong;
    }
    /// Keeps a staged operation until a sync covers it.
    void push(operation op) { pending_.push_back(std::move(op)); }
    /// A sync begins. It covers the operations that are pending now, unless it was submitted early.
    /// Its batch then carries the same mark as the previous one.
    void begin_sync() {
        taken_ = early_ != 0 ? early_ : pending_.size();
        taken_over_ = early_ != 0 ? marked_ : durable_.log.size();
        early_ = 0;
    }
    /// The next sync is submitted while one is in flight.
    void submit_next_sync() { early_ = pending_.size() - taken_; }
    /// The sync has succeeded: what it covers is durable.
    void synced() {
        // A batch carries a mark: how far the log was durable when the batch was written. A sync
        // that covers no operation writes no batch.
        bool const writes = taken_ != 0;
        for (; taken_ != 0; --taken_) {
            auto const& op = pending_.front();
            if (op.what == operation::kind::truncate || op.what == operation::kind::reset)
                taken_over_ = std::min<std::size_t>(taken_over_, op.at.value);
            apply(durable_, op);
            pending_.pop_front();
        }
        if (writes) marked_ = taken_over_;
    }

    /// A new run begins with what recovery found. Returns a line if no crash explains that, or if
    /// it breaks O6, else nothing.
    std::string reopen(recovered_log const& found) {
        auto state = explain(found);
        bool const known = state.has_value();
        if (known) durable_ = std::move(*state);
        marked_ = std::min(marked_, durable_.log.size());
        bool const moved = start_.value < found.start.value;
        bool const same_store = !store_ || store_ == found.identity.store;
        pending_.clear();
        taken_ = early_ = 0;
        staged_ = durable_;
        applied_index_ = applied_commands_ = 0;
        start_ = found.start;
        store_ = found.identity.store;
        if (!same_store) return "O6: the store's identity changed";
        if (!moved)
            return "O6: start number " + std::to_string(found.start.value) + " was used before";
        return known ? "" : unexplained(found);
    }

    /// The disk has lost entries, and the store knows it: this is what is left, with this log. What
    /// the node has promised besides must be there; otherwise returns a line. If the log begins
    /// anew behind an entry of a later term, the node is in that term now, and has no vote in it.
    std::string lose(recovered_log const& found, std::vector<stamp> log) {
        auto state = durable_;
        auto const has_promises = [&] {
            auto const entered = std::max(state.ballot, ballot{found.base.term, {}},
                                          [](auto& a, auto& b) { return a.term < b.term; });
            return entered == found.ballot && state.cluster == found.identity.cluster;
        };
        for (auto const& op : pending_) {
            if (has_promises()) break;
            apply(state, op);
        }
        if (!has_promises()) return "lost its term, vote or cluster ID: " + unexplained(found);
        state.ballot = found.ballot;
        state.joined = found.joined;
        apply(state, {.what = operation::kind::reset, .entries = std::move(log)});
        state.base = found.base.index.value;
        durable_ = std::move(state);
        pending_.clear();
        return "";
    }

    /// The state that a crash left if recovery found this: what is durable, and the first few of
    /// the pending operations. None if no crash explains what was found.
    std::optional<shadow_state> explain(recovered_log const& found) const {
        if (matches(durable_, found)) return durable_;
        auto state = durable_;
        for (auto const& op : pending_) {
            apply(state, op);
            if (matches(state, found)) return state;
        }
        return std::nullopt;
    }
    /// What to say of a recovery that no crash explains.
    std::string unexplained(recovered_log const& found) const {
        auto const line = [](std::uint64_t last, term t, log_index joined) {
            auto const told = joined ? ", joined at " + std::to_string(joined.value) : "";
            return "entry " + std::to_string(last) + " and ballot term " + std::to_string(t.value) +
                   told;
        };
        return "found up to " + line(found.last.value, found.ballot.term, found.joined) +
               "; durable was " + line(durable_.log.size(), durable_.ballot.term, durable_.joined);
    }
    /// Up to here the entries are durable, and so is a mark that says so. Bad bytes up to here are
    /// damage and no torn tail, so recovery must refuse them.
    std::size_t marked() const { return std::min(marked_, durable_.log.size()); }

    /// The machine was given its `count`-th command; it may have been loaded with those before.
    /// Gives the index of the command; 0 if the log has none.
    log_index apply(std::uint64_t count) {
        while (applied_index_ < staged_.log.size()) {
            ++applied_index_;
            if (staged_.log[applied_index_ - 1].command == 0) continue;
            if (++applied_commands_ < count) continue;
            return {applied_index_};
        }
        return {};
    }

private:
    static void apply(shadow_state& s, operation const& op) {
        switch (op.what) {
            case operation::kind::ballot: s.ballot = op.ballot; break;
            case operation::kind::joined: s.joined = op.at; break;
            case operation::kind::bind: s.cluster = op.cluster; break;
            case operation::kind::truncate:
                s.log.resize(std::min<std::size_t>(s.log.size(), op.at.value));
                while (!s.configurations.empty() && s.log.size() < s.configurations.back())
                    s.configurations.pop_back();
                break;
            case operation::kind::compact:
                s.base = std::max<std::size_t>(s.base, op.at.value);
                break;
            case operation::kind::reset:
                s.log.clear();
                s.configurations.clear();
                append(s, op.entries);
                s.base = s.log.size();
                break;
            case operation::kind::append: append(s, op.entries); break;
        }
    }
    static void append(shadow_state& s, std::vector<stamp> const& entries) {
        for (stamp const& e : entries) {
            s.log.push_back(e);
            if (e.configuration != 0) s.configurations.push_back(s.log.size());
        }
    }
    static bool matches(shadow_state const& s, recovered_log const& found) {
        if (s.ballot != found.ballot || s.joined != found.joined) return false;
        if (s.cluster != found.identity.cluster) return false;
        if (s.log.size() != found.last.value) return false;
        auto const base = s.base == 0 ? log_id{} : log_id{s.log[s.base - 1].term, {s.base}};
        if (base != found.base) return false;
        std::size_t run = 0;
        for (std::size_t i = s.base; i < s.log.size(); ++i) {
            while (run + 1 < found.terms.size() && found.terms[run + 1].first.value <= i + 1) ++run;
            if (found.terms.empty() || found.terms[run].term != s.log[i].term) return false;
        }
        return true;
    }

    shadow_state staged_;
    shadow_state durable_;
    std::deque<operation> pending_;  ///< staged, and not known to be durable
    std::size_t taken_ = 0;          ///< so many of these the running sync covers
    std::size_t early_ = 0;          ///< so many after those were submitted early
    std::size_t taken_over_ = 0;     ///< entries that were durable as that sync began
    std::size_t marked_ = 0;         ///< the last mark that is durable
    std::size_t applied_index_ = 0;  ///< the machine was given the commands up to here
    std::uint64_t applied_commands_ = 0;
    start_number start_;
    incarnation store_;
    std::set<snapshot_id> sent_;
};

}  // namespace quorate::inline v1::sim

#endif
