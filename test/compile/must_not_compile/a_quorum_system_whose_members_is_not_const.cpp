// error: quorum_system: members\(\) must be const
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <optional>
#include <quorate/quorum_system.hpp>
#include <span>
#include <string_view>

struct lacks_const {
    static constexpr std::string_view name = "lacks_const";
    std::span<quorate::node_id const> members() { return {}; }
    bool is_quorum(quorate::slot_set) const { return true; }
    bool operator==(lacks_const const&) const { return true; }
    void encode(quorate::writer&) const {}
    static std::optional<lacks_const> decode(quorate::reader&) { return lacks_const{}; }
};
static_assert(quorate::check_quorum_system<lacks_const>());
