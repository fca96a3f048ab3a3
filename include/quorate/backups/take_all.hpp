// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_BACKUPS_TAKE_ALL_HPP
#define QUORATE_BACKUPS_TAKE_ALL_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <boost/asio/associated_cancellation_slot.hpp>
#include <boost/asio/cancellation_type.hpp>
#include <concepts>
#include <quorate/backups/take_all_options.hpp>
#include <quorate/host.hpp>
#include <quorate/hosting/detail/take_all_steps.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::backups {

template <class Policies>
struct initiate_take_all {
    using executor_type = typename Policies::executor;
    executor_type get_executor() const noexcept { return engine->executor(); }

    template <class Handler>
    void operator()(Handler&& handler, std::string directory, take_all_options o) const {
        using steps_type = take_all_steps<Policies>;
        typename steps_type::pointer const steps{new steps_type{engine, std::move(o)}};
        auto slot = boost::asio::get_associated_cancellation_slot(handler);
        if (slot.is_connected())
            slot.assign([steps](boost::asio::cancellation_type type) {
                using kind = boost::asio::cancellation_type;
                if ((type & (kind::terminal | kind::partial)) != kind::none) steps->cancel();
            });
        steps->start(std::move(directory), driver::make_operation<error_code, host_backup_report>(
                                               std::forward<Handler>(handler), engine->executor()));
    }

    typename hosting::host_engine<Policies>::pointer engine;
};

/// Writes a backup of each group that this host has now into `directory`, for `restore_host`.
///
/// Each file has every write of its group that was acknowledged anywhere before this call, but the
/// files are not of one instant. Groups that are created later are not included, and neither is a
/// node that only uses `transport_for`. The host need not lead. Each group wakes for one read. The
/// files are written on `host_options::disk`, one at a time.
///
/// A group that moves away meanwhile is listed only in the report's `dropped`, and the backup of
/// its new host may lack it too. So take backups while no group moves, or check that list.
///
/// The directory must be missing, empty, or left by a call that failed, was cancelled or crashed.
/// Such a backup is incomplete: `restore_host` refuses it, and this call replaces it.
///
/// May be called from any thread. Completes when the backup is durable, or at the first error.
/// Signature: void(error_code, host_backup_report). Errors: option_invalid (also: the directory has
/// other files), not_running, not_leader (the host is a witness), store_locked (another backup is
/// being written there), store_*, cancelled, and those of `async_take`; temporary ones only after
/// `patience`. The report names the group. Cancellation (`terminal`, `partial`): ends it with
/// `cancelled`, unless the list of groups is being written already.
template <class Machine, class Policies,
          class Token = typename host<Machine, Policies>::default_token>
auto async_take_all(host<Machine, Policies>& from, std::string directory, take_all_options options,
                    Token&& token = Token()) {
    return driver::initiate<Token, void(error_code, host_backup_report)>(
        initiate_take_all<Policies>{driver::engine_access::of(from)}, token, std::move(directory),
        std::move(options));
}

/// The same with the default options.
template <class Machine, class Policies,
          class Token = typename host<Machine, Policies>::default_token>
    requires(!std::convertible_to<Token, take_all_options>)
auto async_take_all(host<Machine, Policies>& from, std::string directory, Token&& token = Token()) {
    return backups::async_take_all(from, std::move(directory), take_all_options{},
                                   std::forward<Token>(token));
}

}  // namespace quorate::inline v1::backups

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
