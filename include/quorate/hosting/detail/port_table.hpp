// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_PORT_TABLE_HPP
#define QUORATE_HOSTING_DETAIL_PORT_TABLE_HPP

#include <algorithm>
#include <boost/unordered/unordered_map.hpp>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/certificate_status.hpp>
#include <quorate/hosting/detail/group_sessions.hpp>
#include <quorate/hosting/detail/link_budget.hpp>
#include <quorate/time.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::hosting {

/// When the awake groups of a host want their next timer batches. Asio's queue links the timers
/// themselves, so each change there would touch a dozen other replicas. Nothing is removed early:
/// the caller ignores the times that a group no longer wants. Pure.
class group_timers {
public:
    struct entry {
        instant at;
        group_id group;
    };

    void add(entry e) {
        heap_.push_back(e);
        std::push_heap(heap_.begin(), heap_.end(), is_later{});
    }
    /// `instant::max()` if there is none.
    instant first() const { return heap_.empty() ? instant::max() : heap_.front().at; }
    /// Removes the earliest entry, if it is due.
    std::optional<entry> take_due(instant now) {
        if (heap_.empty() || now < first()) return std::nullopt;
        std::pop_heap(heap_.begin(), heap_.end(), is_later{});
        auto const due = heap_.back();
        heap_.pop_back();
        if (heap_.empty() && kept_entries_max < heap_.capacity()) heap_.shrink_to_fit();
        return due;
    }

private:
    static constexpr std::size_t kept_entries_max = 64;

    /// The group breaks ties, so that the order does not depend on the standard library.
    struct is_later {
        bool operator()(entry const& a, entry const& b) const {
            return a.at != b.at ? b.at < a.at : b.group < a.group;
        }
    };

    std::vector<entry> heap_;
};

/// The state that a host's links keep for one node.
struct group_port {
    group_sessions sessions;
    void* receiver;
    void (*on_parcel)(void*, parcel&&, cluster_id);
    void (*on_event)(void*, group_event const&, certificate_status const&);
    std::uint64_t serial;       ///< distinguishes it from earlier ports of its group
    std::uint64_t version = 0;  ///< of the link table, as of the last `links::refresh`
    instant timer_at = instant::max();
    std::uint32_t pending_writes = 0;
    link_budget::account account = 0;
    bool is_awake = false;
    bool knows_expired = false;  ///< the node was notified that the certificate has expired
    /// The node has seen a slow or full disk, and must be notified when one recovers.
    bool knows_slow_disk = false;
    bool is_exposed = false;  ///< the node leads a group that relies on a witness
    bool is_active = false;   ///< the next `take_active` returns its group

    group_id group() const { return sessions.group(); }
    /// Calls the node's receiver, which may remove this port.
    void notify(group_event const& e, certificate_status const& own) const {
        on_event(receiver, e, own);
    }
};

/// The ports of the nodes that use a host's links. It finds them by group, by timer and by recent
/// activity. A port keeps its address until it is removed.
class port_table {
public:
    /// `receiver` is a transport receiver (transport.hpp), and must outlive the port.
    /// Precondition: the group has no port.
    template <class Receiver>
    group_port& add(group_id group, local_identity self, Receiver& receiver) {
        assert(!contains(group));
        group_port made{{group, std::move(self)},
                        &receiver,
                        [](void* r, parcel&& p, cluster_id c) {
                            static_cast<Receiver*>(r)->on_parcel(std::move(p), c);
                        },
                        [](void* r, group_event const& e, certificate_status const& own) {
                            dispatch(*static_cast<Receiver*>(r), e, own);
                        },
                        ++last_serial_};
        return ports_.emplace(group.value, std::move(made)).first->second;
    }
    /// Precondition: the port is in this table.
    void remove(group_port& p) {
        assert(find(p.group()) == &p);
        set_exposed(p, false);
        ports_.erase(p.group().value);
    }

    bool contains(group_id group) const { return ports_.contains(group.value); }
    /// Null if the group has no port.
    group_port* find(group_id group) {
        auto const at = ports_.find(group.value);
        return at == ports_.end() ? nullptr : &at->second;
    }
    /// In ascending order, which does not depend on the hash table.
    template <class Predicate>
    std::vector<group_id> groups_where(Predicate holds) const {
        std::vector<group_id> groups;
        for (auto const& [group, p] : ports_)
            if (holds(p)) groups.push_back({group});
        std::ranges::sort(groups);
        return groups;
    }
    /// Whether any node dials that host, asks it, or has a session with it.
    bool any_knows(node_id id) const {
        return std::ranges::any_of(ports_,
                                   [id](auto const& p) { return p.second.sessions.knows(id); });
    }

    void set_exposed(group_port& p, bool is_exposed) {
        if (std::exchange(p.is_exposed, is_exposed)) --exposed_count_;
        if (is_exposed) ++exposed_count_;
    }
    std::size_t exposed_count() const { return exposed_count_; }

    /// Returns true if that is a change. A node that starts to rest loses its timer.
    bool set_awake(group_port& p, bool is_awake) {
        if (std::exchange(p.is_awake, is_awake) == is_awake) return false;
        mark_active(p);
        if (!is_awake) p.timer_at = instant::max();
        return true;
    }
    /// The groups that have been awake since the last call. Nothing is recorded before the first.
    std::vector<group_id> take_active() {
        records_activity_ = true;
        auto all = std::exchange(active_, {});
        for (group_id const group : all)
            if (auto* const p = find(group)) p->is_active = false;
        for (group_id const group : all)
            if (auto* const p = find(group); p && p->is_awake) mark_active(*p);
        return all;
    }

    /// Returns false, and does nothing, if the port's timer already expires by then.
    bool set_timer(group_port& p, instant at) {
        if (p.timer_at <= at) return false;
        p.timer_at = at;
        timers_.add({at, p.group()});
        return true;
    }
    /// No timer expires before this time.
    instant next_timer() const { return timers_.first(); }
    /// Clears the earliest timer that has expired, and returns its port; null if there is none.
    group_port* take_expired(instant now) {
        while (auto const due = timers_.take_due(now)) {
            auto* const p = find(due->group);
            if (!p || p->timer_at != due->at) continue;
            p->timer_at = instant::max();
            return p;
        }
        return nullptr;
    }

private:
    template <class Receiver>
    static void dispatch(Receiver& r, group_event const& e, certificate_status const& own) {
        switch (e.what) {
            case group_event::kind::peer: return r.on_peer(e.peer);
            case group_event::kind::lost: return r.on_lost(e.id, e.dialled);
            case group_event::kind::down: return transports::report_down(r, e.id);
            case group_event::kind::refused: return r.on_refused(e.id, e.why);
            case group_event::kind::answer: return r.on_answer(e.id, e.peer, e.why);
            case group_event::kind::certificate: return r.on_certificate(own);
            case group_event::kind::timer:
                if constexpr (requires { r.on_timer(); }) r.on_timer();
                return;
            case group_event::kind::disk_recovered:
                if constexpr (requires { r.on_disk_recovered(); }) r.on_disk_recovered();
                return;
            case group_event::kind::link_has_room:
                if constexpr (requires { r.on_link_has_room(); }) r.on_link_has_room();
        }
    }
    void mark_active(group_port& p) {
        if (records_activity_ && !std::exchange(p.is_active, true)) active_.push_back(p.group());
    }

    group_timers timers_;
    boost::unordered_map<std::uint64_t, group_port> ports_;
    std::vector<group_id> active_;
    std::uint64_t last_serial_ = 0;
    std::size_t exposed_count_ = 0;
    bool records_activity_ = false;
};

}  // namespace quorate::inline v1::hosting

#endif
