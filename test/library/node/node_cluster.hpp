// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_NODE_NODE_CLUSTER_HPP
#define QUORATE_TEST_NODE_NODE_CLUSTER_HPP

#include <boost/asio/io_context.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <new>
#include <optional>
#include <ostream>
#include <quorate/clocks/manual.hpp>
#include <quorate/driver/detail/rules_of.hpp>
#include <quorate/log_stores/memory.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/node.hpp>
#include <quorate/observer.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/term_policy.hpp>
#include <quorate/transports/in_process.hpp>
#include <string>
#include <support/snapshot_policies.hpp>
#include <support/temporary_directory.hpp>
#include <utility>
#include <variant>
#include <vector>

namespace quorate {
/// How Boost.Test prints a reason.
inline std::ostream& boost_test_print_type(std::ostream& out, errc e) {
    return out << to_string(e);
}
}  // namespace quorate

/// Nodes in one thread, over a clock that a test moves: no sleeps, every run the same.
namespace quorate_test {

using namespace std::chrono_literals;

struct counter {
    using command = std::int64_t;
    using result = std::int64_t;
    result apply(command delta) { return value += delta; }
    void save(quorate::writer& out) const { out.u64(static_cast<std::uint64_t>(value)); }
    void load(quorate::reader& in) { value = static_cast<std::int64_t>(in.u64()); }
    std::int64_t value = 0;
};

/// A disk that a test keeps while nodes come and go, and that it can break.
struct test_disk {
    quorate::log_stores::memory kept;
    refusing_snapshots snapshots;
    quorate::failure sync_fails;
    quorate::log_index released;  ///< what the node no longer wants in memory
    int syncs = 0;
    int syncs_failed = 0;
    bool sync_throws = false;
    std::uint64_t bytes_used = 0;  ///< what open says that the log takes
    bool cuts_nothing = false;     ///< a crash came before it could
    bool forgets_memory = false;   ///< load finds nothing, so that every entry comes from read
    std::optional<quorate::disk_space> space;
    int measurements = 0;
    std::uint64_t log_limit = ~std::uint64_t{0};
    // These may falsify the store's answers.
    std::function<void(quorate::recovered_log&)> after_open;
    std::function<void(quorate::entry_runs&)> after_load;
    std::function<void(quorate::entry_runs&)> after_read;

    /// A directory that does not exist yet, so that a node finds no records of an earlier start.
    std::string new_directory() { return root.path() + "/" + std::to_string(++directories); }
    wal_test::temporary_directory root{wal_test::memory_directory()};
    int directories = 0;
};

/// A store on such a disk, with blocking calls as a real one has.
struct test_store {
    static constexpr bool blocking = true;
    static constexpr std::uint64_t mark_bytes = 4096;
    struct options {
        test_disk* disk = nullptr;
        std::string directory{};  ///< for the records beside the log
        quorate::log_stores::system_files files{};
    };

    explicit test_store(options const& o) : disk{o.disk} {}

    void save_ballot(quorate::ballot b) { disk->kept.save_ballot(b); }
    void save_joined(quorate::log_index i) { disk->kept.save_joined(i); }
    void append(quorate::entry_run run) { disk->kept.append(std::move(run)); }
    void truncate_after(quorate::log_index i) { disk->kept.truncate_after(i); }
    void compact_to(quorate::log_base b) {
        if (!disk->cuts_nothing) disk->kept.compact_to(std::move(b));
    }
    void reset_to(quorate::log_base b) { disk->kept.reset_to(std::move(b)); }
    void bind_cluster(quorate::cluster_id c) { disk->kept.bind_cluster(c); }
    void save_commit(quorate::log_index i) { disk->kept.save_commit(i); }
    bool staged() const { return disk->kept.staged(); }
    void begin_sync() { disk->kept.begin_sync(); }
    quorate::failure sync() {
        ++disk->syncs;
        if (disk->sync_throws) throw std::bad_alloc{};
        if (!disk->sync_fails) return disk->kept.sync();
        ++disk->syncs_failed;
        return disk->sync_fails;
    }
    void end_sync() { disk->kept.end_sync(); }
    std::uint32_t load(quorate::log_index i, std::uint32_t n, std::uint64_t bytes,
                       quorate::entry_runs& out) {
        auto const count = disk->forgets_memory ? 0 : disk->kept.load(i, n, bytes, out);
        if (disk->after_load && count != 0) disk->after_load(out);
        return count;
    }
    quorate::failure read(quorate::log_index i, std::uint32_t n, std::uint64_t bytes,
                          quorate::entry_runs& out) {
        auto bad = disk->kept.read(i, n, bytes, out);
        if (disk->after_read) disk->after_read(out);
        return bad;
    }
    void release(quorate::log_index i) { disk->released = i; }
    std::pair<quorate::recovered_log, quorate::failure> open(quorate::open_request const& r) {
        auto found = disk->kept.open(r);
        found.first.bytes = disk->bytes_used;
        if (disk->after_open) disk->after_open(found.first);
        return found;
    }
    std::optional<quorate::disk_space> free_space() {
        ++disk->measurements;
        return disk->space;
    }
    quorate::log_quota quota() const { return {disk->kept.bytes(), disk->log_limit}; }
    void close() {}

    test_disk* disk;
};

struct test_snapshots : kept_snapshots {
    using kept_snapshots::kept_snapshots;
    static constexpr std::uint32_t chunk_bytes = 16;
};

/// A transport whose node dials nobody for as long as a test says: it hears others, and reaches
/// none of them. So it is with real sockets for a moment, whenever a node is new.
struct test_transport {
    struct options : quorate::transports::in_process::options {
        bool const* may_dial = nullptr;                   ///< null: it may
        std::function<void(quorate::parcel&)> on_send{};  ///< sees each parcel, and may change it
    };
    template <class Executor, class Receiver>
    struct endpoint : quorate::transports::in_process::endpoint<Executor, Receiver> {
        using base = quorate::transports::in_process::endpoint<Executor, Receiver>;
        endpoint(Executor const& executor, options const& o, Receiver& receiver)
            : base{executor, o, receiver}, may_dial{o.may_dial}, on_send{o.on_send} {}
        bool send(quorate::parcel&& p) {
            if (on_send) on_send(p);
            return base::send(std::move(p));
        }
        void connect(quorate::node_id id, std::string const& address) {
            if (!may_dial || *may_dial) base::connect(id, address);
            else later[id] = address;
        }
        void disconnect(quorate::node_id id) {
            later.erase(id);
            base::disconnect(id);
        }
        void flush() {
            if (may_dial && *may_dial)
                for (auto const& [id, address] : std::exchange(later, {}))
                    base::connect(id, address);
            base::flush();
        }
        bool const* may_dial;
        std::function<void(quorate::parcel&)> on_send;
        std::map<quorate::node_id, std::string> later;
    };
};

/// Fresh numbers that are the same in every run.
struct test_entropy {
    std::uint64_t next = 1;
    std::uint64_t operator()() { return next += 0x9E3779B97F4A7C15U; }
};

/// Like the default clock, it stands still while its host sleeps. And the process may be stopped
/// right after it has read the time.
struct test_clock : quorate::clocks::manual {
    static constexpr bool counts_sleep = false;
    static inline quorate::duration slept{};
    static inline std::function<void()> meanwhile;  ///< runs once, after the next reading

    test_clock() = default;
    test_clock(manual const& m) : manual{m} {}
    quorate::instant now() const {
        auto const shown = manual::now();
        if (meanwhile) std::exchange(meanwhile, {})();
        return shown;
    }
    quorate::instant now_with_sleep() const { return manual::now() + slept; }
};

/// An observer that writes what it hears into `lines`, if it has any.
struct story {
    std::vector<std::string>* lines = nullptr;

    void on(quorate::events::state_changed const& e) {
        tell(std::string{to_string(e.now)} + (e.why ? ": " + e.why.text : ""));
    }
    void on(quorate::events::opening const& e) {
        tell("opened " + std::to_string(e.opened_bytes) + " of " + std::to_string(e.opening_bytes));
    }
    void on(quorate::events::office_changed const& e) {
        tell(std::string{to_string(e.role)} + " in term " + std::to_string(e.term.value) +
             (e.leader ? ", " + std::to_string(e.leader.value) + " leads" : ""));
    }
    void on(quorate::events::configuration_changed const& e) { tell(std::string{e.text}); }
    void on(quorate::events::change_ended const& e) {
        tell(std::string{"change ended: "} + to_string(e.why));
    }
    void on(quorate::events::peer_met const& e) {
        tell("met " + std::to_string(e.peer.who.id.value));
    }
    void on(quorate::events::peer_lost const& e) { tell("lost " + std::to_string(e.id.value)); }
    void on(quorate::events::peer_refused const& e) { tell("refused: " + e.why.text); }
    void on(quorate::events::disk_used const& e) { tell("disk: " + std::string{e.call}); }
    void on(quorate::events::applied const& e) {
        tell("applied up to " + std::to_string(e.upto.value));
    }
    void on(quorate::events::work_stalled const& e) {
        tell("stalled:" + std::string{e.now.disk ? " disk" : ""} +
             (e.now.machine ? " machine" : ""));
    }
    void on(quorate::events::snapshot_made const& e) {
        tell("made a snapshot of entry " + std::to_string(e.report.at.index.value));
    }
    void on(quorate::events::snapshot_installed const& e) {
        tell("got a snapshot of entry " + std::to_string(e.at.index.value) + " from " +
             std::to_string(e.from.value));
    }
    void on(quorate::events::exposure_changed const& e) {
        tell(e.exposed ? "exposed: yes" : "exposed: no");
    }
    void on(quorate::events::notice const& e) { tell(std::string{e.text}); }
    void on(quorate::events::overloaded const& e) {
        tell("rejected " + std::to_string(e.rejected));
    }

private:
    void tell(std::string line) {
        if (lines) lines->push_back(std::move(line));
    }
};

/// All that runs without a thread; deciding as a test wants it.
template <class Quorum, class Terms>
struct policies_of {
    using executor = boost::asio::io_context::executor_type;
    using blocking_executor = executor;
    using quorum = Quorum;
    using terms = Terms;
    using log_store = test_store;
    using snapshot_store = test_snapshots;
    using transport = test_transport;
    using clock = test_clock;
    using entropy = test_entropy;
    using observer = story;
};
using test_policies = policies_of<quorate::majority, quorate::sequential_terms>;

}  // namespace quorate_test

extern template class quorate::driver::engine<quorate_test::test_policies>;

namespace quorate_test {

using test_node = quorate::node<counter, test_policies>;
using quorate::errc;
using quorate::error_code;

/// What a handler was called with, and how often.
template <class T>
struct outcome_of_call {
    int calls = 0;
    error_code ec;
    T value{};
    /// A handler that fills this in.
    auto handler() {
        return [this](error_code e, T v) {
            ++calls;
            ec = e;
            value = std::move(v);
        };
    }
};
template <>
struct outcome_of_call<void> {
    int calls = 0;
    error_code ec;
    auto handler() {
        return [this](error_code e) {
            ++calls;
            ec = e;
        };
    }
};

inline quorate::majority everyone(std::uint64_t size) {
    std::vector<quorate::node_id> ids;
    for (std::uint64_t id = 1; id <= size; ++id) ids.push_back({id});
    return quorate::majority{ids};
}

/// One thread, one clock, one hub: members 1, 2, 3, ... at "node-1", "node-2", ...
template <class Policies, class Machine = counter>
class basic_cluster {
public:
    using policies = Policies;
    using node_type = quorate::node<Machine, Policies>;
    using quorum = quorate::quorum_of<Policies>;

    static std::string address(std::uint64_t id) { return "node-" + std::to_string(id); }
    static quorate::node_options<Policies> options(std::uint64_t id, basic_cluster& c) {
        quorate::node_options<Policies> o;
        o.id = {id};
        o.store.disk = &c.disk(id);
        o.store.directory = c.disk(id).new_directory();
        o.snapshots.kept = &c.disk(id).snapshots;
        o.transport.hub = &c.hub;
        o.transport.listen = address(id);
        o.clock = c.clock;
        o.leader_wait = {};
        o.entropy.next = id * 1000 + ++c.starts_;
        return o;
    }

    explicit basic_cluster(std::uint64_t size = 3)
        : basic_cluster{size, quorate_test::everyone(size)} {}
    basic_cluster(std::uint64_t size, quorum q) : quorum_{std::move(q)} {
        for (std::uint64_t id = 1; id <= size; ++id) {
            disks_.push_back(std::make_unique<test_disk>());
            nodes_.emplace_back();
        }
    }

    test_disk& disk(std::uint64_t id) { return *disks_[id - 1]; }
    node_type& operator[](std::uint64_t id) { return *nodes_[id - 1]; }
    void make(std::uint64_t id) {
        nodes_[id - 1].emplace(context.get_executor(), options(id, *this));
    }
    /// A machine that cannot be renewed from `m` is default-constructed for snapshots.
    void make(std::uint64_t id, quorate::node_options<Policies> o, Machine m = {}) {
        if constexpr (quorate::machines::renewal<Machine>::keeps_settings ||
                      quorate::in_place_machine<Machine>)
            nodes_[id - 1].emplace(context.get_executor(), std::move(o), std::move(m));
        else
            nodes_[id - 1].emplace(context.get_executor(), std::move(o),
                                   [first = std::make_unique<Machine>(std::move(m))]() mutable {
                                       auto const given = std::move(first);
                                       return given ? std::move(*given) : Machine{};
                                   });
    }
    void destroy(std::uint64_t id) { nodes_[id - 1].reset(); }
    bool has(std::uint64_t id) const { return nodes_[id - 1].has_value(); }
    void wipe(std::uint64_t id) {
        settle();  // a destroyed node still has to close its store
        disks_[id - 1] = std::make_unique<test_disk>();
    }

    std::vector<quorate::first_member> list() const {
        std::vector<quorate::first_member> out;
        for (std::uint64_t id = 1; id <= nodes_.size(); ++id) out.push_back({{id}, address(id)});
        return out;
    }
    quorum everyone() const { return quorum_; }
    std::uint64_t size() const { return nodes_.size(); }

    /// Runs all that is ready, without moving time.
    void settle() {
        context.restart();
        context.poll();
    }
    void pass(quorate::duration d) {
        for (; d > 0ms; d -= 10ms) {
            clock.advance(10ms);
            settle();
        }
    }
    /// Moves time until it holds; false if it did not within a minute of the cluster's time.
    template <class Condition>
    bool until(Condition holds) {
        settle();
        for (int i = 0; i < 6000 && !holds(); ++i) pass(10ms);
        return holds();
    }

    bool start() {
        for (std::uint64_t id = 1; id <= nodes_.size(); ++id) make(id);
        return bootstrap();
    }
    /// Node 1 bootstraps, the others join, all of them made before; until there is a leader that
    /// all know.
    bool bootstrap() {
        (*this)[1].async_bootstrap(list(), everyone(), [](error_code, quorate::start_report) {});
        for (std::uint64_t id = 2; id <= nodes_.size(); ++id)
            (*this)[id].async_join([](error_code, quorate::start_report) {});
        return until([this] { return all_know_leader(); });
    }
    bool all_know_leader() {
        auto const known = leader();
        for (std::uint64_t id = 1; id <= nodes_.size(); ++id)
            if (has(id) && (*this)[id].status().leader.value != known) return false;
        return known != 0;
    }
    std::uint64_t leader() {
        for (std::uint64_t id = 1; id <= nodes_.size(); ++id)
            if (has(id) && (*this)[id].status().is_leader()) return id;
        return 0;
    }
    std::uint64_t follower() {
        for (std::uint64_t id = 1; id <= nodes_.size(); ++id)
            if (has(id) && !(*this)[id].status().is_leader()) return id;
        return 0;
    }

    /// Cuts a node off from all others, or connects it again.
    void isolate(std::uint64_t id) {
        for (std::uint64_t other = 1; other <= nodes_.size(); ++other)
            if (other != id) hub.cut({id}, {other});
    }
    void reconnect(std::uint64_t id) {
        for (std::uint64_t other = 1; other <= nodes_.size(); ++other)
            if (other != id) hub.heal({id}, {other});
    }

    quorate::transports::in_process_hub hub;
    quorate::clocks::manual clock;

private:
    std::vector<std::unique_ptr<test_disk>> disks_;
    std::uint64_t starts_ = 0;

public:
    boost::asio::io_context context;

private:
    std::vector<std::optional<node_type>> nodes_;
    quorum quorum_;
};

using cluster = basic_cluster<test_policies>;

}  // namespace quorate_test

#endif
