// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_TWO_PLACES_HPP
#define QUORATE_TEST_SUPPORT_TWO_PLACES_HPP

#include <array>
#include <cstdint>
#include <filesystem>
#include <string>
#include <support/temporary_directory.hpp>
#include <system_error>

namespace wal_test {

/// Two empty directories, and a relative name that leads to the first one until `redirect`.
class two_places {
public:
    enum class way : std::uint8_t { working_directory, symbolic_link };
#ifdef _WIN32  // A link needs a privilege there.
    static constexpr std::array ways{way::working_directory};
#else
    static constexpr std::array ways{way::working_directory, way::symbolic_link};
#endif

    explicit two_places(way how) : how_{how} {
        std::filesystem::create_directories(first());
        std::filesystem::create_directories(second());
        std::filesystem::current_path(top_.path() + "/1");
        if (how_ == way::symbolic_link) std::filesystem::create_directory_symlink(first(), name());
    }
    two_places(two_places const&) = delete;
    two_places& operator=(two_places const&) = delete;
    two_places(two_places&&) = delete;
    two_places& operator=(two_places&&) = delete;
    ~two_places() {
        std::error_code ignored;
        std::filesystem::current_path(before_, ignored);
    }

    std::string name() const { return how_ == way::symbolic_link ? "link" : "data"; }
    std::string first() const { return top_.path() + "/1/data"; }
    std::string second() const { return top_.path() + "/2/data"; }
    void redirect() const {
        if (how_ == way::working_directory) {
            std::filesystem::current_path(top_.path() + "/2");
        } else {
            std::filesystem::remove(name());
            std::filesystem::create_directory_symlink(second(), name());
        }
    }

private:
    way how_;
    std::filesystem::path before_ = std::filesystem::current_path();
    temporary_directory top_;
};

}  // namespace wal_test

#endif
