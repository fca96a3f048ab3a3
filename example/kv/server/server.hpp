// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_SERVER_HPP
#define QUORATE_EXAMPLE_KV_SERVER_HPP

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <csignal>
#include <memory>
#include <optional>
#include <quorate/admin_server.hpp>
#include <quorate/observers/repeated_lines.hpp>
#include <quorate/service/port/strangers.hpp>
#include <quorate/transports/tls_credentials.hpp>
#include <quorate/transports/tls_watch.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "../client_limit.hpp"
#include "../log_line.hpp"
#include "../options.hpp"
#include "../peer_place.hpp"
#include "../service_layer.hpp"
#include "../service_manager.hpp"
#include "backend.hpp"
#include "key_sweeper.hpp"
#include "session.hpp"
#include "sockets.hpp"

namespace kv {

/// The node, the clients' port and the signals, on one io_context with one thread; the disk has
/// threads of its own.
class server {
public:
    server(asio::io_context& network, policies::blocking_executor disk, server_options o,
           peer_place const& place)
        : network_{network},
          options_{std::move(o)},
          place_{place},
          clients_{network.get_executor()},
          signals_{network, SIGINT, SIGTERM},
          hang_up_{network},
          timer_{network},
          idle_timer_{network},
          node_{network.get_executor(), make_node_options(options_, place, disk),
                make_store(options_.directory, &clock_)},
          admin_{handle_of(node_, resp_hints)},
          backups_{admin_, network.get_executor()},
          backend_{node_,
                   admin_,
                   backups_,
                   "this node is starting",
                   std::make_shared<client_memory>(network.get_executor(), client_bytes_max),
                   std::chrono::milliseconds{options_.election_wait},
                   saved_at_,
                   numbers_,
                   turns{network.get_executor()},
                   clock_keeper{node_, clock_},
                   read_gate{network.get_executor()}} {
        backend_.shut_down = [this] { stop(); };
    }

    /// Starts and gives 0, or gives the exit code.
    int start() {
        if (auto const reason = limit_clients(options_.clients_max, clients_max_); !reason.empty())
            return fail(reason);
        if (auto const reason = guard_clients(); !reason.empty()) return fail(reason);
        if (auto const bad = clients_.listen("--client", options_.client, "clients"))
            return fail(bad.text);
        backend_.port = clients_.port();
        backend_.clients_max = clients_max_;
        if (auto const bad = open_for_monitors(); !bad.empty()) return fail(bad);
        signals_.async_wait([this](error_code ec, int) {
            if (!ec) stop();
        });
        clients_.accept([this](client_socket socket) { take_client(std::move(socket)); });
        look_around();
        start_node();
        return 0;
    }
    int exit_code() const { return exit_code_; }

private:
    static quorate::transports::tls_mode tls_mode_of(server_options const& o) {
        using enum quorate::transports::tls_mode;
        return o.peer_tls.certificate.empty() ? plain : o.plain_peers ? both : only;
    }
    /// `mutual`: between nodes.
    static quorate::transports::tls_credentials credentials_of(certificate_files const& f,
                                                               bool mutual) {
        if (f.certificate.empty()) return {};
        return quorate::transports::tls_credentials{{f.certificate, f.key, f.authorities, mutual}};
    }
    quorate::node_options<policies> make_node_options(server_options const& o,
                                                      peer_place const& place,
                                                      policies::blocking_executor const& disk) {
        quorate::node_options<policies> n;
        n.id = o.id;
        n.core.election_timeout = std::chrono::milliseconds{o.election_timeout};
        n.core.heartbeat_interval = std::chrono::milliseconds{o.heartbeat};
        n.observer = {{o.id, &saved_at_, &repeated_},
                      {quorate::observers::metrics{numbers_}, node_trace{trace_file{o.trace}}}};
        n.snapshot_log_bytes = std::uint64_t{o.snapshot_log} << 20U;
        n.store.directory = o.directory;
        n.transport.listen = place.listen;
        n.transport.advertise = place.advertise;
        n.transport.mode = tls_mode_of(o);
        n.transport.credentials = peer_tls_;
        n.disk = disk;
        n.store.direct_writes = o.direct_writes;
        n.nobody_else = o.nobody_else;
        for (auto const& m : o.peers) n.addresses[m.id] = m.address;
        // A command is a request in another encoding. What the parser lets in must fit into an
        // entry.
        n.entry_bytes_max = resp_limits{}.request_bytes_max + (1U << 20U);
        // The node takes all that the clients may hold together, and what one of them holds beyond
        // that. So clients with large values are slowed down by TCP, and get no TRYAGAIN.
        n.proposal_bytes_max = client_bytes_max + 2 * n.entry_bytes_max;
        return n;
    }

    int fail(std::string const& reason) {
        complain(reason);
        return exit_code_ = 1;
    }

    /// From the start: a node that does not come up is worth watching.
    std::string open_for_monitors() {
        if (options_.metrics.empty()) return "";
        auto const bad = open_metrics_port(
            network_.get_executor(), "--metrics", options_.metrics,
            {[this] { return backend_.metrics(); }, [this] { return backend_.why_unfit(); }},
            monitors_);
        if (!bad) say("metrics at http://" + monitors_.address + "/metrics");
        return bad.text;
    }

    // --- clients

    void take_client(client_socket socket) {
        auto const now = steady::now();
        if (now - swept_at_ >= std::chrono::milliseconds{10}) {
            std::erase_if(sessions_, [](auto const& known) { return known.expired(); });
            swept_at_ = now;
        }
        error_code ignored;
        auto const from = socket.remote_endpoint(ignored).address();
        bool const is_full = sessions_.size() >= clients_max_;
        if (strangers_.make_room(from, is_full, now)) begin_session(std::move(socket), from);
        else refuse(socket);
    }
    void begin_session(client_socket socket, asio::ip::address const& from) {
        error_code ignored;
        socket.set_option(asio::ip::tcp::no_delay{true}, ignored);
        auto s = std::make_shared<session>(std::move(socket), backend_, begin_tls());
        sessions_.push_back(s);
        if (s->is_stranger()) strangers_.add(from, s);
        s->start();
    }
    /// Says why, and closes at once: a client for which there is no room must not keep a
    /// descriptor.
    void refuse(client_socket& socket) {
        ++backend_.numbers.refused_connections;
        constexpr std::string_view why = "-ERR max number of clients reached\r\n";
        error_code ignored;
        socket.non_blocking(true, ignored);
        socket.write_some(asio::buffer(why), ignored);
        socket.close(ignored);
    }
    std::unique_ptr<tls_session> begin_tls() const {
        if (!client_tls_) return nullptr;
        return std::make_unique<tls_session>(client_tls_.now());
    }

    /// Reads who may come, and what TLS needs. Gives one line that says what is wrong.
    std::string guard_clients() {
        if (!options_.users.empty()) {
            logins_.emplace(network_, options_.users);
            backend_.logins = &*logins_;
        }
        if (!logins_ && !client_tls_ && !peer_tls_) return "";
        error_code ignored;
        hang_up_.add(SIGHUP, ignored);
        read_again();
        return load_files();
    }
    /// Each option's files, whatever is wrong with those of another one.
    std::string load_files() {
        std::string all;
        auto const note = [&](std::string const& option, std::string const& wrong) {
            if (!wrong.empty()) all += (all.empty() ? "" : "; ") + option + ": " + wrong;
        };
        if (logins_) note("--users", logins_->load());
        if (logins_ && !logins_->warning().empty()) complain("--users: " + logins_->warning());
        if (client_tls_) note("--client-tls", client_tls_.load().text);
        if (peer_tls_) note("--peer-tls", peer_tls_.load().text);
        return all;
    }
    void read_again() {
        hang_up_.async_wait([this](error_code ec, int) {
            if (ec) return;
            auto const wrong = load_files();
            if (wrong.empty()) say("users and certificates were read again");
            else complain(wrong + "; this stays as it was");
            for (auto const& own : {client_tls_, peer_tls_})
                if (auto const judged = judge(own); own && judged.is_expired)
                    complain(judged.warning);
            for_each_session([now = client_tls_.now()](session& s) { s.end_if_changed(now); });
            read_again();
        });
    }

    static quorate::certificate_status judge(quorate::transports::tls_credentials const& own) {
        using namespace std::chrono;
        return quorate::transports::judge_expiry(own.now(), floor<seconds>(system_clock::now()));
    }
    /// An expired certificate keeps no node from its cluster. Clients that check it hear why they
    /// get nowhere, and the operator hears it here, well before.
    void watch_certificate() {
        if (!client_tls_) return;
        auto const warning = judge(client_tls_).warning;
        backend_.numbers.certificate_needs_renewal = !warning.empty();
        if (std::exchange(certificate_warning_, warning) != warning)
            complain("--client-tls: " +
                     (warning.empty() ? "this node has a new certificate" : warning));
    }

    /// A stranger has ten seconds to log in, and one if it takes the place of others.
    std::chrono::seconds stranger_time() const {
        bool const is_full = sessions_.size() >= clients_max_ || strangers_.are_many();
        return std::chrono::seconds{is_full ? 1 : 10};
    }
    template <class Function>
    void for_each_session(Function f) {
        for (auto const& weak : sessions_)
            if (auto const s = weak.lock()) f(*s);
    }
    void look_around() {
        watch_certificate();
        idle_timer_.expires_after(std::chrono::milliseconds{500});
        idle_timer_.async_wait([this](error_code ec) {
            if (ec) return;
            for_each_session([&](session& s) {
                s.end_if_stranger(stranger_time());
                s.end_if_disconnected();
                s.end_if_idle(std::chrono::seconds{options_.client_timeout});
            });
            sweeper_.look();
            backend_.numbers.rate.look(backend_.numbers.commands(), steady::now());
            repeated_.tell_due(steady::now(), [this](std::string const& line) {
                complain("node " + std::to_string(options_.id.value) + ": " + line);
            });
            look_around();
        });
    }

    // --- the node

    void start_node() {
        auto done = [this](error_code ec, quorate::start_report report) {
            if (stopping_) return;
            if (ec) {
                auto const text = report.text.empty() ? quorate::message_of(ec) : report.text;
                bool const is_new = ec == quorate::errc::store_not_found;
                fail(is_new ? text + "; to start a new one, give --bootstrap or --join" : text);
                return stop();
            }
            // Whoever keeps --bootstrap in the start command begins a second cluster on the day on
            // which the disk is lost (Z79).
            if (options_.mode == start_mode::bootstrap && !options_.may_have_data &&
                report.kind != quorate::start_kind::bootstrapped) {
                fail("--bootstrap: " + options_.directory +
                     " has data already; start this node without --bootstrap, and with --peer " +
                     options_.peer + " (" + report.text + ")");
                return stop();
            }
            started();
        };
        if (options_.mode == start_mode::join) return node_.async_join(std::move(done));
        if (options_.mode == start_mode::open) return node_.async_open(std::move(done));
        std::vector<quorate::first_member> members;
        std::vector<quorate::node_id> voters;
        for (auto const& m : options_.members) {
            members.push_back({m.id, m.address});
            voters.push_back(m.id);
        }
        node_.async_bootstrap(std::move(members), policies::quorum{quorate::majority{voters}},
                              std::move(done));
    }

    void started() {
        backend_.stopped.clear();
        auto text = "clients at " + clients_.address() + ", peers at " + node_.local_address();
        if (!place_.advertise.empty()) text += " (listens at " + place_.listen + ")";
        say(text);
        tell_service_manager(network_, "READY=1\nSTATUS=" + text);
        // A full or broken disk ends the node's part in the cluster, not the process: so clients
        // can be told why.
        auto const stopped = quorate::until::stopped;
        node_.async_wait(stopped, [this](error_code, quorate::node_status const& status) {
            if (stopping_) return;
            if (!status.cluster) {  // it has begun or joined none, so there is nothing to tell
                bool const lost_disk = options_.mode == start_mode::bootstrap &&
                                       status.failure.code == quorate::errc::wrong_cluster;
                fail(status.failure.text + (lost_disk ? "; that is: --join --peer " +
                                                            options_.peer + ", and kv_ctl replace"
                                                      : ""));
                return stop();
            }
            exit_code_ = 1;  // as if it had not started: whoever restarts servers need not tell
            backend_.stopped = "this node has stopped: " + status.failure.text;
            complain(backend_.stopped + "; clients get -TRYAGAIN until it is restarted");
            tell_service_manager(network_, "STATUS=" + backend_.stopped);
        });
    }

    // --- the end

    /// Stops: every operation ends, and every reply that can leave leaves.
    void stop() {
        if (std::exchange(stopping_, true)) return;
        if (backend_.stopped.empty()) backend_.stopped = "this node is shutting down";
        tell_service_manager(network_, "STOPPING=1");
        error_code ignored;
        clients_.close();
        idle_timer_.cancel();
        signals_.cancel(ignored);
        hang_up_.cancel(ignored);
        node_.async_stop([this](error_code) {
            for_each_session([](session& s) { s.finish(); });
            wait_for_sessions(200);
        });
    }
    /// Clients that read get their last replies. A client that does not read is not waited for.
    void wait_for_sessions(int polls_left) {
        std::erase_if(sessions_, [](auto const& known) { return known.expired(); });
        if (sessions_.empty() || polls_left == 0) return end();
        timer_.expires_after(std::chrono::milliseconds{10});
        timer_.async_wait([this, polls_left](error_code) { wait_for_sessions(polls_left - 1); });
    }
    void end() {
        if (exit_code_ == 0) say("stopped");
        network_.stop();
    }

    asio::io_context& network_;
    server_options options_;
    peer_place place_;
    listener clients_;
    asio::signal_set signals_;
    asio::signal_set hang_up_;
    asio::steady_timer timer_;
    asio::steady_timer idle_timer_;
    std::int64_t saved_at_ = node_log::unix_time();
    quorate::observers::repeated_lines repeated_;
    quorate::observers::metrics::numbers numbers_;
    quorate::transports::tls_credentials client_tls_{credentials_of(options_.client_tls, false)};
    quorate::transports::tls_credentials peer_tls_{credentials_of(options_.peer_tls, true)};
    std::string certificate_warning_;  // which was told last, of the one for clients
    server_clock clock_{options_.id};
    kv_node node_;
    node_handle admin_;
    backup_desk backups_;
    std::optional<login_queue> logins_;
    backend backend_;
    key_sweeper sweeper_{backend_};
    opened_port monitors_;
    std::vector<std::weak_ptr<session>> sessions_;
    steady::time_point swept_at_{};  // those who left were taken from sessions_
    strangers<session> strangers_;
    std::size_t clients_max_ = 0;
    int exit_code_ = 0;
    bool stopping_ = false;
};

}  // namespace kv

#endif
