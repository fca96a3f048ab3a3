// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SNAPSHOT_STORES_MEMORY_HPP
#define QUORATE_SNAPSHOT_STORES_MEMORY_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <cstdint>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/snapshot_stores/detail/chunk_order.hpp>
#include <quorate/snapshot_stores/detail/shelf.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::snapshot_stores {

/// Snapshots in memory, for tests and for clusters that may lose everything when power fails. They
/// live as long as this object, also when it is opened again.
class memory {
    struct stored_chunk {
        std::uint32_t checksum = 0;
        shared_bytes bytes;
    };
    struct content : boost::intrusive_ref_counter<content> {
        content(snapshot_head h, std::optional<snapshot_digest> const& promised)
            : head{std::move(h)}, order{head.chunk_bytes, promised} {}
        snapshot_head head;
        chunk_order order;
        std::vector<stored_chunk> chunks;
    };
    using content_ref = boost::intrusive_ptr<content>;

public:
    struct options {};
    static constexpr bool is_volatile = true;

    memory() = default;
    explicit memory(options const&) {}

    class source;
    class draft {
    public:
        draft() = default;
        snapshot_head const& head() const { return of_->head; }
        std::uint32_t chunks() const { return of_->order.digest().chunks; }
        failure write(snapshot_chunk const& c) {
            if (auto const wrong = of_->order.judge(c); !wrong.empty())
                return {errc::store_corrupt, "in-memory snapshot: " + wrong};
            of_->chunks.push_back({c.checksum, shared_bytes::copy_of(c.bytes)});
            of_->order.add(c);
            return {};
        }
        /// The chunks that it has now. Do not read them while another thread writes the draft.
        source written() const { return {{head().base.at, of_->order.digest()}, of_}; }

    private:
        friend memory;
        explicit draft(content_ref of) : of_{std::move(of)} {}
        content_ref of_;
    };

    class source {
    public:
        source() = default;
        snapshot_id const& id() const { return id_; }
        snapshot_head const& head() const { return of_->head; }
        failure read(std::uint32_t number, snapshot_chunk& out) {
            if (id_.digest.chunks <= number)
                return {errc::store_corrupt, "in-memory snapshot: there is no such chunk"};
            auto const& c = of_->chunks[number];
            out = {number, c.checksum, c.bytes.view()};
            return {};
        }

    private:
        friend memory;
        source(snapshot_id const& id, content_ref of) : id_{id}, of_{std::move(of)} {}
        snapshot_id id_;
        content_ref of_;
    };

    std::pair<found_snapshots, failure> open() { return {{list(), parts_.list(), {}, false}, {}}; }
    std::vector<snapshot_id> list() const { return whole_.list(); }
    failure pin(snapshot_id const& id, source& out) {
        auto of = whole_.find(id);
        if (!of) return {errc::store_not_found, "there is no such snapshot in memory"};
        out = source{id, std::move(of)};
        return {};
    }
    /// Adds a snapshot of another store in memory. Both then count it as pinned.
    void adopt(source const& s) { whole_.put(s.id_, s.of_); }
    failure remove(snapshot_id const& id) {
        parts_.erase(id);
        if (!whole_.is_pinned(id)) whole_.erase(id);
        return {};
    }

    failure begin(snapshot_head const& head, draft& out) {
        out = draft{new content{head, std::nullopt}};
        return {};
    }
    failure receive(snapshot_head const& head, snapshot_digest const& digest, draft& out) {
        snapshot_id const id{head.base.at, digest};
        if (!is_lawful(digest, head.chunk_bytes))
            return {errc::store_corrupt,
                    "the snapshot's announced size does not match its number of chunks"};
        auto part = parts_.find(id);
        if (!part || !is_same(part->head, head)) part = new content{head, digest};
        parts_.put(id, part);
        out = draft{std::move(part)};
        return {};
    }
    std::pair<snapshot_id, failure> finish(draft& d) {
        auto const of = d.of_;
        auto const wrong = of->order.judge_all();
        abandon(d);
        if (!wrong.empty()) return {{}, {errc::store_corrupt, "in-memory snapshot: " + wrong}};
        snapshot_id const id{of->head.base.at, of->order.digest()};
        if (!whole_.find(id)) whole_.put(id, of);
        return {id, {}};
    }
    void abandon(draft& d) {
        parts_.erase_item(d.of_);
        d = {};
    }

private:
    shelf<content> whole_;
    shelf<content> parts_;
};

static_assert(check_snapshot_store<memory>());

}  // namespace quorate::inline v1::snapshot_stores

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
