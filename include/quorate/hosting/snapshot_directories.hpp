// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_SNAPSHOT_DIRECTORIES_HPP
#define QUORATE_HOSTING_SNAPSHOT_DIRECTORIES_HPP

#include <quorate/hosting/group_image.hpp>
#include <quorate/hosting/replica_directories.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::hosting {

/// What a released example uses to find a replica's snapshots.
template <class Files>
class snapshot_directories {
public:
    snapshot_directories(Files files, std::string const& host_directory)
        : all_{std::move(files), host_directory} {}

    [[deprecated("use replica_directories::snapshots_of")]]  //
    std::string
    path_of(group_image const& image) const {
        return all_.snapshots_of(image);
    }

private:
    replica_directories<Files> all_;
};

}  // namespace quorate::inline v1::hosting

#endif
