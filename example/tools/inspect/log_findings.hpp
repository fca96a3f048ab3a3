// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_INSPECT_LOG_FINDINGS_HPP
#define QUORATE_EXAMPLE_INSPECT_LOG_FINDINGS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/driver/detail/start/type_record.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/log_stores/detail/entry_cursor.hpp>
#include <quorate/log_stores/detail/log_image.hpp>
#include <quorate/log_stores/detail/segment.hpp>
#include <quorate/log_stores/detail/segment_replay.hpp>
#include <quorate/log_stores/posix_files.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/snapshot_stores/detail/file_source.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace inspect {

namespace stores = quorate::log_stores;

/// A segment of a log, whether it still counts or a newer one has taken its place.
struct segment_finding {
    std::string file;
    std::uint64_t bytes = 0;
    bool counts = false;
    stores::segment_header header;  ///< default-made if it is damaged
};

/// What a write-ahead log says. It is only read: nothing is locked, cut or removed. So a node may
/// run on it meanwhile, and a damaged one stays as it is.
class log_findings {
public:
    explicit log_findings(std::string directory)
        : directory_{std::move(directory)}, stream_{files_, directory_} {}

    /// Reads all of it. A running node adds batches and removes segments, and for a moment that
    /// looks like damage. So what is wrong counts if a second look finds the same.
    quorate::failure read(quorate::work_progress& progress) {
        return read(progress, [] { return quorate::failure{}; });
    }
    /// The same, and `more()` is a part of each look. It reads entries, also before a damage.
    template <class More>
    quorate::failure read(quorate::work_progress& progress, More more) {
        quorate::failure before;
        for (int looks = 0; looks < looks_max; ++looks) {
            auto found = look(progress);
            if (!found || found.code == quorate::errc::store_corrupt)
                if (auto further = more(); !found) found = std::move(further);
            if (!found || found.text == before.text) return found;
            before = std::move(found);
        }
        return before;
    }

    std::vector<segment_finding> const& segments() const { return segments_; }
    /// After a failure: what the log says before the damage.
    stores::log_image const& image() const { return image_; }
    bool is_of_host() const {
        auto const& owner = image_.state.identity;
        return owner.node == stores::owner_host && owner.store;
    }
    std::string const& note() const { return note_; }

    /// Calls f(entry_view) for the entries from `first` to `last`. A failure names the one that
    /// cannot be read.
    template <class F>
    quorate::failure for_each_entry(quorate::log_index first, quorate::log_index last, F f) {
        auto const seed = stores::batch_seed(image_.state.identity.store);
        stores::entry_cursor<stream_type> cursor{stream_, image_.index, seed};
        std::vector<std::byte> bytes;
        for (auto i = first; i <= last; i = quorate::next(i)) {
            bytes.clear();
            if (!(i == first ? cursor.seek(i) : cursor.next()) || !cursor.copy(bytes))
                return stores::damage_at(stream_, cursor.at(), i, "the entry cannot be read");
            f(*quorate::decode_entry(bytes));
        }
        return {};
    }

private:
    using stream_type = stores::stream_reader<stores::posix_files>;
    static constexpr int looks_max = 5;

    quorate::failure look(quorate::work_progress& progress) {
        segments_.clear();
        image_ = {};
        std::vector<std::string> names;
        if (auto f = files_.list(directory_, names)) return f;
        std::ranges::sort(names);
        std::vector<stores::segment_name> all;
        for (auto const& name : names)
            if (auto const n = stores::parse_file_name(name)) all.push_back(*n);
        if (all.empty())
            return {quorate::errc::store_not_found,
                    directory_ + ": there is no log here; name the data directory of a server"};
        stream_.set_segments(stores::effective_segments(all));
        for (auto const& n : all) segments_.push_back(look_at(n));
        stores::segment_replay<stores::posix_files> log{stream_, image_};
        progress.bytes = progress.of = 0;
        auto bad = log.run({quorate::open_mode::must_exist, node(), {}, &progress});
        note_ = log.note();
        return bad;
    }
    segment_finding look_at(stores::segment_name const& n) {
        segment_finding s{stores::to_file_name(n), 0, false, {}};
        stores::posix_files::file file;
        std::vector<std::byte> head(stores::segment_header_size);
        std::size_t got = 0;
        if (files_.open(directory_ + "/" + s.file, stores::file_mode::read, file) ||
            files_.size(file, s.bytes) || files_.read(file, 0, head, got))
            return s;  // a running node has just removed it
        std::uint32_t version = 0;
        if (stores::decode_segment(head, s.header, version) != stores::segment_verdict::ok)
            s.header = {};
        s.counts = std::ranges::find(stream_.segments(), n) != stream_.segments().end();
        return s;
    }
    /// Whose log it is, by the first header that is whole.
    quorate::node_id node() const {
        for (auto const& s : segments_)
            if (auto const id = s.header.begin.state.identity.node) return id;
        return {};
    }

    stores::posix_files files_;
    std::string directory_;
    stream_type stream_;
    std::vector<segment_finding> segments_;
    stores::log_image image_;
    std::string note_;
};

/// The types that the commands of a directory were written with. Empty if it has no intact record
/// of them, as after an earlier release.
inline std::vector<quorate::driver::recorded_types::alternative> command_types(
    std::string const& directory, quorate::incarnation store) {
    constexpr std::size_t bytes_max = 1U << 20U;
    stores::system_files files;
    stores::system_files::file file;
    std::vector<std::byte> bytes;
    if (files.open(directory + "/command_types", stores::file_mode::read, file) ||
        quorate::snapshot_stores::read_part(files, file, 0, bytes_max, bytes))
        return {};
    auto record = quorate::driver::recorded_types_from(bytes);
    if (!record || record->store != store) return {};
    return std::move(record->alternatives);
}

}  // namespace inspect

#endif
