// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_LAZY_FILES_HPP
#define QUORATE_HOSTING_DETAIL_LAZY_FILES_HPP

#include <memory>
#include <quorate/failure.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/snapshot_stores/file_options.hpp>
#include <quorate/snapshot_stores/files.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::snapshot_stores {

/// Like `files`, but the directory is made only when the first snapshot is written. Until then,
/// opening the store changes and syncs nothing.
template <class Files>
class lazy_files {
public:
    using draft = typename files<Files>::draft;
    using source = typename files<Files>::source;
    using options = file_options<Files>;

    explicit lazy_files(options o) : options_{std::move(o)} {
        options_.directory.shrink_to_fit();  // a host has one for each replica
    }

    bool has_directory() const { return store_ != nullptr; }

    std::pair<found_snapshots, failure> open() {
        store_.reset();
        std::vector<std::string> names;
        auto f = options_.files.list(options_.directory, names);
        if (f.code == errc::store_not_found) return {};
        if (f) return {{}, std::move(f)};
        return open_directory();
    }
    std::vector<snapshot_id> list() const {
        return store_ ? store_->list() : std::vector<snapshot_id>{};
    }
    failure pin(snapshot_id const& id, source& out) {
        if (store_) return store_->pin(id, out);
        return {errc::store_not_found, options_.directory + ": there is no snapshot"};
    }
    failure remove(snapshot_id const& id) { return store_ ? store_->remove(id) : failure{}; }

    failure begin(snapshot_head const& head, draft& out) {
        if (auto f = make_directory()) return f;
        return store_->begin(head, out);
    }
    failure receive(snapshot_head const& head, snapshot_digest const& digest, draft& out) {
        if (auto f = make_directory()) return f;
        return store_->receive(head, digest, out);
    }
    /// Precondition: `begin` or `receive` of this store has made the draft.
    std::pair<snapshot_id, failure> finish(draft& d) { return store_->finish(d); }
    void abandon(draft& d) {
        if (store_) store_->abandon(d);
    }

private:
    std::pair<found_snapshots, failure> open_directory() {
        store_ = std::make_unique<files<Files>>(options_);
        auto result = store_->open(true);  // a host's snapshots have always had its log's policy
        if (result.second) store_.reset();
        return result;
    }
    failure make_directory() { return store_ ? failure{} : open_directory().second; }

    options options_;
    std::unique_ptr<files<Files>> store_;  ///< null while there is no directory
};

}  // namespace quorate::inline v1::snapshot_stores

#endif
