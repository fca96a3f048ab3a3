// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The allocation and the I/O of three kv servers, without network, Raft or search tree. Each of
// three processes allocates every value, stores it at a scattered place in an array, and appends it
// to a log. kv_growth.py runs it to show how much of a ratio is due to the host.
#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>
#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "measure.hpp"

namespace kv_floor {
namespace {

using quorate_bench::check;

struct job {
    std::string directory;
    std::size_t keys = 0;
    std::size_t value_bytes = 0;
    std::size_t batch = 0;       ///< writes that share a sync
    std::size_t overwrites = 0;  ///< that follow the fill
    bool takes_snapshots = false;
};

/// A new file that is written from start to end.
class output_file {
public:
    explicit output_file(std::string const& path)
        : file_{::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC, 0600)} {
        check(file_ >= 0, "cannot create " + path);
    }
    output_file(output_file const&) = delete;
    output_file& operator=(output_file const&) = delete;
    ~output_file() { ::close(file_); }

    void append(std::string_view bytes) {
        buffer_.append(bytes);
        if (buffer_.size() >= (256U << 10U)) flush();
    }
    /// Also drops the file from the cache, whose pages are then used again.
    void sync() {
        flush();
        check(::fdatasync(file_) == 0, "a sync failed");
        ::posix_fadvise(file_, 0, 0, POSIX_FADV_DONTNEED);
    }

private:
    void flush() {
        auto const written = ::write(file_, buffer_.data(), buffer_.size());
        check(std::cmp_equal(written, buffer_.size()), "a write failed");
        buffer_.clear();
    }

    int file_;
    std::string buffer_;
};

class server {
public:
    server(job const& j, int number)
        : job_{j},
          path_{j.directory + "/" + std::to_string(number)},
          log_{path_ + ".log"},
          record_(key_bytes + j.value_bytes, 'x'),
          records_(j.keys) {}

    /// The first `keys` writes go to different keys, because the step is a prime.
    void write(std::size_t count) {
        for (std::size_t i = 1; i <= count; ++i) {
            place_ = (place_ + 2'654'435'761U) % records_.size();
            if (records_[place_].empty()) state_bytes_ += record_.size();
            records_[place_] = std::string{record_};
            log_.append(record_);
            log_bytes_ += record_.size();
            if (i % job_.batch == 0 || i == count) log_.sync();
            if (job_.takes_snapshots && snapshot_at_ <= log_bytes_) take_snapshot();
        }
    }

private:
    static constexpr std::size_t key_bytes = 24;  ///< with the lengths, as in kv's log
    static constexpr std::uint64_t interval_least = 64U << 20U;

    /// As often as a node does by default (doc/state_machines.md).
    void take_snapshot() {
        output_file snapshot{path_ + ".snapshot"};
        for (auto const& record : records_) snapshot.append(record);
        snapshot.sync();
        auto const interval = std::bit_floor(std::max(interval_least, state_bytes_));
        snapshot_at_ = (log_bytes_ / interval + 1) * interval;
    }

    job job_;
    std::string path_;
    output_file log_;
    std::string record_;
    std::vector<std::string> records_;
    std::uint64_t place_ = 0;
    std::uint64_t state_bytes_ = 0;
    std::uint64_t log_bytes_ = 0;
    std::uint64_t snapshot_at_ = interval_least;
};

/// The seconds of the overwrites, or of the fill if there are none.
double run(job const& j, int number) {
    server s{j, number};
    double const filling = quorate_bench::seconds([&] { s.write(j.keys); });
    return j.overwrites == 0 ? filling : quorate_bench::seconds([&] { s.write(j.overwrites); });
}

/// Runs three servers, and returns the seconds of the first.
double run_three(job const& j) {
    for (int number = 2; number <= 3; ++number) {
        auto const child = ::fork();
        check(child >= 0, "cannot start a process");
        if (child != 0) continue;
        run(j, number);
        ::_exit(0);
    }
    double const took = run(j, 1);
    for (int status = 0; ::wait(&status) > 0;) check(status == 0, "a process failed");
    return took;
}

}  // namespace
}  // namespace kv_floor

int main(int argc, char** argv) {
    auto const number = [&](int i) -> std::size_t { return std::strtoull(argv[i], nullptr, 10); };
    bool const takes_snapshots = argc == 7 && std::string_view{argv[6]} == "--snapshots";
    if ((argc != 6 && !takes_snapshots) || number(2) == 0 || number(4) == 0) {
        std::printf(
            "kv_floor DIRECTORY KEYS VALUE_BYTES WRITES_PER_SYNC OVERWRITES [--snapshots]\n"
            "prints the seconds of the overwrites, or of the fill if OVERWRITES is 0\n");
        return argc == 2 && std::string_view{argv[1]} == "--help" ? 0 : 2;
    }
    std::printf("%.6f\n", kv_floor::run_three({argv[1], number(2), number(3), number(4), number(5),
                                               takes_snapshots}));
    return 0;
}
