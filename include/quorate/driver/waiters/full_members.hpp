// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_WAITERS_FULL_MEMBERS_HPP
#define QUORATE_DRIVER_WAITERS_FULL_MEMBERS_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/message.hpp>
#include <quorate/space.hpp>
#include <quorate/types.hpp>
#include <variant>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::driver {

/// Reports a full disk in a heartbeat reply, in place of its state report. Earlier releases ignore
/// a report without an index, so this needs no new protocol version.
inline void report_disk(message& m, disk_level level) {
    if (level < disk_level::full) return;
    if (auto* const reply = std::get_if<messages::heartbeat_reply>(&m.body))
        reply->state = {{}, level == disk_level::full ? 1U : 2U, 0};
}

/// The members that have told their leader of a full disk (rule: full-disks-are-spared).
class full_members {
public:
    void on_reply(node_id from, messages::heartbeat_reply const& reply) {
        std::erase_if(members_, [&](member const& m) { return m.id == from; });
        if (reply.state.at || reply.state.version == 0) return;
        members_.push_back(
            {from, reply.state.version == 1 ? disk_level::full : disk_level::exhausted});
    }
    /// As of the member's last reply; `ample` unless it is full.
    disk_level level_of(node_id id) const {
        auto const found = std::ranges::find(members_, id, &member::id);
        return found == members_.end() ? disk_level::ample : found->level;
    }

private:
    struct member {
        node_id id;
        disk_level level;
    };
    std::vector<member> members_;
};

}  // namespace quorate::inline v1::driver

#include <quorate/macros/pop.hpp>

#endif
