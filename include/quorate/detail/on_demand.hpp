// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DETAIL_ON_DEMAND_HPP
#define QUORATE_DETAIL_ON_DEMAND_HPP

#include <cassert>
#include <utility>

namespace quorate::inline v1::core {

/// A large part of a node that exists only while it is needed, so that an idle node is small. It is
/// a regular value if `T` is one, like a std::optional on the heap.
template <class T>
class on_demand {
public:
    on_demand() = default;
    on_demand(on_demand&& other) noexcept { swap(other); }
    on_demand(on_demand const& other) {
        if (other) construct(*other);
    }
    on_demand& operator=(on_demand&& other) noexcept {
        on_demand taken{std::move(other)};
        swap(taken);
        return *this;
    }
    on_demand& operator=(on_demand const& other) {
        if (this != &other) *this = on_demand{other};
        return *this;
    }
    ~on_demand() { delete value_; }

    /// The value. If there is none, it is first constructed from the arguments.
    template <class... Args>
    T& get_or_make(Args&&... args) {
        if (!value_) construct(std::forward<Args>(args)...);
        return *value_;
    }
    void reset() { delete std::exchange(value_, nullptr); }
    void swap(on_demand& other) noexcept { std::swap(value_, other.value_); }

    bool has_value() const { return value_ != nullptr; }
    explicit operator bool() const { return value_ != nullptr; }
    T& operator*() const { return *operator->(); }
    T* operator->() const {
        assert(value_);
        return value_;
    }

    friend bool operator==(on_demand const& a, on_demand const& b) {
        return a && b ? *a == *b : !a && !b;
    }

private:
    template <class... Args>
    [[gnu::noinline]] void construct(Args&&... args) {
        value_ = new T{std::forward<Args>(args)...};
    }

    T* value_ = nullptr;
};

}  // namespace quorate::inline v1::core

#endif
