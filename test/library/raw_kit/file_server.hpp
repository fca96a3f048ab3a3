// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_LIBRARY_RAW_KIT_FILE_SERVER_HPP
#define QUORATE_TEST_LIBRARY_RAW_KIT_FILE_SERVER_HPP

#include <fcntl.h>
#include <unistd.h>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <map>
#include <quorate/testing/raw_node_suite.hpp>
#include <span>
#include <stdexcept>
#include <string>
#include <utility>

namespace raw_kit {

enum class bug : std::uint8_t {
    none,
    never_syncs,
    reports_before_sync,
    ignores_failed_sync,
    retries_failed_sync,
    no_directory_sync,
    reorders,
    forgets_record,
    forgets_last_record,
    no_sync_at_start,
    keeps_torn_end,
    cuts_at_damage,
    discards_too_much,
    reports_snapshot_early,
    no_snapshot_sync,
    restores_nothing,
    loads_other_record,
    never_loads,
    never_fetches,
    never_ticks,
    flushes_at_start,
};

/// A program with a log file and a snapshot file, and at most one bug. It survives only the kit's
/// faults and sizes; example/raw_server is the one to copy.
class server {
public:
    static inline bug has = bug::none;

    server(quorate::raw_options const& options, std::string directory,
           quorate::testing::raw_environment& world)
        : world_{world},
          directory_{std::move(directory)},
          raft_{options, recover(), 0, world.now()} {
        (void)raft_.bootstrap({quorate::majority::of(1, 2, 3)}, 0, world.now());
        if (has == bug::flushes_at_start) run_once();
    }

    quorate::raw_node<>& raft() { return raft_; }
    std::string const& dump() const { return state_; }
    void on_message(quorate::bytes_view message) { raft_.receive(message, world_.now()); }
    void on_request(std::string const& text) { (void)raft_.propose(view(text), 0, world_.now()); }
    void run_once() {
        if (has != bug::never_ticks) raft_.tick(world_.now());
        if (raft_.flush(*this) || unwritten_.empty()) return;
        auto const key = records_.rbegin()->first;
        std::ofstream{log_, std::ios::app} << std::exchange(unwritten_, {});
        if (has == bug::reports_before_sync) raft_.durable(key, world_.now());
        if (has == bug::ignores_failed_sync) try_sync(log_);
        else if (has != bug::retries_failed_sync || !try_sync(log_)) sync(log_);
        raft_.durable(key, world_.now());
    }

    // The node's io.
    void send(quorate::node_id to, quorate::bytes_view message) { world_.send(to, message); }
    void store(std::uint64_t key, quorate::bytes_view record) {
        auto const bytes = frame(key, records_[key] = text(record));
        if (has == bug::reorders && key % 16 == 0) late_ = bytes;
        else if (has != bug::forgets_record || key % 16 != 0)
            unwritten_ += bytes + std::exchange(late_, {});
    }
    void load(std::uint64_t first, std::uint64_t last) {
        for (auto key = first; key <= last && has != bug::never_loads; ++key)
            raft_.loaded(key, view(records_.at(has == bug::loads_other_record ? first : key)));
    }
    void apply(quorate::log_index, quorate::bytes_view command) { state_ += text(command); }
    void completed(std::uint64_t, quorate::failure const&) {}
    void save_snapshot(quorate::log_index, quorate::bytes_view header) {
        keep({text(header), state_});
    }
    void fetch_snapshot(quorate::node_id from) {
        auto const found = read_snapshot(world_.directory_of(from));
        if (has != bug::never_fetches && raft_.wants_snapshot(view(found.header))) keep(found);
    }
    std::string restore_snapshot(quorate::log_index) {
        auto const found = read_snapshot(directory_);
        if (has != bug::restores_nothing) state_ = found.state;
        return found.header;
    }
    void discard_before(std::uint64_t first) {
        // These bugs have the clearest effect on a log that is never rewritten.
        if (has == bug::keeps_torn_end || has == bug::forgets_last_record) return;
        std::string rest;
        records_.erase(records_.begin(), records_.lower_bound(first));
        for (auto const& [key, record] : records_)
            if (has != bug::discards_too_much || key != first) rest += frame(key, record);
        replace(log_, rest.substr(0, rest.size() - unwritten_.size()), true);
    }

private:
    struct snapshot {
        std::string header;
        std::string state;
    };

    static quorate::bytes_view view(std::string const& s) { return std::as_bytes(std::span{s}); }
    static std::string text(quorate::bytes_view bytes) {
        return {reinterpret_cast<char const*>(bytes.data()), bytes.size()};
    }
    static std::string frame(std::uint64_t key, std::string const& bytes) {
        return std::to_string(key) + ' ' + std::to_string(bytes.size()) + ' ' + bytes;
    }
    static bool read_frame(std::istream& in, std::uint64_t& key, std::string& bytes) {
        std::uint16_t size = 0;
        if (!(in >> key >> size)) return false;
        bytes.resize(size);
        return in.ignore().read(bytes.data(), size).good();
    }
    static bool is_torn(std::istream& rest, std::uint64_t key) {
        std::string later;
        for (std::uint64_t other = 0; has != bug::cuts_at_damage && read_frame(rest, other, later);)
            if (quorate::raw_recovery::proves_durable(view(later), key)) return false;
        return true;
    }
    static snapshot read_snapshot(std::string const& directory) {
        std::ifstream in{directory + "/snapshot"};
        snapshot found;
        if (std::uint64_t key = 0; read_frame(in, key, found.header)) std::getline(in, found.state);
        return found;
    }
    static bool try_sync(std::string const& path) {
        int const file = ::open(path.c_str(), O_RDONLY);
        bool const is_synced = has == bug::never_syncs || ::fsync(file) == 0;
        ::close(file);
        return is_synced;
    }
    static void sync(std::string const& path) {
        if (!try_sync(path)) throw std::runtime_error{"cannot sync " + path};
    }

    void replace(std::string const& path, std::string const& bytes, bool syncs) const {
        std::ofstream{path + ".new"} << bytes;
        if (syncs) sync(path + ".new");
        std::filesystem::rename(path + ".new", path);
        if (has != bug::no_directory_sync || path != log_) sync(directory_);
    }
    void keep(snapshot const& s) {
        if (has == bug::reports_snapshot_early) raft_.snapshot_saved(view(s.header), world_.now());
        replace(directory_ + "/snapshot", frame(0, s.header) + s.state,
                has != bug::no_snapshot_sync);
        raft_.snapshot_saved(view(s.header), world_.now());
    }

    quorate::raw_recovery recover() {
        quorate::raw_recovery recovered;
        std::fstream in{log_, std::ios::in | std::ios::app};
        std::uint64_t end = 0;
        std::string record;
        for (std::uint64_t key = 0; read_frame(in, key, record); end += frame(key, record).size()) {
            if (!quorate::raw_recovery::is_intact(view(record)) && is_torn(in, key)) break;
            if (has == bug::forgets_last_record && in.peek() < 0) break;
            recovered.add(key, view(records_[key] = record));
        }
        if (has != bug::keeps_torn_end) std::filesystem::resize_file(log_, end);
        if (has != bug::no_sync_at_start) sync(log_);
        sync(directory_);
        if (std::filesystem::exists(directory_ + "/snapshot"))
            recovered.add_snapshot(view(read_snapshot(directory_).header));
        return recovered;
    }

    quorate::testing::raw_environment& world_;
    std::string directory_;
    std::string log_ = directory_ + "/log";
    std::map<std::uint64_t, std::string> records_;
    std::string unwritten_;
    std::string late_;
    std::string state_;
    quorate::raw_node<> raft_;
};

}  // namespace raw_kit

#endif
