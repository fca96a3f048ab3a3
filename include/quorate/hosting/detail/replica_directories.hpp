// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_REPLICA_DIRECTORIES_HPP
#define QUORATE_HOSTING_DETAIL_REPLICA_DIRECTORIES_HPP

#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>
#include <deque>
#include <filesystem>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/utf8_path.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/detail/group_image.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace quorate::inline v1::hosting {

/// None unless this could be the name of a replica's directory.
inline group_id group_of_directory(std::string_view name) {
    group_id group;
    std::from_chars(name.data(), name.data() + name.size(), group.value);
    auto const prefix = codecs::concat({group.value, "-"});
    constexpr std::size_t uuid_digits = 32;
    bool const fits =
        name.starts_with(prefix) && name.size() == prefix.size() + uuid_digits &&
        name.find_first_not_of("0123456789abcdef", prefix.size()) == std::string_view::npos;
    return fits ? group : group_id{};
}

/// The directories `snapshots` and `machines` of a host. A replica may have a directory in each,
/// named after its group and its store, so a later replica of the group never sees those files
/// (rule: databases-follow-replicas).
template <class Files>
class replica_directories {
public:
    replica_directories(Files files, std::string host_directory)
        : files_{std::move(files)}, path_{std::move(host_directory)} {}

    std::string snapshots_of(group_image const& image) const {
        return path_of(snapshots, name_of(image.group, image.store));
    }
    std::string machine_of(group_id group, incarnation store) const {
        return path_of(machines, name_of(group, store));
    }

    /// The groups that have a directory for snapshots, in ascending order; none after a failure.
    /// Blocks.
    std::vector<group_id> groups_with_snapshots() {
        std::vector<std::string> names;
        if (files_.list(path_ + snapshots, names)) return {};
        std::vector<group_id> groups(names.size());
        std::transform(names.begin(), names.end(), groups.begin(), group_of_directory);
        std::sort(groups.begin(), groups.end());
        return groups;
    }

    /// Makes the names of the machines' directories durable, because a database syncs only what is
    /// inside its own. Blocks, and may be called from any thread.
    failure sync_machines() const {
        auto files = files_;
        auto bad = files.sync_directory(path_ + machines);
        if (!bad) return files.sync_directory(path_);
        std::vector<std::string> names;  // the machines may keep their databases elsewhere
        return files.list(path_ + machines, names).code == errc::store_not_found ? failure{} : bad;
    }

    /// Schedules the removal of a replica's directories for when the entry `gone_at` is durable.
    /// Before that, a crash would bring the replica back without its state.
    void drop(group_id group, incarnation store, log_index gone_at) {
        for (auto const* const folder : folders)
            dropped_.emplace_back(gone_at, path_of(folder, name_of(group, store)));
    }
    /// Schedules the removal of the directories that belong to none of these images. True if there
    /// are any. Blocks.
    bool drop_leftovers(image_list const& images) {
        for (auto const* const folder : folders) {
            std::vector<std::string> names;
            if (files_.list(path_ + folder, names)) continue;
            for (auto const& name : names) {
                auto const group = group_of_directory(name);
                auto const image = images.find(group);
                if (group && (!image || name != name_of(group, image->store)))
                    dropped_.emplace_back(log_index{}, path_of(folder, name));
            }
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
        for (auto const& path : removing_) remove_tree(path);
    }
    /// Calls `removed(group_id)` for each directory.
    template <class F>
    void end_removal(F removed) {
        for (std::string_view const path : std::exchange(removing_, {}))
            removed(group_of_directory(path.substr(path.rfind('/') + 1)));
    }
    bool is_removing() const { return !removing_.empty(); }

private:
    static constexpr char const* snapshots = "/snapshots";
    static constexpr char const* machines = "/machines";
    static constexpr std::array folders{snapshots, machines};
    /// False for simulated files, whose paths must not reach the real file system.
    static constexpr bool has_directories =
        requires(Files& f, std::string const& path) { f.remove_directory(path); };

    static std::string name_of(group_id group, incarnation store) {
        return codecs::concat({group.value, "-", to_text(store)});
    }
    std::string path_of(char const* folder, std::string const& name) const {
        return codecs::concat({path_, folder, "/", name});
    }
    void remove_tree(std::string const& path) {
        std::vector<std::string> names;
        if (files_.list(path, names)) return;
        for (auto const& name : names) {
            auto const inner = codecs::concat({path, "/", name});
            if (!files_.remove(inner) || !has_directories) continue;
            // A file policy cannot tell a subdirectory from a link, which must not be followed.
            std::error_code ignored;
            std::filesystem::remove_all(codecs::to_path(inner), ignored);
        }
        if constexpr (has_directories) static_cast<void>(files_.remove_directory(path));
    }

    Files files_;
    std::string path_;
    std::deque<std::pair<log_index, std::string>> dropped_;
    std::vector<std::string> removing_;
};

}  // namespace quorate::inline v1::hosting

#endif
