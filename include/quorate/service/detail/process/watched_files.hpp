// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_WATCHED_FILES_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_WATCHED_FILES_HPP

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <functional>
#include <quorate/detail/utf8_path.hpp>
#include <quorate/node/detail/text/text_file.hpp>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// Files that are loaded together, such as a certificate and its key, and the decision when to load
/// them again. It compares contents, because a switched link or a copy may keep sizes and times.
/// All functions block. Not thread-safe.
class watched_files {
public:
    /// Changed files must stay the same for so many further polls, so that their writer can finish.
    static constexpr unsigned quiet_polls = 4;
    /// The same if a file ends within a line. Some tools never end the last line, but half of a
    /// token or name also parses.
    static constexpr unsigned open_ended_polls = 60;
    /// A failed load is repeated after so many polls, because its cause may be outside the files.
    static constexpr unsigned retry_polls = 60;

    /// `postponed`: the files would have been loaded now, but one of them ends within a line.
    enum class result : std::uint8_t { nothing_new, loaded, failed, postponed };
    /// Returns what is wrong, or an empty string. After an error, the previous contents must stay
    /// in use.
    using load_function = std::function<std::string()>;

    /// Takes the present contents as those in use, so construct it before their first load. Empty
    /// paths are ignored.
    watched_files(std::vector<std::string> const& paths, load_function load)
        : load_{std::move(load)} {
        for (auto const& path : paths) {
            std::error_code ec;
            auto const fixed = std::filesystem::absolute(codecs::to_path(path), ec);
            if (!path.empty()) paths_.push_back(ec ? path : codecs::from_path(fixed));
        }
        seen_ = examine();
    }

    /// Loads the files as they are now.
    result load() {
        seen_ = examine();
        return conclude(load_());
    }
    /// Loads the files if that is due. Each change gives `failed` at most once.
    result poll() {
        auto const now = examine();
        if (std::exchange(seen_, now).digest != now.digest) {
            polls_left_ = now.is_open_ended ? open_ended_polls : quiet_polls;
            is_tried_ = false;
            return result::nothing_new;
        }
        if (polls_left_ == 0) return result::nothing_new;
        if (--polls_left_ != 0)
            return !is_tried_ && polls_left_ == open_ended_polls - quiet_polls
                       ? result::postponed
                       : result::nothing_new;
        bool const is_retry = is_tried_;
        auto const outcome = conclude(load_());
        return is_retry && outcome == result::failed ? result::nothing_new : outcome;
    }
    /// Whether `poll` has seen a change that no load has tried yet.
    bool is_pending() const { return polls_left_ != 0 && !is_tried_; }
    /// Why the last load failed; empty if it succeeded.
    std::string const& error() const { return error_; }

private:
    struct contents {
        std::size_t digest = 0;      ///< of the bytes and permissions of all files
        bool is_open_ended = false;  ///< a file ends within a line
    };

    result conclude(std::string error) {
        error_ = std::move(error);
        polls_left_ = error_.empty() ? 0 : retry_polls;
        is_tried_ = true;
        return error_.empty() ? result::loaded : result::failed;
    }
    contents examine() const {
        contents all;
        for (auto const& path : paths_)
            if (!add_to_digest(path, all.digest)) all.is_open_ended = true;
        return all;
    }
    /// False if the file ends within a line. Other faults are left to the load, which names them.
    static bool add_to_digest(std::string const& path, std::size_t& digest) {
        constexpr int parts_max = 4096;  // no load accepts a larger file
        std::error_code ec;
        auto const status = std::filesystem::status(codecs::to_path(path), ec);
        digest = digest * 31 + static_cast<std::size_t>(status.permissions());
        // Reading a pipe would wait for its writer, and take its bytes from the load.
        if (!std::filesystem::is_regular_file(status)) return true;
        auto* const file = open_for_reading(path);
        if (!file) return true;
        std::array<char, 4096> part{};
        std::uint32_t tail = '\n';  // the last four bytes
        for (int i = 0; i != parts_max; ++i) {
            std::string_view const got{part.data(), std::fread(part.data(), 1, part.size(), file)};
            if (got.empty()) break;
            digest = digest * 31 + std::hash<std::string_view>{}(got);
            for (char const c : got.substr(got.size() < 8 ? 0 : got.size() - 8))
                if (c != '\0') tail = tail << 8U | static_cast<unsigned char>(c);  // for UTF-16
        }
        std::fclose(file);
        constexpr std::uint32_t end_of_pem = 0x2D2D'2D2D;  // "----"
        return (tail & 0xFFU) == '\n' || (tail & 0xFFU) == '\r' || tail == end_of_pem;
    }

    std::vector<std::string> paths_;
    load_function load_;
    contents seen_;
    unsigned polls_left_ = 0;  ///< until the next load; 0 if none is due
    bool is_tried_ = false;    ///< a load has seen the present contents
    std::string error_;
};

}  // namespace quorate::inline v1::service

#endif
