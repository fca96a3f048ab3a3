// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_OBSERVERS_HINTS_HPP
#define QUORATE_OBSERVERS_HINTS_HPP

#include <cstdio>
#include <quorate/codecs/concat.hpp>
#include <quorate/observer.hpp>
#include <string>
#include <string_view>

namespace quorate::inline v1::observers {

/// Writes a line to stderr, in one call, so that lines of several nodes do not mix.
struct to_stderr {
    void operator()(std::string_view line) const {
        auto const text = codecs::concat({"quorate: ", line, "\n"});
        std::fwrite(text.data(), 1, text.size(), stderr);
    }
};

/// Writes to stderr that a node has waited for others for five seconds, and for whom; that the
/// members have different states; and that a state machine may lose its settings. Nothing else. It
/// is the default: a program that names no observer would stand still without a word if an address
/// is mistyped or a member was not started. `none` is silent, and `log` says more.
struct hints {
    void on(events::waiting const& e) const {
        to_stderr{}(codecs::concat({"node ", e.id.value, ": ", e.text}));
    }
    void on(events::machine_warning const& e) const {
        to_stderr{}(codecs::concat({"node ", e.id.value, ": ", e.text}));
    }
    void on(events::states_differ const& e) const { to_stderr{}(e.text); }
};

}  // namespace quorate::inline v1::observers

#endif
