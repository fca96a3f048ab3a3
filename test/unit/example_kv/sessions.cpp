// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <string>
#include <support/kv_console.hpp>

BOOST_AUTO_TEST_SUITE(example_kv_sessions)

using console = support::kv_console;

namespace {

std::string session_of(console& run) {
    auto const reply = run({"session"});
    auto const begin = reply.find('\n') + 1;
    return reply.substr(begin, reply.size() - begin - 2);
}
bool begins(std::string const& text, char const* with) { return text.starts_with(with); }

}  // namespace

BOOST_AUTO_TEST_CASE(a_numbered_write_counts_once) {
    console run;
    auto const s = session_of(run);
    BOOST_TEST(run({"once", s, "1", "incr", "n"}) == ":1\r\n");
    run.now += 10'000;
    BOOST_TEST(run({"ONCE", s, "1", "incr", "n"}) == ":1\r\n");
    BOOST_TEST(run({"ONCE", s, "1"}) == ":1\r\n");
    BOOST_TEST(run({"ONCE", s, "2", "INCR", "n"}) == ":2\r\n");
    BOOST_TEST(begins(run({"ONCE", s, "1", "INCR", "n"}), "-PASSED "));
    BOOST_TEST(begins(run({"ONCE", s, "2", "INCR", "other"}), "-ERR this number was used with"));
    BOOST_TEST(begins(run({"ONCE", s, "4", "INCR", "n"}), "-EARLY the session's previous"));
    BOOST_TEST(begins(run({"ONCE", s, "3"}), "-GIVENUP "));
    BOOST_TEST(begins(run({"ONCE", s, "3", "INCR", "n"}), "-GIVENUP "));
    auto other = s;
    other.back() = other.back() == '7' ? '8' : '7';
    BOOST_TEST(begins(run({"ONCE", other, "1", "INCR", "n"}), "-ENDED "));
    BOOST_TEST(run({"get", "n"}) == "$1\r\n2\r\n");
}

BOOST_AUTO_TEST_CASE(a_kept_reply_follows_the_protocol_of_the_connection_that_asks) {
    console run;
    auto const s = session_of(run);
    std::string const tricky = "_\r\n$-1\r\n%1";
    run({"HELLO", "3"});
    run({"MULTI"});
    run({"ECHO", tricky});
    run({"GETDEL", "missing"});
    run({"CONFIG", "GET", "none"});
    auto const begin = "*3\r\n$10\r\n" + tricky + "\r\n";
    BOOST_TEST(run({"ONCE", s, "1", "EXEC"}) == begin + "_\r\n%0\r\n");
    run({"HELLO", "2"});
    BOOST_TEST(run({"ONCE", s, "1"}) == begin + "$-1\r\n*0\r\n");
    run({"WATCH", "k"});
    run({"SET", "k", "v"});
    run({"MULTI"});
    BOOST_TEST(run({"ONCE", s, "2", "EXEC"}) == "*-1\r\n");
    run({"HELLO", "3"});
    BOOST_TEST(run({"ONCE", s, "2"}) == "_\r\n");
}

BOOST_AUTO_TEST_CASE(a_transaction_counts_once) {
    console run;
    auto const s = session_of(run);
    auto const exec = [&](char const* number, char const* last) {
        run({"MULTI"});
        BOOST_TEST(run({"INCR", "n"}) == "+QUEUED\r\n");
        BOOST_TEST(run({last, "n"}) == "+QUEUED\r\n");
        return run({"ONCE", s, number, "EXEC"});
    };
    for (int i = 0; i < 2; ++i) BOOST_TEST(exec("1", "DECR") == "*2\r\n:1\r\n:0\r\n");
    // Servers of two versions may answer a read in other words, so no state has that.
    BOOST_TEST(exec("2", "GET") == "*2\r\n:1\r\n$1\r\n1\r\n");
    BOOST_TEST(begins(exec("2", "GET"), "-PASSED it was executed before"));
    run({"WATCH", "n"});
    run({"MULTI"});
    run({"DEL", "n"});
    BOOST_TEST(run({"ONCE", s, "3", "EXEC"}) == "*1\r\n:1\r\n");
    run({"MULTI"});
    BOOST_TEST(begins(run({"ONCE", s, "3", "INCR", "n"}), "-ERR in a transaction"));
    BOOST_TEST(begins(run({"EXEC"}), "-EXECABORT"));
    run({"MULTI"});
    BOOST_TEST(begins(run({"SESSION"}), "-ERR Command not allowed"));
    run({"DISCARD"});
    BOOST_TEST(begins(run({"ONCE", s, "3", "EXEC"}), "-ERR EXEC without MULTI"));
}

BOOST_AUTO_TEST_CASE(what_cannot_be_numbered_is_refused) {
    console run;
    auto const s = session_of(run);
    BOOST_TEST(begins(run({"ONCE", "x", "1", "INCR", "n"}), "-ERR ONCE needs a session"));
    for (auto const* number : {"0", "-1", "x", "01", "9223372036854775808"})
        BOOST_TEST(begins(run({"ONCE", s, number, "INCR", "n"}), "-ERR ONCE needs a number"));
    BOOST_TEST(begins(run({"ONCE", s, "1", "GET", "n"}), "-ERR ONCE is for commands that"));
    BOOST_TEST(begins(run({"ONCE", s, "1", "ONCE", s, "1"}), "-ERR ONCE is for commands that"));
    BOOST_TEST(begins(run({"ONCE", s, "1", "INCR"}), "-ERR wrong number of arguments"));
    BOOST_TEST(begins(run({"ONCE", s, "1", "NONE"}), "-ERR unknown command"));
    BOOST_TEST(run({"ONCE", s, "1", "INCRBY", "n", "x"}) ==
               "-ERR value is not an integer or out of range\r\n");
    BOOST_TEST(begins(run({"SESSION", "LIMIT", "0"}), "-ERR usage: SESSION"));
    BOOST_TEST(run({"SESSION", "LIMIT", "1"}) == "+OK\r\n");
    BOOST_TEST(begins(run({"SESSION"}), "-TRYAGAIN the limit of sessions"));
    BOOST_TEST(run({"ONCE", s, "1", "INCR", "n"}) == ":1\r\n");
}

BOOST_AUTO_TEST_CASE(a_long_answer_is_given_once) {
    console run;
    auto const s = session_of(run);
    run({"SET", "k", std::string(20'000, 'v')});
    BOOST_TEST(begins(run({"ONCE", s, "1", "GETDEL", "k"}), "$20000"));
    BOOST_TEST(begins(run({"ONCE", s, "1", "GETDEL", "k"}), "-PASSED it was executed before"));
}

// The programs before sessions read what this one saves until the level is raised.
BOOST_AUTO_TEST_CASE(a_state_of_the_level_before_has_no_sessions) {
    console run;
    run({"SET", "k", "v"});
    run.store.use_level(kv::first_level);
    BOOST_TEST(kv::store::snapshot_version_at(kv::first_level) == 1U);
    quorate::writer old;
    run.store.save(old);
    quorate::writer frozen;
    run.store.freeze().save(frozen);
    BOOST_TEST(old.size() == frozen.size());
    kv::store copy;
    quorate::reader in{old.view()};
    copy.load(in, 1);
    BOOST_TEST(in.done());
    BOOST_TEST(*copy.find("k") == "v");
    run.store.use_level(kv::session_level);
    BOOST_TEST(kv::store::snapshot_version_at(kv::session_level) == 2U);
    quorate::writer now;
    run.store.save(now);
    BOOST_TEST(now.size() > old.size());
}

BOOST_AUTO_TEST_SUITE_END()
