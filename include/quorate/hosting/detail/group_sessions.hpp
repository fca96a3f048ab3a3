// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_GROUP_SESSIONS_HPP
#define QUORATE_HOSTING_DETAIL_GROUP_SESSIONS_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/match.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/hosting/detail/introduction.hpp>
#include <quorate/hosting/detail/link_table.hpp>
#include <quorate/hosting/detail/shared_identity.hpp>
#include <quorate/transport.hpp>
#include <quorate/transports/detail/handshake.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::hosting {

/// One call to a node's transport receiver (transport.hpp), to be made later.
struct group_event {
    enum class kind : std::uint8_t {
        peer,
        lost,
        down,
        refused,
        answer,
        certificate,
        disk_recovered,
        link_has_room,
        timer
    };

    kind what = kind::peer;
    node_id id{};
    bool dialled = false;
    peer_identity peer{};
    failure why{};
};

/// What `group_sessions` asks of its host. The host carries it out in this order.
struct session_effects {
    struct presence {
        node_id at;
        bool is_present;  ///< whether that host runs a replica of the group
    };

    std::vector<std::pair<node_id, introduction>> introductions;  ///< to send
    std::vector<presence> presences;
    std::vector<group_event> events;
};

/// What all groups of a host go by.
struct session_context {
    link_table const& links;
    duration retry_min;  ///< the first pause after a refused hello
    duration timeout;    ///< the first wait for a reply; the longest pause is 60 times this
    session_effects out{};
    shared_identity::pool identities{};
};

/// The sessions of one replica with its peers, as a state machine without I/O. A session replaces
/// the two connections between single nodes. One hello and its reply begin it for both sides, and
/// it ends with the link. If the sides disagree because an introduction was lost, the next message
/// is answered with `ended`, and the session begins again.
class group_sessions {
public:
    group_sessions(group_id group, local_identity self) : self_{std::move(self)}, group_{group} {}

    group_id group() const { return group_; }
    /// What the replica says of itself in handshakes.
    local_identity self() const { return self_.get(); }
    /// Saves memory after the constructor and after `introduce`.
    void share_identity(session_context& c) { self_.share(c.identities); }
    /// Whether the replica dials that host, asks it, or has a session with it.
    bool knows(node_id id) const { return find(id) != nullptr; }
    /// Whether messages may be sent to that host.
    bool reaches(node_id id) const {
        auto const* const p = find(id);
        return p && p->is_reached;
    }
    /// The cluster that this replica named for its session; none if it has no session.
    cluster_id cluster_of(member_id sender) const {
        auto const* const p = find(sender.id);
        return p && p->who == sender ? p->cluster : cluster_id{};
    }

    /// Whether a hello to that host is in flight, and will be repeated until it begins a session.
    /// Its messages then get no `ended`, which would follow the hello and end the new session. On a
    /// slow link, the two sides would do that to each other for ever.
    bool is_greeting(node_id id) const {
        auto const* const p = find(id);
        return p && p->awaits_reply && p->needs_hello();
    }
    /// A message from a host that `is_greeting` shows that it has accepted a hello, so the reply
    /// may be lost. The next hello then waits no longer than the first did. True if that is sooner.
    bool hurry_hello(node_id id, session_context& c) {
        auto& p = at(id, c);
        auto const soon = c.links.now() + reply_wait(c.retry_min, c);
        return soon < std::exchange(p.retry_at, std::min(p.retry_at, soon));
    }
    /// When to call `refresh` next, in the time of the link table; `duration::max()` for never.
    duration next_retry() const {
        auto at = duration::max();
        for (peer const& p : peers_)
            if (p.needs_hello()) at = std::min(at, p.retry_at);
        return at;
    }

    // ---- what the node calls (transport.hpp)

    /// Later handshakes also show a cluster to which the node is still being bound. Once it has a
    /// configuration, they omit its first members: a host that repeats the creation after it was
    /// removed must find that the group exists, and not wait for the creator to name it.
    void introduce(local_identity const& now) {
        auto known = self();
        transports::reintroduce(known, now);
        if (now.cluster) known.cluster = now.cluster;
        if (known.cluster && known.configuration != log_id{}) known.first_members.clear();
        self_ = shared_identity{std::move(known)};
    }
    void bind_cluster(cluster_id cluster, session_context& c) {
        self_.bind_cluster(cluster);
        for (peer& p : peers_)
            if (p.who || p.awaits_reply) say_hello(p, c);
    }
    /// The hello follows in `refresh`.
    void connect(node_id id, std::string const& address, session_context& c) {
        auto& p = at(id, c);
        if (std::exchange(p.address, address) == address) return;
        p.is_reached = false;
        p.pause = p.retry_at = {};
    }
    void disconnect(node_id id, session_context& c) {
        auto const* const p = find(id);
        if (p && (p->who || p->awaits_reply)) say(id, introduction::ended{}, c);
        std::erase_if(peers_, [id](peer const& each) { return each.id == id; });
    }
    /// Precondition: that host has answered at `address`. The question follows in `refresh`.
    void ask(node_id id, std::string const& address, session_context& c) {
        if (auto const own = self(); id == own.self.id)
            return answer(id, transports::to_peer(own, address), {}, c);
        auto& p = at(id, c);
        p.question.get_or_make() = address;
        p.is_question_due = true;
    }
    /// The replica stops. Its host goes on sending pulses, so the peers must be told
    /// (rule: stopping-is-announced).
    void close(session_context& c) {
        for (peer const& p : peers_) say(p.id, introduction::absent{}, c);
        peers_.clear();
    }

    // ---- what the host calls

    /// Tells the node what has become of its links, and sends the hellos and questions that are
    /// due. Call it before `on`, and before a message is delivered or sent.
    void refresh(session_context& c) {
        for (peer& p : peers_) {
            auto const* const l = c.links.find(p.id);
            if (auto const epoch = l ? l->epoch : 0; epoch != p.epoch) {
                p.may_be_dead = epoch == 0 && (p.is_reached || p.cluster);
                p.is_question_due = static_cast<bool>(p.question);
                end_session(p, c);
                p.epoch = epoch;
                p.pause = p.retry_at = {};
            }
            if (l && l->is_dead && std::exchange(p.may_be_dead, false))
                c.out.events.push_back({group_event::kind::down, p.id});
            if (p.epoch == 0) continue;
            if (p.needs_hello() && p.retry_at <= c.links.now()) say_hello(p, c);
            if (std::exchange(p.is_question_due, false))
                say(p.id, transports::hello{{}, group_.value, p.id, self(), true}, c);
        }
        std::erase_if(peers_, [](peer const& p) {
            return p.address.empty() && !p.question && !p.who && !p.may_be_dead;
        });
    }

    /// Asks that host's replica who it is. The answer begins no session, and the node ignores it.
    void probe(node_id id, session_context& c) const {
        say(id, transports::hello{{}, group_.value, id, self(), true}, c);
    }

    /// An introduction has arrived over a link that is up.
    void on(node_id from, introduction const& i, session_context& c) {
        codecs::match(i.what, [&](auto const& what) { this->take(at(from, c), what, c); });
    }

private:
    struct peer {
        // Each message uses the first four, which therefore stand together.
        node_id id;
        member_id who{};  ///< of the session; none if there is none
        cluster_id cluster{};
        bool is_reached = false;    ///< the node was told that this peer answers at `address`
        bool awaits_reply = false;  ///< to a hello
        bool may_be_dead = false;   ///< a session ended with its link
        bool is_question_due = false;
        std::uint64_t epoch = 0;  ///< of the link, as the node knows it
        std::string address{};    ///< where the node dials it; empty if it does not
        /// The address of a question without an answer.
        core::on_demand<std::string> question{};
        start_number start{};
        duration retry_at{};
        duration pause{};  ///< doubles with each hello that begins no session

        bool needs_hello() const { return epoch != 0 && !address.empty() && !is_reached; }
    };

    void take(peer& p, transports::hello const& h, session_context& c) {
        auto const own = self();
        transports::hello_reply const reply{transports::judge(own, group_.value, h),
                                            {{}, group_.value, {}, own}};
        if (h.only_asks) return say(p.id, introduction::answer{reply}, c);
        say(p.id, reply, c);
        if (reply.refusal) refuse(p, reply.refusal, c);
        else begin_session(p, h.sender, c);
    }
    void take(peer& p, transports::hello_reply const& r, session_context& c) {
        if (!p.awaits_reply) return;
        if (auto why = transports::judge_reply(self(), group_.value, p.id, r)) refuse(p, why, c);
        else begin_session(p, r.identity.sender, c);
    }
    void take(peer& p, introduction::answer const& a, session_context& c) {
        if (!p.question) return;
        // The replica exists now, and a readmission cannot wait for a pause that has grown long.
        if (!a.reply.refusal && p.needs_hello() && c.retry_min < p.pause) {
            p.pause = {};
            say_hello(p, c);
        }
        answer(p.id, transports::to_peer(a.reply.identity.sender, *std::exchange(p.question, {})),
               transports::judge_reply(self(), group_.value, p.id, a.reply), c);
    }
    void take(peer& p, introduction::absent, session_context& c) {
        c.out.presences.push_back({p.id, false});
        end_and_retry(p, c);
        if (!p.question) return;
        auto why = refuse_replica(p.id, c.links.limits_of(p.id));
        if (!why)
            why = {errc::wrong_group,
                   codecs::concat({"host ", p.id.value, " runs no replica of group ", group_.value,
                                   ": see that host's status"})};
        answer(p.id, transports::peer_at(*std::exchange(p.question, {})), std::move(why), c);
    }
    /// It may have been sent before a hello arrived, so the reply to that hello still counts.
    static void take(peer& p, introduction::ended, session_context& c) {
        bool const awaits_reply = p.awaits_reply;
        end_and_retry(p, c);
        p.awaits_reply = awaits_reply;
    }

    static void begin_session(peer& p, local_identity const& other, session_context& c) {
        bool const is_same_run = p.who == other.self && p.start == other.start;
        bool const is_stale = is_same_run ? p.cluster && !other.cluster
                                          : p.who == other.self && other.start < p.start;
        if (is_stale) return;
        if (!is_same_run) end_session(p, c);
        p.who = other.self;
        p.start = other.start;
        p.cluster = other.cluster;
        p.is_reached = !p.address.empty();
        p.awaits_reply = p.may_be_dead = false;
        p.pause = p.retry_at = {};
        c.out.presences.push_back({p.id, true});
        if (p.is_reached || p.cluster)
            c.out.events.push_back(
                {group_event::kind::peer, p.id, false, transports::to_peer(other, p.address)});
    }
    static void end_session(peer& p, session_context& c) {
        if (p.is_reached) c.out.events.push_back({group_event::kind::lost, p.id, true});
        if (p.is_reached || p.cluster) c.out.events.push_back({group_event::kind::lost, p.id});
        p.who = {};
        p.cluster = {};
        p.is_reached = p.awaits_reply = false;
    }
    static void end_and_retry(peer& p, session_context& c) {
        end_session(p, c);
        p.retry_at = c.links.now() + std::max(p.pause, c.retry_min);
    }
    static void refuse(peer& p, failure const& why, session_context& c) {
        end_and_retry(p, c);
        c.out.events.push_back({group_event::kind::refused, p.id, false, {}, why});
    }
    static void answer(node_id id, peer_identity who, failure why, session_context& c) {
        c.out.events.push_back(
            {group_event::kind::answer, id, false, std::move(who), std::move(why)});
    }

    void say_hello(peer& p, session_context& c) {
        say(p.id, transports::hello{{}, group_.value, p.id, self()}, c);
        p.awaits_reply = true;
        if (p.is_reached) return;
        p.pause = std::min(std::max(2 * p.pause, c.retry_min), longest_wait(c));
        p.retry_at = c.links.now() + reply_wait(p.pause, c);
    }
    static duration longest_wait(session_context const& c) {
        return 60 * std::min(c.timeout, clocks::timeout_max / 600);
    }
    static duration reply_wait(duration pause, session_context const& c) {
        auto const longest = longest_wait(c);
        return std::min(std::max(10 * std::min(pause, longest), c.timeout), longest);
    }
    template <class What>
    void say(node_id to, What what, session_context& c) const {
        c.out.introductions.emplace_back(to, introduction{group_, std::move(what)});
    }

    peer const* find(node_id id) const {
        auto const p = std::ranges::find(peers_, id, &peer::id);
        return p == peers_.end() ? nullptr : &*p;
    }
    peer& at(node_id id, session_context const& c) {
        if (auto const p = std::ranges::find(peers_, id, &peer::id); p != peers_.end()) return *p;
        auto const* const l = c.links.find(id);
        return peers_.emplace_back(peer{.id = id, .epoch = l ? l->epoch : 0});
    }

    shared_identity self_;
    group_id group_;
    std::vector<peer> peers_;
};

}  // namespace quorate::inline v1::hosting

#endif
