// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_CLUSTER_REQUEST_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_CLUSTER_REQUEST_HPP

#include <charconv>
#include <cstdint>
#include <optional>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/node/detail/text/addresses.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <vector>

/// What an operator asks of a cluster, and the checks that every form of such a request shares.
namespace quorate::inline v1::service {

enum class cluster_verb : std::uint8_t {
    members,
    add,
    remove,
    replace,
    promote,
    demote,
    system,
    address,
    priority,
    upgrade,
    transfer,
    move,  ///< only below /v1/groups/ID/
    zone,
    spare,
    autopilot,  ///< only reads the autopilot's status
    pause,
    resume,
    rule,
    fall_back  ///< is executed by the node that gets it, even if that does not lead
};

/// The verb as a route and `quoratectl` have it.
inline char const* to_string(cluster_verb verb) {
    constexpr char const* names[] = {"members",  "add",    "remove",  "replace",  "promote",
                                     "demote",   "system", "address", "priority", "upgrade",
                                     "transfer", "move",   "zone",    "spare",    "autopilot",
                                     "pause",    "resume", "rule",    "fall-back"};
    static_assert(std::size(names) == static_cast<std::size_t>(cluster_verb::fall_back) + 1);
    return names[static_cast<std::size_t>(verb)];
}

inline bool changes_membership(cluster_verb verb) {
    return verb != cluster_verb::members && verb != cluster_verb::transfer &&
           verb != cluster_verb::autopilot;
}
inline bool pauses_or_resumes(cluster_verb verb) {
    return verb == cluster_verb::pause || verb == cluster_verb::resume;
}
/// Whether the change leaves every member's role and address alone.
inline bool keeps_roles(cluster_verb verb) {
    return verb == cluster_verb::upgrade || verb == cluster_verb::priority ||
           verb == cluster_verb::zone || pauses_or_resumes(verb);
}

struct cluster_request {
    cluster_verb verb = cluster_verb::members;
    bool plan = false;                ///< only list the steps that the change would take
    std::vector<named_zone> zones{};  ///< of a plan
    node_id id{};                     ///< for a transfer, none is the best voter
    std::string address{};
    incarnation store{};   ///< for `replace`, none is the store that the leader has met there
    bool learner = false;  ///< for `add`: without a vote
    std::optional<std::uint8_t> priority{};
    std::string system{};  ///< in the text form of doc/quorums.md
    bool force = false;    ///< make the change even if it looks like a mistake
    /// The change is refused unless this is the newest configuration. None: any will do.
    log_id based_on{};
    node_id to{};  ///< for `move`: the node at `address` that takes the place of `id`
    /// Set by the table of a host's replica, so that `move` can apply `spread_leader`.
    group_id hosted_group{};
    /// Whether the new member of `add`, `replace` or `move` is a witness. If this is empty, `add`
    /// adds a server, and the others keep the role of the old member.
    std::optional<bool> witness{};
    bool spare = false;             ///< for `add`: without a vote, and as a spare
    std::string zone{};             ///< for `zone`; empty removes the member's zone
    std::vector<node_id> voters{};  ///< for `rule`; empty means the present ones
    /// The zone that the new server of `add` or `replace` announces, once the leader has asked it.
    std::optional<std::string> announced_zone{};
    friend bool operator==(cluster_request const&, cluster_request const&) = default;
};

/// Whether the request is about the autopilot, zones or spares, which groups of a host lack.
inline bool concerns_autopilot(cluster_request const& r) {
    return r.spare || (cluster_verb::zone <= r.verb && r.verb <= cluster_verb::resume);
}
inline constexpr char const* no_autopilot_for_hosts =
    "the groups of a host have no autopilot, zones or spares of their own: use the commands for "
    "hosts, such as 'autopilot' and 'drain', without --group";

/// Whether the change concerns what a catalog's autopilot decides too.
inline bool changes_placement(cluster_verb verb) {
    return (cluster_verb::add <= verb && verb <= cluster_verb::system) ||
           verb == cluster_verb::priority || verb == cluster_verb::move;
}
inline constexpr char const* autopilot_may_undo =
    "the catalog's autopilot may undo this, unless it is paused; 'quoratectl replicas' and "
    "'quoratectl drain' make lasting changes";

/// "TERM-INDEX", by which a client names the configuration that its change is based on.
inline std::string configuration_id_text(log_id at) {
    return std::to_string(at.term.value) + "-" + std::to_string(at.index.value);
}
inline std::optional<log_id> parse_configuration_id(std::string_view text) {
    log_id at;
    auto const* const end = text.data() + text.size();
    auto const* const dash = std::from_chars(text.data(), end, at.term.value).ptr;
    if (dash != end) std::from_chars(dash + 1, end, at.index.value);
    return configuration_id_text(at) == text ? std::optional{at} : std::nullopt;
}

/// The request in the words of `quoratectl`, without the zones of a plan. For a log.
inline std::string to_text(cluster_request const& r) {
    std::string out = r.plan ? "plan " : "";
    if (pauses_or_resumes(r.verb)) out += "autopilot ";
    out += to_string(r.verb);
    if (r.id) out += " " + std::to_string(r.id.value);
    for (auto const id : r.voters) out += " " + std::to_string(id.value);
    if (r.verb == cluster_verb::zone) out += r.zone.empty() ? " none" : " " + r.zone;
    if (r.to) out += " " + std::to_string(r.to.value);
    if (!r.address.empty()) out += " " + r.address;
    if (!r.system.empty()) out += " " + r.system;
    if (r.store) out += " store " + quorate::to_text(r.store);
    if (r.witness) out += *r.witness ? " witness" : r.verb == cluster_verb::add ? "" : " server";
    if (r.learner) out += " learner";
    if (r.spare) out += " spare";
    if (r.priority)
        out += (r.verb == cluster_verb::add ? " priority " : " ") + std::to_string(*r.priority);
    return r.force ? out + " force" : out;
}

/// Parses the 32 hexadecimal digits of a store.
inline std::optional<incarnation> parse_store(std::string_view text) {
    if (text.size() != 32) return std::nullopt;
    auto const high = parse_digits(text.substr(0, 16), 16);
    auto const low = parse_digits(text.substr(16), 16);
    auto const store = high && low ? incarnation{*high, *low} : incarnation{};
    return store ? std::optional{store} : std::nullopt;
}

/// Returns why the text cannot be a member's address, or an empty string.
inline std::string refuse_member_address(std::string_view text) {
    if (is_dialable(text) && text.size() <= membership::address_size_max) return "";
    return in_quotes(text) +
           " is not a valid address: use host:port, with an IPv6 host in brackets";
}

/// Returns why the text cannot be a zone's name, or an empty string.
inline std::string refuse_zone(std::string_view text) {
    if (membership::is_valid_zone(text)) return "";
    return in_quotes(text) + " is not a valid zone: it " + membership::zone_rule;
}

/// Returns the syntax error in the text of a quorum system, or an empty string. Whether its quorums
/// intersect is decided with the change.
inline std::string refuse_system_syntax(std::string_view text) {
    threshold_tree tree;
    letter_names names;
    auto const error = threshold_tree::parse(membership::without_lease(text), names, tree);
    using enum tree_fault;
    bool const parses =
        error.fault == none || error.fault == unlawful || error.fault == undecidable;
    return parses ? "" : to_text(error, text);
}

}  // namespace quorate::inline v1::service

#endif
