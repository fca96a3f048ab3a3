// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_SERVER_LIST_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_SERVER_LIST_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/detail/successor.hpp>
#include <quorate/service/client/options.hpp>
#include <quorate/service/detail/client/address_book.hpp>
#include <quorate/service/detail/client/refusal.hpp>
#include <quorate/service/detail/client/trust.hpp>
#include <quorate/service/detail/client/wake_time.hpp>
#include <quorate/service/detail/stream/messages.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// The addresses that a client may dial, and what happened at each. Pure; not thread-safe.
class server_list {
public:
    struct entry {
        server_address at;
        node_id answered{};         ///< the node that last answered there
        std::uint32_t endings = 0;  ///< connections that have ended since one was useful
        instant ended = instant::min();
        std::uint64_t chance = 0;  ///< shortens the pause, so that clients do not return together
        failure why{};             ///< of the last attempt, if it failed
        bool has_failed = false;   ///< since `begin_round`
        bool was_reached = false;  ///< the connection that ended last had an answer
        /// The cluster that a server there has named since `begin_round`; it may be none.
        std::optional<cluster_id> named{};
        bool is_ready = false;  ///< no server of a pending cluster is
    };

    server_list(client_options const& o, std::uint64_t seed)
        : book_{o.servers},
          trust_{static_cast<bool>(o.tls), o.trust_network},
          has_token_{!o.token.empty()},
          random_{seed} {
        for (auto const& at : book_.given())
            if (!find(at)) entries_.push_back({at});
    }

    /// See address_book::cluster().
    cluster_id cluster() const { return book_.cluster(); }
    /// Valid until `accept`, `forget` or `follow_successor`.
    std::vector<entry> const& entries() const { return entries_; }

    /// Among the addresses that `is_wanted(entry)` accepts, the next one to dial, or null. After
    /// each ending an address pauses twice as long, up to `pause_max`. Those that ended least often
    /// come first, and among these the given ones, in the user's order.
    template <class Wanted>
    entry const* next(wake_time& time, duration pause_max, Wanted is_wanted) const {
        entry const* best = nullptr;
        for (auto const& e : entries_)
            if (is_wanted(e) && time.has_come(e.ended + pause_of(e, pause_max)))
                if (!best || e.endings < best->endings) best = &e;
        return best;
    }

    /// Checks the server that has sent this view from that address, and learns its members.
    failure accept(server_address const& at, view_message const& view) {
        auto const check = book_.check(at, view.node, view.cluster);
        if (auto* const e = find(at)) {
            e->named = view.cluster;
            e->is_ready = view.is_ready;
        }
        if (check == server_check::other_cluster)
            return {
                errc::wrong_cluster,
                "the server belongs to another cluster than the first one that answered: correct "
                "the addresses, or after a restore make a new client; see also the option "
                "follows_restores"};
        if (check == server_check::other_node)
            return {errc::wrong_identity,
                    codecs::concat({"the server at this address is node ", view.node.value,
                                    ", not ", at.node.value,
                                    "; correct the addresses that the members announce"})};
        if (auto* const e = find(at)) {
            e->answered = view.node;
            e->why = {};
            e->has_failed = false;
        }
        std::vector<server_address> members;
        members.reserve(view.members.size());
        for (auto const& m : view.members) members.push_back({m.address, m.id});
        book_.learn(view.cluster, members, view.node == view.leader && !members.empty());
        take_learned();
        return {};
    }

    /// How far a connection has come.
    enum class progress : std::uint8_t { attempted, reached, useful };
    /// A connection or an attempt has ended: with a failure, or else by the client's choice.
    /// Returns its entry, or null.
    entry const* ended(server_address const& at, failure why, progress p, instant now) {
        auto* const e = find(at);
        if (!e) return nullptr;
        e->endings = p == progress::useful ? 1 : e->endings + 1;
        e->was_reached = p != progress::attempted;
        e->ended = now;
        e->chance = codecs::splitmix64(random_);
        e->has_failed = static_cast<bool>(why);
        e->why = std::move(why);
        return e;
    }
    /// Drops the learned address of this member, until a server names it again.
    void forget(node_id node) {
        book_.forget(node);
        take_learned();
    }

    /// Earlier failures no longer count for `refusal`.
    void begin_round() {
        for (auto& e : entries_) {
            e.has_failed = false;
            e.named.reset();
        }
    }
    /// Changes to a successor of the cluster at a given address, if this round has tried every
    /// address without finding the cluster itself (rule: clients-follow-only-successors).
    void follow_successor() {
        auto const lacks_cluster = [](entry const& e) {
            return e.has_failed || (e.named && !*e.named);
        };
        auto const found = std::ranges::find_if(entries_, [this](entry const& e) {
            return !e.at.is_learned() && e.named && e.is_ready &&
                   membership::is_successor(*e.named, cluster());
        });
        if (found == entries_.end() || !std::ranges::all_of(entries_, lacks_cluster)) return;
        book_.follow(found->named.value_or(cluster_id{}));
        found->endings = 0;
        take_learned();
        begin_round();
    }
    /// The reason why waiting will not help, if every address has failed in this round, and a given
    /// one has refused the client, or all given ones are wrong. Anything may listen at a learned
    /// address by now, so a refusal there proves nothing.
    failure refusal() const {
        if (!std::ranges::all_of(entries_, &entry::has_failed)) return {};
        bool are_all_wrong = true;
        for (auto const& e : entries_) {
            if (e.at.is_learned()) continue;
            auto const scope = scope_of(e.why.code);
            if (scope == refusal_scope::client) return {e.why.code, line_of(e)};
            are_all_wrong = are_all_wrong && scope == refusal_scope::address;
        }
        if (!are_all_wrong) return {};
        return {entries_.front().why.code, line_of(entries_.front())};
    }
    /// One line about the first addresses that `is_wanted(entry)` accepts; it may be empty.
    template <class Wanted>
    std::string trouble(Wanted is_wanted) const {
        std::string out;
        int count = 0;
        for (auto const& e : entries_)
            if (is_wanted(e) && count++ < 5) out += (out.empty() ? "" : "; ") + line_of(e);
        if (has_untrusted_)
            out += codecs::concat({out.empty() ? "" : "; ",
                                   "other members were not tried: the client sends them its token "
                                   "only with the option tls or trust_network"});
        return out;
    }

private:
    static duration pause_of(entry const& e, duration most) {
        if (e.endings == 0) return {};
        duration const first = std::chrono::milliseconds{50};
        auto const whole = std::min(first * (1U << std::min(e.endings - 1, 10U)), most);
        return whole - whole / 512 * static_cast<int>(e.chance % 256);
    }
    static std::string line_of(entry const& e) {
        return codecs::concat({e.at.text, ": ", e.why ? e.why.text : "no answer so far"});
    }
    entry* find(server_address const& at) {
        auto const found = std::ranges::find(entries_, at, &entry::at);
        return found == entries_.end() ? nullptr : &*found;
    }
    void take_learned() {
        auto learned = book_.learned_except({});
        // (rule: credentials-need-trust)
        has_untrusted_ = 0 < std::erase_if(learned, [this](server_address const& at) {
                             return has_token_ && !may_send_credentials(at, trust_);
                         });
        // (rule: given-addresses-stay)
        std::erase_if(entries_, [&](entry const& e) {
            return e.at.is_learned() && std::ranges::count(learned, e.at) == 0;
        });
        for (auto const& at : learned)
            if (!find(at)) entries_.push_back({at});
    }

    address_book book_;
    client_trust trust_;
    bool has_token_;
    bool has_untrusted_ = false;  ///< some learned addresses are left out
    std::uint64_t random_;
    std::vector<entry> entries_;  ///< the given ones first
};

}  // namespace quorate::inline v1::service

#endif
