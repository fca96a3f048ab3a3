// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_BACKUPS_STREAM_HPP
#define QUORATE_BACKUPS_STREAM_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <cstddef>
#include <cstdint>
#include <ctime>
#include <quorate/backups/file.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/detail/system_pipe.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/snapshot_stores/detail/file_format.hpp>
#include <quorate/snapshot_stores/detail/file_source.hpp>
#include <quorate/snapshot_stores/detail/read_all.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <span>
#include <string>
#include <utility>
#include <vector>

/// A backup that goes through a pipe, to a program that compresses it or to another machine. It has
/// the bytes of a backup file, which are written and read once, from the first to the last.
namespace quorate::inline v1::backups {

/// Reads a backup from a descriptor that need not be seekable, such as a pipe. The backup's ID is
/// stored at its end, so it is known only after all of it was read. Every call blocks.
class stream {
public:
    explicit stream(log_stores::system_pipe from) : from_{std::move(from)} {}

    /// Reads the head. `store_corrupt` if no backup begins here.
    failure open() {
        auto const read_next = [this](std::size_t size, std::vector<std::byte>& bytes) {
            bytes.clear();
            return append(size, bytes);
        };
        snapshot_stores::file_layout unused;
        return snapshot_stores::read_head(read_next, from_.name(), head_, unused);
    }
    snapshot_head const& head() const { return head_; }
    /// Returns the ID of the backup's snapshot. Precondition: read_all has succeeded.
    snapshot_id const& id() const { return id_; }

    /// Passes each chunk to `take` in order, and then checks that none is missing. It stops at the
    /// first failure, which may come from `take`.
    template <class Take = snapshot_stores::no_taker>
    failure read_all(work_progress& progress, Take take = {}) {
        snapshot_stores::digest_builder given;
        for (;;) {
            buffer_.clear();
            if (auto f = append(snapshot_stores::chunk_head_size, buffer_)) return f;
            reader in{buffer_};
            auto const size = in.u32();
            if (size == 0) break;
            auto const number = given.digest().chunks;
            if (head_.chunk_bytes < size)
                return damaged(codecs::concat({"chunk ", number, " is damaged"}));
            if (auto f = append(size, buffer_)) return f;
            auto const chunk = snapshot_stores::decode_chunk(number, buffer_);
            if (!chunk) return damaged(codecs::concat({"chunk ", number, " is damaged"}));
            if (auto f = take(*chunk)) return f;
            if (auto f = progress.pass(size)) return f;
            given.add(*chunk);
        }
        if (auto f = append(snapshot_stores::foot_size - snapshot_stores::chunk_head_size, buffer_))
            return f;
        if (snapshot_stores::decode_foot(buffer_) != given.digest())
            return damaged("the footer is damaged");
        id_ = {head_.base.at, given.digest()};
        return expect_end();
    }

private:
    failure append(std::size_t size, std::vector<std::byte>& to) {
        auto const have = to.size();
        to.resize(have + size);
        std::size_t got = 0;
        if (auto f = from_.read(std::span{to}.subspan(have), got)) return f;
        return got == size ? failure{} : damaged("the file is truncated");
    }
    /// What follows would be no part of the backup, and a file with such an end is refused, too.
    failure expect_end() {
        buffer_.resize(1);
        std::size_t got = 0;
        if (auto f = from_.read(buffer_, got)) return f;
        return got == 0 ? failure{} : damaged("unexpected bytes follow the end of the backup");
    }
    failure damaged(std::string const& why) const {
        return {errc::store_corrupt, codecs::concat({from_.name(), ": ", why})};
    }

    log_stores::system_pipe from_;
    snapshot_head head_;
    snapshot_id id_;
    std::vector<std::byte> buffer_;
};

/// Reads and verifies a whole backup, and passes each chunk to a callback.
template <class Take = snapshot_stores::no_taker>
failure read_all(file& from, work_progress& progress, Take take = {}) {
    return snapshot_stores::read_all(from, progress, take);
}
template <class Take = snapshot_stores::no_taker>
failure read_all(stream& from, work_progress& progress, Take take = {}) {
    return from.read_all(progress, take);
}

/// Writes a backup to a pipe, a socket or an open file. After a failure, the output lacks its end,
/// and every reader of backups rejects it. Blocks the calling thread. Errors: store_full, store_io,
/// those of `from`, and that of `progress` if it must end.
template <snapshot_stores::chunk_giver Source>
failure write(Source& from, log_stores::system_pipe to, work_progress& progress) {
    auto head = from.head();
    if (head.taken_at == 0) head.taken_at = static_cast<std::uint64_t>(std::time(nullptr));
    writer front;
    snapshot_stores::encode_head(front, head);
    if (auto f = to.write(front.view())) return f;
    auto const put = [&](snapshot_chunk const& c) {
        writer chunk;
        snapshot_stores::encode_chunk_head(chunk, c);
        auto f = to.write(chunk.view());
        return f ? f : to.write(c.bytes);
    };
    if (auto f = snapshot_stores::read_all(from, progress, put)) return f;
    writer foot;
    snapshot_stores::encode_foot(foot, from.id().digest);
    if (auto f = to.write(foot.view())) return f;
    return to.sync();
}

}  // namespace quorate::inline v1::backups

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
