// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_WAY_BACK_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_WAY_BACK_HPP

#include <quorate/service/detail/admin/cluster_request.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/types.hpp>
#include <string>

namespace quorate::inline v1::service {

/// The sentence that names the command which undoes a fallback. `before` is the membership at the
/// time of the order, and `group` is none for a single cluster. `can_read_system` is false if the
/// quorum type cannot be made from the text of its own value.
inline std::string way_back_text(cluster_view const& before, group_id group,
                                 bool can_read_system = true) {
    bool const has_text = can_read_system && refuse_system_syntax(before.system).empty();
    if (group && !has_text)
        return "The old system has no text form, so only the program can set it again.";
    std::string const head = "When the lost servers are back, return with: quoratectl ";
    if (has_text && before.rule != "follows")
        return head + (group ? "--group " + std::to_string(group.value) + " " : "") + "system '" +
               before.system + "'";
    cluster_request back{.verb = cluster_verb::rule};
    for (member_view const& m : before.members)
        if (m.votes) back.voters.push_back(m.id);
    return head + to_text(back);
}

}  // namespace quorate::inline v1::service

#endif
