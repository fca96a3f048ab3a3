// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/service/detail/stream/conversation.hpp>
#include <string>
#include <support/job_queues.hpp>
#include <support/served_machine.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_stream_conversation)

using namespace quorate::service;
using namespace served_test;
using quorate::errc;

namespace {

struct caller_of_stream {
    explicit caller_of_stream(quorate::right may = quorate::right::write)
        : server{may, interface_of<tally>, {.body_bytes_max = 100, .command_bytes_max = 100'000}} {}

    /// The numbers of the requests that these bytes complete.
    std::vector<std::uint64_t> send(std::string const& bytes) {
        server.receive(bytes);
        std::vector<std::uint64_t> numbers;
        while (auto const r = server.next([&](std::size_t) { return has_room; }))
            numbers.push_back(r->label.number);
        return numbers;
    }
    void greet() {
        BOOST_REQUIRE(send(hello_frame()).size() == 1);
        server.answer({0}, view_message{});
        output();
    }
    std::string output() {
        std::string out;
        server.take(out, SIZE_MAX);
        return out;
    }
    /// The error with which the server itself answers these bytes.
    errc refusal(std::string const& bytes) {
        BOOST_TEST(send(bytes).empty());
        auto const out = output();
        if (out.empty()) return errc::ok;
        return parse_message<reply_message>(bytes_of(out).subspan(frame_head::bytes))->error;
    }

    stream_conversation server;
    bool has_room = true;
};

std::string write_of_size(std::size_t size) {
    return frame(1, write_message{.command = bytes_of(std::string(size, 'c'))});
}

}  // namespace

// (rule: each-frame-is-checked)
BOOST_AUTO_TEST_CASE(a_reader_cannot_write) {
    caller_of_stream c{quorate::right::read};
    c.greet();
    BOOST_TEST((c.refusal(write_frame(1, tally::add{1})) == errc::access_denied));
    BOOST_TEST((c.refusal(frame(2, open_session_message{})) == errc::access_denied));
    BOOST_TEST((c.refusal(frame(3, close_session_message{})) == errc::access_denied));
    BOOST_TEST(c.send(read_frame(4, tally::total{}) + watch_frame(5, 0)).size() == 2U);
}

// (rule: each-frame-is-checked)
BOOST_AUTO_TEST_CASE(a_frame_that_is_too_large_is_refused_at_its_head_and_takes_no_memory) {
    caller_of_stream c;
    c.greet();
    auto const large = write_of_size(200'000);
    BOOST_TEST((c.refusal(large.substr(0, frame_head::bytes)) == errc::command_too_large));
    BOOST_TEST(c.send(large.substr(frame_head::bytes, 150'000)).empty());
    BOOST_TEST(c.server.bytes() == 0U);
    BOOST_TEST(c.send(large.substr(frame_head::bytes + 150'000) + write_of_size(100'000)).size() ==
               1U);
    auto const query = std::string(200, 'q');
    BOOST_TEST((c.refusal(frame(2, read_message{{}, bytes_of(query)})) == errc::command_too_large));
    c.has_room = false;
    BOOST_TEST((c.refusal(write_of_size(100'000)) == errc::queue_full));
    BOOST_TEST(c.send(write_of_size(100)).size() == 1U);
}

BOOST_AUTO_TEST_CASE(the_body_that_is_awaited_counts_as_memory) {
    caller_of_stream c;
    c.greet();
    auto const large = write_of_size(90'000);
    c.send(large.substr(0, 100));
    BOOST_TEST(c.server.bytes() >= 90'000U);
    c.has_room = false;  // it was promised
    BOOST_TEST(c.send(large.substr(100)).size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_watch_does_not_excuse_silence_within_a_frame) {
    caller_of_stream c;
    c.greet();
    BOOST_TEST(!c.server.excuses_silence());
    c.send(watch_frame(2, 0));
    BOOST_TEST(c.server.excuses_silence());
    auto const large = write_of_size(90'000);
    c.send(large.substr(0, 100));
    BOOST_TEST(!c.server.excuses_silence());
    c.send(large.substr(100));
    BOOST_TEST(c.server.excuses_silence());
}

// (rule: clients-share-the-types)
BOOST_AUTO_TEST_CASE(the_types_must_agree_as_far_as_both_sides_have_them) {
    for (auto const list :
         {&hello_message::commands, &hello_message::results, &hello_message::queries}) {
        auto hello = hello_of(interface_of<tally>);
        (hello.*list).push_back(7);
        BOOST_TEST(caller_of_stream{}.send(frame(0, hello)).size() == 1U);
        (hello.*list).resize(1);
        BOOST_TEST(caller_of_stream{}.send(frame(0, hello)).size() == 1U);
        ++(hello.*list)[0];
        caller_of_stream c;
        BOOST_TEST(
            (c.refusal(frame(0, hello) + write_frame(1, tally::add{1})) == errc::wrong_policies));
        BOOST_TEST(c.server.has_ended());
    }
    caller_of_stream rude;
    BOOST_TEST((rude.refusal(write_frame(1, tally::add{1})) == errc::request_invalid));
    BOOST_TEST(rude.server.has_ended());
}

// (rule: clients-get-their-release)
BOOST_AUTO_TEST_CASE(requests_have_the_release_of_the_last_marker_in_the_hello) {
    auto const release_of = [](interface_types const& client) {
        stream_conversation server{quorate::right::write, interface_of<job_queues::third>, {}};
        server.receive(frame(0, hello_of(client)) + frame(1, ping_message{}));
        int release = 0;
        while (auto const r = server.next([](std::size_t) { return true; }))
            if (r->label.number == 1) release = r->label.release;
        return release;
    };
    BOOST_TEST(release_of(interface_of<job_queues::first>) == 1);
    BOOST_TEST(release_of(interface_of<job_queues::second>) == 2);
    // It has every field of the program. Only a request over HTTP has `all_releases`.
    BOOST_TEST(release_of(interface_of<job_queues::third>) == quorate::codecs::all_releases - 1);
}

BOOST_AUTO_TEST_CASE(a_bad_frame_does_not_end_the_stream) {
    caller_of_stream c;
    c.greet();
    BOOST_TEST((c.refusal(hello_frame()) == errc::request_invalid));
    BOOST_TEST((c.refusal(frame(1, view_message{})) == errc::request_invalid));
    BOOST_TEST((c.refusal(frame(1, empty_message<frame_kind::write>{})) == errc::request_invalid));
    BOOST_TEST(!c.server.is_busy());
    BOOST_TEST(c.send(frame(1, ping_message{})).size() == 1U);
}

BOOST_AUTO_TEST_CASE(answers_and_refusals_repeat_the_group) {
    caller_of_stream c;
    c.greet();
    c.server.receive(frame(1, ping_message{}, 7));
    c.server.answer(c.server.next([](std::size_t) { return true; }).value().label, view_message{});
    BOOST_TEST(c.output() == frame(1, view_message{}, 7));
    c.send(frame(2, empty_message<frame_kind::write>{}, 8));
    BOOST_TEST(c.output() ==
               frame(2,
                     error_reply(errc::request_invalid,
                                 "the server received a request that it cannot decode: check that "
                                 "the client's version of quorate is not newer than the server's"),
                     8));
}

BOOST_AUTO_TEST_CASE(unanswered_requests_and_unread_answers_stop_the_input_but_watches_do_not) {
    caller_of_stream c;
    c.greet();
    std::string watches;
    std::string writes;
    for (std::uint64_t i = 0; i < 2000; ++i) {
        watches += watch_frame(i, 0);
        writes += write_frame(i, tally::add{1});
    }
    BOOST_TEST(c.send(watches).size() == 2000U);
    auto const taken = c.send(writes).size();
    BOOST_TEST((stream_requests_max < taken && taken < stream_requests_max + 16));
    BOOST_TEST(!c.server.wants_input());
    c.server.answer({0}, reply_message{});
    BOOST_TEST(c.send("") == std::vector<std::uint64_t>{taken});
    std::string const large(100'000, 'x');
    c.server.answer({1}, reply_message{.value = bytes_of(large)});
    BOOST_TEST(c.send("").empty());
    std::string out;
    for (std::size_t most = 1000; most < 200'000; most += 1000) c.server.take(out, most);
    BOOST_TEST(out ==
               frame(0, reply_message{}) + frame(1, reply_message{.value = bytes_of(large)}));
    BOOST_TEST(c.send("").size() == 1U);
}

BOOST_AUTO_TEST_CASE(it_ends_after_the_answers_that_it_owes) {
    caller_of_stream c;
    c.greet();
    c.send(write_frame(1, tally::add{1}) + watch_frame(2, 0));
    c.server.finish();
    BOOST_TEST(c.send(write_frame(3, tally::add{1})).empty());
    c.server.answer({1}, reply_message{});
    BOOST_TEST(!c.server.has_ended());
    c.server.answer({2}, reply_message{}, true);
    BOOST_TEST(c.server.has_ended());
}

BOOST_AUTO_TEST_CASE(an_admitted_body_is_read_to_where_it_stays) {
    caller_of_stream c;
    c.greet();
    auto const whole = write_of_size(90'000);
    c.has_room = false;
    BOOST_TEST((c.refusal(whole.substr(0, 1000)) == errc::queue_full));
    BOOST_TEST(c.server.room().empty());
    c.has_room = true;
    BOOST_TEST(c.send(whole.substr(1000) + whole.substr(0, 1000)).empty());

    auto const rest = whole.substr(1000) + frame(2, ping_message{});
    auto const room = c.server.room();
    BOOST_REQUIRE((rest.size() <= room.size() && room.size() < rest.size() + 17'000));
    c.server.commit(rest.copy(reinterpret_cast<char*>(room.data()), room.size()));
    auto const request = c.server.next([](std::size_t) { return true; }).value();
    auto const command = std::get<write_message>(request.what).command;
    BOOST_TEST((chars_of(command) == std::string(90'000, 'c')));
    BOOST_TEST((&command.back() == &room[whole.size() - 1001]));
    BOOST_TEST((c.send("") == std::vector<std::uint64_t>{2}));
    BOOST_TEST(c.server.room().empty());
}

BOOST_AUTO_TEST_SUITE_END()
