// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TURN_DONE_HPP
#define QUORATE_TURN_DONE_HPP

#include <atomic>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <cassert>
#include <memory>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::machines {

/// Carries the end of one deferred `apply` to whoever runs the machine. Thread-safe.
class apply_signal : public boost::intrusive_ref_counter<apply_signal> {
public:
    using pointer = boost::intrusive_ptr<apply_signal>;

    /// A signal that owns a default-constructed `Batch`, which has the commands and results.
    template <class Batch>
    static pointer make() {
        pointer made{new apply_signal};
        made->batch_ = {new Batch, [](void* b) { delete static_cast<Batch*>(b); }};
        return made;
    }
    void* batch() const { return batch_.get(); }
    /// Prepares it for the next `apply`. Precondition: it has only one owner.
    void reset() {
        assert(use_count() == 1);
        is_claimed_ = false;
        state_ = pending;
    }

    /// These count the copies of its `turn_done`.
    void add_completion() { ++completions_; }
    void drop_completion() {
        if (--completions_ == 0 && !is_claimed_)
            finish({errc::machine_failed,
                    "its turn_done was destroyed without a call; call it on every path"});
    }

    /// Only the first call counts.
    void finish(failure bad) {
        if (is_claimed_.exchange(true)) return;
        bad_ = std::move(bad);
        if (state_.exchange(finished) == watched) wake_(watcher_);
        else state_.notify_all();
    }
    bool is_finished() const { return state_ == finished; }
    /// Blocks until `finish`, and returns its argument.
    failure const& wait() const {
        state_.wait(pending);
        return bad_;
    }
    /// Calls `wake(watcher)` once: from `finish`, or now if that has happened. Call it at most
    /// once, and do not `wait` before the end.
    void watch(void (*wake)(void*), void* watcher) {
        wake_ = wake;
        watcher_ = watcher;
        if (int before = pending; !state_.compare_exchange_strong(before, watched)) wake(watcher);
    }

private:
    static constexpr int pending = 0;
    static constexpr int watched = 1;
    static constexpr int finished = 2;

    std::atomic<bool> is_claimed_{false};
    std::atomic<int> state_{pending};
    std::atomic<int> completions_{0};
    std::unique_ptr<void, void (*)(void*)> batch_{nullptr, nullptr};
    failure bad_;
    void (*wake_)(void*) = nullptr;
    void* watcher_ = nullptr;
};

}  // namespace quorate::inline v1::machines

namespace quorate::inline v1 {

/// Reports that a deferred `apply` has finished or failed. A `deferring_machine` receives it. Any
/// thread may copy it and call it, also from within `apply`. Only the first call counts, and one
/// after the node has stopped does nothing. Destroying the last copy without a call is a failure.
/// The commands and results stay valid while a copy exists, but the results belong to the node
/// after the call.
class turn_done {
public:
    /// Creates an empty object, which ignores calls, as does one that was moved from.
    turn_done() = default;
    /// For the library.
    explicit turn_done(machines::apply_signal::pointer signal) : signal_{std::move(signal)} {
        if (signal_) signal_->add_completion();
    }
    turn_done(turn_done const& other) : turn_done{other.signal_} {}
    turn_done(turn_done&&) noexcept = default;
    // Not one operator that takes a value, for the same reason as in shared_bytes.
    turn_done& operator=(turn_done const& other) noexcept { return *this = turn_done{other}; }
    turn_done& operator=(turn_done&& other) noexcept {
        turn_done taken{std::move(other)};
        signal_.swap(taken.signal_);
        return *this;
    }
    ~turn_done() {
        if (signal_) signal_->drop_completion();
    }

    /// Reports that all commands are applied, and all results are set. With an error, it is
    /// `fail(bad.text)`.
    void operator()(failure bad = {}) const {
        // The machine may own this object, and replace it as soon as the node continues.
        if (auto const signal = signal_) signal->finish(std::move(bad));
    }
    /// Stops the node with machine_failed and this reason. Its writes end with outcome_unknown, and
    /// its next start applies the commands again.
    void fail(std::string why) const { (*this)({errc::machine_failed, std::move(why)}); }

private:
    machines::apply_signal::pointer signal_;
};

}  // namespace quorate::inline v1

#endif
