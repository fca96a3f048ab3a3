// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <array>
#include <boost/test/unit_test.hpp>
#include <quorate/log_stores/memory.hpp>
#include <quorate/log_stores/wal_options.hpp>
#include <quorate/node/detail/file_policies.hpp>
#include <quorate/snapshot_stores/file_options.hpp>
#include <quorate/snapshot_stores/memory.hpp>
#include <string>
#include <support/keyed_files.hpp>

// (rule: one-file-policy)
BOOST_AUTO_TEST_SUITE(node_file_policies)

using quorate::log_stores::system_files;
using quorate_test::keyed_files;
namespace checks = quorate::option_checks;

namespace {

template <class Files>
using log_with = quorate::log_stores::wal<Files>;
template <class Files>
using snapshots_with = quorate::snapshot_stores::files_or_memory<Files>;

template <class Log, class Snapshots, bool IsSeparate = false>
struct stores {
    using log_store = Log;
    using snapshot_store = Snapshots;
    static constexpr bool separate_file_policies = IsSeparate;

    bool are_accepted() const { return !checks::validate_file_policies<stores>(*this); }

    typename quorate::options_of<Log>::type store{};
    typename quorate::options_of<Snapshots>::type snapshots{};
};

template <class Files>
bool accepts(Files const& of_log, Files const& of_snapshots) {
    stores<log_with<Files>, snapshots_with<Files>> s;
    s.store.files = of_log;
    s.snapshots.files = of_snapshots;
    return s.are_accepted();
}
template <class Files>
void check_keys(Files const& one, Files const& other) {
    BOOST_TEST(accepts(one, one));
    BOOST_TEST(!accepts(one, other));
    BOOST_TEST(!accepts(one, Files{}));
    BOOST_TEST(!accepts(Files{}, one));
}

struct stateless : system_files {};
struct bytes_only : system_files {
    std::array<char, 32> key{};
};
struct with_a_friend : system_files {
    std::string key;
    friend bool operator==(with_a_friend const& a, with_a_friend const& b) {
        return a.key == b.key;
    }
};
struct inherits_equality : keyed_files {
    int second_key = 0;
};

}  // namespace

BOOST_AUTO_TEST_CASE(the_keys_must_be_equal) {
    check_keys(keyed_files::with(2), keyed_files::with(3));
    check_keys<bytes_only>({{}, {'a'}}, {{}, {'b'}});
    check_keys<with_a_friend>({{}, "a"}, {{}, "b"});
    check_keys<inherits_equality>({{}, 1}, {{}, 2});
    BOOST_TEST(accepts(stateless{}, stateless{}));
    BOOST_TEST(accepts(system_files{}, system_files{}));
}

BOOST_AUTO_TEST_CASE(a_store_in_memory_needs_no_key) {
    BOOST_TEST((stores<log_with<keyed_files>, quorate::snapshot_stores::memory>{}.are_accepted()));
    BOOST_TEST((stores<quorate::log_stores::memory, snapshots_with<keyed_files>>{}.are_accepted()));
}

BOOST_AUTO_TEST_CASE(a_program_may_declare_that_the_policies_differ) {
    BOOST_TEST((stores<log_with<stateless>, snapshots_with<system_files>, true>{}.are_accepted()));
    BOOST_TEST((stores<log_with<system_files>, snapshots_with<stateless>, true>{}.are_accepted()));
}

BOOST_AUTO_TEST_CASE(a_host_needs_only_the_policy_of_its_log) {
    BOOST_TEST((checks::check_host_file_policies<
                stores<log_with<keyed_files>, snapshots_with<system_files>>>()));
}

BOOST_AUTO_TEST_SUITE_END()
