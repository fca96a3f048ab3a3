// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_SYNC_WAITER_HPP
#define QUORATE_HOSTING_SYNC_WAITER_HPP

#include <concepts>
#include <cstddef>
#include <new>
#include <type_traits>
#include <utility>

namespace quorate::inline v1::hosting {

/// The handler of a log_sharer's `when_durable`, kept without allocating. It can only be moved.
class sync_waiter {
public:
    template <class Handler>
        requires(!std::same_as<Handler, sync_waiter>)
    explicit sync_waiter(Handler handler) : operate_{operate_on<Handler>} {
        static_assert(sizeof(Handler) <= sizeof bytes_ && alignof(Handler) <= alignof(void*) &&
                          std::is_nothrow_move_constructible_v<Handler>,
                      "when_durable: the handler must fit in three pointers, and move without "
                      "throwing");
        ::new (static_cast<void*>(bytes_)) Handler{std::move(handler)};
    }
    sync_waiter(sync_waiter&& other) noexcept : operate_{other.operate_} {
        operate_(operation::move, other.bytes_, bytes_);
    }
    sync_waiter& operator=(sync_waiter&&) = delete;
    ~sync_waiter() { operate_(operation::destroy, bytes_, nullptr); }

    void operator()() { operate_(operation::call, bytes_, nullptr); }

private:
    enum class operation : unsigned char { call, move, destroy };

    template <class Handler>
    static void operate_on(operation what, void* self, void* to) {
        auto& handler = *std::launder(static_cast<Handler*>(self));
        if (what == operation::call) handler();
        else if (what == operation::move) ::new (to) Handler{std::move(handler)};
        else handler.~Handler();
    }

    void (*operate_)(operation, void* self, void* to);
    alignas(void*) std::byte bytes_[3 * sizeof(void*)]{};
};

}  // namespace quorate::inline v1::hosting

#endif
