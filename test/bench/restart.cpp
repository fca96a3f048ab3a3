// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// How long a start takes with a large state: a node with the machine of example/programs/kv, its
// newest snapshot and 64 MiB of log behind it, beside what no start can save: to read the file, and
// to make the same state from bytes in memory. And how fast a log is opened. Everything is read
// from the page cache.
#include <malloc.h>
#include <algorithm>
#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <optional>
#include <programs/kv/store.hpp>
#include <quorate.hpp>
#include <quorate/testing/detail/log_facts.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "measure.hpp"

namespace {

namespace fs = std::filesystem;
using node_type = quorate::node<kv::store>;

constexpr std::uint64_t mib = 1U << 20U;
constexpr std::uint64_t tail_bytes = 64 * mib;

using namespace quorate_bench;

/// The median of five: the first one may still compete with what was just written.
template <class F>
double median_in_fresh_process(F f) {
    std::array<double, 5> all{};
    for (auto& each : all) each = in_fresh_process(f);
    std::ranges::nth_element(all, all.begin() + 2);
    return all[2];
}

kv::store::command write_of(std::uint64_t key, std::size_t value_bytes) {
    return kv::set_value{std::to_string(key), std::string(value_bytes, 'v')};
}

/// One node in this thread, with threads for its disk.
class server {
public:
    explicit server(fs::path const& directory) {
        quorate::node_options o;
        o.id = {1};
        o.store.directory = directory.string();
        o.disk = disk_.get_executor();
        o.nobody_else = true;
        o.snapshot_log_bytes = std::uint64_t{1} << 40U;  // only when it is told to
        node_.emplace(context_.get_executor(), std::move(o));
    }
    ~server() {
        run([&](auto done) { node_->async_stop(done); });
        node_.reset();
        disk_.join();
    }

    /// Until it leads and has applied its log.
    void start() {
        std::vector<quorate::first_member> const alone{{{1}, "127.0.0.1:0"}};
        run([&](auto done) { node_->async_bootstrap(alone, quorate::majority::of(1), done); });
        run([&](auto done) { node_->async_wait(quorate::until::leader_known, done); });
        run([&](auto done) {
            node_->async_read([](kv::store const& s) { return s.size(); }, done);
        });
    }
    /// Writes keys [0, count), a thousand at a time.
    void write(std::uint64_t count, std::size_t value_bytes) {
        for (std::uint64_t first = 0; first < count; first += 1000) {
            std::uint64_t const end = std::min(count, first + 1000);
            auto left = end - first;
            for (auto key = first; key < end; ++key)
                node_->async_propose(write_of(key, value_bytes), [&](auto ec, auto const&) {
                    check(!ec, ec.message());
                    --left;
                });
            run_until([&] { return left == 0; });
        }
    }
    void take_snapshot() {
        run([&](auto done) { node_->async_take_snapshot(done); });
    }

private:
    template <class Condition>
    void run_until(Condition holds) {
        context_.restart();
        while (!holds()) context_.run_one();
    }
    template <class Operation>
    void run(Operation begin) {
        std::optional<quorate::error_code> end;
        begin([&](quorate::error_code ec, auto const&...) { end = ec; });
        run_until([&] { return end.has_value(); });
        check(!*end, end->message());
    }

    boost::asio::io_context context_{1};
    boost::asio::thread_pool disk_{3};
    std::optional<node_type> node_;
};

std::vector<std::byte> read_file(fs::path const& path) {
    std::vector<std::byte> all(fs::file_size(path));
    std::ifstream in{path, std::ios::binary};
    in.read(reinterpret_cast<char*>(all.data()), static_cast<std::streamsize>(all.size()));
    check(in.good(), path.string() + ": cannot be read");
    return all;
}

/// What no start can save: each value of the state and of the tail is read, and put into a map.
double decode(std::uint64_t keys, std::size_t value_bytes, std::uint64_t tail) {
    quorate::writer state;
    {
        kv::store all;
        for (std::uint64_t key = 0; key < keys; ++key) all.apply(write_of(key, value_bytes));
        all.save(state);
    }
    ::malloc_trim(0);
    kv::store made;
    return seconds([&] {
        quorate::reader in{state.view()};
        made.load(in);
        check(in.done(), "the state does not decode");
        for (std::uint64_t key = 0; key < tail; ++key) made.apply(write_of(key, value_bytes));
    });
}

void restart(fs::path const& directory, std::uint64_t state_bytes, std::size_t value_bytes) {
    fs::remove_all(directory);
    auto const keys = state_bytes / value_bytes;
    auto const tail = tail_bytes / value_bytes;
    in_fresh_process([&] {
        server s{directory};
        s.start();
        s.write(keys, value_bytes);
        s.take_snapshot();
        s.write(1, value_bytes);
        s.take_snapshot();
        s.write(tail, value_bytes);
        return 0;
    });
    double reading = 0;
    for (auto const& file : fs::recursive_directory_iterator{directory})
        if (file.is_regular_file()) {
            double const took =
                median_in_fresh_process([&] { return seconds([&] { read_file(file.path()); }); });
            if (file.path().string().find("snapshots") != std::string::npos) reading = took;
        }
    double const started = median_in_fresh_process([&] {
        std::optional<server> s;
        return seconds([&] { s.emplace(directory).start(); });
    });
    fs::remove_all(directory);
    double const decoding =
        median_in_fresh_process([&] { return decode(keys, value_bytes, tail); });
    std::printf("%8zu %10.2f %12.2f %14.2f %12.1f x %10.1f x\n", value_bytes, started, reading,
                decoding, started / reading, started / decoding);
}

void open_log(fs::path const& directory, std::uint64_t bytes, std::size_t entry_bytes) {
    using store = quorate::log_stores::wal<quorate::log_stores::posix_files>;
    fs::remove_all(directory);
    auto const open = [&](store& log) {
        auto const bad = log.open({quorate::open_mode::create_if_missing, {1}, {2, 3}}).second;
        check(!bad, bad.text);
    };
    std::uint32_t const batch = static_cast<std::uint32_t>(256 * 1024 / entry_bytes);
    {
        store log{{.directory = directory.string()}};
        open(log);
        for (std::uint64_t i = 1; i * entry_bytes < bytes; i += batch) {
            log.append(quorate::testing::make_run(1, i, batch, entry_bytes));
            log.begin_sync();
            check(!log.sync(), "a sync failed");
            log.end_sync();
            log.release({i});
        }
        log.close();
    }
    auto const size =
        static_cast<double>(bytes / entry_bytes * (quorate::entry_header_size + entry_bytes));
    double const took = median_in_fresh_process([&] {
        store log{{.directory = directory.string()}};
        return seconds([&] { open(log); });
    });
    fs::remove_all(directory);
    std::printf("%8zu %10.2f %12.2f\n", entry_bytes, took, size / 1e9 / took);
}

}  // namespace

int main(int argc, char** argv) {
    fs::path directory = fs::temp_directory_path();
    std::uint64_t size = 1024 * mib;
    for (int i = 1; i < argc; ++i) {
        std::string_view const word = argv[i];
        if (word == "--dir" && i + 1 < argc) directory = argv[++i];
        else if (word == "--mib" && i + 1 < argc)
            size = std::strtoull(argv[++i], nullptr, 10) * mib;
        else {
            std::printf("restart [--dir WHERE_THE_DATA_GOES] [--mib OF_STATE]\n");
            return word == "--help" ? 0 : 2;
        }
    }
    directory /= "quorate-restart";
    std::printf("%8s %10s %12s %14s %14s %12s\n", "value", "start, s", "reading, s", "decoding, s",
                "start/reading", "/decoding");
    for (std::size_t const value_bytes : {std::size_t{64} << 10U, std::size_t{1} << 10U})
        restart(directory, size, value_bytes);
    std::printf("%8s %10s %12s\n", "entry", "open, s", "GB/s");
    for (std::size_t const entry_bytes : {std::size_t{16} << 10U, std::size_t{100}})
        open_log(directory, size, entry_bytes);
    return 0;
}
