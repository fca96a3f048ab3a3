// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_WAITERS_FULL_MEMBERS_HPP
#define QUORATE_DRIVER_WAITERS_FULL_MEMBERS_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/message.hpp>
#include <quorate/space.hpp>
#include <quorate/time.hpp>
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

/// The members that have told their leader of a full disk. A member that has become silent no
/// longer counts, so stopping or removing it lets writes resume (rule: full-disks-stop-writes).
class full_members {
public:
    /// The reply counts until `expiry`, or until the member's next one.
    void on_reply(node_id from, messages::heartbeat_reply const& reply, instant expiry) {
        std::erase_if(members_, [&](member const& m) { return m.id == from; });
        if (reply.state.at || reply.state.version == 0) return;
        members_.push_back(
            {from, reply.state.version == 1 ? disk_level::full : disk_level::exhausted, expiry});
    }
    /// The level of the fullest disk; `ample` if none is full.
    disk_level worst(instant now) {
        std::erase_if(members_, [&](member const& m) { return m.expiry <= now; });
        auto level = disk_level::ample;
        for (auto const& m : members_) level = std::max(level, m.level);
        return level;
    }

private:
    struct member {
        node_id id;
        disk_level level;
        instant expiry;
    };
    std::vector<member> members_;
};

}  // namespace quorate::inline v1::driver

#include <quorate/macros/pop.hpp>

#endif
