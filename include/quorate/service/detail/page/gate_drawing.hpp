// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PAGE_GATE_DRAWING_HPP
#define QUORATE_SERVICE_DETAIL_PAGE_GATE_DRAWING_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/quorums/gate_tree.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/service/detail/page/html.hpp>
#include <quorate/service/detail/page/working_voters.hpp>
#include <string>
#include <utility>
#include <vector>

/// Draws a quorum system as SVG. A gate is a box around its seats and its inner gates. Lengths are
/// CSS pixels. Pure.
namespace quorate::inline v1::service {

/// A part of a drawing, with its origin at the top left.
struct svg_box {
    std::size_t width = 0;
    std::size_t height = 0;
    html content{};
};

/// Draws one rule of one system.
class gate_drawing {
public:
    /// `working` is empty if the node does not know who answers. The views must outlive the object.
    gate_drawing(cluster_view const& view, system_view const& system, question which,
                 std::optional<working_voters> const& working)
        : view_{view},
          system_{system},
          which_{which},
          working_{working},
          witnesses_{seats_of(view.quorum, system, witnesses_of(view.quorum))} {
        if (!working) return;
        counting_ = seats_of(view.quorum, system, working->of(which));
        down_ = seats_of(view.quorum, system, working->down);
        unknown_ = seats_of(view.quorum, system, working->unknown);
    }

    /// The drawing is wider than `width_max` only if a single seat or label does not fit.
    svg_box draw(std::size_t width_max) const {
        if (system_.gates(which_)) return gate(0, width_max);
        std::vector<svg_box> seats;
        seats.reserve(system_.seats.size());
        for (std::size_t slot = 0; slot < system_.seats.size(); ++slot)
            seats.push_back(seat(slot, 1));
        return frame("Custom rule", is_satisfied(), seats, width_max);
    }

    /// What the drawing shows, for people who cannot see it.
    std::string description() const {
        auto out = system_.text + ".";
        if (auto const satisfied = is_satisfied())
            out += *satisfied ? " Satisfied now." : " Not satisfied now.";
        for (std::size_t slot = 0; slot < system_.seats.size(); ++slot)
            if (auto const state = state_of(slot); !state.word.empty())
                out +=
                    " Node " + std::to_string(system_.seats[slot].value) + ": " + state.word + ".";
        return out;
    }

private:
    static constexpr std::size_t padding = 10;
    static constexpr std::size_t gap = 6;
    static constexpr std::size_t label_height = 30;
    static constexpr std::size_t seat_height = 32;

    struct seat_state {
        char const* style;
        std::string word{};
    };

    seat_state state_of(std::size_t slot) const {
        auto state = health_of(slot);
        if (witnesses_.contains(slot))
            state.word = state.word.empty() ? "witness" : "witness, " + state.word;
        return state;
    }
    seat_state health_of(std::size_t slot) const {
        if (system_.vacant.contains(slot)) return {"vacant", "vacant"};
        if (!working_) return {"neutral"};
        if (unknown_.contains(slot)) return {"neutral", "unknown"};
        if (counting_.contains(slot)) return {"good"};
        if (down_.contains(slot)) return {"bad", "down"};
        return {"warning", which_ == question::commits ? "refuses" : "no vote"};
    }

    /// Of gate `at`; empty if that is not known.
    std::optional<bool> is_satisfied(std::size_t at = 0) const {
        if (!working_) return std::nullopt;
        if (auto const& tree = system_.gates(which_)) {
            if (tree->decides(at, counting_)) return true;
            return tree->decides(at, counting_ | unknown_) ? std::nullopt : std::optional{false};
        }
        // The view can evaluate a rule without gates only for all systems together.
        auto const& decides =
            which_ == question::commits ? view_.quorum.commits : view_.quorum.elects;
        if (decides(working_->of(which_))) return true;
        bool const is_certain = view_.quorum.systems.size() == 1 && unknown_.empty();
        return is_certain ? std::optional{false} : std::nullopt;
    }

    static std::string weight_text(std::uint32_t weight) {
        return weight == 1 ? "" : " \xC3\x97" + std::to_string(weight);  // a multiplication sign
    }

    svg_box seat(std::size_t slot, std::uint32_t weight) const {
        auto const state = state_of(slot);
        auto const id = std::to_string(system_.seats[slot].value);
        auto const note = weight_text(weight) + (state.word.empty() ? "" : " " + state.word);
        auto const width = std::max<std::size_t>(44, 22 + 10 * id.size() + 7 * note.size());
        return {width, seat_height,
                html{"<g class='seat {}'><rect width='{}' height='{}' rx='16'/>"
                     "<text x='{}' y='21'>{}<tspan>{}</tspan></text></g>",
                     state.style, width, seat_height, width / 2, id, note}};
    }

    svg_box gate(std::size_t at, std::size_t width_max) const {
        auto const& tree = *system_.gates(which_);
        auto const& g = tree.gates()[at];
        std::vector<svg_box> parts;
        auto held = static_cast<std::uint64_t>((g.members & counting_).size());
        bool has_weights = false;
        std::vector<std::uint32_t> weights(system_.seats.size());
        std::vector<std::size_t> inner;
        tree.for_each_in(at, [&](std::size_t i) {
            auto const weight = tree.gates()[i].weight;
            if (tree.decides(i, counting_)) held += weight;
            has_weights = has_weights || weight != 1;
            if (auto const slot = quorums::lone_member(tree, i)) weights[*slot] += weight;
            else inner.push_back(i);
        });
        for (std::size_t slot = 0; slot < weights.size(); ++slot)
            if (auto const weight = weights[slot] + (g.members.contains(slot) ? 1U : 0U))
                parts.push_back(seat(slot, weight));
        for (auto const i : inner) parts.push_back(gate(i, width_max - 2 * padding));

        auto const total = tree.total_weight(at);
        std::string label = has_weights ? "Needs weight " : "Needs ";
        label += g.threshold == total && total != 1 && !has_weights
                     ? "all "
                     : std::to_string(g.threshold) + " of ";
        label += std::to_string(total);
        if (working_) label += ", has " + std::to_string(held);
        if (g.weight != 1) label += ", counts" + weight_text(g.weight);
        return frame(label, is_satisfied(at), parts, width_max);
    }

    /// A box with a label, around the parts in rows.
    static svg_box frame(std::string const& label, std::optional<bool> satisfied,
                         std::vector<svg_box> const& parts, std::size_t width_max) {
        // The font is not known, so this allows for a wide one.
        auto width = 2 * padding + 13 * label.size() / 2 + (satisfied ? 16 : 0);
        auto x = padding;
        auto y = label_height;
        std::size_t row_height = 0;
        html inside;
        for (auto const& part : parts) {
            if (x != padding && x + part.width + padding > width_max) {
                x = padding;
                y += std::exchange(row_height, 0) + gap;
            }
            inside += html{"<g transform='translate({} {})'>{}</g>", x, y, part.content};
            width = std::max(width, x + part.width + padding);
            row_height = std::max(row_height, part.height);
            x += part.width + gap;
        }
        auto const height = y + row_height + padding;
        auto const* const style = !satisfied ? "neutral" : *satisfied ? "good" : "bad";
        auto const mark = !satisfied ? html{} : *satisfied ? html{"&#10003; "} : html{"&#10005; "};
        return {width, height,
                html{"<g class='gate {}'><rect width='{}' height='{}' rx='8'/>"
                     "<text x='{}' y='20'><tspan>{}</tspan>{}</text></g>{}",
                     style, width, height, padding, mark, label, inside}};
    }

    cluster_view const& view_;
    system_view const& system_;
    question which_;
    std::optional<working_voters> working_;
    // Seats of `system_`.
    slot_set witnesses_;
    slot_set counting_;
    slot_set down_;
    slot_set unknown_;
};

/// A drawing with its caption. An SVG cannot wrap its content, so a drawing that is too wide for a
/// phone is laid out twice, and the style shows one of the two.
[[gnu::cold]] inline html gate_figure(gate_drawing const& drawing, std::string const& caption) {
    constexpr std::size_t wide = 840;
    constexpr std::size_t narrow = 296;
    auto const name = caption + ": " + drawing.description();
    auto const svg = [&](svg_box const& box, char const* style) {
        // The margin of one pixel is for the outer half of the border.
        return html{
            "<svg class='{}' role='img' aria-label='{}' width='{}' height='{}' "
            "viewBox='-1 -1 {} {}'>{}</svg>",
            style,
            name,
            box.width + 2,
            box.height + 2,
            box.width + 2,
            box.height + 2,
            box.content};
    };
    auto const box = drawing.draw(wide);
    auto pictures = svg(box, box.width <= narrow ? "any" : "wide");
    if (box.width > narrow) pictures += svg(drawing.draw(narrow), "narrow");
    return html{"<figure><figcaption>{}</figcaption>{}</figure>", caption, pictures};
}

/// The figures of one system: one for each rule if the rules differ, or if other voters count for
/// them.
[[gnu::cold]] inline html gate_figures(cluster_view const& view, system_view const& system,
                                       std::optional<working_voters> const& working) {
    auto const figure = [&](question which, char const* caption) {
        return gate_figure({view, system, which, working}, caption);
    };
    // Without gates it is not known whether the rules differ.
    bool const is_one = system.commit_gates && system.commit_gates == system.election_gates &&
                        (!working || working->committing == working->electing);
    if (is_one) return figure(question::commits, "To commit a write or elect a leader");
    return html{"{}{}", figure(question::commits, "To commit a write"),
                figure(question::elects, "To elect a leader")};
}

}  // namespace quorate::inline v1::service

#endif
