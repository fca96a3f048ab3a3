// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_PILOTED_RESTORE_HPP
#define QUORATE_TEST_SIM_PILOTED_RESTORE_HPP

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/backups/restore.hpp>
#include <quorate/backups/take.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <string>
#include <utility>
#include <vector>
#include "piloted_servers.hpp"

namespace quorate_test::piloted {

/// A backup in memory.
struct backup {
    quorate::snapshot_id id;
    quorate::snapshot_head head;
    std::vector<quorate::snapshot_chunk> chunks{};
    std::vector<quorate::shared_bytes> bytes{};  ///< of the chunks

    template <class Take>
    friend quorate::failure read_all(backup& from, quorate::work_progress&, Take take) {
        for (auto const& chunk : from.chunks)
            if (auto bad = take(chunk)) return bad;
        return {};
    }
};

/// How many sets of each size commit, and how many elect. Moving a seat does not change that.
inline std::vector<std::pair<int, int>> shape_of(quorum const& q) {
    std::vector<std::pair<int, int>> counts(q.members().size() + 1);
    for (std::uint64_t bits = 0; bits >> q.members().size() == 0; ++bits) {
        auto& count = counts[static_cast<std::size_t>(std::popcount(bits))];
        count.first += quorate::commits(q, slot_set{bits}) ? 1 : 0;
        count.second += quorate::elects(q, slot_set{bits}) ? 1 : 0;
    }
    return counts;
}

using quorate::driver::awaits_voters;

/// How node n is restored or recovered now. The simulated time begins in 2027.
inline quorate::driver::lone_start<quorum> lone_start(piloted_servers& p, std::size_t n,
                                                      awaits_voters when) {
    auto start = quorate::driver::lone_start<quorum>::awaiting(node_id{n}, when);
    start.now =
        100'000'000'000 + static_cast<std::uint64_t>(p.now().time_since_epoch() / milliseconds{1});
    return start;
}

/// Takes a backup, restores it, and judges the restored servers as their clients would (O41). The
/// oracles of logs do not see these servers.
class restored_cluster {
public:
    explicit restored_cluster(piloted_servers& p) : p_{p} {}

    /// Keeps the previous backup if node n gives none.
    void take_backup(std::size_t n) {
        if (!c_.alive(n)) return;
        quorate::backups::async_take(c_.node(n), [this](quorate::error_code ec, auto source) {
            if (ec) return;
            backup taken{source.id(), source.head()};
            auto const keep = [&](quorate::snapshot_chunk chunk) {
                chunk.bytes =
                    taken.bytes.emplace_back(quorate::shared_bytes::copy_of(chunk.bytes)).view();
                taken.chunks.push_back(chunk);
                return quorate::failure{};
            };
            quorate::work_progress progress;
            if (quorate::snapshot_stores::read_all(source, progress, keep)) return;
            p_.note(concat({"a backup is taken at ", taken.id.at.index.value}));
            backup_ = std::move(taken);
        });
    }
    bool has_backup() const { return backup_.has_value(); }
    void forget_backup() { backup_.reset(); }
    bool has_served() const { return static_cast<bool>(serving_); }

    /// Gives node n a new disk with the backup, by the steps of `backups::restore`, which itself
    /// needs real directories. Another `skip_ahead` makes it another backup.
    void restore(std::size_t n, std::uint64_t skip_ahead = 0) {
        namespace backups = quorate::backups;
        p_.note(concat({"restore ", n, skip_ahead == 0 ? "" : " from another backup"}));
        c_.wipe_for_other_cluster(n);
        auto& dice = c_.world().dice();
        member_id const self{node_id{n}, {dice(), dice()}};
        auto const fresh =
            quorate::membership::successor_of(backup_->head.cluster, {dice(), dice()});
        auto const when = c_.rule() ? awaits_voters::always : awaits_voters::if_there_were_several;
        auto [planned, bad] = backups::plan<quorate::sequential_terms>(
            backup_->head, self, fresh, lone_start(p_, n, when), sim::network::address_of(n),
            skip_ahead);
        auto& process = c_.world().spawn(static_cast<std::uint32_t>(n));
        sim::assembly<any_subject<quorate::sequential_terms>> const parts{c_.options(), c_.world(),
                                                                          c_.net(), c_.oracle()};
        auto const store = parts.store_on(c_.disk(n), process).inner;
        sim::snapshots snapshots{parts.snapshots_on(c_.disk(n), process)};
        quorate::log_stores::wal<sim::files> log{store};
        quorate::work_progress progress;
        if (!bad) bad = backups::write_state(planned, *backup_, snapshots, progress);
        if (!bad)
            bad = log.open({quorate::open_mode::create_if_missing, self.id, self.store}).second;
        if (!bad) backups::stage_restored(planned, log);
        if (!bad) bad = quorate::driver::sync_and_close(log);
        if (!bad)
            bad = backups::write_record(store.files, store.directory, planned, backup_->id,
                                        backup_->head);
        if (bad) p_.fail("O41: a restore fails: " + bad.text);
    }

    /// Writes at each leader. All servers that lead or are ready must be of one cluster, for ever.
    void observe() {
        if (places_.empty()) places_.emplace(saved_place().count, saved_place());
        for (auto const n : nodes_in(p_.own())) {
            if (!c_.alive(n) || !c_.is_foreign(n)) continue;
            auto const s = c_.status(n);
            if (!s.is_leader() && !p_.is_ready(n)) continue;
            if (!serving_) serving_ = s.cluster;
            if (s.cluster != serving_ || s.cluster == backup_->head.cluster)
                return p_.fail(concat({"O41: node ", n, " serves a second cluster"}));
            if (!s.is_leader()) continue;
            write(n);
            c_.node(n).async_membership([this](quorate::error_code ec, auto const& report) {
                if (ec || !report.committed) return;
                membership_ = report.configuration;
                configured_at_ = report.at.index;
            });
        }
    }
    /// What the cluster lacks to be whole; empty if nothing.
    std::string shortcoming() {
        if (!membership_ || p_.leader() == 0) return "there is no leader";
        if (written_at_ + stable_after < p_.now()) return "no write succeeds";
        auto const report = c_.status(p_.leader()).autopilot;
        if (membership_->target || report->next || report->servers.empty() ||
            c_.status(p_.leader()).configured_at != configured_at_)
            return "the membership still changes";
        for (auto const& s : report->servers)
            if (s.health != quorate::server_health::working || s.since < stable_after)
                return concat({"node ", s.id.value, " does not work"});
        for (auto const n : nodes_in(p_.own()))
            if (!p_.is_ready(n)) return concat({"node ", n, " is not ready"});
        auto const& system = membership_->current.quorum;
        return is_expected(system) ? ""
                                   : "the voters are " + quorate::membership::rule_text(system);
    }
    /// Whether the leader reports that the whole cluster can do without node n.
    bool may_lose(std::size_t n) {
        return !contains(membership_->current.quorum.members(), node_id{n}) ||
               c_.status(p_.leader()).autopilot->failures_survived != 0;
    }

private:
    sim::place saved_place() {
        sim::place at;
        for (auto const command : c_.oracle().committed_commands())
            if (c_.oracle().place_of(at.count).at <= backup_->id.at) at = at.after(command);
        return at;
    }
    /// Its result must continue the backup, and every write that was acknowledged since.
    void write(std::size_t n) {
        auto const number = ++writes_;
        auto const floor = places_.rbegin()->first;
        c_.node(n).async_propose(
            {number, {}}, [this, number, floor](quorate::error_code ec, auto const& r) {
                if (ec) return;
                written_at_ = p_.now();
                auto const before = places_.find(r.at.count - 1);
                if (r.at.count <= floor || !places_.emplace(r.at.count, r.at).second ||
                    (before != places_.end() && before->second.after(number) != r.at))
                    c_.oracle().fail("O41: a write of the backup, or a later one, is lost");
            });
    }
    /// The list's system is right only if the list and the backup differ in their servers.
    bool is_expected(quorum const& system) const {
        auto const old = *quorate::membership::decode_configuration<quorum>(
            backup_->head.base.configurations.back().payload.view(),
            quorate::sequential_terms::name);
        auto const shape = shape_of(system);
        if (shape == shape_of(old.current.quorum) ||
            (old.target && shape == shape_of(old.target->quorum)))
            return true;
        auto const& first = p_.servers.system;
        bool const is_same =
            old.current.quorum.members().back().value <= p_.servers.listed &&
            std::ranges::all_of(first.members(), [&](node_id id) { return old.current.find(id); });
        return !is_same && shape == shape_of(first);
    }

    piloted_servers& p_;
    piloted_servers::cluster& c_ = p_.c;
    std::optional<backup> backup_;
    quorate::cluster_id serving_;
    std::optional<configuration> membership_;     ///< the last that a leader reported as committed
    quorate::log_index configured_at_;            ///< of that membership
    std::map<std::uint64_t, sim::place> places_;  ///< that clients know, by their counts
    std::uint64_t writes_ = 0;
    instant written_at_{};
};

}  // namespace quorate_test::piloted

#endif
