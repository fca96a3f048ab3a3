// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/analysis/write_copies.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/membership/plan.hpp>
#include <quorate/membership/survival.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <string>
#include <variant>
#include <vector>
#include "examples.hpp"

BOOST_AUTO_TEST_SUITE(analysis_write_copies)

using namespace examples;

namespace {

using voters = membership::electorate<threshold_tree>;
using step = membership::configuration<threshold_tree>;

// Here the slot of a node is its id minus 1.
constexpr std::size_t ids = 6;

// Weights and thresholds over some of the ids. Often it is unsafe, or breaks data-decides-alone.
voters random_voters(std::uint64_t& random) {
    auto const below = [&](std::uint64_t end) { return codecs::splitmix64(random) % end; };
    voters e;
    std::string parts;
    std::uint64_t total = 0;
    for (std::uint64_t id = 1; id <= ids; ++id) {
        if (id != 1 && below(4) == 0) continue;
        auto const weight = below(4) == 0 ? 2U : 1U;
        total += weight;
        parts += codecs::concat({id == 1 ? "" : ",", id, ":", weight});
        auto const high = id > 3 && below(4) != 0 ? witness_mark : below(5) == 0 ? 2 : 1;
        e.members.push_back({{{id}, {high, id}}, "host:1"});
    }
    auto const elect = std::min(total, total / 2 + 1 + below(3) / 2);
    auto const commit = std::min(total, total - elect + 1 + below(2));
    e.quorum = threshold_tree::of(codecs::concat(
        {"commit ", commit, " of (", parts, ") elect ", elect, " of (", parts, ")"}));
    return e;
}

// Tries every set that can hold the newest write, with every set that fails and every candidate.
class brute_force {
public:
    explicit brute_force(step const& c) : c_{c} {
        c.for_each_member([&](membership::member const& m) {
            if (!c.is_voter(m.who)) return;
            all_.insert(m.who.id.value - 1);
            if (!is_witness(m.who.store)) data_.insert(m.who.id.value - 1);
        });
        for_each_set([&](slot_set s) {
            if (decides(question::commits, s)) exposed.push_back(s);
            if (decides(question::commits, s) && (s - data_).empty()) unexposed.push_back(s);
        });
    }

    std::size_t copies(std::vector<slot_set> const& holders) const {
        auto least = holders.empty() ? 0 : data_.size();
        for (auto const s : holders) least = std::min(least, (s & data_).size());
        return static_cast<std::size_t>(least);
    }
    bool has_all_copies(slot_set zone, std::vector<slot_set> const& holders) const {
        return std::ranges::any_of(holders,
                                   [&](slot_set s) { return ((s & data_) - zone).empty(); });
    }
    bool survives(slot_set down) const {
        return std::ranges::all_of(unexposed.empty() ? exposed : unexposed,
                                   [&](slot_set holders) { return goes_on(all_ - down, holders); });
    }
    std::size_t failures_survived() const {
        auto fatal = all_.size();
        for_each_set([&](slot_set down) {
            if (down.size() < fatal && !survives(down)) fatal = down.size();
        });
        return static_cast<std::size_t>(fatal - 1);
    }

    std::vector<slot_set> exposed;    // the sets that can hold the newest write while exposed
    std::vector<slot_set> unexposed;  // and while protected

private:
    template <class F>
    void for_each_set(F f) const {
        for (std::uint64_t bits = 0; bits >> ids == 0; ++bits)
            if ((slot_set{bits} - all_).empty()) f(slot_set{bits});
    }
    bool decides(question which, slot_set s) const {
        auto const in = [&](voters const& e) {
            auto const is_in = [&](node_id id) { return e.find(id) && s.contains(id.value - 1); };
            return quorums::decides(e.quorum, which, slots_where(e.quorum, is_in));
        };
        return in(c_.current) && (!c_.joint || in(*c_.target));
    }
    // A node that holds the write votes only for a candidate that holds it too.
    bool goes_on(slot_set up, slot_set holders) const {
        for (std::size_t candidate = 0; candidate < ids; ++candidate)
            if ((up & data_).contains(candidate) &&
                decides(question::elects, holders.contains(candidate) ? up : up - holders))
                return decides(question::commits, up);
        return false;
    }

    step const& c_;
    slot_set all_;
    slot_set data_;
};

// Returns whether the step is always exposed. Precondition: a voter of the step is a witness.
bool cross_check(step const& c, slot_set in_zone) {
    std::vector<membership::zone> zones{{"z", {}}};
    for (std::size_t slot = 0; slot < ids; ++slot)
        if (in_zone.contains(slot)) zones[0].nodes.push_back({slot + 1});
    auto const s = membership::survival_of(c, zones);
    BOOST_REQUIRE(s.copies.has_value());
    brute_force const truth{c};
    BOOST_TEST_CONTEXT(to_text(c) << ": " << to_text(s)) {
        BOOST_TEST(s.copies->is_always_exposed == truth.unexposed.empty());
        BOOST_TEST(s.copies->while_protected == truth.copies(truth.unexposed));
        BOOST_TEST(s.copies->while_exposed == truth.copies(truth.exposed));
        BOOST_TEST(s.what->works.failures_survived == truth.failures_survived());
        BOOST_TEST(s.zones_lost.empty() == truth.survives(in_zone));
        bool const always = truth.has_all_copies(in_zone, truth.unexposed);
        BOOST_TEST(!s.copies->zones.empty() == always);
        BOOST_TEST(!s.copies->zones_while_exposed.empty() ==
                   (!always && truth.has_all_copies(in_zone, truth.exposed)));
    }
    return s.copies->is_always_exposed;
}

bool has_voting_witness(step const& c) {
    return c.current.has_witness() || (c.joint && c.target->has_witness());
}

}  // namespace

// (rule: witness-keeps-positions; rule: data-decides-alone)
BOOST_AUTO_TEST_CASE(each_step_of_random_plans_agrees_with_brute_force) {
    std::uint64_t random = 1;
    int joint = 0;
    int always_exposed = 0;
    for (int round = 0; round < 600; ++round) {
        step now{random_voters(random), std::nullopt};
        membership::number_members(now);
        if (membership::make_plan<sequential_terms>(now, now.current).index() != 0) continue;
        auto const planned = membership::make_plan<sequential_terms>(now, random_voters(random));
        if (planned.index() != 0) continue;
        for (auto const& c : std::get<0>(planned).steps) {
            if (!has_voting_witness(c)) continue;
            joint += c.joint ? 1 : 0;
            always_exposed += cross_check(c, slot_set{codecs::splitmix64(random) % 64}) ? 1 : 0;
        }
    }
    BOOST_TEST(joint >= 20);
    BOOST_TEST(always_exposed >= 10);
}

BOOST_AUTO_TEST_CASE(the_text_says_when_exposure_costs_no_copy) {
    BOOST_TEST(disks_text({false, 2, 2}) == "a write is on 2 disks, even while exposed");
}

BOOST_AUTO_TEST_SUITE_END()
