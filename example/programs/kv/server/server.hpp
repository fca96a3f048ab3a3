// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_SERVER_HPP
#define QUORATE_EXAMPLE_KV_SERVER_HPP

#include <boost/asio/io_context.hpp>
#include <chrono>
#include <memory>
#include <optional>
#include <quorate/service/detail/flags/serve_flags.hpp>
#include <quorate/service/detail/port/dialed_hosts.hpp>
#include <quorate/service/detail/process/operator_ports.hpp>
#include <quorate/service/detail/process/server_process.hpp>
#include <quorate/transports/detail/tls_watch.hpp>
#include <quorate/transports/tls_credentials.hpp>
#include <quorate/with_tls.hpp>
#include <string>
#include <utility>
#include "../options.hpp"
#include "../service_layer.hpp"
#include "backend.hpp"
#include "client_port.hpp"
#include "key_sweeper.hpp"
#include "session.hpp"

namespace kv {

/// The node and its ports, on one io_context with one thread; the disk has threads of its own.
class server {
public:
    server(asio::io_context& network, policies::blocking_executor disk, server_log& log,
           server_options const& o, peer_place const& place)
        : network_{network},
          options_{o},
          peer_port_{place.listen},
          process_{network, log, kv_names, o, place},
          clients_{network.get_executor()},
          node_{network.get_executor(), make_node_options(disk), make_store(o.directory, &clock_)},
          admin_{handle_of(node_, resp_hints)},
          backups_{admin_, network.get_executor()},
          backend_{node_,
                   admin_,
                   backups_,
                   process_.why_stopped(),
                   process_.files.error(),
                   std::make_shared<client_memory>(network.get_executor(), client_bytes_max),
                   std::chrono::milliseconds{o.election_wait},
                   process_.records.saved_at,
                   process_.records.numbers,
                   turns{network.get_executor()},
                   clock_keeper{node_, clock_, log},
                   read_gate{network.get_executor()}} {}

    /// Runs until the server is stopped, and returns the exit code.
    int run() {
        auto error = clients_.limit(options_, kept_values::descriptors_max);
        if (error.empty()) error = load_files();
        if (error.empty())
            error = refuse_open_peer_port(options_, peer_port_, true, options_.login_flag());
        if (error.empty()) error = open_ports();
        if (!error.empty()) return process_.fail(error);
        watch_certificate();
        backend_.shut_down = [this] { process_.stop(); };
        process_.drain_at_stop([this](stop_stage stage, auto const& done) { done(enter(stage)); });
        return process_.run(
            controls_of(node_),
            {.address = clients_.listener().address(),
             .rejection = "-TRYAGAIN",
             .tick = [this] { tick(); },
             .close = [this] { clients_.listener().close(); },
             .finish = [this] { clients_.for_each([](session& s) { s.finish(); }); },
             .are_gone = [this] { return clients_.is_empty(); }});
    }

private:
    using credentials = quorate::transports::tls_credentials;

    quorate::node_options<policies> make_node_options(policies::blocking_executor const& disk) {
        auto n = process_.make_node_options<policies>(disk);
        n.transport.credentials = peer_tls_;
        // A command is a request in another encoding. What the parser lets in must fit into an
        // entry.
        n.entry_bytes_max = resp_limits{}.request_bytes_max + (1U << 20U);
        // The node takes all that the clients may hold together, and what one of them holds beyond
        // that. So clients with large values are slowed down by TCP, and get no TRYAGAIN.
        n.proposal_bytes_max = client_bytes_max + 2 * n.entry_bytes_max;
        return n;
    }

    /// Reads the users and certificates, now and when they change. Returns what is wrong.
    std::string load_files() {
        auto& files = process_.files;
        if (!options_.users.empty()) {
            backend_.logins = &logins_.emplace(network_, options_.users);
            files.watch({.option = "--users",
                         .files = {{options_.users}, [this] { return logins_->read_file(); }},
                         .loaded = [this] { use_users(); },
                         .failed = [this] { logins_->use_file(); }});
        }
        auto const& place = process_.place();
        files.add_client_certificate("--client-tls", client_tls_,
                                     dialed_hosts(options_.advertise_client, options_.client,
                                                  {place.advertise, place.listen}));
        files.add_certificate("--peer-tls", peer_tls_, options_.id);
        files.reloaded = [this] {
            clients_.for_each([now = client_tls_.now()](session& s) { s.end_if_changed(now); });
        };
        return files.load();
    }
    void use_users() {
        logins_->use_file();
        if (!logins_->warning().empty()) process_.log().warn("--users: " + logins_->warning());
    }

    std::string open_ports() {
        endpoints found;
        auto bad =
            resolve_for_listening(network_.get_executor(), "--client", options_.client, found);
        if (!bad) bad = check_client_port(options_, found);
        if (!bad) bad = clients_.listener().listen(found, options_.client, "clients");
        if (bad) return bad.text;
        backend_.trusts_network = options_.trust_network;
        backend_.port = clients_.listener().port();
        backend_.clients_max = clients_.sessions_max();
        clients_.accept(
            [this](client_socket socket) {
                auto tls = client_tls_ ? std::make_unique<tls_session>(client_tls_.now()) : nullptr;
                return std::make_shared<session>(std::move(socket), backend_, std::move(tls));
            },
            [this] {
                ++backend_.numbers.refused_connections;
                return "-ERR max number of clients reached\r\n";
            });
        auto admin = admin_options_of<quorate::with_tls>(options_, kv_names);
        admin.more_metrics = [this] { return backend_.own_metrics(); };
        admin.hints.quorum_choice = resp_hints.quorum_choice;
        return operators_.open(process_, node_, std::move(admin)).text;
    }

    /// Returns whether the client port is drained.
    bool enter(stop_stage stage) {
        auto const now = steady::now();
        backend_.drain.enter(stage, now);
        bool owes_answers = false;
        if (backend_.drain.is_draining())
            clients_.for_each([&](session& s) { owes_answers = s.drain() || owes_answers; });
        return backend_.drain.is_complete(owes_answers, now);
    }

    void watch_certificate() {
        if (!client_tls_) return;
        backend_.numbers.certificate_needs_renewal =
            renewal_.update("--client-tls", expiry_of(client_tls_), process_.log());
    }
    void tick() {
        watch_certificate();
        clients_.end_slow_strangers();
        auto const now = steady::now();
        auto const elapsed = now - std::exchange(ticked_at_, now);
        bool is_store_slow = false;
        clients_.for_each([&](session& s) {
            if (s.delays_others_for_the_store()) is_store_slow = true;
        });
        clients_.for_each([&](session& s) {
            if (is_store_slow) s.excuse_wait(elapsed);
            s.end_if_disconnected();
            s.end_if_idle(std::chrono::seconds{options_.client_timeout});
        });
        sweeper_.look();
        backend_.numbers.rate.update(backend_.numbers.commands(), now);
    }

    asio::io_context& network_;
    server_options options_;
    std::string peer_port_;
    server_process process_;
    client_port<session, asio::io_context::executor_type> clients_;
    credentials client_tls_{credentials_of<credentials>(options_.client_tls, false)};
    credentials peer_tls_{credentials_of<credentials>(options_.peer_tls, true)};
    renewal_warning renewal_;
    server_clock clock_{options_.id};
    kv_node node_;
    node_handle admin_;
    backup_desk backups_;
    std::optional<login_queue> logins_;
    backend backend_;
    key_sweeper sweeper_{backend_};
    operator_ports operators_;
    steady::time_point ticked_at_ = steady::now();
};

}  // namespace kv

#endif
