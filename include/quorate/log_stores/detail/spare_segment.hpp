// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_SPARE_SEGMENT_HPP
#define QUORATE_LOG_STORES_DETAIL_SPARE_SEGMENT_HPP

#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/detail/record_format.hpp>
#include <quorate/log_stores/detail/segment.hpp>
#include <quorate/log_stores/detail/store_directory.hpp>
#include <quorate/log_stores/files.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::log_stores {

/// The file for the next segment: one that compaction freed, as it is. A sync that overwrites it
/// takes half as long as one that takes new space. And a start needs no space: otherwise a log on a
/// full disk could not be opened and then cut.
///
/// The old batches stay in it until new ones are written over them, and none of them can count
/// again. Each names its place in the stream, and no place of an older segment is that of the same
/// byte in a newer one. None knows the stream to be durable beyond the end of a newer one, either.
/// That holds for what compaction freed. A segment that an opening replaced never becomes a spare:
/// the segment after it may have the same base (rule: spares-are-older).
template <class Files>
class spare_segment {
public:
    spare_segment(Files const& files, std::string const& directory, std::uint64_t segment_bytes)
        : files_{files},
          directory_{directory},
          path_{codecs::concat({directory, "/", spare_name})},
          segment_bytes_{segment_bytes} {}

    /// Takes the spare of an earlier run, if there is one.
    failure open(bool is_there) {
        close();
        return is_there ? use() : failure{};
    }
    void close() {
        file_ = {};
        size_ = 0;
    }

    /// Makes a spare of the file of a segment that compaction freed. If there is one already, or
    /// the file is too large, it is removed. Precondition: nobody reads it any more.
    failure take(std::string const& segment) {
        if (size_ != 0) return files_.remove(segment);
        if (auto f = files_.rename(segment, path_)) return f;
        auto f = use();
        return f.code == errc::store_shortage || segment_bytes_ < size_ ? give_up() : f;
    }
    /// Must `settle` be called before it can be used?
    bool is_unsettled() const { return size_ != 0 && !is_settled_; }
    /// Makes its name durable. If a crash gave the old name back, a new segment would stand where
    /// the log has an old one. Gives the spare up if there is no descriptor for that: clients would
    /// wait for one.
    failure settle() {
        auto f = files_.sync_directory(directory_);
        is_settled_ = !f;
        return f.code == errc::store_shortage ? give_up() : f;
    }

    /// Begins a segment with that path: in the spare, or in a new file if there is none.
    failure begin(segment_writer<Files>& segment, std::string const& path,
                  segment_header const& h) {
        if (is_unsettled())
            if (auto f = settle()) return f;
        if (size_ == 0) return segment.create(path, h);
        if (auto f = files_.rename(path_, path)) return f;
        auto f = segment.reuse(std::move(file_), size_, h);
        segment.renamed(path);
        close();
        return f;
    }

private:
    failure give_up() {
        close();
        return files_.remove(path_);
    }
    failure use() {
        is_settled_ = false;
        auto f = files_.open(path_, file_mode::update, file_);
        return f ? f : files_.size(file_, size_);
    }

    Files files_;
    std::string directory_;
    std::string path_;
    std::uint64_t segment_bytes_;
    typename Files::file file_{};
    std::uint64_t size_ = 0;  ///< 0: there is no spare
    bool is_settled_ = false;
};

}  // namespace quorate::inline v1::log_stores

#endif
