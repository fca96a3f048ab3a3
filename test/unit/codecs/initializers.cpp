// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <map>
#include <optional>
#include <quorate/codecs/detail/initializers.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <string>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(codecs_initializers)

using quorate::since;

struct sound {
    int count = 3;
    since<2, std::optional<int>> price{};
};
struct sell {
    int count;
    since<2, int> price{100};
};

template <class Command, class Result, class Answer, class State>
struct shop {
    using command = std::variant<Command, quorate::release<2>>;
    using query = std::variant<int>;
    static Result apply(Command const& /*command*/) { return {}; }
    static Answer answer(int /*query*/) { return {}; }
    State state;
};
template <class... T>
std::string refusal() {
    return quorate::driver::hosted_machine::host(shop<T...>{}).check_initializers().text;
}

BOOST_AUTO_TEST_CASE(an_initializer_is_found_wherever_older_data_would_lack_it) {
    BOOST_TEST((refusal<sound, sound, sound, sound>().empty()));
    for (auto const& text :
         {refusal<sell, int, int, int>(), refusal<int, std::vector<sell>, int, int>(),
          refusal<int, int, sell, int>(), refusal<int, int, int, std::map<int, sell>>()})
        BOOST_TEST(text.starts_with("the since<> field sell.price has an initializer"), text);
}

BOOST_AUTO_TEST_SUITE_END()
