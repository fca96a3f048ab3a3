// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/machines/detail/signatures.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/service/detail/machine/interface.hpp>
#include <string>
#include <support/job_queues.hpp>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(machines_signatures)

using namespace quorate;

namespace {

struct plain {};
struct grown {
    since<2, int> field{};
};

struct bigger {
    int id;
    since<2, int> field{};
};

/// The first command returns `result`, and the one after the marker returns `Own`.
template <class First, class Result, class Own, class... More>
struct program {
    using command = std::variant<First, release<2>, int, More...>;
    using result = Result;
    result apply(First);
    Own apply(int);
    result apply(bool);
};
template <class Result>
struct without_result {
    using command = int;
    Result apply(int);
};

template <class M>
constexpr auto prints = machines::signatures<M>::fingerprints(true);

/// How many alternatives two programs agree on.
template <class A, class B>
std::size_t common() {
    std::size_t count = 0;
    while (count < 3 && prints<A>.at(count) == prints<B>.at(count)) ++count;
    return count;
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_program_agrees_with_its_earlier_releases) {
    auto const first = driver::traits_of<sessions<job_queues::first>>();
    auto const second = driver::traits_of<sessions<job_queues::second>>();
    auto const third = driver::traits_of<sessions<job_queues::third>>();
    BOOST_TEST((second.commands.agrees(first.commands) && third.commands.agrees(second.commands)));
    BOOST_TEST(second.results.fingerprint == first.results.fingerprint);
    BOOST_TEST(third.fingerprint == first.fingerprint);
    BOOST_TEST(third.level_at_first == 2U);
}

// (rule: markers-cover-their-fields)
BOOST_AUTO_TEST_CASE(a_field_that_is_added_to_a_used_release_changes_the_marker) {
    using base = program<plain, plain, int>;
    BOOST_TEST((common<base, program<grown, plain, int>>() == 1U));
    BOOST_TEST((common<base, program<plain, grown, int>>() == 1U));
    BOOST_TEST((common<program<plain, bool, plain>, program<plain, bool, grown>>() == 2U));
    BOOST_TEST((machines::signatures<program<grown, bool, int>>::text(1) ==
                "release<2> with the fields of {since<2, i32>}"));
}

// (rule: markers-cover-their-fields) (rule: own-results-are-tagged)
BOOST_AUTO_TEST_CASE(nodes_and_clients_compare_these_fingerprints) {
    using base = program<plain, plain, int>;
    auto const differs = []<class Other>(Other /*program*/) {
        return !driver::traits_of<base>().commands.agrees(driver::traits_of<Other>().commands) &&
               !service::agree(service::interface_of<base>.commands,
                               service::interface_of<Other>.commands);
    };
    BOOST_TEST(differs(program<grown, plain, int>{}));
    BOOST_TEST(differs(program<plain, plain, unsigned>{}));
}

BOOST_AUTO_TEST_CASE(appended_commands_and_results_change_no_marker) {
    BOOST_TEST(
        (common<program<grown, std::variant<grown>, int>,
                program<grown, std::variant<grown, std::vector<bigger>>, int, bool>>() == 3U));
    BOOST_TEST((common<program<grown, grown, int>, program<grown, grown, int, bool>>() == 3U));
}

// (rule: own-results-are-tagged)
BOOST_AUTO_TEST_CASE(an_own_return_type_is_part_of_its_command) {
    BOOST_TEST((common<program<plain, bool, int>, program<plain, bool, unsigned>>() == 2U));
    BOOST_TEST((common<program<plain, bool, bool>, program<plain, bool, void>>() == 2U));
    BOOST_TEST(prints<without_result<int>>[0] != prints<without_result<void>>[0]);
    BOOST_TEST(prints<without_result<int>>[0] !=
               machines::signatures<without_result<int>>::fingerprints(false)[0]);
}

BOOST_AUTO_TEST_CASE(a_user_is_not_a_struct_that_a_client_could_have_set) {
    struct named {
        std::string name;
    };
    BOOST_TEST(fingerprint<user>() != fingerprint<named>());
}

BOOST_AUTO_TEST_SUITE_END()
