// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/observers/both.hpp>
#include <quorate/observers/none.hpp>
#include <quorate/testing/observer_suite.hpp>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(observers_both)

using namespace quorate;

namespace {

struct first {
    std::string* heard = nullptr;
    void on(events::notice const&) { *heard += "1: notice\n"; }
    void on(events::peer_lost const&) { *heard += "1: lost\n"; }
};
struct second {
    std::string* heard = nullptr;
    void on(events::notice const&) { *heard += "2: notice\n"; }
    void on(events::overloaded const&) { throw 7; }
};

}  // namespace

BOOST_AUTO_TEST_CASE(each_hears_what_it_wants_to) {
    std::string heard;
    observers::both<first, second> o{{&heard}, {&heard}};
    events::notify(o, events::notice{"x"});
    events::notify(o, events::peer_lost{{2}});
    events::notify(o, events::opening{});
    BOOST_TEST(heard == "1: notice\n2: notice\n1: lost\n");
    BOOST_TEST(testing::observer_suite(o) ==
                   std::vector<std::string>{"overloaded: the observer's on() must not throw"},
               boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(what_neither_hears_is_not_heard) {
    using pair = observers::both<first, second>;
    static_assert(events::heard_by<pair, events::notice>);
    static_assert(events::heard_by<pair, events::peer_lost>);
    static_assert(events::heard_by<pair, events::overloaded>);
    static_assert(!events::heard_by<pair, events::disk_used>);
    static_assert(events::heard_by<observers::both<observers::none, pair>, events::notice>);
    static_assert(!events::heard_by<observers::both<observers::none, pair>, events::opening>);
    BOOST_TEST(
        testing::observer_suite(observers::both<observers::none, observers::none>{}).size() == 1U);
}

BOOST_AUTO_TEST_CASE(each_part_is_told_its_group) {
    struct labelled {
        int group = 0;
        labelled for_group(int g) const { return {g}; }
    };
    std::string heard;
    auto o = observers::both<first, labelled>{{&heard}, {}}.for_group(7);
    BOOST_TEST(o.second.group == 7);
    events::notify(o, events::notice{"x"});
    BOOST_TEST(heard == "1: notice\n");
}

BOOST_AUTO_TEST_SUITE_END()
