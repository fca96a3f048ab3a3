// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What a snapshot of immutable files reads. One node saves a store of 2 GiB. Then 1 % of the files
// are replaced, which shifts all others in the snapshot, and the node saves again. Before each
// save, the files leave the page cache. The bytes are those of /proc/self/io, so it needs Linux.
#include <fcntl.h>
#include <unistd.h>
#include <algorithm>
#include <boost/asio/use_future.hpp>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <functional>
#include <quorate/snapshot_files.hpp>
#include <quorate/threaded_node.hpp>
#include <random>
#include <string>
#include <string_view>
#include <vector>
#include "measure.hpp"

namespace {

namespace fs = std::filesystem;
using boost::asio::use_future;
using namespace quorate_bench;

constexpr std::uint64_t mib = 1U << 20U;
constexpr std::uint64_t store_bytes = 2048 * mib;
constexpr double share_max = 0.05;

struct table_store {
    static constexpr bool loads_in_place = true;
    using command = int;
    void apply(command) {}
    static bool has_data() { return true; }
    static bool is_immutable_file(fs::path const& /*name*/) { return true; }
    fs::path staging_directory() const { return db.parent_path() / "staging"; }
    void save_files(fs::path const& folder) const {
        fs::copy(db, folder, fs::copy_options::create_hard_links | fs::copy_options::recursive);
    }
    static void load_files(fs::path const& /*folder*/) {}

    fs::path db;
};

/// Files whose sizes differ by up to 4 KiB, so that their offsets are irregular.
class tables {
public:
    tables(fs::path const& db, std::uint64_t file_bytes) : db_{db}, words_(file_bytes / 8) {
        fs::create_directories(db);
    }
    void add() {
        std::ranges::generate(words_, std::ref(random_));
        std::ofstream{path_of(next_++), std::ios::binary}.write(
            reinterpret_cast<char const*>(words_.data()),
            static_cast<std::streamsize>((8 * words_.size()) - (random_() % 4096)));
    }
    void remove_oldest() { fs::remove(path_of(oldest_++)); }

private:
    fs::path path_of(std::uint64_t number) const { return db_ / std::to_string(100'000 + number); }

    fs::path db_;
    std::vector<std::uint64_t> words_;
    std::mt19937_64 random_;
    std::uint64_t oldest_ = 0;
    std::uint64_t next_ = 0;
};

void leave_page_cache(fs::path const& folder) {
    for (auto const& entry : fs::recursive_directory_iterator{folder}) {
        int const file = ::open(entry.path().c_str(), O_RDONLY);
        if (file < 0) continue;
        ::fdatasync(file);
        ::posix_fadvise(file, 0, 0, POSIX_FADV_DONTNEED);
        ::close(file);
    }
}

double io_count(std::string_view name) {
    std::ifstream in{"/proc/self/io"};
    double count = 0;
    for (std::string word; in >> word >> count && word != name;) {
    }
    check(in.good(), "/proc/self/io has no " + std::string{name});
    return count;
}

/// Returns the share of the store that was read, by system calls or from the disk.
double save(quorate::threaded_node<table_store>& node, fs::path const& home, char const* title) {
    node.async_propose(0, use_future).get();
    leave_page_cache(home);
    auto called = -io_count("rchar:");
    auto from_disk = -io_count("read_bytes:");
    auto const began = steady::now();
    node.async_take_snapshot(use_future).get();
    auto const seconds = microseconds(steady::now() - began) / 1e6;
    called += io_count("rchar:");
    from_disk += io_count("read_bytes:");
    auto const share = std::max(called, from_disk) / store_bytes;
    std::printf("  %-14s %7.1f MiB read, %7.1f MiB from the disk (%5.1f %%), %5.2f s\n", title,
                called / mib, from_disk / mib, 100 * share, seconds);
    return share;
}

bool meets_target(fs::path const& home, std::uint64_t count) {
    std::printf("%d files:\n", static_cast<int>(count));
    tables files{home / "db", store_bytes / count};
    quorate::node_options options;
    options.id = {1};
    options.store.directory = (home / "node").string();
    options.nobody_else = true;
    options.check_bytes_per_second = 0;  // it reads at its own pace, with or without saves
    quorate::threaded_node<table_store> node{options, table_store{home / "db"}};
    node.async_bootstrap({{{1}, "127.0.0.1:0"}}, use_future).get();
    node.async_wait(quorate::until::leader_known, use_future).get();
    for (std::uint64_t i = 0; i != count; ++i) files.add();
    save(node, home, "first save:");
    for (std::uint64_t i = 0; i != count / 100; ++i) {
        files.remove_oldest();
        files.add();
    }
    return save(node, home, "1 % are new:") <= share_max;
}

}  // namespace

int main(int argc, char** argv) {
    bool const has_dir = argc == 3 && std::string_view{argv[1]} == "--dir";
    check(argc == 1 || has_dir, "usage: bench_linked_snapshot [--dir DIRECTORY]");
    auto const home = (has_dir ? fs::path{argv[2]} : fs::temp_directory_path()) /
                      ("quorate-linked-" + std::to_string(::getpid()));
    bool is_met = true;
    for (std::uint64_t const count : {100U, 1000U}) {
        is_met = meets_target(home, count) && is_met;
        fs::remove_all(home);
    }
    std::printf("Short of its target: %s\n",
                is_met ? "nothing" : "the second save read more than a twentieth of the store");
}
