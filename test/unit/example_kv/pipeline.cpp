// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <memory>
#include <programs/kv/protocol/pipeline.hpp>
#include <programs/kv/store.hpp>
#include <string>
#include <support/kv_console.hpp>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(example_kv_pipeline)

namespace {

kv::waiting_read read(kv::reply_queue::ticket t, std::int64_t now = 0) {
    return {{t, 1}, kv::find_named("GET"), {"GET", "k"}, now};
}

}  // namespace

BOOST_AUTO_TEST_CASE(replies_leave_in_the_order_of_the_requests) {
    kv::reply_queue replies;
    auto const a = replies.reserve();
    auto const b = replies.reserve();
    auto const c = replies.reserve();
    kv::reply_text out;
    replies.fulfil(b, {"b"});
    replies.take_ready(out, 100);
    BOOST_TEST(out.text() == "");
    replies.fulfil(a, {"a"});
    replies.take_ready(out, 100);
    BOOST_TEST(out.text() == "ab");
    auto const d = replies.reserve();
    replies.fulfil(d, {"d"});
    replies.fulfil(c, {"c"});
    replies.take_ready(out, 3);
    BOOST_TEST(out.text() == "abc");
    replies.take_ready(out, 100);
    BOOST_TEST(out.text() == "abcd");
    BOOST_TEST(replies.empty());
}

BOOST_AUTO_TEST_CASE(large_replies_end_a_batch) {
    kv::store store;
    store.apply(kv::set_value{"k", std::string(100, 'v')});
    kv::read_batch batch{{read(0), read(1), read(2)}, {}};
    batch.run(store.keys(), 150);
    BOOST_TEST(batch.replies.size() == 2U);
}

// Otherwise the list would grow as long as there is no memory for the reply.
BOOST_AUTO_TEST_CASE(keys_are_watched_once_however_often_the_read_runs) {
    kv::store const store;
    auto const watched = std::make_shared<std::vector<kv::watched_key>>(1);
    kv::read_batch batch{{{{0, 1}, kv::find_named("WATCH"), {"WATCH", "b", "c"}, 0, watched}}, {}};
    for (int i = 0; i < 3; ++i) {
        batch.run(store.keys(), 100);
        BOOST_TEST((watched->size() == 3U && batch.replies.size() == 1U));
        batch.drop_replies();
    }
}

// Otherwise another reader could see the key again.
BOOST_AUTO_TEST_CASE(a_read_whose_clock_is_ahead_waits_until_the_state_has_its_time) {
    kv::store store;
    store.apply(kv::timed{1000, kv::set_for{{"k", "v"}, {kv::lifetime_kind::lasts, 50}}});
    kv::read_batch batch{{read(0, 1049)}, {}};
    batch.run(store.keys(), 1);
    BOOST_TEST((batch.replies.size() == 1U && batch.missing_time == 0));
    batch = {{read(0, 1050)}, {}};
    batch.run(store.keys(), 1);
    BOOST_TEST((batch.replies.empty() && batch.missing_time == 1050));
    BOOST_TEST(bool{store.find("k")});
    batch.clear();
    BOOST_TEST(batch.missing_time == 0);
    store.apply(kv::timed{1050, kv::drop_ended{}});
    // From now on it is gone, also for a reader whose clock is behind.
    batch = {{read(0, 900)}, {}};
    batch.run(store.keys(), 1);
    BOOST_REQUIRE(batch.replies.size() == 1U);
    BOOST_TEST(batch.replies[0].text() == "$-1\r\n");
}

// Where keys end all the time, a read of many would otherwise come too early again and again.
BOOST_AUTO_TEST_CASE(a_read_waits_for_the_time_of_the_state_once) {
    support::kv_console run;
    for (int i = 1; i <= 100; ++i)
        run({"set", "k" + std::to_string(i), "v", "px", std::to_string(i)});
    auto const began_at = run.now + 50;
    auto next = run.conversation.take({"keys", "*"}, began_at);
    auto& r = std::get<kv::key_read>(next);
    kv::read_batch batch{{{{0, 1}, r.what, r.words, r.now}}, {}};
    batch.run(run.store.keys(), 1);
    BOOST_TEST(batch.missing_time == began_at);
    // The clock goes on meanwhile.
    run.store.apply(kv::timed{batch.missing_time, kv::drop_ended{}});
    batch.clear();
    batch.reads.push_back({{0, 1}, r.what, r.words, r.now});
    batch.run(run.store.keys(), 1);
    BOOST_REQUIRE(batch.replies.size() == 1U);
    BOOST_TEST(batch.replies[0].text().starts_with("*50\r\n"));
}

BOOST_AUTO_TEST_SUITE_END()
