// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <quorate/cataloging/detail/backup.hpp>
#include <vector>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(cataloging_backup)

using namespace catalog_test;

records sample() {
    records all;
    all.apply({.all = {edits::groups{{1, 100'000}, {group_state::live, base, 1, true}},
                       edits::groups{{5, 5}, {group_state::destroyed, base}},
                       edits::groups{{6, 6}, {group_state::creating, base}},
                       edits::first{seven, first_entry{}}, edits::host{{1}, {.address = "a:1"}},
                       edits::host{{2}, {.state = host_state::gone}}, switches{true, true}}});
    return all;
}

// (rule: new-catalogs-survey-first)
BOOST_AUTO_TEST_CASE(a_restore_keeps_only_what_cannot_do_harm) {
    records::command c;
    BOOST_REQUIRE(!decode_backup(encode_backup(sample(), base), base, c.all));
    records all;
    all.apply(c);
    BOOST_TEST(all.has_ended({5}, {base.high, base.low + 5}));
    BOOST_TEST(!all.groups.find({6}));
    BOOST_TEST((*all.groups.find(seven) == group_record{group_state::live, base, 1, false}));
    BOOST_TEST((all.first_entries.contains(seven) && !all.set.is_surveyed && !all.is_gone({2})));
    BOOST_TEST(all.directory().at({1}) == "a:1");
}

BOOST_AUTO_TEST_CASE(each_damage_is_found) {
    auto bytes = encode_backup(sample(), base);
    std::vector<edit> out;
    BOOST_TEST((decode_backup(bytes, {1, 2}, out).code == errc::store_foreign));
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        BOOST_REQUIRE(decode_backup(bytes_view{bytes}.first(i), base, out).code ==
                      errc::store_corrupt);
        bytes[i] ^= std::byte{4};
        BOOST_REQUIRE(decode_backup(bytes, base, out).code == errc::store_corrupt);
        bytes[i] ^= std::byte{4};
    }
    BOOST_TEST(out.empty());
}

BOOST_AUTO_TEST_SUITE_END()
