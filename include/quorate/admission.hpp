// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ADMISSION_HPP
#define QUORATE_ADMISSION_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <concepts>
#include <cstddef>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <string>
#include <string_view>

namespace quorate::inline v1 {

/// What a state machine's `admissible` returns in place of `bool`, to give the caller a reason:
///
///     static quorate::admission admissible(sell const& s) {
///         if (s.count == 0) return quorate::admission::refuse("count must be at least 1");
///         return true;
///     }
///
/// Only a reason allocates memory.
///
/// The caller finds the reason in `message_of`, or in the field `text` over HTTP, unless the leader
/// refuses what a follower has admitted.
class admission {
public:
    static constexpr std::size_t reason_bytes_max = 256;

    /// Admits the command, or refuses it without a reason. Only `bool` converts, because a string
    /// literal would otherwise mean true.
    template <std::same_as<bool> Answer>
    admission(Answer is_admitted) : is_admitted_{is_admitted} {}

    /// Copies one line of UTF-8. ASCII control characters become spaces, and a text of more than
    /// `reason_bytes_max` bytes is cut between two characters.
    static admission refuse(std::string_view reason) {
        auto size = reason.substr(0, reason_bytes_max).size();
        while (0 < size && size < reason.size() && (reason[size] & 0xC0) == 0x80) --size;
        admission refusal = false;
        refusal.reason_ = reason.substr(0, size);
        for (char& c : refusal.reason_)
            if (static_cast<unsigned char>(c) < ' ' || c == '\x7F') c = ' ';
        return refusal;
    }

    /// True if the command is admitted.
    explicit operator bool() const { return is_admitted_; }
    /// Empty if none was given.
    std::string const& reason() const { return reason_; }
    /// Success, or command_refused with the reason as its `message_of`. A process keeps 1,024
    /// different reasons for that; further ones get the general message. Thread-safe.
    error_code error() const {
        return driver::as_error_code(is_admitted_ ? errc::ok : errc::command_refused, reason_);
    }

private:
    bool is_admitted_;
    std::string reason_;
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
