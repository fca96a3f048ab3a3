// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_BENCH_TRACE_HPP
#define QUORATE_TEST_BENCH_TRACE_HPP

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>
#include <utility>
#include <vector>
#include "measure.hpp"

/// Follows one write at a time through three nodes, from outside the library. The write carries a
/// tag, and the system calls (costs.hpp) note when they see it.
namespace quorate_bench::trace {

/// Only a write of a remote client has the first two steps. Those from `received` to
/// `acknowledging` are of the follower that acknowledges first.
enum step : std::uint8_t {
    requesting,
    requested,
    sending,
    leader_writing,
    leader_durable,
    received,
    writing,
    durable,
    acknowledging,
    acknowledged,
    completed,
    step_count
};
/// For each step, the microseconds since the write was proposed.
using timeline = std::array<double, step_count>;

/// The median of each step; zeros if there is no timeline.
inline timeline median_of(std::vector<timeline> all) {
    timeline medians{};
    for (std::size_t s = 0; s < step_count && !all.empty(); ++s) {
        auto const middle = all.begin() + std::ssize(all) / 2;
        std::ranges::nth_element(all, middle, {}, [s](auto const& t) { return t[s]; });
        medians[s] = (*middle)[s];
    }
    return medians;
}

/// Nodes are numbered from 0, which is the leader. A remote client comes after them.
inline constexpr std::size_t remote_client = 3;

/// The state that the nodes share. Times are ticks of the steady clock; 0 means "not yet".
struct shared_state {
    std::atomic<std::uint64_t> tag{0};  ///< 0 while no write is followed
    std::array<std::array<std::atomic<steady::rep>, step_count>, remote_client + 1> times{};
    timeline medians{};
};

inline shared_state* shared = nullptr;  ///< null if nothing is traced
inline std::size_t process_node = 0;
inline int client_socket = -1;  ///< at the leader, once a remote client has sent a tag
inline thread_local std::size_t thread_node = 0;  ///< for nodes that share a process
inline thread_local std::uint64_t writes_submitted = 0;
inline thread_local std::uint64_t writes_signalled = 0;
inline thread_local std::uint64_t writes_before = 0;  ///< submitted before the tagged one

inline bool is_active() { return shared != nullptr && shared->tag != 0; }
inline std::size_t node() { return process_node + thread_node; }
inline bool has_passed(step s) { return shared->times[node()][s] != 0; }
inline void pass(step s) {
    if (!has_passed(s)) shared->times[node()][s] = steady::now().time_since_epoch().count();
}
/// Returns whether this call has passed the step.
inline bool pass_if_tagged(step s, void const* bytes, std::size_t size) {
    if (has_passed(s)) return false;
    std::array<char, sizeof(std::uint64_t)> tag{};
    std::uint64_t const value = shared->tag;
    std::memcpy(tag.data(), &value, tag.size());
    if (std::string_view{static_cast<char const*>(bytes), size}.find({tag.data(), tag.size()}) !=
        std::string_view::npos)
        pass(s);
    return has_passed(s);
}

inline void before_send(void const* bytes, std::size_t size) {
    if (!is_active()) return;
    if (node() == 0) pass_if_tagged(sending, bytes, size);
    else if (node() == remote_client) pass_if_tagged(requesting, bytes, size);
    else if (has_passed(durable)) pass(acknowledging);
}
inline void after_receive(int socket, void const* bytes, std::size_t size) {
    if (!is_active() || node() == remote_client) return;
    auto const& times = shared->times;
    bool const is_acknowledging = times[1][acknowledging] != 0 || times[2][acknowledging] != 0;
    if (node() != 0) pass_if_tagged(received, bytes, size);
    else if (times[remote_client][requesting] != 0 && pass_if_tagged(requested, bytes, size))
        client_socket = socket;
    else if (is_acknowledging && socket != client_socket) pass(acknowledged);
}
inline void before_write(void const* bytes, std::size_t size) {
    if (!is_active()) return;
    auto const s = node() == 0 ? leader_writing : writing;
    if (!has_passed(s)) writes_before = writes_submitted;
    pass_if_tagged(s, bytes, size);
}
inline void after_sync() {
    if (is_active() && has_passed(node() == 0 ? leader_writing : writing))
        pass(node() == 0 ? leader_durable : durable);
}
/// A direct write whose end an eventfd will signal. Two may be in flight.
inline void after_submit() { ++writes_submitted; }
inline void after_signal(std::uint64_t count) {
    if (writes_before < (writes_signalled += count)) after_sync();
}

/// The caller's side: it chooses the writes to follow, and collects their timelines.
class sampler {
public:
    /// Call it before a write or batch is proposed. If it returns true, it has put a tag into the
    /// first eight bytes of `payload`, and `pass(completed)` must follow the completion.
    bool try_begin(char* payload, steady::time_point now) {
        // The pause lets the slowest node finish with the previous write.
        if (!is_sampling() || now < next_ || (is_active() && !has_passed(completed))) return false;
        if (is_active()) collect();
        for (auto& of_node : shared->times) std::ranges::fill(of_node, 0);
        std::memcpy(payload, &(tag_ += 1U << 8U), sizeof tag_);
        began_ = steady::now();
        next_ = began_ + std::chrono::milliseconds{10};
        shared->tag = tag_;
        return true;
    }
    /// Publishes the median of each step, and starts over.
    void finish() {
        if (!is_sampling()) return;
        shared->tag = 0;
        shared->medians = median_of(std::exchange(samples_, {}));
    }

private:
    /// Of several hosts that write to their groups, only the first is traced.
    static bool is_sampling() {
        return shared != nullptr && (node() == 0 || node() == remote_client);
    }
    /// Drops a write that lacks a step, for example because two reads have split its tag.
    void collect() {
        auto const& times = shared->times;
        auto const answer = [&](std::size_t node) {  // "not yet" wraps around to the latest time
            return static_cast<std::uint64_t>(times[node][acknowledging]) - 1;
        };
        auto const& follower = times[answer(1) < answer(2) ? 1 : 2];
        timeline t{};
        for (std::size_t s = node() == remote_client ? requesting : sending; s < step_count; ++s) {
            auto const& own = times[s == requesting || s == completed ? node() : 0];
            steady::rep const at = (received <= s && s <= acknowledging ? follower : own)[s];
            if (at == 0) return;
            t[s] = microseconds(steady::duration{at} - began_.time_since_epoch());
        }
        samples_.push_back(t);
    }

    std::uint64_t tag_ = 0xC5A3'0000'0000'00F7;
    steady::time_point began_;
    steady::time_point next_;
    std::vector<timeline> samples_;
};

}  // namespace quorate_bench::trace

#endif
