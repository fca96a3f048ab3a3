// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_POSIX_FILES_HPP
#define QUORATE_LOG_STORES_POSIX_FILES_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <dirent.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/uio.h>
#include <unistd.h>
#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <memory>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/detail/linux_uring.hpp>
#include <quorate/log_stores/detail/posix_calls.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/space.hpp>
#include <span>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#ifdef __linux__
#include <sys/mman.h>
#endif

namespace quorate::inline v1::log_stores {

/// The files of a POSIX system: pwritev, fdatasync, fsync of directories, flock. On macOS, a sync
/// empties the cache of the disk, too. What it makes is for its own user alone (modes 0600 and
/// 0700), since the log holds all data of the application.
class posix_files {
public:
    class file {
    public:
        file() = default;
        file(int descriptor, std::string path) : descriptor_{descriptor}, path_{std::move(path)} {}
        file(file&& other) noexcept
            : descriptor_{std::exchange(other.descriptor_, -1)},
              locked_by_{std::exchange(other.locked_by_, 0)},
              direct_{std::exchange(other.direct_, {})},
              path_{std::move(other.path_)} {}
        file& operator=(file&& other) noexcept {
            std::swap(descriptor_, other.descriptor_);
            std::swap(locked_by_, other.locked_by_);
            std::swap(direct_, other.direct_);
            std::swap(path_, other.path_);
            return *this;
        }
        // An error of close is of no use: what had to be durable was synced, and the rest may be
        // lost.
        ~file() {
            // A forked child shares the lock. Closing alone would leave it to the child, and the
            // child must not take it from its parent.
            if (locked_by_ != 0 && locked_by_ == ::getpid()) ::flock(descriptor_, LOCK_UN);
            if (descriptor_ >= 0) ::close(descriptor_);
            for (auto const& each : direct_)
                if (each.writer) ::close(each.descriptor);
        }
        int descriptor() const { return descriptor_; }
        std::string const& path() const { return path_; }
        void renamed(std::string to) { path_ = std::move(to); }

    private:
        friend posix_files;

        /// The same file, opened with O_DIRECT and O_DSYNC for one `direct_writer`. Linux reports a
        /// failed writeback once for each opening. Through a shared one, the second of two writes
        /// could take the first one's error, and the first would count as durable
        /// (rule: confirmed-or-synced).
        struct direct_opening {
            void const* writer;  ///< null if this is unused
            int descriptor;
        };

        int descriptor_ = -1;
        ::pid_t locked_by_ = 0;  ///< 0 unless this is a lock file
        std::array<direct_opening, 2> direct_{};
        std::string path_;
    };
#ifdef __linux__
    class direct_writer;
#endif
    using resolver = posix_files;

    /// Returns the absolute path without symbolic links. The last parts need not exist. Returns
    /// `path` itself if this process may not search all directories above it.
    static std::string resolve(std::string const& path);
    /// Returns true if the path of the open file now leads to no file, or to another one.
    static bool has_moved(file const& f);

    failure make_directory(std::string const& path);
    failure list(std::string const& path, std::vector<std::string>& names);
    failure sync_directory(std::string const& path);
    failure rename(std::string const& from, std::string const& to);
    failure remove(std::string const& path);
    /// Removes an empty directory.
    failure remove_directory(std::string const& path);
    /// The size of the file system that holds the directory; nothing if the system does not tell.
    static std::optional<disk_space> free_space(std::string const& directory);
    /// The lock ends when this process destroys `out`, so first close each `direct_writer` that it
    /// protects (rule: lock-outlasts-writes).
    failure lock(std::string const& path, file& out);
    failure open(std::string const& path, file_mode mode, file& out);
    failure write(file& f, std::uint64_t offset, std::span<bytes_view const> parts);
    failure read(file const& f, std::uint64_t offset, std::span<std::byte> into, std::size_t& got);
    failure sync(file& f);
#ifdef __linux__
    /// Whether the next three functions work. Some sandboxes refuse them, and some file systems,
    /// such as ZFS, ignore them.
    static bool can_write_back(file const& f) {
        return posix::is_on_local_disk(f.descriptor()) &&
               ::sync_file_range(f.descriptor(), 0, 0, 0) == 0;
    }
    /// Like `sync`, but only for this range, whose offset is a multiple of the page size.
    failure sync_range(file& f, std::uint64_t offset, std::size_t size) {
        // Only msync can do that. It needs a mapping, but touches none of its pages.
        void* const range = ::mmap(nullptr, size, PROT_READ, MAP_SHARED, f.descriptor(),
                                   static_cast<::off_t>(offset));
        if (range == MAP_FAILED) return sync(f);
        auto bad =
            ::msync(range, size, MS_SYNC) == 0 ? failure{} : refused(f.path(), "sync", errno);
        ::munmap(range, size);
        return bad;
    }
    /// Writes this range of the file to the device, and waits for that, without making it durable.
    /// A failure is final, like that of `sync`, which would not report it again.
    failure write_back(file& f, std::uint64_t offset, std::uint64_t size) {
        constexpr unsigned how =
            SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER;
        if (::sync_file_range(f.descriptor(), static_cast<std::int64_t>(offset),
                              static_cast<std::int64_t>(size), how) != 0)
            return refused(f.path(), "sync", errno);
        return {};
    }
    /// Starts to write this range to the device. A later `write_back` or `sync` reports a failure.
    void start_write_back(file& f, std::uint64_t offset, std::uint64_t size) {
        ::sync_file_range(f.descriptor(), static_cast<std::int64_t>(offset),
                          static_cast<std::int64_t>(size), SYNC_FILE_RANGE_WRITE);
    }
#endif
    failure size(file const& f, std::uint64_t& out);
    /// The first place from `offset` on that may have anything but zeros: it looks for no data in
    /// the holes of the file.
    std::uint64_t next_data(file const& f, std::uint64_t offset);
    /// 4 KiB on most machines, and 16 or 64 on some with arm64.
    static std::size_t page_bytes() { return static_cast<std::size_t>(::sysconf(_SC_PAGESIZE)); }

private:
    static failure refused(std::string const& path, char const* what, int error);
    static failure not_opened(std::string const& path, char const* what, int error);
    template <class Call>
    static auto retried(Call call) {
        auto result = call();
        while (result < 0 && errno == EINTR) result = call();
        return result;
    }
    static failure open_regular(std::string const& path, int flags, char const* what, file& out);
    static std::string parent_of(std::string const& path);
    static bool is_same_file(struct ::stat const& a, struct ::stat const& b) {
        return a.st_dev == b.st_dev && a.st_ino == b.st_ino;
    }
    static failure create_directories(std::string const& path);
    static failure sync_parents(std::string path);
    static int holder(int descriptor);
    static bool has_ended(int pid) { return pid != 0 && ::kill(pid, 0) != 0 && errno == ESRCH; }
    static int take_lock(int descriptor);
};

#ifdef __linux__
/// Direct writes (files.hpp) with O_DIRECT and O_DSYNC, through io_uring.
class posix_files::direct_writer {
public:
    using files = posix_files;
    using overlapper = direct_writer;
    static constexpr std::size_t huge_page_bytes = 2U << 20U;

    explicit direct_writer(posix_files const&) {}
    static std::size_t block_bytes() { return page_bytes(); }
    /// Only a hint. `memory` is aligned to its size, and not used yet.
    static void use_huge_page(std::span<std::byte> memory) {
        ::madvise(memory.data(), memory.size(), MADV_HUGEPAGE);
    }

    void keep_locked(file const& lock) { lock_ = lock.descriptor(); }
    void release_lock() { queue_.release_lock(); }
    void use_inline_writes() { queue_.use_inline_writes(); }
    /// The file leaves the cache here at once, so that each write need not evict its own pages.
    bool prepare(file& f) {
        return (opening_of(f, this) || open_direct(f)) && queue_.open(lock_) &&
               ::posix_fadvise(f.descriptor(), 0, 0, POSIX_FADV_DONTNEED) == 0;
    }
    bool submit(file& f, std::uint64_t offset, bytes_view blocks, int signal) {
        auto const* const own = opening_of(f, this);
        return own && queue_.submit(own->descriptor, offset, blocks, signal);
    }
    bool has_ended() const { return queue_.has_ended(); }
    failure collect(file& f, std::size_t& written) {
        auto const result = queue_.collect();
        written = result < 0 ? 0 : static_cast<std::size_t>(result);
        // Any other error may concern only this way of writing. The same bytes are then written
        // again and synced, which fails if the disk is at fault (rule: confirmed-or-synced).
        return result == -EIO ? refused(f.path(), "write", EIO) : failure{};
    }
    void close() {
        queue_.close();
        lock_ = -1;
    }

private:
    /// Null if the file has none for this writer.
    static file::direct_opening* opening_of(file& f, direct_writer const* writer) {
        for (auto& each : f.direct_)
            if (each.writer == writer) return &each;
        return nullptr;
    }
    /// Opens this writer's descriptor, if the system proves that writes to it are durable
    /// (rule: durability-is-proven). O_DSYNC cannot be added to a descriptor that is open.
    bool open_direct(file& f) {
        auto* const unused = opening_of(f, nullptr);
        // Other file systems, FUSE for one, may complete a direct write without syncing it.
        if (!unused || !posix::is_on_local_disk(f.descriptor()) || !queue_.open(lock_))
            return false;
        file direct;
        struct ::stat first {};
        struct ::stat second {};
        if (open_regular(f.path(), O_WRONLY | O_DIRECT | O_DSYNC, "open", direct) ||
            ::fstat(f.descriptor(), &first) != 0 || ::fstat(direct.descriptor(), &second) != 0 ||
            !is_same_file(first, second))
            return false;
        // With O_NONBLOCK, io_uring would fail a write for which the file system has to wait.
        if (::fcntl(direct.descriptor(), F_SETFL, O_DIRECT) != 0 ||
            !queue_.reads_flags(direct.descriptor()))
            return false;
        *unused = {this, std::exchange(direct.descriptor_, -1)};
        return true;
    }

    posix::uring_queue queue_;
    int lock_ = -1;
};
#endif

inline failure posix_files::refused(std::string const& path, char const* what, int error) {
    auto const full = error == ENOSPC || error == EDQUOT;
    return {
        full ? errc::store_full : errc::store_io,
        codecs::concat({path, ": cannot ", what, ": ", std::generic_category().message(error)})};
}

/// The same for a call that only opens. It has done nothing, so after a shortage it may be repeated
/// (rule: shortage-is-no-damage; Z71).
inline failure posix_files::not_opened(std::string const& path, char const* what, int error) {
    auto f = refused(path, what, error);
    if (error == EMFILE || error == ENFILE || error == ENOMEM) f.code = errc::store_shortage;
    return f;
}

inline std::string posix_files::parent_of(std::string const& path) {
    auto const last = path.find_last_not_of('/');
    auto const slash = last == std::string::npos ? 0 : path.rfind('/', last);
    if (slash == std::string::npos) return ".";
    return slash == 0 ? "/" : path.substr(0, slash);
}

inline std::string posix_files::resolve(std::string const& path) {
    if (path.empty()) return path;
    auto const free = [](char* text) { std::free(text); };
    if (std::unique_ptr<char, decltype(free)> const found{::realpath(path.c_str(), nullptr)})
        return ::access(found.get(), F_OK) == 0 ? found.get() : path;
    bool const is_missing = errno == ENOENT;
    auto const parent = parent_of(path);
    if (!is_missing || parent == path) return path;
    auto const above = resolve(parent);
    if (!above.starts_with('/')) return path;
    auto const trimmed = path.substr(0, path.find_last_not_of('/') + 1);
    return codecs::concat({above, above == "/" ? "" : "/", trimmed.substr(trimmed.rfind('/') + 1)});
}

inline bool posix_files::has_moved(file const& f) {
    struct ::stat opened {};
    struct ::stat named {};
    if (::fstat(f.descriptor(), &opened) != 0) return false;
    if (::stat(f.path().c_str(), &named) != 0) return errno == ENOENT || errno == ENOTDIR;
    return !is_same_file(opened, named);
}

/// The parents are synced even if the directory exists. Whoever made it, an operator or a start
/// that was killed, may not have synced its name (rule: found-is-not-durable).
inline failure posix_files::make_directory(std::string const& path) {
    if (auto f = create_directories(path)) return f;
    return sync_parents(resolve(path));
}

inline failure posix_files::create_directories(std::string const& path) {
    struct ::stat s {};
    if (::stat(path.c_str(), &s) == 0)
        return S_ISDIR(s.st_mode) ? failure{} : refused(path, "use it as a directory", ENOTDIR);
    auto const parent = parent_of(path);
    if (parent == path) return refused(path, "use it as a directory", errno);
    if (auto f = create_directories(parent)) return f;
    if (::mkdir(path.c_str(), 0700) != 0 && errno != EEXIST)
        return refused(path, "create the directory", errno);
    return posix_files{}.sync_directory(parent);
}

/// Goes up to the top of the file system, or to a directory that this process cannot sync: it has
/// made no name there.
inline failure posix_files::sync_parents(std::string path) {
    struct ::stat below {};
    if (::stat(path.c_str(), &below) != 0) return refused(path, "use it as a directory", errno);
    while (parent_of(path) != path) {
        path = parent_of(path);
        struct ::stat s {};
        if (::stat(path.c_str(), &s) != 0 || s.st_dev != below.st_dev) break;
        file const above{
            retried([&] { return ::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC); }), {}};
        if (above.descriptor() < 0 && (errno == EACCES || errno == EPERM)) break;
        if (above.descriptor() < 0) return not_opened(path, "open the directory", errno);
        if (posix::sync_all(above.descriptor()) != 0)
            return errno == EIO ? refused(path, "sync the directory", EIO) : failure{};
    }
    return {};
}

inline failure posix_files::list(std::string const& path, std::vector<std::string>& names) {
    names.clear();
    auto* const directory = ::opendir(path.c_str());
    if (!directory) {
        auto const error = errno;
        auto f = not_opened(path, "read the directory", error);
        if (error == ENOENT) f.code = errc::store_not_found;
        return f;
    }
    int error = 0;
    for (;;) {
        errno = 0;  // the end and a failure look the same otherwise, and taking memory may set it
        auto const* const entry = ::readdir(directory);
        error = errno;
        if (!entry) break;
        std::string_view const name = entry->d_name;
        if (name != "." && name != "..") names.emplace_back(name);
    }
    ::closedir(directory);
    return error == 0 ? failure{} : refused(path, "read the directory", error);
}

inline failure posix_files::sync_directory(std::string const& path) {
    file const directory{
        retried([&] { return ::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC); }), path};
    if (directory.descriptor() < 0) return not_opened(path, "open the directory", errno);
    // Not repeated after an error: a second fsync may succeed although the first has lost what it
    // had to write (Z11).
    if (posix::sync_all(directory.descriptor()) != 0)
        return refused(path, "sync the directory", errno);
    return {};
}

inline failure posix_files::rename(std::string const& from, std::string const& to) {
    return ::rename(from.c_str(), to.c_str()) == 0
               ? failure{}
               : refused(to, "rename a file to this name", errno);
}

inline failure posix_files::remove(std::string const& path) {
    return ::unlink(path.c_str()) == 0 ? failure{} : refused(path, "remove", errno);
}

inline failure posix_files::remove_directory(std::string const& path) {
    return ::rmdir(path.c_str()) == 0 ? failure{} : refused(path, "remove the directory", errno);
}

inline std::optional<disk_space> posix_files::free_space(std::string const& directory) {
    struct ::statvfs found {};
    if (retried([&] { return ::statvfs(directory.c_str(), &found); }) != 0 || found.f_blocks == 0)
        return std::nullopt;
    std::uint64_t const block_bytes = found.f_frsize;
    return disk_space{block_bytes * found.f_bavail, block_bytes * found.f_blocks};
}

/// Opens a regular file, and refuses at once whatever else has its name. To open a pipe could wait
/// for ever, and a link could lead to a file that is not the store's, which would be overwritten.
inline failure posix_files::open_regular(std::string const& path, int flags, char const* what,
                                         file& out) {
    int const careful = flags | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK;
    file f{retried([&] { return ::open(path.c_str(), careful, 0600); }), path};
    if (f.descriptor() < 0 && errno == ELOOP)
        return {errc::store_io, path + ": is a symbolic link, but must be a regular file"};
    if (f.descriptor() < 0) return not_opened(path, what, errno);
    struct ::stat s {};
    if (::fstat(f.descriptor(), &s) != 0) return refused(path, "get the file type", errno);
    if (!S_ISREG(s.st_mode))
        return {errc::store_io,
                path + ": is a directory, pipe or device, but must be a regular file"};
    out = std::move(f);
    return {};
}

/// The process named in a lock file; 0 if it names none.
inline int posix_files::holder(int descriptor) {
    std::array<char, 16> text{};
    auto const size = ::pread(descriptor, text.data(), text.size(), 0);
    int pid = 0;
    if (size > 0) std::from_chars(text.data(), text.data() + size, pid);
    return (std::max)(pid, 0);
}

/// Returns 0 or an errno. The lock of a process that was killed lasts until its last write has
/// ended and the kernel has freed its ring (rule: lock-outlasts-writes), so this waits for it. A
/// holder that seems to run gets a short wait, too: it may be a zombie, or in another container.
inline int posix_files::take_lock(int descriptor) {
    constexpr int pause_ms = 5;
    constexpr int running_holder_ms = 250;
    constexpr int ended_holder_ms = 5000;
    for (int waited_ms = 0;; waited_ms += pause_ms) {
        if (retried([&] { return ::flock(descriptor, LOCK_EX | LOCK_NB); }) == 0) return 0;
        if (errno != EWOULDBLOCK) return errno;
        if (waited_ms >= (has_ended(holder(descriptor)) ? ended_holder_ms : running_holder_ms))
            return EWOULDBLOCK;
        ::poll(nullptr, 0, pause_ms);
    }
}

inline failure posix_files::lock(std::string const& path, file& out) {
    file f;
    if (auto bad = open_regular(path, O_RDWR | O_CREAT, "open the lock file", f)) return bad;
    // flock belongs to this open file. So a second store in the same process is refused, too, and a
    // kill releases the lock.
    if (int const error = take_lock(f.descriptor())) {
        if (error != EWOULDBLOCK) return refused(path, "lock", error);
        auto const pid = holder(f.descriptor());
        if (pid == 0)
            return {
                errc::store_locked,
                path + ": lock held by another process; stop that process, or use another path"};
        auto const* const hint = has_ended(pid)
                                     ? ", which runs in another container, or has exited with a "
                                       "disk write still in flight; try again later"
                                     : "; stop that process, or use another path";
        return {errc::store_locked, codecs::concat({path, ": lock held by process ", pid, hint})};
    }
    f.locked_by_ = ::getpid();
    // Who held the file may have removed it since this call opened it. Another process would then
    // make a new one, and lock that.
    struct ::stat locked {};
    if (::fstat(f.descriptor(), &locked) == 0 && locked.st_nlink == 0) return lock(path, out);
    // The pid is only for people. The lock holds without it, so a full disk does no harm here.
    auto const pid = codecs::concat({::getpid(), "\n"});
    if (::ftruncate(f.descriptor(), 0) == 0)
        static_cast<void>(::pwrite(f.descriptor(), pid.data(), pid.size(), 0) < 0);
    out = std::move(f);
    return {};
}

inline failure posix_files::open(std::string const& path, file_mode mode, file& out) {
    if (mode == file_mode::create)
        return open_regular(path, O_RDWR | O_CREAT | O_EXCL, "create", out);
    return open_regular(path, mode == file_mode::read ? O_RDONLY : O_RDWR, "open", out);
}

inline failure posix_files::write(file& f, std::uint64_t offset,
                                  std::span<bytes_view const> parts) {
    std::array<::iovec, 64> gathered{};
    std::size_t skip = 0;  // bytes of parts.front() that are written already
    while (!parts.empty()) {
        auto const count = std::min(parts.size(), gathered.size());
        auto room = posix::call_bytes_max;
        for (std::size_t i = 0; i < count; ++i) {
            auto const part = parts[i].subspan(i == 0 ? skip : 0);
            gathered[i] = {const_cast<std::byte*>(part.data()), std::min(part.size(), room)};
            room -= gathered[i].iov_len;
        }
        auto const written = retried([&] {
            return ::pwritev(f.descriptor(), gathered.data(), static_cast<int>(count),
                             static_cast<::off_t>(offset));
        });
        if (written < 0) return refused(f.path(), "write", errno);
        offset += static_cast<std::uint64_t>(written);
        auto left = static_cast<std::size_t>(written) + skip;
        auto const before = parts.size();
        while (!parts.empty() && left >= parts.front().size()) {
            left -= parts.front().size();
            parts = parts.subspan(1);
        }
        // Nothing was written and no part is done: the device takes no byte and names no error.
        // Without this check the loop would never end.
        if (written == 0 && before == parts.size()) return refused(f.path(), "write", EIO);
        skip = left;
    }
    return {};
}

inline failure posix_files::read(file const& f, std::uint64_t offset, std::span<std::byte> into,
                                 std::size_t& got) {
    got = 0;
    while (got < into.size()) {
        auto const n = retried([&] {
            return ::pread(f.descriptor(), into.data() + got,
                           std::min(into.size() - got, posix::call_bytes_max),
                           static_cast<::off_t>(offset + got));
        });
        if (n < 0) return refused(f.path(), "read", errno);
        if (n == 0) break;
        got += static_cast<std::size_t>(n);
    }
    return {};
}

inline failure posix_files::sync(file& f) {
    // Never repeated, not even by the caller: after an error the kernel calls the lost pages clean
    // (Z11).
    if (posix::sync_data(f.descriptor()) != 0) return refused(f.path(), "sync", errno);
    return {};
}

inline failure posix_files::size(file const& f, std::uint64_t& out) {
    struct ::stat s {};
    if (::fstat(f.descriptor(), &s) != 0) return refused(f.path(), "get the file size", errno);
    out = static_cast<std::uint64_t>(s.st_size);
    return {};
}

inline std::uint64_t posix_files::next_data(file const& f, std::uint64_t offset) {
    auto const at = posix::seek_data(f.descriptor(), static_cast<::off_t>(offset));
    if (at >= 0) return static_cast<std::uint64_t>(at);
    std::uint64_t end = 0;  // ENXIO: nothing but a hole follows
    return errno == ENXIO && !size(f, end) ? std::max(offset, end) : offset;
}

}  // namespace quorate::inline v1::log_stores

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
