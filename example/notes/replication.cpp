// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The only file of this program that needs C++20, Boost and quorate.
#include "replication.hpp"
#include <rocksdb/utilities/checkpoint.h>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_future.hpp>
#include <cstdlib>
#include <iostream>
#include <quorate/admin_server.hpp>
#include <quorate/autopilot.hpp>
#include <quorate/backups/restore.hpp>
#include <quorate/snapshot_files.hpp>
#include <quorate/threaded_node.hpp>
#include "server.hpp"

namespace notes {

namespace fs = std::filesystem;
using boost::asio::use_future;

struct machine {
    static constexpr bool loads_in_place = true;
    store* data;

    using command = std::string;  // a serialized Request
    std::string apply(command const& bytes) const {
        Request request;
        return request.ParseFromString(bytes) ? data->execute(request).error() : "invalid request";
    }

    // The position is in the same batch as the changes, so a restart applies no command twice.
    void commit(quorate::machine_position const& position) const {
        quorate::writer out;
        out(position);
        auto const* const bytes = reinterpret_cast<char const*>(out.view().data());
        check(data->pending.Put("position", {bytes, out.size()}));
        data->commit();
    }
    quorate::machine_position position() const {
        auto const bytes = data->get("position");
        quorate::machine_position position;
        if (!bytes.empty()) quorate::reader{std::as_bytes(std::span{bytes})}(position);
        return position;
    }
    // The store has synced each commit.
    std::uint64_t sync_commits() const {
        std::uint64_t bytes = 0;
        return data->db->GetIntProperty("rocksdb.live-sst-files-size", &bytes) ? bytes : 0;
    }

    // A snapshot is a checkpoint.
    fs::path staging_directory() const { return data->directory / "staging"; }
    static bool is_immutable_file(fs::path const& name) { return name.extension() == ".sst"; }
    void save_files(fs::path const& folder) const {
        rocksdb::Checkpoint* checkpoint = nullptr;
        check(rocksdb::Checkpoint::Create(data->db.get(), &checkpoint));
        check(std::unique_ptr<rocksdb::Checkpoint>(checkpoint)->CreateCheckpoint(folder));
    }
    void load_files(fs::path const& folder) const {
        data->db.reset();
        fs::remove_all(data->directory / "old");  // a crash may have left it
        fs::rename(data->directory / "db", data->directory / "old");
        fs::rename(folder, data->directory / "db");
        data->open();
        fs::remove_all(data->directory / "old");
    }
    bool has_data() const { return data->db->GetLatestSequenceNumber() != 0; }
};

void exit_if(quorate::error_code error, std::string const& text) {
    if (!error) return;
    std::cerr << text << '\n';
    std::_Exit(1);
}

void serve_replicated(std::string const& port, store& data, Settings const& settings) {
    boost::asio::thread_pool threads{4};
    quorate::node_options options;
    options.id = {settings.id()};
    options.store.directory = data.directory / "raft";
    options.transport.listen = settings.peer();
    options.transport.trust_network = settings.trust_network();
    options.disk = options.machine = threads.get_executor();
    options.import_from = {settings.import_from()};
    options.replace_data = settings.replace_data();
    options.snapshot_bytes_per_second = settings.snapshot_bytes_per_second();
    if (settings.has_restore()) {
        quorate::work_progress progress;
        auto const [report, bad] = quorate::backups::restore<machine>(settings.restore(), options,
                                                                      settings.peer(), progress);
        exit_if(bad.code, bad.text);
    }

    quorate::threaded_node<machine> node{options, machine{&data}};
    quorate::admin_options const admin_options{.listen = settings.admin()};
    quorate::admin_server const admin{node, admin_options};
    quorate::autopilot pilot{node, {.stable_after = std::chrono::seconds{3}}};
    std::vector<quorate::first_member> members;
    for (auto const& m : settings.members())
        members.push_back({.id = {m.id()}, .address = m.address(), .spare = m.spare()});
    auto const on_start = [](auto error, auto const& report) { exit_if(error, report.text); };
    pilot.async_start(members, use_future(on_start)).get();
    node.async_wait(quorate::until::stopped,
                    [](auto, auto const& s) { exit_if(s.failure.code, s.failure.text); });

    serve(port, [&](Request const& request) {
        auto const query = [&](machine const& m) { return m.data->execute(request); };
        if (!request.has_append()) return node.async_read(query, use_future).get();
        auto const error = node.async_propose(request.SerializeAsString(), use_future).get();
        if (!error.empty()) throw std::runtime_error{error};
        return Reply{};
    });
}

}  // namespace notes
