// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_OWN_STORE_RUN_RECORD_HPP
#define QUORATE_DRIVER_DETAIL_OWN_STORE_RUN_RECORD_HPP

#include <cstdint>
#include <optional>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/types.hpp>
#include <string>

/// What a node records of the program's store, and what the next start concludes from it
/// (rule: stores-have-a-history). doc/contributing/formats/wal.md has the format. Pure.
namespace quorate::inline v1::driver {

enum class store_state : std::uint8_t {
    unknown,      ///< it may have data without a position
    positioned,   ///< it began empty or has synced a position, so it has one if it has data
    loading,      ///< a snapshot is replacing it, or must do so
    uncommitted,  ///< as `positioned`, but a turn has ended without its commit
    untracked,    ///< a machine that keeps no position has changed it
    unrecorded,   ///< the log was opened by a program that did not update this record
};

struct run_record {
    /// `refuted` while the program still has the version that saved the rejected snapshot.
    static constexpr log_index all{~std::uint64_t{0}};

    start_number start;         ///< the opening of the log that wrote it
    std::uint32_t version = 0;  ///< `machine_traits::newest_version` of that program
    store_state state = store_state::unknown;
    std::uint64_t process = 0;  ///< in which the store may have uncommitted changes; 0: none
    log_index unchecked;        ///< a received snapshot that has not matched its digest yet
    log_index refuted;          ///< this node's snapshots up to here must not be loaded in place

    // These describe a stop after a whole turn, and are empty otherwise.
    log_id stopped_at;
    std::string token;  ///< which a `resuming_machine` has in its store
    std::uint64_t payload_bytes = 0;
    std::string wrappers;  ///< the sessions and the time

    bool is_positioned() const {
        return state == store_state::positioned || state == store_state::uncommitted;
    }
    /// Whether a position that was committed earlier may be false.
    bool is_doubtful() const {
        return state == store_state::untracked || state == store_state::unrecorded;
    }
    void forget_stop() {
        stopped_at = {};
        token = wrappers = {};
    }
    [[gnu::cold]] void encode(writer& out) const {
        out.number(start);
        out.u32(version);
        out.u8(static_cast<std::uint8_t>(state));
        out.u64(process);
        out.number(unchecked);
        out.number(refuted);
        out.number(stopped_at.term);
        out.number(stopped_at.index);
        out.text(token);
        out.u64(payload_bytes);
        out.text(wrappers);
    }
    /// Nothing if the bytes are invalid. Later releases may append fields.
    [[gnu::cold]] static std::optional<run_record> decode(reader& in) {
        run_record r;
        r.start = in.number<start_number>();
        r.version = in.u32();
        r.state = static_cast<store_state>(in.u8());
        r.process = in.u64();
        r.unchecked = in.number<log_index>();
        r.refuted = in.number<log_index>();
        r.stopped_at.term = in.number<term>();
        r.stopped_at.index = in.number<log_index>();
        r.token = in.text();
        r.payload_bytes = in.u64();
        r.wrappers = in.text();
        if (!in.ok() || store_state::unrecorded < r.state) return std::nullopt;
        return r;
    }
};

/// What is still true of a record when a program of this version opens a log that ends at `last`.
inline run_record carried_over(run_record r, start_number start, log_index last,
                               std::uint32_t version) {
    bool const has_gap = r.start.value + 1 != start.value;
    if (has_gap) r.state = store_state::unrecorded;
    if (has_gap || r.version != version) r.token.clear();
    if (r.version != version && r.refuted == run_record::all) r.refuted = last;
    return r;
}

enum class position_verdict : std::uint8_t { trust, rebuild, refuse };

/// What a start knows besides the record.
struct position_facts {
    log_id found;  ///< the machine's position, which the log holds
    bool loads_in_place = false;
    bool can_rebuild = false;  ///< from a snapshot, or from the whole log
    std::uint64_t process = 0;
};

/// Whether a durable machine's store still has the state of its position.
constexpr position_verdict judge_position(run_record const& last, position_facts const& now) {
    using enum position_verdict;
    auto const if_possible = now.can_rebuild ? rebuild : trust;
    // Any other machine drops its uncommitted changes when it is destroyed.
    bool const may_be_open = now.loads_in_place && last.process == now.process;
    switch (last.state) {
        case store_state::untracked: return rebuild;
        case store_state::loading:
        case store_state::uncommitted:
            return may_be_open && !now.can_rebuild ? refuse : if_possible;
        case store_state::unrecorded: {
            // Only a durable machine moves the position. A second database may not fit the disk.
            bool const has_moved = last.stopped_at.index && last.stopped_at != now.found;
            return has_moved && !now.loads_in_place ? trust : if_possible;
        }
        case store_state::unknown:
        case store_state::positioned: break;
    }
    return may_be_open ? if_possible : trust;
}

}  // namespace quorate::inline v1::driver

#endif
