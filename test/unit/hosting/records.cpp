// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <array>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <quorate/detail/match.hpp>
#include <quorate/hosting/detail/records.hpp>
#include <quorate/testing/detail/log_facts.hpp>
#include <string>
#include <support/journal_rig.hpp>
#include <type_traits>
#include <vector>

BOOST_AUTO_TEST_SUITE(hosting_records)

using namespace quorate;
namespace records = hosting::records;

namespace {

std::string hex(bytes_view bytes) {
    std::string text;
    for (auto const b : bytes)
        for (int const shift : {4, 0})
            text += "0123456789abcdef"[(std::to_integer<int>(b) >> shift) & 15];
    return text;
}

/// The record has these bytes, decodes to itself, and does not decode if it is cut short.
template <class Content>
void check(group_id group, Content const& content, std::string expected) {
    std::erase(expected, ' ');
    writer out;
    records::encode(out, group, content);
    BOOST_TEST(hex(out.view()) == expected);

    records::record r;
    reader in{out.view()};
    BOOST_REQUIRE(!records::decode(in, r));
    BOOST_TEST(in.done());
    writer again;
    codecs::match(r.content, [&]<class Found>(Found const& found) {
        if constexpr (std::is_same_v<Found, records::entries>)
            records::encode(
                again, r.group,
                entry_runs{{found.first, found.count, shared_bytes::copy_of(found.bytes)}});
        else records::encode(again, r.group, found);
    });
    BOOST_TEST(hex(again.view()) == expected);

    for (std::size_t size = 0; size < out.size(); ++size) {
        reader part{out.view().first(size)};
        BOOST_TEST((records::decode(part, r).code == errc::store_corrupt));
    }
}

errc verdict_on(writer const& bytes) {
    reader in{bytes.view()};
    records::record r;
    return records::decode(in, r).code;
}

}  // namespace

BOOST_AUTO_TEST_CASE(records_have_the_documented_bytes) {
    check({}, records::start{}, "0000000000000000 01");
    check({17}, records::begin{{1, 2}}, "1100000000000000 02 0100000000000000 0200000000000000");
    check({17}, records::end{}, "1100000000000000 03");
    check({17}, records::gone{}, "1100000000000000 04");
    check({17}, ballot{{1}, {{2}, {3, 4}}},
          "1100000000000000 05 0100000000000000 0200000000000000"
          "0300000000000000 0400000000000000");
    check({17}, records::joined{{9}}, "1100000000000000 06 0900000000000000");
    check({17}, records::commit{2, {9}},
          "1100000000000000 06 fdffffffffffffff 1100000000000000 06 0900000000000000");
    check({17}, cluster_id{5, 6}, "1100000000000000 07 0500000000000000 0600000000000000");
    entry_runs const runs{testing::make_run(1, 7, 1, 3), testing::make_run(2, 8, 2, 0)};
    check({17}, runs,
          "1100000000000000 08 0700000000000000 03000000 63000000" + hex(runs[0].bytes.view()) +
              hex(runs[1].bytes.view()));
    check({17}, records::truncate{{9}}, "1100000000000000 09 0900000000000000");
    check({17}, records::compact{testing::make_base({{2}, {5}}, 3)},
          "1100000000000000 0a 0200000000000000 0500000000000000"
          "01 0100000000000000 0400000000000000 03000000 050505");
    check({17}, records::reset{}, "1100000000000000 0b 0000000000000000 0000000000000000 00");
    auto const state = journal_rig::make_state({{2}, {5}}, 103);
    writer head;
    state.head().encode(head);
    check({17}, state,
          "1100000000000000 0c" + hex(head.view()) + "67000000" +
              hex(testing::make_sample(5, 103).state));
}

// Release 7400c5e0 reads a state, and a start that discards it.
BOOST_AUTO_TEST_CASE(a_pending_change_has_the_form_of_a_discarded_state) {
    using hosting::pending_change;
    snapshot_head head;
    head.base.at = {{0}, {1}};
    std::array<unsigned char, 18> const payload{1, 9, 0, 0, 0, 2, 0, 0, 0,
                                                0, 0, 0, 0, 1, 0, 0, 0, 'h'};
    head.base.configurations = {
        {head.base.at, shared_bytes::copy_of(std::as_bytes(std::span{payload}))}};
    writer bytes;
    head.encode(bytes);
    check({17}, pending_change{pending_change::kind::creation, 9, {{{2}, "h"}}},
          "1100000000000000 0c" + hex(bytes.view()) + "00000000 0000000000000000 01");
}

BOOST_AUTO_TEST_CASE(what_is_no_record_is_refused) {
    auto const head = [](group_id group, int kind) {
        writer out;
        records::put_head(out, group, static_cast<records::kind>(kind));
        return out;
    };
    BOOST_TEST((verdict_on(head({1}, 0)) == errc::store_corrupt));
    BOOST_TEST((verdict_on(head({1}, 1)) == errc::store_corrupt));  // start of a group
    BOOST_TEST((verdict_on(head({0}, 4)) == errc::store_corrupt));  // gone of no group
    BOOST_TEST((verdict_on(head({1}, 15)) == errc::store_version));
    BOOST_TEST((verdict_on(head({1}, 255)) == errc::store_version));
    writer without_configuration;
    records::encode(without_configuration, {1}, records::reset{{{{1}, {4}}, {}}});
    BOOST_TEST((verdict_on(without_configuration) == errc::store_corrupt));
}

BOOST_AUTO_TEST_CASE(the_label_names_version_and_host) {
    auto const label = records::encode_label({3});
    BOOST_TEST(hex(label.view()) == "ff71756f7261746520686f7374010000000300000000000000");
    BOOST_TEST(records::decode_label(label.view()).first.value == 3U);
    auto const of_witness = records::encode_label({3}, true);
    BOOST_TEST(hex(of_witness.view()) == "ff71756f7261746520686f7374020000000300000000000000");
    BOOST_TEST(records::decode_label(of_witness.view()).first.value == 3U);
    auto const changed_at = [&](std::size_t at) {
        std::vector<std::byte> bytes(label.view().begin(), label.view().end());
        bytes[at] = std::byte{4};
        return records::decode_label(bytes).second.code;
    };
    BOOST_TEST((changed_at(0) == errc::store_corrupt));
    BOOST_TEST((changed_at(13) == errc::store_version));
    BOOST_TEST((records::decode_label(label.view().first(20)).second.code == errc::store_corrupt));
}

BOOST_AUTO_TEST_CASE(the_label_of_a_thread_has_a_newer_version) {
    auto const label = records::encode_label({5}, false, {.index = 1, .count = 2});
    BOOST_TEST(hex(label.view().subspan(13)) == "0300000005000000000000000200000001000000");
    hosting::thread_share found;
    BOOST_TEST(records::decode_label(label.view(), &found).first.value == 5U);
    BOOST_TEST((found.index == 1 && found.count == 2));
    auto const beyond = records::encode_label({5}, false, {.index = 2, .count = 2});
    BOOST_TEST((records::decode_label(beyond.view()).second.code == errc::store_corrupt));
}

BOOST_AUTO_TEST_SUITE_END()
