// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_SERVED_HOST_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_SERVED_HOST_HPP

#include <algorithm>
#include <chrono>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <quorate/catalog_routes.hpp>
#include <quorate/hosting/detail/diagnosis.hpp>
#include <quorate/observers/catalog_metrics.hpp>
#include <quorate/observers/host_metrics.hpp>
#include <quorate/service/detail/admin/readiness.hpp>
#include <quorate/service/detail/groups/process/flags.hpp>
#include <quorate/service/detail/groups/process/host_threads.hpp>
#include <quorate/service/detail/groups/process/joined_host.hpp>
#include <quorate/service/detail/groups/process/name_file.hpp>
#include <quorate/service/detail/groups/process/program.hpp>
#include <quorate/service/detail/groups/routes/open_host_server.hpp>
#include <quorate/service/detail/process/serving_process.hpp>
#include <string>
#include <utility>
#include <vector>

// The routes of hosts, which `quorate::serve` does not compile.
#if !defined(QUORATE_SEPARATE_SERVICE) || defined(QUORATE_SEPARATE_SERVE)
#include <quorate/service/detail/groups/routes/host_port.hpp>
#endif

namespace quorate::inline v1::service {

/// Adds what the flags say to `limits`, except executors, the observer and TLS credentials.
template <class Policies>
host_options<Policies> host_options_of(host_flags const& f, host_options<Policies> limits,
                                       peer_place const& place = {}) {
    service::set_common_options(f.process, place, limits, limits.node);
    limits.thread.count = f.threads;
    limits.name = f.name;
    limits.directory = f.process.directory;
    limits.node.leader_wait = std::chrono::milliseconds{f.process.election_wait};
    return limits;
}

/// The host of `serve_groups`, for a `serving_process`; see `served_node`. The arguments must
/// outlive it.
template <class Policies>
class served_host {
    static_assert(
        std::same_as<typename Policies::observer, host_observer> &&
            std::same_as<typename Policies::executor, boost::asio::io_context::executor_type>,
        "serve_groups: derive the policies from quorate::serve_groups_policies, and keep its "
        "executor and its observer. To use other policies, run the host yourself with "
        "quorate::server");

public:
    using policies = Policies;

    served_host(server_process& process, host_program<Policies> const& program,
                host_flags const& flags, host_options<Policies> const& limits,
                host_threads* threads)
        : process_{process},
          program_{program},
          flags_{flags},
          limits_{limits},
          events_{flags.process, process.log(), process.records.repeated},
          threads_{*threads},
          machines_{std::in_place, flags.machine_threads} {}
    served_host(served_host const&) = delete;
    served_host& operator=(served_host const&) = delete;
    /// The handlers of the other threads refer to the process, so they end before it does.
    ~served_host() {
        threads_.others().join();
        hosts_.clear();
        machines_.reset();
        threads_.others().drop_handlers();
    }

    host_program<Policies> const& program() const { return program_; }
    /// For the links, and for a database in each replica of a durable machine.
    std::size_t descriptors() const {
        if (program_.is_durable) return open_files_limit() / 2;
        // An operator who sets --maxclients may have far fewer hosts.
        return flags_.threads *
               link_descriptors(cataloging::hosts_max / (flags_.process.clients_max == 0 ? 1 : 4));
    }
    host_options<Policies> make_options(worker_pool::executor_type const& disk) {
        auto h = service::host_options_of(flags_, limits_, process_.place());
        h.disk = disk;
        if (flags_.machine_threads != 0) h.machine = machines_->get_executor();
        h.observer = {&events_, observers::metrics{process_.records.numbers}};
        return h;
    }
    /// Returns one line that says what is wrong, or an empty string.
    std::string make(typename Policies::executor const& executor, host_options<Policies> of_host,
                     server_options& of_port) {
        auto const& o = flags_.process;
        auto of_catalog = flags_.catalog;
        if (program_.configure) program_.configure(of_host, of_catalog, of_port);
        auto const warning =
            settle_entry_size(of_host.node.entry_bytes_max, limits_.node.entry_bytes_max,
                              group_options{}.entry_bytes_max, service::entry_ceiling_of(of_host));
        if (!warning.empty()) process_.log().warn(warning);
        if (auto error = refuse_open_peer_port(o, of_host.transport.listen, serves_tls<Policies>);
            !error.empty())
            return error;
        of_host.thread = {0, flags_.threads};
        if (flags_.threads != 1) make_threads(executor, std::move(of_host), of_catalog);
        else
            hosts_.push_back(
                program_.make_host(executor, std::move(of_host), std::move(of_catalog)));
        return "";
    }

    // These need the host that `make` has made.

    failure open_port(server_options options, opened_port& out) const {
        options.catalog = catalog_routes(first().catalog);
        if (options.hints.join == "--join") options.hints.join = "--name " + flags_.name;
        std::vector<host_handle> handles;
        std::vector<std::shared_ptr<engine_type>> engines;
        for (auto const& each : hosts_) {
            handles.push_back(service::make_host_handle(each.engine, options.hints));
            engines.push_back(each.engine);
        }
        served_nodes nodes{[engines](group_id group, node_calls& found) {
            auto const count = static_cast<std::uint32_t>(engines.size());
            return find_node(*engines[hosting::thread_of(group, count)], group, found);
        }};
        nodes.ping_host = [engines](std::function<void(std::string)> const& done) {
            ping(engines, done);
        };
        auto const whole = join_threads(std::move(handles));
        return service::open_and_announce(whole, options, true, out, [&] {
            return service::open_server_port(whole, std::move(nodes), program_.machine,
                                             std::move(options), out);
        });
    }
    node_controls controls(opened_port const& port) {
        return {.start = [this, &port](process_options const&,
                                       auto const& done) { start(port.address, done); },
                .when_stopped = [this](auto const& done) { when_stopped(done); },
                .stop = [this](auto const& done) { stop(done); },
                .local_address = [this] { return first().engine->board().address(); },
                .announce_client_address =
                    [](std::string const&) { return failure{}; },  // as the port has
                .is_exposed = [this] { return status().exposed != 0; }};
    }
    std::string metrics() const {
        observers::exposition of_catalog;
        observers::put_catalog(of_catalog, first().catalog.status());
        return to_prometheus(process_.records.numbers, status()) + of_catalog.take();
    }
    std::string why_unfit(bool for_clients) const {
        return why_probe_fails(summary(), for_clients);
    }

private:
    using engine_type = hosting::host_engine<Policies>;

    any_host<Policies> const& first() const { return hosts_.front(); }
    host_status summary() const {
        auto all = first().engine->summary();
        for (std::size_t i = 1; i < hosts_.size(); ++i)
            add_thread_summary(all, hosts_[i].engine->summary());
        return all;
    }
    host_status status() const {
        auto all = summary();
        for (auto const& each : hosts_) hosting::count_replicas(all, each.engine->board());
        return all;
    }
    /// See `served_nodes::ping_host`. Every thread must respond.
    static void ping(std::vector<std::shared_ptr<engine_type>> const& engines,
                     std::function<void(std::string)> const& done) {
        auto const count = after(engines.size(), [own = engines.front(), done](error_code) {
            done(own->board().announced_by(own->id()).client);
        });
        for (auto const& each : engines)
            each->complete_on_strand({}, service::host_operation(*engines.front(), count));
    }
    static failure find_node(engine_type const& engine, group_id group, node_calls& out) {
        if (!group) return lack_of_group();
        auto replica = engine.board().find(group);
        if (!replica) return service::why_replica_is_missing(engine, group);
        auto* const of_node = replica->engine().get();
        out = service::calls_of(
            std::shared_ptr<typename engine_type::node_engine>{std::move(replica), of_node});
        return {};
    }

    void make_threads(typename Policies::executor const& executor, host_options<Policies> whole,
                      catalog_options const& of_catalog) {
        service::divide_limits(whole);
        auto& team = threads_.start(executor, [this] {
            for (std::size_t i = 1; i < hosts_.size(); ++i)
                hosts_[i].engine->open(operation(on_open_));
        });
        whole.thread.team = &team;
        common_events_.post = [&team](std::function<void()> f) { team.post(0, std::move(f)); };
        for (std::uint32_t i = 0; i < flags_.threads; ++i) {
            whole.observer.thread = &thread_events_.emplace_back(common_events_);
            hosts_.push_back(program_.make_host(threads_.executor(i),
                                                hosting::options_of_thread(whole, i), of_catalog));
        }
    }

    /// An operation for any engine. It completes on the first thread.
    auto operation(std::function<void(error_code)> done) {
        return service::host_operation(*first().engine, std::move(done));
    }
    /// Calls `done` once: at the first error, or after `count` calls of the result or its copies.
    static std::function<void(error_code)> after(std::size_t count,
                                                 std::function<void(error_code)> done) {
        return
            [left = std::make_shared<std::size_t>(count), done = std::move(done)](error_code ec) {
                if (*left == 0) return;
                *left = ec ? 0 : *left - 1;
                if (*left == 0) done(ec);
            };
    }
    void start(std::string const& address,
               std::function<void(error_code, start_report)> const& done) {
        if (auto const bad = service::create_thread_logs(first().engine->options())) {
            auto const report = [done, bad](error_code ec) { done(ec, {.text = bad.text}); };
            return first().engine->complete_on_strand(make_error_code(bad.code), operation(report));
        }
        on_open_ = after(hosts_.size(), [this, address, done](error_code ec) {
            auto const& o = first().engine->options();
            auto text = summary().failure.text;
            if (ec) {
                text += host_name_advice(o.directory, o.name, ec == errc::store_foreign);
            } else {
                write_host_name(o.directory, o.name);
                process_.log().info("listening on " + address);  // scripts wait for this line
            }
            done(ec, {.text = std::move(text)});
        });
        first().engine->open(operation(on_open_));
    }
    /// The status has no cluster, so the process exits: a host that has failed serves nothing.
    void when_stopped(std::function<void(error_code, node_status)> const& done) {
        auto const on_first = after(1, [this, done](error_code ec) {
            node_status last;
            last.failure = {errc::not_running, why_unfit(false)};
            done(ec, last);
        });
        for (auto const& each : hosts_)
            each.engine->wait_stopped(each.engine->next_id(), operation(on_first));
    }
    void stop(std::function<void(error_code)> const& done) {
        auto const count = [this, on_all = after(hosts_.size(), done)](error_code ec) {
            if (ec && ec != errc::not_running) process_.fail(message_of(ec));
            on_all({});
        };
        for (auto const& each : hosts_) each.engine->stop(operation(count));
    }

    server_process& process_;
    host_program<Policies> const& program_;
    host_flags const& flags_;
    host_options<Policies> const& limits_;
    host_events events_;
    thread_events::common common_events_;
    std::deque<thread_events> thread_events_;
    host_threads& threads_;
    std::optional<worker_pool> machines_;
    std::vector<any_host<Policies>> hosts_;    ///< one for each thread
    std::function<void(error_code)> on_open_;  ///< called for each of them
};

}  // namespace quorate::inline v1::service

#endif
