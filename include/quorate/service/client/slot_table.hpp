// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_CLIENT_SLOT_TABLE_HPP
#define QUORATE_SERVICE_CLIENT_SLOT_TABLE_HPP

#include <cassert>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace quorate::inline v1::service {

/// Values with ids, which are found in constant time. Slots are reused, so nothing is allocated in
/// steady state, but the id of a removed value finds nothing. Every id is at least 2^32.
template <class T>
class slot_table {
public:
    /// Less than the largest number of values that the table has held at once.
    static std::size_t index_of(std::uint64_t id) { return static_cast<std::uint32_t>(id); }

    /// The new value is what the slot's previous user has left, so that its memory is reused.
    std::uint64_t add() {
        if (free_.empty()) {
            slots_.emplace_back();
            free_.push_back(static_cast<std::uint32_t>(slots_.size() - 1));
        }
        auto const index = free_.back();
        free_.pop_back();
        if (++serial_ == 0) ++serial_;
        return slots_[index].id = (std::uint64_t{serial_} << 32U) | index;
    }
    /// Null if there is no such value. Valid until the next `add`.
    T* find(std::uint64_t id) {
        auto const index = index_of(id);
        bool const is_there = id != 0 && index < slots_.size() && slots_[index].id == id;
        return is_there ? &slots_[index].value : nullptr;
    }
    T& at(std::uint64_t id) {
        assert(find(id));
        return slots_[index_of(id)].value;
    }
    void remove(std::uint64_t id) {
        assert(find(id));
        free_.push_back(static_cast<std::uint32_t>(id));
        slots_[index_of(id)].id = 0;
    }
    std::size_t size() const { return slots_.size() - free_.size(); }

    /// Calls `f(id, value)` for each value, in no particular order. It may remove, but not add.
    template <class F>
    void for_each(F f) {
        for (auto& s : slots_)
            if (s.id != 0) f(std::uint64_t{s.id}, s.value);
    }

private:
    struct slot {
        std::uint64_t id = 0;  ///< 0: free
        T value{};
    };

    std::vector<slot> slots_;
    std::vector<std::uint32_t> free_;
    std::uint32_t serial_ = 0;
};

}  // namespace quorate::inline v1::service

#endif
