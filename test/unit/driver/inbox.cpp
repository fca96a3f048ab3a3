// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/driver/detail/inbox.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(driver_inbox)

BOOST_AUTO_TEST_CASE(a_large_command_is_not_copied_unless_another_one_waits) {
    quorate::driver::inbox inbox;
    quorate::driver::write_budget budget{10, 10'000'000};
    auto const push = [&](char c) {
        quorate::writer command;
        command.text(std::string(300'000, c));
        auto const* const bytes = command.view().data();
        quorate::driver::pending_write write{};
        BOOST_REQUIRE(inbox.push(command, write, budget, 1'000'000, [] {}) == quorate::errc::ok);
        return command.size() == 0 ? bytes : nullptr;
    };
    auto const* const moved = push('a');
    BOOST_TEST((inbox.take()->commands.view().data() == moved));
    push('b');
    push('c');
    auto const& both = *inbox.take();
    BOOST_TEST(both.writes.at(1).offset == 300'004U);
    quorate::reader in{both.commands.view()};
    for (char const c : {'b', 'c'}) BOOST_TEST((in.text() == std::string(300'000, c)));
}

BOOST_AUTO_TEST_SUITE_END()
