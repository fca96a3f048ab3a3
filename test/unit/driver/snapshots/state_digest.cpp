// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/codecs/detail/type_rows.hpp>
#include <quorate/driver/detail/snapshots/state_digest.hpp>
#include <quorate/driver/detail/snapshots/state_types.hpp>
#include <variant>

BOOST_AUTO_TEST_SUITE(driver_snapshots_state_digest)

using namespace quorate;

namespace {

template <class... Marker>
struct digested {
    using command = std::variant<int, Marker...>;
    void apply(int by) { total += by; }
    std::uint64_t state_digest() const { return static_cast<std::uint64_t>(total); }
    int total = 0;
};
constexpr auto first = driver::traits_of<digested<>>();
constexpr auto second = driver::traits_of<digested<release<2>>>();

snapshot_head saved_by(driver::machine_traits const& machine, std::uint32_t level) {
    snapshot_head head;
    describe_state(machine, level, head);
    record_digest(machine, 42, head);
    return head;
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_digest_is_compared_within_one_release) {
    auto const head = saved_by(first, first.level_known());
    BOOST_TEST(expected_digest(first, head).value_or(0) == 42U);
    BOOST_TEST(!expected_digest(second, head));
    // This snapshot lacks the fields of release 2, which the digest may cover.
    BOOST_TEST(!expected_digest(first, saved_by(second, first.level_known())));
}

// 0.3.0 passes all rows to find_change.
BOOST_AUTO_TEST_CASE(the_digest_is_no_change_of_the_types) {
    auto const head = saved_by(first, first.level_known());
    auto const own = codecs::rows_of(*first.state, 1);
    auto const stored = codecs::decode_rows(head.state_types.view());
    BOOST_REQUIRE(stored.size() == own.size() + 1);
    BOOST_TEST(codecs::find_change(stored, own) == "");
    BOOST_TEST(!check_state_types(first, head));
    BOOST_TEST(saved_by(first, 1).state_types.empty());
}

BOOST_AUTO_TEST_SUITE_END()
