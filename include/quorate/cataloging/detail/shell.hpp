// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_SHELL_HPP
#define QUORATE_CATALOGING_DETAIL_SHELL_HPP

#include <algorithm>
#include <atomic>
#include <boost/asio/bind_executor.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate/cataloging/detail/attach.hpp>
#include <quorate/cataloging/detail/call_table.hpp>
#include <quorate/cataloging/detail/controller.hpp>
#include <quorate/cataloging/detail/foreign_hosts.hpp>
#include <quorate/cataloging/detail/founder.hpp>
#include <quorate/cataloging/detail/locate.hpp>
#include <quorate/cataloging/detail/member.hpp>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/hosting/detail/catalog_hooks.hpp>
#include <quorate/hosting/host_engine.hpp>
#include <set>
#include <utility>
#include <vector>

namespace quorate::inline v1::cataloging {

/// Runs the parts of a catalog on one host, and carries their messages. It has no timer, but uses
/// the ticks of the links. Used on the host's strand, except where noted.
template <class Policies>
class shell : public std::enable_shared_from_this<shell<Policies>> {
    using quorum = quorum_of<Policies>;
    using formats = configurations<quorum, typename Policies::terms>;
    using own_replica = hosting::replica_of<records, Policies>;

public:
    using reply_operation = driver::operation_ptr<error_code, reply>;

    explicit shell(catalog_options options) : options_{std::move(options)} {}

    /// May be called from any thread.
    hosting::catalog_hooks<Policies> hooks() {
        // The first function keeps this object alive for the others.
        return {
            [self = this->shared_from_this()](auto replicas) {
                return self->open(std::move(replicas));
            },
            [this](std::optional<failure> const& why) { close(why); },
            [this] { tick(); },
            [this](node_id from, bytes_view bytes) { receive(from, bytes); },
            [this](group_id g) {
                if (member_) member_->on_replica(g);
            },
            [this](group_id g) { return member_ ? member_->refuse(g) : failure{}; },
            [this] { return member_ && member_->may_lack_replicas(); },
            [this] { return member_ && member_->has_catalog(); },
            [this](group_id g, std::vector<first_member> members, quorum const& q, std::uint64_t id,
                   auto op) { create(g, std::move(members), q, id, std::move(op)); },
            [this](group_id g, std::uint64_t id, auto op) { destroy(g, id, std::move(op)); },
            [this](std::uint64_t id) { cancel(id); },
            own_replica::maker([](group_id) { return records{}; })};
    }
    /// For the engine of a further thread, which opens before the first one and may close after it.
    /// Meanwhile it must start no replica, because that replica may be suspended.
    hosting::catalog_hooks<Policies> hooks_of_thread(hosting::thread_share thread) {
        auto const base = std::uint64_t{thread.index} << 48U;  // each engine numbers its calls
        auto const forward = [this, thread](driver::plain_operation op, auto const& begin_call) {
            auto const shared = std::make_shared<driver::plain_operation>(std::move(op));
            thread.team->post(0, [this, shared, begin_call] {
                if (member_) begin_call(std::move(*shared));
                else hosting::end_call(*shared, closed_);
            });
        };
        auto h = hooks();
        h.open = [me = this->shared_from_this()](auto replicas) {
            me->replicas_.add(std::move(replicas));
            return failure{};
        };
        h.close = [this](std::optional<failure> const&) { has_closed_thread_ = true; };
        h.on_tick = nullptr;
        h.on_message = nullptr;
        h.refuse = [this](group_id g) {
            return member_ ? member_->refuse(g) : failure{errc::no_configuration, closed_.text};
        };
        h.may_lack_replicas = [] { return false; };
        h.is_in_charge = [this] { return !member_ || member_->has_catalog(); };
        h.create = [=, this](group_id g, std::vector<first_member> const& members, quorum const& q,
                             std::uint64_t id, driver::plain_operation op) {
            forward(std::move(op), [=, this](driver::plain_operation own) {
                create(g, members, q, base + id, std::move(own));
            });
        };
        h.destroy = [=, this](group_id g, std::uint64_t id, driver::plain_operation op) {
            forward(std::move(op), [=, this](driver::plain_operation own) {
                destroy(g, base + id, std::move(own));
            });
        };
        h.cancel = [=, this](std::uint64_t id) {
            thread.team->post(0, [=, this] { cancel(base + id); });
        };
        return h;
    }
    /// May be called from any thread.
    catalog_status status() const {
        std::lock_guard const lock{status_guard_};
        auto s = status_;
        s.foreign_hosts = shown_foreign_;
        return s;
    }
    void submit(std::uint64_t id, request r, reply_operation op) {
        if (member_) begin(id, std::move(r), {std::move(op)});
        else driver::complete(op, error_code{}, reply{closed_});
    }
    void cancel(std::uint64_t id) {
        if (member_) finish(first_id_ + id, {{errc::cancelled, {}}});
    }

private:
    /// Has one of the two operations.
    struct caller {
        reply_operation op{};
        driver::plain_operation of_host{};
        group_id created{};  ///< by `host::async_create`
    };
    /// A call of `verb::adopt` or `verb::rebuild`.
    struct founding_call {
        std::uint64_t id;
        duration give_up;
        bool is_plan;
        cluster_id uuid{};  ///< of the new catalog; none during the founder's survey
        std::uint64_t groups = 0;
    };

    auto const& host() const { return replicas_.first().host(); }
    node_id self() const { return host().options.id; }
    duration now() const { return host().over->table().now(); }
    cluster_id name() const { return hosting::cluster_of_name(host().options.name); }
    poll_id first_survey_poll() { return {{}, {}, host().options.entropy() / 2, now()}; }

    failure open(std::shared_ptr<hosting::replica_set<Policies>> replicas) {
        if (auto bad = validate(options_)) return bad;
        replicas_.add(std::move(replicas));
        auto& o = host().options;
        auto const bounded = [](duration d) {
            return std::min<duration>(d, std::chrono::hours{24});
        };
        times_ = {
            bounded(o.node.core.heartbeat_interval), bounded(o.node.core.election_timeout), {}};
        times_.call = std::max(2 * bounded(o.node.forward_timeout), 10 * times_.election);
        first_id_ = extended_mark + o.entropy() / 4;
        calls_ = call_table{times_};
        if (auto bad = member_.emplace(replicas_, options_, times_, o.entropy()).open()) return bad;
        if (auto bad = member_->has_catalog() ? check_host() : failure{}) return bad;
        may_found_ = founder::first_of(options_.hosts) == o.id;
        if (member_->bound().has_yielded()) out_.lines.push_back({yielded_text, true});
        show_own_status();
        return {};
    }
    failure check_host() const {
        if (!quorums::majority_of<quorum>({self()}))
            return {errc::option_invalid,
                    "catalog: the quorum type cannot express a majority; give it from_tree"};
        for (auto const& h : options_.hosts)
            if (h.id == self() && h.witness != host().options.witness)
                return {errc::option_invalid,
                        "hosts: this host is listed in another role than it was started in; "
                        "correct the list (ID=ADDRESS/witness), or --witness"};
        if (!options_.hosts.empty() && !is_usable_address(member_->address()))
            return {errc::option_invalid, "catalog: other hosts cannot dial " + member_->address() +
                                              "; give this host an address to advertise"};
        return {};
    }
    void close(std::optional<failure> const& why) {
        auto const paused = replicas_.pause();
        if (why) closed_ = *why;
        while (why && !callers_.empty())
            finish(callers_.begin()->first,
                   {{errc::outcome_unknown, why->text + "; repeat the request at another host"}});
        controller_.reset();
        founder_.reset();
        member_.reset();
        replicas_.clear();
        auto const dropped = std::exchange(callers_, {});
    }

    void tick() {
        if (!member_ || now() < tick_at_) return;
        tick_at_ = now() + times_.heartbeat / 2;
        member_->advance();
        follow_leadership();
        if (may_found_ && !founder_ && !member_->bound().catalog.uuid)
            founder_.emplace(self(), options_, times_, first_survey_poll());
        if (founder_) advance_founder();
        if (founding_) await_survey();
        for (auto& [id, result] : calls_.advance(now(), member_->leader(), out_))
            finish(id, std::move(result));
        if (!created_.empty()) {
            auto const paused = replicas_.pause();
            for (auto const id : std::exchange(created_, {})) finish(id, {});
        }
        keep_contact();
        send_claims();
        check_list();
        if (!member_->leader()) show_own_status();
        run();
    }
    /// Advances the leader, and carries out all effects. Messages to this host are handled at once.
    void run() {
        do {
            if (controller_) controller_->advance(now(), out_);
            auto all = std::exchange(out_, {});
            for (auto const& line : all.lines)
                events::notify(host().options.observer,
                               events::notice{"autopilot: " + line.text,
                                              line.is_warning ? events::severity::warning
                                                              : events::severity::info});
            if (all.command) propose(*all.command);
            if (!send(std::move(all.messages))) return;
        } while (member_);
    }
    /// Returns true if one of them was for this host.
    bool send(std::vector<std::pair<node_id, host_message>> all) {
        bool has_local = false;
        for (auto& [to, m] : all) {
            if (to != self()) host().over->send_to_host(to, encode_message(m));
            else handle(to, m);
            has_local = has_local || to == self();
        }
        return has_local;
    }

    // ---- messages

    void receive(node_id from, bytes_view bytes) {
        host_message m;
        if (!member_ || !decode_message(bytes, m)) return;
        handle(from, m);
        run();
    }
    void handle(node_id from, host_message& m) {
        std::visit([&](auto& what) { this->on(from, what); }, m);
    }
    void on(node_id from, poll& p) {
        auto const paused = replicas_.pause();
        if (has_closed_thread_) return;
        if (p.id.catalog) hear(from, {p.catalog, p.hosts, true});
        if (p.id.catalog && !member_->obey(from, p)) {
            if (!member_->is_foreign(p)) return;
            refer(from);
        } else if (p.id.catalog && received_.take(p)) {
            std::lock_guard const lock{status_guard_};
            status_ = received_.status();
        }
        auto r = member_->answer(p);
        r.status_version = received_.version_for(p.id);
        r.host.is_founding = founder_ && !founder_->is_automatic();
        if (!p.id.catalog) send_share(from, p.wants_peers || p.after != r.after);
        replicas_.when_durable(
            [me = this->shared_from_this(), from, r = std::move(r)](failure const& bad) mutable {
                if (bad || !me->member_) return;
                me->out_.messages.emplace_back(from, std::move(r));
                me->run();
            });
    }
    void on(node_id from, report& r) {
        hear(from, {r.host.catalog});
        if (controller_) controller_->on_report(from, r, out_);
        if (!founder_) return;
        founder_->on_report(from, r);
        founder_->advance(now(), out_);
    }
    void on(node_id from, search& s) {
        if (s.has_catalog) may_found_ = false;
        if (s.has_catalog && founder_ && founder_->is_automatic()) founder_.reset();
        if (controller_) controller_->on_search(from, s);
        else refer(from);
    }
    void on(node_id, referral& r) {
        if (r.leader && is_usable_address(r.address)) referred_ = std::move(r);
    }
    void on(node_id from, call& c) {
        if (c.what.what != verb::locate) {
            if (controller_) controller_->on_call(from, std::move(c), out_);
            return;
        }
        auto const asked = locate_request::from(c.what);
        auto const node = replicas_.of(asked.group).host().board.find(asked.group);
        auto const s = node ? node->status() : node_status{};
        bool const is_wanted = asked.uuid.empty() ||
                               (asked.uuid == quorate::encode_value(s.cluster) && s.leader != from);
        bool const serves = is_wanted && s.state == run_state::running && !s.witness &&
                            !s.removed && !s.members.empty();
        locate_reply const located{serves ? self() : node_id{}, s.leader && !s.joining, asked.uuid};
        out_.messages.emplace_back(from, answer{c.id, verb::locate, located.to_reply()});
    }
    void on(node_id from, answer& a) {
        auto const id = a.id;
        if (auto result = calls_.on_answer(from, std::move(a), now()))
            finish(id, std::move(*result));
    }

    void on(node_id from, claim& c) { hear(from, c); }
    void on(node_id from, restored_share& s) {
        if (founder_) founder_->on_share(from, std::move(s));
    }
    /// A manifest may be large, so a founder that has polled before gets it less often.
    void send_share(node_id to, bool is_first) {
        auto const& manifest = member_->manifest();
        if (!manifest || member_->bound().catalog.uuid || (!is_first && now() < share_at_)) return;
        share_at_ = now() + times_.election / 2;
        out_.messages.emplace_back(to, restored_share{host().log->store(), *manifest});
    }

    // ---- other catalogs (rule: second-catalogs-yield)

    void hear(node_id from, claim const& c) {
        auto const& own = member_->bound();
        if (foreign_.hear(own.catalog, from, c.catalog, now())) {
            claim_at_ = {};
            out_.lines.push_back(
                {codecs::concat({"host ", from.value,
                                 " obeys another catalog, so clients are not sent there; check its "
                                 "directory and its --found list"}),
                 true});
        }
        auto const yields = [&] {
            // A replica that has just found its leader may not know yet that it lacks entries.
            bool const is_unused = unused_since_ && *unused_since_ + times_.election <= now();
            return must_yield(own, member_->manifest().has_value(), from, c, options_.hosts,
                              is_unused);
        };
        if (!member_->may_yield() || !yields()) return;
        auto const paused = replicas_.pause();
        check_use();
        if (has_closed_thread_ || !yields()) return;
        out_.lines.push_back({yielded_text, true});
        stop_leading();
        member_->yield_to_rival();
        claim_at_ = {};
        show_own_status();
    }
    void check_use() {
        bool const matters = !foreign_.empty() && member_->bound().is_on_probation();
        hosting::paused_threads const paused{matters ? replicas_.team() : nullptr};
        if (!matters || has_closed_thread_ || !member_->is_unused(status())) unused_since_.reset();
        else if (!unused_since_) unused_since_ = now();
    }
    /// While two catalogs are linked, each host tells all others which one it obeys. It always
    /// tells the listed hosts that its catalog lacks, because no other message would reach them.
    void send_claims() {
        if (now() < claim_at_) return;
        claim_at_ = now() + times_.election;
        foreign_.forget_before(now() - times_.silence());
        auto const foreign = foreign_.ids();
        show_foreign(foreign);
        check_use();
        auto const& own = member_->bound();
        claim const brief{.catalog = own.catalog, .has_yielded = own.has_yielded()};
        if (foreign.empty() && !own.has_yielded()) {
            for (auto const& h : options_.hosts)
                if (!own.hosts.empty() && !own.hosts.contains(h.id) && h.id != self())
                    out_.messages.emplace_back(h.id, brief);
            return;
        }
        claim full{own.catalog, own.hosts, static_cast<bool>(member_->leader())};
        if (controller_) controller_->add_recorded_hosts(full.hosts);
        add_list(full, options_.hosts);
        for (auto const& [id, l] : host().over->table().all())
            if (l.is_up())
                out_.messages.emplace_back(
                    id, foreign.contains(id) && !own.has_yielded() ? full : brief);
    }
    void show_foreign(std::set<node_id> const& foreign) {
        host().over->set_foreign(foreign);
        for (auto const id : foreign)
            if (controller_) controller_->on_search(id, {});  // it reports those that it polls
        std::lock_guard const lock{status_guard_};
        shown_foreign_.assign(foreign.begin(), foreign.end());
    }
    /// Warns once if the service has outgrown its list.
    void check_list() {
        auto const wanted =
            std::min<std::size_t>(options_.catalog_replicas, member_->bound().hosts.size());
        if (options_.hosts.empty() || wanted <= options_.hosts.size() ||
            std::exchange(has_warned_, true))
            return;
        out_.lines.push_back(
            {codecs::concat({"list at least ", wanted,
                             " hosts in --found; if all listed hosts start empty while the others "
                             "are down, they create a second catalog"}),
             true});
    }

    // ---- finding the catalog

    void refer(node_id to) {
        auto const& hosts = member_->bound().hosts;
        if (auto const leader = hosts.find(member_->leader()); leader != hosts.end())
            out_.messages.emplace_back(to, referral{leader->first, leader->second});
    }
    /// Keeps links to all hosts, so that clients and tools find them from any one.
    void keep_contact() {
        bool const is_lost = !member_->leader();
        if (now() < contact_at_ && !founder_) return;
        contact_at_ = now() + times_.election / 2;
        auto all = member_->bound().hosts;
        auto const referred = std::exchange(referred_, {});
        if (referred.leader) all[referred.leader] = referred.address;
        auto const retired = retired_list();
        for (auto const& h : options_.hosts)
            if (is_lost || !retired.empty() || !foreign_.empty()) all.emplace(h.id, h.address);
        for (auto const& each : all)
            if (each.first != self() && (is_lost || each.first == referred.leader))
                out_.messages.emplace_back(
                    each.first,
                    search{member_->address(), static_cast<bool>(member_->bound().catalog.uuid)});
        if (controller_) controller_->add_contacts(all);
        if (founder_) founder_->add_contacts(all);
        std::erase_if(
            all, [&](auto const& each) { return each.first == self() || each.second.empty(); });
        if constexpr (hosting::allows_threads<Policies>) share_contacts(all, retired);
        host().over->keep(all, retired);
    }
    /// Gives the contacts to the other threads, and adds the hosts that only they know: the first
    /// thread's links carry the catalog's messages, and explain a mismatch of threads. A host that
    /// has answered and is down needs neither.
    void share_contacts(address_map& all, std::set<node_id> const& retired) {
        auto const& sets = replicas_.all();
        for (std::uint32_t i = 1; i < sets.size(); ++i)
            replicas_.team()->post(
                i, [over = sets[i]->host().over, all, retired, foreign = foreign_.ids()] {
                    over->keep(all, retired);
                    over->set_foreign(foreign);
                });
        for (std::uint32_t i = 1; i < sets.size(); ++i)
            for (auto const& l : sets[i]->host().board.summary().links)
                if (!l.address.empty() && (l.is_up || l.program_version.empty()))
                    all.emplace(l.id, l.address);
    }
    /// The listed hosts, if all of them are gone. They are still dialed, or they could return empty
    /// and create another catalog (rule: one-command-one-cluster).
    std::set<node_id> retired_list() const {
        auto const& known = member_->bound().hosts;
        std::set<node_id> all;
        for (auto const& h : options_.hosts) {
            if (known.empty() || known.contains(h.id)) return {};
            all.insert(h.id);
        }
        return all;
    }
    void show_own_status() {
        auto const& own = member_->bound().catalog;
        std::lock_guard const lock{status_guard_};
        status_.uuid = own.uuid;
        status_.group = own.group;
        status_.leader = {};
        status_.is_complete = false;
        bool const has_yielded = member_->bound().has_yielded();
        status_.phase = own.uuid && !has_yielded ? catalog_phase::leaderless
                        : member_->has_catalog() ? catalog_phase::joining
                                                 : catalog_phase::none;
        if (has_yielded) status_.text = yielded_text;
        else if (own.uuid)
            status_.text =
                "no leader of the catalog has called this host; reads and writes go on, but no "
                "group is created, destroyed or repaired";
        else if (founder_) status_.text = "creating the catalog: " + founder_obstacle_.text;
        else if (member_->manifest() && !may_found_ && founder::first_of(options_.hosts) == self())
            status_.text =
                "this restored host has met a host with a catalog, and waits for its leader; if "
                "the "
                "restore replaces that service, stop its hosts, and restart this host";
        else if (member_->manifest())
            status_.text = codecs::concat(
                {"waiting for the catalog; all listed hosts must run, with the same backup; host ",
                 founder::first_of(options_.hosts).value, " reports what is missing"});
        else if (member_->has_catalog())
            status_.text = "waiting for the catalog; its first start needs all listed hosts";
        else status_.text = "these hosts have no catalog; 'quoratectl catalog adopt' creates one";
    }

    // ---- leading

    auto own_node() const {
        auto const view = replicas_.first().view_of(member_->bound().catalog.group);
        return own_replica::node_in(view ? view->running : nullptr);
    }
    /// A handler that calls `step` on the strand, unless the present leadership has ended.
    template <class Step>
    auto while_leading(Step step) {
        return boost::asio::bind_executor(
            host().over->strand(),
            [me = this->shared_from_this(), attempt = attempts_, step](error_code ec, auto result) {
                if (!me->member_ || me->attempts_ != attempt) return;
                if (ec) return me->stop_leading();
                step(std::move(result));
                me->run();
            });
    }
    void stop_leading() {
        controller_.reset();
        leading_ = {};
        ++attempts_;
    }
    void follow_leadership() {
        auto const node = own_node();
        auto const s = node ? node->status() : node_status{};
        auto const leads = s.is_leader() ? std::pair{s.cluster, s.term} : decltype(leading_){};
        if (leads == leading_) return;
        stop_leading();
        leading_ = leads;
        if (s.is_leader())
            node->async_read([](records const& all) { return all; },
                             while_leading([this](records all) { lead(std::move(all)); }));
    }
    void lead(records all) {
        auto const& bound = member_->bound();
        if (bound.catalog.uuid != leading_.first) return;
        controller::start s{self(),
                            name(),
                            times_,
                            {leading_.first, leading_.second,
                             extended_mark + links_mark + (attempts_ << 40U), now()}};
        if (!all.set.is_surveyed) s.named = bound.hosts;
        if (!quorate::decode_value(bound.founding, s.founding)) s.founding.clear();
        controller_.emplace(
            situation{options_, formats::functions(), bound.catalog, std::move(all)}, std::move(s));
    }
    void propose(records::command const& c) {
        auto const node = own_node();
        if (!node || member_->bound().catalog.uuid != leading_.first) return stop_leading();
        node->async_propose(c, while_leading([this](bool is_applied) {
                                if (!is_applied) return stop_leading();
                                controller_->on_committed(out_);
                            }));
    }

    // ---- creating a catalog

    failure begin_founding(std::uint64_t id, request const& r) {
        if (founding_)
            return {errc::change_in_progress, "this host is already creating a catalog; wait"};
        if (host().options.witness)
            return {errc::configuration_invalid, "a witness cannot create a catalog; ask a server"};
        if (std::ranges::count(r.hosts, self()) != 0)
            return {errc::request_invalid, "this host is listed as gone; ask another one"};
        if (auto bad = check_host()) return bad;
        std::vector<edit> restored;
        if (auto bad = r.bytes.empty() ? failure{} : decode_backup(r.bytes, name(), restored))
            return bad;
        founding_ = {id, now() + times_.call, r.plan};
        if (r.what == verb::adopt) founding_->uuid = member_->bound().catalog.uuid;
        if (!founding_->uuid)
            founder_.emplace(self(), r, std::move(restored), times_, first_survey_poll());
        // A host with an empty disk and no links knows of no other host, and would found a
        // second catalog alone (rule: new-catalogs-survey-first).
        if (r.what == verb::rebuild && !member_->bound().catalog.uuid)
            founder_->await_hosts(options_.hosts);
        founded_from_ = member_->bound().catalog.uuid;
        return {};
    }
    void advance_founder() {
        founder_->advance(now(), out_);
        auto bad = founder_->refusal();
        if (member_->bound().catalog.uuid != founded_from_)
            bad = {errc::change_in_progress,
                   "another host has just created a catalog; check its status"};
        auto const before = std::exchange(founder_obstacle_, founder_->obstacle());
        if (founder_obstacle_.code == errc::store_foreign && before.code != errc::store_foreign)
            out_.lines.push_back({founder_obstacle_.text, true});
        if (!bad && founder_obstacle_.code == errc::wrong_cluster) bad = founder_obstacle_;
        if (!bad && founder_obstacle_) return;
        if (founding_) founding_->groups = founder_->groups();
        if (founding_ && (bad || founding_->is_plan))
            return finish(founding_->id, {bad, founding_->groups});
        if (!bad) create_catalog();
        may_found_ = false;
        founder_.reset();
    }
    void create_catalog() {
        auto& entropy = host().options.entropy;
        cluster_id const uuid{entropy() | 1U, entropy()};
        out_.lines.push_back({"creating the catalog " + to_text(uuid)});
        member_->switch_to(founder_->result(uuid));
        if (!founding_) return;
        founding_->uuid = uuid;
        founding_->give_up = now() + 3 * times_.call;
    }
    void await_survey() {
        auto const s = status();
        if (founding_->uuid && s.uuid == founding_->uuid && catalog_phase::surveying < s.phase) {
            reply created;
            created.changed = founding_->groups;
            created.status = s;
            return finish(founding_->id, std::move(created));
        }
        if (now() < founding_->give_up) return;
        finish(founding_->id,
               {founding_->uuid ? failure{errc::outcome_unknown,
                                          "the catalog exists, but is not ready: " + s.text}
                                : founder_obstacle_});
    }

    // ---- callers

    void create(group_id group, std::vector<first_member> members, quorum const& q,
                std::uint64_t id, driver::plain_operation op) {
        auto const voters = static_cast<std::uint32_t>(std::ranges::size(q.members()));
        request r{.what = verb::create,
                  .groups = group_set::only(group).ranges(),
                  .replicas = std::min(voters, replicas_max),
                  .bytes = formats::bytes_of(q),
                  .waits = true};
        r.members = std::move(members);
        begin(id, std::move(r), {{}, std::move(op), group});
    }
    void destroy(group_id group, std::uint64_t id, driver::plain_operation op) {
        begin(id, {.what = verb::destroy, .groups = group_set::only(group).ranges(), .waits = true},
              {{}, std::move(op)});
    }
    void begin(std::uint64_t id, request r, caller c) {
        id += first_id_;
        bool const is_patient = static_cast<bool>(c.created);
        callers_[id] = std::move(c);
        if (auto bad = validate(r)) return finish(id, {std::move(bad)});
        if (r.what == verb::adopt || r.what == verb::rebuild) {
            if (auto bad = begin_founding(id, r)) finish(id, {std::move(bad)});
            return;
        }
        if (r.what == verb::locate && locate_request::from(r).own_host)
            return locate_copy(id, locate_request::from(r));
        if (!member_->has_catalog() || member_->bound().has_yielded())
            return finish(id, {{errc::no_configuration, status().text}});
        if (r.what == verb::locate)
            calls_.add_search(id, std::move(r), linked_servers(), now(), out_);
        else calls_.add(id, std::move(r), now(), is_patient, member_->leader(), out_);
        run();
    }
    /// Needs no catalog. Only the replica's members are asked, and none for a suspended copy
    /// (rule: drop-spares-members).
    void locate_copy(std::uint64_t id, locate_request r) {
        auto const own = member_->describe(r.group);
        auto const linked = linked_servers();
        std::set<node_id> members;
        for (auto const& s : own.seats)
            if (own.state != replica_state::suspended && linked.contains(s.who.id))
                members.insert(s.who.id);
        r.uuid = quorate::encode_value(own.cluster);
        calls_.add_search(id, r.to_request(), std::move(members), now(), out_);
        run();
    }
    std::set<node_id> linked_servers() const {
        std::set<node_id> all;
        for (auto const& [id, l] : host().over->table().all())
            if (l.is_up() && !is_witness(l.who.store) && !foreign_.contains(id)) all.insert(id);
        return all;
    }
    /// `host::async_create` also waits for this host's own replica, if it has one.
    bool awaits_replica(group_id group) const {
        if (!group) return false;
        auto const paused = replicas_.pause();
        auto const view = replicas_.view_of(group);
        return view && !view->has_stopped &&
               !(view->running && hosting::is_created.holds(view->running->status(), 0));
    }
    void finish(std::uint64_t id, reply result) {
        auto const at = callers_.find(id);
        if (at == callers_.end()) return;
        calls_.erase(id);
        if (!result.error && awaits_replica(at->second.created)) return created_.push_back(id);
        auto c = std::move(callers_.extract(at).mapped());
        if (founding_ && founding_->id == id) end_founding();
        result.status.foreign_hosts = shown_foreign_;
        if (c.op) return driver::complete(c.op, error_code{}, std::move(result));
        if (!result.error && !c.created && result.remaining == 0)
            result.error = {errc::wrong_group, "the catalog has no such group; check its number"};
        hosting::end_call(c.of_host, result.error);
    }
    void end_founding() {
        founding_.reset();
        founder_.reset();
    }

    catalog_options const options_;
    intervals times_{};
    host_replicas<Policies> replicas_;
    std::optional<member<Policies>> member_;  ///< while the host is open
    failure closed_{errc::not_running, "the host is not open yet; try again after it has started"};
    /// The host stops, and the replicas of that thread would seem to be absent.
    std::atomic<bool> has_closed_thread_{false};
    effects out_;
    duration tick_at_{};
    duration contact_at_{};
    referral referred_;
    status_copy received_;
    foreign_hosts foreign_;
    std::optional<duration> unused_since_;  ///< see `member::is_unused`
    duration claim_at_{};
    duration share_at_{};
    bool has_warned_ = false;  ///< of a short list

    std::optional<controller> controller_;
    std::pair<cluster_id, term> leading_;  ///< none unless this host's replica leads
    std::uint64_t attempts_ = 0;           ///< numbers the values of `controller_`

    std::optional<founder> founder_;
    bool may_found_ = false;  ///< it is the first listed server, and has met no catalog
    failure founder_obstacle_;
    cluster_id founded_from_;  ///< the catalog that this host obeyed when `founder_` began
    std::optional<founding_call> founding_;

    call_table calls_{times_};
    std::map<std::uint64_t, caller> callers_;
    std::vector<std::uint64_t> created_;  ///< callers that wait only for the local replica
    std::uint64_t first_id_ = 0;          ///< tells the calls of this run from those of others

    mutable std::mutex status_guard_;
    catalog_status status_;
    std::vector<node_id> shown_foreign_;  ///< changed under `status_guard_`
};

template <class Policies>
[[gnu::abi_tag("if_undefined_link_quorate_catalog")]] catalog_handle attach(
    std::shared_ptr<hosting::host_engine<Policies>> const& host, catalog_options options) {
    auto const thread = host->options().thread;
    if constexpr (hosting::allows_threads<Policies>)
        if (!thread.is_first()) {
            auto const first =
                std::static_pointer_cast<shell<Policies>>(thread.team->catalog.lock());
            host->attach(
                std::make_shared<hosting::catalog_hooks<Policies>>(first->hooks_of_thread(thread)));
            return {};
        }
    auto const made = std::make_shared<shell<Policies>>(std::move(options));
    if (thread.team) thread.team->catalog = made;
    host->attach(std::make_shared<hosting::catalog_hooks<Policies>>(made->hooks()));
    auto submit = [host, made](request r, std::function<void(reply)> done) {
        auto const id = host->next_id();
        hosting::running_host_of(*host).post(
            [made, id](auto&, request asked, auto op) {
                made->submit(id, std::move(asked), std::move(op));
            },
            std::move(r),
            driver::make_operation<error_code, reply>(
                [done = std::move(done)](error_code, reply result) { done(std::move(result)); },
                host->executor()));
        return [host, made, id] {
            hosting::running_host_of(*host).post([made, id](auto&) { made->cancel(id); });
        };
    };
    return {std::move(submit), [made] { return made->status(); }};
}

}  // namespace quorate::inline v1::cataloging

#endif
