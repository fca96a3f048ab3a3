// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_START_SNAPSHOT_CLAIM_HPP
#define QUORATE_DRIVER_DETAIL_START_SNAPSHOT_CLAIM_HPP

#include <quorate/codecs/uuid_text.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/hosted/hosting_traits.hpp>
#include <quorate/driver/detail/start/directories.hpp>
#include <quorate/driver/detail/start/type_record.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/node/detail/file_policies.hpp>
#include <quorate/node/options.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// Reserves a directory of snapshots for one log, if that log's own lock and identity do not guard
/// it. A second node would delete the snapshots that the first needs, and overwrite its records
/// (rule: snapshots-have-one-owner). `acquire` and `release` block.
template <class Files>
class snapshot_claim {
public:
    /// With an empty `directory` it does nothing. A log that `is_durable` keeps the directory while
    /// its node is stopped, too.
    snapshot_claim(Files files, std::string const& directory, bool is_durable)
        : files_{std::move(files)},
          directory_{directory.empty() ? "" : log_stores::resolved<Files>(directory)},
          is_durable_{is_durable} {}

    /// Creates and locks the directory. Fails with store_locked or store_foreign if another log has
    /// it. It may be called again for the same log.
    [[gnu::cold]] failure acquire(recovered_log const& opened) {
        if (directory_.empty()) return {};
        auto const& log = opened.identity;
        release();
        if (auto f = files_.make_directory(directory_)) return f;
        if (auto f = files_.lock(directory_ + "/owner.lock", lock_)) {
            if (f.code == errc::store_locked)
                f.text = "snapshots.directory: each node needs its own: " + f.text;
            return f;
        }
        record_file<Files> file{files_, directory_, "owner"};
        std::vector<recorded_types::alternative> rows;
        // A file that another file policy has written counts as damaged, and is written again.
        if (auto f = file.read({}, rows); f && f.code != errc::store_corrupt) return f;
        recorded_types::alternative const own{log.node.value, to_text(log.store)};
        if (rows.empty()) return is_durable_ ? file.write({own}) : failure{};
        if (rows.front() == own) return {};
        return {
            errc::store_foreign,
            codecs::concat(
                {"snapshots.directory: ", directory_, " belongs to store ", rows.front().text,
                 " of node ", rows.front().fingerprint, ", but this node's log belongs to store ",
                 own.text, "; give each node its own directory; ",
                 // A log with entries may need these very snapshots.
                 opened.last ? "" : "if that log was deleted, delete this directory too; ",
                 "if these are this log's snapshots, or a copy of them, delete only ",
                 file.path()})};
    }
    void release() { lock_ = {}; }

private:
    Files files_;
    std::string directory_;
    bool is_durable_;
    typename Files::file lock_;
};

/// For a host's replica, whose host guards all directories, and for a simulated node.
struct no_snapshot_claim {
    static failure acquire(recovered_log const&) { return {}; }
    static void release() {}
};

/// The claim of a node with these completed options.
template <class Policies>
auto make_snapshot_claim([[maybe_unused]] node_options<Policies> const& o) {
    using files = decltype(option_checks::first_file_policy(o.snapshots));
    if constexpr (is_hosted<Policies> || simulating_files<files>) return no_snapshot_claim{};
    else
        return snapshot_claim<files>{
            option_checks::first_file_policy(o.snapshots),
            driver::has_unguarded_snapshots(o) ? driver::directory_in(o.snapshots) : "",
            !log_stores::volatile_log<typename Policies::log_store>};
}
template <class Policies>
using snapshot_claim_of =
    decltype(driver::make_snapshot_claim(std::declval<node_options<Policies> const&>()));

}  // namespace quorate::inline v1::driver

#endif
