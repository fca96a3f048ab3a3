// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_SYNC_WAITERS_HPP
#define QUORATE_HOSTING_DETAIL_SYNC_WAITERS_HPP

#include <cassert>
#include <concepts>
#include <cstddef>
#include <new>
#include <quorate/types.hpp>
#include <type_traits>
#include <utility>
#include <vector>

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

/// How far the shared log is durable, and the groups that wait for more. It allocates only when
/// more groups wait than ever before.
class sync_waiters {
public:
    sync_waiters() = default;
    explicit sync_waiters(log_index durable) : taken_{durable}, durable_{durable} {}

    /// The last entry of the newest sync that has begun.
    log_index taken() const { return taken_; }
    log_index durable() const { return durable_; }

    /// Precondition: durable() < entry, and the next sync will take that entry if none has.
    void add(log_index entry, sync_waiter waiter) {
        assert(durable_ < entry);
        (entry <= taken_ ? in_this_sync_ : in_next_sync_).push_back(std::move(waiter));
    }
    /// Precondition: no sync is running.
    void begin_sync(log_index last) {
        assert(in_this_sync_.empty());
        taken_ = last;
        in_this_sync_.swap(in_next_sync_);
    }
    void end_sync() {
        durable_ = taken_;
        make_due(in_this_sync_);
    }
    /// Nothing becomes durable any more, so all are due.
    void give_up() {
        make_due(in_this_sync_);
        make_due(in_next_sync_);
    }
    /// Calls those that are due. They may call `add`. If one throws, the next call continues.
    void resume() {
        while (resumed_ < due_.size()) sync_waiter{std::move(due_[resumed_++])}();
        due_.clear();
        resumed_ = 0;
    }

private:
    void make_due(std::vector<sync_waiter>& waiters) {
        for (auto& w : waiters) due_.push_back(std::move(w));
        waiters.clear();
    }

    log_index taken_;
    log_index durable_;
    std::vector<sync_waiter> in_this_sync_;
    std::vector<sync_waiter> in_next_sync_;
    std::vector<sync_waiter> due_;
    std::size_t resumed_ = 0;  ///< of `due_`
};

}  // namespace quorate::inline v1::hosting

#endif
