// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_WAITERS_WAITING_CALLS_HPP
#define QUORATE_DRIVER_DETAIL_WAITERS_WAITING_CALLS_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// Calls that wait, each with its `op` and `id`. At most so many wait at one time; one more gets
/// queue_full. A call that ends early gets an empty `Result` beside its error. Used on the node's
/// strand.
template <class Call, class Result, std::size_t Most>
class waiting_calls {
public:
    void add(Call c) {
        if (all_.size() == Most) end(c, errc::queue_full);
        else all_.push_back(std::move(c));
    }
    bool empty() const { return all_.empty(); }

    /// Removes those for which `is_over(call)` is true: it has completed them.
    template <class F>
    void remove_if(F is_over) {
        std::erase_if(all_, std::move(is_over));
    }
    void cancel(std::uint64_t id) {
        remove_if([&](Call& c) { return c.id == id && end(c, errc::cancelled); });
    }
    void end_all(error_code const& why) {
        for (auto& c : std::exchange(all_, {})) complete(c.op, why, Result{});
    }
    void release_memory() { all_.shrink_to_fit(); }
    /// The execution context is gone: destroys all handlers uncalled.
    void drop() { auto const dropped = std::exchange(all_, {}); }

    /// Completes a call without a result. Always true, as `remove_if` wants it.
    static bool end(Call& c, error_code const& why) {
        complete(c.op, why, Result{});
        return true;
    }

protected:
    std::vector<Call>& all() { return all_; }
    std::vector<Call> const& all() const { return all_; }

private:
    std::vector<Call> all_;
};

}  // namespace quorate::inline v1::driver

#endif
