// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_LOG_DIGEST_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_LOG_DIGEST_HPP

#include <chrono>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// Shortens the log of a host's backups, where one run of a tool makes two lines for each group.
/// In each period a caller's first lines are logged, and the others only counted. Pure.
class log_digest {
public:
    static constexpr std::chrono::seconds period{10};
    static constexpr std::uint64_t lines_max = 8;  ///< for one caller in one period

    bool empty() const { return lines_.empty(); }
    /// Counts a line of this caller, and returns whether to log it. See `caller_text`.
    bool admit(std::string const& caller) { return ++lines_[caller] <= lines_max; }
    /// Ends the period. Returns a line for each caller whose lines were omitted.
    std::vector<std::string> take() {
        std::vector<std::string> out;
        for (auto const& [caller, count] : std::exchange(lines_, {}))
            if (lines_max < count)
                out.push_back(caller + std::to_string(count - lines_max) +
                              " more backups and downloads of groups were not logged one by one");
        return out;
    }

private:
    std::map<std::string, std::uint64_t> lines_;
};

}  // namespace quorate::inline v1::service

#endif
