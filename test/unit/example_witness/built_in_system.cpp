// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/quorums/any_of.hpp>
#include <quorate/quorums/hierarchical.hpp>
#include <quorate/quorums/joint.hpp>
#include <quorate/service/detail/stream/frames.hpp>
#include <string>
#include <tools/witness/built_in_system.hpp>

BOOST_AUTO_TEST_SUITE(example_witness_built_in_system)

namespace {

using quorate::majority;
using system_type = witness_program::built_in_system;

template <class Q>
std::string encoding_of(Q const& q) {
    quorate::writer out;
    quorate::quorums::encode_quorum(out, q);
    return std::string{quorate::service::chars_of(out.view())};
}

std::optional<system_type> decoded(std::string const& bytes) {
    quorate::reader in{quorate::service::bytes_of(bytes)};
    auto const q = system_type::decode(in);
    return in.done() ? q : std::nullopt;
}

/// The members have IDs from 1 to 6.
template <class Q>
void check_same_as(Q const& q) {
    auto const bytes = encoding_of(q);
    auto const copy = decoded(bytes).value_or(system_type{});
    BOOST_TEST_INFO_SCOPE(quorate::kind_of(q));
    BOOST_TEST(encoding_of(copy) == bytes);
    BOOST_TEST(copy.kind() == quorate::kind_of(q));
    BOOST_TEST(quorate::quorums::kind_fits(system_type::name, copy.kind()));
    for (std::uint64_t ids = 0; ids < 128; ++ids)
        for (auto const which : {quorate::question::commits, quorate::question::elects}) {
            auto const is_in = [ids](quorate::node_id id) { return (ids >> id.value & 1U) != 0; };
            bool const decides =
                quorate::quorums::decides(q, which, quorate::slots_where(q, is_in));
            auto const slots = quorate::slots_where(copy, is_in);
            BOOST_TEST(quorate::quorums::decides(copy, which, slots) == decides);
            BOOST_TEST(copy.gates(which).value_or(quorate::gate_tree{}).decides(slots) == decides);
        }
    for (std::size_t size = 0; size < bytes.size(); ++size)
        BOOST_TEST(!decoded(bytes.substr(0, size)));
}

}  // namespace

BOOST_AUTO_TEST_CASE(it_decides_and_encodes_as_each_built_in_type_does) {
    auto const three = majority::of(1, 2, 3);
    auto const flexible = quorate::flexible::of({.commit = 2, .elect = 3}, 3, 4, 5, 6);
    auto const weighted = quorate::weighted::of({{2, 2}, {4, 1}, {6, 2}});
    check_same_as(three);
    check_same_as(flexible);
    check_same_as(weighted);
    check_same_as(quorate::tie_break::of(2, 1, 3, 4));
    check_same_as(quorate::sets::of({{1, 2}, {2, 3}, {1, 3, 4}}));
    check_same_as(quorate::threshold_tree::from(flexible).value_or(quorate::threshold_tree{}));
    quorate::hierarchical<> const zones{{majority::of(4, 5, 6), majority::of(1), majority::of(2)},
                                        {.commit = 1, .elect = 3}};
    check_same_as(zones);
    quorate::any_of const either{majority::of(1, 2, 3, 4), three};
    check_same_as(either);
    check_same_as(quorate::joint{three, three});
    check_same_as(quorate::joint{weighted, zones, either});
}

BOOST_AUTO_TEST_CASE(what_the_handshake_refuses_does_not_decode) {
    auto const wrapped = [](std::string const& head, std::string const& part) {
        quorate::writer out;
        out.text(head);
        out.u32(1);
        return std::string{quorate::service::chars_of(out.view())} + part;
    };
    auto bytes = encoding_of(majority::of(1));
    BOOST_TEST(!decoded(wrapped("primary_plus_one", bytes)));
    for (char const* const kind : {"", "own", "own(majority)", "joint(majority,own)", "joint",
                                   "majority(sets)", "leased(majority)"})
        BOOST_TEST(!quorate::quorums::kind_fits(system_type::name, kind), kind);
    std::string kind = "majority";
    for (int depth = 1; depth < 12; ++depth) {
        BOOST_TEST(decoded(bytes).has_value() == (depth <= 8));
        BOOST_TEST(quorate::quorums::kind_fits(system_type::name, kind) == (depth <= 8));
        bytes = wrapped("joint", bytes);
        kind.insert(0, "joint(").append(")");
    }
}

BOOST_AUTO_TEST_SUITE_END()
