// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_RELOADER_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_RELOADER_HPP

#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/system/error_code.hpp>
#include <cassert>
#include <csignal>
#include <cstddef>
#include <functional>
#include <quorate/certificate_status.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/service/detail/admin/opened_port.hpp>
#include <quorate/service/detail/port/any_tls.hpp>
#include <quorate/service/detail/process/log_line.hpp>
#include <quorate/service/detail/process/watched_files.hpp>
#include <quorate/service/detail/process/worker_pool.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// Reads a server's files of users and certificates again when they change, and on SIGHUP. A thread
/// of its own reads them, so a slow file system does not delay the node. Without files it has no
/// thread and leaves that signal alone. For the thread of its io_context, which must not run after
/// this is destroyed.
class reloader {
public:
    struct source {
        std::string option;   ///< the flag that names the files
        watched_files files;  ///< while it is `running`, they are loaded on the reloader's thread
        std::function<certificate_status()> certificate{};  ///< if they have one
        /// Optional. Called on the io_context's thread after each successful load, before the next.
        std::function<void()> loaded{};
        /// Optional. Called on that thread after a reload has failed, to revoke what it can.
        std::function<void()> failed{};
        watched_files::result last{};
    };

    /// Owns the thread. What the sources refer to must outlive it; its destructor waits for a load
    /// in progress. The constructor throws what that of `worker_pool` does.
    class running {
    public:
        explicit running(reloader& r) : owner_{r}, thread_{r.sources_.empty() ? 0U : 1U} {
            if (!r.sources_.empty()) r.thread_ = &thread_;
        }
        running(running const&) = delete;
        running& operator=(running const&) = delete;
        ~running() { owner_.thread_ = nullptr; }

    private:
        reloader& owner_;
        worker_pool thread_;
    };

    reloader(boost::asio::io_context& network, server_log& log)
        : network_{network}, signal_{network}, log_{log} {}

    /// Precondition: it is not `running`.
    void watch(source s) {
        assert(!thread_);
        sources_.push_back(std::move(s));
#ifndef _WIN32
        if (sources_.size() > 1) return;
        boost::system::error_code ignored;
        signal_.add(SIGHUP, ignored);
        wait();
#endif
    }
    /// Adds `transports::tls_credentials`, unless they are empty. Those for peers need `self`.
    template <class Credentials>
    void add_certificate(std::string option, Credentials own, node_id self = {}) {
        watch_certificate(std::move(option), own,
                          [own, self]() mutable { return own.load_for(self).text; });
    }
    /// Adds the credentials of a program's own client port, whose clients dial these hosts.
    template <class Credentials>
    void add_client_certificate(std::string option, Credentials own,
                                std::vector<std::string> hosts) {
        watch_certificate(std::move(option), own, [own, hosts = std::move(hosts)]() mutable {
            return own.load_for_clients(hosts).text;
        });
    }
    /// Adds the files of a port, which is opened after this call and before the next load. The port
    /// reports `error`.
    void add_port(opened_port const& port, std::string const& access, std::string tls_option,
                  any_tls const& tls) {
        ports_.push_back(&port);
        auto const loader = [&port](port_files which) {
            return [&port, which] { return port.reload(which).text; };
        };
        if (!access.empty()) watch({"--access", {{access}, loader(port_files::access)}});
        if (tls) watch({std::move(tls_option), {tls.files, loader(port_files::tls)}});
    }

    /// Reads every source, even if another one fails, and blocks. Returns one line with all errors,
    /// or an empty string. Precondition: it is not `running`.
    std::string load() {
        assert(!thread_);
        for (auto& s : sources_)
            if (s.files.load() == result::loaded && s.loaded) s.loaded();
        return joined_errors();
    }
    /// One line about the sources whose last reload failed; empty if there is none. The reference
    /// stays valid and current.
    std::string const& error() const { return error_; }
    /// Starts to look for changes, unless the last look is in progress. Call it twice a second.
    void poll() {
        if (!thread_ || std::exchange(is_busy_, true)) return;
        thread_->get_executor().execute([this, is_forced = std::exchange(has_signal_, false)] {
            for (auto& s : sources_) s.last = is_forced ? s.files.load() : s.files.poll();
            network_.get_executor().execute([this, is_forced] { finish_poll(is_forced); });
        });
    }
    /// Ends the wait for the signal.
    void cancel() {
        boost::system::error_code ignored;
        signal_.cancel(ignored);
    }

    /// Called after each reload, to close the connections whose right is gone.
    std::function<void()> reloaded;

private:
    using result = watched_files::result;

    template <class Credentials>
    void watch_certificate(std::string option, Credentials const& own,
                           watched_files::load_function load_files) {
        if (!own) return;
        auto const f = own.files();
        watch({std::move(option),
               {{f.certificate, f.key, f.authorities}, std::move(load_files)},
               [own] { return service::expiry_of(own); }});
    }
    std::string joined_errors() const {
        std::string all;
        for (auto const& s : sources_)
            if (!s.files.error().empty())
                all += codecs::concat({all.empty() ? "" : "; ", s.option, ": ", s.files.error()});
        return all;
    }
    void wait() {
        signal_.async_wait([this](boost::system::error_code ec, int) {
            if (ec) return;
            has_signal_ = true;
            poll();
            wait();
        });
    }
    void finish_poll(bool is_forced) {
        std::size_t loads = 0;
        bool is_pending = false;
        bool may_have_revoked = false;
        for (auto& s : sources_) {
            is_pending = is_pending || s.files.is_pending();
            if (s.last == result::failed && s.failed) {
                s.failed();
                may_have_revoked = true;
            }
            if (s.last == result::failed)
                log_.warn(
                    codecs::concat({s.option, ": ", s.files.error(), "; nothing new is in use"}));
            if (s.last == result::postponed)
                log_.info(s.option +
                          ": a changed file has no final line end, and may be half written; it is "
                          "loaded once it has been unchanged for 30 s, or on SIGHUP");
            if (s.last != result::loaded) continue;
            ++loads;
            if (s.loaded) s.loaded();
            if (!is_forced) log_.info(s.option + ": the new contents are in use");
            if (auto const status = s.certificate ? s.certificate() : certificate_status{};
                status.is_expired)
                log_.warn(status.warning);
        }
        error_ = joined_errors();
        for (auto const* const port : ports_) {
            if (port->set_reload_error) port->set_reload_error(error_);
            if (port->set_reload_pending) port->set_reload_pending(is_pending);
        }
        if ((loads != 0 || may_have_revoked) && reloaded) reloaded();
        if (is_forced && loads == sources_.size())
            log_.info("users and certificates were read again");
        is_busy_ = false;
        if (has_signal_) poll();
    }

    boost::asio::io_context& network_;
    boost::asio::signal_set signal_;
    server_log& log_;
    std::vector<source> sources_;
    std::vector<opened_port const*> ports_;
    std::string error_;
    worker_pool* thread_ = nullptr;
    bool is_busy_ = false;     ///< the other thread may use `sources_`
    bool has_signal_ = false;  ///< the next poll loads all sources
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
