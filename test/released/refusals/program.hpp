// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_RELEASED_REFUSALS_PROGRAM_HPP
#define QUORATE_TEST_RELEASED_REFUSALS_PROGRAM_HPP

#include <array>
#include <boost/asio/io_context.hpp>
#include <chrono>
#include <cstdint>
#include <deque>
#include <exception>
#include <functional>
#include <optional>
#include <quorate.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/transports/in_process.hpp>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <support/keyed_files.hpp>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

/// What record.cpp and advice.cpp share, because no upgrade step changes it. It compiles with the
/// headers of fb26f50a and with today's.
namespace quorate_test::refusals {

using lines = std::vector<std::string>;

/// Each recorded directory has these writes. Snapshots, if any, follow the first and the second.
inline lines writes() { return {"secret-1", "secret-2", "secret-3"}; }

struct diary {
    using command = std::string;
    void apply(std::string const& line) { all.push_back(line); }
    lines all;
};
/// The same with its own `save` and `load`.
struct saved_diary : diary {
    void save(quorate::writer& out) const { out(all); }
    void load(quorate::reader& in) { in(all); }
};
/// Its state belongs to the program, and outlives the node.
struct outside_diary {
    using command = std::string;
    void apply(std::string const& line) const { all->push_back(line); }
    void save(quorate::writer& out) const { out(*all); }
    void load(quorate::reader& in) const {
        all->clear();
        in(*all);
    }
    lines* all = nullptr;
};
/// Its `optional` could hide a pointer.
struct line_counter {
    using command = std::string;
    void apply(std::string const&) { count = count.value_or(0) + 1; }
    void save(quorate::writer& out) const { out(count); }
    void load(quorate::reader& in) { in(count); }
    std::optional<std::uint32_t> count;
};
/// It does not save its setting.
struct signed_diary : saved_diary {
    void apply(std::string const& line) { all.push_back(author + line); }
    std::string author;
};

/// Two of the nodes 1, 2 and 3.
template <class Self>
struct two_of_three {
    static constexpr std::string_view name = "two_of_three";
    std::array<quorate::node_id, 3> seats{{{1}, {2}, {3}}};

    std::span<quorate::node_id const> members() const { return seats; }
    bool is_quorum(quorate::slot_set s) const { return 2 <= s.size(); }
    friend bool operator==(two_of_three const&, two_of_three const&) = default;
    void encode(quorate::writer& out) const { out.u8(0); }
    static std::optional<Self> decode(quorate::reader& in) {
        return in.u8() == 0 ? std::optional{Self{}} : std::nullopt;
    }
};

template <class Quorum, class SnapshotStore>
struct keyed_policies : quorate::default_policies {
    using quorum = Quorum;
    using log_store = quorate::log_stores::wal<keyed_files>;
    using snapshot_store = SnapshotStore;
    using transport = quorate::transports::in_process;
};

/// A durable log store whose options have no `directory`, and that does not measure its disk.
class own_log {
public:
    static constexpr bool blocking = true;
    struct options {
        std::string path;
        std::uint64_t segment_bytes = 0;
    };
    explicit own_log(options const& o)
        : log_{{.directory = o.path, .segment_bytes = o.segment_bytes, .files = {}}} {}

    auto open(quorate::open_request const& request) { return log_.open(request); }
    void close() { log_.close(); }
    void save_ballot(quorate::ballot b) { log_.save_ballot(b); }
    void save_joined(quorate::log_index i) { log_.save_joined(i); }
    void bind_cluster(quorate::cluster_id c) { log_.bind_cluster(c); }
    void append(quorate::entry_run run) { log_.append(std::move(run)); }
    void truncate_after(quorate::log_index i) { log_.truncate_after(i); }
    void compact_to(quorate::log_base base) { log_.compact_to(std::move(base)); }
    void reset_to(quorate::log_base base) { log_.reset_to(std::move(base)); }
    bool staged() const { return log_.staged(); }
    void begin_sync() { log_.begin_sync(); }
    quorate::failure sync() { return log_.sync(); }
    void end_sync() { log_.end_sync(); }
    auto load(quorate::log_index i, std::uint32_t n, std::uint64_t bytes,
              quorate::entry_runs& out) {
        return log_.load(i, n, bytes, out);
    }
    auto read(quorate::log_index i, std::uint32_t n, std::uint64_t bytes,
              quorate::entry_runs& out) {
        return log_.read(i, n, bytes, out);
    }
    void release(quorate::log_index i) { log_.release(i); }

private:
    quorate::log_stores::wal<quorate::log_stores::system_files> log_;
};
struct own_log_policies : quorate::default_policies {
    using log_store = own_log;
    using transport = quorate::transports::in_process;
};

/// One node with the default policies, or else three, in numbered folders of a directory.
template <class Machine, class Policies = quorate::default_policies>
class program {
    static constexpr bool is_alone = std::is_same_v<Policies, quorate::default_policies>;
    static constexpr std::uint64_t usual_size = is_alone ? 1 : 3;
    using error_code = quorate::error_code;

public:
    using options = quorate::node_options<Policies>;
    using adjustment = std::function<void(options&)>;

    explicit program(std::string const& directory) { add_nodes(directory, {}, usual_size); }
    program(std::string const& directory, Machine const& machine, adjustment const& adjust = {},
            std::uint64_t size = usual_size) {
        add_nodes(directory, adjust, size, machine);
    }
    program(program const&) = delete;
    program& operator=(program const&) = delete;
    ~program() {
        nodes_.clear();
        context_.restart();
        context_.run_for(std::chrono::seconds{20});  // it ends once the files are closed
    }

    void bootstrap(typename Policies::quorum const& quorum) {
        for (std::size_t i = 1; i < nodes_.size(); ++i)
            must<quorate::start_report>([&](auto done) { nodes_[i].async_join(done); });
        must<quorate::start_report>(
            [&](auto done) { nodes_[0].async_bootstrap(members_, quorum, done); });
    }
    /// Returns the first refusal, or an empty string.
    std::string open() {
        for (auto& n : nodes_) {
            auto const [ec, report] =
                await<quorate::start_report>([&](auto done) { n.async_open(done); });
            if (ec) return ec.message() + ": " + report.text;
        }
        return {};
    }
    void write(typename Machine::command const& command) {
        must<>([&](auto done) { nodes_[0].async_propose(command, done); });
    }
    /// Throws unless all nodes give the same answer.
    template <class Query, class Answer = std::invoke_result_t<Query, Machine const&>>
    Answer read(Query query) {
        std::vector<Answer> all;
        for (auto& n : nodes_) {
            all.push_back(std::get<1>(must<Answer>([&](auto done) { n.async_read(query, done); })));
            if (all.back() != all.front()) throw std::runtime_error{"the nodes differ"};
        }
        return all.front();
    }
    void take_snapshots() {
        read([](Machine const&) { return true; });  // so each node has applied all writes
        for (auto& n : nodes_)
            must<quorate::snapshot_report>([&](auto done) { n.async_take_snapshot(done); });
    }
    void stop() {
        for (auto& n : nodes_) await<>([&](auto done) { n.async_stop(done); });
    }

private:
    void add_nodes(std::string const& directory, adjustment const& adjust, std::uint64_t size,
                   auto const&... machine) {
        using namespace std::chrono_literals;
        for (std::uint64_t id = 1; id <= size; ++id) {
            options o;
            o.id = {id};
            auto const own = directory + "/" + std::to_string(id);
            if constexpr (std::is_same_v<Policies, own_log_policies>) o.store.path = own;
            else o.store.directory = own;
            o.store.segment_bytes = 8192;
            o.core.heartbeat_interval = 20ms;
            o.core.election_timeout = 300ms;
            o.leader_wait = 20s;
            o.nobody_else = is_alone;
            o.disk_reserve_bytes = 0;
            o.transport.listen = is_alone ? "127.0.0.1:0" : "node-" + std::to_string(id);
            if constexpr (!is_alone) o.transport.hub = &hub_;
            if (adjust) adjust(o);
            members_.push_back({o.id, o.transport.listen});
            nodes_.emplace_back(context_.get_executor(), o, machine...);
        }
    }
    template <class... Result>
    std::tuple<error_code, Result...> await(auto begin) {
        using namespace std::chrono_literals;
        std::optional<std::tuple<error_code, Result...>> got;
        begin([&](error_code ec, Result... r) { got.emplace(ec, std::move(r)...); });
        auto const end = std::chrono::steady_clock::now() + 60s;
        while (!got && std::chrono::steady_clock::now() < end) {
            context_.restart();
            context_.run_one_for(100ms);
        }
        if (!got) std::terminate();  // the handler refers to `got`
        return std::move(*got);
    }
    template <class... Result>
    std::tuple<error_code, Result...> must(auto begin) {
        auto got = await<Result...>(begin);
        if (auto const ec = std::get<0>(got)) throw std::runtime_error{quorate::message_of(ec)};
        return got;
    }

    quorate::transports::in_process_hub hub_;
    boost::asio::io_context context_{1};
    std::vector<quorate::first_member> members_;
    std::deque<quorate::node<Machine, Policies>> nodes_;
};

}  // namespace quorate_test::refusals

#endif
