// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_UNTIL_HPP
#define QUORATE_NODE_UNTIL_HPP

#include <cstdint>
#include <quorate/node/status.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1 {

/// Something that a node's status may say, and that `node::async_wait` waits for. Take one of
/// `until`, or make your own from a function without state; it is called on the node's strand at
/// the end of each batch of work, so it must be quick.
struct condition {
    bool (*holds)(node_status const& status, std::uint64_t number);
    std::uint64_t number = 0;  ///< what `holds` is called with
    /// May be false if `holds` reads only the run state, the leadership and the membership. A
    /// host's replica then neither calls it for each write, nor asks for prompt commit indexes.
    bool depends_on_writes = true;
};

/// `co_await node.async_wait(quorate::until::leader_known, token)`
///
/// Nothing here says that the node has caught up: its status cannot know that, only its leader can.
/// An `async_read` asks the leader. When it completes, this node has applied all that was
/// acknowledged anywhere before.
namespace until {

/// This node knows who leads. Another node may know it later, so wait at the one that you ask.
inline constexpr condition leader_known{
    [](node_status const& s, std::uint64_t) { return static_cast<bool>(s.leader); }, 0, false};
/// This node knows who leads, and is neither pending nor in quarantine: calls can begin here.
inline constexpr condition serving{[](node_status const& s, std::uint64_t) {
                                       return s.leader && s.configured_at && !s.pending &&
                                              !s.quarantined;
                                   },
                                   0, false};
/// This node leads.
inline constexpr condition leading{
    [](node_status const& s, std::uint64_t) { return s.is_leader(); }, 0, false};
/// The node has stopped, by `async_stop` or by itself; `node_status::failure` says why.
inline constexpr condition stopped{
    [](node_status const& s, std::uint64_t) { return s.state == run_state::stopped; }, 0, false};
/// This node has applied the log up to this index.
constexpr condition applied(log_index at) {
    return {[](node_status const& s, std::uint64_t n) { return n <= s.applied.value; }, at.value};
}
/// The newest configuration that this node knows stands in the log at this index or behind it:
/// `change_report::index` is the index of a change's entry.
constexpr condition configured(log_index at) {
    return {[](node_status const& s, std::uint64_t n) { return n <= s.configured_at.value; },
            at.value};
}

}  // namespace until

}  // namespace quorate::inline v1

#endif
