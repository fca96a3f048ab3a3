// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <programs/kv/protocol/operation_order.hpp>
#include <string>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(example_kv_operation_order)

namespace {

using list = std::vector<kv::reply_queue::ticket>;

/// An order whose operations are written as in a terminal; tickets count from 0.
struct connection {
    void write(std::string key) { order.push(kv::waiting_write{{next++, 1}, set(std::move(key))}); }
    void read(kv::request keys) {
        keys.insert(keys.begin(), "MGET");
        order.push(kv::waiting_read{{next++, 1}, kv::find_named("MGET"), std::move(keys)});
    }
    void read_all() {
        order.push(kv::waiting_read{{next++, 1}, kv::find_named("KEYS"), {"KEYS", "a"}});
    }
    static kv::log_command set(std::string key) {
        return kv::timed{0, kv::set_value{std::move(key), "v"}};
    }

    list start_writes() {
        list started;
        while (auto const* w = order.start_write()) started.push_back(w->slot.ticket);
        return started;
    }
    list start_reads() {
        std::vector<kv::waiting_read> batch;
        order.start_reads(batch);
        list started;
        for (auto const& r : batch) started.push_back(r.slot.ticket);
        return started;
    }

    kv::operation_order order;
    kv::reply_queue::ticket next = 0;
};

}  // namespace

BOOST_AUTO_TEST_CASE(reads_and_writes_of_different_keys_do_not_wait_for_each_other) {
    connection c;
    c.write("a");
    c.read({"b"});
    c.write("c");
    c.read({"d", "e"});
    BOOST_TEST((c.start_writes() == list{0, 2}));
    BOOST_TEST((c.start_reads() == list{1, 3}));
}

BOOST_AUTO_TEST_CASE(a_read_waits_for_the_writes_of_its_keys_before_it) {
    connection c;
    c.write("a");
    c.write("b");
    c.read({"x", "b"});
    c.read({"y"});  // reads keep their order among themselves
    BOOST_TEST((c.start_writes() == list{0, 1}));
    BOOST_TEST((c.start_reads() == list{}));
    c.order.end_write(1);
    // The write of "a" still runs, and it stands before the one that was waited for.
    BOOST_TEST((c.start_reads() == list{}));
    c.order.end_write(0);
    BOOST_TEST((c.start_reads() == list{2, 3}));
}

BOOST_AUTO_TEST_CASE(a_write_waits_for_the_reads_of_its_key_before_it) {
    connection c;
    c.read({"a"});
    c.write("a");
    c.write("b");  // writes keep their order among themselves
    BOOST_TEST((c.start_writes() == list{}));
    BOOST_TEST((c.start_reads() == list{0}));
    BOOST_TEST((c.start_writes() == list{}));
    c.order.end_reads({});
    BOOST_TEST((c.start_writes() == list{1, 2}));
}

BOOST_AUTO_TEST_CASE(a_read_of_all_keys_waits_for_all_writes_before_it) {
    connection c;
    c.write("a");
    c.read_all();
    c.write("b");
    BOOST_TEST((c.start_writes() == list{0}));
    BOOST_TEST((c.start_reads() == list{}));
    c.order.end_write(0);
    BOOST_TEST((c.start_writes() == list{}));
    BOOST_TEST((c.start_reads() == list{1}));
    c.order.end_reads({});
    BOOST_TEST((c.start_writes() == list{2}));
}

BOOST_AUTO_TEST_CASE(a_transaction_waits_for_all_reads_before_it) {
    connection c;
    c.read({"a"});
    c.order.push(kv::waiting_write{{c.next++, 1}, kv::transaction{}});
    c.read({"b"});
    BOOST_TEST((c.start_writes() == list{}));
    BOOST_TEST((c.start_reads() == list{0}));
    c.order.end_reads({});
    BOOST_TEST((c.start_writes() == list{1}));
    BOOST_TEST((c.start_reads() == list{}));
    c.order.end_write(1);
    BOOST_TEST((c.start_reads() == list{2}));
}

BOOST_AUTO_TEST_CASE(reads_that_did_not_run_are_next) {
    connection c;
    for (auto const* key : {"a", "b", "c"}) c.read({key});
    std::vector<kv::waiting_read> started;
    BOOST_TEST(c.order.start_reads(started));
    c.write("b");
    c.order.end_reads(std::span{started}.subspan(1));
    BOOST_TEST((c.start_writes() == list{}));
    BOOST_TEST((c.start_reads() == list{1, 2}));
}

BOOST_AUTO_TEST_CASE(refused_writes_are_next_when_no_write_runs) {
    connection c;
    for (auto const* key : {"a", "b", "c"}) c.write(key);
    BOOST_TEST((c.start_writes() == list{0, 1, 2}));
    c.write("d");
    c.order.refuse_write(0);
    BOOST_TEST((c.start_writes() == list{}));  // 3 would overtake 0
    c.order.refuse_write(1);
    BOOST_TEST(c.order.take_back_refused().empty());
    c.order.refuse_write(2);
    BOOST_TEST(c.order.take_back_refused().empty());
    BOOST_TEST((c.start_writes() == list{0, 1, 2, 3}));
}

BOOST_AUTO_TEST_CASE(a_refused_write_does_not_follow_a_later_one_that_was_executed) {
    connection c;
    for (auto const* key : {"a", "b", "c", "d"}) c.write(key);
    c.start_writes();
    c.read({"a"});
    for (kv::reply_queue::ticket refused : {0U, 1U, 3U}) c.order.refuse_write(refused);
    c.order.end_write(2);
    auto const overtaken = c.order.take_back_refused();
    BOOST_REQUIRE(overtaken.size() == 2U);
    BOOST_TEST((overtaken[0].ticket == 0U && overtaken[1].ticket == 1U));
    BOOST_TEST((c.start_reads() == list{4}));
    BOOST_TEST((c.start_writes() == list{3}));
}

// Z82: what an idle connection holds would count for nobody.
BOOST_AUTO_TEST_CASE(the_keys_of_large_requests_count_until_those_have_ended) {
    connection c;
    kv::request many;
    for (int i = 0; i < 5000; ++i) many.push_back(std::to_string(i));
    c.order.push(kv::waiting_write{{c.next++, 1}, kv::timed{0, kv::delete_keys{many}}});
    c.read(many);
    BOOST_TEST(c.order.bytes() > 10000U * sizeof(std::size_t));
    BOOST_TEST((c.start_writes() == list{0}));
    c.order.end_write(0);
    BOOST_TEST((c.start_reads() == list{1}));
    c.order.end_reads({});
    BOOST_TEST(c.order.bytes() == 0U);
}

BOOST_AUTO_TEST_CASE(keys_of_ended_operations_are_forgotten) {
    kv::newest_by_key newest;
    for (std::size_t key = 0; key < 5000; ++key) newest.note({key}, key, key);
    BOOST_TEST(newest.bound({4999}) == 5000U);
    BOOST_TEST(newest.bound({1}) == 0U);
}

BOOST_AUTO_TEST_SUITE_END()
