// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/driver/detail/waiters/write_waiters.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/quorums/majority.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_waiters_write_waiters)

// What a leader makes of a write that a follower forwarded.
using namespace quorate;

namespace {

struct machine {
    using command = std::string;
    using result = std::string;
    static result apply(command c) { return c; }
    void save(writer& /*out*/) const {}
    void load(reader& /*in*/) {}
};

constexpr member_id the_leader{{1}, {1, 1}};
constexpr member_id follower{{2}, {2, 2}};

/// What the waiters look at in a core: the leader of term 3.
struct leader_core {
    membership::configuration<majority> members{
        {majority::of(1, 2), {{the_leader, "", {1}}, {follower, "", {2}}}}, std::nullopt};
    member_id leads = the_leader;
    bool led = false;
    term current_term() const { return {3}; }
    membership::configuration<majority> const* configuration() const { return &members; }
    member_id leader() const { return leads; }
    member_id self() const { return the_leader; }
    bool may_have_led() const { return led; }
};

struct recorder {
    std::vector<parcel> sent;
    bool send(parcel&& p) { return sent.push_back(std::move(p)), true; }
};

parcel forwarded(std::string const& command, member_id from = follower, term meant_for = {3}) {
    writer out;
    encode_value(out, command);
    return {{from, the_leader, meant_for, {1}, messages::forward{1}},
            {},
            shared_bytes::copy_of(out.view())};
}

constexpr auto traits = driver::traits_of<machine>();

/// The answer to such a write: taken in (ok), refused, or none.
std::optional<errc> answer_to(parcel p, leader_core const& core = {}, std::uint32_t room = 1) {
    driver::write_history history{{room, 100}};
    driver::write_waiters waiting{traits, history};
    recorder endpoint;
    waiting.on_forward(std::move(p), core, 20, endpoint);
    if (endpoint.sent.empty()) {
        waiting.refuse_arrivals(the_leader, errc::ok, endpoint);  // tells what was taken in
        if (endpoint.sent.empty()) return std::nullopt;
    }
    BOOST_REQUIRE(endpoint.sent.size() == 1U);
    auto const& m = endpoint.sent[0].message;
    BOOST_TEST((m.to == follower && m.term == term{3} && m.start == start_number{1}));
    return std::get<messages::forward_reply>(m.body).error;
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_forwarded_command_is_checked_before_it_is_taken_in) {
    BOOST_TEST((answer_to(forwarded("x")) == errc::ok));
    BOOST_TEST((answer_to(forwarded(std::string(30, 'x'))) == errc::command_too_large));
    auto cut = forwarded("x");
    cut.body = cut.body.slice(0, cut.body.size() - 1);
    BOOST_TEST((answer_to(std::move(cut)) == errc::command_not_decodable));
    BOOST_TEST((answer_to(forwarded("x"), {}, 0) == errc::queue_full));
    leader_core elsewhere;
    elsewhere.leads = follower;
    BOOST_TEST((answer_to(forwarded("x"), elsewhere) == errc::not_leader));  // at most one hop
}

BOOST_AUTO_TEST_CASE(
    what_might_have_been_decided_on_before_or_is_a_strangers_is_dropped_unanswered) {
    BOOST_TEST((answer_to(forwarded("x", follower, {2})) == std::nullopt));
    BOOST_TEST((answer_to(forwarded("x", {follower.id, {2, 9}})) == std::nullopt));
    BOOST_TEST((answer_to(forwarded("x", {{7}, {7, 7}})) == std::nullopt));
    leader_core again;
    again.led = true;
    BOOST_TEST((answer_to(forwarded("x"), again) == std::nullopt));
}

// A result without fields is bytes all the same. Without them the follower could not decode it, and
// would end an applied write as unknown.
BOOST_AUTO_TEST_CASE(a_forwarded_write_brings_back_a_result_that_says_nothing) {
    driver::write_history history{{1, 100}};
    driver::write_waiters waiting{traits, history};
    recorder endpoint;
    waiting.on_forward(forwarded("x"), leader_core{}, 20, endpoint);
    driver::gathered of_others_only;
    waiting.proposed(of_others_only, {5});
    std::monostate nothing;
    log_index const fifth{5};
    auto const encode = [](writer& out, void const*) { encode_value(out, std::monostate{}); };
    waiting.applied({{&fifth, 1}, reinterpret_cast<std::byte*>(&nothing), sizeof nothing, encode},
                    the_leader, endpoint);
    BOOST_REQUIRE(endpoint.sent.size() == 1U);
    BOOST_TEST(decode_value(endpoint.sent[0].body.view(), nothing));
}

BOOST_AUTO_TEST_SUITE_END()
