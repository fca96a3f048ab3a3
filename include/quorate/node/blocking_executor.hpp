// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_BLOCKING_EXECUTOR_HPP
#define QUORATE_NODE_BLOCKING_EXECUTOR_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <boost/asio/associated_allocator.hpp>
#include <boost/asio/execution/allocator.hpp>
#include <boost/asio/execution/blocking.hpp>
#include <boost/asio/execution/context.hpp>
#include <boost/asio/execution_context.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/prefer.hpp>
#include <boost/asio/query.hpp>
#include <boost/asio/require.hpp>
#include <boost/asio/thread_pool.hpp>
#include <utility>
#include <variant>

namespace quorate::inline v1 {

/// The executor for blocking work. It wraps the executor of a `thread_pool`, or of an `io_context`
/// with its own thread.
class blocking_executor {
    using pool = boost::asio::thread_pool::executor_type;
    using loop = boost::asio::io_context::executor_type;

public:
    blocking_executor(pool const& e) noexcept : where_{e} {}
    blocking_executor(loop const& e) noexcept : where_{e} {}
    // An executor is copied without exceptions, and the standard library's variant does not say
    // so.
    blocking_executor(blocking_executor const& other) noexcept : where_{other.where_} {}
    blocking_executor& operator=(blocking_executor const& other) noexcept = default;

    /// Runs `f` later, and never inside this call. The memory for that comes from the allocator
    /// that is associated with `f`.
    template <class F>
    void execute(F&& f) const {
        // Not by std::visit, which takes long to compile.
        if (auto const* const e = std::get_if<pool>(&where_)) execute_on(*e, std::forward<F>(f));
        else execute_on(std::get<loop>(where_), std::forward<F>(f));
    }

    blocking_executor const& require(boost::asio::execution::blocking_t::never_t) const noexcept {
        return *this;
    }
    boost::asio::execution_context& query(boost::asio::execution::context_t) const noexcept {
        if (auto const* const e = std::get_if<pool>(&where_))
            return boost::asio::query(*e, boost::asio::execution::context);
        return boost::asio::query(std::get<loop>(where_), boost::asio::execution::context);
    }

    friend bool operator==(blocking_executor const& a, blocking_executor const& b) noexcept {
        return a.where_ == b.where_;
    }

private:
    template <class Executor, class F>
    static void execute_on(Executor const& e, F&& f) {
        namespace asio = boost::asio;
        auto const memory = asio::get_associated_allocator(f);
        asio::prefer(asio::require(e, asio::execution::blocking.never),
                     asio::execution::allocator(memory))
            .execute(std::forward<F>(f));
    }

    std::variant<pool, loop> where_;
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
