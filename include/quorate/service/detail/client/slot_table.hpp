// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_SLOT_TABLE_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_SLOT_TABLE_HPP

#include <cassert>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace quorate::inline v1::service {

/// Some of the values of a `slot_table`, in the order in which they joined.
struct slot_list {
    static constexpr std::uint32_t none = 0xFFFF'FFFF;

    std::uint32_t first = none;
    std::uint32_t last = none;
    std::uint32_t size = 0;
};

/// Values with ids, which are found in constant time. Slots are reused, so nothing is allocated in
/// steady state, but the id of a removed value finds nothing. Every id is at least 2^32.
/// Each value is in one list, which its user keeps and names when it removes the value.
template <class T>
class slot_table {
public:
    /// Less than the largest number of values that the table has held at once.
    static std::size_t index_of(std::uint64_t id) { return static_cast<std::uint32_t>(id); }

    /// The new value is what the slot's previous user has left, so that its memory is reused.
    std::uint64_t add(slot_list& to) {
        if (free_.empty()) {
            slots_.emplace_back();
            free_.push_back(static_cast<std::uint32_t>(slots_.size() - 1));
        }
        auto const index = free_.back();
        free_.pop_back();
        link(to, index);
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
    T const& at(std::uint64_t id) const { return slots_[index_of(id)].value; }
    void remove(slot_list& from, std::uint64_t id) {
        assert(find(id));
        unlink(from, static_cast<std::uint32_t>(id));
        free_.push_back(static_cast<std::uint32_t>(id));
        slots_[index_of(id)].id = 0;
    }
    void move(slot_list& from, std::uint64_t id, slot_list& to) {
        assert(find(id));
        unlink(from, static_cast<std::uint32_t>(id));
        link(to, static_cast<std::uint32_t>(id));
    }

    /// Calls `f(id, value)` for each value of a list. It may remove or move that value only.
    template <class F>
    void for_each(slot_list const& list, F f) {
        for (auto index = list.first; index != slot_list::none;) {
            auto& s = slots_[index];
            index = s.next;
            f(std::uint64_t{s.id}, s.value);
        }
    }

private:
    struct slot {
        std::uint64_t id = 0;  ///< 0: free
        std::uint32_t previous = slot_list::none;
        std::uint32_t next = slot_list::none;
        T value{};
    };

    void link(slot_list& list, std::uint32_t index) {
        slots_[index].previous = list.last;
        slots_[index].next = slot_list::none;
        (list.last == slot_list::none ? list.first : slots_[list.last].next) = index;
        list.last = index;
        ++list.size;
    }
    void unlink(slot_list& list, std::uint32_t index) {
        auto const& s = slots_[index];
        (s.previous == slot_list::none ? list.first : slots_[s.previous].next) = s.next;
        (s.next == slot_list::none ? list.last : slots_[s.next].previous) = s.previous;
        --list.size;
    }

    std::vector<slot> slots_;
    std::vector<std::uint32_t> free_;
    std::uint32_t serial_ = 0;
};

}  // namespace quorate::inline v1::service

#endif
