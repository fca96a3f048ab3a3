// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/membership/survival.hpp>
#include <quorate/service/detail/page/working_voters.hpp>
#include <random>
#include <stdexcept>
#include <string>
#include <support/sample_views.hpp>
#include <support/seeds.hpp>

BOOST_AUTO_TEST_SUITE(service_page_working_voters)

namespace service = quorate::service;
using namespace sample_views;
using quorate::slot_set;

namespace {

service::failure_margin margin(cluster_view const& v) {
    return service::write_margin(v.quorum, service::working_now(v));
}

/// A weighted majority of members and inner gates. If `repeats`, a member may occur in several.
std::string random_gate(std::mt19937_64& random, std::uint64_t& next, bool repeats, int depth) {
    std::string parts;
    std::uint64_t total = 0;
    for (auto count = 2 + random() % 3; count != 0; --count) {
        auto const weight = 1 + random() % 5 / 3;
        if (!parts.empty()) parts += ", ";
        if (depth != 0 && random() % 3 == 0) parts += random_gate(random, next, repeats, depth - 1);
        else parts += std::to_string(repeats ? 1 + next++ % 6 : ++next);
        parts += ":" + std::to_string(weight);
        total += weight;
    }
    return std::to_string(total / 2 + 1) + " of (" + parts + ")";
}

/// One or two random systems, some with a vacant seat.
configuration random_configuration(std::mt19937_64& random) {
    auto const half = [&] {
        for (;;) {
            std::uint64_t next = random() % 2;
            auto const text = random_gate(random, next, random() % 3 == 0, 1);
            try {
                auto e = voters(text, random() % 12);
                if (next <= 8 && e.decides()) return e;
            } catch (std::invalid_argument const&) {  // a member is twice in one gate
            }
        }
    };
    configuration c{half(), {}};
    c.joint = random() % 3 == 0;
    if (c.joint) c.target = half();
    return c;
}

}  // namespace

BOOST_AUTO_TEST_CASE(with_all_up_it_agrees_with_survival_of) {
    for (std::uint64_t seed = 0; seed < test::stories(200); ++seed) {
        BOOST_TEST_INFO_SCOPE("seed " << seed);
        std::mt19937_64 random{seed};
        auto const c = random_configuration(random);
        auto const wanted = quorate::membership::survival_of(c).what->works;
        for (auto const& v : {view(c), without_gates(view(c))}) {
            BOOST_TEST(margin(v).survived == wanted.failures_survived);
            BOOST_TEST(margin(v).indispensable.bits() == wanted.indispensable.bits());
        }
    }
}

BOOST_AUTO_TEST_CASE(with_some_down_it_agrees_with_trying_every_set) {
    for (std::uint64_t seed = 0; seed < test::stories(300); ++seed) {
        BOOST_TEST_INFO_SCOPE("seed " << seed);
        std::mt19937_64 random{seed};
        auto const v = view(random_configuration(random));
        auto const all = slot_set::first(v.quorum.voters.size());
        auto const some = [&] {
            return all - slot_set{random() & (random() >> 1U) & (random() >> 2U)};
        };
        service::working_voters const working{{some(), some()}};
        auto const survives = [&](slot_set down) {
            return v.quorum.commits(working.committing - down) &&
                   v.quorum.elects(working.electing - down);
        };
        int least = all.size();
        for (std::uint64_t bits = 0; bits <= all.bits(); ++bits)
            if (slot_set const down{bits}; down.size() < least && !survives(down))
                least = down.size();
        for (auto const& quorum : {v.quorum, without_gates(v).quorum}) {
            auto const m = service::write_margin(quorum, working);
            BOOST_TEST(m.fatal.size() == least);
            BOOST_TEST(!survives(m.fatal));
            if (least != 0) BOOST_TEST(m.survived + 1 == static_cast<std::size_t>(least));
        }
    }
}

BOOST_AUTO_TEST_CASE(a_seat_stays_vacant_although_its_id_votes_in_the_new_system) {
    auto const m = margin(joint_view(voters(majority_text(3), 3), voters(majority_text(3))));
    BOOST_TEST(m.survived == 0U);
    BOOST_TEST(m.indispensable.bits() == 0b011U);
}

BOOST_AUTO_TEST_CASE(a_repair_takes_the_vote_and_a_refusal_takes_the_acknowledgement) {
    auto v = view(majority_text(3));
    member(v, 2).repairs = true;
    member(v, 3).refuses = true;
    BOOST_TEST(service::working_now(v).committing.bits() == 0b011U);
    BOOST_TEST(service::working_now(v).electing.bits() == 0b101U);
}

BOOST_AUTO_TEST_CASE(the_largest_majority_is_exact) {
    auto const m = margin(with_down(view(majority_text(32)), {5, 6}));
    BOOST_TEST(m.survived == 13U);
    BOOST_TEST(m.fatal.size() == 14);
}

BOOST_AUTO_TEST_CASE(the_search_is_bounded_and_then_gives_a_lower_bound) {
    auto v = without_gates(view(majority_text(32)));
    std::size_t calls = 0;
    v.quorum.commits = [&calls, commits = v.quorum.commits](slot_set s) {
        ++calls;
        return commits(s);
    };
    auto const m = margin(v);
    BOOST_TEST(m.survived == 2U);
    BOOST_TEST(m.fatal.empty());
    BOOST_TEST(calls <= 2 * service::failure_margin::tries_max + 1);
}

// (rule: witness-keeps-positions)
BOOST_AUTO_TEST_CASE(a_server_with_the_newest_entries_must_remain) {
    namespace views = sample_views;
    auto const five = views::view(views::majority_text(5), 5);
    for (auto const& all : {five, views::without_gates(five)}) {
        auto const margin = [](views::cluster_view const& v) {
            return quorate::service::write_margin(v.quorum, quorate::service::working_now(v));
        };
        BOOST_TEST(margin(all).survived == 2U);
        auto const two = margin(views::exposed(all, {3, 4}));
        BOOST_TEST(two.survived == 1U);
        BOOST_TEST(two.fatal.bits() == 0b11U);
        // Only the leader is certain to have what the witness gets.
        BOOST_TEST(margin(views::exposed(all, {})).indispensable.bits() == 1U);
    }
}

BOOST_AUTO_TEST_CASE(a_full_or_lagging_voter_is_no_margin) {
    for (auto const trouble :
         {&service::member_view::is_full, &service::member_view::is_far_behind}) {
        auto v = view(majority_text(3));
        BOOST_TEST(service::dispensable_voters(v).bits() == 0b111U);
        member(v, 3).*trouble = true;
        BOOST_TEST(margin(v).survived == 0U);
        BOOST_TEST(service::dispensable_voters(v).bits() == 0b100U);
    }
}

BOOST_AUTO_TEST_SUITE_END()
