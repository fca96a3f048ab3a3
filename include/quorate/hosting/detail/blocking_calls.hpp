// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_BLOCKING_CALLS_HPP
#define QUORATE_HOSTING_DETAIL_BLOCKING_CALLS_HPP

#include <functional>
#include <utility>
#include <vector>

namespace quorate::inline v1::hosting {

/// Gathers calls that may block into one job at a time. Used on the host's strand, except `run`.
class blocking_calls {
public:
    using call = std::function<void()>;

    /// `work` runs in a job, and must not throw. `done` follows on the strand.
    void add(call work, call done) {
        waiting_.work.push_back(std::move(work));
        waiting_.done.push_back(std::move(done));
    }
    bool is_running() const { return !running_.work.empty(); }
    /// True if a job must call `run`; `end` follows.
    bool begin() {
        if (is_running()) return false;
        std::swap(running_, waiting_);
        return is_running();
    }
    /// Blocks.
    void run() const {
        for (auto const& work : running_.work) work();
    }
    void end() {
        for (auto const& done : std::exchange(running_, {}).done) done();
    }
    /// Takes all that a running job does not use, so that the caller can destroy it uncalled.
    auto take_unused() {
        return std::pair{std::exchange(waiting_, {}), std::exchange(running_.done, {})};
    }

private:
    struct batch {
        std::vector<call> work;
        std::vector<call> done;
    };

    batch waiting_;
    batch running_;
};

}  // namespace quorate::inline v1::hosting

#endif
