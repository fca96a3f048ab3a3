// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_SERVER_PROCESS_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_SERVER_PROCESS_HPP

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <functional>
#include <memory>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/detail/port/drain.hpp>
#include <quorate/service/detail/process/log_line.hpp>
#include <quorate/service/detail/process/node_setup.hpp>
#include <quorate/service/detail/process/peer_place.hpp>
#include <quorate/service/detail/process/planned_stop.hpp>
#include <quorate/service/detail/process/reloader.hpp>
#include <quorate/service/detail/process/server_observer.hpp>
#include <quorate/service/detail/process/service_manager.hpp>
#include <quorate/service/process/options.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::service {

/// Why the process must exit after its node's start has completed in this way; empty if it runs.
inline std::string start_error(process_options const& o, boost::system::error_code const& ec,
                               start_report const& report) {
    if (ec) {
        auto text = report.text.empty() ? message_of(ec) : report.text;
        bool const is_new = ec == errc::store_not_found;
        if (!is_new) return text;
        auto const* const if_mistyped = "; if this server has data, correct --dir instead";
        if (o.autopilot)
            return text + "; to let the autopilot admit it, give --found LIST" + if_mistyped;
        return text + "; to start a new one, give " + (o.witness ? "" : "--bootstrap or ") +
               "--join" + if_mistyped;
    }
    // A start command that keeps --bootstrap would begin a second cluster when the disk is lost
    // (Z79).
    bool const joins_importer = o.import_from && o.import_from != o.id;
    if (o.mode == start_mode::bootstrap && !o.may_have_data &&
        report.kind != (joins_importer ? start_kind::joined : start_kind::bootstrapped))
        return "--bootstrap: " + o.directory +
               " has data already; start this node without --bootstrap, and with --peer " + o.peer +
               " (" + report.text + ")";
    return "";
}

/// Why the process exits whose node has stopped before it belonged to a cluster.
inline std::string early_stop_error(process_options const& o, program_names const& names,
                                    failure const& why) {
    if (o.mode != start_mode::bootstrap || why.code != errc::wrong_cluster) return why.text;
    return why.text + "; to do so, start it with --join --peer " + o.peer + ", and then run " +
           names.tool + " replace with its ID and that address";
}

/// What a server does for its clients in the life of the process. All functions must be set.
struct client_hooks {
    std::string address;           ///< where clients connect, with the real port; empty if nowhere
    std::string rejection;         ///< what they get from a node that has stopped, for the log
    std::function<void()> tick;    ///< called twice a second
    std::function<void()> close;   ///< the ports are drained, and the node stops next
    std::function<void()> finish;  ///< the node has stopped: send the last replies, and disconnect
    std::function<bool()> are_gone;  ///< polled after `finish`, for at most three seconds
};

/// The life of a server process: it starts the node, notifies systemd, reloads changed files, and
/// on SIGINT or SIGTERM drains the ports, stops the node and then the io_context. One thread must
/// run that context, the node and all calls. Construct it before the node, and destroy it after the
/// node, when the context no longer runs. The log must outlive it.
class server_process {
public:
    server_process(boost::asio::io_context& network, server_log& log, program_names names,
                   process_options options, peer_place place)
        : files{network, log},
          network_{network},
          log_{log},
          names_{std::move(names)},
          options_{std::move(options)},
          place_{std::move(place)},
          manager_{network},
          stop_{std::make_shared<planned_stop>(
              network.get_executor(), options_.stop,
              planned_stop::parts{[this] { announce_stop(); }, [this] { stop_node(); },
                                  [&log](std::string const& line) { log.warn(line); }})},
          timer_{network} {}

    /// `node_options_of` with this process's observer. Throws if the trace cannot be opened.
    template <class Policies>
    node_options<Policies> make_node_options(typename Policies::blocking_executor const& disk) {
        auto n = node_options_of<Policies>(options_, place_, disk);
        n.observer = records.make_observer(options_, log_);
        return n;
    }

    /// Adds a port to those that a stop drains. Call it before `run`.
    void drain_at_stop(port_drainer port) { stop_->add_port(std::move(port)); }

    /// Announces the client address, starts the node, and runs the io_context until the process is
    /// stopped. Returns the exit code: 0, or 1 if the node did not start or has stopped by itself.
    int run(node_controls node, client_hooks clients) {
        node_ = std::move(node);
        clients_ = std::move(clients);
        auto const& given = options_.advertise_client;
        if (auto const bad =
                node_.announce_client_address(given.empty() ? clients_.address : given))
            return fail(bad.text);
        reloader::running const reloading{files};
        stop_->await_signal();
        tick_later();
        node_.start(options_, [this](error_code ec, start_report const& report) {
            if (!is_stopping_) started(start_error(options_, ec, report));
        });
        network_.run();
        return exit_code_;
    }

    /// Does what SIGTERM does: every operation completes, and clients that read get their replies.
    /// Precondition: `run` is running.
    void stop() { stop_->begin(); }

    /// Logs why the server cannot run, and returns the exit code 1.
    int fail(std::string const& reason) {
        log_.error(reason);
        return exit_code_ = 1;
    }

    /// Why the node does not take part yet, or no longer; empty while it does. The reference stays
    /// valid and current.
    std::string const& why_stopped() const { return why_stopped_; }
    process_options const& options() const { return options_; }
    peer_place const& place() const { return place_; }
    program_names const& names() const { return names_; }
    server_log& log() const { return log_; }

    reloader files;
    node_records records;

private:
    std::string subject() const { return "this " + names_.server; }
    bool has_clients() const { return !clients_.address.empty(); }

    void announce_stop() {
        manager_.notify("STOPPING=1");
        if (!why_stopped_.empty()) return stop_node();  // it has accepted no request
        why_stopped_ = subject() + " is shutting down";
        // The unit's TimeoutStopSec need not follow the flags. The rest is for the node itself.
        auto const& o = options_.stop;
        std::chrono::microseconds const needed = o.delay + o.timeout + std::chrono::seconds{20};
        manager_.notify("EXTEND_TIMEOUT_USEC=" + std::to_string(needed.count()));
        if (o.delay.count() != 0)
            log_.info(
                "shutting down: /ready fails from now on, and requests are still served for " +
                std::to_string(o.delay.count()) + " ms (--stop-delay)");
    }
    void stop_node() {
        if (std::exchange(is_stopping_, true)) return;
        stop_->cancel();
        if (node_.is_exposed && node_.is_exposed())
            log_.warn(
                "stopping while the cluster is exposed: this server may be the only one with the "
                "newest writes, and then the cluster waits for it; keep its data, and start it "
                "again soon");
        clients_.close();
        timer_.cancel();
        files.cancel();
        node_.stop([this](error_code) {
            clients_.finish();
            wait_for_clients(300);
        });
    }

    void started(std::string const& error) {
        if (!error.empty()) return give_up(error);
        why_stopped_.clear();
        auto text = "peers at " + node_.local_address();
        if (!place_.advertise.empty()) text += " (listens at " + place_.listen + ")";
        if (has_clients()) text.insert(0, "clients at " + clients_.address + ", ");
        if (options_.witness)
            text += "; " + subject() + " is a witness" +
                    (has_clients() ? ", so it refuses reads and writes" : "");
        log_.info(text);
        manager_.notify("READY=1\nSTATUS=" + text);
        node_.when_stopped([this](error_code, node_status const& status) {
            if (!is_stopping_) stopped_by_itself(status);
        });
    }
    /// A full or broken disk stops the node but not the process, so that clients can be told why.
    void stopped_by_itself(node_status const& status) {
        if (!status.cluster) return give_up(early_stop_error(options_, names_, status.failure));
        exit_code_ = 1;
        why_stopped_ = "this node has stopped: " + status.failure.text;
        log_.error(
            why_stopped_ +
            (options_.witness ? "; it does not vote" : "; clients get " + clients_.rejection) +
            " until it is restarted");
        manager_.notify("STATUS=" + why_stopped_);
    }
    void give_up(std::string const& reason) {
        if (why_stopped_.empty()) why_stopped_ = subject() + " is shutting down";
        fail(reason);
        stop();
    }

    void tick_later() {
        timer_.expires_after(std::chrono::milliseconds{500});
        timer_.async_wait([this](error_code ec) {
            if (ec || is_stopping_) return;
            clients_.tick();
            if (node_.tick) node_.tick();
            files.poll();
            records.log_repeats(options_.id, log_, names_.server);
            tick_later();
        });
    }
    void wait_for_clients(int polls_left) {
        if (clients_.are_gone() || polls_left == 0) {
            if (exit_code_ == 0) log_.info("stopped");
            return network_.stop();
        }
        timer_.expires_after(std::chrono::milliseconds{10});
        timer_.async_wait([this, polls_left](error_code) { wait_for_clients(polls_left - 1); });
    }

    boost::asio::io_context& network_;
    server_log& log_;
    program_names names_;
    process_options options_;
    peer_place place_;
    service_manager manager_;
    std::shared_ptr<planned_stop> stop_;
    boost::asio::steady_timer timer_;  // for the ticks, and after them for the last clients
    node_controls node_;
    client_hooks clients_;
    std::string why_stopped_ = subject() + " is starting";
    int exit_code_ = 0;
    bool is_stopping_ = false;
};

}  // namespace quorate::inline v1::service

#endif
