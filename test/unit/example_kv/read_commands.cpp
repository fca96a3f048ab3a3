// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <programs/kv/protocol/read_commands.hpp>
#include <programs/kv/store.hpp>
#include <string>

/// What a read may cost the others. What it answers stands in test/data/redis_commands.txt.
BOOST_AUTO_TEST_SUITE(example_kv_read_commands)

namespace {

/// Whether SCAN stops before it has seen all, if it may take so many steps.
bool stops(kv::store const& s, std::int64_t steps) {
    kv::key_view view{s.keys(), 0};
    view.steps_left = steps;
    kv::reply_text out;
    kv::commands::scan(view, {"SCAN", "0", "COUNT", "1000"}, kv::protocol::resp2, out);
    return !out.text().starts_with("*2\r\n$1\r\n0\r\n");
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_scan_does_not_pass_any_number_of_ended_keys) {
    kv::store store;
    for (int i = 0; i < 100; ++i)
        store.apply(
            kv::timed{1, kv::set_for{{"k" + std::to_string(i), ""}, {kv::lifetime_kind::ends, 2}}});
    store.apply(kv::timed{2, kv::set_value{"other", ""}});
    BOOST_TEST(stops(store, 1000));
    BOOST_TEST(!stops(store, 10000));
}

BOOST_AUTO_TEST_CASE(a_scan_does_not_copy_any_number_of_large_keys) {
    kv::store store;
    for (char c = 'a'; c <= 'j'; ++c) store.apply(kv::set_value{std::string(64000, c), ""});
    BOOST_TEST(stops(store, 10000));
    BOOST_TEST(!stops(store, 100000));
}

BOOST_AUTO_TEST_SUITE_END()
