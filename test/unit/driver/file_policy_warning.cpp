// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/driver/file_policy_warning.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(driver_file_policy_warning)

using quorate::log_stores::system_files;

namespace {

template <class Key>
struct keyed_files : system_files {
    Key key{};
};
struct comparable_files : keyed_files<std::string> {
    bool operator==(comparable_files const& other) const { return key == other.key; }
};
struct stateless_files : system_files {};

std::string warning(auto const& log, auto const& snapshots) {
    auto const* const text = quorate::driver::file_policy_warning(log, snapshots);
    return text ? text : "";
}

template <class Files>
void check_keys(Files const& one, Files const& other) {
    BOOST_TEST(warning(one, Files{}).starts_with("options.store.files is set, but"));
    BOOST_TEST(warning(one, one) == "");
    BOOST_TEST(warning(one, other) == "");
    BOOST_TEST(warning(Files{}, Files{}) == "");
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_key_that_only_the_log_has_is_reported) {
    check_keys<keyed_files<std::uint64_t>>({{}, 1}, {{}, 2});
    check_keys<comparable_files>({{{}, "a"}}, {{{}, "b"}});
    keyed_files<std::string> const opaque{};
    BOOST_TEST(warning(opaque, opaque).ends_with("operator=="));
}

BOOST_AUTO_TEST_CASE(a_file_policy_that_only_the_log_has_is_reported) {
    BOOST_TEST(warning(stateless_files{}, system_files{}).starts_with("the log and the snap"));
    BOOST_TEST(warning(stateless_files{}, stateless_files{}) == "");
    BOOST_TEST(warning(system_files{}, system_files{}) == "");
}

BOOST_AUTO_TEST_SUITE_END()
