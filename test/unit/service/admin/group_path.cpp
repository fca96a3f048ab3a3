// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/service/detail/admin/group_path.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(service_admin_group_path)

using quorate::service::split_group_path;

BOOST_AUTO_TEST_CASE(a_path_names_a_group_and_a_route_of_its_node) {
    auto const path = split_group_path("/v1/groups/18446744073709551614/members/add").value();
    BOOST_TEST(path.group.value == UINT64_MAX - 1);
    BOOST_TEST(path.rest == "members/add");
    BOOST_TEST(split_group_path("/v1/groups/7").value().rest.empty());
    for (auto const* other : {"/v1/groups", "/v1/groups7", "/v1/status", "/x/v1/groups/7"})
        BOOST_TEST(!split_group_path(other), other);
}

BOOST_AUTO_TEST_CASE(a_group_has_only_one_spelling) {
    for (std::string const id :
         {"", "0", "07", "+7", "-7", "7x", " 7", "%37", "..", "18446744073709551616"})
        BOOST_TEST(!split_group_path("/v1/groups/" + id + "/status").value().group, id);
}

BOOST_AUTO_TEST_SUITE_END()
