// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_RAW_NODE_SUITE_HPP
#define QUORATE_TESTING_RAW_NODE_SUITE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <chrono>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <exception>
#include <filesystem>
#include <map>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/raw_node.hpp>
#include <quorate/testing/crash_directory.hpp>
#include <quorate/testing/detail/raw_laws.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::testing {

template <class Program>
class raw_trial;

/// The clock, network and disk of one node in `raw_node_suite`. It outlives the program. Only the
/// suite's thread may call `now` and `send`.
class raw_environment {
public:
    /// For the node: the ID 1, 2 or 3, a small cache, and frequent snapshots.
    raw_options const& options() const { return options_; }
    /// Exists, and is empty at the first start. All the node's files belong there.
    std::string directory() const { return directory_of(options_.id); }
    /// `fetch_snapshot` may read there, instead of sending messages.
    std::string directory_of(node_id id) const {
        return (root_ / std::to_string(id.value)).string();
    }
    instant now() const { return now_; }
    /// Copies any bytes to that program's `receive`. They may be lost, repeated or reordered.
    void send(node_id to, bytes_view message) {
        sent_.emplace_back(to, shared_bytes::copy_of(message));
    }

private:
    template <class Program>
    friend class raw_trial;

    raw_options options_;
    std::filesystem::path root_;
    instant now_;
    std::vector<std::pair<node_id, shared_bytes>> sent_;
};

/// The user's storage and loop. After a failed sync, it stops its node or throws.
///
///     // Recovers the node, and bootstraps the members 1, 2 and 3. It does not flush.
///     explicit program(raw_environment& environment);
///     // Ends its threads, and closes its files.
///     ~program();
///     raw_node<...>& node();
///     void receive(bytes_view message);
///     // One turn of the loop. At its end, it waits for the background work.
///     void turn();
///     // Proposes a command that depends on the number. The outcome does not matter.
///     void write(std::uint64_t number);
///     // The whole state, or its digest, once a running `apply` or restore has finished.
///     std::string state();
template <class Program>
concept raw_program = std::constructible_from<Program, raw_environment&> &&
                      requires(Program& program, bytes_view message, std::uint64_t number) {
                          { program.node().status() } -> std::same_as<raw_status>;
                          program.receive(message);
                          program.turn();
                          program.write(number);
                          { program.state() } -> std::convertible_to<std::string>;
                      };

/// The seeds that `raw_node_suite` runs.
struct raw_suite_options {
    std::uint64_t first_seed = 1;
    std::uint64_t seeds = 20;  ///< each runs a new cluster through about 20 crashes
};

/// One seed of `raw_node_suite`.
template <class Program>
class raw_trial {
public:
    raw_trial(std::filesystem::path const& root, std::uint64_t seed) : dice_{seed} {
        raw_environment environment;
        environment.root_ = root;
        auto& options = environment.options_;
        options.cluster = "suite";
        options.cache_bytes_max = 256;
        options.snapshot_bytes = 200U << below(4);
        options.retained_entries = below(12);
        for (std::uint64_t id = 1; id <= 3; ++id) {
            options.id = {id};
            hosts_.emplace_back(environment);
        }
    }

    /// Returns the first finding, or an empty text.
    std::string run() {
        for (int i = 0; i < 800 && finding_.empty(); ++i) {
            if (below(40) == 0) isolated_ = {below(8)};
            step();
        }
        has_faults_ = false;
        isolated_ = {};
        for (auto& h : hosts_) crash(h);
        expect_progress();
        for (auto& h : hosts_) expect_damage_is_noticed(h);
        return finding_;
    }

private:
    /// What a node counts on.
    struct durable_state {
        std::uint64_t key = 0;
        log_index snapshot;
    };
    struct host {
        explicit host(raw_environment e) : environment{std::move(e)} {}

        raw_environment environment;
        crash_directory disk{environment.directory()};
        std::optional<Program> program;
        std::multimap<instant, shared_bytes> inbox;
        durable_state recovered;  ///< at the last start
        durable_state reported;   ///< by `durable` and `snapshot_saved`
        durable_state used;       ///< recovered, and then flushed
        /// For each record, the key that was durable in the turn before it was stored.
        std::map<std::uint64_t, std::uint64_t> durable_before;
        bool was_killed = false;   ///< its unsynced writes are still there
        bool has_retried = false;  ///< a failed sync, since the last start
    };
    static constexpr std::chrono::milliseconds step_time{50};

    std::uint64_t below(std::uint64_t bound) { return codecs::splitmix64(dice_) % bound; }
    bool fault(std::uint64_t one_in) { return has_faults_ && below(one_in) == 0; }

    void report(host const& h, std::string const& problem) {
        if (finding_.empty() && !problem.empty())
            finding_ = codecs::concat({"node ", h.environment.options_.id.value, " ", problem});
    }

    static raw::record_log const& log_of(host& h) {
        return raw::access::protocol_of(h.program->node()).log();
    }
    static durable_state durable_of(host& h) {
        return {log_of(h).durable_key(), h.program->node().status().snapshot};
    }

    /// Calls the program. Returns why it has stopped, if it has.
    template <class F>
    static std::optional<std::string> attempt(host& h, F call) {
        try {
            call();
        } catch (std::exception const& e) {
            return e.what();
        }
        auto const& error = h.program->node().error();
        return error ? std::optional{error.text} : std::nullopt;
    }

    void step() {
        now_ += step_time;
        for (auto& h : hosts_) {
            if (!finding_.empty()) return;
            h.environment.now_ = now_;
            if (h.program && !fault(8)) turn(h);
            else if (!h.program && (!has_faults_ || below(8) == 0)) start(h);
            for (auto const& [to, bytes] : std::exchange(h.environment.sent_, {}))
                route(h.environment.options_.id, to, bytes);
        }
    }

    void route(node_id from, node_id to, shared_bytes const& bytes) {
        if (!to || hosts_.size() < to.value || from == isolated_ || to == isolated_) return;
        auto& receiver = hosts_[to.value - 1];
        if (!receiver.program || fault(30)) return;
        do receiver.inbox.emplace(now_ + step_time * (fault(10) ? below(20) : 0), bytes);
        while (fault(20));
    }

    void start(host& h) {
        h.disk.reset(false);
        // Only a second crash reveals that the program did not sync what the first has left.
        if (fault(h.was_killed ? 1 : 8)) h.disk.fail_after(below(fault(2) ? 2 : 6), false);
        if (auto const error = attempt(h, [&] { h.program.emplace(h.environment); })) {
            if (!h.disk.state().has_failed)
                report(h,
                       "cannot start from its storage, which may have lost, reordered or torn "
                       "something: " +
                           *error);
            return crash(h);
        }
        if (!log_of(h).has_staged()) report(h, "flushes in its constructor; leave that to turn");
        h.recovered = durable_of(h);
        expect_kept(h, h.reported, "reported as durable; ",
                    std::exchange(h.has_retried, false)
                        ? "never retry a failed sync"
                        : "report only after the syncs of the file and of its new name "
                          "have succeeded, recover all that is stored, and keep the key that "
                          "discard_before names");
        expect_kept(h, h.used, "found at an earlier start; ",
                    "sync files and directories before the first flush");
    }

    void expect_kept(host& h, durable_state const& wanted, char const* how, char const* advice) {
        auto const expect = [&](char const* what, std::uint64_t found, std::uint64_t least) {
            if (found < least)
                report(h, codecs::concat({"has lost ", what, least, ", which it ", how, advice}));
        };
        expect("record ", h.recovered.key, wanted.key);
        expect("snapshot ", h.recovered.snapshot.value, wanted.snapshot.value);
    }

    void turn(host& h) {
        auto const before = log_of(h).durable_key();
        auto key = log_of(h).given_key();
        std::string state;
        auto const error = attempt(h, [&] {
            auto& program = *h.program;
            while (!h.inbox.empty() && h.inbox.begin()->first <= now_)
                program.receive(h.inbox.extract(h.inbox.begin()).mapped().view());
            if (program.node().leader() == h.environment.options_.id)
                while (below(3) == 0) program.write(++writes_);
            program.turn();
            state = program.state();
        });
        while (key < log_of(h).given_key()) h.durable_before[++key] = before;
        auto const durable = durable_of(h);
        if (h.recovered.key < log_of(h).given_key()) h.used = h.recovered;
        if (h.recovered.key < durable.key) h.reported.key = durable.key;
        if (h.recovered.snapshot < durable.snapshot) h.reported.snapshot = durable.snapshot;
        auto const disk = h.disk.state();
        if (h.recovered.key < durable.key && !disk.has_synced)
            report(h,
                   "reported a record as durable before any sync; call fsync or fdatasync "
                   "first, and define both to call simulated_sync");
        if (disk.has_failed) {  // a false report may take some turns
            if (error || below(3) == 0) crash(h);
            return;
        }
        if (error) return report(h, "has stopped, although no sync has failed: " + *error);
        report(h, laws_.check(h.program->node()));
        report(h, laws_.check_state(h.program->node().status().applied, state));
        if (fault(500)) crash(h);
        else if (fault(120)) h.disk.fail_after(below(6), true);
    }

    void crash(host& h) {
        if (!finding_.empty()) return;
        h.has_retried = h.has_retried || h.disk.state().was_retried;
        h.disk.reset(true);
        h.program.reset();
        h.was_killed = !h.has_retried && !h.was_killed && fault(2);
        if (!h.was_killed) h.disk.lose_power(codecs::splitmix64(dice_));
    }

    void expect_progress() {
        auto const goal = laws_.commit() + 10;
        auto const lags = [&](host& h) {
            return !h.program || h.program->node().status().applied < goal;
        };
        for (auto const end = now_ + std::chrono::minutes{2};
             now_ < end && finding_.empty() && std::ranges::any_of(hosts_, lags);)
            step();
        for (auto& h : hosts_)
            if (lags(h))
                report(h, codecs::concat({"does not reach entry ", goal.value,
                                          " after the faults have ended; ", why_stuck(h)}));
    }
    static char const* why_stuck(host& h) {
        if (h.program) {
            auto const& protocol = raw::access::protocol_of(h.program->node());
            if (log_of(h).durable_key() == h.recovered.key) return "it has never called durable";
            if (protocol.is_loading())
                return "it has not answered load with all keys, the last included";
            if (protocol.raft().state().incoming)
                return "fetch_snapshot has not led to snapshot_saved";
        }
        return "check bootstrap, tick, flush and send, and the leader's load";
    }

    /// A later record proves that the damaged one was durable. The program may refuse to start,
    /// repair the record, or empty its storage.
    void expect_damage_is_noticed(host& h) {
        if (!finding_.empty()) return;
        auto const key = h.durable_before[h.reported.key];
        writer head;
        raw::begin_frame(head, raw::frame_type::record);
        head.u64(key);
        h.program.reset();
        h.disk.damage({reinterpret_cast<char const*>(head.view().data()), head.size()});
        if (attempt(h, [&] { h.program.emplace(h.environment); })) return;
        if (auto const found = durable_of(h).key; found != 0 && found < h.reported.key)
            report(h, codecs::concat({"took the damaged record ", key,
                                      " for a torn end, although synced records follow it; pass "
                                      "it to raw_recovery::add, or refuse to start"}));
    }

    std::uint64_t dice_;
    std::deque<host> hosts_;
    raw_laws laws_;
    instant now_;
    node_id isolated_;
    bool has_faults_ = true;
    std::uint64_t writes_ = 0;
    std::string finding_;
};

/// Tests the storage and the loop around a `raw_node`. Runs three copies of a program under kills,
/// power failures and a faulty network, in simulated time (doc/raw_node.md). The test program must
/// define `fsync` and `fdatasync` to call `simulated_sync`.
///
/// Returns the first finding, with its seed; nothing if the program passes. It replaces the folder
/// `raw_node_suite` in `directory`, and leaves it there after a finding. It throws if it cannot
/// write there. A seed replays exactly, unless the timing of the program's threads matters.
///
/// It also checks that all nodes have the same states, and that they catch up. The default is 20
/// seeds, of up to a second each; the options `{.first_seed = 3, .seeds = 1}` repeat one. Time
/// jumps by 50 ms between calls of `turn`. The suite itself sees the error that `flush` returns. It
/// also covers the syncs of libraries: SQLite passes with `journal_mode=WAL`, `synchronous=FULL`,
/// and `PRAGMA wal_checkpoint` at each start.
///
/// The suite cannot see:
///
/// - `O_SYNC`, `msync` or io_uring; it treats such writes as unsynced. For libuv 1.45 and later,
///   set `UV_USE_IO_URING=0`.
/// - Your sockets, timers and replies to clients, or a disk that ignores a sync.
/// - Failed writes, holes in a file's unsynced end, lost directories, or damage outside a record,
///   such as that of a length or a snapshot.
template <raw_program Program>
std::vector<std::string> raw_node_suite(std::filesystem::path const& directory,
                                        raw_suite_options const& options = {}) {
    auto const root = directory / "raw_node_suite";
    for (auto seed = options.first_seed;; ++seed) {
        std::filesystem::remove_all(root);
        if (seed - options.first_seed == options.seeds) return {};
        if (auto const finding = raw_trial<Program>{root, seed}.run(); !finding.empty())
            return {codecs::concat({"seed ", seed, ": ", finding})};
    }
}

}  // namespace quorate::inline v1::testing

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
