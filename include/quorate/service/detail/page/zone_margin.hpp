// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PAGE_ZONE_MARGIN_HPP
#define QUORATE_SERVICE_DETAIL_PAGE_ZONE_MARGIN_HPP

#include <cstddef>
#include <quorate/detail/concat.hpp>
#include <quorate/membership/detail/site_loss.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/service/detail/page/verdict.hpp>
#include <quorate/service/detail/page/working_voters.hpp>
#include <string>
#include <vector>

/// Which of its stored zones a cluster may lose, as plain text. Pure.
namespace quorate::inline v1::service {

/// "a", "a or b", "a, b or c"
inline std::string any_name_of(std::vector<std::string> const& names) {
    std::string out;
    for (std::size_t i = 0; i < names.size(); ++i)
        out.append(i == 0 ? "" : i + 1 == names.size() ? " or " : ", ").append(names[i]);
    return out;
}

/// What follows "the cluster". A zone without a voter that works is left out, because its loss
/// changes nothing. Empty if no zone remains, or if there is no quorum even now.
[[gnu::cold]] inline std::string zone_losses_text(cluster_view const& view,
                                                  working_voters const& working) {
    auto const survives = [&](slot_set lost) {
        return !effect_of_loss(view.quorum, working, lost).stops_writes;
    };
    std::vector<std::string> survived, needed;
    for (auto const& zone : zones_of(view))
        if (auto const voters = voters_in(view.quorum, zone) & working.any(); !voters.empty())
            (survives(voters) ? survived : needed).push_back(zone.name);
    if ((survived.empty() && needed.empty()) || !survives({})) return "";
    if (survived.empty()) return "does not survive the loss of zone " + any_name_of(needed);
    return codecs::concat({"survives the loss of zone ", any_name_of(survived),
                           needed.empty() ? "" : ", but not of zone ", any_name_of(needed)});
}

/// Empty unless the loss of one zone may lose acknowledged writes; otherwise it begins with a
/// blank.
inline std::string only_copies_text(cluster_view const& view, working_voters const& working) {
    std::vector<std::string> names;
    for (auto const& zone : zones_of(view))
        if (effect_of_loss(view.quorum, working, voters_in(view.quorum, zone)).loses_writes)
            names.push_back(zone.name);
    return names.empty() ? "" : " Zone " + any_name_of(names) + " can hold all copies of a write.";
}

/// What follows `full_strength_text`; empty if no voter has a zone.
[[gnu::cold]] inline std::string full_strength_zones_text(cluster_view const& view) {
    auto const losses = zone_losses_text(view, all_working(view.quorum));
    if (losses.empty()) return "";
    auto unplaced = all_working(view.quorum).any();
    for (auto const& zone : zones_of(view)) unplaced = unplaced - voters_in(view.quorum, zone);
    auto text = codecs::concat(
        {"With all members up", witnesses_of(view.quorum).empty() ? "" : " and while protected",
         ", it ", losses, ".", only_copies_text(view, all_working(view.quorum))});
    if (unplaced.empty()) return text;
    return codecs::concat(
        {text, " No zone is stored for ", all_voters_of(view.quorum, unplaced), "."});
}

/// What follows `full_strength_zones_text`: a sentence for each zone whose loss stops the cluster.
[[gnu::cold]] inline std::string zone_outcomes_text(cluster_view const& view) {
    std::string text;
    for (auto const& zone : zones_of(view)) {
        auto const lost = voters_in(view.quorum, zone);
        if (lost.empty()) continue;
        auto const loss = membership::site_loss_of(view.quorum, all_working(view.quorum), lost,
                                                   view.has_sequential_terms);
        if (loss.outcome == membership::site_outcome::goes_on) continue;
        text += codecs::concat({text.empty() ? "" : " ", "If zone ", zone.name,
                                " is lost, the cluster ", to_text(loss), "."});
    }
    return text;
}

/// The zones that may fail according to a leader's view. Empty if it cannot tell, or if
/// `full_strength_zones_text` says the same.
inline std::string current_zones_text(cluster_view const& view) {
    auto const working = working_now(view);
    auto const losses = working.unknown.empty() ? zone_losses_text(view, working) : "";
    if (losses.empty() || losses == zone_losses_text(view, all_working(view.quorum))) return "";
    return "At present, the cluster " + losses + "." + only_copies_text(view, working);
}

}  // namespace quorate::inline v1::service

#endif
