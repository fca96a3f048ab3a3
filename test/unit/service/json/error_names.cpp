// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <fstream>
#include <quorate/service/detail/json/error_names.hpp>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_json_error_names)

using namespace quorate::service;

BOOST_AUTO_TEST_CASE(the_names_are_the_enumerators_in_their_order) {
    std::ifstream header{QUORATE_TEST_DIR "/../include/quorate/errc.hpp"};
    std::vector<std::string> declared;
    std::string line;
    while (std::getline(header, line) && !line.starts_with("enum class errc")) {
    }
    while (std::getline(header, line) && !line.starts_with("}"))
        if (line.size() > 4 && 'a' <= line[4] && line[4] <= 'z')
            declared.push_back(line.substr(4, line.find_first_of(" ,", 4) - 4));
    BOOST_CHECK_EQUAL_COLLECTIONS(declared.begin(), declared.end(), error_names.begin(),
                                  error_names.end());
    BOOST_TEST(error_name(quorate::errc::not_leader) == "not_leader");
}

BOOST_AUTO_TEST_SUITE_END()
