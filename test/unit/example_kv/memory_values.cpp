// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <programs/kv/values/memory_values.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(example_kv_memory_values)

namespace {

/// With so many puts, some of which are still deferred: "k" is put again and again.
kv::memory_values after_puts(int count) {
    kv::memory_values values;
    for (std::int64_t i = 1; i <= count; ++i) values.put("k", {{"k", std::to_string(i)}, i, 0});
    return values;
}

}  // namespace

BOOST_AUTO_TEST_CASE(whoever_looks_first_sees_the_last_put) {
    for (int count = 1; count != 40; ++count) {
        auto const last = std::to_string(count);
        auto const has_last = [&](kv::record const& r) { return r.value && *r.value == last; };
        BOOST_TEST(has_last(after_puts(count).get("k")));
        BOOST_TEST(after_puts(count).size() == 1U);
        BOOST_TEST(after_puts(count).ending() == 1U);
        BOOST_TEST((after_puts(count).first_ending() == kv::ending_key{count, "k"}));
        int seen = 0;
        auto const look = [&](auto, kv::record const& r) { return (seen += has_last(r)) != 0; };
        after_puts(count).visit_from(0, look);
        after_puts(count).freeze().visit_from(0, look);
        BOOST_TEST(seen == 2);
    }
}

BOOST_AUTO_TEST_CASE(other_changes_come_after_the_puts_before_them) {
    auto erased = after_puts(3);
    BOOST_TEST(erased.erase("k"));
    BOOST_TEST(erased.size() + erased.ending() == 0U);
    auto cleared = after_puts(3);
    cleared.clear();
    BOOST_TEST(cleared.size() + cleared.ending() == 0U);
    auto longer = after_puts(3);
    longer.append("k", "!", 0);
    BOOST_TEST(*longer.get("k").value == "3!");
    BOOST_TEST(!after_puts(3).insert("k", {{"k", "again"}, 0, 0}));
}

BOOST_AUTO_TEST_CASE(a_large_key_is_not_kept_twice) {
    std::string const key(100'000, 'k');
    kv::shared_value const old{key, "old"};
    kv::memory_values values;
    values.put(key, {old, 0, 0});
    values.put(key, {{key, "new"}, 0, 0});
    BOOST_TEST(old.is_sole_owner());
}

BOOST_AUTO_TEST_SUITE_END()
