// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: each-frame-is-checked)
// What anybody may send on a stream: the same requests are admitted however the bytes are cut, a
// reader never writes, only commands of the machine that the caller may send become entries, and
// each reply is well-formed and names a request and its group. A client parses the same bytes as
// views and replies.
//
// Input: a byte that seeds the cuts, and whose lowest bit gives the right to write; then frames.

#include <cstddef>
#include <cstdint>
#include <fuzz/input.hpp>
#include <fuzz/require.hpp>
#include <quorate/service/detail/machine/table_of.hpp>
#include <quorate/service/detail/stream/conversation.hpp>
#include <set>
#include <stdexcept>
#include <string>
#include <string_view>
#include <support/served_machine.hpp>
#include <utility>
#include <variant>
#include <vector>

namespace fuzz_stream {

using namespace quorate::service;
using fuzz::require;
using served_test::frame;
using served_test::tally;

constexpr quorate::server_limits limits{.body_bytes_max = 100, .command_bytes_max = 200};

void check_write(write_message const& m, right may) {
    require(may == right::write, "a reader writes");
    client_write const w{.session = m.session,
                         .number = m.number,
                         .lowest = m.lowest,
                         .command = m.command,
                         .may = may};
    quorate::writer entry;
    try {
        if (refuse_write(w, true) ||
            prepare_write<quorate::sessions<tally>>(w, entry).error != quorate::errc::ok)
            return;
    } catch (std::runtime_error const&) {
        return;
    }
    auto const c = quorate::decode_value<quorate::sessions<tally>::command>(entry.view());
    require(c && c->what.index() < 2 && !c->window().closes, "an entry is no write");
    auto const own = c->what.index() == 0 ? std::get<0>(c->what) : std::get<1>(c->what).what;
    require(!own || (own->index() == 0 && tally::admissible(*own)),
            "a reserved command has passed");
    fuzz::went_deep();
}

/// Calls `f(head, body)` for each whole frame, and returns how many bytes are left.
template <class F>
std::size_t for_each_frame(std::string_view bytes, F f) {
    frame_reader in;
    in.receive(bytes);
    for (auto head = in.head(); head && in.body(*head); head = in.head()) {
        f(*head, *in.body(*head));
        in.pop(*head);
    }
    return in.buffered();
}

/// The number and the group of each frame whose head is complete.
std::set<std::pair<std::uint64_t, std::uint64_t>> requests_in(std::string_view bytes) {
    std::set<std::pair<std::uint64_t, std::uint64_t>> all;
    frame_reader in;
    in.receive(bytes);
    for (auto head = in.head(); head; in.pop(*head), head = in.head())
        all.emplace(head->request, head->group);
    return all;
}

/// The admitted requests, and then the output. `next_size(left)` cuts the stream.
template <class NextSize>
std::string serve_stream(std::string_view stream, right may, NextSize next_size) {
    stream_conversation c{may, interface_of<tally>, limits};
    std::string admitted;
    std::string output;
    auto const sent = requests_in(stream);
    while (!c.has_ended()) {
        if (auto const r = c.next([](std::size_t) { return true; })) {
            std::visit(
                [&](auto const& m) { admitted += frame(r->label.number, m, r->label.group.value); },
                r->what);
            if (auto const* const w = std::get_if<write_message>(&r->what)) check_write(*w, may);
            if (!std::holds_alternative<cancel_message>(r->what))
                c.answer(r->label, reply_message{}, std::holds_alternative<watch_message>(r->what));
            continue;
        }
        auto const before = output.size();
        c.take(output, SIZE_MAX);
        if (output.size() != before) continue;
        if (stream.empty()) break;
        require(c.bytes() < 40'000, "a frame that is too large takes memory");
        auto const size = next_size(stream.size());
        c.receive(stream.substr(0, size));
        stream.remove_prefix(size);
    }
    c.take(output, SIZE_MAX);
    auto const left = for_each_frame(output, [&](frame_head const& head, quorate::bytes_view body) {
        require(sent.contains({head.request, head.group}), "a reply names no request of its group");
        require(parse_message<reply_message>(body).has_value(), "a reply is malformed");
    });
    require(left == 0, "the output ends inside a frame");
    return admitted + output;
}

void parse_as_client(frame_head const& head, quorate::bytes_view body) {
    auto const is_start_of_body = [&](auto const& m) {
        return chars_of(body).starts_with(frame(0, m).substr(frame_head::bytes));
    };
    if (auto const view =
            head.kind == frame_kind::view ? parse_message<view_message>(body) : std::nullopt)
        require(is_start_of_body(*view), "a view has two encodings");
    if (auto const reply =
            head.kind == frame_kind::reply ? parse_message<reply_message>(body) : std::nullopt)
        require(is_start_of_body(*reply), "a reply has two encodings");
}

}  // namespace fuzz_stream

extern "C" int LLVMFuzzerTestOneInput(std::uint8_t const* data, std::size_t size) {
    using namespace fuzz_stream;
    if (size == 0) return 0;
    auto const may = (data[0] & 1U) != 0 ? right::write : right::read;
    std::string_view const stream{reinterpret_cast<char const*>(data) + 1, size - 1};
    fuzz::cuts cuts{data[0]};
    auto const whole = serve_stream(stream, may, [](std::size_t left) { return left; });
    auto const cut = serve_stream(stream, may, [&](std::size_t left) { return cuts.next(left); });
    require(whole == cut, "the requests or the replies depend on how the stream is cut");
    for_each_frame(stream, parse_as_client);
    return 0;
}
