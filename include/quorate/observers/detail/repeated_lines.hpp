// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_OBSERVERS_DETAIL_REPEATED_LINES_HPP
#define QUORATE_OBSERVERS_DETAIL_REPEATED_LINES_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::observers {

/// A text without the ports of numeric addresses: each connection of a caller has another port.
inline std::string without_ports(std::string_view text) {
    auto const is_digit = [](char c) { return '0' <= c && c <= '9'; };
    std::string out;
    for (std::size_t i = 0; i < text.size(); ++i) {
        bool const is_port = text[i] == ':' && i != 0 && i + 1 != text.size() &&
                             (is_digit(text[i - 1]) || text[i - 1] == ']') && is_digit(text[i + 1]);
        out += text[i];
        while (is_port && i + 1 != text.size() && is_digit(text[i + 1])) ++i;
    }
    return out;
}

/// Lines for which somebody else gives the cause, and may give it each second for years: a caller
/// that is refused, a disk that is slow. The first one of a kind is written at once. The others are
/// counted, and a line tells of them after a minute, and then after ever longer pauses. A kind that
/// was quiet for the longest pause is new again.
class repeated_lines {
public:
    using time_point = std::chrono::steady_clock::time_point;
    static constexpr std::size_t kinds_max = 100;
    static constexpr std::chrono::minutes first_pause{1};
    static constexpr std::chrono::minutes longest_pause{64};

    /// Whether to write this line now.
    bool is_new(std::string kind, std::string_view line, time_point now) {
        auto known = std::ranges::find(kinds_, kind, &entry::kind);
        if (known == kinds_.end() && kinds_.size() >= kinds_max) {
            kind = "others";  // so many that a line for each would fill the log as well
            line = "similar messages about other peers are not shown";
            known = std::ranges::find(kinds_, kind, &entry::kind);
        }
        if (known == kinds_.end()) {
            kinds_.push_back({std::move(kind), {}, 0, first_pause, now + first_pause, now});
            return true;
        }
        ++known->count;
        known->line = line;
        known->seen_at = now;
        return false;
    }

    /// Calls write(line) for each line that is due.
    template <class Write>
    void tell_due(time_point now, Write write) {
        for (auto& k : kinds_) {
            if (now < k.due_at) continue;
            if (k.count != 0)
                write(k.line + " (" + std::to_string(k.count) + " more in " +
                      std::to_string(k.pause.count()) + " min)");
            k.count = 0;
            k.pause = std::min(2 * k.pause, longest_pause);
            k.due_at = now + k.pause;
        }
        std::erase_if(kinds_, [&](entry const& k) { return k.seen_at + longest_pause <= now; });
    }

private:
    struct entry {
        std::string kind;
        std::string line;         ///< the newest one that was not written
        std::uint64_t count = 0;  ///< of the lines that were not written
        std::chrono::minutes pause;
        time_point due_at;
        time_point seen_at;
    };
    std::vector<entry> kinds_;
};

}  // namespace quorate::inline v1::observers

#endif
