// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/hosting/detail/records.hpp>
#include <quorate/hosting/detail/replay.hpp>
#include <quorate/testing/detail/log_facts.hpp>
#include <support/journal_rig.hpp>

BOOST_AUTO_TEST_SUITE(hosting_replay)

using namespace quorate;
namespace records = hosting::records;
using journal_rig::make_state;
using testing::make_base;

namespace {

/// Records that are written by hand.
struct script {
    template <class... Content>
    script& of(std::uint64_t group, Content const&... content) {
        (records::encode(bytes, {group}, content), ...);
        return *this;
    }
    /// A complete image with three entries of term 2.
    script& image(std::uint64_t group) { return of(group, begin, entries(2, 1, 3), end); }
    errc replay(bool was_cut = false) {
        hosting::replay r{was_cut};
        auto f = r.take(bytes.view(), {});
        return f ? f.code : r.finish(images).code;
    }
    bool is_corrupt(bool was_cut = false) { return replay(was_cut) == errc::store_corrupt; }
    std::uint64_t last_of(std::uint64_t group) const {
        auto const found = images.find({group});
        return found ? found->log.last().value : 0;
    }
    static entry_runs entries(std::uint64_t term, std::uint64_t first, std::uint32_t count) {
        return {testing::make_run(term, first, count, 10)};
    }

    static constexpr records::begin begin{{7, 8}};
    static constexpr records::end end{};
    writer bytes;
    hosting::image_list images;
};

}  // namespace

// (rule: images-are-whole)
BOOST_AUTO_TEST_CASE(an_image_without_its_end_replaces_nothing) {
    script s;
    s.image(1).of(1, s.begin, s.entries(2, 1, 1));
    BOOST_TEST((s.replay() == errc::ok));
    BOOST_TEST(s.last_of(1) == 3U);
}

BOOST_AUTO_TEST_CASE(the_next_start_discards_an_unfinished_image) {
    script s;
    s.image(1).of(1, s.begin, s.entries(2, 1, 1)).of(0, records::start{}).of(1, s.entries(2, 4, 1));
    BOOST_TEST((s.replay() == errc::ok));
    BOOST_TEST(s.last_of(1) == 4U);
}

// (rule: state-precedes-its-cut)
BOOST_AUTO_TEST_CASE(a_state_counts_only_with_the_base_that_follows_it) {
    script s;
    auto const state_index = [&] {
        BOOST_REQUIRE((s.replay() == errc::ok));
        auto const& state = s.images.find({1})->state;
        return state ? state->id().at.index.value : 0;
    };
    s.image(1).of(1, make_state({{2}, {2}}, 10), records::compact{make_base({{2}, {2}})});
    BOOST_TEST(state_index() == 2U);
    s.of(1, make_state({{3}, {9}}, 10));
    BOOST_TEST(state_index() == 2U);
    s.of(0, records::start{}).of(1, ballot{});
    BOOST_TEST(state_index() == 2U);
    s.of(1, make_state({{3}, {9}}, 10)).of(0, records::start{});
    s.of(1, records::reset{make_base({{3}, {9}})});
    BOOST_TEST(state_index() == 0U);
}

BOOST_AUTO_TEST_CASE(a_log_that_was_cut_begins_with_obsolete_records) {
    script s;
    s.of(1, s.entries(2, 9, 1), s.end).of(2, ballot{}).image(1).of(2, records::gone{});
    BOOST_TEST((s.replay(true) == errc::ok));
    BOOST_TEST(s.last_of(1) == 3U);
    BOOST_TEST(s.images.groups().size() == 1U);
    BOOST_TEST(s.is_corrupt(false));
}

BOOST_AUTO_TEST_CASE(a_group_whose_image_was_cut_off_is_noticed) {
    BOOST_TEST(script{}.of(2, ballot{}).image(1).is_corrupt(true));
}

BOOST_AUTO_TEST_CASE(records_out_of_order_are_corrupt) {
    auto const after_image = [](auto const&... content) {
        return script{}.image(1).of(1, content...).is_corrupt(true);
    };
    BOOST_TEST(!after_image(script::entries(2, 4, 1)));
    BOOST_TEST(after_image(script::entries(2, 5, 1)));
    BOOST_TEST(after_image(script::entries(2, 3, 1)));
    BOOST_TEST(after_image(script::entries(1, 4, 1)));
    BOOST_TEST(after_image(script::entries(2, 4, 0)));
    BOOST_TEST(after_image(records::truncate{{3}}));
    BOOST_TEST(after_image(records::compact{make_base({{2}, {2}})}, records::truncate{{1}}));
    BOOST_TEST(after_image(records::compact{make_base({{2}, {4}})}));
    BOOST_TEST(after_image(records::compact{make_base({{3}, {2}})}));
    BOOST_TEST(after_image(records::reset{make_base({{2}, in_repair})}, script::entries(2, 0, 1)));
    auto const state = make_state({{2}, {2}}, 10);
    records::compact const cut{make_base({{2}, {2}})};
    BOOST_TEST(!after_image(state, cut));
    BOOST_TEST(after_image(state, state, cut));
    BOOST_TEST(after_image(state, ballot{}, cut));
    BOOST_TEST(after_image(state, records::compact{make_base({{2}, {3}})}));
    BOOST_TEST(script{}.image(1).image(2).of(2, state).of(1, cut).is_corrupt());
    BOOST_TEST(after_image(script::end));
    BOOST_TEST(after_image(script::begin, script::begin));
    BOOST_TEST(after_image(script::begin, records::gone{}));
    BOOST_TEST(after_image(records::begin{{9, 9}}));
    BOOST_TEST(!after_image(records::gone{}, records::begin{{9, 9}}, script::end));
    BOOST_TEST(script{}.image(2).of(1, script::begin).of(2, ballot{}).is_corrupt());
    BOOST_TEST(script{}.of(1, script::begin).of(2, script::end).is_corrupt());
    BOOST_TEST(script{}.of(1, records::gone{}).is_corrupt());

    auto damaged = script::entries(2, 4, 1);
    damaged[0].bytes.mutable_data()[entry_header_size] ^= std::byte{1};
    BOOST_TEST(after_image(damaged));
}

BOOST_AUTO_TEST_CASE(a_pending_change_ends_with_a_run_that_does_not_repeat_it) {
    hosting::pending_change const pending{hosting::pending_change::kind::destruction};
    script s;
    s.image(1).image(2).of(1, pending).of(2, pending).of(0, records::start{}).of(2, pending);
    hosting::replay r{false};
    BOOST_REQUIRE(!r.take(s.bytes.view(), {}));
    auto const found = r.take_pending();
    BOOST_TEST((found.size() == 1 && found.contains({2})));
}

BOOST_AUTO_TEST_SUITE_END()
