// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_BENCH_SKELETON_HPP
#define QUORATE_TEST_BENCH_SKELETON_HPP

#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/uio.h>
#include <unistd.h>
#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <deque>
#include <quorate/codecs/crc32c.hpp>
#include <span>
#include <string>
#include <thread>
#include <utility>
#include <vector>
#include "measure.hpp"
#include "trace.hpp"

/// What is left of a replicated log without Raft. A leader frames whatever is pending for two
/// followers, and an entry counts when two of the three have written it. It has no terms, elections
/// or repairs. No program that keeps three copies over TCP can do less, so quorate is measured by
/// it.
namespace quorate_bench::skeleton {

/// The interval between two snapshots, for quorate's nodes too.
inline constexpr std::uint64_t snapshot_bytes = 8U << 20U;

struct load {
    std::uint32_t width = 1;
    std::size_t entry_bytes = 0;
    std::chrono::milliseconds how_long{};
    std::string directory;  ///< where each node keeps its log; empty: nowhere
    /// It also does what the benchmark asks of a real log: it copies each entry, checksums it at
    /// every node, and saves a small snapshot after each `snapshot_bytes`.
    bool has_duties = false;
};

/// The log of one node: a file that is full of zeros before it is written.
class file {
public:
    explicit file(std::string const& directory) {
        if (directory.empty()) return;
        auto path = directory + "/quorate-skeleton.XXXXXX";
        fd_ = ::mkstemp(path.data());
        check(fd_ >= 0, path + ": cannot be made");
        ::unlink(path.c_str());
        std::vector<char> const zeros(size, 0);
        check(::pwrite(fd_, zeros.data(), size, 0) == ::ssize_t{size} && ::fsync(fd_) == 0,
              "the disk is full");
    }
    file(file const&) = delete;
    file& operator=(file const&) = delete;
    ~file() {
        if (fd_ >= 0) ::close(fd_);
    }

    int descriptor() const { return fd_; }
    void append(char const* bytes, std::size_t count) {
        if (fd_ < 0) return;
        if (size < at_ + count) at_ = 0;
        ::iovec const all{const_cast<char*>(bytes), count};
        check(::pwritev(fd_, &all, 1, static_cast<::off_t>(at_)) == static_cast<::ssize_t>(count) &&
                  ::fdatasync(fd_) == 0,
              "a write failed");
        at_ += count;
    }

private:
    static constexpr std::size_t size = 32U << 20U;
    int fd_ = -1;
    std::size_t at_ = 0;
};

/// What a node does beside writing, if its load `has_duties`.
class duties {
public:
    explicit duties(load l) : load_{std::move(l)}, payload_(load_.entry_bytes, 'x') {}
    duties(duties const&) = delete;
    duties& operator=(duties const&) = delete;
    ~duties() {
        if (saver_.joinable()) saver_.join();
        if (!newest_.empty()) ::unlink(newest_.c_str());
    }

    void copy_entries(std::span<char> entries) const {
        for (std::size_t at = 0; load_.has_duties && at < entries.size(); at += payload_.size())
            std::ranges::copy(payload_, &entries[at]);
    }
    void take_entries(std::span<char const> entries) {
        if (!load_.has_duties) return;
        for (std::size_t at = 0; at < entries.size(); at += payload_.size())
            checksum_ =
                quorate::codecs::crc32c(0, std::as_bytes(entries.subspan(at, payload_.size())));
        if ((bytes_ += entries.size()) < snapshot_bytes) return;
        bytes_ = 0;
        if (saver_.joinable()) saver_.join();
        saver_ = std::thread{[this] { save(); }};
    }

private:
    void save() {
        auto path = load_.directory + "/quorate-skeleton.XXXXXX";
        int const fd = ::mkstemp(path.data());
        int const directory = ::open(load_.directory.c_str(), O_RDONLY | O_CLOEXEC);
        check(::write(fd, "snapshot", 8) == 8 && ::fdatasync(fd) == 0 && ::fsync(directory) == 0,
              "a snapshot failed");
        ::close(fd);
        ::close(directory);
        if (!newest_.empty()) ::unlink(newest_.c_str());
        newest_ = path;
    }

    load load_;
    std::string payload_;
    std::uint32_t volatile checksum_ = 0;  ///< so that it is computed
    std::uint64_t bytes_ = 0;              ///< since the last snapshot
    std::string newest_;
    std::thread saver_;
};

/// Two connected sockets.
inline std::array<int, 2> connect() {
    int const listener = ::socket(AF_INET, SOCK_STREAM, 0);
    sockaddr_in a{};
    a.sin_family = AF_INET;
    a.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    auto* const name = reinterpret_cast<sockaddr*>(&a);
    socklen_t size = sizeof a;
    check(::bind(listener, name, size) == 0 && ::listen(listener, 1) == 0 &&
              ::getsockname(listener, name, &size) == 0,
          "no port");
    int const here = ::socket(AF_INET, SOCK_STREAM, 0);
    check(::connect(here, name, size) == 0, "no connection");
    int const there = ::accept(listener, nullptr, nullptr);
    ::close(listener);
    int const on = 1;
    for (int const s : {here, there}) ::setsockopt(s, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    return {here, there};
}

inline bool send_all(int socket, char const* bytes, std::size_t count) {
    while (count != 0) {
        auto const n = ::send(socket, bytes, count, MSG_NOSIGNAL);
        if (n <= 0) return false;
        bytes += n;
        count -= static_cast<std::size_t>(n);
    }
    return true;
}

/// Stands in front of the entries of a batch.
struct frame {
    std::uint64_t last = 0;  ///< the number of the last one
    std::uint64_t bytes = 0;
};

/// Writes whole batches, as many as have come, and answers with the last entry that is written.
inline void follow(int socket, load const& l) {
    file log{l.directory};
    duties more{l};
    std::vector<char> in(std::size_t{4} << 20U);
    for (std::size_t held = 0;;) {
        auto const n = ::recv(socket, in.data() + held, in.size() - held, 0);
        if (n <= 0) return;
        held += static_cast<std::size_t>(n);
        std::size_t whole = 0;
        std::uint64_t last = 0;
        for (frame f; sizeof f <= held - whole; last = f.last) {
            std::memcpy(&f, in.data() + whole, sizeof f);
            if (held - whole < sizeof f + f.bytes) break;
            more.take_entries({in.data() + whole + sizeof f, f.bytes});
            whole += sizeof f + f.bytes;
        }
        if (whole == 0) continue;
        log.append(in.data(), whole);
        held -= whole;
        std::memmove(in.data(), in.data() + whole, held);
        if (!send_all(socket, reinterpret_cast<char const*>(&last), sizeof last)) return;
    }
}

/// Keeps `width` entries under way: each that counts is followed by another one.
class leader {
public:
    leader(load const& l, std::array<int, 2> followers)
        : load_{l}, log_{l.directory}, more_{l}, followers_{followers}, ready_{l.width} {}

    point run() {
        // The disk is still busy with the zeros, and fresh memory is slower.
        warm_ = steady::now() + std::chrono::milliseconds{700};
        auto const end = warm_ + load_.how_long;
        for (auto now = steady::now(); now < end; now = steady::now()) {
            if (ready_ != 0) write(now);
            take_acks();
        }
        sampler_.finish();
        return summary(load_.width, latencies_, microseconds(end - warm_) / 1e6);
    }

private:
    struct batch {
        std::uint64_t last;
        std::uint32_t entries;
        steady::time_point sent;
        bool is_traced;
    };

    void write(steady::time_point now) {
        auto const bytes = std::size_t{ready_} * load_.entry_bytes;
        last_ += ready_;
        frame const head{last_, bytes};
        out_.resize(sizeof head + bytes, 'x');
        std::memcpy(out_.data(), &head, sizeof head);
        more_.copy_entries(std::span{out_}.subspan(sizeof head));
        more_.take_entries(std::span{out_}.subspan(sizeof head));
        bool const is_traced = warm_ <= now && sampler_.try_begin(&out_[sizeof head], now);
        under_way_.push_back({last_, std::exchange(ready_, 0), now, is_traced});
        for (int const f : followers_) send_all(f, out_.data(), out_.size());
        log_.append(out_.data(), out_.size());
        written_[2] = last_;
    }
    void take_acks() {
        std::array<pollfd, 2> all{{{followers_[0], POLLIN, 0}, {followers_[1], POLLIN, 0}}};
        ::poll(all.data(), all.size(), 100);
        for (std::size_t i = 0; i < all.size(); ++i) {
            std::array<std::uint64_t, 64> acks{};
            if ((all[i].revents & POLLIN) == 0) continue;
            auto const n = ::recv(followers_[i], acks.data(), sizeof acks, 0);
            check(n > 0 && static_cast<std::size_t>(n) % sizeof(std::uint64_t) == 0, "no ack");
            written_[i] = acks[static_cast<std::size_t>(n) / sizeof(std::uint64_t) - 1];
        }
        auto held = written_;
        std::ranges::sort(held);
        auto const now = steady::now();
        for (; !under_way_.empty() && under_way_.front().last <= held[1]; under_way_.pop_front()) {
            auto const& b = under_way_.front();
            if (b.is_traced) trace::pass(trace::completed);
            if (warm_ <= b.sent)
                latencies_.insert(latencies_.end(), b.entries, microseconds(now - b.sent));
            ready_ += b.entries;
        }
    }

    load load_;
    file log_;
    duties more_;
    std::array<int, 2> followers_;
    std::uint32_t ready_;  ///< entries that nobody has written yet
    std::uint64_t last_ = 0;
    std::array<std::uint64_t, 3> written_{};  ///< up to here, by the followers and the leader
    std::deque<batch> under_way_;
    std::vector<char> out_;
    steady::time_point warm_;
    std::vector<double> latencies_;
    trace::sampler sampler_;
};

/// Three threads, one for each node.
inline point run(load const& l) {
    std::array<int, 2> followers{};
    std::vector<std::thread> threads;
    for (int& f : followers) {
        auto const [here, there] = connect();
        f = here;
        threads.emplace_back([socket = there, &l, node = threads.size() + 1] {
            trace::thread_node = node;
            follow(socket, l);
        });
    }
    auto const measured = leader{l, followers}.run();
    for (int const f : followers) ::shutdown(f, SHUT_RDWR);
    for (auto& t : threads) t.join();
    return measured;
}

}  // namespace quorate_bench::skeleton

#endif
