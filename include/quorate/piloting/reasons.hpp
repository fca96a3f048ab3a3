// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_REASONS_HPP
#define QUORATE_PILOTING_REASONS_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <quorate/codecs/concat.hpp>
#include <quorate/piloting/options.hpp>
#include <quorate/piloting/seat_search.hpp>
#include <quorate/piloting/seating.hpp>
#include <quorate/piloting/situation.hpp>
#include <quorate/piloting/time_text.hpp>
#include <string>

/// What the autopilot says about servers, and why it cannot help one.
namespace quorate::inline v1::piloting {

/// Such as "node 4 (zone east)".
inline std::string name_of(server const& s) {
    return codecs::concat({"node ", s.id.value, s.zone.empty() ? "" : " (zone " + s.zone + ")"});
}
/// Such as "node 3 is silent". Precondition: it is failing.
inline std::string failure_text(server const& s) {
    assert(s.is_failing());
    return name_of(s) + (s.health == server_health::silent         ? " is silent"
                         : s.health == server_health::cannot_store ? " cannot store the log"
                                                                   : " has a new disk");
}

/// Why a member's new disk cannot replace its old one; empty if it can.
inline std::string why_not_readmitted(situation const& s, server const& member) {
    // (rule: autopilot-keeps-roles)
    if (is_witness(member.other_store) != member.witness)
        return codecs::concat({"it came back as a ", member.witness ? "server" : "witness",
                               "; restart it in its old role with an empty directory, or run "
                               "`quoratectl replace`"});
    slot_set others;
    for (std::size_t slot = 0; slot < s.quorum.seats.size(); ++slot)
        if (s.quorum.seats[slot] != member.id) others.insert(slot);
    if (s.quorum.commits(others) && s.quorum.elects(others)) return "";
    return "the other voters are no quorum without it; change the quorum system first";
}

/// Why an applicant cannot be admitted; empty if it can.
inline std::string why_not_admitted(situation const& s, autopilot_options const& o,
                                    server const& applicant) {
    if (auto const* const member = s.member(applicant.id))
        return codecs::concat({"its ID is that of the member at ", member->address,
                               "; start it there, or with another ID"});
    // (rule: removed-servers-stay-out)
    if (!applicant.is_empty)
        return "it was removed from the cluster; stop it, or restart it with an empty directory";
    auto const is_member = [](server const& each) { return each.role != server_role::applicant; };
    if (std::ranges::count_if(s.servers, is_member) < o.members_max) return "";
    return codecs::concat({"the cluster has its limit of ", o.members_max,
                           " members; remove one, or raise --max-members"});
}

/// Why no spare takes this voter's place, given that `decide` finds none.
inline std::string why_not_replaced(situation const& s, server const& voter) {
    auto const seats = seating_of(s);
    std::string why = "there is no working spare; start this server again, or a new one";
    for (server const& spare : s.servers) {
        if (spare.role != server_role::spare || spare.health != server_health::working) continue;
        auto after = seats;
        std::ranges::replace(after, &voter, &spare);
        renaming const move{voter.id, spare.id};
        if (spare.witness && !voter.witness)
            why = "a witness cannot take the place of a server; start a new server";
        else if (!s.quorum.can_rename({&move, 1}))
            return "the quorum type cannot rename its members; give it renamed() or from_tree(), "
                   "or change the membership yourself";
        else if (!after.empty() && unlisted_decide(s.quorum, after) &&
                 !unlisted_decide(s.quorum, seats))
            return "servers outside the --found list would be a quorum; start a listed server "
                   "again, or add the spare to the list";
        else
            why =
                "no spare can take its place without lowering what the cluster survives; start a "
                "server in another zone";
    }
    return why;
}

}  // namespace quorate::inline v1::piloting

#endif
