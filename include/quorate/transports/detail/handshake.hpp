// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_HANDSHAKE_HPP
#define QUORATE_TRANSPORTS_DETAIL_HANDSHAKE_HPP

#include <cstdint>
#include <quorate/codecs/detail/name_place.hpp>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/printable.hpp>
#include <quorate/detail/quorum_kind.hpp>
#include <quorate/detail/utf8.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/known_types.hpp>
#include <quorate/transport.hpp>
#include <quorate/transports/detail/frame.hpp>
#include <quorate/transports/detail/handshake_format.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <utility>

/// The first messages on a connection. The dialler says which node it is and which node it expects.
/// The other side says which node *it* is, or why it refuses. Both sides judge by the same pure
/// function. The bytes are in handshake_format.hpp.
namespace quorate::inline v1::transports {

using codecs::printable;

/// What a handshake told about a peer. `answered_at` is the address at which the peer was dialled;
/// empty if the peer dialled.
inline peer_identity to_peer(local_identity const& who, std::string answered_at = {}) {
    return {
        who.self,
        who.start,
        who.cluster,
        printable(who.address),
        who.configuration,
        std::move(answered_at),
        printable(who.first_members),
        who.commands.level,
        {printable(who.announced.client), printable(who.announced.admin),
         printable(who.announced.version), printable(who.announced.zone), who.announced.autopilot,
         who.announced.leader, printable(who.announced.leader_address)},
        true,  // knows_witnesses
        who.affiliation,
        true};  // retries_chunks
}

/// Which node somebody says to be, or whom a dialler wants to reach.
struct peer_claim {
    node_id node;
    cluster_id cluster;  ///< none if it is not known yet
};
/// A caller that belongs to no cluster yet wants to join that of this node.
inline peer_claim claim_of(local_identity const& caller, local_identity const& self) {
    return {caller.self.id, caller.cluster ? caller.cluster : self.cluster};
}
inline std::string to_text(peer_claim const& c) {
    auto const node = codecs::concat({"node ", c.node.value});
    return c.cluster ? codecs::concat({node, " of cluster ", to_text(c.cluster)}) : node;
}

/// Takes what a node now says of itself. Its address and its cluster stay what they are.
inline void reintroduce(local_identity& known, local_identity now) {
    now.address = std::move(known.address);
    now.cluster = known.cluster;
    known = std::move(now);
}

/// Whoever would have answered there.
inline peer_identity peer_at(std::string address) { return to_peer({}, std::move(address)); }

inline std::string name_of(local_identity const& who) {
    auto text = codecs::concat({"node ", who.self.id.value});
    return who.address.empty() ? text : codecs::concat({text, " at ", printable(who.address)});
}

inline std::string span_of(version_range const& v) {
    return codecs::concat({v.least, " to ", v.most});
}

/// Ends the text of every `wrong_version`, which either side may print.
inline constexpr char const* upgrade_step =
    ". Servers before quorate 0.4 cannot run beside later releases: take a backup, stop all "
    "servers "
    "and start the newer program on their directories, or first run 0.4 on all of them "
    "(doc/upgrading.md)";

/// Can `reader` decode the quorum systems by which `decider`'s newest configuration decides? If
/// not, the failure says which node to update (rule: undecodable-stops-the-node).
inline failure check_decodes(local_identity const& reader, local_identity const& decider) {
    for (std::string const& kind : decider.quorum_kinds)
        if (!quorums::kind_fits(reader.quorum, kind))
            return {errc::wrong_quorum,
                    codecs::concat({name_of(decider), " uses the quorum system \"", printable(kind),
                                    "\", which ", name_of(reader), " cannot decode (it supports \"",
                                    printable(reader.quorum), "\"); update ", name_of(reader),
                                    " first"})};
    return {};
}

/// Does this node's quorum type answer as the other's does? Only the newer configuration counts,
/// because the older one's system may have been replaced (rule: rules-keep-their-answers).
inline failure check_rule(local_identity const& self, local_identity const& other) {
    if (!self.check_rule || other.rule.empty() || other.configuration < self.configuration)
        return {};
    auto bad = self.check_rule(other.rule);
    if (bad)
        bad.text =
            codecs::concat({name_of(self), " differs from ", name_of(other), ": ", bad.text});
    return bad;
}

/// Do these two read each other's commands and results? Without a level in the newest configuration
/// that either knows, their types must be the same. With one, the alternatives must that both know,
/// and both must know all that the log may have (rule: types-agree). A witness reads
/// neither, and a host's own hello has no commands.
inline failure check_types(local_identity const& self, local_identity const& other) {
    auto const both = codecs::concat({name_of(other), " and ", name_of(self)});
    if (is_witness(self.self.store) || is_witness(other.self.store)) return {};
    auto const& newest = self.configuration < other.configuration ? other : self;
    bool const say_all = self.commands.level != 0 && other.commands.level != 0;
    bool const by_level = say_all && (newest.level != 0 || newest.configuration == log_id{});
    bool const agree =
        (by_level || self.fingerprint == other.fingerprint) &&
        (!say_all || (self.commands.agrees(other.commands) && self.results.agrees(other.results)));
    if (!agree)
        return {
            errc::wrong_policies,
            both +
                ": built with different command or result types; run compatible programs on both"};
    if (auto const* const moved =
            self.own_names ? codecs::find_moved(*self.own_names, codecs::decode_places(other.names))
                           : nullptr)
        return {errc::wrong_policies,
                codecs::concat({both, ": ", moved->path,
                                " has different positions in their programs; restore the earlier "
                                "order of commands, fields and enumerators"})};
    for (local_identity const* one : {&self, &other})
        if (by_level && !levels::supports(one->commands.level, newest.level))
            return {errc::wrong_policies,
                    levels::too_old_text(name_of(*one), one->commands.level, newest.level)};
    return {};
}

/// A host's hello has its threads in place of a term policy (rule: threads-agree).
[[gnu::cold]] inline failure threads_differ(local_identity const& self,
                                            local_identity const& other) {
    auto const with_threads = [](local_identity const& host) {
        return name_of(host) + " has " +
               (host.terms.empty() ? "--threads 1" : printable(host.terms));
    };
    return {
        errc::wrong_policies,
        codecs::concat({with_threads(other), ", but ", with_threads(self),
                        "; start the new host with the others' number and an empty directory"})};
}

/// May these two nodes work together? The node that was dialled asks this about the dialler, and
/// the dialler asks it about the answer. A node is its store, so another incarnation of the same id
/// is another node (rule: node-is-its-store). The failure's text names both nodes.
///
/// What a node may *do* is not decided here. A handshake shows who speaks, but binds a store to
/// nothing (rule: bound-by-name; Z56).
inline failure judge(local_identity const& self, std::uint64_t group, hello const& other) {
    auto const them = name_of(other.sender);
    auto const both = codecs::concat({them, " and ", name_of(self)});
    if (other.versions.least > protocol_version || other.versions.most < protocol_version)
        return {errc::wrong_version,
                codecs::concat({both, ": protocol versions ", span_of(other.versions), " and ",
                                span_of(version_range{}), " do not overlap", upgrade_step})};
    if ((other.group == any_group) != (group == any_group))
        return {
            errc::wrong_group,
            both + ": one is a host of many groups, the other a single node; check the address"};
    if (other.group != group)
        return {errc::wrong_group,
                codecs::concat({both, ": they belong to different groups, ", other.group, " and ",
                                group, "; check the address"})};
    if (other.expected && other.expected != self.self.id)
        return {errc::wrong_identity,
                codecs::concat({them, " expected node ", other.expected.value, " but reached ",
                                name_of(self), "; check the member list"})};
    // A node may ask who answers at an address that shall be its own.
    bool const asks_itself = other.only_asks && other.sender.self == self.self;
    if (other.sender.self.id == self.self.id && !asks_itself)
        return {errc::wrong_identity, both + ": two nodes have the same ID; change one of them"};
    if (auto const& name = other.sender.cluster_name;
        !name.empty() && !self.cluster_name.empty() && name != self.cluster_name)
        return {errc::wrong_cluster,
                codecs::concat({both, ": their clusters have different names, \"",
                                codecs::printable_utf8(name), "\" and \"",
                                codecs::printable_utf8(self.cluster_name),
                                "\"; give both the same name, or check the address"})};
    if (group == any_group && other.sender.cluster && other.sender.cluster != self.cluster)
        return {errc::wrong_cluster, both +
                                         ": the hosts have different cluster names; give both the "
                                         "same name, or check the address"};
    if (other.sender.cluster && self.cluster && other.sender.cluster != self.cluster)
        return {errc::wrong_cluster,
                codecs::concat({them, " belongs to cluster ", to_text(other.sender.cluster),
                                ", but ", name_of(self), " to cluster ", to_text(self.cluster),
                                "; check the addresses, and whether one of them was bootstrapped "
                                "again or restored"})};
    if (auto bad = check_types(self, other.sender)) return bad;
    if (group == any_group && other.sender.terms != self.terms)
        return threads_differ(self, other.sender);
    if (other.sender.terms != self.terms)
        return {errc::wrong_policies,
                codecs::concat({both, ": built with different term policies, \"",
                                printable(other.sender.terms), "\" and \"", self.terms,
                                "\"; build both with the same policy",
                                is_witness(self.self.store) || is_witness(other.sender.self.store)
                                    ? ", or give quorate_witness that of the servers with --terms"
                                    : ""})};
    if (auto bad = check_decodes(self, other.sender)) return bad;
    if (auto bad = check_decodes(other.sender, self)) return bad;
    return check_rule(self, other.sender);
}

/// Judges an answer, for the dialler. The answer must also come from the node that was dialled.
inline failure judge_reply(local_identity const& self, std::uint64_t group, node_id expected,
                           hello_reply const& r) {
    if (r.refusal)  // the text of an older program does not have the step
        return {r.refusal.code, codecs::printable_utf8(r.refusal.text) +
                                    (r.refusal.code == errc::wrong_version ? upgrade_step : "")};
    auto const& other = r.identity.sender;
    if (other.self.id != expected)
        return {errc::wrong_identity,
                codecs::concat({name_of(self), " expected node ", expected.value, " but reached ",
                                name_of(other), "; check the member list"})};
    if (other.self == self.self) return {};  // it has asked itself
    return judge(self, group, r.identity);
}

}  // namespace quorate::inline v1::transports

#endif
