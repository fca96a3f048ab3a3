// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_FILES_HPP
#define QUORATE_SIM_DETAIL_FILES_HPP

#include <algorithm>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <cassert>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/failure.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/sim/detail/disk.hpp>
#include <quorate/sim/detail/world.hpp>
#include <quorate/space.hpp>
#include <quorate/time.hpp>
#include <span>
#include <string>
#include <utility>
#include <vector>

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
    using resolver = files;
    static constexpr bool simulates_processes = true;

    /// A simulated disk has no links, and nobody moves its files.
    static std::string resolve(std::string const& path) { return path; }
    static bool has_moved(file const&) { return false; }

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
        auto bad = disk_->list(path, names);
        // The disk lists only files. A directory is listed here if it has any.
        auto const prefix = path + '/';
        for (auto const& [name, body] : disk_->names()) {
            auto const end = name.find('/', prefix.size());
            if (!name.starts_with(prefix) || end == name.npos) continue;
            auto inner = name.substr(prefix.size(), end - prefix.size());
            if (names.empty() || names.back() != inner) names.push_back(std::move(inner));
        }
        return names.empty() ? bad : failure{};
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
        if (!fresh) return {errc::store_locked, path + ": lock held by another process"};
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
    std::optional<disk_space> free_space(std::string const&) const { return disk_->space(); }

private:
    static failure dead() { return {errc::store_io, "the simulated process has crashed"}; }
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

/// Direct writes. A write with a signal completes in an event of its own, after the latency of the
/// disk, or earlier if a job waits for it. Its sectors are not durable before that, and whatever
/// can strike a sync can strike its completion. One write in four meets a `write_fault`.
class files::direct_writer {
public:
    using files = sim::files;
    using overlapper = direct_writer;

    explicit direct_writer(files const& on) : files_{on} {}
    direct_writer(direct_writer&&) = default;
    direct_writer& operator=(direct_writer&&) = default;
    ~direct_writer() { close(); }
    static std::size_t block_bytes() { return testing::file_body::sector; }

    bool prepare(file&) const { return !files_.process_->dead; }
    bool submit(file& f, std::uint64_t offset, bytes_view blocks, int signal) {
        assert(!request_);
        if (files_.process_->dead) return false;
        auto const fault = draw_fault();
        if (fault == write_fault::refused) {
            ++counts().refused;
            return false;
        }
        if (fault == write_fault::cut_short || fault == write_fault::rejected)
            blocks = blocks.first(dice().below(blocks.size() / block_bytes()) * block_bytes());
        request_ = new request{files_, f, offset, blocks, fault};
        // The device reads the buffer now or last, so a crash may leave all of a write or nothing.
        if (dice().chance(1, 2)) request_->transfer();
        if (signal < 0) ++counts().without_signal;
        else schedule(fault, signal);
        return true;
    }
    bool has_ended() const {
        if (!request_ || request_->has_ended) return true;
        ++counts().early_signals;
        return false;
    }
    failure collect(file&, std::size_t& written) {
        assert(request_);
        auto const done = std::exchange(request_, {});
        done->complete();
        written = done->written;
        return done->error;
    }
    void close() {
        if (auto const done = std::exchange(request_, {})) done->complete();
    }

private:
    /// One write. The events of the world share it, because they may outlive the writer.
    class request : public boost::intrusive_ref_counter<request, boost::thread_unsafe_counter> {
    public:
        request(files const& on, file const& f, std::uint64_t offset, bytes_view blocks,
                write_fault fault)
            : files_{on}, offset_{offset}, blocks_{blocks}, fault_{fault} {
            file_.body_ = f.body_;
            file_.path_ = f.path_;
            ++files_.process_->writes_submitted;
            ++files_.process_->writes_in_flight;
        }
        void transfer() {
            if (!std::exchange(is_transferred_, true))
                error = files_.write(file_, offset_, {&blocks_, 1});
        }
        /// The write of a process that dies first stays in flight.
        void complete() {
            if (std::exchange(has_ended, true)) return;
            transfer();
            if (!error) finish();
            if (files_.process_->dead) error = dead();
            else --files_.process_->writes_in_flight;
        }

        bool has_ended = false;
        std::size_t written = 0;
        failure error;

    private:
        void finish() {
            if (files_.process_->dead) return;
            auto& device = *files_.disk_;
            if (fault_ != write_fault::rejected) written = blocks_.size();
            if (fault_ == write_fault::rejected || fault_ == write_fault::cut_short) {
                ++(fault_ == write_fault::rejected ? device.direct.rejected
                                                   : device.direct.cut_short);
                return;
            }
            if (fault_ == write_fault::io_error) device.faults.syncs_until_error = 0;
            error = files_.sync_fault(file_);
            if (files_.process_->dead) return;
            if (!error) file_.body_->sync(offset_, written);
            ++(error ? device.direct.failed : device.direct.confirmed);
        }

        files files_;
        file file_;
        std::uint64_t offset_;
        bytes_view blocks_;
        write_fault fault_;
        bool is_transferred_ = false;
    };

    random& dice() const { return files_.world_->dice(); }
    direct_writes& counts() const { return files_.disk_->direct; }
    /// An input/output error stops the node, so it strikes only where a test or a plan asks for it.
    write_fault draw_fault() {
        if (auto const asked = std::exchange(files_.disk_->faults.next_write, {})) return *asked;
        auto const lot = dice().below(64);
        if (lot < 3) return write_fault::refused;
        if (lot < 6) return write_fault::cut_short;
        if (lot < 9) return write_fault::rejected;
        if (lot < 14) return write_fault::early_signal;
        if (lot == 14) return write_fault::late;
        return lot == 15 ? write_fault::late_signal : write_fault::none;
    }
    void schedule(write_fault fault, int signal) {
        auto& w = *files_.world_;
        auto* const owner = files_.process_;
        auto const raise = [owner, signal] {
            if (!owner->dead) owner->signal.raise(signal);
        };
        auto const lateness = [&](write_fault kind, std::uint64_t& count) {
            if (fault != kind) return duration{0};
            ++count;
            return dice().between(duration{0}, std::chrono::milliseconds{20});
        };
        auto takes = files_.disk_->speed ? files_.disk_->speed->draw(w) : duration{0};
        takes += lateness(write_fault::late, counts().late);
        if (fault == write_fault::early_signal) w.after(takes / 4, owner, raise);
        auto const delay = lateness(write_fault::late_signal, counts().late_signals);
        w.after(takes, owner, [&w, r = request_, owner, delay, raise] {
            r->complete();
            if (delay == duration{0}) raise();
            else w.after(delay, owner, raise);
        });
    }

    files files_;
    boost::intrusive_ptr<request> request_;  ///< from `submit` until `collect` or `close`
};

static_assert(log_stores::files<files> && log_stores::direct_files<files>);

}  // namespace quorate::inline v1::sim

#endif
