// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <programs/kv/store.hpp>
#include <quorate/codec.hpp>
#include <quorate/node/detail/text/addresses.hpp>
#include <span>
#include <string>
#include <string_view>
#include <support/kv_console.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(example_kv_store)

using console = support::kv_console;

BOOST_AUTO_TEST_CASE(set_writes_under_its_condition) {
    console run;
    BOOST_TEST(run({"set", "k", "1", "xx"}) == "$-1\r\n");
    BOOST_TEST(run({"set", "k", "1", "nx"}) == "+OK\r\n");
    BOOST_TEST(run({"set", "k", "2", "NX"}) == "$-1\r\n");
    BOOST_TEST(run({"set", "k", "2", "nx", "get"}) == "$1\r\n1\r\n");
    BOOST_TEST(run({"get", "k"}) == "$1\r\n1\r\n");
    BOOST_TEST(run({"set", "k", "3", "get", "xx"}) == "$1\r\n1\r\n");
    BOOST_TEST(run({"get", "k"}) == "$1\r\n3\r\n");
    BOOST_TEST(run({"set", "new", "3", "get"}) == "$-1\r\n");
    BOOST_TEST(run({"set", "k", "3", "nx", "xx"}) == "-ERR syntax error\r\n");
}

BOOST_AUTO_TEST_CASE(numbers_are_counted_as_redis_counts) {
    console run;
    BOOST_TEST(run({"incr", "n"}) == ":1\r\n");
    BOOST_TEST(run({"incrby", "n", "41"}) == ":42\r\n");
    BOOST_TEST(run({"decrby", "n", "43"}) == ":-1\r\n");
    BOOST_TEST(run({"decr", "n"}) == ":-2\r\n");
    BOOST_TEST(run({"get", "n"}) == "$2\r\n-2\r\n");
    auto const not_an_integer = "-ERR value is not an integer or out of range\r\n";
    for (auto const* word : {"", "x", "1x", "+1", "01", " 1", "-0", "9223372036854775808"}) {
        BOOST_TEST(run({"incrby", "n", word}) == not_an_integer);
        run({"set", "t", word});
        BOOST_TEST(run({"incr", "t"}) == not_an_integer);
    }
    run({"set", "n", "9223372036854775807"});
    BOOST_TEST(run({"incr", "n"}) == "-ERR increment or decrement would overflow\r\n");
    BOOST_TEST(run({"incrby", "n", "-9223372036854775808"}) == ":-1\r\n");
    BOOST_TEST(run({"incrby", "n", "-9223372036854775808"}) ==
               "-ERR increment or decrement would overflow\r\n");
    BOOST_TEST(run({"decrby", "n", "-9223372036854775808"}) == "-ERR decrement would overflow\r\n");
}

BOOST_AUTO_TEST_CASE(keys_are_appended_to_counted_and_deleted) {
    console run;
    BOOST_TEST(run({"append", "k", "ab"}) == ":2\r\n");
    BOOST_TEST(run({"append", "k", "c"}) == ":3\r\n");
    run({"set", "other", "x"});
    BOOST_TEST(run({"mget", "k", "none", "other"}) == "*3\r\n$3\r\nabc\r\n$-1\r\n$1\r\nx\r\n");
    BOOST_TEST(run({"exists", "k", "none", "k"}) == ":2\r\n");
    BOOST_TEST(run({"dbsize"}) == ":2\r\n");
    BOOST_TEST(run({"del", "k", "none", "k"}) == ":1\r\n");
    BOOST_TEST(run({"dbsize"}) == ":1\r\n");
    run({"set", "k", std::string(kv::value_bytes_max - 1, 'x')});
    BOOST_TEST(run({"append", "k", "ab"}) ==
               "-ERR string exceeds maximum allowed size (8 MiB)\r\n");
    BOOST_TEST(run({"append", "k", "a"}) == ":8388608\r\n");
    BOOST_TEST(run({"mget", "k", "k", "k", "k", "k", "k", "k", "k"})
                   .starts_with("-ERR the reply would exceed"));
}

BOOST_AUTO_TEST_CASE(unknown_words_and_wrong_arity_are_answered_in_redis_words) {
    console run;
    BOOST_TEST(run({"nope", "a", "b"}) ==
               "-ERR unknown command 'nope', with args beginning with: 'a' 'b' \r\n");
    BOOST_TEST(run({"GeT"}) == "-ERR wrong number of arguments for 'get' command\r\n");
    BOOST_TEST(run({"get", "a", "b"}) == "-ERR wrong number of arguments for 'get' command\r\n");
    BOOST_TEST(run({"mget"}) == "-ERR wrong number of arguments for 'mget' command\r\n");
    BOOST_TEST(run({"ping", "a", "b"}) == "-ERR wrong number of arguments for 'ping' command\r\n");
    BOOST_TEST(run({std::string(100000, 'x')}).size() < 200U);
}

BOOST_AUTO_TEST_CASE(the_stock_tools_get_the_answers_they_start_with) {
    console run;
    BOOST_TEST(run({"config", "get", "save"}) == "*2\r\n$4\r\nsave\r\n$0\r\n\r\n");
    BOOST_TEST(run({"config", "get", "appendonly"}) == "*2\r\n$10\r\nappendonly\r\n$3\r\nyes\r\n");
    BOOST_TEST(run({"config", "get", "maxmemory"}) == "*0\r\n");
    BOOST_TEST(run({"command", "docs"}) == "*0\r\n");
    BOOST_TEST(run({"select", "0"}) == "+OK\r\n");
    BOOST_TEST(run({"select", "1"}) == "-ERR DB index is out of range\r\n");
    BOOST_TEST(run({"client", "setinfo", "lib-name", "x"}) == "+OK\r\n");
}

BOOST_AUTO_TEST_CASE(a_snapshot_holds_everything) {
    console run;
    run({"set", "a", std::string("\0\r\n", 3), "px", "1000"});
    run({"set", "", "empty key"});
    quorate::writer out;
    run.store.save(out);
    kv::store copy;
    quorate::reader in{out.view()};
    copy.load(in);
    BOOST_TEST(in.done());
    BOOST_TEST(copy.size() == 2U);
    BOOST_TEST(*copy.find("a") == std::string("\0\r\n", 3));
    BOOST_TEST(*copy.find("") == "empty key");
    copy.apply(kv::timed{run.now + 1000, kv::drop_ended{}});
    BOOST_TEST(copy.size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_leader_whose_clock_is_behind_frees_what_has_ended) {
    kv::store store;
    store.apply(kv::timed{1000, kv::set_for{{"k", "v"}, {kv::lifetime_kind::lasts, 50}}});
    BOOST_TEST(!store.keys().can_free(1049));
    BOOST_TEST(store.keys().can_free(1050));
    store.apply(kv::timed{2000, kv::set_value{"other", "v"}});
    BOOST_TEST(store.keys().can_free(0));
}

// The bytes are those of the versions in which no key could end.
BOOST_AUTO_TEST_CASE(old_states_and_old_commands_are_read) {
    quorate::writer old;
    old.u64(2);
    for (auto const* text : {"a", "1", "b", "2"}) old.text(text);
    quorate::reader in{old.view()};
    kv::store store;
    store.load(in, 0);
    BOOST_TEST(in.done());
    auto const apply = [&](std::string_view bytes) {
        auto const command =
            quorate::decode_value<kv::log_command>(std::as_bytes(std::span{bytes}));
        BOOST_REQUIRE(command.has_value());
        return store.apply(*command);
    };
    using namespace std::string_view_literals;
    BOOST_TEST(apply("\1\2\1\0\0\0a\5\0\0\0\0\0\0\0"sv).number == 6);  // INCRBY a 5
    BOOST_TEST(apply("\1\3\1\0\0\0b\1\0\0\0x"sv).number == 2);         // APPEND b x
    BOOST_TEST(apply("\1\1\1\0\0\0\1\0\0\0a"sv).number == 1);          // DEL a
    apply("\1\0\1\0\0\0c\1\0\0\0v\0\0"sv);                             // SET c v
    BOOST_TEST(*store.find("b") == "2x");
    BOOST_TEST(*store.find("c") == "v");
    // Nodes that begin with snapshots of different ages count from the same command on.
    BOOST_TEST(store.keys().now().revision == 0U);
}

BOOST_AUTO_TEST_CASE(addresses_are_split_if_they_have_a_host_and_a_port) {
    for (auto const* text :
         {"h:1", "10.0.0.4:65535", "a-b.c_d.Example:0", "[::1]:1", "[fe80::A.1%eth0]:1"})
        BOOST_TEST(kv::parse_strict_address(text).has_value(), text);
    BOOST_TEST(kv::parse_strict_address("[::1]:7")->host == "::1");
    for (auto const* text : {"",
                             ":",
                             "h",
                             ":1",
                             "h:",
                             "h:-1",
                             "h:65536",
                             "h:1x",
                             " h:1",
                             "h :1",
                             "x y,votes=no,lag=77:1",
                             "a=b:1",
                             "h\r\n:1",
                             "::1:7",
                             "[::1:7",
                             "::1]:7",
                             "[]:7",
                             "[h]:7",
                             "[:g]:7",
                             "[::1%]:7",
                             "[::1%a b]:7",
                             "[%a]:7",
                             "[[::1]]:7"})
        BOOST_TEST(!kv::parse_strict_address(text).has_value(), text);
}

BOOST_AUTO_TEST_SUITE_END()
