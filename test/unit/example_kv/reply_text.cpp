// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <programs/kv/protocol/reply_text.hpp>
#include <programs/kv/store.hpp>
#include <string>
#include <utility>

BOOST_AUTO_TEST_SUITE(example_kv_reply_text)

namespace {

kv::reply_text ask(kv::store const& s, kv::request const& r) {
    kv::reply_text out;
    kv::key_view keys{s.keys(), 0};
    kv::commands::mget(keys, r, kv::protocol::resp2, out);
    return out;
}

}  // namespace

// How long a reply of 64 MB keeps the other clients waiting depends on what is copied at once.
BOOST_AUTO_TEST_CASE(a_reply_copies_no_large_value_before_it_leaves_and_then_a_piece_at_a_time) {
    kv::store store;
    store.apply(kv::set_value{"k", std::string(8'000'000, 'x')});
    auto reply = ask(store, {"MGET", "k", "k", "k", "k", "k", "k", "k", "k"});
    BOOST_TEST(reply.size() > 64'000'000U);
    BOOST_TEST(reply.text().size() < 128U);
    std::string piece;
    reply.take(piece, 65536);
    BOOST_TEST(piece.size() == 65536U);
    BOOST_TEST(reply.size() > 63'000'000U);
}

BOOST_AUTO_TEST_CASE(a_reply_is_the_same_however_it_is_cut) {
    kv::store store;
    std::string const long_value(300, 'l');
    store.apply(kv::set_value{"long", long_value});
    store.apply(kv::set_value{"short", "s"});
    auto const expected = "*4\r\n$300\r\n" + long_value + "\r\n$1\r\ns\r\n$-1\r\n$300\r\n" +
                          long_value + "\r\n:1\r\n$300\r\n" + long_value + "\r\n";
    for (std::size_t size = 1; size <= expected.size(); ++size) {
        auto reply = ask(store, {"MGET", "long", "short", "none", "long"});
        reply.append({":1\r\n"});
        kv::reply_text last;
        kv::key_view keys{store.keys(), 0};
        kv::commands::get(keys, {"GET", "long"}, kv::protocol::resp2, last);
        std::string out;
        reply.take(out, size);
        reply.append(std::move(last));
        BOOST_TEST(out.size() + reply.size() == expected.size());
        while (reply.size() != 0) reply.take(out, out.size() + size);
        BOOST_REQUIRE(out == expected);
    }
}

BOOST_AUTO_TEST_CASE(a_reply_keeps_the_values_that_it_was_made_of) {
    kv::store store;
    std::string const old(300, 'o');
    for (auto const* key : {"a", "b", "c"}) store.apply(kv::set_value{key, old});
    auto reply = ask(store, {"MGET", "a", "b", "c"});
    store.apply(kv::append_text{"a", "more"});
    store.apply(kv::set_value{"b", "new"});
    store.apply(kv::delete_keys{{"c"}});
    std::string out;
    reply.take(out, reply.size());
    auto const part = "$300\r\n" + old + "\r\n";
    BOOST_TEST(out == "*3\r\n" + part + part + part);
    BOOST_TEST(*store.find("a") == old + "more");
}

// A key may have 8 MiB. A client that reads no replies could else hold a thousand of them.
BOOST_AUTO_TEST_CASE(a_reply_keeps_no_large_key_alive) {
    kv::shared_value const value{std::string(100'000, 'k'), std::string(300, 'v')};
    kv::reply_text reply;
    reply.bulk(value);
    BOOST_TEST(value.is_sole_owner());
    BOOST_TEST(reply.text() == "$300\r\n" + std::string(300, 'v') + "\r\n");
}

BOOST_AUTO_TEST_SUITE_END()
