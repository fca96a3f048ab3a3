// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_LINKS_HPP
#define QUORATE_HOSTING_LINKS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <boost/asio/strand.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <quorate/certificate_status.hpp>
#include <quorate/driver/detail/alarm.hpp>
#include <quorate/driver/detail/context_link.hpp>
#include <quorate/hosting/detail/catalog_peers.hpp>
#include <quorate/hosting/detail/disk_watch.hpp>
#include <quorate/hosting/detail/group_sessions.hpp>
#include <quorate/hosting/detail/introduction.hpp>
#include <quorate/hosting/detail/kept_hellos.hpp>
#include <quorate/hosting/detail/link_budget.hpp>
#include <quorate/hosting/detail/link_distances.hpp>
#include <quorate/hosting/detail/link_table.hpp>
#include <quorate/hosting/detail/peer_health.hpp>
#include <quorate/hosting/detail/port_table.hpp>
#include <quorate/hosting/detail/reached_limits.hpp>
#include <quorate/hosting/detail/shared_port.hpp>
#include <quorate/hosting/detail/snapshot_turns.hpp>
#include <quorate/hosting/detail/sweep_queue.hpp>
#include <quorate/hosting/detail/thread_team.hpp>
#include <quorate/hosting/detail/tick_schedule.hpp>
#include <quorate/hosting/detail/wake_budget.hpp>
#include <quorate/hosting/detail/write_backlog.hpp>
#include <quorate/hosting/options.hpp>
#include <quorate/machines/detail/time/contact_clock.hpp>
#include <quorate/options_of.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>
// Policies that are derived from the default ones need their transport and their clock.
#ifdef QUORATE_SEPARATE_HOST
#include <quorate/node/detail/default_parts.hpp>
#endif

namespace quorate::inline v1::hosting {

/// The transport of a host's links, and its options.
template <class Policies>
struct link_transport {
    using type = typename Policies::transport;
    static auto const& options(auto const& given, thread_share) { return given; }
};
template <allows_threads Policies>
    requires can_share_port<typename Policies::transport>
struct link_transport<Policies> {
    using type = on_shared_port<typename Policies::transport>;
    static typename type::options options(auto const& given, thread_share thread) {
        return {given, thread.team ? thread.team->port : nullptr, thread.index};
    }
};

/// The callbacks from `links` to its host. They run on the strand, and never inside a call from a
/// node. Each may be empty.
struct link_listener {
    /// A hello has arrived for a group without a node. Returns true if the node is about to start:
    /// the hello is then kept for it, until `links::forget`.
    std::function<bool(group_id, bool is_invitation)> on_unknown_group;
    /// Another host has reported whether it runs a replica of a group that runs here.
    std::function<void(group_id, node_id, bool is_present)> on_presence;
    /// `links::table()` has changed.
    std::function<void()> on_change;
    /// A link that a group needs has been down for five seconds. Called once per outage.
    std::function<void(node_id, link const&)> on_long_down;
    std::function<void(certificate_status const&)> on_certificate;
    /// Polled at least once per heartbeat interval, for the pulses.
    std::function<reached_limits()> limits;
    /// Polled as often as `limits`.
    std::function<disk_health()> disk{};
    /// An introduction has arrived for a group with a node. The result counts only for a hello.
    std::function<screening(group_id, node_id from, introduction const&, local_identity const& own)>
        screen{};
    /// Whether this host surely has no replica of the group, not even a stopped one.
    std::function<bool(group_id)> lacks{};
    /// Another host has called `links::send_to_host`.
    std::function<void(node_id from, bytes_view)> on_host_message{};
    /// Called at least once per heartbeat interval.
    std::function<void()> on_tick{};
    /// A second process claims the ID of a running host, and is ignored. Called once for its store.
    std::function<void(peer_identity const&, link const& running)> on_duplicate{};
};

/// The one transport endpoint of a host, which carries the messages of all its groups. It does the
/// I/O for `link_table` and each group's `group_sessions`. It also paces the *sweep*: the queue in
/// which groups wait to hear of a link, and in which the host starts its nodes.
///
/// Of `Policies` it uses `executor`, `transport` and `clock`. All calls except `make` and `strand`
/// come on the strand.
template <class Policies>
class links : public boost::intrusive_ref_counter<links<Policies>> {
public:
    using executor_type = typename Policies::executor;
    using strand_type = boost::asio::strand<executor_type>;
    using pointer = boost::intrusive_ptr<links>;

    /// host_options describes these.
    struct settings {
        typename options_of<typename Policies::transport>::type transport{};
        typename Policies::clock clock{};
        duration heartbeat_interval = std::chrono::milliseconds{100};
        duration election_timeout = std::chrono::seconds{1};
        std::uint32_t wakes_per_second = 4000;
        std::uint32_t awake_groups_max = 4096;
        std::uint32_t snapshot_transfers_max = 8;
        std::uint32_t pending_writes_max = 0;
        std::uint64_t inflight_bytes_max = group_options::inflight_bytes_automatic;
        thread_share thread{};
    };

    using port = group_port;

    /// The object lives until `release`, or until the execution context is destroyed.
    static pointer make(executor_type const& executor, strand_type const& strand, settings s) {
        pointer made{new links{executor, strand, std::move(s)}};
        made->home_.park(driver::context_watch<pointer>{made});
        return made;
    }
    /// Precondition: `release` was not called, and the execution context exists.
    strand_type const& strand() const { return home_.strand(); }

    // ---- for the host

    /// Listens as the host `self`. Errors: those of the transport's `listen`.
    failure open(local_identity const& self, link_listener listener) {
        auto& o = settings_.transport;
        if constexpr (requires { o.group; }) o.group = transports::any_group;
        if constexpr (requires { o.queue_parcels_max; })
            o.queue_parcels_max = std::max<std::size_t>(o.queue_parcels_max, 1U << 20U);
        endpoint_.emplace(strand(), link_transport<Policies>::options(o, settings_.thread), inbox_);
        if (auto bad = endpoint_->listen(self)) {
            endpoint_.reset();
            return bad;
        }
        self_ = self.self;
        cluster_ = self.cluster;
        address_ = endpoint_->local_address();
        listener_ = std::move(listener);
        alarm_.open(settings_.clock, strand());
        group_alarm_.open(settings_.clock, strand());
        ticks_.start(settings_.clock.now());
        set_alarm();
        return {};
    }
    /// Sends what is queued, and ends all connections. The nodes hear that their peers are lost,
    /// because a resting one would not notice. Then they and the listener hear nothing more.
    void close() {
        if (!endpoint_) return;
        endpoint_->flush();
        table_.take_all_down();
        for (group_id const group : ports_.groups_where([](port const&) { return true; }))
            refresh(*ports_.find(group));
        deliver_events();
        expire_timers(instant::max());  // the nodes use their own timers from now on
        end_io();
    }
    /// The host is gone. Precondition: it is not open.
    void release() {
        assert(!endpoint_);
        home_.cut();
        home_.release();
    }

    /// Calls `task` when the sweep has room for one more group. Drops it if the host is not open.
    void pace(std::function<void()> task) {
        if (!endpoint_) return;
        sweep_.add(std::move(task));
        schedule_round();
    }
    /// The group for which hellos are kept gets no node after all.
    void forget(group_id group) {
        for (auto const& hello : kept_.take(group, table_))
            say(hello.sender.self.id, {group, introduction::absent{}});
    }
    /// Screens the group's postponed hellos again.
    void resume(group_id group) {
        if (!kept_.has(group)) return;
        attached_.push_back(group);
        schedule_round();
    }
    /// Asks that host about its replica; the answer goes to `link_listener::screen`. While the link
    /// is down, this only dials `address`. Precondition: the group's replica has no cluster.
    void probe(group_id group, node_id id, std::string const& address) {
        auto* const p = ports_.find(group);
        if (!p) return;
        if (table_.name(id, address)) on_table_changed();
        p->sessions.probe(id, context_);
        carry_out(*p);
    }
    /// Later handshakes say this of the host.
    void introduce(local_identity const& self) {
        if (endpoint_) endpoint_->introduce(self);
    }
    link_table const& table() const { return table_; }
    std::string const& local_address() const { return address_; }
    /// How many nodes lead a group that relies on a witness.
    std::size_t exposed_groups() const { return ports_.exposed_count(); }

    // ---- for a catalog

    /// Keeps links to these hosts, in place of those of the last call, although no group may need
    /// them. Those that are `retired` are expected to stay down.
    void keep(std::map<node_id, std::string> const& hosts, std::set<node_id> const& retired = {}) {
        if (catalog_.set_hosts(hosts, retired)) on_table_changed();
        for (auto const& [id, address] : hosts)
            if (table_.name(id, address)) on_table_changed();
    }
    /// These hosts obey another catalog, in place of those of the last call.
    void set_foreign(std::set<node_id> const& hosts) {
        if (catalog_.set_foreign(hosts)) on_table_changed();
    }
    catalog_peers const& catalog() const { return catalog_; }
    /// The message may be lost. A host without a catalog ignores it.
    void send_to_host(node_id to, bytes_view message) {
        auto const* const l = table_.find(to);
        if (!endpoint_ || !l || !l->is_up()) return;
        endpoint_->send({{self_, l->who, {}, {}, messages::forward{transports::any_group}},
                         {},
                         shared_bytes::copy_of(message)});
        schedule_round();
    }
    std::vector<group_id> take_active() { return ports_.take_active(); }
    void exempt(group_id group) { catalog_.set_exempt(group); }

    // ---- for transports::shared

    template <class Receiver>
    std::pair<port*, failure> attach(group_id group, local_identity self, Receiver& receiver) {
        if (auto bad = check_attach(group, self.self.id)) return {nullptr, std::move(bad)};
        if (self.address.empty()) self.address = address_;
        auto& p = ports_.add(group, std::move(self), receiver);
        p.sessions.share_identity(context_);
        // The node dials its peers right after this call, and the hellos should find that done.
        if (kept_.has(group)) attached_.push_back(group);
        refresh(p);
        schedule_round();
        return {&p, {}};
    }
    void detach(port& p) {
        p.sessions.close(context_);
        carry_out(p);
        set_awake(p, false);
        set_pending_writes(p, 0);
        settle_entries(p, [](node_id) { return std::nullopt; });
        pass_turn(p.group());
        ports_.remove(p);
    }
    void introduce(port& p, local_identity const& self) {
        p.sessions.introduce(self);
        p.sessions.share_identity(context_);
    }
    void bind_cluster(port& p, cluster_id c) {
        refresh(p);
        p.sessions.bind_cluster(c, context_);
        carry_out(p);
    }
    void connect(port& p, node_id id, std::string const& address) {
        if (table_.name(id, address)) on_table_changed();
        p.sessions.connect(id, address, context_);
        refresh(p);
    }
    void disconnect(port& p, node_id id) {
        p.sessions.disconnect(id, context_);
        carry_out(p);
    }
    /// The link may use another address, so the host is asked at this one first
    /// (rule: asked-before-admitted).
    void ask(port& p, node_id id, std::string const& address) {
        if (auto const* l = table_.find(id); l && l->is_up() && l->verified == address) {
            p.sessions.ask(id, address, context_);
            refresh(p);
        } else if (endpoint_) {
            unverified_[{id, address}].insert(p.group());
            endpoint_->ask(id, address);
        }
    }
    bool send(port& from, parcel&& p) {
        if (from.version != table_.version()) refresh(from);
        auto const to = p.message.to.id;
        p.group = from.group().value;
        bool const is_reached = endpoint_ && from.sessions.reaches(to);
        if (is_reached) schedule_round();
        auto const* const chunk = std::get_if<messages::chunk_reply>(&p.message.body);
        if (!chunk) return is_reached && endpoint_->send(std::move(p));
        if (is_reached && !endpoint_->send(parcel{p})) return false;  // the node will try again
        turns_.on_reply(p.group, to, *chunk, table_.now(), is_witness(p.message.to.store));
        return is_reached;
    }
    // `link_budget` describes these four.
    std::uint64_t take_room(port const& p, node_id to) {
        if (is_exempt(p)) return UINT64_MAX;
        auto const room = bytes_.take_room(p.group(), p.account, to);
        if (room == 0) schedule_round();
        return room;
    }
    void on_entries_sent(port& p, node_id to, std::uint64_t bytes) {
        bytes_.on_sent(p.account, to, bytes);
    }
    template <class F>
    void settle_entries(port& p, F in_flight) {
        bytes_.settle(p.account, in_flight);
    }
    void pass_turn(group_id group) {
        if (bytes_.pass(group)) schedule_round();
    }
    /// A node has finished a batch. The messages of all nodes leave together, after the batches
    /// that are queued. If those take long, pulses and messages leave in between
    /// (rule: pulses-are-not-delayed).
    void flush() {
        if (!endpoint_) return;
        auto const now = settings_.clock.now();
        backlog_.advance(now, budget_.is_timer_late(ticks_.overdue(now)));
        bool const is_pulse_late = ticks_.next_pulse() + round_max <= now;
        if (!is_pulse_late && (!round_began_ || now < *round_began_ + round_max)) return;
        if (is_pulse_late) pulse(now);
        if (round_began_) round_began_ = now;
        endpoint_->flush();
    }
    /// Calls the receiver's `on_timer` at this time, unless an earlier call is pending, or the node
    /// stops being awake. Returns false if the host is closed.
    bool set_timer(port& p, instant at) {
        if (!endpoint_) return false;
        if (ports_.set_timer(p, at)) set_group_alarm();
        return true;
    }
    void set_awake(port& p, bool is_awake) {
        if (!ports_.set_awake(p, is_awake)) return;
        if (is_awake) budget_.on_woken();
        else budget_.on_resting();
    }
    bool may_wake() {
        return budget_.admits_caller(ticks_.overdue(settings_.clock.now()), backlog_.is_full());
    }
    bool may_linger() const { return budget_.admits_lingering(); }
    duration distance_to(node_id id) const { return distances_.to(id); }
    bool take_urgent_turn(bool is_stamp) {
        auto const now = settings_.clock.now();
        return budget_.take_urgent_turn(now, is_stamp, ticks_.overdue(now));
    }
    instant take_retry_time() { return budget_.take_retry_time(settings_.clock.now()); }
    /// For this host itself, each tick of its timer counts as a pulse.
    timing::contact_clock pulses_of(node_id id) const { return health_.contact_with(id); }
    void set_pending_writes(port& p, std::uint32_t count) {
        backlog_.on_change(std::exchange(p.pending_writes, count), count);
    }
    void on_writes_begun(port const& p, std::size_t count) {
        backlog_.on_begun(p.pending_writes, count);
    }
    void set_exposed(port& p, bool is_exposed) { ports_.set_exposed(p, is_exposed); }
    bool may_write(port const& p) const {
        return backlog_.admits(p.pending_writes) || is_exempt(p);
    }
    disk_level disk_level_of(port& p, node_id id) {
        auto const level = health_.disk_level_of(id);
        if (level == disk_level::ample || is_exempt(p)) return disk_level::ample;
        p.knows_slow_disk = true;
        return level;
    }
    /// Nodes ask for this. Telling all groups of each slow sync would cost more than the sync.
    bool has_slow_disk(port& p, node_id id) {
        if (!health_.has_slow_disk(id)) return false;
        p.knows_slow_disk = true;
        return true;
    }
    bool is_snapshot_queued(port const& p, node_id to) const {
        return turns_.is_queued(p.group().value, to, table_.now());
    }

private:
    friend driver::context_watch<pointer>;

    static constexpr duration round_max = std::chrono::milliseconds{10};
    static constexpr duration reported_after = std::chrono::seconds{5};

    /// The receiver of the host's endpoint.
    struct inbox {
        links& of;

        /// A transport also accepts callers that name no cluster, and those may claim any id.
        void on_parcel(parcel&& p, cluster_id c) {
            if (c == of.cluster_) of.on_parcel(std::move(p));
        }
        void on_peer(peer_identity const& peer) {
            if (peer.cluster != of.cluster_) return;
            if (of.table_.is_duplicate(peer)) return of.on_duplicate(peer);
            if (!of.table_.on_peer(peer)) return;
            // The link is up for the other host as soon as a frame arrives.
            if (!peer.answered_at.empty()) of.pulse(peer.who, std::nullopt);
            of.on_table_changed();
        }
        void on_lost(node_id id, bool dialled) {
            of.table_.on_lost(id, dialled);
            of.on_table_changed();
        }
        void on_down(node_id id) {
            auto const before = of.table_.version();
            of.table_.on_down(id);
            if (before != of.table_.version()) of.on_table_changed();
        }
        void on_refused(node_id id, failure const& why) {
            if (of.table_.on_refused(id, why)) of.on_table_changed();
        }
        void on_answer(node_id id, peer_identity const& peer, failure const& why) {
            of.on_answer(id, peer, why);
        }
        void on_certificate(certificate_status const& own) { of.on_certificate(own); }
    };
    struct queued_event {
        group_id group;
        std::uint64_t serial;
        std::variant<group_event, session_effects::presence> what;
    };

    links(executor_type const& executor, strand_type const& shared, settings s)
        : settings_{std::move(s)},
          home_{executor, shared},
          ticks_{settings_.heartbeat_interval},
          health_{settings_.election_timeout},
          table_{settings_.election_timeout},
          context_{table_, settings_.heartbeat_interval, settings_.election_timeout},
          budget_{settings_.wakes_per_second, settings_.awake_groups_max,
                  settings_.heartbeat_interval},
          backlog_{settings_.pending_writes_max},
          bytes_{queue_bytes(), settings_.inflight_bytes_max},
          turns_{settings_.snapshot_transfers_max, settings_.election_timeout} {}

    /// A transport without this option is taken to hold as much as TCP does by default.
    std::uint64_t queue_bytes() const {
        if constexpr (requires { std::uint64_t{settings_.transport.queue_bytes_max}; })
            if (settings_.transport.queue_bytes_max != 0)
                return settings_.transport.queue_bytes_max;
        return 64U << 20U;
    }
    failure check_attach(group_id group, node_id id) const {
        if (!endpoint_) return {errc::not_running, "the host is not open: call its async_open"};
        if (id != self_.id)
            return {errc::option_invalid,
                    codecs::concat({"id: must equal the host's ID, ", self_.id.value})};
        if (!is_usable(group))
            return {errc::option_invalid,
                    codecs::concat({"group ", group.value, " is reserved; choose another number"})};
        if (!ports_.contains(group)) return {};
        return {errc::address_in_use, codecs::concat({"the host already runs a node of group ",
                                                      group.value, "; choose another number"})};
    }
    bool is_exempt(port const& p) const { return catalog_.is_exempt(p.group()); }

    // ---- from the endpoint

    void on_duplicate(peer_identity const& peer) {
        if (table_.on_duplicate(peer) && listener_.on_duplicate)
            listener_.on_duplicate(peer, *table_.find(peer.who.id));
    }
    void on_parcel(parcel&& p) {
        if (p.group == 0 && table_.is_from_duplicate(p.message.from)) return;
        auto const before = table_.version();
        if (health_.is_hung() || !table_.on_frame(p.message.from.id)) return;
        if (before != table_.version()) on_table_changed();
        if (p.group != 0) return route(std::move(p));
        if (auto const* const beat = std::get_if<messages::heartbeat>(&p.message.body))
            on_pulse(p.message.from.id, *beat);
        else if (is_host_message(p) && listener_.on_host_message)
            listener_.on_host_message(p.message.from.id, p.body.view());
        else if (auto i = to_introduction(p)) on_introduction(p.message.from.id, std::move(*i));
        deliver_events();
    }

    void on_pulse(node_id from, messages::heartbeat const& beat) {
        auto const now = settings_.clock.now();
        distances_.on_pulse(from, beat, now, backlog_.is_large());
        table_.on_pulse(from, from_pulse(beat));
        if (health_.on_pulse(from, beat, now)) announce_recovery();
    }

    /// A group hears of a lost link before any message. Otherwise a follower would refuse its vote
    /// for the sake of a dead leader until the sweep reaches it (rule: link-loss-comes-first).
    void route(parcel&& p) {
        group_id const group{p.group};
        auto* to = ports_.find(group);
        if (to && to->version != table_.version()) refresh(*to);
        if (deliver_events()) to = ports_.find(group);
        auto const cluster = to ? to->sessions.cluster_of(p.message.from) : cluster_id{};
        if (!cluster && to && to->sessions.is_greeting(p.message.from.id)) {
            if (to->sessions.hurry_hello(p.message.from.id, context_)) carry_out(*to);
            return;
        }
        if (!cluster) return say(p.message.from.id, {group, introduction::ended{}});
        bool const asks_for_chunk = std::holds_alternative<messages::chunk_request>(p.message.body);
        if (asks_for_chunk && !turns_.admit(p, table_.now())) return;
        if (turns_.on_message(p.group, p.message, table_.now())) schedule_round();
        to->on_parcel(to->receiver, std::move(p), cluster);
    }

    void on_introduction(node_id from, introduction i) {
        auto* const hello = std::get_if<transports::hello>(&i.what);
        if (!hello) kept_.drop(i.group, from);
        if (auto* const p = ports_.find(i.group)) {
            refresh(*p);
            auto const verdict = listener_.screen
                                     ? listener_.screen(i.group, from, i, p->sessions.self())
                                     : screening{};
            if (hello && verdict.is_postponed)
                return kept_.keep(i.group, std::move(*hello), table_);
            if (hello && verdict.refusal)
                return say(from, {i.group, transports::hello_reply{verdict.refusal, {}}});
            p->sessions.on(from, i, context_);
            return refresh(*p);
        }
        if (!hello) return;
        if (is_probe(*hello)) {
            // A replica without a node may have created the group. The prober will ask again.
            if (!listener_.lacks || !listener_.lacks(i.group)) return;
            transports::hello_reply const none{{errc::wrong_group, "it has no replica"}, {}};
            return say(from, {i.group, introduction::answer{none}});
        }
        auto const& ask = listener_.on_unknown_group;
        if (ask && ask(i.group, is_invitation(*hello)))
            kept_.keep(i.group, std::move(*hello), table_);
        else say(from, {i.group, introduction::absent{}});
    }

    void on_answer(node_id id, peer_identity const& peer, failure const& why) {
        auto const asked = unverified_.extract({id, peer.answered_at});
        if (!asked) return;
        // A transport may give up a question when the same id is asked at another address.
        if (auto const next = unverified_.lower_bound({id, {}});
            next != unverified_.end() && next->first.first == id)
            endpoint_->ask(id, next->first.second);
        if (!why && id != self_.id) {
            table_.on_verified(id, peer.answered_at);
            on_table_changed();
        }
        for (group_id const group : asked.mapped()) {
            auto* const p = ports_.find(group);
            if (!p) continue;
            if (why)
                context_.out.events.push_back({group_event::kind::answer, id, false, peer, why});
            else p->sessions.ask(id, peer.answered_at, context_);
            refresh(*p);
        }
    }

    void on_certificate(certificate_status const& own) {
        if (listener_.on_certificate) listener_.on_certificate(own);
        if (std::exchange(certificate_, own).is_expired == own.is_expired) return;
        enqueue_where([](port const&) { return true; });
        schedule_round();
    }

    // ---- what the sessions ask for

    void refresh(port& p) {
        p.version = table_.version();
        p.sessions.refresh(context_);
        if (std::exchange(p.knows_expired, certificate_.is_expired) != certificate_.is_expired)
            context_.out.events.push_back({group_event::kind::certificate});
        carry_out(p);
    }
    void carry_out(port const& p) {
        auto& out = context_.out;
        auto const group = p.group();
        for (auto const& [to, i] : out.introductions) say(to, i);
        for (auto const& presence : out.presences) events_.push_back({group, p.serial, presence});
        for (auto& e : out.events) events_.push_back({group, p.serial, std::move(e)});
        effects_done_ += out.introductions.size() + out.events.size();
        out.introductions.clear();
        out.presences.clear();
        out.events.clear();
        sweep_.plan(group, p.sessions.next_retry());
        if (!events_.empty()) schedule_round();
    }
    void say(node_id to, introduction const& i) {
        auto const* const l = table_.find(to);
        if (!endpoint_ || !l || !l->is_up()) return;
        endpoint_->send(to_parcel(self_, l->who, i));
        schedule_round();
    }

    /// Calls the nodes' receivers, which may close their endpoints. Returns true if it called any.
    bool deliver_events() {
        if (events_.empty()) return false;
        for (; !events_.empty() && endpoint_; events_.pop_front()) {
            auto const& [group, serial, what] = events_.front();
            auto const* const p = ports_.find(group);
            if (!p || p->serial != serial) continue;
            if (auto const* e = std::get_if<group_event>(&what)) {
                p->notify(*e, certificate_);
            } else if (listener_.on_presence) {
                auto const [at, is_present] = std::get<session_effects::presence>(what);
                listener_.on_presence(group, at, is_present);
            }
        }
        return true;
    }

    // ---- the sweep

    /// Lets these groups learn of a change. Those that are awake do so at once: they are few, and
    /// one may be waiting for the answer of a dead leader.
    template <class Predicate>
    void enqueue_where(Predicate holds) {
        for (group_id const group : ports_.groups_where(holds)) {
            auto& p = *ports_.find(group);
            if (p.is_awake) refresh(p);
            else sweep_.add(group);
        }
    }
    /// A group that has heard everything already does not count against the budget.
    void sweep() {
        while (endpoint_ && !sweep_.empty() && budget_.has_room()) {
            auto const item = sweep_.take();
            auto const before = effects_done_;
            if (auto* const p = ports_.find(item.group)) refresh(*p);
            if (item.task || before != effects_done_) budget_.take();
            if (item.task) item.task();
        }
    }

    /// Lets the groups that have seen a slow or full disk ask again.
    void announce_recovery() {
        for (group_id const group :
             ports_.groups_where([](port const& p) { return p.knows_slow_disk; })) {
            ports_.find(group)->knows_slow_disk = false;
            pace([this, group] {
                if (auto const* const p = ports_.find(group))
                    p->notify({group_event::kind::disk_recovered}, certificate_);
            });
        }
    }

    // ---- rounds and ticks

    void on_table_changed() {
        has_table_changed_ = true;
        schedule_round();
    }
    void schedule_round() {
        if (round_began_ || !endpoint_) return;
        round_began_ = settings_.clock.now();
        home_.defer([self = pointer{this}] { self->end_round(); });
    }
    void end_round() {
        if (endpoint_ && std::exchange(has_table_changed_, false)) {
            table_.settle(*endpoint_);
            for (node_id const id : table_.take_changed()) {
                turns_.on_link_changed(id);
                bytes_.forget(id);
                distances_.on_link_changed(id);
                enqueue_where([id](port const& p) { return p.sessions.knows(id); });
            }
            if (listener_.on_change) listener_.on_change();
        }
        for (group_id const group : std::exchange(attached_, {}))
            for (auto const& hello : kept_.take(group, table_))
                on_introduction(hello.sender.self.id, {group, hello});
        for (auto& request : turns_.release(table_.now())) route(std::move(request));
        give_turns();
        sweep();
        deliver_events();
        round_began_.reset();
        if (!endpoint_) return;
        endpoint_->flush();
        if (has_table_changed_ || !attached_.empty()) schedule_round();
        set_alarm();
    }
    /// Lets groups run a batch that have waited for room on a link.
    void give_turns() {
        for (auto due = bytes_.take_due(); !due.empty(); due = bytes_.take_due())
            for (group_id const group : due) {
                auto const* const p = ports_.find(group);
                if (p) p->notify({group_event::kind::link_has_room}, certificate_);
                else bytes_.pass(group);
            }
    }

    void set_group_alarm() {
        auto const at = ports_.next_timer();
        if (group_alarm_.covers(at)) return;
        group_alarm_.set(at, [self = pointer{this}] {
            self->group_alarm_.fired();
            self->expire_timers(self->settings_.clock.now());
            self->set_group_alarm();
        });
    }
    void expire_timers(instant now) {
        group_event const expired{group_event::kind::timer};
        while (auto const* const p = ports_.take_expired(now)) p->notify(expired, certificate_);
    }
    void set_alarm() {
        if (auto const at = ticks_.needed_tick(!sweep_.empty()))
            alarm_.set(ticks_.schedule(*at, settings_.clock.now()),
                       [self = pointer{this}] { self->tick(); });
    }
    void tick() {
        alarm_.fired();
        auto const now = settings_.clock.now();
        auto const [delay, elapsed] = ticks_.on_tick(now);
        budget_.on_tick(delay);
        backlog_.set_distance(distances_.longest(), settings_.election_timeout);
        backlog_.advance(now, budget_.is_timer_late({}));
        bytes_.advance(now, settings_.heartbeat_interval, distances_);
        health_.on_tick(self_.id, now);
        auto const before = table_.version();
        table_.advance(elapsed);
        if (listener_.disk) set_disk_health(listener_.disk());
        for (auto const& [id, l] : table_.all()) has_table_changed_ |= l.must_close;
        has_table_changed_ |= before != table_.version();
        sweep_.add_due(table_.now());
        auto const limits = listener_.limits ? listener_.limits() : reached_limits{};
        if (health_.set_own_limits(self_.id, limits)) announce_recovery();
        if (ticks_.next_pulse() <= now) pulse(now);
        if (listener_.on_tick) listener_.on_tick();
        forget_unused_links();
        table_.report_long_down(reported_after, [this](node_id id, link const& l) {
            if (!listener_.on_long_down || health_.is_hung() || !is_used(id)) return false;
            listener_.on_long_down(id, l);
            return true;
        });
        if (!endpoint_) return;
        if (round_began_) return endpoint_->flush();
        round_began_ = now;
        end_round();
    }
    /// While its disk hangs, a host neither sends nor accepts a frame, so its links stay down
    /// (rule: hung-host-withdraws).
    void set_disk_health(disk_health disk) {
        if (disk == disk_health::hung && !health_.is_hung()) table_.take_all_down();
        if (health_.set_own_disk(self_.id, disk)) announce_recovery();
    }
    void pulse(instant now) {
        ticks_.on_pulse_sent(now);
        for (auto const& [id, l] : table_.all())
            if (l.is_dialled) pulse(l.who, now);
    }
    void pulse(member_id to, std::optional<instant> stamp) {
        if (health_.is_hung()) return;
        auto beat = health_.make_pulse();
        if (stamp) distances_.stamp(to.id, beat, *stamp);
        endpoint_->send({{self_, to, {}, {}, beat}, {}, {}});
    }

    bool is_used(node_id id) const { return catalog_.is_kept(id) || ports_.any_knows(id); }
    void forget_unused_links() {
        for (node_id const id :
             table_.find_unused([this](node_id each) { return is_used(each); })) {
            endpoint_->disconnect(id);
            table_.forget(id);
            health_.forget(id);
            distances_.forget(id);
            bytes_.forget(id);
            has_table_changed_ = true;
        }
    }

    void end_io() {
        endpoint_.reset();
        alarm_.close();
        group_alarm_.close();
        kept_ = {};
        // A task may own the last share of a node, which calls this object when it is destroyed.
        auto const dropped = std::exchange(sweep_, {});
    }
    void on_context_gone() {
        home_.cut();
        home_.release();
        end_io();
    }

    settings settings_;
    driver::context_link<executor_type> home_;
    inbox inbox_{*this};
    std::optional<typename link_transport<Policies>::type::template endpoint<strand_type, inbox>>
        endpoint_;
    driver::alarm<typename Policies::clock::template timer<strand_type>> alarm_;
    decltype(alarm_) group_alarm_;  ///< for the timers of `ports_`
    link_listener listener_;
    member_id self_;
    cluster_id cluster_;
    std::string address_;
    certificate_status certificate_;

    tick_schedule ticks_;
    peer_health health_;
    link_table table_;
    session_context context_;
    wake_budget budget_;
    write_backlog backlog_;
    link_distances distances_;
    link_budget bytes_;
    snapshot_turns turns_;
    port_table ports_;
    kept_hellos kept_;
    std::vector<group_id> attached_;  ///< nodes that have yet to get their kept hellos
    /// The groups whose questions wait until a host has answered at an address.
    std::map<std::pair<node_id, std::string>, std::set<group_id>> unverified_;
    std::deque<queued_event> events_;
    sweep_queue sweep_;

    catalog_peers catalog_;

    std::optional<instant> round_began_;  ///< set while `end_round` is scheduled or runs
    std::uint64_t effects_done_ = 0;
    bool has_table_changed_ = false;
};

}  // namespace quorate::inline v1::hosting

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
