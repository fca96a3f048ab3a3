// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_INSPECT_COMMAND_TEXT_HPP
#define QUORATE_EXAMPLE_INSPECT_COMMAND_TEXT_HPP

#include <cstddef>
#include <programs/kv/store.hpp>
#include <quorate/transports/detail/handshake.hpp>
#include <string>
#include <string_view>
#include <variant>

/// The commands of example/programs/kv as text. To look into the log of your own program, write
/// `text_of` for your commands, and name your machine in main.cpp.
namespace kv {

/// At most so many bytes; those that are no characters are shown as \x and two digits.
inline std::string printable(std::string_view bytes) {
    constexpr std::size_t most = 60;
    return "\"" + quorate::transports::printable(bytes.substr(0, most)) +
           (most < bytes.size() ? "...\"" : "\"");
}

inline std::string text_of(set_value const& c) {
    constexpr char const* conditions[] = {"", " NX", " XX"};
    return "SET " + printable(c.key) + " " + printable(c.value) +
           conditions[static_cast<std::size_t>(c.when)] + (c.get ? " GET" : "");
}
inline std::string text_of(delete_keys const& c) {
    std::string out = "DEL";
    for (auto const& key : c.keys) out += " " + printable(key);
    return out;
}
inline std::string text_of(add_number const& c) {
    return "INCRBY " + printable(c.key) + " " + std::to_string(c.delta);
}
inline std::string text_of(append_text const& c) {
    return "APPEND " + printable(c.key) + " " + printable(c.tail);
}
inline std::string text_of(lifetime const& l) {
    switch (l.kind) {
        case lifetime_kind::endless: return " PERSIST";
        case lifetime_kind::unchanged: return " KEEPTTL";
        case lifetime_kind::lasts: return " PX " + std::to_string(l.milliseconds);
        case lifetime_kind::ends: return " PXAT " + std::to_string(l.milliseconds);
    }
    return "";
}
inline std::string text_of(set_for const& c) { return text_of(c.what) + text_of(c.life); }
inline std::string text_of(limit_life const& c) {
    constexpr char const* conditions[] = {"", " NX", " XX", " GT", " LT", " XX LT"};
    return (c.get ? "GETEX " : "EXPIRE ") + printable(c.key) + text_of(c.life) +
           conditions[static_cast<std::size_t>(c.when)];
}
inline std::string text_of(set_many const& c) {
    std::string out = c.only_new ? "MSETNX" : "MSET";
    for (auto const& [key, value] : c.values) out += " " + printable(key) + " " + printable(value);
    return out;
}
inline std::string text_of(take_value const& c) { return "GETDEL " + printable(c.key); }
inline std::string text_of(delete_all const&) { return "FLUSHALL"; }
inline std::string text_of(drop_ended const&) { return "(delete expired keys)"; }
inline std::string text_of(operation const& o) {
    return std::visit([](auto const& one) { return text_of(one); }, o);
}
inline std::string text_of(timed const& c) {
    return text_of(c.what) + " at " + std::to_string(c.time);
}
inline std::string text_of(look const& l) {
    std::string out;
    for (auto const& word : l.words) out += (out.empty() ? "" : " ") + printable(word);
    return out;
}
inline std::string text_of(answered const& a) { return "(answered " + printable(a.reply) + ")"; }
inline std::string text_of(transaction const& t) {
    std::string out;
    for (auto const& w : t.watched) out += (out.empty() ? "WATCH " : " ") + printable(w.key);
    out += out.empty() ? "MULTI" : "; MULTI";
    for (auto const& step : t.steps)
        out += "; " + std::visit([](auto const& one) { return text_of(one); }, step);
    return out + "; EXEC at " + std::to_string(t.time);
}
inline std::string text_of(begin_session const& s) {
    return "SESSION at " + std::to_string(s.time);
}
inline std::string text_of(bound_sessions const& b) {
    return "SESSION LIMIT " + std::to_string(b.most);
}
inline std::string text_of(numbered const& n) {
    auto const once = "ONCE " + name_of(n.session) + " " + std::to_string(n.number);
    if (n.digest == 0) return once;
    return once + " " + std::visit([](auto const& one) { return text_of(one); }, n.what);
}
inline std::string text_of(log_command const& c) {
    return std::visit([](auto const& one) { return text_of(one); }, c);
}

}  // namespace kv

#endif
