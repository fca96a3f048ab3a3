// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <fstream>
#include <iterator>
#include <quorate/transports/detail/handshake.hpp>
#include <random>
#include <span>
#include <string>
#include <support/random_messages.hpp>
#include <support/seeds.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(transports_handshake)

using namespace quorate;
using namespace quorate::transports;

namespace {

constexpr std::uint64_t group = 1;

local_identity node(std::uint64_t id) {
    return {{{id}, {id, id}},
            {3},
            {0xC, 1},
            77,
            "sequential_terms",
            "majority",
            {"majority"},
            {{4}, {17}},
            "127.0.0.1:" + std::to_string(7000 + id)};
}

hello hello_of(local_identity who, std::uint64_t expected) {
    return {{}, group, {expected}, std::move(who)};
}

hello documented_hello() {
    auto h = hello_of(node(1), 2);
    h.sender.self.store = {0x0A, 0x0B};
    h.sender.level = 2;
    h.sender.commands = {3, 0x4E};
    h.sender.results = {1, 0x4F};
    h.sender.announced = {":7379", ":7579"};
    return h;
}

std::vector<std::byte> recorded(std::string const& name) {
    std::ifstream in{QUORATE_TEST_DIR "/data/" + name, std::ios::binary};
    std::string const said{std::istreambuf_iterator<char>{in}, {}};
    auto const bytes = std::as_bytes(std::span{said});
    return {bytes.begin(), bytes.end()};
}

bool contains(std::string const& text, std::string const& part) {
    return text.find(part) != std::string::npos;
}

/// What node 1 says to a hello, and that the line for a person names both.
errc verdict(hello const& h) {
    auto const why = judge(node(1), group, h);
    if (why) {
        BOOST_TEST(contains(why.text, "node 1 at 127.0.0.1:7001"), why.text);
        BOOST_TEST(contains(why.text, "node " + std::to_string(h.sender.self.id.value)), why.text);
        BOOST_TEST(!contains(why.text, "\n"));
    }
    return why.code;
}

}  // namespace

BOOST_AUTO_TEST_CASE(nodes_of_one_cluster_and_joiners_are_let_in) {
    BOOST_TEST((verdict(hello_of(node(2), 1)) == errc::ok));
    auto joiner = node(2);
    joiner.cluster = {};
    BOOST_TEST((verdict(hello_of(joiner, 1)) == errc::ok));
    BOOST_TEST((judge(joiner, group, hello_of(node(1), 2)).code == errc::ok));
    auto mover = node(2);
    // A cluster rolls node by node: another type that can decode what the cluster decides by.
    mover.quorum = "one_of(majority,weighted)";
    BOOST_TEST((verdict(hello_of(mover, 1)) == errc::ok));
    BOOST_TEST((judge(mover, group, hello_of(node(1), 2)).code == errc::ok));
    joiner.quorum_kinds.clear();  // it knows no configuration yet
    BOOST_TEST((verdict(hello_of(joiner, 1)) == errc::ok));
}

BOOST_AUTO_TEST_CASE(each_difference_has_its_error_that_names_both_sides) {
    auto other = hello_of(node(2), 1);
    other.sender.cluster = {0xD, 2};
    BOOST_TEST((verdict(other) == errc::wrong_cluster));
    BOOST_TEST(contains(judge(node(1), group, other).text, to_text(other.sender.cluster)));
    BOOST_TEST(contains(judge(node(1), group, other).text, to_text(node(1).cluster)));

    BOOST_TEST((verdict(hello_of(node(2), 3)) == errc::wrong_identity));
    BOOST_TEST((verdict(hello_of(node(1), 1)) == errc::wrong_identity));

    other = hello_of(node(2), 1);
    other.sender.fingerprint = 78;
    BOOST_TEST((verdict(other) == errc::wrong_policies));

    // Without a level the first commands are the same, and those behind them are compared, too.
    std::uint64_t const own_types[] = {1, 2, 3};
    std::uint64_t const other_types[] = {1, 2, 4};
    auto self = node(1);
    self.configuration = {{9}, {9}};
    self.commands = self.results = known_types::of(own_types);
    other = hello_of(self, 1);
    other.sender.self = node(2).self;
    BOOST_TEST((judge(self, group, other).code == errc::ok));
    other.sender.commands = known_types::of(other_types);
    BOOST_TEST((judge(self, group, other).code == errc::wrong_policies));

    other = hello_of(node(2), 1);
    other.sender.terms = "distinct_terms";
    BOOST_TEST((verdict(other) == errc::wrong_policies));
    BOOST_TEST(contains(judge(node(1), group, other).text,
                        "term policies, \"distinct_terms\" and \"sequential_terms\""));

    other = hello_of(node(2), 1);
    other.sender.quorum = "one_of(majority,weighted)";
    other.sender.quorum_kinds = {"weighted"};
    BOOST_TEST((verdict(other) == errc::wrong_quorum));
    BOOST_TEST(contains(judge(node(1), group, other).text,
                        "uses the quorum system \"weighted\", which node 1 at 127.0.0.1:7001 "
                        "cannot decode (it supports \"majority\"); update node 1"));
    other = hello_of(node(2), 1);
    // A joiner of another kind would stop at the first configuration.
    other.sender.quorum = "weighted";
    other.sender.quorum_kinds.clear();
    BOOST_TEST((verdict(other) == errc::wrong_quorum));
    BOOST_TEST(contains(judge(node(1), group, other).text, "update node 2"));
    other = hello_of(node(2), 1);
    other.sender.quorum_kinds = {"majority", "weighted"};  // half a change
    BOOST_TEST((verdict(other) == errc::wrong_quorum));

    other = hello_of(node(2), 1);
    other.versions = {protocol_version + 1, protocol_version + 4};
    BOOST_TEST((verdict(other) == errc::wrong_version));

    other = hello_of(node(2), 1);
    other.group = group + 1;
    BOOST_TEST((verdict(other) == errc::wrong_group));
}

BOOST_AUTO_TEST_CASE(the_dialler_judges_the_answer) {
    hello_reply const good{{}, hello_of(node(2), 0)};
    BOOST_TEST((judge_reply(node(1), group, {2}, good).code == errc::ok));
    BOOST_TEST((judge_reply(node(1), group, {3}, good).code == errc::wrong_identity));
    hello_reply const refused{{errc::wrong_cluster, "because"}, {}};
    BOOST_TEST(
        (judge_reply(node(1), group, {2}, refused) == failure{errc::wrong_cluster, "because"}));
    auto foreign = good;
    foreign.identity.sender.cluster = {9, 9};
    BOOST_TEST((judge_reply(node(1), group, {2}, foreign).code == errc::wrong_cluster));
}

BOOST_AUTO_TEST_CASE(what_others_call_themselves_is_shown_as_printable_characters) {
    BOOST_TEST(printable("node-2.example:7001 ~") == "node-2.example:7001 ~");
    BOOST_TEST(printable("\x1b[2J\r\n\x7f\x9b") == "\\x1b[2J\\x0d\\x0a\\x7f\\x9b");
    auto evil = node(2);
    evil.address = "\n";
    BOOST_TEST(to_peer(evil).address == "\\x0a");
    hello_reply const refused{{errc::wrong_cluster, "\a"}, hello_of(node(2), 0)};
    BOOST_TEST(judge_reply(node(1), group, {2}, refused).text == "\\x07");
}

BOOST_AUTO_TEST_CASE(a_refusal_shows_the_visible_characters_of_both_cluster_names) {
    auto self = node(1);
    auto other = hello_of(node(2), 1);
    self.cluster_name = "z\u00FCrich";
    other.sender.cluster_name = "z\u00FCrich\u00A0\u200F\xC2\x9B\xFC";
    hello_reply const refused{judge(self, group, other), {}};
    auto const text = judge_reply(node(2), group, {1}, refused).text;
    BOOST_TEST(text.find("\"z\u00FCrich\\xc2\\xa0\\xe2\\x80\\x8f\\xc2\\x9b\\xfc\" and "
                         "\"z\u00FCrich\"") != text.npos,
               text);
}

BOOST_AUTO_TEST_CASE(a_hello_and_its_answers_survive_the_wire) {
    auto const sent = hello_of(node(2), 1);
    auto const h = decode_hello(encode(sent));
    BOOST_REQUIRE(h.has_value());
    BOOST_TEST((h->versions == sent.versions));
    BOOST_TEST((h->expected == sent.expected));
    BOOST_TEST((h->sender.self == sent.sender.self));
    BOOST_TEST((h->sender.start == sent.sender.start));
    BOOST_TEST((h->sender.cluster == sent.sender.cluster));
    BOOST_TEST(h->sender.fingerprint == sent.sender.fingerprint);
    BOOST_TEST(h->sender.terms == sent.sender.terms);
    BOOST_TEST(h->sender.quorum == sent.sender.quorum);
    BOOST_TEST(h->sender.quorum_kinds == sent.sender.quorum_kinds);
    BOOST_TEST((h->sender.configuration == sent.sender.configuration));
    BOOST_TEST(h->sender.address == sent.sender.address);

    auto other = sent;
    other.carries = lane::snapshots;
    BOOST_TEST((h->carries == lane::messages));
    BOOST_TEST((decode_hello(encode(other)).value().carries == lane::snapshots));
    BOOST_TEST((encode(other)[handshake_header_size] == std::byte{5}));

    auto const accepted = decode_hello_reply(encode(hello_reply{{}, sent}));
    BOOST_REQUIRE(accepted.has_value());
    BOOST_TEST((accepted->refusal.code == errc::ok));
    BOOST_TEST((accepted->identity.sender.self == sent.sender.self));

    failure const why{errc::wrong_cluster, "one line"};
    auto const refused = decode_hello_reply(encode(hello_reply{why, {}}));
    BOOST_REQUIRE(refused.has_value());
    BOOST_TEST((refused->refusal == why));
    BOOST_TEST(!decode_hello(encode(hello_reply{why, {}})));
    BOOST_TEST(!decode_hello_reply(encode(sent)));
}

BOOST_AUTO_TEST_CASE(a_hello_has_the_documented_bytes) {
    std::string got;
    auto h = documented_hello();
    h.sender.announced = {":7379", ":7579", "1.4", "east", true, {2}, "b:1"};
    for (std::byte const b : encode(h)) {
        got += "0123456789abcdef"[static_cast<unsigned>(b) >> 4U];
        got += "0123456789abcdef"[static_cast<unsigned>(b) & 15U];
    }
    BOOST_TEST(got ==
               "71756f7261746501"
               "7777007cf8000000"
               "01"
               "0600000006000000"
               "0100000000000000"
               "0200000000000000"
               "0100000000000000"
               "0a000000000000000b00000000000000"
               "0300000000000000"
               "0c000000000000000100000000000000"
               "4d00000000000000"
               "0e0000003132372e302e302e313a37303031"
               "1000000073657175656e7469616c5f7465726d73"
               "080000006d616a6f72697479"
               "01000000080000006d616a6f72697479"
               "04000000000000001100000000000000"
               "00000000"
               "02000000"
               "030000004e00000000000000"
               "010000004f00000000000000"
               "050000003a37333739"
               "050000003a37353739"
               "03000000312e34"
               "0400000065617374"
               "01"
               "0200000000000000"
               "03000000623a31"
               "00000000");
}

// (rule: old-peers-read-all)
BOOST_AUTO_TEST_CASE(a_node_of_release_0_4_is_accepted_with_or_without_a_rule) {
    auto h = hello_of(node(2), 1);
    h.versions = {2, 6};
    for (auto const* const rule : {"", "theirs"}) {
        h.sender.rule = rule;
        auto const heard = decode_hello(encode(h)).value_or(hello{});
        BOOST_TEST((heard.sender == h.sender && common_version(heard.versions) == 6));
        BOOST_TEST(!judge(node(1), group, heard));
    }
}

// (rule: members-announce-their-address)
BOOST_AUTO_TEST_CASE(a_hello_and_its_answer_carry_the_announced_addresses) {
    auto h = hello_of(node(2), 1);
    h.sender.announced = {"kv2:7379", ":7579", "1.4", "east", true, {3}, "kv3:7479"};
    BOOST_TEST((to_peer(decode_hello(encode(h)).value().sender).announced == h.sender.announced));
    auto const reply = decode_hello_reply(encode(hello_reply{{}, h})).value();
    BOOST_TEST((to_peer(reply.identity.sender).announced == h.sender.announced));
    h.sender.announced = {"\x1b[2J:1", "\n"};
    BOOST_TEST((to_peer(h.sender).announced == announced_addresses{"\\x1b[2J:1", "\\x0a"}));
    h.sender.announced = {.zone = "\n", .leader_address = "\r"};
    BOOST_TEST(to_peer(h.sender).announced.zone == "\\x0a");
    BOOST_TEST(to_peer(h.sender).announced.leader_address == "\\x0d");
}

BOOST_AUTO_TEST_CASE(an_announced_address_above_its_bound_does_not_decode) {
    auto const decodes = [](std::size_t client_size, std::size_t admin_size,
                            std::size_t version_size = 0, std::size_t zone_size = 0,
                            std::uint8_t autopilot = 0, std::size_t leader_size = 0) {
        writer empty;
        write_hello(empty, hello_of(node(2), 1));
        writer payload;
        payload.u8(1);
        payload.bytes(empty.view().first(empty.size() - 33));  // without the fields below
        payload.text(std::string(client_size, 'c'));
        payload.text(std::string(admin_size, 'a'));
        payload.text(std::string(version_size, 'v'));
        payload.text(std::string(zone_size, 'z'));
        payload.u8(autopilot);
        payload.u64(3);
        payload.text(std::string(leader_size, 'l'));
        payload.text("");
        return decode_hello(seal_handshake(payload)).has_value();
    };
    BOOST_TEST(decodes(255, 255, 63, 63, 1, 255));
    BOOST_TEST(!decodes(0, 0, 0, 64));
    BOOST_TEST(!decodes(0, 0, 0, 0, 2));
    BOOST_TEST(!decodes(0, 0, 0, 0, 1, 256));
    BOOST_TEST(!decodes(0, 0, 64));
    BOOST_TEST(!decodes(256, 0));
    BOOST_TEST(!decodes(0, 256));
}

// test/data has what older programs said. Neither side may be silent: the connection would be tried
// again for ever, and nobody would know why.
BOOST_AUTO_TEST_CASE(an_older_protocol_is_refused_with_the_upgrade_step_whichever_side_dials) {
    for (auto const& [file, versions] : {std::pair{"hello_of_protocol_1", "1 to 1 and 6 to 6"},
                                         std::pair{"hello_of_protocol_3", "2 to 3 and 6 to 6"}}) {
        auto const old = decode_hello(recorded(file)).value_or(hello{});
        auto const why = judge(node(1), old.group, old);
        BOOST_TEST((why.code == errc::wrong_version));
        BOOST_TEST((contains(why.text, versions) && contains(why.text, "stop all")), why.text);
    }
    auto const told = judge_reply(node(1), group, {2}, {{errc::wrong_version, "theirs"}, {}});
    BOOST_TEST(told.text.starts_with("theirs. Servers before quorate 0.4"), told.text);
}

// (rule: rules-keep-their-answers)
BOOST_AUTO_TEST_CASE(a_rule_is_sent_as_version_7_and_is_judged_if_it_is_not_older) {
    auto h = hello_of(node(2), 1);
    h.sender.rule = "theirs";
    auto const read = decode_hello(encode(h)).value_or(hello{});
    BOOST_TEST((read.sender == h.sender));
    BOOST_TEST(read.versions.most == 7U);
    BOOST_TEST(common_version(read.versions) == 6);

    auto self = node(1);
    BOOST_TEST(!judge(self, group, read));
    self.check_rule = [](std::string_view rule) {
        return failure{errc::wrong_quorum, std::string{rule}};
    };
    BOOST_TEST(judge(self, group, read).text ==
               "node 1 at 127.0.0.1:7001 differs from node 2 at 127.0.0.1:7002: theirs");
    self.configuration.index = {18};
    BOOST_TEST(!judge(self, group, read));

    h.sender.names = std::string(handshake_payload_max / 5 * 5, 'n');
    h.sender.rule = std::string(rule_size_max, 'r');
    BOOST_TEST(decode_hello(encode(h)).value_or(hello{}).sender.rule == h.sender.rule);
    h.sender.rule += 'r';
    BOOST_TEST(decode_hello(encode(h)).value_or(read).sender.rule == "");
}

// Otherwise a program of tomorrow could not be told by one of today what separates them.
BOOST_AUTO_TEST_CASE(a_later_version_may_say_more_than_this_one_knows) {
    auto h = hello_of(node(2), 1);
    h.versions.most = protocol_version + 1;
    writer payload;
    payload.u8(1);
    write_hello(payload, h);
    payload.text("something new");
    BOOST_TEST(decode_hello(seal_handshake(payload)).has_value());

    h.versions.most = protocol_version;
    payload.clear();
    payload.u8(1);
    write_hello(payload, h);
    payload.text("something odd");
    BOOST_TEST(!decode_hello(seal_handshake(payload)));
}

// (rule: servers-join-their-own-list)
BOOST_AUTO_TEST_CASE(names_must_be_equal_unless_one_is_missing) {
    auto self = node(1);
    auto other = hello_of(node(2), 1);
    other.sender.affiliation.assign(3, '\0');
    for (std::string const own : {"", "a"})
        for (std::string const theirs : {"", "a", "b"}) {
            self.cluster_name = own;
            other.sender.cluster_name = theirs;
            auto const heard = decode_hello(encode(other)).value();
            BOOST_TEST(*to_peer(heard.sender).affiliation == other.sender.affiliation);
            BOOST_TEST((judge(self, group, heard).code ==
                        (own + theirs == "ab" ? errc::wrong_cluster : errc::ok)));
        }
}

BOOST_AUTO_TEST_CASE(the_largest_hello_fits_its_bound) {
    auto h = hello_of(node(2), 1);
    h.sender.address.assign(1000, 'a');
    h.sender.terms.assign(1000, 't');
    h.sender.quorum.assign(1000, 'q');
    h.sender.quorum_kinds.assign(100, std::string(1000, 'q'));
    h.sender.first_members.assign(2000, 'f');
    std::string const text(1000, 'x');
    h.sender.announced = {text, text, text, text, true, {1}, text};
    h.sender.cluster_name = h.sender.affiliation = h.sender.names = text;
    BOOST_TEST(encode(h).size() <= handshake_header_size + handshake_payload_max);
    auto const back = decode_hello(encode(h));
    BOOST_REQUIRE(back.has_value());
    BOOST_TEST(back->sender.quorum_kinds.size() == quorum_kinds_max);
    auto const refused =
        decode_hello_reply(encode(hello_reply{{errc::wrong_group, std::string(5000, 'x')}, {}}));
    BOOST_REQUIRE(refused.has_value());
    BOOST_TEST(refused->refusal.text.size() == refusal_size_max);
}

BOOST_AUTO_TEST_CASE(a_header_is_checked_before_memory_is_taken) {
    auto bytes = encode(hello_of(node(2), 1));
    auto const header = [&] {
        return handshake_size(bytes_view{bytes}.first(handshake_header_size));
    };
    BOOST_TEST((header() == std::pair{bytes.size() - handshake_header_size, errc::ok}));
    boost::endian::store_little_u32(reinterpret_cast<unsigned char*>(bytes.data()) + 12,
                                    handshake_payload_max + 1);
    BOOST_TEST((header().second == errc::frame_too_large));
    bytes[0] = std::byte{'G'};
    BOOST_TEST((header().second == errc::frame_corrupt));
}

BOOST_AUTO_TEST_CASE(cut_flipped_and_random_bytes_never_do_more_than_fail) {
    auto const good = encode(hello_of(node(2), 1));
    for (std::size_t cut = 0; cut < good.size(); ++cut)
        BOOST_TEST(!decode_hello(bytes_view{good}.first(cut)));
    for (std::size_t bit = 0; bit < good.size() * 8; ++bit) {
        auto bytes = good;
        bytes[bit / 8] ^= static_cast<std::byte>(1U << (bit % 8));
        BOOST_TEST(!decode_hello(bytes));
    }
    auto const seed = std::random_device{}();
    BOOST_TEST_MESSAGE("seed " << seed);
    BOOST_TEST_INFO("seed " << seed);
    transports_test::draw d{std::mt19937_64{seed}};
    auto const tries = test::stories(20000);
    for (std::uint64_t i = 0; i < tries; ++i) {
        writer payload;  // sealed, so that the fields behind the checksum are reached
        payload.u8(static_cast<std::uint8_t>(1 + d.below(3)));
        if (i % 2 == 0) {
            payload.bytes(d.bytes(d.below(200)));
        } else {
            write_hello(payload, hello_of(node(2), 1));
            auto bytes = std::vector<std::byte>{payload.view().begin(), payload.view().end()};
            for (int flips = 0; flips < 3; ++flips)
                bytes[d.below(bytes.size())] = static_cast<std::byte>(d());
            payload.clear();
            payload.bytes(bytes);
        }
        auto const bytes = seal_handshake(payload);
        (void)decode_hello(bytes);
        (void)decode_hello_reply(bytes);
        (void)decode_hello(d.bytes(d.below(64)));
    }
}

// (rule: types-agree)
BOOST_AUTO_TEST_CASE(with_a_level_both_know_its_commands_and_agree_on_them) {
    std::uint64_t const own_types[] = {1, 2, 3};
    auto const meets = [&](std::uint32_t level, std::vector<std::uint64_t> const& other_types) {
        auto self = node(1);
        self.level = level;
        self.commands = self.results = known_types::of(own_types);
        auto other = hello_of(self, 1);
        other.sender.self = node(2).self;
        other.sender.commands = known_types::of(other_types);
        return judge(self, group, other);
    };
    BOOST_TEST(!meets(2, {1, 2}));
    BOOST_TEST(contains(meets(3, {1, 2}).text, "lacks the new commands or fields"));
    BOOST_TEST(contains(meets(2, {1, 4}).text, "different command or result types"));
}

// (rule: role-is-for-life)
BOOST_AUTO_TEST_CASE(a_witness_accepts_any_types) {
    auto witness = node(1);
    witness.self.store.high = witness_mark;
    witness.fingerprint = 0;
    witness.level = 2;
    auto server = hello_of(documented_hello().sender, 1);
    server.sender.self = node(2).self;
    BOOST_TEST(!judge(server.sender, group, hello_of(witness, 2)));
    BOOST_TEST(!judge(witness, group, server));
    server.sender.terms = "distinct_terms";
    BOOST_TEST((judge(witness, group, server).code == errc::wrong_policies));
}

BOOST_AUTO_TEST_SUITE_END()
