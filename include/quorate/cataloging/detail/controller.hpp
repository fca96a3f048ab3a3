// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_CONTROLLER_HPP
#define QUORATE_CATALOGING_DETAIL_CONTROLLER_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <quorate/cataloging/detail/backup.hpp>
#include <quorate/cataloging/detail/host_timers.hpp>
#include <quorate/cataloging/detail/intent.hpp>
#include <quorate/cataloging/detail/scheduler.hpp>
#include <quorate/cataloging/detail/status_feed.hpp>
#include <quorate/cataloging/detail/summary.hpp>
#include <quorate/cataloging/detail/survey.hpp>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::cataloging {

/// The work of a catalog's leader in one term, as a state machine without I/O. It polls the hosts,
/// judges their health, answers requests, and commits one command at a time.
///
/// It acts only on its copy of the committed records. Its first command makes those of earlier
/// leaders fail, so that copy stays up to date. If a command fails, discard this object.
class controller {
public:
    struct start {
        node_id self;
        cluster_id name;  ///< of the hosts, for backups
        intervals times;
        /// The number must be above those of earlier objects in this term, by 2^40.
        poll_id first;
        address_map named{};           ///< the hosts that the founder has surveyed
        std::vector<edit> founding{};  ///< the first records of a new catalog
    };

    /// `all` needs no `hosts`.
    controller(situation all, start s)
        : all_{std::move(all)},
          start_{std::move(s)},
          seen_{start_.times, start_.first},
          work_{all_, seen_, start_.times, start_.first.number} {
        for (auto const& [id, h] : all_.known.hosts) seen_.add(id, h.address, true);
        for (auto const& [id, address] : start_.named) seen_.add(id, address, true);
        for (auto const& h : all_.options.hosts) seen_.add(h.id, h.address);
        seen_.add(start_.self, {}, true);
    }
    controller(controller const&) = delete;
    controller& operator=(controller const&) = delete;

    /// Adds the hosts to which it needs links.
    void add_contacts(address_map& out) const {
        for (auto const& [id, c] : seen_.hosts())
            if (!c.address.empty() && !all_.known.is_gone(id) &&
                (all_.host(id).is_admitted || obstacle_ || now_ < c.heard_at + start_.times.call))
                out.emplace(id, c.address);
    }

    /// Adds the hosts that have obeyed this catalog, even if they are gone.
    void add_recorded_hosts(address_map& out) const {
        for (auto const& [id, h] : all_.known.hosts)
            if (h.store) out.emplace(id, h.address);
    }

    // Call `advance` after each of these three, and once per heartbeat interval.

    void on_report(node_id from, report const& r, effects& out) {
        if (!seen_.take(from, r)) return;
        auto& own = times_[from];
        if (*r.status_version < std::exchange(own.status_version, *r.status_version))
            own.has_lost_status = true;
        for (auto const& [number, why] : r.outcomes) work_.on_outcome(from, number, why, out);
    }
    void on_call(node_id from, call c, effects& out) {
        auto const what = c.what.what;
        auto result = reply_at_once(c.what);
        if (result) out.messages.emplace_back(from, answer{c.id, what, std::move(*result)});
        else if (calls_.size() < calls_max && queued_.emplace(from, c.id).second)
            calls_.push_back({from, std::move(c)});
    }
    void on_committed(effects& out) {
        auto const done = std::move(*std::exchange(in_flight_, {}));
        all_.known.apply(done);
        for (auto const& e : done.all) note_edit(e);
        has_begun_ = start_.founding.empty();
        if (std::exchange(ends_call_, false)) answer_call(out);
    }
    void on_search(node_id from, search const& s) { seen_.add(from, s.address); }

    void advance(duration now, effects& out) {
        now_ = now;
        seen_.advance(now);
        judge_hosts(out);
        if (!obstacle_) work_.advance(now);
        judge_silence(out);
        if (has_examined()) work_.start_orders(out);
        if (!in_flight_) propose(out);
        if (has_begun_) send_polls(out);
    }

private:
    static constexpr std::size_t calls_max = 16384;
    static constexpr std::size_t command_bytes = 256U << 10U;

    struct waiting_call {
        node_id from;
        call asked;
        std::optional<reply> result{};  ///< from the first look, before any edit was committed
    };
    struct host_times {
        host_timers failures{};
        duration status_due{};
        std::uint64_t status_version = 0;  ///< that it has reported
        bool has_lost_status = false;  ///< as after a restart, so it could not use the last update
        std::uint64_t last_order = 0;  ///< that was sent
    };

    /// One pass is enough, because a host that keeps restarting always asks for another.
    bool has_examined() const { return !obstacle_ && work_.knows_loads(); }
    summary summarize() const { return {all_, seen_, work_, now_}; }
    catalog_status status() const {
        auto s = summarize().status(start_.self, obstacle_);
        if (s.phase == catalog_phase::settled && !first_refusal_.empty() &&
            all_.known.groups.ranges() == 0) {
            s.phase = catalog_phase::waiting;
            s.text = first_refusal_;
        }
        return s;
    }

    // ---- hosts

    /// What the catalog should have stored of a host.
    std::optional<host_record> record_for(node_id id, survey::contact const& c) const {
        auto const& h = all_.host(id);
        auto r = h.record;
        if (!c.responds) {
            auto const limit = all_.options.remove_after;
            auto const sums = work_.sums().host(id);
            if (limit != duration{} && c.heard_at + limit <= now_ && work_.is_complete() &&
                all_.known.set.is_surveyed && !all_.is_halted && !all_.known.set.is_paused &&
                work_.sums().count(group_condition::leaderless) == 0 &&
                work_.sums().count(group_condition::lost) + sums.members + sums.catalogs == 0)
                r.state = host_state::gone;
            return h.is_admitted ? std::optional{r} : std::nullopt;
        }
        if (c.address.empty() || !membership::is_valid_zone(c.facts.zone) ||
            (!h.is_admitted && hosts_max <= all_.known.directory().size()))
            return std::nullopt;
        // A new disk under the ID of a host that is gone is a new host.
        if (r.state == host_state::gone && r.store != c.facts.store && c.stored == 0)
            r.state = host_state::active;
        return host_record{c.facts.store, c.address, c.facts.zone, c.facts.level, r.state};
    }
    host_condition condition_of(node_id id, survey::contact const& c) {
        auto const& o = all_.options;
        auto const known = all_.known.hosts.find(id);
        host_condition h{.groups_max = c.facts.groups_max,
                         .is_admitted = known != all_.known.hosts.end()};
        if (h.is_admitted) h.record = known->second;
        h.is_low = c.facts.is_low;
        h.is_full = c.facts.is_full;
        h.lacks_memory = c.facts.lacks_memory;
        auto& timers = times_[id].failures;
        timers.observe(c, o, start_.times.silence());
        timers.judge(c, o, start_.times.silence(), now_, h);
        return h;
    }
    void note_links(node_id id, survey::contact const& c) {
        auto missing = *c.facts.missing_links;
        std::erase_if(missing, [&](node_id to) { return !c.responds || !seen_.responds(to); });
        if (std::exchange(all_.hosts[id].missing_links, missing) != missing)
            work_.examine_all_later();
    }
    void judge_hosts(effects& out) {
        for (auto const& [id, c] : seen_.hosts()) {
            if (!c.responds) work_.abandon_orders(id, out);
            if (c.stored != 0 && c.heard_at + start_.times.silence() <= now_ &&
                all_.known.is_gone(id))
                seen_.forget_replicas(id);
            auto now = condition_of(id, c);
            all_.hosts[id].failed_for = times_[id].failures.failed_for(now_);
            work_.on_disk(id, c.facts.disk);
            note_links(id, c);
            host_condition& held = all_.hosts[id];
            // A busy host is low on space again before each compaction.
            if (std::exchange(held.is_low, now.is_low) != now.is_low) work_.examine_all_later();
            if (std::exchange(held.is_long_low, now.is_long_low) != now.is_long_low)
                work_.examine_all_later();
            if (std::exchange(held.lacks_memory, now.lacks_memory) != now.lacks_memory)
                work_.examine_all_later();
            // If each crash required a whole pass, the figures could stay incomplete for ever.
            if (now.is_unstable && held.is_unstable &&
                std::exchange(held.health, now.health) != now.health)
                work_.examine_all_later();
            if (now == held) continue;
            if (now.health != held.health && now.is_admitted &&
                now.record.state != host_state::gone && now.health != host_health::starting)
                out.lines.push_back(
                    {codecs::concat({"host ", id.value, " is ", to_string(now.health)}),
                     !now.responds()});
            if (now.is_unstable && !held.is_unstable)
                out.lines.push_back(
                    {codecs::concat({"host ", id.value, " keeps failing, so it counts as dead"}),
                     true});
            held = std::move(now);
            work_.examine_all();
        }
        obstacle_ = why_not_ready();
    }
    /// A new leader first gives every host the time to report.
    failure why_not_ready() const {
        auto const& times = start_.times;
        if (has_begun_ && !all_.known.set.is_surveyed) {
            auto why = seen_.why_incomplete(all_.known, times.election);
            if (why.code == errc::node_not_found) why.text += ", or declare it gone";
            return why;
        }
        auto const is_awaited = [&](auto const& each) {
            auto const& [id, c] = each;
            return !c.responds && all_.host(id).is_admitted && !all_.known.is_gone(id) &&
                   now_ < c.heard_at + times.silence();
        };
        if (has_begun_ && (!obstacle_ || std::ranges::none_of(seen_.hosts(), is_awaited)))
            return {};
        return {errc::leader_not_ready,
                "the catalog's new leader is collecting the hosts' reports; wait"};
    }
    /// (rule: silence-halts-placement)
    void judge_silence(effects& out) {
        std::size_t hosts = 0;
        std::size_t silent = 0;
        bool is_calm = true;
        for (auto const& [id, h] : all_.hosts) {
            auto const sums = work_.sums().host(id);
            if (h.record.state == host_state::gone) continue;
            bool const is_silent = !h.responds() || h.is_unstable;
            if (is_silent && sums.members + sums.catalogs == 0) continue;
            ++hosts;
            if (is_silent) ++silent;
            is_calm = is_calm && (h.health == host_health::working || h.is_lost());
        }
        bool const is_halted = 1 < silent && hosts < 3 * silent;
        if (is_calm != all_.is_calm || is_halted != all_.is_halted) work_.examine_all();
        all_.is_calm = is_calm;
        if (!std::exchange(all_.is_halted, is_halted) && is_halted)
            out.lines.push_back({status().text, true});
    }

    void send_polls(effects& out) {
        auto const& times = start_.times;
        bool const is_surveyed = all_.known.set.is_surveyed;
        bool is_published = false;
        for (auto const& [id, c] : seen_.hosts()) {
            auto const& orders = work_.orders_of(id);
            auto& own = times_[id];
            bool const is_returning = c.responds && *c.facts.is_returning;
            auto pause = orders.empty() && is_surveyed && !is_returning ? times.election / 2
                                                                        : times.heartbeat / 2;
            if (!orders.empty() && own.last_order < orders.rbegin()->first) pause = {};
            if (std::exchange(own.has_lost_status, false)) pause = own.status_due = {};
            auto p = seen_.next_poll(id, pause);
            if (!p) continue;
            if (!orders.empty()) own.last_order = orders.rbegin()->first;
            p->catalog = all_.catalog;
            p->orders = orders;
            if (own.status_due <= now_ && (c.responds || all_.host(id).is_active())) {
                own.status_due = now_ + times.election / 2;
                if (!std::exchange(is_published, true)) feed_.publish(status(), directory(), now_);
                feed_.fill(own.status_version, *p);
                p->has_joined = has_joined(id);
            }
            if (is_returning) p->has_joined = has_returned(id);
            out.messages.emplace_back(id, std::move(*p));
        }
    }
    /// Empty while it may lack hosts.
    address_map directory() const {
        return all_.known.set.is_surveyed ? all_.known.directory() : address_map{};
    }
    /// Whether a host that has kept its disk has all the replicas that it can get. The command in
    /// flight may create a group without this host's replica.
    bool has_returned(node_id id) const {
        if (!all_.known.set.is_surveyed || all_.host(id).is_full) return true;
        return has_examined() && !in_flight_ && work_.sums().host(id).unfilled == 0;
    }
    /// (rule: ready-after-the-admission)
    bool has_joined(node_id id) {
        if (!all_.known.set.is_surveyed || obstacle_ || !work_.is_complete()) return false;
        if (!has_first_groups_) {
            auto const first = summarize().progress(all_.options.first_groups.ranges());
            has_first_groups_ = first.remaining == 0 || first.obstacle;
        }
        // A group of which only silent hosts have replicas may count on this host's old disk.
        if (work_.sums().count(group_condition::lost) != 0)
            for (auto const& each : all_.known.directory())
                if (!seen_.responds(each.first)) return false;
        return has_first_groups_ && all_.host(id).responds() &&
               work_.sums().host(id).awaited_by == 0;
    }

    // ---- requests

    /// Nothing if the request needs a command.
    std::optional<reply> reply_at_once(request const& r) {
        if (auto bad = validate(r)) return reply{std::move(bad)};
        if (verb::adopt <= r.what)
            return reply{{errc::request_invalid, "a host carries this out itself"}};
        if (r.what == verb::status) return reply{.status = status()};
        bool const may_come_early =
            r.what == verb::set_hosts || (r.what == verb::choose_copy && !obstacle_);
        if (all_.known.set.is_surveyed ? !has_examined() : !may_come_early)
            return reply{{errc::leader_not_ready, "the catalog is not ready: " + status().text}};
        if (r.what == verb::progress) return summarize().progress(r.groups);
        for (auto const& m : r.members) seen_.add(m.id, m.address);
        return std::nullopt;
    }
    /// Even a request that changes nothing commits a command, which shows that this leader's
    /// records are the newest.
    std::vector<edit> begin_call() {
        auto& c = calls_.front();
        auto const& r = c.asked.what;
        ends_call_ = true;
        if (r.what == verb::list || r.what == verb::backup) {
            c.result = r.what == verb::list
                           ? list()
                           : reply{.backup = encode_backup(all_.known, start_.name)};
            return {};
        }
        intent wanted{all_, seen_, r};
        if (!c.result || wanted.result.error) c.result = std::move(wanted.result);
        auto some = take_some(wanted.edits);
        ends_call_ = wanted.edits.empty();
        return some;
    }
    void answer_call(effects& out) {
        auto& c = calls_.front();
        queued_.erase({c.from, c.asked.id});
        out.messages.emplace_back(c.from,
                                  answer{c.asked.id, c.asked.what.what, std::move(*c.result)});
        calls_.pop_front();
    }
    reply list() const {
        group_set live;
        all_.known.groups.for_each(group_set::all().ranges(),
                                   [&](group_range r, group_record const* record) {
                                       if (record && record->state == group_state::live)
                                           live.add(r);
                                   });
        return {.groups = live.ranges()};
    }

    // ---- commands

    /// Removes as many edits from the front as one command may have.
    static std::vector<edit> take_some(std::vector<edit>& all) {
        auto end = all.begin();
        for (std::size_t bytes = 0; end != all.end() && bytes < command_bytes; ++end)
            bytes += quorate::encode_value(*end).size();
        std::vector<edit> some{all.begin(), end};
        all.erase(all.begin(), end);
        return some;
    }
    /// A command has either one request or the leader's own edits, which could otherwise overwrite
    /// each other. The two take turns.
    void propose(effects& out) {
        std::vector<edit> all;
        if (!has_begun_) all = take_some(start_.founding);
        else if (calls_.empty() || was_call_) all = own_edits(out);
        was_call_ = has_begun_ && all.empty() && !calls_.empty();
        if (was_call_) all = begin_call();
        else if (has_begun_ && all.empty()) return;
        out.command = in_flight_ = {all_.known.version, start_.first.leader_term, std::move(all)};
    }
    std::vector<edit> own_edits(effects& out) {
        std::vector<edit> all;
        for (auto const& [id, c] : seen_.hosts())
            if (auto r = record_for(id, c);
                r && *r != all_.host(id).record && all.size() < hosts_max)
                all.emplace_back(edits::host{id, std::move(*r)});
        if (!has_examined() || !all.empty()) return all;
        work_.take_edits(all, command_bytes);
        if (!all.empty() || all_.known.set.is_surveyed || !is_survey_done()) return all;
        // After a restore, an empty group would hide that one is missing.
        if (all_.catalog.replaces.empty() && all_.known.groups.count(group_state::live) == 0) {
            request const first{verb::create, all_.options.first_groups.ranges()};
            intent wanted{all_, seen_, first};
            if (wanted.result.error) {
                first_refusal_ = "cannot create the first groups: " + wanted.result.error.text;
                out.lines.push_back({first_refusal_, true});
            }
            all = take_some(wanted.edits);
        }
        if (all.empty()) all.emplace_back(switches{.is_surveyed = true});
        return all;
    }
    /// All groups are recorded, and the catalog has its own replicas.
    bool is_survey_done() {
        auto const& sums = work_.sums();
        group_view const own{all_, all_.catalog.group, seen_.replicas_of(all_.catalog.group)};
        return work_.is_complete() && seen_.changed().empty() && !work_.is_working() &&
               sums.conflicts + sums.count(group_condition::unrecorded) == 0 && own.leader &&
               !own.leader->has_target && decide(own).kind != step_kind::repair;
    }
    void note_edit(edit const& e) {
        auto const examine = [&](group_id g) { seen_.changed().insert(g); };
        if (auto const* const h = std::get_if<edits::host>(&e))
            seen_.add(h->id, h->record.address, true);
        else if (auto const* const g = std::get_if<edits::groups>(&e)) work_.examine(g->range);
        else if (auto const* const f = std::get_if<edits::first>(&e)) examine(f->group);
        else if (auto const* const r = std::get_if<edits::replaced>(&e)) examine(r->group);
        else work_.examine_all();
    }

    situation all_;
    start start_;
    survey seen_;
    scheduler work_;
    status_feed feed_{start_.first.number, start_.times.election / 2};
    duration now_ = start_.first.sent_at;
    std::map<node_id, host_times> times_;
    failure obstacle_{errc::leader_not_ready, {}};  ///< why it cannot decide anything yet
    bool has_begun_ = false;  ///< its first command and all of `start::founding` are committed
    bool has_first_groups_ = false;
    std::string first_refusal_;  ///< why this leader could not create the first groups

    std::deque<waiting_call> calls_;
    std::set<std::pair<node_id, std::uint64_t>> queued_;
    std::optional<records::command> in_flight_;
    bool was_call_ = false;   ///< the last command was for the first of `calls_`
    bool ends_call_ = false;  ///< and had its last edits
};

}  // namespace quorate::inline v1::cataloging

#endif
