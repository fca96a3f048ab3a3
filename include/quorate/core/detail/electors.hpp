// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_ELECTORS_HPP
#define QUORATE_CORE_DETAIL_ELECTORS_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/membership/configuration.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/commit_index.hpp>
#include <quorate/quorums/detail/lease.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::core {

/// Lets a leader skip `electors::commit_value` while its result cannot have risen, so that a round
/// of acknowledgements needs one count, and not one for each member. A gate never supplies a
/// result. It belongs to one configuration, and must be reset when that changes.
struct quorum_gate {
    bool is_open = true;      ///< false: the commit value is at most `floor`
    std::uint64_t floor = 0;  ///< the commit value when the gate was closed
    /// For each half of the configuration, at least the slots whose value exceeds `floor`.
    std::array<slot_set, 2> above{};
    friend bool operator==(quorum_gate const&, quorum_gate const&) = default;
};

/// A configuration prepared for counting. Each member, that is each pair (id, incarnation), has a
/// position 0, 1, 2, ..., and this class knows at which position each slot of a quorum system is; a
/// product has two systems. Code that counts votes, acknowledgements or rounds keeps them by
/// position and asks here. A node that is no member has no position, nor has a vacant seat, so
/// neither ever counts (rule: only-members-count).
template <class Quorum>
class electors {
public:
    electors() = default;
    explicit electors(membership::configuration<Quorum> const& c) {
        members_.reserve(c.current.members.size());
        c.for_each_member([&](membership::member const& m) { members_.push_back(m.who); });
        for (std::size_t at = 0; at < members_.size(); ++at)
            hints_[members_[at].id.value % hints_.size()] = static_cast<std::uint8_t>(at);
        has_witness_ = c.has_witness();
        add(c.current);
        if (c.joint) add(*c.target);
        while (first_voters_ < UINT8_MAX && is_voter(std::size_t{first_voters_})) ++first_voters_;
    }

    /// By position.
    std::vector<member_id> const& members() const { return members_; }
    /// None if it is no member.
    std::optional<std::size_t> position(member_id who) const {
        std::size_t const hint = hints_[who.id.value % hints_.size()];
        if (hint < members_.size() && members_[hint] == who) return hint;
        auto const at = search(who);
        return at == members_.size() ? std::nullopt : std::optional{at};
    }
    /// The position of the first member that has this id, whatever its incarnation; none if none
    /// has.
    std::optional<std::size_t> position_of(node_id id) const {
        auto const at = std::ranges::find(members_, id, &member_id::id);
        if (at == members_.end()) return std::nullopt;
        return static_cast<std::size_t>(at - members_.begin());
    }
    /// Of either half of a product.
    bool is_voter(std::size_t position) const {
        if (position < first_voters_) return true;
        return position < members_.size() && std::ranges::any_of(halves_, [&](half const& h) {
                   return !h.slots[position].empty();
               });
    }
    bool is_voter(member_id who) const {
        auto const at = position(who);
        return at && is_voter(*at);
    }

    /// Whether any member is a witness, with or without a vote.
    bool has_witness() const { return has_witness_; }
    bool is_witness(std::size_t position) const {
        return has_witness_ && quorate::is_witness(members_[position].store);
    }
    /// Whether it votes and stores commands, so that it could lead (rule: witness-never-leads).
    bool is_data_voter(std::size_t position) const {
        return is_voter(position) && !is_witness(position);
    }

    /// Do the members whose position satisfies `pred` form a commit quorum, in a product of both
    /// halves? Never in an empty configuration.
    template <class Pred>
    bool commits(Pred pred) const {
        return decides(pred, [](Quorum const& q, slot_set s) { return quorate::commits(q, s); });
    }
    /// The same for an election quorum.
    template <class Pred>
    bool elects(Pred pred) const {
        return decides(pred, [](Quorum const& q, slot_set s) { return quorate::elects(q, s); });
    }

    /// The largest n such that the members with `value_of(position) >= n` form a commit quorum; 0
    /// if there is none. Given what each member holds, that is the commit index; given the round
    /// that each answered, the confirmed round. (Z25)
    template <class Value>
    std::uint64_t commit_value(Value value_of) const {
        if (halves_.empty()) return 0;
        auto least = ~std::uint64_t{0};
        for (half const& h : halves_) {
            auto const held = [&](std::size_t slot) -> std::uint64_t {
                return h.positions[slot] == vacant ? 0 : value_of(h.positions[slot]);
            };
            least = std::min(least, h.is_sole ? held(0) : quorums::commit_index(h.quorum, held));
        }
        return least;
    }

    /// Like `commit_value` for election quorums, but at least `least`. It takes quadratic time.
    template <class Value>
    [[gnu::cold]] std::uint64_t elect_value(Value value_of, std::uint64_t least) const {
        for (std::size_t i = 0; i < members_.size(); ++i) {
            std::uint64_t const value = value_of(i);
            if (least < value && elects([&](std::size_t at) { return value <= value_of(at); }))
                least = value;
        }
        return least;
    }

    /// Closes the gate until a commit quorum exceeds `floor`, which `commit_value(value_of)` has
    /// just returned. With few voters the gate stays open, because counting them is faster.
    template <class Value>
    void close(quorum_gate& gate, std::uint64_t floor, Value value_of) const {
        if (!is_gated_) return;
        gate = {.is_open = false, .floor = floor};
        for (std::size_t i = 0; i < halves_.size(); ++i)
            gate.above[i] = halves_[i].where([&](std::size_t at) { return floor < value_of(at); });
    }
    /// Must be called when the value of a member rises; one that falls needs no call. Asks each
    /// quorum system at most one question.
    void note_rise(quorum_gate& gate, std::size_t position, std::uint64_t value) const {
        if (gate.is_open || value <= gate.floor) return;
        gate.is_open = true;
        for (std::size_t i = 0; i < halves_.size(); ++i) {
            gate.above[i] = gate.above[i] | halves_[i].slots[position];
            gate.is_open = gate.is_open && (halves_[i].is_sole ||
                                            quorate::commits(halves_[i].quorum, gate.above[i]));
        }
    }

    /// The shortest and the longest lease of the systems that decide (lease.hpp).
    std::pair<duration, duration> leases() const {
        if (halves_.empty()) return {};
        return std::minmax(
            {quorums::lease_of(halves_.front().quorum), quorums::lease_of(halves_.back().quorum)});
    }

    friend bool operator==(electors const&, electors const&) = default;

private:
    static constexpr std::size_t vacant = ~std::size_t{0};
    static constexpr std::size_t ungated_slots_max = 5;

    /// One quorum system of the configuration.
    struct half {
        Quorum quorum;
        std::vector<std::size_t> positions;  // of the quorum's slots
        std::vector<slot_set> slots;         // of each position; empty if it has no vote here
        bool is_sole = false;                // one member decides, and `quorum` is only pending
        friend bool operator==(half const&, half const&) = default;

        template <class Pred>
        slot_set where(Pred pred) const {
            slot_set set;
            for (std::size_t slot = 0; slot < positions.size(); ++slot)
                if (positions[slot] != vacant && pred(positions[slot])) set.insert(slot);
            return set;
        }
    };

    /// The number of members if it is none.
    [[gnu::noinline]] std::size_t search(member_id const& who) const {
        return static_cast<std::size_t>(std::ranges::find(members_, who) - members_.begin());
    }

    void add(membership::electorate<Quorum> const& e) {
        half h{e.quorum, {}, std::vector<slot_set>(members_.size()), bool{*e.sole_voter}};
        for (node_id voter : e.voters()) {
            auto const* m = e.find(voter);
            auto const at = m ? *position(m->who) : vacant;
            if (m) h.slots[at].insert(h.positions.size());
            h.positions.push_back(at);
        }
        is_gated_ = is_gated_ || ungated_slots_max < h.positions.size();
        halves_.push_back(std::move(h));
    }

    template <class Pred, class Rule>
    bool decides(Pred pred, Rule rule) const {
        return !halves_.empty() && std::ranges::all_of(halves_, [&](half const& h) {
            auto const set = h.where(pred);
            return h.is_sole ? !set.empty() : rule(h.quorum, set);
        });
    }

    std::vector<member_id> members_;  // by position, no pair twice
    std::vector<half> halves_;        // one, two in a product, none in an empty configuration
    // By node id modulo this prime: the position that is tried before the members are searched.
    std::array<std::uint8_t, 67> hints_{};
    std::uint8_t first_voters_ = 0;  // all positions below this one vote
    bool is_gated_ = false;
    bool has_witness_ = false;
};

}  // namespace quorate::inline v1::core

#endif
