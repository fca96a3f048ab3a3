// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_RELOADER_HPP
#define QUORATE_SERVICE_PROCESS_RELOADER_HPP

#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <csignal>
#include <functional>
#include <quorate/certificate_status.hpp>
#include <quorate/service/port/any_tls.hpp>
#include <quorate/service/process/log_line.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// Reads a server's files of users and certificates again on SIGHUP. Without files it leaves that
/// signal alone, as it does on Windows. For the thread of its io_context, which must not run after
/// this is destroyed.
class reloader {
public:
    struct source {
        std::string option;  ///< the flag that names the files
        /// Reads them, and blocks. Returns what is wrong, or an empty string. After an error, the
        /// previous contents must stay in use.
        std::function<std::string()> load;
        std::function<certificate_status()> certificate{};  ///< if they have one
    };

    reloader(boost::asio::io_context& network, server_log& log) : signal_{network}, log_{log} {}

    void add(source s) {
        sources_.push_back(std::move(s));
#ifndef _WIN32
        if (sources_.size() > 1) return;
        boost::system::error_code ignored;
        signal_.add(SIGHUP, ignored);
        wait();
#endif
    }
    /// Adds `transports::tls_credentials`, unless they are empty.
    template <class Credentials>
    void add_certificate(std::string option, Credentials own) {
        if (!own) return;
        add({std::move(option), [own]() mutable { return own.load().text; },
             [own] { return service::expiry_of(own); }});
    }

    /// Reads every source, even if another one fails. Returns one line with all errors, or an empty
    /// string.
    std::string load() const {
        std::string all;
        for (auto const& s : sources_)
            if (auto const wrong = s.load(); !wrong.empty())
                all += (all.empty() ? "" : "; ") + s.option + ": " + wrong;
        return all;
    }
    /// What SIGHUP does: loads, logs the result, and calls `reloaded`.
    void reload() {
        auto const wrong = load();
        if (wrong.empty()) log_.info("users and certificates were read again");
        else log_.warn(wrong + "; the previous contents stay in use");
        for (auto const& s : sources_)
            if (auto const status = s.certificate ? s.certificate() : certificate_status{};
                status.is_expired)
                log_.warn(status.warning);
        if (reloaded) reloaded();
    }
    /// Ends the wait for the signal.
    void cancel() {
        boost::system::error_code ignored;
        signal_.cancel(ignored);
    }

    /// Called after each reload, to close the connections whose right is gone.
    std::function<void()> reloaded;

private:
    void wait() {
        signal_.async_wait([this](boost::system::error_code ec, int) {
            if (ec) return;
            reload();
            wait();
        });
    }

    boost::asio::signal_set signal_;
    server_log& log_;
    std::vector<source> sources_;
};

/// Logs when a port's certificate needs renewal, once for each change. An expired certificate does
/// not affect the cluster, so without this only clients would notice.
class renewal_warning {
public:
    /// Call it periodically. Returns whether the certificate needs renewal.
    bool update(std::string const& option, certificate_status const& now, server_log& log) {
        if (std::exchange(logged_, now.warning) != now.warning)
            log.warn(option + ": " +
                     (now.warning.empty() ? "this node has a new certificate" : now.warning));
        return !now.warning.empty();
    }

private:
    std::string logged_;
};

}  // namespace quorate::inline v1::service

#endif
