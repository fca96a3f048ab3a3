// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_DETAIL_SHELL_HPP
#define QUORATE_PILOTING_DETAIL_SHELL_HPP

#include <memory>
#include <mutex>
#include <optional>
#include <quorate/node/autopilot_status.hpp>
#include <quorate/piloting/detail/node_link.hpp>
#include <quorate/piloting/detail/pilot.hpp>
#include <quorate/piloting/options.hpp>
#include <utility>

namespace quorate::inline v1::piloting {

/// Runs a `pilot` at a node. Its pending callbacks own it. Thread-safe.
class shell : public std::enable_shared_from_this<shell> {
public:
    shell(node_link link, autopilot_options options)
        : link_{std::move(link)}, pilot_{std::move(options)} {}

    void start() {
        std::lock_guard const lock{guard_};
        await_tick();
    }
    /// A change that was submitted goes on.
    void stop() {
        std::lock_guard const lock{guard_};
        is_stopped_ = true;
        link_.detach();
    }
    autopilot_status status() const {
        std::lock_guard const lock{guard_};
        return pilot_.status();
    }

private:
    /// The caller holds the lock.
    void await_tick() {
        write_log();
        auto const& o = pilot_.options();
        driver::requests::tick request{{}, tick_of(o), o.stable_after, pilot_.steady_members()};
        request.status.get_or_make(pilot_.status());
        link_.tick(std::move(request),
                   [self = shared_from_this()](auto const& seen, submitter const& submit) {
                       self->on_tick(seen, submit);
                   });
    }
    void on_tick(std::optional<observation> const& seen, submitter const& submit) {
        std::lock_guard const lock{guard_};
        if (is_stopped_) return;
        if (!seen) pilot_.stand_by();
        else if (auto const c = pilot_.observe(*seen)) {
            write_log();
            submit(*c, [self = shared_from_this()](failure const& bad) { self->on_ended(bad); });
        }
        await_tick();
    }
    void on_ended(failure const& bad) {
        std::lock_guard const lock{guard_};
        pilot_.on_change_ended(bad);
        write_log();
    }
    void write_log() {
        for (auto& line : pilot_.take_lines()) link_.log(std::move(line));
    }

    node_link link_;
    mutable std::mutex guard_;  ///< guards all members below
    pilot pilot_;
    bool is_stopped_ = false;
};

}  // namespace quorate::inline v1::piloting

#endif
