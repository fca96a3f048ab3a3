// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <programs/kv/machine/operations.hpp>
#include <string>
#include <support/kv_console.hpp>

/// What a transaction may cost the others. What it does stands in test/data/redis_commands.txt.
BOOST_AUTO_TEST_SUITE(example_kv_conversation)

// Two hundred thousand of them fit into a transaction, and their replies would take a gigabyte.
BOOST_AUTO_TEST_CASE(a_transaction_has_no_command_with_a_much_longer_reply) {
    support::kv_console run;
    run({"multi"});
    BOOST_TEST(run({"command"}) == "-ERR Command not allowed inside a transaction\r\n");
    BOOST_TEST(run({"exec"}).starts_with("-EXECABORT"));
}

// All nodes execute it, and do nothing else meanwhile.
BOOST_AUTO_TEST_CASE(a_transaction_copies_no_more_than_its_reply_may_hold) {
    support::kv_console run;
    run({"set", "large", std::string(kv::value_bytes_max, 'x')});
    run({"set", "small", "v"});
    auto const too_large =
        "-ERR executed, but the replies of a transaction have at most 16 MiB\r\n";
    run({"multi"});
    run({"get", "large"});
    run({"getex", "large"});
    run({"get", "small"});
    auto const few = run({"exec"});
    BOOST_TEST(few.size() < kv::transaction_reply_max);
    BOOST_TEST(few.ends_with(std::string{too_large} + "$1\r\nv\r\n"));

    run({"multi"});
    for (int i = 0; i < 40; ++i) run({"getrange", "large", "0", "-2"});
    run({"get", "small"});
    run({"incr", "n"});
    auto const many = run({"exec"});
    BOOST_TEST(many.ends_with(std::string{too_large} + ":1\r\n"));
}

// Clients say so also while no node leads, and do not expect an error.
BOOST_AUTO_TEST_CASE(to_watch_no_key_any_more_needs_no_node) {
    for (auto const* end : {"UNWATCH", "DISCARD", "EXEC"}) {
        kv::conversation c;
        auto const list = std::get<kv::key_read>(c.take({"WATCH", "k"}, 0)).watched;
        if (end != std::string{"UNWATCH"}) c.take({"MULTI"}, 0);
        if (end == std::string{"EXEC"}) c.take({"no command"}, 0);
        BOOST_TEST(std::holds_alternative<std::string>(c.take({end}, 0)));
        BOOST_TEST(list.use_count() == 1);
        BOOST_TEST(c.bytes() == 0U);
    }
}

// Other clients would wait for memory that nobody holds.
BOOST_AUTO_TEST_CASE(what_is_refused_takes_no_memory) {
    kv::conversation c;
    std::string const name(1'000'000, 'k');
    while (std::holds_alternative<kv::key_read>(c.take({"WATCH", name}, 0))) {
    }
    auto const before = c.bytes();
    BOOST_TEST(before <= kv::resp_limits{}.request_bytes_max);
    c.take({"WATCH", name}, 0);
    BOOST_TEST(c.bytes() == before);
}

BOOST_AUTO_TEST_SUITE_END()
