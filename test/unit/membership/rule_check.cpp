// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: rules-keep-their-answers)
#include <array>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/driver/detail/recovery/lone_survivor.hpp>
#include <quorate/membership/detail/laws.hpp>
#include <quorate/membership/detail/rule_check.hpp>
#include <quorate/membership/plan.hpp>
#include <quorate/quorums/flexible.hpp>
#include <quorate/quorums/joint.hpp>
#include <quorate/quorums/leased.hpp>
#include <quorate/quorums/one_of.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <span>
#include <string>
#include <string_view>
#include <support/three_seats.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(membership_rule_check)

using namespace quorate;
using membership::configuration;
using quorate_test::build;
using quorate_test::three_seats;
using quorums::digest_of_answers;

namespace {

using original = three_seats<build::original>;
constexpr std::string_view terms = sequential_terms::name;

static_assert(quorums::is_shipped<one_of<majority, leased<joint<flexible, threshold_tree>>>>);
static_assert(!quorums::is_shipped<one_of<majority, leased<joint<flexible, original>>>>);

/// Its encoding omits the threshold, which then comes back as `Default`.
template <int Default>
struct forgetful {
    static constexpr std::string_view name = "forgetful";
    static inline int questions = 0;
    int needed = Default;

    static constexpr std::array<node_id, 3> members() { return {{{1}, {2}, {3}}}; }
    bool is_quorum(slot_set s) const {
        ++questions;
        return needed <= s.size();
    }
    friend bool operator==(forgetful const&, forgetful const&) = default;
    void encode(writer&) const {}
    static std::optional<forgetful> decode(reader&) { return forgetful{}; }
};

template <class Q>
configuration<Q> seated(Q const& q, std::string const& address = "a:1") {
    configuration<Q> c{{q, {}}, std::nullopt};
    for (std::uint64_t id = 1; id <= 3; ++id)
        c.current.members.push_back({{{id}, {id, id}}, address});
    membership::number_members(c);
    return c;
}
template <class Q>
std::vector<std::byte> bytes_of(configuration<Q> const& c) {
    writer out;
    membership::encode(out, c, terms);
    return {out.view().begin(), out.view().end()};
}
std::vector<std::byte> recorded(std::string const& address = "a:1") {
    auto c = seated(original::of(1, 2, 3), address);
    membership::record_rule<sequential_terms>(c.current);
    return bytes_of(c);
}
template <build Build>
std::string verdict(std::vector<std::byte> const& entry) {
    auto const c = membership::decode_configuration<three_seats<Build>>(entry, terms);
    if (!c) return "undecodable";
    BOOST_TEST((bytes_of(*c) == entry));
    return membership::check_rules<sequential_terms>(*c).text;
}
bool has(std::string const& text, std::string_view part) {
    return text.find(part) != std::string::npos;
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_digest_depends_on_the_answers_and_not_on_the_type) {
    auto const two_of_three = digest_of_answers(majority::of(1, 2, 3));
    BOOST_TEST(two_of_three == 1669365369499697669U);  // logs store it
    BOOST_TEST(digest_of_answers(original::of(3, 1, 2)) == two_of_three);
    BOOST_TEST(digest_of_answers(majority::of(1, 2, 4)) != two_of_three);
    BOOST_TEST(digest_of_answers(flexible::of({2, 3}, 1, 2, 3)) != two_of_three);
    BOOST_TEST(digest_of_answers(flexible::of({3, 2}, 1, 2, 3)) != two_of_three);
    BOOST_TEST(digest_of_answers(leased{majority::of(1, 2, 3), std::chrono::seconds{1}}) !=
               two_of_three);
    using edited = three_seats<build::edited>;
    BOOST_TEST(digest_of_answers(edited::of(2, 1, 3)) == digest_of_answers(edited::of(2, 3, 1)));
    BOOST_TEST(digest_of_answers(edited::of(2, 1, 3)) != digest_of_answers(edited::of(1, 2, 3)));
}

BOOST_AUTO_TEST_CASE(beyond_16_members_one_rare_quorum_changes_the_digest) {
    std::string const most = "16 of (a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t,u,v,w,x,y,z)";
    auto const with = [&](std::string const& set) {
        return digest_of_answers(threshold_tree::of("any of (" + most + ", {" + set + "})"));
    };
    BOOST_TEST(with("a,b,c,d,e,f,g,h,i,j,k,l,m,n,o") == 8040626802992517205U);
    BOOST_TEST(with("a,b,c,d,e,f,g,h,i,j,k,l,m,n,p") != with("a,b,c,d,e,f,g,h,i,j,k,l,m,n,o"));
}

BOOST_AUTO_TEST_CASE(only_an_edit_that_changes_an_answer_is_refused) {
    for (auto const& entry : {recorded(), recorded("-")}) {
        BOOST_TEST(verdict<build::original>(entry) == "");
        BOOST_TEST(verdict<build::rewritten>(entry) == "");
        BOOST_TEST(has(verdict<build::edited>(entry), "has been edited"));
    }
}

BOOST_AUTO_TEST_CASE(a_decoded_system_is_checked_even_without_a_record) {
    auto const entry = bytes_of(seated(original::of(1, 2, 3)));
    BOOST_TEST(verdict<build::edited>(entry) == "");
    BOOST_TEST(has(verdict<build::unsafe>(entry), "{1} commits and {2, 3} elects"));
    BOOST_TEST(has(verdict<build::stuck>(entry), "are not a commit quorum"));

    auto vacant = seated(original::of(1, 2, 3));
    vacant.current.members.resize(1);
    BOOST_TEST(has(verdict<build::original>(bytes_of(vacant)), "do not form a quorum"));

    auto changing = seated(original::of(1, 2, 3));
    changing.target = changing.current;
    membership::record_rule<sequential_terms>(*changing.target);
    BOOST_TEST(has(verdict<build::edited>(bytes_of(changing)), "has been edited"));
}

BOOST_AUTO_TEST_CASE(a_configuration_changes_its_format_only_at_the_level_for_digests) {
    auto now = seated(original::of(1, 2, 3));
    now.era = {{1, 1}, 1};
    auto const last_format = [&](std::uint32_t level) {
        auto next = now.current;
        next.members.front().priority = 1;
        auto const p = membership::make_plan<sequential_terms>(now, next, {{1, 1}, level});
        return std::to_integer<int>(bytes_of(std::get<0>(p).steps.back()).front());
    };
    BOOST_TEST(last_format(2) == 3);
    BOOST_TEST(last_format(1 | levels::with_rule_digests) == 0x43);
    BOOST_TEST(std::to_integer<int>(recorded("-").front()) == 2);
}

BOOST_AUTO_TEST_CASE(a_value_must_come_back_from_its_encoding) {
    auto const refusal = [](auto const& q) {
        return membership::check_electorate<sequential_terms>("change", seated(q).current).text;
    };
    BOOST_TEST(refusal(forgetful<2>{2}) == "");
    BOOST_TEST(has(refusal(forgetful<2>{3}), "it then has other members or answers"));
    BOOST_TEST(has(refusal(forgetful<1>{2}), "own encoding: {1} commits"));
    BOOST_TEST(has(refusal(original::of(2, 1, 3)), "decode does not accept"));
}

BOOST_AUTO_TEST_CASE(an_encoding_is_checked_once_in_a_process) {
    auto const c = seated(forgetful<3>{});
    BOOST_TEST(membership::check_encoding<sequential_terms>(c.current.quorum).digest != 0U);
    auto const asked = forgetful<3>::questions;
    BOOST_TEST(asked >= 8);
    BOOST_TEST(membership::check_encoding<sequential_terms>(c.current.quorum).digest != 0U);
    BOOST_TEST(forgetful<3>::questions == asked);
}

BOOST_AUTO_TEST_CASE(an_announced_rule_is_compared_if_it_decodes) {
    using membership::check_announced_rule;
    using edited = three_seats<build::edited>;
    auto const rule = membership::announce_rule<sequential_terms>(original::of(1, 2, 3));
    BOOST_TEST(!(check_announced_rule<sequential_terms, three_seats<build::rewritten>>(rule)));
    BOOST_TEST((check_announced_rule<sequential_terms, edited>(rule).code == errc::wrong_quorum));
    for (std::size_t size = 0; size < rule.size(); ++size)
        BOOST_TEST(!(check_announced_rule<sequential_terms, edited>(rule.substr(0, size))));
}

// (rule: any-type-can-start-again)
BOOST_AUTO_TEST_CASE(a_bad_system_does_not_block_a_recovery_and_is_not_kept) {
    auto const recover = []<class Q>(Q const& alone) {
        recovered_log log;
        log.identity = {{2}, {2, 2}, {9, 9}};
        log.ballot = {{1}, {}};
        log.last = {1};
        log.terms = {{{1}, {1}}};
        log.configurations.push_back({{{1}, {1}}, shared_bytes::copy_of(recorded())});
        auto const [survivor, bad] =
            driver::plan_survival<sequential_terms>(log, driver::lone_start<Q>{alone});
        BOOST_TEST(bad.text == "");
        auto const back = membership::decode_configuration<Q>(bytes_of(survivor.next), terms);
        BOOST_TEST((back == survivor.next));
        BOOST_TEST(!membership::check_rules<sequential_terms>(survivor.next));
        return membership::to_text(survivor.next);
    };
    BOOST_TEST(recover(original{}) == "majority of (2), pending majority of (1,2,3)");
    BOOST_TEST(recover(three_seats<build::unsafe>::of(1, 2, 3)) == "majority of (2)");
    BOOST_TEST(recover(three_seats<build::stuck>{}) == "majority of (2)");
}

BOOST_AUTO_TEST_SUITE_END()
