// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_FOUNDER_HPP
#define QUORATE_CATALOGING_DETAIL_FOUNDER_HPP

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/cataloging/detail/backup.hpp>
#include <quorate/cataloging/detail/survey.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::cataloging {

/// Surveys the hosts before one of them creates a catalog: at their first start, in an adoption, or
/// in place of a lost one. It changes nothing on any host. Pure.
class founder {
public:
    /// At the first start of the listed hosts (rule: one-command-one-cluster).
    founder(node_id self, catalog_options const& o, intervals times, poll_id first)
        : self_{self}, times_{times}, patience_{o.stable_after}, seen_{times, first} {
        await_hosts(o.hosts);
    }
    /// For `verb::adopt` or `verb::rebuild`. `restored` is from the request's backup.
    founder(node_id self, request const& r, std::vector<edit> restored, intervals times,
            poll_id first)
        : self_{self},
          times_{times},
          patience_{times.election},
          asked_{r.what},
          force_{r.force},
          seen_{times, first},
          edits_{std::move(restored)} {
        for (auto const id : r.hosts)
            edits_.emplace_back(edits::host{id, {.state = host_state::gone}});
        edits_.emplace_back(switches{.keeps_replicas = r.what == verb::adopt});
        known_.apply({.all = edits_});
        seen_.add(self, {}, true);
        await_hosts(r.members);
        for (auto const& [id, address] : known_.directory()) seen_.add(id, address, true);
    }

    /// The listed server with the lowest ID creates the first catalog.
    static node_id first_of(std::vector<first_member> const& hosts) {
        node_id lowest;
        for (auto const& h : hosts)
            if (!h.witness && (!lowest || h.id < lowest)) lowest = h.id;
        return lowest;
    }

    /// These hosts must report too, unless they are gone.
    void await_hosts(std::vector<first_member> const& hosts) {
        for (auto const& h : hosts) seen_.add(h.id, h.address, true);
    }
    bool is_automatic() const { return !asked_; }
    std::uint64_t groups() const { return seen_.groups().size(); }
    void add_contacts(address_map& out) const {
        for (auto const& [id, c] : seen_.hosts())
            if (!known_.is_gone(id)) out.emplace(id, c.address);
    }

    void on_report(node_id from, report const& r) { seen_.take(from, r); }
    void on_share(node_id from, restored_share s) {
        if (seen_.hosts().contains(from) && is_valid(s.manifest.groups))
            shares_[from] = std::move(s);
    }
    void advance(duration now, effects& out) {
        seen_.advance(now);
        for (auto const& each : seen_.hosts())
            if (auto p = seen_.next_poll(each.first, times_.heartbeat / 2))
                out.messages.emplace_back(each.first, std::move(*p));
    }

    /// Why this host must give up; none if it may go on.
    failure refusal() const {
        for (auto const& each : seen_.hosts()) {
            auto const& facts = each.second.facts;
            auto const about = [&](errc code, char const* text) {
                return failure{code, codecs::concat({"host ", each.first.value, text})};
            };
            if (facts.catalog.uuid && asked_ != verb::rebuild)
                return about(
                    errc::wrong_cluster,
                    " has a catalog already; to join it, start this host with --autopilot --found");
            if (facts.has_leader && !force_)
                return about(errc::already_running,
                             " still hears from a leader of the catalog; rebuild only a catalog "
                             "that has lost its quorum, or use force");
            if (facts.is_founding && asked_ && each.first < self_)
                return about(errc::change_in_progress, " is creating a catalog too; wait for it");
        }
        return {};
    }
    /// Why it cannot create the catalog yet; none if it can. Two founders that share a host name
    /// each other, so at least one of them sees the other.
    failure obstacle() const {
        if (auto why = seen_.why_incomplete(known_, patience_)) {
            if (asked_ && why.code == errc::node_not_found) why.text += ", or list it as gone";
            return why;
        }
        for (auto const& [id, c] : seen_.hosts())
            if (c.responds && c.facts.is_founding && id != self_)
                return {
                    errc::change_in_progress,
                    codecs::concat({"host ", id.value, " is creating a catalog too; wait for it"})};
        if (is_automatic()) return find_two_backups();
        return asked_ == verb::adopt ? find_two_groups() : failure{};
    }
    /// The catalog to create, under the highest number that no host has used.
    binding result(cluster_id uuid) const {
        binding b{{uuid, {hosting::group_number_max}}};
        auto& id = b.catalog;
        for (auto const& each : seen_.hosts()) {
            auto const& old = each.second.facts.catalog;
            if (!old.uuid) continue;
            id.replaces.insert(old.replaces.begin(), old.replaces.end());
            id.replaces[old.uuid] = old.group;
            id.group.value = std::min(id.group.value, old.group.value - 1);
        }
        auto all = id.replaces.empty() ? restored_groups(uuid) : std::vector<edit>{};
        all.insert(all.end(), edits_.begin(), edits_.end());
        records first;
        first.apply({.all = all});
        while (seen_.groups().contains(id.group) || first.groups.find(id.group)) --id.group.value;
        add_contacts(b.hosts);
        if (is_automatic()) b.suspended[binding::probation_mark] = {};
        b.founding = quorate::encode_value(all);
        return b;
    }

private:
    /// The different restores that the hosts' present disks are from, each with its lowest host.
    std::map<node_id, hosting::restore_manifest const*> restores() const {
        std::map<node_id, hosting::restore_manifest const*> all;
        for (auto const& [id, share] : shares_) {
            auto const is_same = [&m = share.manifest](auto const& other) {
                return m.backup == other.second->backup && m.hosts == other.second->hosts;
            };
            if (share.store == seen_.hosts().at(id).facts.store &&
                std::ranges::none_of(all, is_same))
                all[id] = &share.manifest;
        }
        return all;
    }
    /// Records all groups of the backup under UUIDs that no replica has. The catalog's survey
    /// corrects those that it finds, and the others count as lost (rule: shares-make-a-whole).
    std::vector<edit> restored_groups(cluster_id base) const {
        std::vector<edit> all;
        for (auto const& each : restores())
            for (auto const range : each.second->groups)
                all.emplace_back(edits::groups{range, {group_state::live, base}});
        return all;
    }
    failure find_two_backups() const {
        auto const all = restores();
        if (all.size() < 2) return {};
        return {
            errc::store_foreign,
            codecs::concat({"hosts ", all.begin()->first.value, " and ", all.rbegin()->first.value,
                            " were restored from different backups, or with different lists; ",
                            "repeat the wrong restore in a new directory, or accept the mix ",
                            "with 'quoratectl catalog rebuild'"})};
    }
    failure find_two_groups() const {
        for (auto const& [group, replicas] : seen_.groups())
            for (auto const& a : replicas)
                for (auto const& b : replicas)
                    if (a.cluster && b.cluster && a.cluster != b.cluster && a.host < b.host)
                        return {
                            errc::wrong_cluster,
                            codecs::concat({"hosts ", a.host.value, " and ", b.host.value,
                                            " have different groups under the number ", group.value,
                                            "; drop the replicas of one, and try again"})};
        return {};
    }

    node_id self_;
    intervals times_;
    duration patience_;
    std::optional<verb> asked_;
    bool force_ = false;
    survey seen_;
    std::map<node_id, restored_share> shares_;
    std::vector<edit> edits_;
    records known_;  ///< after `edits_`
};

}  // namespace quorate::inline v1::cataloging

#endif
