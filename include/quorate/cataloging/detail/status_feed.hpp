// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_STATUS_FEED_HPP
#define QUORATE_CATALOGING_DETAIL_STATUS_FEED_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <quorate/cataloging/detail/messages.hpp>
#include <utility>
#include <vector>

/// Carries the leader's status and directory to the hosts (rule: idle-polls-are-bounded). Pure.
namespace quorate::inline v1::cataloging {

/// The leader and the hosts each count a silence on, so a dead host causes no traffic.
inline void extend_silences(std::vector<catalog_host>& hosts, duration passed) {
    for (auto& h : hosts)
        if (h.silent_for != duration{}) h.silent_for += passed;
}

/// The leader's side. It keeps the version at which each part of the status last changed.
class status_feed {
public:
    /// The hosts whose new byte counts are published in one interval. Free space changes all the
    /// time, even on an idle host.
    static constexpr std::size_t sizes_per_interval = 4;

    /// `first_version` must not be below any version of an earlier feed in this term.
    status_feed(std::uint64_t first_version, duration interval)
        : version_{first_version}, interval_{interval} {}

    void publish(catalog_status status, address_map directory, duration now) {
        ++version_;
        extend_silences(hosts_, now - std::exchange(published_at_, now));
        auto const hosts = std::exchange(status.hosts, {});
        if (whole_version_ == 0 || directory != directory_ ||
            !std::ranges::equal(hosts, hosts_, {}, &catalog_host::id, &catalog_host::id)) {
            whole_version_ = summary_version_ = version_;
            directory_ = std::move(directory);
            hosts_ = hosts;
            host_versions_.assign(hosts.size(), version_);
        }
        if (encode_for_hosts(status) != encode_for_hosts(summary_)) summary_version_ = version_;
        summary_ = std::move(status);
        for (std::size_t i = 0; i < hosts.size(); ++i)
            if (urgent_part(hosts[i]) != urgent_part(hosts_[i])) put(i, hosts[i]);
        if (sizes_due_ <= now) publish_sizes(hosts);
    }
    /// Adds what is new to a host that has this version. Precondition: `publish` was called at the
    /// time of the poll.
    void fill(std::uint64_t after, poll& p) const {
        assert(whole_version_ != 0 && published_at_ == p.id.sent_at);
        if (after < whole_version_ || version_ < after) after = 0;
        status_update update{after, version_};
        if (after == 0) p.hosts = directory_;
        if (after < summary_version_) update.summary = summary_;
        for (std::size_t i = 0; i < hosts_.size(); ++i)
            if (after < host_versions_[i]) update.hosts.push_back(hosts_[i]);
        *p.update = std::move(update);
    }

private:
    /// All but the byte counts, of which it keeps only whether a drain would fit.
    static byte_string urgent_part(catalog_host h) {
        auto& s = *h.space;
        s.free_bytes = s.room_bytes = s.replica_bytes = 0;
        // The size of a pooled file system, such as ZFS, changes too.
        s.capacity_bytes = s.capacity_bytes == 0 ? 0 : 1;
        s.missing_bytes = s.missing_bytes == 0 ? 0 : 1;
        return encode_for_hosts(h);
    }
    void put(std::size_t i, catalog_host const& h) {
        hosts_[i] = h;
        host_versions_[i] = version_;
    }
    /// The hosts take turns.
    void publish_sizes(std::vector<catalog_host> const& hosts) {
        sizes_due_ = published_at_ + interval_;
        auto left = sizes_per_interval;
        for (std::size_t seen = 0; seen < hosts.size() && left != 0; ++seen) {
            turn_ = (turn_ + 1) % hosts.size();
            if (*hosts[turn_].space == *hosts_[turn_].space) continue;
            put(turn_, hosts[turn_]);
            --left;
        }
    }

    std::uint64_t version_;
    duration interval_;
    duration published_at_{};
    address_map directory_;
    std::uint64_t whole_version_ = 0;  ///< of the directory, and of the list of the hosts' IDs
    catalog_status summary_;           ///< without hosts
    std::uint64_t summary_version_ = 0;
    std::vector<catalog_host> hosts_;
    std::vector<std::uint64_t> host_versions_;
    duration sizes_due_{};
    std::size_t turn_ = 0;
};

/// A host's side. It is not stored, so a host that restarts reports version 0 and gets everything.
class status_copy {
public:
    catalog_status const& status() const { return status_; }
    /// For the answer to this poll. Versions of different leaders are unrelated.
    std::uint64_t version_for(poll_id const& id) const {
        return id.catalog == source_.catalog && id.leader_term == source_.leader_term ? version_
                                                                                      : 0;
    }
    /// Takes a poll that the host obeys. Returns true if that brings `status()` up to date.
    bool take(poll const& p) {
        if (p.status) {
            status_ = *p.status;
            version_ = 0;
            return true;
        }
        auto const& update = *p.update;
        if (!update || version_for(p.id) < update->after) return false;
        auto hosts = std::exchange(status_.hosts, {});
        if (update->after == 0) hosts.clear();
        extend_silences(hosts, p.id.sent_at - source_.sent_at);
        for (auto const& h : update->hosts) {
            auto const at = std::ranges::lower_bound(hosts, h.id, {}, &catalog_host::id);
            if (at != hosts.end() && at->id == h.id) *at = h;
            else hosts.insert(at, h);
        }
        if (update->summary) status_ = *update->summary;
        status_.hosts = std::move(hosts);
        source_ = p.id;
        version_ = update->version;
        return true;
    }

private:
    catalog_status status_;
    poll_id source_;  ///< of the last update
    std::uint64_t version_ = 0;
};

}  // namespace quorate::inline v1::cataloging

#endif
