// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/service/detail/stream/frames.hpp>
#include <quorate/service/detail/stream/messages.hpp>
#include <string>
#include <support/served_machine.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_stream_frames)

using namespace quorate::service;
using quorate::errc;
using served_test::frame;

namespace {

/// Seeded frames of every kind.
struct frame_source {
    std::uint64_t state;

    std::uint64_t number() { return quorate::codecs::splitmix64(state); }
    std::string text() {
        std::string out(number() % 8 == 0 ? number() % 100'000 : number() % 40, '\0');
        std::ranges::generate(out, [c = number()]() mutable { return static_cast<char>(c += 37); });
        return out;
    }
    quorate::cluster_id cluster() { return {number(), number()}; }
    std::string next() {
        auto const payload = text();
        auto const bytes = bytes_of(payload);
        auto const request = number();
        quorate::session_id const session{cluster(), number()};
        quorate::log_position const position{cluster(), {number()}};
        read_mode const mode{read_mode::kind(number() % 3), position,
                             static_cast<std::uint32_t>(number())};
        switch (number() % 10) {
            case 0: return frame(request, hello_message{{number()}, {}, {number(), number()}});
            case 1: return frame(request, ping_message{}, number());
            case 2: return frame(request, open_session_message{});
            case 3: return frame(request, close_session_message{session});
            case 4: return frame(request, write_message{session, number(), number(), bytes});
            case 5: return frame(request, read_message{mode, bytes});
            case 6: return frame(request, watch_message{number(), bytes});
            case 7: return frame(request, cancel_message{});
            case 8:
                return frame(request, view_message{{number()},
                                                   cluster(),
                                                   {1},
                                                   true,
                                                   false,
                                                   {{{number()}, payload}, {{2}, ""}}});
            default:
                return frame(request, reply_message{errc(number() % 256),
                                                    quorate::session_outcome(number() % 9), session,
                                                    position, bytes});
        }
    }
};

template <class... Message>
std::string written_again(frame_head const& head, quorate::bytes_view body) {
    std::string out;
    auto const again = [&](auto const& m) {
        if (m) out = frame(head.request, *m, head.group);
    };
    ((head.kind == Message::kind ? again(parse_message<Message>(body)) : void()), ...);
    return out;
}

}  // namespace

BOOST_AUTO_TEST_CASE(frames_come_back_however_the_bytes_are_cut_and_whichever_are_skipped) {
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        frame_source source{seed};
        std::string stream;
        std::vector<std::string> expected;
        for (int i = 0; i < 20; ++i) {
            auto const f = source.next();
            stream += f;
            if ((f[4] & 3) != 0) expected.push_back(f);  // the lowest byte of the request
        }
        frame_reader in;
        std::vector<std::string> got;
        for (std::string_view rest = stream; !rest.empty(); in.trim()) {
            auto const piece = rest.substr(0, 1 + source.number() % (seed % 2 == 0 ? 900 : 40'000));
            rest.remove_prefix(piece.size());
            in.receive(piece);
            while (auto const head = in.head()) {
                auto const body = in.body(*head);
                bool const is_wanted = (head->request & 3U) != 0;
                if (is_wanted && !body) break;
                if (is_wanted)
                    got.push_back(
                        written_again<hello_message, ping_message, open_session_message,
                                      close_session_message, write_message, read_message,
                                      watch_message, cancel_message, view_message, reply_message>(
                            *head, *body));
                in.pop(*head);
            }
        }
        BOOST_TEST((got == expected), "seed " << seed);
        BOOST_TEST(in.buffered() == 0U);
    }
}

// doc/contributing/formats/stream.md describes these bytes.
BOOST_AUTO_TEST_CASE(the_layout_is_fixed) {
    using namespace std::string_literals;
    auto const number = [](char low) { return low + std::string(7, '\0'); };
    auto const head = [&](char size, char kind) {
        return size + "\0\0\0"s + number(9) + kind + number(0);
    };
    auto const own = number(1) + number(2) + number(3);
    auto const c = bytes_of("c");
    BOOST_TEST(frame(9, write_message{{{1, 2}, 3}, 5, 4, c}) ==
               head(41, 5) + own + number(5) + number(4) + "c");
    BOOST_TEST(frame(9, read_message{{read_mode::kind::within, {{1, 2}, {3}}, 7}, c}) ==
               head(30, 6) + "\2" + own + "\7\0\0\0c"s);
    BOOST_TEST(frame(9, reply_message{errc::no_leader, {}, {}, {{1, 2}, {3}}, c}) ==
               head(27, 65) + "\1\0"s + own + "c");
    BOOST_TEST(frame(9, hello_message{{6}}) ==
               head(20, 1) + "\1\0\0\0"s + number(6) + std::string(8, '\0'));
    BOOST_TEST(frame(9, view_message{{4}, {1, 2}, {5}, true, false, {{{6}, "a"}}}) ==
               head(51, 64) + number(4) + number(1) + number(2) + number(5) + "\1\0\1\0\0\0"s +
                   number(6) + "\1\0\0\0a"s);
    BOOST_TEST(tag_of(bytes_of("a")) == 0xaf63dc4c8601ec8cU);  // FNV-1a
}

BOOST_AUTO_TEST_CASE(a_body_is_exactly_one_message_but_a_view_may_grow) {
    auto const body = [](auto const& m) { return frame(1, m).substr(frame_head::bytes); };
    BOOST_TEST(
        !parse_message<close_session_message>(bytes_of(body(close_session_message{}) + "x")));
    BOOST_TEST(!parse_message<write_message>(bytes_of(body(write_message{}).substr(1))));
    BOOST_TEST(!parse_message<read_message>(bytes_of("\3" + body(read_message{}).substr(1))));
    BOOST_TEST(!parse_message<hello_message>(bytes_of("\xFF\xFF\xFF\xFF")));
    BOOST_TEST(parse_message<view_message>(bytes_of(body(view_message{}) + "x")).has_value());
}

BOOST_AUTO_TEST_CASE(a_fitted_reader_takes_little_more_than_its_frame) {
    frame_reader in;
    for (std::size_t const size : {600'000U, 70'000U}) {
        auto const whole = frame(1, write_message{.command = bytes_of(std::string(size, 'x'))});
        for (std::size_t at = 0; at < whole.size(); at += 16'000) {
            in.receive(whole.substr(at, 16'000));
            in.fit(in.head()->size);
            BOOST_REQUIRE(in.capacity() < size + 20'000);
        }
        BOOST_TEST((chars_of(*in.body(*in.head())) == whole.substr(frame_head::bytes)));
        in.pop(*in.head());
    }
}

BOOST_AUTO_TEST_SUITE_END()
