// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_LOG_FORMAT_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_LOG_FORMAT_HPP

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdio>
#include <quorate/detail/utf8.hpp>
#include <quorate/observer.hpp>
#include <quorate/observers/detail/text.hpp>
#include <string>
#include <string_view>

namespace quorate::inline v1::service {

/// A time in RFC 3339, such as "2026-03-01T12:00:00.123Z".
inline std::string log_time(std::chrono::system_clock::time_point now) {
    using namespace std::chrono;
    year_month_day const date{floor<days>(now)};
    auto const ms = static_cast<unsigned>(floor<milliseconds>(now - floor<days>(now)).count());
    std::array<char, 64> text{};
    std::snprintf(text.data(), text.size(), "%04d-%02u-%02uT%02u:%02u:%02u.%03uZ", int{date.year()},
                  unsigned{date.month()}, unsigned{date.day()}, ms / 3'600'000, ms / 60'000 % 60,
                  ms / 1000 % 60, ms % 1000);
    return text.data();
}

/// The form of a server's log lines (doc/monitoring.md). Pure.
struct log_format {
    std::string program;
    bool is_json = false;
    /// The lines go to systemd's journal, which adds the time and reads the severity from a prefix.
    bool is_journal = false;

    /// One line with its '\n', whatever bytes `text` has (rule: text-stays-text).
    std::string line(std::chrono::system_clock::time_point now, events::severity level,
                     std::string_view text) const {
        constexpr std::array names{"info", "warning", "error"};
        constexpr std::array syslog_prefixes{"<6>", "<4>", "<3>"};
        auto const at = static_cast<std::size_t>(level);
        std::string out = is_journal ? syslog_prefixes[at] : "";
        if (!is_json) {
            if (!is_journal) out = log_time(now) + " " + names[at] + " ";
            return out + codecs::printable_utf8(program) + ": " + codecs::printable_utf8(text) +
                   "\n";
        }
        out += R"({"time":")" + log_time(now) + R"(","level":")" + names[at] + R"(","program":)";
        observers::append_json_string(out, program);
        observers::append_json_string(out += R"(,"message":)", text);
        return out + "}\n";
    }
};

}  // namespace quorate::inline v1::service

#endif
