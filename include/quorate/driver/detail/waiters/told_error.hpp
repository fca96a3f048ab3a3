// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_WAITERS_TOLD_ERROR_HPP
#define QUORATE_DRIVER_DETAIL_WAITERS_TOLD_ERROR_HPP

#include <boost/assert/source_location.hpp>
#include <cstddef>
#include <mutex>
#include <quorate/detail/concat.hpp>
#include <quorate/error_category.hpp>
#include <quorate/failure.hpp>
#include <set>
#include <string>
#include <string_view>
#include <tuple>

/// Errors that say what went wrong this time. Asio's tokens that throw, such as use_awaitable, keep
/// nothing but the error_code. So the sentence must be in the code, for `what()` of the exception
/// to have it. It travels there in quotes, as the file name of the code's source location. A
/// category of its own could make it the `message()`, but equal errors would then differ as
/// std::error_code.
namespace quorate::inline v1::driver {

/// The error `e`, whose `message_of` is this sentence; success if `e` is ok. Thread-safe.
///
/// An error_code owns nothing, and may outlive the node and all else. So each sentence is kept,
/// once, as long as the program runs. Behind the first 1024 different ones an error has the message
/// of its errc again: a program that fails in new ways for ever must not fill the memory. The
/// reasons for command_refused are counted separately, because they may repeat a user's input.
inline error_code as_error_code(errc e, std::string_view sentence) {
    struct told {
        told(errc of, std::string_view s) : code{of}, text{codecs::concat({"\"", s, "\""})} {}
        bool operator<(told const& o) const {
            return std::tie(code, text) < std::tie(o.code, o.text);
        }
        errc code;
        std::string text;
        boost::source_location location{text.c_str(), 1, ""};
    };
    struct table {
        std::mutex guard;
        std::set<told> all;
        std::size_t refusals = 0;
        std::size_t others = 0;
    };
    constexpr std::size_t told_max = 1024;
    static table& known = *new table;  // never destroyed: an error may be read when main has ended
    if (e == errc::ok) return {};
    if (sentence.empty()) return make_error_code(e);
    std::lock_guard const lock{known.guard};
    auto at = known.all.find(told{e, sentence});
    if (at == known.all.end()) {
        auto& count = e == errc::command_refused ? known.refusals : known.others;
        if (count == told_max) return make_error_code(e);
        ++count;
        at = known.all.emplace(e, sentence).first;
    }
    return {static_cast<int>(e), quorate::error_category(), &at->location};
}

/// Why a node that has stopped does nothing more: with the reason if it stopped by itself.
inline error_code not_running(failure const& why) {
    if (!why) return make_error_code(errc::not_running);
    return as_error_code(errc::not_running,
                         "the node has stopped because of an error: " + why.text);
}

}  // namespace quorate::inline v1::driver

#endif
