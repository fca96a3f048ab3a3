// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_POSIX_FILES_HPP
#define QUORATE_LOG_STORES_POSIX_FILES_HPP

#include <dirent.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>
#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <quorate/codecs/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/log_stores/linux_aio.hpp>
#include <quorate/log_stores/posix_calls.hpp>
#include <quorate/shared_bytes.hpp>
#include <span>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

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
              is_direct_{other.is_direct_},
              path_{std::move(other.path_)} {}
        file& operator=(file&& other) noexcept {
            std::swap(descriptor_, other.descriptor_);
            std::swap(is_direct_, other.is_direct_);
            std::swap(path_, other.path_);
            return *this;
        }
        // An error of close is of no use: what had to be durable was synced, and the rest may be
        // lost.
        ~file() {
            if (descriptor_ >= 0) ::close(descriptor_);
        }
        int descriptor() const { return descriptor_; }
        std::string const& path() const { return path_; }
        void renamed(std::string to) { path_ = std::move(to); }

    private:
        friend posix_files;

        int descriptor_ = -1;
        mutable bool is_direct_ = false;  ///< the descriptor has O_DIRECT now
        std::string path_;
    };
#ifdef __linux__
    class direct_writer;
#endif

    failure make_directory(std::string const& path);
    failure list(std::string const& path, std::vector<std::string>& names);
    failure sync_directory(std::string const& path);
    failure rename(std::string const& from, std::string const& to);
    failure remove(std::string const& path);
    failure lock(std::string const& path, file& out);
    failure open(std::string const& path, file_mode mode, file& out);
    failure write(file& f, std::uint64_t offset, std::span<bytes_view const> parts);
    failure read(file const& f, std::uint64_t offset, std::span<std::byte> into, std::size_t& got);
    failure sync(file& f);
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
    static std::string holder(int descriptor);
    static bool set_direct(file const& f, bool is_direct);
};

#ifdef __linux__
/// Direct writes (files.hpp) with O_DIRECT and RWF_DSYNC.
class posix_files::direct_writer {
public:
    using files = posix_files;

    explicit direct_writer(posix_files const&) {}
    static std::size_t block_bytes() { return page_bytes(); }

    /// The system refuses to write past a page that it has in its cache, so the file leaves that.
    bool prepare(file& f) {
        return queue_.open() && set_direct(f, true) &&
               ::posix_fadvise(f.descriptor(), 0, 0, POSIX_FADV_DONTNEED) == 0;
    }
    bool submit(file& f, std::uint64_t offset, bytes_view blocks, int signal) {
        return queue_.submit(f.descriptor(), offset, blocks, signal);
    }
    failure collect(file& f, std::size_t& written) {
        auto const result = queue_.collect();
        written = result < 0 ? 0 : static_cast<std::size_t>(result);
        // These say that the write cannot be done this way. Any other error may be the device's.
        for (int const no : {EAGAIN, EINVAL, EOPNOTSUPP, ENOMEM, EINTR})
            if (result == -no) return {};
        return result < 0 ? refused(f.path(), "write", static_cast<int>(-result)) : failure{};
    }
    void close() { queue_.close(); }

private:
    posix::aio_queue queue_;
};
#endif

/// One descriptor serves both kinds of writes. A second one could be refused in a shortage.
inline bool posix_files::set_direct([[maybe_unused]] file const& f,
                                    [[maybe_unused]] bool is_direct) {
#ifdef __linux__
    if (f.is_direct_ == is_direct) return true;
    if (::fcntl(f.descriptor(), F_SETFL, O_NONBLOCK | (is_direct ? O_DIRECT : 0)) != 0)
        return false;
    f.is_direct_ = is_direct;
#endif
    return true;
}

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

inline failure posix_files::make_directory(std::string const& path) {
    struct ::stat s {};
    if (::stat(path.c_str(), &s) == 0)
        return S_ISDIR(s.st_mode) ? failure{} : refused(path, "use as a directory", ENOTDIR);
    auto const trimmed = path.substr(0, path.find_last_not_of('/') + 1);
    auto const slash = trimmed.rfind('/');
    auto const parent = slash == std::string::npos ? std::string{"."}
                        : slash == 0               ? "/"
                                                   : trimmed.substr(0, slash);
    if (auto f = make_directory(parent)) return f;
    if (::mkdir(trimmed.c_str(), 0700) != 0 && errno != EEXIST)
        return refused(path, "make the directory", errno);
    return sync_directory(parent);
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
    return ::rename(from.c_str(), to.c_str()) == 0 ? failure{} : refused(to, "rename to it", errno);
}

inline failure posix_files::remove(std::string const& path) {
    return ::unlink(path.c_str()) == 0 ? failure{} : refused(path, "remove", errno);
}

/// Opens a regular file, and refuses at once whatever else has its name. To open a pipe could wait
/// for ever, and a link could lead to a file that is not the store's, which would be overwritten.
inline failure posix_files::open_regular(std::string const& path, int flags, char const* what,
                                         file& out) {
    int const careful = flags | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK;
    file f{retried([&] { return ::open(path.c_str(), careful, 0600); }), path};
    if (f.descriptor() < 0 && errno == ELOOP)
        return {errc::store_io, path + ": is a symbolic link, and must be a regular file"};
    if (f.descriptor() < 0) return not_opened(path, what, errno);
    struct ::stat s {};
    if (::fstat(f.descriptor(), &s) != 0) return refused(path, "ask for the type", errno);
    if (!S_ISREG(s.st_mode))
        return {errc::store_io, path +
                                    ": is a directory, pipe or device, and must be a regular "
                                    "file"};
    out = std::move(f);
    return {};
}

/// The process named in a lock file, if it names one.
inline std::string posix_files::holder(int descriptor) {
    std::array<char, 16> text{};
    auto const size = ::pread(descriptor, text.data(), text.size(), 0);
    int pid = 0;
    if (size <= 0 || std::from_chars(text.data(), text.data() + size, pid).ec != std::errc{} ||
        pid <= 0)
        return {};
    return codecs::concat({"process ", pid});
}

inline failure posix_files::lock(std::string const& path, file& out) {
    file f;
    if (auto bad = open_regular(path, O_RDWR | O_CREAT, "open the lock file", f)) return bad;
    // flock belongs to this open file. So a second store in the same process is refused, too, and a
    // kill releases the lock.
    if (retried([&] { return ::flock(f.descriptor(), LOCK_EX | LOCK_NB); }) != 0) {
        if (errno != EWOULDBLOCK) return refused(path, "lock", errno);
        auto const who = holder(f.descriptor());
        return {errc::store_locked,
                codecs::concat({path, ": held by ", who.empty() ? "another process" : who})};
    }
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
    if (!set_direct(f, false)) return refused(f.path(), "write", errno);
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
    if (!set_direct(f, false)) return refused(f.path(), "read", errno);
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
    if (::fstat(f.descriptor(), &s) != 0) return refused(f.path(), "ask for the size", errno);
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

#endif
