// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_DIRECT_BATCH_HPP
#define QUORATE_LOG_STORES_DETAIL_DIRECT_BATCH_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <memory>
#include <quorate/failure.hpp>
#include <quorate/log_stores/detail/segment.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/shared_bytes.hpp>
#include <span>
#include <utility>

namespace quorate::inline v1::log_stores {

/// The next batch of a segment as a direct write (files.hpp), which no thread waits for.
///
/// A device takes whole blocks only. So the buffer begins with the bytes that the last block of the
/// segment has already, and zeros fill it behind the batch: the file gets the same bytes as from a
/// write through the cache.
///
/// A batch goes from `hold` to `submit` and `confirm`. If the device has not confirmed all of it,
/// `finish` writes it through the cache, and the caller syncs the file as for any other batch
/// (rule: confirmed-or-synced).
template <class Files>
class direct_batch {
public:
    explicit direct_batch(Files const& files) : files_{files}, device_{files} {}

    /// The lock of the directory, which must outlast every write (rule: lock-outlasts-writes).
    void keep_locked(typename Files::file const& lock) {
        if constexpr (requires { device_.keep_locked(lock); }) device_.keep_locked(lock);
    }
    void use_inline_writes() {
        if constexpr (requires { device_.use_inline_writes(); }) device_.use_inline_writes();
    }
    /// Whether the system has refused the last attempt.
    bool is_refused() const { return refusals_ != 0; }

    /// Whether `hold` may be called. If not, the next `prepare` tries to make it so.
    bool ask() {
        is_wanted_ = true;
        return is_ready();
    }
    bool is_ready() const { return stage_ == stage::ready; }
    bool is_submitted() const { return stage_ == stage::submitted; }
    /// Whether a write is in flight whose last block has no room for another batch.
    bool ends_on_boundary() const { return is_submitted() && (head_ + bytes_) % block_ == 0; }
    /// The bytes of the batch that is held or in flight.
    std::size_t size() const { return bytes_; }
    /// Takes `ask` back: batches are too large now, and need the cache that `prepare` would empty.
    void decline() { is_wanted_ = false; }
    /// Whether the blocks of a batch of so many bytes fit into the segment without making its file
    /// longer, which the system could not do without waiting.
    bool fits(segment_writer<Files> const& segment, std::uint64_t bytes) const {
        auto const added = whole_blocks(head_ + static_cast<std::size_t>(bytes)) - head_;
        return segment.fits(added) && segment.overwrites(added);
    }
    /// Copies the batch that follows in the segment, at this offset of the file. Precondition:
    /// `ask` and `fits` gave true.
    void hold(std::uint64_t offset, std::span<bytes_view const> parts) {
        offset_ = offset;
        bytes_ = 0;
        for (auto const part : parts) bytes_ += part.size();
        auto const size = whole_blocks(head_ + bytes_);
        has_large_batches_ = has_large_batches_ || large_bytes <= size;
        reserve(size);
        auto* at = buffer_ + head_;
        for (auto const part : parts) at = std::copy_n(part.data(), part.size(), at);
        std::fill(at, buffer_ + size, std::byte{});
        stage_ = stage::held;
    }
    /// The same for the batch after one that is in flight, and `ends_on_boundary`.
    void hold_after(direct_batch const& earlier, std::span<bytes_view const> parts) {
        head_ = 0;
        hold(earlier.offset_ + earlier.bytes_, parts);
    }
    /// Hands what is held to the device. False if the device does not take it.
    bool submit(segment_writer<Files>& segment, int signal) {
        if (device_.submit(segment.file(), offset_ - head_, blocks(), signal))
            stage_ = stage::submitted;
        else note_refusal();
        return stage_ == stage::submitted;
    }
    /// Whether `confirm` would not wait.
    bool has_ended() const {
        if constexpr (requires { device_.has_ended(); }) return device_.has_ended();
        else return true;
    }
    /// Waits for the device's answer, if a write was submitted. True if the batch is durable.
    bool confirm(segment_writer<Files>& segment) {
        if (stage_ != stage::submitted) return false;
        stage_ = stage::held;
        std::size_t written = 0;
        failed_ = device_.collect(segment.file(), written);
        if (failed_ || written != blocks().size()) return note_refusal(), false;
        segment.advance(bytes_);
        auto const end = head_ + bytes_;
        head_ = end % block_;
        std::memmove(buffer_, buffer_ + (end - head_), head_);
        refusals_ = 0;
        is_wanted_ = false;
        stage_ = stage::ready;
        return true;
    }
    /// Waits for a write in flight, and leaves its batch to `finish`. Returns a final failure.
    failure withdraw(segment_writer<Files>& segment) {
        if (stage_ != stage::submitted) return failed_;
        stage_ = stage::held;
        std::size_t ignored = 0;
        return failed_ = device_.collect(segment.file(), ignored);
    }
    /// Blocks. Writes what is held through the cache; the caller syncs it. Must be called before
    /// anything else is written to the segment. Gives the failure of a direct write, which is final
    /// as that of a sync is (rule: failed-sync-is-final).
    failure finish(segment_writer<Files>& segment) {
        if constexpr (requires { device_.release_lock(); }) device_.release_lock();
        if (std::exchange(stage_, stage::unready) != stage::held || failed_) return failed_;
        std::array<bytes_view, 1> const parts{blocks()};
        return segment.write(parts, bytes_, head_);
    }

    /// Blocks. Gets ready for the next batch, if a direct write was asked for since the last call.
    /// Precondition: all that was written to the segment is durable.
    void prepare(segment_writer<Files>& segment) {
        if (!std::exchange(is_wanted_, false) || !segment.overwrites(1)) return;
        if (pause_ != 0) return static_cast<void>(--pause_);
        head_ = 0;
        reserve(block_);
        if (has_large_batches_) use_huge_page();
        auto const head = static_cast<std::size_t>(segment.offset() % block_);
        auto const bad =
            files_.read(segment.file(), segment.offset() - head, {buffer_, head}, head_);
        if (!bad && head_ == head && device_.prepare(segment.file())) stage_ = stage::ready;
        else note_refusal();
    }
    /// Blocks until the device is done with the buffer and the file.
    void close() {
        device_.close();
        stage_ = stage::unready;
    }

private:
    enum class stage : std::uint8_t { unready, ready, held, submitted };

    /// From this size on, a write gains from contiguous memory.
    static constexpr std::size_t large_bytes = 64U << 10U;

    std::size_t whole_blocks(std::size_t bytes) const {
        return (bytes + block_ - 1) / block_ * block_;
    }
    bytes_view blocks() const { return {buffer_, whole_blocks(head_ + bytes_)}; }
    /// The device wants the address of the buffer to be a multiple of a block, too.
    void reserve(std::size_t size) {
        if (capacity_ < size) reallocate(std::max(size, 2 * capacity_), block_);
    }
    /// The system and the device handle each contiguous part of a write separately. The first use
    /// of a huge page may wait for the system to free one, so it happens here, where blocking is
    /// allowed.
    void use_huge_page() {
        using writer = typename Files::direct_writer;
        if constexpr (requires { writer::use_huge_page(std::span<std::byte>{}); }) {
            constexpr std::size_t page = writer::huge_page_bytes;
            if (std::exchange(has_huge_page_, true)) return;
            reallocate(page, page);
            writer::use_huge_page({buffer_, page});
            *buffer_ = {};
        }
    }
    void reallocate(std::size_t capacity, std::size_t alignment) {
        auto room = capacity + alignment;
        auto memory = std::make_unique_for_overwrite<std::byte[]>(room);
        void* start = memory.get();
        std::align(alignment, capacity, start, room);
        if (head_ != 0) std::memcpy(start, buffer_, head_);
        memory_ = std::move(memory);
        buffer_ = static_cast<std::byte*>(start);
        capacity_ = capacity;
    }
    /// Some file systems refuse every direct write, and each try costs them their cache. So each
    /// refusal in a row doubles the number of syncs before the next try, up to 1,023.
    void note_refusal() {
        pause_ = (1U << refusals_) - 1;
        refusals_ = std::min(refusals_ + 1, 10U);
    }

    Files files_;
    std::size_t block_ = Files::direct_writer::block_bytes();
    std::unique_ptr<std::byte[]> memory_;
    std::byte* buffer_ = nullptr;  ///< the first whole block of `memory_`
    std::size_t capacity_ = 0;
    std::size_t head_ = 0;      ///< bytes of the buffer that the file has already
    std::size_t bytes_ = 0;     ///< of the batch behind them
    std::uint64_t offset_ = 0;  ///< of that batch in the file
    stage stage_ = stage::unready;
    bool has_large_batches_ = false;
    bool has_huge_page_ = false;
    bool is_wanted_ = false;
    unsigned refusals_ = 0;  ///< in a row
    unsigned pause_ = 0;     ///< syncs that go without a try
    failure failed_;
    typename Files::direct_writer device_;  ///< ends first, and waits for a write from the buffer
};

}  // namespace quorate::inline v1::log_stores

#endif
