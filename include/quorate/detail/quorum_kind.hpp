// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DETAIL_QUORUM_KIND_HPP
#define QUORATE_DETAIL_QUORUM_KIND_HPP

#include <cstddef>
#include <string_view>

/// Which quorum systems a node can decode, as text, so that nodes can tell each other in a
/// handshake. The name of a quorum type, "joint(one_of(majority,weighted),sets)", says what it can
/// decode. The kind of a value, "joint(weighted,sets)", says what must be decoded.
namespace quorate::inline v1::quorums {

/// No name and no kind has more bytes.
inline constexpr std::size_t quorum_name_size_max = 255;

/// A type's name without its parts: what its encoding begins with.
constexpr std::string_view name_head(std::string_view name) {
    // `find` compares a pointer with null, which is not a constant with g++ -fsanitize=undefined.
    std::size_t size = 0;
    while (size < name.size() && name[size] != '(') ++size;
    return name.substr(0, size);
}

/// The parts of "head(part,part)", one after the other. Total: a text that is no name has a head
/// and some parts, too. Refers to the text.
class kind_parts {
public:
    explicit constexpr kind_parts(std::string_view kind) {
        auto const open = name_head(kind).size();
        if (open == kind.size() || !kind.ends_with(')')) return;
        rest_ = kind.substr(open + 1, kind.size() - open - 2);
        more_ = true;
    }
    /// Is there another part?
    constexpr bool more() const { return more_; }
    /// Precondition: more().
    constexpr std::string_view next() {
        std::size_t depth = 0;
        std::size_t at = 0;
        for (; at < rest_.size() && (depth != 0 || rest_[at] != ','); ++at) {
            if (rest_[at] == '(') ++depth;
            if (rest_[at] == ')' && depth != 0) --depth;
        }
        auto const part = rest_.substr(0, at);
        more_ = at < rest_.size();
        rest_ = more_ ? rest_.substr(at + 1) : std::string_view{};
        return part;
    }

private:
    std::string_view rest_;
    bool more_ = false;
};

/// The name of a type that decodes every built-in kind without a lease, however its parts nest.
/// `quorate_witness` has such a type.
inline constexpr std::string_view built_in_name = "any_built_in";

/// Whether a type with that name decodes this kind. `depth` is as in `kind_fits`.
constexpr bool is_built_in(std::string_view kind, std::size_t depth) {
    if (depth == 0) return false;
    kind_parts parts{kind};
    if (!parts.more())
        return kind == "majority" || kind == "flexible" || kind == "weighted" ||
               kind == "tie_break" || kind == "sets" || kind == "threshold_tree";
    auto const head = name_head(kind);
    bool fits = head == "joint" || head == "any_of" || head == "hierarchical";
    while (fits && parts.more()) fits = is_built_in(parts.next(), depth - 1);
    return fits;
}

/// Can a node with this quorum type decode a system of this kind? Total on any text, which may come
/// from a peer. `depth` bounds how deep names may nest; otherwise a peer could exhaust the stack.
constexpr bool kind_fits(std::string_view type, std::string_view kind, std::size_t depth = 8) {
    if (depth == 0) return false;
    if (type == built_in_name) return is_built_in(kind, depth);
    auto const head = name_head(type);
    kind_parts types{type};
    if (head == "one_of") {
        while (types.more())
            if (kind_fits(types.next(), kind, depth - 1)) return true;
        return false;
    }
    if (head != name_head(kind)) return false;
    kind_parts kinds{kind};
    if (!kinds.more() || !types.more()) return kinds.more() == types.more();
    auto part = types.next();
    // "hierarchical(majority)" can decode any number of groups of that kind.
    bool const repeats = !types.more();
    while (kinds.more()) {
        if (!kind_fits(part, kinds.next(), depth - 1)) return false;
        if (repeats || !kinds.more()) continue;
        if (!types.more()) return false;
        part = types.next();
    }
    return !types.more();
}

}  // namespace quorate::inline v1::quorums

#endif
