// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_PROGRAM_HOOKS_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_PROGRAM_HOOKS_HPP

#include <atomic>
#include <functional>
#include <mutex>
#include <quorate/detail/utf8.hpp>
#include <quorate/observers/detail/exposition.hpp>
#include <quorate/observers/hints.hpp>
#include <quorate/observers/metrics.hpp>
#include <quorate/service/admin/options.hpp>
#include <quorate/service/detail/http/guard.hpp>
#include <quorate/service/detail/http/message.hpp>
#include <quorate/service/detail/port/reload_metrics.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::service {

/// The log, metrics and reload errors that a program gives to a port. Every function may be
/// called from any thread.
class program_hooks {
public:
    /// `owner` begins each line of the log, as in "node 1".
    program_hooks(std::string owner, admin_options const& options)
        : owner_{std::move(owner)},
          program_{options.hints.program},
          log_{options.log},
          more_metrics_{options.more_metrics},
          numbers_{options.metrics} {}

    /// The program's name; empty if unknown.
    std::string const& program() const { return program_; }
    /// The program's functions and numbers are not used after this returns.
    void revoke() {
        std::lock_guard const lock{guard_};
        is_revoked_ = true;
    }
    void log(std::string const& text, events::severity level = events::severity::info) {
        auto const line = owner_ + ": " + codecs::printable_utf8(text);
        std::lock_guard const lock{guard_};
        if (!log_) observers::to_stderr{}(line);
        else if (!is_revoked_) log_.write(line, level);
    }
    /// Why the last reload of the program's files failed; empty if it did not.
    std::string reload_error() {
        std::lock_guard const lock{reload_guard_};
        return reload_error_;
    }
    /// Whether changed files wait for their reload. Read it before `reload_error`, or a reload that
    /// fails in between shows in neither.
    bool is_reload_pending() const { return is_reload_pending_; }
    void set_reload_pending(bool is_pending) { is_reload_pending_ = is_pending; }
    void set_reload_error(std::string text) {
        std::lock_guard const lock{reload_guard_};
        reload_error_ = std::move(text);
    }
    /// The body of /metrics: `own` and then the counters and the metrics of the program.
    std::string metrics_text(observers::exposition own) {
        put_reload_failing(own, !reload_error().empty());
        std::lock_guard const lock{guard_};
        if (is_revoked_) return own.take();
        if (numbers_) {
            observers::put_cluster_counts(own, *numbers_);
            observers::put_work_counts(own, *numbers_);
        }
        return own.take() + (more_metrics_ ? more_metrics_() : "");
    }

private:
    std::string owner_;
    std::string program_;
    port_log log_;
    std::function<std::string()> more_metrics_;
    observers::metrics::numbers const* numbers_;
    std::mutex guard_;  ///< held while the program's functions run
    bool is_revoked_ = false;
    std::mutex reload_guard_;  ///< separate, because the program's functions may reload
    std::string reload_error_;
    std::atomic<bool> is_reload_pending_{false};
};

/// The start of a line of the log about this request: "admin: NAME at ADDRESS: ".
inline std::string caller_text(http_request const& r, http_client const& client) {
    return "admin: " + (r.caller.empty() ? "" : r.caller + " at ") + client.from.to_string() + ": ";
}

}  // namespace quorate::inline v1::service

#endif
