// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_FINDING_HPP
#define QUORATE_QUORUMS_FINDING_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <cstddef>
#include <cstdint>
#include <quorate/detail/hex_digits.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/ground.hpp>
#include <quorate/types.hpp>
#include <string>

namespace quorate::inline v1 {

/// Whether something holds for all sets of nodes. `too_large` is neither yes nor no: there are too
/// many sets to ask about, and no closed form covers the system.
enum class verdict : std::uint8_t { no, yes, too_large };

/// The answer to a question about the sets of one or two systems. If it is no, `first()` and
/// `second()` are two sets of nodes that show it. A finding is true only if the answer is certainly
/// yes; it is false for `too_large`.
class finding {
public:
    constexpr finding() = default;
    constexpr finding(node_list const& nodes, verdict v, slot_set first = {}, slot_set second = {})
        : nodes_{nodes}, verdict_{v}, first_{first}, second_{second} {}

    constexpr verdict answer() const { return verdict_; }
    constexpr explicit operator bool() const { return verdict_ == verdict::yes; }

    /// The nodes of which the two sets are places.
    constexpr node_list const& nodes() const { return nodes_; }
    constexpr slot_set first() const { return first_; }
    constexpr slot_set second() const { return second_; }

private:
    node_list nodes_;
    verdict verdict_ = verdict::too_large;
    slot_set first_;
    slot_set second_;
};

/// A set as text, "{1, 2}". If the list has two stores with one id, each is written with the first
/// eight digits of its store's UUID, "{1, 2@0c3f91aa}"; otherwise the two could not be told apart.
[[gnu::cold]] inline std::string to_text(node_list const& nodes, slot_set set) {
    std::string out = "{";
    for (std::size_t place = 0; place < nodes.size(); ++place) {
        if (!set.contains(place)) continue;
        auto const& node = nodes.nodes()[place];
        bool const twin = (place != 0 && nodes.nodes()[place - 1].id == node.id) ||
                          (place + 1 < nodes.size() && nodes.nodes()[place + 1].id == node.id);
        out += (out.size() == 1 ? "" : ", ") + std::to_string(node.id.value);
        if (twin) out.append("@").append(codecs::hex_digits(node.store.high >> 32U, 8));
    }
    return out + "}";
}

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
