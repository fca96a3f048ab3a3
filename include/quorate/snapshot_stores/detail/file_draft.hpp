// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SNAPSHOT_STORES_DETAIL_FILE_DRAFT_HPP
#define QUORATE_SNAPSHOT_STORES_DETAIL_FILE_DRAFT_HPP

#include <algorithm>
#include <array>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/snapshot_stores/detail/chunk_order.hpp>
#include <quorate/snapshot_stores/detail/file_format.hpp>
#include <quorate/snapshot_stores/detail/file_source.hpp>
#include <quorate/snapshot_stores/detail/linked_ranges.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::snapshot_stores {

template <class Files>
class file_draft;
template <class Files, auto Link, auto Stamp>
class range_writer;
template <class Files>
class range_checksums;

/// What a draft does with an immutable file.
enum class link_result : std::uint8_t {
    copied,  ///< its bytes are written, like all others
    linked,  ///< its bytes are only needed for the checksums
    reused,  ///< its bytes are not needed, because the previous snapshot has the checksums
};

/// How a draft reaches `range_writer`, which only programs with linked snapshots compile.
template <class Files>
struct range_functions {
    void (*reuse_from)(file_draft<Files>&, snapshot_id const& previous);
    bool (*has_reused)(file_draft<Files> const&, std::uint32_t chunk);
    failure (*link)(file_draft<Files>&, std::uint64_t at, std::uint64_t size, char const* path,
                    link_result& out);
    failure (*write)(file_draft<Files>&, bytes_view head, snapshot_chunk const&);
    /// Also sets the checksum.
    failure (*write_reused)(file_draft<Files>&, snapshot_chunk&);
    /// Reads what an earlier draft has left of the next chunk.
    failure (*read_next)(file_draft<Files>&, std::vector<std::byte>& out);
    failure (*seal)(file_draft<Files>&, writer& table);
};
/// The driver can name this type without knowing any file policy.
struct system_range_functions : range_functions<log_stores::posix_files> {};

/// A snapshot file under a name that does not count yet.
template <class Files>
class file_draft {
public:
    /// So many bytes are written before they are synced. The log on the same disk waits behind what
    /// is not. While 1 GiB was saved, 99 % of the writes of `kv` took at most 37 ms; 63 ms with
    /// 8 MiB; 18 to 28 ms undisturbed (ext4 on a virtual disk). One sync at the end held up the log
    /// for a second.
    static constexpr std::uint64_t unsynced_bytes_max = 1U << 20U;

    file_draft() = default;
    /// `promised` is what another node sends; nothing for a state of this node.
    file_draft(Files const& files, std::string path, snapshot_head head,
               std::optional<snapshot_digest> const& promised,
               range_functions<Files> const* linking = nullptr)
        : files_{files},
          path_{std::move(path)},
          head_{std::move(head)},
          order_{head_.chunk_bytes, promised},
          linking_{linking} {}

    snapshot_head const& head() const { return head_; }
    std::uint32_t chunks() const { return order_.digest().chunks; }
    failure write(snapshot_chunk const& c) {
        if (failed_) return failed_;
        if (auto const wrong = order_.judge(c); !wrong.empty())
            return {errc::store_corrupt, codecs::concat({path_, ": ", wrong})};
        writer front;
        encode_chunk_head(front, c);
        failed_ = linking_ ? linking_->write(*this, front.view(), c)
                           : put(layout_.place_of(c.number), front.view(), c.bytes);
        return end_chunk(c);
    }
    /// Lets `write` fill only the page cache, if the system can write back a file in pieces. Call
    /// `write_back` after the last `write` then, or `seal` would hold up a log on the same disk.
    /// At most `bytes_max` stay unsynced: the kernel may write them all at once, ahead of that log.
    void postpone_syncs(std::uint64_t bytes_max = 256U << 20U) {
        pacing_ = pacing::postponed;
        postponed_bytes_max_ = std::max(bytes_max, unsynced_bytes_max);
    }
    /// Lets the device write each piece while the next one is prepared, and leaves the sync to
    /// `seal`, if the system can. Two pieces may then be ahead of a log on the same disk.
    void overlap_writes() { pacing_ = pacing::overlapped; }
    /// Syncs the postponed pieces, one at a time. Each counts as one byte of `progress`, which can
    /// also end the call.
    failure write_back([[maybe_unused]] work_progress& progress) {
        if constexpr (has_write_back)
            while (!failed_ && pacing_ == pacing::postponed &&
                   2 * unsynced_bytes_max <= unsynced_) {
                failed_ = progress.pass(1);
                if (!failed_) failed_ = files_.sync_range(file_, take_piece(), unsynced_bytes_max);
            }
        return failed_;
    }
    /// Lets `link_range` reuse the checksums of this snapshot, which must be in the same store.
    void reuse_from(snapshot_id const& previous) {
        if (linking_) linking_->reuse_from(*this, previous);
    }
    /// Whether this chunk of that snapshot has linked bytes, all of which are reused.
    bool has_reused(std::uint32_t chunk) const {
        return linking_ && linking_->has_reused(*this, chunk);
    }
    /// Announces that the state's bytes from `at` on are those of a file that never changes. They
    /// must still be passed to `write`, which reports any failure. Preconditions: the draft is of
    /// this node's state, and has not got these bytes yet.
    link_result link_range(std::uint64_t at, std::uint64_t size, char const* path) {
        assert(failed_ || (!order_.promised() && order_.digest().bytes <= at));
        auto result = link_result::copied;
        if (linking_ && !failed_) failed_ = linking_->link(*this, at, size, path, result);
        return result;
    }
    /// In place of `write`, for a chunk that overlaps a reused range. Within that range, `bytes`
    /// are ignored.
    failure write_reused(bytes_view bytes) {
        assert(linking_ && bytes.size() <= head_.chunk_bytes);
        snapshot_chunk c{chunks(), 0, bytes};
        if (!failed_) failed_ = linking_->write_reused(*this, c);
        return end_chunk(c);
    }

    // For the store:

    /// Makes the file and writes the head.
    failure create() {
        if (auto f = files_.open(path_, log_stores::file_mode::create, file_)) return f;
        auto const head = encoded_head();
        return put(0, head.view(), {});
    }
    /// Goes on with a file that an earlier draft left. Chunks that are found are written again:
    /// the disk need not have what the cache shows, and a sync would not write it a second time
    /// (rule: found-is-not-durable; Z63). `is_same` is false if the file has another head.
    failure resume(std::uint32_t chunks_max, bool& is_same) {
        if (auto f = files_.open(path_, log_stores::file_mode::update, file_)) return f;
        std::vector<std::byte> found;
        auto const head = encoded_head();
        if (auto f = read_part(files_, file_, 0, head.size(), found)) return f;
        is_same = std::ranges::equal(found, head.view());
        if (!is_same) return {};
        if (auto f = put(0, head.view(), {})) return f;
        for (std::uint32_t n = 0; n < chunks_max; ++n) {
            auto const size = chunk_head_size + head_.chunk_bytes;
            if (auto f = linking_ ? linking_->read_next(*this, found)
                                  : read_part(files_, file_, layout_.place_of(n), size, found))
                return f;
            auto const chunk = decode_found(n, found);
            if (!chunk || !order_.judge(*chunk).empty()) return {};
            if (auto f = write(*chunk)) return f;
        }
        return {};
    }
    /// Writes the foot and makes the file durable. The same again does no harm, but fails if
    /// there are linked ranges.
    failure seal() {
        if (failed_) return failed_;
        if (auto const wrong = order_.judge_all(); !wrong.empty())
            return {errc::store_corrupt, codecs::concat({path_, ": ", wrong})};
        writer foot;
        if (linking_) failed_ = linking_->seal(*this, foot);
        if (failed_) return failed_;
        encode_foot(foot, order_.digest());
        failed_ = put(layout_.foot_of(order_.digest()) - ranges_.bytes(), foot.view(), {});
        if (!failed_) failed_ = sync();
        return failed_;
    }
    snapshot_id id() const { return {head_.base.at, order_.digest()}; }
    std::string const& path() const { return path_; }

private:
    template <class, auto, auto>
    friend class range_writer;

    /// What happens when a piece of `unsynced_bytes_max` is full.
    enum class pacing : std::uint8_t { synced, postponed, overlapped };
    static constexpr bool has_write_back = requires(Files& files, typename Files::file& f) {
        files.can_write_back(f);
        files.sync_range(f, 0, 0);
        files.start_write_back(f, 0, 0);
        files.write_back(f, 0, 0);
    };

    failure end_chunk(snapshot_chunk const& c) {
        if (!failed_ && unsynced_bytes_max <= unsynced_) failed_ = end_pieces();
        if (!failed_) order_.add(c);
        return failed_;
    }
    failure end_pieces() {
        if constexpr (has_write_back) {
            if (pacing_ != pacing::synced && !std::exchange(has_probed_, true) &&
                (linking_ || !files_.can_write_back(file_)))
                pacing_ = pacing::synced;
            while (pacing_ == pacing::postponed && postponed_bytes_max_ < unsynced_)
                if (auto f = files_.sync_range(file_, take_piece(), unsynced_bytes_max)) return f;
            while (pacing_ == pacing::overlapped && unsynced_bytes_max <= unsynced_) {
                auto const at = take_piece();
                files_.start_write_back(file_, at, unsynced_bytes_max);
                if (at == 0) continue;
                if (auto f = files_.write_back(file_, at - unsynced_bytes_max, unsynced_bytes_max))
                    return f;
            }
            if (pacing_ != pacing::synced) return {};
        }
        return sync();
    }
    /// Returns the offset of the oldest piece that has not gone to the device.
    std::uint64_t take_piece() {
        unsynced_ -= unsynced_bytes_max;
        return std::exchange(taken_, taken_ + unsynced_bytes_max);
    }
    writer encoded_head() {
        writer out;
        encode_head(out, head_, linking_ ? linked_snapshot_magic : snapshot_magic);
        layout_ = {out.size(), head_.chunk_bytes};
        return out;
    }
    /// The chunk at the front; behind it stands the next one, or nothing, or the foot.
    static std::optional<snapshot_chunk> decode_found(std::uint32_t number, bytes_view found) {
        reader in{found};
        auto const size = chunk_head_size + in.u32();
        return size <= found.size() ? decode_chunk(number, found.first(size)) : std::nullopt;
    }
    failure put(std::uint64_t offset, bytes_view a, bytes_view b) {
        std::array<bytes_view, 2> const parts{a, b};
        unsynced_ += a.size() + b.size();
        return files_.write(file_, offset, parts);
    }
    failure sync() {
        unsynced_ = 0;
        return files_.sync(file_);
    }

    Files files_{};
    typename Files::file file_{};
    std::string path_;
    snapshot_head head_;
    file_layout layout_;
    chunk_order order_;
    range_functions<Files> const* linking_ = nullptr;
    linked_ranges ranges_;
    /// The type is complete only in programs that link files.
    std::unique_ptr<range_checksums<Files>, void (*)(range_checksums<Files>*)> checksums_{nullptr,
                                                                                          nullptr};
    typename Files::file range_file_{};  // that is being received
    std::uint64_t unsynced_ = 0;         // bytes
    std::uint64_t taken_ = 0;            // bytes that `take_piece` has taken from `unsynced_`
    std::uint64_t postponed_bytes_max_ = 0;
    pacing pacing_ = pacing::synced;
    bool has_probed_ = false;
    failure failed_;
};

}  // namespace quorate::inline v1::snapshot_stores

#endif
