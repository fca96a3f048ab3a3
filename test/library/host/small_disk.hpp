// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_LIBRARY_HOST_SMALL_DISK_HPP
#define QUORATE_TEST_LIBRARY_HOST_SMALL_DISK_HPP

#ifdef __linux__
#include <sys/mount.h>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>
#include <utility>

namespace host_test {

/// A file system of 32 MiB, if this process may mount one.
class small_disk {
public:
    explicit small_disk(std::string path)
        : path_{std::move(path)},
          is_mounted_{std::filesystem::create_directory(path_) &&
                      ::mount("tmpfs", path_.c_str(), "tmpfs", 0, "size=32m") == 0} {
        if (!is_mounted_)
            BOOST_TEST_MESSAGE(
                "skipped: no permission to mount a tmpfs for a host with a low disk");
    }
    small_disk(small_disk const&) = delete;
    small_disk& operator=(small_disk const&) = delete;
    ~small_disk() { ::umount2(path_.c_str(), MNT_DETACH); }

    bool is_mounted() const { return is_mounted_; }
    std::string data() const { return path_ + "/data"; }
    void leave_free(std::uintmax_t mebibytes) const {
        auto const wanted = mebibytes << 20U;
        auto const available = std::filesystem::space(path_).available;
        if (wanted <= available)
            std::ofstream{filler(), std::ios::app} << std::string(available - wanted, 'x');
        else
            std::filesystem::resize_file(filler(),
                                         std::filesystem::file_size(filler()) + available - wanted);
    }
    void free_all() const { std::filesystem::remove(filler()); }

private:
    std::string filler() const { return path_ + "/filler"; }

    std::string path_;
    bool is_mounted_;
};

}  // namespace host_test
#endif

#endif
