// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SQLITE_STACK_LIMIT_HPP
#define QUORATE_EXAMPLE_SQLITE_STACK_LIMIT_HPP

#include <pthread.h>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <future>
#include <string>
#include <system_error>
#include <type_traits>

/// SQLite does not limit how deeply views, WITH clauses and triggers nest, and would overflow the
/// stack of every node. Such SQL cannot be refused, because the size of stack frames differs from
/// node to node. So it is interrupted, and run again on a larger stack.
namespace sql {

/// While it exists, SQLite is interrupted if it goes too deep into this thread's stack.
class stack_limit {
public:
    /// The exception of `check`.
    struct exceeded {};

    /// SQLite calls `has_room` while it builds a deep tree, but not in each later walk over it,
    /// which may need larger frames. So the limit is a fraction of the stack.
    explicit stack_limit(std::size_t stack_bytes) : lowest_{position() - stack_bytes / 8} {
        assert(!active);
        active = this;
    }
    stack_limit(stack_limit const&) = delete;
    stack_limit& operator=(stack_limit const&) = delete;
    ~stack_limit() { active = nullptr; }

    /// SQLite's allocator and authorizer call this, and fail if it returns false.
    static bool has_room() {
        if (!active || active->lowest_ < position()) return true;
        active->is_exceeded_ = true;
        return false;
    }
    /// Throws `exceeded` if `has_room` has returned false.
    static void check() {
        if (active && active->is_exceeded_) throw exceeded{};
    }

private:
    static std::uintptr_t position() {
        return reinterpret_cast<std::uintptr_t>(__builtin_frame_address(0));
    }

    static inline thread_local stack_limit* active = nullptr;

    std::uintptr_t lowest_;
    bool is_exceeded_ = false;
};

/// Runs the task on a new thread with such a stack, and waits for it.
template <class Task>
void run_on_stack(std::size_t stack_bytes, Task& task) {
    auto const start = [](void* t) -> void* {
        (*static_cast<Task*>(t))();
        return nullptr;
    };
    pthread_attr_t attributes;
    pthread_t thread{};
    int error = pthread_attr_init(&attributes);
    if (error == 0) {
        error = pthread_attr_setstacksize(&attributes, stack_bytes);
        if (error == 0) error = pthread_create(&thread, &attributes, start, &task);
        pthread_attr_destroy(&attributes);
    }
    if (error != 0)
        throw std::system_error{error, std::generic_category(),
                                "cannot allocate a stack of " + std::to_string(stack_bytes >> 20U) +
                                    " MiB for deeply nested SQL"};
    pthread_join(thread, nullptr);
}

/// Returns `f(false)`. While that exceeds its stack, calls `f(true)` on ever larger ones.
template <class F>
auto with_enough_stack(F f) {
    try {
        stack_limit const limit{512U << 10U};  // more than any usual statement needs
        return f(false);
    } catch (stack_limit::exceeded const&) {  // NOLINT(bugprone-empty-catch): retried below
    }
    for (std::size_t bytes = 32U << 20U;; bytes *= 4) {
        std::packaged_task<std::invoke_result_t<F&, bool>()> task{[&] {
            stack_limit const limit{bytes};
            return f(true);
        }};
        run_on_stack(bytes, task);
        try {
            return task.get_future().get();
        } catch (stack_limit::exceeded const&) {
            continue;
        }
    }
}

}  // namespace sql

#endif
