// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_SNAPSHOT_DIRECTORIES_HPP
#define QUORATE_HOSTING_SNAPSHOT_DIRECTORIES_HPP

#include <charconv>
#include <cstddef>
#include <deque>
#include <quorate/codecs/concat.hpp>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/group_image.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::hosting {

/// The directory `snapshots` of a host. Each replica that has saved a state has a directory in it,
/// named after its group and its store, so a later replica of the group never sees those files.
template <class Files>
class snapshot_directories {
public:
    snapshot_directories(Files files, std::string const& host_directory)
        : files_{std::move(files)}, path_{host_directory + "/snapshots"} {}

    std::string path_of(group_image const& image) const { return path_of(name_of(image)); }

    /// Schedules the removal of a replica's directory for when the entry `gone_at` is durable.
    /// Before that, a crash would bring the replica back without its snapshots.
    void drop(group_image const& image, log_index gone_at) {
        dropped_.emplace_back(gone_at, path_of(image));
    }
    /// Schedules the removal of the directories that belong to none of these images. True if there
    /// are any. Blocks.
    bool drop_leftovers(image_list const& images) {
        std::vector<std::string> names;
        if (files_.list(path_, names)) return false;
        for (auto const& name : names) {
            auto const group = group_in(name);
            auto const image = images.find(group);
            if (group && (!image || name != name_of(*image)))
                dropped_.emplace_back(log_index{}, path_of(name));
        }
        return !dropped_.empty();
    }

    /// Takes the directories that are due. True: `remove` and `end_removal` must follow.
    bool begin_removal(log_index durable) {
        if (is_removing()) return false;
        for (; !dropped_.empty() && dropped_.front().first <= durable; dropped_.pop_front())
            removing_.push_back(std::move(dropped_.front().second));
        return is_removing();
    }
    /// Removes their files, and the directories themselves if the file policy can. Blocks, and may
    /// run on another thread. What stays, or comes back after a crash, is a leftover.
    void remove() {
        std::vector<std::string> names;
        for (auto const& path : removing_) {
            if (files_.list(path, names)) continue;
            for (auto const& name : names)
                static_cast<void>(files_.remove(codecs::concat({path, "/", name})));
            if constexpr (requires { files_.remove_directory(path); })
                static_cast<void>(files_.remove_directory(path));
        }
    }
    void end_removal() { removing_.clear(); }
    bool is_removing() const { return !removing_.empty(); }

private:
    static std::string name_of(group_image const& image) {
        return codecs::concat({image.group.value, "-", to_text(image.store)});
    }
    /// None unless `name_of` could have given this name.
    static group_id group_in(std::string_view name) {
        group_id group;
        std::from_chars(name.data(), name.data() + name.size(), group.value);
        auto const prefix = codecs::concat({group.value, "-"});
        constexpr std::size_t uuid_digits = 32;
        bool const fits =
            name.starts_with(prefix) && name.size() == prefix.size() + uuid_digits &&
            name.find_first_not_of("0123456789abcdef", prefix.size()) == std::string_view::npos;
        return fits ? group : group_id{};
    }
    std::string path_of(std::string const& name) const {
        return codecs::concat({path_, "/", name});
    }

    Files files_;
    std::string path_;
    std::deque<std::pair<log_index, std::string>> dropped_;
    std::vector<std::string> removing_;
};

}  // namespace quorate::inline v1::hosting

#endif
