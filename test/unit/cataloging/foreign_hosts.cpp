// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/cataloging/detail/foreign_hosts.hpp>
#include <quorate/core/detail/entry_batch.hpp>
#include <string>
#include <vector>
#include "scene.hpp"

// (rule: second-catalogs-yield)
BOOST_AUTO_TEST_SUITE(cataloging_foreign_hosts)

using namespace catalog_test;

address_map addresses(ids const& hosts) {
    address_map all;
    for (auto const id : hosts) all[{id}] = "h:" + std::to_string(id);
    return all;
}

struct two_catalogs {
    binding own{.catalog = {{2, 2}}, .hosts = addresses({1, 2})};
    claim other{{{1, 1}}, addresses({1, 2, 3, 4}), true};
    std::vector<first_member> list{{{1}, "h:1"}, {{2}, "h:2"}};
    bool is_unused = true;

    two_catalogs() { own.suspended[binding::probation_mark] = {}; }
    bool yields_to(std::uint64_t host, bool is_restored = false) const {
        return cataloging::must_yield(own, is_restored, {host}, other, list, is_unused);
    }
};

BOOST_FIXTURE_TEST_CASE(a_catalog_yields_only_to_one_that_had_all_its_hosts, two_catalogs) {
    BOOST_TEST(!yields_to(2));  // it has returned with an old disk
    BOOST_TEST(yields_to(3, true));
    other.hosts[{2}] = "elsewhere:2";
    BOOST_TEST(!yields_to(3));
    other.hosts = addresses({1, 3, 4});
    BOOST_TEST(!yields_to(3));
}

BOOST_FIXTURE_TEST_CASE(a_host_without_a_leader_stops_no_restore, two_catalogs) {
    other.has_leader = false;
    BOOST_TEST((yields_to(3) && !yields_to(3, true)));
}

/// The other catalog has never had the hosts 1 and 2, but its hosts list them.
struct shared_list : two_catalogs {
    shared_list() { claim_with(list); }
    void claim_with(std::vector<first_member> const& theirs) {
        other.hosts = addresses({3, 4});
        add_list(other, theirs);
        host_message received;
        BOOST_REQUIRE(decode_message(encode_message(other), received));
        other = std::get<claim>(received);
    }
};

BOOST_FIXTURE_TEST_CASE(a_catalog_yields_to_hosts_that_list_its_founders, shared_list) {
    BOOST_TEST(yields_to(3));
    own.hosts = addresses({1, 2, 5});
    BOOST_TEST(yields_to(3));
    claim_with({{{1}, "h:1"}, {{2}, "h:22"}});
    BOOST_TEST(!yields_to(3));
    claim_with({{{1}, "h:1"}});
    BOOST_TEST(!yields_to(3));
}

BOOST_FIXTURE_TEST_CASE(a_retired_host_with_the_new_list_stops_no_service, shared_list) {
    BOOST_TEST(!yields_to(3, true));
    other.has_leader = false;
    BOOST_TEST(!yields_to(3));
    other.has_leader = true;
    own.suspended.clear();
    BOOST_TEST(!yields_to(3));
}

BOOST_FIXTURE_TEST_CASE(a_catalog_with_data_yields_to_no_list, shared_list) {
    is_unused = false;
    BOOST_TEST(!yields_to(3));
    other.hosts = addresses({1, 2, 3});  // the other catalog has recorded its hosts
    BOOST_TEST(yields_to(3));
}

BOOST_AUTO_TEST_CASE(only_a_whole_log_shows_that_a_group_had_no_command) {
    log_stores::memory log;
    auto const append = [&](entry_kind kind) {
        bytes_view const payload;
        log.append(driver::seal_run({{1}, next(log.last())}, kind, {&payload, 1}));
    };
    append(entry_kind::blank);
    append(entry_kind::blank);
    BOOST_TEST(is_without_commands(log));
    append(entry_kind::command);
    BOOST_TEST(!is_without_commands(log));
    append(entry_kind::blank);
    BOOST_TEST(!is_without_commands(log));
    log_base base{{{1}, {3}}, {}};
    base.configurations.push_back({{{1}, {1}}, {}});
    log.reset_to(base);
    BOOST_TEST(!is_without_commands(log));
}

BOOST_FIXTURE_TEST_CASE(a_catalog_does_not_yield_to_the_hosts_that_it_lists, shared_list) {
    list = {{{3}, "h:3"}, {{4}, "h:4"}};
    BOOST_TEST(!yields_to(3));
    claim_with(list);
    BOOST_TEST(!yields_to(3));
}

BOOST_FIXTURE_TEST_CASE(without_probation_a_host_follows_only_its_own_catalog, two_catalogs) {
    own.suspended.clear();
    other.has_yielded = true;
    BOOST_TEST((!yields_to(2) && !yields_to(3)));
    other.catalog = own.catalog;
    BOOST_TEST((yields_to(2) && !yields_to(3)));
}

BOOST_FIXTURE_TEST_CASE(the_hosts_of_a_replaced_catalog_are_not_foreign, two_catalogs) {
    foreign_hosts heard;
    BOOST_TEST(heard.hear(own.catalog, {3}, other.catalog, 1s));
    own.catalog.replaces[other.catalog.uuid] = {};
    BOOST_TEST((!heard.hear(own.catalog, {3}, other.catalog, 1s) && !heard.contains({3})));
}

BOOST_AUTO_TEST_SUITE_END()
