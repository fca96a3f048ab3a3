// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/snapshot_stores/detail/file_format.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(snapshot_stores_file_format)

using namespace quorate;
using namespace quorate::snapshot_stores;

namespace {

using bytes = std::vector<std::byte>;

snapshot_head head() {
    auto const payload = [](std::byte b) { return shared_bytes::copy_of(bytes(3, b)); };
    return {
        {{{7}, {42}}, {{{{2}, {5}}, payload(std::byte{1})}, {{{6}, {40}}, payload(std::byte{2})}}},
        {1, 2},
        9,
        3,
        100};
}
bytes encoded(snapshot_head const& h) {
    writer out;
    encode_head(out, h);
    return {out.view().begin(), out.view().end()};
}
std::optional<snapshot_head> decoded(bytes const& all) {
    if (all.size() < prefix_size) return std::nullopt;
    bytes_view const view{all};
    auto const prefix = decode_prefix(view.first(prefix_size));
    if (!prefix || prefix->format != snapshot_format) return std::nullopt;
    return decode_head(*prefix, view.subspan(prefix_size));
}
/// Calls f(damaged, position) with one flipped bit in each byte in turn.
template <class F>
void for_each_damage(bytes_view whole, F f) {
    for (std::size_t i = 0; i < whole.size(); ++i) {
        bytes damaged{whole.begin(), whole.end()};
        damaged[i] ^= std::byte{4};
        f(damaged, i);
    }
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_head_comes_back_and_no_damaged_one_does) {
    auto const all = encoded(head());
    auto const h = decoded(all);
    BOOST_REQUIRE(h.has_value());
    BOOST_TEST((h->base.at == log_id{{7}, {42}}));
    BOOST_TEST((h->cluster == cluster_id{1, 2}));
    BOOST_TEST(h->taken_at == 9U);
    BOOST_TEST(h->version == 3U);
    BOOST_TEST(h->chunk_bytes == 100U);
    BOOST_REQUIRE(h->base.configurations.size() == 2U);
    BOOST_TEST((h->base.configurations[1].at == log_id{{6}, {40}}));
    BOOST_TEST((encoded(*h) == all));
    for_each_damage(all, [](bytes const& damaged, std::size_t i) {
        BOOST_TEST(!decoded(damaged).has_value(), "byte " << i);
    });
    for (auto cut = all; !cut.empty(); cut.pop_back())
        BOOST_TEST((cut.size() == all.size() || !decoded(cut).has_value()), cut.size());
}

// A node of protocol version 2 reads past it: if it took the snapshot for damaged, it would tell
// its operator to wipe the disk.
BOOST_AUTO_TEST_CASE(what_is_counted_stands_where_a_backup_has_its_time) {
    auto h = head();
    auto const with_time = encoded(h);
    h.taken_at = 0;
    h.payload_bytes = 77;
    auto const counted = encoded(h);
    BOOST_TEST(counted.size() == with_time.size());
    auto const back = decoded(counted);
    BOOST_REQUIRE(back.has_value());
    BOOST_TEST(back->payload_bytes == 77U);
    BOOST_TEST(back->taken_at == 0U);
    BOOST_TEST(decoded(with_time)->payload_bytes == 0U);
}

// Otherwise a node could take a configuration for committed that its log may still drop.
BOOST_AUTO_TEST_CASE(a_configuration_behind_the_state_is_refused) {
    auto h = head();
    auto const is_refused_at = [&](log_id at) {
        h.base.configurations.back().at = at;
        return !decoded(encoded(h)).has_value();
    };
    BOOST_TEST(!is_refused_at({{7}, {42}}));
    BOOST_TEST(is_refused_at({{7}, {43}}));
    BOOST_TEST(is_refused_at({{8}, {42}}));
    BOOST_TEST(is_refused_at({{6}, {4}}));   // before the older one
    BOOST_TEST(is_refused_at({{1}, {40}}));  // of an older term
}

BOOST_AUTO_TEST_CASE(no_chunk_is_larger_than_one_may_be) {
    auto h = head();
    for (auto const size : {0U, chunk_bytes_max + 1}) {
        h.chunk_bytes = size;
        BOOST_TEST(!decoded(encoded(h)).has_value());
    }
}

// An offer brings a head from another node, and no checksum of the file guards it there.
BOOST_AUTO_TEST_CASE(any_bytes_are_one_head_or_none) {
    writer out;
    head().encode(out);
    std::uint64_t dice = 1;
    std::size_t heads = 0;
    for (int i = 0; i < 20000; ++i) {
        bytes altered{out.view().begin(), out.view().end()};
        for (auto changes = 1 + codecs::splitmix64(dice) % 3; changes != 0; --changes)
            altered[codecs::splitmix64(dice) % altered.size()] =
                static_cast<std::byte>(codecs::splitmix64(dice));
        if (i % 4 == 0) altered.resize(codecs::splitmix64(dice) % altered.size());
        reader in{altered};
        auto const h = snapshot_head::decode(in);
        if (!h || !in.done()) continue;
        ++heads;
        writer again;
        h->encode(again);
        BOOST_TEST(std::ranges::equal(again.view(), altered));
    }
    BOOST_TEST(heads > 4500U);
}

BOOST_AUTO_TEST_CASE(a_chunk_comes_back_and_no_damaged_one_does) {
    auto const s = testing::make_sample(10, 20);
    writer out;
    encode_chunk_head(out, s.chunk(0));
    out.bytes(s.chunk(0).bytes);
    auto const c = decode_chunk(0, out.view());
    BOOST_REQUIRE(c.has_value());
    BOOST_TEST((bytes{c->bytes.begin(), c->bytes.end()} == s.state));
    for_each_damage(out.view(), [](bytes const& damaged, std::size_t i) {
        BOOST_TEST(!decode_chunk(0, damaged).has_value(), "byte " << i);
    });
    // What a lost sector leaves.
    BOOST_TEST(!decode_chunk(0, bytes(8)).has_value());
}

BOOST_AUTO_TEST_CASE(the_foot_has_the_digest_of_all_chunks_in_their_order) {
    auto const s = testing::make_sample(10, 110);
    digest_builder ab;
    digest_builder ba;
    for (auto n : {0U, 1U}) ab.add(s.chunk(n));
    for (auto n : {1U, 0U}) ba.add(s.chunk(n));
    BOOST_TEST(ab.digest().bytes == 110U);
    BOOST_TEST(ab.digest().chunks == 2U);
    BOOST_TEST(!(ab.digest() == ba.digest()));
    writer out;
    encode_foot(out, ab.digest());
    BOOST_TEST(out.size() == foot_size);
    BOOST_TEST((decode_foot(out.view()) == ab.digest()));
    for_each_damage(out.view(), [](bytes const& damaged, std::size_t i) {
        BOOST_TEST(!decode_foot(damaged).has_value(), "byte " << i);
    });
}

BOOST_AUTO_TEST_CASE(a_name_says_which_snapshot_it_is) {
    snapshot_id const id{{{7}, {42}}, {250, 3, 4000000000U}};
    BOOST_TEST(to_file_name(id) == "7-42-250-3-4000000000.snp");
    BOOST_TEST((parse_file_name("7-42-250-3-4000000000.snp") == id));
    for (auto const* other :
         {"", "lock", "7-42-250-3-4000000000", "7-42-250-3-4000000000.snp.part", "7-42-250-3.snp",
          "07-42-250-3-4000000000.snp", "7-42-250-3-8000000000.snp", "7+42-250-3-4000000000.snp"})
        BOOST_TEST(!parse_file_name(other).has_value(), other);
}

BOOST_AUTO_TEST_SUITE_END()
