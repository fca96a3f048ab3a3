// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_QUORUM_SUITE_HPP
#define QUORATE_TESTING_QUORUM_SUITE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <array>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/quorum_kind.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/lease.hpp>
#include <quorate/quorums/gate_tree.hpp>
#include <quorate/quorums/id_list.hpp>
#include <quorate/quorums/obligations.hpp>
#include <quorate/term_policy.hpp>
#include <quorate/testing/detail/finding_list.hpp>
#include <ranges>
#include <string>
#include <vector>

/// Checks what every quorum system must do. The result is a list of findings; an empty list is
/// good. There is no test framework inside, so any framework can print the list.
///
///     auto findings = quorate::testing::quorum_suite<quorate::sequential_terms>(my_system{...});
///
/// Give it each value that your clusters use. Up to 16 members every set is asked about, and the
/// answer is a proof. Beyond that, sets are drawn from `seed`, and the answer is a search.
/// `commit_index` always gets a sample.
///
/// The suite does not check `renamed` and `from_tree`; a node refuses an unsafe result of them.
namespace quorate::inline v1::testing {

/// Asks one system, and notes what it does wrong.
template <quorum_system Q>
class quorum_probe : public finding_list {
public:
    quorum_probe(Q const& q, std::uint64_t seed)
        : q_{q}, count_{std::ranges::size(q.members())}, random_{seed} {}

    void members() {
        expect(0 < count_ && count_ <= quorum_members_max, "members: must return 1 to 32 members");
        expect(id_list::make(q_.members()).has_value(), "members: IDs must be unique, not 0");
        expect(std::ranges::equal(q_.members(), q_.members()), "members: must never change");
    }
    void value() {
        Q copy = q_;
        expect(copy == q_, "operator==: a copy of a quorum system must equal the original");
        copy = Q{};
        expect(Q{} == copy, "operator==: default-constructed quorum systems must be equal");
    }
    /// Asks one rule along random chains of growing sets.
    void chains(question which) {
        for (int chain = 0; chain < 200; ++chain) {
            slot_set s;
            bool before = quorums::decides(q_, which, s);
            while (s != slot_set::first(count_)) {
                s.insert(static_cast<std::size_t>(draw() % count_));
                bool const now = quorums::decides(q_, which, s);
                expect(now || !before, "commits, elects: a superset of a quorum must be a quorum");
                expect(now == quorums::decides(q_, which, s),
                       "commits, elects: the same set must get the same answer each time");
                before = now;
            }
            expect(before, "commits, elects: the set of all members must be a quorum");
        }
    }
    /// Checks that the gates that the system describes decide as the system does.
    void gates(question which) {
        if constexpr (quorums::gate_described<Q>) {
            auto const tree = q_.gates(which);
            if (!tree) return;
            expect((tree->members() - slot_set::first(count_)).empty(),
                   "gates: the threshold rules that describe the system must refer only to its "
                   "members");
            for_sets([&](slot_set s) {
                expect(
                    tree->decides(s) == quorums::decides(q_, which, s),
                    "gates: its threshold rules must accept the same node sets as the system does");
            });
        }
    }
    /// The laws of a symmetric system are checked only for its commit quorums.
    void symmetry() {
        if (quorums::split_quorum_rule<Q> &&
            (quorums::symmetric_quorum_rule<Q> || quorums::is_symmetric(q_)))
            for_sets([&](slot_set s) {
                expect(commits(q_, s) == elects(q_, s),
                       "symmetric: if commits and elects differ, it must return false, and the "
                       "type must have no is_quorum");
            });
    }
    void commit_index() {
        std::array<std::uint64_t, quorum_members_max> indexes{};
        auto const held = [&](std::size_t slot) { return indexes[slot]; };
        auto const is_committed = [&](std::uint64_t index) {
            slot_set holders;
            for (std::size_t slot = 0; slot < count_; ++slot)
                if (index <= held(slot)) holders.insert(slot);
            return commits(q_, holders);
        };
        if constexpr (requires {
                          { q_.commit_index(held) } -> std::same_as<std::uint64_t>;
                      })
            for (std::uint64_t i = 0; i < 500; ++i) {
                // Small ranges give ties, and large ones exceed 32 bits.
                for (auto& index : indexes) index = draw() >> (i % 2 == 0 ? 62U : 8U);
                auto const found = q_.commit_index(held);
                expect(is_committed(found) && !is_committed(found + 1),
                       "commit_index: must return the highest index that a commit quorum holds");
            }
    }
    void encoding() {
        writer out;
        quorums::encode_quorum(out, q_);
        reader in{out.view()};
        auto const back = quorums::decode_quorum<Q>(in);
        expect(back && in.done(), "encoding: decoding must accept and consume all encoded bytes");
        if (!back) return;
        expect(*back == q_, "encoding: the decoded value must equal the original");
        expect(std::ranges::equal(back->members(), q_.members()),
               "encoding: a decoded value must list its members in the same order");
        expect(quorums::lease_of(*back) == quorums::lease_of(q_),
               "encoding: a decoded value must have the same lease");
        for_sets([&](slot_set s) {
            expect(commits(*back, s) == commits(q_, s) && elects(*back, s) == elects(q_, s),
                   "encoding: a decoded value must have the same quorums");
        });
        writer again;
        quorums::encode_quorum(again, *back);
        expect(std::ranges::equal(out.view(), again.view()),
               "encoding: equal values must encode to the same bytes");
        again.u64(0);
        reader longer{again.view()};
        expect(quorums::decode_quorum<Q>(longer) == back && longer.remaining() == 8,
               "encoding: decode must accept further bytes after the value, and leave them unread");
        for (std::size_t size = 0; size < out.size(); ++size) {
            reader part{out.view().first(size)};
            auto const cut = quorums::decode_quorum<Q>(part);
            expect(!cut || !part.ok(), "encoding: truncated bytes must be rejected");
        }
        garbage({out.view().begin(), out.view().end()});
    }
    void name() {
        expect(quorums::kind_fits(Q::name, kind_of(q_)),
               "name: kind() must return the type's static `name`, or a kind that `name` lists");
    }

private:
    template <class F>
    void for_sets(F check) {
        if (count_ > quorums::truth_table::members_max)
            for (int i = 0; i < 20000; ++i) check(slot_set{draw() & draw_mask()});
        else
            for (std::uint64_t s = 0; s < std::uint64_t{1} << count_; ++s) check(slot_set{s});
    }
    /// Checks that no bytes make a value that breaks its own contract: what is decoded encodes to
    /// the same bytes again.
    void garbage(std::vector<std::byte> bytes) {
        auto const head = 4 + quorums::name_head(Q::name).size();
        for (int i = 0; i < 2000 && head < bytes.size(); ++i) {
            auto altered = bytes;
            for (auto changes = 1 + draw() % 3; changes != 0; --changes)
                altered[head + draw() % (bytes.size() - head)] = static_cast<std::byte>(draw());
            reader in{altered};
            auto const q = quorums::decode_quorum<Q>(in);
            if (!q || !in.done()) continue;
            writer again;
            quorums::encode_quorum(again, *q);
            expect(std::ranges::equal(again.view(), altered),
                   "encoding: a value decoded from altered bytes must encode to those bytes");
            expect(altered == bytes || *q != q_,
                   "operator==: values with different encodings must not be equal");
            auto const all = slot_set::first(std::ranges::size(q->members()));
            expect(commits(*q, all) && elects(*q, all),
                   "encoding: decode must reject bytes that give a system in which all members "
                   "together are no quorum");
        }
    }
    std::uint64_t draw() { return codecs::splitmix64(random_); }
    std::uint64_t draw_mask() { return slot_set::first(count_).bits(); }

    Q const& q_;
    std::size_t count_;
    std::uint64_t random_;
};

/// Everything that `q` does wrong as a system for such terms.
template <term_policy Terms, quorum_system Q>
std::vector<std::string> quorum_suite(Q const& q, std::uint64_t seed = 1) {
    static_assert(check_quorum_system<Q>());
    quorum_probe<Q> probe{q, seed};
    probe.members();
    if (!probe.findings.empty())
        return probe.findings;  // the rest would ask about slots that do not exist
    probe.value();
    for (auto which : {question::commits, question::elects}) {
        probe.chains(which);
        probe.gates(which);
    }
    probe.symmetry();
    probe.commit_index();
    probe.encoding();
    probe.name();
    auto const laws = broken_laws<Terms>(q);
    for (broken_law const& b : laws.broken())
        probe.findings.push_back("unsafe quorum system: " + to_text(b, laws.nodes()));
    return probe.findings;
}

}  // namespace quorate::inline v1::testing

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
