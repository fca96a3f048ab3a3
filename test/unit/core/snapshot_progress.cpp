// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: only-real-progress-counts)

#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/core/detail/snapshot_progress.hpp>

BOOST_AUTO_TEST_SUITE(core_snapshot_progress)

using namespace quorate;

namespace {

/// A leader during a change. Each report comes a second after the last.
struct change {
    core::leader leader;
    instant now;

    change() { leader.catching_up.get_or_make(); }
    bool counts(core::peer& from, std::uint64_t snapshot, std::uint64_t bytes) {
        now += std::chrono::seconds{1};
        core::note_received_bytes(leader, from, {{}, {}, {{1}, {snapshot}}, bytes, 1000}, now);
        return leader.catching_up->received == now;
    }
};

struct fetch {
    core::incoming_snapshot in;
    instant now;

    bool counts(std::uint64_t bytes) {
        now += std::chrono::seconds{1};
        auto const before = in.done;
        core::note_fetched(in, bytes, 1000, now);
        BOOST_TEST((in.moved == now) == (before < in.done));
        return before < in.done;
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_change_counts_the_bytes_of_five_snapshots_for_each_member) {
    change c;
    core::peer failing;
    for (std::uint64_t snapshot = 1; snapshot <= 300; ++snapshot) {
        BOOST_TEST(!c.counts(failing, snapshot, 0));
        BOOST_TEST(c.counts(failing, snapshot, 100 + snapshot) == (snapshot <= 5));
    }
    core::peer slow;
    for (std::uint64_t bytes = 1; bytes <= 300; ++bytes) BOOST_TEST(c.counts(slow, 300, bytes));
    BOOST_TEST(!c.counts(slow, 300, 300));
}

BOOST_AUTO_TEST_CASE(a_member_that_waits_for_its_turn_uses_no_attempt) {
    change c;
    core::peer p;
    for (std::uint64_t snapshot = 1; snapshot <= 20; ++snapshot) c.counts(p, snapshot, 0);
    BOOST_TEST(c.counts(p, 20, 1));
}

BOOST_AUTO_TEST_CASE(a_restarted_member_may_receive_the_same_bytes_five_times) {
    change c;
    core::peer p;
    for (int run = 1; run <= 20; ++run) {
        BOOST_TEST(!c.counts(p, 1, 0));
        BOOST_TEST(c.counts(p, 1, 100) == (run <= 5));
    }
    BOOST_TEST(c.counts(p, 1, 101));
}

BOOST_AUTO_TEST_CASE(a_fetch_that_begins_again_counts_five_times_and_then_only_if_it_gets_further) {
    fetch f;
    for (int attempt = 1; attempt <= 20; ++attempt) {
        BOOST_TEST(f.counts(10) == (attempt <= 5));
        BOOST_TEST(f.counts(900) == (attempt <= 5));
        BOOST_TEST(!f.counts(900));
    }
    BOOST_TEST(f.counts(901));
    BOOST_TEST(f.in.of - f.in.done == 99U);
}

BOOST_AUTO_TEST_CASE(a_new_session_or_term_gives_a_fetch_five_more_attempts) {
    auto const offer = [](std::uint64_t term, std::uint64_t session) {
        return message{{}, {}, {term}, {}, messages::snapshot_offer{{session}, 0, {}, {}}};
    };
    fetch f;
    f.in.offer = offer(1, 1);
    for (auto const& m : {offer(1, 1), offer(1, 2), offer(2, 2)})
        for (int attempt = 1; attempt <= 20; ++attempt) {
            core::note_offer(f.in, m);
            BOOST_TEST(f.counts(10) == (attempt <= 5));
            BOOST_TEST(f.counts(900) == (attempt <= 5));
        }
}

BOOST_AUTO_TEST_SUITE_END()
