// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_BLOCKING_JOB_HPP
#define QUORATE_DRIVER_DETAIL_BLOCKING_JOB_HPP

#include <atomic>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <cstddef>
#include <cstdint>
#include <new>
#include <utility>

namespace quorate::inline v1::driver {

/// The memory of one job under way, used again and again. Without it each fsync would allocate
/// handlers in one thread and free them in another. There are two pieces: a strand takes one for
/// the answer, and one for its own turn.
class job_memory : public boost::intrusive_ref_counter<job_memory> {
public:
    void* take(std::size_t size) {
        for (piece& p : pieces_)
            if (size <= sizeof p.bytes && !p.is_taken.exchange(true, std::memory_order_acquire))
                return p.bytes;
        return ::operator new(size);
    }
    void give_back(void* memory) {
        for (piece& p : pieces_)
            if (memory == p.bytes) return p.is_taken.store(false, std::memory_order_release);
        ::operator delete(memory);
    }

private:
    struct piece {
        alignas(std::max_align_t) std::byte bytes[256];
        std::atomic<bool> is_taken{false};
    };
    piece pieces_[2];
};

/// An allocator over a job_memory, which it keeps alive.
template <class T>
class job_allocator {
public:
    using value_type = T;

    explicit job_allocator(boost::intrusive_ptr<job_memory> memory) : memory_{std::move(memory)} {}
    template <class U>
    job_allocator(job_allocator<U> const& other) : memory_{other.memory()} {}

    T* allocate(std::size_t n) { return static_cast<T*>(memory_->take(n * sizeof(T))); }
    void deallocate(T* p, std::size_t) { memory_->give_back(p); }

    boost::intrusive_ptr<job_memory> const& memory() const { return memory_; }
    template <class U>
    friend bool operator==(job_allocator const& a, job_allocator<U> const& b) {
        return a.memory() == b.memory();
    }

private:
    boost::intrusive_ptr<job_memory> memory_;
};

/// What of a node may block. Each lane has one job at a time, and those of two lanes may run at
/// once. A job is prepared by a `begin` on the node's strand, done by `run` where it may block, and
/// taken by `end` on the strand again. The strand does not touch meanwhile what `run` uses.
/// An answer for `none` only starts a batch.
enum class lane : std::uint8_t { disk, machine, save, fetch, send, lend, check, none };
inline constexpr std::size_t lane_count = 7;

/// Runs what a lane has to do, on an executor for that, and then takes what it gave, on the node's
/// strand. It touches the node's context only through its link, which drops the answer if the
/// context is gone.
template <class Engine>
struct blocking_job {
    using allocator_type = job_allocator<std::byte>;
    allocator_type get_allocator() const noexcept { return memory; }

    struct answer {
        using allocator_type = job_allocator<std::byte>;
        allocator_type get_allocator() const noexcept { return memory; }

        void operator()() { engine->end_job(which); }

        boost::intrusive_ptr<Engine> engine;
        allocator_type memory;
        lane which;
    };

    void operator()() {
        engine->run_job(which);
        report();
    }
    /// The two halves of the call operator. The function from `work` does not own the engine.
    auto work() const {
        return [e = engine.get(), l = which] { e->run_job(l); };
    }
    void report() {
        // The parked watch keeps the engine until `cut`, which waits for this call. With a share of
        // its own, this thread could still own the engine after the node has stopped.
        auto& home = engine->link_;
        home.post(answer{std::move(engine), memory, which});
    }

    boost::intrusive_ptr<Engine> engine;
    allocator_type memory;
    lane which;
};

}  // namespace quorate::inline v1::driver

#endif
