// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_SHARED_SNAPSHOTS_HPP
#define QUORATE_HOSTING_DETAIL_SHARED_SNAPSHOTS_HPP

#include <algorithm>
#include <cstdint>
#include <mutex>
#include <quorate/failure.hpp>
#include <quorate/hosting/detail/lazy_files.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/snapshot_stores/detail/read_all.hpp>
#include <quorate/snapshot_stores/detail/small_states.hpp>
#include <quorate/snapshot_stores/file_options.hpp>
#include <quorate/snapshot_stores/files_or_memory.hpp>
#include <quorate/snapshot_stores/memory.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::snapshot_stores {

/// The snapshot store of one replica of a host. Large states are files. Small ones stay in memory,
/// and `log_stores::shared` writes one to the shared log with each cut. So a crash may take a
/// finished small snapshot, but only if the durable log can make its state again.
///
/// A draft must not be written after its store is destroyed. A source may outlive the store.
template <class Files, std::uint32_t ChunkBytes = chunk_bytes_default>
class shared {
    using large_draft = typename lazy_files<Files>::draft;

public:
    using source = file_or_memory_source<Files>;
    static constexpr std::uint32_t chunk_bytes = ChunkBytes;

    struct options {
        file_options<Files> in_files;
        small_states::pointer in_memory;    ///< not null
        std::uint64_t small_bytes_max = 0;  ///< 0: all states are files
    };

    explicit shared(options o)
        : large_{std::move(o.in_files)},
          small_{std::move(o.in_memory)},
          small_bytes_max_{o.small_bytes_max} {}

    class draft : public file_or_memory_draft<Files> {
    public:
        draft() = default;
        failure write(snapshot_chunk const& c) {
            if (auto f = make_room(c.bytes.size())) return f;
            return file_or_memory_draft<Files>::write(c);
        }

    private:
        friend shared;

        /// Moves the draft to a file if this many more bytes make its state large.
        failure make_room(std::uint64_t bytes) {
            if (!may_outgrow_) return {};
            auto so_far = std::get<memory::draft>(of_).written();
            if (so_far.id().digest.bytes + bytes <= may_outgrow_->small_bytes_max_) return {};
            large_draft file;
            if (auto f = may_outgrow_->begin_file(so_far, file)) return f;
            of_ = std::move(file);
            may_outgrow_ = nullptr;
            return {};
        }

        using file_or_memory_draft<Files>::of_;
        shared* may_outgrow_ = nullptr;  ///< its store, while it is in memory and of unknown size
    };

    std::pair<found_snapshots, failure> open() {
        auto result = use_files([](auto& s) { return s.open(); });
        result.first.whole = list();
        for (auto const& part : small_->use([](memory& s) { return s.open().first.parts; }))
            result.first.parts.push_back(part);
        return result;
    }
    std::vector<snapshot_id> list() const {
        auto all = small_->use([](memory& s) { return s.list(); });
        std::lock_guard const lock{large_guard_};
        for (auto const& id : large_.list())
            if (auto const at = std::ranges::lower_bound(all, id); at == all.end() || *at != id)
                all.insert(at, id);
        return all;
    }
    failure pin(snapshot_id const& id, source& out) {
        if (small_state found; !small_->use([&](memory& s) { return s.pin(id, found); })) {
            out = source{std::move(found)};
            return {};
        }
        file_source<Files> file;
        if (auto f = use_files([&](auto& s) { return s.pin(id, file); })) return f;
        out = source{std::move(file)};
        return {};
    }
    failure remove(snapshot_id const& id) {
        static_cast<void>(small_->use([&](memory& s) { return s.remove(id); }));
        return use_files([&](auto& s) { return s.remove(id); });
    }

    failure begin(snapshot_head const& head, draft& out) {
        out = make_draft(0);
        if (std::holds_alternative<memory::draft>(out.of_)) out.may_outgrow_ = this;
        return with(out, [&](auto& s, auto& d) { return s.begin(head, d); });
    }
    failure receive(snapshot_head const& head, snapshot_digest const& digest, draft& out) {
        out = make_draft(digest.bytes);
        return with(out, [&](auto& s, auto& d) { return s.receive(head, digest, d); });
    }
    std::pair<snapshot_id, failure> finish(draft& d) {
        return with(d, [](auto& s, auto& of) { return s.finish(of); });
    }
    void abandon(draft& d) {
        with(d, [](auto& s, auto& of) { s.abandon(of); });
    }

private:
    /// A node removes a snapshot once it has two newer ones, before the cut is durable. If those
    /// were in memory, a crash would leave a log without its file (rule: files-follow-files).
    draft make_draft(std::uint64_t bytes) {
        bool const has_files = use_files([](auto& s) { return s.has_directory(); });
        draft fresh;
        if (!has_files && small_bytes_max_ != 0 && bytes <= small_bytes_max_)
            fresh.of_ = memory::draft{};
        return fresh;
    }
    /// Begins a file with the chunks of `so_far`. After a failure no file is left.
    failure begin_file(small_state& so_far, large_draft& out) {
        if (auto f = use_files([&](auto& s) { return s.begin(so_far.head(), out); })) return f;
        work_progress unseen;
        auto f = read_all(so_far, unseen, [&](snapshot_chunk const& c) { return out.write(c); });
        if (f) use_files([&](auto& s) { s.abandon(out); });
        return f;
    }
    template <class F>
    auto use_files(F f) {
        std::lock_guard const lock{large_guard_};
        return f(large_);
    }
    /// Calls `f` with the store that the draft belongs to, and with that store's draft.
    template <class F>
    auto with(draft& d, F f) {
        if (auto* const in_memory = std::get_if<memory::draft>(&d.of_))
            return small_->use([&](memory& s) { return f(s, *in_memory); });
        return use_files([&](auto& s) { return f(s, std::get<large_draft>(d.of_)); });
    }

    mutable std::mutex large_guard_;  ///< a draft may begin its file while the store is in use
    lazy_files<Files> large_;
    small_states::pointer small_;
    std::uint64_t small_bytes_max_;
};

}  // namespace quorate::inline v1::snapshot_stores

#endif
