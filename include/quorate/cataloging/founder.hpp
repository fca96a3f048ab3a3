// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_FOUNDER_HPP
#define QUORATE_CATALOGING_FOUNDER_HPP

#include <algorithm>
#include <cstdint>
#include <optional>
#include <quorate/cataloging/backup.hpp>
#include <quorate/cataloging/survey.hpp>
#include <utility>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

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
        while (seen_.groups().contains(id.group) || known_.groups.find(id.group)) --id.group.value;
        add_contacts(b.hosts);
        b.founding = encode_value(edits_);
        return b;
    }

private:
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
    std::vector<edit> edits_;
    records known_;  ///< after `edits_`
};

}  // namespace quorate::inline v1::cataloging

#include <quorate/macros/pop.hpp>

#endif
