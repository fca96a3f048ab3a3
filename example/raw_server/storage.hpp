// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_RAW_SERVER_STORAGE_HPP
#define QUORATE_EXAMPLE_RAW_SERVER_STORAGE_HPP

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>
#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/raw_node.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace raw_server {

using quorate::bytes_view;

inline bytes_view bytes_of(std::string_view text) { return std::as_bytes(std::span{text}); }
inline std::string_view text_of(bytes_view bytes) {
    return {reinterpret_cast<char const*>(bytes.data()), bytes.size()};
}

/// Never returns, so a failed write or sync is never retried. A test throws instead.
inline void (*die)(std::string const&) = [](std::string const& why) {
    std::fprintf(stderr, "raw_server: %s\n", why.c_str());
    std::exit(1);
};
inline void check(bool is_ok, char const* action) {
    if (!is_ok) die(std::string{"cannot "} + action + ": " + std::strerror(errno));
}

/// Owns a file or a socket.
struct descriptor {
    int fd;

    explicit descriptor(int opened = -1) : fd{opened} {}
    descriptor(descriptor&& other) noexcept : fd{std::exchange(other.fd, -1)} {}
    descriptor& operator=(descriptor&& other) noexcept {
        std::swap(fd, other.fd);
        return *this;
    }
    ~descriptor() {
        if (fd >= 0) ::close(fd);
    }
};

/// Stops at the end of the file, so a damaged length cannot claim more memory than that.
inline std::string read_at(descriptor const& file, off_t offset, off_t size = INT64_MAX) {
    off_t const end = ::lseek(file.fd, 0, SEEK_END);
    check(end >= 0, "seek");
    size = std::clamp(end - offset, off_t{0}, size);
    std::string bytes(static_cast<std::size_t>(size), '\0');
    check(::pread(file.fd, bytes.data(), bytes.size(), offset) == size, "read");
    return bytes;
}
inline void write_at(descriptor const& file, off_t offset, std::string_view bytes) {
    while (!bytes.empty()) {
        auto const count = ::pwrite(file.fd, bytes.data(), bytes.size(), offset);
        check(count > 0, "write");
        bytes.remove_prefix(static_cast<std::size_t>(count));
        offset += count;
    }
}

/// Appends a checksum.
inline std::string seal(quorate::writer& out) {
    out.u32(quorate::codecs::crc32c(0, out.view()));
    return std::string{text_of(out.view())};
}
inline bool is_sealed(bytes_view bytes) {
    return bytes.size() > 4 && quorate::reader{bytes.last(4)}.u32() ==
                                   quorate::codecs::crc32c(0, bytes.first(bytes.size() - 4));
}

/// A directory with two files. `snapshot` begins with the node's header, and is sealed. `log` has
/// a sealed head, and then each record after its length. The head has the first key and a size that
/// was synced: a bad record before that point is damage, and a later one is a torn end.
class storage {
public:
    /// Call this first.
    quorate::raw_recovery recover(std::string const& path) {
        check(::mkdir(path.c_str(), 0700) == 0 || errno == EEXIST, "create the directory");
        directory_ = descriptor{::open(path.c_str(), O_RDONLY | O_DIRECTORY)};
        check(directory_.fd >= 0, "open the directory");
        check(::flock(directory_.fd, LOCK_EX | LOCK_NB) == 0, "lock the directory (is it in use?)");
        log_ = open("log", O_RDWR);
        if (log_.fd < 0) log_ = replace("log", head());

        auto const found = read_at(log_, 0, head_size);
        if (!is_sealed(bytes_of(found))) die_of_damage("log");
        quorate::reader in{bytes_of(found)};
        first_key_ = in.u64();
        auto const synced = static_cast<off_t>(in.u64());
        quorate::raw_recovery recovered;  // keeps its first error for the node
        for (std::string record; recovered.is_intact(bytes_of(record = load(next_key())));) {
            recovered.add(next_key(), bytes_of(record));
            offsets_.push_back(offsets_.back() + 4 + std::ssize(record));
        }
        if (offsets_.back() < synced) die_of_damage("log");
        if (auto const bytes = snapshot(); !bytes.empty())
            recovered.add_snapshot(bytes_of(quorate::reader{bytes_of(bytes)}.text()));

        // What was found may be only in the page cache. After a failed sync, Linux even takes
        // those pages for clean, so they are written again.
        check(::ftruncate(log_.fd, offsets_.back()) == 0, "remove the torn end of the log");
        write_at(log_, synced, read_at(log_, synced));
        sync();
        check(::fsync(directory_.fd) == 0 && ::fsync(open("..", O_RDONLY).fd) == 0, "sync");
        return recovered;
    }

    void append(bytes_view record) {
        quorate::writer out;
        out.text(text_of(record));
        write_at(log_, offsets_.back(), text_of(out.view()));
        offsets_.push_back(offsets_.back() + std::ssize(out.view()));
    }

    /// The new head must not reach the disk before the records, and can wait for the next sync.
    void sync() {
        check(::fdatasync(log_.fd) == 0, "sync");
        write_at(log_, 0, head());
    }

    std::string load(std::uint64_t key) const {
        auto const offset = offsets_[key - first_key_];
        return read_at(log_, offset + 4, quorate::reader{bytes_of(read_at(log_, offset, 4))}.u32());
    }

    /// Copies the few records that remain. A large log would consist of several files instead.
    void discard_before(std::uint64_t key) {
        if (key <= first_key_) return;
        offsets_.erase(offsets_.begin(), offsets_.begin() + static_cast<long>(key - first_key_));
        first_key_ = key;
        auto const begin = offsets_.front();
        for (auto& offset : offsets_) offset -= begin - head_size;
        log_ = replace("log", head() + read_at(log_, begin));
    }

    /// Empty if there is none.
    std::string snapshot() const {
        auto const file = open("snapshot", O_RDONLY);
        if (file.fd < 0) return {};
        auto bytes = read_at(file, 0);
        if (!is_sealed(bytes_of(bytes))) die_of_damage("snapshot");
        return bytes;
    }
    void replace_snapshot(std::string_view sealed) { replace("snapshot", sealed); }

private:
    static constexpr off_t head_size = 20;

    static void die_of_damage(std::string const& name) {
        die("the " + name + " is damaged; empty the directory, and replace this member");
    }
    std::uint64_t next_key() const { return first_key_ + offsets_.size() - 1; }
    std::string head() const {
        quorate::writer out;
        out.u64(first_key_);
        out.u64(static_cast<std::uint64_t>(offsets_.back()));
        return seal(out);
    }
    descriptor open(char const* name, int flags) const {
        descriptor file{::openat(directory_.fd, name, flags, 0600)};
        check(file.fd >= 0 || errno == ENOENT, "open a file");
        return file;
    }

    /// A crash leaves the old file or the new one.
    descriptor replace(char const* name, std::string_view bytes) const {
        ::unlinkat(directory_.fd, "new", 0);
        auto file = open("new", O_RDWR | O_CREAT | O_EXCL);
        write_at(file, 0, bytes);
        check(::fdatasync(file.fd) == 0, "sync");
        check(::renameat(directory_.fd, "new", directory_.fd, name) == 0, "rename a file");
        check(::fsync(directory_.fd) == 0, "sync");
        return file;
    }

    descriptor directory_;
    descriptor log_;
    std::uint64_t first_key_ = 1;
    std::vector<off_t> offsets_{head_size};  // of each record, and of the end
};

}  // namespace raw_server

#endif
