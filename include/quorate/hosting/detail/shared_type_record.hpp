// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_SHARED_TYPE_RECORD_HPP
#define QUORATE_HOSTING_DETAIL_SHARED_TYPE_RECORD_HPP

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <mutex>
#include <optional>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/driver/detail/start/type_record.hpp>
#include <quorate/failure.hpp>
#include <quorate/known_types.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/types.hpp>
#include <string>

namespace quorate::inline v1::hosting {

/// One type record for all groups of a host, which have the same state machine type. It covers the
/// highest level at which any group has stored a command (rule: types-checked-at-open).
template <class Files>
class shared_type_record {
public:
    /// What a replica uses in place of its own `driver::type_record`. The shared record must
    /// outlive it.
    class replica_view {
    public:
        replica_view(shared_type_record& shared, bool is_covered)
            : shared_{&shared}, is_covered_{is_covered} {}

        static failure open(incarnation) { return {}; }
        /// The record may have been made for another group, so each replica scans its own log.
        static bool has_matched() { return false; }
        /// Does not block, even while another replica writes the record. If it returns true,
        /// `write` must follow.
        bool extend_to(std::uint32_t level) {
            if (!is_covered_ || !shared_->record_ || levels::covers(shared_->level_, level))
                return false;
            wanted_ = level;
            ++shared_->writes_begun_;
            return true;
        }
        /// Catches exceptions itself, so that a failed write also counts as ended.
        failure write() {
            auto bad = driver::guarded("the file policy", [&] { return shared_->write(wanted_); });
            ++shared_->writes_ended_;
            return bad;
        }

    private:
        shared_type_record* shared_;
        std::uint32_t wanted_ = 0;
        bool is_covered_;
    };

    /// Reads the record, and fails with wrong_policies if this program's types differ. Call it
    /// before any replica starts. `machine` must outlive this object. Blocks.
    [[gnu::cold]] failure open([[maybe_unused]] Files const& files,
                               [[maybe_unused]] std::string const& directory,
                               [[maybe_unused]] driver::machine_traits const& machine,
                               [[maybe_unused]] incarnation store) {
        fingerprint_ = machine.fingerprint;
        if constexpr (log_stores::resolving_files<Files>)
            return driver::guarded("the file policy", [&] {
                return record_.emplace(files, directory, machine).open(store);
            });
        else return {};
    }
    /// The commands of a catalog are not the program's, so they must not extend the record.
    replica_view view(driver::machine_traits const& machine) {
        return replica_view{*this, machine.fingerprint == fingerprint_};
    }
    /// A write counts as begun while it still waits for a thread. May be called from any thread.
    std::uint64_t writes_begun() const { return writes_begun_; }
    std::uint64_t writes_ended() const { return writes_ended_; }

private:
    /// Blocks. Several replicas may call it at once.
    [[gnu::cold]] failure write(std::uint32_t level) {
        std::lock_guard const lock{guard_};
        std::uint32_t const before = level_;
        auto const both = std::max(before & levels::alternatives, level & levels::alternatives) |
                          ((before | level) & ~levels::alternatives);
        if (record_ && record_->extend_to(both))
            if (auto f = record_->write()) return f;
        level_ = both;
        return {};
    }

    std::mutex guard_;                                  ///< protects the value of `record_`
    std::optional<driver::type_record<Files>> record_;  ///< none unless the files are real
    std::atomic<std::uint32_t> level_{0};               ///< the record covers it
    std::atomic<std::uint64_t> writes_begun_{0};
    std::atomic<std::uint64_t> writes_ended_{0};
    std::uint64_t fingerprint_ = 0;  ///< of the program's state machine
};

}  // namespace quorate::inline v1::hosting

#endif
