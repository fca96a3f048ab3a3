// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_HOST_HPP
#define QUORATE_SIM_DETAIL_HOST_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/node/start.hpp>
#include <quorate/node/status.hpp>
#include <quorate/sim/detail/clock.hpp>
#include <quorate/sim/detail/disk.hpp>
#include <quorate/sim/detail/disk_use.hpp>
#include <quorate/sim/detail/executor.hpp>
#include <quorate/sim/detail/shadow.hpp>
#include <quorate/sim/detail/spoilt_snapshots.hpp>
#include <quorate/sim/detail/world.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::sim {

/// What a crash takes away.
enum class crash : std::uint8_t {
    process,  ///< what was written stays, synced or not
    power,    ///< of what was not synced a random part survives
};

/// A machine of the world: its disk, and the process that runs on it now.
template <class Node>
struct host {
    sim::disk disk;
    sim::process* process = nullptr;  ///< none: the process is down
    std::unique_ptr<Node> node;
    /// Such as an autopilot. It is destroyed before the node.
    std::unique_ptr<void, void (*)(void*)> companion{nullptr, nullptr};
    std::optional<sim::clock> clock;  ///< that of the newest process
    latency cpu_latency;
    latency disk_latency;
    latency machine_latency;
    bool started = false;  ///< this process has reported that it started
    std::string stopped;   ///< why it stopped by itself or failed to start
    error_code reason;
    crash armed = crash::process;  ///< what kind of crash follows when it dies in a disk's work
    disk_errors told_before;       ///< what the disk had reported before this process began
    /// A bit of this durable entry has flipped, and perhaps some before it; none: none has. Index
    /// disk_faults::never: the log needs a snapshot, and none is left.
    log_id rotten;
    /// A bit of the disk has flipped since the last start, wherever it was.
    bool damaged = false;
    /// One of these has hit the newest segment, and perhaps what only this disk knows.
    bool may_be_lost = false;
    bool lost = false;  ///< so it is, and the node cannot start by itself any more
    spoilt_snapshots spoilt;
    /// The disk was replaced by an empty one. This is another node, which must be admitted.
    bool wiped = false;
    bool runs_witness = false;  ///< its processes start in that role
    bool is_foreign = false;    ///< see `process::is_foreign`
    /// What happens during the next direct write: the node is asked to stop, or it crashes.
    bool stops_in_write = false;
    std::optional<crash> crashes_in_write;
    bool was_asked_to_stop = false;
    /// The calls of async_transfer_leadership that have not completed.
    std::uint64_t open_transfers = 0;
    bool alive() const { return process && !process->dead; }
    /// Forgets the process, which the world has killed. The disk keeps its bytes.
    void forget_process() {
        disk.process_ended();
        disk.faults.crash_after = disk_faults::never;
        process = nullptr;
        started = was_asked_to_stop = false;
        open_transfers = 0;
        stopped.clear();
        reason = {};
    }
    /// Whether the node may stop by itself for this reason, after what its disk told this process,
    /// or holds.
    bool may_stop() const { return reason ? may_stop_with(reason) : was_asked_to_stop; }
    bool may_stop_with(error_code why) const {
        auto const& told = disk.told;
        if (why == errc::store_full) return told.full != told_before.full;
        if (why == errc::store_shortage) return told.shortages != told_before.shortages;
        if (why == errc::store_io)
            return told.syncs != told_before.syncs || told.reads != told_before.reads;
        return why == errc::store_corrupt && damaged;
    }
    bool has_had_disk_errors() const {
        return may_stop_with(errc::store_full) || may_stop_with(errc::store_shortage) ||
               may_stop_with(errc::store_io);
    }

    /// The process has started, or could not. Says what is wrong with that: it goes on with a
    /// damaged entry, or refuses a log that the others can repair. What was compacted is not read,
    /// and what comes from the others is sound.
    std::string on_start(error_code ec, start_report const& report, shadow_state const& found) {
        started = !ec;
        if (ec) {
            stopped = report.text;
            reason = ec;
            lost = damaged && ec == errc::store_corrupt;
            // The damage may have hit the configuration that says who could repair the log.
            bool const is_known = stopped.find(" is left ") == stopped.npos;
            if (!lost || may_be_lost || !is_known) return {};
            return "recovery: refuses to start on a damaged log that the other nodes could "
                   "repair: " +
                   stopped;
        }
        damaged = may_be_lost = false;
        auto const entry = std::exchange(rotten, {});
        bool const is_gone =
            entry.index.value <= found.base || (found.repairs() && !found.has(entry));
        if (is_gone) return {};
        return "recovery: starts without noticing the bit that the simulator flipped in " +
               (entry.index.value == disk_faults::never
                    ? "its only usable snapshot"
                    : "log entry " + std::to_string(entry.index.value));
    }

    /// Flips a bit of a committed entry that is durable, below a durable mark, or any bit of a
    /// segment that is not the newest. False if there is none yet, or if the node has not started:
    /// it may write anew what it finds.
    bool rot(shadow const& s, log_index committed, std::uint64_t amount,
             bool writes_directly = false) {
        if (amount >> 62U == 0) return rot_anywhere(amount);
        auto const last = std::min<std::uint64_t>(s.marked(), committed.value);
        auto const base = s.staged().base;
        if (last <= base || !started) return false;
        auto const index = base + 1 + amount % (last - base);
        log_id const entry{s.durable().log[index - 1].term, {index}};
        auto const found = disk.find_entry(entry.term, entry.index);
        if (!found || !found->body->settled(found->offset, found->size)) return false;
        auto const at = found->offset + (amount >> 32U) % found->size;
        if (writes_directly && may_be_written_again(s, found->body, at)) return false;
        found->body->damage(at);
        may_be_lost = may_be_lost || disk.ends_in(found->body);
        rotten = std::max(rotten, entry);
        return damaged = true;
    }
    /// A direct write repeats the sector in which the log ends from memory, and so mends a flipped
    /// bit there. Only a sector before that of the last durable entry's end is safe from it.
    bool may_be_written_again(shadow const& s, testing::file_ref const& body,
                              std::size_t at) const {
        constexpr auto sector = testing::file_body::sector;
        auto const& log = s.durable().log;
        auto const last = disk.find_entry(log.back().term, {log.size()});
        return !last || (last->body == body && (last->offset + last->size) / sector <= at / sector);
    }
    /// Of a byte that is not used any more nobody may notice it.
    bool rot_anywhere(std::uint64_t amount) {
        auto const found = disk.find_byte(amount);
        if (!started || !found || !found->body->settled(found->offset, 1)) return false;
        found->body->damage(found->offset);
        return damaged = true;
    }
    bool rot_snapshot(shadow const& s, std::uint64_t amount, bool may_lose) {
        auto const hit = spoilt.flip(disk, s, amount, may_lose);
        if (hit == spoilt_snapshots::effect::last)
            rotten = {{}, {disk_faults::never}}, damaged = true;
        return hit != spoilt_snapshots::effect::none;
    }
    disk_use use(shadow const& s) const { return {disk, spoilt, s}; }
    std::string excess_at_rest(shadow const& s, node_status const& now,
                               cluster_options const& o) const {
        // The node does not count on a snapshot that it could not read.
        return disk.told.reads == told_before.reads ? use(s).excess_at_rest(now, o) : "";
    }
};

/// A clock for this process, with a random offset and drift.
inline clock draw_clock(world& w, process& p, cluster_options const& o) {
    auto const drift = static_cast<std::uint64_t>(o.drift_ppm_most);
    auto const ppm = static_cast<std::int32_t>(w.dice().below(2 * drift + 1)) - o.drift_ppm_most;
    auto const offset = w.dice().between(duration{0}, std::chrono::seconds{4});
    return {w, p, offset, ppm, o.clock_step};
}

/// The position of the host whose node leads in the newest term and is alive; 0 if there is none.
template <class Hosts>
std::size_t newest_leader(Hosts const& hosts) {
    std::size_t best = 0;
    term newest;
    for (std::size_t n = 1; n < hosts.size(); ++n) {
        if (!hosts[n].alive()) continue;
        auto const s = hosts[n].node->status();
        if (!s.is_leader() || s.term < newest) continue;
        best = n;
        newest = s.term;
    }
    return best;
}

/// How far a node is, in one line.
inline std::string describe(node_status const& s) {
    auto const number = [](auto n) { return std::to_string(n.value); };
    auto const& snapshots = s.snapshots;
    auto const leader = s.leader ? " under leader " + number(s.leader) : " without a leader";
    return std::string{to_string(s.role)} + " in term " + number(s.term) +
           (s.is_leader() ? "" : leader) + "; last entry " + number(s.last_index) + ", committed " +
           number(s.commit) + ", applied " + number(s.applied) + ", compacted " + number(s.base) +
           (snapshots.from
                ? "; receiving a snapshot from node " + number(snapshots.from) + ": " +
                      std::to_string(snapshots.done) + " of " + std::to_string(snapshots.of)
                : "");
}

/// What a node that has nothing to do still holds; empty if that is nothing.
inline std::string what_is_held(node_status const& s) {
    if (s.pending_writes == 0 && s.pending_write_bytes == 0 && s.pending_reads == 0) return {};
    return std::to_string(s.pending_writes) + " writes of " +
           std::to_string(s.pending_write_bytes) + " bytes and " + std::to_string(s.pending_reads) +
           " reads (" + describe(s) + ")";
}

}  // namespace quorate::inline v1::sim

#endif
