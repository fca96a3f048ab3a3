// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_EARLIER_ANSWERS_HPP
#define QUORATE_MACHINES_DETAIL_EARLIER_ANSWERS_HPP

#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::machines {

/// How many answers the sessions of a state may keep. These limits decide which writes are
/// executed, so changing one needs a new level. Bytes are those of the encoded answers. Only
/// `writes` includes the last answer of a session, which is always kept.
struct window_limits {
    static constexpr std::uint32_t writes = 1024;  ///< in flight in one session
    static constexpr std::uint32_t session_bytes = 256U << 10U;
    static constexpr std::uint32_t total_answers = 65'536;
    static constexpr std::uint32_t total_bytes = 16U << 20U;
};

/// Writes 0, or the answer as a whole value. Its bytes and its size therefore do not change when
/// the cluster is upgraded (rule: kept-results-keep-their-release).
template <class Answer>
void save_answer(writer& out, std::optional<Answer> const& answer) {
    if (answer) quorate::encode_value(out, *answer);
    else out.u8(0);
}
template <class Answer>
void load_answer(reader& in, std::optional<Answer>& answer) {
    answer.reset();
    if (auto const release = in.u8(); release != 0)
        codecs::read_whole(in, release, answer.emplace());
}

/// The answers that sessions keep in addition to their last one. Each session has a queue, and all
/// queues share one pool, so memory is allocated only when the pool grows to a new maximum.
template <class Answer>
class earlier_answers {
    static constexpr std::uint32_t none = ~0U;

public:
    struct entry {
        std::uint64_t digest = 0;
        std::optional<Answer> answer{};  ///< empty if the number was given up
        std::uint32_t bytes = 0;
        std::uint32_t next = none;
    };
    /// The answers to consecutive numbers of one session, oldest first.
    struct queue {
        std::uint32_t first = none;
        std::uint32_t last = none;
        std::uint32_t count = 0;
        std::uint32_t bytes = 0;
    };

    std::size_t encoded_size(std::optional<Answer> const& answer) {
        if (!answer) return 0;
        quorate::encode_value(scratch_.out, *answer);
        auto const size = scratch_.out.size() - 1;                   // without the release
        if (window_limits::session_bytes < size) scratch_.out = {};  // releases the memory
        else scratch_.out.clear();
        return size;
    }
    static bool session_has_room(queue const& q, std::size_t bytes) {
        return q.count + 1 < window_limits::writes &&
               bytes <= window_limits::session_bytes - q.bytes;
    }
    bool pool_has_room(std::size_t bytes) const {
        return count_ < window_limits::total_answers &&
               bytes <= window_limits::total_bytes - bytes_;
    }

    /// Precondition: the session and the pool have room for `bytes`, the size of the answer.
    void push(queue& q, std::uint64_t digest, std::optional<Answer>&& answer, std::size_t bytes) {
        if (free_ == none) {
            free_ = static_cast<std::uint32_t>(pool_.size());
            pool_.emplace_back();
        }
        auto const slot = std::exchange(free_, pool_[free_].next);
        auto const size = static_cast<std::uint32_t>(bytes);
        pool_[slot] = {digest, std::move(answer), size};
        (q.count == 0 ? q.first : pool_[q.last].next) = slot;
        q.last = slot;
        ++q.count, ++count_;
        q.bytes += size, bytes_ += size;
    }
    /// Removes the oldest answers until at most `count` are left.
    void trim(queue& q, std::uint64_t count) {
        while (count < q.count) {
            auto const slot = std::exchange(q.first, pool_[q.first].next);
            auto& e = pool_[slot];
            --q.count, --count_;
            q.bytes -= e.bytes, bytes_ -= e.bytes;
            e.answer.reset();
            e.next = std::exchange(free_, slot);
        }
    }
    /// Takes linear time, which only repeated writes pay. Precondition: index < q.count.
    entry& at(queue const& q, std::uint64_t index) {
        auto slot = q.first;
        for (; index != 0; --index) slot = pool_[slot].next;
        return pool_[slot];
    }

    void save(writer& out, queue const& q) const {
        out(q.count);
        for (auto slot = q.first, left = q.count; left != 0; slot = pool_[slot].next, --left) {
            out(pool_[slot].digest);
            machines::save_answer(out, pool_[slot].answer);
        }
    }
    /// Fills an empty queue. The reader fails if the answers exceed a limit.
    void load(reader& in, queue& q) {
        for (auto left = in.u32(); left != 0 && in.ok(); --left) {
            entry e;
            in(e.digest);
            machines::load_answer(in, e.answer);
            if (!in.ok()) return;
            auto const bytes = encoded_size(e.answer);
            if (!session_has_room(q, bytes) || !pool_has_room(bytes)) return in.fail();
            push(q, e.digest, std::move(e.answer), bytes);
        }
    }

private:
    /// A writer that holds no state between calls, so a copy starts with a new one.
    struct scratch {
        scratch() = default;
        scratch(scratch const&) noexcept {}
        scratch& operator=(scratch const&) noexcept { return *this; }
        writer out;
    };

    std::vector<entry> pool_;
    std::uint32_t free_ = none;  ///< the first unused entry; `next` links the others
    std::uint32_t count_ = 0;
    std::uint32_t bytes_ = 0;
    scratch scratch_;
};

}  // namespace quorate::inline v1::machines

#endif
