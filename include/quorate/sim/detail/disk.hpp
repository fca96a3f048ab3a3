// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_DISK_HPP
#define QUORATE_SIM_DETAIL_DISK_HPP

#include <array>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <quorate/entry.hpp>
#include <quorate/log_stores/detail/segment.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/sim/detail/executor.hpp>
#include <quorate/sim/detail/world.hpp>
#include <quorate/sim/random.hpp>
#include <quorate/space.hpp>
#include <quorate/testing/detail/memory_disk.hpp>
#include <quorate/types.hpp>
#include <ranges>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::sim {

/// What can happen to one direct write.
enum class write_fault : std::uint8_t {
    none,
    refused,       ///< the device does not take it
    cut_short,     ///< only its first blocks are written
    rejected,      ///< it fails with an error that concerns only direct writes
    io_error,      ///< it fails as a sync does
    late,          ///< it takes up to 20 ms longer
    early_signal,  ///< a signal comes before its completion, and another one after it
    late_signal,   ///< its signal comes up to 20 ms after its completion
};

/// Faults that a test asks of one disk.
struct disk_faults {
    static constexpr std::uint64_t never = std::numeric_limits<std::uint64_t>::max();
    std::uint64_t bytes_max = never;          ///< of all files together; beyond: store_full
    std::uint64_t syncs_until_error = never;  ///< so many more succeed; the next one fails
    bool reads_fail = false;                  ///< an input/output error, whatever is read
    bool short_of_files = false;              ///< no file or directory can be opened
    /// So many more changes happen; the process dies in the next one.
    std::uint64_t crash_after = never;
    /// What happens to the next direct write; if empty, the dice decide.
    std::optional<write_fault> next_write{};
    bool next_wait_fails = false;  ///< the next wait for a signal ends with an error
};

/// How often a disk has reported such a fault to a process. A fault that was not reported has
/// harmed no process.
struct disk_errors {
    std::uint64_t full = 0;
    std::uint64_t syncs = 0;
    std::uint64_t reads = 0;
    std::uint64_t shortages = 0;
};

/// What has happened to the direct writes to a disk, and to their signals.
struct direct_writes {
    std::uint64_t confirmed = 0;
    std::uint64_t refused = 0;
    std::uint64_t cut_short = 0;
    std::uint64_t rejected = 0;
    std::uint64_t failed = 0;  ///< with an input/output error
    std::uint64_t late = 0;
    std::uint64_t early_signals = 0;  ///< a node woke up while its write was in flight
    std::uint64_t late_signals = 0;
    std::uint64_t refused_signals = 0;  ///< a node got no descriptor for its signal
    std::uint64_t failed_waits = 0;
    std::uint64_t without_signal = 0;  ///< a job waited for the write
    std::uint64_t crashes = 0;         ///< of a process with a write in flight

    using counter = std::pair<std::string_view, std::uint64_t direct_writes::*>;
    static constexpr std::array<counter, 12> counters() {
        return {{{"completed", &direct_writes::confirmed},
                 {"refused at submission", &direct_writes::refused},
                 {"partly written", &direct_writes::cut_short},
                 {"rejected after submission", &direct_writes::rejected},
                 {"failed with an I/O error", &direct_writes::failed},
                 {"completed late", &direct_writes::late},
                 {"notified before completion", &direct_writes::early_signals},
                 {"notified late", &direct_writes::late_signals},
                 {"no descriptor for notifications", &direct_writes::refused_signals},
                 {"failed waits for a notification", &direct_writes::failed_waits},
                 {"awaited by a blocking call", &direct_writes::without_signal},
                 {"interrupted by a crash", &direct_writes::crashes}}};
    }
    direct_writes& operator+=(direct_writes const& other) {
        for (auto const& c : counters()) this->*c.second += other.*c.second;
        return *this;
    }
};

/// One node's disk. It outlives the processes on it; `sim::files` is the view of one process.
class disk : public testing::memory_disk {
public:
    disk_faults faults;
    disk_errors told;
    direct_writes direct;
    latency const* speed = nullptr;  ///< of direct writes; null: they take no time
    /// The size in bytes that `space` reports. Only `faults.bytes_max` limits the files.
    std::uint64_t capacity = 1U << 30U;

    /// What `faults.bytes_max` leaves of the disk; nothing without that fault.
    std::optional<disk_space> space() const {
        if (faults.bytes_max == disk_faults::never) return std::nullopt;
        return disk_space{bytes() < faults.bytes_max ? faults.bytes_max - bytes() : 0, capacity};
    }

    /// The process died: its bytes stay in the cache, its locks are gone.
    void process_ended() { locks_.clear(); }

    enum class loss : std::uint8_t { all, some, none };
    /// The machine lost power. Each unsynced sector and name survives or not by itself; now and
    /// then a sector is torn.
    void lose_power(random& dice) {
        auto const style = dice.below(4);
        lose_power(dice, style == 0 ? loss::all : style == 1 ? loss::none : loss::some);
    }
    void lose_power(random& dice, loss what) {
        process_ended();
        auto const survives = [&] {
            return what == loss::none || (what == loss::some && dice.chance(1, 2));
        };
        memory_disk::lose_power(
            survives, [&](testing::file_body const&, std::size_t) -> std::size_t {
                if (!survives()) return 0;
                bool const torn = what == loss::some && dice.chance(1, 16);
                return torn ? dice.below(testing::file_body::sector) : testing::file_body::sector;
            });
    }
    /// The disk was replaced by an empty one.
    void wipe() {
        process_ended();
        static_cast<memory_disk&>(*this) = {};
    }
    /// A disk of its own with the same bytes, without the faults that are under way.
    disk copy() const {
        disk other;
        static_cast<memory_disk&>(other) = twin();
        return other;
    }

    struct place {
        testing::file_ref body;
        std::size_t offset = 0;
        std::size_t size = 0;
    };
    /// Where an entry stands; nothing if no file holds it. If it stands at several places, since an
    /// entry that was cut off may be written again, the last one counts.
    std::optional<place> find_entry(term t, log_index i) const {
        for (auto const& [path, body] : std::views::reverse(names())) {
            if (!path.ends_with(log_stores::segment_suffix)) continue;  // a spare has old entries
            bytes_view const bytes{body->seen()};
            for (auto at = bytes.size(); at-- != 0;) {
                auto const h = codecs::peek_entry(bytes.subspan(at));
                if (!h || h->index != i || h->term != t || !decode_entry(bytes.subspan(at)))
                    continue;
                return place{body, at, h->encoded_size()};
            }
        }
        return std::nullopt;
    }

    /// Does the log end in this file?
    bool ends_in(testing::file_ref const& body) const {
        testing::file_ref newest;
        for (auto const& [path, other] : names())
            if (path.ends_with(log_stores::segment_suffix)) newest = other;
        return body == newest;
    }
    /// A byte of a segment behind which another one begins, as these random bits choose it. Nothing
    /// if there is no such segment.
    std::optional<place> find_byte(std::uint64_t amount) const {
        std::vector<place> all;
        for (auto const& [path, body] : names())
            if (path.ends_with(log_stores::segment_suffix)) all.push_back({body, 0, 1});
        if (all.size() < 2) return std::nullopt;
        auto found = all[amount % (all.size() - 1)];  // names are in order
        found.offset = (amount >> 32U) % found.body->seen().size();
        return found;
    }

private:
    friend class files;

    std::map<std::string, process*> locks_;
};

}  // namespace quorate::inline v1::sim

#endif
