// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_FILES_HPP
#define QUORATE_SIM_FILES_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <quorate/failure.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/sim/disk.hpp>
#include <quorate/sim/world.hpp>
#include <span>
#include <string>
#include <utility>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::sim {

/// The file policy of one run of a process: the production write-ahead log over a simulated disk.
/// Once the process is dead, even in the middle of a job, no operation has an effect.
class files {
public:
    class file {
    public:
        file() = default;
        file(file&& other) noexcept = default;
        file& operator=(file&& other) noexcept {
            release();
            body_ = std::move(other.body_);
            path_ = std::move(other.path_);
            lock_ = std::exchange(other.lock_, {});
            disk_ = std::exchange(other.disk_, nullptr);
            owner_ = std::exchange(other.owner_, nullptr);
            return *this;
        }
        ~file() { release(); }

    private:
        friend class files;
        void release() {
            body_.reset();
            if (lock_.empty() || owner_->dead) return;
            auto const held = disk_->locks_.find(lock_);
            if (held != disk_->locks_.end() && held->second == owner_) disk_->locks_.erase(held);
            lock_.clear();
        }
        testing::file_ref body_;
        std::string path_;  ///< for the texts of failures
        std::string lock_;  ///< not empty: this is a lock file, held
        disk* disk_ = nullptr;
        process* owner_ = nullptr;
    };

    class direct_writer;

    files() = default;
    files(world& w, disk& d, process& p) : world_{&w}, disk_{&d}, process_{&p} {}

    failure make_directory(std::string const& path) {
        if (dies()) return dead();
        disk_->make_directory(path);
        return {};
    }
    failure list(std::string const& path, std::vector<std::string>& names) {
        if (process_->dead) return dead();
        if (is_short()) return shortage(path);
        return disk_->list(path, names);
    }
    failure sync_directory(std::string const& path) {
        if (is_short()) return shortage(path);
        if (dies()) return dead();
        disk_->sync_directory(path);
        return {};
    }
    failure rename(std::string const& from, std::string const& to) {
        if (dies()) return dead();
        return disk_->rename(from, to);
    }
    failure remove(std::string const& path) {
        if (dies()) return dead();
        return disk_->remove(path);
    }
    failure lock(std::string const& path, file& out) {
        if (is_short()) return shortage(path);
        if (dies()) return dead();
        auto const [held, fresh] = disk_->locks_.emplace(path, process_);
        if (!fresh) return {errc::store_locked, path + ": held by another process"};
        out = file{};
        out.body_ = disk_->open_or_create(path);
        out.lock_ = path;
        out.disk_ = disk_;
        out.owner_ = process_;
        return {};
    }
    failure open(std::string const& path, log_stores::file_mode mode, file& out) {
        if (is_short()) return shortage(path);
        if (mode == log_stores::file_mode::create ? dies() : process_->dead) return dead();
        file f;
        f.path_ = path;
        auto refused = disk_->open(path, mode, f.body_);
        if (!refused) out = std::move(f);
        return refused;
    }
    failure write(file& f, std::uint64_t offset, std::span<bytes_view const> parts) {
        std::uint64_t size = 0;
        for (auto const& p : parts) size += p.size();
        bool const torn = dies();
        if (torn && (!dying_ || size == 0)) return dead();
        auto const end = offset + size;
        auto const over = excess(f.body_->seen().size(), end);
        // A process that dies in the middle of a write has written a part of it. A full disk takes
        // as much as fits.
        auto rest = torn ? world_->dice().below(size) : size - std::min(over, size);
        for (auto const& p : parts) {
            auto const n = std::min<std::uint64_t>(p.size(), rest);
            f.body_->write(offset, p.first(n));
            offset += n;
            rest -= n;
        }
        dying_ = false;
        if (torn) return dead();
        if (over == 0) return {};
        ++disk_->told.full;
        return {errc::store_full, f.path_ + ": no space left on the simulated disk"};
    }
    failure read(file const& f, std::uint64_t offset, std::span<std::byte> into, std::size_t& got) {
        got = 0;
        if (process_->dead) return dead();
        if (disk_->faults.reads_fail) {
            ++disk_->told.reads;
            return {errc::store_io, f.path_ + ": read: input/output error"};
        }
        got = f.body_->read(offset, into);
        return {};
    }
    failure sync(file& f) {
        if (auto bad = sync_fault(f)) return bad;
        f.body_->sync();
        return {};
    }
    failure size(file const& f, std::uint64_t& size) {
        if (process_->dead) return dead();
        size = f.body_->seen().size();
        return {};
    }

private:
    static failure dead() { return {errc::store_io, "this process is dead"}; }
    /// Why nothing becomes durable now, if that is so.
    failure sync_fault(file& f) {
        if (dies()) return dead();
        auto& left = disk_->faults.syncs_until_error;
        if (left == disk_faults::never || left-- != 0) return {};
        left = disk_faults::never;
        f.body_->forget_dirty();
        ++disk_->told.syncs;
        return {errc::store_io, f.path_ + ": fsync: input/output error"};
    }
    /// Whether a living process gets no file descriptor now.
    bool is_short() {
        if (process_->dead || !disk_->faults.short_of_files) return false;
        ++disk_->told.shortages;
        return true;
    }
    static failure shortage(std::string const& path) {
        return {errc::store_shortage, path + ": too many open files"};
    }
    /// How many bytes have no room on the disk if a file of this size grows up to `end`.
    std::uint64_t excess(std::uint64_t size, std::uint64_t end) const {
        if (end <= size || disk_->faults.bytes_max == disk_faults::never) return 0;
        auto const all = disk_->bytes() + end - size;
        return all - std::min(all, disk_->faults.bytes_max);
    }
    /// Whether this change is void, because the process is dead or dies right here.
    bool dies() {
        dying_ = false;
        if (process_->dead) return true;
        auto& left = disk_->faults.crash_after;
        if (left == disk_faults::never || left-- != 0) return false;
        left = disk_faults::never;
        world_->doom(*process_);
        dying_ = true;
        return true;
    }

    world* world_ = nullptr;
    disk* disk_ = nullptr;
    process* process_ = nullptr;
    bool dying_ = false;
};

/// Direct writes. Of sixteen, one is refused and one is short. The sectors of the others are not
/// durable until the answer is collected, and all that can strike a sync can strike that answer.
class files::direct_writer {
public:
    using files = sim::files;

    explicit direct_writer(files const& on) : files_{on} {}
    static std::size_t block_bytes() { return testing::file_body::sector; }

    bool prepare(file&) const { return !files_.process_->dead; }
    bool submit(file& f, std::uint64_t offset, bytes_view blocks, int signal) {
        if (files_.process_->dead || 0 <= signal) return false;  // nobody here would give a signal
        auto& dice = files_.world_->dice();
        auto const lot = dice.below(16);
        if (lot == 0) return ++files_.disk_->direct.refused, false;
        is_short_ = lot == 1;
        if (is_short_)
            blocks = blocks.first(dice.below(blocks.size() / block_bytes()) * block_bytes());
        offset_ = offset;
        size_ = blocks.size();
        return !files_.write(f, offset, {&blocks, 1});
    }
    failure collect(file& f, std::size_t& written) {
        written = size_;
        if (is_short_) return ++files_.disk_->direct.cut_short, failure{};
        if (auto bad = files_.sync_fault(f)) return bad;
        f.body_->sync(offset_, size_);
        ++files_.disk_->direct.confirmed;
        return {};
    }
    static void close() {}

private:
    files files_;
    std::uint64_t offset_ = 0;
    std::size_t size_ = 0;
    bool is_short_ = false;
};

static_assert(log_stores::files<files> && log_stores::direct_files<files>);

}  // namespace quorate::inline v1::sim

#include <quorate/macros/pop.hpp>

#endif
