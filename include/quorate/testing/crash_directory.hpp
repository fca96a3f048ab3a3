// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_CRASH_DIRECTORY_HPP
#define QUORATE_TESTING_CRASH_DIRECTORY_HPP

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <map>
#include <mutex>
#include <optional>
#include <quorate/detail/splitmix64.hpp>
#include <set>
#include <sstream>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace quorate::inline v1::testing {

/// A real directory whose power can fail. It copies a file's bytes, or a directory's names, at
/// each `simulated_sync`, and can later undo what came after. Subdirectories are never lost.
///
/// A crash begins with a sync that fails, as do all later ones. So a report that did not wait for
/// its sync is false, however the program's threads are timed.
class crash_directory {
public:
    using path = std::filesystem::path;

    /// Creates `root`, and a directory of hard links beside it, which identify renamed files.
    explicit crash_directory(path const& root) {
        std::filesystem::create_directories(root);
        root_ = std::filesystem::canonical(root);
        links_ = root_.string() + ".links";
        std::filesystem::create_directory(links_);
        std::lock_guard const lock{mutex_};
        all_.push_back(this);
    }
    crash_directory(crash_directory const&) = delete;
    crash_directory& operator=(crash_directory const&) = delete;
    ~crash_directory() {
        std::lock_guard const lock{mutex_};
        std::erase(all_, this);
    }

    /// False if the sync fails.
    static bool sync(int descriptor) {
        std::error_code error;
        auto const name =
            std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(descriptor), error);
        std::lock_guard const lock{mutex_};
        for (auto* const d : all_)
            if ((name.string() + '/').starts_with(d->root_.string() + '/')) return d->sync(name);
        return !error;
    }

    /// So many more syncs succeed. If `forgets_error`, repeating the failed sync then succeeds
    /// without effect, as on Linux (rule: failed-sync-is-final).
    void fail_after(std::uint64_t syncs, bool forgets_error) {
        std::lock_guard const lock{mutex_};
        run_.syncs_left = syncs;
        run_.forgets_error = forgets_error;
    }
    /// Syncs succeed, or all fail, from now on.
    void reset(bool has_failed) {
        std::lock_guard const lock{mutex_};
        run_ = {.has_failed = has_failed};
    }

    /// What has happened since `reset`.
    struct run_state {
        bool has_failed = false;
        bool has_synced = false;
        bool was_retried = false;
        bool forgets_error = false;
        std::uint64_t syncs_left = ~std::uint64_t{0};
    };
    run_state state() const {
        std::lock_guard const lock{mutex_};
        return run_;
    }

    /// Each file keeps none, all or the beginning of its unsynced bytes, and either its synced
    /// name or its present one. No file may be open.
    void lose_power(std::uint64_t seed) {
        std::lock_guard const lock{mutex_};
        auto const present = list();
        auto const keeps_name = [seed](std::uint64_t file) {
            auto state = seed + file;
            return codecs::splitmix64(state) % 2 == 0;
        };
        std::erase_if(names_, [&](auto const& n) {
            return !present.contains(n.first) && keeps_name(n.second);
        });
        for (auto const& [name, file] : present) {
            if (keeps_name(file)) names_[name] = file;
            std::filesystem::remove(name);
        }
        for (auto& [name, file] : names_) {
            std::filesystem::create_directories(name.parent_path());
            auto bytes = tear(synced_[file], read(link_of(file)), codecs::splitmix64(seed));
            write(name, bytes);
            file = identify(name);
            synced_[file] = std::move(bytes);
        }
        drop_unnamed();
    }

    /// Changes the last byte of each copy of `bytes`. No file may be open.
    void damage(std::string_view bytes) {
        std::lock_guard const lock{mutex_};
        for (auto const& [name, file] : list()) {
            auto all = read(name);
            for (auto at = all.find(bytes); at != std::string::npos; at = all.find(bytes, at + 1))
                all[at + bytes.size() - 1] ^= 1;
            write(name, all);
        }
    }

private:
    static std::string read(path const& name) {
        std::ostringstream bytes;
        bytes << std::ifstream{name, std::ios::binary}.rdbuf();
        return std::move(bytes).str();
    }
    static void write(path const& name, std::string const& bytes) {
        std::ofstream out{name, std::ios::binary};
        out.exceptions(std::ios::failbit | std::ios::badbit);
        out << bytes << std::flush;
    }

    /// An append can end at any byte, but a sector is overwritten as a whole.
    static std::string tear(std::string synced, std::string written, std::uint64_t dice) {
        if (dice % 4 == 0) return written;
        if (dice % 4 == 1 || written.size() < synced.size()) return synced;
        auto end = written.starts_with(synced) ? synced.size() : 0;
        end += static_cast<std::size_t>(dice / 4 % (written.size() - end + 1));
        if (end < synced.size()) end -= end % 512;
        return synced.replace(0, end, written, 0, end);
    }

    path link_of(std::uint64_t file) const { return links_ / std::to_string(file); }

    /// The number of a file; 0 if it is gone.
    std::uint64_t identify(path const& name) {
        std::error_code error;
        for (auto const& [file, bytes] : synced_)
            if (std::filesystem::equivalent(name, link_of(file), error)) return file;
        std::filesystem::create_hard_link(name, link_of(++last_file_), error);
        return error ? 0 : synced_.try_emplace(last_file_).first->first;
    }

    /// Numbers new files in the order of their names, so that a seed replays.
    std::map<path, std::uint64_t> list() {
        std::map<path, std::uint64_t> found;
        std::error_code error;
        for (std::filesystem::recursive_directory_iterator at{root_, error}, end; at != end;
             at.increment(error))
            if (at->is_regular_file(error)) found[at->path()] = 0;
        for (auto& [name, file] : found) file = identify(name);
        std::erase_if(found, [](auto const& n) { return n.second == 0; });
        return found;
    }

    void drop_unnamed() {
        std::set<std::uint64_t> named;
        for (auto const& [name, file] : names_) named.insert(file);
        std::erase_if(synced_, [&](auto const& file) {
            std::error_code error;
            auto const link = link_of(file.first);
            return !named.contains(file.first) &&
                   std::filesystem::hard_link_count(link, error) == 1 &&
                   std::filesystem::remove(link, error);
        });
    }

    bool sync(path const& name) {
        run_.has_synced = true;
        if (std::error_code error; std::filesystem::is_directory(name, error))
            return sync_names(name);
        std::pair file{identify(name), read(name)};
        if (run_.has_failed) {
            bool const is_retry = run_.forgets_error && failed_file_ == file;
            run_.was_retried = run_.was_retried || is_retry;
            return is_retry;
        }
        run_.has_failed = run_.syncs_left-- == 0;
        if (run_.has_failed) failed_file_ = std::move(file);
        else synced_[file.first] = std::move(file.second);
        return !run_.has_failed;
    }

    /// Two crashes in a row never begin here: SQLite ignores this error, and would then report a
    /// commit in a file whose name the first crash has left unsynced.
    bool sync_names(path const& directory) {
        if (run_.has_failed) return false;
        if (failed_file_ && run_.syncs_left-- == 0) {
            failed_file_.reset();
            run_.has_failed = true;
            return false;
        }
        std::erase_if(names_, [&](auto const& n) { return n.first.parent_path() == directory; });
        for (auto const& [name, file] : list())
            if (name.parent_path() == directory) names_[name] = file;
        drop_unnamed();
        return true;
    }

    static inline std::mutex mutex_;  // guards all objects
    static inline std::vector<crash_directory*> all_;

    path root_;
    path links_;
    std::map<path, std::uint64_t> names_;          // as synced
    std::map<std::uint64_t, std::string> synced_;  // by the number of the file
    std::uint64_t last_file_ = 0;
    run_state run_;
    std::optional<std::pair<std::uint64_t, std::string>> failed_file_;  // where a crash began
};

/// Replaces `fsync` and `fdatasync` in a program that runs `raw_node_suite`. It returns 0, or -1
/// with `errno` set to EIO. It never syncs a real disk. Any thread may call it. Linux only.
inline int simulated_sync(int descriptor) {
    if (crash_directory::sync(descriptor)) return 0;
    errno = EIO;
    return -1;
}

}  // namespace quorate::inline v1::testing

#endif
