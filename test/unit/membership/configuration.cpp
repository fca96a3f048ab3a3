// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <optional>
#include <quorate/known_types.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/sets.hpp>
#include <quorate/term_policy.hpp>
#include <string>
#include <string_view>
#include <support/seeds.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(membership_configuration)

using namespace quorate;
using membership::member;

namespace {

using configuration = membership::configuration<majority>;

// The store is the number: what one store is given once.
member make_member(std::uint64_t id, std::uint64_t store, std::string address = "127.0.0.1:7001") {
    return {{{id}, {store, id}}, std::move(address), {store}};
}

// A user's own system, with as many members as its bytes say.
struct crowd {
    static constexpr std::string_view name = "crowd";
    std::uint8_t count = 0;
    std::vector<node_id> members() const {
        std::vector<node_id> all;
        for (std::uint64_t id = 1; id <= count; ++id) all.push_back({id});
        return all;
    }
    bool is_quorum(slot_set s) const { return 2 * s.size() > count; }
    [[maybe_unused]] friend bool operator==(crowd const&, crowd const&) = default;
    void encode(writer& out) const { out.u8(count); }
    static std::optional<crowd> decode(reader& in) { return crowd{in.u8()}; }
};

// 1, 2 and 3 vote and 9 learns; it becomes 2, 3, 4. 2 was wiped: the seat of its old store is
// vacant.
configuration half_done() {
    return {{majority::of(1, 2, 3), {make_member(1, 11), make_member(3, 13), make_member(9, 19)}},
            membership::electorate<majority>{
                majority::of(2, 3, 4),
                {make_member(2, 22), make_member(3, 13), make_member(4, 14, "")}},
            {23},
            true};
}

std::vector<std::byte> encoded(configuration const& c) {
    writer out;
    encode(out, c, sequential_terms::name);
    return {out.view().begin(), out.view().end()};
}

auto decode(bytes_view bytes) {
    return membership::decode_configuration<majority>(bytes, sequential_terms::name);
}

}  // namespace

BOOST_AUTO_TEST_CASE(what_was_encoded_is_decoded) {
    auto c = half_done();
    BOOST_TEST((decode(encoded(c)) == c));
    c.joint = false;
    BOOST_TEST((decode(encoded(c)) == c));
    c.target.reset();
    BOOST_TEST((decode(encoded(c)) == c));
}

BOOST_AUTO_TEST_CASE(a_configuration_cut_anywhere_is_none) {
    auto const whole = encoded(half_done());
    for (std::size_t cut = 0; cut < whole.size(); ++cut)
        BOOST_TEST(!decode(bytes_view{whole}.first(cut)));
    auto longer = whole;
    longer.push_back(std::byte{0});
    BOOST_TEST(!decode(longer));
}

BOOST_AUTO_TEST_CASE(flipped_bytes_give_nothing_or_a_lawful_configuration) {
    auto const original = half_done();
    auto bytes = encoded(original);
    for (auto& byte : bytes) {
        auto const right = byte;
        for (unsigned flip = 1; flip < 256; flip += test::stride) {
            byte = right ^ static_cast<std::byte>(flip);
            auto const c = decode(bytes);
            if (!c) continue;
            auto const can_decide = [](auto const& e) { return e.quorum.is_quorum(e.held()); };
            BOOST_TEST_REQUIRE(!(*c == original));
            BOOST_TEST_REQUIRE((encoded(*c) == bytes));  // one value, one encoding
            BOOST_TEST_REQUIRE((can_decide(c->current) && (!c->target || can_decide(*c->target))));
        }
        byte = right;
    }
}

BOOST_AUTO_TEST_CASE(unlawful_members_are_refused) {
    auto const refused = [](std::vector<member> members) {
        configuration c{{majority::of(1, 2), std::move(members)}, std::nullopt};
        membership::number_members(c);
        return !decode(encoded(c));
    };
    BOOST_TEST(!refused({make_member(1, 1), make_member(2, 1)}));
    BOOST_TEST(refused({}));
    // Cannot decide without 2.
    BOOST_TEST(refused({make_member(1, 1)}));
    // Not ascending.
    BOOST_TEST(refused({make_member(2, 1), make_member(1, 1)}));
    // One id, two stores.
    BOOST_TEST(refused({make_member(1, 1), make_member(1, 2), make_member(2, 1)}));
    BOOST_TEST(refused({make_member(0, 1), make_member(1, 1), make_member(2, 1)}));  // no id
    BOOST_TEST(refused({make_member(1, 1), make_member(2, 1, std::string(256, 'x'))}));
    std::vector<member> many;
    for (std::uint64_t id = 1; id <= membership::members_max + 1; ++id)
        many.push_back(make_member(id, id));
    BOOST_TEST(refused(many));
    many.pop_back();
    BOOST_TEST(!refused(many));
}

BOOST_AUTO_TEST_CASE(a_seat_may_be_vacant_if_the_others_decide) {
    configuration c{{majority::of(1, 2, 3), {make_member(1, 1), make_member(3, 1)}}, std::nullopt};
    membership::number_members(c);
    auto const read = decode(encoded(c));
    BOOST_REQUIRE(read.has_value());
    BOOST_TEST((*read == c));
    BOOST_TEST((read->current.held() == slot_set{0b101}));
    BOOST_TEST(!read->is_voter(make_member(2, 1).who));
    c.current.quorum = majority::of(1, 2, 3, 4);
    BOOST_TEST(!decode(encoded(c)).has_value());
}

BOOST_AUTO_TEST_CASE(another_kind_of_quorum_system_is_not_misread) {
    writer out;
    encode(
        out,
        membership::configuration<sets>{{sets::of({{1}}), {make_member(1, 1)}}, std::nullopt, {2}},
        sequential_terms::name);
    BOOST_TEST(
        (membership::decode_configuration<sets>(out.view(), sequential_terms::name).has_value()));
    BOOST_TEST(!decode(out.view()));
}

BOOST_AUTO_TEST_CASE(more_voters_than_a_system_may_have_are_refused) {
    membership::configuration<crowd> c{{{33}, {}}, std::nullopt};
    for (std::uint64_t id = 1; id <= 33; ++id) c.current.members.push_back(make_member(id, id));
    membership::number_members(c);
    for (auto const voters : {std::uint8_t{33}, std::uint8_t{32}}) {
        c.current.quorum.count = voters;
        writer out;
        encode(out, c, sequential_terms::name);
        auto const read =
            membership::decode_configuration<crowd>(out.view(), sequential_terms::name);
        BOOST_TEST(read.has_value() == (voters == 32));
    }
}

// (rule: one-winner-per-term)
BOOST_AUTO_TEST_CASE(terms_of_two_kinds_never_meet_in_one_log) {
    BOOST_TEST(
        !membership::decode_configuration<majority>(encoded(half_done()), distinct_terms::name));
    auto const [terms, quorum] = membership::name_rules(encoded(half_done()));
    BOOST_TEST(terms == "sequential_terms");
    BOOST_TEST(quorum == "majority");
    BOOST_TEST(membership::name_rules({}).second == "");
}

// (rule: numbers-given-once)
BOOST_AUTO_TEST_CASE(a_number_belongs_to_one_admission) {
    auto const refused = [](auto change) {
        auto c = half_done();
        change(c);
        return !decode(encoded(c));
    };
    BOOST_TEST(!refused([](configuration&) {}));
    BOOST_TEST(refused([](configuration& c) { c.current.members[0].number = {}; }));
    BOOST_TEST(refused(
        [](configuration& c) { c.current.members[0].number = c.current.members[1].number; }));
    BOOST_TEST(refused(
        [](configuration& c) { c.current.members[0].number = c.target->members[2].number; }));
    // The same node in both halves.
    BOOST_TEST(refused([](configuration& c) { c.current.members[1].number = {5}; }));
    // 2 has two stores.
    BOOST_TEST(refused([](configuration& c) { c.current.members[0] = make_member(2, 12); }));
    // 22 has been given.
    BOOST_TEST(refused([](configuration& c) { c.next_number = {22}; }));
    BOOST_TEST(!refused([](configuration& c) { c.next_number = {member_number_max + 1}; }));
    BOOST_TEST(refused([](configuration& c) { c.next_number = {member_number_max + 2}; }));
}

BOOST_AUTO_TEST_CASE(first_members_are_numbered_by_their_ids) {
    configuration c{{majority::of(4, 7), {make_member(4, 1), make_member(7, 2)}}, std::nullopt};
    for (auto& m : c.current.members) m.number = {};
    membership::number_members(c);
    BOOST_TEST((c.current.members[0].number == member_number{1} &&
                c.current.members[1].number == member_number{2}));
    BOOST_TEST((c.next_number == member_number{3}));
}

BOOST_AUTO_TEST_CASE(voters_go_by_the_pair) {
    auto const c = half_done();
    BOOST_TEST(c.is_voter(make_member(1, 11).who));
    // A wiped store under an old name is nobody (Z56)
    BOOST_TEST(!c.is_voter(make_member(1, 99).who));
    BOOST_TEST(!c.is_voter(make_member(2, 12).who));
    BOOST_TEST(c.is_voter(make_member(2, 22).who));  // in the new half
    BOOST_TEST(!c.current.is_voter(make_member(2, 22).who));
    BOOST_TEST(!c.is_voter(make_member(9, 19).who));  // learns
    BOOST_TEST(c.is_member(make_member(9, 19).who));
    BOOST_TEST(!c.is_member(make_member(9, 18).who));
    BOOST_TEST((c.find(make_member(3, 13).who) == &c.current.members[1]));
    BOOST_TEST((c.find(make_member(2, 22).who) == c.target->find(node_id{2})));
    BOOST_TEST(c.find(make_member(2, 99).who) == nullptr);
    BOOST_TEST(!c.is_voter(member_id{}));
    auto catching_up = c;
    catching_up.joint = false;
    BOOST_TEST(!catching_up.is_voter(make_member(4, 14).who));
    BOOST_TEST(catching_up.is_member(make_member(4, 14).who));
}

BOOST_AUTO_TEST_CASE(each_pair_is_visited_once) {
    std::vector<member_id> seen;
    half_done().for_each_member([&](member const& m) { seen.push_back(m.who); });
    std::vector<member_id> const expected{make_member(1, 11).who, make_member(3, 13).who,
                                          make_member(9, 19).who, make_member(2, 22).who,
                                          make_member(4, 14).who};
    BOOST_TEST((seen == expected));
}

// (rule: role-is-for-life)
BOOST_AUTO_TEST_CASE(a_witness_in_either_half_changes_only_the_beginning_to_format_4) {
    for (auto const era : {membership::era{}, membership::era{{0xC, 1}, 2}})
        for (bool const is_in_target : {false, true}) {
            auto c = half_done();
            c.era = era;
            auto const without = encoded(c);
            BOOST_TEST(std::to_integer<int>(without.front()) == (era.level == 0 ? 2 : 3));
            (is_in_target ? *c.target : c.current).members.back().who.store.high = witness_mark;
            auto const with = encoded(c);
            BOOST_TEST((with.front() == std::byte{4}));
            BOOST_TEST(with.size() == without.size() + (era.level == 0 ? 20U : 0U));
            BOOST_TEST((decode(with) == c));
            BOOST_TEST((membership::era_of(with) == era));
            BOOST_TEST(membership::next_number_in(with).value == 23U);
        }
}

BOOST_AUTO_TEST_CASE(formats_2_and_3_have_the_bytes_of_earlier_releases) {
    configuration c{{majority::of(1), {make_member(1, 11, "a:1")}}, std::nullopt, {12}};
    writer rest;
    rest.text("sequential_terms");
    rest.u64(12);
    encode(rest, c.current);
    rest.u8(0);
    std::vector<std::byte> expected{rest.view().begin(), rest.view().end()};
    expected.insert(expected.begin(), std::byte{2});
    BOOST_TEST((encoded(c) == expected));

    c.era = {{0xC, 1}, 2};
    expected.insert(expected.begin() + 1, 20, std::byte{0});
    expected[0] = std::byte{3};
    expected[1] = std::byte{0xC};
    expected[9] = std::byte{1};
    expected[17] = std::byte{2};
    BOOST_TEST((encoded(c) == expected));
}

BOOST_AUTO_TEST_CASE(format_4_is_the_only_form_with_a_witness_and_has_no_other_use) {
    auto const changed = [](configuration const& c, std::size_t at, unsigned value) {
        auto bytes = encoded(c);
        bytes[at] = static_cast<std::byte>(value);
        return bytes;
    };
    auto c = half_done();
    c.era = {{0xC, 0}, 2};
    BOOST_TEST(!decode(changed(c, 0, 4)));
    c.current.members.back().who.store.high = witness_mark;
    BOOST_TEST(!decode(changed(c, 0, 3)));
    BOOST_TEST(!decode(changed(c, 0, 5)));
    BOOST_TEST(!decode(changed(c, 1, 0)));   // a level without a cluster
    BOOST_TEST(!decode(changed(c, 17, 0)));  // a cluster without a level
    auto plain = changed(c, 0, 2);
    plain.erase(plain.begin() + 1, plain.begin() + 21);
    BOOST_TEST(!decode(plain));
}

BOOST_AUTO_TEST_CASE(a_placement_or_a_pause_in_either_half_makes_format_5) {
    for (int variant = 0; variant < 8; ++variant) {
        auto c = half_done();
        c.era = {{0xC, 1}, 2 | levels::with_zones};
        BOOST_TEST((encoded(c).front() == std::byte{3}));
        auto& half = (variant & 1) != 0 ? *c.target : c.current;
        if ((variant & 2) != 0) half.autopilot_paused = true;
        else half.placements = {{{2}, "east"}, {{9}, "", true}};
        if ((variant & 4) != 0) half.members.back().who.store.high = witness_mark;
        auto const bytes = encoded(c);
        BOOST_TEST((bytes.front() == std::byte{5}));
        BOOST_TEST((decode(bytes) == c));
        BOOST_TEST((membership::era_of(bytes) == c.era));
        BOOST_TEST(membership::next_number_in(bytes).value == 23U);
        BOOST_TEST(membership::name_rules(bytes).second == "majority");
    }
}

BOOST_AUTO_TEST_CASE(format_5_has_the_documented_bytes) {
    configuration c{{majority::of(1), {make_member(1, 11)}}, std::nullopt, {12}};
    c.era = {{0xC, 1}, 1 | levels::with_zones};
    auto expected = encoded(c);
    expected.front() = std::byte{5};
    // paused, count, ID, zone and spare, before the last byte
    for (int const byte : {1, 1, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, int{'a'}, 0})
        expected.insert(expected.end() - 1, static_cast<std::byte>(byte));
    c.current.placements = {{{1}, "a"}};
    c.current.autopilot_paused = true;
    BOOST_TEST((encoded(c) == expected));
}

BOOST_AUTO_TEST_CASE(damaged_placements_give_nothing_or_have_one_encoding) {
    auto c = half_done();
    c.era = {{0xC, 1}, 2 | levels::with_zones};
    auto const refused = [&](std::vector<membership::placement> all) {
        c.target->placements = std::move(all);
        return !decode(encoded(c));
    };
    BOOST_TEST(refused({{{2}, ""}}));
    BOOST_TEST(refused({{{0}, "a"}}));
    BOOST_TEST(refused({{{2}, "a b"}}));
    BOOST_TEST(refused({{{2}, std::string(64, 'a')}}));
    BOOST_TEST(refused({{{2}, "a"}, {{2}, "b"}}));
    BOOST_TEST(!refused({{{2}, "a"}, {{4}, "", true}}));

    auto bytes = encoded(c);
    for (std::size_t at = 0; at < bytes.size(); ++at) {
        BOOST_TEST_REQUIRE(!decode(bytes_view{bytes}.first(at)));
        for (auto const flip : {std::byte{1}, std::byte{2}, std::byte{6}, std::byte{128}}) {
            bytes[at] ^= flip;
            if (auto const read = decode(bytes)) BOOST_TEST_REQUIRE((encoded(*read) == bytes));
            bytes[at] ^= flip;
        }
    }
}

BOOST_AUTO_TEST_SUITE_END()
