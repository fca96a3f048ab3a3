// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_REPLICA_AGENT_HPP
#define QUORATE_CATALOGING_DETAIL_REPLICA_AGENT_HPP

#include <algorithm>
#include <bit>
#include <boost/asio/bind_executor.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <quorate/cataloging/detail/configurations.hpp>
#include <quorate/cataloging/detail/foreign_hosts.hpp>
#include <quorate/cataloging/detail/host_replicas.hpp>
#include <quorate/cataloging/detail/messages.hpp>
#include <quorate/cataloging/detail/report_table.hpp>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/driver/detail/members/rule_keeper.hpp>
#include <quorate/hosting/detail/replica_set.hpp>
#include <set>
#include <utility>
#include <vector>

namespace quorate::inline v1::cataloging {

/// Reports a host's replicas, and carries out orders on them. Used on the host's strand.
///
/// An order advances whenever a poll repeats it. Except for a membership change, its progress is
/// read from the replica, so an order survives the restart of either host.
///
/// With several threads, it changes only while they are paused. A group's own thread may therefore
/// call `on_replica`, `is_suspended` and `describe` at any time.
template <class Policies>
class replica_agent {
    using quorum = quorum_of<Policies>;
    using formats = configurations<quorum, typename Policies::terms>;
    using outcome = std::optional<failure>;  ///< nothing while the order runs

public:
    /// The first two arguments must outlive this object, which updates `suspended`.
    replica_agent(host_replicas<Policies> const& replicas,
                  std::map<group_id, incarnation>& suspended, intervals times,
                  std::uint64_t session)
        : replicas_{replicas},
          changed_(replicas.all().size()),
          times_{times},
          table_{session},
          suspended_{suspended} {}

    void on_replica(group_id group) {
        if (!replicas_.team()) note_change(group);
        else if (is_reporting_ || suspended_.contains(group))
            changed_[replicas_.thread_of(group)].insert(group);
    }
    bool is_suspended(group_id group) const {
        auto const at = suspended_.find(group);
        auto const image = at == suspended_.end() ? nullptr : replicas_.image_of(group);
        return image && image->store == at->second;
    }
    /// Another leader gives the orders from now on. Those of the last one that are waiting for a
    /// node to stop have no effect.
    void change_leader() {
        orders_.clear();
        leader_ = std::make_shared<bool>();
        old_changes_.insert(old_changes_.end(), changes_.begin(), changes_.end());
        changes_.clear();
        forget_finished(old_changes_);
    }

    /// Advances these orders, and forgets all others. Returns true if `suspended` must be saved.
    bool obey(std::map<std::uint64_t, order> const& all) {
        std::erase_if(orders_, [&](auto const& each) { return !all.contains(each.first); });
        forget_finished(changes_);
        for (auto const& [number, o] : all) {
            auto& p = orders_[number];
            if (!p) p = std::make_shared<progress>(progress{now()});
            if (!p->result) p->result = advance(o, p);
            if (p->result) blame_failed_save(o.group, *p->result);
            if (p->result) table_.put(describe(o.group));
        }
        // A restore resumes all replicas in batches, and saving after each would take quadratic
        // time. A resumption that a crash undoes is ordered again.
        bool const may_defer =
            unsaved_resumes_ < suspended_.size() && std::ranges::any_of(all, [](auto const& o) {
                return o.second.what == order_kind::resume;
            });
        bool const saves_resumes = !may_defer && std::exchange(unsaved_resumes_, 0U) != 0;
        return std::exchange(must_save_, false) || saves_resumes;
    }
    /// Adds the replicas that have changed. The outcomes come only with their effects.
    void fill(report_cursor after, report& out) {
        find_stale();
        table_.refresh([this](group_id group) { return describe(group); });
        if (table_.read(after, out))
            for (auto const& [number, p] : orders_)
                if (p->result) out.outcomes[number] = *p->result;
        forget_finished(old_changes_);
        out.host.has_old_orders = !old_changes_.empty();
    }

    replica_report describe(group_id group) const {
        auto const image = replicas_.image_of(group);
        auto const view = replicas_.view_of(group);
        if (!image || !view) return {group};
        replica_report r{group, replica_state::busy, image->store,
                         image->log.contents().identity.cluster};
        add_configuration(*image, r);
        if (view->running) add_status(view->running->status(), *image, r);
        else if (view->has_stopped)
            r.state = is_suspended(group) ? replica_state::suspended : replica_state::stopped;
        return r;
    }
    /// Whether the replica is current, and its log shows that the group has never had a command.
    bool is_unused(group_id group) const {
        if (host().options.witness || describe(group).state != replica_state::current) return false;
        return is_without_commands(replicas_.image_of(group)->log);
    }
    /// Whether the replica is gone. Otherwise it begins to delete it, if the order allows that both
    /// now and after the node has stopped (rule: deletion-needs-proof).
    outcome erase(order const& o) {
        auto const r = describe(o.group);
        if (r.store != o.store || !r.store) return failure{};
        if (!may_delete(o, r) || (o.at != end_of_group && replicas_.view_of(o.group)->is_invited))
            return failure{errc::membership_changed,
                           "its replica may be a member again, so it stays"};
        // (rule: stopped-replicas-are-rebuilt)
        if (o.from && replicas_.view_of(o.group)->has_refused &&
            !is_without_commands(replicas_.image_of(o.group)->log))
            return failure{errc::store_foreign,
                           "its replica is intact but does not fit the program, so it stays; "
                           "'quoratectl groups trouble' shows the remedy"};
        interrupt(o.group, [this, o] { return may_delete(o, describe(o.group)); });
        return std::nullopt;
    }
    /// Begins to write the first entry, if the replica still lacks it.
    failure seed(order const& o) {
        auto const c = formats::decode(o.payload);
        member_id const self{host().options.id, o.store};
        if (!c || !c->find(self) || !o.cluster || describe(o.group).store != o.store)
            return {errc::wrong_identity, "its empty replica is gone"};
        if (!lacks_first_entry(o)) return {};
        // No member can be elected in this term, because only those with the entry campaign.
        ballot const first{Policies::terms::next({}, member_number{1}), self};
        interrupt(o.group, [this, o, first] {
            if (lacks_first_entry(o)) write_first_entry(o, first);
            return false;
        });
        return {};
    }

private:
    struct progress {
        duration since{};
        bool has_begun = false;
        outcome result{};
    };
    using progress_pointer = std::shared_ptr<progress>;

    auto const& host() const { return replicas_.first().host(); }
    duration now() const { return host().over->table().now(); }
    static void forget_finished(std::vector<progress_pointer>& all) {
        std::erase_if(all, [](auto const& p) { return p->result.has_value(); });
    }

    // ---- reports

    void note_change(group_id group) {
        if (is_reporting_) table_.mark_stale(group);
        if (!replicas_.image_of(group)) suspended_.erase(group);
    }
    void find_stale() {
        for (auto& of_thread : changed_)
            for (auto const group : std::exchange(of_thread, {})) note_change(group);
        if (!std::exchange(is_reporting_, true))
            for (auto const group : replicas_.groups()) table_.mark_stale(group);
        if (auto const own = host().log->catalog().group) table_.put(describe(own));
        auto const take_active = [this] { return replicas_.take_active(); };
        if (round_at_ <= now() && table_.begin_round(take_active))
            round_at_ = now() + times_.election;
    }
    void add_configuration(hosting::group_image const& image, replica_report& r) const {
        auto const& stored = image.log.outline().configurations;
        if (stored.empty()) return;
        r.configured = stored.back().at;
        auto const* const old = table_.find(r.group);
        if (old && old->store == r.store && old->configured == r.configured) {
            r.seats = old->seats;
            r.quorum = old->quorum;
            r.has_target = old->has_target;
            r.vacant = old->vacant;
            r.joint_quorum = old->joint_quorum;
        } else if (auto const c = formats::decode(stored.back().payload.view())) {
            formats::describe(*c, r);
        }
    }
    static void add_status(node_status const& s, hosting::group_image const& image,
                           replica_report& r) {
        r.is_damaged = s.damage.has_value();
        r.follows = s.leader && !s.repairs;
        if (!s.leader) r.log_end = image.log.id_at(image.log.last());
        bool const is_current = *r.follows && !hosting::is_lagging(s);
        r.state = is_current ? replica_state::current : replica_state::running;
        r.is_committed = s.configured_at == r.configured.index && s.configured_at <= s.commit;
        r.has_old_address = hosting::outdated_address(s) != nullptr;
        if (!s.is_leader() || !s.office_began) return;
        r.leads = s.term;
        r.is_exposed = s.exposed;
        auto const bytes = s.snapshots.bytes + image.log.bytes();
        auto const unit = std::max<std::uint64_t>(std::bit_floor(bytes) / 4, 16U << 10U);
        r.bytes = (bytes / unit + 1) * unit;
    }

    // ---- orders

    template <class F>
    void interrupt(group_id group, F const& must_drop) {
        replicas_.of(group).interrupt(group, [leader = std::weak_ptr{leader_}, must_drop] {
            return !leader.expired() && must_drop();
        });
    }
    outcome advance(order const& o, progress_pointer const& p) {
        if (!hosting::is_usable(o.group))
            return failure{errc::wrong_group, "the number is reserved"};
        if (o.what == order_kind::change)
            return std::exchange(p->has_begun, true) ? outcome{} : change(o, p);
        if (p->since + times_.call < now())
            return failure{errc::timed_out,
                           "its replica has not started, stopped or found a leader in time"};
        switch (o.what) {
            case order_kind::prepare: return prepare(o.group, std::exchange(p->has_begun, true));
            case order_kind::seed: return await_first_commit(o);
            case order_kind::erase: return erase(o);
            default: return suspend(o);
        }
    }
    /// A new member cannot catch up while its leader cannot save, and must not be blamed for that.
    void blame_failed_save(group_id group, failure& result) {
        if (result.code != errc::catch_up_failed) return;
        auto const view = replicas_.view_of(group);
        if (!view || !view->running) return;
        if (auto own = view->running->status().snapshots.failure)
            result = {errc::machine_failed, std::move(own.text)};
    }
    outcome prepare(group_id group, bool has_begun) {
        auto const view = replicas_.view_of(group);
        if (view && view->running) return failure{};
        if (view ? view->has_stopped : has_begun)
            return failure{errc::wrong_group, "its program declines the group, or cannot start it"};
        if (view || replicas_.of(group).on_unknown_group(group, true)) return std::nullopt;
        auto const full = hosting::refuse_replica(host().options.id, replicas_.of(group).limits());
        return full ? full : failure{errc::not_running, "it is stopping"};
    }
    outcome await_first_commit(order const& o) {
        if (auto bad = seed(o)) return bad;
        auto const r = describe(o.group);
        return r.is_committed && r.state == replica_state::current ? outcome{failure{}}
                                                                   : std::nullopt;
    }
    bool lacks_first_entry(order const& o) const {
        auto const image = replicas_.image_of(o.group);
        if (!image || image->store != o.store || image->log.last()) return false;
        auto const found = image->log.contents();
        return found.joined != in_repair &&
               (!found.identity.cluster || found.identity.cluster == o.cluster);
    }
    /// The replica may already have voted for a member that got the entry first.
    void write_first_entry(order const& o, ballot first) {
        replicas_.of(o.group).host().log->edit(
            o.group, [&](hosting::journal& journal, hosting::group_image& image) {
                bytes_view const payload{o.payload};
                auto const found = image.log.contents();
                if (!found.identity.cluster) journal.bind_cluster(image, o.cluster);
                if (found.ballot.term < first.term) journal.save_ballot(image, first);
                journal.append(image, driver::seal_run({first.term, {1}}, entry_kind::configuration,
                                                       {&payload, 1}));
            });
    }
    outcome suspend(order const& o) {
        auto const r = describe(o.group);
        bool const must_stop = o.what == order_kind::suspend;
        if (!r.store || r.store != o.store || must_stop == (r.state == replica_state::suspended))
            return failure{};
        if (must_stop) {
            suspended_[o.group] = o.store;
            must_save_ = true;
        } else {
            unsaved_resumes_ += suspended_.erase(o.group);
        }
        interrupt(o.group, [] { return false; });
        return std::nullopt;
    }
    outcome change(order const& o, progress_pointer const& p) {
        auto const r = describe(o.group);
        if (!r.leads || r.cluster != o.cluster || r.configured != o.at || r.seats.empty())
            return failure{errc::membership_changed, "the group's leader or members have changed"};
        auto const c = formats::decode(
            replicas_.image_of(o.group)->log.outline().configurations.back().payload.view());
        auto wanted = formats::wanted_by(o, c->current.quorum, driver::is_pending(&*c));
        if (!wanted)
            return failure{
                errc::configuration_invalid,
                "the quorum type has neither renamed nor from_tree; change the members yourself"};
        changes_.push_back(p);
        using engine = typename hosting::replica_node<Policies>::engine_type;
        driver::initiate_request<engine, driver::requests::change<quorum>>{
            {replicas_.view_of(o.group)->running->engine()}}(
            boost::asio::bind_executor(host().over->strand(),
                                       [p](error_code ec, change_report const& report) {
                                           p->result = ec ? failure{static_cast<errc>(ec.value()),
                                                                    report.text}
                                                          : failure{};
                                       }),
            std::move(*wanted));
        return std::nullopt;
    }

    host_replicas<Policies> const& replicas_;
    std::vector<std::set<group_id>> changed_;  ///< by thread, until the next report
    intervals times_;

    report_table table_;
    duration round_at_{};
    bool is_reporting_ = false;  ///< not before the first poll

    std::shared_ptr<bool> leader_ = std::make_shared<bool>();  ///< expires with the orders
    std::map<std::uint64_t, progress_pointer> orders_;
    std::vector<progress_pointer> changes_;
    std::vector<progress_pointer> old_changes_;
    std::map<group_id, incarnation>& suspended_;
    bool must_save_ = false;
    std::size_t unsaved_resumes_ = 0;
};

}  // namespace quorate::inline v1::cataloging

#endif
