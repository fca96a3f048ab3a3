// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_LIBRARY_RAW_RUNS_HOST_HPP
#define QUORATE_TEST_LIBRARY_RAW_RUNS_HOST_HPP

#include <algorithm>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <quorate/raw_node.hpp>
#include <set>
#include <stdexcept>
#include <string>
#include <support/routine.hpp>
#include <utility>
#include <variant>
#include "world.hpp"

namespace raw_runs {

struct machine {
    sim::registers registers;
    log_index index;
    std::uint64_t digest = 0;  ///< of all commands
};
struct snapshot {
    shared_bytes header;
    machine state;
};
struct storage {
    std::map<std::uint64_t, shared_bytes> records;
    std::uint64_t written = 0;
    std::uint64_t synced = 0;
    std::map<log_index, snapshot> snapshots;
    machine database;  ///< stays empty unless the state is durable
    bool has_cluster = false;
};

/// A program that keeps its duties, and otherwise takes every liberty that the manual allows. It
/// runs only after an input, or at the node's deadline.
template <class Terms>
class random_host {
public:
    random_host(world& w, raw_options o) : options{std::move(o)}, w_{w} {}

    raw_options options;
    std::function<void(node_id, bytes_view)> route;
    std::function<storage const&(node_id)> storage_of;
    storage disk;
    std::optional<raw_node<any_quorum, Terms>> node;
    member_id self;
    cluster_log* cluster = nullptr;
    std::set<std::uint64_t> open;  ///< tags
    instant last_read;             ///< when the last successful read began
    instant last_write;
    quorate_test::fetch_fault fetch_fault{};
    log_index slow_until;  ///< the machine takes `slow_apply` for each command up to here
    duration slow_apply{};

    auto const& protocol() const { return raw::access::protocol_of(*node); }

    void start() {
        raw_recovery recovered;
        for (auto const& [key, record] : disk.records) recovered.add(key, record.view());
        for (auto const& [index, s] : disk.snapshots) recovered.add_snapshot(s.header.view());
        state_ = disk.database;
        recovered.set_applied(state_.index);
        w_.reach("start with a durable state", bool{state_.index});
        if (!disk.records.empty())
            w_.reach("start with gaps",
                     disk.records.begin()->first + disk.records.size() <= disk.written);
        node.emplace(options, std::move(recovered), 0, w_.now);
        expect_running();
        self = protocol().raft().self();
        after_input();
    }

    void crash() {
        if (!node) return;
        sync(disk.synced + w_.dice.below(disk.written - disk.synced + 1));
        w_.reach("lost records", disk.synced < disk.written);
        disk.records.erase(disk.records.upper_bound(disk.synced), disk.records.end());
        disk.written = disk.synced;
        if (cluster) cluster->crashed(self);
        node.reset();
        open.clear();
        inbox_.clear();
        cluster = nullptr;
        ++run_;
        wake_at_ = instant::max();
        first_cluster_key_ = 0;
        is_paused_ = false;
    }

    void stop() {
        node->stop();
        (void)node->flush(*this);
        require(open.empty(), "a request of a stopped node does not complete");
        crash();
    }

    void deliver(shared_bytes const& message) {
        if (!node) return;
        inbox_.push_back(message);
        if (w_.fault(4)) later([this] { receive(); });
        else receive();
    }

    void after_input() {
        observe();
        wake(node->deadline());
    }

    /// `submit(tag)` calls the node.
    void ask(call what, std::function<failure(std::uint64_t)> const& submit) {
        auto const tag = w_.requests.size();
        auto const command = sim::registers_workload::command(w_.dice, tag, 0);
        w_.requests.push_back({what, cluster, command, w_.now, ++w_.moment});
        auto const error = submit(tag);
        w_.reach("full queue", error.code == errc::queue_full);
        if (error) {
            w_.requests[tag].is_rejected = true;
            w_.requests[tag].outcome = error.code;
        } else {
            open.insert(tag);
        }
        after_input();
    }
    void write() {
        ask(call::write, [&](std::uint64_t tag) {
            writer command;
            command.u64(tag);
            command.text(filler(tag));
            return node->propose(command.view(), tag, w_.now);
        });
    }
    void read() {
        ask(call::read, [&](std::uint64_t tag) { return node->read(tag, w_.now); });
    }

    void any_input() {
        auto const what = w_.dice.below(32);
        if (what < 6) write();
        else if (what < 11) read();
        else if (what < 18) receive();
        else if (what < 22) report(w_.one_in(2) ? disk.written : disk.synced / 2);
        else if (what < 28) node->tick(w_.now - w_.delay());
        else if (what < 29) node->request_snapshot();
        else if (what < 30 && w_.one_in(4)) node->peer_down(node->leader(), w_.now);
        else if (what < 31) pause();
        else if (!disk.records.empty()) answer_load(disk.records.begin()->first);
        after_input();
    }

    // The node's io. Each member uses its bytes after `callback`, whose inputs must not move them.

    void send(node_id to, bytes_view message) {
        callback(message.size());
        route(to, message);
    }
    void store(std::uint64_t key, bytes_view record) {
        require(key == disk.written + 1, "the keys do not rise by one");
        observe();
        if (cluster) cluster->stored(self, key);
        if (cluster && first_cluster_key_ == 0) first_cluster_key_ = key;
        callback(record.size());
        disk.records[disk.written = key] = shared_bytes::copy_of(record);
        now_or_later([this, key] { report(key); });
    }
    void load(std::uint64_t first, std::uint64_t last) {
        require(first <= last && last - first < 64 && last <= disk.synced, "a bad range to load");
        require(disk.records.contains(first), "a discarded record is loaded");
        callback(first);
        w_.reach("load");
        auto const lost = w_.fault(10) ? first + w_.dice.below(last - first + 1) : 0;
        w_.reach("lost load", lost != 0);
        for (auto key = first; key <= last; ++key)
            if (key != lost) now_or_later([this, key] { answer_load(key); }, w_.one_in(8));
    }
    void apply(log_index index, bytes_view command) {
        require(!is_paused_ && state_.index < index, "apply is paused or out of order");
        callback(index.value);
        reader in{command};
        auto const tag = in.u64();
        auto& r = w_.requests.at(tag);
        require(in.text() == filler(tag) && r.cluster == cluster, "a foreign command is applied");
        require(!r.applied_at || r.applied_at == index, "a write is applied twice");
        r.applied_at = index;
        r.result = state_.registers.apply(r.command);
        state_.digest = state_.digest * 1000003 + tag + 1;
        reach_index(index);
        if (index <= slow_until) pause(slow_apply);
    }
    void completed(std::uint64_t tag, failure const& error) {
        require(open.erase(tag) == 1, "a request completes twice, or after its rejection");
        auto& r = w_.requests[tag];
        r.outcome = error.code;
        r.is_rejected = error && error.code != errc::outcome_unknown;
        w_.reach("unknown outcome", error && !r.is_rejected);
        w_.reach("refused bootstrap",
                 r.what == call::bootstrap && error.code == errc::wrong_cluster);
        if (!error) succeed(r);
        callback(tag);
    }
    void save_snapshot(log_index index, bytes_view header) {
        require(!is_paused_ && state_.index <= index, "a save is paused or behind the state");
        callback(index.value);
        reach_index(index);
        if (w_.fault(10)) return;
        now_or_later([this, s = snapshot{shared_bytes::copy_of(header), state_}] { keep(s); });
    }
    void fetch_snapshot(node_id from) {
        auto const& incoming = protocol().raft().state().incoming;
        auto const offered = incoming ? incoming->what.at.index : log_index{~0ULL};
        callback(from.value);
        if (w_.fault(10)) return;
        ++fetch_;
        if (fetch_fault != quorate_test::fetch_fault::none) return fetch_with_fault(from);
        later([this] { node->snapshot_progress(w_.dice.below(100), w_.now); });
        now_or_later([this, from, offered] {
            auto const& theirs = storage_of(from).snapshots;
            if (theirs.empty()) return;
            auto const& s = theirs.rbegin()->second;
            if (!node->wants_snapshot(s.header.view())) return;
            w_.reach("fetched snapshot");
            w_.reach("snapshot newer than its offer", offered < s.state.index);
            now_or_later([this, s] { keep(s); });
        });
    }
    shared_bytes restore_snapshot(log_index index) {
        require(!is_paused_ && state_.index < index, "a restore is paused or goes back");
        auto const s = disk.snapshots.at(index);
        callback(index.value);
        state_ = s.state;
        reach_index(index);
        return s.header;
    }
    void discard_before(std::uint64_t first) {
        callback(first);
        std::erase_if(disk.records, [&](auto const& r) { return r.first < first && w_.one_in(2); });
        later([this, first] { disk.records.erase(first - 1); });
    }

private:
    struct thrown {};

    static std::string filler(std::uint64_t tag) {
        std::string text(tag % 7 == 0 ? tag % 900 : 0, static_cast<char>(tag));
        return text;
    }
    void expect(std::string const& problem) const {
        if (!problem.empty())
            throw std::runtime_error{codecs::concat({"node ", options.id.value, " ", problem})};
    }
    void expect_running() const {
        if (node->error()) expect("stops: " + node->error().text);
    }

    /// A crash cancels the input.
    void later(std::function<void()> input, bool may_be_slow = true) {
        after(may_be_slow ? w_.delay() : w_.dice.between(0ms, 2ms), std::move(input));
    }
    void after(duration wait, std::function<void()> input) {
        w_.after(wait, [this, run = run_, input = std::move(input)] {
            if (run != run_) return;
            input();
            after_input();
        });
    }
    void now_or_later(std::function<void()> input, bool may_be_slow = true) {
        if (!w_.dice.chance(blocking_, 4)) return later(std::move(input), may_be_slow);
        input();
        observe();
    }

    void observe() {
        if (auto const id = protocol().envelope().cluster; id && !cluster)
            cluster = &w_.cluster(id, Terms::elections_must_meet);
        if (cluster) cluster->observe(protocol().raft());
    }

    void callback(std::uint64_t value) {
        ++callbacks_;
        w_.mix(value);
        if (node->error()) return;
        observe();
        if (w_.fault(4000)) throw thrown{};
        if (!w_.fault(reentry_)) return;
        w_.reach("input in a callback");
        any_input();
        auto const before = callbacks_;
        (void)node->flush(*this);
        require(before == callbacks_, "a flush runs within a flush");
    }

    /// A busy loop is late, so that inputs pile up.
    void wake(instant at) {
        at = std::max(at, w_.now);
        if (wake_at_ <= at) return;
        wake_at_ = at;
        auto const late = w_.fault(5) ? w_.delay() : duration{};
        w_.after(at - w_.now + late, [this, run = run_, alarm = ++alarm_] {
            if (run == run_ && alarm == alarm_) turn();
        });
    }

    /// Returns whether the node has called this program.
    bool flush() {
        auto const before = callbacks_;
        observe();
        (void)node->flush(*this);
        expect_running();
        observe();
        return before != callbacks_;
    }

    void turn() try {
        if (node->deadline() <= w_.now) node->tick(w_.now);
        idle_turns_ = flush() || w_.now < node->deadline() ? 0 : idle_turns_ + 1;
        require(idle_turns_ < 4, "the deadline stays in the past, so the loop spins");
        // The core ends one round of a catch-up per flush, and the next at its heartbeat.
        auto const* const office = std::get_if<core::leader>(&protocol().raft().state().office);
        if (w_.now < node->deadline() && w_.one_in(4) && !(office && office->catching_up)) {
            node->tick(protocol().now());
            require(!flush(), "work was left, but the deadline let the loop sleep");
        }
        if (cluster) expect(cluster->laws.check(*node));
        if (w_.fault(200)) {
            auto moved = std::move(*node);
            node.emplace(std::move(moved));
        }
        wake_at_ = instant::max();
        wake(node->deadline());
    } catch (thrown const&) {
        require(bool{node->error()}, "the node runs on after an exception");
        w_.reach("exception in a callback");
        stop();
    }

    void receive() {
        if (inbox_.empty()) return;
        auto const code = node->receive(inbox_.front().view(), w_.now).code;
        inbox_.pop_front();
        require(code != errc::frame_corrupt, "a peer's message is malformed");
        w_.reach("message for another cluster", code == errc::wrong_cluster);
        w_.reach("message for another store", code == errc::wrong_identity);
        w_.reach("message for another node", code == errc::node_not_found);
        after_input();
    }
    void sync(std::uint64_t key) {
        disk.synced = std::max(disk.synced, key);
        if (first_cluster_key_ != 0 && first_cluster_key_ <= key) disk.has_cluster = true;
        if (cluster) cluster->synced(self, key);
    }
    void report(std::uint64_t key) {
        sync(key);
        node->durable(key, w_.now);
    }
    void answer_load(std::uint64_t key) {
        if (disk.records.contains(key)) node->loaded(key, disk.records[key].view());
    }
    void keep(snapshot const& s) {
        disk.snapshots[s.state.index] = s;
        now_or_later([this, header = s.header] {
            auto const error = node->snapshot_saved(header.view(), w_.now);
            if (error && error.code != errc::log_cut) expect("refuses a snapshot: " + error.text);
            auto& all = disk.snapshots;
            all.erase(all.begin(), all.lower_bound(node->status().snapshot));
        });
    }
    /// The next fetch ends this one.
    void fetch_with_fault(node_id from) {
        using enum quorate_test::fetch_fault;
        auto const& theirs = storage_of(from).snapshots;
        if (theirs.empty()) return;
        bool const succeeds = fetch_fault == slow;
        int const steps = succeeds                     ? 60
                          : fetch_fault == slow_twice  ? 50
                          : fetch_fault == fails_later ? 5
                                                       : 0;
        if (fetch_fault == slow_twice) fetch_fault = slow;
        w_.reach(succeeds ? "slow fetch" : "failing fetch");
        for (int step = 1; step <= steps; ++step)
            after(step * election_timeout / 4, [this, step, is_last = succeeds && step == steps,
                                                fetch = fetch_, s = theirs.rbegin()->second] {
                if (fetch != fetch_) return;
                node->snapshot_progress(static_cast<std::uint64_t>(step), w_.now);
                if (!is_last || !node->wants_snapshot(s.header.view())) return;
                fetch_fault = none;
                keep(s);
            });
    }
    void pause() { pause(w_.delay()); }
    void pause(duration time) {
        if (std::exchange(is_paused_, true)) return;
        w_.reach("pause");
        node->pause_applying();
        after(time, [this] {
            is_paused_ = false;
            node->resume_applying();
        });
    }
    void reach_index(log_index index) {
        state_.index = index;
        expect(cluster->laws.check_state(index, std::to_string(state_.digest)));
        if (has_database_ && w_.one_in(2)) disk.database = state_;
        if (w_.fault(30)) pause();
    }

    void succeed(request& r) {
        r.succeeded = ++w_.moment;
        w_.reach("change", r.what == call::change);
        w_.reach("replacement", r.what == call::replace);
        w_.reach("transfer", r.what == call::transfer && !protocol().leads());
        if (r.what == call::write) {
            require(!is_paused_ && r.applied_at && r.applied_at == state_.index,
                    "a write does not complete right after its apply");
            last_write = r.began;
        } else if (r.what == call::read) {
            require(!is_paused_, "a read completes during a pause");
            w_.reach("read at a follower", !protocol().leads());
            r.result = state_.registers.value(r.command.key);
            last_read = r.began;
        }
    }

    world& w_;
    bool has_database_ = w_.one_in(3);
    std::uint32_t blocking_ = sim::pick(w_.dice, 0U, 0U, 2U, 4U);  // quarters of the disk's work
    std::uint32_t reentry_ = sim::pick(w_.dice, 8U, 30U, 1000U);   // one of so many callbacks
    machine state_;
    std::deque<shared_bytes> inbox_;
    std::uint64_t run_ = 0;
    std::uint64_t alarm_ = 0;
    std::uint64_t fetch_ = 0;
    std::uint64_t callbacks_ = 0;
    std::uint64_t first_cluster_key_ = 0;
    instant wake_at_ = instant::max();
    int idle_turns_ = 0;
    bool is_paused_ = false;
};

}  // namespace raw_runs

#endif
