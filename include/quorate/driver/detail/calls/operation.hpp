// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_CALLS_OPERATION_HPP
#define QUORATE_DRIVER_DETAIL_CALLS_OPERATION_HPP

#include <boost/asio/associated_allocator.hpp>
#include <boost/asio/associated_cancellation_slot.hpp>
#include <boost/asio/associated_executor.hpp>
#include <boost/asio/execution/executor.hpp>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/recycling_allocator.hpp>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/driver/detail/calls/counted.hpp>
#include <quorate/driver/detail/calls/delivery.hpp>
#include <quorate/driver/detail/calls/due_handlers.hpp>
#include <quorate/error_category.hpp>
#include <tuple>
#include <type_traits>
#include <utility>

namespace quorate::inline v1::driver {

/// A pending asynchronous operation whose handler type is not known any more: one function pointer,
/// no virtual call.
///
/// It is completed exactly once, or destroyed uncalled. Until then its handler's executor does not
/// run out of work. Its memory comes from the handler's associated allocator, and is given back
/// before the handler is called, so that the handler can begin its next operation in the same
/// memory. The handler is never called in place: it could come back into a node that is in the
/// middle of a batch.
template <class... Args>
class operation {
public:
    operation(operation const&) = delete;
    operation& operator=(operation const&) = delete;

    /// Posts the handler with these arguments, or adds it to `others`, which are posted soon. The
    /// operation is gone afterwards.
    void complete(due_handlers* others, Args... args) {
        std::tuple<Args&&...> values{std::move(args)...};
        act_(this, &values, others);
    }
    /// Drops handler and operation; the handler is not called.
    void destroy() { act_(this, nullptr, nullptr); }

protected:
    /// Completes the operation with the values; destroys it if there are none.
    using act_function = void (*)(operation*, std::tuple<Args&&...>*, due_handlers*);

    explicit operation(act_function act) : act_{act} {}
    ~operation() = default;

private:
    act_function act_;
};

struct operation_destroyer {
    template <class... Args>
    void operator()(operation<Args...>* o) const {
        o->destroy();
    }
};

/// The sole owner of an operation. A pointer that goes out of scope destroys the operation, and the
/// handler is not called.
template <class... Args>
using operation_ptr = std::unique_ptr<operation<Args...>, operation_destroyer>;

/// Completes the operation, which empties the pointer. Precondition: the pointer is not empty.
template <class... Args, class... Values>
void complete(operation_ptr<Args...>& o, Values&&... values) {
    assert(o);
    o.release()->complete(nullptr, std::forward<Values>(values)...);
}
/// Likewise, with an error and default values.
template <class... Values>
void complete_with_error(operation_ptr<error_code, Values...>& o, error_code const& why) {
    complete(o, why, Values{}...);
}
/// Like `complete`, with others that are due at the same time.
template <class... Args, class... Values>
void complete_with(due_handlers& others, operation_ptr<Args...>& o, Values&&... values) {
    assert(o);
    o.release()->complete(&others, std::forward<Values>(values)...);
}

/// A caller gives up the operation of this number.
struct cancellation {
    std::uint64_t id = 0;
    /// As Asio's `total` alone: only if it can still be as if nobody had asked.
    bool total = false;
};

/// Gives the handler the arguments that the operation is completed with, as they are.
struct pass_through {
    template <class... Args>
    std::tuple<Args...> operator()(std::tuple<Args&&...> args) const {
        return args;
    }
};

/// The allocator of a handler that names none is the one that Asio takes for such a handler: it
/// keeps the memory of the last operations of this thread for the next ones.
template <class Handler>
auto allocator_of(Handler const& handler) {
    if constexpr (std::is_same_v<boost::asio::associated_allocator_t<Handler>,
                                 std::allocator<void>>)
        return boost::asio::recycling_allocator<void>{};
    else return boost::asio::get_associated_allocator(handler);
}

/// Counts as work of a handler's executor, which may be an old one such as `io_context::strand`.
template <class Executor>
auto work_of(Executor const& executor) {
    if constexpr (boost::asio::execution::is_executor<Executor>::value) return counted(executor);
    else return boost::asio::executor_work_guard<Executor>{executor};
}

/// The operation of one handler type. `Map` turns the operation's arguments into the handler's.
template <class Handler, class Executor, class Map, class... Args>
class handler_operation final : public operation<Args...>, public due_handlers::element {
    using executor_type = boost::asio::associated_executor_t<Handler, Executor>;
    using delivery_type = delivery_for<Handler, executor_type, Executor>;
    using allocator_type = typename std::allocator_traits<decltype(driver::allocator_of(
        std::declval<Handler>()))>::template rebind_alloc<handler_operation>;
    using traits = std::allocator_traits<allocator_type>;
    using values_type = decltype(std::declval<Map&>()(std::declval<std::tuple<Args&&...>>()));

public:
    static operation_ptr<Args...> make(Handler handler, Executor const& fallback, Map map) {
        allocator_type allocator{driver::allocator_of(handler)};
        auto const executor = boost::asio::get_associated_executor(handler, fallback);
        handler_operation* const memory = traits::allocate(allocator, 1);
        return operation_ptr<Args...>{::new (static_cast<void*>(memory)) handler_operation{
            std::move(handler), executor, fallback, std::move(map)}};
    }

private:
    handler_operation(Handler handler, executor_type const& executor, Executor const& home, Map map)
        : operation<Args...>{&act},
          due_handlers::element{functions, is_home(executor, home)},
          delivery_{home},
          executor_{executor},
          handler_{std::move(handler)},
          map_{std::move(map)} {
        // Writes and reads need not keep the node's own executor running: as long as one waits, the
        // node has a timer, or a job that holds its context. To count each of them as well would
        // cost all threads of the context some time. They are what has a map.
        constexpr bool is_request =
            std::is_same_v<Map, pass_through> || requires { Map::is_request; };
        if (!is_at_home() || is_request) work_.emplace(driver::work_of(executor));
    }
    ~handler_operation() {
        if (is_due_) values_.~values_type();
    }

    static bool is_home(executor_type const& a, Executor const& b) {
        if constexpr (std::is_same_v<executor_type, Executor> && delivery_type::takes_groups)
            return a == b;
        else return false;
    }

    static void act(operation<Args...>* base, std::tuple<Args&&...>* args, due_handlers* others) {
        auto* const self = static_cast<handler_operation*>(base);
        if (!args) return static_cast<void>(self->release());
        operation_ptr<Args...> mine{base};  // destroyed if a result cannot be moved
        // Made in place: each copy of an error code that was just written stalls the processor.
        ::new (static_cast<void*>(&self->values_)) values_type(self->map_(std::move(*args)));
        self->is_due_ = true;
        mine.release();
        if (others) return others->add(self);
        due_handlers alone;
        alone.add(self);
        alone.post();
    }
    /// Gives the operation's memory back, and then calls the handler if `call`. Its executor has
    /// called this function.
    static void end(due_handlers::element* base, bool call) {
        auto* const self = static_cast<handler_operation*>(base);
        auto values = std::move(self->values_);
        auto [work, handler] = self->release();
        if (!call) return;
        // The handler of the slot names an operation that is over. It is cleared here and not
        // earlier: the owner of a slot touches it on this executor, and a slot is not safe to touch
        // from two threads.
        auto slot = boost::asio::get_associated_cancellation_slot(handler);
        if (slot.is_connected()) slot.clear();
        invoke(handler, values, std::make_index_sequence<std::tuple_size_v<values_type>>{});
    }
    template <std::size_t... Index>
    static void invoke(Handler& handler, values_type& values, std::index_sequence<Index...>) {
        std::move(handler)(std::get<Index>(std::move(values))...);
    }
    /// Gives the operation's memory back, and what it held. The handler is destroyed first: it may
    /// own something of the context that the work keeps alive.
    auto release() {
        std::pair held{std::move(work_), std::move(handler_)};
        allocator_type allocator{driver::allocator_of(held.second)};
        this->~handler_operation();
        traits::deallocate(allocator, this, 1);
        return held;
    }
    static void post(due_handlers::element* base, due_handlers all) {
        auto* const self = static_cast<handler_operation*>(base);
        self->delivery_.post(self->executor_, std::move(all));
    }
    static bool share_executor(due_handlers::element const* a, due_handlers::element const* b) {
        return delivery_type::takes_groups &&
               static_cast<handler_operation const*>(a)->executor_ ==
                   static_cast<handler_operation const*>(b)->executor_;
    }
    static constexpr due_handlers::element::functions functions{&end, &post, &share_executor};

    bool is_due_ = false;  ///< `values_` exists
    [[no_unique_address]] delivery_type delivery_;
    executor_type executor_;
    std::optional<decltype(driver::work_of(std::declval<executor_type>()))> work_;
    Handler handler_;
    Map map_;
    union {  // std::optional would add 35 functions to compile for each signature
        values_type values_;
    };
};

/// An operation that calls `handler` with the arguments that it is completed with. `fallback` is
/// the executor of a handler that has none associated with it.
template <class... Args, class Handler, class Executor>
operation_ptr<Args...> make_operation(Handler&& handler, Executor const& fallback) {
    using type = handler_operation<std::decay_t<Handler>, Executor, pass_through, Args...>;
    return type::make(std::forward<Handler>(handler), fallback, {});
}

/// An initiation that calls `begin` with an operation in place of the handler. Tokens such as
/// `asio::cancel_after` need its executor, which a lambda lacks.
template <class Executor, class Begin>
struct initiate_operation {
    using executor_type = Executor;
    executor_type get_executor() const noexcept { return executor; }

    template <class Handler, class... Args>
    void operator()(Handler&& handler, Args&&... args) const {
        begin(driver::make_operation<error_code>(std::forward<Handler>(handler), executor),
              std::forward<Args>(args)...);
    }

    Executor executor;
    Begin begin;
};
template <class Executor, class Begin>
initiate_operation(Executor, Begin) -> initiate_operation<Executor, Begin>;

/// The error code that a handler gets. Success is the default-constructed code, without the
/// category of this library: so it compares equal to the success of any other library.
inline error_code as_error_code(errc e) {
    return e == errc::ok ? error_code{} : make_error_code(e);
}
inline error_code as_error_code(error_code const& e) { return e ? e : error_code{}; }

}  // namespace quorate::inline v1::driver

#endif
