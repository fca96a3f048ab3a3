// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_CALL_TABLE_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_CALL_TABLE_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/service/client/options.hpp>
#include <quorate/service/detail/client/call.hpp>
#include <quorate/service/detail/client/slot_table.hpp>
#include <quorate/service/detail/stream/messages.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/time.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// Calls that have ended, in that order.
class call_results {
public:
    struct result {
        call_id call = 0;
        error_code error;
        std::size_t begin = 0;
        std::size_t size = 0;
    };

    void add(call_id call, error_code const& error, bytes_view value) {
        all_.push_back({call, error, values_.size(), value.size()});
        values_.insert(values_.end(), value.begin(), value.end());
    }
    std::vector<result> const& all() const { return all_; }
    /// The encoded result or answer.
    bytes_view value_of(result const& r) const {
        return bytes_view{values_}.subspan(r.begin, r.size);
    }
    void clear() {
        all_.clear();
        values_.clear();
        if (values_.capacity() > (1U << 20U)) std::vector<std::byte>{}.swap(values_);
    }

private:
    std::vector<result> all_;
    std::vector<std::byte> values_;
};

/// Which of a client's two connections a call uses. They may be the same one.
enum class call_lane : std::uint8_t { current, nearby };

/// The calls of one client. It must stay in place while it has any.
struct call_account {
    client_handle client = parent_client;
    slot_list calls{};  ///< with those that have ended, until their results are taken
    std::uint32_t pending = 0;
    std::uint32_t writes = 0;  ///< among the pending ones
    std::size_t bytes = 0;     ///< of the payloads of pending calls
};

/// Stores the pending calls of clients, each within its own limits, and ends each call exactly
/// once. It reuses the memory of calls that have ended. Pure; not thread-safe.
class call_table {
public:
    struct state {
        call_account* account = nullptr;
        call_kind kind = call_kind::write;
        bool has_ended = false;
        bool was_sent = false;
        unsigned rejections = 0;
        std::vector<std::byte> payload{};
        read_mode mode{};
        std::uint64_t unlike = 0;
        instant deadline{};
        instant paused_until = instant::max();  ///< max: it does not pause
        std::uint64_t request = 0;              ///< in flight, outside the session
        std::uint64_t write = 0;                ///< its id in the session's window
        call_lane lane = call_lane::current;
        bool needs_seen = false;           ///< an answer was recent enough, but older than `seen`
        log_position seen{};               ///< by its client, when a nearby read was sent
        instant late_at = instant::max();  ///< of a read at a nearby member
    };

    explicit call_table(client_options const& o)
        : calls_max_{o.calls_max}, bytes_max_{o.queued_bytes_max} {}

    /// Unique among the calls whose results were not taken, and less than their largest number.
    static std::size_t index_of(call_id id) { return slot_table<state>::index_of(id); }

    /// Why this call cannot be added now, or success.
    error_code refusal(call_account const& a, client_call const& c) const {
        if (bytes_max_ < c.payload.size())
            return driver::as_error_code(
                errc::command_too_large,
                "the encoded command or query exceeds queued_bytes_max; raise that client option");
        if (a.calls.size < calls_max_ && c.payload.size() <= bytes_max_ - a.bytes) return {};
        return driver::as_error_code(
            errc::queue_full, "the client has reached calls_max or queued_bytes_max; slow down");
    }
    call_id add(call_account& a, client_call const& c) {
        auto const id = calls_.add(a.calls);
        auto& s = calls_.at(id);
        s = {.account = &a,
             .kind = c.kind,
             .payload = std::move(s.payload),
             .mode = c.mode,
             .unlike = c.unlike,
             .deadline = c.deadline};
        reserved_ -= s.payload.capacity();
        s.payload.assign(c.payload.begin(), c.payload.end());
        reserved_ += s.payload.capacity();
        bytes_ += c.payload.size();
        a.bytes += c.payload.size();
        ++a.pending;
        if (c.kind == call_kind::write) ++a.writes;
        return id;
    }
    /// Null if the call has ended. Valid until the next `add`.
    state* pending(call_id id) {
        auto* const s = calls_.find(id);
        return s && !s->has_ended ? s : nullptr;
    }
    /// Calls `f(id, state)` for each pending call of a client. It may end calls.
    template <class F>
    void for_each(call_account const& a, F f) {
        calls_.for_each(a.calls, [&](call_id id, state& s) {
            if (!s.has_ended) f(id, s);
        });
    }
    /// Precondition: the call is pending.
    void end(call_id id, error_code const& error, bytes_view value) {
        auto& s = calls_.at(id);
        s.has_ended = true;
        bytes_ -= s.payload.size();
        s.account->bytes -= s.payload.size();
        --s.account->pending;
        if (s.kind == call_kind::write) --s.account->writes;
        if (spare_bytes_max < reserved_ - bytes_)
            reserved_ -= std::exchange(s.payload, {}).capacity();
        results_.add(id, error, value);
    }
    /// Replaces `out` by the calls that have ended since the last time.
    void take_results(call_results& out) {
        for (auto const& r : results_.all())
            calls_.remove(calls_.at(r.call).account->calls, r.call);
        out.clear();
        std::swap(out, results_);
    }

private:
    static constexpr std::size_t spare_bytes_max = 8U << 20U;

    slot_table<state> calls_;
    call_results results_;
    std::size_t calls_max_;
    std::size_t bytes_max_;
    std::size_t bytes_ = 0;     ///< of the payloads of pending calls
    std::size_t reserved_ = 0;  ///< the memory of all payloads
};

}  // namespace quorate::inline v1::service

#endif
