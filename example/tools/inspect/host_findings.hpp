// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_INSPECT_HOST_FINDINGS_HPP
#define QUORATE_EXAMPLE_INSPECT_HOST_FINDINGS_HPP

#include <algorithm>
#include <cstdint>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/entry.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/detail/group_image.hpp>
#include <quorate/hosting/detail/records.hpp>
#include <quorate/hosting/detail/replay.hpp>
#include <quorate/hosting/detail/replica_directories.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <utility>
#include <vector>
#include "log_findings.hpp"
#include "snapshot_findings.hpp"

namespace inspect {

namespace hosting = quorate::hosting;

/// One replica of a host. It refers to the `host_findings` that gave it.
struct group_findings {
    hosting::group_image const& image;
    stores::log_state state;  ///< `start` counts the starts of the host
    std::string snapshot_directory;

    std::vector<quorate::stored_configuration> const& configurations() const {
        return image.log.outline().configurations;
    }
    /// Reads and checks all its snapshots. The newest comes last.
    std::vector<snapshot_finding> snapshots(quorate::work_progress& progress) const {
        auto all = look_around(snapshot_directory, progress);
        if (auto const& s = image.state)  // the log's checksums cover it
            all.push_back({"(in the log)", s->id(), false, s->head(), {}});
        std::ranges::stable_sort(all, {}, [](auto const& s) { return s.id.at; });
        return all;
    }
    /// As `log_findings::for_each_entry`.
    template <class F>
    quorate::failure for_each_entry(quorate::log_index first, quorate::log_index last, F f) const {
        if (last < first) return {};
        quorate::entry_runs runs;
        image.log.load(first, static_cast<std::uint32_t>(last - first + 1), ~std::uint64_t{0},
                       runs);
        for (auto const& run : runs) quorate::for_each_entry(run, f);
        return {};
    }
};

/// The groups in the log of a host. Like `log_findings`, it only reads.
class host_findings {
public:
    explicit host_findings(std::string directory) : directory_{std::move(directory)} {}

    /// Replays the records of a log that was just read. After a failure, the groups are as they
    /// were before the damage. The log of a node has no groups.
    quorate::failure read(log_findings& log) {
        images_ = {};
        state_ = log.image().state;
        if (!log.is_of_host()) return {};
        auto bad = read_label(log.image().configurations);
        if (bad.code != quorate::errc::store_version)
            if (auto further = replay(log); !bad) bad = std::move(further);
        if (bad) bad.text = directory_ + ": " + bad.text;
        return bad;
    }

    /// None if the log has no label yet, or has lost it.
    quorate::node_id id() const { return id_; }
    hosting::thread_share thread() const { return thread_; }
    /// The number of the catalog's own group; none if the host has no catalog.
    quorate::group_id catalog() const { return catalog_; }
    std::vector<quorate::group_id> groups() const { return images_.groups(); }
    std::optional<group_findings> find(quorate::group_id group) const {
        auto const image = images_.find(group);
        if (!image) return std::nullopt;
        auto const log = image->log.contents();
        return group_findings{
            *image,
            {{id_, image->store, log.identity.cluster},
             state_.start,
             log.ballot,
             log.joined,
             log.base,
             image->log.id_at(log.last)},
            hosting::replica_directories{stores::posix_files{}, directory_}.snapshots_of(*image)};
    }

private:
    quorate::failure read_label(std::vector<quorate::stored_configuration> const& found) {
        if (!state_.last.index) return {};
        if (found.size() != 1)
            return {
                quorate::errc::store_corrupt,
                "the label is missing, which is the log's record of its host; the log is damaged, "
                "so replace this host with one that has a new ID and an empty directory"};
        auto [id, bad] = hosting::records::decode_label(found.front().payload.view(), &thread_);
        id_ = id;
        return std::move(bad);
    }
    quorate::failure replay(log_findings& log) {
        hosting::replay records{quorate::log_index{1} < state_.base.index};
        quorate::failure bad;
        auto const unread = log.for_each_entry(
            quorate::next(state_.base.index), state_.last.index, [&](quorate::entry_view const& e) {
                if (bad || e.header.kind != quorate::entry_kind::command) return;
                bad = records.take(e.payload, {e.header.index});
                if (bad)
                    bad.text =
                        quorate::codecs::concat({"entry ", e.header.index.value, ": ", bad.text});
            });
        catalog_ = records.catalog().group;
        auto const unfinished = records.finish(images_);
        return bad ? bad : unread ? unread : unfinished;
    }

    std::string directory_;
    quorate::node_id id_;
    hosting::thread_share thread_;
    quorate::group_id catalog_;
    stores::log_state state_;  ///< of the shared log
    hosting::image_list images_;
};

}  // namespace inspect

#endif
