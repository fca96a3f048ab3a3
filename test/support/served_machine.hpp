// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_SERVED_MACHINE_HPP
#define QUORATE_TEST_SUPPORT_SERVED_MACHINE_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/admission.hpp>
#include <quorate/codec.hpp>
#include <quorate/right.hpp>
#include <quorate/service/detail/machine/interface.hpp>
#include <quorate/service/detail/stream/frames.hpp>
#include <quorate/service/detail/stream/messages.hpp>
#include <stdexcept>
#include <string>
#include <variant>

/// A state machine with everything that a service looks for, and the frames of its clients.
namespace served_test {

struct tally {
    struct add {
        std::int32_t amount = 0;  ///< 13 is not admissible, and 14 makes that check throw
    };
    struct reset {};  ///< for administrators
    struct tick {};   ///< for the program itself
    struct total {};
    struct filler {
        std::uint32_t size = 0;  ///< of the answer; 13 throws
    };
    using command = std::variant<add, reset, tick>;
    using result = std::int64_t;
    using query = std::variant<total, filler>;

    static quorate::right needs(command const& c) {
        using enum quorate::right;
        return c.index() == 0 ? none : c.index() == 1 ? admin : program;
    }
    static quorate::admission admissible(command const& c) {
        auto const* const a = std::get_if<add>(&c);
        if (a && a->amount == 14) throw std::runtime_error{"fourteen"};
        if (a && a->amount == 13) return quorate::admission::refuse("\"13\" is\nunlucky");
        return true;
    }
    result apply(command const& c) {
        auto const* const a = std::get_if<add>(&c);
        return sum = a ? sum + a->amount : 0;
    }
    std::int64_t answer(total) const { return sum; }
    std::string answer(filler f) const {
        if (f.size == 13) throw std::runtime_error{"thirteen"};
        return std::string(f.size, 'x');
    }
    void save(quorate::writer& out) const { out(sum); }
    void load(quorate::reader& in) { in(sum); }

    std::int64_t sum = 0;
};

template <class T>
std::string encoded(T const& value) {
    return std::string{quorate::service::chars_of(quorate::encode_value(value))};
}
inline std::string command_bytes(tally::command const& c) { return encoded(c); }
inline std::string query_bytes(tally::query const& q) { return encoded(q); }

template <class Message>
std::string frame(std::uint64_t request, Message const& m, std::uint64_t group = 0) {
    std::string out;
    quorate::service::frame_writer{}.append(out, request, m, group);
    return out;
}
inline quorate::service::hello_message hello_of(quorate::service::interface_types const& t) {
    return {{t.commands.begin(), t.commands.end()},
            {t.results.begin(), t.results.end()},
            {t.queries.begin(), t.queries.end()}};
}
inline std::string hello_frame() {
    return frame(0, hello_of(quorate::service::interface_of<tally>));
}
/// The same single frame for another group.
inline std::string in_group(std::uint64_t group, std::string one_frame) {
    for (std::size_t i = 0; i < 8; ++i)
        one_frame.at(quorate::service::frame_head::bytes - 8 + i) =
            static_cast<char>(group >> 8 * i);
    return one_frame;
}
inline std::string write_frame(std::uint64_t request, tally::command const& c,
                               quorate::session_id session = {}, std::uint64_t number = 0) {
    using namespace quorate::service;
    return frame(request, write_message{session, number, number, bytes_of(command_bytes(c))});
}
inline std::string read_frame(std::uint64_t request, tally::query const& q,
                              quorate::service::read_mode mode = {}) {
    using namespace quorate::service;
    return frame(request, read_message{mode, bytes_of(query_bytes(q))});
}
/// A watch of the total, whose client knows this one.
inline std::string watch_frame(std::uint64_t request, std::int64_t known) {
    using namespace quorate::service;
    return frame(request, watch_message{tag_of(bytes_of(encoded(known))),
                                        bytes_of(query_bytes(tally::total{}))});
}

}  // namespace served_test

#endif
