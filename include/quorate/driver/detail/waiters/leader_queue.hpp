// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_WAITERS_LEADER_QUEUE_HPP
#define QUORATE_DRIVER_DETAIL_WAITERS_LEADER_QUEUE_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <quorate/detail/ring.hpp>
#include <quorate/error_category.hpp>
#include <quorate/time.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// Requests of one kind that wait for a leader (node_options::leader_wait), in the order in which
/// they came. A `Request` has an `id`, and may wait until `give_up`. Each was sent to nobody, or
/// was refused, so it can still end as rejected, or be cancelled (rule: three-outcomes).
template <class Request>
class leader_queue {
public:
    /// All that happens in one batch happens at one time.
    void begin_batch(instant now) { now_ = now; }
    instant now() const { return now_; }

    bool empty() const { return size_ == 0; }
    std::size_t size() const { return size_; }

    /// Whether a request that ends with `why` was not executed, and another leader may execute it
    /// in the time that is left.
    template <class Any>  // a Request, or what it is made of
    bool may_wait(Any const& r, error_code const& why) const {
        return now_ < r.give_up &&
               (why == errc::no_leader || why == errc::not_leader || why == errc::leadership_lost ||
                why == errc::transfer_in_progress);
    }
    void add(Request r) {
        // The first one gives up first. So one that waits longer than asked for does so for two
        // election timeouts at most.
        if (!waiting_.empty()) r.give_up = std::max(r.give_up, waiting_.back().request.give_up);
        waiting_.push_back({std::move(r), true});
        ++size_;
    }
    /// A leader has refused it, or cannot be reached. Without a pause it would be asked again at
    /// once, and so on.
    void add_refused(Request r, duration pause = std::chrono::milliseconds{10}) {
        resumes_ = now_ + pause;
        add(std::move(r));
    }
    /// Ends that pause, because there is another leader.
    void end_pause() { resumes_ = {}; }
    /// A leader can be asked: gives all that wait, unless it is too early to ask again.
    std::vector<Request> resume() { return now_ < resumes_ ? std::vector<Request>{} : take_all(); }

    /// When `expired` or `resume` gives something without another reason.
    instant deadline() const {
        if (empty()) return instant::max();
        auto const end = waiting_.front().request.give_up;
        return now_ < resumes_ ? std::min(end, resumes_) : end;
    }
    /// Takes out those that have waited long enough.
    std::vector<Request> expired() { return take_until(now_); }
    /// Takes out the request of this number; gives an empty one if it is not here.
    Request take(std::uint64_t id) {
        // Callers with time limits give up in some order. So the search begins where the last one
        // ended, and goes both ways. To begin at the front each time would stop a node for a
        // minute.
        auto const n = waiting_.size();
        for (std::size_t away = 0; away < n; ++away)
            for (auto const at : {(next_ + away) % n, (next_ + n - 1 - away) % n}) {
                auto& each = waiting_[at];
                if (!each.is_here || each.request.id != id) continue;
                each.is_here = false;
                --size_;
                next_ = at;
                auto found = std::move(each.request);
                if (size_ <= n / 2) close_gaps();
                return found;
            }
        return {};
    }
    std::vector<Request> take_all() { return take_until(instant::max()); }

private:
    struct place {
        Request request;
        bool is_here = false;  ///< it was not taken out
    };

    std::vector<Request> take_until(instant end) {
        std::vector<Request> out;
        while (!waiting_.empty() && waiting_.front().request.give_up <= end) {
            auto first = waiting_.take_front();
            if (first.is_here) out.push_back(std::move(first.request));
        }
        size_ -= out.size();
        next_ = 0;
        return out;
    }
    void close_gaps() {
        for (std::size_t n = waiting_.size(); n != 0; --n)
            if (auto each = waiting_.take_front(); each.is_here)
                waiting_.push_back(std::move(each));
        next_ = 0;
    }

    core::ring<place> waiting_;  ///< in the order in which they give up
    std::size_t size_ = 0;       ///< of those that are here
    std::size_t next_ = 0;       ///< where `take` looks first
    instant now_{};
    instant resumes_{};
};

}  // namespace quorate::inline v1::driver

#endif
