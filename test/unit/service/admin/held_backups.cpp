// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/service/detail/admin/held_backups.hpp>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_admin_held_backups)

using namespace quorate::service;
using namespace std::chrono_literals;

namespace {

held_backups::time_point const start{};

open_backup snapshot_at(std::uint64_t index) {
    open_backup b;
    b.id = {{{1}, {index}}, {10, 2, 0}};
    return b;
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_backup_that_is_being_fetched_keeps_its_place) {
    held_backups all;
    std::vector<backup_pointer> added;
    for (std::uint64_t i = 0; i < held_backups::count_max; ++i) {
        BOOST_TEST(all.make_room(start));
        added.push_back(all.add(snapshot_at(i), 100, start));
    }
    BOOST_TEST(!all.make_room(start + 19s));
    all.note_read(*added[2], 1, start + 1s);  // its last chunk
    BOOST_TEST(all.make_room(start + 2s));
    BOOST_TEST(!all.find(added[2]->name));

    all.add(snapshot_at(9), 100, start + 2s);
    all.note_read(*added[0], 0, start + 19s);
    BOOST_TEST(all.make_room(start + 21s));
    BOOST_TEST(!all.find(added[1]->name));
    all.close_idle(start + held_backups::idle_max + 5s);
    BOOST_TEST(all.find(added[0]->name) == added[0]);
    BOOST_TEST(!all.find(added[3]->name));
}

BOOST_AUTO_TEST_CASE(a_backup_of_an_unchanged_state_can_still_be_resumed) {
    held_backups all;
    auto const first = all.add(snapshot_at(7), 100, start);
    BOOST_TEST(!all.was_requested(first));
    all.note_request(*first);
    auto const second = all.add(snapshot_at(7), 200, start);
    BOOST_TEST(all.was_requested(second));
    BOOST_TEST(!all.was_requested(all.add(snapshot_at(8), 200, start)));
    BOOST_TEST(first != second);
    BOOST_TEST(all.resume("7-100", start) == second);
    BOOST_TEST(!all.resume("7-200", start));
}

BOOST_AUTO_TEST_CASE(the_groups_of_a_host_have_their_own_names_and_share_one_limit) {
    held_backups all;
    for (std::uint64_t i = 0; i < held_backups::count_max; ++i)
        all.add(snapshot_at(i), 100, start, {1});
    auto const other = all.add(snapshot_at(0), 100, start, {2});
    BOOST_TEST(all.find(other->name, {1}) != other);
    BOOST_TEST(all.find(other->name, {1}) != nullptr);
    BOOST_TEST(!all.resume(other->resume_key(), start, {3}));
    all.note_read(*other, 1, start);
    BOOST_TEST(!all.make_room(start, {1}));

    for (std::uint64_t g = held_backups::count_max + 2; g < held_backups::host_count_max; ++g)
        all.add(snapshot_at(0), 100, start, {g});
    BOOST_TEST(all.make_room(start, {100}));
    BOOST_TEST(all.find(other->name, {2}) == other);
    BOOST_TEST(all.make_room(start, {101}, 1));
    BOOST_TEST(!all.find(other->name, {2}));
    BOOST_TEST(!all.make_room(start, {102}, 2));
    BOOST_TEST(!held_backups{}.make_room(start, {1}, held_backups::host_count_max));
}

BOOST_AUTO_TEST_CASE(a_host_keeps_no_large_backup_that_was_fetched) {
    held_backups all;
    auto large = snapshot_at(1);
    large.id.digest.bytes = 1U << 20U;
    std::vector<backup_pointer> added;
    for (std::uint64_t g = 1; g <= 4; ++g) {
        added.push_back(all.add(g == 4 ? snapshot_at(1) : large, 100, start, {g}));
        all.note_read(*added.back(), g == 3 ? 0 : 1, start);
    }
    auto const held = [&] {
        std::string groups;
        for (auto const& b : added)
            if (all.find(b->name, b->group)) groups += std::to_string(b->group.value);
        return groups;
    };
    auto second_download = added[0]->downloads;
    all.close_fetched({2});
    BOOST_TEST(held() == "1234");
    second_download.reset();
    all.close_fetched({2});
    BOOST_TEST(held() == "234");
    all.close_idle(start + 20s);
    BOOST_TEST(held() == "34");
    all.note_read(*added[2], 0, start + 20s);
    BOOST_TEST(all.close_unused(start + 21s));
    BOOST_TEST(!all.close_unused(start + 21s));
    BOOST_TEST(held() == "3");
}

BOOST_AUTO_TEST_CASE(a_short_disk_holds_one_large_backup_of_a_group) {
    held_backups all;
    auto large = snapshot_at(2);
    large.id.digest.bytes = 1U << 20U;
    auto const kept = all.add(snapshot_at(1), 100, start);
    auto const closed = all.add(large, 100, start);
    BOOST_TEST(all.close_large({2}, 0, start));
    BOOST_TEST(all.close_large({}, 1U << 20U, start));
    BOOST_TEST(!all.close_large({}, 0, start + 19s));
    BOOST_TEST(all.close_large({}, 0, start + 20s));
    BOOST_TEST((all.find(kept->name) && !all.find(closed->name)));
}

BOOST_AUTO_TEST_SUITE_END()
