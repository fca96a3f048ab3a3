// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_INTRODUCTION_HPP
#define QUORATE_HOSTING_DETAIL_INTRODUCTION_HPP

#include <optional>
#include <quorate/detail/match.hpp>
#include <quorate/failure.hpp>
#include <quorate/message.hpp>
#include <quorate/transport.hpp>
#include <quorate/transports/detail/handshake_format.hpp>
#include <quorate/types.hpp>
#include <type_traits>
#include <utility>
#include <variant>

namespace quorate::inline v1::hosting {

/// Whether a program may give this number to a group.
constexpr bool is_usable(group_id group) { return group && group.value != transports::any_group; }

/// What two hosts tell each other about one group, in a parcel of group 0
/// (doc/contributing/formats/host.md).
struct introduction {
    /// The reply to a hello that only asks.
    struct answer {
        transports::hello_reply reply;
    };
    /// The sender has no running replica of the group.
    struct absent {};
    /// The sender's replica has no session with the receiver's.
    struct ended {};

    group_id group;
    std::variant<transports::hello, transports::hello_reply, answer, absent, ended> what;
};

/// Whether that replica is about to create its group.
inline bool is_creator(local_identity const& who) {
    return !who.cluster && !who.first_members.empty();
}
/// Whether the sender is a leader that is about to make the receiver a member.
inline bool is_from_admitter(transports::hello const& h) { return h.only_asks && h.sender.cluster; }
/// Whether an empty replica asks if the receiver still creates the group.
inline bool is_probe(transports::hello const& h) { return h.only_asks && !h.sender.cluster; }

/// Whether a host that lacks the group may create a replica for this hello. A member's ordinary
/// hello would revive a group that was destroyed (rule: only-invitations-create).
inline bool is_invitation(transports::hello const& h) {
    return h.only_asks ? is_from_admitter(h) : is_creator(h.sender);
}

/// What a host decides about a hello before the replica's node sees it.
struct screening {
    bool is_postponed = false;  ///< it is kept until `links::resume`
    failure refusal{};
};

/// The parcel that carries an introduction between two hosts.
inline parcel to_parcel(member_id from, member_id to, introduction const& i) {
    parcel p{{from, to, {}, {}, messages::forward{i.group.value}}, {}, {}};
    codecs::match(i.what, [&]<class What>(What const& what) {
        if constexpr (std::is_same_v<What, introduction::answer>) {
            p.message.body = messages::forward_reply{i.group.value, errc::ok};
            p.body = shared_bytes::copy_of(transports::encode(what.reply));
        } else if constexpr (std::is_same_v<What, introduction::ended>) {
            p.message.body = messages::forward_reply{i.group.value, errc::not_running};
        } else if constexpr (!std::is_same_v<What, introduction::absent>) {
            p.body = shared_bytes::copy_of(transports::encode(what));
        }
    });
    return p;
}

/// Whether a parcel of group 0 is for the host itself, and not about one of its groups.
inline bool is_host_message(parcel const& p) {
    auto const* const f = std::get_if<messages::forward>(&p.message.body);
    return f && f->number == transports::any_group;
}

/// The introduction in a parcel of group 0; none for a pulse, or for bytes that do not decode. A
/// host speaks only for its own replicas, so a hello under another id counts as none too.
inline std::optional<introduction> to_introduction(parcel const& p) {
    auto const of = [](std::uint64_t group, auto what) -> std::optional<introduction> {
        if (!is_usable({group})) return std::nullopt;
        return introduction{{group}, std::move(what)};
    };
    auto reply = transports::decode_hello_reply(p.body.view());
    if (auto const* r = std::get_if<messages::forward_reply>(&p.message.body)) {
        if (r->error != errc::ok) return of(r->number, introduction::ended{});
        return reply ? of(r->number, introduction::answer{std::move(*reply)}) : std::nullopt;
    }
    auto const* const f = std::get_if<messages::forward>(&p.message.body);
    if (!f) return std::nullopt;
    if (p.body.empty()) return of(f->number, introduction::absent{});
    if (reply) return of(f->number, std::move(*reply));
    auto hello = transports::decode_hello(p.body.view());
    if (!hello || hello->sender.self.id != p.message.from.id) return std::nullopt;
    return of(f->number, std::move(*hello));
}

}  // namespace quorate::inline v1::hosting

#endif
