// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_BACKEND_HPP
#define QUORATE_EXAMPLE_KV_BACKEND_HPP

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <quorate.hpp>
#include <quorate/observers/metrics.hpp>
#include <quorate/service/detail/admin/backup_desk.hpp>
#include <quorate/service/detail/admin/readiness.hpp>
#include <quorate/service/detail/port/client_memory.hpp>
#include <quorate/service/detail/port/drain.hpp>
#include <quorate/service/detail/port/turns.hpp>
#include <string>
#include <string_view>
#include "../quorum.hpp"
#include "../service_layer.hpp"
#include "../store.hpp"
#include "../users/login_queue.hpp"
#include "client_numbers.hpp"
#include "clock_keeper.hpp"
#include "leader_wait.hpp"
#include "read_gate.hpp"

namespace kv {

using kv_node = quorate::node<store, policies>;

/// What all sessions share: the node, and how its state and its errors are told to a client.
struct backend {
    kv_node& node;
    node_handle const& admin;
    backup_desk& backups;
    std::string const& stopped;       ///< why the node takes no part now; empty while it does
    std::string const& reload_error;  ///< see `reloader::error`
    std::shared_ptr<client_memory> memory;
    std::chrono::milliseconds election_wait{};  ///< how long a request waits for a leader
    std::int64_t const& saved_at;               ///< when the state was last saved, in Unix time
    quorate::observers::metrics::numbers const& node_numbers;
    turns strangers;     ///< those who have not logged in, or have not ended the TLS handshake
    clock_keeper clock;  ///< the time by which keys end
    read_gate reads;
    client_numbers numbers{};
    std::function<void()> shut_down{};  ///< ends the server, as a signal does
    login_queue* logins = nullptr;      ///< null: nobody logs in
    bool trusts_network = false;        ///< without `logins`, every client may administer
    std::size_t clients_max = 0;        ///< connected at a time
    std::uint16_t port = 0;             ///< of the clients
    drain_progress drain{};

    /// The error of a request that was certainly not executed.
    std::string rejected(boost::system::error_code const& ec) const {
        if (lacks_leader(ec) && removed()) return std::string{"REMOVED "} + removal_text;
        if (lacks_leader(ec) && !node.status().cluster)
            return "TRYAGAIN this node belongs to no cluster yet: " + node.status().text;
        // A leader of the version before cannot read it.
        if (ec == quorate::errc::level_too_low || ec == quorate::errc::command_not_decodable)
            return "ERR some servers may not know this command yet: when all have the new version, "
                   "run kv_ctl upgrade";
        bool const permanent = ec == quorate::errc::command_too_large;
        bool const is_stopped = ec == quorate::errc::not_running && !stopped.empty();
        return (permanent ? "ERR " : "TRYAGAIN ") +
               (is_stopped ? stopped : quorate::message_of(ec));
    }
    /// The error of a write, which may also have an unknown outcome. A client that must know the
    /// outcome has to read after UNKNOWN.
    std::string write_error(boost::system::error_code const& ec) const {
        return quorate::outcome_of(ec) == quorate::outcome::unknown
                   ? "UNKNOWN " + quorate::message_of(ec)
                   : rejected(ec);
    }

    /// Whether this node knows that its cluster goes on without it.
    bool removed() const { return is_removed(node.status()); }

    /// Clients that are connected: each session holds a share of the memory.
    std::uint64_t connected() const { return static_cast<std::uint64_t>(memory.use_count() - 1); }
    std::uint64_t refused_logins() const { return logins ? logins->refused() : 0; }
    /// For Prometheus.
    std::string metrics() const {
        return to_prometheus(node_numbers, node.status()) + own_metrics();
    }
    std::string own_metrics() const {
        quorate::observers::exposition out;
        numbers.put(out, connected(), refused_logins());
        return out.take();
    }

    /// The latest news of the node, for a person.
    std::string note() const {
        return !stopped.empty() ? stopped : removed() ? removal_text : node.status().text;
    }
};

}  // namespace kv

#endif
