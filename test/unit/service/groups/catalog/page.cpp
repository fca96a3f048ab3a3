// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/service/detail/groups/catalog/page.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(service_catalog_page)

using namespace quorate;
using namespace quorate::service;

struct two_zones {
    host_status own;
    catalog_status all{.phase = catalog_phase::settled, .leader = {1}, .is_complete = true};

    two_zones() {
        own.id = {1};
        own.state = run_state::running;
        for (std::uint64_t id = 1; id <= 3; ++id)
            all.hosts.push_back({.id = {id},
                                 .zone = id == 2 ? "west" : "east",
                                 .health = host_health::working,
                                 .replicas = 100 + id});
        all.zones = {{"east"}, {"west"}};
    }
    std::size_t place_of(char const* part) const {
        return catalog_page(own, all, "shards", 9, false, "").body.find(part);
    }
    bool shows(char const* part) const { return place_of(part) != std::string::npos; }
};

BOOST_FIXTURE_TEST_CASE(hosts_are_listed_and_summed_by_zone, two_zones) {
    BOOST_TEST(place_of(">204<") < place_of(">103<"));
    BOOST_TEST(
        (place_of(">103<") < place_of("Zone west") && place_of("Zone west") < place_of("Host 2")));
    all.hosts[1].zone = "";
    BOOST_TEST((shows("No zone") && !shows("Zone west")));
}

BOOST_FIXTURE_TEST_CASE(only_complete_figures_say_what_may_fail, two_zones) {
    BOOST_TEST(shows("Any one host or zone may fail"));
    all.zones[0].needed_by = 5;
    BOOST_TEST((shows("Any one host may fail") && shows("without zone east") &&
                shows("Needed by 5 groups")));
    BOOST_TEST(!shows("only copies"));
    *all.zones[0].sole_copies = 2;
    BOOST_TEST(shows("May have the only copies of writes in 2 groups"));
    all.hosts[0].needed_by = all.hosts[2].needed_by = 1;
    BOOST_TEST((shows("Do not stop hosts 1, 3.") && shows("May fail")));
    all.is_complete = false;
    BOOST_TEST((!shows("May fail") && !shows("Any one host")));
    own.is_disk_hung = true;
    BOOST_TEST(shows("The disk of this host is not responding"));
}

BOOST_FIXTURE_TEST_CASE(texts_of_other_hosts_stay_text, two_zones) {
    auto& h = all.hosts[1];
    all.text = h.zone = h.address = h.admin_address = "`<script>`'";
    all.zones[1] = {h.zone, 1};
    all.moves = all.troubles = {{{7}, h.zone}};
    BOOST_TEST((shows(html_text("<script>").c_str()) && !shows("<script")));
}

BOOST_FIXTURE_TEST_CASE(data_that_would_not_fit_is_a_warning, two_zones) {
    BOOST_TEST(!shows("Disk space"));  // the sizes are not known yet
    all.has_margins = true;
    auto& space = *all.hosts[0].space;
    space = {.capacity_bytes = 100ULL << 30U, .free_bytes = 30ULL << 30U};
    BOOST_TEST((shows("'Used'>70 GiB") && shows("'Free'>30 GiB") && shows("'Free'>?")));
    BOOST_TEST(!shows("elsewhere"));
    space.has_forecast = true;
    BOOST_TEST(shows("Fits elsewhere"));
    space.stranded = 2;
    BOOST_TEST(
        (shows("2 replicas need a further host") && verdict_of(all).severity == severity::good));
    space.missing_bytes = 12U << 20U;
    BOOST_TEST((shows("others lack 12 MiB") && verdict_of(all).severity == severity::warning));
    all.is_complete = false;
    BOOST_TEST(!shows("elsewhere"));
}

BOOST_AUTO_TEST_SUITE_END()
