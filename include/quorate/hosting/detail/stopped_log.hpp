// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_STOPPED_LOG_HPP
#define QUORATE_HOSTING_DETAIL_STOPPED_LOG_HPP

#include <cassert>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/detail/check_options.hpp>
#include <quorate/hosting/detail/group_image.hpp>
#include <quorate/hosting/detail/group_snapshot_store.hpp>
#include <quorate/hosting/detail/journal.hpp>
#include <quorate/hosting/detail/replica_directories.hpp>
#include <quorate/hosting/detail/shared_snapshots.hpp>
#include <quorate/hosting/options.hpp>
#include <quorate/log_store.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <utility>

namespace quorate::inline v1::hosting {

/// The log of a host that does not run, for the tools of an operator. It holds the directory's
/// lock. Changes stay in memory until `commit`. All calls block.
template <class Policies>
class stopped_log {
public:
    /// The staging calls of log_store.hpp for one group. Valid as long as the log.
    struct group_store {
        hosting::journal& journal;
        group_image& image;
        base_state state{};  ///< for `reset_to`

        void save_ballot(ballot b) { journal.save_ballot(image, b); }
        void save_joined(log_index i) { journal.save_joined(image, i); }
        void bind_cluster(cluster_id c) { journal.bind_cluster(image, c); }
        void append(entry_run run) { journal.append(image, std::move(run)); }
        void reset_to(log_base base) { journal.reset_to(image, std::move(base), state); }
    };

    /// The options must outlive it.
    explicit stopped_log(host_options<Policies>& o)
        : options_{o}, store_{store_options(o)}, journal_{{.slack_bytes = o.log_slack_bytes}} {}
    stopped_log(stopped_log const&) = delete;
    stopped_log& operator=(stopped_log const&) = delete;
    ~stopped_log() {
        if (is_open_) store_.close();
    }

    /// Reads the logs of all groups. Errors: option_invalid, store_*.
    failure open(open_mode mode) {
        if (auto f = check_options(options_)) return f;
        auto const fresh = hosting::draw_store(options_);
        auto const [log, bad] = store_.open({mode, log_stores::owner_host, fresh});
        if (bad.code == errc::store_not_found && !options_.thread.is_first())
            return missing_thread_log(options_.directory);
        if (bad) return bad;
        is_open_ = true;
        store_id_ = log.identity.store;
        if (auto f = hosting::check_role(options_, store_id_)) return f;
        work_progress unseen;
        return with_advice(journal_.open(store_, log, options_.id, cluster_of_name(options_.name),
                                         unseen, options_.thread),
                           options_.directory);
    }

    incarnation store() const { return store_id_; }
    image_list const& images() const { return journal_.images(); }
    /// The number of the catalog that the host obeys; none if there is none.
    group_id catalog() const { return journal_.catalog().group; }
    /// Null if the host has no replica of the group, or if that is the catalog's own.
    image_list::pointer find(group_id group) const {
        return group == catalog() ? nullptr : images().find(group);
    }
    /// The options of a store with the snapshots of this image.
    typename group_snapshot_store<Policies>::options snapshots_of(group_image const& image) const {
        snapshot_stores::small_states::pointer const small_states{
            new snapshot_stores::small_states};
        if (auto const& state = image.state)
            small_states->use([&](snapshot_stores::memory& s) { s.adopt(*state); });
        auto const& files = options_.store.files;
        return {{replica_directories{files, options_.directory}.snapshots_of(image), files},
                small_states};
    }
    /// What the node of this image would find.
    recovered_log contents_of(group_image const& image) const {
        auto found = image.log.contents();
        found.identity.node = options_.id;
        found.identity.store = image.store;
        return found;
    }
    /// Precondition: the group has an image.
    group_store store_of(group_id group) {
        assert(images().find(group));
        return {journal_, *images().find(group)};
    }
    /// Precondition: the group has no image.
    group_store create(group_id group, incarnation store) {
        journal_.create(group, store);
        return store_of(group);
    }

    /// Makes all changes durable with one sync, and closes the log.
    failure commit() {
        journal_.hand_over(store_);
        is_open_ = false;
        return driver::sync_and_close(store_);
    }

private:
    static auto store_options(host_options<Policies> const& o) {
        auto store = o.store;
        store.directory = o.directory;
        return store;
    }

    host_options<Policies>& options_;
    typename Policies::log_store store_;
    hosting::journal journal_;
    incarnation store_id_;
    bool is_open_ = false;
};

}  // namespace quorate::inline v1::hosting

#endif
