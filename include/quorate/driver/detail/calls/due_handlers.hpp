// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_CALLS_DUE_HANDLERS_HPP
#define QUORATE_DRIVER_DETAIL_CALLS_DUE_HANDLERS_HPP

#include <boost/core/no_exceptions_support.hpp>
#include <utility>

namespace quorate::inline v1::driver {

/// Handlers that are due together. Consecutive handlers of one executor are posted as one function,
/// which calls them in order, because posting each costs more than the rest of a small command.
/// Groups are small, so that the threads of an executor still share the work. Handlers that are
/// never called are destroyed.
class due_handlers {
public:
    /// One that has its arguments.
    class element {
    public:
        element(element const&) = delete;
        element& operator=(element const&) = delete;

    protected:
        struct functions {
            /// Ends this handler, after it was called if `call`.
            void (*end)(element*, bool call);
            /// Posts all of them to the executor of this one.
            void (*post)(element*, due_handlers);
            /// Whether two elements with these same functions have equal executors.
            bool (*share_executor)(element const*, element const*);
        };
        /// `is_at_home`: the handler runs on the node's executor.
        element(functions const& f, bool is_at_home) : functions_{&f}, is_at_home_{is_at_home} {}
        ~element() = default;
        bool is_at_home() const { return is_at_home_; }

    private:
        friend due_handlers;
        bool can_follow(element const& other) const {
            if (is_at_home_ || other.is_at_home_) return is_at_home_ == other.is_at_home_;
            return functions_ == other.functions_ && functions_->share_executor(this, &other);
        }

        functions const* functions_;
        element* next_ = nullptr;
        bool is_at_home_;
    };

    due_handlers() = default;
    due_handlers(due_handlers&& o) noexcept
        : first_{std::exchange(o.first_, nullptr)},
          last_{std::exchange(o.last_, nullptr)},
          count_{std::exchange(o.count_, 0)} {}
    due_handlers& operator=(due_handlers&&) = delete;
    ~due_handlers() {
        while (first_) end_first(false);
    }

    void add(element* h) {
        if (first_ && !h->can_follow(*last_)) {
            due_handlers earlier{std::move(*this)};
            append(h);  // first, so that it has an owner if posting throws
            return earlier.post();
        }
        append(h);
        if (count_ == most) post();
    }
    /// Posts what was added; nothing is left here.
    void post() {
        if (auto* const first = first_) first->functions_->post(first, std::move(*this));
    }
    /// Calls them. If one throws, those behind it are posted once more.
    void call() {
        BOOST_TRY {
            while (first_) end_first(true);
        }
        BOOST_CATCH(...) {
            post();
            BOOST_RETHROW
        }
        BOOST_CATCH_END
    }

private:
    static constexpr int most = 16;

    void append(element* h) {
        (first_ ? last_->next_ : first_) = h;
        last_ = h;
        ++count_;
    }
    void end_first(bool call) {
        auto* const h = std::exchange(first_, first_->next_);
        --count_;
        h->functions_->end(h, call);
    }

    element* first_ = nullptr;
    element* last_ = nullptr;
    int count_ = 0;
};

}  // namespace quorate::inline v1::driver

#endif
