// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/driver/detail/autopilot/cluster_search.hpp>
#include <quorate/quorums/majority.hpp>

// (rule: voters-return-once)
BOOST_AUTO_TEST_SUITE(driver_cluster_search)

using quorate::majority;
using configuration = quorate::membership::configuration<majority>;

/// Node 1 has opened the log that a recovery has left of the voters 1 to 3.
struct survivor {
    static constexpr quorate::cluster_id recovered{2, 2};
    static constexpr quorate::member_id self{{1}, {5, 1}};

    static configuration with(majority const& voters, quorate::cluster_id cluster) {
        configuration c;
        c.current.quorum = voters;
        for (auto const id : voters.members())
            c.current.members.push_back({{id, {5, id.value}}, "a"});
        c.era = {cluster, 1};
        number_members(c);
        return c;
    }
    survivor() {
        log.identity.cluster = recovered;
        for (auto const* const c : {&lost, &alone}) {
            quorate::writer entry;
            encode(entry, *c, "terms");
            log.configurations.push_back({{}, quorate::shared_bytes::copy_of(entry.view())});
        }
        BOOST_REQUIRE(quorate::driver::record_recovery(log, search.job.record));
        search.on_opened(log.identity);
    }
    bool owes_votes() const {
        return search.former_configuration() ==
               quorate::driver::string_of(log.configurations.front().payload.view());
    }

    configuration lost = with(majority::of(1, 2, 3), {1, 1});
    configuration alone = with(majority::of(1), recovered);
    quorate::recovered_log log;
    quorate::driver::cluster_search search;
};

BOOST_FIXTURE_TEST_CASE(a_recovery_keeps_the_lost_voters_until_the_system_changes, survivor) {
    BOOST_TEST(!quorate::driver::record_recovery(log, search.job.record));
    search.follow(lost, &lost, self);
    search.follow(alone, &lost, self);
    search.learn_origin(recovered, 7);
    BOOST_TEST((owes_votes() && search.begin_saving() && search.job.record.origin == 7U));
    search.follow(with(majority::of(1, 2), recovered), &lost, self);
    BOOST_TEST(search.former_configuration().empty());
}

BOOST_FIXTURE_TEST_CASE(a_record_of_a_recovery_that_was_not_written_is_saved_later, survivor) {
    search.next_round();
    BOOST_TEST(!search.begin_saving());
    search.job.has_failed = true;
    search.on_opened(log.identity);
    search.next_round();
    BOOST_TEST((search.begin_saving() && owes_votes()));
}

BOOST_AUTO_TEST_SUITE_END()
