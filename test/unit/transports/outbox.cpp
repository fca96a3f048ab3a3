// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <quorate/transports/detail/joining_reader.hpp>
#include <quorate/transports/detail/lane.hpp>
#include <quorate/transports/detail/outbox.hpp>
#include <support/random_messages.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(transports_outbox)

using namespace quorate;
using namespace quorate::transports;
using transports_test::make_run;

namespace {

parcel heartbeat(std::uint64_t round) {
    parcel p;
    p.message.body = messages::heartbeat{{1}, round, {}};
    return p;
}

parcel append_of(entry_run const& run) {
    parcel p;
    p.message.body = messages::append{{1}, 1, {{7}, {run.first.value - 1}}, run.count, {}};
    p.entries.push_back(run);
    return p;
}

std::vector<std::byte> joined(std::span<bytes_view const> parts) {
    std::vector<std::byte> out;
    for (auto part : parts) out.insert(out.end(), part.begin(), part.end());
    return out;
}

/// What a peer makes of these bytes.
std::vector<parcel> received(bytes_view sent, std::uint64_t group = 1) {
    joining_reader reader{{.group = group}};
    std::vector<parcel> out;
    while (!sent.empty()) {
        auto const room = reader.prepare();
        auto const size = std::min(room.size(), sent.size());
        std::memcpy(room.data(), sent.data(), size);
        reader.commit(size);
        sent = sent.subspan(size);
        while (auto f = reader.next()) {
            auto p = to_parcel(std::move(*f));
            BOOST_REQUIRE(p.has_value());
            out.push_back(std::move(*p));
        }
        BOOST_REQUIRE((reader.error() == errc::ok));
    }
    return out;
}

std::vector<std::byte> next_batch(outbox& box) {
    box.start_batch();
    auto bytes = joined(box.rest());
    box.consume(bytes.size());
    return bytes;
}

}  // namespace

BOOST_AUTO_TEST_CASE(it_refuses_beyond_its_bound_in_parcels_until_some_have_left) {
    outbox box{{.parcels_max = 3}};
    for (std::uint64_t i = 0; i < 3; ++i) BOOST_TEST(box.add(1, heartbeat(i)));
    BOOST_TEST(!box.add(1, heartbeat(3)));
    box.start_batch();
    BOOST_TEST(!box.add(1, heartbeat(3)));  // on their way still counts
    box.consume(joined(box.rest()).size());
    BOOST_TEST(box.add(1, heartbeat(3)));
}

BOOST_AUTO_TEST_CASE(it_refuses_beyond_its_bound_in_bytes_but_lets_one_large_parcel_through) {
    outbox box{{.bytes_max = 10000}};
    BOOST_TEST(box.add(1, append_of(make_run(1, 1, 50000))));
    BOOST_TEST(!box.add(1, append_of(make_run(2, 1, 10))));
    box.start_batch();
    box.consume(joined(box.rest()).size());
    BOOST_TEST(box.add(1, append_of(make_run(2, 1, 4000))));
    BOOST_TEST(box.add(1, append_of(make_run(3, 1, 4000))));
    BOOST_TEST(!box.add(1, append_of(make_run(4, 1, 4000))));
}

BOOST_AUTO_TEST_CASE(who_asks_for_four_chunks_ahead_is_never_refused) {
    outbox box{{.bytes_max = snapshot_queue_bytes_max}};
    parcel chunk;
    chunk.message.body = messages::chunk_reply{};
    chunk.body = make_run(1, 1, (std::size_t{1} << 20U) - entry_header_size).bytes;
    for (int i = 0; i < 4; ++i) BOOST_TEST(box.add(1, chunk));
    box.start_batch();
    box.consume(joined(box.rest()).size() - 1);  // three have come, and three are asked for
    for (int i = 0; i < 3; ++i) BOOST_TEST(box.add(1, chunk));
    BOOST_TEST(!box.add(1, chunk));
}

BOOST_AUTO_TEST_CASE(it_refuses_a_frame_that_the_peer_would_refuse) {
    outbox box{{.frame_bytes_max = 1000}};
    BOOST_TEST(!box.add(1, append_of(make_run(1, 1, 1000))));
    BOOST_TEST(box.add(1, append_of(make_run(1, 1, 500))));
}

BOOST_AUTO_TEST_CASE(a_batch_is_all_that_gathered_and_large_pieces_are_shared) {
    outbox box{{}};
    auto const run = make_run(1, 4, 2000);
    box.add(1, heartbeat(1));
    box.add(1, heartbeat(2));
    box.add(1, append_of(run));
    box.start_batch();
    BOOST_REQUIRE(box.rest().size() == 3U);  // two heads in one part, a head, the entries
    BOOST_TEST(box.rest()[2].data() == run.bytes.data());
    box.consume(joined(box.rest()).size());
    BOOST_TEST(!box.is_writing());
    BOOST_TEST(run.bytes.unique());
}

BOOST_AUTO_TEST_CASE(whatever_the_writes_take_the_bytes_leave_in_order) {
    for (std::size_t step : {std::size_t{1}, std::size_t{13}, std::size_t{5000}}) {
        outbox box{{}};
        std::vector<std::byte> sent;
        std::uint64_t index = 1;
        auto const gather = [&] {
            for (std::size_t payload : {0U, 100U, 3000U})
                box.add(1, append_of(make_run(index++, 1, payload)));
        };
        gather();
        box.start_batch();
        for (int batch = 0; batch < 3; ++batch) {
            gather();  // while the earlier batch is written
            while (box.is_writing()) {
                auto const rest = joined(box.rest());
                auto const size = std::min(step, rest.size());
                sent.insert(sent.end(), rest.begin(),
                            rest.begin() + static_cast<std::ptrdiff_t>(size));
                box.consume(size);
            }
            box.start_batch();
        }
        std::uint64_t seen = 0;
        for (auto const& p : received(sent)) BOOST_TEST(p.entries[0].first.value == ++seen);
        BOOST_TEST(seen == 9U);
    }
}

// Z73: otherwise a leader would lose its office by a legal entry.
// (rule: control-passes-bulk)
BOOST_AUTO_TEST_CASE(a_heartbeat_passes_a_large_entry) {
    outbox box{{}};
    auto const run = make_run(1, 1, 8U << 20U);
    box.add(1, append_of(run));
    box.add(1, append_of(make_run(2, 1, 10)));
    std::vector<std::byte> sent;
    std::uint64_t round = 0;
    while (box.has_waiting()) {
        box.add(1, heartbeat(++round));
        auto const batch = next_batch(box);
        BOOST_TEST(batch.size() < outbox::piece_max + 1000);
        sent.insert(sent.end(), batch.begin(), batch.end());
    }
    auto const all = received(sent);
    BOOST_TEST(all.size() == round + 2);
    std::uint64_t heard = 0, heard_before = 0, index = 0;
    for (auto const& p : all) {
        if (auto const* beat = std::get_if<messages::heartbeat>(&p.message.body))
            BOOST_TEST(beat->round == ++heard);
        else if (++index == 1) heard_before = heard;
    }
    BOOST_TEST(heard_before >= run.bytes.size() / outbox::piece_max);
    BOOST_TEST(index == 2U);
}

BOOST_AUTO_TEST_CASE(frames_of_all_sizes_around_a_piece_arrive_whole) {
    outbox box{{}};
    std::vector<entry_run> runs;
    for (std::size_t pieces : {1U, 2U, 3U})
        for (std::size_t off = 0; off < 400; off += 7)
            runs.push_back(make_run(runs.size() + 1, 1, pieces * outbox::piece_max - 200 + off));
    for (auto const& run : runs) BOOST_REQUIRE(box.add(1, append_of(run)));
    std::vector<std::byte> sent;
    while (box.has_waiting()) {
        auto const batch = next_batch(box);
        sent.insert(sent.end(), batch.begin(), batch.end());
    }
    auto const all = received(sent);
    BOOST_REQUIRE(all.size() == runs.size());
    for (std::size_t i = 0; i < runs.size(); ++i)
        BOOST_TEST(std::ranges::equal(all[i].entries[0].bytes.view(), runs[i].bytes.view()));
}

// A peer that does not read must not make this node forget to say that it leads.
BOOST_AUTO_TEST_CASE(a_box_full_of_entries_takes_heartbeats) {
    outbox box{{.parcels_max = 2, .bytes_max = 1000}};
    BOOST_TEST(box.add(1, append_of(make_run(1, 1, 5000))));
    BOOST_TEST(!box.add(1, append_of(make_run(2, 1, 10))));
    BOOST_TEST(box.add(1, heartbeat(1)));
    BOOST_TEST(box.add(1, heartbeat(2)));
    BOOST_TEST(!box.add(1, heartbeat(3)));
}

BOOST_AUTO_TEST_CASE(parcels_of_any_group_keep_their_groups_and_introductions_their_order) {
    outbox box{{}};
    auto large = append_of(make_run(1, 1, 3'000'000));
    large.group = 5;
    parcel introduction;
    introduction.message.body = messages::forward{7};
    auto control = heartbeat(1);
    control.group = 7;
    for (auto const& p : {large, introduction, control}) BOOST_TEST(box.add(any_group, p));
    std::vector<std::byte> sent;
    while (box.has_waiting()) {
        auto const batch = next_batch(box);
        sent.insert(sent.end(), batch.begin(), batch.end());
    }
    std::vector<std::uint64_t> groups;
    for (auto const& p : received(sent, any_group)) groups.push_back(p.group);
    BOOST_TEST(groups == (std::vector<std::uint64_t>{0, 7, 5}), boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(a_single_node_ignores_the_group_of_a_parcel) {
    outbox box{{}};
    auto p = heartbeat(1);
    p.group = 7;
    BOOST_TEST(box.add(1, p));
    BOOST_TEST(received(next_batch(box)).at(0).group == 1U);
}

BOOST_AUTO_TEST_CASE(an_offer_has_its_terms) {
    parcel offer;
    offer.message.body = messages::snapshot_offer{};
    offer.body = shared_bytes::copy_of(std::vector<std::byte>(16));
    outbox box{{}};
    BOOST_REQUIRE(box.add(1, offer));
    BOOST_TEST(received(next_batch(box)).at(0).body.size() == 16U);
}

BOOST_AUTO_TEST_SUITE_END()
