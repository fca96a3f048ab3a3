// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_LOG_VIEW_HPP
#define QUORATE_CORE_DETAIL_LOG_VIEW_HPP

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <optional>
#include <quorate/membership/configuration.hpp>
#include <quorate/types.hpp>
#include <span>
#include <utility>
#include <vector>

namespace quorate::inline v1::core {

/// A configuration entry in the log of this node, decoded.
template <class Quorum>
struct logged_configuration {
    log_id at;
    membership::configuration<Quorum> value;
    friend bool operator==(logged_configuration const&, logged_configuration const&) = default;
};

/// The terms of a log as runs: all that the protocol needs to know of its entries. Invariant: runs
/// ascend in term and index and cover (base, last].
class term_view {
public:
    term_view() = default;
    term_view(log_id base, log_index last, std::vector<term_run> runs)
        : base_{base}, last_{last}, runs_{std::move(runs)} {}

    log_index last_index() const { return last_; }
    log_id last_id() const { return {runs_.empty() ? base_.term : runs_.back().term, last_}; }
    log_id base() const { return base_; }
    std::vector<term_run> const& runs() const { return runs_; }

    /// Nothing if the entry is compacted or beyond the end. Its term is then unknown, and not 0: a
    /// leader that took it for 0 would probe as if both logs agreed before their first entry
    /// (rule: unknown-is-not-term-zero; Z20).
    std::optional<term> term_at(log_index i) const {
        if (i == base_.index) return base_.term;
        if (i < base_.index || last_ < i) return std::nullopt;
        return run_of(i)->term;
    }
    bool holds(log_id id) const { return term_at(id.index) == id.term; }

    /// Appends `count` entries of term `t`. Precondition: no entry has a higher term.
    void append(term t, std::uint64_t count) {
        assert(runs_.empty() || runs_.back().term <= t);
        if (count == 0) return;
        if (runs_.empty() || runs_.back().term != t) runs_.push_back({t, next(last_)});
        last_ = last_ + count;
    }
    /// Drops the entries behind `last`. Precondition: base <= last <= last_index().
    void truncate_after(log_index last) {
        assert(base_.index <= last && last <= last_);
        last_ = last;
        while (!runs_.empty() && last_ < runs_.back().first) runs_.pop_back();
    }
    /// Forgets the entries up to `at`. Precondition: base <= at <= last_index().
    void compact_to(log_index at) {
        assert(base_.index <= at && at <= last_);
        base_ = {*term_at(at), at};
        if (at == last_) return runs_.clear();
        runs_.erase(runs_.cbegin(), run_of(quorate::next(at)));
        runs_.front().first = quorate::next(at);
    }
    /// Drops all entries. From now on the log begins behind `at`.
    void reset_to(log_id at) { *this = {at, at.index, {}}; }

    /// The last entry at or before `bound.index` whose term is at most `bound.term`; the base is
    /// one of them. Another log that holds `bound` may agree with this one up to there, and no
    /// further. Leader and follower both ask this and so skip whole terms: they find the point of
    /// agreement in O(terms) round trips, not one entry at a time (Raft 5.3, Z22).
    ///
    /// Nothing if the logs can agree only before the base, or only there in another term. If this
    /// gave the base then, a leader would ask about the base for ever
    /// (rule: snapshot-where-the-log-ends).
    std::optional<log_id> last_at_most(log_id bound) const {
        auto i = std::min(bound.index, last_);
        for (auto run = runs_.rbegin(); run != runs_.rend(); ++run) {
            if (i < run->first) continue;
            if (run->term <= bound.term) return log_id{run->term, i};
            i = run->first - 1;
        }
        if (i < base_.index || bound.term < base_.term) return std::nullopt;
        return base_;
    }

    friend bool operator==(term_view const&, term_view const&) = default;

private:
    std::vector<term_run>::const_iterator run_of(log_index i) const {
        auto run = std::prev(runs_.end());  // nearly always the last
        if (run->first <= i) return run;
        return std::prev(std::ranges::upper_bound(runs_, i, {}, &term_run::first));
    }

    log_id base_;
    log_index last_;
    std::vector<term_run> runs_;
};

/// The log of a node as its core sees it. The configuration is a function of this log: the newest
/// configuration entry, committed or not. When that entry is cut off, the configuration is again
/// the one before (rule: newest-configuration-decides; Z36).
template <class Quorum>
class log_view : public term_view {
public:
    using configurations = std::vector<logged_configuration<Quorum>>;

    log_view() = default;
    log_view(term_view terms, configurations found)
        : term_view{std::move(terms)}, configurations_{std::move(found)} {}

    /// The newest one; null if there is none. Valid until the log changes.
    logged_configuration<Quorum> const* configuration() const {
        return configurations_.empty() ? nullptr : &configurations_.back();
    }
    /// The one before the newest; null if this log does not know it.
    logged_configuration<Quorum> const* configuration_before() const {
        return configurations_.size() < 2 ? nullptr : &configurations_[configurations_.size() - 2];
    }
    /// Is it a member of the first configuration of the log? A log that was cut beyond entry 1 does
    /// not know that any more: its oldest configuration may be a later one.
    bool began_with(member_id who) const {
        return base().index <= log_index{1} && !configurations_.empty() &&
               configurations_.front().value.is_member(who);
    }
    /// What a log or a snapshot must keep that begins behind `at`: the newest configuration up to
    /// there, whatever was appended behind it. If that is a change half done, the one before it
    /// stands in front: without it a leader that gives the change up would not know whose seats
    /// fell vacant (rule: base-keeps-its-configuration).
    std::span<logged_configuration<Quorum> const> configurations_at(log_index at) const {
        auto const index_of = [](auto const& c) { return c.at.index; };
        auto const end = std::ranges::upper_bound(configurations_, at, {}, index_of);
        auto first = end;
        if (first != configurations_.begin()) --first;
        if (first != end && first->value.target && first != configurations_.begin()) --first;
        return {first, end};
    }
    /// The member number of this pair (id, incarnation), which every configuration with the pair
    /// repeats; none if no configuration here has it.
    member_number number_of(member_id who) const {
        auto const* m = find(who);
        return m ? m->number : member_number{};
    }
    /// The member as the newest configuration names it that has it; null if none has.
    membership::member const* find(member_id who) const {
        for (auto c = configurations_.rbegin(); c != configurations_.rend(); ++c)
            if (auto const* m = c->value.find(who)) return m;
        return nullptr;
    }
    /// Precondition: its entry is in the log, behind the newest configuration.
    void add_configuration(logged_configuration<Quorum> c) {
        assert(holds(c.at));
        assert(configurations_.empty() || configurations_.back().at.index < c.at.index);
        configurations_.push_back(std::move(c));
    }
    /// Drops the entries behind `last`, and the configurations among them.
    void truncate_after(log_index last) {
        term_view::truncate_after(last);
        while (!configurations_.empty() && last < configurations_.back().at.index)
            configurations_.pop_back();
    }
    /// Forgets the entries up to `at`, but not the configuration there.
    void compact_to(log_index at) {
        auto const kept = configurations_at(at).data() - configurations_.data();
        configurations_.erase(configurations_.begin(), configurations_.begin() + kept);
        term_view::compact_to(at);
    }
    /// Drops all entries, and begins behind `at` with the configurations there.
    void reset_to(log_id at, configurations there) {
        configurations_ = std::move(there);
        term_view::reset_to(at);
    }

    friend bool operator==(log_view const&, log_view const&) = default;

private:
    configurations configurations_;  // ascending by index; the first ones may be those of the base
};

}  // namespace quorate::inline v1::core

#endif
